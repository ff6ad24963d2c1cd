//! The panel of a workload: a heading, a bar for each stretch of time with the faults beneath, the counts, and the latencies.
//!
//! With little room, the latencies go first, then the bars, and last the remarks on what the counts hide.

mod bars;
mod heading;
mod lanes;
mod placement;
pub(crate) mod room;

pub(crate) use placement::{Host, Placement, is_in_figure};

use super::common::row::Row;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::facts::load::{Schedule, has_more_to_send};
use crate::facts::toll::{MEDIAN, TAIL, Toll};
use crate::narration::traffic::of_toll;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::{Size, View};
use bars::{Axes, Fill};
use heading::{Heading, Spare};
use lanes::Lanes;
use ringside_sim::traffic::{Counts, SplitBrain};

/// The height at which a usual panel has everything at its full size.
const FULL_HEIGHT: f64 = 320.0;
/// The height of the heading and the counts.
const LEAST_HEIGHT: f64 = heading::HEIGHT + COUNTS;
/// The space at the sides of a panel that fills its picture.
pub(crate) const INSET: f64 = 6.0;
const COUNTS: f64 = 20.0;
const LINE: f64 = 15.0;
const LATENCIES: f64 = 3.0 * LINE + 2.0 * GAP;
const GAP: f64 = 4.0;
/// The least and the greatest height of the bars.
const BARS: [f64; 2] = [30.0, 130.0];
/// The lines that are kept free for faults and remarks, so that the bars keep their height when the first of those appear.
const SPARE_LINES: f64 = 3.0;
/// The height, besides the heading's first line, the counts and the remarks, from which the heading keeps its full wording.
const AMPLE: f64 = 150.0;
const SMALL: Lettering = Lettering::plain(11.5);

/// What a run has counted up to a moment.
struct Count<'v, 'a> {
    view: &'v View<'a>,
    toll: Toll,
    /// Whether the story's workloads have more requests than are counted.
    is_cut: bool,
    /// Whether it is cut, or has pending requests of a workload.
    is_open: bool,
}

/// The heights of the parts that are never dropped. Both sides of a comparison get the same.
struct Summary {
    spare: Spare,
    heading: f64,
    remarks: f64,
}

/// What fits into a room. Both sides of a comparison get the same.
struct Form {
    /// The height of the bars, and the number of lanes beneath them.
    bars: Option<(f64, usize)>,
    has_rate: bool,
    has_latencies: bool,
}

/// Draws the fullest form of the panel that fits.
pub(crate) fn draw(scene: &Scene<'_>, room: Rect, canvas: &mut Canvas) {
    let view = &scene.view;
    let width = room.size.width;
    let counts = Count::of_sides(scene);
    let count = &counts[0];
    let summary = Summary::of(&counts, width, Some(room.size.height));
    let sides = || [view].into_iter().chain(scene.opposite);
    let axes = Axes::of(view, scene.opposite, room);
    let lanes = axes.as_ref().map(|_| sides().map(|side| Lanes::of(side).len()).fold(0, usize::max));
    let form = Form::fitting(room.size.height - summary.height(), lanes, summary.height() - LEAST_HEIGHT);

    Heading::of(count, width, summary.spare).draw(room.corner(), canvas);
    let mut top = room.corner().moved(0.0, summary.heading);
    if let Some((axes, (height, lanes))) = axes.zip(form.bars) {
        if form.has_rate {
            count.draw_rate(top, width, scene.is_in_motion, canvas);
            top.y += LINE + GAP / 2.0;
        }
        axes.draw_bars(&count.toll.traffic, top.y, height, canvas);
        top.y += height + GAP / 2.0;
        Lanes::of(view).draw(view, &axes, top.y, lanes, canvas);
        top.y += lanes as f64 * LINE;
        axes.draw_times(top.y + LINE / 2.0, canvas);
        top.y += LINE;
    }
    count.draw_counts(Rect::between(top, Point::new(room.right(), room.bottom())), canvas);
    if form.has_latencies {
        count.draw_latencies(top.moved(0.0, COUNTS + summary.remarks + GAP), width, canvas);
    }
    canvas.placer().take(room);
}

/// Draws the panel as all of a picture.
pub(crate) fn draw_alone(scene: &Scene<'_>, size: Size) -> Canvas {
    let mut canvas = scene.presentation.canvas(size);
    draw(scene, Rect::new(size.centre(), size).padded(-INSET, 0.0), &mut canvas);
    canvas
}

/// The height of the heading, the counts and the remarks. In a room of this height, [`draw`] draws only those.
pub(crate) fn summary_height(scene: &Scene<'_>, width: f64) -> f64 {
    Summary::of(&Count::of_sides(scene), width, None).height()
}

