//! Time in whole microseconds. Protocol state contains no floats, because their results can differ between platforms.

use core::fmt;
use core::ops::{Add, AddAssign, Sub};

/// An instant, in microseconds since an origin that the host chooses, such as the start of a simulation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Time(u64);

/// A duration, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Span(u64);

/// The current time on a node's two clocks. They differ if the wall clock is skewed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Now {
    /// The monotonic clock, used for timers. Must never go backwards.
    pub mono: Time,
    /// The wall clock, used only for the timestamps of last-write-wins, the grace periods that count from them, and clock truncation.
    /// It may show a time [before the origin](Time::from_signed_micros).
    pub wall: Time,
}

impl Time {
    /// The origin.
    pub const ZERO: Self = Self(0);

    /// The instant `micros` µs after the origin.
    #[must_use]
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    /// Microseconds since the origin.
    #[must_use]
    pub const fn as_micros(self) -> u64 {
        self.0
    }

    /// The reading of a wall clock, which lies before the origin if `micros` is negative. Compare such readings by
    /// [`Time::as_signed_micros`], as the protocol does with timestamps; the other operations do not apply to them.
    #[must_use]
    pub const fn from_signed_micros(micros: i64) -> Self {
        Self(micros.cast_unsigned())
    }

    /// The reading of a wall clock in microseconds since the origin; negative if it lies before that.
    #[must_use]
    pub const fn as_signed_micros(self) -> i64 {
        self.0.cast_signed()
    }

    /// The time elapsed since `earlier`; zero if `earlier` is later.
    #[must_use]
    pub const fn since(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

impl Now {
    /// Both clocks show the same moment.
    #[must_use]
    pub const fn at(time: Time) -> Self {
        Self { mono: time, wall: time }
    }
}

impl Span {
    /// The zero duration.
    pub const ZERO: Self = Self(0);

    /// `micros` µs.
    #[must_use]
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    /// `millis` ms, saturating on overflow.
    #[must_use]
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis.saturating_mul(1_000))
    }

    /// `secs` s, saturating on overflow.
    #[must_use]
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs.saturating_mul(1_000_000))
    }

    /// Length in µs.
    #[must_use]
    pub const fn as_micros(self) -> u64 {
        self.0
    }

    /// This duration multiplied by `times`, saturating on overflow.
    #[must_use]
    pub const fn times(self, times: u64) -> Self {
        Self(self.0.saturating_mul(times))
    }
}

impl Add<Span> for Time {
    type Output = Self;
    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl AddAssign<Span> for Time {
    fn add_assign(&mut self, span: Span) {
        *self = *self + span;
    }
}

impl Sub<Span> for Time {
    type Output = Self;
    fn sub(self, span: Span) -> Self {
        Self(self.0.saturating_sub(span.0))
    }
}

impl Add for Span {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

/// Formats as people say it, and as scenario files read it: `1.5 s`, `3 h 20 min`. From a second on, it stops at milliseconds.
fn write_micros(micros: u64, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    const MINUTE: u64 = 60_000_000;
    const HOUR: u64 = 60 * MINUTE;
    const DAY: u64 = 24 * HOUR;
    let days = if micros / DAY == 1 { "day" } else { "days" };
    let units = [(DAY, days), (HOUR, "h"), (MINUTE, "min")];
    let Some((unit, name)) = units.into_iter().find(|(unit, _)| micros >= *unit) else {
        return write_below_a_minute(micros, f);
    };
    write!(f, "{} {name}", micros / unit)?;
    let rest = micros % unit / 1_000 * 1_000;
    if rest > 0 {
        f.write_str(" ")?;
        write_micros(rest, f)?;
    }
    Ok(())
}

fn write_below_a_minute(micros: u64, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let (unit, name) = match micros {
        0 => return f.write_str("0 ms"),
        1..1_000 => return write!(f, "{micros} µs"),
        1_000..1_000_000 => (1_000, "ms"),
        _ => (1_000_000, "s"),
    };
    let thousandths = micros % unit / (unit / 1_000);
    match thousandths {
        0 => write!(f, "{} {name}", micros / unit),
        t if t % 100 == 0 => write!(f, "{}.{} {name}", micros / unit, t / 100),
        t if t % 10 == 0 => write!(f, "{}.{:02} {name}", micros / unit, t / 10),
        t => write!(f, "{}.{t:03} {name}", micros / unit),
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_micros(self.0, f)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_micros(self.0, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    #[test]
    fn shows_the_largest_unit_that_fits() {
        let shown = |micros| Time::from_micros(micros).to_string();
        assert_eq!(shown(0), "0 ms");
        assert_eq!(shown(999), "999 µs");
        assert_eq!(shown(5_300), "5.3 ms");
        assert_eq!(shown(5_030), "5.03 ms");
        assert_eq!(shown(5_003), "5.003 ms");
        assert_eq!(shown(1_240_000), "1.24 s");
        assert_eq!(shown(1_000_000), "1 s");
        assert_eq!(shown(90_000_000), "1 min 30 s");
        assert_eq!(shown(10_800_000_000), "3 h");
        assert_eq!(shown(18_000_005_300), "5 h 5 ms");
        assert_eq!(shown(86_400_000_000), "1 day");
        assert_eq!(shown(950_460_000_000), "11 days 1 min");
    }

    #[test]
    fn arithmetic_saturates_instead_of_wrapping() {
        let end = Time::from_micros(u64::MAX);
        assert_eq!(end + Span::from_secs(1), end);
        assert_eq!(Time::ZERO - Span::from_secs(1), Time::ZERO);
        assert_eq!(Time::ZERO.since(end), Span::ZERO);
    }
}
