//! Durations, ratios and other values that scenario files write as text. Decimals are read exactly, without floats.

use super::aliases::GRACE_SECONDS;
use super::read::{Item, Read};
use super::text::{quoted, same_word};
use crate::support::ratio::Ratio;
use ringside_core::{Detector, Span, Time, Tombstones};

/// A day, in microseconds.
pub(crate) const DAY: u64 = 86_400_000_000;
/// The longest duration of a setting: a year.
pub(crate) const MAX_SETTING: Span = Span::from_micros(365 * DAY);
/// The longest time that a step or a run may name: a year of simulated time, so that any grace period can end.
pub(crate) const MAX_TIME: Span = MAX_SETTING;
/// The longest workload, and the largest jump of a clock: a day.
pub(crate) const MAX_SPAN: Span = Span::from_micros(DAY);
/// The shortest interval at which nodes repeat something.
pub(crate) const MIN_INTERVAL: Span = Span::from_millis(1);
/// The highest phi of a failure detector, in thousandths.
pub(crate) const MAX_PHI: u32 = 1_000_000;

/// The names of each unit, with its length in microseconds. Two characters look like µ; both are read.
const UNITS: [(&str, u64); 8] = [
    ("us µs μs microsecond microseconds", 1),
    ("ms millisecond milliseconds", 1_000),
    ("s sec secs second seconds", 1_000_000),
    ("m min mins minute minutes", 60_000_000),
    ("h hr hrs hour hours", 3_600_000_000),
    ("d day days", DAY),
    ("w week weeks", 7 * DAY),
    ("y year years", 365 * DAY),
];