/// The panel's text alternative.
pub(crate) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let view = &scene.view;
    let count = Count::of(scene, view);
    let cut = count.is_cut.then(|| "More requests are to come.".to_owned());
    [of_toll(&count.toll), Vec::from_iter(cut), Lanes::of(view).describe(view)].concat()
}

impl Summary {
    /// The heights in a room of this height, or without one the least that has everything.
    fn of(counts: &[Count<'_, '_>], width: f64, height: Option<f64>) -> Self {
        let tallest = |of: &dyn Fn(&Count<'_, '_>) -> f64| counts.iter().map(of).fold(0.0, f64::max);
        let remarks = tallest(&|count| count.remarks(width).iter().map(|row| row.height + 1.0).sum());
        let spare = match height.map(|height| height - LEAST_HEIGHT) {
            Some(free) if free - remarks >= AMPLE => Spare::Ample,
            free => Spare::Tight(free.unwrap_or(AMPLE)),
        };
        Self { spare, heading: tallest(&|count| Heading::of(count, width, spare).height()), remarks }
    }

    fn height(&self) -> f64 {
        self.heading + COUNTS + self.remarks
    }
}

impl Form {
    /// `free` is the height that the heading, the counts and the remarks leave, and `further` that of the remarks and of the
    /// heading's further lines. `lanes` is `None` if there are no bars to draw.
    fn fitting(free: f64, lanes: Option<usize>, further: f64) -> Self {
        /// The lanes that count for more than the latencies, and those that count for more than tall bars.
        const LANES: [usize; 2] = [2, 5];
        let without_bars = Self { bars: None, has_rate: false, has_latencies: free >= LATENCIES };
        let Some(lanes) = lanes else { return without_bars };
        let needed = lanes.min(LANES[0]);
        let mut spare = free - (BARS[0] + GAP / 2.0 + LINE + needed as f64 * LINE);
        if spare < 0.0 {
            return without_bars;
        }
        let mut take = |height: f64| {
            let fits = height <= spare;
            spare -= if fits { height } else { 0.0 };
            fits
        };
        let has_latencies = take(LATENCIES);
        let lanes = needed + (needed..lanes.min(LANES[1])).filter(|_| take(LINE)).count();
        let has_rate = take(LINE + GAP / 2.0);
        let reserved = (SPARE_LINES * LINE - lanes as f64 * LINE - further).max(0.0);
        let height = (BARS[0] + spare - reserved).clamp(BARS[0], BARS[1]);
        Self { bars: Some((height, lanes)), has_rate, has_latencies }
    }
}

impl<'v, 'a> Count<'v, 'a> {
    fn of(scene: &Scene<'_>, view: &'v View<'a>) -> Self {
        let run = view.recording;
        let is_cut = !run.is_of_lesson() && has_more_to_send(run, view.position, view.snapshot.at);
        let is_open = is_cut || !run.is_of_lesson() && run.is_under_load(view.position);
        Self { view, toll: scene.toll(view), is_cut, is_open }
    }

    /// The scene's count, followed by that of the opposite side.
    fn of_sides(scene: &'v Scene<'a>) -> Vec<Self> {
        [&scene.view].into_iter().chain(scene.opposite).map(|view| Self::of(scene, view)).collect()
    }

    /// At rest, a count that is cut also says how far it goes. In motion, that number would only flicker.
    fn draw_rate(&self, corner: Point, width: f64, is_in_motion: bool, canvas: &mut Canvas) {
        const FIRST: &str = "the first {n} requests, at {rate} a second";
        let view = self.view;
        let Some(schedule) = Schedule::of(view.trace(), view.position) else { return };
        let [low, high] = schedule.rates().map(|rate| text::grouped(rate as usize));
        let rate = if low == high { high } else { view.say("{low} to {high}", &[&low, &high]) };
        let counted = self.toll.traffic.counts().all();
        let forms = if self.is_cut
            && !is_in_motion
            && counted > 1
            && view.has_word_like(FIRST, "{n} requests a second")
        {
            vec![
                view.say(FIRST, &[&text::grouped(counted), &rate]),
                view.say_number("the first {n} requests", counted),
            ]
        } else if rate == "1" {
            vec![view.word("1 request a second")]
        } else {
            vec![view.say("{n} requests a second", &[&rate])]
        };
        canvas.label(
            &Label::of_forms(forms, left(SMALL.size), Ink::Muted),
            corner.moved(0.0, LINE / 2.0),
            width,
        );
    }

    /// Draws the legend with its numbers, and as many remarks below it as fit.
    fn draw_counts(&self, room: Rect, canvas: &mut Canvas) {
        if room.size.height < COUNTS - 1.0 {
            return;
        }
        canvas.draw_all(self.legend(room.size.width).starting_at(room.corner().moved(0.0, COUNTS / 2.0)));
        let mut top = room.corner().moved(0.0, COUNTS);
        for remark in self.remarks(room.size.width) {
            let height = remark.height;
            if top.y + height <= room.bottom() {
                canvas.draw_all(remark.starting_at(top.moved(0.0, height / 2.0)));
                top.y += height + 1.0;
            }
        }
    }

