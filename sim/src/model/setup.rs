//! The initial state of a run: nodes, ring, settings and network.

use crate::model::act::NetworkChange;
use crate::model::capacity::Capacity;
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::ClientRouting;
use crate::support::delay::{Delay, Delays};
use crate::support::names::MAX_NAME;
use ringside_core::ring::{self, Member, Placement, RingOptions};
use ringside_core::{Config, Founders, Layout, NodeId, Ring, RuleSet, Span};
use std::sync::Arc;

use crate::support::ratio::Ratio;

/// Everything that a run depends on besides its preloaded data, its steps and manual actions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Setup {
    /// Where all randomness of the run comes from.
    pub seed: u64,
    /// The nodes' names, by [`NodeId`]. 1 to [`Setup::MAX_NODES`].
    pub names: Vec<String>,
    /// How many nodes, counted from the last, are not members at the beginning. A step or a manual action can make them join.
    pub joiners: u32,
    /// How tokens are placed. There are at least as many fixed partitions as nodes.
    pub placement: Placement,
    /// Tokens per node, 1 to [`Setup::MAX_VNODES`]; ignored for fixed partitions.
    pub vnodes: u32,
    /// The placed tokens and keys, the token counts of single nodes, the salt, and the shape of Merkle trees.
    pub ring_options: RingOptions,
    /// The nodes that are in a named zone, with its name: sorted, each node once. All other nodes share one more zone,
    /// which has no name.
    pub zones: Vec<(NodeId, String)>,
    /// The datacenters, in file order. If there are any, each node is in exactly one.
    pub centres: Vec<Centre>,
    /// The settings that all nodes start with.
    pub config: Config,
    /// The network.
    pub network: Network,
    /// The delay of messages between datacenters; `None` if it is the same as within one.
    pub between: Option<Delay>,
    /// How often a node syncs its writes to disk. A crash loses those that are not synced yet. `None`, the default, syncs
    /// every write at once.
    pub sync: Option<Span>,
    /// Which nodes the clients of workloads ask. A file that does not say has [`ClientRouting::default_for`] its datacenters.
    pub client_routing: ClientRouting,
    /// The capacity that all nodes start with.
    pub capacity: Capacity,
}

/// A datacenter. The zones of its nodes are racks in it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Centre {
    /// Its name.
    pub name: String,
    /// Its nodes, sorted, also those that may join later.
    pub nodes: Vec<NodeId>,
    /// Its replication factor. The N of the settings is the sum over all datacenters.
    pub copies: u32,
}

/// How messages travel between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct Network {
    /// How long they take.
    pub delay: Delays,
    /// The share of messages lost.
    pub loss: Ratio,
    /// The share of messages that arrive twice. The delay and loss of a copy are drawn independently.
    pub duplicate: Ratio,
}

impl Network {
    /// The network after a change.
    #[must_use]
    pub fn changed(&self, change: &NetworkChange) -> Self {
        Self {
            delay: change.delay.map_or(self.delay, Delays::all),
            loss: change.loss.unwrap_or(self.loss),
            duplicate: change.duplicate.unwrap_or(self.duplicate),
        }
    }
}

impl Setup {
    /// The pseudo-node that appears as the writer of `filler` keys in dots and version vectors. It belongs to no cluster.
    pub(crate) const FILLER: NodeId = NodeId(u32::MAX);
    /// The name of the `FILLER` pseudo-node. It is also the value of every filler key, and the prefix of their names.
    pub(crate) const FILLER_NAME: &str = "filler";

    /// The default cluster without background activity such as hints, anti-entropy or gossip: see [`Config::bare`].
    #[must_use]
    pub fn bare() -> Self {
        Self { config: Config::bare(), ..Self::default() }
    }

    /// Every live setting at its initial value.
    #[must_use]
    pub fn live_settings(&self) -> ConfigChange {
        ConfigChange { capacity: Some(self.capacity), ..ConfigChange::to(&self.config) }
    }

    /// Changes the initial values of live settings.
    pub fn set(&mut self, change: &ConfigChange) {
        self.config = change.apply(&self.config);
        self.capacity = change.capacity.unwrap_or(self.capacity);
    }

    /// The most nodes of a cluster.
    #[expect(clippy::cast_possible_truncation, reason = "a small constant")]
    pub const MAX_NODES: u32 = ringside_core::Cluster::MAX_NODES as u32;
    /// The most tokens of a node.
    pub const MAX_VNODES: u32 = Placement::MAX_VNODES;

