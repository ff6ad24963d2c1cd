//! A pointer on the ring, from its press to its release, and the keys that do the same. The page and figures share them.

use crate::actions::Action;
use crate::actions::rings::RingChange;
use crate::intent::Intent;
use crate::stage::sketch::Drag;
use ringside_core::NodeId;
use ringside_scene::{Fit, Grips, Movable, Point};
use ringside_sim::Act;

/// A press becomes a gesture once it has moved this far, in pixels.
const THRESHOLD: f64 = 6.0;
/// Every browser has decided whether a finger scrolls once it has moved this far, in pixels.
const SCROLL_SLOP: f64 = 16.0;

/// A pointer that is down on the ring. It turns its moves into intents. Its points are in the pixels of the element that holds the picture.
#[derive(Clone, Debug)]
pub struct Press {
    /// The ring as it was at the press, and where its drawing lies in that element.
    grips: Grips,
    fit: Fit,
    /// The points of the press and of the pointer now, in the pixels of the drawing.
    line: [Point; 2],
    release: Release,
    has_moved: bool,
    /// Whether the browser may take the pointer for a scroll.
    may_scroll: bool,
}

/// What a release would do.
#[derive(Clone, Debug, PartialEq)]
enum Release {
    Move { what: Movable, from: u64, to: u64 },
    Cut(Option<Vec<NodeId>>),
}

impl Press {
    /// The radius within which a press takes a grip, in pixels.
    pub const REACH: f64 = 22.0;

    /// A press at a point: on the grip there, or else at the beginning of a line across the ring.
    #[must_use]
    pub fn new(at: Point, grips: Grips, fit: Fit) -> Self {
        let from = fit.in_drawing(at);
        let release = grips.near(from, Self::REACH / fit.scale).map_or(Release::Cut(None), |grip| {
            Release::Move { what: grip.of.clone(), from: grip.position, to: grip.position }
        });
        Self { grips, fit, line: [from; 2], release, has_moved: false, may_scroll: false }
    }

    /// The same press by a finger. Beside the grips a finger may be scrolling, so it has no effect until it has moved sideways.
    #[must_use]
    pub fn by_finger(self) -> Self {
        Self { may_scroll: !self.holds_grip(), ..self }
    }

    /// Whether it has moved far enough to be a gesture, and not a click.
    #[must_use]
    pub const fn has_moved(&self) -> bool {
        self.has_moved
    }

    /// Whether it is on a key or a node, which it drags in any direction.
    #[must_use]
    pub const fn holds_grip(&self) -> bool {
        matches!(self.release, Release::Move { .. })
    }

    /// The key or node that it selects if it is released now: the one that it is on, unless it has moved.
    #[must_use]
    pub const fn selects(&self) -> Option<&Movable> {
        match &self.release {
            Release::Move { what, .. } if !self.has_moved => Some(what),
            Release::Move { .. } | Release::Cut(_) => None,
        }
    }

    /// The move of a `selected` key or node to the place of this press. `None` unless that is a free place on the ring, and the
    /// press has not moved.
    #[must_use]
    pub fn places(&self, selected: &Movable) -> Option<Action> {
        let [at, _] = self.line;
        let position = self.grips.position_towards(at);
        let is_tap = !self.has_moved && matches!(self.release, Release::Cut(_));
        let is_place = self.grips.is_on_track(at, Self::REACH / self.fit.scale)
            && self.grips.all().iter().any(|grip| grip.of == *selected)
            && self.grips.is_free(selected, position);
        (is_tap && is_place).then(|| Action::Ring(RingChange::Move(selected.clone(), position)))
    }

    /// The line that it is drawing, in the pixels of the drawing.
    #[must_use]
    pub fn line(&self) -> Option<[Point; 2]> {
        (self.has_moved && matches!(self.release, Release::Cut(_))).then_some(self.line)
    }

    /// Follows the pointer to a point.
    pub fn follow(&mut self, at: Point) -> Vec<Intent> {
        let at = self.fit.in_drawing(at);
        let begins = !self.has_moved;
        if begins && !self.begins_gesture(at) {
            return Vec::new();
        }
        self.has_moved = true;
        self.line[1] = at;
        let before = self.release.clone();
        let drag = match &mut self.release {
            Release::Move { what, to, .. } => {
                let position = self.grips.position_towards(at);
                if self.grips.is_free(what, position) {
                    *to = position;
                }
                Some(Drag::Move(what.clone(), *to))
            }
            Release::Cut(side) => {
                *side = self.grips.side_of(self.line);
                side.clone().map(Drag::Cut)
            }
        };
        let is_new = self.release != before || begins && drag.is_some();
        begins
            .then_some(Intent::Touch(None))
            .into_iter()
            .chain(is_new.then_some(Intent::Drag(drag)))
            .collect()
    }

    fn begins_gesture(&self, at: Point) -> bool {
        let [from, _] = self.line;
        let [across, down] = [at.x - from.x, at.y - from.y].map(|way| way.abs() * self.fit.scale);
        if self.may_scroll {
            across > down.max(SCROLL_SLOP)
        } else {
            from.distance(at) * self.fit.scale >= THRESHOLD
        }
    }

    /// Ends it without an effect, as when the page scrolls instead.
    #[must_use]
    pub fn cancel(&self) -> Vec<Intent> {
        self.has_moved.then_some(Intent::Drag(None)).into_iter().collect()
    }

    /// Ends it, and carries out what it has shown.
    #[must_use]
    pub fn release(self) -> Vec<Intent> {
        let mut intents = self.cancel();
        intents.extend(match self.release {
            Release::Move { what, from, to } if from != to => {
                Some(Action::Ring(RingChange::Move(what, to)).into())
            }
            Release::Cut(Some(side)) => Some(Action::Act(Act::Partition(vec![side])).into()),
            Release::Move { .. } | Release::Cut(None) => None,
        });
        intents
    }

    /// What a key of the keyboard, by its name in a browser, does to the grip of `what`; `None` for any other key.
    #[must_use]
    pub fn by_key(key: &str, what: &Movable, grips: &Grips) -> Option<Action> {
        let steps = match key {
            "ArrowRight" | "ArrowUp" => 1,
            "ArrowLeft" | "ArrowDown" => -1,
            "PageUp" => 10,
            "PageDown" => -10,
            _ => return None,
        };
        let grip = grips.all().iter().find(|grip| grip.of == *what)?;
        Some(Action::Ring(RingChange::Move(what.clone(), grips.stepped(grip, steps))))
    }
}
