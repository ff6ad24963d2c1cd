//! Deprecated: SVG documents of particular views. [`figure`] draws every view.

#![expect(deprecated, reason = "the items that these use are deprecated with them")]

use super::pictures::Picture;
use super::spacetime;
use crate::draw::palette::Palette;
use crate::draw::svg;
use crate::narration::narrate;
use crate::views::StageView;
use crate::{Size, View, figure};
use ringside_core::Time;

/// Like [`of_view`](figure::of_view), for the datacenters if `picture` is `Picture::Cluster`, else for the ring.
#[deprecated(note = "use `figure::of_view` with `StageView::RING` or `StageView::DATACENTERS`")]
#[must_use]
pub fn document(view: &View<'_>, picture: Picture, title: &str) -> String {
    let shown = if picture.view() == StageView::DATACENTERS { picture.view() } else { StageView::RING };
    figure::standalone(view, shown, title)
}

/// The space-time diagram of a window of time as an SVG document.
#[must_use]
#[deprecated(note = "use `figure::sized` with `StageView::SEQUENCE`")]
pub fn spacetime_svg(view: &View<'_>, size: Size, window: (Time, Time), palette: Palette) -> String {
    let chart = spacetime::Chart::new(view, size, window);
    let mut marks = spacetime::still(view, &chart).marks;
    marks.extend(spacetime::moving(view, &chart).marks);
    svg::document(&marks, size, palette, &narrate::sentence(view).whole())
}
