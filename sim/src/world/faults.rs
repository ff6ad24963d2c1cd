//! The faults and the membership changes that are in force in a world.

use super::World;
use crate::history::faults::{Fault, LinkFault};
use crate::history::snapshot::delays_higher_n;
use crate::support::delay::Delays;
use ringside_core::node::membership::Stamp;
use ringside_core::order::sort;
use ringside_core::{Change, NodeId, Want};

impl World {
    /// The faults of machines and of the network, without those of single links and the membership changes of nodes.
    pub(crate) fn faults(&self) -> Vec<Fault> {
        let mut faults = Vec::new();
        for (node, host) in self.scenario.setup.nodes().zip(&self.hosts) {
            let factor = self.links.slowness(node);
            let has_wrong_clock = host.clock.rate() != 0 || host.clock.ahead(self.now) != 0;
            faults.extend((host.used && host.node.is_none()).then_some(Fault::Down(node)));
            faults.extend(host.paused.then_some(Fault::Paused(node)));
            faults.extend((factor > 1).then_some(Fault::Slow(node, factor)));
            faults.extend(has_wrong_clock.then_some(Fault::WrongClock(node)));
        }
        let sides = self.links.sides(self.scenario.setup.nodes());
        faults.extend((sides.len() > 1).then_some(Fault::Partition(sides)));
        let network = &self.network;
        let has_other_delay = network.delay != self.scenario.setup.network.delay;
        faults.extend((network.loss.numerator > 0).then_some(Fault::Loss(network.loss)));
        faults.extend((network.duplicate.numerator > 0).then_some(Fault::Duplicates(network.duplicate)));
        // An action gives all kinds of message the same delay.
        faults.extend(has_other_delay.then_some(Fault::Delay(network.delay.write)));
        faults.extend(self.links.in_force().iter().copied().map(Fault::Hold));
        let is_raising = self.config.n > self.plan().replicas() && delays_higher_n(&self.config, self.plan());
        faults.extend(is_raising.then_some(Fault::RaisingN(self.config.n)));
        faults
    }

    pub(crate) fn faults_of_links(&self) -> Vec<Fault> {
        self.links.changed().flat_map(|((from, to), _)| self.faults_of_link(*from, *to)).collect()
    }

    /// The faults of one link. A link that was given its usual delay again, or no loss, counts as restored.
    pub(crate) fn faults_of_link(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = Fault> + use<> {
        let link = self.links.link(from, to);
        let usual = self.scenario.setup.delay_between(from, to).map_or(self.network.delay, Delays::all);
        let loss = link.loss.filter(|loss| loss.numerator > 0 && *loss != self.network.loss);
        let delay = link.delay.filter(|delay| Delays::all(*delay) != usual);
        [link.cut.then_some(LinkFault::Cut), loss.map(LinkFault::Loss), delay.map(LinkFault::Delay)]
            .into_iter()
            .flatten()
            .map(move |fault| Fault::Link(from, to, fault))
    }

    /// The membership change of the newest plan, and those that any disk records as requested for one of the `candidates`. Each
    /// candidate costs a look at every disk, so the caller names the nodes that can have a request.
    pub(crate) fn changes(&self, mut candidates: Vec<NodeId>) -> Vec<(NodeId, Want)> {
        let pending = match self.plan().pending() {
            Some(Change::Join(new)) => vec![(new.node, Want::Join)],
            Some(Change::Leave(node)) => vec![(*node, Want::Leave)],
            Some(Change::Replace { dead, new }) => vec![(new.node, Want::Replace { dead: *dead })],
            Some(Change::Remove(dead)) => dead.iter().map(|node| (*node, Want::Remove)).collect(),
            Some(Change::Replicas(_)) | None => Vec::new(),
        };
        candidates.extend(pending.iter().map(|(node, _)| node));
        sort(&mut candidates);
        candidates.dedup();
        let mut known = self.newest_members().clone();
        let change = |node: NodeId| {
            self.hosts.iter().for_each(|host| known.merge_entry(node, &host.disk().members));
            // A withdrawn change can still take effect until the claimant aborts it.
            let withdrawn = || pending.iter().find(|(of, _)| *of == node).copied();
            known.wish(node).map(|want| (node, want)).or_else(withdrawn)
        };
        candidates.into_iter().filter_map(change).collect()
    }

    /// The version of a node's entry in its own member map. It changes when the node makes or withdraws a request.
    pub(crate) fn own_stamp(&self, node: NodeId) -> Option<Stamp> {
        self.hosts[node.index()].disk().members.get(node).map(|member| member.stamp)
    }
}
