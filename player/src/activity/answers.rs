//! A reader's answers and selected nodes in a lesson.

use ringside_core::NodeId;

/// The answers and the selected nodes since the lesson began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answers {
    /// The last choice at each stop: the stop's index, and the choice, from 1.
    answers: Vec<(usize, u32)>,
    /// The stops whose answer was shown to the reader, and not chosen.
    shown: Vec<usize>,
    /// The nodes selected at each stop in the current attempt, at most as many as the stop asks for.
    picks: Vec<(usize, Vec<NodeId>)>,
}

/// A reader's answer. The first field is the index of its stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The stop, and the choice, from 1.
    Choice(usize, u32),
    /// The stop, and the right choice, which the reader has been shown.
    Shown(usize, u32),
    /// The stop, a selected node, and how many nodes the stop asks for.
    Pick(usize, NodeId, usize),
    /// The lesson starts again.
    Reset,
}

impl Answers {
    pub(crate) const NONE: Self = Self { answers: Vec::new(), shown: Vec::new(), picks: Vec::new() };

    /// Records an answer.
    pub fn take(&mut self, answer: Answer) {
        match answer {
            Answer::Choice(stop, choice) => {
                self.withdraw(stop);
                self.answers.push((stop, choice));
            }
            Answer::Shown(stop, choice) => {
                self.take(Answer::Choice(stop, choice));
                self.shown.push(stop);
            }
            Answer::Pick(stop, node, wanted) => {
                let mut nodes = self.picked(stop).to_vec();
                if nodes.last() == Some(&node) {
                    return;
                }
                // A selection with the expected number of nodes is a complete answer, right or wrong. The next node starts a new one.
                if nodes.len() >= wanted {
                    nodes.clear();
                }
                if !nodes.contains(&node) {
                    nodes.push(node);
                }
                self.select(stop, &nodes);
            }
            Answer::Reset => *self = Self::default(),
        }
    }

    /// Opens the question of a stop again.
    pub(crate) fn withdraw(&mut self, stop: usize) {
        self.answers.retain(|(known, _)| *known != stop);
        self.shown.retain(|known| *known != stop);
    }

    /// Replaces the nodes selected at a stop.
    pub(crate) fn select(&mut self, stop: usize, nodes: &[NodeId]) {
        self.picks.retain(|(known, _)| *known != stop);
        self.picks.push((stop, nodes.to_vec()));
    }

    /// All answers, from which [`Answers::take`] can restore them.
    pub fn all(&self) -> impl Iterator<Item = Answer> {
        let answers = self.answers.iter().map(|&(stop, choice)| {
            if self.is_shown(stop) { Answer::Shown(stop, choice) } else { Answer::Choice(stop, choice) }
        });
        let picks = self
            .picks
            .iter()
            .flat_map(|(stop, nodes)| nodes.iter().map(|node| Answer::Pick(*stop, *node, nodes.len())));
        answers.chain(picks)
    }

    /// The choice at a stop, from 1.
    pub fn answer(&self, stop: usize) -> Option<u32> {
        self.answers.iter().find(|(known, _)| *known == stop).map(|(_, choice)| *choice)
    }

    /// Whether the answer at a stop was shown to the reader, and not chosen.
    pub fn is_shown(&self, stop: usize) -> bool {
        self.shown.contains(&stop)
    }

    /// The nodes selected at a stop.
    pub(crate) fn picked(&self, stop: usize) -> &[NodeId] {
        self.picks.iter().find(|(known, _)| *known == stop).map_or(&[], |(_, nodes)| nodes)
    }

    /// Whether exactly these nodes are selected at a stop, in any order.
    pub(crate) fn has_picked(&self, stop: usize, wanted: &[NodeId]) -> bool {
        let picked = self.picked(stop);
        picked.len() == wanted.len() && wanted.iter().all(|node| picked.contains(node))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_node_among_the_picked_ones_makes_the_answer_wrong() {
        let wanted = [4, 2, 0].map(NodeId);
        let after = |picks: &[u32]| {
            let mut answers = Answers::default();
            picks.iter().for_each(|node| answers.take(Answer::Pick(2, NodeId(*node), wanted.len())));
            (answers.has_picked(2, &wanted), answers.picked(2).len())
        };
        assert_eq!(after(&[0, 4, 2]), (true, 3), "the order does not matter");
        assert_eq!(after(&[0, 4, 2, 2]), (true, 3), "a node that is selected already is no new answer");
        assert_eq!(after(&[1, 4, 2, 0]), (false, 1), "B was one of the first three");
        assert_eq!(after(&[1, 4, 2, 0, 2, 4]), (true, 3), "the second answer is right");
    }
}
