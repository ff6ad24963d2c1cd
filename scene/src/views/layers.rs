//! Draws the three layers of a view (base, still and moving), and its callouts: the author's notes that point into the picture.
//!
//! A view may keep a strip at its bottom free for the callouts.

use super::StageView;
use super::callouts::{self, Placed};
use super::traffic::{self, Host, Placement};
use crate::Size;
use crate::draw::canvas::{Canvas, Layer};
use crate::draw::mark::Mark;
use crate::draw::needs::Part;
use crate::narration::text;
use crate::story::stills::{Stamp, Still};
use crate::story::{Presentation, Scene};
use std::rc::Rc;

impl StageView {
    /// The size in which the view itself is laid out, at the top left of `size`. The rest is for its panel and for callouts.
    #[must_use]
    pub fn inner(self, scene: &Scene<'_>, size: Size) -> Size {
        let size = self.allotment(scene, size).map_or(size, |allotted| allotted.ring);
        if scene.presentation.is_tight {
            size
        } else {
            callouts::room(&scene.view, size, (self.0.spare)(size))
        }
    }

    /// The lowest layer, which changes only with the ring and the state of its nodes.
    #[must_use]
    pub fn base(self, scene: &Scene<'_>, size: Size) -> Vec<Mark> {
        if Placement::within(self, scene, size) == Placement::Alone {
            return Vec::new();
        }
        let mut canvas = scene.presentation.canvas(self.inner(scene, size));
        (self.0.base)(&self.own_scene(scene), &mut canvas);
        canvas.into_layer().marks
    }

    /// The middle layer, which changes with the position in the run and with the selection.
    #[must_use]
    pub fn still(self, scene: &Scene<'_>, size: Size) -> Layer {
        self.draw_and_cache(scene, size).canvas.layer()
    }

    /// The top layer, which has the callouts and changes in every frame.
    #[must_use]
    pub fn moving(self, scene: &Scene<'_>, size: Size) -> Layer {
        if self.0.moving.is_none() && callouts::wanted(scene).is_empty()
            || Placement::within(self, scene, size) == Placement::Alone
        {
            return Layer::default();
        }
        let still = self.cached_still(scene, size);
        let mut canvas = Canvas::above(still.canvas);
        if let Some(draw) = self.0.moving {
            draw(&self.own_scene(scene), &mut canvas);
        }
        let mut layer = canvas.into_layer();
        layer.marks.extend_from_slice(&still.callouts);
        layer
    }

    /// The marks of all three layers, laid out for `size` and not scaled.
    #[must_use]
    pub fn marks(self, scene: &Scene<'_>, size: Size) -> Vec<Mark> {
        [self.base(scene, size), self.still(scene, size).marks, self.moving(scene, size).marks].concat()
    }

