//! Draws the cluster's topology: datacenters as boxes, their racks, the nodes with their data, the messages, and the clients at
//! the edge.

mod clients;
mod floor;
mod handles;

pub(super) use floor::MOST;
pub use floor::{Floor, Frame, Rack, Site};
pub use handles::{Does, Handle, handles, of_node};

use super::delays::PairDelays;
use crate::draw::chip::{Chip, Finish};
use crate::draw::gaps;
use crate::draw::mark::{Anchor, Area, Ink, Lettering, Mark, Point, Stroke, Thing, arrowhead};
use crate::draw::parts::{first_fitting, fitted};
use crate::narration::{label, shorten, text};
use crate::views::callouts::Subject;
use crate::views::ring::layers::Layer;
use crate::views::ring::messages::{self, Course, Stand};
use crate::views::ring::node;
use crate::views::ring::values::{self, Values};
use crate::{Size, View};
use floor::CHIPPED;
use ringside_core::{Message, NodeId, Value};
use ringside_sim::NodeState;
use ringside_sim::availability::Share;
use ringside_sim::trace::OpKind;

/// The whole picture.
#[must_use]
pub fn marks(view: &View<'_>, size: Size) -> Vec<Mark> {
    let floor = Floor::new(view, size);
    [still(view, &floor), moving(view, &floor)].into_iter().flat_map(|layer| layer.marks).collect()
}

/// Datacenters, racks, nodes with their data, and clients. This layer changes with the position and the selection.
#[must_use]
pub fn still(view: &View<'_>, floor: &Floor<'_>) -> Layer {
    with_ownership(view, floor, &[])
}

/// The `still` layer, with these ownership shares beside their nodes.
pub(super) fn with_ownership(view: &View<'_>, floor: &Floor<'_>, ownership: &[(NodeId, Share)]) -> Layer {
    let mut layer = Layer::default();
    let Layer { marks, areas } = &mut layer;
    for site in &floor.sites {
        draw_datacenter(view, floor, site, marks);
    }
    if view.snapshot.is_split() {
        draw_walls(view, floor, marks);
    }
    let delays = PairDelays::of(view);
    for (upper, pair) in floor.sites.windows(2).enumerate() {
        draw_distance(floor, pair, delays.below(upper), marks);
    }
    clients::draw(view, floor, marks, areas);
    let values = Values::of_key(view);
    // Equal shares carry little information, so they are hidden while a request or a workload is in flight.
    let in_flight = |id| view.snapshot.under_way.binary_search(id).is_ok();
    let busy = view.snapshot.loads > 0 || view.op().is_some_and(|op| op.sent.iter().any(in_flight));
    let ownership =
        if busy && ownership.windows(2).all(|pair| pair[0].1 == pair[1].1) { &[] } else { ownership };
    for site in &floor.sites {
        for (rack, node) in
            site.racks.iter().flat_map(|rack| rack.drawn.iter().map(move |node| (rack, *node)))
        {
            draw_node(view, floor, (site, node), values.as_ref(), marks, areas);
            let share = ownership.iter().find(|(owner, _)| *owner == node).map(|(_, share)| *share);
            if let Some(words) = caption(view, floor, (site, rack, node), share) {
                // The caption gets a background, since a client's arrow may pass behind it.
                let behind = if site.name.or(rack.name).is_some() { Ink::Ground } else { Ink::Shade };
                let plate = words.plate().filter(|_| floor.headroom(rack) >= floor.small);
                marks.extend(plate.map(|plate| plate.fill(behind)).into_iter().chain([words]));
            }
        }
    }
    layer
}

/// The messages in flight. This layer changes with every moment.
#[must_use]
pub fn moving(view: &View<'_>, floor: &Floor<'_>) -> Layer {
    moving_over(view, floor, &[])
}

