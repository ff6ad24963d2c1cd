//! The node's routing for membership changes: admin requests, plans and range transfers.

use super::claimant;
use super::gossip::View;
use super::membership::{Want, Wish};
use super::message::{Message, Unserved};
use super::note::{Ignored, Note, Unwilling};
use super::outbox::Outbox;
use super::plan::{Change, Plan};
use super::transfer::{KeyRole, Roles, Transfer, Transfers};
use super::{Admin, Node, Turn};
use crate::config::Config;
use crate::id::{Key, NodeId};
use crate::ring::RingOptions;
use crate::time::{Now, Time};
use alloc::sync::Arc;

/// Makes the turn and the roles that these mechanisms need, without borrowing the whole node.
macro_rules! parts {
    ($node:ident, $now:expr, $out:expr => $turn:ident, $roles:ident) => {
        let $turn = &mut Turn {
            me: $node.actor.node,
            now: $now,
            config: &$node.config,
            ring: $node.membership.ring(),
            detector: &$node.detector,
            out: $out,
        };
        let members = $node.disk.members.clone();
        let $roles = Roles { plan: $node.membership.plan(), members: &members };
    };
}

impl Node {
    /// Names current members, like Cassandra's seeds. Each round of gossip also contacts one of those that this node does not know yet.
    ///
    /// A node with an empty disk knows only the founders, so it needs seeds once none of them is reachable. Seeds are not stored on disk.
    pub fn set_seeds(&mut self, seeds: &[NodeId]) {
        self.gossip.set_seeds(seeds);
    }

    /// Places the tokens of nodes that the ring's options did not foresee. `options` must be those of the ring with further nodes, or they
    /// have no effect.
    ///
    /// Any member may decide on the next ring, so call this on all of them before such a node joins. The options are not stored on disk
    /// until then.
    pub fn place_joiners(&mut self, options: &RingOptions) {
        self.joiners = Some(Arc::new(options.clone()));
    }

    /// Asks a former member to join again, or to replace a `dead` member, although it has not learnt of its removal yet. It would refuse
    /// an [`Admin::Wish`] until then.
    ///
    /// The node must have started since its removal. The request has no effect on a node that still is a member, except that it replaces
    /// an earlier one. Afterwards, persist [`Node::disk`].
    pub fn rejoin(&mut self, dead: Option<NodeId>, out: &mut Outbox) {
        let want = dead.map_or(Want::Join, |dead| Want::Replace { dead });
        let wish = Some(Wish { boot: self.actor.boot, want });
        out.note(Note::Wished { want: Some(want) });
        self.membership.update_own(self.actor.node, &mut self.disk.members, |own| own.wish = wish);
    }

    /// Resumes the transfers recorded on disk, after a start.
    pub(super) fn resume_transfers(&mut self, at: Time) {
        self.apply_quorums();
        self.membership.refresh_wished(&self.disk.members);
        let mut out = Outbox::new();
        parts!(self, Now::at(at), &mut out => turn, roles);
        self.transfers.scan_store(turn, &self.disk, roles);
        self.transfers.begin(turn, roles);
        self.follow_configured_n(Now::at(at), &mut out);
    }

    /// Gives the plan the configured N, where that [changes at once](Config::changes_n_at_once).
    pub(super) fn follow_configured_n(&mut self, now: Now, out: &mut Outbox) {
        if self.config.changes_n_at_once()
            && let Some(before) = self.membership.set_replicas(&mut self.disk.members, self.wanted.n)
        {
            self.apply_plan(now, &before, out);
        }
    }

    /// Sets the effective N, R and W. An N above the plan's waits until the plan has it. Without gossip the plan cannot change,
    /// so it applies immediately.
    pub(super) fn apply_quorums(&mut self) {
        let planned = self.membership.plan().replicas();
        if self.wanted.n <= planned || self.config.gossip.is_none() {
            self.disk.quorums = None;
            self.wanted.apply(&mut self.config);
        } else {
            let waits = self.disk.quorums.unwrap_or(self.wanted).with(planned);
            self.disk.quorums = Some(waits);
            waits.apply(&mut self.config);
        }
    }

