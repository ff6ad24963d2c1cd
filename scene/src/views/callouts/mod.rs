//! An author's callouts: boxes in the free space of any view, each with a line to its subject.
//!
//! A view pins whatever a callout could point at to its canvas. The callouts are placed from those pins, and from the space that
//! the canvas has collected.

mod placing;

pub(super) use placing::{Placed, place, subjects};

use crate::draw::canvas::Pinned;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::narration::markdown::Styled;
use crate::story::Scene;
use crate::{Size, View};
use ringside_core::Time;
use ringside_sim::Op;
use ringside_sim::look::{Callout, Side, Target};
use ringside_sim::scenario::When;

/// The distance between lines of text, as a multiple of its size.
const LINE: f64 = 1.28;
/// The space between a text and its box: at the sides, and above and below.
const PADDING: Size = Size::new(7.0, 4.5);
/// The width of a box's outline, and of its leader.
const OUTLINE: f64 = 1.1;
/// The widths at which a text may be wrapped, as multiples of its size, the preferred one first.
const WIDTHS: [f64; 5] = [14.0, 10.0, USUAL_WIDTH, 6.5, 34.0];
/// The width that is always tried, even if it breaks a text badly.
const USUAL_WIDTH: f64 = 21.0;
/// The space around a box, when the room for all boxes is estimated.
const GAP: f64 = 14.0;
/// The largest share of a picture's height that is kept free for callouts.
const MOST: f64 = 0.4;

/// Whether a callout with this target points at something.
fn points_at(view: &View<'_>, target: &Target, what: &Pinned) -> bool {
    match (what, target) {
        (Pinned::Node(node), Target::Node(name)) => view.name(*node) == name,
        (Pinned::Token(at), Target::Token(whole)) => {
            view.recording.file().ring_options().to_ring(*whole) == *at
        }
        (Pinned::Key(key), Target::Key(named)) => key == named,
        (Pinned::Request(request), Target::Op(id)) => {
            view.trace().op(*request).is_some_and(|op| op.id == *id)
        }
        (Pinned::Client(one), Target::Client(name)) | (Pinned::Datacenter(one), Target::Datacenter(name)) => {
            one == name
        }
        _ => false,
    }
}

fn all<'a>(view: &View<'a>) -> &'a [Callout] {
    &view.recording.file().look().callouts
}

/// Whether a callout that is due points at a request.
pub(super) fn is_about(view: &View<'_>, op: &Op) -> bool {
    due(view).iter().any(|(_, callout)| matches!(&callout.target, Target::Op(id) if *id == op.id))
}

/// The time of a moment, once it has come.
fn passed(view: &View<'_>, when: &When) -> Option<Time> {
    match when {
        When::At(at) => Some(*at).filter(|at| *at <= view.now),
        When::After { op, .. } => Some(view.trace().op_named(op)?.end_by(view.position)?.at),
    }
}

/// The moment at which a callout has appeared, if it has a `from`.
fn beginning(view: &View<'_>, callout: &Callout) -> Option<Time> {
    passed(view, callout.from.as_ref()?)
}

/// The moments at which the callouts that are due have appeared.
pub(super) fn beginnings(view: &View<'_>) -> Vec<Time> {
    due(view).into_iter().filter_map(|(_, callout)| beginning(view, callout)).collect()
}

/// The moments in the whole run at which callouts about nodes and clients begin, in order, each with the width of its box.
pub(super) fn moments(view: &View<'_>, picture: Size) -> Vec<(Time, f64)> {
    let end = View { position: view.recording.len(), now: view.recording.ended(), ..*view };
    let on_lanes =
        all(view).iter().filter(|callout| matches!(callout.target, Target::Node(_) | Target::Client(_)));
    let width =
        |callout: &Callout| Note::wrapped(&Styled::parse(&callout.text), picture, WIDTHS[0]).size.width;
    let mut moments: Vec<_> =
        on_lanes.filter_map(|callout| Some((beginning(&end, callout)?, width(callout)))).collect();
    ringside_core::order::by_number(&mut moments, |(moment, _)| moment.as_micros());
    moments
}

/// The callouts that are due at this moment on either side of a comparison, with their indices.
pub(super) fn due<'a>(view: &View<'a>) -> Vec<(usize, &'a Callout)> {
    let has_come = |when: &When| passed(view, when).is_some();
    let is_due =
        |Callout { from, until, .. }: &Callout| from.iter().all(has_come) && !until.iter().any(has_come);
    all(view).iter().enumerate().filter(|(_, callout)| is_due(callout)).collect()
}

