//! A put or a get in the drawing of two quorums, and the line that says what its client does.

use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::chip::Chip;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::narration::{label, shorten, text};
use crate::{Size, View};
use ringside_core::{Level, NodeId, RequestId};
use ringside_sim::look::RIGHT_TO_LEFT;

const ACTION: Lettering = left(13.0).bold();
const VERDICT: Lettering = left(11.5);
const VALUE_SIZE: f64 = 12.0;
/// The space between the pieces of the line.
const GAP: f64 = 6.0;
/// The most characters of a client's name.
const LONGEST_NAME: usize = 18;

/// A put or a get, with its quorum.
pub(super) struct Request<'a> {
    pub(super) nodes: Vec<NodeId>,
    pub(super) level: Level,
    pub(super) action: Action,
    /// The request's outcome, such as `→ ok` or `✕ stale`.
    pub(super) verdict: String,
    pub(super) is_alarm: bool,
    pub(super) client: &'a str,
    /// The request's ID in the run; `None` for a hypothetical request.
    pub(super) id: Option<RequestId>,
}

/// The text that says what a client does. For a get, the returned `value` is drawn in a box between `before` and `after`.
pub(super) struct Action {
    before: String,
    value: Option<String>,
    after: String,
}

/// How many characters of a value fit into the client's line in a drawing of this size.
pub(super) fn value_characters(room: Size) -> usize {
    (((room.width - 130.0) / 7.6) as usize).clamp(18, text::LONGEST)
}

/// The outcome of a successful write, such as `→ ok`; empty if `words` is empty.
pub(super) fn succeeded(words: &str) -> String {
    if words.is_empty() { String::new() } else { format!("→ {words}") }
}

impl Action {
    pub(super) fn of_words(words: &str) -> Self {
        Self { before: words.trim().to_owned(), value: None, after: String::new() }
    }

    pub(super) fn puts(view: &View<'_>, client: &str, value: &str, room: Size) -> Self {
        let value = text::visible(&shorten::value(view.trace(), value, value_characters(room)));
        Self::of_words(&view.say("{client} puts {value}", &[&text::clipped(client, LONGEST_NAME), &value]))
    }

    pub(super) fn gets(view: &View<'_>, client: &str, value: String) -> Self {
        /// A placeholder for the value, at which the text is split. An author's own wording may have the value anywhere, or not
        /// at all.
        const SLOT: &str = "\u{fffc}";
        /// Ends the embedding that [`RIGHT_TO_LEFT`] begins.
        const END_OF_EMBEDDING: char = '\u{202c}';
        let words = view.say("{client} gets {value}", &[&text::clipped(client, LONGEST_NAME), SLOT]);
        let Some((first, second)) = words.split_once(SLOT) else { return Self::of_words(&words) };
        let [before, after] = if words.starts_with(RIGHT_TO_LEFT) {
            [second.trim_end_matches(END_OF_EMBEDDING), first]
        } else {
            [first, second]
        };
        Self { before: before.trim().to_owned(), value: Some(value), after: after.trim().to_owned() }
    }
}

impl Request<'_> {
    pub(super) const fn ink(&self) -> Ink {
        if self.is_alarm { Ink::Alarm } else { Ink::Text }
    }

    /// Draws the client's line of text, centred on `at`. The line shrinks and shifts as far as necessary to stay on the canvas.
    pub(super) fn draw_line(&self, at: Point, canvas: &mut Canvas) {
        const MARGIN: f64 = 4.0;
        let room = canvas.size().width;
        let mut line = canvas.part(canvas.size());
        let width = self.draw_from_origin(&mut line);
        let rect = Rect::new(Point::new(width / 2.0, 0.0), Size::new(width, 16.0));
        line.pin(Pinned::Client(self.client.to_owned()), rect);
        if let Some(id) = self.id {
            line.pin(Pinned::Request(id), rect);
        }
        let scale = ((room - MARGIN * 2.0) / width).min(1.0);
        let half = width * scale / 2.0;
        let middle = at.x.min(room - half - MARGIN).max(half + MARGIN);
        canvas.paste(line, scale, Point::new(middle - half, at.y));
    }

    /// Draws the line from the origin to the right, and returns its width.
    fn draw_from_origin(&self, canvas: &mut Canvas) -> f64 {
        let Action { before, value, after } = &self.action;
        let at = |x: f64| Point::new(x, 0.0);
        let with_gap = |words: &str, lettering: Lettering| {
            if words.is_empty() { 0.0 } else { lettering.width(words) + GAP }
        };
        if value.is_none() && (!self.is_alarm || self.verdict.is_empty()) {
            // Text of one colour is drawn as a single mark, since the gap between two marks would depend on the font.
            let words = label::joined([before.clone(), self.verdict.clone()], " ");
            let width = with_gap(&words, ACTION);
            canvas.text(at(width / 2.0), words, ACTION.anchor(Anchor::Middle), Ink::Text);
            return width;
        }
        let mut x = with_gap(before, ACTION);
        canvas.text(at(x - GAP), before, ACTION.anchor(Anchor::End), Ink::Text);
        // If there is a box with a value, the text after that box is indented by a gap.
        let mut indent = 0.0;
        if let Some(value) = value {
            let chip = Chip::new(value, VALUE_SIZE);
            let rect = Rect::new(at(x + chip.size.width / 2.0), chip.size);
            canvas.draw(rect.plaque().fill(self.ink()));
            canvas.text(rect.centre, value, chip.lettering, Ink::Ground);
            x = rect.right();
            indent = GAP;
        }
        canvas.text(at(x + indent), after, ACTION, Ink::Text);
        x += with_gap(after, ACTION);
        canvas.text(at(x + indent), &self.verdict, VERDICT, self.ink());
        x + with_gap(&self.verdict, VERDICT)
    }
}
