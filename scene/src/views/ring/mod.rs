//! The Ring view: which nodes store a key, and how a request fans out to them.
//!
//! # What it shows
//!
//! - The *band*: the hash ring, with each token range in the colour of its owner.
//! - A *disc* for each node. Beside a disc, *chips* (small boxes) show the node's versions of the selected key.
//! - The key's *walk*: the clockwise path from the key's position to its replicas.
//! - The *panel*: a verdict, the *tally* (a table of the replicas' responses and replies), and the cause of the request's outcome.
//!   In place of the tally, it may have a diagram of the cluster's own [`work`], or of the [`worst_case`] for N, R and W.
//!   Under a workload, it counts the requests.
//! - The [`belt`] inside the band, with the unnamed keys and the ranges that such work concerns.
//! - Under a workload, its [`traffic`]: the nodes' loads, the keys, and a sample of the messages.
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
//! Each part owns its space. The panel gets its room before the ring is laid out, and the ring's middle belongs to the messages.
//! Around the ring, [`still`] places the labels by priority. All are measured for the end of the request, so that nothing moves during
//! playback.
//!
//! # When space is short
//!
//! Most texts have several *forms*, from full to terse, and get the fullest form that fits. The parts that are placed last are
//! dropped first: other clients' earlier answers, the names of extra keys, link labels, and token positions. With more than 200 nodes,
//! discs become dots, and more than 200 messages in flight are bundled by link.
//!
//! A figure that chooses its own height shows every name and value whole at least once: what the ring lacks is in the panel.

mod belt;
pub mod layers;
pub mod legend;
mod lines;
pub mod messages;
pub mod overlap;
mod panel;
mod routes;
mod still;
pub mod stretch;
#[cfg(test)]
mod tests;
mod traffic;
mod work;

use super::below::Entry;
use super::panels::Panelled;
use super::{Boards, Row};
use crate::Size;
use crate::draw::board::Board;
use crate::draw::canvas::Canvas;
use crate::draw::needs::Part;
use crate::draw::parts::is_narrow;
use crate::facts::wait;
use crate::story::Scene;
use crate::story::detail::Detail;
use crate::views::common::dial::Dial;
use crate::views::common::partition::Partition;
use crate::views::common::staging::Staging;
use crate::views::common::summary::{self, HintOwners, caption, holdings_and_requests};
use crate::views::common::{beliefs, grips, places, worst_case};
use traffic::Traffic;
use work::Work;

pub(super) const ROW: Row = Row {
    name: "ring",
    title: "Ring",
    has_low_layout: true,
    size: Size { width: 640.0, height: 480.0 },
    boards: Some(Boards { class: "figure", for_room: Board::for_ring, further: &Board::FOR_RING }),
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
    panel: Some(Panelled { contents: panel::contents, of: panel::of, is_tall: panel::is_tall }),
    traffic: crate::views::traffic::Host::InPanel,
    below: entries,
    // A taller picture has room for the clients and the keys above and below the ring.
    roomy: |_, size, below| match below.has(Part::Requests) || below.has(Part::Keys) {
        true if is_narrow(size) => (size.width * 1.1).min(440.0),
        true => size.width.min(700.0) * 0.66,
        false => 0.0,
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
    let mut dial = Dial::of(scene, canvas.size());
    let traffic = Traffic::of(scene, &dial);
    // The tokens' numbers would stand among the keys, and only explain the position of a key that is named.
    if traffic.is_some() && scene.view.key().is_none() && places::placed(&scene.view).next().is_none() {
        dial.hidden = dial.hidden.with(Detail::Positions);
    }
    let work = Work::of(scene);
    let staging = staging(scene, work.as_ref());
    let has_heading = !dial.bare && panel::is_heading_in_middle(scene, &staging);
    let heading = has_heading.then(|| panel::heading(&scene.view, &staging)).flatten();
    still::Painter::new(&scene.view, &dial, &staging, work.as_ref())
        .with_traffic(traffic.as_ref())
        .draw(heading.as_ref(), canvas);
    if let Some(gesture) = scene.gesture {
        grips::draw_trace(&scene.view, &dial, gesture, canvas);
    }
}

/// Draws the messages in flight.
fn draw_moving(scene: &Scene<'_>, canvas: &mut Canvas) {
    let dial = Dial::of(scene, canvas.size());
    let mut staging = staging(scene, Work::of(scene).as_ref());
    if staging.is_count {
        // The flow takes the place of the messages that are truly in flight, which would only flicker.
        staging.has_specks = false;
        traffic::flow::draw(scene, &dial, &staging, canvas);
    }
    messages::draw(&scene.view, &dial, &staging, canvas);
}

fn staging<'a>(scene: &Scene<'a>, work: Option<&Work>) -> Staging<'a> {
    let staging = Staging::of(scene);
    match work {
        Some(work) => staging.with_background(work.messages(&scene.view)),
        None => staging,
    }
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let mut lines = summary::describe(scene);
    if scene.has_worst_case {
        lines.splice(..1, worst_case::describe(scene));
    } else if let Some(work) = Work::of(scene) {
        lines.splice(1..1, work.describe(&scene.view));
    }
    let view = &scene.view;
    let staging = Staging::of(scene);
    lines.extend(traffic::describe(scene));
    lines.extend(wait::of(view).map(|wait| wait.sentence()));
    lines.extend(panel::siblings(view, &staging).and_then(|siblings| siblings.describe(view)));
    let delivered = staging.tidings.iter().filter(|tiding| tiding.arrival <= view.position);
    lines.extend(delivered.map(|tiding| tiding.sentence(view)));
    for (node, distrust) in beliefs::between_requests(view, &staging) {
        lines.extend(distrust.sentences(view, node));
    }
    lines
}

/// What the panel has to add if the ring lacks it: the nodes' values, the clients' requests, the beliefs and the keys.
fn entries(scene: &Scene<'_>, width: f64) -> Vec<Entry> {
    let view = &scene.view;
    let mut entries = holdings_and_requests(scene, width, HintOwners::Required);
    entries.extend(beliefs::entries(view, &Staging::of(scene), width));
    let others = places::placed(view).filter(|key| Some(*key) != view.key());
    entries.extend(places::entries(scene, view.key().into_iter().chain(others)));
    entries
}
