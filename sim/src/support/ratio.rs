//! Probabilities without floats.

/// A probability as a ratio of whole numbers, 0 to 1: state holds no floats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ratio {
    /// The numerator, at most the denominator.
    pub numerator: u32,
    /// The denominator. Never zero.
    pub denominator: u32,
}

impl Ratio {
    /// The probability 0.
    pub const ZERO: Self = Self { numerator: 0, denominator: 1 };

    /// `numerator` out of `denominator`, in lowest terms; zero if the denominator is zero.
    #[must_use]
    pub const fn new(numerator: u32, denominator: u32) -> Self {
        let (mut divisor, mut rest) = (denominator, numerator);
        while rest > 0 {
            (divisor, rest) = (rest, divisor % rest);
        }
        if denominator == 0 {
            return Self::ZERO;
        }
        Self { numerator: numerator / divisor, denominator: denominator / divisor }
    }
}

impl Default for Ratio {
    fn default() -> Self {
        Self::ZERO
    }
}
