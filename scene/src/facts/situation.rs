//! What is happening to the requests of a running workload, and why.
//!
//! Only the requests since the latest fault, setting or change of the rate count. Most findings rest on the first request that shows them, so they hold
//! until the next action, and a caption need not change with the counts.

use super::busy::capacity_under_load;
use super::cause::Reach;
use super::overload::{Overload, settled_since};
use super::series::RequestKind;
use super::totals::TrafficHarm;
use crate::View;
use ringside_core::{Kind, Level, NodeId, Quorum, Span, Time};
use ringside_sim::check::Staleness;
use ringside_sim::faults::Fault;
use ringside_sim::{Act, NodeState, Op, OpOutcome, Slice, WorkloadRole};

/// A failure that has no lasting cause is news for this long, which is the time to read about it.
const RECENT_FAILURE: Span = Span::from_secs(2);
/// The longest time for which the caption of a partition waits for its effects.
const FIRST_EFFECTS: Span = Span::from_secs(1);
/// The number of requests after an action from which the usual course of a request is concluded.
const SAMPLE: usize = 200;
/// The number of stale gets that are examined for a cause. Each takes a replay.
const FIRST_STALE: usize = 5;

pub(crate) struct Situation<'a> {
    /// The latest action other than a request, with its position. `None` if that was before this workload.
    pub(crate) action: Option<(u64, &'a Act)>,
    pub(crate) trouble: Option<Trouble>,
    /// Why the requests meet the gravest harm that they have met since that action.
    pub(crate) cause: Option<Cause<'a>>,
    /// Whether that cause is a fault's, and overload has made other requests fail.
    pub(crate) has_further_overload: bool,
    /// How the requests get by; `None` until one that is going to time out would have done so, and if that is not known.
    pub(crate) course: Option<Course>,
}

/// The gravest fault in force.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Trouble {
    Partition,
    /// These members have crashed or are paused.
    Stopped(Vec<NodeId>),
    /// Links are cut, or messages are lost or held.
    Network,
    Slow(Vec<NodeId>),
}

/// The cause of a split brain, of failures or of stale gets, as far as the run shows it.
pub(crate) enum Cause<'a> {
    /// Both sides of the partition have written a key.
    SplitBrain {
        /// Whether any two write quorums would overlap without fallbacks.
        needs_fallbacks: bool,
        /// Whether a get has [missed the other side's write](Cause::StaleAcrossPartition), too.
        has_stale_get: bool,
    },
    /// Requests of this kind, or else of both, fail because fewer than `need` of the nodes that would count can be reached.
    NoQuorum { kind: Option<RequestKind>, need: u32, has_fallbacks: bool },
    /// Requests fail because no member runs.
    NoNode,
    /// Gets time out at replicas that their coordinators do not suspect yet, although fallbacks could answer.
    Undetected,
    /// Requests time out that a paused node has received or coordinates.
    AtPausedNode,
    /// Requests fail, or are slow, at overloaded nodes.
    Overload(Overload),
    /// Requests have failed only because of overload, and none has lately.
    PastOverload,
    /// Requests have failed for a reason that is not known.
    Failures,
    /// With fallbacks, a get on one side of a partition has missed a write on the other.
    StaleAcrossPartition,
    /// A get has missed this write.
    Stale(&'a Op, Option<Staleness>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Course {
    /// Fallbacks have made up a quorum.
    Fallbacks,
    /// They have, and only requests that a node was handling when it stopped have failed.
    FallbacksAfterLosses,
    /// They have, but only after gets had timed out at replicas that were [not suspected yet](Cause::Undetected).
    FallbacksAfterTimeouts,
    /// The only failures were of requests that a node was handling when it stopped.
    LostInFlight,
    /// Requests of this kind, or else of both, need every replica, and so wait for a slow one.
    WaitsForSlowReplica(Option<RequestKind>),
    /// Only the requests that a slow node coordinates or forwards wait for it.
    WaitsForSlowCoordinator,
    Plain,
}

