//! Tests of the Gossip view, which inspect its marks.

use crate::Size;
use crate::draw::mark::{Mark, Shape};
use crate::story::Story;
use crate::testing::{Run, extent, ms, overlap};
use crate::views::StageView;
use ringside_core::{NodeId, Time};

const ROOMS: [Size; 4] =
    [Size::new(360.0, 330.0), Size::new(390.0, 400.0), Size::new(720.0, 450.0), Size::new(1_040.0, 560.0)];
const C: NodeId = NodeId(2);

fn crash_of_c(nodes: u32) -> Run {
    Run::of_file(&format!(
        "ringside = 2\ncluster = {{ nodes = {nodes}, failure_detector = 'phi 3', anti_entropy = 'off' }}
        step = [{{ at = '3s', crash = 'C' }}, {{ at = '20s', note = true }}]"
    ))
}

fn marks(run: &Run, now: Time, room: Size) -> Vec<Mark> {
    let story = Story::of(&run.recording);
    run.between(run.recording.position_at(now), now, |view| {
        story.show(view, false, |scene| StageView::GOSSIP.draw(scene, room).expect("gossip is on").0)
    })
}

/// The counters on the cards, which are bold, or that on the arrow.
fn counters(marks: &[Mark], is_on_card: bool) -> Vec<u32> {
    let counter = |mark: &Mark| {
        let Shape::Text { text, lettering, .. } = &mark.shape else { return None };
        text.strip_prefix("C: ").filter(|_| lettering.bold == is_on_card)?.parse().ok()
    };
    marks.iter().filter_map(counter).collect()
}

#[test]
fn cards_have_the_counters_of_their_nodes_and_an_arrow_has_that_of_its_message() {
    let run = crash_of_c(5);
    let mut rises = 0;
    for position in 1..run.end() {
        let now = run.recording.trace().time_of(position);
        let known = |position| -> Vec<u32> {
            let snapshot = run.recording.snapshot(position);
            let minds = snapshot.nodes.iter().filter(|node| node.id != C).flat_map(|node| &node.mind);
            minds.map(|mind| mind.membership.pulse(C).heartbeat).collect()
        };
        let after = known(run.recording.position_at(now));
        let marks = marks(&run, now, ROOMS[3]);
        assert_eq!(counters(&marks, true), after, "at {now}");
        let is_new = marks.iter().filter_map(extent).any(|(text, _)| text == "new");
        if let Some((_, raised)) =
            known(position - 1).iter().zip(&after).find(|(old, new)| old != new && is_new)
        {
            assert_eq!(counters(&marks, false), [*raised], "at {now}");
            rises += 1;
        }
    }
    assert!(rises >= 8, "{rises}");
}

#[test]
fn nothing_overlaps_and_no_node_or_card_moves() {
    for (nodes, room) in [3, 5, 12].into_iter().flat_map(|nodes| ROOMS.map(|room| (nodes, room))) {
        let run = crash_of_c(nodes);
        let mut first = None;
        for now in (0..20_000).step_by(370).map(ms) {
            let marks = marks(&run, now, room);
            let texts: Vec<_> = marks.iter().filter_map(extent).collect();
            for (index, (text, area)) in texts.iter().enumerate() {
                let covered = texts[..index].iter().find(|(_, other)| overlap(area, other));
                assert_eq!(covered, None, "{text} at {now}, {nodes} nodes in {room:?}");
            }
            let place = |mark: &Mark| {
                let Shape::Text { at, text, lettering } = &mark.shape else { return None };
                (lettering.bold && (lettering.mono || text == "A")).then_some(*at)
            };
            let places: Vec<_> = marks.iter().filter_map(place).collect();
            assert_eq!(first.get_or_insert_with(|| places.clone()), &places, "{nodes} nodes in {room:?}");
        }
    }
}

#[test]
fn five_nodes_have_named_counters_in_every_room() {
    let run = crash_of_c(5);
    for room in ROOMS {
        assert_eq!(counters(&marks(&run, ms(19_000), room), true), [3; 4], "{room:?}");
    }
}

#[test]
fn a_story_of_a_join_opens_on_it() {
    let run = Run::of_file("ringside = 1\nstep = [{ at = '1ms', join = 'F' }]");
    let marks = marks(&run, Time::ZERO, ROOMS[2]);
    assert_eq!(marks.iter().filter_map(extent).filter(|(text, _)| *text == "not yet").count(), 5);
}
