//! The text in the middle of the ring: a heading, the tally (the table of responses), and a line that gives the cause of the outcome.
//! They are sized for the end of the request, so that nothing moves during playback, and placed where the message lines can pass
//! them.

mod arrangement;

use super::dial::Dial;
use super::labels::Row;
use super::routes::Link;
use super::staging::Staging;
use super::tally::Table;
use super::verdict::{self, Verdict};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::needs::Part;
use crate::draw::parts::wrapped;
use crate::facts::answer::Flaw;
use crate::story::detail::Detail;
use crate::{Selection, Size, View};
use arrangement::{Arrangement, Style};
use ringside_core::NodeId;

const SMALLEST_HEADING: f64 = 12.0;
/// The height of a line, as a multiple of its font size.
const LINE: f64 = 1.3;
/// The space above and below the tally.
const GAP: f64 = 3.0;

/// The content of the ring's middle: a heading, a table of responses, and the cause of the outcome.
#[derive(Clone)]
pub(crate) struct Middle {
    /// The wordings of the heading, the longest first.
    pub(crate) headings: Vec<String>,
    pub(crate) is_alarm: bool,
    pub(crate) table: Option<Table>,
    pub(crate) cause: String,
}

/// The lines and labels for which the text in the ring's middle should leave space.
#[derive(Default)]
pub(crate) struct Surroundings {
    pub(crate) links: Vec<Link>,
    pub(crate) walls: Vec<Segment>,
    /// The usual places of the nodes' values.
    pub(crate) values: Vec<Rect>,
    /// The centres of the nodes that have a client beside them.
    pub(crate) clients: Vec<Point>,
}

impl Surroundings {
    /// The surroundings of a picture without messages: the usual places of `values`, and clients at the nodes `asked`.
    pub(crate) fn at_rest(dial: &Dial, values: Vec<Rect>, asked: impl Iterator<Item = NodeId>) -> Self {
        Self { values, clients: asked.map(|node| dial.node(node)).collect(), ..Self::default() }
    }

    fn has_wall_in(&self, rect: Rect) -> bool {
        self.walls.iter().any(|wall| wall.crosses(rect.grown(4.0)))
    }
}

impl Middle {
    /// The content of the ring's middle: the scene's headline if it has one, and otherwise the progress or outcome of its request.
    fn of<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Self> {
        let has_tally = !view.selection.asked && !staging.is_asking && !staging.hidden.has(Detail::Tally);
        let table = Table::of(view, staging).filter(|_| has_tally);
        if let Some([heading, below]) = staging.headline.clone() {
            // Omit the line below the headline if there is a table, whose rows already name the replicas. A violation keeps its
            // explanation.
            let cause = if table.is_some() && !staging.is_violation { String::new() } else { below };
            return Some(Self { headings: vec![heading], is_alarm: staging.is_violation, table, cause });
        }
        let is_alarm = verdict::flaw(view, view.op()?).is_some_and(Flaw::is_alarm);
        let marked = |words: String| if is_alarm { format!("✕ {words}") } else { words };
        let headings = Verdict::of(view)?.heading.into_iter().map(marked).collect();
        Some(Self { headings, is_alarm, table, cause: verdict::cause(view) })
    }

    /// The content of the ring's middle as it will be once the scene's request has ended and all its messages are delivered or lost.
    fn final_state<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Self> {
        let request = staging.request.filter(|_| !staging.is_violation)?;
        let selection = Selection { request: Some(request.request), asked: false, ..view.selection.clone() };
        let later = View { position: staging.last_position(view), selection: &selection, ..*view };
        let mut last = Staging::of_view(&later);
        last.hidden = staging.hidden;
        Self::of(&later, &last)
    }

    const fn heading_ink(&self) -> Ink {
        if self.is_alarm { Ink::Alarm } else { Ink::Text }
    }

    fn heading(&self, dial: &Dial, style: Style) -> Label {
        let largest = (dial.band_outer * 0.06 + 8.5).clamp(SMALLEST_HEADING, 28.0);
        let size = (largest * style.scale).max(SMALLEST_HEADING);
        Label::of_forms(&self.headings, Lettering::plain(size).bold(), self.heading_ink())
            .down_to((size * 0.68).max(SMALLEST_HEADING))
    }

    /// The heading as one line of at most this width, or else its shortest wording wrapped over several lines.
    fn heading_lines(&self, dial: &Dial, style: Style, width: f64) -> Vec<(String, Lettering)> {
        if let Some(text) = self.heading(dial, style).whole_within(width) {
            return vec![(text.words, text.lettering)];
        }
        let lettering = Lettering::plain(SMALLEST_HEADING).bold();
        let lines = wrapped(self.headings.last().map_or("", String::as_str), lettering, width);
        lines.into_iter().map(|line| (line, lettering)).collect()
    }

