//! Each difference is reported once where it took effect, and not in a run that is almost the same.

use super::differences;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;

const PUT: &str = "put = { key = 'k', value = 'v' }";

/// A file under the Cassandra preset, with steps at whole seconds.
fn file(cluster: &str, steps: &[(u32, &str)]) -> String {
    let steps: Vec<String> =
        steps.iter().map(|(at, action)| format!("[[step]]\nat = '{at}s'\n{action}\n")).collect();
    format!(
        "ringside = 1\n[cluster]\npreset = 'cassandra'\nrules = 'cassandra'\n{cluster}\n{}",
        steps.concat()
    )
}

fn warnings(file: &str) -> Vec<String> {
    let mut run = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    run.run_to_end();
    assert_eq!(differences(&run, &run.snapshot(0)), [""; 0], "nothing has happened yet");
    differences(&run, &run.snapshot(run.len()))
}

#[track_caller]
fn warns_unless(file: &str, warning: &str, (from, to): (&str, &str)) {
    let found = warnings(file);
    assert!(matches!(&found[..], [only] if only.contains(warning)), "{found:?}");
    assert_eq!(warnings(&file.replace(from, to)), [""; 0]);
}

#[test]
fn a_named_level_that_counts_a_fallback() {
    let get = "get = { key = 'k', via = 'k#4' }";
    let file =
        file("quorum = 'sloppy'", &[(1, PUT), (2, "partition = [['k#4', 'k#5']]"), (60, get), (61, get)]);
    warns_unless(&file, "get op2 at level local-quorum counted the fallback", ("via = 'k#4'", "via = 'k#1'"));
    assert_eq!(warnings(&file.replace("preset = 'cassandra'", "preset = 'dynamo'")), [""; 0]);
}

#[test]
fn a_hint_that_expires_or_is_stored_late() {
    for (at, warning) in [(2, "expired at an age of 10 s"), (15, "after a downtime of more than 10 s")] {
        let file = file("hint_window = '10s'", &[(1, "crash = 'k#3'"), (at, PUT), (20, "restart = 'k#3'")]);
        warns_unless(&file, warning, ("'10s'", "'1h'"));
    }
}

#[test]
fn blocking_repair_below_a_quorum() {
    for fault in ["crash = 'k#3'", "note = true"] {
        let file =
            file("read_repair = 'blocking'", &[(1, PUT), (2, fault), (3, "get = { key = 'k', r = 'ONE' }")]);
        warns_unless(&file, "waited for N − R + 1", ("ONE", "QUORUM"));
    }
}

#[test]
fn more_replicas_than_racks() {
    let cluster = "rf = 5\ndatacenters.x = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i']\n\
                   racks = { 1 = ['a', 'b', 'c'], 2 = ['d', 'e', 'f'], 3 = ['g', 'h', 'i'] }";
    let file = file(cluster, &[(1, "workload = { rate = 30, keys = 999, for = '1s' }")]);
    warns_unless(&file, "The 5 replicas in x are spread evenly", ("rf = 5", "rf = 4"));
}

#[test]
fn a_local_read_that_repairs_across_datacenters() {
    for wipe in ["wipe = 'a'", "wipe = 'b'"] {
        let steps = [(1, PUT), (2, wipe), (9, "get = { key = 'k', via = 'a' }")];
        let file = file("rf = 1\ndatacenters = { x = ['a'], y = ['b'] }", &steps);
        warns_unless(&file, "read repair across datacenters", (wipe, "note = true"));
        warns_unless(&file, "read repair across datacenters", ("rf = 1", "rf = 1\nread_fanout = 'needed'"));
    }
}

#[test]
fn a_read_repair_with_a_replica_that_the_level_does_not_need() {
    let (drop, put) = ("drop = { kind = 'write', to = 'C' }", "put = { key = 'k', value = 'v', via = 'A' }");
    // A repairs C, or C repairs itself with the data of the others.
    for get in ["get = { key = 'k', via = 'A', r = 'ONE' }", "get = { key = 'k', via = 'C', r = 'ONE' }"] {
        let file = file("nodes = 3\nhinted_handoff = false", &[(1, drop), (2, put), (9, get)]);
        for harmless in
            [("nodes = 3", "nodes = 3\nread_fanout = 'needed'"), (drop, "note = true"), ("ONE", "ALL")]
        {
            warns_unless(&file, "which its level did not need, and that caused a read repair", harmless);
        }
    }
}

