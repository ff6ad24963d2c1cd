//! The badges that number a key's replicas.

use super::{MOST_TAGS, tag_ends};
use crate::View;
use crate::draw::geometry::Circle;
use crate::draw::geometry::Segment;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::views::common::dial::Dial;
use crate::views::common::places;
use ringside_core::NodeId;

/// The badges that number the selected key's replicas in the order of its preference list. A badge is a small circle at the edge of a
/// node's disc.
pub(crate) fn badges(view: &View<'_>, dial: &Dial) -> Vec<Mark> {
    let key = view.key().filter(|_| dial.around && dial.lettered() && !view.selection.asked);
    let radius = (dial.disc * 0.4).clamp(7.0, 10.0);
    // A longer name fills its disc, so a badge may then cover only the rim.
    let least =
        if view.recording.labels().longest_label() > 2 { dial.disc + radius * 0.85 } else { 0.0 }.max(15.0);
    let dots = places::dots(view, dial);
    let tagged = view.setup().nodes().take(MOST_TAGS);
    let tags = tagged.flat_map(|node| tag_ends(view, node, dial.node(node), dial.disc));
    let mut taken: Vec<Circle> =
        dial.tokens().map(|token| Circle::new(token.at, token.radius)).chain(dots).chain(tags).collect();
    let replicas = key.into_iter().flat_map(|key| view.snapshot.owners(key));
    let mut marks = Vec::new();
    for (node, number) in replicas.zip(1..) {
        // Numbers at only some replicas would mislead. The rows of the panel have the same order.
        let Some(centre) = badge_centre(dial, node, radius, least, &taken) else { return Vec::new() };
        taken.push(Circle::new(centre, radius));
        marks.extend(badge(centre, radius, number));
    }
    marks
}

/// The centre of a badge of this radius at the edge of a node's disc: at least `least` pixels from the disc's centre and
/// clear of the circles in `taken`. Badges go on the outer side of the ring, since messages use the inner side.
fn badge_centre(dial: &Dial, node: NodeId, radius: f64, least: f64, taken: &[Circle]) -> Option<Point> {
    let hub = dial.node(node);
    let outwards = dial.direction(node);
    // A badge prefers the side of the disc that is away from the node's label.
    let turn = if libm::sin(dial.label_direction(node) - outwards) > 0.0 { -1.15 } else { 1.15 };
    let aside = |turn: f64| hub.polar((dial.disc + radius * 0.45).max(least), outwards + turn);
    let beyond = hub.polar((dial.disc + radius * 0.7).max(least), outwards);
    let is_free = |place: &Point| {
        taken.iter().all(|other| other.centre == hub || other.centre.distance(*place) > other.radius + radius)
    };
    let places = [aside(turn), aside(turn / 2.0), beyond, aside(-turn / 2.0), aside(-turn)];
    // Among name tags, a badge may find room only further out.
    let further = [4.0, 8.0]
        .into_iter()
        .flat_map(|more| places.map(|at| Segment::new(hub, at).along(hub.distance(at) + more)));
    places.into_iter().chain(further).find(is_free)
}

pub(crate) fn badge(at: Point, radius: f64, number: u32) -> [Mark; 2] {
    let number = Mark::text(at, number.to_string(), Lettering::plain(radius + 3.0).bold(), Ink::Text);
    [Mark::circle(at, radius).fill(Ink::Ground).line_of(Ink::Text, 1.1), number]
}
