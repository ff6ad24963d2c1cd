//! The coordinator's write path: make the version, send it, and respond at W (Dynamo §4.5, §4.6).
//!
//! Invariant: a coordinator sends no message to itself. Where it has a part in the write, it stores and counts directly.

use super::{Coordinator, Opening, Pending, Work, keeps_hints};
use crate::id::{Actor, Key, NodeId, RequestId};
use crate::node::Turn;
use crate::node::disk::Disk;
use crate::node::message::{Kind, Message};
use crate::node::note::{Ignored, Note};
use crate::node::outbox::Outcome;
use crate::node::sloppy_quorum::Slots;
use crate::version::{Content, Dot, Siblings, VersionVector, Write};
use alloc::sync::Arc;

/// A write that has no dot yet.
pub(super) struct Draft {
    pub(super) actor: Actor,
    /// How many dots the actor has minted before it.
    pub(super) minted: u64,
    /// The client's context.
    pub(super) seen: VersionVector,
    pub(super) content: Content,
}

impl Coordinator {
    pub(super) fn begin_put(
        &mut self,
        mut turn: Turn<'_>,
        disk: &mut Disk,
        mut opening: Opening,
        draft: Draft,
    ) {
        let me = turn.me;
        let request = opening.request;
        opening.slots.note_fallbacks(&mut turn, request);
        let versions = if turn.config.writes_need_no_copy() {
            write_alone(&mut turn, disk, &opening, draft)
        } else {
            self.write_to_own_copy(&mut turn, disk, &opening, draft)
        };
        let Opening { key, slots, .. } = &mut opening;
        if keeps_hints(turn.config) {
            for owner in slots.hint_unasked() {
                hint(&mut turn, disk, slots, owner, (request, key, &versions));
            }
        }
        let receivers = slots.asked().chain(slots.extra().map(|to| (to, None)));
        for (to, hint_for) in receivers.filter(|(to, _)| *to != me) {
            turn.out.send(
                me,
                to,
                Message::Write { request, key: key.clone(), versions: versions.clone(), hint_for },
            );
        }
        let has_stored = slots.involves(me);
        self.open(&turn, opening, Work::Put(versions));
        if has_stored {
            self.put_answer(&mut turn, request, me);
        }
    }

    /// Writes as a replica, or into a hint for the owner that this node stands in for. Returns the resulting versions.
    fn write_to_own_copy(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        opening: &Opening,
        draft: Draft,
    ) -> Siblings {
        let Opening { request, ref key, ref slots, .. } = *opening;
        let rules = turn.rules();
        let mut versions = disk.held(rules, key);
        if let Some(written) = self.written_for_others.get(key) {
            rules.merge(&mut versions, written);
        }
        let dot = rules.mint(draft.actor, draft.minted, &versions, &draft.seen);
        draft.apply(turn, opening, dot, &mut versions);
        if let Some(owner) = slots.stands_in_for(turn.me) {
            self.written_for_others.replace(key.clone(), versions.clone());
            self.written_for_others.take_changed();
            disk.hints.keep(turn, Some(request), owner, key, &versions);
        } else {
            let changed = disk.keys.get(key) != Some(&versions);
            disk.keys.replace(key.clone(), versions.clone());
            turn.out.note(Note::Stored { request, key: key.clone(), changed });
        }
        versions
    }

    pub(in crate::node) fn on_write_ack(
        &mut self,
        mut turn: Turn<'_>,
        disk: &mut Disk,
        from: NodeId,
        request: RequestId,
    ) {
        match self.pending.get(&request).map(Arc::as_ref) {
            None => turn.ignore(Kind::WriteAck, from, request, Ignored::NoSuchRequest),
            Some(Pending { work: Work::Put(_), .. }) => {
                self.put_answer(&mut turn, request, from);
                self.stand_in_elsewhere(&mut turn, disk, request);
            }
            Some(Pending { work: Work::Get(_), .. }) => {
                turn.ignore(Kind::WriteAck, from, request, Ignored::NotAwaited);
            }
        }
    }

