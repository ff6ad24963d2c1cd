//! Every answer that the controls of a task offer: a right one makes the closing text true, and a wrong one can be corrected.

use crate::common::{Visit, check_tasks, open, resume_lesson, watch};
use ringside_core::{Key, Level, Siblings, Span, Time};
use ringside_player::{Action, LessonStep, Restart, Seek, Session, Setting};
use ringside_sim::scenario::builtins;
use ringside_sim::vocabulary::{LEVELS, SETTINGS};
use ringside_sim::{Act, ConfigChange, OpOutcome, Recording};

/// Everything that the control for one action of a task can do.
fn offered(act: &Act, n: u32) -> Vec<Act> {
    let Act::Set(change) = act else { return vec![act.clone()] };
    let none = ConfigChange::default;
    let lists = SETTINGS.iter().filter(|setting| setting.value(change).is_some());
    let mut all: Vec<ConfigChange> = lists.flat_map(ringside_sim::vocabulary::Setting::offered).collect();
    if change.r.is_some() {
        all.extend((1..=n).map(|r| ConfigChange { r: Some(r), ..none() }));
    }
    if change.w.is_some() || change.write_level.is_some() {
        all.extend((1..=n).map(|w| ConfigChange { w: Some(w), ..none() }));
    }
    if change.write_level.is_some() {
        all.extend(LEVELS.iter().map(|(_, level)| ConfigChange { write_level: Some(*level), ..none() }));
    }
    assert!(all.contains(change), "no control offers {change:?}");
    all.into_iter().map(Act::Set).collect()
}

/// Uses the task's controls, and presses Next.
fn attempt(session: &mut Session, acts: &[Act]) {
    for act in acts.iter().cloned() {
        session.send_still(if let Act::Set(change) = act {
            Action::Set(Setting::Named("Setting".into(), "chosen".into(), change))
        } else {
            Action::ForTask(act)
        });
    }
    session.send(Seek::NextStop);
    watch(session);
    check_tasks(session);
}

/// What the step says of the reader's attempt.
fn response(session: &Session) -> String {
    let step = session.current_step(session.answers()).expect("a stop is reached");
    step.previous_mistake.or_else(|| step.task?.note).unwrap_or_default()
}

