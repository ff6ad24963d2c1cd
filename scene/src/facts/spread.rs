//! How the news of a join spreads, round by round. A round is one gossip interval, counted from the request to join.

use super::news::{arrival, sent_by};
use crate::View;
use ringside_core::{Exchange, Message, NodeId, Time};
use ringside_sim::trace::MessageRecord;

/// The most messages that are searched for those that informed a node. By then, even the largest cluster knows.
const SEARCHED: usize = 50_000;

#[derive(Clone, Debug)]
pub(crate) struct Spread {
    /// For each node that knows, the round in which it received the news; ascending, from 1.
    rounds: Vec<u64>,
    /// The number of rounds that are over.
    pub(crate) elapsed: u64,
}

impl Spread {
    /// The spread among the nodes that are `informed` by now, of the request that `joiner` has made at the position `asked`.
    /// `None` before that position, and without gossip.
    pub(crate) fn of(view: &View<'_>, joiner: NodeId, asked: u64, informed: &[NodeId]) -> Option<Self> {
        let trace = view.trace();
        let interval = view.snapshot.config.gossip.filter(|_| asked <= view.position)?.as_micros();
        let earlier = sent_by(trace, asked.saturating_sub(1)).len();
        let messages = sent_by(trace, view.position).iter().skip(earlier).take(SEARCHED);
        let mut received = vec![view.now; view.setup().names.len()];
        for message in messages.filter(|message| introduces(message, joiner)) {
            if let Some(position) = arrival(message, view.position) {
                let first = &mut received[message.envelope.to.index()];
                *first = trace.time_of(position).min(*first);
            }
        }
        let began = trace.time_of(asked);
        let since = |at: Time| at.max(began).since(began).as_micros();
        let round = |node: &NodeId| since(received[node.index()]).div_ceil(interval).max(1);
        let mut rounds: Vec<u64> = informed.iter().map(round).collect();
        ringside_core::order::sort(&mut rounds);
        Some(Self { rounds, elapsed: since(view.now) / interval })
    }

    /// How many nodes knew after this many rounds.
    pub(crate) fn after(&self, rounds: u64) -> usize {
        self.rounds.partition_point(|round| *round <= rounds)
    }

    /// The round in which the last of `nodes` nodes received the news; `None` while one of them lacks it.
    pub(crate) fn complete(&self, nodes: usize) -> Option<u64> {
        self.rounds.last().copied().filter(|_| self.rounds.len() == nodes)
    }
}

/// Whether a gossip message has the joiner's entry, which is sent only to a node that lacks it.
fn introduces(message: &MessageRecord, joiner: NodeId) -> bool {
    matches!(
        &message.envelope.message,
        Message::Gossip(Exchange::Answer { facts, .. } | Exchange::Update { facts, .. })
            if facts.iter().any(|fact| fact.node == joiner && fact.member.is_some())
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::news::News;
    use crate::testing::{Run, ms};
    use ringside_sim::{Recording, ScenarioFile};

    #[test]
    fn the_count_of_each_round_is_that_of_the_snapshot_at_its_end() {
        for (seed, nodes) in (0..12).zip([3, 5, 13, 24, 40, 50].into_iter().cycle()) {
            let text = format!(
                "ringside = 2
                seed = {seed}
                cluster = {{ nodes = {nodes}, anti_entropy = 'off', gossip_fanout = {} }}
                network.loss = '{}%'
                step = [{{ at = '{}ms', join = 'new' }}, {{ at = '12s', note = true }}]",
                1 + seed % 2,
                seed / 6 * 20,
                seed * 130
            );
            let mut recording = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
            recording.run_story(100_000);
            let (joiner, asked) = (NodeId(nodes), recording.trace().act_positions()[0]);
            let run = Run { recording, selection: crate::Selection::default() };
            let informed = |round: u64| {
                let snapshot =
                    run.recording.snapshot(run.recording.position_at(ms(seed * 130 + round * 1_000)));
                let others = snapshot.nodes.iter().filter(|node| node.id != joiner);
                others
                    .filter(|node| News::Join(asked).is_known(joiner, node))
                    .map(|node| node.id)
                    .collect::<Vec<_>>()
            };
            let spread =
                run.at(run.recording.len(), |view| Spread::of(view, joiner, asked, &informed(10))).unwrap();
            for round in 1..=10 {
                assert_eq!(spread.after(round), informed(round).len(), "{text}\nround {round}");
            }
        }
    }
}
