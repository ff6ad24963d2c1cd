//! Names each side of a comparison by the settings in which the two differ.

use super::Extent;
use crate::narration::text;
use ringside_sim::vocabulary::{FixedSetting, SETTINGS};
use ringside_sim::{ConfigChange, Recording, Versus};
use std::fmt;

/// One side's settings. In a sentence it reads `R = 1 and a strict quorum`.
#[derive(Debug)]
pub(super) struct Side(Vec<Setting>);

#[derive(Debug)]
struct Setting {
    words: String,
    has_article: bool,
}

impl Side {
    pub(super) fn both(left: &Recording, extent: &Extent, versus: &Versus) -> [Self; 2] {
        let values = versus.values();
        if values.is_empty() {
            return ["these settings", "the same settings"].map(|words| Self(vec![Setting::named(words)]));
        }
        [
            Self(values.iter().map(|(key, other)| original(left, extent, key, other)).collect()),
            Self(values.iter().map(|(key, value)| Setting::of(key, value)).collect()),
        ]
    }

    /// The heading of this side's panel. With `bare`, the settings are joined by commas only, without "and".
    pub(super) fn title(&self, bare: bool) -> String {
        let words: Vec<String> = self.0.iter().map(|setting| setting.words.clone()).collect();
        text::capital(&if bare { words.join(", ") } else { text::list(words) })
    }
}

impl fmt::Display for Side {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let phrase =
            |setting: &Setting| format!("{}{}", if setting.has_article { "a " } else { "" }, setting.words);
        f.write_str(&text::list(self.0.iter().map(phrase).collect()))
    }
}

impl Setting {
    fn named(words: &str) -> Self {
        Self { words: words.to_owned(), has_article: false }
    }

    /// The same setting, for a side on which it has changed from the value `first`.
    fn after(self, first: &str) -> Self {
        Self { words: format!("{} ({} at first)", self.words, first.replace('"', "")), ..self }
    }

    /// Formats a setting from its key and value as written in a scenario file.
    fn of(key: &str, value: &str) -> Self {
        let value = value.replace('"', "");
        match key {
            "n" | "r" | "w" => Self::named(&format!("{} = {value}", key.to_ascii_uppercase())),
            "quorum" => Self { words: format!("{value} quorum"), has_article: true },
            _ => Self::named(&format!("{} = {value}", key.replace('_', " "))),
        }
    }
}

/// The left side's value of a setting that is `other` on the right side.
fn original(left: &Recording, extent: &Extent, key: &str, other: &str) -> Setting {
    let Extent { configs, .. } = extent;
    let setup = left.setup();
    let ring = left.file().ring_options();
    let value = match key {
        "vnodes" if ring.tokens().next().is_some() => return Setting::named("placed tokens"),
        "vnodes" if ring.nodes().next().is_some() => return Setting::named("vnodes per node"),
        "vnodes" => setup.vnodes.to_string(),
        "salt" => ring.salt().unwrap_or(0).to_string(),
        // The default trees divide keys in another way than chosen ones of the same shape, so their shape would not identify them.
        "merkle" if ring.merkle().is_none() => return Setting::named("default Merkle trees"),
        "merkle" | "partitioning"
            if let Some((_, value)) = left.file().settings().into_iter().find(|(name, _)| name == key) =>
        {
            value
        }
        "sync" => setup.sync.map_or("every-write".to_owned(), |every| every.to_string()),
        _ if let Some(setting) = FixedSetting::named(key) => setting.written(setup),
        _ => {
            let setting = SETTINGS.iter().find(|setting| setting.key.name == key);
            let capacities = extent.capacities(left).into_iter().map(Some);
            let capacities = capacities.map(|capacity| ConfigChange { capacity, ..ConfigChange::default() });
            let all = configs.iter().map(ConfigChange::to).chain(capacities);
            let mut values: Vec<String> = all.filter_map(|change| setting?.written(&change)).collect();
            values.dedup();
            match &values[..] {
                [] => "as before".to_owned(),
                [only] => only.clone(),
                // The earlier requests are the same on both sides. A workload's counts include them, so those name both values.
                [first, last] if first.replace('"', "") == other && extent.load(left).is_none() => {
                    last.clone()
                }
                [first, last] => return Setting::of(key, last).after(first),
                _ => "varying".to_owned(),
            }
        }
    };
    Setting::of(key, &value)
}
