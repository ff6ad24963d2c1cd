//! The layout of the ring for one scene, called a *dial*: the ring's geometry and the positions of its nodes.
//!
//! A *seat* is a token at which a node's disc is drawn. A dial without seats spaces its nodes evenly, whatever their tokens.

use super::chips::USUAL_LETTERS;
use super::lesson::AtStop;
use super::{node, places};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Mark, Point, Shape};
use crate::draw::needs::Parts;
use crate::draw::placer::Placer;
use crate::facts::busy::has_capacity;
use crate::facts::walk::deciding;
use crate::facts::{actions, small};
use crate::narration::text;
use crate::story::detail::Hidden;
use crate::story::{Presentation, Scene};
use crate::views::common::band;
use crate::views::common::layout::{CROWD, LETTERED, Layout, clockwise, direction};
use ringside_core::Value;

use crate::views::common::panel::place::TALL_RING;
use crate::views::traffic;
use crate::{Size, View};
use ringside_core::order::by_number;
use ringside_core::ring::Placement;
use ringside_core::{Key, NodeId, Ring, hash};
use ringside_sim::Act;
use std::f64::consts::{FRAC_PI_2, TAU};
use std::ops::Deref;

/// The most nodes that are drawn at their tokens. More would leave no space for their labels.
const MOST_SEATED: usize = 12;
/// The radius to which a disc may grow for its name, as a share of the ring's radius.
const LARGEST_DISC: f64 = 0.19;
/// By this much the ring of a workload is smaller, if its keys are outside the band.
const ROOM_FOR_KEYS: f64 = 18.0;
/// The width beside a ring whose nodes may be labelled as overloaded, and the share of its radius that the ring keeps in any case.
const ROOM_FOR_LOADS: f64 = 106.0;
const LEAST_FOR_LOADS: f64 = 0.85;
/// The most tokens that are drawn for a node that is not a member.
const MOST_NON_MEMBER_TOKENS: usize = 8;

/// A [`Layout`] that can draw each node on the ring at its token, instead of spacing the nodes evenly.
#[derive(Clone, Debug)]
pub(crate) struct Dial {
    layout: Layout,
    /// The tokens that have discs, in ring order. Empty if the nodes are spaced evenly.
    seats: Vec<Seat>,
    /// Whether all tokens have discs of the same size, rather than one large disc for each node and small discs for its other tokens.
    has_equal_discs: bool,
    /// Whether even a long node name is drawn on a tag across the node's disc. This is for views that write no labels beside their
    /// nodes.
    pub(crate) has_long_tags: bool,
    /// Whether the central text and the nodes' roles are omitted, which frees their space for labels and lines.
    pub(crate) bare: bool,
    pub(crate) hidden: Hidden,
    /// Whether a text that does not fit is left out instead of being cut.
    pub(crate) is_whole: bool,
    /// The parts of the story that are in a table below the picture.
    pub(crate) below: Parts,
    pub(crate) at_stop: AtStop,
    /// Whether the key's walk has arrows up to its last replica, since the picture is about that walk.
    pub(crate) has_whole_walk: bool,
}

/// A token at which a node's disc is drawn.
#[derive(Clone, Copy, Debug)]
struct Seat {
    node: NodeId,
    token: u64,
    /// The angle of the token, adjusted just enough to keep discs apart.
    angle: f64,
    /// Whether the node's large disc, with its labels and messages, is at this token. The main token is the one that makes the node a
    /// replica of the selected key, or else the node's first token. Its other tokens have small discs.
    is_main: bool,
}

/// The disc of a node at one of its tokens.
pub(crate) struct TokenDisc {
    pub(crate) node: NodeId,
    pub(crate) position: u64,
    pub(crate) at: Point,
    pub(crate) radius: f64,
}

impl Dial {
    /// A layout whose nodes are spaced evenly around the circle, whatever their tokens.
    pub(crate) fn even(layout: Layout) -> Self {
        Self {
            layout,
            seats: Vec::new(),
            has_equal_discs: false,
            has_long_tags: false,
            bare: false,
            hidden: Hidden::NONE,
            is_whole: false,
            below: Parts::NONE,
            at_stop: AtStop::default(),
            has_whole_walk: false,
        }
    }

