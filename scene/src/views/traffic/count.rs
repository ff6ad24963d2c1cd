//! The numbers of a workload's panel: the rate, the counts with their legend, the remarks on what those hide, and a lesson's table
//! of latencies.

use super::bars::Fill;
use super::heading::{Heading, Spare};
use super::{COUNTS, GAP, LEAST_HEIGHT, LINE, SMALL, TITLE};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{left, right};
use crate::facts::busy::Utilization;
use crate::facts::load::{Schedule, final_count, has_more_to_send, shown_since};
use crate::facts::rows::Rows;
use crate::facts::totals::{Among, MEDIAN, TAIL, Totals};
use crate::narration::{label, text};
use crate::story::Scene;
use crate::views::common::row::Row;
use crate::{Size, View};
use ringside_sim::traffic::{Counts, SplitBrain};

/// The height, besides the heading's first line, the counts and the remarks, from which the heading keeps its full wording.
const AMPLE: f64 = 150.0;
const SUCCEED: &str = "{rate} a second, {n} succeed";

/// What a run has counted up to a moment.
pub(super) struct Count<'v, 'a> {
    pub(super) view: &'v View<'a>,
    pub(super) totals: Totals,
    /// Whether the story's workloads have more requests than are counted.
    pub(super) is_cut: bool,
    /// Whether it is cut, or has pending requests of a workload.
    pub(super) is_open: bool,
    /// Whether the sides of a comparison have failures of different kinds, which only their share of all requests can compare.
    pub(super) differs_in_kind: bool,
}

/// The heights of the parts that are never dropped. Both sides of a comparison get the same.
pub(super) struct Summary {
    pub(super) spare: Spare,
    pub(super) heading: f64,
    pub(super) remarks: f64,
}

impl Summary {
    /// The heights in a room of this height, or without one the least that has everything.
    pub(super) fn of(counts: &[Count<'_, '_>], width: f64, height: Option<f64>) -> Self {
        let tallest = |of: &dyn Fn(&Count<'_, '_>) -> f64| counts.iter().map(of).fold(0.0, f64::max);
        let remarks = tallest(&|count| count.remarks(width).iter().map(|row| row.height + 1.0).sum());
        let spare = match height.map(|height| height - LEAST_HEIGHT) {
            Some(free) if free - remarks >= AMPLE => Spare::Ample,
            free => Spare::Tight(free.unwrap_or(AMPLE)),
        };
        Self { spare, heading: tallest(&|count| Heading::of(count, width, spare).height()), remarks }
    }

    pub(super) fn height(&self) -> f64 {
        self.heading + COUNTS + self.remarks
    }
}

