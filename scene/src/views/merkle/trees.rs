//! Draws two large Merkle trees side by side, and the parts shared with the drawing of small trees. Whenever hashes arrive,
//! each tree expands one more level below the hashes that differ.

use super::small_trees::{self, MOST_LEAVES};
use crate::draw::chip::{Chip, Finish};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{arrow, bar, first_fitting, fitted, is_narrow, left};
use crate::facts::exchange::{Exchange, Replicas};
use crate::narration::label;
use crate::narration::text::{self, counted};
use crate::views::callouts::Subject;
use crate::views::ring::messages::Stand;
use crate::views::ring::node;
use crate::{Size, View};
use ringside_core::merkle::Shape;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Content, Key, Message, Rules, Siblings};

/// The rows and columns of the drawing, in pixels.
pub(super) struct Grid {
    pub(super) size: Size,
    /// The levels below the root.
    depth: usize,
    /// The width of one tree, and of the column between the two.
    pub(super) tree: f64,
    pub(super) between: f64,
    /// The y coordinate of the roots; `step` is the distance between levels.
    top: f64,
    step: f64,
    pub(super) letters: f64,
    /// How far below the lowest level the values stand.
    pub(super) values: f64,
}

impl Grid {
    pub(super) fn new(size: Size, shape: Shape) -> Self {
        let depth = shape.depth() as usize;
        let between = if is_narrow(size) { 62.0 } else { 150.0 };
        let letters = if is_narrow(size) || size.height < 420.0 { 11.5 } else { 13.5 };
        let (above, below) = (letters * 4.8, letters * 10.6);
        let step = ((size.height - above - below) / depth as f64).min(84.0);
        let top = above + (size.height - above - below - step * depth as f64) / 2.0;
        Self {
            size,
            depth,
            tree: ((size.width - between) / 2.0 - 6.0).min(400.0),
            between,
            top,
            step,
            letters,
            values: letters * 5.2,
        }
    }

    /// The middle of the column between the trees, at a level.
    pub(super) fn middle(&self, depth: usize) -> Point {
        Point::new(self.size.width / 2.0, self.top + self.step * depth as f64)
    }

    /// The middle of one of `count` equal columns of a tree, at a level.
    pub(super) fn column(&self, side: usize, depth: usize, (column, count): (usize, usize)) -> Point {
        let left = if side == 0 { -self.between / 2.0 - self.tree } else { self.between / 2.0 };
        self.middle(depth).moved(left + self.tree * (column as f64 + 0.5) / count as f64, 0.0)
    }

    /// The y coordinate of the cost summary.
    pub(super) fn total(&self) -> f64 {
        self.middle(self.depth).y + self.values + self.letters * if is_narrow(self.size) { 3.4 } else { 3.9 }
    }

    /// The most paths that are opened side by side.
    fn paths(&self) -> usize {
        ((self.tree / 90.0) as usize).max(2)
    }
}

/// The first four hex digits of a hash.
pub(super) fn short(hash: u128) -> String {
    format!("{:04x}", (hash >> 112) as u16)
}

/// What the exchange has cost and, once it is over, how that compares with a list of all keys.
pub(super) fn cost(exchange: &Exchange, replicas: &Replicas) -> [String; 2] {
    let compared: usize = exchange.levels.iter().map(|level| level.compared).sum();
    let (hashes, sent, shared) = (counted(compared, "hash"), exchange.sent.len(), replicas.shared.len());
    if !exchange.in_flight.is_empty() || exchange.lost {
        return [format!("{hashes} compared so far"), String::new()];
    }
    let (spent, all) =
        (format!("{hashes} compared and {} sent", counted(sent, "key")), counted(shared, "key"));
    if compared > shared.max(1) {
        [format!("{spent}:"), format!("no saving with only {all}")]
    } else if compared + sent < shared {
        [format!("{spent},"), format!("instead of {all}")]
    } else {
        [spent, String::new()]
    }
}

