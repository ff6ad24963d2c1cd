//! Whether enough nodes can be reached for a request of a key.

use ringside_core::{Config, Key, Level, NodeId, Quorum};
use ringside_sim::Snapshot;

/// The most nodes that could count for a request through any running member: the key's replicas and, under a sloppy quorum, their
/// fallbacks. It is at most N.
pub(crate) fn countable(snapshot: &Snapshot, config: &Config, key: &Key) -> u32 {
    let members = snapshot.plan.members();
    let replicas = snapshot.plan.ring().preference(key, config.n);
    let candidates = if config.quorum == Quorum::Sloppy { members } else { &replicas[..] };
    let mut most = 0;
    for coordinator in members.iter().filter(|node| snapshot.nodes[node.index()].runs()) {
        let is_reached = |node: &&NodeId| snapshot.reachable(*coordinator, **node);
        most = most.max(candidates.iter().filter(is_reached).take(replicas.len()).count());
        if most == replicas.len() {
            break;
        }
    }
    most as u32
}

/// The kinds of request for which too few nodes can be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Blocked {
    Puts,
    Gets,
    Both,
}

impl Blocked {
    /// `None` if `countable` nodes suffice for both kinds. A level that counts by datacenter, or that a hint meets, is not examined.
    pub(crate) fn of(config: &Config, countable: u32) -> Option<Self> {
        let is_short = |level: Level| {
            !level.is_local()
                && !matches!(level, Level::Any | Level::EachQuorum)
                && level.of(config.n) > countable
        };
        match (is_short(config.writes()), is_short(config.reads())) {
            (true, true) => Some(Self::Both),
            (true, false) => Some(Self::Puts),
            (false, true) => Some(Self::Gets),
            (false, false) => None,
        }
    }
}
