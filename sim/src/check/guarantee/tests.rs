use crate::model::claim::Claim;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;

const STRICT: &str = "quorum = 'strict'";
const TWO_DATACENTERS: &str =
    "datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }\nn = { east = 3, west = 3 }";
const READS_HOLD: &str = "guaranteed unless a disk is lost or the ring changes";

/// The guarantee at the end of a put and these steps. The key's replicas are the first of A to E.
fn after(property: Claim, cluster: &[&str], steps: &str) -> String {
    let ring = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys.k = 99 }";
    let has_nodes = cluster.iter().any(|line| line.starts_with("nodes") || line.starts_with("datacenters"));
    let text = format!(
        "ringside = 1\n{}\nstep = [{{ put = {{ key = 'k', value = 'v', via = 'A' }} }}, {steps}]\n[cluster]\n{}",
        if has_nodes { "" } else { ring },
        cluster.join("\n")
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
    run.run_to_end();
    run.guarantee(property, &run.snapshot(run.len())).to_string()
}

fn of(property: Claim, cluster: &[&str]) -> String {
    after(property, cluster, "")
}

#[test]
fn a_sloppy_quorum_is_blamed_only_where_a_node_can_stand_in() {
    let blamed = "not guaranteed: sloppy quorums need not have a replica in common";
    assert_eq!(of(Claim::FreshReads, &["nodes = 4"]), blamed);
    assert_eq!(of(Claim::FreshReads, &["nodes = 3"]), READS_HOLD);
    assert_eq!(
        after(Claim::FreshReads, &["nodes = 3"], "{ join = 'D' }, { plus = '20s', leave = 'D' }"),
        blamed
    );
    // A node in a datacenter without replicas stores hints, but does not count.
    let idle = "datacenters = { east = ['A', 'B', 'C'], west = ['D'] }\nn = { east = 3, west = 0 }";
    assert_eq!(of(Claim::FreshReads, &[idle]), READS_HOLD);
    assert!(!of(Claim::NoLostWrites, &["nodes = 3"]).contains("hint"));
}

#[test]
fn levels_must_overlap_from_every_datacenter_and_for_every_request() {
    let disjoint = "not guaranteed: the read and write levels need not overlap";
    assert_eq!(
        of(Claim::FreshReads, &[TWO_DATACENTERS, "r = 'local-quorum'", "w = 'local-quorum'"]),
        disjoint
    );
    assert_eq!(
        of(Claim::FreshReads, &[TWO_DATACENTERS, "r = 'local-quorum'", "w = 'each-quorum'"]),
        READS_HOLD
    );
    assert_eq!(after(Claim::FreshReads, &[STRICT], "{ get = { key = 'k', r = 'one' } }"), disjoint);
}

#[test]
fn quorums_overlap_among_the_replicas_that_exist() {
    assert_eq!(of(Claim::FreshReads, &["nodes = 2", "n = 3", "r = 2", "w = 1"]), READS_HOLD);
    assert_eq!(
        of(Claim::FreshReads, &["nodes = 3", "n = 3", "r = 2", "w = 1"]),
        "not guaranteed: R + W is not more than N"
    );
}

#[test]
fn an_exception_about_disks_says_how_many_and_whether_so_many_were_lost() {
    let lost = |w, steps| after(Claim::NoLostWrites, &[STRICT, w], steps);
    assert_eq!(lost("w = 1", ""), "guaranteed unless a disk is lost");
    assert_eq!(lost("w = 1", "{ wipe = 'A' }"), "guaranteed unless a disk is lost (occurred)");
    let (unharmed, harmed) =
        ("guaranteed unless 2 disks are lost or", "guaranteed unless 2 disks are lost (occurred)");
    assert!(lost("w = 2", "{ wipe = 'A' }, { wipe = 'A' }").starts_with(unharmed));
    assert!(lost("w = 2", "{ wipe = 'A' }, { wipe = 'B' }").starts_with(harmed));
    assert!(
        lost("w = 2", "{ wipe = 'A' }, { crash = 'B' }, { plus = '20s', remove = 'B' }").starts_with(harmed)
    );
    assert_eq!(
        after(Claim::FreshReads, &[STRICT, "r = 3"], "{ wipe = 'A' }"),
        "guaranteed unless 2 disks are lost or the ring changes"
    );
}

