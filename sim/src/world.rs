//! The world: nodes, network, disks and clients, advanced one event at a time. The submodules handle the kinds of event:
//! actions, client requests, message delivery and node inputs.
//!
//! Events at the same time always run in this order: manually delivered messages, scenario steps in file order, workload
//! requests, messages in order of departure, node timers, and client timeouts.
//!
//! Each purpose has a random stream of its own. The only floats in the state are the constants of a workload's Zipf distribution.

mod acts;
mod client;
mod data;
mod delivery;
mod detail;
mod draft;
mod expiry;
mod faults;
mod host;
mod load;
mod lost_writes;
mod machines;
mod nodes;
mod one_message;
mod outages;
mod queue;
mod quiet;
mod repairs;
mod requests;
mod round_trips;
mod routing;
mod seeds;
mod snapshots;
mod stamps;
mod untimed;
mod work;

pub(crate) use detail::Detail;
pub use quiet::Standstill;
pub(crate) use snapshots::SnapshotCache;

use crate::history::causality::Causality;
use crate::history::links::Links;
use crate::history::trace::{Loss, Trace, What};
use crate::model::act::Act;
use crate::model::capacity::CapacityInForce;
use crate::model::references::MessageId;
use crate::model::scenario::{Scenario, ScenarioFile, When};
use crate::model::setup::Network;
use crate::support::rng::{Purpose, Rng};
use client::Clients;
use data::Filler;
use draft::Draft;
use host::{Host, Waiting};
use load::Load;
use lost_writes::LostWrites;
use outages::Outages;
use queue::{Due, Queue, Rank};
use repairs::FirstPass;
use ringside_core::hash::Fingerprint;
use ringside_core::{
    Config, Envelope, Founders, Input, Members, Message, Node, NodeId, Outbox, Plan, RequestId, Ring,
    RoundTrips, Span, Start, Time,
};
use routing::Targets;
use rpds::RedBlackTreeMapSync;
use stamps::ClientStamps;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hasher;
use std::sync::Arc;
pub(crate) use untimed::Rest;

/// The state of a simulated cluster, with its network and clients, at one moment.
#[derive(Clone, Debug)]
pub struct World {
    scenario: Arc<Scenario>,
    /// By operation name, the steps that wait for that operation to end, each with its delay after the end.
    followers: Arc<BTreeMap<String, Vec<(u32, Span)>>>,
    /// The untimed steps that are waiting, each with the effects of the previous step that must finish first.
    untimed: Vec<(u32, Rest)>,
    first_passes: Vec<FirstPass>,
    /// While data is preloaded: the messages to deliver directly, bypassing the network.
    direct: Option<Vec<Envelope>>,
    founders: Founders,
    now: Time,
    position: u64,
    config: Config,
    capacity: CapacityInForce,
    /// The machines, by node index. Each is shared with checkpoints and snapshots until it changes.
    hosts: Vec<Arc<Host>>,
    /// The network settings in force.
    network: Network,
    /// What nodes expect of that network, if they time their reads.
    round_trips: Option<RoundTrips>,
    links: Links,
    outages: Outages,
    held: Vec<Held>,
    queue: Queue,
    /// The latest time of a step, among those whose time is known by now.
    last_step: Time,
    wakes: BTreeSet<(Time, NodeId)>,
    clients: Clients,
    stamps: ClientStamps,
    causality: Causality,
    lost_writes: LostWrites,
    delays: Rng,
    losses: Rng,
    copies: Rng,
    /// Every message sent so far; `None` if the run has no replay action that may need them.
    sent: Option<RedBlackTreeMapSync<MessageId, Packet>>,
    /// The workloads that have begun.
    loads: Vec<Load>,
    /// How many of the workloads were started manually.
    manual_loads: u32,
    /// Caches the nodes that a workload may send requests to; `None` if an action or a new membership plan may have changed them.
    targets: Option<Arc<Targets>>,
    /// The buffer for a node's output. It is empty between events, and kept to reuse its allocation.
    outbox: Outbox,
    sequence: u64,
    requests: u64,
    messages: u32,
    digest: Fingerprint,
    detail: Detail,
    longest_delay: Span,
}