    pub(super) fn put_answer(&mut self, turn: &mut Turn<'_>, request: RequestId, from: NodeId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        if !pending.count(turn, request, from) {
            return turn.ignore(Kind::WriteAck, from, request, Ignored::NotAwaited);
        }
        self.settle_put(turn, request);
    }

    /// Responds to a put once enough acks have counted, and closes it once no further ack is needed.
    fn settle_put(&mut self, turn: &mut Turn<'_>, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        if let Work::Put(versions) = &pending.work
            && !pending.answered
            && pending.counted_enough()
        {
            let outcome = Outcome::Stored(versions.clone());
            pending.answer(turn, request, outcome);
        }
        if pending.complete() {
            self.close(turn, request);
        }
    }

    /// At half the timeout, passes a put to fallbacks for the slots that have not responded. This node may be one of them.
    pub(super) fn retry_on_fallbacks(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Work::Put(versions) = &pending.work else { return };
        let mut has_stored = false;
        for (fallback, owner) in pending.slots.retry_on_fallbacks(turn, &pending.key, request) {
            if fallback == turn.me {
                disk.hints.keep(turn, Some(request), owner, &pending.key, versions);
                has_stored = true;
            } else {
                let key = pending.key.clone();
                let message =
                    Message::Write { request, key, versions: versions.clone(), hint_for: Some(owner) };
                turn.out.send(turn.me, fallback, message);
            }
        }
        if has_stored {
            self.put_answer(turn, request, turn.me);
        }
    }

    /// If this node stands in for an owner that has acknowledged after all, the two share a slot, and count once. So from half the
    /// timeout on, it stores a hint for an owner that is still silent, and counts there.
    pub(super) fn stand_in_elsewhere(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, request: RequestId) {
        let is_overdue = |pending: &&mut Arc<Pending>| {
            !pending.answered && pending.half_time.is_some_and(|at| at <= turn.now.mono)
        };
        let Some(pending) = self.pending.get_mut(&request).filter(is_overdue).map(Arc::make_mut) else {
            return;
        };
        if let Work::Put(versions) = &pending.work
            && let Some(relief) = pending.slots.relief(turn.me)
            && pending.need.lacks(turn.ring, relief)
            && let Some(owner) = pending.slots.move_stand_in(turn, relief)
        {
            pending.slots.note_fallback(turn, request, turn.me, owner);
            disk.hints.keep(turn, Some(request), owner, &pending.key, versions);
            pending.credit(turn, request, relief);
            self.settle_put(turn, request);
        }
    }

    /// At the timeout, lets a put that nobody has acknowledged succeed on this node's hint, if that counts.
    pub(super) fn count_own_hint(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Work::Put(versions) = &pending.work else { return };
        if pending.answered || !pending.slots.own_hint_counts() {
            return;
        }
        if pending.slots.succeeds_without_hint() {
            let outcome = Outcome::Stored(versions.clone());
            pending.answer(turn, request, outcome);
        } else if let Some(owner) = pending.slots.stand_in(turn) {
            pending.slots.note_fallback(turn, request, turn.me, owner);
            disk.hints.keep(turn, Some(request), owner, &pending.key, versions);
            self.put_answer(turn, request, turn.me);
        }
    }
}

/// Stores a hint for an owner that has missed a write, unless its outage is longer than the hint window.
pub(super) fn hint(
    turn: &mut Turn<'_>,
    disk: &mut Disk,
    slots: &Slots,
    owner: NodeId,
    (request, key, versions): (RequestId, &Key, &Siblings),
) {
    if slots.is_past_window(owner) {
        turn.out.note(Note::HintWithheld { request, owner, key: key.clone() });
    } else {
        disk.hints.keep(turn, Some(request), owner, key, versions);
    }
}

impl Draft {
    fn apply(self, turn: &mut Turn<'_>, opening: &Opening, dot: Dot, versions: &mut Siblings) {
        let request = opening.request;
        turn.out.note(Note::Minted { request, key: opening.key.clone(), dot });
        turn.rules().put(versions, Write { dot, request, wall: turn.now.wall }, &self.seen, self.content);
    }
}

/// Makes a version without looking at any other, and returns it. If this node has a part in the write, it merges the version as
/// the other receivers will.
fn write_alone(turn: &mut Turn<'_>, disk: &mut Disk, opening: &Opening, draft: Draft) -> Siblings {
    let Opening { request, ref key, ref slots, .. } = *opening;
    let mut version = Siblings::new();
    // A counter per key would need a copy of the key.
    let dot = Dot { actor: draft.actor, counter: draft.minted + 1 };
    draft.apply(turn, opening, dot, &mut version);
    if let Some(owner) = slots.stands_in_for(turn.me) {
        disk.hints.keep(turn, Some(request), owner, key, &version);
    } else if slots.involves(turn.me) {
        let changed = disk.keys.merge(turn.rules(), key, &version);
        turn.out.note(Note::Stored { request, key: key.clone(), changed });
    }
    version
}
