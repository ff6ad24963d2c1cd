//! Text for the checkers' explanations: names of dots and actors, lists, and descriptions of operations.

pub use crate::support::lists::list;

use super::history::{Get, History};
use crate::history::trace::{Failure, Op, OpKind};
use crate::model::setup::Setup;
use ringside_core::order::sort;
use ringside_core::{Actor, Dot, NodeId, Siblings, Unwilling, VersionVector};
use std::sync::Arc;

/// The most characters of a key or value that a sentence quotes.
const LONGEST: usize = 60;
/// The most siblings that a sentence lists.
const MOST_SIBLINGS: usize = 6;

/// The name of an actor: `B`, after one restart `B′`, then `B″`, `B‴`, `B′4` and so on. The page and the reports use no
/// other names for versions.
#[must_use]
pub fn actor(setup: &Setup, actor: Actor) -> String {
    format!("{}{}", setup.name(actor.node), primes(actor))
}

/// The suffix of an [`actor`]'s name that counts the node's restarts: nothing, `′`, `″`, `‴`, `′4` and so on.
#[must_use]
pub fn primes(actor: Actor) -> String {
    match actor.boot {
        0 => String::new(),
        1 => "′".to_owned(),
        2 => "″".to_owned(),
        3 => "‴".to_owned(),
        boot => format!("′{boot}"),
    }
}

/// The name of a dot: `B:4`, or `B′:1` after B has restarted.
#[must_use]
pub fn dot(setup: &Setup, dot: Dot) -> String {
    let mut name = actor(setup, dot.actor);
    name.push(':');
    name.push_str(&dot.counter.to_string());
    name
}

/// The entries of a version vector, as pairs of an actor's name and its highest counter, in the order of actors.
#[must_use]
pub fn context(setup: &Setup, vector: &VersionVector) -> Vec<(String, u64)> {
    vector.iter().map(|dot| (actor(setup, dot.actor), dot.counter)).collect()
}

/// Why an admin action was rejected, and what to do instead, as a sentence.
#[must_use]
pub const fn unwilling(why: Unwilling) -> &'static str {
    match why {
        Unwilling::IsMember => "It is already a member.",
        Unwilling::IsNoMember => "It is not a member.",
        Unwilling::IsLast => "It is the last member: no node could take over its data.",
        Unwilling::NothingUnderWay => "It has no pending change to abort.",
        Unwilling::IsDown => "It is down and cannot hand over its data; it can be replaced or removed.",
        Unwilling::IsUp => "It is up; it can leave and hand over its data.",
        Unwilling::DeadIsNoMember => "It is not a member. If it is joining, abort that first.",
        Unwilling::NobodyHears => "No other member is up to learn of it.",
    }
}

/// The names of nodes as a list.
#[must_use]
pub fn nodes(setup: &Setup, nodes: &[NodeId]) -> String {
    let names: Vec<&str> = nodes.iter().map(|node| setup.name(*node)).collect();
    if names.is_empty() { "no node".to_owned() } else { list(&names) }
}

/// The values among the returned versions, sorted. Tombstones are left out.
#[must_use]
pub fn values(returned: &Siblings) -> Vec<String> {
    let mut values: Vec<&str> = returned.values().map(|value| value.as_str()).collect();
    sort(&mut values);
    values.into_iter().map(str::to_owned).collect()
}

/// `was` or `were`, whichever agrees with `number`.
pub(super) const fn were(number: usize) -> &'static str {
    if number == 1 { "was" } else { "were" }
}

/// The name of an operation, such as `w1`. A preloaded write is described instead, since its id is generated.
pub(super) fn name(op: &Op) -> &str {
    if op.is_preloaded() { "the preloaded write" } else { &op.id }
}

/// How a sentence about a preloaded write begins: `"cart" was preloaded with "milk"`. `None` for a client's write.
pub(super) fn preloaded(write: &Op) -> Option<String> {
    write
        .is_preloaded()
        .then(|| format!("{} was preloaded with {}", quoted(write.key.as_str()), content(write)))
}

/// An operation with its client and the node that the client contacted: `w1 (alice, through B)`.
pub(super) fn who(setup: &Setup, op: &Op) -> String {
    if op.is_preloaded() {
        return name(op).to_owned();
    }
    format!("{} ({}, through {})", op.id, op.client, setup.name(op.via))
}

