//! Marks as SVG text: figures for documents, and the same picture as the page's canvas.

pub use crate::draw::svg::{
    Colours, MONO, PLAIN, coloured, document, element, escape, for_both_themes, themed_element, variables,
};

use crate::draw::palette::Palette;
use crate::narration::narrate;
use crate::views::ring::layers;
use crate::views::sequence::spacetime;
use crate::{Size, View};
use ringside_core::Time;

/// The ring as an SVG document.
#[must_use]
pub fn ring_svg(view: &View<'_>, size: Size, palette: Palette) -> String {
    let layout = layers::layout(view, size);
    let mut marks = layers::band(view, &layout).marks;
    marks.extend(layers::crowd(view, &layout).marks);
    marks.extend(layers::still(view, &layout).marks);
    marks.extend(layers::moving(view, &layout).marks);
    document(&marks, size, palette, &narrate::sentence(view).whole())
}

/// The space-time diagram of a window of time as an SVG document.
#[must_use]
#[deprecated(note = "use `figure::sized` with `StageView::SEQUENCE`")]
#[expect(deprecated, reason = "`spacetime` is deprecated with it")]
pub fn spacetime_svg(view: &View<'_>, size: Size, window: (Time, Time), palette: Palette) -> String {
    let chart = spacetime::Chart::new(view, size, window);
    let mut marks = spacetime::still(view, &chart).marks;
    marks.extend(spacetime::moving(view, &chart).marks);
    document(&marks, size, palette, &narrate::sentence(view).whole())
}
