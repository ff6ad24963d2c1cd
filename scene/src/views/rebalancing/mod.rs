//! The Rebalancing view: how keys are spread over the nodes, and which of them a membership change moves.
//!
//! The ring is on the left, with its keys as labels or dots, and a bar for each node is on the right; on a phone the bars are
//! below the ring. Depending on the scenario, the view adds a comparison with `hash mod nodes` (a table for a few keys, or a
//! second ring for many), and a chart of the balance by the number of tokens.
//!
//! When height is short, the comparison and the chart are dropped first. Then the headline moves from inside the ring to its
//! side, and the bars of the oldest nodes are left out.
//!
//! A *placed* key or token has a ring position that the scenario's author chose, instead of a hashed one.

mod bars;
mod captions;
mod copies;
mod curve;
mod growth;
mod layout;
mod names;
mod picture;
mod table;

use super::below::{Entry, entries};
use super::common::grips::Grips;
use super::common::places;
use super::{Experiment, Row};
use crate::View;
use crate::draw::needs::Part;
use crate::draw::parts::{SMALLEST_HEADING, is_narrow};
use crate::facts::balance::{Balance, percent};
use crate::facts::modulo::Reassignment;
use crate::facts::movement::{Movement, NAMED, Phase, Shares};
use crate::facts::{actions, wait};
use crate::narration::shortfalls;
use crate::narration::text::{self, counted, few, grouped};
use crate::story::{Scene, Subject};
use crate::views::highlight::Highlight;
pub(super) use captions::{caption, of_raised_n};
use layout::Layout;
use ringside_core::{Change, Key, NodeId};
use ringside_sim::tuning::Knob;
use ringside_sim::{Act, NodeState};
use std::rc::Rc;

pub(super) const ROW: Row = Row {
    name: "rebalancing",
    title: "Rebalancing",
    highlight: Highlight::Rebalancing,
    shows_requests: false,
    has_low_layout: true,
    offer: |scene| movement(scene).is_none().then_some(Experiment::AddNode),
    base: picture::base,
    still: picture::still,
    moving: Some(picture::moving),
    discs: picture::discs,
    grips: |scene, size| Some(Grips::on_dial(&scene.view, &Layout::new(scene, size).dial, None)),
    caption,
    describe,
    below: |scene, _| keys_below(scene),
    roomy: |_, size, below| if is_narrow(size) && below.has(Part::Keys) { size.width * 1.5 } else { 0.0 },
    ..Row::BLANK
};

/// The entries for the table below the picture: each key that gets a label, with its moves if it has any, or else with its holders.
fn keys_below(scene: &Scene<'_>) -> Vec<Entry> {
    let view = &scene.view;
    let movement = movement(scene).filter(|movement| movement.phase(view) != Phase::Aborted);
    let entry = |(key, usual): (&Key, Entry)| {
        let named = movement.iter().flat_map(|movement| &movement.named);
        let moves = named.filter(|(moved, _)| moved == key).flat_map(|(_, moves)| moves);
        let moves: Vec<String> = moves.map(|moved| picture::from_and_to(view, moved)).collect();
        if moves.is_empty() { usual } else { entries::key(Part::Keys, key, moves) }
    };
    let keys: Vec<&Key> = match &movement {
        Some(movement) => movement.named.iter().map(|(key, _)| key).collect(),
        None => places::placed(view).collect(),
    };
    keys.iter().copied().zip(places::entries(scene, keys.iter().copied())).map(entry).collect()
}

/// The latest membership change.
fn movement(scene: &Scene<'_>) -> Option<Rc<Movement>> {
    let begun =
        scene.latest(|subject| if let Subject::Rebalance(begun) = subject { Some(begun) } else { None })?;
    Some(scene.movement(begun))
}

/// Whether the scenario has filler keys or a workload, so that the view counts keys instead of following single ones.
fn has_many_keys(view: &View<'_>) -> bool {
    view.recording.file().filler() > 0 || actions(view.recording).any(|act| matches!(act, Act::Workload(_)))
}

/// Whether the figure has a control for the number of tokens per node. If so, the picture is about the nodes' shares of the
/// ring.
fn tunes_tokens(scene: &Scene<'_>) -> bool {
    scene.presentation.tune.has(Knob::Vnodes)
}

/// Whether a node joins, leaves, is removed or is replaced at any point of the scenario.
fn changes_members(view: &View<'_>) -> bool {
    actions(view.recording)
        .any(|act| matches!(act, Act::Join(_) | Act::Leave(_) | Act::Remove(_) | Act::Replace { .. }))
}

fn has_keys(view: &View<'_>) -> bool {
    !view.trace().ops().is_empty() || places::placed(view).next().is_some()
}

