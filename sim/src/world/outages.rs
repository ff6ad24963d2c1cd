//! For how long nodes have been down, paused or on another side of a partition, where that decides about hints.
//!
//! A long wait is affordable only without gossip, but then no node is ever suspected, and so the hint window would never pass. So the
//! simulator tells each node whom it would have suspected for that long.

use super::World;
use ringside_core::node::hints::HintWindow;
use ringside_core::{Actor, NodeId, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(super) struct Outages {
    /// Since when each node has been down or paused.
    stopped: BTreeMap<NodeId, Time>,
    /// The latest restart of each node. It knows of no outage from before.
    restarted: BTreeMap<NodeId, (Actor, Time)>,
    /// The partitions since the network was last whole, each with its beginning and the group of every node.
    partitions: Vec<(Time, Arc<[u32]>)>,
}

impl Outages {
    /// Since when `observer` has not heard of `node`; `None` if it hears of it.
    fn since(&self, observer: NodeId, node: NodeId) -> Option<Time> {
        // A machine that was added later is in the group of the unnamed nodes.
        let group = |groups: &[u32], of: NodeId| groups.get(of.index()).copied().unwrap_or(0);
        let separates = |(_, groups): &&(Time, Arc<[u32]>)| group(groups, observer) != group(groups, node);
        let split = self.partitions.iter().rev().take_while(separates).last().map(|(began, _)| *began);
        let began = split.into_iter().chain(self.stopped.get(&node).copied()).min()?;
        Some(self.restarted.get(&observer).map_or(began, |(_, restart)| began.max(*restart)))
    }
}

impl World {
    /// Records the outages that an action has begun or ended. Hints for a node that is back are due at once.
    pub(super) fn track_outages(&mut self) {
        if HintWindow::of(&self.config) != HintWindow::Outage {
            return;
        }
        let Self { outages, hosts, links, now, scenario, .. } = self;
        for (id, host) in scenario.setup.nodes().zip(hosts.iter()) {
            if host.used && (host.node.is_none() || host.paused) {
                outages.stopped.entry(id).or_insert(*now);
            } else {
                outages.stopped.remove(&id);
            }
            if host.actor.boot > 0 && outages.restarted.get(&id).is_none_or(|(actor, _)| *actor != host.actor)
            {
                outages.restarted.insert(id, (host.actor, *now));
            }
        }
        let groups: Arc<[u32]> = scenario.setup.nodes().map(|node| links.group(node)).collect();
        if groups.iter().all(|group| *group == 0) {
            outages.partitions.clear();
        } else if outages.partitions.last().is_none_or(|(_, last)| *last != groups) {
            outages.partitions.push((*now, groups));
        }
        let holders: Vec<NodeId> =
            self.up().filter(|(_, node)| !node.disk().hints.is_empty()).map(|(id, _)| id).collect();
        for id in holders {
            self.name_long_outages(id);
            Arc::make_mut(&mut self.hosts[id.index()]).plan(&mut self.wakes, id, self.now);
        }
    }

    /// Tells a node whom it would have suspected for longer than the hint window, unless it detects failures itself.
    pub(super) fn name_long_outages(&mut self, id: NodeId) {
        if HintWindow::of(&self.config) != HintWindow::Outage {
            return;
        }
        let Self { outages, config, now, .. } = self;
        let is_long = |node: &NodeId| {
            outages.since(id, *node).is_some_and(|since| now.since(since) > config.hint_window)
        };
        let long = if config.detects_failures() {
            Vec::new()
        } else if outages.partitions.is_empty() {
            outages.stopped.keys().copied().filter(is_long).collect()
        } else {
            self.scenario.setup.nodes().filter(is_long).collect()
        };
        if let Some(node) = &mut Arc::make_mut(&mut self.hosts[id.index()]).node {
            node.assume_long_outages(long);
        }
    }
}
