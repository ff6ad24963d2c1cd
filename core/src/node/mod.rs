//! [`Node`], the state machine of one server, and its mechanisms.
//!
//! The node only routes inputs. Each mechanism has its own module, owns its state and never references another mechanism: data
//! passes between them as arguments and return values.

mod accessors;
pub mod anti_entropy;
pub mod batch;
pub mod claimant;
pub mod cluster;
pub mod coordinator;
mod declines;
pub mod disk;
pub mod failure_detector;
pub mod forwarded;
pub mod gossip;
pub mod hinted_handoff;
pub mod hints;
pub mod input;
pub mod membership;
pub mod message;
mod need;
pub mod note;
pub mod outbox;
pub mod pending;
pub mod plan;
mod probes;
pub mod quorums;
mod read_repair;
mod rebalancing;
mod replica;
mod requests;
mod reserve;
pub mod sloppy_quorum;
pub mod speculation;
pub mod store;
pub mod tombstones;
pub mod transfer;
mod upkeep;

use crate::config::Config;
use crate::id::{Actor, NodeId};
use crate::mutant::Mutant;
use crate::random::Random;
use crate::ring::RingOptions;
use crate::time::{Now, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;
use anti_entropy::{AntiEntropy, Ownership};
use coordinator::Coordinator;
use declines::Declines;
use disk::Disk;
use failure_detector::FailureDetector;
use gossip::{Exchange, Gossip, View};
use hinted_handoff::HintedHandoff;
use hints::Hints;
pub(crate) use input::Turn;
pub use input::{Admin, Input, Start, Wake};
use membership::{Founders, Membership};
use message::{Envelope, Kind, Message};
use note::Ignored;
use outbox::{Out, Outbox};
use probes::Probes;
use quorums::Quorums;
use requests::Arrival;
use speculation::RoundTrips;
use tombstones::Collection;
use transfer::{Roles, Transfers};

/// One running node, from its start until it stops or crashes.
///
/// Create it with [`Cluster::start`](crate::Cluster::start), and drive it with [`Node::handle`] and [`Node::next_wake`]. The
/// [crate documentation](crate) shows the whole loop.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    actor: Actor,
    minted: u64,
    config: Config,
    random: Random,
    disk: Disk,
    membership: Membership,
    gossip: Gossip,
    detector: FailureDetector,
    coordinator: Coordinator,
    probes: Probes,
    declines: Declines,
    handoff: HintedHandoff,
    anti_entropy: AntiEntropy,
    collection: Collection,
    transfers: Transfers,
    /// The configured N, R and W. A larger N takes effect only once the plan has it.
    wanted: Quorums,
    /// See [`Node::place_joiners`].
    joiners: Option<Arc<RingOptions>>,
}

impl Node {
    /// Starts a node from its disk, without validating the settings or the boot number. Prefer
    /// [`Cluster::start`](crate::Cluster::start), which does.
    ///
    /// ```
    /// use ringside_core::{Ask, Config, Input, Key, Node, NodeId, Now, Outbox, Request, RequestId, Ring, Value};
    /// use ringside_core::{Disk, Founders, Start, node::outbox::Out, ring::Placement, Outcome};
    /// use std::sync::Arc;
    ///
    /// let ring = Arc::new(Ring::new(Placement::Random, 8, 0, &[(NodeId(0), "A")]));
    /// let founders = Founders::named(ring, &[(NodeId(0), "A")]);
    /// let config = Config { n: 1, r: 1, w: 1, ..Config::bare() };
    /// let mut node = Node::new(Start::default(), config, founders, Disk::default());
    /// let mut out = Outbox::new();
    /// let ask = Ask::Put { value: Value::new("milk"), context: None };
    /// node.handle(Now::default(), Input::Asked(Request { id: RequestId(1), key: Key::new("cart"), ask }), &mut out);
    /// let stored = out.items().iter().any(|item| matches!(item,
    ///     Out::Reply(RequestId(1), answer) if matches!(answer.outcome, Outcome::Stored(_))));
    /// assert!(stored, "with W = 1 the response is immediate");
    /// ```
    #[must_use]
    pub fn new(start: Start, mut config: Config, founders: Founders, mut disk: Disk) -> Self {
        let same = config.health.is(Mutant::StartsAsTheSameActor);
        let actor = Actor { node: start.id, boot: if same { 0 } else { start.boot } };
        if config.health.is(Mutant::ForgetsHints) {
            disk.hints = Hints::default();
        }
        let mut random = Random::new(start.seed);
        let membership = Membership::new(start.id, start.boot, founders, &mut disk.members);
        membership.ring().apply_stored_routing(&mut config);
        let gossip = Gossip::new(start.at, &config, &mut random);
        let others = disk.members.ids().filter(|member| *member != start.id);
        let detector =
            FailureDetector::new(start.at, &config, gossip::expected_gap(&config, &disk.members), others);
        let handoff = HintedHandoff::new();
        let (coordinator, transfers, wanted) =
            (Coordinator::new(), Transfers::default(), Quorums::of(&config));
        disk.keys.take_changed();
        let ownership = Ownership { me: start.id, ring: membership.ring(), n: config.n };
        let anti_entropy = AntiEntropy::new(start.at, &config, ownership, &disk.keys, &mut random);
        let collection = Collection::new(start.at, &config, ownership, &disk.keys);
        let mut node = Self {
            actor,
            minted: 0,
            config,
            random,
            disk,
            membership,
            gossip,
            detector,
            coordinator,
            probes: Probes::default(),
            declines: Declines::default(),
            handoff,
            anti_entropy,
            collection,
            transfers,
            wanted,
            joiners: None,
        };
        node.resume_transfers(start.at);
        node
    }

