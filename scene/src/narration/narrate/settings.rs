//! Sentences about settings that change.

use super::Sentence;
use crate::narration::text;
use ringside_sim::ConfigChange;
use ringside_sim::vocabulary::SETTINGS;

pub(super) fn set(change: &ConfigChange) -> Sentence {
    let news = SETTINGS.iter().filter_map(|setting| setting.said(change)).collect();
    Sentence::new(
        format!("The settings change: {}.", text::list(news)),
        "Requests in flight keep the settings they began with.",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_setting_that_may_change_is_named() {
        let all = ringside_sim::Setup::default().live_settings();
        let mut sentences: Vec<String> =
            SETTINGS.iter().map(|setting| set(&setting.only(&all)).lead).collect();
        assert!(sentences.iter().all(|lead| lead.len() > "The settings change: .".len()), "{sentences:#?}");
        ringside_core::order::sort(&mut sentences);
        sentences.dedup();
        assert_eq!(sentences.len(), SETTINGS.len(), "each in its own words");
    }
}