#[test]
fn a_write_that_lacks_the_further_ack_for_a_joining_node() {
    let (crash, cut) = ("crash = 'B'", "link = { from = 'A', to = 'D', cut = true }");
    let put = "put = { key = 'k', value = 'v', via = 'A' }";
    let steps = [(1, "hold = { kind = 'transfer' }"), (1, "join = 'D'"), (11, crash), (11, cut), (12, put)];
    let file = file("[ring]\ntokens = { A = 10, B = 30, C = 70, D = 50 }\nkeys = { k = 5 }", &steps);
    let file = format!("until = '20s'\n{file}");
    for harmless in [(crash, "note = true"), (cut, "note = true"), ("via = 'A'", "via = 'A', w = 'ONE'")] {
        warns_unless(&file, "while D was becoming an owner of its key", harmless);
    }
    assert!(warnings(&file)[0].contains("3 in all, and only 2 came in time"));
}

#[test]
fn a_coordinator_that_sends_the_version_that_it_kept() {
    let (skew, drop) = ("skew = { node = 'A', by = '30s' }", "drop = { kind = 'write', to = 'C' }");
    let (first, second) = (
        "put = { key = 'k', value = 'first', via = 'A' }",
        "put = { key = 'k', value = 'second', via = 'B' }",
    );
    let file = file("nodes = 3\nhinted_handoff = false", &[(1, skew), (1, drop), (2, first), (9, second)]);
    for harmless in [(skew, "note = true"), ("nodes = 3", "nodes = 3\ncoordinator = 'any'")] {
        for file in [&file, &file.replace(drop, "note = true")] {
            warns_unless(file, "lost to op1 at its coordinator B", harmless);
        }
    }
}

#[test]
fn one_number_for_two_datacenters() {
    let file = file("n = 3\ndatacenters = { x = ['a', 'b', 'c'], y = ['d', 'e', 'f'] }", &[(1, PUT)]);
    warns_unless(
        &file.replace("preset = 'cassandra'", "preset = 'dynamo'"),
        "2 + 1",
        ("dynamo", "cassandra"),
    );
}

#[test]
fn a_request_forwarded_to_a_crashed_replica() {
    let file = file(
        "rf = 1\nw = 'ANY'",
        &[(1, "crash = 'k#1'"), (2, "put = { key = 'k', value = 'v', via = 'k#2' }")],
    );
    warns_unless(&file, "stores a hint and succeeds", ("'2s'", "'60s'"));
}

#[test]
fn a_hint_for_a_slow_replica() {
    let file = file("timeout = '250ms'\n[network]\ndelay = '75ms'", &[(1, PUT)]);
    warns_unless(&file, "after half the timeout", ("75ms", "60ms"));
}

#[test]
fn a_request_forwarded_to_another_datacenter() {
    let cluster = "rf = { x = 1, y = 0 }\nr = 'ONE'\ndatacenters = { x = ['a', 'c'], y = ['b'] }\n[network]\nbetween.delay = '40ms'";
    let file = file(cluster, &[(1, "get = { key = 'k', via = 'b' }")]);
    warns_unless(&file, "about 40 ms", ("via = 'b'", "via = 'c'"));
}

#[test]
fn a_higher_replication_factor_that_streams_keys() {
    let file = file("nodes = 3\nrf = 1", &[(1, PUT), (2, "set = { rf = 3 }")]);
    warns_unless(&file, "Raising N to 3 streamed existing keys", (PUT, "get = { key = 'k' }"));
}

#[test]
fn a_previous_owner_that_drops_its_keys() {
    let puts = "workload = { rate = 30, keys = 999, for = '1s' }";
    for change in ["join = 'D'", "set = { rf = 1 }"] {
        let file = file("nodes = 3\nrf = 2", &[(1, puts), (3, change)]);
        warns_unless(&file, "until nodetool cleanup", (change, "leave = 'C'"));
        assert_eq!(warnings(&file.replace(puts, "get = { key = 'k' }")), [""; 0], "there is nothing to drop");
    }
}

