//! Two small Merkle trees, drawn whole: every hash, and the keys of each leaf.
//!
//! They stand side by side where their leaves have room. Otherwise the second is upside down below the first, and the keys
//! are between them.

use super::grid::Grid;
use super::picture::{EMPTY, Picture, short};
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::is_narrow;
use ringside_core::Key;
use ringside_core::merkle::Shape;
use ringside_core::order::by_number;

/// The most leaves of a tree that is drawn whole.
pub(super) const MOST_LEAVES: u32 = 16;
/// The most lines of keys below a leaf.
const LINES: usize = 3;
/// The distance between those lines, as a multiple of the font size.
const LINE: f64 = 1.15;

/// The positions of the hashes of both trees.
pub(super) struct Places {
    grid: Grid,
    shape: Shape,
    /// The distance between levels, if the trees are one above the other.
    stacked: Option<f64>,
}

/// One hash of one side's tree.
#[derive(Clone, Copy)]
struct Hash {
    side: usize,
    depth: u32,
    /// From the left of its level.
    index: u32,
}

impl Places {
    pub(super) fn new(mut grid: Grid, shape: Shape) -> Self {
        if is_narrow(grid.size) {
            // On a phone the gap between the trees can shrink: its texts are near the roots, where the trees are narrow.
            grid.between = 14.0;
            grid.tree = grid.size.width / 2.0 - 10.0;
        }
        let is_cramped = grid.tree / f64::from(shape.leaves()) < grid.letters * 3.1;
        let room = (grid.size.height - cost_height(&grid)) / 2.0 - grid.letters * 4.7;
        Self { stacked: is_cramped.then(|| (room / f64::from(shape.depth())).min(70.0)), grid, shape }
    }

    /// The width available to each hash at this depth.
    fn pitch(&self, depth: u32) -> f64 {
        let tree =
            if self.stacked.is_some() { self.grid.size.width.min(900.0) - 12.0 } else { self.grid.tree };
        tree / f64::from(self.shape.width().pow(depth))
    }

    fn of(&self, Hash { side, depth, index }: Hash) -> Point {
        let count = self.shape.width().pow(depth);
        let Some(step) = self.stacked else {
            return self.grid.column(side, depth as usize, index as usize, count as usize);
        };
        let away = self.grid.letters * 3.0 + step * f64::from(self.shape.depth() - depth);
        let right = self.pitch(depth) * (f64::from(index) + 0.5 - f64::from(count) / 2.0);
        self.between().moved(right, if side == 0 { -away } else { away })
    }

    fn root(&self, side: usize) -> Point {
        self.of(Hash { side, depth: 0, index: 0 })
    }

    fn leaf(&self, side: usize, index: u32) -> Point {
        self.of(Hash { side, depth: self.shape.depth(), index })
    }

    /// The middle of the keys between stacked trees.
    fn between(&self) -> Point {
        Point::new(self.grid.size.width / 2.0, (self.grid.size.height - cost_height(&self.grid)) / 2.0)
    }

    /// The position of a message in flight; `None` if it fits in the column between the trees.
    pub(super) fn message(&self, sender: usize) -> Option<Point> {
        let root = self.root(sender);
        if self.stacked.is_some() {
            return Some(Point::new((root.x + 216.0).min(self.grid.size.width - 58.0), root.y));
        }
        is_narrow(self.grid.size).then(|| self.grid.middle(0).moved(-14.0, self.grid.letters * 2.2))
    }
}

/// The height of the cost summary below stacked trees. On a phone the summary has two lines.
fn cost_height(grid: &Grid) -> f64 {
    grid.letters * if is_narrow(grid.size) { 3.4 } else { 2.2 }
}

pub(super) fn draw(mut picture: Picture<'_>, canvas: &mut Canvas) {
    let shape = picture.replicas.shape;
    let places = Places::new(picture.grid, shape);
    let mut lines = 1;
    for leaf in 0..shape.leaves() {
        // Stacked trees share one list of keys.
        for side in if places.stacked.is_some() { &[None][..] } else { &[Some(0), Some(1)] } {
            lines = lines.max(draw_keys(&picture, &places, leaf, *side, canvas));
        }
    }
    picture.grid = places.grid;
    picture.grid.values = places.grid.letters * (2.3 + LINE * lines as f64);
    let grid = &picture.grid;
    for side in [0, 1] {
        for depth in (1..=shape.depth()).rev() {
            for index in 0..shape.width().pow(depth) {
                draw_hash(&picture, &places, Hash { side, depth, index }, canvas);
            }
        }
        let root = places.root(side);
        let disc =
            if places.stacked.is_some() { root.moved(-grid.letters * 4.2, 0.0) } else { grid.above(root) };
        picture.draw_root(side, root, disc, canvas);
    }
    if places.stacked.is_some() {
        return picture.draw_cost(grid.size.height - cost_height(grid) + grid.letters, canvas);
    }
    for leaf in (0..shape.leaves()).filter(|leaf| picture.exchange.differs(shape.depth(), *leaf)) {
        for side in [0, 1] {
            let at = places.leaf(side, leaf).moved(0.0, grid.values);
            picture.draw_value(side, leaf, at, places.pitch(shape.depth()) + 8.0, canvas);
        }
    }
    if is_narrow(grid.size) {
        picture.draw_counts(1, canvas);
    } else {
        picture.draw_counts(usize::MAX, canvas);
        picture.draw_sent(canvas);
    }
    picture.draw_cost(grid.cost(), canvas);
}

