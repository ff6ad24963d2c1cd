//! Pointer gestures in the playground's ring: dragging the key or a node, and drawing a line across the ring.

use crate::hooks::{Page, use_zoomed};
use crate::state::{Mode, UiAction};
use ringside_core::NodeId;
use ringside_player::{Action, Drag, Intent, RingChange};
use ringside_scene::{Grips, Movable, Point, Size, StageView};
use ringside_sim::Act;
use web_sys::Element;
use yew::prelude::*;

/// A press becomes a gesture once it has moved this far, in pixels.
const THRESHOLD: f64 = 6.0;
/// The radius within which a press takes a grip, in pixels.
pub(super) const REACH: f64 = 22.0;

/// The listeners of the stage, and the line that is being drawn on it.
pub(super) struct Gestures {
    pub(super) onpointerdown: Callback<PointerEvent>,
    pub(super) onpointermove: Callback<PointerEvent>,
    pub(super) onpointerup: Callback<PointerEvent>,
    pub(super) onpointercancel: Callback<PointerEvent>,
    pub(super) line: Option<[Point; 2]>,
    /// Whether a finger pans the page, and so makes no gesture.
    pub(super) is_zoomed: bool,
}

/// A pointer that is down. Its points are in the pixels of the ring's board.
struct Press {
    pointer: i32,
    from: Point,
    /// The ring as it was at the press.
    grips: Grips,
    release: Release,
    has_moved: bool,
}

/// What a release would do.
enum Release {
    Move { what: Movable, from: u64, to: u64 },
    Cut(Option<Vec<NodeId>>),
}

/// The grips of the ring on the stage; `None` if the stage shows something that cannot be touched.
pub(super) fn grips(page: &Page, room: Size) -> Option<Grips> {
    let is_touchable = page.mode() == Mode::Playground && page.tab_view() == StageView::RING;
    is_touchable.then(|| page.with_staged_scene(|scene| Grips::of(scene, StageView::RING.fit(room).0)))
}

/// Repeats the run with a key or a node at another position.
pub(super) fn move_to(page: &Page, what: Movable, position: u64) {
    // The run has other messages and requests now.
    page.dispatch(UiAction::Deselect);
    page.send(Action::Ring(RingChange::Move(what, position)));
}

#[hook]
pub(super) fn use_gestures(page: &Page, stage: &NodeRef, room: Size) -> Gestures {
    let press = use_mut_ref(|| None::<Press>);
    let line = use_state_eq(|| None::<[Point; 2]>);
    let is_zoomed = use_zoomed();
    let fit = StageView::RING.fit(room).1;
    let place = {
        let stage = stage.clone();
        move |event: &PointerEvent| {
            let bounds = stage.cast::<Element>()?.get_bounding_client_rect();
            let x = f64::from(event.client_x()) - bounds.left() - fit.corner.x;
            let y = f64::from(event.client_y()) - bounds.top() - fit.corner.y;
            Some(Point::new(x / fit.scale, y / fit.scale))
        }
    };
    let onpointerdown = {
        let (page, press, place) = (page.clone(), press.clone(), place.clone());
        Callback::from(move |event: PointerEvent| {
            let is_on_a_card = event.target_dyn_into::<Element>().is_some_and(|it| it.tag_name() == "BUTTON");
            let pans = is_zoomed && event.pointer_type() == "touch";
            if event.is_primary() && event.button() == 0 && !is_on_a_card && !pans {
                let pressed = place(&event).zip(grips(&page, room));
                press.replace(
                    pressed.map(|(at, grips)| Press::new(event.pointer_id(), at, grips, REACH / fit.scale)),
                );
            }
        })
    };
    let onpointermove = {
        let (page, press, stage, line) = (page.clone(), press.clone(), stage.clone(), line.setter());
        Callback::from(move |event: PointerEvent| {
            let mut press = press.borrow_mut();
            // A press that was released outside the stage has ended unnoticed.
            press.take_if(|press| !press.has_moved && event.buttons() == 0);
            let own = press.as_mut().filter(|press| press.pointer == event.pointer_id());
            let Some((press, at)) = own.zip(place(&event)) else { return };
            if !press.has_moved && press.from.distance(at) * fit.scale >= THRESHOLD {
                press.begin(&page, &stage);
            }
            if press.has_moved {
                press.follow(&page, at);
                line.set(matches!(press.release, Release::Cut(_)).then_some([press.from, at]));
            }
        })
    };
    let end = |releases: bool| {
        let (page, press, line) = (page.clone(), press.clone(), line.setter());
        Callback::from(move |event: PointerEvent| {
            let ended = press.borrow_mut().take_if(|press| press.pointer == event.pointer_id());
            let Some(press) = ended.filter(|press| press.has_moved) else { return };
            line.set(None);
            page.send(Intent::Drag(None));
            if releases {
                press.release.carry_out(&page);
            }
        })
    };
    Gestures {
        onpointerdown,
        onpointermove,
        onpointerup: end(true),
        onpointercancel: end(false),
        line: *line,
        is_zoomed,
    }
}

impl Press {
    fn new(pointer: i32, from: Point, grips: Grips, reach: f64) -> Self {
        let release = grips.near(from, reach).map_or(Release::Cut(None), |grip| Release::Move {
            what: grip.of.clone(),
            from: grip.position,
            to: grip.position,
        });
        Self { pointer, from, grips, release, has_moved: false }
    }

    fn begin(&mut self, page: &Page, stage: &NodeRef) {
        self.has_moved = true;
        // The stage now gets the release and the click, also outside it. This fails only for a pointer that is already gone.
        let _ = stage.cast::<Element>().map(|stage| stage.set_pointer_capture(self.pointer));
        page.dispatch(UiAction::Deselect);
        page.send(Intent::Touch(None));
    }

    fn follow(&mut self, page: &Page, at: Point) {
        match &mut self.release {
            Release::Move { what, to, .. } => {
                let position = self.grips.position_towards(at);
                let is_new = position != *to || !page.session().is_sketching();
                if is_new && self.grips.is_free(what, position) {
                    *to = position;
                    page.send(Intent::Drag(Some(Drag::Move(what.clone(), position))));
                }
            }
            Release::Cut(known) => {
                let side = self.grips.side_of([self.from, at]);
                if side != *known {
                    known.clone_from(&side);
                    page.send(Intent::Drag(side.map(Drag::Cut)));
                }
            }
        }
    }
}

impl Release {
    fn carry_out(self, page: &Page) {
        match self {
            Self::Move { what, from, to } if from != to => move_to(page, what, to),
            Self::Cut(Some(side)) => page.send(Action::Act(Act::Partition(vec![side]))),
            Self::Move { .. } | Self::Cut(None) => {}
        }
    }
}
