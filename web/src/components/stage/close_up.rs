//! The ways from the traffic to one of its requests, which are a bar and the caption's link, and the way back.

use super::pointer::place_on;
use crate::components::elements::focus;
use crate::hooks::Page;
use crate::paint::after_layout;
use crate::state::{Mode, UiAction};
use ringside_core::RequestId;
use ringside_player::Intent;
use ringside_scene::{Point, Scene, Size, Thing};
use web_sys::HtmlElement;
use yew::prelude::*;

/// Stands in for the controls that would show the moment of a close-up, and act on the present.
pub(crate) const IS_PAST: &str = "This is the past. Go back to the traffic to act.";

/// The request of the bar at a point of a drawing of some size.
pub(super) type Finder = fn(&Page, &Scene<'_>, Size, Point) -> Option<RequestId>;

/// Whether the bars on the page can be selected. A lecture only shows.
pub(super) fn has_bars(page: &Page) -> bool {
    page.session().has_close_ups() && page.mode() != Mode::Lecture
}

/// The class and the title of a drawing, while the pointer is on one of its bars.
pub(super) fn hint(page: &Page) -> (Option<&'static str>, Option<&'static str>) {
    let is_on_bar = matches!(page.ui.selection.hover, Some(Thing::Request(_)))
        && has_bars(page)
        && page.session().offers_close_up(&page.selection());
    is_on_bar.then_some(("on-bar", "Step through one of these requests")).unzip()
}

pub(super) fn open(page: &Page, request: RequestId) {
    page.dispatch(UiAction::Clear);
    page.dispatch(UiAction::FollowLatest);
    page.send(Intent::CloseUp(Some(request)));
}

/// Returns to the traffic. A request or a message that is selected would stay the subject there.
pub(crate) fn leave(page: &Page) {
    page.dispatch(UiAction::Clear);
    page.send(Intent::CloseUp(None));
}

/// Wraps a drawing that has only a timeline, so that its bars can be selected.
pub(super) fn selectable(page: &Page, element: &NodeRef, find: Finder, drawing: Html) -> Html {
    let pointed = {
        let (page, element) = (page.clone(), element.clone());
        move |event: &MouseEvent| {
            let element: HtmlElement = element.cast().filter(|_| has_bars(&page))?;
            let size = Size { width: element.offset_width().into(), height: element.offset_height().into() };
            page.with_staged_scene(|scene| find(&page, scene, size, place_on(&element, event)))
        }
    };
    let onclick = {
        let (page, pointed) = (page.clone(), pointed.clone());
        move |event: MouseEvent| pointed(&event).into_iter().for_each(|request| open(&page, request))
    };
    let onmousemove = {
        let page = page.clone();
        move |event: MouseEvent| page.hover(pointed(&event).map(Thing::Request))
    };
    let onmouseleave = {
        let page = page.clone();
        move |_| page.hover(None)
    };
    let (class, title) = hint(page);
    html! { <div ref={element} {class} {title} {onclick} {onmousemove} {onmouseleave}>{ drawing }</div> }
}

/// The caption's link to a request of the traffic, or its button that returns from there. Both stay during playback.
pub(super) fn offer(page: &Page) -> Html {
    let page = page.clone();
    if page.session().is_close_up() {
        let onclick = move |_| {
            leave(&page);
            after_layout(|| focus(".step-through"));
        };
        return html! { <button key="back" type="button" class="to-traffic" {onclick}>{ "Back to traffic" }</button> };
    }
    if !has_bars(&page) || !page.session().offers_close_up(&page.selection()) {
        return Html::default();
    }
    let onclick = move |_| {
        if let Some(request) = page.with_scene(|scene| scene.sample()) {
            focus(if page.mode() == Mode::Playground { ".next-step" } else { "[aria-label='Step forward']" });
            open(&page, request);
        }
    };
    html! {
        <button key="on" type="button" class="step-through link" {onclick} title="Step through one of these requests">
            { "Step through" }
        </button>
    }
}