/// Whether a run shows what the closing text of its lesson's task says beyond the task's own check.
fn bears_out(name: &str, run: &Recording, text: &str) -> bool {
    let op = |id| run.trace().op_named(id).expect("it has begun");
    let end = |id| op(id).end.as_ref().expect("it has ended");
    let stored = |ms: u64, node: &str, key: &str| -> Siblings {
        let then = run.snapshot(run.position_at(Time::from_micros(ms * 1_000)));
        then.nodes[run.setup().node(node).expect("it is a node").index()]
            .store
            .get(&Key::new(key))
            .cloned()
            .unwrap_or_default()
    };
    let has = |ms, node, key, value: &str| stored(ms, node, key).values().any(|it| it.as_str() == value);
    let has_tombstone = |ms, node| !stored(ms, node, "list").is_empty() && !has(ms, node, "list", "bread");
    let is_acked_in_west = |id| end(id).replies.iter().any(|node| run.setup().name(*node).starts_with('w'));
    match name {
        "both-sides-say-ok" => end("w3").outcome == OpOutcome::Unknown && op("w3").hinted.len() == 2,
        "deleted-data-comes-back" => {
            let is_purged = stored(14_000, "A", "list").is_empty();
            has_tombstone(12_000, "A")
                && has_tombstone(12_000, "B")
                && [12_999, 13_999].map(|ms| has(ms, "C", "list", "bread")) == [true, false]
                && (is_purged || !text.contains("purged"))
        }
        "near-or-everywhere" => {
            is_acked_in_west("w2") && end("w2").at.since(op("w2").start) == Span::from_millis(80)
        }
        "one-site-is-gone" => !is_acked_in_west("w3"),
        "puzzle-lost-bread" => ["B", "C"].into_iter().all(|node| has(7_999, node, "cart", "tea")),
        "stale-tombstone" => has_tombstone(11_999, "A") && op("w4").dot.expect("it is stored").0.counter == 3,
        "overlap" => end("r2").replies.len() >= 2,
        "truncated-clock-zombie" => {
            end("r2").returned.as_ref().expect("it has succeeded").clock().iter().count() == 3
        }
        "same-sum" => {
            let second = run.traffic_between(run.position_at(Time::from_micros(2_900_000)), run.len());
            let is_other_r = run.snapshot(run.len()).config.r != 1;
            second.counts().stale == 14 || is_other_r && text.starts_with("With R = 1 and W = 2,")
        }
        _ => panic!("{name} needs a check of its closing text: {text}"),
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_offered_setting_bears_out_the_closing_text_or_is_called_wrong_and_can_be_corrected() {
    let mut counts = [0; 2];
    for (name, _) in builtins() {
        let Some(lesson) = open(name).lesson().cloned() else { continue };
        let n = open(name).snapshot().config.n;
        for (number, stop) in lesson.stops.iter().enumerate() {
            let solution: Vec<Act> = stop.deeds().map(|deed| deed.act.clone()).collect();
            if !solution.iter().any(|act| matches!(act, Act::Set(_))) {
                continue;
            }
            let answers = solution.iter().fold(vec![Vec::new()], |answers, act| {
                let with =
                    |act: Act| answers.iter().map(move |first| [first.clone(), vec![act.clone()]].concat());
                offered(act, n).into_iter().flat_map(with).collect()
            });
            for answer in answers {
                let mut session = open(name);
                resume_lesson(&mut session, number);
                attempt(&mut session, &answer);
                let is_done = |session: &Session| session.is_task_done(number, session.answers()).unwrap();
                counts[usize::from(is_done(&session))] += 1;
                if !is_done(&session) {
                    let has_acted = !session.recording().acts().is_empty();
                    assert_eq!(response(&session).starts_with("Not quite"), has_acted, "{name}: {answer:?}");
                    if session.lesson_step() > number + 1 {
                        session.send(Seek::PreviousStop);
                    }
                    attempt(&mut session, &solution);
                }
                assert!(is_done(&session) && response(&session).is_empty(), "{name}: {answer:?}");
                session.simulate_all();
                assert!(
                    bears_out(name, session.recording(), &stop.task.as_ref().unwrap().then),
                    "{name}: {answer:?}"
                );
            }
        }
    }
    assert!(counts.iter().all(|count| *count >= 15), "wrong and right answers: {counts:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_number_of_virtual_nodes_bears_out_the_closing_text_or_is_called_wrong() {
    for vnodes in 2..=LessonStep::MOST_VNODES {
        let mut session = open("virtual-nodes");
        session.send(Seek::Stop(2));
        session.send_still(Action::Restart(Restart::TokensAtStop(vnodes)));
        check_tasks(&mut session);
        assert_eq!(response(&session).starts_with("Not quite"), vnodes < 32, "{vnodes}");
        let keys: Vec<usize> = session.snapshot().nodes.iter().map(|node| node.store.len()).collect();
        assert!(
            vnodes < 32 || *keys.iter().max().unwrap() <= 2 * keys.iter().min().unwrap(),
            "{vnodes}: {keys:?}"
        );
    }
}

#[test]
fn a_setting_that_passes_but_guarantees_less_is_told_what_it_gives_up() {
    let caveat = |name, stop, level| {
        let mut session = open(name);
        resume_lesson(&mut session, stop);
        attempt(
            &mut session,
            &[Act::Set(ConfigChange { write_level: Some(level), ..ConfigChange::default() })],
        );
        assert_eq!(session.is_task_done(stop, session.answers()), Some(true), "{name}: {level:?}");
        session.current_step(session.answers()).unwrap().previous_caveat.unwrap_or_default()
    };
    assert!(caveat("near-or-everywhere", 1, Level::Quorum).ends_with("a get can still be stale."));
    assert!(caveat("one-site-is-gone", 2, Level::Count(1)).ends_with("may be on only 1 node."));
    for (name, stop, level) in [
        ("near-or-everywhere", 1, Level::EachQuorum),
        ("near-or-everywhere", 1, Level::All),
        ("one-site-is-gone", 2, Level::LocalQuorum),
    ] {
        assert_eq!(caveat(name, stop, level), "", "{name}: {level:?}");
    }
}

fn window(seconds: u64) -> Act {
    Act::Set(ConfigChange { hint_window: Some(Span::from_secs(seconds)), ..ConfigChange::default() })
}

#[test]
fn a_second_choice_in_the_puzzle_replays_from_its_task() {
    let mut session = open("puzzle-lost-bread");
    session.send(Seek::Stop(3));
    attempt(&mut session, &[window(1)]);
    assert_eq!(response(&session), "Not quite: the get returned “milk” instead of “tea”. Try again.");
    attempt(&mut session, &[window(10)]);
    assert_eq!(session.is_task_done(3, session.answers()), Some(true));
}

#[test]
fn an_answer_is_not_called_wrong_before_the_checkers_have_seen_its_result() {
    let mut session = open("puzzle-lost-bread");
    session.send(Seek::Stop(3));
    session.send_still(Action::ForTask(window(10)));
    check_tasks(&mut session);
    assert_eq!(response(&session), "Press Next to see the result.");
    session.send_still(Seek::NextStop);
    assert_eq!(response(&session), "");
}

#[test]
fn a_second_attempt_adds_the_half_that_the_first_lacked() {
    for [first, second] in [[0, 1], [1, 0]] {
        let mut session = open("both-sides-say-ok");
        session.send(Seek::Stop(3));
        let solution: Vec<Act> = session.stop().unwrap().1.deeds().map(|deed| deed.act.clone()).collect();
        attempt(&mut session, &solution[first..=first]);
        assert_eq!(response(&session), "Not quite: the put succeeded. Press Back to try again.");
        session.send(Seek::PreviousStop);
        attempt(&mut session, &solution[second..=second]);
        assert_eq!(session.is_task_done(3, session.answers()), Some(true), "{first}");
    }
}
