//! The picture of a workload's *traffic*, which the Ring, Datacenters and Charts views and a comparison share.
//!
//! It has a heading, and a timeline: *rows* on one time axis, with the lanes of faults beneath them. A row that is only its line of
//! numbers stands below the axis, so that the lanes stay next to the bars that they explain.

mod bars;
mod count;
mod form;
mod heading;
mod lanes;
mod placement;
mod pointing;
pub(crate) mod room;
mod rows;

pub(crate) use placement::{Host, Placement, is_drawn, is_in_figure};
pub(crate) use pointing::request_at;

use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Lettering, Point};
use crate::draw::parts::left;
use crate::facts::busy::has_capacity;
use crate::facts::grid::Grid;
use crate::facts::load::{Schedule, origin_of_timeline};
use crate::facts::rows::Survey;
use crate::facts::series::Series;
use crate::narration::traffic::{of_rows, of_totals};
use crate::story::Scene;
use crate::story::detail::Detail;
use crate::story::rows::is_lesson;
use bars::Axes;
use count::{Count, Summary};
use form::{BarRow, Form, Wanted};
use heading::Heading;
use lanes::Lanes;
use ringside_core::Time;
use rows::Plots;

/// The height of the heading and the counts.
pub(crate) const LEAST_HEIGHT: f64 = heading::HEIGHT + COUNTS;
/// The space at the sides of a panel that fills its picture.
pub(crate) const INSET: f64 = 6.0;
const COUNTS: f64 = 20.0;
pub(crate) const LINE: f64 = 15.0;
const GAP: f64 = 4.0;
/// The height of a row's title, with the space below it.
const TITLE_LINE: f64 = LINE + GAP / 2.0;
const SMALL: Lettering = Lettering::plain(11.5);
const TITLE: Lettering = left(12.0).bold();

/// What the Charts view shows beside the traffic.
#[derive(Clone, Copy, Default)]
pub(crate) struct Beside {
    /// The time from which its curves have the requests, if they lack earlier ones.
    pub(crate) curves_since: Option<Time>,
    /// Whether it has a table of percentiles, which the rows then do not repeat.
    pub(crate) has_percentiles: bool,
}

/// One side's panel, as it is drawn from the top down.
struct Panel<'p, 'a> {
    scene: &'p Scene<'a>,
    count: &'p Count<'p, 'a>,
    /// `None` in a lesson, and before the first workload.
    plots: Option<Plots<'p, 'a>>,
    form: Form,
    room: Rect,
    /// The height at which the next part begins.
    top: f64,
}

/// Draws the fullest form of the panel that fits.
pub(crate) fn draw(scene: &Scene<'_>, room: Rect, canvas: &mut Canvas) {
    draw_beside(scene, room, Beside::default(), canvas);
}

