//! Chooses the size and the position of the text in the ring's middle. Each style and position has a cost, and the cheapest wins.
//! The tally has its rows in the middle if they fit there, else outside the ring, and is compact only if neither has room.

use super::{GAP, Middle, Surroundings, extent};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::Point;
use crate::draw::placer::{ANY_LINES, Placer};
use crate::views::shared::dial::Dial;
use crate::views::shared::routes::Routes;
use crate::views::shared::tally::compact::{Compact, Heads};
use crate::views::shared::tally::rows::{Replies, Rows, Scale};
use crate::views::shared::tally::{Table, Wording};
use crate::{Size, View};
use std::f64::consts::{PI, TAU};

/// The cost of placing the text one ring radius off the centre. This and the following costs are on the scale of [`Routes::cost`].
const OFF_CENTRE_COST: f64 = 110.0;
/// The cost of covering a partition's wall, or the usual position of a node's value.
const COVERING_COST: f64 = 120.0;
/// The cost of omitting the cause of a failure or a wrong answer.
const OMITTED_CAUSE_COST: f64 = 150.0;
const WHOLE: Replies = Replies { widest: f64::INFINITY, has_clocks: true };
/// The ways to shorten the replies in the tally, each with its cost.
const REPLIES: [(Replies, f64); 6] = [
    (WHOLE, 0.0),
    (Replies { widest: 13.0, ..WHOLE }, 300.0),
    (Replies { widest: 9.0, ..WHOLE }, 340.0),
    (Replies { widest: 6.0, ..WHOLE }, 380.0),
    (Replies { widest: 9.0, has_clocks: false }, 480.0),
    (Replies { widest: 6.0, has_clocks: false }, 520.0),
];

/// One way to lay out the text in the ring's middle: its size, and the parts that it includes.
#[derive(Clone, Copy)]
pub(super) struct Style {
    /// The penalty for using this style instead of the fullest one, `ROOMY`.
    cost: f64,
    /// The width of the heading and the cause, as a share of the ring's radius.
    width: f64,
    /// The size of the heading and of the table's cells, as a share of their largest size.
    pub(super) scale: f64,
    form: Form,
    wording: Wording,
    pub(super) has_cause: bool,
}

/// The form of the tally.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Rows,
    /// The rows are outside the ring, and only the heading and the cause are inside.
    RowsOutside,
    Compact(Heads),
    Omitted,
}

const ROOMY: Style =
    Style { cost: 0.0, width: 1.3, scale: 1.0, form: Form::Rows, wording: Wording::Full, has_cause: true };
const NARROW: Style = Style { cost: 130.0, width: 0.85, scale: 0.8, ..ROOMY };
const OUTSIDE: Style = Style { cost: 280.0, width: 1.05, scale: 0.9, form: Form::RowsOutside, ..ROOMY };
const COMPACT: Style =
    Style { cost: 900.0, form: Form::Compact(Heads::Names), wording: Wording::Kind, ..NARROW };
const LEAST: Style = Style { cost: 1_900.0, form: Form::Omitted, has_cause: false, ..NARROW };
const STYLES: [Style; 20] = [
    ROOMY,
    Style { cost: 25.0, width: 1.05, scale: 0.9, ..ROOMY },
    Style { cost: 60.0, width: 0.95, scale: 0.85, ..NARROW },
    NARROW,
    Style { cost: 150.0, width: 1.25, ..NARROW },
    Style { cost: 190.0, has_cause: false, ..NARROW },
    Style { cost: 230.0, wording: Wording::Level, ..NARROW },
    Style { cost: 290.0, wording: Wording::Level, has_cause: false, ..NARROW },
    OUTSIDE,
    Style { cost: 320.0, form: Form::RowsOutside, ..NARROW },
    Style { cost: 380.0, form: Form::RowsOutside, wording: Wording::Level, has_cause: false, ..NARROW },
    Style { cost: 830.0, width: 0.95, scale: 0.85, wording: Wording::Level, ..COMPACT },
    COMPACT,
    Style { cost: 920.0, width: 1.25, ..COMPACT },
    Style { cost: 960.0, has_cause: false, ..COMPACT },
    Style { cost: 1_170.0, form: Form::Compact(Heads::Discs), ..COMPACT },
    Style { cost: 1_230.0, form: Form::Compact(Heads::Discs), has_cause: false, ..COMPACT },
    Style { cost: 1_330.0, form: Form::Compact(Heads::Counts), has_cause: false, ..COMPACT },
    Style { cost: 1_800.0, width: 1.2, has_cause: true, ..LEAST },
    LEAST,
];

/// The layout of the tally in one of its forms.
pub(super) enum TableLayout {
    Rows(Rows),
    Compact(Compact),
}

/// The bounding boxes of the heading, the table and the cause in one style.
#[derive(Clone, Copy)]
pub(super) struct Block {
    pub(super) style: Style,
    /// The width at which the heading and the cause wrap.
    pub(super) text_width: f64,
    pub(super) heading: Rect,
    pub(super) table: Option<Rect>,
    pub(super) cause: Option<Rect>,
}

