//! Probes: the read messages with which a node finds a live replica for a write that it must forward. They do not count towards a
//! quorum.

use super::delivery::{receivers, sent};
use crate::View;
use ringside_core::{Kind, Message, NodeId};
use ringside_sim::{MessageRecord, Op, Trace};

/// The write for which a message probes a replica or answers such a probe; `None` for any other message.
pub(crate) fn write_of<'a>(trace: &'a Trace, content: &Message) -> Option<&'a Op> {
    let request = content.request().filter(|_| matches!(content.kind(), Kind::Read | Kind::ReadReply))?;
    trace.op(request).filter(|op| op.kind.is_write())
}

/// Whether a message is a probe, or the reply to one.
pub(crate) fn is_probe(trace: &Trace, message: &MessageRecord) -> bool {
    write_of(trace, &message.envelope.message).is_some()
}

/// The nodes that have been probed for a request up to the view's position.
pub(crate) fn probed(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    receivers(sent(view, op, Kind::Read).filter(|_| op.kind.is_write()))
}

/// The position at which the node that the client asked forwards a write, or begins to coordinate it. `None` if it does neither.
fn decided_at(trace: &Trace, write: &Op) -> Option<u64> {
    let mut sent = write.sent.iter().map(|id| trace.message(*id));
    let forward = sent.find(|sent| sent.envelope.message.kind() == Kind::Forward);
    forward.map(|forward| forward.sent_at).or(write.coordinator.map(|(_, since)| since))
}

/// Whether a message is a probe, or the reply to one, that no longer matters at `position`. A probe finds a coordinator for a write,
/// so it stops mattering once that write has been forwarded or coordinated.
pub(crate) fn is_over(trace: &Trace, message: &MessageRecord, position: u64) -> bool {
    write_of(trace, &message.envelope.message)
        .and_then(|write| decided_at(trace, write))
        .is_some_and(|at| at <= position)
}

/// Whether probes have been sent for a write, and the write is still waiting to be forwarded or coordinated at the view's
/// position.
pub(crate) fn is_probing(view: &View<'_>, op: &Op) -> bool {
    !probed(view, op).is_empty() && decided_at(view.trace(), op).is_none_or(|at| view.position < at)
}
