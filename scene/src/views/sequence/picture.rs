//! Draws a diagram. Arrows that are still to come are faint and have no labels; during a question they are hidden.

mod backdrop;

use super::arrows::{Arrow, Role, Tone};
use super::diagram::Diagram;
use super::episodes::{Party, Tick};
use super::labels::{Sheet, beside, interrupted};
use crate::View;
use crate::draw::gaps::{self, Extent};
use crate::draw::mark::{Area, Ink, Lettering, Mark, Point, Stroke, Thing, arrowhead, cross};
use crate::draw::parts::{first_fitting, left};
use crate::facts::answer::Flaw;
use crate::narration::label;
use crate::views::callouts::Subject;
use crate::views::ring::layers::Layer;
use crate::views::ring::messages::form;
use crate::views::ring::verdict;
use ringside_core::Kind;
use ringside_sim::MessageRecord;

/// The placement cost of a label that covers a lane; `ARROW` is that of covering another arrow.
const LANE: u32 = 2;
const ARROW: u32 = 3;
/// How far from its sender a held message has its two bars, in pixels.
const BARS: f64 = 12.0;

/// A diagram with its labels in place. Labels that are still to come keep their places, so that none moves.
struct Picture<'d, 'a> {
    view: &'d View<'a>,
    diagram: &'d Diagram<'a>,
    sheet: Sheet,
    /// The ends of each arrow.
    lines: Vec<[Point; 2]>,
    /// What is wrong with each arrow, if it is an answer.
    flaws: Vec<Option<Flaw>>,
    /// The texts and chips so far, and the areas of the names.
    labels: Layer,
}

/// Everything but the progress of messages in flight.
pub(super) fn still(view: &View<'_>, diagram: &Diagram<'_>) -> Layer {
    let picture = Picture::new(view, diagram);
    let (texts, lanes, mut layer) = (picture.texts(), &diagram.lanes, Layer::default());
    let mut rules = Vec::new();
    for y in lanes.parties.iter().filter_map(|party| lanes.y(*party)) {
        let line = [Point::new(lanes.left, y), Point::new(lanes.right, y)];
        rules.extend(interrupted(line, |line| line.line_of(Ink::Hair, 1.4), &texts));
    }
    layer.marks.extend(picture.partitions());
    layer.marks.append(&mut rules);
    picture.draw_cuts(&texts, &mut layer.marks);
    picture.draw_bands(&texts, &mut layer.marks);
    for index in 0..diagram.arrows.len() {
        picture.draw_arrow(index, &texts, &mut layer);
    }
    for party in &lanes.parties {
        let point = |at| {
            Some(Point::new(diagram.axis.playhead(view.recording.position_at(at), at)?, lanes.y(*party)?))
        };
        match *party {
            Party::Node(node) => Subject::Node(node),
            Party::Client(name) => Subject::Client(name),
        }
        .pin_in_time(view, point, &mut layer.marks);
    }
    layer.marks.extend(picture.labels.marks);
    layer.areas.extend(picture.labels.areas);
    layer
}

/// The playhead, and how far the messages in flight have come.
pub(super) fn moving(view: &View<'_>, diagram: &Diagram<'_>) -> Layer {
    let Some(x) = diagram.axis.playhead(view.position, view.now) else { return Layer::default() };
    let picture = Picture::new(view, diagram);
    let (texts, lanes) = (picture.texts(), &diagram.lanes);
    let playhead = [Point::new(x, lanes.top - 5.0), Point::new(x, lanes.bottom() + 5.0)];
    let mut marks = interrupted(playhead, |line| line.line_of(Ink::Muted, 1.0).faded(0.7), &texts);
    for (arrow, [from, to]) in diagram.arrows.iter().zip(&picture.lines) {
        let Role::Message(message) = arrow.role else { continue };
        if picture.has_come(arrow.start)
            && !picture.has_ended(message)
            && message.way(view.position).is_some()
        {
            let head = from.towards(*to, ((x - from.x) / (to.x - from.x).max(1.0)).clamp(0.0, 1.0));
            marks.extend(interrupted(
                [*from, head],
                |line| line.stroke(stroke(arrow, Ink::Text, 1.5)),
                &texts,
            ));
            let hides = |(at, half): &Extent| {
                (at.x - head.x).abs() < half.0 + 8.0 && (at.y - head.y).abs() < half.1 + 8.0
            };
            if !texts.iter().any(hides) {
                form(message.envelope.message.kind(), head, 0.0, 4.5, Ink::Text, &mut marks);
            }
        }
    }
    crate::views::layer(marks)
}

