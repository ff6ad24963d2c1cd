//! The progress of a request: which replicas were asked, and whose answers have arrived.

use super::delivery::{asks_only_needed, receivers, sent};
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{Kind, Message, NodeId, Note, Siblings, Time};
use ringside_sim::{Event, Op, Setup, What};

/// The progress of a request at a position.
#[derive(Clone, Debug, PartialEq)]
pub struct Progress {
    /// The node that coordinates the request.
    pub coordinator: NodeId,
    /// The number of answers that the quorum needs.
    pub need: u32,
    /// The replicas, in the order of the preference list.
    pub slots: Vec<Slot>,
    /// Whether the coordinator has stopped collecting answers.
    pub(crate) finished: bool,
    /// Whether the coordinator crashed before it had finished.
    pub(crate) crashed: bool,
}

/// One replica's part in a request, including any fallback that stands in for the replica.
#[derive(Clone, Debug, PartialEq)]
pub struct Slot {
    /// The replica.
    pub node: NodeId,
    /// The fallback that answered in the replica's place, else the fallback that was asked last.
    pub fallback: Option<NodeId>,
    /// All fallbacks that were asked.
    fallbacks: Vec<NodeId>,
    /// See [`Slot::is_in_reserve`].
    is_in_reserve: bool,
    /// The node that keeps the write as a hint without counting towards the quorum.
    pub kept_by: Option<NodeId>,
    /// The state of the answer.
    pub answer: Answered,
    /// For a get, the versions that the answering node holds.
    pub versions: Option<Siblings>,
}

/// An answer, seen from the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answered {
    /// The answer has not arrived yet.
    Waiting,
    /// The answer counted. Holds its rank among the counted answers, from 1, and its arrival time.
    Counted(u32, Time),
    /// The answer arrived after the client had its result, or after its datacenter had supplied enough answers.
    Late(Time),
    /// The answer did not arrive before the coordinator stopped collecting.
    Silent,
}

impl Slot {
    /// The node that answers, or is to answer: the fallback if there is one, else the replica.
    #[must_use]
    pub fn answerer(&self) -> NodeId {
        self.fallback.unwrap_or(self.node)
    }

    /// Whether the replica has not been asked, because the get asks only as many replicas as it needs. Its answer is then
    /// [`Answered::Waiting`], although the coordinator does not wait for it.
    #[must_use]
    pub const fn is_in_reserve(&self) -> bool {
        self.is_in_reserve
    }
}

impl Progress {
    /// How far `op` has come at the view's position; `None` before a coordinator has taken charge of it.
    #[must_use]
    pub fn of(view: &View<'_>, op: &Op) -> Option<Self> {
        let mut progress = Self::outline(view, op)?;
        if let Some(own) = op.own.clone()
            && let Some(slot) = progress.slot(progress.coordinator)
        {
            slot.versions = Some(own);
        }
        Some(progress)
    }

    /// Like `of`, but without the versions that the coordinator itself held.
    #[must_use]
    pub(crate) fn outline(view: &View<'_>, op: &Op) -> Option<Self> {
        let (coordinator, since) = op.coordinator.filter(|(_, since)| *since <= view.position)?;
        let events = view.trace().events_between(since.saturating_sub(1), view.position);
        let mut progress = Self { coordinator, need: 0, slots: Vec::new(), finished: false, crashed: false };
        for event in events {
            progress.record_event(view, op, event);
            if progress.finished || progress.crashed {
                break;
            }
        }
        if asks_only_needed(view, op) {
            progress.find_reserve(view, op);
        }
        Some(progress)
    }

    /// How many answers counted.
    #[must_use]
    pub fn have(&self) -> u32 {
        self.slots.iter().filter(|slot| matches!(slot.answer, Answered::Counted(..))).count() as u32
    }

    /// The nodes whose answers counted, in the order of arrival.
    #[must_use]
    pub(crate) fn counted(&self) -> Vec<NodeId> {
        let order = |slot: &Slot| match slot.answer {
            Answered::Counted(place, _) => Some((place, slot.answerer())),
            Answered::Waiting | Answered::Late(_) | Answered::Silent => None,
        };
        let mut counted: Vec<(u32, NodeId)> = self.slots.iter().filter_map(order).collect();
        by_number(&mut counted, |(place, node)| u64::from(*place) << 32 | u64::from(node.0));
        counted.into_iter().map(|(_, node)| node).collect()
    }

