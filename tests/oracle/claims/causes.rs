//! For each cause that a report or a picture can name, a condition without which it made no difference.

use ringside_core::{Level, NodeId, Note};
use ringside_sim::check::{Removal, Staleness};
use ringside_sim::{Act, Claim, Op, Verdict};

use super::facts::{Facts, is_delete};

/// The kinds of cause that the stories must have.
pub(super) const COMMON: [&str; 12] = [
    "a later timestamp",
    "a collected tombstone",
    "a lost copy",
    "a hint as an ack",
    "a fallback",
    "small quorums",
    "a ring change",
    "no blocking read repair",
    "a grace period",
    "a restored value",
    "a wiped disk",
    "an unsynced write",
];

pub(super) struct Named {
    pub(super) kind: &'static str,
    pub(super) words: String,
    pub(super) has_mattered: bool,
}

/// The causes that are named for a run.
pub(super) fn named(facts: &Facts<'_>) -> Vec<Named> {
    let stale = facts.diagnoses().map(|(write, get, cause)| {
        let (kind, has_mattered) = of_stale_read(facts, write, get, cause);
        Named { kind, words: format!("{} missed {}: {cause:?}", get.id, write.id), has_mattered }
    });
    stale
        .chain(of_older_read(facts))
        .chain(of_resurrection(facts))
        .chain(of_restored_value(facts))
        .chain(of_lost_write(facts))
        .collect()
}

/// A request as its coordinator counted it.
struct Quorum {
    replicas: Vec<NodeId>,
    /// Each node that counted, with the replica for which it did.
    counted: Vec<(NodeId, NodeId)>,
}

impl Quorum {
    fn of(facts: &Facts<'_>, op: &Op) -> Self {
        let end = op.end.as_ref().expect("it has ended");
        let replicas = facts.run.trace().preference(op, end.position).unwrap_or(&end.replies).to_vec();
        let replica_of = |node: NodeId| {
            let stood_in = facts.notes().filter_map(|(at, note)| match note {
                Note::StandsIn { request, fallback, owner, .. }
                    if (*request, *fallback) == (op.request, node) =>
                {
                    (at <= end.position && !replicas.contains(&node)).then_some(*owner)
                }
                _ => None,
            });
            stood_in.last().unwrap_or(node)
        };
        Self { counted: end.replies.iter().map(|node| (*node, replica_of(*node))).collect(), replicas }
    }

    fn has(&self, node: NodeId) -> bool {
        self.counted.iter().any(|(counted, _)| *counted == node)
    }

    /// Whether it counted a response for a replica of the `other` request or, if that replica's range has moved, for a node that is
    /// a replica only of this request.
    fn counts_for(&self, replica: NodeId, other: &Self) -> bool {
        let has_moved = !self.replicas.contains(&replica);
        self.counted.iter().any(|(_, of)| *of == replica || has_moved && !other.replicas.contains(of))
    }

    /// Whether one of its fallbacks stood in where the other request counted too.
    fn has_fallback_in(&self, other: &Self) -> bool {
        self.counted.iter().any(|(node, replica)| node != replica && other.counts_for(*replica, self))
    }
}

