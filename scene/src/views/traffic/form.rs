//! Which parts of a workload's panel fit into a height.
//!
//! As the height shrinks, flat rows go first, then lanes beyond the second, the rows that vary, and the bars of the requests. The
//! counts and their remarks stay.

use super::{GAP, LEAST_HEIGHT, LINE, TITLE_LINE};
use crate::facts::rows::{Row, Rows, Trend};

/// The least, the usual and the greatest height of the requests' bars, and of another row's plot.
const BARS: [f64; 3] = [30.0, 60.0, 130.0];
const PLOT: [f64; 3] = [24.0, 42.0, 90.0];
/// The greatest height of the requests' bars above other plots, which mostly have more to show.
const BARS_ABOVE_PLOTS: f64 = 64.0;
/// The height of a lesson's table of latencies.
const TABLE: f64 = 3.0 * LINE + 2.0 * GAP;
/// The lines that are kept free for faults and remarks, so that the bars keep their height when the first of those appear.
const SPARE_LINES: f64 = 3.0;
/// The lanes that count for more than any row, and the most that are drawn.
const LANES: [usize; 2] = [2, 5];

/// How much of a row is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Shape {
    #[default]
    Absent,
    /// Its title and its numbers.
    Line,
    Plot,
}

/// What a row would like to be.
#[derive(Clone, Copy, Default)]
pub(super) struct WantedRow {
    pub(super) shape: Shape,
    pub(super) varies: bool,
    /// Whether its line says anything without its plot.
    pub(super) has_numbers: bool,
}

/// What a panel would draw in any height.
pub(super) struct Wanted {
    /// The number of lanes; `None` if there are no bars to draw.
    pub(super) lanes: Option<usize>,
    /// Whether the time axis marks the part that the curves of the Charts view cover.
    pub(super) marks_curves: bool,
    /// In the order of [`Row::ALL`].
    pub(super) rows: [WantedRow; 3],
    pub(super) has_table: bool,
    /// Whether nodes with a capacity meet several rates. The successes in the title of the requests, and the latencies, then count for
    /// more than any plot.
    pub(super) is_about_rate: bool,
}

/// What fits into a room. Both sides of a comparison get the same.
#[derive(Clone, Copy, Default)]
pub(super) struct Form {
    pub(super) bars: Option<BarRow>,
    /// In the order of [`Row::ALL`].
    pub(super) shapes: [Shape; 3],
    /// The height of each plot.
    pub(super) plot: f64,
    pub(super) has_table: bool,
}

/// The row of the requests, and the number of lanes on its time axis.
#[derive(Clone, Copy)]
pub(super) struct BarRow {
    pub(super) height: f64,
    pub(super) has_title: bool,
    pub(super) lanes: usize,
}

/// The height that is left to give out.
struct Spare(f64);

impl Shape {
    /// The shape of a row with this trend, if there is room. A flat row of a story that cannot change is only its numbers.
    pub(super) const fn of(rows: Rows, row: Row, trend: Trend) -> Self {
        match (rows, row, trend) {
            (Rows::Table, ..)
            | (Rows::Latencies, Row::StaleCopies, _)
            | (Rows::Chosen(_), _, Trend::Zero)
            | (_, Row::Latency(_), Trend::Zero) => Self::Absent,
            (Rows::Chosen(_), _, Trend::Flat) => Self::Line,
            (Rows::Latencies | Rows::All | Rows::Chosen(_), ..) => Self::Plot,
        }
    }

    /// The height of a row of this shape, whose plot would have the height `plot`.
    pub(super) fn height(self, plot: f64) -> f64 {
        match self {
            Self::Absent => 0.0,
            Self::Line => TITLE_LINE,
            Self::Plot => GAP + TITLE_LINE + plot + GAP / 2.0,
        }
    }
}

