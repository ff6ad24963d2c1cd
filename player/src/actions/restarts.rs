//! Starts the run again, without its manual actions, on a cluster whose fixed settings differ. The old run is kept.

use super::{rescale, sites};
use crate::deck::Deck;
use crate::playback::To;
use crate::run::Run;
use ringside_core::{NodeId, Time};
use ringside_sim::import::has_assumed_tokens;
use ringside_sim::preset::Store;
use ringside_sim::{ClientRouting, Recording, Scenario, ScenarioFile, Setup, plural};

/// A change that needs a new run.
#[derive(Clone, Debug)]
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

pub(super) fn restart(deck: &mut Deck, restart: Restart) {
    deck.end_comparison();
    let shows_keys = deck.run.is_preloaded() && matches!(restart, Restart::Nodes(_) | Restart::Tokens(_));
    match restart {
        Restart::Nodes(nodes) => set_nodes(deck, nodes),
        Restart::Tokens(vnodes) => set_vnodes(deck, vnodes),
        Restart::TokensAtStop(vnodes) => {
            set_vnodes_at_stop(deck, deck.run.lesson_step().saturating_sub(1), vnodes);
        }
        Restart::Copies(copies) => {
            change_setup(deck, "N", &format!("{copies} in each datacenter"), |setup| {
                sites::copies(setup, copies);
            });
        }
        Restart::Seed(seed) => set_seed(deck, seed),
        Restart::Preset(store, word) => use_preset(deck, store, word),
        Restart::Setup(name, word, change) => change_setup(deck, name, &word, change),
    }
    if shows_keys {
        deck.playback.head_for(&mut deck.run, To::End);
    }
    pass_imported_crashes(deck);
}

/// Moves from the start of an imported cluster's run past the crashes of the nodes that were down. Before them, the picture and the
/// tables of availability would show a healthy cluster.
pub(super) fn pass_imported_crashes(deck: &mut Deck) {
    if deck.run.position() == 0 && has_assumed_tokens(deck.run.recording().scenario()) {
        deck.playback.head_for(&mut deck.run, To::Time(Time::ZERO));
    }
}

pub(crate) fn set_nodes(deck: &mut Deck, nodes: u32) {
    let setup = deck.run.recording().setup();
    // With fixed partitions, each node needs at least one.
    let nodes = nodes.clamp(1, Setup::MAX_NODES.min(setup.placement.most_members()));
    if setup.names.len() == nodes as usize {
        return;
    }
    let before = next_scenario(&deck.run);
    let (scenario, lost_steps) = rescale::nodes(&before, nodes);
    let n = scenario.setup.config.n;
    let nodes = plural::count(nodes, "node");
    let kept = deck.restart(nodes.clone(), Recording::new(scenario));
    let mut said = format!("A new run on a ring of {nodes}{kept}.");
    if n < before.setup.config.n {
        said.push_str(&format!(" N was lowered to {n}, since there are no more nodes."));
    }
    match lost_steps {
        0 => {}
        1 => said.push_str(" 1 step was left out because it does not fit the new ring."),
        more => said.push_str(&format!(" {more} steps were left out because they do not fit the new ring.")),
    }
    deck.playback.notify(said);
}

/// Gives each node this many hashed tokens. They replace fixed partitions and placed tokens.
pub(crate) fn set_vnodes(deck: &mut Deck, vnodes: u32) {
    let vnodes = vnodes.clamp(1, Setup::MAX_VNODES);
    let file = deck.run.recording().file();
    if file.with_vnodes(vnodes) == *file {
        return;
    }
    let file = ScenarioFile::from(next_scenario(&deck.run)).with_vnodes(vnodes);
    let kept = deck.restart(plural::count(vnodes, "virtual node"), Recording::open(file, Vec::new()));
    deck.playback.notify(format!("A new run with {} per node{kept}.", plural::count(vnodes, "token")));
}

