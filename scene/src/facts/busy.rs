//! How busy the nodes are under a workload, if they have a capacity.

use super::actions;
use super::load::Schedule;
use crate::View;
use ringside_core::{NodeId, Span, Time};
use ringside_sim::snapshot::Work;
use ringside_sim::trace::{WorkFact, WorkRecord};
use ringside_sim::traffic::Traffic;
use ringside_sim::{Act, Capacity, NodeState, Recording, Slice, Workload, WorkloadRole};
use std::ops::Range;

const SECOND: Span = Span::from_secs(1);
/// A picture of a workload that has ended stays, so it covers more time than a second, and depends less on chance.
const AT_END: Span = Span::from_secs(3);

/// The load of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Busy {
    pub(crate) node: NodeId,
    /// The share of the time for which it worked, from 0 to 100.
    pub(crate) percent: u64,
    pub(crate) is_overloaded: bool,
    /// The units in its queue.
    pub(crate) queued: usize,
}

/// The loads at a moment of a workload. Afterwards they stay those of its end, since an idle cluster would say nothing about it.
pub(crate) struct Utilization {
    pub(crate) has_ended: bool,
    /// The members that have not crashed.
    pub(crate) nodes: Vec<Busy>,
    /// The time that the shares cover.
    pub(crate) times: Range<Time>,
    /// How many units a full queue holds.
    pub(crate) queue_length: usize,
}

impl Utilization {
    /// While the workload sends, the shares are those of its last whole second, so that they change only once a second. `None`
    /// without a workload or a capacity.
    pub(crate) fn of(view: &View<'_>) -> Option<Self> {
        let run = view.recording;
        let sending = Schedule::shown(view)?.stretches().pop()?;
        let now = if view.is_under_load() { view.snapshot.at.min(sending.end) } else { sending.end };
        let position = position_before(run, sending.end).min(view.position);
        let capacity = capacity_under_load(view);
        capacity.limit()?;
        let has_ended = now == sending.end;
        let times = if has_ended {
            earlier(now, AT_END).max(sending.start)..now
        } else {
            let end = whole_seconds(sending.start, now);
            if end == sending.start { end..now } else { earlier(end, SECOND)..end }
        };
        let mut nodes = Busy::during(run, times.clone(), position);
        nodes.iter_mut().for_each(|busy| busy.is_overloaded = false);
        // Shedding counts for a second, so that it does not flicker. A backlog counts only while it lasts.
        let mut has_shed = vec![false; nodes.len()];
        for record in run.trace().work_between(position_before(run, earlier(now, SECOND)), position) {
            let index = record.node.index();
            has_shed[index] |= record.fact == WorkFact::Shed;
            nodes[index].is_overloaded = has_shed[index] || record.is_overloaded;
            nodes[index].queued = record.queued as usize;
        }
        // A pause, a crash and expired work leave no record.
        for (busy, node) in nodes.iter_mut().zip(&view.snapshot.nodes).filter(|_| !has_ended) {
            busy.queued = node.queue.len();
        }
        nodes.retain(|busy| view.state(busy.node) != NodeState::Down && !view.has_left(busy.node));
        nodes.iter_mut().for_each(|busy| busy.is_overloaded &= view.runs(busy.node));
        Some(Self {
            has_ended,
            nodes,
            times,
            queue_length: capacity.queue_length(view.snapshot.config.timeout),
        })
    }

