//! Draws the layers of a view, and its callouts.

use super::StageView;
use super::callouts::{self, Placed};
use crate::Size;
use crate::draw::canvas::{Canvas, Layer};
use crate::draw::mark::Mark;
use crate::narration::text;
use crate::story::stills::{Stamp, Still};
use crate::story::{Presentation, Scene};
use std::rc::Rc;

impl StageView {
    /// The part of a size, from its top left corner, in which the view itself is laid out. The rest is for callouts.
    #[must_use]
    pub fn inner(self, scene: &Scene<'_>, size: Size) -> Size {
        if scene.presentation.is_tight {
            size
        } else {
            callouts::room(&scene.view, size, (self.0.spare)(size))
        }
    }

    /// The lowest layer: changes only with the ring and the state of its nodes.
    #[must_use]
    pub fn base(self, scene: &Scene<'_>, size: Size) -> Vec<Mark> {
        let mut canvas = scene.presentation.canvas(self.inner(scene, size));
        (self.0.base)(scene, &mut canvas);
        canvas.into_layer().marks
    }

    /// The middle layer: changes with the position and the selection.
    #[must_use]
    pub fn still(self, scene: &Scene<'_>, size: Size) -> Layer {
        self.draw_and_keep(scene, size).canvas.layer()
    }

    /// The top layer, with the callouts: changes with every moment.
    #[must_use]
    pub fn moving(self, scene: &Scene<'_>, size: Size) -> Layer {
        if self.0.moving.is_none() && callouts::wanted(scene).is_empty() {
            return Layer::default();
        }
        let kept = scene.story.stills.find(&self.stamp(scene, size));
        let still = kept.unwrap_or_else(|| self.draw_and_keep(scene, size));
        let mut canvas = Canvas::above(still.canvas);
        if let Some(draw) = self.0.moving {
            draw(scene, &mut canvas);
        }
        let mut layer = canvas.into_layer();
        layer.marks.extend_from_slice(&still.callouts);
        layer
    }

    /// All layers at exactly this size.
    #[must_use]
    pub fn marks(self, scene: &Scene<'_>, size: Size) -> Vec<Mark> {
        [self.base(scene, size), self.still(scene, size).marks, self.moving(scene, size).marks].concat()
    }

    fn draw_still(self, scene: &Scene<'_>, size: Size) -> Canvas {
        let mut canvas = scene.presentation.canvas(self.inner(scene, size));
        (self.0.still)(scene, &mut canvas);
        canvas
    }

    /// Draws the still layer, and places the callouts from it.
    fn draw_and_keep(self, scene: &Scene<'_>, size: Size) -> Still {
        let mut canvas = self.draw_still(scene, size);
        let stamp = self.stamp(scene, size);
        let subjects = callouts::subjects(scene, &canvas);
        let kept = scene.story.stills.callouts_of_workload(&stamp, &subjects);
        let callouts = kept.unwrap_or_else(|| callouts::place(scene, &mut canvas, size).marks.into());
        let still = Still { canvas: Rc::new(canvas), callouts, subjects };
        scene.story.stills.keep(stamp, still.clone());
        still
    }

    fn stamp(self, scene: &Scene<'_>, size: Size) -> Stamp {
        let due = callouts::due(&scene.view).into_iter().map(|(index, _)| index);
        Stamp::new(self.name(), scene, size, due.collect())
    }

    fn callouts(self, scene: &Scene<'_>, size: Size) -> Placed {
        if callouts::wanted(scene).is_empty() {
            return Placed::default();
        }
        callouts::place(scene, &mut self.draw_still(scene, size), size)
    }

    /// The scene for a still in a room: without the strip for callouts, unless they need it.
    pub(crate) fn for_still<'a>(self, scene: &Scene<'a>, room: Size) -> Scene<'a> {
        let (size, _) = self.laid_out(room);
        scene.presented(Presentation { is_tight: !self.needs_strip(scene, size), ..scene.presentation })
    }

    /// Whether the callouts of a picture at exactly this size have clearly better places with the strip below it.
    pub(crate) fn needs_strip(self, scene: &Scene<'_>, size: Size) -> bool {
        /// How much longer a leader may get, in pixels.
        const SLACK: f64 = 60.0;
        let tight = scene.presented(Presentation { is_tight: true, ..scene.presentation });
        let with = self.callouts(scene, size);
        let without = self.callouts(&tight, size);
        without.drawn.len() < with.drawn.len() || without.cost > with.cost + SLACK
    }

    /// What its picture at exactly this size leaves out: parts of the story, and callouts that are due.
    pub(crate) fn omitted(self, scene: &Scene<'_>, size: Size) -> Vec<String> {
        let drawn = self.callouts(scene, size).drawn;
        let missing = callouts::wanted(scene).into_iter().filter(|(index, _)| !drawn.contains(index));
        let named = |(_, callout)| {
            format!("the callout “{}”", text::clipped(&callouts::describe(&scene.view, callout), 32))
        };
        (self.0.omitted)(scene, self.inner(scene, size)).into_iter().chain(missing.map(named)).collect()
    }
}
