//! Working on a design challenge.

use crate::common::{caption, open, watch};
use ringside_core::NodeId;
use ringside_player::Session;
use ringside_scene::StageView;
use ringside_sim::Act;
use ringside_sim::challenge::Tunable;

fn verdict(session: &Session) -> (Option<String>, bool) {
    let state = session.challenge().expect("it is a challenge");
    (state.verdict.map(|[lead, _]| lead.to_owned()), state.is_done)
}

#[test]
fn watching_plays_from_the_missed_put_to_the_stale_get() {
    let mut session = open("design-account");
    session.tune(Tunable::Quorum, "strict").expect("it may be tuned");
    assert!(caption(&session).starts_with("Stale read"), "a change shows the failure at once");
    session.watch(2, false);
    let seen = watch(&mut session);
    assert!(seen.iter().any(|seen| seen.caption.contains("put")), "{seen:?}");
    assert!(caption(&session).starts_with("Stale read") && !session.playing());
}

#[test]
fn an_overwritten_item_is_shown_among_the_versions_and_its_loss_is_watched_without_the_gets_before_it() {
    let mut session = open("design-cart");
    session.tune_all("quorum=sloppy r=1 w=1").expect("they may be tuned");
    session.watch(1, false);
    assert_eq!(watch(&mut session).last().map(|seen| seen.view), Some(StageView::VERSIONS));
    session.tune_all("quorum=sloppy").expect("it may be tuned");
    session.watch(2, false);
    let get = session.recording().trace().op_named("bob-looks").expect("it is a step");
    assert!(session.playing() && get.end_by(session.position()).is_some());
}

#[test]
fn it_cannot_be_done_is_right_only_without_a_solution() {
    let mut session = open("design-catalogue");
    session.say_impossible().expect("it is a challenge");
    assert_eq!(verdict(&session), (Some("Not quite: it can be done.".to_owned()), false));
    session.tune(Tunable::R, "1").expect("it may be tuned");
    assert_eq!(verdict(&session), (None, false));
    session.show_solution().expect("it is a challenge");
    assert_eq!(verdict(&session), (Some("All requirements are met.".to_owned()), true));

    let mut session = open("design-partition");
    session.say_impossible().expect("it is a challenge");
    session.tune(Tunable::Quorum, "sloppy").expect("it may be tuned");
    assert_eq!(verdict(&session), (Some("Right: it cannot be done.".to_owned()), true));
}

#[test]
fn moving_a_slider_keeps_one_branch_and_a_manual_run_is_not_lost() {
    let mut session = open("design-account");
    ["2", "3", "2"].into_iter().for_each(|r| session.tune(Tunable::R, r).expect("it may be tuned"));
    assert_eq!(session.branches().len(), 1);
    session.act(Act::Crash(NodeId(4)));
    let (branches, manual) = (session.branches().len(), session.branch().id);
    assert_eq!(session.design(), None, "this run is not the attempt");
    session.tune(Tunable::W, "2").expect("it may be tuned");
    assert_eq!(session.branches().len(), branches + 1);
    session.choose_branch(manual);
    assert_eq!(session.recording().acts().last().map(|placed| &placed.act), Some(&Act::Crash(NodeId(4))));
}
