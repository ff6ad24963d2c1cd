//! A workload in the workbench, in a comparison and in a figure with controls.

use crate::common::{Visit, caption, look, open, playground, resume_lesson, texts, total, watch, workbench};
use ringside_core::{NodeId, Span, Time};
use ringside_player::{Action, Intent, Quorum, Seek, Session, Setting};
use ringside_scene::{Selection, Shape, Size, StageView};
use ringside_sim::challenge::Tunable;
use ringside_sim::traffic::Counts;
use ringside_sim::tuning::{Pick, Tune};
use ringside_sim::{Act, Ratio, ScenarioFile, Workload, WorkloadRole};

const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);

/// Starts 1,200 requests, over 12 seconds.
fn start(session: &mut Session) {
    let lasts = Span::from_secs(12);
    let load = Workload {
        clients: 3,
        rate: 100,
        keys: 5,
        zipf: None,
        reads: Ratio::new(1, 2),
        lasts,
        role: WorkloadRole::Plain,
    };
    session.send(Action::Act(Act::Workload(load)));
}

fn play_a_second(session: &mut Session) {
    for _ in 0..50 {
        session.look_ahead(400);
        session.frame(20.0);
    }
}

fn counts_of_sides(session: &Session) -> [Counts; 2] {
    let counts =
        session.pair(|pair| pair.scenes().map(|it| it.view().recording.traffic(it.view().position).counts()));
    counts.expect("it compares")
}

#[test]
fn a_workload_plays_in_real_time_on_one_key_through_faults_and_settings() {
    let mut session = workbench(playground());
    start(&mut session);
    play_a_second(&mut session);
    let key = |session: &Session| look(session, |scene| scene.view().key().cloned());
    let first_key = key(&session);
    for (action, lane) in [
        (Action::Act(Act::Crash(C)), "C down"),
        (Action::Set(Setting::Quorum(Quorum::R, 1)), "R = 1"),
        (Action::Act(Act::Partition(vec![vec![D]])), "partition"),
        (Action::Act(Act::Heal), "partition"),
        (Action::Act(Act::Restart(C)), "C down"),
        (Action::Set(Setting::Quorum(Quorum::N, 4)), "N is rising to 4"),
        (Action::Join("F".to_owned(), None), "F join"),
    ] {
        let before = session.time();
        session.send(action);
        play_a_second(&mut session);
        let passed = session.time().since(before).as_micros();
        assert!(session.playing() && (900_000..=1_000_100).contains(&passed), "{lane}: {passed} µs");
        assert_eq!(session.staged_view(&Selection::default()), StageView::RING, "{lane}");
        assert!(texts(&session, StageView::RING).contains(&lane.to_owned()), "{lane}");
        assert_eq!((key(&session), session.skipping()), (first_key.clone(), None), "{lane}");
    }
    assert!((4_000..5_500).contains(&total(&watch(&mut session))));
    assert!(caption(&session).starts_with("The workload has ended. 1,201 requests"), "{}", caption(&session));
}

#[test]
fn both_compared_sides_run_until_their_last_request_has_ended() {
    let mut session = workbench(playground());
    for node in [C, D] {
        session.send(Action::Act(Act::Crash(node)));
    }
    start(&mut session);
    play_a_second(&mut session);
    session.send(Action::Compare(Some("quorum=strict".to_owned())));
    let [sloppy, strict] = counts_of_sides(&session);
    assert_eq!([sloppy.ended(), strict.ended()], [1_201; 2]);
    assert!(strict.failed > 100 + sloppy.failed, "{strict:?}");
    session.send(Seek::TowardsEnd);
    assert_eq!(counts_of_sides(&session), [sloppy, strict]);
}

#[test]
fn a_setting_that_changes_during_a_workload_does_not_end_its_comparison() {
    let mut session = workbench(playground());
    start(&mut session);
    play_a_second(&mut session);
    session.send(Action::Set(Setting::Quorum(Quorum::R, 1)));
    session.send(Action::Compare(None));
    assert_eq!(counts_of_sides(&session).map(|it| it.ended()), [1_201; 2]);
    let sides = session.pair(|pair| pair.describe(StageView::RING)).unwrap();
    assert!(sides[1].starts_with("R = 1 (2 at first):") && sides[2].starts_with("R = 2:"), "{sides:?}");
}

#[test]
fn the_outage_of_the_article_counts_every_request_and_loses_no_write_under_any_choice() {
    let file = ScenarioFile::parse(include_str!("../../../docs/figures/outage.toml")).unwrap();
    let mut session = Session::open_scripted(file, Vec::new());
    session.send(Intent::BeginTuning(Tune::parse("quorum,r,w").unwrap()));
    session.send(Seek::Figure(None));
    for (quorum, r, w) in
        ["strict", "sloppy"].into_iter().flat_map(|it| (0..9).map(move |n| (it, n / 3 + 1, n % 3 + 1)))
    {
        let picks =
            [(Tunable::Quorum, quorum.to_owned()), (Tunable::R, r.to_string()), (Tunable::W, w.to_string())];
        session.send(Intent::Choose(picks.map(|(tunable, value)| Pick::Setting(tunable, value)).into()));
        let caption = caption(&session);
        assert!(caption.starts_with("The workload has ended. 800 requests"), "{quorum} {r} {w}: {caption}");
        assert!(session.recording().lost_writes(&session.snapshot()).is_empty(), "{quorum} {r} {w}");
        let traffic = session.recording().traffic(session.position());
        let [healthy, one_down, all] =
            [1, 3, 9].map(|end| traffic.begun_within(Time::ZERO..Time::ZERO + Span::from_secs(end)));
        let is_as_the_article_says = match (quorum, r, w) {
            ("strict", 2, 2) => one_down.failed == 0 && all.failed > 100 && all.stale == 0,
            ("sloppy", 2, 2) => all.failed == 0 && all.stale > 1,
            (_, 1, 1) => healthy.stale > 0,
            ("strict", _, 3) => one_down.failed > 10,
            _ => continue,
        };
        assert!(is_as_the_article_says, "{quorum} {r} {w}: {healthy:?} {one_down:?} {all:?}");
    }
}

