//! The claimant: the single member that orders membership changes, as in Riak.
//!
//! The claimant is the longest-standing member in the [`Plan`], whether or not it is up. While it is down, changes wait, so
//! that two members never decide at once. The next member takes over only if an operator declares the claimant dead, to be
//! replaced or removed. That member then also ends the change that it has begun, even if the former claimant returns. Otherwise
//! one could abort the change while the other completes it, and both the new and the previous owner would drop their copies.
//!
//! Changes take effect one at a time. The claimant goes through the operators' requests ([`Want`]) in node id order, and makes
//! one the plan's pending change. Once every new owner reports that it has received its ranges, the change takes effect and the
//! epoch advances. If the request is withdrawn first, the change is aborted.
//!
//! Replacing a dead node has the highest priority, followed by removing dead nodes. A change that is waiting for a dead node is
//! aborted in their favour, and restarted afterwards if it is still requested. This module has no state.

use super::Turn;
use super::membership::{Members, Membership, Want};
use super::note::Note;
use super::plan::{Change, Peer, Plan};
use crate::id::{Actor, NodeId};
use crate::ring::Ring;
use crate::ring::RingOptions;
use alloc::vec::Vec;

/// The claimant according to `members`; `None` if the cluster has no members.
#[must_use]
pub fn claimant(members: &Members) -> Option<NodeId> {
    let plan = members.plan()?;
    let dead = |node: NodeId| dead(members).any(|(dead, _)| dead == node);
    let mut living = plan.members().iter().filter(|member| !dead(**member));
    let author = plan.pending().and(plan.rank().by).map(|by| by.node);
    let incumbent = author.and_then(|author| living.clone().find(|member| **member == author));
    // If all are declared dead, the first of them decides once it comes back.
    incumbent.or_else(|| living.next()).or(plan.members().first()).copied()
}

/// What the claimant needs before the plan can advance.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Awaited {
    /// A request: no change is pending, and none is feasible.
    Request,
    /// Nothing: it begins, aborts or completes a change as soon as it has no [`unconfirmed`] member.
    Nothing,
    /// The reports of these new owners that they have received their ranges.
    Receivers(Vec<NodeId>),
}

enum Decision {
    LowerN,
    Begin(Change),
    Abort,
    Switch,
}

/// What a claimant that knows `members` awaits. `n` is the configured N.
#[must_use]
pub fn awaited(members: &Members, n: u32) -> Awaited {
    let Some(plan) = members.plan() else { return Awaited::Request };
    match (decision(members, plan, n), plan.pending()) {
        (Some(_), _) => Awaited::Nothing,
        (None, Some(_)) => Awaited::Receivers(members.incomplete_receivers()),
        (None, None) => Awaited::Request,
    }
}

/// A member of `plan` that must gossip with the claimant before that decides anything.
///
/// After a restart, the claimant may have lost or missed plans, even its own. So every member that it believes up must first report
/// that it has no newer plan, and at least one node must do so. `membership` is the claimant's. To look ahead, name the nodes whose
/// reports are `expected`.
#[must_use]
pub fn unconfirmed(
    claimant: NodeId,
    membership: &Membership,
    plan: &Plan,
    expected: &[NodeId],
    believes_up: &dyn Fn(NodeId) -> bool,
) -> Option<NodeId> {
    if membership.boot() == 0 {
        return None;
    }
    let heard = membership.heard();
    let mut others = plan.members().iter().copied().filter(|member| *member != claimant);
    if heard.is_empty() && expected.is_empty() {
        return others.next();
    }
    others.find(|member| !heard.contains(member) && !expected.contains(member) && believes_up(*member))
}

/// The next plan, if this node is the claimant and has something to decide. `n` is the configured N, and `joiners` may place
/// the tokens of a new node.
pub(super) fn decide(
    turn: &Turn<'_>,
    membership: &Membership,
    members: &Members,
    n: u32,
    joiners: Option<&RingOptions>,
) -> Option<Plan> {
    let plan = membership.plan();
    if claimant(members) != Some(turn.me)
        || unconfirmed(turn.me, membership, plan, &[], &|member| turn.up(member)).is_some()
    {
        return None;
    }
    let by = Actor { node: turn.me, boot: membership.boot() };
    Some(match decision(members, plan, n)? {
        Decision::LowerN => plan.lower(by, n),
        Decision::Begin(change) => plan.begin(by, change).with_options(joiners),
        Decision::Abort => plan.abort(by),
        Decision::Switch => plan.switch(by, |node| last_boot(membership, members, node)),
    })
}

fn decision(members: &Members, plan: &Plan, n: u32) -> Option<Decision> {
    if n < plan.replicas() && plan.pending().is_none() {
        return Some(Decision::LowerN);
    }
    let Some(change) = plan.pending() else {
        return next(members, plan, n).map(Decision::Begin);
    };
    if !still_wished(members, plan, change, n) {
        return Some(Decision::Abort);
    }
    let incomplete = members.incomplete_receivers();
    if incomplete.is_empty() {
        return Some(Decision::Switch);
    }
    let needs = |dead: NodeId| {
        let moves = plan.moves().iter().filter(|moved| incomplete.contains(&moved.to));
        change.concerns(dead) || moves.into_iter().any(|moved| moved.from == Some(dead) || moved.to == dead)
    };
    let comes_first = |dead: &NodeId| match change {
        Change::Replace { .. } => false,
        // The change does not wait for the members that it removes.
        Change::Remove(removed) => !removed.contains(dead) || is_replaced(members, *dead),
        Change::Join(_) | Change::Leave(_) | Change::Replicas(_) => true,
    };
    // An infeasible request must not preempt the change, which would otherwise be aborted and restarted forever.
    let granted = |by: NodeId| wanted(members, by).is_some_and(|change| is_feasible(plan, &change));
    let mut first = dead(members).filter(|(dead, by)| comes_first(dead) && needs(*dead) && granted(*by));
    first.next().map(|_| Decision::Abort)
}

