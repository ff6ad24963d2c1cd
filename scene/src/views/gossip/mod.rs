//! The Gossip view: what each node knows of one member, and the messages that carry it.

pub mod rumour;

mod arrows;
mod card;
mod layout;
mod picture;
mod suspicion;
#[cfg(test)]
mod tests;
mod words;

use super::{Experiment, Row};
use crate::views::highlight::Highlight;
use layout::Layout;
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
    still: |scene, canvas| Picture::of(scene, canvas.size()).iter().for_each(|picture| picture.still(canvas)),
    moving: Some(|scene, canvas| {
        Picture::of(scene, canvas.size()).iter().for_each(|picture| picture.moving(canvas));
    }),
    discs: |scene, size| Layout::of(scene, size).dial.discs(),
    caption,
    describe: words::describe,
    ..Row::BLANK
};
