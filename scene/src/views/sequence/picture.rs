//! Draws a diagram. Arrows that are still to come are faint and have no labels; during a question they are hidden.

mod backdrop;
mod playhead;
mod responses;

use super::arrows::{Arrow, Role, Tone};
use super::diagram::Diagram;
use super::episodes::{Party, Tick};
use super::labels::{LINE, beside};
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke, Thing, arrowhead, cross};
use crate::draw::parts::left;
use crate::draw::placer::Clearance;
use crate::draw::placer::{ANY_LINES, Placer};
use crate::facts::answer::Flaw;
use crate::facts::delivery::is_late;
use crate::facts::probe::is_probe;
use crate::narration::label;
use crate::views::callouts;
use crate::views::ring::messages::bars;
use crate::views::ring::verdict;
use crate::{Size, View};
use playhead::Playhead;
use ringside_core::Kind;
use ringside_sim::MessageRecord;
use std::rc::Rc;

/// The placement cost of a label that covers a lane; `ARROW` is that of covering another arrow.
const LANE: u32 = 2;
const ARROW: u32 = 3;
/// How far from its sender a held message has its two bars, in pixels.
const BARS: f64 = 12.0;

/// The rows of labels are tight, and the lowest touches the edge.
const CLEARANCE: Clearance = Clearance { sides: 3.5, around: 1.0, edge: 0.0 };

/// A diagram at one position.
struct Picture<'d, 'a> {
    view: &'d View<'a>,
    diagram: &'d Diagram<'a>,
    /// The line of each arrow.
    lines: Vec<Segment>,
    /// What is wrong with each arrow, if it is an answer.
    flaws: Vec<Option<Flaw>>,
}

/// The labels of a picture while they are placed. Those that are still to come keep their places, so that none moves.
struct Labels<'p> {
    placer: &'p mut Placer,
    marks: Vec<Mark>,
}

impl Labels<'_> {
    /// Takes the first of the places that cost least; see [`Placer::cheapest`].
    fn take(&mut self, places: &[Point], size: Size, own: Option<Segment>, limit: u32) -> Option<Rect> {
        let rect = self.placer.cheapest(places.iter().map(|at| Rect::new(*at, size)), own, limit)?;
        self.placer.take(rect);
        Some(rect)
    }

    /// Takes a place for a text, and returns its mark.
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

