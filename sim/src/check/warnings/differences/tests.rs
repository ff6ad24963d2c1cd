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
    let suspected = file.replace("'12s'", "'60s'").replace("'20s'", "'70s'");
    let ends_before_the_timeout = file.replace("'20s'", "'12100ms'");
    for file in [suspected, ends_before_the_timeout] {
        warns_unless(&file, "while D was becoming an owner of its key", (crash, "note = true"));
    }
}

#[test]
fn a_joining_node_counts_only_for_a_coordinator_that_has_heard_of_it() {
    let deaf = "hold = { kind = 'gossip', to = 'C' }";
    let steps = [
        (1, "hold = { kind = 'transfer' }"),
        (1, "link = { from = 'C', to = 'D', cut = true }"),
        (1, "note = true"),
        (2, "join = 'D'"),
        (11, "crash = 'B'"),
        (12, "put = { key = 'k', value = 'v', via = 'C' }"),
    ];
    let file = file("[ring]\ntokens = { A = 10, B = 30, C = 70, D = 50 }\nkeys = { k = 5 }", &steps);
    let file = format!("until = '20s'\n{file}");
    warns_unless(&file, "while D was becoming an owner of its key", ("note = true", deaf));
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
fn the_settings_of_cassandra_without_its_rules() {
    let file = file("", &[(1, PUT)]).replace("rules = 'cassandra'", "rules = 'dynamo'");
    warns_unless(&file, "write rules = \"cassandra\"", ("rules = 'dynamo'", "rules = 'cassandra'"));
    assert_eq!(warnings(&file.replace("preset = 'cassandra'", "r = 'quorum'")), [""; 0]);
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
    let steps = "{ crash = 'A' }, { plus = '40s', put = { key = 'k', value = 'v', via = 'E', w = 'any' } }, { crash = 'E' }";
    let file = second_format("n = 1\nhint_holder = 'fallback'", steps);
    for harmless in [("hint_holder = 'fallback'", ""), ("crash = 'E'", "crash = 'D'")] {
        warns_unless(&file, "left its hint for A on B", harmless);
    }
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
fn factors_that_are_stated_under_the_preset_are_no_total() {
    let cluster = "datacenters = { north = ['a', 'b', 'c'], south = ['d', 'e'] }\nreplication_factor = { north = 2, south = 1 }";
    assert_eq!(warnings(&file(cluster, &[(1, PUT)])), [""; 0]);
}

#[test]
fn a_previous_owner_that_owns_a_deleted_key_again() {
    let steps = "{ set = { n = 1 } }, { delete = { key = 'k', via = 'A' } }, { set = { n = 3 } }";
    for harmless in [("n = 3 }", "n = 1 }"), ("delete =", "get =")] {
        warns_unless(
            &placed("rf = 3", steps),
            "Cassandra keeps such a copy until nodetool cleanup",
            harmless,
        );
    }
}
