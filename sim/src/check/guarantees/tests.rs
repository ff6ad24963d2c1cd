use super::*;
use crate::act::{Act, ConfigChange};
use crate::check::story::Story;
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
    let story = |second_begins| {
        let mut story = Story::new();
        let versions = Versions::LastWriteWins;
        story.config(Config { versions, r: 2, w: 2, read_repair: ReadRepair::Blocking, ..Config::bare() });
        story.put("w1", "alice", "A", "milk").at(2, 4).ok();
        story.put("w2", "bob", "B", "eggs").at(second_begins, 6).ok();
        story
    };
    let (reads, always) =
        (&["fresh-reads", "read-your-writes", "monotonic-reads", "linearizable"], &ALWAYS[2..4]);
    assert_eq!(owed(&story(5)), [reads, &["no-lost-writes"][..], always, &["no-resurrection"]].concat());
    assert_eq!(owed(&story(3)), [reads, always, &["no-resurrection"]].concat(), "concurrent writes");
    assert_eq!(owed(&story(2)), always, "equal timestamps");
    for (node, expected) in [("B", 2), ("C", 8)] {
        let mut skewed = story(5);
        skewed.act(1, Act::Skew { node: skewed.node(node), by: -9 });
        assert_eq!(owed(&skewed).len(), expected, "a wrong clock at {node}");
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