pub(super) fn still(view: &View<'_>, exchange: &Exchange, replicas: &Replicas, size: Size) -> Vec<Mark> {
    let facts = (exchange, replicas);
    if replicas.shape.leaves() <= MOST_LEAVES {
        return small_trees::still(view, facts, size);
    }
    let (grid, mut marks) = (Grid::new(size, replicas.shape), Vec::new());
    for side in [0, 1] {
        let buckets = levels(&grid, facts, side, &mut marks);
        let at = grid.column(side, 0, (0, 1));
        root(view, &grid, facts, (side, at, at.moved(0.0, -grid.letters * 2.8)), &mut marks);
        for (column, (bucket, cell)) in buckets.iter().enumerate() {
            let at = grid.column(side, grid.depth, (column, buckets.len()));
            marks.push(Mark::line(*cell, at.moved(0.0, grid.letters * 1.7)).line_of(Ink::Text, 1.5));
            leaf(view, &grid, facts, (side, *bucket), (at, grid.tree / buckets.len() as f64), &mut marks);
        }
    }
    counts(&grid, facts, usize::MAX, &mut marks);
    sent(&grid, exchange, &mut marks);
    total(&grid, facts, grid.total(), &mut marks);
    marks
}

/// Between the trees: how many hashes differ, on the first `levels` of the levels compared so far.
pub(super) fn counts(
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    levels: usize,
    marks: &mut Vec<Mark>,
) {
    let (bold, small) = (Lettering::plain(grid.letters).bold(), Lettering::plain(grid.letters - 1.0));
    for (depth, level) in exchange.levels.iter().enumerate().take(levels) {
        let (count, verb) = match depth {
            0 if !exchange.repaired.is_empty() => ("Roots".to_owned(), "differed"),
            0 => ("Roots".to_owned(), if level.different == 0 { "match" } else { "differ" }),
            _ => (format!("{} of {}", level.different, level.compared), level.verb()),
        };
        let (first, second) = match replicas.skipped(exchange, depth) {
            _ if is_narrow(grid.size) => (count, verb.to_owned()),
            0 => (format!("{count} {verb}"), String::new()),
            skipped => (format!("{count} {verb}"), format!("{} skipped", counted(skipped, "key"))),
        };
        let up = if second.is_empty() { 0.0 } else { grid.letters * 0.62 };
        marks.push(Mark::text(grid.middle(depth).moved(0.0, -up), first, bold, Ink::Text).commentary());
        marks.push(Mark::text(grid.middle(depth).moved(0.0, up), second, small, Ink::Muted).commentary());
    }
}

/// Between the trees: the keys that were sent, and which way.
pub(super) fn sent(grid: &Grid, exchange: &Exchange, marks: &mut Vec<Mark>) {
    let (foot, bold) =
        (grid.middle(grid.depth).moved(0.0, grid.values), Lettering::plain(grid.letters).bold());
    if !exchange.sent.is_empty() && exchange.in_flight.is_empty() {
        for side in [0, 1].into_iter().filter(|side| exchange.sender() != Some(1 - side)) {
            let reach = (grid.between / 2.0 - 4.0) * if side == 0 { 1.0 } else { -1.0 };
            marks.extend(arrow(foot.moved(-reach, 0.0), foot.moved(reach, 0.0), Ink::Text));
        }
        let keys = counted(exchange.sent.len(), "key");
        marks.push(Mark::text(foot.moved(0.0, -grid.letters), keys, bold, Ink::Text).commentary());
    }
}

/// Draws the cost summary, with its first line at `y`.
pub(super) fn total(
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    y: f64,
    marks: &mut Vec<Mark>,
) {
    let ([spent, saved], lettering) = (cost(exchange, replicas), Lettering::plain(grid.letters + 1.5).bold());
    let lines = if is_narrow(grid.size) { vec![spent, saved] } else { vec![format!("{spent} {saved}")] };
    for (line, words) in lines.into_iter().enumerate() {
        let at = Point::new(grid.size.width / 2.0, y + grid.letters * 1.3 * line as f64);
        marks.push(Mark::text(at, words, lettering, Ink::Text).commentary());
    }
}