impl Item<'_> {
    /// A duration, such as `"250ms"`.
    pub(crate) fn span(&self) -> Read<Span> {
        let text = self.string("a duration, such as \"250ms\"")?;
        span(text).map_err(|why| self.error(format_args!("\"{}\": {why}", self.spelt())))
    }

    /// A duration of at most a day.
    pub(crate) fn short_span(&self) -> Read<Span> {
        let text = self.string("a duration, such as \"250ms\"")?;
        short_span(text).map_err(|why| self.error(format_args!("\"{}\": {why}", self.spelt())))
    }

    /// The duration of a setting.
    pub(crate) fn period(&self) -> Read<Span> {
        let text = self.string("a duration, such as \"250ms\"")?;
        period(text).map_err(|why| self.error(format_args!("\"{}\": {why}", self.spelt())))
    }

    /// The duration of a setting, more than 0.
    pub(crate) fn some_time(&self) -> Read<Span> {
        match self.period()? {
            Span::ZERO => Err(self.error(format_args!("\"{}\" must be more than 0", self.spelt()))),
            span => Ok(span),
        }
    }

    /// How often something is done, such as `"10s"`, or `"off"` for never.
    pub(crate) fn interval(&self) -> Read<Option<Span>> {
        let text = self.string("an interval, such as \"10s\", or \"off\"")?;
        if self.is_word("off") {
            return Ok(None);
        }
        let name = self.spelt();
        let span = period(text).map_err(|why| self.error(format_args!("\"{name}\": {why}; or \"off\"")))?;
        if span < MIN_INTERVAL {
            return Err(self.error(format_args!("\"{name}\" must be at least 1ms, or \"off\"")));
        }
        Ok(Some(span))
    }

    /// When tombstones are collected: `"keep"`, `"all-replicas"` or a grace period.
    pub(crate) fn tombstones(&self) -> Read<Tombstones> {
        if self.spelt() == GRACE_SECONDS && (self.is_number() || !self.is_text()) {
            let seconds = self.number(0..=MAX_SETTING.as_micros() / 1_000_000)?;
            // Cassandra allows 0, for "as soon as possible".
            return Ok(Tombstones::Grace(Span::from_secs(seconds).max(MIN_INTERVAL)));
        }
        let text = self.string("\"keep\", \"all-replicas\", or a grace period, such as \"10s\"")?;
        let name = self.spelt();
        match text {
            _ if same_word(text, "keep") => Ok(Tombstones::Keep),
            _ if same_word(text, "all-replicas") => Ok(Tombstones::AllReplicas),
            _ => {
                let wrong = |why: &str| {
                    self.error(format_args!(
                        "\"{name}\" is \"keep\", \"all-replicas\" or a grace period, and {why}"
                    ))
                };
                let span = period(text).map_err(|why| wrong(&why))?;
                if span < MIN_INTERVAL {
                    return Err(wrong("a grace period is at least 1ms"));
                }
                Ok(Tombstones::Grace(span))
            }
        }
    }

    /// A failure detector: `"phi 8"`, `"timeout 500ms"` or `"off"`.
    pub(crate) fn detector(&self) -> Read<Detector> {
        let shapes = "\"phi 8\", \"timeout 500ms\" or \"off\"";
        let text = self.string(format_args!("a failure detector: {shapes}"))?;
        let name = self.spelt();
        let wrong = |why: &str| self.error(format_args!("\"{name}\": {why}"));
        match text.trim().split_once(char::is_whitespace) {
            None if self.is_word("off") => Ok(Detector::Off),
            Some((word, limit)) if same_word(word, "phi") => {
                let limit = limit.trim_start();
                let shape = || {
                    wrong(&format!(
                        "{} is no limit for phi; write a number from 0.001 to 1000 with at most three decimals, such as \
                         \"phi 8\"",
                        quoted(limit)
                    ))
                };
                let (whole, fraction, scale) = decimal(limit).ok_or_else(shape)?;
                let (all, rest) = ((whole * scale + fraction) * 1_000 / scale, fraction * 1_000 % scale);
                let thousandths =
                    u32::try_from(all).ok().filter(|all| (1..=MAX_PHI).contains(all) && rest == 0);
                Ok(Detector::Phi { thousandths: thousandths.ok_or_else(shape)? })
            }
            Some((word, limit)) if same_word(word, "timeout") => {
                let limit = period(limit).map_err(|why| wrong(&why))?;
                if limit < MIN_INTERVAL {
                    return Err(wrong("the timeout must be at least 1ms"));
                }
                Ok(Detector::Timeout(limit))
            }
            _ => Err(wrong(&format!("{} is no failure detector; write {shapes}", quoted(text)))),
        }
    }

    /// A moment, counted from the beginning of the run.
    pub(crate) fn time(&self) -> Read<Time> {
        Ok(Time::ZERO + self.span()?)
    }

    /// A ratio, such as `"1/100"` or `"1%"`.
    pub(crate) fn ratio(&self) -> Read<Ratio> {
        let text = self.string("a ratio, such as \"1/100\" or \"1%\"")?;
        ratio(text).map_err(|why| self.error(format_args!("\"{}\": {why}", self.spelt())))
    }
}

/// Splits a text into its leading number and the unit after it. White space around both is ignored.
pub(crate) fn measure(text: &str) -> (&str, &str) {
    let text = text.trim();
    let (number, unit) =
        text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len()));
    (number, unit.trim_start())
}

/// The length of a unit of time, in microseconds.
pub(crate) fn unit(name: &str) -> Option<u64> {
    UNITS
        .iter()
        .find(|(names, _)| names.split(' ').any(|known| name.eq_ignore_ascii_case(known)))
        .map(|(_, length)| *length)
}

/// Reads a duration as scenario files write it, such as `250ms`, or as it is printed, such as `250 ms`: a decimal number and a
/// unit, at most 365 days.
///
/// # Errors
/// The text is no duration that a scenario may name. The error says what would be right.
pub fn span(text: &str) -> Result<Span, String> {
    duration(text, MAX_TIME, "365d, the most a scenario may name")
}

/// Reads the length of a workload, or of a clock's jump.
pub(crate) fn short_span(text: &str) -> Result<Span, String> {
    duration(text, MAX_SPAN, "24h, the limit for a workload or a jump of a clock")
}

