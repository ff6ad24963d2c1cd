//! Undo, and the rule that a refusal changes nothing. Both return to what was noted before an action.

pub(crate) mod bookmark;
pub(crate) mod replaced;
mod skipped;

use crate::actions::checkpoint::Checkpoint;
use crate::actions::restarts::Restart;
use crate::actions::rings::RingChange;
use crate::actions::settings::Setting;
use crate::actions::{self, Action, guide, turn, views};
use crate::activity::Activity;
use crate::deck::{Deck, OfRecording};
use crate::playback::Motion;
use crate::refusal::Refusal;
use crate::run::{Run, label};
use crate::stage::sliders::Quorum;
use crate::status::{Status, StatusKind};
use bookmark::Bookmark;
use replaced::AtStake;
use ringside_scene::{Experiment, Movable, StageView};
use ringside_sim::challenge::Tunable;
use ringside_sim::{Act, Recording};
use skipped::{Seen, Skipped};
use std::mem::{Discriminant, discriminant};

pub(crate) const NOTHING_TO_UNDO: &str = "Nothing to undo: there was no manual action.";
/// The most actions that are remembered. Beyond them, Undo takes back the run's manual actions one by one.
const MOST_ENTRIES: usize = 200;

/// The actions that Undo can take back, oldest first.
#[derive(Debug, Default)]
pub(crate) struct History {
    entries: Vec<Entry>,
    /// The control that the last action moved, while a further move of it counts as the same action.
    moving: OfRecording<Option<MovedControl>>,
    /// What the last action has replaced of the visitor's run or settings, until the visitor moves on.
    replaced: OfRecording<Option<String>>,
    /// The picture before a drag that has moved the clock, until the drag's action or until the visitor moves on.
    before_drag: OfRecording<Option<Seen>>,
    /// The pending work that the last action or drag has skipped, until the visitor moves on.
    skipped: OfRecording<Option<Skipped>>,
}

/// The state before an action.
#[derive(Clone, Debug)]
struct Entry {
    /// The action, in a few words.
    label: String,
    bookmark: Bookmark,
    /// `None` for an action from before a reload.
    checkpoint: Option<Checkpoint>,
}

/// A control with several values. Consecutive moves of one such control count as one action.
#[derive(Clone, Debug, PartialEq, Eq)]
enum MovedControl {
    Quorum(Quorum),
    Named(String),
    Position(Movable),
    Tokens,
    Restart(Discriminant<Restart>),
    Tunable(Tunable),
}

impl MovedControl {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are buttons")]
    fn by(action: &Action) -> Option<Self> {
        Some(match action {
            Action::Set(Setting::Quorum(which, _)) => Self::Quorum(*which),
            Action::Set(Setting::Named(name, ..)) => Self::Named(name.clone()),
            Action::Ring(RingChange::Move(what, _)) => Self::Position(what.clone()),
            Action::Ring(RingChange::Tokens(_) | RingChange::TokensOf(_)) => Self::Tokens,
            Action::Restart(Restart::Seed(_)) => return None,
            Action::Restart(Restart::Setup(name, ..)) => Self::Named((*name).to_owned()),
            Action::Restart(restart) => Self::Restart(discriminant(restart)),
            Action::Tune(tunable, _) => Self::Tunable(*tunable),
            _ => return None,
        })
    }
}

/// The state that is compared before and after an action. If it is equal, the action had no effect and gets no entry.
#[derive(PartialEq, Eq)]
struct Digest {
    generation: u64,
    versus: Option<String>,
    /// A pending comparison has no `versus` until it has chosen its settings.
    awaits_comparison: bool,
    /// The name of the branch that the action renames or removes.
    other_name: Option<String>,
}

impl Digest {
    fn of(deck: &Deck, other: Option<u32>) -> Self {
        let other = deck.run.branches().iter().find(|branch| Some(branch.id) == other);
        Self {
            generation: deck.run.generation(),
            versus: deck.stage.versus(),
            awaits_comparison: deck.stage.pending.is_some(),
            other_name: other.map(|branch| branch.name.clone()),
        }
    }
}

impl History {
    /// Notes that the visitor has moved on from the last action. The next move of a control is an action of its own.
    pub(crate) fn end_move(&mut self) {
        self.moving = OfRecording::default();
        self.replaced = OfRecording::default();
        self.before_drag = OfRecording::default();
        self.skipped = OfRecording::default();
    }

    /// The sentences about what the last action has skipped, and what it has replaced of the visitor's run or settings.
    pub(crate) fn notice(&self, deck: &Deck) -> Option<&str> {
        let skipped = self.skipped(deck).map(|skipped| skipped.sentence.as_str());
        skipped.or_else(|| self.replaced.get(deck)?.as_deref())
    }

    /// Whether [`History::undo`] has something to take back.
    pub(crate) fn can_undo(&self, deck: &Deck, activity: &Activity) -> bool {
        !self.entries.is_empty()
            || deck.stage.comparison().is_some()
            || has_visitors_actions(deck, activity) && deck.run.can_undo()
    }