    /// The circle on which the Ring view draws its nodes, in a picture of this size.
    pub(crate) fn circle(view: &View<'_>, size: Size) -> Circle {
        let share_of_height = if size == TALL_RING {
            // A phone has little room beside the ring, so values and clients need room above and below it.
            0.325
        } else if places::placed(view).next().is_some() {
            // Keys with explicit positions are labelled outside the ring.
            0.36
        } else {
            0.385
        };
        Circle::new(size.centre(), (size.height * share_of_height).min(widest_radius(view, size.width)))
    }

    /// The layout of the Ring view: nodes at their tokens if possible, and otherwise spaced evenly inside the ownership band.
    pub(crate) fn of(scene: &Scene<'_>, size: Size) -> Self {
        let legend = traffic::room::ring_legend(scene);
        let size = Size { height: size.height - legend, ..size };
        let Circle { centre, radius } = Self::circle(&scene.view, size);
        let has_long_loads = legend > 0.0
            && scene.view.setup().names.len() <= MOST_SEATED
            && has_capacity(scene.view.recording);
        let narrower = (size.width / 2.0 - ROOM_FOR_LOADS).clamp(radius * LEAST_FOR_LOADS, radius);
        let radius = if has_long_loads { narrower } else { radius };
        let seated = Self::around(&scene.view, size, centre, radius);
        let dial = match seated.has_nodes_at_tokens() {
            true => seated,
            false if legend > 0.0 || traffic::room::is_bare_ring_of_workload(scene) => {
                Self::within_band(&scene.view, size, radius - ROOM_FOR_KEYS).within_keys()
            }
            false => Self::within_band(&scene.view, size, radius),
        };
        let dial = if legend > 0.0 { dial.above_legend() } else { dial };
        Self { at_stop: AtStop::of(scene), has_whole_walk: scene.looks_up_key(), ..dial }
            .presented(scene.presentation)
    }

    /// Shrinks a ring that a low picture has no room for, once it has keys outside its band.
    fn within_keys(mut self) -> Self {
        let excess = (self.band_outer + ROOM_FOR_KEYS - self.size.height / 2.0).clamp(0.0, self.orbit / 2.0);
        let layout = &mut self.layout;
        let orbit = layout.orbit - excess;
        // Discs keep their names for as long as they do not touch.
        layout.disc = layout.disc.min(orbit * TAU / f64::from(layout.nodes) * 0.4);
        layout.orbit = orbit;
        layout.band_inner -= excess;
        layout.band_outer -= excess;
        self
    }

    /// Leaves to a legend the height that the ring and its labels do not need.
    fn above_legend(mut self) -> Self {
        /// The height of a node's load and two notes.
        const LABELS: f64 = 52.0;
        self.layout.size.height = self.size.height.min(self.centre.y + self.band_outer + self.disc + LABELS);
        self
    }

    /// The same geometry with the options of a figure.
    pub(crate) fn presented(self, presentation: Presentation) -> Self {
        let Presentation { bare, hidden, below, .. } = presentation;
        Self { bare, hidden, below, is_whole: presentation.is_whole(), ..self }
    }

    /// Spaces the nodes evenly on a circle of about this radius, just inside the ownership band. That keeps the ring's middle free
    /// for the message lines, and the picture's corners for the clients.
    fn within_band(view: &View<'_>, size: Size, radius: f64) -> Self {
        let side = size.width.min(size.height).min((radius + 24.0) * 2.0 / 0.9);
        let layout = Layout::new(Size::new(side, side), view.setup().names.len() as u32);
        // A name beside a disc could be taken for that of its neighbour, so the discs grow for their names if they can.
        let named = Layout { disc: layout.disc.max(node::radius_for_tags(view)), around: true, ..layout };
        let fits =
            f64::from(named.nodes) * (named.edge() * 2.0 + 8.0) <= (named.band_inner - named.edge()) * TAU;
        let layout = if named.disc > layout.disc && named.disc <= radius * LARGEST_DISC && fits {
            Layout { orbit: 0.0, ..named }
        } else {
            layout
        };
        let orbit = layout.orbit.max(layout.band_inner - layout.edge() - 1.0);
        Self::even(Layout { size, centre: size.centre(), orbit, ..layout })
    }

