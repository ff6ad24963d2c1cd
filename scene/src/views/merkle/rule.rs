//! A strip below two large trees that explains the rule of a Merkle tree: a parent's hash is computed from its children's hashes.
//! The example is the first tree's root.

use super::picture::{SHORT_DIGITS, digits_or_empty};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{arrow, is_narrow};
use crate::facts::exchange::Exchange;
use crate::facts::replicas::Replicas;
use crate::story::Scene;
use crate::views::common::hashes::short;
use crate::{Size, View};

/// The height of the strip with the explanation, in pixels.
const HEIGHT: f64 = 46.0;
/// The minimum height of a picture that shows the explanation. In a lower one the trees need all the height.
const LEAST_PICTURE_HEIGHT: f64 = 325.0;
/// The most child hashes that the example shows. The rest are counted.
const MOST_CHILDREN: u32 = 3;
/// The size of the box around a hash.
const HASH: Size = Size::new(42.0, 20.0);
/// The distance between the centres of two child hashes, in pixels.
const PITCH: f64 = 46.0;

/// The size that is left for the trees above the explanation of parent hashes; the whole `size` if that explanation is not shown.
pub(super) fn room(scene: &Scene<'_>, size: Size) -> Size {
    let fits = scene.explains() && size.height >= LEAST_PICTURE_HEIGHT;
    Size { height: size.height - if fits { HEIGHT } else { 0.0 }, ..size }
}

pub(super) fn sentence(replicas: &Replicas) -> String {
    format!("Each parent is a hash of its {} children.", replicas.shape.width())
}

/// Draws the explanation of how a parent's hash is computed, below the y coordinate `top`. Draws nothing if the canvas ends there.
pub(super) fn draw(view: &View<'_>, exchange: &Exchange, replicas: &Replicas, top: f64, canvas: &mut Canvas) {
    let size = canvas.size();
    if top >= size.height {
        return;
    }
    // The second sentence is left out on a narrow picture, and during a quiz question, whose answer it could give away.
    let why = if is_narrow(size) || view.selection.quiz {
        ""
    } else {
        " So one changed key changes every hash above it."
    };
    canvas.text(
        Point::new(size.width / 2.0, top + 12.0),
        sentence(replicas) + why,
        Lettering::plain(12.5),
        Ink::Muted,
    );

    let node = exchange.between[0];
    let mono = Lettering::plain(12.0).mono();
    let shown = replicas.shape.width().min(MOST_CHILDREN);
    let more = replicas.shape.width() - shown;
    let width = 34.0 + PITCH * f64::from(shown) + if more > 0 { 24.0 } else { 0.0 };
    let root = Point::new((size.width - width) / 2.0, top + 34.0);
    canvas.draw(Rect::new(root, HASH).plaque().fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
    canvas.text(root, short(replicas.root(0)), mono.bold(), Ink::OnNode(node));
    canvas.draw_all(arrow(root.moved(55.0, 0.0), root.moved(25.0, 0.0), Ink::Text));
    let child = |index: u32| root.moved(80.0 + PITCH * f64::from(index), 0.0);
    for index in 0..shown {
        let words = digits_or_empty(replicas.child_of_root(0, index), SHORT_DIGITS);
        canvas.draw(Rect::new(child(index), HASH).plaque().fill(Ink::Ground).line_of(Ink::Text, 1.0));
        canvas.text(child(index), words, mono, Ink::Text);
    }
    if more > 0 {
        canvas.text(child(shown).moved(-10.0, 0.0), format!("+{more}"), mono, Ink::Muted);
    }
}
