//! Finds the place for a card of actions: near its subject, where it hides the least of the picture.

use ringside_scene::mark::Anchor;
use ringside_scene::{Fit, Ink, Mark, Point, Scene, Shape, Size, StageView, Thing};

/// The distances from its subject at which a card is tried, in pixels.
const GAPS: [f64; 6] = [12.0, 26.0, 44.0, 68.0, 96.0, 128.0];
/// How many places are tried along each side of the subject.
const PLACES_PER_SIDE: u32 = 8;
/// The space between a card and the edge of its room, and between a card and a text, in pixels.
const MARGIN: f64 = 4.0;
/// The most space between a value and a text that labels it, in pixels.
const LABEL_REACH: f64 = 10.0;

/// The penalty for a place that is nearer to another node, whose card it would seem to be. It exceeds that for covering a headline.
const MISTAKEN: f64 = 900.0;

/// An upright rectangle on the stage.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    centre: Point,
    size: Size,
}

/// A part of the picture that a card should leave free.
#[derive(Clone, Copy, Debug)]
pub(super) struct Obstacle {
    bounds: Bounds,
    kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// A key or a value, including the value in a hint.
    Data,
    Node,
    /// A text beside a value that says what it is, such as `hint for C`.
    Label,
    /// A bold phrase, such as `B is down` in the middle of the ring.
    Headline,
    /// A position, or a single character such as a replica's number. It is no label, even beside a value.
    Sign,
    /// Any other text.
    Words,
}

impl Obstacle {
    /// Converts the obstacle from drawing coordinates to stage coordinates.
    fn on_stage(self, fit: Fit) -> Self {
        let Bounds { centre, size } = self.bounds;
        let size = Size { width: size.width * fit.scale, height: size.height * fit.scale };
        Self { bounds: Bounds { centre: fit.place(centre), size }, ..self }
    }
}

impl Kind {
    /// The penalty for covering an obstacle of this kind, in pixels: how far a card would move from its subject to avoid that.
    const fn cost(self) -> f64 {
        match self {
            Self::Data => 2_000.0,
            Self::Label => 1_500.0,
            Self::Node | Self::Headline => 600.0,
            Self::Sign | Self::Words => 30.0,
        }
    }
}

impl Bounds {
    /// The square around a disc.
    pub(super) fn around(centre: Point, radius: f64) -> Self {
        Self { centre, size: Size { width: radius * 2.0, height: radius * 2.0 } }
    }

    /// The space between two rectangles, across and down. It is negative where they overlap.
    fn gaps(self, other: Self) -> [f64; 2] {
        [
            (self.centre.x - other.centre.x).abs() - (self.size.width + other.size.width) / 2.0,
            (self.centre.y - other.centre.y).abs() - (self.size.height + other.size.height) / 2.0,
        ]
    }

    fn distance(self, other: Self) -> f64 {
        let [across, down] = self.gaps(other).map(|gap| gap.max(0.0));
        Point::default().distance(Point::new(across, down))
    }

    fn overlaps(self, other: Self) -> bool {
        self.gaps(other).iter().all(|gap| *gap < 0.0)
    }

    /// This rectangle, moved to lie inside `room`. If it is too large to fit, its top left corner stays inside.
    fn kept_within(self, room: Size) -> Self {
        let keep =
            |at: f64, length: f64, room: f64| at.min(room - MARGIN - length / 2.0).max(MARGIN + length / 2.0);
        let x = keep(self.centre.x, self.size.width, room.width);
        let y = keep(self.centre.y, self.size.height, room.height);
        Self { centre: Point::new(x, y), ..self }
    }
}

