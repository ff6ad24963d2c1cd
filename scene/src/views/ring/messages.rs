//! Messages in flight. Each is a dot on a curve, at (now − sent) / (due − sent) of its length, so that scrubbing and playing
//! give the same picture. The dot's shape shows the kind of message.

mod bundle;
mod form;
mod trails;

use crate::draw::chip::{Chip, Finish};
use crate::views::ring::dial::Dial;
use bundle::bundle;
pub(crate) use form::{bars, form};
pub(super) use trails::{routes, trails};

use crate::Size;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Shape, Stroke, Thing, cross};
use crate::draw::placer::Weight;
use crate::facts::delivery;
use crate::narration::label::joined;
use crate::narration::text;
use crate::views::ring::clients;
use crate::views::ring::layout::Layout;
use ringside_core::{Kind, Message, NodeId, Siblings};
use ringside_sim::{MessageId, MessageRecord};

pub use crate::facts::transit::{Stand, part, under_way};

/// With more messages in flight than this, they are bundled by link.
pub const MOST: usize = 200;

/// A message's curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Course {
    /// Where it begins, at the sender's rim.
    pub from: Point,
    /// The point it bends towards.
    pub control: Point,
    /// Where it ends, at the receiver's rim.
    pub to: Point,
}

impl Course {
    /// The curve from one node to another. The two directions take different curves, and both avoid the text in the middle of the ring.
    #[must_use]
    pub fn new(layout: &Layout, from: NodeId, to: NodeId, coordinator: Option<NodeId>) -> Self {
        Self::on(&Dial::even(*layout), from, to, coordinator)
    }

    /// Like `new`, for a dial whose nodes may sit at their tokens.
    pub(crate) fn on(layout: &Dial, from: NodeId, to: NodeId, coordinator: Option<NodeId>) -> Self {
        let (start, end) = (layout.node(from), layout.node(to));
        let length = start.distance(end).max(1.0);
        let (along_x, along_y) = ((end.x - start.x) / length, (end.y - start.y) / length);
        // The signed distance of the straight line from the middle of the ring.
        let off = (start.x - layout.centre.x) * along_y - (start.y - layout.centre.y) * along_x;
        // On a line straight through the middle, each direction keeps to its own side.
        let outwards = if off.abs() < 1.0 { 1.0 } else { off.signum() };
        let clear = layout.orbit * 0.36;
        // The two directions bend by different amounts, so that their curves do not coincide.
        let small = layout.orbit * 0.12;
        let back = if from < to { 0.0 } else { (length * 0.07).max(small.min(12.0)) };
        let forth = (length * 0.10).max(small.min(16.0));
        let least = forth + back;
        // A line that passes the words in the middle bends outwards, round them. So does a line between neighbours that
        // stand above each other. Any other bends inwards, away from the discs between its ends.
        let apart = from.0.abs_diff(to.0);
        let neighbours = layout.nodes > 3 && (apart == 1 || apart + 1 == layout.nodes);
        let upright = neighbours && (end.y - start.y).abs() > (end.x - start.x).abs();
        let bend = match off.abs() - if layout.is_seated() { 0.0 } else { least } < clear {
            true if layout.is_seated() => (clear - off.abs()).max(layout.orbit * 0.04) + back,
            true => forth.max(clear - off.abs()) + back,
            // Only lines near the band bow much, so that those of one fan-out do not cross.
            false if layout.is_seated() => {
                let bow = (off.abs() - layout.orbit * 0.73).clamp(layout.orbit * 0.04, layout.orbit * 0.15);
                -bow.min(off.abs() - clear) - back * 0.5
            }
            false if upright => least * 0.6,
            false => -least,
        };
        let middle = start.towards(end, 0.5);
        // The middle of a curve lies half as far out as its control point.
        let control = middle.moved(along_y * outwards * bend * 2.0, -along_x * outwards * bend * 2.0);
        let trim = |node: NodeId, at: Point| {
            at.towards(control, layout.rim(node, coordinator) / at.distance(control))
        };
        Self { from: trim(from, start), control, to: trim(to, end) }
    }

    /// The point at this part of the way, 0 to 1.
    #[must_use]
    pub fn at(&self, part: f64) -> Point {
        self.from.towards(self.control, part).towards(self.control.towards(self.to, part), part)
    }

