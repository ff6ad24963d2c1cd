//! The opening, and the stops of the experiments.

use crate::common::{FRAME, Visit, caption, cart, look, open, playground, repeat, tuned};
use ringside_player::{Action, Intent, Refusal, RingChange, Seek, Session, Until};
use ringside_scene::Experiment::{AddNode, Balance, Crash, Race, ReadRepair, Repair, Split};
use ringside_scene::{Experiment, Selection, Shape, Size, StageView};
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::{Act, NodeState};

const ALL: [Experiment; 6] = [AddNode, Race, ReadRepair, Crash, Split, Repair];

/// The playground as a first visit opens it.
fn opening() -> Session {
    let mut session = open(PLAYGROUND).named(Some(PLAYGROUND.to_owned()));
    session.send(Intent::Resume(Box::default()));
    session
}

/// The caption as the page shows it.
fn said(session: &Session) -> String {
    session.caption(&session.selection(&Selection::default())).whole()
}

fn play_on(session: &mut Session) {
    while session.playing() {
        session.frame(FRAME.into());
    }
}

fn begin(session: &mut Session, experiment: Experiment, still: bool) -> Result<(), Refusal> {
    session.reduce_motion(still);
    session.handle(Action::Experiment(experiment, cart().to_string(), Until::FirstStop))
}

/// The position and the caption of each stop.
fn stops(session: &mut Session, experiment: Experiment, still: bool) -> Vec<(u64, String)> {
    begin(session, experiment, still).unwrap_or_else(|why| panic!("{experiment:?}: {why}"));
    let mut stops = Vec::new();
    loop {
        play_on(session);
        stops.push((session.position(), caption(session)));
        let (reached, all) = session.experiment_progress().expect("it is running");
        assert_eq!(reached, stops.len(), "{experiment:?}: {stops:#?}");
        if reached == all {
            return stops;
        }
        session.send(Seek::Next);
    }
}

#[test]
fn the_opening_rests_at_each_step_of_a_put_and_a_get_and_ends_with_an_invitation() {
    let mut session = opening();
    let mut seen = vec![(said(&session), 0)];
    while session.is_touring() {
        assert!(session.invitation().is_none());
        // A caption appears when the picture has arrived at its step.
        if session.glide().is_none() {
            seen.last_mut().expect("there is one").1 += FRAME;
        }
        if session.frame(FRAME.into()) {
            seen.push((said(&session), 0));
        }
    }
    assert!(seen[0].0.starts_with("One server can fail, so each key is stored on three."), "{seen:#?}");
    assert!(seen.iter().map(|(_, ms)| ms).sum::<u32>() <= 30_000, "{seen:#?}");
    assert!(seen[1].0.starts_with("The client puts") && seen[5].0.starts_with("Bob gets"), "{seen:#?}");
    assert!(seen.len() == 9 && seen[..8].iter().all(|(_, ms)| *ms >= 2_500), "{seen:#?}");
    assert!(session.invitation().is_some() && !session.has_next());
}

#[test]
fn the_opening_shows_the_copies_before_the_put_and_steps_back_to_them() {
    let mut session = opening();
    let copies = |session: &Session| {
        let size = Size { width: 720.0, height: 450.0 };
        let marks = session
            .scene(&session.selection(&Selection::default()), |scene| StageView::RING.marks(scene, size));
        marks.iter().filter(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "milk")).count()
    };
    let first = said(&session);
    assert_eq!(copies(&session), 3);
    session.send(Seek::Next);
    assert_eq!((copies(&session), said(&session).starts_with("The client puts")), (3, true));
    session.send(Seek::Back(None));
    assert_eq!(said(&session), first);
}

