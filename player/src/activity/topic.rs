//! A topic: a lesson without its questions and tasks. It is a session of its own, which holds the visitor's meanwhile.

use super::Activity;
use crate::stage::tried::Tried;
use crate::{Action, Intent, Refusal, RingChange, Seek, Session};
use ringside_scene::text;
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::{Choices, Pick, Tuner};

/// A topic to open.
#[derive(Clone, Debug)]
pub struct Topic {
    name: String,
    file: ScenarioFile,
    stop: usize,
    choices: String,
}

impl Topic {
    /// The lesson of a built-in scenario, at the stop with this index or else at its last.
    #[must_use]
    pub fn new(name: &str, file: ScenarioFile, stop: usize) -> Self {
        Self { name: name.to_owned(), file, stop, choices: String::new() }
    }

    /// With choices for its last stop, as [`Session::topic_choices`] writes them.
    #[must_use]
    pub fn with_choices(self, choices: &str) -> Self {
        Self { choices: choices.to_owned(), ..self }
    }
}

impl Session {
    /// The visitor's own session, while a topic stands in for it.
    pub fn behind_topic(&self) -> Option<&Self> {
        if let Activity::Topic { own, .. } = &self.activity { Some(own) } else { None }
    }

    /// Whether it shows a topic.
    pub const fn is_topic(&self) -> bool {
        matches!(self.activity, Activity::Topic { .. })
    }

    /// The visitor's choices in a topic, such as `r=2 w=1`, `down=A,C` or `token.F=60`. Empty without any.
    pub fn topic_choices(&self) -> String {
        let Activity::Topic { choices, .. } = &self.activity else { return String::new() };
        let file = self.opened_file();
        let number = |position| file.ring_options().number(position);
        let write = |pick| match pick {
            Pick::Setting(tunable, value) => format!("{}={value}", tunable.name()),
            Pick::Vnodes(vnodes) => format!("vnodes={vnodes}"),
            Pick::Key(key, position) => format!("key.{key}={}", number(position)),
            Pick::Token(node, position) => format!("token.{}={}", file.setup().name(node), number(position)),
            Pick::Down(nodes) => {
                format!(
                    "down={}",
                    nodes.iter().map(|node| file.setup().name(*node)).collect::<Vec<_>>().join(",")
                )
            }
            Pick::Case(_) | _ => unreachable!("a topic has no other choices"),
        };
        choices.picks().map(write).collect::<Vec<_>>().join(" ")
    }

    /// The choices with which a lesson's last stop opens.
    pub(crate) fn kept_choices(&self) -> Choices {
        if let Activity::Topic { choices, .. } = &self.activity {
            choices.clone()
        } else {
            Choices::default()
        }
    }

    pub(crate) fn keep_choices(&mut self, kept: Choices) {
        if let Activity::Topic { choices, .. } = &mut self.activity {
            *choices = kept;
        }
    }

    /// The figure on which a topic ends, as an embed opens it; `None` outside a topic, or if that has nothing to try.
    pub fn figure_of_topic(&self) -> Option<Self> {
        let file =
            Some(self.opened_file()).filter(|file| self.is_topic() && !file.lesson_tune().is_empty())?;
        let tried = Tried::of(file).ok()?;
        let mut figure = Self::open_scripted(file.clone(), Vec::new()).named(self.name().map(str::to_owned));
        figure.run_to_end();
        figure.seek(Seek::FigureAt(tried.spot().at));
        figure.inputs.view = tried.view;
        figure.begin_tuning(file.lesson_tune()).ok()?;
        Some(figure)
    }

    pub(crate) fn open_topic(&mut self, Topic { name, file, stop, choices }: Topic) -> Result<(), Refusal> {
        let stops = file.scenario().lesson.as_ref().map(|lesson| lesson.stops.len());
        let stops = stops.ok_or_else(|| Refusal::new("a topic needs a scenario with a lesson"))?;
        self.leave_topic();
        self.leave_counterexample();
        self.pause();
        let choices = read_choices(&file, &choices);
        let mut topic = Self::open(file.as_topic(), Vec::new()).named(Some(name));
        topic.run.set_file(file);
        let own = Box::new(self.become_session(topic));
        self.activity = Activity::Topic { own, choices: choices.clone().unwrap_or_default() };
        self.go_to_stop(stop.min(stops - 1));
        if let Err(why) = choices {
            self.warn(&Refusal::because("The choices of this link cannot be used", why).to_string());
        }
        Ok(())
    }

