//! The ring beside the history of a key: the versions that each node holds, and the current request for the key.

use super::history::card::Card;
use super::history::tree::Tree;
use crate::draw::canvas::{Canvas, Motion};
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Circle, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead};
use crate::draw::parts::{SMALLEST_TEXT, arrow};
use crate::facts::transit;
use crate::facts::writes::Write;
use crate::narration::{label, text, wording};
use crate::story::Scene;
use crate::story::detail::{Detail, Hidden};
use crate::views::common::chips::content_text;
use crate::views::common::clients::{self, Answered};
use crate::views::common::course::Course;
use crate::views::common::dial::Dial;
use crate::views::common::{node, reach};
use crate::{Size, View};
use ringside_core::{Key, NodeId, Time, Versions};
use ringside_sim::Op;
use std::rc::Rc;

/// A cluster with more nodes gets no ring.
const MOST_NODES: usize = 8;
/// The most characters of the key or of a value. With a longer one, the ring is left out.
const LONGEST_TEXT: usize = 12;
const VALUE_FONT_SIZE: f64 = 13.0;
/// The height of one value in the list beside a node.
const VALUE_LINE: f64 = 24.0;
const NOTE: Lettering = Lettering::plain(12.0);
const SMALLEST_RADIUS: f64 = 84.0;
/// The space above and below the ring for the nodes' circles and their labels.
const VERTICAL_MARGIN: f64 = 76.0;
/// How many directions from a node are tried for its values: up to a right angle on either side of the preferred one.
const DIRECTIONS: usize = 13;

pub(super) struct Replicas<'a> {
    view: &'a View<'a>,
    dial: Dial,
    hidden: Hidden,
}

/// The messages of the request that are in flight, each with the times at which it leaves and arrives.
#[derive(Debug)]
struct Flights(Vec<(Course, Time, Time)>);

impl<'a> Replicas<'a> {
    /// Lays out the ring in an area of size `room` at the left of the canvas; `None` if the nodes or their values would not
    /// fit.
    pub(super) fn of(scene: &'a Scene<'a>, key: &Key, tree: &Tree<'_>, room: Size) -> Option<Self> {
        let view = &scene.view;
        let words = tree.cards.iter().map(|card| card.value.as_str()).chain([key.as_str()]);
        let is_brief = words.map(text::cells).all(|letters| letters <= LONGEST_TEXT);
        let widest = tree
            .cards
            .iter()
            .map(|card| Chip::new(&card.value, VALUE_FONT_SIZE).size.width)
            .fold(64.0, f64::max);
        let radius = (room.width / 2.0 - widest - 26.0).min(room.height / 2.0 - VERTICAL_MARGIN);
        let fits = is_brief && view.setup().names.len() <= MOST_NODES && radius >= SMALLEST_RADIUS;
        let dial = || Dial::around(view, room, room.centre(), radius).without_further_tokens();
        fits.then(|| Self { view, dial: dial(), hidden: scene.presentation.hidden })
    }

