//! Finds the beats of a run (the events that get a caption), one event at a time.

mod close_up;
mod episodes;
mod interruptions;
mod membership;
mod recovery;
mod workloads;

use super::load::{Load, Prominence};
use super::{Beat, Performed, Subject, message_of};
use crate::facts::delivery::is_lost_by;
use crate::facts::exchange::Exchange;
use crate::facts::news::only_gossip;
use crate::facts::{actions, is_manual, request_of};
use ringside_core::{Kind, NodeId, Note, RequestId, Span, Time, Wake};
use ringside_sim::trace::HintFact;
use ringside_sim::{Act, Event, MessageId, Op, OpOutcome, Recording, Setup, Trace, What, WorkloadRole};
use std::collections::BTreeSet;

/// After this long without a beat, background activity may become the subject: a workload, a silent node or a range transfer.
const LULL: Span = Span::from_millis(500);
/// A beat is final once this many further events are simulated, even if its hint is still in flight or its exchange has not
/// ended.
const MAX_LOOKAHEAD: u64 = 2_000;

/// The state that is carried from one event to the next while finding beats.
#[derive(Clone, Debug)]
pub(super) struct Reader {
    pub(super) position: u64,
    /// Whether the `say` texts of the scenario's steps become captions.
    scripted: bool,
    last: Beat,
    /// The position up to which the current handoff or exchange remains the subject.
    busy_until: u64,
    /// The first messages of the narrated exchanges that have not ended.
    open_exchanges: Vec<MessageId>,
    /// Whether the last beat is about something else than the membership change in progress.
    is_change_interrupted: bool,
    /// The number of handoffs, exchanges and purges that were narrated since the last action.
    episodes: u32,
    /// A write that began at the same instant as a request for another key. It gets no further beats of its own unless it fails,
    /// since the other request's caption covers it.
    companion: Option<RequestId>,
    running: BTreeSet<NodeId>,
    /// The crashed or paused node whose failure is being detected, and the nodes that suspect it so far.
    silent: Option<(NodeId, BTreeSet<NodeId>)>,
    /// Whether further suspicions of running nodes are left out of the story. Set by the first suspicion and by a heal; cleared
    /// by the next fault.
    suspected: bool,
    /// Whether the last action was a manual restart or heal, and its hinted handoff is still to come.
    awaits_handoff: bool,
    /// The position of the latest restart or heal, if the story follows its gossip.
    recovery: Option<u64>,
    /// The number of the story's own steps so far.
    steps: usize,
    /// Whether the last action was the story's last step.
    is_after_last_step: bool,
    /// The membership change in progress, with the epoch that it leads to.
    change: Option<(Subject, u32)>,
    /// The latest membership change that has ended.
    ended_change: Option<Subject>,
    /// The position of the last action, other than a note or one that completes a workload's count.
    last_action: u64,
    /// When a workload last sent a request.
    last_workload_request: Option<Time>,
    /// The position of a violation, which is a beat whatever its event is.
    violation: Option<u64>,
    prominence: Prominence,
    /// The last position that has had a say in the beats so far; `u64::MAX` if that was not simulated yet.
    looked_until: u64,
    /// Whether the cluster is small enough for the gossip after a recovery to be followed.
    is_small: bool,
}

impl Reader {
    pub(super) fn new(setup: &Setup, scripted: bool) -> Self {
        Self {
            position: 0,
            scripted,
            last: Beat::START,
            busy_until: 0,
            open_exchanges: Vec::new(),
            is_change_interrupted: false,
            episodes: 0,
            companion: None,
            running: setup.founding().collect(),
            silent: None,
            suspected: false,
            awaits_handoff: false,
            recovery: None,
            steps: 0,
            is_after_last_step: false,
            change: None,
            ended_change: None,
            last_action: 0,
            last_workload_request: None,
            violation: None,
            prominence: Prominence::Named,
            looked_until: 0,
            is_small: recovery::is_small(setup),
        }
    }

    /// A new reader at position 0 that makes the event at position `violation` a beat.
    pub(super) fn restarted(&self, setup: &Setup, violation: u64, prominence: Prominence) -> Self {
        Self { violation: Some(violation), prominence, ..Self::new(setup, self.scripted) }
    }

    /// Whether there is a next event, and simulating further cannot change its beat. Hints and exchanges are narrated only if
    /// they have an effect, so an event that sends or begins one is uncertain until the result is known.
    pub(super) fn is_certain(&self, recording: &Recording) -> bool {
        let trace = recording.trace();
        let Some(event) = trace.event(self.position + 1) else { return false };
        self.position + MAX_LOOKAHEAD < recording.len() || end_of_effects(trace, event) < u64::MAX
    }

