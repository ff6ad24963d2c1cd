//! Starts the run again, without its manual actions, on a cluster whose fixed settings differ.

use super::{rescale, sites};
use crate::Session;
use ringside_core::NodeId;
use ringside_sim::preset::Store;
use ringside_sim::{Recording, Scenario, ScenarioFile, Setup, plural};

/// A change that needs a new run.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Restart {
    /// This many nodes.
    Nodes(u32),
    /// This many tokens per node.
    Tokens(u32),
    /// As [`Restart::Tokens`], and returns to the same stop of the lesson.
    TokensAtStop(u32),
    /// This many copies in each datacenter.
    Copies(u32),
    /// This seed.
    Seed(u64),
    /// The preset of a store, with its name.
    Preset(Store, &'static str),
    /// Another fixed setting: its name, the word for its value, and the change.
    Setup(&'static str, String, fn(&mut Setup)),
}

impl Session {
    pub(super) fn restart_with(&mut self, restart: Restart) {
        self.end_comparison();
        let shows_keys = self.is_preloaded() && matches!(restart, Restart::Nodes(_) | Restart::Tokens(_));
        match restart {
            Restart::Nodes(nodes) => self.set_nodes(nodes),
            Restart::Tokens(vnodes) => self.set_vnodes(vnodes),
            Restart::TokensAtStop(vnodes) => self.set_vnodes_at(self.lesson_step().saturating_sub(1), vnodes),
            Restart::Copies(copies) => {
                self.begin_with("N", &format!("{copies} in each datacenter"), |setup| {
                    sites::copies(setup, copies);
                });
            }
            Restart::Seed(seed) => self.set_seed(seed),
            Restart::Preset(store, word) => self.begin_like(store, word),
            Restart::Setup(name, word, change) => self.begin_with(name, &word, change),
        }
        if shows_keys {
            self.go_to_end();
        }
    }

    /// Starts the run again on a ring of this many nodes, and keeps the old run.
    pub fn set_nodes(&mut self, nodes: u32) {
        let setup = self.recording().setup();
        // With fixed partitions, each node needs at least one.
        let nodes = nodes.clamp(1, Setup::MAX_NODES.min(setup.placement.most_members()));
        if setup.names.len() == nodes as usize {
            return;
        }
        let before = self.as_set();
        let (scenario, lost) = rescale::nodes(&before, nodes);
        let lowered = scenario.setup.config.n < before.setup.config.n;
        let n = scenario.setup.config.n;
        let nodes = plural::count(nodes, "node");
        let kept = self.restart(nodes.clone(), self.rerun(scenario));
        let mut said = format!("A new run on a ring of {nodes}{kept}.");
        if lowered {
            said.push_str(&format!(" N was lowered to {n}, since there are no more nodes."));
        }
        match lost {
            0 => {}
            1 => said.push_str(" 1 step was left out because it does not fit the new ring."),
            more => {
                said.push_str(&format!(" {more} steps were left out because they do not fit the new ring."));
            }
        }
        self.say(said);
    }

    /// Starts the run again with this many tokens per node, and keeps the old run. They replace fixed partitions and placed
    /// tokens.
    pub fn set_vnodes(&mut self, vnodes: u32) {
        let vnodes = vnodes.clamp(1, Setup::MAX_VNODES);
        let file = self.recording().file();
        if file.with_vnodes(vnodes) == *file {
            return;
        }
        let file = file.with_scenario(self.as_set()).with_vnodes(vnodes);
        let kept = self.restart(plural::count(vnodes, "virtual node"), Recording::open(file, Vec::new()));
        let tokens = plural::count(vnodes, "token");
        self.say(format!("A new run with {tokens} per node{kept}."));
    }

    /// Starts the run again with another seed, and keeps the old run.
    pub fn set_seed(&mut self, seed: u64) {
        let mut scenario = self.as_set();
        scenario.setup.seed = seed;
        let kept = self.restart(format!("seed {seed}"), self.rerun(scenario));
        self.say(format!("A new run with seed {seed}{kept}."));
    }

    /// Starts the run again with another setting that is fixed for a whole run, and keeps the old run.
    pub fn begin_with(&mut self, name: &str, word: &str, change: impl FnOnce(&mut Setup)) {
        let mut scenario = self.as_set();
        change(&mut scenario.setup);
        self.begin_file(name, word, self.recording().file().with_scenario(scenario));
    }

    /// As [`Session::begin_with`], for the [preset](Store::applied_to) of a store that is called `word`.
    pub fn begin_like(&mut self, store: Store, word: &str) {
        let file = self.recording().file().with_scenario(self.as_set());
        self.begin_file("Preset", word, store.applied_to(&file));
    }

    fn begin_file(&mut self, name: &str, word: &str, file: ScenarioFile) {
        let nodes = file.setup().names.len();
        let most = file.setup().placement.most_members();
        if nodes > most as usize {
            return self.say(format!("Each node needs a partition: {most} are too few for {nodes} nodes."));
        }
        if *file.setup() == self.as_set().setup
            && file.ring_options() == self.recording().file().ring_options()
        {
            return;
        }
        let kept = self.restart(word.to_owned(), Recording::open(file, Vec::new()));
        self.say(format!("A new run with {name}: {word}{kept}."));
    }

    /// A new run of a changed scenario, with the same ring options and data.
    fn rerun(&self, scenario: Scenario) -> Recording {
        Recording::open(self.recording().file().with_scenario(scenario), Vec::new())
    }

    /// The scenario for a new run. It takes over the current settings and network, unless it has steps, which rely on the scenario's own
    /// settings.
    fn as_set(&self) -> Scenario {
        let mut scenario = self.recording().scenario().clone();
        if scenario.steps.is_empty() {
            let now = self.snapshot();
            (scenario.setup.config, scenario.setup.network) = (now.config.clone(), now.network.clone());
        }
        scenario
    }

    /// The cluster with the settings and the network that are in force, founded by its current members. Where nodes have
    /// left, the others are renumbered, and N is lowered if they are too few.
    pub fn setup_in_force(&self) -> Setup {
        let (all, now) = (self.recording().setup(), self.snapshot());
        let members = now.plan.ring().members();
        let renumbered = |node: &NodeId| members.binary_search(node).ok().map(|at| NodeId(at as u32));
        let mut setup = Setup {
            names: members.iter().map(|node| all.name(*node).to_owned()).collect(),
            joiners: 0,
            zones: all
                .zones
                .iter()
                .filter_map(|(node, zone)| Some((renumbered(node)?, zone.clone())))
                .collect(),
            config: now.config.clone(),
            network: now.network.clone(),
            ..all.clone()
        };
        for centre in &mut setup.centres {
            centre.nodes = centre.nodes.iter().filter_map(renumbered).collect();
        }
        setup.centres.retain(|centre| !centre.nodes.is_empty());
        sites::fit(&mut setup);
        setup
    }

    /// Halts playback and switches to a new run. Returns the status suffix "; the old run is kept", or "" if the old run is empty.
    pub(crate) fn restart(&mut self, name: String, recording: Recording) -> &'static str {
        self.playback.halt();
        self.change_run(|run| run.restart(name, recording))
    }
}