/// The workload's requests that have begun since the latest action.
struct Requests<'v, 'a> {
    view: &'v View<'a>,
    since: u64,
    ops: Slice<'a, Op>,
}

impl<'a> Situation<'a> {
    pub(crate) fn of(view: &View<'a>) -> Self {
        let action = latest_action(view);
        let since = action.map_or_else(|| start_of_load(view), |(position, _)| position);
        let begun = view.begun();
        let requests =
            Requests { view, since, ops: begun.range(begun.partition_point(|op| op.start_at <= since)..) };
        let trouble = Trouble::of(view);
        let cause = TrafficHarm::ALL.into_iter().find_map(|harm| requests.cause_of(harm, trouble.as_ref()));
        let overload = || Overload::now(view, since).map(Cause::Overload);
        let cause = match cause {
            Some(Cause::PastOverload) | None => overload().or(cause),
            Some(_) => cause,
        };
        let has_further_overload = matches!(cause, Some(Cause::NoQuorum { .. } | Cause::AtPausedNode))
            && capacity_under_load(view).limit().is_some()
            && requests.all().any(|op| requests.has_failed(op) && requests.is_shed(op));
        Self { action, cause, has_further_overload, course: requests.course(trouble.as_ref()), trouble }
    }
}

/// See [`Situation::action`].
pub(crate) fn latest_action<'a>(view: &View<'a>) -> Option<(u64, &'a Act)> {
    latest_action_where(view, |_| true)
}

/// As [`latest_action`], among those that `counts` accepts.
pub(crate) fn latest_action_where<'a>(view: &View<'a>, counts: fn(&Act) -> bool) -> Option<(u64, &'a Act)> {
    let acts = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let changes = acts.filter_map(|(position, event)| {
        let act = event.act()?;
        let is_of_clients = matches!(act, Act::Operation(_) | Act::StopWorkloads | Act::Note)
            || matches!(act, Act::Workload(load) if load.role != WorkloadRole::NewRate);
        (!is_of_clients && counts(act)).then_some((position, act))
    });
    changes.last().filter(|(position, _)| *position > start_of_load(view))
}

fn start_of_load(view: &View<'_>) -> u64 {
    view.load_period().map_or(0, |period| period.begins)
}

impl Trouble {
    fn of(view: &View<'_>) -> Option<Self> {
        let members = || view.snapshot.plan.members().iter().copied();
        let stopped: Vec<NodeId> = members().filter(|node| !view.runs(*node)).collect();
        let slow: Vec<NodeId> = members().filter(|node| view.snapshot.nodes[node.index()].slow > 1).collect();
        let mut faults = view.recording.faults().all().iter().filter(|period| period.covers(view.position));
        if view.snapshot.is_split() {
            Some(Self::Partition)
        } else if !stopped.is_empty() {
            Some(Self::Stopped(stopped))
        } else if faults.any(|it| matches!(it.fault, Fault::Link(..) | Fault::Loss(_) | Fault::Hold(_))) {
            Some(Self::Network)
        } else {
            (!slow.is_empty()).then_some(Self::Slow(slow))
        }
    }
}

