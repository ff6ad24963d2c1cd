//! The texts that a picture has cut, for the warnings of `render` and `check`.

use crate::Size;
use crate::draw::mark::{Mark, Shape};
use crate::facts::small;
use crate::narration::text;
use crate::story::Scene;
use crate::views::StageView;
use ringside_core::{Key, Value};

/// The most cut texts that are quoted.
const QUOTED: usize = 2;

/// The first few different texts that pictures have cut.
#[derive(Debug, Default)]
pub struct Cuts(Vec<String>);

impl Cuts {
    /// Adds those of a view that is laid out at this size.
    pub fn add_view(&mut self, scene: &Scene<'_>, shown: StageView, size: Size) {
        // A figure that chooses its height shortens a value only if it also writes it whole.
        let is_whole =
            scene.presentation.is_whole() && ![StageView::MEMBERS, StageView::CHARTS].contains(&shown);
        if !is_whole && shown.empty(scene).is_none() {
            self.add_marks(scene, shown.marks(scene, size));
        }
    }

    /// Adds those among the marks of a picture of `scene`. A [`Mark`] has no field for a cut, so this reads its text.
    pub fn add_marks(&mut self, scene: &Scene<'_>, marks: Vec<Mark>) {
        let recording = scene.view.recording;
        let callouts = &recording.file().look().callouts;
        let keys = small::keys(recording).into_iter().map(Key::as_str);
        let typed: Vec<&str> =
            small::values(recording).map(Value::as_str).chain(keys).filter(|it| it.contains('…')).collect();
        for mark in marks {
            let Shape::Text { text, .. } = mark.shape else { continue };
            // An ellipsis that the author has typed is no cut.
            let generated = typed.iter().fold(text.clone(), |rest, typed| rest.replace(typed, ""));
            let is_cut =
                generated.contains('…') && !callouts.iter().any(|callout| callout.text.contains(&text));
            if is_cut && self.0.len() < QUOTED && !self.0.contains(&text) {
                self.0.push(text);
            }
        }
    }

    /// A phrase such as `cuts “shopping c…”`; `None` if nothing is cut.
    #[must_use]
    pub fn phrase(&self) -> Option<String> {
        let quoted = self.0.iter().map(|text| format!("“{text}”")).collect();
        (!self.0.is_empty()).then(|| format!("cuts {}", text::list(quoted)))
    }
}
