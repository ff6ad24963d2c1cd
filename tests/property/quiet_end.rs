//! A run ends only once no requested change of the ring or of N can still happen.

use crate::pictures::dice::Dice;
use ringside_core::{NodeId, Span, Time};
use ringside_sim::{Recording, ScenarioFile};

/// Faults, often of the claimant A, and then a change.
fn story(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let restart = dice.pick(&["", "{ crash = 'A' }, { restart = 'A' },", "{ crash = 'A' }, { wipe = 'A' },"]);
    let fault = dice.pick(&[
        "",
        "",
        "{ crash = 'A' },",
        "{ crash = 'D' },",
        "{ pause = 'D' },",
        "{ partition = [['A']] },",
        "{ partition = [['A', 'B']] },",
        "{ link = { from = 'D', to = 'A', cut = true } },",
    ]);
    let change =
        dice.pick(&["{ crash = 'C' }, { remove = 'C' }", "{ set = { n = 4 } }", "{ set = { n = 2 } }"]);
    format!(
        "ringside = 2\nseed = {seed}\ndata.cart = 'milk'\nnetwork.delay = '10ms'\nstep = [{restart} {fault} {change}, {{ note = true }}]"
    )
}

fn ring_and_n(run: &Recording) -> (Vec<NodeId>, u32) {
    let plan = run.snapshot(run.len()).plan;
    (plan.members().to_vec(), plan.replicas())
}

#[test]
fn running_on_past_the_end_changes_neither_the_ring_nor_n() {
    for text in (0..200).map(story) {
        let file = ScenarioFile::parse(&text).expect(&text);
        let mut run = Recording::open(file.clone(), Vec::new());
        run.run_story(50_000);
        assert!(
            run.ended() < Time::ZERO + Span::from_secs(300),
            "a change that cannot happen lets the story end:\n{text}"
        );
        assert_eq!(run.trace().acts.len(), file.scenario().steps.len(), "every step has its turn:\n{text}");
        let until = Some((run.ended() + Span::from_secs(90)).since(Time::ZERO));
        let mut longer = Recording::open(file.edited(|scenario| scenario.until = until), Vec::new());
        longer.run_to_end();
        assert_eq!(ring_and_n(&run), ring_and_n(&longer), "{text}");
    }
}
