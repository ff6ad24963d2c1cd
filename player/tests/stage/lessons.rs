//! The pace and the views of lessons.

use crate::common::{FRAME, Visit, look, open};
use ringside_player::{Action, Seek};
use ringside_scene::Selection;
use ringside_sim::scenario::builtins;

#[test]
fn next_reaches_every_stop_within_twenty_seconds() {
    let mut slow = Vec::new();
    for (name, _) in builtins() {
        let mut session = open(name);
        for number in 0..session.lesson().map_or(0, |lesson| lesson.stops.len()) {
            session.send(Seek::NextStop);
            let mut ms = 0;
            while session.frame(FRAME.into()) && ms < 200_000 {
                session.look_ahead(1_000);
                ms += FRAME;
            }
            assert_eq!(session.lesson_step(), number + 1, "{name}");
            slow.extend((ms > 20_000).then_some((name, number, ms)));
            session.send_still(Action::SolveTask(number));
        }
    }
    assert_eq!(slow, []);
}

#[test]
fn each_stop_shows_the_view_of_its_mechanism() {
    let expected = [
        ("anti-entropy", "ring merkle merkle merkle"),
        ("who-says-it-is-down", "ring gossip ring"),
        ("a-node-joins", "rebalancing ring ring rebalancing ring"),
        ("virtual-nodes", "rebalancing rebalancing rebalancing"),
        ("siblings", "versions versions versions ring"),
        ("same-sum", "ring charts charts ring"),
    ];
    for (name, expected) in expected {
        let (mut session, mut views) = (open(name), Vec::new());
        for number in 0..session.lesson().unwrap().stops.len() {
            session.send_still(Seek::NextStop);
            views.push(look(&session, |scene| scene.best_view().name()));
            session.send_still(Action::SolveTask(number));
        }
        assert_eq!(views.join(" "), expected, "{name}");
    }
}

#[test]
fn the_button_of_a_task_says_what_it_does() {
    for (name, number, label) in [
        ("who-says-it-is-down", 2, "Cut the link from A to B"),
        ("late-clock", 3, "Set B’s clock 10 s ahead"),
        ("a-node-joins", 3, "Add F"),
    ] {
        let mut session = open(name);
        session.send(Seek::Stop(number));
        assert_eq!(session.current_step(session.answers()).unwrap().task.unwrap().actions[0].1, label);
    }
}

#[test]
fn the_verdict_on_a_get_waits_for_the_selection_of_its_cause() {
    let mut session = open("puzzle-vanished-eggs");
    session.send(Seek::Stop(1));
    assert!(session.selection(&Selection::default()).quiz);
    session.send_still(Action::SolveTask(1));
    assert!(!session.selection(&Selection::default()).quiz);
}
