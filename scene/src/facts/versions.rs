//! The version history of a key: which write had seen which, and which nodes hold each version.

use crate::View;
use ringside_core::{Dot, Key, NodeId, Note, Siblings};
use ringside_sim::causality::WriteId;
use ringside_sim::trace::OpKind;
use ringside_sim::{NodeSnapshot, Op};
use std::collections::BTreeMap;

/// How many of the latest writes are drawn.
pub const MOST_VERSIONS: usize = 24;

/// The versions of one key at the view's position.
#[derive(Clone, Debug, PartialEq)]
pub struct Versions {
    /// In the order in which they were written; parents come before their children.
    pub shown: Vec<Version>,
    /// Earlier ones that are not shown.
    pub earlier: usize,
}

/// One version.
#[derive(Clone, Debug, PartialEq)]
pub struct Version {
    /// The operation that wrote it.
    pub op: String,
    /// The value; `None` for a tombstone.
    pub value: Option<String>,
    /// Its name.
    pub dot: Dot,
    /// The context that its client sent, which shows what the client had seen: the highest counter of each node, in node order.
    pub clock: Vec<(NodeId, u64)>,
    /// The versions that it directly superseded, as indices into [`Versions::shown`].
    pub parents: Vec<usize>,
    /// The longest way to a version without parents.
    pub generation: usize,
    /// The nodes that store it now.
    pub held_by: Vec<NodeId>,
    /// The nodes that keep it now as a hint for another node.
    pub hinted_by: Vec<NodeId>,
    /// What has become of it.
    pub standing: Standing,
    /// Versions that its writer had seen, but that the clocks of its holders do not record, because they are truncated or
    /// imprecise.
    pub forgotten: Vec<(NodeId, u64)>,
    /// Whether a replica keeps it beside a later version whose writer had seen it.
    pub is_back: bool,
}

/// What has become of a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// A later write has seen it.
    Overtaken,
    /// No write has seen it yet, and some node has it.
    Tip,
    /// No write has seen it, and no node has it any more.
    Lost,
    /// A tombstone that was thrown away on schedule.
    Collected,
}

impl Versions {
    /// The versions of `key`.
    #[must_use]
    pub fn of(view: &View<'_>, key: &Key) -> Self {
        let ops: Vec<&Op> = writes(view).filter(|op| op.key == *key).collect();
        let earlier = ops.len().saturating_sub(MOST_VERSIONS);
        let ops = &ops[earlier..];
        let (held, hinted) = holders(view, key);
        let mut shown: Vec<Version> = Vec::with_capacity(ops.len());
        for (at, op) in ops.iter().enumerate() {
            let (Some((dot, _)), Some(write)) = (op.dot, op.write) else { continue };
            let saw = |other: &Op, of: &Op| other.write.is_some_and(|write| of.saw.contains(write));
            let seen: Vec<usize> = (0..at).filter(|before| saw(ops[*before], op)).collect();
            let direct = |one: &usize| !seen.iter().any(|other| other != one && saw(ops[*one], ops[*other]));
            let parents: Vec<usize> = seen.iter().copied().filter(direct).collect();
            let generation = parents.iter().map(|parent| shown[*parent].generation + 1).max().unwrap_or(0);
            let (held_by, hinted_by) = (who(&held, write), who(&hinted, write));
            let standing = if ops[at + 1..].iter().any(|later| later.saw.contains(write)) {
                Standing::Overtaken
            } else if held_by.is_empty()
                && hinted_by.is_empty()
                && op.kind == OpKind::Delete
                && collected(view, key)
            {
                Standing::Collected
            } else if held_by.is_empty() && hinted_by.is_empty() {
                Standing::Lost
            } else {
                Standing::Tip
            };
            let is_back = ops[at + 1..].iter().any(|later| {
                let both = |write| who(&held, write).iter().any(|node| held_by.contains(node));
                later.saw.contains(write) && later.write.is_some_and(both)
            });
            let value =
                if let OpKind::Put(value) = &op.kind { Some(value.as_str().to_owned()) } else { None };
            shown.push(Version {
                op: op.id.clone(),
                value,
                dot,
                clock: clock(op),
                parents,
                generation,
                held_by,
                hinted_by,
                standing,
                forgotten: forgotten(view, key, op, write),
                is_back,
            });
        }
        Self { shown, earlier }
    }

