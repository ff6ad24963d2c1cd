//! The faults of a run, each with the period in which it was in force.
//!
//! A period follows the state of the simulated cluster, not the actions. So an action that is rejected or changes nothing begins no
//! period, and a fault ends whatever undoes it. Pictures and sentences filter these periods for their own purposes.

use crate::model::act::Matcher;
use crate::model::lesson::Spot;
use crate::support::delay::Delay;
use crate::support::ratio::Ratio;
use ringside_core::order::{by_number, sort};
use ringside_core::{NodeId, Want};
use std::ops::RangeInclusive;

/// A fault, or a membership change that is in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The node has crashed.
    Down(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// Messages from and to the node take longer, by this factor.
    Slow(NodeId, u32),
    /// The node's wall clock is ahead or behind, or drifts.
    WrongClock(NodeId),
    /// The node restarts on an empty disk. This takes no time.
    Wipe(NodeId),
    /// The node restarts on an old snapshot of its disk. This takes no time.
    OldSnapshot(NodeId),
    /// The network is split into these sides. There are at least two, and each is sorted.
    Partition(Vec<Vec<NodeId>>),
    /// The link from the first node to the second differs from the rest of the network.
    Link(NodeId, NodeId, LinkFault),
    /// The network loses this share of all messages.
    Loss(Ratio),
    /// The network delivers this share of all messages twice.
    Duplicates(Ratio),
    /// All messages have this delay, which differs from the setup's.
    Delay(Delay),
    /// The messages that match are held.
    Hold(Matcher),
    /// An action drops, duplicates, corrupts, replays, holds or delivers single messages. This takes no time. An action on the next
    /// messages that match counts when it is taken, even if none ever does.
    Messages,
    /// A membership change of the node has been requested, and has neither taken effect nor been aborted. It takes no time if the
    /// node that receives the command can complete it alone.
    Change(NodeId, Want),
    /// N has been raised to this value. Requests use the earlier N until the new replicas have their copies.
    RaisingN(u32),
}

/// How a link differs from the rest of the network, in one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkFault {
    /// It drops all messages.
    Cut,
    /// It loses this share of its messages.
    Loss(Ratio),
    /// Its messages have this delay.
    Delay(Delay),
}

/// A fault with its beginning and its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultPeriod {
    /// The fault.
    pub fault: Fault,
    /// The first moment with the fault.
    pub from: Spot,
    /// The first moment without it; `None` if the run has not got that far. It equals `from` if the fault takes no time.
    pub to: Option<Spot>,
    /// Whether the period is a membership change that ended without taking effect.
    pub is_aborted: bool,
}

/// The faults of a run, as far as it has been simulated. See [`Recording::faults`](crate::Recording::faults).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Faults {
    pub(crate) periods: Vec<FaultPeriod>,
    /// The nodes of the cluster at the start of the run, and after each change.
    pub(crate) rosters: Vec<Roster>,
}

/// The members and the joining nodes, from a moment on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Roster {
    pub(crate) since: Spot,
    pub(crate) nodes: Vec<NodeId>,
}

impl Faults {
    /// All periods, in the order in which they began. A machine keeps its faults when its node leaves the cluster.
    #[must_use]
    pub fn all(&self) -> &[FaultPeriod] {
        &self.periods
    }

    /// The parts of the periods that affect the [cluster's nodes](Self::nodes_at), in the order in which they began. Here, a crashed
    /// node is down only until it has been removed or replaced.
    #[must_use]
    pub fn of_cluster(&self) -> Vec<FaultPeriod> {
        let mut parts = self.periods.iter().flat_map(|period| self.parts_in_cluster(period)).collect();
        by_number(&mut parts, |part: &FaultPeriod| part.from.position);
        parts
    }

    /// The nodes that are members or are joining at a position, sorted.
    #[must_use]
    pub fn nodes_at(&self, position: u64) -> &[NodeId] {
        self.rosters_from(position).first().map_or(&[], |roster| &roster.nodes)
    }

    /// The nodes that are members or are joining at any of these positions, sorted.
    #[must_use]
    pub fn nodes_during(&self, positions: RangeInclusive<u64>) -> Vec<NodeId> {
        let rosters = self.rosters_from(*positions.start()).iter();
        let within = rosters.take_while(|roster| roster.since.position <= *positions.end());
        let mut nodes: Vec<NodeId> = within.flat_map(|roster| &roster.nodes).copied().collect();
        sort(&mut nodes);
        nodes.dedup();
        nodes
    }

    /// The roster in force at a position, and all later ones.
    fn rosters_from(&self, position: u64) -> &[Roster] {
        let begun = self.rosters.partition_point(|roster| roster.since.position <= position);
        &self.rosters[begun.saturating_sub(1)..]
    }

    fn parts_in_cluster(&self, period: &FaultPeriod) -> Vec<FaultPeriod> {
        let Some((first, later)) = self.rosters_from(period.from.position).split_first() else {
            return Vec::new();
        };
        let mut parts = Vec::new();
        let mut begun = period.fault.affects(&first.nodes).then_some(period.from);
        for roster in later.iter().take_while(|roster| period.covers(roster.since.position)) {
            if period.fault.affects(&roster.nodes) {
                begun.get_or_insert(roster.since);
            } else if let Some(from) = begun.take() {
                parts.push(FaultPeriod { from, to: Some(roster.since), ..period.clone() });
            }
        }
        parts.extend(begun.map(|from| FaultPeriod { from, ..period.clone() }));
        parts
    }
}

impl FaultPeriod {
    /// Whether the fault is in force at a position.
    #[must_use]
    pub fn covers(&self, position: u64) -> bool {
        self.from.position <= position && self.to.is_none_or(|to| position < to.position)
    }
}

impl Fault {
    /// The node that is down or paused by this fault.
    #[must_use]
    pub const fn stopped(&self) -> Option<NodeId> {
        if let Self::Down(node) | Self::Paused(node) = self { Some(*node) } else { None }
    }

    /// Whether the fault makes a difference to a cluster of these sorted `nodes`.
    fn affects(&self, nodes: &[NodeId]) -> bool {
        let has = |node: &NodeId| nodes.binary_search(node).is_ok();
        match self {
            Self::Down(node)
            | Self::Paused(node)
            | Self::Slow(node, _)
            | Self::WrongClock(node)
            | Self::Wipe(node)
            | Self::OldSnapshot(node) => has(node),
            Self::Partition(sides) => sides.iter().filter(|side| side.iter().any(has)).count() > 1,
            Self::Link(from, to, _) => has(from) && has(to),
            Self::Hold(matcher) => matcher.from.iter().chain(&matcher.to).all(has),
            Self::Loss(_)
            | Self::Duplicates(_)
            | Self::Delay(_)
            | Self::Messages
            | Self::Change(..)
            | Self::RaisingN(_) => true,
        }
    }
}
