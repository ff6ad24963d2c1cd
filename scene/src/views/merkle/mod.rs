//! The Merkle trees view: one anti-entropy exchange between two nodes, level by level, and the write that the exchange repairs.
//!
//! Small trees are drawn whole, one above the other and mirrored, with the keys of each leaf between them
//! (`small_trees`, laid out by `mirror`). Large trees stand side by side, and are expanded only below the hashes
//! that differ (`large_trees`, laid out by `grid`).
//!
//! When space is short, the view drops the explanation of how a parent's hash is computed, and uses smaller text and shorter labels.
//! Keys that do not fit are only counted, and large trees expand fewer paths.
//!
//! A *side* is 0 for the node that began the exchange, and 1 for its peer. A *chip* is a small box that shows a value or a message.

mod flight;
mod grid;
mod large_trees;
mod leaves;
mod mirror;
mod picture;
mod rule;
mod small_trees;
mod values;
mod write;

use super::common::grips::Grips;
use super::common::hashes;
use super::{Experiment, Row};
use crate::draw::canvas::Canvas;
use crate::facts::exchange::{Exchange, range_of};
use crate::facts::filler;
use crate::facts::harm::Harm;
use crate::facts::replicas::{Hash, Outdated, Replicas};
use crate::facts::wiped::Regained;
use crate::narration::narrate::Sentence;
use crate::narration::text::{self, counted};
use crate::story::background::Forerunner;
use crate::story::{Presentation, Scene, Subject};
use crate::views::highlight::Highlight;
use crate::{Size, View};
use flight::Flight;
use grid::Grid;
use mirror::{Mirror, is_small};
use picture::Picture;
use ringside_core::Counters;
use small_trees::Trees;
use std::rc::Rc;

pub(super) const ROW: Row = Row {
    name: "merkle",
    title: "Merkle trees",
    highlight: Highlight::Exchange,
    shows_requests: false,
    empty: |scene| {
        let is_empty = latest(scene).is_none()
            && write::before_exchange(scene).is_none()
            && write::first_exchange(scene).is_none();
        is_empty.then_some("no Merkle trees have been compared yet")
    },
    offer: |scene| narrated(scene).is_none().then_some(Experiment::Repair),
    still,
    moving: Some(|scene, canvas| {
        if let Some(flight) = latest(scene).and_then(|exchange| flight(scene, &exchange, canvas.size())) {
            flight.draw(canvas);
        }
    }),
    grips,
    caption,
    describe: |scene| {
        shown(scene).map(|(exchange, replicas)| describe(scene, &exchange, &replicas)).unwrap_or_default()
    },
    below: |scene, _| {
        let entries = |(exchange, replicas): (Exchange, Rc<Replicas>)| {
            values::entries(&scene.view, exchange.between, &replicas)
        };
        shown(scene).map(entries).unwrap_or_default()
    },
    ..Row::BLANK
};

fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    let Some((exchange, replicas)) = shown(scene) else { return };
    if let Some(flight) = flight(scene, &exchange, canvas.size()) {
        flight.reserve(canvas);
    }
    // Large trees leave a strip below them for explaining how a parent's hash is computed. Small trees explain
    // that in their own footer.
    let room = if is_small(replicas.shape) { canvas.size() } else { rule::room(scene, canvas.size()) };
    draw_trees(&scene.view, &exchange, &replicas, scene.presentation, room, canvas);
    rule::draw(&scene.view, &exchange, &replicas, room.height, canvas);
}

pub(crate) fn draw_trees(
    view: &View<'_>,
    exchange: &Exchange,
    replicas: &Replicas,
    presentation: Presentation,
    room: Size,
    canvas: &mut Canvas,
) {
    if is_small(replicas.shape) {
        let mirror = &Mirror::new(view, replicas, room, presentation);
        Trees { view, exchange, replicas, mirror, presentation }.draw(canvas);
    } else {
        large_trees::draw(
            &Picture { view, exchange, replicas, grid: Grid::new(room, replicas.shape) },
            canvas,
        );
    }
}

