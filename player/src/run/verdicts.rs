//! The checkers' verdicts on the run on the page. The checkers run in a worker and answer later, so the session keeps their
//! last answer and knows what to ask next.

use super::Run;
use crate::status::{Status, StatusKind};
use ringside_scene::text;
use ringside_sim::{Breach, Claim, Judged, Judgement, share};

/// Identifies a state of the current run. Equal moments have equal verdicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    generation: u64,
    length: u64,
    /// The number of requests that have ended. While playing, one check for each answer is enough, so `position`
    /// stays 0.
    ended: usize,
    position: u64,
    /// Whether the run is over and the clock stands at its end.
    over: bool,
}

/// A request to the checkers, which the host runs.
#[derive(Clone, Debug)]
pub struct Question {
    /// Which state of the run it is about.
    pub moment: Moment,
    /// The scenario, as bytes.
    pub scenario: Vec<u8>,
    /// The manual actions, as bytes.
    pub acts: Vec<u8>,
    /// The number of events that are simulated.
    pub length: u64,
    /// The number of events that have happened.
    pub position: u64,
}

/// The checkers' last answer.
#[derive(Debug, Default)]
pub(crate) struct Verdicts {
    /// The moment it is about; `None` before the first answer.
    moment: Option<Moment>,
    /// Empty if the checkers gave no answer.
    judged: Judged,
    /// The error, if the checkers gave no answer.
    error: Option<String>,
}

impl Moment {
    /// The state of a run whose clock is running.
    pub(crate) fn while_playing(run: &Run) -> Self {
        Self { position: 0, ..Self::at_rest(run) }
    }

    /// The state of a run whose clock stands still.
    pub(crate) fn at_rest(run: &Run) -> Self {
        Self {
            generation: run.generation(),
            length: run.last_position(),
            ended: run.ended_requests(),
            position: run.position(),
            over: run.at_end() && !run.is_close_up(),
        }
    }
}

impl Verdicts {
    /// The last answer, if it is about the current recording of the run.
    fn about(&self, run: &Run) -> Option<&Judged> {
        self.moment.filter(|moment| moment.generation == run.generation()).map(|_| &self.judged)
    }

    pub(crate) fn are_about(&self, moment: Moment) -> bool {
        self.moment == Some(moment)
    }

    /// The question for the run's present `moment`; `None` if the checkers have answered it.
    pub(crate) fn question(&self, run: &Run, moment: Moment) -> Option<Question> {
        let recording = run.recording();
        (!self.are_about(moment)).then(|| Question {
            moment,
            scenario: recording.file().to_bytes(),
            acts: share::acts_to_bytes(recording.acts()),
            length: recording.len(),
            position: run.position(),
        })
    }

    /// Stores the checkers' answer, or the error that came instead. An answer about a replaced recording is ignored.
    pub(crate) fn receive(&mut self, run: &Run, moment: Moment, answer: Result<Judged, String>) {
        if moment.generation != run.generation() {
            return;
        }
        *self = match answer {
            Ok(judged) => Self { moment: Some(moment), judged, error: None },
            Err(why) => Self { moment: Some(moment), judged: Judged::default(), error: Some(why) },
        };
    }

    pub(crate) fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// The last verdicts, and whether the run was over then.
    pub(crate) fn judgements(&self) -> (&[Judgement], bool) {
        (&self.judged.judgements, self.moment.is_some_and(|moment| moment.over))
    }

    pub(crate) const fn has_violation(&self) -> bool {
        !self.judged.breaches.is_empty()
    }

    /// Whether the task of a stop is done; `None` if that is not known.
    pub(crate) fn task_done(&self, run: &Run, stop: usize) -> Option<bool> {
        *self.about(run)?.tasks.get(stop)?
    }

    /// The positions up to the clock's at which properties were violated, sorted and without duplicates.
    pub(crate) fn violations(&self, run: &Run) -> Vec<u64> {
        let Some(judged) = self.about(run) else { return Vec::new() };
        let positions = judged.breaches.iter().map(|breach| breach.position);
        let mut positions: Vec<u64> = positions.filter(|position| *position <= run.position()).collect();
        positions.sort_unstable();
        positions.dedup();
        positions
    }

    /// A sentence about a property that is violated after position `before` and up to `after`.
    pub(crate) fn violation_between(&self, run: &Run, before: u64, after: u64) -> Option<Status> {
        let judged = self.about(run)?;
        let mut breaches =
            judged.breaches.iter().filter(|breach| (before + 1..=after).contains(&breach.position));
        // Healthy traffic soon violates some property that its settings never guaranteed. That is news only if the counts show it too.
        let is_news = |breach: &&Breach| {
            run.traffic_at(breach.position - 1).is_none()
                || matches!(breach.claim, Claim::FreshReads | Claim::NoLostWrites | Claim::NoResurrection)
                || judged.judgements.iter().any(|it| it.claim == breach.claim && it.owed)
        };
        let Breach { claim, .. } = breaches.find(is_news)?;
        let sentence = format!("✕ The property {} is violated.", text::property(*claim));
        Some(Status::new(StatusKind::Violation, sentence))
    }
}
