//! The changes of settings that may remove a violation, and how an operator of another store would make them.

use crate::model::preset::Store;
use crate::model::setup::Setup;
use crate::model::vocabulary::{ConfigChange, SETTINGS, level_name};
use ringside_core::{Config, Counters, Level, Quorum, ReadRepair, Tombstones, Versions};

/// One setting, changed towards safety. A larger N is not included: it only makes counterexamples longer than the search
/// allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Dotted,
    PerActor,
    Sync,
    Blocking,
    Strict,
    WholeVectors,
    KeepTombstones,
    AntiEntropy,
    Reads(Level),
    Writes(Level),
}

impl Change {
    /// The changes that would alter `setup` and that `store`, if given, offers. The smaller changes come first.
    pub(super) fn all(setup: &Setup, store: Option<Store>) -> Vec<Self> {
        let config = &setup.config;
        let mut all = vec![
            Self::Dotted,
            Self::PerActor,
            Self::Sync,
            Self::Blocking,
            Self::Strict,
            Self::WholeVectors,
            Self::KeepTombstones,
            Self::AntiEntropy,
        ];
        let has_levels =
            config.read_level.is_some() || config.write_level.is_some() || store == Some(Store::Cassandra);
        let levels = match (setup.centres.is_empty(), has_levels) {
            (true, false) => (2..=config.n).map(Level::Count).collect(),
            (true, true) => vec![Level::Quorum, Level::All],
            (false, _) => vec![Level::LocalQuorum, Level::Quorum, Level::EachQuorum, Level::All],
        };
        let raises = |from: Level, to: Level| {
            from == Level::Any
                || from.of(config.n) < to.of(config.n)
                || !setup.centres.is_empty() && from != Level::All
        };
        for level in levels {
            all.extend(raises(config.writes(), level).then_some(Self::Writes(level)));
            all.extend(raises(config.reads(), level).then_some(Self::Reads(level)));
        }
        all.retain(|change| {
            applied(setup, &[*change]) != *setup
                && store.is_none_or(|store| change.in_words_of(store).is_some())
        });
        all
    }

    /// The change as a line of `[cluster]`.
    pub(super) fn setting(self) -> String {
        let fixed = match self {
            Self::Dotted => "versions = \"dotted\"",
            Self::PerActor => "counters = \"per-actor\"",
            Self::Sync => "sync = \"every-write\"",
            Self::Blocking
            | Self::Strict
            | Self::WholeVectors
            | Self::KeepTombstones
            | Self::AntiEntropy
            | Self::Reads(_)
            | Self::Writes(_) => "",
        };
        let live = self.live();
        let line = SETTINGS
            .iter()
            .find_map(|setting| Some(format!("{} = {}", setting.key.name, setting.written(&live)?)));
        line.unwrap_or_else(|| fixed.to_owned())
    }

    /// The cost of the change that a simulated run does not show, as a sentence.
    pub(super) fn price(self, config: &Config) -> &'static str {
        match self {
            Self::Blocking if config.reads_only_needed() => {
                "A get waits until the replicas that it read hold its result, and fails if they cannot."
            }
            Self::Dotted => "Clients must merge the siblings of concurrent writes.",
            Self::PerActor => "Counters grow faster.",
            Self::Sync => "Real disks take time to sync, which is not simulated.",
            Self::Blocking => {
                "A get waits until N − R + 1 replicas hold its result, and fails if they cannot."
            }
            Self::Strict => "Fallbacks no longer answer for slow or unreachable replicas.",
            Self::WholeVectors => "Version vectors grow without limit.",
            Self::KeepTombstones => "Tombstones take space for ever.",
            Self::AntiEntropy => "Nodes compare Merkle trees in the background.",
            Self::Reads(_) => "Gets wait for more replicas.",
            Self::Writes(_) => "Puts wait for more replicas.",
        }
    }

    /// How an operator of `store` makes this change, as a clause. `None` if the store does not offer it.
    pub(super) fn in_words_of(self, store: Store) -> Option<String> {
        let words = match (store, self) {
            (Store::Cassandra, Self::Reads(level) | Self::Writes(level)) => {
                let verb = if matches!(self, Self::Reads(_)) { "read" } else { "write" };
                return Some(format!(
                    "{verb} at {}",
                    level_name(level).to_ascii_uppercase().replace('-', "_")
                ));
            }
            (_, Self::Reads(level) | Self::Writes(level)) => {
                return (!level.is_local() && level != Level::EachQuorum)
                    .then(|| format!("set {}", self.setting().replace('"', "")));
            }
            (Store::Cassandra, Self::Blocking) => "leave the table's read_repair at BLOCKING, its default",
            (Store::Cassandra, Self::Sync) => "set commitlog_sync to batch",
            (Store::Cassandra, Self::KeepTombstones) => {
                "raise gc_grace_seconds so far that no tombstone is purged"
            }
            (Store::Cassandra, Self::AntiEntropy) => "run nodetool repair regularly",
            (Store::Riak, Self::Strict) => "set pr and pw to the values of r and w",
            (Store::Riak, Self::Dotted) => "set allow_mult and dvv_enabled to true",
            (Store::Riak, Self::Sync) => "set bitcask.sync.strategy to o_sync",
            (Store::Riak, Self::KeepTombstones) => "set delete_mode to keep",
            (Store::Riak, Self::AntiEntropy) => "set anti_entropy to active",
            _ => return None,
        };
        Some(words.to_owned())
    }

    /// The part of this change that can be applied to a running cluster.
    fn live(self) -> ConfigChange {
        let mut change = ConfigChange::default();
        match self {
            Self::Dotted | Self::PerActor | Self::Sync => {}
            Self::Blocking => change.read_repair = Some(ReadRepair::Blocking),
            Self::Strict => change.quorum = Some(Quorum::Strict),
            Self::WholeVectors => change.clock_limit = Some(0),
            Self::KeepTombstones => change.tombstones = Some(Tombstones::Keep),
            Self::AntiEntropy => change.anti_entropy = Some(Config::default().anti_entropy),
            Self::Reads(Level::Count(r)) => change.r = Some(r),
            Self::Writes(Level::Count(w)) => change.w = Some(w),
            Self::Reads(level) => change.read_level = Some(level),
            Self::Writes(level) => change.write_level = Some(level),
        }
        change
    }
}

pub(super) fn applied(setup: &Setup, changes: &[Change]) -> Setup {
    let mut setup = setup.clone();
    for change in changes {
        setup.config = change.live().apply(&setup.config);
        if *change == Change::Dotted {
            setup.config.versions = Versions::Dotted;
        } else if *change == Change::PerActor {
            setup.config.counters = Counters::PerActor;
        } else if *change == Change::Sync {
            setup.sync = None;
        }
    }
    setup
}

/// Whether gets wait for a majority of the replicas. Cassandra's blocking read repair makes only such reads monotonic.
pub(super) fn reads_a_quorum(config: &Config) -> bool {
    config.reads().of(config.n) > config.n / 2
}