#[test]
fn an_action_during_the_opening_comes_after_its_put() {
    let mut session = opening();
    session.send(Seek::Play);
    session.send(Action::Act(Act::Note));
    assert_eq!((session.recording().acts()[0].after, session.is_touring()), (playground().position(), false));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn an_experiment_has_at_most_five_different_stops_and_the_same_under_reduced_motion() {
    for quorum in [[3, 2, 2], [3, 1, 1], [5, 1, 1], [2, 1, 1]] {
        for experiment in ALL {
            let [played, jumped] = [false, true].map(|still| stops(&mut tuned(quorum), experiment, still));
            assert_eq!(played, jumped, "{experiment:?}");
            assert!((2..=5).contains(&played.len()), "{experiment:?}: {played:#?}");
            assert!(played.windows(2).all(|pair| pair[0].1 != pair[1].1), "{experiment:?}: {played:#?}");
        }
    }
}

#[test]
fn play_runs_through_the_stops_to_the_last() {
    for experiment in ALL {
        let last = stops(&mut playground(), experiment, true).pop().expect("it has stops");
        let mut session = playground();
        begin(&mut session, experiment, true).expect("it can run");
        session.send(Seek::Play);
        play_on(&mut session);
        assert_eq!((session.position(), caption(&session)), last);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn any_experiment_can_follow_any_other_and_says_which_fault_it_ended() {
    for first in ALL.into_iter().chain([Balance]) {
        for second in ALL {
            let mut session = playground();
            begin(&mut session, first, true).expect("it can run");
            begin(&mut session, second, true).unwrap_or_else(|why| panic!("{first:?}, {second:?}: {why}"));
            let has_left_something = matches!(first, Crash | Split) || first == Balance && second != AddNode;
            assert_eq!(session.prelude().is_some(), has_left_something, "{first:?}, {second:?}");
            let snapshot = session.snapshot();
            assert_eq!(snapshot.is_split(), second == Split, "{first:?}, {second:?}");
            assert_eq!(snapshot.nodes.iter().any(|node| node.state == NodeState::Down), second == Crash);
        }
    }
}

#[test]
fn a_fault_of_the_visitors_own_stays() {
    let mut session = playground();
    let node = session.recording().setup().node("E").expect("it is there");
    session.send(Action::Act(Act::Crash(node)));
    begin(&mut session, Split, true).expect("it can run");
    assert_eq!((session.snapshot().nodes[node.index()].state, session.prelude()), (NodeState::Down, None));
}

#[test]
fn the_load_gets_more_even_at_each_stop_and_each_doubling() {
    let largest = |session: &Session| session.snapshot().plan.ring().balance().max_over_mean();
    let mut session = playground();
    let before = session.recording().digest();
    begin(&mut session, Balance, true).expect("it can run");
    assert!(largest(&session) > 1_900_000, "the problem comes first");
    for tokens in [8, 64] {
        session.send(Seek::Next);
        assert_eq!(session.recording().setup().vnodes, tokens);
        let told = look(&session, |scene| StageView::REBALANCING.caption(scene).whole());
        assert!(told.contains("Copies even it out further."), "{told}");
    }
    assert!(!session.has_next());
    let doubled = (0..=6).map(|doubling| {
        repeat(&mut session, RingChange::Tokens(1 << doubling));
        largest(&session)
    });
    assert!(doubled.collect::<Vec<_>>().is_sorted_by(|one, next| next < one));
    // One Undo for the slider, and one for the experiment.
    session.handle(Intent::Undo).and_then(|()| session.handle(Intent::Undo)).unwrap();
    assert_eq!(session.recording().digest(), before);
}

#[test]
fn the_timeline_of_the_load_has_its_numbers_of_tokens_and_leads_back_to_them() {
    let mut session = playground();
    begin(&mut session, Balance, true).expect("it can run");
    let labels: Vec<String> = session.timeline(0).chapters.into_iter().map(|chapter| chapter.label).collect();
    assert_eq!(labels, ["1 token", "8 tokens", "64 tokens"]);
    session.send(Seek::Timeline(2.5));
    assert_eq!(session.recording().setup().vnodes, 64);
    session.send(Seek::Back(None));
    assert_eq!((session.recording().setup().vnodes, session.timeline(0).current()), (8, 1));
}
