//! Each move shows its effect within ten seconds of the usual traffic, on ten seeds, and the caption says why.

use super::{C, D, add_node, caption, choose, play, running, send, since};
use ringside_core::{Span, Time};
use ringside_player::{Action, Quorum, Session, Setting};
use ringside_sim::traffic::{Requests, Traffic};
use ringside_sim::{Act, ConfigChange, OpOutcome};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;

const SEEDS: RangeInclusive<u64> = 1..=10;

/// Makes a move, and plays ten seconds. Returns the count of those seconds' requests.
fn after(session: &mut Session, actions: impl IntoIterator<Item = Action>) -> Arc<Traffic> {
    let moment = session.time();
    actions.into_iter().for_each(|action| send(session, action));
    play(session, 10_000);
    since(session, moment)
}

#[track_caller]
fn assert_says(session: &Session, words: &str) {
    assert!(
        caption(session).contains(words),
        "seed {}: {}",
        session.recording().setup().seed,
        caption(session)
    );
}

fn set(which: Quorum, to: u32) -> Action {
    Action::Set(Setting::Quorum(which, to))
}

fn percentile(requests: &Requests, rank: u32) -> u64 {
    requests.percentile(rank).map(Span::as_micros).expect("some have succeeded")
}

#[test]
fn a_crash_fails_no_later_request_and_its_stale_copies_and_hints_drain_after_the_restart() {
    for mut session in SEEDS.map(running) {
        let sample = |session: &Session| session.recording().copy_samples(&[session.time()])[0];
        assert_eq!(after(&mut session, [Action::Act(Act::Crash(C))]).counts().failed, 0);
        assert_says(&session, "other replicas still make a quorum");
        assert!(sample(&session).stale > 0 && sample(&session).hints > 0);
        after(&mut session, [Action::Act(Act::Restart(C))]);
        assert_eq!((sample(&session).stale, sample(&session).hints), (0, 0));
        assert_says(&session, " mended ");
    }
}

#[test]
fn two_crashes_fail_the_keys_of_two_arcs_until_the_quorum_is_sloppy() {
    for mut session in SEEDS.map(running) {
        let crashes = [C, D].map(|node| Action::Act(Act::Crash(node)));
        let moment = session.time();
        after(&mut session, [choose(ringside_core::Quorum::Strict)].into_iter().chain(crashes));
        assert_says(&session, "C and D are down. Keys that have both as replicas cannot reach a quorum of 2");
        assert_says(&session, "Try a sloppy quorum.");
        let arcs = |outcome: fn(OpOutcome) -> bool| -> BTreeSet<String> {
            let ops = session.recording().trace().requests().iter().filter(|op| op.start > moment);
            let ended =
                ops.filter(|op| op.end_by(session.position()).is_some_and(|end| outcome(end.outcome)));
            ended
                .map(|op| {
                    session.snapshot().nodes[session.snapshot().owners(&op.key)[0].index()].name.clone()
                })
                .collect()
        };
        assert_eq!(Vec::from_iter(arcs(|it| it != OpOutcome::Ok)), ["B", "C"]);
        assert!(!arcs(|it| it == OpOutcome::Ok).is_empty());
        assert_eq!(after(&mut session, [choose(ringside_core::Quorum::Sloppy)]).counts().failed, 0);
        assert_says(&session, "fallback");
    }
}

#[test]
fn the_lowest_quorums_are_faster_and_give_a_stale_get() {
    for mut session in SEEDS.map(running) {
        let before = since(&session, Time::ZERO);
        let lowest = after(&mut session, [set(Quorum::R, 1), set(Quorum::W, 1)]);
        assert!(percentile(lowest.puts(), 500) < percentile(before.puts(), 500));
        assert!(percentile(lowest.gets(), 500) < percentile(before.gets(), 500));
        // Only the hot keys have requests that race, which gives about two stale gets in ten seconds.
        play(&mut session, 10_000);
        assert_says(&session, "Some gets are stale. With R = 1, W = 1 and N = 3");
    }
}

