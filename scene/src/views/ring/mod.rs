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

pub mod layers;
pub mod legend;
mod lines;
pub mod messages;
pub mod overlap;
pub mod stretch;
#[cfg(test)]
mod tests;

use super::below::{Entry, Written, entries};
use super::{Boards, Row};
use crate::Size;
use crate::draw::board::Board;
use crate::draw::canvas::Canvas;
use crate::draw::needs::{Part, Parts};
use crate::draw::parts::is_narrow;
use crate::story::Scene;
use crate::views::shared::dial::Dial;
use crate::views::shared::partition::Partition;
use crate::views::shared::staging::Staging;
use crate::views::shared::summary::{HintOwners, caption, describe, holdings_and_requests};
use crate::views::shared::tally::Table;
use crate::views::shared::{grips, middle, places};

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