    /// Handles an operator's membership command.
    pub(super) fn on_admin(&mut self, now: Now, admin: Admin, out: &mut Outbox) {
        let me = self.actor.node;
        let plan = self.membership.plan();
        let unwilling = match admin {
            Admin::Wish(Want::Leave) if !plan.has(me) => Some(Unwilling::IsNoMember),
            Admin::Wish(Want::Leave) if self.is_last() => Some(Unwilling::IsLast),
            Admin::Wish(Want::Join | Want::Replace { .. }) if plan.has(me) => Some(Unwilling::IsMember),
            Admin::Abort if self.disk.members.wish(me).is_none() => Some(Unwilling::NothingUnderWay),
            Admin::Remove(dead) if !plan.has(dead) => Some(Unwilling::DeadIsNoMember),
            Admin::Remove(dead) if dead == me => Some(Unwilling::IsUp),
            Admin::Wish(Want::Remove) => Some(Unwilling::IsUp),
            Admin::Wish(_) | Admin::Abort | Admin::GiveUp(_) | Admin::Remove(_) => None,
        };
        if let Some(why) = unwilling {
            return out.note(Note::Refused { why });
        }
        let want = match admin {
            Admin::Wish(want) => Some(want),
            Admin::Abort => None,
            Admin::GiveUp(node) => return self.give_up(now, node, out),
            Admin::Remove(dead) => {
                return self.membership.set_wish_of(dead, &mut self.disk.members, Some(Want::Remove));
            }
        };
        let wish = want.map(|want| Wish { boot: self.actor.boot, want });
        out.note(Note::Wished { want });
        if matches!(want, Some(Want::Join | Want::Replace { .. })) && self.disk.members.wish(me).is_none() {
            parts!(self, now, out => turn, roles);
            for (key, versions) in self.transfers.drop_handed_over(turn, &mut self.disk, roles.plan) {
                self.coordinator.remember(turn.rules(), self.actor, &key, &versions);
            }
        }
        self.membership.update_own(me, &mut self.disk.members, |own| own.wish = wish);
    }

    /// Whether the cluster would have no members without this node, as far as it knows. Leaving members count as gone, and
    /// joining nodes as members.
    fn is_last(&self) -> bool {
        let me = self.actor.node;
        let members = &self.disk.members;
        let leaves = |node: NodeId| matches!(members.wish(node), Some(Want::Leave | Want::Remove));
        let ring = self.membership.ring();
        let owns = |member: NodeId| ring.has_copies(ring.centre(member));
        let members_of_plan = self.membership.plan().members().iter();
        let others = members_of_plan.filter(|member| **member != me && owns(**member));
        let joins = || members.ids().any(|node| members.wish(node) == Some(Want::Join));
        others.into_iter().all(|member| leaves(*member)) && !joins()
    }

    /// Withdraws this node's request to leave if all others have left meanwhile.
    fn stay_as_last(&mut self, out: &mut Outbox) {
        let me = self.actor.node;
        if self.disk.members.wish(me) == Some(Want::Leave) && self.is_last() {
            out.note(Note::Refused { why: Unwilling::IsLast });
            self.membership.update_own(me, &mut self.disk.members, |own| own.wish = None);
        }
    }

    /// Cancels the membership request of a node that is down. Only the claimant may do so.
    fn give_up(&mut self, now: Now, node: NodeId, out: &mut Outbox) {
        if self.disk.members.wish(node).is_none()
            || claimant::claimant(&self.disk.members) != Some(self.actor.node)
        {
            return out.note(Note::Refused { why: Unwilling::NothingUnderWay });
        }
        if self.disk.members.wish(node) == Some(Want::Remove) {
            return self.membership.set_wish_of(node, &mut self.disk.members, None);
        }
        let boot = claimant::last_boot(&self.membership, &self.disk.members, node);
        let plan = self.membership.plan().give_up(self.actor, node, boot);
        self.adopt(now, plan, out);
    }

    /// Applies a newer plan, which this node has adopted in place of `before`.
    pub(super) fn apply_plan(&mut self, now: Now, before: &Plan, out: &mut Outbox) {
        let plan = Arc::clone(self.membership.plan());
        let me = self.actor.node;
        out.set_epoch(plan.epoch());
        plan.ring().apply_stored_routing(&mut self.config);
        self.apply_quorums();
        self.membership.update_own(me, &mut self.disk.members, |own| own.epoch = plan.epoch());
        parts!(self, now, out => turn, roles);
        claimant::note_changes(turn, before, &plan);
        self.transfers.on_plan(turn, &mut self.disk, before, roles);
        if plan.pending().and_then(Change::node) == Some(me) && !plan.has(me) {
            // While this node was not a member, tombstones may have been collected without asking it. Keys from an earlier
            // attempt to join could resurrect deleted values, so they are dropped.
            for (key, versions) in self.transfers.drop_handed_over(turn, &mut self.disk, &plan) {
                self.coordinator.remember(turn.rules(), self.actor, &key, &versions);
            }
        }
        self.transfers.begin(turn, roles);
        if self.transfers.is_complete(turn, roles) {
            self.complete(out);
        }
        self.follow_configured_n(now, out);
    }

    fn adopt(&mut self, now: Now, plan: Plan, out: &mut Outbox) {
        if let Some(before) = self.membership.adopt(&mut self.disk.members, &Arc::new(plan)) {
            self.apply_plan(now, &before, out);
        }
    }

    /// Applies new settings to transfers. They can change a range's sources, and how many of them must finish.
    pub(super) fn reconfigure_transfers(&mut self, now: Now, before: &Config, out: &mut Outbox) {
        parts!(self, now, out => turn, roles);
        if self.config.stream_from != before.stream_from {
            self.transfers.begin(turn, roles);
        }
        if self.transfers.is_complete(turn, roles) {
            self.complete(out);
        }
    }

    fn complete(&mut self, out: &mut Outbox) {
        let rank = self.membership.plan().rank();
        out.note(Note::Complete { epoch: self.membership.plan().epoch() + 1 });
        let me = self.actor.node;
        self.membership.update_own(me, &mut self.disk.members, |own| own.complete = Some(rank));
    }

