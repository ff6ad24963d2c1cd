use super::*;
use crate::check::story::Story;
use crate::model::act::Act;
use crate::model::vocabulary::ConfigChange;
use ringside_core::{Counters, Quorum, ReadRepair, Span, Versions};

fn owed(story: &Story) -> Vec<&'static str> {
    let checked = story.all().into_iter();
    checked.filter(|judgement| judgement.owed).map(|judgement| judgement.claim.name()).collect()
}

const ALWAYS: [&str; 5] =
    ["no-lost-writes", "causal-siblings", "unique-dots", "hint-conservation", "no-resurrection"];
const FRESH: [&str; 7] = [
    "fresh-reads",
    "read-your-writes",
    "no-lost-writes",
    "causal-siblings",
    "unique-dots",
    "hint-conservation",
    "no-resurrection",
];
const FORWARD: [&str; 8] = [
    "fresh-reads",
    "read-your-writes",
    "monotonic-reads",
    "no-lost-writes",
    "causal-siblings",
    "unique-dots",
    "hint-conservation",
    "no-resurrection",
];

/// A cluster that has already had a request.
fn quorum(r: u32, w: u32, read_repair: ReadRepair) -> Story {
    let mut story = Story::new();
    story.config(Config { r, w, read_repair, ..Config::bare() });
    story.get("r0", "zoe", "A").key("else").at(1, 2).returns(&[]);
    story
}

#[test]
fn overlapping_quorums_owe_fresh_reads_and_no_more() {
    assert_eq!(owed(&quorum(2, 2, ReadRepair::Async)), FRESH);
    assert_eq!(owed(&quorum(1, 3, ReadRepair::Off)), FRESH);
    assert_eq!(owed(&quorum(1, 2, ReadRepair::Async)), ALWAYS);
}

#[test]
fn monotonic_reads_do_not_depend_on_w() {
    let monotonic = [&["monotonic-reads"], &ALWAYS[..]].concat();
    assert_eq!(owed(&quorum(1, 2, ReadRepair::Blocking)), monotonic);
    assert!(owed(&quorum(3, 1, ReadRepair::Off)).contains(&"monotonic-reads"));
}

#[test]
fn last_write_wins_guarantees_reads_while_timestamps_follow_the_order_of_writes() {
    let with_skew = |second_begins, skewed: Option<&str>| {
        let mut story = Story::new();
        if let Some(node) = skewed {
            story.act(1, Act::Skew { node: story.node(node), by: -9 });
        }
        let versions = Versions::LastWriteWins;
        story.config(Config { versions, r: 2, w: 2, read_repair: ReadRepair::Blocking, ..Config::bare() });
        story.put("w1", "alice", "A", "milk").at(2, 4).ok();
        story.put("w2", "bob", "B", "eggs").at(second_begins, 6).ok();
        story
    };
    let story = |second_begins| with_skew(second_begins, None);
    let (reads, always) =
        (&["fresh-reads", "read-your-writes", "monotonic-reads", "linearizable"], &ALWAYS[2..4]);
    assert_eq!(owed(&story(5)), [reads, &["no-lost-writes"][..], always, &["no-resurrection"]].concat());
    assert_eq!(owed(&story(3)), [reads, always, &["no-resurrection"]].concat(), "concurrent writes");
    assert_eq!(owed(&story(2)), always, "equal timestamps");
    for (node, expected) in [("B", 2), ("C", 8)] {
        assert_eq!(owed(&with_skew(5, Some(node))).len(), expected, "a wrong clock at {node}");
    }
}

#[test]
fn blocking_read_repair_adds_the_rest_for_one_writer_a_key() {
    let mut story = quorum(2, 2, ReadRepair::Blocking);
    story.put("w1", "alice", "A", "milk").at(1, 2).ok();
    story.put("w2", "alice", "B", "eggs").sees(&["w1"]).at(3, 4).ok();
    story.put("w3", "bob", "B", "eggs").key("list").at(3, 4).ok();
    assert_eq!(owed(&story), [&FORWARD[..3], &["linearizable"], &FORWARD[3..]].concat());
    story.put("w4", "bob", "B", "tea").sees(&["w1", "w2"]).at(5, 6).ok();
    assert_eq!(owed(&story), FORWARD);
}

