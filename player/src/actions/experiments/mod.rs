//! Experiments: short sequences of ordinary actions, chosen for the cluster's current state and timed by the simulated events.
//!
//! An experiment is simulated in full before it is played. It is then part of the run like any manual action: it can be scrubbed, shared
//! and undone. An `Act::Note` at each end marks it as one story. An impossible experiment changes nothing.

pub(crate) mod members;
pub(crate) mod missed_write;
mod reads;
mod recipes;
mod rehearsal;
mod token;

use super::guide::{TOKENS_ARE_BACK, leave_balance, play_to_stop};
use super::requests::checked_key;
use super::turn::{self, Turn};
use super::{response, rings, sender};
use crate::activity::Activity;
use crate::activity::guide::{Course, experiment_stops, running_experiment};
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use crate::run::Run;
use rehearsal::Rehearsal;
use ringside_core::{Key, NodeId, Span};
use ringside_scene::{Experiment, Performed, StageView};
use ringside_sim::Recording;

/// The most events that an experiment may simulate, as a multiple of [`Run::at_once`]. It bounds how long the page blocks.
const MOST_SLICES: u64 = 20;

/// How far an experiment plays by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    /// To its first stop, in the playground. Elsewhere there is no *Next* button, so the experiment plays to its outcome, and does not
    /// first end the fault of the previous experiment.
    FirstStop,
    /// To its outcome.
    Outcome,
}

/// Runs an experiment with a typed key, and picks the view for it.
pub(super) fn run(
    deck: &mut Deck,
    activity: &mut Activity,
    experiment: Experiment,
    key: &str,
    until: Until,
    motion: Motion,
) -> Result<(), Refusal> {
    let key = checked_key(key)?;
    response::adopt_right_side(deck, activity)?;
    if experiment == Experiment::AddNode && activity.has_traffic(deck) {
        let (recording, joiner) = with_joiner(&deck.run, &key).map_err(Refusal::new)?;
        return members::change_under_traffic(deck, activity, &recording, motion, |it| {
            members::add_under_traffic(it, joiner)
        });
    }
    // These pictures are not of the visitor's run, so no experiment could be watched in them.
    let hides_run = deck.stage.shows_guarantees()
        || deck.stage.view() == Some(StageView::QUORUM)
        || activity.tokens_stop(deck).is_some();
    if activity.is_playground(&deck.run) || until == Until::Outcome {
        run_after_remedy(deck, activity, experiment, &key, until, motion)
    } else {
        run_as_things_are(deck, activity, experiment, &key, motion)
    }
    .map_err(Refusal::new)?;
    if experiment == Experiment::Balance {
        deck.stage.pick_tab(Some(StageView::REBALANCING));
    } else if experiment != Experiment::Put && (hides_run || !activity.keeps_tab(&deck.run)) {
        deck.stage.pick_tab(None);
    }
    Ok(())
}

/// Adds an experiment that counts as one action, such as a removal, after the last action. It plays to its end.
fn run_whole(
    deck: &mut Deck,
    activity: &mut Activity,
    experiment: Experiment,
    motion: Motion,
    recipe: impl FnOnce(&mut Rehearsal, &Run, &Activity) -> Result<(), Refusal>,
) -> Result<(), Refusal> {
    // Of these experiments, only a removal and a return are in a node's menu.
    let turn =
        if experiment == Experiment::MissWrite { Turn::Next } else { Turn::Next.in_menu(&deck.playback) };
    response::adopt_right_side(deck, activity)?;
    leave_balance(deck, activity);
    turn::wait_for(deck, activity, &turn);
    let mut rehearsal = rehearsal_of(&deck.run, deck.run.recording().clone());
    recipe(&mut rehearsal, &deck.run, activity)?;
    let (recording, begun, end) = rehearsal.finish();
    deck.take(recording, experiment.label(), begun - deck.run.position());
    play_to_stop(deck, end, motion);
    Ok(())
}

/// The fault and membership experiments on offer. While a fault is active, the experiment that ends it replaces the one that causes it.
pub(crate) fn on_offer(run: &Run) -> [Experiment; 4] {
    let snapshot = run.snapshot();
    let crash = if recipes::down(&snapshot).is_empty() { Experiment::Crash } else { Experiment::Restart };
    let is_racing = Performed::race_until(run.recording(), run.position()).is_some();
    let split = if snapshot.needs_healing() && !is_racing { Experiment::Heal } else { Experiment::Split };
    [crash, split, Experiment::Repair, Experiment::AddNode]
}

/// Runs an experiment under the faults that are in force, and plays to its outcome. The error is a sentence.
pub(crate) fn run_as_things_are(
    deck: &mut Deck,
    activity: &mut Activity,
    experiment: Experiment,
    key: &Key,
    motion: Motion,
) -> Result<(), String> {
    turn::finish_last_action(deck, activity);
    if experiment == Experiment::Balance {
        return rings::repeat_unbalanced(deck);
    }
    let outcome = add_to_run(deck, experiment, key, None)?;
    play_to_stop(deck, outcome, motion);
    Ok(())
}

