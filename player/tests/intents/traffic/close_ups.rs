//! From the traffic to one of its requests, and back.

use super::{C, D, caption, choose, fresh, play, running, send};
use crate::moves::{self, Move};
use crate::{built_in, for_any, open};
use proptest::collection::vec;
use proptest::prelude::*;
use ringside_core::{NodeId, RequestId, Span};
use ringside_player::units::Unit;
use ringside_player::{
    Action, Bookmark, Excerpt, Intent, Past, Quorum, Remark, Request, Seek, Session, Setting,
};
use ringside_scene::sift::{Filter, Sifted};
use ringside_scene::{CloseUp, Mark, Selection, Shape, Size, StageView, narrate, why};
use ringside_sim::{Act, Judged, Op, OpOutcome, Workload};

/// Follows the caption's link.
pub(super) fn step_through(session: &mut Session) -> RequestId {
    assert!(session.offers_close_up(&Selection::default()));
    let request = session.scene(&Selection::default(), |scene| scene.sample()).expect("it is offered");
    send(session, Intent::CloseUp(Some(request)));
    request
}

/// The captions from here to the last step.
pub(super) fn steps(session: &mut Session) -> Vec<String> {
    let mut captions = vec![caption(session)];
    while session.has_next() {
        send(session, Seek::Next);
        captions.push(caption(session));
        assert!(captions.len() < 30, "{captions:#?}");
    }
    captions
}

fn reasons(session: &Session) -> String {
    session.scene(&Selection::default(), |scene| why::event(scene.view())).join(" ")
}

pub(super) fn op(session: &Session, request: RequestId) -> Op {
    session.recording().trace().op(request).expect("it exists").clone()
}

/// Three seconds into an outage of C and D under a strict quorum.
pub(super) fn outage(seed: u64) -> Session {
    with_outage(running(seed))
}

fn with_outage(mut session: Session) -> Session {
    send(&mut session, choose(ringside_core::Quorum::Strict));
    [C, D].into_iter().for_each(|node| send(&mut session, Action::Act(Act::Crash(node))));
    play(&mut session, 3_000);
    session
}

/// What a visitor can tell of a session.
fn seen(session: &Session) -> (Bookmark, String, bool, bool, Past) {
    (
        session.bookmark(),
        caption(session),
        session.playing(),
        session.runs_traffic(),
        session.past(usize::MAX),
    )
}

#[test]
fn an_outage_leads_to_a_failed_request_whose_reasons_name_both_crashes() {
    // Siblings pile up only if a key has many requests.
    let with_few_keys = |seed| {
        let mut session = fresh(seed);
        send(&mut session, Action::RunTraffic(Workload { keys: 10, zipf: None, ..Session::TRAFFIC }));
        play(&mut session, 3_000);
        (with_outage(session), "are puts that timed out")
    };
    for (mut session, siblings) in (1..=5).flat_map(|seed| [(outage(seed), ""), with_few_keys(seed)]) {
        let request = step_through(&mut session);
        assert_ne!(op(&session, request).end.map(|end| end.outcome), Some(OpOutcome::Ok));
        assert!(!session.playing());
        let captions = steps(&mut session);
        assert!(captions[0].starts_with("This ") && captions[0].contains(" Client "), "{captions:#?}");
        let answer =
            captions.iter().find(|it| it.starts_with("The get failed") || it.starts_with("The put timed"));
        assert!(answer.is_some_and(|it| it.contains(siblings) && it.contains(" down")), "{captions:#?}");
        let answered = op(&session, request).end.map_or(0, |end| end.position);
        send(&mut session, Seek::Position(answered));
        let reasons = reasons(&session);
        assert!(reasons.contains("C crashes") && reasons.contains("D crashes"), "{reasons}");
        assert!(["manual", "load1", "stood in"].iter().all(|words| !reasons.contains(words)), "{reasons}");
    }
}

#[test]
fn a_request_whose_coordinator_has_crashed_blames_that_crash_and_no_other_node() {
    let mut blamed = 0;
    for seed in 1..=12 {
        let mut session = running(seed);
        send(&mut session, Action::Act(Act::Crash(C)));
        play(&mut session, 2_000);
        let is_coordinating = |session: &Session, op: &Op| {
            op.end_by(session.position()).is_none()
                && op.coordinator.is_some_and(|(node, since)| node == D && since <= session.position())
        };
        let pending = |session: &Session| {
            let mut ops = session.recording().trace().requests().iter();
            ops.find(|op| is_coordinating(session, op)).map(|op| op.request)
        };
        send(&mut session, Seek::Pause);
        while pending(&session).is_none() {
            send(&mut session, Seek::Forward(Some(Unit::Event)));
        }
        let request = pending(&session);
        send(&mut session, Action::Act(Act::Crash(D)));
        send(&mut session, Seek::Play);
        play(&mut session, 4_000);
        send(&mut session, Intent::CloseUp(request));
        let captions = steps(&mut session);
        let failures: Vec<&String> = captions
            .iter()
            .filter(|it| it.starts_with("The get failed") || it.starts_with("The put timed out"))
            .collect();
        assert!(
            failures
                .iter()
                .all(|it| it.contains(". Node D crashed before it could answer.") && !it.contains("skipped")),
            "{captions:#?}"
        );
        blamed += failures.len();
    }
    assert!(blamed >= 12, "only {blamed} captions are about such a failure");
}

