//! The root component: it holds the session, and keeps the URL and the title in step with it.

use super::layout::{layout, use_width};
use super::{keyboard, opening, scrolling};
use crate::handle::Revisions;
use crate::hooks::{Page, STILL, saved_visit, use_media, use_palette, use_saved_visit};
use crate::keys::use_transport_keys;
use crate::paint::{Frames, Stage};
use crate::state::route::Look;
use crate::state::{lesson_link, share};
use gloo_events::EventListener;
use std::rc::Rc;
use yew::prelude::*;

#[function_component]
pub(crate) fn App() -> Html {
    let revisions = use_state(Revisions::default);
    let first = use_memo((), |()| {
        let (handle, ui) = opening::first(saved_visit());
        // Listen now, not in an effect: the first click may come before effects run.
        let revisions = revisions.setter();
        handle.listen(Some(Box::new(move |numbers| revisions.set(numbers))));
        crate::names::follow(&handle);
        (Stage::new(handle.clone()), handle, ui)
    });
    let navigation = use_mut_ref(opening::first_navigation);
    let ui = use_reducer(|| first.2.clone());
    let palette = use_palette(ui.theme, ui.hues);
    let (still, forced) = (use_media(STILL), use_media("(forced-colors: active)"));
    let stage = Rc::clone(&first.0);
    let page = Page { handle: first.1.clone(), revisions: *revisions, ui, palette, stage, navigation };
    {
        let (handle, stage, ui) = (page.handle.clone(), Rc::clone(&page.stage), page.ui.dispatcher());
        let navigation = Rc::clone(&page.navigation);
        use_effect_with((), move |()| {
            let (frames, opener) = (Frames::start(move |now| stage.frame(now)), handle.clone());
            let listening = web_sys::window().map(|window| {
                EventListener::new(&window, "hashchange", move |change| {
                    opening::follow(change, &opener, &ui, &navigation);
                })
            });
            move || {
                drop((frames, listening));
                handle.listen(None);
            }
        });
    }
    // While the page is busy, the URL may be ahead of the session.
    let is_in_url = page.ui.screen.is_none() && !page.handle.busy();
    let opened =
        is_in_url.then(|| (Look::of(&page.session()), page.scenario(), page.session().opened_file().clone()));
    let follower = page.clone();
    use_effect_with(opened, move |opened| {
        if opened.is_some() {
            opening::remember(&mut follower.navigation.borrow_mut(), &follower.session());
        }
    });
    let navigation = Rc::clone(&page.navigation);
    use_effect_with(is_in_url.then(|| lesson_link::of(&page.session())).flatten(), move |step| {
        if let Some(step) = step {
            opening::follow_lesson(&mut navigation.borrow_mut(), step);
        }
    });
    let title = opening::title(page.mode(), &page.session().recording().scenario().title);
    use_effect_with(title, |title| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(title);
        }
    });
    let width = use_width();
    scrolling::use_scrolling(&page);
    keyboard::use_focus_on_heading(&page);
    keyboard::use_pause_on_first_tab(&page);
    use_saved_visit(&page);
    use_transport_keys(&page);
    let shown = page.clone();
    use_effect(move || {
        share::remember(&shown.session());
        shown.stage.set_appearance(&shown.selection(), palette, still, forced);
    });
    html! { <ContextProvider<Page> context={page.clone()}>{ layout(&page, width) }</ContextProvider<Page>> }
}
