//! Keys as dots around the ring, beside the load of each node.

use super::bars::{per_node, ring_shares};
use super::{balance, copies, curve, is_loaded, movement};
use crate::draw::chip::{Chip, Finish};
use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead};
use crate::draw::parts::{headline, is_narrow};
use crate::facts::balance::Balance;
use crate::facts::movement::{DOTS, Movement, NAMED, Phase, keys_in};
use crate::narration::label;
use crate::story::Scene;
use crate::views::ring::dial::Dial;
use crate::views::ring::labels::Row;
use crate::views::ring::layers::Layer;
use crate::views::ring::messages::{Course, Stand};
use crate::views::ring::node;
use crate::views::ring::places::{self, Named};
use crate::views::split::{Panel, split};
use crate::{Size, View};
use ringside_core::{Key, Move, hash};

/// The least height for the curve of all rings, or for the ring of `hash mod nodes`.
const TALL: f64 = 320.0;
/// Below this height, the headline is beside the ring rather than inside it.
const LOW: f64 = 240.0;

struct Layout {
    dial: Dial,
    /// The panel for the bars; `None` for a ring with placed keys and no workload, whose keys are labelled individually.
    bars: Option<Panel>,
    /// The middle and the width of the headline, if the ring is too small to hold it.
    aside: Option<(Point, f64)>,
    /// The centre of the ring of `hash mod nodes`.
    twin: Option<Point>,
    curve: Option<Panel>,
}

fn layout(scene: &Scene<'_>, size: Size) -> Layout {
    let (view, Size { width, height }) = (&scene.view, size);
    let has_bars = places::placed(view).next().is_none() || is_loaded(view);
    if height < LOW {
        let (ring, radius) = if has_bars { (width * 0.48, 0.33) } else { (width * 0.72, 0.37) };
        let (centre, beside) = (Point::new(ring / 2.0, height / 2.0), width - ring);
        let dial =
            Dial::around(view, Size { width: ring, height }, centre, height.min(ring) * radius).inset();
        let bars = Panel {
            corner: Point::new(ring, 34.0),
            size: Size { width: beside - 4.0, height: height - 34.0 },
        };
        let headline = Point::new(ring + beside / 2.0, if has_bars { 16.0 } else { height / 2.0 });
        let aside = Some((headline, beside - 4.0));
        return Layout { dial, bars: has_bars.then_some(bars), aside, twin: None, curve: None };
    }
    if !has_bars {
        let (centre, radius) = (Point::new(width / 2.0, height / 2.0), (height * 0.36).min(width * 0.32));
        let dial = Dial::around(view, size, centre, radius).inset();
        return Layout { dial, bars: None, aside: None, twin: None, curve: None };
    }
    let (explains, moved) = (scene.explains() && height >= TALL, movement(scene));
    let compares = |moved: &Movement| moved.shares().is_some() && moved.phase(view) != Phase::Aborted;
    // Beside a membership change, the curve is there only for the slider of hashed rings.
    let suits = |balance: Balance| moved.is_none() || !is_narrow(size) && !balance.is_placed;
    let has_curve = explains && balance(scene).is_some_and(suits);
    let (dial, mut bars, twin) = if explains && moved.as_deref().is_some_and(compares) {
        side_by_side(view, size)
    } else {
        let (dial, bars) = split(view, size, 72.0, if has_curve { 150.0 } else { 118.0 });
        (dial, bars, None)
    };
    let curve = has_curve.then(|| {
        let Size { width, height } = bars.size;
        if is_narrow(size) {
            bars.size.width = width * 0.36;
            return Panel {
                corner: bars.corner.moved(width * 0.41, 0.0),
                size: Size { width: width * 0.59, height },
            };
        }
        bars.size.height = height * 0.42;
        Panel { corner: bars.corner.moved(0.0, height * 0.46), size: Size { width, height: height * 0.54 } }
    });
    Layout { dial: dial.inset(), bars: Some(bars), aside: None, twin, curve }
}

/// The ring, the bars, and the centre of a second ring of the same size.
fn side_by_side(view: &View<'_>, size: Size) -> (Dial, Panel, Option<Point>) {
    let Size { width, height } = size;
    let (rings, bars) = if width < 700.0 {
        let below = (height * 0.3).min(130.0);
        let size = Size { width: width.min(460.0) - 24.0, height: below };
        (
            Size { width, height: height - below },
            Panel { corner: Point::new((width - size.width) / 2.0, height - below), size },
        )
    } else {
        let size = Size { width: (width * 0.25).min(300.0), height: height - 16.0 };
        let left = width - size.width - 14.0;
        (Size { width: left - 14.0, height }, Panel { corner: Point::new(left, 8.0), size })
    };
    // The titles stand above the rings, and the legend below.
    let outer = (rings.width / 4.0 - 3.0).min(rings.height / 2.0 - 42.0);
    let centre = Point::new(rings.width / 4.0, rings.height / 2.0 + 4.0);
    let room = Size { width: rings.width / 2.0, ..rings };
    (Dial::around(view, room, centre, (outer - 5.0) / 1.36), bars, Some(centre.moved(room.width, 0.0)))
}

pub(super) fn dial(scene: &Scene<'_>, size: Size) -> Dial {
    layout(scene, size).dial
}