/// Draws everything but the progress of messages in flight.
pub(super) fn still(view: &View<'_>, diagram: &Diagram<'_>, canvas: &mut Canvas) {
    let picture = Picture::new(view, diagram);
    canvas.leave_motion(Rc::new(Playhead::of(&picture)));
    let lanes = &diagram.lanes;
    lanes.draw_names(view, canvas);
    lanes.draw_datacenters(view, canvas);
    if !diagram.omitted.is_empty() {
        let omitted = Label::of_forms(diagram.omissions("Not shown"), left(11.0), Ink::Muted);
        canvas.comment(omitted.within(diagram.size.width - 16.0).at(Point::new(8.0, 9.0)));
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
}

/// Whether it is a message that is held back at first.
fn is_held(arrow: &Arrow<'_>) -> bool {
    let Role::Message(message) = arrow.role else { return false };
    message.way(message.sent_at).is_none()
}

/// The colour of an arrow's words.
const fn ink(arrow: &Arrow<'_>) -> Ink {
    match arrow.label.tone {
        Tone::Plain | Tone::Ack | Tone::Mechanism => Ink::Text,
        Tone::Behind => Ink::Muted,
        Tone::Alarm => Ink::Alarm,
    }
}

/// Answers are dashed.
fn stroke(arrow: &Arrow<'_>, ink: Ink, width: f64) -> Stroke {
    let dashed = match arrow.role {
        Role::Message(message) => {
            arrow.label.tone == Tone::Ack || message.envelope.message.kind() == Kind::ReadReply
        }
        Role::Answer(_) => true,
        Role::Request | Role::Local | Role::Counted => false,
    };
    Stroke { ink, width, dashed }
}

impl<'d, 'a> Picture<'d, 'a> {
    fn new(view: &'d View<'a>, diagram: &'d Diagram<'a>) -> Self {
        let flaw = |arrow: &Arrow<'a>| {
            if let Role::Answer(op) = arrow.role { verdict::flaw(view, op) } else { None }
        };
        let mut picture =
            Self { view, diagram, lines: Vec::new(), flaws: diagram.arrows.iter().map(flaw).collect() };
        picture.lines = diagram.arrows.iter().map(|arrow| picture.line(arrow)).collect();
        picture
    }

    /// Takes the space of the lanes, the arrows and the cuts, whether or not they are drawn yet.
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
            placer.take_line(*line, ARROW);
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

    /// Pins each lane at the moments at which callouts begin.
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

    /// Places labels in order of importance: clients first, then ticks and values, then words such as `ack`, then lost messages.
    fn label_arrows(&self, labels: &mut Labels<'_>) {
        let arrows = &self.diagram.arrows;
        let rank = |arrow: &Arrow<'_>| match arrow.role {
            Role::Request => 0,
            Role::Answer(_) => 1,
            Role::Local if matches!(arrow.label.tone, Tone::Behind | Tone::Alarm) => 1,
            Role::Message(message) if self.is_lost(message) => 4,
            Role::Message(_) if !arrow.label.has_chips() => 3,
            Role::Message(_) | Role::Local | Role::Counted => 2,
        };
        let ranks: Vec<u8> = arrows.iter().map(rank).collect();
        for rank in 0..5 {
            if rank == 2 {
                self.tick_counted(labels);
            }
            let indices = (0..arrows.len()).filter(|index| ranks[*index] == rank);
            let placed: Vec<_> = indices.map(|index| (index, self.label(index, labels))).collect();
            placed.into_iter().for_each(|(index, label)| self.annotate(index, label, labels));
        }
    }

    const fn has_come(&self, tick: Tick) -> bool {
        tick.position() <= self.view.position
    }

    fn has_ended(&self, message: &MessageRecord) -> bool {
        message.fate.is_some_and(|fate| fate.position <= self.view.position)
    }

    /// Whether a message is drawn as lost. During a quiz question a future loss is hidden, since it could give away the answer.
    fn is_lost(&self, message: &MessageRecord) -> bool {
        message.fate.is_some_and(|fate| fate.lost.is_some())
            && (self.has_ended(message) || !self.view.selection.quiz)
    }

    fn line(&self, arrow: &Arrow<'_>) -> Segment {
        let Diagram { lanes, axis, .. } = self.diagram;
        let at = |tick, party| Point::new(axis.x(tick), lanes.y(party).unwrap_or(lanes.top));
        let from = at(arrow.start, arrow.from);
        let mut to = at(arrow.end, arrow.to);
        // The run of a comparison's right side may end while a message is in flight, so no event marks its arrival.
        if let Role::Message(MessageRecord { fate: None, travel: Some(way), .. }) = arrow.role {
            to.x = axis.scaled_x(way.from, way.due).map_or(to.x, |due| due.max(to.x));
        }
        if let Some(wall) = self.wall_before(arrow).filter(|wall| (from.y - wall) * (to.y - wall) < 0.0) {
            return Segment::new(from, from.towards(to, (wall - from.y) / (to.y - from.y)));
        }
        let short =
            matches!(arrow.role, Role::Message(message) if self.is_lost(message) || message.travel.is_none());
        Segment::new(
            from,
            if short { to.moved(0.0, (self.band_height() + 3.0).copysign(from.y - to.y)) } else { to },
        )
    }

    /// The places for the main label of an arrow, the best first.
    fn places(&self, index: usize, size: Size) -> Vec<Point> {
        let Diagram { lanes, style, arrows, .. } = self.diagram;
        let arrow = &arrows[index];
        let Segment { from, to } = self.lines[index];
        let half = size.centre();
        if let Some(side) = lanes.side(arrow) {
            let (before, after) = style.reach(arrow);
            let client = if matches!(arrow.role, Role::Request) { from } else { to };
            let side = if style.is_aside(arrow) { -side } else { side };
            let at = client.moved((after - before) / 2.0, side * (half.y + 4.0 + style.padding * 0.05));
            let inner = at.moved(0.0, 2.0 * (client.y - at.y));
            return [at, inner, at.moved(0.0, side * (size.height + 2.0))]
                .iter()
                .flat_map(|at| [0.0, -0.5, 0.5, -1.0, 1.0].map(|by| at.moved(by * (half.x + 9.0), 0.0)))
                .collect();
        }
        if from == to {
            // Further from its lane, a chip would seem to belong to a message.
            let further = if arrow.label.has_chips() { Size::new(10.0, 12.0) } else { Size::new(28.0, 40.0) };
            let nearest = if arrow.is_loss() { Size::new(12.0, 12.0) } else { Size::new(10.0, 2.0) };
            let clear = [nearest, further, Size::new(60.0, further.height)];
            // No arrow passes below the last lane.
            let is_last = arrow.label.has_chips() && from.y >= lanes.bottom();
            let below = [half.x + 18.0, half.x + 4.0].map(|right| from.moved(right, half.y + 8.0));
            let around = clear.into_iter().flat_map(|clear| beside(Rect::new(from, clear), size));
            let is_alone = arrow.is_loss() || self.diagram.axis.has_room_at(arrow.start);
            let above = is_alone.then(|| from.moved(0.0, -half.y - 9.0));
            let mut places: Vec<Point> =
                below.into_iter().filter(|_| is_last).chain(above).chain(around).collect();
            // On a band, a label would seem to belong to the time of the fault.
            let bands = self.bands();
            let is_on_a_band = |at: &Point| bands.iter().any(|(_, band)| band.overlaps(Rect::new(*at, size)));
            ringside_core::order::by_number(&mut places, |at| is_on_a_band(at).into());
            return places;
        }
        // Prefer positions between two lanes and near the replica, where the arrows of a request are furthest apart.
        let gaps = ((to.y - from.y).abs() / lanes.step.max(1.0)).round().max(1.0);
        let mut places = Vec::new();
        for offset in [0.5, 0.35, 0.65, 0.22] {
            for gap in 0..gaps as u32 {
                let part = (f64::from(gap) + offset) / gaps;
                let at =
                    from.towards(to, if stroke(arrow, Ink::Text, 0.0).dashed { part } else { 1.0 - part });
                places.extend([0.0, 0.4, -0.4, 0.8, -0.8].map(|by| at.moved(by * half.x, 0.0)));
            }
        }
        places
    }

    /// Places an arrow's chips, or its words if it has none. Returns the box.
    fn label(&self, index: usize, labels: &mut Labels<'_>) -> Option<Rect> {
        let (style, lanes, arrow) = (self.diagram.style, &self.diagram.lanes, &self.diagram.arrows[index]);
        let (size, has_chips) = (style.label_size(arrow), arrow.label.has_chips());
        let line = self.lines[index];
        // An axis that is to scale does not make room for labels.
        let is_too_short = !self.diagram.axis.rulers.is_empty() && line.to.x - line.from.x < size.width;
        if matches!(arrow.role, Role::Counted) || is_too_short && matches!(arrow.role, Role::Message(_)) {
            return None;
        }
        let failure = self.flaws[index].filter(|flaw| flaw.is_failure());
        let limit = match arrow.role {
            Role::Message(message) if self.is_lost(message) => 0,
            Role::Message(message)
                if arrow.label.tone == Tone::Ack || message.envelope.message.kind() == Kind::Read =>
            {
                LANE
            }
            Role::Request | Role::Answer(_) | Role::Message(_) | Role::Local | Role::Counted => ANY_LINES,
        };
        let own = match arrow.role {
            Role::Message(_) => Some(self.lines[index]),
            Role::Local => Some(lanes.line(self.lines[index].from.y)),
            Role::Request | Role::Answer(_) | Role::Counted => None,
        };
        if let Some(terse) = arrow.label.terse.as_ref().filter(|_| !has_chips) {
            return self.label_tersely(index, terse, own, labels);
        }
        let rect = labels.take(&self.places(index, size), size, own, limit)?;
        if self.has_come(arrow.start) && has_chips {
            labels.marks.extend(style.chip_marks(self.view, arrow, rect, self.flaws[index]));
        } else if self.has_come(arrow.start) {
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

    /// Places an arrow's words where they cover nothing, or else its `terse` ones. Returns the box.
    fn label_tersely(
        &self,
        index: usize,
        terse: &str,
        own: Option<Segment>,
        labels: &mut Labels<'_>,
    ) -> Option<Rect> {
        let arrow = &self.diagram.arrows[index];
        let lettering = self.diagram.style.lettering(arrow);
        let tries = [(arrow.label.words.as_str(), 0), (terse, 0), (terse, ANY_LINES)];
        let (words, rect) = tries.into_iter().find_map(|(words, limit)| {
            let size = Size::new(lettering.width(words), lettering.size * LINE);
            Some((words, labels.take(&self.places(index, size), size, own, limit)?))
        })?;
        labels.marks.extend(
            self.has_come(arrow.start).then(|| Mark::text(rect.centre, words, lettering, ink(arrow))),
        );
        Some(rect)
    }

    /// Writes what an arrow says beside its main label: a verdict, or the name of a mechanism.
    fn annotate(&self, index: usize, label: Option<Rect>, labels: &mut Labels<'_>) {
        let style = self.diagram.style;
        let arrow = &self.diagram.arrows[index];
        let Segment { from, to } = self.lines[index];
        let is_answer = matches!(arrow.role, Role::Answer(_));
        let has_one_label = !arrow.label.has_chips() || arrow.label.words.is_empty();
        let (words, lettering, ink) = match self.flaws[index].filter(|flaw| !flaw.is_failure()) {
            Some(flaw) if flaw.is_alarm() => {
                (label::marked(self.view, flaw), Lettering::plain(style.size).bold(), Ink::Alarm)
            }
            Some(flaw) => (self.view.word(flaw.word()), Lettering::plain(style.size), Ink::Muted),
            None if is_held(arrow) && has_one_label => {
                (self.view.word("held"), Lettering::plain(style.size), Ink::Muted)
            }
            None if has_one_label || is_answer => return,
            None => (arrow.label.words.clone(), style.lettering(arrow), ink(arrow)),
        };
        let places = |words: &str| {
            let size = Size::new(lettering.width(words), lettering.size * LINE);
            let mut places = label.map(|label| beside(label, size)).unwrap_or_default();
            if is_answer {
                let before_the_tip = to.moved(0.0, (size.height / 2.0 + 4.0).copysign(from.y - to.y));
                places.extend(beside(Rect::new(before_the_tip, Size::new(6.0, 0.0)), size));
            }
            places
        };
        // Terse words in a free place are better than the usual ones across an arrow or a cut.
        let tries = match arrow.label.terse.as_deref() {
            Some(terse) => vec![(words.as_str(), 0), (terse, 0), (terse, ANY_LINES)],
            None => vec![(words.as_str(), ANY_LINES)],
        };
        let mut tries = tries.into_iter();
        let text =
            tries.find_map(|(words, limit)| labels.write(&places(words), words, lettering, ink, limit));
        labels.marks.extend(text.filter(|_| self.has_come(arrow.start)));
    }

    fn draw_arrow(&self, index: usize, canvas: &mut Canvas) {
        let arrow = &self.diagram.arrows[index];
        let line @ Segment { from, to } = self.lines[index];
        let selection = self.view.selection;
        let message = if let Role::Message(message) = arrow.role { Some(message) } else { None };
        let begun = self.has_come(arrow.start);
        if arrow.is_loss() && begun {
            canvas.draw_all(cross(from, 5.0, Ink::Text, 1.0));
        }
        if let (Role::Request | Role::Answer(_), Thing::Request(request)) = (arrow.role, &arrow.thing)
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
        let shaft = Mark::line(from, if lost { to } else { line.reversed().along(4.0) });
        canvas.underlay([shaft.stroke(stroke).faded(opacity)]);
        if begun && !over && message.is_some_and(|message| message.way(self.view.position).is_none()) {
            canvas.draw_all(bars(line.along(BARS)));
        }
        if lost && over {
            canvas.draw_all(cross(to, 4.0, Ink::Text, 1.0));
        } else if !lost {
            canvas.underlay([arrowhead(from, to, self.diagram.style.size * 0.7, ink).faded(opacity)]);
        }
        canvas.area(arrow.thing.clone(), line, 6.0);
    }
}
