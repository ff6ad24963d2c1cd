//! Marks as SVG text: figures for documents, and the same picture as the page's canvas.

pub use crate::draw::svg::{
    MONO, PLAIN, coloured, document, escape, for_both_themes, themed_element, variables,
};
