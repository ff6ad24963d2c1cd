//! The handlers of intents. Each is a function that borrows the deck, the activity, or both. This file has the actions, which are
//! the intents that Undo takes back, and routes them.

pub(crate) mod branches;
pub(crate) mod challenge;
pub(crate) mod checkpoint;
pub(crate) mod choices;
mod client_groups;
pub(crate) mod clock;
pub(crate) mod experiments;
mod faults;
pub(crate) mod guide;
pub(crate) mod lesson;
pub(crate) mod requests;
mod rescale;
pub(crate) mod response;
pub(crate) mod restarts;
pub(crate) mod rings;
pub(crate) mod seek;
pub(crate) mod sender;
pub(crate) mod settings;
pub mod sites;
mod slides;
pub(crate) mod traffic;
pub(crate) mod turn;
pub(crate) mod views;

use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use checkpoint::Checkpoint;
use experiments::Until;
use requests::Request;
use restarts::Restart;
use rings::RingChange;
use ringside_core::NodeId;
use ringside_scene::{Experiment, StageView};
use ringside_sim::challenge::Tunable;
use ringside_sim::{Act, Deed, MessageId, Workload};
use settings::Setting;
use turn::{Turn, add_to_story};

/// Something that a visitor does, and that one [`Intent::Undo`](crate::Intent::Undo) takes back.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Action {
    /// Sends a request.
    Ask(Request),
    /// Performs a manual action, such as a fault.
    Act(Act),
    /// Performs several manual actions at one moment. The label becomes part of the name of their new branch.
    ActAll(Vec<Act>, String),
    /// Acts on one message.
    OnMessage(MessageId, Deed),
    /// Separates [`Session::chosen_side`](crate::Session::chosen_side) from the other nodes.
    Cut,
    /// Makes the node with this name join the cluster or, if a dead node is given, replace that node.
    Join(String, Option<NodeId>),
    /// Changes a setting.
    Set(Setting),
    /// Runs an experiment with a key.
    Experiment(Experiment, String, Until),
    /// Repeats the run on another ring.
    Ring(RingChange),
    /// Starts a new run on another cluster.
    Restart(Restart),
    /// Compares the latest story under these settings, such as `r=2 w=2`, or else under the most instructive ones.
    Compare(Option<String>),
    /// Ends the comparison.
    EndComparison,
    /// Returns to the scenario as it was opened.
    StartOver,
    /// Switches to the branch with this number.
    ChooseBranch(u32),
    /// Switches to a copy of the current branch.
    CopyBranch,
    /// Renames a branch.
    RenameBranch(u32, String),
    /// Removes a branch.
    RemoveBranch(u32),
    /// Performs one of [`TaskState::actions`](crate::TaskState::actions).
    ForTask(Act),
    /// Does the task of the stop with this index for the reader.
    SolveTask(usize),
    /// Changes a setting of the challenge.
    Tune(Tunable, String),
    /// Changes the challenge's own settings as a link does: `r=2 w=2`.
    TuneAll(String),
    /// Takes the author's solution of the challenge.
    ShowSolution,
    /// Sends a put with hints off, and drops its write to the second replica. The settings are then restored.
    MissWrite(Request),
    /// Makes a node's messages take ten times as long. Any other slow node returns to normal speed, since factors multiply on a link.
    SlowDown(NodeId),
    /// Lets a running member leave, or removes one that is down. It is refused unless the change would come to its end.
    Remove(NodeId),
    /// Lets a node that has left join again. It is refused likewise.
    Rejoin(NodeId),
    /// Starts a workload, such as [`Session::TRAFFIC`](crate::Session::TRAFFIC), and plays it in real time. Until it ends, or
    /// [`Act::StopWorkloads`] ends it, an action happens at the moment on screen.
    RunTraffic(Workload),
    /// Changes the [rate](crate::Session::traffic_rate) of the playground's traffic to this many requests a second.
    Rate(u32),
}

