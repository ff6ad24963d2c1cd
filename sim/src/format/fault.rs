//! Faults of nodes that take a parameter: slow links and wrong clocks.

use super::action;
use super::nodes::Nodes;
use crate::model::act::Act;
use crate::support::clock::MAX_DRIFT;
use crate::support::spelling::read::{Item, Read};
use crate::support::spelling::text::quoted;
use crate::support::spelling::value::{decimal, measure, short_span};

/// The highest factor by which the messages of a slow node are delayed.
pub(crate) const MAX_FACTOR: u32 = 1_000_000;

/// `slow = { node, factor }`
pub(super) fn slow(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Act> {
    let [node, factor] = action::table(item)?.need_all([("node", "\"A\""), ("factor", "10")])?;
    let node = nodes.resolve(&node)?;
    Ok(Act::Slow { node, factor: factor.count(MAX_FACTOR)? })
}

/// `skew = { node, by }`
pub(super) fn skew(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Act> {
    let [node, by] = action::table(item)?.need_all([("node", "\"A\""), ("by", "\"-50ms\"")])?;
    let node = nodes.resolve(&node)?;
    let (negative, size) = signed(by.string("a duration, such as \"200ms\" or \"-50ms\"")?);
    let size = short_span(size).map_err(|why| by.error(format_args!("\"by\": {why}")))?;
    let micros = size.as_micros().cast_signed();
    Ok(Act::Skew { node, by: if negative { -micros } else { micros } })
}

/// `drift = { node, rate }`
pub(super) fn drift(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Act> {
    let [node, rate] = action::table(item)?.need_all([("node", "\"A\""), ("rate", "\"100ppm\"")])?;
    let node = nodes.resolve(&node)?;
    let text = rate.string("a rate, such as \"100ppm\" or \"-1%\"")?;
    let millionths = millionths(text).ok_or_else(|| {
        let text = quoted(text);
        rate.error(format_args!(
            "\"rate\": {text} is no rate; write how much faster the clock runs, from \"-100%\" to \"100%\" in whole ppm, such as \
             \"100ppm\" or \"-1%\""
        ))
    })?;
    Ok(Act::Drift { node, millionths })
}

/// Whether the text has a minus, and the text without its sign. The minus may be a hyphen or a typographic minus sign.
fn signed(text: &str) -> (bool, &str) {
    let text = text.trim_start();
    match text.strip_prefix(['-', '−']) {
        Some(size) => (true, size),
        None => (false, text.trim_prefix('+')),
    }
}

/// Reads a rate as whole millionths.
fn millionths(text: &str) -> Option<i32> {
    let (negative, size) = signed(text);
    let (number, unit) = match measure(size) {
        (number, "%") => (number, 10_000),
        (number, unit) if unit.eq_ignore_ascii_case("ppm") => (number, 1),
        _ => return None,
    };
    let (whole, fraction, scale) = decimal(number)?;
    if !(fraction * unit).is_multiple_of(scale) {
        return None;
    }
    let millionths =
        i32::try_from(whole * unit + fraction * unit / scale).ok().filter(|rate| *rate <= MAX_DRIFT)?;
    Some(if negative { -millionths } else { millionths })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_are_exact() {
        let all = ["0%", "100ppm", "-1%", "+2%", "0.05%", "100%", "-1000000ppm", "− 1 %", "100 PPM"];
        let read: Vec<_> = all.into_iter().map(millionths).collect();
        let rates = [0, 100, -10_000, 20_000, 500, 1_000_000, -1_000_000, -10_000, 100];
        assert_eq!(read, rates.map(Some));
        for text in ["", "1", "%", "--1%", "- -1%", "0.5ppm", "0.00001%", "101%", "1000001ppm", "1e3ppm"] {
            assert_eq!(millionths(text), None, "{text}");
        }
    }
}
