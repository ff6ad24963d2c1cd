//! The curve of how many nodes know of a join after each round. It is drawn where the arrows are too many to follow, and where the
//! reader changes the number of nodes.

use super::MOST_LISTED;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{SMALLEST_TEXT, is_narrow, left, right};
use crate::facts::news::News;
use crate::facts::spread::Spread;
use crate::story::Scene;
use crate::views::common::suspicion::Suspicion;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::tuning::Knob;

/// The axis has at least this many rounds, so that it stays the same while a usual join spreads, in a small cluster and a large one.
const FEWEST_ROUNDS: u64 = 8;
/// The most rounds that have a number each.
const MOST_NUMBERED: u64 = 12;
/// The curve's share of a wide picture's width, and its greatest height there.
const SHARE_OF_WIDTH: f64 = 0.4;
const TALLEST: f64 = 300.0;
/// The curve's height below the ring of a narrow picture, which needs the least height for both.
const HEIGHT_BELOW: f64 = 110.0;
const LEAST_HEIGHT: f64 = 320.0;
/// The room for the title and the numbers above the plot, for the numbers to its left, and for the rounds below it.
const ABOVE: f64 = 40.0;
const BESIDE: f64 = 30.0;
const BELOW: f64 = 20.0;
const SMALL: Lettering = Lettering::plain(11.0);

pub(super) struct Curve {
    /// `None` before the request to join.
    spread: Option<Spread>,
    nodes: usize,
}

impl Curve {
    pub(super) fn of(scene: &Scene<'_>, beliefs: &Suspicion) -> Option<Self> {
        let Some(News::Join(asked)) = beliefs.news else { return None };
        let nodes = beliefs.observers.len();
        let is_wanted =
            scene.view.setup().founding().count() > MOST_LISTED || scene.presentation.tune.has(Knob::Nodes);
        (is_wanted && nodes > 0).then(|| {
            let informed = beliefs.observers.iter().filter(|observer| observer.knows_request);
            let informed: Vec<NodeId> = informed.map(|observer| observer.node).collect();
            Self { spread: Spread::of(&scene.view, beliefs.member, asked, &informed), nodes }
        })
    }

    /// Divides a picture between the ring, which keeps the top left corner, and the curve. `None` if it is too low for both.
    pub(super) fn divide(size: Size) -> Option<(Size, Rect)> {
        if is_narrow(size) {
            let ring = Size { height: size.height - HEIGHT_BELOW, ..size };
            let curve =
                Rect::from_corner(Point::new(0.0, ring.height), Size { height: HEIGHT_BELOW, ..size });
            return (size.height >= LEAST_HEIGHT).then_some((ring, curve.padded(-10.0, 0.0)));
        }
        let ring = Size { width: size.width * (1.0 - SHARE_OF_WIDTH), ..size };
        let centre = Point::new(f64::midpoint(ring.width, size.width), size.height / 2.0);
        let curve = Rect::new(centre, Size::new(size.width - ring.width, size.height.min(TALLEST)));
        Some((ring, curve.padded(-12.0, -4.0)))
    }

    /// The number of rounds after which every node knew.
    pub(super) fn complete(&self) -> Option<u64> {
        self.spread.as_ref()?.complete(self.nodes)
    }

    /// How many nodes knew after each round that is over, and after the one in which the last node has received the news.
    pub(super) fn counts(&self) -> Vec<usize> {
        let Some(spread) = &self.spread else { return Vec::new() };
        (1..=self.complete().unwrap_or(spread.elapsed)).map(|round| spread.after(round)).collect()
    }

    pub(super) fn draw(&self, view: &View<'_>, room: Rect, canvas: &mut Canvas) {
        let title = match self.complete() {
            Some(1) => view.say("All know after one round", &[]),
            Some(rounds) => view.say("All know after {n} rounds", &[&rounds.to_string()]),
            None => view.say("Nodes that know", &[]),
        };
        let title = Label::new(title, left(15.0).bold(), Ink::Text).down_to(SMALLEST_TEXT);
        canvas.label(&title, room.corner().moved(0.0, 10.0), room.size.width);
        let counts = self.counts();
        let plot = Plot {
            rect: Rect::between(
                room.corner().moved(BESIDE, ABOVE),
                Point::new(room.right() - 8.0, room.bottom() - BELOW),
            ),
            rounds: FEWEST_ROUNDS.max(counts.len() as u64),
            nodes: self.nodes,
        };
        plot.draw_axes(view, canvas);
        plot.draw_counts(&counts, canvas);
        canvas.placer().take(room);
    }
}

struct Plot {
    rect: Rect,
    rounds: u64,
    nodes: usize,
}

impl Plot {
    fn at(&self, round: u64, count: usize) -> Point {
        Point::new(
            self.rect.left() + self.rect.size.width * round as f64 / self.rounds as f64,
            self.rect.bottom() - self.rect.size.height * count as f64 / self.nodes as f64,
        )
    }

    fn is_numbered(&self, round: u64) -> bool {
        round.is_multiple_of(self.rounds.div_ceil(MOST_NUMBERED))
    }

    fn draw_axes(&self, view: &View<'_>, canvas: &mut Canvas) {
        let level = |count| Mark::line(self.at(0, count), self.at(self.rounds, count));
        canvas.draw(level(0).line_of(Ink::Muted, 1.0));
        canvas.draw(level(self.nodes).stroke(Stroke::dashed(Ink::Muted, 1.0)));
        canvas.text(
            self.at(0, self.nodes).moved(-8.0, 0.0),
            self.nodes.to_string(),
            right(SMALL.size),
            Ink::Muted,
        );
        let below = |round| self.at(round, 0).moved(0.0, BELOW * 0.6);
        let first =
            (1..).find(|round| self.is_numbered(*round)).map_or(self.rect.right(), |round| below(round).x);
        let start = below(0).moved(-BESIDE, 0.0);
        canvas.label(
            &Label::new(view.word("round"), left(SMALL.size), Ink::Muted),
            start,
            first - start.x - 8.0,
        );
        for round in (1..=self.rounds).filter(|round| self.is_numbered(*round)) {
            canvas.text(below(round), round.to_string(), SMALL, Ink::Muted);
        }
    }

    fn draw_counts(&self, counts: &[usize], canvas: &mut Canvas) {
        let points: Vec<Point> =
            (0..).zip([0].iter().chain(counts)).map(|(round, count)| self.at(round, *count)).collect();
        canvas.draw_all((!counts.is_empty()).then(|| Mark::path(&points).line_of(Ink::Text, 2.0)));
        for (round, count) in (1..).zip(counts).filter(|(round, _)| self.is_numbered(*round)) {
            let at = self.at(round, *count);
            canvas.draw(Circle::new(at, 3.5).mark().fill(Ink::Text));
            // The curve only rises, so it never passes above a point and to its left.
            canvas.text(at.moved(-2.0, -11.0), count.to_string(), right(12.0).bold().halo(), Ink::Text);
        }
    }
}