    /// Puts the nodes on a circle. They are at their tokens if each node has one token, or if the scenario gives explicit positions
    /// to a few tokens. Otherwise they are spaced evenly.
    pub(crate) fn around(view: &View<'_>, size: Size, centre: Point, radius: f64) -> Self {
        let nodes = view.setup().names.len() as u32;
        let half = (radius * 0.026).max(3.0);
        let seats = seats(view);
        let mut for_names = node::least_radius(view).into_iter().chain([node::radius_for_tags(view)]);
        let least =
            for_names.find(|least| *least <= (radius * LARGEST_DISC).min(20.0)).unwrap_or(11.0).max(11.0);
        let mut disc = (radius * 0.125).clamp(least, 32.0).min(radius * 2.0 / f64::from(nodes)).max(1.0);
        if view.snapshot.plan.ring().options().size().is_some() {
            // Explicit token positions are drawn to scale, so crowded discs shrink before they are moved apart.
            let gaps = seats
                .iter()
                .zip(seats.iter().cycle().skip(1))
                .map(|(one, next)| clockwise(one.angle, next.angle));
            let narrowest = gaps.filter(|gap| *gap > 0.0).fold(TAU, f64::min);
            disc = disc
                .min(((narrowest * radius - 8.0) * 0.38).max(least))
                .min(radius * TAU * 0.45 / seats.len().max(1) as f64);
        }
        let small = (radius * 0.02 + 9.8).clamp(11.0, 15.0);
        let layout = Layout {
            size,
            centre,
            band_outer: radius + half,
            band_inner: radius - half,
            orbit: radius,
            disc,
            around: true,
            nodes,
            small,
        };
        let half_seat = layout.edge().max(node::largest_half_width(view, disc));
        Self { seats: spaced(seats, (half_seat * 2.0 + 3.0) / radius), ..Self::even(layout) }
    }

    /// On a ring with hashed tokens, gives every token a disc with its node's name, provided that the discs fit without moving far
    /// from their true positions. A node that has left is still drawn at its former tokens.
    pub(crate) fn with_every_token(mut self, view: &View<'_>) -> Self {
        /// The largest share of the circumference that the discs may cover. More would push them apart until all ranges looked equal.
        const FILLED: f64 = 0.7;
        /// The largest radius of a token's disc, in pixels.
        const LARGEST: f64 = 17.0;
        let plan = &view.snapshot.plan;
        let rings = [plan.ring(), plan.next_ring().unwrap_or(plan.ring()), view.recording.ring()];
        let room = |tokens: usize| self.orbit * TAU * FILLED / tokens.max(1) as f64;
        let fits = |tokens: usize| room(tokens) >= LETTERED * 2.0 + 1.0;
        let is_hashed =
            rings[0].placement() == Placement::Random && rings[0].options().tokens().next().is_none();
        if !is_hashed || !fits(rings[0].tokens().len()) {
            return self;
        }
        let mut seats = Vec::new();
        for node in view.setup().nodes() {
            let Some(ring) = rings.iter().find(|ring| ring.members().contains(&node)) else { return self };
            seats.extend(ring.tokens_of(node).enumerate().map(|(index, token)| Seat {
                node,
                token: token.position,
                angle: direction(token.position),
                is_main: index == 0,
            }));
        }
        if !fits(seats.len()) {
            return self;
        }
        by_number(&mut seats, |seat| seat.token);
        let radius = (room(seats.len()) / 4.0).clamp(LETTERED, LARGEST).min(self.disc.max(LETTERED));
        self.seats = seats;
        self.with_discs_of(radius)
    }

    /// Gives all tokens discs of this radius, and moves discs apart where they would overlap.
    pub(crate) fn with_discs_of(mut self, radius: f64) -> Self {
        self.layout.disc = radius;
        self.has_equal_discs = true;
        self.seats.iter_mut().for_each(|seat| seat.angle = direction(seat.token));
        self.seats = spaced(self.seats, (radius * 2.0 + 1.0) / self.layout.orbit);
        self
    }

    /// For views that do not draw tokens: if any node has several, spaces all nodes evenly rather than picking one token.
    pub(crate) fn without_further_tokens(mut self) -> Self {
        if self.further().next().is_some() {
            self.seats.clear();
        }
        self
    }

