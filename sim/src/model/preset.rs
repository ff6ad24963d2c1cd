//! Presets: the settings that come closest to Dynamo, Riak and Cassandra. `docs/reference/comparison.md` has their sources.

use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::model::vocabulary::ConfigChange;
use crate::support::spelling::value::MAX_SETTING;
use ringside_core::ring::Placement;
use ringside_core::{
    Config, Coordination, HintHolder, Level, Quorum, ReadFanout, ReadRepair, RuleSet, Span, Tombstones,
    Versions,
};

/// A store that has a preset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Store {
    /// Amazon's Dynamo, as published in 2007.
    Dynamo,
    /// Riak KV, with the defaults of a bucket type.
    Riak,
    /// Apache Cassandra 4 and later.
    Cassandra,
}

impl Store {
    /// The values of `preset`.
    pub(crate) const WORDS: [(&str, Self); 3] =
        [("dynamo", Self::Dynamo), ("riak", Self::Riak), ("cassandra", Self::Cassandra)];

    /// The preset of format 1: replaces the settings and the token placement. Nodes, datacenters, racks, the number of replicas, the network
    /// and the [routing](Config::with_routing_of) stay.
    pub fn apply(self, setup: &mut Setup) {
        let replicas = ConfigChange { n: Some(setup.config.n), ..ConfigChange::default() };
        setup.config = replicas.apply(&self.config()).with_routing_of(&setup.config);
        setup.placement = Placement::Random;
        match self {
            Self::Dynamo => {}
            Self::Riak => {
                // Riak's ring size is a power of two, and each node needs a partition.
                let nodes = u32::try_from(setup.names.len()).unwrap_or(Setup::MAX_NODES);
                setup.placement = Placement::Partitions(nodes.next_power_of_two().max(64));
            }
            Self::Cassandra => setup.vnodes = 16,
        }
    }

    /// A copy of `file` with this store's preset as version 2 of the file format defines it: [`Store::apply`], plus the store's
    /// coordinator, hint holder, read fan-out, read repair and rules.
    #[must_use]
    pub fn applied_to(self, file: &ScenarioFile) -> ScenarioFile {
        file.edited(|Scenario { setup, .. }| {
            setup.config = setup.config.clone().with_routing_of(&self.config());
            self.apply(setup);
            setup.config.read_repair = self.read_repair(setup.config.read_fanout);
        })
    }

    /// The read repair of this store's preset, in version 2 of the file format. Cassandra's is blocking only if a get asks just
    /// the replicas that it needs: if it asks all, blocking repair would make `LOCAL_ONE` wait for every local replica.
    pub(crate) fn read_repair(self, fanout: ReadFanout) -> ReadRepair {
        if self == Self::Cassandra && fanout == ReadFanout::Needed {
            ReadRepair::Blocking
        } else {
            ReadRepair::Async
        }
    }

    /// Its name in a sentence.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Dynamo => "Dynamo",
            Self::Riak => "Riak",
            Self::Cassandra => "Cassandra",
        }
    }

    /// The store whose preset these settings resemble: it has the same `versions`, and at least half of its other typical
    /// settings match. This is a guess, since a setup does not record its preset and a file may override any part of one.
    #[must_use]
    pub fn of(setup: &Setup) -> Option<Self> {
        let Config { versions, quorum, clock_limit, hint_window, anti_entropy, tombstones, timeout, .. } =
            setup.config;
        Self::WORDS.into_iter().map(|(_, store)| store).find(|store| {
            let its = store.config();
            let marks: &[bool] = match store {
                Self::Dynamo => &[clock_limit == its.clock_limit, hint_window == its.hint_window],
                Self::Riak => &[
                    matches!(setup.placement, Placement::Partitions(_)),
                    clock_limit == its.clock_limit,
                    hint_window == its.hint_window,
                    anti_entropy == its.anti_entropy,
                    tombstones == its.tombstones,
                    timeout == its.timeout,
                ],
                Self::Cassandra => &[
                    quorum == its.quorum,
                    anti_entropy == its.anti_entropy,
                    matches!(tombstones, Tombstones::Grace(_)),
                    timeout == its.timeout,
                    setup.config.read_level.is_some() || setup.config.write_level.is_some(),
                ],
            };
            versions == its.versions && 2 * marks.iter().filter(|mark| **mark).count() >= marks.len()
        })
    }

    /// The settings of its preset. Their routing is a part of the preset only in format 2.
    pub(crate) fn config(self) -> Config {
        let defaults = Config { coordinator: Coordination::Any, ..Config::default() };
        match self {
            Self::Dynamo => {
                Config { versions: Versions::Plain, clock_limit: 10, hint_window: MAX_SETTING, ..defaults }
            }
            Self::Riak => Config {
                read_level: Some(Level::Quorum),
                write_level: Some(Level::Quorum),
                clock_limit: 50,
                hint_window: MAX_SETTING,
                anti_entropy: Some(Span::from_secs(15)),
                tombstones: Tombstones::AllReplicas,
                timeout: Span::from_secs(60),
                ..defaults
            },
            Self::Cassandra => Config {
                read_level: Some(Level::LocalQuorum),
                write_level: Some(Level::LocalQuorum),
                quorum: Quorum::Strict,
                versions: Versions::LastWriteWins,
                anti_entropy: None,
                tombstones: Tombstones::Grace(Span::from_secs(864_000)),
                timeout: Span::from_secs(2),
                read_fanout: ReadFanout::Needed,
                hint_holder: HintHolder::Coordinator,
                rules: RuleSet::Cassandra,
                ..defaults
            },
        }
    }
}
