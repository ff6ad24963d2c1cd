//! What a listener needs beside the caption, since the picture shows it only on the client's card.

use super::Scenes;
use crate::deck::Deck;
use ringside_scene::{Selection, text};
use ringside_sim::{Act, Placed};

/// The most letters of a value that are spoken.
const LETTERS: usize = 60;

impl Scenes<'_> {
    /// The visitor's latest request, while the stage plays it or rests on it. The number makes two equal outcomes differ: a screen
    /// reader does not repeat a text.
    pub(crate) fn spoken_request(self) -> Option<String> {
        let Deck { run, playback, stage, .. } = self.deck;
        // The opening's get and the repeated steps of a figure are manual actions too.
        let acts = if run.is_preloaded() { run.visitors_acts() } else { run.recording().own_acts() };
        // The first steps of a request come before its event.
        let begun = playback.waypoint(run).begun();
        let done = &acts[..acts.partition_point(|placed| placed.after < begun)];
        let is_request = |placed: &&Placed| matches!(placed.act, Act::Operation(_));
        let Act::Operation(request) = &done.iter().rfind(is_request)?.act else { return None };
        let is_last_action = done.last().as_ref().is_some_and(is_request);
        let is_shown = if playback.playing() {
            // The next action may skip the outcome, so a request is also named when it begins.
            is_last_action && playback.aim().is_some()
        } else {
            // An experiment has further actions after its request.
            self.now(&Selection::default(), |scene| {
                scene.view().op().is_some_and(|op| op.id == request.id && op.end_by(run.position()).is_some())
                    && (is_last_action || scene.path_of_subject().is_some())
            })
        };
        (is_shown && stage.shows_run() && !stage.looks_up()).then(|| {
            let number = done.iter().filter(is_request).count();
            let value = request
                .kind
                .value()
                .map(|it| format!(" = {}", text::typed(&text::clipped(it.as_str(), LETTERS))));
            format!("Request {number}: {} {}{}.", request.kind.name(), request.key, value.unwrap_or_default())
        })
    }
}