/// A message on its way.
#[derive(Clone, Debug)]
struct Packet {
    envelope: Envelope,
    /// When its node sent it. A duplicate or a replay is as old as its original.
    sent: Time,
}

/// A held message, and what will happen to it once it is released.
#[derive(Clone, Debug)]
struct Held {
    id: MessageId,
    packet: Packet,
    lost: Option<Loss>,
    is_copy: bool,
    /// Whether the message was held individually rather than by a rule. If so, only a release that matches the message sends it
    /// on.
    alone: bool,
}

impl World {
    /// The world as a scenario sets it up, before anything has happened.
    #[must_use]
    pub fn new(file: &ScenarioFile) -> Self {
        Self::open(file).0
    }

    /// As [`World::new`], with the trace that its run begins with.
    pub(crate) fn open(file: &ScenarioFile) -> (Self, Trace) {
        let (scenario, setup) = (Arc::clone(&file.scenario), file.setup());
        let founders = setup.founders_on(file.ring());
        let config = setup.config.clone();
        let start = |id| Start { id, boot: 0, seed: Rng::of_node(setup.seed, id, 0), at: Time::ZERO };
        let filler = Filler::of(file, founders.ring());
        let disks = Filler::disks(&filler, setup.names.len());
        let founder = |(id, disk)| Host::start(start(id), &config, &founders, disk);
        let joiners = setup.nodes().skip(setup.founding().count()).map(Host::new);
        let mut hosts: Vec<Arc<Host>> =
            setup.founding().zip(disks).map(founder).chain(joiners).map(Arc::new).collect();
        let mut wakes = BTreeSet::new();
        for (host, id) in hosts.iter_mut().zip(setup.nodes()) {
            Arc::make_mut(host).plan(&mut wakes, id, Time::ZERO);
        }
        let (delays, losses) = (Rng::new(setup.seed, Purpose::Delay), Rng::new(setup.seed, Purpose::Loss));
        let replays = scenario.steps.iter().any(|step| matches!(step.act, Act::Replay { .. }));
        let mut world = Self {
            followers: Arc::default(),
            untimed: Vec::new(),
            first_passes: Vec::new(),
            direct: None,
            founders,
            now: Time::ZERO,
            position: 0,
            config,
            capacity: CapacityInForce::new(setup.capacity),
            hosts,
            network: setup.network.clone(),
            round_trips: round_trips::expected(setup, &setup.network),
            links: Links::default(),
            outages: Outages::default(),
            held: Vec::new(),
            queue: Queue::default(),
            last_step: Time::ZERO,
            wakes,
            clients: Clients::default(),
            stamps: ClientStamps::default(),
            causality: Causality::default(),
            lost_writes: LostWrites::default(),
            delays,
            losses,
            copies: Rng::new(setup.seed, Purpose::Copy),
            sent: replays.then(RedBlackTreeMapSync::default),
            loads: Vec::new(),
            manual_loads: 0,
            targets: None,
            outbox: Outbox::new(),
            sequence: 0,
            requests: 0,
            messages: 0,
            digest: Fingerprint::default(),
            detail: Detail::Full,
            longest_delay: Span::ZERO,
            scenario,
        };
        let trace = world.preload(filler, file.data());
        (world.with_steps(), trace)
    }

    /// Schedules the scenario's steps.
    fn with_steps(mut self) -> Self {
        let mut followers: BTreeMap<String, Vec<(u32, Span)>> = BTreeMap::new();
        for (index, step) in (0..).zip(&self.scenario.steps) {
            match &step.when {
                When::At(at) => {
                    self.queue.insert(*at, Rank::Step, u64::from(index), Due::Step(index));
                    self.last_step = self.last_step.max(*at);
                }
                When::AfterPrevious(_) => {}
                When::After { op, plus } => followers.entry(op.clone()).or_default().push((index, *plus)),
            }
        }
        self.followers = Arc::new(followers);
        self.follow(0, Rest::Nothing);
        self.schedule_untimed();
        self
    }

    /// How many events have happened.
    #[must_use]
    pub const fn position(&self) -> u64 {
        self.position
    }

