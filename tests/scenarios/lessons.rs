//! The tasks of the built-in lessons, and the length of their texts.

use super::run;
use ringside_core::hash::position;
use ringside_sim::lesson::{done, walk};
use ringside_sim::scenario::{builtin, builtins};
use ringside_sim::{Act, Scenario, ScenarioFile, Setup, What};
use std::collections::BTreeSet;

fn virtual_nodes(vnodes: u32) -> Scenario {
    let mut scenario =
        Scenario::parse(builtin("virtual-nodes").expect("it is built in")).expect("it is right");
    scenario.setup.vnodes = vnodes;
    scenario
}

#[test]
fn the_virtual_nodes_lesson_accepts_32_or_more() {
    for (vnodes, accepted) in [(31, false), (32, true), (100, true)] {
        let run = run(virtual_nodes(vnodes));
        assert_eq!(done(&run, run.len())[2], Some(accepted), "{vnodes}");
    }
}

#[test]
fn every_accepted_number_of_virtual_nodes_balances_keys_within_a_factor_of_two() {
    let run = run(virtual_nodes(32));
    let keys: BTreeSet<u64> = run.trace().ops().iter().map(|op| position(&op.key)).collect();
    let mut setup = run.setup().clone();
    for vnodes in 32..=Setup::MAX_VNODES {
        setup.vnodes = vnodes;
        let (ring, mut counts) = (setup.ring(), [0; 5]);
        for key in &keys {
            counts[ring.owner(*key).expect("the ring has tokens").index()] += 1;
        }
        counts.sort_unstable();
        assert!(counts[4] <= 2 * counts[0], "{vnodes} virtual nodes: {counts:?}");
    }
}

#[test]
fn no_task_makes_a_later_crash_or_restart_redundant() {
    for (name, file) in builtins() {
        let (_, run) = walk(&ScenarioFile::parse(file).expect(name));
        for (before, event) in (0..).zip(run.trace().events()) {
            let What::Act { step: Some(step), .. } = event.what else { continue };
            let act = &run.scenario().steps[step as usize].act;
            let (Act::Crash(node) | Act::Restart(node)) = act else { continue };
            let was_up = run.snapshot(before).nodes[node.index()].runs();
            assert_eq!(was_up, matches!(act, Act::Crash(_)), "{name}: step {} has no effect", step + 1);
        }
    }
}

#[test]
fn texts_fit_a_phone() {
    for (name, file) in builtins() {
        let file = ScenarioFile::parse(file).expect(name);
        let scenario = file.scenario();
        assert!(scenario.title.chars().count() <= 42, "{name}: the title is too long");
        for say in scenario.steps.iter().filter_map(|step| step.say.as_ref()) {
            assert!(say.split_whitespace().count() <= 25, "{name}: {say}");
        }
        for stop in scenario.lesson.iter().flat_map(|lesson| &lesson.stops) {
            assert!(stop.say.chars().count() <= 210, "{name}: {}", stop.say);
        }
    }
}