#[test]
fn a_write_that_is_passed_on_during_a_leave_has_no_previous_owner() {
    let steps = [(1, "workload = { rate = 50, keys = 500, for = '5s' }"), (2, "leave = 'C'")];
    assert_eq!(warnings(&file("nodes = 4", &steps)), [""; 0]);
}

#[test]
fn the_settings_of_cassandra_without_its_rules() {
    let file = file("", &[(1, PUT)]).replace("rules = 'cassandra'", "rules = 'dynamo'");
    warns_unless(&file, "write rules = \"cassandra\"", ("rules = 'dynamo'", "rules = 'cassandra'"));
    assert_eq!(warnings(&file.replace("preset = 'cassandra'", "r = 'quorum'")), [""; 0]);
}

#[test]
fn equal_timestamps_that_cassandra_resolves_by_content() {
    let apple = "put = { key = 'k', value = 'apple', via = 'B', client = 'b' }";
    for loser in ["put = { key = 'k', value = 'pear', via = 'A' }", "delete = { key = 'k', via = 'A' }"] {
        let file = file("nodes = 3", &[(1, loser), (1, apple)]);
        warns_unless(&file, "op1, which has the same timestamp", ("via = 'A'", "via = 'C'"));
        assert_eq!(warnings(&file.replace("nodes = 3", "nodes = 3\nversions = 'dotted'")), [""; 0]);
    }
}

#[test]
fn too_few_nodes_for_a_request_that_riak_serves_with_vnodes() {
    let riak = |cluster, steps| file(cluster, steps).replace("'cassandra'\nrules = 'cassandra'", "'riak'");
    let warning = "needs 2 distinct nodes and had 1. Riak counts vnodes";
    for cluster in ["nodes = 1", "nodes = 1\nquorum = 'strict'"] {
        warns_unless(&riak(cluster, &[(1, PUT)]), warning, ("nodes = 1", "nodes = 2"));
    }
    for (level, is_served) in [(3, true), (4, false)] {
        for request in ["get = { key = 'k', r", "put = { key = 'k', value = 'v', w"] {
            let file = format!(
                "ringside = 2\ncluster = {{ preset = 'riak', nodes = 2 }}\n[[step]]\n{request} = {level} }}"
            );
            assert_eq!(warnings(&file).concat().contains("it succeeds there"), is_served, "{file}");
        }
    }
    let alone = [(1, "partition = [['A']]"), (60, "get = { key = 'k', via = 'A' }")];
    warns_unless(&riak("nodes = 5", &alone), warning, ("nodes = 5", "nodes = 5\nquorum = 'strict'"));
}

#[test]
fn a_tombstone_that_riak_returns_as_a_sibling() {
    let blind = "put = { key = 'k', value = 'w', context = 'none' }";
    let steps = [(1, PUT), (2, "delete = { key = 'k' }"), (3, blind), (4, "get = { key = 'k' }")];
    let riak = file("", &steps).replace("'cassandra'\nrules = 'cassandra'", "'riak'");
    warns_unless(&riak, "Riak also returns the tombstone", (", context = 'none'", ""));
}

/// A file of format 2 under the Cassandra preset, in which A, B and C hold `k`.
fn second_format(cluster: &str, steps: &str) -> String {
    format!(
        "ringside = 2\ndata.k = 'old'\nstep = [{steps}]\n\
         ring = {{ tokens = {{ A = 10, B = 20, C = 30, D = 40, E = 50, F = 60 }}, keys.k = 5 }}\n\
         [cluster]\npreset = 'cassandra'\n{cluster}"
    )
}

#[test]
fn a_hint_on_a_fallback_that_outlives_its_coordinator() {
    let steps =
        format!("{{ crash = 'C' }}, {{ plus = '40s', {PUT} }}, {{ crash = 'A' }}, {{ restart = 'C' }}");
    let file = second_format("hint_holder = 'fallback'", &steps);
    warns_unless(&file, "left its hint for C on D", ("hint_holder = 'fallback'", ""));
}

#[test]
fn a_hint_that_is_older_than_the_grace_period() {
    let steps = format!("{{ crash = 'C' }}, {{ {PUT} }}, {{ plus = '2m', restart = 'C' }}");
    warns_unless(
        &second_format("gc_grace_seconds = 60", &steps),
        "older than the grace period",
        ("'2m'", "'30s'"),
    );
}

