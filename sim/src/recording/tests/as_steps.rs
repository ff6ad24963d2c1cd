//! Converting manual actions to steps gives clients the same results.

use super::*;
use crate::format::builtin::{builtin, builtins};
use crate::history::trace::Op;

/// The outcome of every operation, as its client saw it.
fn outcomes(recording: &Recording) -> Vec<(String, String)> {
    let told =
        |op: &Op| (op.id.clone(), format!("{:?}", op.end.as_ref().map(|end| (end.outcome, &end.returned))));
    recording.trace().ops().iter().map(told).collect()
}

#[track_caller]
fn comes_to_the_same(run: &Recording, what: &str) {
    let file = run.file().with_acts(run.acts()).to_toml();
    let scenario = Scenario::parse(&file).unwrap_or_else(|error| panic!("{what}: {error}\n{file}"));
    let mut again = Recording::new(scenario);
    again.run_to_end();
    assert_eq!(outcomes(&again), outcomes(run), "{what}:\n{file}");
}

#[test]
fn an_action_stays_after_the_messages_that_preceded_it() {
    for name in ["read-repair", "one-put-three-copies", "siblings"] {
        let mut first = Recording::new(Scenario::parse(builtin(name).unwrap()).unwrap());
        first.run_to_end();
        for position in 1..first.len() {
            let at = first.trace().time_of(position);
            let mut run = first.branch(position, at, Act::Crash(NodeId(1))).unwrap();
            run = run.branch(position + 1, at, Act::Partition(vec![vec![NodeId(0)]])).unwrap();
            run.run_to_end();
            comes_to_the_same(&run, &format!("{name}, after {position} events"));
        }
    }
}

#[test]
fn a_lesson_whose_tasks_were_done_can_still_be_read() {
    for (name, file) in builtins() {
        let (_, walked) = crate::choices::lesson::walk(&ScenarioFile::parse(file).unwrap());
        let file = walked.file().with_acts(walked.acts()).to_toml();
        if let Err(error) = ScenarioFile::parse(&file) {
            panic!("{name}: {error}\n{file}");
        }
    }
}

#[test]
fn without_actions_it_is_the_scenario_with_its_expectations() {
    let scenario = Scenario::parse(builtin("siblings").unwrap()).unwrap();
    assert_eq!(ScenarioFile::from(scenario.clone()).with_acts(&[]).scenario(), &scenario);
    assert!(!scenario.expectations.is_empty());
    let until = Scenario { until: Some(Span::from_secs(1)), ..Scenario::default() };
    let acts = [Placed { after: 0, at: Time::from_micros(1_250), act: Act::Crash(NodeId(2)) }];
    let file = ScenarioFile::from(until).with_acts(&acts).to_toml();
    assert_eq!(file, "ringside = 1\n\n[[step]]\nat = \"1.25ms\"\ncrash = \"C\"\n");
}

#[test]
fn actions_from_a_different_run_keep_their_times() {
    let mut first = Recording::new(Scenario::parse(builtin("read-repair").unwrap()).unwrap());
    first.run_to_end();
    let (crash, heal) = (Time::from_micros(7_777), Time::from_micros(9_999));
    let placed = |after, at, act| Placed { after, at, act };
    let exact = {
        let mut run = first.branch(first.position_at(crash), crash, Act::Crash(NodeId(1))).unwrap();
        run.run_to_end();
        let mut run = run.branch(run.position_at(heal), heal, Act::Heal).unwrap();
        run.run_to_end();
        run
    };
    for [one, other] in [[0, 1], [0, 100_000], [99_999, 100_000], [3, 5]] {
        let acts = vec![placed(one, crash, Act::Crash(NodeId(1))), placed(other, heal, Act::Heal)];
        let mut run = Recording::open(first.file().clone(), acts);
        run.run_to_end();
        assert_eq!((run.acts(), run.digest()), (exact.acts(), exact.digest()), "after {one} and {other}");
        let middle = run.len() / 2;
        assert_eq!(run.digest_at(middle), exact.digest_at(middle), "also after going back");
    }
}