/// Whether the bars show each node's share of the ring instead of its number of keys. They do unless there are keys to count,
/// or keys to follow as they move.
fn is_about_shares(scene: &Scene<'_>) -> bool {
    let view = &scene.view;
    if let Some(movement) = movement(scene) {
        return movement.keys == 0;
    }
    let has_keys_to_count = has_many_keys(view) || view.recording.file().data().len() > NAMED;
    tunes_tokens(scene) || !(has_keys_to_count || has_keys(view) && changes_members(view))
}

/// How evenly the ring is divided, if that can be compared with random hashed rings. `None` if the picture follows single keys,
/// or if racks or datacenters place replicas by other rules.
fn balance(scene: &Scene<'_>) -> Option<Balance> {
    let view = &scene.view;
    let setup = scene.view.setup();
    let applies =
        (has_many_keys(view) || is_about_shares(scene)) && setup.centres.is_empty() && setup.zones.is_empty();
    applies.then(|| Balance::of(view.snapshot.plan.ring()))?
}

/// The value of a node's bar before a membership change and now: a number of keys, or a share of the ring in per cent.
#[derive(Clone, Copy)]
struct Load {
    node: NodeId,
    before: usize,
    now: usize,
    /// The keys that clients have added since the change began. They are not the change's doing, so `now` leaves them out.
    newer: usize,
    /// Whether `now` counts keys on the disk of a former member, which no request reads.
    is_unused: bool,
}

/// The load of each node that is a member, is joining or leaving, or had keys.
fn loads(view: &View<'_>, movement: Option<&Movement>) -> Vec<Load> {
    let is_done = movement.is_some_and(|movement| movement.phase(view) == Phase::Done);
    let load = |node: &ringside_sim::NodeSnapshot| {
        let before = movement.map_or(node.store.len(), |movement| movement.before[node.id.index()]);
        let newer = movement
            .filter(|it| it.phase(view) != Phase::Aborted)
            .map_or(0, |movement| movement.newer_keys(view, node.id));
        let now = node.store.len() - newer;
        // A node that left with an earlier change may not know that yet, but its keys no longer count.
        (view.snapshot.plan.has(node.id) || node.state == NodeState::Joining || before > 0).then_some(Load {
            node: node.id,
            before,
            now,
            newer,
            is_unused: is_done && now > 0 && !view.snapshot.plan.has(node.id),
        })
    };
    view.snapshot.nodes.iter().filter_map(load).collect()
}

/// The share of the ring, in per cent, of each node that is a member, is joining, or was a member before the change.
fn shares(view: &View<'_>, movement: Option<&Movement>) -> Vec<Load> {
    let balance = view.snapshot.plan.ring().balance();
    let share = |node: NodeId| {
        let now = balance.shares().iter().find(|(member, _)| *member == node).map_or(0, |(_, part)| *part);
        let before = movement.map_or(now, |movement| movement.part_before(node));
        let counts = view.snapshot.plan.has(node) || view.state(node).is_moving() || before > 0;
        counts.then_some(Load {
            node,
            before: percent(before),
            now: percent(now),
            newer: 0,
            is_unused: false,
        })
    };
    view.setup().nodes().filter_map(share).collect()
}

pub(super) fn headline(scene: &Scene<'_>) -> [String; 2] {
    /// The most nodes that a headline lists in full.
    const MOST_LISTED: usize = 4;
    summary(
        scene,
        |view, nodes| if nodes.len() > MOST_LISTED { few(view, nodes) } else { text::nodes(view, nodes) },
    )
}

/// The [`headline`], with the nodes' short labels if a name is wider than `width`.
fn headline_within(scene: &Scene<'_>, width: f64) -> [String; 2] {
    let whole = headline(scene);
    if whole[0].split(' ').all(|word| SMALLEST_HEADING.width(word) <= width) {
        return whole;
    }
    summary(scene, |view, nodes| text::list(nodes.iter().map(|node| view.label(*node).to_owned()).collect()))
}

