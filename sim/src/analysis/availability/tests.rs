//! Compares the table with simulated requests. There is one key in each range of the ring, so the shares must be equal.

use super::model::domain_name;
use super::*;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use crate::support::rng::{Purpose, Rng};
use ringside_core::{Key, Time, hash};
use std::collections::{BTreeMap, BTreeSet};

/// Up to three datacenters or none, with uneven racks. If `degraded`, about every third node is down.
fn random_cluster(seed: u64, degraded: bool) -> String {
    let mut rng = Rng::new(seed, Purpose::Scenario);
    let (datacenters, racks) = (seed % 4, rng.below(4));
    let [mut nodes, mut zones, mut centres, mut copies] = [const { Vec::<String>::new() }; 4];
    for dc in 0..datacenters.max(1) {
        let size = 1 + rng.below(6 - datacenters);
        let own: Vec<String> = (0..size).map(|node| format!("n{dc}{node}")).collect();
        zones
            .extend(own.iter().filter(|_| racks > 0).map(|node| format!("{node} = 'r{}'", rng.below(racks))));
        centres.push(format!("dc{dc} = {own:?}"));
        let count = if dc == 2 { rng.below(2) } else { 1 + rng.below(size.min(3)) };
        copies.push(if datacenters == 0 { count.to_string() } else { format!("dc{dc} = {count}") });
        nodes.extend(own);
    }
    let (zones, centres, copies) = (zones.join(", "), centres.join(", "), copies.join(", "));
    let n = if datacenters == 0 { copies } else { format!("{{ {copies} }}\ncentres = {{ {centres} }}") };
    let quorum = if rng.below(3) == 0 { "sloppy" } else { "strict" };
    let repair = if rng.below(3) == 0 { "blocking" } else { "async" };
    let vnodes = 1 + rng.below(2);
    let down: String =
        nodes.iter().filter(|_| degraded && rng.below(3) == 0).map(|node| crash(node)).collect();
    format!(
        "ringside = 1\nuntil = '2s'\n[cluster]\nnodes = {nodes:?}\nzones = {{ {zones} }}\nn = {n}\nr = 1\nw = 1\n\
         vnodes = {vnodes}\nquorum = '{quorum}'\nread_repair = '{repair}'\nanti_entropy = 'off'\ngossip = '100ms'\n\
         failure_detector = 'timeout 900ms'\n[network]\ndelay = '1ms'\n{down}"
    )
}

fn crash(name: &str) -> String {
    format!("[[step]]\nat = '0ms'\ncrash = '{name}'\n")
}

/// A key in each range, with the length of the range.
fn keys(ring: &Ring) -> Vec<(String, u128)> {
    let keys = ring.ranges().map(|range| {
        let inside =
            |key: &String| u128::from(range.end.wrapping_sub(hash::position(&Key::new(key)))) < range.len();
        ((0..u32::MAX).map(|number| format!("k{number}")).find(inside).unwrap(), range.len())
    });
    keys.collect()
}

/// The share of keys for which puts and gets succeed at each level, through the worst datacenter, after the file's crashes.
fn simulate(mut file: String, levels: &[Level]) -> Vec<[Share; 2]> {
    let Scenario { setup, steps, .. } = Scenario::parse(&file).unwrap();
    let down: Vec<NodeId> = steps.iter().flat_map(|step| step.act.nodes()).collect();
    let keys = keys(&setup.ring());
    let has_copies =
        |node: &NodeId| !setup.centres.iter().any(|dc| dc.copies == 0 && dc.nodes.contains(node));
    let up = setup.nodes().filter(|node| !down.contains(node)).filter(has_copies);
    let entries: BTreeMap<_, _> = up.map(|node| (setup.centre(node), setup.name(node))).collect();
    for (at, kind, option) in [(1_300, "put", "value = 'v', w"), (1_600, "get", "r")] {
        for (row, level) in levels.iter().enumerate() {
            let level = if let Level::Count(count) = level {
                count.to_string()
            } else {
                format!("'{}'", level_name(*level))
            };
            for (via, (key, _)) in entries.values().flat_map(|via| keys.iter().map(move |key| (via, key))) {
                let request =
                    format!("id = '{kind}{row}{via}{key}', key = '{key}', via = '{via}', {option} = {level}");
                file.push_str(&format!("[[step]]\nat = '{at}ms'\n{kind} = {{ {request} }}\n"));
            }
        }
    }
    let mut recording = Recording::new(Scenario::parse(&file).unwrap());
    recording.run_to_end();
    let ops = recording.trace().ops().iter();
    let ok: BTreeSet<&String> = ops
        .filter(|op| op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok))
        .map(|op| &op.id)
        .collect();
    let share = |kind, row, via| {
        exact(
            keys.iter()
                .filter(|(key, _)| ok.contains(&format!("{kind}{row}{via}{key}")))
                .map(|(_, len)| len)
                .sum(),
        )
    };
    let worst = |kind, row| entries.values().map(|via| share(kind, row, via)).min().unwrap_or(exact(0));
    (0..levels.len()).map(|row| [worst("put", row), worst("get", row)]).collect()
}

