//! Counts the replicas that answer for each range of the ring, now and after each failure.

use super::spread::{Rack, replicas_up};
use super::{Known, Outage, Scope, Share};
use crate::model::setup::Setup;
use ringside_core::{Config, Level, NodeId, Quorum, Ring};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The most datacenters that can hold replicas, since each of them holds at least one of a key's N.
const MAX_DATACENTERS: usize = Config::MAX_N as usize;

pub(super) struct Model {
    /// The datacenters that hold replicas. A cluster without datacenters counts as one datacenter.
    datacenters: Vec<Datacenter>,
    /// The whole key space, grouped by the replicas that answer now, before any further failure.
    keys: Keys,
    /// The failure domains, sorted by scope: nodes, then racks, then datacenters.
    domains: Vec<Domain>,
    pub(super) sloppy: bool,
    known: Known,
}

struct Datacenter {
    /// The datacenter's index in the ring's list; `None` in a cluster without datacenters.
    id: Option<u32>,
    copies: u32,
    /// How many replicas of a key the datacenter really has: `copies`, or its number of members if that is smaller.
    placed: u32,
    /// How many members are up.
    up: u32,
    /// By zone.
    racks: BTreeMap<Option<u32>, Rack>,
}

impl Datacenter {
    /// How many replicas of a key can be up, with any tokens, once `failed` is lost. That domain must be in this datacenter.
    fn replicas_up(&self, failed: Option<&Domain>) -> RangeInclusive<u32> {
        let after = |(zone, rack): (&Option<u32>, &Rack)| {
            let here = failed.filter(|domain| domain.scope == Scope::Datacenter || domain.zone == *zone);
            let lost = here.map_or(0, |domain| domain.up.min(rack.up));
            Rack { up: rack.up - lost, down: rack.down + lost }
        };
        replicas_up(&self.racks.iter().map(after).collect::<Vec<_>>(), self.placed)
    }
}

/// Nodes that fail together. They are always in one datacenter.
struct Domain {
    scope: Scope,
    name: String,
    /// An index into [`Model::datacenters`].
    datacenter: Option<usize>,
    /// The zone of its first node.
    zone: Option<u32>,
    /// How many of its nodes are up.
    up: u32,
    /// The keys that lose answers when it fails.
    keys: Keys,
}

/// Amounts of key space, in ring positions. They are grouped by how many replicas answer in each datacenter now, and by how many
/// of those answers a failure removes.
type Keys = BTreeMap<(Answers, u32), u128>;
type Answers = [u32; MAX_DATACENTERS];

/// A kind of request.
#[derive(Clone, Copy)]
struct Request {
    level: Level,
    blocking: bool,
    /// At a local level, the datacenter whose answers count.
    home: Option<usize>,
}

impl Model {
    pub(super) fn new(
        setup: &Setup,
        ring: &Ring,
        config: &Config,
        is_up: &dyn Fn(NodeId) -> bool,
        known: Known,
    ) -> Self {
        let copies = (0..).zip(ring.centres()).map(|(id, centre)| (Some(id), centre.copies));
        let copies = copies.chain(ring.centres().is_empty().then_some((None, config.n)));
        let datacenters =
            copies.filter(|(_, copies)| *copies > 0).take(MAX_DATACENTERS).map(|(id, copies)| {
                let mut racks: BTreeMap<_, Rack> = BTreeMap::new();
                for node in ring.members().iter().filter(|node| ring.centre(**node) == id) {
                    let rack = racks.entry(ring.zone(*node)).or_default();
                    rack.up += u32::from(is_up(*node));
                    rack.down += u32::from(!is_up(*node));
                }
                let up = racks.values().map(|rack| rack.up).sum();
                let down: u32 = racks.values().map(|rack| rack.down).sum();
                Datacenter { id, copies, placed: copies.min(up + down), up, racks }
            });
        let sloppy = config.quorum == Quorum::Sloppy && config.detects_failures();
        let mut model = Self {
            datacenters: datacenters.collect(),
            keys: Keys::new(),
            domains: Vec::new(),
            sloppy,
            known,
        };
        let domains_of = model.add_domains(setup, ring, is_up);
        if sloppy {
            model.count_with_fallbacks();
        } else {
            model.count_replicas(ring, config.n, &domains_of);
        }
        model
    }

    pub(super) fn scopes(&self) -> Vec<Scope> {
        let mut scopes: Vec<Scope> = self.domains.iter().map(|domain| domain.scope).collect();
        scopes.dedup();
        scopes
    }

