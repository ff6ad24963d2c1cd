//! The durable member map.

use super::{Member, Status, Want};
use crate::few::Few;
use crate::id::NodeId;
use crate::node::plan::Plan;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A node's durable view of all current, former and joining members, by [`NodeId`], together with its [`Plan`]. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Members {
    pub(super) map: Arc<Few<NodeId, Arc<Member>>>,
    /// `None` on an empty disk.
    pub(super) plan: Option<Arc<Plan>>,
}

impl Members {
    /// The entry of a node.
    #[must_use]
    pub fn get(&self, node: NodeId) -> Option<&Member> {
        self.map.get(&node).map(Arc::as_ref)
    }

    /// All entries, ordered by id.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Member)> {
        self.map.iter().map(|(node, member)| (*node, member.as_ref()))
    }

    /// All ids, in order.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.map.iter().map(|(node, _)| *node)
    }

    /// All ids in order, beginning after `cursor` and wrapping around to it.
    pub(in crate::node) fn after(&self, cursor: NodeId) -> impl Iterator<Item = NodeId> + '_ {
        self.map.after(&cursor).map(|(node, _)| *node)
    }

    /// How many nodes it has.
    #[must_use]
    pub fn len(&self) -> usize {
        self.map.len()
    }

    /// Whether it is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.map.is_empty()
    }

    /// The epoch of the plan: the number of completed membership changes.
    #[must_use]
    pub fn epoch(&self) -> u32 {
        self.plan.as_ref().map_or(0, |plan| plan.epoch())
    }

    /// The current plan; `None` on an empty disk.
    #[must_use]
    pub const fn plan(&self) -> Option<&Arc<Plan>> {
        self.plan.as_ref()
    }

    /// The membership status of `node`.
    #[must_use]
    pub fn status(&self, node: NodeId) -> Status {
        let pending =
            self.plan.as_ref().and_then(|plan| plan.pending()).filter(|change| change.concerns(node));
        let member = self.plan.as_ref().is_some_and(|plan| plan.has(node));
        match (member, pending.is_some() || self.wish(node).is_some()) {
            (true, false) => Status::Up,
            (true, true) => Status::Leaving,
            (false, true) => Status::Joining,
            (false, false) => Status::Left,
        }
    }

    /// The nodes with [`Status::Left`], in order.
    pub(in crate::node) fn gone(&self) -> Vec<NodeId> {
        if self.plan.as_ref().is_some_and(|plan| self.ids().eq(plan.ring().members().iter().copied())) {
            return Vec::new();
        }
        // Both lists are sorted, so one pass finds the members of the plan, which are nearly all.
        let mut planned = self.plan.iter().flat_map(|plan| plan.ring().members()).copied().peekable();
        let mut is_planned = |node: NodeId| {
            while planned.next_if(|member| *member < node).is_some() {}
            planned.next_if_eq(&node).is_some()
        };
        self.ids().filter(|node| !is_planned(*node) && self.status(*node) == Status::Left).collect()
    }

    /// Whether any node has an outstanding membership request.
    pub(in crate::node) fn has_wishes(&self) -> bool {
        self.wishes().next().is_some()
    }

    /// The nodes with an [outstanding request](Members::wish), ordered by id. There are usually few.
    pub(in crate::node) fn wishes(&self) -> impl Iterator<Item = (NodeId, Want)> + '_ {
        let wishing = self.iter().filter(|(_, member)| member.wish.is_some());
        wishing.filter_map(|(node, _)| Some((node, self.wish(node)?)))
    }

    /// The outstanding membership request of `node`; `None` if there is none, or it was cancelled or completed.
    #[must_use]
    pub fn wish(&self, node: NodeId) -> Option<Want> {
        let plan = self.plan.as_ref()?;
        let wish = self.get(node)?.wish?;
        let over = plan.removed(node).is_some_and(|last| wish.boot <= last);
        let waits = match wish.want {
            Want::Join => !plan.has(node),
            Want::Leave | Want::Remove => plan.has(node),
            Want::Replace { dead } => !plan.has(node) && plan.has(dead),
        };
        (waits && !over).then_some(wish.want)
    }

    /// The new owners of the pending change that have not reported that they have all their ranges.
    #[must_use]
    pub fn incomplete_receivers(&self) -> Vec<NodeId> {
        let Some(plan) = &self.plan else { return Vec::new() };
        let mut receivers = plan.receivers();
        receivers.retain(|node| self.get(*node).is_none_or(|member| member.complete != Some(plan.rank())));
        receivers
    }

    /// The members that have not reported the plan's epoch. A previous owner keeps its copies while it believes one of them up.
    pub fn lagging(&self) -> impl Iterator<Item = NodeId> + '_ {
        let members = self.plan.iter().flat_map(|plan| plan.members()).copied();
        members.filter(|node| self.get(*node).is_none_or(|member| member.epoch < self.epoch()))
    }

    /// Merges the entry that `others` have for one node, if it is newer.
    pub fn merge_entry(&mut self, node: NodeId, others: &Self) {
        if let Some(member) = others.map.get(&node) {
            self.merge_one(node, member);
        }
    }

    /// Merges the newer entries and plan from `others`. Returns whether anything changed.
    pub fn merge(&mut self, others: &Self) -> bool {
        let mut changed = others.plan.as_ref().is_some_and(|plan| self.adopt(plan));
        if self.map.is_empty() {
            changed |= !others.map.is_empty();
            self.map = Arc::clone(&others.map);
        } else if !Arc::ptr_eq(&self.map, &others.map) {
            for (node, member) in others.map.iter() {
                changed |= self.merge_one(*node, member);
            }
        }
        changed
    }

    /// Adopts a plan if it is newer. Returns whether it was.
    pub(in crate::node) fn adopt(&mut self, plan: &Arc<Plan>) -> bool {
        let newer = self.plan.as_ref().is_none_or(|known| known.rank() < plan.rank());
        if newer {
            self.plan = Some(Arc::clone(plan));
        }
        newer
    }

    pub(super) fn merge_one(&mut self, node: NodeId, member: &Arc<Member>) -> bool {
        if self.map.get(&node).is_some_and(|known| known >= member) {
            return false;
        }
        Arc::make_mut(&mut self.map).insert(node, Arc::clone(member));
        true
    }
}
