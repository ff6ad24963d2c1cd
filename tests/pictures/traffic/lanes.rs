//! The lanes beneath a workload's bars. What they say is in force is compared with the snapshots.

use std::collections::BTreeSet;
use std::ops::Range;

use ringside_core::{Members, NodeId, Want};
use ringside_scene::StageView;
use ringside_sim::faults::{Fault, FaultPeriod};
use ringside_sim::lesson::Spot;
use ringside_sim::{Cursor, Delay, Ratio, Recording, Snapshot};

use super::{at, run};
use crate::pictures::dice::Dice;
use crate::pictures::layout::faults;
use crate::pictures::outcomes::drawn;

/// A fault of one node, one link or the network: `A down`, `A to B cut`.
type Faults = BTreeSet<String>;

/// The steps of generated stories, in which `*` is a node, and `@` and `#` are different nodes or sites.
const STEPS: &[&str] = &[
    "crash = '@'",
    "crash = '*'",
    "restart = '@'",
    "pause = '@'",
    "resume = '@'",
    "wipe = '*'",
    "restart = { node = '*', disk = 'old' }",
    "slow = { node = '*', factor = 5 }",
    "slow = { node = '*', factor = 1 }",
    "skew = { node = '*', by = '1s' }",
    "skew = { node = '*', by = '-1s' }",
    "partition = [['@']]",
    "heal = true",
    "link = { from = '@', to = '#', cut = true }",
    "link = { from = '@', to = '#', cut = false }",
    "link = { from = '@', to = '#', loss = '20%' }",
    "link = { from = '@', to = '#', delay = '9ms' }",
    "link = { from = '@', to = '#', loss = '0%', delay = '1ms' }",
    "network = { loss = '5%' }",
    "network = { loss = '0%' }",
    "network = { delay = '3ms' }",
    "network = { delay = '1ms' }",
    "join = '*'",
    "leave = '*'",
    "remove = '*'",
    "replace = { dead = '*', new = 'F' }",
    "abort = '*'",
    "abort = 'F'",
];

/// A workload with faults. Each step is often followed by another about the same nodes, so that many faults are undone.
fn story(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let (cluster, sites) = dice.pick(&[
        ("nodes = 5", ["A", "B"]),
        ("nodes = 5, racks = { r1 = ['A', 'B'], r2 = ['C', 'D', 'F'] }", ["r1", "r2"]),
        (
            "nodes = 5, rf = 4, datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }",
            ["east", "west"],
        ),
    ]);
    let mut steps = "{ at = '1ms', workload = { rate = 10, for = '8s', keys = 9 } },\n".to_owned();
    let mut ends = sites;
    let mut node = "A";
    let mut millis = 10;
    for _ in 0..20 {
        millis += dice.pick(&[0, 1, 100, 700]);
        if dice.below(4) == 0 {
            ends = dice.pick(&[sites, [sites[1], sites[0]], ["E", "A"], ["B", "D"]]);
            node = dice.pick(&["A", "B", "C", "D", "E"]);
        }
        let step = dice.pick(STEPS).replace('*', node).replace('@', ends[0]).replace('#', ends[1]);
        steps += &format!("{{ at = '{millis}ms', {step} }},\n");
    }
    let joins = dice.pick(&[5, 3_000, 7_000]);
    format!(
        "ringside = 2\nseed = {seed}\nuntil = '9s'\ncluster = {{ {cluster}, gossip = '100ms' }}
         step = [{{ at = '{joins}ms', join = 'F' }}, {steps}]"
    )
}

/// The membership change of each node that has one, by everything that the nodes know together.
fn changes(now: &Snapshot) -> Vec<(NodeId, Want)> {
    let mut known = Members::default();
    now.nodes.iter().for_each(|node| _ = known.merge(&node.members));
    let pending = |node: NodeId| {
        let change = now.plan.pending().filter(|change| change.concerns(node))?;
        Some(match (change.dead(), now.plan.has(node)) {
            ([], true) => Want::Leave,
            ([], false) => Want::Join,
            (_, true) => Want::Remove,
            ([dead, ..], false) => Want::Replace { dead: *dead },
        })
    };
    now.nodes
        .iter()
        .filter_map(|node| Some((node.id, known.wish(node.id).or_else(|| pending(node.id))?)))
        .collect()
}

fn cluster(now: &Snapshot) -> BTreeSet<NodeId> {
    now.plan.members().iter().copied().chain(changes(now).into_iter().map(|(node, _)| node)).collect()
}

