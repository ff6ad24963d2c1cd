//! Chooses the cluster member whose heartbeats or membership change the Gossip view follows.

use super::{Beat, Story, Subject};
use crate::facts::actions;
use crate::facts::news::{self, News};
use crate::facts::swap::Swap;
use ringside_core::{NodeId, Note};
use ringside_sim::{Act, MessageRecord, Recording, Trace};

/// How many of the latest messages are searched for those in flight.
const IN_FLIGHT: usize = 64;

/// The node that the Gossip view follows. `news` is its request to join or leave, if the view follows that instead of its
/// heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Member {
    pub(crate) node: NodeId,
    pub(crate) news: Option<News>,
}

impl Member {
    /// The member that the latest of these beats is about, among those that are about one. If `only` is set, beats about other
    /// nodes are skipped.
    pub(crate) fn latest<'a>(
        trace: &Trace,
        beats: impl DoubleEndedIterator<Item = &'a Beat>,
        only: Option<NodeId>,
    ) -> Option<Self> {
        let mut members = beats.rev().filter_map(|beat| Self::of(trace, beat));
        members.find(|member| only.is_none_or(|only| only == member.node))
    }

    /// The member to follow before any beat is about one: the node whose join opens a scenario of nothing but gossip, or else the
    /// first node that will crash or pause.
    pub(crate) fn first(recording: &Recording) -> Option<Self> {
        if let Some(Act::Join(node)) = news::only_gossip(recording) {
            return Some(Self { node: *node, news: Some(News::Join(u64::MAX)) });
        }
        let stops = actions(recording).find(|act| matches!(act, Act::Crash(_) | Act::Pause(_)))?;
        Some(Self { node: news::member_of(stops)?, news: None })
    }

    fn of(trace: &Trace, beat: &Beat) -> Option<Self> {
        let event = trace.event(beat.position)?;
        let noted = |wanted: fn(&Note) -> bool| event.notes.iter().any(wanted);
        let act = event.act();
        if let Subject::Suspicion(node) = beat.subject {
            return (!beat.awaits_suspicion(trace)).then_some(Self { node, news: None });
        }
        let act = act.filter(|_| !noted(|note| matches!(note, Note::Refused { .. })))?;
        let joins = matches!(act, Act::Join(_)).then_some(News::Join(beat.position));
        let leaves = matches!(act, Act::Leave(_)).then_some(News::Leave(beat.position));
        Some(Self { node: news::member_of(act)?, news: joins.or(leaves) })
    }
}

impl Story {
    /// The gossip messages in flight between two positions that bring a node news of the member that the story is about. While
    /// the Gossip view shows its opening exchange between two nodes, they are the messages of that exchange.
    ///
    /// `None` if the scenario shows more than gossip, or once the member's request to join or leave has spread.
    #[must_use]
    pub fn gossip_between<'a>(
        &self,
        recording: &'a Recording,
        from: u64,
        to: u64,
    ) -> Option<Vec<&'a MessageRecord>> {
        news::only_gossip(recording)?;
        let trace = recording.trace();
        let member =
            Member::latest(trace, self.around(from).0.iter(), None).or_else(|| Member::first(recording))?;
        let is_ahead = |message: &&MessageRecord| message.fate.is_some_and(|fate| fate.position > from);
        let Some(news) = member.news else {
            let sent = news::sent_by(trace, to);
            let recent =
                sent.range(news::sent_by(trace, from).len().saturating_sub(IN_FLIGHT).min(sent.len())..);
            let swap = Swap::opening(recording);
            let is_shown = |message: &&MessageRecord| match &swap {
                Some(swap) if message.sent_at < swap.until => swap.has(message),
                Some(_) | None => news::raises(trace, message, member.node),
            };
            return Some(recent.iter().filter(is_ahead).filter(is_shown).collect());
        };
        let mut to_come =
            news.told(trace, member.node, recording.len()).into_iter().filter(is_ahead).peekable();
        to_come.peek()?;
        Some(to_come.filter(|message| message.sent_at <= to).collect())
    }
}
