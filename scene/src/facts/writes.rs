//! What has become of each write of a key, in the checkers' sense of superseded and lost.

use crate::View;
use ringside_core::version::Rules;
use ringside_core::{Key, NodeId, Siblings};
use ringside_sim::check::{Lineage, WriteOrder};
use ringside_sim::{Op, Recording, Snapshot, Timestamp, Trace};

/// A put or delete that has made a version.
#[derive(Clone, Debug)]
pub(crate) struct Write<'a> {
    pub(crate) op: &'a Op,
    pub(crate) fate: Fate,
    /// The write's timestamp; `None` unless versions are last-write-wins.
    pub(crate) timestamp: Option<Timestamp>,
    /// Whether the write violates `no-lost-writes`.
    pub(crate) is_lost: bool,
    pub(crate) held_by: Vec<NodeId>,
    pub(crate) hinted_by: Vec<NodeId>,
}

/// What has become of a write's version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    /// The version is among those that the replicas converge to.
    Current,
    /// Current, because it won over a write that it does not supersede. Holds how that write lost.
    Won(Defeat),
    /// Current, although another current version supersedes it: the replicas cannot detect that.
    FalseSibling,
    /// Current, although a delete supersedes it: the tombstone was collected.
    Resurrected,
    Superseded,
    /// Under last-write-wins, superseded only by writes that did not see it.
    Overwritten,
    /// Replicas drop it in favour of a write that does not supersede it.
    Discarded(Defeat),
    /// A tombstone that was collected.
    Collected,
    /// The version is not current, and none of the other variants explains why.
    Gone,
}

/// Why replicas prefer another write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Defeat {
    OlderTimestamp,
    /// The timestamps are equal, and the order of the coordinators decides.
    Tie,
    /// The winning write's version vector covers the losing write by mistake.
    Covered,
}

impl Fate {
    pub(crate) const fn is_current(self) -> bool {
        matches!(self, Self::Current | Self::Won(_) | Self::FalseSibling | Self::Resurrected)
    }
}

impl Defeat {
    /// How a write loses to another under last-write-wins; `None` if it does not.
    pub(crate) fn of(order: &WriteOrder<'_>, loser: &Op, winner: &Op) -> Option<Self> {
        let is_tie = order.timestamp(loser) == order.timestamp(winner);
        order.outranks(winner, loser).then_some(if is_tie { Self::Tie } else { Self::OlderTimestamp })
    }

    /// Like `of`, but `None` if the winner supersedes the loser anyway.
    pub(crate) fn undeserved(order: &WriteOrder<'_>, loser: &Op, winner: &Op) -> Option<Self> {
        Self::of(order, loser, winner).filter(|_| !order.supersedes(winner, loser))
    }
}

/// The versions of a key that its replicas converge to: all copies, hints included, merged.
pub(crate) fn newest(snapshot: &Snapshot, key: &Key) -> Siblings {
    let rules = Rules::of(&snapshot.config);
    let mut newest = Siblings::new();
    snapshot.copies(key).for_each(|(.., versions)| rules.merge(&mut newest, versions));
    newest
}

/// Whether a write made one of these versions.
pub(crate) fn has(versions: &Siblings, write: &Op) -> bool {
    versions.versions().iter().any(|version| version.request == write.request)
}

/// The writes that made these versions.
pub(crate) fn made<'a>(trace: &'a Trace, versions: &Siblings) -> impl Iterator<Item = &'a Op> {
    versions.versions().iter().filter_map(|version| trace.op(version.request))
}

/// Whether `versions` has the version of `write`, or of a write that supersedes it.
pub(crate) fn includes(recording: &Recording, versions: &Siblings, write: &Op) -> bool {
    let order = recording.write_order();
    has(versions, write) || made(recording.trace(), versions).any(|found| order.supersedes(found, write))
}

/// The simulated writes of a key that make their versions after the view's position. Empty if there are more than `most`.
pub(crate) fn to_come<'a>(view: &View<'a>, key: &Key, most: usize) -> Vec<Write<'a>> {
    let ops = view.trace().ops();
    // A write that has begun may still be on its way to its coordinator.
    let first = ops.partition_point(|op| op.start_at <= view.position).saturating_sub(most);
    let ahead = view.position + 1..=view.end().position;
    let is_ahead = |op: &&Op| op.key == *key && op.dot.is_some_and(|(_, since)| ahead.contains(&since));
    let order = view.recording.write_order();
    let write = |op: &'a Op| Write {
        op,
        fate: Fate::Current,
        timestamp: order.timestamp(op),
        is_lost: false,
        held_by: Vec::new(),
        hinted_by: Vec::new(),
    };
    let later = ops.range(first..).iter().take(super::SEARCHED).filter(is_ahead);
    Some(later.take(most + 1).map(write).collect::<Vec<_>>())
        .filter(|all| all.len() <= most)
        .unwrap_or_default()
}

/// The latest writes of a key, at most `most`, in the order of invocation; and the number of earlier ones.
pub(crate) fn of_key<'a>(view: &View<'a>, key: &'a Key, most: usize) -> (Vec<Write<'a>>, usize) {
    let history = History::of(view, key, most);
    (history.latest.iter().map(|op| history.write(op)).collect(), history.earlier)
}

