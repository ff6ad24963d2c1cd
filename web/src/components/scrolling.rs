//! When the page scrolls by itself. A window that shows everything never moves.

use super::elements::find;
use crate::hooks::{Page, use_media};
use crate::paint::after_layout;
use crate::state::Mode;
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

/// A phone on its side, as in static/styles/page.css.
const SIDEWAYS: &str = "(min-width: 41em) and (max-width: 56.24em) and (max-height: 31.99em)";

const SLIDERS: &str = ".playground .quorum";

/// Shows each new place from its top, and the controls that a caption asks the visitor to use.
#[hook]
pub(super) fn use_scrolling(page: &Page) {
    let place = (page.mode(), page.scenario());
    let shown = use_mut_ref(|| place.clone());
    use_effect_with(place, move |place| {
        // The first place keeps the position to which the visitor has scrolled while the wasm was loading.
        // A lesson scrolls by itself, since it goes on to its first question.
        if shown.replace(place.clone()) != *place && place.0 != Mode::Lesson {
            show_top();
        }
    });
    let is_sideways = use_media(SIDEWAYS);
    let fills_window = is_sideways && page.mode() == Mode::Lesson && page.shows_two_runs();
    let filled_window = use_mut_ref(|| false);
    use_effect_with(fills_window, move |&fills| {
        if filled_window.replace(fills) != fills {
            show_at_top(if fills { ".narration" } else { ".page" });
        }
    });
    use_effect_with(invited_controls(page), |controls| {
        if let Some(selector) = *controls {
            after_layout(move || show_unless_scrolled(selector, f64::INFINITY));
        }
    });
    // A visitor who acts during the opening never sees its invitation. Only the header may give way, since the caption has the outcome.
    use_effect_with(
        page.mode() == Mode::Playground && page.session().first_step_of_action().is_some(),
        |has_acted| {
            if *has_acted {
                after_layout(|| {
                    let header =
                        find(".narration").map_or(0.0, |caption| caption.get_bounding_client_rect().top());
                    show_unless_scrolled(SLIDERS, header);
                });
            }
        },
    );
}

/// Shows each lesson from its top, and each step with its caption and its question or task. The caption wins if a window has no room for both.
#[hook]
pub(super) fn use_step_in_view(page: &Page) {
    let shown = use_mut_ref(|| None);
    let step = (page.scenario(), page.session().shown_step(), page.session().playing());
    use_effect_with(step, move |(name, ..)| {
        if shown.replace(Some(name.clone())).as_ref() != Some(name) {
            show_top();
        }
        after_layout(|| find(".lesson :is(.choices, .lesson-task)").iter().for_each(show_element));
        show_picture();
    });
}

fn show_top() {
    if let Some(window) = web_sys::window() {
        window.scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// The selector of the controls that the caption asks the visitor to use now.
fn invited_controls(page: &Page) -> Option<&'static str> {
    let session = page.session();
    match page.mode() {
        Mode::Playground => session.invitation().map(|_| SLIDERS),
        Mode::Lesson => session.tuning().map(|_| ".stage-bar"),
        Mode::Challenge | Mode::Workbench | Mode::Lecture | Mode::Screen(_) => None,
    }
}

/// Scrolls only this window, and only if `most` pixels are enough. The visitor has asked for nothing, so a document
/// that has the page in a frame must not move.
fn show_unless_scrolled(selector: &str, most: f64) {
    let Some(window) = web_sys::window().filter(|window| window.scroll_y() == Ok(0.0)) else { return };
    let Some((controls, transport)) = find(selector).zip(find(".transport")) else { return };
    let edge = transport.get_bounding_client_rect().top().min(window_height());
    let hidden = controls.get_bounding_client_rect().bottom() - edge;
    if (1.0..=most).contains(&hidden) {
        window.scroll_to_with_x_and_y(0.0, hidden.ceil());
    }
}

/// Brings the picture and its caption into view, after an action whose control may be far from them.
pub(super) fn show_picture() {
    after_layout(|| {
        let Some((stage, caption)) = find(".theatre").zip(find(".narration")) else { return };
        let top = |part: &Element| part.get_bounding_client_rect().top();
        let upper = if top(&caption) <= top(&stage) { &caption } else { &stage };
        if (-1.0..window_height() / 2.0).contains(&top(upper)) {
            return;
        }
        // In a very low window, the caption would leave less than half of the picture in view.
        let to_middle = top(&stage) - top(upper) + stage.get_bounding_client_rect().height() / 2.0;
        let first = if to_middle > window_height() { &stage } else { upper };
        first.scroll_into_view();
    });
}

/// Brings a part to the top of this window. A document that has the page in a frame does not move.
fn show_at_top(selector: &'static str) {
    after_layout(move || {
        if let Some((window, part)) = web_sys::window().zip(find(selector)) {
            // A picture that had scrolled too far by a fraction of a pixel would move back when it is pinned.
            window.scroll_by_with_x_and_y(0.0, part.get_bounding_client_rect().top().floor());
        }
    });
}

/// A reference for an element that is scrolled into view when it appears.
#[hook]
pub(super) fn use_revealed() -> NodeRef {
    let element = use_node_ref();
    let revealed = element.clone();
    use_effect_with((), move |()| after_layout(move || scroll_into_view(&revealed)));
    element
}

/// Scrolls an element into view, as little as that takes.
pub(super) fn scroll_into_view(element: &NodeRef) {
    element.cast::<Element>().iter().for_each(show_element);
}

fn show_element(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

fn window_height() -> f64 {
    find("html").map_or(0.0, |root| root.client_height().into())
}
