//! Draws the messages in flight. Messages of the requests that the picture shows in detail travel along lines;
//! other messages are small dots.

use super::floor::Floor;
use super::lines::{self, Line};
use super::routes;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Mark, Point, Stroke, Thing, arrowhead, cross};
use crate::draw::placer::Weight;
use crate::facts::delivery::carried;
use crate::facts::transit::Stand;
use crate::facts::transit::is_speck;
use crate::facts::writes::newest;
use crate::views::common::chips::Chips;
use crate::views::common::flights;
use crate::views::common::flights::is_blocked;
use crate::views::common::staging::Staging;
use ringside_core::Message;
use ringside_sim::MessageId;

/// The radius of the dot of a message that travels along a bold line.
const LARGE_DOT: f64 = 4.5;
/// The radius of the dot of a message on a pale line, or without a line.
const SMALL_DOT: f64 = 3.0;
/// The maximum width of the chip that shows a message's value, as a multiple of the font size.
const WIDEST_CHIP: f64 = 9.0;
/// The fraction of its path at which a held message is drawn.
const HELD: f64 = 0.2;

pub(in crate::views::datacenters) fn draw<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    staging: &Staging<'a>,
    canvas: &mut Canvas,
) {
    let mut visible = flights::visible(view);
    visible.retain(|(id, _)| !staging.hidden.hides(view.trace(), view.trace().message(*id)));
    if visible.is_empty() {
        return;
    }
    let lines = lines::all(view, floor, &lines::followed(view, floor, staging));
    let mut dots = Vec::new();
    for (id, stand) in visible {
        let message = view.trace().message(id);
        if let Some(line) = lines.iter().find(|line| line.id == id) {
            dots.extend(on_its_line(view, floor, line, stand, canvas));
        } else if let Some(line) = lines.iter().find(|line| line.carries(message)) {
            dots.extend(returning_ack(view, floor, id, line, stand, canvas));
        } else if (stand == Stand::Held || !staging.is_stray(view, id))
            && (staging.has_specks || !is_speck(message, stand))
        {
            dots.extend(without_a_line(view, floor, id, stand, canvas));
        }
    }
    // The dots are drawn last, so that they do not take space from the chips that show the messages' values.
    canvas.underlay(dots);
}

/// Draws the line of a message in flight, solid up to the message and dashed beyond it, and a chip with the message's value. If no
/// chip is drawn, returns a dot for the caller to draw, unless the dot would cover a text.
fn on_its_line(
    view: &View<'_>,
    floor: &Floor<'_>,
    line: &Line<'_>,
    stand: Stand,
    canvas: &mut Canvas,
) -> Option<Mark> {
    let flown = match stand {
        // The cross of a lost message is drawn in the still layer, by `lines::draw`.
        Stand::Absent | Stand::Lost(..) => return None,
        Stand::Held => HELD,
        Stand::Moving(part) => part,
    };
    let [shaft, head] = routes::arrow(line.course, Ink::Muted, 1.0);
    canvas.underlay([line.faded_if_pale(shaft.stroke(Stroke::dashed(Ink::Muted, 1.0)))]);
    canvas.underlay((!line.is_blocked).then(|| line.faded_if_pale(head)));
    canvas.underlay([line.faded_if_pale(line.course.until(flown).mark().line_of(line.ink(), line.width()))]);
    let at = line.course.at(flown);
    canvas.spot(Thing::Message(line.id), at, 12.0);
    if draw_chip(view, floor, &line.message.envelope.message, at, canvas) {
        return None;
    }
    let radius = if line.is_pale { SMALL_DOT } else { LARGE_DOT };
    (!canvas.hides_a_text(Rect::square(at, radius * 2.0))).then(|| Mark::circle(at, radius).fill(line.ink()))
}

/// Draws an ack's way so far along the line of its write. Returns its arrowhead, unless that would cover a text.
fn returning_ack(
    view: &View<'_>,
    floor: &Floor<'_>,
    id: MessageId,
    line: &Line<'_>,
    stand: Stand,
    canvas: &mut Canvas,
) -> Option<Mark> {
    /// The length of the arrowhead.
    const HEAD: f64 = 10.0;
    let flown = match stand {
        Stand::Absent | Stand::Lost(..) => return None,
        Stand::Held => HELD,
        Stand::Moving(part) => part,
    };
    let ack = view.trace().message(id);
    let whole = line.course.reversed();
    let course = if is_blocked(view, ack) { lines::until_wall(floor, ack, whole) } else { whole };
    // The ack sets out in front of its write's arrowhead, which it would otherwise hide.
    let start = (HEAD * 2.0 / course.from.distance(course.to)).min(0.5);
    let part = start + flown * (1.0 - start);
    let tip = course.at(part);
    canvas.spot(Thing::Message(id), tip, 12.0);
    let shaft = course.until(part - start / 3.0);
    canvas.underlay([shaft.mark().line_of(line.ink(), line.width())]);
    let head = arrowhead(shaft.to, tip, HEAD, line.ink());
    (!canvas.hides_a_text(Rect::square(tip, HEAD))).then_some(head)
}

/// Draws a chip with the versions of the view's key that a message carries, unless the chip would cover a text or
/// a node. Returns whether it was drawn.
fn draw_chip(view: &View<'_>, floor: &Floor<'_>, message: &Message, at: Point, canvas: &mut Canvas) -> bool {
    let Some((key, versions)) = view.key().and_then(|key| Some((key, carried(message, key)?))) else {
        return false;
    };
    let size = floor.small - 1.0;
    let chips = Chips::in_flight(view, message, versions, &newest(view.snapshot, key));
    let row = chips.row(view, size, size * WIDEST_CHIP);
    let rect = Rect::new(at, crate::Size::new(row.width, row.height));
    let is_free = canvas.placer().heaviest(rect) < Some(Weight::Text)
        && floor.obstacles.discs.iter().all(|disc| rect.distance(disc.centre) > disc.radius);
    if is_free {
        canvas.draw_all(row.at(at));
    }
    is_free
}

/// The marks for a message that has no line of its own: a dot, or a fading cross if the message is lost.
fn without_a_line(
    view: &View<'_>,
    floor: &Floor<'_>,
    id: MessageId,
    stand: Stand,
    canvas: &mut Canvas,
) -> Vec<Mark> {
    let message = view.trace().message(id);
    let Some(whole) = routes::direct(floor, message.envelope.from, message.envelope.to) else {
        return Vec::new();
    };
    let course = if is_blocked(view, message) { lines::until_wall(floor, message, whole) } else { whole };
    let at = match stand {
        Stand::Absent => return Vec::new(),
        Stand::Held => course.at(HELD),
        Stand::Moving(part) | Stand::Lost(part, _) => course.at(part),
    };
    canvas.spot(Thing::Message(id), at, 12.0);
    // A dot is hidden while it passes a text, where it would look like punctuation.
    if canvas.hides_a_text(Rect::square(at, SMALL_DOT * 2.0)) {
        return Vec::new();
    }
    match stand {
        Stand::Lost(_, left) => cross(at, SMALL_DOT, Ink::Muted, 0.25 + left * 0.75).to_vec(),
        Stand::Absent | Stand::Held | Stand::Moving(_) => vec![Mark::circle(at, SMALL_DOT).fill(Ink::Muted)],
    }
}