#[test]
fn quorum_reads_that_go_back_in_time() {
    let steps = "{ drop = { kind = 'write', count = 2 } }, { hold = { kind = 'repair' } },
        { at = '5ms', put = { key = 'k', value = 'new', via = 'C' } }, { at = '10ms', get = { id = 'r1', key = 'k', via = 'C' } },
        { after = 'r1', get = { id = 'r2', key = 'k', via = 'B' } }, { at = '50ms', release = {} }";
    warns_unless(
        &second_format("read_repair = 'async'", steps),
        "r2 then read an older value",
        ("read_repair = 'async'", ""),
    );
}

#[test]
fn a_repair_from_a_stale_node() {
    let steps = "{ partition = [['C']] }, { put = { key = 'k', value = 'new', via = 'C', w = 1 } }, { heal = true }, { repair = 'A' }";
    warns_unless(
        &second_format("hinted_handoff = false", steps),
        "left B stale",
        ("repair = 'A'", "repair = 'C'"),
    );
}

#[test]
fn requests_through_a_node_that_is_no_replica_are_as_in_cassandra() {
    let steps = "{ crash = 'C' }, { put = { key = 'k', value = 'new', via = 'D' } }, { get = { key = 'k', via = 'E', r = 'one' } }";
    assert_eq!(warnings(&second_format("", steps)), [""; 0]);
}

/// A file of format 2 under the Cassandra preset, in which the replicas of `k` are A, B and C.
fn placed(cluster: &str, steps: &str) -> String {
    let ring = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { k = 5 } }";
    format!(
        "ringside = 2\ndata = {{ k = 'v' }}\ncluster = {{ preset = 'cassandra', {cluster} }}\n{ring}\nstep = [{steps}]"
    )
}

#[test]
fn a_restart_that_extends_the_grace_period() {
    let steps = "{ at = '1s', delete = { key = 'k', via = 'A' } }, { at = '8s', crash = 'A' }, { at = '9s', restart = 'A' },
        { at = '15s', note = true }";
    let file = placed("gc_grace_seconds = 10", steps);
    warns_unless(
        &file,
        "The restart of A at 9 s began the grace period of op1's tombstone again",
        ("= 10 }", "= 5 }"),
    );
}

#[test]
fn a_hint_that_outlives_its_owner() {
    let steps = "{ crash = 'A' }, { at = '40s', put = { key = 'k', value = 'new', via = 'E', w = 'any' } }, { at = '50s', remove = 'A' },
        { at = '120s', note = true }";
    warns_unless(
        &placed("n = 1", steps),
        "E passed its hint for A on to the key's owners",
        ("remove = 'A'", "restart = 'A'"),
    );
    let steps = "{ hold = { kind = 'hint', to = 'A' } }, { drop = { kind = 'write', to = 'A' } },
        { put = { key = 'k', value = 'new', via = 'E', w = 'any' } }, { at = '10s', leave = 'A' }, { at = '120s', note = true }";
    let told = warnings(&placed("n = 1", steps)).concat();
    assert!(told.contains("since A had left. Cassandra deletes"), "{told}");
}

#[test]
fn a_higher_n_names_every_new_replica() {
    let file = placed("rf = 3", "{ set = { rf = 5 } }, { get = { key = 'k', via = 'D' } }");
    assert!(warnings(&file).concat().contains("streamed existing keys to the new replicas D and E."));
}

#[test]
fn factors_that_are_stated_under_the_preset_are_no_total() {
    let cluster = "datacenters = { north = ['a', 'b', 'c'], south = ['d', 'e'] }\nreplication_factor = { north = 2, south = 1 }";
    assert_eq!(warnings(&file(cluster, &[(1, PUT)])), [""; 0]);
}

#[test]
fn a_joining_node_is_no_previous_owner() {
    let steps = [(0, "workload = { rate = 20, for = '10s', keys = 10 }"), (2, "join = 'F'")];
    let found = warnings(&file("nodes = 5", &steps).replace("ringside = 1", "ringside = 2"));
    let dropped = found.iter().find(|warning| warning.contains("dropped keys")).expect("a range has moved");
    assert!(!dropped.starts_with("F "), "{dropped}");
}