    /// If the nodes are evenly spaced rather than at their tokens, moves them inside the band.
    pub(crate) fn inset(mut self) -> Self {
        if !self.has_nodes_at_tokens() {
            self.layout.disc *= 0.85;
            self.layout.orbit -= self.disc + 14.0;
        }
        self
    }

    /// The rectangle of the whole picture, above any legend.
    pub(crate) const fn picture(&self) -> Rect {
        Rect::new(self.layout.size.centre(), self.layout.size)
    }

    /// Whether the nodes are drawn at their tokens, rather than spaced evenly.
    pub(crate) const fn has_nodes_at_tokens(&self) -> bool {
        !self.seats.is_empty()
    }

    pub(crate) fn direction(&self, node: NodeId) -> f64 {
        self.seats
            .iter()
            .find(|seat| seat.is_main && seat.node == node)
            .map_or_else(|| self.layout.direction(node), |seat| seat.angle)
    }

    /// The direction from a node to its label: left or right, where a line of text has space, or straight outwards for a node near
    /// the top or bottom of the ring.
    pub(crate) fn label_direction(&self, node: NodeId) -> f64 {
        let outwards = self.direction(node);
        let across = libm::sin(outwards);
        if across.abs() < 0.45 { outwards } else { FRAC_PI_2.copysign(across) }
    }

    pub(crate) fn node(&self, node: NodeId) -> Point {
        self.centre.polar(self.orbit, self.direction(node))
    }

    /// The disc at each token, in ring order. There are none if the nodes are spaced evenly.
    pub(crate) fn tokens(&self) -> impl Iterator<Item = TokenDisc> {
        self.shown_seats().map(|seat| TokenDisc {
            node: seat.node,
            position: seat.token,
            at: self.centre.polar(self.orbit, seat.angle),
            radius: if seat.is_main || self.has_equal_discs {
                self.disc
            } else {
                (self.disc * 0.62).max(9.0).min(self.disc)
            },
        })
    }

    fn shown_seats(&self) -> impl Iterator<Item = &Seat> {
        self.seats.iter().filter(|seat| !self.at_stop.hides(seat.node))
    }

    /// The small discs: each node's tokens other than its main one.
    pub(crate) fn further(&self) -> impl Iterator<Item = TokenDisc> {
        self.tokens().zip(self.shown_seats()).filter(|(_, seat)| !seat.is_main).map(|(disc, _)| disc)
    }

    /// The point for a ring position, midway across the band.
    pub(crate) fn on_band(&self, position: u64) -> Point {
        self.centre.polar(f64::midpoint(self.band_inner, self.band_outer), self.angle(position))
    }

    /// The point for a key's dot: on the band, or just outside a token's disc if the dot would hide the node's name.
    pub(crate) fn key_dot(&self, view: &View<'_>, key: &Key) -> Point {
        /// The least distance from the centre of the key's dot to the edge of a node's disc.
        const CLEAR: f64 = 4.0;
        /// The corners of a name reach this far, even on a smaller disc.
        const NAME: f64 = 9.5;
        let position = view.position_of(key);
        let at = self.on_band(position);
        // A name tag sticks out beyond its disc, but only to the left and right.
        let angle = self.angle(position);
        let overhang = |disc: &TokenDisc| self.overhang(view, disc.node, disc.radius);
        let is_near = |disc: &TokenDisc| (disc.at.y - at.y).abs() < disc.radius + node::TAG_HEIGHT;
        let is_covered = |disc: &TokenDisc| {
            let tag = Size::new((disc.radius + overhang(disc)) * 2.0, node::TAG_HEIGHT);
            disc.at.distance(at) < disc.radius + CLEAR
                || Rect::new(disc.at, tag).grown(CLEAR / 2.0).contains(at)
        };
        let Some(disc) = self.tokens().filter(is_near).find(is_covered) else { return at };
        let beyond = disc.radius.max(NAME) + overhang(&disc) * libm::sin(angle).abs() + CLEAR;
        self.centre.polar(self.orbit + beyond, angle)
    }