#[test]
fn the_lesson_on_latency_has_its_counts_and_curves_on_a_phone_and_in_a_lecture() {
    let mut session = open("latency-and-staleness");
    resume_lesson(&mut session, 2);
    for (width, height) in [(390.0, 490.0), (390.0, 340.0), (1_300.0, 240.0)] {
        let marks = session.pair(|pair| pair.marks(pair.best_view(), Size { width, height })).unwrap();
        for wanted in ["gets stale", "Puts answered within"] {
            let found = marks
                .iter()
                .filter(|it| matches!(&it.shape, Shape::Text { text, .. } if text.ends_with(wanted)));
            assert_eq!(found.count(), 2, "{wanted} at {width} × {height}");
        }
    }
}

#[test]
fn an_action_during_a_scripted_workload_compares_all_of_that() {
    let file = ScenarioFile::parse(include_str!("../../../docs/figures/outage.toml")).unwrap();
    let mut session = workbench(Session::open(file, Vec::new()));
    session.simulate_all();
    session.send(Seek::Time(Time::ZERO + Span::from_secs(7)));
    session.send(Action::Act(Act::Slow { node: C, factor: 2 }));
    session.send(Action::Compare(Some("quorum=sloppy".to_owned())));
    let [strict, sloppy] = counts_of_sides(&session);
    assert!(strict.failed > 100 && sloppy.failed < 10, "{strict:?} {sloppy:?}");
}

#[test]
fn a_fault_between_the_last_request_and_its_answer_is_shown() {
    let text = "ringside = 2\ncluster = { nodes = 3, quorum = 'strict', w = 3 }\nnetwork.delay = '50ms'
        step = [{ workload = { rate = 100, for = '1s', reads = '0%' } }, { at = '1.01s', crash = 'A' }]";
    let mut session = Session::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    session.send(Seek::End);
    let drawn = texts(&session, StageView::RING);
    assert!(drawn.contains(&"A down".to_owned()), "{drawn:?}");
}

/// A workload whose outage comes after more events than a story without a workload may have.
const LATE_OUTAGE: &str = "ringside = 2\ncluster = { nodes = 3, quorum = 'strict' }
    step = [{ workload = { rate = 300, for = '40s', keys = 20 } }, { at = '38s', crash = 'C' }]";

fn late_outage() -> Session {
    Session::open(ScenarioFile::parse(LATE_OUTAGE).expect("it is valid"), Vec::new())
}

/// Simulates as a host does. Returns the number of slices.
fn await_comparison(session: &mut Session) -> usize {
    let mut slices = 0;
    while session.is_comparing() {
        assert!(session.look_ahead(400));
        slices += 1;
    }
    slices
}

#[test]
fn a_long_comparison_is_simulated_in_slices_and_has_no_scoreboard_until_it_is_whole() {
    let mut session = late_outage();
    session.handle(Action::Compare(Some("w=3".to_owned()))).unwrap();
    assert!(session.comparison().is_none() && session.status().starts_with("Busy"));
    assert_eq!(session.bookmark().versus.as_deref(), Some("w=3"), "a reload goes on with it");
    assert!(await_comparison(&mut session) > 150);
    let [two, three] = counts_of_sides(&session);
    assert!(two.ended() == 12_000 && three.ended() == 12_000 && three.failed > 200, "{two:?} {three:?}");

    for (quorum, value) in [(Quorum::W, 1), (Quorum::R, 3)] {
        session.handle(Action::Set(Setting::Quorum(quorum, value))).unwrap();
    }
    assert_eq!(counts_of_sides(&session), [two, three], "the picture stays meanwhile");
    assert_eq!(
        [session.shown_config().r, session.shown_config().w],
        [3, 1],
        "the sliders stay where they were left"
    );
    await_comparison(&mut session);
    assert_eq!(session.comparison().unwrap().right_side(), "R = 3 and W = 1");
}

#[test]
fn an_action_or_undo_cancels_a_pending_comparison() {
    for intent in
        [Intent::from(Action::Act(Act::Crash(NodeId(0)))), Action::EndComparison.into(), Intent::Undo]
    {
        let mut session = late_outage();
        session.handle(Action::Compare(None)).unwrap();
        session.look_ahead(400);
        assert!(session.is_comparing());
        session.handle(intent).unwrap();
        assert!(!session.is_comparing() && !session.status().starts_with("Busy"), "{:?}", session.status());
    }
}

#[test]
fn the_link_of_a_long_comparison_opens_at_its_moment() {
    let mut session =
        Session::open(ScenarioFile::parse(&LATE_OUTAGE.replace("300", "30")).unwrap(), Vec::new());
    session.send(Action::Compare(Some("w=3".to_owned())));
    session.send(Seek::Time(Time::ZERO + Span::from_secs(20)));
    let bookmark = session.bookmark();
    let mut opened = Session::of_bookmark(&bookmark, ringside_player::Past::default());
    opened.handle(Intent::Resume(Box::new(bookmark))).unwrap();
    assert!(await_comparison(&mut opened) > 0);
    assert_eq!(counts_of_sides(&opened), counts_of_sides(&session));
}
