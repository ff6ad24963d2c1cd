//! The Charts view: the latency of puts and gets, measured in the run and predicted by the model.
//!
//! The chart for puts is above the chart for gets, with a legend below both. The charts stretch to the available space; a
//! narrow one gets fewer ticks on the time axis, and a wrapped legend. The staleness curves and the table of all R and W are
//! not part of the view, but belong to the same predictions.

pub mod latency;
pub mod quorum_table;
pub mod staleness;

use super::{Experiment, Row};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::answer::missed;
use crate::narration::text;
use crate::story::Scene;
use crate::views::highlight::Highlight;
use ringside_sim::{Op, OpOutcome};

pub(super) const ROW: Row = Row {
    name: "charts",
    title: "Charts",
    highlight: Highlight::LastAnswer,
    has_tab: |_| false,
    size: Size { width: 560.0, height: 320.0 },
    empty,
    offer: |scene| empty(scene).map(|_| Experiment::Put),
    still,
    ..Row::BLANK
};

fn empty(scene: &Scene<'_>) -> Option<&'static str> {
    let measured = latency::Measured::of(&scene.view);
    (measured.puts.is_empty() && measured.gets.is_empty())
        .then_some("no request has succeeded yet with these settings")
}

/// A side of a comparison is headed by its stale gets. By latency alone, the smaller quorum would simply look better.
fn still(scene: &Scene<'_>, canvas: &mut Canvas) {
    const HEADING: f64 = 22.0;
    let view = &scene.view;
    let is_answered_get = |op: &&Op| {
        !op.kind.is_write() && op.end_by(view.position).is_some_and(|end| end.outcome == OpOutcome::Ok)
    };
    let gets = || view.begun().iter().filter(is_answered_get);
    if scene.side.is_none() || gets().next().is_none() {
        return latency::draw(view, scene.opposite, canvas);
    }
    let stale = gets().filter(|get| !missed(view.recording, get).is_empty()).count();
    let words = format!("Stale gets: {} of {}", text::grouped(stale), text::grouped(gets().count()));
    let size = canvas.size();
    canvas.comment(Mark::text(
        Point::new(size.width / 2.0, HEADING / 2.0),
        words,
        Lettering::plain(14.0).bold(),
        Ink::Text,
    ));
    let mut charts = canvas.part(Size { height: size.height - HEADING, ..size });
    latency::draw(view, scene.opposite, &mut charts);
    canvas.paste(charts, 1.0, Point::new(0.0, HEADING));
}
