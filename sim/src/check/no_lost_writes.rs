//! `no-lost-writes`: some disk holds every acknowledged write, or a write that supersedes it. This is checked before each
//! write of the key, and at the end. Any disk counts, even that of a node that is down, and so does a hint. The disk of a
//! former member counts only while that node runs.

mod toll;

pub(super) use toll::has_lost_race;

use super::copies::Copies;
use super::history::{History, grouped};
use super::words::{content, dot, nodes, preloaded, quoted, were, who, without_hint};
use super::{Evidence, Finding, timestamps};
use crate::history::snapshot::{LostWrite, NodeSnapshot, NodeState, Snapshot, is_former_member};
use crate::history::trace::{Op, OpEnd};
use crate::model::claim::Claim;
use crate::support::plural::count;
use ringside_core::order::{by_number, inserted};
use ringside_core::version::Rules;
use ringside_core::{Key, NodeId, RequestId, Siblings};
use std::collections::{BTreeMap, BTreeSet};
use toll::Toll;

/// An acknowledged write that is lost.
pub(super) struct Lost<'a> {
    pub(super) op: &'a Op,
    pub(super) end: &'a OpEnd,
    /// A position at which no disk held the write.
    pub(super) position: u64,
    /// The simulator's record of the loss, if the loss was found during the run rather than in the final snapshot.
    pub(super) earlier: Option<&'a LostWrite>,
}

impl Lost<'_> {
    /// The versions of the write's key that were left on all disks when the write was found missing, merged.
    pub(super) fn remains(&self, snapshot: &Snapshot) -> Siblings {
        self.earlier.map_or_else(|| remains(snapshot, &self.op.key), |lost| lost.remains.clone())
    }
}

/// The versions of a key on all disks, merged.
pub(super) fn remains(snapshot: &Snapshot, key: &Key) -> Siblings {
    let mut merged = Siblings::new();
    for (.., versions) in snapshot.copies(key) {
        Rules::of(&snapshot.config).merge(&mut merged, versions);
    }
    merged
}

/// The writes of one key that are on some disk. A delete whose tombstone was collected counts, too.
pub(super) struct Kept<'a>(BTreeMap<RequestId, &'a Op>);

impl<'a> Kept<'a> {
    pub(super) fn of(history: &History<'a>, snapshot: &Snapshot, key: &Key) -> Self {
        let versions = snapshot.copies(key).flat_map(|(.., kept)| kept.versions());
        let writes =
            versions.filter_map(|version| history.writer(version)).chain(history.collected_deletes(key));
        Self(inserted(writes.map(|write| (write.request, write))))
    }

    /// Whether `write` is among them, or one that supersedes it.
    pub(super) fn covers(&self, history: &History<'_>, write: &Op) -> bool {
        self.0.contains_key(&write.request) || self.0.values().any(|kept| history.supersedes(kept, write))
    }
}

impl Snapshot {
    /// The copies of a key that count for `no-lost-writes`. Each is given as its node, the intended owner if the copy is a hint,
    /// and its versions.
    pub fn copies<'a>(
        &'a self,
        key: &'a Key,
    ) -> impl Iterator<Item = (NodeId, Option<NodeId>, &'a Siblings)> {
        self.nodes.iter().filter(|node| !is_abandoned(self, node)).flat_map(move |node| {
            let own = node.store.get(key).filter(|_| serves(node, key)).map(|kept| (node.id, None, kept));
            own.into_iter()
                .chain(node.hints.of_key(key).map(|(owner, hint)| (node.id, Some(owner), &hint.versions)))
        })
    }
}

pub(super) fn check<'a>(history: &History<'a>, evidence: Evidence<'a>) -> Finding {
    let acknowledged = history.acknowledged().count();
    if acknowledged == 0 {
        return Finding::not_applicable(
            Claim::NoLostWrites,
            "No put or delete has been acknowledged, so none can be lost.",
        );
    }
    let lost = lost(history, evidence.snapshot);
    if !lost.is_empty() {
        let copies = Copies::of(history, evidence, &lost);
        let toll = Toll::of(history, evidence.snapshot, &copies, lost);
        let lost = &toll.writes[0];
        let outranked = || timestamps::lost_to(history, lost.op, &lost.remains(evidence.snapshot));
        let unstored = || lost.op.is_acknowledged_by_nobody().then(|| without_hint(lost.op));
        // Blame timestamps first: a write that lost under last-write-wins would be gone even without a disk fault.
        return broken(history, evidence.snapshot, lost, toll.sentence())
            .excused(outranked().or_else(unstored).or_else(|| copies.excuse(lost.op)));
    }
    let (collected, kept): (Vec<_>, Vec<_>) =
        current_writes(history).into_iter().partition(|op| history.is_collected(op));
    let acknowledged = format!("{} {} acknowledged.", count(acknowledged, "write"), were(acknowledged));
    let kept = match (kept.len(), collected.len()) {
        (0, 0) => " All have been superseded, so none is still needed.".to_owned(),
        (0, _) => String::new(),
        (1, _) => " One has not been superseded, and it is still on at least one disk.".to_owned(),
        (more, _) => format!(" {more} have not been superseded, and each is still on at least one disk."),
    };
    let collected = match collected.len() {
        0 => String::new(),
        1 => " One was a delete whose tombstone has been collected: it is gone on purpose.".to_owned(),
        more => {
            format!(" {more} were deletes whose tombstones have been collected: they are gone on purpose.")
        }
    };
    Finding::holds(Claim::NoLostWrites, [acknowledged, kept, collected].concat())
}

