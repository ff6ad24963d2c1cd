//! The versions of the file format. They have the same keys but different defaults. The defaults are resolved when a file is
//! read, so a [`ScenarioFile`](super::ScenarioFile) holds only settings, and no version.

use super::schema;
use crate::model::preset::Store;
use crate::model::setup::Setup;
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Read, Table};
use ringside_core::{Config, Coordination};

/// The value of `ringside`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Edition {
    First = 1,
    Second = 2,
}

impl Edition {
    /// A document must say which version of the format it is in.
    pub(super) fn of(document: &Table<'_>) -> Read<Self> {
        let Some(item) = document.get("ringside") else {
            if document.misspells("ringside") {
                document.check_keys(&names(&schema::file()))?;
            }
            return Err(document.error("missing \"ringside = 2\": a scenario file begins with this line"));
        };
        match item.number(0..=i64::MAX.unsigned_abs()) {
            Ok(1) => Ok(Self::First),
            Ok(2) => Ok(Self::Second),
            Ok(other) => Err(item.error(format_args!(
                "ringside = {other} is another version of the format; this Ringside reads versions 1 and 2: write ringside = 2"
            ))),
            Err(_) => Err(item.wanted("1 or 2, the version of the format")),
        }
    }

    /// The version to write a file in: the one whose default `coordinator` matches `setup`, so that the key can be left out.
    pub(super) fn for_writing(setup: &Setup) -> Self {
        if setup.config.any_node_coordinates() { Self::Second } else { Self::First }
    }

    /// The default settings in this version of the format, for a file with this preset or with none. They have the preset's
    /// routing, and [`Store::apply`] adds the rest.
    pub(super) fn defaults(self, preset: Option<Store>) -> Config {
        match (self, preset) {
            (Self::First, _) => Config::default(),
            (Self::Second, None) => Config { coordinator: Coordination::Any, ..Config::default() },
            (Self::Second, Some(store)) => Config::default().with_routing_of(&store.config()),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::model::preset::Store;
    use crate::model::scenario::ScenarioFile;

    fn file(format: u8, cluster: &str) -> ScenarioFile {
        ScenarioFile::parse(&format!("ringside = {format}\ncluster = {{ {cluster} }}")).unwrap()
    }

    #[test]
    fn format_2_is_format_1_with_other_defaults() {
        let cassandra = |more| {
            format!(
                "preset = 'cassandra', coordinator = 'any', hint_holder = 'coordinator', rules = 'cassandra'{more}"
            )
        };
        for (second, first) in [
            ("", "coordinator = 'any'"),
            ("coordinator = 'replica'", ""),
            ("preset = 'riak'", "preset = 'riak', coordinator = 'any'"),
            ("preset = 'cassandra'", &cassandra(", read_fanout = 'needed', read_repair = 'blocking'")),
            ("preset = 'cassandra', read_fanout = 'all'", &cassandra("")),
            (
                "preset = 'cassandra', read_repair = 'off'",
                &cassandra(", read_fanout = 'needed', read_repair = 'off'"),
            ),
            (
                "preset = 'cassandra', coordinator = 'replica', hint_holder = 'fallback', read_fanout = 'all', rules = 'dynamo'",
                "preset = 'cassandra'",
            ),
        ] {
            let read = file(2, second);
            assert_eq!(read, file(1, first), "{second}");
            assert_eq!(ScenarioFile::parse(&read.to_toml()).unwrap(), read, "{second}");
        }
    }

    #[test]
    fn a_file_is_written_in_the_format_whose_coordinator_it_has() {
        for text in ["ringside = 1\n", "ringside = 2\n"] {
            assert_eq!(ScenarioFile::parse(text).unwrap().to_toml(), text);
        }
    }

    #[test]
    fn a_preset_that_is_applied_later_is_that_of_format_2() {
        for (word, store) in Store::WORDS {
            assert_eq!(store.applied_to(&file(1, "")), file(2, &format!("preset = '{word}'")));
        }
    }
}
