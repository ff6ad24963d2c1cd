//! The list `tune`: what the reader of a figure may change.

use crate::model::challenge::Tunable;
use crate::support::spelling::text::{listed, quoted, same_word};
use std::fmt;

/// One thing that a reader may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Knob {
    /// A setting, as in a challenge.
    Setting(Tunable),
    /// The number of nodes with which the cluster begins.
    Nodes,
    /// The hashed tokens per node.
    Vnodes,
    /// The positions of keys.
    Keys,
    /// The positions of nodes.
    Tokens,
    /// Which nodes crash.
    Down,
    /// Which of the author's [`Cases`](crate::tuning::Cases) applies. `tune` cannot name it.
    Case,
}

impl Knob {
    /// Every knob that `tune` can name, in the order of their controls.
    pub fn all() -> impl Iterator<Item = Self> {
        Tunable::ALL.map(Self::Setting).into_iter().chain([
            Self::Nodes,
            Self::Vnodes,
            Self::Keys,
            Self::Tokens,
            Self::Down,
        ])
    }

    /// Its name in `tune`, and among a script's choices.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Setting(tunable) => tunable.name(),
            Self::Nodes => "nodes",
            Self::Vnodes => "vnodes",
            Self::Keys => "keys",
            Self::Tokens => "tokens",
            Self::Down => "down",
            Self::Case => "case",
        }
    }

    /// The knob with this name.
    ///
    /// # Errors
    /// A clause that lists the names.
    pub fn named(name: &str) -> Result<Self, String> {
        Self::all().find(|knob| same_word(name, knob.name())).ok_or_else(|| {
            let names: Vec<&str> = Self::all().map(Self::name).collect();
            format!(
                "{} cannot be changed by a reader; write some of: {}. For another key of [cluster], write cases, \
                 such as cases=\"As it is:; Kept: tombstones=keep\"",
                quoted(name),
                listed(names.into_iter())
            )
        })
    }

    fn bit(self) -> u16 {
        1 << Self::all().take_while(|other| *other != self).count()
    }
}

/// What the reader of a figure may change. It is written like `r,w`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tune(u16);

impl Tune {
    /// Reads names that are separated by commas, spaces or, as in a URL, plus signs.
    ///
    /// # Errors
    /// A clause about the first unknown name, or about two that exclude each other.
    pub fn parse(list: &str) -> Result<Self, String> {
        let names = list.split(|letter: char| letter.is_whitespace() || matches!(letter, ',' | '+'));
        names.filter(|name| !name.is_empty()).map(Knob::named).collect::<Result<Self, _>>()?.checked()
    }

    /// This list, unless it has two knobs that exclude each other. The error is a clause.
    pub(crate) fn checked(self) -> Result<Self, String> {
        if self.has(Knob::Nodes) && self.has(Knob::Down) {
            return Err("\"nodes\" and \"down\" cannot be combined; choose one of them".to_owned());
        }
        Ok(self)
    }

    /// Whether the reader may change this knob.
    #[must_use]
    pub fn has(self, knob: Knob) -> bool {
        self.0 & knob.bit() != 0
    }

    /// Whether it lists nothing.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether the reader may change something that affects which nodes are a key's replicas.
    #[must_use]
    pub fn moves_replicas(self) -> bool {
        [Knob::Keys, Knob::Tokens, Knob::Nodes, Knob::Vnodes, Knob::Setting(Tunable::N)]
            .into_iter()
            .any(|knob| self.has(knob))
    }

    /// The union of two lists of knobs.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The knobs that the reader may change, without [`Knob::Case`].
    pub fn knobs(self) -> impl Iterator<Item = Knob> {
        Knob::all().filter(move |knob| self.has(*knob))
    }
}

impl FromIterator<Knob> for Tune {
    fn from_iter<I: IntoIterator<Item = Knob>>(knobs: I) -> Self {
        Self(knobs.into_iter().fold(0, |bits, knob| bits | knob.bit()))
    }
}

impl fmt::Display for Tune {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.knobs().map(Knob::name).collect::<Vec<_>>().join(","))
    }
}
