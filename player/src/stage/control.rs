//! The control for one setting of a challenge or a figure, in the author's words.

use ringside_core::{Level, ReadRepair, Versions};
use ringside_scene::text;
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::{Choice, Design, Tunable};
use ringside_sim::look::Words;
use ringside_sim::vocabulary::LEVELS;

/// The control for one setting.
#[derive(Clone, Debug)]
pub struct Control {
    /// The setting.
    pub tunable: Tunable,
    /// The name of the setting.
    pub label: String,
    /// The setting's values, each with its label. The values of a slider are the numbers from 1.
    pub choices: Vec<(String, String)>,
    /// The index of the present value.
    pub chosen: usize,
    /// Whether the control is a slider, and not a row of buttons.
    pub is_slider: bool,
}

impl Control {
    /// The control of each setting of a design.
    pub(crate) fn all(design: &Design, file: &ScenarioFile) -> Vec<Self> {
        let words = &file.look().words;
        let control = |(tunable, value): (Tunable, Choice)| {
            let mut options = design.options(tunable, file.setup());
            options.retain(|choice| *choice == value || is_offered(tunable, *choice, file));
            Self {
                tunable,
                label: name(tunable, words).to_owned(),
                chosen: options.iter().position(|choice| *choice == value).unwrap_or(0),
                choices: options
                    .into_iter()
                    .map(|choice| (choice.to_string(), label(choice, words)))
                    .collect(),
                is_slider: tunable.is_number(file.setup()),
            }
        };
        design.settings().map(control).collect()
    }

    /// Labels each number of a slider by the level that it stands for, if `level` has one.
    pub(crate) fn name_levels(&mut self, words: &Words, level: impl Fn(u32) -> Option<Level>) {
        for (number, (_, text)) in (1..).zip(&mut self.choices) {
            if let Some(word) = level(number).and_then(|level| level_word(level, words)) {
                word.clone_into(text);
            }
        }
    }
}

fn name(tunable: Tunable, words: &Words) -> &str {
    match tunable {
        Tunable::N => words.word("N"),
        Tunable::R => words.word("R"),
        Tunable::W => words.word("W"),
        Tunable::Quorum => words.word("Sloppy quorum"),
        Tunable::Versions => words.word("Conflicts"),
        Tunable::ReadRepair => words.word("Read repair"),
    }
}

/// The author's word for a level; `None` if the author hides it.
fn level_word(level: Level, words: &Words) -> Option<&str> {
    let (label, _) = LEVELS.iter().find(|(_, known)| *known == level)?;
    Some(words.word(label)).filter(|word| !word.is_empty())
}

/// Whether a value gets a button. A level has none if the author hides its word, or if it repeats another one: with a single
/// datacenter, `local-quorum` is `quorum`. Of two such levels, the local one stays if the file's own level is local.
fn is_offered(tunable: Tunable, choice: Choice, file: &ScenarioFile) -> bool {
    let Choice::Level(level) = choice else { return true };
    let config = &file.setup().config;
    let own = if tunable == Tunable::R { config.reads() } else { config.writes() };
    let is_distinct = match level {
        _ if file.setup().centres.len() > 1 => true,
        Level::One | Level::LocalOne | Level::Quorum | Level::LocalQuorum => {
            level.is_local() == own.is_local()
        }
        Level::EachQuorum => false,
        Level::All | Level::Any | Level::Count(_) => true,
    };
    level == own || is_distinct && level_word(level, &file.look().words).is_some()
}

fn label(choice: Choice, words: &Words) -> String {
    let label = match choice {
        Choice::Versions(Versions::Dotted) => words.word("Keep siblings"),
        Choice::Versions(Versions::LastWriteWins) => words.word("Last write wins"),
        Choice::ReadRepair(ReadRepair::Off) => words.word("Off"),
        Choice::ReadRepair(ReadRepair::Async) => words.word("After the answer"),
        Choice::ReadRepair(ReadRepair::Blocking) => words.word("Before the answer"),
        Choice::Level(level)
            if let Some(word) = level_word(level, words).filter(|word| *word != choice.to_string()) =>
        {
            word
        }
        Choice::Number(_) | Choice::Level(_) | Choice::Quorum(_) | Choice::Versions(_) => {
            return text::capital(&choice.to_string());
        }
    };
    label.to_owned()
}
