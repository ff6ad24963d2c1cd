//! Passes inputs to nodes and carries out their outputs.

use super::host::Waiting;
use super::lost_writes::{copies, keys_to_write};
use super::{Detail, Draft, Due, Rank, World};
use crate::history::trace::{Loss, Trace, What};
use ringside_core::node::outbox::Out;
use ringside_core::version::Rules;
use ringside_core::{Input, NodeId, Note, Now, Time, Versions};
use std::collections::BTreeMap;
use std::sync::Arc;

impl World {
    /// Pauses a node: it does nothing until it is resumed.
    pub(super) fn pause(&mut self, id: NodeId) {
        let waiting = self.not_taken_yet(id);
        self.cancel_turn(id);
        let host = Arc::make_mut(&mut self.hosts[id.index()]);
        host.paused = host.node.is_some();
        host.inbox.extend(waiting);
        host.plan(&mut self.wakes, id, self.now);
    }

    /// Resumes a paused node. The node first learns of settings that changed meanwhile. Then it handles the messages and requests
    /// that arrived during the pause, each in an event of its own.
    pub(super) fn resume(&mut self, id: NodeId, draft: &mut Draft<'_>) {
        let host = Arc::make_mut(&mut self.hosts[id.index()]);
        if !std::mem::take(&mut host.paused) {
            return;
        }
        let backlog = std::mem::take(&mut host.inbox);
        host.plan(&mut self.wakes, id, self.now);
        self.schedule_turn(id);
        for waiting in backlog {
            self.sequence += 1;
            self.queue.insert(self.now, Rank::Message, self.sequence, Due::Waited(id, waiting));
        }
        if self.node(id).is_some_and(|node| !node.is_configured(&self.config)) {
            self.handle(id, Input::Configured(self.config.clone()), draft);
        }
    }

    /// Removes from the queue, and returns in order, the messages and requests that a resumed node has not handled yet.
    pub(super) fn not_taken_yet(&mut self, id: NodeId) -> Vec<Waiting> {
        let waits = self.queue.take_out(|due| matches!(due, Due::Waited(node, _) if *node == id));
        let what = |due| if let Due::Waited(_, waiting) = due { Some(waiting) } else { None };
        waits.into_iter().filter_map(what).collect()
    }

    /// Offers a running node a message or request that it could not take on arrival. Work goes into its queue if it is busy.
    pub(super) fn take(&mut self, id: NodeId, waiting: Waiting, mut log: Option<&mut Trace>) {
        let is_work = !self.has_unit_expired(&waiting)
            && match &waiting {
                Waiting::Message(_, packet) => self.is_work(&packet.envelope.message),
                Waiting::Asked(request, _) => self.is_work_at(id, &request.key),
            };
        if is_work && self.is_busy(id) {
            return self.queue_or_shed(id, waiting, log);
        }
        if is_work {
            self.begin_work(id, log.as_deref_mut());
        }
        self.process(id, waiting, log);
    }

    /// Hands a node one message or request that has waited, unless that has expired.
    pub(super) fn process(&mut self, id: NodeId, waiting: Waiting, log: Option<&mut Trace>) {
        let has_expired = self.has_unit_expired(&waiting);
        let (what, input) = match waiting {
            Waiting::Message(message, _) if has_expired => (What::Lost(message, Loss::Expired), None),
            Waiting::Message(message, packet) => {
                (What::Delivered(message), Some(Input::Delivered(packet.envelope)))
            }
            Waiting::Asked(request, _) if has_expired => (What::Expired(id, request.id), None),
            Waiting::Asked(request, _) => (What::Took(id, request.id), Some(Input::Asked(request))),
        };
        let mut draft = Draft::new(self.now, what, log);
        if let What::Delivered(message) | What::Lost(message, _) = draft.what {
            draft.arrived(message, self.position + 1, input.is_none().then_some(Loss::Expired));
        }
        if let Some(input) = input {
            self.handle(id, input, &mut draft);
        }
        self.finish(draft);
    }

    /// Hands an input to a node that is up and not paused, and carries out what it then asks for.
    pub(super) fn handle(&mut self, id: NodeId, input: Input, draft: &mut Draft<'_>) {
        let sync = self.scenario.setup.sync;
        let stamp = self.stamp_for(id, &input);
        self.name_long_outages(id);
        let host = Arc::make_mut(&mut self.hosts[id.index()]);
        host.sync(self.now, sync);
        let Some(node) = host.node.as_mut().filter(|_| !host.paused) else { return };
        let mut outbox = std::mem::take(&mut self.outbox);
        let now = Now { mono: self.now, wall: Time::from_signed_micros(stamp.timestamp.0) };
        if let Some(round_trips) = self.round_trips {
            node.expect_round_trips(round_trips);
        }
        let rank = node.membership().plan().rank();
        let mut held = BTreeMap::new();
        for key in keys_to_write(node, &input).filter(|_| self.detail != Detail::Nothing) {
            held.insert(key.clone(), copies(node.disk(), key, true).cloned().collect::<Vec<_>>());
        }
        node.handle(now, input, &mut outbox);
        if node.membership().plan().rank() != rank {
            self.targets = None;
        }
        host.minted = node.minted();
        host.plan(&mut self.wakes, id, self.now);
        if self.detail == Detail::Full {
            draft.expect(outbox.items());
        }
        let stands_in = outbox
            .items()
            .iter()
            .any(|out| matches!(out, Out::Note(Note::StandsIn { fallback, .. }) if *fallback == id));
        for out in outbox.drain() {
            match out {
                Out::Note(note) if !self.detail.keeps_note(&note) => {}
                Out::Note(note) => {
                    if let Note::Minted { request, key, dot } = &note {
                        let write = self.causality.minted(*request, key, *dot);
                        let is_stamped = self.config.versions == Versions::LastWriteWins;
                        draft.wrote(*request, *dot, write, is_stamped.then_some(stamp));
                        self.written(*request, key, write, held.get(key).map_or(&[], Vec::as_slice));
                    } else if let Note::Collected { key, versions } = &note {
                        self.collected(key, versions);
                    }
                    if let (Note::Coordinates { request, key, preference, .. }, Some(log)) =
                        (&note, &mut draft.log)
                        && (stands_in || preference.contains(&id))
                    {
                        let disk = self.hosts[id.index()].disk();
                        log.holds(*request, || disk.held(Rules::of(&self.config), key));
                    }
                    draft.note(id, note, self.position + 1);
                }
                Out::Send(envelope) => self.send(envelope, draft),
                Out::Reply(request, answer) => self.answer(request, answer, draft),
            }
        }
        self.outbox = outbox;
    }

    /// Whether a crash of a node would now lose keys, hints, or its record of forwarded requests.
    pub(crate) fn has_unsynced_writes(&self, id: NodeId) -> bool {
        let host = &self.hosts[id.index()];
        let written = host.disk();
        let durable = host.durable(self.now, self.scenario.setup.sync);
        written.keys != durable.keys
            || written.hints != durable.hints
            || written.forwarded != durable.forwarded
    }
}