    pub(crate) fn leave_topic(&mut self) {
        if self.is_topic()
            && let Activity::Topic { own, .. } = self.activity.take()
        {
            self.become_session(*own);
        }
    }

    /// What an intent means in a topic, whose clock only goes from stop to stop and whose run nothing changes. `None` if it has no effect.
    pub(crate) fn meant_in_topic(&mut self, intent: Intent) -> Result<Option<Intent>, Refusal> {
        let step = self.lesson_step();
        let stops = self.lesson().map_or(0, |lesson| lesson.stops.len());
        let is_at_stop = self.stop_here().is_some();
        Ok(match intent {
            Intent::Seek(Seek::Play | Seek::Next | Seek::NextStop | Seek::Forward(_)) => {
                (step < stops).then_some(Seek::NextStop.into())
            }
            Intent::Seek(Seek::Back(_) | Seek::PreviousStop) => {
                Some(Seek::Stop(step.saturating_sub(1 + usize::from(is_at_stop))).into())
            }
            Intent::Seek(Seek::Start) => {
                self.keep_choices(Choices::default());
                Some(Seek::Stop(0).into())
            }
            Intent::Seek(Seek::End | Seek::TowardsEnd) => Some(Seek::Stop(stops - 1).into()),
            Intent::Seek(Seek::Pause | Seek::Stop(_))
            | Intent::Topic(_)
            | Intent::Speed(_)
            | Intent::Say(_)
            | Intent::Warn(_) => Some(intent),
            Intent::Choose(_) | Intent::ResetChoices | Intent::Drag(_) | Intent::Touch(_) => {
                self.tuning().is_some().then_some(intent)
            }
            Intent::Do(ref action)
                if matches!(**action, Action::Ring(RingChange::Move(..))) && self.tuning().is_some() =>
            {
                Some(intent)
            }
            Intent::Workbench(_) | Intent::Resume(_) | Intent::Guarantees => {
                self.leave_topic();
                Some(intent)
            }
            Intent::Seek(_)
            | Intent::Do(_)
            | Intent::Undo
            | Intent::View(_)
            | Intent::Counterexample(..)
            | Intent::Slide(_)
            | Intent::TypeKey(_)
            | Intent::Sender(_)
            | Intent::ChooseSide(_)
            | Intent::Answer(_)
            | Intent::Impossible
            | Intent::Watch(_)
            | Intent::BeginLesson
            | Intent::BeginChallenge
            | Intent::BeginTuning(_)
            | Intent::BeginCases(_)
            | Intent::Loop(_)
            | Intent::Apply(..) => return Err(Refusal::new("a topic has no such control; your cluster has")),
        })
    }
}

/// Reads what [`Session::topic_choices`] wrote. The error is a clause.
fn read_choices(file: &ScenarioFile, text: &str) -> Result<Choices, String> {
    if text.trim().is_empty() {
        return Ok(Choices::default());
    }
    let tuner = Tuner::of_lesson(file)?;
    let offered = file.lesson_tune();
    let read = |part: &str| {
        let pick = read_pick(&tuner, part).transpose()?.filter(|pick| offered.has(pick.knob()));
        pick.ok_or_else(|| {
            format!("“{}” is not a choice of this topic, which has: {offered}", text::clipped(part, 40))
        })
    };
    let picks: Result<Vec<Pick>, String> = text.split_whitespace().map(read).collect();
    tuner.with(&Choices::default(), picks?)
}

/// `None` if it names nothing that can be chosen. The error is a clause about its value.
fn read_pick(tuner: &Tuner, part: &str) -> Option<Result<Pick, String>> {
    let (name, value) = part.split_once('=')?;
    let position = || tuner.position(value);
    Some(if let Some(key) = name.strip_prefix("key.") {
        Tuner::key(key).and_then(|key| Ok(Pick::Key(key, position()?)))
    } else if let Some(node) = name.strip_prefix("token.") {
        tuner.node(node).and_then(|node| Ok(Pick::Token(node, position()?)))
    } else if name == "down" {
        let names = value.split(',').filter(|name| !name.is_empty());
        names.map(|name| tuner.node(name)).collect::<Result<_, _>>().map(Pick::Down)
    } else if name == "vnodes" {
        value
            .parse()
            .map(Pick::Vnodes)
            .map_err(|_| "vnodes is a whole number; write it like vnodes=8".to_owned())
    } else {
        let tunable = Tunable::ALL.into_iter().find(|tunable| tunable.name() == name)?;
        Ok(Pick::Setting(tunable, value.to_owned()))
    })
}
