//! A put or a get in the drawing of two quorums, and the line that says what its client does.

use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::chip::Chip;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::facts::small::LONGEST_NAME;
use crate::narration::{label, text};
use crate::{Size, View};
use ringside_core::{Level, NodeId, RequestId};
use ringside_sim::look::RIGHT_TO_LEFT;

const ACTION: Lettering = left(13.0).bold();
const VERDICT: Lettering = left(11.5);
const VALUE_SIZE: f64 = 12.0;
/// The space between the pieces of the line.
const GAP: f64 = 6.0;
/// The least space between a line and the edge of the drawing.
const MARGIN: f64 = 4.0;
/// The distance between the two lines of a client's text.
const LINE: f64 = 19.0;
/// A line that would have to shrink further is wrapped instead.
const LEAST_SCALE: f64 = 0.9;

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

/// The text that says what a client does. Its `object` is a key or a value, before which a long line breaks.
#[derive(Clone, Default)]
pub(super) struct Action {
    before: String,
    object: Option<Object>,
    after: String,
}

#[derive(Clone)]
enum Object {
    Plain(String),
    /// What a get has returned, which is drawn in a box.
    Returned(String),
}

/// The outcome of a successful write, such as `→ ok`; empty if `words` is empty.
pub(super) fn succeeded(words: &str) -> String {
    if words.is_empty() { String::new() } else { format!("→ {words}") }
}

impl Action {
    /// `label` has the placeholders for the client and the key.
    pub(super) fn on_key(view: &View<'_>, label: &'static str, client: &str, key: String) -> Self {
        Self::new(view, label, client, Object::Plain(key))
    }

    pub(super) fn puts(view: &View<'_>, client: &str, value: &str) -> Self {
        let value = text::value(view.trace(), value);
        Self::new(view, "{client} puts {value}", client, Object::Plain(value))
    }

    pub(super) fn gets(view: &View<'_>, client: &str, value: String) -> Self {
        Self::new(view, "{client} gets {value}", client, Object::Returned(value))
    }

    fn new(view: &View<'_>, label: &'static str, client: &str, object: Object) -> Self {
        /// A placeholder for the object, at which the text is split. An author's own wording may have it anywhere, or not at all.
        const SLOT: &str = "\u{fffc}";
        /// Ends the embedding that [`RIGHT_TO_LEFT`] begins.
        const END_OF_EMBEDDING: char = '\u{202c}';
        let words = view.say(label, &[&text::clipped(client, LONGEST_NAME), SLOT]);
        let Some((first, second)) = words.split_once(SLOT) else {
            return Self { before: words, ..Self::default() };
        };
        let [before, after] = if words.starts_with(RIGHT_TO_LEFT) && matches!(object, Object::Returned(_)) {
            [second.trim_end_matches(END_OF_EMBEDDING), first]
        } else {
            [first, second]
        };
        Self { before: before.to_owned(), object: Some(object), after: after.to_owned() }
    }
}

impl Request<'_> {
    pub(super) const fn ink(&self) -> Ink {
        if self.is_alarm { Ink::Alarm } else { Ink::Text }
    }

    /// The height of the second line that the client's text needs in a drawing of this width; 0 if one line suffices.
    pub(super) fn wrapped_height(&self, width: f64) -> f64 {
        let whole =
            self.draw_from_origin(&self.action, &self.verdict, &mut Canvas::new(Size::new(width, LINE)));
        if self.action.object.is_some() && whole * LEAST_SCALE > width - MARGIN * 2.0 { LINE } else { 0.0 }
    }

    /// Draws the client's text, with its first line centred on `at`.
    pub(super) fn draw_lines(&self, at: Point, canvas: &mut Canvas) {
        let down = self.wrapped_height(canvas.size().width);
        let rect = if down > 0.0 {
            let mut rest = self.action.clone();
            let first = Action { before: std::mem::take(&mut rest.before), ..Action::default() };
            self.draw_line(&first, "", at, canvas);
            self.draw_line(&rest, &self.verdict, at.moved(0.0, down), canvas)
        } else {
            self.draw_line(&self.action, &self.verdict, at, canvas)
        };
        canvas.pin(Pinned::Client(self.client.to_owned()), rect);
        if let Some(id) = self.id {
            canvas.pin(Pinned::Request(id), rect);
        }
    }

    /// Draws one line, and returns its bounds. It shrinks and shifts as far as necessary to stay on the canvas.
    fn draw_line(&self, action: &Action, verdict: &str, at: Point, canvas: &mut Canvas) -> Rect {
        let room = canvas.size().width;
        let mut line = canvas.part(canvas.size());
        let width = self.draw_from_origin(action, verdict, &mut line);
        let scale = ((room - MARGIN * 2.0) / width).min(1.0);
        let half = width * scale / 2.0;
        let middle = at.x.min(room - half - MARGIN).max(half + MARGIN);
        canvas.paste(line, scale, Point::new(middle - half, at.y));
        Rect::new(Point::new(middle, at.y), Size::new(width * scale, 16.0 * scale))
    }

    /// Draws a line from the origin to the right, and returns its width.
    fn draw_from_origin(
        &self,
        Action { before, object, after }: &Action,
        verdict: &str,
        canvas: &mut Canvas,
    ) -> f64 {
        let (before, value, after) = match object {
            Some(Object::Returned(value)) => (before.clone(), Some(value), after.trim()),
            Some(Object::Plain(words)) => (format!("{before}{words}{after}"), None, ""),
            None => (before.clone(), None, ""),
        };
        let before = before.trim();
        let at = |x: f64| Point::new(x, 0.0);
        let with_gap = |words: &str, lettering: Lettering| {
            if words.is_empty() { 0.0 } else { lettering.width(words) + GAP }
        };
        if value.is_none() && (!self.is_alarm || verdict.is_empty()) {
            // Text of one colour is drawn as a single mark, since the gap between two marks would depend on the font.
            let words = label::joined([before, verdict].map(str::to_owned), " ");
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
        canvas.text(at(x + indent), verdict, VERDICT, self.ink());
        x + with_gap(verdict, VERDICT)
    }
}
