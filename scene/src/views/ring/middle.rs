//! The text in the middle of the ring: a heading, the tally (the table of responses), and a line that gives the cause of the outcome.
//! They are sized for the end of the request, so that nothing moves during playback, and placed where the message lines can pass
//! them.

use super::dial::Dial;
use super::routes::{Link, Routes};
use super::staging::Staging;
use super::tally::{Metrics, Table, Wording};
use super::verdict::{self, Verdict};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::wrapped;
use crate::draw::placer::{ANY_LINES, Placer};
use crate::facts::answer::Flaw;
use crate::story::detail::Detail;
use crate::{Selection, Size, View};
use std::f64::consts::TAU;

const SMALLEST_HEADING: f64 = 12.0;
/// The height of a line, as a multiple of its font size.
const LINE: f64 = 1.3;
/// The space above and below the tally.
const GAP: f64 = 3.0;
/// The cost of placing the text one ring radius off the centre. This and the following costs are on the scale of [`Routes::cost`].
const OFF_CENTRE_COST: f64 = 110.0;
/// The cost of covering a partition's wall, or the usual position of a node's value.
const COVERING_COST: f64 = 120.0;
/// The cost of omitting the cause of a failure or a wrong answer.
const OMITTED_CAUSE_COST: f64 = 150.0;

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
    pub(super) links: Vec<Link>,
    pub(super) walls: Vec<Segment>,
    /// The usual places of the nodes' values.
    pub(super) values: Vec<Rect>,
}

/// One way to lay out the text in the ring's middle: its size, and the parts that it includes.
#[derive(Clone, Copy)]
struct Style {
    /// The penalty for using this style instead of the fullest one, `ROOMY`.
    cost: f64,
    /// The width of the heading and the cause, as a share of the ring's radius.
    width: f64,
    /// The size of the heading and of the table's cells, as a share of their largest size.
    scale: f64,
    /// The wording of the table's row labels; `None` omits the table.
    tally: Option<Wording>,
    /// Whether the table shows only the number of responses of each kind, instead of a column for each node.
    counts: bool,
    /// Whether the table's columns widen for long node names. If not, a replica with a long name shows its number in the preference
    /// list instead.
    has_names: bool,
    has_cause: bool,
}

const ROOMY: Style = Style {
    cost: 0.0,
    width: 1.3,
    scale: 1.0,
    tally: Some(Wording::Full),
    counts: false,
    has_names: true,
    has_cause: true,
};
const NARROW: Style = Style { cost: 130.0, width: 0.85, scale: 0.8, tally: Some(Wording::Kind), ..ROOMY };
const STYLES: [Style; 11] = [
    ROOMY,
    Style { cost: 25.0, width: 1.05, scale: 0.9, ..ROOMY },
    Style { cost: 60.0, width: 0.95, scale: 0.85, tally: Some(Wording::Level), ..ROOMY },
    NARROW,
    Style { cost: 150.0, width: 1.25, ..NARROW },
    Style { cost: 190.0, has_cause: false, ..NARROW },
    Style { cost: 400.0, has_names: false, ..NARROW },
    Style { cost: 460.0, has_names: false, has_cause: false, ..NARROW },
    Style { cost: 560.0, has_cause: false, counts: true, ..NARROW },
    Style { cost: 1_000.0, width: 1.2, tally: None, ..NARROW },
    Style { cost: 1_100.0, tally: None, has_cause: false, ..NARROW },
];

/// The bounding boxes of the heading, the table and the cause in one style. They are centred on the origin until the block is moved.
struct Block {
    style: Style,
    metrics: Metrics,
    heading: Rect,
    table: Option<Rect>,
    cause: Option<Rect>,
}

