//! The arrows of the Gossip view: one for each message about the watched member. The latest arrow also shows the message's
//! content: in a chip (a small box) while it is in flight, and as plain text once it has arrived.
//!
//! A message takes about a thousandth of the time between gossip rounds, so its arrow stays after it has arrived.

use super::layout::Layout;
use super::{MOST_LISTED, words};
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Point, Stroke, arrowhead, cross};
use crate::facts::delivery::is_lost_by;
use crate::facts::news::{News, Report, is_digest, path_of_heartbeat, sent_by};
use crate::facts::swap::Swap;
use crate::facts::transit::Stand;
use crate::views::common::course::Course;
use crate::views::common::node;
use crate::views::common::suspicion::Suspicion;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::MessageRecord;

/// Where a message's chip starts and where it stops, as fractions of the arrow's length.
const CHIP_PATH: [f64; 2] = [0.2, 0.66];
/// How many arrows of earlier heartbeat messages are drawn at most.
const MOST_EARLIER: usize = 3;
/// How much opacity an arrow loses as soon as a later message follows it.
const FADED: f64 = 0.3;
/// An arrow is not drawn once its opacity has fallen to this value.
const FAINTEST: f64 = 0.15;
/// The stroke of a current message's arrow.
const STRONG: Stroke = Stroke::solid(Ink::Text, 2.0);
/// The stroke of an earlier or lost message's arrow.
const PALE: Stroke = Stroke::solid(Ink::Muted, 1.5);
/// The length of an arrow's head.
const HEAD_LENGTH: f64 = 10.0;
/// The distance that chips and arrows keep from the headline and from the circles of the nodes.
const CLEARANCE: f64 = 4.0;
/// How far each of two opposite arrows lies from the line between their nodes.
const LANE: f64 = 7.0;
/// The fraction of a gossip round for which an exchange stays visible, before the opening shows one exchange in full.
const EXCHANGE_VISIBLE: f64 = 0.4;

pub(super) struct Arrows<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) layout: &'a Layout,
}