    /// The time of the last event.
    #[must_use]
    pub const fn now(&self) -> Time {
        self.now
    }

    /// The latest time of a step, among those whose time is known by now. A step that waits for an operation has no
    /// time until the operation has ended.
    #[must_use]
    pub(crate) const fn last_step(&self) -> Time {
        self.last_step
    }

    /// The approximate size of a clone of this world: the number of values that are copied individually.
    pub(crate) fn size(&self) -> u64 {
        let coordinating =
            |host: &Arc<Host>| host.node.as_ref().map_or(0, |node| node.coordinator().pending().count());
        let under_way = self.queue.len() + self.held.len() + self.wakes.len() + self.clients.waiting();
        let under_way =
            under_way + self.hosts.iter().map(|host| host.inbox.len() + host.work.len()).sum::<usize>();
        let size = under_way + self.hosts.len() + self.hosts.iter().map(coordinating).sum::<usize>();
        u64::try_from(size).unwrap_or(u64::MAX)
    }

    /// The approximate size of a clone made `events` events after the previous one. Clones share each node's membership state
    /// until it changes.
    pub(crate) fn size_after(&self, events: u64) -> u64 {
        let known = |host: &Arc<Host>| host.node.as_ref().map_or(0, |node| node.membership().heard_of());
        let all: usize = self.hosts.iter().map(known).sum();
        let each = all / self.hosts.len().max(1);
        let changed = u64::try_from(self.hosts.len()).unwrap_or(u64::MAX).min(events);
        self.size() + changed * u64::try_from(each).unwrap_or(u64::MAX)
    }

    /// How many keys and hints are on all disks together.
    pub(crate) fn stored(&self) -> u64 {
        self.hosts.iter().map(|host| (host.disk().keys.len() + host.disk().hints.len()) as u64).sum()
    }

    /// Whether no step is left, no client waits, and nothing is held.
    pub(crate) fn nothing_waits(&self) -> bool {
        self.held.is_empty() && !self.anybody_waits()
    }

    /// Whether messages are held, while no step is left and no client waits.
    pub(crate) fn only_held_wait(&self) -> bool {
        !self.held.is_empty() && !self.anybody_waits()
    }

    fn anybody_waits(&self) -> bool {
        self.clients.waiting() > 0 || self.queue.has_others() || !self.untimed.is_empty()
    }

