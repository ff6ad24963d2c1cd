//! How many of a key's replicas can be up in a datacenter, wherever the tokens are.
//!
//! The only rule used is the one that Cassandra and Ringside share: no rack gets a second replica before every rack has one.

use std::ops::RangeInclusive;

/// The numbers of nodes in one rack.
#[derive(Clone, Copy, Default)]
pub(super) struct Rack {
    pub(super) up: u32,
    pub(super) down: u32,
}

/// The fewest and the most of `replicas` that are up. The racks must have at least that many nodes.
pub(super) fn replicas_up(racks: &[Rack], replicas: u32) -> RangeInclusive<u32> {
    replicas - most(racks, replicas, |rack| rack.down)..=most(racks, replicas, |rack| rack.up)
}

/// The most replicas that can lie on certain nodes, of which a rack has `nodes`.
fn most(racks: &[Rack], replicas: u32, nodes: fn(&Rack) -> u32) -> u32 {
    let racks_with: u32 = racks.iter().map(|rack| u32::from(nodes(rack) > 0)).sum();
    let racks_without: u32 = racks.iter().map(|rack| u32::from(nodes(rack) == 0)).sum();
    if racks_with + racks_without >= replicas {
        racks_with.min(replicas)
    } else {
        racks.iter().map(nodes).sum::<u32>().min(replicas - racks_without)
    }
}
