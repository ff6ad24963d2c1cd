//! The rows and columns of two large Merkle trees side by side.

use crate::Size;
use crate::draw::mark::{Lettering, Point};
use crate::draw::parts::is_narrow;
use ringside_core::merkle::Shape;

/// The maximum distance between two levels of a tree, in pixels.
const TALLEST_LEVEL: f64 = 84.0;
/// The maximum width of one tree, in pixels.
const WIDEST_TREE: f64 = 400.0;
/// A picture lower than this, in pixels, uses smaller text.
const LOW: f64 = 420.0;

/// The layout of two large Merkle trees side by side. All lengths are in pixels.
#[derive(Clone, Copy)]
pub(super) struct Grid {
    pub(super) size: Size,
    /// The number of levels below the root.
    pub(super) depth: usize,
    /// The width of one tree.
    pub(super) tree: f64,
    /// The width of the column between the two trees.
    pub(super) between: f64,
    /// The y coordinate of the roots.
    top: f64,
    /// The distance between levels.
    pub(super) step: f64,
    /// The usual font size.
    pub(super) font_size: f64,
    /// The vertical distance from the leaves to the values below them.
    pub(super) values: f64,
}

impl Grid {
    pub(super) fn new(size: Size, shape: Shape) -> Self {
        let depth = shape.depth() as usize;
        let between = if is_narrow(size) { 62.0 } else { 150.0 };
        let font_size = if is_narrow(size) || size.height < LOW { 11.5 } else { 13.5 };
        // Reserve height above the roots for the nodes' discs, and below the leaves for the values and the cost summary.
        let above = font_size * 4.8;
        let below = font_size * 10.6;
        let room = size.height - above - below;
        let step = (room / depth as f64).min(TALLEST_LEVEL);
        Self {
            size,
            depth,
            tree: ((size.width - between) / 2.0 - 6.0).min(WIDEST_TREE),
            between,
            top: above + (room - step * depth as f64) / 2.0,
            step,
            font_size,
            values: font_size * 5.2,
        }
    }

    /// The centre of the column between the two trees, at the height of a tree level.
    pub(super) fn middle(&self, depth: usize) -> Point {
        Point::new(self.size.width / 2.0, self.top + self.step * depth as f64)
    }

    /// The centre of the column between the two trees, at the height of the values below the leaves.
    pub(super) fn foot(&self) -> Point {
        self.middle(self.depth).moved(0.0, self.values)
    }

    /// The centre of a column at a level of one side's tree, if that tree's width is divided into `count` equal columns.
    pub(super) fn column(&self, side: usize, depth: usize, column: usize, count: usize) -> Point {
        let left = if side == 0 { -self.between / 2.0 - self.tree } else { self.between / 2.0 };
        self.middle(depth).moved(left + self.tree * (column as f64 + 0.5) / count as f64, 0.0)
    }

    pub(super) fn root(&self, side: usize) -> Point {
        self.column(side, 0, 0, 1)
    }

    /// The centre of the node's disc above the root of its tree.
    pub(super) fn above(&self, root: Point) -> Point {
        root.moved(0.0, -self.font_size * 2.8)
    }

    /// The y coordinate of the cost summary.
    pub(super) fn cost(&self) -> f64 {
        self.foot().y + self.font_size * if is_narrow(self.size) { 3.4 } else { 3.9 }
    }

    pub(super) const fn bold(&self) -> Lettering {
        Lettering::plain(self.font_size).bold()
    }

    pub(super) const fn small(&self) -> Lettering {
        Lettering::plain(self.font_size - 1.0)
    }

    /// The font for keys and values.
    pub(super) const fn mono(&self) -> Lettering {
        Lettering::plain(self.font_size - 0.5).mono()
    }
}
