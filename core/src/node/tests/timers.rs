//! Timers are polled, so a wake-up may come at any time. Each mechanism has its own timer.

use super::*;
use crate::config::Tombstones;

#[test]
fn a_wake_that_comes_too_early_is_harmless() {
    let mut bench = Bench::new(&Config::default());
    bench.ask(0, 1, put("milk", None));
    bench.deliver_all();
    bench.notes.clear();
    for node in bench.list.clone() {
        let due = bench.nodes[node.index()].next_wake();
        let (at, _) = due.expect("it gossips");
        bench.now = Now::at(Time::from_micros(at.as_micros() - 1));
        bench.handle(node, Input::Woke);
        assert_eq!(bench.nodes[node.index()].next_wake(), due);
    }
    assert!(bench.wire.is_empty() && bench.notes.is_empty(), "{:?} {:?}", bench.wire, bench.notes);
}

#[test]
fn a_change_of_one_setting_postpones_nothing_that_others_have_planned() {
    let config = Config { tombstones: Tombstones::Grace(Span::from_secs(10)), ..Config::default() };
    let mut bench = Bench::new(&config);
    bench.ask(0, 1, Ask::Delete { context: None });
    bench.deliver_all();
    let first = bench.list[0];
    let planned = |bench: &Bench| {
        let node = &bench.nodes[first.index()];
        (node.gossip().next_round(), node.hash_trees().next(), node.collection().next_wake())
    };
    let before = planned(&bench);
    assert!(before.0.is_some() && before.1.is_some() && before.2.is_some());
    bench.now = Now::at(Time::from_micros(100));
    bench.handle(first, Input::Configured(Config { w: 1, ..config }));
    assert_eq!(planned(&bench), before);
}
