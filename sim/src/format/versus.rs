//! The settings in which the two sides of a comparison differ: keys of `[cluster]`, written as `r=2 w=2`.

use super::{cluster, ring, schema};
use crate::model::act::Act;
use crate::model::capacity::Capacity;
use crate::model::scenario::ScenarioFile;
use crate::model::setup::Setup;
use crate::model::vocabulary::{ConfigChange, FIXED_SETTINGS, SETTINGS, Setting, names};
use crate::model::workload::{Workload, WorkloadRole};
use crate::support::spelling::read::{Read, Table, mistake};
use crate::support::spelling::text::{listed, quoted};
use ringside_core::Config;
use std::fmt;
use std::ops::RangeInclusive;
use toml::de::DeTable;

/// The keys that only `[cluster]` can set and in which the sides of a comparison may differ. Its other such keys must be equal on
/// both sides, since they decide which nodes the steps refer to.
fn fixed_keys() -> Vec<&'static str> {
    let settings = FIXED_SETTINGS.iter().map(|setting| setting.key.name);
    ["vnodes", "salt", "partitioning", "merkle"].into_iter().chain(settings).collect()
}

/// The settings of the other side of a comparison. [`Recording::twin`](crate::Recording::twin) repeats a run's steps under them.
///
/// ```
/// use ringside_sim::{Setup, Versus};
/// let setup = Setup::default();
/// let versus = Versus::parse("quorum = \"strict\", r=1", &setup.clone().into(), &setup.config).unwrap();
/// assert_eq!(versus.to_string(), "r=1 quorum=strict");
/// ```
#[derive(Clone, Debug)]
pub struct Versus {
    /// The settings of the original run, which the other side is compared with.
    base: Config,
    /// The capacities that the original run has had; never empty.
    base_capacities: Vec<Capacity>,
    /// The live settings that differ from `base`.
    change: ConfigChange,
    /// The keys that were asked for, whether they differ from `base` or not.
    given: ConfigChange,
    /// The keys that cannot change while a cluster runs, with their values as TOML.
    fixed: Vec<(&'static str, String)>,
    /// The setup of the other side: the original one with the keys of `fixed` applied.
    setup: Setup,
    exceptions: Vec<Exception>,
}

/// A part of a story in which both sides have certain settings, whatever is compared.
#[derive(Clone, Debug)]
pub(crate) struct Exception {
    /// The positions of the actions that open and close the part, in the original run.
    pub(crate) positions: RangeInclusive<u64>,
    pub(crate) settings: ConfigChange,
}

impl Versus {
    /// Reads `key=value` pairs, separated by spaces, commas or the `+` of a URL, against a run's file and the settings in force.
    /// One number of `vnodes`, or a `partitioning`, replaces the file's placed tokens.
    ///
    /// # Errors
    /// What is wrong, and what would be right.
    pub fn parse(text: &str, file: &ScenarioFile, config: &Config) -> Result<Self, String> {
        Self::read(&pairs(&text.replace('+', " "))?, file, config).map_err(|error| error.message)
    }

    /// A comparison whose other side differs by `change`, which holds only settings that may change while a cluster runs.
    #[must_use]
    pub fn of(change: &ConfigChange, setup: &Setup, config: &Config) -> Self {
        let (base, setup) = (config.clone(), setup.clone());
        Self {
            base,
            base_capacities: vec![setup.capacity],
            change: ConfigChange::default(),
            given: ConfigChange::default(),
            fixed: Vec::new(),
            setup,
            exceptions: Vec::new(),
        }
        .with(change)
    }

    /// A copy with a further change to the other side's settings. As in a `set`, a lower N lowers R and W.
    #[must_use]
    pub fn with(&self, change: &ConfigChange) -> Self {
        let given = self.given.then(change);
        Self { change: self.difference(&change.apply(&self.config()), &given), given, ..self.clone() }
    }

