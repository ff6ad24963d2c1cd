//! Compares the fast path with the full one. The search as a whole is tested in `tests/find`.

use super::draw::Draw;
use super::*;
use crate::recording::Recording;
use crate::support::rng::Rng;

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn both_paths_give_the_same_verdicts_on_random_clusters_and_plans() {
    let mut violated = std::collections::BTreeSet::new();
    for seed in 0..660 {
        let Ok(search) = Search::of(&crate::analysis::explore::draw::scenario(seed).setup.into()) else {
            continue;
        };
        let search = search.with_writers(if seed % 3 == 0 { 2 } else { 1 });
        let goal = search.goal(
            Claim::ALL[usize::try_from(seed).unwrap() % Claim::ALL.len()],
            &Fault::ALL[..=usize::try_from(seed % 6).unwrap()],
        );
        let lab = search.lab(Waits::of(&search.setup).abridge(&search.setup));
        let mut draw = Draw { lab: &lab, goal, rng: Rng::named(seed, "test") };
        let mut plan = draw.requests();
        for _ in 0..4 {
            let run = lab.run(&goal, &plan, goal.detail(), 0);
            let mut full = Recording::new(lab.scenario(&plan));
            full.run_on(run.events);
            assert_eq!(full.ended(), run.world.now(), "seed {seed}");
            let checkable = |claim| goal.detail() == Detail::Data || !check::needs_messages(claim);
            for found in
                full.judge(full.len()).into_iter().filter(|found| run.counts && checkable(found.claim))
            {
                let fast = lab.violates(&run, found.claim);
                assert_eq!(
                    fast,
                    found.verdict == Verdict::Broken,
                    "{}\n{}",
                    found.why,
                    full.scenario().to_toml()
                );
                violated.extend(fast.then_some(found.claim));
            }
            plan = draw.vary(&plan, &run);
        }
    }
    assert!(violated.len() >= 8, "only these were ever violated: {violated:?}");
}

#[test]
fn gets_that_ask_only_r_replicas_go_back_exactly_where_the_table_says_so() {
    for (n, r) in [(3, 1), (3, 2), (4, 2), (4, 3)] {
        let text = format!(
            "ringside = 1
            cluster = {{ n = {n}, r = {r}, w = 3, quorum = 'strict', read_repair = 'blocking', read_fanout = 'needed' }}"
        );
        let file = ScenarioFile::parse(&text).unwrap();
        let search = Search::of(&file).unwrap().with_faults(&[Fault::Timing]);
        let is_guaranteed = search.lab(search.setup.clone()).guarantee(Claim::MonotonicReads).is_given();
        let is_violated = search.find(Claim::MonotonicReads, &mut |_| ()).counterexample.is_some();
        assert_eq!((is_guaranteed, is_violated), (2 * r > n, 2 * r <= n), "N = {n}, R = {r}");
    }
}

#[test]
fn a_local_client_stays_in_a_datacenter_with_replicas_and_a_roaming_one_misses_its_write() {
    let search = |routing: &str| {
        let text = format!(
            "ringside = 2\nnetwork.between.delay = '40ms'\n[cluster]\npreset = 'cassandra'\n{routing}
            datacenters = {{ idle = ['G'], east = ['A', 'B', 'C', 'H'], west = ['D', 'E', 'F'] }}\nn = {{ idle = 0, east = 3, west = 3 }}"
        );
        Search::of(&ScenarioFile::parse(&text).unwrap())
            .unwrap()
            .with_faults(&[Fault::Timing])
            .with_tries(200)
    };
    let (local, roaming) = (search(""), search("client_routing = 'any'"));
    let find = |search: &Search, property| search.find(property, &mut |_| ()).counterexample;
    assert!(local.guarantee(Claim::ReadYourWrites).unwrap().contains("each client stays in its datacenter"));
    assert_eq!(find(&local, Claim::ReadYourWrites), None);
    assert!(
        roaming.guarantee(Claim::ReadYourWrites).is_err() && find(&roaming, Claim::ReadYourWrites).is_some()
    );
    let stale = find(&local, Claim::FreshReads).expect("another client reads in the other datacenter");
    assert!(stale.ops.iter().all(|op| local.setup.centre(op.via) != Some("idle")));
}
