//! What a host draws: the view on the stage, its scene and its caption. This layer only reads.

mod playground;
mod speech;
mod traffic;

use crate::activity::Activity;
use crate::activity::lesson_step::complete_selection;
use crate::deck::Deck;
use crate::playback::transition;
use crate::stage::Picture;
use ringside_core::{Key, NodeId};
use ringside_scene::compare::Pair;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Opening, Scene, Selection, StageView, View, Waypoint};
use ringside_sim::lesson::Spot;

/// A deck, as the visitor's activity presents it.
#[derive(Clone, Copy)]
pub(crate) struct Scenes<'a> {
    deck: &'a Deck,
    activity: &'a Activity,
}

impl<'a> Scenes<'a> {
    pub(crate) const fn of(deck: &'a Deck, activity: &'a Activity) -> Self {
        Self { deck, activity }
    }

    fn is_playground(self) -> bool {
        self.activity.is_playground(&self.deck.run)
    }

    /// Whether the playground shows the visitor's own run. A close-up is of the past, so it gets no advice on what to do next.
    fn is_own_playground(self) -> bool {
        self.is_playground() && !self.deck.run.is_close_up()
    }

    /// Calls `look` with the scene where the clock stands.
    pub(crate) fn now<T>(self, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.at(self.deck.run.spot(), selection, look)
    }

    /// Calls `look` with the scene at any simulated moment.
    pub(crate) fn at<T>(self, spot: Spot, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        // A host has dozens of callers. Without `dyn`, each would get its own copy of the code that builds a scene.
        let mut look = Some(look);
        let mut result = None;
        self.visit(spot, selection, &mut |scene| result = look.take().map(|look| look(scene)));
        result.expect("every picture has one scene")
    }

    fn visit(self, spot: Spot, selection: &Selection, look: &mut dyn FnMut(&Scene<'_>)) {
        let Deck { run, playback, stage, .. } = self.deck;
        let keys = &if self.is_playground() { playground::keys_put(run, spot.position) } else { Vec::new() };
        if let Picture::Dragging(sketch) = stage.picture() {
            return sketch.show(|scene| look(&scene.with_keys(keys)));
        }
        if let Some(last_stop) = stage.last_stop() {
            return last_stop.show(|scene| look(&self.of_stop(scene)));
        }
        let selection = &self.with_typed_key(spot, selection);
        // Only these two views get the caption of a lookup. The others have captions of their own, and follow the selected key.
        let shows_nodes =
            stage.view().is_none_or(|view| [StageView::RING, StageView::DATACENTERS].contains(&view));
        let is_about_key = stage.looks_up() && shows_nodes && selection.request.is_none();
        let look = |scene: &Scene<'_>| {
            let scene = if is_about_key { scene.about_key() } else { *scene }.with_keys(keys);
            let scene =
                if self.is_playground() { scene.without_earlier_answers().with_durations() } else { scene };
            let scene = if self.is_own_playground() && run.is_preloaded() {
                Opening::present(&scene)
            } else {
                self.of_stop(&scene)
            };
            let scene = if self.has_worst_case_in_panel() { scene.with_worst_case() } else { scene };
            let scene = if playback.playing() { scene.in_motion() } else { scene };
            look(&if self.activity.is_workbench() { scene.with_every_message() } else { scene });
        };
        self.view_with_slider(spot, selection, |view| {
            let step = playback
                .narrated_step(run)
                .filter(|step| step.spot().position == spot.position && !is_about_key);
            match step {
                Some(step) => run.story().show_step(view, step, look),
                None => run.story().show(view, playback.narrates_event(run), look),
            }
        });
    }

