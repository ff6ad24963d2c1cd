//! What an author should know about a figure before publishing it.

use super::Request;
use super::drawing::{Drawn, run_until};
use crate::Size;
use crate::compare::Pair;
use crate::figure::frame::Frame;
use crate::figure::still::{Framed, Sizing};
use crate::figure::{Cuts, END, Extent};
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
    /// What an author should know before publishing the figure: what it leaves out or cuts, the labels that are not in its language,
    /// whether the run ends before `at`, and where a run with the rules of Cassandra or Riak differs from that store.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn warnings(&self, recording: &mut Recording) -> Result<Vec<String>, String> {
        let english = self.untranslated(recording.file())?;
        // A run that `svg` has restarted with the seed is not simulated again.
        if self.seed.is_some_and(|seed| seed != recording.setup().seed || !recording.acts().is_empty()) {
            *recording = Recording::open(self.seeded(recording.file()), Vec::new());
        }
        self.show(recording, |drawn, shown| {
            let sizing = match drawn {
                Drawn::One(_) => self.sizing(shown),
                Drawn::Pair(_) => self.size.map_or(Sizing::Usual(self.size_or(Pair::SIZE)), Sizing::Given),
            };
            let lacks = drawn.lacks(shown, sizing, &self.caption);
            let omission = (!lacks.is_empty())
                .then(|| format!("the figure {}; {}", lacks.join(", and "), self.remedy(drawn, shown)));
            let view = &drawn.scene().view;
            Ok(omission
                .into_iter()
                .chain(self.out_of_memory(view.recording).or_else(|| self.unfinished(view.recording)))
                .chain(self.ends_early(view.recording))
                .chain(english)
                .chain(drawn.caveats())
                .collect())
        })
    }

    /// The warning for an `at` that the story of this file does not reach, so that the figure shows an earlier moment. The runs of
    /// `cases` and `versus` have other ends, and get none. This simulates the story, whereas [`Request::warnings`] uses the figure's run.
    #[must_use]
    pub fn past_the_end(&self, file: &ScenarioFile) -> Option<String> {
        let at = self.time_to_reach()?;
        if file.scenario().until.is_some_and(|until| at <= Time::ZERO + until) {
            return None;
        }
        let mut recording = Recording::open(self.seeded(file), Vec::new());
        run_until(&mut recording, at);
        self.ends_early(&recording).filter(|_| recording.finished())
    }

    /// The time that `at` names, if the figure shows only the scenario's own run.
    fn time_to_reach(&self) -> Option<Time> {
        self.at.filter(|at| *at != END && self.cases.is_empty() && self.versus.is_none())
    }

    /// The warning for a story that is over before `at`. The run must have been simulated towards that moment.
    fn ends_early(&self, recording: &Recording) -> Option<String> {
        let end = recording.ended();
        let at = self.time_to_reach().filter(|at| end < *at && !recording.is_cut_short())?;
        let remedy = if self.is_built_in {
            "name an earlier one".to_owned()
        } else {
            let millis = at.as_micros().div_ceil(1_000);
            let until =
                if millis % 1_000 == 0 { format!("{}s", millis / 1_000) } else { format!("{millis}ms") };
            format!("write until = \"{until}\" at the top of the file")
        };
        Some(format!("the story ends at {end}, before the moment that \"at\" names; {remedy}, or use at=end"))
    }

    /// The warning for a run that reached its memory limit before `at`.
    fn out_of_memory(&self, recording: &Recording) -> Option<String> {
        let end = recording.ended();
        (recording.is_cut_short() && end < self.at?).then(|| {
            let advice = recording.periodic_advice();
            let advice = advice.as_deref().unwrap_or("Use fewer requests, nodes or messages to run longer.");
            format!(
                "the run reached its memory limit at {end}, before the moment that \"at\" names. {advice}"
            )
        })
    }

    /// The advice for a figure that lacks something. A size is tried before it is suggested, the author's own width first.
    fn remedy(&self, drawn: Drawn<'_, '_>, shown: StageView) -> String {
        let own = self.size.filter(|_| drawn.can_grow());
        let growing = own.map(|Size { width, .. }| (Sizing::Width(width), (width as u32).to_string()));
        let wider = SUGGESTED_SIZES.map(|(width, height)| {
            (Sizing::Given(Size { width, height }), format!("{}x{}", width as u32, height as u32))
        });
        match growing
            .into_iter()
            .chain(wider)
            .find(|(sizing, _)| drawn.lacks(shown, *sizing, &self.caption).is_empty())
        {
            Some((_, size)) => format!("--size {size} shows everything"),
            None => "choose another view or moment, or a shorter story with shorter texts".to_owned(),
        }
    }

    /// The warning for a run that reached its `until` before all its steps had happened, or else the limit of events, mostly on
    /// periodic events such as gossip. `None` if the figure shows an earlier moment anyway.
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
        let is_ended_by_file =
            recording.scenario().until.is_some_and(|until| Time::ZERO + until <= recording.ended());
        let advice = if is_ended_by_file {
            "The file ends it before its last step; raise or remove \"until\".".to_owned()
        } else {
            recording.periodic_advice()?
        };
        Some(format!("the figure has only the first {simulated} of the story. {advice}"))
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
    /// Whether the figure takes the height that it needs, unless one is given.
    fn can_grow(self) -> bool {
        match self {
            Self::One(_) => true,
            Self::Pair(pair) => pair.scoreboard.is_some() || Extent::suits(self.scene().view.recording),
        }
    }

    /// Where the run departs from real stores.
    fn caveats(self) -> Vec<String> {
        match self {
            Self::One(scene) => differences(scene.view.recording, scene.view.snapshot),
            Self::Pair(pair) => pair.warnings(differences),
        }
    }

    /// What a figure of this size leaves out and cuts, as phrases.
    fn lacks(self, shown: StageView, sizing: Sizing, caption: &str) -> Vec<String> {
        let mut cuts = Cuts::default();
        let omitted = match self {
            Self::One(scene) => {
                let still = Framed::new(scene, shown, sizing, caption).still;
                cuts.add_view(&still.scene, shown, still.layout());
                shown.omitted(&still.scene, still.layout())
            }
            Self::Pair(_) if !matches!(sizing, Sizing::Given(_)) && self.can_grow() => Vec::new(),
            Self::Pair(pair) => {
                let size =
                    if let Sizing::Given(size) | Sizing::Usual(size) = sizing { size } else { Pair::SIZE };
                let (room, _) = Frame::new(self.scene(), &Styled::default(), caption, size).room(size);
                let pair = pair.for_still(shown, room);
                cuts.add_marks(self.scene(), pair.marks(shown, room));
                pair.omitted(shown, room)
            }
        };
        let left_out = (!omitted.is_empty()).then(|| format!("leaves out {}", text::list(omitted)));
        left_out.into_iter().chain(cuts.phrase()).collect()
    }
}
