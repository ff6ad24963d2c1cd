//! Pointer input on a drawing: hovering highlights a thing, pressing selects it.

use super::close_up;
use crate::hooks::Page;
use crate::state::{Mode, UiAction};
use ringside_player::{Intent, Seek};
use ringside_scene::{Area, Fit, Point, Size, StageView, Thing, hit};
use web_sys::HtmlElement;
use yew::prelude::*;

/// How far a finger may miss, in pixels.
const SLACK: f64 = 4.0;

/// Listeners for the uppermost canvas of a drawing.
pub(crate) struct Pointer {
    pub(crate) onclick: Callback<MouseEvent>,
    pub(crate) onmousemove: Callback<MouseEvent>,
    pub(crate) onmouseleave: Callback<MouseEvent>,
}

impl Pointer {
    /// Listeners for a view that is drawn at this size. In the Sequence view, a click on empty space seeks to that time.
    pub(crate) fn new(page: &Page, view: StageView, size: Size, fit: Option<Fit>) -> Self {
        let pointed = {
            let page = page.clone();
            move |at| thing_at(&page, view, size, fit, at)
        };
        let of_bar = {
            let page = page.clone();
            move |at: Point| {
                let at = fit.map_or(at, |fit| fit.in_drawing(at));
                close_up::has_bars(&page)
                    .then(|| page.with_staged_scene(|it| view.request_of_bar(it, size, at)))?
            }
        };
        let onclick = {
            let (page, pointed, of_bar) = (page.clone(), pointed.clone(), of_bar.clone());
            Callback::from(move |event: MouseEvent| match pointed(place(&event)) {
                Some(thing) => page.touch(thing),
                None if let Some(request) = of_bar(place(&event)) => close_up::open(&page, request),
                None if view == StageView::SEQUENCE => {
                    let x = place(&event).x / fit.map_or(1.0, |fit| fit.scale);
                    let time = page.with_scene(|scene| scene.time_in_sequence(size, x));
                    page.send(Seek::Time(time));
                }
                None if page.mode() == Mode::Playground => {
                    if page.shows_what_if() || page.session().holds_request() {
                        page.send(Intent::Touch(None));
                    }
                    page.dispatch(UiAction::Clear);
                }
                None => {}
            })
        };
        let onmousemove = {
            let page = page.clone();
            Callback::from(move |event: MouseEvent| {
                let at = place(&event);
                page.hover(pointed(at).or_else(|| of_bar(at).map(Thing::Request)));
            })
        };
        let onmouseleave = {
            let page = page.clone();
            Callback::from(move |_: MouseEvent| page.dispatch(UiAction::Hover(None)))
        };
        Self { onclick, onmousemove, onmouseleave }
    }
}

/// The thing at a point that can be selected in the page's mode.
fn thing_at(page: &Page, view: StageView, size: Size, fit: Option<Fit>, at: Point) -> Option<Thing> {
    let areas = page
        .with_staged_scene(|scene| [view.still(scene, size).areas, view.moving(scene, size).areas].concat());
    let areas: Vec<Area> = match fit {
        Some(fit) => areas.into_iter().map(|area| fit.area(area)).collect(),
        None => areas,
    };
    // Only the workbench has an inspector. The playground has actions for nodes, and for the keys and messages in its ring.
    let has_actions = page.mode() == Mode::Playground && view == StageView::RING;
    let can_be_selected = |thing: &&Thing| match thing {
        Thing::Node(_) => true,
        Thing::Message(_) | Thing::Key(_) if has_actions && !page.session().is_close_up() => true,
        Thing::Message(_) | Thing::Request(_) | Thing::Key(_) => page.mode() == Mode::Workbench,
    };
    hit::thing(&areas, at, SLACK).filter(can_be_selected).cloned()
}

/// Where a pointer is on an element, in the pixels of the element's layout. Those of an event are the window's, which differ under
/// the CSS `zoom` or `transform` of lecture mode.
pub(super) fn place_on(element: &HtmlElement, event: &MouseEvent) -> Point {
    let bounds = element.get_bounding_client_rect();
    let scale = bounds.width().max(1.0) / f64::from(element.offset_width().max(1));
    let right = f64::from(event.client_x()) - bounds.left();
    let down = f64::from(event.client_y()) - bounds.top();
    Point::new(right / scale, down / scale)
}

/// Where a pointer is on the canvas that it points at.
fn place(event: &MouseEvent) -> Point {
    place_on(&event.target_unchecked_into(), event)
}
