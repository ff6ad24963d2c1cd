//! A design challenge as its file states it: the requirements, and the settings that its reader may choose.

mod choice;
mod design;

pub use choice::Choice;
pub use design::{Design, Tunable};

use crate::model::act::Act;
use crate::model::scenario::{Expectation, Expected, Scenario};
use crate::model::workload;

/// The `[challenge]` of a scenario file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// The settings that the reader may change, each once, in the order of [`Tunable::ALL`].
    pub tune: Vec<Tunable>,
    /// Settings that meet every need; `None` if the author says that there are none.
    pub solution: Option<Design>,
    /// Why the solution works and what it costs, in inline Markdown.
    pub because: String,
    /// The requirements.
    pub needs: Vec<Need>,
}

/// A requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Need {
    /// What the reader sees, in inline Markdown.
    pub text: String,
    /// What must be true. A need has several expectations only if it expects the same of several requests.
    pub(crate) expectations: Vec<Expectation>,
}

impl Challenge {
    /// The most needs in a challenge, and also the most requests that one need may name.
    pub(crate) const MAX_NEEDS: usize = 12;
    /// The longest text of a need, in bytes.
    pub(crate) const MAX_NEED: usize = 200;

    /// Whether this challenge is valid for the scenario, so that one file could contain both.
    pub(crate) fn fits(&self, scenario: &Scenario) -> bool {
        let (setup, acts) = (&scenario.setup, || scenario.steps.iter().map(|step| &step.act));
        let is_known = |id: &str| {
            acts().any(|act| matches!(act, Act::Operation(operation) if operation.id == id))
                || workload::names_one_of(workload::among(acts()), id)
        };
        let holds = |need: &Need| {
            let is_valid =
                |it: &Expectation| crate::model::limits::check_expected(&it.what, setup, &is_known).is_ok();
            need.text.len() <= Self::MAX_NEED && need.is_uniform() && need.expectations.iter().all(is_valid)
        };
        let is_free = |tunable: &Tunable| tunable.obstacle(scenario).is_none();
        !scenario.steps.is_empty()
            && scenario.lesson.is_none()
            && self.because.len() <= crate::model::lesson::Lesson::MAX_TEXT
            && (1..=Self::MAX_NEEDS).contains(&self.needs.len())
            && self.needs.iter().all(holds)
            && !self.tune.is_empty()
            && self.tune.is_sorted_by(|one, next| one < next)
            && self.tune.iter().all(is_free)
            && self.solution.as_ref().is_none_or(|solution| solution.is_choice_of(&self.tune, setup))
    }
}

impl Need {
    /// Whether it has one expectation, or a few that differ only in their request.
    fn is_uniform(&self) -> bool {
        let unnamed = |expectation: &Expectation| {
            let mut expectation = expectation.clone();
            let Expected::Operation { id, .. } = &mut expectation.what else { return None };
            id.clear();
            Some(expectation)
        };
        (1..=Challenge::MAX_NEEDS).contains(&self.expectations.len())
            && self
                .expectations
                .windows(2)
                .all(|two| unnamed(&two[0]).is_some_and(|one| Some(one) == unnamed(&two[1])))
    }
}
