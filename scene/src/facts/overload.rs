//! Whether overload explains a workload's failed or slow requests, and what overloads the nodes.

use super::busy::{Busy, capacity_under_load, earlier, whole_seconds};
use super::load::{Schedule, begun_workloads, shown_since};
use super::situation::has_plain_quorums;
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{Key, NodeId, Quorum, Span, Time, Want};
use ringside_sim::faults::Fault;
use ringside_sim::{Op, Slice, Trace, Workload};
use std::ops::Range;

const SECOND: Span = Span::from_secs(1);
/// The time after a relief in which requests still meet the earlier queues, and a join's keys are still handed over.
pub(crate) const SETTLING: Span = Span::from_millis(750);
/// The slow requests are the slowest one in this many of those that succeed.
const SLOW_ONE_IN: usize = 10;
/// A node that is busy for at most this many per cent of the time has capacity to spare.
const SPARE: u64 = 80;

/// Overloaded nodes that have done harm to requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Overload {
    pub(crate) nodes: Vec<NodeId>,
    /// How many requests have failed because of it. If none has, some have waited in the queues of these nodes.
    pub(crate) failures: usize,
    pub(crate) source: Source,
    pub(crate) strain: Strain,
    /// Whether a cluster without stopped nodes or a partition has members that are not overloaded.
    pub(crate) is_partial: bool,
    /// Whether requests have still failed because of it after the [latest relief](latest_relief) took effect.
    pub(crate) outlasts_relief: bool,
}

/// What the clients ask of the nodes, and what each can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Strain {
    /// The requests a second.
    pub(crate) rate: u64,
    /// The number of replicas that each request goes to; `None` if gets go to fewer than puts.
    pub(crate) copies: Option<u64>,
    pub(crate) capacity: u64,
}

/// What overloads the nodes. A source is named only if the work that it must cause exceeds the capacity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The requests for this key alone exceed the capacity of its replicas.
    HotKey(Key),
    /// The requests exceed the capacity of this many running nodes together, however they are spread.
    SmallCluster(usize),
    /// Neither is certain, and other nodes have capacity to spare.
    UnevenLoad,
    Unknown,
}

/// The time of the latest join's end or lower rate under a view's workloads. The nodes need [`SETTLING`] to work off their queues.
pub(crate) fn latest_relief(view: &View<'_>) -> Option<Time> {
    let schedule = Schedule::shown(view)?;
    let joins =
        view.recording.faults().all().iter().filter(|it| matches!(it.fault, Fault::Change(_, Want::Join)));
    let ends = joins.filter_map(|join| join.to).filter(|end| end.position <= view.position).map(|end| end.at);
    ends.chain(schedule.lowered_at(view.snapshot.at)).max().filter(|at| *at > schedule.times().start)
}

/// Whether the requests after the [latest relief](latest_relief) are still too few to show its effect.
pub(crate) fn is_settling(view: &View<'_>) -> bool {
    latest_relief(view).is_some_and(|at| view.snapshot.at < at + SETTLING + SECOND)
}

/// The time from which the requests show the effect of the latest relief; 0 without one, and [until they do](is_settling).
pub(crate) fn settled_since(view: &View<'_>) -> Time {
    latest_relief(view).filter(|_| !is_settling(view)).map_or(Time::ZERO, |at| at + SETTLING)
}

impl Overload {
    /// The overload in the current second of a running workload and in the one before it, among the requests since a position.
    pub(crate) fn now(view: &View<'_>, since: u64) -> Option<Self> {
        let capacity = Some(capacity_under_load(view)).filter(|it| it.limit().is_some())?;
        let start = Schedule::shown(view)?.times().start;
        let now = view.snapshot.at;
        let recent = earlier(whole_seconds(start, now), SECOND).max(settled_since(view));
        let of = |from: Time| Self::during(view, from..now + Span::from_micros(1));
        // The first requests after an action take a while to end. Until then, long queues show that the overload goes on.
        let full = capacity.queue_length(view.snapshot.config.timeout);
        let has_long_queue =
            || view.snapshot.nodes.iter().any(|node| node.runs() && 2 * node.queue.len() > full);
        let acted = view.trace().time_of(since);
        let is_early = now.since(acted) < SECOND && has_long_queue();
        is_early.then(|| of(recent)).flatten().or_else(|| of(recent.max(acted)))
    }

