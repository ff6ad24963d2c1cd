//! The built-in scenarios.

/// The scenarios of these names, each with its file. The build script knows the folder.
macro_rules! scenarios {
    ($($name:literal,)*) => {
        &[$(($name, include_str!(concat!(env!("RINGSIDE_SCENARIOS"), "/", $name, ".toml")))),*]
    };
}

/// The name of the scenario on which the page opens.
pub const PLAYGROUND: &str = "five-nodes";

/// The built-in scenarios that may use any key, and so need [`ScenarioFile::parse`](super::ScenarioFile::parse). New ones go here.
const NEWER: &[(&str, &str)] = scenarios![
    "hash-ring",
    "load-balance",
    "write-path",
    "quorum-overlap",
    "read-path",
    "sloppy-quorum",
    "vector-clocks",
    "merkle-repair",
    "gossip",
    "two-replicas",
    "compare-and-set",
    "cart-item-returns",
    "five-nodes",
];

/// The name and the file of each built-in scenario that [`Scenario::parse`](super::Scenario::parse) reads.
/// [`builtins`] has all of them.
pub const BUILTIN: &[(&str, &str)] = scenarios![
    "consistent-hashing",
    "virtual-nodes",
    "one-put-three-copies",
    "stale-read",
    "overlap",
    "not-linearizable",
    "unknown",
    "read-repair",
    "hinted-handoff",
    "both-sides-say-ok",
    "siblings",
    "late-clock",
    "anti-entropy",
    "deleted-data-comes-back",
    "who-says-it-is-down",
    "a-node-joins",
    "stale-tombstone",
    "siblings-explode",
    "truncated-clock-zombie",
    "same-sum",
    "near-or-everywhere",
    "one-site-is-gone",
    "puzzle-lost-bread",
    "puzzle-vanished-eggs",
    "where-a-key-lives",
    "merkle-trees",
    "a-replica-is-down",
    "unknown-refused",
    "not-linearizable-blocking",
    "both-sides-say-ok-strict",
    "siblings-explode-dotted",
    "late-clock-dotted",
    "truncated-clock-loss",
    "deleted-data-stays-away",
    "stale-tombstone-harmless",
    "adding-nodes",
    "adding-nodes-safely",
    "playground",
    "sandbox",
];

/// The name and the file of every built-in scenario. Read them with [`ScenarioFile::parse`](super::ScenarioFile::parse).
pub fn builtins() -> impl Iterator<Item = (&'static str, &'static str)> {
    NEWER.iter().chain(BUILTIN).copied()
}

/// The file of the built-in scenario of that name.
#[must_use]
pub fn builtin(name: &str) -> Option<&'static str> {
    builtins().find(|(known, _)| *known == name).map(|(_, file)| file)
}