    /// The piece from its beginning to this part of the way.
    #[must_use]
    pub fn until(&self, part: f64) -> Self {
        Self { from: self.from, control: self.from.towards(self.control, part), to: self.at(part) }
    }

    /// The whole curve, to be stroked.
    #[must_use]
    pub const fn mark(&self) -> Mark {
        Mark::new(Shape::Curve { from: self.from, control: self.control, to: self.to })
    }
}

/// Draws the messages in flight.
pub(crate) fn draw(view: &View<'_>, layout: &Dial, canvas: &mut Canvas) {
    let moving = visible(view);
    if moving.is_empty() {
        return;
    }
    let chosen = view.op().filter(|op| view.key() == Some(&op.key)).map(|op| op.request);
    let crowded = moving.len() > MOST;
    if crowded {
        bundle(view, layout, &moving, canvas);
    }
    let course = |message: &MessageRecord| crate::views::ring::reach::course(view, layout, message);
    let selected = |message: &MessageRecord| {
        let of_request = chosen.is_some() && message.envelope.message.request() == chosen;
        // Retries to a node that is out of reach would only distract.
        let arrives = message.fate.is_none_or(|fate| fate.lost.is_none());
        of_request || !crowded && arrives && brings(view, message)
    };
    let records = moving.iter().map(|(id, _)| view.trace().message(*id));
    for message in records.filter(|message| selected(message)) {
        canvas.placer().take_mark(&course(message).mark());
    }
    for (id, stand) in moving {
        let message = view.trace().message(id);
        let (course, selected) = (course(message), selected(message));
        if crowded && !selected && !marked(view, id) {
            continue;
        }
        let flight = Flight { message, course, stand, is_strong: selected || marked(view, id) };
        let at = flight.draw(view, layout, canvas);
        canvas.spot(Thing::Message(id), at, 14.0);
    }
}

/// The messages [`under_way`], without the responses and the futile retries that arrive in the very moment in which the view's
/// request has ended. A figure shows that moment, and they would seem to have decided the request.
pub(crate) fn visible(view: &View<'_>) -> Vec<(MessageId, Stand)> {
    let mut all = under_way(view);
    let Some(op) = view.op().filter(|op| op.end_by(view.position).is_some_and(|end| end.at == view.now))
    else {
        return all;
    };
    all.retain(|(id, stand)| {
        let MessageRecord { envelope, fate, .. } = view.trace().message(*id);
        let is_futile =
            envelope.message.request() != Some(op.request) && fate.is_some_and(|fate| fate.lost.is_some());
        let is_response = matches!(envelope.message.kind(), Kind::WriteAck | Kind::ReadReply);
        *stand != Stand::Moving(1.0) || !is_response && !is_futile || marked(view, *id)
    });
    all
}

fn marked(view: &View<'_>, id: MessageId) -> bool {
    view.selection.message == Some(id) || view.selection.hover == Some(Thing::Message(id))
}

/// A message on its way.
struct Flight<'a> {
    message: &'a MessageRecord,
    course: Course,
    stand: Stand,
    /// Whether it belongs to the selected request, delivers versions of the current key, or is selected or hovered itself.
    is_strong: bool,
}

