//! A story on a cluster with another number of nodes.

use super::{Choices, Tuner};
use crate::model::act::Act;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::support::names::node_name;
use ringside_core::ring::Placement;
use ringside_core::{NodeId, Span, Time};

/// The values of the slider. One more node matters most in a small cluster.
const COUNTS: [u32; 17] = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 15, 20, 25, 30, 40, MOST];
const MOST: u32 = 50;

impl Tuner {
    /// The number of nodes with which the cluster begins.
    #[must_use]
    pub fn nodes(&self, choices: &Choices) -> u32 {
        choices.nodes.unwrap_or_else(|| founders(self.file().setup()))
    }

    /// The values of the slider of nodes, ascending. The file's own number is one of them.
    #[must_use]
    pub fn node_counts(&self) -> Vec<u32> {
        let (fewest, _) = self.fewest_nodes();
        let mut all: Vec<u32> = COUNTS.into_iter().filter(|count| *count >= fewest).collect();
        let own = founders(self.file().setup());
        if let Err(place) = all.binary_search(&own) {
            all.insert(place, own);
        }
        all
    }

    /// Why the number of nodes cannot be chosen, as words that follow `"nodes"`.
    pub(super) fn obstacle_to_nodes(&self) -> Option<String> {
        let setup = self.file().setup();
        let why = if !setup.centres.is_empty() || !setup.zones.is_empty() {
            "needs a cluster without racks or datacenters; remove them from [cluster]"
        } else if setup.ring_options.tokens().next().is_some() {
            "needs hashed tokens; remove \"tokens\" from [ring]"
        } else if setup.placement != Placement::Random {
            "needs hashed tokens; remove \"partitioning\" from [cluster]"
        } else if founders(setup) > MOST {
            return Some(format!("needs a cluster of at most {MOST} nodes; write fewer in [cluster]"));
        } else {
            return None;
        };
        Some(why.to_owned())
    }

    /// Adds a number of nodes to the choices. The error is a clause.
    pub(super) fn set_nodes(&self, choices: &mut Choices, count: u32) -> Result<(), String> {
        let (fewest, why) = self.fewest_nodes();
        if !(fewest..=MOST).contains(&count) {
            let why = why.filter(|_| count < fewest).map(|why| format!(", since {why}")).unwrap_or_default();
            return Err(format!("\"nodes\" is a number from {fewest} to {MOST}, not {count}{why}"));
        }
        choices.nodes = Some(count).filter(|count| *count != founders(self.file().setup()));
        Ok(())
    }

    /// The fewest nodes that have all of a key's replicas, and every node that an action names. Also returns the reason, as a clause.
    fn fewest_nodes(&self) -> (u32, Option<String>) {
        let run = self.original().run();
        let setup = run.setup();
        let steps = run.scenario().steps.iter().map(|step| &step.act);
        let acts = steps.chain(run.acts().iter().map(|placed| &placed.act));
        let named = acts.filter(|act| !chooses_node(act)).flat_map(Act::nodes);
        let replicas = setup.config.n.min(founders(setup));
        match named.filter(|node| node.0 < founders(setup)).max() {
            Some(last) if last.0 >= replicas => {
                (last.0 + 1, Some(format!("a step names {}", setup.name(last))))
            }
            Some(_) | None => (replicas, (replicas > 1).then(|| format!("N is {}", setup.config.n))),
        }
    }

    /// The story as a file whose cluster begins with `count` nodes. It has none of the author's texts on steps, which may no longer
    /// be true.
    pub(super) fn file_with_nodes(&self, count: u32) -> ScenarioFile {
        let file = self.file().with_acts(self.original().run().acts()).without_offers().without_callouts();
        let file = self.shown.map_or_else(|| file.clone(), |shown| self.up_to(&file, shown));
        file.edited(|Scenario { setup, steps, expectations, challenge, .. }| {
            let before = founders(setup);
            setup.names = names(setup, count);
            let ring = setup.ring();
            for step in steps {
                step.say = None;
                // The nodes that join later are the last ones.
                step.act
                    .renumber(|node| if node.0 < before { node } else { NodeId(node.0 - before + count) });
                if let Act::Operation(request) = &mut step.act
                    && request.chooses_node
                {
                    request.via = ring.preference(&request.key, 1)[0];
                }
            }
            expectations.clear();
            *challenge = None;
        })
    }

    /// The story's file without the steps after a moment, and without nodes that would join only then.
    fn up_to(&self, file: &ScenarioFile, shown: Time) -> ScenarioFile {
        /// The run goes on for this long, so that the moment is not drawn as its end.
        const BEYOND: Span = Span::from_millis(100);
        let run = self.original().run();
        let happened = run.steps_by(run.position_at(shown));
        if happened.iter().all(|has_happened| *has_happened) {
            return file.clone();
        }
        file.edited(|Scenario { setup, steps, until, .. }| {
            let mut happened = happened.into_iter();
            steps.retain(|_| happened.next() == Some(true));
            *until = Some((shown + BEYOND).since(Time::ZERO));
            let count = founders(setup);
            if steps.iter().flat_map(|step| step.act.nodes()).all(|node| node.0 < count) {
                setup.names.truncate(count as usize);
                setup.joiners = 0;
            }
        })
    }
}

const fn chooses_node(act: &Act) -> bool {
    matches!(act, Act::Operation(request) if request.chooses_node)
}

fn founders(setup: &Setup) -> u32 {
    setup.founding().last().map_or(0, |last| last.0 + 1)
}

/// The names of `count` initial members, followed by those of the nodes that join later. If all nodes have the default names, they
/// still do, so F joins five nodes and D joins three. Otherwise every node keeps its name.
fn names(setup: &Setup, count: u32) -> Vec<String> {
    if setup.nodes().all(|node| setup.name(node) == node_name(node.0)) {
        return (0..count + setup.joiners).map(node_name).collect();
    }
    let (own, joiners) = setup.names.split_at(founders(setup) as usize);
    let further = (0..Setup::MAX_NODES).map(node_name).filter(|name| setup.node(name).is_none());
    own.iter().cloned().chain(further).take(count as usize).chain(joiners.iter().cloned()).collect()
}
