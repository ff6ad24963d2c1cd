//! Draws the cluster's topology: datacenters as boxes, their racks, the nodes with their data, the messages, and the clients beside
//! or above the boxes. In this module a *site* is a datacenter, and the [`Floor`] is the layout of the whole picture.

mod boxes;
mod clients;
mod flight;
mod floor;
mod handles;
mod lines;
mod nodes;
mod outcomes;
mod roster;
mod routes;
mod slots;
mod stack;
mod tally;

pub(super) use flight::draw as draw_moving;
pub(super) use floor::MOST_NODES;
pub use floor::{Floor, Frame};
pub use handles::{Does, Handle, handles, of_node, on_picture};
pub(super) use nodes::draw_rims;
pub(super) use outcomes::{describe as describe_outcomes, draw as draw_outcomes};

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::mark::Point;
use crate::views::common::staging::Staging;
use ringside_core::NodeId;

/// Draws the datacenters, racks, nodes and clients. Each node listed in `shares` gets a note with the first of those wordings that fits.
pub(super) fn draw_still<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    staging: &Staging<'a>,
    shares: &[(NodeId, [String; 2])],
    canvas: &mut Canvas,
) {
    let followed = lines::followed(view, floor, staging);
    boxes::draw(view, floor, canvas);
    if floor.has_no_room_for_lines() || floor.crowds_names(view) {
        canvas.need_height(roomy_height(view, floor));
    }
    lines::draw(view, floor, &followed, canvas);
    clients::draw(view, floor, staging, &followed, canvas);
    nodes::draw(view, floor, &followed, shares, canvas);
}

/// Reserves the space of what is later drawn over the still layer, so that callouts avoid it: the player's buttons
/// and the lines of messages.
pub(super) fn reserve<'a>(view: &View<'a>, floor: &Floor<'a>, staging: &Staging<'a>, canvas: &mut Canvas) {
    handles::reserve(view, floor, canvas);
    for line in lines::all(view, floor, &lines::followed(view, floor, staging)) {
        canvas.placer().take_mark(&line.course.mark());
    }
}

/// The nodes that are drawn, each with its centre and its radius.
pub(super) fn discs(view: &View<'_>, floor: &Floor<'_>) -> Vec<(NodeId, Point, f64)> {
    let holders = nodes::KeyHolders::of(view);
    floor.places().map(|(node, at)| (node, at, holders.radius(view, floor, node))).collect()
}

/// The height at which every node of a small story has room for its name and its value; 0 for any other story.
pub(super) fn roomy_height(view: &View<'_>, floor: &Floor<'_>) -> f64 {
    stack::Stack::of(view, floor).map_or(0.0, |stack| stack.height)
}

/// How many clients that have made a request are left out for lack of space.
pub(super) const fn omitted_clients(floor: &Floor<'_>) -> usize {
    floor.omitted_clients
}

#[cfg(test)]
mod tests;
