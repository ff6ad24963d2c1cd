//! The rows beneath that of the requests: the latencies of puts and of gets, and the stale copies with the hints held.

use super::bars::Axes;
use super::form::{Form, Shape, WantedRow};
use super::{Beside, GAP, LINE, SMALL, TITLE, TITLE_LINE};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{left, right};
use crate::facts::load::on_timeline;
use crate::facts::rows::{Row, Rows, Survey, Trend};
use crate::facts::series::{RequestKind, Series, Tail};
use crate::narration::{label, text};
use crate::story::Scene;
use crate::views::common::row::Row as Words;
use crate::{Size, View};
use ringside_core::{Span, Time};
use ringside_sim::traffic::CopySample;

/// The width at the left of the plots that has their scales.
pub(super) const GUTTER: f64 = 40.0;
const SMALLEST: f64 = 10.0;
/// The opacity of the tail of a bar, and of the area of the stale copies.
const PALE: f64 = 0.35;
const HINTS: Stroke = Stroke::dashed(Ink::Text, 1.3);

/// One side's rows.
pub(super) struct Plots<'p, 'a> {
    view: &'p View<'a>,
    series: Series,
    rows: Rows,
    /// The survey of the whole story if that is known, and of both sides of a comparison.
    survey: Survey,
    /// Whether the rows have the latencies as numbers too, since no table beside them does.
    writes_latencies: bool,
}

/// The sign of a legend's entry.
#[derive(Clone, Copy)]
enum Sign {
    Dark,
    Pale,
    Dashed,
}

/// An entry of a row's legend, with its number.
type Entry = (Sign, String);

