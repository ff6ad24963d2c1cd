//! Draws the panel of a view that has one: in its picture, below a figure that has grown, or apart from it on a host page.

use super::StageView;
use super::common::panel::Panel;
use super::common::panel::place::{Allotment, BELOW_RULE, Contents, MARGIN, Place, USUAL_HEIGHT};
use super::traffic::{self, Placement};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Mark, Point};
use crate::draw::needs::{Needs, Part, Parts};
use crate::draw::parts::enlarge;
use crate::facts::rows::Rows;
use crate::story::Scene;
use ringside_core::RequestId;

/// The definition of a view's panel.
#[derive(Debug)]
pub(super) struct Panelled {
    pub(super) contents: fn(&Scene<'_>) -> Contents,
    /// The panel of a scene, for this width and place.
    pub(super) of: fn(&Scene<'_>, f64, Place) -> Panel,
    pub(super) is_tall: fn(&Scene<'_>) -> bool,
}

impl StageView {
    /// Whether the view has a panel, with a verdict and a table of the nodes, for the story of this scene.
    #[must_use]
    pub fn has_panel(self, scene: &Scene<'_>) -> bool {
        self.contents(scene) != Contents::Nothing
    }

    /// Whether the panel needs more height than for three replicas at some time during the scene's request.
    #[must_use]
    pub fn has_tall_panel(self, scene: &Scene<'_>) -> bool {
        Placement::of(self, scene).is_drawn()
            || self.0.panel.as_ref().is_some_and(|panel| (panel.is_tall)(scene))
    }

    /// Whether the panel has the timeline of a workload, which can use all the height of a column.
    #[must_use]
    pub fn has_timeline(self, scene: &Scene<'_>) -> bool {
        Placement::of(self, scene).is_drawn() && scene.rows() != Rows::Table
    }

    /// The part of a picture of this size, from its top left corner, that a timeline within it leaves free. `None` without one.
    #[must_use]
    pub fn room_beside_timeline(self, scene: &Scene<'_>, size: Size) -> Option<Size> {
        self.allotment(scene, size).filter(|_| self.has_timeline(scene)).map(|allotted| allotted.ring)
    }

    /// The view's panel by itself, for a host that shows it [apart](crate::Presentation::with_panel_apart) from the picture.
    #[must_use]
    pub fn panel(self, scene: &Scene<'_>, size: Size) -> Vec<Mark> {
        let (canvas, scale) = self.panel_apart(scene, size);
        let mut marks = canvas.into_layer().marks;
        enlarge(&mut marks, scale);
        marks
    }

    /// The request that stands for the bar of a workload's timeline at a point of the picture. In the row of puts or of gets, that is
    /// the slowest of its kind. In the row of all requests it is a failed one, or else a stale one, or else the slowest.
    #[must_use]
    pub fn request_of_bar(self, scene: &Scene<'_>, size: Size, at: Point) -> Option<RequestId> {
        traffic::request_at(&scene.view, &self.cached_still(scene, size).canvas, at)
    }

    /// As [`StageView::request_of_bar`], for a point of the [panel by itself](StageView::panel).
    #[must_use]
    pub fn request_of_bar_in_panel(self, scene: &Scene<'_>, size: Size, at: Point) -> Option<RequestId> {
        let (canvas, scale) = self.panel_apart(scene, size);
        traffic::request_at(&scene.view, &canvas, Point::new(at.x / scale, at.y / scale))
    }

    /// The panel by itself, and the factor by which it is enlarged to this size.
    fn panel_apart(self, scene: &Scene<'_>, size: Size) -> (Canvas, f64) {
        /// A column of at least this size is the panel's alone, and shows it as large as the ring beside it.
        const COLUMN: Size = Size::new(250.0, 260.0);
        let has_traffic = Placement::of(self, scene).is_drawn();
        let height =
            if self.has_timeline(scene) { traffic::room::beside(scene.rows()) } else { COLUMN.height };
        let scale = (size.width / COLUMN.width).min(size.height / height).max(1.0);
        let size = size.before_scaling(scale);
        let room = Rect::new(size.centre(), size).padded(-4.0, -1.0);
        let mut canvas = scene.presentation.canvas(size);
        if has_traffic {
            traffic::draw(scene, room, &mut canvas);
        } else if let Some(panel) = self.panel_of(scene, room.size.width, Place::Beside) {
            panel.draw(&scene.view, room, Place::Beside, &mut canvas);
        }
        (canvas, scale)
    }

    fn contents(self, scene: &Scene<'_>) -> Contents {
        let own = || self.0.panel.as_ref().map_or(Contents::Nothing, |panel| (panel.contents)(scene));
        Placement::of(self, scene).contents(scene).unwrap_or_else(own)
    }

    fn panel_of(self, scene: &Scene<'_>, width: f64, place: Place) -> Option<Panel> {
        self.0.panel.as_ref().map(|panel| (panel.of)(scene, width, place))
    }

    /// How a picture of this size is divided; `None` if it has no panel, or that is outside it.
    pub(super) fn allotment(self, scene: &Scene<'_>, size: Size) -> Option<Allotment> {
        let is_outside = scene.presentation.is_panel_apart || scene.presentation.below.has(Part::Panel);
        Allotment::of(scene, self.contents(scene), size).filter(|_| !is_outside)
    }

    /// Whether a panel has the nodes' whole names, so that a picture of this size need not.
    pub(super) fn has_names_in_panel(self, scene: &Scene<'_>, size: Size) -> bool {
        self.0.panel.is_some()
            && self.has_panel(scene)
            && self.allotment(scene, size).is_none_or(|it| it.place != Place::Line)
    }

    pub(super) fn draw_panel(self, scene: &Scene<'_>, allotted: Allotment, canvas: &mut Canvas) {
        if Placement::of(self, scene).is_drawn() {
            canvas.draw(allotted.rule.mark().line_of(Ink::Hair, 1.0));
            return traffic::draw(scene, allotted.panel, canvas);
        }
        let Some(panel) = self.panel_of(scene, allotted.panel.size.width, allotted.place) else { return };
        if panel.is_empty() {
            return;
        }
        canvas.draw(allotted.rule.mark().line_of(Ink::Hair, 1.0));
        panel.draw(&scene.view, allotted.panel, allotted.place, canvas);
    }

    /// What the panel in a picture of this size needs in order to be whole. Below the ring, it adds to the height rather than
    /// shrink the ring.
    pub(super) fn panel_needs(self, scene: &Scene<'_>, size: Size) -> Needs {
        let Some(Allotment { place, panel: Rect { size: room, .. }, .. }) = self.allotment(scene, size)
        else {
            return Needs::NONE;
        };
        let panel = self.panel_of(scene, room.width, place);
        if self.contents(scene) == Contents::Verdict
            && panel.as_ref().is_some_and(|it| it.fits_a_line(room.width))
        {
            return Needs::NONE;
        }
        match panel
            .filter(|_| place == Place::Beside)
            .and_then(|panel| panel.height(&scene.view, room.width, place))
        {
            Some(height) if height <= room.height => Needs::NONE,
            // The margin above the panel takes up to half of any further height.
            Some(height) => Needs { height: size.height + (height - room.height) * 2.0, ..Needs::NONE },
            None => Needs { below: Parts::NONE.with(Part::Panel), ..Needs::NONE },
        }
    }

    /// The panel below a picture of this width, and its height, which is `allotted` or else as much as it needs.
    pub(super) fn panel_below(
        self,
        scene: &Scene<'_>,
        width: f64,
        allotted: Option<f64>,
    ) -> (Vec<Mark>, f64) {
        if !scene.presentation.below.has(Part::Panel) {
            return (Vec::new(), 0.0);
        }
        let height = allotted.unwrap_or_else(|| {
            let inside = width - MARGIN * 2.0;
            let needed = self
                .panel_of(scene, inside, Place::Below)
                .and_then(|panel| panel.height(&scene.view, inside, Place::Below));
            // A reader's choice may add rows.
            let least = if scene.presentation.tune.is_empty() { 0.0 } else { USUAL_HEIGHT };
            libm::ceil(needed.unwrap_or(USUAL_HEIGHT * 2.0) + BELOW_RULE + 1.0).max(least)
        });
        let size = Size::new(width, height);
        let mut canvas = scene.presentation.canvas(size);
        self.draw_panel(scene, Allotment::below(size, height), &mut canvas);
        (canvas.into_layer().marks, height)
    }
}