    /// How far the tag with a node's name reaches beyond either side of a disc of this radius.
    pub(crate) fn overhang(&self, view: &View<'_>, node: NodeId, radius: f64) -> f64 {
        let half = if self.has_long_tags {
            node::labelled_width(view, self, node) / 2.0
        } else {
            node::half_width(view, node, radius)
        };
        (half - radius).max(0.0)
    }

    /// The nodes, clockwise.
    pub(crate) fn order(&self) -> Vec<NodeId> {
        if self.has_nodes_at_tokens() {
            self.seats.iter().filter(|seat| seat.is_main).map(|seat| seat.node).collect()
        } else {
            (0..self.nodes).map(NodeId).collect()
        }
    }

    pub(crate) fn discs(&self) -> Vec<(NodeId, Point, f64)> {
        let shown = (0..self.nodes).map(NodeId).filter(|node| !self.at_stop.hides(*node));
        shown.map(|node| (node, self.node(node), self.disc)).collect()
    }

    /// A thin circle through the nodes, for a view that does not show which node owns which range.
    pub(crate) fn plain_ring(&self) -> Mark {
        Circle::new(self.centre, self.orbit).mark().line_of(Ink::Hair, 3.0)
    }

    /// The direction of a ring position from the centre. Discs may have been moved off their tokens, so the angle is interpolated
    /// between the two adjacent discs: a key then stays between the right nodes.
    pub(crate) fn angle(&self, position: u64) -> f64 {
        let count = self.seats.len();
        if count < 2 {
            return direction(position);
        }
        let next = self.seats.partition_point(|seat| seat.token < position);
        let from = self.seats[(next + count - 1) % count];
        let to = self.seats[next % count];
        let part = position.wrapping_sub(from.token) as f64 / to.token.wrapping_sub(from.token).max(1) as f64;
        from.angle + clockwise(from.angle, to.angle) * part
    }

    /// The token range (`start`, `end`] as an arc between two radii.
    pub(crate) fn range(&self, (start, end): (u64, u64), inner: f64, outer: f64) -> Mark {
        let sweep = if start == end { TAU } else { clockwise(self.angle(start), self.angle(end)) };
        Mark::new(Shape::Arc { centre: self.centre, inner, outer, start: self.angle(start), sweep })
    }

    /// The ownership band.
    pub(crate) fn band(&self, view: &View<'_>) -> Vec<Mark> {
        if !self.has_nodes_at_tokens() {
            return band::marks(&view.snapshot.plan, view.setup(), self);
        }
        let ranges = view.snapshot.plan.ring().ranges();
        ranges
            .map(|range| {
                self.range((range.start, range.end), self.band_inner, self.band_outer)
                    .fill(Ink::Node(range.node))
            })
            .collect()
    }

    /// Reserves the ownership band and the nodes' full-size discs in `placer`, so that no label covers them.
    pub(crate) fn reserve(&self, placer: &mut Placer) {
        placer.take_band(Circle::new(self.centre, self.band_outer), self.band_inner + 1.0);
        if self.nodes > CROWD {
            placer.take_band(Circle::new(self.centre, self.orbit + 3.0), self.orbit - 3.0);
        } else {
            self.discs().into_iter().for_each(|(_, at, radius)| placer.take_disc(Circle::new(at, radius)));
            self.further().for_each(|disc| placer.take_disc(Circle::new(disc.at, disc.radius)));
        }
    }
}

impl Deref for Dial {
    type Target = Layout;

    fn deref(&self) -> &Layout {
        &self.layout
    }
}

/// Whether a story has long names or values, for which its ring leaves more room. Actions after its steps do not count, so that the ring keeps
/// its size under a user's hands.
pub(crate) fn has_long_labels(view: &View<'_>) -> bool {
    let is_long = |value: &Value| text::cells(value.as_str()) > USUAL_LETTERS;
    let recording = view.recording;
    // A rerun under other settings has no steps, and repeats them as actions.
    let steps = Some(recording.scenario().steps.len()).filter(|steps| *steps > 0);
    let scripted = actions(recording).take(steps.unwrap_or(usize::MAX));
    let preloaded = recording.file().data().iter().map(|(_, value)| value);
    let is_long_name = |name: &String| text::cells(name) > 3;
    view.setup().names.iter().take(MOST_SEATED).any(is_long_name)
        || scripted.filter_map(small::written).chain(preloaded).any(is_long)
}

