//! The consistency levels at which the requests of a run read and wrote each key.

use super::Evidence;
use crate::guarantee::{Asked, Settings};
use ringside_core::{Key, Level};
use std::collections::{BTreeMap, BTreeSet};

/// The requests of one key. One without its own level may have run under any of the settings.
#[derive(Default)]
struct Requests {
    gets: BTreeSet<Asked>,
    writes: BTreeSet<Asked>,
}

/// Whether every get of a key must count a replica that has acknowledged any earlier put of it.
pub(super) fn overlap(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    let replicas = settings.replicas(settings.config());
    let overlap = |Requests { gets, writes }: &Requests| {
        gets.iter().all(|get| writes.iter().all(|write| replicas.shared(*get, *write) > 0))
    };
    by_key(evidence, settings).values().all(overlap)
}

/// Whether all gets of a key use one level and, where that matters, one datacenter. Then later gets find what blocking read
/// repair wrote.
pub(super) fn gets_share_one_level(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    by_key(evidence, settings).values().all(|requests| requests.gets.len() <= 1)
}

/// Whether any two gets of a key must count a replica in common.
pub(super) fn gets_overlap(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    let replicas = settings.replicas(settings.config());
    let overlap = |Requests { gets, .. }: &Requests| {
        gets.iter().all(|get| gets.iter().all(|other| replicas.shared(*get, *other) > 0))
    };
    by_key(evidence, settings).values().all(overlap)
}

/// Whether some key was written at the level `any`, and read.
pub(super) fn read_a_write_at_any(evidence: Evidence<'_>, settings: &Settings<'_>) -> bool {
    let any = Asked::new(Level::Any, None);
    by_key(evidence, settings).values().any(|key| !key.gets.is_empty() && key.writes.contains(&any))
}

fn by_key<'a>(evidence: Evidence<'a>, settings: &Settings<'_>) -> BTreeMap<&'a Key, Requests> {
    let mut keys: BTreeMap<&Key, Requests> = BTreeMap::new();
    for op in evidence.trace.ops.iter().take_while(|op| op.start_at <= evidence.position) {
        let requests = keys.entry(&op.key).or_default();
        let home = evidence.setup.centres.iter().position(|centre| centre.nodes.contains(&op.via));
        for config in &settings.configs {
            if op.kind.is_write() {
                requests.writes.insert(Asked::new(op.level.unwrap_or(config.writes()), home));
            } else {
                requests.gets.insert(Asked::new(op.level.unwrap_or(config.reads()), home));
            }
        }
    }
    keys
}
