//! What has become of each write of a key, in the checkers' sense of superseded and lost.

use crate::View;
use ringside_core::version::Rules;
use ringside_core::{Key, NodeId, Siblings, Time};
use ringside_sim::check::WriteOrder;
use ringside_sim::{Op, Recording, Snapshot, Trace};

/// A put or delete that has made a version.
#[derive(Clone, Debug)]
pub(crate) struct Write<'a> {
    pub(crate) op: &'a Op,
    pub(crate) fate: Fate,
    /// Under last-write-wins only.
    pub(crate) timestamp: Option<Time>,
    /// Whether it violates `no-lost-writes`.
    pub(crate) is_lost: bool,
    pub(crate) held_by: Vec<NodeId>,
    pub(crate) hinted_by: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    /// It is among the versions that the replicas converge to.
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
    /// No node has it, and none of the other variants explains why.
    Gone,
}

/// Why replicas prefer another write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Defeat {
    OlderTimestamp,
    /// The timestamps are equal, and the order of the coordinators decides.
    Tie,
    /// The other write's version vector covers it by mistake.
    Covered,
}

impl Write<'_> {
    /// How far its coordinator's clock was ahead when it took the timestamp, in µs; negative if it was behind.
    pub(crate) fn clock_offset(&self, trace: &Trace) -> Option<i128> {
        let (_, position) = self.op.dot?;
        Some(i128::from(self.timestamp?.as_micros()) - i128::from(trace.time_of(position).as_micros()))
    }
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
    let (rules, mut newest) = (Rules::of(&snapshot.config), Siblings::new());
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

/// Whether one of these versions is that of a write, or of one that supersedes it.
pub(crate) fn includes(recording: &Recording, versions: &Siblings, write: &Op) -> bool {
    let order = recording.write_order();
    has(versions, write) || made(recording.trace(), versions).any(|found| order.supersedes(found, write))
}

/// The writes of a key that are still to come, as far as the run is simulated; none if there are more than `most`.
pub(crate) fn to_come<'a>(view: &View<'a>, key: &Key, most: usize) -> Vec<Write<'a>> {
    let ops = &view.trace().ops;
    // A write that has begun may still be on its way to its coordinator.
    let first = ops.partition_point(|op| op.start_at <= view.position).saturating_sub(most);
    let is_ahead = |op: &&Op| op.key == *key && op.dot.is_some_and(|(_, since)| since > view.position);
    let order = view.recording.write_order();
    let write = |op: &'a Op| Write {
        op,
        fate: Fate::Current,
        timestamp: order.timestamp(op),
        is_lost: false,
        held_by: Vec::new(),
        hinted_by: Vec::new(),
    };
    let later = ops[first..].iter().take(super::SEARCHED).filter(is_ahead);
    Some(later.take(most + 1).map(write).collect::<Vec<_>>())
        .filter(|all| all.len() <= most)
        .unwrap_or_default()
}

/// The latest writes of a key, at most `most`, in the order of invocation; and the number of earlier ones.
pub(crate) fn of_key<'a>(view: &View<'a>, key: &'a Key, most: usize) -> (Vec<Write<'a>>, usize) {
    let (lineage, order) = (view.recording.lineage(key, view.position), view.recording.write_order());
    let (all, lost): (Vec<&Op>, _) = (lineage.writes().collect(), lineage.lost(view.snapshot));
    let (earlier, newest) = (all.len().saturating_sub(most), newest(view.snapshot, key));
    let current: Vec<&Op> = made(view.trace(), &newest).collect();
    let write = |op: &&'a Op| {
        let holders = |as_hint: bool| {
            let copies = view
                .snapshot
                .copies(key)
                .filter(|(_, owner, kept)| owner.is_some() == as_hint && has(kept, op));
            let mut nodes: Vec<NodeId> = copies.map(|(node, ..)| node).collect();
            nodes.dedup();
            nodes
        };
        let (held_by, hinted_by, is_lost) =
            (holders(false), holders(true), lost.iter().any(|lost| lost.request == op.request));
        let others = || all[earlier..].iter().filter(|other| other.request != op.request);
        let successors = || others().filter(|later| order.supersedes(later, op));
        // Take the first write that won over this one, since a later write may supersede both.
        let defeat = others().find_map(|winner| Defeat::undeserved(&order, op, winner));
        let victories = others().filter_map(|loser| Defeat::undeserved(&order, loser, op));
        let victory = victories.max_by_key(|way| *way == Defeat::Tie);
        let fate = match defeat {
            _ if has(&newest, op) && current.iter().any(|later| order.supersedes(later, op)) => {
                Fate::FalseSibling
            }
            _ if has(&newest, op)
                && let Some(victory) = victory =>
            {
                Fate::Won(victory)
            }
            _ if has(&newest, op) && successors().any(|later| lineage.is_collected(later)) => {
                Fate::Resurrected
            }
            _ if has(&newest, op) => Fate::Current,
            _ if lineage.is_collected(op) => Fate::Collected,
            _ if !is_lost && successors().any(|later| op.write.is_some_and(|id| later.saw.contains(id))) => {
                Fate::Superseded
            }
            _ if !is_lost && successors().next().is_some() => Fate::Overwritten,
            Some(defeat) => Fate::Discarded(defeat),
            None if op.dot.is_some_and(|(dot, _)| newest.clock().covers(dot))
                && successors().next().is_none() =>
            {
                Fate::Discarded(Defeat::Covered)
            }
            None => Fate::Gone,
        };
        Write { op, fate, timestamp: order.timestamp(op), is_lost, held_by, hinted_by }
    };
    (all[earlier..].iter().map(write).collect(), earlier)
}
