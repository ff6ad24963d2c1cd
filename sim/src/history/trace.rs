//! The trace: the history of every event, message and operation of a run.
//!
//! Every fact is recorded with the number of the event that established it, and holds at all positions from there on. So one
//! trace serves every position of the run.

mod edits;
mod failure;
mod hint;
mod message;
mod op;
mod overload;
mod until;
mod work;
mod write;

use crate::model::references::MessageId;
pub use crate::support::growing::{Iter, Slice};
pub use failure::Failure;
pub use hint::{HintFact, HintRecord};
pub use message::{Fate, Loss, MessageRecord, Travel};
pub use op::{Op, OpEnd, OpKind, Origin, Stamp};
pub use overload::Overload;
pub use work::{Wait, WorkFact, WorkRecord};

use crate::history::causality::WriteId;
use crate::model::act::{Act, Carried, Operation, OperationKind};
use crate::model::setup::Setup;
use crate::support::growing::Growing;
use edits::Edits;
use ringside_core::node::message::Unserved;
use ringside_core::node::outbox::Answer;
use ringside_core::{Config, Dot, Envelope, Level, Message, NodeId, Note, RequestId, Time, Version, Wake};
use smallvec::SmallVec;
use std::collections::BTreeMap;

/// One event. The position that it leads to is its index in [`Trace::events`] plus one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The simulated time.
    pub at: Time,
    /// What happened.
    pub what: What,
    /// What the nodes involved reported during this event, in order.
    pub notes: Box<[Note]>,
    /// The messages that were sent in it.
    pub sent: SmallVec<MessageId, 4>,
    /// Answers that reached clients in it.
    pub answers: Box<[(RequestId, Answer)]>,
}

/// The kinds of event.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum What {
    /// An action: a step of the scenario, or a manual one.
    Act {
        /// The index of the step, from 0; `None` for a manual action.
        step: Option<u32>,
        /// The action. It is boxed, since it is large and few events have one.
        act: Box<Act>,
        /// The request that an operation became.
        request: Option<RequestId>,
    },
    /// A client of a workload sends this request to this node.
    Asked(NodeId, RequestId),
    /// A node processed a message: on arrival, or after it had waited in a queue or for the end of a pause.
    Delivered(MessageId),
    /// A message arrived at a node that is paused, and waits there.
    Waits(MessageId),
    /// A node processes a request that has waited in its queue, or for the end of a pause.
    Took(NodeId, RequestId),
    /// A message in flight was lost.
    Lost(MessageId, Loss),
    /// A node's timer fired.
    Woke(NodeId, Wake),
    /// A client stopped waiting, after twice the coordinator's timeout.
    GaveUp(RequestId),
    /// A node discards a request that has waited for longer than the timeout.
    Expired(NodeId, RequestId),
    /// A message joins the queue of a node that is busy.
    Queued(MessageId),
    /// A client's request joins the queue of a node that is busy.
    RequestQueued(NodeId, RequestId),
    /// A node whose queue is full refuses a client's request.
    RequestShed(NodeId, RequestId),
}

impl Event {
    /// The action, if the event is one.
    #[must_use]
    pub fn act(&self) -> Option<&Act> {
        if let What::Act { act, .. } = &self.what { Some(act) } else { None }
    }
}

/// A node's answer that it does not serve a key, because its ring differs from that of the node that asked.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Decline {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    /// The epoch of the node that declined.
    pub(crate) epoch: u32,
    /// Whether it declined a read or a probe, rather than a write.
    pub(crate) read: bool,
    pub(crate) why: Unserved,
    /// The position at which the answer arrived.
    pub(crate) position: u64,
}

/// A write that was made a second time for one request, because the message to its coordinator was duplicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct RepeatedWrite {
    request: RequestId,
    dot: Dot,
    write: WriteId,
    /// The position just after the event that made it.
    position: u64,
}

