//! Where requests, faults and settings take effect.

use crate::common::{Visit, get, put};
use crate::sandbox;
use ringside_core::{NodeId, Time};
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Quorum, Restart, Seek, Session, Setting};
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, ConfigChange, NodeState};

fn outcome(session: &Session, at: usize) -> Option<&'static str> {
    session.recording().trace().ops()[at].end_by(session.position()).map(|end| end.outcome.name())
}

fn step_until_answered(session: &mut Session, op: usize) {
    for _ in 0..100 {
        if outcome(session, op).is_some() {
            return;
        }
        session.send(Seek::Forward(Some(Unit::Event)));
    }
    panic!("operation {op} got no answer in 100 steps");
}

#[test]
fn a_put_happens_where_the_clock_stands_and_a_pause_leaves_it_pending() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    assert_eq!(session.position(), 1);
    assert!(!session.playing());
    assert_eq!(outcome(&session, 0), None, "nobody has answered yet");
    step_until_answered(&mut session, 0);
    assert_eq!(outcome(&session, 0), Some("ok"));
    session.send(Seek::Back(Some(Unit::Event)));
    assert_eq!(outcome(&session, 0), None, "stepping back undoes the answer");
}

#[test]
fn a_crash_shows_at_once_and_a_restart_takes_it_back() {
    let mut session = sandbox();
    session.send_paused(Action::Act(Act::Crash(NodeId(1))));
    assert_eq!(session.snapshot().nodes[1].state, NodeState::Down);
    session.send_paused(Action::Act(Act::Restart(NodeId(1))));
    assert_eq!(session.snapshot().nodes[1].state, NodeState::Up);
}

#[test]
fn a_moment_between_two_events_is_kept() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send(Seek::Time(Time::from_micros(500)));
    assert_eq!((session.time(), session.position()), (Time::from_micros(500), 1));
    session.send_paused(get("cart"));
    let op = &session.recording().trace().ops()[1];
    assert_eq!((op.start, &op.kind), (Time::from_micros(500), &OpKind::Get));
}

#[test]
fn lowering_n_lowers_r_and_w_in_the_same_act_and_says_so() {
    let mut session = sandbox();
    session.send(Action::Set(Setting::Quorum(Quorum::N, 1)));
    let config = session.snapshot().config.clone();
    assert_eq!((config.n, config.r, config.w), (1, 1, 1));
    assert_eq!(session.recording().acts().len(), 1);
    assert!(session.status().contains("R was lowered to 1"), "{}", session.status());
    assert!(session.status().contains("W was lowered to 1"), "{}", session.status());
}

#[test]
fn a_larger_n_waits_for_the_copies_and_says_so() {
    let mut session = sandbox();
    session.send(Action::Set(Setting::Quorum(Quorum::N, 5)));
    assert!(session.status().contains("until then requests use 3"), "{}", session.status());
    let snapshot = session.snapshot();
    assert_eq!((snapshot.config.n, snapshot.replicas()), (5, 3));
    session.send(Action::Set(Setting::Quorum(Quorum::N, 2)));
    assert!(session.status().contains("N is 2 from the next request on"), "{}", session.status());
    assert_eq!(session.snapshot().replicas(), 2);
}

#[test]
fn a_setting_acts_from_the_next_request_on() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    step_until_answered(&mut session, 0);
    session.send(Action::Set(Setting::Quorum(Quorum::W, 3)));
    session.send_paused(put("cart", "eggs"));
    step_until_answered(&mut session, 1);
    let replies = |at: usize| session.recording().trace().ops()[at].end.as_ref().map(|end| end.replies.len());
    assert_eq!((replies(0), replies(1)), (Some(2), Some(3)));
}

#[test]
fn a_setting_that_is_already_so_is_no_act() {
    let mut session = sandbox();
    session.send(Action::Set(Setting::Quorum(Quorum::R, 2)));
    session.send(Action::Restart(Restart::Nodes(5)));
    session.send(Action::Restart(Restart::Tokens(8)));
    assert_eq!((session.recording().acts().len(), session.branches().len()), (0, 1));
}

#[test]
fn r_and_w_are_set_in_one_act_that_names_only_what_changes() {
    let mut session = sandbox();
    session.send(Action::Set(Setting::ReadAndWrite(2, 2)));
    assert_eq!(session.recording().acts().len(), 0, "both are so already");
    session.send(Action::Set(Setting::ReadAndWrite(1, 9)));
    let config = session.snapshot().config.clone();
    assert_eq!((config.n, config.r, config.w), (3, 1, 3));
    assert_eq!(session.status(), "R is 1 from the next get on; W is 3 from the next put on.");
    session.send(Action::Set(Setting::ReadAndWrite(1, 2)));
    assert_eq!(session.status(), "W is 2 from the next put on.");
    assert_eq!(session.recording().acts().len(), 2);
    session.send(Intent::Undo);
    assert_eq!(session.snapshot().config, config);
}

#[test]
fn mechanisms_are_set_as_acts_and_what_goes_with_them_is_said() {
    let mut session = sandbox();
    let off = ConfigChange { hinted_handoff: Some(false), ..ConfigChange::default() };
    session.send(Action::Set(Setting::Named("Hinted handoff".into(), "off".into(), off)));
    let config = session.snapshot().config.clone();
    assert_eq!((config.hinted_handoff, config.quorum), (false, ringside_core::Quorum::Strict));
    assert!(session.status().contains("the quorum is now strict"), "{}", session.status());
    let sloppy = ConfigChange { quorum: Some(ringside_core::Quorum::Sloppy), ..ConfigChange::default() };
    session.send(Action::Set(Setting::Named("Quorum".into(), "sloppy".into(), sloppy.clone())));
    assert!(session.snapshot().config.hinted_handoff);
    assert!(session.status().contains("hinted handoff was switched on, too"), "{}", session.status());
    let acts = session.recording().acts().len();
    session.send(Action::Set(Setting::Named("Quorum".into(), "sloppy".into(), sloppy)));
    assert_eq!(session.recording().acts().len(), acts, "what is so already is no act");
}