    /// The scene as this view draws it. One with traffic in its panel shows all keys of a workload, and not a single one.
    pub(super) fn own_scene<'a>(self, scene: &Scene<'a>) -> Scene<'a> {
        if self.0.traffic == Host::InPanel { scene.without_stand_in_key() } else { *scene }
    }

    fn draw_still(self, scene: &Scene<'_>, size: Size) -> Canvas {
        if Placement::within(self, scene, size) == Placement::Alone {
            return traffic::draw_alone(scene, size);
        }
        let mut canvas = scene.presentation.canvas(self.inner(scene, size));
        let mut presentation = scene.presentation;
        if self.has_names_in_panel(scene, size) {
            presentation.below = presentation.below.with(Part::Names);
        }
        (self.0.still)(&self.own_scene(scene).presented(presentation), &mut canvas);
        if let Some(allotted) = self.allotment(scene, size) {
            self.draw_panel(scene, allotted, &mut canvas);
        }
        canvas
    }

    /// The still layer, which is only drawn if it is not cached.
    pub(super) fn cached_still(self, scene: &Scene<'_>, size: Size) -> Still {
        let cached = scene.story.stills.find(&self.stamp(scene, size));
        cached.unwrap_or_else(|| self.draw_and_cache(scene, size))
    }

    /// Draws the still layer, places the callouts around its content, and caches both for the following frames.
    pub(super) fn draw_and_cache(self, scene: &Scene<'_>, size: Size) -> Still {
        let mut canvas = self.draw_still(scene, size);
        let stamp = self.stamp(scene, size);
        let subjects = callouts::subjects(scene, &canvas);
        let cached = scene.story.stills.callouts_of_workload(&stamp, &subjects);
        let callouts = cached.unwrap_or_else(|| callouts::place(scene, &mut canvas, size).marks.into());
        let still = Still { canvas: Rc::new(canvas), callouts, subjects };
        scene.story.stills.keep(stamp, still.clone());
        still
    }

    /// The cache key of the still layer.
    fn stamp(self, scene: &Scene<'_>, size: Size) -> Stamp {
        let due = callouts::due(&scene.view).into_iter().map(|(index, _)| index);
        Stamp::new(self.name(), scene, size, due.collect())
    }

    /// The callouts as they would be placed in a picture of this size.
    pub(super) fn callouts(self, scene: &Scene<'_>, size: Size) -> Placed {
        if callouts::wanted(scene).is_empty() {
            return Placed::default();
        }
        callouts::place(scene, &mut self.draw_still(scene, size), size)
    }

    /// The scene as a static figure of size `room` shows it: without the strip for callouts, unless the callouts need that
    /// strip.
    pub(crate) fn for_still<'a>(self, scene: &Scene<'a>, room: Size) -> Scene<'a> {
        let (size, _) = self.laid_out(room);
        let scene = &scene.presented(Presentation { is_static: true, ..scene.presentation });
        scene.presented(Presentation { is_tight: !self.needs_strip(scene, size), ..scene.presentation })
    }

    /// Whether a picture of this size needs the strip at its bottom: without the strip, fewer callouts fit, or their places are
    /// clearly worse.
    pub(crate) fn needs_strip(self, scene: &Scene<'_>, size: Size) -> bool {
        /// The extra placement cost that is accepted to save the strip, in pixels of the lines from callouts to their targets.
        const SLACK: f64 = 60.0;
        let tight = scene.presented(Presentation { is_tight: true, ..scene.presentation });
        let with = self.callouts(scene, size);
        let without = self.callouts(&tight, size);
        without.drawn.len() < with.drawn.len() || without.cost > with.cost + SLACK
    }

    /// How many of the requests so far the view leaves out at this size, although it is meant to have them.
    #[must_use]
    pub fn omitted_requests(self, scene: &Scene<'_>, size: Size) -> usize {
        (self.0.omitted_requests)(scene, self.inner(scene, size))
    }

    /// The name of a workload's timeline, if the view has no room for it at this size.
    #[must_use]
    pub fn omitted_timeline(self, scene: &Scene<'_>, size: Size) -> Option<&'static str> {
        let is_omitted =
            traffic::is_drawn(self, scene) && self.draw_still(scene, size).needs().lacks_timeline;
        is_omitted.then_some("the workload's timeline")
    }

    /// What the view's picture leaves out at this size: parts of the story, and callouts that found no place.
    pub(crate) fn omitted(self, scene: &Scene<'_>, size: Size) -> Vec<String> {
        let drawn = self.callouts(scene, size).drawn;
        let missing = callouts::wanted(scene).into_iter().filter(|(index, _)| !drawn.contains(index));
        let named = |(_, callout)| {
            format!("the callout “{}”", text::clipped(&callouts::describe(&scene.view, callout), 32))
        };
        let timeline = self.omitted_timeline(scene, size).map(str::to_owned);
        (self.0.omitted)(scene, self.inner(scene, size))
            .into_iter()
            .chain(timeline)
            .chain(missing.map(named))
            .collect()
    }
}
