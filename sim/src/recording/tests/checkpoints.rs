//! A branch continues from a checkpoint, and is the same as a run from the beginning.

use super::*;
use crate::format::builtin::builtins;
use crate::history::trace::Trace;

/// A run from its beginning, after `position` events.
fn from_the_beginning(scenario: &Scenario, acts: Vec<Placed>, position: u64) -> Recording {
    let mut recording = Recording::open(scenario.clone().into(), acts);
    recording.run_on(position);
    recording
}

fn same(one: &Recording, other: &Recording) {
    assert_eq!((one.len(), one.digest()), (other.len(), other.digest()));
    assert!(one.trace() == other.trace(), "after {} events, the last of them {:?}", one.len(), {
        let last = |trace: &Trace| trace.events().last().cloned();
        (last(one.trace()), last(other.trace()))
    });
}

#[test]
fn the_beginning_of_a_trace_is_the_trace_of_the_beginning() {
    let drawn = (0..4).map(|seed| ScenarioFile::from(busy(seed)));
    let built_in = builtins().map(|(name, text)| ScenarioFile::parse(text).expect(name));
    let mut looked = 0;
    for file in drawn.chain(built_in) {
        let mut whole = Recording::open(file.clone(), Vec::new());
        whole.run_to_end();
        let positions = (0..=whole.len()).step_by(usize::try_from(whole.len() / 5).unwrap().max(7));
        for position in positions {
            let begun = whole.trace().until(position);
            let mut fresh = Recording::open(file.clone(), Vec::new());
            fresh.run_on(position);
            assert!(begun == *fresh.trace(), "{} at {position}", file.scenario().title);
            looked += 1;
        }
    }
    assert!(looked > 100, "only {looked} places were looked at");
}

#[test]
fn branches_and_undo_from_a_checkpoint_are_what_runs_from_the_beginning_are() {
    let mut went_on = 0;
    for seed in 0..8 {
        let scenario = busy(seed);
        let whole = run(scenario.clone());
        let middle = whole.len() - 5;
        let time = whole.trace().time_of(middle);
        let mut branch = whole.branch(middle, time, Act::Crash(NodeId(1))).unwrap();
        let index = whole.checkpoints_until(middle) - 1;
        let (last, kept) = (&branch.checkpoints[index], &whole.checkpoints[index]);
        if last.world.position() > 0 && Arc::ptr_eq(&last.world, &kept.world) {
            went_on += 1;
        }
        same(&branch, &from_the_beginning(&scenario, branch.acts().to_vec(), middle + 1));
        branch.run_to_end();
        let mut fresh = from_the_beginning(&scenario, branch.acts().to_vec(), 0);
        fresh.run_to_end();
        same(&branch, &fresh);

        let later = branch.branch(branch.len(), branch.ended(), Act::Restart(NodeId(1))).unwrap();
        same(&later, &from_the_beginning(&scenario, later.acts().to_vec(), later.len()));
        let mut undone = later.undo().unwrap().undo().unwrap();
        undone.run_to_end();
        same(&undone, &whole);
    }
    assert!(went_on > 2, "only {went_on} went on from a checkpoint");
}

#[test]
fn undoing_an_action_beyond_the_end_of_a_scenario_restores_that_end() {
    let end = Span::from_millis(100);
    let scenario = Scenario { until: Some(end), ..busy(0) };
    let late = Placed { after: 0, at: Time::ZERO + Span::from_secs(60), act: Act::Heal };
    let mut opened = Recording::open(scenario.clone().into(), vec![late]);
    opened.run_to_end();
    let last = &opened.checkpoints[opened.checkpoints_until(opened.acts()[0].after) - 1].world;
    assert!(last.now() > Time::ZERO + end, "there is a checkpoint between the end and the act");
    let mut undone = opened.undo().unwrap();
    undone.run_to_end();
    same(&undone, &run(scenario));
}

#[test]
fn a_manual_replay_knows_what_was_sent_before_it() {
    let scenario = busy(1);
    let whole = run(scenario.clone());
    let middle = whole.len() / 2;
    let replay = Act::Replay { matcher: Matcher::default(), count: 3 };
    let branch = whole.branch(middle, whole.trace().time_of(middle), replay).unwrap();
    same(&branch, &from_the_beginning(&scenario, branch.acts().to_vec(), middle + 1));
    assert_eq!(branch.trace().events().last().map(|event| event.sent.len()), Some(3));
}
