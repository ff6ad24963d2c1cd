//! Searches for a run that shows why another run's guarantee is missing or void. It works in short steps, so that a page stays
//! responsive.

use super::cast::Cast;
use super::lab::Lab;
use super::plan::Waits;
use super::polish::Hit;
use super::{Counterexample, Found, Goal, Search};
use crate::check::guarantee::Fault;
use crate::check::guarantee::{Guarantee, Threat};
use crate::history::trace::OpKind;
use crate::model::claim::Claim;
use crate::model::scenario::Scenario;
use crate::recording::Recording;

/// The batches that are searched for each class of faults.
const BATCHES: u64 = 20;
/// The batches after the first hit in which a better story may turn up.
const PATIENCE: u64 = 6;

/// A search in progress. Its counterexample triggers only those exceptions to the guarantee that occurred in the original run,
/// since any other exception would violate the property under good settings too.
#[derive(Debug)]
pub struct Refutation {
    search: Search,
    lab: Lab,
    guarantee: Guarantee,
    /// The classes that remain to be searched, as indices into those of the search. The last is next, since worse faults make
    /// shorter stories: one partition does the work of several slow links.
    columns: Vec<usize>,
    batch: u64,
    /// The number of the batch at which the search of the current fault class stops; that batch is not run.
    end: u64,
    runs: u64,
    best: Option<(Hit, Counterexample)>,
}

impl Refutation {
    /// Starts a search for a counterexample on the cluster of `run`. `guarantee` is [that of the run](Recording::guarantee).
    ///
    /// # Errors
    /// The cluster is too large or too busy to search.
    pub fn new(run: &Recording, guarantee: &Guarantee) -> Result<Self, String> {
        let occurred = || guarantee.exceptions().filter(|exception| exception.has_occurred);
        let mut faults = vec![Fault::Timing, Fault::Loss, Fault::Partition];
        faults.extend(occurred().filter_map(|exception| exception.fault));
        let needs_two_writers = guarantee.property() == Claim::NoLostWrites && !guarantee.is_given()
            || occurred().any(|exception| exception.threat == Threat::UnseenPut);
        let search =
            Search::of(run.file())?.with_faults(&faults).with_writers(1 + u32::from(needs_two_writers));
        let has_moved = occurred().any(|exception| exception.threat == Threat::MovedClient);
        let has_local_clients = search.has_local_clients && !has_moved;
        let search = Search { cast: Cast::of(run.trace()), has_local_clients, ..search };
        let lab = search.lab(Waits::of(&search.setup).abridge(&search.setup));
        let can_violate = |column: &usize| {
            let classes = &search.faults[..=*column];
            !guarantee.is_given()
                || has_moved
                || occurred().any(|it| it.threat == Threat::UnseenPut || it.is_within(classes))
        };
        let columns = (0..search.faults.len()).filter(can_violate).collect();
        Ok(Self {
            search,
            lab,
            guarantee: guarantee.clone(),
            columns,
            batch: 0,
            end: BATCHES,
            runs: 0,
            best: None,
        })
    }

    /// Searches a few dozen runs, or returns the result.
    pub fn advance(&mut self) -> Option<Found> {
        if self.batch == self.end && self.best.is_none() {
            self.columns.pop();
            self.batch = 0;
        }
        let Some(&column) = self.columns.last().filter(|_| self.batch < self.end) else {
            let counterexample = self.best.as_ref().map(|(_, found)| found.clone());
            return Some(Found { runs: self.runs, counterexample });
        };
        let batch = self.search.batch(&self.lab, self.goal(column), self.batch);
        self.runs += batch.runs;
        self.batch += 1;
        if let Some(hit) = batch.hit {
            self.consider(hit, column);
        }
        None
    }

    fn goal(&self, column: usize) -> Goal<'_> {
        let goal = self.search.goal(self.guarantee.property(), &self.search.faults[..=column]);
        let disks = self.guarantee.exceptions().find_map(|exception| {
            if let Threat::LostDisks(disks) = exception.threat { Some(disks as usize) } else { None }
        });
        Goal { most_wipes: disks.unwrap_or(usize::MAX), ..goal }
    }

    fn consider(&mut self, hit: Hit, column: usize) {
        if self.best.as_ref().is_some_and(|(best, _)| best.length() <= hit.length()) {
            return;
        }
        let found = self.search.confirmed(self.guarantee.property(), hit.plan.clone(), column);
        if let Some(found) = found.filter(|found| self.has_no_further_exception(found)) {
            self.end = self.end.min(self.batch + PATIENCE);
            self.best = Some((hit, self.with_old_value(&found, column).unwrap_or(found)));
        }
    }

    /// The counterexample with the value that the story preloads for its key, so that a stale read returns that value. `None` if
    /// there is none, or the steps no longer show the violation with it.
    fn with_old_value(&self, found: &Counterexample, column: usize) -> Option<Counterexample> {
        let (key, value) = self.search.origin.data().iter().find(|(key, _)| *key == self.search.cast.key)?;
        if found.ops.iter().any(|op| matches!(&op.kind, OpKind::Put(written) if written == value)) {
            return None;
        }
        let setup = found.scenario.setup.clone();
        let cluster = Scenario { setup, data: vec![(key.clone(), value.clone())], ..Scenario::default() };
        let preloaded = self.search.confirmed_on(&cluster.into(), found.property, found.plan.clone(), column);
        preloaded.filter(|preloaded| self.has_no_further_exception(preloaded))
    }

    fn has_no_further_exception(&self, found: &Counterexample) -> bool {
        let mut run = Recording::open(found.file(), Vec::new());
        run.run_to_end();
        let is_known = |threat| self.guarantee.exceptions().any(|it| it.threat == threat && it.has_occurred);
        let guarantee = run.guarantee(found.property, &run.snapshot(run.len()));
        guarantee.exceptions().all(|exception| !exception.has_occurred || is_known(exception.threat))
    }
}
