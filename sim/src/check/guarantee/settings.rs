//! The settings that a guarantee is about, and what follows from them.

use super::overlap::{Asked, Datacenter, Replicas};
use crate::history::snapshot::Snapshot;
use crate::history::trace::Op;
use crate::model::setup::{Network, Setup};
use crate::support::delay::{Delay, Delays};
use ringside_core::{Change, Config, Level, NodeId, Quorum, Ring, Span, Versions};
use std::collections::BTreeSet;

/// A cluster with its settings: those of one moment, or all that a run has had.
#[derive(Clone, Debug)]
pub struct Settings<'a> {
    pub(super) setup: &'a Setup,
    pub(super) ring: &'a Ring,
    /// The configurations, in the order in which they were in force; never empty.
    pub(crate) configs: Vec<Config>,
    pub(super) networks: Vec<&'a Network>,
    /// The number of members in each datacenter, or in the whole cluster if it has no datacenters.
    members: Vec<u32>,
    /// The consistency levels that individual gets (here) and writes (in `own_writes`) chose instead of the default.
    own_reads: BTreeSet<Level>,
    own_writes: BTreeSet<Level>,
    /// Whether some node is outside the ring for a time. Clients can still send requests to such a node.
    has_outsiders: bool,
    /// Whether requests are compared only with those of the same client, which stays in its datacenter.
    pub(super) is_one_client: bool,
    /// Whether nodes have a limited capacity, or have had one.
    pub(super) has_capacity: bool,
}

impl<'a> Settings<'a> {
    /// The members of `ring` under `config`, with the disks and the network of `setup`.
    #[must_use]
    pub fn new(setup: &'a Setup, ring: &'a Ring, config: &Config) -> Self {
        Self {
            setup,
            ring,
            configs: vec![config.clone()],
            networks: vec![&setup.network],
            members: count_by_datacenter(setup, ring.members().iter().copied()),
            own_reads: BTreeSet::new(),
            own_writes: BTreeSet::new(),
            has_outsiders: ring.members().len() < setup.names.len(),
            is_one_client: false,
            has_capacity: setup.capacity.limit().is_some(),
        }
    }

    /// The members and the network of a moment, under `config`.
    #[must_use]
    pub fn at(setup: &'a Setup, snapshot: &'a Snapshot, config: &Config) -> Self {
        let has_capacity = snapshot.capacity.limit().is_some();
        Self {
            networks: vec![&snapshot.network],
            has_capacity,
            ..Self::new(setup, snapshot.plan.ring(), config)
        }
    }

