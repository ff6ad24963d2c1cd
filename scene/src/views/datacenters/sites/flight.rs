//! The messages in flight between the nodes of the Datacenters view.

use super::floor::{Floor, Site};
use super::{clients, request};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Mark, Point, Stroke, Thing, arrowhead, cross};
use crate::facts::probe::is_probe;
use crate::narration::{shorten, text};
use crate::views::ring::messages::{self, Course, Stand};
use ringside_core::{Message, NodeId, Value};
use ringside_sim::trace::OpKind;
use ringside_sim::{MessageId, MessageRecord, Op};

/// The opacity of a dot that lies over a text.
const OVER_TEXT: f64 = 0.2;

/// A message between two nodes that are drawn.
struct Flight<'a> {
    course: Course,
    /// Whether the wall of a partition stops it half way.
    is_blocked: bool,
    /// Whether it matters to a request that is shown.
    is_strong: bool,
    /// The value of a put that it takes to another datacenter.
    value: Option<&'a Value>,
}

/// The requests whose messages stand out.
fn requests<'a>(view: &View<'a>) -> Vec<&'a Op> {
    let mut requests = clients::shown(view);
    requests.extend(view.op());
    requests.retain(|op| view.key() == Some(&op.key));
    requests
}

/// Draws the messages that stand out, and as dots those of the others that `has_dot` accepts.
pub(in crate::views::datacenters) fn draw(
    view: &View<'_>,
    floor: &Floor<'_>,
    has_dot: &dyn Fn(&MessageRecord, Stand) -> bool,
    canvas: &mut Canvas,
) {
    let requests = requests(view);
    let mut carried = Vec::new();
    let mut dots = Vec::new();
    for (id, stand) in messages::visible(view) {
        let Some(flight) = Flight::new(view, floor, &requests, id) else { continue };
        if !flight.is_strong && !has_dot(view.trace().message(id), stand) {
            continue;
        }
        let at = match stand {
            Stand::Absent => continue,
            Stand::Held => flight.course.at(0.1),
            Stand::Moving(part) | Stand::Lost(part, _) => flight.course.at(part),
        };
        canvas.underlay(flight.line(stand));
        canvas.spot(Thing::Message(id), at, 12.0);
        dots.extend(flight.dot(stand, at, canvas));
        if flight.is_on_its_way(stand) {
            carried.extend(flight.value.map(|value| (at, value)));
        }
    }
    // A chip may cover a dot, so its place is chosen before the dots take theirs.
    let chips: Vec<Mark> =
        carried.into_iter().flat_map(|(at, value)| chip(view, floor, at, value, canvas)).collect();
    canvas.draw_all(dots.into_iter().chain(chips));
}

/// The lines of the messages that stand out at this position.
pub(super) fn routes(view: &View<'_>, floor: &Floor<'_>) -> Vec<Mark> {
    let requests = requests(view);
    // A lost message keeps its line while it fades. The still layer must not depend on the time between two events.
    let at_event = View { now: view.trace().time_of(view.position), ..*view };
    let flights = messages::under_way(&at_event)
        .into_iter()
        .filter_map(|(id, _)| Flight::new(view, floor, &requests, id));
    flights.filter(|flight| flight.is_strong).map(|flight| flight.course.mark()).collect()
}

