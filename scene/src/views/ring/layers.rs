//! The ring's picture, in layers by how often they change. From the bottom up: [`band`] (ring, size, palette), [`crowd`]
//! (condition of the nodes), [`still`] (position, selection) and [`moving`] (every frame).

use super::dial::Dial;
use super::{labels, middle, places};
use crate::draw::gaps;
use crate::draw::mark::{Area, Ink, Mark, Thing};
use crate::facts::progress;
use crate::views::callouts::{self, Subject};
use crate::views::ring::layout::Layout;
use crate::views::ring::values::Values;
use crate::views::ring::{clients, messages, node, part, reach, walk};
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// A layer: the marks to paint, and the areas for hit testing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layer {
    /// The marks in painting order, bottom first.
    pub marks: Vec<Mark>,
    /// The hit-test areas, bottom first: a later one lies above an earlier one.
    pub areas: Vec<Area>,
}

/// The geometry for a view and a size.
#[must_use]
pub fn layout(view: &View<'_>, size: Size) -> Layout {
    Layout::new(size, view.setup().names.len() as u32)
}

/// The ownership band: changes only with the ring and the size.
#[must_use]
pub fn band(view: &View<'_>, layout: &Layout) -> Layer {
    let plan = &view.snapshot.plan;
    Layer { marks: crate::views::ring::band::marks(plan, view.setup(), layout), areas: Vec::new() }
}

/// With more nodes than this, nodes are drawn as dots, and only the currently relevant ones get discs.
pub const CROWD: u32 = 200;

/// The nodes as dots if there are too many for discs, otherwise nothing. Changes with the condition of the nodes.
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

/// A number that changes when [`band`] or [`crowd`] change for a reason other than run, size and palette.
#[must_use]
pub fn shape(view: &View<'_>) -> u64 {
    let plan = &view.snapshot.plan;
    let moves = plan.moves().len() as u64;
    let begin = u64::from(plan.epoch()).wrapping_mul(1 << 32).wrapping_add(moves);
    // The callouts that are due decide how much room the ring has.
    let begin = callouts::due(view)
        .iter()
        .fold(begin, |sum, (index, _)| sum.wrapping_mul(67).wrapping_add(*index as u64 + 1));
    view.snapshot.nodes.iter().fold(begin, |sum, node| {
        // The FNV prime, which scatters the numbers.
        sum.wrapping_mul(0x0100_0000_01b3).wrapping_add(node.state as u64 + 1)
    })
}

/// Whether a node in a crowd gets its own disc and name: it is selected, hovered, involved in the request, or one of a few
/// nodes that are not up.
fn apart(view: &View<'_>, node: NodeId, parties: &[NodeId], downs: usize) -> bool {
    /// If more nodes than this are not up, they stay dots without a fill.
    const MOST: usize = 40;
    view.selection.node == Some(node)
        || view.selection.hover == Some(Thing::Node(node))
        || parties.contains(&node)
        || (downs <= MOST && view.state(node) != NodeState::Up)
}

/// Nodes with what they hold, the key's walk, who took part, the clients and the words in the middle: changes with position
/// and selection.
#[must_use]
pub fn still(view: &View<'_>, layout: &Layout) -> Layer {
    still_on(view, &Dial::even(*layout))
}

