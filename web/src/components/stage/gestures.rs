//! Pointer gestures on the stage: moving a key or a node by a drag or by two taps, and drawing a line across the playground's ring.

use super::pointer::place_on;
use crate::hooks::{Page, use_zoomed};
use crate::state::{Mode, UiAction};
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Reflect;
use ringside_player::{Intent, Press};
use ringside_scene::{Grips, Movable, Point, Size, StageView};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The listeners of the stage, and the line that is being drawn on it.
pub(super) struct Gestures {
    pub(super) onpointerdown: Callback<PointerEvent>,
    pub(super) onpointermove: Callback<PointerEvent>,
    pub(super) onpointerup: Callback<PointerEvent>,
    pub(super) onpointercancel: Callback<PointerEvent>,
    pub(super) line: Option<[Point; 2]>,
    /// The key or node that a tap on the ring would move.
    pub(super) selected: Option<Movable>,
    /// Whether a finger pans the page, and so makes no gesture.
    pub(super) is_zoomed: bool,
}

/// The grips (draggable keys and nodes) on the stage; `None` if the current view is not interactive.
pub(super) fn grips(page: &Page, room: Size) -> Option<Grips> {
    let view = page.view();
    let size = view.fit(room).0;
    if let Some(tuning) = page.session().tuning() {
        let movable: Vec<Movable> = tuning.movable().into_iter().map(|(what, _)| what).collect();
        let among = || page.with_staged_scene(|scene| Grips::among(scene, view, size, &movable));
        return (!movable.is_empty()).then(among)?;
    }
    let is_touchable =
        page.mode() == Mode::Playground && view == StageView::RING && !page.session().is_close_up();
    is_touchable.then(|| page.with_staged_scene(|scene| Grips::of(scene, size)))
}

/// Whether selecting `what` crashes or restarts it: true for a node, if the figure lets the reader choose the
/// nodes that are down.
fn crashes(page: &Page, what: &Movable) -> bool {
    matches!(what, Movable::Node(_)) && page.session().tuning().is_some_and(|tuning| tuning.down().is_some())
}

fn send(page: &Page, intents: Vec<Intent>) {
    intents.into_iter().for_each(|intent| page.send(intent));
}

/// Keeps a finger that drags a key or a node from scrolling the page. WebKit ignores the `touch-action` of the handles, because
/// their `svg` takes no pointer events. Yew's own listeners are passive, and so cannot prevent scrolling.
#[hook]
fn use_grip_without_scrolling(stage: &NodeRef, press: &Rc<RefCell<Option<(i32, Press)>>>) {
    let press = Rc::clone(press);
    use_effect_with(stage.clone(), move |stage| {
        let options = EventListenerOptions::enable_prevent_default();
        let listening = stage.get().map(|stage| {
            EventListener::new_with_options(&stage, "touchmove", options, move |event| {
                let holds_grip = press.borrow().as_ref().is_some_and(|(_, press)| press.holds_grip());
                // Block scrolling only for a single finger, so that two fingers can still pinch to zoom.
                if holds_grip && event.cancelable() && fingers(event) == Some(1.0) {
                    event.prevent_default();
                }
            })
        });
        move || drop(listening)
    });
}

/// The number of fingers on the screen; `None` for an event that is no touch.
fn fingers(event: &Event) -> Option<f64> {
    let touches = Reflect::get(event, &"touches".into()).ok()?;
    Reflect::get(&touches, &"length".into()).ok()?.as_f64()
}

#[hook]
pub(super) fn use_gestures(page: &Page, stage: &NodeRef, room: Size) -> Gestures {
    // The press in progress, with the id of its pointer.
    let press = use_mut_ref(|| None::<(i32, Press)>);
    let line = use_state_eq(|| None::<[Point; 2]>);
    // The selected key or node, with the generation of the run, so that the selection expires when the run changes.
    let selection = use_state_eq(|| None::<(Movable, u64)>);
    let generation = page.session().generation();
    let selected = (*selection).clone().filter(|(_, since)| *since == generation).map(|(what, _)| what);
    let is_zoomed = use_zoomed();
    use_grip_without_scrolling(stage, &press);
    let place = {
        let stage = stage.clone();
        move |event: &PointerEvent| Some(place_on(&stage.cast()?, event))
    };
    let onpointerdown = {
        let (page, press, place) = (page.clone(), press.clone(), place.clone());
        Callback::from(move |event: PointerEvent| {
            let is_on_a_card = event
                .target_dyn_into::<Element>()
                .is_some_and(|it| matches!(it.closest("button, .actions"), Ok(Some(_))));
            let is_finger = event.pointer_type() == "touch";
            let pans = is_zoomed && is_finger;
            if event.is_primary() && event.button() == 0 && !is_on_a_card && !pans {
                let fit = page.view().fit(room).1;
                let pressed =
                    place(&event).zip(grips(&page, room)).map(|(at, grips)| Press::new(at, grips, fit));
                let pressed = if is_finger { pressed.map(Press::by_finger) } else { pressed };
                press.replace(pressed.map(|pressed| (event.pointer_id(), pressed)));
            }
        })
    };
    let onpointermove = {
        let (page, press, stage, line) = (page.clone(), press.clone(), stage.clone(), line.setter());
        Callback::from(move |event: PointerEvent| {
            let mut press = press.borrow_mut();
            // A press that was released outside the stage has ended unnoticed.
            press.take_if(|(_, press)| !press.has_moved() && event.buttons() == 0);
            let own = press.as_mut().filter(|(pointer, _)| *pointer == event.pointer_id());
            let Some(((pointer, press), at)) = own.zip(place(&event)) else { return };
            let had_moved = press.has_moved();
            let intents = press.follow(at);
            if press.has_moved() && !had_moved {
                // The stage now gets the release and the click, also outside it. This fails only for a pointer that is already gone.
                let _ = stage.cast::<Element>().map(|stage| stage.set_pointer_capture(*pointer));
                page.dispatch(UiAction::Deselect);
            }
            send(&page, intents);
            line.set(press.line().filter(|_| page.mode() == Mode::Playground));
        })
    };
    let end = |is_released: bool| {
        let (page, press, line) = (page.clone(), press.clone(), line.setter());
        let (selection, selected) = (selection.setter(), selected.clone());
        Callback::from(move |event: PointerEvent| {
            let ended = press.borrow_mut().take_if(|(pointer, _)| *pointer == event.pointer_id());
            let Some((_, press)) = ended else { return };
            line.set(None);
            if !is_released {
                return send(&page, press.cancel());
            }
            let tapped = press.selects().filter(|what| selected.as_ref() != Some(*what));
            selection.set(tapped.filter(|what| !crashes(&page, what)).map(|what| (what.clone(), generation)));
            if let Some(action) = selected.as_ref().and_then(|what| press.places(what)) {
                page.dispatch(UiAction::Deselect);
                page.send(action);
            } else {
                send(&page, press.release());
            }
        })
    };
    Gestures {
        onpointerdown,
        onpointermove,
        onpointerup: end(true),
        onpointercancel: end(false),
        line: *line,
        selected,
        is_zoomed,
    }
}
