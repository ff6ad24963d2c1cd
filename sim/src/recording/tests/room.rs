//! Runs that exceed their memory limit.

use super::*;
use crate::warnings::warnings;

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
}

#[test]
fn a_branch_counts_the_same_memory_as_a_run_from_the_beginning() {
    let mut first = Recording::new(Scenario::parse(LOAD).unwrap()).with_room(1_000_000);
    first.run_to_end();
    let at = first.trace().time_of(200);
    let mut branch = first.branch(200, at, Act::Crash(NodeId(1))).unwrap();
    branch.run_to_end();
    let acts = branch.acts().to_vec();
    let mut again = Recording::with_acts(Arc::new(first.scenario().clone()), acts).with_room(1_000_000);
    again.run_to_end();
    assert!(branch.is_cut_short());
    assert_eq!((branch.len(), branch.digest()), (again.len(), again.digest()));
}
