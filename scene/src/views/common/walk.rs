//! The key's walk: clockwise from its position to its Nth distinct node. The tokens that select replicas are numbered 1 … N.

use crate::facts::walk::deciding;

use super::dial::Dial;
use super::{node, places};
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Shape, Thing, arrowhead};
use crate::draw::needs::Part;
use crate::facts::walk::{Visit, visits};
use crate::narration::text::{LONGEST, clipped};
use crate::views::common::layout::{Layout, clockwise, direction};
use ringside_core::order::by_number;
use ringside_core::ring::Token;
use ringside_core::{Key, NodeId};
use std::f64::consts::TAU;

/// Radius of a badge, in pixels.
const BADGE: f64 = 8.5;
/// The least outer radius of the band, in pixels, at which the margin outside the band is wide enough for badges.
const SMALLEST_RING_WITH_BADGES: f64 = 135.0;
/// An arrow of the walk is omitted unless it is longer than this, in pixels, since it would be little more than its head.
const SHORTEST_ARROW: f64 = 14.0;
/// How many directions, from straight outwards, are tried for the label of a skipped token. Farther round, the label would seem
/// to belong to a neighbouring token.
const SKIPPED_LABEL_DIRECTIONS: usize = 5;

/// Draws the keys on the ring, and the clockwise walk from the selected key to its replicas.
pub(crate) fn key_and_walk(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    key_and_walk_except(view, dial, &[], canvas);
}

/// Like [`key_and_walk`], but skips the keys in `drawn`, which already have their dots.
pub(crate) fn key_and_walk_except(view: &View<'_>, dial: &Dial, drawn: &[&Key], canvas: &mut Canvas) {
    canvas.draw_all(node::badges(view, dial));
    draw(view, dial, canvas);
    let mut named = keys_to_label(view, dial);
    named.retain(|named| !drawn.contains(&named.key));
    for passed in named.extract_if(.., |named| dial.at_stop.passes_over(view, named.key)) {
        places::pale_dot(view, dial, passed.key, canvas);
    }
    if !places::keys(view, dial, &named, canvas) {
        canvas.need_below(Part::Keys);
    }
    skipped(view, dial, canvas);
}

/// The keys to label: the selected key if the ring has numbered positions, and the keys with explicit positions. A label lists the
/// nodes that store its key only if there is no such selected key.
fn keys_to_label<'a>(view: &View<'a>, dial: &Dial) -> Vec<places::Named<'a>> {
    let shown = view.key().filter(|_| view.snapshot.plan.ring().options().size().is_some());
    let notes = |key| if shown.is_none() { places::holders(view, dial, key) } else { Vec::new() };
    let keys = shown.into_iter().chain(places::placed(view).filter(|key| Some(*key) != shown));
    keys.map(|key| places::Named { key, notes: notes(key), matters: shown.is_none_or(|shown| shown == key) })
        .collect()
}

/// Fades the ownership band, except for the section from the selected key to its last replica.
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

