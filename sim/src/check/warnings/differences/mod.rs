//! Warnings about rules in which Cassandra or Riak differs, once such a rule has taken effect. `docs/reference/comparison.md` lists them.
//!
//! A difference from Cassandra has a warning only if Cassandra could lose data, or fail a request, where this run does not.

mod departures;
mod requests;
#[cfg(test)]
mod tests;
mod writes;

use crate::history::snapshot::Snapshot;
use crate::model::act::Act;
use crate::model::preset::Store;
use crate::model::setup::Setup;
use crate::recording::Recording;
use requests::{CASSANDRA_RULES, RIAK_RULES, Request};
use ringside_core::ring::Placement;
use ringside_core::{Config, Level, Quorum, RuleSet, Versions};
use std::cell::OnceCell;

/// The name of the store that [`differences`] compares a run with: Riak for a ring of fixed partitions, else Cassandra.
#[must_use]
pub const fn compared_store(setup: &Setup) -> &'static str {
    if suggests_riak(setup) { "Riak" } else { "Cassandra" }
}

/// One sentence or two for each rule that the [`compared_store`] does not share and that has affected the run up to the
/// snapshot.
///
/// A setup does not record its preset. So for Cassandra, only runs with requests that suggest it are examined: those at a
/// named level, with datacenters, or with strict quorums and last-write-wins. Lessons get no such warnings.
#[must_use]
pub fn differences(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let (setup, trace) = (recording.setup(), recording.trace());
    if recording.scenario().lesson.is_some() {
        return Vec::new();
    }
    let is_riak = suggests_riak(setup);
    let rules = if is_riak { RIAK_RULES } else { CASSANDRA_RULES };
    let pending = OnceCell::new();
    let mut found = vec![None; rules.len()];
    let (mut config, mut acts, mut examined) = (setup.config.clone(), trace.acts().peekable(), false);
    for op in trace.requests().iter().take_while(|op| op.start_at <= snapshot.position) {
        while let Some((_, event)) = acts.next_if(|(position, _)| *position <= op.start_at) {
            if let Some(Act::Set(change)) = event.act() {
                config = change.apply(&config);
            }
        }
        let level = op.level.unwrap_or(if op.kind.is_write() { config.writes() } else { config.reads() });
        let Some(end) =
            op.end_by(snapshot.position).filter(|_| is_riak || suggests_cassandra(setup, &config, level))
        else {
            continue;
        };
        let request = Request {
            recording,
            position: snapshot.position,
            config: &config,
            op,
            end,
            level,
            pending: &pending,
        };
        for (warning, rule) in found.iter_mut().zip(rules).filter(|(warning, _)| warning.is_none()) {
            *warning = rule(&request);
        }
        examined = true;
    }
    if examined && !is_riak {
        found.insert(0, without_rules(setup));
        found.push(divided_replicas(setup));
        found.extend(departures::warnings(recording, snapshot));
    }
    found.into_iter().flatten().collect()
}

const fn suggests_riak(setup: &Setup) -> bool {
    matches!(setup.placement, Placement::Partitions(_))
}

fn suggests_cassandra(setup: &Setup, config: &Config, level: Level) -> bool {
    !matches!(level, Level::Count(_))
        || !setup.centres.is_empty()
        || (config.quorum, config.versions) == (Quorum::Strict, Versions::LastWriteWins)
}

/// Warns of a run with Cassandra's settings but not its rules, such as a file of format 1 or an old link.
fn without_rules(setup: &Setup) -> Option<String> {
    (Store::of(setup) == Some(Store::Cassandra) && setup.config.rules != RuleSet::Cassandra).then(|| {
        "This run has Cassandra's settings, but not its rules for timestamps, retries, hints, repairs and racks, so faults have \
         other effects there. For those, write rules = \"cassandra\" in [cluster]."
            .to_owned()
    })
}

/// Warns if a single N seems to have been divided among the datacenters; Cassandra applies it to each. A setup does not record
/// this, but an N of 2 or 3 almost always was divided, except under the Cassandra preset, which never divides N.
fn divided_replicas(setup: &Setup) -> Option<String> {
    let (n, datacenters) = (setup.config.n, &setup.centres);
    let shares = ringside_core::ring::Centre::share(n, datacenters.iter().map(|_| Vec::new()));
    let divided = datacenters.iter().zip(shares).all(|(datacenter, share)| datacenter.copies == share.copies);
    let has_room = datacenters
        .iter()
        .any(|datacenter| datacenter.copies < n && datacenter.nodes.len() > datacenter.copies as usize);
    let has_preset = Store::of(setup) == Some(Store::Cassandra)
        && setup.config.timeout == Store::Cassandra.config().timeout;
    ((2..=3).contains(&n) && divided && has_room && !has_preset).then(|| {
        let shares: Vec<String> = datacenters.iter().map(|datacenter| datacenter.copies.to_string()).collect();
        format!(
            "N = {n} is the total of all datacenters: {}. In Cassandra, and with preset = \"cassandra\", one replication \
             factor applies to each datacenter.",
            shares.join(" + ")
        )
    })
}
