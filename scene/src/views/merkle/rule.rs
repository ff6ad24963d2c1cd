//! The rule of a Merkle tree, shown once below the trees: the first root, and the hashes of its children.

use super::trees::short;
use crate::Size;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{arrow, is_narrow};
use crate::facts::exchange::{Exchange, Replicas};
use crate::story::Scene;

const HEIGHT: f64 = 46.0;
/// The most children that are shown.
const MOST: u32 = 3;

/// The room that the rule leaves for the trees.
pub(super) fn room(scene: &Scene<'_>, size: Size) -> Size {
    // Small trees may stand one above the other, and show the rule themselves.
    let is_small = scene.view.snapshot.plan.ring().merkle().leaves() <= super::small_trees::MOST_LEAVES;
    let fits = scene.explains() && size.height >= if is_small { 400.0 } else { 325.0 };
    Size { height: size.height - if fits { HEIGHT } else { 0.0 }, ..size }
}

pub(super) fn sentence(replicas: &Replicas) -> String {
    format!("A parent’s hash comes from its {} children’s.", replicas.shape.width())
}

pub(super) fn draw(scene: &Scene<'_>, (exchange, replicas): (&Exchange, &Replicas), size: Size) -> Vec<Mark> {
    let top = room(scene, size).height;
    if top >= size.height {
        return Vec::new();
    }
    let (node, width) = (exchange.between[0], replicas.shape.width());
    let why = if is_narrow(size) { "" } else { " So one changed key changes every hash above it." };
    let (middle, mono) = (size.width / 2.0, Lettering::plain(12.0).mono());
    let words = sentence(replicas) + why;
    let mut marks =
        vec![Mark::text(Point::new(middle, top + 12.0), words, Lettering::plain(12.5), Ink::Muted)];
    let shown = width.min(MOST);
    let more = if width > shown { 24.0 } else { 0.0 };
    let root = Point::new(middle - (34.0 + 46.0 * f64::from(shown) + more) / 2.0, top + 34.0);
    marks.push(Mark::plaque(root, 21.0, 10.0).fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
    marks.push(Mark::text(root, short(replicas.roots[0]), mono.bold(), Ink::OnNode(node)));
    marks.extend(arrow(root.moved(55.0, 0.0), root.moved(25.0, 0.0), Ink::Text));
    let child = |index: u32| root.moved(80.0 + 46.0 * f64::from(index), 0.0);
    for index in 0..shown {
        let words = Some(replicas.hash(0, 1, index)).filter(|hash| *hash != 0).map_or("–".to_owned(), short);
        marks.push(Mark::plaque(child(index), 21.0, 10.0).fill(Ink::Ground).line_of(Ink::Text, 1.0));
        marks.push(Mark::text(child(index), words, mono, Ink::Text));
    }
    marks.extend((width > shown).then(|| {
        Mark::text(child(shown).moved(-10.0, 0.0), format!("+{}", width - shown), mono, Ink::Muted)
    }));
    marks
}
