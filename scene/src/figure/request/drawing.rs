//! Draws the figure that a [`Request`] asks for: simulates the run as far as needed, and chooses the moment and the view.

use super::Request;
use crate::compare::{Comparison, Pair, Progress};
use crate::figure::PairExtent;
use crate::figure::offer::Offer;
use crate::figure::still::Framed;
use crate::figure::{
    captioned, captioned_pair, for_any_size, marker, markers, moment, moment_for, moment_to_tune,
    view_to_tune,
};
use crate::story::violation::check_room;
use crate::story::{Scene, Story};
use crate::views::StageView;
use crate::{Selection, View};
use ringside_core::Time;
use ringside_sim::lesson::Spot;
use ringside_sim::{Recording, ScenarioFile};

/// How many events are simulated between checks of whether the run has reached the requested moment.
const EVENTS_PER_CHECK: u64 = 1_000;

/// What a figure shows.
#[derive(Clone, Copy)]
pub(super) enum Drawn<'d, 'a> {
    One(&'d Scene<'a>),
    Pair(&'d Pair<'a>),
}

impl<'d, 'a> Drawn<'d, 'a> {
    /// The only scene, or the left scene of a comparison.
    pub(super) const fn scene(self) -> &'d Scene<'a> {
        match self {
            Self::One(scene) => scene,
            Self::Pair(pair) => &pair.scenes()[0],
        }
    }
}

impl Request {
    /// The moment that `at` or `step` names; `None` if neither is set. Simulates the run up to that moment.
    ///
    /// # Errors
    /// There is no such step.
    pub fn moment(&self, recording: &mut Recording) -> Result<Option<Spot>, String> {
        match self.at {
            Some(at) => Ok(Some(run_until(recording, at))),
            None => self.step.map(|step| run_to_marker(recording, step)).transpose(),
        }
    }

    /// The run of the chosen case, and the options for an animation of that run; `None` for a figure without cases.
    ///
    /// # Errors
    /// Why a player could not offer the cases.
    pub fn in_its_case(&self, file: &ScenarioFile) -> Result<Option<(Self, Recording)>, String> {
        if self.cases.is_empty() {
            return Ok(None);
        }
        let Some(offer) = Offer::of(self, &Recording::open(self.seeded(file), Vec::new()))? else {
            return Ok(None);
        };
        let at = match self.step {
            Some(_) => Some(offer.moment(self, StageView::RING)?.at),
            None => self.at,
        };
        let presentation = offer.presentation(self.presentation);
        Ok(Some((Self { at, step: None, presentation, ..self.clone() }, offer.run().clone())))
    }

    /// The figure as an SVG file. Simulates the run as far as the figure needs, and restarts it if the `seed` option is set.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn svg(&self, recording: &mut Recording) -> Result<String, String> {
        if self.seed.is_some() {
            *recording = Recording::open(self.seeded(recording.file()), Vec::new());
        }
        self.show(recording, |drawn, shown| match drawn {
            Drawn::Pair(pair) => {
                let size = self.size_or(Pair::SIZE);
                let extent = self.size.is_none().then(|| PairExtent::of_moment(pair, shown, size)).flatten();
                Ok(captioned_pair(pair, shown, size, extent.as_ref(), self.palette, &self.caption))
            }
            Drawn::One(scene) if self.fits_any_size() => {
                for_any_size(scene, shown, &scene.view.recording.scenario().title, &self.caption)
            }
            Drawn::One(scene) => {
                captioned(&Framed::new(scene, shown, self.sizing(shown), &self.caption), self.palette)
            }
        })
    }

    /// Chooses the moment and the view of the figure, and calls `draw` with the scene or the comparison at that moment.
    pub(super) fn show<T>(
        &self,
        recording: &mut Recording,
        draw: impl FnOnce(Drawn<'_, '_>, StageView) -> Result<T, String>,
    ) -> Result<T, String> {
        let offer = Offer::of(self, recording)?;
        let mut presentation = self.presentation(recording.setup())?;
        if let Some(offer) = &offer {
            presentation = offer.presentation(presentation);
            if !self.cases.is_empty() {
                let setup = recording.setup();
                let view = self.view.or(view_to_tune(offer.tune(), setup)).unwrap_or(StageView::home(setup));
                return look(offer.run(), offer.moment(self, view)?, |story, moment| {
                    story.show(moment, false, |scene| draw(Drawn::One(&scene.presented(presentation)), view))
                });
            }
        }
        let asked = match self.moment(recording)? {
            // A later moment than a lesson's first stop would give away its answers.
            None if self.controls == "lesson" => Some(run_to_marker(recording, 1)?),
            asked => asked,
        };
        let view = self.asked_view(recording.setup());
        let picked = view.or(self.at.map(|_| StageView::home(recording.setup())));
        if let Some(versus) = &self.versus {
            let comparison = Comparison::new(recording, 0, Some(versus))?;
            // Show the end, since at the slower run's answer a late message of the faster run could still be in flight.
            let shows_times = view == Some(StageView::SEQUENCE) && comparison.is_about_time();
            let point = if shows_times { comparison.last() } else { comparison.point() };
            let progress = asked.map_or(Progress::at(point), |spot| comparison.progress(spot));
            let [spot, _] = comparison.spots(recording, progress);
            return look(recording, spot, |story, view| {
                comparison.show(story, view, progress, |pair| {
                    draw(
                        Drawn::Pair(&pair.presented(presentation)),
                        picked.unwrap_or_else(|| pair.best_view()),
                    )
                })
            });
        }
        let spot = match (asked, view) {
            (Some(spot), _) => spot,
            (None, Some(view)) if !self.presentation.tune.is_empty() => moment_to_tune(recording, view),
            (None, Some(view)) => moment_for(recording, view, presentation),
            (None, None) => moment(recording),
        };
        if asked.is_none() {
            check_room(recording)?;
        }
        look(recording, spot, |story, view| {
            story.show(view, false, |scene| {
                draw(Drawn::One(&scene.presented(presentation)), picked.unwrap_or_else(|| scene.best_view()))
            })
        })
    }
}

/// Calls `look` with the story of a run and with its view at a moment, with nothing selected.
fn look<T>(
    recording: &Recording,
    Spot { position, at }: Spot,
    look: impl FnOnce(&Story, &View<'_>) -> T,
) -> T {
    let snapshot = &recording.snapshot(position);
    let selection = &Selection::default();
    look(&Story::of(recording), &View { recording, snapshot, position, now: at, selection })
}

pub(super) fn run_until(recording: &mut Recording, at: Time) -> Spot {
    while recording.ended() <= at && !recording.run_story(EVENTS_PER_CHECK) {}
    Spot { position: recording.position_at(at), at: at.min(recording.ended()) }
}

fn run_to_marker(recording: &mut Recording, step: usize) -> Result<Spot, String> {
    while markers(recording).len() < step && !recording.run_story(EVENTS_PER_CHECK) {}
    marker(recording, step)
}
