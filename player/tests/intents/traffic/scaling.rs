//! The playground scales out: its capacity, the rate, and the joins that end an overload.

use super::close_ups::{op, step_through};
use super::{add_node, all_requests, caption, fresh, play, play_to_end, running, scoreboard, send, since};
use ringside_core::{Span, Time};
use ringside_player::{Action, Excerpt, Intent, Past, Quorum, Request, Restart, Seek, Session, Setting};
use ringside_scene::{Ink, Mark, Selection, Shape, Size, StageView};
use ringside_sim::share::link::FileLink;
use ringside_sim::{Act, Capacity, ConfigChange, Recording, ScenarioFile, Workload};

/// The playground after three seconds at the usual rate, and four at 400 requests a second.
fn overloaded(seed: u64) -> Session {
    let mut session = running(seed);
    send(&mut session, Action::Rate(400));
    play(&mut session, 4_000);
    session
}

/// The picture's text alternative.
fn picture(session: &Session) -> String {
    session.scene(&Selection::default(), |scene| StageView::RING.describe(scene)).join(" ")
}

/// How busy each node is, in per cent.
fn loads(session: &Session) -> Vec<u32> {
    let picture = picture(session);
    let (_, list) = picture.split_once("Busy, in the last 1 s: ").expect("the nodes have a capacity");
    let words: Vec<&str> = list.split('.').next().unwrap_or_default().split([' ', ',']).collect();
    words.windows(2).filter(|pair| pair[1] == "%").map(|pair| pair[0].parse().expect("a share")).collect()
}

/// The successful requests a second, of those that began in the four seconds before the last one.
fn successes(session: &Session) -> usize {
    successes_since(session, 5)
}

/// The same, of those that began between this many seconds ago and one.
fn successes_since(session: &Session, seconds: u64) -> usize {
    let ago = |seconds: u64| Time::from_micros(session.time().as_micros() - seconds * 1_000_000);
    let counts = since(session, Time::ZERO).begun_within(ago(seconds)..ago(1));
    (counts.ok + counts.stale) / (seconds as usize - 1)
}

/// The marks of the Ring view, with its timeline.
fn marks(session: &Session) -> Vec<Mark> {
    let size = Size { width: 960.0, height: 540.0 };
    session.scene(&Selection::default(), |scene| StageView::RING.draw(scene, size)).expect("it is drawn").0
}

fn has_text(session: &Session, words: &str) -> bool {
    marks(session).iter().any(|mark| matches!(&mark.shape, Shape::Text { text, .. } if &**text == words))
}

fn set_capacity(capacity: Capacity) -> Action {
    let change = ConfigChange { capacity: Some(capacity), ..ConfigChange::default() };
    Action::Set(Setting::Named("Capacity".to_owned(), capacity.to_string(), change))
}

/// The time from the first request to the last, in seconds, once the traffic has played to its end.
fn length(session: &mut Session) -> u64 {
    play_to_end(session);
    let requests = session.recording().trace().ops();
    let starts: Vec<Time> = requests.iter().filter(|op| op.is_of_workload()).map(|op| op.start).collect();
    starts[starts.len() - 1].since(starts[0]).as_micros().div_ceil(1_000_000)
}

#[test]
fn five_nodes_keep_up_with_the_usual_rate_and_copies_cost_capacity() {
    for mut session in (1..=5).map(running) {
        let usual = loads(&session);
        assert!(usual.len() == 5 && usual.iter().all(|load| (28..=65).contains(load)), "{usual:?}");
        assert!(caption(&session).ends_with("Turn up the rate, or select a node and crash it."));
        send(&mut session, Action::Set(Setting::Quorum(Quorum::N, 5)));
        play(&mut session, 10_000);
        let copied = loads(&session);
        assert!(copied.len() == 5 && copied.iter().all(|load| (73..=80).contains(load)), "{copied:?}");
    }
}

#[test]
fn at_400_a_second_a_fifth_of_the_requests_fail_and_the_caption_gives_the_arithmetic() {
    for mut session in (1..=5).map(overloaded) {
        let moment = session.time();
        let expected = "The cluster is too small, so some requests fail. 400 requests a second, each to 3 replicas, are 1,200 \
                        reads and writes; 5 nodes can do 1,000. Add a node.";
        assert_eq!(play(&mut session, 5_000), [expected]);
        assert!((300..=345).contains(&successes(&session)), "{}", successes(&session));
        assert!(since(&session, moment).gets().percentile(500) > Some(Span::from_millis(100)));
    }
}

