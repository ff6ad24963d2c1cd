//! Searches for requests and faults under which a given configuration violates a property.
//!
//! ```
//! use ringside_sim::explore::find::Search;
//! use ringside_sim::{Claim, Setup};
//!
//! let search = Search::of(&Setup::default().into())?;
//! let found = search.find(Claim::FreshReads, &mut |_runs| ()).counterexample.expect("quorums are sloppy");
//! assert_eq!(search.remedy(&found).expect("one change helps").setting, "quorum = \"strict\"");
//! # Ok::<(), String>(())
//! ```

mod batches;
mod cast;
mod changes;
mod cost;
mod delays;
mod difference;
mod draw;
mod homes;
mod lab;
mod plan;
mod polish;
mod refutation;
mod remedy;
mod rules;
mod story;
mod table;
#[cfg(test)]
mod tests;

use crate::check::guarantee::Fault;
use crate::model::capacity::Capacity;
pub use refutation::Refutation;
pub use remedy::Remedy;
pub use table::{Cell, Row};

use crate::check;
use crate::history::trace::Op;
use crate::model::claim::{Claim, Verdict};
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::world::Detail;
use cast::Cast;
use lab::Lab;
use plan::{Move, Waits};

/// The most steps of a counterexample.
const MOST_STEPS: usize = 8;

/// A configuration, and how to search it. The result depends on these, but not on the number of threads.
#[derive(Clone, Debug)]
pub struct Search {
    setup: Setup,
    /// The file whose cluster is searched, with its preloaded data.
    origin: ScenarioFile,
    /// Sorted, and never empty.
    faults: Vec<Fault>,
    writers: usize,
    tries: u64,
    seed: u64,
    jobs: u32,
    cast: Cast,
    /// Whether each client stays in one datacenter.
    has_local_clients: bool,
}

/// The result of a search for one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// How many runs were searched, without those for shrinking.
    pub runs: u64,
    /// The violation that was found. `None` does not prove that there is none.
    pub counterexample: Option<Counterexample>,
}

/// A run that violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The property.
    pub(crate) property: Claim,
    /// The most severe fault class that it needs.
    pub fault: Fault,
    /// The run, narrated, on the configuration that was searched.
    pub scenario: Scenario,
    /// A sentence for each step, with its outcome.
    pub story: Vec<String>,
    /// The checker's explanation.
    pub why: String,
    /// If the settings resemble a preset, and the violation comes from a rule that its store does not share: sentences that say so.
    pub difference: Option<String>,
    plan: Vec<Move>,
    ops: Vec<Op>,
}

impl Counterexample {
    /// Its scenario as a file.
    #[must_use]
    pub fn file(&self) -> ScenarioFile {
        self.scenario.clone().into()
    }
}

/// What one search looks for: a violation of one property under some fault classes. That is one cell of the table of results.
#[derive(Clone, Copy)]
struct Goal<'a> {
    property: Claim,
    faults: &'a [Fault],
    writers: usize,
    /// Whether it aims at forwarded writes that arrive after their timeout.
    delays_forwards: bool,
    /// The most disks that a run may lose.
    most_wipes: usize,
    has_local_clients: bool,
}

impl Goal<'_> {
    const fn detail(&self) -> Detail {
        if check::needs_messages(self.property) { Detail::Data } else { Detail::Requests }
    }

    fn loses_messages(&self, setup: &Setup) -> bool {
        setup.network.loss.numerator > 0 || self.faults.iter().any(|fault| fault.loses_messages())
    }
}

impl Search {
    /// The default number of runs per property and fault class.
    pub const TRIES: u64 = 1_500;
    /// The most clients that write.
    pub const MAX_WRITERS: u32 = 3;
    const MAX_NODES: usize = 32;

