//! What the tally says after a node's signs: its reply to a get, and the clock or timestamp by which that reply is compared.

use super::siblings::Listed;
use crate::View;
use crate::facts::tally::{ReadReply, Tally};
use crate::facts::writes::{made, newest};
use crate::narration::{label, text, wording};
use crate::story::detail::{Detail, Hidden};
use crate::views::common::chips::{Chips, in_sentence};
use ringside_core::{Actor, NodeId, Siblings};
use ringside_sim::Op;

/// The end of a node's row in the tally.
#[derive(Clone, Default)]
pub(crate) enum Said {
    #[default]
    Blank,
    /// The words for a replica that was not asked. They take the place of its sign.
    Unasked(String),
    /// A few words for an empty reply that is not stale, such as `no copy`.
    Remark(String),
    /// A reply, with its clock or timestamp if it has to be compared with another reply.
    Value(Chips, Option<String>),
    /// What the node stores, with the owners of a hint, or else the state of a node that is not up.
    Stored(Chips, Option<String>),
}

impl Said {
    /// What each of `nodes` has said in a request.
    pub(super) fn all(
        view: &View<'_>,
        op: &Op,
        tally: &Tally,
        nodes: &[NodeId],
        hidden: Hidden,
        listed: Option<&Listed<'_>>,
    ) -> Vec<Self> {
        let newest = if tally.replies.is_empty() { Siblings::new() } else { newest(view.snapshot, &op.key) };
        let said = |node: &NodeId| match tally.reply(*node) {
            None if tally.is_unasked(*node) => Self::Unasked(view.word("not asked")),
            None => Self::Blank,
            Some(reply) if reply.is_late && hidden.has(Detail::Late) => Self::Blank,
            Some(reply) if reply.is_without_copy() => Self::Remark(view.word("no copy")),
            // Where no node has a version, an empty reply is not stale.
            Some(reply) if reply.versions.versions().is_empty() && newest.versions().is_empty() => {
                Self::Remark(view.word("nothing"))
            }
            Some(reply) => {
                let chips = Chips { is_pale: reply.is_late, ..Chips::of(view, &reply.versions, &newest) };
                let is_listed = listed.is_some_and(|it| it.covers(view, &reply.versions));
                Self::Value(chips, decider(view, tally, reply, hidden).filter(|_| !is_listed))
            }
        };
        nodes.iter().map(said).collect()
    }

    pub(crate) const fn chips(&self) -> Option<&Chips> {
        match self {
            Self::Value(chips, _) | Self::Stored(chips, _) => Some(chips),
            Self::Blank | Self::Unasked(_) | Self::Remark(_) => None,
        }
    }

    /// The words for a text alternative, such as `milk [A:1]`; `None` for a blank.
    pub(super) fn describe(&self, view: &View<'_>) -> Option<String> {
        match self {
            Self::Blank | Self::Stored(..) => None,
            Self::Unasked(words) | Self::Remark(words) => Some(words.clone()),
            Self::Value(chips, decider) => {
                let values =
                    text::list(chips.versions.iter().map(|it| in_sentence(view, &it.words)).collect());
                Some(decider.iter().fold(values, |values, decider| format!("{values} {decider}")))
            }
        }
    }
}

/// The clock of a reply or, under last-write-wins, its timestamp. `None` unless the coordinator has to compare the reply, and
/// during a quiz question.
fn decider(view: &View<'_>, tally: &Tally, reply: &ReadReply, hidden: Hidden) -> Option<String> {
    if view.selection.quiz || !tally.is_compared(reply, !hidden.has(Detail::Late)) {
        return None;
    }
    let write = made(view.trace(), &reply.versions).next()?;
    match text::timestamp(view.recording, write) {
        Some(timestamp) => (!hidden.has(Detail::Timestamps)).then(|| format!("@ {timestamp}")),
        None => (!hidden.has(Detail::Vectors)).then(|| wording::vector(view, reply.versions.clock())),
    }
}

/// The note that explains a primed name in one of the clocks that are shown, such as `B′`; `None` if there is none.
pub(super) fn restart_note(
    view: &View<'_>,
    tally: &Tally,
    nodes: &[NodeId],
    said: &[Said],
) -> Option<String> {
    let shown = nodes.iter().zip(said).filter_map(|(node, said)| match said {
        Said::Value(_, Some(decider)) => Some((tally.reply(*node)?, decider)),
        Said::Value(_, None) | Said::Stored(..) | Said::Unasked(_) | Said::Remark(_) | Said::Blank => None,
    });
    let mut actors = shown.flat_map(|(reply, decider)| {
        let is_named = move |actor: &Actor| decider.contains(&text::actor_label(view, *actor));
        reply.versions.clock().iter().map(|dot| dot.actor).filter(|actor| actor.boot > 0).filter(is_named)
    });
    actors.next().map(|actor| label::restarted(view, actor)).filter(|note| !note.is_empty())
}