impl<'a> Flight<'a> {
    fn new(view: &View<'_>, floor: &Floor<'_>, requests: &[&'a Op], id: MessageId) -> Option<Self> {
        let MessageRecord { envelope, fate, .. } = view.trace().message(id);
        let whole = course(floor, envelope.from, envelope.to)?;
        let op = requests.iter().copied().find(|op| envelope.message.request() == Some(op.request));
        let is_write = matches!(envelope.message, Message::Write { .. });
        // Every copy of a write matters, but of the other messages only those that can count.
        let can_count =
            |op| [envelope.from, envelope.to].iter().all(|node| request::can_count(view, op, *node));
        let is_blocked =
            !view.snapshot.passes(envelope.from, envelope.to) && fate.is_some_and(|fate| fate.lost.is_some());
        let value = match op.map(|op| &op.kind) {
            Some(OpKind::Put(value)) if is_write && floor.site(envelope.from) != floor.site(envelope.to) => {
                Some(value)
            }
            Some(_) | None => None,
        };
        Some(Self {
            course: whole.until(if is_blocked { 0.5 } else { 1.0 }),
            is_blocked,
            is_strong: op.is_some_and(|op| is_write || can_count(op))
                && !is_probe(view.trace(), view.trace().message(id)),
            value,
        })
    }

    const fn is_on_its_way(&self, stand: Stand) -> bool {
        !self.is_blocked && matches!(stand, Stand::Moving(_))
    }

    /// Its line and arrowhead, if it stands out.
    fn line(&self, stand: Stand) -> Vec<Mark> {
        if !self.is_strong {
            return Vec::new();
        }
        let stroke = if stand == Stand::Held {
            Stroke::dashed(Ink::Muted, 1.2)
        } else {
            Stroke::solid(Ink::Text, 1.4)
        };
        let head = self
            .is_on_its_way(stand)
            .then(|| arrowhead(self.course.at(0.95), self.course.to, 8.0, Ink::Text));
        [self.course.mark().stroke(stroke)].into_iter().chain(head).collect()
    }

    /// Its dot, or a cross where it is lost.
    fn dot(&self, stand: Stand, at: Point, canvas: &mut Canvas) -> Vec<Mark> {
        let ink = if self.is_strong { Ink::Text } else { Ink::Muted };
        let radius = if self.is_strong { 5.5 } else { 3.5 };
        if let Stand::Lost(_, left) = stand {
            return cross(at, radius, ink, 0.25 + left * 0.75).to_vec();
        }
        let opacity = if canvas.hides_a_text(Rect::square(at, radius * 2.0)) { OVER_TEXT } else { 1.0 };
        vec![Mark::circle(at, radius).fill(ink).faded(opacity)]
    }
}

/// The chip of a value, if it lies between two datacenters and covers nothing but lines. It takes its space.
fn chip(view: &View<'_>, floor: &Floor<'_>, at: Point, value: &Value, canvas: &mut Canvas) -> Vec<Mark> {
    let words = text::visible(&shorten::value(view.trace(), value.as_str(), text::LONGEST));
    let chip = Chip::new(&words, floor.small - 0.5);
    let rect = Rect::new(at, chip.size);
    let is_between = |pair: &[Site<'_>]| {
        pair[0].frame.bottom < rect.top()
            && rect.bottom() < pair[1].frame.top - floor.above
            && pair[0].frame.left < rect.left()
            && rect.right() < pair[0].frame.right
    };
    if !floor.sites.windows(2).any(is_between) || canvas.hides_a_text(rect.grown(2.0)) {
        return Vec::new();
    }
    let marks = chip.marks(at, Finish::Filled);
    marks.iter().for_each(|mark| canvas.placer().take_mark(mark));
    marks
}

/// The curve of a message between two nodes. It bends around the discs between them.
fn course(floor: &Floor<'_>, from: NodeId, to: NodeId) -> Option<Course> {
    let away = |node: NodeId| floor.site(node).map_or(-1.0, |site| site.away);
    let is_local = floor.site(from) == floor.site(to);
    // Between datacenters a line takes the shortest way, past a chip if necessary. Within one it uses the side without chips.
    let rim = |node: NodeId, other: NodeId| {
        let at = floor.node(node)?;
        let side = if is_local { -away(node) } else { (floor.node(other)?.y - at.y).signum() };
        let chip = if side == away(node) { floor.chip_height() } else { 0.0 };
        Some(at.moved(0.0, side * (floor.disc + 2.0 + chip)))
    };
    let start = rim(from, to)?;
    let end = rim(to, from)?;
    // Offset one direction, so that the curves of a message and its reply do not coincide.
    let back = if from < to { 0.0 } else { 6.0 };
    let control = if is_local {
        let bend = (start.distance(end) * 0.16).min(floor.disc * 1.6) + back;
        start.towards(end, 0.5).moved(0.0, -away(from) * bend)
    } else {
        Point::new(end.x + back, start.y.midpoint(end.y))
    };
    Some(Course { from: start, control, to: end })
}
