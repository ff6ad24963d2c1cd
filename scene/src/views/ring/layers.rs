//! The ring's picture, in layers by how often they change. From the bottom up: [`band`] (ring, size, palette), [`crowd`]
//! (condition of the nodes), [`still`] (position, selection) and [`moving`] (every frame).

use super::belt::Belt;
use super::lines::Lines;
use super::messages;
use super::panel;
use super::routes::{Lane, Routes};
use super::work::Work;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Ink, Mark, Thing};
use crate::draw::placer::Placer;
use crate::facts::progress;
use crate::narration::text;
use crate::story::requests;
use crate::views::callouts;
use crate::views::common::cards::FixedPlace;
use crate::views::common::chips::{FEWEST_LETTERS, USUAL_LETTERS};
use crate::views::common::dial::Dial;
use crate::views::common::layout::Layout;
use crate::views::common::panel::Heading;
use crate::views::common::partition::Partition;
use crate::views::common::staging::Staging;
use crate::views::common::values::Values;
use crate::views::common::{beliefs, cards, clients, labels, node, part, places, reach, walk};
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::trace::OpKind;
use ringside_sim::{NodeState, Op};
use std::collections::BTreeMap;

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

/// Whether a node gets a disc and a name although most nodes are only dots. It does if it is selected, hovered, one of the request's
/// `parties`, or one of a few nodes that are not up. `not_up` counts the nodes that are not up.
fn gets_disc_in_crowd(view: &View<'_>, node: NodeId, parties: &[NodeId], not_up: usize) -> bool {
    /// If more nodes than this are not up, they stay dots without a fill.
    const MOST: usize = 40;
    view.selection.node == Some(node)
        || view.selection.hover == Some(Thing::Node(node))
        || parties.contains(&node)
        || (not_up <= MOST && view.state(node) != NodeState::Up)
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
    draw_still(view, dial, &staging, None, panel::heading(view, &staging).as_ref(), canvas);
}

/// Draws the still layer, with any `heading` in the ring's middle. Each part avoids the parts placed before it, so the parts that must
/// not move during a request come first.
pub(super) fn draw_still<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    work: Option<&Work>,
    heading: Option<&Heading>,
    canvas: &mut Canvas,
) {
    dial.reserve(canvas.placer());
    node::badges(view, dial).iter().for_each(|mark| canvas.placer().take_mark(mark));
    let belt = work.map_or_else(|| Belt::of_filler(view), |work| work.belt(view));
    mark_ranges(view, dial, staging, &belt, canvas);
    let partition = Partition::of(view, dial);
    let fixed_places =
        (!staging.tune.is_empty()).then(|| reserve_fixed_places(view, dial, staging, &partition, canvas));
    let walls = partition.walls(dial.picture());
    let lines = Lines::of(view, staging);
    let faulty = reach::faulty_links(view);
    let routes = &Routes::new(view, dial);
    partition.draw_walls(dial.picture(), canvas);
    lines.reserve(routes, canvas);
    Lines::reserve_crosses(view, staging, routes, &partition, canvas);
    let course = |faulty: &reach::FaultyLink<'_>| routes.course(faulty.from, faulty.to, Lane::First);
    // Each link gets only one line, and a message's line takes precedence over the line that shows a link fault.
    for faulty in faulty.iter().filter(|faulty| !lines.is_drawn(faulty.link())) {
        faulty.draw_line(course(faulty), canvas);
    }

    let named = draw_discs(view, dial, canvas);
    places::further_tokens(view, dial, canvas);
    let further = places::further_dots(view, dial, staging.keys, canvas);
    let mut allotted = allot_labels(view, dial, staging, canvas.placer());
    if let Some(heading) = heading {
        panel::draw_in_middle(heading, dial, canvas);
    }
    let way_out = way_to_client(dial, staging);
    way_out.into_iter().for_each(|rect| canvas.placer().allot(rect));
    walk::key_and_walk_except(view, dial, &further, canvas);
    way_out.into_iter().for_each(|rect| canvas.placer().release_one(rect));
    let drawn = match fixed_places {
        Some(places) => draw_in_fixed_places(view, dial, staging, &walls, &places, canvas),
        None => draw_clients(view, dial, staging, &walls, canvas),
    };
    if let Some((node, lines)) = coordinator_notes(view, dial, staging) {
        allotted.add_notes(dial, node, &lines, canvas.placer());
    }
    if !dial.bare {
        beliefs::draw(view, dial, staging, &walls, canvas);
    }
    let left_out = staging.other_clients(view).into_iter().filter(|op| !drawn.contains(&op.client));
    let (failed, others): (Vec<_>, Vec<_>) = left_out
        .map(|op| staged_client(view, staging, &walls, op, canvas))
        .partition(|client| client.is_alarm);
    // Other clients with a failed or wrong answer are placed before the labels. The remaining clients get the space that is left at
    // the end.
    failed.iter().for_each(|client| cards::draw_aside(dial, client, canvas));
    draw_labels(view, dial, &roles(view, staging, work), &named, &allotted, canvas);
    belt.reserve(dial, canvas);
    belt.draw_words(dial, canvas);
    places::numbers(view, dial, canvas);
    partition.name(view, dial, dial.picture(), canvas);
    faulty.iter().for_each(|faulty| faulty.draw_label(view, dial, course(faulty), canvas));
    places::further_names(view, dial, &further, canvas);
    others.iter().for_each(|client| cards::draw_aside(dial, client, canvas));

    // Selection marks and lines are drawn after all labels, so that no label moves when a node is selected.
    for (node, radius) in named {
        canvas.underlay(node::halo(view, dial, node, radius));
    }
    belt.draw_dots(dial, canvas);
    lines.draw_pale(&work.map(Work::pale_links).unwrap_or_default(), routes, canvas);
    lines.draw(view, dial, routes, canvas);
    walk::spokes(view, dial, canvas);
}

