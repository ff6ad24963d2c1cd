//! Two small Merkle trees, drawn whole: every hash, and between them the keys of each leaf.

use super::mirror::Mirror;
use super::picture::{SHORT_DIGITS, caveat, cost_in_one_line, digits_or_empty};
use super::{leaves, rule, values, write};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, left, right};
use crate::facts::exchange::Exchange;
use crate::facts::replicas::{Hash, Outdated, Replicas};
use crate::narration::text::counted;
use crate::story::Presentation;
use crate::views::common::node;

/// The space between a hash's box and the text beside it, in pixels.
const GAP: f64 = 6.0;

/// An exchange between two small trees, with its layout. A *side* is 0 for the node that began the exchange, and 1 for its peer.
pub(super) struct Trees<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) exchange: &'a Exchange,
    pub(super) replicas: &'a Replicas,
    pub(super) mirror: &'a Mirror,
    pub(super) presentation: Presentation,
}

/// The state of a hash: the result of comparing it in the exchange, or that the write before the exchange has changed it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Finding {
    Changed,
    Differs,
    Matches,
    NotCompared,
}

impl Trees<'_> {
    pub(super) fn draw(&self, canvas: &mut Canvas) {
        self.hashes().for_each(|hash| self.draw_lines(hash, canvas));
        self.hashes().for_each(|hash| self.draw_hash(hash, canvas));
        leaves::draw(self, canvas);
        values::draw_between(self, canvas);
        for side in [0, 1] {
            self.draw_node(side, canvas);
        }
        self.hashes().for_each(|hash| self.draw_earlier(hash, canvas));
        if !canvas.is_bare() {
            self.draw_verdict(canvas);
            self.hashes()
                .filter(|hash| hash.side == 0 && hash.depth > 0)
                .for_each(|hash| self.draw_match(hash, canvas));
            self.draw_footer(canvas);
        }
    }

    fn hashes(&self) -> impl Iterator<Item = Hash> {
        let shape = self.replicas.shape;
        let level =
            move |depth| (0..shape.width().pow(depth)).map(move |index| Hash { side: 0, depth, index });
        (0..=shape.depth()).flat_map(level).flat_map(|hash| [hash, Hash { side: 1, ..hash }])
    }

    fn parent(&self, hash: Hash) -> Option<Hash> {
        Some(Hash {
            depth: hash.depth.checked_sub(1)?,
            index: hash.index / self.replicas.shape.width(),
            ..hash
        })
    }

    fn finding(&self, hash: Hash) -> Finding {
        if self.replicas.written.is_some() && self.replicas.has_changed(hash) {
            return Finding::Changed;
        }
        let Some(level) = self.exchange.levels.get(hash.depth as usize) else { return Finding::NotCompared };
        match self.parent(hash) {
            None if level.different > 0 => Finding::Differs,
            Some(_) if self.exchange.differs(hash.depth, hash.index) => Finding::Differs,
            Some(parent) if self.finding(parent) != Finding::Differs => Finding::NotCompared,
            None | Some(_) => Finding::Matches,
        }
    }

    /// Whether a hash lies on a path from the root to a key that differs or has changed.
    pub(super) fn is_on_path(&self, hash: Hash) -> bool {
        matches!(self.finding(hash), Finding::Differs | Finding::Changed)
    }

    /// Draws the line from a hash to its parent and, for a leaf's hash, the line to the box with the leaf's keys.
    fn draw_lines(&self, hash: Hash, canvas: &mut Canvas) {
        let edge = |rect: Rect, towards: Rect| rect.nearest(Point::new(rect.centre.x, towards.centre.y));
        let own = self.mirror.hash(hash);
        let parent = self.parent(hash).map(|parent| self.mirror.hash(parent));
        let keys = (hash.depth == self.replicas.shape.depth()).then(|| self.mirror.leaf(hash.index));
        for other in parent.into_iter().chain(keys) {
            let line = Mark::line(edge(own, other), edge(other, own));
            canvas.underlay([if self.is_on_path(hash) {
                line.line_of(Ink::Text, 2.2)
            } else {
                line.line_of(Ink::Muted, 0.9).faded(0.55)
            }]);
        }
    }

    /// Draws a hash: filled if it has changed or was found to differ, and faint unless it was compared.
    fn draw_hash(&self, hash: Hash, canvas: &mut Canvas) {
        let rect = self.mirror.hash(hash);
        let lettering = Lettering::plain(self.mirror.font_size - 1.0).mono();
        let digits = (((rect.size.width - 3.0) / lettering.width("0")) as usize).clamp(2, SHORT_DIGITS);
        let words = digits_or_empty(self.replicas.latest(hash), digits);
        let node = self.exchange.between[hash.side];
        let (plaque, lettering, ink) = match self.finding(hash) {
            Finding::Changed | Finding::Differs => (
                rect.plaque().fill(Ink::Answer(node)).line_of(Ink::Text, 1.0),
                lettering.bold(),
                Ink::OnAnswer(node),
            ),
            Finding::Matches => {
                (rect.plaque().fill(Ink::Ground).line_of(Ink::Text, 1.2), lettering, Ink::Text)
            }
            Finding::NotCompared => {
                (rect.plaque().fill(Ink::Ground).line_of(Ink::Hair, 1.0), lettering, Ink::Muted)
            }
        };
        canvas.draw(plaque);
        canvas.text(rect.centre, words, lettering, ink);
        canvas.placer().take(rect);
    }

    /// Draws a node's disc to the left of its tree's root, with the number of shared keys that the node holds.
    fn draw_node(&self, side: usize, canvas: &mut Canvas) {
        let Self { view, exchange, replicas, mirror, .. } = *self;
        let node = exchange.between[side];
        let root = mirror.hash(Hash { side, depth: 0, index: 0 });
        let radius = mirror.font_size * 1.05;
        let half = node::half_width(view, node, radius);
        let disc = Circle::new(Point::new(root.left() - GAP - half, root.centre.y), radius);
        node::disc(view, node, disc, canvas);
        let lettering = right(mirror.font_size - 0.5);
        let mut end = disc.centre.moved(-half - GAP, 0.0);
        let is_named = node::is_named(view, node, radius);
        if !is_named || view.label(node) != view.name(node) {
            let shorter = if is_named { "" } else { view.label(node) };
            let name = Label::new(view.name(node), lettering.bold(), Ink::Text).or(shorter);
            end.x = canvas.label(&name, end, end.x - GAP).left() - GAP;
        }
        let held = replicas.latest_keys[side];
        let forms = ["shared key", "key"].map(|noun| counted(held, noun));
        if let Some(keys) = Label::of_forms(forms, lettering, Ink::Muted).whole_within(end.x - GAP) {
            canvas.comment(keys.at(end));
        }
    }

    /// Writes the previous value, such as `was 3fa2`, beside a hash that a repair or a write has changed.
    fn draw_earlier(&self, hash: Hash, canvas: &mut Canvas) {
        if self.replicas.has_changed(hash) {
            let words = digits_or_empty(self.replicas.hash(hash), SHORT_DIGITS);
            let lettering = Lettering::plain((self.mirror.font_size - 2.0).max(SMALLEST_TEXT));
            self.draw_beside(
                hash,
                &Label::new(self.view.say("was {hash}", &[&words]), lettering, Ink::Muted),
                canvas,
            );
        }
    }

    /// Beside a hash that matches, writes how many keys below it the exchange does not need to compare.
    fn draw_match(&self, hash: Hash, canvas: &mut Canvas) {
        let keys = self.replicas.keys_below(hash);
        if self.finding(hash) == Finding::Matches && keys > 0 {
            let forms = [format!("match: {} skipped", counted(keys, "key")), "match".to_owned()];
            self.draw_beside(
                hash,
                &Label::of_forms(forms, Lettering::plain(self.mirror.font_size - 1.0), Ink::Muted),
                canvas,
            );
        }
    }

    /// Draws a label to the right or the left of a hash, if the space is free and the label would not be nearer to another hash.
    fn draw_beside(&self, hash: Hash, label: &Label, canvas: &mut Canvas) {
        let own = self.mirror.hash(hash);
        // Prefer the side that faces away from the parent, since the line to the parent leaves on the other side.
        let is_left =
            self.parent(hash).is_some_and(|parent| self.mirror.hash(parent).centre.x > own.centre.x);
        let sides = if is_left { [-1.0, 1.0] } else { [1.0, -1.0] };
        canvas.place(label, |placer, size| {
            let at = |side: f64, gap: f64| {
                Rect::new(own.centre.moved((own.size.width.midpoint(size.width) + gap) * side, 0.0), size)
            };
            let side = sides
                .into_iter()
                .find(|side| [GAP - 2.0, GAP * 2.0].iter().all(|gap| placer.is_free(at(*side, *gap))))?;
            Some(at(side, GAP - 2.0))
        });
    }

    /// Writes whether the two roots match or differ, to the right of the upper tree's root.
    fn draw_verdict(&self, canvas: &mut Canvas) {
        let root = Hash { side: 0, depth: 0, index: 0 };
        let outdated = self.replicas.outdated(self.exchange, self.view);
        let verb = match self.finding(root) {
            Finding::Changed | Finding::NotCompared => return,
            Finding::Matches if outdated.is_some() => "matched",
            Finding::Matches => "match",
            Finding::Differs if outdated == Some(Outdated::LaterWrite) => "differed",
            Finding::Differs if outdated == Some(Outdated::Diverged) => "matched",
            Finding::Differs if self.replicas.have_converged() => "match now",
            Finding::Differs if !self.exchange.has_outdated_roots() => "differ",
            Finding::Differs => "differed",
        };
        let rect = self.mirror.hash(root);
        let earlier = canvas.texts().into_iter().filter(|text| (text.centre.y - rect.centre.y).abs() < 1.0);
        let start =
            Point::new(earlier.map(Rect::right).fold(rect.right(), f64::max) + GAP * 1.5, rect.centre.y);
        let verdict =
            Label::new(format!("Roots {verb}"), left(self.mirror.font_size + 1.0).bold(), Ink::Text).or(verb);
        canvas.draw_all(
            verdict.whole_within(self.mirror.size.width - GAP - start.x).map(|text| text.at(start)),
        );
    }

    /// Writes the footer: the cost of the exchange or the effect of the write and, if there is space, how a
    /// parent's hash is computed.
    fn draw_footer(&self, canvas: &mut Canvas) {
        let Mirror { footer, font_size, .. } = *self.mirror;
        let (forms, ink) = if self.replicas.written.is_some() {
            let effect = write::effect(self.exchange, self.replicas, |node| self.view.name(node));
            (vec![effect, format!("{} changed", write::changed_hashes(self.replicas))], Ink::Text)
        } else if !self.exchange.has_begun(self.view) {
            (Vec::new(), Ink::Text)
        } else {
            caveat(self.view, self.exchange, self.replicas)
                .unwrap_or_else(|| (cost_in_one_line(self.exchange, self.replicas).to_vec(), Ink::Text))
        };
        let summary = Label::of_forms(forms, Lettering::plain(font_size + 1.0).bold(), ink)
            .down_to(SMALLEST_TEXT + 0.5);
        let first = Point::new(footer.centre.x, footer.top() + font_size * 0.85);
        canvas.draw_all(summary.whole_within(footer.size.width).map(|text| text.at(first)));
        // After a write during the exchange, a root and its children are of different moments, and would seem to break the rule.
        let is_mixed =
            self.exchange.has_lost_its_difference() || self.replicas.have_missed_a_write(self.exchange);
        if footer.size.height > font_size * 3.0 && !is_mixed {
            let rule =
                Label::new(rule::sentence(self.replicas), Lettering::plain(font_size - 1.0), Ink::Muted);
            canvas.draw_all(
                rule.whole_within(footer.size.width).map(|text| text.at(first.moved(0.0, font_size * 1.5))),
            );
        }
    }
}
