//! Cassandra and Riak terms: aliases of Ringside's own, and names of features that it does not model.

use super::text::{quoted, same_word};

/// The alias of `tombstones` that takes a plain number of seconds.
pub(crate) const GRACE_SECONDS: &str = "gc_grace_seconds";
/// The alias of `partitioning` that takes a plain number of partitions.
pub(crate) const RING_SIZE: &str = "ring_size";

/// The keys of scenario files, and the values that are words, which have other spellings.
pub const ALIASES: [(&str, &[&str]); 17] = [
    ("n", &["replication_factor", "rf", "n_val"]),
    ("r", &["read_consistency"]),
    ("w", &["write_consistency"]),
    ("vnodes", &["num_tokens"]),
    ("partitioning", &[RING_SIZE]),
    ("racks", &["zones"]),
    ("datacenters", &["centres", "datacentres", "centers"]),
    ("datacenter", &["datacentre"]),
    ("hinted_handoff", &["hinted_handoff_enabled"]),
    ("hint_window", &["max_hint_window"]),
    ("tombstones", &[GRACE_SECONDS]),
    ("colours", &["colors"]),
    ("property", &["claim"]),
    ("violated", &["broken"]),
    ("last-write-wins", &["lww"]),
    ("off", &["none"]),
    ("sequence", &["spacetime"]),
];

/// The other spellings of a key of scenario files, or of a value that is a word.
///
/// ```
/// assert!(ringside_sim::vocabulary::aliases("n").contains(&"replication_factor"));
/// ```
#[must_use]
pub fn aliases(word: &str) -> &'static [&'static str] {
    ALIASES.iter().find(|(known, _)| *known == word).map_or(&[], |(_, aliases)| aliases)
}

/// A word, followed by its aliases.
pub(crate) fn spellings(word: &'static str) -> impl Iterator<Item = &'static str> {
    std::iter::once(word).chain(aliases(word).iter().copied())
}

/// Whether `given` is this word or one of its aliases.
pub(crate) fn means(given: &str, word: &'static str) -> bool {
    spellings(word).any(|spelling| same_word(given, spelling))
}

/// Terms of another store, and the advice that an error message gives for them.
type Advice = (&'static [&'static str], &'static str);

/// Keys and levels without an equivalent.
const NOT_MODELLED: [Advice; 8] = [
    (&["serial", "local-serial"], "there are no lightweight transactions; the nearest level is \"quorum\""),
    (&["ttl", "default_time_to_live"], "values do not expire; write a delete step instead"),
    (
        &["speculative_retry"],
        "to ask further replicas only when one is silent, write read_fanout = \"needed\"",
    ),
    (&["pr", "pw"], "to count only primary replicas towards R and W, write quorum = \"strict\""),
    (&["dw", "sync_on_write"], "\"sync\" says when acknowledged writes are durable"),
    (
        &["notfound_ok", "basic_quorum"],
        "a reply without the key always counts towards R; to wait for more replicas, raise \"r\"",
    ),
    (&["rw"], "a delete waits for \"w\" replicas, as a put does"),
    (&["node_confirms"], "\"w\" already counts distinct nodes"),
];

/// Riak's keys for which Ringside has only a similar setting, or one that takes other values.
const OF_RIAK: [Advice; 7] = [
    (
        &["allow_mult", "last_write_wins"],
        "siblings are kept by default; to keep only the latest write, write versions = \"last-write-wins\"",
    ),
    (&["dvv_enabled", "merge_strategy"], "write versions = \"dotted\", or \"plain\" for no dots"),
    (&["delete_mode"], "write tombstones = \"keep\", or \"all-replicas\" for the nearest to its other modes"),
    (&["sloppy_quorum"], "write quorum = \"sloppy\" or \"strict\""),
    (
        &["big_vclock", "small_vclock", "young_vclock", "old_vclock"],
        "the nearest is clock_limit = 50, which prunes entries of any age",
    ),
    (&["ring_creation_size"], "write ring_size = 64"),
    (
        &["buckets", "default_bucket_props"],
        "there are no buckets; write n_val = 3 and the others in [cluster]",
    ),
];

fn advice(table: &[Advice], given: &str) -> Option<&'static str> {
    let (_, advice) = table.iter().find(|(words, _)| words.iter().any(|word| same_word(given, word)))?;
    Some(advice)
}

/// The error message, if `given` names a feature that Ringside does not model.
pub(crate) fn not_modelled(given: &str) -> Option<String> {
    advice(&NOT_MODELLED, given).map(|advice| format!("{} is not modelled: {advice}", quoted(given)))
}

/// The key that an everyday word stands for. By its spelling alone, `recover` would suggest `remove`.
pub(crate) fn synonym(given: &str) -> Option<&'static str> {
    ["recover", "reboot", "revive"].iter().any(|word| given.eq_ignore_ascii_case(word)).then_some("restart")
}

/// The error message, if `given` is a key of another store.
pub(crate) fn foreign_key(given: &str) -> Option<String> {
    let of_riak = |advice| format!("{} is a setting of Riak: {advice}", quoted(given));
    not_modelled(given).or_else(|| advice(&OF_RIAK, given).map(of_riak))
}
