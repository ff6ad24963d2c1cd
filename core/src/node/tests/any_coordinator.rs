//! Requests through the nodes 3 and 4 of the walk, which are no replicas.

use super::*;
use crate::config::{Coordination, HintHolder, Level, Quorum, Versions};
use crate::{Cluster, Outcome};

const HALF: Span = Span::from_millis(125);

fn bench(config: &Config, holder: HintHolder) -> Bench {
    let config = &Config { coordinator: Coordination::Any, hint_holder: holder, ..config.clone() };
    let names = ["A", "B", "C", "D", "E", "F", "G"];
    let cluster = Cluster::new(config.clone(), &names).unwrap();
    let members: Vec<(NodeId, &str)> = (0..).map(NodeId).zip(names).collect();
    Bench::of(config, &Founders::named(Arc::new(Ring::clone(cluster.ring())), &members))
}

fn sloppy() -> Config {
    Config { quorum: Quorum::Sloppy, hinted_handoff: true, ..Config::bare() }
}

const fn by_timestamp(mut config: Config) -> Config {
    config.versions = Versions::LastWriteWins;
    config
}

impl Bench {
    /// Delivers all but the messages to the first `down` nodes of the walk.
    fn deliver_past(&mut self, down: usize) {
        let down = self.list[..down].to_vec();
        self.deliver_where(|envelope| {
            assert_ne!(envelope.from, envelope.to);
            !down.contains(&envelope.to)
        });
    }

    /// The places in the walk of the nodes that counted for the last answer, which must be a success.
    fn counted(&self) -> Vec<usize> {
        let (_, answer) = self.answers.last().unwrap();
        assert!(matches!(answer.outcome, Outcome::Stored(_) | Outcome::Found(_)), "{answer:?}");
        answer.replies.iter().map(|node| self.list.iter().position(|other| other == node).unwrap()).collect()
    }

    fn hints_on(&self, at: usize) -> usize {
        self.nodes[self.list[at].index()].disk().hints.len()
    }
}

#[test]
fn the_node_that_was_asked_neither_stores_nor_counts() {
    let mut bench = bench(&by_timestamp(Config::bare()), HintHolder::Fallback);
    for (id, ask) in [(1, put("milk", None)), (2, Ask::Get)] {
        bench.ask(3, id, ask);
        bench.deliver_past(1);
        assert_eq!(bench.counted(), [1, 2]);
    }
    assert_eq!(bench.found(2), ["milk"]);
    assert!(bench.stored(3).is_empty());
    assert_eq!(bench.noted(|note| matches!(note, Note::Forwards { .. } | Note::Ignored { .. })), 0);
}

#[test]
fn a_write_that_loses_at_its_coordinator_is_still_what_it_sends_and_answers() {
    let mut bench = bench(&by_timestamp(Config::bare()), HintHolder::Fallback);
    bench.now.wall = Time::ZERO + HALF;
    bench.ask(0, 1, put("milk", None));
    bench.wire.clear();
    bench.now.wall = Time::ZERO;
    bench.ask(0, 2, put("eggs", None));
    bench.deliver_all();
    assert_eq!([0, 1, 2].map(|at| bench.stored(at)), [["milk"], ["eggs"], ["eggs"]]);
    let Some(Outcome::Stored(answer)) = bench.outcome(2) else { panic!("the put succeeds") };
    assert!(answer.values().map(Value::as_str).eq(["eggs"]));
}

#[test]
fn a_write_with_vector_clocks_goes_once_to_the_first_replica_that_replies() {
    let mut bench = bench(&Config::bare(), HintHolder::Fallback);
    bench.ask(3, 1, put("milk", None));
    assert_eq!(bench.sent(Kind::Read), bench.list[..3]);
    bench.deliver(Kind::Read, 2);
    bench.wire.extend(bench.wire.clone());
    bench.deliver_past(1);
    assert_eq!(bench.counted(), [2, 1]);
    assert_eq!(bench.noted(|note| matches!(note, Note::Forwards { .. })), 1);
    assert_eq!(bench.nodes[bench.list[3].index()].next_wake(), None);
}

#[test]
fn a_strict_write_that_no_replica_replies_to_fails_and_stays_failed() {
    let mut bench = bench(&Config { hinted_handoff: true, ..Config::bare() }, HintHolder::Fallback);
    bench.ask(3, 1, put("milk", None));
    bench.pass(HALF);
    assert_eq!(bench.outcome(1), None);
    bench.pass(HALF);
    bench.deliver_all();
    assert_eq!(bench.outcome(1), Some(&Outcome::Refused(Refusal::TooFewNodes { have: 0, need: 2 })));
    assert_eq!(bench.noted(|note| matches!(note, Note::Minted { .. })), 0);
}

#[test]
fn a_sloppy_write_that_no_replica_replies_to_goes_to_fallbacks() {
    for config in [sloppy(), by_timestamp(sloppy())] {
        for via in 3..7 {
            let mut bench = bench(&config, HintHolder::Fallback);
            bench.ask(via, 1, put("milk", None));
            for _ in 0..2 {
                bench.pass(HALF);
                bench.deliver_past(3);
            }
            assert_eq!(bench.counted().len(), 2);
            assert_eq!([3, 4, 5, 6].map(|at| bench.hints_on(at)), [1, 1, 1, 0], "through {via}");
            assert_eq!(bench.noted(|note| matches!(note, Note::Minted { .. })), 1);
        }
    }
}

#[test]
fn a_coordinator_that_holds_hints_asks_no_fallback_and_waits_for_the_timeout() {
    let mut bench =
        bench(&by_timestamp(Config { hinted_handoff: true, ..Config::bare() }), HintHolder::Coordinator);
    bench.ask(4, 1, put("milk", None));
    bench.deliver_past(1);
    bench.pass(HALF);
    assert_eq!((bench.wire.len(), bench.hints_on(4)), (0, 0));
    bench.pass(HALF);
    assert_eq!((bench.hints_on(3), bench.hints_on(4)), (0, 1));
    bench.deliver_all();
    assert_eq!(bench.stored(0), ["milk"]);
}

#[test]
fn the_coordinators_hint_counts_only_at_any() {
    let hinted = Config { hinted_handoff: true, ..Config::bare() };
    for config in [hinted.clone(), by_timestamp(hinted)] {
        for level in [Level::Any, Level::One] {
            let mut bench = bench(&config, HintHolder::Coordinator);
            bench.ask(6, 1, put("milk", None).at(level));
            for _ in 0..3 {
                bench.pass(HALF);
                bench.deliver_past(3);
            }
            if level == Level::Any {
                assert_eq!((bench.counted(), bench.hints_on(6)), (Vec::from([6]), 3));
            } else {
                assert!(matches!(bench.outcome(1), Some(Outcome::TimedOut { .. } | Outcome::Refused(_))));
            }
        }
    }
}
