//! What the host of a figure shows, so that playback spends no time on anything else.

use crate::run::Run;
use ringside_scene::figure::Extent;
use ringside_scene::{Mark, Presentation, Scene, Selection, StageView};
use ringside_sim::lesson::Spot;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Watched {
    /// `None` if the picture follows the story.
    pub(crate) view: Option<StageView>,
    pub(crate) presentation: Presentation,
}

impl Watched {
    pub(super) fn caption(self, run: &Run, spot: Spot) -> String {
        self.show(run, spot, |scene, view| {
            view.map_or_else(|| scene.caption(), |view| view.caption(scene)).whole()
        })
    }

    pub(super) fn narrows_search(self, run: &Run, spot: Spot) -> bool {
        self.show(run, spot, |scene, _| scene.narrows_search())
    }

    /// The picture in the chosen view. `None` if there is none, or if the story is too large to draw its pictures in advance.
    pub(super) fn picture(self, run: &Run, spot: Spot) -> Option<Vec<Mark>> {
        self.view.filter(|_| Extent::suits(run.recording()))?;
        self.show(run, spot, |scene, view| view.map(|view| view.marks(scene, view.size())))
    }

    /// Calls `look` with the scene, and with the chosen view unless that is empty.
    fn show<T>(self, run: &Run, spot: Spot, look: impl FnOnce(&Scene<'_>, Option<StageView>) -> T) -> T {
        run.view(spot, &Selection::default(), |view| {
            run.story().show(view, false, |scene| {
                let scene = &scene.presented(self.presentation);
                look(scene, self.view.filter(|view| view.empty(scene).is_none()))
            })
        })
    }
}