#[test]
fn a_crash_is_an_exception_only_with_unsynced_writes() {
    let lost = |steps| after(Claim::NoLostWrites, &[STRICT, "w = 1", "sync = '1s'"], steps);
    assert_eq!(
        lost("{ crash = 'A' }"),
        "guaranteed unless a node crashes with unsynced writes (occurred) or a disk is lost"
    );
    assert_eq!(
        lost("{ plus = '2s', crash = 'A' }"),
        "guaranteed unless a node crashes with unsynced writes or a disk is lost"
    );
}

#[test]
fn last_write_wins_loses_concurrent_writes_and_reads_rest_on_its_timestamps() {
    let cluster = [STRICT, "versions = 'lww'"];
    assert_eq!(
        of(Claim::NoLostWrites, &cluster),
        "not guaranteed: last-write-wins discards one of two concurrent writes"
    );
    assert_eq!(
        of(Claim::FreshReads, &cluster),
        "guaranteed unless a disk is lost, the ring changes, a write arrives after its timeout, a clock is wrong, or two \
         writes get the same timestamp"
    );
}

#[test]
fn every_missing_condition_is_named() {
    assert_eq!(
        of(Claim::Linearizable, &["r = 1"]),
        "not guaranteed: sloppy quorums need not have a replica in common; R + W is not more than N; read repair is not \
         blocking"
    );
    let single_copy = of(Claim::Linearizable, &[STRICT, "read_repair = 'blocking'"]);
    assert!(single_copy.contains("a put times out (the next one becomes its sibling)"), "{single_copy}");
}

#[test]
fn a_write_that_timed_out_has_not_ended_for_any_checker() {
    let text = "ringside = 1
        ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys.k = 99 }
        cluster = { gossip = 'off', anti_entropy = 'off', quorum = 'strict', versions = 'lww' }
        step = [{ link = { from = 'D', to = 'A', delay = '1s' } },
                { at = '2ms', put = { key = 'k', value = 'milk', via = 'D' } },
                { at = '600ms', put = { key = 'k', value = 'eggs', via = 'A' } },
                { at = '2s', get = { key = 'k', via = 'A' } }]";
    let mut run = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    run.run_to_end();
    let violated =
        run.judge(run.len()).into_iter().filter(|it| it.verdict == crate::model::claim::Verdict::Broken);
    let violated: Vec<Claim> = violated.map(|it| it.claim).collect();
    assert_eq!(
        violated,
        [Claim::NoLostWrites, Claim::CausalSiblings],
        "milk is concurrent with eggs, and displaces it"
    );
    let reads = run.guarantee(Claim::FreshReads, &run.snapshot(run.len())).to_string();
    assert!(reads.contains("a write arrives after its timeout (occurred)"), "{reads}");
}

#[test]
fn one_lost_disk_is_enough_if_its_node_repeats_a_forwarded_write() {
    let steps = "{ put = { key = 'k', value = 'w', via = 'E' } }, { delete = { key = 'k', via = 'A' } }, { wipe = 'A' },
        { replay = { kind = 'forward', to = 'A' } }, { get = { key = 'k', via = 'B' } }";
    for property in [Claim::FreshReads, Claim::NoResurrection] {
        let said = after(property, &[STRICT, "versions = 'lww'", "r = 3", "w = 3"], steps);
        assert!(
            said.contains("3 disks are lost, a node loses data and repeats a forwarded write (occurred)"),
            "{said}"
        );
    }
}

#[test]
fn fallbacks_count_while_n_rises_to_all_nodes() {
    let rises = "{ set.n = 5 }, { set.quorum = 'sloppy' }";
    assert!(after(Claim::NoLostWrites, &[STRICT], rises).contains("a hint expires"));
}

const NEEDED: &str = "read_fanout = 'needed'";
const BLOCKING: &str = "read_repair = 'blocking'";
const DISJOINT: &str =
    "not guaranteed: a get repairs only the replicas that it read, and two gets need not have one in common";

#[test]
fn gets_that_ask_only_r_replicas_are_monotonic_if_2r_is_more_than_n() {
    for (n, r) in (1..=5).flat_map(|n| (1..=n).map(move |r| (n, r))) {
        let quorums = format!("n = {n}\nr = {r}\nw = {n}");
        let cluster = [STRICT, BLOCKING, &quorums, NEEDED];
        let expected = if 2 * r > n { READS_HOLD } else { DISJOINT };
        assert_eq!(of(Claim::MonotonicReads, &cluster), expected, "{quorums}");
        assert_eq!(of(Claim::Linearizable, &cluster) == DISJOINT, 2 * r <= n, "{quorums}");
        assert_eq!(of(Claim::MonotonicReads, &cluster[..3]), READS_HOLD, "{quorums}");
    }
}

