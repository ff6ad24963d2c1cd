//! Draws the three layers of the Rebalancing view: the ring with its keys, the charts beside it, and the batches of keys in
//! flight.

use super::bars::Bars;
use super::layout::Layout;
use super::{balance, copies, curve, growth, is_about_shares, movement, names, table};
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, arrowhead};
use crate::draw::needs::Part;
use crate::draw::parts::{SMALLEST_HEADING, headline};
use crate::facts::movement::{DOTS, Movement, NAMED, Phase, keys_in};
use crate::facts::transit::Stand;
use crate::narration::label;
use crate::narration::text::grouped;
use crate::story::{Scene, Subject};
use crate::views::common::alarms;
use crate::views::common::course::Course;
use crate::views::common::dial::Dial;
use crate::views::common::places::{self, Named};
use crate::views::common::row::Row;
use crate::views::{Disc, split};
use crate::{Size, View};
use ringside_core::ring::Token;
use ringside_core::{Key, Move, NodeId, hash};
use ringside_sim::MessageRecord;
use std::f64::consts::TAU;
use std::rc::Rc;

/// The most moving ranges that are tinted.
const MOST_RANGES: usize = 400;
/// The most batches of keys that are drawn in flight.
const MOST_BATCHES: usize = 12;
/// The opacity of the ranges that a membership change leaves alone.
const PALE: f64 = 0.3;
/// The minimum width inside the ring for the heading with its subheading.
const WIDTH_FOR_SUBHEADING: f64 = 100.0;
/// The minimum width inside the ring for the heading alone.
const WIDTH_FOR_HEADING: f64 = 50.0;

/// The keys that get labels.
struct Labelled<'a> {
    keys: Vec<Named<'a>>,
    /// Whether every key gets a label. If not, keys are also drawn as dots.
    are_all: bool,
}

/// Draws the ring's band, coloured by the owner of each range. The band is pale if the still layer highlights the ranges that
/// move.
pub(super) fn base(scene: &Scene<'_>, canvas: &mut Canvas) {
    let band = Layout::new(scene, canvas.size()).dial.band(&scene.view);
    let is_pale = unaborted_movement(scene)
        .is_some_and(|movement| names_all_keys(&movement) && movement.ranges.len() <= MOST_RANGES);
    canvas.draw_all(band.into_iter().map(|mark| if is_pale { mark.faded(PALE) } else { mark }));
}

/// The latest membership change, unless it was aborted.
fn unaborted_movement(scene: &Scene<'_>) -> Option<Rc<Movement>> {
    movement(scene).filter(|movement| movement.phase(&scene.view) != Phase::Aborted)
}

const fn names_all_keys(movement: &Movement) -> bool {
    movement.named.len() >= movement.keys
}

/// The circles that represent the nodes: those beside the bars, or else those on the ring.
pub(super) fn discs(scene: &Scene<'_>, size: Size) -> Vec<Disc> {
    let layout = Layout::new(scene, size);
    discs_at_bars(scene, &layout).unwrap_or_else(|| layout.dial.discs())
}

/// The nodes' circles beside the bars, if the ring is to have none. That is so when the picture is about shares and the nodes
/// are not drawn at their tokens, since circles inside the ring would be mistaken for tokens. `None` also if a node has no bar.
fn discs_at_bars(scene: &Scene<'_>, layout: &Layout) -> Option<Vec<Disc>> {
    let room = layout.bars.filter(|_| !layout.dial.has_nodes_at_tokens() && is_about_shares(scene))?;
    let discs = Bars::of_shares(scene, unaborted_movement(scene).as_deref()).discs(room);
    Some(discs).filter(|discs| discs.len() == scene.view.setup().names.len())
}

