//! The highlighted messages in flight. A message's *head*, an arrowhead, travels from rim to rim. Its *chip*, a small box with the
//! message's value or else its kind, rides behind the head where it has room, and otherwise waits at the nearest free place.

use crate::Size;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke, Thing, arrowhead, cross};
use crate::draw::placer::Placer;
use crate::facts::delivery;
use crate::facts::movement::keys_in;
use crate::facts::recovery::Tiding;
use crate::facts::transit::Stand;
use crate::narration::{label, text};
use crate::views::common::chips::Chips;
use crate::views::common::course::Course;
use crate::views::common::dial::Dial;
use crate::views::common::hashes;
use crate::views::common::row::Row;
use crate::views::common::symbols::{bars, form};
use crate::views::ring::lines::{self, BOLD, HEAD};
use ringside_core::{Kind, Message, Siblings};
use ringside_sim::{MessageId, MessageRecord};
use std::ops::Range;

/// The number of steps into which a line is divided when looking for a position for a chip.
const STEPS: u32 = 32;
/// The maximum widths that are tried for a chip, as multiples of its font size. A longer value is truncated.
const WIDTHS: [f64; 4] = [26.0, 17.0, 11.0, 6.0];
/// The least share of its line along which a chip should travel.
const LEAST_SECTION: f64 = 0.2;
/// The width and height of the symbol that is drawn for a held message whose chip does not fit.
const SYMBOL_SIZE: f64 = 12.0;
/// The fraction of its line at which that symbol stands.
const HELD_SYMBOL: f64 = 0.1;
/// The distances beside its line at which a chip looks for room, if the line has none.
const BESIDE_LINE: [f64; 3] = [8.0, 16.0, 24.0];
/// The distance that a chip keeps from texts and discs.
const MARGIN: f64 = 2.0;
/// The length of the head of a message in flight. The arrowhead of a delivered one is longer.
const MOVING_HEAD: f64 = 10.0;

/// A highlighted message in flight, with its curve and its progress.
pub(super) struct Flight<'a> {
    pub(super) id: MessageId,
    pub(super) message: &'a MessageRecord,
    pub(super) course: Course,
    pub(super) stand: Stand,
    /// Whether a network partition stops the message.
    pub(super) is_blocked: bool,
    /// The lines between the sides of a partition.
    pub(super) walls: &'a [Segment],
    /// Whether the message is an ack, which travels against the pale arrow of its write.
    pub(super) is_carried: bool,
    /// The curve on which the chip rides: the message's own, or one beside it.
    pub(super) track: Course,
}

/// Where on its line a message's chip is drawn.
struct Placement {
    part: f64,
    /// The message's chip; `None` if it has no room.
    chip: Option<Row>,
}