#[test]
fn such_gets_may_differ_in_level_as_long_as_any_two_overlap() {
    let monotonic = |steps| after(Claim::MonotonicReads, &[STRICT, BLOCKING, NEEDED, "r = 3"], steps);
    for (overlapping, disjoint) in [
        ("{ set.r = 2 }", "{ set.r = 1 }"),
        ("{ get = { key = 'k', r = 'quorum' } }", "{ get = { key = 'k', r = 'one' } }"),
    ] {
        assert_eq!((&*monotonic(overlapping), &*monotonic(disjoint)), (READS_HOLD, DISJOINT));
    }
    let roaming = "client_routing = 'any'";
    let across = |level| of(Claim::MonotonicReads, &[TWO_DATACENTERS, roaming, BLOCKING, NEEDED, level]);
    assert_eq!(across("r = 'local-quorum'"), DISJOINT);
    assert_eq!(across("r = 'each-quorum'"), READS_HOLD);
    assert_eq!(across("r = 'quorum'"), READS_HOLD);
}

#[test]
fn the_read_fanout_leaves_the_other_guarantees_alone() {
    let others =
        Claim::ALL.into_iter().filter(|it| !matches!(it, Claim::MonotonicReads | Claim::Linearizable));
    for property in others {
        for quorums in ["r = 1\nw = 1", "r = 1\nw = 3", "r = 2\nw = 2\nanti_entropy = 'off'"] {
            let cluster = [STRICT, BLOCKING, quorums, NEEDED];
            assert_eq!(of(property, &cluster), of(property, &cluster[..3]), "{property:?}, {quorums}");
        }
    }
}

#[test]
fn a_read_goes_back_if_two_gets_read_different_replicas() {
    let monotonic_reads = |fanout: &str| {
        let text = format!(
            "ringside = 1
            cluster = {{ nodes = 3, r = 1, w = 3, {STRICT}, hinted_handoff = false, {BLOCKING}, {fanout} }}
            step = [{{ drop = {{ kind = 'write', to = 'C' }} }}, {{ put = {{ key = 'k', value = 'v', via = 'A' }} }},
                    {{ get = {{ key = 'k', via = 'A' }} }}, {{ get = {{ key = 'k', via = 'C' }} }}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        run.run_to_end();
        run.judge(run.len()).into_iter().find(|it| it.claim == Claim::MonotonicReads).unwrap()
    };
    let (all, needed) = (monotonic_reads("read_fanout = 'all'"), monotonic_reads(NEEDED));
    assert_eq!((all.verdict, all.owed), (crate::model::claim::Verdict::Holds, true));
    assert_eq!((needed.verdict, needed.owed), (crate::model::claim::Verdict::Broken, false));
    assert!(needed.why.contains("op2 repaired only the replicas that it read"), "{}", needed.why);
}

#[test]
fn local_clients_read_their_writes_at_a_local_level_unless_a_step_moves_them() {
    let local = [TWO_DATACENTERS, STRICT, "r = 'local-quorum'\nw = 'local-quorum'\nread_repair = 'blocking'"];
    let roaming = [&local[..], &["client_routing = 'any'"]].concat();
    let unless_moved =
        "guaranteed unless a disk is lost, the ring changes, or a client changes its datacenter";
    for property in [Claim::ReadYourWrites, Claim::MonotonicReads] {
        assert_eq!(
            after(property, &local, "{ get = { key = 'k', via = 'D', client = 'bob' } }"),
            unless_moved
        );
        assert_eq!(
            after(property, &local, "{ get = { key = 'k', via = 'D' } }"),
            format!("{unless_moved} (occurred)")
        );
        assert!(of(property, &roaming).starts_with("not guaranteed"));
    }
    assert!(of(Claim::FreshReads, &local).starts_with("not guaranteed"));
    assert_eq!(
        of(Claim::ReadYourWrites, &[TWO_DATACENTERS, STRICT, "r = 'quorum'\nw = 'quorum'"]),
        "guaranteed unless 2 disks are lost or the ring changes"
    );
}

#[test]
fn no_write_gets_a_late_timestamp_under_cassandras_rules() {
    let is_late =
        |rules| of(Claim::FreshReads, &[STRICT, "versions = 'lww'", rules]).contains("after its timeout");
    assert!(is_late("rules = 'dynamo'") && !is_late("rules = 'cassandra'"));
}
