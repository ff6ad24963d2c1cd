//! `causal-siblings`: of the writes that reached it, a replica keeps exactly those that no other of them had seen.
//!
//! The messages that a replica merged show which writes reached it (see `reached`), and the simulator's own record shows what each
//! write had seen. So the check does not trust the version vectors or the merge that it tests. If a node started on a disk of
//! unknown content, the versions that it keeps count as having reached it. Once some node has collected a tombstone, any replica
//! may lose that tombstone: the next write by a node that has forgotten the tombstone replaces it. A replica may
//! also discard a late write that such a tombstone had deleted.

use super::history::History;
use super::reached::{Collected, DiskTracker, Reached};
use super::repeated::Repeated;
use super::threats::Run;
use super::words::{content, quoted, written};
use super::{Evidence, Finding, timestamps};
use crate::history::causality::{WriteId, Writes};
use crate::history::trace::Op;
use crate::model::claim::Claim;
use crate::support::plural::count;
use ringside_core::{Key, NodeId, Siblings, Version};
use std::sync::Arc;

pub(super) fn check(history: &History<'_>, evidence: Evidence<'_>) -> Finding {
    let mut tracker = DiskTracker::of(evidence);
    let repeated: Vec<Repeated<'_>> = Repeated::all(evidence).collect();
    let mut checked = 0;
    let mut excused = None;
    for node in &evidence.snapshot.nodes {
        let mut keys: Vec<&Key> = node.store.iter().map(|(key, _)| key).collect();
        let disk = tracker.disks.remove(&node.id).unwrap_or_default();
        keys.extend(disk.keys.keys().copied().filter(|key| node.store.get(key).is_none()));
        for key in keys {
            let kept = node.store.get(key).map_or(&[][..], Siblings::versions);
            let mut reached = disk.keys.get(key).cloned().unwrap_or_default();
            if disk.unsure || reached.unsure {
                for version in kept {
                    reached.add(evidence, version);
                }
            }
            checked += 1;
            if let Some(broken) = differs(
                history,
                evidence,
                (node.id, key),
                (&reached, tracker.collected.get(key).unwrap_or(&Collected::default())),
                kept,
            ) {
                // Under last-write-wins, the write that the replica kept instead may have won by a wrong clock.
                let lost = broken
                    .ops
                    .first()
                    .and_then(|id| evidence.trace.op_named(id))
                    .filter(|_| history.is_last_write_wins());
                if let Some(why) = lost
                    .zip(node.store.get(key))
                    .and_then(|(lost, kept)| timestamps::lost_to(history, lost, kept))
                {
                    return broken.excused(Some(why));
                }
                // An unsafely collected tombstone can explain a violation only on the tombstone's own key.
                let forgotten = tracker.collected.contains_key(key);
                if !forgotten || Run::new(history, evidence).excuse(Claim::NoResurrection, None).is_none() {
                    return broken;
                }
                let key = quoted(key.as_str());
                let why =
                    format!("a tombstone of {key} was collected, and what it had deleted may come back");
                excused.get_or_insert(broken.excused(Some(why)));
            }
            let is_kept = |again: &&Repeated<'_>| {
                again.op.key == *key
                    && kept.iter().any(|version| evidence.trace.write_of(version) == Some(again.write))
            };
            for again in
                repeated.iter().filter(is_kept).filter(|again| again.escapes(evidence.trace, &reached.seen))
            {
                let broken = superseded_repeat(evidence, node.id, again);
                if broken.excuse.is_none() {
                    return broken;
                }
                excused.get_or_insert(broken);
            }
        }
    }
    if let Some(excused) = excused {
        return excused;
    }
    if checked == 0 {
        return Finding::not_applicable(Claim::CausalSiblings, "No replica keeps a write, and none should.");
    }
    let why = format!(
        "Checked {}: each keeps exactly the writes that no other write there had seen.",
        count(checked, "key replica")
    );
    Finding::holds(Claim::CausalSiblings, why)
}

/// Compares the versions that a replica keeps (`kept`) with those that it should keep, given the writes that reached it. Returns
/// the violation if they differ. A tombstone in `collected` may be missing.
fn differs(
    history: &History<'_>,
    evidence: Evidence<'_>,
    (node, key): (NodeId, &Key),
    (reached, collected): (&Reached, &Collected),
    kept: &[Arc<Version>],
) -> Option<Finding> {
    let mut keeps = Writes::new();
    for version in kept {
        match evidence.trace.write_of(version) {
            Some(write) => keeps.insert(write),
            None => return Some(unknown_version(history, node, key)),
        }
    }
    let mut arrived = reached.discarded.minus(&collected.deleted);
    arrived.join(&reached.writes);
    let should = arrived.minus(&reached.seen).minus(&reached.seen_by_discarded);
    let missing = should.minus(&keeps).minus(&collected.deletes).first();
    let extra = keeps.minus(&should).first();
    let op = |write: WriteId| writer(evidence, key, write);
    let at = format!("at {} {}", evidence.snapshot.at, history.setup.name(node));
    let (mut ops, why) = match (missing.and_then(op), extra.and_then(op)) {
        (Some(lost), _) => {
            let why = format!(
                "{} wrote {} to {}. It reached {}, and no other write there had seen it. Yet {at} does not keep it.",
                lost.id,
                content(lost),
                quoted(key.as_str()),
                history.setup.name(node)
            );
            (vec![lost], why)
        }
        (None, Some(surplus)) => {
            let by = history.writes().find(|op| {
                let here = history
                    .write(op)
                    .is_some_and(|write| reached.writes.contains(write) || reached.discarded.contains(write));
                op.key == *key && here && surplus.write.is_some_and(|seen| op.saw.contains(seen))
            });
            let because = by.map_or_else(
                || "which it never received".to_owned(),
                |by| format!("though it also received {}, which had seen it", by.id),
            );
            let why = format!("For {}, {at} keeps {}, {because}.", quoted(key.as_str()), written(surplus));
            (std::iter::once(surplus).chain(by).collect(), why)
        }
        (None, None) if missing.is_some() || extra.is_some() => {
            return Some(unknown_version(history, node, key));
        }
        (None, None) => return None,
    };
    ops.dedup_by_key(|op| op.request);
    Some(Finding::broken(Claim::CausalSiblings, &ops, vec![node], why))
}

