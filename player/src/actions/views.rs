//! The controls that change only what the stage shows: tabs, the typed key, touches, gestures and the workbench.

use super::{clock, lesson};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::scenes::Scenes;
use crate::stage::Picture;
use crate::stage::sketch::{Drag, Sketch};
use ringside_core::NodeId;
use ringside_scene::{Selection, StageView};
use std::rc::Rc;

/// Picks a view, or lets the stage follow the story.
pub(crate) fn pick(deck: &mut Deck, activity: &mut Activity, view: Option<StageView>) {
    if view == Some(StageView::WHAT_IF) && activity.is_playground(&deck.run) {
        show_worst_case(deck, activity);
    } else {
        deck.stage.pick_tab(view);
    }
}

pub(super) fn show_worst_case(deck: &mut Deck, activity: &mut Activity) {
    deck.end_comparison();
    activity.end_tour(deck);
    let has_own_tab = StageView::worst_case(deck.run.recording().setup()) == StageView::QUORUM;
    if has_own_tab && activity.is_playground(&deck.run) {
        return deck.stage.pick_tab(Some(StageView::QUORUM));
    }
    // The worst case is drawn on the ring, so a touch returns to the ring and not to another tab.
    deck.stage.set_view(deck.stage.view().filter(|view| *view == StageView::RING));
    deck.stage.show(Picture::WorstCase);
}

pub(crate) fn show_guarantees(deck: &mut Deck) {
    deck.end_comparison();
    deck.stage.set_view(None);
    deck.stage.show(Picture::Guarantees);
}

/// Opens the workbench. It covers the worst case, which returns if the clock has not moved when the workbench closes.
pub(crate) fn open_workbench(deck: &mut Deck, activity: &mut Activity) {
    let here = (deck.run.generation(), deck.run.spot());
    activity.open_workbench(deck.stage.shows_worst_case().then_some(here));
    deck.stage.leave_worst_case();
    // The workbench has no menu whose closing would let the request go on.
    if deck.playback.holds_request() {
        deck.playback.pause(&deck.run);
    }
}

pub(crate) fn close_workbench(deck: &mut Deck, activity: &mut Activity) {
    let here = (deck.run.generation(), deck.run.spot());
    if activity.close_workbench() == Some(here) && deck.stage.shows_run() {
        show_worst_case(deck, activity);
    }
}

/// A touch on the stage, or on one of its nodes.
pub(crate) fn touch(deck: &mut Deck, activity: &mut Activity, node: Option<NodeId>) {
    deck.stage.leave_worst_case();
    activity.end_tour(deck);
    if node.is_some() && activity.is_playground(&deck.run) {
        deck.playback.hold_request();
    } else {
        deck.playback.release_request();
    }
    // A program may name a node that the run lacks. That is neither an answer to a task nor part of a partition.
    if let Some(node) = node.filter(|node| deck.run.has_node(*node))
        && !activity.toggle_in_side(node)
    {
        lesson::pick_node(&deck.run, activity, node);
    }
}

pub(crate) fn type_key(deck: &mut Deck, activity: &mut Activity, text: String) {
    if activity.is_playground(&deck.run) {
        activity.end_tour(deck);
        deck.skip_to_outcome();
    }
    deck.stage.return_to_run();
    // The story's own key needs no lookup. The earlier typed key is cleared first, or `shown_key` could return it instead.
    deck.stage.set_key_text(None);
    let of_story = Scenes::of(deck, activity).shown_key();
    deck.stage.set_key_text(Some(text));
    // In an embed, only a link types a key, and it does so to keep the page's lookup.
    if of_story != deck.stage.typed_key() || deck.run.is_scripted() {
        look_up(deck);
    }
}

/// Shows the replicas of the typed key, unless the stage shows something else than a paused run. In a lesson, the replicas could give
/// away an answer.
pub(crate) fn look_up(deck: &mut Deck) {
    let is_free = deck.stage.shows_run() && !deck.playback.playing() && deck.run.lesson().is_none();
    if is_free && deck.stage.typed_key().is_some() {
        deck.stage.show(Picture::Lookup);
    }
}

/// Makes a change to the ring. If the picture was about the typed key, it stays so, whatever the last request was about.
pub(super) fn following_key<T>(
    deck: &mut Deck,
    activity: &mut Activity,
    change: impl FnOnce(&mut Deck, &mut Activity) -> T,
) -> T {
    let followed =
        deck.stage.typed_key().filter(|key| Scenes::of(deck, activity).shown_key().as_ref() == Some(key));
    let result = change(deck, activity);
    if followed.is_some() && Scenes::of(deck, activity).shown_key() != followed {
        look_up(deck);
    }
    result
}

/// Shows what the release of a gesture would do, or the run again.
pub(crate) fn drag(deck: &mut Deck, activity: &mut Activity, drag: Option<Drag>) {
    // Traffic goes on while a line is drawn across the ring, so that the partition meets the requests on screen.
    if activity.has_traffic(deck) && !matches!(drag, Some(Drag::Move(..))) && !deck.stage.is_sketching() {
        return;
    }
    clock::pause_at_outcome(deck, activity);
    match drag {
        Some(drag) => {
            let selection = Scenes::of(deck, activity).selection(&Selection::default());
            sketch(deck, activity, drag, &selection);
        }
        None => following_key(deck, activity, |deck, _| deck.stage.end_sketch()),
    }
}

/// Shows the ring as a drag would leave it, in place of the run. `selection` is that of the run, and decides which key is marked.
pub(crate) fn sketch(deck: &mut Deck, activity: &mut Activity, drag: Drag, selection: &Selection) {
    match Sketch::of(&deck.run, drag) {
        Ok(Some(sketch)) => {
            deck.end_comparison();
            activity.end_tour(deck);
            let key = Scenes::of(deck, activity).now(selection, |scene| scene.view().key().cloned());
            deck.stage.show(Picture::Dragging(Rc::new(sketch.about(key))));
        }
        Ok(None) => {}
        Err(why) => deck.playback.warn(why),
    }
}
