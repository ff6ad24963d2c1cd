//! Two large Merkle trees side by side. Whenever hashes arrive, each tree expands one more level below the hashes that differ.

use super::picture::{Picture, digits_or_empty};
use super::values;
use crate::Size;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, bar};
use crate::facts::difference::Difference;
use crate::facts::replicas::Hash;
use crate::narration::text;
use crate::views::common::hashes::short;

/// The width in pixels that one expanded path from the root to a leaf needs. It limits how many paths a tree expands.
const PATH: f64 = 90.0;
/// The maximum width of the row of one hash's children, in pixels.
const WIDEST_ROW: f64 = 320.0;
/// The minimum width in pixels at which a hash's cell shows digits of the hash.
const LETTERED_CELL: f64 = 17.0;

/// A hash that differs, and whose children are drawn.
#[derive(Clone, Copy)]
struct Opened {
    /// The hash's index within its tree level, counted from the left.
    index: u32,
    /// The centre of the lower edge of the hash's box.
    foot: Point,
}

/// The Merkle tree of one of the two nodes.
struct Tree<'a> {
    picture: &'a Picture<'a>,
    side: usize,
}

pub(super) fn draw(picture: &Picture<'_>, canvas: &mut Canvas) {
    let grid = &picture.grid;
    for side in [0, 1] {
        let tree = Tree { picture, side };
        let buckets = tree.draw_levels(canvas);
        picture.draw_root(side, canvas);
        for (column, bucket) in buckets.iter().enumerate() {
            let at = grid.column(side, grid.depth, column, buckets.len());
            canvas.draw(Mark::line(bucket.foot, at.moved(0.0, grid.font_size * 1.7)).line_of(Ink::Text, 1.5));
            tree.draw_bucket(bucket.index, at, grid.tree / buckets.len() as f64, canvas);
        }
    }
    picture.draw_counts(canvas);
    picture.draw_sent(canvas);
    picture.draw_cost(grid.cost(), canvas);
}