    /// The requests a second in the covered time, and how many of them succeed. While some are pending, it gives those of a second
    /// earlier. `None` until a second's requests have ended.
    pub(crate) fn throughput(&self, view: &View<'_>, traffic: &Traffic) -> Option<[usize; 2]> {
        /// A count this near the scheduled rate differs only by the requests at the edges of the covered time.
        const EDGES: u64 = 2;
        let Range { start, end } = self.times;
        let length = Some(end.since(start)).filter(|span| *span >= SECOND)?;
        let starts = [Some(start), (start >= Time::ZERO + SECOND).then(|| earlier(start, SECOND))];
        let mut all =
            starts.into_iter().flatten().map(|start| (start, traffic.begun_within(start..start + length)));
        let (start, counts) = all.find(|(_, counts)| counts.pending == 0 && counts.all() > 0)?;
        let counted = counts.all() as u64 * SECOND.as_micros() / length.as_micros();
        let scheduled = Schedule::shown(view)?.rate_at(start + Span::from_micros(length.as_micros() / 2));
        let rate = if counted.abs_diff(scheduled) <= EDGES { scheduled } else { counted };
        let successes = rate * (counts.ok + counts.stale) as u64 / counts.all() as u64;
        Some([rate, successes].map(|count| count as usize))
    }

    pub(crate) fn of_node(&self, node: NodeId) -> Option<Busy> {
        self.nodes.iter().copied().find(|busy| busy.node == node)
    }
}

impl Busy {
    /// Each node's load within a range of time, by [`NodeId`], as far as a position. A node counts as overloaded if it ever was.
    pub(crate) fn during(run: &Recording, times: Range<Time>, position: u64) -> Vec<Self> {
        let mut nodes: Vec<Self> = run
            .setup()
            .nodes()
            .map(|node| Self { node, percent: 0, is_overloaded: false, queued: 0 })
            .collect();
        let mut worked = vec![0; nodes.len()];
        for record in records(run, &times, position) {
            nodes[record.node.index()].is_overloaded |= record.is_overloaded;
            if let WorkFact::Done { nanos, .. } = record.fact {
                worked[record.node.index()] += u64::from(nanos);
            }
        }
        let nanos_per_percent = times.end.since(times.start).as_micros().max(1) * 10;
        for (busy, nanos) in nodes.iter_mut().zip(worked) {
            busy.percent = ((nanos + nanos_per_percent / 2) / nanos_per_percent).min(100);
        }
        nodes
    }

    /// The first of the nodes with the highest load.
    pub(crate) fn busiest(nodes: &[Self]) -> Option<Self> {
        nodes.iter().copied().rev().max_by_key(|busy| (busy.is_overloaded, busy.percent))
    }
}

/// Whether the nodes have a capacity at any time of a story.
pub(crate) fn has_capacity(run: &Recording) -> bool {
    let sets_limit = |act: &Act| {
        matches!(act, Act::Set(change) if change.capacity.and_then(Capacity::limit).is_some())
            || matches!(act, Act::Workload(Workload { role: WorkloadRole::Limited(_), .. }))
    };
    run.setup().capacity.limit().is_some() || actions(run).any(sets_limit)
}

/// The capacity in force while a view's workloads send. Afterwards it is the one that their last request has met.
pub(crate) fn capacity_under_load(view: &View<'_>) -> Capacity {
    match view.begun().iter().rfind(|op| op.is_of_workload()).filter(|_| view.snapshot.loads == 0) {
        Some(last) => view.trace().capacity_at(view.setup(), last.start_at),
        None => view.snapshot.capacity,
    }
}

/// Whether a message or a request waits in a node's queue.
pub(crate) fn is_queued(view: &View<'_>, node: NodeId, work: Work) -> bool {
    view.snapshot.nodes.get(node.index()).is_some_and(|node| node.queue.contains(&work))
}

/// The last moment up to `now` that is a whole number of seconds after `start`.
pub(crate) fn whole_seconds(start: Time, now: Time) -> Time {
    start + Span::from_secs(now.since(start).as_micros() / SECOND.as_micros())
}

pub(crate) const fn earlier(time: Time, by: Span) -> Time {
    Time::from_micros(time.as_micros().saturating_sub(by.as_micros()))
}

fn records<'a>(run: &'a Recording, times: &Range<Time>, position: u64) -> Slice<'a, WorkRecord> {
    let [from, to] = [times.start, times.end].map(|time| position_before(run, time));
    run.trace().work_between(from, to.min(position))
}

/// The number of events before a time.
fn position_before(run: &Recording, time: Time) -> u64 {
    run.trace().events().partition_point(|event| event.at < time) as u64
}
