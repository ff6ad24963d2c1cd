//! The binary form of settings.
//!
//! Version 1 of links encodes its original settings in a fixed order. Newer live settings precede them, as a TOML table like that
//! of a `set` step. Newer fixed settings are [extras](super::extras). Both are written only if they differ from their defaults. So
//! old links keep their meaning, and links without newer settings keep their bytes.

use super::Damaged;
use super::code::{Code, Reader};
use crate::model::setup::Setup;
use crate::model::vocabulary::{ConfigChange, FIXED_SETTINGS, FixedSetting, SETTINGS, Setting, Words};
use crate::support::spelling::read::Table;
use crate::support::spelling::text::quoted;
use crate::support::spelling::write::Fields;
use ringside_core::{Config, Counters, PendingAcks, Quorum, ReadRepair, StreamFrom, Versions};
use toml::de::DeTable;

/// A word is encoded as its index in the list of its type.
macro_rules! words {
    ($($name:ty),*) => {$(
        impl Code for $name {
            fn write(&self, out: &mut Vec<u8>) {
                let at = Self::WORDS.iter().position(|word| word.value == *self).expect("every value has a word");
                (at as u64).write(out);
            }
            fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
                let at = usize::try_from(u64::read(from)?).unwrap_or(usize::MAX);
                let word = Self::WORDS.get(at);
                word.map(|word| word.value).ok_or_else(|| from.wrong(concat!("no such ", stringify!($name))))
            }
        }
    )*};
}

words! { Quorum, Versions, Counters, PendingAcks, StreamFrom, ReadRepair }

/// The settings of version 1, in the order of their bytes. These lists never change.
macro_rules! first {
    ($name:ident { $($field:ident),* $(,)? }) => {
        impl First for $name {
            const NAMES: &'static [&'static str] = &[$(stringify!($field)),*];

            fn write_first(&self, out: &mut Vec<u8>) {
                $(self.$field.write(out);)*
            }

            fn read_first(from: &mut Reader<'_>, others: Self) -> Result<Self, Damaged> {
                Ok(Self { $($field: Code::read(from)?,)* ..others })
            }
        }
    };
}

trait First: Sized {
    const NAMES: &'static [&'static str];
    fn write_first(&self, out: &mut Vec<u8>);
    fn read_first(from: &mut Reader<'_>, others: Self) -> Result<Self, Damaged>;
}

first! { Config {
    n, r, w, quorum, versions, clock_limit, counters, read_repair, hinted_handoff, hint_window, anti_entropy, gossip,
    failure_detector, tombstones, pending_acks, stream_from, timeout,
} }

first! { ConfigChange {
    n, r, w, quorum, clock_limit, read_repair, hinted_handoff, hint_window, anti_entropy, gossip, failure_detector,
    tombstones, pending_acks, stream_from, timeout,
} }