/// As [`set_vnodes`], and goes to the stop of the lesson with this index.
pub(crate) fn set_vnodes_at_stop(deck: &mut Deck, number: usize, vnodes: u32) {
    set_vnodes(deck, vnodes);
    let said = deck.playback.take_status();
    deck.playback.go_to_stop(&mut deck.run, number);
    deck.playback.set_status(said);
}

pub(crate) fn set_seed(deck: &mut Deck, seed: u64) {
    let mut scenario = next_scenario(&deck.run);
    scenario.setup.seed = seed;
    let kept = deck.restart(format!("seed {seed}"), Recording::new(scenario));
    deck.playback.notify(format!("A new run with seed {seed}{kept}."));
}

/// Changes a setting that is fixed for a whole run. The status calls the setting `name`, and its new value `word`.
pub(crate) fn change_setup(deck: &mut Deck, name: &str, word: &str, change: impl FnOnce(&mut Setup)) {
    let mut scenario = next_scenario(&deck.run);
    change(&mut scenario.setup);
    // New datacenters get clients that stay in them. Any other change keeps the routing of the file or link that was opened.
    let datacenters = scenario.setup.centres.len();
    if datacenters != deck.run.recording().setup().centres.len() {
        scenario.setup.client_routing = ClientRouting::default_for(datacenters);
    }
    restart_from(deck, name, word, scenario.into());
}

/// Applies the [preset](Store::applied_to) of a store that is called `word`.
pub(crate) fn use_preset(deck: &mut Deck, store: Store, word: &str) {
    let file = ScenarioFile::from(next_scenario(&deck.run));
    let preset = store.applied_to(&file);
    // Placed tokens would stay in force in place of the preset's own number.
    let vnodes = preset.setup().vnodes;
    restart_from(
        deck,
        "Preset",
        word,
        if vnodes == file.setup().vnodes { preset } else { preset.with_vnodes(vnodes) },
    );
}

fn restart_from(deck: &mut Deck, name: &str, word: &str, file: ScenarioFile) {
    let nodes = file.setup().names.len();
    let most = file.setup().placement.most_members();
    if nodes > most as usize {
        return deck
            .playback
            .notify(format!("Each node needs a partition: {most} are too few for {nodes} nodes."));
    }
    if let Err(why) = file.setup().capacity.check(file.setup().config.timeout) {
        return deck.playback.notify(format!("Change the capacity first: {why}."));
    }
    if *file.setup() != next_scenario(&deck.run).setup {
        let kept = deck.restart(word.to_owned(), Recording::open(file, Vec::new()));
        deck.playback.notify(format!("A new run with {name}: {word}{kept}."));
    }
}

/// The scenario for a new run. It takes over the current settings and network, unless it has steps, which rely on the scenario's own.
/// Then it takes over only what the visitor has changed.
fn next_scenario(run: &Run) -> Scenario {
    let mut scenario = run.file_with_opening().scenario().clone();
    if scenario.steps.is_empty() {
        let now = run.snapshot();
        scenario.setup.config = now.config.clone();
        scenario.setup.network = now.network.clone();
    } else {
        scenario.setup.config = run.with_manual_settings(&scenario.setup.config, run.position());
        scenario.setup.network = run.with_manual_network(scenario.setup.network);
    }
    scenario.setup.capacity = run.manual_capacity().unwrap_or(scenario.setup.capacity);
    scenario
}

/// The cluster with the settings and the network that are in force, founded by its current members. Where nodes have
/// left, the others are renumbered, and N is lowered if they are too few.
pub(crate) fn setup_in_force(run: &Run) -> Setup {
    let all = run.recording().setup();
    let now = run.snapshot();
    let members = now.plan.ring().members();
    let renumbered = |node: &NodeId| members.binary_search(node).ok().map(|at| NodeId(at as u32));
    let mut setup = Setup {
        names: members.iter().map(|node| all.name(*node).to_owned()).collect(),
        joiners: 0,
        zones: all.zones.iter().filter_map(|(node, zone)| Some((renumbered(node)?, zone.clone()))).collect(),
        config: now.config.clone(),
        capacity: now.capacity,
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
