//! Repeats the run on another ring, manual actions included, and keeps the old run.

use super::checkpoint::Checkpoint;
use super::turn;
use crate::activity::Activity;
use crate::activity::guide::REPEATED;
use crate::deck::Deck;
use crate::playback::To;
use crate::refusal::Refusal;
use crate::stage::sketch::{name_of, with_moved};
use crate::status::{Status, StatusKind};
use ringside_core::ring::Placement;
use ringside_core::{Config, Key, NodeId, Ring};
use ringside_scene::{Experiment, Movable, Performed, instructive_salt, text};
use ringside_sim::{Act, Recording, ScenarioFile, Setup, plural};

/// The number of keys in [`Experiment::Balance`]. With this many, each node's keys follow its share of the ring.
const KEYS_TO_BALANCE: u32 = 1_000;

/// Another ring for the same steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RingChange {
    /// A key or a node at a whole position.
    Move(Movable, u64),
    /// This many hashed tokens per node.
    Tokens(u32),
    /// The same number of tokens, at other hashed positions.
    HashAgain,
    /// The tokens of another file.
    TokensOf(ScenarioFile),
}

impl RingChange {
    /// The name and the file of the run on the changed ring. The error is a clause.
    fn applied_to(&self, file: &ScenarioFile) -> Result<(String, ScenarioFile), String> {
        Ok(match self {
            Self::Move(what, position) => {
                let name = format!("{} at {}", name_of(file, what)?, file.ring_options().number(*position));
                (name, with_moved(file, what, *position)?)
            }
            Self::Tokens(vnodes) => {
                let vnodes = (*vnodes).clamp(1, Setup::MAX_VNODES);
                (plural::count(vnodes, "virtual node"), file.with_vnodes(vnodes))
            }
            Self::HashAgain => {
                let file = file.with_vnodes(file.setup().vnodes);
                let salt = (file.ring_options().salt().unwrap_or(0) + 1) % u64::from(u32::MAX);
                (format!("Salt {salt}"), file.with_ring_options(file.ring_options().clone().with_salt(salt)))
            }
            Self::TokensOf(other) => {
                let placed = other.ring_options().clone();
                ("Placed tokens".to_owned(), file.with_vnodes(other.setup().vnodes).with_ring_options(placed))
            }
        })
    }

    /// The sentence that leads the caption after the change. Without it, a drag looks as if data had moved at once.
    fn notice(&self, file: &ScenarioFile) -> Result<String, String> {
        /// The most letters of a key's or a node's name.
        const LETTERS: usize = 16;
        let Self::Move(what, position) = self else { return Ok(REPEATED.to_owned()) };
        let name = text::clipped(name_of(file, what)?, LETTERS);
        let position = file.ring_options().number(*position);
        Ok(format!("Replayed on the changed ring, as if {name} had always been at {position}."))
    }
}

/// Repeats the run on the changed ring. After a `continued` move of the same control, the run from before that move is repeated, so that
/// no action is lost on a ring in between.
pub(super) fn change(
    deck: &mut Deck,
    activity: &mut Activity,
    change: &RingChange,
    continued: Option<&Checkpoint>,
) -> Result<(), Refusal> {
    let (name, file) = change.applied_to(deck.run.recording().file()).map_err(Refusal::new)?;
    // On most hashed rings, some doubling of the tokens makes the shares less even, which hides the trend.
    let is_first_hashed = deck.run.is_preloaded()
        && matches!(change, RingChange::Tokens(_))
        && file.ring_options().salt().is_none();
    let file = is_first_hashed.then(|| with_instructive_salt(&file)).flatten().unwrap_or(file);
    let said = change.notice(&file).map_err(Refusal::new)?;
    if let Some(before) = continued {
        before.rewind(deck, activity)?;
    }
    turn::finish_last_action(deck, activity);
    // The actions after the clock are repeated too, and those that came with a shared link may not be simulated yet.
    deck.run
        .run_until(|run| run.recording().acts().last().is_none_or(|last| last.after < run.recording().len()));
    // An experiment chose its faults for the key's replicas, so it no longer makes its point once a key or a node has moved.
    let is_move = matches!(change, RingChange::Move(..));
    let recording = deck.run.recording();
    let has_own_story = activity.is_playground(&deck.run) && !recording.acts().is_empty();
    let changed = file.ring();
    let keeps = |position, act: &Act| match key_of_missed_write(recording, position) {
        // With other replicas, the drop might wait for a later put.
        Some(key) => matches!(act, Act::Operation(_)) || walk(recording.ring(), key) == walk(&changed, key),
        None => !(is_move && is_of_experiment(recording, position, act)),
    };
    let repeated = recording
        .repeated_on(file, u64::MAX, &keeps)
        .map_err(|why| Refusal::because("The ring stays as it is", format!("on the other one, {why}")))?;
    switch_ring(deck, name, repeated);
    if is_move || has_own_story {
        deck.playback.set_status(Status::new(StatusKind::Repeated, said));
    }
    Ok(())
}