/// The `moving` layer for a still layer with these ownership shares. Message lines and dots keep that layer's texts readable.
pub(super) fn moving_over(view: &View<'_>, floor: &Floor<'_>, ownership: &[(NodeId, Share)]) -> Layer {
    let (mut layer, mut lines) = (Layer::default(), Vec::new());
    let (mut requests, mut carried) = (clients::shown(view), Vec::new());
    requests.extend(view.op());
    requests.retain(|op| view.key() == Some(&op.key));
    for (id, stand) in messages::visible(view) {
        let message = view.trace().message(id);
        let (from, to) = (message.envelope.from, message.envelope.to);
        let (Some(start), Some(end)) = (floor.node(from), floor.node(to)) else { continue };
        let op = requests.iter().find(|op| message.envelope.message.request() == Some(op.request));
        let is_write = matches!(message.envelope.message, Message::Write { .. });
        // Every copy of a write matters, but of the other messages only those that can count.
        let strong = op
            .is_some_and(|op| is_write || [from, to].iter().all(|node| clients::can_count(view, op, *node)));
        // A message that the partition drops gets no further than the wall.
        let is_blocked =
            !view.snapshot.passes(from, to) && message.fate.is_some_and(|fate| fate.lost.is_some());
        let course = course(floor, (from, start), (to, end)).until(if is_blocked { 0.5 } else { 1.0 });
        let (ink, size) = if strong { (Ink::Text, 5.5) } else { (Ink::Muted, 3.5) };
        let at = match stand {
            Stand::Absent => continue,
            Stand::Held => course.at(0.1),
            Stand::Moving(part) | Stand::Lost(part, _) => course.at(part),
        };
        if strong {
            let line = course.mark();
            lines.push(match stand {
                Stand::Held => line.stroke(Stroke::dashed(Ink::Muted, 1.2)),
                Stand::Absent | Stand::Moving(_) | Stand::Lost(..) => line.line_of(Ink::Text, 1.4),
            });
            if !is_blocked && matches!(stand, Stand::Moving(_)) {
                lines.push(arrowhead(course.at(0.95), course.to, 8.0, Ink::Text));
                let value =
                    op.and_then(|op| if let OpKind::Put(value) = &op.kind { Some(value) } else { None });
                carried.extend(
                    value.filter(|_| is_write && floor.site(from) != floor.site(to)).map(|value| (at, value)),
                );
            }
        }
        if let Stand::Lost(_, left) = stand {
            layer.marks.extend(crate::draw::mark::cross(at, size, ink, 0.25 + left * 0.75));
        } else {
            layer.marks.push(Mark::circle(at, size).fill(ink));
        }
        layer.areas.push(Area { thing: Thing::Message(id), from: at, to: at, reach: 12.0 });
    }
    if !layer.marks.is_empty() {
        let standing = with_ownership(view, floor, ownership).marks;
        let texts: Vec<_> = standing.iter().filter_map(gaps::extent).collect();
        for mark in &mut layer.marks {
            let covers = |(at, half): &gaps::Extent| mark.reaches_into(*at, half.0, half.1);
            mark.opacity *= if texts.iter().any(covers) { 0.2 } else { 1.0 };
        }
        let mut taken = texts.clone();
        let chips =
            carried.into_iter().flat_map(|(at, value)| value_in_flight(view, floor, (at, value), &mut taken));
        layer.marks.extend(chips);
        layer.marks.splice(..0, gaps::around(&taken, lines));
    }
    layer
}

/// The chip of a put's value on its way to another datacenter, if it is clear of the boxes and of all `taken` space.
fn value_in_flight(
    view: &View<'_>,
    floor: &Floor<'_>,
    (at, value): (Point, &Value),
    taken: &mut Vec<gaps::Extent>,
) -> Vec<Mark> {
    let (words, size) =
        (text::visible(&shorten::value(view.trace(), value.as_str(), text::LONGEST)), floor.small - 0.5);
    let (half, mut marks) = (Chip::new(&words, size).half, Vec::new());
    let is_between = |pair: &[Site<'_>]| {
        pair[0].frame.bottom < at.y - half.1
            && at.y + half.1 < pair[1].frame.top - floor.above
            && pair[0].frame.left < at.x - half.0
            && at.x + half.0 < pair[0].frame.right
    };
    let is_apart = |(other, reach): &gaps::Extent| {
        (other.x - at.x).abs() > reach.0 + half.0 + 2.0 || (other.y - at.y).abs() > reach.1 + half.1 + 2.0
    };
    if floor.sites.windows(2).any(is_between) && taken.iter().all(is_apart) {
        taken.push((at, half));
        Chip::new(&words, size).draw(at, Finish::Filled, &mut marks);
    }
    marks
}

