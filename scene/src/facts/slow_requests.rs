//! Whether the slow requests of a workload are those that a slow node coordinated. A quorum does not wait for a slow replica, but no
//! request gets around its coordinator.

use super::grid::round_time;
use super::load::counted_since;
use super::series::RequestKind;
use super::totals::{MEDIAN, TAIL};
use ringside_core::order::sort;
use ringside_core::{NodeId, Span};
use ringside_sim::faults::{Fault, FaultPeriod};
use ringside_sim::traffic::percentile;
use ringside_sim::{Op, OpEnd, OpOutcome, Recording};

/// The least number of requests of a slow node, and of other requests, from which a conclusion is drawn.
const LEAST: [usize; 2] = [5, 20];

/// The requests that took much longer than those that no slow node handled, whether or not they succeeded.
#[derive(Clone, Debug)]
pub(crate) struct SlowRequests {
    /// `None` if they are of both kinds.
    pub(crate) kind: Option<RequestKind>,
    /// They took longer than this: a round time of at least twice the 99th percentile of the others that succeeded.
    pub(crate) limit: Span,
    pub(crate) all: usize,
    /// How many of them a slow node coordinated or forwarded. That is at least nine in ten.
    pub(crate) of_slow_nodes: usize,
    /// Those nodes, sorted.
    pub(crate) nodes: Vec<NodeId>,
    /// Whether a slow node only forwarded some of them.
    pub(crate) has_forwarded: bool,
}

/// A request that a slow node coordinated or forwarded.
struct Handled {
    micros: u64,
    node: NodeId,
    is_forwarded: bool,
}

impl SlowRequests {
    /// The finding for all requests up to a position, or else for one kind. This reads all requests if a node has been slow.
    pub(crate) fn of(recording: &Recording, position: u64) -> Option<Self> {
        let faults = recording.faults().all().iter();
        let periods: Vec<&FaultPeriod> = faults.filter(|it| matches!(it.fault, Fault::Slow(..))).collect();
        if periods.first()?.from.position > position {
            return None;
        }
        let of_kind = |kind| Self::of_kind(recording, position, &periods, kind);
        match RequestKind::ALL.map(|kind| of_kind(Some(kind))) {
            [Some(puts), Some(_)] => of_kind(None).or(Some(puts)),
            [puts, gets] => puts.or(gets),
        }
    }

    fn of_kind(
        recording: &Recording,
        position: u64,
        periods: &[&FaultPeriod],
        kind: Option<RequestKind>,
    ) -> Option<Self> {
        let mut handled = Vec::new();
        let mut others = Vec::new();
        let mut failed = Vec::new();
        for (op, end) in ended(recording, position, kind) {
            let micros = end.at.since(op.start).as_micros();
            let was_slow = |node: &NodeId| {
                periods.iter().any(|it| {
                    matches!(it.fault, Fault::Slow(slow, _) if slow == *node)
                        && it.from.position < end.position
                        && it.to.is_none_or(|to| op.start_at < to.position)
                })
            };
            let coordinator = op.coordinator.map(|(node, _)| node);
            match coordinator.into_iter().chain([op.via]).find(was_slow) {
                Some(node) => handled.push(Handled { micros, node, is_forwarded: coordinator != Some(node) }),
                None if end.outcome == OpOutcome::Ok => others.push(micros),
                None => failed.push(micros),
            }
        }
        sort(&mut others);
        let least_limit = 2 * percentile(&others, TAIL)?.as_micros();
        let limit = round_time(least_limit);
        let mut own: Vec<u64> = handled.iter().map(|it| it.micros).collect();
        sort(&mut own);
        // If the others wait for the slow node too, its own requests are not much slower than theirs.
        let is_much_slower = percentile(&own, MEDIAN)?.as_micros() > least_limit;
        handled.retain(|it| it.micros > limit);
        let all = handled.len() + others.iter().chain(&failed).filter(|micros| **micros > limit).count();
        let mut nodes: Vec<NodeId> = handled.iter().map(|it| it.node).collect();
        sort(&mut nodes);
        nodes.dedup();
        let is_enough = handled.len() >= LEAST[0] && others.len() >= LEAST[1];
        (is_much_slower && is_enough && 10 * handled.len() >= 9 * all).then(|| Self {
            kind,
            limit: Span::from_micros(limit),
            all,
            of_slow_nodes: handled.len(),
            nodes,
            has_forwarded: handled.iter().any(|it| it.is_forwarded),
        })
    }
}

/// The [counted](counted_since) requests of a kind, or else of both, that have ended by a position.
fn ended(
    recording: &Recording,
    position: u64,
    kind: Option<RequestKind>,
) -> impl Iterator<Item = (&Op, &OpEnd)> {
    let is_of_kind =
        move |op: &&Op| kind.is_none_or(|kind| op.kind.is_write() == (kind == RequestKind::Puts));
    let since = counted_since(recording, position);
    let counted = recording.trace().requests().iter().filter(move |op| op.start_at > since);
    counted.filter(is_of_kind).filter_map(move |op| Some((op, op.end_by(position)?)))
}
