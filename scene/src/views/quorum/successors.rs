//! The small ring in the Quorum view that shows how the replicas are chosen: the key, and the nodes that follow it clockwise.

use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead};
use crate::draw::parts::{SMALLEST_TEXT, wrapped};
use crate::narration::text;
use crate::story::Scene;
use crate::views::common::node;
use crate::{Size, View};
use ringside_core::{Key, NodeId};
use std::f64::consts::TAU;

/// The most nodes that are drawn.
const MOST_NODES: u32 = 9;
/// The width of the ring beside the quorums.
const RING_WIDTH: f64 = 190.0;
/// The height of the ring when it is unrolled into a line below the quorums.
const LINE_HEIGHT: f64 = 28.0;
/// The height of the words above the unrolled ring, if they do not fit before it.
const TITLE_HEIGHT: f64 = 16.0;
/// The radius of a node's disc on the unrolled ring.
const RADIUS_ON_LINE: f64 = 11.0;
/// The stroke width of the ring.
const TRACK: f64 = 3.0;
/// A lower drawing needs all its height for the quorums, and gets no ring.
const LEAST_HEIGHT: f64 = 325.0;
/// A narrower drawing has no space for the ring beside the quorums, and gets the unrolled ring.
const LEAST_WIDTH_FOR_ROUND: f64 = 660.0;
const SMALL: Lettering = Lettering::plain(12.0);

/// The nodes that follow a key on the ring.
pub(super) struct Successors<'a> {
    view: &'a View<'a>,
    key: Key,
    nodes: Vec<NodeId>,
    /// The size of the whole view, including the quorums.
    room: Size,
}

impl<'a> Successors<'a> {
    /// `None` if the scene omits explanations, if the drawing is too low or has too many replicas, or if racks or datacenters
    /// make the replicas differ from the key's successors.
    pub(super) fn of(scene: &'a Scene<'a>, key: Key, room: Size) -> Option<Self> {
        let view = &scene.view;
        let is_plain = view.setup().zones.is_empty() && view.setup().centres.is_empty();
        if !scene.explains()
            || !is_plain
            || view.snapshot.replicas() > MOST_NODES
            || room.height < LEAST_HEIGHT
        {
            return None;
        }
        let ring = view.snapshot.plan.ring();
        let nodes = ring.preference(&key, MOST_NODES.min(ring.members().len() as u32));
        Some(Self { view, key, nodes, room }).filter(|ring| !ring.title().is_empty())
    }

    fn is_round(&self) -> bool {
        self.room.width >= LEAST_WIDTH_FOR_ROUND
    }

    /// The words before the unrolled ring. An author who hides them hides the ring.
    fn title(&self) -> String {
        self.view.say("Ring, from {key}", &[&text::visible(&text::clipped(self.key.as_str(), text::LONGEST))])
    }

    /// The length of the unrolled ring, in distances between two nodes.
    fn steps(&self) -> f64 {
        self.nodes.len() as f64 + 0.9
    }

    /// The least distance between the nodes of the unrolled ring.
    fn least_pitch(&self) -> f64 {
        node::column_width(self.view, self.nodes.iter().copied(), RADIUS_ON_LINE)
            .max(RADIUS_ON_LINE * 2.0 + 2.0)
    }

    /// Whether the words have a line of their own, because they do not fit before the unrolled ring.
    fn has_title_above(&self) -> bool {
        SMALL.width(&self.title()) + self.least_pitch() * self.steps() + 24.0 > self.room.width
    }

    /// The rectangle that is left for the quorums.
    pub(super) fn rest(&self) -> Rect {
        let Size { width, height } = self.room;
        if self.is_round() {
            Rect::from_corner(Point::new(RING_WIDTH, 0.0), Size::new(width - RING_WIDTH, height))
        } else {
            let title = if self.has_title_above() { TITLE_HEIGHT } else { 0.0 };
            Rect::from_corner(Point::default(), Size::new(width, height - LINE_HEIGHT - title))
        }
    }

    pub(super) fn draw(&self, canvas: &mut Canvas) {
        if self.is_round() { self.draw_round(canvas) } else { self.draw_unrolled(canvas) }
    }