pub(super) struct Arrangement {
    pub(super) block: Block,
    pub(super) table: Option<TableLayout>,
}

impl Arrangement {
    /// The style and position that have the lowest total cost. If nothing fits inside the ring, only the heading is placed, in a
    /// corner of the picture.
    pub(super) fn of(
        middle: &Middle,
        view: &View<'_>,
        dial: &Dial,
        around: &Surroundings,
        placer: &Placer,
    ) -> Option<Self> {
        let mut best = None;
        let mut limit = f64::INFINITY;
        for style in STYLES.into_iter().filter(|style| middle.table.is_some() || style.form == Form::Rows) {
            let lacks_cause = middle.is_alarm && !style.has_cause && !middle.cause.is_empty();
            let mut tried_width = None;
            for (replies, cut_cost) in REPLIES.into_iter().take(if dial.is_whole { 1 } else { REPLIES.len() })
            {
                let base = style.cost + cut_cost + if lacks_cause { OMITTED_CAUSE_COST } else { 0.0 };
                if base >= limit {
                    break;
                }
                let table = middle.table.as_ref().and_then(|it| style.table(view, dial, it, replies));
                let size = table.as_ref().map(TableLayout::size);
                // Shorter replies are worth trying only if they change the table's width.
                if tried_width.replace(size.map(|size| size.width)) == Some(size.map(|size| size.width)) {
                    continue;
                }
                let block = Block::stacked(middle, dial, style, size);
                if let Some((cost, block)) = block.placed(size, dial, around, placer, limit - base) {
                    limit = base + cost;
                    best = Some(Self { block, table });
                }
            }
        }
        best.or_else(|| Self::in_a_corner(middle, dial, placer))
    }

    /// Whether the tally has its rows, and neither a line nor a wall crosses them.
    pub(super) fn has_clear_rows(&self, dial: &Dial, around: &Surroundings) -> bool {
        let (Some(TableLayout::Rows(_)), Some(rect)) = (&self.table, self.block.table) else { return false };
        let rects = self.block.rects();
        let [with, without] = [&rects[..], &[]].map(|rects| Routes::new(dial, rects, &around.walls));
        !around.has_wall_in(rect)
            && !around.links.iter().any(|link| with.is_blocked(*link) && !without.is_blocked(*link))
    }

    fn in_a_corner(middle: &Middle, dial: &Dial, placer: &Placer) -> Option<Self> {
        let block = Block::stacked(middle, dial, LEAST, None);
        let room = dial.picture().grown(-3.0);
        let corners = room.corners().map(|at| Rect::new(at, block.heading.size).kept_within(room));
        let corner = corners.into_iter().find(|rect| placer.allows(*rect, ANY_LINES))?;
        Some(Self { block: block.moved(corner.centre), table: None })
    }
}

impl Style {
    /// The layout of a table in this style; `None` if the style omits it.
    fn table(self, view: &View<'_>, dial: &Dial, table: &Table, replies: Replies) -> Option<TableLayout> {
        let wording = self.wording;
        let font_size = dial.small - if self.scale < 0.9 { 1.0 } else { 0.5 };
        match self.form {
            Form::Rows | Form::RowsOutside => {
                let pitch = (dial.small * 1.85 * self.scale).max(20.5);
                let is_tight = self.scale <= NARROW.scale && table.requests.len() > 1;
                let scale = Scale { wording, pitch, font_size, is_tight, replies };
                Some(TableLayout::Rows(Rows::of(view, table, scale)))
            }
            Form::Compact(heads) => {
                let pitch = (dial.small * 2.0 * self.scale).max(21.0);
                Some(TableLayout::Compact(Compact::of(view, table, wording, heads, pitch, font_size)))
            }
            Form::Omitted => None,
        }
    }
}

impl TableLayout {
    const fn size(&self) -> Size {
        match self {
            Self::Rows(rows) => rows.size,
            Self::Compact(compact) => compact.size,
        }
    }

    pub(super) fn draw(&self, view: &View<'_>, table: &Table, room: Rect, canvas: &mut Canvas) {
        match self {
            Self::Rows(rows) => rows.draw(view, table, room, canvas),
            Self::Compact(compact) => compact.draw(view, table, room, canvas),
        }
    }
}

