//! The ring's layer for a crowd of nodes, and the key under which a host caches the ring's lowest layer.

use crate::View;
use crate::draw::mark::{Ink, Mark};
use crate::views::callouts;
use crate::views::common::layout::Layout;

use crate::draw::canvas::Layer;
pub use crate::views::common::layout::CROWD;

/// The layer with a dot for each node if there are too many nodes for discs; otherwise it is empty. It changes with the nodes'
/// states.
#[must_use]
pub(crate) fn crowd(view: &View<'_>, layout: &Layout) -> Layer {
    let mut layer = Layer::default();
    if layout.nodes <= CROWD {
        return layer;
    }
    let radius = layout.disc.clamp(0.8, 4.0);
    for node in view.setup().nodes() {
        let dot = Mark::circle(layout.node(node), radius);
        layer.marks.push(if view.is_up(node) {
            dot.fill(Ink::Node(node))
        } else {
            dot.line_of(Ink::Muted, 0.6)
        });
    }
    layer
}

/// A cache key for the ring's band and its crowd of nodes. It changes whenever they do, provided that the run, the size and the palette
/// stay the same.
#[must_use]
pub fn shape(view: &View<'_>) -> u64 {
    let plan = &view.snapshot.plan;
    let moves = plan.moves().len() as u64;
    let begin = u64::from(plan.epoch()).wrapping_mul(1 << 32).wrapping_add(moves);
    // The callouts that are currently shown take space from the ring, so they are part of the key.
    let begin = callouts::due(view)
        .iter()
        .fold(begin, |sum, (index, _)| sum.wrapping_mul(67).wrapping_add(*index as u64 + 1));
    view.snapshot.nodes.iter().fold(begin, |sum, node| {
        // Multiplying by the FNV prime mixes the nodes' states into the hash.
        sum.wrapping_mul(0x0100_0000_01b3)
            .wrapping_add(node.state as u64 + 1 + (u64::from(view.snapshot.side(node.id)) << 8))
    })
}

#[cfg(test)]
mod tests;