    /// Adds a machine that is not a member, so that a later action can make it join. Nothing else in a run changes. If there
    /// are datacenters, it goes into the one with the fewest nodes, and there into the rack with the fewest.
    ///
    /// # Errors
    /// The name is invalid or taken, or the cluster has no room for another node.
    pub fn welcome(&mut self, name: &str) -> Result<NodeId, String> {
        let count = u32::try_from(self.names.len()).unwrap_or(u32::MAX);
        if name.trim().is_empty()
            || name.len() > MAX_NAME
            || name.contains(|c: char| c.is_control() || c == '#')
        {
            return Err(format!("a node’s name has 1 to {MAX_NAME} bytes and no “#”"));
        }
        if self.node(name).is_some() {
            return Err(format!("there is a node {name} already"));
        }
        if count >= Self::MAX_NODES.min(self.placement.most_members()) {
            return Err(format!("this cluster has room for {count} nodes"));
        }
        let node = NodeId(count);
        self.names.push(name.to_owned());
        self.joiners += 1;
        self.place(node);
        Ok(node)
    }

    /// Puts the last node into a datacenter, if there are any: into the one with the fewest nodes, and there into the rack with
    /// the fewest.
    pub fn place(&mut self, node: NodeId) {
        let Some(at) = (0..self.centres.len()).min_by_key(|at| self.centres[*at].nodes.len()) else { return };
        let mut racks: Vec<(Option<&str>, u32)> = Vec::new();
        for rack in self.centres[at].nodes.iter().map(|node| self.zone(*node)) {
            match racks.iter_mut().find(|(name, _)| *name == rack) {
                Some((_, nodes)) => *nodes += 1,
                None => racks.push((rack, 1)),
            }
        }
        let rack = racks.iter().min_by_key(|(_, nodes)| *nodes).and_then(|(name, _)| name.map(str::to_owned));
        self.centres[at].nodes.push(node);
        self.zones.extend(rack.map(|rack| (node, rack)));
    }

    /// Moves the last node to where the node `like` is in the setup `of`: into its datacenter and its rack.
    pub fn place_like(&mut self, node: NodeId, of: &Self, like: NodeId) {
        for datacenter in &mut self.centres {
            datacenter.nodes.retain(|other| *other != node);
            datacenter.nodes.extend((of.centre(like) == Some(&datacenter.name)).then_some(node));
        }
        self.zones.retain(|(other, _)| *other != node);
        self.zones.extend(of.zone(like).map(|rack| (node, rack.to_owned())));
    }

    /// The name of a node.
    ///
    /// # Panics
    /// When there is no such node: ids come from this setup only.
    #[must_use]
    pub fn name(&self, node: NodeId) -> &str {
        if node == Self::FILLER { Self::FILLER_NAME } else { &self.names[node.index()] }
    }

    /// The node of that name.
    #[must_use]
    pub fn node(&self, name: &str) -> Option<NodeId> {
        self.nodes().find(|node| self.name(*node) == name)
    }

    /// The name of the zone that a node is in, if it is in a named one.
    #[must_use]
    pub fn zone(&self, node: NodeId) -> Option<&str> {
        let at = self.zones.binary_search_by_key(&node, |(of, _)| *of).ok()?;
        Some(self.zones[at].1.as_str())
    }

    /// The name of a node's datacenter; `None` if there are no datacenters.
    #[must_use]
    pub fn centre(&self, node: NodeId) -> Option<&str> {
        self.datacenter_index(node).map(|at| self.centres[at].name.as_str())
    }

    /// Whether there are several datacenters, and each client stays in its own unless a step's `via` moves it.
    pub(crate) fn has_local_clients(&self) -> bool {
        self.centres.len() > 1 && self.client_routing == ClientRouting::Local
    }

    /// The index of a node's datacenter.
    pub(crate) fn datacenter_index(&self, node: NodeId) -> Option<usize> {
        self.centres.iter().position(|centre| centre.nodes.binary_search(&node).is_ok())
    }

    /// The delay between these two nodes, if they are in different datacenters and [`Setup::between`] is set.
    #[must_use]
    pub(crate) fn delay_between(&self, one: NodeId, other: NodeId) -> Option<Delay> {
        self.between.filter(|_| self.datacenter_index(one) != self.datacenter_index(other))
    }

