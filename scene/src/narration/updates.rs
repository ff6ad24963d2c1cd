//! Words for changes that the reader has not seen happen.

use crate::View;
use crate::facts::finished::{self, Finished};
use crate::facts::updates::{self, Update};
use crate::narration::text;
use ringside_core::{Key, NodeId};
use ringside_sim::Trace;

impl View<'_> {
    /// What has changed the nodes' copies of a key since an earlier position: `Read repair has updated B.` `None` if nothing has.
    #[must_use]
    pub fn updates_since(&self, position: u64, key: &Key) -> Option<String> {
        joined(&self.sentences(updates::since(self, &self.recording.snapshot(position), key))?)
    }

    /// What an action at the view's position has let happen first, since an earlier position: the end of a membership change or of a
    /// handoff, and the [updates](View::updates_since) of a key. `None` if there is nothing of the kind.
    #[must_use]
    pub fn skipped_since(&self, position: u64, key: Option<&Key>) -> Option<String> {
        let earlier = self.recording.snapshot(position);
        let finished = finished::since(self, &earlier);
        let mut updates = key.map(|key| updates::since(self, &earlier, key)).unwrap_or_default();
        let is_told = |(update, node): &(Update, NodeId)| {
            *update == Update::Handoff && finished.contains(&Finished::Handoff(*node))
                || *update == Update::HintGone && finished.iter().any(|it| matches!(it, Finished::Handoff(_)))
        };
        updates.retain(|update| !is_told(update));
        let mut sentences: Vec<String> = finished.iter().map(|it| it.sentence(self)).collect();
        sentences.extend(self.sentences(updates)?);
        joined(&sentences)
    }

    fn sentences(&self, mut all: Vec<(Update, NodeId)>) -> Option<Vec<String>> {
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

fn joined(sentences: &[String]) -> Option<String> {
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

impl Finished {
    fn sentence(self, view: &View<'_>) -> String {
        let name = |node| text::nodes(view, &[node]);
        match self {
            Self::Join(node) => format!("{} finished joining first.", name(node)),
            Self::Leave(node) => format!("{} finished leaving first.", name(node)),
            Self::Removal(node) => format!("The removal of {} finished first.", name(node)),
            Self::Handoff(node) => format!("The handoff to {} finished first.", name(node)),
        }
    }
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
