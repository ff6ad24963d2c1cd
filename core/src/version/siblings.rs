//! A replica's state for one key, as a dotted version vector set.
//!
//! Each sibling has its own dot, and one version vector covers every write that the set has seen, including superseded ones.
//! This lets [`Siblings::merge`] distinguish a write that the other side has *superseded* from one that it has *never seen*.
//! Merging is associative, commutative and idempotent. Without explicit dots, siblings are indistinguishable and either
//! accumulate or get lost.

use super::{Dot, VersionVector};
use crate::hash::Fingerprint;
use crate::id::{Actor, RequestId, Value};
use crate::time::Time;
use alloc::sync::Arc;
use core::hash::{Hash, Hasher};
use smallvec::SmallVec;

/// The content of one version. Values are ordered by their bytes, and a tombstone comes after all of them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Content {
    /// A value was put.
    Value(Value),
    /// The key was deleted; the tombstone is kept so that older versions cannot return.
    Tombstone,
}

impl Content {
    /// How many bytes the value has; a tombstone has none.
    #[must_use]
    pub fn bytes(&self) -> usize {
        match self {
            Self::Value(value) => value.as_str().len(),
            Self::Tombstone => 0,
        }
    }
}

/// The metadata of a new write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    /// Its unique id.
    pub dot: Dot,
    /// The put or delete that caused it.
    pub request: RequestId,
    /// The coordinator's wall-clock time, or [`Time::ZERO`] if the versioning mode does not use it.
    pub wall: Time,
}

impl From<Dot> for Write {
    /// A write without a client's request and without a time.
    fn from(dot: Dot) -> Self {
        Self { dot, request: RequestId(0), wall: Time::ZERO }
    }
}

/// One of the concurrent versions of a key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(try_from = "super::wire::Fields"))]
pub struct Version {
    /// The write that made it.
    pub dot: Dot,
    /// The put or delete that created it. The protocol ignores this; checkers use it to distinguish writes when dots repeat.
    pub request: RequestId,
    /// The coordinator's wall-clock time under last-write-wins, otherwise [`Time::ZERO`].
    pub wall: Time,
    /// The causal context of the write.
    pub seen: VersionVector,
    /// What was written.
    pub content: Content,
    /// A hash of all fields except `request`. Cached, because every message that carries the version is hashed.
    #[cfg_attr(feature = "serde", serde(skip))]
    fingerprint: u64,
}

impl Version {
    pub(super) fn new(write: Write, seen: VersionVector, content: Content) -> Self {
        let Write { dot, request, wall } = write;
        let mut print = Fingerprint::default();
        (dot, wall, &seen, &content).hash(&mut print);
        Self { dot, request, wall, seen, content, fingerprint: print.finish() }
    }
}

impl Hash for Version {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.fingerprint);
    }
}

/// The state of one key: its concurrent versions, and a clock that covers every write seen, including superseded ones. This is
/// a dotted version vector set. Clones share their data until one is modified.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(from = "super::wire::Parts", into = "super::wire::Parts"))]
pub struct Siblings(Option<Arc<VersionSet>>);

/// The content that copies of [`Siblings`] share.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct VersionSet {
    pub(super) clock: VersionVector,
    /// Sorted by dot. `clock` covers every dot, unless clocks are truncated.
    pub(super) versions: SmallVec<Arc<Version>, 2>,
}

/// The clock of a key that was never written.
static NOTHING: VersionVector = VersionVector::new();

impl PartialEq for Siblings {
    fn eq(&self, other: &Self) -> bool {
        self.is_same(other) || (self.clock() == other.clock() && self.versions() == other.versions())
    }
}

impl Eq for Siblings {}

impl Hash for Siblings {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.clock().hash(state);
        self.versions().hash(state);
    }
}

impl Siblings {
    /// An empty set, for a key that was never written.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The version vector of all writes that this set has seen.
    #[must_use]
    pub fn clock(&self) -> &VersionVector {
        self.0.as_ref().map_or(&NOTHING, |known| &known.clock)
    }

    /// Mutable access to the content, with copy-on-write.
    pub(super) fn make_mut(&mut self) -> &mut VersionSet {
        Arc::make_mut(self.0.get_or_insert_default())
    }

    /// Whether both point to the same allocation.
    fn is_same(&self, other: &Self) -> bool {
        match (&self.0, &other.0) {
            (Some(mine), Some(theirs)) => Arc::ptr_eq(mine, theirs),
            (None, None) => true,
            (Some(_), None) | (None, Some(_)) => false,
        }
    }

    /// Whether its clock [claims future writes](VersionVector::claims_future_writes).
    pub(crate) fn claims_future_writes(&self, me: (Actor, u64)) -> bool {
        self.clock().claims_future_writes(me)
    }

    /// The concurrent versions, tombstones included, in the order of their dots.
    #[must_use]
    pub fn versions(&self) -> &[Arc<Version>] {
        self.0.as_ref().map_or(&[], |known| &known.versions)
    }

