//! The ring's *panel*: a verdict, one table with a row for each node that takes part or else a diagram, and notes with whatever
//! else the ring has no room for.
//!
//! [`place`] allots its room before the ring is laid out. The panel measures its forms, and paints the fullest one that fits.

mod heading;
mod line;
pub(crate) mod place;
mod rows;

pub(crate) use heading::Heading;

use super::dial::has_long_labels;
use super::row::Row;
use super::tally::Table;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Anchor, Ink, Mark, Point};
use crate::views::below::{self, Entry};
use crate::{Size, View};
use heading::Lines;
use place::Place;
use rows::{Density, Rows};

/// The space between the verdict, the table, the cause and the notes.
const GAP: f64 = 5.0;
const LARGEST_CAUSE: f64 = 12.5;
/// The share of the width that a verdict to the left of the table takes.
const VERDICT_SHARE: f64 = 0.38;
/// The height that larger letters must leave for a cause, which is not known until the request ends.
const ROOM_FOR_CAUSE: f64 = 32.0;
/// The height that they must leave for notes in a story with long labels, where notes come and go.
const ROOM_FOR_NOTES: f64 = 130.0;

/// What a panel says.
pub(in crate::views) struct Panel {
    pub(in crate::views) heading: Option<Heading>,
    /// The table as it is now, and as it will be when its request is over. The latter decides the layout, so that nothing moves.
    pub(in crate::views) tables: Option<[Table; 2]>,
    /// The forms of a diagram that takes the place of the table, the fullest first.
    pub(in crate::views) diagrams: Vec<Row>,
    pub(in crate::views) notes: Vec<Entry>,
}

/// Where the verdict and its cause stand.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flow {
    /// Both to the left of the table.
    Across,
    /// The verdict above the table, and the cause below it.
    Down,
}

/// A panel that has been measured in one form. Distances are from its top left corner.
struct Measured {
    heading: Lines,
    cause: Lines,
    cause_top: f64,
    rows: Option<(Point, Rows)>,
    diagram: Option<(Point, Row)>,
    /// The height without the cause.
    least_height: f64,
}

impl Panel {
    pub(in crate::views) const fn is_empty(&self) -> bool {
        self.heading.is_none() && self.tables.is_none() && self.notes.is_empty()
    }

    /// The height that shows everything whole at this width; `None` if no height does.
    pub(in crate::views) fn height(&self, view: &View<'_>, width: f64, place: Place) -> Option<f64> {
        let room = Size::new(width, f64::INFINITY);
        let whole = forms(place)
            .iter()
            .filter(|(_, density)| *density == Density::Usual)
            .find_map(|(flow, density)| self.measured(view, room, *flow, *density))?;
        let notes = below::section(&self.notes, width);
        (notes.width <= width + 0.5)
            .then(|| if self.notes.is_empty() { whole.height() } else { whole.notes_top() + notes.height })
    }

    /// Draws the fullest form that fits. The notes are left out first, then the cause, then the ends of long texts.
    pub(in crate::views) fn draw(&self, view: &View<'_>, room: Rect, place: Place, canvas: &mut Canvas) {
        let Size { width, height } = room.size;
        let mut narrow = self.notes.clone();
        narrow.retain(|note| note.pieces.iter().all(|piece| piece.width <= width));
        let notes = |count: usize| below::section(&narrow[..count], width);
        let for_notes =
            notes(narrow.len()).height.max(if has_long_labels(view) { ROOM_FOR_NOTES } else { 0.0 });
        let form = forms(place).iter().find_map(|(flow, density)| {
            let form = self.measured(view, room.size, *flow, *density)?;
            let for_cause = if *flow == Flow::Down && form.diagram.is_none() { ROOM_FOR_CAUSE } else { 0.0 };
            let is_roomy =
                || (form.least_height + for_cause).max(form.height()) + GAP * 2.0 + for_notes <= height;
            (*density != Density::Roomy || is_roomy()).then_some(form)
        });
        let Some(form) = form else { return self.draw_line(view, room, canvas) };

        let corner = room.corner();
        let mut bottom = form.least_height;
        form.heading.draw(corner, Anchor::Start, canvas);
        if let Some(((at, rows), [table, _])) = form.rows.as_ref().zip(self.tables.as_ref()) {
            rows.draw(view, table, corner.moved(at.x, at.y), canvas);
        }
        if let Some((start, diagram)) = form.diagram.clone() {
            canvas.draw_all(diagram.starting_at(corner.moved(start.x, start.y)));
        }
        if form.height() <= height {
            form.cause.draw(corner.moved(0.0, form.cause_top), Anchor::Start, canvas);
            bottom = form.height();
        }
        let fits = |notes: &Row| form.notes_top() + notes.height <= height;
        if !fits(&notes(narrow.len()))
            && let Some((start, notes)) = form.notes_aside(&narrow, height)
        {
            bottom = bottom.max(start.y + notes.height / 2.0);
            canvas.draw_all(notes.starting_at(corner.moved(start.x, start.y)));
        } else if let Some(notes) = (1..=narrow.len()).rev().map(notes).find(fits) {
            bottom = form.notes_top() + notes.height;
            let start = corner.moved(0.0, bottom - notes.height / 2.0);
            // Without a rule, the notes would read as further rows.
            let rule = corner.moved(0.0, form.notes_top() - GAP);
            canvas.draw_all(
                ((form.rows.is_some() || form.diagram.is_some()) && !notes.marks.is_empty())
                    .then(|| Mark::line(rule, rule.moved(width, 0.0)).line_of(Ink::Hair, 0.8)),
            );
            canvas.draw_all(notes.starting_at(start));
        }
        canvas.placer().take(Rect::from_corner(corner, Size::new(width, bottom)));
    }

