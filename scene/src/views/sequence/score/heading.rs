//! The lines above a row of a score: what has happened since the row before, and the texts that its arrows have no room for.

use super::fold::Fold;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::wrapped;
use crate::facts::delivery::{counts, was_lost};
use crate::narration::{label, text};
use crate::views::below::entries::{self, FONT};
use crate::views::common::chips::Chips;
use crate::views::common::row::Row;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::changes::Change;
use crate::views::sequence::episodes::Party;
use crate::{Size, View};
use ringside_core::{Kind, NodeId, Span};
use ringside_sim::Act;
use std::ops::Range;

/// The space to the left and to the right of the lines.
const MARGIN: f64 = 6.0;
/// The space between the pieces of a line.
const GAP: f64 = 6.0;
const LINE: f64 = 19.0;
const NOTE: Lettering = Lettering::plain(FONT - 0.5);
/// A shorter time between two rows is not worth a mention.
const LEAST_PAUSE: Span = Span::from_millis(1_000);

pub(super) struct Heading {
    width: f64,
    /// Each paragraph begins a new line.
    paragraphs: Vec<Vec<Piece>>,
    /// A phrase for the messages that the row leaves out.
    pub(super) omitted: Option<String>,
}

/// A part of a line, with the trace position from which it is drawn.
struct Piece {
    row: Row,
    from: u64,
    /// Whether the piece is in English whatever the author's words, so that a bare figure omits it.
    is_comment: bool,
}

impl Heading {
    /// A heading that lists the steps at these trace positions, except those that the lanes of a row from `start` on show.
    pub(super) fn of_steps(view: &View<'_>, within: Range<u64>, start: u64, width: f64) -> Self {
        let mut steps: Vec<(u64, String)> = Vec::new();
        for (position, event) in view.trace().acts().filter(|(position, _)| within.contains(position)) {
            let Some(act) = event.act() else { continue };
            let words = step(view, act, position > start)
                .filter(|words| steps.last().is_none_or(|(_, last)| last != words));
            steps.extend(words.map(|words| (position, words)));
        }
        let count = steps.len();
        let piece = |(index, (from, words)): (usize, (u64, String))| {
            let words = if index + 1 < count { words + "," } else { words };
            Piece { row: Row::text(words, NOTE, Ink::Muted), from, is_comment: true }
        };
        Self { width, paragraphs: vec![steps.into_iter().enumerate().map(piece).collect()], omitted: None }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.paragraphs.iter().all(Vec::is_empty)
    }

    /// Leaves out the steps, which a bare figure does not name. The pauses around them then become one.
    pub(super) fn remove_comments(&mut self) {
        self.paragraphs[0].retain(|piece| !piece.is_comment);
    }

    /// Adds each long pause between two trace positions. It begins a line, with the steps that follow it.
    pub(super) fn add_pauses(&mut self, view: &View<'_>, before: u64, start: u64) {
        let mut steps = std::mem::take(&mut self.paragraphs[0]).into_iter();
        let mut since = before;
        loop {
            let step = steps.next();
            let until = step.as_ref().map_or(start, |step| step.from.min(start));
            let pause = view.trace().time_of(until).since(view.trace().time_of(since));
            if pause >= LEAST_PAUSE {
                let row =
                    Row::text(view.say("{time} later", &[&text::roughly(pause)]), NOTE.bold(), Ink::Muted);
                self.paragraphs.push(vec![Piece { row, from: since, is_comment: false }]);
            }
            let Some(step) = step else { return };
            self.paragraphs.last_mut().expect("a heading has a paragraph").push(step);
            since = until;
        }
    }

    pub(super) fn add_change(&mut self, change: Option<Change>) {
        let Some(Change { tick, lines }) = change else { return };
        let piece = |line| Piece {
            row: Row::text(line, NOTE.bold(), Ink::Text),
            from: tick.position(),
            is_comment: false,
        };
        let last = self.paragraphs.len() - 1;
        self.paragraphs[last].extend(lines.into_iter().map(piece));
    }

