use crate::check::warnings::warnings;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;

/// The warnings of a run of four nodes, in which the first replica of `k` is B.
fn warned(cluster: &str, steps: &str) -> Vec<String> {
    let ring = "ring = { tokens = { A = 10, B = 20, C = 30, D = 40 }, keys = { k = 15, key1 = 15 } }";
    let text = format!("ringside = 2\nuntil = '70s'\ncluster = {{ {cluster} }}\n{ring}\nstep = [{steps}]");
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
    run.run_to_end();
    warnings(&run, &run.snapshot(run.len()))
}

#[track_caller]
fn assert_only(found: &[String], wanted: &str) {
    assert!(matches!(found, [only] if only.contains(wanted)), "{found:?}");
}

const ONE_REPLICA: &str = "n = 1, r = 1, w = 1";
const D_MISSES_THAT_B_LEAVES: &str =
    "{ at = '1ms', hold = { kind = 'gossip', to = 'D' } }, { at = '2ms', leave = 'B' }";

#[test]
fn a_replica_that_declined_is_not_called_silent() {
    let steps =
        format!("{D_MISSES_THAT_B_LEAVES}, {{ at = '10s', get = {{ id = 'r1', key = 'k', via = 'D' }} }}");
    assert_only(
        &warned(ONE_REPLICA, &steps),
        "The get r1 used an outdated ring: B declined it, since the range had moved. Time ran out before D had learned the new ring.",
    );
    assert_eq!(warned(ONE_REPLICA, &format!("{steps}, {{ at = '10001ms', release = {{}} }}")), [""; 0]);
}

#[test]
fn a_forward_that_meets_a_moved_range() {
    let steps = "{ at = '1ms', hold = { kind = 'forward' } }, { at = '2ms', put = { id = 'w1', key = 'k', value = 'v', via = 'D' } },
        { at = '20ms', leave = 'B' }, { at = '450ms', release = {} }";
    let found = warned(&format!("{ONE_REPLICA}, gossip = '20ms'"), steps);
    assert_only(&found, "The put w1 was forwarded to B, which no longer owned the key: its range had moved.");
}

#[test]
fn too_few_members_for_a_while() {
    let steps = "{ leave = 'A' }, { at = '20s', leave = 'B' }, { at = '40s', get = { id = 'r1', key = 'k', via = 'D' } },
        { at = '41s', join = 'B' }";
    assert_only(
        &warned("r = 3", steps),
        "The get r1 needed 3 replicas, but the cluster had too few members: the key had only C and D.",
    );
}

#[test]
fn too_few_members_are_counted_in_the_datacenter_that_lacks_them() {
    let cluster = "centres = { east = ['A', 'B'], west = ['C', 'D'] }, n = 4";
    for (level, via) in [("local-quorum", "C"), ("each-quorum", "A")] {
        let steps = format!(
            "{{ join = 'C' }}, {{ get = {{ key = 'k', via = '{via}', r = '{level}' }} }}, {{ join = 'D' }}"
        );
        assert_only(
            &warned(cluster, &steps),
            "The get op1 needed 2 replicas in west, but west had too few members: the key had only C there.",
        );
    }
}

#[test]
fn a_level_above_n_is_the_cause_whatever_the_members() {
    for (request, name) in [("get = { key = 'k', r", "R"), ("put = { key = 'k', value = 'v', w", "W")] {
        for before in ["{ leave = 'A' },", ""] {
            let steps = |level| format!("{before} {{ at = '40s', {request} = {level}, via = 'B' }} }}");
            assert_only(&warned("", &steps(4)), &format!("asked for {name} = 4, which is more than N = 3"));
            assert_eq!(warned("", &steps(3)), [""; 0]);
        }
    }
}

#[test]
fn a_forward_to_a_replica_that_is_cut_off_from_the_others() {
    let cut = |from, to| format!("{{ link = {{ from = '{from}', to = '{to}', cut = true }} }}, ");
    let slow = |to| format!("{{ link = {{ from = 'A', to = '{to}', delay = '20ms' }} }}, ");
    let put = "{ put = { id = 'w1', key = 'k', value = 'v', via = 'A' } }";
    let steps = [cut('B', 'C'), cut('B', 'D'), slow('C'), slow('D'), put.to_owned()].concat();
    assert_only(
        &warned("quorum = 'strict'", &steps),
        "The put w1 was forwarded to B, which could reach 1 of the 2 replicas that it needed, although A could reach enough.",
    );
    let all_are_down = format!("{{ crash = 'C' }}, {{ crash = 'D' }}, {put}");
    assert_eq!(warned("quorum = 'strict'", &all_are_down), [""; 0]);
}

#[test]
fn a_forward_that_too_many_others_overtake() {
    let steps = "{ at = '1ms', link = { from = 'D', to = 'B', delay = '100ms' } },
        { at = '2ms', put = { id = 'w1', key = 'k', value = 'v', via = 'D' } },
        { at = '3ms', workload = { rate = 15000, for = '200ms', reads = '0%' } }";
    let found = warned(&format!("{ONE_REPLICA}, gossip = 'off', anti_entropy = 'off'"), steps);
    assert_only(
        &found,
        "The put w1 was forwarded to B, which dropped it as a possible duplicate: 1024 later forwards",
    );
}

#[test]
fn a_new_owner_that_already_has_the_write_as_a_hint() {
    let steps = format!(
        "{D_MISSES_THAT_B_LEAVES}, {{ at = '10s', put = {{ id = 'w1', key = 'k', value = 'v', via = 'D' }} }},
        {{ at = '10130ms', release = {{}} }}"
    );
    let found = warned(&format!("{ONE_REPLICA}, versions = 'lww', quorum = 'strict'"), &steps);
    assert_only(&found[..1], "before D learned the new ring, so the new owner C got it only as a hint.");
    assert_only(&found[1..], "since B had left. Cassandra deletes the hints");
}

#[test]
fn a_forward_that_meets_a_lower_n() {
    let steps =
        "{ at = '1ms', hold = { kind = 'forward' } }, { at = '1ms', slow = { node = 'B', factor = 5 } },
        { at = '2ms', put = { id = 'w1', key = 'k', value = 'v', via = 'A' } },
        { at = '50ms', set = { n = 1, r = 1, w = 1 } }, { at = '60ms', release = {} }";
    assert_only(
        &warned("n = 2, quorum = 'strict'", steps),
        "to C, which no longer owned the key: N had been lowered to 1.",
    );
}

#[test]
fn a_spare_node_that_was_never_asked() {
    let steps = |side: &str| {
        format!(
            "{{ partition = [[{side}]] }}, {{ put = {{ id = 'w1', key = 'k', value = 'v', via = 'B' }} }}"
        )
    };
    assert_only(
        &warned("n = 2", &steps("'A', 'B'")),
        "The put w1 got no ack from the fallback D, and B never asked the spare node A. A silent fallback is not replaced",
    );
    assert_eq!(warned("n = 2", &steps("'B'")), [""; 0]);
}

#[test]
fn a_leave_that_cannot_reach_the_node_that_decides() {
    assert_only(
        &warned("n = 2", "{ partition = [['C']] }, { leave = 'C' }"),
        "The departure of C waits for A, which coordinates membership changes and ",
    );
}

#[test]
fn a_round_trip_that_takes_longer_than_the_timeout() {
    let get = "{ get = { id = 'r1', key = 'k', via = 'B' } }";
    assert_only(
        &warned("timeout = '1500us', quorum = 'strict'", get),
        "The get r1 lost no message, but the round trip from B to C took 2 ms",
    );
}
