//! Where a view puts the traffic of a workload. The story decides whether a moment is about traffic: see
//! [`Scene::is_about_traffic`].

use super::room;
use crate::Size;
use crate::facts::load::has_workload;
use crate::facts::rows::Rows;
use crate::story::detail::Detail;
use crate::story::{Presentation, Scene};
use crate::views::StageView;
use crate::views::common::panel::place::Contents;
use ringside_sim::Recording;

/// Whether and where a view draws traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Host {
    No,
    /// In a panel beside or below its picture. The view itself leaves that to [`Placement`].
    InPanel,
    /// As a part of its own picture.
    InPicture,
}

/// The place of the traffic at one moment, in a view that draws it [in a panel](Host::InPanel).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Placement {
    Absent,
    /// The panel keeps the size that traffic needs at other moments of the story, and shows another subject.
    Reserved,
    Panel,
    /// Traffic takes all of the picture. In a comparison it is what differs, and needs the room.
    Alone,
}

impl Placement {
    pub(crate) fn of(view: StageView, scene: &Scene<'_>) -> Self {
        let presentation = scene.presentation;
        let recording = scene.view.recording;
        if view.0.traffic != Host::InPanel || presentation.bare {
            return Self::Absent;
        }
        if scene.is_about_traffic() {
            let is_alone = scene.side.is_some() && !presentation.hidden.has(Detail::Tally);
            return if is_alone { Self::Alone } else { Self::Panel };
        }
        // A static figure has only one moment, and each stop of a lesson is a picture of its own.
        let has_traffic = has_workload(recording) && scene.view.close_up().is_none();
        if presentation.is_static || recording.is_of_lesson() || !has_traffic {
            return Self::Absent;
        }
        // A view that has no other panel shows the traffic throughout.
        if view.0.panel.is_none() && !scene.view.selection.quiz { Self::Panel } else { Self::Reserved }
    }

    /// As [`Placement::of`], in a picture of this size. A ring that would spill over the counts gives way to the timeline, unless it
    /// has the controls of a figure.
    pub(crate) fn within(view: StageView, scene: &Scene<'_>, size: Size) -> Self {
        let placement = Self::of(view, scene);
        let presentation = scene.presentation;
        let is_crowded = placement == Self::Panel
            && room::is_too_low_for_ring(size)
            && scene.is_about_traffic()
            && presentation.tune.is_empty()
            && !presentation.is_panel_apart
            && matches!(placement.contents(scene), Some(Contents::Traffic(rows)) if rows != Rows::Table);
        if is_crowded { Self::Alone } else { placement }
    }

    pub(crate) const fn is_drawn(self) -> bool {
        matches!(self, Self::Panel | Self::Alone)
    }

    /// What the panel keeps room for; `None` if traffic does not decide that.
    pub(crate) fn contents(self, scene: &Scene<'_>) -> Option<Contents> {
        let has_only_heading = scene.presentation.hidden.has(Detail::Tally);
        (self != Self::Absent)
            .then(|| if has_only_heading { Contents::Verdict } else { Contents::Traffic(scene.rows()) })
    }
}

/// Whether a view draws the traffic of a workload at this moment, in its panel or in its picture.
pub(crate) fn is_drawn(view: StageView, scene: &Scene<'_>) -> bool {
    let has_begun = || scene.view.load_period().is_some();
    Placement::of(view, scene).is_drawn() || view.0.traffic == Host::InPicture && has_begun()
}

/// Whether a figure in the view `asked`, or else in the best one, needs room for traffic.
pub(crate) fn is_in_figure(
    recording: &Recording,
    presentation: Presentation,
    asked: Option<StageView>,
) -> bool {
    has_workload(recording)
        && !recording.leaves_workloads_to_lesson()
        && !presentation.bare
        && asked.is_none_or(StageView::draws_traffic)
}
