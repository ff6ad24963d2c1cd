//! Which requests a change of settings affects: R concerns only gets, and W only puts and deletes.

use ringside_core::Config;
use ringside_sim::{ConfigChange, Op};

/// The kinds of request that a change of settings affects.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Governed {
    Gets,
    Writes,
    All,
}

impl Governed {
    pub(super) fn by(change: &ConfigChange) -> Self {
        let for_gets = ConfigChange { r: change.r, read_level: change.read_level, ..ConfigChange::default() };
        let for_writes =
            ConfigChange { w: change.w, write_level: change.write_level, ..ConfigChange::default() };
        if *change == for_gets {
            Self::Gets
        } else if *change == for_writes {
            Self::Writes
        } else {
            Self::All
        }
    }

    pub(super) const fn includes(self, op: &Op) -> bool {
        match self {
            Self::Gets => !op.kind.is_write(),
            Self::Writes => op.kind.is_write(),
            Self::All => true,
        }
    }

    pub(super) const fn noun(self) -> &'static str {
        match self {
            Self::Gets => "get",
            Self::Writes => "put",
            Self::All => "request",
        }
    }

    /// `config`, in which the quorum that does not concern these requests is that of `other`.
    pub(super) fn part_of(self, config: &Config, other: &Config) -> Config {
        match self {
            Self::Gets => Config { w: other.w, write_level: other.write_level, ..config.clone() },
            Self::Writes => Config { r: other.r, read_level: other.read_level, ..config.clone() },
            Self::All => config.clone(),
        }
    }
}

/// Whether a request that ran under `own` would meet other rules under `other`.
pub(super) fn affects(op: &Op, own: &Config, other: &Config) -> bool {
    let kind = if op.kind.is_write() { Governed::Writes } else { Governed::Gets };
    kind.part_of(other, own) != *own
}
