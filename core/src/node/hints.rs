//! Hint storage: writes that a node keeps on disk for other nodes until it can deliver them (Dynamo §4.6).
//!
//! They are kept apart from the node's own data, by intended owner and key, so they never mix with what the node stores
//! as a replica. Invariant: there is at most one hint for an owner and a key; a further write merges into it.

use super::Turn;
use super::note::Note;
use crate::id::{Key, NodeId, RequestId};
use crate::time::{Span, Time};
use crate::version::{Rules, Siblings};
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

/// Hints by intended owner and key, in that order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(from = "List", into = "List"))]
pub struct Hints {
    hints: RedBlackTreeMapSync<(NodeId, Key), Arc<Hint>>,
    /// How many there are for each owner; never 0.
    owners: BTreeMap<NodeId, u32>,
    /// All of them in the order in which they expire.
    by_age: RedBlackTreeSetSync<(Time, NodeId, Key)>,
}

/// A write stored on behalf of one of the key's owners.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Hint {
    /// The versions that the owner is to merge.
    pub versions: Siblings,
    /// When it was stored or last changed, on the holder's monotonic clock. The hint window starts here.
    pub stored: Time,
}

/// The result of storing a hint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum HintUpdate {
    /// The existing hint already covers the write.
    Unchanged,
    /// There was no existing hint.
    New,
    /// The write was merged into the existing hint, superseding it.
    Superseding,
}

impl Hints {
    /// The hint for this owner and key.
    #[must_use]
    pub fn get(&self, owner: NodeId, key: &Key) -> Option<&Hint> {
        if self.is_empty() {
            return None;
        }
        self.hints.get(&(owner, key.clone())).map(Arc::as_ref)
    }

    /// All hints, ordered by owner and then by key.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Key, &Hint)> {
        self.hints.iter().map(|((owner, key), hint)| (*owner, key, hint.as_ref()))
    }

    /// The hints for one owner, in the order of keys.
    pub fn of(&self, owner: NodeId) -> impl Iterator<Item = (&Key, &Hint)> {
        let hints = self.hints.range((owner, Key::new(""))..);
        hints.take_while(move |((of, _), _)| *of == owner).map(|((_, key), hint)| (key, hint.as_ref()))
    }

    /// The hints for one key, in the order of owners.
    pub fn of_key(&self, key: &Key) -> impl Iterator<Item = (NodeId, &Hint)> {
        self.owners().filter_map(|owner| Some((owner, self.get(owner, key)?)))
    }

    /// The owners for whom there are hints, in order.
    pub fn owners(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.owners.keys().copied()
    }

    /// The number of hints.
    #[must_use]
    pub fn len(&self) -> usize {
        self.hints.size()
    }

    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.hints.is_empty()
    }

    /// Stores `versions` as a hint for `owner`, and emits a note.
    pub(super) fn keep(
        &mut self,
        turn: &mut Turn<'_>,
        request: Option<RequestId>,
        owner: NodeId,
        key: &Key,
        versions: &Siblings,
    ) {
        let superseded = match self.merge(turn.rules(), owner, key, versions, turn.now.mono) {
            HintUpdate::Unchanged => return,
            HintUpdate::New => false,
            HintUpdate::Superseding => true,
        };
        turn.out.note(Note::HintStored { request, owner, key: key.clone(), superseded });
    }

    /// Merges `versions` into the hint for `owner`. If the hint changes, its window restarts at `now`.
    fn merge(
        &mut self,
        rules: Rules,
        owner: NodeId,
        key: &Key,
        versions: &Siblings,
        now: Time,
    ) -> HintUpdate {
        let place = (owner, key.clone());
        let (versions, kept) = match self.hints.get(&place) {
            Some(hint) if rules.descends(&hint.versions, versions) => return HintUpdate::Unchanged,
            Some(hint) => {
                let mut merged = hint.versions.clone();
                rules.merge(&mut merged, versions);
                (merged, HintUpdate::Superseding)
            }
            None => (versions.clone(), HintUpdate::New),
        };
        self.put(owner, key, versions, now);
        kept
    }

    /// Stores `versions` as the hint for `owner` and `key` with the timestamp `now`, replacing any existing hint.
    pub fn put(&mut self, owner: NodeId, key: &Key, versions: Siblings, now: Time) {
        self.remove(owner, key);
        self.hints.insert_mut((owner, key.clone()), Arc::new(Hint { versions, stored: now }));
        *self.owners.entry(owner).or_default() += 1;
        self.by_age.insert_mut((now, owner, key.clone()));
    }

    pub(super) fn remove(&mut self, owner: NodeId, key: &Key) -> Option<Hint> {
        let place = (owner, key.clone());
        let hint = self.hints.get(&place).map(|hint| Hint::clone(hint))?;
        self.hints.remove_mut(&place);
        if let Some(count) = self.owners.get_mut(&owner) {
            *count -= 1;
            if *count == 0 {
                self.owners.remove(&owner);
            }
        }
        self.by_age.remove_mut(&(hint.stored, owner, key.clone()));
        Some(hint)
    }

    /// When the next hint expires, if it is still there.
    pub(super) fn next_expiry(&self, window: Span) -> Option<Time> {
        self.by_age.first().map(|(oldest, ..)| *oldest + window)
    }

    /// Removes and returns the expired hints.
    pub(super) fn expire(&mut self, now: Time, window: Span) -> Vec<(NodeId, Key)> {
        if self.next_expiry(window).is_none_or(|at| at > now) {
            return Vec::new();
        }
        let over = self.by_age.iter().take_while(|(stored, ..)| *stored + window <= now);
        let mut expired: Vec<(NodeId, Key)> = over.map(|(_, owner, key)| (*owner, key.clone())).collect();
        crate::order::sort(&mut expired);
        for (owner, key) in &expired {
            self.remove(*owner, key);
        }
        expired
    }
}

/// All hints as they are serialised. Their counts and their order by age are rebuilt.
#[cfg(feature = "serde")]
type List = Vec<(NodeId, Key, Hint)>;

#[cfg(feature = "serde")]
impl From<Hints> for List {
    fn from(hints: Hints) -> Self {
        hints.iter().map(|(owner, key, hint)| (owner, key.clone(), hint.clone())).collect()
    }
}

#[cfg(feature = "serde")]
impl From<List> for Hints {
    fn from(list: List) -> Self {
        let mut hints = Self::default();
        for (owner, key, Hint { versions, stored }) in list {
            hints.put(owner, &key, versions, stored);
        }
        hints
    }
}
