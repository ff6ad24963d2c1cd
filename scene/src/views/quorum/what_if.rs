//! The worst case on the ring, in a frame that marks it as hypothetical.

use crate::views::{Row, ring};

pub(in crate::views) const ROW: Row = Row {
    name: "what-if",
    title: "What if",
    has_tab: |_| false,
    size: ring::ROW.size,
    boards: ring::ROW.boards,
    ..super::ROW
};
