//! Finds when a run begins to violate `no-resurrection`. The checker reads the whole run, so its result is kept.

use crate::check::history::History;
use crate::check::{Evidence, no_resurrection};
use crate::history::trace::OpKind;
use crate::model::claim::Verdict;
use crate::recording::{Derivation, Recording};

#[derive(Clone, Default)]
struct Search {
    /// The length of the run at the last search.
    searched: u64,
    found: Option<u64>,
}

impl Derivation for Search {
    /// Keeps nothing, since a search judges the run by its state at the end.
    fn rewind(&mut self, _: &Recording, _: u64) {
        *self = Self::default();
    }
}

impl Recording {
    /// The position at which deleted data came back, if that is not after `position`. Searches the run, unless an earlier search
    /// has covered that position.
    #[must_use]
    pub fn resurrection(&self, position: u64) -> Option<u64> {
        self.derived(|search: &mut Search| {
            if search.found.is_none() && search.searched < position.min(self.len()) {
                *search = Search { searched: self.len(), found: self.find_resurrection() };
            }
            search.found.filter(|found| *found <= position)
        })
    }

    /// As [`Recording::resurrection`], but only as far as earlier searches know. This is quick enough for every frame.
    #[must_use]
    pub fn known_resurrection(&self, position: u64) -> Option<u64> {
        self.derived(|search: &mut Search| search.found.filter(|found| *found <= position))
    }

    fn find_resurrection(&self) -> Option<u64> {
        let first_delete = self.trace().requests().iter().find(|op| op.kind == OpKind::Delete)?;
        let violation = |position| {
            let snapshot = &self.snapshot(position);
            let evidence = Evidence { setup: self.setup(), trace: self.trace(), position, snapshot };
            Some(no_resurrection::check(&History::new(evidence), evidence))
                .filter(|it| it.verdict == Verdict::Broken)
        };
        if let Some((position, _)) = violation(self.len())?.occurrence {
            return Some(position);
        }
        let (mut before, mut after) = (first_delete.start_at, self.len());
        while after - before > 1 {
            let middle = u64::midpoint(before, after);
            if violation(middle).is_some() { after = middle } else { before = middle }
        }
        Some(after)
    }
}