fn flight(scene: &Scene<'_>, exchange: &Exchange, size: Size) -> Option<Flight> {
    let view = &scene.view;
    let shape = view.snapshot.plan.ring().merkle();
    exchange.in_flight.first().filter(|_| write::before_exchange(scene).is_none())?;
    if is_small(shape) {
        Flight::in_mirror(
            view,
            exchange,
            &Mirror::new(view, &scene.replicas(exchange), size, scene.presentation),
        )
    } else {
        Flight::on_grid(view, exchange, &Grid::new(rule::room(scene, size), shape))
    }
}

/// The drag handles with which a reader moves the written keys between the leaves of small trees; `None` if the
/// figure does not allow that.
fn grips(scene: &Scene<'_>, size: Size) -> Option<Grips> {
    let view = &scene.view;
    let (_, replicas) = is_small(view.snapshot.plan.ring().merkle()).then(|| shown(scene))??;
    let mirror = Mirror::new(view, &replicas, size, scene.presentation);
    mirror.has_track.then(|| Grips::on_rail(view, mirror.rail(), leaves::dots(view, &mirror)))
}

/// The first message of the latest exchange that the story has a caption for.
fn narrated(scene: &Scene<'_>) -> Option<ringside_sim::MessageId> {
    scene.latest(|subject| if let Subject::Exchange(root) = subject { Some(root) } else { None })
}

/// The exchange to draw, with the trees and stores of its two nodes: the next exchange if it will repair the
/// current write, or else the latest one, or else the first that is to come.
fn shown(scene: &Scene<'_>) -> Option<(Exchange, Rc<Replicas>)> {
    write::before_exchange(scene).or_else(|| {
        let Some(exchange) = latest(scene) else { return write::uncompared(scene) };
        let replicas = scene.replicas(&exchange);
        Some((exchange, replicas))
    })
}

/// The latest exchange that the story has a caption for or, if there is none, the most recent background exchange.
fn latest(scene: &Scene<'_>) -> Option<Exchange> {
    /// How many of the latest messages are searched for a background exchange. The limit bounds the work on a long run.
    const RECENT: usize = 5_000;
    let root = narrated(scene).or_else(|| Exchange::last_root(&scene.view, RECENT, |_| true))?;
    Some(Exchange::of(scene.view.trace(), root, scene.view.position))
}

pub(super) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    let view = &scene.view;
    if let Some((exchange, replicas)) = write::before_exchange(scene) {
        let effect = write::effect(&exchange, &replicas, |node| view.name(node));
        return Some(Sentence::new(format!("{effect}."), rule::sentence(&replicas)));
    }
    let exchange = latest(scene)?;
    let (lead, rest) = progress(scene, &exchange);
    let harm = Harm::of_exchange(view, &exchange).map(|harm| harm.sentence(view).whole());
    let faults: Vec<String> = harm.into_iter().chain(missed_peers(view, &exchange)).collect();
    if !faults.is_empty() {
        return Some(Sentence::new(lead, faults.join(" ")));
    }
    if let Some(Regained { keys, repeated, was_wiped, peers }) =
        Regained::beside(view, &exchange).filter(|_| !exchange.is_past(view))
    {
        let node = view.name(exchange.between[0]);
        let verb = if was_wiped { "regained" } else { "gained" };
        let total = format!("With {} too, {node} {verb} {}.", text::few(view, &peers), counted(keys, "key"));
        let twice =
            (repeated > 0).then(|| format!("Of those, {} came from several peers.", text::grouped(repeated)));
        return Some(Sentence::new(lead, total).and(&twice.unwrap_or_default()));
    }
    if let Some(outdated) = scene.replicas(&exchange).outdated(&exchange, view) {
        let warning = format!("{}.", picture::warning(outdated));
        return Some(match outdated {
            Outdated::LaterWrite => Sentence::new("This is a past exchange, before the latest write.", lead),
            Outdated::Diverged => Sentence::new(warning, ""),
            Outdated::StillDifferent => Sentence::new(lead, warning),
        });
    }
    let earlier = scene.forerunner(&exchange).map(|forerunner| {
        let (how, node) = match forerunner {
            Forerunner::Hint(node) => ("A hint", node),
            Forerunner::ReadRepair(node) => ("Read repair", node),
        };
        format!("{how} had already brought {} the write that it missed.", view.name(node))
    });
    Some(Sentence::new(lead, earlier.or_else(|| path(view, &exchange)).unwrap_or_else(|| rest.to_owned())))
}