/// Draws one hash below the root, and the line to its parent: filled if it differs, and faint unless it was compared.
fn draw_hash(picture: &Picture<'_>, places: &Places, hash: Hash, canvas: &mut Canvas) {
    let Picture { exchange, replicas, grid, .. } = picture;
    let Hash { side, depth, index } = hash;
    let parent = Hash { side, depth: depth - 1, index: index / places.shape.width() };
    let differs = exchange.differs(depth, index);
    let is_compared = exchange.levels.len() > depth as usize && exchange.differs(parent.depth, parent.index);

    let at = places.of(hash);
    let half_height = grid.letters * 0.82;
    let up = if places.of(parent).y < at.y { -half_height } else { half_height };
    let line = Mark::line(at.moved(0.0, up), places.of(parent).moved(0.0, -up));
    canvas.draw(if differs {
        line.line_of(Ink::Text, 1.8)
    } else {
        line.line_of(Ink::Muted, 0.9).faded(0.7)
    });

    let width = (places.pitch(depth) - 3.0).min(grid.letters * 4.2);
    let lettering = grid.small().mono();
    let digits = (((width - 3.0) / lettering.width("0")) as usize).clamp(2, 4);
    let words = match replicas.hash(side, depth, index) {
        0 => EMPTY.to_owned(),
        hash => short(hash)[..digits].to_owned(),
    };
    let node = exchange.between[side];
    let plaque = Mark::plaque(at, width / 2.0, half_height);
    canvas.draw_all(if differs {
        [
            plaque.fill(Ink::Answer(node)).line_of(Ink::Text, 1.0),
            Mark::text(at, words, lettering.bold(), Ink::OnAnswer(node)),
        ]
    } else if is_compared {
        [plaque.fill(Ink::Ground).line_of(Ink::Text, 1.0), Mark::text(at, words, lettering, Ink::Text)]
    } else {
        [plaque.fill(Ink::Ground).line_of(Ink::Hair, 1.0), Mark::text(at, words, lettering, Ink::Muted)]
    });
}

/// Draws the keys of a leaf that one side holds, or all of them if `side` is `None`. Keys found to differ are bold, and are
/// the last to be omitted. Returns the number of lines.
fn draw_keys(
    picture: &Picture<'_>,
    places: &Places,
    leaf: u32,
    side: Option<usize>,
    canvas: &mut Canvas,
) -> usize {
    let Picture { exchange, replicas, grid, .. } = picture;
    let width = places.pitch(places.shape.depth());
    let lettering = Lettering::plain(grid.letters - if width < 30.0 { 2.0 } else { 1.0 }).mono();
    let is_held = |key: &&Key| side.is_none_or(|side| replicas.stores[side].get(key).is_some());
    let mut keys: Vec<&Key> = replicas.keys_of(leaf).filter(is_held).collect();
    let all = keys.len();
    let pitch =
        keys.iter().map(|key| lettering.width(key.as_str())).fold(lettering.width("+9"), f64::max) + 5.0;
    let columns = ((width / pitch) as usize).clamp(1, all.max(1));
    if all > columns * LINES {
        by_number(&mut keys, |key| (!replicas.differs(key)).into());
        keys.truncate(columns * LINES - 1);
    }
    let top = places.leaf(side.unwrap_or(0), leaf).moved(0.0, grid.letters * 1.75);
    let cell = |number: usize| {
        let right = pitch * ((number % columns) as f64 - (columns - 1) as f64 / 2.0);
        top.moved(right, grid.letters * LINE * (number / columns) as f64)
    };
    for (number, key) in keys.iter().enumerate() {
        let name = if exchange.differs(places.shape.depth(), leaf) && replicas.differs(key) {
            Label::new(key.as_str(), lettering.bold(), Ink::Text)
        } else {
            Label::new(key.as_str(), lettering, Ink::Muted)
        };
        let rect = canvas.label(&name, cell(number), width - 2.0);
        canvas.pin(Pinned::Key((*key).clone()), rect);
    }
    if all > keys.len() {
        canvas.text(cell(keys.len()), format!("+{}", all - keys.len()), lettering, Ink::Muted);
    }
    all.div_ceil(columns).min(LINES)
}
