//! Looks for one or two changes of settings that remove a violation.

use super::changes::{Change, applied, reads_a_quorum};
use super::cost::{self, Outage};
use super::lab::{Lab, succeeded};
use super::story::{Narrated, narrate};
use super::{Counterexample, Goal, Search, rules};
use crate::model::assumed::inherit_assumed_replication;
use crate::model::claim::Verdict;
use crate::model::preset::Store;
use crate::model::scenario::{Scenario, ScenarioFile};
use std::cmp::Reverse;
use std::mem::discriminant;

/// Settings under which the property is guaranteed or, failing that, the search finds no violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// One or two lines of `[cluster]`, separated by ", ".
    pub setting: String,
    /// Whether the property is then guaranteed under the counterexample's fault classes.
    pub guaranteed: bool,
    /// What that guarantee assumes, as clauses.
    pub assumptions: Vec<String>,
    /// If the property is not guaranteed: the number of runs that were searched without finding a violation.
    pub runs: u64,
    /// What it costs, as sentences.
    pub cost: String,
    /// If the settings resemble a preset: what an operator of its store does, as a sentence.
    pub advice: Option<String>,
    /// The counterexample's steps with the new settings.
    pub replay: Scenario,
}

impl Remedy {
    /// The replay as a file.
    #[must_use]
    pub fn file(&self) -> ScenarioFile {
        self.replay.clone().into()
    }
}

/// Changes under which the counterexample's steps violate nothing.
struct Candidate {
    changes: Vec<Change>,
    lab: Lab,
    replay: Narrated,
    /// The fewest replicas whose outage now fails a request, with a sentence.
    failure: Option<(usize, String)>,
}

impl Candidate {
    /// A sort key by which the cheapest candidate comes first. Two changes are better than one after which a single failed
    /// replica makes requests fail.
    fn rank(&self) -> impl Ord + use<> {
        let fatal = self.failure.as_ref().map_or(usize::MAX, |(down, _)| *down);
        let failed = self.replay.ops.iter().filter(|op| !succeeded(op)).count();
        (fatal == 1, self.changes.len(), failed, Reverse(fatal))
    }
}

impl Search {
    /// The store whose preset the searched settings resemble. A remedy then uses only the settings of that store.
    #[must_use]
    pub fn store(&self) -> Option<Store> {
        Store::of(&self.setup)
    }

    /// The cheapest change, or two, that make the property guaranteed. If there are none, a single change under which the
    /// search finds no violation. If the settings resemble a preset, only changes that its store offers count.
    #[must_use]
    pub fn remedy(&self, found: &Counterexample) -> Option<Remedy> {
        let faults: Vec<_> = self.faults.iter().copied().filter(|fault| *fault <= found.fault).collect();
        let goal = self.goal(found.property, &faults);
        let store = self.store();
        let outages = cost::outages(&self.lab(self.setup.clone()));
        let all = Change::all(&self.setup, store);
        let singles: Vec<Vec<Change>> = all.iter().map(|change| vec![*change]).collect();
        let pairs =
            all.iter().enumerate().flat_map(|(at, one)| all[at + 1..].iter().map(|other| vec![*one, *other]));
        let pairs: Vec<_> = pairs.filter(|two| discriminant(&two[0]) != discriminant(&two[1])).collect();

        let mut proved = self.candidates(&singles, true, &goal, found, &outages);
        if proved.first().is_none_or(|best| matches!(best.failure, Some((1, _)))) {
            proved.extend(self.candidates(&pairs, true, &goal, found, &outages));
        }
        if let Some(best) = proved.into_iter().min_by_key(Candidate::rank) {
            return Some(described(best, &goal, found, store, 0));
        }
        self.candidates(&singles, false, &goal, found, &outages).into_iter().find_map(|candidate| {
            // If the search cannot reach the remaining violation, finding none would prove nothing, so the candidate is skipped.
            rules::ruling(&candidate.lab, &goal).unsearchable.is_none().then_some(())?;
            let search = Self { setup: candidate.lab.setup.clone(), faults: faults.clone(), ..self.clone() };
            let again = search.find(found.property, &mut |_| ());
            again.counterexample.is_none().then(|| described(candidate, &goal, found, store, again.runs))
        })
    }

    /// The sets of changes in `all` that remove the violation from the counterexample, and that guarantee the property or do not,
    /// as `guaranteed` says. The cheapest comes first; equally cheap ones keep their order.
    fn candidates(
        &self,
        all: &[Vec<Change>],
        guaranteed: bool,
        goal: &Goal<'_>,
        found: &Counterexample,
        outages: &[Outage],
    ) -> Vec<Candidate> {
        let is_cassandra = self.store() == Some(Store::Cassandra);
        let mut candidates: Vec<Candidate> = Vec::new();
        for changes in all {
            let lab = self.lab(applied(&self.setup, changes));
            let is_void =
                is_cassandra && changes.contains(&Change::Blocking) && !reads_a_quorum(&lab.setup.config);
            if is_void || rules::ruling(&lab, goal).guarantee.is_ok() != guaranteed {
                continue;
            }
            let replay = narrate(&lab.cluster, &found.plan, found.scenario.steps.clone(), found.property);
            if let Some(replay) = replay.filter(|replay| replay.judgement.verdict != Verdict::Broken) {
                let failure = cost::first_new_failure(outages, &lab);
                let candidate = Candidate { changes: changes.clone(), lab, replay, failure };
                candidates
                    .insert(candidates.partition_point(|known| known.rank() <= candidate.rank()), candidate);
            }
        }
        candidates
    }
}

fn described(
    candidate: Candidate,
    goal: &Goal<'_>,
    found: &Counterexample,
    store: Option<Store>,
    runs: u64,
) -> Remedy {
    let Candidate { changes, lab, replay, failure } = candidate;
    let setting = changes.iter().map(|change| change.setting()).collect::<Vec<_>>().join(", ");
    let mut cost: Vec<String> = failure.into_iter().map(|(_, sentence)| sentence).collect();
    cost.extend(cost::of_requests(&found.ops, &replay.ops, &replay.scenario.setup));
    cost.extend(changes.iter().map(|change| change.price(&lab.setup.config).to_owned()));
    let advice = store.map(|store| {
        let steps: Vec<String> = changes.iter().filter_map(|change| change.in_words_of(store)).collect();
        format!("In {}: {}.", store.name(), steps.join("; "))
    });
    let rules::Ruling { guarantee, assumptions, .. } = rules::ruling(&lab, goal);
    let mut replay = Scenario { title: format!("The same steps with {setting}"), ..replay.scenario };
    inherit_assumed_replication(&found.scenario, &mut replay);
    Remedy { setting, guaranteed: guarantee.is_ok(), assumptions, runs, cost: cost.join(" "), advice, replay }
}
