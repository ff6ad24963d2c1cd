//! The hashes that an exchange has compared so far, as one tree. Each box has the hashes of both nodes.

use super::SMALL;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, left};
use crate::facts::descent::{Branch, Descent};
use crate::facts::exchange::{Exchange, range_of};
use crate::facts::replicas::Replicas;
use crate::narration::label;
use crate::narration::text::grouped;
use crate::views::common::layout::LETTERED;
use crate::views::common::row::Row;
use crate::views::common::{hashes, node};
use crate::views::ring::belt::{FAINT, STRONG};
use crate::{Size, View};

const HASHES: Lettering = SMALL.mono();
/// The largest box. Its first line has the hashes, and its second the keys below them.
const BOX: Size = Size::new(132.0, 33.0);
/// The box of the hashes alone.
const LOW_BOX: Size = Size::new(86.0, 17.0);
/// The width of a low box that also has the count of its keys.
const LONG_BOX: f64 = 150.0;
/// The distance between two levels of the branching tree.
const PITCH: f64 = 52.0;
/// The least distance between the boxes of a level. With less, the level is only counted.
const NARROWEST: f64 = 4.0;

pub(super) struct Tree<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) exchange: &'a Exchange,
    pub(super) replicas: &'a Replicas,
    pub(super) descent: &'a Descent,
    pub(super) has_positions: bool,
    pub(super) width: f64,
}

impl Tree<'_> {
    /// The number of levels that get room: also those still to come, so that nothing moves.
    fn levels(&self) -> f64 {
        Exchange::of(self.view.trace(), self.exchange.root, u64::MAX).levels.len().max(1) as f64
    }

    /// The tree with a line from each hash to its children.
    pub(super) fn branching(&self) -> Row {
        Row::drawn(Size::new(self.width, (self.levels() - 1.0) * PITCH + BOX.height + 8.0), |canvas| {
            let root = self.draw_owners(canvas);
            let mut above: Vec<(u32, Rect)> = Vec::new();
            for (depth, level) in self.descent.levels.iter().enumerate() {
                let y = root.centre.y + depth as f64 * PITCH;
                let row = Rect::new(Point::new(root.centre.x, y), Size { width: self.width, ..BOX });
                let boxes = if depth == 0 { vec![root] } else { self.boxes(level, row, canvas) };
                for (branch, rect) in level.iter().zip(&boxes) {
                    let parent =
                        above.iter().find(|(index, _)| *index == branch.index / self.descent.shape.width());
                    canvas.underlay(parent.map(|(_, parent)| edge(*parent, *rect, branch)));
                    self.draw_box(branch, *rect, canvas);
                }
                above = level.iter().map(|branch| branch.index).zip(boxes).collect();
            }
        })
    }

    /// Draws each node on the side of the root where its hashes are, and returns the root's box.
    fn draw_owners(&self, canvas: &mut Canvas) -> Rect {
        let heads = self.exchange.between.map(|node| node::head(self.view, node, LETTERED + 1.0));
        let free = self.width - (heads[0].width.max(heads[1].width) + 5.0) * 2.0;
        let size = Size { width: free.clamp(LOW_BOX.width, BOX.width), ..BOX };
        let root = Rect::new(Point::new(self.width / 2.0, BOX.height / 2.0 + 3.0), size);
        for (head, side) in heads.into_iter().zip([-1.0, 1.0]).filter(|_| free >= size.width) {
            let away = size.width.midpoint(head.width) + 5.0;
            canvas.draw_all(head.at(root.centre.moved(away * side, 0.0)));
        }
        if self.descent.levels.is_empty() {
            canvas.draw(root.plaque().line_of(Ink::Hair, 1.0));
            canvas.text(root.centre, self.awaited_root(), HASHES, Ink::Text);
        }
        root
    }

    fn awaited_root(&self) -> String {
        format!("{} = ?", digits(self.view, self.replicas.root(0)))
    }

    /// Divides a row among the hashes of a level. Boxes that are too narrow for a text get one count below them all.
    fn boxes(&self, level: &[Branch], row: Rect, canvas: &mut Canvas) -> Vec<Rect> {
        if row.size.width / level.len() as f64 >= LOW_BOX.width + 4.0 {
            return cells(level.len(), row, BOX.width);
        }
        let [hashes, keys] = counts(self.view, level);
        let label =
            Label::new(format!("{hashes}, {keys}"), SMALL, Ink::Muted).or(keys).down_to(SMALLEST_TEXT);
        canvas.label(&label, Point::new(row.centre.x, row.bottom() - 7.0), self.width);
        cells(level.len(), Rect::from_corner(row.corner(), Size { width: self.width, ..LOW_BOX }), BOX.width)
    }

    /// The tree with one line for each level.
    pub(super) fn in_lines(&self) -> Row {
        /// The width for a level's name.
        const NAME: f64 = 44.0;
        let pitch = LOW_BOX.height + 2.0;
        Row::drawn(Size::new(self.width, self.levels() * pitch), |canvas| {
            let start = |depth: usize| Point::new(0.0, (depth as f64 + 0.5) * pitch);
            let width = (self.width - NAME).min((LONG_BOX + 4.0) * 2.0);
            let row =
                |depth| Rect::new(start(depth).moved(NAME + width / 2.0, 0.0), Size { width, ..LOW_BOX });
            let name = |words| Label::new(words, left(SMALL.size), Ink::Muted).down_to(SMALLEST_TEXT);
            canvas.label(&name(self.view.word("root")), start(0), NAME);
            if self.descent.levels.is_empty() {
                canvas.text(row(0).centre, self.awaited_root(), HASHES, Ink::Text);
            }
            for (depth, level) in self.descent.levels.iter().enumerate() {
                if depth > 0 {
                    canvas.label(&name(self.view.say_number("level {n}", depth)), start(depth), NAME);
                }
                let [hashes, _] = counts(self.view, level);
                let boxes = cells(level.len(), row(depth), LONG_BOX);
                level.iter().zip(&boxes).for_each(|(branch, rect)| self.draw_box(branch, *rect, canvas));
                let hashes =
                    Label::new(hashes, SMALL, Ink::Text).whole_within(width).filter(|_| boxes.is_empty());
                canvas.draw_all(hashes.map(|text| text.at(row(depth).centre)));
            }
        })
    }

    fn draw_box(&self, branch: &Branch, rect: Rect, canvas: &mut Canvas) {
        let (opacity, ink, sign) =
            if branch.differs { (STRONG, Ink::Text, "≠") } else { (FAINT, Ink::Muted, "=") };
        canvas.draw(rect.plaque().fill(Ink::Text).faded(opacity));
        canvas.draw(rect.plaque().line_of(if branch.differs { Ink::Text } else { Ink::Hair }, 1.0));
        let both = match branch.hashes(self.replicas) {
            [0, 0] => self.view.word("empty"),
            [one, other] => format!("{} {sign} {}", digits(self.view, one), digits(self.view, other)),
        };
        if rect.size.height <= LOW_BOX.height
            && let Some(line) = with_keys(self.view, &both, branch, ink, rect.size.width - 8.0)
        {
            return canvas.draw_all(line.at(rect.centre));
        }
        let mut lines = vec![Label::new(both, HASHES, ink).or(sign)];
        if rect.size.height > LOW_BOX.height {
            lines.push(Label::of_forms(self.below(branch), SMALL, ink).down_to(SMALLEST_TEXT));
        }
        let first = rect.centre.moved(0.0, -7.0 * (lines.len() - 1) as f64);
        for (line, at) in lines.iter().zip([first, first.moved(0.0, 14.0)]) {
            canvas.draw_all(line.whole_within(rect.size.width - 3.0).map(|text| text.at(at)));
        }
    }

    /// The wordings for what lies below a hash, the longest first.
    fn below(&self, branch: &Branch) -> Vec<String> {
        let view = self.view;
        let keys = view.count(branch.keys, label::KEYS);
        let forms = match branch.keys {
            _ if branch.depth == 0 => return vec![view.say("root hashes of {keys}", &[&keys]), keys],
            0 => ["no shared key", "0 shared"].map(|label| view.word(label)),
            _ if branch.differs => [keys.clone(), keys],
            count => [keys, grouped(count)].map(|keys| view.say("{keys} skipped", &[&keys])),
        };
        let range = range_of(self.view.snapshot.plan.ring(), branch.leaves(self.descent.shape));
        let range = range.filter(|[first, last]| self.has_positions && first != last);
        let ranged = range
            .iter()
            .flat_map(|[first, last]| forms.iter().map(move |it| format!("{first}–{last}: {it}")));
        ranged.chain(forms.iter().cloned()).collect()
    }
}