    /// The names of the datacenters that have replicas and a node up; empty unless some other one with replicas has no node up.
    pub(super) fn surviving_datacenters(&self, setup: &Setup) -> Vec<String> {
        if self.datacenters.iter().all(|datacenter| datacenter.up > 0) {
            return Vec::new();
        }
        let surviving = self.datacenters.iter().filter(|datacenter| datacenter.up > 0);
        surviving.filter_map(|it| Some(setup.centres.get(it.id? as usize)?.name.clone())).collect()
    }

    /// What is available now, and after the worst failure of each scope.
    pub(super) fn outages(&self, level: Level, blocking: bool) -> (Outage, Vec<Outage>) {
        let homes =
            if level.is_local() { (0..self.datacenters.len()).map(Some).collect() } else { vec![None] };
        let served = |home| {
            let request = Request { level, blocking, home };
            let keys = self.keys.iter().filter(|((answers, _), _)| self.serves(request, answers));
            (request, keys.map(|(_, keys)| keys).sum())
        };
        let served: Vec<(Request, u128)> = homes.into_iter().map(served).collect();
        let worst = |scope| {
            let domains = self.domains.iter().filter(|domain| domain.scope == scope);
            let outcomes: Vec<(Share, &String)> =
                domains.map(|domain| (self.available(&served, Some(domain)), &domain.name)).collect();
            let (first, name) = *outcomes.iter().min()?;
            let differ = outcomes.iter().any(|(other, _)| other.positions != first.positions);
            let available = outcomes.iter().map(|(share, _)| *share).reduce(worse)?;
            Some(Outage { available, lost: differ.then(|| name.clone()) })
        };
        let now = Outage { available: self.available(&served, None), lost: None };
        (now, self.scopes().into_iter().filter_map(worst).collect())
    }

    /// The share of keys that stays available after `failed` is lost, for the clients of the worst-off datacenter. `served` has
    /// the number of ring positions that are available now to each kind of request.
    fn available(&self, served: &[(Request, u128)], failed: Option<&Domain>) -> Share {
        // A datacenter without any running node is ignored, since its clients have moved to another one.
        let has_clients = |home: usize| {
            let here = failed.filter(|domain| domain.datacenter == Some(home));
            self.datacenters[home].up > here.map_or(0, |domain| domain.up)
        };
        let served = served.iter().filter(|(request, _)| request.home.is_none_or(has_clients));
        let left = served.map(|(request, keys)| Share {
            positions: keys - failed.map_or(0, |domain| self.lost(*request, domain)),
            is_estimate: self.estimates(*request, failed),
        });
        left.reduce(worse).unwrap_or(Share { positions: 0, is_estimate: self.known == Known::Nothing })
    }

    /// Whether assumed token positions decide which keys are served after `failed` is lost.
    fn estimates(&self, request: Request, failed: Option<&Domain>) -> bool {
        if self.known != Known::Counts || self.sloppy {
            return self.known == Known::Nothing;
        }
        let mut fewest = Answers::default();
        let mut most = Answers::default();
        for (at, datacenter) in self.datacenters.iter().enumerate() {
            let here = failed.filter(|domain| domain.datacenter == Some(at));
            (fewest[at], most[at]) = datacenter.replicas_up(here).into_inner();
        }
        self.serves(request, &fewest) != self.serves(request, &most)
    }

    /// Whether assumed token positions decide what a member owns.
    pub(super) fn estimates_ownership(&self, ring: &Ring, node: NodeId) -> bool {
        if self.known != Known::Counts {
            return self.known == Known::Nothing;
        }
        let Some(datacenter) = self.datacenters.iter().find(|it| it.id == ring.centre(node)) else {
            return false;
        };
        // The node owns every key if every key would have a replica up with only this node up.
        let alone = |(zone, rack): (&Option<u32>, &Rack)| {
            let up = u32::from(*zone == ring.zone(node));
            Rack { up, down: rack.up + rack.down - up }
        };
        replicas_up(&datacenter.racks.iter().map(alone).collect::<Vec<_>>(), datacenter.placed).contains(&0)
    }

    /// How many positions are served now, but not without this domain.
    fn lost(&self, request: Request, failed: &Domain) -> u128 {
        let Some(datacenter) = failed.datacenter else { return 0 };
        let lost = failed.keys.iter().filter(|((before, taken), _)| {
            let mut after = *before;
            after[datacenter] -= taken;
            self.serves(request, before) && !self.serves(request, &after)
        });
        lost.map(|(_, keys)| keys).sum()
    }

