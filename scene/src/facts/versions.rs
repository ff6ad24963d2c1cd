//! The version history of a key: which write had seen which, and which nodes hold each version.

use super::writes::{self, Defeat, Fate, Write};
use crate::View;
use ringside_core::{Dot, Key, NodeId, Siblings};
use ringside_sim::causality::Writes;
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, Recording};

/// How many of the latest writes are drawn.
pub(crate) const MOST_VERSIONS: usize = 24;

/// The versions of one key at the view's position.
#[derive(Clone, Debug, PartialEq)]
pub struct Versions {
    /// In the order in which they were written; parents come before their children.
    pub(crate) shown: Vec<Version>,
    /// The number of earlier versions that are not shown.
    pub(crate) earlier: usize,
}

/// One version.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Version {
    /// The operation that wrote it.
    pub(crate) op: String,
    /// The value; `None` for a tombstone.
    pub(crate) value: Option<String>,
    /// The dot that identifies the version.
    pub(crate) dot: Dot,
    /// The versions that it directly superseded, as indices into [`Versions::shown`].
    pub(crate) parents: Vec<usize>,
    /// The length of the longest path to a version without parents.
    pub(crate) generation: usize,
    /// Whether this version is current, superseded, lost or collected.
    pub(crate) standing: Standing,
    /// Versions that this version's writer had seen, but that the clocks of the nodes which store it do not record, because those
    /// clocks are truncated or imprecise.
    pub(crate) forgotten: Vec<(NodeId, u64)>,
    /// Whether this version is a false sibling: a replica keeps it beside a later version whose writer had seen it.
    pub(crate) is_back: bool,
}

/// What has become of a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    /// Replicas drop the version in favour of another write, or have done so, without violating `no-lost-writes`.
    Overtaken,
    /// The version is among those that the replicas converge to.
    Tip,
    /// The version's write violates `no-lost-writes`.
    Lost,
    /// The version is a tombstone that has been garbage-collected.
    Collected,
}

impl Version {
    pub(crate) fn is_of(&self, op: &Op) -> bool {
        op.id == self.op && op.dot.is_some_and(|(dot, _)| dot == self.dot)
    }
}

impl Versions {
    /// The versions of `key`.
    #[must_use]
    pub fn of(view: &View<'_>, key: &Key) -> Self {
        let (writes, earlier) = writes::of_key(view, key, MOST_VERSIONS);
        let order = view.recording.write_order();
        Self::ordered(view, &writes, earlier, &|later, earlier| order.supersedes(later, earlier))
    }

    /// The history in which a version's parents are only versions that its writer had seen. Under last-write-wins, a write also
    /// supersedes writes that ended before it began, but it does not descend from them.
    pub(crate) fn by_descent(view: &View<'_>, writes: &[Write<'_>], earlier: usize) -> Self {
        let order = view.recording.write_order();
        let descends = |later: &Op, earlier: &Op| {
            order.supersedes(later, earlier) && earlier.write.is_some_and(|id| later.saw.contains(id))
        };
        Self::ordered(view, writes, earlier, &descends)
    }

    fn ordered(
        view: &View<'_>,
        writes: &[Write<'_>],
        earlier: usize,
        is_after: &dyn Fn(&Op, &Op) -> bool,
    ) -> Self {
        let mut shown: Vec<Version> = Vec::with_capacity(writes.len());
        // A timed-out write may get its version long after its client gave up. It must not become the parent of a version made earlier.
        let made = |at: usize| writes[at].op.dot.map(|(_, position)| (position, at));
        for (at, write) in writes.iter().enumerate() {
            let op = write.op;
            let follows = |later: usize, one: usize| is_after(writes[later].op, writes[one].op);
            let seen: Vec<usize> =
                (0..at).filter(|before| follows(at, *before) && made(*before) < made(at)).collect();
            let direct = |one: &usize| !seen.iter().any(|other| other != one && follows(*other, *one));
            let parents: Vec<usize> = seen.iter().copied().filter(direct).collect();
            let standing = match write.fate {
                _ if write.is_lost => Standing::Lost,
                Fate::Current | Fate::Won(_) | Fate::Resurrected => Standing::Tip,
                Fate::FalseSibling
                | Fate::Superseded
                | Fate::Overwritten
                | Fate::Discarded(_)
                | Fate::Gone => Standing::Overtaken,
                Fate::Collected => Standing::Collected,
            };
            shown.push(Version {
                op: op.id.clone(),
                value: if let OpKind::Put(value) = &op.kind { Some(value.as_str().to_owned()) } else { None },
                dot: op.dot.expect("a write has a dot").0,
                generation: parents.iter().map(|parent| shown[*parent].generation + 1).max().unwrap_or(0),
                parents,
                standing,
                forgotten: forgotten(view, op),
                is_back: write.fate == Fate::FalseSibling,
            });
        }
        Self { shown, earlier }
    }

    /// Whether the clocks are wrong about any version: it is a false sibling, or they omit a version that its writer had seen.
    #[must_use]
    pub(crate) fn err(&self) -> bool {
        self.shown.iter().any(|version| version.is_back || !version.forgotten.is_empty())
    }
}

