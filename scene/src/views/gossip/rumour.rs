//! Tracks how gossip spreads one heartbeat of a member: which nodes have received it, and when.

use crate::View;
use crate::facts::news::{counter_in, is_digest, sent_by};
use crate::narration::text;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Pulse, Time};
use ringside_sim::MessageId;
use ringside_sim::Slice;
use ringside_sim::trace::MessageRecord;

/// A heartbeat of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rumour {
    /// The node whose heartbeat this is.
    pub of: NodeId,
    /// The heartbeat's counter, with the boot of the node in which it was counted.
    pub(crate) pulse: Pulse,
    /// The first message that carried the heartbeat.
    first: MessageId,
}

/// How many messages, from the first that carried a heartbeat, are searched for its spread. Even in the largest clusters,
/// every node has received the heartbeat by then.
const SEARCHED_MESSAGES: usize = 50_000;

/// A node that has received the heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Heard {
    /// The node.
    pub(crate) node: NodeId,
    /// When the node first received this heartbeat or a newer one.
    pub(crate) at: Time,
    /// The position of the event that delivered the heartbeat.
    position: u64,
}

impl Rumour {
    /// The latest heartbeat that a member has sent to another node; `None` if it has sent none.
    #[must_use]
    pub fn newest(view: &View<'_>, of: NodeId) -> Option<Self> {
        let mut heartbeats = sent(view).iter().enumerate().rev().filter_map(|(number, message)| {
            let own = (message.envelope.from == of).then(|| counter_in(message, of));
            Some((own??, MessageId(u32::try_from(number).ok()?)))
        });
        let (pulse, last) = heartbeats.next()?;
        let same = heartbeats.take_while(|(earlier, _)| *earlier == pulse);
        Some(Self { of, pulse, first: same.last().map_or(last, |(_, first)| first) })
    }

    /// The nodes that have received the heartbeat by the view's position, the earliest first, without the node that sent it
    /// out.
    #[must_use]
    pub(crate) fn heard(&self, view: &View<'_>) -> Vec<Heard> {
        let mut heard: Vec<Heard> = Vec::new();
        let first = usize::try_from(self.first.0).unwrap_or(usize::MAX);
        let later = sent(view).iter().skip(first).take(SEARCHED_MESSAGES);
        for message in later.filter(|message| message.envelope.to != self.of) {
            let Some(fate) = message.fate.filter(|fate| fate.lost.is_none()) else { continue };
            let node = message.envelope.to;
            let position = fate.position;
            let news = |pulse| pulse >= self.pulse;
            if position > view.position
                || is_digest(message)
                || !counter_in(message, self.of).is_some_and(news)
            {
                continue;
            }
            let first = Heard { node, at: view.trace().time_of(position), position };
            match heard.iter_mut().find(|heard| heard.node == node) {
                Some(known) if known.position <= position => {}
                Some(known) => *known = first,
                None => heard.push(first),
            }
        }
        by_number(&mut heard, |heard| heard.position);
        heard
    }

    /// A label for each node that has received the heartbeat, such as `received after 2 s`.
    #[must_use]
    pub(crate) fn beside(&self, view: &View<'_>) -> Vec<(NodeId, String)> {
        let Some(began) = self.began(view) else { return Vec::new() };
        let words = |one: Heard| (one.node, format!("received after {}", text::rounded(one.at.since(began))));
        self.heard(view).into_iter().map(words).collect()
    }

    /// When the heartbeat was first sent; `None` if it has not been sent by the view's position, or belongs to another run.
    fn began(&self, view: &View<'_>) -> Option<Time> {
        let message = sent(view).get(usize::try_from(self.first.0).ok()?)?;
        let first = message.envelope.from == self.of && counter_in(message, self.of) == Some(self.pulse);
        first.then(|| view.trace().time_of(message.sent_at))
    }

