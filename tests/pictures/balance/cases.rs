//! One story for each kind of false statement, with what its figures must and must not say.

use ringside_scene::figure::Request;
use ringside_sim::{Recording, ScenarioFile};

use super::{Findings, number};

const HINTED: &str = "ring = { tokens = { A = 10, B = 40, C = 70 }, keys = { k = 5 } }
    cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', r = 1, w = 1 }
    step = [{ hold = { kind = 'hint' } }, { partition = [['A']] }, { put = { key = 'k', value = 'v', via = 'A' } },
            { plus = '1s', heal = true }, { delete = { key = 'k', via = 'B' } }]";

const ONLY_A_HINT: &str = "ring = { tokens = { A = 10, B = 40 }, keys = { k = 5 } }
    cluster = { gossip = '100ms', failure_detector = 'timeout 500ms', n = 1 }
    step = [{ crash = 'A' }, { plus = '1s', put = { key = 'k', value = 'v', via = 'B' } }]";

const STALLED: &str = "filler = 100\ncluster = { nodes = 4, gossip = '200ms' }
    step = [{ hold = { kind = 'transfer' } }, { join = 'E' }, { plus = '2s', partition = [['E']] }]";

/// A is cut off before E asks to join.
const UNHEARD: &str = "cluster = { nodes = 4, gossip = '200ms' }
    step = [{ partition = [['A']] }, { join = 'E' }, { plus = '2s', crash = 'E' }, { plus = '10s', note = true }]";

/// A is cut off, but not suspected yet.
const CUT_OFF: &str =
    "cluster.nodes = 3\nstep = [{ pause = 'A' }, { partition = [['A']] }, { resume = 'A' }]";

const RESURRECTED: &str = "cluster = { nodes = 3, quorum = 'strict', hinted_handoff = false, anti_entropy = 'off', tombstones = '1s' }
    data.k = 'v'
    step = [{ partition = [['C']] }, { delete = { key = 'k', via = 'A' } }, { plus = '5s', note = true }]";

/// The note falls just after B and D have swapped their tables.
const SWAP: &str =
    "seed = 1\ncluster = { vnodes = 1, anti_entropy = 'off' }\nnetwork.delay = 'uniform 2ms 3ms'
    step = [{ at = '2100ms', note = true, say = 'Look.' }, { at = '3s', crash = 'C' }]";

/// Bob puts jam with the clock of eggs.
const FORK: &str = "cluster.gossip = 'off'
    step = [{ put = { key = 'k', value = 'eggs', client = 'Ann' } }, { get = { key = 'k', client = 'Bob' } },
            { put = { key = 'k', value = 'tea', client = 'Ann' } }, { put = { key = 'k', value = 'jam', client = 'Bob' } }]";

/// Stories for sentences that generated ones hardly ever have.
pub(super) const RARE: [&str; 21] = [
    "filler = 100\ncluster = { nodes = 4, gossip = '200ms' }\nstep = [{ join = 'E' }, { plus = '5s', join = 'F' }]",
    SWAP,
    FORK,
    "data.k = 'v'\nfiller = 47\ncluster = { n = 2, gossip = '200ms' }\nstep = [{ get = { key = 'k' } }, { join = 'D' }]
    ring = { tokens = { A = 10, B = 45, C = 70, D = 30 }, keys = { k = 1 } }",
    "data.k = 'v'\ncluster = { n = 2, gossip = '200ms' }\nstep = [{ get = { key = 'k' } }, { join = 'D' }]
    ring = { tokens = { A = 10, B = 45, C = 70, D = 60 }, keys = { k = 1 } }",
    "data = { a = 1, b = 1, c = 1, d = 1, e = 1, f = 1, g = 1, h = 1 }\ncluster = { n = 1, gossip = '200ms' }
    ring.tokens = { A = 10, B = 45, C = 70, D = 90 }\nstep = [{ leave = 'B' }]",
    "cluster = { n = 1, gossip = '200ms' }\nstep = [{ join = 'D' }]
    ring = { tokens = { A = 10, B = 45, C = 70, D = 20 }, keys = { a = 1, b = 15, c = 30, d = 50, e = 64, f = 99 } }",
    "cluster = { n = 1, vnodes = 4, gossip = '200ms' }\nstep = [{ leave = 'B' }, { plus = '2s', join = 'F' }]",
    HINTED,
    ONLY_A_HINT,
    STALLED,
    UNHEARD,
    RESURRECTED,
    "cluster = { nodes = 3, tombstones = '1s' }\ndata.k = 'v'\nstep = [{ delete = { key = 'k' } }, { plus = '5s', note = true }]",
    "cluster = { nodes = 3, failure_detector = 'off' }\nstep = [{ crash = 'A' }]",
    CUT_OFF,
    "cluster = { nodes = 3, gossip = '100ms', failure_detector = 'timeout 500ms' }
    step = [{ crash = 'A' }, { crash = 'B' }, { plus = '3s', note = true }]",
    "cluster = { nodes = 2, n = 1 }\nstep = [{ crash = 'A' }, { crash = 'B' }]",
    "filler = 100\ncluster = { nodes = 4, gossip = '200ms' }
    step = [{ hold = { kind = 'transfer' } }, { join = 'E' }, { plus = '2s', abort = 'E' }, { plus = '2s', note = true }]",
    "filler = 60\ncluster = { nodes = 6, n = 6, gossip = '200ms' }\nstep = [{ join = 'G' }]",
    "cluster = { nodes = 1, n = 1 }
    step = [{ crash = 'A' }, { restart = 'A' }, { put = { key = 'x', value = 'a' } }, { put = { key = 'k', value = 'b' } }]",
];