    /// Whether the reader makes a violation a beat.
    pub(super) const fn has_violation(&self) -> bool {
        self.violation.is_some()
    }

    /// Whether a reader of another run would be in the same state, if that run has the same first `common` events.
    pub(super) fn holds_for(&self, setup: &Setup, scripted: bool, common: u64) -> bool {
        self.looked_until <= common && self.scripted == scripted && self.is_small == recovery::is_small(setup)
    }

    /// Reads one more event, and returns its beat if it is worth a caption.
    pub(super) fn next(&mut self, recording: &Recording) -> Option<Beat> {
        self.position += 1;
        let trace = recording.trace();
        let event = trace.event(self.position)?;
        self.looked_until = self.looked_until.max(self.position).max(end_of_effects(trace, event));
        let change = self.membership(trace, event);
        let suspicion = self.suspicion(trace, event);
        let mut say = None;
        let subject = if let What::Act { step, act, request } = &event.what {
            let act = &**act;
            say = step.filter(|step| self.has_caption(recording, *step));
            let completes_count = self.completes_count(recording);
            if *act != Act::Note && !completes_count {
                self.last_action = self.position;
            }
            let is_step = !is_manual(recording, self.position);
            self.steps += usize::from(is_step);
            self.is_after_last_step =
                is_step && self.steps == actions(recording).count() - recording.own_acts().len();
            let recovers = step.is_none() && matches!(act, Act::Restart(_) | Act::Heal);
            self.awaits_handoff = recovers && holds_hints(trace, self.position);
            self.note_recovery(recording, act);
            let is_scaffolding = matches!(act, Act::Link(_) | Act::Heal | Act::Set(_) | Act::Drop { .. })
                && Performed::restores_at(recording, self.position).is_some();
            let subject = if is_scaffolding { None } else { self.action(trace, event, act, *request) };
            let subject = completes_count.then_some(Subject::Workload).or(subject);
            change.or(subject).or_else(|| self.end_of_removal(recording)).or(say.map(|_| self.last.subject))
        } else {
            self.subject_of_other_event(recording, event, change, suspicion)
        };
        let interrupts = self.violation == Some(self.position) && self.prominence == Prominence::Expected;
        let subject = subject.filter(|it| !interrupts || *it != Subject::Workload);
        let subject = self.end_of_load(recording).or(subject);
        let subject = subject.or((self.violation == Some(self.position)).then_some(Subject::Cluster))?;
        self.is_change_interrupted = change != Some(subject) && !matches!(subject, Subject::Rebalance(_));
        self.awaits_handoff &= !matches!(subject, Subject::Handoff(_));
        let spreads = subject == Subject::Cluster
            && matches!(event.what, What::Act { step: None, .. })
            && matches!(event.act(), Some(Act::Join(_) | Act::Leave(_)));
        let watches =
            spreads || self.silent.as_ref().is_some_and(|(node, _)| subject == Subject::Suspicion(*node));
        let load = self.load(recording);
        let is_outshone = load != Load::None && self.is_background(trace, subject);
        self.last = Beat { position: self.position, subject, say, watches, load, is_outshone };
        Some(self.last)
    }

    /// Whether the scenario's step with this index has a `say` text that the story uses as a caption.
    fn has_caption(&self, recording: &Recording, step: u32) -> bool {
        self.scripted && recording.scenario().steps.get(step as usize).is_some_and(|step| step.say.is_some())
    }

