//! `versions = "last-write-wins"`: keeps one version per key, the one with the latest timestamp from its coordinator's wall
//! clock. [`Ties`] decides between equal timestamps.
//!
//! The order is total, so replicas always converge. But concurrent writes or clock skew silently lose data: a write through a
//! node with a slow clock is acknowledged and then discarded. A set's clock covers only the winning version and what its writer
//! had seen, so a client that reads it has not seen the losing versions.

use super::siblings::Write;
use super::{Content, Dot, Siblings, VersionVector, truncated};
use crate::config::{Config, RuleSet, Versions};

/// Which of two writes with the same timestamp wins under last-write-wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ties {
    /// That of the higher actor, and then its later one.
    ByActor,
    /// A delete, and then the value with the larger bytes, as in Cassandra. Actors decide between equal contents.
    ByContent,
}

impl Ties {
    /// The policy under these settings.
    #[must_use]
    pub const fn of(config: &Config) -> Self {
        match (config.versions, config.rules) {
            (Versions::LastWriteWins, RuleSet::Cassandra) => Self::ByContent,
            (Versions::LastWriteWins, RuleSet::Dynamo) | (Versions::Dotted | Versions::Plain, _) => {
                Self::ByActor
            }
        }
    }
}

pub(super) fn put(held: &mut Siblings, write: Write, seen: &VersionVector, content: Content, ties: Ties) {
    let mut alone = Siblings::new();
    let known = alone.make_mut();
    known.clock.join(seen);
    known.clock.add(write.dot);
    known.add(write, seen, content);
    if rank(&alone, ties) > rank(held, ties) {
        *held = alone;
    }
}

pub(super) fn merge(held: &mut Siblings, other: &Siblings, limit: u32, ties: Ties) {
    if rank(other, ties) > rank(held, ties) {
        held.clone_from(other);
    } else if rank(other, ties) == rank(held, ties) {
        held.make_mut().clock.join(other.clock());
    }
    truncated::truncate(held, limit);
}

/// The version that ranks highest wins: by time, then by content if that breaks ties, then by actor and counter. Where dots
/// repeat, the content decides.
fn rank(set: &Siblings, ties: Ties) -> Option<(i64, Option<&Content>, Dot, &Content)> {
    let ranks = set.versions().iter().map(|version| {
        let content = &version.content;
        (version.wall.as_signed_micros(), (ties == Ties::ByContent).then_some(content), version.dot, content)
    });
    ranks.max()
}