/// The statements at the end of a story, all of which follow the rules.
#[track_caller]
fn statements(file: &str) -> Vec<String> {
    let mut findings = Findings::default();
    findings.examine(&format!("ringside = 1\n{file}"));
    assert_eq!(findings.untrue, [""; 0]);
    findings.last
}

/// Words after `!` must be absent.
#[track_caller]
fn contains(text: &str, expected: &[&str]) {
    for words in expected {
        let holds =
            words.strip_prefix('!').map_or_else(|| text.contains(words), |absent| !text.contains(absent));
        assert!(holds, "{words}: {text}");
    }
}

#[track_caller]
fn says(file: &str, expected: &[&str]) {
    contains(&statements(file).join("|"), expected);
}

fn svg(options: &str, file: &str) -> String {
    let file = format!("#:player {options}\nringside = 1\n{file}");
    let (request, _) = Request::of_file(file.as_bytes()).expect("the options are valid");
    let parsed = ScenarioFile::parse(&file).unwrap_or_else(|error| panic!("{error}"));
    request.svg(&mut Recording::open(parsed, Vec::new())).expect("there is a figure")
}

/// The percentage that is drawn before these words.
#[track_caller]
fn share(statements: &[String], words: &str) -> usize {
    let found = statements.iter().find_map(|text| number(text.strip_suffix(words)?));
    found.unwrap_or_else(|| panic!("{words}: {statements:?}"))
}

#[test]
fn gossip_names_its_fanout() {
    let file =
        "cluster = { nodes = 6, gossip = '200ms', gossip_fanout = 3 }\nstep = [{ at = '1s', join = 'G' }]";
    says(file, &["with 3 random peers.", "!a random peer"]);
    says(&file.replace("nodes = 6", "nodes = 2"), &["with up to 3 random peers."]);
}

#[test]
fn gossip_spreads_no_heartbeats_of_a_node_that_is_cut_off() {
    says(CUT_OFF, &["No node suspects A.", "cannot get through", "!Gossip spreads its heartbeats"]);
}

#[test]
fn a_node_has_no_belief_about_one_that_it_has_not_heard_of() {
    says(UNHEARD, &["A has not heard of E.", "!A considers E up", "!E is up"]);
    // The Members view has no sentence about it either.
    contains(&svg("view=members at=end", UNHEARD), &["A is up; ", "!consider it up"]);
}

#[test]
fn copies_follow_clockwise_only_without_racks_datacenters_and_partitions() {
    let layouts = [
        ("vnodes = 1", "on the next 3 nodes clockwise"),
        ("vnodes = 8", "on the next 3 distinct nodes clockwise"),
        ("racks = { r1 = ['A', 'B', 'C', 'G'], r2 = ['D', 'E'], r3 = ['F'] }", "spread over the racks"),
        ("datacenters = { east = ['A', 'B', 'C', 'G'], west = ['D', 'E', 'F'] }", "placed per datacenter"),
        ("partitioning = { partitions = 32 }", "on the owners of the next partitions"),
    ];
    for (layout, words) in layouts {
        let cluster = format!("cluster = {{ nodes = 6, n = 3, gossip = '200ms', {layout} }}");
        says(&format!("filler = 100\n{cluster}\nstep = [{{ join = 'G' }}]"), &[words]);
    }
}

