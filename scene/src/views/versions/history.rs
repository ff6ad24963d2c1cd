//! The versions of a key as a graph: which write had seen which, which nodes hold each version, and which versions are lost.
//!
//! An arrow leads from a version down to each write whose writer had seen it. A version that nothing has superseded is a
//! tip; several tips are siblings. The graph uses the simulator's causal history, so it is right even where the nodes' clocks
//! are not (last-write-wins, truncated clocks).

pub(super) mod card;
pub(super) mod graph;
pub(super) mod tree;

use crate::View;
use crate::facts::client::Client;
use crate::facts::versions::{MOST_VERSIONS, Versions, writes};
use crate::facts::writes as fates;
use crate::facts::writes::{Defeat, Fate, Write};
use crate::narration::{label, text};
use ringside_core::{NodeId, Span};

impl Versions {
    /// A sentence for each version: its value, its dot, its parents, its fate and the nodes that hold it.
    pub fn sentences<'a>(&'a self, view: &'a View<'_>) -> impl Iterator<Item = String> + 'a {
        self.shown.iter().zip(self.writes(view)).map(|(version, write)| {
            let stamp = text::timestamp(view.recording, write.op).map(|stamp| format!(", timestamp {stamp}"));
            let parents: Vec<String> =
                version.parents.iter().map(|parent| text::dot(view, self.shown[*parent].dot)).collect();
            let after =
                if parents.is_empty() { String::new() } else { format!(", after {}", text::list(parents)) };
            format!(
                "{} ({}{}), by {}{after}: {}; {}.",
                version
                    .value
                    .as_ref()
                    .map_or_else(|| "deleted".to_owned(), |value| text::value(view.trace(), value)),
                text::dot(view, version.dot),
                stamp.unwrap_or_default(),
                version.op,
                write.fate_in_words(),
                write.where_it_is(view, text::nodes),
            )
        })
    }

    /// The write of each version that is shown.
    pub(super) fn writes<'a>(&self, view: &View<'a>) -> Vec<Write<'a>> {
        let Some(last) = self.shown.last().and_then(|last| writes(view).rfind(|op| last.is_of(op))) else {
            return Vec::new();
        };
        let (all, _) = fates::of_key(view, &last.key, MOST_VERSIONS);
        self.shown
            .iter()
            .filter_map(|version| all.iter().find(|write| version.is_of(write.op)).cloned())
            .collect()
    }
}

/// A number of nodes, such as `3 nodes`, for a caption that has no space for their names.
fn node_count(view: &View<'_>, nodes: &[NodeId]) -> String {
    view.count(nodes.len(), label::NODES)
}

