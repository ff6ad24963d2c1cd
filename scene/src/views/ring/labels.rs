//! The labels of nodes and clients. Each has several forms, from terse to full, and gets the fullest that has room.

use super::dial::Dial;
use crate::View;
use crate::draw::gaps::Extent;
use crate::draw::mark::{Anchor, Area, Ink, Lettering, Mark, Point, Shape, Thing};
use crate::draw::parts::{arrow, transform};
use crate::draw::placer::Placer;
use crate::views::callouts::Subject;
use crate::views::ring::layers::Layer;
use ringside_core::{NodeId, RequestId};

/// One row of a label, drawn around the origin.
#[derive(Clone, PartialEq)]
pub(crate) struct Row {
    pub(super) marks: Vec<Mark>,
    pub(super) width: f64,
    pub(super) height: f64,
}

/// One form of a label.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Form {
    pub(super) rows: Vec<Row>,
    /// Its half width and half height, including the room that it keeps for later rows.
    pub(super) half: (f64, f64),
}

/// A label at a node.
pub(super) struct Label {
    pub(super) node: NodeId,
    /// The distance from the middle of the node to its label or arrow.
    pub(super) radius: f64,
    /// The forms, from terse to full. Index 1 is the shortest with a node's value or a client's answer, so it has priority in placement.
    pub(super) forms: Vec<Form>,
    pub(super) topic: Topic,
    /// The nodes across a partition from `node`. If there is room, a client is placed nearer to `node` than to any of these.
    pub(super) cut_off: Vec<NodeId>,
}

/// What a label is about.
#[derive(Clone, Copy)]
pub(super) enum Topic {
    /// What the node holds, and its condition.
    State,
    /// The node's role in the request. This label is placed next to the node's `State` label if possible.
    Role,
    /// A client that asks the node. It stands at the end of an arrow.
    Client { request: RequestId, answered: bool, ink: Ink },
}

/// The position and form assigned to each label so far.
type Placed<'a> = Vec<Option<(Point, &'a Form)>>;

impl Row {
    pub(crate) fn text(words: impl Into<String>, lettering: Lettering, ink: Ink) -> Self {
        let words = words.into();
        let (width, height) = (lettering.width(&words), lettering.size + 2.5);
        Self { marks: vec![Mark::text(Point::default(), words, lettering, ink)], width, height }
    }

    pub(crate) const fn width(&self) -> f64 {
        self.width
    }

    /// Its marks around a point.
    pub(crate) fn at(mut self, at: Point) -> Vec<Mark> {
        transform(&mut self.marks, 1.0, at);
        self.marks
    }
}

impl Form {
    pub(super) fn of(rows: Vec<Row>) -> Self {
        let width = rows.iter().map(|row| row.width).fold(0.0, f64::max);
        Self { half: (width / 2.0, rows.iter().map(|row| row.height).sum::<f64>() / 2.0), rows }
    }

    /// Enlarges this form to also fit `later`, so that the label does not move when its content changes.
    pub(super) fn with_room_for(self, later: &Self) -> Self {
        Self { half: (self.half.0.max(later.half.0), self.half.1.max(later.half.1)), ..self }
    }

    /// Draws the rows in the box around `at`, against its left (-1) or right (1) `side` or centred (0), and from its top
    /// downwards (1) or from its bottom upwards (-1).
    pub(super) fn draw(self, at: Point, (side, down): (f64, f64), marks: &mut Vec<Mark>) {
        let mut y = at.y - down * self.half.1;
        for mut row in self.rows {
            let mut x = at.x + side * (self.half.0 - row.width / 2.0);
            // Only an anchor aligns texts, since their widths depend on the font.
            if let [Mark { shape: Shape::Text { lettering, .. }, .. }] = &mut row.marks[..]
                && side != 0.0
            {
                lettering.anchor = if side < 0.0 { Anchor::Start } else { Anchor::End };
                x = at.x + side * self.half.0;
            }
            transform(&mut row.marks, 1.0, Point::new(x, y + down * row.height / 2.0));
            marks.append(&mut row.marks);
            y += down * row.height;
        }
    }
}

