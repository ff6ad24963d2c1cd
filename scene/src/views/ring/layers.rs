//! The ring's picture, in layers by how often they change. From the bottom up: [`band`] (ring, size, palette), [`crowd`]
//! (condition of the nodes), [`still`] (position, selection) and [`moving`] (every frame).

use super::cards::Stand;
use super::dial::Dial;
use super::layout::Layout;
use super::lines::Lines;
use super::middle::Surroundings;
use super::partition::Partition;
use super::routes::{Lane, Routes};
use super::staging::Staging;
use super::tally::Table;
use super::values::Values;
use super::{cards, clients, labels, messages, middle, node, part, places, reach, walk};
use crate::draw::advances::MONO;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Lettering, Mark, Thing};
use crate::facts::progress;
use crate::narration::text;
use crate::views::callouts;
use crate::{Size, View};
use ringside_core::{Key, NodeId};
use ringside_sim::trace::OpKind;
use ringside_sim::{NodeState, Op};
use std::collections::BTreeMap;

pub use crate::draw::canvas::Layer;

/// The width of a usual chip with its padding, in letters.
const USUAL_LETTERS: f64 = 6.5;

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
        sum.wrapping_mul(0x0100_0000_01b3)
            .wrapping_add(node.state as u64 + 1 + (u64::from(view.snapshot.side(node.id)) << 8))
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
    Canvas::layer_of(layout.size, |canvas| {
        draw_still(view, &Dial::even(*layout), &Staging::of_view(view), canvas);
    })
}

/// The part of the picture that a partition divides.
pub(super) fn room(dial: &Dial) -> Rect {
    Rect::new(dial.size.centre(), dial.size)
}

/// Draws what stays in its place during a request first, so that nothing that changes can move it.
pub(super) fn draw_still<'a>(view: &View<'a>, dial: &Dial, staging: &Staging<'a>, canvas: &mut Canvas) {
    reserve(view, dial, canvas);
    // With one copy of each key, a picture without a request is about the ranges.
    if staging.follows_key && (staging.request.is_some() || !view.has_single_copies()) {
        walk::pale_rest(view, dial, canvas);
    }
    let partition = Partition::of(view, dial);
    let stands = (!staging.tune.is_empty()).then(|| stands(view, dial, staging, &partition, canvas));
    let walls = partition.walls(room(dial));
    let lines = Lines::of(view, staging);
    let changed = reach::changed(view);
    let parties = columns(view, staging);
    let chip = value_width(view, dial, staging);
    if !dial.bare {
        let values = labels::usual_places(dial, canvas.placer(), &parties, chip);
        let others = lines.earlier.iter().copied().chain(changed.iter().map(reach::Changed::link).take(4));
        let links =
            lines.links.iter().copied().chain(others.filter(|link| !lines.links.contains(link))).collect();
        let around = Surroundings { links, values, walls: walls.clone() };
        middle::draw(view, dial, staging, &around, canvas);
    }
    let middle = canvas.kept_clear();
    let routes = Routes::new(dial, &middle, &walls);
    partition.draw_walls(room(dial), canvas);
    lines.reserve(routes, canvas);
    let course = |changed: &reach::Changed<'_>| routes.course(changed.from, changed.to, Lane::First);
    // A link has one line, and that of a message takes precedence.
    for changed in changed.iter().filter(|changed| !lines.is_drawn(changed.link())) {
        changed.draw_line(course(changed), canvas);
    }

    let named = nodes(view, dial, canvas);
    places::further_tokens(view, dial, canvas);
    let further = places::further_dots(view, dial, staging.keys, canvas);
    keys_and_walk(view, dial, &further, canvas);
    let mut kept_free = labels::usual_places(dial, canvas.placer(), &parties, chip);
    // A coordinator without a value has only its word, which would otherwise end up beside the client, and seem to name that.
    if let Some((node, _)) =
        staging.request.and_then(|op| op.coordinator).filter(|(node, _)| !parties.contains(node))
    {
        let width = Lettering::plain(dial.small).width(&view.word("coordinator"));
        kept_free.extend(labels::usual_places(dial, canvas.placer(), &[node], width));
    }
    let drawn = match stands {
        Some(stands) => {
            stands.iter().for_each(|(op, stand)| stand.draw(dial, &staged_client(view, staging, op), canvas));
            stands.iter().map(|(op, _)| op.client.clone()).collect()
        }
        None => draw_clients(view, dial, staging, &kept_free, canvas),
    };
    let left_out = staging.other_clients(view).into_iter().filter(|op| !drawn.contains(&op.client));
    let (failed, others): (Vec<_>, Vec<_>) =
        left_out.map(|op| staged_client(view, staging, op)).partition(|client| client.is_alarm);
    // A failure has the first claim to the room, and any other earlier answer the last.
    failed.iter().for_each(|client| cards::draw_aside(dial, client, canvas));
    draw_labels(view, dial, staging, &named, canvas);
    places::numbers(view, dial, canvas);
    partition.name(view, dial, room(dial), canvas);
    changed.iter().for_each(|changed| changed.draw_label(view, dial, course(changed), canvas));
    places::further_names(view, dial, &further, canvas);
    others.iter().for_each(|client| cards::draw_aside(dial, client, canvas));

    // These come last, so that no label moves when a node is selected.
    for (node, radius) in named {
        canvas.underlay(node::halo(view, dial, node, radius));
    }
    lines.draw(view, dial, routes, canvas);
    walk::spokes(view, dial, canvas);
}

/// Takes the room of the band, the discs and their badges, which are drawn after the middle.
pub(crate) fn reserve(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    dial.reserve(canvas.placer());
    node::badges(view, dial).iter().for_each(|mark| canvas.placer().take_mark(mark));
}

