//! What a join has done for the node that was the busiest before it.

use super::grid::Grid;
use crate::View;
use ringside_core::{NodeId, Span};
use ringside_sim::faults::FaultPeriod;
use std::cmp::Reverse;
use std::ops::Range;

/// The time before a join, and after it, whose requests are counted.
const MEASURED: Span = Span::from_secs(2);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Relief {
    pub(crate) busiest: NodeId,
    /// The requests that it served and all requests, before the join and after it.
    pub(crate) loads: [[usize; 2]; 2],
    pub(crate) gain: Gain,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gain {
    /// The node is no longer a replica of some key that clients ask for.
    FewerKeys,
    /// It has given up a range, but nobody asks for a key in that.
    IdleRange,
    /// The new node's tokens are not in its ranges.
    Nothing,
}

/// The bars of a timeline that a [`Relief`] compares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Windows {
    step: Span,
    bars: [Range<u64>; 2],
}

impl Windows {
    /// `None` until the bars after the join have ended.
    pub(crate) fn of(view: &View<'_>, join: &FaultPeriod) -> Option<Self> {
        let grid = Grid::of(view, None)?;
        let count = (MEASURED.as_micros() / grid.step.as_micros()).max(1);
        let before = grid.ended_by(join.from.at).max(1);
        let after = grid.ended_by(join.to?.at) + 1;
        let bars = [before.saturating_sub(count)..before, after..after + count];
        (after + count <= grid.ended_by(view.snapshot.at)).then_some(Self { step: grid.step, bars })
    }
}

impl Relief {
    /// `None` if either window has no request. This replays the run from a checkpoint, so a caller keeps the result.
    pub(crate) fn of(view: &View<'_>, joiner: NodeId, join: &FaultPeriod, windows: &Windows) -> Option<Self> {
        let usage = view.recording.usage(Grid::of(view, None)?.start, windows.step, view.position);
        let old = view.recording.snapshot(join.from.position - 1);
        let [before, after] = windows.bars.clone();
        let members = old.plan.members().iter().copied();
        let busiest = members.min_by_key(|node| Reverse(usage.served(*node, before.clone())))?;
        let loads =
            windows.bars.clone().map(|bars| [usage.served(busiest, bars.clone()), usage.requests(bars)]);
        let has_moved =
            |key| old.owners(key).contains(&busiest) && !view.snapshot.owners(key).contains(&busiest);
        let ring = view.snapshot.plan.ring();
        let is_in_range =
            |position| old.plan.ring().preference_at(position, old.replicas()).contains(&busiest);
        let gain = if usage.keys(after).into_keys().any(has_moved) {
            Gain::FewerKeys
        } else if ring.tokens_of(joiner).any(|token| is_in_range(token.position)) {
            Gain::IdleRange
        } else {
            Gain::Nothing
        };
        loads.iter().all(|[_, all]| *all > 0).then_some(Self { busiest, loads, gain })
    }
}
