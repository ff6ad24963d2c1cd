//! The search for one goal, in numbered batches. A batch depends only on the seed and its number, and the result only on
//! the shortest sequence of batches that suffices. So threads change how soon it comes, and nothing else.

use super::draw::Draw;
use super::lab::{Lab, PlanRun};
use super::plan::{Move, Waits};
use super::polish::{Hit, polish};
use super::{Goal, MOST_STEPS, Search};
use crate::support::rng::Rng;
use std::cmp::Ordering;

use std::sync::Mutex;

const RUNS: u64 = 50;
/// A batch ends early once its events, times the nodes of the cluster, exceed this.
const WORK: u64 = 150_000;
/// How many variations of a plan are tried before new requests are drawn. It is multiplied by the plan's nearness to a violation,
/// if that is above 0.
const DEPTH: usize = 4;
/// How many hits (plans that violate the property) are collected and shrunk. The best of them is kept.
const HITS: usize = 8;
/// For how many batches after the first hit the search goes on to collect more hits.
const PATIENCE: u64 = 16;

pub(super) struct Batch {
    number: u64,
    pub(super) runs: u64,
    pub(super) hit: Option<Hit>,
}

/// What the threads share.
struct Ledger {
    next: u64,
    /// The number of batches that are needed, as far as is known.
    end: u64,
    /// The finished batches, in the order of their numbers.
    done: Vec<Batch>,
    hits: Vec<u64>,
    runs: u64,
}

impl Ledger {
    fn enter(&mut self, batch: Batch) {
        if batch.hit.is_some() {
            self.hits.insert(self.hits.partition_point(|hit| *hit < batch.number), batch.number);
            let enough = self.hits.get(HITS - 1).map_or(u64::MAX, |last| last + 1);
            self.end = self.end.min(enough).min(batch.number + PATIENCE);
        }
        self.runs += batch.runs;
        self.done.insert(self.done.partition_point(|done| done.number < batch.number), batch);
    }
}

impl Search {
    /// Searches for violations of a goal. Returns the number of runs, and the violating plans, the best first. `progress` is
    /// called with the number of runs so far.
    pub(super) fn hits(&self, goal: Goal<'_>, progress: &mut dyn FnMut(u64)) -> (u64, Vec<Hit>) {
        let end = self.tries.div_ceil(RUNS);
        let ledger = Mutex::new(Ledger { next: 0, end, done: Vec::new(), hits: Vec::new(), runs: 0 });
        let open = || ledger.lock().expect("no thread has panicked");
        let work = |progress: &mut dyn FnMut(u64)| {
            // Threads that shared a cluster would contend for its reference counts.
            let lab = self.lab(Waits::of(&self.setup).abridge(&self.setup));
            loop {
                let mut shared = open();
                let (number, runs) = (shared.next, shared.runs);
                if number >= shared.end {
                    break;
                }
                shared.next += 1;
                drop(shared);
                progress(runs);
                let batch = self.batch(&lab, goal, number);
                open().enter(batch);
            }
        };
        if cfg!(target_family = "wasm") {
            work(progress);
        } else {
            std::thread::scope(|scope| {
                for _ in 1..u64::from(self.jobs).min(end) {
                    scope.spawn(|| work(&mut |_| ()));
                }
                work(progress);
            });
        }
        let Ledger { end, done, .. } = ledger.into_inner().expect("no thread has panicked");
        let (mut runs, mut hits) = (0, Vec::<Hit>::new());
        for batch in done.into_iter().take_while(|batch| batch.number < end) {
            runs += batch.runs;
            if let Some(hit) = batch.hit {
                let timeout = self.setup.config.timeout;
                hits.insert(hits.partition_point(|known| known.rank(timeout) <= hit.rank(timeout)), hit);
            }
        }
        (runs, hits)
    }

    /// Runs plans until the first hit.
    pub(super) fn batch(&self, lab: &Lab, goal: Goal<'_>, number: u64) -> Batch {
        let class = goal.faults.last().map_or("", |fault| fault.name());
        let mut draw = Draw { lab, goal, rng: Rng::named(self.seed, &format!("find {class} {number}")) };
        let (mut runs, mut work, mut depth) = (0, 0, 0);
        let mut base: Option<(Vec<Move>, PlanRun)> = None;
        while runs < RUNS.min(self.tries - number * RUNS) && work < WORK {
            base.take_if(|(plan, run)| depth >= DEPTH * run.nearness().max(1) || plan.len() > MOST_STEPS);
            let plan;
            (plan, depth) = match &base {
                Some((plan, run)) => (draw.vary(plan, run), depth + 1),
                None => (draw.requests(), 0),
            };
            let run = lab.run(&goal, &plan, goal.detail(), 0);
            (runs, work) = (runs + 1, work + run.events * lab.setup.names.len() as u64);
            if run.counts && lab.violates(&run, goal.property) {
                return Batch { number, runs, hit: polish(&mut draw, plan) };
            }
            // Some violations take several faults before anything shows, so a variation that gains nothing is sometimes kept.
            let gain =
                base.as_ref().map_or(Ordering::Greater, |(_, before)| run.nearness().cmp(&before.nearness()));
            let odds = match gain {
                Ordering::Greater => 1,
                Ordering::Equal => 3,
                Ordering::Less => 8,
            };
            if base.is_none() || run.counts && draw.one_in(odds) {
                base = Some((plan, run));
            }
        }
        Batch { number, runs, hit: None }
    }
}