/// The largest radius that leaves room for the nodes' labels and the clients in a picture of this width.
fn widest_radius(view: &View<'_>, width: f64) -> f64 {
    /// The radius that a ring with short labels keeps on a phone, although that leaves little room.
    const ON_A_PHONE: f64 = 117.25;
    if has_long_labels(view) {
        (width / 2.0 - 100.0).clamp(width * 0.265, width * 0.29)
    } else {
        (width * 0.31).max(ON_A_PHONE).min(width * 0.335)
    }
}

/// The tokens at which discs are drawn, in ring order. The list is empty if there are too many nodes, or if members have several
/// tokens, unless the tokens are few and the scenario gives some of them explicit positions.
fn seats(view: &View<'_>) -> Vec<Seat> {
    let plan = &view.snapshot.plan;
    let options = view.recording.file().ring_options();
    let tokens = plan.ring().tokens().len();
    let is_placed = options.tokens().next().is_some() && tokens <= places::MOST;
    if view.setup().names.len() > MOST_SEATED || tokens != plan.ring().members().len() && !is_placed {
        return Vec::new();
    }
    let deciding =
        view.key().filter(|_| !view.selection.asked).map(|key| deciding(view, key)).unwrap_or_default();
    let mut seats: Vec<Seat> = Vec::new();
    for node in view.setup().nodes() {
        let mut own = token_positions(view, node);
        if !plan.ring().members().contains(&node) {
            own.truncate(if is_placed { MOST_NON_MEMBER_TOKENS } else { 1 });
        }
        let main = deciding.iter().find(|token| token.node == node).map_or(own[0], |token| token.position);
        for token in own {
            let seat = Seat { node, token, angle: direction(token), is_main: token == main };
            seats.insert(seats.partition_point(|other| other.token < token), seat);
        }
    }
    seats
}

/// The positions of a node's tokens; never empty. A node that is not a member gets the positions at which it would join.
fn token_positions(view: &View<'_>, node: NodeId) -> Vec<u64> {
    let plan = &view.snapshot.plan;
    let options = view.recording.file().ring_options();
    let held = |ring: &Ring| ring.tokens_of(node).map(|token| token.position).collect::<Vec<_>>();
    let placed =
        options.tokens().filter(|(name, _)| *name == view.name(node)).map(|(_, at)| options.to_ring(at));
    let replaced = actions(view.recording).find_map(|act| {
        if let Act::Replace { dead, new } = act { (*new == node).then_some(*dead) } else { None }
    });
    let inherited =
        replaced.into_iter().flat_map(|dead| plan.ring().tokens_of(dead)).map(|token| token.position);
    let next = plan.next_ring().map(|ring| held(ring)).unwrap_or_default();
    let candidates = [held(plan.ring()), next, inherited.collect(), placed.collect()];
    candidates
        .into_iter()
        .find(|own| !own.is_empty())
        .unwrap_or_else(|| vec![hash::token(view.name(node), 0, 0)])
}

/// Pushes adjacent discs away from each other until they are about `apart` radians apart, or evenly spaced if the circle is too small
/// for that.
fn spaced(mut seats: Vec<Seat>, apart: f64) -> Vec<Seat> {
    let count = seats.len();
    // On a crowded ring, the small discs of further tokens give way to the large ones, but only a little.
    let even = apart.min(TAU / count as f64);
    let mains = seats.iter().filter(|seat| seat.is_main).count() as f64;
    let others = count as f64 - mains;
    let small = ((TAU - mains * apart) / others.max(1.0)).clamp(even * 0.8, even);
    let large = apart.min((TAU - others * small) / mains);
    let room = |seat: Seat| if seat.is_main { large } else { small };
    for at in (0..count).cycle().take(count * count * 2) {
        let next = (at + 1) % count;
        let gap = seats[next].angle - seats[at].angle + if next == 0 { TAU } else { 0.0 };
        let push = (room(seats[at]).midpoint(room(seats[next])) - gap).max(0.0) / 2.0;
        seats[at].angle -= push;
        seats[next].angle += push;
    }
    seats
}
