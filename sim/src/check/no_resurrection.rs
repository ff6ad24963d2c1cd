//! `no-resurrection`: deleted data does not come back. A put that an acknowledged delete supersedes violates the property in three
//! cases: an owner gains the put, or a get returns it, after some owner has collected the tombstone; the put outlives the last copy
//! of the tombstone, and reaches a client or a replica; or the put is written a second time, as a version that the tombstone does
//! not cover. The tombstone of a later delete stands for the one that it has replaced.
//!
//! The tombstone itself may come back, from a node that wrote it and missed the end of its collection. That is not a violation,
//! since no deleted data comes back.
//!
//! A replica *gains* a write when it merges a write that it did not have (or had forgotten), and that none of its writes had seen.
//! A node also gains a write that is on its disk when it becomes a member. A replica that never received the delete and still has
//! the old value gains nothing.

mod causes;

pub(super) use causes::unsafe_collection;

use super::copies::Copies;
use super::history::{History, collections, grouped};
use super::reached::{DiskTracker, Gain};
use super::reason::Reason;
use super::repeated::{Repeated, repeated_write};
use super::settings::configs;
use super::threats::unsafe_move;
use super::words::{quoted, were, who, written};
use super::{Evidence, Finding, no_lost_writes};
use crate::history::staleness::Misorder;
use crate::history::trace::{Op, OpKind};
use crate::model::claim::Claim;
use crate::model::references::OpOutcome;
use crate::support::plural::count;
use causes::{answered_by_outsider, has_grace_period, reason, restored};
use ringside_core::{Key, NodeId, RequestId};
use std::collections::BTreeMap;

/// By key, each garbage collection of a tombstone: its position, and the delete that wrote the tombstone.
type Collected<'a> = BTreeMap<&'a Key, Vec<(u64, &'a Op)>>;

/// An occasion on which a write showed up: a replica gained it, or a get returned it.
#[derive(Clone, Copy)]
struct Appearance<'a> {
    write: RequestId,
    /// The position at which the get began or the replica gained the write. The appearance is a violation only if the delete was
    /// acknowledged before this position.
    began: u64,
    /// The position at which the get ended or the replica gained the write.
    position: u64,
    /// The replica, or the node that the get was sent to.
    node: NodeId,
    get: Option<&'a Op>,
}

pub(super) fn check<'a>(history: &History<'a>, evidence: Evidence<'a>) -> Finding {
    let deleted = history.acknowledged().filter(|(op, _)| op.kind == OpKind::Delete).count();
    if deleted == 0 {
        return Finding::not_applicable(
            Claim::NoResurrection,
            "No delete has been acknowledged, so nothing can come back.",
        );
    }
    let collected = collected(evidence);
    let collections: usize = collected.values().map(Vec::len).sum();
    if collections > 0 {
        let tracker = DiskTracker::of(evidence);
        let mut puts = tracker.gains.iter().filter(|gain| gain.op.kind != OpKind::Delete);
        let resurrection =
            puts.find_map(|gain| Some((gain, collected_delete_of(history, &collected, gain)?)));
        if let Some((gain, (at, delete))) = resurrection {
            let reason = reason(evidence, gain, at);
            return broken(history, evidence, gain, delete).occurred_at(gain.position, reason);
        }
    }
    let found = after_a_lost_delete(history, evidence).or_else(|| written_again(history, evidence));
    if let Some(finding) = found.or_else(|| read_after_collection(history, evidence, &collected)) {
        return finding;
    }
    let why = match collections {
        0 => "no tombstone has been collected yet.".to_owned(),
        _ => format!(
            "{} {} collected, and no deleted data came back.",
            count(collections, "tombstone"),
            were(collections)
        ),
    };
    let why = format!("{} {} acknowledged; {why}", count(deleted, "delete"), were(deleted));
    let has_timed_out = |op: &Op| {
        op.kind != OpKind::Delete && history.end(op).is_some_and(|end| end.outcome == OpOutcome::Unknown)
    };
    if collections > 0 && history.is_last_write_wins() && history.writes().any(has_timed_out) {
        let limit =
            "A put that timed out is concurrent with a delete that had not seen it, and may have come back.";
        return Finding::holds(Claim::NoResurrection, format!("{why} {limit}"));
    }
    Finding::holds(Claim::NoResurrection, why)
}