    /// Whether any version is a sibling of one that its writer had seen.
    #[must_use]
    pub fn err(&self) -> bool {
        self.shown.iter().any(|version| version.is_back || !version.forgotten.is_empty())
    }
}

/// The operations that have made a version so far, those of preloaded data first.
pub(crate) fn writes<'a>(view: &View<'a>) -> impl DoubleEndedIterator<Item = &'a Op> {
    let (ops, position) = (&view.trace().ops, view.position);
    let begun = &ops[..ops.partition_point(|op| op.start_at <= position)];
    begun.iter().filter(move |op| op.dot.is_some_and(|(_, since)| since <= position))
}

/// Whether a tombstone of the key has been thrown away on schedule.
fn collected(view: &View<'_>, key: &Key) -> bool {
    let happened = usize::try_from(view.position).unwrap_or(usize::MAX).min(view.trace().events.len());
    let notes = view.trace().events[..happened].iter().rev().flat_map(|event| &event.notes);
    notes.into_iter().any(|note| matches!(note, Note::Collected { key: of, .. } if of == key))
}

fn clock(op: &Op) -> Vec<(NodeId, u64)> {
    let mut clock: BTreeMap<NodeId, u64> = BTreeMap::new();
    let context = op.carried.iter().flat_map(|context| context.vector().iter());
    for dot in context {
        let counter = clock.entry(dot.actor.node).or_default();
        *counter = dot.counter.max(*counter);
    }
    clock.into_iter().collect()
}

/// The versions that a version's writer had seen, but that its holders no longer know to be superseded: they keep them as
/// siblings, or their clocks do not cover them.
fn forgotten(view: &View<'_>, key: &Key, op: &Op, write: WriteId) -> Vec<(NodeId, u64)> {
    let holds = |siblings: &&Siblings| {
        siblings.versions().iter().any(|version| view.trace().write_of(version) == Some(write))
    };
    let holders: Vec<&Siblings> =
        view.snapshot.nodes.iter().filter_map(|node| node.store.get(key)).filter(holds).collect();
    let seen = op.carried.iter().flat_map(|context| context.vector().iter());
    let lost = |dot: &Dot| {
        let beside = |siblings: &&Siblings| {
            let mut versions = siblings.versions().iter();
            versions.any(|other| other.dot == *dot && view.trace().write_of(other) != Some(write))
        };
        !holders.is_empty()
            && (holders.iter().any(beside) || !holders.iter().any(|siblings| siblings.clock().covers(*dot)))
    };
    seen.filter(lost).map(|dot| (dot.actor.node, dot.counter)).collect()
}

type Holders = BTreeMap<WriteId, Vec<NodeId>>;

fn holders(view: &View<'_>, key: &Key) -> (Holders, Holders) {
    let (mut held, mut hinted) = (Holders::new(), Holders::new());
    let note = |holders: &mut Holders, node: &NodeSnapshot, version| {
        if let Some(write) = view.trace().write_of(version) {
            let nodes = holders.entry(write).or_default();
            if nodes.last() != Some(&node.id) {
                nodes.push(node.id);
            }
        }
    };
    for node in &view.snapshot.nodes {
        for version in node.store.get(key).iter().flat_map(|siblings| siblings.versions()) {
            note(&mut held, node, version);
        }
        for version in node.hints.of_key(key).flat_map(|(_, hint)| hint.versions.versions()) {
            note(&mut hinted, node, version);
        }
    }
    (held, hinted)
}

fn who(holders: &Holders, write: WriteId) -> Vec<NodeId> {
    holders.get(&write).cloned().unwrap_or_default()
}