#[test]
fn a_write_that_is_unknown_or_blind_is_no_register_any_more() {
    let mut story = quorum(2, 2, ReadRepair::Blocking);
    story.put("w1", "alice", "A", "milk").at(1, 2).unknown();
    assert_eq!(owed(&story), FORWARD);
    let mut story = quorum(2, 2, ReadRepair::Blocking);
    story.put("w1", "alice", "A", "milk").at(1, 2).ok();
    story.put("w2", "alice", "B", "eggs").at(3, 4).ok();
    assert_eq!(owed(&story), FORWARD);
}

#[test]
fn a_setting_that_was_ever_too_low_voids_the_guarantee() {
    let mut story = quorum(2, 2, ReadRepair::Blocking);
    story.set(3, ConfigChange { r: Some(1), ..ConfigChange::default() });
    story.set(5, ConfigChange { r: Some(2), ..ConfigChange::default() });
    assert_eq!(owed(&story), ALWAYS);
    let before: Vec<bool> = story.all_at(2).iter().map(|judgement| judgement.owed).collect();
    assert_eq!(before.iter().filter(|owed| **owed).count(), 9, "at position 2 nothing had been lowered yet");
}

#[test]
fn what_was_set_before_the_first_request_counts_like_the_scenarios_own() {
    let mut story = Story::new();
    story.config(Config { quorum: Quorum::Sloppy, hinted_handoff: true, r: 1, ..Config::bare() });
    assert_eq!(owed(&story), ALWAYS);
    let strict = ConfigChange { quorum: Some(Quorum::Strict), r: Some(2), ..ConfigChange::default() };
    story.set(1, strict);
    assert_eq!(owed(&story), FRESH);
    story.put("w1", "alice", "A", "milk").at(2, 3).ok();
    assert_eq!(owed(&story), FRESH);
    story.set(4, ConfigChange { r: Some(1), ..ConfigChange::default() });
    assert_eq!(owed(&story), ALWAYS, "now it counts");
}

#[test]
fn a_raise_of_n_before_the_first_request_counts_once_all_have_followed() {
    let raised = |followers: u64| {
        let mut story = Story::new();
        story.config(Config { r: 3, w: 3, ..Config::bare() });
        story.set(1, ConfigChange { n: Some(4), ..ConfigChange::default() });
        for node in 0..followers {
            story.woke(2 + node, NodeId(u32::try_from(node).unwrap()));
            story.notes(2 + node, Note::Switched { epoch: 1, change: Change::Replicas(4) });
        }
        story.put("w1", "alice", "A", "milk").at(8, 9).ok();
        owed(&story)
    };
    assert_eq!(raised(5), FRESH);
    assert_eq!(raised(4), ALWAYS, "one still asks three replicas");
}

#[test]
fn gossip_guarantees_one_ring() {
    let mut story = quorum(1, 1, ReadRepair::Async);
    story.set(3, ConfigChange { gossip: Some(Some(Span::from_secs(1))), ..ConfigChange::default() });
    assert_eq!(owed(&story), [&ALWAYS[..4], &["ring-agreement", "no-resurrection"]].concat());
}

#[test]
fn a_quorum_that_was_ever_sloppy_guarantees_no_overlap() {
    let mut story = Story::new();
    let sloppy = Config { quorum: Quorum::Sloppy, hinted_handoff: true, w: 3, r: 3, ..Config::bare() };
    story.config(sloppy);
    assert_eq!(owed(&story), ALWAYS);
    let mut story = quorum(2, 2, ReadRepair::Async);
    story.set(3, ConfigChange { quorum: Some(Quorum::Sloppy), ..ConfigChange::default() });
    story.set(5, ConfigChange { quorum: Some(Quorum::Strict), ..ConfigChange::default() });
    assert_eq!(owed(&story), ALWAYS);
}

#[test]
fn an_earlier_w_counts_against_a_later_r() {
    let mut story = quorum(3, 1, ReadRepair::Async);
    story.set(3, ConfigChange { r: Some(1), w: Some(3), ..ConfigChange::default() });
    assert_eq!(owed(&story), ALWAYS);
    let mut story = quorum(1, 3, ReadRepair::Async);
    story.set(3, ConfigChange { r: Some(3), w: Some(1), ..ConfigChange::default() });
    assert_eq!(owed(&story), FRESH);
}