pub(super) fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let mut layout = Layout::new(scene, canvas.size());
    layout.dial = layout.dial.presented(scene.presentation);
    canvas.need_height(layout.needed_height);
    let dial = &layout.dial;
    let movement = unaborted_movement(scene);
    let movement = movement.as_deref();
    let labelled = labelled(view, dial, movement);
    match movement {
        Some(movement) if labelled.are_all => mark_ranges(view, dial, movement, canvas),
        Some(movement) => {
            copies::draw_on_ring(view, dial, movement, canvas);
            if let Some(centre) = layout.modulo_centre {
                let growth = growth::label(scene, dial);
                let told = if growth.is_some() { copies::Told::BesideTotal } else { copies::Told::Alone };
                copies::draw_modulo_ring(view, dial, movement, centre, told, canvas);
                copies::draw_legend(&layout, movement, centre, growth, canvas);
            }
        }
        None if labelled.are_all => {}
        None => draw_key_dots(view, dial, canvas),
    }
    if discs_at_bars(scene, &layout).is_none() {
        split::discs(view, dial, dial.has_long_tags, canvas);
        places::further_tokens(view, dial, canvas);
    } else if labelled.keys.is_empty() {
        draw_small_tokens(view, dial, canvas);
    }
    let earlier = canvas.texts().len();
    draw_headline(scene, &layout, canvas);
    draw_alarms(scene, &layout, movement, canvas);
    // A key's label right beside the headline would read as a part of it.
    canvas.texts().into_iter().skip(earlier).for_each(|line| canvas.placer().take(line.padded(10.0, 2.0)));
    draw_charts(scene, &layout, movement, canvas);
    dial.reserve(canvas.placer());
    if let Some((room, movement)) = layout.table.zip(movement) {
        table::draw(scene, movement, room, canvas);
        // A key's label right beside the table would read as a part of a row.
        canvas.placer().take(room.padded(8.0, 0.0));
        canvas.placer().take(room);
        names::keys(view, dial, &movement.listed, canvas);
        places::numbers(view, dial, canvas);
        names::ranges(view, dial, &movement.ranges, canvas);
    } else {
        places::numbers(view, dial, canvas);
        let mut keys = labelled.keys;
        let is_moved = |named: &Named<'_>| movement.is_some() && named.matters;
        for passed in
            keys.extract_if(.., |named| !is_moved(named) && dial.at_stop.passes_over(view, named.key))
        {
            places::pale_dot(view, dial, passed.key, canvas);
        }
        if !places::keys(view, dial, &keys, canvas) && movement.is_some() {
            canvas.need_below(Part::Keys);
        }
    }
    batches(view).for_each(|batch| canvas.placer().take_mark(&course(dial, batch).mark()));
}

/// Draws the bars and the balance chart. The labels of keys are placed afterwards, and avoid both.
fn draw_charts(scene: &Scene<'_>, layout: &Layout, movement: Option<&Movement>, canvas: &mut Canvas) {
    let curve = layout.curve.zip(balance(scene));
    if let Some(room) = layout.bars {
        let shows_shares = is_about_shares(scene) || curve.is_some() && movement.is_none();
        let bars =
            if shows_shares { Bars::of_shares(scene, movement) } else { Bars::of_keys(scene, movement) };
        bars.draw(&scene.view, room, canvas);
    }
    if let Some((room, balance)) = curve {
        let mut part = canvas.part(room.size);
        curve::draw(scene, balance, &mut part);
        canvas.paste(part, 1.0, room.corner());
    }
}

fn draw_headline(scene: &Scene<'_>, layout: &Layout, canvas: &mut Canvas) {
    if let Some(room) = layout.headline {
        return headline(canvas, room, &super::headline_within(scene, room.size.width));
    }
    // The headline must leave space for the tokens' positions, which are written inside the ring if the scenario sets its size.
    let dial = &layout.dial;
    let has_numbers =
        dial.has_nodes_at_tokens() && scene.view.snapshot.plan.ring().options().size().is_some();
    let numbers = if has_numbers { dial.small * 2.2 } else { 0.0 };
    let overhangs = scene.view.setup().nodes().map(|node| dial.overhang(&scene.view, node, dial.disc));
    let beside = overhangs.fold(numbers, f64::max);
    let room = Rect::square(dial.centre, (dial.orbit - dial.disc - beside) * 1.9);
    // A heading that has to wrap reaches further up, where the ring is narrower.
    let wraps = SMALLEST_HEADING.width(&super::headline(scene)[0]) > room.size.width;
    let room = if wraps { room.padded(-room.size.width * 0.07, 0.0) } else { room };
    let [heading, below] = super::headline_within(scene, room.size.width);
    // A small ring has space only for the heading, or for no text. The caption gives the same facts.
    if room.size.width >= WIDTH_FOR_SUBHEADING {
        headline(canvas, room, &[heading, below]);
    } else if room.size.width >= WIDTH_FOR_HEADING && (layout.modulo_centre.is_none() || canvas.is_whole()) {
        headline(canvas, room, &[heading, String::new()]);
    }
}

