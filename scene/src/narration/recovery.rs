//! Words for a distrust that has outlasted its fault, and for the gossip that ends it.

use crate::View;
use crate::facts::recovery::{Distrust, Tiding, suspects};
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use ringside_core::NodeId;

impl Distrust {
    /// `suspects B, avoids C`; empty if the node distrusts none.
    pub(crate) fn label(&self, view: &View<'_>) -> String {
        let kinds = [("suspects {node}", &self.suspected), ("avoids {nodes}", &self.avoided)];
        let held = kinds.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        label::joined(held.map(|(words, nodes)| view.say(words, &[&label::few(view, nodes)])), ", ")
    }

    /// A second line for the label of a node that only avoids. Nothing else on the ring says what avoiding is.
    pub(crate) fn cause(&self, view: &View<'_>) -> Option<String> {
        let only_avoids = self.suspected.is_empty() && !self.avoided.is_empty();
        (only_avoids && view.has_word_like("after a timeout", "avoids {nodes}"))
            .then(|| view.word("after a timeout"))
    }

    /// The label for a text alternative: `Node A still suspects B.`
    pub(crate) fn sentences(&self, view: &View<'_>, holder: NodeId) -> Vec<String> {
        let kinds = [("suspects", &self.suspected), ("avoids", &self.avoided)];
        let held = kinds.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        held.map(|(verb, nodes)| {
            format!("Node {} still {verb} {}.", view.name(holder), text::nodes(view, nodes))
        })
        .collect()
    }
}

impl Tiding {
    /// What the message did when it arrived.
    pub(crate) fn sentence(&self, view: &View<'_>) -> String {
        let [from, to] = [self.from, self.to].map(|node| view.name(node));
        let heartbeats = if self.about.len() == 1 { "a new heartbeat" } else { "new heartbeats" };
        format!("Gossip from {from} brought {to} {heartbeats} of {}.", text::few(view, &self.about))
    }

    pub(crate) fn caption(&self, view: &View<'_>) -> Sentence {
        let is_waiting = |node: NodeId| {
            self.about.iter().any(|member| suspects(view, node, *member))
                || !Distrust::of(view, node).suspected.is_empty()
        };
        let rest = if view.setup().nodes().any(is_waiting) {
            format!("That ended only {}’s suspicion.", view.name(self.to))
        } else {
            format!(
                "Now no node suspects {}.",
                if let [only] = self.about[..] { view.name(only) } else { "them" }
            )
        };
        Sentence::new(self.sentence(view), rest)
    }
}