    /// Asks a node that knows a later epoch for its plan, once for each epoch.
    pub(super) fn request_plan(&mut self, now: Now, from: NodeId, epoch: u32, out: &mut Outbox) {
        if self.config.gossip.is_some() && self.membership.mark_requested(epoch) {
            self.ask_for_news(now, from, out);
        }
    }

    fn ask_for_news(&mut self, now: Now, from: NodeId, out: &mut Outbox) {
        let Self { actor, config, disk, membership, gossip, detector, .. } = self;
        let ring = Arc::clone(membership.ring());
        let mut turn = Turn { me: actor.node, now, config, ring: &ring, detector, out };
        gossip.ask(&mut turn, &View { membership, members: &mut disk.members }, from);
    }

    pub(super) fn on_transfer(&mut self, now: Now, from: NodeId, transfer: Transfer, out: &mut Outbox) {
        let me = (self.actor, self.minted);
        if let Transfer::Ask { rank, .. } = &transfer
            && *rank > self.membership.plan().rank()
        {
            self.ask_for_news(now, from, out);
        }
        parts!(self, now, out => turn, roles);
        match transfer {
            Transfer::Ask { rank, after } => {
                Transfers::on_ask(turn, &self.disk, roles.plan, from, (rank, after));
            }
            Transfer::Batch { rank, after, keys, left } => {
                let batch = (rank, after, keys, left);
                if self.transfers.on_batch(turn, &mut self.disk, me, roles, from, batch) {
                    self.complete(out);
                }
            }
            Transfer::Owed { batch, keys } => {
                Transfers::on_owed(turn, &mut self.disk, me, from, (batch, &keys));
                let given = keys.iter().map(|(key, _)| key);
                let given = given.filter(|key| !roles.plan.owns(from, key));
                Transfers::on_handed_over(turn, &mut self.disk, roles.plan, given);
            }
        }
    }

    /// Brings the members, the transfers and the Merkle trees up to date at the end of a turn.
    pub(super) fn settle_members(&mut self, now: Now, out: &mut Outbox) {
        self.propagate_store_changes(now, out);
        if self.config.gossip.is_none() {
            return;
        }
        if let [only] = self.membership.plan().members()
            && *only == self.actor.node
        {
            self.stay_as_last(out);
        }
        // A change that moves no range takes effect at once, and then the next one may begin.
        let mut decided = false;
        while let Some(plan) = self.decide(now, out) {
            self.adopt(now, plan, out);
            decided = true;
        }
        if !decided && self.transfers.is_idle() && self.disk.owed.is_empty() {
            return;
        }
        parts!(self, now, out => turn, roles);
        self.transfers.ask(turn);
        for (key, versions) in self.transfers.process_handovers(turn, &mut self.disk, self.actor, roles) {
            self.coordinator.remember(turn.rules(), self.actor, &key, &versions);
        }
        // Update the Merkle trees for the new plan's ring and the dropped keys.
        self.propagate_store_changes(now, out);
    }

    /// Records which other nodes must be sent these changed keys.
    pub(super) fn record_handovers(&mut self, now: Now, changed: &[Key], out: &mut Outbox) {
        if changed.is_empty() {
            return;
        }
        parts!(self, now, out => turn, roles);
        for key in changed {
            self.transfers.on_changed(turn, &mut self.disk, roles, key);
        }
    }

    fn decide(&mut self, now: Now, out: &mut Outbox) -> Option<Plan> {
        self.membership.refresh_wished(&self.disk.members);
        if self.membership.is_settled(self.wanted.n) {
            return None;
        }
        let Self { actor, config, disk, membership, detector, .. } = self;
        let turn = Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        claimant::decide(&turn, membership, &disk.members, self.wanted.n, self.joiners.as_deref())
    }
}

/// Why this node does not serve the key for a request of that epoch; `None` if it does. A node that is asked in its own epoch
/// for a key that it does not own is a fallback, and serves it.
pub(super) fn unserved(
    turn: &Turn<'_>,
    roles: Roles<'_>,
    key: &Key,
    epoch: u32,
    read: bool,
) -> Option<Unserved> {
    let own = roles.plan.epoch();
    match roles.standing(turn, key) {
        KeyRole::Receiving if read => Some(Unserved::NotReady),
        KeyRole::Owner | KeyRole::Receiving => None,
        KeyRole::NonOwner if epoch < own => Some(Unserved::Moved),
        KeyRole::NonOwner if epoch > own => Some(Unserved::NotReady),
        KeyRole::NonOwner => None,
    }
}

/// The answer, or `NotServed` if there is a reason not to give it.
pub(super) fn unless_unserved(answer: Message, why: Option<Unserved>) -> Message {
    let read = matches!(answer, Message::ReadReply { .. });
    match (why, answer.request()) {
        (Some(why), Some(request)) => Message::NotServed { request, read, why },
        (Some(_) | None, _) => answer,
    }
}

pub(super) const fn as_ignored(why: Unserved) -> Ignored {
    match why {
        Unserved::NotReady => Ignored::NotReady,
        Unserved::Moved => Ignored::Moved,
    }
}
