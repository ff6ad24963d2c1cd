//! The key's walk: clockwise from its position to its Nth distinct node. The tokens that select replicas are numbered 1 … N.

pub use crate::facts::walk::deciding;

use super::dial::Dial;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Shape, Thing, arrowhead};
use crate::facts::walk::{Visit, visits};
use crate::narration::text::{LONGEST, clipped};
use crate::views::ring::layout::{Layout, clockwise, direction};
use ringside_core::order::by_number;
use ringside_core::ring::Token;
use ringside_core::{Key, NodeId};
use std::f64::consts::TAU;

/// Radius of a badge, in pixels.
const BADGE: f64 = 8.5;

/// Makes the band pale, except from the key to its last replica.
pub(crate) fn pale_rest(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let Some(key) = view.key().filter(|_| !view.selection.asked) else { return };
    let start = dial.angle(view.position_of(key));
    let turns = deciding(view, key).into_iter().map(|token| clockwise(start, dial.angle(token.position)));
    let walked = turns.fold(0.0, f64::max);
    let rest = Shape::Arc {
        centre: dial.centre,
        inner: dial.band_inner - 0.7,
        outer: dial.band_outer + 0.7,
        start: start + walked,
        sweep: TAU - walked,
    };
    canvas.underlay([Mark::new(rest).fill(Ink::Ground).faded(0.7)]);
}

/// Draws the walk of the view's key, outside the band.
pub(crate) fn draw(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let Some(key) = view.key() else { return };
    let start = dial.angle(view.position_of(key));
    let mut names = [LONGEST, 12, 8, 5].map(|letters| clipped(key.as_str(), letters));
    let (hub, wanted) = if dial.is_seated() {
        names = [view.say("hash({key})", &[&names[0]]), names[0].clone(), names[1].clone(), names[3].clone()];
        let dot = dial.key_dot(view, key);
        along_seats(view, dial, key, canvas);
        canvas.draw(Mark::circle(dot, dial.small * 0.45).fill(Ink::Text).line_of(Ink::Ground, 1.5));
        (dot, start)
    } else {
        let mut marks = Vec::new();
        along_tokens(view, dial, key, &mut marks);
        canvas.draw_all(marks);
        // The key's label goes counterclockwise, away from the walk.
        (dial.centre.polar(dial.band_outer, start), start - 0.8)
    };
    canvas.pin(Pinned::Key(key.clone()), Rect::square(hub, 6.0));
    if !dial.is_seated() && !view.snapshot.plan.moves().is_empty() {
        // Keep labels off the hatching of moving ranges, just outside the band.
        canvas.placer().take_band(Circle::new(dial.centre, dial.band_outer + 8.0), dial.band_outer);
    }
    if view.snapshot.plan.ring().options().size().is_some() {
        // On a ring with a size, `places::keys` labels this key along with the placed keys.
        return;
    }
    let label = Label::of_forms(names, Lettering::plain(dial.small).bold().mono().halo(), Ink::Text);
    // Try outside the ring first: inside, the key's name would seem to belong to a node.
    let found = [dial.band_outer, 0.0].into_iter().find_map(|least| {
        canvas.place(&label, |placer, size| {
            let around = |gap| placer.around(Circle::new(hub, gap), wanted, size);
            let places = [20.0, 33.0, 49.0, 73.0].into_iter().flat_map(around);
            placer.first_free(places.filter(|rect| rect.centre.distance(dial.centre) > least))
        })
    });
    if let Some(rect) = found {
        canvas.area(Thing::Key(key.clone()), rect.midline(), 14.0);
    }
}

/// The tokens that the walk visits when nodes sit at their tokens. If it skips none, only the first is returned, since the
/// replicas' numbers already show the order.
fn drawn_visits(view: &View<'_>, key: &Key) -> Vec<(Token, Visit)> {
    let mut visits = if view.selection.asked { Vec::new() } else { visits(view, key) };
    if visits.iter().all(|(_, visit)| *visit == Visit::Replica) {
        visits.truncate(1);
    }
    visits
}

