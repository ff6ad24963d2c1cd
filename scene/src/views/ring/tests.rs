//! Tests that the picture of a request holds still while the request plays.

use crate::draw::board::Board;
use crate::draw::mark::{Ink, Mark, Point, Shape};
use crate::story::{Story, Subject};
use crate::testing::{Run, builtin};
use crate::views::StageView;
use crate::{Size, View};
use ringside_core::{Kind, Span};
use ringside_sim::Op;

const LESSONS: [&str; 4] = ["write-path", "read-path", "quorum-overlap", "sloppy-quorum"];
const SIZES: [Size; 2] = [Board::ALL[1].size, Board::ALL[3].size];

fn places(marks: &[Mark], wanted: impl Fn(&str) -> bool) -> Vec<Point> {
    let place = |mark: &Mark| {
        let Shape::Text { at, text, .. } = &mark.shape else { return None };
        wanted(text).then_some(*at)
    };
    marks.iter().filter_map(place).collect()
}

/// The still layer, if the scene is about this request.
fn still(story: &Story, view: &View<'_>, op: &Op, size: Size) -> Option<Vec<Mark>> {
    story.show(view, false, |scene| {
        (scene.beat.subject == Subject::Request(op.request)).then(|| StageView::RING.still(scene, size).marks)
    })
}

fn lessons() -> impl Iterator<Item = (&'static str, Run)> {
    builtin().filter(|(name, _)| LESSONS.contains(name))
}

#[test]
fn a_client_and_its_tally_stay_in_their_places_until_the_answer() {
    for (name, run) in lessons() {
        let story = Story::of(&run.recording);
        for (op, size) in run.recording.trace().requests().iter().flat_map(|op| SIZES.map(|size| (op, size)))
        {
            let end = op.end.as_ref().expect("every request ends").position;
            let frames = (op.start_at..=end)
                .filter_map(|position| run.at(position, |view| still(&story, view, op, size)));
            let mut seen: Vec<[Vec<Point>; 2]> = frames
                .map(|marks| {
                    let is_level = |text: &str| text.starts_with("W = ") || text.starts_with("R = ");
                    [places(&marks, |text| text == op.client), places(&marks, is_level)]
                })
                .collect();
            seen.dedup();
            assert!(
                matches!(&seen[..], [[client, _]] if client.len() == 1),
                "{name}, {}, {size:?}: {seen:?}",
                op.id
            );
        }
    }
}

#[test]
fn a_write_and_a_reply_carry_their_value_all_the_way() {
    for (name, run) in lessons() {
        let story = Story::of(&run.recording);
        let messages = run.recording.trace().messages().iter().filter(|message| {
            matches!(message.envelope.message.kind(), Kind::Write | Kind::ReadReply)
                && message.fate.is_some_and(|fate| fate.lost.is_none())
        });
        for message in messages {
            let travel = message.travel.expect("it has arrived");
            for tenth in 1..10 {
                let now =
                    travel.from + Span::from_micros(travel.due.since(travel.from).as_micros() * tenth / 10);
                let marks = run.between(run.recording.position_at(now), now, |view| {
                    story.show(view, false, |scene| StageView::RING.moving(scene, SIZES[0]).marks)
                });
                let values = places(&marks, |text| ["milk", "eggs", "tea", "jam", "nothing"].contains(&text));
                assert!(!values.is_empty(), "{name}: {:?} at {now}", message.envelope);
            }
        }
    }
}

#[test]
fn a_partition_is_named_and_one_side_is_tinted() {
    let (_, run) = builtin().find(|(name, _)| *name == "both-sides-say-ok").expect("it is built in");
    let story = Story::of(&run.recording);
    for position in [0, run.recording.trace().op_named("r1").expect("it has a get").start_at] {
        run.at(position, |view| {
            let marks = story.show(view, false, |scene| StageView::RING.marks(scene, SIZES[0]));
            let tints =
                marks.iter().filter(|mark| mark.fill == Some(Ink::Text) && mark.opacity < 0.1).count();
            let expected = usize::from(view.snapshot.is_split());
            assert_eq!(
                [tints, places(&marks, |text| text == "partition").len()],
                [expected; 2],
                "at {position}"
            );
        });
    }
}
