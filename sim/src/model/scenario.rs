//! A scenario: a cluster, the steps that happen to it, and what is expected of the run.

mod file;

pub use file::ScenarioFile;

use crate::model::act::Act;
use crate::model::challenge::Challenge;
use crate::model::claim::{Claim, Verdict};
use crate::model::lesson::Lesson;
use crate::model::look::Look;
use crate::model::references::{Hinted, OpOutcome};
use crate::model::setup::Setup;
use ringside_core::{Key, NodeId, Span, Time, Value};

/// Everything that a scenario file says. [`Scenario::parse`] resolves every node name and checks every limit.
///
/// Recordings, links and searches take it as a [`ScenarioFile`], into which it converts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// Its title; empty where the file gives none.
    pub title: String,
    /// The description, in Markdown; empty where the file gives none.
    pub about: String,
    /// The seed, the cluster and the network that the run starts with.
    pub setup: Setup,
    /// The keys that are on all their replicas before the first step, with their values, in file order, each key once.
    pub data: Vec<(Key, Value)>,
    /// The number of further keys that are stored before the first step: `filler1`, `filler2` and so on.
    pub filler: u32,
    /// The time at which the run ends. `None` if the file gives none: the run then ends once the cluster is quiet.
    pub until: Option<Span>,
    /// The steps, in file order.
    pub steps: Vec<Step>,
    /// The expectations that the run must meet, in file order.
    pub expectations: Vec<Expectation>,
    /// The lesson, if the scenario is one. It does not affect the run.
    pub lesson: Option<Lesson>,
    /// The design challenge, if the scenario is one. It does not affect the run.
    pub challenge: Option<Challenge>,
    /// The author's callouts, words, colours and language. They do not affect the run.
    pub look: Look,
}

impl Scenario {
    /// The most keys of `data`.
    pub(crate) const MAX_DATA: usize = 1_024;
    /// The largest `filler`.
    pub(crate) const MAX_FILLER: u32 = 10_000;

    /// Whether any key is stored before the first step.
    pub(crate) const fn preloads(&self) -> bool {
        !self.data.is_empty() || self.filler > 0
    }
}

/// One step of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The time of the step.
    pub when: When,
    /// The action.
    pub act: Act,
    /// The narration, shown once the step has happened.
    pub say: Option<String>,
}

/// When a step happens.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum When {
    /// At this simulated time.
    At(Time),
    /// After this operation has ended, whatever its outcome, and a further delay.
    After {
        /// The operation's name.
        op: String,
        /// The delay.
        plus: Span,
    },
    /// Once the previous step has played out and this pause has passed. That is the time of a step for which the file gives none.
    /// Stops and callouts cannot have it.
    AfterPrevious(Span),
}

impl When {
    /// The default pause before a step without a time. It keeps the timestamps of consecutive writes apart.
    pub const PAUSE: Span = Span::from_millis(1);

    /// The operation that it waits for, if any.
    #[must_use]
    pub fn awaited(&self) -> Option<&str> {
        if let Self::After { op, .. } = self { Some(op) } else { None }
    }

    /// The pause of [`When::AfterPrevious`]; `None` for any other time.
    pub(crate) const fn pause(&self) -> Option<Span> {
        if let Self::AfterPrevious(pause) = self { Some(*pause) } else { None }
    }
}

/// Something that must be true of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// When it must be true; at the end where the file gives no time.
    pub at: Option<Time>,
    /// The condition.
    pub what: Expected,
}

/// The subject of an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expected {
    /// How an operation ended.
    Operation {
        /// Its name.
        id: String,
        /// How it ended.
        outcome: Option<OpOutcome>,
        /// The values that a get returned, sorted.
        values: Option<Vec<String>>,
        /// The nodes whose replies counted, in any order.
        replies: Option<Vec<NodeId>>,
        /// The hints that the write left, each with holder and owner, in any order.
        hinted: Option<Vec<Hinted>>,
    },
    /// The verdict on a property.
    Claim {
        /// The property.
        claim: Claim,
        /// The verdict.
        verdict: Verdict,
    },
    /// The values that a node stores for a key.
    Stored {
        /// The key.
        key: Key,
        /// The node.
        node: NodeId,
        /// The values, sorted. An empty list means that the node stores nothing, or only tombstones.
        values: Vec<String>,
    },
    /// How many hints are held in the whole cluster.
    Hints(u64),
}