    /// Adds what `fold` has taken from a row. `whole` has its arrows before that, of which `kept` are left.
    pub(super) fn add_folded(&mut self, view: &View<'_>, fold: Fold, whole: &[Arrow<'_>], kept: usize) {
        let room = self.width - MARGIN * 2.0;
        let pieces = |rows: Vec<Row>, from: u64| {
            rows.into_iter().map(move |row| Piece { row, from, is_comment: false })
        };
        let requests: Vec<_> =
            whole.iter().filter(|it| matches!(it.role, Role::Request)).filter_map(|it| it.op(view)).collect();
        for op in requests.iter().filter(|_| fold >= Fold::Requests) {
            let client = (requests.len() > 1)
                .then(|| Row::text(label::client(view, &op.client), NOTE.bold(), Ink::Text));
            let asked =
                client.into_iter().chain(entries::asked(view, op, NOTE.mono().bold(), room)).collect();
            let mut line: Vec<Piece> = pieces(asked, op.start_at).collect();
            let has_chips = |arrow: &Arrow<'_>| {
                matches!(arrow.role, Role::Answer(of) if of == *op) && arrow.label.has_chips()
            };
            if let Some(end) =
                op.end.as_ref().filter(|_| fold >= Fold::Answers && whole.iter().any(has_chips))
            {
                line.extend(pieces(
                    entries::answer(&View { position: end.position, ..*view }, op),
                    end.position,
                ));
            }
            self.paragraphs.push(line);
        }
        if fold >= Fold::Values && whole.iter().any(is_reply) {
            self.paragraphs.extend(whole.iter().filter_map(|arrow| reply(view, arrow, whole)));
        }
        let messages = whole.iter().filter(|arrow| matches!(arrow.role, Role::Message(_))).count();
        self.omitted = match fold {
            Fold::Messages if kept < whole.len() => Some(text::counted(messages, "message")),
            Fold::Acks | Fold::Values | Fold::Messages if kept < whole.len() => {
                Some(text::counted(whole.len() - kept, "ack"))
            }
            Fold::None
            | Fold::Requests
            | Fold::Answers
            | Fold::Copies
            | Fold::Acks
            | Fold::Values
            | Fold::Messages => None,
        };
        let from = whole.first().map_or(0, |first| first.start.position());
        let lines =
            self.omitted.iter().flat_map(|omitted| wrapped(&format!("Not shown: {omitted}"), NOTE, room));
        self.paragraphs.push(
            lines
                .map(|line| Piece { row: Row::text(line, NOTE, Ink::Muted), from, is_comment: true })
                .collect(),
        );
    }

    /// Leaves out what comes after a trace position.
    pub(super) fn until(mut self, position: u64) -> Self {
        self.paragraphs.iter_mut().for_each(|pieces| pieces.retain(|piece| piece.from <= position));
        self
    }

    /// Each piece with its line and its left edge.
    fn placed(&self) -> Vec<(u32, f64, &Piece)> {
        let mut placed = Vec::new();
        let mut lines = 0;
        for paragraph in &self.paragraphs {
            let mut left = f64::INFINITY;
            for piece in paragraph.iter().filter(|piece| piece.row.width > 0.0) {
                if left + piece.row.width > self.width - MARGIN {
                    lines += 1;
                    left = MARGIN;
                }
                placed.push((lines - 1, left, piece));
                left += piece.row.width + GAP;
            }
        }
        placed
    }

    pub(super) fn height(&self) -> f64 {
        self.placed().last().map_or(0.0, |(line, ..)| f64::from(line + 1) * LINE + 2.0)
    }

    /// Draws what has happened so far, and keeps the labels of the rows away from the rest.
    pub(super) fn draw(&self, view: &View<'_>, corner: Point, canvas: &mut Canvas) {
        for (line, left, Piece { row, from, is_comment }) in self.placed() {
            let start = corner.moved(left, LINE * (f64::from(line) + 0.5) + 2.0);
            canvas
                .placer()
                .take(Rect::new(start.moved(row.width / 2.0, 0.0), Size::new(row.width, row.height)));
            if *from <= view.position && !(*is_comment && canvas.is_bare()) {
                canvas.draw_all(row.clone().starting_at(start));
            }
        }
    }
}

