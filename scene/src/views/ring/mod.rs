//! The Ring view: which nodes store a key, and how a request fans out to them.
//!
//! # What it shows
//!
//! - The *band*: the hash ring, with each token range in the colour of its owner.
//! - A *disc* for each node. Beside a disc, *chips* (small boxes) show the node's versions of the selected key.
//! - The key's *walk*: the clockwise path from the key's position to its replicas.
//! - The *middle*: a heading, the *tally* (a table of the replicas' responses and replies), and the cause of the request's outcome.
//! - A *bubble* beside a node that has left a replica out of the request, with the belief that made it do so.
//! - The clients, outside the ring. Each has a *card* with its request and the answer.
//! - A line for each link that the request uses, the messages in flight, and the *walls* between the sides of a partition.
//!
//! # Layout
//!
//! [`Dial`] holds the geometry. Up to 12 nodes with one token each, or with a few tokens that the scenario places, are drawn on the
//! band at their tokens. Otherwise the nodes are spaced evenly inside the band. [`Staging`] selects the request and the messages to
//! show.
//!
//! [`layers::draw_still`] then places the parts one after another, each in space that the canvas's placer still has free: the middle,
//! the lines, the keys, the bubbles, the clients, and the nodes' labels. The middle, the bubbles and the cards are sized for
//! the end of the request, so that they do not move during playback.
//!
//! # When space is short
//!
//! Most texts have several *forms*, from full to terse, and get the fullest form that fits. The parts that are placed last are
//! dropped first: other clients' earlier answers, the names of extra keys, link labels, and token positions. A node's label loses its
//! role, then its other notes; its chips are truncated, and finally become a dot. The middle shrinks and drops the cause. Then
//! the tally moves outside the ring, cuts its replies, becomes compact, and is dropped. With more than 200 nodes, discs become dots,
//! and more than 200 messages in flight are bundled by link.
//!
//! A figure that chooses its own height shows every name and value whole at least once. What does not fit goes into a table below it.

pub mod band;
mod beliefs;
pub(crate) mod cards;
pub(crate) mod chips;
pub(crate) mod clients;
pub(crate) mod dial;
pub(crate) mod grips;
pub(crate) mod labels;
pub mod layers;
pub mod layout;
pub mod legend;
pub(crate) mod lesson;
pub(super) mod lines;
pub mod messages;
pub(crate) mod middle;
pub(crate) mod node;
pub mod overlap;
pub mod part;
mod partition;
pub(crate) mod places;
pub mod reach;
mod routes;
pub(super) mod staging;
pub mod stretch;
pub(crate) mod tally;
#[cfg(test)]
mod tests;
pub mod values;
pub mod verdict;
pub mod walk;

use super::below::{Entry, Written, entries};
use super::{Boards, Row};
use crate::draw::board::Board;
use crate::draw::canvas::Canvas;
use crate::draw::needs::{Part, Parts};
use crate::draw::parts::is_narrow;
use crate::facts::answer::Flaw;
use crate::facts::client;
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::{Size, View};
use dial::Dial;
use partition::Partition;
use ringside_sim::Op;
use staging::Staging;
use tally::Table;

pub(super) const ROW: Row = Row {
    name: "ring",
    title: "Ring",
    has_low_layout: true,
    size: Size { width: 640.0, height: 480.0 },
    boards: Some(Boards { class: "figure", for_room: Board::for_room, further: &[] }),
    // The area left for callouts: the picture minus the ring's square and a margin for labels. Only a third of that counts, since
    // callout boxes cannot fill the corners.
    spare: |size| (size.width * size.height - libm::pow(size.width.min(size.height), 2.0) * 1.15) / 3.0,
    base: draw_base,
    still: draw_still,
    moving: Some(draw_moving),
    discs: |scene, size| Dial::of(scene, size).discs(),
    grips: |scene, size| Some(grips::Grips::on_dial(&scene.view, &Dial::of(scene, size), scene.view.key())),
    caption,
    describe,
    below: |scene, width| {
        let view = &scene.view;
        let mut entries = holdings_and_requests(scene, width, HintOwners::Required);
        entries.extend(tally_below(scene, width, &entries).unwrap_or_default());
        let others = places::placed(view).filter(|key| Some(*key) != view.key());
        entries.extend(places::entries(scene, view.key().into_iter().chain(others)));
        entries
    },
    // A taller picture has a larger ring, or room for the clients above and below it. A key of names needs neither.
    roomy: |_, size, below| match below == Parts::NONE.with(Part::Names) {
        true => 0.0,
        false if is_narrow(size) => size.width * 1.25,
        false => size.width.min(700.0) * 0.72,
    },
    ..Row::BLANK
};

/// Draws the bottom layer: the tints of a partition, the ownership band, and the nodes if they are only dots.
fn draw_base(scene: &Scene<'_>, canvas: &mut Canvas) {
    let dial = Dial::of(scene, canvas.size());
    Partition::of(&scene.view, &dial).tint(dial.picture(), canvas);
    canvas.draw_all(dial.band(&scene.view));
    canvas.draw_all(layers::crowd(&scene.view, &dial).marks);
}

/// Draws what changes only from one event to the next, and marks where a drag began.
fn draw_still(scene: &Scene<'_>, canvas: &mut Canvas) {
    let dial = Dial::of(scene, canvas.size());
    layers::draw_still(&scene.view, &dial, &Staging::of(scene), canvas);
    if let Some(gesture) = scene.gesture {
        grips::draw_trace(&scene.view, &dial, gesture, canvas);
    }
}

/// Draws the messages in flight.
fn draw_moving(scene: &Scene<'_>, canvas: &mut Canvas) {
    messages::draw(&scene.view, &Dial::of(scene, canvas.size()), &Staging::of(scene), canvas);
}