    /// `None` unless the verdict and the table fit into `room` in this form.
    fn measured(&self, view: &View<'_>, room: Size, flow: Flow, density: Density) -> Option<Measured> {
        let table = self.tables.as_ref().map(|[_, last]| last);
        let is_across = flow == Flow::Across;
        if is_across && (table.is_none() || self.heading.is_none()) {
            return None;
        }
        let left = if is_across { room.width * VERDICT_SHARE } else { 0.0 };
        let text_width = if is_across { left - GAP * 2.0 } else { room.width };
        let size = density.font_size();
        let lines = |heading: &Heading| {
            // Above a table, a second line would push the rows down when the verdict changes.
            let verdict = if is_across || table.is_none() && self.diagrams.is_empty() {
                Heading::wrapped
            } else {
                Heading::in_one_line
            };
            let base = if is_across { Density::Usual.font_size() } else { size };
            (
                verdict(heading, base * heading::SCALE, text_width),
                heading.cause(size.min(LARGEST_CAUSE), text_width),
            )
        };
        let (heading, cause) = self.heading.as_ref().map(lines).unwrap_or_default();
        let mut form = Measured {
            least_height: heading.size().height,
            cause_top: heading.size().height + 1.0,
            heading,
            cause,
            rows: None,
            diagram: None,
        };
        if !self.diagrams.is_empty() {
            let top = form.height() + density.gap();
            // Larger letters are not worth a poorer diagram.
            let tried = if density == Density::Roomy { &self.diagrams[..1] } else { &self.diagrams };
            let diagram =
                tried.iter().find(|it| top + it.height <= room.height && it.width <= room.width + 0.5)?;
            form.least_height = top + diagram.height;
            form.diagram = Some((Point::new(0.0, top + diagram.height / 2.0), diagram.clone()));
        } else if let Some(table) = table {
            let rows = Rows::of(view, table, room.width - left, density)?;
            let has_fuller_form = density == Density::Roomy || is_across && density == Density::Usual;
            if rows.wraps && (is_across || density == Density::Roomy) || rows.is_terse() && has_fuller_form {
                return None;
            }
            // A cause that is not about a request explains the heading rather than the table.
            let is_cause_first = is_across || table.requests.is_empty();
            let above = if is_cause_first { form.height() } else { form.least_height };
            let top = if is_across { 0.0 } else { above + density.gap() };
            form.least_height = form.least_height.max(top + rows.height);
            if !is_cause_first {
                form.cause_top = form.least_height + density.gap();
            }
            form.rows = Some((Point::new(left, top), rows));
        }
        let widest = form.heading.size().width.max(form.cause.size().width);
        (form.least_height <= room.height && widest <= text_width + 1.0).then_some(form)
    }
}

impl Measured {
    fn height(&self) -> f64 {
        self.least_height.max(self.cause_top + self.cause.size().height)
    }

    /// All notes below a verdict that stands to the left of its table, with the middle of their left edge; `None` if they do not fit.
    fn notes_aside(&self, notes: &[Entry], height: f64) -> Option<(Point, Row)> {
        let width = self.rows.as_ref()?.0.x - GAP;
        let top = self.cause_top + self.cause.size().height;
        let section = below::section(notes, Some(width).filter(|width| *width > 0.0)?);
        (section.width <= width && top + section.height <= height)
            .then(|| (Point::new(0.0, top + section.height / 2.0), section))
    }

    fn notes_top(&self) -> f64 {
        self.height() + GAP * 2.0
    }
}

/// The forms that a panel tries in a place, the fullest first.
const fn forms(place: Place) -> &'static [(Flow, Density)] {
    use Density::{Roomy, Tight, Usual};
    use Flow::{Across, Down};
    match place {
        Place::Beside => &[(Down, Roomy), (Down, Usual), (Down, Tight)],
        Place::Below => &[(Across, Roomy), (Across, Usual), (Down, Usual), (Down, Tight), (Across, Tight)],
        Place::Line => &[],
    }
}
