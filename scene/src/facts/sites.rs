//! Finds the *sites*, which are datacenters and racks, that a set of nodes or links consists of.
//!
//! A step about a site is read as one action for each of its nodes, so the site's name must be found again from those.

use crate::View;
use ringside_core::NodeId;
use ringside_core::order::sort;
use ringside_sim::faults::FaultPeriod;
use ringside_sim::{Act, LinkChange, NodeState, Recording, Setup, Trace};
use std::mem::discriminant;
use std::ops::Range;

/// A datacenter or a rack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Site {
    /// Its name in a scenario file, such as `west` or `west/r1`.
    pub(crate) name: String,
    /// Its nodes, sorted.
    pub(crate) nodes: Vec<NodeId>,
}

/// A set of nodes, as whole sites and the nodes that remain.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Grouped {
    pub(crate) sites: Vec<Site>,
    pub(crate) others: Vec<NodeId>,
}

/// The links from each of some nodes to each of some nodes.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Bundle {
    pub(crate) from: Vec<NodeId>,
    pub(crate) to: Vec<NodeId>,
    /// Whether the links in the other direction belong to it too.
    pub(crate) is_both_ways: bool,
}

impl Grouped {
    /// As [`Grouped::within`], in the cluster as it is at a position.
    pub(crate) fn of(recording: &Recording, position: u64, nodes: &[NodeId]) -> Self {
        Self::within(recording.setup(), recording.faults().nodes_at(position), nodes)
    }

    /// Groups the `nodes`, datacenters first. A site is whole if they include all its nodes in the sorted `cluster`.
    pub(crate) fn within(setup: &Setup, cluster: &[NodeId], nodes: &[NodeId]) -> Self {
        let mut grouped = Self { sites: Vec::new(), others: nodes.to_vec() };
        sort(&mut grouped.others);
        grouped.others.dedup();
        // A single node stands for its datacenter only if that has no other. It never stands for its rack, since an imported cluster
        // often has a rack for each node.
        for datacenter in &setup.centres {
            let site = Site { name: datacenter.name.clone(), nodes: datacenter.nodes.clone() };
            grouped.take(site, cluster, datacenter.nodes.len().clamp(1, 2));
        }
        for rack in racks(setup, &grouped.others) {
            grouped.take(rack, cluster, 2);
        }
        grouped
    }

    /// The number of its nodes.
    pub(crate) fn len(&self) -> usize {
        self.sites.iter().map(|site| site.nodes.len()).sum::<usize>() + self.others.len()
    }

    /// The number of names that it takes to list it.
    pub(crate) const fn names(&self) -> usize {
        self.sites.len() + self.others.len()
    }

    /// Moves the nodes of `site` out of `others`, if it is whole and has at least `least` nodes in the `cluster`.
    fn take(&mut self, site: Site, cluster: &[NodeId], least: usize) {
        let mut present = site.nodes.iter().filter(|node| cluster.binary_search(node).is_ok());
        if present.clone().count() >= least && present.all(|node| self.others.binary_search(node).is_ok()) {
            let nodes = self.others.extract_if(.., |node| site.nodes.binary_search(node).is_ok()).collect();
            self.sites.push(Site { nodes, ..site });
        }
    }
}

/// The racks of these nodes. A rack whose name occurs in several datacenters comes once for all of them, and then once for each.
fn racks(setup: &Setup, nodes: &[NodeId]) -> Vec<Site> {
    let mut racks: Vec<Site> = Vec::new();
    for (node, name) in nodes.iter().filter_map(|node| Some((*node, setup.zone(*node)?))) {
        let local = setup.centre(node).map(|datacenter| format!("{datacenter}/{name}"));
        for name in [name.to_owned()].into_iter().chain(local) {
            if racks.iter().all(|rack| rack.name != name) {
                racks.push(Site { nodes: setup.group(&name), name });
            }
        }
    }
    racks
}

/// Whether the site of these nodes is down: it has nodes that have not left the cluster, and none of them is up.
pub(crate) fn is_down(view: &View<'_>, nodes: &[NodeId]) -> bool {
    let mut members = nodes.iter().filter(|node| view.state(**node) != NodeState::Left).peekable();
    members.peek().is_some() && members.all(|node| !view.is_up(*node))
}

/// Whether a node is down with the whole of its datacenter.
pub(crate) fn is_in_outage(view: &View<'_>, node: NodeId) -> bool {
    view.setup().centres.iter().any(|centre| centre.nodes.contains(&node) && is_down(view, &centre.nodes))
}

/// The sides of a partition, with only the nodes of the sorted `cluster`.
pub(crate) fn of_sides(setup: &Setup, cluster: &[NodeId], sides: &[Vec<NodeId>]) -> Vec<Grouped> {
    let in_cluster = |side: &Vec<NodeId>| {
        let nodes: Vec<NodeId> =
            side.iter().copied().filter(|node| cluster.binary_search(node).is_ok()).collect();
        (!nodes.is_empty()).then(|| Grouped::within(setup, cluster, &nodes))
    };
    sides.iter().filter_map(in_cluster).collect()
}

