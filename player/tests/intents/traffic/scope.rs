//! A count, a link and a timeline are about what the visitor last did and chose.

use super::close_ups::{op, outage, step_through, steps};
use super::{C, D, caption, choose, play, running, send};
use crate::{built_in, open};
use ringside_core::Quorum;
use ringside_player::{Action, Intent, Past, Seek, Session};
use ringside_scene::charts::unpredictable_requests;
use ringside_scene::{Selection, StageView};
use ringside_sim::{Act, OpOutcome};

fn stop(session: &mut Session) {
    send(session, Action::Act(Act::StopWorkloads));
    play(session, 3_000);
}

#[test]
fn the_link_of_a_mended_outage_leads_to_a_request_that_failed_under_the_strict_quorum_and_says_so() {
    for seed in 1..=6 {
        let mut session = outage(seed);
        send(&mut session, choose(Quorum::Sloppy));
        let mended = session.position();
        play(&mut session, 2_000);
        stop(&mut session);
        let request = step_through(&mut session);
        assert!(op(&session, request).end_by(mended).is_some(), "seed {seed}");
        let captions = steps(&mut session);
        assert!(captions.iter().any(|it| it.contains("quorum was strict")), "{captions:#?}");
    }
}

#[test]
fn the_count_and_the_link_are_about_the_latest_press() {
    for seed in 1..=4 {
        let mut session = outage(seed);
        stop(&mut session);
        [C, D].into_iter().for_each(|node| send(&mut session, Action::Act(Act::Restart(node))));
        send(&mut session, Seek::End);
        send(&mut session, Action::RunTraffic(Session::TRAFFIC));
        let pressed = session.position();
        play(&mut session, 2_000);
        stop(&mut session);
        let counts = session.recording().traffic_between(pressed, session.position()).counts();
        let described =
            session.scene(&Selection::default(), |scene| StageView::RING.describe(scene)).join(" ");
        assert_eq!(counts.failed, 0);
        let all = counts.all();
        assert!(
            described.starts_with(&format!("{all} requests: {all} ok, 0 stale and 0 failed.")),
            "{described}"
        );
        let request = step_through(&mut session);
        let shown = op(&session, request);
        assert!(shown.start_at >= pressed && shown.end.is_some_and(|end| end.outcome == OpOutcome::Ok));
    }
}

#[test]
fn traffic_that_asks_any_node_has_no_prediction() {
    let why = running(1).view(&Selection::default(), unpredictable_requests);
    assert_eq!(why, Some("the model’s clients ask only replicas"));
}

#[test]
fn a_visitors_traffic_plays_through_the_stops_of_a_lesson() {
    for name in ["one-site-is-gone", "quorum-overlap", "hinted-handoff"] {
        let mut session = open(&built_in(name), Past::default());
        session.reduce_motion(false);
        send(&mut session, Intent::Workbench(true));
        send(&mut session, Action::RunTraffic(Session::TRAFFIC));
        for _ in 0..10 {
            play(&mut session, 1_000);
            assert!(session.playing() && session.runs_traffic(), "{name}: {}", caption(&session));
            assert!(!caption(&session).contains("client_routing"), "{name}: {}", caption(&session));
        }
    }
}