    fn serves(&self, Request { level, blocking, home }: Request, answers: &Answers) -> bool {
        let enough = |[copies, placed, answers]: [u32; 3]| {
            let needed = level.of(copies);
            answers >= needed && (!blocking || answers + needed > placed)
        };
        let counts = |at: usize| [self.datacenters[at].copies, self.datacenters[at].placed, answers[at]];
        let mut all = (0..self.datacenters.len()).map(counts);
        match home {
            Some(home) => enough(counts(home)),
            None if level == Level::EachQuorum => all.all(enough),
            None => enough(all.fold([0; 3], |sum, here| [0, 1, 2].map(|at| sum[at] + here[at]))),
        }
    }

    /// Creates the failure domains. Returns, for each node, the indices of its domains, beginning with the domain of that node
    /// alone. A node that is down has none.
    fn add_domains(&mut self, setup: &Setup, ring: &Ring, is_up: &dyn Fn(NodeId) -> bool) -> Vec<Vec<usize>> {
        let (mut known, mut domains_of) = (BTreeMap::new(), vec![Vec::new(); setup.names.len()]);
        for scope in [Scope::Node, Scope::Rack, Scope::Datacenter] {
            for node in ring.members() {
                let Some(name) = domain_name(setup, scope, *node) else { continue };
                let id = ring.centre(*node);
                let at = *known.entry((scope, id, name.clone())).or_insert(self.domains.len());
                if at == self.domains.len() {
                    let datacenter = self.datacenters.iter().position(|datacenter| datacenter.id == id);
                    self.domains.push(Domain {
                        scope,
                        name,
                        datacenter,
                        zone: ring.zone(*node),
                        up: 0,
                        keys: Keys::new(),
                    });
                }
                if is_up(*node) {
                    self.domains[at].up += 1;
                    domains_of[node.index()].push(at);
                }
            }
        }
        domains_of
    }

    /// Under a strict quorum, the replicas that are up answer.
    fn count_replicas(&mut self, ring: &Ring, n: u32, domains_of: &[Vec<usize>]) {
        let mut replicas = vec![0; self.domains.len()];
        for range in ring.ranges() {
            let (owners, mut answers) = (ring.preference_at(range.end, n), Answers::default());
            let own = owners.iter().filter_map(|node| domains_of[node.index()].first());
            own.filter_map(|at| self.domains[*at].datacenter).for_each(|datacenter| answers[datacenter] += 1);
            *self.keys.entry((answers, 0)).or_default() += range.len();
            let touched = || owners.iter().flat_map(|node| &domains_of[node.index()]).copied();
            touched().for_each(|at| replicas[at] += 1);
            for at in touched() {
                // A domain with several of the replicas is visited several times; `take` resets its count, so it is added only
                // once.
                if let taken @ 1.. = std::mem::take(&mut replicas[at]) {
                    *self.domains[at].keys.entry((answers, taken)).or_default() += range.len();
                }
            }
        }
    }

    /// Under a sloppy quorum, any node of a datacenter stands in for a replica, so all keys fare the same.
    fn count_with_fallbacks(&mut self) {
        let mut answers = Answers::default();
        for (answers, datacenter) in answers.iter_mut().zip(&self.datacenters) {
            *answers = datacenter.placed.min(datacenter.up);
        }
        self.keys.insert((answers, 0), Ring::WHOLE);
        for domain in &mut self.domains {
            if let Some(at) = domain.datacenter {
                let taken = answers[at].saturating_sub(self.datacenters[at].up - domain.up);
                domain.keys.insert((answers, taken), Ring::WHOLE);
            }
        }
    }
}

/// The smaller of two shares. If either is an estimate, that one may really be the smaller, unless the other is certainly nothing.
fn worse(one: Share, other: Share) -> Share {
    let least = one.min(other);
    if least.positions == 0 {
        least
    } else {
        Share { is_estimate: one.is_estimate || other.is_estimate, ..least }
    }
}

/// The name of the domain that a node is in, if the cluster has that scope.
pub(super) fn domain_name(setup: &Setup, scope: Scope, node: NodeId) -> Option<String> {
    match scope {
        Scope::Node => Some(setup.name(node).to_owned()),
        Scope::Rack if setup.zones.is_empty() => None,
        Scope::Rack => {
            let rack = setup.zone(node).unwrap_or("(unnamed)");
            Some(setup.centre(node).map_or_else(|| rack.to_owned(), |centre| format!("{centre}/{rack}")))
        }
        Scope::Datacenter => setup.centre(node).map(str::to_owned),
    }
}
