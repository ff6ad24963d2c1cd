//! Single values, as scenario files write them.

use super::value::DAY;
use crate::support::delay::{Delay, Delays};
use crate::support::ratio::Ratio;
use ringside_core::{Span, Time};
use std::fmt::Write;

/// Keys with their values, in order.
#[derive(Default)]
pub(crate) struct Fields {
    fields: Vec<(String, String)>,
    /// Whether default values are included.
    whole: bool,
}

impl Fields {
    /// Fields that include default values.
    pub(crate) fn whole() -> Self {
        Self { whole: true, ..Self::default() }
    }

    /// The keys with their values.
    pub(crate) fn into_list(self) -> Vec<(String, String)> {
        self.fields
    }

    pub(crate) fn add(&mut self, key: &str, value: String) {
        self.fields.push((key.to_owned(), value));
    }

    pub(crate) fn add_unless(&mut self, usual: bool, key: &str, value: impl FnOnce() -> String) {
        if !usual || self.whole {
            self.add(key, value());
        }
    }

    pub(crate) fn add_some<T>(&mut self, key: &str, value: Option<T>, written: impl FnOnce(T) -> String) {
        if let Some(value) = value {
            self.add(key, written(value));
        }
    }

    pub(crate) fn remove(&mut self, key: &str) {
        self.fields.retain(|(own, _)| own != key);
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.fields.is_empty()
    }

    /// The fields, one per line.
    pub(crate) fn lines(&self) -> String {
        self.fields.iter().map(|(key, value)| format!("{key} = {value}\n")).collect()
    }

    /// The fields as a table on one line.
    pub(crate) fn inline(&self) -> String {
        let fields: Vec<String> = self.fields.iter().map(|(key, value)| format!("{key} = {value}")).collect();
        if fields.is_empty() { "{}".to_owned() } else { format!("{{ {} }}", fields.join(", ")) }
    }
}

/// A list on one line.
pub(crate) fn list(elements: impl Iterator<Item = String>) -> String {
    format!("[{}]", elements.collect::<Vec<_>>().join(", "))
}

/// A key, in quotes only where it needs them.
pub(crate) fn key(name: &str) -> String {
    let bare = |letter: char| letter.is_ascii_alphanumeric() || letter == '_' || letter == '-';
    if !name.is_empty() && name.chars().all(bare) { name.to_owned() } else { quoted(name) }
}

/// A text on one line.
pub(crate) fn quoted(text: &str) -> String {
    let mut out = String::from("\"");
    text.chars().for_each(|letter| escape(&mut out, letter));
    out + "\""
}

/// A TOML string. A text with line breaks becomes a multi-line string.
pub(crate) fn text(text: &str) -> String {
    if !text.contains('\n') {
        return quoted(text);
    }
    let mut out = String::from("\"\"\"\n");
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '\n' => out.push('\n'),
            // Three quotes in a row would end the text, and so would one right before the closing three.
            '"' if !matches!(letters.peek(), Some('"') | None) => out.push('"'),
            letter => escape(&mut out, letter),
        }
    }
    out + "\"\"\""
}

fn escape(out: &mut String, letter: char) {
    match letter {
        '"' => out.push_str("\\\""),
        '\\' => out.push_str("\\\\"),
        '\n' => out.push_str("\\n"),
        '\r' => out.push_str("\\r"),
        '\t' => out.push_str("\\t"),
        letter if letter.is_control() => {
            // Writing to a String cannot fail.
            let _ = write!(out, "\\u{:04X}", u32::from(letter));
        }
        letter => out.push(letter),
    }
}

pub(crate) fn time(at: Time) -> String {
    span(at.since(Time::ZERO))
}

/// A duration, in the largest unit from d to ms in which it is a whole number. Otherwise it is in µs below a
/// millisecond, and in decimal ms above.
pub(crate) fn span(span: Span) -> String {
    format!("\"{}\"", plain_span(span))
}

fn plain_span(span: Span) -> String {
    let micros = span.as_micros();
    if micros == 0 {
        return "0ms".to_owned();
    }
    if micros > DAY && micros.is_multiple_of(DAY) {
        return format!("{}d", micros / DAY);
    }
    for (unit, name) in [(3_600_000_000, "h"), (60_000_000, "m"), (1_000_000, "s"), (1_000, "ms")] {
        if micros.is_multiple_of(unit) {
            return format!("{}{name}", micros / unit);
        }
    }
    if micros < 1_000 {
        return format!("{micros}us");
    }
    format!("{}ms", thousandths(micros))
}

/// A number of thousandths, in decimals.
pub(crate) fn thousandths(number: u64) -> String {
    let (whole, part) = (number / 1_000, number % 1_000);
    if part == 0 {
        return whole.to_string();
    }
    format!("{whole}.{part:03}").trim_end_matches('0').to_owned()
}

pub(crate) fn ratio(Ratio { numerator, denominator }: Ratio) -> String {
    if numerator == 0 {
        return "\"0\"".to_owned();
    }
    if 100_u32.is_multiple_of(denominator) {
        return format!("\"{}%\"", u64::from(numerator) * u64::from(100 / denominator));
    }
    format!("\"{numerator}/{denominator}\"")
}

pub(crate) fn delay(delay: &Delay) -> String {
    let text = match delay {
        Delay::Fixed(span) => plain_span(*span),
        Delay::Uniform { low, high } => format!("uniform {} {}", plain_span(*low), plain_span(*high)),
        Delay::Exponential { mean } => format!("exponential {}", plain_span(*mean)),
        Delay::Pareto { min, alpha_thousandths } => {
            format!("pareto {} {}", plain_span(*min), thousandths((*alpha_thousandths).into()))
        }
        Delay::Preset(preset) => preset.name().to_owned(),
    };
    format!("\"{text}\"")
}

/// The network's delays: a single value if all kinds of message have the same delay, otherwise a table of the delays that differ
/// from the defaults.
pub(crate) fn delays(delays: &Delays) -> String {
    if *delays == Delays::all(delays.write) {
        return delay(&delays.write);
    }
    let usual = Delays::default();
    let Delays { write, ack, read, reply, other } = delays;
    let mut legs = Fields::default();
    for (name, leg, usual) in [
        ("write", write, usual.write),
        ("ack", ack, usual.ack),
        ("read", read, usual.read),
        ("reply", reply, usual.reply),
        ("other", other, usual.other),
    ] {
        legs.add_unless(*leg == usual, name, || delay(leg));
    }
    legs.inline()
}