/// The sites that the action at `position` crashes, restarts, pauses or resumes, together with the actions around it. Empty if its node
/// is in no such site, or if none of those actions has an effect.
pub(crate) fn of_action(recording: &Recording, position: u64) -> Vec<Site> {
    let trace = recording.trace();
    let Some(own) = trace.act_at(position) else { return Vec::new() };
    let nodes_of_kind = |act: &Act| {
        let (Act::Crash(node) | Act::Restart(node) | Act::Pause(node) | Act::Resume(node)) = act else {
            return None;
        };
        (discriminant(act) == discriminant(own)).then_some(*node)
    };
    let Some(own_node) = nodes_of_kind(own) else { return Vec::new() };
    let (positions, nodes) = simultaneous(trace, position, nodes_of_kind);
    let is_changed = |period: &FaultPeriod| {
        positions.contains(&period.from.position)
            || period.to.is_some_and(|to| positions.contains(&to.position))
    };
    let mut sites = Grouped::of(recording, position, &nodes).sites;
    sites.retain(|site| site.nodes.len() > 1);
    let has_node = sites.iter().any(|site| site.nodes.contains(&own_node));
    if has_node && recording.faults().all().iter().any(is_changed) { sites } else { Vec::new() }
}

/// The unbroken run of actions around `position`, at its instant, from which `pick` takes something: their positions, and what it takes.
fn simultaneous<T>(trace: &Trace, position: u64, pick: impl Fn(&Act) -> Option<T>) -> (Range<u64>, Vec<T>) {
    let picked =
        |other: u64| pick(trace.act_at(other).filter(|_| trace.time_of(other) == trace.time_of(position))?);
    let first =
        (1..position).rev().take_while(|earlier| picked(*earlier).is_some()).last().unwrap_or(position);
    let all: Vec<T> = (first..).map_while(picked).collect();
    (first..first + all.len() as u64, all)
}

/// The bundle of links that has the `change` at `position`, among those that the actions around it change in the same way at one instant.
pub(crate) fn bundle_of_change(recording: &Recording, position: u64, change: &LinkChange) -> Option<Bundle> {
    let (_, links) = simultaneous(recording.trace(), position, |act| {
        let Act::Link(other) = act else { return None };
        (*other == LinkChange { from: other.from, to: other.to, ..*change }).then_some((other.from, other.to))
    });
    bundles(&links).into_iter().find(|bundle| {
        let has = |from, to| bundle.from.contains(from) && bundle.to.contains(to);
        has(&change.from, &change.to) || bundle.is_both_ways && has(&change.to, &change.from)
    })
}

/// Divides links into a few bundles.
pub(crate) fn bundles(links: &[(NodeId, NodeId)]) -> Vec<Bundle> {
    let mut links = links.to_vec();
    sort(&mut links);
    links.dedup();
    if let Some(bundle) = overlapping(&links) {
        return vec![bundle];
    }
    let mut one_way: Vec<Bundle> = Vec::new();
    for of_sender in links.chunk_by(|one, other| one.0 == other.0) {
        let sender = of_sender[0].0;
        let to: Vec<NodeId> = of_sender.iter().map(|(_, to)| *to).collect();
        match one_way.iter_mut().find(|bundle| bundle.to == to) {
            Some(bundle) => bundle.from.push(sender),
            None => one_way.push(Bundle { from: vec![sender], to, is_both_ways: false }),
        }
    }
    let mut bundles: Vec<Bundle> = Vec::new();
    for bundle in one_way {
        match bundles.iter_mut().find(|mirror| mirror.from == bundle.to && mirror.to == bundle.from) {
            Some(mirror) => mirror.is_both_ways = true,
            None => bundles.push(bundle),
        }
    }
    bundles
}

/// The sorted links as one bundle in which some senders are also receivers, as within a datacenter. No node has a link to itself, so
/// those senders all have different receivers.
fn overlapping(links: &[(NodeId, NodeId)]) -> Option<Bundle> {
    let (mut from, mut to): (Vec<NodeId>, Vec<NodeId>) = links.iter().copied().unzip();
    sort(&mut to);
    from.dedup();
    to.dedup();
    let shared = from.iter().filter(|node| to.binary_search(node).is_ok()).count();
    let is_complete = links.len() + shared == from.len() * to.len();
    (shared > 0 && links.len() > 2 && is_complete).then_some(Bundle { from, to, is_both_ways: false })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bundles_of_any_links_have_exactly_those_links() {
        let all: Vec<(NodeId, NodeId)> = (0..16)
            .map(|index| (NodeId(index / 4), NodeId(index % 4)))
            .filter(|(from, to)| from != to)
            .collect();
        for chosen in 0..1 << all.len() {
            let links: Vec<_> = all
                .iter()
                .enumerate()
                .filter(|(index, _)| chosen >> index & 1 == 1)
                .map(|(_, link)| *link)
                .collect();
            let mut found = Vec::new();
            for bundle in bundles(&links) {
                for (from, to) in
                    all.iter().filter(|(from, to)| bundle.from.contains(from) && bundle.to.contains(to))
                {
                    found.push((*from, *to));
                    found.extend(bundle.is_both_ways.then_some((*to, *from)));
                }
            }
            found.sort();
            assert_eq!(found, links);
        }
    }
}