#[test]
fn a_stale_get_after_a_restart_comes_after_the_put_that_it_missed_and_the_restart() {
    let mut told = 0;
    for seed in 1..=10 {
        let mut session = running(seed);
        send(&mut session, Action::Set(Setting::Quorum(Quorum::R, 1)));
        send(&mut session, Action::Act(Act::Crash(C)));
        play(&mut session, 3_000);
        send(&mut session, Action::Act(Act::Restart(C)));
        let restart = session.position();
        play(&mut session, 1_000);
        let run = session.recording();
        let has_missed_outage = |get: &&Op| {
            get.start_at > restart
                && get.end_by(session.position()).is_some()
                && run.is_stale(get)
                && get.via == C
                && CloseUp::of(run, get.request)
                    .and_then(|close_up| run.trace().op(close_up.first()))
                    .is_some_and(|put| put.end_by(restart).is_some())
        };
        let Some(get) = run.trace().requests().iter().find(has_missed_outage).map(|op| op.request) else {
            continue;
        };
        send(&mut session, Intent::CloseUp(Some(get)));
        assert!(caption(&session).contains("was stale. Step back for the put that it missed."));
        send(&mut session, Seek::Start);
        let captions = steps(&mut session);
        let place = |words: &str| captions.iter().position(|it| it.contains(words));
        if place("C restarts").is_some() {
            let cause = "C replied, which meets R = 1. But C was down during the put of v";
            let order = ["missed this put", "The put succeeded", "C restarts", "This get at", cause];
            assert!(order.map(place).is_sorted() && place(order[0]) == Some(0), "{captions:#?}");
            told += 1;
        }
    }
    assert!(told >= 3, "only {told} seeds have such a get");
}

#[test]
fn a_get_with_siblings_says_which_client_had_not_seen_which_value() {
    let mut session = running(1);
    let has_siblings = |op: &&Op| {
        let found = op.end_by(session.position()).and_then(|end| end.returned.as_ref());
        !op.kind.is_write() && found.is_some_and(|found| found.values().count() == 2)
    };
    let get = session.recording().trace().requests().iter().rfind(has_siblings).map(|op| op.request);
    send(&mut session, Intent::CloseUp(get));
    let captions = steps(&mut session);
    let answer = captions.iter().find(|it| it.starts_with("The get returned 2 siblings: v"));
    assert!(
        answer.is_some_and(|it| it.contains("had not seen client ") && it.contains("kept")),
        "{captions:#?}"
    );
}

#[test]
fn the_link_keeps_to_the_requests_that_the_caption_is_about() {
    let mut session = outage(1);
    send(&mut session, choose(ringside_core::Quorum::Sloppy));
    let mended = session.position();
    play(&mut session, 2_000);
    let request = step_through(&mut session);
    assert!(op(&session, request).start_at > mended);

    // The caption at the end counts all requests.
    send(&mut session, Action::Act(Act::StopWorkloads));
    play(&mut session, 2_000);
    let request = step_through(&mut session);
    assert_ne!(op(&session, request).end.map(|end| end.outcome), Some(OpOutcome::Ok));
}

#[test]
fn the_link_right_after_an_action_leads_to_a_recent_request() {
    let mut session = running(1);
    play(&mut session, 5_000);
    send(&mut session, Action::Set(Setting::Quorum(Quorum::W, 3)));
    let now = session.time();
    let request = step_through(&mut session);
    assert!(now.since(op(&session, request).start) < Span::from_secs(1));
}

#[test]
fn play_goes_through_a_close_up_within_half_a_minute_and_then_begins_it_again() {
    let mut session = outage(2);
    step_through(&mut session);
    for _ in 0..2 {
        send(&mut session, Seek::Play);
        assert!(session.playing());
        let captions = play(&mut session, 30_000);
        assert!(!session.playing() && session.is_close_up() && captions.len() > 1, "{captions:#?}");
    }
}