    /// The scene for the stop at which the reader of a lesson is, or to which the clock is on its way.
    fn of_stop<'s>(self, scene: &Scene<'s>) -> Scene<'s> {
        let Deck { run, playback, .. } = self.deck;
        let follows_stops = self.activity.is_lesson() && !self.activity.is_workbench();
        let stop = || playback.stop_ahead(run).or_else(|| Some(run.stop()?.0));
        follows_stops.then(stop).flatten().map_or(*scene, |stop| scene.of_stop(stop))
    }

    /// Calls `look` with the view at a spot, whose settings have the value of the slider that is being dragged.
    fn view_with_slider<T>(self, spot: Spot, selection: &Selection, look: impl FnOnce(&View<'_>) -> T) -> T {
        let Deck { run, stage, .. } = self.deck;
        run.view(spot, selection, |view| {
            if stage.slider().is_none() || stage.comparison().is_some() {
                return look(view);
            }
            let mut snapshot = view.snapshot.clone();
            snapshot.config = stage.shown_config(run);
            look(&View { snapshot: &snapshot, ..*view })
        })
    }

    /// Adds the typed key while it is looked up, and in the playground wherever the subject has no key of its own.
    fn with_typed_key(self, spot: Spot, selection: &Selection) -> Selection {
        let Deck { run, playback, stage, .. } = self.deck;
        let has_own_key = || {
            run.view(spot, selection, |view| {
                run.story().show(view, playback.narrates_event(run), |scene| scene.has_own_key())
            })
        };
        let is_shown = |_: &Key| {
            selection.request.is_none() && (stage.looks_up() || self.is_own_playground() && !has_own_key())
        };
        Selection {
            key: selection.key.clone().or_else(|| stage.typed_key().filter(is_shown)),
            ..selection.clone()
        }
    }

    /// Calls `look` with both sides of the comparison, or of the comparison at a lesson's stop; `None` if there is neither.
    pub(crate) fn pair<T>(self, look: impl FnOnce(&Pair<'_>) -> T) -> Option<T> {
        // As in `Scenes::at`.
        let mut look = Some(look);
        let mut result = None;
        self.visit_pair(&mut |pair| result = look.take().map(|look| look(pair)));
        result
    }

    fn visit_pair(self, look: &mut dyn FnMut(&Pair<'_>)) {
        let run = &self.deck.run;
        if let Some(compared) = self.deck.stage.compared() {
            compared.show(run, look);
        } else if let Some(Ok(steps)) = run.stop_comparison().as_deref() {
            steps.show(look);
        }
    }

    /// The selection to draw with: the part of the visitor's that exists in this run, and what a lesson adds or hides.
    pub(crate) fn selection(self, selected: &Selection) -> Selection {
        let run = &self.deck.run;
        complete_selection(run, run.existing(selected), self.activity.answers(), self.deck.stage.key(run))
    }

    /// The key that the picture is about.
    pub(crate) fn shown_key(self) -> Option<Key> {
        self.now(&self.selection(&Selection::default()), |scene| scene.view().key().cloned())
    }

    /// The index of the stop that a [transition] leads to; `None` outside one.
    pub(crate) fn stop_ahead(self) -> Option<usize> {
        self.deck.playback.has_one_caption().then(|| self.deck.playback.stop_ahead(&self.deck.run))?
    }

    fn has_worst_case_in_panel(self) -> bool {
        self.deck.stage.shows_worst_case() && self.is_playground()
    }

    /// The view that the stage keeps to; `None` while it follows the story.
    pub(crate) fn kept_view(self) -> Option<StageView> {
        if self.has_worst_case_in_panel() {
            return Some(StageView::RING);
        }
        self.picked_view().or_else(|| self.activity.keeps_tab(&self.deck.run).then_some(StageView::RING))
    }

    /// The view that a tab, a slider, a figure's controls or a transition ask for.
    pub(crate) fn picked_view(self) -> Option<StageView> {
        let Deck { run, stage, .. } = self.deck;
        if stage.shows_worst_case() {
            return Some(StageView::worst_case(run.recording().setup()));
        }
        stage.view().or_else(|| stage.tuned_view(run)).or_else(|| transition::view(run, self.stop_ahead()?))
    }

    /// As [`Scenes::picked_view`], without the views that a lesson's stops bring: a link must not keep those.
    pub(crate) fn chosen_view(self) -> Option<StageView> {
        let stage = &self.deck.stage;
        if stage.last_stop().is_some() || self.stop_ahead().is_some() {
            stage.view()
        } else {
            self.picked_view()
        }
    }

    /// Whether the stage shows the worst case for the settings, on the ring or in the Quorum view.
    pub(crate) fn shows_worst_case(self) -> bool {
        self.deck.stage.comparison().is_none()
            && self.picked_view().map(StageView::shared) == Some(StageView::QUORUM)
    }

    /// The view on the stage: the picked one, or else that of the story.
    pub(crate) fn staged_view(self, selection: &Selection) -> StageView {
        let compared = || self.pair(|pair| pair.best_view());
        self.kept_view().or_else(compared).unwrap_or_else(|| self.now(selection, |scene| scene.best_view()))
    }

    /// The stale replica whose repair the playground's caption offers.
    pub(crate) fn offered_repair(self, selection: &Selection) -> Option<NodeId> {
        let is_offered = self.is_own_playground()
            && self.staged_view(selection) == StageView::RING
            && playground::is_settled(self.deck, self.activity);
        is_offered.then(|| self.now(selection, |scene| scene.repairable()))?
    }

    /// The first step of the action that the playground shows at rest, if its steps can be seen in the view on the stage.
    pub(crate) fn first_step_of_action(self) -> Option<Waypoint> {
        let first = self.activity.first_step_of_action(self.deck)?;
        let act = self.deck.run.action_at(first.begun())?;
        self.kept_view().is_none_or(|view| playground::shows_steps(view, act)).then_some(first)
    }

    /// The caption of [`Scenes::staged_view`].
    pub(crate) fn caption(self, selection: &Selection) -> Sentence {
        let view = self.staged_view(selection);
        if let Some(compared) = self.pair(|pair| pair.caption(view)) {
            return compared;
        }
        let is_playgrounds_run = self.is_own_playground() && self.deck.stage.shows_run();
        self.now(selection, |scene| {
            if let Some(report) = self.report(scene, view) {
                report
            } else if is_playgrounds_run {
                playground::caption(self.deck, self.activity, scene, view)
            } else if self.has_worst_case_in_panel() {
                playground::worst_case_caption(self.deck, scene, view)
            } else {
                view.caption(scene)
            }
        })
    }
}
