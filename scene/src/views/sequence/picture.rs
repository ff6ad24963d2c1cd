//! Draws a laid-out diagram at the view's position. Future arrows are faint and have no labels; during a quiz
//! question they are hidden.

mod backdrop;
mod places;
mod playhead;
mod responses;
mod routes;

use super::arrows::{Arrow, Role, Tone};
use super::diagram::Diagram;
use super::episodes::{Party, Tick};
use super::labels::{LINE, beside};
use crate::draw::bow::Bow;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke, Thing, arrowhead, cross};
use crate::draw::parts::left;
use crate::draw::placer::Clearance;
use crate::draw::placer::{ANY_LINES, Placer};
use crate::facts::answer::Flaw;
use crate::facts::delivery::is_late;
use crate::facts::delivery::{expires, was_lost};
use crate::facts::probe::is_probe;
use crate::narration::label;
use crate::views::callouts;
use crate::views::common::symbols::bars;
use crate::views::common::verdict;
use crate::{Size, View};
use playhead::Playhead;
use ringside_core::Kind;
use ringside_sim::MessageRecord;
use std::rc::Rc;

/// The placement cost of a label that covers a lane's line.
const LANE: u32 = 2;
/// The placement cost of a label that covers another arrow.
const ARROW: u32 = 3;
/// The distance in pixels from the sender to the pause symbol on the arrow of a held message.
const BARS: f64 = 12.0;

/// The minimum distances around labels. They are small because the rows of labels are tight, and the lowest row
/// touches the picture's edge.
const CLEARANCE: Clearance = Clearance { sides: 3.5, around: 1.0, edge: 0.0 };

/// A diagram as it is drawn at the view's trace position.
struct Picture<'d, 'a> {
    view: &'d View<'a>,
    diagram: &'d Diagram<'a>,
    /// The line of each arrow.
    lines: Vec<Bow>,
    /// For each arrow that is an answer: its flaw, such as a stale read or a failure, if it has one.
    flaws: Vec<Option<Flaw>>,
}

/// Collects the labels of a picture as they are placed. Future labels reserve their space too, so that no label
/// moves during playback.
struct Labels<'p> {
    placer: &'p mut Placer,
    marks: Vec<Mark>,
}

impl Labels<'_> {
    /// Reserves and returns the first of the candidate boxes that cover the fewest lines, by cost; see [`Placer::cheapest`].
    fn take(&mut self, places: &[Point], size: Size, own: Option<Segment>, limit: u32) -> Option<Rect> {
        let rect = self.placer.cheapest(places.iter().map(|at| Rect::new(*at, size)), own, limit)?;
        self.placer.take(rect);
        Some(rect)
    }

    /// Reserves the best of `places` for a text, and returns the text's mark. `limit` is the highest cost of the
    /// lines that the text may cover.
    fn write(
        &mut self,
        places: &[Point],
        words: &str,
        lettering: Lettering,
        ink: Ink,
        limit: u32,
    ) -> Option<Mark> {
        let rect =
            self.take(places, Size::new(lettering.width(words), lettering.size * LINE), None, limit)?;
        Some(Mark::text(rect.centre, words, lettering, ink))
    }
}

/// Draws a diagram, or the rows of a score, except for the progress of messages in flight.
pub(super) fn still<'d, 'a: 'd>(
    view: &View<'a>,
    diagrams: impl IntoIterator<Item = &'d Diagram<'a>>,
    canvas: &mut Canvas,
) {
    let playheads: Vec<Playhead> = diagrams.into_iter().map(|diagram| draw(view, diagram, canvas)).collect();
    canvas.leave_motion(Rc::new(playheads));
}

