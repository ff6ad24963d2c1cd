//! The reader's choices for the last stop of a lesson, and how a link writes them.

use super::{Activity, Mode};
use ringside_scene::text;
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::{Choices, Pick, Tuner};

impl Activity {
    /// The choices with which a lesson's last stop opens.
    pub(crate) fn kept_choices(&self) -> Choices {
        if let Mode::Lesson(_, Some(choices)) = &self.mode { choices.clone() } else { Choices::default() }
    }

    pub(crate) fn keep_choices(&mut self, kept: Choices) {
        if let Mode::Lesson(_, Some(choices)) = &mut self.mode {
            *choices = kept;
        }
    }

    /// Keeps the choices that a link has written. The error is a clause.
    pub(crate) fn keep_written_choices(&mut self, file: &ScenarioFile, text: &str) -> Result<(), String> {
        self.keep_choices(read_choices(file, text)?);
        Ok(())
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
        Pick::Nodes(nodes) => format!("nodes={nodes}"),
        Pick::Vnodes(vnodes) => format!("vnodes={vnodes}"),
        Pick::Key(key, position) => format!("key.{key}={}", number(position)),
        Pick::Token(node, position) => format!("token.{}={}", file.setup().name(node), number(position)),
        Pick::Down(nodes) => {
            let names: Vec<&str> = nodes.iter().map(|node| file.setup().name(*node)).collect();
            format!("down={}", names.join(","))
        }
        Pick::Case(_) => unreachable!("a lesson has no cases"),
    }
}

/// Reads what [`Activity::written_choices`] wrote. A URL has plus signs for its spaces. The error is a clause.
fn read_choices(file: &ScenarioFile, text: &str) -> Result<Choices, String> {
    if text.trim().is_empty() {
        return Ok(Choices::default());
    }
    let tuner = Tuner::of_lesson(file)?;
    let offered = file.lesson_tune();
    if offered.is_empty() {
        return Err("this lesson has nothing to choose".to_owned());
    }
    let read = |part: &str| {
        let pick = read_pick(&tuner, part).transpose()?.filter(|pick| offered.has(pick.knob()));
        pick.ok_or_else(|| {
            format!("“{}” is not a choice of this lesson, which has: {offered}", text::clipped(part, 40))
        })
    };
    let picks: Result<Vec<Pick>, String> = text.replace('+', " ").split_whitespace().map(read).collect();
    tuner.with(&Choices::default(), picks?)
}

/// Reads one `name=value`. `None` if the name is nothing that can be chosen. The error is a clause about the value.
fn read_pick(tuner: &Tuner, part: &str) -> Option<Result<Pick, String>> {
    let (name, value) = part.split_once('=')?;
    let position = || tuner.position(value);
    let count = || value.parse().map_err(|_| format!("{name} is a whole number; write it like {name}=8"));
    Some(if let Some(key) = name.strip_prefix("key.") {
        Tuner::key(key).and_then(|key| Ok(Pick::Key(key, position()?)))
    } else if let Some(node) = name.strip_prefix("token.") {
        tuner.node(node).and_then(|node| Ok(Pick::Token(node, position()?)))
    } else if name == "down" {
        let names = value.split(',').filter(|name| !name.is_empty());
        names.map(|name| tuner.node(name)).collect::<Result<_, _>>().map(Pick::Down)
    } else if name == "nodes" {
        count().map(Pick::Nodes)
    } else if name == "vnodes" {
        count().map(Pick::Vnodes)
    } else {
        let tunable = Tunable::ALL.into_iter().find(|tunable| tunable.name() == name)?;
        Ok(Pick::Setting(tunable, value.to_owned()))
    })
}