/// The arrows from the key's dot, from token to token. A label may interrupt one, but not cover its head.
fn along_seats(view: &View<'_>, dial: &Dial, key: &Key, canvas: &mut Canvas) {
    let path = dial.band_outer + 10.0;
    let mut arrow = |start: f64, sweep: f64| {
        let on = |back: f64| dial.centre.polar(path, start + sweep - back / path);
        if sweep * path > 14.0 {
            let shaft = Mark::arc(dial.centre, path, start, sweep - 5.0 / path).line_of(Ink::Muted, 1.3);
            canvas.underlay([shaft, arrowhead(on(8.0), on(0.0), 8.0, Ink::Muted)]);
        }
    };
    // The angle of the last stop, and the angle that its disc takes.
    let mut last = (dial.angle(view.position_of(key)), 0.0);
    let visits = drawn_visits(view, key);
    if visits.is_empty() {
        arrow(last.0, 40.0 / path);
    }
    for (token, visit) in visits {
        let is_large = dial.tokens().any(|disc| disc.position == token.position && disc.radius >= dial.disc)
            && super::node::radius(view, dial, token.node) >= dial.disc;
        let clear =
            if visit == Visit::Replica || is_large { dial.edge() + 5.0 } else { dial.disc * 0.4 } / path;
        let angle = dial.angle(token.position);
        arrow(last.0 + last.1, clockwise(last.0, angle) - last.1 - clear);
        last = (angle, clear);
    }
}

/// Labels the tokens that the walk skips, where there is room outside the ring.
pub(crate) fn skipped(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let Some(key) = view.key().filter(|_| dial.is_seated()) else { return };
    let lettering = Lettering::plain(dial.small - 0.5);
    for (token, visit) in drawn_visits(view, key).into_iter().filter(|(_, visit)| *visit != Visit::Replica) {
        let (disc, outwards) = (dial.on_band(token.position), dial.angle(token.position));
        let repeated = match visit {
            Visit::Again => Some(view.label(token.node)),
            Visit::RackAgain => view.setup().zone(token.node),
            Visit::Replica | Visit::Passed => None,
        };
        let again = repeated.map(|name| view.say("skipped: {name} again", &[&clipped(name, 16)]));
        let label = Label::of_forms(again.into_iter().chain([view.word("skipped")]), lettering, Ink::Muted);
        canvas.place(&label, |placer, size| {
            // Try only directions close to straight outwards: further round, the label would seem to belong to a neighbour.
            let around = |gap| placer.around(Circle::new(disc, gap), outwards, size).take(5);
            placer
                .first_free([18.0, 26.0, dial.edge() + 8.0, dial.edge() + 24.0].into_iter().flat_map(around))
        });
    }
}

/// Draws a tick at the key's position, and a badge at each token that selects a replica.
fn along_tokens(view: &View<'_>, layout: &Layout, key: &Key, marks: &mut Vec<Mark>) {
    let start = direction(view.position_of(key));
    let path = layout.band_outer + 11.0;
    let tick = |radius: f64| layout.centre.polar(radius, start);
    marks.push(Mark::line(tick(layout.band_inner - 3.0), tick(path)).line_of(Ink::Text, 2.0));
    if view.selection.asked || !has_badges(layout) {
        return onwards(layout, start, path, marks);
    }
    let tokens = deciding(view, key);
    let places = badges(layout, start, &tokens);
    let sweep = places.iter().copied().fold(0.0, f64::max).min(TAU);
    marks.push(Mark::arc(layout.centre, path, start, sweep).line_of(Ink::Text, 1.5));
    let below = marks.len();
    let room = Rect::new(layout.size.centre(), layout.size).grown(-1.0);
    let lettering = Lettering::plain(11.0).bold();
    // Unless all names fit, the badges show the numbers in the walk.
    let names_fit = tokens.iter().all(|token| lettering.width(view.label(token.node)) <= BADGE * 2.0);
    for (at, (token, place)) in tokens.iter().zip(&places).enumerate() {
        let badge =
            Rect::square(layout.centre.polar(path, start + place), BADGE * 2.0).kept_within(room).centre;
        let tip = layout.centre.polar(layout.band_outer - 1.0, direction(token.position));
        // The leader line goes below all badges, since it may pass under another badge.
        marks.insert(below, Mark::line(badge, tip).line_of(Ink::Text, 1.2));
        marks.push(Mark::circle(badge, BADGE).fill(Ink::Node(token.node)).line_of(Ink::Text, 1.2));
        let name = if names_fit { view.label(token.node).to_owned() } else { (at + 1).to_string() };
        marks.push(Mark::text(badge, name, lettering, Ink::OnNode(token.node)));
    }
}

