//! The rules of the playground that change under traffic.

use super::{C, D, add_node, all_requests, caption, choose, fresh, play, play_to_end, running, send};
use crate::ends::ROOM;
use crate::moves::shown_key;
use crate::sequences::chapters;
use ringside_core::{Key, NodeId, Span, Time};
use ringside_player::{
    Action, Drag, Excerpt, Intent, Quorum, Remark, Request, Restart, RingChange, Seek, Session, Setting,
    StatusKind,
};
use ringside_scene::{Movable, Selection, Size, StageView};
use ringside_sim::preset::Store;
use ringside_sim::{Act, Judged, Workload, check};

fn short(seconds: u64) -> Action {
    Action::RunTraffic(Workload { lasts: Span::from_secs(seconds), ..Session::TRAFFIC })
}

#[test]
fn a_press_plays_thirty_seconds_in_real_time_and_another_has_a_count_of_its_own() {
    let mut session = fresh(1);
    session.reduce_motion(true);
    send(&mut session, Action::RunTraffic(Session::TRAFFIC));
    let start = session.time();
    play(&mut session, 6_000);
    assert!((session.timeline(session.origin()).reached - 0.2).abs() < 0.01, "its chapter goes by the time");
    assert_eq!(play(&mut session, 23_000).len(), 1, "the caption does not change with the counts");
    assert!(session.runs_traffic());
    let played = session.time().since(start);
    assert!((Span::from_millis(28_500)..=Span::from_secs(29)).contains(&played), "{played}");
    play(&mut session, 1_600);
    assert!(!session.playing() && !session.runs_traffic());
    assert!(caption(&session).starts_with("The workload has ended. 4,500 requests: 4,500 ok"));

    send(&mut session, Action::RunTraffic(Session::TRAFFIC));
    play(&mut session, 1_000);
    send(&mut session, Action::Act(Act::StopWorkloads));
    play(&mut session, 500);
    let said = caption(&session);
    assert!(!session.playing() && said.starts_with("The workload has ended. 151 requests"), "{said}");
}

#[test]
fn a_slider_shows_no_worst_case_and_each_move_is_an_action_of_its_own() {
    let mut session = running(1);
    let mut moments = Vec::new();
    for r in [1, 3, 1] {
        send(&mut session, Intent::Slide(Some((Quorum::R, r))));
        play(&mut session, 300);
        assert!(session.playing() && !session.shows_worst_case());
        moments.push((session.time(), session.snapshot().config.r));
        send(&mut session, Action::Set(Setting::Quorum(Quorum::R, r)));
        play(&mut session, 500);
        assert!(session.playing() && !session.shows_worst_case());
    }
    for moment in moments.into_iter().rev() {
        send(&mut session, Intent::Undo);
        assert_eq!((session.time(), session.snapshot().config.r), moment);
        assert!(!session.playing() && session.runs_traffic());
    }
}

#[test]
fn traffic_resumes_after_the_visitors_own_request() {
    for reduces_motion in [false, true] {
        let mut session = running(1);
        session.reduce_motion(reduces_motion);
        let moment = session.time();
        send(&mut session, Action::Ask(Request::put("cart", "tea")));
        assert_eq!(session.recording().acts().last().map(|last| last.at), Some(moment));
        let captions = play(&mut session, 20_000);
        assert!(captions.iter().any(|it| it.contains("The put succeeded")), "{captions:?}");
        assert!(session.plays_traffic() && caption(&session).starts_with("Requests succeed."));
    }
}

#[test]
fn a_line_is_drawn_under_traffic_but_a_drag_and_a_missed_write_stop_it() {
    let mut session = running(1);
    send(&mut session, Intent::Drag(Some(Drag::Cut(vec![C, D]))));
    send(&mut session, Intent::Drag(None));
    assert!(session.plays_traffic() && !session.is_sketching());

    let drag = Action::Ring(RingChange::Move(Movable::Key(Key::new("cart")), 45));
    for action in [drag, Action::MissWrite(Request::put("cart", "tea"))] {
        let mut session = running(1);
        let moment = session.time();
        send(&mut session, action);
        assert!(session.notice().is_some_and(|it| it.starts_with("First, the traffic was stopped.")));
        play_to_end(&mut session);
        assert!(!session.runs_traffic() && all_requests(&session) < 460);
        send(&mut session, Intent::Undo);
        assert_eq!((session.time(), session.runs_traffic(), session.playing()), (moment, true, false));
    }
}