fn missed_peers(view: &View<'_>, exchange: &Exchange) -> Option<String> {
    picture::missed_peers(view, exchange).map(|[whole, ..]| whole + ".")
}

/// The [`progress`] of an exchange that has found equal roots.
fn equal_roots(scene: &Scene<'_>, exchange: &Exchange) -> (String, &'static str) {
    let view = &scene.view;
    let [one, other] = exchange.between.map(|node| view.name(node));
    let replicas = scene.replicas(exchange);
    if replicas.shared.is_empty() {
        let lead = format!("Nodes {one} and {other} share no key.");
        return (lead, "There is nothing to repair between them.");
    }
    let rest = match view.snapshot.config.counters {
        Counters::PerActor => "One hash shows that all their shared keys were equal.",
        Counters::PerKey => "With per-key counters, two different writes can have the same hash.",
    };
    let verb = if replicas.outdated(exchange, view).is_some() { "matched" } else { "match" };
    (format!("The root hashes of {one} and {other} {verb}."), rest)
}

/// The caption for the current step of an exchange: its main sentence, and a second sentence that may be empty.
fn progress(scene: &Scene<'_>, exchange: &Exchange) -> (String, &'static str) {
    let view = &scene.view;
    let [one, other] = exchange.between.map(|node| view.name(node));
    let differing = counted(exchange.differing, "key");
    let is_partial = exchange.sent.len() < exchange.differing;
    let sent = if is_partial {
        format!("{} of the {differing}", text::grouped(exchange.sent.len()))
    } else {
        format!("the {differing}")
    };
    let over = exchange.in_flight.is_empty();
    match (exchange.levels.last(), exchange.sender()) {
        _ if exchange.lost => {
            (format!("The exchange between {one} and {other} broke off."), "A message was lost.")
        }
        (None, _) if over => {
            (format!("{other} ignores the exchange."), "It shares no range with the sender.")
        }
        (None, _) => (format!("Anti-entropy: {one} sends {other} its root hash."), ""),
        (_, Some(side)) => {
            let (from, to) = if side == 0 { (one, other) } else { (other, one) };
            let replicas = scene.replicas(exchange);
            let skips = (1..exchange.levels.len()).any(|depth| replicas.skipped(exchange, depth) > 0);
            let only =
                if !is_partial && exchange.sent.len() < replicas.latest_keys[side] { "only " } else { "" };
            let rest = if over && skips { "Subtrees with equal hashes were never opened." } else { "" };
            (
                text::of_node(format!(
                    "{from} {} {to} {only}{sent} that differed.",
                    if over { "sent" } else { "sends" }
                )),
                rest,
            )
        }
        _ if !exchange.sent.is_empty() => (format!("{one} and {other} exchange {sent} that differed."), ""),
        (Some(level), _) if level.different == 0 && exchange.levels.len() == 1 => {
            equal_roots(scene, exchange)
        }
        _ if over => {
            let why = if exchange.has_lost_its_difference() {
                "Their data changed during the exchange."
            } else {
                ""
            };
            (format!("{one} and {other} found no key to send."), why)
        }
        _ if exchange.levels.len() == 1 => (format!("The roots of {one} and {other} differ."), ""),
        (Some(level), _) => {
            let depth = exchange.levels.len() - 1;
            let rest = if depth == view.snapshot.plan.ring().merkle().depth() as usize {
                "Their keys are compared."
            } else {
                "Only those are opened."
            };
            (
                format!("Level {depth}: {} of {} hashes {}.", level.different, level.compared, level.verb()),
                rest,
            )
        }
    }
}

