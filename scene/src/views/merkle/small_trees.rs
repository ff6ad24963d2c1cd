//! Two small Merkle trees, drawn whole: every hash, and the keys of each leaf.
//!
//! They stand side by side where their leaves have room. Otherwise the second is upside down below the first, and the keys
//! are between them.

use super::trees::{self, Grid};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{fitted, is_narrow};
use crate::facts::exchange::{Exchange, Replicas};
use crate::views::callouts::Subject;
use crate::{Size, View};
use ringside_core::Key;
use ringside_core::merkle::Shape;

/// The most leaves of a tree that is drawn whole.
pub(super) const MOST_LEAVES: u32 = 16;
/// The most lines of keys below a leaf.
const LINES: usize = 3;

/// The positions of the hashes of both trees.
pub(super) struct Places {
    grid: Grid,
    shape: Shape,
    /// The distance between levels, if the trees are one above the other.
    stacked: Option<f64>,
}

impl Places {
    pub(super) fn new(size: Size, shape: Shape) -> Self {
        let mut grid = Grid::new(size, shape);
        if is_narrow(size) {
            // On a phone the gap between the trees can shrink: its texts are near the roots, where the trees are narrow.
            (grid.between, grid.tree) = (14.0, size.width / 2.0 - 10.0);
        }
        let is_cramped = grid.tree / f64::from(shape.leaves()) < grid.letters * 3.1;
        let room = (size.height - cost_height(&grid)) / 2.0 - grid.letters * 4.7;
        Self { stacked: is_cramped.then(|| (room / f64::from(shape.depth())).min(70.0)), grid, shape }
    }

    /// The width available to each hash at this depth.
    fn pitch(&self, depth: u32) -> f64 {
        let tree =
            if self.stacked.is_some() { self.grid.size.width.min(900.0) - 12.0 } else { self.grid.tree };
        tree / f64::from(self.shape.width().pow(depth))
    }

    fn hash(&self, side: usize, depth: u32, index: u32) -> Point {
        let count = self.shape.width().pow(depth);
        let Some(step) = self.stacked else {
            return self.grid.column(side, depth as usize, (index as usize, count as usize));
        };
        let away = self.grid.letters * 3.0 + step * f64::from(self.shape.depth() - depth);
        let right = self.pitch(depth) * (f64::from(index) + 0.5 - f64::from(count) / 2.0);
        self.between().moved(right, if side == 0 { -away } else { away })
    }

    /// The middle of the keys between stacked trees.
    fn between(&self) -> Point {
        Point::new(self.grid.size.width / 2.0, (self.grid.size.height - cost_height(&self.grid)) / 2.0)
    }

    /// The position of a message in flight; `None` if it fits in the column between the trees.
    pub(super) fn message(&self, from: usize) -> Option<Point> {
        let root = self.hash(from, 0, 0);
        match self.stacked {
            Some(_) => Some(Point::new((root.x + 230.0).min(self.grid.size.width - 44.0), root.y)),
            None => {
                is_narrow(self.grid.size).then(|| self.grid.middle(0).moved(0.0, self.grid.letters * 2.2))
            }
        }
    }
}

/// The height of the cost summary below stacked trees. On a phone the summary has two lines.
fn cost_height(grid: &Grid) -> f64 {
    grid.letters * if is_narrow(grid.size) { 3.4 } else { 2.2 }
}