    /// Draws the ring, and returns whether the versions of every node have found a place.
    pub(super) fn draw(&self, writes: &[Write<'_>], cards: &[Card], canvas: &mut Canvas) -> bool {
        let Self { view, dial, .. } = self;
        let key = &writes[0].op.key;
        let ring = Circle::new(dial.centre, dial.orbit);
        let mut part = canvas.part(dial.size);
        part.underlay([dial.plain_ring()]);
        reach::draw_walls(view, dial, &mut part);
        let owners = view.snapshot.owners(key);
        for (node, at, radius) in dial.discs() {
            let radius = if owners.contains(&node) { radius } else { node::small_radius(view, dial, node) };
            node::labelled_disc(
                view,
                node,
                Circle::new(at, radius),
                node::room_for_tag(dial, node),
                &mut part,
            );
        }
        let op = view.op().filter(|op| op.key == *key && view.shows(op));
        op.into_iter().for_each(|op| self.draw_request(op, &mut part));
        part.placer().take_band(ring.grown(-dial.disc * 0.3), 0.0);
        let placed: Vec<bool> =
            view.setup().nodes().map(|node| self.draw_copies(node, writes, cards, &mut part)).collect();
        canvas.paste(part, 1.0, Point::default());
        canvas.placer().take_band(ring, 0.0);
        canvas.leave_motion(Rc::new(self.flights(op)));
        !placed.contains(&false)
    }

    /// Draws the versions that a node holds beside it. A note below them says `hint`, or gives the vector if there is only one
    /// version. Returns whether the versions fit.
    fn draw_copies(&self, node: NodeId, writes: &[Write<'_>], cards: &[Card], canvas: &mut Canvas) -> bool {
        let has = |write: &Write<'_>| write.held_by.contains(&node) || write.hinted_by.contains(&node);
        let held: Vec<_> = writes.iter().zip(cards).filter(|(write, _)| has(write)).collect();
        let is_hint = |write: &Write<'_>| !write.held_by.contains(&node);
        let note = match held[..] {
            [] => return true,
            _ if held.iter().any(|(write, _)| is_hint(write)) => Some((self.view.word("hint"), NOTE)),
            [(write, only)] => Some((self.clock_at(node, write, only), NOTE.mono())),
            _ => None,
        };
        let chips = || held.iter().map(|(_, card)| Chip::new(&card.value, VALUE_FONT_SIZE));
        let width = chips().map(|chip| chip.size.width).fold(0.0, f64::max);
        let height = VALUE_LINE * held.len() as f64;
        let disc = Circle::new(self.dial.node(node), self.dial.disc + 6.0);
        let placer = canvas.placer();
        let find = |size| {
            placer.first_free(placer.around(disc, self.dial.label_direction(node), size).take(DIRECTIONS))
        };
        let noted = note.and_then(|(words, lettering)| {
            let size = Size::new(width.max(lettering.width(&words)), height + lettering.size + 4.0);
            let rect = find(size)?;
            let at = Point::new(rect.centre.x, rect.bottom() - lettering.size / 2.0 - 1.0);
            Some((rect, Some(Mark::text(at, words, lettering, Ink::Muted))))
        });
        let Some((rect, note)) = noted.or_else(|| Some((find(Size::new(width, height))?, None))) else {
            return false;
        };
        for (row, (chip, (write, _))) in (0..).zip(chips().zip(&held)) {
            let at = Point::new(rect.centre.x, rect.top() + VALUE_LINE * (f64::from(row) + 0.5));
            let finish =
                if is_hint(write) { Finish::Hatched } else { Finish::current(write.fate.is_current()) };
            let is_tombstone = write.op.kind == ringside_sim::trace::OpKind::Delete;
            // A tombstone's text uses a smaller, proportional font, which leaves space in its box for the cross.
            let word = Chip { lettering: Lettering::plain(VALUE_FONT_SIZE - 1.0), ..chip };
            canvas.draw_all(if is_tombstone { word.tombstone(at, finish) } else { chip.marks(at, finish) });
        }
        canvas.draw_all(note);
        true
    }

    /// The clock of a node's only version, as that node stores it. The version's card may also have entries that were truncated, or a
    /// plain vector that it shares on another node.
    fn clock_at(&self, node: NodeId, write: &Write<'_>, card: &Card) -> String {
        let now = self.view.snapshot;
        let has_own_vector = now.config.versions == Versions::Plain && !self.hidden.has(Detail::Vectors);
        match now.nodes[node.index()].store.get(&write.op.key).filter(|_| has_own_vector) {
            Some(copy) => wording::vector(self.view, copy.clock()),
            None => card.vector.clone().without_forgotten().text(),
        }
    }

    /// Draws the client, its request and the answer inside the ring, with an arrow between the client and its coordinator.
    fn draw_request(&self, op: &Op, canvas: &mut Canvas) {
        let Self { view, dial, .. } = self;
        let width = dial.orbit * 1.2;
        let line = |row: f64| dial.centre.moved(0.0, row * 20.0);
        let mut write = |words: String, lettering: Lettering, ink, at| {
            let label = Label::new(words, lettering.halo(), ink).down_to(SMALLEST_TEXT);
            canvas.draw_all(label.whole_within(width).map(|text| text.at(at)));
        };
        write(label::client(view, &op.client), Lettering::plain(15.0).bold(), Ink::Text, line(-0.9));
        write(
            clients::asked(view, op, LONGEST_TEXT),
            Lettering::plain(VALUE_FONT_SIZE).mono(),
            Ink::Text,
            line(0.0),
        );
        let answer = Answered::of(view, op, LONGEST_TEXT);
        let found =
            op.end_by(view.position).and_then(|end| end.returned.as_ref()).filter(|_| !op.kind.is_write());
        let values: Vec<String> = found
            .iter()
            .flat_map(|found| found.versions())
            .map(|it| content_text(view, &it.content))
            .collect();
        let chips: Vec<Chip<'_>> = values.iter().map(|value| Chip::new(value, VALUE_FONT_SIZE)).collect();
        let whole = chips.iter().map(|chip| chip.size.width + 4.0).sum::<f64>() - 4.0;
        let has_chips =
            found.is_some_and(|found| found.values().count() == chips.len().max(1)) && whole <= width;
        match &answer {
            Some(answer) if answer.flaw.is_some() || !op.kind.is_write() && !has_chips => {
                write(answer.whole(view), Lettering::plain(VALUE_FONT_SIZE).bold(), answer.ink(), line(1.1));
            }
            _ if let Some(context) = self.context(op) => write(context, NOTE.bold(), Ink::Text, line(0.95)),
            _ => {
                let mut left = line(1.1).moved(-whole / 2.0, 0.0);
                for chip in chips {
                    canvas.draw_all(chip.marks(left.moved(chip.size.width / 2.0, 0.0), Finish::Filled));
                    left.x += chip.size.width + 4.0;
                }
            }
        }
        let way = Segment::new(dial.centre, dial.node(op.via));
        let ends = [way.along(dial.orbit * 0.48), way.along(dial.orbit - dial.disc - 5.0)];
        let [from, to] = if found.is_some() { [ends[1], ends[0]] } else { ends };
        canvas.underlay(arrow(from, to, Ink::Text));
    }

    /// The label for the version vector that a write carries as its context, such as `with [A:1]`. `None` if the context is
    /// empty or hidden, or under last-write-wins.
    fn context(&self, write: &Op) -> Option<String> {
        let view = self.view;
        let has_clocks = view.snapshot.config.versions != Versions::LastWriteWins;
        let is_shown = !self.hidden.has(Detail::Vectors) && view.has_word_like("with {clock}", "put {value}");
        let clock = write.carried.as_ref()?.vector();
        (has_clocks && is_shown && !clock.is_empty())
            .then(|| view.say("with {clock}", &[&wording::vector(view, clock)]))
    }

    fn flights(&self, op: Option<&Op>) -> Flights {
        let view = self.view;
        let sent = op.iter().flat_map(|op| &op.sent).filter(|id| view.snapshot.under_way.contains(id));
        let flight = |id: &ringside_sim::MessageId| {
            let message = view.trace().message(*id);
            let way = message.way(view.position)?;
            Some((
                Course::on(&self.dial, message.envelope.from, message.envelope.to, None),
                way.from,
                way.due,
            ))
        };
        Flights(sent.filter_map(flight).collect())
    }
}

impl Motion for Flights {
    fn draw(&self, now: Time, canvas: &mut Canvas) {
        for (course, from, due) in &self.0 {
            let covered = course.until(transit::part(*from, *due, now).max(0.05));
            let head = arrowhead(covered.control, covered.to, 9.0, Ink::Muted);
            canvas.underlay([covered.mark().line_of(Ink::Muted, 1.5), head]);
        }
    }
}
