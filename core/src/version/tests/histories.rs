//! Against explicit causal histories: the versions kept are exactly the writes that no other write saw.

use super::model::{Model, State, Writes, steps};
use crate::version::{Dot, Rules, Siblings};
use proptest::prelude::*;

fn dots(held: &Siblings) -> Writes {
    held.versions().iter().map(|version| version.dot).collect()
}

fn check(model: &Model, state: &State) -> Result<(), TestCaseError> {
    prop_assert_eq!(dots(&state.held), model.maximal(&state.known), "the siblings are the maximal writes");
    let covered: Writes =
        model.writes.keys().copied().filter(|&dot| state.held.clock().covers(dot)).collect();
    prop_assert_eq!(&covered, &state.known, "the clock covers exactly the writes that are known");
    for version in state.held.versions() {
        let saw: Writes = model.writes.keys().copied().filter(|&dot| version.seen.covers(dot)).collect();
        prop_assert_eq!(&saw, &model.writes[&version.dot], "a version says what its write saw");
    }
    Ok(())
}

proptest! {
    #[test]
    fn every_place_keeps_exactly_the_writes_that_no_other_saw(steps in steps()) {
        let model = Model::run(&steps);
        for state in model.states() {
            check(&model, state)?;
        }
    }

    #[test]
    fn one_state_descends_from_another_if_it_knows_all_its_writes(steps in steps()) {
        let model = Model::run(&steps);
        let states = model.states();
        for a in &states {
            for b in &states {
                prop_assert_eq!(a.held.descends(&b.held), b.known.is_subset(&a.known));
                prop_assert_eq!(a.held == b.held, a.known == b.known, "equal knowledge is an equal value");
            }
        }
    }

    #[test]
    fn all_replicas_converge_after_merging_with_each_other(steps in steps(), turn in 0..100usize) {
        let model = Model::run(&steps);
        let mut states = model.states();
        let forth = states.iter().fold(State::default(), |mut all, state| { all.take_in(Rules::DOTTED, state); all });
        let by = turn % states.len();
        states.rotate_left(by);
        let back = states.iter().rev().fold(State::default(), |mut all, state| { all.take_in(Rules::DOTTED, state); all });
        prop_assert_eq!(&forth.held, &back.held);
        check(&model, &forth)?;
        // All that was ever stored is known, since every put is remembered somewhere.
        prop_assert!(model.writes.keys().all(|dot: &Dot| forth.known.contains(dot)));
    }
}