    /// Handles one input.
    ///
    /// Messages, client responses and notes are appended to `out`, in order. Afterwards, persist [`Node::disk`] before
    /// delivering them, and call [`Node::next_wake`] again.
    pub fn handle(&mut self, now: Now, input: Input, out: &mut Outbox) {
        self.detector.settle(now.mono, out);
        let gossip_due = self.gossip.next_wake().map(|(due, _)| due);
        let mut gossiper = None;
        if let Input::Delivered(Envelope { from, message, .. }) = &input {
            self.detector.on_message(now.mono, *from, out);
            gossiper = matches!(message, Message::Gossip(_)).then_some(*from);
        }
        let before = out.items().len();
        // An admin action on all nodes is a single trace event, which could not attribute a collected key to a node. So skip
        // collection then.
        let alone = !matches!(input, Input::Configured(_) | Input::Repair);
        out.set_epoch(self.membership.plan().epoch());
        match input {
            Input::Delivered(envelope) => self.on_delivered(now, envelope, out),
            Input::Asked(request) => self.on_request(now, request, Arrival::FromClient, out),
            Input::Woke => self.on_woke(now, out),
            Input::Configured(config) => self.on_configured(now, config, out),
            Input::Repair => {
                self.anti_entropy(now, out, |anti_entropy, turn, local, _| {
                    anti_entropy.on_repair(turn, local);
                });
            }
            Input::Admin(admin) => self.on_admin(now, admin, out),
        }
        let Self { actor, config, disk, membership, detector, handoff, .. } = self;
        let turn = &mut Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        handoff.settle(turn, disk, *actor);
        self.settle_members(now, out);
        if !self.declines.is_empty() {
            self.follow_declines(now, gossiper, out);
        }
        if alone && self.collection.is_due(now.mono) {
            self.collect(now, out, Collection::settle);
            self.propagate_store_changes(now, out);
        }
        self.detector.catch_up(now.mono, gossip_due);
        for item in &out.items()[before..] {
            if let Out::Send(Envelope { to, message, .. }) = item
                && matches!(message, Message::Write { .. } | Message::Read { .. } | Message::Forward { .. })
            {
                self.detector.on_sent(now.mono, &self.config, *to);
            }
        }
    }

    /// Tells the node how long its network takes, so that even its first gets make a [speculative retry](speculation) in time.
    /// Without this call, it assumes half the timeout until it has timed about 200 reads. The times are not stored on disk.
    pub const fn expect_round_trips(&mut self, round_trips: RoundTrips) {
        self.coordinator.expect_round_trips(round_trips);
    }

    /// Names the members that have been out of reach for longer than the hint window, for a node that
    /// [detects no failures](Config::detects_failures) itself. Under [`HintWindow::Outage`](hints::HintWindow::Outage), they get no
    /// new hints. Their stored ones are replayed once a later call omits them, so call [`Node::next_wake`] again.
    pub fn assume_long_outages(&mut self, members: Vec<NodeId>) {
        self.detector.long_outages = members;
    }

