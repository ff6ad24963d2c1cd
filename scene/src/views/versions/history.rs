//! The versions of a key as a graph: which write had seen which, which nodes hold each version, and which versions are lost.
//!
//! A line leads from a version down to each version that directly superseded it. A version that nothing has superseded is a
//! tip; several tips are siblings. The graph uses the simulator's causal history, so it is right even where the nodes' clocks
//! are not (last-write-wins, truncated clocks).

pub(super) mod graph;
mod vector;

pub use crate::facts::versions::{MOST_VERSIONS, Standing, Version, Versions};
pub use graph::graph;

use crate::{View, text};
use ringside_core::NodeId;

impl Versions {
    /// Each version in a sentence.
    pub fn sentences<'a>(&'a self, view: &'a View<'_>) -> impl Iterator<Item = String> + 'a {
        self.shown.iter().map(|version| {
            let fate = match version.standing {
                Standing::Overtaken if version.is_back => {
                    "superseded, but still a sibling, as the replicas cannot tell"
                }
                Standing::Overtaken => "superseded",
                Standing::Tip => "current",
                Standing::Lost => "lost",
                Standing::Collected => "collected",
            };
            let mut said =
                format!("{} ({}), by {}", version.value_text(), text::dot(view, version.dot), version.op);
            if !version.parents.is_empty() {
                let parents = version.parents.iter().map(|parent| text::dot(view, self.shown[*parent].dot));
                said.push_str(", after ");
                said.push_str(&text::list(parents.collect()));
            }
            said.push_str(": ");
            said.push_str(fate);
            said.push_str("; ");
            said.push_str(&version.where_it_is(view, text::nodes));
            said.push('.');
            said
        })
    }
}

impl Version {
    pub(super) fn is_current(&self) -> bool {
        self.standing == Standing::Tip || self.is_back
    }

    fn value_text(&self) -> &str {
        self.value.as_deref().unwrap_or("deleted")
    }

    fn where_it_is(&self, view: &View<'_>, names: fn(&View<'_>, &[NodeId]) -> String) -> String {
        match (&*self.held_by, &*self.hinted_by) {
            ([], []) => "no node has it".to_owned(),
            (held, []) => format!("at {}", names(view, held)),
            ([], hinted) => format!("a hint at {}", names(view, hinted)),
            (held, hinted) => {
                format!("at {}, a hint at {}", names(view, held), names(view, hinted))
            }
        }
    }

    /// The words at its box in the graph.
    fn below(&self, view: &View<'_>, names: fn(&View<'_>, &[NodeId]) -> String) -> Option<String> {
        match self.standing {
            Standing::Lost => Some("lost update".to_owned()),
            Standing::Collected => Some("collected".to_owned()),
            Standing::Overtaken if self.held_by.is_empty() && self.hinted_by.is_empty() => None,
            Standing::Overtaken => Some(format!("still {}", self.where_it_is(view, names))),
            Standing::Tip => Some(self.where_it_is(view, names)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mark::{Mark, Shape};
    use crate::testing::{Run, get, key, put, setup, walk};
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
            assert_eq!(versions.shown[2].held_by.len(), 3);
            assert_eq!(versions.shown[0].standing, Standing::Overtaken);
            let (marks, _) = graph(view, &versions, 320.0);
            let lines = marks.iter().filter(|mark| matches!(mark.shape, Shape::Path { closed: false, .. }));
            assert_eq!(lines.count(), 2);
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
            let (marks, _) = graph(view, &versions, 320.0);
            let says = |mark: &Mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "lost update");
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
