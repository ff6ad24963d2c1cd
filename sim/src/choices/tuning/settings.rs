//! The settings that a reader has chosen, on top of those of the file and of the chosen case.

use super::{Choices, Tuner};
use crate::format::Versus;
use crate::model::challenge::{Choice, Design, Tunable};
use crate::model::scenario::ScenarioFile;
use ringside_core::{Config, Level};

impl Tuner {
    /// The value of every setting.
    ///
    /// # Errors
    /// The choices are those of another story, and do not fit this one.
    pub fn design(&self, choices: &Choices) -> Result<Design, String> {
        let config = self.versus(choices, self.file())?.config();
        Ok(Design::of(&Tunable::ALL, &config, self.file().setup()))
    }

    /// The level that a number of replicas stands for on the slider of R or W. `None` unless the file names a level for that
    /// setting, and one equals the number.
    #[must_use]
    pub fn level(&self, choices: &Choices, tunable: Tunable, number: u32) -> Option<Level> {
        let config = self.versus(choices, self.file()).ok()?.config();
        let named = named_level(&self.file().setup().config, tunable)?;
        // With N = 2, for example, quorum and all are the same number. The file's own level then keeps its name.
        [named, Level::One, Level::Quorum, Level::All].into_iter().find(|level| level.of(config.n) == number)
    }

    /// All settings of `[cluster]` that these choices change, including those of the chosen case. `file` is the scenario file,
    /// with keys and tokens at the chosen positions.
    pub(super) fn versus(&self, choices: &Choices, file: &ScenarioFile) -> Result<Versus, String> {
        self.of_case(choices, file)?.then(&choices.versus())
    }

    /// What the chosen case alone changes.
    pub(super) fn of_case(&self, choices: &Choices, file: &ScenarioFile) -> Result<Versus, String> {
        let case = choices.case.and_then(|index| self.cases().all().get(index));
        Versus::parse(case.map_or("", |case| &case.settings), file, &file.setup().config)
    }

    /// Adds a setting to the choices. If the control for R or W is numeric, a consistency level such as `quorum` is taken as its
    /// number of replicas.
    pub(super) fn set(&self, choices: &mut Choices, tunable: Tunable, value: &str) -> Result<(), String> {
        let setup = self.file().setup();
        let n = self.versus(choices, self.file())?.config().n;
        let value = match Choice::parse(tunable, value) {
            Some(Choice::Level(level)) if tunable.is_number(setup) => level.of(n).to_string(),
            _ => value.to_owned(),
        };
        let design = self.design(choices)?.with(tunable, &value, setup)?;
        let as_level = |choice: Choice| {
            let Choice::Number(number) = choice else { return None };
            self.level(choices, tunable, number).filter(|_| tunable.is_number(setup)).map(Choice::Level)
        };
        let chosen = design.settings().filter(|(known, _)| *known == tunable);
        let chosen: Vec<Choice> = chosen.map(|(_, choice)| as_level(choice).unwrap_or(choice)).collect();
        choices.settings.extend(chosen.into_iter().map(|choice| (tunable, choice)));
        self.settle(choices)
    }

    /// Lowers a chosen R and W to N, and forgets each choice that equals what the file and the case say.
    pub(super) fn settle(&self, choices: &mut Choices) -> Result<(), String> {
        let setup = self.file().setup();
        let own = self.of_case(choices, self.file())?.config();
        let n = if let Some(Choice::Number(n)) = choices.settings.get(&Tunable::N) { *n } else { own.n };
        for choice in choices.settings.values_mut() {
            if let Choice::Number(number) = choice {
                *number = n.min(*number);
            }
        }
        for (tunable, value) in Design::of(&Tunable::ALL, &own, setup).settings() {
            let value = named_level(&own, tunable).map_or(value, Choice::Level);
            choices.settings.retain(|known, choice| (*known, *choice) != (tunable, value));
        }
        Ok(())
    }
}

/// The level by which `config` names R or W; `None` for a number, and for any other setting.
fn named_level(config: &Config, tunable: Tunable) -> Option<Level> {
    let level = match tunable {
        Tunable::R => config.reads(),
        Tunable::W => config.writes(),
        Tunable::N | Tunable::Quorum | Tunable::Versions | Tunable::ReadRepair => return None,
    };
    (!matches!(level, Level::Count(_))).then_some(level)
}
