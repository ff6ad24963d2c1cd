//! Validates a cluster's settings, node names and ring once, and starts nodes from them.
//!
//! Invariant: a node starts only with valid settings, an id that the cluster knows, and a boot number higher than the last one
//! on its disk.

use super::disk::Disk;
use super::membership::Founders;
use super::{Node, Start};
use crate::config::{Config, ConfigError};
use crate::id::{Actor, NodeId};
use crate::ring::{Member, OptionError, Placement, Ring, RingOptions};
use crate::time::Span;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

/// The validated settings, node names and initial ring of a cluster. Every host builds the same `Cluster`, and calls
/// [`Cluster::start`] to get its [`Node`].
///
/// ```
/// use ringside_core::{Cluster, Config, Disk, Start};
///
/// let cluster = Cluster::new(Config::default(), &["A", "B", "C"])?;
/// let id = cluster.id("B").expect("it is one of the three");
/// let node = cluster.start(Start { id, ..Start::default() }, Disk::default())?;
///
/// // The disk knows the boot number, so it is not used again.
/// let again = cluster.start(Start { id, ..Start::default() }, node.disk().clone());
/// assert_eq!(again.unwrap_err().to_string(), "boot = 0 is not above 0, the last one of node 1");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    config: Config,
    founders: Founders,
    /// Each with its zone.
    names: BTreeMap<NodeId, (Arc<str>, u32)>,
}

/// How the ring is laid out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    /// How tokens are placed. Default [`Placement::Random`].
    pub placement: Placement,
    /// Tokens per node, 1 to [`Placement::MAX_VNODES`]; unused with fixed partitions. Default 8.
    pub vnodes: u32,
    /// Varies the positions of random tokens. Default 0.
    pub salt: u64,
}

/// Why a cluster definition is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterError {
    /// A setting is out of bounds.
    Config(ConfigError),
    /// The named setting is an interval of zero, which would keep a node busy forever.
    Interval(&'static str),
    /// `gossip_fanout` is zero or above [`Config::MAX_FANOUT`].
    GossipFanout(u32),
    /// The cluster has no initial members.
    NoNodes,
    /// More nodes than [`Cluster::MAX_NODES`].
    Nodes(usize),
    /// Two nodes have this name.
    NameTwice(Arc<str>),
    /// Two entries have this id.
    NodeTwice(NodeId),
    /// A node has no token, or more than [`Placement::MAX_VNODES`].
    Vnodes(u32),
    /// There are fewer fixed partitions than nodes, or more than [`Placement::MAX_PARTITIONS`].
    Partitions {
        /// The rejected number of partitions.
        partitions: u32,
        /// The number of nodes, including those that may join later.
        nodes: usize,
    },
}

/// Why a node cannot start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartError {
    /// The cluster has no such node.
    Unknown(NodeId),
    /// The disk belongs to another node.
    DiskOf {
        /// The node being started.
        node: NodeId,
        /// The node that the disk belongs to.
        owner: NodeId,
    },
    /// The node has already started with this boot number or a higher one. Reusing it could give two writes the same dot.
    BootUsed {
        /// The rejected boot number.
        boot: u32,
        /// The last start recorded on the disk.
        last: Actor,
    },
}

impl Cluster {
    /// The maximum number of nodes, including those that may join later.
    pub const MAX_NODES: usize = 1_024;

    /// Creates a cluster of the named nodes, with ids from 0, a single zone and the default [`Layout`].
    ///
    /// # Errors
    /// A setting is out of bounds, or `names` is empty, too long or contains a duplicate.
    pub fn new(config: Config, names: &[&str]) -> Result<Self, ClusterError> {
        let founders = (0..).map(NodeId).zip(names).map(|(node, name)| Member { node, name, zone: 0 });
        Self::founded(config, Layout::default(), &founders.collect::<Vec<_>>(), &[])
    }

