//! Drawing primitives: the canvas that views draw on, shapes, labels, colours, sizes, hit testing and the SVG writer.

pub(crate) mod advances;
pub mod board;
pub(crate) mod bow;
pub(crate) mod breaks;
pub(crate) mod canvas;
pub(crate) mod chip;
pub(crate) mod gaps;
pub(crate) mod geometry;
pub mod hit;
pub(crate) mod inks;
pub(crate) mod label;
pub mod mark;
pub(crate) mod needs;
pub(crate) mod palette;
pub(crate) mod parts;
pub(crate) mod placer;
pub mod runs;
pub(crate) mod scale;
pub(crate) mod svg;