fn in_force(run: &Recording, now: &Snapshot) -> Faults {
    let name = |node: NodeId| run.setup().name(node);
    let percent = |share: Ratio| share.numerator * 100 / share.denominator;
    let fixed =
        |delay| if let Delay::Fixed(span) = delay { span } else { panic!("the stories have fixed delays") };
    let cluster = cluster(now);
    let mut faults = Faults::new();
    for node in cluster.iter().map(|node| &now.nodes[node.index()]) {
        let states = [
            (node.mind.is_none(), "down"),
            (node.mind.is_some() && !node.runs(), "paused"),
            (node.slow > 1, "slow"),
            (node.skew(now.at) != 0, "clock changed"),
        ];
        faults.extend(states.iter().filter(|(has, _)| *has).map(|(_, word)| format!("{} {word}", node.name)));
    }
    faults.extend(changes(now).into_iter().map(|(node, want)| match want {
        Want::Join => format!("{} join", name(node)),
        Want::Leave => format!("{} leave", name(node)),
        Want::Remove => format!("{} removal", name(node)),
        Want::Replace { dead } => format!("{} replacement", name(dead)),
    }));
    let links = now.changed_links().filter(|((from, to), _)| cluster.contains(from) && cluster.contains(to));
    for ((from, to), link) in links {
        let way = format!("{} to {}", name(*from), name(*to));
        let loss = link.loss.filter(|loss| *loss != Ratio::ZERO);
        let delay = link.delay.filter(|delay| *delay != now.network.delay.write);
        faults.extend(link.cut.then(|| format!("{way} cut")));
        faults.extend(loss.map(|loss| format!("{way}: {} % lost", percent(loss))));
        faults.extend(delay.map(|delay| format!("{way}: delay {}", fixed(delay))));
    }
    let network = &now.network;
    let sides: BTreeSet<u32> = cluster.iter().map(|node| now.side(*node)).collect();
    faults.extend((sides.len() > 1).then(|| "partition".to_owned()));
    faults.extend(
        (network.loss != Ratio::ZERO).then(|| format!("{} % of messages lost", percent(network.loss))),
    );
    faults.extend(
        (network.delay != run.setup().network.delay).then(|| format!("delay {}", fixed(network.delay.write))),
    );
    faults
}

/// The lanes in the text alternative at a position, such as `A down: from 1 s to 2 s.`
fn lanes(run: &Recording, position: u64) -> Vec<String> {
    let lines = at(run, Spot { position, at: run.trace().time_of(position) }, |story, view| {
        story.show(view, false, |scene| StageView::RING.describe(scene))
    });
    let is_lane = |line: &String| [": from ", ": since ", ": at "].iter().any(|times| line.contains(times));
    lines.into_iter().filter(is_lane).collect()
}

#[test]
fn a_fault_that_is_undone_before_the_workload_has_no_lane_even_at_the_same_instant() {
    let run = run("ringside = 2\nstep = [
        { at = '1s', slow = { node = 'A', factor = 10 } },
        { at = '1s', slow = { node = 'A', factor = 1 } },
        { at = '1s', wipe = 'B' },
        { at = '1s', workload = { rate = 20, for = '2s' } },
    ]");
    let drawn = lanes(&run, run.load_period(run.len()).and_then(|it| it.ends).expect("the workload ends"));
    assert!(matches!(&drawn[..], [only] if only.starts_with('B')), "{drawn:?}");
}

/// The faults of the lanes that have not ended at a position. `None` if a lane only counts its nodes.
fn drawn_as_lasting(run: &Recording, now: &Snapshot) -> Option<Faults> {
    let cluster = cluster(now);
    let nodes = |list: &str| -> Vec<&str> {
        let named = list.split([',', ' ']).flat_map(|name| run.setup().group(name));
        named
            .filter(|node| cluster.contains(node) || list == run.setup().name(*node))
            .map(|node| run.setup().name(node))
            .collect()
    };
    let mut faults = Faults::new();
    for lane in lanes(run, now.position).iter().filter(|lane| lane.contains(" since ")) {
        let (title, _) = lane.rsplit_once(": ").expect("it has times");
        if title.starts_with("partition") {
            faults.insert("partition".to_owned());
        } else if title.contains(" nodes") {
            return None;
        } else if let Some((from, rest)) = title.split_once(" to ") {
            let one_way = rest.trim_end_matches(", both ways");
            let (to, fault) =
                one_way.split_at(one_way.find(':').or(one_way.find(" cut")).expect("it has a fault"));
            for [from, to] in [[from, to], [to, from]].iter().take(if one_way == rest { 1 } else { 2 }) {
                let links =
                    nodes(from).into_iter().flat_map(|from| nodes(to).into_iter().map(move |to| (from, to)));
                faults.extend(
                    links.filter(|(from, to)| from != to).map(|(from, to)| format!("{from} to {to}{fault}")),
                );
            }
        } else if title.starts_with("delay") || title.contains('%') {
            faults.insert(title.to_owned());
        } else {
            let (subject, word) =
                title.split_at(title.find(" clock").or(title.rfind(' ')).expect("it has a subject"));
            faults.extend(nodes(subject).into_iter().map(|node| format!("{node}{word}")));
        }
    }
    Some(faults)
}

