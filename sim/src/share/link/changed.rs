//! Encodes a built-in scenario in a link as its name and the changes to it.

use super::{LinkError, damaged, digest};
use crate::model::scenario::{Expectation, Scenario, Step};
use crate::model::setup::Setup;
use crate::share::code::{Code, Reader, fields};
use crate::share::{Damaged, read};
use ringside_core::Span;
use ringside_core::order::inserted;
use std::collections::BTreeMap;

/// A built-in scenario and what was changed in it.
pub(super) struct Changed {
    pub(super) name: String,
    /// The digest of everything that the built-in scenario's run depends on. It shows whether that scenario has changed since the
    /// link was made.
    pub(super) version: u32,
    pub(super) setup: Option<Setup>,
    pub(super) until: Option<Option<Span>>,
    /// The indices of the steps that are kept; `None` if all are.
    pub(super) steps: Option<Vec<u32>>,
    /// Whether its expectations are kept.
    pub(super) expectations: bool,
}

fields! {
    Changed { name, version, setup, until, steps, expectations }
}

impl Changed {
    /// The changes that turn the built-in scenario `base` into `scenario`. `None` where more differs than settings, extras
    /// and removed steps or expectations.
    pub(super) fn between(name: &str, base: &Scenario, scenario: &Scenario) -> Option<Self> {
        let Scenario { title, about, setup, until, steps, expectations, lesson, challenge, .. } = scenario;
        if (title, about, lesson, challenge) != (&base.title, &base.about, &base.lesson, &base.challenge) {
            return None;
        }
        let kept_expectations = *expectations == base.expectations;
        if !kept_expectations && !expectations.is_empty() {
            return None;
        }
        Some(Self {
            name: name.to_owned(),
            version: version_of(base),
            setup: (encoded(setup) != encoded(&base.setup)).then(|| setup.clone()),
            until: (*until != base.until).then_some(*until),
            steps: if *steps == base.steps { None } else { Some(kept(&base.steps, steps)?) },
            expectations: kept_expectations,
        })
    }

    /// Applies the changes to the built-in scenario. Fails where it does not exist or has changed.
    pub(super) fn apply(self, base: Option<Scenario>) -> Result<Scenario, LinkError> {
        let name: String = self.name.chars().take(40).flat_map(char::escape_debug).collect();
        let Some(mut scenario) = base else {
            return Err(LinkError(format!(
                "it begins with the built-in scenario “{name}”, which this Ringside does not have; open it with the one \
                 that made it"
            )));
        };
        if version_of(&scenario) != self.version {
            return Err(LinkError(format!(
                "the built-in scenario “{name}” has changed since it was made; open #s={name} for the present one"
            )));
        }
        if let Some(setup) = self.setup {
            scenario.setup = setup;
        }
        if let Some(until) = self.until {
            scenario.until = until;
        }
        if let Some(kept) = self.steps {
            let mut steps: BTreeMap<u32, Step> = inserted((0..).zip(scenario.steps));
            let taken = kept.iter().map(|at| steps.remove(at)).collect::<Option<Vec<Step>>>();
            scenario.steps = taken.ok_or_else(damaged)?;
        }
        if !self.expectations {
            scenario.expectations = Vec::<Expectation>::new();
        }
        Ok(scenario)
    }
}

/// The indices of `steps` in `base`; `None` unless they are a subsequence of it.
fn kept(base: &[Step], steps: &[Step]) -> Option<Vec<u32>> {
    let mut numbered = (0_u32..).zip(base);
    steps.iter().map(|step| numbered.find(|(_, known)| *known == step).map(|(at, _)| at)).collect()
}

/// The digest of the setup and the steps. Texts, expectations, the lesson and the extras are left out.
pub(super) fn version_of(scenario: &Scenario) -> u32 {
    let silent = |step: &Step| Step { say: None, ..step.clone() };
    let bare = Scenario {
        setup: scenario.setup.clone(),
        until: scenario.until,
        steps: scenario.steps.iter().map(silent).collect(),
        ..Scenario::default()
    };
    digest(&encoded(&bare))
}

/// A built-in scenario without the [extras of a short link](crate::share::extras::Extras::of_short_link).
pub(super) fn without_extras(scenario: &Scenario) -> Scenario {
    let head: Scenario = read(&encoded(scenario)).expect("a built-in scenario is within the limits of links");
    Scenario { lesson: scenario.lesson.clone(), challenge: scenario.challenge.clone(), ..head }
}

/// The bytes of a setup or a scenario, without its extras.
pub(super) fn encoded(value: &impl Code) -> Vec<u8> {
    let mut bytes = Vec::new();
    value.write(&mut bytes);
    bytes
}
