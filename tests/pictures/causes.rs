//! Generated stories about the causes that the ring shows: beliefs, replies, lost acks and siblings. Besides the rules of
//! [`ring`], which hold at each moment, this checks those that span a run.

mod cases;

use std::collections::BTreeSet;

use ringside_core::{Key, RequestId, Siblings};
use ringside_scene::{Scene, Selection, StageView, Story, View};
use ringside_sim::{Cursor, Op, Recording, ScenarioFile, What};

use super::layout::{self, ROOMS};
use super::reading::{Reading, value};
use super::ring::siblings::KEPT;
use super::ring::{self, Checked};
use super::story;

const SEEDS: u64 = 100;

/// What the rules must have met in some story.
const CASES: [&str; 36] = [
    "down",
    "cut off",
    "lost",
    "ack lost",
    "a fallback's row",
    "the clocks of siblings",
    "a straight line",
    "a late reply",
    "a stale reply",
    "no copy",
    "not asked",
    "a clock",
    "a clock with a restart",
    "a timestamp",
    "replies that differ",
    "a compact tally",
    "an avoided node",
    "a suspected node",
    "a skipped replica",
    "a refusal",
    "a forwarder's belief",
    "a replica in reserve",
    "a replica that was not needed",
    "a lost ack",
    "a lost message",
    "had not seen",
    "had no ack for",
    "sent no context to replace",
    "had seen",
    "a put beside other values",
    "siblings that meet in a request",
    "siblings that meet in the background",
    "an answer before a later put",
    "an answer of a node that is down",
    "an answer that is still current",
    "a superseded put",
];

fn at<T>(
    run: &Recording,
    story: &Story,
    position: u64,
    look: impl FnOnce(&Scene<'_>, &Reading<'_>) -> T,
) -> T {
    let reading = Reading::at(run, position);
    let now = run.trace().time_of(position);
    let view =
        View { recording: run, snapshot: &reading.now, position, now, selection: &Selection::default() };
    story.show(&view, false, |scene| look(scene, &reading))
}

/// The positions at which something happens to a request.
fn moments(run: &Recording, op: &Op) -> BTreeSet<u64> {
    let fates = op.sent.iter().filter_map(|id| Some(run.trace().message(*id).fate?.position));
    fates.chain([op.start_at]).chain(op.end.as_ref().map(|end| end.position)).collect()
}

/// Checks the rules at each moment of a request, and that its tally stays in one place until the next action.
fn check_request(run: &Recording, story: &Story, op: &Op, checked: &mut Checked) {
    let next_action = run.trace().act_positions().iter().find(|position| **position > op.start_at);
    let mut places = Vec::new();
    for position in moments(run, op) {
        at(run, story, position, |scene, reading| {
            let before = checked.faults.len();
            ring::check(scene, reading, checked);
            checked.faults[before..]
                .iter_mut()
                .for_each(|fault| *fault += &format!(" after {position} events"));
            if scene.view().op() == Some(op) && next_action.is_none_or(|next| position < *next) {
                places.extend(ring::place_of_tally(scene, ROOMS[0].0));
            }
        });
    }
    places.dedup();
    checked.faults.extend((places.len() > 1).then(|| format!("the tally of {} moves: {places:?}", op.id)));
}

/// The positions at which two versions of a key are siblings for the first time: at a node, in a hint or in an answer.
fn first_meetings(run: &Recording, key: &Key) -> Vec<u64> {
    let mut met: BTreeSet<[RequestId; 2]> = BTreeSet::new();
    let mut cursor = Cursor::default();
    let is_new = |position: &u64| {
        let snapshot = run.snapshot_from(&mut cursor, *position);
        let copies = snapshot.copies(key).map(|(.., versions)| versions);
        let ends = run.trace().ops().iter().filter(|op| op.key == *key).filter_map(|op| op.end_by(*position));
        let before = met.len();
        for versions in copies.chain(ends.filter_map(|end| end.returned.as_ref())).map(Siblings::versions) {
            for (index, one) in versions.iter().enumerate() {
                met.extend(versions[index + 1..].iter().map(|other| [one.request, other.request]));
            }
        }
        met.len() > before
    };
    let is_gossip = |position: &u64| match run.trace().events()[*position as usize - 1].what {
        What::Delivered(id) => run.trace().message(id).envelope.message.kind() == ringside_core::Kind::Gossip,
        _ => false,
    };
    (1..=run.len()).filter(|position| !is_gossip(position)).filter(is_new).collect()
}