    /// The subject of an event that is not an action: the first candidate that applies, in order of importance. `change` and
    /// `suspicion` are the event's membership change and suspicion, if it has any that are worth a caption.
    fn subject_of_other_event(
        &mut self,
        recording: &Recording,
        event: &Event,
        change: Option<Subject>,
        suspicion: Option<Subject>,
    ) -> Option<Subject> {
        let trace = recording.trace();
        let is_free = self.position > self.busy_until;
        let resumed = self.resumed_exchange(trace, event);
        self.request(trace, event)
            .or(change)
            .or(resumed)
            .or_else(|| self.cleanup_under_load(trace, event))
            .or_else(|| self.episode(trace, event))
            .or_else(|| self.end_of_suspicion(recording, event))
            .or(suspicion.filter(|_| is_free))
            .or_else(|| self.background(trace, event))
            .or_else(|| self.heartbeats(recording, event))
            .filter(|subject| !self.distracts(recording, *subject))
    }

    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "all other actions are faults or settings of the cluster"
    )]
    fn action(
        &mut self,
        trace: &Trace,
        event: &Event,
        act: &Act,
        request: Option<RequestId>,
    ) -> Option<Subject> {
        self.episodes = 0;
        match act {
            Act::Note => return None,
            Act::ToMessage { .. } => return self.request(trace, event),
            Act::Operation(operation) => {
                if let Subject::Request(before) = self.last.subject
                    && trace.op(before).is_some_and(|op| {
                        op.start == event.at && op.kind.is_write() && op.key != operation.key
                    })
                {
                    self.companion = Some(before);
                }
                return Some(request.map_or(Subject::Cluster, Subject::Request));
            }
            Act::Workload(load) => {
                return (load.role != WorkloadRole::Extension).then_some(Subject::Workload);
            }
            Act::Repair(_) => return self.exchange(trace, event, 0).or(Some(Subject::Cluster)),
            Act::Release(_) => {
                let released = trace.messages().iter().rev().filter(|message| {
                    message.way(self.position).is_some_and(|way| way.from_at == self.position)
                });
                let mut requests = released.filter_map(|message| message.envelope.message.request());
                return Some(requests.next().map_or(Subject::Cluster, Subject::Request));
            }
            Act::Crash(node) | Act::Pause(node) if self.running.contains(node) => {
                self.running.remove(node);
                self.silent = Some((*node, BTreeSet::new()));
            }
            Act::Restart(node)
            | Act::RestartOld(node)
            | Act::Wipe(node)
            | Act::Resume(node)
            | Act::Join(node)
            | Act::Replace { new: node, .. } => {
                self.running.insert(*node);
                self.silent.take_if(|(silent, _)| silent == node);
            }
            // The operator has declared the node dead, so its detection is no news.
            Act::Remove(node) if self.silent.as_ref().is_some_and(|(silent, _)| silent == node) => {
                self.silent = None;
                self.suspected = true;
                return Some(Subject::Cluster);
            }
            _ => {}
        }
        self.suspected = *act == Act::Heal;
        Some(Subject::Cluster)
    }

    /// The event's request as the subject, if the event is a milestone of it: the request ends, is forwarded, finds its
    /// coordinator, stores a hint or repairs a replica, or its last write arrives.
    fn request(&self, trace: &Trace, event: &Event) -> Option<Subject> {
        let op = trace.op(request_of(trace, event)?).filter(|op| !op.is_of_workload())?;
        self.milestone(trace, event, op)
    }

    /// As [`Reader::request`], for the request `op` that the event belongs to.
    fn milestone(&self, trace: &Trace, event: &Event, op: &Op) -> Option<Subject> {
        let ends = op.end.as_ref().filter(|end| end.position == self.position);
        let fails = ends.is_some_and(|end| end.outcome != OpOutcome::Ok);
        if self.companion == Some(op.request) && !fails {
            return None;
        }
        let subject = Subject::Request(op.request);
        let is_milestone = |note: &Note| {
            matches!(
                note,
                Note::Forwards { .. }
                    | Note::Coordinates { .. }
                    | Note::HintStored { .. }
                    | Note::HintWithheld { .. }
                    | Note::Repairs { .. }
            )
        };
        let copies = op.sent.iter().map(|id| trace.message(*id)).filter(|message| {
            message.sent_at <= self.position
                && matches!(message.envelope.message.kind(), Kind::Write | Kind::Repair)
        });
        let arrived = copies.map(|message| message.fate.map_or(u64::MAX, |fate| fate.position)).max();
        let settles = self.last.subject == subject
            && op.end_by(self.position).is_some()
            && arrived == Some(self.position);
        (ends.is_some() || settles || event.notes.iter().any(is_milestone)).then_some(subject)
    }

    /// A suspicion as the subject, if the event has one worth a caption. For a crashed or paused node, those are the first and
    /// the last peer to suspect it. For a running node, they are the first suspicion after a fault, and its end.
    fn suspicion(&mut self, trace: &Trace, event: &Event) -> Option<Subject> {
        let mut found = None;
        for note in &event.notes {
            if let Note::Trusts { member, .. } = note
                && self.last.subject == Subject::Suspicion(*member)
            {
                found = Some(*member);
            }
            let Note::Suspects { member, .. } = note else { continue };
            match &mut self.silent {
                Some((silent, observers)) if silent == member => {
                    let woken = if let What::Woke(node, _) = event.what { Some(node) } else { None };
                    observers.extend(woken.or(message_of(event).map(|id| trace.message(id).envelope.to)));
                    let first = observers.len() == 1;
                    let all = self.running.is_subset(observers);
                    found = found.or((first || all).then_some(*member));
                    self.silent.take_if(|_| all);
                }
                None if !self.suspected => found = Some(*member),
                Some(_) | None => {}
            }
            self.suspected = true;
        }
        found.map(Subject::Suspicion)
    }

    /// A running workload, or else the silence of a stopped node, as the new subject once there has been no beat for [`LULL`].
    fn background(&mut self, trace: &Trace, event: &Event) -> Option<Subject> {
        let asked = matches!(event.what, What::Asked(..));
        if asked {
            self.last_workload_request = Some(event.at);
        }
        if !self.is_lull(trace, event) || self.position <= self.busy_until {
            return None;
        }
        let subject = match &self.silent {
            _ if asked && self.outlasts_lull(trace, event) => return None,
            _ if asked && self.change.is_none() => Subject::Workload,
            Some((node, _))
                if matches!(event.what, What::Woke(_, Wake::Gossip))
                    && !self.last.is_recovery()
                    && self.last_workload_request.is_none_or(|at| event.at.since(at) > LULL) =>
            {
                Subject::Suspicion(*node)
            }
            Some(_) | None => return None,
        };
        (subject != self.last.subject).then_some(subject)
    }

    /// The first subject of a scenario that shows nothing but gossip: the node that is going to crash or pause, so that its
    /// heartbeats are seen before they stop.
    fn heartbeats(&self, recording: &Recording, event: &Event) -> Option<Subject> {
        if self.last != Beat::START || !matches!(event.what, What::Woke(_, Wake::Gossip)) {
            return None;
        }
        let (Act::Crash(node) | Act::Pause(node)) = only_gossip(recording)? else { return None };
        Some(Subject::Suspicion(*node))
    }

    /// Whether `subject` is a suspicion that would distract from what the user is waiting for: a hint, its handoff, the transfer
    /// for a node that was just added or removed, or a new N.
    fn distracts(&self, recording: &Recording, subject: Subject) -> bool {
        matches!(subject, Subject::Suspicion(_))
            && (self.awaits_handoff
                || self.awaits_hint(recording)
                || self.change.is_some_and(|(of, _)| of == Subject::Cluster)
                || Performed::changes_members_at(recording, self.position))
    }

    /// Whether the subject is a write that has missed a replica, and whose coordinator may yet turn to a hint.
    fn awaits_hint(&self, recording: &Recording) -> bool {
        let trace = recording.trace();
        let config = &recording.setup().config;
        let Subject::Request(request) = self.last.subject else { return false };
        trace.op(request).filter(|op| op.kind.is_write() && config.hinted_handoff).is_some_and(|op| {
            trace.time_of(self.position) < op.start + config.timeout
                && op.hinted.iter().all(|(_, stored)| *stored > self.position)
                && op.sent.iter().any(|id| is_lost_by(trace.message(*id), self.position))
        })
    }

    fn is_lull(&self, trace: &Trace, event: &Event) -> bool {
        event.at.since(trace.time_of(self.last.position)) > LULL
    }
}

/// The position by which the hints that an event sends have arrived, and the exchanges that it begins have ended. It is 0 without any,
/// and `u64::MAX` if the run has not got that far.
fn end_of_effects(trace: &Trace, event: &Event) -> u64 {
    let hints = sent(trace, event, Kind::Hint).map(|id| trace.message(id).fate.map(|fate| fate.position));
    let exchanges = Exchange::begun_by(trace, event).map(|exchange| exchange.end(trace));
    hints.chain(exchanges).map(|end| end.unwrap_or(u64::MAX)).max().unwrap_or(0)
}

fn sent(trace: &Trace, event: &Event, kind: Kind) -> impl Iterator<Item = MessageId> {
    event.sent.iter().copied().filter(move |id| trace.message(*id).envelope.message.kind() == kind)
}

/// Whether any node holds a hint at a position.
fn holds_hints(trace: &Trace, position: u64) -> bool {
    let mut held = BTreeSet::new();
    for record in trace.hints().iter().take_while(|record| record.position <= position) {
        let hint = (record.holder, record.owner, &record.key);
        if matches!(record.fact, HintFact::Stored { .. } | HintFact::Returned) {
            held.insert(hint);
        } else {
            held.remove(&hint);
        }
    }
    !held.is_empty()
}
