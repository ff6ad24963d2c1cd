//! For each reason that takes a rare fault, a condition without which it made no difference. `tests/oracle/claims/causes.rs` has
//! the conditions of the common reasons, which it checks on a teacher's stories.

use super::{Facts, Op, Reason, What, loses_disk};
use crate::history::trace::OpKind;
use crate::model::references::MessageId;
use ringside_core::{NodeId, RequestId, Version};
use std::sync::Arc;

/// The reasons that have a condition here.
pub(super) const KINDS: [&str; 8] = [
    "a lower R",
    "local repair",
    "disjoint reads",
    "concurrent writes",
    "an old message",
    "an outsider",
    "a repeated write",
    "a remembered write",
];

impl Facts<'_> {
    /// The kind of a reason, and whether it mattered for the violation that names `ops`. `None` for a common reason.
    pub(super) fn has_mattered(&self, reason: &Reason, ops: &[&Op]) -> Option<(&'static str, bool)> {
        let (kind, has_mattered) = match *reason {
            Reason::LowerR { from, to } => (0, self.higher_r_would_have_met_it(ops, from, to)),
            Reason::LocalRepair { earlier, get } => {
                (1, self.local_quorum_would_have_met_it(ops, earlier, get))
            }
            Reason::DisjointReads { earlier, get } => {
                let read = &self.end(earlier).replies;
                (2, self.end(get).replies.iter().all(|node| !read.contains(node)))
            }
            Reason::Concurrent { earlier, later } => (3, self.were_both_found(ops, [earlier, later])),
            Reason::OldMessage { message } => (4, self.has_brought_back(message, ops[0])),
            Reason::Outsider { node, position } => (5, self.was_brought_back_by(node, position, ops[0])),
            Reason::Repeated { node, write } => (6, self.second_version_was_found(ops, node, write)),
            Reason::Remembered { node, write, .. } => {
                (7, write == ops[0].request && self.was_brought_back_by(node, self.shown, ops[0]))
            }
            Reason::Stale { .. }
            | Reason::Disk { .. }
            | Reason::Rule(_)
            | Reason::NotRepaired { .. }
            | Reason::Grace { .. } => return None,
        };
        Some((KINDS[kind], has_mattered))
    }

    /// Whether the earlier get left the write on enough replicas for the R that it used, but on too few for the later R.
    fn higher_r_would_have_met_it(&self, ops: &[&Op], from: u32, to: u32) -> bool {
        let earlier = gets(ops).next().unwrap().request;
        let replicas = self.recording.trace().preference(self.op(earlier), self.shown).unwrap();
        let lacking = replicas.iter().filter(|node| self.lacked(**node, earlier, ops)).count();
        (to as usize..from as usize).contains(&lacking)
    }

    /// Whether the replicas that the later get counted all lacked the write, and too few of them were in the earlier get's
    /// datacenter to overlap with its repair.
    fn local_quorum_would_have_met_it(&self, ops: &[&Op], earlier: RequestId, get: RequestId) -> bool {
        let setup = self.recording.setup();
        let is_local = |node: &&NodeId| setup.centre(**node) == setup.centre(self.op(earlier).via);
        let replies = &self.end(get).replies;
        let counted_locally = self.end(earlier).replies.iter().filter(is_local).count();
        replies.iter().all(|node| self.lacked(*node, earlier, ops))
            && replies.iter().filter(is_local).count() < counted_locally
    }

    /// Whether a node lacked one of the writes among `ops` that a get had found, when that get ended.
    fn lacked(&self, node: NodeId, get: RequestId, ops: &[&Op]) -> bool {
        let end = self.end(get);
        let mut found = ops.iter().filter(|op| self.found(get).iter().any(|it| it.request == op.request));
        found.any(|write| !self.holds(node, end.position, write))
    }

    /// Whether each of two writes was found by a get of the violation, or else had ended before one of those gets began.
    fn were_both_found(&self, ops: &[&Op], writes: [RequestId; 2]) -> bool {
        writes.into_iter().all(|write| {
            gets(ops).any(|get| {
                let found = self.found(get.request);
                // An empty answer stands for a delete whose tombstone was collected.
                let is_implied = found.is_empty() && self.op(write).kind == OpKind::Delete;
                is_implied
                    || found.iter().any(|version| version.request == write)
                    || ops.contains(&self.op(write)) && self.op(write).was_acknowledged_before(get.start_at)
            })
        })
    }

    /// Whether a message gave the deleted `put` to a node that did not have it.
    fn has_brought_back(&self, message: MessageId, put: &Op) -> bool {
        let message = self.recording.trace().message(message);
        let (node, arrived) = (message.envelope.to, message.fate.unwrap().position);
        !self.holds(node, arrived - 1, put) && self.holds(node, arrived, put)
    }

    fn was_brought_back_by(&self, node: NodeId, position: u64, put: &Op) -> bool {
        let trace = self.recording.trace();
        let What::Delivered(id) = trace.event(position).unwrap().what else { return false };
        trace.message(id).envelope.from == node && self.has_brought_back(id, put)
    }

    /// Whether a get found a version of the write that the node made after it had lost its disk, and that is not the first.
    fn second_version_was_found(&self, ops: &[&Op], node: NodeId, write: RequestId) -> bool {
        let (first, minted) = self.op(write).dot.unwrap();
        let mut acts = self.recording.trace().acts().filter(|(at, _)| (minted..self.shown).contains(at));
        let mut found = gets(ops).flat_map(|get| self.found(get.request));
        acts.any(|(at, _)| loses_disk(self.recording.setup(), self.act(at)) == Some(node))
            && found.any(|version| version.request == write && version.dot != first)
    }

    fn found(&self, get: RequestId) -> &[Arc<Version>] {
        crate::check::history::Get { op: self.op(get), end: self.end(get) }.versions()
    }

    /// Whether a node has a write in its store or in a hint.
    fn holds(&self, node: NodeId, position: u64, write: &Op) -> bool {
        let then = &self.recording.snapshot(position).nodes[node.index()];
        let hints = then.hints.of_key(&write.key).map(|(_, hint)| &hint.versions);
        let mut versions = hints.chain(then.store.get(&write.key)).flat_map(|copy| copy.versions());
        versions.any(|version| version.request == write.request)
    }
}

fn gets<'a>(ops: &[&'a Op]) -> impl Iterator<Item = &'a Op> {
    ops.iter().copied().filter(|op| op.kind == OpKind::Get)
}
