//! Dispatches version operations to the configured versioning mode.
//!
//! Code that creates, merges or compares versions goes through [`Rules`] instead of calling [`Siblings`] directly, so that the
//! mode applies consistently. Rules are stateless: they are the versioning part of a [`Config`].

use super::siblings::Write;
use super::{Content, Dot, Siblings, Ties, VersionVector, last_write_wins, per_key, plain, truncated};
use crate::config::{Config, Counters, Versions};
use crate::id::Actor;
use crate::mutant::{Health, Mutant};
use crate::time::Time;

/// Creates, merges and compares versions according to the versioning settings of a [`Config`]. Cheap to copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    versions: Versions,
    clock_limit: u32,
    counters: Counters,
    ties: Ties,
    health: Health,
}

impl Rules {
    /// The safe default: dotted version vector sets, with untruncated clocks and one counter per actor.
    pub const DOTTED: Self = Self {
        versions: Versions::Dotted,
        clock_limit: 0,
        counters: Counters::PerActor,
        ties: Ties::ByActor,
        health: Health::SOUND,
    };

    /// The rules for these settings.
    #[must_use]
    pub const fn of(config: &Config) -> Self {
        let Config { versions, clock_limit, counters, health, .. } = *config;
        Self { versions, clock_limit, counters, ties: Ties::of(config), health }
    }

    /// Issues the dot for the next write of `actor`, which has issued `minted` dots so far. `held` is the actor's state for the
    /// key, and `seen` is the client's context.
    #[must_use]
    pub fn mint(self, actor: Actor, minted: u64, held: &Siblings, seen: &VersionVector) -> Dot {
        match self.counters {
            Counters::PerActor => Dot { actor, counter: minted + 1 },
            Counters::PerKey => per_key::mint(actor, held, seen),
        }
    }

    /// Applies a write to `held`. `seen` is the client's context.
    ///
    /// # Panics
    /// With dotted versions, if `held` or `seen` already covers the write's dot; see [`Siblings::put`].
    pub fn put(self, held: &mut Siblings, write: Write, seen: &VersionVector, content: Content) {
        let everything = self.broken(Mutant::DropsUnseenSiblings).then(|| held.clock().clone());
        let nothing = self.broken(Mutant::KeepsSeenSiblings).then(VersionVector::new);
        let seen = everything.as_ref().or(nothing.as_ref()).unwrap_or(seen);
        let timeless = Write { wall: Time::ZERO, ..write };
        match self.versions {
            Versions::Dotted => held.put(timeless, seen, content),
            Versions::Plain => plain::put(held, timeless, seen, content),
            Versions::LastWriteWins => last_write_wins::put(held, write, seen, content, self.ties),
        }
        if self.clock_limit > 0 && held.clock().covers(write.dot) {
            truncated::minted(held, write.dot, write.wall, self.clock_limit);
        }
    }

    /// Whether this bug is injected. Only tests inject bugs.
    #[must_use]
    pub(crate) const fn broken(self, mutant: Mutant) -> bool {
        self.health.is(mutant)
    }

    /// Merges `other` into `held`. Commutative and idempotent in every mode, and also associative in the safe ones.
    pub fn merge(self, held: &mut Siblings, other: &Siblings) {
        let before = self.broken(Mutant::IgnoresClocks).then(|| held.clone());
        match self.versions {
            Versions::Dotted if self.clock_limit == 0 && !held.is_truncated() && !other.is_truncated() => {
                held.merge(other);
            }
            Versions::Dotted => truncated::merge(held, other, self.clock_limit),
            Versions::Plain => plain::merge(held, other, self.clock_limit),
            Versions::LastWriteWins => last_write_wins::merge(held, other, self.clock_limit, self.ties),
        }
        if let Some(before) = before {
            held.restore_versions(&before);
        }
    }

    /// Whether merging `other` into `held` would change nothing.
    #[must_use]
    pub fn descends(self, held: &Siblings, other: &Siblings) -> bool {
        if self == Self::DOTTED && !held.is_truncated() && !other.is_truncated() {
            return held.descends(other);
        }
        let mut merged = held.clone();
        self.merge(&mut merged, other);
        merged == *held
    }
}
