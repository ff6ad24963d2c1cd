//! What a row of the [table of settings](super::settings) declares, and what follows from it.

use super::{ConfigChange, FIXED_SETTINGS, Key};
use crate::model::setup::Setup;
use crate::support::spelling::read::{Item, Read, Table};

/// A setting that may change while a cluster runs.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// Its key in `[cluster]` and in `set`, as the manual describes it.
    pub key: Key,
    /// Its name on the page.
    pub label: &'static str,
    pub(super) read: fn(&Item<'_>, &mut ConfigChange) -> Read<()>,
    pub(super) write: fn(&ConfigChange) -> Option<String>,
    pub(super) only: fn(&ConfigChange) -> ConfigChange,
    pub(super) value: fn(&ConfigChange) -> Option<String>,
    pub(super) offered: fn() -> Vec<ConfigChange>,
    pub(super) said: fn(&ConfigChange) -> Option<String>,
}

/// A setting that is fixed for a whole run.
#[derive(Clone, Copy, Debug)]
pub struct FixedSetting {
    /// Its key in `[cluster]`, as the manual describes it.
    pub key: Key,
    pub(super) read: fn(&Item<'_>, &mut Setup) -> Read<()>,
    pub(super) write: fn(&Setup) -> String,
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

impl FixedSetting {
    /// The setting with this key.
    #[must_use]
    pub fn named(key: &str) -> Option<&'static Self> {
        FIXED_SETTINGS.iter().find(|setting| setting.key.name == key)
    }

    /// Its value in `setup`, as a file writes it.
    #[must_use]
    pub fn written(&self, setup: &Setup) -> String {
        (self.write)(setup)
    }

    /// Reads its value into `setup`, if the table has its key.
    pub(crate) fn read(&self, table: &Table<'_>, setup: &mut Setup) -> Read<()> {
        table.get(self.key.name).map_or(Ok(()), |item| (self.read)(&item, setup))
    }
}

/// The live settings that a `set` adds to a digest even if it leaves them alone. This list never changes.
pub(super) const ALWAYS_HASHED: [&str; 16] = [
    "n",
    "r",
    "w",
    "quorum",
    "read_repair",
    "hinted_handoff",
    "anti_entropy",
    "gossip",
    "gossip_fanout",
    "failure_detector",
    "tombstones",
    "timeout",
    "hint_window",
    "clock_limit",
    "pending_acks",
    "stream_from",
];

/// Expands to its statement, except in the row of a setting whose home is the simulator.
macro_rules! unless_simulated {
    (simulator; $statement:expr) => {};
    (; $statement:expr) => {
        $statement
    };
}

/// Declares [`ConfigChange`], [`SETTINGS`](super::SETTINGS) and [`FIXED_SETTINGS`] from rows.
macro_rules! settings {
    (live {$(
        $field:ident: $type:ty {
            about: $about:literal,
            see: $see:literal,
            form: $form:expr,
            label: $label:literal,
            offered: [$($offered:expr),* $(,)?],
            said: $said:expr,
            $(level: $level:ident / $about_level:literal,)?
            $(home: $live_home:ident,)?
        }
    )+} fixed {$(
        $key:ident: $fixed_type:ty {
            about: $fixed_about:literal,
            see: $fixed_see:literal,
            form: $fixed_form:expr,
            example: $example:literal,
            home: $($home:ident).+,
        }
    )+}) => {
        /// New values for settings that may change live. Fields that are `None` change nothing.
        #[derive(Clone, Debug, Default, PartialEq, Eq)]
        pub struct ConfigChange {
            $(#[doc = $about] pub $field: Option<$type>,)+
            $($(#[doc = $about_level] pub $level: Option<Level>,)?)+
        }

        impl Hash for ConfigChange {
            /// Hashes a later setting or a consistency level only if it is set, so that runs without it keep their digests.
            fn hash<H: Hasher>(&self, state: &mut H) {
                $(if ALWAYS_HASHED.contains(&stringify!($field)) {
                    self.$field.hash(state);
                } else if let Some(value) = self.$field {
                    (stringify!($field), value).hash(state);
                })+
                $($(if let Some(level) = self.$level {
                    level.hash(state);
                })?)+
            }
        }

        impl ConfigChange {
            /// A change that sets every live setting of `config` to its value there, whatever it was before.
            #[must_use]
            pub fn to(config: &Config) -> Self {
                let mut change = Self::default();
                $(unless_simulated!($($live_home)?; change.$field = Some(config.$field));)+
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
                let mut new = config.clone();
                $(unless_simulated!($($live_home)?; new.$field = self.$field.unwrap_or(config.$field));)+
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

        /// Every setting that is fixed for a whole run, in the order in which files and comparisons list them.
        pub const FIXED_SETTINGS: &[FixedSetting] = &[$({
            const FORM: Form<$fixed_type> = $fixed_form;
            FixedSetting {
                key: Key { see: $fixed_see, ..Key::new(stringify!($key), FORM.shape, $example, $fixed_about) },
                read: |item, setup| {
                    setup.$($home).+ = (FORM.read)(item)?;
                    Ok(())
                },
                write: |setup| (FORM.write)(setup.$($home).+),
            }
        }),+];
    };
}

pub(super) use {settings, unless_simulated};
