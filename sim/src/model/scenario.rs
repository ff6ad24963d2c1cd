//! A scenario: a cluster, the steps that happen to it, and what is expected of the run.

mod file;

pub use file::ScenarioFile;
pub(crate) use file::{Extras, LessonExtras};

use crate::model::act::Act;
use crate::model::claim::{Claim, Verdict};
use crate::model::lesson::Lesson;
use crate::model::references::{Hinted, OpOutcome};
use crate::model::setup::Setup;
use ringside_core::{Key, NodeId, Span, Time};

/// A parsed scenario. Every node name is resolved and every limit is checked.
///
/// A [`ScenarioFile`] holds one, and the settings for which it has no field, such as `[ring]` and `data`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// Its title; empty where the file gives none.
    pub title: String,
    /// The description, in Markdown; empty where the file gives none.
    pub about: String,
    /// The seed, the cluster and the network that the run starts with.
    pub setup: Setup,
    /// The time at which the run ends. `None` if the file gives none: the run then ends once the cluster is quiet.
    pub until: Option<Span>,
    /// The steps, in file order.
    pub steps: Vec<Step>,
    /// The expectations that the run must meet, in file order.
    pub expectations: Vec<Expectation>,
    /// The lesson, if the scenario is one. It does not affect the run.
    pub lesson: Option<Lesson>,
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
        /// The operation's name; empty for [the step before](When::after_previous).
        op: String,
        /// The delay.
        plus: Span,
    },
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