/// Reports a violation if a deleted value outlived the last copy of its tombstone, and a get returned the value or a replica
/// gained it after the delete.
fn after_a_lost_delete<'a>(history: &History<'a>, evidence: Evidence<'a>) -> Option<Finding> {
    let mut lost = no_lost_writes::lost(history, evidence.snapshot);
    lost.retain(|lost| lost.op.kind == OpKind::Delete);
    if lost.is_empty() {
        return None;
    }
    let appearances = appearances(history, evidence);
    let (delete, put, Appearance { position, node, get, .. }) = lost.iter().find_map(|delete| {
        let remains = delete.remains(evidence.snapshot);
        let deleted = history.superseded_by(std::iter::once(delete.op));
        let puts = remains.versions().iter().filter_map(|version| history.writer(version));
        puts.filter(|op| op.kind != OpKind::Delete && history.is_superseded(op, &deleted)).find_map(|put| {
            let of_put = appearances.get(&put.request)?;
            let last = of_put.iter().rfind(|appearance| delete.end.position < appearance.began)?;
            Some((delete.op, put, *last))
        })
    })?;
    let why = format!(
        "{} deleted {}, which superseded {}. No copy of its tombstone is left, and at {} {} {}: deleted data came back.",
        who(history.setup, delete),
        quoted(delete.key.as_str()),
        written(put),
        evidence.trace.time_of(position),
        get.map_or_else(|| format!("{} got", history.setup.name(node)), |get| format!("{} returned", get.id)),
        written(put),
    );
    let configs = configs(evidence.setup, evidence.trace, evidence.position);
    let rule = || super::reason::rule(history, &delete.key, evidence.position)?.clause(history);
    let excuse = Copies::of(history, evidence, &lost).excuse(delete);
    let excuse = excuse
        .or_else(|| repeated_write(evidence, Some(&delete.key)).filter(|_| history.is_last_write_wins()));
    let excuse = excuse.or_else(|| Some(Misorder::of(history, delete, put)?.clause(history, delete, put)));
    let excuse = excuse.or_else(rule).or_else(|| unsafe_move(evidence, &configs));
    let ops: Vec<&Op> = [put, delete].into_iter().chain(get).collect();
    Some(Finding::broken(Claim::NoResurrection, &ops, vec![node], why).excused(excuse))
}

/// Every appearance of each write: first the replicas that gained the write, then the gets that returned it.
fn appearances<'a>(
    history: &History<'a>,
    evidence: Evidence<'a>,
) -> BTreeMap<RequestId, Vec<Appearance<'a>>> {
    let gained = DiskTracker::of(evidence).gains.into_iter().map(|gain| Appearance {
        write: gain.op.request,
        began: gain.position,
        position: gain.position,
        node: gain.node,
        get: None,
    });
    let returned = history.gets().flat_map(|get| {
        history.returned(get).map(move |op| Appearance {
            write: op.request,
            began: get.op.start_at,
            position: get.end.position,
            node: get.op.via,
            get: Some(get.op),
        })
    });
    grouped(gained.chain(returned), |appearance| appearance.write)
}

