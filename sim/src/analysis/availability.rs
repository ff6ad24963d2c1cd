//! What a cluster survives: the share of keys that each node owns, and the share that stays available at each consistency
//! level after losing a node, a rack or a datacenter. Computed exactly, from the ranges of the ring. An imported ring is not the real
//! one, so its shares are estimates unless every ring has them.

mod model;
mod spread;
mod start;

use crate::history::snapshot::{NodeState, Snapshot};
use crate::model::assumed::{DIVIDED_REPLICAS, has_assumed_tokens};
use crate::model::capacity::Capacity;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::model::vocabulary::level_name;
use crate::support::lists::list;
use model::Model;
use ringside_core::{Config, Level, NodeId, ReadRepair, Ring};
use start::Start;
use std::cmp::Reverse;
use std::fmt;

pub use start::omitted_faults;

/// Ownership and availability of one ring, starting from the members that are down now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Availability {
    /// Each member, with the share of keys that it is a replica of, sorted by datacenter and rack.
    pub ownership: Vec<(NodeId, Share)>,
    /// The kinds of failure that the cluster can have: the columns of the table.
    pub scopes: Vec<Scope>,
    /// A row for each level.
    pub rows: Vec<Row>,
    /// What the table assumes, in sentences.
    pub assumptions: Vec<&'static str>,
    /// The state of each node, indexed by [`NodeId`].
    states: Vec<NodeState>,
}

/// A part of the key space. It displays as a percentage that is 0 or 100 only if that is exact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Share {
    /// A number of ring positions.
    positions: u128,
    is_estimate: bool,
}

/// How much is known of where the real cluster has its replicas.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Known {
    Tokens,
    /// How many replicas each datacenter has, and that they are spread over its racks.
    Counts,
    /// Not even the replicas of each datacenter, as under `SimpleStrategy`.
    Nothing,
}

/// What fails at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// One node.
    Node,
    /// The nodes of one zone within one datacenter.
    Rack,
    /// The nodes of one datacenter.
    Datacenter,
}

/// The availability at one level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The level.
    pub level: Level,
    /// Whether this is the level's extra row for gets, which blocking read repair makes less available than puts.
    pub blocking_gets: bool,
    /// The availability as it is now, without a further failure; `None` if all members are up. Its `lost` is always `None`.
    pub now: Option<Outage>,
    /// The worst further failure of each of [`Availability::scopes`].
    pub worst: Vec<Outage>,
    /// The datacenters that a local level's row is about, if another one with replicas is down as a whole; otherwise empty.
    datacenters: Vec<String>,
}

/// The worst failure of one scope.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The keys for which requests still succeed.
    pub available: Share,
    /// The name of what is lost; `None` if all failures of the scope are equally bad.
    pub lost: Option<String>,
}

impl Availability {
    /// The availability of the initial cluster, without the nodes that are down or paused at the first request. In a file without
    /// a request, all steps count.
    #[must_use]
    pub fn of(file: &ScenarioFile) -> Self {
        let setup = file.setup();
        let states = Start::of(file.scenario()).states;
        Self::of_ring(setup, &file.ring(), &setup.config, states, Known::of(file.scenario()))
    }

    /// The availability at a snapshot of a scenario's run.
    #[must_use]
    pub fn during(scenario: &Scenario, snapshot: &Snapshot) -> Self {
        let setup = &scenario.setup;
        let mut config = snapshot.config.clone();
        // While N is being raised, requests use the old N until the new replicas have their data. With datacenters N never
        // changes.
        if setup.centres.is_empty() {
            config.n = snapshot.replicas();
        }
        let states = snapshot.nodes.iter().map(|node| node.state).collect();
        Self::of_ring(setup, snapshot.plan.ring(), &config, states, Known::of(scenario))
    }

    /// The state that the table starts from. A node that is down or paused does not answer.
    #[must_use]
    pub fn state(&self, node: NodeId) -> NodeState {
        self.states.get(node.index()).copied().unwrap_or(NodeState::Left)
    }

    /// Whether some member is down or paused, so that the rows have [`Row::now`].
    #[must_use]
    pub fn is_degraded(&self) -> bool {
        self.rows.iter().any(|row| row.now.is_some())
    }

