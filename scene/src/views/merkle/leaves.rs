//! Draws the leaves between two small Merkle trees: each leaf's range of ring positions and its keys, and the track along which a
//! reader can drag a key to another leaf.

use super::mirror::Mirror;
use super::small_trees::Trees;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::exchange::range_of;
use crate::facts::filler;
use crate::facts::replicas::Hash;
use crate::narration::{label, text};
use crate::story::detail::Detail;
use crate::views::common::places;
use ringside_core::Key;
use ringside_core::order::by_number;

pub(super) fn draw(trees: &Trees<'_>, canvas: &mut Canvas) {
    let Trees { view, replicas, mirror, presentation, .. } = *trees;
    let draggable = mirror.draggable(view);
    let ranges = ranges(trees).filter(|_| !presentation.hidden.has(Detail::Positions));
    for leaf in 0..replicas.shape.leaves() {
        let rect = mirror.leaf(leaf);
        let plaque = rect.plaque().fill(Ink::Shade);
        let is_on_path = |side| trees.is_on_path(Hash { side, depth: replicas.shape.depth(), index: leaf });
        canvas.draw(if is_on_path(0) || is_on_path(1) { plaque.line_of(Ink::Text, 1.6) } else { plaque });
        let top = Point::new(rect.centre.x, rect.top() + mirror.font_size * 0.85);
        if let Some(ranges) = &ranges {
            canvas.text(top, &ranges[leaf as usize], range_lettering(mirror), Ink::Muted);
        }
        let first = top.moved(0.0, 1.0 + mirror.line_height() * if ranges.is_some() { 1.0 } else { 0.5 });
        let mut keys: Vec<&Key> = replicas.keys_of(leaf).collect();
        // A draggable key is listed last, next to its handle on the track, so that dragging it does not shift the other names.
        by_number(&mut keys, |key| draggable.contains(key).into());
        draw_keys(trees, keys, first, rect, canvas);
        canvas.placer().take(rect);
    }
    if !draggable.is_empty() {
        canvas.draw(mirror.rail().line.mark().line_of(Ink::Muted, 1.5));
        canvas.draw_all(
            dots(view, mirror).map(|(_, dot)| dot.mark().fill(Ink::Text).line_of(Ink::Ground, 1.5)),
        );
    }
}

/// The keys that a reader can drag, each with its dot on the track along the leaves.
pub(super) fn dots<'a>(view: &'a View<'a>, mirror: &'a Mirror) -> impl Iterator<Item = (&'a Key, Circle)> {
    let ring = view.snapshot.plan.ring();
    let dot = move |key| {
        Circle::new(mirror.rail().at(ring.position(key), ring.leaf(key).into()), mirror.font_size * 0.48)
    };
    mirror.draggable(view).into_iter().map(move |key| (key, dot(key)))
}

fn range_lettering(mirror: &Mirror) -> Lettering {
    Lettering::plain((mirror.font_size - 2.0).max(SMALLEST_TEXT))
}

/// The text for each leaf's range of ring positions; `None` unless every leaf has a range and its text fits.
fn ranges(trees: &Trees<'_>) -> Option<Vec<String>> {
    let words = |leaf: u32| {
        let [first, last] = range_of(trees.view.snapshot.plan.ring(), leaf..leaf + 1)?;
        let words = if first == last { first } else { format!("{first}–{last}") };
        (range_lettering(trees.mirror).width(&words) <= trees.mirror.leaf(leaf).size.width - 2.0)
            .then_some(words)
    };
    (0..trees.replicas.shape.leaves()).map(words).collect()
}

/// Lists a leaf's keys in its box; `first` is the centre of the first line. Keys that differ are bold. Keys that do not fit are only
/// counted, and those that differ are the last to be left out.
fn draw_keys(trees: &Trees<'_>, mut keys: Vec<&Key>, first: Point, leaf: Rect, canvas: &mut Canvas) {
    /// A leaf with more keys than this for each of its lines is crowded.
    const CROWDED: usize = 3;
    let Trees { view, replicas, mirror, .. } = *trees;
    let width = leaf.size.width - 3.0;
    let lettering = Lettering::plain(mirror.font_size - 1.0).mono();
    let name = |key: &Key| {
        let lettering = if replicas.differs(key) { lettering.bold() } else { lettering };
        Label::new(text::visible(key.as_str()), lettering, Ink::Text)
            .down_to(SMALLEST_TEXT)
            .whole_within(width)
    };
    let all = keys.clone();
    // In a crowded leaf a few arbitrary names would tell the reader nothing, so only the keys that differ are named.
    let is_crowded = all.len() > mirror.lines * CROWDED;
    let is_filler =
        |key: &Key| replicas.versions(0, key).is_some_and(|it| filler::is_untouched(view.recording, it));
    keys.retain(|key| (!is_crowded && !is_filler(key) || replicas.differs(key)) && name(key).is_some());
    let pitch = keys.iter().map(|key| lettering.width(key.as_str())).fold(lettering.width("+99"), f64::max)
        + mirror.font_size * 0.6;
    let columns = all.len().div_ceil(mirror.lines).min((width / pitch) as usize).max(1);
    let columns = if is_crowded || keys.is_empty() { 1 } else { columns };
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
