//! The settings that the reader of a challenge can change, and the values chosen for them.

use super::Choice;
use crate::model::act::Act;
use crate::model::scenario::Scenario;
use crate::model::setup::Setup;
use crate::model::vocabulary::LEVELS;
use crate::support::spelling::text::listed;
use ringside_core::{Config, Level, Quorum, ReadRepair, Versions};
use std::fmt;

/// A setting that a challenge may leave to its reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tunable {
    /// `n`
    N,
    /// `r`
    R,
    /// `w`
    W,
    /// `quorum`
    Quorum,
    /// `versions`
    Versions,
    /// `read_repair`
    ReadRepair,
}

impl Tunable {
    /// Every tunable setting. N comes first, since it bounds R and W.
    pub const ALL: [Self; 6] = [Self::N, Self::R, Self::W, Self::Quorum, Self::Versions, Self::ReadRepair];

    /// Its key in `[cluster]`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::N => "n",
            Self::R => "r",
            Self::W => "w",
            Self::Quorum => "quorum",
            Self::Versions => "versions",
            Self::ReadRepair => "read_repair",
        }
    }

    /// Whether this setting is chosen as a number from 1 up. With datacenters none is: R and W are then consistency levels.
    #[must_use]
    pub const fn is_number(self, setup: &Setup) -> bool {
        matches!(self, Self::N | Self::R | Self::W) && setup.centres.is_empty()
    }

    /// Its value in `config`.
    fn value(self, config: &Config, setup: &Setup) -> Choice {
        match self {
            Self::N => Choice::Number(config.n),
            Self::R if self.is_number(setup) => Choice::Number(config.r),
            Self::W if self.is_number(setup) => Choice::Number(config.w),
            Self::R => Choice::of_level(config.reads()),
            Self::W => Choice::of_level(config.writes()),
            Self::Quorum => Choice::Quorum(config.quorum),
            Self::Versions => Choice::Versions(config.versions),
            Self::ReadRepair => Choice::ReadRepair(config.read_repair),
        }
    }

    /// Why the reader of this scenario cannot change this setting, as a clause; `None` if the reader can.
    pub(crate) fn obstacle(self, scenario: &Scenario) -> Option<&'static str> {
        self.obstacle_among(&scenario.setup, scenario.steps.iter().map(|step| &step.act))
    }

    /// As [`Tunable::obstacle`], for a scenario with this setup and these actions.
    pub(crate) fn obstacle_among<'a>(
        self,
        setup: &Setup,
        mut acts: impl Iterator<Item = &'a Act>,
    ) -> Option<&'static str> {
        let sets = |act: &Act| {
            let Act::Set(change) = act else { return false };
            match self {
                Self::N => change.n.is_some(),
                Self::R => change.r.is_some() || change.read_level.is_some(),
                Self::W => change.w.is_some() || change.write_level.is_some(),
                Self::Quorum => change.quorum.is_some(),
                Self::Versions => false,
                Self::ReadRepair => change.read_repair.is_some(),
            }
        };
        if self == Self::N && !setup.centres.is_empty() {
            return Some("each datacenter has its own number of replicas");
        }
        acts.any(sets).then_some("a step sets it")
    }
}

/// A value for each setting that a challenge leaves to its reader. It is written like `n=3 r=2 quorum=strict`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design {
    entries: Vec<Entry>,
}

/// One setting of a [`Design`].
#[derive(Clone, Debug, PartialEq, Eq)]
struct Entry {
    tunable: Tunable,
    choice: Choice,
    /// The choice as text, which [`Design::values`] lends out.
    text: String,
}

impl Design {
    pub(crate) fn new(settings: impl IntoIterator<Item = (Tunable, Choice)>) -> Self {
        let entry =
            |(tunable, choice): (Tunable, Choice)| Entry { tunable, choice, text: choice.to_string() };
        Self { entries: settings.into_iter().map(entry).collect() }
    }

    pub(crate) fn of(tune: &[Tunable], config: &Config, setup: &Setup) -> Self {
        Self::new(tune.iter().map(|tunable| (*tunable, tunable.value(config, setup))))
    }

    /// Each setting with its value.
    pub fn settings(&self) -> impl Iterator<Item = (Tunable, Choice)> {
        self.entries.iter().map(|entry| (entry.tunable, entry.choice))
    }

    /// [`Design::settings`], with the values as text.
    pub(crate) fn values(&self) -> impl Iterator<Item = (Tunable, &str)> {
        self.entries.iter().map(|entry| (entry.tunable, entry.text.as_str()))
    }

