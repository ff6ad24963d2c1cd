//! The settings that may change while a cluster runs, one row each.
//!
//! Each row is a field of [`Config`]. For a setting that is fixed for a whole run, see "Adding a setting" in `CONTRIBUTING.md`.

use super::forms::{
    ACKS, DETECTOR, ENTRIES, FANOUT, Form, INTERVAL, REPLICAS, REPLIES, SWITCH, TIME, TOMBSTONES, word,
};
use super::{Key, Words, lasting, level, level_name, written_level};
use crate::support::plural;
use crate::support::spelling::ScenarioError;
use crate::support::spelling::read::{Item, Read, Table, mistake};
use crate::support::spelling::write::Fields;
use ringside_core::{Config, Detector, Level, PendingAcks, Quorum, ReadRepair, Span, StreamFrom, Tombstones};
use std::hash::{Hash, Hasher};
use toml::de::DeTable;

/// A setting that may change while a cluster runs.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// Its key in `[cluster]` and in `set`, as the manual describes it.
    pub key: Key,
    /// Its name on the page.
    pub label: &'static str,
    read: fn(&Item<'_>, &mut ConfigChange) -> Read<()>,
    write: fn(&ConfigChange) -> Option<String>,
    only: fn(&ConfigChange) -> ConfigChange,
    value: fn(&ConfigChange) -> Option<String>,
    offered: fn() -> Vec<ConfigChange>,
    said: fn(&ConfigChange) -> Option<String>,
}