impl Form {
    /// `free` is the height that the heading, the counts and the remarks leave, and `further` that of the remarks and of the
    /// heading's further lines.
    pub(super) fn fitting(free: f64, wanted: &Wanted, further: f64) -> Self {
        let mut spare = Spare(free);
        let mut form = Self::default();
        let axis = if wanted.marks_curves { 2.0 * LINE } else { LINE };
        let lanes = wanted.lanes.unwrap_or(0);
        let first_lanes = lanes.min(LANES[0]);
        let has_bars =
            wanted.lanes.is_some() && spare.take(BARS[0] + GAP / 2.0 + axis + first_lanes as f64 * LINE);
        let most = if has_bars { Shape::Plot } else { Shape::Line };

        form.has_table = wanted.has_table && spare.take(TABLE);
        let has_title_first = has_bars && wanted.is_about_rate && spare.take(TITLE_LINE);
        if wanted.is_about_rate {
            form.grow(wanted, |row| row.varies, Shape::Line, &mut spare);
        }
        form.grow(wanted, |row| row.varies, most, &mut spare);
        form.grow(wanted, |row| row.varies, Shape::Line, &mut spare);
        let lanes =
            first_lanes + (first_lanes..lanes.min(LANES[1])).filter(|_| has_bars && spare.take(LINE)).count();
        let has_title = has_title_first || has_bars && spare.take(TITLE_LINE);
        form.grow(wanted, |row| !row.varies, Shape::Line, &mut spare);
        let reserved = (SPARE_LINES * LINE - lanes as f64 * LINE - further).max(0.0);
        // Flat rows get their plots only all together. One of them would lose its plot again as soon as another row varies.
        let fullest = Self { shapes: wanted.rows.map(|row| row.shape), ..form };
        let more = fullest.height_of_rows(PLOT[0]) - form.height_of_rows(PLOT[0]);
        if has_bars && more + reserved <= spare.0 {
            form.grow(wanted, |row| !row.varies, Shape::Plot, &mut spare);
        }

        let plots = form.shapes.iter().filter(|shape| **shape == Shape::Plot).count() as f64;
        // Bars and plots grow in the proportion in which they reach their usual heights together.
        let free = (spare.0 - reserved).max(0.0);
        let share = (BARS[1] - BARS[0]) / (BARS[1] - BARS[0] + plots * (PLOT[1] - PLOT[0]));
        let height = (BARS[0] + free * share).min(if form.has_plots() { BARS_ABOVE_PLOTS } else { BARS[2] });
        form.plot = (PLOT[0] + (free - (height - BARS[0])) / plots.max(1.0)).min(PLOT[2]);
        form.bars = has_bars.then_some(BarRow { height, has_title, lanes });
        form
    }

    pub(super) fn has_plots(&self) -> bool {
        self.shapes.contains(&Shape::Plot)
    }

    /// Whether a row of latencies is drawn. A line then says what those measure.
    pub(super) fn has_latency(&self) -> bool {
        Row::ALL
            .iter()
            .zip(self.shapes)
            .any(|(row, shape)| *row != Row::StaleCopies && shape != Shape::Absent)
    }

    /// Gives each row that `is_chosen` accepts the shape that it wants, but no more than `most`, if that fits. Puts and gets grow
    /// together, since one of them alone would seem to be the only one that matters.
    fn grow(&mut self, wanted: &Wanted, is_chosen: fn(&WantedRow) -> bool, most: Shape, spare: &mut Spare) {
        for group in [0..2, 2..3] {
            let mut grown = *self;
            for (shape, row) in grown.shapes[group.clone()].iter_mut().zip(&wanted.rows[group]) {
                let larger = row.shape.min(most);
                if is_chosen(row) && (row.has_numbers || larger == Shape::Plot) {
                    *shape = larger.max(*shape);
                }
            }
            if spare.take(grown.height_of_rows(PLOT[0]) - self.height_of_rows(PLOT[0])) {
                *self = grown;
            }
        }
    }

    fn height_of_rows(&self, plot: f64) -> f64 {
        let note = if self.has_latency() { LINE } else { 0.0 };
        self.shapes.iter().map(|shape| shape.height(plot)).sum::<f64>() + note
    }
}

impl Spare {
    /// Takes a height if it is left, and returns whether it was.
    fn take(&mut self, height: f64) -> bool {
        let fits = height <= self.0;
        if fits {
            self.0 -= height;
        }
        fits
    }
}

/// The height at which a panel has these rows at their usual size, and room for its lanes and remarks.
pub(super) fn full_height(rows: Rows) -> f64 {
    let shapes = match rows {
        Rows::Table => [Shape::Absent; 3],
        Rows::Latencies => [Shape::Plot, Shape::Plot, Shape::Absent],
        Rows::All => [Shape::Plot; 3],
        Rows::Chosen(survey) => [0, 1, 2].map(|index| Shape::of(rows, Row::ALL[index], survey.trends[index])),
    };
    let requests = TITLE_LINE + BARS[1] + GAP / 2.0;
    let axis = LANES[1] as f64 * LINE + LINE;
    LEAST_HEIGHT + requests + Form { shapes, ..Form::default() }.height_of_rows(PLOT[1]) + axis
}
