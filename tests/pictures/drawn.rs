//! What the marks themselves state: where the replicas are drawn, and what is written beside a request.

use std::f64::consts::TAU;

use ringside_scene::{Ink, Mark, Point, Scene, Shape, StageView};
use ringside_sim::vocabulary::level_name;

use super::reading::{shows, succeeded, value};
pub(crate) use super::ring::ROOM;
use super::statement::Subject;

pub(crate) fn untrue(scene: &Scene<'_>, subject: &Subject<'_>) -> Vec<String> {
    let ring = StageView::RING.marks(scene, ROOM);
    let mut faults = walk(scene, &ring, subject).unwrap_or_default();
    let reading = subject.reading;
    let gets = reading
        .run
        .trace()
        .requests()
        .iter()
        .filter(|op| !op.kind.is_write() && succeeded(op, reading.now.position));
    let has_stale_read = gets.into_iter().any(|get| !reading.missed(get).is_empty());
    let sequence = StageView::SEQUENCE.marks(scene, ROOM);
    if !has_stale_read && texts(&ring).chain(texts(&sequence)).any(|(text, _)| text.contains("✕ stale")) {
        faults.push("a get is marked as stale".to_owned());
    }
    faults.extend(omissions(&sequence, subject).unwrap_or_default());
    faults
}

pub(crate) fn texts(marks: &[Mark]) -> impl Iterator<Item = (&str, Point)> {
    marks.iter().filter_map(|mark| {
        if let Shape::Text { at, text, .. } = &mark.shape { Some((text.as_str(), *at)) } else { None }
    })
}

/// On a placed ring, each replica's numbered disc is at the token where the walk meets it.
fn walk(scene: &Scene<'_>, marks: &[Mark], subject: &Subject<'_>) -> Option<Vec<String>> {
    let (ring, discs) = (subject.reading.now.plan.ring(), StageView::RING.discs(scene, ROOM));
    ring.options().size()?;
    let room = StageView::RING.inner(scene, ROOM);
    let mut faults = Vec::new();
    for (position, node) in subject.reading.walk(subject.key?) {
        let (_, at, radius) = discs[node.index()];
        let angle = (at.x - room.width / 2.0).atan2(room.height / 2.0 - at.y);
        let turn = |token: u64| (angle - token as f64 / 2_f64.powi(64) * TAU).rem_euclid(TAU);
        let nearest = ring
            .tokens_of(node)
            .map(|token| token.position)
            .min_by_key(|token| (turn(*token).min(TAU - turn(*token)) * 1e6) as u64);
        let is_badge = |mark: &&Mark| matches!(mark.shape, Shape::Circle { centre, .. } if (1.0..radius * 1.6).contains(&centre.distance(at)));
        if nearest != Some(position)
            || !marks.iter().filter(is_badge).any(|mark| mark.fill == Some(Ink::Ground))
        {
            faults.push(format!(
                "{} is not drawn as a replica at its token",
                subject.reading.run.setup().name(node)
            ));
        }
    }
    Some(faults)
}

/// What the Sequence view must show of the request that has just ended: its own level, the other values in a put's answer, and
/// its timestamp.
fn omissions(marks: &[Mark], subject: &Subject<'_>) -> Option<Vec<String>> {
    let reading = subject.reading;
    let op =
        subject.op.filter(|op| op.end.as_ref().is_some_and(|end| end.position == reading.now.position))?;
    let has = |wanted: &dyn Fn(&str) -> bool| texts(marks).any(|(text, _)| wanted(text));
    let returned: Vec<&str> = reading.returned(op).into_iter().filter_map(value).collect();
    let is_listed =
        |value: &&str| has(&|text| shows(text, value) || text == format!("{} siblings", returned.len()));
    let missing = [
        (
            "its level",
            op.level.is_some_and(|level| !has(&|text| text.ends_with(&format!("= {})", level_name(level))))),
        ),
        (
            "a value of its answer",
            returned.iter().any(|found| Some(*found) != value(op)) && !returned.iter().all(is_listed),
        ),
        (
            "its timestamp",
            reading.last_write_wins() && op.dot.is_some() && !has(&|text| text.contains(" @ ")),
        ),
    ];
    Some(
        missing
            .iter()
            .filter(|(_, is_missing)| *is_missing)
            .map(|(what, _)| format!("the diagram of {} lacks {what}", op.id))
            .collect(),
    )
}
