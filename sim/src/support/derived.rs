//! A cache for what is derived from a growing run.

use std::any::Any;
use std::sync::{Mutex, PoisonError};

/// Holds one value of each type, so that a run can keep the results of a later layer without importing it.
#[derive(Debug, Default)]
pub(crate) struct Derived(Box<Mutex<Vec<Box<dyn Any + Send>>>>);

impl Derived {
    /// Calls `update` with the value of this type. The value is taken out meanwhile, so `update` may ask for another type, and a
    /// panic leaves no half-updated value behind.
    pub(crate) fn with<T: Any + Default + Send, R>(&self, update: impl FnOnce(&mut T) -> R) -> R {
        let values = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let known = values().extract_if(.., |value| value.is::<T>()).last();
        let mut value: Box<T> = known.and_then(|value| value.downcast().ok()).unwrap_or_default();
        let result = update(&mut value);
        values().push(value);
        result
    }
}

impl Clone for Derived {
    /// Returns an empty cache, since the cloned run may continue differently.
    fn clone(&self) -> Self {
        Self::default()
    }
}
