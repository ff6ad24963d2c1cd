//! Draws the values that the two replicas hold for a key on which they differ. Each value is in a *chip*, a small box.

use super::small_trees::Trees;
use crate::Size;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::label::{Label, Text};
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::needs::Part;
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::difference::Difference;
use crate::facts::replicas::Replicas;
use crate::facts::small;
use crate::narration::{prose, shorten, text};
use crate::views::below::{Entry, Quote, entries};
use crate::views::common::chips::Chips;
use ringside_core::{Content, NodeId, Siblings};

/// The space between a value chip and the text beside it, in pixels.
const GAP: f64 = 5.0;
/// The fewest characters to which a value is shortened. If even those do not fit, the value is left out.
const FEWEST_LETTERS: usize = 4;

/// For each leaf of two small trees that has a differing key, draws each node's value between the leaf's keys and
/// that node's leaf hash.
pub(super) fn draw_between(trees: &Trees<'_>, canvas: &mut Canvas) {
    let Trees { view, exchange, replicas, mirror, .. } = *trees;
    let of_leaf = |leaf| Some((mirror.leaf(leaf).centre.x, Difference::in_leaf(view, replicas, leaf)?));
    let all: Vec<_> = (0..replicas.shape.leaves()).filter_map(of_leaf).collect();
    // While no message is in flight, the values may extend into the column that is reserved for messages.
    let is_quiet = !exchange.has_begun(view) || exchange.in_flight.is_empty();
    let [left, right] = if is_quiet { mirror.edges() } else { mirror.edges_without_messages() };
    for (index, (x, sides)) in all.iter().enumerate() {
        // Two neighbouring values split the space between them equally.
        let left = index.checked_sub(1).map_or(left, |before| all[before].0.midpoint(*x) + 1.0);
        let right = all.get(index + 1).map_or(right, |(next, _)| next.midpoint(*x) - 1.0);
        for (side, difference) in sides.iter().enumerate() {
            let at = Point::new(*x, mirror.values(side));
            let room = Rect::between(Point::new(left, at.y), Point::new(right, at.y));
            draw_row(trees, difference, at, room, canvas);
        }
    }
}

/// Draws one node's value as a chip, as near to `at` as `room` allows. The key's name goes before the chip and the
/// replaced value after it, if they fit.
fn draw_row(trees: &Trees<'_>, difference: &Difference<'_>, at: Point, room: Rect, canvas: &mut Canvas) {
    let font_size = trees.mirror.font_size - 1.0;
    let extent = |text: &Option<Text>| text.as_ref().map_or(0.0, |text| text.width() + GAP);
    let name = Label::new(
        text::visible(difference.key.as_str()),
        Lettering::plain(font_size).mono().bold(),
        Ink::Text,
    );
    let name = name.whole_within(room.size.width * 0.6);
    // If the key's name fits into its leaf's box, the values get the whole width. Otherwise space is kept for the name, since
    // without it the values would seem to belong to another key of the leaf.
    let is_listed = extent(&name) <= trees.mirror.leaf(0).size.width;
    let width = room.size.width - if is_listed { 0.0 } else { extent(&name) };
    let Some(words) = held(trees.view, difference, font_size, width, canvas) else {
        return;
    };
    let chip = Chip::new(&words, font_size);
    let was = replaced(trees.view, difference, Lettering::plain(font_size), width - chip.size.width - GAP);
    let name =
        name.filter(|name| name.width() + GAP + chip.size.width + extent(&was) <= room.size.width + 1e-6);
    let bounds = |[before, after]: &[Option<Text>; 2]| {
        let size = Size::new(extent(before) + chip.size.width + extent(after), 0.0);
        Rect::new(at.moved((extent(after) - extent(before)) / 2.0, 0.0), size)
    };

    // If the row would stick out of its space, drop a name that the leaf already lists, rather than move the chip
    // away from its leaf.
    let whole = [name, was.clone()];
    let shorter = [[None, was.clone()], [was, None]].into_iter().filter(|_| is_listed);
    let stays = |texts: &[Option<Text>; 2]| {
        bounds(texts).left() >= room.left() && bounds(texts).right() <= room.right()
    };
    let texts = std::iter::once(whole.clone()).chain(shorter).find(stays).unwrap_or(whole);

    let row = bounds(&texts).kept_within(room);
    let middle = Point::new(row.left() + extent(&texts[0]) + chip.size.width / 2.0, at.y);
    canvas.draw_all(chip.marks(middle, Finish::current(difference.is_current)));
    canvas.placer().take(Rect::new(middle, chip.size));
    for (text, side) in texts.into_iter().zip([-1.0, 1.0]) {
        canvas.draw_all(text.map(|text| {
            let away = chip.size.width.midpoint(text.width()) + GAP;
            text.at(middle.moved(away * side, 0.0))
        }));
    }
}