    /// The nodes that a name stands for. It is looked up as a node, then as a datacenter, then as a zone. `west/rack 1` is the
    /// zone `rack 1` in the datacenter `west`.
    #[must_use]
    pub fn group(&self, name: &str) -> Vec<NodeId> {
        if let Some(node) = self.node(name) {
            return vec![node];
        }
        if let Some(centre) = self.centres.iter().find(|centre| centre.name == name) {
            return centre.nodes.clone();
        }
        let zone = |name: &str| -> Vec<NodeId> {
            self.zones.iter().filter(|(_, zone)| zone == name).map(|(node, _)| *node).collect()
        };
        let everywhere = zone(name);
        let Some((centre, rack)) = name.split_once('/').filter(|_| everywhere.is_empty()) else {
            return everywhere;
        };
        zone(rack).into_iter().filter(|node| self.centre(*node) == Some(centre)).collect()
    }

    /// The node as a member of the ring. A zone's number is the position of its first entry in `zones`, from 1; 0 is the
    /// unnamed zone. With datacenters it is the number of the first node in the same datacenter and zone, since rack names are
    /// scoped to their datacenter.
    ///
    /// # Panics
    /// When there is no such node: ids come from this setup only.
    #[must_use]
    pub(crate) fn member(&self, node: NodeId) -> Member<'_> {
        if let Some(centre) = self.datacenter_index(node).map(|at| &self.centres[at]) {
            let zone = self.zone(node);
            let one = self.config.health.ignores_racks();
            let rack = centre.nodes.iter().find(|other| one || self.zone(**other) == zone);
            return Member { node, name: self.name(node), zone: rack.unwrap_or(&node).0 };
        }
        let zone = self.zone(node).and_then(|name| self.zones.iter().position(|(_, zone)| zone == name));
        let zone = zone.map_or(0, |at| u32::try_from(at + 1).expect("at most 1,024 nodes"));
        Member { node, name: self.name(node), zone }
    }

    /// The initial members, in order.
    pub fn founding(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.nodes().take(self.names.len().saturating_sub(self.joiners as usize))
    }

    /// All nodes, in order, also those that may join later.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..u32::try_from(self.names.len()).expect("at most 1,024 nodes")).map(NodeId)
    }

    pub(crate) fn founders_on(&self, ring: Ring) -> Founders {
        let members: Vec<Member<'_>> = self.nodes().map(|node| self.member(node)).collect();
        Founders::new(Arc::new(ring), &members, self.config.n)
    }

    /// Whether keys have any replica at the start. They have none if no initial member is in a datacenter whose replication
    /// factor is above 0.
    pub(crate) fn has_replicas(&self) -> bool {
        let keeps_copies =
            |node| self.centres.iter().any(|centre| centre.copies > 0 && centre.nodes.contains(&node));
        self.centres.is_empty() || self.founding().any(keeps_copies)
    }

    /// The ring of the initial members.
    #[must_use]
    pub fn ring(&self) -> Ring {
        let members: Vec<Member<'_>> = self.founding().map(|node| self.member(node)).collect();
        let centre = |centre: &Centre| {
            let mut zones: Vec<u32> = centre.nodes.iter().map(|node| self.member(*node).zone).collect();
            ringside_core::order::sort(&mut zones);
            zones.dedup();
            ring::Centre { copies: centre.copies, zones }
        };
        let centres: Vec<ring::Centre> = self.centres.iter().map(centre).collect();
        let layout = Layout { placement: self.placement, vnodes: self.vnodes, salt: 0 };
        // The rules matter only to the racks of datacenters, and a ring without options is faster.
        let rules = if centres.is_empty() { RuleSet::default() } else { self.config.rules };
        self.ring_options.clone().with_rules(rules).ring(layout, &members, &centres)
    }
}

impl Default for Setup {
    /// Five nodes with eight tokens each, and the documented defaults.
    fn default() -> Self {
        Self {
            seed: 0,
            names: (0..5).map(crate::support::names::node_name).collect(),
            joiners: 0,
            placement: Placement::Random,
            vnodes: 8,
            ring_options: RingOptions::default(),
            zones: Vec::new(),
            centres: Vec::new(),
            config: Config::default(),
            network: Network::default(),
            between: None,
            sync: None,
            client_routing: ClientRouting::Any,
            capacity: Capacity::Unlimited,
        }
    }
}
