//! The groups of nodes that each have their own client: the datacenters or, without any, the sides of a partition.

use ringside_core::NodeId;
use ringside_core::order::by_number;
use ringside_sim::{NodeSnapshot, Setup, Snapshot};

pub(super) struct ClientGroups {
    /// The group of each node, by node index; empty if there are neither datacenters nor a partition.
    of: Vec<u32>,
    /// The groups, in the order in which their clients are numbered.
    order: Vec<u32>,
    /// The first group in `order` with a running node. Requests go there unless another node is chosen.
    home: Option<u32>,
}

impl ClientGroups {
    pub(super) fn new(setup: &Setup, snapshot: &Snapshot) -> Self {
        let centre = |node: &NodeSnapshot| {
            let at = setup.centres.iter().position(|centre| centre.nodes.binary_search(&node.id).is_ok());
            at.unwrap_or_default() as u32
        };
        let has_no_datacenters = setup.centres.is_empty();
        let of: Vec<u32> = if !has_no_datacenters {
            snapshot.nodes.iter().map(centre).collect()
        } else if snapshot.is_split() {
            snapshot.nodes.iter().map(|node| snapshot.side(node.id)).collect()
        } else {
            Vec::new()
        };
        // The number of running nodes in each group.
        let mut running: Vec<(u32, usize)> = Vec::new();
        for (_, place) in snapshot.nodes.iter().zip(&of).filter(|(node, _)| node.runs()) {
            match running.iter_mut().find(|(known, _)| known == place) {
                Some((_, count)) => *count += 1,
                None => running.push((*place, 1)),
            }
        }
        if has_no_datacenters {
            // The larger side comes first: there a request has the best chance.
            by_number(&mut running, |(_, count)| u64::MAX - *count as u64);
        } else {
            by_number(&mut running, |(place, _)| u64::from(*place));
        }
        let up: Vec<u32> = running.into_iter().map(|(place, _)| place).collect();
        let home = up.first().copied();
        // The client of a datacenter keeps its name while no node runs there.
        let order = if has_no_datacenters { up } else { (0..setup.centres.len() as u32).collect() };
        Self { of, order, home }
    }

    /// The group of a node; `None` if the cluster is not divided into groups.
    pub(super) fn of(&self, node: NodeId) -> Option<u32> {
        self.of.get(node.index()).copied()
    }

    /// The index of the client that sends requests to this node.
    pub(super) fn client(&self, node: NodeId) -> usize {
        let at = |place| self.order.iter().position(|known| *known == place).unwrap_or(self.order.len());
        self.of(node).map_or(0, at)
    }

    /// Whether requests go to this node's group unless another node is chosen.
    pub(super) fn is_home(&self, node: NodeId) -> bool {
        self.home.is_none() || self.of(node) == self.home
    }

    /// All groups except `here`, in the order of their clients.
    pub(super) fn others(&self, here: u32) -> impl Iterator<Item = u32> {
        self.order.iter().copied().filter(move |place| *place != here)
    }
}
