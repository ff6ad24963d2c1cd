//! Branches, Undo and Start over.

use crate::common::{Visit, put};
use crate::sandbox;
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Seek, Session};

#[test]
fn an_act_in_the_past_opens_a_branch_and_keeps_the_old_future() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    let (first, len) = (session.branch().id, session.recording().len());
    session.send(Seek::TowardsEnd);
    session.send(Seek::Position(2));
    session.send_paused(put("cart", "eggs"));
    assert_eq!(session.branches().len(), 2);
    assert_eq!(session.position(), 3);
    assert_eq!(session.recording().trace().ops().len(), 2);

    session.send(Action::ChooseBranch(first));
    assert_eq!(session.recording().len(), len, "the old future is as it was");
    assert_eq!(session.recording().trace().ops().len(), 1);
    assert_eq!(session.position(), 2, "and stands where it was left");
}

#[test]
fn an_act_at_the_end_opens_no_branch() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send(Seek::TowardsEnd);
    session.send_paused(put("cart", "eggs"));
    assert_eq!(session.branches().len(), 1);
}

#[test]
fn undo_takes_back_a_branch_and_then_the_act_before_it() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send(Seek::Forward(Some(Unit::Event)));
    session.send_paused(put("cart", "eggs"));
    assert_eq!(session.branches().len(), 2);
    session.send(Intent::Undo);
    assert_eq!(session.branches().len(), 1);
    assert_eq!((session.position(), session.recording().trace().ops().len()), (2, 1));
    session.send(Intent::Undo);
    assert_eq!((session.position(), session.recording().trace().ops().len()), (0, 0));
    let refusal = session.handle(Intent::Undo).unwrap_err();
    assert!(refusal.reason().starts_with("Nothing to undo"), "{refusal}");
}

#[test]
fn start_over_goes_back_to_what_was_opened() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send(Action::StartOver);
    assert_eq!((session.position(), session.recording().acts().len()), (0, 0));
    assert_eq!(session.branches().len(), 2, "the run that was changed by hand is kept");
    session.send(Action::StartOver);
    assert_eq!(session.branches().len(), 2, "an untouched run is not kept twice");
}

#[test]
fn what_a_link_carries_opens_as_it_was_left() {
    let mut session = sandbox();
    for value in ["milk", "tea"] {
        session.send_paused(put("cart", value));
    }
    session.send(Seek::Position(session.recording().len() / 2));
    let (scenario, acts) = (session.recording().scenario().clone(), session.recording().acts().to_vec());
    let mut opened = Session::open(scenario.into(), acts);
    opened.send(Seek::Position(session.position()));
    assert_eq!(opened.recording().digest(), session.recording().digest());
    assert_eq!((opened.position(), opened.time()), (session.position(), session.time()));
    opened.send(Seek::Position(u64::MAX));
    assert!(opened.at_end(), "past the end is the end");
    opened.send(Intent::Undo);
    assert_eq!(opened.recording().acts().len(), 1, "what a link carries can be taken back");
    opened.send(Action::StartOver);
    assert!(opened.recording().acts().is_empty(), "and left out");
}

fn asked() -> Session {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session
}

#[test]
fn a_copy_is_another_run_with_the_same_future_and_knows_where_it_forked() {
    let mut session = asked();
    let (first, digest) = (session.branch().id, session.recording().digest());
    let position = session.position();
    session.send(Action::CopyBranch);
    assert_ne!(session.branch().id, first);
    let fork = session.branch().fork().expect("it was forked");
    assert_eq!((fork.from, fork.position), (first, position));
    assert_eq!((session.recording().digest(), session.position()), (digest, position));
    session.send(Intent::Undo);
    assert_eq!((session.branch().id, session.branches().len()), (first, 1));
}

#[test]
fn runs_are_renamed_and_removed_and_the_last_one_stays() {
    let mut session = asked();
    let first = session.branch().id;
    session.send(Action::CopyBranch);
    let copy = session.branch().id;
    session.send(Action::RenameBranch(copy, "  what if?\n ".into()));
    assert_eq!(session.branch().name, "what if?");
    session.send(Action::RenameBranch(copy, "   ".into()));
    assert_eq!(session.branch().name, "what if?");
    assert!(session.status().contains("needs a name"));
    session.send(Action::RenameBranch(copy, "é".repeat(200)));
    assert_eq!(session.branch().name.chars().count(), 60);
    session.send(Action::RemoveBranch(copy));
    assert_eq!(session.branch().id, first, "the run that it left is on the page");
    session.send(Action::RemoveBranch(first));
    assert_eq!(session.branches().len(), 1);
    session.send(Action::CopyBranch);
    session.send(Action::RemoveBranch(first));
    assert_eq!(session.branches().len(), 1, "another one than that on the page");
    session.send(Intent::Undo);
    assert_eq!(session.branches().len(), 2, "the removal is taken back");
    assert_eq!(session.recording().trace().ops().len(), 1);
}
