//! An arrow for each message about the member, and on the latest a chip with what it says.
//!
//! A message takes a thousandth of the time between rounds, so its arrow stays after it has arrived.

use super::layout::Layout;
use super::suspicion::Suspicion;
use super::{FEW, words};
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Point, Stroke, arrowhead, cross};
use crate::facts::news::{News, Report};
use crate::facts::transit::Stand;
use crate::views::ring::messages::Course;
use crate::{Size, View};

/// The parts of its course at which a chip sets out and comes to rest.
const CHIP_PATH: [f64; 2] = [0.2, 0.66];
/// The most earlier arrows of heartbeats.
const EARLIER: usize = 3;
/// How much paler than the latest an earlier arrow is at once, and the opacity at which it disappears.
const FADED: f64 = 0.3;
const FAINTEST: f64 = 0.15;
/// The length of an arrow's head.
const HEAD: f64 = 10.0;
/// The room that a chip keeps from the headline and from the discs.
const CLEAR: f64 = 4.0;

pub(super) struct Arrows<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) found: &'a Suspicion,
    pub(super) layout: &'a Layout,
}

impl Arrows<'_> {
    pub(super) fn draw(&self, reports: &[Report<'_>], canvas: &mut Canvas) {
        let Some((latest, earlier)) = reports.split_last() else { return };
        let most = if latest.counter.is_some() { EARLIER } else { FEW };
        for report in earlier.iter().rev().take(most) {
            // The arrows of a request stay, and show the way that it has come.
            let opacity = if report.counter.is_some() { self.freshness(report) - FADED } else { 1.0 };
            if opacity > FAINTEST {
                self.draw_arrow(report, Stroke::solid(Ink::Muted, 1.5), opacity, canvas);
            }
        }
        let is_over = self.freshness(latest) == 0.0;
        let stroke = if is_over { Stroke::solid(Ink::Muted, 1.5) } else { Stroke::solid(Ink::Text, 2.0) };
        self.draw_arrow(latest, stroke, 1.0, canvas);
        if !is_over && !self.is_lost(latest) {
            self.draw_chip(latest, canvas);
        }
    }

    /// 1 for a message that has just been sent, and 0 after a round.
    fn freshness(&self, report: &Report<'_>) -> f64 {
        let round = self.view.snapshot.config.gossip.map_or(1, |round| round.as_micros().max(1));
        (1.0 - self.view.now.since(report.message.sent).as_micros() as f64 / round as f64).max(0.0)
    }

    fn is_lost(&self, report: &Report<'_>) -> bool {
        report.message.fate.is_some_and(|fate| fate.lost.is_some() && fate.position <= self.view.position)
    }

    /// How far the chip of a message has come on its course, and whether the message is still on its way.
    fn progress(&self, report: &Report<'_>) -> (f64, bool) {
        let [start, rest] = CHIP_PATH;
        match Stand::of(self.view, report.message) {
            Stand::Moving(part) => (start + (rest - start) * part, true),
            Stand::Held => (start, true),
            Stand::Lost(..) | Stand::Absent => (rest, false),
        }
    }

    fn draw_arrow(&self, report: &Report<'_>, stroke: Stroke, opacity: f64, canvas: &mut Canvas) {
        let course = self.course(report);
        let (part, is_in_flight) = self.progress(report);
        let shaft = course.until((1.0 - HEAD * 0.6 / course.from.distance(course.to)).max(0.0));
        let head = |ink| arrowhead(course.control, course.to, HEAD, ink).faded(opacity);
        if self.is_lost(report) {
            canvas.underlay([course.until(part).mark().line_of(Ink::Muted, 1.5).faded(opacity)]);
            canvas.underlay(cross(course.at(part), 4.0, Ink::Muted, opacity));
        } else if is_in_flight {
            let ahead = shaft.mark().stroke(Stroke::dashed(Ink::Muted, 1.3));
            canvas.underlay([ahead.faded(opacity), head(Ink::Muted)]);
            canvas.underlay([course.until(part).mark().stroke(stroke).faded(opacity)]);
        } else {
            canvas.underlay([shaft.mark().stroke(stroke).faded(opacity), head(stroke.ink)]);
        }
    }

    fn draw_chip(&self, report: &Report<'_>, canvas: &mut Canvas) {
        let words = match (report.counter, self.found.news) {
            (Some(counter), _) => words::counter(self.view, self.found.member, counter),
            (None, Some(News::Leave(_))) => self.view.word("leave"),
            (None, _) => self.view.word("join"),
        };
        let Some(form) = self.layout.form.filter(|_| !words.is_empty()) else { return };
        let chip = Chip::new(&words, form.counter - 1.0);
        let at = self.clear_of_the_ring(self.course(report).at(self.progress(report).0), chip.size);
        if !canvas.hides_a_text(Rect::new(at, chip.size)) {
            canvas.draw_all(chip.marks(at, if report.is_news { Finish::Filled } else { Finish::Outlined }));
        }
    }

    /// A curve from the sender to the receiver, which bends around the headline.
    fn course(&self, report: &Report<'_>) -> Course {
        let dial = &self.layout.dial;
        let envelope = &report.message.envelope;
        let start = dial.node(envelope.from);
        let end = dial.node(envelope.to);
        let length = start.distance(end).max(1.0);
        let normal = Point::new((end.y - start.y) / length, (start.x - end.x) / length);
        // The signed distance of the straight line from the middle of the ring.
        let off = (start.x - dial.centre.x) * normal.x + (start.y - dial.centre.y) * normal.y;
        let outwards = if off.abs() < 1.0 { 1.0 } else { off.signum() };
        let middle = self.layout.middle();
        let needed = reach(middle, normal) + if middle.width > 0.0 { dial.disc } else { 0.0 };
        // Between neighbours it bends inwards, where a chip has room.
        let wanted = off.abs().min(dial.orbit * 0.72).max(needed);
        // The middle of a curve lies half as far out as its control point.
        let bend = (wanted - off.abs()) * outwards * 2.0;
        let control = start.towards(end, 0.5).moved(normal.x * bend, normal.y * bend);
        let trim = |at: Point| at.towards(control, (dial.disc + CLEAR) / at.distance(control).max(1.0));
        Course { from: trim(start), control, to: trim(end) }
    }

    /// The place of a chip, moved along the radius until it covers neither the discs nor the headline.
    fn clear_of_the_ring(&self, at: Point, chip: Size) -> Point {
        let dial = &self.layout.dial;
        let distance = at.distance(dial.centre).max(1.0);
        let out = Point::new((at.x - dial.centre.x) / distance, (at.y - dial.centre.y) / distance);
        let most = dial.orbit - dial.disc - CLEAR - reach(chip, out);
        let middle = self.layout.middle();
        let exit = |own: f64, other: f64, share: f64| (own.midpoint(other) + CLEAR) / share.abs().max(1e-6);
        let least = exit(middle.width, chip.width, out.x).min(exit(middle.height, chip.height, out.y));
        let least = if middle.width > 0.0 { least } else { 0.0 };
        dial.centre.towards(at, distance.max(least).min(most) / distance)
    }
}

/// How far a box extends from its centre in a direction, which has the length 1.
fn reach(size: Size, direction: Point) -> f64 {
    (size.width * direction.x.abs()).midpoint(size.height * direction.y.abs())
}
