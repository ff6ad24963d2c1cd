//! Messages in flight. A message has covered (now − sent) / (due − sent) of its path, so that scrubbing and playing give the same
//! picture. The messages that the scene is about are labelled boxes (chips) on bold lines. The others are small dots, whose shape
//! shows their kind.

mod bundle;
mod form;
mod strong;

pub(crate) use form::{bars, form};

use super::dial::Dial;
use super::layout::Layout;
use super::lines::{self, Lines};
use super::partition::Partition;
use super::routes::{Lane, Routes};
use super::staging::Staging;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Mark, Point, Shape, Thing, cross};
use crate::draw::placer::Weight;
use crate::facts::transit::is_speck;
use crate::facts::{delivery, probe, writes};
use bundle::bundle;
use ringside_core::{Kind, NodeId};
use ringside_sim::{MessageId, MessageRecord};
use strong::Flight;

pub use crate::facts::transit::{Stand, part, under_way};

/// With more messages in flight than this, they are bundled by link.
pub const MOST: usize = 200;

/// The path of a message: a quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Course {
    /// The start of the curve, at the edge of the sender's disc.
    pub from: Point,
    /// The control point, towards which the curve bends.
    pub control: Point,
    /// The end of the curve, at the edge of the receiver's disc.
    pub to: Point,
}

impl Course {
    /// The curve from one node to another. The two directions take different curves, and both avoid the text in the middle of the ring.
    #[must_use]
    pub fn new(layout: &Layout, from: NodeId, to: NodeId, coordinator: Option<NodeId>) -> Self {
        Self::on(&Dial::even(*layout), from, to, coordinator)
    }

    /// Like [`new`](Self::new), for a layout whose nodes may be drawn at their tokens.
    pub(crate) fn on(dial: &Dial, from: NodeId, to: NodeId, coordinator: Option<NodeId>) -> Self {
        let start = dial.node(from);
        let end = dial.node(to);
        let length = start.distance(end).max(1.0);
        let along_x = (end.x - start.x) / length;
        let along_y = (end.y - start.y) / length;
        // The signed distance of the straight line from the middle of the ring.
        let off_centre = (start.x - dial.centre.x) * along_y - (start.y - dial.centre.y) * along_x;
        // On a line straight through the middle, each direction keeps to its own side.
        let outwards = if off_centre.abs() < 1.0 { 1.0 } else { off_centre.signum() };
        let clear_radius = dial.orbit * 0.36;
        // The two directions bend by different amounts, so that their curves do not coincide.
        let small = dial.orbit * 0.12;
        let return_bend = if from < to { 0.0 } else { (length * 0.07).max(small.min(12.0)) };
        let base_bend = (length * 0.10).max(small.min(16.0));
        let least_bend = base_bend + return_bend;
        // A line that would cross the text in the ring's middle bends outwards around it. So does a mostly vertical line between
        // evenly spaced neighbours. Any other line bends inwards, away from the discs between its ends.
        let apart = from.0.abs_diff(to.0);
        let neighbours = dial.nodes > 3 && (apart == 1 || apart + 1 == dial.nodes);
        let upright = neighbours && (end.y - start.y).abs() > (end.x - start.x).abs();
        let bend = match off_centre.abs() - if dial.has_nodes_at_tokens() { 0.0 } else { least_bend }
            < clear_radius
        {
            true if dial.has_nodes_at_tokens() => {
                (clear_radius - off_centre.abs()).max(dial.orbit * 0.04) + return_bend
            }
            true => base_bend.max(clear_radius - off_centre.abs()) + return_bend,
            // Only lines near the ownership band bend much, so that the lines from one coordinator do not cross each other.
            false if dial.has_nodes_at_tokens() => {
                let bow = (off_centre.abs() - dial.orbit * 0.73).clamp(dial.orbit * 0.04, dial.orbit * 0.15);
                -bow.min(off_centre.abs() - clear_radius) - return_bend * 0.5
            }
            false if upright => least_bend * 0.6,
            false => -least_bend,
        };
        let middle = start.towards(end, 0.5);
        // A quadratic curve bulges half as far as its control point, hence the factor 2.
        let control = middle.moved(along_y * outwards * bend * 2.0, -along_x * outwards * bend * 2.0);
        let trim =
            |node: NodeId, at: Point| at.towards(control, dial.rim(node, coordinator) / at.distance(control));
        Self { from: trim(from, start), control, to: trim(to, end) }
    }

