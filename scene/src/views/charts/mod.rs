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
use crate::story::Scene;
use crate::views::highlight::Highlight;

pub(super) const ROW: Row = Row {
    name: "charts",
    title: "Charts",
    highlight: Highlight::LastAnswer,
    has_tab: |_| false,
    size: Size { width: 560.0, height: 320.0 },
    empty,
    offer: |scene| empty(scene).map(|_| Experiment::Put),
    still: |scene, canvas| latency::draw(&scene.view, canvas),
    ..Row::BLANK
};

fn empty(scene: &Scene<'_>) -> Option<&'static str> {
    let measured = latency::Measured::of(&scene.view);
    (measured.puts.is_empty() && measured.gets.is_empty())
        .then_some("no request has succeeded yet with these settings")
}