    /// The settings of a run up to a snapshot: `configs`, the levels of `requests`, and the most members that it has had.
    pub(crate) fn of_run<'o>(
        setup: &'a Setup,
        snapshot: &'a Snapshot,
        configs: Vec<Config>,
        has_capacity: bool,
        requests: impl Iterator<Item = &'o Op>,
    ) -> Self {
        let (mut own_reads, mut own_writes) = (BTreeSet::new(), BTreeSet::new());
        for request in requests {
            let levels = if request.kind.is_write() { &mut own_writes } else { &mut own_reads };
            levels.extend(request.level);
        }
        Self {
            setup,
            ring: snapshot.plan.ring(),
            configs,
            networks: vec![&setup.network, &snapshot.network],
            members: most_members(setup, snapshot.plan.log()),
            own_reads,
            own_writes,
            has_outsiders: setup.joiners > 0
                || snapshot.plan.log().iter().any(|change| !matches!(change, Change::Replicas(_))),
            is_one_client: false,
            has_capacity,
        }
    }

    /// These settings, as they apply to the requests of one client that stays in its datacenter.
    pub(super) fn of_one_client(self) -> Self {
        Self { is_one_client: true, ..self }
    }

    /// The settings that came into force last.
    #[must_use]
    pub fn config(&self) -> &Config {
        self.configs.last().expect("there are always settings")
    }

    /// Whether every get counts a replica that counted for each earlier put, as long as no fallback counts.
    #[must_use]
    pub fn quorums_overlap(&self) -> bool {
        self.shared_replicas() > 0
    }

    /// Whether R, W and N alone decide if quorums overlap: there are no datacenters, and no request has a level of its own.
    #[must_use]
    pub fn counts_alone_decide(&self) -> bool {
        self.setup.centres.is_empty() && self.own_reads.is_empty() && self.own_writes.is_empty()
    }

    /// How many replicas a key has: fewer than N if there are too few members.
    #[must_use]
    pub fn replica_count(&self) -> u32 {
        self.replicas(self.config()).count()
    }

    /// Whether a sloppy quorum has a node that can count in place of a replica.
    #[must_use]
    pub fn has_fallbacks(&self) -> bool {
        self.ever(|config| config.quorum == Quorum::Sloppy) && self.has_spare_nodes()
    }

    /// Whether the network's own delays can make a fallback count in place of a replica that is up. A put turns to a fallback
    /// after half the timeout, and later requests avoid a replica that stayed silent for the whole timeout.
    #[must_use]
    pub fn delays_bring_in_fallbacks(&self) -> bool {
        let is_slow = |Network { delay, .. }: &&Network| {
            let write = self.longest(delay.write) + self.longest(delay.ack);
            let read = self.longest(delay.read) + self.longest(delay.reply);
            self.ever(|config| {
                write.max(self.longest_probe(delay)).times(2) > config.timeout || read > config.timeout
            })
        };
        self.has_fallbacks() && self.networks.iter().any(is_slow)
    }

    pub(super) fn ever(&self, test: impl Fn(&Config) -> bool) -> bool {
        self.configs.iter().any(test)
    }

    pub(crate) fn replicas(&self, config: &Config) -> Replicas {
        let copies = |at: usize| self.setup.centres.get(at).map_or(config.n, |centre| centre.copies);
        let datacenter = |(at, members): (usize, &u32)| Datacenter { copies: copies(at), members: *members };
        Replicas(self.members.iter().enumerate().map(datacenter).collect())
    }

    /// Whether a hint alone can acknowledge a put, even under a strict quorum.
    pub(super) fn hints_acknowledge(&self) -> bool {
        self.ever(|config| {
            let is_any = config.writes() == Level::Any || self.own_writes.contains(&Level::Any);
            let has_holder = self.has_spare_nodes()
                || (self.config().coordinator_holds_hints()
                    && (self.has_other_members() || self.has_outsiders));
            is_any && config.hinted_handoff && has_holder
        })
    }

    /// Whether some member can be a fallback, under the current N or an earlier one. Requests use an earlier N until the new
    /// replicas have their data.
    fn has_spare_nodes(&self) -> bool {
        self.ever(|config| self.replicas(config).has_fallbacks())
    }

    /// Whether some node forwards writes to a replica.
    pub(super) fn forwards(&self) -> bool {
        self.writes_need_a_replica() && self.has_other_members()
    }

    /// Whether a write's coordinator needs a copy of the key to make the new version, rather than only a timestamp.
    pub(super) fn writes_need_a_replica(&self) -> bool {
        !self.config().any_node_coordinates() || self.config().versions != Versions::LastWriteWins
    }

    fn has_other_members(&self) -> bool {
        self.ever(|config| self.replicas(config).has_other_members())
    }

    /// Whether a write can reach its coordinator as a message, which the network may repeat.
    pub(super) fn may_repeat_writes(&self) -> bool {
        self.forwards() || (self.writes_need_a_replica() && self.has_outsiders)
    }

    /// The fewest replicas that count for both a get and an earlier put. The put may have run under any earlier settings.
    pub(super) fn shared_replicas(&self) -> u32 {
        self.shared_with_gets(Self::writes)
    }

    /// The fewest replicas that count for both a get and an earlier one of these `requests`.
    fn shared_with_gets(&self, requests: fn(&Self, &Config) -> BTreeSet<Asked>) -> u32 {
        let (mut earlier, mut fewest) = (BTreeSet::new(), u32::MAX);
        for config in &self.configs {
            earlier.extend(requests(self, config));
            let replicas = self.replicas(config);
            for get in self.gets(config) {
                fewest = earlier
                    .iter()
                    .filter(|request| self.compares(get, **request))
                    .map(|request| replicas.shared(get, *request))
                    .fold(fewest, u32::min);
            }
        }
        fewest
    }

    /// The minimum number of nodes that have a write when it is acknowledged. This is capped at the number of replicas, since
    /// preloaded data is on all replicas even if they are fewer than W.
    pub(super) fn acknowledged_copies(&self) -> u32 {
        let fewest = |config: &Config| {
            let replicas = self.replicas(config);
            self.writes(config).into_iter().map(|write| replicas.counted(write).min(replicas.count())).min()
        };
        self.configs.iter().filter_map(fewest).min().unwrap_or(1)
    }

    pub(super) fn gets_wait_for_all(&self) -> bool {
        self.configs.iter().all(|config| {
            let replicas = self.replicas(config);
            self.gets(config).into_iter().all(|get| replicas.counted(get) >= replicas.count())
        })
    }

    /// Whether blocking read repair leaves a write where every later get finds it. It updates just enough replicas for its own
    /// level.
    pub(super) fn repairs_serve_later_gets(&self) -> bool {
        if self.counts_alone_decide() {
            return self.configs.is_sorted_by_key(|config| config.reads().of(config.n));
        }
        let mut gets = BTreeSet::new();
        self.configs.iter().for_each(|config| gets.extend(self.gets(config)));
        gets.iter().all(|get| gets.iter().all(|other| get == other || !self.compares(*get, *other)))
    }

    /// Whether the property relates two such requests.
    fn compares(&self, one: Asked, other: Asked) -> bool {
        !self.is_one_client || one.may_share_client(other)
    }

    /// Whether a get asks only the replicas that it needs, and so repairs no others.
    #[must_use]
    pub(crate) fn reads_only_needed(&self) -> bool {
        self.config().reads_only_needed()
    }

    /// Whether every get counts a replica that counted for each earlier get: with one R, whether 2R > N.
    pub(super) fn gets_overlap(&self) -> bool {
        self.shared_with_gets(Self::gets) > 0
    }

    pub(super) fn loses_messages(&self) -> bool {
        self.networks.iter().any(|network| network.loss.numerator > 0)
    }

    /// Whether the network's own delays can make a put time out.
    pub(super) fn puts_can_time_out(&self) -> bool {
        self.networks.iter().any(|Network { delay, .. }| {
            let round_trip = self.longest(delay.write) + self.longest(delay.ack);
            self.ever(|config| {
                let forward = self.longest_probe(delay).min(config.timeout) + self.longest(delay.other);
                round_trip > config.timeout || forward + round_trip > patience(config)
            })
        })
    }

    /// The longest time until a node that must forward a write hears from a replica; zero if it does not wait for one.
    fn longest_probe(&self, delay: &Delays) -> Span {
        let probes = self.config().any_node_coordinates() && self.forwards();
        if probes { self.longest(delay.read) + self.longest(delay.reply) } else { Span::ZERO }
    }

    /// Whether the network's own delays can keep a forwarded request in flight until its client has given up.
    pub(super) fn forwards_can_be_late(&self) -> bool {
        self.networks
            .iter()
            .any(|network| self.ever(|config| self.longest(network.delay.other) > patience(config)))
    }

    /// The longest time that a message takes, also between datacenters.
    fn longest(&self, leg: Delay) -> Span {
        let between = self.setup.between.filter(|_| self.setup.centres.len() > 1);
        let longest = |delay| match delay {
            Delay::Fixed(longest) | Delay::Uniform { high: longest, .. } => longest,
            Delay::Exponential { .. } | Delay::Pareto { .. } | Delay::Preset(_) => Delay::LONGEST,
        };
        between.map_or(Span::ZERO, longest).max(longest(leg))
    }

    fn gets(&self, config: &Config) -> BTreeSet<Asked> {
        self.requests(config, config.reads(), &self.own_reads)
    }

    fn writes(&self, config: &Config) -> BTreeSet<Asked> {
        self.requests(config, config.writes(), &self.own_writes)
    }

    fn requests(&self, config: &Config, usual: Level, own: &BTreeSet<Level>) -> BTreeSet<Asked> {
        let (replicas, mut requests) = (self.replicas(config), BTreeSet::new());
        own.iter().chain([&usual]).for_each(|level| requests.extend(replicas.everywhere(*level)));
        requests
    }
}

