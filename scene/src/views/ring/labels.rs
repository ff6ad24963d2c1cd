//! The labels of nodes and clients. Each has several forms, from terse to full, and gets the fullest that has room.

use super::dial::Dial;
use crate::Size;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Shape, Thing};
use crate::draw::parts::{arrow, transform};
use crate::draw::placer::{ANY_LINES, Placer};
use ringside_core::{NodeId, RequestId};

/// One row of a label, drawn around the origin.
#[derive(Clone, PartialEq)]
pub(crate) struct Row {
    pub(super) marks: Vec<Mark>,
    pub(super) width: f64,
    pub(super) height: f64,
}

/// One form of a label.
#[derive(Clone, PartialEq)]
pub(super) struct Form {
    pub(super) rows: Vec<Row>,
    /// Its size, including the room that it keeps for later rows.
    pub(super) size: Size,
}

/// A label at a node.
pub(super) struct NodeLabel {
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
type Placed<'a> = Vec<Option<(Rect, &'a Form)>>;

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
        Self { size: Size::new(width, rows.iter().map(|row| row.height).sum()), rows }
    }

    /// Enlarges this form to also fit `later`, so that the label does not move when its content changes.
    pub(super) fn with_room_for(self, later: &Self) -> Self {
        let size = Size::new(self.size.width.max(later.size.width), self.size.height.max(later.size.height));
        Self { size, ..self }
    }

    /// Draws the rows in the box around `at`.
    pub(super) fn draw(&self, at: Point, Alignment { side, down }: Alignment, canvas: &mut Canvas) {
        let mut y = at.y - down * self.size.height / 2.0;
        for mut row in self.rows.iter().cloned() {
            let mut x = at.x + side * (self.size.width - row.width) / 2.0;
            // Only an anchor aligns texts, since their widths depend on the font.
            if let [Mark { shape: Shape::Text { lettering, .. }, .. }] = &mut row.marks[..]
                && side != 0.0
            {
                lettering.anchor = if side < 0.0 { Anchor::Start } else { Anchor::End };
                x = at.x + side * self.size.width / 2.0;
            }
            let middle = Point::new(x, y + down * row.height / 2.0);
            y += down * row.height;
            canvas.draw_all(row.at(middle));
        }
    }
}

/// How the rows of a form lie in its box.
#[derive(Clone, Copy)]
pub(super) struct Alignment {
    /// Against the left side (-1), the right side (1), or centred (0).
    side: f64,
    /// From the top downwards (1), or from the bottom upwards (-1).
    down: f64,
}

impl Alignment {
    pub(super) const CENTRED: Self = Self { side: 0.0, down: 1.0 };

    /// Against the side of a box that faces its node, and away from the node.
    fn facing(node: Point, rect: Rect) -> Self {
        let apart = node.x - rect.centre.x;
        Self {
            side: if apart.abs() < rect.size.width * 0.3 { 0.0 } else { apart.signum() },
            down: if rect.bottom() + 6.0 < node.y { -1.0 } else { 1.0 },
        }
    }
}

impl NodeLabel {
    /// A free position for a client, outside the ring if possible. With `insist`, its arrow may pass behind discs and labels.
    fn at_a_distance(&self, dial: &Dial, placer: &Placer, size: Size, insist: bool) -> Option<Rect> {
        let hub = dial.node(self.node);
        // Most drawings have more room at the sides.
        let wanted = libm::atan2(hub.x - dial.centre.x, (dial.centre.y - hub.y) * 0.4);
        let beyond = (dial.band_outer - dial.orbit - self.radius).max(0.0);
        let around = |gap: f64| placer.around(Circle::new(hub, self.radius + gap), wanted, size);
        // The last distance reaches the corners of a small drawing.
        let far = || [30.0, 18.0, 52.0, 80.0, 120.0, 300.0].into_iter().flat_map(|gap| around(beyond + gap));
        let free = |rect: &Rect| {
            Some(self.line(dial, *rect)).filter(|line| placer.is_free(*rect) && line.length() > 12.0)
        };
        let open =
            |line: Segment| line.at(0.5).distance(dial.centre) > dial.orbit * 0.7 && placer.is_open(line);
        let places = || {
            far()
                .filter(|rect| rect.centre.distance(dial.centre) > dial.band_outer)
                .chain([20.0, 36.0].into_iter().flat_map(around))
        };
        let anywhere = |wanted: &dyn Fn(&Rect) -> bool| {
            places().find(|rect| insist && wanted(rect) && free(rect).is_some())
        };
        let is_home = |Rect { centre, .. }: &Rect| {
            self.cut_off.iter().all(|node| centre.distance(hub) < centre.distance(dial.node(*node)))
        };
        let anywhere = || anywhere(&is_home).or_else(|| anywhere(&|_| true));
        places().find(|rect| is_home(rect) && free(rect).is_some_and(open)).or_else(anywhere)
    }