    /// The messages in flight, and those in the queues of running nodes.
    pub(crate) fn in_flight(&self) -> impl Iterator<Item = &Message> + '_ {
        let travelling = self.queue.iter().filter_map(|due| match due {
            Due::Arrival(_, packet, _) => Some(&packet.envelope.message),
            Due::Waited(..) | Due::Turn(_) | Due::Step(_) | Due::Load(_) | Due::SecondPass(_) => None,
        });
        let busy = self.queue.iter().filter_map(|due| if let Due::Turn(id) = due { Some(id) } else { None });
        travelling.chain(busy.flat_map(|id| self.hosts[id.index()].work.iter()).filter_map(Waiting::message))
    }

    /// The settings in force.
    pub(crate) const fn config(&self) -> &Config {
        &self.config
    }

    /// Keeps every message from now on, so that it can be sent again. Call this before the first one is sent.
    pub(crate) fn remember_messages(&mut self) {
        self.sent.get_or_insert_default();
    }

    /// Whether every message that was sent can be sent again.
    pub(crate) const fn remembers_messages(&self) -> bool {
        self.sent.is_some()
    }

    /// The nodes that are up and not paused.
    pub(crate) fn up(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.scenario.setup.nodes().filter_map(|id| self.node(id).map(|node| (id, node)))
    }

    /// A node, if it is up and not paused.
    pub(crate) fn node(&self, id: NodeId) -> Option<&Node> {
        let host = &self.hosts[id.index()];
        host.node.as_ref().filter(|_| !host.paused)
    }

    /// Whether the link from `from` to `to` is cut, so that no message passes in that direction.
    pub(crate) fn cut(&self, from: NodeId, to: NodeId) -> bool {
        self.links.cut(from, to)
    }

    /// The newest membership plan that any node follows; the initial plan if no disk has one.
    pub(crate) fn plan(&self) -> &Arc<Plan> {
        self.newest_members().plan().expect("founders have a plan")
    }

    /// A member map that has the newest [plan](Self::plan).
    fn newest_members(&self) -> &Members {
        let disks = self.hosts.iter().map(|host| &host.disk().members);
        let all = std::iter::once(self.founders.members()).chain(disks);
        // Where N changes at once, plans of one rank differ in it, since a node that is down has the N from before.
        let recency = |plan: &Arc<Plan>| (plan.rank(), plan.replicas() == self.config.n);
        all.max_by_key(|members| members.plan().map(recency)).expect("there are founders")
    }

    /// The ring that all nodes began with.
    #[must_use]
    pub(crate) fn ring(&self) -> &Arc<Ring> {
        self.founders.ring()
    }

    /// The digest of everything that has happened, the same on every machine.
    #[must_use]
    pub(crate) fn digest(&self) -> u64 {
        self.digest.finish()
    }

    /// When the next event happens; `None` if nothing is left to happen.
    #[must_use]
    pub fn next_at(&self) -> Option<Time> {
        self.next().map(|(at, _)| at)
    }

    /// Runs exactly one event and records it in `log`. Returns false if no event is left.
    pub fn step(&mut self, log: Option<&mut Trace>) -> bool {
        self.step_by(Time::from_micros(u64::MAX), log)
    }

    /// As [`World::step`], but only if the event happens no later than `latest`.
    pub(crate) fn step_by(&mut self, latest: Time, log: Option<&mut Trace>) -> bool {
        let Some((at, next)) = self.next().filter(|(at, _)| *at <= latest) else { return false };
        self.now = at;
        match next {
            Next::Queued => match self.queue.pop().expect("the next event is in the queue") {
                Due::Step(index) => {
                    let act = self.scenario.steps[index as usize].act.clone();
                    self.perform(act, Some(index), log);
                }
                Due::Arrival(id, packet, lost) => self.arrive(id, packet, lost, log),
                Due::Load(at) => self.ask_next(at, log),
                Due::Waited(node, waiting) => self.take(node, waiting, log),
                Due::Turn(node) => self.take_turn(node, log),
                Due::SecondPass(node) => self.second_pass(node, log),
            },
            Next::Wake(node) => {
                self.wakes.pop_first();
                self.name_seeds(node);
                let host = Arc::make_mut(&mut self.hosts[node.index()]);
                host.wake = None;
                let reason = host.node.as_ref().and_then(Node::next_wake).map(|(_, reason)| reason);
                let reason = reason.expect("only a node that wants to be woken is");
                let mut draft = Draft::new(at, What::Woke(node, reason), log);
                self.handle(node, Input::Woke, &mut draft);
                self.finish(draft);
            }
            Next::Patience(request) => {
                let mut draft = Draft::new(at, What::GaveUp(request), log);
                self.give_up(request, &mut draft);
                self.finish(draft);
            }
        }
        true
    }

    /// Performs a manual action at `at`, which lies between now and the next event.
    pub(crate) fn act(&mut self, at: Time, act: Act, log: Option<&mut Trace>) {
        assert!(at >= self.now, "an act by hand is not in the past");
        self.now = at;
        self.perform(act, None, log);
    }

    fn next(&self) -> Option<(Time, Next)> {
        let mut next = self.queue.first_at().map(|at| (at, Next::Queued));
        let wake = self.wakes.first().map(|&(at, node)| (at, Next::Wake(node)));
        let patience = self.clients.next_deadline().map(|(at, request)| (at, Next::Patience(request)));
        // On equal times the earlier candidate wins, which gives the documented order: queue, node timers, client timeouts.
        for (at, other) in [wake, patience].into_iter().flatten() {
            if next.is_none_or(|(first, _)| at < first) {
                next = Some((at, other));
            }
        }
        next
    }
}

#[derive(Clone, Copy, Debug)]
enum Next {
    Queued,
    Wake(NodeId),
    Patience(RequestId),
}
