//! Whether the settings that a figure's reader can change affect latency so much that captions should state it.

use super::timing::duration;
use ringside_core::Span;
use ringside_sim::challenge::Tunable;
use ringside_sim::recording::Telling;
use ringside_sim::tuning::{Knob, Pick, Tune, Tuner};
use ringside_sim::{Op, OpOutcome, Recording};

/// A latency differs markedly from another if it is at least this many times as long, and longer by at least `LEAST_DIFFERENCE`.
const LEAST_FACTOR: u64 = 2;
/// The least difference in latency that is marked. With a lower limit, one more round trip within a datacenter would count.
const LEAST_DIFFERENCE: Span = Span::from_millis(20);

/// Which kinds of request, gets or writes, have a latency that depends markedly on the settings that a figure's reader can
/// change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Latencies {
    of_gets: bool,
    of_writes: bool,
}

impl Latencies {
    /// Runs the story with each of the figure's cases and with the values of each setting in `tune`, and compares the latencies.
    /// This is done in advance, so that the first caption already states a latency for the reader to compare with.
    #[must_use]
    pub fn of_choices(tuner: &Tuner, tune: Tune) -> Self {
        // The panel of a workload has its latencies anyway, and each trial would repeat all its requests.
        if tuner.original().run().trace().requests().iter().all(Op::is_of_workload) {
            return Self::default();
        }
        let opening = tuner.opening();
        let cases = (0..tuner.cases().labels().len()).map(Pick::Case);
        let tunables = Tunable::ALL.into_iter().filter(|tunable| tune.has(Knob::Setting(*tunable)));
        let picks = cases.chain(tunables.flat_map(|tunable| values_to_try(tuner, tunable)));
        // Skip a choice under which the story cannot be run. The reader sees the error after making that choice.
        let told = picks.filter_map(|pick| tuner.tell(&tuner.with(&opening, [pick]).ok()?).ok());
        let tellings: Vec<Telling> = told.collect();
        Self::among(&tellings.iter().map(Telling::run).collect::<Vec<_>>())
    }

    /// Adds the kinds of request whose latency differs markedly between these two runs of one story. This covers choices that are
    /// too many to try in advance, such as crashes and ring positions.
    #[must_use]
    pub fn and_between(self, one: &Recording, other: &Recording) -> Self {
        let further = Self::among(&[one, other]);
        Self { of_gets: self.of_gets || further.of_gets, of_writes: self.of_writes || further.of_writes }
    }

    /// Compares the successful requests of several runs of one story.
    fn among(runs: &[&Recording]) -> Self {
        let mut latencies = Self::default();
        let requests = runs.iter().take(1).flat_map(|run| run.trace().requests());
        for op in requests.filter(|op| !op.is_of_workload() && !op.is_preloaded()) {
            let same = runs.iter().filter_map(|run| run.trace().op_named(&op.id));
            let micros = same.filter_map(of_success).map(Span::as_micros);
            let is_marked = micros.clone().min().zip(micros.max()).is_some_and(|(least, most)| {
                most >= least * LEAST_FACTOR && most - least >= LEAST_DIFFERENCE.as_micros()
            });
            let kind = if op.kind.is_write() { &mut latencies.of_writes } else { &mut latencies.of_gets };
            *kind |= is_marked;
        }
        latencies
    }

    /// The latency for a caption to state: `None` unless the request succeeded, and the latency of its kind depends on the
    /// reader's choices.
    pub(crate) fn notable(self, op: &Op) -> Option<Span> {
        of_success(op).filter(|_| if op.kind.is_write() { self.of_writes } else { self.of_gets })
    }
}

fn of_success(op: &Op) -> Option<Span> {
    duration(op).filter(|_| op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok))
}

/// All values of a setting, or the two ends of a slider.
fn values_to_try(tuner: &Tuner, tunable: Tunable) -> Vec<Pick> {
    let setup = tuner.original().run().setup();
    let mut values: Vec<String> =
        tuner.design(&tuner.opening()).iter().flat_map(|design| design.choices(tunable, setup)).collect();
    if tunable.is_number(setup) && values.len() > 2 {
        values.drain(1..values.len() - 1);
    }
    values.into_iter().map(|value| Pick::Setting(tunable, value)).collect()
}