fn draw_datacenter(view: &View<'_>, floor: &Floor<'_>, site: &Site<'_>, marks: &mut Vec<Mark>) {
    let down = site.is_down(view);
    // A datacenter that is down has a dashed outline and no fill.
    let plate = plate(&site.frame);
    marks.push(if down { plate.stroke(Stroke::dashed(Ink::Muted, 1.4)) } else { plate.fill(Ink::Shade) });
    let (small, left) = (floor.small, site.frame.left + 8.0);
    if let Some(name) = site.name {
        let lettering = Lettering::plain(small + 1.0).bold().anchor(Anchor::Start);
        let room = site.racks.first().map_or(f64::INFINITY, |rack| rack.frame.left) - left - 4.0;
        let at = Point::new(left, site.frame.top + small * 1.3);
        marks.push(Mark::text(
            at,
            fitted_among(floor.sites.iter().filter_map(|site| site.name), name, lettering, room),
            lettering,
            Ink::Text,
        ));
        Subject::Datacenter(name).pin_text(view, marks);
        // The word "down" is omitted if it would leave no room for the Restart button, which implies it.
        if down && site.frame.bottom - site.frame.top > small * 3.6 + floor.button + 6.0 {
            let lettering = Lettering::plain(small).anchor(Anchor::Start);
            marks.push(Mark::text(
                at.moved(0.0, small * 1.5),
                fitted(&view.word("down"), lettering, room),
                lettering,
                Ink::Muted,
            ));
        }
    }
    for rack in &site.racks {
        if !down && (site.name.is_some() || rack.name.is_some()) {
            marks.push(self::plate(&rack.frame).fill(Ink::Ground));
        }
        let lettering = Lettering::plain(small).anchor(Anchor::Start);
        let button = handles::switch(floor, rack).filter(|(_, has_word)| *has_word);
        let right = button.map_or(rack.frame.right, |(frame, _)| frame.left);
        let room = right - rack.frame.left - 10.0;
        let at = Point::new(rack.frame.left + 6.0, rack.frame.top + small * 0.9);
        if let Some(name) = rack.name.filter(|_| rack.headed(small)) {
            marks.push(Mark::text(
                at,
                fitted_among(site.racks.iter().filter_map(|rack| rack.name), name, lettering, room),
                lettering,
                Ink::Muted,
            ));
        }
        if rack.drawn.len() < rack.nodes.len() {
            let at = Point::new(rack.frame.left + 6.0, rack.frame.bottom - small * 0.9);
            marks.push(Mark::text(
                at,
                fitted(&summary(view, rack), lettering, rack.frame.width() - 8.0),
                lettering,
                Ink::Muted,
            ));
        }
    }
}

/// A name within a width. If it must be cut, it keeps the part that differs from the others, as in `us-east-1a`.
fn fitted_among<'a>(
    all: impl Iterator<Item = &'a str> + Clone,
    name: &str,
    lettering: Lettering,
    width: f64,
) -> String {
    let cuts =
        (2..=text::cells(name).max(2)).rev().map(move |letters| shorten::among(all.clone(), name, letters));
    first_fitting(cuts, lettering, width)
}

