//! Read repair: sends the result of a get to stale replicas (Dynamo §5).
//!
//! A reply is stale if merging the result would change it: it is empty, older or concurrent. Only replicas that replied are
//! considered, since a silent one may hold anything. With [`crate::ReadRepair::Blocking`] the client waits until N − R + 1
//! slots hold the result, so that the R slots of every later get include one of them. A fallback's slot counts if the fallback
//! holds the result.
//!
//! Under [`crate::ReadFanout::Needed`] the client waits for R slots instead. A fallback's slot then counts as soon as it has
//! replied: fallbacks are not repaired, so at R = N the get could never succeed otherwise.

use super::sloppy_quorum::Slots;
use crate::few::Few;
use crate::id::NodeId;
use crate::mutant::Mutant;
use crate::version::{Rules, Siblings};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// The replies to one get, and the progress of its read repair.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ReadReplies {
    replies: Few<NodeId, Siblings>,
    /// The result for the client, fixed when the R-th reply arrives.
    pub(super) returned: Option<Siblings>,
    /// The replicas that were sent `returned`, and have not acknowledged it.
    asked: BTreeSet<NodeId>,
    /// Whether the get was [forwarded](super::forwarded), and so may arrive again.
    pub(super) is_forwarded: bool,
}

impl ReadReplies {
    pub(super) fn new(is_forwarded: bool) -> Self {
        Self { is_forwarded, ..Self::default() }
    }

    /// Records a reply. Duplicates from the same replica are ignored.
    pub(super) fn take(&mut self, from: NodeId, versions: Siblings) -> bool {
        let new = self.replies.get(&from).is_none();
        self.replies.entry(from, versions);
        new
    }

    /// All replies merged.
    pub(super) fn merged(&self, rules: Rules) -> Siblings {
        let mut merged = Siblings::new();
        for versions in self.replies.values() {
            rules.merge(&mut merged, versions);
        }
        merged
    }

    /// The owners whose replies are stale compared with `versions`, ordered by id. Fallbacks are not repaired, because their
    /// hints will go to an owner.
    pub(super) fn lagging(&self, rules: Rules, versions: &Siblings, slots: &Slots) -> Vec<NodeId> {
        if rules.broken(Mutant::SkipsReadRepair) {
            return Vec::new();
        }
        let lags = |(node, held): &(NodeId, Siblings)| {
            (slots.owns(*node) && !rules.descends(held, versions)).then_some(*node)
        };
        self.replies.iter().filter_map(lags).collect()
    }

    /// Whether a repair in flight to this replica covers `versions`.
    pub(super) fn repair_in_flight(&self, rules: Rules, to: NodeId, versions: &Siblings) -> bool {
        let returned = self.returned.as_ref();
        self.asked.contains(&to) && returned.is_some_and(|returned| rules.descends(returned, versions))
    }

    /// Whether a node is known to hold `returned`.
    pub(super) fn holds(&self, rules: Rules, node: NodeId) -> bool {
        let known = self.replies.get(&node).zip(self.returned.as_ref());
        known.is_some_and(|(held, returned)| rules.descends(held, returned))
    }

    /// The stale owners that have not been sent `returned` yet. Marks them as sent.
    pub(super) fn ask_lagging(&mut self, rules: Rules, slots: &Slots) -> Vec<NodeId> {
        let Some(returned) = &self.returned else { return Vec::new() };
        let mut lagging = self.lagging(rules, returned, slots);
        lagging.retain(|node| self.asked.insert(*node));
        lagging
    }

    /// A replica has merged `returned` into what it held.
    pub(super) fn repaired(&mut self, rules: Rules, from: NodeId) {
        if let (true, Some(returned), Some(held)) =
            (self.asked.remove(&from), &self.returned, self.replies.get_mut(&from))
        {
            rules.merge(held, returned);
        }
    }

    /// What each replica answered, in the order of nodes.
    pub(super) const fn replies(&self) -> &Few<NodeId, Siblings> {
        &self.replies
    }
}
