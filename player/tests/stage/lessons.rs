//! The pace and the views of lessons.

use crate::common::{FRAME, Visit, look, open};
use ringside_player::{Action, Seek};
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
