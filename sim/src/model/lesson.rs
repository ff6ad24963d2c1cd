//! Lessons: the stops at which playback of a scenario pauses, each with a text, a question or a task for the visitor.
//!
//! A lesson never changes the run. The positions of its stops depend only on the recording, so a lesson continues on any branch
//! that a manual action creates.

use crate::model::act::{Act, Deed as ToMessage, LinkChange, Operation};
use crate::model::scenario::{Expected, Step, When};
use crate::model::tune::Tune;
use crate::model::vocabulary::SETTINGS;
use ringside_core::{Key, NodeId, Span, Time};

/// The lesson of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// Its place in the list of lessons, 1 to [`Lesson::MAX_NUMBER`].
    pub(crate) number: u32,
    /// The 1 to `Lesson::MAX_STOPS` points at which playback pauses, in chronological order. If the lesson has `tune`, its last
    /// stop may go back to an earlier time.
    pub stops: Vec<Stop>,
    /// Up to `Lesson::MAX_TAKEAWAYS` sentences on which it ends.
    pub takeaways: Vec<String>,
    /// What the reader may change at the last stop.
    pub tune: Tune,
}

/// A point at which playback pauses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// Its time. Events at exactly that time come before the stop, and manual actions after it.
    pub when: When,
    /// A few words, for its marker.
    pub name: String,
    /// The text shown at the stop; may be empty.
    pub say: String,
    /// The name of the view that it shows; `None` for that of the story.
    pub view: Option<&'static str>,
    /// The settings that it compares the run so far with, if any; see [`Versus`](crate::Versus).
    pub versus: Option<String>,
    /// The question, if any.
    pub question: Option<Question>,
    /// The task for the visitor, if any.
    pub task: Option<Task>,
}

/// A multiple-choice question that asks for a prediction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The question.
    pub ask: String,
    /// 2 to `Lesson::MAX_CHOICES` answers.
    pub choices: Vec<String>,
    /// The number of the correct choice, from 1.
    pub answer: u32,
    /// The explanation of the correct answer.
    pub because: String,
}

/// A task for the visitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The instruction.
    pub ask: String,
    /// How the page performs the task for visitors who would rather watch.
    pub way: Way,
    /// What must hold after the task; `None` if performing its actions is enough.
    pub done: Option<Expected>,
    /// The text shown once the task is done, which explains the result; may be empty.
    pub then: String,
}

/// How a task is done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Way {
    /// By a sequence of 1 to `Lesson::MAX_DEEDS` actions.
    Deeds(Vec<Deed>),
    /// By selecting these nodes, in any order.
    Select(Vec<NodeId>),
    /// By starting the run again with this many tokens per node.
    Vnodes(u32),
}

/// A manual action of a task, with its delay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deed {
    /// The delay after the previous action or, for the first one, after the stop.
    pub plus: Span,
    /// The action. An operation is renamed if its name is already taken.
    pub act: Act,
}

/// The position and time of a stop in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    /// The number of events before it.
    pub position: u64,
    /// The simulated time of the stop.
    pub at: Time,
}

impl Lesson {
    /// The highest number of a lesson.
    pub(crate) const MAX_NUMBER: u32 = 64;
    /// The most stops.
    pub(crate) const MAX_STOPS: usize = 64;
    /// The most takeaways.
    pub(crate) const MAX_TAKEAWAYS: usize = 5;
    /// The most answers to choose from.
    pub(crate) const MAX_CHOICES: usize = 5;
    /// The most actions of one task.
    pub(crate) const MAX_DEEDS: usize = 32;
    /// The longest name of a stop, in bytes.
    pub(crate) const MAX_NAME: usize = 60;
    /// The longest answer to choose, in bytes.
    pub(crate) const MAX_CHOICE: usize = 200;
    /// The longest of all other texts, in bytes.
    pub(crate) const MAX_TEXT: usize = 1_000;

    /// Every action of every task.
    pub(crate) fn deeds(&self) -> impl Iterator<Item = &Deed> {
        self.stops.iter().flat_map(Stop::deeds)
    }