#[test]
fn the_caption_says_what_a_join_has_gained() {
    for mut session in (1..=5).map(overloaded) {
        send(&mut session, add_node());
        let captions = play(&mut session, 11_000);
        let [joining, joined, said] = &captions[..] else { panic!("{captions:#?}") };
        assert!(joining.starts_with("F is joining.") && joined.starts_with("F has joined."), "{captions:#?}");
        assert!(said.contains("nodes are still too few.") && said.ends_with("Add a node."), "{said}");
        let numbers: Vec<usize> = said.split([' ', '.']).filter_map(|word| word.parse().ok()).collect();
        let [6, 400, before, after] = numbers[..] else { panic!("{said}") };
        assert!((300..=345).contains(&before) && after.abs_diff(successes(&session)) <= 30, "{said}");
    }
}

#[test]
fn quick_presses_are_queued_and_end_the_overload() {
    for mut session in (1..=5).map(overloaded) {
        for _ in 0..5 {
            send(&mut session, add_node());
            play(&mut session, 200);
        }
        assert!(caption(&session).contains("are joining, one at a time."), "{}", caption(&session));
        let captions = play(&mut session, 20_000);
        let cured = "10 nodes keep up. The same 400 requests a second now spread over more nodes.";
        assert!(captions.iter().any(|it| it.starts_with(cured)), "{captions:#?}");
        assert!(successes(&session) >= 398, "{}", successes(&session));
        assert!(has_text(&session, "5 nodes join"));
        assert!(picture(&session).contains("F join: from 6."), "{}", picture(&session));
    }
}

#[test]
fn an_uneven_load_is_named_where_the_nodes_together_would_be_enough() {
    for mut session in (1..=3).map(running) {
        send(&mut session, Action::Rate(300));
        play(&mut session, 5_000);
        assert!(
            caption(&session).contains("are 900 reads and writes, spread unevenly; a node can do 200."),
            "{}",
            caption(&session)
        );

        send(&mut session, Action::Rate(400));
        play(&mut session, 2_000);
        (0..4).for_each(|_| send(&mut session, add_node()));
        let captions = play(&mut session, 20_000);
        let verdicts: Vec<_> = captions.iter().filter(|it| it.starts_with("9 nodes ")).collect();
        let is_final = |it: &&String| {
            !it.contains("Add a node")
                && (it.starts_with("9 nodes keep up.") || it.contains("hold the hot key key1"))
        };
        assert!(!verdicts.is_empty() && verdicts.iter().all(is_final), "{captions:#?}");
    }
}

#[test]
fn a_lower_rate_ends_the_overload_and_is_not_blamed_for_the_queues_that_drain() {
    for mut session in (1..=3).map(overloaded) {
        send(&mut session, Action::Rate(100));
        let captions = play(&mut session, 4_000);
        assert_eq!(captions[0], "The clients now make 100 requests a second.");
        assert!(
            !captions.iter().any(|it| it.contains("Add a node.") || it.contains("cannot")),
            "{captions:#?}"
        );
        assert_eq!(successes_since(&session, 2), 100);
    }
}

#[test]
fn the_timeline_and_its_close_ups_count_from_the_start_of_the_traffic() {
    let mut session = overloaded(1);
    assert!(session.time() > Time::ZERO + Span::from_secs(26));
    assert!(["0", "10 s", "30 s"].iter().all(|time| has_text(&session, time)) && !has_text(&session, "40 s"));
    let request = step_through(&mut session);
    let start = op(&session, request).start.since(session.recording().acts()[0].at);
    let tenths = (start.as_micros() + 50_000) / 100_000;
    let time = format!(" at {} s ", tenths as f64 / 10.0);
    assert!(caption(&session).contains(&time), "{time}: {}", caption(&session));
}

#[test]
fn the_ring_has_dots_for_the_hot_keys_only() {
    let is_key = |mark: &&Mark| {
        matches!(mark.shape, Shape::Circle { radius, .. } if radius >= 2.0) && mark.fill == Some(Ink::Muted)
    };
    let mut session = running(1);
    for _ in 0..5 {
        play(&mut session, 1_000);
        let dots = marks(&session).iter().filter(is_key).count();
        assert!((8..=14).contains(&dots), "{dots}");
    }
}

#[test]
fn a_new_rate_or_a_join_leaves_15_seconds_to_watch_up_to_a_minute() {
    let after = |moves: &[(u64, Action)]| {
        let mut session = fresh(1);
        send(&mut session, Action::RunTraffic(Workload { rate: 50, ..Session::TRAFFIC }));
        for (seconds, action) in moves {
            play(&mut session, seconds * 1_000 - 100);
            send(&mut session, action.clone());
        }
        length(&mut session)
    };
    assert_eq!(after(&[(5, Action::Rate(60))]), 30);
    assert_eq!(after(&[(25, Action::Rate(60))]), 40);
    assert_eq!(after(&[(25, add_node())]), 40);
    assert_eq!(after(&[(25, Action::Act(Act::Crash(super::C)))]), 30);
    assert_eq!(after(&[(29, Action::Rate(60)), (14, add_node()), (14, Action::Rate(50))]), 60);
}

