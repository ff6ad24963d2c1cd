//! Settings whose value is one of a few keywords.

use super::Shape;
use crate::model::workload::ClientRouting;
use ringside_core::{
    Coordination, Counters, HintHolder, PendingAcks, Quorum, ReadFanout, ReadRepair, RuleSet, Span,
    StreamFrom, Versions,
};

/// A type whose values have words in scenario files.
pub trait Words: Copy + PartialEq + 'static {
    /// Every value with its word. Links encode a value as its index in this list, so an entry must never move.
    const WORDS: &'static [Word<Self>];

    /// The word for this value.
    fn word(self) -> &'static Word<Self> {
        Self::WORDS.iter().find(|word| word.value == self).expect("every value has a word")
    }
}

/// A word and what it stands for.
#[derive(Clone, Copy, Debug)]
pub struct Word<T> {
    /// The word in files.
    pub name: &'static str,
    /// The value that it stands for.
    pub(crate) value: T,
    /// The effect of a change to it, as a phrase: "The settings change: …".
    pub(crate) said: &'static str,
    /// Whether it gives up a guarantee, and exists only for demonstration.
    pub(crate) is_unsafe: bool,
}

const fn word<T>(name: &'static str, value: T, said: &'static str) -> Word<T> {
    Word { name, value, said, is_unsafe: false }
}

const fn risk<T>(name: &'static str, value: T, said: &'static str) -> Word<T> {
    Word { name, value, said, is_unsafe: true }
}

impl<T> Word<T> {
    /// The word on the page.
    #[must_use]
    pub(crate) fn label(&self) -> String {
        let plain = self.name.replace('-', " ");
        if self.is_unsafe { format!("{plain} (unsafe)") } else { plain }
    }
}

impl Words for Quorum {
    const WORDS: &'static [Word<Self>] = &[
        word("strict", Self::Strict, "only replicas count towards a quorum"),
        word("sloppy", Self::Sloppy, "fallbacks count towards a quorum"),
    ];
}

impl Words for ReadRepair {
    const WORDS: &'static [Word<Self>] = &[
        word("async", Self::Async, "read repair after the answer"),
        word("blocking", Self::Blocking, "read repair before the answer"),
        word("off", Self::Off, "no read repair"),
    ];
}

impl Words for Coordination {
    const WORDS: &'static [Word<Self>] = &[
        word("replica", Self::Replica, "other nodes forward a request to a replica"),
        word("any", Self::Any, "any node coordinates, except a write with vector clocks"),
    ];
}

impl Words for HintHolder {
    const WORDS: &'static [Word<Self>] = &[
        word("fallback", Self::Fallback, "a fallback keeps a hint"),
        word("coordinator", Self::Coordinator, "the coordinator keeps a hint"),
    ];
}

impl Words for RuleSet {
    const WORDS: &'static [Word<Self>] = &[
        word("dynamo", Self::Dynamo, "requests follow the rules of Dynamo"),
        word("cassandra", Self::Cassandra, "requests follow the rules of Cassandra"),
    ];
}

impl Words for ClientRouting {
    const WORDS: &'static [Word<Self>] = &[
        word("any", Self::Any, "a workload's clients ask any datacenter"),
        word("local", Self::Local, "a workload's clients stay in their datacenters"),
    ];
}

impl Words for ReadFanout {
    const WORDS: &'static [Word<Self>] = &[
        word("all", Self::All, "a get asks all replicas"),
        word("needed", Self::Needed, "a get asks only the replicas that it needs"),
    ];
}

impl Words for PendingAcks {
    const WORDS: &'static [Word<Self>] = &[
        word("extra", Self::Extra, "acks of owners that are still receiving a range are extra"),
        risk("count", Self::Count, "acks of owners that are still receiving a range count"),
    ];
}

impl Words for StreamFrom {
    const WORDS: &'static [Word<Self>] = &[
        word("giver", Self::Giver, "ranges are copied from their previous owner"),
        risk("any", Self::Any, "ranges are copied from any owner"),
    ];
}

impl Words for Versions {
    const WORDS: &'static [Word<Self>] = &[
        word("dotted", Self::Dotted, "a put replaces the siblings that its context covers"),
        word("plain", Self::Plain, "a put replaces all siblings or none"),
        word("last-write-wins", Self::LastWriteWins, "the put with the latest timestamp replaces all others"),
    ];
}

impl Words for Counters {
    const WORDS: &'static [Word<Self>] = &[
        word("per-actor", Self::PerActor, "a node counts all its writes"),
        risk("per-key", Self::PerKey, "a node counts its writes of each key"),
    ];
}

/// The shape of a key that takes one of these words.
pub(super) const fn shape<T: Words>() -> Shape {
    Shape::Words(|| T::WORDS.iter().map(|word| word.name).collect())
}

/// A span of time as people say it: `10 days`, `3 h`.
#[must_use]
pub fn lasting(span: Span) -> String {
    span.to_string()
}