/// A heading and a subheading for the latest membership change, or for the ring if there has been none. `names` formats a list
/// of nodes.
fn summary(scene: &Scene<'_>, names: fn(&View<'_>, &[NodeId]) -> String) -> [String; 2] {
    let view = &scene.view;
    let Some(movement) = movement(scene) else {
        let ring = view.snapshot.plan.ring();
        let tokens = match balance(scene) {
            Some(balance) => format!("{} each", tokens(balance)),
            None => counted(ring.tokens().len(), "token"),
        };
        return [counted(ring.members().len(), "node"), tokens];
    };
    let phase = movement.phase(view);
    let replaces;
    let (nodes, [during, after]) = match &movement.change {
        Some(Change::Join(new)) => (vec![new.node], ["is joining", "has joined"]),
        Some(Change::Replace { dead, new }) => {
            replaces = ["replaces", "has replaced"].map(|verb| format!("{verb} {}", names(view, &[*dead])));
            (vec![new.node], replaces.each_ref().map(String::as_str))
        }
        Some(Change::Leave(node)) => (vec![*node], ["is leaving", "has left"]),
        Some(Change::Remove(nodes)) => (nodes.clone(), ["being removed", "removed"]),
        Some(Change::Replicas(_)) | None => (movement.receivers.clone(), ["rebalancing", "rebalanced"]),
    };
    let all = copies(&movement, movement.copies.len());
    match phase {
        Phase::Aborted => ["Change aborted".to_owned(), String::new()],
        Phase::Done if movement.keys == 0 => [format!("{} {after}", names(view, &nodes)), String::new()],
        Phase::Pending if movement.keys == 0 => [format!("{} {during}", names(view, &nodes)), String::new()],
        Phase::Done if (1..=NAMED).contains(&movement.keys) => {
            let moved = format!("{} of {} moved", movement.copies.len(), copies(&movement, movement.total));
            [format!("{} {after}", names(view, &nodes)), moved]
        }
        Phase::Done => [format!("{} {after}", names(view, &nodes)), format!("{all} moved")],
        Phase::Pending => [
            format!("{} {during}", names(view, &nodes)),
            format!("{} of {all} moved", grouped(movement.arrived(view).len())),
        ],
    }
}

/// How a membership change alters the divisor of `hash mod nodes`, such as `mod 4 → mod 5`.
fn divisors(movement: &Movement) -> String {
    let modulo = &movement.modulo;
    format!("mod {} → mod {}", modulo.before.members().len(), modulo.after.members().len())
}

/// The tokens of each node, such as `4 hashed tokens`.
fn tokens(balance: Balance) -> String {
    counted(balance.tokens, if balance.is_placed { "placed token" } else { "hashed token" })
}

/// Formats a number of copies, or of keys if each key has only one copy.
fn copies(movement: &Movement, number: usize) -> String {
    match number {
        _ if movement.total <= movement.keys => counted(number, "key"),
        1 => "1 copy".to_owned(),
        _ => format!("{} copies", grouped(number)),
    }
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    /// The most nodes that get a sentence in the text alternative.
    const DESCRIBED: usize = 24;
    let view = &scene.view;
    let movement = movement(scene);
    let [heading, below] = summary(scene, few);
    let mut lines =
        vec![if below.is_empty() { format!("{heading}.") } else { format!("{heading}: {below}.") }];
    lines.extend(wait::of(view).map(|wait| wait.sentence()));
    let shows_shares = is_about_shares(scene);
    if shows_shares {
        for Load { node, before, now, .. } in shares(view, movement.as_deref()).into_iter().take(DESCRIBED) {
            let earlier = if before == now { String::new() } else { format!(", {before} % before") };
            lines.push(format!("{} is the first replica for {now} % of the ring{earlier}.", view.name(node)));
        }
    } else {
        for Load { node, before, now, newer, is_unused } in
            loads(view, movement.as_deref()).into_iter().take(DESCRIBED)
        {
            let earlier = if before == now { String::new() } else { format!(", {} before", grouped(before)) };
            let unused = if is_unused { ", but is no longer a member" } else { "" };
            let newer =
                if newer == 0 { String::new() } else { format!(", and {}", counted(newer, "newer key")) };
            lines.push(format!("{} holds {}{earlier}{newer}{unused}.", view.name(node), counted(now, "key")));
        }
    }
    if let Some(movement) = movement.filter(|movement| movement.phase(view) != Phase::Aborted) {
        lines.extend(shortfalls::of_transfer(view, &movement).into_iter().map(|line| line + "."));
        if let Some(Shares { ring, modulo }) = movement.shares() {
            let method = text::capital(movement.method());
            let verb = if movement.moves_its_share() { "move" } else { "reassign" };
            lines.push(format!(
                "{method} {verb}s {ring} % of the copies; hash mod nodes would {verb} {modulo} %."
            ));
        }
        for (key, moves) in movement.named.iter().filter(|(_, moves)| !moves.is_empty()).take(places::MOST) {
            let to: Vec<NodeId> = moves.iter().map(|moved| moved.to).collect();
            lines.push(format!("{} moves to {}.", text::brief(key.as_str()), few(view, &to)));
        }
        for Reassignment { key, modulo, .. } in movement.listed.iter().filter(|key| key.moves_by_modulo()) {
            let [from, to] = modulo.map(|node| view.name(node));
            lines.push(format!(
                "With hash mod nodes, {} would go from {from} to {to}.",
                text::brief(key.as_str())
            ));
        }
    }
    lines.extend(balance(scene).filter(|_| !shows_shares).map(|balance| curve::caption(scene, balance).rest));
    lines.extend(places::describe(view));
    lines
}
