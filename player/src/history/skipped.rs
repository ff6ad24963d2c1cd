//! The notice about pending work that an action has skipped. Without it, the action would seem to have changed those copies.

use super::History;
use crate::activity::Activity;
use crate::deck::{Deck, OfRecording};
use crate::playback::reading;
use crate::scenes::Scenes;
use ringside_core::{Key, Span, Time};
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
    until: u64,
    /// Traffic plays in real time under one caption, so there the notice goes at a time.
    expires: Option<Time>,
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

    /// What has finished up to a position, and what has become of the key unless the picture has turned to another one. `None` if
    /// there is nothing to tell.
    fn skipped_until(&self, deck: &Deck, activity: &Activity, position: u64) -> Option<String> {
        if position <= self.position {
            return None;
        }
        let key = Scenes::of(deck, activity).shown_key().filter(|key| *key == self.key);
        let spot = Spot { position, at: deck.run.recording().trace().time_of(position) };
        deck.run.view(spot, &Selection::default(), |view| view.skipped_since(self.position, key.as_ref()))
    }
}

impl History {
    pub(super) fn skipped(&self, deck: &Deck) -> Option<&Skipped> {
        self.skipped
            .get(deck)?
            .as_ref()
            .filter(|it| it.expires.is_none_or(|at| deck.run.time() < at))
            .filter(|it| deck.run.position() < it.until && deck.stage.comparison().is_none())
    }

    /// Follows a drag of a slider or on the ring, which skips what is playing.
    pub(crate) fn drag(
        &mut self,
        deck: &mut Deck,
        activity: &mut Activity,
        drag: impl FnOnce(&mut Deck, &mut Activity),
    ) {
        let seen = deck.playback.playing().then(|| Seen::of(deck, activity)).flatten();
        drag(deck, activity);
        if let Some(sentence) =
            seen.as_ref().and_then(|seen| seen.skipped_until(deck, activity, deck.run.position()))
        {
            self.skipped = OfRecording::new(deck, Some(Skipped { sentence, until: u64::MAX, expires: None }));
            self.before_drag = OfRecording::new(deck, seen);
        }
    }

    /// Lets the work between `seen` and an action at the position `begun` lead the action's first caption, before any other notice.
    pub(super) fn tell_skipped(&mut self, deck: &mut Deck, activity: &Activity, seen: &Seen, begun: u64) {
        let Some(work) = seen.skipped_until(deck, activity, begun) else { return };
        let until = deck.playback.lengthen_caption(&deck.run, &work);
        let sentence = match self.notice(deck).or_else(|| activity.prelude(deck)) {
            Some(notice) => format!("{work} {notice}"),
            None => work,
        };
        let read = || deck.run.time() + Span::from_millis(reading(&sentence, "") as u64);
        let expires = activity.has_traffic(deck).then(read);
        self.skipped = OfRecording::new(deck, Some(Skipped { sentence, until, expires }));
    }
}