impl Tree<'_> {
    /// Draws the levels that the exchange has expanded, or a shaded triangle if the roots are not known to differ. Returns the
    /// differing leaves whose keys are to be drawn.
    fn draw_levels(&self, canvas: &mut Canvas) -> Vec<Opened> {
        let Picture { exchange, grid, .. } = self.picture;
        let root = Opened { index: 0, foot: grid.root(self.side).moved(0.0, grid.font_size) };
        if exchange.levels.first().is_some_and(|root| root.different > 0) {
            return (1..=grid.depth)
                .fold(vec![root], |parents, depth| self.draw_level(depth, &parents, canvas));
        }
        let foot = grid.column(self.side, grid.depth, 0, 1);
        let corners = [root.foot, foot.moved(grid.tree * 0.45, 0.0), foot.moved(-grid.tree * 0.45, 0.0)];
        canvas.draw(Mark::polygon(&corners).fill(Ink::Shade));
        let middle = foot.moved(0.0, -grid.step / 2.0);
        canvas.comment(Mark::text(middle, "not opened", Lettering::plain(grid.font_size), Ink::Muted));
        Vec::new()
    }

    /// Draws the children of `parents` at one level. Returns the children that differ, as many as there is width to expand.
    fn draw_level(&self, depth: usize, parents: &[Opened], canvas: &mut Canvas) -> Vec<Opened> {
        let Picture { exchange, replicas, grid, .. } = self.picture;
        let children = replicas.shape.width();
        let most_paths = ((grid.tree / PATH) as usize).max(2);
        let width = (grid.tree / parents.len().max(1) as f64 * 0.92).min(WIDEST_ROW);
        let size = Size::new(width / f64::from(children), grid.font_size * 1.44);
        let mut opened = Vec::new();
        for (column, parent) in parents.iter().enumerate() {
            let row = Rect::new(grid.column(self.side, depth, column, parents.len()), Size { width, ..size });
            let [top_left, top_right, ..] = row.corners();
            canvas.draw(Mark::polygon(&[parent.foot, top_right, top_left]).fill(Ink::Shade));
            for child in 0..children {
                let index = parent.index * children + child;
                let cell = Rect::from_corner(top_left.moved(size.width * f64::from(child), 0.0), size);
                self.draw_cell(depth as u32, index, cell, canvas);
                // Expand this child only if one path is still left for each of the remaining parents.
                if exchange.differs(depth as u32, index)
                    && opened.len() + parents.len() - column <= most_paths
                {
                    let head = Point::new(cell.centre.x, cell.top());
                    canvas.draw(Mark::line(parent.foot, head).line_of(Ink::Text, 1.8));
                    opened.push(Opened { index, foot: Point::new(cell.centre.x, cell.bottom()) });
                }
            }
        }
        opened
    }

    /// Draws one hash: filled if it differs.
    fn draw_cell(&self, depth: u32, index: u32, cell: Rect, canvas: &mut Canvas) {
        let Picture { exchange, replicas, .. } = self.picture;
        let node = exchange.between[self.side];
        let Size { width, height } = cell.size;
        let shape = bar(cell.centre.moved(-width * 0.43, 0.0), width * 0.86, height);
        let (shape, ink) = if exchange.differs(depth, index) {
            (shape.fill(Ink::Answer(node)).line_of(Ink::Text, 1.0), Ink::OnAnswer(node))
        } else {
            (shape.fill(Ink::Ground).line_of(Ink::Muted, 0.8).faded(0.55), Ink::Muted)
        };
        canvas.draw(shape);
        if width >= LETTERED_CELL {
            let hash = replicas.hash(Hash { side: self.side, depth, index });
            let digits = digits_or_empty(hash, 2);
            canvas.text(cell.centre, digits, Lettering::plain(SMALLEST_TEXT).mono(), ink);
        }
    }

    /// Draws the details below a differing leaf (bucket): its hash, its first differing key, and this node's value for that key.
    fn draw_bucket(&self, bucket: u32, at: Point, width: f64, canvas: &mut Canvas) {
        let Picture { view, exchange, replicas, grid } = self.picture;
        let hash =
            short(replicas.hash(Hash { side: self.side, depth: replicas.shape.depth(), index: bucket }));
        // After a repair the hash is marked "was", because it is the one that was compared, while the value below
        // it is the repaired one.
        let is_outdated =
            exchange.repaired_on(self.side).any(|key| replicas.keys_of(bucket).any(|own| own == key));
        let was = is_outdated.then(|| view.say("was {hash}", &[&hash]));
        let lettering = grid.small().mono();
        let hash = Label::of_forms(was.into_iter().chain([hash]), lettering, Ink::Muted);
        canvas.label(&hash, at.moved(0.0, grid.font_size * 2.3), width.max(lettering.width("was 0000")));

        let Some(sides) = Difference::in_leaf(view, replicas, bucket) else { return };
        let difference = &sides[self.side];
        let name = Label::new(text::visible(difference.key.as_str()), grid.mono().bold(), Ink::Text);
        let name = canvas.label(&name, at.moved(0.0, grid.font_size * 3.6), width - 6.0);
        canvas.pin(Pinned::Key(difference.key.clone()), name);

        let at = at.moved(0.0, grid.values);
        let font_size = grid.mono().size;
        // A figure that may grow has a value in its table, rather than under a passing message.
        let margin = if canvas.is_whole() { 14.0 } else { 4.0 };
        if let Some(words) = values::held(view, difference, font_size, width - margin, canvas) {
            canvas.draw_all(Chip::new(&words, font_size).marks(at, Finish::current(difference.is_current)));
        }
        let was = values::replaced(view, difference, grid.small(), width - 4.0);
        canvas.draw_all(was.map(|was| was.at(at.moved(0.0, grid.font_size * 1.55))));
    }
}
