//! The copies of sampled keys as dots around a ring, and the same membership change under `hash mod nodes`.

use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{first_fitting, headline};
use crate::facts::movement::{Movement, Phase, Sample, holds};
use crate::facts::walk::Strategy;
use crate::narration::text::capital;
use crate::views::ring::dial::Dial;
use crate::{Size, View};
use ringside_core::{Change, NodeId};

/// The most copies of a key that are drawn.
const ROWS: usize = 5;

/// The inner radius of the dots around a dial, and their depth.
pub(super) fn belt(dial: &Dial) -> (f64, f64) {
    (dial.band_outer + if dial.is_seated() { dial.disc } else { 4.0 }, dial.band_outer * 0.2)
}

/// Draws a dot for each copy. One that moves is large, in the colour of its new node, and hollow until it `has_arrived`.
fn dots(
    (view, dial, centre): (&View<'_>, &Dial, Point),
    movement: &Movement,
    copies: fn(&Sample) -> &[Option<NodeId>],
    has_arrived: &dyn Fn(&Sample, NodeId) -> bool,
    marks: &mut Vec<Mark>,
) {
    let (inner, depth) = belt(dial);
    for sample in movement.samples.iter().step_by(if inner < 80.0 { 2 } else { 1 }) {
        let step = depth / copies(sample).len().clamp(3, ROWS) as f64;
        for (row, to) in (0..).zip(copies(sample)).take(ROWS) {
            let at = centre
                .polar(inner + step * (f64::from(row) + 0.5), dial.angle(view.position_of(&sample.key)));
            let large = Mark::circle(at, (step * 0.47).clamp(2.3, 5.0));
            marks.push(match to {
                Some(to) if has_arrived(sample, *to) => {
                    large.fill(Ink::Node(*to)).line_of(Ink::Rim, (step * 0.08).min(0.7))
                }
                Some(to) => large.line_of(Ink::Node(*to), 1.3),
                None => Mark::circle(at, (step * 0.2).clamp(0.9, 1.8)).fill(Ink::Muted).faded(0.55),
            });
        }
    }
}

pub(super) fn on_ring(view: &View<'_>, dial: &Dial, movement: &Movement, marks: &mut Vec<Mark>) {
    let is_done = movement.phase(view) == Phase::Done;
    let has_arrived = |sample: &Sample, to| {
        is_done && movement.stranded.binary_search(&sample.key).is_err() || holds(view, to, &sample.key)
    };
    dots((view, dial, dial.centre), movement, |sample| &sample.ring, &has_arrived, marks);
}

/// Draws the same copies around `centre` as `hash mod nodes` would move them, a title above both rings, and a legend.
pub(super) fn beside(
    view: &View<'_>,
    dial: &Dial,
    movement: &Movement,
    centre: Point,
    marks: &mut Vec<Mark>,
) {
    let Some(shares) = movement.shares() else { return };
    dots((view, dial, centre), movement, |sample| &sample.modulo, &|_, _| true, marks);
    let ((inner, depth), width) = (belt(dial), centre.x - dial.centre.x);
    let letters = if width < 260.0 { 12.0 } else { 15.0 };
    let [ring, modulo] = match movement.phase(view) {
        _ if !movement.stranded.is_empty() => ["reassigned", "would be"],
        Phase::Done => ["moved", "would move"],
        Phase::Pending | Phase::Aborted => ["moves", "would move"],
    };
    let titles = [
        (dial.centre, capital(movement.method()), format!("{} % {ring}", shares.ring)),
        (centre, "hash mod nodes".to_owned(), format!("{} % {modulo}", shares.modulo)),
    ];
    for (middle, name, share) in titles {
        let above = middle.moved(0.0, -inner - depth - letters);
        marks.push(Mark::text(above.moved(0.0, -letters * 1.35), name, Lettering::plain(letters), Ink::Text));
        marks.push(Mark::text(above, share, Lettering::plain(letters + 2.0).bold(), Ink::Text));
    }
    headline(centre, &modulo_headline(view, movement), Size { width: inner * 1.7, height: inner }, marks);
    let large = if movement.stranded.is_empty() {
        "Large dots move, and have the colour of their new node."
    } else {
        "Large dots get a new node, and have its colour."
    };
    let legend = [dots_legend(movement), vec![large.to_owned()]];
    let small = Lettering::plain(if width < 260.0 { 11.0 } else { 12.5 });
    for (row, words) in (1..).zip(legend) {
        let at =
            dial.centre.towards(centre, 0.5).moved(0.0, inner + depth + (small.size + 2.5) * f64::from(row));
        marks.push(Mark::text(at, first_fitting(words, small, width * 2.0), small, Ink::Muted));
    }
}

fn modulo_headline(view: &View<'_>, movement: &Movement) -> [String; 2] {
    let (before, after) = (movement.modulo.before.members().len(), movement.modulo.after.members().len());
    let effect = match &movement.change {
        Some(Change::Replace { dead, new }) => {
            format!("{} takes the slot of {}", view.label(new.node), view.label(*dead))
        }
        _ if after <= movement.modulo.n as usize => "all nodes store all keys".to_owned(),
        _ => "all keys are assigned again".to_owned(),
    };
    [format!("mod {before} → mod {after}"), effect]
}

/// What the dots of a key are, in several forms, the longest first.
fn dots_legend(movement: &Movement) -> Vec<String> {
    let n = movement.total.div_ceil(movement.keys.max(1));
    if n == 1 {
        return vec!["A dot is a key, at the position of its hash.".to_owned()];
    }
    if n > ROWS {
        return vec![format!("A key’s position is its hash. Dots show {ROWS} of its {n} copies.")];
    }
    let place = match movement.strategy {
        Strategy::NextNodes => format!("on the next {n} nodes clockwise"),
        Strategy::DistinctNodes => format!("on the next {n} distinct nodes clockwise"),
        Strategy::NextPartitions => "on the owners of the next partitions".to_owned(),
        Strategy::Racks => "spread over the racks".to_owned(),
        Strategy::Datacenters => "placed per datacenter".to_owned(),
    };
    vec![
        format!("A key’s position is its hash. Its {n} dots are its copies, {place}."),
        format!("A key’s position is its hash. Its {n} copies are {n} dots."),
    ]
}