    /// A place at the node, or next to the box of its `state`, at which lines cost at most `limit`.
    fn close_by(
        &self,
        dial: &Dial,
        placer: &Placer,
        size: Size,
        state: Option<Rect>,
        limit: u32,
    ) -> Option<Rect> {
        let hub = dial.node(self.node);
        let outwards = dial.direction(self.node);
        let joined = state.into_iter().flat_map(|state| {
            let Alignment { side, down } = Alignment::facing(hub, state);
            let across = (state.size.width - size.width) / 2.0;
            let apart = f64::midpoint(state.size.height, size.height) + 2.1;
            let ways = [(side, down), (side, -down), (0.0, down), (-1.0, down), (1.0, down)];
            ways.map(|(side, down)| Rect::new(state.centre.moved(side * across, down * apart), size))
        });
        let is_role = matches!(self.topic, Topic::Role);
        let gaps = &[0.0, 8.0, 17.0, 26.0][..if is_role { 4 } else { 2 }];
        let near = |gaps: &'static [f64]| {
            gaps.iter()
                .flat_map(move |gap| placer.around(Circle::new(hub, self.radius + gap), outwards, size))
        };
        // Seated nodes may touch each other, so the distance to a label's nearest edge decides which node it appears to
        // belong to. A role label does not name its node, so it must be clearly nearer to that node than to any other.
        let margin = if is_role && dial.is_seated() { 10.0 } else { -4.0 };
        let is_nearer = |rect: Rect, other: Point| {
            rect.distance(hub) + margin <= rect.distance(other)
                && (dial.is_seated()
                    || !is_role
                    || rect.centre.distance(hub) * 1.35 < rect.centre.distance(other))
        };
        let is_its_own = |rect: Rect| {
            !dial.around
                || dial.discs().iter().all(|(node, other, _)| *node == self.node || is_nearer(rect, *other))
        };
        // On a seated ring the middle is for messages.
        let outside = near(if dial.is_seated() { gaps } else { &[] })
            .filter(|rect| rect.centre.distance(dial.centre) > dial.band_outer);
        joined.chain(outside).chain(near(gaps)).find(|rect| placer.allows(*rect, limit) && is_its_own(*rect))
    }

    /// A client's arrow, from the node to the label.
    fn line(&self, dial: &Dial, rect: Rect) -> Segment {
        let node = dial.node(self.node);
        let at = rect.centre;
        let half = rect.grown(3.0).size.centre();
        let border = (half.x / (node.x - at.x).abs()).min(half.y / (node.y - at.y).abs());
        let rim = (self.radius / node.distance(at).max(1.0)).min(1.0);
        Segment::new(node.towards(at, rim), at.towards(node, border.min(1.0 - rim)))
    }

    fn take(&self, dial: &Dial, rect: Rect, placer: &mut Placer) {
        // Labels side by side need more room than one above the other.
        placer.take(rect.padded(3.0, 0.0));
        if let Topic::Client { .. } = self.topic {
            let line = self.line(dial, rect);
            placer.take_mark(&line.mark());
            placer.take(Rect::square(line.at(0.5), 8.0));
        }
    }

    fn draw(&self, view: &View<'_>, dial: &Dial, rect: Rect, form: &Form, canvas: &mut Canvas) {
        let Topic::Client { request, answered, ink } = self.topic else {
            let facing = Alignment::facing(dial.node(self.node), rect);
            // State labels stack away from the node, so that chips stay next to it; role labels read from the top.
            let down = if matches!(self.topic, Topic::State) { facing.down } else { 1.0 };
            return form.draw(rect.centre, Alignment { down, ..facing }, canvas);
        };
        let line = self.line(dial, rect);
        let line = if answered { line } else { line.reversed() };
        canvas.underlay(arrow(line.from, line.to, ink));
        form.draw(rect.centre, Alignment::CENTRED, canvas);
        canvas.area(Thing::Request(request), rect.midline(), rect.size.height / 2.0);
        canvas.pin(Pinned::Request(request), rect);
        if let Some(op) = view.trace().op(request) {
            canvas.pin(Pinned::Client(op.client.clone()), rect);
        }
    }
}

/// Places and draws the labels.
pub(super) fn draw(view: &View<'_>, dial: &Dial, labels: &[NodeLabel], canvas: &mut Canvas) {
    let of = |wanted: fn(Topic) -> bool| {
        (0..labels.len()).filter(|at| wanted(labels[*at].topic)).collect::<Vec<_>>()
    };
    let states = of(|topic| matches!(topic, Topic::State));
    let roles = of(|topic| matches!(topic, Topic::Role));
    let clients = of(|topic| matches!(topic, Topic::Client { .. }));
    let placer = canvas.placer();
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
        if let Some((rect, form)) = place {
            label.draw(view, dial, rect, form, canvas);
        }
    }
}

/// Places one group of labels after the other. Within a group, all get their terse form before any gets a fuller one.
fn arrange<'a>(
    dial: &Dial,
    placer: &mut Placer,
    labels: &'a [NodeLabel],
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
        let found = placer.trying(|placer| {
            let mut state = None;
            for (at, other) in labels.iter().enumerate().filter(|(at, _)| *at != index) {
                let Some((rect, _)) = placed[at] else { continue };
                other.take(dial, rect, placer);
                if other.node == label.node && matches!(other.topic, Topic::State) {
                    state = Some(rect);
                }
            }
            match label.topic {
                Topic::Client { .. } => label.at_a_distance(dial, placer, form.size, insist && round < 2),
                // Form 1 shows the node's value, which has priority over lines: if no place is free, it may cover one.
                Topic::State if round == 1 => [0, ANY_LINES]
                    .into_iter()
                    .find_map(|limit| label.close_by(dial, placer, form.size, None, limit)),
                Topic::State | Topic::Role => label.close_by(dial, placer, form.size, state, 0),
            }
        });
        placed[index] = found.map(|rect| (rect, form)).or(placed[index]);
    }
    placed
}