/// The violation that a replica keeps a second version of one request, although it received a write that had seen another version
/// of that request.
fn superseded_repeat(evidence: Evidence<'_>, node: NodeId, again: &Repeated<'_>) -> Finding {
    let why = format!(
        "For {}, at {} {} keeps a second version of {}, though it also received a write that had seen it.",
        quoted(again.op.key.as_str()),
        evidence.snapshot.at,
        evidence.setup.name(node),
        written(again.op)
    );
    Finding::broken(Claim::CausalSiblings, &[again.op], vec![node], why).excused(again.excuse(evidence))
}

fn unknown_version(history: &History<'_>, node: NodeId, key: &Key) -> Finding {
    let name = history.setup.name(node);
    let key = quoted(key.as_str());
    let why = format!("{name} keeps a version of {key} that no put or delete wrote.");
    Finding::broken(Claim::CausalSiblings, &[], vec![node], why)
}

/// The operation that made a write of a key.
fn writer<'a>(evidence: Evidence<'a>, key: &Key, write: WriteId) -> Option<&'a Op> {
    let first = || evidence.trace.ops().iter().find(|op| op.key == *key && op.write == Some(write));
    let again = || {
        let mut again = evidence.trace.repeated_writes().iter().filter(|(_, id)| **id == write);
        again.find_map(|((request, _), _)| evidence.trace.op(*request).filter(|op| op.key == *key))
    };
    first().or_else(again)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::model::act::Act;
    use crate::model::claim::Verdict;
    use ringside_core::{Config, Note, Span, Tombstones};

    fn checked(story: &Story) -> crate::check::Judgement {
        story.checked(Claim::CausalSiblings)
    }

    #[test]
    fn a_replica_keeps_what_nobody_has_seen() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").at(4, 6).ok();
        story.put("w3", "carol", "A", "milk and tea").sees(&["w1"]).at(7, 8).ok();
        story.stores("A", &["w2", "w3"]);
        let checked = checked(&story);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true), "{}", checked.why);
    }

    #[test]
    fn one_that_drops_what_nobody_has_seen_loses_a_sibling() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").at(4, 6).ok();
        story.stores("A", &["w2"]);
        let checked = checked(&story);
        assert_eq!((checked.verdict, checked.ops), (Verdict::Broken, vec!["w1".to_owned()]));
        assert!(checked.why.starts_with("w1 wrote \"milk\" to \"cart\". It reached A"), "{}", checked.why);
    }

    #[test]
    fn one_that_keeps_what_another_has_seen_keeps_a_zombie() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").sees(&["w1"]).at(4, 6).ok();
        story.stores("A", &["w1"]);
        assert_eq!(checked(&story).ops, ["w2"], "it lacks the newer one");
        story.stores_all("A", &["w1", "w2"]);
        let checked = checked(&story);
        assert_eq!(checked.ops, ["w1", "w2"]);
        assert!(
            checked.why.starts_with(
                "For \"cart\", at 6 ms A keeps w1's \"milk\", though it also received w2, which had seen it."
            ),
            "{}",
            checked.why
        );
    }

    #[test]
    fn what_no_message_brought_is_not_there_by_right() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.stores("A", &["w1"]);
        story.stores("B", &["w1"]);
        let checked = checked(&story);
        assert!(checked.why.contains("B keeps w1's \"milk\", which it never received."), "{}", checked.why);
    }

    #[test]
    fn what_was_collected_excuses_its_own_key_alone() {
        let collected = |of: &str| {
            let mut story = Story::new();
            let grace = Tombstones::Grace(Span::from_secs(1));
            story.config(Config { tombstones: grace, ..Config::bare() });
            story.put("w1", "alice", "A", "milk").at(1, 3).ok();
            story.put("w2", "bob", "A", "eggs").at(4, 6).ok();
            story.notes(7, Note::Collected { key: Key::new(of), versions: Siblings::new() });
            story.stores("B", &["w1"]);
            checked(&story)
        };
        let other = collected("list");
        assert_eq!((other.verdict, other.owed), (Verdict::Broken, true), "{}", other.why);
        let own = collected("cart");
        assert_eq!((own.verdict, own.owed), (Verdict::Broken, false), "{}", own.why);
        assert!(
            own.why.contains("It is not guaranteed here: a tombstone of \"cart\" was collected"),
            "{}",
            own.why
        );
    }

    #[test]
    fn a_disk_that_is_lost_is_forgotten() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        let node = story.node("A");
        story.act(4, Act::Wipe(node));
        let checked = checked(&story);
        assert_eq!(checked.verdict, Verdict::NotApplicable);
        assert_eq!(checked.why, "No replica keeps a write, and none should.");
    }

    #[test]
    fn without_a_write_there_is_nothing_to_keep() {
        let mut story = Story::new();
        story.get("r1", "alice", "A").at(1, 3).returns(&[]);
        assert_eq!(checked(&story).verdict, Verdict::NotApplicable);
    }
}