/// The acknowledged writes that no other write supersedes.
fn current_writes<'a>(history: &History<'a>) -> Vec<&'a Op> {
    not_superseded(history, |_| true)
}

/// The acknowledged writes that no write supersedes, considering only the superseding writes that satisfy `counts`.
fn not_superseded<'a>(history: &History<'a>, counts: impl Fn(&Op) -> bool) -> Vec<&'a Op> {
    let of_key = |writes: Vec<&'a Op>| {
        let by = history.superseded_by(writes.iter().copied().filter(|op| counts(op)));
        writes.into_iter().filter(move |op| is_acknowledged(history, op) && !history.is_superseded(op, &by))
    };
    grouped(history.writes(), |op| &op.key).into_values().flat_map(of_key).collect()
}

fn is_acknowledged(history: &History<'_>, op: &Op) -> bool {
    history.successful_end(op).is_some()
}

/// The lost writes, in the order in which they were found missing.
pub(super) fn lost<'a>(history: &History<'a>, snapshot: &'a Snapshot) -> Vec<Lost<'a>> {
    lost_of(history, snapshot, None)
}

/// The lost writes, in the order in which they were found missing. If `only` names a key, `history` must contain only the writes
/// of that key.
pub(super) fn lost_of<'a>(
    history: &History<'a>,
    snapshot: &'a Snapshot,
    only: Option<&Key>,
) -> Vec<Lost<'a>> {
    let stored = stored(snapshot, only);
    let is_kept = |op: &Op| stored.contains(&op.request) || history.is_collected(op);
    // An unacknowledged write may replace an earlier write only as long as the unacknowledged write is itself on some disk.
    let required = not_superseded(history, |op| is_kept(op) || is_acknowledged(history, op));
    let at_the_end = required.into_iter().filter(|op| !is_kept(op)).map(|op| (op, history.position, None));
    let earlier = snapshot
        .lost_writes
        .all()
        .iter()
        .rev()
        .filter_map(|lost| Some((history.trace.op(lost.request)?, lost.position, Some(lost))))
        .filter(|(op, ..)| only.is_none_or(|key| op.key == *key));
    let mut known = BTreeSet::new();
    let mut all = Vec::new();
    for (op, position, earlier) in earlier.chain(at_the_end).filter(|(op, ..)| known.insert(op.request)) {
        all.extend(history.end(op).map(|end| Lost { op, end, position, earlier }));
    }
    by_number(&mut all, |lost| lost.end.position);
    by_number(&mut all, |lost| lost.position);
    all
}

/// Whether this node's disk is lost to the cluster: the node is down, and has left, or was removed or replaced.
pub(super) fn is_abandoned(snapshot: &Snapshot, node: &NodeSnapshot) -> bool {
    node.is_retired || node.mind.is_none() && is_former_member(&snapshot.plan, node.id)
}

/// Whether a node's stored copy of `key` counts as a surviving copy. The copy of a node that has left the ring counts only while
/// the node still has to hand it over.
pub(super) fn serves(node: &NodeSnapshot, key: &Key) -> bool {
    node.state != NodeState::Left || node.owed.has(key)
}

/// The requests whose writes are on some disk, as data or as a hint. If `only` names a key, other keys are ignored.
fn stored(snapshot: &Snapshot, only: Option<&Key>) -> BTreeSet<RequestId> {
    let mut stored = BTreeSet::new();
    let mut add = |kept: &Siblings| stored.extend(kept.versions().iter().map(|version| version.request));
    if let Some(key) = only {
        snapshot.copies(key).for_each(|(.., kept)| add(kept));
        return stored;
    }
    for node in snapshot.nodes.iter().filter(|node| !is_abandoned(snapshot, node)) {
        node.store.iter().filter(|(key, _)| serves(node, key)).for_each(|(_, kept)| add(kept));
        node.hints.iter().for_each(|(_, _, hint)| add(&hint.versions));
    }
    stored
}