#[test]
fn a_change_of_the_members_that_would_stall_is_refused_under_traffic_too() {
    let mut session = running(1);
    send(&mut session, Action::Act(Act::Partition(vec![vec![C, D]])));
    for action in [add_node(), Action::Remove(C)] {
        assert!(session.handle(action).unwrap_err().to_string().ends_with("Heal the network first."));
        assert!(session.plays_traffic() && session.recording().acts().len() == 2);
    }
}

#[test]
fn a_comparison_takes_the_latest_press_and_returns_to_its_moment() {
    let mut session = fresh(1);
    for action in [
        choose(ringside_core::Quorum::Strict),
        short(4),
        Action::Act(Act::Crash(C)),
        Action::Act(Act::Crash(D)),
    ] {
        send(&mut session, action);
    }
    play_to_end(&mut session);
    send(&mut session, short(6));
    play(&mut session, 1_000);
    let moment = session.time();
    send(&mut session, Action::Compare(Some("quorum=sloppy".to_owned())));
    let lines = session.pair(|pair| pair.describe(StageView::RING)).expect("it compares").join("\n");
    assert!(
        lines.contains("900 requests: 900 ok") && lines.matches("900 requests: ").count() == 2,
        "{lines}"
    );
    let scores = super::scoreboard(&session);
    assert!(scores.contains("Failed requests: 4") && scores.contains(" against 0."), "{scores}");
    send(&mut session, Action::EndComparison);
    assert_eq!((session.time(), session.runs_traffic()), (moment, true));
}

#[test]
fn a_property_that_was_never_guaranteed_raises_no_alarm_under_traffic() {
    let mut session = fresh(1);
    send(&mut session, Intent::Workbench(true));
    send(&mut session, short(12));
    play_to_end(&mut session);
    let end = session.position();
    let question = session.question().expect("it has not been checked");
    let run = session.recording();
    let judged =
        Judged { judgements: run.judge(end), breaches: check::breaches(run, end), ..Judged::default() };
    assert!(!judged.breaches.is_empty(), "the workload violates linearizability");
    session.answer(question.moment, Ok(judged));
    send(&mut session, Seek::Start);
    send(&mut session, Seek::Play);
    while session.playing() {
        session.frame(100.0);
        assert_ne!(session.status_kind(), StatusKind::Violation, "{}", session.status());
    }
}

#[test]
fn traffic_on_a_new_cluster_drops_the_opening_that_is_still_to_come() {
    let mut session = fresh(1);
    send(&mut session, Intent::Workbench(true));
    send(&mut session, Action::Restart(Restart::Preset(Store::Cassandra, "Cassandra")));
    assert_eq!(session.recording().ring().tokens().len(), 5 * 16, "the preset's virtual nodes apply");
    send(&mut session, Action::Act(Act::Crash(C)));
    send(&mut session, Action::RunTraffic(Session::TRAFFIC));
    play_to_end(&mut session);
    assert_eq!(all_requests(&session), 4_500);
    send(&mut session, Seek::Start);
    assert_eq!(session.time(), Time::ZERO);
}

#[test]
fn new_nodes_halve_the_widest_ranges_from_the_shown_key_on() {
    let tokens = |session: &Session| -> Vec<u64> {
        let options = session.recording().file().ring_options();
        ["F", "G", "H", "I", "J"]
            .iter()
            .filter_map(|name| Some(options.tokens().find(|it| it.0 == *name)?.1))
            .collect()
    };
    let busiest = |session: &Session| session.snapshot().nodes.iter().map(|node| node.store.len()).max();
    let mut session = fresh(1);
    session.reduce_motion(true);
    assert_eq!(busiest(&session), Some(35));
    (0..5).for_each(|_| send(&mut session, add_node()));
    assert_eq!(tokens(&session), [20, 40, 60, 80, 0]);
    assert!(busiest(&session).is_some_and(|copies| copies <= 22), "{:?}", busiest(&session));

    // Under traffic, the next press may come while the last node is still joining.
    let mut session = running(1);
    (0..3).for_each(|_| send(&mut session, add_node()));
    assert_eq!(tokens(&session), [20, 40, 60]);
    assert!(session.reports_traffic(&Selection::default()));
}

