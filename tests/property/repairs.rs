//! Under Cassandra's rules, a repair either brings every older write to all replicas of its node's ranges, or is reported.

use crate::pictures::dice::Dice;
use ringside_core::version::Rules;
use ringside_core::{Key, NodeId, Siblings, Wake};
use ringside_sim::warnings::warnings;
use ringside_sim::{Act, Recording, ScenarioFile, Snapshot, What};

const NODES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];
const KEYS: usize = 12;

/// Writes that reach few replicas, and then a repair that may meet a fault.
fn story(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let mut steps = vec!["{ network = { loss = '60%' } }".to_owned()];
    for value in 0..30 {
        let write = format!("key = 'k{}', via = '{}', w = 1", dice.below(KEYS), dice.pick(&NODES));
        let put = format!("{{ put = {{ {write}, value = '{value}' }} }}");
        steps.push(if dice.below(5) == 0 { format!("{{ delete = {{ {write} }} }}") } else { put });
    }
    let [node, other] = [dice.pick(&NODES), dice.pick(&NODES)];
    let fault = [
        format!("crash = '{other}'"),
        format!("pause = '{other}'"),
        format!("partition = [['{other}']]"),
        format!("drop = {{ kind = 'merkle', to = '{other}' }}"),
        format!("crash = '{node}'"),
    ];
    let fault = fault.get(dice.below(10)).map_or("note = true", String::as_str);
    // Hints arrive during the repair, and so change replicas that it has already compared.
    steps.push(format!(
        "{{ at = '100s', network = {{ loss = '0%', duplicate = '{}%' }} }}",
        dice.pick(&[0, 20])
    ));
    steps.push(format!("{{ at = '{}ms', release = {{}} }}", 101_000 + dice.below(40)));
    steps.push(format!("{{ at = '{}ms', {fault} }}", 100_980 + dice.below(100)));
    steps.push(format!("{{ at = '101s', repair = '{node}' }}"));
    format!(
        "ringside = 2\nseed = {seed}\nuntil = '102s'\nnetwork.delay = 'uniform 1ms 8ms'
        cluster = {{ preset = 'cassandra', nodes = 6, vnodes = 2, gossip = 'off', versions = '{}', hinted_handoff = {} }}
        step = [{{ hold = {{ kind = 'hint' }} }}, {}]",
        dice.pick(&["lww", "lww", "dotted"]),
        dice.below(2) == 0,
        steps.join(",\n")
    )
}

/// The keys of `node` of which a replica lacks, in the snapshot `later`, what some replica had in the `earlier` one.
fn unrepaired(node: NodeId, earlier: &Snapshot, later: &Snapshot) -> Vec<Key> {
    let held = |then: &Snapshot, node: &NodeId, key: &Key| -> Siblings {
        then.nodes[node.index()].store.get(key).cloned().unwrap_or_default()
    };
    let keys = (0..KEYS).map(|number| Key::new(&format!("k{number}")));
    keys.filter(|key| {
        let replicas = earlier.owners(key);
        let lacks = |one, other| {
            !Rules::of(&later.config).descends(&held(later, one, key), &held(earlier, other, key))
        };
        replicas.contains(&node) && replicas.iter().any(|one| replicas.iter().any(|other| lacks(one, other)))
    })
    .collect()
}

#[test]
fn a_repair_mends_all_replicas_or_is_reported() {
    let (mut mended, mut blocked, mut broken_off) = (0, 0, 0);
    for text in crate::pictures::chosen_seeds().unwrap_or(0..300).map(story) {
        let mut run = Recording::open(ScenarioFile::parse(&text).expect(&text), Vec::new());
        run.run_to_end();
        let repair = run.trace().acts().find_map(|(position, event)| match event.act() {
            Some(Act::Repair(node)) => Some((position, *node, event)),
            _ => None,
        });
        let (position, node, event) = repair.expect("the story has a repair");
        let (before, end) = (run.snapshot(position), run.snapshot(run.len()));
        match warnings(&run, &end).iter().find(|warning| warning.contains("repair of")) {
            None => {
                assert_eq!(unrepaired(node, &before, &end), [], "{text}");
                mended += usize::from(!unrepaired(node, &before, &before).is_empty());
            }
            Some(warning) if warning.contains("changed nothing") => {
                assert!(event.sent.is_empty(), "{text}");
                blocked += 1;
            }
            Some(warning) => {
                assert!(!text.contains("note = true"), "{warning} without a fault:\n{text}");
                assert!(!warning.contains("lost") || warning.contains("failed"), "{warning}");
                broken_off += 1;
            }
        }
    }
    assert!(mended > 0 && blocked > 0 && broken_off > 0, "{mended}, {blocked}, {broken_off}");
}

#[test]
fn a_second_pass_that_is_due_is_no_workload() {
    let text = include_str!("../scenarios/cassandra/a-repair-reaches-every-replica.toml");
    let mut run = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    run.run_to_end();
    assert!(run.trace().events().iter().any(|event| matches!(event.what, What::Woke(_, Wake::SecondPass))));
    assert!((0..=run.len()).all(|position| run.snapshot(position).loads == 0));
}
