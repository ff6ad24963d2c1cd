//! Consistency levels across datacenters.

use super::super::outbox::{Outcome, Refusal};
use super::*;
use crate::Level;
use crate::config::{Detector, Quorum};
use crate::ring::{Centre, Member};

const EAST: u32 = 0;
const WEST: u32 = 1;

/// Four nodes in the east and four in the west, with three copies in each. The first six of the walk own the key.
fn bench(config: &Config) -> Bench {
    let names = ["A", "B", "C", "D", "E", "F", "G", "H"];
    let member = |(id, name)| Member { node: NodeId(id), name, zone: u32::from(id >= 4) };
    let members: Vec<Member<'_>> = (0..).zip(names).map(member).collect();
    let centres = [0, 1].map(|zone| Centre { copies: 3, zones: Vec::from([zone]) });
    let ring = Arc::new(Ring::in_centres(Placement::Random, 8, 0, &members, &centres));
    Bench::of(config, &Founders::new(ring, &members, 6))
}

fn strict() -> Config {
    Config { n: 6, ..Config::bare() }
}

/// Like [`strict`], with nodes that believe others down after a second of silence.
fn watchful() -> Config {
    let second = Span::from_secs(1);
    Config { gossip: Some(second), failure_detector: Detector::Timeout(second), ..strict() }
}

impl Bench {
    /// The owners in a datacenter, as places in the walk.
    fn owners(&self, centre: u32) -> Vec<usize> {
        let ring = self.founders.ring();
        (0..6).filter(|at| ring.centre(self.list[*at]) == Some(centre)).collect()
    }

    /// The node of a datacenter that does not own the key.
    fn other(&self, centre: u32) -> usize {
        if self.founders.ring().centre(self.list[6]) == Some(centre) { 6 } else { 7 }
    }

    /// A node of the east coordinates a put at this level, and these owners acknowledge it, one after the other. Returns
    /// after how many the client was answered.
    fn acks_until_answered(&mut self, level: Level, acks: &[usize]) -> Option<usize> {
        let first = self.owners(EAST)[0];
        self.ask(first, 1, put("milk", None).at(level));
        (0..=acks.len()).find(|&count| {
            if let Some(at) = count.checked_sub(1) {
                self.deliver(Kind::Write, acks[at]);
                self.deliver_from(Kind::WriteAck, acks[at]);
            }
            self.outcome(1).is_some()
        })
    }
}

#[test]
fn a_level_waits_for_the_datacenters_that_it_names() {
    let new = || bench(&strict());
    let (east, west) = (new().owners(EAST), new().owners(WEST));
    let far_first = [west[0], west[1], west[2], east[1], east[2]];
    let near_first = [east[1], east[2], west[0], west[1], west[2]];
    for (level, far, near) in [
        (Level::One, 0, 0),
        (Level::LocalOne, 0, 0),
        (Level::Count(2), 1, 1),
        (Level::LocalQuorum, 4, 1),
        (Level::Quorum, 3, 3),
        (Level::EachQuorum, 4, 4),
        (Level::All, 5, 5),
    ] {
        assert_eq!(new().acks_until_answered(level, &far_first), Some(far), "{level:?}, the west first");
        assert_eq!(new().acks_until_answered(level, &near_first), Some(near), "{level:?}, the east first");
    }
}

#[test]
fn only_what_counts_for_the_level_is_said_to_have_counted() {
    let mut bench = bench(&Config { read_level: Some(Level::LocalQuorum), ..strict() });
    let (east, west) = (bench.owners(EAST), bench.owners(WEST));
    bench.ask(east[0], 1, Ask::Get);
    for at in [west[0], east[2]] {
        bench.deliver(Kind::Read, at);
        bench.deliver_from(Kind::ReadReply, at);
    }
    let replies = &bench.answers[0].1.replies;
    assert_eq!(*replies, [bench.list[east[0]], bench.list[east[2]]]);
    let not_counted = bench.notes.iter().filter(|(_, note)| matches!(note, Note::NotCounted { .. }));
    assert_eq!(not_counted.count(), 1, "the reply from the west");
}

#[test]
fn a_level_that_cannot_be_met_is_refused_with_the_datacenter() {
    let mut bench = bench(&watchful());
    let (east, west) = (bench.owners(EAST), bench.owners(WEST));
    bench.silence(east[0], &[west[0], west[1]]);
    bench.ask(east[0], 1, put("milk", None).at(Level::EachQuorum));
    let refusal = Refusal::TooFewThere { centre: WEST, have: 1, need: 2 };
    assert_eq!(bench.outcome(1), Some(&Outcome::Refused(refusal)));
    bench.ask(east[0], 2, put("milk", None).at(Level::All));
    assert_eq!(bench.outcome(2), Some(&Outcome::Refused(Refusal::TooFewNodes { have: 4, need: 6 })));
    assert!(bench.stored(east[0]).is_empty() && bench.wire.is_empty(), "nothing was begun");
    bench.ask(east[0], 3, put("milk", None).at(Level::LocalQuorum));
    assert_eq!(bench.stored(east[0]), ["milk"]);
}

