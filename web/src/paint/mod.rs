//! Drawing on canvases: one loop for the whole page, outside the virtual DOM.

mod canvas;
mod frames;
mod png;
mod stage;
mod surface;

pub(crate) use frames::{Frames, after_a_frame, after_layout};
pub(crate) use png::png;
pub(crate) use stage::{Layer, Stage};
pub(crate) use surface::Surface;
