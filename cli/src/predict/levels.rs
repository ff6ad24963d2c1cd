//! Consistency levels as `--r` and `--w`. The model knows only numbers of replicas, in one datacenter, so a report says which
//! number it assumed for each level.

use crate::failure::Failure;
use ringside_core::Level;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::predict::Model;
use ringside_sim::vocabulary::{level_name, level_named};

/// Reads the value of `--r` or `--w`.
pub(super) fn parse(given: &str, option: &str) -> Result<Level, Failure> {
    let most = Model::MAX_N;
    let count = given.parse().ok().filter(|count| (1..=most).contains(count)).map(Level::Count);
    let named = level_named(given).filter(|level| *level != Level::Any || option == "--w");
    count.or(named).ok_or_else(|| {
        let (given, levels) = (given.escape_debug(), "a modelled level such as one, quorum or all");
        Failure::usage(format!("{option} {given} is not a whole number from 1 to {most}, or {levels}"))
    })
}

/// For each of R and W that is a named level, the number that it became and what that leaves out.
pub(super) fn assumptions(n: u32, [r, w]: [Level; 2]) -> Vec<String> {
    let named = [("--r", r), ("--w", w)].into_iter().filter(|(_, level)| !matches!(level, Level::Count(_)));
    let sentence = |(option, level): (&str, Level)| {
        let (name, count, caveat) = (level_name(level), level.of(n), caveat(level).unwrap_or("."));
        format!("{option} {name} is taken as {count} of {n} replicas{caveat}")
    };
    named.map(sentence).collect()
}

/// What follows from R + W > N, if that holds.
pub(super) fn overlap(n: u32, [r, w]: [Level; 2]) -> &'static str {
    if !quorums_overlap(n, r.of(n), w.of(n)) {
        ""
    } else if caveat(r).or(caveat(w)).is_some() {
        " R + W > N only as assumed above, so this is no guarantee."
    } else {
        " R + W > N: every read meets every write."
    }
}

/// The end of the sentence about a level that is more than a number of replicas.
const fn caveat(level: Level) -> Option<&'static str> {
    match level {
        Level::Count(_) | Level::One | Level::Quorum | Level::All => None,
        Level::LocalOne | Level::LocalQuorum => Some(
            ", assuming one datacenter. With several, only local replicas count, and a read can miss a write from another \
             datacenter.",
        ),
        Level::EachQuorum => Some(
            ", assuming one datacenter. With several, it waits for a quorum in each, and so for the slowest datacenter.",
        ),
        Level::Any => Some(
            ", assuming that a replica acknowledges. A hint suffices for this level, and no read sees the write until that \
             hint is replayed.",
        ),
    }
}