#[test]
fn a_second_press_has_the_same_rate_its_own_chapter_and_no_news_of_the_first() {
    let mut session = fresh(1);
    // The second press comes after the first one's last answer, and before its seconds are over.
    let slow = Action::RunTraffic(Workload { rate: 10, lasts: Span::from_secs(4), ..Session::TRAFFIC });
    for action in [slow.clone(), Action::Act(Act::Repair(C))] {
        send(&mut session, action);
    }
    play_to_end(&mut session);
    assert_eq!(chapters(&session), ["workload", "repair"]);
    assert!(session.timeline(session.origin()).reached > 1.9);
    send(&mut session, slow);
    play(&mut session, 3_000);
    assert!(caption(&session).starts_with("Requests succeed."), "{}", caption(&session));
    let texts = session.scene(&Selection::default(), |scene| {
        format!("{:?}", StageView::RING.panel(scene, Size { width: 300.0, height: 400.0 }))
    });
    assert!(texts.contains("\"10 a second"), "{texts}");
}

#[test]
fn the_ring_returns_to_the_visitors_key_after_traffic() {
    for key in ["cart", "dog"] {
        let mut session = fresh(1);
        if key != "cart" {
            send(&mut session, Action::Ask(Request::put(key, "tea")));
        }
        send(&mut session, short(2));
        play(&mut session, 1_000);
        send(&mut session, Action::Act(Act::StopWorkloads));
        play_to_end(&mut session);
        send(&mut session, Action::Act(Act::Crash(D)));
        assert_eq!(shown_key(&session), Some(Key::new(key)));
        assert!(chapters(&session).ends_with(&["workload", "stop", "crash D"].map(str::to_owned)));
    }
}

#[test]
fn both_sides_count_the_same_press_although_the_one_before_it_has_pending_requests() {
    let mut session = running(1);
    for action in
        [choose(ringside_core::Quorum::Strict), Action::Act(Act::Crash(C)), Action::Act(Act::Crash(D))]
    {
        send(&mut session, action);
    }
    play(&mut session, 2_000);
    send(&mut session, Action::Act(Act::StopWorkloads));
    play(&mut session, 100);
    send(&mut session, short(2));
    play_to_end(&mut session);
    send(&mut session, Action::Compare(Some("quorum=sloppy".to_owned())));
    send(&mut session, Seek::End);
    let lines = session.pair(|pair| pair.describe(StageView::RING)).expect("it compares").join("\n");
    assert_eq!(lines.matches("300 requests: ").count(), 2, "{lines}");
}

#[test]
fn a_warning_does_not_pause_the_traffic_and_goes_by_itself() {
    let mut session = running(1);
    send(&mut session, Intent::Warn("Heal the network first.".to_owned()));
    play(&mut session, 4_000);
    assert!(session.plays_traffic() && session.warns());
    play(&mut session, 2_000);
    assert!(session.plays_traffic() && !session.warns());
}

#[test]
fn a_comparison_with_a_quorum_that_became_strict_names_the_missing_guarantee() {
    let mut session = running(1);
    for action in
        [Action::Act(Act::Crash(C)), Action::Act(Act::Crash(D)), choose(ringside_core::Quorum::Strict)]
    {
        send(&mut session, action);
        play(&mut session, 2_000);
    }
    send(&mut session, Action::Compare(Some("quorum=sloppy".to_owned())));
    send(&mut session, Seek::End);
    let said = super::scoreboard(&session);
    assert!(
        said.contains("Stale gets: ") || said.contains("Fresh reads are not guaranteed with a sloppy"),
        "{said}"
    );
}

#[test]
fn the_sides_of_a_comparison_count_their_failures_among_the_same_requests() {
    let mut session = running(1);
    for action in
        [choose(ringside_core::Quorum::Strict), Action::Act(Act::Crash(C)), Action::Act(Act::Crash(D))]
    {
        send(&mut session, action);
        play(&mut session, 500);
    }
    // With R = 1, only puts fail.
    send(&mut session, Action::Compare(Some("r=1".to_owned())));
    send(&mut session, Seek::End);
    let texts = session.pair(|pair| format!("{:?}", pair.marks(StageView::RING, ROOM))).expect("it compares");
    assert_eq!(texts.matches("of 4,500 failed").count(), 2);
}

