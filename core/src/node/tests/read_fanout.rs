//! Gets that ask only the replicas that they need.

use super::super::message::Unserved;
use super::super::outbox::Outcome;
use super::*;
use crate::config::{Detector, Quorum};
use crate::ring::{Centre, Member};
use crate::{Level, ReadFanout, RuleSet};

const HALF_TIME: Span = Span::from_millis(125);

/// Eight nodes. With `copies`, the first four are one datacenter and the others a second one.
fn bench_in(copies: &[u32], config: &Config) -> Bench {
    let names = ["A", "B", "C", "D", "E", "F", "G", "H"];
    let zone = |id| u32::from(id >= 4 && !copies.is_empty());
    let member = |(id, name)| Member { node: NodeId(id), name, zone: zone(id) };
    let members: Vec<Member<'_>> = (0..).zip(names).map(member).collect();
    let centre = |(zone, copies): (u32, &u32)| Centre { copies: *copies, zones: Vec::from([zone]) };
    let centres: Vec<Centre> = (0..).zip(copies).map(centre).collect();
    let ring = Ring::in_centres(Placement::Random, 8, 0, &members, &centres);
    let config = &Config { read_fanout: ReadFanout::Needed, ..config.clone() };
    Bench::of(config, &Founders::new(Arc::new(ring), &members, config.n))
}

fn bench(n: u32, r: u32, read_repair: ReadRepair) -> Bench {
    bench_in(&[], &Config { n, r, w: 1, read_repair, ..Config::bare() })
}

impl Bench {
    /// Only the `at`-th node of the walk gets a write.
    fn with_lone_write(mut self, at: usize) -> Self {
        self.ask(at, 1, put("milk", None));
        self.wire.clear();
        self.pass(Span::from_millis(250));
        self.notes.clear();
        self
    }

    /// The places in the walk to which reads are on their way.
    fn reads(&self) -> Vec<usize> {
        let place = |node: NodeId| self.list.iter().position(|other| *other == node).unwrap();
        self.sent(Kind::Read).into_iter().map(place).collect()
    }

    fn reply(&mut self, from: usize) {
        self.deliver(Kind::Read, from);
        self.deliver_from(Kind::ReadReply, from);
    }

    fn is_idle(&self, at: usize) -> bool {
        self.nodes[self.list[at].index()].next_wake().is_none()
    }
}

#[test]
fn at_r_1_the_own_copy_answers_and_stays_stale() {
    for read_repair in [ReadRepair::Async, ReadRepair::Blocking] {
        let mut bench = bench(3, 1, read_repair).with_lone_write(0);
        bench.ask(2, 2, Ask::Get);
        assert!(bench.found(2).is_empty() && bench.stored(2).is_empty());
        assert!(bench.wire.is_empty() && bench.is_idle(2));
        assert_eq!(bench.noted(|note| matches!(note, Note::Finished { silent, .. } if silent.is_empty())), 1);
    }
}

#[test]
fn the_others_are_asked_in_the_order_of_the_preference_list() {
    for (coordinator, r, asked) in [(0, 3, &[1, 2][..]), (1, 3, &[0, 2]), (4, 2, &[0]), (3, 5, &[0, 1, 2, 4])]
    {
        let mut bench = bench(5, r, ReadRepair::Async);
        bench.ask(coordinator, 1, Ask::Get);
        assert_eq!(bench.reads(), asked, "R = {r} through {coordinator}");
    }
}

#[test]
fn only_the_replicas_that_were_read_are_repaired() {
    let mut bench = bench(3, 2, ReadRepair::Async).with_lone_write(0);
    bench.ask(0, 2, Ask::Get);
    bench.reply(1);
    assert_eq!(bench.found(2), ["milk"]);
    assert_eq!(bench.sent(Kind::Repair), [bench.list[1]]);
    bench.deliver_all();
    assert_eq!(bench.stored(1), ["milk"]);
    assert!(bench.stored(2).is_empty() && bench.is_idle(0));
}

#[test]
fn a_further_replica_is_asked_whenever_half_of_the_time_left_has_passed() {
    let mut bench = bench(5, 3, ReadRepair::Async);
    bench.ask(0, 1, Ask::Get);
    bench.reply(2);
    bench.pass(Span::from_millis(124));
    assert_eq!(bench.reads(), [1]);
    bench.pass(Span::from_millis(1));
    assert_eq!(bench.reads(), [1, 3], "one for the one that is silent");
    bench.pass(Span::from_micros(62_500));
    assert_eq!(bench.reads(), [1, 3, 4]);
    bench.reply(4);
    assert!(bench.found(1).is_empty());
    bench.pass(HALF_TIME);
    let missed = [bench.list[1], bench.list[3]];
    assert_eq!(bench.noted(|note| matches!(note, Note::Finished { silent, .. } if *silent == missed)), 1);
}