/// The members declared dead, to be replaced or removed, each with the node whose entry holds that request.
fn dead(members: &Members) -> impl Iterator<Item = (NodeId, NodeId)> {
    members.wishes().filter_map(|(node, want)| match want {
        Want::Replace { dead } => Some((dead, node)),
        Want::Remove => Some((node, node)),
        Want::Join | Want::Leave => None,
    })
}

fn is_replaced(members: &Members, dead: NodeId) -> bool {
    members.wishes().any(|(_, want)| want == Want::Replace { dead })
}

/// The latest known boot number of `node`.
pub(super) fn last_boot(membership: &Membership, members: &Members, node: NodeId) -> u32 {
    members.get(node).map_or(0, |member| member.stamp.boot).max(membership.pulse(node).boot)
}

/// The next change: the first feasible request, or else an increase of N.
fn next(members: &Members, plan: &Plan, n: u32) -> Option<Change> {
    // Replacing a dead node comes first, then removing dead ones: other changes may have to wait for them.
    let turn = |want: Want| match want {
        Want::Replace { .. } => 0,
        Want::Remove => 1,
        Want::Join | Want::Leave => 2,
    };
    let nodes = (0..3).flat_map(|at| members.wishes().filter(move |(_, want)| turn(*want) == at));
    let wished = nodes
        .into_iter()
        .find_map(|(node, _)| wanted(members, node).filter(|change| is_feasible(plan, change)));
    wished.or_else(|| (n > plan.replicas()).then_some(Change::Replicas(n)))
}

/// Whether the change is feasible with the current members. An infeasible request waits until they change.
fn is_feasible(plan: &Plan, change: &Change) -> bool {
    let ring = plan.ring();
    match change {
        Change::Join(_) => ring.members().len() < ring.placement().most_members() as usize,
        Change::Leave(gone) => plan.members().len() > 1 && leaves_owners(ring, &[*gone], None),
        Change::Remove(dead) => plan.members().len() > dead.len() && leaves_owners(ring, dead, None),
        Change::Replace { dead, new } => leaves_owners(ring, &[*dead], Some(new.zone)),
        Change::Replicas(_) => true,
    }
}

/// Whether a member remains in a datacenter with replicas, after `gone` have left and a node in zone `new` has joined.
fn leaves_owners(ring: &Ring, gone: &[NodeId], new: Option<u32>) -> bool {
    let stay = ring.members().iter().filter(|node| !gone.contains(node)).map(|node| ring.centre(*node));
    stay.chain(new.map(|zone| ring.centre_of_zone(zone))).any(|centre| ring.has_copies(centre))
}

/// Whether `node` has an outstanding membership request that is feasible with the current members.
#[must_use]
pub fn grantable(members: &Members, node: NodeId) -> bool {
    let is_feasible = |change: &Change| members.plan().is_none_or(|plan| is_feasible(plan, change));
    wanted(members, node).as_ref().is_some_and(is_feasible)
}

/// The change requested for a node.
fn wanted(members: &Members, node: NodeId) -> Option<Change> {
    let member = members.get(node)?;
    let peer = || Peer { node, name: member.name.clone(), zone: member.zone };
    Some(match members.wish(node)? {
        Want::Join => Change::Join(peer()),
        Want::Leave => Change::Leave(node),
        Want::Replace { dead } => Change::Replace { dead, new: peer() },
        Want::Remove => Change::Remove(removed(members)),
    })
}

/// The dead members that are to be removed, ordered by id.
fn removed(members: &Members) -> Vec<NodeId> {
    members.wishes().filter(|(_, want)| *want == Want::Remove).map(|(node, _)| node).collect()
}

fn still_wished(members: &Members, plan: &Plan, change: &Change, n: u32) -> bool {
    match change {
        Change::Join(Peer { node, .. })
        | Change::Replace { new: Peer { node, .. }, .. }
        | Change::Leave(node) => wanted(members, *node).as_ref() == Some(change),
        Change::Remove(dead) => *dead == removed(members),
        Change::Replicas(wanted) => *wanted == n && n > plan.replicas(),
    }
}

/// Emits notes for the differences between two successive plans.
pub(super) fn note_changes(turn: &mut Turn<'_>, before: &Plan, plan: &Plan) {
    let mut news = plan.log()[before.log().len().min(plan.log().len())..].iter().peekable();
    if news.peek().is_none()
        && let Some(change) = before.pending()
        && plan.pending() != Some(change)
    {
        turn.out.note(Note::ChangeAborted { change: change.clone() });
    }
    for (epoch, change) in (before.epoch() + 1..).zip(news) {
        turn.out.note(Note::Switched { epoch, change: change.clone() });
    }
    if let Some(change) = plan.pending().filter(|_| before.pending() != plan.pending()) {
        let (change, epoch) = (change.clone(), plan.epoch() + 1);
        let begun_here = plan.rank().by.is_some_and(|by| by.node == turn.me);
        turn.out.note(if begun_here {
            Note::ChangeBegun { epoch, change, moves: plan.moves().to_vec() }
        } else {
            Note::ChangeHeard { epoch, change }
        });
    }
}
