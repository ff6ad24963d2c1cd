//! Why a get did not return an acknowledged write. The checkers decide which write that is.

use super::answer::{answers, is_in_flight, sent, state, why_no_answer};
use super::aside;
use crate::View;
use crate::facts::answer::{counterpart, missed};
use crate::facts::belief::Beliefs;
use crate::facts::cause::Freshness;
use crate::facts::delivery::discards;
use crate::facts::progress::Progress;
use crate::facts::writes::{Defeat, holds, made};
use crate::narration::{first_change, text, wording};
use ringside_core::{Kind, NodeId};
use ringside_sim::Op;
use ringside_sim::check::Staleness;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::trace::OpKind;

/// Sentences on the acknowledged write that a get missed: which nodes had it, and why the get still did not see it. Empty if
/// there is no such write.
pub(super) fn of<'a>(view: &View<'a>, get: &'a Op, read: &Progress) -> Vec<String> {
    let Some(write) = missed(view.recording, get).first().copied() else {
        return displaced(view, get).into_iter().collect();
    };
    let began = view.recording.snapshot(get.start_at);
    let holders: Vec<NodeId> =
        view.setup().nodes().filter(|node| holds(view, &began, *node, write)).collect();
    let mut sentences = vec![whereabouts(view, write, get, &holders)];
    let lacking = read.counted().into_iter().filter(|node| !holders.contains(node));
    sentences.extend(lacking.filter_map(|node| why_lacking(view, write, node, get.start_at)));
    let is_counted = |(owner, _): &(NodeId, u64)| read.counted().contains(owner);
    sentences.extend(write.unhinted.iter().any(is_counted).then(|| wording::withheld_hints(view, write)));
    sentences.extend(why_uncounted(view, get, read, &holders));
    match view.recording.staleness(write, get) {
        Some(cause @ (Staleness::Outranked { .. } | Staleness::Merged | Staleness::Resurrected { .. })) => {
            let clause = wording::stale_cause(view, write, cause);
            sentences.extend(clause.map(|clause| format!("The get missed it, since {clause}.")));
        }
        Some(Staleness::NoOverlap { .. }) if !holders.is_empty() => {
            sentences.extend(no_overlap(view, write, read));
        }
        Some(_) | None => {}
    }
    sentences
}

/// A sentence for a get that is not stale, but lacks an acknowledged write because a concurrent write won over it. `None` for any
/// other get.
fn displaced<'a>(view: &View<'a>, get: &'a Op) -> Option<String> {
    let write = counterpart(view, get)?;
    let Freshness::Displaced(winner, defeat) = Freshness::of(view, write, get)? else { return None };
    let why = defeat.clause(&text::written(view.trace(), winner));
    Some(format!("{} was acknowledged, but a concurrent write displaced it: {why}.", named(view, write)))
}

/// A write as the subject of a sentence: `The put of milk`, `The delete`.
fn named(view: &View<'_>, write: &Op) -> String {
    let OpKind::Put(value) = &write.kind else { return "The delete".to_owned() };
    format!("The put of {}", text::value(view.trace(), value.as_str()))
}

fn whereabouts(view: &View<'_>, write: &Op, get: &Op, holders: &[NodeId]) -> String {
    let what = named(view, write);
    let acknowledged = write.end.as_ref().map_or(write.start, |end| end.at);
    if holders.is_empty() {
        return format!("{what} was acknowledged at {acknowledged}, but when the get began no node held it.");
    }
    let order = view.recording.write_order();
    let mut returned =
        get.end.iter().flat_map(|end| &end.returned).flat_map(|found| made(view.trace(), found));
    let newer = if returned.any(|found| order.supersedes(write, found)) { ", a newer write," } else { "" };
    let only = if holders.len() == 1 { "only on" } else { "on" };
    let holders = text::nodes(view, holders);
    format!("{what}{newer} was acknowledged at {acknowledged}, but was {only} {holders} when the get began.")
}

/// Why a node lacked a write when a get began: the write had not arrived, was dropped on arrival, or was removed since.
fn why_lacking(view: &View<'_>, write: &Op, node: NodeId, began: u64) -> Option<String> {
    let name = view.name(node);
    let (coordinator, _) = write.coordinator?;
    let discards = discards(view.recording, write);
    if node != coordinator && discards.iter().any(|discard| discard.kept.is_some()) {
        let coordinator = view.name(coordinator);
        return Some(format!("{name} did not have it: the coordinator {coordinator} had discarded it."));
    }
    let came = if node == coordinator
        || write.is_preloaded() && write.end.iter().any(|end| end.replies.contains(&node))
    {
        write.dot.map(|(_, minted)| minted)?
    } else {
        let Some(record) = sent(view, write, Kind::Write, (coordinator, node)).last() else {
            view.trace().preference(write, began).filter(|replicas| replicas.contains(&node))?;
            Beliefs::of(view, write, coordinator).filter(|it| it.leaves_out(node))?;
            return Some(format!(
                "{name} did not have it: the coordinator {} had skipped {name}.",
                view.name(coordinator)
            ));
        };
        match record.fate.filter(|fate| fate.position <= began && fate.lost.is_none()) {
            Some(fate) => fate.position,
            None => return Some(format!("{name} did not have it: {}.", state(view, record, began))),
        }
    };
    let holds = |position: u64| holds(view, &view.recording.snapshot(position), node, write);
    if !holds(came) {
        let why = match discards.iter().find(|discard| discard.node == node).map(|discard| discard.defeat) {
            Some(Defeat::OlderTimestamp) => "its own version had a later timestamp, so it dropped this write",
            Some(Defeat::Tie) => "its own version won a tie of timestamps, so it dropped this write",
            Some(Defeat::Covered) | None => "it arrived, but was not stored",
        };
        return Some(format!("{name} did not have it: {why}."));
    }
    // The node had the write when it arrived and lacked it when the get began, so a binary search finds an event that removed
    // it.
    let removed = first_change(came, began, |position| !holds(position));
    Some(format!("{name} did not have it any more{}.", aside(view, removed)))
}

/// Why the `holders`, the nodes that had the missed write, did not count towards the get's quorum.
fn why_uncounted(view: &View<'_>, get: &Op, read: &Progress, holders: &[NodeId]) -> Vec<String> {
    /// The most silent holders that get a sentence each, since an explanation has only a few sentences.
    const MOST_SILENT: usize = 2;
    let others = holders.iter().filter(|node| !read.counted().contains(node));
    let (slow, silent): (Vec<NodeId>, Vec<NodeId>) =
        others.partition(|node| is_in_flight(view, get, (read.coordinator, **node)));
    let mut sentences = Vec::new();
    if !slow.is_empty() {
        let who = text::nodes(view, &slow);
        let enough = answers(get, read.need);
        let were = if slow.len() == 1 { "was" } else { "were" };
        sentences.push(format!("{who} {were} asked, too, but {enough} came sooner, and that was enough."));
    }
    sentences.extend(silent.iter().take(MOST_SILENT).map(|node| why_no_answer(view, get, read, *node)));
    sentences
}

/// The sentence that R + W ≤ N for this write and this read; `None` if their quorums had to overlap.
fn no_overlap(view: &View<'_>, write: &Op, read: &Progress) -> Option<String> {
    let written = Progress::outline(view, write).filter(|_| !write.is_preloaded())?;
    let r = read.need;
    let w = written.need;
    let n = read.slots.len() as u32;
    (!quorums_overlap(n, r, w)).then(|| {
        format!("R + W = {r} + {w} is not more than N = {n}: a get may miss every node that has it.")
    })
}
