//! Repeats the steps of a challenge under a reader's settings, and checks its needs on that run.

use crate::check::expect;
use crate::check::guarantee::{Guarantee, Threat};
use crate::model::challenge::{Challenge, Design, Need};
use crate::model::claim::{Claim, Verdict};
use crate::model::scenario::{Expectation, Expected, ScenarioFile};
use crate::recording::{Recasting, Recording, Telling};
use crate::support::spelling::read::grouped;
use crate::support::spelling::text::quoted;

/// Limits on trying every combination of settings: the number of combinations, and their total [effort](Trial::effort) in events.
const MAX_CHOICES: usize = 1_000;
const MAX_EFFORT: u64 = 5_000_000;

/// A challenge that is ready to be attempted: it repeats the scenario's steps under the settings that a user chooses, and checks
/// whether the run meets the challenge's requirements. It keeps the run under the file's own settings as the original to repeat.
#[derive(Clone, Debug)]
pub struct Trial {
    challenge: Challenge,
    original: Recording,
}

/// The steps of a challenge under one choice of settings.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// The settings.
    pub design: Design,
    /// The run, to the end of its story.
    pub run: Recording,
    /// For each need, whether the run meets it.
    pub needs: Vec<Standing>,
    /// For each need (requirement), what the settings guarantee about the property that it asks for. `None` if the need asks for
    /// no property, or if one of its expectations fails.
    pub guarantees: Vec<Option<Guarantee>>,
}

/// Whether a run meets a need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// Met: the property holds, the settings guarantee it, and none of the guarantee's exceptions has occurred in the run. The
    /// text is a clause that says why the property is guaranteed.
    Guaranteed(Claim, String),
    /// Met in this run. That says nothing about other runs.
    Held,
    /// Not met: the property holds in this run, but the settings do not guarantee it, or one of the guarantee's exceptions has
    /// occurred. The text is a clause that says which.
    NotGuaranteed(String),
    /// Not met: an expectation does not hold.
    Failed {
        /// What was expected.
        expected: Expected,
        /// The position at which it was checked.
        position: u64,
        /// What was found, in sentences.
        why: String,
    },
}

impl Standing {
    /// Whether the need is met.
    #[must_use]
    pub const fn is_met(&self) -> bool {
        matches!(self, Self::Guaranteed(..) | Self::Held)
    }

    fn of(need: &Need, run: &Recording) -> (Self, Option<Guarantee>) {
        let mut guarantee = None;
        for Expectation { at, what } in &need.expectations {
            let position = at.map_or(run.len(), |at| run.position_at(at));
            let found = expect::at(run, what, position);
            if !found.holds {
                return (Self::Failed { expected: what.clone(), position, why: found.why }, None);
            }
            if let Expected::Claim { claim, verdict: Verdict::Holds } = *what {
                guarantee = Some(run.guarantee(claim, &run.snapshot(position)));
            }
        }
        (guarantee.as_ref().map_or(Self::Held, Self::under), guarantee)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other exceptions speak for themselves")]
    fn under(guarantee: &Guarantee) -> Self {
        if !guarantee.is_given() {
            return Self::NotGuaranteed(guarantee.why_not());
        }
        let Some(exception) = guarantee.exceptions().find(|exception| exception.has_occurred) else {
            return Self::Guaranteed(guarantee.property(), guarantee.basis().to_owned());
        };
        let effect = match exception.threat {
            Threat::LostDisks(_) | Threat::UnsyncedCrashes(_) if guarantee.property().is_about_reads() => {
                "and the quorums may share no other replica"
            }
            Threat::LostDisks(_) | Threat::UnsyncedCrashes(_) => {
                "and an acknowledged write may be on no other node"
            }
            _ => "which can violate it",
        };
        Self::NotGuaranteed(format!("{}, {effect}", exception.threat.condition()))
    }
}

impl Attempt {
    /// Whether the attempt meets every need of the challenge.
    #[must_use]
    pub fn is_solved(&self) -> bool {
        self.needs.iter().all(Standing::is_met)
    }
}

impl Trial {
    /// Runs a file to the end of its story.
    ///
    /// # Errors
    /// A clause that says why: the file has no challenge, or its story is too long.
    pub fn new(file: &ScenarioFile) -> Result<Self, String> {
        let challenge = file.challenge().ok_or("the scenario has no [challenge] table")?.clone();
        let mut original = Recording::open(file.clone(), Vec::new());
        original.run_for_repeating()?;
        Ok(Self { challenge, original })
    }