impl Label {
    /// A free position for a client, outside the ring if possible. With `insist`, its arrow may pass behind discs and labels.
    fn at_a_distance(&self, dial: &Dial, placer: &Placer, half: (f64, f64), insist: bool) -> Option<Point> {
        let hub = dial.node(self.node);
        // Most drawings have more room at the sides.
        let wanted = libm::atan2(hub.x - dial.centre.x, (dial.centre.y - hub.y) * 0.4);
        let beyond = (dial.band_outer - dial.orbit - self.radius).max(0.0);
        let around = |gap: f64| placer.around((hub, self.radius + gap), wanted, half);
        // The last distance reaches the corners of a small drawing.
        let far = || [30.0, 18.0, 52.0, 80.0, 120.0, 300.0].into_iter().flat_map(|gap| around(beyond + gap));
        let free = |at: &Point| {
            let (rim, end) = self.line(dial, (*at, half));
            (placer.is_free(*at, half) && rim.distance(end) > 12.0).then_some((rim, end))
        };
        let open = |(rim, end): (Point, Point)| {
            rim.towards(end, 0.5).distance(dial.centre) > dial.orbit * 0.7 && placer.is_open(rim, end)
        };
        let places = || {
            far()
                .filter(|at| at.distance(dial.centre) > dial.band_outer)
                .chain([20.0, 36.0].into_iter().flat_map(around))
        };
        let anywhere =
            |wanted: &dyn Fn(&Point) -> bool| places().find(|at| insist && wanted(at) && free(at).is_some());
        let is_home =
            |at: &Point| self.cut_off.iter().all(|node| at.distance(hub) < at.distance(dial.node(*node)));
        let anywhere = || anywhere(&is_home).or_else(|| anywhere(&|_| true));
        places().find(|at| is_home(at) && free(at).is_some_and(open)).or_else(anywhere)
    }

    /// A free place at the node, or next to the box of its `state`.
    fn close_by(
        &self,
        dial: &Dial,
        placer: &Placer,
        half: (f64, f64),
        state: Option<Extent>,
    ) -> Option<Point> {
        let (hub, outwards) = (dial.node(self.node), dial.direction(self.node));
        let joined = state.into_iter().flat_map(|(at, size)| {
            let (side, down) = alignment(hub, (at, size));
            let ways = [(side, down), (side, -down), (0.0, down), (-1.0, down), (1.0, down)];
            ways.map(|(side, down)| at.moved(side * (size.0 - half.0), down * (size.1 + half.1 + 2.1)))
        });
        let is_role = matches!(self.topic, Topic::Role);
        let gaps = &[0.0, 8.0, 17.0, 26.0][..if is_role { 4 } else { 2 }];
        let near = |gaps: &'static [f64]| {
            gaps.iter().flat_map(move |gap| placer.around((hub, self.radius + gap), outwards, half))
        };
        let apart = |at: Point, disc: Point| {
            libm::hypot(((disc.x - at.x).abs() - half.0).max(0.0), ((disc.y - at.y).abs() - half.1).max(0.0))
        };
        // Seated nodes may touch each other, so the distance to a label's nearest edge decides which node it appears to
        // belong to. A role label does not name its node, so it must be clearly nearer to that node than to any other.
        let margin = if is_role && dial.is_seated() { 10.0 } else { -4.0 };
        let is_nearer = |at: Point, other: Point| {
            apart(at, hub) + margin <= apart(at, other)
                && (dial.is_seated() || !is_role || at.distance(hub) * 1.35 < at.distance(other))
        };
        let is_its_own = |at: Point| {
            !dial.around
                || dial.discs().iter().all(|(node, other, _)| *node == self.node || is_nearer(at, *other))
        };
        // On a seated ring the middle is for messages.
        let outside = near(if dial.is_seated() { gaps } else { &[] })
            .filter(|at| at.distance(dial.centre) > dial.band_outer);
        joined.chain(outside).chain(near(gaps)).find(|at| placer.is_free(*at, half) && is_its_own(*at))
    }

    /// The ends of a client's arrow: at the node, and at the label.
    fn line(&self, dial: &Dial, (at, half): Extent) -> (Point, Point) {
        let node = dial.node(self.node);
        let length = node.distance(at).max(1.0);
        let border = ((half.0 + 3.0) / (node.x - at.x).abs()).min((half.1 + 3.0) / (node.y - at.y).abs());
        let rim = (self.radius / length).min(1.0);
        (node.towards(at, rim), at.towards(node, border.min(1.0 - rim)))
    }

    fn take(&self, dial: &Dial, (at, half): Extent, placer: &mut Placer) {
        // Labels side by side need more room than one above the other.
        placer.take(at, (half.0 + 3.0, half.1));
        if let Topic::Client { .. } = self.topic {
            let (rim, end) = self.line(dial, (at, half));
            placer.take_marks(&[Mark::line(rim, end)]);
            placer.take(rim.towards(end, 0.5), (4.0, 4.0));
        }
    }

    fn draw(&self, dial: &Dial, (at, form): (Point, &Form), layer: &mut Layer, lines: &mut Vec<Mark>) {
        let (node, half) = (dial.node(self.node), form.half);
        let Topic::Client { request, answered, ink } = self.topic else {
            let (side, down) = alignment(node, (at, half));
            // State labels stack away from the node, so that chips stay next to it; role labels read from the top.
            let down = if matches!(self.topic, Topic::State) { down } else { 1.0 };
            return form.clone().draw(at, (side, down), &mut layer.marks);
        };
        let (rim, end) = self.line(dial, (at, half));
        lines.extend(if answered { arrow(rim, end, ink) } else { arrow(end, rim, ink) });
        form.clone().draw(at, (0.0, 1.0), &mut layer.marks);
        let (from, to) = (at.moved(-half.0, 0.0), at.moved(half.0, 0.0));
        layer.areas.push(Area { thing: Thing::Request(request), from, to, reach: half.1 });
    }
}

