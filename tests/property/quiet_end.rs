//! A run ends only once no requested change of the ring or of N can still happen.

use crate::pictures::dice::Dice;
use ringside_core::{NodeId, Span, Time, Want};
use ringside_sim::warnings::obstacles;
use ringside_sim::{NodeSnapshot, Recording, ScenarioFile};

/// Faults, often of the claimant A, and then changes.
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
        "{ link = { from = 'A', to = 'D', cut = true } },",
    ]);
    let changes = [
        "{ crash = 'C' }, { remove = 'C' }",
        "{ set = { n = 4 } }",
        "{ set = { n = 2, w = 2 } }",
        "{ join = 'F' }",
        "{ leave = 'B' }",
        "{ crash = 'A' }, { replace = { dead = 'A', new = 'G' } }",
        "{ crash = 'B' }, { replace = { dead = 'B', new = 'H' } }",
        "{ crash = 'D' }, { remove = 'D' }",
    ];
    let changes: Vec<&str> = (0..=dice.below(3)).map(|_| dice.pick(&changes)).collect();
    let changes = changes.join(", ");
    let detector = dice.pick(&["phi 8", "phi 8", "off"]);
    let ring = dice.pick(&["vnodes = 8", "vnodes = 1", "n = 5, w = 4"]);
    let rules = dice.pick(&["dynamo", "dynamo", "cassandra"]);
    format!(
        "ringside = 2\nseed = {seed}\nfiller = 20\nnetwork.delay = '10ms'\ncluster = {{ failure_detector = '{detector}', {ring}, rules = '{rules}' }}
        step = [{restart} {fault} {changes}, {{ note = true }}]"
    )
}

fn ring_and_n(run: &Recording) -> (Vec<NodeId>, u32) {
    let plan = run.snapshot(run.len()).plan;
    (plan.members().to_vec(), plan.replicas())
}

#[test]
fn running_on_past_the_end_changes_neither_the_ring_nor_n() {
    // With seed 2336, a request to replace a node overtakes that node's last report.
    for text in crate::pictures::chosen_seeds().unwrap_or(0..200).chain([2336]).map(story) {
        let file = ScenarioFile::parse(&text).expect(&text);
        let mut run = Recording::open(file.clone(), Vec::new());
        run.run_story(50_000);
        assert!(
            run.ended() < Time::ZERO + Span::from_secs(300),
            "a change that cannot happen lets the story end:\n{text}"
        );
        assert_eq!(
            run.trace().act_positions().len(),
            file.scenario().steps.len(),
            "every step has its turn:\n{text}"
        );
        let until = Some((run.ended() + Span::from_secs(90)).since(Time::ZERO));
        let mut longer = Recording::open(file.edited(|scenario| scenario.until = until), Vec::new());
        longer.run_to_end();
        assert_eq!(ring_and_n(&run), ring_and_n(&longer), "{text}");
        let at_last_step = run.snapshot(*run.trace().act_positions().last().expect("it has steps")).plan;
        let end = longer.snapshot(longer.len());
        assert_eq!(at_last_step.epoch(), end.plan.epoch(), "the last step has waited:\n{text}");
        let is_open = |node: &NodeSnapshot| {
            let mut requests = node.members.ids().filter_map(|of| Some((of, node.members.wish(of)?)));
            requests.any(|(of, want)| end.plan.has(of) == matches!(want, Want::Leave | Want::Remove))
        };
        let is_unfinished =
            end.nodes.iter().filter(|node| node.runs()).any(is_open) || end.config.n > end.plan.replicas();
        let warnings = obstacles(&run, &run.snapshot(run.len())).concat();
        assert_eq!(warnings.contains(" waits for "), is_unfinished, "{warnings}\n{text}");
    }
}

#[test]
fn a_run_does_not_end_while_only_a_message_knows_of_a_removal() {
    for seed in 0..40 {
        let story = format!(
            "ringside = 2\nseed = {seed}\ncluster.nodes = 3\ndata.cart = 'milk'
            step = [{{ crash = 'C' }}, {{ remove = 'C' }}, {{ plus = '1s', wipe = 'A' }}, {{ plus = '1s', wipe = 'B' }}]"
        );
        let [quiet, longer] = ["", "until = '60s'"].map(|until| {
            let mut run =
                Recording::open(ScenarioFile::parse(&format!("{until}\n{story}")).expect(&story), Vec::new());
            run.run_to_end();
            (ring_and_n(&run), run.lost_writes(&run.snapshot(run.len())).len())
        });
        assert_eq!(quiet, longer, "{story}");
    }
}