/// A client waits twice as long as a coordinator.
const fn patience(config: &Config) -> Span {
    config.timeout.times(2)
}

fn datacenter_of(setup: &Setup, node: NodeId) -> usize {
    setup.centres.iter().position(|centre| centre.nodes.binary_search(&node).is_ok()).unwrap_or(0)
}

fn count_by_datacenter(setup: &Setup, nodes: impl Iterator<Item = NodeId>) -> Vec<u32> {
    let mut counts = vec![0; setup.centres.len().max(1)];
    nodes.for_each(|node| counts[datacenter_of(setup, node)] += 1);
    counts
}

/// The most members that each datacenter has had at any time. More members mean more replicas and fallbacks, and so never a
/// stronger guarantee.
fn most_members(setup: &Setup, log: &[Change]) -> Vec<u32> {
    let mut now = count_by_datacenter(setup, setup.founding());
    let mut most = now.clone();
    for change in log {
        let left = if let Change::Leave(node) = change { std::slice::from_ref(node) } else { change.dead() };
        for node in left {
            let members = &mut now[datacenter_of(setup, *node)];
            *members = members.saturating_sub(1);
        }
        if let Change::Join(new) | Change::Replace { new, .. } = change {
            let at = datacenter_of(setup, new.node);
            now[at] += 1;
            most[at] = most[at].max(now[at]);
        }
    }
    most
}