#[test]
fn a_disk_that_lost_something_voids_what_is_read() {
    for act in [Act::Wipe(NodeId(1)), Act::RestartOld(NodeId(1))] {
        let mut story = quorum(2, 2, ReadRepair::Blocking);
        story.act(3, act);
        assert_eq!(owed(&story), ALWAYS);
        assert_eq!(story.all_at(2).iter().filter(|judgement| judgement.owed).count(), 9);
    }
    let mut story = quorum(2, 2, ReadRepair::Async);
    story.act(3, Act::Crash(NodeId(1)));
    assert_eq!(owed(&story), FRESH, "every write is synced");
    story.sync(Span::from_millis(10));
    assert_eq!(owed(&story), ALWAYS);
    assert!(story.checked_at(Claim::FreshReads, 2).owed, "the crash comes later");
}

#[test]
fn other_replicas_or_a_lower_r_void_what_depends_on_them() {
    let mut story = quorum(2, 2, ReadRepair::Async);
    story.set(3, ConfigChange { n: Some(2), ..ConfigChange::default() });
    assert_eq!(owed(&story), ALWAYS);
    let mut story = quorum(3, 2, ReadRepair::Blocking);
    story.set(3, ConfigChange { r: Some(2), ..ConfigChange::default() });
    assert_eq!(owed(&story), FRESH);
}

#[test]
fn versions_that_err_void_what_they_err_in() {
    let owes = |config: Config| {
        let mut story = quorum(2, 2, ReadRepair::Blocking);
        story.config(Config { r: 2, w: 2, read_repair: ReadRepair::Blocking, ..config });
        owed(&story)
    };
    let default = Config::bare;
    assert_eq!(owes(Config { versions: Versions::Plain, ..default() }), ["unique-dots", "hint-conservation"]);
    let reads = ["fresh-reads", "read-your-writes", "monotonic-reads", "linearizable"];
    assert_eq!(
        owes(Config { clock_limit: 3, ..default() }),
        [&reads[..3], &["unique-dots", "hint-conservation"]].concat()
    );
    assert_eq!(
        owes(Config { counters: Counters::PerKey, ..default() }),
        [&reads[..], &["hint-conservation", "no-resurrection"]].concat()
    );
    assert_eq!(
        owes(Config { stream_from: StreamFrom::Any, ..default() }),
        [&reads[..], &ALWAYS[..]].concat()
    );
}

#[test]
fn ranges_that_may_move_without_their_writes_void_what_depends_on_them_once_they_do() {
    let mut story = quorum(1, 1, ReadRepair::Async);
    story.config(Config { r: 1, w: 1, stream_from: StreamFrom::Any, ..Config::bare() });
    story.notes(3, Note::ChangeBegun { epoch: 1, change: Change::Leave(NodeId(1)), moves: Vec::new() });
    assert_eq!(owed(&story), ["unique-dots", "hint-conservation", "no-resurrection"]);
    assert!(story.checked_at(Claim::NoLostWrites, 2).owed);
}

#[test]
fn a_limit_that_was_ever_set_voids_causality() {
    let mut story = quorum(1, 1, ReadRepair::Async);
    story.set(3, ConfigChange { clock_limit: Some(2), ..ConfigChange::default() });
    assert_eq!(owed(&story), ["unique-dots", "hint-conservation"]);
    assert!(story.checked_at(Claim::CausalSiblings, 2).owed);
}

/// The verdict on a property at the end of a run, and its guarantee there. The run passes all checks of the swarm.
fn at_the_end(property: Claim, text: &str) -> (crate::check::Judgement, Guarantee) {
    let mut run = Recording::open(
        crate::model::scenario::ScenarioFile::parse(&format!("ringside = 2\n{text}")).unwrap(),
        Vec::new(),
    );
    run.run_to_end();
    assert_eq!(crate::analysis::explore::audit(&run), None);
    let checked = run.judge(run.len()).into_iter().find(|checked| checked.claim == property).unwrap();
    (checked, run.guarantee(property, &run.snapshot(run.len())))
}

#[test]
fn no_guarantee_counts_on_more_disks_than_a_key_has_replicas() {
    let text = "data = { k = 'v' }\ncluster = { nodes = 1, n = 3, r = 1, w = 2 }\nstep = [{ wipe = 'A' }, { get = { key = 'k' } }]";
    let (checked, guarantee) = at_the_end(Claim::FreshReads, text);
    assert_eq!(checked.verdict, crate::model::claim::Verdict::Broken);
    assert!(guarantee.to_string().starts_with("guaranteed unless a disk is lost (occurred)"), "{guarantee}");
}