/// Writes the one-way delay between two datacenters, where there is room for it.
fn draw_distance(
    floor: &Floor<'_>,
    pair: &[Site<'_>],
    mut delays: impl Iterator<Item = String>,
    marks: &mut Vec<Mark>,
) {
    let x = pair[0].frame.left + 18.0;
    let (top, bottom) = (pair[0].frame.bottom + 4.0, pair[1].frame.top - 4.0);
    if floor.edge == 0.0 || bottom - top < floor.small {
        return;
    }
    let Some(mut wording) = delays.next() else { return };
    marks.push(Mark::line(Point::new(x, top), Point::new(x, bottom)).line_of(Ink::Muted, 1.0));
    for y in [top, bottom] {
        marks.push(Mark::line(Point::new(x - 4.0, y), Point::new(x + 4.0, y)).line_of(Ink::Muted, 1.0));
    }
    let lettering = Lettering::plain(floor.small).anchor(Anchor::Start);
    for further in delays {
        let longer = format!("{wording} · {further}");
        if x + 8.0 + lettering.width(&longer) > pair[0].frame.right {
            break;
        }
        wording = longer;
    }
    let words = Mark::text(Point::new(x + 8.0, top.midpoint(bottom)), wording, lettering, Ink::Muted);
    // The wall of a partition may pass behind the words.
    marks.extend(words.plate().map(|plate| plate.fill(Ink::Ground)).into_iter().chain([words]));
}

/// Draws the walls of a partition: between datacenters that it separates, and between neighbours within one.
fn draw_walls(view: &View<'_>, floor: &Floor<'_>, marks: &mut Vec<Mark>) {
    let side = |node: &NodeId| view.snapshot.side(*node);
    let wall = |from: Point, to: Point| Mark::line(from, to).stroke(Stroke::dashed(Ink::Text, 2.5));
    for pair in floor.sites.windows(2) {
        let (above, below) = (&pair[0], &pair[1]);
        if above.nodes.iter().all(|one| below.nodes.iter().all(|other| side(one) != side(other))) {
            let y = above.frame.bottom.midpoint(below.frame.top - floor.above);
            let words = view.word("partition");
            let (end, lettering) =
                (Point::new(above.frame.right, y), Lettering::plain(floor.small).anchor(Anchor::End));
            marks.push(wall(Point::new(above.frame.left, y), end.moved(-lettering.width(&words) - 6.0, 0.0)));
            marks.push(Mark::text(end, words, lettering, Ink::Text));
        }
    }
    for site in &floor.sites {
        let drawn: Vec<NodeId> = site.racks.iter().flat_map(|rack| &rack.drawn).copied().collect();
        for pair in drawn.windows(2).filter(|pair| side(&pair[0]) != side(&pair[1])) {
            let (Some(one), Some(other)) = (floor.node(pair[0]), floor.node(pair[1])) else { continue };
            let (middle, half) = (one.towards(other, 0.5), floor.disc * 1.4);
            // Nodes of one rack may lie below each other.
            let across = (one.x - other.x).abs() > (one.y - other.y).abs();
            let end = |by: f64| if across { middle.moved(0.0, by) } else { middle.moved(by, 0.0) };
            marks.push(wall(end(-half), end(half)));
        }
    }
}

impl Site<'_> {
    /// Whether all its members are down.
    fn is_down(&self, view: &View<'_>) -> bool {
        let mut members = self.nodes.iter().filter(|node| view.state(**node) != NodeState::Left).peekable();
        members.peek().is_some() && members.all(|node| !view.is_up(*node))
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

fn draw_node(
    view: &View<'_>,
    floor: &Floor<'_>,
    (site, node): (&Site<'_>, NodeId),
    values: Option<&Values>,
    marks: &mut Vec<Mark>,
    areas: &mut Vec<Area>,
) {
    let Some(at) = floor.node(node) else { return };
    areas.push(Area { thing: Thing::Node(node), from: at, to: at, reach: floor.disc.max(12.0) });
    if view.selection.node == Some(node) {
        marks.push(Mark::circle(at, floor.disc + 4.0).line_of(Ink::Text, 2.0));
    }
    node::disc(view, node, (at, floor.disc), marks);
    let Some(holding) = values.and_then(|values| values.at(view, node)) else { return };
    let lettering = Lettering::plain(floor.small - 0.5).mono();
    let room = floor.chip_room(node, |other| values.is_some_and(|values| values.at(view, other).is_some()));
    if floor.disc < CHIPPED || room < lettering.width("a word") {
        // There is no room for a chip, so draw a dot: hollow if the node is stale, else filled.
        let dot = Mark::circle(at.moved(0.0, site.away * (floor.disc + 4.0)), 2.5);
        marks.push(if holding.behind { dot.line_of(Ink::Muted, 1.2) } else { dot.fill(Ink::Text) });
        return;
    }
    let chips = values::fitting(view, &holding, &lettering, room);
    let whole: f64 = chips.iter().map(|(_, _, width)| width + 3.0).sum::<f64>() - 3.0;
    let tall = floor.small * 0.7;
    // The chip overlaps the rim a little, as if it were pinned to the disc.
    let mut left = at.x - whole / 2.0;
    for (wording, newest, width) in chips {
        let middle = Point::new(left + width / 2.0, at.y + site.away * (floor.disc + tall - 2.0));
        let chip = Chip { text: &wording, lettering, half: (width / 2.0, tall) };
        chip.draw(middle, holding.finish(newest), marks);
        left += width + 3.0;
    }
}

/// The words opposite a node's chip: its name unless that is inside the disc, and its ownership if there is room.
fn caption(
    view: &View<'_>,
    floor: &Floor<'_>,
    (site, rack, node): (&Site<'_>, &Rack<'_>, NodeId),
    share: Option<Share>,
) -> Option<Mark> {
    let (centre, room) = (floor.node(node).filter(|_| floor.disc >= 7.0)?, floor.room(node));
    let lettering = Lettering::plain(floor.small - 1.0);
    let named = node::name_inside(view, node, floor.disc).is_some();
    let name = if named { "" } else { view.label(node) };
    let with_share = |width: f64| {
        let share = share?;
        [view.say("owns {share}", &[&share.to_string()]), share.to_string()]
            .into_iter()
            .map(|share| label::joined([name.to_owned(), share], " · "))
            .find(|words| lettering.width(words) <= width)
    };
    if floor.headroom(rack) < floor.small {
        // In a low rack the words stand beside the disc, off the line of a client's arrow.
        let width = room / 2.0 - floor.disc + 2.0;
        let alone = Some(view.label(node)).filter(|label| !named && lettering.width(label) <= width);
        let words = with_share(width).or(alone.map(str::to_owned));
        if named || words.is_some() {
            let at = centre.moved(floor.disc + 2.0, -site.away * floor.small * 0.65);
            return Some(Mark::text(at, words?, lettering.anchor(Anchor::Start), Ink::Muted));
        }
    }
    let whole = [view.name(node), view.label(node)].map(str::to_owned);
    let ends =
        (1..view.label(node).len()).rev().map(|letters| text::clipped_before(view.label(node), letters));
    let name = (!named).then(|| first_fitting(whole.into_iter().chain(ends), lettering, room + 4.0));
    let at = centre.moved(0.0, -site.away * (floor.disc + floor.small * 0.75));
    Some(Mark::text(at, with_share(room - 4.0).or(name)?, lettering, Ink::Muted))
}

fn plate(frame: &Frame) -> Mark {
    Mark::plaque(frame.middle(), frame.width() / 2.0, (frame.bottom - frame.top) / 2.0)
}

/// The curve of a message between two nodes. It bends around the discs between them.
fn course(floor: &Floor<'_>, (from, start): (NodeId, Point), (to, end): (NodeId, Point)) -> Course {
    let away = |node: NodeId| floor.site(node).map_or(-1.0, |site| site.away);
    let same = floor.site(from) == floor.site(to);
    // Between datacenters a line takes the shortest way, past a chip if necessary. Within one it uses the side without chips.
    let rim = |at: Point, node: NodeId, other: Point| {
        let side = if same { -away(node) } else { (other.y - at.y).signum() };
        let chip = if side == away(node) { floor.small * 1.4 } else { 0.0 };
        at.moved(0.0, side * (floor.disc + 2.0 + chip))
    };
    let (start, end) = (rim(start, from, end), rim(end, to, start));
    // Offset one direction, so that the curves of a message and its reply do not coincide.
    let back = if from < to { 0.0 } else { 6.0 };
    let control = if same {
        let bend = (start.distance(end) * 0.16).min(floor.disc * 1.6) + back;
        let middle = start.towards(end, 0.5);
        Point::new(middle.x, middle.y - away(from) * bend)
    } else {
        Point::new(end.x + back, start.y.midpoint(end.y))
    };
    Course { from: start, control, to: end }
}

#[cfg(test)]
mod tests;