    /// Creates a cluster with `founders` as its initial members. The nodes in `later` can be started too, and join when an
    /// operator requests it: see [`Admin::Wish`](crate::Admin::Wish).
    ///
    /// ```
    /// use ringside_core::{Cluster, Config, Layout, NodeId, ring::Member};
    /// let node = |id, name, zone| Member { node: NodeId(id), name, zone };
    /// let founders = [node(0, "A", 0), node(1, "B", 1), node(2, "C", 2)];
    /// let layout = Layout { vnodes: 64, ..Layout::default() };
    /// let cluster = Cluster::founded(Config::default(), layout, &founders, &[node(3, "D", 0)])?;
    /// assert_eq!(cluster.ring().members().len(), 3);
    /// assert_eq!(cluster.id("D"), Some(NodeId(3)));
    /// # Ok::<(), ringside_core::ClusterError>(())
    /// ```
    ///
    /// # Errors
    /// A setting or the layout is out of bounds, there are no founders or too many nodes, or a name or id is duplicated.
    pub fn founded(
        config: Config,
        layout: Layout,
        founders: &[Member<'_>],
        later: &[Member<'_>],
    ) -> Result<Self, ClusterError> {
        check_settings(&config)?;
        if founders.is_empty() {
            return Err(ClusterError::NoNodes);
        }
        let nodes = [founders, later].concat();
        if nodes.len() > Self::MAX_NODES {
            return Err(ClusterError::Nodes(nodes.len()));
        }
        layout.validate(nodes.len())?;
        let (mut names, mut taken) = (BTreeMap::new(), BTreeSet::new());
        for Member { node, name, zone } in &nodes {
            if !taken.insert(*name) {
                return Err(ClusterError::NameTwice(Arc::from(*name)));
            }
            if names.insert(*node, (Arc::from(*name), *zone)).is_some() {
                return Err(ClusterError::NodeTwice(*node));
            }
        }
        let ring = Arc::new(Ring::founded(layout.placement, layout.vnodes, layout.salt, founders));
        let founders = Founders::new(ring, &nodes, config.n);
        Ok(Self { config, founders, names })
    }

    /// Applies these options to the cluster's ring. All nodes must use the same options.
    ///
    /// # Errors
    /// The options set tokens for an unknown node, or for a placement other than [`Placement::Random`].
    pub fn with_ring(self, options: &RingOptions) -> Result<Self, OptionError> {
        let layout = self.ring().layout();
        if let Some(unknown) = options.nodes().find(|name| self.id(name).is_none()) {
            return Err(OptionError::UnknownNode(unknown.into()));
        }
        if layout.placement != Placement::Random && options.nodes().next().is_some() {
            return Err(OptionError::Placement);
        }
        let nodes: Vec<Member<'_>> =
            self.names.iter().map(|(&node, (name, zone))| Member { node, name, zone: *zone }).collect();
        let mut founders = nodes.clone();
        founders.retain(|member| self.ring().members().contains(&member.node));
        let founders = Founders::new(Arc::new(options.ring(layout, &founders, &[])), &nodes, self.config.n);
        Ok(Self { founders, ..self })
    }

    /// Starts a node from its disk: `Disk::default()` the first time, and later the last saved [`Node::disk`].
    ///
    /// This records the boot number on the disk. Save [`Node::disk`] before sending any of the node's messages, or the next
    /// start cannot detect a reused number. Nor can it after a disk is lost. If that can happen, take boot numbers from another
    /// source, such as the seconds since 1970.
    ///
    /// # Errors
    /// The node is unknown, the disk belongs to another node, or the boot number is not higher than the last one.
    pub fn start(&self, start: Start, mut disk: Disk) -> Result<Node, StartError> {
        let Start { id: node, boot, .. } = start;
        if !self.names.contains_key(&node) {
            return Err(StartError::Unknown(node));
        }
        match disk.started {
            Some(last) if last.node != node => return Err(StartError::DiskOf { node, owner: last.node }),
            Some(last) if last.boot >= boot => return Err(StartError::BootUsed { boot, last }),
            Some(_) | None => disk.started = Some(Actor { node, boot }),
        }
        Ok(Node::new(start, self.config.clone(), self.founders.clone(), disk))
    }

    /// The node with this name.
    #[must_use]
    pub fn id(&self, name: &str) -> Option<NodeId> {
        self.nodes().find(|(_, known)| *known == name).map(|(node, _)| node)
    }

    /// All nodes with their names, ordered by id, including those that may join later.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &str)> {
        self.names.iter().map(|(node, (name, _))| (*node, name.as_ref()))
    }

    /// The settings that nodes start with.
    #[must_use]
    pub const fn config(&self) -> &Config {
        &self.config
    }

    /// The initial ring. For the current one, see [`Node::ring`].
    #[must_use]
    pub fn ring(&self) -> &Arc<Ring> {
        self.founders.ring()
    }
}

impl Layout {
    const fn validate(self, nodes: usize) -> Result<(), ClusterError> {
        if self.vnodes == 0 || self.vnodes > Placement::MAX_VNODES {
            return Err(ClusterError::Vnodes(self.vnodes));
        }
        match self.placement {
            Placement::Partitions(partitions)
                if partitions > Placement::MAX_PARTITIONS || nodes > partitions as usize =>
            {
                Err(ClusterError::Partitions { partitions, nodes })
            }
            Placement::Random | Placement::Even | Placement::Partitions(_) => Ok(()),
        }
    }
}

impl Default for Layout {
    fn default() -> Self {
        Self { placement: Placement::Random, vnodes: 8, salt: 0 }
    }
}

/// Checks the bounds of all settings, those of levels, intervals and gossip's fan-out included.
pub(crate) fn check_settings(config: &Config) -> Result<(), ClusterError> {
    config.validate().map_err(ClusterError::Config)?;
    // A level that is a number has the bounds of R or W.
    let (r, w) = (config.reads().of(config.n), config.writes().of(config.n));
    Config { r, w, ..config.clone() }.validate().map_err(ClusterError::Config)?;
    if !(1..=Config::MAX_FANOUT).contains(&config.gossip_fanout) {
        return Err(ClusterError::GossipFanout(config.gossip_fanout));
    }
    let intervals = [("gossip", config.gossip), ("anti_entropy", config.anti_entropy)];
    match intervals.iter().find(|(_, every)| *every == Some(Span::ZERO)) {
        Some((name, _)) => Err(ClusterError::Interval(name)),
        None => Ok(()),
    }
}

impl fmt::Display for ClusterError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Config(error) => error.fmt(f),
            Self::Interval(name) => {
                write!(f, "{name} = 0 would keep a node busy for ever; it needs some time, or None to be off")
            }
            Self::GossipFanout(fanout) => {
                write!(f, "gossip_fanout = {fanout} is not from 1 to {}", Config::MAX_FANOUT)
            }
            Self::NoNodes => f.write_str("the cluster has no nodes; it needs at least one founder"),
            Self::Nodes(count) => {
                write!(f, "the cluster has {count} nodes; {} are the most", Cluster::MAX_NODES)
            }
            Self::NameTwice(name) => write!(f, "two nodes are called {name:?}; each needs a name of its own"),
            Self::NodeTwice(node) => write!(f, "node {} is given twice; each needs an id of its own", node.0),
            Self::Vnodes(vnodes) => {
                write!(f, "vnodes = {vnodes} is not from 1 to {}", Placement::MAX_VNODES)
            }
            Self::Partitions { partitions, nodes } => {
                let most = Placement::MAX_PARTITIONS;
                write!(f, "partitions = {partitions} is not from {nodes}, one a node, to {most}")
            }
        }
    }
}

