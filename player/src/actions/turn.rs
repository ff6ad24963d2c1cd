//! When an action happens in the playground: after the end of the action before it, unless the visitor has paused midway for it.
//!
//! Under [traffic](super::traffic), no action waits.
//!
//! `Effect` in `ringside-sim` says when a request has finished, as it does for the untimed steps of a file.

use super::requests::Request;
use super::{guide, response, traffic};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::outcome::recovers;
use crate::playback::{Motion, Playback};
use crate::refusal::Refusal;
use crate::run::Run;
use ringside_core::Key;
use ringside_scene::{Performed, StageView, absence};
use ringside_sim::Act;
use ringside_sim::recording::Effect;

/// Whether an action waits for the one before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// The action always waits.
    Next,
    /// The action changes settings or the ring. It waits too, even for an opening that has not begun, since it is shown on that put.
    Setting,
    /// The action happens where the visitor has paused. A fault always does.
    Now,
    /// A get of this key is sent where the visitor has paused, if a replica is stale there.
    Get(Key),
}

impl Turn {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are no faults")]
    pub(super) const fn of_act(act: &Act) -> Self {
        match act {
            Act::Crash(_)
            | Act::Pause(_)
            | Act::Wipe(_)
            | Act::RestartOld(_)
            | Act::Partition(_)
            | Act::Link(_)
            | Act::Slow { .. }
            | Act::Hold(_)
            | Act::Drop { .. }
            | Act::Duplicate { .. }
            | Act::Corrupt { .. }
            | Act::ToMessage { .. } => Self::Now,
            _ => Self::Next,
        }
    }

    pub(super) fn of_request(request: &Request, playback: &Playback) -> Self {
        let usual = request.read_key().map_or(Self::Next, Self::Get);
        if request.has_own_nodes() { usual.in_menu(playback) } else { usual }
    }

    /// The turn of an action that a node's menu offers. If the menu has paused a request, the action happens at the moment on screen.
    pub(super) fn in_menu(self, playback: &Playback) -> Self {
        if playback.holds_request() { Self::Now } else { self }
    }
}

/// Lets the last action play out, performs another one, and plays to its outcome.
pub(super) fn add_to_story(
    deck: &mut Deck,
    activity: &mut Activity,
    turn: &Turn,
    motion: Motion,
    act: impl FnOnce(&mut Deck, &mut Activity) -> Result<(), Refusal>,
) -> Result<(), Refusal> {
    if deck.run.is_scripted() && deck.stage.comparison().is_some() {
        return deck.on_both_sides(|deck| act(deck, activity));
    }
    let resumes_request = deck.playback.holds_request() && *turn == Turn::Now;
    response::adopt_right_side(deck, activity)?;
    let has_left_balance = guide::leave_balance(deck, activity);
    wait_for(deck, activity, turn);
    act_and_play(deck, activity, motion, act)?;
    if resumes_request && !deck.playback.playing() {
        deck.playback.finish_interrupted(&mut deck.run, motion);
    }
    if has_left_balance {
        // The tab was that of the experiment, and not the visitor's pick.
        deck.stage.set_view(deck.stage.view().filter(|view| *view != StageView::REBALANCING));
        let begins = deck.run.recording().acts().last().map_or(0, |last| last.after + 1);
        activity.set_prelude(deck, begins..=u64::MAX, guide::TOKENS_ARE_BACK);
    }
    if deck.run.is_scripted() {
        // The reader of an embed needs a view with nodes in order to act again.
        deck.stage.set_view(Some(StageView::home(deck.run.recording().setup())));
    }
    Ok(())
}

/// Performs an action where the clock stands, and plays to its outcome.
pub(super) fn act_and_play(
    deck: &mut Deck,
    activity: &mut Activity,
    motion: Motion,
    act: impl FnOnce(&mut Deck, &mut Activity) -> Result<(), Refusal>,
) -> Result<(), Refusal> {
    // The workbench stays paused, since its visitor may be stepping through events.
    let plays_on =
        activity.has_traffic(deck) && (activity.is_playground(&deck.run) || deck.playback.playing());
    deck.run.take_acted();
    act(deck, activity)?;
    if plays_on {
        traffic::play_after_action(deck, motion);
        return Ok(());
    }
    let extent = activity.extent(&deck.run);
    if activity.plays_out(&deck.run) {
        deck.play_out(extent, motion);
    } else {
        deck.play_to_answer(extent, motion);
    }
    Ok(())
}

