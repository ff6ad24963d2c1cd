//! The Charts view: the count of a run's requests, and the latency of its puts and gets, measured and predicted.
//!
//! A wide picture has the panel of a workload beside the two latency charts. Any other has it above them, or only its counts.
//! With little height the charts stand side by side, then the legend goes, and last the charts. The staleness curves and the table
//! of all R and W are not part of the view, but belong to the same predictions.

mod coverage;
mod curve;
pub mod latency;
pub mod quorum_table;
pub mod staleness;

use super::common::row;
use super::traffic::room::WIDE_CHARTS;
use super::traffic::{self, Beside, INSET};
use super::{Experiment, Row};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::facts::series::RequestKind;
use crate::story::Scene;
use crate::views::highlight::Highlight;
use coverage::Coverage;
use curve::Chart;

/// The least size of one chart, and the height from which the charts stand above each other.
const LEAST_CHART: Size = Size::new(150.0, 64.0);
const ROOMY_CHART: f64 = 90.0;
/// The share of a wide picture that the timeline takes.
const SHARE_OF_BARS: f64 = 0.44;
const GAP: f64 = 6.0;
/// The height of the line that names N, R and W.
const CONDITIONS: f64 = 16.0;

pub(super) const ROW: Row = Row {
    name: "charts",
    title: "Charts",
    highlight: Highlight::LastAnswer,
    has_tab: |_| false,
    has_low_layout: true,
    size: Size { width: 560.0, height: 320.0 },
    empty,
    offer: |scene| empty(scene).map(|_| Experiment::Put),
    still,
    describe: traffic::describe,
    traffic: traffic::Host::InPicture,
    ..Row::BLANK
};

fn empty(scene: &Scene<'_>) -> Option<&'static str> {
    let view = &scene.view;
    let has_bars = view.load_period().is_some();
    (!has_bars && latency::measured(view).counts().ended() == 0)
        .then_some("no request has succeeded yet with these settings")
}

/// The counts come first. By latency alone, a smaller quorum would simply look better.
fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    let view = &scene.view;
    let size = canvas.size();
    let whole =
        Rect::new(size.centre(), size).padded(-INSET, if scene.side.is_some() { 0.0 } else { -INSET });
    let charts: Vec<Chart> =
        RequestKind::ALL.into_iter().filter_map(|kind| Chart::of(view, scene.opposite, kind)).collect();
    if canvas.is_bare() && !charts.is_empty() {
        return draw_charts(scene, &charts, whole, canvas);
    }
    let (counts, rest) = if size.width >= WIDE_CHARTS && view.load_period().is_some() {
        let width = whole.size.width * SHARE_OF_BARS;
        (Size { width, ..whole.size }, whole.corner().moved(width + GAP * 3.0, 0.0))
    } else {
        let height = traffic::room::above_curves(scene, whole.size);
        (Size { height, ..whole.size }, whole.corner().moved(0.0, height))
    };
    // A lesson's texts give its settings.
    let is_lesson = view.recording.is_of_lesson();
    let least = LEAST_CHART.height + if is_lesson { 0.0 } else { CONDITIONS };
    if charts.is_empty() || whole.bottom() - rest.y < least {
        return traffic::draw(scene, whole, canvas);
    }
    let coverage = Coverage::of(view, scene.opposite);
    let beside = Beside { curves_since: coverage.since(view).filter(|_| !is_lesson), has_percentiles: false };
    traffic::draw_beside(scene, Rect::from_corner(whole.corner(), counts), beside, canvas);
    let mut corner = rest;
    if !is_lesson {
        let conditions = Label::new(coverage.conditions(view), left(12.0), Ink::Text).down_to(10.0);
        canvas.label(&conditions, corner.moved(0.0, CONDITIONS / 2.0), whole.right() - corner.x);
        corner.y += CONDITIONS;
    }
    draw_charts(scene, &charts, Rect::between(corner, Point::new(whole.right(), whole.bottom())), canvas);
}

fn draw_charts(scene: &Scene<'_>, charts: &[Chart], room: Rect, canvas: &mut Canvas) {
    let Size { width, mut height } = room.size;
    let mut predicted = latency::prediction(&scene.view);
    let words = match &predicted {
        Ok(_) => "Dashed: predicted via a replica, without faults.".to_owned(),
        Err(why) => format!("Measured. No prediction: {why}"),
    };
    let legend = row::Row::paragraph(&words, Lettering::plain(11.0), Ink::Muted, width);
    if height - legend.height >= ROOMY_CHART {
        height -= legend.height;
        let start = room.corner().moved(0.0, height + legend.height / 2.0);
        legend.starting_at(start).into_iter().for_each(|mark| canvas.comment(mark));
    } else {
        // A dashed line needs its legend.
        predicted = Ok(latency::Predicted::default());
    }
    let predicted = predicted.unwrap_or_default();
    let count = charts.len() as f64;
    let is_across = height / count < ROOMY_CHART && width / count >= LEAST_CHART.width;
    let shown = if is_across || height / count >= LEAST_CHART.height { charts } else { &charts[..1] };
    let cell = if is_across {
        Size::new(width / count, height)
    } else {
        Size::new(width, height / shown.len() as f64)
    };
    let mut corner = room.corner().moved(0.0, GAP / 2.0);
    for chart in shown {
        let mut part = canvas.part(Size { height: cell.height - GAP, ..cell });
        part.draw_all(chart.marks(&predicted, part.size()));
        canvas.paste(part, 1.0, corner);
        corner = if is_across { corner.moved(cell.width, 0.0) } else { corner.moved(0.0, cell.height) };
    }
}