/// The hashes of a branch with the count of its keys, at the ends of one line. Outside the box, a count would seem to belong to its neighbour.
fn with_keys(view: &View<'_>, hashes: &str, branch: &Branch, ink: Ink, width: f64) -> Option<Row> {
    let keys = match branch.keys {
        0 => return None,
        count if branch.differs => view.count(count, label::KEYS),
        count => view.say_number("{keys} skipped", count),
    };
    let small = Lettering::plain(SMALLEST_TEXT);
    let ends = [Row::text(hashes, small.mono(), ink), Row::text(keys, small, ink)];
    let gap = width - ends[0].width() - ends[1].width();
    (gap >= 6.0).then(|| Row::joined(ends, gap))
}

fn digits(view: &View<'_>, hash: u128) -> String {
    if hash == 0 { view.word("empty") } else { hashes::short(hash) }
}

/// Equal boxes side by side in a row; none if they would be too narrow to see.
fn cells(count: usize, row: Rect, widest: f64) -> Vec<Rect> {
    let pitch = row.size.width / count as f64;
    let size = Size { width: (pitch - (pitch * 0.15).min(4.0)).min(widest), ..row.size };
    let cell = |at: usize| Rect::new(Point::new(row.left() + (at as f64 + 0.5) * pitch, row.centre.y), size);
    (0..count).take_while(|_| pitch >= NARROWEST).map(cell).collect()
}

fn edge(parent: Rect, child: Rect, branch: &Branch) -> Mark {
    // A low box has its level's count below it.
    let from = Point::new(parent.centre.x, parent.top() + BOX.height);
    let line = Mark::line(from, Point::new(child.centre.x, child.top()));
    if branch.differs { line.line_of(Ink::Text, 1.5) } else { line.line_of(Ink::Muted, 0.7) }
}

fn skipped(level: &[Branch]) -> usize {
    level.iter().filter(|branch| !branch.differs).map(|branch| branch.keys).sum()
}

/// How many hashes of a level differ, and how many keys it skips.
fn counts(view: &View<'_>, level: &[Branch]) -> [String; 2] {
    let differing = level.iter().filter(|branch| branch.differs).count();
    let hashes = if differing == 1 { "{n} of {all} differs" } else { "{n} of {all} differ" };
    [
        view.say(hashes, &[&differing.to_string(), &level.len().to_string()]),
        view.say("{keys} skipped", &[&view.count(skipped(level), label::KEYS)]),
    ]
}
