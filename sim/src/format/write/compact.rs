//! The layout of a file in a document: a line for each table and for each step.

use super::Body;
use crate::model::act::Act;
use crate::model::lesson::Lesson;
use crate::model::scenario::ScenarioFile;
use crate::support::spelling::write::Fields;
use ringside_core::ring::RingOptions;

impl ScenarioFile {
    /// As [`ScenarioFile::to_toml`], with one line for each step, and for `cluster`, `ring` and `network`.
    #[must_use]
    pub fn to_compact_toml(&self) -> String {
        self.written(|body| lines(self.without_implied(body)))
    }

    /// Leaves out what placed tokens imply: the nodes, and the default size of the ring.
    fn without_implied(&self, mut body: Body) -> Body {
        let setup = self.setup();
        let options = self.ring_options();
        let is_placed = |name: &String| options.tokens().any(|(node, _)| node == name);
        if setup.names.iter().all(is_placed) {
            if setup.centres.is_empty() && !self.brings_in_a_node() {
                body.cluster.remove("nodes");
            }
            if options.size() == Some(RingOptions::DEFAULT_SIZE * options.unit()) {
                body.ring.remove("size");
            }
        }
        body
    }

    /// Whether a step or a task lets a node join. Without `nodes`, a reader would not count that node among the initial members, although
    /// it may be one that has left before.
    fn brings_in_a_node(&self) -> bool {
        let scenario = self.scenario();
        let deeds = scenario.lesson.iter().flat_map(Lesson::deeds).map(|deed| &deed.act);
        let mut acts = scenario.steps.iter().map(|step| &step.act).chain(deeds);
        self.setup().joiners > 0 || acts.any(|act| matches!(act, Act::Join(_) | Act::Replace { .. }))
    }
}

fn lines(Body { cluster, ring, network, steps }: Body) -> String {
    let mut fields = Fields::default();
    for (name, table) in [("cluster", cluster), ("ring", ring), ("network", network)] {
        fields.add_unless(table.is_empty(), name, || table.inline());
    }
    let steps: String = steps.iter().map(|step| format!("  {},\n", step.inline())).collect();
    fields.add_unless(steps.is_empty(), "step", || format!("[\n{steps}]"));
    fields.lines()
}