/// Fades the ranges outside the cluster's work, or else outside the key's walk. With N = 1 and no request, none fades: such a picture
/// is about the ranges themselves.
fn mark_ranges(view: &View<'_>, dial: &Dial, staging: &Staging<'_>, belt: &Belt, canvas: &mut Canvas) {
    if !belt.concerned.is_empty() {
        belt.draw_ranges(dial, canvas);
        belt.reserve(dial, canvas);
    } else if staging.follows_key && (staging.request.is_some() || !view.has_single_copies()) {
        walk::pale_rest(view, dial, canvas);
    }
}

/// Draws the clients of a figure with controls, and returns their names.
fn draw_in_fixed_places<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    walls: &[Segment],
    places: &[(&'a Op, FixedPlace)],
    canvas: &mut Canvas,
) -> Vec<String> {
    for (op, place) in places {
        place.draw(dial, &staged_client(view, staging, walls, op, canvas), canvas);
    }
    places.iter().map(|(op, _)| op.client.clone()).collect()
}

/// Allots room for what the nodes show at any time during the scene's request: their values, their hints, and who coordinates.
fn allot_labels<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    placer: &mut Placer,
) -> labels::Allotted {
    let Some(key) = view.key().filter(|_| staging.follows_key && dial.around) else {
        return labels::Allotted::default();
    };
    let kept =
        view.snapshot.nodes.iter().filter_map(|node| Some((node.id, node.hints.of_key(key).next()?.0)));
    let coming =
        staging.request.into_iter().flat_map(|op| &op.hinted).map(|(hint, _)| (hint.holder, hint.owner));
    let hints: BTreeMap<NodeId, NodeId> = kept.chain(coming).collect();
    let mut holders = view.snapshot.owners(key);
    holders.retain(|node| !hints.contains_key(node));
    holders.splice(0..0, hints.keys().copied());
    let letters = |op: &Op| if let OpKind::Put(value) = &op.kind { text::cells(value.as_str()) } else { 0 };
    let letters = staging.requests(view).map(letters).max().unwrap_or(0).clamp(FEWEST_LETTERS, USUAL_LETTERS);
    places::dots(view, dial).for_each(|dot| placer.take_disc(dot));
    let mut allotted = labels::Allotted::values(dial, &holders, letters, placer);
    let coordinator = coordinator_notes(view, dial, staging);
    for (node, owner) in hints {
        let mut lines = vec![view.say("hint for {node}", &[view.label(owner)])];
        lines.extend(coordinator.iter().filter(|(it, _)| *it == node).flat_map(|(_, lines)| lines.clone()));
        allotted.add_notes(dial, node, &lines, placer);
    }
    // Beside a replica's value, the single word "coordinator" waits for the client, whose answer comes first.
    if let Some((node, lines)) =
        coordinator.filter(|(node, lines)| !holders.contains(node) || lines.len() > 1)
    {
        allotted.add_notes(dial, node, &lines, placer);
    }
    allotted
}