    fn cause_lines(&self, dial: &Dial, width: f64) -> Vec<(String, Lettering)> {
        let lettering = Lettering::plain(dial.small - 0.5);
        let count = wrapped(&self.cause, lettering, width).len();
        let clauses = self.cause.split_inclusive(": ").map(str::trim_end);
        if count == clauses.clone().count() && clauses.clone().all(|clause| lettering.width(clause) <= width)
        {
            return clauses.map(|clause| (clause.to_owned(), lettering)).collect();
        }
        // Lines of about equal length look better than a full one above a single word.
        let even = lettering.width(&self.cause) / count as f64;
        let widths = (0..4).map(|step| (even + f64::from(step) * dial.small).min(width)).chain([width]);
        let lines =
            widths.map(|width| wrapped(&self.cause, lettering, width)).find(|lines| lines.len() <= count);
        lines.into_iter().flatten().filter(|line| !line.is_empty()).map(|line| (line, lettering)).collect()
    }

    /// Draws the heading, the table and the cause in the space that `last`, their final state, needs. Registers their boxes with the
    /// canvas, so that message lines bend around them.
    pub(crate) fn draw(
        &self,
        view: &View<'_>,
        dial: &Dial,
        last: &Self,
        around: &Surroundings,
        canvas: &mut Canvas,
    ) {
        let arrangement = Arrangement::of(last, view, dial, around, canvas.placer());
        let has_clear_rows = || arrangement.as_ref().is_some_and(|it| it.has_clear_rows(dial, around));
        if canvas.is_whole() && last.table.is_some() && !has_clear_rows() {
            canvas.need_below(Part::Tally);
        }
        let Some(Arrangement { block, table }) = arrangement else { return };
        canvas.keep_clear(block.rects());
        // Reserve a margin to the left and right, where a token's position number would look like a part of the text.
        block.rects().iter().for_each(|rect| canvas.placer().take_line(rect.padded(8.0, 0.0).midline(), 1));
        if let (Some(now), Some(layout), Some(room)) = (&self.table, table, block.table) {
            // A node's value or timestamp right after a row would read as a part of that row.
            canvas.placer().take(Rect::new(
                Point::new(room.right() + 9.0, room.centre.y),
                Size::new(18.0, room.size.height * 0.6),
            ));
            layout.draw(view, now, room, canvas);
        }
        let centre = block.heading.centre.x;
        let heading = self.heading_lines(dial, block.style, block.heading.size.width + 1.0);
        let top = block.heading.bottom() - extent(&heading).height;
        write(&heading, Point::new(centre, top), self.heading_ink(), canvas);
        if block.style.has_cause {
            let top = if self.table.is_some() { block.cause_top() } else { block.heading.bottom() + GAP };
            write(&self.cause_lines(dial, block.text_width), Point::new(centre, top), Ink::Muted, canvas);
        }
    }
}

/// Draws a scene's heading, table of responses and cause in the middle of the ring.
pub(crate) fn draw<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    around: &Surroundings,
    canvas: &mut Canvas,
) {
    let Some(middle) = Middle::of(view, staging) else { return };
    let last = Middle::final_state(view, staging).unwrap_or_else(|| middle.clone());
    if dial.below.has(Part::Tally) {
        Middle { table: None, ..middle }.draw(view, dial, &Middle { table: None, ..last }, around, canvas);
    } else {
        middle.draw(view, dial, &last, around, canvas);
    }
}

/// The rows of the scene's tally for the table below the picture, at most `width` wide; `None` if the scene has no tally.
pub(crate) fn tally_below<'a>(view: &View<'a>, staging: &Staging<'a>, width: f64) -> Option<Row> {
    let now = Middle::of(view, staging)?.table?;
    let last = Middle::final_state(view, staging).and_then(|last| last.table);
    Some(now.as_row(view, last.as_ref().unwrap_or(&now), width))
}

fn extent(lines: &[(String, Lettering)]) -> Size {
    let width = lines.iter().map(|(words, lettering)| lettering.width(words)).fold(0.0, f64::max);
    Size::new(width, lines.iter().map(|(_, lettering)| lettering.size * LINE).sum())
}

/// Writes centred lines downwards from a point.
fn write(lines: &[(String, Lettering)], mut top: Point, ink: Ink, canvas: &mut Canvas) {
    for (words, lettering) in lines {
        canvas.text(top.moved(0.0, lettering.size * LINE / 2.0), words, *lettering, ink);
        top = top.moved(0.0, lettering.size * LINE);
    }
}
