//! Runs that exceed their memory limit.

use super::*;
use crate::check::warnings::warnings;

const LOAD: &str =
    "ringside = 1\n[[step]]\nat = \"0s\"\nworkload = { rate = 100, for = \"10s\", keys = 10 }\n";

#[test]
fn a_run_ends_at_its_memory_limit_and_is_the_same_up_to_there() {
    let scenario = Scenario::parse(LOAD).unwrap();
    let mut whole = Recording::new(scenario.clone());
    whole.run_to_end();
    assert!(!whole.is_cut_short() && warnings(&whole, &whole.snapshot(whole.len())).is_empty());

    let mut short = Recording::new(scenario).with_room(1_000_000);
    short.run_to_end();
    assert!(short.finished() && short.is_cut_short());
    assert!((100..whole.len() / 2).contains(&short.len()), "{} of {}", short.len(), whole.len());
    assert_eq!(short.digest(), whole.digest_at(short.len()));
    let end = short.snapshot(short.len());
    assert!(!end.over, "no claim takes it for the end");
    let told = warnings(&short, &end);
    let began =
        format!("The run stopped at {}, after {} events, because it reached", short.ended(), short.len());
    assert!(told[0].starts_with(&began), "{told:?}");
    assert_eq!(short.periodic_advice(), None, "its requests fill it");
}

#[test]
fn a_branch_counts_the_same_memory_as_a_run_from_the_beginning() {
    let mut first = Recording::new(Scenario::parse(LOAD).unwrap()).with_room(1_000_000);
    first.run_to_end();
    let at = first.trace().time_of(200);
    let mut branch = first.branch(200, at, Act::Crash(NodeId(1))).unwrap();
    branch.run_to_end();
    let acts = branch.acts().to_vec();
    let mut again = Recording::open(first.file().clone(), acts).with_room(1_000_000);
    again.run_to_end();
    assert!(branch.is_cut_short());
    assert_eq!((branch.len(), branch.digest()), (again.len(), again.digest()));
}

/// A replica misses a delete, and returns after the grace period of ten days.
fn after_eleven_days(settings: &str) -> Recording {
    let text = format!(
        "ringside = 1
        data = {{ k = 'v' }}
        cluster = {{ preset = 'cassandra', nodes = 3, {settings} }}
        step = [{{ crash = 'C' }}, {{ delete = {{ key = 'k', via = 'A' }} }}, {{ plus = '11d', restart = 'C' }},
                {{ get = {{ key = 'k', via = 'C' }} }}]"
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new()).with_room(20_000_000);
    run.run_to_end();
    run
}

#[test]
fn a_wait_of_days_takes_few_events_without_periodic_messages() {
    let run = after_eleven_days("gossip = 'off'");
    assert!(!run.is_cut_short() && run.len() < 5_000, "{} events", run.len());
    assert!(run.ended() > Time::ZERO + Span::from_secs(11 * 86_400));
    let returned = run.trace().requests().get(1).unwrap().end.as_ref().unwrap().returned.as_ref().unwrap();
    assert_eq!(returned.values().map(Value::as_str).collect::<Vec<_>>(), ["v"], "the tombstone is gone");
}

#[test]
fn a_wait_that_is_too_long_names_the_settings_that_fill_it() {
    for (settings, named) in [
        ("gossip = '1s'", "set gossip = \"off\"."),
        ("gossip = 'off', anti_entropy = '10s', hinted_handoff = false", "set anti_entropy = \"off\"."),
        ("anti_entropy = '10s'", "set gossip = \"off\" and anti_entropy = \"off\"."),
        ("gossip = 'off', hint_window = '30d', timeout = '10ms'", "set a shorter hint_window."),
        (
            "gossip = 'off', hinted_handoff = false, tombstones = 'all-replicas'",
            "a grace period or \"keep\".",
        ),
    ] {
        let run = after_eleven_days(settings);
        let told = warnings(&run, &run.snapshot(run.len()));
        assert!(run.is_cut_short() && told[0].ends_with(named), "{settings}: {told:?}");
    }
}
