//! Which stories follow a fault, and the proposals of released programs.

use crate::common::{FRAME, cart, jump, playground};
use ringside_core::Quorum::{Sloppy, Strict};
use ringside_core::{Config, NodeId};
use ringside_player::{Asked, Quorum, Session};
use ringside_scene::Experiment::{self, AddNode, Crash, Heal, Put, Race, ReadRepair, Repair, Restart, Split};
use ringside_sim::{Act, ConfigChange, OpOutcome, OperationKind};

fn after(experiments: &[Experiment]) -> Session {
    let mut session = playground();
    experiments.iter().for_each(|experiment| jump(&mut session, *experiment));
    session
}

fn origin(session: &Session) -> u64 {
    session.last_step().expect("the playground has a step")
}

fn takes_proposals(session: &Session) -> bool {
    session.takes_proposals(origin(session))
}

fn propose(session: &mut Session, change: &ConfigChange) {
    assert!(takes_proposals(session));
    session.propose(origin(session), change);
}

fn counting(quorum: ringside_core::Quorum) -> ConfigChange {
    ConfigChange { quorum: Some(quorum), ..ConfigChange::default() }
}

fn said(session: &Session) -> String {
    session.pair(|pair| pair.caption(pair.best_view()).whole()).expect("it compares")
}

/// All that a proposal must leave as it was.
#[derive(Debug, PartialEq)]
struct State {
    position: u64,
    actions: usize,
    config: Config,
    compares: bool,
}

fn state(session: &Session) -> State {
    State {
        position: session.position(),
        actions: session.recording().acts().len(),
        config: session.tuned_config(),
        compares: session.comparison().is_some(),
    }
}

#[test]
fn a_story_follows_a_fault_that_lasts_or_that_its_requests_ran_under() {
    for story in [&[Split][..], &[Crash], &[Split, Heal], &[Crash, Restart], &[Split, Put], &[Crash, Race]] {
        assert!(takes_proposals(&after(story)), "{story:?}");
    }
    for story in [&[][..], &[Race], &[ReadRepair], &[Repair], &[Split, Heal, Put], &[Crash, Restart, AddNode]]
    {
        assert!(!takes_proposals(&after(story)), "{story:?}");
    }
}

#[test]
fn a_fault_counts_once_it_has_begun_and_its_story_has_a_request() {
    let mut session = playground();
    let before = session.position();
    session.play_out(true, |session| session.act(Act::Crash(NodeId(2))));
    assert!(!takes_proposals(&session), "both sides would be the same");
    jump(&mut session, Put);
    assert!(takes_proposals(&session));
    session.go_to(before);
    assert!(!takes_proposals(&session));
}

#[test]
fn a_fault_that_came_and_went_between_requests_does_not_count() {
    let mut session = after(&[Put]);
    for act in [Act::Crash(NodeId(2)), Act::Restart(NodeId(2))] {
        session.play_out(true, |session| session.act(act));
    }
    jump(&mut session, Put);
    assert!(!takes_proposals(&session));
}

#[test]
fn a_strict_quorum_after_a_split_opens_at_the_answer_that_differs_and_closing_takes_it_back() {
    let mut session = after(&[Split]);
    let before = state(&session);
    propose(&mut session, &counting(Strict));
    assert_eq!(
        said(&session),
        "CAP: the same partition, two choices. With a sloppy quorum, the put succeeds; with a strict quorum, it times out."
    );
    assert_eq!(session.tuned_config().quorum, Strict);
    assert_eq!(session.proposal().as_deref(), Some("a strict quorum"));
    session.end_comparison();
    assert_eq!(state(&session), before);
}

#[test]
fn further_changes_update_the_comparison_and_moving_back_closes_it() {
    let mut session = after(&[Split]);
    let before = state(&session);
    propose(&mut session, &Quorum::W.alone(3));
    let first = session.comparison_revision();
    propose(&mut session, &Quorum::R.alone(1));
    assert_eq!(session.proposal().as_deref(), Some("R = 1 and W = 3"));
    assert_ne!(session.comparison_revision(), first, "the picture is painted again");
    propose(&mut session, &Quorum::W.alone(2));
    assert_eq!(session.proposal().as_deref(), Some("R = 1"));
    propose(&mut session, &Quorum::R.alone(2));
    assert_eq!(state(&session), before);

    propose(&mut session, &Quorum::N.alone(1));
    assert_eq!(session.proposal().as_deref(), Some("N = 1, R = 1 and W = 1"));
    propose(&mut session, &Quorum::N.alone(3));
    assert_eq!(state(&session), before, "R and W come back with N");
}

#[test]
fn kept_settings_apply_to_the_next_request_and_are_undone_together() {
    let mut session = after(&[Split]);
    let before = state(&session);
    propose(&mut session, &counting(Strict));
    // The workbench changes the right side without proposing.
    session.set_quorum(Quorum::W, 1);
    session.keep_proposal();
    let config = Config { quorum: Strict, w: 1, ..before.config.clone() };
    let kept = State { position: before.position + 1, actions: before.actions + 1, config, compares: false };
    assert_eq!(state(&session), kept);
    session.undo();
    assert_eq!(state(&session), before);

    propose(&mut session, &counting(Strict));
    session.keep_proposal();
    let get = Asked::new(cart(), Some(NodeId(0)), OperationKind::Get);
    session.play_out(true, |session| session.ask_as(None, get));
    let end = session.recording().trace().ops.last().and_then(|get| get.end.as_ref()).expect("it has ended");
    assert_ne!(end.outcome, OpOutcome::Ok);
}

#[test]
fn going_back_to_the_settings_of_the_story_needs_no_comparison() {
    let mut session = after(&[Split]);
    propose(&mut session, &counting(Strict));
    session.keep_proposal();
    propose(&mut session, &counting(Sloppy));
    assert!(session.comparison().is_none());
    assert_eq!(session.snapshot().config.quorum, Sloppy);
}

#[test]
fn a_change_while_the_experiment_plays_is_about_its_whole_story() {
    let mut session = playground();
    session.experiment(Split, &cart(), false).unwrap();
    assert!(session.frame(FRAME.into()));
    propose(&mut session, &counting(Strict));
    assert!(!session.playing() && said(&session).starts_with("CAP"), "{}", said(&session));
    session.end_comparison();
    assert_eq!(state(&session), state(&after(&[Split])));
}

#[test]
fn a_comparison_that_was_asked_for_has_nothing_to_keep() {
    let mut session = after(&[Split]);
    session.compare(origin(&session), None).unwrap();
    let before = state(&session);
    assert!(!takes_proposals(&session) && session.proposal().is_none());
    session.keep_proposal();
    assert_eq!(state(&session), before);
}
