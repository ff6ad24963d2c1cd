//! The nodes' discs on the ring, and the room for their labels. `common/node/notes.rs` has what those labels say.

use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::Thing;
use crate::draw::placer::Placer;
use crate::facts::progress;
use crate::narration::text;
use crate::story::requests;
use crate::views::common::chips::{FEWEST_LETTERS, USUAL_LETTERS};
use crate::views::common::dial::Dial;
use crate::views::common::layout::CROWD;
use crate::views::common::staging::Staging;
use crate::views::common::values::Values;
use crate::views::common::{beliefs, labels, node, part, places};
use crate::views::ring::work::Work;
use ringside_core::NodeId;
use ringside_core::order::inserted;
use ringside_sim::trace::OpKind;
use ringside_sim::{NodeState, Op};
use std::collections::BTreeMap;

/// Allots room for what the nodes show at any time during the scene's request: their values, their hints, and who coordinates.
pub(super) fn allot_labels<'a>(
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
    let hints: BTreeMap<NodeId, NodeId> = inserted(kept.chain(coming));
    let mut holders = view.snapshot.owners(key);
    holders.retain(|node| !hints.contains_key(node));
    holders.splice(0..0, hints.keys().copied());
    let letters = |op: &Op| if let OpKind::Put(value) = &op.kind { text::cells(value.as_str()) } else { 0 };
    let letters = staging.requests(view).map(letters).max().unwrap_or(0).clamp(FEWEST_LETTERS, USUAL_LETTERS);
    places::dots(view, dial).for_each(|dot| placer.take_disc(dot));
    let mut allotted = labels::Allotted::values(dial, &holders, letters, placer);
    let coordinator = coordinator_notes(view, dial, staging);
    let hints =
        hints.into_iter().map(|(node, owner)| (node, view.say("hint for {node}", &[view.label(owner)])));
    // In a lesson, a skewed clock is what the text is about.
    let in_lesson = holders.iter().filter(|_| dial.at_stop.stop(view).is_some());
    let clocks = in_lesson.filter_map(|node| Some((*node, node::clock(view, *node)?)));
    for (node, note) in hints.chain(clocks) {
        let mut lines = vec![note];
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

/// The coordinator of the scene's request, with the words for its roles once that request is over.
pub(super) fn coordinator_notes<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
) -> Option<(NodeId, Vec<String>)> {
    let (node, _) = view.coordinator(staging.request?).filter(|_| !dial.bare && dial.around)?;
    let last = View { position: staging.last_position(view), ..*view };
    let is_repaired = staging.request.is_some_and(|op| requests::repaired(&last, op).contains(&node));
    Some((
        node,
        [view.word("coordinator")].into_iter().chain(is_repaired.then(|| view.word("repaired"))).collect(),
    ))
}

pub(super) fn roles<'a>(
    view: &View<'a>,
    staging: &Staging<'a>,
    work: Option<&Work>,
) -> BTreeMap<NodeId, part::Role> {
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

pub(super) fn labels(
    view: &View<'_>,
    dial: &Dial,
    values: Option<&Values>,
    roles: &BTreeMap<NodeId, part::Role>,
    named: &[(NodeId, f64)],
    allotted: &labels::Allotted,
) -> Vec<labels::NodeLabel> {
    let label = |(node, radius): &(NodeId, f64)| {
        let role = roles.get(node).filter(|_| !dial.bare).cloned().unwrap_or_default();
        let label = node::whole_label(view, dial, *node, *radius, values, role);
        labels::NodeLabel { allotted: allotted.notes_of(*node), ..label }
    };
    named.iter().map(label).collect()
}

/// Draws the discs. Returns the nodes that got a disc rather than a dot, with their radii.
pub(super) fn draw_discs(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) -> Vec<(NodeId, f64)> {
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
/// Under a workload, they are the replicas of the key that is marked, if any.
fn parties(view: &View<'_>) -> Vec<NodeId> {
    let Some(op) = view.steady_op() else {
        let key = view.op().and(view.key());
        return key.map(|key| view.snapshot.owners(key)).unwrap_or_default();
    };
    let progress = progress::Progress::outline(view, op);
    let slots = progress.iter().flat_map(|progress| &progress.slots);
    let slots = slots.flat_map(|slot| slot.fallback.into_iter().chain([slot.node]));
    let coordinator = op.coordinator.filter(|(_, since)| *since <= view.position).map(|(node, _)| node);
    slots.chain(coordinator).chain([op.via]).collect()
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
