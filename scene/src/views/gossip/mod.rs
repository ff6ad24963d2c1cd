//! The Gossip view: what each node knows about one node, called *the member*, and the gossip messages that carry that
//! knowledge: the member's heartbeat counter, or its request to join or leave.
//!
//! The nodes are on a ring, with a card beside each, arrows between them, a headline in the middle and a legend at the bottom.
//! When space is short, the ring shrinks and the headline moves above it. Next the cards lose detail, and finally each card is
//! replaced by a short bar. A join in a large cluster has a `curve` beside the ring.
//!
//! A scenario that shows only gossip opens with the whole tables of heartbeat counters of two nodes instead (see `opening`).

pub mod rumour;

mod arrows;
mod card;
mod curve;
mod layout;
mod opening;
mod picture;
mod table;
#[cfg(test)]
mod tests;
mod words;

use super::{Disc, Experiment, Row};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::story::Scene;
use crate::views::common::suspicion::{GOSSIP_IS_OFF, Suspicion};
use crate::views::highlight::Highlight;
use layout::Layout;
use opening::Opening;
use picture::Picture;
pub(super) use words::{caption, caption_of_subject, headline};

/// The limit on the nodes that a text alternative lists, and on the earlier arrows that are drawn for a join or leave.
const MOST_LISTED: usize = 12;

pub(super) const ROW: Row = Row {
    name: "gossip",
    title: "Gossip",
    highlight: Highlight::Suspicion,
    shows_requests: false,
    empty,
    offer,
    still,
    moving: Some(moving),
    discs,
    caption,
    describe: words::describe,
    ..Row::BLANK
};

/// Why there is nothing to draw. The view is drawn even if every node is down, since a reader restarts nodes by clicking them.
fn empty(scene: &Scene<'_>) -> Option<&'static str> {
    match scene.view.snapshot.config.gossip {
        None => Some(GOSSIP_IS_OFF),
        Some(_) => (scene.view.setup().names.len() < 2).then_some("no other node is running to gossip with"),
    }
}

/// Offers to crash a node while the member is running and none of the nodes that watch it suspects it.
fn offer(scene: &Scene<'_>) -> Option<Experiment> {
    let beliefs = Suspicion::of(scene)?;
    let is_trusted = beliefs.suspects == 0 && !beliefs.observers.is_empty();
    (scene.view.runs(beliefs.member) && is_trusted).then_some(Experiment::Crash)
}

fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    if let Some(opening) = Opening::of(scene) {
        opening.still(canvas);
    } else if let Some(picture) = Picture::of(scene, canvas.size()) {
        picture.still(canvas);
    }
}

fn moving(scene: &Scene<'_>, canvas: &mut Canvas) {
    if let Some(opening) = Opening::of(scene) {
        opening.moving(canvas);
    } else if let Some(picture) = Picture::of(scene, canvas.size()) {
        picture.moving(canvas);
    }
}

fn discs(scene: &Scene<'_>, size: Size) -> Vec<Disc> {
    let layout = match Opening::of(scene) {
        Some(opening) => opening.layout(size),
        None => match Picture::of(scene, size) {
            Some(picture) => picture.into_layout(),
            None => Layout::of(scene, size),
        },
    };
    layout.dial.discs()
}
