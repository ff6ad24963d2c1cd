//! A figure with something to try. It is a function of its story and the reader's choices, so it has no history.

use super::Activity;
use crate::stage::compared::Compared;
use crate::stage::{Stage, Still};
use crate::{Control, Drag, Refusal, Session};
use ringside_core::NodeId;
use ringside_scene::compare::Comparison;
use ringside_scene::{Landmark, Latencies, Movable, Presentation, StageView, figure};
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Cases, Choices, Knob, Pick, Telling, Tune, Tuner};
use ringside_sim::{Recording, Versus};

/// A story, and what its reader has chosen.
#[derive(Clone, Debug)]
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
    /// The requests whose latency depends on what is offered, and those whose latency the present choices change too.
    offered_latencies: Latencies,
    latencies: Latencies,
    /// Whether the story under the choices is another one than the file's.
    differs: bool,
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

impl Moment {
    /// Where it is in the story under these choices.
    fn find(&self, choices: &Choices, telling: &Telling) -> Spot {
        if self.first.0 == *choices { self.first.1 } else { self.landmark.find(telling) }
    }
}

impl Tuning {
    pub(crate) fn new(tuner: Tuner, tune: Tune, versus: Option<Versus>) -> Self {
        let telling = tuner.original().clone();
        Self {
            tuner,
            tune,
            versus,
            choices: Choices::default(),
            telling,
            moment: None,
            before_drag: None,
            offered_latencies: Latencies::default(),
            latencies: Latencies::default(),
            differs: false,
        }
    }

    /// For a figure, whose captions give the latencies that its controls change.
    fn of_figure(tuner: Tuner, tune: Tune, versus: Option<Versus>) -> Self {
        let latencies = Latencies::of_choices(&tuner, tune);
        Self { offered_latencies: latencies, latencies, ..Self::new(tuner, tune, versus) }
    }

    /// The same figure under other choices, whose story is `telling`.
    fn under(&self, choices: Choices, telling: Telling) -> Self {
        let latencies = self.offered_latencies.and_between(self.tuner.original().run(), telling.run());
        Self { differs: self.tuner.differs(&choices), latencies, choices, telling, ..self.clone() }
    }

    /// With the moment that [`Tuning::at_same_moment`] finds again.
    pub(crate) fn looking_at(self, spot: Spot) -> Self {
        let landmark = Landmark::at(&self.telling, spot);
        Self { moment: Some(Moment { landmark, first: (self.choices.clone(), spot), shown: spot }), ..self }
    }

    /// The story under other choices, and the corresponding moment in it. The error is a clause.
    pub(crate) fn at_same_moment(&self, choices: Choices) -> Result<(Self, Spot), String> {
        let telling = self.tuner.tell(&choices)?;
        let spot = match &self.moment {
            Some(moment) => moment.find(&choices, &telling),
            None => Landmark::END.find(&telling),
        };
        Ok((self.under(choices, telling), spot))
    }

    /// The story under the choices.
    pub(crate) const fn run(&self) -> &Recording {
        self.telling.run()
    }

    pub(crate) fn presentation(&self, authored: Presentation) -> Presentation {
        authored.tuned(self.changeable(), self.differs).with_latencies(self.latencies)
    }

    /// What the reader may change, directly or through a case.
    #[must_use]
    pub fn changeable(&self) -> Tune {
        self.tune.and(self.tuner.changed_by_cases())
    }

    /// The nodes that crash, if the reader selects them.
    #[must_use]
    pub fn down(&self) -> Option<Vec<NodeId>> {
        self.tune.has(Knob::Down).then(|| self.tuner.down(&self.choices))
    }

