//! Draws the boxes of datacenters and racks, the network delays between datacenters, and the dashed lines
//! (*walls*) that show a partition.

use super::floor::{Floor, Rack, Site};
use super::handles;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{left, right};
use crate::narration::{label, shorten, text};
use crate::views::datacenters::delays::PairDelays;
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// The distance from a rack's left edge to its name, in pixels.
const RACK_INDENT: f64 = 6.0;

pub(super) fn draw(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    for site in &floor.sites {
        datacenter(view, floor, site, canvas);
    }
    if view.snapshot.is_split() {
        walls(view, floor, canvas);
    }
    let delays = PairDelays::of(view);
    for (upper, pair) in floor.sites.windows(2).enumerate() {
        draw_delays(floor, [&pair[0], &pair[1]], delays.below(upper), canvas);
    }
}

fn datacenter(view: &View<'_>, floor: &Floor<'_>, site: &Site<'_>, canvas: &mut Canvas) {
    let is_down = site.is_down(view);
    let plate = site.frame.rect().plaque();
    canvas.underlay([if is_down {
        plate.stroke(Stroke::dashed(Ink::Muted, 1.4))
    } else {
        plate.fill(Ink::Shade)
    }]);
    if let Some(name) = site.name {
        let at = Point::new(site.frame.left + 8.0, site.frame.top + floor.small * 0.95);
        let beside = site.racks.first().map_or(site.frame.right, |rack| rack.frame.left);
        let end = if site.has_heading() { handles::of_site(floor, site).frame.left } else { beside };
        let others = floor.sites.iter().filter_map(|site| site.name);
        let rect = canvas.label(
            &among(others, name, left(floor.small + 1.0).bold(), Ink::Text),
            at,
            end - at.x - 4.0,
        );
        if rect.size.width == 0.0 {
            canvas.need_height(super::roomy_height(view, floor));
        }
        canvas.pin(Pinned::Datacenter(name.to_owned()), rect);
        let at = if site.has_heading() {
            Point::new(rect.right() + 6.0, at.y)
        } else {
            at.moved(0.0, floor.small * 1.3)
        };
        let down =
            Label::new(view.word("down"), left(floor.small), Ink::Muted).whole_within(end - at.x - 4.0);
        canvas.draw_all(
            down.filter(|_| is_down && at.y + floor.small / 2.0 < site.frame.bottom).map(|down| down.at(at)),
        );
    }
    for rack in &site.racks {
        if !is_down && rack.name.is_some() {
            canvas.underlay([rack.frame.rect().plaque().fill(Ink::Ground)]);
        }
        rack_texts(view, floor, site, rack, canvas);
    }
}

/// Writes a rack's name and, if some of its nodes are not drawn, a summary such as `20 nodes, 2 down`.
fn rack_texts(view: &View<'_>, floor: &Floor<'_>, site: &Site<'_>, rack: &Rack<'_>, canvas: &mut Canvas) {
    let foot = rack.foot(floor.small);
    if foot == 0.0 {
        canvas.need_height(rack.name.map_or(0.0, |_| super::roomy_height(view, floor)));
        return;
    }
    let lettering = left(floor.small - 0.5);
    let at = Point::new(rack.frame.left + RACK_INDENT, rack.frame.bottom - foot / 2.0);
    let button = handles::of_rack(floor, rack).filter(|button| button.has_word);
    let room = button.map_or(rack.frame.right, |button| button.frame.left) - at.x - 4.0;
    let others = site.racks.iter().filter_map(|rack| rack.name);
    let label = match rack.name {
        Some(name) if rack.drawn.len() == rack.nodes.len() => among(others, name, lettering, Ink::Muted),
        Some(name) => {
            let summary = summary(view, rack);
            Label::of_forms([format!("{name}: {summary}"), summary], lettering, Ink::Muted)
        }
        None => Label::new(summary(view, rack), lettering, Ink::Muted),
    };
    let is_left_out = canvas.label(&label, at, room).size.width == 0.0;
    if is_left_out && rack.name.is_some() {
        canvas.need_height(super::roomy_height(view, floor));
    }
}

/// The summary of a rack whose nodes are not all drawn: `20 nodes, 2 down`.
fn summary(view: &View<'_>, rack: &Rack<'_>) -> String {
    let down = rack.nodes.iter().filter(|node| view.state(**node) == NodeState::Down).count();
    if down == 0 {
        return view.count(rack.nodes.len(), label::NODES);
    }
    view.say("{n} nodes, {down} down", &[&rack.nodes.len().to_string(), &down.to_string()])
}

