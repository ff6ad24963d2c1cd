//! Keys as dots around the ring, beside the load of each node.

use super::bars::Bars;
use super::layout::Layout;
use super::{balance, copies, curve, movement, tunes_tokens};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, arrowhead};
use crate::draw::parts::headline;
use crate::facts::movement::{DOTS, Movement, NAMED, Phase, keys_in};
use crate::narration::label;
use crate::story::Scene;
use crate::views::ring::dial::Dial;
use crate::views::ring::labels::Row;
use crate::views::ring::messages::{Course, Stand};
use crate::views::ring::places::{self, Named};
use crate::views::split;
use ringside_core::{Key, Move, hash};
use ringside_sim::MessageRecord;

/// The most ranges that are tinted, and the most batches of keys that are drawn in flight.
const MOST_RANGES: usize = 400;
const MOST_BATCHES: usize = 12;

/// The keys that get labels.
struct Labelled<'a> {
    keys: Vec<Named<'a>>,
    /// Whether every key is among them.
    are_all: bool,
}

pub(super) fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let mut layout = Layout::new(scene, canvas.size());
    layout.dial.bare = scene.presentation.bare;
    layout.dial.hidden = scene.presentation.hidden;
    let dial = &layout.dial;
    let movement = movement(scene);
    let movement = movement.as_deref().filter(|movement| movement.phase(view) != Phase::Aborted);
    let labelled = labelled(view, dial, movement);
    match movement {
        Some(movement) if labelled.are_all => tint(dial, movement, canvas),
        Some(movement) => {
            copies::on_ring(view, dial, movement, canvas);
            layout.twin.into_iter().for_each(|centre| copies::beside(view, dial, movement, centre, canvas));
        }
        None if labelled.are_all => {}
        None => dots(view, dial, canvas),
    }
    split::discs(view, dial, canvas);
    places::further_tokens(view, dial, canvas);
    draw_headline(scene, &layout, canvas);
    dial.reserve(canvas.placer());
    places::numbers(view, dial, canvas);
    places::keys(view, dial, &labelled.keys, canvas);

    let curve = layout.curve.zip(balance(scene));
    if let Some(room) = layout.bars {
        let shows_shares = (curve.is_some() || tunes_tokens(scene)) && movement.is_none();
        let bars = if shows_shares { Bars::of_shares(view) } else { Bars::of_keys(view, movement) };
        let bars = if scene.presentation.tune.is_empty() { bars } else { bars.on_a_fixed_scale(view) };
        bars.draw(view, room, canvas);
    }
    if let Some((room, balance)) = curve {
        let mut part = canvas.part(room.size);
        curve::draw(scene, balance, &mut part);
        canvas.paste(part, 1.0, room.corner());
    }
    batches(view).for_each(|batch| canvas.placer().take_mark(&course(dial, batch).mark()));
}

fn draw_headline(scene: &Scene<'_>, layout: &Layout, canvas: &mut Canvas) {
    let [heading, below] = super::headline(scene);
    if let Some(room) = layout.aside {
        return headline(canvas, room, &[heading, below]);
    }
    // The numbers of tokens stand inside the ring.
    let dial = &layout.dial;
    let has_numbers = dial.is_seated() && scene.view.snapshot.plan.ring().options().size().is_some();
    let numbers = if has_numbers { dial.small } else { 0.0 };
    let room = Rect::square(dial.centre, (dial.orbit - dial.disc - numbers) * 1.9);
    // A small ring has room for the heading alone, or for nothing. The caption says the rest.
    if room.size.width >= 100.0 {
        headline(canvas, room, &[heading, below]);
    } else if room.size.width >= 50.0 && layout.twin.is_none() {
        headline(canvas, room, &[heading, String::new()]);
    }
}

fn labelled<'a>(view: &View<'a>, dial: &Dial, movement: Option<&'a Movement>) -> Labelled<'a> {
    let stays = |key: &'a Key| {
        let matters = movement.is_none_or(|movement| movement.stranded.contains(key));
        Named { key, notes: places::holders(view, dial, key), matters }
    };
    let Some(movement) = movement else {
        let mut keys: Vec<&Key> = places::placed(view).collect();
        let placed = keys.len();
        for (key, _) in view.snapshot.nodes.iter().flat_map(|node| node.store.iter().take(placed + NAMED + 1))
        {
            if keys.len() <= placed + NAMED && !keys.contains(&key) {
                keys.push(key);
            }
        }
        let are_all = keys.len() == placed || keys.len() <= NAMED;
        keys.truncate(if are_all { keys.len() } else { placed });
        return Labelled { keys: keys.into_iter().map(stays).collect(), are_all };
    };
    let moves = |(key, moves): &'a (Key, Vec<Move>)| {
        let way = |moved: &Move| {
            format!(
                "{}→ {}",
                moved.from.map_or_else(String::new, |from| format!("{} ", view.label(from))),
                view.label(moved.to)
            )
        };
        let ways = moves.iter().map(way).collect::<Vec<_>>().join(", ");
        let short =
            format!("→ {}", moves.iter().map(|moved| view.label(moved.to)).collect::<Vec<_>>().join(", "));
        let notes = [ways, short]
            .map(|words| Row::text(words, Lettering::plain(dial.small).bold(), Ink::Text))
            .into();
        if moves.is_empty() { stays(key) } else { Named { key, notes, matters: true } }
    };
    Labelled {
        keys: movement.named.iter().map(moves).collect(),
        are_all: movement.named.len() >= movement.keys,
    }
}

/// Tints the ranges that move, in the colour of their new owners.
fn tint(dial: &Dial, movement: &Movement, canvas: &mut Canvas) {
    let inner = dial.band_inner - dial.disc * 0.5;
    let outer = dial.band_outer + dial.disc * 0.5;
    for range in movement.ranges.iter().take(MOST_RANGES) {
        canvas.draw(dial.range((range.start, range.end), inner, outer).fill(Ink::Node(range.to)).faded(0.2));
    }
}

/// Draws keys as dots, each in the colour of its first replica.
fn dots(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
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
        // The owner of a position is no replica if its datacenter has none.
        let first = sample.filter(|key| ring.first_three(view.position_of(key)).first() == Some(&node.id));
        canvas.draw_all(first.map(|key| Mark::circle(place(key), radius).fill(Ink::Node(node.id))));
    }
}

/// The batches of keys in flight.
fn batches<'a>(view: &View<'a>) -> impl Iterator<Item = &'a MessageRecord> + use<'a> {
    let trace = view.trace();
    let in_flight = view.snapshot.under_way.iter().map(|id| trace.message(*id));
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
        canvas
            .draw_all(Chip::new(&keys, dial.small - 1.0).marks(course.at(0.15 + part * 0.7), Finish::Filled));
    }
}
