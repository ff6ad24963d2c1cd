//! Sends a request on after a node has [declined](crate::node::declines) it.
//!
//! Invariant: a put is sent with the version that it already has, so no write is made twice.

use super::{Coordinator, Work};
use crate::id::{Actor, NodeId, RequestId};
use crate::node::Turn;
use crate::node::disk::Disk;
use crate::node::message::Message;
use crate::node::note::Note;
use crate::node::sloppy_quorum::Refill;
use alloc::sync::Arc;

impl Coordinator {
    /// Whether a client still waits for this request.
    pub(in crate::node) fn is_unanswered(&self, request: RequestId) -> bool {
        self.pending.get(&request).is_some_and(|pending| !pending.answered)
    }

    /// Whether this is a get in flight here.
    pub(in crate::node) fn is_get(&self, request: RequestId) -> bool {
        self.pending.get(&request).is_some_and(|pending| matches!(pending.work, Work::Get(_)))
    }

    /// Fills the slot of a node that has declined: with the key's new owner, or with the same node, which has the same ring by now.
    pub(in crate::node) fn ask_again(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        me: (Actor, u64),
        request: RequestId,
        declined: NodeId,
    ) {
        let unanswered = self.pending.get_mut(&request).filter(|pending| !pending.answered);
        let Some(pending) = unanswered.map(Arc::make_mut) else { return };
        let key = pending.key.clone();
        let Some(refill) = pending.slots.refill(turn, &key, &pending.need, declined) else { return };
        let Refill { candidate, previous_owner } = refill;
        let to = candidate.node;
        if candidate.owner != previous_owner {
            let (preference, need) = (pending.slots.owners().collect(), pending.need());
            turn.out.note(Note::Coordinates { request, key: key.clone(), preference, need });
            // It may have acknowledged as a pending owner, which did not count.
            pending.heard.retain(|node| *node != to);
        }
        if let Some(reserve) = &mut pending.reserve {
            reserve.follow(&refill);
            if to != turn.me {
                reserve.put_first(candidate);
                return self.ask_reserve(turn, request);
            }
        }
        pending.slots.ask(turn, request, candidate);
        match &pending.work {
            Work::Get(_) if to == turn.me => {
                let own = disk.held(turn.rules(), &key);
                self.get_answer(turn, disk, me, request, to, own);
            }
            Work::Get(_) => turn.out.send(turn.me, to, Message::Read { request, key }),
            Work::Put(versions) if to == turn.me => {
                let changed = disk.keys.merge(turn.rules(), &key, versions);
                turn.out.note(Note::Stored { request, key, changed });
                self.put_answer(turn, request, to);
            }
            Work::Put(versions) => {
                let write = Message::Write { request, key, versions: versions.clone(), hint_for: None };
                turn.out.send(turn.me, to, write);
            }
        }
    }
}