pub(super) fn still(view: &View<'_>, facts: (&Exchange, &Replicas), size: Size) -> Vec<Mark> {
    let (exchange, replicas) = facts;
    let (mut places, mut marks) = (Places::new(size, replicas.shape), Vec::new());
    let pitch = places.pitch(replicas.shape.depth());
    let mut lines = 1;
    for leaf in 0..replicas.shape.leaves() {
        // Stacked trees share one list of keys.
        for side in if places.stacked.is_some() { &[None][..] } else { &[Some(0), Some(1)] } {
            let at = places
                .hash(side.unwrap_or(0), replicas.shape.depth(), leaf)
                .moved(0.0, places.grid.letters * 1.75);
            lines = lines.max(keys(view, &places.grid, facts, (leaf, *side), (at, pitch), &mut marks));
        }
    }
    places.grid.values = places.grid.letters * (2.3 + 1.15 * lines as f64);
    let (grid, shape) = (&places.grid, replicas.shape);
    for side in [0, 1] {
        for depth in (1..=shape.depth()).rev() {
            for index in 0..shape.width().pow(depth) {
                hash(&places, facts, (side, depth, index), &mut marks);
            }
        }
        let root = places.hash(side, 0, 0);
        let disc = if places.stacked.is_some() {
            root.moved(-grid.letters * 4.2, 0.0)
        } else {
            root.moved(0.0, -grid.letters * 2.8)
        };
        trees::root(view, grid, facts, (side, root, disc), &mut marks);
    }
    if places.stacked.is_some() {
        trees::total(grid, facts, size.height - cost_height(grid) + grid.letters, &mut marks);
        return marks;
    }
    for leaf in (0..shape.leaves()).filter(|leaf| exchange.differs(shape.depth(), *leaf)) {
        for side in [0, 1] {
            let at = places.hash(side, shape.depth(), leaf).moved(0.0, grid.values);
            trees::held(view, grid, facts, (side, leaf), (at, pitch + 8.0), &mut marks);
        }
    }
    trees::counts(grid, facts, if is_narrow(size) { 1 } else { usize::MAX }, &mut marks);
    if !is_narrow(size) {
        trees::sent(grid, exchange, &mut marks);
    }
    trees::total(grid, facts, grid.total(), &mut marks);
    marks
}

/// One hash below the root, and the line to its parent: filled if it differs, and faint unless it was compared.
fn hash(
    places: &Places,
    (exchange, replicas): (&Exchange, &Replicas),
    (side, depth, index): (usize, u32, u32),
    marks: &mut Vec<Mark>,
) {
    let (letters, width, node) = (places.grid.letters, places.shape.width(), exchange.between[side]);
    let (at, parent) = (places.hash(side, depth, index), places.hash(side, depth - 1, index / width));
    let tall = letters * 0.82;
    let up = if parent.y < at.y { -tall } else { tall };
    let differs = exchange.differs(depth, index);
    let is_compared = exchange.levels.len() > depth as usize && exchange.differs(depth - 1, index / width);
    let line = Mark::line(at.moved(0.0, up), parent.moved(0.0, -up));
    marks.push(if differs { line.line_of(Ink::Text, 1.8) } else { line.line_of(Ink::Muted, 0.9).faded(0.7) });

    let half = (places.pitch(depth) / 2.0 - 1.5).min(letters * 2.1);
    let lettering = Lettering::plain(letters - 1.0).mono();
    let digits = (((half * 2.0 - 3.0) / lettering.width("0")) as usize).clamp(2, 4);
    let words = match replicas.hash(side, depth, index) {
        0 => "–".to_owned(),
        hash => trees::short(hash)[..digits].to_owned(),
    };
    let plaque = Mark::plaque(at, half, tall);
    marks.extend(if differs {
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
fn keys(
    view: &View<'_>,
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    (leaf, side): (u32, Option<usize>),
    (at, width): (Point, f64),
    marks: &mut Vec<Mark>,
) -> usize {
    let lettering = Lettering::plain(grid.letters - if width < 30.0 { 2.0 } else { 1.0 }).mono();
    let differs = |key: &Key| exchange.differs(replicas.shape.depth(), leaf) && replicas.differs(key);
    let is_held = |key: &Key| side.is_none_or(|side| replicas.stores[side].get(key).is_some());
    let mut keys: Vec<&Key> = replicas.keys_of(leaf).filter(|key| is_held(key)).collect();
    let longest =
        keys.iter().map(|key| lettering.width(key.as_str())).fold(lettering.width("+9"), f64::max) + 5.0;
    let columns = ((width / longest) as usize).clamp(1, keys.len().max(1));
    let all = keys.len();
    if all > columns * LINES {
        ringside_core::order::by_number(&mut keys, |key| (!replicas.differs(key)).into());
        keys.truncate(columns * LINES - 1);
    }
    let more = (all > keys.len()).then(|| (format!("+{}", all - keys.len()), false));
    let cells =
        keys.iter().map(|key| (fitted(key.as_str(), lettering, width - 2.0), differs(key))).chain(more);
    for (number, (words, differs)) in cells.enumerate() {
        let right = longest * ((number % columns) as f64 - (columns - 1) as f64 / 2.0);
        let at = at.moved(right, grid.letters * 1.15 * (number / columns) as f64);
        marks.push(if differs {
            Mark::text(at, words, lettering.bold(), Ink::Text)
        } else {
            Mark::text(at, words, lettering, Ink::Muted)
        });
        keys.get(number).into_iter().for_each(|key| Subject::Key(key).pin_text(view, marks));
    }
    all.div_ceil(columns).min(LINES)
}