impl<'p, 'a> Plots<'p, 'a> {
    /// `None` in a lesson, and before the first workload.
    pub(super) fn of(scene: &'p Scene<'a>, beside: Beside) -> Option<Self> {
        let view = &scene.view;
        view.load_period()?;
        let rows = Some(scene.rows()).filter(|rows| *rows != Rows::Table)?;
        let series = Series::of(view, scene.opposite)?;
        // A bar that has just begun may reach higher than it will in the end, so a chosen survey still needs the peaks so far.
        let survey = |view: &View<'_>, series: &Series| match rows {
            Rows::Chosen(whole) => whole.and(Survey::of_peaks(series)),
            Rows::Table | Rows::Latencies | Rows::All => Survey::of(view, series),
        };
        let opposite = scene.opposite.and_then(|other| Some(survey(other, &Series::of(other, Some(view))?)));
        let survey = opposite.into_iter().fold(survey(view, &series), Survey::and);
        Some(Self { view, series, rows, survey, writes_latencies: !beside.has_percentiles })
    }

    pub(super) fn wanted(&self) -> [WantedRow; 3] {
        [0, 1, 2].map(|index| {
            let row = Row::ALL[index];
            let trend = self.survey.trends[index];
            let has_numbers = trend != Trend::Zero && (self.writes_latencies || row == Row::StaleCopies);
            WantedRow {
                shape: Shape::of(self.rows, row, trend),
                varies: trend == Trend::Varying || self.rows == Rows::Latencies && row != Row::StaleCopies,
                has_numbers,
            }
        })
    }

    /// Draws the rows that have a plot, from `corner` down, and returns their height.
    pub(super) fn draw_plots(&self, form: &Form, axes: &Axes, corner: Point, canvas: &mut Canvas) -> f64 {
        let plotted =
            || Row::ALL.into_iter().zip(form.shapes).filter(|it| it.1 == Shape::Plot).map(|it| it.0);
        let highest_bar = |row| match row {
            Row::Latency(kind) => self.survey.highest_bars[kind as usize].as_micros(),
            Row::StaleCopies => 0,
        };
        let longest = round_scale(plotted().map(highest_bar).fold(0, u64::max).max(1_000));
        let mut top = corner.moved(0.0, GAP);
        for row in plotted() {
            self.draw_title(row, Shape::Plot, top, axes.right - corner.x, canvas);
            let room = Rect::between(
                Point::new(axes.left, top.y + TITLE_LINE),
                Point::new(axes.right, top.y + TITLE_LINE + form.plot),
            );
            canvas.draw_all([room.top(), room.bottom()].map(|y| axes.rule(y)));
            let scale = match row {
                Row::Latency(kind) => self.draw_latencies(kind, axes, room, longest, canvas),
                Row::StaleCopies => self.draw_copies(axes, room, canvas),
            };
            let scale = Label::new(scale, right(SMALLEST), Ink::Muted).down_to(9.0);
            canvas.label(&scale, room.corner().moved(-GAP / 2.0, SMALLEST / 3.0), GUTTER - GAP / 2.0);
            top.y += Shape::Plot.height(form.plot);
        }
        top.y - corner.y - GAP
    }

    /// Draws the rows that are only numbers, with the line that says what the latencies measure after theirs. Returns their height.
    pub(super) fn draw_lines(&self, form: &Form, corner: Point, width: f64, canvas: &mut Canvas) -> f64 {
        let mut top = corner;
        for (row, shape) in Row::ALL.into_iter().zip(form.shapes) {
            if row == Row::StaleCopies && form.has_latency() {
                let note = Label::of_forms(self.notes(form.has_plots()), left(SMALLEST + 1.0), Ink::Muted)
                    .down_to(SMALLEST);
                canvas.label(&note, top.moved(0.0, LINE / 2.0), width);
                top.y += LINE;
            }
            if shape == Shape::Line {
                self.draw_title(row, shape, top, width, canvas);
                top.y += TITLE_LINE;
            }
        }
        top.y - corner.y
    }

    /// The wordings of what the latencies measure, the fullest first.
    fn notes(&self, has_plot: bool) -> Vec<String> {
        const ANSWERED: &str = "if answered";
        let view = self.view;
        let window = match self.series.window() {
            Some(span) if self.writes_latencies => view.say("last {time}", &[&span.to_string()]),
            // Beside a plot, the numbers could be taken for those of its highest bars.
            None if self.writes_latencies && has_plot && view.has_word_like("overall", ANSWERED) => {
                view.word("overall")
            }
            Some(_) | None => String::new(),
        };
        let place =
            |label| if view.has_word_like(label, ANSWERED) { view.word(label) } else { String::new() };
        let places = [place("latency at the coordinator"), place("at the coordinator"), String::new()];
        places.map(|place| label::joined([place, view.word(ANSWERED), window.clone()], ", ")).to_vec()
    }

    /// Draws a row's title, and its numbers at the right. Above a plot, they are also its legend.
    fn draw_title(&self, row: Row, shape: Shape, corner: Point, width: f64, canvas: &mut Canvas) {
        let view = self.view;
        let named = |label, older| view.word(if view.has_word_like(label, older) { label } else { older });
        let (title, wordings) = match row {
            Row::Latency(kind @ RequestKind::Puts) => {
                (named("Puts", "put"), self.latency_entries(kind, shape))
            }
            Row::Latency(kind) => (named("Gets", "get"), self.latency_entries(kind, shape)),
            Row::StaleCopies => (view.word("Stale copies"), self.copy_entries(shape)),
        };
        let start = corner.moved(0.0, LINE / 2.0);
        let title = canvas.label(&Label::new(title, TITLE, Ink::Text).down_to(SMALLEST), start, width / 2.5);
        let room = width - title.size.width - 2.0 * GAP;
        if shape == Shape::Line {
            let lines = wordings.into_iter().map(|all| label::joined(all.into_iter().map(|it| it.1), ", "));
            let numbers = Label::of_forms(lines, right(SMALL.size), Ink::Text).down_to(SMALLEST);
            canvas.label(&numbers, start.moved(width, 0.0), room);
            return;
        }
        let mut all =
            wordings.iter().flat_map(|entries| [SMALL.size, SMALLEST].map(|size| legend(entries, size)));
        let shortest = || legend(wordings.last().map_or(&[], Vec::as_slice), SMALLEST).shrunk_to(room);
        let legend = all.find(|it| it.width <= room).unwrap_or_else(shortest);
        let left = start.moved(width - legend.width, 0.0);
        canvas.draw_all(legend.starting_at(left));
    }

    /// The wordings of a latency's numbers, the fullest first. Beside a plot, the tail is the one that its bars have.
    fn latency_entries(&self, kind: RequestKind, shape: Shape) -> Vec<Vec<Entry>> {
        const WITHIN: &str = "99 % within {time}";
        const SLOWEST: &str = "slowest {time}";
        let view = self.view;
        let wanted = if shape == Shape::Plot { self.series.tail(kind) } else { Tail::Percentile99 };
        let latency = self.series.latency(kind, wanted).filter(|_| self.writes_latencies);
        if latency.is_none() && shape == Shape::Line {
            return vec![vec![(Sign::Dark, view.say_number("{n} ok", 0))]];
        }
        let [median, tail] = latency.map(|it| [it.median, it.tail].map(text::rounded_up)).unwrap_or_default();
        let has_word = |label| view.has_word_like(label, "median");
        let share = |share: &str| label::joined([share.to_owned(), tail.clone()], ": ");
        let tails = match latency.map_or(wanted, |it| it.tail_is) {
            Tail::Slowest if has_word(SLOWEST) => vec![view.say(SLOWEST, &[&tail]).trim().to_owned()],
            Tail::Slowest => vec![share("100 %")],
            Tail::Percentile99 if has_word(WITHIN) && latency.is_some() => {
                vec![view.say(WITHIN, &[&tail]), share("99 %")]
            }
            Tail::Percentile99 => vec![share("99 %")],
        };
        let median = label::joined([view.word("median"), median], " ");
        tails.into_iter().map(|tail| vec![(Sign::Dark, median.clone()), (Sign::Pale, tail)]).collect()
    }

    /// The wordings of the numbers of the stale copies and the hints, the fullest first.
    fn copy_entries(&self, shape: Shape) -> Vec<Vec<Entry>> {
        let view = self.view;
        let (at, last) = self.series.copies.last().copied().unwrap_or_default();
        let time = |at: Time| text::rounded(on_timeline(view, at));
        // A sample can be a whole bar old, so it comes with its time.
        let latest = view.say("{n} at {time}", &[&text::grouped(last.stale), &time(at)]);
        let merging = |label, older| if view.has_word_like(label, older) { label } else { older };
        let wordings = if self.series.window().is_some() {
            let hints = |many| view.count(last.hints, ["1 hint", many]);
            let merged = hints(merging("{n} hints, merged by key", "{n} hints held"));
            let short = hints(merging("{n} merged hints", "{n} hints"));
            vec![[latest.clone(), merged], [latest.clone(), short], [latest, hints("{n} hints")]]
        } else {
            let [stale, hints] = self.series.peaks();
            let line =
                |label| if shape == Shape::Plot && hints > 0 { view.word(label) } else { String::new() };
            let peak = view.say_number("peak {n}", stale);
            let (end, single) = match self.series.recovery() {
                Some(since) => (view.say("0 since {time}", &[&time(since)]), peak.clone()),
                None => (latest.clone(), latest),
            };
            let both = if stale == 0 { peak } else { label::joined([peak, end], "; ") };
            let merged = [merging("hints, merged by key", "hints held"), merging("merged hints", "hints")];
            let with_merging =
                [both, single.clone()].map(|copies| merged.map(|hints| [copies.clone(), line(hints)]));
            with_merging.into_iter().flatten().chain([[single, line("hints")]]).collect()
        };
        wordings.into_iter().map(|[stale, hints]| vec![(Sign::Pale, stale), (Sign::Dashed, hints)]).collect()
    }

    /// Draws each bar's tail behind its median, and returns the text of the scale. `longest` is the µs of a bar of full height.
    fn draw_latencies(
        &self,
        kind: RequestKind,
        axes: &Axes,
        room: Rect,
        longest: u64,
        canvas: &mut Canvas,
    ) -> String {
        // Even the shortest latency differs from a bar without an answer.
        let top = |span: Span| {
            room.bottom() - (room.size.height * span.as_micros() as f64 / longest as f64).max(1.0)
        };
        for (bar, latency) in self.series.bars(kind) {
            let [median, tail] = [latency.median, latency.tail].map(top);
            if tail < median {
                canvas.draw(Sign::Pale.fill(axes.bar(bar, tail, median)));
            }
            canvas.draw(Sign::Dark.fill(axes.bar(bar, median, room.bottom())));
        }
        axes.offer_bars(self.view, Some(kind), [room.top(), room.bottom()], canvas);
        Span::from_micros(longest).to_string()
    }

    /// Draws the stale copies as an area and the hints as a line, and returns the text of the scale.
    fn draw_copies(&self, axes: &Axes, room: Rect, canvas: &mut Canvas) -> String {
        /// With a smaller scale, a single stale copy would look like a backlog.
        const LEAST_SCALE: u64 = 10;
        let most = round_scale((self.survey.most_copies as u64).max(LEAST_SCALE));
        let curve = |count: fn(&CopySample) -> usize| -> Vec<Point> {
            let height = |count: usize| {
                if count == 0 { 0.0 } else { (room.size.height * count as f64 / most as f64).max(1.5) }
            };
            let samples = self.series.copies.iter();
            samples.map(|(at, it)| Point::new(axes.x(*at), room.bottom() - height(count(it)))).collect()
        };
        let [stale, hints] = self.series.peaks();
        let mut area = curve(|it| it.stale);
        if let [first, .., last] = area[..]
            && stale > 0
        {
            area.extend([last, first].map(|point| Point::new(point.x, room.bottom())));
            canvas.draw(Mark::polygon(&area).fill(Ink::Muted).faded(PALE));
        }
        if hints > 0 && self.series.copies.len() > 1 {
            canvas.draw(Mark::path(&curve(|it| it.hints)).stroke(HINTS));
        }
        text::grouped(most as usize)
    }
}

