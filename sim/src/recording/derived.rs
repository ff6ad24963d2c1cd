//! A cache for what is derived from a growing run, such as the count of its requests. A branch inherits what it shares with its origin.

use super::Recording;
use std::any::{Any, TypeId};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A value that is derived from a run, and brought up to date as the run grows.
pub(crate) trait Derivation: Any + Clone + Default + Send + Sync {
    /// Forgets all that rests on events after `position`. The value comes from a run that equals `branch` only up to there.
    fn rewind(&mut self, branch: &Recording, position: u64);
}

/// Holds one value of each type, so that a run can keep the results of a later layer without importing it.
#[derive(Debug, Default)]
pub(super) struct Derived(Box<Mutex<Vec<Entry>>>);

/// A value that is shared with other runs until this one uses it. Most branches of a rehearsal never do.
#[derive(Clone, Debug)]
struct Entry {
    value: Arc<dyn Any + Send + Sync>,
    /// The position to which an inherited value must be rewound before its first use.
    valid_until: Option<u64>,
}

impl Derived {
    /// The cache of a branch that has the same events up to a position.
    pub(super) fn until(&self, position: u64) -> Self {
        let inherited = self.clone();
        for entry in inherited.entries().iter_mut() {
            entry.valid_until = Some(entry.valid_until.map_or(position, |earlier| earlier.min(position)));
        }
        inherited
    }

    /// Takes out the entry of a type. Unlike [`Recording::derived`], this is compiled only once.
    fn take(&self, of: TypeId) -> Option<Entry> {
        self.entries().extract_if(.., |entry| (*entry.value).type_id() == of).last()
    }

    fn put(&self, value: Arc<dyn Any + Send + Sync>) {
        self.entries().push(Entry { value, valid_until: None });
    }

    fn entries(&self) -> MutexGuard<'_, Vec<Entry>> {
        // A value is taken out while it changes, so a panic leaves none half-updated.
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Clone for Derived {
    fn clone(&self) -> Self {
        Self(Box::new(Mutex::new(self.entries().clone())))
    }
}

impl Recording {
    /// Calls `update` with the run's derived value of this type. `update` may ask for a value of another type.
    pub(crate) fn derived<T: Derivation, R>(&self, update: impl FnOnce(&mut T) -> R) -> R {
        let known = self.derived.take(TypeId::of::<T>());
        let valid_until = known.as_ref().and_then(|entry| entry.valid_until);
        let mut shared: Arc<T> = known.and_then(|entry| entry.value.downcast().ok()).unwrap_or_default();
        let value = Arc::make_mut(&mut shared);
        if let Some(position) = valid_until {
            value.rewind(self, position);
        }
        let result = update(value);
        self.derived.put(shared);
        result
    }
}