/// Reports a violation if a deleted value was written a second time, because its forwarded request arrived again. Last-write-wins
/// is skipped: there the second version displaces the tombstone, which makes it a case for `after_a_lost_delete`.
fn written_again<'a>(history: &History<'a>, evidence: Evidence<'a>) -> Option<Finding> {
    let mut puts =
        Repeated::all(evidence).filter(|put| put.op.kind != OpKind::Delete && !history.is_last_write_wins());
    puts.find_map(|put| {
        let (delete, _) = history.acknowledged().find(|(op, _)| {
            op.kind == OpKind::Delete && op.key == put.op.key && put.escapes(evidence.trace, &op.saw)
        })?;
        let why = format!(
            "{} deleted {} and had seen {}. At {} {} wrote that again, as a version that the tombstone does not cover: deleted data came back.",
            who(history.setup, delete),
            quoted(delete.key.as_str()),
            written(put.op),
            evidence.trace.time_of(put.position),
            history.setup.name(put.node),
        );
        let finding = Finding::broken(Claim::NoResurrection, &[put.op, delete], vec![put.node], why);
        Some(finding.excused(put.excuse(evidence)))
    })
}

/// Which tombstones were collected, and when.
fn collected(evidence: Evidence<'_>) -> Collected<'_> {
    let mut collected = Collected::new();
    for (position, key, versions) in collections(evidence) {
        for op in versions.versions().iter().filter_map(|version| evidence.trace.op(version.request)) {
            collected.entry(key).or_default().push((position, op));
        }
    }
    collected
}

/// Each delete of a key that was acknowledged before the position `began`, and whose tombstone was collected before `ended`, with
/// the position of that collection.
fn gone<'a>(
    history: &History<'a>,
    collected: &Collected<'a>,
    key: &Key,
    [began, ended]: [u64; 2],
) -> Vec<(u64, &'a Op)> {
    let is_acknowledged = |op: &Op| op.kind == OpKind::Delete && op.was_acknowledged_before(began);
    let collections = collected.get(key).into_iter().flatten().filter(|(position, _)| *position < ended);
    let mut all = Vec::new();
    for (position, tombstone) in collections.copied() {
        if is_acknowledged(tombstone) {
            all.push((position, tombstone));
        } else {
            let earlier = history.writes().filter(|op| op.key == *key && is_acknowledged(op));
            all.extend(earlier.filter(|op| history.replaces(tombstone, op)).map(|op| (position, op)));
        }
    }
    all
}

/// If the write that a replica gained had been deleted, and the tombstone collected before the gain: the position of that
/// collection, and the delete.
fn collected_delete_of<'a>(
    history: &History<'a>,
    collected: &Collected<'a>,
    gain: &Gain<'_>,
) -> Option<(u64, &'a Op)> {
    let supersedes = |delete: &Op| {
        // A repeated write is not the version that the delete superseded; `written_again` checks repeated writes.
        let is_original = gain.op.write == Some(gain.write);
        // Under last-write-wins, a replica that still has the tombstone or a later write discards the gained write.
        let takes_effect = is_original && !gain.is_outdated;
        delete.saw.contains(gain.write) || (takes_effect && history.supersedes(delete, gain.op))
    };
    gone(history, collected, gain.key, [gain.position + 1, gain.position])
        .into_iter()
        .find(|(_, op)| supersedes(op))
}

/// Reports a violation if a get returned a deleted value after its tombstone had been collected.
fn read_after_collection<'a>(
    history: &History<'a>,
    evidence: Evidence<'a>,
    collected: &Collected<'a>,
) -> Option<Finding> {
    history.gets().filter(|get| !get.versions().is_empty()).find_map(|get| {
        let deletes = gone(history, collected, &get.op.key, [get.op.start_at, get.end.position]);
        let (at, delete, put) = deletes.into_iter().find_map(|(at, delete)| {
            let mut puts = history.returned(get).filter(|op| op.kind != OpKind::Delete);
            Some((at, delete, puts.find(|put| history.supersedes(delete, put))?))
        })?;
        let why = format!(
            "{} deleted {}, which superseded {}. Its tombstone was collected, and at {} {} returned {}: deleted data came back.",
            who(history.setup, delete),
            quoted(delete.key.as_str()),
            written(put),
            get.end.at,
            get.op.id,
            written(put),
        );
        let finding = Finding::broken(Claim::NoResurrection, &[put, delete, get.op], get.end.replies.to_vec(), why);
        Some(if has_grace_period(evidence, at) {
            let restored = restored(evidence, put, &get.end.replies, get.end.position);
            finding.occurred_at(get.end.position, restored.or(Some(Reason::Grace { position: at })))
        } else {
            finding.excused(answered_by_outsider(evidence, get))
        })
    })
}

