//! What a host draws: the scene at the clock's position.

use super::Stage;
use crate::Session;
use ringside_core::Key;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Opening, Scene, Selection, StageView, View};
use ringside_sim::lesson::Spot;

impl Session {
    /// Looks at the scene where the clock stands.
    pub fn scene<T>(&self, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.show(self.run.spot(), selection, look)
    }

    /// Looks at the scene at any simulated moment, as for an animation towards the clock.
    pub fn show<T>(&self, spot: Spot, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let keys = &self.keys_put(spot.position);
        if let Stage::Dragging(sketch) = &self.stage {
            return sketch.show(|scene| look(&scene.with_keys(keys)));
        }
        if let Some(tried) = self.tried() {
            return tried.show(look);
        }
        // Other views have captions of their own, and follow the selected key.
        let is_ring = |view| [StageView::RING, StageView::DATACENTERS].contains(&view);
        let selection = &self.with_typed_key(spot, selection);
        self.run.view(spot, selection, |view| {
            let previewed = self.inputs.slider.filter(|_| self.comparison().is_none()).map(|_| {
                let mut snapshot = view.snapshot.clone();
                snapshot.config = self.shown_config();
                snapshot
            });
            let view = View { snapshot: previewed.as_ref().unwrap_or(view.snapshot), ..*view };
            let is_about_key =
                self.looks_up() && self.inputs.view.is_none_or(is_ring) && selection.request.is_none();
            let look = |scene: &Scene<'_>| {
                let scene = if is_about_key { scene.about_key() } else { *scene }.with_keys(keys);
                let scene = if self.playing() { scene.in_motion() } else { scene };
                look(&if self.is_workbench() { scene.with_every_message() } else { scene })
            };
            match self
                .playback
                .waypoint(&self.run)
                .filter(|step| step.spot().position == spot.position && !is_about_key)
            {
                Some(step) => self.run.story().show_step(&view, step, look),
                None => self.run.story().show(&view, self.is_exact(), look),
            }
        })
    }

    /// Adds the typed key while it is looked up, and in the playground wherever the subject has no key of its own.
    fn with_typed_key(&self, spot: Spot, selection: &Selection) -> Selection {
        let has_own_key = || {
            self.run.view(spot, selection, |view| {
                self.run.story().show(view, self.is_exact(), |scene| scene.has_own_key())
            })
        };
        let is_shown = |_: &Key| {
            selection.request.is_none() && (self.looks_up() || self.is_playground() && !has_own_key())
        };
        Selection {
            key: selection.key.clone().or_else(|| self.typed_key().filter(is_shown)),
            ..selection.clone()
        }
    }

    /// The selection to draw with: the part of the visitor's that exists in this run, and what a lesson adds or hides.
    pub fn selection(&self, selected: &Selection) -> Selection {
        self.complete_selection(self.existing(selected), self.answers(), self.key())
    }

    /// The view on the stage: the visitor's pick, or else that of the story.
    pub fn staged_view(&self, selection: &Selection) -> StageView {
        let compared = || self.pair(|pair| pair.best_view());
        self.picked_view()
            .or_else(compared)
            .unwrap_or_else(|| self.scene(selection, |scene| scene.best_view()))
    }

    /// The caption of [`Session::staged_view`].
    pub fn caption(&self, selection: &Selection) -> Sentence {
        let view = self.staged_view(selection);
        if let Some(compared) = self.pair(|pair| pair.caption(view)) {
            return compared;
        }
        let is_home = self.is_playground()
            && matches!(self.stage, Stage::Run)
            && view == StageView::home(self.recording().setup());
        self.scene(selection, |scene| {
            if is_home { self.playground_caption(scene, view) } else { view.caption(scene) }
        })
    }

    /// The caption of the ring, with what only the playground says: its opening, the effect of a setting, and who a new client is.
    fn playground_caption(&self, scene: &Scene<'_>, view: StageView) -> Sentence {
        let introduction = || self.is_preloaded().then(|| Opening::introduction(scene)).flatten();
        let hindsight =
            || scene.step().is_none().then(|| self.run.hindsight(scene.beat().position())).flatten();
        self.invitation().or_else(introduction).or_else(hindsight).unwrap_or_else(|| {
            let Sentence { lead, rest } = view.caption(scene);
            Sentence { lead, rest: self.new_client(scene).unwrap_or_default() }.and(&rest)
        })
    }

    /// Calls `look` with the view at the clock's position, independent of the story.
    pub fn view<T>(&self, selection: &Selection, look: impl FnOnce(&View<'_>) -> T) -> T {
        self.run.view(self.run.spot(), selection, look)
    }

    /// The position at which the caption last changed.
    pub fn beat(&self) -> u64 {
        self.run.story().at(self.position()).position()
    }

    /// Whether single events are narrated instead of the story, as after a step.
    pub(crate) fn is_exact(&self) -> bool {
        self.playback.is_exact(&self.run)
    }
}
