//! The rules of the Ring view, checked on its marks and its caption. They need only a scene and a [`Reading`] of its run, so the
//! player's test of random intents includes this module too.

mod beliefs;
mod cards;
mod drawn_tally;
mod lines;
mod replies;
pub(crate) mod siblings;
pub(crate) mod space;
mod tally;

use std::collections::BTreeSet;

use ringside_core::NodeId;
use ringside_scene::{Mark, Point, Scene, Shape, Size, StageView, Thing};
use ringside_sim::Op;

use super::reading::Reading;

/// Large enough for every label.
pub(crate) const ROOM: Size = Size { width: 1780.0, height: 900.0 };
/// So small that the panel is one line.
const CRAMPED: Size = Size { width: 300.0, height: 230.0 };

/// The result of checking some pictures.
#[derive(Default)]
pub(crate) struct Checked {
    pub(crate) faults: Vec<String>,
    /// The cases that the rules have met, so that a test can tell that none was left untried.
    pub(crate) cases: BTreeSet<&'static str>,
}

impl Checked {
    /// Notes that a case has occurred, and a fault unless the picture is right about it.
    fn expect(&mut self, case: &'static str, is_right: bool, detail: impl FnOnce() -> String) {
        self.cases.insert(case);
        self.faults.extend((!is_right).then(|| format!("{case}: {}", detail())));
    }
}

/// The still layer of the ring at one moment.
struct Picture<'a> {
    reading: &'a Reading<'a>,
    marks: Vec<Mark>,
    /// The centre and the radius of each node's disc.
    discs: Vec<(NodeId, Point, f64)>,
    /// The requests that have a card.
    cards: Vec<&'a Op>,
}

impl<'a> Picture<'a> {
    fn of(scene: &Scene<'_>, reading: &'a Reading<'a>, room: Size) -> Self {
        let layer = StageView::RING.still(scene, room);
        let request =
            |thing: &Thing| if let Thing::Request(id) = thing { reading.run.trace().op(*id) } else { None };
        let cards = layer.areas.iter().filter_map(|area| request(&area.thing)).collect();
        Self { reading, marks: layer.marks, discs: StageView::RING.discs(scene, room), cards }
    }

    fn texts(&self) -> impl Iterator<Item = &str> {
        self.marks.iter().filter_map(|mark| match &mark.shape {
            Shape::Text { text, .. } => Some(text.as_str()),
            _ => None,
        })
    }

    fn nearest_node(&self, at: Point) -> NodeId {
        let nearest =
            self.discs.iter().min_by(|one, other| one.1.distance(at).total_cmp(&other.1.distance(at)));
        nearest.expect("a ring has nodes").0
    }
}

/// Checks a scene against a reading at the scene's position.
pub(crate) fn check(scene: &Scene<'_>, reading: &Reading<'_>, checked: &mut Checked) {
    siblings::check_caption(scene, reading, checked);
    let picture = Picture::of(scene, reading, ROOM);
    cards::check(&picture, scene.view().op(), checked);
    let Some(op) = scene.view().op().filter(|op| picture.cards.contains(op)) else { return };
    beliefs::check(&picture, op, checked);
    lines::check(&picture, op, checked);
    if op.coordinator.is_some_and(|(_, since)| since <= reading.now.position) {
        tally::check(&picture, op, checked);
        replies::check(&picture, op, checked);
        replies::check_siblings(&picture, op, checked);
    }
}

/// Checks the tally of a scene's request in a picture that has no room for its rows.
pub(crate) fn check_cramped(scene: &Scene<'_>, reading: &Reading<'_>, checked: &mut Checked) {
    let is_coordinated = |op: &&Op| op.coordinator.is_some_and(|(_, since)| since <= reading.now.position);
    if let Some(op) = scene.view().op().filter(is_coordinated).filter(|_| scene.path_of_subject().is_some()) {
        tally::check_compact(&Picture::of(scene, reading, CRAMPED), op, checked);
    }
}

/// Where the heading of the tally's last request is in a picture of this size; `None` unless the tally has rows.
pub(crate) fn place_of_tally(scene: &Scene<'_>, room: Size) -> Option<Point> {
    let drawn = drawn_tally::Drawn::with_rows(&StageView::RING.still(scene, room).marks)?;
    Some(drawn.requests.last()?.at)
}