/// Reads the duration of a setting.
fn period(text: &str) -> Result<Span, String> {
    duration(text, MAX_SETTING, "365d, the limit for a setting")
}

fn duration(text: &str, longest: Span, limit: &str) -> Result<Span, String> {
    let shape = || {
        let text = quoted(text);
        format!(
            "{text} is no duration; write a number and a unit (us, ms, s, m, h or d), such as \"250ms\" or \"1.5s\""
        )
    };
    let mut micros = 0_u128;
    let mut previous = u128::MAX;
    for term in terms(text) {
        let (digits, unit) = measure(term);
        let unit = self::unit(unit).map(u128::from).filter(|unit| *unit < previous).ok_or_else(shape)?;
        let (whole, fraction, scale) = decimal(digits).ok_or_else(shape)?;
        if !(fraction * unit).is_multiple_of(scale) {
            return Err(format!(
                "{} is no whole number of microseconds, the smallest step of time",
                quoted(text)
            ));
        }
        micros += whole * unit + fraction * unit / scale;
        previous = unit;
    }
    let span = u64::try_from(micros).ok().map(Span::from_micros);
    span.filter(|span| *span <= longest).ok_or_else(|| format!("{} is longer than {limit}", quoted(text)))
}

/// The parts of a duration such as `3h 30min`, each a number with its unit. An empty text has one empty part.
fn terms(text: &str) -> Vec<&str> {
    let (mut terms, mut start, mut has_unit) = (Vec::new(), 0, false);
    for (at, letter) in text.char_indices() {
        if has_unit && letter.is_ascii_digit() {
            terms.push(&text[start..at]);
            (start, has_unit) = (at, false);
        }
        has_unit |= letter.is_alphabetic();
    }
    terms.push(&text[start..]);
    terms
}

/// Reads a ratio from 0 to 1; the error says what would be right.
fn ratio(text: &str) -> Result<Ratio, String> {
    let shape = || {
        format!(
            "{} is no ratio; write \"0\", a fraction such as \"1/100\", or a share such as \"1%\"",
            quoted(text)
        )
    };
    let (numerator, denominator) = if let Some((above, below)) = text.split_once('/') {
        let whole =
            |part: &str| decimal(part.trim()).filter(|&(_, _, scale)| scale == 1).map(|(whole, _, _)| whole);
        let (above, below) = whole(above).zip(whole(below)).ok_or_else(shape)?;
        if below == 0 {
            return Err(format!("{} divides by zero; write a ratio such as \"1/100\"", quoted(text)));
        }
        (above, below)
    } else {
        let (number, of) = match measure(text) {
            (number, "") => (number, 1),
            (number, "%") => (number, 100),
            _ => return Err(shape()),
        };
        let (whole, fraction, scale) = decimal(number).ok_or_else(shape)?;
        (whole * scale + fraction, scale * of)
    };
    if numerator > denominator {
        return Err(format!(
            "{} is more than 100 %; write a ratio from \"0\" to \"100%\", such as \"1/100\" or \"1%\"",
            quoted(text)
        ));
    }
    let divisor = common_divisor(numerator, denominator);
    let part = |number: u128| u32::try_from(number / divisor);
    match (part(numerator), part(denominator)) {
        (Ok(numerator), Ok(denominator)) => Ok(Ratio { numerator, denominator }),
        _ => Err(format!("{} is too fine a ratio; write fewer digits, such as \"1/1000\"", quoted(text))),
    }
}

/// A decimal number as (whole, fraction, scale): its value is whole + fraction / scale. `None` for any other text, and
/// for more than 15 digits before or after the point.
pub(crate) fn decimal(text: &str) -> Option<(u128, u128, u128)> {
    let (whole, fraction) =
        text.split_once('.').map_or((text, None), |(whole, fraction)| (whole, Some(fraction)));
    let digits = |part: &str| {
        let fits = (1..=15).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_digit());
        if fits { part.parse::<u128>().ok() } else { None }
    };
    let Some(fraction) = fraction else { return Some((digits(whole)?, 0, 1)) };
    let fraction = match fraction.trim_end_matches('0') {
        "" if !fraction.is_empty() => return Some((digits(whole)?, 0, 1)),
        kept => kept,
    };
    let scale = 10_u128.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    Some((digits(whole)?, digits(fraction)?, scale))
}