/// Ends a comparison and the opening, and jumps to the awaited outcome. It also completes an experiment whose slow links or
/// changed settings would otherwise stay.
pub(crate) fn finish_last_action(deck: &mut Deck, activity: &mut Activity) {
    deck.end_comparison();
    guide::end_opening(deck, activity);
    deck.skip_to_outcome();
    if let Some(end) = Performed::restores_at(deck.run.recording(), deck.run.position()) {
        deck.playback.go_to(&mut deck.run, end);
    }
}

/// Ends what the stage is busy with, and moves the clock to where an action happens. Outside the playground, that is where it stands.
pub(super) fn wait_for(deck: &mut Deck, activity: &mut Activity, turn: &Turn) {
    if activity.has_traffic(deck) {
        return deck.end_comparison();
    }
    if *turn != Turn::Setting && activity.is_playground(&deck.run) {
        let begun = deck.playback.waypoint(&deck.run).begun();
        deck.change_run(|run| run.drop_unseen_opening(begun));
    }
    finish_last_action(deck, activity);
    let Deck { run, playback, .. } = deck;
    if !activity.is_playground(run) {
        return;
    }
    playback.enter_request(run);
    // The first picture comes before the opening's put. An action that keeps that put must not precede it.
    let origin = run.start_of_opening();
    if *turn != Turn::Now && run.position() + 1 == origin {
        playback.go_to(run, origin);
        go_to_end_of_action(run, playback);
    }
    let interrupts = match turn {
        Turn::Next | Turn::Setting => false,
        Turn::Now => true,
        Turn::Get(key) => has_stale_replica(run, key),
    };
    if !interrupts || rests_at_stale_answer(run) {
        go_to_end_of_action(run, playback);
    }
}

/// Goes to where the requests so far have finished, and the hints for recovered nodes are delivered. A workload has no such end.
pub(crate) fn go_to_end_of_action(run: &mut Run, playback: &mut Playback) {
    while run.snapshot().loads == 0 {
        let here = run.position();
        let requests = run.end_of(Effect::Requests, here);
        match requests.max(end_of_recovery(run)).filter(|end| *end > here) {
            Some(end) => playback.go_to(run, end),
            None => break,
        }
    }
}

/// The position of the answer to a client's pending request; `None` if the client has no such request.
pub(super) fn answer_awaited_by(run: &mut Run, client: &str) -> Option<u64> {
    let here = run.position();
    let begun = run.recording().trace().ops().range(..run.requests_begun());
    let request = begun.iter().rfind(|op| op.client == client && op.end_by(here).is_none())?.request;
    let answer = |run: &Run| Some(run.recording().trace().op(request)?.end.as_ref()?.position);
    run.run_until(|run| answer(run).is_some());
    answer(run)
}

/// The position at which the hints are delivered that the latest restart or heal has made deliverable; `None` if no hint can be
/// delivered now.
fn end_of_recovery(run: &mut Run) -> Option<u64> {
    let here = run.position();
    run.end_of(Effect::Handoffs, here).filter(|end| *end > here)?;
    let acts = run.recording().trace().acts().take_while(|(position, _)| *position <= here);
    let recoveries = acts.filter(|(_, event)| matches!(event.act(), Some(act) if recovers(act)));
    let (recovery, _) = recoveries.last()?;
    run.end_of(Effect::Handoffs, recovery)
}

/// Whether the clock stands at a stale answer. Playback pauses there by itself, so the visitor has not chosen that moment.
fn rests_at_stale_answer(run: &Run) -> bool {
    let latest = run.recording().trace().ops().range(..run.requests_begun()).last();
    latest.is_some_and(|op| {
        op.end.as_ref().is_some_and(|end| end.position == run.position())
            && run.recording().missed_write(op).is_some()
    })
}

fn has_stale_replica(run: &Run, key: &Key) -> bool {
    let now = run.snapshot();
    let is_stale = |node| absence::missing(&now, node).iter().any(|(missed, _)| missed == key);
    now.owners(key).into_iter().filter(|node| now.nodes[node.index()].runs()).any(is_stale)
}