/// If the story follows the event in which siblings first meet, its next caption gives their cause.
fn check_meetings(run: &Recording, story: &Story, key: &Key, checked: &mut Checked) {
    for position in first_meetings(run, key) {
        let Some(beat) = story.around(position - 1).1.first() else { continue };
        let is_followed = match run.trace().events()[position as usize - 1].what {
            What::Delivered(id) => beat.follows(run.trace(), id),
            _ => beat.position() == position,
        };
        at(run, story, beat.position(), |scene, _| {
            if is_followed && scene.view().key() == Some(key) {
                let is_request = scene.path_of_subject().is_some();
                checked.cases.insert(match is_request {
                    true => "siblings that meet in a request",
                    false => "siblings that meet in the background",
                });
                let caption = scene.caption().whole();
                checked.faults.extend(
                    (!KEPT.iter().any(|end| caption.ends_with(end)))
                        .then(|| format!("siblings meet at {position}, in {caption:?}")),
                );
            }
        });
    }
}

/// At the end of a request, no bubble, row or card collides with anything or leaves the picture.
fn check_layout(run: &Recording, story: &Story, op: &Op, checked: &mut Checked) {
    let Some(last) = moments(run, op).pop_last() else { return };
    let values: Vec<&str> = run.trace().ops().iter().filter_map(value).collect();
    at(run, story, last, |scene, reading| {
        ring::check_cramped(scene, reading, checked);
        for room in &ROOMS[..2] {
            let faults = layout::faults(
                &StageView::RING.draw(scene, room.0).expect("it is never empty").0,
                *room,
                &values,
            );
            let faults = faults.into_iter().filter(|fault| !fault.starts_with("cut"));
            checked.faults.extend(faults.map(|fault| format!("{fault} at {last}, {} wide", room.0.width)));
        }
    });
}

/// At the start, and at the end of each request, the lines are clear and the panel is in the same place.
fn check_space(run: &Recording, story: &Story, checked: &mut Checked) {
    let ends = run.trace().requests().iter().filter_map(|op| moments(run, op).pop_last());
    let rooms = |position| at(run, story, position, |scene, _| ring::space::check(scene, checked));
    let mut rooms: Vec<_> = [0].into_iter().chain(ends).map(rooms).collect();
    rooms.dedup();
    checked.faults.extend((rooms.len() > 1).then(|| format!("the panel moves: {rooms:?}")));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_ring_shows_why() {
    let mut cases = BTreeSet::new();
    let mut faults = Vec::new();
    let generated = super::chosen_seeds().unwrap_or(0..SEEDS).map(|seed| story::Story::of_causes(seed).file);
    for file in generated.chain(super::kept::all("crowded")) {
        let parsed = ScenarioFile::parse(&file).unwrap_or_else(|error| panic!("{error}\n{file}"));
        let mut run = Recording::open(parsed, Vec::new());
        run.run_story(6_000);
        let story = Story::of(&run);
        let mut checked = Checked::default();
        let requests = run.trace().requests();
        for op in requests {
            check_request(&run, &story, op, &mut checked);
            check_layout(&run, &story, op, &mut checked);
        }
        check_space(&run, &story, &mut checked);
        check_meetings(&run, &story, &requests[0].key, &mut checked);
        cases.append(&mut checked.cases);
        faults.extend(checked.faults.first().map(|first| format!("{first}, in:\n{file}")));
    }
    assert!(faults.is_empty(), "{} stories have faults:\n{}", faults.len(), faults.join("\n"));
    let untried: Vec<&str> = CASES.into_iter().filter(|case| !cases.contains(case)).collect();
    // Other seeds may lack a rare case.
    assert!(super::chosen_seeds().is_some() || untried.is_empty(), "no story has these cases: {untried:?}");
}