impl Flight<'_> {
    /// Draws it, and returns where it is.
    fn draw(&self, view: &View<'_>, layout: &Dial, canvas: &mut Canvas) -> Point {
        let Self { message, course, stand, is_strong } = *self;
        let (ink, size) = if is_strong { (Ink::Text, 6.5) } else { (Ink::Muted, 4.5) };
        let kind = message.envelope.message.kind();
        match stand {
            Stand::Absent => course.from,
            Stand::Moving(part) => {
                let at = course.at(part);
                if is_strong {
                    canvas.underlay([
                        course.mark().line_of(Ink::Muted, 1.0).faded(0.45),
                        course.until(part).mark().line_of(ink, 1.6),
                    ]);
                }
                if is_strong && let Some(value) = carried(view, layout, message) {
                    let lettering = Lettering::plain(layout.small - 1.0).mono();
                    let size = Size::new(lettering.width(&value) + 8.0, layout.chip() - 2.0);
                    // Where the value's chip would cover a node or a text, a smaller dot is drawn instead.
                    if canvas.placer().heaviest(Rect::new(at, size).grown(1.0)) < Some(Weight::Solid) {
                        let finish = if kind == Kind::Hint { Finish::Hatched } else { Finish::Filled };
                        canvas.draw_all(Chip { text: &value, lettering, size }.marks(at, finish));
                        return at;
                    }
                }
                let dot = form(kind, at, heading(&course, part), size, ink);
                if canvas.hides_a_text(Rect::square(at, size * 2.0)) {
                    canvas.draw_all(dot.into_iter().map(|mark| mark.faded(0.2)));
                    return at;
                }
                canvas.draw_all(dot);
                if is_strong {
                    label(layout, at, caption(view, message), canvas);
                }
                at
            }
            Stand::Held => {
                // Any closer to its sender, a held message would overlap the messages arriving there.
                let at = course.at(0.2);
                let beside = at.moved(size + 6.0, 0.0);
                canvas.underlay(
                    is_strong.then(|| course.mark().stroke(Stroke::dashed(Ink::Muted, 1.0)).faded(0.7)),
                );
                canvas.draw_all(form(kind, at, heading(&course, 0.0), size, ink));
                canvas.underlay(bars(beside));
                if is_strong {
                    label(layout, beside, view.word("held"), canvas);
                }
                at
            }
            Stand::Lost(part, left) => {
                canvas.underlay(
                    is_strong.then(|| course.until(part).mark().line_of(ink, 1.4).faded(left * 0.7)),
                );
                canvas.underlay(cross(course.at(part), 5.0, ink, 0.25 + left * 0.75));
                course.at(part)
            }
        }
    }
}

/// Whether the message carries versions of the current key for any reason, such as a hinted handoff or the transfer of a
/// range to a joining node.
fn brings(view: &View<'_>, message: &MessageRecord) -> bool {
    view.key().is_some_and(|key| delivery::carried(&message.envelope.message, key).is_some())
}

/// The value that a message brings, where there is room for it on the line.
fn carried(view: &View<'_>, layout: &Dial, message: &MessageRecord) -> Option<String> {
    let words = values_of(view, delivery::carried(&message.envelope.message, view.key()?)?, "delete");
    (layout.is_seated()
        || layout.around && layout.band_outer >= Layout::ROOMY && layout.nodes <= Layout::WITH_VALUES)
        .then_some(words)
}

/// The caption of a dot: the kind, and for a reply also its value.
fn caption(view: &View<'_>, message: &MessageRecord) -> String {
    let kind = view.word(text::kind(message.envelope.message.kind()));
    let Message::ReadReply { versions, .. } = &message.envelope.message else { return kind };
    joined([kind, values_of(view, versions, if versions.is_empty() { "nothing" } else { "deleted" })], ": ")
}

fn values_of(view: &View<'_>, versions: &Siblings, none: &'static str) -> String {
    clients::values(view, &versions.values().collect::<Vec<_>>(), clients::LETTERS, none)
}

/// Writes a caption beside a dot, if there is room for it inside the ring.
fn label(layout: &Dial, at: Point, words: String, canvas: &mut Canvas) {
    const OFFSETS: [(f64, f64); 6] =
        [(1.0, 0.0), (0.0, 18.0), (0.0, -18.0), (1.0, 14.0), (1.0, -14.0), (1.0, 22.0)];
    let label = Label::new(words, Lettering::plain(layout.small - 0.5).halo(), Ink::Text);
    canvas.place(&label, |placer, size| {
        let beside = size.width / 2.0 + 12.0;
        let places =
            OFFSETS.into_iter().flat_map(|(x, y)| [at.moved(x * beside, y), at.moved(-x * beside, y)]);
        let inside = places.filter(|place| layout.centre.distance(*place) < layout.band_inner);
        placer.first_free(inside.map(|place| Rect::new(place, size)))
    });
}

/// The direction of travel, in radians clockwise from twelve o'clock.
fn heading(course: &Course, part: f64) -> f64 {
    let (one, two) = (course.at((part - 0.02).max(0.0)), course.at((part + 0.02).min(1.0)));
    libm::atan2(two.x - one.x, one.y - two.y)
}

#[cfg(test)]
mod tests;