/// Says what a change waits for, which writes it has lost or brought back, and how many copies it has left missing. What
/// several joins have moved together comes last, since it matters least.
fn draw_alarms(scene: &Scene<'_>, layout: &Layout, movement: Option<&Movement>, canvas: &mut Canvas) {
    let view = &scene.view;
    let charts: Vec<Rect> = [layout.bars, layout.curve, layout.table].into_iter().flatten().collect();
    alarms::draw_wait(view, &layout.dial, &charts, canvas);
    let Some(movement) = movement else { return };
    if let Some(loss) = movement.lasting_loss(view) {
        let forms: Vec<String> = loss.label(view).into_iter().chain([loss.count()]).collect();
        alarms::draw(&forms, &layout.dial, &charts, canvas);
    }
    if let Some(harm) = scene
        .harm()
        .filter(|_| scene.beat.subject == Subject::Rebalance(movement.begun) && !view.selection.quiz)
    {
        alarms::draw(&harm.alarms(view), &layout.dial, &charts, canvas);
    }
    let missing = movement.missing(view).count();
    if missing > 0 {
        let count = grouped(missing);
        let noun = if missing == 1 { "copy" } else { "copies" };
        alarms::draw(
            &[format!("{count} {noun} short"), format!("{count} short")],
            &layout.dial,
            &charts,
            canvas,
        );
    }
    if let Some(growth) = growth::label(scene, &layout.dial).filter(|_| layout.modulo_centre.is_none()) {
        alarms::draw_line(&growth, &layout.dial, &charts, canvas);
    }
}

/// The keys that get labels. A label names the key's holders or, if the membership change moves the key, its moves.
fn labelled<'a>(view: &View<'a>, dial: &Dial, movement: Option<&'a Movement>) -> Labelled<'a> {
    let Some(movement) = movement else { return labelled_without_change(view, dial) };
    let named = |(key, moves): &'a (Key, Vec<Move>)| {
        if moves.is_empty() {
            let matters =
                movement.stranded.contains(key) || movement.missing(view).any(|(short, _)| short == key);
            Named { key, notes: places::holders(view, dial, key), matters }
        } else {
            moving_key(view, dial, key, moves)
        }
    };
    Labelled { keys: movement.named.iter().map(named).collect(), are_all: names_all_keys(movement) }
}

/// The keys that get labels if no membership change is shown: those that the scenario places, and all others if they are few.
fn labelled_without_change<'a>(view: &View<'a>, dial: &Dial) -> Labelled<'a> {
    let mut keys: Vec<&Key> = places::placed(view).collect();
    let placed = keys.len();
    for (key, _) in view.snapshot.nodes.iter().flat_map(|node| node.store.iter().take(placed + NAMED + 1)) {
        if keys.len() <= placed + NAMED && !keys.contains(&key) {
            keys.push(key);
        }
    }
    let are_all = keys.len() == placed || keys.len() <= NAMED;
    keys.truncate(if are_all { keys.len() } else { placed });
    let named = |key: &'a Key| Named { key, notes: places::holders(view, dial, key), matters: true };
    Labelled { keys: keys.into_iter().map(named).collect(), are_all }
}

/// The label of a key that moves, with a long note such as `C → F` and a short one such as `→ F`.
fn moving_key<'a>(view: &View<'_>, dial: &Dial, key: &'a Key, moves: &[Move]) -> Named<'a> {
    let long = moves.iter().map(|moved| from_and_to(view, moved)).collect::<Vec<_>>().join(", ");
    let short =
        format!("→ {}", moves.iter().map(|moved| view.label(moved.to)).collect::<Vec<_>>().join(", "));
    let notes = [long, short].map(|words| Row::text(words, Lettering::plain(dial.small).bold(), Ink::Text));
    Named { key, notes: notes.into(), matters: true }
}

/// The move of one copy, such as `C → F`.
pub(super) fn from_and_to(view: &View<'_>, moved: &Move) -> String {
    let from = moved.from.map_or_else(String::new, |from| format!("{} ", view.label(from)));
    format!("{from}→ {}", view.label(moved.to))
}