/// The root of a tree at `at`, and its node at `disc`.
pub(super) fn root(
    view: &View<'_>,
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    (side, at, disc): (usize, Point, Point),
    marks: &mut Vec<Mark>,
) {
    let (node, letters) = (exchange.between[side], grid.letters);
    let lettering = left(letters - 0.5);
    node::disc(view, node, (disc, letters * 1.3), marks);
    if node::name_inside(view, node, letters * 1.3).is_none() {
        let name =
            view.name_within(node, ((grid.tree / 2.0 - letters * 2.0) / lettering.width("0")) as usize);
        marks.push(Mark::text(
            disc.moved(-letters * 1.7, 0.0),
            name,
            lettering.anchor(crate::draw::mark::Anchor::End),
            Ink::Text,
        ));
    }
    let repaired = || exchange.repaired.iter().filter(|(on, _)| *on == side);
    let gained = repaired().filter(|(_, key)| replicas.stores[side].get(key).is_none()).count();
    // After a repair, show the node's current root hash beside the one that was compared.
    let trees = view.snapshot.nodes.get(node.index()).and_then(|node| node.trees.as_ref());
    if let Some(now) = repaired().next().and(trees).and_then(|trees| trees.get(&exchange.between[1 - side])) {
        let hash = short(now.root());
        let forms = [view.say("now {hash}", &[&hash]), format!("→ {hash}")];
        let words = first_fitting(
            forms,
            lettering,
            if grid.tree < 280.0 { lettering.width("→ 0000") } else { grid.tree / 2.0 - letters * 2.8 },
        );
        marks.push(Mark::text(at.moved(letters * 2.8, 0.0), words, lettering, Ink::Text));
    }
    let keys = counted(replicas.keys[side] + gained, if grid.tree < 280.0 { "key" } else { "shared key" });
    if disc.y < at.y {
        marks.push(Mark::text(disc.moved(letters * 1.6, 0.0), keys, lettering, Ink::Muted).commentary());
    }
    marks.push(Mark::plaque(at, letters * 2.4, letters).fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
    marks.push(Mark::text(
        at,
        short(replicas.roots[side]),
        Lettering::plain(letters).bold().mono(),
        Ink::OnNode(node),
    ));
}

/// Draws the opened levels of one tree. Returns the differing buckets that have room below, each with the foot of its cell.
fn levels(
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    side: usize,
    marks: &mut Vec<Mark>,
) -> Vec<(u32, Point)> {
    let (half, children) = (grid.letters * 0.72, replicas.shape.width());
    let root = grid.column(side, 0, (0, 1)).moved(0.0, grid.letters);
    if exchange.levels.first().is_none_or(|root| root.different == 0) {
        let foot = grid.column(side, grid.depth, (0, 1));
        marks.push(
            Mark::polygon(&[root, foot.moved(grid.tree * 0.45, 0.0), foot.moved(-grid.tree * 0.45, 0.0)])
                .fill(Ink::Shade),
        );
        marks.push(
            Mark::text(
                foot.moved(0.0, -grid.step / 2.0),
                "not opened",
                Lettering::plain(grid.letters),
                Ink::Muted,
            )
            .commentary(),
        );
        return Vec::new();
    }
    let mut open = vec![(0, root)];
    for depth in 1..=grid.depth {
        let width = (grid.tree / open.len().max(1) as f64 * 0.92).min(320.0);
        let (cell, mut next) = (width / f64::from(children), Vec::new());
        for (column, (parent, above)) in open.iter().enumerate() {
            let from = grid.column(side, depth, (column, open.len())).moved(-width / 2.0, 0.0);
            marks.push(
                Mark::polygon(&[*above, from.moved(width, -half), from.moved(0.0, -half)]).fill(Ink::Shade),
            );
            for child in 0..children {
                let (place, at) =
                    (parent * children + child, from.moved(cell * (f64::from(child) + 0.5), 0.0));
                let shape = bar(at.moved(-cell * 0.43, 0.0), cell * 0.86, half * 2.0);
                let digits = |ink| {
                    let hash = (cell >= 17.0).then(|| replicas.hash(side, depth as u32, place))?;
                    let words = if hash == 0 { "–".to_owned() } else { short(hash)[..2].to_owned() };
                    Some(Mark::text(at, words, Lettering::plain(10.0).mono(), ink))
                };
                if !exchange.differs(depth as u32, place) {
                    marks.push(shape.fill(Ink::Ground).line_of(Ink::Muted, 0.8).faded(0.55));
                    marks.extend(digits(Ink::Muted));
                    continue;
                }
                marks.push(shape.fill(Ink::Answer(exchange.between[side])).line_of(Ink::Text, 1.0));
                marks.extend(digits(Ink::OnAnswer(exchange.between[side])));
                // Each of the remaining parents keeps room for one path.
                if next.len() + open.len() - column <= grid.paths() {
                    marks.push(Mark::line(*above, at.moved(0.0, -half)).line_of(Ink::Text, 1.8));
                    next.push((place, at.moved(0.0, half)));
                }
            }
        }
        open = next;
    }
    open
}

/// A bucket that differs: its hash, its key, and the value on this side.
fn leaf(
    view: &View<'_>,
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    (side, bucket): (usize, u32),
    (at, width): (Point, f64),
    marks: &mut Vec<Mark>,
) {
    let (mono, small) = (Lettering::plain(grid.letters - 0.5).mono(), Lettering::plain(grid.letters - 1.0));
    let hash = replicas.hash(side, replicas.shape.depth(), bucket);
    // The hash is the one that was compared, while the value below it is the repaired one.
    let is_outdated = exchange
        .repaired
        .iter()
        .any(|(on, key)| *on == side && replicas.keys_of(bucket).any(|own| own == key));
    let was = is_outdated.then(|| view.say("was {hash}", &[&short(hash)]));
    let hash = first_fitting(
        was.into_iter().chain([short(hash)]),
        small.mono(),
        width.max(small.mono().width("was 0000")),
    );
    marks.push(Mark::text(at.moved(0.0, grid.letters * 2.3), hash, small.mono(), Ink::Muted));
    let Some(key) = replicas.keys_of(bucket).find(|key| replicas.differs(key)) else { return };
    let name = fitted(key.as_str(), mono, width - 6.0);
    marks.push(Mark::text(at.moved(0.0, grid.letters * 3.6), name, mono.bold(), Ink::Text));
    Subject::Key(key).pin_text(view, marks);
    held(view, grid, (exchange, replicas), (side, bucket), (at.moved(0.0, grid.values), width), marks);
}

/// Draws one side's value for the first differing key of a leaf and, if it was repaired, the previous value. `+2` after
/// the value counts the leaf's other differing keys.
pub(super) fn held(
    view: &View<'_>,
    grid: &Grid,
    (exchange, replicas): (&Exchange, &Replicas),
    (side, leaf): (usize, u32),
    (at, width): (Point, f64),
    marks: &mut Vec<Mark>,
) {
    let mut differing = replicas.keys_of(leaf).filter(|key| replicas.differs(key));
    let Some(key) = differing.next() else { return };
    let more =
        Some(differing.count()).filter(|more| *more > 0).map(|more| format!(" +{more}")).unwrap_or_default();
    let (mono, small) = (Lettering::plain(grid.letters - 0.5).mono(), Lettering::plain(grid.letters - 1.0));
    let held = |side: usize, key: &Key| replicas.stores[side].get(key).cloned().unwrap_or_default();
    let (before, mut merged) = (held(side, key), held(side, key));
    let theirs = exchange
        .sent
        .get(key)
        .filter(|(from, _)| *from != side)
        .map_or_else(|| held(1 - side, key), |(_, sent)| sent.clone());
    Rules::of(&view.snapshot.config).merge(&mut merged, &theirs);
    let repaired = exchange.repaired.iter().any(|(on, of)| *on == side && of == key);
    let shown = value(view, if repaired { &merged } else { &before });
    let shown = fitted(&shown, mono, width - 14.0 - mono.width(&more)) + &more;
    Chip::new(&shown, mono.size).draw(at, Finish::current(repaired || merged == before), marks);
    if repaired {
        // The words stay clear of those of the next leaf.
        let has_neighbour = [leaf.wrapping_sub(1), leaf + 1]
            .iter()
            .any(|next| exchange.differs(replicas.shape.depth(), *next));
        let width = if has_neighbour { width - 12.0 } else { width };
        let shorter = before.is_empty().then(|| view.word("had none"));
        let was = first_fitting(
            [view.say("was {value}", &[&value(view, &before)])].into_iter().chain(shorter),
            small,
            width,
        );
        marks.push(Mark::text(at.moved(0.0, grid.letters * 1.55), was, small, Ink::Muted));
    }
}

fn value(view: &View<'_>, versions: &Siblings) -> String {
    match versions.versions() {
        [] => view.word("missing"),
        [one] if one.content == Content::Tombstone => view.word("deleted"),
        [one] => text::brief(text::content(&one.content)),
        many => view.say_number("{n} siblings", many.len()),
    }
}

/// Draws the oldest message in flight, at the tree level of its content.
pub(super) fn moving(view: &View<'_>, exchange: &Exchange, size: Size) -> Vec<Mark> {
    let shape = view.snapshot.plan.ring().merkle();
    let (grid, mut marks) = (Grid::new(size, shape), Vec::new());
    let Some(message) = exchange.in_flight.first().map(|id| view.trace().message(*id)) else { return marks };
    let Message::Merkle { comparison, .. } = &message.envelope.message else { return marks };
    let foot = grid.middle(grid.depth).moved(0.0, grid.values);
    let (at, words) = match comparison {
        Comparison::Root(hash) => (grid.middle(0), short(*hash)),
        Comparison::Children { level, nodes } => (
            grid.middle(*level as usize + 1),
            view.say_number("{n} hashes", nodes.len() * shape.width() as usize),
        ),
        Comparison::Keys { .. } => (foot, view.word("key list")),
        Comparison::Versions { versions, .. } if versions.is_empty() => (foot, view.word("request")),
        Comparison::Versions { versions, .. } => (foot, view.count(versions.len(), label::KEYS)),
    };
    let from = usize::from(message.envelope.from != exchange.between[0]);
    if let Some(at) =
        (shape.leaves() <= MOST_LEAVES).then(|| small_trees::Places::new(size, shape).message(from)).flatten()
    {
        let to = text::clipped(view.label(exchange.between[1 - from]), 3);
        Chip::new(&format!("{words} → {to}"), grid.letters - 1.0).draw(
            at.moved(-14.0, 0.0),
            Finish::Filled,
            &mut marks,
        );
        return marks;
    }
    let way = if from == 0 { 1.0 } else { -1.0 };
    let reach = grid.between / 2.0;
    marks.extend(arrow(at.moved(-reach * way, 0.0), at.moved(reach * way, 0.0), Ink::Text));
    let part = if let Stand::Moving(part) = Stand::of(view, message) { part } else { 0.0 };
    let travel = (reach - Chip::new(&words, grid.letters - 1.0).half.0).max(18.0);
    let at = at.moved(way * travel * (part * 2.0 - 1.0), 0.0);
    Chip::new(&words, grid.letters - 1.0).draw(at, Finish::Filled, &mut marks);
    marks
}
