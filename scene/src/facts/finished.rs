//! The membership changes and handoffs that have come to their end between two moments.

use crate::View;
use crate::story::Performed;
use ringside_core::NodeId;
use ringside_sim::{Act, Snapshot, What};

/// Work that takes longer than a request, with the node that it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Finished {
    Join(NodeId),
    Leave(NodeId),
    Removal(NodeId),
    /// Every hint for this node has been delivered.
    Handoff(NodeId),
}

/// What was pending in an `earlier` snapshot, and has finished by the view's position.
pub(crate) fn since(view: &View<'_>, earlier: &Snapshot) -> Vec<Finished> {
    let has_hints =
        |then: &Snapshot, owner| then.nodes.iter().any(|node| node.hints.of(owner).next().is_some());
    let is_served = |owner: &NodeId| {
        view.snapshot.plan.has(*owner)
            && view.snapshot.nodes[owner.index()].runs()
            && has_hints(earlier, *owner)
            && !has_hints(view.snapshot, *owner)
    };
    let handoffs = view.setup().nodes().filter(is_served).map(Finished::Handoff);
    change(view, earlier).into_iter().chain(handoffs).collect()
}

/// The last membership change that was requested by the `earlier` snapshot, if it has finished since.
#[expect(clippy::wildcard_enum_match_arm, reason = "the playground has no other membership changes")]
fn change(view: &View<'_>, earlier: &Snapshot) -> Option<Finished> {
    let acts = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let changes = acts.filter_map(|(position, event)| match event.what {
        What::Act { act: Act::Join(node), .. } => Some((position, node, Finished::Join(node))),
        What::Act { act: Act::Leave(node), .. } => Some((position, node, Finished::Leave(node))),
        What::Act { act: Act::Remove(node), .. } => Some((position, node, Finished::Removal(node))),
        _ => None,
    });
    let (position, node, change) = changes.last()?;
    // An experiment lasts until the previous owners have dropped their copies, which is after the ring has switched.
    let ends_since =
        |it: Performed| position <= it.ends() && (earlier.position + 1..=view.position).contains(&it.ends());
    let has_switched = earlier.plan.has(node) != view.snapshot.plan.has(node);
    (has_switched || Performed::latest(view.recording, position).is_some_and(ends_since)).then_some(change)
}