    /// A copy for a run whose requests ran under these `capacities`, rather than under that of its setup.
    #[must_use]
    pub fn against(&self, capacities: Vec<Capacity>) -> Self {
        Self { base_capacities: capacities, ..self.clone() }.with(&ConfigChange::default())
    }

    /// What differs from the original run on a side with this `config`, and with the capacity that was `given`.
    fn difference(&self, config: &Config, given: &ConfigChange) -> ConfigChange {
        let capacity = given.capacity.filter(|given| self.base_capacities.iter().any(|base| base != given));
        ConfigChange { capacity, ..ConfigChange::between(&self.base, config) }
    }

    /// A copy for a run whose requests ran under several `configs`. If a setting varies among them and was asked for, the other
    /// side keeps it at one value throughout. With `all`, that applies to every setting that varies.
    #[must_use]
    pub fn constant(&self, configs: &[Config], all: bool) -> Self {
        let (values, none) = (ConfigChange::to(&self.config()), ConfigChange::default());
        let varies = |setting: &&Setting| {
            configs.windows(2).any(|pair| setting.only(&ConfigChange::between(&pair[0], &pair[1])) != none)
                && (all || setting.only(&self.given) != none)
        };
        let change = SETTINGS
            .iter()
            .filter(varies)
            .fold(self.change.clone(), |change, setting| change.then(&setting.only(&values)));
        Self { change, ..self.clone() }
    }

    /// A copy whose other side has `settings` between the actions at the two ends of each of these `parts` of the original run,
    /// and its own settings again afterwards. The original's changes of settings within such a part are not repeated.
    #[must_use]
    pub fn except_during(&self, parts: &[RangeInclusive<u64>], settings: &ConfigChange) -> Self {
        let exception = |positions: &RangeInclusive<u64>| Exception {
            positions: positions.clone(),
            settings: settings.clone(),
        };
        Self { exceptions: parts.iter().map(exception).collect(), ..self.clone() }
    }

    pub(crate) fn exception_at(&self, position: u64) -> Option<&Exception> {
        self.exceptions.iter().find(|exception| exception.positions.contains(&position))
    }

    /// The settings of the other side.
    #[must_use]
    pub fn config(&self) -> Config {
        ConfigChange::to(&self.change.apply(&self.base)).apply(&self.setup.config)
    }

    /// The names of the keys that differ.
    pub fn keys(&self) -> impl Iterator<Item = &'static str> {
        self.values().into_iter().map(|(key, _)| key)
    }

    /// The keys that differ, each with its value on the other side. A single word has no quotes.
    #[must_use]
    pub fn values(&self) -> Vec<(&'static str, String)> {
        let is_fixed = |name| self.fixed.iter().any(|(key, _)| *key == name);
        let live = SETTINGS.iter().filter(|setting| !is_fixed(setting.key.name));
        let live = live.filter_map(|setting| Some((setting.key.name, setting.written(&self.change)?)));
        let bare = |value: String| {
            if value.starts_with('"') && !value.contains(' ') { value.replace('"', "") } else { value }
        };
        live.chain(self.fixed.iter().cloned()).map(|(key, value)| (key, bare(value))).collect()
    }

