//! Results that an `[[expect]]` cannot state: reasons, the states of nodes, and who holds which keys.

use ringside_core::{Config, Detector, Span, Time, Tombstones};
use ringside_sim::explore::audit;
use ringside_sim::{Claim, NodeState, Recording, Scenario, ScenarioFile};

fn run(file: &str) -> Recording {
    let bytes = std::fs::read(super::root().join(format!("tests/scenarios/{file}.toml"))).expect("it exists");
    super::run(ScenarioFile::from_bytes(&bytes).expect("it is valid"))
}

#[test]
fn a_violation_that_is_not_guaranteed_against_has_its_reason() {
    for (file, claim, reason) in [
        (
            "centres/removed-with-its-writes",
            Claim::NoLostWrites,
            "p had reached w1, whose removal began at 50",
        ),
        ("centres/read-repair-in-one-datacenter", Claim::MonotonicReads, "g1 waited for read repair in east"),
        ("centres/read-repair-in-one-datacenter", Claim::Linearizable, "g1 waited for read repair in east"),
        ("tombstones/a-late-write-becomes-a-hint", Claim::NoResurrection, "a message sent at 127 ms, before"),
    ] {
        let recording = run(file);
        let checked =
            recording.judge(recording.len()).into_iter().find(|checked| checked.claim == claim).unwrap();
        let explained = ["It is not guaranteed here:", "Here,"]
            .iter()
            .any(|lead| checked.why.contains(&format!("{lead} {reason}")));
        assert!(explained && !checked.owed, "{file}: {}", checked.why);
    }
}

#[test]
fn a_dead_node_is_down_until_it_is_removed() {
    let recording = run("centres/removed-with-its-writes");
    // The page keeps one cursor, which reuses the pictures of machines that have not changed.
    let mut cursor = ringside_sim::Cursor::default();
    for (second, expected) in [(49, NodeState::Down), (3_600, NodeState::Left)] {
        let position = recording.position_at(Time::ZERO + Span::from_secs(second));
        let nodes = recording.snapshot_from(&mut cursor, position).nodes;
        assert_eq!([nodes[2].state, nodes[3].state], [expected; 2]);
    }
}

#[test]
fn a_replacement_gets_the_keys_of_the_dead_node_and_survivors_keep_theirs() {
    let recording = run("membership/a-replacement-inherits-the-ranges");
    let before = recording.snapshot(recording.position_at(Time::ZERO + Span::from_secs(39))).nodes;
    let after = recording.snapshot(recording.len()).nodes;
    for (old, new) in [(0, 0), (1, 6), (2, 2), (3, 3), (4, 4), (5, 5)] {
        assert!(
            !before[old].store.is_empty() && before[old].store == after[new].store,
            "{}",
            after[new].name
        );
    }
}

#[test]
fn a_run_that_stops_before_its_last_step_is_no_liveness_failure() {
    let text = "ringside = 1\n[cluster]\ngossip = '20ms'\n[[step]]\nat = '36s'\nnote = true\n";
    let mut recording = Recording::new(Scenario::parse(text).unwrap()).with_room(1 << 20);
    recording.run_to_end();
    assert!(recording.is_cut_short());
    assert_eq!(audit(&recording), None);
}