    /// When the node next needs [`Input::Woke`], on the monotonic clock, and why; `None` if no timer is set. Any input can
    /// change this.
    #[must_use]
    pub fn next_wake(&self) -> Option<(Time, Wake)> {
        let handoff = self.handoff.next_wake(&self.disk, &self.config, &self.detector.long_outages);
        // Without gossip no range moves: see `settle_members`.
        let transfers = self.transfers.next_wake().filter(|_| self.config.gossip.is_some());
        let mut next = self.coordinator.next_wake();
        // This runs on every event, and an iterator chain takes twice as long.
        let mut consider = |wake: Option<(Time, Wake)>| {
            if next.is_none_or(|next| wake.is_some_and(|wake| wake < next)) {
                next = wake;
            }
        };
        consider(self.probes.next_wake());
        consider(self.detector.next_wake());
        consider(handoff);
        consider(transfers);
        consider(self.gossip.next_wake());
        consider(self.anti_entropy.next_wake());
        consider(self.collection.next_wake());
        next
    }

    fn on_woke(&mut self, now: Now, out: &mut Outbox) {
        let Self { actor, config, random, disk, membership, gossip, detector, coordinator, probes, .. } =
            self;
        let ring = Arc::clone(membership.ring());
        let pings = detector.take_pings(now.mono);
        let mut turn = Turn { me: actor.node, now, config, ring: &ring, detector, out };
        coordinator.on_woke(&mut turn, disk);
        let unanswered = probes.on_woke(&mut turn);
        let mut view = View { membership, members: &mut disk.members };
        for to in pings {
            gossip.ask(&mut turn, &view, to);
        }
        gossip.on_woke(&mut turn, &mut view, random);
        if let Some(request) = unanswered {
            self.on_request(now, request, Arrival::Unanswered, out);
        }
        self.anti_entropy(now, out, |anti_entropy, turn, local, random| {
            anti_entropy.on_woke(turn, local, random);
        });
    }

    fn on_configured(&mut self, now: Now, config: Config, out: &mut Outbox) {
        let config = config.with_routing_of(&self.config);
        let wanted = core::mem::replace(&mut self.wanted, Quorums::of(&config));
        let before = core::mem::replace(&mut self.config, config);
        self.disk.quorums = Some(Quorums::of(&before).until(wanted, self.wanted));
        self.apply_quorums();
        self.follow_configured_n(now, out);
        if self.config.gossip != before.gossip {
            self.gossip.configure(now.mono, &self.config, &mut self.random);
        }
        let me = self.actor.node;
        let others = self.disk.members.ids().filter(|member| *member != me);
        let expected_gap = gossip::expected_gap(&self.config, &self.disk.members);
        self.detector.configure(now.mono, &self.config, expected_gap, others);
        let Self { config, random, disk, membership, anti_entropy, .. } = self;
        let place = Ownership { me, ring: membership.ring(), n: config.n };
        anti_entropy.configure(now.mono, Some(&before), config, place, &disk.keys, random);
        if self.config.tombstones != before.tombstones {
            self.collection.configure(now.mono, &self.config, place, &self.disk.keys);
        }
        self.reconfigure_transfers(now, &before, out);
    }

    /// Handles a gossip message: passes new heartbeats to the failure detector, and applies a newer plan.
    fn on_gossip(&mut self, now: Now, from: NodeId, exchange: Exchange, out: &mut Outbox) {
        let Self { actor, config, disk, membership, gossip, detector, .. } = self;
        let ring = Arc::clone(membership.ring());
        let mut turn = Turn { me: actor.node, now, config, ring: &ring, detector, out };
        let mut view = View { membership, members: &mut disk.members };
        let learnt = gossip.on_message(&mut turn, &mut view, from, exchange);
        if !learnt.members.is_empty() {
            let others = disk.members.ids().filter(|member| *member != actor.node);
            detector.on_members(now.mono, config, gossip::expected_gap(config, &disk.members), others);
        }
        for member in learnt.members.into_iter().filter(|member| *member != actor.node) {
            detector.watch(now.mono, config, member);
        }
        detector.on_heartbeats(now.mono, config, &learnt.advanced, out);
        if let Some(before) = learnt.plan {
            self.apply_plan(now, &before, out);
        }
    }

