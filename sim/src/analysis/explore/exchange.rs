//! Checks that one undisturbed anti-entropy exchange leaves both sides equal, whichever of them begins it. `convergence` cannot
//! show that: it holds as long as some later exchange succeeds.
//!
//! The exchanges run between copies of the nodes, at a few moments of a run, and take no time.

use crate::recording::Recording;
use crate::world::World;
use ringside_core::node::outbox::Out;
use ringside_core::version::Rules;
use ringside_core::{Input, Key, Kind, Node, Note, Now, Outbox, merkle};
use std::collections::VecDeque;

/// The most moments of a run at which exchanges are tried. Each follows a write, since replicas differ most while writes are in
/// flight.
const MOMENTS: usize = 8;
/// The most nodes that are paired at one moment.
const NODES: usize = 5;

/// An exchange that leaves a key different, as a sentence.
pub(super) fn left_unequal(recording: &Recording) -> Option<String> {
    let requests = recording.trace().requests();
    let writes: Vec<(&Key, u64)> = requests.iter().filter_map(|op| Some((&op.key, op.dot?.1))).collect();
    let mut moments = writes.iter().rev().step_by(writes.len().div_ceil(MOMENTS).max(1));
    moments.find_map(|(key, position)| among_replicas(recording, &recording.world(*position), key))
}

fn among_replicas(recording: &Recording, world: &World, key: &Key) -> Option<String> {
    let replicas = world.plan().ring().preference(key, world.config().n);
    let nodes = || replicas.iter().filter_map(|id| world.node(*id)).take(NODES);
    let pairs = nodes().flat_map(|first| nodes().map(move |second| [first, second]));
    let mut differing =
        pairs.filter(|pair| share(*pair, key) && differ(*pair, key) && have_one_merge(*pair, key));
    let pair = differing.find(|pair| {
        let after = exchange(pair.map(Node::clone), Now::at(world.now()));
        after.is_some_and(|after| differ(after.each_ref(), key))
    })?;
    let [first, second] = pair.map(|node| recording.setup().name(node.id()));
    Some(format!(
        "At {}, an undisturbed exchange that {first} begins with {second} would leave them with different versions of \"{}\".",
        world.now(),
        key.as_str()
    ))
}

/// Whether both nodes, each by its own view of the ring, consider both to be replicas of the key.
fn share(pair: [&Node; 2], key: &Key) -> bool {
    pair.iter().all(|node| pair.iter().all(|owner| node.ring().owns(owner.id(), key, node.config().n)))
}

fn differ(pair: [&Node; 2], key: &Key) -> bool {
    let [first, second] = pair.map(|node| node.store().get(key).map(|held| merkle::entry(key, held)));
    first != second
}

/// Whether each node, given the merge of both copies, would store exactly that merge. With truncated clocks, a node may keep a
/// version that the merge has dropped, or truncate a clock that predates the limit; no single exchange then makes the two equal.
fn have_one_merge(pair: [&Node; 2], key: &Key) -> bool {
    let rules = Rules::of(pair[0].config());
    let copies = pair.map(|node| node.store().get(key).cloned().unwrap_or_default());
    let mut merged = copies[0].clone();
    rules.merge(&mut merged, &copies[1]);
    copies.iter().all(|copy| rules.descends(&merged, copy) && rules.descends(copy, copy))
}

/// The two nodes after an exchange that the first begins. `None` if one of them collected a tombstone meanwhile.
fn exchange(mut pair: [Node; 2], now: Now) -> Option<[Node; 2]> {
    let mut inputs = VecDeque::from([(0, Input::Repair)]);
    let mut outbox = Outbox::new();
    while let Some((side, input)) = inputs.pop_front() {
        let other = 1 - side;
        pair[side].handle(now, input, &mut outbox);
        for out in outbox.drain() {
            match out {
                Out::Send(sent) if sent.to == pair[other].id() && sent.message.kind() == Kind::Merkle => {
                    inputs.push_back((other, Input::Delivered(sent)));
                }
                Out::Note(Note::Collected { .. }) => return None,
                Out::Send(_) | Out::Note(_) | Out::Reply(..) => {}
            }
        }
    }
    Some(pair)
}