    /// The challenge that is attempted.
    #[must_use]
    pub const fn challenge(&self) -> &Challenge {
        &self.challenge
    }

    /// The file's own settings, with which a reader begins.
    #[must_use]
    pub fn start(&self) -> Design {
        Design::of(&self.challenge.tune, &self.original.setup().config, self.original.setup())
    }

    /// Repeats the steps under these settings, as a comparison does, and checks every need.
    ///
    /// # Errors
    /// A clause that says why the steps cannot be repeated.
    pub fn attempt(&self, design: &Design) -> Result<Attempt, String> {
        let run = if *design == self.start() { self.original.clone() } else { self.repeated(design)? };
        let (needs, guarantees) = self.challenge.needs.iter().map(|need| Standing::of(need, &run)).unzip();
        Ok(Attempt { design: design.clone(), run, needs, guarantees })
    }

    /// About how many events it takes to try all choices of settings.
    #[must_use]
    pub fn effort(&self) -> u64 {
        let (setup, file) = (self.original.setup(), self.original.file());
        let start = setup.names.len() as u64 * u64::from(setup.vnodes) + u64::from(file.filler());
        self.start().all(setup).len() as u64 * (start + self.original.len())
    }

    /// All combinations of settings that solve the challenge; `None` if there are too many to try.
    #[must_use]
    pub fn solutions(&self) -> Option<Vec<Design>> {
        let mut all = self.choices().ok()?;
        // A reader cannot choose settings under which the steps cannot be repeated.
        all.retain(|design| self.attempt(design).is_ok_and(|attempt| attempt.is_solved()));
        Some(all)
    }

    /// Checks that the file's own settings leave a need unmet, and that the author's solution meets all needs. If the author says
    /// that there is no solution, every combination of settings is tried to confirm that.
    ///
    /// # Errors
    /// The author's mistake, as a clause; also if there are too many choices to try.
    pub fn check(&self) -> Result<(), String> {
        self.check_quickly()?;
        if self.challenge.solution.is_none() {
            let choices =
                self.choices().map_err(|why| format!("the solution \"none\" cannot be checked: {why}"))?;
            for design in choices {
                if self.attempt(&design)?.is_solved() {
                    return Err(format!("the solution is \"none\", but {design} meets every need"));
                }
            }
        }
        Ok(())
    }

    /// The part of [`Trial::check`] that takes two runs. It trusts an author who says that there is no solution.
    ///
    /// # Errors
    /// The author's mistake, as a clause.
    pub fn check_quickly(&self) -> Result<(), String> {
        if self.attempt(&self.start())?.is_solved() {
            return Err(
                "the file's own settings already meet every need; begin with settings that do not".to_owned()
            );
        }
        let Some(solution) = &self.challenge.solution else { return Ok(()) };
        for (need, standing) in self.challenge.needs.iter().zip(self.attempt(solution)?.needs) {
            let why = match standing {
                Standing::Guaranteed(..) | Standing::Held => continue,
                Standing::NotGuaranteed(missing) => format!("it holds, but is not guaranteed: {missing}"),
                Standing::Failed { why, .. } => why.trim_end_matches('.').to_owned(),
            };
            return Err(format!(
                "the solution {solution} does not meet the need {}: {why}",
                quoted(&need.text)
            ));
        }
        Ok(())
    }

    /// All choices of settings, or why they are too many to try.
    fn choices(&self) -> Result<Vec<Design>, String> {
        let all = self.start().all(self.original.setup());
        let count = grouped(all.len() as u64);
        if all.len() > MAX_CHOICES {
            let most = grouped(MAX_CHOICES as u64);
            return Err(format!(
                "the reader has {count} choices of settings, and at most {most} are tried; tune fewer settings, or use fewer nodes"
            ));
        }
        if self.effort() > MAX_EFFORT {
            let most = grouped(MAX_EFFORT);
            return Err(format!(
                "its {count} choices of settings take more than {most} events; tune fewer settings, shorten the story, or use a \
                 smaller ring"
            ));
        }
        Ok(all)
    }

    fn repeated(&self, design: &Design) -> Result<Recording, String> {
        let file = self.original.file();
        let telling = self.original.retold(file, &design.versus(file)?, &Recasting::default());
        telling.map(Telling::into_run).map_err(|why| format!("with {design}, {why}"))
    }
}
