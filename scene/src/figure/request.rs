//! The options of `ringside render` and their defaults, for the native command and for that of the npm package.

use super::{moment, moment_for, of_pair, of_view, sized};
use crate::compare::{Comparison, Pair, Progress};
use crate::{Palette, Selection, Size, StageView, Story, View};
use ringside_core::Time;
use ringside_sim::Recording;
use ringside_sim::lesson::Spot;

/// The figure that is asked for. What is left out follows from the run.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Request {
    /// The moment; by default the point of the run, of the view or of the comparison.
    pub at: Option<Time>,
    /// The view; by default the one that shows that point best, and with `at` the ring or the datacenters.
    pub view: Option<StageView>,
    /// The colours; by default those of the reader's theme.
    pub palette: Option<Palette>,
    /// The size in pixels. Without it and without a palette, the figure has a layout for every size.
    pub size: Option<Size>,
    /// The settings of a second side, such as `r=2 w=2`.
    pub versus: Option<String>,
    /// Whether it has a single layout in any case, as a raster image needs.
    pub single: bool,
}

impl Request {
    /// The figure as an SVG file. Runs the recording as far as that takes.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn svg(&self, recording: &mut Recording) -> Result<String, String> {
        let asked = self.at.map(|at| run_until(recording, at)).transpose()?;
        let picked = self.view.or(asked.map(|_| StageView::home(recording.setup())));
        if let Some(versus) = &self.versus {
            let comparison = Comparison::new(recording, 0, Some(versus))?;
            let progress = asked.map_or(Progress::at(comparison.point()), |spot| comparison.progress(spot));
            let [spot, _] = comparison.spots(recording, progress);
            return Ok(look(recording, spot, |story, view| {
                comparison.show(story, view, progress, |pair| {
                    let shown = picked.unwrap_or_else(|| pair.best_view());
                    of_pair(pair, shown, self.size.unwrap_or(Pair::SIZE), self.palette)
                })
            }));
        }
        let spot = match (asked, self.view) {
            (Some(spot), _) => spot,
            (None, Some(view)) => moment_for(recording, view),
            (None, None) => moment(recording),
        };
        look(recording, spot, |story, view| {
            story.show(view, false, |scene| {
                let shown = picked.unwrap_or_else(|| scene.best_view());
                if self.palette.is_none() && self.size.is_none() && !self.single {
                    return of_view(view, shown, &view.recording.scenario().title);
                }
                sized(scene, shown, self.size.unwrap_or_else(|| shown.size()), self.palette)
            })
        })
    }
}

fn look<T>(
    recording: &Recording,
    Spot { position, at }: Spot,
    look: impl FnOnce(&Story, &View<'_>) -> T,
) -> T {
    let (snapshot, selection) = (&recording.snapshot(position), &Selection::default());
    look(&Story::of(recording), &View { recording, snapshot, position, now: at, selection })
}

fn run_until(recording: &mut Recording, at: Time) -> Result<Spot, String> {
    /// Events between two looks at the time.
    const SOME: u64 = 1_000;
    while recording.ended() <= at && !recording.run(SOME) {}
    if recording.finished() && recording.ended() < at {
        return Err(format!("--at {at} is after the end of the run, which is at {}", recording.ended()));
    }
    Ok(Spot { position: recording.position_at(at), at })
}
