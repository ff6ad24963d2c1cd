//! Repeats the steps of a challenge under a reader's settings, and checks its needs on that run.

use super::{Challenge, Design, Need};
use crate::check::{self, Claim, Evidence, Verdict, expect, words};
use crate::recording::{Recording, TwinError};
use crate::scenario::{Expectation, Expected, ScenarioFile};
use crate::spelling::read::grouped;
use crate::spelling::text::quoted;
use crate::trace::OpOutcome;
use ringside_core::{Quorum, Versions};

/// The most events of a run, and the most events × nodes. A run is repeated whenever a slider moves.
const MAX_EVENTS: u64 = 20_000;
const MAX_WORK: u64 = 1_000_000;
/// The most choices of settings that are tried only to list the solutions.
const MAX_LISTED: usize = 1_000;

/// A challenge, with the run under its file's own settings.
#[derive(Clone, Debug)]
pub struct Trial {
    challenge: Challenge,
    original: Recording,
}

/// The steps of a challenge under one choice of settings.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Attempt {
    /// The settings.
    pub design: Design,
    /// The run, to the end of its story.
    pub run: Recording,
    /// For each need, whether the run meets it.
    pub needs: Vec<Standing>,
}

/// Whether a run meets a need.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Standing {
    /// Met: the property holds, and the settings guarantee it. The clause says why.
    Guaranteed(Claim, String),
    /// Met in this run. That says nothing about other runs.
    Held,
    /// Not met: the property holds in this run, but the settings do not guarantee it. The clause says what is missing.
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

    fn of(need: &Need, run: &Recording) -> Self {
        let mut standing = Self::Held;
        for Expectation { at, what } in &need.expectations {
            let position = at.map_or(run.len(), |at| run.position_at(at));
            let found = expect::at(run, what, position);
            if !found.holds {
                return Self::Failed { expected: what.clone(), position, why: found.why };
            }
            if let Expected::Claim { claim, verdict: Verdict::Holds } = *what {
                standing = guarantee(claim, run, position)
                    .map_or_else(Self::NotGuaranteed, |why| Self::Guaranteed(claim, why));
            }
        }
        standing
    }
}

/// Why the checkers guarantee a property in a run, or what is missing for that.
fn guarantee(claim: Claim, run: &Recording, position: u64) -> Result<String, String> {
    let (setup, trace, snapshot) = (run.setup(), run.trace(), &run.snapshot(position));
    let guaranteed = check::guarantee(claim, Evidence { setup, trace, position, snapshot });
    let is_of_reads = matches!(
        claim,
        Claim::FreshReads | Claim::ReadYourWrites | Claim::MonotonicReads | Claim::Linearizable
    );
    // The checker blames fallbacks, of which there are none if every node is a replica.
    if is_of_reads && setup.config.quorum == Quorum::Sloppy && setup.config.n as usize >= setup.names.len() {
        return guaranteed.map_err(|_| {
            "only strict quorums count here, even where no node is left to be a fallback".to_owned()
        });
    }
    if claim != Claim::NoLostWrites {
        return guaranteed;
    }
    // The checker also guarantees this where writes happen not to overlap, or a lost disk happens not to have the only copy.
    // Neither is a merit of the settings.
    if setup.config.versions == Versions::LastWriteWins {
        return Err("last-write-wins discards one of two concurrent writes".to_owned());
    }
    let lost = check::lost_disks(run).filter(|(at, _)| *at <= position).count();
    let ends = trace.requests().iter().filter(|op| op.kind.is_write()).filter_map(|op| op.end_by(position));
    let copies = ends.filter(|end| end.outcome == OpOutcome::Ok).map(|end| end.replies.len()).min();
    let Some(copies) = copies.filter(|_| lost > 0) else { return guaranteed };
    let (nodes, disks) = (words::count(copies, "node", "nodes"), words::count(lost, "disk", "disks"));
    if copies <= lost {
        return Err(format!("a write is acknowledged once it is on {nodes}, and the story loses {disks}"));
    }
    guaranteed.map(|_| format!("every acknowledged write is on {nodes} or more, and the story loses {disks}"))
}

impl Attempt {
    /// Whether it meets every need.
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
        let mut trial = Self { challenge, original: Recording::open(file.clone(), Vec::new()) };
        if !trial.original.run_story(trial.most_events()) || trial.original.is_cut_short() {
            return Err(trial.too_long());
        }
        Ok(trial)
    }

    /// Its challenge.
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
        let needs = self.challenge.needs.iter().map(|need| Standing::of(need, &run)).collect();
        Ok(Attempt { design: design.clone(), run, needs })
    }

    /// About how many events it takes to try all choices of settings.
    #[must_use]
    pub fn effort(&self) -> u64 {
        let (setup, file) = (self.original.setup(), self.original.file());
        let start = setup.names.len() as u64 * u64::from(setup.vnodes) + u64::from(file.filler());
        self.start().all(setup).len() as u64 * (start + self.original.len())
    }

    /// All choices of settings with which a reader solves it; `None` if there are more than 1,000 choices to try.
    #[must_use]
    pub fn solutions(&self) -> Option<Vec<Design>> {
        let mut all = Some(self.start().all(self.original.setup())).filter(|all| all.len() <= MAX_LISTED)?;
        // A reader cannot choose settings under which the steps cannot be repeated.
        all.retain(|design| self.attempt(design).is_ok_and(|attempt| attempt.is_solved()));
        Some(all)
    }

    /// Checks that the file's own settings leave a need unmet, and that its solution meets all. If it has none, all choices
    /// of settings are tried.
    ///
    /// # Errors
    /// The author's mistake, as a clause.
    pub fn check(&self) -> Result<(), String> {
        self.check_quickly()?;
        if self.challenge.solution.is_none() {
            for design in self.start().all(self.original.setup()) {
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

    fn repeated(&self, design: &Design) -> Result<Recording, String> {
        let (original, most) = (&self.original, self.most_events());
        let twin = original.try_twin(0..=original.len(), &design.versus(original.file())?, most);
        let mut run = twin
            .map_err(|error| match error {
                TwinError::Unanswered(id) => format!("with {design}, the request {id} never ends"),
                TwinError::TooLong | TwinError::OutOfRoom => format!("with {design}, {}", self.too_long()),
            })?
            .into_run();
        if original.scenario().until.is_none() && !run.run_story(most.saturating_sub(run.len())) {
            return Err(format!("with {design}, {}", self.too_long()));
        }
        Ok(run)
    }

    fn most_events(&self) -> u64 {
        (MAX_WORK / self.original.setup().names.len().max(1) as u64).min(MAX_EVENTS)
    }

    fn too_long(&self) -> String {
        let most = grouped(self.most_events());
        format!("the story takes more than {most} events; shorten it, or switch off gossip and anti-entropy")
    }
}