#[test]
fn the_largest_share_names_its_measure() {
    let file = "filler = 1000\ncluster = { nodes = 3, n = 3, vnodes = 1 }";
    let measure = "A is the first replica for 53 % of the ring; a fair share is 33 %.";
    says(file, &[measure, "|Share as first replica|", "|53 %|", "Largest share as first replica", "!ullest"]);
}

#[test]
fn a_hint_is_no_copy() {
    says(HINTED, &["k is at 5, deleted.", "!on A"]);
    says(ONLY_A_HINT, &["k is at 5, a hint at B.", "!on B"]);
}

#[test]
fn a_stalled_change_streams_nothing() {
    says(STALLED, &["to be moved, none has arrived", "waits for", "!owners stream"]);
}

#[test]
fn a_leave_that_moves_nothing_still_changes_the_modulus() {
    let file = "filler = 100\ncluster = { nodes = 3, n = 3, gossip = '200ms' }\nstep = [{ leave = 'C' }]";
    says(
        file,
        &[
            "mod 3 → mod 2",
            "all nodes store all keys",
            "C holds 100 keys, but is no longer a member.",
            "!assigned again",
        ],
    );
}

#[test]
fn a_replacement_takes_the_slot_of_the_dead_node() {
    let file = "filler = 1000\ncluster = { nodes = 5, n = 1, vnodes = 8, gossip = '200ms' }
        step = [{ crash = 'A' }, { plus = '5s', replace = { dead = 'A', new = 'F' } }]";
    let said = statements(file);
    contains(&said.join("|"), &["mod 5 → mod 5", "F takes the slot of A", "no key moved", "!assigned again"]);
    assert!((16..=24).contains(&share(&said, "% would be")));
    assert!((16..=24).contains(&share(&statements(&file.replace("n = 1", "n = 3")), "% would move")));
}

#[test]
fn the_size_of_a_ring_does_not_change_hash_mod_nodes() {
    for size in [8, 100] {
        let file = format!(
            "filler = 1000\ncluster = {{ n = 1, gossip = '200ms' }}\nstep = [{{ join = 'E' }}]
            ring = {{ size = {size}, tokens = {{ A = 0, B = 2, C = 4, D = 6, E = 7 }} }}"
        );
        assert!((76..=84).contains(&share(&statements(&file), "% would move")));
    }
}

#[test]
fn siblings_are_concurrent_only_if_no_writer_saw_another() {
    let file = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { k = 99 } }
        cluster = { gossip = 'off', quorum = 'strict', versions = 'plain' }
        step = [{ put = { key = 'k', value = 'milk', via = 'A', client = 'Alice' } },
                { put = { key = 'k', value = 'tea', via = 'B', client = 'Bob' } },
                { put = { key = 'k', value = 'eggs', via = 'A', client = 'Alice' } },
                { get = { key = 'k', via = 'A', client = 'Bob' } }]";
    says(file, &["k has 3 siblings", "the replicas cannot tell which write saw which"]);
    says(
        &file.replace("plain", "dotted"),
        &["Alice had not seen Bob’s tea when putting eggs, so both are kept."],
    );
    says(file, &["Alice had seen milk when putting eggs, but plain version vectors cannot tell"]);
}

#[test]
fn versions_counts_and_explains_all_writes_of_a_key() {
    let blind: String = (0..30)
        .map(|value| format!("{{ put = {{ key = 'k', value = {value}, context = 'none' }} }},"))
        .collect();
    says(&format!("cluster = {{ nodes = 1, n = 1 }}\nstep = [{blind}]"), &["k has 30 concurrent versions"]);
    let skewed = "cluster = { nodes = 3, versions = 'lww' }
        step = [{ skew = { node = 'A', by = '1s' } }, { put = { key = 'k', value = 'a', via = 'A' } },
                { put = { key = 'k', value = 'b', via = 'B' } }, { put = { key = 'k', value = 'c', via = 'B' } },
                { put = { key = 'k', value = 'd', via = 'B', client = 'Bob' } }]";
    says(skewed, &["acknowledged, but discarded: older timestamp", "!on no disk"]);
    says(RESURRECTED, &["it was deleted, but the tombstone was collected"]);
}

#[test]
fn a_number_is_never_shortened_to_another_number() {
    let file = "data = { 120 = 'a', 200 = 'b', 505 = 'c' }\ncluster.n = 1\nstep = [{ leave = 234 }]
        [ring]\nsize = 512\nkeys = { 120 = 120, 200 = 200, 505 = 505 }
        tokens = { 1 = 1, 12 = 12, 123 = 123, 234 = 234, 345 = 345, 456 = 456, 501 = 501 }";
    let expected = [">345<", "key 200 moved, from 234 to 345", "!>13<", "!>24<", "!>35<", "!>46<", "!>51<"];
    contains(&svg("view=rebalancing at=end", file), &expected);
}