fn of_stale_read(facts: &Facts<'_>, write: &Op, get: &Op, cause: Staleness) -> (&'static str, bool) {
    let (written, read) = (Quorum::of(facts, write), Quorum::of(facts, get));
    let had_it_before = |node: NodeId, position: u64| {
        let then = facts.stored(&facts.run.snapshot(position - 1), node);
        read.has(node)
            && then
                .into_iter()
                .any(|held| held == write || facts.supersedes(held, write) || facts.outranks(held, write))
    };
    let must_overlap = |of: &Quorum| written.counted.len() + read.counted.len() > of.replicas.len();
    let has_fallback = written.has_fallback_in(&read) || read.has_fallback_in(&written);
    let has_moved =
        written.replicas != read.replicas && (must_overlap(&written) || must_overlap(&read)) && !has_fallback;
    match cause {
        Staleness::Outranked { winner, .. } => {
            let winner = facts.run.trace().op(winner).expect("it is a request");
            let is_beaten = facts.returned(get).into_iter().any(|found| facts.outranks(found, write));
            let has_lost_at = |(node, _): &(NodeId, NodeId)| {
                !facts
                    .on_disk(&facts.run.snapshot(write.end.as_ref().map_or(0, |end| end.position)), *node)
                    .contains(&write)
            };
            (
                "a later timestamp",
                facts.outranks(winner, write) && (is_beaten || written.counted.iter().any(has_lost_at)),
            )
        }
        Staleness::Resurrected { node, position, .. }
        | Staleness::NotKept { node, loss: Some(Removal::Collected(position)), .. } => {
            ("a collected tombstone", had_it_before(node, position))
        }
        Staleness::NotKept {
            node,
            loss: Some(Removal::Wiped(position) | Removal::Reverted(position) | Removal::Dropped(position)),
            ..
        } => ("a lost copy", had_it_before(node, position)),
        Staleness::Merged | Staleness::NotKept { .. } => {
            ("a versioning rule", !facts.judgement(Claim::CausalSiblings).owed)
        }
        Staleness::NoHint => ("no hint", written.counted.is_empty() && write.hinted.is_empty()),
        Staleness::HintAck { holder, owner, .. } => {
            let is_any = facts.run.trace().level(facts.run.setup(), write) == Level::Any;
            ("a hint as an ack", is_any && written.counted == [(holder, owner)])
        }
        Staleness::Fallback { request, fallback, owner, .. } => {
            let (own, other) = if request == write.request { (&written, &read) } else { (&read, &written) };
            let is_shared = other.counts_for(owner, own) || other.has(fallback);
            ("a fallback", own.counted.contains(&(fallback, owner)) && is_shared)
        }
        Staleness::NoOverlap { .. } => {
            let is_apart = written.counted.iter().all(|(node, _)| !read.has(*node));
            ("small quorums", is_apart && !must_overlap(&written) && !must_overlap(&read))
        }
        Staleness::PendingOwner { node, .. } => {
            ("a pending owner", written.has(node) && !written.replicas.contains(&node))
        }
        Staleness::ChangedN { .. } => ("a new N", has_moved && written.replicas.len() != read.replicas.len()),
        Staleness::ChangedMembers { .. } => ("a ring change", has_moved),
    }
}

/// The requests that a violation names, if its explanation has these words.
fn explained_by<'a>(facts: &Facts<'a>, claim: Claim, words: &str) -> Option<(Vec<&'a Op>, String)> {
    let judged =
        Some(facts.judgement(claim)).filter(|it| it.verdict == Verdict::Broken && it.why.contains(words))?;
    let ops = facts.run.trace().ops().iter().filter(|op| judged.ops.contains(&op.id));
    Some((ops.collect(), judged.why.clone()))
}

/// Read repair mattered if, after the earlier get, a node that answered the later one still lacked the write.
fn of_older_read(facts: &Facts<'_>) -> Option<Named> {
    let (ops, words) = explained_by(facts, Claim::MonotonicReads, "without blocking read repair")?;
    let (writes, gets): (Vec<&Op>, Vec<&Op>) = ops.into_iter().partition(|op| op.kind.is_write());
    let then = facts.run.snapshot(gets[0].end.as_ref()?.position);
    let lacks = |node: &NodeId| !facts.stored(&then, *node).contains(&writes[0]);
    Some(Named {
        kind: "no blocking read repair",
        words,
        has_mattered: gets[1].end.as_ref()?.replies.iter().all(lacks),
    })
}