#[test]
fn nodes_that_are_still_leaving_count_against_a_further_removal() {
    let mut session = running(1);
    for node in [C, D] {
        send(&mut session, Action::Remove(node));
        play(&mut session, 100);
    }
    assert!(session.obstacle_to_removal().is_some());
    let refusal = session.handle(Action::Remove(NodeId(1))).unwrap_err().to_string();
    assert!(refusal.starts_with("Too few nodes would be left for N = 3."), "{refusal}");
}

#[test]
fn stop_during_a_comparison_keeps_the_visitors_settings() {
    let mut session = running(1);
    send(&mut session, Action::Compare(Some("r=1 w=1".to_owned())));
    send(&mut session, Action::Act(Act::StopWorkloads));
    play_to_end(&mut session);
    assert!(session.comparison().is_none() && !session.runs_traffic());
    assert_eq!((session.tuned_config().r, session.tuned_config().w), (2, 2));
}

#[test]
fn the_stop_before_an_experiment_is_not_told_while_the_traffic_runs() {
    let mut session = running(1);
    let moment = session.position();
    send(&mut session, Action::MissWrite(Request::put("cart", "tea")));
    play_to_end(&mut session);
    send(&mut session, Seek::Position(moment - 500));
    assert_eq!(session.notice(), None);
}

#[test]
fn a_drag_after_a_rewind_says_that_it_has_replayed_the_traffic() {
    let mut session = running(1);
    let moment = session.position();
    play(&mut session, 500);
    send(&mut session, Action::Act(Act::Crash(C)));
    send(&mut session, Seek::Position(moment));
    send(&mut session, Action::Ring(RingChange::Move(Movable::Key(Key::new("cart")), 45)));
    assert!(session.is_seeking(), "the rest of the traffic takes more than one frame");
    while session.is_seeking() {
        session.run_on(5_000);
        session.head_on();
    }
    assert!(session.status().starts_with("Replayed on the changed ring"), "{}", session.status());
}

#[test]
fn a_second_comparison_counts_the_split_brain_of_its_own_traffic() {
    let mut session = fresh(1);
    for action in [short(3), Action::Act(Act::Partition(vec![vec![C, D]]))] {
        send(&mut session, action);
    }
    play_to_end(&mut session);
    send(&mut session, short(3));
    play_to_end(&mut session);
    send(&mut session, Action::Compare(Some("quorum=strict".to_owned())));
    send(&mut session, Seek::End);
    let lines = session.pair(|pair| pair.describe(StageView::RING)).expect("it compares").join("\n");
    assert_eq!(lines.matches("Both sides of a split wrote 20 keys").count(), 1, "{lines}");
}

#[test]
fn a_comparison_and_its_figure_say_which_of_two_presses_they_count() {
    let mut session = fresh(1);
    for _ in 0..2 {
        send(&mut session, short(2));
        play_to_end(&mut session);
    }
    send(&mut session, Action::Compare(Some("w=3".to_owned())));
    send(&mut session, Seek::End);
    let scores = super::scoreboard(&session);
    assert!(scores.ends_with("Only the latest traffic is compared."), "{scores}");
    let remarks: Vec<&str> = Excerpt::of(&session).remarks.into_iter().map(Remark::sentence).collect();
    let remarks = remarks.join(" ");
    assert!(remarks.contains("count all your traffic") && !remarks.contains("random delays"), "{remarks}");
}

#[test]
fn a_put_before_the_traffic_does_not_make_stronger_levels_look_weaker() {
    let status = include_bytes!("../../../../docs/nodetool-status.txt");
    let import = ringside_sim::import::Import::read(status, None).expect("it is the manual's sample");
    let mut session = Session::open(import.file, Vec::new());
    send(&mut session, Seek::AllSteps);
    send(&mut session, short(2));
    play_to_end(&mut session);
    send(&mut session, Action::Compare(Some("r=quorum w=quorum".to_owned())));
    let scores = super::scoreboard(&session);
    assert!(scores.contains("Stale gets") && !scores.contains("against not guaranteed"), "{scores}");
}
