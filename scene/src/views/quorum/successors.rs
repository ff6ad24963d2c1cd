//! Where the replicas of the Quorum view come from: the key, and the nodes that follow it on the ring.

use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead};
use crate::draw::parts::{fitted, wrapped};
use crate::narration::text;
use crate::story::Scene;
use crate::views::callouts::Subject;
use crate::views::ring::node;
use crate::{Size, View};
use ringside_core::{Key, NodeId};
use std::f64::consts::TAU;

/// The most nodes that are drawn.
const MOST: u32 = 9;
/// The width of the ring beside the quorums, and the height of the unrolled ring below them.
const BESIDE: f64 = 190.0;
const BELOW: f64 = 28.0;
const SMALL: Lettering = Lettering::plain(12.0);

/// The drawing, and the corner and size of the room that it leaves. It is empty where racks or datacenters skip nodes.
pub(super) fn draw(scene: &Scene<'_>, key: &Key, room: Size) -> (Vec<Mark>, Point, Size) {
    let (view, n) = (&scene.view, scene.view.snapshot.replicas());
    let is_plain = view.setup().zones.is_empty() && view.setup().centres.is_empty();
    if !scene.explains() || !is_plain || n > MOST || room.height < 325.0 {
        return (Vec::new(), Point::default(), room);
    }
    let ring = view.snapshot.plan.ring();
    let walk = ring.preference(key, MOST.min(ring.members().len() as u32));
    let nodes = if ring.tokens().len() > ring.members().len() { "distinct node" } else { "node" };
    let words = format!("Replicas: the next {} clockwise", text::counted(n as usize, nodes));
    if room.width >= 660.0 {
        let marks = round(view, (key, &walk), &words, Point::new(BESIDE / 2.0 + 8.0, room.height / 2.0));
        return (marks, Point::new(BESIDE, 0.0), Size { width: room.width - BESIDE, ..room });
    }
    let rest = Size { height: room.height - BELOW, ..room };
    (unrolled(view, (key, &walk), rest), Point::default(), rest)
}

/// The nodes at these places, the replicas in colour and the others in grey, and a dot for the key.
fn discs(
    view: &View<'_>,
    (key, walk): (&Key, &[NodeId]),
    place: impl Fn(f64) -> Point,
    radius: f64,
    marks: &mut Vec<Mark>,
) {
    for (rank, node) in (0..).zip(walk) {
        let at = place(f64::from(rank) + 1.0);
        if rank < view.snapshot.replicas() {
            node::running_disc(view, *node, (at, radius), marks);
            continue;
        }
        marks.push(Mark::circle(at, radius).fill(Ink::Ground).line_of(Ink::Hair, 1.5));
        Subject::Node(*node).pin_disc(view, (at, radius), marks);
        let name = node::name_inside(view, *node, radius);
        marks.extend(name.map(|lettering| Mark::text(at, view.label(*node), lettering, Ink::Muted)));
    }
    marks.push(Mark::circle(place(0.0), 4.5).fill(Ink::Text).line_of(Ink::Ground, 1.5));
    Subject::Key(key).pin_disc(view, (place(0.0), 4.5), marks);
}

fn round(view: &View<'_>, (key, walk): (&Key, &[NodeId]), words: &str, centre: Point) -> Vec<Mark> {
    const RADIUS: f64 = 62.0;
    // The key lies half a step before its first replica.
    let angle = |rank: f64| (rank - 0.5).max(0.0) * TAU / walk.len() as f64;
    let sweep = angle(view.snapshot.replicas().into());
    let mut marks = vec![
        Mark::circle(centre, RADIUS).line_of(Ink::Hair, 3.0),
        Mark::arc(centre, RADIUS, 0.0, sweep).line_of(Ink::Text, 3.0),
    ];
    discs(view, (key, walk), |rank| centre.polar(RADIUS, angle(rank)), 14.0, &mut marks);
    let name = fitted(&text::visible(key.as_str()), SMALL.mono().bold(), BESIDE - 20.0);
    marks.push(Mark::text(centre.moved(0.0, -RADIUS - 22.0), name, SMALL.mono().bold(), Ink::Text));
    for (row, line) in (0..).zip(wrapped(words, SMALL, BESIDE - 30.0)) {
        marks.push(Mark::text(
            centre.moved(0.0, RADIUS + 30.0 + 15.0 * f64::from(row)),
            line,
            SMALL,
            Ink::Muted,
        ));
    }
    marks
}

/// The same in a line, below the room `above`.
fn unrolled(view: &View<'_>, (key, walk): (&Key, &[NodeId]), above: Size) -> Vec<Mark> {
    let (steps, words) =
        (walk.len() as f64 + 0.9, format!("Ring, from {}", text::clipped(&text::visible(key.as_str()), 10)));
    let pitch = ((above.width - SMALL.width(&words) - 24.0) / steps).min(38.0);
    let left = (above.width - pitch * steps + SMALL.width(&words) + 10.0) / 2.0;
    let place = |rank: f64| Point::new(left + pitch * rank, above.height + 14.0);
    let mut marks = vec![
        Mark::line(place(0.0), place(steps - 0.1)).line_of(Ink::Hair, 3.0),
        arrowhead(place(0.0), place(steps), 9.0, Ink::Hair),
        Mark::line(place(0.0), place(view.snapshot.replicas().into())).line_of(Ink::Text, 3.0),
        Mark::text(place(0.0).moved(-10.0 - SMALL.width(&words) / 2.0, 0.0), words, SMALL, Ink::Muted),
    ];
    discs(view, (key, walk), place, 11.0, &mut marks);
    marks
}