/// The texts, nodes and keys of a view that fills this room.
pub(super) fn obstacles(scene: &Scene<'_>, view: StageView, room: Size) -> Vec<Obstacle> {
    let (size, fit) = view.fit(room);
    let layers = [view.still(scene, size), view.moving(scene, size)];
    let texts: Vec<Obstacle> = layers.iter().flat_map(|layer| &layer.marks).filter_map(text).collect();
    let discs = view.discs(scene, size).into_iter();
    let nodes =
        discs.map(|(_, at, radius)| Obstacle { bounds: Bounds::around(at, radius), kind: Kind::Node });
    let keys =
        layers.iter().flat_map(|layer| &layer.areas).filter(|area| matches!(area.thing, Thing::Key(_)));
    let dots = keys.filter(|area| area.from == area.to);
    let dots = dots.map(|dot| Obstacle { bounds: Bounds::around(dot.from, dot.reach), kind: Kind::Data });
    with_labels(&texts).chain(nodes).chain(dots).map(|obstacle| obstacle.on_stage(fit)).collect()
}

/// The texts, with those that stand beside a key or a value marked as labels.
fn with_labels(texts: &[Obstacle]) -> impl Iterator<Item = Obstacle> {
    texts.iter().map(move |&text| {
        let is_beside =
            |other: &Obstacle| other.kind == Kind::Data && other.bounds.distance(text.bounds) <= LABEL_REACH;
        let is_label = text.kind == Kind::Words && texts.iter().any(is_beside);
        if is_label { Obstacle { kind: Kind::Label, ..text } } else { text }
    })
}

fn text(mark: &Mark) -> Option<Obstacle> {
    let Shape::Text { at, text, lettering } = &mark.shape else { return None };
    let width = lettering.width(text);
    let to_centre = match lettering.anchor {
        Anchor::Start => width / 2.0,
        Anchor::Middle => 0.0,
        Anchor::End => -width / 2.0,
    };
    let size = Size { width: width + MARGIN * 2.0, height: lettering.size + MARGIN * 2.0 };
    // Monospace text is a key or a value, unless it is a muted number, which labels a ring position.
    let is_position =
        mark.fill == Some(Ink::Muted) && text.chars().all(|it| it.is_ascii_digit() || it == '.');
    let kind = if lettering.mono && !is_position {
        Kind::Data
    } else if lettering.bold && text.contains(' ') {
        Kind::Headline
    } else if is_position || text.chars().count() == 1 {
        Kind::Sign
    } else {
        Kind::Words
    };
    Some(Obstacle { bounds: Bounds { centre: at.moved(to_centre, 0.0), size }, kind })
}

/// The top left corner of a card that lies within the room, and off its subject if the room allows that.
pub(super) fn beside(subject: Bounds, card: Size, room: Size, obstacles: &[Obstacle]) -> Point {
    let cost = |place: Bounds| {
        let hidden = obstacles.iter().filter(|obstacle| obstacle.bounds.overlaps(place));
        let cost = place.distance(subject) + hidden.map(|obstacle| obstacle.kind.cost()).sum::<f64>();
        let is_nearer = |other: &Obstacle| {
            other.kind == Kind::Node && other.bounds.distance(place) + MARGIN < subject.distance(place)
        };
        let cost = if obstacles.iter().any(is_nearer) { cost + MISTAKEN } else { cost };
        if place.overlaps(subject) { f64::INFINITY } else { cost }
    };
    // On a phone, only a corner of the room may be free.
    let corners = [0.0, room.width].into_iter().flat_map(|x| [0.0, room.height].map(|y| Point::new(x, y)));
    let near = GAPS.into_iter().flat_map(|gap| places(subject, card, gap));
    let places =
        near.chain(corners.map(|centre| Bounds { centre, size: card })).map(|place| place.kept_within(room));
    let best = places.map(|place| (cost(place), place)).min_by(|(one, _), (other, _)| one.total_cmp(other));
    best.map_or(subject.centre, |(_, place)| place.centre.moved(-card.width / 2.0, -card.height / 2.0))
}