#[test]
fn a_request_stays_in_its_datacenter_if_it_can_and_at_a_local_level_always() {
    let mut bench = bench(&watchful());
    let (east, west, asked) = (bench.owners(EAST), bench.owners(WEST), bench.other(WEST));
    bench.silence(asked, &[west[0]]);
    bench.ask(asked, 1, Ask::Get);
    assert_eq!(bench.sent(Kind::Forward), [bench.list[west[1]]]);
    bench.wire.clear();
    bench.silence(asked, &west);
    bench.ask(asked, 2, Ask::Get);
    assert_eq!(bench.sent(Kind::Forward), [bench.list[east[0]]], "nobody nearer is up");
    bench.wire.clear();
    bench.ask(asked, 3, Ask::Get.at(Level::LocalOne));
    let refusal = Refusal::TooFewThere { centre: WEST, have: 0, need: 1 };
    assert_eq!(bench.outcome(3), Some(&Outcome::Refused(refusal)));
}

#[test]
fn a_fallback_counts_only_in_the_datacenter_of_its_owner() {
    let mut bench = bench(&Config { quorum: Quorum::Sloppy, hinted_handoff: true, ..watchful() });
    let (west, spare) = (bench.owners(WEST), bench.other(WEST));
    bench.silence(west[2], &[west[0], west[1]]);
    bench.ask(west[2], 1, put("milk", None).at(Level::LocalQuorum));
    let hinted = |envelope: &Envelope| {
        if let Message::Write { hint_for, .. } = envelope.message {
            Some((envelope.to, hint_for?))
        } else {
            None
        }
    };
    let hints: Vec<(NodeId, NodeId)> = bench.wire.iter().filter_map(hinted).collect();
    let (near, far) = (bench.list[spare], bench.list[bench.other(EAST)]);
    assert_eq!(
        hints,
        [(near, bench.list[west[0]]), (far, bench.list[west[1]])],
        "the west has one node to spare"
    );
    let counts = |fallback| {
        bench.noted(
            |note| matches!(note, Note::StandsIn { fallback: other, counts: true, .. } if *other == fallback),
        )
    };
    assert_eq!((counts(near), counts(far)), (1, 0), "a hint elsewhere is no answer from the west");

    bench.wire.clear();
    bench.ask(west[2], 2, put("eggs", None).at(Level::EachQuorum));
    let hints: Vec<(NodeId, NodeId)> = bench.wire.iter().filter_map(hinted).collect();
    assert_eq!(hints, [(near, bench.list[west[0]])], "this level may still need the spare node of the east");
}

#[test]
fn a_datacenter_that_is_down_takes_no_fallback_from_another() {
    let config = Config { quorum: Quorum::Sloppy, hinted_handoff: true, ..watchful() };
    let mut bench = bench(&config);
    let (east, west, spare) = (bench.owners(EAST), bench.owners(WEST), bench.other(EAST));
    let gone = [west[0], west[1], west[2], bench.other(WEST), east[1], east[2]];
    bench.silence(east[0], &gone);
    bench.ask(east[0], 1, put("milk", None).at(Level::LocalQuorum));
    bench.deliver(Kind::Write, spare);
    bench.deliver_from(Kind::WriteAck, spare);
    assert!(matches!(bench.outcome(1), Some(Outcome::Stored(_))), "one owner and its neighbour are enough");
}

#[test]
fn any_is_content_with_a_hint_under_a_strict_quorum() {
    let config = Config { hinted_handoff: true, ..watchful() };
    let mut bench = bench(&config);
    let (east, west, asked) = (bench.owners(EAST), bench.owners(WEST), bench.other(EAST));
    let all: Vec<usize> = east.iter().chain(&west).copied().collect();
    bench.silence(asked, &all);
    bench.ask(asked, 1, put("milk", None).at(Level::One));
    assert!(matches!(bench.outcome(1), Some(Outcome::Refused(_))));
    bench.ask(asked, 2, put("milk", None).at(Level::Any));
    assert!(matches!(bench.outcome(2), Some(Outcome::Stored(_))));
    assert!(
        bench.stored(asked).is_empty() && !bench.nodes[bench.list[asked].index()].disk().hints.is_empty()
    );
}

#[test]
fn a_blocking_get_waits_for_holders_where_its_level_reads() {
    let read_repair = ReadRepair::Blocking;
    let mut bench = bench(&Config { read_level: Some(Level::LocalQuorum), read_repair, ..strict() });
    let (east, west) = (bench.owners(EAST), bench.owners(WEST));
    bench.ask(east[0], 1, put("milk", None).at(Level::One));
    bench.wire.clear();
    bench.ask(east[0], 2, Ask::Get);
    for at in [west[0], east[1]] {
        bench.deliver(Kind::Read, at);
        bench.deliver_from(Kind::ReadReply, at);
    }
    assert_eq!(bench.outcome(2), None, "one of the east holds it, and two must");
    bench.deliver(Kind::Repair, east[1]);
    bench.deliver_from(Kind::RepairAck, east[1]);
    assert_eq!(bench.found(2), ["milk"]);
}
