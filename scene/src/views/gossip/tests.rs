//! Tests of the Gossip view, which inspect its marks.

use crate::Size;
use crate::draw::mark::{Ink, Mark, Shape};
use crate::facts::swap::Swap;
use crate::story::{Presentation, Story};
use crate::testing::{Run, extent, ms, overlap};
use crate::views::StageView;
use ringside_core::{NodeId, Note, Time};

const ROOMS: [Size; 4] =
    [Size::new(360.0, 330.0), Size::new(390.0, 400.0), Size::new(720.0, 450.0), Size::new(1_040.0, 560.0)];
const C: NodeId = NodeId(2);

fn crash_of_c(nodes: u32) -> Run {
    Run::of_file(&format!(
        "ringside = 2\ncluster = {{ nodes = {nodes}, failure_detector = 'phi 3', anti_entropy = 'off' }}
        step = [{{ at = '3s', crash = 'C' }}, {{ at = '20s', note = true }}]"
    ))
}

/// The picture of an author who names C as the member to follow.
fn marks(run: &Run, now: Time, room: Size) -> Vec<Mark> {
    let about_c = Presentation::default().about(run.recording.setup(), "C").expect("C is a node");
    presented(run, now, room, about_c)
}

fn presented(run: &Run, now: Time, room: Size, presentation: Presentation) -> Vec<Mark> {
    let story = Story::of(&run.recording);
    run.between(run.recording.position_at(now), now, |view| {
        story.show(view, false, |scene| {
            StageView::GOSSIP.draw(&scene.presented(presentation), room).expect("gossip is on").0
        })
    })
}

/// The texts of the picture that the story chooses.
fn texts(run: &Run, now: Time, room: Size) -> Vec<String> {
    let marks = presented(run, now, room, Presentation::default());
    marks.iter().filter_map(extent).map(|(text, _)| text.to_owned()).collect()
}

fn topic() -> Run {
    Run::of_file(ringside_sim::scenario::builtin("gossip").expect("it is built in"))
}

/// The counters on the cards, which are bold, or that on the arrow.
fn counters(marks: &[Mark], is_on_card: bool) -> Vec<u32> {
    let counter = |mark: &Mark| {
        let Shape::Text { text, lettering, .. } = &mark.shape else { return None };
        text.strip_prefix(if is_on_card { "no. " } else { "C: " })
            .filter(|_| lettering.bold == is_on_card)?
            .parse()
            .ok()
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
    let marks = presented(&run, Time::ZERO, ROOMS[2], Presentation::default());
    assert_eq!(marks.iter().filter_map(extent).filter(|(text, _)| *text == "not yet").count(), 5);
}

#[test]
fn two_tables_have_the_counters_before_and_after_their_swap() {
    let run = topic();
    for room in ROOMS {
        let all = texts(&run, ms(2_100), room).join(" ");
        // Each column has its member, its counter before the swap, and its counter now.
        assert!(all.contains("B’s table A 2 2 B 3 3 C 1 2 D 1 2 E 2 2"), "{room:?}: {all}");
        assert!(all.contains("D’s table A 1 2 B 2 3 C 2 2 D 2 2 E 1 2"), "{room:?}: {all}");
    }
}

#[test]
fn the_tables_come_once_and_suspicion_comes_with_the_crash() {
    let run = topic();
    let mut seen = Vec::new();
    for now in (0..6_000).step_by(50).map(ms) {
        let texts = texts(&run, now, ROOMS[2]);
        let has = |words: &str| texts.iter().any(|text| text.contains(words));
        seen.push(["’s table", "C: ", "phi"].map(has));
        assert_eq!(has("phi"), now >= ms(3_000), "at {now}");
    }
    seen.dedup();
    assert_eq!(seen, [[true, false, false], [false, true, false], [false, true, true]]);
    assert_eq!(counters(&marks(&run, ms(2_100), ROOMS[2]), true).len(), 4, "an author has named C");
}

#[test]
fn a_swap_raises_what_its_nodes_learn_and_its_tables_fit_every_room() {
    let mut swaps = 0;
    for (nodes, seed) in (4..=8).flat_map(|nodes| (1..=6).map(move |seed| (nodes, seed))) {
        let names: Vec<String> = (1..=nodes).map(|number| format!("cassandra-prod-{number:02}")).collect();
        let run = Run::of_file(&format!(
            "ringside = 2\nseed = {seed}\ncluster = {{ nodes = {names:?}, anti_entropy = 'off' }}
            step = [{{ at = '4s', crash = 'cassandra-prod-01' }}]"
        ));
        let Some(swap) = Swap::opening(&run.recording) else { continue };
        swaps += 1;
        assert!(nodes <= 7);
        let trace = run.recording.trace();
        for side in [0, 1] {
            let learnt = Note::Learned { advanced: swap.raised(side).collect(), members: Vec::new() };
            assert!(trace.events()[swap.merged_at[side] as usize - 1].notes.contains(&learnt), "{swap:?}");
        }
        for room in ROOMS {
            let marks = presented(&run, trace.time_of(swap.merged_at[1]), room, Presentation::default());
            let texts: Vec<_> = marks.iter().filter_map(extent).collect();
            assert_eq!(texts.iter().filter(|(text, _)| text.ends_with("’s table")).count(), 2);
            for (index, (text, area)) in texts.iter().enumerate() {
                let covered = texts[..index].iter().find(|(_, other)| overlap(area, other));
                let is_inside = area[0] >= 0.0 && area[1] <= room.width && area[3] <= room.height;
                assert!(covered.is_none() && is_inside, "{text}, seed {seed}, {nodes} nodes in {room:?}");
            }
        }
    }
    assert!(swaps >= 10, "{swaps}");
}

#[test]
fn only_a_message_in_flight_has_a_chip() {
    let run = topic();
    let has_chip = |now| {
        let is_on_chip = |mark: &Mark| {
            extent(mark).is_some_and(|(text, _)| text == "C: 2") && mark.fill == Some(Ink::Ground)
        };
        marks(&run, now, ROOMS[2]).iter().any(is_on_chip)
    };
    assert!(has_chip(ms(2_392)) && !has_chip(ms(2_400)));
}

#[test]
fn on_a_phone_the_topic_has_the_gaps_that_its_text_compares() {
    let texts = texts(&topic(), ms(10_400), Size::new(390.0, 405.0));
    assert_eq!(texts.iter().filter(|text| text.starts_with("usual gap")).count(), 4, "{texts:?}");
}