    /// A search of the founding members of this file's cluster with all fault classes, one writer, seed 0 and one thread.
    /// Its steps, its data and its [capacity](Search::omitted_capacity) play no part.
    ///
    /// # Errors
    /// The cluster is too large or too busy to search.
    pub fn of(file: &ScenarioFile) -> Result<Self, String> {
        let setup = file.setup();
        let (nodes, most) = (setup.founding().count(), Self::MAX_NODES);
        if nodes > most {
            return Err(format!(
                "a cluster of {nodes} nodes is too large to search; use at most {most}. The search follows one key, so its \
                 replicas and two spare nodes per datacenter are enough"
            ));
        }
        let names = setup.names[..nodes].to_vec();
        let mut setup = Setup { joiners: 0, names, capacity: Capacity::Unlimited, ..setup.clone() };
        setup.zones.retain(|(node, _)| node.index() < nodes);
        setup.centres.iter_mut().for_each(|centre| centre.nodes.retain(|node| node.index() < nodes));
        let waits = Waits::of(&setup);
        if waits.timeout.max(waits.hop).times(16) > waits.longest {
            return Err("too much happens during one request to search this cluster; shorten the timeout and the delays, or \
                        lengthen the intervals of gossip and anti-entropy".to_owned());
        }
        Ok(Self {
            has_local_clients: setup.has_local_clients(),
            setup,
            origin: file.clone(),
            faults: Fault::ALL.to_vec(),
            writers: 1,
            tries: Self::TRIES,
            seed: 0,
            jobs: 1,
            cast: Cast::default(),
        })
    }

    /// The sentence that a search leaves out the capacity of this setup; `None` if it has none.
    #[must_use]
    pub fn omitted_capacity(setup: &Setup) -> Option<String> {
        let units = setup.capacity.limit()?;
        Some(format!(
            "The search leaves out capacity = {units}. Overload would act like lost and late messages."
        ))
    }

    /// Allows only these fault classes; an empty list allows all.
    #[must_use]
    pub fn with_faults(self, faults: &[Fault]) -> Self {
        Self {
            faults: Fault::ALL
                .iter()
                .copied()
                .filter(|fault| faults.is_empty() || faults.contains(fault))
                .collect(),
            ..self
        }
    }

    /// Sets the number of writing clients, 1 to [`Search::MAX_WRITERS`]. Each waits for its own writes.
    #[must_use]
    pub fn with_writers(self, writers: u32) -> Self {
        Self { writers: writers.clamp(1, Self::MAX_WRITERS) as usize, ..self }
    }

    /// Searches at most this many runs per property and fault class.
    #[must_use]
    pub fn with_tries(self, tries: u64) -> Self {
        Self { tries, ..self }
    }

