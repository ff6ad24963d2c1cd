//! A figure with something to try. It is a function of its story and the reader's choices, so it has no history.

use super::Activity;
use crate::stage::compared::Compared;
use crate::stage::{Stage, Still};
use crate::{Control, Drag, Refusal, Session};
use ringside_scene::compare::Comparison;
use ringside_scene::{Landmark, Movable, Presentation, StageView, figure};
use ringside_sim::Versus;
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Choices, Knob, Pick, Telling, Tune, Tuner};

/// A story, and what its reader has chosen.
#[derive(Debug)]
pub struct Tuning {
    tuner: Tuner,
    tune: Tune,
    /// The author's comparison. A choice applies to both its sides.
    versus: Option<Versus>,
    choices: Choices,
    /// The story under those choices.
    telling: Telling,
    moment: Option<Moment>,
    /// The choices to which a drag returns if it is cancelled.
    before_drag: Option<Choices>,
}

/// The moment that the reader is looking at. It is kept until the clock moves, so that the order of choices does not matter.
#[derive(Clone, Debug)]
struct Moment {
    landmark: Landmark,
    /// The choices under which the clock went there, and where that was.
    first: (Choices, Spot),
    /// Where the last choice has left the clock.
    shown: Spot,
}

impl Tuning {
    /// What the reader may change.
    #[must_use]
    pub const fn tune(&self) -> Tune {
        self.tune
    }

    /// The reader's choices.
    #[must_use]
    pub const fn choices(&self) -> &Choices {
        &self.choices
    }

    /// The story, which knows the values that the choices leave as they are.
    #[must_use]
    pub const fn tuner(&self) -> &Tuner {
        &self.tuner
    }

    /// A control for each setting that the reader may change.
    #[must_use]
    pub fn controls(&self) -> Vec<Control> {
        let design = self.tuner.design(&self.choices).expect("the tuner has made these choices");
        let mut controls = Control::all(&design, self.tuner.original().run().file());
        controls.retain(|control| self.tune.has(Knob::Setting(control.tunable)));
        controls
    }

    /// The keys and nodes that the reader may move, each with its whole position.
    #[must_use]
    pub fn movable(&self) -> Vec<(Movable, u64)> {
        let mut movable = Vec::new();
        if self.tune.has(Knob::Keys) {
            movable
                .extend(self.tuner.keys(&self.choices).into_iter().map(|(key, at)| (Movable::Key(key), at)));
        }
        if self.tune.has(Knob::Tokens) {
            movable.extend(
                self.tuner.tokens(&self.choices).into_iter().map(|(node, at)| (Movable::Node(node), at)),
            );
        }
        movable
    }
}

impl Session {
    /// The reader's choices in a figure; `None` unless it has a `tune`, or a program has chosen something.
    pub fn tuning(&self) -> Option<&Tuning> {
        if let Activity::Tuned(tuning) = self.activity.base() { Some(tuning) } else { None }
    }

    /// An author's options, with what the reader's choices add to them.
    pub fn presentation(&self, authored: Presentation) -> Presentation {
        self.tuning().map_or(authored, |tuning| authored.tuned(tuning.tune, !tuning.choices.is_empty()))
    }

    pub(crate) fn tuned_view(&self) -> Option<StageView> {
        figure::view_to_tune(self.tuning()?.tune, self.recording().setup())
    }

    /// Lets the reader change the story as it stands.
    pub(crate) fn begin_tuning(&mut self, tune: Tune) -> Result<(), Refusal> {
        let tuning = self.new_tuning(tune)?;
        *self.activity.base_mut() = Activity::Tuned(Box::new(tuning));
        Ok(())
    }

    fn new_tuning(&self, tune: Tune) -> Result<Tuning, Refusal> {
        if !self.run.is_scripted() || self.activity.challenge().is_some() {
            return Err(Refusal::new(
                "a lesson or a challenge has controls of its own; choose other controls",
            ));
        }
        let tuner = Tuner::new(self.recording().clone()).map_err(Refusal::new)?;
        let versus = self.comparison().map(|comparison| comparison.versus().clone());
        tune.knobs().try_for_each(|knob| tuner.check(knob, versus.as_ref())).map_err(Refusal::new)?;
        let telling = tuner.original().clone();
        Ok(Tuning {
            tuner,
            tune,
            versus,
            choices: Choices::default(),
            telling,
            moment: None,
            before_drag: None,
        })
    }