    fn of_ring(setup: &Setup, ring: &Ring, config: &Config, states: Vec<NodeState>, known: Known) -> Self {
        let is_up =
            |node: NodeId| !matches!(states.get(node.index()), Some(NodeState::Down | NodeState::Paused));
        let degraded = !ring.members().iter().all(|node| is_up(*node));
        let model = Model::new(setup, ring, config, &is_up, known);
        let scopes = model.scopes();
        let surviving = model.surviving_datacenters(setup);
        let mut rows = Vec::new();
        for level in levels(setup, config) {
            let datacenters = if level.is_local() { surviving.clone() } else { Vec::new() };
            let row = |blocking_gets| {
                let (now, worst) = model.outages(level, blocking_gets);
                Row {
                    level,
                    blocking_gets,
                    now: degraded.then_some(now),
                    worst,
                    datacenters: datacenters.clone(),
                }
            };
            let puts = row(false);
            // A get that asks only the replicas that it needs waits for no others.
            let gets = (config.read_repair == ReadRepair::Blocking && !config.reads_only_needed())
                .then(|| row(true))
                .filter(|gets| (&gets.now, &gets.worst) != (&puts.now, &puts.worst));
            rows.extend([puts].into_iter().chain(gets));
        }
        let owned = owned(setup, ring, config.n);
        let share = |node: NodeId| Share {
            positions: owned[node.index()],
            is_estimate: model.estimates_ownership(ring, node),
        };
        let mut ownership: Vec<_> = ring.members().iter().map(|node| (*node, share(*node))).collect();
        let place = |node: NodeId| (ring.centre(node), setup.zone(node));
        ringside_core::order::sort_by(&mut ownership, |one, other| place(one.0).cmp(&place(other.0)));
        let mut assumptions = Vec::new();
        if known != Known::Tokens {
            assumptions.push("Shares with ≈ are estimates, since nodetool status has no token positions. The others hold for any tokens.");
        }
        if degraded {
            assumptions.push("Each failure comes on top of the nodes that are down now.");
        }
        assumptions.push(if config.detects_failures() {
            "All other members are up, and have detected the failure."
        } else {
            "All other members are up. Without failure detection, clients must ask a replica that is up."
        });
        if !setup.centres.is_empty() {
            assumptions
                .push("Local levels are those of the worst datacenter that has replicas and a node left.");
        }
        if !surviving.is_empty() {
            assumptions.push("A datacenter is down. Requests that are sent there fail, and are not counted.");
        } else if setup.centres.len() > 1 {
            assumptions.push("Requests that are sent to a lost datacenter fail, and are not counted.");
        }
        if model.sloppy {
            assumptions.push("Quorums are sloppy: fallbacks count, so a get that succeeds may miss data.");
        }
        if setup.capacity.limit().is_some() {
            assumptions.push("Availability ignores capacity: the nodes that remain may be overloaded.");
        }
        Self { ownership, scopes, rows, assumptions, states }
    }
}

impl Known {
    fn of(scenario: &Scenario) -> Self {
        if !has_assumed_tokens(scenario) {
            Self::Tokens
        } else if scenario.about.contains(DIVIDED_REPLICAS) {
            Self::Nothing
        } else {
            Self::Counts
        }
    }
}

impl Availability {
    /// The node that holds the most keys, and the puts a second at which it is busy all the time if keys are used evenly and all
    /// members are up. `None` without a limit.
    #[must_use]
    pub fn saturation(&self, capacity: Capacity) -> Option<(NodeId, u64)> {
        let (node, share) =
            self.ownership.iter().min_by_key(|(node, share)| (Reverse(share.positions), *node))?;
        let puts = (u128::from(capacity.limit()?) * Ring::WHOLE).checked_div(share.positions)?;
        Some((*node, u64::try_from(puts).ok()?))
    }
}

impl Share {
    /// Whether the share depends on token positions that an import had to assume.
    #[must_use]
    pub const fn is_estimate(self) -> bool {
        self.is_estimate
    }

    /// The percentage, after `≈` if it is an estimate.
    #[must_use]
    pub fn marked(self) -> String {
        if self.is_estimate { format!("≈ {self}") } else { self.to_string() }
    }

    /// The share as a number from 0 to 1.
    #[must_use]
    pub fn fraction(self) -> f64 {
        self.positions as f64 / Ring::WHOLE as f64
    }
}

impl fmt::Display for Share {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.positions == 0 || self.positions == Ring::WHOLE {
            return f.write_str(if self.positions == 0 { "0 %" } else { "100 %" });
        }
        let tenths = ((self.positions * 1_000 + Ring::WHOLE / 2) / Ring::WHOLE).clamp(1, 999);
        write!(f, "{}.{} %", tenths / 10, tenths % 10)
    }
}

impl Scope {
    /// Its name in tables and JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Node => "node",
            Self::Rack => "rack",
            Self::Datacenter => "datacenter",
        }
    }
}

impl Row {
    /// Its heading in a table.
    #[must_use]
    pub fn title(&self) -> String {
        let place = if self.datacenters.is_empty() {
            String::new()
        } else {
            format!(" in {}", list(&self.datacenters))
        };
        level_name(self.level) + &place + if self.blocking_gets { ", blocking gets" } else { "" }
    }
}

/// The named levels that differ in this cluster, and R and W where they are numbers.
fn levels(setup: &Setup, config: &Config) -> Vec<Level> {
    let mut levels = vec![Level::One, Level::Quorum, Level::All];
    if !setup.centres.is_empty() {
        levels.extend([Level::LocalOne, Level::LocalQuorum, Level::EachQuorum]);
    }
    levels.extend(
        [config.reads(), config.writes()].into_iter().filter(|level| matches!(level, Level::Count(_))),
    );
    levels.dedup();
    levels
}

/// How many positions of the ring each node is a replica of, by [`NodeId`].
pub(crate) fn owned(setup: &Setup, ring: &Ring, n: u32) -> Vec<u128> {
    let mut owned = vec![0; setup.names.len()];
    for range in ring.ranges() {
        for node in ring.preference_at(range.end, n) {
            owned[node.index()] += range.len();
        }
    }
    owned
}

#[cfg(test)]
mod tests;
