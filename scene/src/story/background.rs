//! What the cluster does by itself in a scene.

use super::{Beat, Scene, Subject, message_of, requests};
use crate::View;
use crate::facts::delivery;
use crate::facts::exchange::Exchange;
use crate::facts::movement::{Baseline, Movement};
use crate::facts::recovery::{MOST_NODES, Tiding};
use crate::facts::replicas::Replicas;
use crate::story::detail::Detail;
use ringside_core::{Change, NodeId, Note};
use std::rc::Rc;

/// The mechanism that mended a replica before an exchange could.
pub(crate) enum Forerunner {
    Hint(NodeId),
    ReadRepair(NodeId),
}

impl Scene<'_> {
    pub(crate) fn replicas(&self, exchange: &Exchange) -> Rc<Replicas> {
        let key = [exchange.root.0.into(), exchange.latest];
        self.story.replicas.get(key, || Replicas::of(self.view.recording, exchange))
    }

    /// The keys of the change that begins at this position: those that it has moved if it has taken effect, and else those that
    /// it is to move.
    pub(crate) fn movement(&self, begun: u64) -> Rc<Movement> {
        let recording = self.view.recording;
        let baseline =
            if self.presentation.hidden.has(Detail::Baseline) { Baseline::Hidden } else { Baseline::Shown };
        let key = [begun, baseline as u64];
        let planned = self.story.movement.get(key, || Movement::of(recording, begun, None, baseline));
        match planned.switched_at(&self.view) {
            Some(end) => self.story.moved.get(key, || {
                let mut moved = Movement::of(recording, begun, Some(end), baseline);
                moved.loss = moved.loss.map(|own| self.story.silent_loss_at(end).cloned().unwrap_or(own));
                moved
            }),
            None => planned,
        }
    }

    /// The position at which the change of the members or of N began, if that change is the scene's subject.
    pub(crate) fn change_begun(&self) -> Option<u64> {
        if let Subject::Rebalance(begun) = self.beat.subject {
            return Some(begun);
        }
        let notes =
            |beat: &Beat| self.view.trace().event(beat.position).into_iter().flat_map(|event| &event.notes);
        let begins = |note: &Note| matches!(note, Note::ChangeBegun { change: Change::Replicas(_), .. });
        let ends = |note: &Note| matches!(note, Note::Switched { change: Change::Replicas(_), .. });
        let trace = self.view.trace();
        let event = trace.event(self.beat.position).filter(|_| self.beat.subject == Subject::Cluster)?;
        let mut messages = event.sent.iter().copied().chain(message_of(event));
        let goes_on = matches!(self.view.snapshot.plan.pending(), Some(Change::Replicas(_)))
            && messages.any(|id| self.beat.subject.follows(trace, id));
        if !goes_on && !event.notes.iter().any(|note| begins(note) || ends(note)) {
            return None;
        }
        self.story
            .around(self.beat.position)
            .0
            .iter()
            .rfind(|beat| notes(beat).any(begins))
            .map(Beat::position)
    }

    /// Whether the scene may show what nodes believe about each other between requests.
    pub(crate) fn shows_beliefs(&self) -> bool {
        self.view.setup().names.len() <= MOST_NODES
            && !self.view.selection.quiz
            && !self.presentation.bare
            && !self.presentation.hidden.has(Detail::Background)
    }

    /// The gossip that has ended a suspicion during the scene's subject, or is in flight to end one.
    pub(crate) fn tidings(&self) -> Vec<Tiding> {
        let view = &self.view;
        let has_other_subject =
            self.gesture.is_some() || self.has_worst_case || !self.beat.subject.has_tidings();
        if has_other_subject || !self.shows_beliefs() {
            return Vec::new();
        }
        let trace = view.trace();
        // A handoff only interrupts a recovery, whose arrows stay meanwhile.
        let mut beats = self.story.around(view.position).0.iter().chain([&self.beat]).rev();
        let since = match beats.find(|beat| !matches!(beat.subject, Subject::Handoff(_))) {
            Some(Beat { subject: Subject::Recovery(begun), .. }) => *begun,
            _ => self.tiding_of_beat().map_or(self.beat.position, |own| trace.message(own.id).sent_at),
        };
        Tiding::between(trace, since, view.position).filter(|tiding| !tiding.is_outdated(view)).collect()
    }

    /// The gossip that the beat's event delivers, if that ends a suspicion.
    pub(crate) fn tiding_of_beat(&self) -> Option<Tiding> {
        let trace = self.view.trace();
        Tiding::of(trace, message_of(trace.event(self.beat.position)?)?)
    }

    /// What brought one of two nodes with equal roots the latest write of the scene's key, since the exchange before this one.
    pub(crate) fn forerunner(&self, exchange: &Exchange) -> Option<Forerunner> {
        let trace = self.view.trace();
        let key = self.view.key().filter(|_| exchange.have_equal_roots())?;
        self.replicas(exchange).shared.iter().find(|(_, shared)| shared == key)?;
        let then = View { position: trace.message(exchange.root).sent_at - 1, ..self.view };
        let is_party = |node: &NodeId| exchange.between.contains(node);
        for beat in self.story.around(then.position).0.iter().rev() {
            match beat.subject {
                Subject::Handoff(id) => {
                    let hint = trace.message(id);
                    let is_in_time = delivery::delivered_at(hint).is_some_and(|at| at <= then.position);
                    if is_in_time
                        && is_party(&hint.envelope.to)
                        && delivery::hint_changed(trace, hint, key) == Some(true)
                    {
                        return Some(Forerunner::Hint(hint.envelope.to));
                    }
                }
                Subject::Request(request) if let Some(op) = trace.op(request).filter(|op| op.key == *key) => {
                    if op.kind.is_write() {
                        return None;
                    }
                    if let Some(node) = requests::repaired(&then, op).into_iter().find(is_party) {
                        return Some(Forerunner::ReadRepair(node));
                    }
                }
                Subject::Exchange(_) | Subject::Workload | Subject::Rebalance(_) => return None,
                Subject::Cluster | Subject::Request(_) | Subject::Suspicion(_) | Subject::Recovery(_) => {}
            }
        }
        None
    }

    /// Whether the scene's subject is an exchange that found nothing to repair, since the roots were equal.
    #[must_use]
    pub fn has_equal_roots(&self) -> bool {
        let Subject::Exchange(root) = self.beat.subject else { return false };
        Exchange::of(self.view.trace(), root, self.view.position).have_equal_roots()
    }

    /// Whether the scene's beat compares a level of two Merkle trees, and rules out some key there.
    #[must_use]
    pub fn narrows_search(&self) -> bool {
        let Subject::Exchange(root) = self.beat.subject else { return false };
        let trace = self.view.trace();
        let exchange = Exchange::of(trace, root, self.beat.position);
        let depth = exchange.levels.len().saturating_sub(1);
        self.beat.compares_hashes(trace) && self.replicas(&exchange).skipped(&exchange, depth) > 0
    }
}
