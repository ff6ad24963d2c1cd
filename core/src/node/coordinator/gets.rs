//! The coordinator's read path: collect replies, respond at R, and repair stale replicas (Dynamo §4.5, §5).

use super::{Coordinator, Due, Opening, Pending, Work};
use crate::config::ReadRepair;
use crate::id::{Actor, Key, NodeId, RequestId};
use crate::node::Turn;
use crate::node::disk::Disk;
use crate::node::message::{Kind, Message};
use crate::node::note::{Ignored, Note};
use crate::node::outbox::Outcome;
use crate::node::read_repair::ReadReplies;
use crate::node::reserve::Reserve;
use crate::version::Siblings;
use alloc::sync::Arc;

impl Coordinator {
    pub(super) fn begin_get(
        &mut self,
        mut turn: Turn<'_>,
        disk: &mut Disk,
        me: (Actor, u64),
        opening: Opening,
        is_forwarded: bool,
    ) {
        let Opening { request, key, mut slots, need } = opening;
        let hold_back = || Reserve::hold_back(&turn, &mut slots, &need, &self.latencies);
        let reserve = turn.config.reads_only_needed().then(hold_back);
        slots.note_fallbacks(&mut turn, request);
        let from = turn.me;
        let own = slots.is_asked(from).then(|| disk.held(turn.rules(), &key));
        for (to, _) in slots.asked().filter(|(to, _)| *to != from) {
            turn.out.send(from, to, Message::Read { request, key: key.clone() });
        }
        self.open(&turn, Opening { request, key, slots, need }, Work::Get(ReadReplies::new(is_forwarded)));
        if let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) {
            pending.reserve = reserve;
        }
        if let Some(own) = own {
            self.get_answer(&mut turn, disk, me, request, from, own);
        }
        self.ask_reserve(&mut turn, request);
        self.plan_speculation(&turn, request);
    }

    pub(in crate::node) fn on_read_reply(
        &mut self,
        mut turn: Turn<'_>,
        disk: &mut Disk,
        me: (Actor, u64),
        from: NodeId,
        request: RequestId,
        versions: Siblings,
    ) {
        match self.pending.get(&request).map(Arc::as_ref) {
            None => turn.ignore(Kind::ReadReply, from, request, Ignored::NoSuchRequest),
            Some(Pending { work: Work::Get(_), .. }) => {
                self.time_reply(&turn, request, from);
                self.get_answer(&mut turn, disk, me, request, from, versions);
            }
            Some(Pending { work: Work::Put(_), .. }) => {
                turn.ignore(Kind::ReadReply, from, request, Ignored::NotAwaited);
            }
        }
    }

    pub(super) fn get_answer(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        me: (Actor, u64),
        request: RequestId,
        from: NodeId,
        versions: Siblings,
    ) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        if versions.claims_future_writes(me) || !pending.count(turn, request, from) {
            return turn.ignore(Kind::ReadReply, from, request, Ignored::NotAwaited);
        }
        let enough = pending.counted_enough();
        if let Work::Get(reads) = &mut pending.work {
            reads.take(from, versions);
            if enough && reads.returned.is_none() {
                reads.returned = Some(reads.merged(turn.rules()));
            }
        }
        self.settle_get(turn, disk, request);
    }

    pub(in crate::node) fn on_repair_ack(
        &mut self,
        mut turn: Turn<'_>,
        disk: &mut Disk,
        from: NodeId,
        request: RequestId,
    ) {
        turn.out.note(Note::Repaired { request, from });
        let pending = self.pending.get_mut(&request).map(Arc::make_mut);
        if let Some(Pending { work: Work::Get(reads), .. }) = pending {
            reads.repaired(turn.rules(), from);
            self.settle_get(&mut turn, disk, request);
        }
    }

    /// Responds to a get as soon as possible, and closes it once all that were asked have replied.
    fn settle_get(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Work::Get(reads) = &mut pending.work else { return };
        let Some(returned) = reads.returned.clone() else { return };
        if !pending.answered {
            if pending.read_repair == ReadRepair::Blocking {
                let lagging = reads.ask_lagging(turn.rules(), &pending.slots);
                let sends_repair = lagging.iter().any(|to| *to != turn.me);
                for to in lagging {
                    repair(turn, disk, (request, &pending.key), to, &returned, true);
                    if to == turn.me {
                        reads.repaired(turn.rules(), to);
                    } else if reads.is_forwarded {
                        disk.forwarded.admit(request);
                    }
                }
                let (have, need) = pending.holders(turn);
                if have < need {
                    if sends_repair {
                        self.plan_speculation(turn, request);
                    }
                    return;
                }
            }
            pending.answer(turn, request, Outcome::Found(returned));
            if let Some(half_time) = pending.half_time.take() {
                self.wakes.remove(&(half_time, request, Due::HalfTime));
            }
            if let Some(slow_at) = pending.slow_at.take() {
                self.wakes.remove(&(slow_at, request, Due::SlowRead));
            }
        }
        if pending.complete() {
            self.repair_lagging(turn, disk, request, false);
            self.close(turn, request);
        }
    }

    /// Sends the merged replies to each stale replica, once all replies are in or the timeout has expired. A replica with an
    /// unacknowledged blocking repair is sent another only if `again` is set.
    pub(super) fn repair_lagging(
        &self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        request: RequestId,
        again: bool,
    ) {
        let Some(pending) = self.pending.get(&request) else { return };
        let Work::Get(reads) = &pending.work else { return };
        if pending.read_repair == ReadRepair::Off || reads.returned.is_none() {
            return;
        }
        let rules = turn.rules();
        let merged = reads.merged(rules);
        let lagging = reads.lagging(rules, &merged, &pending.slots);
        for to in lagging.into_iter().filter(|to| again || !reads.repair_in_flight(rules, *to, &merged)) {
            repair(turn, disk, (request, &pending.key), to, &merged, false);
        }
    }
}

/// Repairs a stale replica with `versions`: by message, or directly if it is the coordinator itself.
fn repair(
    turn: &mut Turn<'_>,
    disk: &mut Disk,
    (request, key): (RequestId, &Key),
    to: NodeId,
    versions: &Siblings,
    blocking: bool,
) {
    turn.out.note(Note::Repairs { request, key: key.clone(), to, blocking });
    if to == turn.me {
        let changed = disk.keys.merge(turn.rules(), key, versions);
        turn.out.note(Note::Stored { request, key: key.clone(), changed });
    } else {
        let (key, versions) = (key.clone(), versions.clone());
        turn.out.send(turn.me, to, Message::Repair { request, key, versions });
    }
}