    fn moving(&self, deck: &Deck) -> Option<MovedControl> {
        self.moving.get(deck)?.clone()
    }

    /// Makes a change or, if that is refused halfway, none.
    pub(crate) fn all_or_nothing(
        &mut self,
        deck: &mut Deck,
        activity: &mut Activity,
        change: impl FnOnce(&mut Self, &mut Deck, &mut Activity) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let branch = deck.run.mark(deck.run.branch());
        let progress = activity.progress(deck);
        let stage = deck.stage.clone();
        let playback = deck.playback.clone();
        let moving = self.moving(deck);
        let Err(refusal) = change(self, deck, activity) else { return Ok(()) };
        // This bypasses `Deck::change_run`, which would end the modes that are restored here.
        deck.run.restore(&branch);
        activity.return_to(deck, progress)?;
        deck.stage.restore(stage);
        deck.playback = playback;
        self.moving = OfRecording::new(deck, moving);
        Err(refusal)
    }

    /// Carries out an action. If that changes anything, the state before it becomes an entry.
    pub(crate) fn carry_out(
        &mut self,
        deck: &mut Deck,
        activity: &mut Activity,
        action: Action,
        motion: Motion,
    ) -> Result<(), Refusal> {
        deck.stage.release_slider();
        // Under traffic, requests have run under each value of a control, so no move replaces another.
        let moved = MovedControl::by(&action).filter(|_| !activity.has_traffic(deck));
        let continues = moved.is_some() && moved == self.moving(deck) && !deck.run.branch().is_named();
        let other =
            if let Action::RenameBranch(id, _) | Action::RemoveBranch(id) = action { Some(id) } else { None };
        let seen = self.before_drag.get(deck).cloned().flatten().or_else(|| Seen::of(deck, activity));
        // A further move of a control replaces the last, and so skips the same work.
        let still_skipped = self.skipped(deck).filter(|_| continues).cloned();
        if other.is_none() && !matches!(action, Action::OnMessage(..) | Action::CopyBranch) {
            skip_to_end_of_last_action(deck, activity);
        }
        let bookmark = Bookmark::of(deck, activity);
        let checkpoint = Checkpoint::of(deck, activity, other);
        let fixed_label = fixed_label(deck.run.recording(), &action);
        let at_stake = AtStake::in_action(&action);
        let branch = deck.run.branch().id;
        let before = Digest::of(deck, other);
        let continued = self.entries.last_mut().filter(|_| continues);
        let earlier = continued.as_ref().and_then(|entry| entry.checkpoint.as_ref());
        actions::carry_out(deck, activity, action, motion, earlier)?;
        if Digest::of(deck, other) == before {
            return Ok(());
        }
        let begun = replaced::first_new_action(&bookmark, deck.run.recording())
            .filter(|_| at_stake != AtStake::Nothing);
        let label = fixed_label.unwrap_or_else(|| label_of_result(&deck.run, activity, branch));
        let first = continued.as_ref().map_or(&bookmark, |entry| &entry.bookmark);
        let has_changed_run = first.link.acts != deck.run.recording().acts();
        self.replaced = OfRecording::new(deck, at_stake.lost(first, deck.run.recording()));
        match continued {
            Some(last) => last.label = format!("{label}, and the moves before it"),
            None => self.entries.push(Entry { label, bookmark, checkpoint: Some(checkpoint) }),
        }
        self.entries.drain(..self.entries.len().saturating_sub(MOST_ENTRIES));
        self.moving = OfRecording::new(deck, moved);
        self.skipped = OfRecording::new(deck, still_skipped.filter(|_| has_changed_run));
        if let Some((seen, begun)) = seen.zip(begun) {
            self.tell_skipped(deck, activity, &seen, begun);
        }
        Ok(())
    }

    /// Takes back the last action.
    pub(crate) fn undo(
        &mut self,
        deck: &mut Deck,
        activity: &mut Activity,
        motion: Motion,
    ) -> Result<(), Refusal> {
        deck.stage.release_slider();
        self.end_move();
        let Some(Entry { label, bookmark, checkpoint }) = self.entries.last() else {
            return undo_from_link(deck, activity);
        };
        let settings = deck.stage.tuned_config(&deck.run);
        let compared = deck.stage.comparison().is_some();
        if let Some(checkpoint) = checkpoint {
            checkpoint.rewind(deck, activity)?;
            restage(deck, activity, bookmark)?;
        } else {
            self.reopen(deck, activity, bookmark, motion)?;
        }
        let mut said = Status::new(StatusKind::Undone, format!("Undone: {label}."));
        // In a comparison, the controls show the right side's settings, which are not in force.
        if !compared && deck.stage.comparison().is_none() {
            let restored = replaced::restored(&settings, &deck.stage.tuned_config(&deck.run));
            said = said.followed_by(Status::plain(restored));
        }
        deck.playback.set_status(said);
        self.entries.pop();
        Ok(())
    }
}