#[test]
fn a_slow_node_lengthens_the_tail_and_with_w_3_the_median_of_puts() {
    for mut session in SEEDS.map(running) {
        let before = since(&session, Time::ZERO);
        let slow = after(&mut session, [Action::SlowDown(C)]);
        assert!(percentile(slow.puts(), 990) > 3 * percentile(before.puts(), 990));
        assert!(percentile(slow.puts(), 500) < 3 * percentile(before.puts(), 500));
        assert_says(&session, "only the requests that go through it are slow");
        let all = after(&mut session, [set(Quorum::W, 3)]);
        assert!(percentile(all.puts(), 500) > 3 * percentile(slow.puts(), 500));
        assert_says(&session, "With W = 3, puts need every replica");
    }
}

#[test]
fn a_partition_gives_stale_gets_and_keys_that_both_sides_wrote() {
    for mut session in SEEDS.map(running) {
        assert!(after(&mut session, [Action::Act(Act::Partition(vec![vec![C, D]]))]).counts().stale > 0);
        assert!(session.recording().split_brain(session.position()).keys > 0);
        assert_says(&session, "Fallbacks let both sides write the same keys: a split brain.");
        assert_says(&session, "they miss the other side’s puts");
    }
}

#[test]
fn with_five_replicas_every_node_serves_every_request() {
    for mut session in SEEDS.map(running) {
        send(&mut session, set(Quorum::N, 5));
        let captions = play(&mut session, 10_000);
        assert!(captions.iter().any(|it| it.contains("every node serves every request")), "{captions:?}");
        let run = session.recording();
        let last = Time::from_micros(session.time().as_micros() - 2_000_000);
        let usage = run.usage(last, Span::from_secs(1), session.position());
        assert!(run.setup().nodes().all(|node| usage.served(node, 0..1) == usage.requests(0..1)));
    }
}

#[test]
fn a_join_relieves_the_busiest_node_only_if_that_is_a_neighbour() {
    let mut session = running(1);
    after(&mut session, [add_node()]);
    assert_says(&session, "F has joined. The busiest node, C, went from 7");

    // The token goes behind this key, where the busiest node has no range.
    let mut session = running(1);
    let run = session.recording();
    let far = (1..)
        .map(|number| format!("k{number}"))
        .find(|key| run.ring().preference(&ringside_core::Key::new(key), 1) == [C]);
    let far = Action::Experiment(
        ringside_scene::Experiment::AddNode,
        far.unwrap(),
        ringside_player::Until::Outcome,
    );
    after(&mut session, [far]);
    assert_says(&session, "The busiest node, C, still serves");
    assert_says(&session, "one token relieves only a node’s neighbours. Virtual nodes");
}

#[test]
fn the_caption_of_a_recovery_counts_the_stale_copies_of_the_timeline() {
    let faults = [Act::Crash(C), Act::Partition(vec![vec![C]]), Act::Partition(vec![vec![C, D]])];
    for (seed, fault) in SEEDS.zip(faults.iter().cycle()) {
        let mut session = running(seed);
        send(&mut session, Action::Act(fault.clone()));
        play(&mut session, 4_000);
        let stale = session.recording().copy_samples(&[session.time()])[0].stale;
        send(&mut session, Action::Act(if *fault == Act::Crash(C) { Act::Restart(C) } else { Act::Heal }));
        for millis in [500, 5_000] {
            play(&mut session, millis);
            assert_says(&session, &format!(" {stale} stale copies"));
        }
    }
}

#[test]
fn the_caption_of_a_recovery_agrees_with_the_timeline_after_the_timeout_was_raised() {
    let mut session = running(1);
    let change = ConfigChange { timeout: Some(Span::from_secs(5)), ..ConfigChange::default() };
    for action in [Act::Set(change), Act::Crash(C)] {
        send(&mut session, Action::Act(action));
    }
    play(&mut session, 4_000);
    let stale = session.recording().copy_samples(&[session.time()])[0].stale;
    send(&mut session, Action::Act(Act::Restart(C)));
    play(&mut session, 500);
    assert_says(&session, &format!(" {stale} stale copies"));
}
