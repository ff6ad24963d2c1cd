//! Minimal traffic: one node asks five others and waits for their answers. Ringside has no network without nodes, so
//! its part is a get of an absent key from six replicas, with every other mechanism off and without a trace.

use crate::echo;
use crate::gossip::next;
use crate::table::{Row, Unit, seconds};
use ringside_core::Config;
use ringside_sim::{Scenario, World};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::hash::{DefaultHasher, Hasher};
use std::hint::black_box;

const ROUNDS: u64 = 20_000;
const MESSAGES: u64 = 10 * ROUNDS;

fn world() -> World {
    let text = format!(
        "ringside = 1\n[cluster]\nnodes = 6\n[network]\ndelay = \"uniform 1ms 4ms\"\n[[step]]\nat = \"1ms\"\n\
         workload = {{ rate = 100, reads = \"100%\", for = \"{}s\" }}\n",
        ROUNDS / 100
    );
    let mut scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("the scenario: {error}"));
    scenario.setup.config = Config { n: 6, r: 6, ..Config::bare() };
    World::new(&scenario.into())
}

/// The baseline: a heap of messages, a check of the link and of loss for each, and a hash of all.
fn baseline() -> u64 {
    let (mut heap, mut hash, mut random, mut now) = (BinaryHeap::new(), DefaultHasher::new(), 1, 0);
    let (cut, loss) = black_box(([false; 6], 0));
    let mut send = |heap: &mut BinaryHeap<_>, now: u64, node: usize, asks: bool| {
        if !cut[node] && next(&mut random) % 1_000 >= loss {
            heap.push(Reverse((now + 1_000 + next(&mut random) % 3_000, node, asks)));
        }
    };
    for _ in 0..ROUNDS {
        (1..6).for_each(|node| send(&mut heap, now, node, true));
        while let Some(Reverse((at, node, asks))) = heap.pop() {
            now = at;
            hash.write_u64(now ^ (node as u64) << 50);
            if asks {
                send(&mut heap, now, node, false);
            }
        }
    }
    hash.finish()
}

pub(crate) fn measure(rows: &mut Vec<Row>) {
    let ours = seconds(world, |mut world| {
        while world.step(None) {}
        assert_eq!(world.position(), 1 + ROUNDS + MESSAGES, "the step, its requests and their messages");
        world
    });
    let rate = |took: f64| MESSAGES as f64 / took;
    rows.push(Row {
        what: "bare gets, messages per second".to_owned(),
        unit: Unit::Rate,
        ours: rate(ours),
        peer: Some(("madsim, an empty echo", rate(seconds(|| (), |()| echo::messages(MESSAGES))))),
        baseline: Some(rate(seconds(|| (), |()| baseline()))),
    });
}
