//! The entry point: everything that a visitor does is an [`Intent`], and goes through [`Session::handle`].

pub(crate) mod bookmark;
mod refusal;
pub(crate) mod undo;

pub use refusal::Refusal;

use crate::clock::Speed;
use crate::{Action, Answer, Bookmark, Drag, Quorum, RingChange, Seek, Sender, Session, Topic};
use ringside_core::NodeId;
use ringside_scene::StageView;
use ringside_sim::tuning::{Cases, Pick, Tune};
use ringside_sim::{Act, ScenarioFile, Setup};

/// Something that a visitor, or a program, wants of a session.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Intent {
    /// Does something that Undo takes back.
    Do(Box<Action>),
    /// Takes back the last [`Action`]. Consecutive moves of one control count once.
    Undo,
    /// Moves the clock.
    Seek(Seek),
    /// Sets a manual speed, or returns to the automatic pace.
    Speed(Option<Speed>),
    /// Shows what a bookmark of this run was left at. A part that cannot be shown becomes a warning.
    Resume(Box<Bookmark>),
    /// Picks a view, or lets the stage follow the story.
    View(Option<StageView>),
    /// Opens Guarantees for the visitor's own run.
    Guarantees,
    /// Sets the visitor's run aside for a counterexample, whose comparison opens with this remedy.
    Counterexample(ScenarioFile, Option<String>),
    /// Sets the visitor's run aside for a topic, or returns to it.
    Topic(Option<Topic>),
    /// Touches the stage, or a node on it. The worst case gives way to the run, and so does the playground's comparison.
    /// A node counts for the side of a partition that is being
    /// chosen, for a task that asks for nodes, or for the reader's choice of those that crash.
    Touch(Option<NodeId>),
    /// Shows what the release of a gesture would do, or the run again.
    Drag(Option<Drag>),
    /// A slider is being dragged and has this value, or no longer is.
    Slide(Option<(Quorum, u32)>),
    /// A key was typed.
    TypeKey(String),
    /// Enters or leaves the workbench.
    Workbench(bool),
    /// In the workbench, sets how requests are sent.
    Sender(Sender),
    /// In the workbench, begins or ends the choice of one side of a partition.
    ChooseSide(Option<Vec<NodeId>>),
    /// Answers the question of the current stop with a choice, from 1.
    Answer(u32),
    /// Answers that the challenge cannot be done.
    Impossible,
    /// Plays the failure of the challenge's requirement with this index.
    Watch(usize),
    /// Has an embed take its scenario's lesson.
    BeginLesson,
    /// Has an embed take its scenario's challenge.
    BeginChallenge,
    /// Lets the reader of an embed change these parts of its story as it stands.
    BeginTuning(Tune),
    /// Lets the reader of an embed choose among these cases too, and shows the first.
    BeginCases(Cases),
    /// Repeats an embed's story with these changes to the choices so far, and shows the corresponding moment.
    Choose(Vec<Pick>),
    /// Repeats it as its author wrote it, or in its first case.
    ResetChoices,
    /// Sets whether playback starts over after a rest.
    Loop(bool),
    /// Performs a program's actions, and leaves the clock there: see [`Session::apply`].
    Apply(Vec<Act>, Option<Box<Setup>>),
    /// Sets the status line.
    Say(String),
    /// Shows a warning. Playback would replace it, so the clock goes to its outcome and pauses.
    Warn(String),
}

impl From<Action> for Intent {
    fn from(action: Action) -> Self {
        Self::Do(Box::new(action))
    }
}

impl From<Seek> for Intent {
    fn from(seek: Seek) -> Self {
        Self::Seek(seek)
    }
}

impl Session {
    /// Carries out an intent.
    ///
    /// # Errors
    /// Why it is not possible now. The session is then as it was.
    pub fn handle(&mut self, intent: impl Into<Intent>) -> Result<(), Refusal> {
        let intent = intent.into();
        let meant = if self.is_topic() { self.meant_in_topic(intent)? } else { Some(intent) };
        meant.map_or(Ok(()), |intent| self.route(intent))
    }

