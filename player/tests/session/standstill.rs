//! Runs that never end because something waits for a visitor. They are not simulated to the latest possible moment.

use crate::common::{Visit, put};
use crate::sandbox;
use ringside_core::{Kind, NodeId};
use ringside_player::{Action, Seek, Session};
use ringside_sim::{Act, Matcher, Standstill};

/// A run of more events than this has simulated hours of gossip.
const FEW: u64 = 3_000;

fn run_on(session: &mut Session) {
    for _ in 0..1_000 {
        session.run_on(100);
    }
}

#[test]
fn held_messages_wait_for_their_release() {
    let mut session = sandbox();
    session.send_paused(Action::Act(Act::Hold(Matcher { kind: Some(Kind::Write), ..Matcher::default() })));
    session.send_paused(put("cart", "milk"));
    run_on(&mut session);
    session.send(Seek::TowardsEnd);
    assert!(session.recording().len() < FEW, "{} events", session.recording().len());
    assert_eq!(session.recording().standstill(), Some(Standstill::Held));
    assert!(session.status().contains("release them"), "{}", session.status());
}

#[test]
fn a_change_of_the_members_waits_for_a_node_that_is_down() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send_paused(Action::Act(Act::Crash(NodeId(2))));
    session.send_paused(Action::Act(Act::Leave(NodeId(1))));
    run_on(&mut session);
    session.send(Seek::TowardsEnd);
    assert!(session.recording().len() < FEW, "{} events", session.recording().len());
    assert_eq!(session.recording().standstill(), Some(Standstill::Down));
    assert!(session.status().starts_with("The departure of B waits for C, which"), "{}", session.status());

    session.send_paused(Action::Act(Act::Restart(NodeId(2))));
    run_on(&mut session);
    session.send(Seek::TowardsEnd);
    assert!(session.at_end(), "{}", session.status());
    let members = session.snapshot().plan.members().to_vec();
    assert!(!members.contains(&NodeId(1)) && members.len() == 4, "{members:?}");
}

#[test]
fn playback_ends_with_the_story_and_goes_on_only_when_asked() {
    let mut session = sandbox();
    session.send_paused(Action::Act(Act::Hold(Matcher { kind: Some(Kind::Write), ..Matcher::default() })));
    session.send_paused(put("cart", "milk"));
    session.send(Seek::Play);
    let frames = (0..2_000).take_while(|_| session.look_ahead(100) | session.frame(100.0)).count();
    assert!(frames < 2_000 && session.at_end(), "{} at {}", session.status(), session.time());
    assert!(session.status().contains("release them"), "{}", session.status());
    let end = session.position();
    session.send(Seek::Play);
    assert!((0..2_000).all(|_| session.frame(100.0)) && session.position() > end);
}
