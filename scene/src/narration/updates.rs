//! Words for changes of a key that the reader has not seen happen.

use crate::View;
use crate::facts::updates::{self, Update};
use crate::narration::text;
use ringside_core::{Key, NodeId};
use ringside_sim::Trace;

impl View<'_> {
    /// What has changed the nodes' copies of a key since an earlier position: `Read repair has updated B.` `None` if nothing has.
    #[must_use]
    pub fn updates_since(&self, position: u64, key: &Key) -> Option<String> {
        joined(&self.update_sentences(updates::since(self, &self.recording.snapshot(position), key))?)
    }

    /// A sentence for each kind of update. `None` if one is about a request that the trace lacks.
    pub(crate) fn update_sentences(&self, mut all: Vec<(Update, NodeId)>) -> Option<Vec<String>> {
        if all.iter().any(|(update, _)| *update == Update::Handoff) {
            all.retain(|(update, _)| *update != Update::HintGone);
        }
        let mut sentences = Vec::new();
        while let Some(first) = all.iter().map(|(update, _)| *update).min() {
            let nodes: Vec<NodeId> =
                all.extract_if(.., |(update, _)| *update == first).map(|(_, node)| node).collect();
            sentences.push(format!("{} {}.", first.words(self.trace())?, text::nodes(self, &nodes)));
        }
        Some(sentences)
    }
}

pub(crate) fn joined(sentences: &[String]) -> Option<String> {
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

impl Update {
    /// The beginning of a sentence that ends with the nodes.
    fn words(self, trace: &Trace) -> Option<String> {
        let words = match self {
            Self::Put(request) => {
                &format!("The earlier put of {} has reached", text::written(trace, trace.op(request)?))
            }
            Self::Delete => "The earlier delete has reached",
            Self::ReadRepair => "Read repair has updated",
            Self::Handoff => "Hinted handoff has updated",
            Self::AntiEntropy => "Anti-entropy has updated",
            Self::Transfer => "A transfer has brought the key to",
            Self::Removal => "A copy is gone from",
            Self::HintStored => "A hint is now on",
            Self::HintGone => "A hint is gone from",
        };
        Some(words.to_owned())
    }
}