#[test]
fn the_limit_is_lifted_when_the_traffic_ends_and_neither_change_is_told() {
    for is_stopped in [false, true] {
        let mut session = fresh(1);
        send(&mut session, Action::RunTraffic(Workload { lasts: Span::from_secs(3), ..Session::TRAFFIC }));
        let mut said = play(&mut session, 1_000);
        assert_eq!(session.tuned_capacity(), Capacity::of(200));
        if is_stopped {
            send(&mut session, Action::Act(Act::StopWorkloads));
        }
        said.extend(play(&mut session, 3_000));
        assert_eq!((session.tuned_capacity(), session.traffic_rate()), (Capacity::Unlimited, None));
        assert!(picture(&session).contains("Busy, in the last"), "the picture stays that of the traffic");
        said.push(picture(&session));
        assert!(!said.iter().any(|it| it.contains("apacity")), "{said:#?}");
        assert!(session.handle(Action::Rate(400)).is_err());

        let end = session.position();
        send(&mut session, Action::Ask(Request::put("cart", "tea")));
        send(&mut session, Seek::End);
        assert_eq!(session.recording().trace().work_between(end, u64::MAX).len(), 0);
    }
}

#[test]
fn only_the_playground_gets_a_capacity_and_a_visitors_own_stays() {
    let mut other = Session::open(ScenarioFile::parse("ringside = 2").unwrap(), Vec::new());
    let mut workbench = fresh(1);
    send(&mut workbench, Intent::Workbench(true));
    for session in [&mut other, &mut workbench] {
        send(session, Action::RunTraffic(Session::TRAFFIC));
        play(session, 500);
        assert_eq!(session.tuned_capacity(), Capacity::Unlimited);
    }

    let mut session = running(1);
    send(&mut session, set_capacity(Capacity::of(400)));
    send(&mut session, Action::Act(Act::StopWorkloads));
    play(&mut session, 1_000);
    send(&mut session, Action::Restart(Restart::Nodes(7)));
    send(&mut session, Action::RunTraffic(Session::TRAFFIC));
    assert_eq!(session.tuned_capacity(), Capacity::of(400));
}

/// Traffic with two new rates and a join that extends it, played to its end.
fn eventful(seed: u64) -> Session {
    let mut session = fresh(seed);
    send(&mut session, Action::RunTraffic(Workload { lasts: Span::from_secs(4), ..Session::TRAFFIC }));
    for action in [Action::Rate(50), Action::Rate(380), add_node()] {
        play(&mut session, 1_100);
        // A step cannot follow a request of the same microsecond, so a code block would differ after such an action.
        session.frame(1.234);
        send(&mut session, action);
    }
    play_to_end(&mut session);
    session
}

#[test]
fn the_traffic_stays_one_in_its_picture_its_link_and_its_code_block() {
    for mut session in (1..=3).map(eventful) {
        let counts = session.recording().traffic(session.position()).counts();
        let total = format!("{} requests", ringside_scene::text::grouped(counts.all()));
        assert!(counts.failed > 0 && caption(&session).contains(&total), "{}", caption(&session));

        let mut bookmark = session.bookmark();
        bookmark.link = FileLink::parse(&bookmark.link.to_text()).unwrap();
        let mut shared = Session::of_bookmark(&bookmark, Past::default());
        send(&mut shared, Intent::Resume(Box::new(bookmark)));
        while shared.is_seeking() {
            shared.run_on(10_000);
            shared.head_on();
        }
        assert_eq!(picture(&shared), picture(&session));

        let mut written =
            Recording::open(ScenarioFile::parse(&Excerpt::of(&session).text).unwrap(), Vec::new());
        written.run_story(u64::MAX);
        assert_eq!(written.traffic(written.len()).counts(), counts);
        assert_eq!(written.snapshot(written.len()).capacity, Capacity::Unlimited);

        send(&mut session, Action::Compare(Some("capacity=none".to_owned())));
        let failed = ringside_scene::text::grouped(counts.failed);
        assert!(scoreboard(&session).contains(&failed), "{}", scoreboard(&session));
    }
}

#[test]
fn undo_takes_back_one_rate_or_one_join_with_its_extension() {
    let mut session = eventful(1);
    let bookmark = session.bookmark();
    let mut opened = Session::of_bookmark(&bookmark, Past::default());
    send(&mut opened, Intent::Resume(Box::new(bookmark)));
    for session in [&mut session, &mut opened] {
        for rate in [380, 50, 150] {
            let acts = session.recording().acts().len();
            send(session, Intent::Undo);
            assert_eq!(session.traffic_rate(), Some(rate));
            assert_eq!(acts - session.recording().acts().len(), if rate == 380 { 2 } else { 1 });
        }
        assert!((160..170).contains(&all_requests(session)), "{}", all_requests(session));
    }
}