#[test]
fn a_slow_reply_still_counts_and_ends_the_asking() {
    let mut bench = bench(5, 2, ReadRepair::Async);
    bench.ask(0, 1, Ask::Get);
    bench.pass(HALF_TIME);
    bench.reply(1);
    assert_eq!(bench.answers[0].1.replies, bench.list[..2]);
    let deadline = Time::ZERO + Span::from_millis(250);
    assert_eq!(
        bench.nodes[bench.list[0].index()].next_wake(),
        Some((deadline, Wake::TimeLimit(RequestId(1))))
    );
}

#[test]
fn a_get_times_out_once_all_are_silent() {
    let mut bench = bench(3, 2, ReadRepair::Async);
    bench.ask(0, 1, Ask::Get);
    bench.pass(HALF_TIME);
    assert_eq!((bench.reads(), bench.outcome(1)), (Vec::from([1, 2]), None));
    bench.pass(HALF_TIME);
    assert_eq!(bench.outcome(1), Some(&Outcome::TimedOut { have: 1, need: 2 }));
}

#[test]
fn a_replica_that_declines_is_replaced_at_once_and_only_once() {
    let mut bench = bench(5, 2, ReadRepair::Async);
    bench.ask(0, 1, Ask::Get);
    bench.wire.clear();
    let message = Message::NotServed { request: RequestId(1), read: true, why: Unserved::NotReady };
    let declined = Envelope { from: bench.list[1], to: bench.list[0], epoch: 0, message };
    for _ in 0..2 {
        bench.handle(declined.to, Input::Delivered(declined.clone()));
        assert_eq!(bench.reads(), [2]);
    }
}

#[test]
fn blocking_repair_waits_for_the_r_replicas_that_were_read() {
    let mut bench = bench(5, 2, ReadRepair::Blocking).with_lone_write(0);
    bench.ask(0, 2, Ask::Get);
    bench.reply(1);
    bench.deliver(Kind::Repair, 1);
    assert_eq!(bench.outcome(2), None);
    bench.deliver_from(Kind::RepairAck, 1);
    assert_eq!(bench.found(2), ["milk"]);
    assert!(bench.wire.is_empty() && bench.stored(2).is_empty());
}

#[test]
fn a_replica_that_does_not_acknowledge_its_repair_is_replaced() {
    let mut bench = bench(3, 2, ReadRepair::Blocking).with_lone_write(0);
    bench.ask(0, 2, Ask::Get);
    bench.reply(1);
    bench.wire.clear();
    bench.pass(HALF_TIME);
    bench.reply(2);
    assert_eq!(bench.outcome(2), None, "only the coordinator holds the result");
    bench.deliver_all();
    assert_eq!((bench.found(2), bench.stored(2)), (Vec::from(["milk"]), Vec::from(["milk"])));
}

/// The first replica has a write, and believes the second one down.
fn with_a_suspect(r: u32, quorum: Quorum) -> Bench {
    let second = Span::from_secs(1);
    let config = Config {
        r,
        w: 1,
        quorum,
        hinted_handoff: quorum == Quorum::Sloppy,
        read_repair: ReadRepair::Blocking,
        gossip: Some(second),
        failure_detector: Detector::Timeout(second.times(2)),
        ..Config::bare()
    };
    let mut bench = bench_in(&[], &config);
    bench.ask(0, 1, put("milk", None));
    bench.deliver_all();
    (0..3).for_each(|_| bench.silence(0, &[1]));
    bench.ask(0, 2, Ask::Get);
    bench
}

#[test]
fn a_suspected_replica_is_skipped_and_its_fallback_comes_last() {
    let stand_ins = |bench: &Bench| bench.noted(|note| matches!(note, Note::StandsIn { .. }));
    assert_eq!(with_a_suspect(2, Quorum::Strict).reads(), [2]);
    let mut bench = with_a_suspect(2, Quorum::Sloppy);
    assert_eq!((bench.reads(), stand_ins(&bench)), (Vec::from([2]), 0));
    bench.pass(HALF_TIME);
    assert_eq!((bench.reads(), stand_ins(&bench)), (Vec::from([2, 3]), 1));
}

