//! Decides whether the consistency levels of gets and puts guarantee overlapping quorums.
//!
//! A level guarantees a number of responses from each datacenter and in total. A get overlaps a put if their two numbers add up
//! to more than the replicas of a datacenter, or to more than all replicas. A local level applies to the datacenter of the node
//! that received the request, which the request never leaves.

use super::Evidence;
use crate::setup::Setup;
use crate::trace::Op;
use ringside_core::{Config, Key, Level};
use std::collections::{BTreeMap, BTreeSet};

/// A level and, where it matters, the datacenter of the node that was asked.
type Asked = (Level, Option<usize>);

/// Whether R, W and N alone decide: there are no datacenters, no request has its own level, and none accepts a hint as its
/// response.
pub(super) fn plain(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    let own = ops(evidence).any(|op| op.level.is_some());
    evidence.setup.centres.is_empty() && !own && configs.iter().all(|config| config.writes() != Level::Any)
}

/// Whether every get of a key must count an answer of a node that has acknowledged any earlier put of it.
pub(super) fn overlap(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    let setup = evidence.setup;
    by_key(evidence, configs)
        .values()
        .all(|(gets, writes)| gets.iter().all(|get| writes.iter().all(|write| meet(setup, *get, *write))))
}

/// Whether all gets of a key use one level and, where that matters, one datacenter. Then later gets find what blocking read
/// repair wrote.
pub(super) fn gets_share_one_level(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    by_key(evidence, configs).values().all(|(gets, _)| gets.len() <= 1)
}

/// Whether every get waits for every replica of its key.
pub(super) fn gets_wait_for_all(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    let all = |level: Level| {
        (evidence.setup.centres.is_empty() || !level.is_local() && level != Level::EachQuorum)
            && level.of(configs[0].n) >= configs[0].n
    };
    let own = ops(evidence).filter(|op| !op.kind.is_write()).filter_map(|op| op.level);
    configs.iter().map(Config::reads).chain(own).all(all)
}

fn ops(evidence: Evidence<'_>) -> impl Iterator<Item = &Op> {
    evidence.trace.ops.iter().take_while(move |op| op.start_at <= evidence.position)
}

/// For each key, the levels of its gets and writes. A request without its own level may have run under any of the settings.
fn by_key<'a>(
    evidence: Evidence<'a>,
    configs: &[Config],
) -> BTreeMap<&'a Key, (BTreeSet<Asked>, BTreeSet<Asked>)> {
    let setup = evidence.setup;
    let mut keys: BTreeMap<&Key, (BTreeSet<Asked>, BTreeSet<Asked>)> = BTreeMap::new();
    for op in ops(evidence) {
        let (gets, writes) = keys.entry(&op.key).or_default();
        let home = setup.centres.iter().position(|centre| centre.nodes.contains(&op.via));
        let asked = |level: Level| (level, home.filter(|_| level.is_local()));
        let is_write = op.kind.is_write();
        let all = configs.iter().map(|config| if is_write { config.writes() } else { config.reads() });
        let levels = op.level.map_or_else(|| all.collect(), |level| vec![level]);
        if is_write { writes } else { gets }.extend(levels.into_iter().map(asked));
    }
    keys
}

fn meet(setup: &Setup, get: Asked, write: Asked) -> bool {
    let n = setup.config.n;
    let (gets, writes) = (least(setup, get), least(setup, write));
    let copies = setup.centres.iter().map(|centre| centre.copies).chain([n]);
    gets.iter().zip(&writes).zip(copies).any(|((get, write), copies)| get + write > copies)
}

/// How many answers a request counts at least from each datacenter, and in all.
fn least(setup: &Setup, (level, home): Asked) -> Vec<u32> {
    let (n, copies) = (setup.config.n, || setup.centres.iter().map(|centre| centre.copies));
    let each: Vec<u32> = match level {
        // A hint does not count as a replica.
        Level::Any => copies().map(|_| 0).collect(),
        Level::LocalOne | Level::LocalQuorum if !setup.centres.is_empty() => {
            let of = |(at, copies)| if home == Some(at) { level.of(copies) } else { 0 };
            copies().enumerate().map(of).collect()
        }
        Level::EachQuorum => copies().map(|copies| if copies > 0 { level.of(copies) } else { 0 }).collect(),
        // Even if all others are elsewhere.
        Level::Count(_) | Level::One | Level::Quorum | Level::All | Level::LocalOne | Level::LocalQuorum => {
            copies().map(|copies| (level.of(n) + copies).saturating_sub(n)).collect()
        }
    };
    let per_datacenter = !each.is_empty() && (level.is_local() || level == Level::EachQuorum);
    let all = if per_datacenter || level == Level::Any { each.iter().sum() } else { level.of(n) };
    each.into_iter().chain([all]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::Centre;
    use ringside_core::NodeId;

    fn setup(copies: &[u32]) -> Setup {
        let centre = |(at, copies): (u32, &u32)| Centre {
            name: format!("c{at}"),
            nodes: vec![NodeId(at)],
            copies: *copies,
        };
        let mut setup = Setup { centres: (0..).zip(copies).map(centre).collect(), ..Setup::default() };
        setup.config.n = if copies.is_empty() { 3 } else { copies.iter().sum() };
        setup
    }

    #[test]
    fn levels_meet_where_their_guarantees_exceed_the_copies() {
        use Level::{All, Any, Count, EachQuorum, LocalOne, LocalQuorum, One, Quorum};
        let (east, west) = (Some(0), Some(1));
        let three = setup(&[3, 3]);
        for (get, write, meets) in [
            ((LocalQuorum, east), (LocalQuorum, east), true),
            ((LocalQuorum, east), (LocalQuorum, west), false),
            ((LocalQuorum, west), (EachQuorum, None), true),
            ((EachQuorum, None), (LocalQuorum, west), true),
            ((Quorum, None), (Quorum, None), true),
            ((Quorum, None), (LocalQuorum, east), false),
            ((Quorum, None), (EachQuorum, None), true),
            ((LocalOne, east), (All, None), true),
            ((LocalOne, east), (EachQuorum, None), false),
            ((One, None), (Count(5), None), false),
            ((LocalQuorum, east), (Count(5), None), true),
            ((All, None), (Any, None), false),
            ((All, None), (One, None), true),
        ] {
            assert_eq!(meet(&three, get, write), meets, "{get:?} after {write:?}");
        }
        let one = setup(&[]);
        assert!(meet(&one, (LocalQuorum, None), (EachQuorum, None)), "one data centre");
        assert!(!meet(&one, (All, None), (Any, None)));
    }
}