#[test]
fn no_setting_of_a_year_violates_a_guarantee() {
    const YEAR: Span = Span::from_secs(365 * 86_400);
    let text = "ringside = 1\n[cluster]\nnodes = 3\ngossip = '10s'\nfailure_detector = 'timeout 60s'\n\
        [[step]]\nat = '1s'\ncrash = 'C'\n[[step]]\nat = '2s'\ndelete = { key = 'a', via = 'A' }\n\
        [[step]]\nat = '100s'\nput = { key = 'b', value = 'v', via = 'A' }\n\
        [[step]]\nat = '101s'\ndrop = { kind = 'hint' }\n[[step]]\nat = '102s'\nrestart = 'C'\n";
    let settings: [fn(&mut Config); 6] = [
        |config| config.timeout = YEAR,
        |config| config.hint_window = YEAR,
        |config| config.gossip = Some(YEAR),
        |config| config.anti_entropy = Some(YEAR),
        |config| config.tombstones = Tombstones::Grace(YEAR),
        |config| config.failure_detector = Detector::Timeout(YEAR),
    ];
    for set in settings {
        let mut scenario = Scenario::parse(text).unwrap();
        set(&mut scenario.setup.config);
        let recording = super::run(scenario);
        assert!(recording.finished() && !recording.is_cut_short());
        assert_eq!(audit(&recording), None, "{:?}", recording.setup().config);
    }
}

#[test]
fn a_leave_is_an_exception_only_once_the_disk_with_both_copies_is_lost() {
    let path = super::root().join("tests/scenarios/membership/a-leave-merges-two-copies.toml");
    let text = std::fs::read_to_string(path).expect("it exists");
    let is_intact = |text: &str| {
        let mut run = Recording::open(ScenarioFile::parse(text).expect("it is valid"), Vec::new());
        run.run_to_end();
        run.guarantee(Claim::NoLostWrites, &run.snapshot(run.len())).is_intact()
    };
    assert!(!is_intact(&text));
    let without =
        |step: &str| text.lines().filter(|line| !line.contains(step)).collect::<Vec<_>>().join("\n");
    assert!(is_intact(&without("{ remove = ").replace("{ crash = \"cart#3\" },", "")), "no disk is lost");
    assert!(is_intact(&without("{ leave = ")), "the copies are on two disks");
    assert!(is_intact(
        &text
            .replace("crash = \"cart#3\"", "crash = \"cart#5\"")
            .replace("remove = \"cart#3\"", "remove = \"cart#5\"")
    ));
}

#[test]
fn a_reason_names_what_a_teacher_would_have_to_change() {
    const DELETE: &str = "{ delete = { key = 'k', via = 'A' } }";
    const GET: &str = "{ get = { key = 'k', via = 'C', r = 'one' } }";
    let zombie = format!("{{ crash = 'C' }}, {DELETE}, {{ plus = '2m', restart = 'C' }}, {GET}");
    let restored = format!(
        "{DELETE}, {{ plus = '2m', crash = 'C' }}, {{ restart = {{ node = 'C', disk = 'old' }} }}, {GET}"
    );
    let removed = format!(
        "{{ crash = 'C' }}, {DELETE}, {{ plus = '30s', remove = 'C' }}, {{ plus = '3m', restart = 'C' }}"
    );
    let skewed = format!(
        "{{ skew = {{ node = 'A', by = '1h' }} }}, {DELETE}, {{ put = {{ key = 'k', value = 'v', via = 'B' }} }}"
    );
    for (steps, claim, reason) in [
        (
            zombie,
            Claim::FreshReads,
            "may miss a write that waited for W = 2; besides, at 1 min 2 ms A collected a tombstone",
        ),
        (restored, Claim::NoResurrection, "had reached C, which restarted from an old snapshot"),
        (removed, Claim::NoResurrection, "C, which was not a member, brought back its data"),
        (skewed, Claim::CausalSiblings, "the wrong clock of A"),
    ] {
        let text = format!(
            "ringside = 2\ndata.k = 'old'\nring = {{ tokens = {{ A = 10, B = 25, C = 40, D = 55 }}, keys.k = 5 }}\n\
             cluster = {{ preset = 'cassandra', tombstones = '1m', hinted_handoff = false }}\nstep = [{steps}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&text).expect("it is valid"), Vec::new());
        run.run_to_end();
        let why = run
            .judge(run.len())
            .into_iter()
            .find(|checked| checked.claim == claim)
            .expect("it is judged")
            .why;
        assert!(why.contains(reason), "{why}");
    }
}