    /// The keys that were asked for, including live settings whose value equals that of the original run.
    pub(crate) fn given_keys(&self) -> Vec<&'static str> {
        let live = SETTINGS.iter().filter(|setting| setting.only(&self.given) != ConfigChange::default());
        live.map(|setting| setting.key.name).chain(self.fixed.iter().map(|(key, _)| *key)).collect()
    }

    /// A copy with the further settings in `text`, which are read on top of those of `self`.
    pub(crate) fn then(&self, text: &str) -> Result<Self, String> {
        let later = Self::parse(text, &self.setup.clone().into(), &self.config())?;
        let given = self.given.then(&later.given);
        Ok(Self {
            base: self.base.clone(),
            base_capacities: self.base_capacities.clone(),
            change: self.difference(&later.config(), &given),
            given,
            fixed: [self.fixed.as_slice(), &later.fixed].concat(),
            setup: later.setup,
            exceptions: self.exceptions.clone(),
        })
    }

    pub(crate) const fn change(&self) -> &ConfigChange {
        &self.change
    }

    /// An action as the other side performs it: a `set` is amended so that it cannot undo the settings that are being compared.
    pub(crate) fn overriding(&self, act: &Act) -> Act {
        if let Act::Set(set) = act {
            Act::Set(set.then(&self.change))
        } else if let Act::Workload(load @ Workload { role: WorkloadRole::Limited(_), .. }) = act
            && self.change.capacity.is_some()
        {
            Act::Workload(Workload { role: WorkloadRole::Plain, ..*load })
        } else {
            act.clone()
        }
    }

    /// The capacity of the other side; `None` if it has that of the original.
    #[must_use]
    pub const fn capacity(&self) -> Option<Capacity> {
        self.change.capacity
    }

    /// The setup from which the other side must begin; `None` if it can branch off a running cluster.
    pub(crate) fn restarts_from(&self) -> Option<&Setup> {
        (!self.fixed.is_empty()).then_some(&self.setup)
    }

    fn read(pairs: &[(&str, String)], file: &ScenarioFile, config: &Config) -> Read<Self> {
        let base = file.setup();
        let text: String = pairs.iter().map(|(key, value)| format!("{key} = {value}\n")).collect();
        let document = DeTable::parse(&text).map_err(|error| mistake(&text, 0, error.message()))?;
        let table = Table::document(&text, document.get_ref());
        table.check_keys(&names(&schema::cluster()))?;
        let fixed = fixed_keys();
        let mut shared = names(&schema::fixed());
        shared.retain(|key| !fixed.contains(key));
        if let Some(item) = table.present(&shared).first() {
            let may = listed([names(&schema::set()), fixed].concat().into_iter());
            let name = quoted(item.spelt());
            return Err(
                item.error(format_args!("{name} must stay as the file has it; what can differ is {may}"))
            );
        }
        let change = ConfigChange::read(&table)?;
        cluster::check(&table, &change, &change.apply(config))?;
        cluster::check_capacity(&table, change.capacity.unwrap_or(base.capacity), &change.apply(config))?;
        let mut setup = base.clone();
        cluster::fixed(&table, &mut setup)?;
        let is_hashed =
            table.get("vnodes").is_some_and(|item| !item.is_table()) || table.get("partitioning").is_some();
        let options =
            ring::of_cluster(&table, &setup, file.ring_options().clone().for_nodes(&|_| !is_hashed))?;
        ring::check_placement(&table, &mut setup, &options)?;
        setup.ring_options = options;
        // With datacenters, N cannot change while a cluster runs, so `n` counts among the fixed keys.
        let copies = table.get("n").filter(|item| item.is_table() || !setup.centres.is_empty()).map(|_| "n");
        if copies.is_some() {
            setup.config.n = change.apply(config).n;
            cluster::copies(&table, &mut setup)?;
        }
        let written = |key: &'static str| {
            let item = table.get(key).filter(|_| setup != *base)?;
            pairs.iter().find(|(spelt, _)| *spelt == item.spelt()).map(|(_, value)| (key, value.clone()))
        };
        let fixed = copies.into_iter().chain(fixed).filter_map(written).collect();
        Ok(Self { fixed, ..Self::of(&change, &setup, config) })
    }
}

/// The form that [`Versus::parse`] reads.
impl fmt::Display for Versus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<String> = self.values().iter().map(|(key, value)| format!("{key}={value}")).collect();
        f.write_str(&pairs.join(" "))
    }
}

