//! Deliberate bugs, for testing the property checkers. For each mutant there is a run that violates the expected property,
//! while the same run with correct nodes does not.
//!
//! Only the feature `mutants` can enable a bug. Without it `Health::is` is always false, and the compiler removes the checks.

/// A bug that can be injected into a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mutant {
    /// A replica acknowledges a write without storing it.
    AcknowledgesWithoutStoring,
    /// A replica overwrites its versions with those of a write or a repair instead of merging them.
    Overwrites,
    /// A put drops siblings that its client has not seen.
    DropsUnseenSiblings,
    /// A put keeps siblings that its client has seen.
    KeepsSeenSiblings,
    /// A merge ignores the other side's clock: it keeps versions that the other side has seen and dropped.
    IgnoresClocks,
    /// Read repair is left out.
    SkipsReadRepair,
    /// Blocking read repair does not wait.
    DoesNotWaitForRepair,
    /// An acknowledgement or a reply that comes twice counts twice.
    CountsAnswersTwice,
    /// A coordinator responds after one response fewer than R or W.
    AnswersEarly,
    /// A strict quorum counts the answers of fallbacks.
    CountsFallbacks,
    /// A restarted node keeps its actor, but resets its write counter.
    StartsAsTheSameActor,
    /// A restarted node loses the hints on its disk.
    ForgetsHints,
    /// A coordinator repeats a forwarded put that it has already done.
    TakesForwardsAgain,
    /// A node ignores a restarted member until its heartbeat exceeds the one from before the restart.
    IgnoresBoots,
    /// Anti-entropy overwrites a replica's versions instead of merging them.
    ExchangesOverwrite,
    /// Merkle trees are not updated on writes.
    TreesFallBehind,
    /// Merkle trees depend on the order in which keys arrived.
    HashesInOrderOfArrival,
    /// A holder deletes hints when it sends them, without waiting for an acknowledgement.
    DeletesHintsUnacknowledged,
    /// Under `Tombstones::AllReplicas` the first owner collects a tombstone without asking for confirmation.
    CollectsUnconfirmed,
    /// A member agrees to collect a tombstone while it still holds a hint for the key.
    CollectsDespiteHints,
    /// The acknowledgement of a node that is still receiving its range counts.
    CountsPendingOwners,
    /// A new owner streams its range from any replica instead of the previous owner.
    StreamsFromAny,
    /// The previous owner of a range does not forward the writes that it receives during the transfer.
    DoesNotForward,
    /// A former owner drops a range before the new owner has acknowledged the keys still to be handed over.
    DropsBeforeAcknowledged,
    /// A local level counts the answers of other datacenters.
    CountsRemoteAcks,
    /// Replicas are placed as if all nodes of a datacenter were in one rack.
    IgnoresRacks,
}

/// The [`Mutant`] injected into a node, if any.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Health {
    #[cfg(feature = "mutants")]
    broken: Option<Mutant>,
}

impl Health {
    /// A correct node.
    pub const SOUND: Self = Self {
        #[cfg(feature = "mutants")]
        broken: None,
    };

    /// A node with this bug.
    #[cfg(feature = "mutants")]
    #[must_use]
    pub const fn broken(mutant: Mutant) -> Self {
        Self { broken: Some(mutant) }
    }

    /// Whether placement ignores racks. Public because the host builds the ring before any node exists.
    #[must_use]
    pub const fn ignores_racks(self) -> bool {
        self.is(Mutant::IgnoresRacks)
    }

    /// Whether this bug is injected.
    #[must_use]
    pub(crate) const fn is(self, mutant: Mutant) -> bool {
        #[cfg(feature = "mutants")]
        if let Some(broken) = self.broken {
            return broken as u8 == mutant as u8;
        }
        let _ = mutant;
        false
    }
}

impl Mutant {
    /// Every mutant.
    pub const ALL: [Self; 26] = [
        Self::AcknowledgesWithoutStoring,
        Self::Overwrites,
        Self::DropsUnseenSiblings,
        Self::KeepsSeenSiblings,
        Self::IgnoresClocks,
        Self::SkipsReadRepair,
        Self::DoesNotWaitForRepair,
        Self::CountsAnswersTwice,
        Self::AnswersEarly,
        Self::CountsFallbacks,
        Self::StartsAsTheSameActor,
        Self::ForgetsHints,
        Self::TakesForwardsAgain,
        Self::IgnoresBoots,
        Self::ExchangesOverwrite,
        Self::TreesFallBehind,
        Self::HashesInOrderOfArrival,
        Self::DeletesHintsUnacknowledged,
        Self::CollectsUnconfirmed,
        Self::CollectsDespiteHints,
        Self::CountsPendingOwners,
        Self::StreamsFromAny,
        Self::DoesNotForward,
        Self::DropsBeforeAcknowledged,
        Self::CountsRemoteAcks,
        Self::IgnoresRacks,
    ];
}