/// Carries out an action. If the last action was a move of the same control, `continued` is the state from before that move.
pub(crate) fn carry_out(
    deck: &mut Deck,
    activity: &mut Activity,
    action: Action,
    motion: Motion,
    continued: Option<&Checkpoint>,
) -> Result<(), Refusal> {
    let stops_traffic = traffic::needs_quiet(&action, &deck.run) && activity.has_traffic(deck);
    if !stops_traffic {
        return route(deck, activity, action, motion, continued);
    }
    traffic::stop(deck, activity)?;
    let stopped = deck.run.position();
    route(deck, activity, action, motion, continued)?;
    traffic::tell_of_stop(deck, activity, stopped);
    Ok(())
}

fn route(
    deck: &mut Deck,
    activity: &mut Activity,
    action: Action,
    motion: Motion,
    continued: Option<&Checkpoint>,
) -> Result<(), Refusal> {
    match action {
        Action::RunTraffic(workload) => traffic::start(deck, activity, workload)?,
        Action::Rate(rate) => traffic::set_rate(deck, activity, rate, motion)?,
        Action::Ask(request) => {
            let turn = Turn::of_request(&request, &deck.playback);
            add_to_story(deck, activity, &turn, motion, |deck, activity| {
                requests::send(deck, activity, &request, &turn)
            })?;
        }
        Action::Act(act) => {
            // A stop uses no setting, so the run does not adopt those of a comparison's right side.
            if act == Act::StopWorkloads && !deck.run.is_scripted() {
                deck.end_comparison();
            }
            let turn = Turn::of_act(&act).in_menu(&deck.playback);
            add_to_story(deck, activity, &turn, motion, |deck, _| deck.act(act))?;
        }
        Action::ActAll(acts, label) => {
            let turn = acts.first().map_or(Turn::Next, Turn::of_act);
            add_to_story(deck, activity, &turn, motion, |deck, _| deck.act_all(acts, &label))?;
        }
        Action::OnMessage(message, deed) => {
            // The message might arrive on the way to an earlier action's outcome, so this action happens where the clock stands.
            clock::pause(deck, activity);
            turn::act_and_play(deck, activity, motion, |deck, _| deck.act(Act::ToMessage { message, deed }))?;
        }
        Action::Cut => add_to_story(deck, activity, &Turn::Now, motion, faults::cut_chosen_side)?,
        Action::Join(name, dead) => experiments::members::join(deck, activity, &name, dead)?,
        Action::Set(setting) => response::change_setting(deck, activity, &setting, motion, continued)?,
        Action::Experiment(experiment, key, until) => {
            experiments::run(deck, activity, experiment, &key, until, motion)?;
        }
        Action::MissWrite(request) => experiments::missed_write::run(deck, activity, &request, motion)?,
        Action::SlowDown(node) => faults::slow_down(deck, activity, node, motion)?,
        Action::Remove(node) => experiments::members::remove(deck, activity, node, motion)?,
        Action::Rejoin(node) => experiments::members::rejoin(deck, activity, node, motion)?,
        Action::Ring(change) => {
            views::following_key(deck, activity, |deck, activity| {
                rings::change(deck, activity, &change, continued)
            })?;
        }
        Action::Restart(restart) => restarts::restart(deck, restart),
        Action::Compare(versus) => {
            deck.compare_story(versus.as_deref())?;
            // The Quorum view describes settings, not a story, so its tab does not stay picked.
            deck.stage.set_view(deck.stage.view().filter(|view| *view != StageView::QUORUM));
        }
        Action::EndComparison => deck.end_comparison(),
        Action::StartOver => branches::reset(deck, activity)?,
        Action::ChooseBranch(id) => {
            deck.end_comparison();
            branches::choose(deck, id);
        }
        Action::CopyBranch => {
            deck.end_comparison();
            branches::copy(deck);
        }
        Action::RenameBranch(id, name) => branches::rename(deck, id, &name),
        Action::RemoveBranch(id) => branches::remove(deck, id),
        Action::ForTask(act) => lesson::act_for_task(deck, activity, act, motion)?,
        Action::SolveTask(number) => lesson::solve_task(deck, activity, number, motion),
        Action::Tune(tunable, value) => {
            challenge::tune(deck, activity, tunable, &value).map_err(Refusal::failed)?;
        }
        Action::TuneAll(settings) => {
            challenge::tune_all(deck, activity, &settings).map_err(Refusal::failed)?;
        }
        Action::ShowSolution => challenge::show_solution(deck, activity).map_err(Refusal::failed)?,
    }
    Ok(())
}
