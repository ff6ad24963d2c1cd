//! The tally on the ring, read from its marks: each sign must agree with the responses that the trace has.

use ringside_core::{Kind, NodeId, Note};
use ringside_scene::mark::Anchor;
use ringside_scene::{Ink, Mark, Point, Scene, Shape, StageView};
use ringside_sim::Op;

use super::clients;
use super::drawn::{ROOM, texts};
use super::layout::shows;
use super::reading::{Reading, replies, succeeded, value};
use super::statement::Subject;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Sign {
    Counted,
    Late,
    Hint,
    Cross,
    Awaited,
    /// A thin tick, where `late` or `hint` has no room.
    Tick,
    Blank,
}

/// The tally as it is drawn.
struct Drawn {
    columns: Vec<(NodeId, Point)>,
    /// The label of each row, and its signs.
    rows: Vec<(String, Vec<Sign>)>,
    shaded: Vec<NodeId>,
}

impl Drawn {
    /// `None` without a tally that has columns.
    fn of(marks: &[Mark]) -> Option<Self> {
        let head = |mark: &Mark| match (&mark.shape, mark.fill?, mark.stroke?.width) {
            (Shape::Circle { centre, .. }, Ink::Node(node), 1.0) => Some((node, *centre)),
            _ => None,
        };
        let columns: Vec<(NodeId, Point)> = marks.iter().filter_map(head).collect();
        let first = columns.first()?.1;
        let row = |mark: &Mark| {
            let Shape::Text { at, text, lettering } = &mark.shape else { return None };
            let is_label = lettering.bold && lettering.anchor == Anchor::End && (first.x - at.x).abs() < 30.0;
            let signs = columns.iter().map(|(_, head)| sign(marks, Point::new(head.x, at.y)));
            (is_label && (0.0..80.0).contains(&(at.y - first.y))).then(|| (text.clone(), signs.collect()))
        };
        let is_shaded = |head: Point| {
            marks.iter().any(|mark| match &mark.shape {
                Shape::Path { points, .. } if mark.opacity == 0.16 => {
                    points.iter().any(|at| at.x < head.x) && points.iter().any(|at| at.x > head.x)
                }
                _ => false,
            })
        };
        let shaded = columns.iter().filter(|(_, head)| is_shaded(*head)).map(|(node, _)| *node).collect();
        Some(Self { rows: marks.iter().filter_map(row).collect(), columns, shaded })
    }
}

fn sign(marks: &[Mark], cell: Point) -> Sign {
    let is_here = |at: Point| at.distance(cell) < 0.5;
    let found = marks.iter().find_map(|mark| match &mark.shape {
        Shape::Circle { centre, .. } if is_here(*centre) => {
            Some(if mark.fill.is_some() { Sign::Counted } else { Sign::Awaited })
        }
        Shape::Text { at, text, .. } if is_here(*at) => {
            Some(if text == "hint" { Sign::Hint } else { Sign::Late })
        }
        Shape::Path { points, .. } if points.len() == 2 && is_here(points[0].towards(points[1], 0.5)) => {
            Some(Sign::Cross)
        }
        Shape::Path { points, .. } if points.len() == 3 && points[1].distance(cell) < 6.0 => Some(Sign::Tick),
        _ => None,
    });
    found.unwrap_or(Sign::Blank)
}

/// The nodes that have counted so far: those of the answer, or else those that the coordinator has noted.
fn counted(reading: &Reading<'_>, op: &Op) -> Vec<NodeId> {
    if succeeded(op, reading.now.position) {
        return replies(op);
    }
    let notes = reading.events().flat_map(|(_, event)| &event.notes);
    let from = |note: &Note| match note {
        Note::Counted { request, from, .. } if *request == op.request => Some(*from),
        _ => None,
    };
    notes.filter_map(from).collect()
}