/// The size that a view has for its own drawing. A strip below it stays free for the callouts that its `spare` area, in
/// pixels, does not hold. The strip holds any single callout, so that the picture does not jump when one follows another.
pub(super) fn room(view: &View<'_>, size: Size, spare: f64) -> Size {
    let with_gap = |callout: &Callout| {
        let note = Note::wrapped(&Styled::parse(&callout.text), size, USUAL_WIDTH);
        Size::new(note.size.width + GAP, note.size.height + GAP)
    };
    let boxes: Vec<Size> = all(view).iter().map(with_gap).collect();
    let together: Vec<Size> = due(view).iter().map(|(index, _)| boxes[*index]).collect();
    let strip = |boxes: &[Size]| strip_height(boxes, size.width, spare);
    let needed = boxes.chunks(1).map(strip).fold(strip(&together), f64::max);
    Size { height: size.height - needed.min(size.height * MOST), ..size }
}

/// The height of the rows of boxes that the `spare` area does not hold.
fn strip_height(boxes: &[Size], width: f64, mut spare: f64) -> f64 {
    let overflows = |size: &&Size| {
        spare -= size.width * size.height;
        spare < 0.0
    };
    let mut above = 0.0;
    let mut row = Size::new(0.0, 0.0);
    for size in boxes.iter().filter(overflows) {
        if row.width + size.width > width {
            above += row.height;
            row = Size::new(0.0, 0.0);
        }
        row = Size::new(row.width + size.width, row.height.max(size.height));
    }
    above + row.height
}

/// The callouts that a scene should have, with their indices.
pub(super) fn wanted<'a>(scene: &Scene<'a>) -> Vec<(usize, &'a Callout)> {
    let other = if scene.side == Some(1) { Side::Left } else { Side::Right };
    let mut due = due(&scene.view);
    due.retain(|(_, callout)| callout.side != other && !scene.presentation.hides_callouts);
    due
}

/// A callout as a sentence, for a text alternative.
pub(super) fn describe(view: &View<'_>, callout: &Callout) -> String {
    let subject = match &callout.target {
        Target::Node(name) | Target::Op(name) | Target::Client(name) | Target::Datacenter(name) => {
            name.clone()
        }
        Target::Key(key) => key.to_string(),
        Target::Token(at) => view.recording.file().ring_options().number(*at),
        _ => String::new(),
    };
    format!("{subject}: {}", crate::narration::markdown::plain(&callout.text).replace('\n', " "))
}

/// The text of a callout in one shape.
struct Note {
    lines: Vec<String>,
    lettering: Lettering,
    /// The size of its box.
    size: Size,
}

impl Note {
    fn lettering(picture: Size) -> Lettering {
        Lettering::plain((picture.width / 66.0).clamp(12.0, 15.0))
    }

    /// One of the [`WIDTHS`], in pixels.
    fn width(picture: Size, letters: f64) -> f64 {
        (letters * Self::lettering(picture).size).min(picture.width * 0.85)
    }

    fn wrapped(text: &Styled, picture: Size, letters: f64) -> Self {
        let lettering = Self::lettering(picture);
        let balanced = |paragraph: &Styled| paragraph.balanced(lettering, Self::width(picture, letters));
        let lines: Vec<String> = text.paragraphs().iter().flat_map(balanced).collect();
        let widest = lines.iter().map(|line| lettering.width(line)).fold(0.0, f64::max);
        let height = lines.len() as f64 * lettering.size * LINE;
        Self {
            lines,
            lettering,
            size: Size::new(widest + PADDING.width * 2.0, height + PADDING.height * 2.0),
        }
    }

    /// The shapes that a text may have, the preferred one first.
    fn shapes(text: &Styled, picture: Size) -> Vec<Self> {
        let suits = |letters: &f64| {
            let width = Self::width(picture, *letters);
            width == Self::width(picture, USUAL_WIDTH) || text.breaks_well(Self::lettering(picture), width)
        };
        let wrapped = WIDTHS.into_iter().filter(suits).map(|letters| Self::wrapped(text, picture, letters));
        let mut shapes: Vec<Self> = wrapped.collect();
        shapes.dedup_by_key(|note| note.lines.len());
        shapes
    }

    fn marks(&self, rect: Rect) -> Vec<Mark> {
        let mut marks = vec![rect.plaque().fill(Ink::Ground).line_of(Ink::Text, OUTLINE)];
        for (row, line) in (0..).zip(&self.lines) {
            let y = rect.top() + PADDING.height + self.lettering.size * LINE * (f64::from(row) + 0.5);
            marks.push(Mark::text(Point::new(rect.centre.x, y), line, self.lettering, Ink::Text));
        }
        marks
    }
}
