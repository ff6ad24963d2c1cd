//! The notice about pending work that an action has skipped. Without it, the action would seem to have changed those copies.

use crate::activity::Activity;
use crate::deck::Deck;
use crate::scenes::Scenes;
use ringside_core::Key;
use ringside_scene::Selection;
use ringside_sim::lesson::Spot;

/// The last picture that the visitor has seen before acting.
#[derive(Clone, Debug)]
pub(super) struct Seen {
    position: u64,
    key: Key,
}

#[derive(Clone, Debug)]
pub(super) struct Skipped {
    pub(super) sentence: String,
    /// The position at which playback takes the notice away.
    pub(super) until: u64,
}

impl Seen {
    /// `None` unless the playground shows a key of the visitor's run.
    pub(super) fn of(deck: &Deck, activity: &Activity) -> Option<Self> {
        if !activity.is_playground(&deck.run) || activity.tokens_stop(deck).is_some() {
            return None;
        }
        let key = Scenes::of(deck, activity).shown_key()?;
        Some(Self { position: deck.stage.own_spot(&deck.run).position, key })
    }

    /// What has become of the key up to a position; `None` if nothing has, or if the picture has turned to another key.
    pub(super) fn updates(&self, deck: &Deck, activity: &Activity, position: u64) -> Option<String> {
        if position <= self.position || Scenes::of(deck, activity).shown_key()? != self.key {
            return None;
        }
        let spot = Spot { position, at: deck.run.recording().trace().time_of(position) };
        deck.run.view(spot, &Selection::default(), |view| view.updates_since(self.position, &self.key))
    }
}