/// Declares [`ConfigChange`] and [`SETTINGS`] from rows. A row has the field of [`Config`], its meaning, the heading of the
/// manual that says more, the form of its values, its name on the page with the values that are offered there, and the phrase
/// that describes a change. A number that a level can replace also has the level's field.
macro_rules! settings {
    ($(
        $field:ident: $type:ty {
            about: $about:literal,
            see: $see:literal,
            form: $form:expr,
            label: $label:literal,
            offered: [$($offered:expr),* $(,)?],
            said: $said:expr,
            $(level: $level:ident / $about_level:literal,)?
        }
    )+) => {
        /// New values for settings that may change live. Fields that are `None` change nothing.
        #[derive(Clone, Debug, Default, PartialEq, Eq)]
        pub struct ConfigChange {
            $(#[doc = $about] pub $field: Option<$type>,)+
            $($(#[doc = $about_level] pub $level: Option<Level>,)?)+
        }

        impl Hash for ConfigChange {
            /// Hashes a consistency level only if it is set, so that runs without levels keep their digests.
            fn hash<H: Hasher>(&self, state: &mut H) {
                $(self.$field.hash(state);)+
                $($(if let Some(level) = self.$level {
                    level.hash(state);
                })?)+
            }
        }

        impl ConfigChange {
            /// A change that sets every live setting to its value in `config`, whatever it was before.
            #[must_use]
            pub fn to(config: &Config) -> Self {
                let mut change = Self { $($field: Some(config.$field),)+ ..Self::default() };
                $($(if config.$level.is_some() {
                    (change.$field, change.$level) = (None, config.$level);
                })?)+
                change
            }

            /// This change followed by another one.
            #[must_use]
            pub(crate) fn then(&self, later: &Self) -> Self {
                let mut both = Self { $($field: later.$field.or(self.$field),)+ ..self.clone() };
                $($(if later.$field.is_some() || later.$level.is_some() {
                    (both.$field, both.$level) = (later.$field, later.$level);
                })?)+
                both
            }

            /// The settings with the new values, whether they fit together or not.
            pub(crate) fn replace(&self, config: &Config) -> Config {
                let mut new = Config { $($field: self.$field.unwrap_or(config.$field),)+ ..config.clone() };
                // Setting R or W to a number clears the consistency level that was set for it.
                $($(new.$level = self.$level.or(if self.$field.is_some() { None } else { config.$level });)?)+
                new
            }
        }

        /// Every setting that may change while a cluster runs, in the order in which files and the page list them.
        pub const SETTINGS: &[Setting] = &[$({
            const FORM: Form<$type> = $form;
            Setting {
                key: Key { see: $see, ..Key::new(stringify!($field), FORM.shape, "", $about) },
                label: $label,
                read: |item, change| {
                    $(if let Some(level) = level::named(item)? {
                        change.$level = Some(level);
                        return Ok(());
                    })?
                    change.$field = Some((FORM.read)(item)?);
                    Ok(())
                },
                write: |change| {
                    $(if let Some(level) = change.$level {
                        return Some(written_level(level));
                    })?
                    change.$field.map(FORM.write)
                },
                only: |change| ConfigChange {
                    $field: change.$field,
                    $($level: change.$level,)?
                    ..ConfigChange::default()
                },
                value: |change| {
                    $(if let Some(level) = change.$level {
                        return Some(level_name(level));
                    })?
                    change.$field.map(FORM.label)
                },
                offered: || vec![$(ConfigChange { $field: Some($offered), ..ConfigChange::default() }),*],
                said: |change| {
                    $(if let Some(level) = change.$level {
                        return Some(format!("{} = {}", $label, level_name(level)));
                    })?
                    let said: fn($type) -> String = $said;
                    change.$field.map(said)
                },
            }
        }),+];
    };
}

settings! {
    n: u32 {
        about: "Replicas per key, in total or per datacenter.",
        see: "datacenters",
        form: REPLICAS,
        label: "N",
        offered: [],
        said: |n| format!("N = {n}"),
    }
    r: u32 {
        about: "Replies that a get waits for, at most N, or a level.",
        see: "levels",
        form: REPLIES,
        label: "R",
        offered: [],
        said: |r| format!("R = {r}"),
        level: read_level / "The consistency level of gets, instead of R.",
    }
    w: u32 {
        about: "Acknowledgements that a put waits for, at most N, or a level.",
        see: "levels",
        form: ACKS,
        label: "W",
        offered: [],
        said: |w| format!("W = {w}"),
        level: write_level / "The consistency level of puts and deletes, instead of W.",
    }
    quorum: Quorum {
        about: "Whose answers count.",
        see: "quorums",
        form: word(),
        label: "Quorum",
        offered: [Quorum::Strict, Quorum::Sloppy],
        said: said,
    }
    read_repair: ReadRepair {
        about: "When a get repairs stale replicas: after its answer, before it, or never.",
        see: "read-repair",
        form: word(),
        label: "Read repair",
        offered: [ReadRepair::Off, ReadRepair::Async, ReadRepair::Blocking],
        said: said,
    }
    // With a sloppy quorum, hinted handoff is on whichever value is set. The page then shows the first offered value, “on”.
    hinted_handoff: bool {
        about: "Whether fallbacks keep writes for replicas that are not up.",
        see: "hinted-handoff",
        form: SWITCH,
        label: "Hinted handoff",
        offered: [true, false],
        said: |on| if on { "hinted handoff" } else { "no hinted handoff" }.to_owned(),
    }
    anti_entropy: Option<Span> {
        about: "How often a node compares its replicas with a peer.",
        see: "anti-entropy",
        form: INTERVAL,
        label: "Anti-entropy",
        offered: [None, Some(MS_100), Some(SECOND), Some(Span::from_secs(10))],
        said: |every| repeated("anti-entropy", every),
    }
    gossip: Option<Span> {
        about: "How often a node gossips.",
        see: "gossip",
        form: INTERVAL,
        label: "Gossip",
        offered: [None, Some(MS_100), Some(SECOND)],
        said: |every| repeated("gossip", every),
    }
    gossip_fanout: u32 {
        about: "How many live members a node gossips with per round.",
        see: "gossip",
        form: FANOUT,
        label: "Gossip fan-out",
        offered: [1, 2, 3],
        said: |members| format!("gossip with {members} at a time"),
    }
    failure_detector: Detector {
        about: "When a node is suspected.",
        see: "failure-detection",
        form: DETECTOR,
        label: "Failure detector",
        offered: [Detector::Off, phi(3), phi(8), phi(12), Detector::Timeout(Span::from_millis(500))],
        said: |detector| format!("failure detection: {detector}"),
    }
    tombstones: Tombstones {
        about: "When tombstones are collected.",
        see: "tombstones",
        form: TOMBSTONES,
        label: "Tombstones",
        offered: [Tombstones::Keep, Tombstones::Grace(Span::from_secs(10)), Tombstones::AllReplicas],
        said: |tombstones| match tombstones {
            Tombstones::Keep => "tombstones are kept".to_owned(),
            Tombstones::Grace(span) => format!("tombstones are collected after {}", lasting(span)),
            Tombstones::AllReplicas => "tombstones are collected once all replicas have them".to_owned(),
        },
    }
    timeout: Span {
        about: "How long a coordinator collects answers.",
        see: "",
        form: TIME,
        label: "Timeout",
        offered: [Span::from_millis(10), Span::from_millis(50), MS_100, Span::from_millis(250), SECOND],
        said: |limit| format!("a timeout of {limit}"),
    }
    hint_window: Span {
        about: "How long a hint is kept.",
        see: "hinted-handoff",
        form: TIME,
        label: "Hint window",
        offered: [SECOND, Span::from_secs(10), Span::from_secs(60), HOUR, HOUR.times(3)],
        said: |window| format!("hints are kept for {}", lasting(window)),
    }
    clock_limit: u32 {
        about: "How many entries a version vector keeps; 0 keeps all.",
        see: "versions",
        form: ENTRIES,
        label: "Clock limit",
        offered: [0, 1, 2, 3, 5, 10],
        said: |entries| match entries {
            0 => "version vectors of any length".to_owned(),
            entries => format!("version vectors of at most {}", plural::count(entries, "entry")),
        },
    }
    pending_acks: PendingAcks {
        about: "Whether the ack of a node that is still receiving the key counts towards W.",
        see: "changes-of-the-members",
        form: word(),
        label: "Pending acks",
        offered: [PendingAcks::Extra, PendingAcks::Count],
        said: said,
    }
    stream_from: StreamFrom {
        about: "Where a new owner streams a range from: its previous owner, or any owner.",
        see: "changes-of-the-members",
        form: word(),
        label: "Stream from",
        offered: [StreamFrom::Giver, StreamFrom::Any],
        said: said,
    }
}

const MS_100: Span = Span::from_millis(100);
const SECOND: Span = Span::from_secs(1);
const HOUR: Span = Span::from_secs(3_600);

const fn phi(limit: u32) -> Detector {
    Detector::Phi { thousandths: limit * 1_000 }
}

fn said<T: Words>(value: T) -> String {
    value.word().said.to_owned()
}

fn repeated(what: &str, every: Option<Span>) -> String {
    every.map_or_else(|| format!("no {what}"), |every| format!("{what} every {}", lasting(every)))
}

impl Setting {
    /// Its new value as a file writes it; `None` if `change` leaves it alone.
    #[must_use]
    pub fn written(&self, change: &ConfigChange) -> Option<String> {
        (self.write)(change)
    }

    /// The part of `change` that is about this setting.
    #[must_use]
    pub fn only(&self, change: &ConfigChange) -> ConfigChange {
        (self.only)(change)
    }

    /// Its new value as the page writes it; `None` if `change` leaves it alone.
    #[must_use]
    pub fn value(&self, change: &ConfigChange) -> Option<String> {
        (self.value)(change)
    }

    /// The changes that the page offers, one per value.
    #[must_use]
    pub fn offered(&self) -> Vec<ConfigChange> {
        (self.offered)()
    }

    /// The effect of `change` on it, as a phrase; `None` if `change` leaves it alone.
    #[must_use]
    pub fn said(&self, change: &ConfigChange) -> Option<String> {
        (self.said)(change)
    }
}

impl ConfigChange {
    /// Reads the settings in a table.
    pub(crate) fn read(table: &Table<'_>) -> Read<Self> {
        let mut change = Self::default();
        for setting in SETTINGS {
            if let Some(item) = table.get(setting.key.name) {
                (setting.read)(&item, &mut change)?;
            }
        }
        Ok(change)
    }

    /// The smallest change that leads from some settings to others.
    #[must_use]
    pub fn between(from: &Config, to: &Config) -> Self {
        let (from, to) = (Self::to(from), Self::to(to));
        let differs = SETTINGS.iter().filter(|setting| setting.only(&from) != setting.only(&to));
        differs.fold(Self::default(), |change, setting| change.then(&setting.only(&to)))
    }

    /// Whether it sets a level.
    pub(crate) const fn has_level(&self) -> bool {
        self.read_level.is_some() || self.write_level.is_some()
    }

    /// The change as the table of a `set`: `{ r = 1 }`.
    #[must_use]
    pub(crate) fn to_toml(&self) -> String {
        let mut fields = Fields::default();
        for setting in SETTINGS {
            fields.add_some(setting.key.name, setting.written(self), |value| value);
        }
        fields.inline()
    }

    /// Reads the table of a `set`.
    ///
    /// # Errors
    /// The text is no such table, or a value in it is out of bounds.
    pub(crate) fn from_toml(set: &str) -> Result<Self, ScenarioError> {
        let text = format!("set = {set}");
        let document = DeTable::parse(&text).map_err(|error| mistake(&text, 0, error.message()))?;
        let set = Table::document(&text, document.get_ref()).need("set", "{ r = 1 }")?;
        let keys: Vec<&'static str> = SETTINGS.iter().map(|setting| setting.key.name).collect();
        Self::read(&set.table(&keys, "a table such as { r = 1 }")?)
    }

    /// The settings after the change, which are always valid. N stays from 1 to [`Config::MAX_N`], and R and W from 1 to N, so
    /// lowering N below R or W lowers them too. If a level is set, R or W is the number that it requires in a single
    /// datacenter. A sloppy quorum turns hinted handoff on.
    #[must_use]
    pub fn apply(&self, config: &Config) -> Config {
        let new = self.replace(config);
        let n = new.n.clamp(1, Config::MAX_N);
        Config {
            n,
            r: new.read_level.map_or(new.r, |level| level.of(n)).clamp(1, n),
            w: new.write_level.map_or(new.w, |level| level.of(n)).clamp(1, n),
            hinted_handoff: new.hinted_handoff || new.quorum == Quorum::Sloppy,
            timeout: if new.timeout == Span::ZERO { config.timeout } else { new.timeout },
            ..new
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_value_that_the_page_offers_can_be_written_and_read() {
        for setting in SETTINGS {
            for change in setting.offered() {
                assert_eq!(setting.only(&change), change, "{}", setting.key.name);
                assert_eq!(ConfigChange::from_toml(&change.to_toml()), Ok(change));
            }
        }
    }

    #[test]
    fn a_level_takes_the_place_of_a_number_and_gives_way_to_one() {
        let usual = Config::default();
        let change = ConfigChange::from_toml("{ r = \"local-quorum\", w = \"any\" }").unwrap();
        assert_eq!(change.to_toml(), "{ r = \"local-quorum\", w = \"any\" }");
        let config = change.apply(&usual);
        assert_eq!((config.read_level, config.write_level), (Some(Level::LocalQuorum), Some(Level::Any)));
        assert_eq!(ConfigChange::to(&config).apply(&usual), config);
        let change = ConfigChange::from_toml("{ r = 1, n = 5 }").unwrap();
        let config = change.apply(&config);
        assert_eq!((config.r, config.read_level, config.write_level), (1, None, Some(Level::Any)));
        let error = ConfigChange::from_toml("{ r = \"any\" }").unwrap_err();
        assert!(error.message.contains("\"each-quorum\""), "{}", error.message);
    }

    #[test]
    fn a_value_out_of_bounds_is_refused_by_name() {
        for (set, name) in [("{ n = 17 }", "\"n\""), ("{ gossip_fanout = 0 }", "\"gossip_fanout\"")] {
            let error = ConfigChange::from_toml(set).unwrap_err();
            assert!(error.message.starts_with(name), "{}", error.message);
        }
    }
}