/// Whether there is room outside the band for badges of the nodes that a walk finds.
fn has_badges(layout: &Layout) -> bool {
    layout.band_outer >= 135.0
}

/// The angles from the key's tick to the badges of these tokens, clockwise, in radians.
fn badges(layout: &Layout, start: f64, tokens: &[Token]) -> Vec<f64> {
    let turns: Vec<f64> = tokens.iter().map(|token| clockwise(start, direction(token.position))).collect();
    spread(&turns, (BADGE * 2.0 + 2.0) / (layout.band_outer + 11.0))
}

/// Draws only the direction of the walk.
fn onwards(layout: &Layout, start: f64, path: f64, marks: &mut Vec<Mark>) {
    /// How long the arrow is, in pixels.
    const LONG: f64 = 34.0;
    let sweep = LONG / path;
    let (from, to) = (start + sweep * 0.7, start + sweep);
    marks.push(Mark::arc(layout.centre, path, start, sweep * 0.9).line_of(Ink::Text, 1.5));
    marks.push(arrowhead(layout.centre.polar(path, from), layout.centre.polar(path, to), 8.0, Ink::Text));
}

/// Moves badges clockwise until they are `least` apart, from each other and from the key's tick. Radians. With zones a
/// later badge may lie before an earlier one.
fn spread(turns: &[f64], least: f64) -> Vec<f64> {
    let mut order: Vec<usize> = (0..turns.len()).collect();
    // A turn is never negative, and the bits of non-negative floats sort like the numbers.
    by_number(&mut order, |at| turns[*at].to_bits());
    let mut before = 0.0_f64;
    let mut places = turns.to_vec();
    for at in order {
        before = turns[at].max(before + least);
        places[at] = before;
    }
    places
}

/// Draws lines from the selected node and the one under the pointer to their tokens, unless the discs sit on those.
pub(super) fn spokes(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    /// The most lines. More would be a smear, not a picture.
    const MOST: usize = 128;
    let chosen = |node: &NodeId| {
        view.selection.node == Some(*node) || view.selection.hover == Some(Thing::Node(*node))
    };
    for node in view.setup().nodes().filter(|node| !dial.is_seated() && chosen(node)) {
        let hub = dial.node(node);
        for token in view.snapshot.plan.ring().tokens_of(node).take(MOST) {
            let tip = dial.centre.polar(dial.band_inner - 1.0, direction(token.position));
            let from = hub.towards(tip, dial.disc / hub.distance(tip).max(dial.disc));
            canvas.underlay([Mark::line(from, tip).line_of(Ink::Muted, 1.0).faded(0.7)]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::testing::{Run, key, setup};
    use crate::views::ring::layers;

    #[test]
    fn badges_keep_their_distance_and_their_order() {
        let places = spread(&[0.01, 0.02, 0.9, 0.91], 0.1);
        assert!(places.windows(2).all(|pair| pair[1] - pair[0] >= 0.1 - 1e-12));
        let turned = spread(&[0.9, 0.02, 0.91, 0.01], 0.1);
        assert_eq!(turned, [places[2], places[1], places[3], places[0]], "whatever their order on the list");
        assert!(places[0] >= 0.1 && (places[2] - 0.9).abs() < 1e-12, "those far apart stay where they are");
    }

    #[test]
    fn a_walk_that_is_still_asked_about_shows_only_where_it_begins() {
        let mut run = Run::of(setup(), Vec::new());
        run.selection.key = Some(key());
        let size = Size { width: 600.0, height: 600.0 };
        let badges = |run: &Run| {
            run.at(0, |view| {
                let marks = layers::still(view, &layers::layout(view, size)).marks;
                let texts = marks.iter().filter_map(|mark| {
                    if let Shape::Text { text, .. } = &mark.shape { Some(text.clone()) } else { None }
                });
                texts.skip(5).collect::<Vec<_>>()
            })
        };
        let found = ["1", "2", "3", "D", "B", "C", "cart"];
        assert_eq!(badges(&run), found, "after the five names, the nodes that the walk finds");
        run.selection.asked = true;
        assert_eq!(badges(&run), ["cart"], "neither numbers nor badges tell the replicas");
    }
}