/// The keys of a text, each with its value as TOML.
fn pairs(text: &str) -> Result<Vec<(&str, String)>, String> {
    let separates = |letter: char| letter.is_whitespace() || matches!(letter, ',' | ';');
    let (mut rest, mut pairs) = (text.trim_matches(separates), Vec::new());
    while !rest.is_empty() {
        let wrong =
            || format!("{} is not a setting with its value; write, for example, r=2 w=2", quoted(rest));
        let (key, after) = rest.split_once('=').ok_or_else(wrong)?;
        let (key, after) = (key.trim(), after.trim_start());
        let closing = |end: char| after[1..].find(end).map(|at| at + 2).ok_or_else(wrong);
        let (value, after) = after.split_at(match after.chars().next() {
            Some('{') => closing('}')?,
            Some(quote @ ('"' | '\'')) => closing(quote)?,
            _ => after.find(separates).unwrap_or(after.len()),
        });
        if key.is_empty() || key.contains(separates) || value.is_empty() {
            return Err(wrong());
        }
        if pairs.iter().any(|(known, _)| *known == key) {
            return Err(format!("{} is given twice; remove one", quoted(key)));
        }
        let is_toml = value.starts_with(['{', '"', '\''])
            || value.bytes().all(|byte| byte.is_ascii_digit())
            || ["true", "false"].contains(&value);
        pairs.push((key, if is_toml { value.replace('\'', "\"") } else { format!("{value:?}") }));
        rest = after.trim_start_matches(separates);
    }
    Ok(pairs)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scenario::Scenario;

    fn read(cluster: &str, text: &str) -> Result<String, String> {
        let setup = Scenario::parse(&format!("ringside = 1\n[cluster]\n{cluster}")).unwrap().setup;
        let versus = Versus::parse(text, &setup.clone().into(), &setup.config)?;
        let again = Versus::parse(&versus.to_string(), &setup.clone().into(), &setup.config)?;
        assert_eq!((again.config(), &again.setup), (versus.config(), &versus.setup), "{text}");
        Ok(versus.to_string())
    }

    #[test]
    fn it_is_read_however_it_is_typed() {
        for text in ["r=1 w=3", "w=3,r=1", " r = 1, w = 3 ", "R=1 W=3", "r=1+w=3", "r=1\nw=3", "n=3 r=1 w=3"]
        {
            assert_eq!(read("", text).as_deref(), Ok("r=1 w=3"), "{text}");
        }
        for (text, expected) in [
            ("", ""),
            ("n=1", "n=1 r=1 w=1"),
            ("quorum='strict' hinted_handoff=false", "quorum=strict hinted_handoff=false"),
            ("versions = \"last-write-wins\", sync=1s", "versions=last-write-wins sync=1s"),
            ("partitioning = { partitions = 8 } r=all", "r=all partitioning={ partitions = 8 }"),
            ("failure_detector='phi 3'", "failure_detector=\"phi 3\""),
            ("versions=dotted", ""),
            ("read_fanout=needed", "read_fanout=needed"),
            ("read_fanout=all", ""),
            ("coordinator=any", "coordinator=any"),
            ("hint_holder=fallback", ""),
            ("capacity=200", "capacity=200"),
            ("capacity=none", ""),
        ] {
            assert_eq!(read("", text).as_deref(), Ok(expected), "{text}");
        }
        let two = "nodes = 6\ncentres = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }\nn = 4";
        assert_eq!(read(two, "n={east=3,west=3}").as_deref(), Ok("n={east=3,west=3}"));
    }

    #[test]
    fn a_mistake_says_what_would_be_right() {
        for (text, expected) in [
            ("r", "write, for example, r=2 w=2"),
            ("r=", "write, for example, r=2 w=2"),
            ("r 2 w=2", "write, for example, r=2 w=2"),
            ("quorum=\"strict", "write, for example, r=2 w=2"),
            ("r=1 r=2", "\"r\" is given twice"),
            ("r=4", "make r at most 3"),
            ("quorom=strict", "\"quorum\""),
            ("quorum=é", "\"sloppy\""),
            ("nodes=7", "must stay as the file has it; what can differ is"),
            ("n={east=3}", "there are none"),
            ("capacity=10", "make timeout at least 500 ms, or capacity at least 20"),
        ] {
            let error = read("", text).unwrap_err();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}
