//! The layout of two small Merkle trees. The second tree is upside down below the first, and one row of boxes
//! between them lists the keys of each leaf.

use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::Point;
use crate::draw::parts::is_narrow;
use crate::facts::replicas::{Hash, Replicas};
use crate::story::Presentation;
use crate::views::rail::Rail;
use crate::{Size, View};
use ringside_core::Key;
use ringside_core::merkle::Shape;
use ringside_core::order::sort;
use ringside_sim::tuning::Knob;

/// The most leaves of a tree that is drawn whole.
const MOST_LEAVES: u32 = 16;
/// The maximum width of a leaf, in pixels.
const WIDEST_LEAF: f64 = 150.0;
/// The maximum distance between two levels of a tree, in pixels.
const TALLEST_LEVEL: f64 = 64.0;
/// A picture lower than this, in pixels, uses smaller text and has only one line of text below the trees.
const LOW: f64 = 440.0;
/// The most lines of keys in a leaf.
const MOST_LINES: usize = 5;
/// The free space at the edges of the drawing.
const EDGE: f64 = 6.0;
/// The width of the column for messages in flight, to the right of the trees. A narrow picture has no such column.
const MESSAGE_COLUMN: f64 = 92.0;
/// The width in pixels up to which the trees grow at the expense of being centred in the picture.
const ROOMY: f64 = 700.0;

/// The layout of two small Merkle trees, mirrored around the row of their leaves' keys. All lengths are in pixels.
pub(super) struct Mirror {
    pub(super) size: Size,
    shape: Shape,
    /// The usual font size.
    pub(super) font_size: f64,
    /// The rectangle of the row between the trees, which lists the keys of all leaves.
    keys: Rect,
    /// The number of lines for keys in each leaf's box.
    pub(super) lines: usize,
    /// Whether a reader may drag keys along the leaves.
    pub(super) has_track: bool,
    /// The distance between levels.
    step: f64,
    /// The rectangle for the text below the trees.
    pub(super) footer: Rect,
}

pub(super) const fn is_small(shape: Shape) -> bool {
    shape.leaves() <= MOST_LEAVES
}

impl Mirror {
    pub(super) fn new(view: &View<'_>, replicas: &Replicas, size: Size, presentation: Presentation) -> Self {
        let shape = replicas.shape;
        let font_size = if is_narrow(size) || size.height < LOW { 11.5 } else { 13.5 };
        let lane = if is_narrow(size) { 0.0 } else { MESSAGE_COLUMN };
        // The trees are centred, with a margin on the left that matches the message column on the right, unless
        // they need that width.
        let width = (size.width - (lane + EDGE) * 2.0).max((size.width - lane - EDGE * 2.0).min(ROOMY));
        let width = width.min(WIDEST_LEAF * f64::from(shape.leaves()).max(3.0));
        let left = ((size.width - width) / 2.0).min(size.width - lane - width - EDGE);
        let footer = if size.height < LOW { font_size * 1.7 } else { font_size * 3.4 };
        let footer = if presentation.bare { 0.0 } else { footer };
        let nowhere = Rect::point(Point::default());
        let has_track = presentation.tune.has(Knob::Keys);
        let mut mirror =
            Self { size, shape, font_size, keys: nowhere, lines: 0, has_track, step: 0.0, footer: nowhere };

        let levels = f64::from(shape.depth() * 2);
        let free = size.height - footer - (EDGE + mirror.hash_height() + mirror.value_height()) * 2.0;
        let spare = free - mirror.keys_height() - mirror.hash_height() * 1.3 * levels;
        mirror.lines = lines_wanted(replicas, &mirror.draggable(view))
            .min((spare / mirror.line_height()) as usize)
            .clamp(1, MOST_LINES);
        let between_levels = free - mirror.keys_height();
        mirror.step = (between_levels / levels).clamp(font_size, TALLEST_LEVEL);
        let middle = Point::new(left + width / 2.0, (size.height - footer) / 2.0);
        mirror.keys = Rect::new(middle, Size::new(width, mirror.keys_height()));
        let top = size.height - footer - (between_levels - mirror.step * levels).max(0.0) / 2.0;
        let room = middle.x.min(size.width - middle.x) - EDGE;
        mirror.footer = Rect::new(Point::new(middle.x, top + footer / 2.0), Size::new(room * 2.0, footer));
        mirror
    }