fn draw<'a>(view: &View<'a>, diagram: &Diagram<'a>, canvas: &mut Canvas) -> Playhead {
    let picture = Picture::new(view, diagram);
    let lanes = &diagram.lanes;
    lanes.draw_names(view, canvas);
    lanes.draw_datacenters(view, canvas);
    if !diagram.omitted.is_empty() {
        let omitted = Label::of_forms(diagram.omissions("Not shown"), left(11.0), Ink::Muted);
        canvas.comment(canvas.fitted(&omitted, diagram.size.width - 16.0).at(Point::new(8.0, 9.0)));
    }
    let mut labels = Labels { placer: canvas.placer(), marks: Vec::new() };
    picture.reserve(labels.placer);
    picture.label_changes(&mut labels);
    picture.label_arrows(&mut labels);
    picture.label_durations(&mut labels);
    picture.label_bands(&mut labels);
    picture.label_times(&mut labels);
    let labels = labels.marks;

    canvas.underlay(picture.partitions());
    let rules = lanes.parties.iter().filter_map(|party| lanes.y(*party));
    canvas.underlay(rules.map(|y| lanes.line(y).mark().line_of(Ink::Hair, 1.4)));
    picture.draw_cuts(canvas);
    picture.draw_bands(canvas);
    picture.draw_changes(canvas);
    canvas.underlay(picture.waits());
    for index in 0..diagram.arrows.len() {
        picture.draw_arrow(index, canvas);
    }
    canvas.draw_all(labels);
    picture.pin_lanes(canvas);
    Playhead::of(&picture)
}

/// Whether the arrow is a message that is held back when it is sent.
fn is_held(arrow: &Arrow<'_>) -> bool {
    let Role::Message(message) = arrow.role else { return false };
    message.way(message.sent_at).is_none()
}

/// The colour of an arrow's words.
const fn ink(arrow: &Arrow<'_>) -> Ink {
    match arrow.label.tone {
        Tone::Plain | Tone::Ack | Tone::Mechanism => Ink::Text,
        Tone::Stale => Ink::Muted,
        Tone::Alarm => Ink::Alarm,
    }
}

/// Whether the arrow is an ack, a read reply or the answer to a client.
fn is_response(arrow: &Arrow<'_>) -> bool {
    match arrow.role {
        Role::Message(message) => {
            arrow.label.tone == Tone::Ack || message.envelope.message.kind() == Kind::ReadReply
        }
        Role::Answer(_) => true,
        Role::Request | Role::Local | Role::Counted => false,
    }
}

fn stroke(arrow: &Arrow<'_>, ink: Ink, width: f64) -> Stroke {
    Stroke { ink, width, dashed: is_response(arrow) }
}

/// The texts to try for a label, each with the highest cost of the lines that it may cover. A `terse` text in a free place is
/// better than the `full` text across an arrow or a cut in the axis.
const fn attempts<'t>(full: &'t str, terse: &'t str) -> [(&'t str, u32); 3] {
    [(full, 0), (terse, 0), (terse, ANY_LINES)]
}