#[test]
fn a_client_keeps_a_name_that_resembles_those_of_a_workload() {
    let file = "step = [{ put = { key = 'k', value = 'v', client = 'load-balancer-client' } }]";
    for view in ["view=ring at=end", "view=spacetime at=end", "view=quorum"] {
        contains(&svg(view, file), &["load-balancer", "!workload", "!A client", "!a client"]);
    }
}

#[test]
fn charts_predict_nothing_for_fewer_replicas_than_n() {
    let file = "cluster = { nodes = 2, n = 3 }\nstep = [{ put = { key = 'k', value = 'v' } }]";
    contains(&svg("view=charts at=end", file), &["No prediction: a key has fewer than N replicas"]);
    contains(&svg("view=charts at=end", &file.replace("nodes = 2", "nodes = 3")), &["Dashed: predicted"]);
}

#[test]
fn moving_the_key_of_the_merkle_lesson_changes_only_the_hashes_above_its_two_leaves() {
    let file = include_str!("../../../static/scenarios/merkle-repair.toml").replace("ringside = 2", "");
    let hashes = |position: &str| -> std::collections::BTreeSet<String> {
        let drawn = svg("view=merkle at=80ms", &file.replace("cart = 99", position));
        let is_hash = |text: &&str| text.len() == 4 && text.chars().all(|it| it.is_ascii_hexdigit());
        drawn.split(['>', '<']).filter(is_hash).map(str::to_owned).collect()
    };
    let (last, third) = (hashes("cart = 99"), hashes("cart = 30"));
    // Six leaves, two of their parents, and the key `feed`, whose name looks like a hash.
    assert_eq!(last.intersection(&third).count(), 9, "{last:?} {third:?}");
}

#[test]
fn several_joins_are_also_told_together() {
    let file = "filler = 600\ncluster = { nodes = 6, vnodes = 64, gossip = '200ms' }
        step = [{ at = '1s', join = 'G' }, { at = '5s', join = 'H' }, { at = '9s', join = 'I' }]";
    let all = statements(file);
    let totals: Vec<String> =
        all.iter().filter_map(|it| Some(it.strip_prefix("After 3 joins, ")?.to_owned())).collect();
    let moved = share(&totals, " % of the copies are on other nodes.");
    assert!((28..=38).contains(&moved), "three of nine nodes hold about a third: {moved}");
    for size in ["880x480", "640x360", "360x420", "360x960"] {
        let mut request = Request::default();
        for (name, value) in [("view", "rebalancing"), ("at", "end"), ("size", size)] {
            request.set(name, value).expect("it is valid");
        }
        let parsed = ScenarioFile::parse(&format!("ringside = 1\n{file}")).expect("it is valid");
        let figure = request.svg(&mut Recording::open(parsed, Vec::new())).expect("there is a figure");
        let (_, drawn) = figure.split_once("</title>").expect("it has a title");
        contains(drawn, &["last join: 11 %", "6 → 9 nodes", &format!("{moved} % moved")]);
    }
    contains(
        &svg("view=rebalancing at=end", file),
        &[&format!("would have moved. After 3 joins, {moved} %")],
    );
    contains(&svg("view=rebalancing at=end hide=baseline", file), &["stayed. After 3 joins, "]);
    says(&file.replace("join = 'H'", "leave = 'A'"), &["I has joined", "!joins, "]);
}

#[test]
fn a_figure_s_name_has_no_sentence_twice_and_quotes_a_value_that_reads_as_a_label() {
    let figure = svg("at=end", "step = [{ workload = { rate = 10, for = '2s' } }]");
    let (_, name) = figure.split_once("<title>").expect("it has a name");
    assert_eq!(name.matches("20 requests: 20 ok").count(), 1, "{name}");
    for value in ["nothing", "deleted"] {
        let file = format!("step = [{{ put = {{ key = 'k', value = '{value}' }} }}]");
        contains(
            &svg("view=sequence at=end", &file),
            &[&format!("write (“{value}”)"), &format!("!write ({value})")],
        );
        let figure = svg("at=end", &file);
        contains(&figure, &[&format!("holds “{value}”."), &format!("!holds {value}.")]);
    }
}
