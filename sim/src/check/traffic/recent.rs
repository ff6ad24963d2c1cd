//! The latest counts of a run. A page asks for a few positions in turn, and each count goes on from its own.

use crate::recording::{Derivation, Recording};
use std::sync::Arc;

/// A count of a run's events up to a position.
pub(super) trait Count: Clone + Send + Sync + 'static {
    /// The number of events that it has read.
    fn position(&self) -> u64;

    /// Forgets what it knows of later events, since a branch has others.
    fn forget_future(_count: &mut Arc<Self>) {}
}

/// The latest counts, the oldest first.
#[derive(Clone)]
pub(super) struct Recent<T>(Vec<Arc<T>>);

impl<T: Count> Recent<T> {
    const MOST: usize = 6;

    /// Takes out the usable count that has got farthest.
    pub(super) fn take(&mut self, is_usable: impl Fn(&T) -> bool) -> Option<Arc<T>> {
        let usable = self.0.iter().enumerate().filter(|(_, count)| is_usable(count));
        let (index, _) = usable.max_by_key(|(_, count)| count.position())?;
        Some(self.0.remove(index))
    }

    pub(super) fn keep(&mut self, count: Arc<T>) {
        if self.0.len() == Self::MOST {
            self.0.remove(0);
        }
        self.0.push(count);
    }
}

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T: Count> Derivation for Recent<T> {
    fn rewind(&mut self, _: &Recording, position: u64) {
        self.0.retain(|count| count.position() <= position);
        self.0.iter_mut().for_each(T::forget_future);
    }
}