    /// Sets the seed from which the search draws requests and faults. The cluster keeps its own seed.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Self { seed, ..self }
    }

    /// Uses this many threads, except in wasm.
    #[must_use]
    pub fn with_jobs(self, jobs: u32) -> Self {
        Self { jobs, ..self }
    }

    /// Why the property is guaranteed under all allowed faults, and what that assumes, as a clause.
    ///
    /// # Errors
    /// Why it is not.
    pub fn guarantee(&self, property: Claim) -> Result<String, String> {
        rules::ruling(&self.lab(self.setup.clone()), &self.goal(property, &self.faults)).guarantee
    }

    /// What the search leaves out that matters to this property, as a sentence.
    #[must_use]
    pub fn blind_spot(&self, property: Claim) -> Option<String> {
        if property == Claim::RingAgreement {
            return Some(rules::NO_CHANGES.to_owned());
        }
        let lab = self.lab(self.setup.clone());
        rules::blind_spot(&lab, &self.goal(property, &self.faults))
    }

    /// Searches for a violation, also where the property is guaranteed. It begins with the mildest class and adds the others
    /// one by one. `progress` gets the runs so far.
    pub fn find(&self, property: Claim, progress: &mut dyn FnMut(u64)) -> Found {
        let mut all = Found { runs: 0, counterexample: None };
        for column in 0..self.faults.len() {
            let found = self.column(property, column, &mut |runs| progress(all.runs + runs));
            all = Found { runs: all.runs + found.runs, ..found };
            if all.counterexample.is_some() {
                break;
            }
        }
        all
    }

    /// Searches with one class and all milder ones.
    fn column(&self, property: Claim, column: usize, progress: &mut dyn FnMut(u64)) -> Found {
        let goal = self.goal(property, &self.faults[..=column]);
        let found = self.best(goal, progress);
        let is_late = |found: &Counterexample| found.difference.is_some() && found.fault == Fault::Partition;
        if !found.counterexample.as_ref().is_some_and(is_late) {
            return found;
        }
        // A forwarded write that arrives late is easy to find, but the real store handles it differently. So the search is
        // repeated without those, to find a violation that the real store has too.
        let again =
            self.best(Goal { delays_forwards: false, ..goal }, &mut |runs| progress(found.runs + runs));
        let real = again.counterexample.filter(|again| again.difference.is_none());
        Found { runs: found.runs + again.runs, counterexample: real.or(found.counterexample) }
    }

    fn best(&self, goal: Goal<'_>, progress: &mut dyn FnMut(u64)) -> Found {
        let (property, column) = (goal.property, goal.faults.len() - 1);
        let (runs, hits) = self.hits(goal, progress);
        let confirmed = |plan| self.confirmed(property, plan, column);
        // The search used shortened grace periods and hint windows. With the real ones, the last read may no longer show the
        // damage, so a hit whose last read still returns the same values is preferred.
        let mut counterexample = None;
        for (answer, found) in hits.into_iter().filter_map(|hit| Some((hit.answer, confirmed(hit.plan)?))) {
            if lab::last_answer(found.ops.last()) == answer {
                return Found { runs, counterexample: Some(found) };
            }
            counterexample.get_or_insert(found);
        }
        Found { runs, counterexample }
    }

    /// Replays a violating plan in a full run, with the real grace period and hint window. Returns the counterexample if the
    /// property is still violated. `column` is the index of the most severe fault class that was allowed.
    fn confirmed(&self, property: Claim, plan: Vec<Move>, column: usize) -> Option<Counterexample> {
        self.confirmed_on(&self.setup.clone().into(), property, plan, column)
    }

    /// As [`Search::confirmed`], on a cluster that may have preloaded data.
    fn confirmed_on(
        &self,
        cluster: &ScenarioFile,
        property: Claim,
        plan: Vec<Move>,
        column: usize,
    ) -> Option<Counterexample> {
        let steps = Waits::of(&self.setup).steps(&plan, &self.cast);
        let story::Narrated { scenario, ops, judgement, story, difference } =
            story::narrate(cluster, &plan, steps, property)
                .filter(|narrated| narrated.judgement.verdict == Verdict::Broken)?;
        let fault = self.faults[self.mildest(property, &plan, column)];
        let why = judgement.why;
        Some(Counterexample { property, fault, scenario, story, why, difference, plan, ops })
    }

    /// The index of the mildest fault class that allows a plan, at most `column`. It can be lower, since shrinking may have
    /// removed the most severe fault.
    fn mildest(&self, property: Claim, plan: &[Move], column: usize) -> usize {
        let worst = plan.iter().filter_map(|step| Fault::of(&step.act, self.setup.config.timeout)).max();
        let allows = |column: &usize| {
            let goal = self.goal(property, &self.faults[..=*column]);
            worst <= Some(self.faults[*column])
                && self.lab(self.setup.clone()).run(&goal, plan, Detail::Requests, 0).counts
        };
        (0..column).find(allows).unwrap_or(column)
    }

    fn lab(&self, setup: Setup) -> Lab {
        Lab::new(setup.into(), self.cast.clone())
    }

    const fn goal<'a>(&self, property: Claim, faults: &'a [Fault]) -> Goal<'a> {
        Goal {
            property,
            faults,
            writers: self.writers,
            delays_forwards: true,
            most_wipes: usize::MAX,
            has_local_clients: self.has_local_clients,
        }
    }
}