impl<'a> Requests<'_, 'a> {
    fn all(&self) -> impl DoubleEndedIterator<Item = &'a Op> + Clone + use<'a> {
        self.ops.iter().filter(|op| op.is_of_workload())
    }

    fn has_failed(&self, op: &Op) -> bool {
        op.end_by(self.view.position).is_some_and(|end| end.outcome != OpOutcome::Ok)
    }

    /// Whether overload is why a request has failed.
    fn is_shed(&self, op: &Op) -> bool {
        self.view.trace().overload(self.view.setup(), op).is_some()
    }

    fn cause_of(&self, harm: TrafficHarm, trouble: Option<&Trouble>) -> Option<Cause<'a>> {
        let is_split = trouble == Some(&Trouble::Partition);
        let cause = match harm {
            TrafficHarm::SplitBrain if is_split => self.split_brain(),
            TrafficHarm::Failures => {
                let failure = self.failure(trouble)?;
                // The stale gets of a partition last, and would take turns with its first timeouts.
                let is_passing = is_split && matches!(failure, Cause::Undetected)
                    || matches!(failure, Cause::PastOverload);
                is_passing.then(|| self.stale_get()).flatten().or(Some(failure))
            }
            TrafficHarm::StaleGets => self.stale_get(),
            // The caption names harm to data without a cause. The last two are known only at a workload's end.
            TrafficHarm::LostWrites
            | TrafficHarm::Resurrection
            | TrafficHarm::SplitBrain
            | TrafficHarm::Unanswered
            | TrafficHarm::StaleCopies => None,
        };
        // The first of these would give way to a split brain before it could be read.
        let is_early = is_split && !self.has_settled();
        cause.filter(|it| {
            !(is_early
                && matches!(it, Cause::SplitBrain { .. } | Cause::Undetected | Cause::StaleAcrossPartition))
        })
    }

    fn split_brain(&self) -> Option<Cause<'a>> {
        let View { recording, position, snapshot, .. } = *self.view;
        let needs_fallbacks = has_plain_quorums(self.view)
            && snapshot.config.quorum == Quorum::Sloppy
            && 2 * self.need(RequestKind::Puts) > snapshot.replicas();
        (recording.split_brain_between(self.since, position).keys > 0).then(|| Cause::SplitBrain {
            needs_fallbacks,
            has_stale_get: matches!(self.stale_get(), Some(Cause::StaleAcrossPartition)),
        })
    }

    /// The time by which the first requests would have timed out.
    fn settled(&self) -> Option<Time> {
        Some(self.all().next()?.start + self.view.snapshot.config.timeout.times(2))
    }

    fn has_settled(&self) -> bool {
        let soon = self.all().next().map(|first| first.start + FIRST_EFFECTS);
        self.settled().min(soon).is_some_and(|settled| settled <= self.view.snapshot.at)
    }

    fn failure(&self, trouble: Option<&Trouble>) -> Option<Cause<'a>> {
        self.all().rfind(|op| self.has_failed(op))?;
        if !self.view.snapshot.plan.members().iter().any(|node| self.view.runs(*node)) {
            return Some(Cause::NoNode);
        }
        let recent = self.all().rev().filter(|op| self.has_failed(op)).take(SAMPLE);
        let (shed, others): (Vec<&Op>, Vec<&Op>) = recent.partition(|op| self.is_shed(op));
        let failed = || self.all().filter(|op| self.has_failed(op) && !self.is_shed(op));
        let is_explicable =
            matches!(trouble, Some(Trouble::Partition | Trouble::Stopped(_))) && has_plain_quorums(self.view);
        // These causes last as long as the fault. By their numbers, they would take turns with an overload.
        if is_explicable && !others.is_empty() {
            if let Some(blocked) = failed().take(SAMPLE).find(|op| self.lacks_quorum(op)) {
                return Some(self.no_quorum(blocked));
            }
            if failed().take(SAMPLE).any(|op| self.view.state(handler(op)) == NodeState::Paused) {
                return Some(Cause::AtPausedNode);
            }
        }
        if shed.len() > others.len()
            && let Some(overload) = Overload::now(self.view, self.since)
        {
            // Near the limit, some seconds have no failure. The caption does not change with them.
            let settled = settled_since(self.view);
            let failures = shed.iter().filter(|op| op.start >= settled).count().max(overload.failures);
            return Some(Cause::Overload(Overload { failures, ..overload }));
        }
        let Some(latest) = others.first() else { return Some(Cause::PastOverload) };
        if !is_explicable {
            return Some(Cause::Failures);
        }
        if !failed().take(SAMPLE).all(|op| self.has_waited_for_silent_replicas(op)) {
            return Some(Cause::Failures);
        }
        let ended = latest.end.as_ref().map_or(Time::ZERO, |end| end.at);
        (self.view.snapshot.at.since(ended) < RECENT_FAILURE).then_some(Cause::Undetected)
    }

    fn level(&self, kind: RequestKind) -> Level {
        let config = &self.view.snapshot.config;
        if kind == RequestKind::Puts { config.writes() } else { config.reads() }
    }

    fn need(&self, kind: RequestKind) -> u32 {
        self.level(kind).of(self.view.snapshot.replicas())
    }

    fn lacks_replicas(&self, op: &Op) -> bool {
        let reach = Reach::of(self.view.snapshot, op, self.level(kind_of(op)));
        self.view.runs(handler(op)) && reach.is_some_and(|reach| reach != Reach::Enough)
    }

    /// Whether a request cannot reach its quorum, with the fallbacks that the settings allow.
    fn lacks_quorum(&self, op: &Op) -> bool {
        let now = self.view.snapshot;
        let reached =
            || now.plan.members().iter().filter(|node| now.reachable(handler(op), **node)).count() as u32;
        self.lacks_replicas(op) && (now.config.quorum == Quorum::Strict || reached() < self.need(kind_of(op)))
    }

    /// The harm that a blocked request shows. With different quorums, the larger one fails more keys, so only that is told.
    fn no_quorum(&self, blocked: &Op) -> Cause<'a> {
        let [puts, gets] = RequestKind::ALL.map(|kind| self.need(kind));
        let larger = if puts > gets { RequestKind::Puts } else { RequestKind::Gets };
        let has = |kind| self.all().take(SAMPLE).any(|op| kind_of(op) == kind);
        let kind = if has(larger) { larger } else { kind_of(blocked) };
        Cause::NoQuorum {
            kind: (puts != gets).then_some(kind),
            need: self.need(kind),
            has_fallbacks: self.view.snapshot.config.quorum == Quorum::Sloppy,
        }
    }

    /// Whether a request is a get that has asked a replica which it cannot reach, and lacks a quorum without fallbacks.
    fn has_waited_for_silent_replicas(&self, op: &Op) -> bool {
        let mut sent = op.sent.iter().map(|id| &self.view.trace().message(*id).envelope);
        !op.kind.is_write()
            && self.lacks_replicas(op)
            && sent.any(|it| it.message.kind() == Kind::Read && !self.view.snapshot.reachable(it.from, it.to))
    }

    fn stale_get(&self) -> Option<Cause<'a>> {
        let View { recording, position, .. } = *self.view;
        if recording.traffic_between(self.since, position).counts().stale == 0 {
            return None;
        }
        let gets = self.all().filter(|op| !op.kind.is_write() && op.end_by(position).is_some());
        let stale = gets.filter(|op| recording.is_stale(op));
        let now = self.view.snapshot;
        // The first stale gets of a partition may have missed a write that was in flight when it began.
        if now.is_split()
            && now.config.quorum == Quorum::Sloppy
            && stale.clone().take(FIRST_STALE).any(|get| self.has_missed_other_side(get))
        {
            return Some(Cause::StaleAcrossPartition);
        }
        let get = stale.min_by_key(|op| op.end.as_ref().map(|end| end.position))?;
        let write = recording.missed_write(get)?;
        Some(Cause::Stale(write, recording.staleness(write, get)))
    }

    /// Whether a fallback has let a get miss a write that was coordinated where its own coordinator cannot reach.
    fn has_missed_other_side(&self, get: &Op) -> bool {
        let recording = self.view.recording;
        recording.missed_write(get).is_some_and(|write| {
            let [reader, writer] = [get, write].map(handler);
            self.view.runs(reader)
                && self.view.runs(writer)
                && !self.view.snapshot.reachable(reader, writer)
                && matches!(recording.staleness(write, get), Some(Staleness::Fallback { .. }))
        })
    }

    fn course(&self, trouble: Option<&Trouble>) -> Option<Course> {
        let now = self.view.snapshot;
        let timeout = now.config.timeout;
        let settled = self.settled()?;
        if now.at < settled || !has_plain_quorums(self.view) {
            return None;
        }
        let early = self.all().take_while(|op| op.start + timeout <= settled).take(SAMPLE);
        let sample: Vec<&Op> = early.filter(|op| op.end_by(self.view.position).is_some()).collect();
        Some(match trouble {
            Some(Trouble::Slow(nodes)) => self.course_with_slow_nodes(&sample, nodes),
            // While its gets time out, the early sample may have no request that a fallback has saved.
            Some(Trouble::Partition | Trouble::Stopped(_)) if self.all().any(|op| self.has_failed(op)) => {
                let mut latest =
                    self.all().rev().filter(|op| op.end_by(self.view.position).is_some()).take(SAMPLE);
                latest.any(|op| self.has_needed_fallback(op)).then_some(Course::FallbacksAfterTimeouts)?
            }
            Some(Trouble::Partition | Trouble::Stopped(_))
                if sample.iter().any(|op| self.has_needed_fallback(op)) =>
            {
                match trouble {
                    Some(Trouble::Stopped(nodes)) if self.has_lost_only_requests_at(nodes) => {
                        Course::FallbacksAfterLosses
                    }
                    Some(_) | None => Course::Fallbacks,
                }
            }
            Some(Trouble::Stopped(nodes)) if self.has_lost_only_requests_at(nodes) => Course::LostInFlight,
            Some(_) | None => Course::Plain,
        })
    }

    fn has_needed_fallback(&self, op: &Op) -> bool {
        !self.has_failed(op) && self.lacks_replicas(op)
    }

    /// Whether requests that were in flight at the latest action have failed, and each was at one of these nodes.
    fn has_lost_only_requests_at(&self, nodes: &[NodeId]) -> bool {
        let begun = self.view.begun();
        let before = begun.range(..begun.len() - self.ops.len()).iter().rev().take(SAMPLE);
        let mut lost = before.filter(|op| op.end_by(self.since).is_none() && self.has_failed(op)).peekable();
        lost.peek().is_some() && lost.all(|op| is_handled_by(op, nodes))
    }

    fn course_with_slow_nodes(&self, sample: &[&Op], slow: &[NodeId]) -> Course {
        let others: Vec<&Op> = sample.iter().copied().filter(|op| !is_handled_by(op, slow)).collect();
        let has_waited = |op: &Op| op.end.iter().flat_map(|end| &end.replies).any(|node| slow.contains(node));
        let always_waits = |kind| {
            self.need(kind) >= self.view.snapshot.replicas()
                && others.iter().any(|op| kind_of(op) == kind && has_waited(op))
        };
        // A slow reply is now and then among the first by chance.
        let is_rare = others.iter().filter(|op| has_waited(op)).count() * 20 <= others.len();
        match RequestKind::ALL.map(always_waits) {
            [true, true] => Course::WaitsForSlowReplica(None),
            [true, false] => Course::WaitsForSlowReplica(Some(RequestKind::Puts)),
            [false, true] => Course::WaitsForSlowReplica(Some(RequestKind::Gets)),
            [false, false] if is_rare && !others.is_empty() && others.len() < sample.len() => {
                Course::WaitsForSlowCoordinator
            }
            [false, false] => Course::Plain,
        }
    }
}

/// Whether R and W are numbers of replicas, wherever those are. At other levels, a hint may count, or only some datacenter.
pub(crate) fn has_plain_quorums(view: &View<'_>) -> bool {
    let config = &view.snapshot.config;
    let is_plain = |level: Level| !level.is_local() && !matches!(level, Level::Any | Level::EachQuorum);
    is_plain(config.writes()) && is_plain(config.reads())
}

/// The coordinator of a request, or else the node that has received it.
fn handler(op: &Op) -> NodeId {
    op.coordinator.map_or(op.via, |(node, _)| node)
}

fn kind_of(op: &Op) -> RequestKind {
    if op.kind.is_write() { RequestKind::Puts } else { RequestKind::Gets }
}

/// Whether one of these nodes has received a request from its client, or has coordinated it.
fn is_handled_by(op: &Op, nodes: &[NodeId]) -> bool {
    let forwarded = |node: &NodeId| op.coordinator.is_some_and(|(coordinator, _)| coordinator == *node);
    nodes.iter().any(|node| op.via == *node || forwarded(node))
}