/// The places of a card all round its subject. The middles of the sides come first, so that they win a tie.
fn places(subject: Bounds, card: Size, gap: f64) -> impl Iterator<Item = Bounds> {
    let across = (subject.size.width + card.width) / 2.0 + gap;
    let down = (subject.size.height + card.height) / 2.0 + gap;
    let steps = PLACES_PER_SIDE / 2;
    let shifts =
        (0..=steps).map(move |step| f64::from(step) / f64::from(steps)).flat_map(|shift| [shift, -shift]);
    let directions = shifts.flat_map(|shift| [(1.0, shift), (-1.0, shift), (shift, 1.0), (shift, -1.0)]);
    directions.map(move |(x, y)| Bounds { centre: subject.centre.moved(x * across, y * down), size: card })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;
    use ringside_core::NodeId;
    use ringside_player::{Action, Intent, Past, Request, Seek, Session};
    use ringside_scene::Selection;
    use ringside_sim::Act;

    /// The stage and the card of a node that is down: in a window of 1366 × 768, and on a phone.
    const LAYOUTS: [(Size, Size); 2] = [
        (Size { width: 766.0, height: 536.0 }, Size { width: 172.0, height: 104.0 }),
        (Size { width: 390.0, height: 340.0 }, Size { width: 130.0, height: 94.0 }),
    ];

    fn playground() -> Session {
        let (bookmark, _) = Route::parse("").bookmark();
        let mut session = Session::of_bookmark(&bookmark, Past::default());
        session.reduce_motion(true);
        session.handle(Intent::Resume(Box::new(bookmark))).unwrap();
        session
    }

    /// Fails if the card of a node hides a key, a value, the label of a hint, or the headline that the node is down.
    fn assert_data_is_free(session: &Session, node: NodeId) {
        let selection = session.selection(&Selection { node: Some(node), ..Selection::default() });
        for (room, card) in LAYOUTS {
            let (size, fit) = StageView::RING.fit(room);
            let discs = session.scene(&selection, |scene| StageView::RING.discs(scene, size));
            let (_, at, radius) = discs.into_iter().find(|(known, ..)| *known == node).unwrap();
            let obstacles = session.scene(&selection, |scene| obstacles(scene, StageView::RING, room));
            let corner = beside(Bounds::around(fit.place(at), radius * fit.scale), card, room, &obstacles);
            let data: Vec<_> = obstacles.iter().filter(|obstacle| obstacle.kind == Kind::Data).collect();
            assert!(data.len() >= 4, "the key and its three replicas: {data:?}");
            let hidden = data.iter().find(|obstacle| obstacle.bounds.overlaps(card_at(corner, card)));
            assert!(hidden.is_none(), "{node:?} in {room:?}: {hidden:?}");
            for mark in session.scene(&selection, |scene| StageView::RING.marks(scene, size)) {
                if matches!(&mark.shape, Shape::Text { text, .. } if text.starts_with("hint") || text.ends_with("is down"))
                {
                    let label = text(&mark).unwrap().on_stage(fit).bounds;
                    assert!(!label.overlaps(card_at(corner, card)), "{node:?} in {room:?}: {mark:?}");
                }
            }
        }
    }

    #[test]
    fn the_card_of_a_crashed_node_hides_no_key_value_hint_or_headline() {
        for node in (0..5).map(NodeId) {
            let mut session = playground();
            session.handle(Action::Act(Act::Crash(node))).unwrap();
            assert_data_is_free(&session, node);
            session.handle(Action::Ask(Request::put("cart", "honey"))).unwrap();
            assert_data_is_free(&session, node);
            for _ in 0..4 {
                session.handle(Seek::Forward(None)).unwrap();
                assert_data_is_free(&session, node);
            }
        }
    }

    fn card_at(corner: Point, size: Size) -> Bounds {
        Bounds { centre: corner.moved(size.width / 2.0, size.height / 2.0), size }
    }

    #[test]
    fn a_card_stays_on_the_stage_and_off_its_subject() {
        let card = Size { width: 110.0, height: 180.0 };
        let room = Size { width: 390.0, height: 340.0 };
        for x in (20..380).step_by(30) {
            for y in [20.0, 170.0, 320.0] {
                let subject = Bounds::around(Point::new(f64::from(x), y), 16.0);
                let corner = beside(subject, card, room, &[]);
                assert!(corner.x >= 0.0 && corner.x + card.width <= room.width, "{subject:?}");
                assert!(corner.y >= 0.0 && corner.y + card.height <= room.height, "{subject:?}");
                assert!(!card_at(corner, card).overlaps(subject), "{subject:?}");
            }
        }
    }
}