    /// The overload of all counted requests. Its nodes and its source are those of the first second that was at least half as bad
    /// as the worst, by the failures or else by the waits. Later seconds may already show a cure.
    pub(crate) fn so_far(view: &View<'_>) -> Option<Self> {
        let trace = view.trace();
        trace.work_between(shown_since(view), view.position).iter().find(|work| work.is_overloaded)?;
        let start = Schedule::shown(view)?.times().start;
        let all = begun_during(view, &(start..view.snapshot.at + Span::from_micros(1)));
        let mut seconds: Vec<(Time, usize, u64)> = Vec::new();
        for op in all.iter().filter(|op| op.end_by(view.position).is_some()) {
            let second = whole_seconds(start, op.start);
            let (_, failures, waits) = seconds.pop_if(|(last, ..)| *last == second).unwrap_or_default();
            let has_failed = trace.overload(view.setup(), op).is_some();
            seconds.push((second, failures + usize::from(has_failed), waits + waited(trace, op)));
        }
        let failures = seconds.iter().map(|(_, failures, _)| failures).sum();
        let harm =
            |(_, failed, waits): &(Time, usize, u64)| if failures > 0 { *failed as u64 } else { *waits };
        let settled = settled_since(view);
        let outlasts_relief = settled > Time::ZERO
            && seconds.iter().any(|(second, failed, _)| *second >= settled && *failed > 0);
        let worst = seconds.iter().map(harm).max()?;
        seconds.iter().filter(|second| 2 * harm(second) >= worst).find_map(|(second, ..)| {
            // The capacity or the rate may have changed after the second's last failure.
            let ops = begun_during(view, &(*second..*second + SECOND));
            let has_failed =
                |op: &&Op| op.end_by(view.position).is_some() && trace.overload(view.setup(), op).is_some();
            let last = ops.iter().rfind(has_failed).or(ops.last())?;
            let then = View { snapshot: &view.recording.snapshot(last.start_at), ..*view };
            Some(Self {
                failures,
                outlasts_relief,
                ..Self::met(&then, *second..last.start + Span::from_micros(1))?
            })
        })
    }

    /// The overload of the requests that began within a range of time, if it explains their failures or the slow ones among them.
    pub(super) fn during(view: &View<'_>, times: Range<Time>) -> Option<Self> {
        let ops = begun_during(view, &times);
        let ended = ops.iter().filter(|op| op.end_by(view.position).is_some());
        Self::met(view, times).filter(|it| it.failures > 0 || have_slow_ones_waited(view.trace(), ended))
    }

    /// The overload that has failed or delayed requests that began within a range of time. The view's snapshot has the cluster of
    /// that time.
    fn met(view: &View<'_>, times: Range<Time>) -> Option<Self> {
        let trace = view.trace();
        let ops = begun_during(view, &times);
        let ended = || ops.iter().filter(|op| op.end_by(view.position).is_some());
        let loads = Busy::during(view.recording, times.clone(), view.position);
        let mut nodes: Vec<NodeId> = loads.iter().filter(|it| it.is_overloaded).map(|it| it.node).collect();
        let mut failures = 0;
        for overload in ended().filter_map(|op| trace.overload(view.setup(), op)) {
            failures += 1;
            nodes.extend(overload.nodes().filter(|node| !nodes.contains(node)).collect::<Vec<_>>());
        }
        nodes.sort_unstable();
        nodes.dedup();
        let is_delayed =
            |op: &Op| op.failure().is_none() && trace.waits(op).iter().any(|wait| nodes.contains(&wait.node));
        if failures == 0 && (nodes.is_empty() || !ended().any(is_delayed)) {
            return None;
        }
        let is_member = |node: NodeId| view.runs(node) && view.snapshot.plan.has(node);
        let has_spare =
            loads.iter().any(|it| is_member(it.node) && !nodes.contains(&it.node) && it.percent <= SPARE);
        let otherwise = if has_spare { Source::UnevenLoad } else { Source::Unknown };
        let strain = Strain::of(view, ops.last()?.start)?;
        let members = view.snapshot.plan.members();
        let is_partial = !view.snapshot.is_split()
            && members.iter().all(|node| view.runs(*node))
            && members.iter().any(|node| !nodes.contains(node));
        Some(Self {
            nodes,
            failures,
            source: Source::of(view, ops, strain).unwrap_or(otherwise),
            strain,
            is_partial,
            outlasts_relief: false,
        })
    }
}

