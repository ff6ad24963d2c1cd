//! Replicas in a row, with one frame around the write quorum and one around the read quorum. Below each replica, a chip (a
//! small box) shows the value that it holds.

use super::picture::{Discs, Quorums, Replica};
use super::request::Request;
use crate::Size;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Lettering, Point, Stroke};
use crate::draw::needs::Part;
use crate::draw::parts::SMALLEST_TEXT;
use crate::draw::parts::{arrow, wrapped};
use crate::narration::label;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use std::ops::Range;

/// The font size of a replica's value, unless the value must shrink to fit.
pub(super) const CHIP_SIZE: f64 = 11.0;
/// The smallest distance between replicas at which their values and notes are written out. Closer replicas get only a dot.
const LEAST_PITCH_FOR_TEXT: f64 = 46.0;
/// The distances from the centre of a replica's circle down to its two lines of notes.
const NOTE_OFFSETS: [f64; 2] = [58.0, 73.0];
/// The space between an arrow and a frame.
const ARROW_GAP: f64 = 3.0;
/// The space between a frame's side and its label.
const LABEL_INDENT: f64 = 6.0;

/// The vertical layout of the row of replicas. Positions are y coordinates from the row's top.
pub(super) struct Heights {
    pub(super) whole: f64,
    /// The position of the writer's line.
    put: f64,
    /// The upper and lower edges of the write quorum's frame.
    written: Range<f64>,
    /// The upper and lower edges of the read quorum's frame.
    read: Range<f64>,
    /// The position of the centres of the replicas' circles.
    discs: f64,
    largest_radius: f64,
    /// The distance from the centre of a replica's circle down to its value.
    chip: f64,
    /// The position of the reader's line.
    get: f64,
    has_notes: bool,
}

impl Heights {
    pub(super) const FULL: Self = Self {
        whole: 276.0,
        put: 18.0,
        written: 54.0..194.0,
        read: 80.0..220.0,
        discs: 110.0,
        largest_radius: 23.0,
        chip: 38.0,
        get: 258.0,
        has_notes: true,
    };
    /// The compact layout without notes, as for one side of a comparison on a phone.
    pub(super) const LOW: Self = Self {
        whole: 146.0,
        put: 8.0,
        written: 27.0..96.0,
        read: 46.0..115.0,
        discs: 60.0,
        largest_radius: 11.0,
        chip: 23.0,
        get: 135.0,
        has_notes: false,
    };

    /// The distance of a frame's label from the frame's top or bottom edge. The two frames are offset vertically, and each
    /// label is centred in the strip where its frame sticks out.
    const fn inset(&self) -> f64 {
        (self.read.start - self.written.start) / 2.0
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Quorum {
    Written,
    Read,
}

/// How far a chip may reach beyond its column, rather than cut its value.
const MOST_OVERHANG: f64 = 36.0;

pub(super) struct Row<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) quorums: &'a Quorums<'a>,
    pub(super) heights: &'a Heights,
    pub(super) width: f64,
    /// The horizontal distance between adjacent replicas.
    pub(super) pitch: f64,
    /// The smallest font size that is legible once the drawing is scaled.
    pub(super) smallest_text: f64,
    pub(super) chip_size: f64,
}

/// A line of text below a replica's value.
#[derive(Clone)]
struct Note {
    words: String,
    lettering: Lettering,
    ink: Ink,
    pinned: Option<Pinned>,
}

