use super::*;
use crate::analysis::explore::draw;
use crate::model::act::Act;
use crate::model::scenario::ScenarioFile;
use ringside_core::NodeId;

fn run(text: &str) -> Recording {
    let mut run = Recording::open(ScenarioFile::parse(&format!("ringside = 2\n{text}")).unwrap(), Vec::new());
    run.run_to_end();
    run
}

/// Counts requests one by one. `stale` has the gets that missed a write.
fn counted<'a>(ops: impl Iterator<Item = &'a Op>, stale: &[&Op], position: u64) -> Counts {
    let mut counts = Counts::default();
    for op in ops.filter(|op| op.start_at <= position) {
        match op.end_by(position).map(|end| end.outcome) {
            None => counts.pending += 1,
            Some(OpOutcome::Ok) if stale.iter().any(|it| it.request == op.request) => counts.stale += 1,
            Some(OpOutcome::Ok) => counts.ok += 1,
            Some(OpOutcome::Failed | OpOutcome::Unknown) => counts.failed += 1,
        }
    }
    counts
}

/// Counts random runs while they grow, and compares each count with the checkers, and with one that is made afterwards. Returns
/// how many stale gets, failures, lost writes and discarded writes it has met.
fn agrees_with_the_checkers(seeds: Range<u64>) -> [usize; 4] {
    let mut met = [0; 4];
    for seed in seeds {
        let mut run = Recording::open(draw::file(seed), Vec::new());
        let mut counts = Vec::new();
        while !run.run(17) && run.len() < 3_000 {
            let snapshot = run.snapshot(run.len());
            let losses = run.losses(&snapshot);
            assert_eq!(
                losses.lost + losses.discarded,
                run.lost_writes(&snapshot).len(),
                "seed {seed} at {}",
                run.len()
            );
            let is_pending = |op: &Op| op.is_of_workload() && op.end.is_none();
            assert_eq!(
                run.is_under_load(run.len()),
                snapshot.loads > 0 || run.trace().ops().iter().any(is_pending)
            );
            counts.push((run.len(), run.traffic(run.len()), losses));
        }
        let ops = || run.trace().requests().iter();
        let stale: Vec<&Op> = ops().filter(|op| run.missed_write(op).is_some()).collect();
        assert!(ops().filter(|op| run.is_stale(op)).eq(stale.iter().copied()), "seed {seed}");
        for (position, traffic, losses) in counts.into_iter().rev().step_by(7) {
            assert_eq!(traffic.counts(), counted(ops(), &stale, position), "seed {seed} at {position}");
            assert_eq!(run.traffic(position), traffic, "seed {seed} at {position}");
            assert_eq!(run.losses(&run.snapshot(position)), losses, "seed {seed} at {position}");
            let times = run.trace().time_of(position / 3)..run.trace().time_of(position / 2);
            let within = counted(ops().filter(|op| times.contains(&op.start)), &stale, position);
            assert_eq!(traffic.begun_within(times), within);
            let later = counted(ops().filter(|op| op.start_at > position / 2), &stale, position);
            assert_eq!(run.traffic_between(position / 2, position).counts(), later);
            for (sum, count) in met.iter_mut().zip([later.stale, later.failed, losses.lost, losses.discarded])
            {
                *sum += count;
            }
        }
    }
    met
}

