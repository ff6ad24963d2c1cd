//! Ranks the episodes for a diagram that cannot show them all: the current episode, the first violation and its
//! causes, then their neighbours.

use super::diagram::Options;
use super::episodes::{Episode, Topic};
use crate::View;
use crate::facts;
use crate::facts::answer::{last_write, missed_since_last_get, writers};
use crate::views::callouts;
use ringside_core::order::by_number;
use ringside_sim::Op;

/// The most data losses that are shown even if they do not fit. With the usual three replicas, collecting one
/// tombstone is three losses.
const NEEDED_LOSSES: usize = 3;

/// The episodes by importance, as indices into the list of episodes.
#[derive(Default)]
pub(super) struct Order {
    /// The episodes that are shown even if they do not fit.
    pub(super) needed: Vec<usize>,
    /// The losses of data and the repair that have caused a violation, which would otherwise seem to come from nowhere. They are
    /// shown even if they do not fit, unless the picture is too low to stack their labels.
    pub(super) causes: Vec<usize>,
    /// The episodes from which a get has its answer; see [`sources`]. The arrows are shortened if that makes space for them.
    pub(super) sources: Vec<usize>,
    /// Groups of optional episodes, the most important group first. Each group stops at its first episode that does not fit.
    pub(super) wanted: Vec<Vec<usize>>,
}

impl Order {
    /// Ranks `episodes`. `anchor` is the index of the current episode.
    pub(super) fn of<'a>(
        view: &View<'a>,
        episodes: &[Episode<'a>],
        anchor: usize,
        options: Options<'_>,
    ) -> Self {
        let Options { violation, is_tuned, .. } = options;
        let index = |request| episodes.iter().position(|episode| episode.topic == Topic::Request(request));
        let Some(current) = episodes.get(anchor) else { return Self::default() };
        let violation: Vec<usize> = violation.iter().copied().filter_map(index).collect();
        let get = current.op(view).filter(|op| !op.kind.is_write() && view.shows(op));
        let read = get.and_then(|get| index(last_write(view.trace(), get)?.request));

        // During playback, or after a manual action, the diagram follows the current episode. Once the scenario's last episode has
        // ended, the diagram shows the violation instead.
        let is_over = anchor + 1 == episodes.len() && current.has_ended(view) && !is_manual(view, current);
        // A figure with controls may have no violation under the chosen settings. If it ends in a get, that get and the write that
        // it reads take the place of the violation.
        let is_about_read = violation.is_empty() && is_over && is_tuned;
        let violation = if is_about_read {
            read.into_iter().flat_map(|write| [write, anchor]).collect()
        } else {
            violation
        };
        let shows_violation = !violation.is_empty() && (is_over || violation.contains(&anchor));
        let answered = violation.iter().max().filter(|_| shows_violation);
        let sources = answered.map_or_else(Vec::new, |get| sources(view, episodes, *get));
        let mut causes = causes(view, episodes, &violation);
        by_number(&mut causes, |cause| (!sources.contains(cause)).into());
        let losses = causes.iter().copied().filter(|index| matches!(episodes[*index].topic, Topic::Loss(_)));
        let repairs = causes.iter().copied().filter(|index| episodes[*index].is_background(view));
        let first_causes =
            losses.take(NEEDED_LOSSES).chain(repairs.take(1)).filter(|_| shows_violation).collect();
        let is_request = |index: &usize| episodes[*index].op(view).is_some();
        // Once a story is over, background traffic that came last does not displace its last request.
        let last_request = (0..anchor).rfind(is_request).filter(|_| is_over && current.is_background(view));
        let (needed, mut wanted) = match (violation.first(), last_request) {
            (Some(_), _) if shows_violation => (violation.clone(), Vec::new()),
            _ if is_manual(view, current) => (vec![anchor], Vec::new()),
            (_, Some(request)) => (vec![request], Vec::new()),
            _ => (vec![anchor], vec![violation.clone()]),
        };
        let has_callout =
            |index: &usize| episodes[*index].op(view).is_some_and(|op| callouts::is_about(view, op));
        let annotated = (0..episodes.len()).rev().filter(has_callout).collect();
        wanted.extend([vec![anchor], sources.clone(), causes, Vec::from_iter(read), annotated]);

        let begun = episodes.partition_point(|episode| episode.start <= view.position).max(anchor + 1);
        let matters =
            |index: &usize| episodes[*index].op(view).is_some() || episodes[*index].concerns_key(view);
        // A request outranks background traffic.
        wanted.push((anchor + 1..begun).filter(is_request).collect());
        wanted.push((0..anchor).rev().filter(is_request).collect());
        wanted.push((anchor + 1..begun).filter(matters).collect());
        wanted.push((0..anchor).rev().filter(matters).collect());
        wanted.push((begun..episodes.len()).filter(matters).collect());
        wanted.push((0..begun).rev().filter(|index| !matters(index)).collect());
        wanted.push((begun..episodes.len()).filter(|index| !matters(index)).collect());
        Self { needed, causes: first_causes, sources, wanted }
    }
}

/// The possible causes of a violation, latest first: the data losses, repairs and writes of its key that lie between its episodes.
fn causes<'a>(view: &View<'a>, episodes: &[Episode<'a>], violation: &[usize]) -> Vec<usize> {
    let Some(key) = violation.first().and_then(|index| episodes[*index].op(view)).map(|op| &op.key) else {
        return Vec::new();
    };
    let first = violation.iter().min().copied().unwrap_or(0);
    let last = violation.iter().max().copied().unwrap_or(0);
    let is_cause = |index: &usize| match episodes[*index].op(view) {
        Some(Op { kind, key: written, .. }) => kind.is_write() && written == key,
        None => episodes[*index].concerns(view, key),
    };
    (first + 1..last).rev().filter(is_cause).collect()
}

/// The episodes from which the get with the index `get` has its answer: the writes of the siblings that it returned, and the latest
/// repair of a node that replied to it. Without that repair, the node's reply would contradict the arrows that lead to the node.
/// For a get that goes back in time, the write that the get before it has returned comes first.
fn sources<'a>(view: &View<'a>, episodes: &[Episode<'a>], get: usize) -> Vec<usize> {
    let Some(op) = episodes[get].op(view).filter(|op| !op.kind.is_write()) else { return Vec::new() };
    let Some(end) = op.end_by(view.position) else { return Vec::new() };
    let repairs_a_reply = |index: &usize| {
        end.replies.iter().any(|node| episodes[*index].repairs(view, &op.key, *node, end.position))
    };
    let is_write =
        |index: &usize| episodes[*index].op(view).is_some_and(|it| it.kind.is_write() && it.key == op.key);
    let repair = (0..get).rev().take_while(|index| !is_write(index)).find(repairs_a_reply);
    let writes = writers(view.trace(), end);
    let is_sibling = |index: &usize| {
        writes.clone().count() > 1
            && writes.clone().any(|write| episodes[*index].topic == Topic::Request(write.request))
    };
    let newer = missed_since_last_get(view.recording, op).map(|(_, write)| Topic::Request(write.request));
    let newer = (0..get).rev().find(|index| Some(episodes[*index].topic) == newer);
    newer.into_iter().chain(repair).chain((0..get).rev().filter(is_sibling)).collect()
}

/// Whether the last action up to the start of an episode was a manual one, rather than a step of the scenario.
fn is_manual(view: &View<'_>, episode: &Episode<'_>) -> bool {
    let acts = &view.trace().act_positions();
    let latest = acts[..acts.partition_point(|act| *act <= episode.start)].last();
    view.close_up().is_none() && latest.is_some_and(|act| facts::is_manual(view.recording, *act))
}