    /// The point at this fraction of the curve, from 0 to 1.
    #[must_use]
    pub fn at(&self, part: f64) -> Point {
        self.from.towards(self.control, part).towards(self.control.towards(self.to, part), part)
    }

    /// The section of the curve from its start to the fraction `part`.
    #[must_use]
    pub fn until(&self, part: f64) -> Self {
        Self { from: self.from, control: self.from.towards(self.control, part), to: self.at(part) }
    }

    /// The same curve in the other direction.
    pub(crate) const fn reversed(self) -> Self {
        Self { from: self.to, control: self.control, to: self.from }
    }

    /// Line segments that approximate the curve.
    pub(super) fn pieces(&self) -> Vec<Segment> {
        const PIECES: u32 = 8;
        let at = |piece: u32| self.at(f64::from(piece) / f64::from(PIECES));
        (0..PIECES).map(|piece| Segment::new(at(piece), at(piece + 1))).collect()
    }

    /// The direction of travel at this fraction of the curve, in radians clockwise from twelve o'clock.
    fn heading(&self, part: f64) -> f64 {
        let before = self.at((part - 0.02).max(0.0));
        let after = self.at((part + 0.02).min(1.0));
        libm::atan2(after.x - before.x, before.y - after.y)
    }

    /// The whole curve, to be stroked.
    #[must_use]
    pub const fn mark(&self) -> Mark {
        Mark::new(Shape::Curve { from: self.from, control: self.control, to: self.to })
    }
}

/// Draws the messages in flight.
pub(super) fn draw<'a>(view: &View<'a>, dial: &Dial, staging: &Staging<'a>, canvas: &mut Canvas) {
    let mut all = under_way(view);
    all.retain(|(id, _)| !staging.hidden.hides(view.trace(), view.trace().message(*id)));
    if all.is_empty() {
        return;
    }
    let is_crowded = all.len() > MOST;
    if is_crowded {
        bundle(view, dial, &all, canvas);
    }
    let lines = Lines::of(view, staging);
    let partition = Partition::of(view, dial);
    let middle = canvas.kept_clear();
    let walls = partition.walls(dial.picture());
    let routes = Routes::new(dial, &middle, &walls);
    let mut flights = Vec::new();
    let mut dots = Vec::new();
    for (id, stand) in all {
        let message = view.trace().message(id);
        let has_line = lines.shows(id, message);
        let is_carried = lines.carries(id) && !matches!(stand, Stand::Lost(..));
        if has_line && matches!(stand, Stand::Lost(..)) || !has_line && is_confusing(view, id, stand) {
            continue;
        }
        if probe::is_probe(view.trace(), message) && !is_selected_or_hovered(view, id) {
            if has_line {
                dots.push((id, stand, lines::course(view, routes, &partition, message, Lane::First)));
            }
            continue;
        }
        // A message that will be lost is not highlighted just for carrying the key: retries to an unreachable node would only
        // distract.
        let arrives = message.fate.is_none_or(|fate| fate.lost.is_none());
        if has_line
            || is_carried
            || is_selected_or_hovered(view, id)
            || staging.follows_key && !is_crowded && arrives && carries_key(view, message)
        {
            let lane =
                if has_line || is_carried { Lane::First } else { lines.other_lane(lines::link(message)) };
            let course = lines::course(view, routes, &partition, message, lane);
            let is_blocked = lines::is_blocked(view, message);
            flights.push(Flight { id, message, course, stand, is_blocked, is_carried });
        } else if !is_crowded
            && (stand == Stand::Held || !staging.is_stray(view, id))
            && (staging.has_specks || !is_speck(message, stand))
        {
            let whole = Course::on(dial, message.envelope.from, message.envelope.to, None);
            dots.push((
                id,
                stand,
                if lines::is_blocked(view, message) { partition.until_wall(whole) } else { whole },
            ));
        }
    }
    let dots: Vec<Mark> =
        dots.into_iter().flat_map(|(id, stand, course)| dot(view, id, stand, course, canvas)).collect();
    if !flights.is_empty() {
        let courses: Vec<Course> =
            lines.links.iter().map(|link| routes.of_link(*link, Lane::First)).collect();
        let newest = view.key().map(|key| writes::newest(view.snapshot, key)).unwrap_or_default();
        strong::draw(view, dial, &flights, &courses, &newest, staging.is_in_motion, canvas);
    }
    // The dots are added last, so that the chips of the highlighted messages need not avoid them.
    canvas.underlay(dots);
}

