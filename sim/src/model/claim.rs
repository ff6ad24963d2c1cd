//! Properties and their verdicts: the types that scenarios, links and checkers share.

/// A property that a store may guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Claim {
    /// `fresh-reads`
    FreshReads,
    /// `read-your-writes`
    ReadYourWrites,
    /// `monotonic-reads`
    MonotonicReads,
    /// `linearizable`
    Linearizable,
    /// `no-lost-writes`
    NoLostWrites,
    /// `causal-siblings`
    CausalSiblings,
    /// `unique-dots`
    UniqueDots,
    /// `hint-conservation`
    HintConservation,
    /// `ring-agreement`
    RingAgreement,
    /// `convergence`
    Convergence,
    /// `no-resurrection`
    NoResurrection,
}

/// The result of checking a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Verdict {
    /// The property was not violated in this run.
    Holds,
    /// The property was violated.
    Broken,
    /// There was nothing to check.
    NotApplicable,
}

impl Claim {
    /// Every property that can be checked, in the order of reports.
    pub const ALL: [Self; 11] = [
        Self::FreshReads,
        Self::ReadYourWrites,
        Self::MonotonicReads,
        Self::Linearizable,
        Self::NoLostWrites,
        Self::CausalSiblings,
        Self::UniqueDots,
        Self::HintConservation,
        Self::RingAgreement,
        Self::Convergence,
        Self::NoResurrection,
    ];

    /// Whether it constrains what gets return.
    pub(crate) const fn is_about_reads(self) -> bool {
        matches!(self, Self::FreshReads | Self::ReadYourWrites | Self::MonotonicReads | Self::Linearizable)
    }

    /// Its definition in plain words, as a clause.
    #[must_use]
    pub const fn meaning(self) -> &'static str {
        match self {
            Self::FreshReads => {
                "a read returns every write that was acknowledged before it began, or a newer one"
            }
            Self::ReadYourWrites => "a client reads its own acknowledged writes, or newer ones",
            Self::MonotonicReads => "a client never reads older data than it has read before",
            Self::Linearizable => "each key behaves like a single copy with one value",
            Self::NoLostWrites => "an acknowledged write stays on some disk until a newer one supersedes it",
            Self::CausalSiblings => "a replica keeps exactly the versions that no other version has seen",
            Self::UniqueDots => "no two writes get the same version identifier",
            Self::HintConservation => {
                "every hint is delivered, superseded, expired, lost with its disk, or still held"
            }
            Self::RingAgreement => "nodes that can reach each other end up with the same ring",
            Self::Convergence => "replicas that can reach each other end up with the same data",
            Self::NoResurrection => "deleted data does not come back",
        }
    }

    /// Its name in scenarios, JSON and on the page.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::FreshReads => "fresh-reads",
            Self::ReadYourWrites => "read-your-writes",
            Self::MonotonicReads => "monotonic-reads",
            Self::Linearizable => "linearizable",
            Self::NoLostWrites => "no-lost-writes",
            Self::CausalSiblings => "causal-siblings",
            Self::UniqueDots => "unique-dots",
            Self::HintConservation => "hint-conservation",
            Self::RingAgreement => "ring-agreement",
            Self::Convergence => "convergence",
            Self::NoResurrection => "no-resurrection",
        }
    }
}

impl Verdict {
    /// Every verdict.
    pub(crate) const ALL: [Self; 3] = [Self::Holds, Self::Broken, Self::NotApplicable];

    /// The name that JSON uses.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Broken => "broken",
            Self::NotApplicable => "not-applicable",
        }
    }

    /// The word that scenario files and the page use.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Broken => "violated",
            Self::Holds | Self::NotApplicable => self.name(),
        }
    }
}