const fn exact(positions: u128) -> Share {
    Share { positions, is_estimate: false }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_table_equals_simulated_requests_on_random_topologies() {
    let (mut partial, mut blocking, mut partial_now) = (0, 0, 0);
    for seed in 0..64 {
        let cluster = random_cluster(seed, seed >= 32);
        let scenario = Scenario::parse(&cluster).unwrap();
        let (table, setup) = (Availability::of(&scenario.clone().into()), scenario.setup);
        let levels = levels(&setup, &setup.config);
        // The rows of a level for puts and for gets.
        let rows = |level: &Level| {
            let rows: Vec<&Row> = table.rows.iter().filter(|row| row.level == *level).collect();
            [rows[0], rows[rows.len() - 1]]
        };
        assert_eq!(table.is_degraded(), !scenario.steps.is_empty());
        if table.is_degraded() {
            let now = levels.iter().map(|level| rows(level).map(|row| row.now.as_ref().unwrap().available));
            assert_eq!(now.clone().collect::<Vec<_>>(), simulate(cluster.clone(), &levels), "{cluster}");
            partial_now += now.filter(|[puts, _]| (1..Ring::WHOLE).contains(&puts.positions)).count();
        }
        for (column, scope) in table.scopes.iter().enumerate() {
            let names: BTreeSet<String> =
                setup.nodes().filter_map(|node| domain_name(&setup, *scope, node)).collect();
            let runs: BTreeMap<_, _> =
                names.iter().map(|lost| (lost, simulate(cluster.clone() + &crash(lost), &levels))).collect();
            for (at, level) in levels.iter().enumerate() {
                for (kind, row) in rows(level).into_iter().enumerate() {
                    let Outage { available, lost } = &row.worst[column];
                    for (name, run) in &runs {
                        let (found, is_worst) =
                            (run[at][kind], lost.as_ref().is_none_or(|lost| lost == *name));
                        assert!(
                            if is_worst { found == *available } else { found >= *available },
                            "{} at {level:?} without {name}: {found}, table {available}\n{cluster}",
                            ["puts", "gets"][kind]
                        );
                    }
                    partial += u32::from((1..Ring::WHOLE).contains(&available.positions));
                    blocking += u32::from(row.blocking_gets);
                }
            }
        }
    }
    assert!(partial > 50 && blocking > 0, "{partial} partial outages, {blocking} with blocking gets");
    assert!(partial_now > 5, "{partial_now} partial outages at the start");
}

#[test]
fn the_table_starts_from_the_states_that_a_run_has_at_its_first_request() {
    const ACTIONS: [&str; 6] = ["crash", "crash", "pause", "restart", "wipe", "get"];
    let mut degraded = 0;
    for seed in 0..300 {
        let mut rng = Rng::new(seed, Purpose::Scenario);
        let mut below = |bound: usize| usize::try_from(rng.below(bound as u64)).unwrap();
        let step = |index: usize| {
            // Times differ, since the table also counts a step that follows the request at the same instant.
            let when =
                [String::new(), "plus = '30ms', ".to_owned(), format!("at = '{}.{index}1ms', ", below(90))];
            let action = match ACTIONS[below(ACTIONS.len())] {
                "get" => "get = { key = 'k', via = 'E' }".to_owned(),
                action => format!("{action} = '{}'", ["A", "B", "C"][below(3)]),
            };
            format!("{{ {}{action} }}", when[below(3)])
        };
        let text = format!("ringside = 2\nstep = [{}]", (1..7).map(step).collect::<Vec<_>>().join(", "));
        let file = ScenarioFile::parse(&text).unwrap();
        let table = Availability::of(&file);
        let mut run = Recording::open(file, Vec::new());
        run.run_to_end();
        let first = run.trace().requests().first().map_or(run.len(), |op| op.start_at);
        assert_eq!(Availability::during(run.scenario(), &run.snapshot(first)), table, "{text}");
        degraded += usize::from(table.is_degraded());
    }
    assert!(degraded > 100, "{degraded}");
}

#[test]
fn faults_during_a_change_count_if_a_run_has_them_before_its_first_request() {
    let mut compared = 0;
    for seed in 0..60 {
        let mut rng = Rng::new(seed, Purpose::Scenario);
        let mut below = |bound: usize| usize::try_from(rng.below(bound as u64)).unwrap();
        let mut fault = |when: &str| {
            let (action, node) = (["crash", "pause", "restart"][below(3)], ["A", "B", "C"][below(3)]);
            format!("{{ {when} = '{}.{}ms', {action} = '{node}' }}", below(6_000), 1 + below(999))
        };
        let [waiting, timed, following] = ["plus", "at", "plus"].map(&mut fault);
        let text = format!(
            "ringside = 2\ncluster = {{ nodes = 30 }}\n\
             step = [{{ leave = 'D' }}, {waiting}, {{ get = {{ key = 'k', via = 'E' }} }}, {timed}, {following}]"
        );
        let file = ScenarioFile::parse(&text).unwrap();
        let table = Availability::of(&file);
        let mut run = Recording::open(file, Vec::new());
        while run.trace().requests().is_empty() && run.len() < 20_000 && !run.run(1_000) {}
        let Some(first) = run.trace().requests().first() else { continue };
        for node in run.snapshot(first.start_at).nodes.iter().take(3) {
            assert_eq!(table.state(node.id), node.state, "{text}");
        }
        compared += 1;
    }
    assert!(compared > 20, "{compared}");
}

#[test]
fn steps_at_the_time_of_the_first_request_count_in_their_order() {
    let actions =
        "crash A,pause A,resume A,crash B,restart B,pause C,restart C,pause D,resume D,crash E,wipe E";
    let step = |action: &str| format!("[[step]]\nat = '0ms'\n{}'\n", action.replace(' ', " = '"));
    let steps: String = actions.split(',').map(step).collect();
    let get = "[[step]]\nat = '0ms'\nget = { key = 'k' }\n";
    let scenario =
        Scenario::parse(&format!("ringside = 1\n{get}{steps}[[step]]\nat = '1s'\ncrash = 'B'")).unwrap();
    let table = Availability::of(&scenario.clone().into());
    let states: Vec<&str> = scenario.setup.nodes().map(|node| table.state(node).name()).collect();
    assert_eq!(states, ["down", "up", "paused", "up", "up"]);
    let mut run = Recording::new(scenario);
    run.run_to_end();
    let snapshot = run.snapshot(run.position_at(Time::from_micros(1)));
    assert_eq!(Availability::during(run.scenario(), &snapshot), table);
}

#[test]
fn the_largest_cluster_owns_each_key_n_times() {
    let setup = Scenario::parse("ringside = 1\n[cluster]\nnodes = 1024\nvnodes = 16").unwrap().setup;
    let owned: u128 =
        Availability::of(&setup.clone().into()).ownership.iter().map(|(_, share)| share.positions).sum();
    assert_eq!(owned, 3 * Ring::WHOLE);
}

#[test]
fn rounding_hides_no_outage() {
    let shown = [0, 1, Ring::WHOLE / 2, Ring::WHOLE - 1, Ring::WHOLE].map(|keys| exact(keys).to_string());
    assert_eq!(shown, ["0 %", "0.1 %", "50.0 %", "99.9 %", "100 %"]);
}

#[test]
fn a_local_level_names_its_datacenters_exactly_while_another_is_down() {
    let mut named = 0;
    for seed in 0..200 {
        let scenario = Scenario::parse(&random_cluster(seed, true)).unwrap();
        let table = Availability::of(&scenario.clone().into());
        let is_crashed = |node: &NodeId| scenario.steps.iter().any(|step| step.act.stops() == Some(*node));
        let with_replicas = scenario.setup.centres.iter().filter(|it| it.copies > 0);
        let (down, up): (Vec<_>, Vec<_>) = with_replicas.partition(|it| it.nodes.iter().all(is_crashed));
        for row in &table.rows {
            let is_named = row.level.is_local() && !down.is_empty();
            assert!(
                up.iter().all(|it| row.title().contains(&it.name) == is_named),
                "{seed}: {}",
                row.title()
            );
            assert!(down.iter().all(|it| !row.title().contains(&it.name)), "{seed}: {}", row.title());
            named += usize::from(is_named && !up.is_empty());
        }
    }
    assert!(named > 0);
}