impl Middle {
    /// The content of the ring's middle: the scene's headline if it has one, and otherwise the progress or outcome of its request.
    fn of<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Self> {
        let table =
            Table::of(view, staging).filter(|_| !view.selection.asked && !staging.hidden.has(Detail::Tally));
        if let Some([heading, below]) = staging.headline.clone() {
            // Omit the line below the headline if there is a table, whose columns already name the replicas. A violation keeps its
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

    fn block(&self, view: &View<'_>, dial: &Dial, style: Style) -> Block {
        let pitch = (dial.small * 2.0 * style.scale).max(21.0);
        let metrics = Metrics {
            wording: style.tally.unwrap_or(Wording::Kind),
            pitch,
            column: pitch,
            font_size: dial.small - if style.scale < 0.9 { 1.0 } else { 0.5 },
            counts: style.counts || self.table.as_ref().is_some_and(|table| table.must_count(view)),
        };
        let metrics = self
            .table
            .as_ref()
            .filter(|_| style.has_names)
            .map_or(metrics, |table| metrics.widened_for_names(view, table));
        let table = self.table.as_ref().filter(|_| style.tally.is_some()).map(|table| table.size(metrics));
        let table_width = table.map_or(0.0, |size| size.width);
        let width = style.text_width(dial, table_width);
        let mut heading = extent(&self.heading_lines(dial, style, width));
        // The block is sized for the request's final heading, but earlier ones, such as "1 of 2 acks", must fit too.
        if self.table.is_some() {
            heading.width = heading.width.max(table_width.max(dial.small * 6.8).min(dial.small * 10.0));
        }
        let cause =
            Some(extent(&self.cause_lines(dial, width))).filter(|size| style.has_cause && size.height > 0.0);

        let height =
            [Some(heading), table, cause].iter().flatten().map(|size| size.height + GAP).sum::<f64>() - GAP;
        let mut top = -height / 2.0;
        let mut stacked = |size: Size| {
            let rect = Rect::new(Point::new(0.0, top + size.height / 2.0), size);
            top = rect.bottom() + GAP;
            rect
        };
        Block {
            style,
            metrics,
            heading: stacked(heading),
            table: table.map(&mut stacked),
            cause: cause.map(&mut stacked),
        }
    }

    /// Finds the style and position for the ring's central text that have the lowest total cost; `None` if no style fits anywhere.
    fn arrange(&self, view: &View<'_>, dial: &Dial, around: &Surroundings, placer: &Placer) -> Option<Block> {
        let mut best: Option<(f64, Block)> = None;
        for style in STYLES {
            let lacks_cause = self.is_alarm && !style.has_cause && !self.cause.is_empty();
            let base = style.cost + if lacks_cause { OMITTED_CAUSE_COST } else { 0.0 };
            let limit = |best: &Option<(f64, Block)>| best.as_ref().map_or(f64::INFINITY, |(cost, _)| *cost);
            if base >= limit(&best) {
                continue;
            }
            let block = self.block(view, dial, style);
            for offset in offsets(dial) {
                let moved = block.moved(dial.centre.moved(offset.x, offset.y));
                let base =
                    base + Segment::new(Point::default(), offset).length() / dial.orbit * OFF_CENTRE_COST;
                if let Some(cost) = moved.cost(dial, around, placer, limit(&best) - base) {
                    best = Some((base + cost, moved));
                }
            }
        }
        best.map(|(_, block)| block)
    }

    /// The fallback if nothing fits inside the ring: only the heading, in a corner of the picture.
    fn in_a_corner(&self, view: &View<'_>, dial: &Dial, placer: &Placer) -> Option<Block> {
        let block = self.block(view, dial, STYLES[STYLES.len() - 1]);
        let room = dial.picture().grown(-3.0);
        let corners = room.corners().map(|at| Rect::new(at, block.heading.size).kept_within(room));
        corners.into_iter().find(|rect| placer.allows(*rect, ANY_LINES)).map(|rect| block.moved(rect.centre))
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
        let placer = canvas.placer();
        let Some(block) =
            last.arrange(view, dial, around, placer).or_else(|| last.in_a_corner(view, dial, placer))
        else {
            return;
        };
        canvas.keep_clear(block.rects());
        // Reserve a margin to the left and right, where a token's position number would look like a part of the text.
        block.rects().iter().for_each(|rect| canvas.placer().take_line(rect.padded(8.0, 0.0).midline(), 1));
        let whole = Rect::around(&block.rects().iter().flat_map(|rect| rect.corners()).collect::<Vec<_>>());
        let heading = self.heading_lines(dial, block.style, block.heading.size.width + 1.0);
        let mut cause = Vec::new();
        if block.style.has_cause {
            cause = self.cause_lines(
                dial,
                block.style.text_width(dial, block.table.map_or(0.0, |table| table.size.width)),
            );
        }
        let mut below = block.heading.bottom();
        if let (Some(table), Some(room)) = (&self.table, block.table) {
            table.draw(view, last.table.as_ref().unwrap_or(table), block.metrics, room, canvas);
            below = room.bottom();
        }
        write(
            &heading,
            Point::new(whole.centre.x, block.heading.bottom() - extent(&heading).height),
            self.heading_ink(),
            canvas,
        );
        write(&cause, Point::new(whole.centre.x, below + GAP), Ink::Muted, canvas);
    }
}

impl Style {
    /// The width at which the heading and the cause wrap. They may always be as wide as the table.
    fn text_width(self, dial: &Dial, table_width: f64) -> f64 {
        (dial.orbit * self.width).max(table_width)
    }
}

impl Block {
    fn rects(&self) -> Vec<Rect> {
        [Some(self.heading), self.table, self.cause].into_iter().flatten().collect()
    }

    fn moved(&self, to: Point) -> Self {
        let moved = |rect: Rect| Rect::new(to.moved(rect.centre.x, rect.centre.y), rect.size);
        Self {
            heading: moved(self.heading),
            table: self.table.map(moved),
            cause: self.cause.map(moved),
            ..*self
        }
    }

    /// The cost of the block's position: the walls and node values that it covers, plus the bends that it forces on message lines.
    /// `None` if the block does not fit, or if the cost reaches `limit`.
    fn cost(&self, dial: &Dial, around: &Surroundings, placer: &Placer, limit: f64) -> Option<f64> {
        let rects = self.rects();
        if limit <= 0.0 || !rects.iter().all(|rect| placer.allows(rect.padded(3.0, 0.0), ANY_LINES)) {
            return None;
        }
        let is_on_a_wall =
            around.walls.iter().any(|wall| rects.iter().any(|rect| wall.crosses(rect.grown(4.0))));
        let covered =
            around.values.iter().filter(|value| rects.iter().any(|rect| rect.overlaps(**value))).count();
        let own = (covered + usize::from(is_on_a_wall)) as f64 * COVERING_COST;
        Some(own + Routes::new(dial, &rects, &around.walls).cost(&around.links, limit - own)?)
    }
}

/// Draws a scene's heading, table of responses and cause in the middle of the ring.
pub(super) fn draw<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    around: &Surroundings,
    canvas: &mut Canvas,
) {
    if let Some(middle) = Middle::of(view, staging) {
        middle.draw(
            view,
            dial,
            Middle::final_state(view, staging).as_ref().unwrap_or(&middle),
            around,
            canvas,
        );
    }
}

/// The offsets from the ring's centre at which the central text is tried, the nearest first.
fn offsets(dial: &Dial) -> impl Iterator<Item = Point> {
    const DIRECTIONS: u32 = 10;
    let around = move |share: f64| {
        let direction = |nth: u32| TAU * f64::from(nth) / f64::from(DIRECTIONS);
        (0..DIRECTIONS).map(move |nth| Point::default().polar(share * dial.orbit, direction(nth)))
    };
    [Point::default()].into_iter().chain([0.1, 0.2, 0.3, 0.42].into_iter().flat_map(around))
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
