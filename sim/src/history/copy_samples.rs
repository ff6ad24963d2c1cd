//! How far the replicas lag at a moment, and the samples of that which a run keeps. See `check/traffic/stale_copies.rs`.

use ringside_core::Time;
use std::collections::BTreeMap;

/// The stale copies and the hints of a cluster at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CopySample {
    /// The number of replicas of all keys, down or not, that lack one of the newest writes that were acknowledged over a timeout
    /// ago, by the shortest timeout so far. Preloaded data counts as such a write.
    pub stale: usize,
    /// The number of hints on all nodes, except those of a former member that is down.
    pub hints: usize,
}

/// The samples that have been taken of a run, by their position and time.
#[derive(Debug, Default)]
pub(crate) struct CopySamples(pub(crate) BTreeMap<(u64, Time), CopySample>);

impl CopySamples {
    /// The samples that also hold for a branch which has the same events up to a position.
    pub(crate) fn until(&self, position: u64) -> Self {
        Self(self.0.range(..(position + 1, Time::ZERO)).map(|(moment, sample)| (*moment, *sample)).collect())
    }
}