    /// The choice that selecting a node makes, if the reader selects those that crash.
    #[must_use]
    pub fn toggled(&self, node: NodeId) -> Option<Pick> {
        let mut down = self.down()?;
        let was_down = down.contains(&node);
        down.retain(|other| *other != node);
        down.extend((!was_down).then_some(node));
        Some(Pick::Down(down))
    }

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
        for control in controls.iter_mut().filter(|control| control.is_slider) {
            let tunable = control.tunable;
            let words = &self.run().file().look().words;
            control.name_levels(words, |number| self.tuner.level(&self.choices, tunable, number));
        }
        controls
    }

    /// The numbers of tokens per node that the reader may choose, and the index of the chosen one; `None` without that choice.
    #[must_use]
    pub fn vnodes(&self) -> Option<(Vec<u32>, usize)> {
        let chosen = self.tuner.vnodes(&self.choices);
        let mut all = self.tune.has(Knob::Vnodes).then(|| self.tuner.doublings())?;
        // A script may choose any number.
        let index = all.binary_search(&chosen).unwrap_or_else(|index| {
            all.insert(index, chosen);
            index
        });
        Some((all, index))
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
    /// The reader's choices in a figure or at a lesson's last stop; `None` unless that has a `tune`, or a program has chosen something.
    pub fn tuning(&self) -> Option<&Tuning> {
        let of_figure =
            if let Activity::Tuned(tuning) = self.activity.base() { Some(&**tuning) } else { None };
        of_figure.or_else(|| Some(&self.tried()?.tuning))
    }

    fn tuning_mut(&mut self) -> Option<&mut Tuning> {
        match (self.activity.base_mut(), &mut self.stage) {
            (Activity::Tuned(tuning), _) => Some(tuning),
            (_, Stage::Tried(tried)) => Some(&mut tried.tuning),
            _ => None,
        }
    }

    /// An author's options, with what the reader's choices add to them.
    pub fn presentation(&self, authored: Presentation) -> Presentation {
        self.tuning().map_or(authored, |tuning| tuning.presentation(authored))
    }

    pub(crate) fn tuned_view(&self) -> Option<StageView> {
        let tune = self.tuning()?.changeable();
        self.tried()
            .and_then(|tried| tried.view)
            .or_else(|| figure::view_to_tune(tune, self.recording().setup()))
    }

    /// Lets the reader change the story as it stands.
    pub(crate) fn begin_tuning(&mut self, tune: Tune) -> Result<(), Refusal> {
        let tuning = self.new_tuning(tune)?;
        *self.activity.base_mut() = Activity::Tuned(Box::new(tuning));
        Ok(())
    }

    /// Adds cases to what the reader may change, and shows the first of them.
    pub(crate) fn begin_cases(&mut self, cases: Cases) -> Result<(), Refusal> {
        let Tuning { tuner, tune, versus, .. } = if let Activity::Tuned(tuning) = self.activity.base() {
            Tuning::clone(tuning)
        } else {
            self.new_tuning(Tune::default())?
        };
        let tuner = tuner.with_cases(cases, versus.as_ref()).map_err(Refusal::new)?;
        tune.knobs().try_for_each(|knob| tuner.check(knob, None)).map_err(Refusal::new)?;
        *self.activity.base_mut() = Activity::Tuned(Box::new(Tuning::of_figure(tuner, tune, None)));
        self.reset_choices()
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
        Ok(Tuning::of_figure(tuner, tune, versus))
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
        self.retell(self.tuning().map(|tuning| tuning.tuner.opening()).unwrap_or_default())
    }

    /// In a figure, a drag shows its result at once. Its end takes that back, and its release chooses it.
    pub(crate) fn drag_in_figure(&mut self, drag: Option<Drag>) -> Result<(), Refusal> {
        let Some(tuning) = self.tuning_mut() else { return Ok(()) };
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
        if let Some(tried) = self.tried() {
            // A drag is no choice until it is released, and the page writes each choice into its URL.
            let is_dragged = tried.tuning.before_drag.is_some();
            let tried = tried.with(choices.clone())?;
            if !is_dragged {
                self.keep_choices(choices);
            }
            self.set_stage(Stage::Tried(Box::new(tried)));
            return Ok(());
        }
        let telling = tuning.tuner.tell(&choices).map_err(Refusal::new)?;
        let mut run = telling.run().clone();
        let compare = |versus: &Versus| Comparison::new(&mut run, 0, Some(&versus.to_string()));
        let comparison = tuning.versus.as_ref().map(compare).transpose().map_err(Refusal::new)?;
        let mut moment = self.moment_in(tuning);
        let spot = moment.find(&choices, &telling);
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
        if let Some(tuning) = self.tuning_mut() {
            *tuning = Tuning { moment: Some(moment), ..tuning.under(choices, telling) };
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
