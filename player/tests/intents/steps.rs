//! Stepping through the visitor's own actions, and the glide of a step.

use crate::moves::Move::{self, Crash, Get, GetVia, Go, Miss, Put, PutVia, Repair, Slide, Try};
use crate::moves::{self, caption};
use crate::rules::Visitor;
use crate::sequences::{BACK, after, chapters};
use crate::{for_any, short_playground};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::TestCaseResult;
use ringside_player::{Action, Quorum, Seek, Session, Until};
use ringside_scene::{Experiment, Mark, Selection, Size, StageView, Waypoint};

const FRAME_MS: f64 = 20.0;

fn go(session: &mut Session, seek: Seek) -> Waypoint {
    session.handle(seek).expect("a seek is never refused");
    session.waypoint()
}

fn picture(session: &Session) -> Vec<Mark> {
    session.scene(&Selection::default(), |scene| {
        StageView::RING.marks(scene, Size { width: 608.0, height: 390.0 })
    })
}

/// Steps from the first step of the action that rests to its last, and tries each control at each step.
fn step_through(session: &mut Session, first: Waypoint) -> TestCaseResult {
    let mut here = go(session, Seek::Waypoint(first));
    while session.first_step_of_action().is_none() && session.can_seek(Seek::Forward(None)) {
        let is_in_request = session.scene(&Selection::default(), |scene| scene.path_of_subject().is_some());
        let said = caption(session);
        let next = go(session, Seek::Forward(None));
        prop_assert!(next != here && next.begun() >= here.begun(), "forward from {:?}", said);
        prop_assert_eq!(go(session, Seek::Back(None)), here, "forward and back from {:?}", said);
        if is_in_request {
            prop_assert!(session.has_next());
            prop_assert_eq!(go(session, Seek::Next), next, "Next from {:?}", said);
        }
        here = go(session, Seek::Waypoint(next));
    }
    Ok(())
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_control_visits_the_same_steps_of_an_action_whatever_came_before() {
    let start = short_playground();
    let actions =
        vec![Put("rice"), PutVia(3, "rice"), Get, GetVia(4), Miss, Repair(1), Try(Experiment::AddNode)];
    let offers = std::cell::Cell::new(0);
    for_any(&(vec(moves::any(&start.link.file), 0..5), select(actions)), 300, |(before, action)| {
        let mut visitor = Visitor::new(&start, true);
        before.iter().chain([&Move::Workbench(false)]).try_for_each(|next| visitor.make(next))?;
        let is_done = act(&mut visitor.session, action);
        let Some(first) = visitor.session.first_step_of_action().filter(|_| is_done) else { return Ok(()) };
        offers.set(offers.get() + 1);
        step_through(&mut visitor.session, first)
    });
    assert!(offers.get() > 220, "only {} actions could be stepped through", offers.get());
}

/// Performs an action as the playground's button does. Returns whether it was possible.
fn act(session: &mut Session, action: Move) -> bool {
    let intents = if let Try(experiment) = action {
        vec![Action::Experiment(experiment, session.key().to_owned(), Until::Outcome).into()]
    } else {
        action.intents(session)
    };
    session.reduce_motion(true);
    !intents.is_empty() && intents.into_iter().all(|intent| session.handle(intent).is_ok())
}

#[test]
fn next_leads_from_the_first_step_of_an_action_to_the_picture_on_which_it_rested() {
    for (before, action, least) in [
        (&[][..], Put("tea"), 5),
        (&[], Get, 3),
        (&[Get], Miss, 5),
        (&[Miss], Repair(1), 4),
        (&[Crash(2)], Put("tea"), 5),
        (&[Slide(Quorum::W, 1)], Put("tea"), 5),
        (&[], Try(Experiment::AddNode), 3),
    ] {
        let mut session = after(before);
        assert!(act(&mut session, action));
        let rest = picture(&session);
        let first = session.first_step_of_action().unwrap_or_else(|| panic!("{before:?} {action:?}"));
        go(&mut session, Seek::Waypoint(first));
        let mut captions = Vec::new();
        while session.first_step_of_action().is_none() && captions.len() < 20 {
            go(&mut session, Seek::Next);
            captions.push(caption(&session));
        }
        assert!(
            (least..20).contains(&captions.len()) && picture(&session) == rest,
            "{before:?} {action:?}: {captions:#?}"
        );
    }
}

#[test]
fn only_the_visitors_own_action_at_rest_is_offered() {
    let opening = [Go(Seek::Next); 8];
    for moves in [
        &[][..],
        &opening,
        &[Put("tea"), BACK],
        &[Put("tea"), Crash(1)],
        &[Get, Slide(Quorum::R, 1)],
        &[Get, Move::Workbench(true)],
    ] {
        assert_eq!(after(moves).first_step_of_action(), None, "{moves:?}");
    }
}

#[test]
fn play_from_the_first_step_of_a_request_shows_no_earlier_one() {
    let mut session = after(&[Get, Miss]);
    let first = session.first_step_of_action().expect("it rests");
    go(&mut session, Seek::Waypoint(first));
    session.reduce_motion(false);
    go(&mut session, Seek::Play);
    assert!(caption(&session).contains("honey"), "{}", caption(&session));
}

#[test]
fn a_step_forward_glides_under_the_caption_before_it_while_the_clock_arrives_at_once() {
    let mut session = after(&[Put("tea"), BACK, BACK, BACK]);
    session.reduce_motion(false);
    while session.has_next() {
        let said = caption(&session);
        let mut shown = vec![session.waypoint().spot().at];
        let step = go(&mut session, Seek::Next);
        while let Some(spot) = session.glide() {
            assert_eq!(session.departure().map(|from| from.caption.whole()).as_ref(), Some(&said));
            shown.push(spot.at);
            session.frame(FRAME_MS);
            assert_eq!(go(&mut session, Seek::Pause), step);
        }
        assert!(shown.is_sorted() && shown.last() <= Some(&step.spot().at));
        let lasted = (shown.len() - 2) as f64 * FRAME_MS;
        assert!((300.0..=1_500.0).contains(&lasted), "{lasted} ms after {said:?}");
    }
    let last = session.waypoint();
    for _ in 0..3 {
        go(&mut session, Seek::Back(None));
        assert_eq!(session.glide(), None);
    }
    assert_eq!([Seek::Next; 3].map(|next| go(&mut session, next))[2], last, "three clicks are three steps");
    assert_eq!(after(&[Put("tea"), BACK, BACK, Go(Seek::Next)]).glide(), None, "motion is reduced");
}

#[test]
fn a_join_announces_at_most_one_skip() {
    let mut session = after(&[]);
    session.reduce_motion(false);
    session
        .handle(Action::Experiment(Experiment::AddNode, "cart".into(), Until::Outcome))
        .expect("it can join");
    let mut skips = Vec::new();
    while session.playing() {
        session.frame(FRAME_MS);
        skips.push(session.skipping().is_some());
    }
    skips.dedup();
    assert!(skips.iter().filter(|skips| **skips).count() <= 1, "{skips:?}");
}

#[test]
fn a_put_on_the_reloaded_first_picture_follows_that_of_the_opening() {
    assert_eq!(chapters(&after(&[Move::Reload, Put("tea")])), ["put eggs", "put tea"]);
}