/// A label for `name` that, when shortened, keeps the part that distinguishes it from `all` the names, such as the
/// `1a` of `us-east-1a`.
fn among<'a>(
    all: impl Iterator<Item = &'a str> + Clone,
    name: &str,
    lettering: Lettering,
    ink: Ink,
) -> Label {
    let lengths = (2..=text::cells(name).max(2)).rev();
    Label::of_forms(lengths.map(move |letters| shorten::among(all.clone(), name, letters)), lettering, ink)
        .cut_after_first()
}

/// Writes the one-way delay into the gap between two datacenters, beside a dimension line, if the gap is large enough. Further
/// `delays` are appended while they fit.
fn draw_delays(
    floor: &Floor<'_>,
    [upper, lower]: [&Site<'_>; 2],
    mut delays: impl Iterator<Item = String>,
    canvas: &mut Canvas,
) {
    /// Half the length of the cross strokes at the ends of the dimension line, and also their distance from the datacenters' boxes.
    const SERIF: f64 = 3.0;
    let top = Point::new(upper.frame.left + 18.0, upper.frame.bottom + SERIF);
    let bottom = Point::new(top.x, lower.frame.top - SERIF);
    if !floor.is_wide() || bottom.y - top.y + SERIF * 2.0 < floor.small {
        return;
    }
    let Some(mut wording) = delays.next() else { return };
    let serif = |end: Point| Mark::line(end.moved(-SERIF, 0.0), end.moved(SERIF, 0.0));
    canvas.draw_all(
        [Mark::line(top, bottom), serif(top), serif(bottom)].map(|line| line.line_of(Ink::Muted, 1.0)),
    );

    let lettering = left(floor.small);
    let at = top.towards(bottom, 0.5).moved(8.0, 0.0);
    for further in delays {
        let longer = format!("{wording} · {further}");
        if at.x + lettering.width(&longer) > upper.frame.right {
            break;
        }
        wording = longer;
    }
    let words = Mark::text(at, wording, lettering, Ink::Muted);
    // The text gets an opaque background, because the dashed line of a partition may pass behind it.
    canvas.draw_all(words.plate().into_iter().chain([words]));
}

/// Draws a partition as dashed lines: between datacenters that it separates completely, and between neighbouring nodes of a
/// datacenter that it separates.
fn walls(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    let side = |node: &NodeId| view.snapshot.side(*node);
    let wall = |from: Point, to: Point| Mark::line(from, to).stroke(Stroke::dashed(Ink::Text, 2.5));
    for (upper, lower) in floor.sites.iter().zip(floor.sites.iter().skip(1)) {
        if upper.nodes.iter().all(|one| lower.nodes.iter().all(|other| side(one) != side(other))) {
            let y = floor.wall_between(upper, lower);
            let name = canvas.text(
                Point::new(upper.frame.right, y),
                view.word("partition"),
                right(floor.small),
                Ink::Text,
            );
            canvas.draw(wall(Point::new(upper.frame.left, y), Point::new(name.left() - 6.0, y)));
        }
    }
    for site in &floor.sites {
        let drawn: Vec<(NodeId, Point)> =
            floor.places().filter(|(node, _)| site.nodes.contains(node)).collect();
        for (node, at) in &drawn {
            // The nearest node to the right in the same row, and the nearest one in the next row.
            let nearest = |is_beyond: fn(Point) -> bool, distance: fn(Point) -> f64| {
                let others = drawn.iter().map(|(other, to)| (other, Point::new(to.x - at.x, to.y - at.y)));
                let nearest = others
                    .filter(|(_, way)| is_beyond(*way))
                    .min_by(|one, two| distance(one.1).total_cmp(&distance(two.1)));
                nearest.filter(|(other, _)| side(other) != side(node)).map(|(_, way)| way)
            };
            let half = floor.disc * 1.4;
            if let Some(way) = nearest(|way| way.y.abs() < 1.0 && way.x > 0.0, |way| way.x) {
                canvas.draw(wall(at.moved(way.x / 2.0, -half), at.moved(way.x / 2.0, half)));
            }
            let is_below = |way: &Point| way.x.abs() < floor.room(*node);
            if let Some(way) =
                nearest(|way| way.y >= 1.0, |way| way.y * 1_000.0 + way.x.abs()).filter(is_below)
            {
                // The wall is just above the lower node, since the upper one has its value and its notes below it.
                let middle = at.moved(way.x / 2.0, way.y - half - floor.small);
                canvas.underlay([wall(middle.moved(-half * 1.5, 0.0), middle.moved(half * 1.5, 0.0))]);
            }
        }
    }
}
