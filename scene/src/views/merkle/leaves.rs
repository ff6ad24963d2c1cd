//! The leaves between two small Merkle trees: each one's range and keys, and the track along which a reader drags a key.

use super::mirror::Mirror;
use super::small_trees::Trees;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::exchange::{Hash, range_of};
use crate::narration::{label, text};
use crate::story::detail::Detail;
use crate::views::ring::places;
use ringside_core::Key;
use ringside_core::order::by_number;

pub(super) fn draw(trees: &Trees<'_>, canvas: &mut Canvas) {
    let Trees { view, replicas, mirror, presentation, .. } = *trees;
    let dragged = mirror.dragged(view);
    let ranges = ranges(trees).filter(|_| !presentation.hidden.has(Detail::Positions));
    for leaf in 0..replicas.shape.leaves() {
        let rect = mirror.leaf(leaf);
        let plaque = rect.plaque().fill(Ink::Shade);
        let is_on_path = |side| trees.is_on_path(Hash { side, depth: replicas.shape.depth(), index: leaf });
        canvas.draw(if is_on_path(0) || is_on_path(1) { plaque.line_of(Ink::Text, 1.6) } else { plaque });
        let top = Point::new(rect.centre.x, rect.top() + mirror.letters * 0.85);
        if let Some(ranges) = &ranges {
            canvas.text(top, &ranges[leaf as usize], range_lettering(mirror), Ink::Muted);
        }
        let first = top.moved(0.0, 1.0 + mirror.line_height() * if ranges.is_some() { 1.0 } else { 0.5 });
        let mut keys: Vec<&Key> = replicas.keys_of(leaf).collect();
        // A dragged key comes last, next to its grip, and so moves no other name.
        by_number(&mut keys, |key| dragged.contains(key).into());
        draw_keys(trees, keys, first, rect, canvas);
        canvas.placer().take(rect);
    }
    if !dragged.is_empty() {
        canvas.draw(mirror.rail().line.mark().line_of(Ink::Muted, 1.5));
        canvas.draw_all(
            dots(view, mirror).map(|(_, dot)| dot.mark().fill(Ink::Text).line_of(Ink::Ground, 1.5)),
        );
    }
}

/// The keys that the story writes, each with its dot on the track.
pub(super) fn dots<'a>(view: &'a View<'a>, mirror: &'a Mirror) -> impl Iterator<Item = (&'a Key, Circle)> {
    let ring = view.snapshot.plan.ring();
    let dot = move |key| {
        Circle::new(mirror.rail().at(ring.position(key), ring.leaf(key).into()), mirror.letters * 0.48)
    };
    mirror.dragged(view).into_iter().map(move |key| (key, dot(key)))
}

fn range_lettering(mirror: &Mirror) -> Lettering {
    Lettering::plain((mirror.letters - 2.0).max(SMALLEST_TEXT))
}

/// The range of each leaf; `None` unless all have one, and room for it.
fn ranges(trees: &Trees<'_>) -> Option<Vec<String>> {
    let words = |leaf: u32| {
        let [first, last] = range_of(trees.view.snapshot.plan.ring(), leaf)?;
        let words = if first == last { first } else { format!("{first}–{last}") };
        (range_lettering(trees.mirror).width(&words) <= trees.mirror.leaf(leaf).size.width - 2.0)
            .then_some(words)
    };
    (0..trees.replicas.shape.leaves()).map(words).collect()
}

/// Lists keys in a leaf, from the middle of the first line on. Those that differ are bold, and the last to be merely counted.
fn draw_keys(trees: &Trees<'_>, mut keys: Vec<&Key>, first: Point, leaf: Rect, canvas: &mut Canvas) {
    let Trees { view, replicas, mirror, .. } = *trees;
    let width = leaf.size.width - 3.0;
    let lettering = Lettering::plain(mirror.letters - 1.0).mono();
    let name = |key: &Key| {
        let lettering = if replicas.differs(key) { lettering.bold() } else { lettering };
        Label::new(text::visible(key.as_str()), lettering, Ink::Text)
            .down_to(SMALLEST_TEXT)
            .whole_within(width)
    };
    let all = keys.clone();
    // A few names would say nothing about a crowd.
    let is_crowd = all.len() > mirror.lines * 3;
    keys.retain(|key| (!is_crowd || replicas.differs(key)) && name(key).is_some());
    let pitch = keys.iter().map(|key| lettering.width(key.as_str())).fold(lettering.width("+99"), f64::max)
        + mirror.letters * 0.6;
    let columns = all.len().div_ceil(mirror.lines).min((width / pitch) as usize).max(1);
    let columns = if is_crowd || keys.is_empty() { 1 } else { columns };
    if keys.len() + usize::from(keys.len() < all.len()) > columns * mirror.lines {
        by_number(&mut keys, |key| (!replicas.differs(key)).into());
        keys.truncate(columns * mirror.lines - 1);
    }
    let cell = |number: usize| {
        let right = pitch * ((number % columns) as f64 - (columns - 1) as f64 / 2.0);
        first.moved(right, mirror.line_height() * (number / columns) as f64)
    };
    for (number, key) in keys.iter().enumerate() {
        let Some(text) = name(key) else { continue };
        canvas.pin(Pinned::Key((*key).clone()), text.lettering.rect(cell(number), &text.words));
        canvas.draw(text.at(cell(number)));
    }
    let counted = all.len() - keys.len();
    if counted > 0 {
        let forms = if keys.is_empty() {
            vec![view.count(counted, label::KEYS), counted.to_string()]
        } else {
            vec![format!("+{counted}")]
        };
        let count =
            Label::of_forms(forms, Lettering::plain(lettering.size), Ink::Muted).down_to(SMALLEST_TEXT);
        canvas.draw_all(count.whole_within(width).map(|text| text.at(cell(keys.len()))));
        for key in all.into_iter().filter(|key| !keys.contains(key)).take(places::MOST) {
            canvas.pin(Pinned::Key(key.clone()), leaf);
        }
    }
}
