//! Reads, writes and applies a change of the live settings.

use super::{ConfigChange, SETTINGS};
use crate::support::spelling::ScenarioError;
use crate::support::spelling::read::{Read, Table, mistake};
use crate::support::spelling::write::Fields;
use ringside_core::{Config, Quorum, Span};
use toml::de::DeTable;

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
    use ringside_core::Level;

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