/// A sentence that names the leaf in which a finished exchange found its key. `None` unless the exchange sent exactly one key, and
/// that leaf covers a range of ring positions.
fn path(view: &View<'_>, exchange: &Exchange) -> Option<String> {
    let ring = view.snapshot.plan.ring();
    let is_one = exchange.sent.len() == 1 && exchange.in_flight.is_empty() && !exchange.lost;
    let key = exchange.sent.keys().next().filter(|_| is_one)?;
    let leaf = u32::from(ring.leaf(key));
    let [first, last] = range_of(ring, leaf..leaf + 1).filter(|[first, last]| first != last)?;
    Some(format!("The hashes led to {}, in the leaf from {first} to {last}.", text::brief(key.as_str())))
}

fn describe(scene: &Scene<'_>, exchange: &Exchange, replicas: &Replicas) -> Vec<String> {
    /// The most keys that the description lists by name, for one leaf or as sent. A longer list is tiresome to listen to.
    const MOST_NAMED: usize = 8;
    let view = &scene.view;
    let tree = |side: usize| {
        let name = view.name(exchange.between[side]);
        let keys = counted(replicas.keys[side], "shared key");
        let root = Hash { side, depth: 0, index: 0 };
        let root = if replicas.written.is_some() { replicas.latest(root) } else { replicas.hash(root) };
        format!("The tree of {name} covers {keys} and has the root hash {}.", hashes::short(root))
    };
    let mut lines = vec![tree(0), tree(1), rule::sentence(replicas)];
    for (depth, level) in exchange.levels.iter().enumerate().skip(1) {
        let skipped = counted(replicas.skipped(exchange, depth), "key");
        lines.push(format!(
            "Level {depth}: {} of {} hashes {}, {skipped} skipped.",
            level.different,
            level.compared,
            level.verb()
        ));
    }
    for leaf in (0..replicas.shape.leaves()).take_while(|_| is_small(replicas.shape)) {
        let keys: Vec<String> = replicas.keys_of(leaf).map(|key| text::brief(key.as_str())).collect();
        let mut copies = replicas.keys_of(leaf).filter_map(|key| replicas.versions(0, key));
        let has_filler = copies.any(|copy| filler::is_untouched(view.recording, copy));
        let keys = if (1..=MOST_NAMED).contains(&keys.len()) && !has_filler {
            text::list(keys)
        } else {
            counted(keys.len(), "key")
        };
        lines.push(format!("Leaf {} has {keys}.", leaf + 1));
    }
    if replicas.written.is_some() {
        lines.push(format!("{}.", write::effect(exchange, replicas, |node| view.name(node))));
        return lines;
    }
    if !exchange.has_begun(view) {
        lines.push("The trees have not been compared yet.".to_owned());
        return lines;
    }
    for (key, by) in exchange.sent.iter().take(MOST_NAMED) {
        let senders: Vec<_> = (0..2).filter(|side| by[*side]).map(|side| exchange.between[side]).collect();
        lines.push(format!("{} sent {}.", text::nodes(view, &senders), text::brief(key.as_str())));
    }
    if let Some(outdated) = replicas.outdated(exchange, view) {
        lines.push(format!("{}.", picture::warning(outdated)));
    } else if replicas.have_converged() {
        lines.push("After the repair, the root hashes match.".to_owned());
    }
    lines.push(format!("{}.", picture::cost_in_one_line(exchange, replicas)[0]));
    lines.extend(missed_peers(view, exchange));
    lines
}
