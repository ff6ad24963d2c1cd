//! The time scale: maps a window of simulated time to pixels.

use ringside_core::{Span, Time};

/// A mapping from a window of time to a range of pixels.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Scale {
    /// The first moment.
    pub(crate) from: Time,
    /// The last moment; later than the first.
    pub(crate) to: Time,
    /// Where the first moment lies, in pixels.
    pub(crate) left: f64,
    /// Where the last moment lies, in pixels.
    pub(crate) right: f64,
}

impl Scale {
    /// A scale; a window without length becomes 1 ms long.
    #[must_use]
    pub(crate) fn new(from: Time, to: Time, left: f64, right: f64) -> Self {
        let to = if to > from { to } else { from + Span::from_millis(1) };
        Self { from, to, left, right }
    }

    fn micros_a_pixel(&self) -> f64 {
        self.to.since(self.from).as_micros() as f64 / (self.right - self.left).max(1.0)
    }

    /// The place of a moment in pixels. A moment outside the window lies outside the range of pixels.
    #[must_use]
    pub(crate) fn x(&self, at: Time) -> f64 {
        let micros = |time: Time| time.as_micros() as f64;
        let (edge, x) = if at > self.to { (self.to, self.right) } else { (self.from, self.left) };
        x + (micros(at) - micros(edge)) / self.micros_a_pixel()
    }

    /// The moment at a pixel, clamped to the window.
    #[must_use]
    pub(crate) fn time(&self, x: f64) -> Time {
        if x > self.right {
            return self.to;
        }
        let part = ((x - self.left) / (self.right - self.left).max(1.0)).clamp(0.0, 1.0);
        self.from + Span::from_micros((self.to.since(self.from).as_micros() as f64 * part) as u64)
    }

    /// The moments to label: steps of 1, 2 or 5 times a power of ten, at least `apart` pixels from each other.
    #[must_use]
    pub(crate) fn ticks(&self, apart: f64) -> Vec<Time> {
        let step = round_step(self.micros_a_pixel() * apart);
        let first = self.from.as_micros().div_ceil(step);
        let last = self.to.as_micros() / step;
        (first..=last).map(|at| Time::from_micros(at * step)).collect()
    }
}

/// The smallest of 1, 2, 5, 10, 20, 50, … that is at least `least`, or the largest of them that fits a `u64`.
fn round_step(least: f64) -> u64 {
    let powers = std::iter::successors(Some(1_u64), |power| power.checked_mul(10));
    let steps = powers.flat_map(|power| [1, 2, 5].map(|factor| power.checked_mul(factor))).flatten();
    let mut step = 1;
    for next in steps {
        step = next;
        if step as f64 >= least {
            break;
        }
    }
    step
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(millis: u64) -> Time {
        Time::from_micros(millis * 1_000)
    }

    #[test]
    fn pixels_and_moments_are_one() {
        let scale = Scale::new(ms(10), ms(30), 100.0, 500.0);
        assert!((scale.x(ms(15)) - 200.0).abs() < 1e-9);
        assert_eq!(scale.time(200.0), ms(15));
        assert_eq!((scale.time(0.0), scale.time(900.0)), (ms(10), ms(30)));
        assert!(Scale::new(ms(5), ms(5), 0.0, 1.0).to > ms(5));
    }

    #[test]
    fn ticks_are_round_and_apart() {
        for (length, expected) in [(20, 2_000), (13, 1_000), (100, 10_000), (7, 500), (1_000, 100_000)] {
            let scale = Scale::new(ms(3), ms(3 + length), 0.0, 1_000.0);
            let ticks = scale.ticks(70.0);
            assert_eq!(ticks[1].since(ticks[0]).as_micros(), expected, "{length} ms");
            assert!(
                ticks
                    .iter()
                    .all(|tick| tick.as_micros() % expected == 0 && (scale.from..=scale.to).contains(tick))
            );
            assert!(scale.x(ticks[1]) - scale.x(ticks[0]) >= 70.0);
        }
    }
}