/// The small symbol for a probe, or for a message that the scene is not about. This also registers the message's hit area on the
/// canvas.
fn dot(view: &View<'_>, id: MessageId, stand: Stand, course: Course, canvas: &mut Canvas) -> Vec<Mark> {
    const SIZE: f64 = 4.0;
    let message = view.trace().message(id);
    let part = match stand {
        Stand::Absent => return Vec::new(),
        // Any closer to its sender, a held message would overlap the messages arriving there.
        Stand::Held => 0.2,
        Stand::Moving(part) | Stand::Lost(part, _) => part,
    };
    let at = course.at(part);
    canvas.spot(Thing::Message(id), at, 14.0);
    let mut marks = match stand {
        Stand::Lost(_, left) => cross(at, SIZE, Ink::Muted, 0.25 + left * 0.75).to_vec(),
        Stand::Absent | Stand::Held | Stand::Moving(_) => {
            form(message.envelope.message.kind(), at, course.heading(part), SIZE, Ink::Muted)
        }
    };
    marks.extend((stand == Stand::Held).then(|| bars(at.moved(SIZE + 6.0, 0.0))).into_iter().flatten());
    // A dot is hidden while it passes a text, a chip or a disc, where it would look like a part of the label.
    let is_hidden = canvas.placer().heaviest(Rect::square(at, SIZE * 2.0)) >= Some(Weight::Solid);
    if is_hidden { Vec::new() } else { marks }
}

/// The messages [in flight](under_way), except those that would [seem to have decided the request](is_confusing).
pub(crate) fn visible(view: &View<'_>) -> Vec<(MessageId, Stand)> {
    let mut all = under_way(view);
    all.retain(|(id, stand)| !is_confusing(view, *id, *stand));
    all
}

/// Whether a message is a response, or a lost message of another request, that reaches the end of its path at the very moment when
/// the selected request ends. A figure stops at that moment, so the message would seem to have decided the request.
fn is_confusing(view: &View<'_>, id: MessageId, stand: Stand) -> bool {
    if stand != Stand::Moving(1.0) || is_selected_or_hovered(view, id) {
        return false;
    }
    let ends_now = |op: &&ringside_sim::Op| op.end_by(view.position).is_some_and(|end| end.at == view.now);
    view.op().filter(ends_now).is_some_and(|op| {
        let MessageRecord { envelope, fate, .. } = view.trace().message(id);
        let is_futile =
            envelope.message.request() != Some(op.request) && fate.is_some_and(|fate| fate.lost.is_some());
        is_futile || matches!(envelope.message.kind(), Kind::WriteAck | Kind::ReadReply)
    })
}

fn is_selected_or_hovered(view: &View<'_>, id: MessageId) -> bool {
    view.selection.message == Some(id) || view.selection.hover == Some(Thing::Message(id))
}

/// Whether the message carries versions of the current key for any reason, such as a hinted handoff or the transfer of a
/// range to a joining node.
fn carries_key(view: &View<'_>, message: &MessageRecord) -> bool {
    view.key().is_some_and(|key| delivery::carried(&message.envelope.message, key).is_some())
}

#[cfg(test)]
mod tests;