/// A grace period mattered if the deleted value was still on a disk when a tombstone was collected, or was on its way.
fn of_resurrection(facts: &Facts<'_>) -> Option<Named> {
    let (ops, words) = explained_by(facts, Claim::NoResurrection, "after a grace period")?;
    let put = ops.into_iter().find(|op| op.kind.is_write() && !is_delete(op))?;
    let mut collections = facts.notes().filter(|(_, note)| matches!(note, Note::Collected { .. }));
    let has_mattered = collections.any(|(at, _)| {
        let then = facts.run.snapshot(at);
        let mut sent = put.sent.iter().map(|id| facts.run.trace().message(*id));
        words.contains(&format!("collected at {}", then.at))
            && (then.nodes.iter().any(|node| facts.on_disk(&then, node.id).contains(&put))
                || sent.any(|message| message.fate.is_some_and(|fate| fate.position > at)))
    });
    Some(Named { kind: "a grace period", words, has_mattered })
}

/// An old snapshot mattered if it put the deleted value back on a disk that no longer had it.
fn of_restored_value(facts: &Facts<'_>) -> Option<Named> {
    let (ops, words) = explained_by(facts, Claim::NoResurrection, "restarted from an old snapshot")?;
    let put = ops.into_iter().find(|op| op.kind.is_write() && !is_delete(op))?;
    // Another excuse names the snapshot that lost the tombstone.
    words.contains("Its tombstone was collected").then_some(())?;
    let has_mattered = facts.acts().any(|(at, act)| {
        let Act::RestartOld(node) = act else { return false };
        [at - 1, at].map(|at| facts.stored(&facts.run.snapshot(at), *node).contains(&put)) == [false, true]
    });
    Some(Named { kind: "a restored value", words, has_mattered })
}

/// The excuses of `no-lost-writes`. A fault mattered if it took a copy of the write, or of one that supersedes it, off a disk.
fn of_lost_write(facts: &Facts<'_>) -> Vec<Named> {
    let Some((ops, words)) = explained_by(facts, Claim::NoLostWrites, " had reached ") else {
        return Vec::new();
    };
    let (write, setup) = (ops[0], facts.run.setup());
    let had_it_before = |node: NodeId, position: u64| {
        let kept = facts.on_disk(&facts.run.snapshot(position - 1), node);
        kept.into_iter().any(|held| held == write || facts.supersedes(held, write))
    };
    let mut all = Vec::new();
    let mut add = |kind, clause: String, has_mattered| {
        all.extend(words.contains(&clause).then(|| Named {
            kind,
            words: format!("{clause}, in: {words}"),
            has_mattered,
        }));
    };
    for (at, act) in facts.acts() {
        let (kind, node, what) = match act {
            Act::Wipe(node) => ("a wiped disk", *node, "lost its disk"),
            Act::RestartOld(node) => ("an old snapshot", *node, "restarted from an old snapshot"),
            Act::Crash(node) => ("an unsynced write", *node, "crashed before it was synced"),
            _ => continue,
        };
        let clause = format!("{}, which {what} at {}", setup.name(node), facts.run.trace().time_of(at));
        let forgot = format!("{clause}, and so may have lost its membership state");
        let has_changed =
            facts.notes().any(|(earlier, note)| earlier < at && matches!(note, Note::ChangeBegun { .. }));
        let ran_again = kind != "an unsynced write"
            || facts.acts().any(|(later, act)| later > at && *act == Act::Restart(node));
        add(kind, clause, words.contains(&forgot) || had_it_before(node, at));
        add("a forgotten ring", forgot, has_changed && ran_again);
    }
    for node in setup.nodes() {
        let (name, end) = (setup.name(node), facts.run.len() + 1);
        let has_had_it = || facts.acts().any(|(at, _)| had_it_before(node, at)) || had_it_before(node, end);
        for clause in ["whose removal began", "whose replacement began", "which left the ring"] {
            add("a former member", format!("{name}, {clause}"), words.contains(clause) && has_had_it());
        }
        let mut expiries = facts.run.trace().hints().iter().filter(|hint| hint.holder == node);
        let has_expired = expiries
            .any(|hint| had_it_before(node, hint.position) && !had_it_before(node, hint.position + 1));
        add("an expired hint", format!("{name}, where the hint"), has_expired);
    }
    if all.is_empty() {
        all.push(Named { kind: "an excuse without a condition", words, has_mattered: false });
    }
    all
}
