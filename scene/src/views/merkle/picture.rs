//! What the drawings of large and of small Merkle trees share: the roots, the values of a leaf, and the words between the trees.

use super::grid::Grid;
use super::large_trees;
use super::small_trees::{self, MOST_LEAVES};
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{arrow, is_narrow, left, right};
use crate::facts::exchange::{Exchange, Replicas};
use crate::narration::text::{self, counted};
use crate::views::ring::node;
use crate::{Size, View};
use ringside_core::{Content, Key, Rules, Siblings};

/// Stands for the hash of a subtree without keys.
pub(super) const EMPTY: &str = "–";
/// A narrower tree gets shorter words.
const NARROW_TREE: f64 = 280.0;

/// An exchange on a grid. A *side* is 0 for the node that began it, and 1 for its peer.
pub(super) struct Picture<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) exchange: &'a Exchange,
    pub(super) replicas: &'a Replicas,
    pub(super) grid: Grid,
}

/// Draws both trees in a room.
pub(super) fn draw(
    view: &View<'_>,
    exchange: &Exchange,
    replicas: &Replicas,
    room: Size,
    canvas: &mut Canvas,
) {
    let picture = Picture { view, exchange, replicas, grid: Grid::new(room, replicas.shape) };
    if replicas.shape.leaves() <= MOST_LEAVES {
        small_trees::draw(picture, canvas);
    } else {
        large_trees::draw(&picture, canvas);
    }
}

/// The first four hex digits of a hash.
pub(super) fn short(hash: u128) -> String {
    format!("{:04x}", (hash >> 112) as u16)
}

/// What the exchange has cost and, once it is over, how that compares with a list of all keys.
pub(super) fn cost(exchange: &Exchange, replicas: &Replicas) -> [String; 2] {
    let compared: usize = exchange.levels.iter().map(|level| level.compared).sum();
    let hashes = counted(compared, "hash");
    let sent = exchange.sent.len();
    let shared = replicas.shared.len();
    if !exchange.in_flight.is_empty() || exchange.lost {
        return [format!("{hashes} compared so far"), String::new()];
    }
    let spent = format!("{hashes} compared and {} sent", counted(sent, "key"));
    let all = counted(shared, "key");
    if compared > shared.max(1) {
        [format!("{spent}:"), format!("no saving with only {all}")]
    } else if compared + sent < shared {
        [format!("{spent},"), format!("instead of {all}")]
    } else {
        [spent, String::new()]
    }
}

