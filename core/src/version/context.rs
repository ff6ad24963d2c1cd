//! The causal context that a client sends with a put.

use super::vector::VersionVector;
use crate::id::Key;
use alloc::sync::Arc;

/// The causal context of a key: the versions that a client has seen (Dynamo §4.1). The host builds it from the clock that a get
/// returns, and the client sends it unchanged with its next put. It is bound to its key, so that it cannot be used for another
/// by mistake.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Context {
    key: Key,
    /// Shared, because requests are cloned in transit.
    vector: Arc<VersionVector>,
}

impl Context {
    /// A context of `key` that covers `vector`.
    #[must_use]
    pub fn new(key: Key, vector: VersionVector) -> Self {
        Self { key, vector: Arc::new(vector) }
    }

    /// The key it belongs to.
    #[must_use]
    pub const fn key(&self) -> &Key {
        &self.key
    }

    /// The writes that the client has seen.
    #[must_use]
    pub fn vector(&self) -> &VersionVector {
        &self.vector
    }

    /// Adds the writes that `clock` covers, after a response has shown them to the client.
    pub fn see(&mut self, clock: &VersionVector) {
        if !self.vector.descends(clock) || !clock.times.is_empty() {
            Arc::make_mut(&mut self.vector).join(clock);
        }
    }

    /// Adds what `other` covers. Contexts of two keys cannot be joined.
    ///
    /// # Panics
    /// When the keys differ.
    pub fn join(&mut self, other: &Self) {
        assert_eq!(self.key, other.key, "contexts of two keys are never joined");
        self.see(&other.vector);
    }
}
