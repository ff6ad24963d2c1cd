//! The keys of scenario files, each declared once with its meaning, values and default.
//!
//! Each setting is one row in `settings`. Files, links and comparisons follow from it, and for a live setting also the page, its
//! sentences and the search for small scenarios. [`scenario::format`](crate::scenario::format) has the keys of all tables.

mod change;
mod forms;
mod level;
mod row;
mod settings;
mod words;

pub use crate::support::spelling::aliases::{ALIASES, aliases};
pub use level::{LEVELS, level_name, level_named};
pub(crate) use level::{level, written as written_level};
pub use row::{FixedSetting, Setting};
pub use settings::{ConfigChange, FIXED_SETTINGS, SETTINGS};
pub use words::{Word, Words, lasting};
pub(crate) use {forms::copies, level::READS, level::WRITES};

/// A key of a scenario file.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// The key itself.
    pub name: &'static str,
    /// The values that it takes.
    pub shape: Shape,
    /// The default in words, or as a file writes it. It is empty if the key has no default.
    pub default: &'static str,
    /// A value, as a file writes it.
    pub example: &'static str,
    /// Its meaning, in Markdown.
    pub about: &'static str,
    /// A link to the manual's section on this key, from the page on the scenario format; empty if there is none.
    pub see: &'static str,
}

/// The form of the values that a key takes.
#[derive(Clone, Copy, Debug)]
pub enum Shape {
    /// Any text.
    Text,
    /// A string with a syntax of its own, such as a duration. The field describes that syntax, with an example.
    Form(&'static str),
    /// A whole number within these bounds.
    Number(u64, u64),
    /// `true` or `false`.
    Switch,
    /// `true` and nothing else.
    True,
    /// One of these words.
    Words(fn() -> Vec<&'static str>),
    /// A list.
    List(&'static Self),
    /// A table with these keys.
    Table(fn() -> Vec<Key>),
    /// A table whose keys the author chooses.
    Map(&'static Self),
    /// Any of these.
    Any(&'static [Self]),
}

impl Key {
    pub(crate) const fn new(
        name: &'static str,
        shape: Shape,
        example: &'static str,
        about: &'static str,
    ) -> Self {
        Self { name, shape, default: "", example, about, see: "" }
    }

    pub(crate) const fn or(self, default: &'static str) -> Self {
        Self { default, ..self }
    }

    pub(crate) const fn see(self, link: &'static str) -> Self {
        Self { see: link, ..self }
    }
}

impl Shape {
    /// The keys of the table that this shape accepts; empty if it accepts no table with fixed keys.
    #[must_use]
    pub(crate) fn keys(&self) -> Vec<Key> {
        match self {
            Self::Table(keys) => keys(),
            Self::Any(shapes) => {
                shapes.iter().map(Self::keys).find(|keys| !keys.is_empty()).unwrap_or_default()
            }
            Self::Text
            | Self::Form(_)
            | Self::Number(..)
            | Self::Switch
            | Self::True
            | Self::Words(_)
            | Self::List(_)
            | Self::Map(_) => Vec::new(),
        }
    }
}

/// The names of these keys.
#[must_use]
pub(crate) fn names(keys: &[Key]) -> Vec<&'static str> {
    keys.iter().map(|key| key.name).collect()
}