/// Runs an experiment, after ending what the previous one has left. The error is a sentence.
pub(crate) fn run_after_remedy(
    deck: &mut Deck,
    activity: &mut Activity,
    experiment: Experiment,
    key: &Key,
    until: Until,
    motion: Motion,
) -> Result<(), String> {
    // `Experiment::Balance` leaves a ring with other tokens. That ring stays for `AddNode`, since a joining node shows their benefit.
    let has_left_balance = experiment != Experiment::AddNode && leave_balance(deck, activity);
    turn::wait_for(
        deck,
        activity,
        if experiment == Experiment::Balance { &Turn::Setting } else { &Turn::Next },
    );
    if let Some(running) = running_experiment(deck) {
        deck.playback.go_to(&mut deck.run, running.ends());
    }
    if experiment == Experiment::Balance {
        rings::repeat_unbalanced(deck)?;
        activity.follow(deck, Course::Tokens(0));
        return Ok(());
    }
    let remedy = remedy_before(&deck.run, experiment);
    let outcome = add_to_run(deck, experiment, key, remedy)?;
    let begins = deck.run.position();
    let first_stop = experiment_stops(deck).into_iter().find(|stop| *stop >= begins).unwrap_or(outcome);
    let prelude = match remedy {
        Some(Experiment::Heal) => Some("First, the network was healed."),
        Some(_) => Some("First, the crashed node was restarted."),
        None => has_left_balance.then_some(TOKENS_ARE_BACK),
    };
    if let Some(words) = prelude {
        activity.set_prelude(deck, begins..=first_stop, words);
    }
    play_to_stop(deck, if until == Until::FirstStop { first_stop } else { outcome }, motion);
    Ok(())
}

/// The experiment that ends the fault of the latest one, if that fault lasts and would get in the way of `next`.
fn remedy_before(run: &Run, next: Experiment) -> Option<Experiment> {
    let latest = Performed::latest(run.recording(), run.position())?.kind();
    let snapshot = run.snapshot();
    if matches!(next, Experiment::Put | Experiment::Restart | Experiment::Heal) {
        None
    } else if latest == Experiment::Crash && !recipes::down(&snapshot).is_empty() {
        Some(Experiment::Restart)
    } else {
        (matches!(latest, Experiment::Split | Experiment::Fallback) && snapshot.is_split())
            .then_some(Experiment::Heal)
    }
}

/// Adds an experiment to the run, after its `remedy`, and moves the clock to its beginning. Returns the position of its outcome.
fn add_to_run(
    deck: &mut Deck,
    experiment: Experiment,
    key: &Key,
    remedy: Option<Experiment>,
) -> Result<u64, String> {
    let run = &deck.run;
    let (recording, joiner) = if experiment == Experiment::AddNode {
        with_joiner(run, key).map(|(recording, joiner)| (recording, Some(joiner)))?
    } else {
        (run.recording().clone(), None)
    };
    let mut rehearsal = rehearsal_of(run, recording);
    if let Some(remedy) = remedy {
        perform(&mut rehearsal, remedy, key, None)?;
        rehearsal.postpone(Span::from_millis(1))?;
    }
    perform(&mut rehearsal, experiment, key, joiner)?;
    // Read repair would hide the cause of a stale answer, so playback pauses before it.
    let stale = rehearsal.stale_answer().filter(|_| experiment == Experiment::Race);
    let (recording, begun, end) = rehearsal.finish();
    deck.take(recording, experiment.label(), begun - deck.run.position());
    Ok(stale.unwrap_or(end))
}

fn rehearsal_of(run: &Run, recording: Recording) -> Rehearsal {
    Rehearsal::new(recording, run.spot(), run.at_once() * MOST_SLICES, sender::client_of_group(run, 1))
}

/// The next node to join, and the run up to the clock's position on a cluster that has a machine for that node.
fn with_joiner(run: &Run, key: &Key) -> Result<(Recording, NodeId), String> {
    let name = run.next_name();
    let mut setup = run.recording().setup().clone();
    if let Some(known) = setup.node(&name) {
        return Ok((run.recording().clone(), known));
    }
    let joiner = setup.welcome(&name).map_err(|why| format!("No node can be added: {why}."))?;
    let file = run.recording().file().edited(|scenario| scenario.setup = setup);
    let placed = token::in_widest_range(run, &file, &name, key);
    Ok((run.with_file(placed.unwrap_or(file)), joiner))
}

/// Carries out an experiment between its two notes. `joiner` is the node that it adds.
fn perform(
    rehearsal: &mut Rehearsal,
    experiment: Experiment,
    key: &Key,
    joiner: Option<NodeId>,
) -> Result<(), String> {
    if experiment == Experiment::Put {
        return recipes::put(rehearsal, key).map(drop);
    }
    if experiment == Experiment::MissWrite {
        return missed_write::perform_with_any_value(rehearsal, key);
    }
    rehearsal.marked(|rehearsal| match (experiment, joiner) {
        (Experiment::Race, _) => reads::race(rehearsal, key),
        (Experiment::Fallback, _) => reads::fallback(rehearsal, key),
        (Experiment::ReadRepair, _) => reads::read_repair(rehearsal, key),
        (_, Some(node)) => members::add(rehearsal, node),
        (Experiment::RemoveNode, _) => {
            let last = rehearsal.snapshot().owners(key).pop().ok_or("This key has no replica.")?;
            members::take_out(rehearsal, last)
        }
        (Experiment::Crash, _) => recipes::crash(rehearsal, key),
        (Experiment::Restart, _) => recipes::restart(rehearsal),
        (Experiment::Split, _) => recipes::split(rehearsal, key),
        (Experiment::Heal, _) => recipes::heal(rehearsal, key),
        (Experiment::Repair, _) => recipes::repair(rehearsal, key),
        _ => recipes::put(rehearsal, key).map(drop),
    })
}
