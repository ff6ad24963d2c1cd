//! The effective N, R and W. An increase of N waits until the new replicas have their data. An R or W that was set together
//! with it also waits, because it was chosen for that N.
//!
//! The node keeps the configured values in memory, and the interim values on disk.

use crate::config::{Config, RuleSet};

impl Config {
    /// Whether each node applies a new N as soon as it is configured, so that new replicas are empty until a repair. Only a
    /// pending membership change delays a higher N, since its ranges were chosen for the old one.
    ///
    /// Otherwise a higher N is a membership change of its own, which first streams the keys to the new replicas.
    #[must_use]
    pub const fn changes_n_at_once(&self) -> bool {
        match self.rules {
            RuleSet::Dynamo => false,
            RuleSet::Cassandra => true,
        }
    }
}

/// A replication factor, with its read and write quorums.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Quorums {
    /// The replication factor.
    pub n: u32,
    /// The number of replies that a get waits for.
    pub r: u32,
    /// The number of acknowledgements that a put waits for.
    pub w: u32,
}

impl Quorums {
    pub(super) const fn of(config: &Config) -> Self {
        Self { n: config.n, r: config.r, w: config.w }
    }

    pub(super) const fn apply(self, config: &mut Config) {
        (config.n, config.r, config.w) = (self.n, self.r, self.w);
    }

    /// The same with `n` replicas.
    pub(super) fn with(self, n: u32) -> Self {
        Self { n, r: self.r.min(n), w: self.w.min(n) }
    }

    /// The effective quorums while a change of the settings from `old` to `new` waits for more replicas. A change of R or W
    /// without a change of N applies immediately.
    pub(super) const fn until(self, old: Self, new: Self) -> Self {
        let alone = new.n == old.n;
        let r = if alone && new.r != old.r { new.r } else { self.r };
        let w = if alone && new.w != old.w { new.w } else { self.w };
        Self { n: self.n, r, w }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn quorums(n: u32, r: u32, w: u32) -> Quorums {
        Quorums { n, r, w }
    }

    #[test]
    fn what_is_raised_with_n_waits_with_it_and_what_is_set_alone_does_not() {
        let (old, new) = (quorums(3, 2, 2), quorums(5, 3, 3));
        let waits = old.until(old, new).with(3);
        assert_eq!(waits, old);
        assert_eq!(waits.until(new, quorums(5, 3, 1)), quorums(3, 2, 1), "W alone acts at once");
        assert_eq!(quorums(5, 4, 5).with(3), quorums(3, 3, 3), "no more than there are replicas");
    }
}
