//! The choices of an embed. Each choice repeats the story, and the repeated story replaces the embed's run.

use super::{Moment, Tuning};
use crate::run::Run;
use crate::stage::Still;
use ringside_scene::compare::Comparison;
use ringside_scene::{Landmark, Latencies};
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Cases, Choices, Tune, Tuner};
use ringside_sim::{Recording, Versus};

/// An embed's story under new choices.
pub(crate) struct Retold {
    pub(crate) tuning: Tuning,
    pub(crate) recording: Recording,
    /// The author's comparison, made again for this story.
    pub(crate) comparison: Option<Comparison>,
    /// The spot that corresponds to the moment that the reader was looking at.
    pub(crate) spot: Spot,
}

impl Tuning {
    /// Lets a reader change these parts of a recording. `versus` is the author's comparison. The error is a clause.
    pub(crate) fn of_figure(
        recording: &Recording,
        tune: Tune,
        versus: Option<Versus>,
    ) -> Result<Self, String> {
        Self::checked(Tuner::new(recording.clone())?, tune, versus)
    }

    /// The same story with these cases too. They take over the author's comparison. The error is a clause.
    pub(crate) fn with_cases(&self, cases: Cases) -> Result<Self, String> {
        Self::checked(self.tuner.clone().with_cases(cases, self.versus.as_ref())?, self.tune, None)
    }

    fn checked(tuner: Tuner, tune: Tune, versus: Option<Versus>) -> Result<Self, String> {
        tune.knobs().try_for_each(|knob| tuner.check(knob, versus.as_ref()))?;
        // The captions of a figure give the latencies that its controls change.
        let latencies = Latencies::of_choices(&tuner, tune);
        Ok(Self { offered_latencies: latencies, latencies, ..Self::new(tuner, tune, versus) })
    }

    /// Repeats the story under other choices. `still` is the embed's first picture, if that is shown. The error is a clause.
    pub(crate) fn retell(&self, choices: Choices, run: &Run, still: Option<Still>) -> Result<Retold, String> {
        let telling = self.tuner.tell(&choices)?;
        let mut recording = telling.run().clone();
        let compare = |versus: &Versus| Comparison::new(&mut recording, 0, Some(&versus.to_string()));
        let comparison = self.versus.as_ref().map(compare).transpose()?;
        let moment = self.moment_of(run, still);
        let spot = moment.find(&choices, &telling);
        Ok(Retold {
            tuning: Self { moment: Some(moment), ..self.under(choices, telling) },
            recording,
            comparison,
            spot,
        })
    }

    /// How many manual actions of `run` are no part of the story, so that the next choice drops them.
    #[must_use]
    pub fn further_actions(&self, run: &Recording) -> usize {
        let story = self.telling.run().acts();
        run.acts()
            .iter()
            .filter(|done| story.iter().all(|own| (own.at, &own.act) != (done.at, &done.act)))
            .count()
    }

    /// Notes where a choice has left the clock. The next choice keeps the same moment, unless the clock has moved from there.
    pub(crate) fn shown_at(mut self, spot: Spot) -> Self {
        if let Some(moment) = &mut self.moment {
            moment.shown = spot;
        }
        self
    }

    /// The moment that the reader is looking at.
    fn moment_of(&self, run: &Run, still: Option<Still>) -> Moment {
        let spot = run.spot();
        let kept = self.moment.clone();
        let moment = |landmark, spot| Moment { landmark, first: (self.choices.clone(), spot), shown: spot };
        // The next choice drops manual actions, so their moments have no counterpart.
        if run.recording().acts() != self.telling.run().acts() {
            return kept.unwrap_or_else(|| moment(Landmark::END, Landmark::END.find(&self.telling)));
        }
        kept.filter(|moment| moment.shown == spot).unwrap_or_else(|| {
            let landmark = if still == Some(Still::Point) { Landmark::of_point } else { Landmark::at };
            moment(landmark(&self.telling, spot), spot)
        })
    }
}
