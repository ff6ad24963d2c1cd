//! A story that its reader may change: an embed with `tune` or `cases`, or the last stop of a lesson with a `tune`. The picture is a
//! function of the story and the choices, so choices have no history.
//!
//! Each choice repeats the original story, and a `Landmark` finds the corresponding moment.

mod count;
mod figure;
mod last_stop;

pub use count::Count;
pub(crate) use figure::Retold;
pub(crate) use last_stop::LastStop;

use super::control::Control;
use super::{Picture, Stage};
use crate::run::Run;
use ringside_core::NodeId;
use ringside_scene::{Landmark, Latencies, Movable, Presentation, StageView};
use ringside_sim::Versus;
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Telling;
use ringside_sim::tuning::{Choices, Knob, Pick, Tune, Tuner};
use std::rc::Rc;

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
    /// The requests whose latency depends on one of the offered choices.
    offered_latencies: Latencies,
    /// Those requests, and the ones whose latency the present choices change.
    latencies: Latencies,
    /// Whether the story under the choices differs from the file's.
    differs: bool,
}

/// The moment that the reader is looking at. It is kept until the clock moves, so that the order of choices does not matter.
#[derive(Clone, Debug)]
struct Moment {
    landmark: Landmark,
    /// The choices under which the clock went to this moment, and its spot under them.
    first: (Choices, Spot),
    /// Where the last choice has left the clock.
    shown: Spot,
}

impl Moment {
    /// The spot of this moment in `telling`, the story under these choices.
    fn find(&self, choices: &Choices, telling: &Telling) -> Spot {
        if self.first.0 == *choices { self.first.1 } else { self.landmark.find(telling) }
    }
}

impl Tuning {
    fn new(tuner: Tuner, tune: Tune, versus: Option<Versus>) -> Self {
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

    /// The same figure under other choices, whose story is `telling`.
    fn under(&self, choices: Choices, telling: Telling) -> Self {
        let latencies = self.offered_latencies.and_between(self.tuner.original().run(), telling.run());
        Self { differs: self.tuner.differs(&choices), latencies, choices, telling, ..self.clone() }
    }

    /// Whether a drag is in progress. Its choices count only once it is released.
    pub(crate) const fn is_dragged(&self) -> bool {
        self.before_drag.is_some()
    }

    /// The present choices with these picks. The error is a clause.
    pub(crate) fn choices_with(&self, picks: Vec<Pick>) -> Result<Choices, String> {
        picks.iter().try_for_each(|pick| self.tuner.check(pick.knob(), self.versus.as_ref()))?;
        self.tuner.with(&self.choices, picks)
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

    /// The story as its author wrote it, which gives the values that the choices leave unchanged.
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
            let words = &self.telling.run().file().look().words;
            control.name_levels(words, |number| self.tuner.level(&self.choices, tunable, number));
        }
        controls
    }

    /// The sliders of nodes and of tokens per node that the reader has.
    #[must_use]
    pub fn counts(&self) -> Vec<Count> {
        Count::all(&self.tuner, &self.choices, self.tune)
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

/// The place at which a reader chooses.
#[derive(Clone, Debug)]
pub(super) enum Tuned {
    /// An embed. Each choice replaces its run.
    Figure(Rc<Tuning>),
    /// A lesson's last stop, whose picture stands in for the run.
    LastStop(Rc<LastStop>),
}

impl Stage {
    pub(crate) fn tuning(&self) -> Option<&Tuning> {
        Some(match self.tuned.as_ref()? {
            Tuned::Figure(tuning) => tuning,
            Tuned::LastStop(stop) => &stop.tuning,
        })
    }

    fn tuning_mut(&mut self) -> Option<&mut Tuning> {
        Some(match self.tuned.as_mut()? {
            Tuned::Figure(tuning) => Rc::make_mut(tuning),
            Tuned::LastStop(stop) => &mut Rc::make_mut(stop).tuning,
        })
    }

    /// The choices of an embed; `None` at a lesson's last stop.
    pub(crate) fn tuning_of_figure(&self) -> Option<&Tuning> {
        self.tuning().filter(|_| self.last_stop().is_none())
    }

    /// A lesson's last stop, while its picture is shown.
    pub(crate) fn last_stop(&self) -> Option<&LastStop> {
        if let Some(Tuned::LastStop(stop)) = &self.tuned { Some(stop) } else { None }
    }

    pub(crate) fn show_last_stop(&mut self, stop: Rc<LastStop>) {
        self.picture = Picture::Run;
        self.tuned = Some(Tuned::LastStop(stop));
        self.revision += 1;
    }

    /// Sets the choices of an embed. Its picture stays as it is.
    pub(crate) fn tune_figure(&mut self, tuning: Tuning) {
        self.tuned = Some(Tuned::Figure(Rc::new(tuning)));
    }

    pub(crate) fn end_tuning_of_figure(&mut self) {
        self.tuned.take_if(|tuned| matches!(tuned, Tuned::Figure(_)));
    }

    /// Notes the choices to which a cancelled drag returns, unless the drag has begun already.
    pub(crate) fn begin_drag(&mut self) {
        if let Some(tuning) = self.tuning_mut() {
            tuning.before_drag.get_or_insert_with(|| tuning.choices.clone());
        }
    }

    /// Ends a drag, and returns the choices from before it.
    pub(crate) fn end_drag(&mut self) -> Option<Choices> {
        self.tuning_mut()?.before_drag.take()
    }

    /// The view that suits what the reader may change, unless the last stop asks for another.
    pub(crate) fn tuned_view(&self, run: &Run) -> Option<StageView> {
        let tuning = self.tuning()?;
        let suited = || ringside_scene::figure::view_to_tune(tuning.changeable(), run.recording().setup());
        self.last_stop().and_then(LastStop::view).or_else(suited)
    }
}
