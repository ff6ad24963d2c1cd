//! Delays as scenario files and the command line write them.

use super::text::{meant, quoted};
use super::value::{decimal, span, unit};
use crate::support::delay::{Delay, Preset};
use ringside_core::Span;

/// The forms of a delay, for error messages.
pub(crate) const SHAPES: &str = "\"1ms\", \"uniform 1ms 10ms\", \"exponential 5ms\", \"pareto 1ms 1.5\", \"lnkd-ssd\", \
                                 \"lnkd-disk\" or \"ymmr\"";

/// The first words of delays; a fixed delay has none.
const FIRST: [&str; 6] = ["uniform", "exponential", "pareto", "lnkd-ssd", "lnkd-disk", "ymmr"];

/// The smallest and largest α of a Pareto delay, in thousandths.
const ALPHA: std::ops::RangeInclusive<u128> = 100..=1_000_000;

/// Reads a delay as scenario files write it, such as `uniform 1ms 10ms` or `lnkd-disk`, or as it is printed, such as `1 ms to
/// 10 ms`. No time in it is longer than an hour.
///
/// # Errors
/// The text is no valid delay. The error says what would be right.
pub(crate) fn delay(text: &str) -> Result<Delay, String> {
    let words = words(text);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words[..] {
        ["uniform", low, high] | ["uniform", low, "to", high] | [low, "to", high] => {
            let (low, high) = (length(low)?, length(high)?);
            if low > high {
                return Err(format!(
                    "{} has the longer time first; write the shorter one first",
                    quoted(text)
                ));
            }
            Ok(Delay::Uniform { low, high })
        }
        ["exponential" | "about", mean] => Ok(Delay::Exponential { mean: length(mean)? }),
        ["pareto", min, alpha] => {
            let alpha_thousandths = alpha_thousandths(alpha).ok_or_else(|| {
                format!(
                    "{} is no exponent for pareto; write a number from 0.1 to 1000 with at most three decimals, such as \
                     1.5",
                    quoted(alpha)
                )
            })?;
            Ok(Delay::Pareto { min: length(min)?, alpha_thousandths })
        }
        ["lnkd-ssd"] => Ok(Delay::Preset(Preset::LnkdSsd)),
        ["lnkd-disk"] => Ok(Delay::Preset(Preset::LnkdDisk)),
        ["ymmr"] => Ok(Delay::Preset(Preset::Ymmr)),
        [fixed] if fixed.starts_with(|first: char| first.is_ascii_digit()) => {
            Ok(Delay::Fixed(length(fixed)?))
        }
        _ => {
            let word = words.first().and_then(|word| meant(word, FIRST.into_iter()));
            let hint = word.filter(|word| words.first() != Some(word));
            let hint = hint.map(|word| format!("; did you mean \"{word}\"?")).unwrap_or_default();
            Err(format!("{} is no delay; write {SHAPES}{hint}", quoted(text)))
        }
    }
}

/// The words in lower case. A number and its unit are joined into one word.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let word = word.to_ascii_lowercase();
        match words.last_mut() {
            Some(number) if unit(&word).is_some() && decimal(number).is_some() => number.push_str(&word),
            _ => words.push(word),
        }
    }
    words
}

fn length(text: &str) -> Result<Span, String> {
    let length = span(text)?;
    if length > Delay::LONGEST {
        return Err(format!("{} is too long; no message takes longer than 1h", quoted(text)));
    }
    Ok(length)
}

fn alpha_thousandths(text: &str) -> Option<u32> {
    let (whole, fraction, scale) = decimal(text)?;
    let exact = (fraction * 1_000).is_multiple_of(scale);
    let alpha = whole * 1_000 + fraction * 1_000 / scale;
    if exact && ALPHA.contains(&alpha) { u32::try_from(alpha).ok() } else { None }
}
