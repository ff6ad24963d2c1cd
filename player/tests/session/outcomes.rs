//! Manual actions in the workbench, played to their outcome.

use crate::common::{Visit, put};
use crate::sandbox;
use ringside_core::{Key, Kind, NodeId, Span};
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Seek, Session};
use ringside_sim::{Act, Matcher, Ratio, Workload, WorkloadRole};

/// Plays until the clock stops by itself; returns how many milliseconds that took.
fn watch(session: &mut Session) -> f64 {
    let mut took = 0.0;
    while session.playing() {
        session.look_ahead(100);
        session.frame(16.0);
        took += 16.0;
        assert!(took < 100_000.0, "it plays on: {}", session.status());
    }
    took
}

/// The position at which a request ended.
fn end(session: &Session, op: usize) -> Option<u64> {
    session.recording().trace().ops()[op].end.as_ref().map(|end| end.position)
}

#[test]
fn a_put_plays_until_its_client_is_told_and_pauses_there() {
    let mut session = sandbox();
    session.send(put("cart", "milk"));
    assert_eq!((session.position(), session.playing()), (1, true));
    assert_eq!(session.status(), "Playing until the client has its answer.");
    assert!(watch(&mut session) > 500.0, "it is to be seen");
    assert_eq!(Some(session.position()), end(&session, 0));
    assert!(session.status().starts_with("op1 put cart: ok after "), "{}", session.status());
    let mut still = sandbox();
    still.send_still(put("cart", "milk"));
    let seen = |session: &Session| (session.position(), session.time(), session.status().to_owned());
    assert_eq!((seen(&still), still.playing()), (seen(&session), false), "in one step");
}

#[test]
fn another_press_finishes_the_way_and_a_pause_stops_on_it() {
    let mut session = sandbox();
    session.send(put("cart", "milk"));
    session.send(put("cart", "eggs"));
    let told = end(&session, 0).expect("it has ended");
    assert_eq!((session.position(), session.recording().acts()[1].after), (told + 1, told));
    session.send(Seek::Back(Some(Unit::Event)));
    assert_eq!(Some(session.position() + 1), end(&session, 1));
    session.send(Intent::Undo);
    session.send(put("cart", "tea"));
    session.frame(16.0);
    session.send(Seek::Pause);
    assert!(Some(session.position()) < end(&session, 1) && !session.playing());
    session.send(Seek::Play);
    watch(&mut session);
    assert!(session.at_end(), "Play plays on, past the outcome");
}

#[test]
fn who_is_playing_already_goes_on_playing() {
    let mut session = sandbox();
    session.send_still(put("cart", "milk"));
    session.send(Seek::Play);
    session.send_still(put("cart", "eggs"));
    assert!(session.playing());
    watch(&mut session);
    assert!(session.at_end() && Some(session.position()) > end(&session, 1));
}

#[test]
fn a_release_plays_until_what_was_held_has_arrived_or_shows_at_once() {
    let mut session = sandbox();
    let writes = Matcher { kind: Some(Kind::Write), ..Matcher::default() };
    session.send(Action::Act(Act::Hold(writes)));
    assert!(!session.playing(), "a hold shows at once");
    session.send_still(put("cart", "milk"));
    let held: Vec<usize> = {
        let messages = session.recording().trace().messages();
        (0..messages.len()).filter(|at| messages[*at].travel.is_none()).collect()
    };
    assert!(!held.is_empty());
    session.send(Action::Act(Act::Release(writes)));
    assert!(session.playing());
    watch(&mut session);
    let arrived =
        held.iter().map(|at| session.recording().trace().messages()[*at].fate.map(|fate| fate.position));
    assert_eq!(Some(session.position()), arrived.max().flatten());
    let here = session.position();
    for act in [Act::Release(writes), Act::Crash(NodeId(1)), Act::Restart(NodeId(1)), Act::Heal] {
        session.send(Action::Act(act));
        assert!(!session.playing());
    }
    assert_eq!(session.position(), here + 4);
}

#[test]
fn a_workload_plays_to_its_end_in_bounded_time_and_what_is_done_meanwhile_happens_in_its_midst() {
    let mut session = sandbox();
    let reads = Ratio { numerator: 1, denominator: 2 };
    let load = Workload {
        clients: 3,
        rate: 20,
        keys: 5,
        zipf: None,
        reads,
        lasts: Span::from_secs(10),
        role: WorkloadRole::Plain,
    };
    session.send(Action::Act(Act::Workload(load)));
    for _ in 0..100 {
        session.frame(16.0);
    }
    let here = session.position();
    session.send(Action::Act(Act::Crash(NodeId(1))));
    assert_eq!((session.position(), session.playing()), (here + 1, true));
    assert!(watch(&mut session) < 25_000.0);
    let caption = session.scene(&Default::default(), |scene| scene.caption().whole());
    assert!(caption.starts_with("The workload has ended. 200 requests: "), "{caption}");
    let ended = session.recording().trace().ops().iter().filter(|op| op.end_by(session.position()).is_some());
    assert_eq!(ended.count(), 200);
}

#[test]
fn a_restart_and_a_heal_play_until_the_node_has_caught_up() {
    let cart = Key::new("cart");
    let away = sandbox().recording().ring().preference(&cart, 3)[2];
    let has_it = |session: &Session| session.snapshot().nodes[away.index()].store.get(&cart).is_some();
    for (leave, back) in
        [(Act::Crash(away), Act::Restart(away)), (Act::Partition(vec![vec![away]]), Act::Heal)]
    {
        let returned = || {
            let mut session = sandbox();
            session.send_still(Action::Act(leave.clone()));
            session.send_still(put("cart", "milk"));
            session.send(Seek::Time(session.time() + Span::from_millis(200)));
            session.send(Action::Act(back.clone()));
            session
        };
        let mut session = returned();
        assert_eq!((session.playing(), session.status()), (true, "C came back stale on 1 key."));
        assert!(watch(&mut session) < 25_000.0);
        assert!(
            has_it(&session) && session.status().starts_with("Catching up took "),
            "{}",
            session.status()
        );
        session.send(Seek::Position(session.position() - 1));
        assert!(!has_it(&session), "it pauses at the very event");

        let mut session = returned();
        session.send(Action::Act(Act::Note));
        assert!(!session.playing() && !has_it(&session), "the next act finds the node behind");
    }
}
