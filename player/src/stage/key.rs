//! The key of the next request.

use super::{Picture, Stage};
use crate::run::Run;
use ringside_core::Key;
use ringside_sim::recording::check_key;

impl Stage {
    /// The text of the field for the key: what was typed, or else the scenario's first key.
    pub(crate) fn key_text<'a>(&'a self, run: &'a Run) -> &'a str {
        self.key.as_deref().unwrap_or_else(|| run.first_key())
    }

    /// The key of the next request. Spaces around a typed key cannot be seen, so they do not belong to it.
    pub(crate) fn key<'a>(&'a self, run: &'a Run) -> &'a str {
        self.key.as_deref().map_or_else(|| run.first_key(), str::trim)
    }

    /// The key that was typed; `None` without one, or if it is not a valid key.
    pub(crate) fn typed_key(&self) -> Option<Key> {
        let typed = self.key.as_deref()?.trim();
        check_key(typed).is_ok().then(|| Key::new(typed))
    }

    pub(crate) const fn has_key_text(&self) -> bool {
        self.key.is_some()
    }

    /// Sets the text of the field. `None` returns to the scenario's first key.
    pub(crate) fn set_key_text(&mut self, text: Option<String>) {
        self.key = text;
    }

    /// Whether the stage shows the replicas of the typed key, instead of the story.
    pub(crate) const fn looks_up(&self) -> bool {
        matches!(self.picture, Picture::Lookup)
    }
}