impl Picture<'_> {
    /// Between the trees: how many hashes differ, on the first `levels` of the levels compared so far.
    pub(super) fn draw_counts(&self, levels: usize, canvas: &mut Canvas) {
        let Self { exchange, replicas, grid, .. } = self;
        for (depth, level) in exchange.levels.iter().enumerate().take(levels) {
            let (count, verb) = match depth {
                0 if !exchange.repaired.is_empty() => ("Roots".to_owned(), "differed"),
                0 => ("Roots".to_owned(), if level.different == 0 { "match" } else { "differ" }),
                _ => (format!("{} of {}", level.different, level.compared), level.verb()),
            };
            let [first, second] = match replicas.skipped(exchange, depth) {
                _ if is_narrow(grid.size) => [count, verb.to_owned()],
                0 => [format!("{count} {verb}"), String::new()],
                skipped => [format!("{count} {verb}"), format!("{} skipped", counted(skipped, "key"))],
            };
            let up = if second.is_empty() { 0.0 } else { grid.letters * 0.62 };
            canvas.comment(Mark::text(grid.middle(depth).moved(0.0, -up), first, grid.bold(), Ink::Text));
            canvas.comment(Mark::text(grid.middle(depth).moved(0.0, up), second, grid.small(), Ink::Muted));
        }
    }

    /// Between the trees: the keys that were sent, and which way.
    pub(super) fn draw_sent(&self, canvas: &mut Canvas) {
        let Self { exchange, grid, .. } = self;
        if exchange.sent.is_empty() || !exchange.in_flight.is_empty() {
            return;
        }
        let foot = grid.foot();
        for side in [0, 1].into_iter().filter(|side| exchange.sender() != Some(1 - side)) {
            let reach = (grid.between / 2.0 - 4.0) * if side == 0 { 1.0 } else { -1.0 };
            canvas.draw_all(arrow(foot.moved(-reach, 0.0), foot.moved(reach, 0.0), Ink::Text));
        }
        let keys = counted(exchange.sent.len(), "key");
        canvas.comment(Mark::text(foot.moved(0.0, -grid.letters), keys, grid.bold(), Ink::Text));
    }

    /// Draws the cost summary, with its first line at `y`.
    pub(super) fn draw_cost(&self, y: f64, canvas: &mut Canvas) {
        let grid = &self.grid;
        let [spent, saved] = cost(self.exchange, self.replicas);
        let lines = if is_narrow(grid.size) { vec![spent, saved] } else { vec![format!("{spent} {saved}")] };
        for (line, words) in (0..).zip(lines) {
            let at = Point::new(grid.size.width / 2.0, y + grid.letters * 1.3 * f64::from(line));
            canvas.comment(Mark::text(at, words, Lettering::plain(grid.letters + 1.5).bold(), Ink::Text));
        }
    }

    /// Draws the root of a tree at `at`, and its node at `disc`.
    pub(super) fn draw_root(&self, side: usize, at: Point, disc: Point, canvas: &mut Canvas) {
        let Self { view, exchange, replicas, grid } = self;
        let node = exchange.between[side];
        let letters = grid.letters;
        let lettering = left(letters - 0.5);
        let disc = Circle::new(disc, letters * 1.3);
        node::disc(view, node, disc, canvas);
        if node::name_inside(view, node, disc.radius).is_none() {
            let name =
                view.name_within(node, ((grid.tree / 2.0 - letters * 2.0) / lettering.width("0")) as usize);
            canvas.text(disc.centre.moved(-letters * 1.7, 0.0), name, right(lettering.size), Ink::Text);
        }
        if let Some(hash) = self.repaired_root(side).map(short) {
            let now =
                Label::new(view.say("now {hash}", &[&hash]), lettering, Ink::Text).or(format!("→ {hash}"));
            let room = if grid.tree < NARROW_TREE {
                lettering.width("→ 0000")
            } else {
                grid.tree / 2.0 - letters * 2.8
            };
            canvas.label(&now, at.moved(letters * 2.8, 0.0), room);
        }
        if disc.centre.y < at.y {
            let gained = self.repaired(side).filter(|key| replicas.stores[side].get(key).is_none()).count();
            let keys = counted(
                replicas.keys[side] + gained,
                if grid.tree < NARROW_TREE { "key" } else { "shared key" },
            );
            canvas.comment(Mark::text(disc.centre.moved(letters * 1.6, 0.0), keys, lettering, Ink::Muted));
        }
        let plaque = Rect::new(at, Size::new(letters * 4.8, letters * 2.0)).plaque();
        canvas.draw(plaque.fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
        canvas.text(at, short(replicas.roots[side]), grid.bold().mono(), Ink::OnNode(node));
    }

    /// The keys that the exchange has changed on one side.
    pub(super) fn repaired(&self, side: usize) -> impl Iterator<Item = &Key> {
        self.exchange.repaired.iter().filter(move |(on, _)| *on == side).map(|(_, key)| key)
    }

    /// The current root hash of a side that has been repaired.
    fn repaired_root(&self, side: usize) -> Option<u128> {
        self.repaired(side).next()?;
        let trees = self.view.snapshot.nodes.get(self.exchange.between[side].index())?.trees.as_ref()?;
        Some(trees.get(&self.exchange.between[1 - side])?.root())
    }

    /// Draws one side's value for the first differing key of a leaf and, if it was repaired, the previous value. `+2` after
    /// the value counts the leaf's other differing keys.
    pub(super) fn draw_value(&self, side: usize, leaf: u32, at: Point, width: f64, canvas: &mut Canvas) {
        let Self { view, exchange, replicas, grid } = self;
        let mut differing = replicas.keys_of(leaf).filter(|key| replicas.differs(key));
        let Some(key) = differing.next() else { return };
        let more = Some(differing.count())
            .filter(|more| *more > 0)
            .map(|more| format!(" +{more}"))
            .unwrap_or_default();
        let held = |side: usize| replicas.stores[side].get(key).cloned().unwrap_or_default();
        let received = exchange.sent.get(key).filter(|(from, _)| *from != side);
        let theirs = received.map_or_else(|| held(1 - side), |(_, sent)| sent.clone());
        let before = held(side);
        let mut merged = before.clone();
        Rules::of(&view.snapshot.config).merge(&mut merged, &theirs);
        let is_repaired = self.repaired(side).any(|repaired| repaired == key);

        let mono = grid.mono();
        let shown = Label::new(value(view, if is_repaired { &merged } else { &before }), mono, Ink::Text);
        let shown = shown.within(width - 14.0 - mono.width(&more)).words + &more;
        canvas.draw_all(
            Chip::new(&shown, mono.size).marks(at, Finish::current(is_repaired || merged == before)),
        );
        if is_repaired {
            // The words stay clear of those of the next leaf.
            let differs = |next: &u32| exchange.differs(replicas.shape.depth(), *next);
            let width =
                if [leaf.wrapping_sub(1), leaf + 1].iter().any(differs) { width - 12.0 } else { width };
            let was = Label::new(view.say("was {value}", &[&value(view, &before)]), grid.small(), Ink::Muted);
            let was = if before.is_empty() { was.or(view.word("had none")) } else { was };
            canvas.label(&was, at.moved(0.0, grid.letters * 1.55), width);
        }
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