    /// The pending requests come and go during playback, so they stand last and only take the room that is left.
    fn legend(&self, width: f64) -> Row {
        const SIZES: [f64; 3] = [12.5, 11.0, 10.0];
        let Counts { ok, stale, failed, pending, .. } = self.toll.traffic.counts();
        let entry = |fill: Fill, label, number, size: f64| {
            let side = size * 0.85;
            let swatch =
                Row::of_marks(fill.marks(Rect::square(Point::default(), side)), Size::new(side, side));
            let words = Row::text(self.view.say_number(label, number), Lettering::plain(size), Ink::Text);
            if words.width > 0.0 { Row::joined([swatch, words], size / 3.0) } else { Row::default() }
        };
        let ended = |size: f64| {
            let kinds = [
                (Fill::Ok, "{n} ok", ok),
                (Fill::Stale, "{n} stale", stale),
                (Fill::Failed, "{n} failed", failed),
            ];
            Row::joined(kinds.map(|(fill, label, number)| entry(fill, label, number, size)), size * 0.8)
        };
        let size = SIZES.into_iter().find(|size| ended(*size).width <= width).unwrap_or(SIZES[2]);
        let all = Row::joined([ended(size), entry(Fill::Pending, "{n} pending", pending, size)], size * 0.8);
        if pending > 0 && all.width <= width { all } else { ended(size).shrunk_to(width) }
    }

    /// What the counts hide: writes that were ok and are gone, writes that failed and may be there, and latencies that are not
    /// Cassandra's.
    fn remarks(&self, width: f64) -> Vec<Row> {
        const DISCARDED: label::Noun = ["1 concurrent write discarded", "{n} concurrent writes discarded"];
        const UNKNOWN: label::Noun =
            ["1 failed put may have taken effect", "{n} failed puts may have taken effect"];
        const LATE: label::Noun = [
            "1 get waited half the timeout to retry; Cassandra retries sooner",
            "{n} gets waited half the timeout to retry; Cassandra retries sooner",
        ];
        let Toll { traffic, losses, .. } = &self.toll;
        let counted = [
            (losses.discarded, DISCARDED),
            (traffic.unknown_puts(), UNKNOWN),
            (traffic.late_retries(), LATE),
        ];
        let counted = counted.into_iter().filter(|(number, _)| *number > 0);
        let all =
            self.split_brain().into_iter().chain(counted.map(|(number, noun)| self.view.count(number, noun)));
        all.map(|words| Row::paragraph(&words, SMALL, Ink::Text, width)).collect()
    }

    fn split_brain(&self) -> Option<String> {
        let view = self.view;
        let SplitBrain { keys, healed, siblings, overwritten, .. } = self.toll.split;
        let keys = (keys > 0).then(|| view.count(keys, label::KEYS))?;
        let result = |label, number| {
            view.say(label, &[&view.say("{keys} written on both sides", &[&keys]), &text::grouped(number)])
        };
        Some(match (healed, overwritten) {
            (0, _) => view.say("{keys} written on both sides of the split", &[&keys]),
            (_, 0) => result("{split}: {n} became siblings", siblings),
            _ => result("{split}: {n} kept only one side’s value", overwritten),
        })
    }

    fn draw_latencies(&self, corner: Point, width: f64, canvas: &mut Canvas) {
        /// In a wider table, a number would stand too far from its name.
        const WIDEST: f64 = 300.0;
        /// The edges of the columns, as shares of the table's width.
        const EDGES: [f64; 4] = [0.0, 0.38, 0.7, 1.0];
        let view = self.view;
        let mut rows = vec![([view.word("if answered"), view.word("median"), "99 %".to_owned()], Ink::Muted)];
        for (kind, requests) in [("put", self.toll.traffic.puts()), ("get", self.toll.traffic.gets())] {
            if let [Some(median), Some(tail)] =
                [MEDIAN, TAIL].map(|rank| requests.percentile(rank).map(text::rounded_up))
            {
                rows.push(([view.word(kind), median, tail], Ink::Text));
            }
        }
        if rows.len() == 1 {
            return;
        }
        let edges = EDGES.map(|share| share * width.min(WIDEST));
        for (row, (cells, ink)) in (0..).zip(rows) {
            for (cell, column) in cells.into_iter().zip(edges.windows(2)) {
                let at = corner.moved(column[0], LINE * (f64::from(row) + 0.5));
                canvas.label(
                    &Label::new(cell, left(12.0), ink).down_to(10.0),
                    at,
                    column[1] - column[0] - GAP,
                );
            }
        }
    }
}
