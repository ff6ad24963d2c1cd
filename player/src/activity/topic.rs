//! A topic: a lesson without its questions and tasks.
//!
//! No topic has code of its own. Its file names its stops, its views and its `tune`.

use super::{Activity, Mode};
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

    /// With choices for its last stop, as [`Session::topic_choices`](crate::Session::topic_choices) writes them.
    #[must_use]
    pub fn with_choices(self, choices: &str) -> Self {
        Self { choices: choices.to_owned(), ..self }
    }

    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    pub(crate) const fn file(&self) -> &ScenarioFile {
        &self.file
    }

    /// The index of the stop at which the topic opens; `None` if its file has no lesson.
    pub(crate) fn first_stop(&self) -> Option<usize> {
        Some(self.stop.min(self.file.scenario().lesson.as_ref()?.stops.len() - 1))
    }

    /// The choices for the last stop. The error is a clause.
    pub(crate) fn choices(&self) -> Result<Choices, String> {
        read_choices(&self.file, &self.choices)
    }
}

impl Activity {
    pub(crate) const fn is_topic(&self) -> bool {
        matches!(self.mode, Mode::Topic(_))
    }

    /// The choices with which a lesson's last stop opens. Only a topic keeps any.
    pub(crate) fn kept_choices(&self) -> Choices {
        if let Mode::Topic(choices) = &self.mode { choices.clone() } else { Choices::default() }
    }

    pub(crate) fn keep_choices(&mut self, kept: Choices) {
        if let Mode::Topic(choices) = &mut self.mode {
            *choices = kept;
        }
    }

    /// The kept choices as a link has them, such as `r=2 w=1`, `down=A,C` or `token.F=60`.
    pub(crate) fn written_choices(&self, file: &ScenarioFile) -> String {
        let picks: Vec<String> = self.kept_choices().picks().map(|pick| write_pick(file, pick)).collect();
        picks.join(" ")
    }
}

fn write_pick(file: &ScenarioFile, pick: Pick) -> String {
    let number = |position| file.ring_options().number(position);
    match pick {
        Pick::Setting(tunable, value) => format!("{}={value}", tunable.name()),
        Pick::Vnodes(vnodes) => format!("vnodes={vnodes}"),
        Pick::Key(key, position) => format!("key.{key}={}", number(position)),
        Pick::Token(node, position) => format!("token.{}={}", file.setup().name(node), number(position)),
        Pick::Down(nodes) => {
            let names: Vec<&str> = nodes.iter().map(|node| file.setup().name(*node)).collect();
            format!("down={}", names.join(","))
        }
        Pick::Case(_) => unreachable!("a topic has no other choices"),
    }
}

/// Reads what [`Activity::written_choices`] wrote. The error is a clause.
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

/// Reads one `name=value`. `None` if the name is nothing that can be chosen. The error is a clause about the value.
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