/// Moves the clock past the action that is playing, so that Undo will not return to the middle of it.
fn skip_to_end_of_last_action(deck: &mut Deck, activity: &Activity) {
    if activity.has_traffic(deck) {
        return;
    }
    let is_watching =
        deck.playback.playing() && activity.is_playground(&deck.run) && deck.stage.comparison().is_none();
    deck.skip_to_outcome();
    if is_watching {
        turn::go_to_end_of_action(&mut deck.run, &mut deck.playback);
    }
}

/// Takes back a comparison or a manual action that came with a link, and so has no entry.
fn undo_from_link(deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
    let said = if deck.stage.comparison().is_some() {
        deck.end_comparison();
        "Undone: Compare.".to_owned()
    } else {
        deck.playback.halt();
        has_visitors_actions(deck, activity)
            .then(|| deck.change_run(Run::undo))
            .flatten()
            .ok_or_else(|| Refusal::new(NOTHING_TO_UNDO))?
    };
    if deck.run.lacks_opening() && deck.run.recording().acts().is_empty() {
        deck.replace_recording(Recording::open(deck.run.file_with_opening(), Vec::new()));
        guide::begin_opening(deck, activity, Motion::Jumps);
    }
    deck.playback.set_status(Status::new(StatusKind::Undone, said));
    Ok(())
}

/// Whether the run's manual actions are the visitor's. Those of the opening and of a challenge are not.
fn has_visitors_actions(deck: &Deck, activity: &Activity) -> bool {
    let is_attempt = activity.challenge().is_some_and(|challenge| challenge.is_attempt(&deck.run));
    let has_only_opening = !deck.run.recording().acts().is_empty() && deck.run.visitors_acts().is_empty();
    !activity.is_opening(deck) && !has_only_opening && !is_attempt
}

/// Shows what the stage showed before an action. A tab that was picked since then stays. So does a typed key, except in the
/// playground, whose field names the key of the picture.
fn restage(deck: &mut Deck, activity: &Activity, before: &Bookmark) -> Result<(), Refusal> {
    if activity.is_playground(&deck.run) || !deck.stage.has_key_text() {
        deck.stage.set_key_text(before.typed_key());
    }
    if let Some(versus) = &before.versus {
        let spot = deck.run.spot();
        deck.compare_story(Some(versus))?;
        if let Some(compared) = deck.stage.compared_mut() {
            compared.set_return_spot(spot);
        }
    } else if before.looks_up {
        views::look_up(deck);
    }
    if deck.stage.view().is_none() && !deck.stage.shows_guarantees() {
        // The worst case appears while a slider is dragged, so it is part of the action and does not return.
        deck.stage.set_view(before.view.filter(|view| *view != StageView::WHAT_IF));
    }
    Ok(())
}

/// The label of an action that has no [`fixed_label`]: the manual action that it has added to the branch with the number `before`, or
/// else the name of its new branch.
fn label_of_result(run: &Run, activity: &Activity, before: u32) -> String {
    let is_design = activity.challenge().is_some_and(|challenge| challenge.changed_design(run).is_some());
    match run.recording().acts().last() {
        Some(last) if run.branch().id == before && !is_design => label(run.recording(), &last.act),
        Some(_) | None => run.branch().name.clone(),
    }
}

/// The label that follows "Undone:" for an action; `None` if it is named after its branch, or after the manual action that it adds.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are named after their result")]
fn fixed_label(recording: &Recording, action: &Action) -> Option<String> {
    Some(match action {
        Action::Ask(request) => request.label(),
        Action::Act(Act::StopWorkloads) => "Stop".to_owned(),
        Action::Act(act) => label(recording, act),
        Action::Experiment(experiment, ..) => experiment.label().to_owned(),
        Action::Set(Setting::Quorum(which, to)) => format!("{} = {to}", which.name()),
        Action::Set(Setting::ReadAndWrite(r, w)) => format!("R = {r}, W = {w}"),
        Action::Set(Setting::Named(name, word, _)) => format!("{name} = {word}"),
        Action::MissWrite(_) => Experiment::MissWrite.label().to_owned(),
        Action::SlowDown(node) => format!("slow down {}", recording.setup().names.get(node.index())?),
        Action::Remove(node) => format!("remove {}", recording.setup().names.get(node.index())?),
        Action::Rejoin(node) => format!("join {}", recording.setup().names.get(node.index())?),
        Action::RunTraffic(_) => "Run traffic".to_owned(),
        Action::Rate(rate) => format!("{rate} requests a second"),
        Action::Compare(_) => "Compare".to_owned(),
        Action::EndComparison => "the end of the comparison".to_owned(),
        Action::StartOver => "Start over".to_owned(),
        Action::ChooseBranch(_) => "the switch to another branch".to_owned(),
        Action::RenameBranch(..) => "the new name of a branch".to_owned(),
        Action::RemoveBranch(_) => "the removal of a branch".to_owned(),
        _ => return None,
    })
}
