//! `clock_limit`: bounds the size of version vectors (Dynamo §4.4, "clock truncation").
//!
//! The oldest entries beyond the limit are dropped. An entry's age is the coordinator's wall-clock timestamp of its write. Ties
//! are broken by actor, so every replica drops the same entries. The timestamps are sent with the vector.
//!
//! A truncated vector covers less than its set has seen, possibly not even the set's own dots, and the merge here allows for
//! that. An ancestor that arrives again looks concurrent, and becomes a sibling of its descendants.

use super::{Dot, Siblings};
use crate::time::Time;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The timestamps of a version vector's entries: at most one dot per actor, sorted by actor. Empty and unallocated if no limit
/// is set.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Times(Option<Arc<Vec<(Dot, Time)>>>);

impl Times {
    pub(super) const fn new() -> Self {
        Self(None)
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// When that write was made; [`Time::ZERO`] where it is not known.
    fn of(&self, dot: Dot) -> Time {
        let known = self.0.iter().flat_map(|times| times.iter());
        known.filter(|(known, _)| *known == dot).map(|(_, time)| *time).max().unwrap_or(Time::ZERO)
    }

    /// Records when a write was made. Only the latest write of each actor is kept.
    fn note(&mut self, dot: Dot, time: Time) {
        let times = Arc::make_mut(self.0.get_or_insert_default());
        match times.binary_search_by_key(&dot.actor, |(known, _)| known.actor) {
            Ok(at) if times[at].0.counter < dot.counter => times[at] = (dot, time),
            Ok(_) => {}
            Err(at) => times.insert(at, (dot, time)),
        }
    }

    pub(super) fn join(&mut self, other: &Self) {
        for (dot, time) in other.0.iter().flat_map(|times| times.iter()) {
            self.note(*dot, *time);
        }
    }

    fn forget(&mut self, dots: &[Dot]) {
        if let Some(times) = &mut self.0 {
            let forgotten = |known: Dot| dots.iter().any(|dot| dot.actor == known.actor);
            Arc::make_mut(times).retain(|(known, _)| !forgotten(*known));
        }
    }
}

/// Records the timestamp of a write that was just added to the clock, and truncates the clock.
pub(super) fn minted(held: &mut Siblings, dot: Dot, wall: Time, limit: u32) {
    held.make_mut().clock.times.note(dot, wall);
    truncate(held, limit);
}

/// Drops the oldest entries of the clock until at most `limit` are left; 0 keeps all.
pub(super) fn truncate(held: &mut Siblings, limit: u32) {
    let clock = held.clock();
    let most = usize::try_from(limit).unwrap_or(usize::MAX);
    let Some(too_many) = clock.len().checked_sub(most).filter(|beyond| limit > 0 && *beyond > 0) else {
        return;
    };
    // `iter` is ordered by actor and the sort is stable, so ties are broken by actor.
    let mut dots: Vec<Dot> = clock.iter().collect();
    crate::order::by_number(&mut dots, |dot| clock.times.of(*dot).as_signed_micros().abs_diff(i64::MIN));
    dots.truncate(too_many);
    let clock = &mut held.make_mut().clock;
    clock.forget(&dots);
    clock.times.forget(&dots);
}

/// [`Siblings::merge`] for sets whose clocks may not cover all that they hold.
pub(super) fn merge(held: &mut Siblings, other: &Siblings, limit: u32) {
    let before = held.clock().clone();
    held.retain(|mine| !other.clock().covers(mine.dot) || other.has(mine.dot));
    for theirs in other.versions() {
        if !before.covers(theirs.dot) && !held.has(theirs.dot) {
            held.make_mut().insert(Arc::clone(theirs));
        }
    }
    held.make_mut().clock.join(other.clock());
    truncate(held, limit);
}
