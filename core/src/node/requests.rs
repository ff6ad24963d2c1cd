//! The node's routing for client requests: it coordinates one, or passes it on, once.

use super::coordinator::refuse;
use super::message::Kind;
use super::need::Need;
use super::note::Ignored;
use super::outbox::{Outbox, Refusal, Request};
use super::probes::{Candidates, forward};
use super::sloppy_quorum::Slots;
use super::{Node, Turn};
use crate::id::{Key, NodeId};
use crate::mutant::Mutant;
use crate::time::Now;
use alloc::vec::Vec;

/// How a request has come to be handled here.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrival {
    FromClient,
    ForwardedBy(NodeId),
    /// It came from a client, and no replica has replied to its [probes](super::probes).
    Unanswered,
}

impl Node {
    /// Coordinates the request if this node has one of its slots, or needs none. Otherwise passes it to a node that has one, and
    /// never to another datacenter at a local consistency level.
    pub(super) fn on_request(&mut self, now: Now, request: Request, arrival: Arrival, out: &mut Outbox) {
        let Self { actor, minted, config, disk, membership, detector, coordinator, probes, .. } = self;
        let me = actor.node;
        let ring = membership.ring();
        let mut turn = Turn { me, now, config, ring, detector, out };
        let mut slots = Slots::new(&turn, &request.key, &request.ask);
        if request.ask.is_write() && turn.config.gossip.is_some() {
            let moving = membership.plan().moving(&request.key);
            slots.add_extra(&turn, moving.iter().map(|moved| moved.to));
        }
        let level = request.ask.level_in(config);
        // A node that is not on the ring still belongs to a datacenter.
        let home = disk.members.get(me).and_then(|own| ring.centre_of_zone(own.zone));
        let need = Need::new(&turn, level, home, &slots);
        let is_in_reach = |node| !level.is_local() || ring.centre(node) == home;
        let nearest = |slots: &Slots| {
            slots.first(|owner| ring.centre(owner) == home).or_else(|| slots.first(is_in_reach))
        };
        let responsive = nearest(&slots);
        // An avoided replica still counts as up. It gets a write that no fallback takes in its place, and is asked rather than
        // refusing a request.
        if request.ask.is_write() && ring.coordinator_holds_hints() && !turn.asks_fallbacks() {
            slots = slots.with_avoided(&turn);
        } else if need.refusal(ring, &slots).is_some() {
            let with_avoided = slots.with_avoided(&turn);
            if need.refusal(ring, &with_avoided).is_none() {
                slots = with_avoided;
            }
        }
        let needs_no_slot =
            if request.ask.is_write() { turn.writes_need_no_copy() } else { ring.any_node_coordinates() };
        if ring.any_node_coordinates() && !needs_no_slot && arrival != Arrival::FromClient {
            // This node was chosen since no replica replied, whatever it believes of them.
            slots.stand_in(&turn);
        }
        let via = if let Arrival::ForwardedBy(from) = arrival { Some(from) } else { None };
        if needs_no_slot || slots.may_coordinate(me) {
            if let Some(from) = via
                && !coordinator.coordinates(request.id)
                && !disk.forwarded.accept(&request, config)
                && !config.health.is(Mutant::TakesForwardsAgain)
            {
                return turn.ignore(Kind::Forward, from, request.id, Ignored::TakenBefore);
            }
            return coordinator.on_request(turn, disk, (*actor, minted), request, (slots, need), via);
        }
        match (arrival, responsive.or_else(|| nearest(&slots))) {
            (Arrival::ForwardedBy(from), _) => {
                turn.ignore(Kind::Forward, from, request.id, Ignored::ForwardedTwice);
            }
            (Arrival::FromClient, Some(_)) if ring.any_node_coordinates() => {
                let candidates = candidates(&turn, &request.key, slots, is_in_reach);
                probes.begin(&mut turn, request, candidates, need.total());
            }
            (Arrival::FromClient, Some(to)) => forward(&mut turn, request, to),
            (Arrival::FromClient, None) | (Arrival::Unanswered, _) => {
                let none = Refusal::TooFewNodes { have: 0, need: need.total() };
                refuse(&mut turn, request.id, need.refusal(ring, &slots).unwrap_or(none));
            }
        }
    }
}

/// The nodes to probe. A fallback holds at most a hint, so it comes first only if every replica is suspected or avoided.
fn candidates(turn: &Turn<'_>, key: &Key, slots: Slots, is_in_reach: impl Fn(NodeId) -> bool) -> Candidates {
    let mut first: Vec<NodeId> = slots.coordinators().filter(|node| is_in_reach(*node)).collect();
    if first.iter().any(|node| slots.owns(*node)) {
        first.retain(|node| slots.owns(*node));
    }
    let mut fallbacks = slots.all_fallbacks(turn, key);
    fallbacks.retain(|node| is_in_reach(*node) && !first.contains(node));
    Candidates { first, fallbacks }
}
