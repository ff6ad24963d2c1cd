//! Changing N, R, W, the number of nodes and their tokens.

use super::Session;
use super::compared::Mode;
use super::{rescale, sites};
use ringside_core::{Config, Level, NodeId};
use ringside_scene::compare::Comparison;
use ringside_scene::text;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::preset::Store;
use ringside_sim::{Act, ConfigChange, Recording, Scenario, ScenarioFile, Setup, plural};

/// One of the three numbers that apply from the next request on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Quorum {
    /// Replicas of a key.
    N,
    /// Replies a get waits for.
    R,
    /// Acknowledgements a put waits for.
    W,
}

impl Quorum {
    /// All three, in the order of their sliders.
    pub const ALL: [Self; 3] = [Self::N, Self::R, Self::W];

    /// Its letter.
    pub const fn name(self) -> &'static str {
        match self {
            Self::N => "N",
            Self::R => "R",
            Self::W => "W",
        }
    }

    /// The slider's `[value, maximum]` for this setting.
    pub fn slider(self, config: &Config, setup: &Setup) -> [u32; 2] {
        let (value, max) = match self {
            Self::N => (config.n, Config::MAX_N.min(setup.names.len() as u32)),
            Self::R => (config.r, config.n),
            Self::W => (config.w, config.n),
        };
        [value, max.max(value)]
    }

    /// Whether a change of settings sets it.
    pub const fn is_set_by(self, change: &ConfigChange) -> bool {
        match self {
            Self::N => change.n.is_some(),
            Self::R => change.r.is_some(),
            Self::W => change.w.is_some(),
        }
    }

    /// Whether R + W > N. `None` at the level `any`, where only a hint may hold a write and the sum says nothing.
    pub fn overlap(config: &Config) -> Option<bool> {
        (config.writes() != Level::Any).then_some(quorums_overlap(config.n, config.r, config.w))
    }

    /// The change that sets this number to `to`, and names no other.
    pub fn alone(self, to: u32) -> ConfigChange {
        match self {
            Self::N => ConfigChange { n: Some(to), ..ConfigChange::default() },
            Self::R => ConfigChange { r: Some(to), ..ConfigChange::default() },
            Self::W => ConfigChange { w: Some(to), ..ConfigChange::default() },
        }
    }

    /// The change that sets this number to `to`. R and W never exceed N.
    fn change(self, now: &Config, to: u32) -> ConfigChange {
        let n = to.clamp(1, Config::MAX_N);
        let lowered = |quorum: u32| (quorum > n).then_some(n);
        match self {
            Self::N => ConfigChange { r: lowered(now.r), w: lowered(now.w), ..self.alone(n) },
            Self::R | Self::W => self.alone(to.clamp(1, now.n)),
        }
    }
}

impl Session {
    /// Sets N, R or W where the clock stands, for the requests that follow. R and W never exceed N: a lower N lowers
    /// them in the same action, and higher values are cut to N.
    ///
    /// In a comparison, this and the other changes of settings apply to the right side.
    pub fn set_quorum(&mut self, which: Quorum, to: u32) {
        let now = self.tuned_config();
        let change = which.change(&now, to);
        let mut said = Vec::new();
        if let Some(n) = change.n {
            let in_use = self.snapshot().replicas();
            // Without gossip, nodes do not learn of the new replicas, so requests do not wait for their copies.
            said.push(if n > in_use && now.gossip.is_some() {
                format!("N is {n} once the new replicas have their copies; until then requests use {in_use}")
            } else {
                format!("N is {n} from the next request on")
            });
        }
        for (name, request, value) in [("R", "get", change.r), ("W", "put", change.w)] {
            said.extend(value.map(|value| match which {
                Quorum::N => format!("{name} was lowered to {value}, too"),
                Quorum::R | Quorum::W => format!("{name} is {value} from the next {request} on"),
            }));
        }
        self.preview = None;
        self.set(change, said);
    }

    /// Shows scenes as if a slider had this value, while it is dragged. The run does not change. [`Session::set_quorum`]
    /// ends the preview, as `None` does.
    pub fn preview_quorum(&mut self, dragged: Option<(Quorum, u32)>) {
        let now = &self.tuned_config();
        // A drag that comes back to where it began is never committed.
        self.preview = dragged.filter(|(which, to)| which.change(now, *to).apply(now) != *now);
    }

    /// The slider that is being dragged, and its value.
    pub const fn previewed(&self) -> Option<(Quorum, u32)> {
        self.preview
    }

    /// The settings that the controls change: those where the clock stands, or those of the right side of a comparison.
    pub fn tuned_config(&self) -> Config {
        self.comparison().map_or_else(|| self.snapshot().config.clone(), Comparison::config)
    }

    /// [`Session::tuned_config`], with the value of the slider that is being dragged.
    pub fn shown_config(&self) -> Config {
        let now = self.tuned_config();
        self.preview.map_or_else(|| now.clone(), |(which, to)| which.change(&now, to).apply(&now))
    }

    /// The replicas that requests use under [`Session::shown_config`]: fewer than N while the new ones lack their copies.
    pub fn replicas_in_use(&self) -> u32 {
        let (now, n) = (self.snapshot(), self.shown_config().n);
        if n == now.config.n && self.comparison().is_none() { now.replicas() } else { n }
    }

