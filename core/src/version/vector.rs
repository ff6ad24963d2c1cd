//! Version vectors: for each actor, how many of its writes are covered.

use super::dot::Dot;
use super::truncated::Times;
use crate::id::Actor;
use core::hash::{Hash, Hasher};
use smallvec::SmallVec;

/// A version vector: the highest write counter seen for each actor. It *covers* that dot and all earlier dots of the actor *on
/// the same key*. Entries are sorted by actor and never zero, so equal sets of dots are equal values.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct VersionVector {
    #[cfg_attr(feature = "serde", serde(deserialize_with = "super::wire::entries"))]
    entries: SmallVec<(Actor, u64), 5>,
    /// Empty unless clocks are truncated.
    pub(super) times: Times,
}

impl Hash for VersionVector {
    /// Without a limit there are no times, and the hash is that of the entries alone.
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.entries.hash(state);
        if !self.times.is_empty() {
            self.times.hash(state);
        }
    }
}

impl VersionVector {
    /// An empty vector.
    #[must_use]
    pub const fn new() -> Self {
        Self { entries: SmallVec::new(), times: Times::new() }
    }

    /// The highest covered counter of `actor`, 0 if none.
    #[must_use]
    pub fn get(&self, actor: Actor) -> u64 {
        self.find(actor).map_or(0, |at| self.entries[at].1)
    }

    /// Whether it covers this write.
    #[must_use]
    pub fn covers(&self, dot: Dot) -> bool {
        self.get(dot.actor) >= dot.counter
    }

    /// Whether this covers more writes of `actor` than the `minted` it has issued. A node rejects such a vector: its next dot
    /// would count as already seen, and that write would be lost.
    pub(crate) fn claims_future_writes(&self, (actor, minted): (Actor, u64)) -> bool {
        self.get(actor) > minted
    }

    /// Whether it covers everything that `other` covers.
    #[must_use]
    pub fn descends(&self, other: &Self) -> bool {
        // Both are sorted, so one pass compares them.
        let mut mine = self.entries.iter();
        other.entries.iter().all(|(actor, counter)| {
            mine.find(|(own, _)| own >= actor).is_some_and(|(own, most)| own == actor && most >= counter)
        })
    }

    /// Adds this write and all earlier ones of the same actor.
    pub fn add(&mut self, dot: Dot) {
        match self.find(dot.actor) {
            Ok(at) => self.entries[at].1 = self.entries[at].1.max(dot.counter),
            Err(at) => self.entries.insert(at, (dot.actor, dot.counter)),
        }
    }

    /// Adds what `other` covers: the least upper bound of both.
    pub fn join(&mut self, other: &Self) {
        let mut at = 0;
        for &(actor, counter) in &other.entries {
            at += self.entries[at..].iter().take_while(|(own, _)| *own < actor).count();
            match self.entries.get_mut(at) {
                Some((own, most)) if *own == actor => *most = counter.max(*most),
                Some(_) | None => self.entries.insert(at, (actor, counter)),
            }
        }
        self.times.join(&other.times);
    }

    /// Removes all writes of the actors of `dots`.
    pub(super) fn forget(&mut self, dots: &[Dot]) {
        self.entries.retain(|entry| dots.iter().all(|dot| dot.actor != entry.0));
    }

    /// The highest dot of each actor, in the order of actors.
    pub fn iter(&self) -> impl Iterator<Item = Dot> + '_ {
        self.entries.iter().map(|&(actor, counter)| Dot { actor, counter })
    }

    /// Whether it covers nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The number of entries (actors).
    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    fn find(&self, actor: Actor) -> Result<usize, usize> {
        self.entries.binary_search_by_key(&actor, |entry| entry.0)
    }
}

impl FromIterator<Dot> for VersionVector {
    fn from_iter<T: IntoIterator<Item = Dot>>(dots: T) -> Self {
        let mut vector = Self::new();
        for dot in dots {
            vector.add(dot);
        }
        vector
    }
}
