//! What a deprecated method does differently from its intent.

use crate::common::{Visit, caption, cart, open, playground, put, watch};
use ringside_core::{NodeId, Value};
use ringside_player::{Action, Asked, Seek, Session};
use ringside_scene::Experiment;
use ringside_sim::{Act, Deed, MessageId, OperationKind, Scenario};

fn sandbox() -> Session {
    Session::new(Scenario::default())
}

fn ask(session: &mut Session, value: &str) {
    let kind = OperationKind::Put { value: Value::new(value), context: Asked::CONTEXT };
    session.ask_as(None, Asked::new(cart(), None, kind));
}

/// The position at which the last request is answered.
fn answer(session: &Session) -> u64 {
    session.recording().trace().ops.last().and_then(|op| op.end.as_ref()).expect("it has ended").position
}

#[test]
fn a_request_leaves_the_clock_paused_at_its_beginning() {
    let mut session = sandbox();
    ask(&mut session, "milk");
    assert_eq!((session.position(), session.playing()), (1, false));
    assert!(answer(&session) > 1);
}

#[test]
fn by_hand_plays_to_the_answer_and_play_out_to_the_end_of_the_request() {
    for still in [false, true] {
        let [mut answered, mut finished] = [sandbox(), sandbox()];
        answered.by_hand(still, |session| ask(session, "milk"));
        finished.play_out(still, |session| ask(session, "milk"));
        assert_eq!([answered.playing(), finished.playing()], [!still; 2]);
        watch(&mut answered);
        watch(&mut finished);
        assert_eq!(answered.position(), answer(&answered));
        assert!(finished.position() > answer(&finished), "the third replica has yet to ack");
    }
}

#[test]
fn finish_jumps_to_the_outcome_and_ends_a_comparison_and_the_opening() {
    let mut session = sandbox();
    session.by_hand(false, |session| ask(session, "milk"));
    session.finish();
    assert_eq!((session.position(), session.playing()), (answer(&session), false));
    session.send(Action::Compare(None));
    session.finish();
    assert!(session.comparison().is_none());

    let mut session = open(ringside_sim::scenario::PLAYGROUND);
    session.begin_opening(false);
    session.finish();
    assert_eq!((session.position(), session.is_touring()), (playground().position(), false));
}

#[test]
fn an_action_keeps_no_history_and_undo_clears_it() {
    let noted = |session: &Session| session.past(usize::MAX).actions.len();
    let mut session = sandbox();
    session.send_still(put("cart", "milk"));
    session.act(Act::Crash(NodeId(1)));
    assert_eq!((session.recording().acts().len(), noted(&session)), (2, 1));
    session.undo();
    assert_eq!((session.recording().acts().len(), noted(&session)), (1, 0));
    session.undo();
    session.undo();
    assert!(session.status().starts_with("Nothing to undo"), "{}", session.status());
}

#[test]
fn undo_names_the_branch_of_several_actions() {
    let mut session = sandbox();
    session.act_all(vec![Act::Crash(NodeId(0)), Act::Crash(NodeId(1))], "two crashes");
    session.undo();
    assert_eq!(session.status(), "Undone: 0 ms: two crashes.");
}

#[test]
fn what_follows_a_branch_is_not_lost_when_its_parent_is_undone_first() {
    let mut session = sandbox();
    ask(&mut session, "milk");
    ask(&mut session, "eggs");
    let second = session.branch().id;
    session.choose_branch(0);
    session.undo();
    assert_eq!(session.recording().acts().len(), 0);
    session.choose_branch(second);
    assert_eq!(session.recording().acts().len(), 2);
    session.undo();
    assert!(session.position() <= session.recording().len());
}

#[test]
fn undo_in_a_copy_whose_original_is_gone_takes_back_the_last_action() {
    let mut session = sandbox();
    ask(&mut session, "milk");
    let first = session.branch().id;
    session.copy_branch();
    session.remove_branch(first);
    session.undo();
    assert_eq!(session.branches().len(), 1);
    assert!(session.recording().trace().ops.is_empty());
}

#[test]
fn an_impossible_action_is_reported_in_the_status_or_as_a_text() {
    let mut session = sandbox();
    ask(&mut session, "milk");
    session.go_to_end();
    session.deed(MessageId(0), Deed::Drop);
    assert!(session.status().contains("is not in flight here"), "{}", session.status());
    assert_eq!(session.welcome("A", None), Err("there is a node A already".to_owned()));
    assert_eq!(session.recording().acts().len(), 1);
}

#[test]
fn an_experiment_ends_no_earlier_fault() {
    let mut session = playground();
    for experiment in [Experiment::Split, Experiment::Crash] {
        session.experiment(experiment, &cart(), true).unwrap();
    }
    assert!(session.snapshot().is_split() && session.prelude().is_none());
}

#[test]
fn run_to_end_simulates_and_leaves_the_clock() {
    let text = "ringside = 1\nstep = [{ at = '1ms', put = { key = 'k', value = 'v' } }]";
    let mut session = Session::scripted(Scenario::parse(text).unwrap(), Vec::new());
    assert!(!session.is_complete());
    session.run_to_end();
    assert_eq!((session.is_complete(), session.position()), (true, 0));
}

#[test]
fn the_last_step_plays_until_its_request_has_finished() {
    for still in [false, true] {
        let mut session = Session::open(playground().opened_file().clone(), Vec::new());
        session.play_last_step(still);
        assert_eq!(session.playing(), !still);
        watch(&mut session);
        assert_eq!(
            (session.position(), caption(&session)),
            (playground().position(), caption(&playground()))
        );
    }
}

#[test]
fn a_comparison_opens_with_the_suggested_change() {
    let mut session = open("write-path");
    session.send(Seek::End);
    session.suggest(Some("n=4".to_owned()));
    session.send(Action::Compare(None));
    assert_eq!(session.bookmark().versus.as_deref(), Some("n=4"));
}
