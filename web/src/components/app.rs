//! The root component: it holds the session, and lays out the stage and its panels.

use super::dialogs::{self, drop_target::DropTarget};
use super::editor::Editor;
use super::header::{bar::Header, lecture::Lecture};
use super::lessons::{challenge::Challenge, index::Index, recap::Recap, step::Lesson};
use super::opening;
use super::playground::Playground;
use super::stage::{narration::Narration, views::StageViews};
use super::topic::{TopicBar, TopicPanel};
use super::transport::bar::Transport;
use super::widgets::staggered::Staggered;
use super::workbench;
use crate::handle::Revisions;
use crate::hooks::{Page, STILL, saved_visit, use_checks, use_media, use_palette, use_saved_visit};
use crate::keys::use_transport_keys;
use crate::paint::{Frames, Stage};
use crate::state::route::Look;
use crate::state::{Mode, Panel, Screen, share, topic};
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
    let look = Look::of(&page.session());
    let name = page.scenario();
    let topic = topic::shown(&page.session());
    let navigation = Rc::clone(&page.navigation);
    use_effect_with((page.ui.screen.is_none() && topic.is_none()).then_some(look), move |look| {
        if let Some(look) = look {
            opening::remember(&mut navigation.borrow_mut(), *look, name.as_deref());
        }
    });
    use_effect_with(topic, |topic| topic.as_deref().into_iter().for_each(opening::replace_fragment));
    let title = opening::title(page.mode(), &page.session().recording().scenario().title);
    use_effect_with(title, |title| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(title);
        }
    });
    use_saved_visit(&page);
    use_transport_keys(&page);
    let shown = page.clone();
    use_effect(move || {
        share::remember(&shown.session());
        shown.stage.set_appearance(&shown.selection(), palette, still, forced);
    });
    html! { <ContextProvider<Page> context={page.clone()}>{ layout(&page) }</ContextProvider<Page>> }
}

fn layout(page: &Page) -> Html {
    let (mode, taught) = (page.mode(), page.session().lesson().is_some());
    let lecture = mode == Mode::Lecture;
    let (class, beside) = match mode {
        Mode::Screen(screen) => {
            return html! {
                <div class="page">
                    <Staggered turn=4><Header/></Staggered>
                    { match screen {
                        Screen::Lessons => html! { <Index/> },
                        Screen::Recap => html! { <Recap/> },
                        Screen::Editor => html! { <Editor/> },
                    } }
                    { dialogs::open(page) }
                </div>
            };
        }
        Mode::Playground => ("main story", html! { <Staggered turn=2><Playground/></Staggered> }),
        Mode::Topic => ("main story topic", html! { <Staggered turn=0><TopicPanel/></Staggered> }),
        Mode::Lesson => ("main story taught", Html::default()),
        Mode::Challenge => {
            ("main story taught designing", html! { <Staggered turn=2><Challenge/></Staggered> })
        }
        Mode::Workbench => (if taught { "main bench taught" } else { "main bench" }, workbench::panels()),
        Mode::Lecture => ("main story", Html::default()),
    };
    html! {
        <div class={if lecture { "page lecture" } else { "page" }}>
            <Staggered turn=4>if lecture { <Lecture/> } else { <Header/> }</Staggered>
            <main {class} data-panel={Panel::shown(page.ui.panel, taught).name()}
                aria-busy={page.handle.busy().then_some("true")}>
                <Staggered turn=0>
                    <Narration/>
                    if !lecture && mode != Mode::Topic { <Lesson/> }
                </Staggered>
                <Staggered turn=1><StageViews/></Staggered>
                if !lecture { <Staggered turn=0>if mode == Mode::Topic { <TopicBar/> } else { <Transport/> }</Staggered> }
                { beside }
            </main>
            // The playground and its topics show no verdicts, and a challenge has its own.
            if !matches!(mode, Mode::Playground | Mode::Topic | Mode::Challenge) { <Checks/> }
            { dialogs::open(page) }
            <DropTarget/>
        </div>
    }
}

/// Runs the checkers in the worker for as long as this component is mounted.
#[function_component]
fn Checks() -> Html {
    let page = crate::hooks::use_page();
    use_checks(&page.handle, page.revisions[0]);
    Html::default()
}
