//! Intents that no control of the page sends, but a program may. They change nothing, and a refusal has the true reason.

use crate::rules::Whole;
use crate::{built_in, open, short_playground};
use ringside_core::{Key, NodeId};
use ringside_player::{Action, Intent, Past, RingChange, Seek, Session};
use ringside_scene::Movable;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::Tune;

#[track_caller]
fn refusal(session: &mut Session, intent: impl Into<Intent>) -> String {
    let before = Whole::of(session);
    let refusal = session.handle(intent).expect_err("it is refused");
    assert_eq!(Whole::of(session), before);
    refusal.to_string()
}

#[test]
fn an_answer_is_one_of_the_choices() {
    let mut session = open(&built_in("hash-ring"), Past::default());
    session.handle(Seek::Stop(0)).unwrap();
    for choice in [0, 9] {
        let said = refusal(&mut session, Intent::Answer(choice));
        assert!(said.starts_with("This question has the choices 1 to "), "{said}");
    }
    assert_eq!(session.answers().answer(0), None);
}

#[test]
fn a_node_that_the_cluster_lacks_is_no_answer_to_a_task() {
    let mut session = open(&built_in("hash-ring"), Past::default());
    for intent in [Seek::Stop(1).into(), Intent::Touch(Some(NodeId(40)))] {
        session.handle(intent).unwrap();
    }
    assert_eq!(session.answers().all().count(), 0);
    session.handle(Intent::Touch(Some(NodeId(0)))).unwrap();
    assert_eq!(session.answers().all().count(), 1);
}

#[test]
fn a_move_that_the_ring_refuses_has_its_own_reason() {
    let mut session = open(&short_playground(), Past::default());
    let taken = session.recording().file().ring_options().tokens().find(|(name, _)| *name == "B").unwrap().1;
    for (what, position, reason) in [
        (Movable::Node(NodeId(0)), taken, "Another node has its token there."),
        (Movable::Key(Key::new("cart")), 100, "Position 100 is outside the ring"),
        (Movable::Node(NodeId(40)), 1, "Only a key or a node of this cluster can move."),
    ] {
        let said = refusal(&mut session, Action::Ring(RingChange::Move(what, position)));
        assert!(said.starts_with(reason), "{said}");
    }
}

#[test]
fn settings_that_do_not_work_begin_no_challenge() {
    let mut embed = Session::open_scripted(built_in("design-account").link.file, Vec::new());
    refusal(&mut embed, Action::TuneAll("r=99".to_owned()));
    assert!(embed.challenge().is_none());
    embed.handle(Action::TuneAll("r=2".to_owned())).unwrap();
    assert!(embed.challenge().is_some());
}

#[test]
fn a_refused_action_of_a_challenge_leaves_a_figure_its_controls() {
    let mut embed = Session::open_scripted(built_in("design-account").link.file, Vec::new());
    embed.handle(Intent::BeginTuning(Tune::parse("r").unwrap())).unwrap();
    for action in
        [Action::TuneAll("r=99".to_owned()), Action::Tune(Tunable::R, "99".to_owned()), Action::ShowSolution]
    {
        refusal(&mut embed, action);
        assert!(embed.challenge().is_none() && embed.tuning().is_some());
    }
}