#[test]
fn the_counts_of_random_runs_agree_with_the_checkers() {
    let met = agrees_with_the_checkers(0..60);
    assert!(!met[..3].contains(&0), "{met:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_counts_of_many_random_runs_agree_with_the_checkers() {
    let met = agrees_with_the_checkers(60..600);
    assert!(!met.contains(&0), "{met:?}");
}

#[test]
fn a_newer_unacknowledged_value_is_not_stale_and_the_loser_of_a_race_is_discarded() {
    let run = run(
        "cluster = { versions = 'lww', quorum = 'strict', r = 3, w = 3 }\nnetwork.delay = 'exponential 20ms'
         step = [{ workload = { rate = 200, for = '2s', keys = 2 } }]",
    );
    assert_eq!(run.traffic(run.len()).counts(), Counts { ok: 400, ..Counts::default() });
    let losses = run.losses(&run.snapshot(run.len()));
    assert!(losses.discarded > 0 && losses.lost == 0, "{losses:?}");
}

#[test]
fn a_write_that_loses_to_an_earlier_one_is_lost() {
    let run = run("cluster = { versions = 'lww', nodes = 3 }
         step = [
           { skew = { node = 'A', by = '5s' } },
           { put = { key = 'cart', value = 'milk', via = 'A' } },
           { put = { key = 'cart', value = 'eggs', via = 'B' } },
         ]");
    assert_eq!(run.losses(&run.snapshot(run.len())), Losses { lost: 1, discarded: 0 });
}

const BACKLOG: &str = "step = [
    { workload = { rate = 50, for = '6s', keys = 40 } }, { at = '1s', crash = 'B' }, { at = '4s', restart = 'B' }]";

fn seconds(range: Range<u64>) -> Vec<Time> {
    range.map(|second| Time::ZERO + Span::from_secs(second)).collect()
}

#[test]
fn a_sample_of_stale_copies_does_not_depend_on_those_before_it() {
    let run = run(BACKLOG);
    let ascending = run.clone().copy_samples(&seconds(0..7));
    assert!(ascending[3].stale > 5 && ascending[3].hints >= ascending[3].stale, "{ascending:?}");
    let backwards = run.clone();
    for (time, sample) in seconds(0..7).into_iter().zip(ascending).rev() {
        assert_eq!(run.clone().copy_samples(&[time]), [sample], "alone at {time}");
        assert_eq!(backwards.copy_samples(&[time]), [sample], "backwards at {time}");
    }
}

#[test]
fn a_branch_keeps_only_the_samples_from_before_its_action() {
    let run = run(BACKLOG);
    let before = run.copy_samples(&seconds(0..7));
    let at = Time::from_micros(2_500_000);
    let mut branch = run.branch(run.position_at(at), at, Act::Crash(NodeId(2))).unwrap();
    branch.run_story(20_000);
    let after = branch.copy_samples(&seconds(0..7));
    assert_eq!(after, branch.clone().copy_samples(&seconds(0..7)));
    assert!(after[..3] == before[..3] && after[6] != before[6], "{before:?}\n{after:?}");
}

#[test]
fn a_collected_tombstone_leaves_no_stale_copy_but_a_missed_one_does() {
    let story = |fault| {
        run(&format!(
            "until = '20s'\ndata.cart = 'milk'
            cluster = {{ nodes = 3, quorum = 'strict', hinted_handoff = false, tombstones = '2s' }}
            step = [{fault} {{ get = {{ key = 'cart', via = 'A' }} }}, {{ delete = {{ key = 'cart', via = 'A' }} }}]"
        ))
    };
    for (fault, stale) in [("", 0), ("{ crash = 'C' },", 1)] {
        let run = story(fault);
        assert!(run.snapshot(run.len()).nodes[0].store.is_empty(), "the tombstone is collected");
        assert_eq!(run.copy_samples(&seconds(19..20))[0].stale, stale, "{fault}");
    }
}

#[test]
fn a_percentile_of_several_buckets_is_that_of_their_requests() {
    let run = run(&format!("network.delay = 'exponential 5ms'\n{BACKLOG}"));
    let buckets = run.latency_buckets(Time::ZERO, Span::from_millis(700), run.len());
    let traffic = run.traffic(run.len());
    for rank in [0, 10, 500, 990, 1_000] {
        assert_eq!(buckets.gets(0..9).percentile(rank), traffic.gets().percentile(rank), "{rank}");
    }
    assert_eq!(buckets.gets(9..20).percentile(500), None);
}