impl Strain {
    /// Whether this many nodes would have capacity to spare if the requests were spread evenly.
    pub(crate) fn leaves_spare(self, nodes: usize) -> bool {
        self.copies.is_some_and(|copies| 100 * self.rate * copies <= SPARE * self.capacity * nodes as u64)
    }

    fn of(view: &View<'_>, at: Time) -> Option<Self> {
        let reads_all = has_plain_quorums(view) && !view.snapshot.config.reads_only_needed();
        Some(Self {
            rate: Schedule::shown(view)?.rate_at(at),
            copies: reads_all.then(|| replicas(view)),
            capacity: capacity_under_load(view).limit()?.into(),
        })
    }
}

fn replicas(view: &View<'_>) -> u64 {
    u64::from(view.snapshot.replicas()).min(view.snapshot.plan.members().len() as u64)
}

impl Source {
    /// The source that the rate of the latest requests proves, if any.
    fn of(view: &View<'_>, ops: Slice<'_, Op>, Strain { rate, copies, capacity }: Strain) -> Option<Self> {
        let now = view.snapshot;
        let members = now.plan.members();
        let replicas = replicas(view);
        let reads_all = copies.is_some();
        let units = |op: &Op| if op.kind.is_write() || reads_all { replicas } else { 1 };
        // The sample gives the mix of requests, and the schedule their rate.
        let exceeds = |units: u64, nodes: u64| rate * units > nodes * capacity * ops.len() as u64;
        let likeliest =
            begun_workloads(view.trace(), view.position).flat_map(Workload::keys_by_chance).next()?;
        if exceeds(ops.iter().filter(|op| op.key == likeliest).map(units).sum(), replicas) {
            return Some(Self::HotKey(likeliest));
        }
        // The work of a replica that has stopped falls to other nodes only if they stand in for it.
        let nodes = members.iter().filter(|node| view.runs(**node)).count();
        let has_fallbacks = now.config.quorum == Quorum::Sloppy && reads_all && nodes as u64 >= replicas;
        let does_all_work = !now.is_split() && (nodes == members.len() || has_fallbacks);
        (does_all_work && exceeds(ops.iter().map(units).sum(), nodes as u64))
            .then_some(Self::SmallCluster(nodes))
    }
}

fn begun_during<'a>(view: &View<'a>, times: &Range<Time>) -> Slice<'a, Op> {
    let begun = view.begun();
    let index = |time: Time| begun.partition_point(|op| op.start < time);
    begun.range(index(times.start)..index(times.end))
}

/// The µs that a successful request has spent in queues; 0 for a failed one.
fn waited(trace: &Trace, op: &Op) -> u64 {
    if op.failure().is_some() { 0 } else { trace.waits(op).iter().map(|wait| wait.span.as_micros()).sum() }
}

/// Whether most of the slow requests have spent most of their time in queues.
fn have_slow_ones_waited<'a>(trace: &Trace, ended: impl Iterator<Item = &'a Op>) -> bool {
    let took = |op: &Op| op.end.as_ref().map_or(0, |end| end.at.since(op.start).as_micros());
    let mut succeeded: Vec<&Op> = ended.filter(|op| op.failure().is_none()).collect();
    by_number(&mut succeeded, |op| u64::MAX - took(op));
    succeeded.truncate(succeeded.len().div_ceil(SLOW_ONE_IN));
    2 * succeeded.iter().filter(|op| 2 * waited(trace, op) > took(op)).count() > succeeded.len()
}