impl Arrows<'_> {
    /// Draws an arrow for each of the latest `reports`, and the content of the last one.
    pub(super) fn draw(&self, beliefs: &Suspicion, reports: &[Report<'_>], canvas: &mut Canvas) {
        let Some((latest, earlier)) = reports.split_last() else { return };
        if latest.counter.is_none() {
            // The arrows of a join or leave request do not fade, so they show the path along which the request has spread.
            earlier
                .iter()
                .rev()
                .take(MOST_LISTED)
                .for_each(|report| self.draw_pale(report.message, 1.0, canvas));
        } else if self.is_spreading(beliefs) {
            let path = path_of_heartbeat(self.view, beliefs.member).into_iter();
            for message in path.filter(|message| !std::ptr::eq(*message, latest.message)) {
                self.draw_pale(message, 1.0, canvas);
            }
        } else {
            for report in earlier.iter().rev().take(MOST_EARLIER) {
                self.draw_pale(report.message, self.freshness(report.message) - FADED, canvas);
            }
        }
        let message = latest.message;
        let is_over = self.freshness(message) == 0.0;
        self.draw_arrow(message, self.course(message), if is_over { PALE } else { STRONG }, 1.0, canvas);
        if !is_over && !self.is_lost(message) {
            self.draw_chip(beliefs, latest, canvas);
        }
    }

    /// Whether the member's heartbeats spread among few enough nodes for an arrow each. Once a fault stops them, an arrow that stayed
    /// would seem to pass that fault.
    fn is_spreading(&self, beliefs: &Suspicion) -> bool {
        beliefs.observers.len() <= MOST_LISTED
            && self.view.runs(beliefs.member)
            && !self.view.snapshot.needs_healing()
    }

    /// Draws the latest message in each direction of the exchange that the opening shows, as two parallel arrows.
    pub(super) fn draw_swap(&self, swap: &Swap<'_>, canvas: &mut Canvas) {
        let sent = swap.messages.iter().filter(|message| message.sent_at <= self.view.position);
        for message in sent.rev().take(2) {
            let Course { from, control, to } = self.course(message);
            let scale = LANE / from.distance(to).max(1.0);
            let aside = |at: Point| at.moved((from.y - to.y) * scale, (to.x - from.x) * scale);
            let course = Course { from: aside(from), control: aside(control), to: aside(to) };
            self.draw_arrow(message, course, STRONG, 1.0, canvas);
        }
    }

    /// Draws a fading arrow for each exchange that has just begun, so that no counter changes without a visible cause.
    pub(super) fn draw_recent_exchanges(&self, canvas: &mut Canvas) {
        let latest = sent_by(self.view.trace(), self.view.position).iter().rev();
        for digest in latest.filter(|message| is_digest(message)).take(MOST_EARLIER) {
            self.draw_pale(digest, 1.0 - (1.0 - self.freshness(digest)) / EXCHANGE_VISIBLE, canvas);
        }
    }

    /// How recent a message is: 1 when it has just been sent, falling to 0 after one gossip round.
    fn freshness(&self, message: &MessageRecord) -> f64 {
        let round = self.view.snapshot.config.gossip.map_or(1, |round| round.as_micros().max(1));
        (1.0 - self.view.now.since(message.sent).as_micros() as f64 / round as f64).max(0.0)
    }

    fn is_lost(&self, message: &MessageRecord) -> bool {
        is_lost_by(message, self.view.position)
    }

    /// The position of a message's chip as a fraction of the arrow's length, and whether the message is still in flight.
    fn progress(&self, message: &MessageRecord) -> (f64, bool) {
        let [start, rest] = CHIP_PATH;
        match Stand::of(self.view, message) {
            Stand::Moving(part) => (start + (rest - start) * part, true),
            Stand::Held => (start, true),
            Stand::Lost(..) | Stand::Absent => (rest, false),
        }
    }

    fn draw_pale(&self, message: &MessageRecord, opacity: f64, canvas: &mut Canvas) {
        if opacity > FAINTEST {
            self.draw_arrow(message, self.course(message), PALE, opacity, canvas);
        }
    }

    fn draw_arrow(
        &self,
        message: &MessageRecord,
        course: Course,
        stroke: Stroke,
        opacity: f64,
        canvas: &mut Canvas,
    ) {
        let (part, is_in_flight) = self.progress(message);
        let shaft = course.until((1.0 - HEAD_LENGTH * 0.6 / course.from.distance(course.to)).max(0.0));
        let head = |ink| arrowhead(course.control, course.to, HEAD_LENGTH, ink).faded(opacity);
        if self.is_lost(message) {
            canvas.underlay([course.until(part).mark().stroke(PALE).faded(opacity)]);
            canvas.underlay(cross(course.at(part), 4.0, Ink::Muted, opacity));
        } else if is_in_flight {
            let ahead = shaft.mark().stroke(Stroke::dashed(Ink::Muted, 1.3));
            canvas.underlay([ahead.faded(opacity), head(Ink::Muted)]);
            // The line goes all the way, although the chip stops where its words will stay.
            let flown = if let Stand::Moving(flown) = Stand::of(self.view, message) { flown } else { part };
            canvas.underlay([shaft.until(flown).mark().stroke(stroke).faded(opacity)]);
        } else {
            canvas.underlay([shaft.mark().stroke(stroke).faded(opacity), head(stroke.ink)]);
        }
    }

    fn draw_chip(&self, beliefs: &Suspicion, report: &Report<'_>, canvas: &mut Canvas) {
        let words = match (report.counter, beliefs.news) {
            (Some(counter), _) => words::counter(self.view, beliefs.member, counter),
            (None, Some(News::Leave(_))) => self.view.word("leave"),
            (None, _) => self.view.word("join"),
        };
        let Some(style) = self.layout.style.filter(|_| !words.is_empty()) else { return };
        let chip = Chip::new(&words, style.counter - 1.0);
        let (part, is_in_flight) = self.progress(report.message);
        let at = self.clear_of_the_ring(self.course(report.message).at(part), chip.size);
        if canvas.hides_a_text(Rect::new(at, chip.size)) {
            return;
        }
        if is_in_flight {
            canvas.draw_all(chip.marks(at, if report.is_news { Finish::Filled } else { Finish::Outlined }));
        } else {
            // The message has arrived, so its content is plain text. A chip would suggest that it is still in flight.
            canvas.text(at, &words, chip.lettering, if report.is_news { Ink::Text } else { Ink::Muted });
        }
    }

    /// A curve from the sender to the receiver, which bends around the headline.
    fn course(&self, message: &MessageRecord) -> Course {
        let dial = &self.layout.dial;
        let envelope = &message.envelope;
        let start = dial.node(envelope.from);
        let end = dial.node(envelope.to);
        let length = start.distance(end).max(1.0);
        let normal = Point::new((end.y - start.y) / length, (start.x - end.x) / length);
        // The signed distance of the straight line from the middle of the ring.
        let off = (start.x - dial.centre.x) * normal.x + (start.y - dial.centre.y) * normal.y;
        let outwards = if off.abs() < 1.0 { 1.0 } else { off.signum() };
        let middle = self.layout.middle();
        let needed = reach(middle, normal) + if middle.width > 0.0 { dial.disc } else { 0.0 };
        // An arrow between neighbouring nodes bends towards the centre of the ring, so that its chip fits.
        let wanted = off.abs().min(dial.orbit * 0.72).max(needed);
        // The midpoint of a quadratic curve moves half as far as its control point, hence the factor 2.
        let bend = (wanted - off.abs()) * outwards * 2.0;
        let control = start.towards(end, 0.5).moved(normal.x * bend, normal.y * bend);
        let trim = |of: NodeId| {
            let way = Segment::new(dial.node(of), control);
            let tag =
                Rect::new(way.from, Size::new(node::labelled_width(self.view, dial, of), node::TAG_HEIGHT));
            way.along(way.within(tag).map_or(0.0, Segment::length).max(dial.disc) + CLEARANCE)
        };
        Course { from: trim(envelope.from), control, to: trim(envelope.to) }
    }

    /// Moves the centre `at` of a chip towards or away from the ring's centre, until the chip covers neither the nodes nor the
    /// headline.
    fn clear_of_the_ring(&self, at: Point, chip: Size) -> Point {
        let dial = &self.layout.dial;
        let distance = at.distance(dial.centre).max(1.0);
        let out = Point::new((at.x - dial.centre.x) / distance, (at.y - dial.centre.y) / distance);
        let most = dial.orbit - dial.disc - CLEARANCE - reach(chip, out);
        let middle = self.layout.middle();
        let exit =
            |own: f64, other: f64, share: f64| (own.midpoint(other) + CLEARANCE) / share.abs().max(1e-6);
        let least = exit(middle.width, chip.width, out.x).min(exit(middle.height, chip.height, out.y));
        let least = if middle.width > 0.0 { least } else { 0.0 };
        dial.centre.towards(at, distance.max(least).min(most) / distance)
    }
}

/// How far a box extends from its centre along the unit vector `direction`.
fn reach(size: Size, direction: Point) -> f64 {
    (size.width * direction.x.abs()).midpoint(size.height * direction.y.abs())
}
