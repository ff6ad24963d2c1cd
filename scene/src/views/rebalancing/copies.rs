//! The copies of sampled keys as dots around a ring, and the same membership change under `hash mod nodes`.

use super::divisors;
use super::layout::Layout;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::headline;
use crate::facts::movement::{Movement, Phase, Sample};
use crate::facts::walk::Strategy;
use crate::narration::text::capital;
use crate::views::common::dial::Dial;
use crate::{Size, View};
use ringside_core::{Change, NodeId};

/// The most copies of a key that are drawn.
const MOST_COPIES: usize = 5;

/// If each of the two rings has less width than this, their texts get a smaller font.
const SMALL_FONT_BELOW: f64 = 260.0;

/// The circular band outside the ring in which the dots of keys are drawn.
#[derive(Clone, Copy)]
pub(super) struct Belt {
    /// The inner radius.
    pub(super) inner: f64,
    /// The distance from the inner to the outer radius.
    pub(super) depth: f64,
}

/// Whether the picture also has the total of several joins, from which the share of its own change must be told apart.
#[derive(Clone, Copy)]
pub(super) enum Told {
    Alone,
    BesideTotal,
}

/// The dot of one copy.
#[derive(Clone, Copy)]
enum Dot {
    /// A copy that stays on its node: a small grey dot.
    Stays,
    /// A copy that has yet to reach this new node: a large hollow dot in the node's colour.
    Moves(NodeId),
    /// A copy that has reached this new node: a large filled dot in the node's colour.
    Moved(NodeId),
}

impl Belt {
    pub(super) fn around(dial: &Dial) -> Self {
        let gap = if dial.has_nodes_at_tokens() { dial.disc } else { 4.0 };
        let inner = dial.band_outer + gap;
        // The band is limited to the space above the ring, which is small if the ring is as large as in the Ring view.
        let free = (dial.centre.y - inner - 2.0).max(dial.band_outer * 0.1);
        Self { inner, depth: (dial.band_outer * 0.2).min(free) }
    }

    fn outer(self) -> f64 {
        self.inner + self.depth
    }

    /// The sampled keys to draw: all of them, or every second one around a small ring.
    fn samples(self, movement: &Movement) -> impl Iterator<Item = &Sample> {
        /// In a band with a smaller inner radius, the dots of all samples would crowd each other.
        const RADIUS_FOR_ALL: f64 = 80.0;
        movement.samples.iter().step_by(if self.inner < RADIUS_FOR_ALL { 2 } else { 1 })
    }

    /// Draws one dot for each copy of a key, across the band, in the direction `angle` from the ring's `centre`.
    fn draw(self, centre: Point, angle: f64, dots: impl ExactSizeIterator<Item = Dot>, canvas: &mut Canvas) {
        let step = self.depth / dots.len().clamp(3, MOST_COPIES) as f64;
        for (row, dot) in (0..).zip(dots).take(MOST_COPIES) {
            let at = centre.polar(self.inner + step * (f64::from(row) + 0.5), angle);
            let large = Mark::circle(at, (step * 0.47).clamp(2.3, 5.0));
            canvas.draw(match dot {
                Dot::Moved(to) => large.fill(Ink::Node(to)).line_of(Ink::Rim, (step * 0.08).min(0.7)),
                Dot::Moves(to) => large.line_of(Ink::Node(to), 1.3),
                Dot::Stays => Mark::circle(at, (step * 0.2).clamp(0.9, 1.8)).fill(Ink::Muted).faded(0.55),
            });
        }
    }
}

pub(super) fn draw_on_ring(view: &View<'_>, dial: &Dial, movement: &Movement, canvas: &mut Canvas) {
    let belt = Belt::around(dial);
    let arrived = movement.arrived(view);
    for sample in belt.samples(movement) {
        let from_own = &arrived[arrived.partition_point(|copy| copy.key < sample.key)..];
        let own = || from_own.iter().take_while(|copy| copy.key == sample.key);
        let dot = |to: &Option<NodeId>| match *to {
            Some(to) if own().any(|copy| copy.to == to) => Dot::Moved(to),
            Some(to) => Dot::Moves(to),
            None => Dot::Stays,
        };
        belt.draw(
            dial.centre,
            dial.angle(view.position_of(&sample.key)),
            sample.ring.iter().map(dot),
            canvas,
        );
    }
}

