//! Marks as SVG text: figures for documents, and the same picture as the page's canvas.

#[expect(deprecated, reason = "released programs use it")]
pub use crate::compat::documents::spacetime_svg;
pub use crate::draw::svg::{
    Colours, MONO, PLAIN, coloured, document, element, escape, for_both_themes, themed_element, variables,
};

use crate::draw::palette::Palette;
use crate::narration::narrate;
use crate::views::ring::layers;
use crate::{Size, View};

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