    /// The datacenters in which no majority of the local replicas has counted towards the request.
    pub(crate) fn datacenters_without_quorum<'s>(&self, setup: &'s Setup) -> Vec<&'s str> {
        let is_short = |name: &&str| {
            let there = || self.slots.iter().filter(|slot| setup.centre(slot.node) == Some(name));
            let counted = there().filter(|slot| matches!(slot.answer, Answered::Counted(..))).count();
            there().next().is_some() && counted * 2 <= there().count()
        };
        setup.centres.iter().map(|centre| centre.name.as_str()).filter(is_short).collect()
    }

    fn slot(&mut self, node: NodeId) -> Option<&mut Slot> {
        self.slots.iter_mut().find(|slot| slot.node == node || slot.fallbacks.contains(&node))
    }

    /// Removes a fallback from its current slot, before it stands in for another replica. Returns its answer if that has counted,
    /// so that the answer can move with it.
    fn release(&mut self, fallback: NodeId) -> Option<Answered> {
        let slot = self.slots.iter_mut().find(|slot| slot.fallbacks.contains(&fallback))?;
        slot.fallbacks.retain(|other| *other != fallback);
        slot.fallback.take_if(|answerer| *answerer == fallback)?;
        matches!(slot.answer, Answered::Counted(..))
            .then(|| std::mem::replace(&mut slot.answer, Answered::Waiting))
    }

    /// Updates the progress with one event of the run.
    fn record_event(&mut self, view: &View<'_>, op: &Op, event: &Event) {
        if let Some(act) = event.act() {
            self.crashed |= act.stops() == Some(self.coordinator);
        }
        if let What::Delivered(id) = event.what
            && let Message::ReadReply { request, versions } = &view.trace().message(id).envelope.message
            && *request == op.request
            && !op.kind.is_write()
            && let Some(slot) = self.slot(view.trace().message(id).envelope.from)
        {
            slot.versions.get_or_insert_with(|| versions.clone());
        }
        for note in &event.notes {
            self.record_note(op, note, event.at);
        }
    }

    fn find_reserve(&mut self, view: &View<'_>, op: &Op) {
        let asked = receivers(sent(view, op, Kind::Read));
        for slot in &mut self.slots {
            slot.is_in_reserve = slot.answerer() != self.coordinator && !asked.contains(&slot.answerer());
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "no other note is about an answer")]
    fn record_note(&mut self, op: &Op, note: &Note, at: Time) {
        match note {
            Note::Coordinates { request, preference, need, .. } if *request == op.request => {
                self.need = *need;
                let slot = |node: &NodeId| Slot {
                    node: *node,
                    fallback: None,
                    fallbacks: Vec::new(),
                    is_in_reserve: false,
                    kept_by: None,
                    answer: Answered::Waiting,
                    versions: None,
                };
                // The coordinator repeats this note when a new owner replaces a replica. Existing slots keep their fallbacks and
                // answers.
                for (slot, owner) in self.slots.iter_mut().zip(preference) {
                    slot.node = *owner;
                }
                self.slots.extend(preference.iter().skip(self.slots.len()).map(slot));
            }
            Note::Counted { request, from, have, .. } if *request == op.request => {
                if let Some(slot) = self.slot(*from) {
                    slot.answer = Answered::Counted(*have, at);
                    slot.fallback = (*from != slot.node).then_some(*from);
                }
            }
            Note::CountedLate { request, from } if *request == op.request => {
                if let Some(slot) = self.slot(*from) {
                    slot.answer = Answered::Late(at);
                    slot.fallback = (*from != slot.node).then_some(*from);
                }
            }
            Note::StandsIn { request, fallback, owner, counts, .. } if *request == op.request => {
                let moved = self.release(*fallback);
                if let Some(slot) = self.slot(*owner) {
                    slot.answer = moved.unwrap_or(slot.answer);
                    slot.fallbacks.push(*fallback);
                    slot.fallback = counts.then_some(*fallback);
                }
            }
            Note::NotCounted { request, from, owner } if *request == op.request => {
                if let Some(slot) = self.slot(*owner) {
                    if from != owner {
                        slot.kept_by = Some(*from);
                    } else if !matches!(slot.answer, Answered::Counted(..)) {
                        slot.answer = Answered::Late(at);
                    }
                }
            }
            Note::Finished { request, silent } if *request == op.request => {
                self.finished = true;
                for node in silent {
                    if let Some(slot) = self.slot(*node) {
                        slot.answer = Answered::Silent;
                    }
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests;
