//! `convergence`: when a run is over, the replicas that are up and not cut off from each other agree on every key.
//!
//! Two replicas agree if they hold the same concurrent versions and know of the same writes: then a merge would change neither.
//! A replica that has purged a tombstone after its grace period agrees with one that still holds it. There is no verdict before
//! the end of the run, since writes take time to propagate.

mod guarantee;

pub(super) use guarantee::{hindered_anti_entropy, hindered_gossip};

use super::Finding;
use super::history::History;
use super::noted::noted;
use super::words::{quoted, written};
use crate::history::snapshot::Snapshot;
use crate::history::trace::Op;
use crate::model::claim::Claim;
use crate::support::lists::list;
use crate::support::plural::count;
use ringside_core::{Dot, Key, NodeId, Note, Siblings, Tombstones, Version};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub(super) fn check(history: &History<'_>, snapshot: &Snapshot) -> Finding {
    if !snapshot.over {
        return Finding::not_applicable(
            Claim::Convergence,
            "The run is not over, so replicas may still differ.",
        );
    }
    let mut keys = BTreeSet::new();
    keys.extend(snapshot.nodes.iter().flat_map(|node| node.store.iter().map(|(key, _)| key)));
    let mut undelivered = undelivered_hint(history, snapshot);
    if let Some(finding) = undelivered.take_if(|finding| finding.excuse.is_none()) {
        return finding;
    }
    let purged = purged(history, snapshot);
    let last_held = |node, key| held(snapshot, node, key).or_else(|| purged.get(&(node, key)).copied());
    let mut compared = 0_usize;
    let mut checked = 0_usize;
    for key in keys {
        let owners = snapshot.plan.owners(key, snapshot.config.n);
        let before = compared;
        for (at, one) in owners.iter().enumerate() {
            for other in owners[at + 1..].iter().filter(|other| snapshot.reachable(*one, **other)) {
                compared += 1;
                if !agree(held(snapshot, *one, key), held(snapshot, *other, key))
                    && !agree(last_held(*one, key), last_held(*other, key))
                {
                    return broken(history, snapshot, key, [*one, *other]);
                }
            }
        }
        checked += usize::from(compared > before);
    }
    if let Some(excused) = undelivered {
        return excused;
    }
    if compared == 0 {
        return Finding::not_applicable(
            Claim::Convergence,
            "No key has two replicas that are up and connected.",
        );
    }
    let why =
        format!("At {}, the live, connected replicas of {} are equal.", snapshot.at, count(checked, "key"));
    Finding::holds(Claim::Convergence, why)
}

/// Reports a violation if a hint is left whose holder and owner are both up and can reach each other. Such a hint should have been
/// delivered by the end of the run.
fn undelivered_hint(history: &History<'_>, snapshot: &Snapshot) -> Option<Finding> {
    let hints = snapshot.nodes.iter().flat_map(|node| node.hints.iter().map(move |hint| (node.id, hint)));
    let mut hints = hints.filter(|(holder, (owner, ..))| snapshot.reachable(*holder, *owner));
    let (holder, (owner, key, hint)) = hints.next()?;
    let why = format!(
        "At {}, {} still holds a hint of {} for {}. Both are up and connected.",
        snapshot.at,
        history.setup.name(holder),
        quoted(key.as_str()),
        history.setup.name(owner)
    );
    let ops: Vec<&Op> =
        hint.versions.versions().iter().filter_map(|version| history.writer(version)).collect();
    let excuse =
        guarantee::slow_retries(history).or_else(|| guarantee::lasting_suspicion(snapshot, holder, owner));
    Some(Finding::broken(Claim::Convergence, &ops, vec![holder, owner], why).excused(excuse))
}

/// For each node and key, the tombstone that the node last purged after a grace period. Grace periods end at different times on
/// different nodes, so a purged tombstone still counts when replicas are compared.
fn purged<'a>(history: &History<'a>, snapshot: &Snapshot) -> BTreeMap<(NodeId, &'a Key), &'a Siblings> {
    let mut purged = BTreeMap::new();
    if matches!(snapshot.config.tombstones, Tombstones::Grace(_)) {
        for (_, node, note) in noted(history.trace, 0, history.position) {
            if let Note::Collected { key, versions } = note {
                purged.insert((node, key), versions);
            }
        }
    }
    purged
}

fn held<'a>(snapshot: &'a Snapshot, node: NodeId, key: &Key) -> Option<&'a Siblings> {
    snapshot.nodes.get(node.index())?.store.get(key)
}

fn agree(one: Option<&Siblings>, other: Option<&Siblings>) -> bool {
    let (Some(one), Some(other)) = (one, other) else { return one.is_none() && other.is_none() };
    one.clock() == other.clock() && dots(one).eq(dots(other))
}

fn dots(siblings: &Siblings) -> impl Iterator<Item = Dot> {
    siblings.versions().iter().map(|version| version.dot)
}