fn fits(reading: &Reading<'_>, op: &Op, node: NodeId, sign: Sign) -> bool {
    let now = reading.now.position;
    let kind = if op.kind.is_write() { Kind::WriteAck } else { Kind::ReadReply };
    let responses: Vec<_> =
        reading.messages(op, kind).into_iter().filter(|sent| sent.envelope.from == node).collect();
    let has_arrived = responses
        .iter()
        .any(|sent| sent.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= now));
    let is_coordinator = op.coordinator.is_some_and(|(coordinator, _)| coordinator == node);
    let is_replica = reading.preference(op).contains(&node);
    let is_spared = !op.kind.is_write()
        && reading.now.plan.ring().reads_only_needed()
        && reading.messages(op, Kind::Read).iter().all(|sent| sent.envelope.to != node);
    let has_part = is_replica && (is_coordinator || !is_spared)
        || reading.fan_out(op).contains(&node)
        || !responses.is_empty();
    let has_counted = counted(reading, op).contains(&node);
    let counts_later = op.end.as_ref().is_some_and(|_| replies(op).contains(&node));
    let is_refused = op.end.as_ref().is_some_and(|end| end.refused().is_some());
    let could_answer = op.coordinator.is_some_and(|(from, _)| reading.now.reachable(from, node));
    match sign {
        Sign::Cross | Sign::Awaited if is_refused && could_answer => false,
        Sign::Blank if is_refused && could_answer => true,
        Sign::Counted => has_counted,
        Sign::Late | Sign::Tick => !has_counted && (has_arrived || is_coordinator),
        Sign::Hint => !has_counted && !is_replica && op.kind.is_write() && (has_arrived || is_coordinator),
        Sign::Cross => !has_counted && !has_arrived && !counts_later,
        Sign::Awaited => !has_counted && !has_arrived,
        Sign::Blank => !has_counted && !has_part,
    }
}

pub(crate) fn untrue(scene: &Scene<'_>, subject: &Subject<'_>) -> Vec<String> {
    let reading = subject.reading;
    let marks = StageView::RING.marks(scene, ROOM);
    let mut faults = Vec::from_iter(misses(&marks, subject));
    let (Some(drawn), Some(op)) = (Drawn::of(&marks), subject.op) else { return faults };
    if op.coordinator.is_none_or(|(_, since)| since > reading.now.position) {
        return faults;
    }
    let agrees = |op: &Op, signs: &[Sign]| {
        let has_columns =
            counted(reading, op).iter().all(|node| drawn.columns.iter().any(|(own, _)| own == node));
        has_columns
            && drawn.columns.iter().zip(signs).all(|((node, _), sign)| fits(reading, op, *node, *sign))
    };
    let Some(((label, own), earlier)) = drawn.rows.split_last() else {
        return vec!["the tally has no rows".to_owned()];
    };
    if !label.starts_with(op.kind.name()) || !agrees(op, own) {
        faults.push(format!("the tally's row {label:?} is {own:?} for {:?}", drawn.columns));
    }
    let mut both = Vec::new();
    for (label, signs) in earlier {
        let is_named = |write: &Op| {
            let shown = label.split(", W = ").next().and_then(|words| words.strip_prefix("put "));
            label.starts_with(write.kind.name())
                && shown.zip(value(write)).is_none_or(|(shown, value)| shows(shown, value))
        };
        if !reading.writes(&op.key).into_iter().any(|write| is_named(write) && agrees(write, signs)) {
            faults.push(format!("the tally's row {label:?} is {signs:?}, which fits no write"));
        }
        let columns = drawn.columns.iter().zip(signs.iter().zip(own));
        both.extend(
            columns
                .filter(|(_, signs)| *signs == (&Sign::Counted, &Sign::Counted))
                .map(|((node, _), _)| *node),
        );
    }
    if both != drawn.shaded {
        faults.push(format!("the tally shades {:?}, and {both:?} counted twice", drawn.shaded));
    }
    faults
}

/// A card that says which write an answer misses must name one that the latest get of some client does miss.
fn misses(marks: &[Mark], subject: &Subject<'_>) -> Option<String> {
    let clients = subject.reading.run.trace().requests().iter().map(|op| op.client.as_str());
    let latest = clients.filter_map(|client| clients::latest(subject, client));
    let gets = subject.op.into_iter().chain(latest).filter(|op| !op.kind.is_write());
    let missed: Vec<&Op> = gets.flat_map(|get| subject.reading.missed(get)).collect();
    let mut named = texts(marks).filter_map(|(text, _)| Some(text.split_once("misses ")?.1));
    let is_missed = |named: &&str| {
        missed.iter().any(|write| value(write).map_or(*named == "the delete", |value| shows(named, value)))
    };
    named.find(|named| !is_missed(named)).map(|named| format!("no answer misses {named:?}"))
}