fn broken(history: &History<'_>, snapshot: &Snapshot, lost: &Lost<'_>, count: Option<String>) -> Finding {
    let Lost { op, end, .. } = *lost;
    let when = if lost.earlier.is_some() {
        format!(
            "At {}, when the key was written again, no disk held it",
            history.trace.time_of(lost.position + 1)
        )
    } else {
        format!("At {} no disk in the cluster holds it", snapshot.at)
    };
    let wrote = preloaded(op).unwrap_or_else(|| {
        let by = if end.replies.is_empty() {
            "without any replica".to_owned()
        } else {
            format!("by {}", nodes(history.setup, &end.replies))
        };
        format!(
            "{} wrote {} to {}{}, acknowledged at {} {by}",
            who(history.setup, op),
            content(op),
            quoted(op.key.as_str()),
            op.dot.map_or_else(String::new, |(name, _)| format!(" as {}", dot(history.setup, name))),
            end.at,
        )
    });
    let count = count.map(|count| count + " For example, ").unwrap_or_default();
    let why = format!("{count}{wrote}. {when}, or a write that supersedes it.");
    Finding::broken(Claim::NoLostWrites, &[op], end.replies.to_vec(), why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::history::trace::HintFact;
    use crate::model::claim::Verdict;
    use ringside_core::{Key, Note};

    #[test]
    fn one_copy_on_any_disk_is_enough() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.stores("C", &["w1"]);
        story.down("C");
        let checked = story.checked(Claim::NoLostWrites);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true), "{}", checked.why);
        assert!(checked.why.starts_with("1 write was acknowledged. One has not"), "{}", checked.why);
    }

    #[test]
    fn a_hint_is_a_copy_until_it_expires() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.keeps_writes("D", "A", &["w1"]);
        assert_eq!(story.checked(Claim::NoLostWrites).verdict, Verdict::Holds);
        let mut story = Story::new();
        story.put("w1", "alice", "D", "milk").at(1, 3).ok();
        let (owner, key) = (story.node("A"), Key::new("cart"));
        story.notes(1, Note::HintStored { request: Some(RequestId(0)), owner, key, superseded: false });
        story.hint(4, "D", "A", HintFact::Expired);
        let checked = story.checked(Claim::NoLostWrites);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false), "{}", checked.why);
        let told = "Here, w1 had reached D, where the hint for \"cart\" that it kept for A has expired.";
        assert!(checked.why.ends_with(told), "{}", checked.why);
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.hint(4, "D", "A", HintFact::Expired);
        assert!(story.checked(Claim::NoLostWrites).owed, "it had never been on D");
    }

    #[test]
    fn a_tombstone_that_was_collected_is_said_to_be_on_no_disk() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 2).ok();
        story.delete("d1", "alice", "A").sees(&["w1"]).at(3, 4).ok();
        assert_eq!(story.checked(Claim::NoLostWrites).ops, ["d1"]);
        story.notes(5, Note::Collected { key: Key::new("cart"), versions: story.siblings(&["d1"]) });
        let checked = story.checked(Claim::NoLostWrites);
        assert_eq!(checked.verdict, Verdict::Holds);
        let told = "2 writes were acknowledged. One was a delete whose tombstone has been collected: it is gone on purpose.";
        assert_eq!(checked.why, told);
    }

    #[test]
    fn an_acknowledged_write_without_a_copy_is_lost() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").at(4, 5).ok();
        story.stores("A", &["w1"]);
        let checked = story.checked(Claim::NoLostWrites);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, true));
        assert_eq!(checked.ops, ["w2"]);
        assert!(
            checked.why.starts_with(
                "w2 (bob, through A) wrote \"eggs\" to \"cart\" as A:2, acknowledged at 5 ms by A"
            ),
            "{}",
            checked.why
        );
    }

    #[test]
    fn a_clock_that_covers_a_write_is_no_copy_of_it() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").at(4, 5).ok();
        story.stores("A", &["w2"]);
        assert_eq!(story.checked(Claim::NoLostWrites).ops, ["w1"]);
    }

    #[test]
    fn a_write_may_go_even_if_what_superseded_it_was_never_acknowledged() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").sees(&["w1"]).at(4, 5).unknown();
        story.stores("A", &["w2"]);
        assert_eq!(story.checked(Claim::NoLostWrites).verdict, Verdict::Holds);
    }

    #[test]
    fn a_write_that_timed_out_and_survives_nowhere_excuses_no_loss() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").sees(&["w1"]).at(4, 5).unknown();
        assert_eq!(story.checked(Claim::NoLostWrites).ops, ["w1"]);
    }

    #[test]
    fn without_an_acknowledged_write_there_is_nothing_to_lose() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).unknown();
        assert_eq!(story.checked(Claim::NoLostWrites).verdict, Verdict::NotApplicable);
    }
}
