//! Phrases for two causes that a picture of messages does not show: what a node believed, and why versions are siblings.

use crate::View;
use crate::facts::belief::Beliefs;
use crate::facts::client::Client;
use crate::facts::siblings::{Reason, Resolution, SiblingCause};
use crate::facts::writes::newest;
use crate::narration::{label, text};
use ringside_core::NodeId;
use ringside_sim::Op;
use ringside_sim::trace::OpKind;

/// The most nodes that a belief names in a picture. More are only counted.
const MOST_NAMED: usize = 3;

impl Beliefs {
    /// The beliefs as labels, one for each kind: `no response from C last time`.
    pub(crate) fn labels(&self, view: &View<'_>) -> Vec<String> {
        let suspects = match self.suspected.len() {
            1 => "suspects {node}: its heartbeat stopped",
            _ => "suspects {nodes}: their heartbeats stopped",
        };
        let suspects =
            if view.has_word_like(suspects, "suspects {node}") { suspects } else { "suspects {node}" };
        self.worded(view, "no response from {nodes} last time", suspects)
    }

    /// Like [`labels`](Self::labels), in the fewest words: `avoids C`, `suspects B`.
    pub(crate) fn short_labels(&self, view: &View<'_>) -> Vec<String> {
        let is_replaced = !view.has_word_like("avoids {nodes}", "no response from {nodes} last time");
        let avoids = if is_replaced {
            "no response from {nodes} last time"
        } else if self.is_avoidance_over && view.has_word_like("avoided {nodes}", "avoids {nodes}") {
            "avoided {nodes}"
        } else {
            "avoids {nodes}"
        };
        self.worded(view, avoids, "suspects {node}")
    }

    fn worded(&self, view: &View<'_>, avoids: &'static str, suspects: &'static str) -> Vec<String> {
        let is_past = self.is_suspicion_over && view.has_word_like("suspected {nodes} at the time", suspects);
        let suspects = if is_past { "suspected {nodes} at the time" } else { suspects };
        let say = |(words, nodes): (&'static str, &[NodeId])| {
            let named = match nodes.len() {
                0 => return None,
                1..=MOST_NAMED => label::nodes(view, nodes),
                many => view.count(many, label::NODES),
            };
            Some(view.say(words, &[&named])).filter(|words| !words.is_empty())
        };
        [(avoids, &self.avoided[..]), (suspects, &self.suspected[..])].into_iter().filter_map(say).collect()
    }

    /// What the holder does, as the words after its name: `skips C, which did not respond last time`.
    pub(crate) fn skips(&self, view: &View<'_>) -> String {
        format!("skips {}", self.skipped_nodes(view, &format!("it {}", self.suspects())))
    }

    /// The verb for the suspicion, in the tense that is true now.
    const fn suspects(&self) -> &'static str {
        if self.is_suspicion_over { "suspected" } else { "suspects" }
    }

    /// What the holder did, as a sentence: `Node A skipped C, which it suspected.`
    pub(crate) fn in_retrospect(&self, view: &View<'_>) -> String {
        format!("Node {} skipped {}.", view.name(self.holder), self.skipped_nodes(view, "it suspected"))
    }

    fn skipped_nodes(&self, view: &View<'_>, suspicion: &str) -> String {
        let kinds = [(&self.avoided, "did not respond last time"), (&self.suspected, suspicion)];
        let clauses = kinds.into_iter().filter(|(nodes, _)| !nodes.is_empty());
        label::joined(
            clauses.map(|(nodes, why)| format!("{}, which {why}", text::few(view, nodes))),
            ", and ",
        )
    }

    /// The beliefs as a sentence: `Node A skips C, which it suspects.` or, for a refusal, `Node A suspects B and C.`
    pub(crate) fn sentence(&self, view: &View<'_>) -> String {
        let holder = view.name(self.holder);
        if !self.has_refused {
            return format!("Node {holder} {}.", self.skips(view));
        }
        let named = |nodes: &[NodeId]| (!nodes.is_empty()).then(|| text::few(view, nodes));
        let suspects = named(&self.suspected).map(|nodes| format!("{} {nodes}", self.suspects()));
        let avoids = named(&self.avoided).map(|nodes| format!("had no response from {nodes} last time"));
        format!("Node {holder} {}.", label::joined(suspects.into_iter().chain(avoids), ", and "))
    }
}

