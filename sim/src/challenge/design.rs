//! The settings that a reader of a challenge can change, and a choice of them.

use crate::act::Act;
use crate::scenario::{Scenario, ScenarioFile, Versus};
use crate::setup::Setup;
use crate::spelling::text::listed;
use crate::vocabulary::{LEVELS, Words, level_name};
use ringside_core::{Config, Level, Quorum, ReadRepair, Versions};
use std::fmt;

/// A setting that a challenge may leave to its reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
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
    /// All of them. N comes first, since it bounds R and W.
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

    /// Whether its values are the numbers from 1. With datacenters, R and W are levels.
    #[must_use]
    pub const fn is_number(self, setup: &Setup) -> bool {
        matches!(self, Self::N | Self::R | Self::W) && setup.centres.is_empty()
    }

    /// Its value in `config`, as a word or a number.
    fn value(self, config: &Config, setup: &Setup) -> String {
        match self {
            Self::N => config.n.to_string(),
            Self::R if self.is_number(setup) => config.r.to_string(),
            Self::W if self.is_number(setup) => config.w.to_string(),
            Self::R => level_name(config.reads()),
            Self::W => level_name(config.writes()),
            Self::Quorum => config.quorum.word().name.to_owned(),
            Self::Versions => config.versions.word().name.to_owned(),
            Self::ReadRepair => config.read_repair.word().name.to_owned(),
        }
    }

    /// Why the reader of this scenario cannot choose it, as a clause.
    pub(crate) fn obstacle(self, scenario: &Scenario) -> Option<&'static str> {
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
        if self == Self::N && !scenario.setup.centres.is_empty() {
            return Some("each datacenter has its own number of replicas");
        }
        scenario.steps.iter().any(|step| sets(&step.act)).then_some("a step sets it")
    }
}

/// A value for each setting that a challenge leaves to its reader. It is written like `n=3 r=2 quorum=strict`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design {
    pub(crate) values: Vec<(Tunable, String)>,
}

impl Design {
    pub(super) fn of(tune: &[Tunable], config: &Config, setup: &Setup) -> Self {
        Self { values: tune.iter().map(|tunable| (*tunable, tunable.value(config, setup))).collect() }
    }

    /// Reads changes to a file's own settings, written as for a [`Versus`].
    ///
    /// # Errors
    /// What is wrong, also if a reader could not choose these settings.
    pub fn parse(text: &str, tune: &[Tunable], file: &ScenarioFile) -> Result<Self, String> {
        let setup = file.setup();
        let given = Versus::parse_for(text, file, &setup.config)?;
        let config = given.config();
        let design = Self::of(tune, &config, setup);
        // A lower N lowers R and W, and a sloppy quorum switches hinted handoff on.
        let is_implied = |key: &str| match key {
            "r" => config.r == config.n && config.n < setup.config.r,
            "w" => config.w == config.n && config.n < setup.config.w,
            "hinted_handoff" => config.quorum == Quorum::Sloppy,
            _ => false,
        };
        let names = || tune.iter().map(|tunable| tunable.name());
        if let Some(key) = given.keys().find(|key| names().all(|name| name != *key) && !is_implied(key)) {
            return Err(format!("the reader cannot change \"{key}\", only {}", listed(names())));
        }
        design.values().try_for_each(|(tunable, value)| design.check(tunable, value, setup))?;
        Ok(design)
    }

    /// Each setting with its value.
    pub fn values(&self) -> impl Iterator<Item = (Tunable, &str)> {
        self.values.iter().map(|(tunable, value)| (*tunable, value.as_str()))
    }

    /// The values that a reader can give a setting, while the others stay. The file's own is among them, unless it exceeds N.
    #[must_use]
    pub fn choices(&self, tunable: Tunable, setup: &Setup) -> Vec<String> {
        fn words<T: Words>(values: &[T]) -> Vec<String> {
            values.iter().map(|value| value.word().name.to_owned()).collect()
        }
        let numbers = |most: u32| (1..=most).map(|number| number.to_string()).collect();
        let mut choices: Vec<String> = match tunable {
            Tunable::N => {
                let nodes = u32::try_from(setup.names.len()).unwrap_or(u32::MAX);
                return numbers(nodes.min(Config::MAX_N).max(setup.config.n));
            }
            Tunable::R | Tunable::W if tunable.is_number(setup) => return numbers(self.n(setup)),
            Tunable::R | Tunable::W => LEVELS
                .iter()
                .filter(|(_, level)| *level != Level::Any)
                .map(|(name, _)| (*name).to_owned())
                .collect(),
            Tunable::Quorum => words(&[Quorum::Strict, Quorum::Sloppy]),
            Tunable::Versions => words(&[Versions::Dotted, Versions::LastWriteWins]),
            Tunable::ReadRepair => words(&[ReadRepair::Off, ReadRepair::Async, ReadRepair::Blocking]),
        };
        let own = Some(tunable.value(&setup.config, setup)).filter(|own| !choices.contains(own));
        choices.extend(own);
        choices
    }

    /// A copy with another value for one setting. A lower N lowers R and W.
    ///
    /// # Errors
    /// The value is none of its [choices](Design::choices).
    pub fn with(&self, tunable: Tunable, value: &str, setup: &Setup) -> Result<Self, String> {
        self.check(tunable, value, setup)?;
        let mut next = self.clone();
        next.values
            .iter_mut()
            .filter(|(known, _)| *known == tunable)
            .for_each(|(_, old)| value.clone_into(old));
        let n = next.n(setup);
        for (_, count) in
            next.values.iter_mut().filter(|(_, count)| count.parse().is_ok_and(|count: u32| count > n))
        {
            *count = n.to_string();
        }
        Ok(next)
    }

    /// Every choice of the same settings.
    #[must_use]
    pub fn all(&self, setup: &Setup) -> Vec<Self> {
        self.values.iter().fold(vec![Self { values: Vec::new() }], |begun, (tunable, _)| {
            let longer = |design: Self| {
                let choices = design.choices(*tunable, setup).into_iter();
                choices.map(move |value| Self { values: [&design.values[..], &[(*tunable, value)]].concat() })
            };
            begun.into_iter().flat_map(longer).collect()
        })
    }

    /// Whether a reader who may change `tune` can arrive at it.
    pub(super) fn is_choice_of(&self, tune: &[Tunable], setup: &Setup) -> bool {
        self.values.iter().map(|(tunable, _)| tunable).eq(tune)
            && self.values().all(|(tunable, value)| self.check(tunable, value, setup).is_ok())
    }

    pub(super) fn versus(&self, file: &ScenarioFile) -> Result<Versus, String> {
        Versus::parse_for(&self.to_string(), file, &file.setup().config)
    }

    fn check(&self, tunable: Tunable, value: &str, setup: &Setup) -> Result<(), String> {
        let choices = self.choices(tunable, setup);
        if choices.iter().any(|choice| choice == value) {
            return Ok(());
        }
        Err(format!(
            "for \"{}\", the reader can choose only {}",
            tunable.name(),
            listed(choices.iter().map(String::as_str))
        ))
    }

    fn n(&self, setup: &Setup) -> u32 {
        let chosen = self.values().find(|(tunable, _)| *tunable == Tunable::N);
        chosen.and_then(|(_, n)| n.parse().ok()).unwrap_or(setup.config.n).min(Config::MAX_N)
    }
}

impl fmt::Display for Design {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<String> =
            self.values().map(|(tunable, value)| format!("{}={value}", tunable.name())).collect();
        f.write_str(&pairs.join(" "))
    }
}