#[test]
fn an_action_happens_where_the_traffic_was_and_a_refused_one_stays_in_the_close_up() {
    let mut session = outage(3);
    let moment = session.time();
    step_through(&mut session);
    let before = seen(&session);
    assert!(session.handle(Action::Act(Act::Crash(NodeId(9)))).is_err());
    assert!(seen(&session) == before);

    send(&mut session, Action::Act(Act::Restart(C)));
    assert!(!session.is_close_up() && session.plays_traffic());
    assert_eq!(session.recording().acts().last().map(|last| last.at), Some(moment));
}

#[test]
fn a_request_that_is_pending_or_missing_is_refused() {
    let mut session = outage(1);
    let ops = session.recording().trace().requests();
    let pending = ops.iter().find(|op| op.end_by(session.position()).is_none()).map(|op| op.request);
    for request in [pending, Some(RequestId(u64::MAX)), Some(RequestId(0))] {
        assert!(session.handle(Intent::CloseUp(request)).is_err() && session.plays_traffic());
    }
    let mut bookmark = session.bookmark();
    bookmark.request = Some("load7-1".to_owned());
    let opened = open(&bookmark, Past::default());
    assert!(opened.warns() && opened.status().contains("no request “load7-1”") && !opened.is_close_up());
}

#[test]
fn a_visitors_own_request_among_the_traffic_is_hidden_too() {
    let mut session = running(1);
    send(&mut session, Action::Ask(Request::put("key1", "tea")));
    play(&mut session, 15_000);
    step_through(&mut session);
    steps(&mut session);
    assert_eq!(session.scene(&Selection::default(), |scene| scene.answers(5)).len(), 1);
    assert_eq!(session.spoken_request(), None);
    let size = Size { width: 960.0, height: 540.0 };
    let (marks, _) =
        session.scene(&Selection::default(), |scene| StageView::SEQUENCE.draw(scene, size)).unwrap();
    let is_lane = |mark: &Mark| matches!(&mark.shape, Shape::Text { text, .. } if &**text == "client");
    assert!(!marks.iter().any(is_lane), "the visitor's client has no lane");
}

#[test]
fn the_end_of_a_close_up_is_not_the_end_of_the_run_for_the_checkers_and_its_log_has_no_other_request() {
    let mut session = outage(1);
    step_through(&mut session);
    send(&mut session, Seek::End);
    let question = session.question().expect("nothing is checked yet");
    session.answer(question.moment, Ok(Judged::default()));
    assert!(session.at_end() && !session.judgements().1);

    let close_up = session.close_up().expect("it is open");
    let lines = Sifted::default()
        .follow_close_up(0, session.recording().trace(), close_up, &Filter::default())
        .to_vec();
    let asks = session.view(&Selection::default(), |view| {
        lines.iter().filter(|at| narrate::line(view, **at).starts_with("Client ")).count()
    });
    assert!((1..=2).contains(&asks), "{asks} lines are about clients");
}

#[test]
fn a_link_to_a_long_run_opens_its_close_up_once_that_is_simulated() {
    let mut session = fresh(1);
    send(
        &mut session,
        Action::RunTraffic(Workload { rate: 1_000, lasts: Span::from_secs(8), ..Session::TRAFFIC }),
    );
    send(&mut session, Seek::End);
    step_through(&mut session);
    let mut opened = open(&session.bookmark(), Past::default());
    assert!(opened.is_seeking() && !opened.is_close_up());
    while opened.is_seeking() {
        opened.run_on(10_000);
        opened.head_on();
    }
    assert!(opened.bookmark() == session.bookmark());
}

#[test]
fn a_figure_of_a_close_up_has_the_traffic_and_says_so() {
    let mut session = outage(1);
    send(&mut session, Seek::Pause);
    let of_traffic = Excerpt::of(&session);
    step_through(&mut session);
    let excerpt = Excerpt::of(&session);
    assert_eq!((excerpt.text, excerpt.at), (of_traffic.text, of_traffic.at));
    assert!(excerpt.remarks.contains(&Remark::LacksCloseUp));
}

#[test]
fn the_workbench_of_a_lesson_keeps_its_answers_and_its_tab() {
    let mut session = open(&built_in("quorum-overlap"), Past::default());
    while session.handle(Intent::Answer(1)).is_err() {
        send(&mut session, Seek::NextStop);
    }
    send(&mut session, Intent::Workbench(true));
    send(&mut session, Action::RunTraffic(Workload { lasts: Span::from_secs(1), ..Session::TRAFFIC }));
    send(&mut session, Seek::End);
    send(&mut session, Intent::View(Some(StageView::CHARTS)));
    let before = seen(&session);
    let last = session.recording().trace().requests().iter().rfind(|op| op.is_of_workload());
    let last = last.map(|op| op.request);
    send(&mut session, Intent::CloseUp(last));
    assert!(session.chosen_view().is_none() && steps(&mut session).len() > 2);
    send(&mut session, Intent::CloseUp(None));
    assert!(seen(&session) == before && session.answers().all().count() == 1);
}