/// Draws the keys, and the way of the current one to its replicas.
pub(crate) fn key_and_walk(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    keys_and_walk(view, dial, &[], canvas);
}

/// As [`key_and_walk`], without the keys that are `drawn` already.
fn keys_and_walk(view: &View<'_>, dial: &Dial, drawn: &[&Key], canvas: &mut Canvas) {
    canvas.draw_all(node::badges(view, dial));
    walk::draw(view, dial, canvas);
    let mut named = named_keys(view, dial);
    named.retain(|named| !drawn.contains(&named.key));
    places::keys(view, dial, &named, canvas);
    walk::skipped(view, dial, canvas);
}

/// The replicas and fallbacks that the staged request has sooner or later.
fn columns<'a>(view: &View<'a>, staging: &Staging<'a>) -> Vec<NodeId> {
    let last = View { position: staging.last_position(view), ..*view };
    let owners = || {
        view.key().filter(|_| staging.follows_key).map(|key| view.snapshot.owners(key)).unwrap_or_default()
    };
    Table::of(&last, staging).map_or_else(owners, |table| table.columns)
}

/// The width of the chip of the staged put.
fn value_width<'a>(view: &View<'a>, dial: &Dial, staging: &Staging<'a>) -> f64 {
    let letters = |op: &Op| if let OpKind::Put(value) = &op.kind { text::cells(value.as_str()) } else { 0 };
    let letters = staging.requests(view).map(letters).max().unwrap_or(0).clamp(4, 9);
    (letters as f64 + 1.5) * dial.small * MONO
}

/// Takes the places of the clients, by only those parts of the picture that no choice changes.
fn stands<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    partition: &Partition,
    canvas: &mut Canvas,
) -> Vec<(&'a Op, Stand)> {
    let Some(request) = staging.request.filter(|op| !op.is_preloaded()) else { return Vec::new() };
    let mut plan = canvas.part(canvas.size());
    dial.reserve(plan.placer());
    partition.draw_walls(room(dial), &mut plan);
    let nodes: Vec<NodeId> = if staging.tune.moves_replicas() {
        // The key's walk may pass anywhere.
        plan.placer().take_band(Circle::new(dial.centre, dial.band_outer + dial.small), dial.band_outer);
        view.setup().nodes().filter(|_| dial.nodes <= CROWD).collect()
    } else {
        key_and_walk(view, dial, &mut plan);
        view.snapshot.owners(&request.key)
    };
    let kept_free = labels::usual_places(dial, plan.placer(), &nodes, dial.small * MONO * USUAL_LETTERS);
    let find = |op: &'a Op| {
        let is_needed = op.request == request.request;
        let stand =
            Stand::find(dial, &clients::with_any_answer(view, op), &kept_free, is_needed, plan.placer())?;
        stand.take(dial, &clients::client(view, op), canvas.placer());
        Some((op, stand))
    };
    [request].into_iter().chain(staging.other_clients(view)).filter_map(find).collect()
}

/// The client of a request, which stands aside unless the staging is about that request or shows it as the write before.
fn staged_client<'a>(view: &View<'a>, staging: &Staging<'a>, op: &Op) -> cards::Client {
    let mut central = staging.request.into_iter().chain(staging.other_writer(view));
    cards::Client { is_aside: central.all(|own| own.request != op.request), ..clients::client(view, op) }
}

/// Draws the client of the staged request, and that of the write before it if there is room. Returns their names.
fn draw_clients<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    kept_free: &[Rect],
    canvas: &mut Canvas,
) -> Vec<String> {
    let Some(request) = staging.request.filter(|op| !op.is_preloaded()) else { return Vec::new() };
    let earlier = staging.other_writer(view).map(|write| clients::client(view, write));
    cards::draw(dial, &clients::client(view, request), earlier.as_ref(), kept_free, canvas)
}

fn draw_labels<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    named: &[(NodeId, f64)],
    canvas: &mut Canvas,
) {
    let values = Values::of_key(view);
    let roles = if dial.bare { BTreeMap::new() } else { part::roles(view, staging) };
    let label = |(node, radius): &(NodeId, f64)| {
        let role = roles.get(node).copied().unwrap_or_default();
        node::whole_label(view, dial, *node, *radius, values.as_ref(), role)
    };
    labels::draw(dial, &named.iter().map(label).collect::<Vec<_>>(), canvas);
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
fn nodes(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) -> Vec<(NodeId, f64)> {
    let crowded = dial.nodes > CROWD;
    let parties = if crowded { parties(view) } else { Vec::new() };
    let downs = view.snapshot.nodes.iter().filter(|node| node.state != NodeState::Up).count();
    let mut drawn = Vec::new();
    for node in view.setup().nodes() {
        let at = dial.node(node);
        // In a crowd, hit areas are small so that the pointer selects the nearest node.
        let reach = dial.disc.max(if crowded { 3.0 } else { 12.0 });
        canvas.spot(Thing::Node(node), at, reach);
        if !crowded || apart(view, node, &parties, downs) {
            let radius = if crowded { 7.0 } else { node::radius(view, dial, node) };
            node::disc(view, node, Circle::new(at, radius), canvas);
            drawn.push((node, radius));
        } else {
            canvas.pin(Pinned::Node(node), Rect::square(at, 6.0));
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
    let dial = Dial::even(*layout);
    let staging = Staging::of_view(view);
    let still = |canvas: &mut Canvas| draw_still(view, &dial, &staging, canvas);
    Canvas::layer_over(layout.size, still, |canvas| messages::draw(view, &dial, &staging, canvas))
}

#[cfg(test)]
mod tests;