    /// Why requests use fewer replicas than N, as a sentence; `None` if they do not.
    pub fn awaited_replicas(&self) -> Option<String> {
        let (now, in_use) = (self.snapshot(), self.replicas_in_use());
        let down = now.nodes.iter().filter(|node| now.plan.has(node.id) && !node.runs());
        let down: Vec<String> = down.map(|node| node.name.clone()).collect();
        let back = match &down[..] {
            [] => None,
            [node] => Some(format!("{node} is back")),
            _ => Some(format!("{} nodes are back", down.len())),
        };
        let waits: Vec<String> =
            now.is_split().then(|| "the network heals".to_owned()).into_iter().chain(back).collect();
        let until = if waits.is_empty() { "they have their copies".to_owned() } else { text::list(waits) };
        (in_use < self.shown_config().n)
            .then(|| format!("Requests use {in_use}: the new replicas count once {until}."))
    }

    /// Sets R and W where the clock stands, in one action. Neither exceeds N.
    pub fn set_r_and_w(&mut self, r: u32, w: u32) {
        let now = self.tuned_config();
        let changed = |to: u32, from: u32| Some(to.clamp(1, now.n)).filter(|to| *to != from);
        let change = ConfigChange { r: changed(r, now.r), w: changed(w, now.w), ..ConfigChange::default() };
        let r = change.r.map(|r| format!("R is {r} from the next get on"));
        let w = change.w.map(|w| format!("W is {w} from the next put on"));
        self.set(change, r.into_iter().chain(w).collect());
    }

    /// Changes settings where the clock stands, and reports it. A change without effect is not recorded.
    fn set(&mut self, change: ConfigChange, said: Vec<String>) {
        let now = self.tuned_config();
        if change.apply(&now) == now {
            return;
        }
        match self.mode_mut() {
            (Mode::Run, _) => self.set_in_run(change, said),
            (Mode::Compared(compared), run) => match compared.change(run, &change) {
                Ok(()) => {
                    self.playback.halt();
                    self.say("");
                }
                Err(why) => self.warn(&format!("There is no such comparison: {why}.")),
            },
        }
    }

    fn set_in_run(&mut self, change: ConfigChange, mut said: Vec<String>) {
        let branches = self.branches().len();
        self.act(Act::Set(change));
        if self.branches().len() > branches {
            said.push("the earlier run is kept".to_owned());
        }
        self.say(format!("{}.", said.join("; ")));
    }

    /// Sets a mechanism where the clock stands, and reports it. Settings that depend on it change with it.
    pub fn set_mechanism(&mut self, name: &str, word: &str, mut change: ConfigChange) {
        let now = self.tuned_config();
        let mut said = vec![format!("{name}: {word}")];
        if change.hinted_handoff == Some(false) && now.quorum == ringside_core::Quorum::Sloppy {
            change.quorum = Some(ringside_core::Quorum::Strict);
            said.push("the quorum is now strict, since a sloppy one needs hints".to_owned());
        }
        let after = change.apply(&now);
        if after.hinted_handoff && !now.hinted_handoff && change.hinted_handoff.is_none() {
            said.push("hinted handoff was switched on, too".to_owned());
        }
        self.set(change, said);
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
    pub(super) fn restart(&mut self, name: String, recording: Recording) -> &'static str {
        self.playback.halt();
        self.run.restart(name, recording)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::{NetworkChange, Ratio};

    #[test]
    fn a_new_ring_keeps_what_was_set_by_hand() {
        let mut session = Session::new(Scenario::default());
        let loss = Ratio { numerator: 1, denominator: 10 };
        session.set_r_and_w(1, 3);
        session.act(Act::Network(NetworkChange { loss: Some(loss), ..NetworkChange::default() }));
        session.set_nodes(6);
        let Setup { config, network, names, .. } = session.recording().setup();
        assert_eq!((names.len(), config.r, config.w, network.loss), (6, 1, 3, loss));
    }

    /// The cluster in force after these actions, which must be one that the search's workers can decode.
    fn in_force_after(cluster: &str, acts: &[Act]) -> Setup {
        let mut session = Session::new(Scenario::parse(&format!("ringside = 1\n{cluster}")).unwrap());
        for act in acts {
            session.act(act.clone());
            session.run_to_end();
            session.go_to_end();
        }
        let scenario = Scenario { setup: session.setup_in_force(), ..Scenario::default() };
        Scenario::from_encoded(&scenario.to_bytes()).unwrap().setup
    }

    #[test]
    fn the_cluster_in_force_has_exactly_the_members() {
        let five = "cluster = { nodes = 5 }";
        assert_eq!(in_force_after(five, &[]).names, ["A", "B", "C", "D", "E"]);
        assert_eq!(in_force_after(five, &[Act::Leave(NodeId(1))]).names, ["A", "C", "D", "E"]);
        let removed =
            in_force_after("cluster = { nodes = 3 }", &[Act::Crash(NodeId(2)), Act::Remove(NodeId(2))]);
        assert_eq!((removed.names.len(), removed.config.n), (2, 2));
    }

    #[test]
    fn the_members_keep_their_datacenters_and_racks() {
        let cluster = "[cluster]\nnodes = 4\ncentres = { east = ['A'], west = ['B', 'C', 'D'] }\n\
                       zones = { top = ['C'] }\nn = { east = 0, west = 2 }";
        let setup = in_force_after(cluster, &[Act::Leave(NodeId(0))]);
        assert_eq!(setup.names, ["B", "C", "D"]);
        assert_eq!((setup.group("west/top"), setup.group("west").len()), (vec![NodeId(1)], 3));
        assert_eq!(setup.centres.len(), 1);
    }
}