/// Draws the selected key and its clockwise walk to its replicas, outside the ownership band.
pub(crate) fn draw(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let Some(key) = view.key() else { return };
    let start = dial.angle(view.position_of(key));
    let mut names = if dial.is_whole { [LONGEST; 4] } else { [LONGEST, 12, 8, 5] }
        .map(|letters| clipped(key.as_str(), letters));
    let (hub, wanted) = if dial.has_nodes_at_tokens() {
        names = [view.say("hash({key})", &[&names[0]]), names[0].clone(), names[1].clone(), names[3].clone()];
        let dot = dial.key_dot(view, key);
        draw_arrows(view, dial, key, canvas);
        canvas.draw(Mark::circle(dot, dial.small * 0.45).fill(Ink::Text).line_of(Ink::Ground, 1.5));
        (dot, start)
    } else {
        let mut marks = Vec::new();
        draw_tick_and_badges(view, dial, key, &mut marks);
        canvas.draw_all(marks);
        // The key's label goes counterclockwise, away from the walk.
        (dial.centre.polar(dial.band_outer, start), start - 0.8)
    };
    canvas.pin(Pinned::Key(key.clone()), Rect::square(hub, 6.0));
    if !dial.has_nodes_at_tokens() && !view.snapshot.plan.moves().is_empty() {
        // Keep labels off the hatching of moving ranges, just outside the band.
        canvas.placer().take_band(Circle::new(dial.centre, dial.band_outer + 8.0), dial.band_outer);
    }
    if view.snapshot.plan.ring().options().size().is_some() {
        // On a ring with numbered positions, `places::keys` labels this key together with the keys that have explicit positions.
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

/// The tokens to draw arrows to, on the walk from a key to its replicas. If the walk skips no token and the picture is about
/// something else, only the first is returned, since the replicas' numbers already show the order.
fn drawn_visits(view: &View<'_>, dial: &Dial, key: &Key) -> Vec<(Token, Visit)> {
    let mut visits = if view.selection.asked { Vec::new() } else { visits(view, key) };
    if !dial.has_whole_walk && visits.iter().all(|(_, visit)| *visit == Visit::Replica) {
        visits.truncate(1);
    }
    visits
}

/// Draws the key's walk as arrows from its dot and from token to token, for nodes that are drawn at their tokens. A label may
/// interrupt an arrow, but not cover its head.
fn draw_arrows(view: &View<'_>, dial: &Dial, key: &Key, canvas: &mut Canvas) {
    let path = dial.band_outer + 10.0;
    let mut arrow = |start: f64, sweep: f64| {
        let on = |back: f64| dial.centre.polar(path, start + sweep - back / path);
        if sweep * path > SHORTEST_ARROW {
            let shaft = Mark::arc(dial.centre, path, start, sweep - 5.0 / path).line_of(Ink::Muted, 1.3);
            canvas.underlay([shaft, arrowhead(on(8.0), on(0.0), 8.0, Ink::Muted)]);
        }
    };
    let mut last_angle = dial.angle(view.position_of(key));
    // The angle that the arrows keep clear on each side of the previous token, to spare its disc.
    let mut last_clear = 0.0;
    let visits = drawn_visits(view, dial, key);
    if visits.is_empty() {
        arrow(last_angle, 40.0 / path);
    }
    for (token, visit) in visits {
        let is_large = dial.tokens().any(|disc| disc.position == token.position && disc.radius >= dial.disc)
            && node::radius(view, dial, token.node) >= dial.disc;
        let clear =
            if visit == Visit::Replica || is_large { dial.edge() + 5.0 } else { dial.disc * 0.4 } / path;
        let angle = dial.angle(token.position);
        arrow(last_angle + last_clear, clockwise(last_angle, angle) - last_clear - clear);
        last_angle = angle;
        last_clear = clear;
    }
}

/// Labels the tokens that the walk skips, where there is room outside the ring.
pub(crate) fn skipped(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let Some(key) = view.key().filter(|_| dial.has_nodes_at_tokens()) else { return };
    let lettering = Lettering::plain(dial.small - 0.5);
    for (token, visit) in
        drawn_visits(view, dial, key).into_iter().filter(|(_, visit)| *visit != Visit::Replica)
    {
        let disc = dial.on_band(token.position);
        let outwards = dial.angle(token.position);
        let repeated = match visit {
            Visit::Again => Some(view.name(token.node)),
            Visit::RackAgain => view.setup().zone(token.node),
            Visit::Replica | Visit::Passed => None,
        };
        let again = repeated.map(|name| view.say("skipped: {name} again", &[name]));
        let label = Label::of_forms(again.into_iter().chain([view.word("skipped")]), lettering, Ink::Muted);
        canvas.place(&label, |placer, size| {
            let around =
                |gap| placer.around(Circle::new(disc, gap), outwards, size).take(SKIPPED_LABEL_DIRECTIONS);
            placer
                .first_free([18.0, 26.0, dial.edge() + 8.0, dial.edge() + 24.0].into_iter().flat_map(around))
        });
    }
}

/// Draws the key's walk for evenly spaced nodes: a tick at the key's position, and a badge (a small labelled circle) at each token
/// that selects a replica.
fn draw_tick_and_badges(view: &View<'_>, layout: &Layout, key: &Key, marks: &mut Vec<Mark>) {
    let start = direction(view.position_of(key));
    let path = layout.band_outer + 11.0;
    let tick = |radius: f64| layout.centre.polar(radius, start);
    marks.push(Mark::line(tick(layout.band_inner - 3.0), tick(path)).line_of(Ink::Text, 2.0));
    let tokens = deciding(view, key);
    let lettering = Lettering::plain(11.0).bold();
    // A badge without its node's name would seem to belong to the nearest disc.
    let names_fit = tokens.iter().all(|token| lettering.width(view.label(token.node)) <= BADGE * 2.0);
    if view.selection.asked || !has_badges(layout) || !names_fit {
        return draw_direction(layout, start, path, marks);
    }
    let places = badge_angles(layout, start, &tokens);
    let sweep = places.iter().copied().fold(0.0, f64::max).min(TAU);
    marks.push(Mark::arc(layout.centre, path, start, sweep).line_of(Ink::Text, 1.5));
    let below = marks.len();
    let room = Rect::new(layout.size.centre(), layout.size).grown(-1.0);
    for (token, place) in tokens.iter().zip(&places) {
        let badge =
            Rect::square(layout.centre.polar(path, start + place), BADGE * 2.0).kept_within(room).centre;
        let tip = layout.centre.polar(layout.band_outer - 1.0, direction(token.position));
        // The leader line goes below all badges, since it may pass under another badge.
        marks.insert(below, Mark::line(badge, tip).line_of(Ink::Text, 1.2));
        marks.push(Mark::circle(badge, BADGE).fill(Ink::Node(token.node)).line_of(Ink::Text, 1.2));
        marks.push(Mark::text(badge, view.label(token.node), lettering, Ink::OnNode(token.node)));
    }
}

/// Whether the ring is large enough for badges outside the band that name the key's replicas.
fn has_badges(layout: &Layout) -> bool {
    layout.band_outer >= SMALLEST_RING_WITH_BADGES
}

/// The angles from the key's tick to the badges of these tokens, clockwise, in radians.
fn badge_angles(layout: &Layout, start: f64, tokens: &[Token]) -> Vec<f64> {
    let turns: Vec<f64> = tokens.iter().map(|token| clockwise(start, direction(token.position))).collect();
    spread(&turns, (BADGE * 2.0 + 2.0) / (layout.band_outer + 11.0))
}

/// Draws a short clockwise arrow from the key's position, which shows the direction of the walk but not the replicas.
fn draw_direction(layout: &Layout, start: f64, path: f64, marks: &mut Vec<Mark>) {
    /// How long the arrow is, in pixels.
    const LONG: f64 = 34.0;
    let sweep = LONG / path;
    let from = start + sweep * 0.7;
    let to = start + sweep;
    marks.push(Mark::arc(layout.centre, path, start, sweep * 0.9).line_of(Ink::Text, 1.5));
    marks.push(arrowhead(layout.centre.polar(path, from), layout.centre.polar(path, to), 8.0, Ink::Text));
}

/// Moves badges clockwise until they are `least` apart from each other and from the key's tick. All angles are in radians from that
/// tick. `turns` need not be sorted, since with zones a later replica's token may come before an earlier one's.
fn spread(turns: &[f64], least: f64) -> Vec<f64> {
    let mut order: Vec<usize> = (0..turns.len()).collect();
    // The angles are never negative, and the bits of non-negative floats sort like the numbers.
    by_number(&mut order, |at| turns[*at].to_bits());
    let mut before = 0.0_f64;
    let mut places = turns.to_vec();
    for at in order {
        before = turns[at].max(before + least);
        places[at] = before;
    }
    places
}

/// Draws lines from the selected node and from the hovered node to their tokens, unless the nodes are drawn at their tokens anyway.
pub(crate) fn spokes(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    /// The most lines for one node. More could not be told apart.
    const MOST: usize = 128;
    let chosen = |node: &NodeId| {
        view.selection.node == Some(*node) || view.selection.hover == Some(Thing::Node(*node))
    };
    for node in view.setup().nodes().filter(|node| !dial.has_nodes_at_tokens() && chosen(node)) {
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
    use crate::testing::{Run, key, setup, still};
    use crate::views::StageView;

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
                let marks = still(view, StageView::RING, size);
                let texts = marks.iter().filter_map(|mark| {
                    if let Shape::Text { text, .. } = &mark.shape { Some(text.clone()) } else { None }
                });
                texts.skip(7).collect::<Vec<_>>()
            })
        };
        let found = ["1", "2", "3", "D", "B", "C", "cart"];
        assert_eq!(
            badges(&run),
            found,
            "after the five names and the two lines in the middle, the nodes that the walk finds"
        );
        run.selection.asked = true;
        assert_eq!(badges(&run), ["cart"], "neither numbers nor badges tell the replicas");
    }
}
