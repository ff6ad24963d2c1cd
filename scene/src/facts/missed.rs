//! The writes that a node has missed when it comes back, and what brings them to it. These functions look at every key, so a caller
//! keeps their results.

use super::succeeded;
use super::writes::{includes, made, newest};
use ringside_core::version::Rules;
use ringside_core::{Content, Key, NodeId, Note, RequestId, Siblings};
use ringside_sim::{Act, Cursor, NodeSnapshot, Op, Recording, Snapshot};
use std::collections::{BTreeMap, BTreeSet};

/// The number of a key's last writes that a [`StaleCopy`] is checked for. Older ones have been superseded, unless as many are siblings.
const NEWEST_WRITES: usize = 16;

/// A node, and the versions that it lacks.
pub(crate) type Missed = (NodeId, Vec<(Key, Siblings)>);

/// What has brought a stale copy up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mender {
    NewPut,
    ReadRepair,
    Hint,
    AntiEntropy,
}

/// What the running nodes lack that the action at a position has brought back. Empty for any other event.
pub(crate) fn missed_at(recording: &Recording, position: u64) -> Vec<Missed> {
    let Some(act) = recording.trace().act_at(position) else {
        return Vec::new();
    };
    let node = if let Act::Resume(node) = act { Some(*node) } else { act.starts() };
    if node.is_none() && *act != Act::Heal {
        return Vec::new();
    }
    let snapshot = recording.snapshot(position);
    let mut missed =
        node.map_or_else(|| all_missing(&snapshot), |node| vec![(node, missing(&snapshot, node))]);
    missed.retain(|(node, keys)| !keys.is_empty() && snapshot.nodes[node.index()].runs());
    missed
}

/// A replica that lacks acknowledged writes of a key, as a workload's timeline counts it. Failed puts make no copy stale.
#[derive(Debug)]
pub(crate) struct StaleCopy {
    node: NodeId,
    missed: (Key, Siblings),
    /// The newest acknowledged writes of the key that were not on their way to the node.
    due: Vec<RequestId>,
}

impl StaleCopy {
    /// Those of the running nodes that the action at a position has brought back.
    pub(crate) fn all_at(recording: &Recording, position: u64) -> Vec<Self> {
        let now = recording.snapshot(position);
        let is_acknowledged = |op: &&Op| op.kind.is_write() && (op.is_preloaded() || succeeded(op, position));
        let mut writes: BTreeMap<&Key, Vec<&Op>> = BTreeMap::new();
        for write in recording.trace().ops().iter().filter(is_acknowledged) {
            writes.entry(&write.key).or_default().push(write);
        }
        let copy = |node, missed: (Key, Siblings)| {
            let newest = writes.get(&missed.0).into_iter().flatten().rev();
            let due = newest.filter(|write| !recording.is_on_its_way(write, node, position, now.at));
            Self { node, due: due.take(NEWEST_WRITES).map(|write| write.request).collect(), missed }
        };
        let all = missed_at(recording, position).into_iter();
        let copies = all.flat_map(|(node, keys)| keys.into_iter().map(move |missed| copy(node, missed)));
        copies.filter(|copy| copy.is_stale(recording, &now)).collect()
    }

    pub(crate) fn is_stale(&self, recording: &Recording, now: &Snapshot) -> bool {
        let node = &now.nodes[self.node.index()];
        let has = |write: &Op| {
            node.store.get(&self.missed.0).is_some_and(|own| {
                includes(recording, own, write)
                    || made(recording.trace(), own).any(|held| recording.write_order().outranks(held, write))
            })
        };
        still_lacks(now, node, &self.missed)
            && !self.due.iter().filter_map(|it| recording.trace().op(*it)).all(has)
    }
}