    fn draw_round(&self, canvas: &mut Canvas) {
        const RADIUS: f64 = 62.0;
        let centre = Point::new(RING_WIDTH / 2.0 + 8.0, self.room.height / 2.0);
        let replicas = self.view.snapshot.replicas();
        // The key lies half a step before its first replica.
        let angle = |rank: f64| (rank - 0.5).max(0.0) * TAU / self.nodes.len() as f64;
        canvas.draw(Mark::circle(centre, RADIUS).line_of(Ink::Hair, TRACK));
        canvas.draw(Mark::arc(centre, RADIUS, 0.0, angle(replicas.into())).line_of(Ink::Text, TRACK));
        self.draw_nodes(|rank| centre.polar(RADIUS, angle(rank)), 14.0, canvas);

        let (key, lettering) = (text::visible(self.key.as_str()), SMALL.mono().bold());
        let mut lines = wrapped(&key, lettering, RING_WIDTH - 20.0);
        if lines.len() > 2 {
            lines = vec![key];
        }
        for (row, line) in (0..).zip(lines.into_iter().rev()) {
            let name = Label::new(line, lettering, Ink::Text).down_to(SMALLEST_TEXT);
            canvas.label(&name, centre.moved(0.0, -RADIUS - 22.0 - 14.0 * f64::from(row)), RING_WIDTH - 20.0);
        }
        let ring = self.view.snapshot.plan.ring();
        let noun = if ring.tokens().len() > ring.members().len() { "distinct node" } else { "node" };
        let rule = format!("Replicas: the next {} clockwise", text::counted(replicas as usize, noun));
        for (row, line) in (0..).zip(wrapped(&rule, SMALL, RING_WIDTH - 30.0)) {
            canvas.text(centre.moved(0.0, RADIUS + 30.0 + 15.0 * f64::from(row)), line, SMALL, Ink::Muted);
        }
    }

    /// Draws the ring as a horizontal line at the bottom.
    fn draw_unrolled(&self, canvas: &mut Canvas) {
        /// The space between the words and the line.
        const GAP: f64 = 10.0;
        const USUAL_PITCH: f64 = 38.0;
        let words = self.title();
        let at = Point::new(self.room.width / 2.0, self.room.height - LINE_HEIGHT - TITLE_HEIGHT / 2.0);
        let words = if self.has_title_above() {
            canvas.label(&Label::new(words, SMALL, Ink::Muted), at, self.room.width);
            String::new()
        } else {
            words
        };
        let steps = self.steps();
        let widest = self.least_pitch().max(USUAL_PITCH);
        let pitch = ((self.room.width - SMALL.width(&words) - 24.0) / steps).min(widest);
        let left = (self.room.width - pitch * steps + SMALL.width(&words) + GAP) / 2.0;
        let place = |rank: f64| Point::new(left + pitch * rank, self.room.height - LINE_HEIGHT / 2.0);
        canvas.draw_all([
            Mark::line(place(0.0), place(steps - 0.1)).line_of(Ink::Hair, TRACK),
            arrowhead(place(0.0), place(steps), 9.0, Ink::Hair),
            Mark::line(place(0.0), place(self.view.snapshot.replicas().into())).line_of(Ink::Text, TRACK),
        ]);
        canvas.text(place(0.0).moved(-GAP - SMALL.width(&words) / 2.0, 0.0), words, SMALL, Ink::Muted);
        self.draw_nodes(place, RADIUS_ON_LINE, canvas);
    }

    /// Draws the replicas in colour, the other nodes in grey, and a dot for the key. `place` gives the point for a rank: 0 for
    /// the key, 1 for its first successor, and so on.
    fn draw_nodes(&self, place: impl Fn(f64) -> Point, radius: f64, canvas: &mut Canvas) {
        let view = self.view;
        let pitch = place(1.0).distance(place(2.0));
        for (rank, node) in (1..).zip(self.nodes.iter().copied()) {
            let circle = Circle::new(place(f64::from(rank)), radius);
            if rank <= view.snapshot.replicas() {
                node::running_disc(view, node, circle, pitch - 1.0, canvas);
                continue;
            }
            canvas.draw(circle.mark().fill(Ink::Ground).line_of(Ink::Hair, 1.5));
            canvas.pin(Pinned::Node(node), circle.bounds());
            if let Some(lettering) = node::name_inside(view, node, radius) {
                canvas.text(circle.centre, view.label(node), lettering, Ink::Muted);
            }
        }
        let dot = Circle::new(place(0.0), 4.5);
        canvas.draw(dot.mark().fill(Ink::Text).line_of(Ink::Ground, 1.5));
        canvas.pin(Pinned::Key(self.key.clone()), dot.bounds());
    }
}