impl Sign {
    fn fill(self, rect: Rect) -> Mark {
        match self {
            Self::Dark => rect.polygon().fill(Ink::Muted),
            Self::Pale => rect.polygon().fill(Ink::Muted).faded(PALE),
            Self::Dashed => rect.midline().mark().stroke(HINTS),
        }
    }
}

fn legend(entries: &[Entry], size: f64) -> Words {
    let entry = |(sign, words): &Entry| {
        let side = size * 0.8;
        let swatch = Size::new(if matches!(sign, Sign::Dashed) { side * 1.7 } else { side }, side);
        let sign = Words::of_marks(vec![sign.fill(Rect::new(Point::default(), swatch))], swatch);
        Words::joined([sign, Words::text(words.as_str(), Lettering::plain(size), Ink::Text)], size / 4.0)
    };
    Words::joined(entries.iter().filter(|(_, words)| !words.is_empty()).map(entry), size * 0.6)
}

/// The least round number that is at least `value`, which is at least 10.
fn round_scale(value: u64) -> u64 {
    const TENTHS: [u64; 9] = [10, 15, 20, 30, 40, 50, 60, 80, 100];
    let unit = 10_u64.pow(value.max(10).ilog10() - 1);
    TENTHS
        .into_iter()
        .map(|tenths| tenths.saturating_mul(unit))
        .find(|round| *round >= value)
        .unwrap_or(value)
}