/// For each copy that was stale at the position `from`, what has mended it by the position `to`. A copy is left out if that has
/// taken so many events that replaying them would delay a frame.
pub(crate) fn menders(recording: &Recording, copies: &[StaleCopy], from: u64, to: u64) -> Vec<Mender> {
    const MOST_EVENTS: u64 = 10_000;
    let mut stale: Vec<&StaleCopy> = copies.iter().collect();
    let mut found = Vec::new();
    let mut cursor = Cursor::default();
    for position in from + 1..=to.min(from + MOST_EVENTS) {
        let notes = recording.trace().event(position).map_or(&[][..], |event| &event.notes);
        for (key, mender) in notes.iter().filter_map(|note| change(recording, note)) {
            if stale.iter().any(|copy| copy.missed.0 == *key) {
                let now = recording.snapshot_from(&mut cursor, position);
                let is_mended =
                    |copy: &mut &StaleCopy| copy.missed.0 == *key && !copy.is_stale(recording, &now);
                found.extend(stale.extract_if(.., is_mended).map(|_| mender));
            }
        }
    }
    found
}

/// The key whose copy a note says has changed, and the mechanism.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other notes change no copy of a replica")]
fn change<'n>(recording: &Recording, note: &'n Note) -> Option<(&'n Key, Mender)> {
    match note {
        Note::Stored { request, key, changed: true } => {
            let is_write = recording.trace().op(*request)?.kind.is_write();
            Some((key, if is_write { Mender::NewPut } else { Mender::ReadRepair }))
        }
        Note::HintMerged { key, changed: true, .. } => Some((key, Mender::Hint)),
        Note::Synchronised { key, changed: true, .. } => Some((key, Mender::AntiEntropy)),
        _ => None,
    }
}

/// All nodes that are stale on some key. Empty if there are too many keys to check for each node.
pub(crate) fn all_missing(snapshot: &Snapshot) -> Vec<Missed> {
    /// The limit on stored keys × nodes. That many comparisons take a few milliseconds.
    const MOST: usize = 20_000;
    let stored: usize = snapshot.nodes.iter().map(|node| node.store.len()).sum();
    if stored.saturating_mul(snapshot.nodes.len()) > MOST {
        return Vec::new();
    }
    let all = snapshot.nodes.iter().map(|node| (node.id, missing(snapshot, node.id)));
    all.filter(|(_, keys)| !keys.is_empty()).collect()
}

/// The keys that a node owns and is stale on, each with its newest versions.
#[must_use]
pub fn missing(snapshot: &Snapshot, node: NodeId) -> Vec<(Key, Siblings)> {
    let Some(own) = snapshot.nodes.get(node.index()).map(|node| &node.store) else { return Vec::new() };
    let rules = Rules::of(&snapshot.config);
    let mut newer: BTreeSet<&Key> = BTreeSet::new();
    for other in snapshot.nodes.iter().filter(|other| other.id != node) {
        let hints = other.hints.iter().map(|(_, key, hint)| (key, &hint.versions));
        let lacks = |(key, versions): &(&Key, &Siblings)| lacks(rules, own.get(key), versions);
        newer.extend(other.store.iter().chain(hints).filter(lacks).map(|(key, _)| key));
    }
    let owned = newer.into_iter().filter(|key| snapshot.owners(key).contains(&node));
    owned.map(|key| (key.clone(), newest(snapshot, key))).collect()
}

/// Whether a node that stores `own` for a key lacks some of `versions`. A node that stores nothing for the key does not count as
/// lacking a tombstone.
fn lacks(rules: Rules, own: Option<&Siblings>, versions: &Siblings) -> bool {
    match own {
        Some(own) => !rules.descends(own, versions),
        None => versions.versions().iter().any(|version| version.content != Content::Tombstone),
    }
}

/// Whether a node still lacks the versions of a key that it once `missed`. False if the key has since moved to other nodes, or
/// was deleted and its tombstone purged.
pub(crate) fn still_lacks(snapshot: &Snapshot, node: &NodeSnapshot, (key, missed): &(Key, Siblings)) -> bool {
    let rules = Rules::of(&snapshot.config);
    let own = node.store.get(key);
    lacks(rules, own, missed)
        && snapshot.owners(key).contains(&node.id)
        && lacks(rules, own, &newest(snapshot, key))
}