/// Lets two sessions make the same moves, while one of them also looks at a request before each.
fn check_that_looking_changes_nothing(cases: u32) {
    let file = built_in("five-nodes").link.file;
    let looks = proptest::sample::select(vec![
        Move::Go(Seek::Next),
        Move::Go(Seek::Next),
        Move::Go(Seek::Forward(None)),
        Move::Go(Seek::Back(None)),
        Move::Go(Seek::Play),
        Move::Go(Seek::End),
        Move::Go(Seek::Start),
        Move::Go(Seek::Timeline(0.7)),
        Move::Wait(7),
        Move::Select(2),
    ]);
    let is_action = |next: &Move| {
        next.intents(&fresh(1)).first().is_some_and(|first| matches!(first, Intent::Do(_) | Intent::Undo))
    };
    let turn = (vec(looks, 0..7), proptest::bool::ANY, moves::any(&file).prop_filter("an action", is_action));
    for_any(&(1..1_000_u64, proptest::bool::ANY, vec(turn, 1..5)), cases, |(seed, is_workbench, turns)| {
        let [mut plain, mut looking] = [(); 2].map(|()| {
            let mut session = fresh(seed);
            send(&mut session, Intent::Workbench(is_workbench));
            send(&mut session, Action::RunTraffic(Workload { rate: 40, ..Session::TRAFFIC }));
            session
        });
        for (looks, returns, action) in turns {
            prop_assert_eq!(play(&mut plain, 700), play(&mut looking, 700));
            if looking.offers_close_up(&Selection::default()) {
                step_through(&mut looking);
                for look in looks {
                    look.intents(&looking).into_iter().for_each(|intent| send(&mut looking, intent));
                    play(
                        &mut looking,
                        if let Move::Wait(frames) = look { 100 * u64::from(frames) } else { 0 },
                    );
                    prop_assert!(looking.is_close_up() && looking.runs_traffic() == plain.runs_traffic());
                }
                send(&mut looking, Seek::Pause);
                let mut shared = open(&looking.bookmark(), Past::default());
                prop_assert!(shared.bookmark() == looking.bookmark());
                prop_assert_eq!(caption(&shared), caption(&looking));
                send(&mut shared, Intent::CloseUp(None));
                prop_assert_eq!(shared.bookmark().link, plain.bookmark().link);
            }
            if returns {
                send(&mut looking, Intent::CloseUp(None));
                prop_assert!(seen(&looking) == seen(&plain));
            }
            for intent in action.intents(&plain) {
                prop_assert_eq!(looking.handle(intent.clone()).is_ok(), plain.handle(intent).is_ok());
                prop_assert_eq!(looking.finish_comparison().is_ok(), plain.finish_comparison().is_ok());
            }
            send(&mut looking, Intent::CloseUp(None));
            prop_assert!(seen(&looking) == seen(&plain), "{} | {}", caption(&looking), caption(&plain));
        }
        Ok(())
    });
}

#[test]
fn looking_at_a_few_requests_changes_nothing() {
    check_that_looking_changes_nothing(8);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn looking_at_a_request_adds_nothing_to_the_run_or_to_undo_and_its_link_opens_it() {
    check_that_looking_changes_nothing(200);
}

#[test]
fn a_nodes_menu_has_the_changes_of_the_present() {
    let mut session = running(1);
    let early = session.recording().trace().op_named("load1-5").map(|op| op.request);
    for node in [C, D] {
        send(&mut session, Action::Remove(node));
        play(&mut session, 10_000);
    }
    send(&mut session, Intent::CloseUp(early));
    assert!(session.can_join(C) && session.obstacle_to_removal().is_some());
}

#[test]
fn only_a_caption_about_traffic_has_the_link_and_then_no_other_of_that_name() {
    let mut session = running(1);
    let offers = |session: &Session| session.offers_close_up(&Selection::default());
    for (view, has_link) in [
        (StageView::QUORUM, false),
        (StageView::MERKLE, false),
        (StageView::CHARTS, true),
        (StageView::RING, true),
    ] {
        send(&mut session, Intent::View(Some(view)));
        assert_eq!(offers(&session), has_link, "{}", view.name());
    }
    for action in [Act::Partition(vec![vec![NodeId(4)]]), Act::Repair(NodeId(1))] {
        send(&mut session, Action::Act(action));
    }
    for _ in 0..10 {
        send(&mut session, Seek::Play);
        play(&mut session, 100);
        send(&mut session, Seek::Pause);
        assert!(!offers(&session) || session.first_step_of_action().is_none());
    }
}
