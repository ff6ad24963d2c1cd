//! Everything that a visitor does is an [`Intent`], and goes through [`Session::handle`](crate::Session::handle).

use crate::actions::Action;
use crate::actions::seek::Seek;
use crate::activity::workbench::Sender;
use crate::history::bookmark::Bookmark;
use crate::playback::clock::Speed;
use crate::stage::sketch::Drag;
use crate::stage::sliders::Quorum;
use ringside_core::{NodeId, RequestId};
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
    /// Sets the number of clients that write in the runs that Guarantees searches, up to
    /// [`Search::MAX_WRITERS`](ringside_sim::explore::find::Search::MAX_WRITERS).
    Writers(u32),
    /// Sets the visitor's run aside for a counterexample, whose comparison opens with this remedy.
    Counterexample(ScenarioFile, Option<String>),
    /// Steps through a request that has ended, in a *close-up* without the other requests, or returns to the traffic where it was.
    /// Whatever else changes the run or leaves the request returns there first.
    CloseUp(Option<RequestId>),
    /// Touches the stage, or a node on it. The worst case gives way to the run, and so does the playground's comparison.
    /// A node counts for the side of a partition that is being chosen, for a task that asks for nodes, or for the reader's choice
    /// of the nodes that crash. In the playground, a node pauses the request that is playing, until an action or a touch beside the nodes.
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
    /// The *Next* of a lesson on the page. It shows the answer to an open question, does a task that the reader has not tried, goes
    /// to the next stop, or shows the takeaways.
    NextInLesson,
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
    /// Repeats an embed's story as its author wrote it, or in its first case.
    ResetChoices,
    /// Sets whether playback starts over after a rest.
    Loop(bool),
    /// Performs a program's actions where the clock stands, and leaves the clock there. They discard the future that they replace.
    /// The setup is the run's own, or has one more machine.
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
