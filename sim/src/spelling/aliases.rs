//! Cassandra and Riak terms: aliases of Ringside's own, and names of features that it does not model.

use super::text::{quoted, same_word};

/// The alias of `tombstones` that takes a plain number of seconds.
pub(crate) const GRACE_SECONDS: &str = "gc_grace_seconds";

/// The other spellings of a key of scenario files, or of a value that is a word.
///
/// ```
/// assert!(ringside_sim::vocabulary::aliases("n").contains(&"replication_factor"));
/// ```
#[must_use]
pub fn aliases(word: &str) -> &'static [&'static str] {
    match word {
        "centres" => &["datacenters", "datacentres", "centers"],
        "datacenter" => &["datacentre"],
        "colours" => &["colors"],
        "zones" => &["racks"],
        "n" => &["replication_factor", "rf", "n_val"],
        "r" => &["read_consistency"],
        "w" => &["write_consistency"],
        "vnodes" => &["num_tokens"],
        "tombstones" => &[GRACE_SECONDS],
        "hint_window" => &["max_hint_window"],
        "hinted_handoff" => &["hinted_handoff_enabled"],
        "last-write-wins" => &["lww"],
        "off" => &["none"],
        _ => &[],
    }
}

/// A word, followed by its aliases.
pub(crate) fn spellings(word: &'static str) -> impl Iterator<Item = &'static str> {
    std::iter::once(word).chain(aliases(word).iter().copied())
}

/// Whether `given` is this word or one of its aliases.
pub(crate) fn means(given: &str, word: &'static str) -> bool {
    spellings(word).any(|spelling| same_word(given, spelling))
}

/// Keys and levels without an equivalent, and what to do instead.
const NOT_MODELLED: [(&[&str], &str); 5] = [
    (&["serial", "local-serial"], "there are no lightweight transactions; the nearest level is \"quorum\""),
    (&["ttl", "default_time_to_live"], "values do not expire; write a delete step instead"),
    (&["speculative_retry"], "a get always asks all replicas; leave it out"),
    (&["pr", "pw"], "to count only primary replicas towards R and W, write quorum = \"strict\""),
    (&["dw"], "\"sync\" says when acknowledged writes are durable"),
];

/// The error message, if `given` names a feature that Ringside does not model.
pub(crate) fn not_modelled(given: &str) -> Option<String> {
    let (_, advice) =
        NOT_MODELLED.iter().find(|(words, _)| words.iter().any(|word| same_word(given, word)))?;
    Some(format!("{} is not modelled: {advice}", quoted(given)))
}
