//! Callouts: notes by a figure's author, drawn as boxes in the free space of any view. A *leader* line connects
//! each box to its subject.
//!
//! While drawing, a view records a *pin* on its canvas for everything that a callout could point at, and the canvas records the
//! space that is taken. `placing` then puts each box in free space near its pin, wrapping the text to another width if that helps.
//!
//! If a view has little spare area, a strip below it is kept free for the callouts. A callout that still has no place is left out,
//! and a notice counts the missing ones.

mod placing;

pub(super) use placing::{Placed, place, subjects};

use crate::draw::canvas::Pinned;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::narration::markdown::Styled;
use crate::story::Scene;
use crate::{Size, View};
use ringside_core::Time;
use ringside_sim::look::{Callout, Side, Target};
use ringside_sim::{Op, When};

/// The line height of a callout's text, as a multiple of the font size.
const LINE: f64 = 1.28;
/// The space between a text and its box: at the sides, and above and below.
const PADDING: Size = Size::new(7.0, 4.5);
/// The line width of a callout's outline, and of the line to its subject.
const OUTLINE: f64 = 1.1;
/// The widths at which a callout's text may be wrapped, as multiples of the font size, the preferred one first.
const WIDTHS: [f64; 5] = [14.0, 10.0, USUAL_WIDTH, 6.5, 34.0];
/// The wrapping width that is always tried, even if it gives bad line breaks, as a multiple of the font size.
const USUAL_WIDTH: f64 = 21.0;
/// The pixels added to the width and height of each callout when estimating the space that all callouts need.
const GAP: f64 = 14.0;
/// The largest share of a picture's height that is kept free for callouts.
const MOST_STRIP_SHARE: f64 = 0.4;

/// Whether the pinned thing `what` is the one that a callout's `target` names.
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

/// Whether a currently visible callout points at the request `op`.
pub(super) fn is_about(view: &View<'_>, op: &Op) -> bool {
    due(view).iter().any(|(_, callout)| matches!(&callout.target, Target::Op(id) if *id == op.id))
}

/// The simulated time that `when` refers to; `None` if the view has not reached it yet.
fn passed(view: &View<'_>, when: &When) -> Option<Time> {
    match when {
        When::At(at) => Some(*at).filter(|at| *at <= view.now),
        When::After { op, .. } => Some(view.trace().op_named(op)?.end_by(view.position)?.at),
        When::AfterPrevious(_) => None,
    }
}

/// The time at which a callout appeared; `None` if it has no `from`, or that time has not come yet.
fn beginning(view: &View<'_>, callout: &Callout) -> Option<Time> {
    passed(view, callout.from.as_ref()?)
}

/// The times at which the currently visible callouts appeared. Callouts without a `from` are skipped.
pub(super) fn beginnings(view: &View<'_>) -> Vec<Time> {
    due(view).into_iter().filter_map(|(_, callout)| beginning(view, callout)).collect()
}

/// For each callout about a node or a client, anywhere in the run: the time at which it appears and the width of
/// its box, in chronological order.
pub(super) fn moments(view: &View<'_>, picture: Size) -> Vec<(Time, f64)> {
    let end = View { position: view.end().position, now: view.end().at, ..*view };
    let on_lanes =
        all(view).iter().filter(|callout| matches!(callout.target, Target::Node(_) | Target::Client(_)));
    let width =
        |callout: &Callout| Note::wrapped(&Styled::parse(&callout.text), picture, WIDTHS[0]).size.width;
    let mut moments: Vec<_> =
        on_lanes.filter_map(|callout| Some((beginning(&end, callout)?, width(callout)))).collect();
    ringside_core::order::by_number(&mut moments, |(moment, _)| moment.as_micros());
    moments
}

/// The callouts whose `from` has passed and whose `until` has not, with their indices in the file. Callouts for
/// both sides of a comparison are included.
pub(super) fn due<'a>(view: &View<'a>) -> Vec<(usize, &'a Callout)> {
    let has_come = |when: &When| passed(view, when).is_some();
    let is_due =
        |Callout { from, until, .. }: &Callout| from.iter().all(has_come) && !until.iter().any(has_come);
    all(view).iter().enumerate().filter(|(_, callout)| is_due(callout)).collect()
}

/// The size that is left for a view's own drawing after a strip below it is reserved for callouts. `spare` is the area, in square
/// pixels, that the view leaves free anyway; the strip takes the callouts that exceed it. The strip is high enough for any single
/// callout of the run, so that the picture does not jump when one callout follows another.
pub(super) fn room(view: &View<'_>, size: Size, spare: f64) -> Size {
    let with_gap = |callout: &Callout| {
        let note = Note::wrapped(&Styled::parse(&callout.text), size, USUAL_WIDTH);
        Size::new(note.size.width + GAP, note.size.height + GAP)
    };
    let boxes: Vec<Size> = all(view).iter().map(with_gap).collect();
    let together: Vec<Size> = due(view).iter().map(|(index, _)| boxes[*index]).collect();
    let strip = |boxes: &[Size]| strip_height(boxes, size.width, spare);
    let needed = boxes.chunks(1).map(strip).fold(strip(&together), f64::max);
    Size { height: size.height - needed.min(size.height * MOST_STRIP_SHARE), ..size }
}

/// The height of the strip for the callout boxes that exceed the `spare` area, if they are packed into rows of this `width`.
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

/// The callouts to draw in a scene, with their indices: the current ones for the scene's side of a comparison,
/// unless callouts are hidden.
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
    };
    format!("{subject}: {}", crate::narration::markdown::plain(&callout.text).replace('\n', " "))
}

/// The text of a callout, wrapped at one width.
struct Note {
    lines: Vec<String>,
    lettering: Lettering,
    /// The size of the box around the text.
    size: Size,
}

impl Note {
    fn lettering(picture: Size) -> Lettering {
        Lettering::plain((picture.width / 66.0).clamp(12.0, 15.0))
    }

    /// Converts a wrapping width from multiples of the font size to pixels, limited so that the box fits the picture.
    fn width(picture: Size, ems: f64) -> f64 {
        (ems * Self::lettering(picture).size).min(picture.width * 0.85)
    }

    fn wrapped(text: &Styled, picture: Size, ems: f64) -> Self {
        let lettering = Self::lettering(picture);
        let balanced = |paragraph: &Styled| paragraph.balanced(lettering, Self::width(picture, ems));
        let lines: Vec<String> = text.paragraphs().iter().flat_map(balanced).collect();
        let widest = lines.iter().map(|line| lettering.width(line)).fold(0.0, f64::max);
        let height = lines.len() as f64 * lettering.size * LINE;
        Self {
            lines,
            lettering,
            size: Size::new(widest + PADDING.width * 2.0, height + PADDING.height * 2.0),
        }
    }

    /// The ways to wrap a callout's text, the preferred one first.
    fn shapes(text: &Styled, picture: Size) -> Vec<Self> {
        let suits = |ems: &f64| {
            let width = Self::width(picture, *ems);
            width == Self::width(picture, USUAL_WIDTH) || text.breaks_well(Self::lettering(picture), width)
        };
        let wrapped = WIDTHS.into_iter().filter(suits).map(|ems| Self::wrapped(text, picture, ems));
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