impl Code for Config {
    fn write(&self, out: &mut Vec<u8>) {
        // 0 can mark the newer settings, since the original encoding begins with N, which is never 0.
        write_later(0, &ConfigChange::to(self), &ConfigChange::to(&Self::default()), out);
        self.write_first(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        let later = read_later(0, from)?;
        Self::read_first(from, later.replace(&Self::default()))
    }
}

impl Code for ConfigChange {
    fn write(&self, out: &mut Vec<u8>) {
        // 2 can mark the newer settings, since the original encoding begins with 0 or 1, for whether N changes.
        write_later(2, self, &Self::default(), out);
        self.write_first(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        let later = read_later(2, from)?;
        Self::read_first(from, later)
    }
}

/// Writes the settings that version 1 does not have, after a `mark`. Writes nothing if they are as `usual`.
fn write_later(mark: u8, change: &ConfigChange, usual: &ConfigChange, out: &mut Vec<u8>) {
    let mut later = Fields::default();
    // Version 1 has numbers for R and W, and no levels.
    let is_later = |setting: &&Setting| {
        !ConfigChange::NAMES.contains(&setting.key.name) || setting.only(change).has_level()
    };
    for setting in SETTINGS.iter().filter(is_later) {
        let value = setting.written(change).filter(|value| setting.written(usual).as_ref() != Some(value));
        later.add_some(setting.key.name, value, |value| value);
    }
    if !later.is_empty() {
        out.push(mark);
        later.inline().write(out);
    }
}

fn read_later(mark: u8, from: &mut Reader<'_>) -> Result<ConfigChange, Damaged> {
    if !from.skip(&[mark]) {
        return Ok(ConfigChange::default());
    }
    ConfigChange::from_toml(&String::read(from)?).map_err(|error| Damaged(error.message))
}

/// The fixed settings that links encode in a place or with a tag of their own. This list never changes.
const FIRST_FIXED: [&str; 7] =
    ["versions", "counters", "sync", "read_fanout", "coordinator", "hint_holder", "client_routing"];

/// The other fixed settings that differ from their defaults: each key, with its value as a file writes it.
pub(super) fn later_fixed(setup: &Setup) -> impl Iterator<Item = (&'static str, String)> {
    let usual = Setup::default();
    FIXED_SETTINGS
        .iter()
        .filter(|setting| !FIRST_FIXED.contains(&setting.key.name))
        .filter(move |setting| setting.written(setup) != setting.written(&usual))
        .map(|setting| (setting.key.name, setting.written(setup)))
}

/// Gives a fixed setting a value of [`later_fixed`], within the bounds of scenario files.
pub(super) fn set_fixed(key: &str, value: &str, setup: &mut Setup) -> Result<(), String> {
    let unknown =
        || format!("this Ringside has no setting {}; open it with the one that made it", quoted(key));
    let setting = FixedSetting::named(key).ok_or_else(unknown)?;
    let text = format!("{key} = {value}");
    let document = DeTable::parse(&text).map_err(|_| format!("the value of \"{key}\" is not TOML"))?;
    setting.read(&Table::document(&text, document.get_ref()), setup).map_err(|error| error.message)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scenario::ScenarioFile;
    use crate::share::read;

    fn bytes(value: &impl Code) -> Vec<u8> {
        let mut out = Vec::new();
        value.write(&mut out);
        out
    }

    #[test]
    fn a_later_setting_costs_nothing_at_its_default_and_comes_back_otherwise() {
        let usual = Config::default();
        assert_eq!(bytes(&usual)[0], 3, "the first byte is N, as in version 1");
        for change in SETTINGS.iter().flat_map(Setting::offered) {
            let config = change.apply(&usual);
            assert_eq!(read(&bytes(&config)), Ok(config), "{change:?}");
            assert_eq!(read(&bytes(&change)), Ok(change));
        }
    }

    #[test]
    fn a_fixed_setting_is_read_from_its_key_and_value_within_its_bounds() {
        let tail = |key: &str, value: &str| {
            let mut bytes = ScenarioFile::default().to_bytes();
            bytes.push(19);
            (key.to_owned(), value.to_owned()).write(&mut bytes);
            ScenarioFile::from_encoded(&bytes).map_err(|error| error.to_string())
        };
        for FixedSetting { key, .. } in FIXED_SETTINGS {
            let file = ScenarioFile::parse(&format!("ringside = 1\ncluster.{} = {}", key.name, key.example));
            assert_eq!(tail(key.name, key.example), Ok(file.unwrap()), "{}", key.name);
        }
        assert!(tail("sync", "'0s'").unwrap_err().contains("\"sync\" must be more than 0"));
        assert!(tail("sync", "'1s").unwrap_err().contains("is not TOML"));
        assert!(tail("colour", "1").unwrap_err().contains("has no setting \"colour\""));
    }

    #[test]
    fn a_later_setting_out_of_bounds_is_refused() {
        let mut spoiled = vec![2];
        "{ gossip_fanout = 99 }".to_owned().write(&mut spoiled);
        ConfigChange::default().write_first(&mut spoiled);
        let error = read::<ConfigChange>(&spoiled).unwrap_err();
        assert!(error.to_string().contains("gossip_fanout"), "{error}");
    }
}
