//! What a reader has chosen.

use crate::model::challenge::{Choice, Tunable};
use crate::model::tune::Knob;
use ringside_core::{Key, NodeId};
use std::collections::BTreeMap;

/// One change that the reader of a figure makes. Positions are integers on the scenario's own ring size ("whole positions"), as
/// in [`RingOptions`](ringside_core::ring::RingOptions).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pick {
    /// A setting, with its value as a file writes it.
    Setting(Tunable, String),
    /// The number of nodes with which the cluster begins.
    Nodes(u32),
    /// The hashed tokens per node.
    Vnodes(u32),
    /// The position of a key.
    Key(Key, u64),
    /// The position of a node's one token.
    Token(NodeId, u64),
    /// All nodes that crash.
    Down(Vec<NodeId>),
    /// One of the author's [`Cases`](super::Cases), by its index.
    Case(usize),
}

impl Pick {
    /// The control that this change belongs to.
    #[must_use]
    pub const fn knob(&self) -> Knob {
        match self {
            Self::Setting(tunable, _) => Knob::Setting(*tunable),
            Self::Nodes(_) => Knob::Nodes,
            Self::Vnodes(_) => Knob::Vnodes,
            Self::Key(..) => Knob::Keys,
            Self::Token(..) => Knob::Tokens,
            Self::Down(_) => Knob::Down,
            Self::Case(_) => Knob::Case,
        }
    }
}

/// A reader's choices, as far as they differ from the scenario file. The default value has no choices; a [`Tuner`](super::Tuner)
/// creates all other values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    /// The other choices apply on top of this case.
    pub(super) case: Option<usize>,
    pub(super) settings: BTreeMap<Tunable, Choice>,
    pub(super) nodes: Option<u32>,
    pub(super) vnodes: Option<u32>,
    pub(super) keys: BTreeMap<Key, u64>,
    pub(super) tokens: BTreeMap<NodeId, u64>,
    /// The nodes that crash, in the order of the cluster's nodes; `None` if they are the same as in the file.
    pub(super) down: Option<Vec<NodeId>>,
}

impl Choices {
    /// Whether nothing is chosen, not even a case.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The index of the chosen case; `None` in a figure without cases.
    #[must_use]
    pub const fn case(&self) -> Option<usize> {
        self.case
    }

    /// These choices as a list of single changes to the scenario file.
    pub fn picks(&self) -> impl Iterator<Item = Pick> {
        let settings =
            self.settings.iter().map(|(tunable, choice)| Pick::Setting(*tunable, choice.to_string()));
        let case = self.case.map(Pick::Case).into_iter();
        case.chain(settings)
            .chain(self.nodes.map(Pick::Nodes))
            .chain(self.vnodes.map(Pick::Vnodes))
            .chain(self.keys.iter().map(|(key, position)| Pick::Key(key.clone(), *position)))
            .chain(self.tokens.iter().map(|(node, position)| Pick::Token(*node, *position)))
            .chain(self.down.clone().map(Pick::Down))
    }

    /// The settings and the tokens per node, as a [`Versus`](crate::Versus) reads them.
    pub(super) fn versus(&self) -> String {
        let settings = self.settings.iter().map(|(tunable, choice)| format!("{}={choice} ", tunable.name()));
        settings.chain(self.vnodes.map(|vnodes| format!("vnodes={vnodes}"))).collect()
    }
}