/// Why several versions of a key are siblings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conflict {
    /// No writer had seen another's version.
    Concurrent,
    /// One version supersedes another, but the clocks of the replicas do not show that.
    Undetected,
}

impl Conflict {
    /// `None` for fewer than two versions.
    pub(crate) fn among(recording: &Recording, siblings: &Siblings) -> Option<Self> {
        let writes = || writes::made(recording.trace(), siblings);
        // Collect what all the writers saw in one set. Comparing pairs would be too slow, since a workload can make thousands of
        // siblings.
        let mut seen = Writes::new();
        writes().for_each(|write| seen.join(&write.saw));
        let is_any_seen = writes().filter_map(|write| write.write).any(|write| seen.contains(write));
        (siblings.versions().len() > 1).then_some(if is_any_seen {
            Self::Undetected
        } else {
            Self::Concurrent
        })
    }
}

/// The most important fact about the writes of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Summary {
    /// This many writes violate `no-lost-writes`.
    Lost(usize, Loss),
    Siblings(usize, Conflict),
    /// The one current version had been deleted.
    Resurrected,
    /// No version is left, since the last one was a tombstone that has been collected.
    Collected,
    /// The key has this many current versions, at most one.
    Settled(usize),
}

/// Why the lost writes of a key were lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    Discarded(Defeat),
    OnNoDisk,
    /// The writes were lost in different ways, or some are too old for their cause to be known.
    Various,
}

impl Summary {
    /// Summarises a key from `latest`, its latest writes. The counts in the result also include earlier writes.
    pub(crate) fn of(view: &View<'_>, key: &Key, latest: &[Write<'_>]) -> Self {
        let loss = |write: &Write<'_>| {
            if let Fate::Discarded(defeat) = write.fate { Loss::Discarded(defeat) } else { Loss::OnNoDisk }
        };
        let losses: Vec<Loss> = latest.iter().filter(|write| write.is_lost).map(loss).collect();
        if let Some(first) = losses.first() {
            let lost = view.recording.lineage(key, view.position).lost(view.snapshot).len();
            let are_alike = losses.len() == lost && losses.iter().all(|loss| loss == first);
            return Self::Lost(lost, if are_alike { *first } else { Loss::Various });
        }
        let newest = writes::newest(view.snapshot, key);
        let current = newest.versions().len();
        match Conflict::among(view.recording, &newest) {
            Some(conflict) => Self::Siblings(current, conflict),
            None if latest.iter().any(|write| write.fate == Fate::Resurrected) => Self::Resurrected,
            None if current == 0 && latest.last().is_some_and(|last| last.fate == Fate::Collected) => {
                Self::Collected
            }
            None => Self::Settled(current),
        }
    }
}

/// The operations that have made a version so far, those of preloaded data first.
pub(crate) fn writes<'a>(view: &View<'a>) -> impl DoubleEndedIterator<Item = &'a Op> {
    let ops = view.trace().ops();
    let position = view.position;
    let begun = ops.range(..ops.partition_point(|op| op.start_at <= position));
    begun.iter().filter(move |op| op.dot.is_some_and(|(_, since)| since <= position))
}

/// The versions that the client of the write `op` had seen, but that the nodes storing `op` do not know to be superseded: the
/// nodes keep them as siblings, or their clocks do not cover them.
fn forgotten(view: &View<'_>, op: &Op) -> Vec<(NodeId, u64)> {
    let stored = view.snapshot.nodes.iter().filter_map(|node| node.store.get(&op.key));
    let holders: Vec<&Siblings> = stored.filter(|siblings| writes::has(siblings, op)).collect();
    let seen = op.carried.iter().flat_map(|context| context.vector().iter());
    let lost = |dot: &Dot| {
        let beside = |siblings: &&Siblings| {
            let mut versions = siblings.versions().iter();
            versions.any(|other| other.dot == *dot && other.request != op.request)
        };
        !holders.is_empty()
            && (holders.iter().any(beside) || !holders.iter().any(|siblings| siblings.clock().covers(*dot)))
    };
    seen.filter(lost).map(|dot| (dot.actor.node, dot.counter)).collect()
}
