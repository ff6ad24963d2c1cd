//! The node's routing for client requests: it coordinates one, or passes it on, once, and takes the responses.
//!
//! A second forward could give a write two dots. So after a decline, only probes, reads and writes that already have their dot are sent
//! again. No node sends a message to itself.

use super::coordinator::refuse;
use super::message::{Kind, Message, Unserved};
use super::need::Need;
use super::note::Ignored;
use super::outbox::{Outbox, Refusal, Request};
use super::probes::{Candidates, forward};
use super::rebalancing::as_ignored;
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
    /// It came from a client, and a replica has [declined](super::declines) its probe. It is still waiting.
    Declined,
}

impl Node {
    /// Coordinates the request if this node has one of its slots, or needs none. Otherwise passes it to a node that has one, and
    /// never to another datacenter at a local consistency level.
    pub(super) fn on_request(&mut self, now: Now, request: Request, arrival: Arrival, out: &mut Outbox) {
        let Self { actor, minted, config, disk, membership, detector, coordinator, probes, .. } = self;
        let me = actor.node;
        let ring = membership.ring();
        let mut turn = Turn { me, now, config, ring, detector, out };
        // A node that is not on the ring still belongs to a datacenter.
        let home = disk.members.get(me).and_then(|own| ring.centre_of_zone(own.zone));
        let mut slots = Slots::new(&turn, &disk.hints, &request.key, &request.ask, home);
        if request.ask.is_write() && turn.config.gossip.is_some() {
            let moving = membership.plan().moving(&request.key);
            slots.add_extra(&turn, moving.iter().map(|moved| moved.to));
        }
        let level = request.ask.level_in(config);
        let need = Need::new(&turn, level, home, &slots);
        let is_in_reach = |node| !level.is_local() || ring.centre(node) == home;
        let nearest = |slots: &Slots| {
            slots.first(|owner| ring.centre(owner) == home).or_else(|| slots.first(is_in_reach))
        };
        let responsive = nearest(&slots);
        // An avoided replica still counts as up. It gets a write that no fallback takes in its place, and is asked rather than
        // refusing a request.
        if request.ask.is_write() && config.coordinator_holds_hints() && !turn.asks_fallbacks() {
            slots = slots.with_avoided(&turn);
        } else if need.refusal(ring, &slots).is_some() {
            let with_avoided = slots.with_avoided(&turn);
            if need.refusal(ring, &with_avoided).is_none() {
                slots = with_avoided;
            }
        }
        let needs_no_slot = if request.ask.is_write() {
            turn.config.writes_need_no_copy()
        } else {
            config.any_node_coordinates()
        };
        let was_chosen = matches!(arrival, Arrival::ForwardedBy(_) | Arrival::Unanswered);
        if config.any_node_coordinates() && !needs_no_slot && was_chosen {
            // This node was chosen since no replica replied, whatever it believes of them.
            slots.stand_in(&turn);
        }
        let via = if let Arrival::ForwardedBy(from) = arrival { Some(from) } else { None };
        if needs_no_slot || slots.may_coordinate(me) {
            if arrival == Arrival::Declined {
                return probes.coordinate_next(&turn, request.id);
            }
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
            (Arrival::FromClient, Some(_)) if config.any_node_coordinates() => {
                let candidates = candidates(&turn, &request.key, slots, is_in_reach);
                probes.begin(&mut turn, request, candidates, need.total());
            }
            (Arrival::Declined, _) => {
                let candidates = candidates(&turn, &request.key, slots, is_in_reach);
                probes.probe_again(&mut turn, request.id, candidates);
            }
            (Arrival::FromClient, Some(to)) => forward(&mut turn, request, to),
            (Arrival::FromClient, None) | (Arrival::Unanswered, _) => {
                let none = Refusal::TooFewNodes { have: 0, need: need.total() };
                refuse(&mut turn, request.id, need.refusal(ring, &slots).unwrap_or(none));
            }
        }
    }

    /// Handles a response to a request or a probe, from a node in some epoch. Returns any other message unhandled.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the caller routes all other messages")]
    pub(super) fn on_response(
        &mut self,
        now: Now,
        (from, epoch): (NodeId, u32),
        message: Message,
        out: &mut Outbox,
    ) -> Option<Message> {
        let Self { actor, minted, config, disk, membership, detector, coordinator, probes, declines, .. } =
            self;
        let plan = membership.plan();
        let mut turn = Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        match message {
            Message::WriteAck { request } => coordinator.on_write_ack(turn, disk, from, request),
            Message::ReadReply { request, versions } => {
                let has_moved = |write: &Request| epoch < plan.epoch() && !plan.owns(from, &write.key);
                if probes.request(request).is_some_and(has_moved) {
                    // It would decline a probe now, and could not coordinate the write.
                    turn.ignore(Kind::ReadReply, from, request, Ignored::Moved);
                    declines.add(request, from, epoch, Unserved::Moved);
                } else if !probes.on_reply(&mut turn, from, request) {
                    coordinator.on_read_reply(turn, disk, (*actor, *minted), from, request, versions);
                }
            }
            Message::RepairAck { request } => coordinator.on_repair_ack(turn, disk, from, request),
            Message::NotServed { request, read, why } => {
                let kind = if read { Kind::ReadReply } else { Kind::WriteAck };
                turn.ignore(kind, from, request, as_ignored(why));
                coordinator.on_declined(&mut turn, from, request);
                // The decline of a probe says nothing about the write that followed it.
                let awaits_reply = probes.request(request).is_some() || coordinator.is_get(request);
                if turn.config.any_node_coordinates() && read == awaits_reply {
                    declines.add(request, from, epoch, why);
                }
            }
            other => return Some(other),
        }
        None
    }

    /// Sends declined requests again, as far as this node now knows the ring of the nodes that declined them. `gossiper` is the
    /// sender of the gossip that it has just handled, if any.
    pub(super) fn follow_declines(&mut self, now: Now, gossiper: Option<NodeId>, out: &mut Outbox) {
        let Self { actor, minted, config, disk, membership, detector, coordinator, probes, declines, .. } =
            self;
        declines.retain(|request| probes.request(request).is_some() || coordinator.is_unanswered(request));
        let mut turn = Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        let mut unforwarded: Vec<Request> = Vec::new();
        for (request, declined) in declines.take_due(membership.plan().epoch(), gossiper) {
            match probes.request(request) {
                Some(write) => unforwarded.push(write.clone()),
                None => coordinator.ask_again(&mut turn, disk, (*actor, *minted), request, declined),
            }
        }
        unforwarded.dedup_by_key(|write| write.id);
        for write in unforwarded {
            self.on_request(now, write, Arrival::Declined, out);
        }
        self.propagate_store_changes(now, out);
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