/// The latest writes of a key, and all that is needed to tell what has become of each.
struct History<'a> {
    snapshot: &'a Snapshot,
    key: &'a Key,
    lineage: Lineage<'a>,
    order: WriteOrder<'a>,
    /// In the order of invocation.
    latest: Vec<&'a Op>,
    /// The number of writes before `latest`.
    earlier: usize,
    /// The writes that violate `no-lost-writes`.
    lost: Vec<&'a Op>,
    /// The versions that the replicas converge to.
    newest: Siblings,
    /// The writes that made the versions in `newest`.
    current: Vec<&'a Op>,
}

impl<'a> History<'a> {
    fn of(view: &View<'a>, key: &'a Key, most: usize) -> Self {
        let snapshot = view.snapshot;
        let lineage = view.recording.lineage(key, view.position);
        let order = view.recording.write_order();
        let mut all: Vec<&Op> = lineage.writes().collect();
        let earlier = all.len().saturating_sub(most);
        let latest = all.split_off(earlier);
        let lost = lineage.lost(snapshot);
        let newest = newest(snapshot, key);
        let current = made(view.trace(), &newest).collect();
        Self { snapshot, key, lineage, order, latest, earlier, lost, newest, current }
    }

    fn write(&self, op: &'a Op) -> Write<'a> {
        let is_lost = self.lost.iter().any(|lost| lost.request == op.request);
        Write {
            op,
            fate: if has(&self.newest, op) {
                self.fate_if_current(op)
            } else {
                self.fate_if_dropped(op, is_lost)
            },
            timestamp: self.order.timestamp(op),
            is_lost,
            held_by: self.holders(op, |hint_for| hint_for.is_none()),
            hinted_by: self.holders(op, |hint_for| hint_for.is_some()),
        }
    }

    /// The nodes with a copy of a write's version. `counts` selects the copies by the owner for which they are a hint, if any.
    fn holders(&self, op: &Op, counts: fn(Option<NodeId>) -> bool) -> Vec<NodeId> {
        let copies =
            self.snapshot.copies(self.key).filter(|(_, hint_for, kept)| counts(*hint_for) && has(kept, op));
        let mut nodes: Vec<NodeId> = copies.map(|(node, ..)| node).collect();
        nodes.dedup();
        nodes
    }

    /// The latest writes other than `op`.
    fn others(&self, op: &Op) -> impl Iterator<Item = &'a Op> {
        self.latest.iter().copied().filter(|other| other.request != op.request)
    }

    /// The latest writes that supersede `op`.
    fn successors(&self, op: &Op) -> impl Iterator<Item = &'a Op> {
        self.others(op).filter(|later| self.order.supersedes(later, op))
    }

    /// The fate of a write whose version is among those that the replicas converge to.
    fn fate_if_current(&self, op: &Op) -> Fate {
        let victories = self.others(op).filter_map(|loser| Defeat::undeserved(&self.order, loser, op));
        if self.current.iter().any(|later| self.order.supersedes(later, op)) {
            Fate::FalseSibling
        } else if let Some(victory) = victories.max_by_key(|way| *way == Defeat::Tie) {
            Fate::Won(victory)
        } else if self.successors(op).any(|later| self.lineage.is_collected(later)) {
            Fate::Resurrected
        } else {
            Fate::Current
        }
    }

    /// The fate of a write whose version is not among those that the replicas converge to.
    fn fate_if_dropped(&self, op: &Op, is_lost: bool) -> Fate {
        if self.lineage.is_collected(op) {
            return Fate::Collected;
        }
        let has_successor = self.successors(op).next().is_some();
        if has_successor && !is_lost {
            let was_seen = self.successors(op).any(|later| op.write.is_some_and(|id| later.saw.contains(id)));
            return if was_seen { Fate::Superseded } else { Fate::Overwritten };
        }
        // Take the first write that won over this one, since a later write may supersede both.
        if let Some(defeat) = self.others(op).find_map(|winner| Defeat::undeserved(&self.order, op, winner)) {
            return Fate::Discarded(defeat);
        }
        let is_covered = op.dot.is_some_and(|(dot, _)| self.newest.clock().covers(dot));
        if is_covered && !has_successor { Fate::Discarded(Defeat::Covered) } else { Fate::Gone }
    }
}

/// Whether a node has a write, or one that supersedes it, in its data or in a hint.
pub(crate) fn holds(view: &View<'_>, then: &Snapshot, node: NodeId, write: &Op) -> bool {
    copies(then, node, &write.key).any(|copy| includes(view.recording, copy, write))
}

/// What a node has of a key: its data, and its hints.
pub(super) fn copies<'s>(
    then: &'s Snapshot,
    node: NodeId,
    key: &'s Key,
) -> impl Iterator<Item = &'s Siblings> {
    then.nodes.get(node.index()).into_iter().flat_map(move |disk| {
        let hints = disk.hints.of_key(key).map(|(_, hint)| &hint.versions);
        disk.store.get(key).into_iter().chain(hints)
    })
}