/// A run so far. Clones and branches share the records that they have in common.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trace {
    events: Growing<Event>,
    messages: Growing<MessageRecord>,
    ops: Growing<Op>,
    message_edits: Edits,
    op_edits: Edits,
    /// The number of operations that preload data.
    preloaded: usize,
    again: BTreeMap<(RequestId, Dot), WriteId>,
    /// The entries of `again` in the order in which they were made, from which a branch takes its own.
    repeated: Growing<RepeatedWrite>,
    hints: Growing<HintRecord>,
    /// By the position after an action, the node that reported each of its event's `notes`.
    acted: BTreeMap<u64, Vec<NodeId>>,
    lost: Growing<MessageId>,
    work: Growing<WorkRecord>,
    acts: Vec<u64>,
}

impl Trace {
    /// What happened, in order.
    #[must_use]
    pub fn events(&self) -> Slice<'_, Event> {
        self.events.all()
    }

    /// Every message, in the order of sending.
    #[must_use]
    pub fn messages(&self) -> Slice<'_, MessageRecord> {
        self.messages.all()
    }

    /// Every operation, in the order of invocation. Those that [preload data](Op::is_preloaded) come first.
    #[must_use]
    pub fn ops(&self) -> Slice<'_, Op> {
        self.ops.all()
    }

    /// The life cycle of all hints, in order.
    #[must_use]
    pub fn hints(&self) -> Slice<'_, HintRecord> {
        self.hints.all()
    }

    /// The messages that were lost, in the order in which they were lost.
    #[must_use]
    pub fn lost(&self) -> Slice<'_, MessageId> {
        self.lost.all()
    }

    /// The position after each action, in order.
    #[must_use]
    pub fn act_positions(&self) -> &[u64] {
        &self.acts
    }

    /// The node that reported each of the notes of the action that leads to a position, since an action may affect several nodes.
    pub(crate) fn reporters(&self, position: u64) -> Option<&Vec<NodeId>> {
        self.acted.get(&position)
    }

    /// The writes that were made a second time for one request, because the message to its coordinator was duplicated.
    pub(crate) fn repeated_writes(&self) -> &BTreeMap<(RequestId, Dot), WriteId> {
        &self.again
    }

    /// The message of that number.
    ///
    /// # Panics
    /// When the number is of another trace.
    #[must_use]
    pub fn message(&self, id: MessageId) -> &MessageRecord {
        self.messages.get(id.0.into()).expect("the message is one of this trace")
    }

    /// The operation that became this request.
    #[must_use]
    pub fn op(&self, request: RequestId) -> Option<&Op> {
        self.ops.get(request.0)
    }

    /// What a workload's client has asked for in a [`What::Asked`]: a get, or a put with the context of its session.
    ///
    /// # Panics
    /// When the request is of another trace.
    #[must_use]
    pub fn operation_of_workload(&self, request: RequestId) -> Operation {
        let op = self.op(request).expect("the request is one of this trace");
        let kind = if let OpKind::Put(value) = &op.kind {
            OperationKind::Put { value: value.clone(), context: Carried::Session }
        } else {
            OperationKind::Get
        };
        Operation {
            id: op.id.clone(),
            client: op.client.clone(),
            via: op.via,
            chooses_node: false,
            key: op.key.clone(),
            kind,
        }
    }

    /// The operations that clients made: all but those that preload data.
    #[must_use]
    pub fn requests(&self) -> Slice<'_, Op> {
        self.ops().range(self.preloaded..)
    }

    /// The writes that preload data.
    pub(crate) fn preloaded(&self) -> Slice<'_, Op> {
        self.ops().range(..self.preloaded)
    }

    /// The message of which this one is a duplicate, or else itself. A duplicate carries versions that are as old as its original's.
    pub(crate) fn original<'a>(&'a self, mut message: &'a MessageRecord) -> &'a MessageRecord {
        while let Some(earlier) = message.copy_of {
            message = self.message(earlier);
        }
        message
    }

    /// The preloaded writes, each once for every replica that has it.
    pub(crate) fn preloaded_copies(&self) -> impl Iterator<Item = (&Op, NodeId)> {
        self.preloaded()
            .iter()
            .flat_map(|op| op.end.iter().flat_map(|end| &end.replies).map(move |node| (op, *node)))
    }

    /// The operation of that name.
    #[must_use]
    pub fn op_named(&self, id: &str) -> Option<&Op> {
        self.requests().iter().find(|op| op.id == id)
    }

    /// The level of an operation: its own, or that of the settings when it was sent.
    #[must_use]
    pub fn level(&self, setup: &Setup, op: &Op) -> Level {
        op.level.unwrap_or_else(|| {
            let config = self.config_at(setup, op.start_at);
            if op.kind.is_write() { config.writes() } else { config.reads() }
        })
    }

    /// The settings in force at a position.
    #[must_use]
    pub fn config_at(&self, setup: &Setup, position: u64) -> Config {
        let mut config = setup.config.clone();
        for (_, event) in self.acts().take_while(|(at, _)| *at <= position) {
            if let Some(Act::Set(change)) = event.act() {
                config = change.apply(&config);
            }
        }
        config
    }

    /// The identifier of the write that created a version.
    #[must_use]
    pub fn write_of(&self, version: &Version) -> Option<WriteId> {
        let op = self.op(version.request)?;
        match op.dot {
            Some((dot, _)) if dot == version.dot => op.write,
            Some(_) | None => self.again.get(&(version.request, version.dot)).copied(),
        }
    }

    /// The actions in order, each as the position after it and its event.
    pub fn acts(&self) -> impl DoubleEndedIterator<Item = (u64, &Event)> {
        self.acts.iter().filter_map(|position| Some((*position, self.event(*position)?)))
    }

    /// The event after which the run is at `position`, counting from 1. `None` for position 0 and beyond the trace.
    #[must_use]
    pub fn event(&self, position: u64) -> Option<&Event> {
        self.events.get(position.checked_sub(1)?)
    }

    /// The action that leads to a position; `None` if that event is no action.
    #[must_use]
    pub fn act_at(&self, position: u64) -> Option<&Act> {
        self.event(position)?.act()
    }

    /// The events that lead from one position to another, as far as the trace has them.
    #[must_use]
    pub fn events_between(&self, from: u64, to: u64) -> Slice<'_, Event> {
        let index = |position| usize::try_from(position).unwrap_or(usize::MAX).min(self.events.len());
        self.events().range(index(from.min(to))..index(to))
    }

    /// The preference list that the coordinator of a request used at a position, or was going to use. It changes if a new owner
    /// takes the place of one that has declined.
    #[must_use]
    pub fn preference(&self, op: &Op, position: u64) -> Option<&[NodeId]> {
        let listed = |position| {
            self.event(position)?.notes.iter().rev().find_map(|note| {
                let Note::Coordinates { request, preference, .. } = note else { return None };
                (*request == op.request).then_some(preference.as_slice())
            })
        };
        let (_, began) = op.coordinator?;
        let first_decline = self.declines(op).map(|decline| decline.position).min();
        let answered = op.end.as_ref().map_or(position, |end| end.position.min(position));
        let changed = first_decline.and_then(|since| (since.max(began)..=answered).rev().find_map(listed));
        changed.or_else(|| listed(began))
    }

    /// The `NotServed` answers to a request that have arrived, in the order of sending.
    pub(crate) fn declines<'a>(&'a self, op: &'a Op) -> impl Iterator<Item = Decline> + 'a {
        op.sent.iter().filter_map(|id| {
            let record = self.message(*id);
            let Envelope { from, to, epoch, message: Message::NotServed { read, why, .. } } = record.envelope
            else {
                return None;
            };
            let position = record.fate.filter(|fate| fate.lost.is_none())?.position;
            Some(Decline { from, to, epoch, read, why, position })
        })
    }

    /// The time of the event that leads to `position`; the start of the run for position 0.
    #[must_use]
    pub fn time_of(&self, position: u64) -> Time {
        self.event(position).map_or(Time::ZERO, |event| event.at)
    }
}
