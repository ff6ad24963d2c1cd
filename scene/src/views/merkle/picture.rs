//! The texts that large and small Merkle trees share, and the roots, counts and cost summary of two large trees.

use super::grid::Grid;
use crate::Size;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, arrow, is_narrow, left, right};
use crate::facts::exchange::Exchange;
use crate::facts::harm::Harm;
use crate::facts::replicas::{Hash, Outdated, Replicas};
use crate::narration::shortfalls;
use crate::narration::text::{counted, few, grouped};
use crate::views::common::hashes::short;
use crate::views::common::node;

/// The text shown in place of the hash of a subtree without keys.
const EMPTY: &str = "–";
/// The number of hex digits in the text of [`short`].
pub(super) const SHORT_DIGITS: usize = 4;
/// A tree narrower than this, in pixels, gets shorter labels.
const NARROW_TREE: f64 = 280.0;

/// An exchange between two large trees, with its layout. A *side* is 0 for the node that began the exchange, and 1 for its peer.
pub(super) struct Picture<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) exchange: &'a Exchange,
    pub(super) replicas: &'a Replicas,
    pub(super) grid: Grid,
}

/// The first `digits` hex digits of a hash, at most [`SHORT_DIGITS`], or a dash for the hash of a subtree without keys.
pub(super) fn digits_or_empty(hash: u128, digits: usize) -> String {
    if hash == 0 { EMPTY.to_owned() } else { short(hash)[..digits].to_owned() }
}

/// The cost summary in two parts: how many hashes were compared and keys sent and, once the exchange is over, how that compares with
/// checking every key. The second part may be empty.
fn cost(exchange: &Exchange, replicas: &Replicas) -> [String; 2] {
    let compared = exchange.hashes();
    let hashes = counted(compared, "hash");
    let sent = exchange.sent.len();
    let shared = replicas.shared.len();
    if !exchange.in_flight.is_empty() || exchange.lost {
        return [format!("{hashes} compared so far"), String::new()];
    }
    let spent = format!("{hashes} compared and {} sent", counted(sent, "key"));
    let all = counted(shared, "key");
    let saves_nothing = compared > shared.max(1);
    let hashes_for_one_key = (1 + replicas.shape.width() * replicas.shape.depth()) as usize;
    let are_few = shared < hashes_for_one_key;
    let differing = exchange.differing;
    // More keys would help only if most of them were equal.
    if saves_nothing && differing > 1 && (!are_few || differing * 2 >= shared) {
        [format!("{spent}:"), format!("no saving, as {} of {all} differed", grouped(differing))]
    } else if saves_nothing && are_few {
        [format!("{spent}:"), format!("no saving with only {all}")]
    } else if replicas.has_saving(exchange) {
        [format!("{spent},"), format!("instead of {all}")]
    } else {
        [spent, String::new()]
    }
}

/// The cost summary as one line, with and without its second part.
pub(super) fn cost_in_one_line(exchange: &Exchange, replicas: &Replicas) -> [String; 2] {
    let [spent, saved] = cost(exchange, replicas);
    [format!("{spent} {saved}").trim_end().to_owned(), spent.trim_end_matches([',', ':']).to_owned()]
}

pub(super) const fn warning(outdated: Outdated) -> &'static str {
    match outdated {
        Outdated::LaterWrite => "A past exchange, before the latest write",
        Outdated::Diverged => "The roots matched, but the data differs now",
        Outdated::StillDifferent => "Their data still differs",
    }
}

/// The line that takes the place of the cost summary if the trees alone would mislead: its wordings, the longest first, and its ink.
pub(super) fn caveat(
    view: &View<'_>,
    exchange: &Exchange,
    replicas: &Replicas,
) -> Option<(Vec<String>, Ink)> {
    if let Some(harm) = Harm::of_exchange(view, exchange).filter(|_| !view.selection.quiz) {
        return Some((harm.alarms(view).map(|words| format!("✕ {words}")).into(), Ink::Alarm));
    }
    let forms = missed_peers(view, exchange).map(Vec::from).or_else(|| {
        let changed = exchange.has_lost_its_difference().then_some("Their data changed during the exchange");
        let line = replicas.outdated(exchange, view).map(warning).or(changed)?;
        Some(vec![line.to_owned()])
    });
    Some((forms?, Ink::Text))
}

/// The wordings for the peers that the exchange's repair has missed, the longest first.
pub(super) fn missed_peers(view: &View<'_>, exchange: &Exchange) -> Option<[String; 3]> {
    let repair = exchange.incomplete_repair(view)?;
    let peers = repair.peers();
    let forms = [
        repair.describe(view.setup(), &|peers| few(view, peers)),
        few(view, &peers),
        counted(peers.len(), "node"),
    ];
    Some(forms.map(|peers| shortfalls::of_repair(view, &repair, &peers)))
}

