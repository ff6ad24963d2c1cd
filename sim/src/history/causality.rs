//! The true causal history: for every write, the writes that it actually saw.
//!
//! Nodes represent a context as a version vector, which covers too much or too little in some versioning modes. In this record
//! a client has seen exactly the writes that were returned to it, and the writes that those had seen. Nodes have no access to
//! it. The checkers use it to detect the errors of a mode.

use crate::support::growing::{Growing, Table};
use ringside_core::{Actor, Dot, Key, NodeId, RequestId, Siblings, Version};
use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

/// The unique identifier of one write of a key. Unlike a dot, it never repeats, however dots are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WriteId {
    /// The actor that stored it first.
    pub(crate) actor: Actor,
    /// Its number among this actor's writes of the key, from 1.
    pub(crate) number: u64,
}

impl WriteId {
    /// The lowest identifier: no write sorts before it.
    pub(crate) const FIRST: Self = Self { actor: Actor { node: NodeId(0), boot: 0 }, number: 0 };
}

/// A set of writes of one key, stored as runs of consecutive numbers. It is small if it holds few gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Writes {
    /// An actor with its first and last number, both included. Runs are sorted, disjoint and never adjacent, so that
    /// equal sets are equal values.
    runs: Vec<(Actor, u64, u64)>,
}

impl Writes {
    /// The empty set.
    #[must_use]
    pub const fn new() -> Self {
        Self { runs: Vec::new() }
    }

    /// Whether this write is in it.
    #[must_use]
    pub fn contains(&self, write: WriteId) -> bool {
        let next =
            self.runs.partition_point(|(actor, first, _)| (*actor, *first) <= (write.actor, write.number));
        let run = next.checked_sub(1).and_then(|at| self.runs.get(at));
        run.is_some_and(|(actor, _, last)| *actor == write.actor && write.number <= *last)
    }

    /// Adds a write.
    pub(crate) fn insert(&mut self, write: WriteId) {
        self.add((write.actor, write.number, write.number));
    }

    /// Adds all of `other`.
    pub fn join(&mut self, other: &Self) {
        for run in &other.runs {
            self.add(*run);
        }
    }

    /// The writes of this set that are not in `other`.
    #[must_use]
    pub(crate) fn minus(&self, other: &Self) -> Self {
        let mut left = Vec::new();
        for &(actor, from, last) in &self.runs {
            let mut first = from;
            let overlaps = |run: &&(Actor, u64, u64)| run.0 == actor && run.2 >= from && run.1 <= last;
            for (_, low, high) in other.runs.iter().filter(overlaps) {
                if first < *low {
                    left.push((actor, first, low - 1));
                }
                first = high + 1;
            }
            if first <= last {
                left.push((actor, first, last));
            }
        }
        Self { runs: left }
    }

    /// Its first write, by actor and number.
    #[must_use]
    pub(crate) fn first(&self) -> Option<WriteId> {
        self.runs.first().map(|&(actor, number, _)| WriteId { actor, number })
    }

    /// The values in `map` of all writes that are not in this set: one iterator for each gap between its runs.
    pub(crate) fn outside<'m, T>(
        &self,
        map: &'m BTreeMap<WriteId, T>,
    ) -> impl Iterator<Item = impl Iterator<Item = &'m T>> {
        let id = |actor, number| Some(WriteId { actor, number });
        let ends = self.runs.iter().map(move |run| id(run.0, run.1)).chain([None]);
        let starts = [None].into_iter().chain(self.runs.iter().map(move |run| id(run.0, run.2 + 1)));
        starts.zip(ends).map(|(start, end)| {
            let bounds = (
                start.map_or(Bound::Unbounded, Bound::Included),
                end.map_or(Bound::Unbounded, Bound::Excluded),
            );
            map.range(bounds).map(|(_, value)| value)
        })
    }

    fn add(&mut self, (actor, first, last): (Actor, u64, u64)) {
        // Fast path: most added writes are in the set already, and there are few runs to scan.
        if self.runs.iter().any(|run| run.0 == actor && run.1 <= first && last <= run.2) {
            return;
        }
        // The new run merges with all runs that it overlaps or adjoins.
        let before = |run: &(Actor, u64, u64)| (run.0, run.2.saturating_add(1)) < (actor, first);
        let begins = |run: &(Actor, u64, u64)| (run.0, run.1) <= (actor, last.saturating_add(1));
        let from = self.runs.partition_point(before);
        let to = from + self.runs[from..].partition_point(begins);
        match self.runs[from..to] {
            [] => self.runs.insert(from, (actor, first, last)),
            [(_, low, _), ..] => {
                let high = self.runs[to - 1].2;
                self.runs[from] = (actor, low.min(first), high.max(last));
                self.runs.drain(from + 1..to);
            }
        }
    }
}