/// The entries for the table below the picture: the first differing key of each leaf, with what each of the two `nodes` holds.
pub(super) fn entries(view: &View<'_>, nodes: [NodeId; 2], replicas: &Replicas) -> Vec<Entry> {
    /// More keys than a small story has can differ only among its filler.
    const MOST: usize = 6;
    let entry = |sides: [Difference<'_>; 2]| {
        let mut entry = entries::key(Part::Values, sides[0].key, []);
        let chips = |side: &Difference<'_>| {
            let none = Siblings::new();
            Chips::of(view, &side.held, if side.is_current { &side.held } else { &none })
        };
        for held in entries::holdings(view, nodes.into_iter().zip(sides.iter().map(chips))) {
            entry.pieces.extend(held.pieces);
            entry.values.extend(held.values);
        }
        let quote = |value: &String| Quote {
            words: format!("{value}{}", more(&sides[0])),
            values: vec![value.clone()],
        };
        entry.quotes = entry.values.iter().filter(|_| sides[0].others > 0).map(quote).collect();
        entry
    };
    let keys = small::keys(view.recording);
    let mut leaves: Vec<u32> = keys.iter().map(|key| view.snapshot.plan.ring().leaf(key).into()).collect();
    leaves.sort_unstable();
    leaves.dedup();
    leaves
        .into_iter()
        .filter_map(|leaf| Difference::in_leaf(view, replicas, leaf))
        .take(MOST)
        .map(entry)
        .collect()
}

/// The text for a value chip of at most this width: the node's value, followed by `+2` if two more keys of the
/// leaf differ. `None` if it does not fit.
pub(super) fn held(
    view: &View<'_>,
    difference: &Difference<'_>,
    font_size: f64,
    width: f64,
    canvas: &Canvas,
) -> Option<String> {
    let more = more(difference);
    let cells =
        (width - Chip::new(&more, font_size).size.width) / Lettering::plain(font_size).mono().width("0");
    let shown = value(view, &difference.held, cells as usize)?;
    (!canvas.is_whole() || shown == value(view, &difference.held, usize::MAX)?).then(|| shown + &more)
}

/// What follows the value on a chip: ` +2` if two more keys of the leaf differ.
fn more(difference: &Difference<'_>) -> String {
    if difference.others > 0 { format!(" +{}", difference.others) } else { String::new() }
}

/// A text such as `was milk` with the value that a node had before a repair or a write. `None` if the value is unchanged, or the
/// text does not fit `width`.
pub(super) fn replaced(
    view: &View<'_>,
    difference: &Difference<'_>,
    lettering: Lettering,
    width: f64,
) -> Option<Text> {
    let before = difference.replaced.as_ref()?;
    let words = if before.is_empty() && view.has_word_like("had none", "was {value}") {
        view.word("had none")
    } else {
        let words = value(view, before, usize::MAX)?;
        let is_value = matches!(before.versions(), [one] if one.content != Content::Tombstone);
        view.say("was {value}", &[&if is_value { prose::set_apart(&words) } else { words }])
    };
    Label::new(words, lettering, Ink::Muted).down_to(SMALLEST_TEXT).whole_within(width)
}

/// The text for a node's versions of a key, in at most `cells` character cells. A value is shortened to fit, but a word such as
/// `deleted` is not; `None` if the text is too long.
fn value(view: &View<'_>, versions: &Siblings, cells: usize) -> Option<String> {
    let whole = match versions.versions() {
        [] => view.word("missing"),
        [one] if one.content == Content::Tombstone => view.word("deleted"),
        [one] => shorten::value(
            view.trace(),
            &text::visible(text::content(&one.content)),
            cells.max(FEWEST_LETTERS),
        ),
        many => view.say_number("{n} siblings", many.len()),
    };
    (text::cells(&whole) <= cells).then_some(whole)
}