fn broken(history: &History<'_>, evidence: Evidence<'_>, gain: &Gain<'_>, delete: &Op) -> Finding {
    let name = history.setup.name(gain.node);
    let relation = if delete.saw.contains(gain.write) { " and had seen" } else { ", which superseded" };
    let why = format!(
        "{} deleted {}{relation} {}. Its tombstone was collected, and at {} {name} got {} again: deleted data came back.",
        who(history.setup, delete),
        quoted(gain.key.as_str()),
        written(gain.op),
        evidence.trace.time_of(gain.position),
        written(gain.op),
    );
    Finding::broken(Claim::NoResurrection, &[gain.op, delete], vec![gain.node], why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::claim::Verdict;
    use crate::model::scenario::Scenario;
    use crate::recording::Recording;

    fn run(tombstones: &str, more: &str) -> crate::check::Judgement {
        let text = format!(
            "ringside = 1\n[cluster]\nnodes = 3\nw = 1\nr = 1\nread_repair = \"off\"\nquorum = \"strict\"\n\
             hinted_handoff = false\nanti_entropy = \"off\"\ngossip = \"off\"\ntombstones = \"{tombstones}\"\n\
             [[step]]\nat = \"1ms\"\nput = {{ id = \"w1\", key = \"cart\", value = \"milk\", via = \"A\" }}\n{more}\
             [[step]]\nat = \"30s\"\nnote = true\n"
        );
        let mut recording = Recording::new(Scenario::parse(&text).unwrap());
        recording.run_to_end();
        let checked = recording.judge(recording.len());
        checked.into_iter().find(|checked| checked.claim == Claim::NoResurrection).unwrap()
    }

    const DELETE: &str = "[[step]]\nat = \"2s\"\ndelete = { id = \"d1\", key = \"cart\", via = \"A\" }\n";
    const AWAY: &str = "[[step]]\nat = \"1s\"\ncrash = \"C\"\n";
    const BACK: &str = "[[step]]\nat = \"20s\"\nrestart = \"C\"\n[[step]]\nat = \"21s\"\nrepair = \"C\"\n";

    #[test]
    fn without_a_delete_there_is_nothing_to_check_and_kept_tombstones_hold() {
        assert_eq!(run("keep", "").verdict, Verdict::NotApplicable);
        let checked = run("keep", &[AWAY, DELETE, BACK].concat());
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true));
        assert_eq!(checked.why, "1 delete was acknowledged; no tombstone has been collected yet.");
    }

    #[test]
    fn a_replica_that_was_away_for_longer_than_the_grace_period_brings_the_old_value_back() {
        let checked = run("5s", &[AWAY, DELETE, BACK].concat());
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false), "{}", checked.why);
        assert_eq!((checked.ops.join(" "), checked.nodes.len()), ("w1 d1".to_owned(), 1));
        let checked = run("50s", &[AWAY, DELETE, BACK].concat());
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, false), "{}", checked.why);
    }

    #[test]
    fn once_all_replicas_have_confirmed_nothing_comes_back() {
        let checked = run("all-replicas", &[AWAY, DELETE, BACK].concat());
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true), "{}", checked.why);
        let checked = run("all-replicas", DELETE);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true), "{}", checked.why);
        assert!(checked.why.contains("3 tombstones were collected"), "{}", checked.why);
    }

    #[test]
    fn a_message_older_than_the_collection_voids_the_guarantee() {
        let late = "[[step]]\nat = \"0s\"\nduplicate = { kind = \"write\", to = \"C\" }\n\
                    [[step]]\nat = \"10s\"\nreplay = { kind = \"write\", to = \"C\", count = 2 }\n";
        let checked = run("all-replicas", &[late, DELETE].concat());
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false), "{}", checked.why);
    }
}
