//! The periods of faults follow what actions do, not what they ask for.

use crate::history::faults::{Fault, FaultPeriod, LinkFault};
use crate::model::act::Act;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use ringside_core::{NodeId, Want};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);

fn run(cluster: &str, steps: &str) -> Recording {
    let text = format!("ringside = 2\nuntil = '40s'\ncluster = {{ {cluster} }}\nstep = [{steps}]");
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
    run.run_to_end();
    run
}

/// Each fault with the whole seconds at which it began and ended.
fn seconds(periods: &[FaultPeriod]) -> Vec<(Fault, u64, Option<u64>)> {
    let second = |spot: crate::model::lesson::Spot| spot.at.as_micros() / 1_000_000;
    periods.iter().map(|it| (it.fault.clone(), second(it.from), it.to.map(second))).collect()
}

#[test]
fn an_action_that_is_rejected_or_changes_nothing_has_no_period() {
    let steps = "{ remove = 'A' }, { join = 'B' }, { replace = { dead = 'C', new = 'F' } }, { crash = 'F' }, { wipe = 'F' },
        { abort = 'A' }, { partition = [['A', 'B', 'C', 'D', 'E', 'F']] }, { link = { from = 'A', to = 'B', delay = '1ms' } },
        { slow = { node = 'A', factor = 1 } }, { network = { loss = '0%' } }, { drop = { message = 99999 } },
        { replay = { kind = 'hint' } }";
    let run = run("", steps);
    assert_eq!(run.trace().acts().count(), 12);
    assert_eq!(run.faults().all(), []);
}

#[test]
fn a_link_between_datacenters_is_restored_by_their_delay() {
    let text = "ringside = 2\ncluster.centres = { east = ['A'], west = ['B', 'C'] }\nnetwork.between.delay = '40ms'
        step = [{ at = '1s', link = { from = 'A', to = 'B', delay = '1ms', cut = true } },
            { at = '2s', link = { from = 'A', to = 'B', cut = false } }, { at = '3s', link = { from = 'A', to = 'B', delay = '40ms' } }]";
    let mut run = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    run.run_to_end();
    let delay = LinkFault::Delay(run.setup().network.delay.write);
    assert_eq!(
        seconds(run.faults().all()),
        [(Fault::Link(A, B, LinkFault::Cut), 1, Some(2)), (Fault::Link(A, B, delay), 1, Some(3))]
    );
}

#[test]
fn a_removed_machine_stays_down_but_no_longer_affects_the_cluster() {
    let run = run("", "{ at = '1s', crash = 'B' }, { at = '2s', remove = 'B' }, { at = '30s', join = 'B' }");
    let [down, removal, join] = run.faults().all() else { panic!("{:?}", run.faults()) };
    assert_eq!((&down.fault, down.to), (&Fault::Down(B), Some(join.from)));
    assert_eq!((&removal.fault, removal.is_aborted), (&Fault::Change(B, Want::Remove), false));
    let removed = removal.to.unwrap();
    assert_eq!(
        [removed.position - 1, removed.position].map(|at| run.snapshot(at).plan.has(B)),
        [true, false]
    );
    assert_eq!(run.faults().of_cluster()[0].to, Some(removed));
}

#[test]
fn a_removal_is_aborted_by_the_restart_of_its_node() {
    let run =
        run("", "{ at = '1s', crash = 'B' }, { at = '2s', remove = 'B' }, { at = '2001ms', restart = 'B' }");
    let removal = &run.faults().all()[1];
    assert!(removal.is_aborted && removal.to.is_some(), "{removal:?}");
    assert!(run.snapshot(run.len()).plan.has(B));
}

#[test]
fn a_branch_has_the_periods_of_a_run_from_the_start() {
    let steps = "{ at = '1s', crash = 'B' }, { at = '2s', replace = { dead = 'B', new = 'F' } }, { at = '3s', wipe = 'C' },
        { at = '4s', partition = [['A']] }, { at = '9s', heal = true }, { at = '10s', leave = 'D' }, { at = '11s', abort = 'D' }";
    let run = run("gossip = '200ms'", steps);
    for position in (0..run.len().min(1_500)).step_by(97) {
        let mut branch = run.branch(position, run.trace().time_of(position), Act::Pause(A)).unwrap();
        branch.run(400);
        let mut whole = Recording::open(run.file().clone(), branch.acts().to_vec());
        whole.run_on(branch.len());
        assert_eq!(branch.faults(), whole.faults(), "from position {position}");
    }
}