/// Draws the highlighted messages. Their chips avoid the curves in `lines`. `newest` has the key's newest versions, so that a chip
/// can show whether its value is stale.
pub(super) fn draw(
    view: &View<'_>,
    dial: &Dial,
    flights: &mut [Flight<'_>],
    lines: &[Course],
    newest: &Siblings,
    is_in_motion: bool,
    canvas: &mut Canvas,
) {
    // Find each chip's section of its line before any chip is drawn, so that the section does not change while other chips pass.
    let placer = canvas.placer();
    let sections: Vec<_> =
        flights.iter_mut().map(|flight| flight.choose_track(view, dial, lines, newest, placer)).collect();
    let mut placements = Vec::new();
    let mut taken: Vec<(&Flight<'_>, Rect)> = Vec::new();
    for (flight, section) in flights.iter().zip(sections) {
        let placement = flight.placement(section, &taken);
        taken.extend(flight.bounds(&placement).map(|rect| (flight, rect)));
        placements.push(placement);
    }
    // The heads pass under the chips, so only the texts of the still picture hide them.
    let heads: Vec<Mark> = flights.iter().filter_map(|flight| flight.head(canvas)).collect();
    for (flight, mut placement) in flights.iter().zip(placements) {
        // In motion, a chip keeps one width for its whole way. At rest, it may use the room that it has where it stands.
        let mut fuller = if is_in_motion { Vec::new() } else { flight.chips(view, dial, newest) };
        fuller.truncate(fuller.iter().position(|chip| Some(chip) == placement.chip.as_ref()).unwrap_or(0));
        if !fuller.is_empty() {
            taken.retain(|(other, _)| other.id != flight.id);
            let visible = canvas.visible();
            let is_cut = placement.chip.as_ref().is_some_and(|chip| chip.is_cut);
            let is_free = |chip: &Row| {
                let rect = flight.rect(chip, placement.part);
                // A whole value is worth the margin above and below its chip.
                let spared = if is_cut && !chip.is_cut { MARGIN } else { 0.0 };
                flight.has_room(rect.padded(0.0, -spared), &visible)
                    && taken.iter().all(|(_, it)| !it.grown(1.0).overlaps(rect))
            };
            placement.chip = fuller.into_iter().find(is_free).or(placement.chip);
            taken.extend(flight.bounds(&placement).map(|rect| (flight, rect)));
        }
        flight.draw(view, dial, placement, canvas);
    }
    canvas.underlay(heads);
}

impl Flight<'_> {
    /// The alternative chips for this message, from the most detailed to the shortest.
    fn chips(&self, view: &View<'_>, dial: &Dial, newest: &Siblings) -> Vec<Row> {
        let message = &self.message.envelope.message;
        let size = dial.small - 0.5;
        let replied = if let Message::ReadReply { versions, .. } = message { Some(versions) } else { None };
        let is_of_key = message
            .request()
            .and_then(|request| view.trace().op(request))
            .is_some_and(|op| Some(&op.key) == view.key());
        let versions = replied.filter(|_| is_of_key).or_else(|| delivery::carried(message, view.key()?));
        if let Some(tiding) = Tiding::of(view.trace(), self.id) {
            let named = (tiding.about.len() == 1)
                .then(|| view.say("{node}’s heartbeat", &[view.label(tiding.about[0])]));
            let wordings = named.into_iter().chain([view.word("gossip")]);
            return wordings.filter(|words| !words.is_empty()).map(|words| Row::word(&words, size)).collect();
        }
        let word = word(view, message);
        let word = (!word.is_empty()).then(|| Row::word(&word, size));
        let Some(versions) = versions.filter(|_| keys_in(message) <= 1) else { return Vec::from_iter(word) };
        if replied.is_some() && self.is_of_fallback(view) && versions.versions().is_empty() {
            let words = Some(view.word("no copy")).filter(|words| !words.is_empty());
            return words.map(|words| Row::word(&words, size)).or(word).into_iter().collect();
        }
        let chips = Chips::in_flight(view, message, versions, newest);
        // A superseded value may be on no node any more, and the table below the picture then lacks it.
        let is_allowed = |row: &Row| !dial.is_whole || chips.has_current() || !row.is_cut;
        let row =
            |letters: f64| chips.allowed_row(view, size, letters * size, dial.is_whole).filter(is_allowed);
        let values: Vec<Row> = WIDTHS.into_iter().filter_map(row).collect();
        // Only a repair shows its kind above or instead of its value, since it would otherwise look like a write.
        let word = word.filter(|_| message.kind() == Kind::Repair);
        let named = word.clone().zip(values.first()).map(|(word, value)| word.above(value.clone()));
        named.into_iter().chain(word).chain(values).collect()
    }

    /// Whether the message's sender is not on the preference list of its request.
    fn is_of_fallback(&self, view: &View<'_>) -> bool {
        let envelope = &self.message.envelope;
        let op = envelope.message.request().and_then(|request| view.trace().op(request));
        let replicas = op.and_then(|op| view.trace().preference(op, view.position));
        replicas.is_some_and(|replicas| !replicas.contains(&envelope.from))
    }

    /// The [section](Self::section) of the message's own line. If that has none, a moving chip rides beside the line, towards the
    /// ring's middle.
    fn choose_track(
        &mut self,
        view: &View<'_>,
        dial: &Dial,
        lines: &[Course],
        newest: &Siblings,
        placer: &Placer,
    ) -> Option<(Row, Range<f64>)> {
        let chips = self.chips(view, dial, newest);
        let others: Vec<Segment> = lines
            .iter()
            .filter(|line| line.control != self.course.control && !self.is_blocked)
            .flat_map(Course::pieces)
            .collect();
        let on_line = self.section(&chips, &others, placer);
        if on_line.is_some() || !matches!(self.stand, Stand::Moving(_)) {
            return on_line;
        }
        BESIDE_LINE.into_iter().find_map(|distance| {
            self.track = self.course.moved_towards(dial.centre, distance);
            self.section(&chips, &others, placer)
        })
    }

    /// Chooses one of the message's chips, and the section of its line along which that chip covers no text or disc. `None` if no
    /// chip fits anywhere on the line. `others` are the pieces of the other lines.
    fn section(&self, chips: &[Row], others: &[Segment], placer: &Placer) -> Option<(Row, Range<f64>)> {
        let section = |chip: &Row, from_lines: Option<f64>| {
            // A chip beside its own line would seem to belong to any other line that it covers.
            let from_lines = from_lines.or((self.track != self.course).then_some(0.0));
            longest_free_section(|part| {
                let rect = self.rect(chip, part);
                let is_on_a_line = from_lines.is_some_and(|share| {
                    let padded = rect.padded(chip.width * share, chip.height * share);
                    others.iter().any(|other| other.crosses(padded))
                });
                !is_on_a_line && self.has_room(rect, placer)
            })
        };
        let is_long = |section: &Range<f64>| section.end - section.start >= LEAST_SECTION;
        let mut cramped = None;
        for chip in chips {
            let Some(longest) = section(chip, None) else { continue };
            if is_long(&longest) {
                // Prefer a section that keeps half the chip's size away from the other lines, since chips then cannot cover each
                // other. Next best is a section that only stays off those lines.
                let roomy =
                    [0.5, 0.0].into_iter().find_map(|share| section(chip, Some(share)).filter(is_long));
                return Some((chip.clone(), roomy.unwrap_or(longest)));
            }
            cramped.get_or_insert_with(|| (chip.clone(), longest));
        }
        cramped
    }

    /// Whether a chip in `rect` is inside the picture, covers no text or disc, and leaves the arrowhead of its line free.
    fn has_room(&self, rect: Rect, placer: &Placer) -> bool {
        rect.distance(self.course.to) > HEAD * 0.6
            && !self.is_past_its_wall(rect)
            && placer.is_inside(rect)
            && !placer.is_solid(rect.grown(MARGIN))
    }

    /// Whether a chip in `rect` would seem to have passed the partition that stops its message.
    fn is_past_its_wall(&self, rect: Rect) -> bool {
        let way = Segment::new(self.course.from, rect.centre);
        self.is_blocked && self.walls.iter().any(|wall| wall.crosses(rect) || wall.meets(way))
    }

    /// The box of the message's chip or symbol; `None` if it has neither.
    fn bounds(&self, Placement { part, chip }: &Placement) -> Option<Rect> {
        let symbol = || Rect::square(self.course.at(*part), SYMBOL_SIZE);
        matches!(self.stand, Stand::Held | Stand::Moving(_))
            .then(|| chip.as_ref().map_or_else(symbol, |chip| self.rect(chip, *part)))
    }

    fn rect(&self, chip: &Row, part: f64) -> Rect {
        Rect::new(self.track.at(part), Size::new(chip.width, chip.height))
    }

    /// The chip's current position within `section`, the part of its line that it travels. If the chip would cover one that
    /// is already `drawn`, it moves ahead where the two lines diverge, and falls behind where they converge.
    fn placement(&self, section: Option<(Row, Range<f64>)>, drawn: &[(&Self, Rect)]) -> Placement {
        let flown = match self.stand {
            Stand::Absent | Stand::Lost(..) => return Placement { part: 0.0, chip: None },
            Stand::Held => 0.0,
            Stand::Moving(part) => part,
        };
        let Some((chip, range)) = section else {
            return Placement {
                part: if self.stand == Stand::Held { HELD_SYMBOL } else { flown },
                chip: None,
            };
        };
        let wanted = (flown - self.lag(&chip)).clamp(range.start, range.end);
        let covered =
            |part: f64| drawn.iter().find(|(_, rect)| rect.grown(1.0).overlaps(self.rect(&chip, part)));
        let Some((other, _)) = covered(wanted) else { return Placement { part: wanted, chip: Some(chip) } };
        let sender = self.message.envelope.from;
        let lines_diverge = [other.message.envelope.from, other.message.envelope.to].contains(&sender);
        let ends = if lines_diverge { [range.end, range.start] } else { [range.start, range.end] };
        let towards = |end: f64| {
            (1..=STEPS).map(move |step| wanted + (end - wanted) * f64::from(step) / f64::from(STEPS))
        };
        let free = ends.into_iter().flat_map(towards).find(|part| covered(*part).is_none());
        Placement { part: free.unwrap_or(wanted), chip: free.map(|_| chip) }
    }

    fn draw(&self, view: &View<'_>, dial: &Dial, Placement { part, chip }: Placement, canvas: &mut Canvas) {
        let course = self.course;
        let reached = match self.stand {
            Stand::Absent => return,
            Stand::Lost(part, left) => {
                let part = if self.is_blocked { 1.0 } else { part };
                canvas.underlay([course.until(part).mark().line_of(Ink::Text, 1.4).faded(left * 0.7)]);
                return canvas.underlay(cross(course.at(part), 5.0, Ink::Text, 0.25 + left * 0.75));
            }
            Stand::Held => part,
            Stand::Moving(flown) => flown,
        };
        let is_held = self.stand == Stand::Held;
        let at = if chip.is_some() { self.track } else { course }.at(part);
        // The bold line ends inside the head, whose tip it would blunt.
        self.draw_line(if is_held { part } else { (reached + lines::shaft(course) - 1.0).max(0.0) }, canvas);
        let mut width = SYMBOL_SIZE;
        if let Some(chip) = chip {
            width = chip.width;
            if self.is_carried {
                self.draw_pointer(&chip, part, canvas);
            }
            canvas.draw_all(chip.at(at));
        } else if is_held && !canvas.hides_a_text(Rect::square(at, SYMBOL_SIZE)) {
            let kind = self.message.envelope.message.kind();
            canvas.underlay(form(kind, at, course.heading(part), SYMBOL_SIZE / 2.0, Ink::Text));
        }
        if is_held {
            mark_as_held(view, dial, Rect::new(at, Size::new(width, dial.chip())), canvas);
        }
        canvas.area(Thing::Message(self.id), Segment::new(at, course.at(reached)), 14.0_f64.max(width / 2.0));
    }

    /// The head of a moving message, unless it passes a text on its way. Its place depends on nothing but the moment.
    fn head(&self, canvas: &mut Canvas) -> Option<Mark> {
        let Stand::Moving(flown) = self.stand else { return None };
        self.head_on(self.course, flown, canvas)
    }

    /// A head whose tip is at this fraction of a curve.
    fn head_on(&self, course: Course, part: f64, canvas: &mut Canvas) -> Option<Mark> {
        let tip = course.at(part);
        // The head grows out of its sender's rim.
        let length = Some(tip.distance(course.from).min(MOVING_HEAD)).filter(|length| *length > 0.0)?;
        let base = tip.polar(-length, course.heading(part));
        let head = arrowhead(base, tip, length, Ink::Text);
        // A node's name may reach to the rim, where every line has its arrowhead all the same.
        let is_at_rim = [self.course.from, self.course.to].iter().any(|end| end.distance(tip) <= HEAD);
        (is_at_rim || !canvas.hides_a_text(Rect::square(base.towards(tip, 0.5), length / 2.0)))
            .then_some(head)
    }

    /// How far a chip's centre rides behind the tip of the head, as a fraction of the line.
    fn lag(&self, chip: &Row) -> f64 {
        let length = self.course.from.distance(self.course.to).max(1.0);
        (self.to_front(self.rect(chip, 0.5), 0.5) + MOVING_HEAD + 1.0) / length
    }

    /// The distance from the centre of a chip at this fraction of the line to its edge, in the direction of travel.
    fn to_front(&self, chip: Rect, part: f64) -> f64 {
        let ahead = Segment::new(chip.centre, chip.centre.polar(chip.size.width, self.course.heading(part)));
        ahead.within(chip).map_or(0.0, Segment::length)
    }

    /// Draws the line in bold as far as the message has come, and dashed for the rest of its way.
    fn draw_line(&self, part: f64, canvas: &mut Canvas) {
        let course = self.course;
        let shaft = course.until(lines::shaft(course));
        canvas.underlay([
            shaft.mark().stroke(Stroke::dashed(Ink::Muted, 1.3)),
            course.until(part).mark().line_of(Ink::Text, BOLD),
        ]);
        canvas.underlay((!self.is_blocked).then(|| arrowhead(shaft.to, course.to, HEAD * 0.8, Ink::Muted)));
    }

    /// Draws an arrowhead in front of a chip that is held, or that waits for its head. Without one, the chip would seem to
    /// follow the arrow of the line that it is on.
    fn draw_pointer(&self, chip: &Row, part: f64, canvas: &mut Canvas) {
        match self.stand {
            Stand::Held => {
                let rect = self.rect(chip, part);
                let tip =
                    rect.centre.polar(self.to_front(rect, part) + HEAD + 2.0, self.course.heading(part));
                canvas.draw(arrowhead(rect.centre, tip, HEAD, Ink::Text));
            }
            // The head takes this pointer's place when it comes out from under the chip.
            Stand::Moving(flown) if flown - self.lag(chip) < part => {
                let pointer = self.head_on(self.track, (part + self.lag(chip)).min(1.0), canvas);
                canvas.underlay(pointer);
            }
            Stand::Absent | Stand::Moving(_) | Stand::Lost(..) => {}
        }
    }
}

/// What a message is, or what it carries if that is hashes or a batch of keys.
fn word(view: &View<'_>, message: &Message) -> String {
    if let Message::Merkle { comparison, .. } = message {
        hashes::carried(view, comparison)
    } else if keys_in(message) > 0 {
        view.count(keys_in(message), label::KEYS)
    } else {
        view.word(if message.kind() == Kind::Forward { "forward" } else { text::kind(message.kind()) })
    }
}

/// Marks a message as held back: with the word "held" beside its chip, or with a pause symbol if the word does not fit.
fn mark_as_held(view: &View<'_>, dial: &Dial, chip: Rect, canvas: &mut Canvas) {
    let label = Label::new(view.word("held"), Lettering::plain(dial.small - 0.5).halo(), Ink::Text);
    let placed = canvas.place(&label, |placer, size| {
        let right = (chip.size.width + size.width) / 2.0 + 4.0;
        let down = (chip.size.height + size.height) / 2.0 + 4.0;
        let places = [(right, 0.0), (-right, 0.0), (0.0, down), (0.0, -down)];
        placer.cheapest(places.map(|(x, y)| Rect::new(chip.centre.moved(x, y), size)), None, 2)
    });
    if placed.is_none() {
        canvas.underlay(bars(Point::new(chip.right() + 5.0, chip.centre.y)));
    }
}

/// The longest section of a line along which `is_free` holds, in fractions of the line from 0 to 1.
fn longest_free_section(is_free: impl Fn(f64) -> bool) -> Option<Range<f64>> {
    let part = |step: &u32| f64::from(*step) / f64::from(STEPS);
    let free: Vec<u32> = (0..=STEPS).filter(|step| is_free(part(step))).collect();
    let run = free.chunk_by(|one, next| one + 1 == *next).max_by_key(|run| run.len())?;
    Some(part(run.first()?)..part(run.last()?))
}
