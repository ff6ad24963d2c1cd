//! The Charts view: latency and staleness, measured and predicted.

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
