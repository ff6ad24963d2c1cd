//! Small trees before an anti-entropy exchange. They highlight the hashes that a write changes, which are the ones that the exchange
//! will later find to differ.

use super::mirror::is_small;
use crate::facts::exchange::Exchange;
use crate::facts::replicas::Replicas;
use crate::narration::text;
use crate::story::{Scene, Subject};
use ringside_core::NodeId;
use ringside_sim::MessageId;
use std::rc::Rc;

/// How many of the story's upcoming captions are searched for the next exchange.
const AHEAD: usize = 32;

/// If the scene shows a write whose key the next exchange will send: that exchange, and the trees of its two nodes
/// before and after the write.
pub(super) fn before_exchange(scene: &Scene<'_>) -> Option<(Exchange, Rc<Replicas>)> {
    let view = &scene.view;
    let trace = view.trace();
    let ring = view.snapshot.plan.ring();
    let Subject::Request(request) = scene.beat.subject else { return None };
    let write = trace.op(request).filter(|op| op.kind.is_write() && is_small(ring.merkle()))?;
    let root = next_exchange(scene)?;
    let has_begun = trace.message(root).sent_at <= view.position;
    if has_begun || !Exchange::of(trace, root, u64::MAX).sent.contains_key(&write.key) {
        return None;
    }
    let exchange = Exchange::of(trace, root, view.position);
    let key = [root.0.into(), write.start_at, view.position];
    let replicas = scene.story.rehashed.get(key, || Replicas::around(view, &exchange, write));
    replicas.are_changed_only_by(write, ring).then_some((exchange, replicas))
}

/// The first message of the next exchange that the story has a caption for.
fn next_exchange(scene: &Scene<'_>) -> Option<MessageId> {
    let mut ahead = scene.story.around(scene.view.position).1.iter().take(AHEAD);
    ahead.find_map(|beat| if let Subject::Exchange(root) = beat.subject { Some(root) } else { None })
}

/// The exchange whose trees are drawn until it begins. Large trees would show only their roots, and what a visitor will do is not
/// known in advance, so neither has one.
pub(super) fn first_exchange(scene: &Scene<'_>) -> Option<MessageId> {
    let view = &scene.view;
    next_exchange(scene)
        .filter(|_| is_small(view.snapshot.plan.ring().merkle()) && view.recording.own_acts().is_empty())
}

/// The [`first_exchange`], with the trees of its two nodes as they are now.
pub(super) fn uncompared(scene: &Scene<'_>) -> Option<(Exchange, Rc<Replicas>)> {
    let view = &scene.view;
    let exchange = Exchange::of(view.trace(), first_exchange(scene)?, view.position);
    // No write begins at the last position, so this key is none of those of `before_exchange`.
    let key = [exchange.root.0.into(), u64::MAX, view.position];
    let replicas = scene.story.rehashed.get(key, || Replicas::at(view.snapshot, &exchange));
    Some((exchange, replicas))
}

/// How many hashes of a tree one key changes: `4 of 15 hashes`.
pub(super) fn changed_hashes(replicas: &Replicas) -> String {
    let shape = replicas.shape;
    let all: u32 = (0..=shape.depth()).map(|depth| shape.width().pow(depth)).sum();
    format!("{} of {all} hashes", shape.depth() + 1)
}

/// Describes the effect of a write on the trees, without a full stop: `The write changed 4 of 15 hashes at A`.
pub(super) fn effect<'a>(
    exchange: &Exchange,
    replicas: &Replicas,
    name: impl Fn(NodeId) -> &'a str,
) -> String {
    let nodes = replicas.changed_sides().map(|side| name(exchange.between[side]).to_owned());
    format!("The write changed {} at {}", changed_hashes(replicas), text::list(nodes.collect()))
}
