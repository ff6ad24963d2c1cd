//! What a host reads of the stage and the controls beside it.

use super::Session;
use crate::actions::experiments::{members, missed_write};
use crate::run::can_join;
use crate::scenes::Scenes;
use crate::stage::sliders::Quorum;
use crate::stage::tuning::Tuning;
use ringside_core::{Config, NodeId};
use ringside_scene::compare::{Comparison, Pair};
use ringside_scene::narrate::Sentence;
use ringside_scene::{Presentation, Scene, Selection, StageView, Timeline, View};
use ringside_sim::lesson::Spot;
use ringside_sim::{Act, Capacity, Snapshot};
use std::rc::Rc;

impl Session {
    pub(super) const fn scenes(&self) -> Scenes<'_> {
        Scenes::of(&self.deck, &self.activity)
    }

    /// Looks at the scene where the clock stands.
    pub fn scene<T>(&self, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.scenes().now(selection, look)
    }

    /// Looks at the scene at any simulated moment, as for an animation towards the clock.
    pub fn show<T>(&self, spot: Spot, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.scenes().at(spot, selection, look)
    }

    /// Calls `look` with the view at the clock's position, independent of the story.
    pub fn view<T>(&self, selection: &Selection, look: impl FnOnce(&View<'_>) -> T) -> T {
        self.deck.run.view(self.deck.run.spot(), selection, look)
    }

    /// Calls `look` with both sides of the comparison, or of the comparison at a lesson's stop; `None` if there is neither.
    pub fn pair<T>(&self, look: impl FnOnce(&Pair<'_>) -> T) -> Option<T> {
        self.scenes().pair(look)
    }

    /// The selection to draw with: the part of the visitor's that exists in this run, and what a lesson adds or hides.
    pub fn selection(&self, selected: &Selection) -> Selection {
        self.scenes().selection(selected)
    }

    /// The caption of [`Session::staged_view`].
    pub fn caption(&self, selection: &Selection) -> Sentence {
        self.scenes().caption(selection)
    }

    /// The view on the stage: [`Session::kept_view`], or else that of the story.
    pub fn staged_view(&self, selection: &Selection) -> StageView {
        self.scenes().staged_view(selection)
    }

    /// The view to draw, unless the stage follows the story. In the playground, this is the ring until another tab is picked.
    pub fn kept_view(&self) -> Option<StageView> {
        self.scenes().kept_view()
    }

    /// The view that the visitor has asked for, with a tab or a slider; `None` if there is none.
    pub fn picked_view(&self) -> Option<StageView> {
        self.scenes().picked_view()
    }

    /// As [`Session::picked_view`], without the views that a lesson's stops bring: a link must not keep those.
    pub fn chosen_view(&self) -> Option<StageView> {
        self.scenes().chosen_view()
    }

    /// Whether the stage stays on its tab whatever happens, as in the playground, and never follows the story.
    pub fn keeps_tab(&self) -> bool {
        self.activity.keeps_tab(&self.deck.run)
    }

    /// The stale replica whose repair the playground's caption offers.
    pub fn offered_repair(&self, selection: &Selection) -> Option<NodeId> {
        self.scenes().offered_repair(selection)
    }

    /// Why [`Action::MissWrite`](crate::Action::MissWrite) is not possible with [`Session::key`] now, as a sentence; `None` if it is.
    pub fn obstacle_to_missed_write(&self) -> Option<String> {
        missed_write::obstacle(&self.deck.run, self.key())
    }

    /// The heal or the restart that ends a fault behind that [obstacle](Session::obstacle_to_missed_write), if there is one.
    pub fn remedy_for_missed_write(&self) -> Option<Act> {
        missed_write::remedy(&self.deck.run, self.key())
    }

    /// Why [`Action::Remove`](crate::Action::Remove) is not possible for any node now, as sentences; `None` if it may be.
    pub fn obstacle_to_removal(&self) -> Option<String> {
        members::obstacle_to_removal(self.recording(), &self.own_snapshot())
    }

    /// Whether [`Action::Rejoin`](crate::Action::Rejoin) applies to a node.
    pub fn can_join(&self, node: NodeId) -> bool {
        can_join(&self.own_snapshot(), node)
    }

    /// The chapters from position `origin` on, or those of the comparison.
    pub fn timeline(&self, origin: u64) -> Timeline {
        self.activity.timeline(&self.deck, origin)
    }

    /// A number that changes whenever the stage turns to something else, such as another sketch or comparison.
    pub const fn stage_revision(&self) -> u64 {
        self.deck.stage.revision()
    }

    /// Whether the stage shows the worst case for the settings, on the ring or in the Quorum view.
    pub fn shows_worst_case(&self) -> bool {
        self.scenes().shows_worst_case()
    }

    /// Whether the Guarantees view covers the stage.
    pub const fn shows_guarantees(&self) -> bool {
        self.deck.stage.shows_guarantees()
    }

    /// Whether an embed still shows its first picture.
    pub const fn shows_still(&self) -> bool {
        self.deck.stage.still().is_some()
    }

    /// Whether a sketch is shown in place of the run.
    pub const fn is_sketching(&self) -> bool {
        self.deck.stage.is_sketching()
    }

    /// The text of the field for the key: what was typed, or else the scenario's first key.
    pub fn key_text(&self) -> &str {
        self.deck.stage.key_text(&self.deck.run)
    }

    /// The key of the next request. Spaces around a typed key cannot be seen, so they do not belong to it.
    pub fn key(&self) -> &str {
        self.deck.stage.key(&self.deck.run)
    }

    /// Whether the stage shows the replicas of [`Session::key`], instead of the story.
    pub const fn looks_up(&self) -> bool {
        self.deck.stage.looks_up()
    }

    /// The comparison that is shown.
    pub fn comparison(&self) -> Option<&Comparison> {
        self.deck.stage.comparison()
    }

    /// A number that changes whenever the settings of the comparison's right side change.
    pub fn comparison_revision(&self) -> Option<u64> {
        self.comparison().map(|_| self.stage_revision())
    }

    /// Whether a changed setting would be shown by a comparison.
    pub fn compares_settings(&self) -> bool {
        self.comparison().is_some()
    }

    /// The world that the next action meets: where the clock stands, or where it returns to from a comparison or a close-up.
    pub fn own_snapshot(&self) -> Rc<Snapshot> {
        self.deck.own_snapshot()
    }

    /// The slider that is being dragged, and its value.
    pub const fn previewed(&self) -> Option<(Quorum, u32)> {
        self.deck.stage.slider()
    }

    /// The settings that the controls change: those where the clock stands, those of the right side of a comparison, or those
    /// that the reader has chosen for a lesson's task.
    pub fn tuned_config(&self) -> Config {
        self.deck.stage.tuned_config(&self.deck.run)
    }

    /// The capacity that goes with [`Session::tuned_config`].
    pub fn tuned_capacity(&self) -> Capacity {
        self.deck.stage.tuned_capacity(&self.deck.run)
    }

    /// [`Session::tuned_config`], with the value of the slider that is being dragged.
    pub fn shown_config(&self) -> Config {
        self.deck.stage.shown_config(&self.deck.run)
    }

    /// The replicas that requests use under [`Session::shown_config`]: fewer than N while the new ones lack their copies.
    pub fn replicas_in_use(&self) -> u32 {
        self.deck.stage.replicas_in_use(&self.deck.run)
    }

    /// Why requests use fewer replicas than N, as a sentence; `None` if they do not.
    pub fn awaited_replicas(&self) -> Option<String> {
        self.deck.stage.awaited_replicas(&self.deck.run)
    }

    /// The reader's choices in a figure or at a lesson's last stop; `None` unless that has a `tune`, or a program has chosen something.
    pub fn tuning(&self) -> Option<&Tuning> {
        self.deck.stage.tuning()
    }

    /// An author's options, with what the reader's choices add to them.
    pub fn presentation(&self, authored: Presentation) -> Presentation {
        self.tuning().map_or(authored, |tuning| tuning.presentation(authored))
    }
}
