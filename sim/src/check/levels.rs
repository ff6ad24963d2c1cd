//! The consistency levels at which the requests of a run read and wrote each key.

use super::Evidence;
use crate::check::guarantee::{Asked, Settings};
use ringside_core::{Key, Level};
use std::collections::{BTreeMap, BTreeSet};

/// The consistency levels of the gets and writes of one key. A request without a level of its own adds the default level of every
/// configuration of the run, since it may have run under any of them.
#[derive(Default)]
struct Levels {
    gets: BTreeSet<Asked>,
    writes: BTreeSet<Asked>,
}

/// Whether, for every key, each read quorum must share a replica with each write quorum.
pub(super) fn overlap(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    let replicas = settings.replicas(settings.config());
    let overlap = |Levels { gets, writes }: &Levels| {
        gets.iter().all(|get| writes.iter().all(|write| replicas.shared(*get, *write) > 0))
    };
    by_key(evidence, settings).values().all(overlap)
}

/// Whether all gets of each key use one consistency level and, for a local level, one datacenter. If so, a later get finds what
/// the blocking read repair of an earlier get wrote.
pub(super) fn gets_share_one_level(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    by_key(evidence, settings).values().all(|levels| levels.gets.len() <= 1)
}

/// Whether, for every key, the quorums of any two gets must share a replica.
pub(super) fn gets_overlap(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    let replicas = settings.replicas(settings.config());
    let overlap = |Levels { gets, .. }: &Levels| {
        gets.iter().all(|get| gets.iter().all(|other| replicas.shared(*get, *other) > 0))
    };
    by_key(evidence, settings).values().all(overlap)
}

/// Whether some key was both written at the consistency level `any` and read.
pub(super) fn read_a_write_at_any(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    let any = Asked::new(Level::Any, None);
    by_key(evidence, settings).values().any(|key| !key.gets.is_empty() && key.writes.contains(&any))
}

/// If a client has sent requests for one key through two datacenters, a clause for the report that says so. If `key` is given, only
/// that key counts.
pub(super) fn moved_client(evidence: Evidence<'_>, key: Option<&Key>) -> Option<String> {
    let requests = evidence.trace.requests().iter().take_while(|op| op.start_at <= evidence.position);
    let mut homes = BTreeMap::new();
    requests.filter(|op| key.is_none_or(|key| op.key == *key)).find_map(|op| {
        let datacenter = evidence.setup.centre(op.via)?;
        let home = *homes.entry((&op.client, &op.key)).or_insert(datacenter);
        (home != datacenter).then(|| format!("{} went from {home} to {datacenter}", op.client))
    })
}

fn by_key<'a>(evidence: Evidence<'a>, settings: &Settings<'_>) -> BTreeMap<&'a Key, Levels> {
    let mut keys: BTreeMap<&Key, Levels> = BTreeMap::new();
    for op in evidence.trace.ops().iter().take_while(|op| op.start_at <= evidence.position) {
        let levels = keys.entry(&op.key).or_default();
        let home = evidence.setup.centres.iter().position(|centre| centre.nodes.contains(&op.via));
        for config in &settings.configs {
            if op.kind.is_write() {
                levels.writes.insert(Asked::new(op.level.unwrap_or(config.writes()), home));
            } else {
                levels.gets.insert(Asked::new(op.level.unwrap_or(config.reads()), home));
            }
        }
    }
    keys
}
