//! The rows and columns of two large Merkle trees side by side.

use crate::Size;
use crate::draw::mark::{Lettering, Point};
use crate::draw::parts::is_narrow;
use ringside_core::merkle::Shape;

/// The greatest distance between levels, and the greatest width of a tree.
const TALLEST_LEVEL: f64 = 84.0;
const WIDEST_TREE: f64 = 400.0;

/// All lengths are in pixels.
#[derive(Clone, Copy)]
pub(super) struct Grid {
    pub(super) size: Size,
    /// The levels below the root.
    pub(super) depth: usize,
    /// The width of one tree, and of the column between the two.
    pub(super) tree: f64,
    pub(super) between: f64,
    /// The y coordinate of the roots.
    top: f64,
    /// The distance between levels.
    pub(super) step: f64,
    /// The usual font size.
    pub(super) letters: f64,
    /// How far below the lowest level the values stand.
    pub(super) values: f64,
}

impl Grid {
    pub(super) fn new(size: Size, shape: Shape) -> Self {
        let depth = shape.depth() as usize;
        let between = if is_narrow(size) { 62.0 } else { 150.0 };
        let letters = if is_narrow(size) || size.height < 420.0 { 11.5 } else { 13.5 };
        // The nodes stand above the roots; the values and the cost stand below the leaves.
        let above = letters * 4.8;
        let below = letters * 10.6;
        let room = size.height - above - below;
        let step = (room / depth as f64).min(TALLEST_LEVEL);
        Self {
            size,
            depth,
            tree: ((size.width - between) / 2.0 - 6.0).min(WIDEST_TREE),
            between,
            top: above + (room - step * depth as f64) / 2.0,
            step,
            letters,
            values: letters * 5.2,
        }
    }

    /// The middle of the column between the trees, at a level.
    pub(super) fn middle(&self, depth: usize) -> Point {
        Point::new(self.size.width / 2.0, self.top + self.step * depth as f64)
    }

    /// The same at the height of the values.
    pub(super) fn foot(&self) -> Point {
        self.middle(self.depth).moved(0.0, self.values)
    }

    /// The middle of one of `count` equal columns of a tree, at a level.
    pub(super) fn column(&self, side: usize, depth: usize, column: usize, count: usize) -> Point {
        let left = if side == 0 { -self.between / 2.0 - self.tree } else { self.between / 2.0 };
        self.middle(depth).moved(left + self.tree * (column as f64 + 0.5) / count as f64, 0.0)
    }

    pub(super) fn root(&self, side: usize) -> Point {
        self.column(side, 0, 0, 1)
    }

    /// The place of a node's disc above its root.
    pub(super) fn above(&self, root: Point) -> Point {
        root.moved(0.0, -self.letters * 2.8)
    }

    /// The y coordinate of the cost summary.
    pub(super) fn cost(&self) -> f64 {
        self.foot().y + self.letters * if is_narrow(self.size) { 3.4 } else { 3.9 }
    }

    pub(super) const fn bold(&self) -> Lettering {
        Lettering::plain(self.letters).bold()
    }

    pub(super) const fn small(&self) -> Lettering {
        Lettering::plain(self.letters - 1.0)
    }

    /// The lettering of keys and values.
    pub(super) const fn mono(&self) -> Lettering {
        Lettering::plain(self.letters - 0.5).mono()
    }
}
