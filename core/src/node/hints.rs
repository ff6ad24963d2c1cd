//! Hint storage: writes that a node keeps on disk for other nodes until it can deliver them (Dynamo §4.6).
//!
//! They are kept apart from the node's own data, by intended owner and key, so they never mix with what the node stores
//! as a replica. Invariant: there is at most one hint for an owner and a key; a further write merges into it.
//!
//! The [`HintWindow`] decides what [`Config::hint_window`] limits: the age of a hint, or the outage during which hints are written.

use super::Turn;
use super::note::Note;
use crate::config::{Config, Level, Quorum, RuleSet, Tombstones};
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
    /// Under [`HintWindow::Outage`], since when each owner has had hints here without taking one. A hint's own time does not show
    /// that, since each write of its key renews it.
    waiting_since: BTreeMap<NodeId, Time>,
}

/// What [`Config::hint_window`] limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum HintWindow {
    /// The age of a hint, which then expires.
    Age,
    /// The outage during which hints are written. It lasts while the coordinator suspects the owner, or holds hints for it.
    /// A stored hint expires only with the grace period of tombstones, since it could then bring deleted data back.
    Outage,
}

impl HintWindow {
    /// The policy under these settings.
    #[must_use]
    pub const fn of(config: &Config) -> Self {
        match config.rules {
            RuleSet::Dynamo => Self::Age,
            RuleSet::Cassandra => Self::Outage,
        }
    }
}

impl Config {
    /// How long a stored hint is kept; `None` if it never expires.
    #[must_use]
    pub const fn hint_lifetime(&self) -> Option<Span> {
        match (HintWindow::of(self), self.tombstones) {
            (HintWindow::Age, _) => Some(self.hint_window),
            (HintWindow::Outage, Tombstones::Grace(grace)) => Some(grace),
            (HintWindow::Outage, Tombstones::Keep | Tombstones::AllReplicas) => None,
        }
    }

    /// Whether a write at this level leaves no hint for a replica whose outage is longer than the hint window.
    ///
    /// A hint that counts towards W is always stored, with one exception that follows Cassandra: at [`Level::Any`], a coordinator
    /// that needs no copy of the key acknowledges the write at its timeout, even if no node has it.
    #[must_use]
    pub fn withholds_late_hints(&self, level: Level) -> bool {
        HintWindow::of(self) == HintWindow::Outage
            && self.hinted_handoff
            && self.quorum == Quorum::Strict
            && (level != Level::Any || (self.coordinator_holds_hints() && self.writes_need_no_copy()))
    }
}

/// A write stored on behalf of one of the key's owners.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Hint {
    /// The versions that the owner is to merge.
    pub versions: Siblings,
    /// When it was stored or last changed, on the holder's monotonic clock. Its [lifetime](Config::hint_lifetime) starts here.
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
        if HintWindow::of(turn.config) == HintWindow::Outage {
            self.waiting_since.entry(owner).or_insert(turn.now.mono);
        }
        turn.out.note(Note::HintStored { request, owner, key: key.clone(), superseded });
    }

    /// Whether this node has suspected `owner`, or held hints for it, for longer than the hint window.
    pub(super) fn is_past_window(&self, turn: &Turn<'_>, owner: NodeId) -> bool {
        let beginnings = [turn.detector.suspected_since(owner), self.waiting_since.get(&owner).copied()];
        beginnings.into_iter().flatten().any(|since| turn.now.mono.since(since) > turn.config.hint_window)
            || turn.detector.long_outages.contains(&owner)
    }

    /// Deletes a hint that its owner has acknowledged. That ends the owner's outage.
    pub(super) fn delivered(&mut self, owner: NodeId, key: &Key, now: Time) {
        self.remove(owner, key);
        if let Some(since) = self.waiting_since.get_mut(&owner) {
            *since = now;
        }
    }

    /// Merges `versions` into the hint for `owner`. If the hint changes, its lifetime restarts at `now`.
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
        if let Some(replaced) = self.get(owner, key).map(|hint| hint.stored) {
            self.by_age.remove_mut(&(replaced, owner, key.clone()));
        } else {
            *self.owners.entry(owner).or_default() += 1;
        }
        self.hints.insert_mut((owner, key.clone()), Arc::new(Hint { versions, stored: now }));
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
                self.waiting_since.remove(&owner);
            }
        }
        self.by_age.remove_mut(&(hint.stored, owner, key.clone()));
        Some(hint)
    }

    /// When the next hint expires, if it is still there.
    pub(super) fn next_expiry(&self, config: &Config) -> Option<Time> {
        Some(self.by_age.first()?.0 + config.hint_lifetime()?)
    }

    /// Removes and returns the expired hints.
    pub(super) fn expire(&mut self, now: Time, config: &Config) -> Vec<(NodeId, Key)> {
        let is_due = self.next_expiry(config).is_some_and(|at| at <= now);
        let Some(lifetime) = config.hint_lifetime().filter(|_| is_due) else { return Vec::new() };
        let over = self.by_age.iter().take_while(|(stored, ..)| *stored + lifetime <= now);
        let mut expired: Vec<(NodeId, Key)> = over.map(|(_, owner, key)| (*owner, key.clone())).collect();
        crate::order::sort(&mut expired);
        for (owner, key) in &expired {
            self.remove(*owner, key);
        }
        expired
    }
}

/// All hints as they are serialised. Their counts and their order by age are rebuilt. An entry without versions is no hint: it has
/// the time since which its owner has been waiting. Disks without such a time thus keep their form, in positional formats too.
#[cfg(feature = "serde")]
type List = Vec<(NodeId, Key, Hint)>;

#[cfg(feature = "serde")]
impl From<Hints> for List {
    fn from(hints: Hints) -> Self {
        let waits = hints
            .waiting_since
            .iter()
            .map(|(owner, since)| (*owner, Key::new(""), Hint { versions: Siblings::new(), stored: *since }));
        hints.iter().map(|(owner, key, hint)| (owner, key.clone(), hint.clone())).chain(waits).collect()
    }
}

#[cfg(feature = "serde")]
impl From<List> for Hints {
    fn from(list: List) -> Self {
        let mut hints = Self::default();
        for (owner, key, Hint { versions, stored }) in list {
            if !versions.is_empty() {
                hints.put(owner, &key, versions, stored);
            } else if hints.owners.contains_key(&owner) {
                hints.waiting_since.insert(owner, stored);
            }
        }
        hints
    }
}
