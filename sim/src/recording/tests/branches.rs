//! After any sequence of rewinds and actions, a branch equals a run from the beginning, also in all that it has inherited.

use super::*;
use crate::model::capacity::Capacity;
use crate::model::workload::{Workload, WorkloadRole};

const WIDTH: Span = Span::from_millis(150);

/// A workload on a ring with placed tokens, under settings that the seed chooses.
fn file(dice: &mut Rng) -> ScenarioFile {
    let mut pick = |options: [&'static str; 2]| options[usize::from(dice.below(2) == 0)];
    let versions = pick(["dotted", "last-write-wins"]);
    let tombstones = pick(["keep", "200ms"]);
    let duplicate = pick(["0%", "5%"]);
    let quorum = pick(["sloppy", "strict"]);
    let text = format!(
        "ringside = 2
         seed = {}
         data = {{ key1 = 'old' }}
         cluster = {{ vnodes = 1, r = 1, w = 1, gossip = '50ms', timeout = '100ms', quorum = '{quorum}', versions = '{versions}', tombstones = '{tombstones}' }}
         ring.tokens = {{ A = 10, B = 30, C = 50, D = 70, E = 90 }}
         network = {{ delay = 'exponential 8ms', loss = '2%', duplicate = '{duplicate}' }}
         step = [{{ at = '5ms', workload = {{ rate = 100, for = '3s', keys = 4, clients = 3 }} }}]",
        dice.below(1_000)
    );
    ScenarioFile::parse(&text).unwrap()
}

/// The run with a further action at a position; `None` if the action is refused there.
fn acted(run: &Recording, position: u64, dice: &mut Rng) -> Option<Recording> {
    let nodes = run.setup().names.len();
    let node = NodeId(u32::try_from(dice.below(nodes as u64)).unwrap());
    let at = run.trace().time_of(position) + Span::from_micros(dice.below(500));
    let request = |kind| {
        let client = "own".to_owned();
        Act::Operation(Operation {
            id: run.next_op_id(),
            client,
            via: node,
            chooses_node: false,
            key: Key::new("key1"),
            kind,
        })
    };
    let lasts = Span::from_millis(700);
    let reads = Ratio { numerator: 1, denominator: 2 };
    let act = match dice.below(15) {
        0 => Act::Crash(node),
        1 => Act::Restart(node),
        2 => Act::Wipe(node),
        3 | 4 => Act::Partition(vec![vec![node, NodeId(0)]]),
        5 => Act::Heal,
        6 => request(OperationKind::Delete { context: Carried::Session }),
        7 => Act::StopWorkloads,
        8 => Act::Workload(Workload {
            clients: 2,
            rate: 80,
            keys: 3,
            zipf: None,
            reads,
            lasts,
            role: [WorkloadRole::Plain, WorkloadRole::Limited(Capacity::of(40)), WorkloadRole::NewRate]
                [usize::try_from(dice.below(3)).unwrap()],
        }),
        9 => Act::Leave(node),
        10 => return run.undo(),
        11 => Act::Replay { matcher: Matcher { kind: Some(Kind::Write), ..Matcher::default() }, count: 2 },
        _ => {
            let name = format!("N{nodes}");
            let file = run.file().edited(|Scenario { setup, .. }| {
                setup.welcome(&name).unwrap();
                setup.ring_options = setup
                    .ring_options
                    .clone()
                    .with_token(&name, 1 + 10 * (nodes as u64 % 10) + nodes as u64 / 10)
                    .unwrap();
            });
            let join = Act::Join(NodeId(u32::try_from(nodes).unwrap()));
            return run.with_file(file, position).branch(position, at, join).ok();
        }
    };
    run.branch(position, at, act).ok()
}

/// All that a run derives, at a position. Asking for it also fills the run's cache.
fn facts(run: &Recording, position: u64) -> Vec<(&'static str, String)> {
    let now = run.snapshot(position);
    let times: Vec<Time> =
        (0..).map(|bar| Time::ZERO + WIDTH.times(bar)).take_while(|it| *it < now.at).collect();
    let ended = || run.trace().requests().iter().filter(|op| op.end_by(position).is_some());
    let stale: Vec<_> = ended().filter(|op| run.is_stale(op)).collect();
    let causes: Vec<_> =
        stale.iter().rev().take(3).map(|get| run.staleness(run.missed_write(get)?, get)).collect();
    let background = Kind::ALL.map(|kind| run.background_messages(kind, Time::ZERO..now.at, usize::MAX));
    let rings = [Some(now.plan.ring()), now.plan.next_ring()].map(|ring| ring.map(|ring| ring.tokens()));
    vec![
        ("traffic", format!("{:?}", [run.traffic(position), run.traffic_between(position / 2, position)])),
        ("stale gets", format!("{:?}", (stale.iter().map(|op| op.request).collect::<Vec<_>>(), causes))),
        ("latencies", format!("{:?}", run.latency_buckets(Time::ZERO, WIDTH, position))),
        ("usage", format!("{:?}", run.usage(Time::ZERO, WIDTH, position))),
        ("losses", format!("{:?}", (run.losses(&now), &now.lost_writes))),
        ("split brain", format!("{:?}", run.split_brain(position))),
        ("stale copies", format!("{:?}", run.copy_samples(&times))),
        ("load", format!("{:?}", run.load_period(position))),
        ("background", format!("{background:?}")),
        ("resurrection", format!("{:?}", run.resurrection(position))),
        ("faults", format!("{:?}", run.faults())),
        ("cluster", format!("{:?}", (rings, now.nodes.iter().map(|node| node.state).collect::<Vec<_>>()))),
    ]
}

fn check_sequences(seeds: std::ops::Range<u64>) {
    let mut joined = 0;
    for seed in seeds {
        let mut dice = Rng::new(seed, Purpose::Scenario);
        let mut run = Recording::open(file(&mut dice), Vec::new());
        run.run_on(600);
        for _ in 0..8 {
            let rewound = if dice.below(3) == 0 { dice.below(run.len()) } else { dice.below(60) };
            let position = run.len().saturating_sub(rewound);
            // A page has counted up to the clock, and sometimes beyond it.
            facts(&run, position);
            facts(&run, position + dice.below(2) * rewound);
            let Some(branch) = acted(&run, position, &mut dice) else { continue };
            run = branch;
            run.run_on(200 + dice.below(600));
            let mut fresh = Recording::open(run.file().clone(), run.acts().to_vec());
            fresh.run_on(run.len());
            assert_eq!(run.digest(), fresh.digest(), "seed {seed}: {:?}", run.acts());
            assert!(run.trace() == fresh.trace(), "seed {seed}: {:?}", run.acts());
            for position in [position.min(run.len()), run.len()] {
                for (own, expected) in facts(&run, position).into_iter().zip(facts(&fresh, position)) {
                    assert_eq!(own, expected, "seed {seed}, at {position}: {:?}", run.acts());
                }
            }
        }
        joined += run.snapshot(run.len()).plan.members().iter().filter(|node| node.0 >= 5).count();
    }
    assert!(joined > 3, "only {joined} nodes have joined");
}

#[test]
fn a_few_branches_equal_runs_from_the_beginning() {
    check_sequences(0..25);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_branch_equals_a_run_from_the_beginning_in_every_derived_fact() {
    check_sequences(25..300);
}

#[test]
fn a_further_machine_keeps_the_checkpoints_and_the_records() {
    let run = run(file(&mut Rng::new(1, Purpose::Scenario)).scenario().clone());
    let position = run.len() / 2;
    let split = run.branch(position, Time::ZERO, Act::Partition(vec![vec![NodeId(0)]])).unwrap();
    let file = run.file().edited(|Scenario { setup, .. }| {
        setup.welcome("F").unwrap();
        setup.ring_options = setup.ring_options.clone().with_token("F", 20).unwrap();
    });
    let grown = split.with_file(file, position + 1);
    assert!(Arc::ptr_eq(&grown.checkpoints[2].world, &run.checkpoints[2].world));
    assert!(std::ptr::eq(grown.trace().event(1).unwrap(), run.trace().event(1).unwrap()));
    assert_eq!(grown.snapshot(1).nodes.len(), 6);
}

#[test]
fn a_branch_forgets_the_hints_that_were_withheld_after_it() {
    let file = "ringside = 2
        cluster = { nodes = 3, preset = 'cassandra', gossip = 'off', hint_window = '1s' }
        step = [{ crash = 'C' }, { put = { key = 'k', value = 'a', via = 'A' } },
          { at = '20s', put = { id = 'late', key = 'k', value = 'b', via = 'A' } }]";
    let mut run = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    run.run_to_end();
    let [(_, withheld)] = *run.trace().op_named("late").unwrap().unhinted else { panic!("C got a hint") };
    assert_eq!(*run.trace().until(withheld - 1).op_named("late").unwrap().unhinted, []);
}