/// Compares the lanes with the snapshots just before and at each position at which either of them changes.
fn check_stories(seeds: Range<u64>) {
    let (mut compared, mut skipped) = (0, 0);
    let mut kinds = BTreeSet::new();
    for seed in seeds {
        let file = story(seed);
        let run = run(&file);
        let periods = run.faults().of_cluster();
        let edges: BTreeSet<u64> =
            periods.iter().flat_map(|it| [Some(it.from), it.to]).flatten().map(|it| it.position).collect();
        let mut cursor = Cursor::default();
        let load = run.load_period(run.len()).expect("it has a workload");
        let mut before = run.snapshot_from(&mut cursor, load.begins);
        for position in load.begins + 1..load.ends.expect("it has ended") {
            let now = run.snapshot_from(&mut cursor, position);
            let has_new_members = now.plan.epoch() > before.plan.epoch();
            let ends_here =
                |it: &FaultPeriod| !it.is_aborted && it.to.is_some_and(|to| to.position == position);
            let has_lane = periods.iter().any(|it| matches!(it.fault, Fault::Change(..)) && ends_here(it));
            assert!(!has_new_members || has_lane, "no lane for the change at position {position} of\n{file}");
            if edges.contains(&position) || in_force(&run, &now) != in_force(&run, &before) {
                for then in [&before, &now] {
                    let Some(drawn) = drawn_as_lasting(&run, then) else {
                        skipped += 1;
                        continue;
                    };
                    assert_eq!(drawn, in_force(&run, then), "at position {} of\n{file}", then.position);
                    kinds.extend(drawn.iter().filter_map(|fault| Some(fault.rsplit(' ').next()?.to_owned())));
                    compared += 1;
                }
            }
            before = now;
        }
    }
    assert!(skipped * 10 < compared && kinds.len() >= 9, "{compared} compared, {skipped} skipped: {kinds:?}");
}

