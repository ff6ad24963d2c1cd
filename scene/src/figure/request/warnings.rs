//! What an author should know about a figure before publishing it.

use super::Request;
use super::drawing::Drawn;
use crate::Size;
use crate::compare::Pair;
use crate::figure::frame::Frame;
use crate::figure::still::{Framed, Sizing};
use crate::narration::markdown::Styled;
use crate::narration::text;
use crate::views::StageView;
use ringside_core::Time;
use ringside_sim::look::Look;
use ringside_sim::warnings::differences;
use ringside_sim::{Recording, ScenarioFile, What};

/// The sizes that a warning suggests for a figure that leaves something out, the smallest first.
const SUGGESTED_SIZES: [(f64, f64); 6] =
    [(960.0, 540.0), (1200.0, 540.0), (1500.0, 540.0), (1900.0, 540.0), (2400.0, 540.0), (3200.0, 540.0)];

impl Request {
    /// What an author should know before publishing the figure: what it leaves out, the labels that are not in its language,
    /// and where a run with the rules of Cassandra or Riak differs from that store.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn warnings(&self, recording: &mut Recording) -> Result<Vec<String>, String> {
        let english = self.untranslated(recording.file())?;
        self.show(recording, |drawn, shown| {
            let omitted = |size| drawn.omitted(shown, size, &self.caption);
            let missing = omitted(match drawn {
                Drawn::One(_) => self.sizing(shown),
                Drawn::Pair(_) => Sizing::Given(self.size_or(Pair::SIZE)),
            });
            let mut wider = SUGGESTED_SIZES.into_iter().map(|(width, height)| Size { width, height });
            let omission = (!missing.is_empty()).then(|| {
                let advice = match wider.find(|size| omitted(Sizing::Given(*size)).is_empty()) {
                    Some(Size { width, height }) => {
                        format!("--size {}x{} shows everything", width as u32, height as u32)
                    }
                    None => "choose another view or moment, or a shorter story".to_owned(),
                };
                format!("the figure leaves out {}; {advice}", text::list(missing))
            });
            let view = &drawn.scene().view;
            Ok(omission
                .into_iter()
                .chain(self.unfinished(view.recording))
                .chain(english)
                .chain(differences(view.recording, view.snapshot))
                .collect())
        })
    }

    /// The warning for a run that reached the limit of events before all its steps had happened, mostly on periodic events such
    /// as gossip. `None` if the figure shows an earlier moment anyway.
    fn unfinished(&self, recording: &Recording) -> Option<String> {
        let steps = recording
            .trace()
            .acts()
            .filter(|(_, event)| matches!(event.what, What::Act { step: Some(_), .. }));
        let is_early = self.step.is_some() || self.at.is_some_and(|at| at <= recording.ended());
        if is_early || steps.count() == recording.scenario().steps.len() {
            return None;
        }
        let simulated = text::roughly(recording.ended().since(Time::ZERO));
        Some(format!(
            "the figure has only the first {simulated} of the story. {}",
            recording.periodic_advice()?
        ))
    }

    /// The warning about English labels that remain in a `bare` figure whose file names another language.
    fn untranslated(&self, file: &ScenarioFile) -> Result<Option<String>, String> {
        let Look { lang, words, .. } = file.look();
        if !self.presentation.bare || matches!(lang.split('-').next(), Some("" | "en")) {
            return Ok(None);
        }
        let noting = words.noting();
        self.svg(&mut Recording::open(file.with_words(noting.clone()), Vec::new()))?;
        let is_english = |label: &&str| words.replaced().all(|(known, _)| known != *label);
        let english: Vec<String> =
            noting.noted().into_iter().filter(is_english).map(|label| format!("\"{label}\"")).collect();
        Ok((!english.is_empty()).then(|| {
            format!("[words] has no text for {}, which this figure may use; see --words", text::list(english))
        }))
    }
}

impl Drawn<'_, '_> {
    /// What a figure of this size leaves out.
    fn omitted(self, shown: StageView, sizing: Sizing, caption: &str) -> Vec<String> {
        match self {
            Self::One(scene) => {
                let still = Framed::new(scene, shown, sizing, caption).still;
                shown.omitted(&still.scene, still.layout())
            }
            Self::Pair(pair) => {
                let size = if let Sizing::Given(size) = sizing { size } else { Pair::SIZE };
                let (room, _) = Frame::new(self.scene(), &Styled::default(), caption, size).room(size);
                pair.for_still(shown, room).omitted(shown, room)
            }
        }
    }
}