/// Quotes a text, cut after `LONGEST` characters.
pub(super) fn quoted(text: &str) -> String {
    match text.char_indices().nth(LONGEST) {
        None => format!("\"{text}\""),
        Some((end, _)) => format!("\"{}…\"", &text[..end]),
    }
}

/// What an operation wrote: `w1's "milk"`, `d1's tombstone`, `the preloaded "milk"`.
pub(super) fn written(write: &Op) -> String {
    match &write.kind {
        OpKind::Put(value) if write.is_preloaded() => format!("the preloaded {}", quoted(value.as_str())),
        OpKind::Put(value) => format!("{}'s {}", write.id, quoted(value.as_str())),
        OpKind::Delete => format!("{}'s tombstone", write.id),
        OpKind::Get => write.id.clone(),
    }
}

/// How `write` appeared in the answer of a get: `w1's "milk"`, or `d1's "not found"` for a delete whose tombstone is gone.
pub(super) fn found(get: Get<'_>, write: &Op) -> String {
    if get.versions().is_empty() { format!("{}'s \"not found\"", write.id) } else { written(write) }
}

/// What an operation wrote, without its name: `"milk"`, `a tombstone`.
pub(super) fn content(write: &Op) -> String {
    match &write.kind {
        OpKind::Put(value) => quoted(value.as_str()),
        OpKind::Delete | OpKind::Get => "a tombstone".to_owned(),
    }
}

/// Describes what a get returned, when it should have returned `missed` or a write that supersedes `missed`.
pub(super) fn returned_instead<'a>(history: &History<'a>, get: Get<'a>, missed: &Op) -> String {
    if get.versions().is_empty() {
        return "returned nothing".to_owned();
    }
    format!(
        "returned {}, but neither {} nor a write that supersedes it",
        returned(history, get),
        written(missed)
    )
}

/// What a get returned: `nothing`, `w1's "milk"`, `w1's "milk" and w2's "eggs"`.
pub(super) fn returned<'a>(history: &History<'a>, get: Get<'a>) -> String {
    let each = |version: &Arc<ringside_core::Version>| match history.writer(version) {
        Some(write) => written(write),
        None => format!("a version {} that no operation wrote", dot(history.setup, version.dot)),
    };
    let all = get.versions();
    let named = if all.len() > MOST_SIBLINGS { MOST_SIBLINGS - 1 } else { all.len() };
    let more = (named < all.len()).then(|| format!("{} more", all.len() - named));
    list(&all.iter().take(named).map(each).chain(more).collect::<Vec<_>>())
}

/// Why a write was [acknowledged by nobody](Op::is_acknowledged_by_nobody), as a clause.
pub(super) fn without_hint(write: &Op) -> String {
    format!(
        "at W = any, {} was acknowledged without a hint, since its replicas were past the hint window",
        write.id
    )
}

/// What a failed request had sent to the nodes that did not respond in time, as a noun.
#[must_use]
pub fn unserved(op: &Op) -> &'static str {
    if op.coordinator.is_none() {
        "forwarded request"
    } else if matches!(op.failure(), Some(Failure::NotRepaired { .. })) {
        "read repair"
    } else if op.kind.is_write() {
        "write"
    } else {
        "read"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_start_of_a_node_has_a_short_name_of_its_own() {
        let setup = Setup::bare();
        let of = |boot| dot(&setup, Dot { actor: Actor { node: NodeId(1), boot }, counter: 4 });
        assert_eq!([of(0), of(1), of(2), of(3), of(4)], ["B:4", "B′:4", "B″:4", "B‴:4", "B′4:4"]);
    }

    #[test]
    fn lists_read_like_sentences() {
        assert_eq!(list::<&str>(&[]), "nothing");
        assert_eq!(list(&["A"]), "A");
        assert_eq!(list(&["A", "B", "C"]), "A, B and C");
        assert_eq!(nodes(&Setup::bare(), &[]), "no node");
    }

    #[test]
    fn long_values_are_cut_between_characters() {
        assert_eq!(quoted("milk"), "\"milk\"");
        assert_eq!(quoted(&"é".repeat(61)), format!("\"{}…\"", "é".repeat(60)));
    }
}