#[test]
fn each_lane_agrees_with_the_snapshots_at_its_beginning_and_its_end() {
    check_stories(0..6);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn each_lane_of_many_stories_agrees_with_the_snapshots() {
    check_stories(crate::pictures::chosen_seeds().unwrap_or(6..120));
}

#[test]
fn the_lanes_of_generated_stories_are_legible() {
    for file in (0..6).map(story) {
        let mut run = run(&file);
        let spot = ringside_scene::figure::moment(&mut run);
        for room in
            [(360.0, 640.0), (760.0, 440.0)].map(|(width, height)| ringside_scene::Size { width, height })
        {
            let (marks, size) = at(&run, spot, |story, view| {
                story.show(view, false, |scene| scene.best_view().draw(scene, room).expect("it has nodes"))
            });
            assert_eq!(faults(&marks, (size, 8.5), &[]), [""; 0], "{room:?}\n{file}");
        }
    }
}

const SITES: &str =
    "gossip = '100ms', rf = 4, datacenters = { east = ['A', 'B', 'C', 'D'], west = ['E', 'F', 'G', 'H'] },
    racks = { r1 = ['A', 'B', 'E', 'F'], r2 = ['C', 'D'], r3 = ['G'] }";

/// A workload of six seconds, with one of the `steps` in each further second.
fn with_steps(steps: &[&str]) -> String {
    let timed = (1..).zip(steps).flat_map(|(second, steps)| {
        steps.split("; ").map(move |step| format!(", {{ at = '{second}s', {step} }}"))
    });
    let cluster = SITES.replace('\n', "");
    let steps: String = timed.collect();
    format!(
        "ringside = 2\ncluster = {{ {cluster} }}\nstep = [{{ at = '0s', workload = {{ rate = 10, for = '6s', keys = 9 }} }}{steps}]"
    )
}

#[test]
fn a_lane_names_its_site_its_link_or_its_loss() {
    for (steps, wanted) in [
        (&["remove = 'A'"][..], &[][..]),
        (&["crash = 'west'", "restart = 'west'"], &["west down: from 1 s to 2 s."]),
        (&["crash = 'r1'"], &["r1 down: since 1 s."]),
        (&["pause = 'west/r1'; pause = 'r2'; pause = 'G'"], &["r2, west/r1 and G paused: since 1 s."]),
        (
            &["crash = 'C'", "restart = 'C'", "crash = 'r2'"],
            &["C down: from 1 s to 2 s.", "r2 down: since 3 s."],
        ),
        (&["partition = [['west']]", "heal = true"], &["partition west | east: from 1 s to 2 s."]),
        (
            &["link = { from = 'A', to = 'B', cut = true }", "link = { from = 'A', to = 'B', cut = false }"],
            &["A to B cut: from 1 s to 2 s."],
        ),
        (
            &[
                "link = { from = 'east', to = 'west', cut = true }; link = { from = 'west', to = 'east', cut = true }",
            ],
            &["east to west cut, both ways: since 1 s."],
        ),
        (&["link = { from = 'east', to = 'east', loss = '1/3' }"], &["east to east: 1/3 lost: since 1 s."]),
        (
            &["network = { loss = '0.05%' }", "network = { loss = '100%' }", "network = { loss = '0%' }"],
            &["0.05 % of messages lost: from 1 s to 2 s.", "100 % of messages lost: from 2 s to 3 s."],
        ),
        (
            &[
                "slow = { node = 'A', factor = 2 }",
                "slow = { node = 'A', factor = 3 }",
                "slow = { node = 'A', factor = 1 }",
            ],
            &["A slow: from 1 s to 3 s."],
        ),
        (
            &["hold = { kind = 'hint' }", "hold = { kind = 'repair' }", "release = {}"],
            &["messages held: from 1 s to 3 s."],
        ),
        (&["leave = 'B'; abort = 'B'"], &["B leave aborted: at 1 s."]),
    ] {
        let run = run(&with_steps(steps));
        let end = run.load_period(run.len()).and_then(|load| load.ends).expect("it has ended");
        assert_eq!(lanes(&run, end), wanted, "{steps:?}");
    }
}

#[test]
fn a_lane_names_no_site_that_has_a_node_without_its_fault() {
    let run = run(&with_steps(&["pause = 'west'", "join = 'H'"]));
    let end = run.load_period(run.len()).and_then(|load| load.ends).expect("it has ended");
    assert_eq!(lanes(&run, run.trace().act_positions()[4])[0], "west paused: since 1 s.");
    assert_eq!(lanes(&run, end)[0], "west/r1 and G paused: since 1 s.");
}

#[test]
fn a_change_has_a_lane_however_soon_it_takes_effect_and_a_setting_only_from_then() {
    let raise = "{ at = '2s', set = { n = 4, w = 4 } }";
    for (nodes, steps, wanted) in [
        (3, "{ at = '2s', leave = 'A' }".to_owned(), &["A leave: at 2 s"][..]),
        (5, raise.to_owned(), &["N = 4: since 2.", "W = 4: since 2."]),
        (5, format!("{raise}, {{ at = '2001ms', set = {{ n = 3, w = 2 }} }}"), &[]),
        (
            5,
            format!("{{ at = '1s', crash = 'A' }}, {raise}"),
            &["A down: since 1 s", "N is rising to 4: since 2 s"],
        ),
    ] {
        let run = run(&format!(
            "ringside = 2\ncluster = {{ nodes = {nodes}, gossip = '50ms' }}
             step = [{{ workload = {{ rate = 10, for = '6s', keys = 9 }} }}, {steps}]"
        ));
        let found = lanes(&run, run.load_period(run.len()).and_then(|load| load.ends).expect("it has ended"));
        let fits = found.len() == wanted.len()
            && found.iter().zip(wanted).all(|(lane, start)| lane.starts_with(start));
        assert!(fits, "{steps}: {found:?}");
    }
}

#[test]
fn an_authors_words_for_a_changed_link_or_network_still_apply() {
    let file = with_steps(&["link = { from = 'A', to = 'B', cut = true }", "network = { loss = '5%' }"]);
    let older = "words = { 'link changed' = 'Leitung', 'network changed' = 'Netz'";
    let texts = drawn("", &format!("{file}\n{older} }}"), "760x440");
    assert!(texts.contains("Leitung") && texts.contains("Netz") && !texts.contains("cut"), "{texts}");
    let texts = drawn(
        "",
        &format!("{file}\n{older}, '{{from}} to {{to}} cut' = '{{from}}–{{to}} getrennt' }}"),
        "760x440",
    );
    assert!(texts.contains("A–B getrennt") && !texts.contains("Leitung"), "{texts}");
}

#[test]
fn faults_come_before_settings_and_two_that_share_the_last_lane_are_both_named() {
    for (steps, lanes) in [
        (&["crash = 'A'", "crash = 'C'", "crash = 'G'"][..], "A down C down or G down"),
        (&["set = { w = 1 }", "crash = 'C'", "crash = 'G'"], "C down G down or W = 1"),
        (&["set = { w = 1 }", "crash = 'C'", "crash = 'G'", "set = { w = 2 }"], "C down G down and 2 more"),
    ] {
        let texts = drawn("", &with_steps(steps), "390x340");
        assert!(texts.contains(lanes), "{texts}");
    }
}