pub(super) fn still(
    scene: &Scene<'_>,
    movement: Option<&Movement>,
    words: &[String; 2],
    size: Size,
) -> Layer {
    let (view, mut layer) = (&scene.view, Layer::default());
    let Layout { mut dial, bars: panel, aside, twin, curve } = layout(scene, size);
    dial.bare = scene.presentation.bare;
    let movement = movement.filter(|movement| movement.phase(view) != Phase::Aborted);
    let (named, are_all) = named(view, &dial, movement);
    if are_all {
        tint(
            &dial,
            movement,
            (dial.band_inner - dial.disc * 0.5, dial.band_outer + dial.disc * 0.5),
            &mut layer.marks,
        );
    } else if let Some(movement) = movement {
        copies::on_ring(view, &dial, movement, &mut layer.marks);
        twin.into_iter().for_each(|centre| copies::beside(view, &dial, movement, centre, &mut layer.marks));
    } else {
        dots(view, &dial, &mut layer.marks);
    }
    // Labels may lie on the tint, but not on the dots.
    let drawn = if are_all { layer.marks.len() } else { 0 };
    for (node, at, radius) in dial.discs().into_iter().step_by(dial.nodes.div_ceil(200) as usize) {
        node::labelled_disc(view, node, (at, radius), &mut layer.marks);
    }
    places::further_tokens(view, &dial, &mut layer.marks);
    // The numbers of tokens stand inside the ring.
    let has_numbers = dial.is_seated() && view.snapshot.plan.ring().options().size().is_some();
    let numbers = if has_numbers { dial.small } else { 0.0 };
    let (middle, width) = aside.unwrap_or((dial.centre, (dial.orbit - dial.disc - numbers) * 1.9));
    // A small ring has room for the heading alone, or for nothing. The caption says the rest.
    let kept =
        if aside.is_some() || width >= 100.0 { 2 } else { usize::from(width >= 50.0 && twin.is_none()) };
    let words = [0, 1].map(|line| if line < kept { words[line].clone() } else { String::new() });
    headline(
        middle,
        &words,
        Size { width, height: if aside.is_some() { 30.0 } else { width } },
        &mut layer.marks,
    );
    let mut placer = dial.placer();
    placer.take_marks(&layer.marks[drawn..]);
    places::numbers(view, &dial, &mut placer, &mut layer.marks);
    places::keys(view, &dial, &named, &mut placer, &mut layer);
    let curve = curve.zip(balance(scene));
    match panel {
        Some(panel) if curve.is_some() && movement.is_none() => ring_shares(view, &panel, &mut layer.marks),
        Some(panel) => per_node(view, movement, &panel, &mut layer.marks),
        None => {}
    }
    layer.marks.extend(curve.into_iter().flat_map(|(panel, balance)| curve::draw(scene, balance, &panel)));
    layer
}

/// The keys that get labels, and whether every key is among them.
fn named<'a>(view: &View<'a>, dial: &Dial, movement: Option<&'a Movement>) -> (Vec<Named<'a>>, bool) {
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
        return (keys.into_iter().map(stays).collect(), are_all);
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
    (movement.named.iter().map(moves).collect(), movement.named.len() >= movement.keys)
}

/// The ranges that move, in the colour of their new owners, between two radii.
fn tint(dial: &Dial, movement: Option<&Movement>, (inner, outer): (f64, f64), marks: &mut Vec<Mark>) {
    for range in movement.into_iter().flat_map(|movement| &movement.ranges).take(400) {
        marks.push(dial.range((range.start, range.end), inner, outer).fill(Ink::Node(range.to)).faded(0.2));
    }
}

/// Draws keys as dots, each in the colour of its first replica.
fn dots(view: &View<'_>, dial: &Dial, marks: &mut Vec<Mark>) {
    let ((inner, depth), radius) = (copies::belt(dial), (dial.band_outer * 0.012).max(1.3));
    let place = |key: &Key| {
        // The low bits of the hash spread the dots over the width of their band.
        let out = depth * (hash::position(key) % 64) as f64 / 100.0;
        dial.centre.polar(inner + out, dial.angle(view.position_of(key)))
    };
    let copies: usize = view.snapshot.nodes.iter().map(|node| node.store.len()).sum();
    let every = copies.div_ceil(DOTS * view.snapshot.replicas().max(1) as usize).max(1);
    let ring = view.snapshot.plan.ring();
    for node in &view.snapshot.nodes {
        let sample = node.store.iter().take(node.store.len().div_ceil(every)).map(|(key, _)| key);
        // The owner of a position is no replica if its datacenter has none.
        let first = sample.filter(|key| ring.first_three(view.position_of(key)).first() == Some(&node.id));
        marks.extend(first.map(|key| Mark::circle(place(key), radius).fill(Ink::Node(node.id))));
    }
}

/// The batches in flight.
pub(super) fn moving(scene: &Scene<'_>, size: Size) -> Vec<Mark> {
    let (view, dial, mut marks, mut chips) = (&scene.view, dial(scene, size), Vec::new(), Vec::new());
    let batches = view
        .snapshot
        .under_way
        .iter()
        .map(|id| view.trace().message(*id))
        .filter(|message| keys_in(&message.envelope.message) > 0);
    for message in batches.take(12) {
        let course = Course::on(&dial, message.envelope.from, message.envelope.to, None);
        let part = if let Stand::Moving(part) = Stand::of(view, message) { part } else { 0.0 };
        marks.push(course.until(0.97).mark().line_of(Ink::Text, 1.5));
        marks.push(arrowhead(course.control, course.to, 9.0, Ink::Text));
        let keys = view.count(keys_in(&message.envelope.message), label::KEYS);
        Chip::new(&keys, dial.small - 1.0).draw(course.at(0.15 + part * 0.7), Finish::Filled, &mut chips);
    }
    marks.append(&mut chips);
    marks
}
