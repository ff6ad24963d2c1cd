//! Untimed steps: each runs once the effects of the step before it have finished.

use super::quiet::background;
use super::{Due, Rank, World};
use crate::model::act::Act;
use ringside_core::{Kind, Message, Node, NodeId, RequestId};

/// The effects of a step that must finish before the untimed step after it runs.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Rest {
    Nothing,
    Request(RequestId),
    /// The exchanges that an operator asked for.
    Repair,
    /// A change of the membership or of N.
    Change,
    /// All traffic other than background traffic, such as released messages or a workload.
    Traffic,
}

impl Rest {
    pub(crate) const fn of(act: &Act, request: Option<RequestId>) -> Self {
        match (act, request) {
            (_, Some(request)) => Self::Request(request),
            (Act::Repair(_), _) => Self::Repair,
            (Act::Join(_) | Act::Leave(_) | Act::Replace { .. } | Act::Remove(_) | Act::Abort(_), _) => {
                Self::Change
            }
            (Act::Set(change), _) if change.n.is_some() => Self::Change,
            (
                Act::Workload(_)
                | Act::Release(_)
                | Act::Replay { .. }
                | Act::Resume(_)
                | Act::ToMessage { .. },
                _,
            ) => Self::Traffic,
            _ => Self::Nothing,
        }
    }
}

impl World {
    /// If `step` exists and is untimed, makes it wait for `rest`, the effects of the step before it.
    pub(super) fn follow(&mut self, step: u32, rest: Rest) {
        if self.scenario.steps.get(step as usize).is_some_and(|step| step.when.pause().is_some()) {
            self.untimed.push((step, rest));
        }
    }

    /// Schedules the steps whose wait is over.
    pub(super) fn schedule_untimed(&mut self) {
        while let Some(at) = self.untimed.iter().position(|(_, rest)| self.has_played_out(*rest)) {
            let (step, _) = self.untimed.remove(at);
            let at = self.now + self.scenario.steps[step as usize].when.pause().unwrap_or_default();
            self.queue.insert(at, Rank::Step, u64::from(step), Due::Step(step));
            self.last_step = self.last_step.max(at);
        }
    }

    /// Whether the `wanted` requests have finished: they have their answers, their messages have arrived, and their hints are stored.
    /// A request with a held message has finished when nothing else of it is in flight.
    pub(crate) fn has_finished(&self, wanted: &dyn Fn(RequestId) -> bool) -> bool {
        let is_theirs = |message: &Message| message.request().is_some_and(wanted);
        let is_held = || self.held.iter().any(|held| is_theirs(&held.packet.envelope.message));
        // A put's writes to fallbacks and its hints are part of the put, although they may come after the answer.
        let will_hint = |(_, node): (NodeId, &Node)| {
            node.coordinator().pending().any(|(id, pending)| wanted(id) && pending.keeps_hints())
        };
        !self.in_flight().any(is_theirs)
            && (is_held() || self.has_answered(wanted) && !self.up().any(will_hint))
    }

    /// Whether no client waits for one of the `wanted` requests.
    pub(crate) fn has_answered(&self, wanted: &dyn Fn(RequestId) -> bool) -> bool {
        !self.clients.awaited().any(wanted)
    }

    /// Whether an untimed step could follow this action, which has sent `request`.
    pub(crate) fn is_done_with(&self, act: &Act, request: Option<RequestId>) -> bool {
        self.has_played_out(Rest::of(act, request))
    }

    fn has_played_out(&self, rest: Rest) -> bool {
        let mut held = self.held.iter().map(|held| &held.packet.envelope.message);
        // A resumed node takes its messages and requests one event at a time.
        let is_resuming = || self.queue.iter().any(|due| matches!(due, Due::Waited(..)));
        match rest {
            Rest::Nothing => true,
            Rest::Request(request) => self.has_finished(&|other| other == request),
            Rest::Repair => {
                self.in_flight().all(|message| message.kind() != Kind::Merkle || background(message))
                    && !self.has_second_pass_due()
            }
            Rest::Change => {
                let is_needed = |message: &Message| {
                    matches!(message, Message::Transfer(_) | Message::TransferAck { .. } | Message::Gossip(_))
                };
                held.any(is_needed) || !self.ranges_move() && self.views_agree() || self.stalled()
            }
            Rest::Traffic => {
                !self.queue.iter().any(|due| matches!(due, Due::Load(_)))
                    && !is_resuming()
                    && !self.has_second_pass_due()
                    && self.in_flight().all(background)
                    && (self.clients.waiting() == 0 || held.next().is_some())
            }
        }
    }
}