    pub(crate) fn choose(&mut self, picks: Vec<Pick>) -> Result<(), Refusal> {
        let Some(tuning) = self.tuning() else {
            let tuning = Activity::Tuned(Box::new(self.new_tuning(Tune::default())?));
            let before = std::mem::replace(self.activity.base_mut(), tuning);
            return self.choose(picks).inspect_err(|_| *self.activity.base_mut() = before);
        };
        let Tuning { tuner, versus, choices, .. } = tuning;
        picks.iter().try_for_each(|pick| tuner.check(pick.knob(), versus.as_ref())).map_err(Refusal::new)?;
        let choices = tuner.with(choices, picks).map_err(Refusal::new)?;
        self.retell(choices)
    }

    pub(crate) fn reset_choices(&mut self) -> Result<(), Refusal> {
        self.retell(Choices::default())
    }

    /// In a figure, a drag shows its result at once. Its end takes that back, and its release chooses it.
    pub(crate) fn drag_in_figure(&mut self, drag: Option<Drag>) -> Result<(), Refusal> {
        let Some(tuning) = self.activity.tuning_mut() else { return Ok(()) };
        match drag {
            Some(Drag::Move(what, position)) => {
                tuning.before_drag.get_or_insert_with(|| tuning.choices.clone());
                self.move_in_figure(what, position)
            }
            Some(Drag::Cut(_)) | None => {
                tuning.before_drag.take().map_or(Ok(()), |before| self.retell(before))
            }
        }
    }

    pub(crate) fn move_in_figure(&mut self, what: Movable, position: u64) -> Result<(), Refusal> {
        self.choose(vec![match what {
            Movable::Key(key) => Pick::Key(key, position),
            Movable::Node(node) => Pick::Token(node, position),
            _ => return Err(Refusal::new("a figure cannot move that")),
        }])
    }

    /// Repeats the story under these choices, and shows the corresponding moment.
    fn retell(&mut self, choices: Choices) -> Result<(), Refusal> {
        let Some(tuning) = self.tuning().filter(|tuning| tuning.choices != choices) else { return Ok(()) };
        let telling = tuning.tuner.tell(&choices).map_err(Refusal::new)?;
        let mut run = telling.run().clone();
        let compare = |versus: &Versus| Comparison::new(&mut run, 0, Some(&versus.to_string()));
        let comparison = tuning.versus.as_ref().map(compare).transpose().map_err(Refusal::new)?;
        let mut moment = self.moment_in(tuning);
        let spot = if moment.first.0 == choices { moment.first.1 } else { moment.landmark.find(&telling) };
        let stage = self.stage.clone();
        let shows_point_of_comparison =
            self.compared().is_some_and(|compared| compared.is_at_its_point(&self.run));
        let was_playing = self.playing();

        let name = self.branch().name.clone();
        self.change_run(|staged| staged.replace(name, run));
        self.playback.stop();
        if let Some(comparison) = comparison {
            self.open_comparison(Compared::new(comparison, spot));
        } else if let Stage::Still(_) = stage {
            self.set_stage(stage);
        }
        if !shows_point_of_comparison {
            self.run.move_to_spot(spot);
        }
        moment.shown = self.run.spot();
        if let Some(tuning) = self.activity.tuning_mut() {
            tuning.choices = choices;
            tuning.telling = telling;
            tuning.moment = Some(moment);
        }
        if was_playing {
            self.play();
        }
        Ok(())
    }

    fn moment_in(&self, tuning: &Tuning) -> Moment {
        let spot = self.run.spot();
        let kept = tuning.moment.clone();
        let of = |landmark, spot| Moment { landmark, first: (tuning.choices.clone(), spot), shown: spot };
        // The next choice drops manual actions, so their moments have no counterpart.
        if self.recording().acts() != tuning.telling.run().acts() {
            return kept.unwrap_or_else(|| of(Landmark::END, Landmark::END.find(&tuning.telling)));
        }
        kept.filter(|moment| moment.shown == spot).unwrap_or_else(|| {
            let is_point = matches!(self.stage, Stage::Still(Still::Point));
            let landmark = if is_point { Landmark::of_point } else { Landmark::at };
            of(landmark(&tuning.telling, spot), spot)
        })
    }
}
