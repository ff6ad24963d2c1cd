//! Drawing primitives: shapes, colours, sizes, hit testing and the SVG writer.

pub(crate) mod advances;
pub mod board;
pub(crate) mod chip;
pub(crate) mod gaps;
pub mod hit;
pub(crate) mod inks;
pub mod mark;
pub mod palette;
pub(crate) mod parts;
pub(crate) mod placer;
pub mod runs;
pub mod scale;
pub(crate) mod svg;