/// The key of the [`Experiment::MissWrite`] that the action at a position belongs to, if there is one.
fn key_of_missed_write(recording: &Recording, position: u64) -> Option<&Key> {
    let latest = Performed::latest(recording, position)
        .filter(|it| it.kind() == Experiment::MissWrite && position <= it.ends())?;
    recording
        .trace()
        .requests()
        .iter()
        .find(|op| op.start_at > latest.begins() && !op.is_of_workload())
        .map(|op| &op.key)
}

/// The founding nodes in the order in which they become replicas of a key.
fn walk(ring: &Ring, key: &Key) -> Vec<NodeId> {
    ring.preference(key, Config::MAX_N)
}

/// Whether the action at a position only serves an experiment: a note that marks one, or a link that a race has slowed or healed.
/// Outside the race, such a link would read as a fault of the story.
fn is_of_experiment(recording: &Recording, position: u64, act: &Act) -> bool {
    *act == Act::Note
        || matches!(act, Act::Link(_) | Act::Heal) && Performed::race_until(recording, position).is_some()
}

/// Repeats the scenario as it was opened, with one hashed token per node. The playground and a file without filler get enough keys.
/// The error says why its
/// ring has no balance to show.
pub(super) fn repeat_unbalanced(deck: &mut Deck) -> Result<(), String> {
    let file = deck.run.file().with_vnodes(1);
    let file =
        if file.filler() == 0 || deck.run.is_preloaded() { file.with_filler(KEYS_TO_BALANCE) } else { file };
    let file =
        with_instructive_salt(&file).ok_or("This needs 2 to 16 nodes without racks or datacenters.")?;
    switch_ring(deck, Experiment::Balance.label().to_owned(), Recording::open(file, Vec::new()));
    Ok(())
}

/// Whether [`Experiment::Balance`] suits a cluster: a small one whose shares depend only on its hashed tokens.
pub(crate) fn has_balance(setup: &Setup) -> bool {
    let is_plain = setup.centres.is_empty() && setup.zones.is_empty() && setup.placement == Placement::Random;
    is_plain && (2..=16).contains(&(setup.names.len() - setup.joiners as usize))
}

/// The file with a salt under which its founders' shares get more even with each doubling of their tokens.
fn with_instructive_salt(file: &ScenarioFile) -> Option<ScenarioFile> {
    let setup = file.setup();
    let founders = setup.names.len() - setup.joiners as usize;
    let members: Vec<_> = setup.nodes().take(founders).map(|node| (node, setup.name(node))).collect();
    let salt = has_balance(setup).then(|| instructive_salt(&members))??;
    Some(file.with_ring_options(file.ring_options().clone().with_salt(salt)))
}

fn switch_ring(deck: &mut Deck, name: String, recording: Recording) {
    deck.run.remember_placed_ring();
    deck.restart(name, recording);
    deck.playback.head_for(&mut deck.run, To::End);
}