#[test]
fn blocking_repair_does_not_wait_for_a_fallback() {
    let mut bench = with_a_suspect(3, Quorum::Sloppy);
    bench.reply(2);
    bench.reply(3);
    assert_eq!(bench.found(2), ["milk"]);
}

#[test]
fn a_level_asks_the_own_datacenter_first_and_others_only_if_it_needs_them() {
    // The reads that the coordinator sends within and beyond its datacenter: at first, and if none is answered.
    for (level, first, finally) in [
        (Level::One, [0, 0], [0, 0]),
        (Level::LocalOne, [0, 0], [0, 0]),
        (Level::Count(3), [2, 0], [2, 3]),
        (Level::LocalQuorum, [1, 0], [2, 0]),
        (Level::Quorum, [2, 1], [2, 3]),
        (Level::EachQuorum, [1, 2], [2, 3]),
        (Level::All, [2, 3], [2, 3]),
    ] {
        for coordinator in 0..6 {
            let mut bench = bench_in(&[3, 3], &Config { n: 6, ..Config::bare() });
            let reads = |bench: &Bench| {
                let (ring, sent) = (bench.founders.ring(), bench.sent(Kind::Read));
                let home = ring.centre(bench.list[coordinator]);
                let near = sent.iter().filter(|node| ring.centre(**node) == home).count();
                [near, sent.len() - near]
            };
            bench.ask(coordinator, 1, Ask::Get.at(level));
            assert_eq!(reads(&bench), first, "{level:?}");
            (0..25).for_each(|_| bench.pass(Span::from_millis(10)));
            assert_eq!(reads(&bench), finally, "{level:?}");
        }
    }
}

const ROUND_TRIP: Span = Span::from_millis(2);
const TICK: Span = Span::from_micros(1);

/// Five replicas under Cassandra's rules, with blocking read repair.
fn speculating(r: u32) -> Bench {
    let config = Config {
        n: 5,
        r,
        w: 1,
        read_repair: ReadRepair::Blocking,
        rules: RuleSet::Cassandra,
        ..Config::bare()
    };
    let mut bench = bench_in(&[], &config);
    for node in &mut bench.nodes {
        node.expect_round_trips(RoundTrips { local: ROUND_TRIP, remote: ROUND_TRIP });
    }
    bench
}

#[test]
fn a_get_that_is_strictly_slower_than_the_percentile_asks_one_further_replica_once() {
    let mut bench = speculating(3);
    bench.ask(0, 1, Ask::Get);
    bench.pass(ROUND_TRIP);
    assert_eq!(bench.reads(), [1, 2]);
    bench.pass(TICK);
    assert_eq!(bench.reads(), [1, 2, 3]);
    bench.pass(Span::from_millis(200));
    assert_eq!(bench.reads(), [1, 2, 3]);
}

#[test]
fn without_the_round_trip_of_its_network_a_node_begins_with_half_the_timeout() {
    let mut bench = bench_in(&[], &Config { rules: RuleSet::Cassandra, ..Config::bare() });
    bench.ask(0, 1, Ask::Get);
    let due = bench.nodes[bench.list[0].index()].next_wake();
    assert_eq!(due, Some((Time::ZERO + HALF_TIME + TICK, Wake::SlowRead(RequestId(1)))));
}

#[test]
fn a_silent_blocking_repair_is_replaced_even_after_a_speculative_retry() {
    let mut bench = speculating(2).with_lone_write(0);
    bench.ask(0, 2, Ask::Get);
    bench.pass(ROUND_TRIP + TICK);
    bench.reply(2);
    assert_eq!((bench.reads(), bench.sent(Kind::Repair).len()), (Vec::from([1]), 1));
    bench.wire.clear();
    bench.pass(ROUND_TRIP + TICK);
    assert_eq!(bench.reads(), [3]);
    bench.deliver_all();
    assert_eq!(bench.found(2), ["milk"]);
}

#[test]
fn a_replica_that_was_slow_is_asked_last_until_it_is_forgotten() {
    let mut bench = speculating(2);
    bench.ask(0, 1, Ask::Get);
    bench.pass(ROUND_TRIP + TICK);
    bench.pass(ROUND_TRIP);
    bench.reply(2);
    bench.pass(Span::from_millis(50));
    bench.reply(1);
    bench.ask(0, 2, Ask::Get);
    assert_eq!(bench.reads(), [2]);
    bench.deliver_all();
    bench.pass(Span::from_secs(600));
    bench.ask(0, 3, Ask::Get);
    assert_eq!(bench.reads(), [1]);
}