    /// The store key that a stop's texts mention, such as `list` in “the replicas of the list”. `None` if they mention no key, or
    /// mention the one that is `shown` already. `steps` are those of the scenario.
    #[must_use]
    pub fn key_named<'a>(&'a self, stop: &Stop, steps: &'a [Step], shown: Option<&Key>) -> Option<&'a Key> {
        let acts = steps.iter().map(|step| &step.act).chain(self.deeds().map(|deed| &deed.act));
        let keys = acts.filter_map(operation).map(|operation| &operation.key);
        let named: Vec<&Key> = keys.filter(|key| stop.names(key)).collect();
        if named.iter().any(|key| Some(*key) == shown) { None } else { named.first().copied() }
    }
}

impl Stop {
    /// The actions of its task.
    pub fn deeds(&self) -> impl Iterator<Item = &Deed> {
        let deeds = match &self.task {
            Some(Task { way: Way::Deeds(deeds), .. }) => &deeds[..],
            Some(Task { way: Way::Select(_) | Way::Vnodes(_), .. }) | None => &[],
        };
        deeds.iter()
    }

    /// Whether its `say` has this key as code, between backticks.
    #[must_use]
    pub fn quotes(&self, key: &Key) -> bool {
        self.say.split('`').skip(1).step_by(2).any(|code| code == key.as_str())
    }

    /// Whether its `say` names this client, in capitals or not.
    #[must_use]
    pub fn names_client(&self, client: &str) -> bool {
        self.say.split(|letter: char| !letter.is_alphanumeric()).any(|word| word.eq_ignore_ascii_case(client))
    }

    /// Whether one of its texts has this key as a word.
    fn names(&self, key: &Key) -> bool {
        let question = self.question.iter().flat_map(|question| [&question.ask, &question.because]);
        let task = self.task.iter().flat_map(|task| [&task.ask, &task.then]);
        let mut texts = question.chain(task).chain([&self.say]);
        texts
            .any(|text| text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == key.as_str()))
    }

    /// The first action of its task that these manual actions leave undone. Each manual action matches one action of the task,
    /// except that one may change several settings.
    pub fn undone<'a>(&self, manual: impl IntoIterator<Item = &'a Act>) -> Option<&Deed> {
        let mut left: Vec<&Act> = manual.into_iter().collect();
        self.deeds().find(|deed| match left.iter().position(|act| deed.is_done_by(act)) {
            Some(at) if matches!(left[at], Act::Set(_)) => false,
            Some(at) => {
                left.remove(at);
                false
            }
            None => true,
        })
    }
}

impl Deed {
    /// Whether this manual action achieves what the task asks for, possibly in another way.
    fn is_done_by(&self, done: &Act) -> bool {
        /// Whether an action keeps messages from arriving: all of them, those of a kind, or a single one.
        const fn stops_messages(act: &Act) -> bool {
            matches!(
                act,
                Act::Partition(_)
                    | Act::Link(LinkChange { cut: Some(true), .. })
                    | Act::Hold(_)
                    | Act::Drop { .. }
                    | Act::ToMessage { deed: ToMessage::Hold | ToMessage::Drop, .. }
            )
        }
        match (&self.act, done) {
            (Act::Operation(wanted), Act::Operation(done)) => same_kind_and_key(wanted, done),
            (Act::Set(wanted), Act::Set(done)) => SETTINGS
                .iter()
                .all(|setting| setting.written(wanted).is_none() || setting.written(done).is_some()),
            (
                Act::Release(_),
                Act::Release(_) | Act::ToMessage { deed: ToMessage::Release | ToMessage::Deliver, .. },
            ) => true,
            (Act::Join(_), Act::Join(_)) => true,
            (Act::Crash(node), done) => done.stops() == Some(*node),
            (Act::Restart(node), done) => done.starts() == Some(*node),
            (wanted, done) if stops_messages(wanted) => stops_messages(done),
            (wanted, done) => wanted.name() == done.name() && wanted.nodes() == done.nodes(),
        }
    }
}

/// The operation, if the action is one.
pub(crate) const fn operation(act: &Act) -> Option<&Operation> {
    if let Act::Operation(operation) = act { Some(operation) } else { None }
}

/// Whether two operations are of the same kind (put, get or delete) and on the same key.
pub(crate) fn same_kind_and_key(one: &Operation, other: &Operation) -> bool {
    one.key == other.key && one.kind.name() == other.kind.name()
}