    /// Handles a message that involves several mechanisms; returns any other one unhandled.
    fn on_other(&mut self, now: Now, from: NodeId, message: Message, out: &mut Outbox) -> Option<Message> {
        match message {
            Message::Forward { request } => self.on_request(now, request, Arrival::ForwardedBy(from), out),
            Message::Gossip(exchange) => self.on_gossip(now, from, exchange, out),
            Message::Merkle { exchange, comparison } => {
                self.anti_entropy(now, out, |anti_entropy, turn, local, _| {
                    anti_entropy.on_message(turn, local, from, exchange, comparison);
                });
            }
            Message::Collect { tombstone } => self.collect(now, out, |collection, turn, state| {
                collection.on_collect(turn, state, from, tombstone);
            }),
            Message::CollectAck { tombstone, confirmed } => {
                self.collect(now, out, |collection, turn, state| {
                    collection.on_ack(turn, state, from, &tombstone, confirmed);
                });
            }
            Message::Transfer(transfer) => self.on_transfer(now, from, transfer, out),
            other @ (Message::Write { .. }
            | Message::WriteAck { .. }
            | Message::Read { .. }
            | Message::ReadReply { .. }
            | Message::Repair { .. }
            | Message::RepairAck { .. }
            | Message::Hint { .. }
            | Message::HintAck { .. }
            | Message::NotServed { .. }
            | Message::TransferAck { .. }) => return Some(other),
        }
        None
    }

    fn on_delivered(&mut self, now: Now, envelope: Envelope, out: &mut Outbox) {
        let Envelope { from, epoch, message, .. } = envelope;
        if epoch > self.membership.plan().epoch() && message.kind() != Kind::Gossip {
            self.request_plan(now, from, epoch, out);
        }
        let Some(message) = self.on_response(now, (from, epoch), message, out) else { return };
        let Some(message) = self.on_other(now, from, message, out) else { return };
        let Self { actor, minted, config, disk, membership, detector, handoff, transfers, .. } = self;
        let me = (*actor, *minted);
        let mut turn = Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        // Nothing below changes the member map.
        let members = disk.members.clone();
        let roles = Roles { plan: membership.plan(), members: &members };
        match message {
            Message::Write { request, key, versions, hint_for } => {
                let write = (request, &key, &versions);
                if !replica::on_versions(&mut turn, disk, me, write, hint_for) {
                    return turn.ignore(Kind::Write, from, request, Ignored::ClaimsFutureWrites);
                }
                let owner = hint_for.is_none_or(|owner| owner == actor.node);
                let why = if owner { rebalancing::unserved(&turn, roles, &key, epoch, false) } else { None };
                if owner && roles.may_count_as_owner(epoch) {
                    Transfers::on_handed_over(&turn, disk, roles.plan, [&key].into_iter());
                }
                turn.out.send(
                    actor.node,
                    from,
                    rebalancing::unless_unserved(Message::WriteAck { request }, why),
                );
            }
            Message::Repair { request, key, versions } => {
                if !replica::on_versions(&mut turn, disk, me, (request, &key, &versions), None) {
                    return turn.ignore(Kind::Repair, from, request, Ignored::ClaimsFutureWrites);
                }
                turn.out.send(actor.node, from, Message::RepairAck { request });
            }
            Message::Read { request, key } => {
                let versions = disk.held(turn.rules(), &key);
                let why = rebalancing::unserved(&turn, roles, &key, epoch, true);
                let reply = rebalancing::unless_unserved(Message::ReadReply { request, versions }, why);
                turn.out.send(actor.node, from, reply);
            }
            Message::Hint { batch, hints } => {
                let given = hinted_handoff::on_hint(&mut turn, disk, me, from, (batch, hints));
                Transfers::on_handed_over(&turn, disk, roles.plan, given.iter());
            }
            Message::HintAck { batch, refused } => {
                handoff.on_hint_ack(&mut turn, disk, from, batch, &refused);
            }
            Message::TransferAck { batch } => transfers.on_ack(&mut turn, disk, from, batch),
            Message::Forward { .. }
            | Message::WriteAck { .. }
            | Message::ReadReply { .. }
            | Message::RepairAck { .. }
            | Message::NotServed { .. }
            | Message::Gossip(_)
            | Message::Merkle { .. }
            | Message::Collect { .. }
            | Message::CollectAck { .. }
            | Message::Transfer(_) => {
                unreachable!("taken above")
            }
        }
    }
}

#[cfg(test)]
mod tests;