    fn route(&mut self, intent: Intent) -> Result<(), Refusal> {
        match intent {
            Intent::Do(ref action)
                if let Action::Ring(RingChange::Move(what, position)) = &**action
                    && self.tuning().is_some() =>
            {
                self.move_in_figure(what.clone(), *position)?;
            }
            Intent::Do(action) => self.all_or_nothing(|session| session.undoably(*action))?,
            Intent::Undo => self.all_or_nothing(Self::take_back)?,
            Intent::Seek(seek) => self.seek(seek),
            Intent::Speed(speed) => self.set_speed(speed),
            Intent::Resume(bookmark) => {
                self.set_workbench(bookmark.is_workbench);
                self.resume(&bookmark);
            }
            Intent::View(view) => self.pick_view(view),
            Intent::Guarantees => self.show_guarantees(),
            Intent::Counterexample(file, remedy) => self.open_counterexample(file, remedy),
            Intent::Topic(Some(topic)) => self.open_topic(topic)?,
            Intent::Topic(None) => self.leave_topic(),
            Intent::Touch(Some(node))
                if let Some(pick) = self.tuning().and_then(|tuning| tuning.toggled(node)) =>
            {
                self.choose(vec![pick])?;
            }
            Intent::Touch(_) if self.is_playground() && self.comparison().is_some() => {
                self.undoably(Action::EndComparison)?;
            }
            Intent::Touch(node) => self.touch(node),
            Intent::Drag(drag) if self.tuning().is_some() => self.drag_in_figure(drag)?,
            Intent::Drag(drag) => self.drag(drag),
            Intent::Slide(slider) => self.slide(slider),
            Intent::TypeKey(text) => self.type_key(text),
            Intent::Workbench(is_open) => self.set_workbench(is_open),
            Intent::Sender(sender) => self.workbench_mut()?.sender = sender,
            Intent::ChooseSide(side) => self.workbench_mut()?.side = side,
            Intent::Answer(choice) => self.choose_answer(choice)?,
            Intent::Impossible => self.say_impossible().map_err(Refusal::failed)?,
            Intent::Watch(requirement) => self.watch(requirement, self.jumps),
            Intent::BeginLesson => self.teach(),
            Intent::BeginChallenge => self.begin_challenge().map_err(Refusal::failed)?,
            Intent::BeginTuning(tune) => self.begin_tuning(tune)?,
            Intent::BeginCases(cases) => self.begin_cases(cases)?,
            Intent::Choose(picks) => self.choose(picks)?,
            Intent::ResetChoices => self.reset_choices()?,
            Intent::Loop(loops) => self.playback.set_loop(loops),
            Intent::Apply(acts, setup) => {
                let apply =
                    |session: &mut Self| session.apply(acts, setup.map(|setup| *setup)).map_err(Refusal::new);
                self.all_or_nothing(|session| session.on_both_sides(apply))?;
            }
            Intent::Say(status) => self.say(status),
            Intent::Warn(warning) => {
                self.skip_to_outcome();
                self.pause();
                self.warn(&warning);
            }
        }
        self.forget_missing_nodes();
        self.offer_tune();
        // Before its first stop, a lesson begins again.
        if self.lesson_step() == 0 && !self.is_seeking() {
            self.record(Answer::Reset);
        }
        Ok(())
    }

    fn touch(&mut self, node: Option<NodeId>) {
        self.leave_worst_case();
        self.end_tour();
        let Some(node) = node else { return };
        match self.workbench_mut().ok().and_then(|workbench| workbench.side.as_mut()) {
            Some(side) if side.contains(&node) => side.retain(|other| *other != node),
            Some(side) => side.push(node),
            None => self.pick_node(node),
        }
    }
}
