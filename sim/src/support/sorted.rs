//! A sorted list of times that grows in batches.

use ringside_core::Span;
use std::ops::Range;

/// Times or durations in µs, ascending.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sorted {
    values: Vec<u64>,
    /// The values that have been added since the last [`Sorted::merge`].
    added: Vec<u64>,
}

impl Sorted {
    /// Adds a value, which counts from the next [`Sorted::merge`] on.
    pub(crate) fn add(&mut self, value: u64) {
        self.added.push(value);
    }

    /// Puts the added values in their places. Each earlier value moves at most once.
    pub(crate) fn merge(&mut self) {
        self.added.sort_unstable();
        let mut unmoved = self.values.len();
        self.values.resize(unmoved + self.added.len(), 0);
        for (smaller, value) in self.added.drain(..).enumerate().rev() {
            let place = self.values[..unmoved].partition_point(|known| *known <= value);
            self.values.copy_within(place..unmoved, place + smaller + 1);
            self.values[place + smaller] = value;
            unmoved = place;
        }
    }

    pub(crate) fn values(&self) -> &[u64] {
        &self.values
    }

    pub(crate) fn count_within(&self, range: &Range<u64>) -> usize {
        let below = |limit: u64| self.values.partition_point(|value| *value < limit);
        below(range.end).saturating_sub(below(range.start))
    }
}

/// The percentile of a sorted list of µs, by nearest rank; `None` if the list is empty.
#[must_use]
pub fn percentile(sorted: &[u64], thousandths: u32) -> Option<Span> {
    sorted.get(rank(sorted.len(), thousandths) - 1).map(|micros| Span::from_micros(*micros))
}

/// The nearest rank of a percentile among `count` values, from 1.
pub(crate) fn rank(count: usize, thousandths: u32) -> usize {
    (count * thousandths as usize).div_ceil(1_000).max(1)
}
