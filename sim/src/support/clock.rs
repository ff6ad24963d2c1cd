//! The wall clock of a machine, which may be wrong. A node reads the time of day from it and stamps writes with it.

use ringside_core::Time;

/// The most that a clock's rate may be off, in millionths: at the limits it stands still, or runs twice as fast.
pub(crate) const MAX_DRIFT: i32 = 1_000_000;

/// The reading of a wall clock, in µs since the beginning of the run. A clock that is behind can show a time before that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp(pub i64);

/// A wall clock. It belongs to the machine, so restarting the node does not correct it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Clock {
    /// The moment of the last change.
    since: Time,
    /// Its offset from the true time at that moment, in µs; positive if it was ahead.
    ahead: i64,
    /// How fast it has gained since then, in millionths of the time that passed.
    drift: i32,
}

impl Clock {
    /// Its offset from the true time at `now`, in µs; positive if it is ahead.
    pub(crate) fn ahead(self, now: Time) -> i64 {
        if self.drift == 0 {
            return self.ahead;
        }
        let passed = i128::from(now.since(self.since).as_micros());
        let ahead = i128::from(self.ahead) + passed * i128::from(self.drift) / 1_000_000;
        i64::try_from(ahead).unwrap_or(if ahead < 0 { i64::MIN } else { i64::MAX })
    }

    /// How fast it gains, in millionths; it loses if negative.
    pub(crate) const fn rate(self) -> i32 {
        self.drift
    }

    /// The time it shows at `now`.
    pub(crate) fn shows(self, now: Time) -> Timestamp {
        Timestamp(self.ahead(now).saturating_add_unsigned(now.as_micros()))
    }

    /// Jumps ahead by `by` µs; back if negative.
    pub(crate) fn skew(&mut self, now: Time, by: i64) {
        *self = Self { since: now, ahead: self.ahead(now).saturating_add(by), drift: self.drift };
    }

    /// Gains `millionths` from now on; loses if negative.
    pub(crate) fn drift(&mut self, now: Time, millionths: i32) {
        let drift = millionths.clamp(-MAX_DRIFT, MAX_DRIFT);
        *self = Self { since: now, ahead: self.ahead(now), drift };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shows(clock: Clock, millis: u64) -> i64 {
        clock.shows(Time::from_micros(millis * 1_000)).0
    }

    #[test]
    fn a_clock_jumps_and_drifts_and_does_not_stop_at_zero() {
        let mut clock = Clock::default();
        assert_eq!(shows(clock, 5), 5_000);
        clock.skew(Time::from_micros(5_000), 200);
        clock.skew(Time::from_micros(5_000), 300);
        assert_eq!(shows(clock, 5), 5_500, "jumps add up");
        clock.drift(Time::from_micros(5_000), 100_000);
        assert_eq!(shows(clock, 15), 16_500, "a tenth of 10 ms more");
        clock.drift(Time::from_micros(15_000), -1_000_000);
        assert_eq!(shows(clock, 20), shows(clock, 15), "it stands still");
        clock.skew(Time::from_micros(20_000), -50_000);
        assert_eq!(shows(clock, 20), -33_500);
        clock.skew(Time::from_micros(20_000), i64::MIN);
        clock.skew(Time::from_micros(20_000), i64::MIN);
        assert_eq!(shows(clock, 20), i64::MIN + 20_000, "and nothing overflows");
    }
}