#[test]
fn a_hint_on_a_node_that_has_left_counts_only_while_that_node_runs() {
    for (last, verdict) in [
        ("crash = 'D'", crate::model::claim::Verdict::Broken),
        ("note = true", crate::model::claim::Verdict::Holds),
    ] {
        let text = format!(
            "cluster = {{ preset = 'cassandra', n = 1, r = 'one', w = 'any' }}
            ring = {{ tokens = {{ A = 10, B = 20, C = 30, D = 40, E = 50 }}, keys = {{ k = 15 }} }}
            step = [{{ crash = 'B' }}, {{ put = {{ id = 'w1', key = 'k', value = 'v', via = 'D' }} }},
                {{ after = 'w1', plus = '1s', leave = 'D' }}, {{ at = '60s', {last} }}]"
        );
        let (checked, guarantee) = at_the_end(Claim::NoLostWrites, &text);
        assert_eq!(checked.verdict, verdict, "{}", checked.why);
        let is_lost = verdict == crate::model::claim::Verdict::Broken;
        assert_eq!(checked.why.ends_with("before it had passed the write on: that is a lost disk."), is_lost);
        assert_eq!(guarantee.unless().unwrap().contains("a disk is lost (occurred)"), is_lost);
    }
}

#[test]
fn a_node_that_has_left_acknowledges_no_write_on_a_hint() {
    let text = "until = '120s'
        cluster = { nodes = 3, n = 3, r = 1, w = 1, timeout = '500ms', hint_window = '60s', gossip = '50ms' }
        step = [{ at = '1ms', leave = 'C' }, { at = '2s', hold = { kind = 'forward' } },
            { at = '2s', hold = { kind = 'read-reply', from = 'A' } }, { at = '2010ms', put = { key = 'k', value = 'v', via = 'C' } },
            { at = '2020ms', leave = 'B' }, { at = '2500ms', link = { from = 'B', to = 'A', cut = true } },
            { at = '2502ms', release = { kind = 'forward' } }]";
    assert_eq!(at_the_end(Claim::NoLostWrites, text).0.verdict, crate::model::claim::Verdict::NotApplicable);
}

#[test]
fn under_last_write_wins_data_comes_back_also_after_a_delete_without_a_get() {
    for client in ["alice", "bob"] {
        let text = format!(
            "cluster = {{ preset = 'cassandra', nodes = 3, gossip = 'off', gc_grace_seconds = 10, hinted_handoff = false }}
            step = [{{ put = {{ key = 'k', value = 'v', via = 'A', client = 'alice' }} }}, {{ crash = 'C' }},
                {{ delete = {{ key = 'k', via = 'A', client = '{client}' }} }}, {{ plus = '20s', restart = 'C' }}, {{ repair = 'C' }}]"
        );
        let (checked, _) = at_the_end(Claim::NoResurrection, &text);
        assert_eq!(checked.verdict, crate::model::claim::Verdict::Broken, "{client}: {}", checked.why);
    }
}

#[test]
fn a_hint_that_meets_a_tombstone_brings_nothing_back() {
    // A collects its tombstone. C gets its own late, and still has it when the hint of the put arrives.
    let text = "cluster = { preset = 'cassandra', rules = 'dynamo', nodes = 3, gossip = 'off', gc_grace_seconds = 10 }
        step = [{ at = '1ms', hold = { kind = 'hint' } }, { at = '2ms', drop = { kind = 'write', to = 'C' } },
            { at = '3ms', put = { key = 'k', value = 'v', via = 'A', client = 'alice' } },
            { at = '4s', delete = { key = 'k', via = 'A', client = 'bob' } }, { at = '9s', crash = 'C' }, { at = '10s', restart = 'C' },
            { at = '15s', release = {} }]";
    let (checked, _) = at_the_end(Claim::NoResurrection, text);
    assert!(
        checked.why.contains("2 tombstones were collected, and no deleted data came back"),
        "{}",
        checked.why
    );
}

#[test]
fn a_node_that_rejoins_later_is_not_expected_to_have_kept_a_write() {
    let text = "cluster = { nodes = 3, quorum = 'strict' }
        step = [{ at = '1s', put = { key = 'k', value = 'v', via = 'C' } }, { at = '2s', leave = 'B' }, { at = '20s', leave = 'A' },
            { at = '40s', wipe = 'C' }, { at = '50s', join = 'D' }, { at = '70s', put = { key = 'k', value = 'w', via = 'C', client = 'bob' } },
            { at = '80s', join = 'A' }]";
    let (checked, _) = at_the_end(Claim::NoLostWrites, text);
    assert!(checked.why.contains("had reached C, which lost its disk"), "{}", checked.why);
}