    /// The values that a reader can give one setting while the other settings stay as they are. The value in the file is among
    /// them, unless it exceeds N.
    #[must_use]
    pub fn options(&self, tunable: Tunable, setup: &Setup) -> Vec<Choice> {
        let numbers = |most: u32| (1..=most).map(Choice::Number).collect();
        let mut options: Vec<Choice> = match tunable {
            Tunable::N => {
                let nodes = u32::try_from(setup.names.len()).unwrap_or(u32::MAX);
                return numbers(nodes.min(Config::MAX_N).max(setup.config.n));
            }
            Tunable::R | Tunable::W if tunable.is_number(setup) => return numbers(self.n(setup)),
            Tunable::R | Tunable::W => LEVELS
                .iter()
                .filter(|(_, level)| *level != Level::Any)
                .map(|(_, level)| Choice::Level(*level))
                .collect(),
            Tunable::Quorum => [Quorum::Strict, Quorum::Sloppy].map(Choice::Quorum).into(),
            Tunable::Versions => [Versions::Dotted, Versions::LastWriteWins].map(Choice::Versions).into(),
            Tunable::ReadRepair => {
                [ReadRepair::Off, ReadRepair::Async, ReadRepair::Blocking].map(Choice::ReadRepair).into()
            }
        };
        let own = tunable.value(&setup.config, setup);
        if !options.contains(&own) {
            options.push(own);
        }
        options
    }

    /// [`Design::options`] as text.
    #[must_use]
    pub fn choices(&self, tunable: Tunable, setup: &Setup) -> Vec<String> {
        self.options(tunable, setup).iter().map(Choice::to_string).collect()
    }

    /// A copy with another value for one setting. A lower N lowers R and W.
    ///
    /// # Errors
    /// The value is none of its [choices](Design::choices).
    pub fn with(&self, tunable: Tunable, value: &str, setup: &Setup) -> Result<Self, String> {
        let chosen = Choice::parse(tunable, value)
            .filter(|choice| self.options(tunable, setup).contains(choice))
            .ok_or_else(|| self.refusal(tunable, setup))?;
        let changed = Self::new(
            self.settings().map(|(known, old)| (known, if known == tunable { chosen } else { old })),
        );
        let n = changed.n(setup);
        let lowered =
            |choice| if let Choice::Number(number) = choice { Choice::Number(number.min(n)) } else { choice };
        Ok(Self::new(changed.settings().map(|(known, choice)| (known, lowered(choice)))))
    }

    /// Every combination of values for the settings of this design.
    #[must_use]
    pub(crate) fn all(&self, setup: &Setup) -> Vec<Self> {
        self.settings().fold(vec![Self::new([])], |begun, (tunable, _)| {
            let longer = |design: Self| {
                let options = design.options(tunable, setup).into_iter();
                options.map(move |choice| Self::new(design.settings().chain([(tunable, choice)])))
            };
            begun.into_iter().flat_map(longer).collect()
        })
    }

    /// Whether this design has exactly the settings in `tune`, each with a value that a reader can choose.
    pub(super) fn is_choice_of(&self, tune: &[Tunable], setup: &Setup) -> bool {
        self.entries.iter().map(|entry| &entry.tunable).eq(tune) && self.unavailable(setup).is_none()
    }

    /// The first setting whose value a reader cannot choose.
    pub(crate) fn unavailable(&self, setup: &Setup) -> Option<Tunable> {
        let found = self.settings().find(|(tunable, choice)| !self.options(*tunable, setup).contains(choice));
        found.map(|(tunable, _)| tunable)
    }

    /// The error for a value that a reader cannot give this setting.
    pub(crate) fn refusal(&self, tunable: Tunable, setup: &Setup) -> String {
        let choices = self.choices(tunable, setup);
        format!(
            "for \"{}\", the reader can choose only {}",
            tunable.name(),
            listed(choices.iter().map(String::as_str))
        )
    }

    fn n(&self, setup: &Setup) -> u32 {
        let chosen = self
            .settings()
            .find_map(|setting| if let (Tunable::N, Choice::Number(n)) = setting { Some(n) } else { None });
        chosen.unwrap_or(setup.config.n).min(Config::MAX_N)
    }
}

impl fmt::Display for Design {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<String> =
            self.values().map(|(tunable, value)| format!("{}={value}", tunable.name())).collect();
        f.write_str(&pairs.join(" "))
    }
}
