//! The key of the next request, and when the stage is about it.

use super::Stage;
use crate::Session;
use ringside_core::Key;
use ringside_scene::Selection;
use ringside_sim::What;
use ringside_sim::recording::check_key;

/// The most preloaded keys on the ring. The names of more would leave no room for the visitor's own.
const MOST_PRELOADED: usize = 16;

impl Session {
    /// The text of the field for the key: what was typed, or else the scenario's first key.
    pub fn key_text(&self) -> &str {
        self.inputs.key.as_deref().unwrap_or_else(|| self.first_key())
    }

    /// The key of the next request. Spaces around a typed key cannot be seen, so they do not belong to it.
    pub fn key(&self) -> &str {
        self.inputs.key.as_deref().map_or_else(|| self.first_key(), str::trim)
    }

    /// Whether the stage shows where that key lives, instead of the story.
    pub const fn looks_up(&self) -> bool {
        matches!(self.stage, Stage::Lookup)
    }

    /// `None` if no key was typed, or no store would take it.
    pub(crate) fn typed_key(&self) -> Option<Key> {
        (self.inputs.key.is_some() && check_key(self.key()).is_ok()).then(|| Key::new(self.key()))
    }

    pub(crate) fn type_key(&mut self, text: String) {
        if self.is_playground() {
            self.end_tour();
            self.skip_to_outcome();
        }
        self.return_to_run();
        // The story's own key needs no lookup. The key typed before would hide which one that is.
        self.inputs.key = None;
        let shown = self.shown_key();
        self.inputs.key = Some(text);
        if shown != self.typed_key() {
            self.look_up();
        }
    }

    /// Shows where the typed key lives, unless the stage is taken. In a lesson, that could give away an answer.
    pub(crate) fn look_up(&mut self) {
        if matches!(self.stage, Stage::Run)
            && self.typed_key().is_some()
            && !self.playing()
            && self.lesson().is_none()
        {
            self.set_stage(Stage::Lookup);
        }
    }

    /// Makes a change to the ring. If the picture was about the typed key, it stays so, whatever the last request was about.
    pub(crate) fn following_key<T>(&mut self, change: impl FnOnce(&mut Self) -> T) -> T {
        let followed = self.typed_key().filter(|key| self.shown_key().as_ref() == Some(key));
        let result = change(self);
        if followed.is_some() && self.shown_key() != followed {
            self.look_up();
        }
        result
    }

    /// The keys that stay on the playground's ring: those that are preloaded by name, or were put or deleted before a position.
    pub(crate) fn keys_put(&self, position: u64) -> Vec<Key> {
        if !self.is_playground() {
            return Vec::new();
        }
        let trace = self.recording().trace();
        let requests = trace.acts().take_while(|(at, _)| *at <= position).filter_map(|(_, event)| {
            let What::Act { request, .. } = event.what else { return None };
            trace.op(request?)
        });
        let written = requests.filter(|op| op.kind.is_write()).map(|op| &op.key);
        let preloaded = self.recording().file().data().iter().map(|(key, _)| key).take(MOST_PRELOADED);
        let mut keys: Vec<Key> = Vec::new();
        for key in preloaded.chain(written) {
            if !keys.contains(key) {
                keys.push(key.clone());
            }
        }
        keys
    }

    /// The key that the picture is about.
    pub(crate) fn shown_key(&self) -> Option<Key> {
        self.scene(&self.selection(&Selection::default()), |scene| scene.view().key().cloned())
    }
}
