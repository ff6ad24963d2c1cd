//! Tests that each dot is where its message is, at every moment.

use super::*;
use crate::draw::mark::Shape;
use crate::testing::moving;
use crate::testing::{Run, any, builtin, ms, put, setup, walk};
use crate::views::StageView;
use crate::views::common::dial::Dial;
use crate::views::common::layout::Layout;
use crate::{Selection, Size};
use ringside_core::NodeId;
use ringside_core::{Kind, Span, Time};
use ringside_sim::{Act, Setup};

fn micros(micros: u64) -> Time {
    Time::from_micros(micros)
}

#[test]
fn a_message_is_at_its_ends_exactly_when_it_leaves_and_when_it_arrives() {
    let walk = walk();
    let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk"))]);
    let stand = |now| run.between(1, now, |view| under_way(view)[0].1);
    assert_eq!(stand(ms(1)), Stand::Moving(0.0));
    assert_eq!(stand(ms(3)), Stand::Moving(0.5));
    assert_eq!(stand(micros(4_999)), Stand::Moving(3_999.0 / 4_000.0));
    assert_eq!(stand(ms(5)), Stand::Moving(1.0));
    let layout = Layout::new(Size { width: 760.0, height: 560.0 }, 5);
    let course = Course::on(&Dial::even(layout), walk[0], walk[1], Some(walk[0]));
    assert_eq!((course.at(0.0), course.at(1.0)), (course.from, course.to));
    assert!(course.from.distance(layout.node(walk[0])) >= layout.edge(), "it leaves outside of the node");
    assert!((course.to.distance(layout.node(walk[1])) - layout.edge() - 2.0).abs() < 1e-9);
    run.at(0, |view| assert!(under_way(view).is_empty(), "nothing is sent yet"));
    run.at(run.end(), |view| assert!(under_way(view).is_empty(), "everything has arrived"));
}

#[test]
fn held_and_lost_messages_stay_where_they_are() {
    let walk = walk();
    let hold = Run::of(setup(), vec![(0, Act::Hold(any(Kind::Write))), (1, put("w1", walk[0], "milk"))]);
    hold.between(2, ms(30), |view| assert!(under_way(view).iter().all(|(_, stand)| *stand == Stand::Held)));
    let lost = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (2, Act::Crash(walk[1]))]);
    let position = lost.recording.position_at(ms(5));
    let fading = |now| lost.between(position, now, |view| under_way(view)[0].1);
    let Stand::Lost(place, left) = fading(ms(5)) else { panic!("its receiver is down") };
    assert!((place - 0.9).abs() < 1e-9 && (left - 1.0).abs() < 1e-9);
    let Stand::Lost(_, later) = fading(ms(6)) else { panic!("it fades") };
    assert!(later < left);
}

#[test]
fn there_and_back_are_two_lines_and_both_keep_clear_of_the_words() {
    for nodes in 2..=24 {
        let layout = Layout::new(Size { width: 760.0, height: 560.0 }, nodes);
        for other in 1..nodes {
            let (forth, back) = (NodeId(0), NodeId(other));
            let (forth, back) = (
                Course::on(&Dial::even(layout), forth, back, None),
                Course::on(&Dial::even(layout), back, forth, None),
            );
            assert!(forth.at(0.5).distance(back.at(0.5)) > 9.0, "{nodes} nodes, to {other}");
            for course in [forth, back] {
                let nearest = (0..=20).map(|at| course.at(f64::from(at) / 20.0).distance(layout.centre));
                let nearest = nearest.fold(f64::INFINITY, f64::min);
                assert!(nearest > layout.orbit * 0.3, "{nodes} nodes, to {other}: {nearest}");
            }
        }
    }
}

#[test]
fn a_crowd_is_bundled_and_counted() {
    let names = (0..60).map(ringside_sim::names::node_name).collect();
    let setup = Setup { names, ..setup() };
    let via = setup.ring().preference(&crate::testing::key(), 1)[0];
    let acts = (0..150).map(|at| (1, put(&format!("w{at}"), via, "x"))).collect();
    let run = Run::of(setup, acts);
    run.between(150, micros(1_500), |view| {
        let marks = moving(view, StageView::RING, Size { width: 760.0, height: 560.0 });
        let words: Vec<&str> = marks
            .iter()
            .filter_map(
                |mark| if let Shape::Text { text, .. } = &mark.shape { Some(text.as_str()) } else { None },
            )
            .collect();
        assert!(words.contains(&"300 messages in flight,"), "{words:?}");
        assert!(marks.len() < 60, "{} marks", marks.len());
    });
}

/// [`under_way`] finds the same messages as a search through all of them.
#[test]
fn no_message_in_flight_is_overlooked() {
    for name in ["stale-read", "hinted-handoff", "unknown", "both-sides-say-ok", "adding-nodes"] {
        let scenario = ringside_sim::scenario::builtin(name).unwrap();
        let mut recording = ringside_sim::Recording::new(ringside_sim::Scenario::parse(scenario).unwrap());
        recording.run(400);
        let run = Run { recording, selection: Selection::default() };
        for position in 0..=run.end() {
            run.at(position, |view| {
                let all = (0..).map(MessageId).zip(view.trace().messages());
                let slow = all.map(|(id, message)| (id, Stand::of(view, message)));
                let slow: Vec<_> = slow.filter(|(_, stand)| *stand != Stand::Absent).collect();
                assert_eq!(under_way(view), slow, "{name} at {position}");
            });
        }
    }
}

#[test]
fn a_value_shows_on_its_way_whatever_brings_it() {
    // A fallback's hint, a repair after a get, and the range of a node that joins.
    for (name, kind, value) in [
        ("hinted-handoff", Kind::Hint, "milk"),
        ("read-repair", Kind::Repair, "milk"),
        ("a-node-joins", Kind::Transfer, "bread"),
    ] {
        let (_, run) = builtin().find(|(known, _)| *known == name).expect("it is built in");
        let key = ringside_core::Key::new(if name == "a-node-joins" { "list" } else { "cart" });
        let run = Run { selection: Selection { key: Some(key.clone()), ..Selection::default() }, ..run };
        let brought =
            run.recording.trace().messages().iter().filter(|record| record.envelope.message.kind() == kind);
        let brought = brought.filter(|record| delivery::carried(&record.envelope.message, &key).is_some());
        let shown = brought.filter(|record| {
            let travel = record.travel.expect("it goes on its way");
            (1..10).any(|part| {
                let now =
                    travel.from + Span::from_micros(travel.due.since(travel.from).as_micros() * part / 10);
                let marks = run.between(run.recording.position_at(now), now, |view| {
                    moving(view, StageView::RING, Size { width: 960.0, height: 720.0 })
                });
                marks.iter().any(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == value))
            })
        });
        assert!(shown.count() > 0, "{name}");
    }
}