impl<'v, 'a> Count<'v, 'a> {
    pub(super) fn of(scene: &Scene<'_>, view: &'v View<'a>) -> Self {
        let run = view.recording;
        let may_go_on = !run.leaves_workloads_to_lesson() && view.close_up().is_none();
        let is_cut = may_go_on && has_more_to_send(run, view.position, view.snapshot.at);
        let is_open = is_cut || may_go_on && run.is_under_load(view.position) && final_count(view).is_none();
        let failing = |side: &View<'_>| {
            let traffic = side.recording.traffic_between(shown_since(side), side.position);
            (traffic.counts().failed > 0).then(|| Among::of(&traffic))
        };
        let kinds = scene.opposite.and_then(|opposite| failing(&scene.view).zip(failing(opposite)));
        let differs_in_kind = kinds.is_some_and(|(own, other)| own != other);
        Self { view, totals: scene.totals(view), is_cut, is_open, differs_in_kind }
    }

    /// The scene's count, followed by that of the opposite side.
    pub(super) fn of_sides(scene: &'v Scene<'a>) -> Vec<Self> {
        [&scene.view].into_iter().chain(scene.opposite).map(|view| Self::of(scene, view)).collect()
    }

    /// Draws the line above the bars: the row's title, if it has one, and the rate. At rest, a count that is cut also says how far it
    /// goes. In motion, that number would only flicker.
    pub(super) fn draw_rate(&self, scene: &Scene<'_>, corner: Point, width: f64, canvas: &mut Canvas) {
        const FIRST: &str = "the first {n} requests, at {rate} a second";
        const RATE: &str = "{n} requests a second";
        let view = self.view;
        let Some(schedule) = Schedule::shown(view) else { return };
        let [low, high] = schedule.rates().map(|rate| text::grouped(rate as usize));
        let rate = if low == high { high } else { view.say("{low} to {high}", &[&low, &high]) };
        let older = if rate == "1" { "1 request a second" } else { RATE };
        let has_title = scene.rows() != Rows::Table && view.has_word_like("Requests", older);
        let counted = self.totals.traffic.counts().all();
        let forms = if let Some(forms) =
            self.throughput().filter(|_| has_title && view.has_word_like(SUCCEED, older))
        {
            forms
        } else if self.is_cut && !scene.is_in_motion && counted > 1 && view.has_word_like(FIRST, RATE) {
            vec![
                view.say(FIRST, &[&text::grouped(counted), &rate]),
                view.say_number("the first {n} requests", counted),
            ]
        } else if has_title && view.has_word_like("{n} a second", older) {
            vec![view.say("{n} a second", &[&rate])]
        } else if rate == "1" {
            vec![view.word(older)]
        } else {
            vec![view.say(RATE, &[&rate])]
        };
        let start = corner.moved(0.0, LINE / 2.0);
        if has_title {
            let title =
                canvas.label(&Label::new(view.word("Requests"), TITLE, Ink::Text), start, width / 2.0);
            let rate = Label::of_forms(forms, right(SMALL.size), Ink::Muted).down_to(10.0);
            canvas.label(&rate, start.moved(width, 0.0), width - title.size.width - 2.0 * GAP);
        } else {
            canvas.label(&Label::of_forms(forms, left(SMALL.size), Ink::Muted), start, width);
        }
    }

    /// The wordings of the latest rate and of its successes; `None` unless the nodes have a capacity.
    fn throughput(&self) -> Option<Vec<String>> {
        let view = self.view;
        let utilization = Utilization::of(view)?;
        let [rate, successes] = utilization.throughput(view, &self.totals.traffic)?.map(text::grouped);
        // The other numbers of a workload that has ended cover all of it.
        let covered = utilization.times.end.since(utilization.times.start).to_string();
        let covered = utilization.has_ended.then(|| view.say("last {time}", &[&covered]));
        let forms = [view.say(SUCCEED, &[&rate, &successes]), view.say("{n} a second", &[&rate])];
        Some(forms.map(|form| label::joined([form].into_iter().chain(covered.clone()), ", ")).to_vec())
    }

    /// Draws the legend with its numbers at the top of a room, if it fits.
    pub(super) fn draw_counts(&self, room: Rect, canvas: &mut Canvas) {
        if room.size.height >= COUNTS - 1.0 {
            canvas.draw_all(self.legend(room.size.width).starting_at(room.corner().moved(0.0, COUNTS / 2.0)));
        }
    }

    /// Draws as many remarks as fit between `top` and `bottom`.
    pub(super) fn draw_remarks(&self, mut top: Point, width: f64, bottom: f64, canvas: &mut Canvas) {
        for remark in self.remarks(width) {
            let height = remark.height;
            if top.y + height <= bottom {
                canvas.draw_all(remark.starting_at(top.moved(0.0, height / 2.0)));
                top.y += height + 1.0;
            }
        }
    }

    /// The pending requests come and go during playback, so they stand last and only take the room that is left.
    fn legend(&self, width: f64) -> Row {
        const SIZES: [f64; 3] = [12.5, 11.0, 10.0];
        let Counts { ok, stale, failed, pending, .. } = self.totals.traffic.counts();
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

    /// What the counts hide: writes that were ok and are gone, and writes that failed and may be there.
    fn remarks(&self, width: f64) -> Vec<Row> {
        const DISCARDED: label::Noun = ["1 concurrent write discarded", "{n} concurrent writes discarded"];
        const UNKNOWN: label::Noun =
            ["1 failed put may have taken effect", "{n} failed puts may have taken effect"];
        let Totals { traffic, losses, .. } = &self.totals;
        let counted = [(losses.discarded, DISCARDED), (traffic.unknown_puts(), UNKNOWN)];
        let counted = counted.into_iter().filter(|(number, _)| *number > 0);
        let all =
            self.split_brain().into_iter().chain(counted.map(|(number, noun)| self.view.count(number, noun)));
        all.map(|words| Row::paragraph(&words, SMALL, Ink::Text, width)).collect()
    }

    fn split_brain(&self) -> Option<String> {
        let view = self.view;
        let SplitBrain { keys, healed, siblings, overwritten, .. } = self.totals.split;
        let keys = (keys > 0).then(|| view.count(keys, label::KEYS))?;
        let result = |label, number| {
            view.say(label, &[&view.say("{keys} written on both sides", &[&keys]), &text::grouped(number)])
        };
        Some(if overwritten > 0 && healed == overwritten {
            result("{split}: {n} kept only one side’s value", overwritten)
        } else if overwritten == 0 && healed > 0 {
            result("{split}: {n} became siblings", siblings)
        } else {
            view.say("{keys} written on both sides of the split", &[&keys])
        })
    }

    pub(super) fn draw_latencies(&self, corner: Point, width: f64, canvas: &mut Canvas) {
        /// In a wider table, a number would stand too far from its name.
        const WIDEST: f64 = 300.0;
        /// The edges of the columns, as shares of the table's width.
        const EDGES: [f64; 4] = [0.0, 0.38, 0.7, 1.0];
        let view = self.view;
        let mut rows = vec![([view.word("if answered"), view.word("median"), "99 %".to_owned()], Ink::Muted)];
        for (kind, requests) in [("put", self.totals.traffic.puts()), ("get", self.totals.traffic.gets())] {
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