pub(super) fn still_on(view: &View<'_>, dial: &Dial) -> Layer {
    let (mut layer, mut lines, mut placer) = (Layer::default(), Vec::new(), dial.placer());
    reach::draw(view, dial, &mut lines);
    placer.take_marks(&lines);
    placer.take_marks(&messages::routes(view, dial));
    let named = nodes(view, dial, &mut layer);
    places::further_tokens(view, dial, &mut layer.marks);
    let badges = node::badges(view, dial);
    placer.take_marks(&badges);
    layer.marks.extend(badges);
    walk::draw(view, dial, &mut placer, &mut layer, &mut lines);
    places::numbers(view, dial, &mut placer, &mut layer.marks);
    places::keys(view, dial, &named_keys(view, dial), &mut placer, &mut layer);
    walk::skipped(view, dial, &mut placer, &mut layer.marks);
    if !dial.bare {
        middle::draw(view, dial, &mut placer, &mut layer.marks);
    }

    let (values, roles) = (
        Values::of_key(view),
        if dial.headline.is_none() && !dial.bare { part::roles(view) } else { Vec::new() },
    );
    let role = |node| roles.iter().find(|(of, _)| *of == node).map(|(_, role)| role);
    let mut all: Vec<_> = named
        .into_iter()
        .flat_map(|(node, radius)| node::labels(view, dial, (node, radius), values.as_ref(), role(node)))
        .collect();
    all.extend(clients::labels(view, dial));
    labels::draw(view, dial, &placer, &all, &mut layer, &mut lines);

    messages::trails(view, dial, &mut lines);
    walk::spokes(view, dial, &mut lines);
    let texts: Vec<_> = layer.marks.iter().chain(&lines).filter_map(gaps::extent).collect();
    layer.marks.splice(..0, gaps::around(&texts, lines));
    layer
}

/// The keys to label: the current key (on a ring with a size) and the placed keys. Holders are listed only without a current key.
fn named_keys<'a>(view: &View<'a>, dial: &Dial) -> Vec<places::Named<'a>> {
    let shown = view.key().filter(|_| view.snapshot.plan.ring().options().size().is_some());
    let notes = |key| if shown.is_none() { places::holders(view, dial, key) } else { Vec::new() };
    let keys = shown.into_iter().chain(places::placed(view).filter(|key| Some(*key) != shown));
    keys.map(|key| places::Named { key, notes: notes(key), matters: shown.is_none_or(|shown| shown == key) })
        .collect()
}

/// Draws the discs. Returns the nodes that got a disc rather than a dot, with their radii.
fn nodes(view: &View<'_>, dial: &Dial, Layer { marks, areas }: &mut Layer) -> Vec<(NodeId, f64)> {
    let crowded = dial.nodes > CROWD;
    let parties = if crowded { parties(view) } else { Vec::new() };
    let downs = view.snapshot.nodes.iter().filter(|node| node.state != NodeState::Up).count();
    let mut drawn = Vec::new();
    for node in view.setup().nodes() {
        let at = dial.node(node);
        // In a crowd, hit areas are small so that the pointer selects the nearest node.
        let reach = dial.disc.max(if crowded { 3.0 } else { 12.0 });
        areas.push(Area { thing: Thing::Node(node), from: at, to: at, reach });
        if !crowded || apart(view, node, &parties, downs) {
            let radius = if crowded { 7.0 } else { node::radius(view, dial, node) };
            node::halo(view, dial, node, radius, marks);
            node::disc(view, node, (at, radius), marks);
            drawn.push((node, radius));
        } else {
            Subject::Node(node).pin_disc(view, (at, 3.0), marks);
        }
    }
    drawn
}

/// The nodes with a part in the selected request: the one that was asked, its coordinator, the replicas and their
/// fallbacks.
fn parties(view: &View<'_>) -> Vec<NodeId> {
    let Some(op) = view.op() else { return Vec::new() };
    let progress = progress::Progress::outline(view, op);
    let slots = progress.iter().flat_map(|progress| &progress.slots);
    let slots = slots.flat_map(|slot| slot.fallback.into_iter().chain([slot.node]));
    let coordinator = op.coordinator.filter(|(_, since)| *since <= view.position).map(|(node, _)| node);
    slots.chain(coordinator).chain([op.via]).collect()
}

/// The messages in flight. This layer changes with every moment.
#[must_use]
pub fn moving(view: &View<'_>, layout: &Layout) -> Layer {
    moving_on(view, &Dial::even(*layout))
}

pub(super) fn moving_on(view: &View<'_>, layout: &Dial) -> Layer {
    let mut layer = Layer::default();
    messages::draw(view, layout, &mut layer.marks, &mut layer.areas);
    layer
}

#[cfg(test)]
mod tests;
