//! The keys of `filler`, which pictures count but do not name.

use ringside_core::{Key, RequestId, Siblings};
use ringside_sim::Recording;

pub(crate) fn keys(recording: &Recording) -> impl ExactSizeIterator<Item = &Key> {
    // A trace begins with the puts of its filler.
    recording.trace().ops().iter().take(recording.file().filler() as usize).map(|op| &op.key)
}

/// Whether a request has preloaded a filler key.
pub(crate) fn is_put(recording: &Recording, request: RequestId) -> bool {
    request.0 < recording.file().filler().into()
}

/// Whether a copy is filler that no request has overwritten.
pub(crate) fn is_untouched(recording: &Recording, copy: &Siblings) -> bool {
    matches!(copy.versions(), [only] if is_put(recording, only.request))
}
