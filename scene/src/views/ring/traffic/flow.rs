//! Draws a workload's [`Flow`]. Requests are dots in the colour of their sender, and background work has dark signs above them.

use super::queues::Queues;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Ink, Mark, Point, cross};
use crate::facts::busy::Utilization;
use crate::facts::flow::{Cargo, End, Flow, Traveller};
use crate::story::Scene;
use crate::story::detail::Detail;
use crate::views::common::course::Course;
use crate::views::common::dial::Dial;
use crate::views::common::partition::Partition;
use crate::views::common::staging::Staging;
use crate::views::common::symbols::form;
use ringside_core::{Kind, NodeId};
use ringside_sim::MessageRecord;
use ringside_sim::trace::Loss;

/// A ring has a dot for this much of its squared radius, and a number of them within these limits.
const ROOM_OF_DOT: f64 = 230.0;
const DOTS: [f64; 2] = [24.0, 110.0];
/// How far a course bends towards the ring's middle, away from the keys, as a share of its distance from there.
const BEND: f64 = 0.55;
/// How far a course keeps to its right, so that the two directions of a link do not meet.
const KEEP_RIGHT: f64 = 9.0;
/// The length of the tail that shows a dot's direction, also in a still picture.
const TAIL: f64 = 13.0;
/// A lost message gets this far: to a node that is down or sheds it, and otherwise. There it becomes a fading ✕.
const SHORT_OF_NODE: f64 = 0.8;
const HALFWAY: f64 = 0.5;
/// The share of a lost message's time for which it travels, if its way is whole.
const UNTIL_LOSS: f64 = 0.7;

/// The flow of a scene; `None` if it has none, or the viewer prefers reduced motion.
pub(super) fn of(scene: &Scene<'_>, dial: &Dial) -> Option<Flow> {
    let most = (dial.orbit * dial.orbit / ROOM_OF_DOT).clamp(DOTS[0], DOTS[1]);
    Flow::of(&scene.view, most).filter(|_| !scene.presentation.has_reduced_motion)
}

/// Draws the flow, without the messages that have a line of their own.
pub(in crate::views::ring) fn draw<'a>(
    scene: &Scene<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    canvas: &mut Canvas,
) {
    let view = &scene.view;
    let Some(flow) = of(scene, dial) else { return };
    let partition = Partition::of(view, dial);
    let own: Vec<_> = staging.messages(view).map(|(id, _)| id).collect();
    let texts = canvas.texts();
    let queues = Utilization::of(view).and_then(|utilization| Queues::of(view, dial, &utilization));
    for traveller in flow.travellers(view) {
        if own.contains(&traveller.id) || is_hidden(view, dial, traveller.message) {
            continue;
        }
        let (at, marks) = travelling(view, dial, &partition, &traveller);
        // A dot on a text or on a queue would look like a part of it.
        let is_on_queue =
            queues.as_ref().is_some_and(|queues| queues.touch(dial, Circle::new(at, size(dial) * 1.5)));
        if !is_on_queue && !texts.iter().any(|text| text.overlaps(Rect::square(at, size(dial) * 3.0))) {
            canvas.underlay(marks);
        }
    }
}

/// Whether the author has hidden such messages.
pub(super) fn is_hidden(view: &View<'_>, dial: &Dial, message: &MessageRecord) -> bool {
    dial.hidden.hides(view.trace(), message)
        || dial.hidden.has(Detail::Background) && message.envelope.message.kind() == Kind::Gossip
}

/// The place of a message, and its marks.
fn travelling(
    view: &View<'_>,
    dial: &Dial,
    partition: &Partition,
    traveller: &Traveller<'_>,
) -> (Point, Vec<Mark>) {
    let envelope = &traveller.message.envelope;
    let whole = course(dial, envelope.from, envelope.to);
    let short = traveller.progress / UNTIL_LOSS;
    let (way, progress) = match traveller.end {
        End::Arrives => (whole, traveller.progress),
        End::Waits => (whole.until(SHORT_OF_NODE), short.min(1.0)),
        End::Lost(loss) => (until_loss(view, partition, whole, loss), short),
    };
    if progress > 1.0 {
        let left = (1.0 - traveller.progress) / (1.0 - UNTIL_LOSS);
        return (way.to, lost(way.to, size(dial), 0.2 + left * 0.8));
    }
    let at = way.at(progress);
    let is_request = matches!(traveller.cargo, Cargo::Write | Cargo::Read);
    let ink = if is_request { Ink::Node(envelope.from) } else { Ink::Text };
    let behind = way.at((progress - TAIL / way.from.distance(way.to).max(TAIL)).max(0.0));
    let tail = Mark::line(behind, at).line_of(ink, 1.5).faded(0.45);
    (at, [vec![tail], sign(traveller.cargo, at, way.heading(progress), size(dial), ink)].concat())
}

fn until_loss(view: &View<'_>, partition: &Partition, whole: Course, loss: Loss) -> Course {
    let blocked = (loss == Loss::Cut && view.snapshot.is_split()).then(|| partition.until_wall(whole));
    let part = if matches!(loss, Loss::Down | Loss::Shed) { SHORT_OF_NODE } else { HALFWAY };
    blocked.filter(|way| way.to != whole.to).unwrap_or_else(|| whole.until(part))
}

fn course(dial: &Dial, from: NodeId, to: NodeId) -> Course {
    let [start, end] = [from, to].map(|node| dial.node(node));
    let length = start.distance(end).max(1.0);
    let middle = start.towards(end, 0.5).towards(dial.centre, BEND);
    let control =
        middle.moved((start.y - end.y) / length * KEEP_RIGHT, (end.x - start.x) / length * KEEP_RIGHT);
    let rim = |node: Point| Segment::new(node, control).along(dial.disc + size(dial));
    Course { from: rim(start), control, to: rim(end) }
}

/// The radius of a request's dot.
fn size(dial: &Dial) -> f64 {
    (dial.band_outer * 0.024).clamp(2.8, 4.2)
}

/// The sign of a cargo. Those of background work are larger, since they are rare.
pub(in crate::views::ring) fn sign(cargo: Cargo, at: Point, heading: f64, size: f64, ink: Ink) -> Vec<Mark> {
    let kind = match cargo {
        Cargo::Write => return vec![Mark::circle(at, size).fill(ink).line_of(Ink::Rim, 0.5)],
        Cargo::Read => {
            // A pale colour alone would not show on a light page.
            let rim = Mark::circle(at, size + 0.3).line_of(Ink::Rim, 0.5);
            return vec![Mark::circle(at, size - 0.6).fill(Ink::Ground).line_of(ink, 1.5), rim];
        }
        Cargo::Hint => Kind::Hint,
        Cargo::Repair => Kind::Repair,
        Cargo::Transfer => Kind::Transfer,
        Cargo::Gossip => Kind::Gossip,
    };
    form(kind, at, heading, size * 1.35, ink)
}

pub(super) fn lost(at: Point, size: f64, opacity: f64) -> Vec<Mark> {
    cross(at, size * 0.9, Ink::Muted, opacity).into()
}
