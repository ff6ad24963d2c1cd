//! The names of consistency levels.

use super::Shape;
use crate::support::spelling::read::{Item, Read};
use crate::support::spelling::text::same_word;
use crate::support::spelling::write::quoted;
use ringside_core::{Config, Level};

/// The levels that have names, each with its name.
pub const LEVELS: [(&str, Level); 7] = [
    ("one", Level::One),
    ("quorum", Level::Quorum),
    ("all", Level::All),
    ("local-one", Level::LocalOne),
    ("local-quorum", Level::LocalQuorum),
    ("each-quorum", Level::EachQuorum),
    ("any", Level::Any),
];

/// How many of `LEVELS` a get may use: all but `any`, which is the last.
const OF_GETS: usize = LEVELS.len() - 1;

const NUMBER: Shape = Shape::Number(1, Config::MAX_N as u64);

/// R, or the level of a get.
pub(crate) const READS: Shape =
    Shape::Any(&[NUMBER, Shape::Words(|| LEVELS[..OF_GETS].iter().map(|(name, _)| *name).collect())]);

/// W, or the level of a put or delete.
pub(crate) const WRITES: Shape =
    Shape::Any(&[NUMBER, Shape::Words(|| LEVELS.iter().map(|(name, _)| *name).collect())]);

/// The level as the page and its sentences write it: `local-quorum`, or a number.
#[must_use]
pub fn level_name(level: Level) -> String {
    let named = LEVELS.iter().find(|(_, known)| *known == level);
    named.map_or_else(|| level.of(0).to_string(), |(name, _)| (*name).to_owned())
}

/// Cassandra's levels that are plain numbers here.
const COUNTS: [(&str, Level); 2] = [("two", Level::Count(2)), ("three", Level::Count(3))];

/// The level of this name, in any spelling that files may use, such as `LOCAL_QUORUM` or `TWO`.
#[must_use]
pub fn level_named(name: &str) -> Option<Level> {
    LEVELS.iter().chain(&COUNTS).find(|(known, _)| same_word(name, known)).map(|(_, level)| *level)
}

fn spelt_out(item: &Item<'_>) -> Option<u32> {
    COUNTS.iter().find(|(name, _)| item.is_word(name)).map(|(_, level)| level.of(0))
}

/// Reads a number of replicas, which may be spelt out.
pub(super) fn count(item: &Item<'_>) -> Read<u32> {
    spelt_out(item).map_or_else(|| item.count(Config::MAX_N), Ok)
}

/// The level as a file writes it.
pub(crate) fn written(level: Level) -> String {
    if let Level::Count(count) = level { count.to_string() } else { quoted(&level_name(level)) }
}

/// Reads a level that is given by name; `None` for a number or any other value. The key `r` is for gets, so it refuses `any`.
pub(crate) fn named(item: &Item<'_>) -> Read<Option<Level>> {
    let levels = if item.name() == "r" { &LEVELS[..OF_GETS] } else { &LEVELS[..] };
    let is_name = item.is_text() && !item.is_number() && spelt_out(item).is_none();
    if is_name { item.choice(levels).map(Some) } else { Ok(None) }
}

/// Reads a level, which may be a number.
pub(crate) fn level(item: &Item<'_>) -> Read<Level> {
    match named(item)? {
        Some(level) => Ok(level),
        None if item.is_number() || item.is_text() => count(item).map(Level::Count),
        None => Err(item.wanted("a number of replicas, or a level such as \"quorum\"")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_level_is_named_or_a_number() {
        assert_eq!(written(Level::LocalQuorum), "\"local-quorum\"");
        assert_eq!((written(Level::Count(3)), level_name(Level::Count(3))), ("3".into(), "3".into()));
        assert!(matches!(LEVELS[OF_GETS], ("any", Level::Any)));
    }
}
