//! Which moment of a run a view shows in a figure by default. `figure::moment_for` looks the moment up.

/// The moment of a run at which a view is most informative. A figure uses this moment unless the view is already the best one
/// for the run's main moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Highlight {
    /// The run's main moment: the view has no preference of its own.
    Point,
    /// The end of the first anti-entropy exchange, preferably one that repairs a key.
    Exchange,
    /// The first suspicion, preferably a false one.
    Suspicion,
    /// The outcome of the first membership change.
    Rebalancing,
    /// A violation, or else the last write of the key.
    LastWrite,
    /// The answer to the last request.
    LastAnswer,
    /// The answer to the last get, or else the last answer.
    LastRead,
    /// The end of the sequence diagram.
    LastArrow,
}