/// The line for one of a get's replies, which says so if the reply did not count. `None` for any other of the `row`'s arrows.
fn reply(view: &View<'_>, arrow: &Arrow<'_>, row: &[Arrow<'_>]) -> Option<Vec<Piece>> {
    let Party::Node(node) = arrow.from else { return None };
    let chip = |(value, is_current): &(String, bool)| {
        Chips::of_value(value.clone(), *is_current).whole_row(view, NOTE.size)
    };
    let chips = if is_reply(arrow) {
        arrow.label.values.versions.iter().map(chip).collect()
    } else {
        // The coordinator's own copy has a label only if it is stale, but a quorum would seem incomplete without it.
        let has_label = row.iter().any(|other| other.thing == arrow.thing && is_reply(other));
        let own =
            arrow.op(view)?.own.as_ref().filter(|_| matches!(arrow.role, Role::Counted) && !has_label)?;
        Chips::of(view, own, own).pieces(view, NOTE.size)
    };
    let sent = arrow.start.position();
    let name = Row::text(format!("{}:", view.name(node)), NOTE, Ink::Muted);
    let mut line: Vec<Piece> =
        [name].into_iter().chain(chips).map(|row| Piece { row, from: sent, is_comment: false }).collect();
    if let Role::Message(message) = arrow.role
        && !counts(view.trace(), message)
        && let Some(end) =
            message.envelope.message.request().and_then(|get| view.trace().op(get)?.end.as_ref())
    {
        let is_late = message.fate.is_none_or(|fate| fate.position > end.position);
        let row = Row::text(view.word(if is_late { "late" } else { "does not count" }), NOTE, Ink::Muted);
        line.push(Piece { row, from: sent.max(end.position), is_comment: false });
    }
    Some(line)
}

/// Whether an arrow shows what a replica has replied to a get, or what the coordinator's own copy is.
fn is_reply(arrow: &Arrow<'_>) -> bool {
    arrow.label.has_chips()
        && match arrow.role {
            Role::Message(message) => {
                message.envelope.message.kind() == Kind::ReadReply && !was_lost(message)
            }
            Role::Local => true,
            Role::Request | Role::Answer(_) | Role::Counted => false,
        }
}

/// A step in a few words, such as `restart C`; `None` if the lanes show it, or another line of the heading does.
#[expect(clippy::wildcard_enum_match_arm, reason = "the name says enough about every other step")]
fn step(view: &View<'_>, act: &Act, is_within_row: bool) -> Option<String> {
    let of_node = |node: &NodeId| format!("{} {}", act.name(), view.name(*node));
    Some(match act {
        Act::Operation(_) | Act::Note | Act::Set(_) | Act::Repair(_) => return None,
        Act::Crash(_) | Act::Pause(_) | Act::Partition(_) | Act::Slow { .. } | Act::Drop { .. } => {
            return None;
        }
        Act::Restart(_) | Act::RestartOld(_) | Act::Wipe(_) | Act::Resume(_) | Act::Heal if is_within_row => {
            return None;
        }
        Act::Restart(node)
        | Act::RestartOld(node)
        | Act::Wipe(node)
        | Act::Resume(node)
        | Act::Join(node)
        | Act::Leave(node)
        | Act::Remove(node)
        | Act::Skew { node, .. }
        | Act::Drift { node, .. }
        | Act::Replace { dead: node, .. } => of_node(node),
        Act::Link(_) => "change links".to_owned(),
        Act::Hold(_) | Act::Release(_) | Act::Duplicate { .. } => {
            format!("{} messages", act.name())
        }
        _ => act.name().to_owned(),
    })
}