impl FromIterator<WriteId> for Writes {
    fn from_iter<T: IntoIterator<Item = WriteId>>(writes: T) -> Self {
        let mut all = Self::new();
        for write in writes {
            all.insert(write);
        }
        all
    }
}

/// The causal history of all writes so far. Clones share their data, so they are cheap.
#[derive(Clone, Debug, Default)]
pub(crate) struct Causality {
    /// How many writes of a key each actor has made.
    counts: Table<(Key, Actor), u64>,
    /// Every request so far, by its number.
    requests: Growing<Asked>,
}

/// A request, and the writes that it produced.
#[derive(Clone, Debug)]
struct Asked {
    /// The writes that its context truly covered.
    saw: Arc<Writes>,
    write: Option<(Dot, WriteId)>,
    /// Further writes of the same request, made because the message to the coordinator was duplicated.
    again: Box<[(Dot, WriteId)]>,
}

impl Causality {
    /// Records the next request, whose context truly covers `saw`.
    pub(crate) fn asked(&mut self, saw: Arc<Writes>) {
        self.requests.push(Asked { saw, write: None, again: Box::default() });
    }

    /// Records the dot that was minted for a request.
    pub(crate) fn minted(&mut self, request: RequestId, key: &Key, dot: Dot) -> WriteId {
        let count = self.counts.entry_with(&(key.clone(), dot.actor), || 0);
        *count += 1;
        let id = WriteId { actor: dot.actor, number: *count };
        let asked = self.requests.get_mut(request.0);
        let asked = asked.expect("a write is made after it was asked for");
        if asked.write.is_none() {
            asked.write = Some((dot, id));
        } else {
            asked.again = asked.again.iter().copied().chain([(dot, id)]).collect();
        }
        id
    }

    /// Whether the context of a request truly covered a write.
    pub(crate) fn saw(&self, request: RequestId, write: WriteId) -> bool {
        self.requests.get(request.0).is_some_and(|asked| asked.saw.contains(write))
    }

    /// Adds to `writes` every write that a client sees in the answer `returned`. Versions that are also in `before` are skipped,
    /// since their writes are in `writes` already.
    pub(crate) fn see(&self, writes: &mut Writes, returned: &Siblings, before: &[Arc<Version>]) {
        let new = |version: &&Arc<Version>| !before.iter().any(|known| Arc::ptr_eq(known, version));
        for version in returned.versions().iter().filter(new) {
            let Some(asked) = self.requests.get(version.request.0) else { continue };
            let made = asked.write.iter().chain(&asked.again);
            // Under unsafe rules a dot may be minted twice, and then the later write counts.
            if let Some((_, id)) = made.rev().find(|(dot, _)| *dot == version.dot) {
                writes.insert(*id);
                writes.join(&asked.saw);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::support::rng::{Purpose, Rng};
    use std::collections::BTreeSet;

    fn random(dice: &mut Rng) -> BTreeSet<WriteId> {
        let mut writes = BTreeSet::new();
        for _ in 0..dice.below(12) {
            let node = NodeId(u32::try_from(dice.below(2)).unwrap());
            writes.insert(WriteId { actor: Actor { node, boot: 0 }, number: 1 + dice.below(8) });
        }
        writes
    }

    #[test]
    fn it_is_a_set() {
        let mut dice = Rng::new(1, Purpose::Scenario);
        for _ in 0..3_000 {
            let (a, b) = (random(&mut dice), random(&mut dice));
            let (one, other): (Writes, Writes) =
                (a.iter().copied().collect(), b.iter().rev().copied().collect());
            let mut joined = one.clone();
            joined.join(&other);
            assert_eq!(joined, (&a | &b).into_iter().collect());
            assert_eq!(one.minus(&other), (&a - &b).into_iter().collect());
            assert!((&a | &b).iter().all(|write| one.contains(*write) == a.contains(write)));
            assert_eq!(one.first(), a.first().copied());
            let mut map = BTreeMap::new();
            map.extend(b.iter().map(|write| (*write, *write)));
            let outside: Vec<WriteId> = one.outside(&map).flatten().copied().collect();
            assert_eq!(outside, (&b - &a).into_iter().collect::<Vec<_>>());
        }
    }
}
