//! The ring's picture, in layers by how often they change. From the bottom up: [`band`] (ring, size, palette), [`crowd`]
//! (condition of the nodes), [`still`] (position, selection) and [`moving`] (every frame).

use super::still::Painter;
use super::{messages, panel};
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Mark};
use crate::views::callouts;
use crate::views::common::dial::Dial;
use crate::views::common::layout::Layout;
use crate::views::common::staging::Staging;
use crate::{Size, View};

pub use crate::draw::canvas::Layer;
pub use crate::views::common::layout::CROWD;

/// The geometry for a view and a size.
#[must_use]
pub fn layout(view: &View<'_>, size: Size) -> Layout {
    Layout::new(size, view.setup().names.len() as u32)
}

/// The layer with the ownership band. It changes only with the ring and the size.
#[must_use]
pub fn band(view: &View<'_>, layout: &Layout) -> Layer {
    let plan = &view.snapshot.plan;
    Layer { marks: crate::views::common::band::marks(plan, view.setup(), layout), areas: Vec::new() }
}

/// The layer with a dot for each node if there are too many nodes for discs; otherwise it is empty. It changes with the nodes'
/// states.
#[must_use]
pub fn crowd(view: &View<'_>, layout: &Layout) -> Layer {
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

/// A cache key for the layers [`band`] and [`crowd`]. It changes whenever they do, provided that the run, the size and the palette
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

/// The layer with the nodes and their values, the key's walk, the nodes' roles in the request, the clients, and the text in the
/// ring's middle. It changes with the position in the trace and with the selection.
#[must_use]
pub fn still(view: &View<'_>, layout: &Layout) -> Layer {
    Canvas::layer_of(layout.size, |canvas| {
        draw_without_panel(view, &Dial::even(*layout), canvas);
    })
}

fn draw_without_panel(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let staging = Staging::of_view(view);
    Painter::new(view, dial, &staging, None).draw(panel::heading(view, &staging).as_ref(), canvas);
}

/// The layer with the messages in flight. It changes in every frame.
#[must_use]
pub fn moving(view: &View<'_>, layout: &Layout) -> Layer {
    let dial = Dial::even(*layout);
    let staging = Staging::of_view(view);
    let still = |canvas: &mut Canvas| draw_without_panel(view, &dial, canvas);
    Canvas::layer_over(layout.size, still, |canvas| messages::draw(view, &dial, &staging, canvas))
}

#[cfg(test)]
mod tests;
