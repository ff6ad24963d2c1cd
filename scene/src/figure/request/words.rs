//! The labels of a figure, as a `[words]` table for its translator.

use super::Request;
use crate::figure::moment;
use crate::figure::offer::Offer;
use crate::story::Story;
use crate::{Selection, View};
use ringside_core::Level;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::{Knob, Tune};
use ringside_sim::vocabulary::LEVELS;
use ringside_sim::{Recording, ScenarioFile, Setup};

impl Request {
    /// A `[words]` table for translating the figure: all its labels, including the shorter wordings that it falls back on. If the
    /// options name a player's `controls`, the labels of the story's other moments and of the controls follow.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn words(&self, file: &ScenarioFile) -> Result<String, String> {
        let words = file.look().words.noting();
        let mut recording = Recording::open(file.with_words(words.clone()), Vec::new());
        self.svg(&mut recording)?;
        let drawn = words.noted();
        let mut table = format!("[words]\n{}", words.lines(&drawn));
        let tune = Offer::of(self, &recording)?.map(|offer| offer.tune()).unwrap_or_default();
        if !matches!(&*self.controls, "" | "none") || !tune.is_empty() {
            self.draw_story(&mut recording);
            let later: Vec<&str> = words.noted().into_iter().filter(|label| !drawn.contains(label)).collect();
            let own = self.presentation.tune.and(Tune::from_iter(tune.has(Knob::Case).then_some(Knob::Case)));
            let mut controls = ringside_sim::look::controls_to_tune(own);
            let is_new = |label: &&str| !drawn.contains(label) && !later.contains(label);
            controls.extend(level_labels(own, file.setup()).filter(is_new));
            if !matches!(&*self.controls, "" | "none") {
                let others = ringside_sim::look::controls(&self.controls, !file.setup().centres.is_empty());
                controls.retain(|label| !others.contains(label));
                controls.extend(others);
            }
            for (about, labels) in [("At other moments", later), ("The player's controls", controls)] {
                table.extend((!labels.is_empty()).then(|| format!("# {about}\n{}", words.lines(&labels))));
            }
        }
        Ok(table)
    }

    /// Draws and discards the pictures that a player would show, so that their labels are noted: those of the first events, and
    /// those at which the caption changes.
    fn draw_story(&self, recording: &mut Recording) {
        /// The most events, and the most caption changes, that are drawn. Each needs a snapshot and a layout.
        const MOST_MOMENTS: usize = 150;
        moment(recording);
        let story = Story::of(recording);
        let selection = &Selection::default();
        let beats = story.beats().iter().map(|beat| beat.position).take(MOST_MOMENTS);
        for position in (0..=recording.len()).take(MOST_MOMENTS).chain(beats) {
            let snapshot = &recording.snapshot(position);
            let now = recording.trace().time_of(position);
            story.show(&View { recording, snapshot, position, now, selection }, false, |scene| {
                let shown = self.asked_view(recording.setup()).unwrap_or_else(|| scene.best_view());
                shown.marks(&scene.presented(self.presentation), shown.size())
            });
        }
    }
}

/// The names of the consistency levels that the controls of R and W may show.
fn level_labels(tune: Tune, setup: &Setup) -> impl Iterator<Item = &'static str> {
    let has_datacenters = !setup.centres.is_empty();
    let shows_levels = |tunable, level: Option<Level>| {
        tune.has(Knob::Setting(tunable)) && (has_datacenters || level.is_some())
    };
    let has_levels = shows_levels(Tunable::R, setup.config.read_level)
        || shows_levels(Tunable::W, setup.config.write_level);
    let is_offered = move |level: Level| match level {
        Level::One | Level::Quorum | Level::All => has_levels,
        Level::LocalOne | Level::LocalQuorum | Level::EachQuorum => has_levels && has_datacenters,
        Level::Any | Level::Count(_) => false,
    };
    LEVELS.iter().filter(move |(_, level)| is_offered(*level)).map(|(label, _)| *label)
}
