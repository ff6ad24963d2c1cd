//! Released items that are deprecated. The modules that had them re-export them.

#![expect(deprecated, reason = "this module implements and tests the deprecated items")]

use crate::format::builtin::OLDER;
use crate::import::{CLUSTER, Import};
use ringside_core::ReadFanout;

/// The name and the file of each built-in scenario that [`Scenario::parse`](crate::Scenario::parse) reads.
#[deprecated(note = "use `builtins()`, which also has the course and the playground")]
pub const BUILTIN: &[(&str, &str)] = OLDER;

/// A view of a run. The page ignores it. It remains because links of version 1 encode it.
#[deprecated(note = "use `StageView` of the scene crate, and put its name in the `&view=` part of the URL")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// `ring`
    Ring,
    /// `spacetime`
    Spacetime,
    /// `merkle`
    Merkle,
    /// `members`
    Members,
    /// `versions`
    Versions,
    /// `both`: ring and space-time diagram.
    Both,
}

impl View {
    /// Every view.
    pub const ALL: [Self; 6] =
        [Self::Ring, Self::Spacetime, Self::Merkle, Self::Members, Self::Versions, Self::Both];

    /// Its name in links and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ring => "ring",
            Self::Spacetime => "spacetime",
            Self::Merkle => "merkle",
            Self::Members => "members",
            Self::Versions => "versions",
            Self::Both => "both",
        }
    }
}

impl Import {
    /// With `read_fanout = "needed"`, so that gets ask replicas as Cassandra's do. `Scenario::parse` refuses that key, which is
    /// why [`Import::read`] leaves it out.
    #[deprecated = "use `Import::upgraded`, which also has Cassandra's coordinator, hints and read repair"]
    #[must_use]
    pub fn with_needed_reads(mut self) -> Self {
        let options = self.file.ring_options().clone();
        if let Some(at) = self.toml.rfind(CLUSTER).filter(|_| options.read_fanout() != ReadFanout::Needed) {
            self.toml.insert_str(at + CLUSTER.len(), "read_fanout = \"needed\"\n");
            self.file = self.file.with_ring_options(options.with_read_fanout(ReadFanout::Needed));
        }
        self
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn released_programs_can_read_every_scenario_of_their_list() {
        assert_eq!(super::BUILTIN.len(), 39);
        for (name, file) in super::BUILTIN {
            assert_eq!(crate::model::scenario::Scenario::parse(file).err(), None, "{name}");
        }
    }
}