fn common_divisor(one: u128, other: u128) -> u128 {
    if other == 0 { one.max(1) } else { common_divisor(other, one % other) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_exact() {
        let micros = |text| span(text).map(Span::as_micros);
        assert_eq!(micros("250ms"), Ok(250_000));
        assert_eq!(micros("1.5ms"), Ok(1_500));
        assert_eq!(micros("1.500ms"), Ok(1_500));
        assert_eq!(micros("10us"), Ok(10));
        assert_eq!(micros("10µs"), Ok(10));
        assert_eq!(micros("2s"), Ok(2_000_000));
        assert_eq!(micros("1m"), Ok(60_000_000));
        assert_eq!(micros("3h"), Ok(10_800_000_000));
        assert_eq!(micros("24h"), Ok(DAY));
        assert_eq!(micros("365d"), Ok(MAX_TIME.as_micros()));
        assert_eq!(micros("0s"), Ok(0));
        assert_eq!(micros("3h1m"), Ok(10_860_000_000));
        for printed in [61_500_000, 18_000_005_000, DAY] {
            assert_eq!(span(&Span::from_micros(printed).to_string()), Ok(Span::from_micros(printed)));
        }
        for text in ["10 ms", " 10  MS ", "10\u{a0}ms", "10\u{2009}ms", "10\u{202f}Ms", "0.01 S", "0.01\tsec"]
        {
            assert_eq!(micros(text), Ok(10_000), "{text:?}");
        }
    }

    #[test]
    fn durations_that_are_none_say_why() {
        for text in [
            "",
            "10",
            "ms",
            "-1ms",
            "1,5ms",
            "1e3ms",
            "5 m s",
            "1 000 ms",
            "1.ms",
            ".5ms",
            "1 moon",
            "1m 3h",
            "1h 30",
            "9999999999999999s",
            "١s",
        ] {
            let why = span(text).unwrap_err();
            assert!(why.contains("is no duration"), "{text}: {why}");
        }
        assert!(span("0.5us").unwrap_err().contains("microseconds"));
        assert!(short_span("24.001h").unwrap_err().contains("24h"));
        assert!(span("365.001d").unwrap_err().contains("365d"));
        assert!(span("999999999999999h").unwrap_err().contains("365d"));
    }

    #[test]
    fn ratios_are_exact_and_reduced() {
        let parts = |text| ratio(text).map(|ratio| (ratio.numerator, ratio.denominator));
        assert_eq!(parts("1/100"), Ok((1, 100)));
        assert_eq!(parts("1%"), Ok((1, 100)));
        assert_eq!(parts("1.5%"), Ok((3, 200)));
        assert_eq!(parts("100%"), Ok((1, 1)));
        assert_eq!(parts("0"), Ok((0, 1)));
        assert_eq!(parts("0%"), Ok((0, 1)));
        assert_eq!(parts("0.25"), Ok((1, 4)));
        for text in ["5 %", "5\u{a0}%", " 5\u{202f}% ", "1 / 20"] {
            assert_eq!(parts(text), Ok((1, 20)), "{text:?}");
        }
    }

    #[test]
    fn ratios_that_are_none_say_why() {
        assert!(ratio("140%").unwrap_err().contains("more than 100 %"));
        assert!(ratio("3/2").unwrap_err().contains("more than 100 %"));
        assert!(ratio("1/0").unwrap_err().contains("divides by zero"));
        assert!(ratio("1/99999999999").unwrap_err().contains("too fine"));
        for text in ["", "x", "-1%", "1/2/3", "1.5/2", "%", "/", "1 % %"] {
            assert!(ratio(text).unwrap_err().contains("is no ratio"), "{text}");
        }
    }
}
