//! A *close-up* selects one request among the many of a run, so that it is shown as a scripted request is. The others are hidden.
//!
//! It is part of a view's [`Selection`](crate::Selection). The run stays as it is.

use super::hidden_causes::missed_write;
use crate::View;
use ringside_core::{NodeId, RequestId, Time};
use ringside_sim::lesson::Spot;
use ringside_sim::recording::LoadPeriod;
use ringside_sim::{MessageId, Op, Recording, Trace, Workload};
use std::collections::{BTreeMap, BTreeSet};

/// The requests that a close-up shows, and where it ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CloseUp {
    subject: RequestId,
    first: RequestId,
    end: u64,
    /// The short name of each client of a workload, by its name in the trace.
    clients: BTreeMap<String, String>,
}

impl CloseUp {
    /// The close-up of a request. That of a stale get begins with the write that it missed. `None` unless the request has ended.
    #[must_use]
    pub fn of(recording: &Recording, subject: RequestId) -> Option<Self> {
        let trace = recording.trace();
        let op = trace.op(subject).filter(|op| !op.is_preloaded())?;
        let answered = op.end.as_ref()?.position;
        let horizon = Self::horizon(recording, op);
        let fates = op.sent.iter().filter_map(|id| trace.message(*id).fate);
        let positions = fates.map(|fate| fate.position).chain(op.hinted.iter().map(|(_, stored)| *stored));
        let end = positions.filter(|it| trace.time_of(*it) <= horizon).fold(answered, u64::max);
        let missed = missed_write(recording, op).filter(|write| !write.is_preloaded());
        let first = missed.map_or(subject, |write| write.request);
        Some(Self { subject, first, end, clients: short_names(trace, end) })
    }

    /// The time up to which a close-up follows a request, which is when its client would give up. By then its hints are stored. A
    /// close-up does not depend on how far beyond that time the run is simulated.
    #[must_use]
    pub fn horizon(recording: &Recording, op: &Op) -> Time {
        op.start + recording.trace().config_at(recording.setup(), op.start_at).timeout.times(2)
    }

    /// The request with which the close-up ends.
    #[must_use]
    pub const fn subject(&self) -> RequestId {
        self.subject
    }

    /// The request with which the close-up begins: the write that its subject has missed, or else the subject.
    #[must_use]
    pub const fn first(&self) -> RequestId {
        self.first
    }

    /// The position of the subject's last message that is delivered or lost by the [horizon](Self::horizon).
    #[must_use]
    pub const fn end(&self) -> u64 {
        self.end
    }

    /// The close-up's own requests, of which there are one or two, in order.
    pub(crate) fn requests(&self) -> impl DoubleEndedIterator<Item = RequestId> + use<> {
        (self.first != self.subject).then_some(self.first).into_iter().chain([self.subject])
    }

    /// Whether a request is one of the close-up's own.
    #[must_use]
    pub fn has(&self, request: RequestId) -> bool {
        request == self.subject || request == self.first
    }

    /// Whether a request is shown on its own, and not only counted. In a close-up, those are its own requests. Without one, they are all
    /// but those of workloads. Preloaded data is always shown.
    #[must_use]
    pub fn shows(close_up: Option<&Self>, op: &Op) -> bool {
        close_up.map_or(!op.is_of_workload(), |close_up| close_up.has(op.request) || op.is_preloaded())
    }

    /// Whether a message belongs to a request that the close-up leaves out.
    fn hides(&self, trace: &Trace, id: MessageId) -> bool {
        trace.message(id).envelope.message.request().is_some_and(|request| !self.has(request))
    }
}

/// Names the clients of workloads by their numbers. If a scenario's own client or an earlier one has that name, the next free
/// number is given.
fn short_names(trace: &Trace, end: u64) -> BTreeMap<String, String> {
    let begun = trace.requests().iter().take_while(|op| op.start_at <= end);
    let mut taken = BTreeSet::new();
    taken.extend(begun.clone().filter(|op| !op.is_of_workload()).map(|op| op.client.clone()));
    let mut names = BTreeMap::new();
    for op in begun.filter(|op| op.is_of_workload()) {
        if !names.contains_key(&op.client) {
            let own = Workload::client_number(&op.client).unwrap_or(1);
            let free =
                (own..).map(|number| format!("client {number}")).find(|name| taken.insert(name.clone()));
            names.extend(free.map(|name| (op.client.clone(), name)));
        }
    }
    names
}

impl<'a> View<'a> {
    /// The close-up that is selected.
    #[must_use]
    pub fn close_up(&self) -> Option<&'a CloseUp> {
        self.selection.close_up.as_deref()
    }

    /// Whether a request is [shown on its own](CloseUp::shows).
    pub(crate) fn shows(&self, op: &Op) -> bool {
        CloseUp::shows(self.close_up(), op)
    }

    /// Whether a message is drawn. A close-up hides those of other requests.
    pub(crate) fn shows_message(&self, id: MessageId) -> bool {
        self.close_up().is_none_or(|close_up| !close_up.hides(self.trace(), id))
    }

    /// The messages that are neither delivered nor lost yet, without those that a close-up hides.
    pub(crate) fn in_flight(&self) -> impl Iterator<Item = &'a MessageId> + Clone + use<'a> {
        let view = *self;
        self.snapshot.under_way.iter().filter(move |id| view.shows_message(**id))
    }

    /// What a client is called. A close-up tells the clients of a workload apart, as `client 1`, `client 2` and so on.
    #[must_use]
    pub fn client<'n>(&self, name: &'n str) -> &'n str
    where
        'a: 'n,
    {
        self.close_up().and_then(|close_up| close_up.clients.get(name)).map_or(name, String::as_str)
    }

    /// The latest period of load that has begun. A close-up shows none.
    #[must_use]
    pub fn load_period(&self) -> Option<LoadPeriod> {
        self.recording.load_period(self.position).filter(|_| self.close_up().is_none())
    }

    /// Whether a workload is running, or one of its requests is pending. A close-up is never under load.
    pub(crate) fn is_under_load(&self) -> bool {
        self.load_period().is_some_and(|period| period.covers(self.position))
    }

    /// The coordinator of a request and the position at which it begins, unless that is after the [end](View::end).
    pub(crate) fn coordinator(&self, op: &Op) -> Option<(NodeId, u64)> {
        op.coordinator.filter(|(_, since)| *since <= self.end().position)
    }

    /// The end of a close-up, or else of the run so far.
    pub(crate) fn end(&self) -> Spot {
        match self.close_up() {
            Some(close_up) => Spot { position: close_up.end, at: self.trace().time_of(close_up.end) },
            None => Spot { position: self.recording.len(), at: self.recording.ended() },
        }
    }
}
