//! The controls that a figure offers its reader through the options `tune` and `cases`, and the case that `render` draws.

use super::{Request, moment_to_tune};
use crate::facts::latency::Latencies;
use crate::story::{Landmark, Presentation};
use crate::views::StageView;
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Telling;
use ringside_sim::tuning::{Choices, Pick, Tune, Tuner};
use ringside_sim::{Recording, Versus};

/// The settings and cases that a figure's reader can choose, validated against the figure's story.
pub(super) struct Offer {
    tuner: Tuner,
    /// The settings that the `tune` option names, and those that the cases change.
    tune: Tune,
    /// The choice of the case to draw; empty in a figure without cases.
    choices: Choices,
    telling: Telling,
    latencies: Latencies,
}

impl Offer {
    /// `None` for a figure with neither `tune` nor `cases`. The error says why a player could not offer those controls.
    pub(super) fn of(request: &Request, recording: &Recording) -> Result<Option<Self>, String> {
        let tune = request.presentation.tune;
        let index = request.case.as_ref().map(|label| request.cases.index_of(label)).transpose()?;
        if tune.is_empty() && request.cases.is_empty() {
            return Ok(None);
        }
        let blamed = if request.cases.is_empty() { "tune" } else { "cases" };
        let mut tuner = Tuner::new(recording.clone()).map_err(|why| format!("{blamed}: {why}"))?;
        let file = recording.file();
        // A mistake in `versus` is ignored at this point, since building the comparison reports it later.
        let versus =
            request.versus.as_ref().and_then(|text| Versus::parse(text, file, &file.setup().config).ok());
        if !request.cases.is_empty() {
            tuner = tuner
                .with_cases(request.cases.clone(), versus.as_ref())
                .map_err(|why| format!("cases: {why}"))?;
        }
        for knob in tune.knobs() {
            tuner.check(knob, versus.as_ref()).map_err(|why| format!("tune: {why}"))?;
        }
        let choices = tuner.with(&tuner.opening(), index.map(Pick::Case))?;
        let telling = tuner.tell(&choices)?;
        let latencies = Latencies::of_choices(&tuner, tune);
        Ok(Some(Self { tune: tune.and(tuner.changed_by_cases()), tuner, choices, telling, latencies }))
    }

    pub(super) const fn tune(&self) -> Tune {
        self.tune
    }

    /// The run of the story in the chosen case.
    pub(super) const fn run(&self) -> &Recording {
        self.telling.run()
    }

    pub(super) fn presentation(&self, authored: Presentation) -> Presentation {
        authored.tuned(self.tune, self.tuner.differs(&self.choices)).with_latencies(self.latencies)
    }

    /// The moment that the figure shows in the chosen case. As in a player, the moment is found in the run of the first case (for
    /// `step`, in the unchanged scenario) and then mapped to the run of the chosen case.
    pub(super) fn moment(&self, request: &Request, view: StageView) -> Result<Spot, String> {
        let is_step = request.at.is_none() && request.step.is_some();
        let from = if is_step { Choices::default() } else { self.tuner.opening() };
        let first = self.tuner.tell(&from)?;
        let mut run = first.run().clone();
        let (spot, landmark): (Spot, fn(&Telling, Spot) -> Landmark) = match request.moment(&mut run)? {
            Some(asked) => (asked, Landmark::at),
            None => (moment_to_tune(&mut run, view), Landmark::of_point),
        };
        Ok(if from == self.choices { spot } else { landmark(&first, spot).find(&self.telling) })
    }
}