/// The side of a box that faces its node, and the direction away from the node, as [`Form::draw`] takes them.
fn alignment(node: Point, (at, half): Extent) -> (f64, f64) {
    let side = if (at.x - node.x).abs() < half.0 * 0.6 { 0.0 } else { (node.x - at.x).signum() };
    (side, if at.y + half.1 + 6.0 < node.y { -1.0 } else { 1.0 })
}

/// Places and draws the labels. The arrows of clients go to `lines`.
pub(super) fn draw(
    view: &View<'_>,
    dial: &Dial,
    placer: &Placer,
    labels: &[Label],
    layer: &mut Layer,
    lines: &mut Vec<Mark>,
) {
    let of = |wanted: fn(Topic) -> bool| {
        (0..labels.len()).filter(|at| wanted(labels[*at].topic)).collect::<Vec<_>>()
    };
    let states = of(|topic| matches!(topic, Topic::State));
    let roles = of(|topic| matches!(topic, Topic::Role));
    let clients = of(|topic| matches!(topic, Topic::Client { .. }));
    // Clients can be farther from their nodes, so they are placed last, unless that leaves no room for an answer.
    let mut placed = arrange(dial, placer, labels, [&states, &roles, &clients], false);
    let has_answer = |at: &usize| placed[*at].is_some_and(|(_, form)| labels[*at].forms[1..].contains(form));
    if !clients.iter().all(has_answer) {
        placed = arrange(dial, placer, labels, [&states, &clients, &roles], true);
    }
    if clients.iter().any(|client| placed[*client].is_none()) {
        placed = arrange(dial, placer, labels, [&clients, &states, &roles], true);
    }
    for (label, place) in labels.iter().zip(placed) {
        if let Some(place) = place {
            label.draw(dial, place, layer, lines);
            if let Topic::Client { request, .. } = label.topic
                && let Some(op) = view.trace().op(request)
            {
                for subject in [Subject::Client(&op.client), Subject::Op(op)] {
                    subject.pin(view, (place.0, place.1.half), &mut layer.marks);
                }
            }
        }
    }
}

/// Places one group of labels after the other. Within a group, all get their terse form before any gets a fuller one.
fn arrange<'a>(
    dial: &Dial,
    placer: &Placer,
    labels: &'a [Label],
    groups: [&Vec<usize>; 3],
    insist: bool,
) -> Placed<'a> {
    let mut placed: Placed<'a> = vec![None; labels.len()];
    let rounds = labels.iter().map(|label| label.forms.len()).max().unwrap_or(0);
    let turns = groups
        .into_iter()
        .flat_map(|group| (0..rounds).flat_map(move |round| group.iter().map(move |at| (round, *at))));
    for (round, index) in turns {
        let label = &labels[index];
        let is_new =
            |form: &&Form| !form.rows.is_empty() && placed[index].is_none_or(|(_, old)| old != *form);
        let Some(form) = label.forms.get(round).filter(is_new) else { continue };
        let (mut placer, mut state) = (placer.clone(), None);
        for (at, other) in labels.iter().enumerate().filter(|(at, _)| *at != index) {
            let Some((place, form)) = placed[at] else { continue };
            other.take(dial, (place, form.half), &mut placer);
            if other.node == label.node && matches!(other.topic, Topic::State) {
                state = Some((place, form.half));
            }
        }
        let found = match label.topic {
            Topic::Client { .. } => label.at_a_distance(dial, &placer, form.half, insist && round < 2),
            // Form 1 shows the node's value, which has priority over lines: if no place is free, it may cover one.
            Topic::State if round == 1 => label
                .close_by(dial, &placer, form.half, None)
                .or_else(|| label.close_by(dial, &placer.solid(), form.half, None)),
            Topic::State | Topic::Role => label.close_by(dial, &placer, form.half, state),
        };
        placed[index] = found.map(|at| (at, form)).or(placed[index]);
    }
    placed
}