impl Write<'_> {
    /// The write's client and the node that stamped it, or else its coordinator, such as `Alice, via A`.
    fn writer(&self, view: &View<'_>) -> String {
        let node = self.origin(view);
        match self.client(view) {
            Some(client) => view.say("{client}, via {node}", &[client, node]),
            None => view.say("via {node}", &[node]),
        }
    }

    fn origin<'s>(&self, view: &View<'s>) -> &'s str {
        let stamped = self.op.stamp.as_ref().map(|stamp| stamp.node);
        stamped.or(self.op.dot.map(|(dot, _)| dot.actor.node)).map_or("", |node| view.name(node))
    }

    /// The write's client, if the story has given it a name.
    fn client<'s>(&'s self, view: &View<'s>) -> Option<&'s str> {
        let name = view.client(&self.op.client);
        (Client::of(name) == Client::Named && !self.op.is_preloaded()).then_some(name)
    }

    /// The offset of the wall clock that stamped this write, such as `clock +5 min`; `None` if the clock was right to
    /// within 1 ms.
    fn clock_offset_label(&self, view: &View<'_>) -> Option<String> {
        /// The smallest offset that is shown, in µs.
        const LEAST: u64 = 1_000;
        let offset = self.op.stamp.as_ref()?.skew;
        let amount = Some(offset.unsigned_abs()).filter(|amount| *amount >= LEAST)?;
        let sign = if offset > 0 { '+' } else { '−' };
        Some(view.say("clock {offset}", &[&format!("{sign}{}", text::rounded(Span::from_micros(amount)))]))
    }

    fn fate_in_words(&self) -> String {
        let words = match self.fate {
            Fate::Current => "current",
            Fate::Won(Defeat::Tie) => "current, won a tie of timestamps",
            Fate::Won(_) => "current, won by its timestamp",
            Fate::FalseSibling => "superseded, but still a sibling, as the replicas cannot tell",
            Fate::Resurrected => "current, although it was deleted",
            Fate::Superseded => "superseded",
            Fate::Overwritten => "superseded, overwritten unseen",
            Fate::Discarded(defeat) => {
                return format!("{}discarded, {}", if self.is_lost { "lost, " } else { "" }, defeat.words());
            }
            Fate::Collected => "collected",
            Fate::Gone if self.is_lost => return "lost".to_owned(),
            Fate::Gone => "gone",
        };
        if self.is_lost { format!("{words}, after it had been lost") } else { words.to_owned() }
    }

    fn where_it_is(&self, view: &View<'_>, names: fn(&View<'_>, &[NodeId]) -> String) -> String {
        match (&*self.held_by, &*self.hinted_by) {
            ([], []) => view.word("no node has it"),
            (held, hinted) => {
                let places = [("at {nodes}", held), ("a hint at {nodes}", hinted)].into_iter();
                let places = places.filter(|(_, nodes)| !nodes.is_empty());
                label::joined(places.map(|(label, nodes)| view.say(label, &[&names(view, nodes)])), ", ")
            }
        }
    }

    /// The caption for this write's version in the history: its fate, and the nodes that hold it, formatted by `names`. `None`
    /// for a superseded version that no node holds.
    pub(super) fn caption(
        &self,
        view: &View<'_>,
        names: fn(&View<'_>, &[NodeId]) -> String,
    ) -> Option<String> {
        let place = self.where_it_is(view, names);
        let is_held = self.held_by.len() + self.hinted_by.len() > 0;
        Some(match self.fate {
            Fate::Current => place,
            Fate::Won(_) => view.say("won, {place}", &[&place]),
            Fate::Resurrected => view.say("back, {place}", &[&place]),
            Fate::Discarded(_) if is_held => view.say("loses, still {place}", &[&place]),
            Fate::Discarded(defeat) => view.say("discarded: {reason}", &[&view.word(defeat.words())]),
            Fate::Collected => view.word("collected"),
            // A false sibling may have returned to replicas that had dropped it, so it is not "still" there.
            Fate::FalseSibling if is_held => place,
            Fate::Superseded | Fate::Overwritten | Fate::Gone if is_held => {
                view.say("still {place}", &[&place])
            }
            Fate::Gone if self.is_lost => view.word("lost update"),
            Fate::Gone => place,
            Fate::Overwritten => view.word("overwritten unseen"),
            Fate::FalseSibling | Fate::Superseded => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Size;
    use crate::draw::canvas::Canvas;
    use crate::draw::mark::{Mark, Shape};
    use crate::facts::versions::Standing;
    use crate::story::detail::Hidden;
    use crate::testing::{Run, get, key, put, setup, walk};
    use card::Card;
    use graph::{Graph, USUAL_SPACING};
    use ringside_core::config::Versions as Rules;
    use ringside_core::{Config, Key};
    use ringside_sim::{Act, Setup};

    fn by_another(id: &str, via: NodeId, value: &str) -> Act {
        let Act::Operation(mut operation) = put(id, via, value) else {
            unreachable!("a put is an operation")
        };
        operation.client = "bob".into();
        Act::Operation(operation)
    }

    /// The compact graph of these versions.
    fn graph(view: &View<'_>, versions: &Versions) -> Vec<Mark> {
        const WIDTH: f64 = 320.0;
        let cards = Card::all(view, versions, &versions.writes(view), WIDTH, Hidden::NONE);
        let graph = Graph::new(&versions.shown, &cards, WIDTH);
        let size = Size::new(WIDTH, graph.height(USUAL_SPACING));
        Canvas::layer_of(size, |canvas| graph.draw(USUAL_SPACING, canvas)).marks
    }

    #[test]
    fn siblings_are_open_ends_that_a_merge_joins() {
        let walk = walk();
        let acts = vec![
            (1, put("w1", walk[0], "milk")),
            (100, by_another("w2", walk[0], "eggs")),
            (200, get("r1", walk[0])),
            (300, by_another("w3", walk[0], "both")),
        ];
        let run = Run::of(setup(), acts);
        let at = |op: &str| run.recording.trace().op_named(op).unwrap().start_at;
        run.at(at("r1"), |view| {
            let versions = Versions::of(view, &key());
            let standing: Vec<_> = versions.shown.iter().map(|version| version.standing).collect();
            assert_eq!(standing, [Standing::Tip, Standing::Tip]);
        });
        run.at(run.end(), |view| {
            let versions = Versions::of(view, &key());
            assert_eq!(versions.shown[2].parents, [0, 1], "the get showed both, and the put carries that");
            assert_eq!((versions.shown[2].generation, versions.shown[2].standing), (1, Standing::Tip));
            assert_eq!(versions.writes(view)[2].held_by.len(), 3);
            assert_eq!(versions.shown[0].standing, Standing::Overtaken);
            let marks = graph(view, &versions);
            // A line of two points underlines a counter.
            let is_arrow = |mark: &&Mark| matches!(&mark.shape, Shape::Path { points, closed: false } if points.len() > 2);
            assert_eq!(marks.iter().filter(is_arrow).count(), 2);
            let sentences: Vec<_> = versions.sentences(view).collect();
            assert!(sentences[2].contains("both") && sentences[2].contains("after"), "{sentences:?}");
        });
    }

    #[test]
    fn what_the_last_write_wins_over_is_lost() {
        let walk = walk();
        let config = Config { versions: Rules::LastWriteWins, ..Config::bare() };
        let acts = vec![
            (1, Act::Skew { node: walk[0], by: 10_000_000 }),
            (2, put("w1", walk[0], "ahead")),
            (100, by_another("w2", walk[1], "late")),
        ];
        let run = Run::of(Setup { config, ..setup() }, acts);
        run.at(run.end(), |view| {
            let versions = Versions::of(view, &key());
            let standing: Vec<_> = versions.shown.iter().map(|version| version.standing).collect();
            assert_eq!(standing, [Standing::Tip, Standing::Lost]);
            assert!(!versions.err());
            let marks = graph(view, &versions);
            let says = |mark: &Mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "discarded: older timestamp");
            assert!(marks.iter().any(says));
        });
    }

    #[test]
    fn what_a_cut_clock_forgot_is_a_sibling_again() {
        let file = ringside_sim::scenario::builtin("truncated-clock-zombie").expect("it is built in");
        let scenario = ringside_sim::Scenario::parse(file).expect("it is valid");
        let mut recording = ringside_sim::Recording::new(scenario);
        recording.run_to_end();
        let run = Run { recording, selection: crate::Selection::default() };
        run.at(run.end(), |view| {
            let versions = Versions::of(view, &Key::new("cart"));
            let milk = versions.shown[0].dot;
            let forgotten: Vec<_> = versions.shown.iter().map(|version| version.forgotten.clone()).collect();
            assert_eq!(forgotten[2], [(milk.actor.node, milk.counter)], "the tea's writer had seen the milk");
            assert!(versions.shown[0].is_back && !versions.shown[2].is_back);
            let said = versions.sentences(view).next().unwrap();
            assert!(said.contains("still a sibling"), "{said}");
        });
    }

    #[test]
    fn only_the_last_writes_are_drawn_and_the_others_counted() {
        let walk = walk();
        let acts = (0..30).map(|at| (1 + at * 50, put(&format!("w{at}"), walk[0], "v"))).collect();
        let run = Run::of(setup(), acts);
        run.at(run.end(), |view| {
            let versions = Versions::of(view, &key());
            assert_eq!((versions.shown.len(), versions.earlier), (MOST_VERSIONS, 6));
            assert_eq!(versions.shown.last().map(|version| version.generation), Some(MOST_VERSIONS - 1));
        });
    }
}
