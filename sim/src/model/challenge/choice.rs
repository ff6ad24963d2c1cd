//! The values that a reader of a challenge can give a setting.

use super::Tunable;
use crate::model::vocabulary::{LEVELS, Words, level_name};
use ringside_core::{Level, Quorum, ReadRepair, Versions};
use std::fmt;

/// A value of a [`Tunable`]. It is displayed as links and scenario files write it: `2`, `local-quorum`, `sloppy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// N, or R or W as a number of replicas.
    Number(u32),
    /// R or W as a level that has a name.
    Level(Level),
    /// The kind of quorum.
    Quorum(Quorum),
    /// How conflicts are resolved.
    Versions(Versions),
    /// When reads repair.
    ReadRepair(ReadRepair),
}

impl Choice {
    pub(super) const fn of_level(level: Level) -> Self {
        if let Level::Count(number) = level { Self::Number(number) } else { Self::Level(level) }
    }

    /// The value of `tunable` that is displayed as exactly this text.
    pub(crate) fn parse(tunable: Tunable, text: &str) -> Option<Self> {
        fn named<T: Words>(text: &str) -> Option<T> {
            T::WORDS.iter().find(|word| word.name == text).map(|word| word.value)
        }
        let number = || text.parse().ok().filter(|number: &u32| number.to_string() == text).map(Self::Number);
        let level = || LEVELS.iter().find(|(name, _)| *name == text).map(|(_, level)| Self::Level(*level));
        match tunable {
            Tunable::N => number(),
            Tunable::R | Tunable::W => number().or_else(level),
            Tunable::Quorum => named(text).map(Self::Quorum),
            Tunable::Versions => named(text).map(Self::Versions),
            Tunable::ReadRepair => named(text).map(Self::ReadRepair),
        }
    }
}

impl fmt::Display for Choice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Number(number) => write!(f, "{number}"),
            Self::Level(level) => f.write_str(&level_name(level)),
            Self::Quorum(quorum) => f.write_str(quorum.word().name),
            Self::Versions(versions) => f.write_str(versions.word().name),
            Self::ReadRepair(repair) => f.write_str(repair.word().name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_displayed_text_is_read_and_only_for_its_setting() {
        let known = [
            (Tunable::N, "3", Choice::Number(3)),
            (Tunable::R, "2", Choice::of_level(Level::Count(2))),
            (Tunable::W, "quorum", Choice::Level(Level::Quorum)),
            (Tunable::Quorum, "sloppy", Choice::Quorum(Quorum::Sloppy)),
            (Tunable::Versions, "plain", Choice::Versions(Versions::Plain)),
            (Tunable::ReadRepair, "off", Choice::ReadRepair(ReadRepair::Off)),
        ];
        for (tunable, text, choice) in known {
            assert_eq!(Choice::parse(tunable, text), Some(choice));
            assert_eq!(choice.to_string(), text);
        }
        for (tunable, text) in
            [(Tunable::N, "03"), (Tunable::N, "all"), (Tunable::R, "+2"), (Tunable::Quorum, "off")]
        {
            assert_eq!(Choice::parse(tunable, text), None, "{text}");
        }
    }
}