impl Block {
    /// The parts that are inside the ring, one below the other and centred on the origin. `table` is the size of the tally.
    fn stacked(middle: &Middle, dial: &Dial, style: Style, table: Option<Size>) -> Self {
        let table = table.filter(|_| style.form != Form::RowsOutside);
        let table_width = table.map_or(0.0, |size| size.width);
        // The heading and the cause may always be as wide as the table.
        let text_width = (dial.orbit * style.width).max(table_width);
        let mut heading = extent(&middle.heading_lines(dial, style, text_width));
        // The block is sized for the request's final heading, but earlier ones, such as "1 of 2 acks", must fit too.
        if middle.table.is_some() {
            heading.width = heading.width.max(table_width.max(dial.small * 6.8).min(dial.small * 10.0));
        }
        let cause = extent(&middle.cause_lines(dial, text_width));
        let cause = Some(cause).filter(|size| style.has_cause && size.height > 0.0);

        let height =
            [Some(heading), table, cause].iter().flatten().map(|size| size.height + GAP).sum::<f64>() - GAP;
        let mut top = -height / 2.0;
        let mut stacked = |size: Size| {
            let rect = Rect::new(Point::new(0.0, top + size.height / 2.0), size);
            top = rect.bottom() + GAP;
            rect
        };
        Self {
            style,
            text_width,
            heading: stacked(heading),
            table: table.map(&mut stacked),
            cause: cause.map(&mut stacked),
        }
    }

    /// The block at its cheapest position, with the cost of that position. `None` if it fits nowhere for less than `limit`.
    fn placed(
        self,
        table: Option<Size>,
        dial: &Dial,
        around: &Surroundings,
        placer: &Placer,
        mut limit: f64,
    ) -> Option<(f64, Self)> {
        let outside = match table.filter(|_| self.style.form == Form::RowsOutside) {
            Some(size) => Some(outside_the_ring(size, dial, around, placer)?),
            None => None,
        };
        let mut best = None;
        for offset in offsets(dial) {
            let moved = self.moved(dial.centre.moved(offset.x, offset.y));
            let base = Segment::new(Point::default(), offset).length() / dial.orbit * OFF_CENTRE_COST;
            if let Some(cost) = moved.cost(dial, around, placer, limit - base) {
                limit = base + cost;
                best = Some((limit, Self { table: outside.or(moved.table), ..moved }));
            }
        }
        best
    }

    pub(super) fn rects(&self) -> Vec<Rect> {
        [Some(self.heading), self.table, self.cause].into_iter().flatten().collect()
    }

    /// The y coordinate at which the cause begins.
    pub(super) fn cause_top(&self) -> f64 {
        let inside = self.table.filter(|_| self.style.form != Form::RowsOutside);
        inside.unwrap_or(self.heading).bottom() + GAP
    }

    fn moved(self, to: Point) -> Self {
        let moved = |rect: Rect| Rect::new(to.moved(rect.centre.x, rect.centre.y), rect.size);
        Self {
            heading: moved(self.heading),
            table: self.table.map(moved),
            cause: self.cause.map(moved),
            ..self
        }
    }

    /// The cost of the block's position: the walls and node values that it covers, plus the bends that it forces on message lines.
    /// `None` if the block does not fit, or if the cost reaches `limit`.
    fn cost(&self, dial: &Dial, around: &Surroundings, placer: &Placer, limit: f64) -> Option<f64> {
        let rects = self.rects();
        // Beside a disc that is inside the ring, the tally's own discs need more room, or they would seem to be further nodes.
        let margin = if dial.has_nodes_at_tokens() || self.table.is_none() { 3.0 } else { 9.0 };
        if limit <= 0.0 || !rects.iter().all(|rect| placer.allows(rect.padded(margin, 0.0), ANY_LINES)) {
            return None;
        }
        let is_on_a_wall = rects.iter().any(|rect| around.has_wall_in(*rect));
        let covered =
            around.values.iter().filter(|value| rects.iter().any(|rect| rect.overlaps(**value))).count();
        let own = (covered + usize::from(is_on_a_wall)) as f64 * COVERING_COST;
        Some(own + Routes::new(dial, &rects, &around.walls).cost(&around.links, limit - own)?)
    }
}

/// A place for the tally beside or below the ring. It leaves room for the nodes' labels, and for the clients near their nodes.
fn outside_the_ring(size: Size, dial: &Dial, around: &Surroundings, placer: &Placer) -> Option<Rect> {
    /// The distances from the ring that are tried, as multiples of the font size.
    const GAPS: [f64; 4] = [4.0, 2.5, 6.0, 8.0];
    /// The least distance from the band, which the key's walk and the tokens' positions need.
    const FROM_BAND: f64 = 1.6;
    /// The least distance from a node that has a client.
    const FROM_CLIENT: f64 = 7.0;
    let ring = Circle::new(dial.centre, dial.band_outer);
    let picture = dial.picture().grown(-5.0);
    let places = GAPS.into_iter().flat_map(|gap| placer.around(ring.grown(gap * dial.small), PI, size));
    places.map(|rect| rect.kept_within(picture)).find(|rect| {
        let is_near_client = |at: &Point| rect.distance(*at) < dial.disc + dial.small * FROM_CLIENT;
        rect.distance(ring.centre) > ring.radius + dial.small * FROM_BAND
            && placer.is_free(rect.grown(2.0))
            && !around.has_wall_in(*rect)
            && !around.values.iter().any(|value| value.grown(dial.small).overlaps(*rect))
            && !around.clients.iter().any(is_near_client)
    })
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
