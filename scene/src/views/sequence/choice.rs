//! The order in which episodes get room in a diagram: the current one, the first violation and its causes, then their neighbours.

use super::diagram::Brief;
use super::episodes::{Episode, Topic};
use crate::View;
use crate::facts;
use crate::facts::answer::last_write;
use crate::views::callouts;
use ringside_sim::Op;

/// The most losses of data that are shown even if they do not fit. The usual three replicas collect a tombstone one by one.
const NEEDED_LOSSES: usize = 3;

/// Indices of episodes.
pub(super) struct Order {
    /// Those that are shown even if they do not fit.
    pub(super) needed: Vec<usize>,
    /// The losses of data and the repair that have caused a violation, which would otherwise seem to come from nowhere. They are
    /// shown even if they do not fit, unless the picture is too low to stack their labels.
    pub(super) causes: Vec<usize>,
    /// Groups of further ones, the most important first. Within a group, none is shown after the first that does not fit.
    pub(super) wanted: Vec<Vec<usize>>,
}

impl Order {
    /// `anchor` is the current episode.
    pub(super) fn of<'a>(view: &View<'a>, episodes: &[Episode<'a>], anchor: usize, brief: Brief<'_>) -> Self {
        let Brief { point, is_tuned, .. } = brief;
        let index = |request| episodes.iter().position(|episode| episode.topic == Topic::Request(request));
        let Some(current) = episodes.get(anchor) else {
            return Self { needed: Vec::new(), causes: Vec::new(), wanted: Vec::new() };
        };
        let point: Vec<usize> = point.iter().copied().filter_map(index).collect();
        let get = current.op(view).filter(|op| !op.kind.is_write() && !op.is_of_workload());
        let read = get.and_then(|get| index(last_write(view.trace(), get)?.request));

        // While a story plays, or the visitor acts, the picture follows that. At its end, it shows what the story was about.
        let is_over = anchor + 1 == episodes.len() && current.has_ended(view) && !is_manual(view, current);
        // Without a violation, a story that ends in a get is about the write that this reads, and about how that write got there.
        let is_about_read = point.is_empty() && is_over && is_tuned;
        let point =
            if is_about_read { read.into_iter().flat_map(|write| [write, anchor]).collect() } else { point };
        let causes = causes(view, episodes, &point);
        let losses = causes.iter().copied().filter(|index| matches!(episodes[*index].topic, Topic::Loss(_)));
        let repairs = causes.iter().copied().filter(|index| episodes[*index].is_background(view));
        let shows_point = !point.is_empty() && (is_over || point.contains(&anchor));
        let first_causes =
            losses.take(NEEDED_LOSSES).chain(repairs.take(1)).filter(|_| shows_point).collect();
        let (needed, mut wanted) = match point.first() {
            Some(_) if shows_point => (point.clone(), Vec::new()),
            _ if is_manual(view, current) => (vec![anchor], Vec::new()),
            _ => (vec![anchor], vec![point.clone()]),
        };
        let has_callout =
            |index: &usize| episodes[*index].op(view).is_some_and(|op| callouts::is_about(view, op));
        let annotated = (0..episodes.len()).rev().filter(has_callout).collect();
        wanted.extend([vec![anchor], causes, Vec::from_iter(read), annotated]);

        let begun = episodes.partition_point(|episode| episode.start <= view.position).max(anchor + 1);
        let matters =
            |index: &usize| episodes[*index].op(view).is_some() || episodes[*index].concerns_key(view);
        wanted.push((anchor + 1..begun).filter(matters).collect());
        wanted.push((0..anchor).rev().filter(matters).collect());
        wanted.push((begun..episodes.len()).filter(matters).collect());
        wanted.push((0..begun).rev().filter(|index| !matters(index)).collect());
        wanted.push((begun..episodes.len()).filter(|index| !matters(index)).collect());
        Self { needed, causes: first_causes, wanted }
    }
}

/// The losses, repairs and writes of the same key between the episodes of a violation, the latest first.
fn causes<'a>(view: &View<'a>, episodes: &[Episode<'a>], point: &[usize]) -> Vec<usize> {
    let Some(key) = point.first().and_then(|index| episodes[*index].op(view)).map(|op| &op.key) else {
        return Vec::new();
    };
    let first = point.iter().min().copied().unwrap_or(0);
    let last = point.iter().max().copied().unwrap_or(0);
    let is_cause = |index: &usize| match episodes[*index].op(view) {
        Some(Op { kind, key: written, .. }) => kind.is_write() && written == key,
        None => episodes[*index].concerns(view, key),
    };
    (first + 1..last).rev().filter(is_cause).collect()
}

/// Whether a visitor's action, and no step of the scenario, came last before an episode.
fn is_manual(view: &View<'_>, episode: &Episode<'_>) -> bool {
    let acts = &view.trace().acts;
    let latest = acts[..acts.partition_point(|act| *act <= episode.start)].last();
    latest.is_some_and(|act| facts::is_manual(view.recording, *act))
}
