//! Words for changes of a key that the reader has not seen happen.

use crate::View;
use crate::facts::updates::{self, Update};
use crate::narration::text;
use ringside_core::order::by_number;
use ringside_core::{Key, NodeId};

impl View<'_> {
    /// What has changed the nodes' copies of a key since an earlier position: `Read repair has updated B.` `None` if nothing has.
    #[must_use]
    pub fn updates_since(&self, position: u64, key: &Key) -> Option<String> {
        let mut all = updates::since(self, &self.recording.snapshot(position), key);
        if all.iter().any(|(update, _)| *update == Update::Handoff) {
            all.retain(|(update, _)| *update != Update::HintGone);
        }
        by_number(&mut all, |(update, _)| *update as u64);
        let sentence = |same: &[(Update, NodeId)]| {
            let nodes: Vec<NodeId> = same.iter().map(|(_, node)| *node).collect();
            format!("{} {}.", same[0].0.words(), text::nodes(self, &nodes))
        };
        let sentences: Vec<String> = all.chunk_by(|one, next| one.0 == next.0).map(sentence).collect();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}

impl Update {
    /// The beginning of a sentence that ends with the nodes.
    const fn words(self) -> &'static str {
        match self {
            Self::Put => "The earlier put has reached",
            Self::Delete => "The earlier delete has reached",
            Self::ReadRepair => "Read repair has updated",
            Self::Handoff => "Hinted handoff has updated",
            Self::AntiEntropy => "Anti-entropy has updated",
            Self::Transfer => "A transfer has brought the key to",
            Self::Removal => "A copy is gone from",
            Self::HintStored => "A hint is now on",
            Self::HintGone => "A hint is gone from",
        }
    }
}