/// The room above or below a node for its client's arrow, if the key's label is long enough to lie across it.
fn way_to_client(dial: &Dial, staging: &Staging<'_>) -> Option<Rect> {
    const LENGTH: f64 = 60.0;
    let node = dial.node(staging.request.filter(|op| text::cells(op.key.as_str()) > USUAL_LETTERS)?.via);
    let end = node.moved(0.0, (dial.disc + LENGTH).copysign(node.y - dial.centre.y));
    Some(Rect::between(node, end).padded(4.0, 0.0))
}

/// The coordinator of the scene's request, with the words for its roles once that request is over.
fn coordinator_notes<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
) -> Option<(NodeId, Vec<String>)> {
    let (node, _) = staging.request?.coordinator.filter(|_| !dial.bare && dial.around)?;
    let last = View { position: staging.last_position(view), ..*view };
    let is_repaired = staging.request.is_some_and(|op| requests::repaired(&last, op).contains(&node));
    Some((
        node,
        [view.word("coordinator")].into_iter().chain(is_repaired.then(|| view.word("repaired"))).collect(),
    ))
}

/// Finds and reserves a fixed position for each client in a figure with controls. Only the parts of the picture that no control
/// changes count as obstacles, so the clients stay in place when the reader changes a setting.
fn reserve_fixed_places<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    partition: &Partition,
    canvas: &mut Canvas,
) -> Vec<(&'a Op, FixedPlace)> {
    let Some(request) = staging.request.filter(|op| !op.is_preloaded()) else { return Vec::new() };
    let mut plan = canvas.part(canvas.size());
    dial.reserve(plan.placer());
    partition.draw_walls(dial.picture(), &mut plan);
    let nodes: Vec<NodeId> = if staging.tune.moves_replicas() {
        // The reader can change the replicas, so the key's walk may run anywhere along the outside of the band.
        plan.placer().take_band(Circle::new(dial.centre, dial.band_outer + dial.small), dial.band_outer);
        view.setup().nodes().filter(|_| dial.nodes <= CROWD).collect()
    } else {
        walk::key_and_walk(view, dial, &mut plan);
        view.snapshot.owners(&request.key)
    };
    labels::Allotted::values(dial, &nodes, FEWEST_LETTERS + 1, plan.placer());
    let find = |op: &'a Op| {
        let is_needed = op.request == request.request;
        let place = FixedPlace::find(
            dial,
            &cards::Client {
                walls: partition.walls(dial.picture()),
                ..clients::with_any_answer(view, op, canvas)
            },
            is_needed,
            plan.placer(),
        )?;
        place.take(dial, &clients::client(view, op, canvas), canvas.placer());
        Some((op, place))
    };
    [request].into_iter().chain(staging.other_clients(view)).filter_map(find).collect()
}

/// The client of `op`. It is marked as secondary, unless `op` is the scene's request or the other client's write that is shown with
/// it.
fn staged_client<'a>(
    view: &View<'a>,
    staging: &Staging<'a>,
    walls: &[Segment],
    op: &Op,
    canvas: &Canvas,
) -> cards::Client {
    let mut central = staging.request.into_iter().chain(staging.other_writer(view));
    let is_aside = central.all(|own| own.request != op.request);
    cards::Client { is_aside, walls: walls.to_vec(), ..clients::client(view, op, canvas) }
}