/// Draws a second ring of dots around `centre`, which shows the copies that `hash mod nodes` would move. Also draws a title
/// above each of the two rings.
pub(super) fn draw_modulo_ring(
    view: &View<'_>,
    dial: &Dial,
    movement: &Movement,
    centre: Point,
    told: Told,
    canvas: &mut Canvas,
) {
    let Some(shares) = movement.shares() else { return };
    let belt = Belt::around(dial);
    for sample in belt.samples(movement) {
        let dots = sample.modulo.iter().map(|to| to.map_or(Dot::Stays, Dot::Moved));
        belt.draw(centre, dial.angle(view.position_of(&sample.key)), dots, canvas);
    }
    // The width for one ring. Two rings are side by side, or stacked.
    let width = dial.size.width;
    let font_size = if width < SMALL_FONT_BELOW { 12.0 } else { 15.0 };
    let [ring, modulo] = match movement.phase(view) {
        _ if !movement.moves_its_share() => ["reassigned", "would be"],
        Phase::Done => ["moved", "would move"],
        Phase::Pending | Phase::Aborted => ["moves", "would move"],
    };
    let mut title = |centre: Point, name: &str, share: String| {
        let above = centre.moved(0.0, -belt.outer() - font_size);
        canvas.text(above.moved(0.0, -font_size * 1.35), name, Lettering::plain(font_size), Ink::Text);
        canvas.text(above, share, Lettering::plain(font_size + 2.0).bold(), Ink::Text);
    };
    let share = match told {
        Told::BesideTotal if movement.moves_its_share() => format!("last join: {} %", shares.ring),
        Told::BesideTotal | Told::Alone => format!("{} % {ring}", shares.ring),
    };
    title(dial.centre, &capital(movement.method()), share);
    title(centre, "hash mod nodes", format!("{} % {modulo}", shares.modulo));
    headline(
        canvas,
        Rect::new(centre, Size::new(belt.inner * 1.7, belt.inner)),
        &modulo_headline(view, movement),
    );
}

/// Draws the legend below both rings, of which the second is around `centre`. A line on `growth` stands below the first ring. If the
/// rings are side by side without room for three lines, it takes the place of the legend's first.
pub(super) fn draw_legend(
    layout: &Layout,
    movement: &Movement,
    centre: Point,
    growth: Option<Label>,
    canvas: &mut Canvas,
) {
    let dial = &layout.dial;
    let width = dial.size.width + centre.x - dial.centre.x;
    let large = if movement.moves_its_share() {
        "Large dots move, and have the colour of their new node."
    } else {
        "Large dots get a new node, and have its colour."
    };
    let small = Lettering::plain(if width < SMALL_FONT_BELOW * 2.0 { 11.0 } else { 12.5 });
    let middle = dial.centre.x.midpoint(centre.x);
    let y = |row: u8| centre.y + Belt::around(dial).outer() + (small.size + 2.5) * f64::from(row);
    let bars_below = layout.bars.filter(|bars| bars.top() > centre.y);
    let has_third_row = y(3) + small.size / 2.0 <= bars_below.map_or(canvas.size().height, |bars| bars.top());
    let mut lines = vec![
        (Label::of_forms(dots_legend(movement), small, Ink::Muted), middle, width),
        (Label::new(large, small, Ink::Muted), middle, width),
    ];
    match growth {
        Some(growth) if centre.y > dial.centre.y => {
            canvas.label(&growth, dial.centre.moved(0.0, y(0) - centre.y + small.size / 2.0), width);
        }
        Some(growth) => {
            lines.splice(..usize::from(!has_third_row), [(growth, dial.centre.x, dial.size.width - 12.0)]);
        }
        None => {}
    }
    for (row, (line, x, room)) in (1..).zip(lines) {
        canvas.label(&line, Point::new(x, y(row)), room);
    }
}

fn modulo_headline(view: &View<'_>, movement: &Movement) -> [String; 2] {
    let after = movement.modulo.after.members().len();
    let effect = match &movement.change {
        Some(Change::Replace { dead, new }) => {
            format!("{} takes the slot of {}", view.name(new.node), view.name(*dead))
        }
        _ if after <= movement.modulo.n as usize => "all nodes store all keys".to_owned(),
        _ => "all keys are assigned again".to_owned(),
    };
    [divisors(movement), effect]
}

/// The legend that explains the dots of a key, in one or more wordings, the longest first.
fn dots_legend(movement: &Movement) -> Vec<String> {
    let n = movement.total.div_ceil(movement.keys.max(1));
    if n == 1 {
        return vec!["A dot is a key, at the position of its hash.".to_owned()];
    }
    if n > MOST_COPIES {
        return vec![format!("A key’s position is its hash. Dots show {MOST_COPIES} of its {n} copies.")];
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
