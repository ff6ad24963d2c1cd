//! The Gossip view: what each node knows of one member, and the messages that carry it. A story of nothing but gossip opens with
//! the whole tables of two nodes.

pub mod rumour;

mod arrows;
mod card;
mod layout;
mod opening;
mod picture;
mod suspicion;
mod table;
#[cfg(test)]
mod tests;
mod words;

use super::{Experiment, Row};
use crate::views::highlight::Highlight;
use layout::Layout;
use opening::Opening;
use picture::Picture;
use suspicion::Suspicion;
pub(super) use words::{caption, headline};

pub(super) const OFF: &str = "gossip is off, so nodes have no beliefs about each other";

/// The most nodes whose every message is drawn, and whose beliefs are all put into words.
const FEW: usize = 12;

pub(super) const ROW: Row = Row {
    name: "gossip",
    title: "Gossip",
    highlight: Highlight::Suspicion,
    shows_requests: false,
    // It is drawn even if every node is down, since a reader restarts them in it.
    empty: |scene| match scene.view.snapshot.config.gossip {
        None => Some(OFF),
        Some(_) => (scene.view.setup().names.len() < 2).then_some("no other node is running to gossip with"),
    },
    offer: |scene| {
        Suspicion::of(scene)
            .filter(|found| {
                scene.view.runs(found.member) && found.suspects == 0 && !found.observers.is_empty()
            })
            .map(|_| Experiment::Crash)
    },
    still: |scene, canvas| match Opening::of(scene) {
        Some(opening) => opening.still(canvas),
        None => Picture::of(scene, canvas.size()).iter().for_each(|picture| picture.still(canvas)),
    },
    moving: Some(|scene, canvas| match Opening::of(scene) {
        Some(opening) => opening.moving(canvas),
        None => Picture::of(scene, canvas.size()).iter().for_each(|picture| picture.moving(canvas)),
    }),
    discs: |scene, size| {
        Opening::of(scene)
            .map_or_else(|| Layout::of(scene, size), |opening| opening.layout(size))
            .dial
            .discs()
    },
    caption,
    describe: words::describe,
    ..Row::BLANK
};