impl SiblingCause<'_> {
    /// The cause as a clause: `the client had not seen Bob’s rice`.
    pub(crate) fn clause(&self, view: &View<'_>) -> String {
        self.clause_about(view, &self.kept_write(view))
    }

    /// The same clause, with `kept` as the name of the earlier write.
    pub(crate) fn clause_about(&self, view: &View<'_>, kept: &str) -> String {
        self.clause_with(view, kept, "")
    }

    /// The cause as a sentence. If the caption is about another request than the later write, its `subject`, the sentence names
    /// that write too, lest the cause seem to lie in the subject.
    pub(crate) fn sentence(&self, view: &View<'_>, subject: Option<&Op>) -> String {
        let occasion = match &self.write.kind {
            _ if subject.is_none_or(|op| op.request == self.write.request) => String::new(),
            OpKind::Put(value) => format!(" when putting {}", text::value(view.trace(), value.as_str())),
            OpKind::Delete | OpKind::Get => " when deleting".to_owned(),
        };
        let cause = text::opening(view, &self.clause_with(view, &self.kept_write(view), &occasion));
        // Beside "6 siblings", "both" would seem to miscount them.
        let has_more = newest(view.snapshot, &self.write.key).versions().len() > 2;
        format!("{cause}, so {}.", if has_more { "that is kept too" } else { "both are kept" })
    }

    /// `occasion` is empty, or names the later write: ` when putting tea`.
    fn clause_with(&self, view: &View<'_>, kept: &str, occasion: &str) -> String {
        let client = text::client(view.client(&self.write.client));
        match self.reason {
            Reason::Unseen => format!("{client} had not seen {kept}{occasion}"),
            Reason::Unacknowledged => format!("{client} had no ack for {kept}{occasion}"),
            Reason::NoContext => format!("{client} sent no context to replace {kept}{occasion}"),
            Reason::OlderContext => format!("{client} sent a context without {kept}{occasion}"),
            Reason::Undetected { has_plain_vectors, has_clock_limit } => {
                let clocks = match (has_plain_vectors, has_clock_limit) {
                    (true, true) => "plain version vectors with a clock limit",
                    (true, false) => "plain version vectors",
                    (false, true) => "clocks with a limit",
                    (false, false) => "the replicas",
                };
                format!("{client} had seen {kept}{occasion}, but {clocks} cannot tell")
            }
        }
    }

    /// The earlier write, with its client if that is another: `Bob’s rice`, `milk`, `the delete`.
    fn kept_write(&self, view: &View<'_>) -> String {
        let kept = self.kept;
        let is_of_other = kept.client != self.write.client
            && !kept.is_preloaded()
            && Client::of(view.client(&kept.client)) != Client::OfWorkload;
        match &kept.kind {
            _ if !is_of_other => text::written(view.trace(), kept),
            OpKind::Put(_) => {
                format!("{}’s {}", text::client(view.client(&kept.client)), text::written(view.trace(), kept))
            }
            OpKind::Delete | OpKind::Get => format!("{}’s delete", text::client(view.client(&kept.client))),
        }
    }
}

impl Resolution<'_> {
    /// The sentence for the caption of `write`. A get that returns siblings is expected to lead to their resolution, but a reader
    /// has to be told that the answer to a write brings a context too.
    pub(crate) fn sentence(&self, view: &View<'_>, write: &Op) -> String {
        let Self { siblings, seen_in } = self;
        let superseded = format!("It supersedes the {siblings} siblings");
        let sentence = if seen_in.kind.is_write() && seen_in.client == write.client {
            let (client, kind) = (text::client(view.client(&write.client)), seen_in.kind.name());
            format!("{superseded}, which {client} saw in the ack of the last {kind}.")
        } else {
            format!("{superseded}.")
        };
        if write.kind == OpKind::Delete {
            return sentence;
        }
        format!(
            "{sentence} Their values are gone unless this put has them: merging is the application’s job."
        )
    }
}
