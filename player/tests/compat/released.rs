//! Methods that an intent has superseded keep their behaviour.

use crate::common::{caption, open, playground};
use ringside_core::{Key, NodeId};
use ringside_player::Session;
use ringside_scene::{Experiment, Movable, Selection};
use ringside_sim::{Act, ConfigChange};

fn undone(mut session: Session) -> Session {
    session.undo();
    session
}

#[test]
fn one_undo_takes_back_each_call() {
    let calls: [fn(&mut Session); 8] = [
        |session| session.act_all(vec![Act::Crash(NodeId(0)), Act::Crash(NodeId(1))], "two crashes"),
        |session| session.set_r_and_w(1, 3),
        |session| session.set_mechanism("R", "1", ConfigChange { r: Some(1), ..ConfigChange::default() }),
        |session| session.watch_experiment(Experiment::Crash, &Key::new("cart"), true).unwrap(),
        |session| session.hash_again(),
        |session| [2, 4].into_iter().for_each(|vnodes| session.repeat_with_vnodes(vnodes)),
        |session| {
            [20, 40].into_iter().for_each(|to| session.repeat_with_moved(&Movable::Node(NodeId(1)), to));
        },
        |session| {
            session.begin_experiment(Experiment::Balance, &Key::new("cart"), true).unwrap();
            [2, 4].into_iter().for_each(|vnodes| session.repeat_with_vnodes(vnodes));
        },
    ];
    let made = |session: &Session| (session.recording().file().clone(), session.recording().acts().len());
    for (index, call) in calls.into_iter().enumerate() {
        let mut session = playground();
        let before = made(&session);
        call(&mut session);
        assert!(made(&session) != before, "call {index} does something");
        assert!(made(&undone(session)) == before, "call {index}");
    }
}

#[test]
fn the_opening_leads_through_any_scenario_with_a_put() {
    let mut session = open("write-path");
    session.begin_opening(false);
    assert!(session.is_touring(), "{}", caption(&session));
}

#[test]
fn the_path_of_the_last_request_outlasts_the_selection_of_another_key() {
    let other = Selection { key: Some(Key::new("dog")), ..Selection::default() };
    let paths =
        playground().scene(&other, |scene| [scene.path().is_some(), scene.path_of_subject().is_some()]);
    assert_eq!(paths, [true, false]);
}

#[test]
fn released_types_keep_their_auto_traits() {
    use ringside_player::{Animation, Session, Tuning};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn unwinds<T: UnwindSafe>() {}
    const fn crosses_threads<T: Send + Sync + UnwindSafe + RefUnwindSafe>() {}
    // The compiler makes the assertions.
    unwinds::<Session>();
    unwinds::<Animation>();
    crosses_threads::<Tuning>();
}
