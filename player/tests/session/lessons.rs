//! The stops and the tasks of lessons.

use crate::AT_ONCE;
use crate::common::Visit;
use ringside_core::{Key, Span, Time};
use ringside_player::units::Unit;
use ringside_player::{Action, Restart, Seek, Session};
use ringside_sim::lesson::{Way, done, walk};
use ringside_sim::scenario::builtins;
use ringside_sim::{Act, Ratio, Recording, Scenario, ScenarioFile, Step, When, Workload, WorkloadRole};

fn lessons() -> impl Iterator<Item = (&'static str, ScenarioFile)> {
    let all = builtins().map(|(name, text)| (name, ScenarioFile::parse(text).expect(name)));
    all.filter(|(_, file)| file.scenario().lesson.is_some())
}

/// Plays until the clock stops by itself.
fn play(session: &mut Session) {
    session.send(Seek::Play);
    for _ in 0..1_000_000 {
        session.run_on(AT_ONCE);
        if !session.frame(100.0) {
            return;
        }
    }
    panic!("it plays for ever: {}", session.status());
}

#[test]
fn where_nodes_are_to_be_selected_the_ring_shows_the_key_that_comes() {
    let (_, file) = lessons().find(|(name, _)| *name == "consistent-hashing").expect("it is a lesson");
    let mut session = Session::open(file, Vec::new());
    let mut ahead = Vec::new();
    for number in 0..4 {
        session.send(Seek::Stop(number));
        ahead.push(session.key_ahead());
    }
    assert_eq!(ahead, [None, None, Some(Key::new("list")), None]);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn playing_pauses_at_each_stop_and_goes_on_from_there() {
    for (name, file) in lessons() {
        let spots = file.scenario().lesson.as_ref().expect("it is a lesson").spots(&{
            let mut recording = Recording::open(file.clone(), Vec::new());
            recording.run_to_end();
            recording
        });
        let mut session = Session::open(file, Vec::new());
        for (number, spot) in spots.iter().enumerate() {
            // A stop that waits for a manual action is not reached without it.
            let Some(spot) = spot else { continue };
            play(&mut session);
            assert_eq!((session.position(), session.time()), (spot.position, spot.at), "{name}");
            assert_eq!(session.lesson_step(), number + 1, "{name}");
            assert!(session.status().contains(&format!("Step {} of ", number + 1)), "{name}");
        }
        play(&mut session);
        assert!(session.at_end(), "{name}: {}", session.status());
    }
}

#[test]
fn the_walk_on_the_page_is_the_walk_of_the_command_line() {
    for (name, file) in lessons() {
        let (walked, run) = walk(&file);
        let mut session = Session::open(file, Vec::new());
        for (number, walked) in walked.iter().enumerate() {
            session.send_still(Seek::NextStop);
            assert_eq!(session.lesson_step(), number + 1, "{name}: {}", session.status());
            assert_eq!(Some(session.time()), walked.at, "{name}");
            session.send_still(Action::SolveTask(number));
        }
        session.simulate_all();
        assert_eq!(session.recording().acts(), run.acts(), "{name}");
        assert_eq!(session.recording().digest(), run.digest(), "{name}");
    }
}

#[test]
fn where_nothing_moves_what_is_done_for_the_visitor_shows_its_answer() {
    for (name, file) in lessons() {
        let lesson = file.scenario().lesson.clone().expect("it is a lesson");
        let mut session = Session::open(file, Vec::new());
        for (number, stop) in lesson.stops.iter().enumerate() {
            session.send_still(Seek::NextStop);
            let asked =
                session.recording().trace().ops().partition_point(|op| op.start_at <= session.position());
            session.send_still(Action::SolveTask(number));
            assert_eq!(session.lesson_step(), number + 1, "{name}");
            let Some(Way::Deeds(deeds)) = stop.task.as_ref().map(|task| &task.way) else { continue };
            if !deeds.iter().any(|deed| matches!(deed.act, Act::Operation(_))) {
                continue;
            }
            let op = session.recording().trace().ops().get(asked).expect("it was asked");
            let answered = op.end.as_ref().map(|end| end.position);
            let next = session.spots().get(number + 1).copied().flatten().map(|spot| spot.position);
            let shown = answered.is_some_and(|end| end <= session.position());
            assert!(shown || next <= answered, "{name}, stop {number}: {answered:?}, {next:?}");
        }
    }
}

#[test]
fn a_stop_behind_much_that_is_not_known_yet_is_far() {
    let file = ringside_sim::scenario::builtin("stale-read").expect("it is built in");
    let mut scenario = Scenario::parse(file).expect("it is right");
    let far = Time::from_micros(20_000_000);
    let act = Act::Workload(Workload {
        clients: 2,
        rate: 100,
        keys: 3,
        zipf: None,
        reads: Ratio::ZERO,
        lasts: Span::from_secs(30),
        role: WorkloadRole::Plain,
    });
    let begin = Time::from_micros(100_000);
    scenario.steps.push(Step { when: When::At(begin), act, say: None });
    let stops = &mut scenario.lesson.as_mut().expect("it is a lesson").stops;
    let last = stops.len() - 1;
    stops[last].when = When::At(far);
    let mut session = Session::open(scenario.into(), Vec::new());
    session.run_on(1);
    assert!(!session.is_far(None) && !session.is_far(Some(0)) && session.is_far(Some(last)));
    session.send(Seek::Stop(last - 1));
    assert!(session.is_far(None), "the next one is");
    session.send(Seek::Stop(last));
    assert_eq!((session.time(), session.is_far(Some(last))), (far, false));
}

#[test]
fn steps_go_back_the_way_they_came() {
    let file = ringside_sim::scenario::builtin("stale-read").expect("it is built in");
    let mut session = Session::open(ScenarioFile::parse(file).expect("it is right"), Vec::new());
    session.send(Seek::Stop(1));
    assert_eq!(session.lesson_step(), 2, "at the question");
    session.send_still(Seek::NextStop);
    session.send_still(Action::SolveTask(2));
    assert_eq!((session.lesson_step(), session.recording().acts().len()), (3, 2));
    session.send(Seek::PreviousStop);
    assert_eq!(session.lesson_step(), 3, "where the step began, before what was done there");
    assert_eq!(session.recording().acts().len(), 2, "the branch stays");
    session.send(Seek::PreviousStop);
    session.send(Seek::PreviousStop);
    session.send(Seek::PreviousStop);
    assert_eq!((session.lesson_step(), session.position()), (0, 0));
    for step in [1, 2, 3, 4] {
        session.send_still(Seek::NextStop);
        assert_eq!(session.lesson_step(), step);
    }
    session.send_still(Seek::NextStop);
    assert!(session.at_end());
    session.send_still(Seek::NextStop);
    assert_eq!(session.status(), "This is the end of the lesson.");
}

#[test]
fn what_is_done_by_hand_one_act_after_the_other_counts_as_what_the_page_does() {
    for (name, text) in builtins() {
        let file = ScenarioFile::parse(text).expect(name);
        let Some(lesson) = file.scenario().lesson.clone() else { continue };
        let (walked, _) = walk(&file);
        let mut session = Session::open(file, Vec::new());
        for (number, stop) in lesson.stops.iter().enumerate() {
            session.send_still(Seek::NextStop);
            assert_eq!(session.lesson_step(), number + 1, "{name}: one Next goes to the next stop");
            if let Some(Way::Vnodes(vnodes)) = stop.task.as_ref().map(|task| &task.way) {
                session.send(Action::Restart(Restart::TokensAtStop(*vnodes)));
            }
            for deed in stop.deeds() {
                let act = deed.act(session.recording());
                session.send_still(Action::Act(act));
            }
        }
        session.simulate_all();
        let by_hand = done(session.recording(), session.recording().len());
        for ((number, by_hand), walked) in by_hand.into_iter().enumerate().zip(&walked) {
            assert!(
                by_hand != Some(false) || walked.done != Some(true),
                "{name}, {}",
                lesson.stops[number].name
            );
        }
    }
}

#[test]
fn the_acts_of_a_task_are_played_with_the_time_between_them() {
    let file = ringside_sim::scenario::builtin("stale-read").expect("it is built in");
    let scenario = Scenario::parse(file).expect("it is right");
    let mut session = Session::open(scenario.clone().into(), Vec::new());
    session.send(Seek::Stop(2));
    session.send(Action::SolveTask(2));
    assert!(session.playing() && session.recording().acts().len() == 1, "the release is under way");
    while session.playing() {
        session.frame(16.0);
    }
    assert_eq!(session.recording().acts(), walk(&scenario.clone().into()).1.acts());
    assert!(session.status().starts_with("again get cart: ok after"), "{}", session.status());
    session.send(Seek::Stop(2));
    session.send(Action::SolveTask(2));
    session.send(Seek::Forward(Some(Unit::Event)));
    assert!(!session.playing() && session.recording().acts().len() == 2, "a press does all of it");
}