/// The point some pixels along a line.
fn along([from, to]: [Point; 2], pixels: f64) -> Point {
    from.towards(to, pixels / from.distance(to).max(pixels))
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
        Role::Request | Role::Local => false,
    };
    Stroke { ink, width, dashed }
}

impl<'d, 'a> Picture<'d, 'a> {
    fn new(view: &'d View<'a>, diagram: &'d Diagram<'a>) -> Self {
        let Diagram { size, lanes, arrows, .. } = diagram;
        let flaw = |arrow: &Arrow<'a>| {
            if let Role::Answer(op) = arrow.role { verdict::flaw(view, op) } else { None }
        };
        let (flaws, sheet) =
            (arrows.iter().map(flaw).collect(), Sheet { size: *size, boxes: Vec::new(), lines: Vec::new() });
        let mut picture = Self { view, diagram, sheet, lines: Vec::new(), flaws, labels: Layer::default() };
        picture.lines = arrows.iter().map(|arrow| picture.line(arrow)).collect();
        lanes.draw_names(view, &mut picture.labels);
        if !diagram.omitted.is_empty() {
            let omitted = first_fitting(diagram.omissions("Not shown"), left(11.0), size.width - 16.0);
            picture
                .labels
                .marks
                .push(Mark::text(Point::new(8.0, 9.0), omitted, left(11.0), Ink::Muted).commentary());
        }
        picture.sheet.boxes = picture.texts();
        let crosses = arrows.iter().zip(&picture.lines).filter(|(arrow, _)| arrow.is_loss());
        picture.sheet.boxes.extend(crosses.map(|(_, [at, _])| (*at, (6.0, 6.0))));
        for y in lanes.parties.iter().filter_map(|party| lanes.y(*party)) {
            picture.sheet.boxes.push((Point::new(lanes.left / 2.0, y), (lanes.left / 2.0 - 6.0, 5.0)));
            picture.sheet.lines.push(([Point::new(lanes.left, y), Point::new(lanes.right, y)], LANE));
        }
        for (arrow, [from, to]) in
            arrows.iter().zip(picture.lines.clone()).filter(|(_, [from, to])| from != to)
        {
            picture.sheet.lines.push(([from, to], ARROW));
            let lost = matches!(arrow.role, Role::Message(message) if picture.is_lost(message));
            picture.sheet.boxes.push(if lost {
                (to, (2.0, 4.0))
            } else {
                (along([to, from], 3.0), (2.0, 2.0))
            });
            picture
                .sheet
                .boxes
                .extend(is_held(arrow).then(|| (along([from, to], BARS).moved(2.5, 0.0), (2.0, 5.0))));
        }
        for (x, ..) in picture.cuts() {
            picture.sheet.lines.push(([Point::new(x, lanes.top), Point::new(x, lanes.bottom())], 1));
        }
        picture.label_arrows();
        picture.label_bands();
        picture.label_times();
        picture
    }

    /// Places labels in order of importance: clients and values first, then words such as `ack`, then lost messages.
    fn label_arrows(&mut self) {
        let arrows = &self.diagram.arrows;
        let rank = |arrow: &Arrow<'_>| match arrow.role {
            Role::Request => 0,
            Role::Answer(_) => 1,
            Role::Local if matches!(arrow.label.tone, Tone::Behind | Tone::Alarm) => 1,
            Role::Message(message) if self.is_lost(message) => 4,
            Role::Message(_) if !arrow.label.has_chips() => 3,
            Role::Message(_) | Role::Local => 2,
        };
        let ranks: Vec<u8> = arrows.iter().map(rank).collect();
        for rank in 0..5 {
            let indices = (0..arrows.len()).filter(|index| ranks[*index] == rank);
            let labels: Vec<_> = indices.map(|index| (index, self.label(index))).collect();
            labels.into_iter().for_each(|(index, label)| self.annotate(index, label));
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

    fn line(&self, arrow: &Arrow<'_>) -> [Point; 2] {
        let Diagram { lanes, axis, .. } = self.diagram;
        let at = |tick, party| Point::new(axis.x(tick), lanes.y(party).unwrap_or(lanes.top));
        let (from, to) = (at(arrow.start, arrow.from), at(arrow.end, arrow.to));
        let short =
            matches!(arrow.role, Role::Message(message) if self.is_lost(message) || message.travel.is_none());
        [from, if short { to.moved(0.0, (self.band_height() + 3.0).copysign(from.y - to.y)) } else { to }]
    }

    /// The boxes of the visible texts.
    fn texts(&self) -> Vec<Extent> {
        self.labels.marks.iter().filter_map(gaps::extent).collect()
    }

    /// Places a text, and draws it if it is `shown`.
    fn write(
        &mut self,
        places: &[Point],
        words: &str,
        (lettering, ink): (Lettering, Ink),
        limit: u32,
        shown: bool,
    ) -> bool {
        let place =
            self.sheet.place(places, (lettering.width(words) / 2.0, lettering.size * 0.55), None, limit);
        self.labels
            .marks
            .extend(place.filter(|_| shown).map(|(at, _)| Mark::text(at, words, lettering, ink)));
        place.is_some()
    }

    /// The places for the main label of an arrow, the best first.
    fn places(&self, index: usize, half: (f64, f64)) -> Vec<Point> {
        let Diagram { lanes, style, arrows, .. } = self.diagram;
        let (arrow, [from, to]) = (&arrows[index], self.lines[index]);
        if let Some(side) = lanes.side(arrow) {
            let (before, after) = style.reach(arrow);
            let client = if matches!(arrow.role, Role::Request) { from } else { to };
            let side = if style.is_aside(arrow) { -side } else { side };
            let at = client.moved((after - before) / 2.0, side * (half.1 + 4.0 + style.padding * 0.05));
            let inner = at.moved(0.0, 2.0 * (client.y - at.y));
            return [at, inner, at.moved(0.0, side * (half.1 * 2.0 + 2.0))]
                .iter()
                .flat_map(|at| [0.0, -0.5, 0.5, -1.0, 1.0].map(|by| at.moved(by * (half.0 + 9.0), 0.0)))
                .collect();
        }
        if from == to {
            // Further from its lane, a chip would seem to belong to a message.
            let further = if !arrow.label.has_chips() { (14.0, 20.0) } else { (5.0, 6.0) };
            let nearest = if arrow.is_loss() { (6.0, 6.0) } else { (5.0, 1.0) };
            return [nearest, further, (30.0, further.1)].map(|clear| beside((from, clear), half)).concat();
        }
        // Prefer positions between two lanes and near the replica, where the arrows of a request are furthest apart.
        let gaps = ((to.y - from.y).abs() / lanes.step.max(1.0)).round().max(1.0);
        let mut places = Vec::new();
        for offset in [0.5, 0.35, 0.65, 0.22] {
            for gap in 0..gaps as u32 {
                let part = (f64::from(gap) + offset) / gaps;
                let at =
                    from.towards(to, if stroke(arrow, Ink::Text, 0.0).dashed { part } else { 1.0 - part });
                places.extend([0.0, 0.4, -0.4, 0.8, -0.8].map(|by| at.moved(by * half.0, 0.0)));
            }
        }
        places
    }

    /// Places an arrow's chips, or its words if it has none. Returns the box.
    fn label(&mut self, index: usize) -> Option<Extent> {
        let (style, lanes, arrow) = (self.diagram.style, &self.diagram.lanes, &self.diagram.arrows[index]);
        let (half, has_chips) = (style.half(arrow), arrow.label.has_chips());
        let failure = self.flaws[index].filter(|flaw| flaw.is_failure());
        let limit = match arrow.role {
            Role::Message(message) if self.is_lost(message) => 0,
            Role::Message(message)
                if arrow.label.tone == Tone::Ack || message.envelope.message.kind() == Kind::Read =>
            {
                LANE
            }
            Role::Request | Role::Answer(_) | Role::Message(_) | Role::Local => u32::MAX,
        };
        let [from, to] = self.lines[index];
        let own = match arrow.role {
            Role::Message(_) => Some([from, to]),
            Role::Local => Some([lanes.left, lanes.right].map(|x| Point::new(x, from.y))),
            Role::Request | Role::Answer(_) => None,
        };
        let extent = self.sheet.place(&self.places(index, half), half, own, limit)?;
        if self.has_come(arrow.start) && has_chips {
            let is_flawed = self.flaws[index].is_some_and(Flaw::is_alarm);
            style.draw_chips(self.view, arrow, extent, is_flawed, &mut self.labels.marks);
        } else if self.has_come(arrow.start) {
            let (words, ink) = failure.map_or_else(
                || (arrow.label.words.clone(), ink(arrow)),
                |flaw| (label::marked(self.view, flaw), Ink::Alarm),
            );
            self.labels.marks.push(Mark::text(extent.0, words, style.lettering(arrow), ink));
        }
        Some(extent)
    }

    /// Writes what an arrow says beside its main label: a verdict, or the name of a mechanism.
    fn annotate(&mut self, index: usize, label: Option<Extent>) {
        let (style, arrow, [from, to]) = (self.diagram.style, &self.diagram.arrows[index], self.lines[index]);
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
        let half = (lettering.width(&words) / 2.0, lettering.size * 0.55);
        let mut places = label.map(|label| beside(label, half)).unwrap_or_default();
        if is_answer {
            places.extend(beside((to.moved(0.0, (half.1 + 4.0).copysign(from.y - to.y)), (3.0, 0.0)), half));
        }
        self.write(&places, &words, (lettering, ink), u32::MAX, self.has_come(arrow.start));
    }

    fn draw_arrow(&self, index: usize, texts: &[Extent], layer: &mut Layer) {
        let (arrow, [from, to], selection) =
            (&self.diagram.arrows[index], self.lines[index], self.view.selection);
        let message = if let Role::Message(message) = arrow.role { Some(message) } else { None };
        let begun = self.has_come(arrow.start);
        if arrow.is_loss() && begun {
            layer.marks.extend(cross(from, 5.0, Ink::Text, 1.0));
        }
        if let (Role::Request | Role::Answer(_), Thing::Request(request)) = (arrow.role, &arrow.thing)
            && let Some(op) = self.view.trace().op(*request).filter(|_| begun)
        {
            for at in [along([from, to], 22.0), along([to, from], 22.0)] {
                Subject::Op(op).pin_disc(self.view, (at, 0.0), &mut layer.marks);
                Subject::Key(&op.key).pin_disc(self.view, (at, 0.0), &mut layer.marks);
            }
        }
        if from == to || !begun && selection.quiz {
            return;
        }
        let over = message.map_or(begun, |message| self.has_ended(message));
        let lost = message.is_some_and(|message| self.is_lost(message));
        let ink = match self.flaws[index].filter(|flaw| flaw.is_alarm()) {
            Some(_) => Ink::Alarm,
            None if over && !lost => Ink::Text,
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
        let stroke = stroke(arrow, ink, if marked { 2.6 } else { 1.5 });
        let shaft = [from, if lost { to } else { along([to, from], 4.0) }];
        layer.marks.extend(interrupted(shaft, |line| line.stroke(stroke).faded(opacity), texts));
        if begun && !over && message.is_some_and(|message| message.way(self.view.position).is_none()) {
            layer.marks.extend(crate::views::ring::messages::bars(along([from, to], BARS)));
        }
        if lost && over {
            layer.marks.extend(cross(to, 4.0, Ink::Text, 1.0));
        } else if !lost {
            layer.marks.push(arrowhead(from, to, self.diagram.style.size * 0.7, ink).faded(opacity));
        }
        layer.areas.push(Area { thing: arrow.thing.clone(), from, to, reach: 6.0 });
    }
}