/// The entries for the tally below the picture. A reply that its row has to shorten follows whole, unless one of the `others` has it.
fn tally_below(scene: &Scene<'_>, width: f64, others: &[Entry]) -> Option<Vec<Entry>> {
    let view = &scene.view;
    let staging = Staging::of(scene);
    let rows = middle::tally_below(view, &staging, width).filter(|_| !scene.presentation.bare)?;
    let written = Written::of(rows.marks());
    let is_lacking =
        |value: &str| !written.has(value) && others.iter().flat_map(|it| &it.texts).all(|text| text != value);
    let table = Table::of(view, &staging);
    let shortened = table
        .iter()
        .flat_map(Table::replies)
        .filter(|(_, chips)| chips.is_long() && chips.values().any(is_lacking));
    let whole = entries::holdings(view, shortened).into_iter().map(|entry| entry.pieces);
    Some(
        [vec![rows]]
            .into_iter()
            .chain(whole)
            .map(|pieces| Entry { part: Part::Tally, pieces, texts: Vec::new() })
            .collect(),
    )
}

/// Whether a picture has to say for whom a node keeps a hint.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum HintOwners {
    /// The picture has no other word for a hint, so its hatched chip would be unexplained.
    Required,
    /// The picture counts a node's hints where their owners do not fit.
    Optional,
}

/// The entries for the table below a picture of nodes and clients: what each node holds, and the request of each client.
pub(super) fn holdings_and_requests(scene: &Scene<'_>, width: f64, owners: HintOwners) -> Vec<Entry> {
    let view = &scene.view;
    let values = values::Values::of_key(view);
    let held = || view.setup().nodes().filter_map(|node| Some((node, values.as_ref()?.chips(view, node)?)));
    let note = |node| {
        values
            .as_ref()?
            .hint_note(view, node)
            .filter(|note| !note.is_empty() && owners == HintOwners::Required)
    };
    let mut entries = entries::holdings(view, held().filter(|(node, _)| note(*node).is_none()));
    entries.extend(
        held().filter_map(|(node, chips)| Some(entries::hint(view, node, &chips, &note(node)?, width))),
    );
    let staging = Staging::of(scene);
    let own = staging.request.filter(|op| !op.is_preloaded() && op.start_at <= view.position);
    for op in staging.other_clients(view).into_iter().rev() {
        let entry = entries::request(view, op, width);
        // Another client's success is not worth a table by itself.
        entries.push(if client::has_failed(view, op) { entry } else { Entry { texts: Vec::new(), ..entry } });
    }
    entries.extend(own.map(|op| entries::request(view, op, width)));
    entries
}

/// The caption for a figure that keeps showing its latest request after the story has moved on; `None` for any other scene.
pub(super) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    scene.back_at_request().map(|scene| scene.caption())
}

/// The text alternative of the view: the headline, the clients' answers, each node's role in the request, and each node's versions of
/// the key.
pub(super) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let scene = &scene.back_at_request().unwrap_or(*scene);
    let view = &scene.view;
    let mut lines = Vec::new();
    if let Some([heading, _]) = scene.headline() {
        lines.push(format!("{heading}."));
        lines.extend(scene.harm().map(|harm| format!("{}.", harm.line(view))));
    } else {
        if let Some(verdict) = verdict::Verdict::of(view) {
            let cause = verdict::cause(view);
            let cause = if cause.is_empty() { cause } else { format!(": {cause}") };
            lines.extend(verdict.heading.first().map(|heading| format!("{heading}{cause}.")));
        }
    }
    let staging = Staging::of(scene);
    let counterpart = staging.counterpart(view);
    let others = staging.other_clients(view).into_iter().filter(|op| Some(*op) != counterpart);
    let requests = staging.request.into_iter().chain(counterpart).chain(others);
    lines.extend(requests.filter(|op| !op.is_of_workload()).map(|op| told(view, op)));
    let table = Table::of(view, &staging).filter(|_| !view.selection.asked);
    lines.extend(table.iter().flat_map(|table| table.describe(view)));
    for (node, role) in part::roles(view, &staging) {
        lines.push(format!("{}: {}.", view.name(node), role.words(view, false).join(", ")));
    }
    lines.extend(beliefs::shown(view, &staging).iter().map(|beliefs| beliefs.sentence(view)));
    if let Some(key) = view.key().filter(|_| !view.selection.asked && !view.selection.quiz) {
        lines.push(format!(
            "Replicas of {}: {}.",
            text::brief(key.as_str()),
            text::nodes(view, &view.snapshot.owners(key))
        ));
        let values = values::Values::of_key(view);
        for (values, node) in
            values.iter().flat_map(|values| view.setup().nodes().map(move |node| (values, node)))
        {
            let clauses = [values.describe(view, node), values.describe_further_hint(view, node)];
            lines
                .extend(clauses.into_iter().flatten().map(|clause| format!("{} {clause}.", view.name(node))));
        }
    }
    lines.extend(places::describe(view));
    lines
}

/// A request and its answer as a sentence.
pub(super) fn told(view: &View<'_>, op: &Op) -> String {
    let answer = clients::Answered::of(view, op, text::LONGEST).map(|answer| {
        let missed = clients::missed(view, op, text::LONGEST).filter(|_| answer.flaw == Some(Flaw::Stale));
        label::joined([answer.whole(view)].into_iter().chain(missed), ", ")
    });
    let client = text::client_first(&op.client);
    let asked = clients::asked(view, op, text::LONGEST);
    format!("{client}, {asked}: {}.", answer.as_deref().unwrap_or("pending"))
}