impl<'d, 'a> Picture<'d, 'a> {
    fn new(view: &'d View<'a>, diagram: &'d Diagram<'a>) -> Self {
        let flaw = |arrow: &Arrow<'a>| {
            if let Role::Answer(op) = arrow.role { verdict::flaw(view, op) } else { None }
        };
        let mut picture =
            Self { view, diagram, lines: Vec::new(), flaws: diagram.arrows.iter().map(flaw).collect() };
        picture.lines = picture.routes();
        picture
    }

    /// Reserves the space of the lanes, the arrows and the cuts in the axis, including future ones, so that labels avoid them.
    fn reserve(&self, placer: &mut Placer) {
        let Diagram { lanes, arrows, .. } = self.diagram;
        placer.set_clearance(CLEARANCE);
        for y in lanes.parties.iter().filter_map(|party| lanes.y(*party)) {
            placer.take(Rect::new(Point::new(lanes.left / 2.0, y), Size::new(lanes.left - 12.0, 10.0)));
            placer.take_line(lanes.line(y), LANE);
        }
        for (arrow, line) in arrows.iter().zip(&self.lines) {
            if arrow.is_loss() {
                placer.take(Rect::square(line.from, 12.0));
            }
            if line.from == line.to {
                continue;
            }
            placer.take_bow(*line, ARROW);
            placer.take(if matches!(arrow.role, Role::Message(message) if self.is_lost(message)) {
                Rect::new(line.to, Size::new(4.0, 8.0))
            } else {
                Rect::square(line.reversed().along(3.0), 4.0)
            });
            if is_held(arrow) {
                placer.take(Rect::new(line.along(BARS).moved(2.5, 0.0), Size::new(4.0, 10.0)));
            }
        }
        for (x, ..) in self.cuts() {
            placer.take_line(Segment::new(Point::new(x, lanes.top), Point::new(x, lanes.bottom())), 1);
        }
    }

    /// Records the point on each lane at which a callout would point, for each time at which a current callout has appeared.
    fn pin_lanes(&self, canvas: &mut Canvas) {
        let Diagram { lanes, axis, .. } = self.diagram;
        for moment in callouts::beginnings(self.view) {
            let Some(x) = axis.callout(self.view.recording.position_at(moment), moment) else { continue };
            for party in &lanes.parties {
                let what = match *party {
                    Party::Node(node) => Pinned::Node(node),
                    Party::Client(name) => Pinned::Client(name.to_owned()),
                };
                canvas.pin_moment(what, moment, Point::new(x, lanes.y(*party).unwrap_or(lanes.top)));
            }
        }
    }

    /// Places the labels of the arrows in order of importance: requests, answers and stale copies, check marks and values, words
    /// such as `ack`, and last the labels of lost messages.
    fn label_arrows(&self, labels: &mut Labels<'_>) {
        let arrows = &self.diagram.arrows;
        let rank = |arrow: &Arrow<'_>| match arrow.role {
            Role::Request => 0,
            Role::Answer(_) => 1,
            Role::Local if matches!(arrow.label.tone, Tone::Stale | Tone::Alarm) => 1,
            Role::Message(message) if self.is_lost(message) => 4,
            Role::Message(_) if !arrow.label.has_chips() => 3,
            Role::Message(_) | Role::Local | Role::Counted => 2,
        };
        let ranks: Vec<u8> = arrows.iter().map(rank).collect();
        for rank in 0..5 {
            if rank == 2 {
                self.mark_counted(labels);
            }
            let indices = (0..arrows.len()).filter(|index| ranks[*index] == rank);
            let placed: Vec<_> = indices.map(|index| (index, self.label(index, labels))).collect();
            placed.into_iter().for_each(|(index, label)| self.annotate(index, label, labels));
        }
    }

    /// Whether playback has reached a tick.
    const fn has_reached(&self, tick: Tick) -> bool {
        tick.position() <= self.view.position
    }

    fn has_ended(&self, message: &MessageRecord) -> bool {
        message.fate.is_some_and(|fate| fate.position <= self.view.position)
    }

    /// Whether a message is drawn as lost. During a quiz question a future loss is hidden, since it could give away the answer.
    fn is_lost(&self, message: &MessageRecord) -> bool {
        was_lost(message) && (self.has_ended(message) || !self.view.selection.quiz)
    }

    /// The highest cost of the lines that an arrow's main label may cover.
    fn most_covered(&self, arrow: &Arrow<'_>) -> u32 {
        match arrow.role {
            Role::Message(message) if self.is_lost(message) => 0,
            Role::Message(message)
                if arrow.label.tone == Tone::Ack || message.envelope.message.kind() == Kind::Read =>
            {
                LANE
            }
            Role::Request | Role::Answer(_) | Role::Message(_) | Role::Local | Role::Counted => ANY_LINES,
        }
    }

    /// Places an arrow's main label: its value chips, or its words if it has no chips. Returns the label's box, or
    /// `None` if the label is left out.
    fn label(&self, index: usize, labels: &mut Labels<'_>) -> Option<Rect> {
        let style = self.diagram.style;
        let lanes = &self.diagram.lanes;
        let arrow = &self.diagram.arrows[index];
        let size = style.label_size(arrow);
        let has_chips = arrow.label.has_chips();
        let line = self.lines[index];
        // An axis that is to scale does not lengthen arrows for their labels, so a message whose arrow is too short gets no label.
        let is_too_short = !self.diagram.axis.rulers.is_empty() && line.to.x - line.from.x < size.width;
        if matches!(arrow.role, Role::Counted) || is_too_short && matches!(arrow.role, Role::Message(_)) {
            return None;
        }
        let failure = self.flaws[index].filter(|flaw| flaw.is_failure());
        let limit = self.most_covered(arrow);
        let own = match arrow.role {
            Role::Message(_) => Some(line.chord()),
            Role::Local => Some(lanes.line(self.lines[index].from.y)),
            Role::Request | Role::Answer(_) | Role::Counted => None,
        };
        if let Some(terse) = arrow.label.terse.as_ref().filter(|_| !has_chips) {
            return self.label_tersely(index, terse, own, labels);
        }
        let is_optional = limit == LANE;
        let whole = arrow.label.whole().map(|label| Arrow { label, ..arrow.clone() });
        // A whole label may also fit where the shortened one would go.
        let of_shortened = if whole.is_some() { self.places(index, arrow, size) } else { Vec::new() };
        let mut place = |arrow: &Arrow<'_>, limit: u32| {
            let size = style.label_size(arrow);
            let (hiding, places): (Vec<Point>, Vec<Point>) = self
                .places(index, arrow, size)
                .into_iter()
                .chain(of_shortened.iter().copied())
                .partition(|at| has_chips && self.hides_lost_message(Rect::new(*at, size)));
            let plain: Vec<Point> =
                places.iter().copied().filter(|at| self.is_plainly_of(index, *at, size)).collect();
            // Two words side by side would read as one label, and a word that may be left out needs no doubtful place.
            if is_optional {
                return labels.take(
                    &plain,
                    Size { width: size.width + style.size * 0.6, ..size },
                    own,
                    limit,
                );
            }
            let last_resort = (limit == ANY_LINES).then_some((hiding, limit));
            let mut tries = [(plain, limit.min(LANE)), (places, limit)].into_iter().chain(last_resort);
            tries.find_map(|(places, limit)| labels.take(&places, size, own, limit))
        };
        // A label is shortened only if that covers fewer arrows, or if it would cover more than six.
        let limits = (0..=6).map(|arrows| LANE + ARROW * arrows).filter(|_| whole.is_some());
        let tries = limits.flat_map(|most| whole.iter().chain([arrow]).map(move |it| (it, most.min(limit))));
        let (arrow, rect) =
            tries.chain([(arrow, limit)]).find_map(|(it, limit)| Some((it, place(it, limit)?)))?;
        if self.has_reached(arrow.start) && has_chips {
            labels.marks.extend(style.chip_marks(self.view, arrow, rect, self.flaws[index]));
        } else if self.has_reached(arrow.start) {
            let (words, ink) = failure.map_or_else(
                || (arrow.label.words.clone(), ink(arrow)),
                |flaw| (label::marked(self.view, flaw), Ink::Alarm),
            );
            let lines = if arrow.is_loss() { style.lines_of_loss(arrow) } else { vec![words] };
            let height = rect.size.height / lines.len() as f64;
            for (row, line) in (0..).zip(lines) {
                let at = Point::new(rect.centre.x, rect.top() + height * (f64::from(row) + 0.5));
                labels.marks.push(Mark::text(at, line, style.lettering(arrow), ink));
            }
        }
        Some(rect)
    }

    /// Places an arrow's full text where it covers no line or, failing that, the shorter text `terse`. Returns the text's box.
    fn label_tersely(
        &self,
        index: usize,
        terse: &str,
        own: Option<Segment>,
        labels: &mut Labels<'_>,
    ) -> Option<Rect> {
        let arrow = &self.diagram.arrows[index];
        let lettering = self.diagram.style.lettering(arrow);
        let tries = attempts(&arrow.label.words, terse);
        let (words, rect) = tries.into_iter().find_map(|(words, limit)| {
            let size = Size::new(lettering.width(words), lettering.size * LINE);
            Some((words, labels.take(&self.places(index, arrow, size), size, own, limit)?))
        })?;
        labels.marks.extend(
            self.has_reached(arrow.start).then(|| Mark::text(rect.centre, words, lettering, ink(arrow))),
        );
        Some(rect)
    }

    /// Writes an arrow's secondary text next to the box of its main `label`: a verdict such as `stale`, `held`, `expired`,
    /// or the name of a mechanism.
    fn annotate(&self, index: usize, label: Option<Rect>, labels: &mut Labels<'_>) {
        let style = self.diagram.style;
        let arrow = &self.diagram.arrows[index];
        let Bow { from, to, .. } = self.lines[index];
        let is_answer = matches!(arrow.role, Role::Answer(_));
        let is_expired =
            matches!(arrow.role, Role::Message(message) if expires(message) && self.is_lost(message));
        let has_one_label = !arrow.label.has_chips() || arrow.label.words.is_empty();
        let (words, lettering, ink) = match self.flaws[index].filter(|flaw| !flaw.is_failure()) {
            Some(flaw) if flaw.is_alarm() => {
                (label::marked(self.view, flaw), Lettering::plain(style.size).bold(), Ink::Alarm)
            }
            Some(flaw) => (self.view.word(flaw.word()), Lettering::plain(style.size), Ink::Muted),
            None if is_expired => (self.view.word("expired"), Lettering::plain(style.size), Ink::Muted),
            None if is_held(arrow) && has_one_label => {
                (self.view.word("held"), Lettering::plain(style.size), Ink::Muted)
            }
            None if has_one_label || is_answer => return,
            None => (arrow.label.words.clone(), style.lettering(arrow), ink(arrow)),
        };
        let places = |words: &str| {
            let size = Size::new(lettering.width(words), lettering.size * LINE);
            let anchor = if is_expired { Some(Rect::new(to, Size::new(12.0, 12.0))) } else { label };
            let mut places = anchor.map(|anchor| beside(anchor, size)).unwrap_or_default();
            if is_answer {
                let before_the_tip = to.moved(0.0, (size.height / 2.0 + 4.0).copysign(from.y - to.y));
                places.extend(beside(Rect::new(before_the_tip, Size::new(6.0, 0.0)), size));
            }
            places
        };
        let tries = match arrow.label.terse.as_deref() {
            Some(terse) => attempts(&words, terse).to_vec(),
            None => vec![(words.as_str(), ANY_LINES)],
        };
        let mut tries = tries.into_iter();
        let text =
            tries.find_map(|(words, limit)| labels.write(&places(words), words, lettering, ink, limit));
        labels.marks.extend(text.filter(|_| self.has_reached(arrow.start)));
    }

    fn draw_arrow(&self, index: usize, canvas: &mut Canvas) {
        let arrow = &self.diagram.arrows[index];
        let line @ Bow { from, to, .. } = self.lines[index];
        let selection = self.view.selection;
        let message = if let Role::Message(message) = arrow.role { Some(message) } else { None };
        let begun = self.has_reached(arrow.start);
        if arrow.is_loss() && begun {
            canvas.draw_all(cross(from, 5.0, Ink::Text, 1.0));
        }
        if matches!(arrow.role, Role::Request | Role::Answer(_))
            && let Thing::Request(request) = &arrow.thing
            && let Some(op) = self.view.trace().op(*request).filter(|_| begun)
        {
            for at in [line.along(22.0), line.reversed().along(22.0)] {
                canvas.pin(Pinned::Request(op.request), Rect::point(at));
                canvas.pin(Pinned::Key(op.key.clone()), Rect::point(at));
            }
        }
        if from == to || !begun && selection.quiz {
            return;
        }
        let over = message.map_or(begun, |message| self.has_ended(message));
        let lost = message.is_some_and(|message| self.is_lost(message));
        let is_aside = |message| is_late(self.view.trace(), message) || is_probe(self.view.trace(), message);
        let ink = match self.flaws[index].filter(|flaw| flaw.is_alarm()) {
            Some(_) => Ink::Alarm,
            None if over && !lost && !message.is_some_and(is_aside) => Ink::Text,
            None => Ink::Muted,
        };
        let opacity = if over {
            1.0
        } else if begun {
            0.5
        } else {
            0.18
        };
        let marked = [selection.hover.clone(), selection.message.map(Thing::Message)]
            .contains(&Some(arrow.thing.clone()));
        let usual =
            if message.is_some_and(|message| is_probe(self.view.trace(), message)) { 0.8 } else { 1.5 };
        let stroke = stroke(arrow, ink, if marked || arrow.is_folded { 2.6 } else { usual });
        let shaft = if lost { line.mark_until(1.0) } else { line.mark_short_by(4.0) };
        canvas.underlay([shaft.stroke(stroke).faded(opacity)]);
        if begun && !over && message.is_some_and(|message| message.way(self.view.position).is_none()) {
            canvas.draw_all(bars(line.along(BARS)));
        }
        if lost && over {
            canvas.draw_all(cross(to, 4.0, Ink::Text, 1.0));
        } else if !lost {
            let head = self.diagram.style.size * 0.7;
            canvas.underlay([arrowhead(line.reversed().along(head), to, head, ink).faded(opacity)]);
        }
        line.pieces().for_each(|piece| canvas.area(arrow.thing.clone(), piece, 6.0));
    }
}