/// Tints each range that moves in the colour of its new owner. If the range's first replica changes, its part of the pale band
/// is also drawn again in full colour.
fn mark_ranges(view: &View<'_>, dial: &Dial, movement: &Movement, canvas: &mut Canvas) {
    let spread = (dial.band_outer * 0.05).max(6.0);
    let ranges = || movement.ranges.iter().take(MOST_RANGES);
    for range in ranges() {
        let tint = dial.range((range.start, range.end), dial.band_inner - spread, dial.band_outer + spread);
        canvas.draw(tint.fill(Ink::Node(range.to)).faded(0.25));
        // The tint of a light hue hardly differs from the ground.
        let edge =
            dial.range((range.start, range.end), dial.band_outer + spread - 1.2, dial.band_outer + spread);
        canvas.draw(edge.fill(Ink::Muted));
    }
    for range in ranges() {
        let changes = |owner: &NodeId| *owner == range.to || view.has_single_copies();
        let Some(owner) = view.snapshot.plan.ring().owner(range.end).filter(changes) else { continue };
        canvas.draw(
            dial.range((range.start, range.end), dial.band_inner, dial.band_outer).fill(Ink::Node(owner)),
        );
    }
}

/// Draws each token as a small circle without a name, unless there are too many tokens to tell apart.
fn draw_small_tokens(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    /// The minimum circumference per token, in pixels.
    const TOKEN_SPACING: f64 = 9.0;
    let tokens = view.snapshot.plan.ring().tokens();
    if tokens.len() as f64 * TOKEN_SPACING <= dial.band_outer * TAU {
        let radius = (dial.band_outer - dial.band_inner) / 2.0 + 1.5;
        let bead =
            |token: &Token| Mark::circle(dial.on_band(token.position), radius).fill(Ink::Node(token.node));
        canvas.draw_all(tokens.iter().map(|token| bead(token).line_of(Ink::Rim, 1.0)));
    }
}

/// Draws keys as dots, each in the colour of its first replica.
fn draw_key_dots(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let belt = copies::Belt::around(dial);
    let radius = (dial.band_outer * 0.012).max(1.3);
    let place = |key: &Key| {
        // The low bits of the hash spread the dots over the width of their band.
        let out = belt.depth * (hash::position(key) % 64) as f64 / 100.0;
        dial.centre.polar(belt.inner + out, dial.angle(view.position_of(key)))
    };
    let copies: usize = view.snapshot.nodes.iter().map(|node| node.store.len()).sum();
    let every = copies.div_ceil(DOTS * view.snapshot.replicas().max(1) as usize).max(1);
    let ring = view.snapshot.plan.ring();
    for node in &view.snapshot.nodes {
        let sample = node.store.iter().take(node.store.len().div_ceil(every)).map(|(key, _)| key);
        // The first replica is looked up, since the node that owns the key's position is not a replica if its datacenter keeps
        // no copies.
        let first = sample.filter(|key| ring.first_three(view.position_of(key)).first() == Some(&node.id));
        canvas.draw_all(first.map(|key| Mark::circle(place(key), radius).fill(Ink::Node(node.id))));
    }
}

/// The batches of keys in flight.
fn batches<'a>(view: &View<'a>) -> impl Iterator<Item = &'a MessageRecord> + use<'a> {
    let trace = view.trace();
    let in_flight = view.in_flight().map(|id| trace.message(*id));
    in_flight.filter(|message| keys_in(&message.envelope.message) > 0).take(MOST_BATCHES)
}

fn course(dial: &Dial, batch: &MessageRecord) -> Course {
    Course::on(dial, batch.envelope.from, batch.envelope.to, None)
}

pub(super) fn moving(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let dial = Layout::new(scene, canvas.size()).dial;
    for batch in batches(view) {
        let course = course(&dial, batch);
        let part = if let Stand::Moving(part) = Stand::of(view, batch) { part } else { 0.0 };
        canvas.underlay([
            course.until(0.97).mark().line_of(Ink::Text, 1.5),
            arrowhead(course.control, course.to, 9.0, Ink::Text),
        ]);
        let keys = view.count(keys_in(&batch.envelope.message), label::KEYS);
        let (chip, at) = (Chip::new(&keys, dial.small - 1.0), course.at(0.15 + part * 0.7));
        // A batch is only its arrow while its chip would cover a text or a node.
        if !canvas.placer().is_solid(Rect::new(at, chip.size)) {
            canvas.draw_all(chip.marks(at, Finish::Filled));
        }
    }
}