impl core::error::Error for ClusterError {}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Unknown(node) => {
                write!(f, "the cluster does not know node {}; name it among its nodes", node.0)
            }
            Self::DiskOf { node, owner } => {
                write!(
                    f,
                    "the disk is that of node {}; node {} needs its own, or an empty one",
                    owner.0, node.0
                )
            }
            Self::BootUsed { boot, last } => {
                write!(f, "boot = {boot} is not above {}, the last one of node {}", last.boot, last.node.0)
            }
        }
    }
}

impl core::error::Error for StartError {}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(node: u32, name: &str) -> Member<'_> {
        Member { node: NodeId(node), name, zone: 0 }
    }

    fn start(id: u32, boot: u32) -> Start {
        Start { id: NodeId(id), boot, ..Start::default() }
    }

    #[test]
    fn a_level_that_is_a_number_has_the_bounds_of_a_quorum() {
        let with = |r, w| {
            let [read_level, write_level] = [r, w].map(|count| Some(crate::Level::Count(count)));
            Cluster::new(Config { read_level, write_level, ..Config::default() }, &["A", "B", "C"]).err()
        };
        assert_eq!(with(1, 0), Some(ClusterError::Config(ConfigError::W { w: 0, n: 3 })));
        assert_eq!(with(4, 1), Some(ClusterError::Config(ConfigError::R { r: 4, n: 3 })));
        assert_eq!(with(1, 3), None);
    }

    #[test]
    fn what_cannot_be_a_cluster_is_refused() {
        let new = |config, names: &[&str]| Cluster::new(config, names).unwrap_err();
        let four = Config { r: 4, ..Config::default() };
        assert_eq!(new(four, &["A"]), ClusterError::Config(ConfigError::R { r: 4, n: 3 }));
        assert_eq!(new(Config::default(), &[]), ClusterError::NoNodes);
        assert_eq!(new(Config::default(), &["A", "B", "A"]), ClusterError::NameTwice(Arc::from("A")));
        let busy = Config { gossip: Some(Span::ZERO), ..Config::default() };
        assert_eq!(new(busy, &["A"]), ClusterError::Interval("gossip"));
        for gossip_fanout in [0, 17] {
            let config = Config { gossip_fanout, ..Config::default() };
            assert_eq!(new(config, &["A"]), ClusterError::GossipFanout(gossip_fanout));
        }
        assert_eq!(new(Config::default(), &["A"; 1_025]), ClusterError::Nodes(1_025));

        let founded = |layout, later: &[Member<'_>]| {
            Cluster::founded(Config::default(), layout, &[member(0, "A")], later).unwrap_err()
        };
        assert_eq!(founded(Layout::default(), &[member(0, "B")]), ClusterError::NodeTwice(NodeId(0)));
        assert_eq!(founded(Layout { vnodes: 0, ..Layout::default() }, &[]), ClusterError::Vnodes(0));
        let one = Layout { placement: Placement::Partitions(1), ..Layout::default() };
        assert_eq!(founded(one, &[member(1, "B")]), ClusterError::Partitions { partitions: 1, nodes: 2 });
    }

    #[test]
    fn the_plan_takes_n_from_the_settings() {
        let config = Config { n: 2, r: 1, w: 1, ..Config::default() };
        let cluster = Cluster::new(config, &["A", "B", "C"]).unwrap();
        let node = cluster.start(start(0, 0), Disk::default()).unwrap();
        assert_eq!((node.config().n, node.membership().plan().replicas()), (2, 2));
    }

    #[test]
    fn a_node_starts_only_as_itself_and_as_a_new_actor() {
        let cluster = Cluster::new(Config::default(), &["A", "B"]).unwrap();
        let refused = |start, disk: &Disk| cluster.start(start, disk.clone()).unwrap_err();
        assert_eq!(refused(start(2, 0), &Disk::default()), StartError::Unknown(NodeId(2)));

        let first = cluster.start(start(0, 7), Disk::default()).unwrap();
        let disk = first.disk();
        assert_eq!(refused(start(1, 8), disk), StartError::DiskOf { node: NodeId(1), owner: NodeId(0) });
        let last = Actor { node: NodeId(0), boot: 7 };
        for boot in [0, 7] {
            assert_eq!(refused(start(0, boot), disk), StartError::BootUsed { boot, last });
        }
        let second = cluster.start(start(0, 8), disk.clone()).unwrap();
        assert_eq!(second.disk().started, Some(second.actor()));
    }
}
