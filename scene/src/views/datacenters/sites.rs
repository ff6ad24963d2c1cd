//! Draws the cluster's topology: datacenters as boxes, their racks, the nodes with their data, the messages, and the clients at
//! the edge.

mod boxes;
mod clients;
mod flight;
mod floor;
mod handles;
mod nodes;
mod request;

pub(super) use flight::draw as draw_moving;
pub(super) use floor::MOST;
pub use floor::{Floor, Frame, Rack, Site};
pub use handles::{Does, Handle, handles, of_node};

use crate::draw::canvas::{Canvas, Layer};
use crate::draw::mark::Mark;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::availability::Share;

/// The whole picture.
#[must_use]
pub fn marks(view: &View<'_>, size: Size) -> Vec<Mark> {
    let floor = Floor::new(view, size);
    [still(view, &floor), moving(view, &floor)].into_iter().flat_map(|layer| layer.marks).collect()
}

/// Datacenters, racks, nodes with their data, and clients. This layer changes with the position and the selection.
#[must_use]
pub fn still(view: &View<'_>, floor: &Floor<'_>) -> Layer {
    Canvas::layer_of(floor.size, |canvas| draw_still(view, floor, &[], canvas))
}

/// The messages in flight. This layer changes with every moment.
#[must_use]
pub fn moving(view: &View<'_>, floor: &Floor<'_>) -> Layer {
    let still = |canvas: &mut Canvas| draw_still(view, floor, &[], canvas);
    Canvas::layer_over(floor.size, still, |canvas| draw_moving(view, floor, &|_, _| true, canvas))
}

/// Draws the [`still`] layer, with these ownership shares beside their nodes.
pub(super) fn draw_still(
    view: &View<'_>,
    floor: &Floor<'_>,
    ownership: &[(NodeId, Share)],
    canvas: &mut Canvas,
) {
    boxes::draw(view, floor, canvas);
    clients::draw(view, floor, canvas);
    nodes::draw(view, floor, ownership, canvas);
}

/// Keeps callouts off what lies over the still layer: a player's buttons, and the request's messages.
pub(super) fn reserve(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    for handle in handles(view, floor).iter().filter(|handle| handle.has_word) {
        canvas.placer().take(handle.frame.rect());
    }
    for route in flight::routes(view, floor) {
        canvas.placer().take_mark(&route);
    }
}

#[cfg(test)]
mod tests;
