//! The checkers' verdicts on the run on the page. The checkers run in a worker and answer later, so the session keeps their
//! last answer and knows what to ask next.

use crate::Session;
use crate::stage::status::{Status, StatusKind};
use ringside_scene::text;
use ringside_sim::{Breach, Judged, Judgement, share};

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
#[non_exhaustive]
pub struct Question {
    /// Which state of the run it is about.
    pub moment: Moment,
    /// The scenario, as bytes.
    pub scenario: Vec<u8>,
    /// The manual actions, as bytes.
    pub acts: Vec<u8>,
    /// Events of the run that are simulated.
    pub length: u64,
    /// Events that have happened.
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
    silence: Option<String>,
}

impl Verdicts {
    /// The answer, if it is about the run of this generation.
    fn of(&self, generation: u64) -> Option<&Judged> {
        self.moment.filter(|moment| moment.generation == generation).map(|_| &self.judged)
    }

    /// Whether the task of a stop is done; `None` if that is not known.
    pub(crate) fn task_done(&self, generation: u64, stop: usize) -> Option<bool> {
        *self.of(generation)?.tasks.get(stop)?
    }
}

impl Session {
    fn moment(&self) -> Moment {
        Moment {
            generation: self.generation(),
            length: self.recording().len(),
            ended: self.run.ended_requests(),
            position: if self.playing() { 0 } else { self.position() },
            over: self.at_end(),
        }
    }

    /// Whether the checkers have answered for this moment.
    pub fn is_judged(&self) -> bool {
        self.verdicts.moment == Some(self.moment())
    }

    /// The question for this moment; `None` if the checkers have answered it.
    pub fn question(&self) -> Option<Question> {
        let recording = self.recording();
        (!self.is_judged()).then(|| Question {
            moment: self.moment(),
            scenario: recording.file().to_bytes(),
            acts: share::acts_to_bytes(recording.acts()),
            length: recording.len(),
            position: self.position(),
        })
    }

    /// Takes the checkers' answer for a moment, or the error that came instead. An answer about a run that is no longer
    /// on the page is ignored.
    pub fn answer(&mut self, moment: Moment, answer: Result<Judged, String>) {
        if moment.generation == self.generation() {
            let (judged, silence) = match answer {
                Ok(judged) => (judged, None),
                Err(why) => (Judged::default(), Some(why)),
            };
            self.verdicts = Verdicts { moment: Some(moment), judged, silence };
        }
    }

    /// The error that the last check returned instead of verdicts, if any.
    pub fn unjudged(&self) -> Option<&str> {
        self.verdicts.silence.as_deref()
    }

    /// Forgets the last answer or error, so that the page asks again.
    pub fn ask_judges_again(&mut self) {
        self.verdicts = Verdicts::default();
    }

    /// The checkers' last verdicts, and whether the run was over then.
    pub fn judgements(&self) -> (&[Judgement], bool) {
        (&self.verdicts.judged.judgements, self.verdicts.moment.is_some_and(|moment| moment.over))
    }

    /// Whether any property has been violated.
    pub const fn is_breached(&self) -> bool {
        !self.verdicts.judged.breaches.is_empty()
    }

    /// The positions up to the clock's at which properties were violated, sorted and without duplicates.
    pub fn breaches(&self) -> Vec<u64> {
        let Some(judged) = self.verdicts.of(self.generation()) else { return Vec::new() };
        let places = judged.breaches.iter().map(|breach| breach.position);
        let mut places: Vec<u64> = places.filter(|place| *place <= self.position()).collect();
        places.sort_unstable();
        places.dedup();
        places
    }

    /// A sentence about a property that is violated after position `before` and up to `after`.
    pub(crate) fn breach_between(&self, before: u64, after: u64) -> Option<Status> {
        let mut breaches = self.verdicts.of(self.generation())?.breaches.iter();
        let Breach { claim, .. } = breaches.find(|breach| (before + 1..=after).contains(&breach.position))?;
        let sentence = format!("✕ The property {} is violated.", text::property(*claim));
        Some(Status::new(StatusKind::Violation, sentence))
    }
}
