//! The parts of [`RuleSet`] that the simulator carries out, since they concern clients, operators and the network.

use super::setup::Setup;
use ringside_core::{RuleSet, Versions};

impl Setup {
    /// Whether a write gets its timestamp when its client sends it, from the clock of the node that it asks. Otherwise its
    /// coordinator stamps it when it makes the version.
    #[must_use]
    pub fn clients_stamp_writes(&self) -> bool {
        self.config.rules == RuleSet::Cassandra && self.config.versions == Versions::LastWriteWins
    }

    /// Whether a node discards a request, or a message that asks it for work on one, that is older than the timeout.
    pub(crate) fn requests_expire(&self) -> bool {
        self.config.rules == RuleSet::Cassandra
    }

    /// Whether a repair covers all replicas of its node's ranges: it needs every peer, and makes a second pass. Otherwise the node
    /// makes one exchange with each peer that it reaches.
    #[must_use]
    pub fn repairs_all_replicas(&self) -> bool {
        self.config.rules == RuleSet::Cassandra
    }

    /// Whether a workload's client asks a replica of its key, as a token-aware driver does.
    #[must_use]
    pub fn clients_ask_replicas(&self) -> bool {
        self.config.rules == RuleSet::Cassandra
    }
}
