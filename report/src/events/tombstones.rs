//! Notes about tombstone collection, as JSON.

use super::Writer;
use ringside_core::Note;
use serde_json::{Value as Json, json};

impl Writer<'_> {
    /// A collection that begins, is refused or removes a tombstone; null for any other note.
    pub(super) fn tombstone_note(&self, note: &Note) -> Json {
        if let Note::CollectionBegins { key } = note {
            return json!({ "note": "collection-begins", "key": key.as_str() });
        }
        if let Note::CollectionRefused { key, by } = note {
            return json!({ "note": "collection-refused", "key": key.as_str(), "by": self.node(*by) });
        }
        if let Note::Collected { key, versions } = note {
            return json!({ "note": "collected", "key": key.as_str(), "versions": self.dots(versions) });
        }
        Json::Null
    }
}
