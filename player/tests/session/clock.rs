//! Playing and stepping, up to the end of a run and past it.

use crate::common::{Visit, put, workbench};
use crate::{sandbox, still};
use ringside_core::{NodeId, Span};
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Seek, Session};
use ringside_sim::{Act, Setup};

#[test]
fn playing_reaches_the_same_place_as_stepping() {
    let mut session = still();
    session.send_paused(put("cart", "milk"));
    session.send(Seek::Play);
    for _ in 0..10_000 {
        session.frame(16.0);
        if !session.playing() {
            break;
        }
    }
    assert!(!session.playing(), "it ends by itself");
    assert_eq!(session.position(), session.recording().len());
    assert!(session.status().starts_with("The run is over"), "{}", session.status());
    session.send(Seek::Play);
    assert!(!session.playing(), "at the end there is nothing to play");
    assert!(session.status().starts_with("This is the end"), "{}", session.status());
}

/// A run that is over, in which nodes still gossip.
fn gossiping() -> Session {
    let config = ringside_core::Config { gossip: Some(Span::from_millis(100)), ..Setup::bare().config };
    let mut session = workbench(Session::open(Setup { config, ..Setup::bare() }.into(), Vec::new()));
    session.send_paused(put("cart", "milk"));
    session.send(Seek::TowardsEnd);
    assert!(session.at_end());
    session
}

#[test]
fn past_the_end_nodes_go_on_for_as_long_as_the_clock_runs() {
    let mut session = gossiping();
    let (end, digest) = (session.recording().len(), session.recording().digest());
    session.send(Seek::Play);
    assert!(session.status().starts_with("Playing past the end"), "{}", session.status());
    assert!(
        session.status().contains("gossip") && !session.status().contains("compare"),
        "anti-entropy is off"
    );
    for _ in 0..10_000 {
        session.run_on(4);
        session.frame(16.0);
    }
    assert!(session.playing() && session.position() > end + 20, "it goes on: {}", session.position());
    assert_eq!(session.recording().digest_at(end), digest, "what was before is as it was");
    // An action past the end can be shared in a link, and undone.
    session.send(Seek::Pause);
    session.send_paused(Action::Act(Act::Crash(NodeId(1))));
    let recording = session.recording();
    let mut opened = Session::open(recording.scenario().clone().into(), recording.acts().to_vec());
    opened.send(Seek::Position(session.position()));
    while opened.head_on() {
        opened.look_ahead(1_000);
    }
    assert_eq!((opened.position(), opened.time()), (session.position(), session.time()));
    session.send(Intent::Undo);
    assert!(session.position() > end);
}

#[test]
fn a_step_and_a_way_past_the_end_go_as_far_as_they_say() {
    let mut session = gossiping();
    let end = session.time();
    session.send(Seek::Forward(Some(Unit::Round)));
    let at = session.position();
    let woke = |at: u64| &session.recording().trace().event(at).unwrap().what;
    assert!(matches!(woke(at), ringside_sim::What::Woke(_, ringside_core::Wake::Gossip)));
    session.send(Seek::Back(Some(Unit::Round)));
    assert!(session.time() <= end, "there was none before: {}", session.time());
    let far = end + Span::from_micros(2_000_100);
    session.send(Seek::Time(far));
    assert_eq!((session.time(), session.status()), (far, ""));
    session.send(Seek::Forward(Some(Unit::Request)));
    assert!(session.status().starts_with("No request follows"), "{}", session.status());
    session.send(Seek::Position(session.recording().len() + 50));
    assert_eq!(session.position(), session.recording().len(), "{}", session.status());
}

#[test]
fn steps_by_message_and_by_request_end_where_they_say() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send(Seek::Forward(Some(Unit::Message)));
    let at = session.position();
    let trace = session.recording().trace();
    assert!(trace.messages().iter().any(|message| message.fate.is_some_and(|fate| fate.position == at)));
    session.send(Seek::Start);
    session.send(Seek::Forward(Some(Unit::Request)));
    let ended = session.recording().trace().ops()[0].end.as_ref().map(|end| end.position);
    assert_eq!(Some(session.position()), ended);
    session.send(Seek::Forward(Some(Unit::Request)));
    assert!(session.status().starts_with("No request follows"), "{}", session.status());
    session.send(Seek::Back(Some(Unit::Request)));
    assert_eq!(Some(session.position()), ended);
}

#[test]
fn both_ends_are_said_and_never_passed() {
    let mut session = still();
    session.send(Seek::Back(Some(Unit::Event)));
    assert!(session.status().starts_with("This is the beginning"), "{}", session.status());
    session.send(Seek::Forward(Some(Unit::Event)));
    assert!(session.status().starts_with("This is the end"), "{}", session.status());
}