    /// The spread of the heartbeat so far, in sentences.
    #[must_use]
    pub fn told(&self, view: &View<'_>) -> Vec<String> {
        let name = view.name(self.of);
        let heard = self.heard(view);
        let number = self.pulse.heartbeat;
        let Some(began) = self.began(view) else {
            return vec![format!("{name} has not gossiped its heartbeat {number} yet in this run.")];
        };
        let mut sentences = vec![format!("Heartbeat {number} of {name}, sent at {began}.")];
        let after = |heard: &Heard| format!("{} after {}", view.name(heard.node), heard.at.since(began));
        if !heard.is_empty() {
            sentences.push(format!("Received by {}.", text::list(heard.iter().map(after).collect())));
        }
        let has = |node: &NodeId| heard.iter().any(|heard| heard.node == *node);
        let without = |node: &NodeId| *node != self.of && view.is_up(*node) && !has(node);
        let lacking: Vec<NodeId> = view.setup().nodes().filter(without).collect();
        sentences.push(match lacking.len() {
            0 => "All live nodes have received it.".to_owned(),
            1 => format!("{} has not received it yet.", text::nodes(view, &lacking)),
            _ => format!("{} have not received it yet.", text::nodes(view, &lacking)),
        });
        sentences
    }
}

/// The messages sent up to the view's position.
fn sent<'a>(view: &View<'a>) -> Slice<'a, MessageRecord> {
    sent_by(view.trace(), view.position)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, ms, setup};
    use ringside_core::{Config, Note, Span};
    use ringside_sim::{Act, Setup};

    /// Five nodes that gossip every 100 ms.
    fn gossiping(acts: Vec<(u64, Act)>) -> Run {
        let config = Config { gossip: Some(Span::from_millis(100)), ..setup().config };
        Run::of(Setup { config, ..setup() }, acts)
    }

    #[test]
    fn a_heartbeat_reaches_every_node_in_turn_and_never_before_it_was_sent() {
        let run = gossiping(vec![(3_000, Act::Note)]);
        let of = NodeId(2);
        let begun = run.recording.position_at(ms(1_000));
        let rumour = run.at(begun, |view| Rumour::newest(view, of)).expect("it has gossiped");
        let wording = |at: u64| run.at(run.recording.position_at(ms(at)), |view| rumour.told(view));
        assert!(wording(0)[0].starts_with("C has not gossiped"), "{:?}", wording(0));
        let mut before = 0;
        for at in (0..3_000).step_by(20) {
            let heard = run.at(run.recording.position_at(ms(at)), |view| rumour.heard(view));
            assert!(heard.len() >= before && heard.iter().all(|heard| heard.node != of));
            before = heard.len();
        }
        assert_eq!(before, 4, "all others have heard");
        let end = wording(2_900);
        assert!(end[0].starts_with(&format!("Heartbeat {} of C, sent at ", rumour.pulse.heartbeat)));
        assert_eq!(end[2], "All live nodes have received it.");
        run.at(run.recording.position_at(ms(2_900)), |view| {
            let (heard, beside) = (rumour.heard(view), rumour.beside(view));
            assert!(beside.iter().map(|(node, _)| node).eq(heard.iter().map(|one| &one.node)));
            assert!(beside.iter().all(|(_, words)| words.starts_with("received after ")), "{beside:?}");
            // The nodes' own notes agree: each receiver learnt of C in that event.
            for one in &heard {
                let event = &view.trace().events()[usize::try_from(one.position).unwrap() - 1];
                let of_c =
                    |note: &Note| matches!(note, Note::Learned { advanced, .. } if advanced.contains(&of));
                assert!(event.notes.iter().any(of_c), "{event:?}");
            }
        });
    }

    #[test]
    fn of_who_is_down_the_last_sign_stays_and_who_gossips_with_nobody_has_none() {
        let run = gossiping(vec![(1_000, Act::Crash(NodeId(2))), (3_000, Act::Note)]);
        let newest =
            |at: u64| run.at(run.recording.position_at(ms(at)), |view| Rumour::newest(view, NodeId(2)));
        assert_eq!(newest(1_100), newest(2_900));
        assert!(newest(500) != newest(1_100));
        let silent = Run::of(setup(), vec![(1_000, Act::Note)]);
        assert_eq!(silent.at(silent.recording.len(), |view| Rumour::newest(view, NodeId(2))), None);
    }
}