    /// The concurrent values, in the order of their dots, skipping tombstones.
    pub fn values(&self) -> impl Iterator<Item = &Value> {
        self.versions().iter().filter_map(|version| match &version.content {
            Content::Value(value) => Some(value),
            Content::Tombstone => None,
        })
    }

    /// A copy without the versions that match `gone`. They count as superseded.
    #[must_use]
    pub(crate) fn without(&self, gone: impl Fn(&Version) -> bool) -> Self {
        let mut left = self.clone();
        left.retain(|version| !gone(version));
        left
    }

    /// Whether nothing was ever written.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.versions().is_empty() && self.clock().is_empty()
    }

    /// Applies a write with the context `seen`: drops the versions that `seen` covers, keeps the rest, and adds the new one.
    /// With an empty `seen`, the write is concurrent with all existing versions.
    ///
    /// ```
    /// use ringside_core::{Actor, Content, Dot, NodeId, Siblings, Value, VersionVector};
    /// let actor = Actor { node: NodeId(0), boot: 0 };
    /// let value = |text| Content::Value(Value::new(text));
    /// let mut cart = Siblings::new();
    /// cart.put(Dot { actor, counter: 1 }, &VersionVector::new(), value("milk"));
    /// let seen = cart.clock().clone();
    /// cart.put(Dot { actor, counter: 2 }, &VersionVector::new(), value("eggs"));
    /// assert_eq!(cart.versions().len(), 2, "neither had seen the other");
    /// cart.put(Dot { actor, counter: 3 }, &seen, value("milk and tea"));
    /// let left: Vec<_> = cart.values().map(Value::as_str).collect();
    /// assert_eq!(left, ["eggs", "milk and tea"]);
    /// ```
    ///
    /// # Panics
    /// If the set's clock or `seen` already covers the dot. A dot identifies exactly one write, and reusing it would lose data.
    pub fn put(&mut self, write: impl Into<Write>, seen: &VersionVector, content: Content) {
        let write = write.into();
        let dot = write.dot;
        assert!(!self.clock().covers(dot) && !seen.covers(dot), "a dot is minted once");
        let known = self.make_mut();
        known.versions.retain(|version| !seen.covers(version.dot));
        known.clock.join(seen);
        known.clock.add(dot);
        known.add(write, seen, content);
    }

    /// Merges `other` into this set. A version survives if both sets have it, or if one has it and the other has never seen it.
    pub fn merge(&mut self, other: &Self) {
        if other.descends(self) {
            self.clone_from(other);
            return;
        }
        let known = self.make_mut();
        known.versions.retain(|mine| !other.clock().covers(mine.dot) || other.has(mine.dot));
        for theirs in other.versions() {
            if !known.clock.covers(theirs.dot) {
                known.insert(Arc::clone(theirs));
            }
        }
        known.clock.join(other.clock());
    }

    /// Whether this set is at least as recent as `other`, so that merging `other` would change nothing.
    #[must_use]
    pub fn descends(&self, other: &Self) -> bool {
        self.is_same(other) || (self.clock().descends(other.clock()) && self.nothing_dropped_by(other))
    }

    /// Whether `other` has dropped none of the versions here. Both lists are sorted, so one pass compares them.
    fn nothing_dropped_by(&self, other: &Self) -> bool {
        let mut theirs = other.versions().iter().peekable();
        self.versions().iter().all(|mine| {
            if theirs.next_if(|theirs| Arc::ptr_eq(theirs, mine)).is_some() {
                return true;
            }
            while theirs.next_if(|theirs| theirs.dot < mine.dot).is_some() {}
            theirs.peek().is_some_and(|theirs| theirs.dot == mine.dot) || !other.clock().covers(mine.dot)
        })
    }

    /// Whether a `clock_limit` was ever applied. The clock may then not cover all versions in the set.
    pub(super) fn is_truncated(&self) -> bool {
        !self.clock().times.is_empty()
    }

    pub(super) fn has(&self, dot: Dot) -> bool {
        self.versions().binary_search_by_key(&dot, |version| version.dot).is_ok()
    }

    pub(super) fn retain(&mut self, stays: impl Fn(&Version) -> bool) {
        if !self.versions().iter().all(|version| stays(version)) {
            self.make_mut().versions.retain(|version| stays(version));
        }
    }

    /// Restores all versions that `earlier` held. Used only by a mutant.
    pub(super) fn restore_versions(&mut self, earlier: &Self) {
        for version in earlier.versions() {
            if !self.has(version.dot) {
                self.make_mut().insert(Arc::clone(version));
            }
        }
    }
}

impl From<VersionSet> for Siblings {
    fn from(known: VersionSet) -> Self {
        Self(Some(Arc::new(known)))
    }
}

impl VersionSet {
    /// Adds the version that a write makes.
    pub(super) fn add(&mut self, write: Write, seen: &VersionVector, content: Content) {
        self.insert(Arc::new(Version::new(write, seen.clone(), content)));
    }

    pub(super) fn insert(&mut self, version: Arc<Version>) {
        let at = self.versions.partition_point(|other| other.dot < version.dot);
        self.versions.insert(at, version);
    }
}