/// As [`draw`], for the Charts view.
pub(crate) fn draw_beside(scene: &Scene<'_>, room: Rect, beside: Beside, canvas: &mut Canvas) {
    let view = &scene.view;
    let width = room.size.width;
    let counts = Count::of_sides(scene);
    let count = &counts[0];
    let summary = Summary::of(&counts, width, Some(room.size.height));
    let grid = Grid::of(view, scene.opposite);
    let curves_since = beside.curves_since.filter(|since| grid.is_some_and(|grid| grid.start < *since));
    let plots = Plots::of(scene, beside);
    let sides = [view].into_iter().chain(scene.opposite);
    let wanted = Wanted {
        lanes: grid.map(|_| sides.map(|side| Lanes::of(side).len()).fold(0, usize::max)),
        marks_curves: curves_since.is_some(),
        rows: plots.as_ref().map(Plots::wanted).unwrap_or_default(),
        has_table: plots.is_none() && !beside.has_percentiles,
        is_about_rate: has_capacity(view.recording)
            && Schedule::shown(view).map(|it| it.rates()).is_some_and(|[low, high]| low < high),
    };
    let form = Form::fitting(room.size.height - summary.height(), &wanted, summary.height() - LEAST_HEIGHT);

    Heading::of(count, width, summary.spare).draw(room.corner(), canvas);
    let mut panel = Panel { scene, count, plots, form, room, top: room.top() + summary.heading };
    if let Some((grid, bars)) = grid.zip(form.bars) {
        panel.draw_timeline(grid, bars, curves_since, canvas);
    } else if panel.plots.is_some() && !scene.presentation.hidden.has(Detail::Tally) {
        canvas.lack_timeline();
    }
    if form.has_plots() {
        panel.draw_numbers(canvas);
        count.draw_remarks(panel.take(summary.remarks), width, room.bottom(), canvas);
    } else {
        panel.draw_counts(canvas);
        count.draw_remarks(panel.take(summary.remarks), width, room.bottom(), canvas);
        panel.draw_numbers(canvas);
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
fn summary_height(scene: &Scene<'_>, width: f64) -> f64 {
    Summary::of(&Count::of_sides(scene), width, None).height()
}

/// The panel's text alternative.
pub(crate) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let view = &scene.view;
    let count = Count::of(scene, view);
    let cut = count.is_cut.then(|| "More requests are to come.".to_owned());
    let series = Series::of(view, scene.opposite).filter(|_| !is_lesson(view.recording));
    let rows = series.map(|series| of_rows(&series, &Survey::of(view, &series))).unwrap_or_default();
    [of_totals(&count.totals), rows, Vec::from_iter(cut), Lanes::of(view).describe(view)].concat()
}

impl Panel<'_, '_> {
    /// Takes this height for a part, and returns the part's top left corner.
    fn take(&mut self, height: f64) -> Point {
        let corner = Point::new(self.room.left(), self.top);
        self.top += height;
        corner
    }

    /// Draws all that shares the time axis. Beside other rows, the counts stand at the bars whose legend they are.
    fn draw_timeline(&mut self, grid: Grid, bars: BarRow, curves_since: Option<Time>, canvas: &mut Canvas) {
        let view = &self.scene.view;
        let width = self.room.size.width;
        let gutter = if self.form.has_plots() { rows::GUTTER } else { 0.0 };
        let axes = Axes { grid, left: self.room.left() + gutter, right: self.room.right() };
        if bars.has_title {
            self.count.draw_rate(self.scene, self.take(TITLE_LINE), width, canvas);
        }
        let top = self.take(bars.height + GAP / 2.0).y;
        axes.draw_bars(&self.count.totals.traffic, top, bars.height, canvas);
        axes.offer_bars(view, None, [top, top + bars.height], canvas);
        if self.form.has_plots() {
            self.draw_counts(canvas);
        }
        if let Some(plots) = &self.plots {
            let corner = Point::new(self.room.left(), self.top);
            self.top += plots.draw_plots(&self.form, &axes, corner, canvas);
        }
        Lanes::of(view).draw(view, &axes, self.take(bars.lanes as f64 * LINE).y, bars.lanes, canvas);
        if let Some(since) = curves_since {
            Lanes::since(view.word("curves"), since).draw(view, &axes, self.take(LINE).y, 1, canvas);
        }
        axes.draw_times(
            origin_of_timeline(view.recording, view.position),
            self.take(LINE).y + LINE / 2.0,
            canvas,
        );
    }

    fn draw_counts(&mut self, canvas: &mut Canvas) {
        let corner = self.take(COUNTS);
        let size = Size::new(self.room.size.width, self.room.bottom() - corner.y);
        self.count.draw_counts(Rect::from_corner(corner, size), canvas);
    }

    /// Draws the rows that are only numbers, or the table that takes their place.
    fn draw_numbers(&mut self, canvas: &mut Canvas) {
        let corner = self.take(0.0);
        let width = self.room.size.width;
        if let Some(plots) = &self.plots {
            self.top += plots.draw_lines(&self.form, corner, width, canvas);
        } else if self.form.has_table {
            self.count.draw_latencies(corner.moved(0.0, GAP), width, canvas);
        }
    }
}