fn broken(history: &History<'_>, snapshot: &Snapshot, key: &Key, differ: [NodeId; 2]) -> Finding {
    let setup = history.setup;
    let [one, other] = differ.map(|node| held(snapshot, node, key).map_or(&[][..], Siblings::versions));
    let lacks = |in_it: &[Arc<Version>], dot: Dot| !in_it.iter().any(|version| version.dot == dot);
    let mut differing: Vec<&Arc<Version>> = one.iter().filter(|version| lacks(other, version.dot)).collect();
    differing.extend(other.iter().filter(|version| lacks(one, version.dot)));
    let ops: Vec<&Op> = differing.iter().filter_map(|version| history.writer(version)).collect();
    let describe = |versions: &[Arc<Version>]| {
        let name = |version: &Arc<Version>| {
            history.writer(version).map_or("a version that no operation wrote".to_owned(), written)
        };
        list(&versions.iter().map(name).collect::<Vec<_>>())
    };
    let names = differ.map(|node| setup.name(node));
    let why = if differing.is_empty() {
        format!(
            "At {}, {} and {} hold the same versions of {}, but one of them knows of writes that the other has never seen.",
            snapshot.at,
            names[0],
            names[1],
            quoted(key.as_str())
        )
    } else {
        format!(
            "At {}, {} holds {} for {}, and {} holds {}. Both are up and connected.",
            snapshot.at,
            names[0],
            describe(one),
            quoted(key.as_str()),
            names[1],
            describe(other)
        )
    };
    Finding::broken(Claim::Convergence, &ops, differ.to_vec(), why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Judgement;
    use crate::check::story::Story;
    use crate::model::act::{Act, Matcher};
    use crate::model::claim::Verdict;
    use crate::support::ratio::Ratio;
    use ringside_core::{Config, Kind, Span};

    /// `w1` is everywhere, `w2` saw it and is on the first two replicas only.
    fn story() -> (Story, Vec<String>) {
        let mut story = Story::new();
        story.config(Config { anti_entropy: Some(Span::from_secs(10)), ..Config::bare() });
        story.put("w1", "alice", "A", "milk").at(1, 2).ok();
        story.put("w2", "alice", "A", "eggs").sees(&["w1"]).at(3, 4).ok();
        let replicas = story.replicas();
        for (node, write) in replicas.iter().zip(["w2", "w2", "w1"]) {
            story.stores(node, &[write]);
        }
        (story, replicas)
    }

    fn checked(story: &Story) -> Judgement {
        story.checked(Claim::Convergence)
    }

    #[test]
    fn replicas_that_differ_at_the_end_break_it_and_are_named() {
        let (story, replicas) = story();
        let checked = checked(&story);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, true), "{}", checked.why);
        assert_eq!(checked.ops, ["w1", "w2"]);
        let name = |node: &NodeId| crate::model::setup::Setup::bare().name(*node).to_owned();
        assert_eq!(checked.nodes.iter().map(name).collect::<Vec<_>>(), [&replicas[0][..], &replicas[2]]);
        assert!(checked.why.contains("holds w2's \"eggs\" for \"cart\""), "{}", checked.why);
    }

    #[test]
    fn who_is_down_or_cut_off_need_not_agree() {
        let (mut down, replicas) = story();
        down.down(&replicas[2]);
        assert_eq!(checked(&down).verdict, Verdict::Holds, "{}", checked(&down).why);
        let (mut cut, replicas) = story();
        cut.cut_off(&replicas[2]);
        assert_eq!(checked(&cut).verdict, Verdict::Holds, "{}", checked(&cut).why);
        cut.down(&replicas[0]);
        assert_eq!(checked(&cut).verdict, Verdict::NotApplicable, "nobody is left to compare with");
    }

    #[test]
    fn equal_replicas_hold_it_and_before_the_end_there_is_no_verdict() {
        let (mut story, replicas) = story();
        story.stores(&replicas[2], &["w2"]);
        assert_eq!(checked(&story).verdict, Verdict::Holds);
        story.stores(&replicas[2], &["w1"]);
        story.goes_on();
        assert_eq!(checked(&story).verdict, Verdict::NotApplicable);
    }

    #[test]
    fn it_is_guaranteed_where_exchanges_can_complete() {
        let (mut off, _) = story();
        off.config(Config::bare());
        assert_eq!((checked(&off).verdict, checked(&off).owed), (Verdict::Broken, false));
        let merkle = Matcher { kind: Some(Kind::Merkle), ..Matcher::default() };
        let writes = Matcher { kind: Some(Kind::Write), ..Matcher::default() };
        let (mut held, _) = story();
        held.act(5, Act::Hold(writes));
        assert!(checked(&held).owed, "writes may be held");
        held.act(6, Act::Hold(merkle));
        assert!(!checked(&held).owed);
        held.act(7, Act::Release(Matcher::default()));
        assert!(checked(&held).owed);
        let (mut lossy, _) = story();
        let loss = Some(Ratio { numerator: 2, denominator: 3 });
        let (from, to) = (NodeId(0), NodeId(1));
        lossy.act(5, Act::Link(crate::model::act::LinkChange { from, to, delay: None, loss, cut: None }));
        assert!(!checked(&lossy).owed);
        lossy.act(6, Act::Heal);
        assert!(checked(&lossy).owed);
    }
}