/// Draws the client of the scene's request and, if there is space, the client of the write that is shown with it. Returns the names
/// of the clients that were drawn.
fn draw_clients<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    walls: &[Segment],

    canvas: &mut Canvas,
) -> Vec<String> {
    let Some(request) = staging.request.filter(|op| !op.is_preloaded()) else { return Vec::new() };
    let client = |op| staged_client(view, staging, walls, op, canvas);
    let (own, earlier) = (client(request), staging.other_writer(view).map(client));
    cards::draw(dial, &own, earlier.as_ref(), canvas)
}

fn roles<'a>(view: &View<'a>, staging: &Staging<'a>, work: Option<&Work>) -> BTreeMap<NodeId, part::Role> {
    let mut roles = part::roles(view, staging);
    for (node, distrust) in beliefs::between_requests(view, staging) {
        roles.entry(node).or_default().distrust = distrust;
    }
    // While a failure is being detected, the label also names the node that has really gone.
    for (observer, member) in work.map(Work::suspicions).unwrap_or_default() {
        let suspected = &mut roles.entry(observer).or_default().distrust.suspected;
        if let Err(index) = suspected.binary_search(&member) {
            suspected.insert(index, member);
        }
    }
    roles
}

fn draw_labels(
    view: &View<'_>,
    dial: &Dial,
    roles: &BTreeMap<NodeId, part::Role>,
    named: &[(NodeId, f64)],
    allotted: &labels::Allotted,
    canvas: &mut Canvas,
) {
    let values = Values::of_key(view);

    let label = |(node, radius): &(NodeId, f64)| {
        let role = roles.get(node).filter(|_| !dial.bare).cloned().unwrap_or_default();
        let label = node::whole_label(view, dial, *node, *radius, values.as_ref(), role);
        labels::NodeLabel { allotted: allotted.notes_of(*node), ..label }
    };
    labels::draw(dial, &named.iter().map(label).collect::<Vec<_>>(), canvas);
}

/// Draws the discs. Returns the nodes that got a disc rather than a dot, with their radii.
fn draw_discs(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) -> Vec<(NodeId, f64)> {
    let crowded = dial.nodes > CROWD;
    let parties = if crowded { parties(view) } else { Vec::new() };
    let not_up = view.snapshot.nodes.iter().filter(|node| node.state != NodeState::Up).count();
    let mut drawn = Vec::new();
    for node in view.setup().nodes().filter(|node| !dial.at_stop.hides(*node)) {
        let at = dial.node(node);
        // Among very many nodes, hit areas are small so that the pointer selects the nearest node.
        let reach = dial.disc.max(if crowded { 3.0 } else { 12.0 });
        canvas.spot(Thing::Node(node), at, reach);
        if !crowded || gets_disc_in_crowd(view, node, &parties, not_up) {
            let radius = if crowded { 7.0 } else { node::radius(view, dial, node) };
            node::disc(view, node, Circle::new(at, radius), canvas);
            drawn.push((node, radius));
        } else {
            canvas.pin(Pinned::Node(node), Rect::square(at, 6.0));
        }
    }
    drawn
}

/// The nodes involved in the selected request: the node that the client contacted, the coordinator, the replicas and their fallbacks.
fn parties(view: &View<'_>) -> Vec<NodeId> {
    let Some(op) = view.op() else { return Vec::new() };
    let progress = progress::Progress::outline(view, op);
    let slots = progress.iter().flat_map(|progress| &progress.slots);
    let slots = slots.flat_map(|slot| slot.fallback.into_iter().chain([slot.node]));
    let coordinator = op.coordinator.filter(|(_, since)| *since <= view.position).map(|(node, _)| node);
    slots.chain(coordinator).chain([op.via]).collect()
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