impl Row<'_> {
    pub(super) fn draw(&self, canvas: &mut Canvas) {
        if let Some(put) = &self.quorums.put {
            self.request(put, Quorum::Written, canvas);
        }
        if let Some(get) = &self.quorums.get {
            self.request(get, Quorum::Read, canvas);
        }
        for (column, replica) in self.quorums.replicas.iter().enumerate() {
            let at = Point::new(self.left_of(column) + self.pitch / 2.0, self.heights.discs);
            self.replica(replica, at, self.chip_room(column), canvas);
        }
    }

    fn left_of(&self, column: usize) -> f64 {
        (self.width - self.pitch * self.quorums.replicas.len() as f64) / 2.0 + self.pitch * column as f64
    }

    /// The room for the chips in a column. They also use what their neighbours leave free, if that makes them whole.
    fn chip_room(&self, column: usize) -> Rect {
        let whole = |replica: &Replica| replica.chips.whole_row(self.view, self.chip_size).width();
        let spare = |neighbour: Option<usize>| match neighbour.and_then(|at| self.quorums.replicas.get(at)) {
            Some(replica) => (self.pitch - whole(replica)) / 2.0 - 2.0,
            None => self.left_of(0),
        };
        let [left, right] =
            [column.checked_sub(1), Some(column + 1)].map(|it| spare(it).clamp(0.0, MOST_OVERHANG));
        let centre =
            Point::new(self.left_of(column) + self.pitch / 2.0, self.heights.discs + self.heights.chip);
        let own = Rect::new(centre, Size::new(self.pitch - 4.0, 0.0));
        let wider = Rect::between(own.corner().moved(-left, 0.0), Point::new(own.right() + right, centre.y));
        if whole(&self.quorums.replicas[column]) <= wider.size.width { wider } else { own }
    }

    /// The frame around a request's quorum; `None` if no response has counted towards the quorum.
    fn frame(&self, request: &Request<'_>, quorum: Quorum) -> Option<Rect> {
        let first = self.quorums.replicas.iter().position(|replica| request.nodes.contains(&replica.node))?;
        let edges = match quorum {
            Quorum::Written => &self.heights.written,
            Quorum::Read => &self.heights.read,
        };
        let columns = Rect::between(
            Point::new(self.left_of(first), edges.start),
            Point::new(self.left_of(first + request.nodes.len()), edges.end),
        );
        Some(columns.padded(-(self.pitch * 0.05).min(5.0), 0.0))
    }

    /// Draws a quorum's frame, its client, and the arrow between them.
    fn request(&self, request: &Request<'_>, quorum: Quorum, canvas: &mut Canvas) {
        let client = match quorum {
            Quorum::Written => self.heights.put,
            Quorum::Read => self.heights.get,
        };
        // A second line goes away from the replicas.
        let first_line =
            if quorum == Quorum::Written { client - request.wrapped_height(self.width) } else { client };
        let Some(frame) = self.frame(request, quorum) else {
            return request.draw_lines(Point::new(self.width / 2.0, first_line), canvas);
        };
        // The fills are translucent, so the overlap of the quorums is darker.
        canvas.draw(frame.plaque().fill(Ink::Text).faded(0.06));
        canvas.draw(frame.plaque().stroke(Stroke {
            ink: Ink::Text,
            width: 1.6,
            dashed: quorum == Quorum::Read,
        }));
        self.frame_label(request, quorum, frame, canvas);

        let at = |y: f64| Point::new(frame.centre.x, y);
        let inset = self.heights.inset();
        canvas.draw_all(match quorum {
            Quorum::Written => {
                arrow(at(client + inset - ARROW_GAP), at(frame.top() - ARROW_GAP), request.ink())
            }
            Quorum::Read => arrow(at(frame.bottom() + ARROW_GAP), at(client - inset), request.ink()),
        });
        request.draw_lines(at(first_line), canvas);
    }

    /// Labels a quorum's frame in the corner that the other frame does not cover: top left for the write, and bottom right for
    /// the read.
    fn frame_label(&self, request: &Request<'_>, quorum: Quorum, frame: Rect, canvas: &mut Canvas) {
        let level = label::level(self.view, request.level);
        let label = |whole: &'static str, letter: &str, anchor: Anchor| {
            let lettering = Lettering::plain(11.0).bold().anchor(anchor);
            Label::new(self.view.say(whole, &[&level]), lettering, Ink::Text)
                .or(format!("{letter} = {level}"))
                .or(letter)
        };
        let corners = frame.padded(-LABEL_INDENT, -self.heights.inset());
        let (label, at) = match quorum {
            Quorum::Written => (label("written: W = {w}", "W", Anchor::Start), corners.corner()),
            Quorum::Read => {
                (label("read: R = {r}", "R", Anchor::End), Point::new(corners.right(), corners.bottom()))
            }
        };
        canvas.draw_all(label.whole_within(frame.size.width - 8.0).map(|text| text.at(at)));
    }

    fn replica(&self, replica: &Replica, at: Point, room: Rect, canvas: &mut Canvas) {
        // In a row that is scaled down, a name keeps the smallest legible size.
        let scale = (self.smallest_text / SMALLEST_TEXT).max(1.0);
        let radius = (self.pitch * 0.38).min(self.heights.largest_radius);
        let circle = Circle::new(Point::default(), (radius / scale).max(radius.min(LETTERED)));
        let width = (self.pitch - 1.0) / scale;
        let mut disc = canvas.part(canvas.size());
        match self.quorums.discs {
            Discs::AllUp => node::running_disc(self.view, replica.node, circle, width, &mut disc),
            Discs::AsInTheRun => node::labelled_disc(self.view, replica.node, circle, width, &mut disc),
        }
        canvas.paste(disc, scale, at);
        let below = at.moved(0.0, self.heights.chip);
        let has_texts = self.pitch >= LEAST_PITCH_FOR_TEXT;
        let chips = replica.chips.allowed_row(self.view, self.chip_size, room.size.width, canvas.is_whole());
        let chips = chips.filter(|_| has_texts).unwrap_or_else(|| {
            canvas.need_below(Part::Values);
            replica.chips.dot(self.view)
        });
        let below =
            Rect::new(below, Size::new(chips.width.min(room.size.width), 0.0)).kept_within(room).centre;
        canvas.draw_all(chips.at(below));
        if !self.heights.has_notes || !has_texts {
            return;
        }
        for (down, note) in NOTE_OFFSETS.into_iter().zip(self.notes(replica)) {
            let label = Label::new(note.words, note.lettering, note.ink).down_to(self.smallest_text);
            let rect = canvas.label(&label, at.moved(0.0, down), self.note_width());
            if let Some(pinned) = note.pinned {
                canvas.pin(pinned, rect);
            }
        }
    }

    fn note_width(&self) -> f64 {
        self.pitch - 2.0
    }

    fn notes(&self, replica: &Replica) -> Vec<Note> {
        let lettering = Lettering::plain((self.pitch / 5.0).clamp(10.0, 11.0).max(self.smallest_text));
        let plain = |words: &str| Note { words: words.to_owned(), lettering, ink: Ink::Muted, pinned: None };
        let mut notes = Vec::new();
        if let Some(datacenter) = self.view.setup().centre(replica.node) {
            notes.push(Note { pinned: Some(Pinned::Datacenter(datacenter.to_owned())), ..plain(datacenter) });
        }
        notes.extend(replica.notes.iter().map(|words| plain(words)));
        if replica.is_in_both {
            notes.push(Note {
                lettering: lettering.bold(),
                ink: Ink::Text,
                ..plain(&self.view.word("in both"))
            });
        }
        notes.retain(|note| !note.words.is_empty());
        // Only two notes fit, so the first ones are dropped: the datacenter matters least.
        notes.drain(..notes.len().saturating_sub(NOTE_OFFSETS.len()));
        // The datacenter is also dropped if the other note needs both lines.
        if let [Note { pinned: Some(Pinned::Datacenter(_)), .. }, other] = &notes[..]
            && Lettering::plain(self.smallest_text).width(&other.words) > self.note_width()
        {
            notes.remove(0);
        }
        if let [only] = &notes[..]
            && let [first, second] = &wrapped(&only.words, only.lettering, self.note_width())[..]
        {
            return [first, second].map(|line| Note { words: line.clone(), ..only.clone() }).to_vec();
        }
        notes
    }
}