    /// The keys that a reader can drag between leaves: those written by the latest requests, except a workload's. Empty if the
    /// figure does not allow dragging.
    pub(super) fn draggable<'a>(&self, view: &View<'a>) -> Vec<&'a Key> {
        /// How many of the latest requests are searched for written keys. The limit bounds the work on a long run.
        const SEARCHED: usize = 64;
        let requests = view.trace().requests().iter().rev().take(if self.has_track { SEARCHED } else { 0 });
        let writes = requests.filter(|op| op.kind.is_write() && view.shows(op));
        let mut keys: Vec<&Key> = writes.map(|op| &op.key).collect();
        sort(&mut keys);
        keys.dedup();
        keys
    }

    pub(super) const fn line_height(&self) -> f64 {
        self.font_size * 1.15
    }

    const fn hash_height(&self) -> f64 {
        self.font_size * 1.5
    }

    /// The height of the row of values between a tree and the keys.
    const fn value_height(&self) -> f64 {
        self.font_size * if self.size.height < LOW { 2.3 } else { 2.9 }
    }

    /// The height of a leaf's box: one line for its range, the lines for its keys, and the track for dragging keys if there is one.
    fn keys_height(&self) -> f64 {
        self.line_height() * (self.lines + 1) as f64 + self.font_size * if self.has_track { 1.6 } else { 0.8 }
    }

    /// The width available to each hash at this depth.
    fn pitch(&self, depth: u32) -> f64 {
        self.keys.size.width / f64::from(self.shape.width().pow(depth))
    }

    /// The y coordinate at `distance` from the row of keys: above it for side 0, and below it for side 1.
    fn away(&self, side: usize, distance: f64) -> f64 {
        if side == 0 { self.keys.top() - distance } else { self.keys.bottom() + distance }
    }

    /// The box of a hash.
    pub(super) fn hash(&self, Hash { side, depth, index }: Hash) -> Rect {
        let pitch = self.pitch(depth);
        let distance = self.value_height()
            + self.hash_height() / 2.0
            + self.step * f64::from(self.shape.depth() - depth);
        let centre =
            Point::new(self.keys.left() + pitch * (f64::from(index) + 0.5), self.away(side, distance));
        Rect::new(
            centre,
            Size::new((pitch - 3.0).min(self.font_size * 3.7), self.hash_height().min(self.step)),
        )
    }

    /// The box of a leaf's keys.
    pub(super) fn leaf(&self, index: u32) -> Rect {
        let pitch = self.pitch(self.shape.depth());
        let centre = Point::new(self.keys.left() + pitch * (f64::from(index) + 0.5), self.keys.centre.y);
        Rect::new(centre, Size::new(pitch - (pitch * 0.05).max(2.0), self.keys.size.height))
    }

    /// The y coordinate of the row of values between one side's tree and the keys.
    pub(super) fn values(&self, side: usize) -> f64 {
        self.away(side, self.value_height() / 2.0)
    }

    /// The left and the right end of the drawing, within its margins.
    pub(super) const fn edges(&self) -> [f64; 2] {
        [EDGE, self.size.width - EDGE]
    }

    /// The left and the right end of the drawing, without the column for messages in flight if there is one.
    pub(super) const fn edges_without_messages(&self) -> [f64; 2] {
        [
            EDGE,
            if self.size.width - self.keys.right() > MESSAGE_COLUMN {
                self.keys.right()
            } else {
                self.size.width - EDGE
            },
        ]
    }

    /// The track along the bottom of the leaves on which a reader drags keys.
    pub(super) fn rail(&self) -> Rail {
        let from = Point::new(self.keys.left(), self.keys.bottom() - self.font_size * 0.65);
        Rail { line: Segment::new(from, from.moved(self.keys.size.width, 0.0)), parts: self.shape.leaves() }
    }

    /// The vertical line along which a message travels from the upper tree to the lower one, between their hashes
    /// at `depth`. `None` on a narrow picture.
    pub(super) fn lane(&self, depth: u32) -> Option<Segment> {
        let x = self.keys.right() + MESSAGE_COLUMN / 2.0 + EDGE / 2.0;
        let [from, to] = [0, 1].map(|side| Point::new(x, self.hash(Hash { side, depth, index: 0 }).centre.y));
        (!is_narrow(self.size)).then_some(Segment::new(from, to))
    }
}

/// The number of lines that the leaf with the most keys needs, even if a reader drags all the `draggable` keys into it.
fn lines_wanted(replicas: &Replicas, draggable: &[&Key]) -> usize {
    let leaves = replicas.shared.chunk_by(|one, next| one.0 == next.0);
    let others =
        leaves.map(|keys| keys.iter().filter(|(_, key)| !draggable.contains(&key)).take(MOST_LINES).count());
    others.max().unwrap_or(0) + draggable.len()
}