impl Picture<'_> {
    /// Writes between the trees how many hashes differ, for each level compared so far.
    pub(super) fn draw_counts(&self, canvas: &mut Canvas) {
        let Self { exchange, replicas, grid, .. } = self;
        for (depth, level) in exchange.levels.iter().enumerate() {
            let (count, verb) = match depth {
                0 if exchange.has_outdated_roots() => ("Roots".to_owned(), "differed"),
                0 if level.different > 0 => ("Roots".to_owned(), "differ"),
                0 if replicas.outdated(exchange, self.view).is_some() => ("Roots".to_owned(), "matched"),
                0 => ("Roots".to_owned(), "match"),
                _ => (format!("{} of {}", level.different, level.compared), level.verb()),
            };
            let [first, second] = match replicas.skipped(exchange, depth) {
                _ if is_narrow(grid.size) => [count, verb.to_owned()],
                0 => [format!("{count} {verb}"), String::new()],
                skipped => [format!("{count} {verb}"), format!("{} skipped", counted(skipped, "key"))],
            };
            let up = if second.is_empty() { 0.0 } else { grid.font_size * 0.62 };
            canvas.comment(Mark::text(grid.middle(depth).moved(0.0, -up), first, grid.bold(), Ink::Text));
            canvas.comment(Mark::text(grid.middle(depth).moved(0.0, up), second, grid.small(), Ink::Muted));
        }
    }

    /// Once no message is in flight, writes between the trees how many keys were sent, with an arrow for each direction.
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
        canvas.comment(Mark::text(foot.moved(0.0, -grid.font_size), keys, grid.bold(), Ink::Text));
    }

    /// Draws the cost summary, with its first line at `y`.
    pub(super) fn draw_cost(&self, y: f64, canvas: &mut Canvas) {
        let grid = &self.grid;
        let lettering = Lettering::plain(grid.font_size + 1.5).bold();
        let (lines, ink) = match caveat(self.view, self.exchange, self.replicas) {
            Some((forms, ink)) => (vec![forms], ink),
            None if is_narrow(grid.size) => {
                (cost(self.exchange, self.replicas).map(|part| vec![part]).to_vec(), Ink::Text)
            }
            None => (vec![cost_in_one_line(self.exchange, self.replicas).to_vec()], Ink::Text),
        };
        for (line, forms) in (0..).zip(lines) {
            let at = Point::new(grid.size.width / 2.0, y + grid.font_size * 1.3 * f64::from(line));
            let label = Label::of_forms(forms, lettering, ink).down_to(SMALLEST_TEXT);
            if let Some(text) = label.whole_within(grid.size.width) {
                canvas.comment(text.at(at));
            }
        }
    }

    /// Draws the root hash of one side's tree and, above it, the node that the tree belongs to.
    pub(super) fn draw_root(&self, side: usize, canvas: &mut Canvas) {
        let Self { view, exchange, replicas, grid } = self;
        let node = exchange.between[side];
        let font_size = grid.font_size;
        let lettering = left(font_size - 0.5);
        let at = grid.root(side);
        let disc = Circle::new(grid.above(at), font_size * 1.3);
        node::disc(view, node, disc, canvas);
        let most = ((grid.tree / 2.0 - font_size * 2.0) / lettering.width("0")) as usize;
        if !node::is_named(view, node, disc.radius) || view.name_within(node, most) != view.label(node) {
            let name = view.name_within(node, most);
            canvas.text(disc.centre.moved(-font_size * 1.7, 0.0), name, right(lettering.size), Ink::Text);
        }
        if exchange.repaired_on(side).next().is_some() {
            let hash = short(replicas.latest(Hash { side, depth: 0, index: 0 }));
            let now =
                Label::new(view.say("now {hash}", &[&hash]), lettering, Ink::Text).or(format!("→ {hash}"));
            let room = if grid.tree < NARROW_TREE {
                lettering.width("→ 0000")
            } else {
                grid.tree / 2.0 - font_size * 2.8
            };
            canvas.label(&now, at.moved(font_size * 2.8, 0.0), room);
        }
        let noun = if grid.tree < NARROW_TREE { "key" } else { "shared key" };
        let keys = counted(replicas.latest_keys[side], noun);
        let beside = node::half_width(view, node, disc.radius) + font_size * 0.3;
        canvas.comment(Mark::text(disc.centre.moved(beside, 0.0), keys, lettering, Ink::Muted));
        let plaque = Rect::new(at, Size::new(font_size * 4.8, font_size * 2.0)).plaque();
        canvas.draw(plaque.fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
        canvas.text(at, short(replicas.root(side)), grid.bold().mono(), Ink::OnNode(node));
    }
}
