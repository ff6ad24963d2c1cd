//! The header: the tagline, navigation and the menu.

use super::menu::{Menu, manual};
use super::open_file::{file_input, open_file};
use crate::components::dialogs::embed::embed_button;
use crate::components::dialogs::share::share_button;
use crate::components::widgets::controls::List;
use crate::components::{elements, opening};
use crate::hooks::{Page, use_page};
use crate::scenarios;
use crate::state::{Depth, Mode, Screen};
use ringside_scene::markdown::plain;
use yew::prelude::*;

/// The option value, in the scenario list, that stands for a file that the visitor opened.
const OWN: &str = "";
/// The page of the manual that explains the store.
const ARTICLE: &str = "how-it-works.html";

#[function_component]
pub(crate) fn Header() -> Html {
    let page = use_page();
    let mode = page.mode();
    let is_lessons =
        matches!(mode, Mode::Lesson | Mode::Challenge | Mode::Screen(Screen::Lessons | Screen::Recap));
    let [playground, workbench, editor, fewer] = places(&page, &Callback::noop());
    let article = use_memo((), |()| manual().map(|folder| folder + ARTICLE));
    html! {
        <header class="header">
            if mode == Mode::Playground && !page.compares() { { skip_link() } }
            <h1 translate="no">{ "Ringside" }</h1>
            <nav class="places" aria-label="Places">
                { playground }
                if let Some(href) = (*article).clone() { <a {href}>{ "How it works" }</a> }
                <button type="button" aria-current={is_lessons.then_some("page")}
                    onclick={|_| opening::show(Screen::Lessons)}>{ "Lessons" }</button>
                { workbench }
                { editor }
            </nav>
            if mode == Mode::Workbench {
                <Scenarios/>
                { fewer }
            } else {
                <p class="tagline">{ "Watch a Dynamo-style key-value store at work" }</p>
            }
            if mode == Mode::Workbench { { open_file(Some("spread")) } }
            if page.ui.screen.is_none() {
                { file_input(&page) }
                { share_button(&page) }
                { embed_button(&page) }
            }
            <Menu/>
        </header>
    }
}

/// The first stop of the keyboard. It is out of sight until it has the focus.
fn skip_link() -> Html {
    let onclick = |event: MouseEvent| {
        event.prevent_default();
        elements::focus("[type=submit][form=request]");
    };
    html! { <a class="skip" href="#" {onclick}>{ "Skip to Put" }</a> }
}

/// The navigation buttons: Playground, Workbench, Editor, and Fewer controls, which leaves the workbench for the simpler layout.
/// Playground returns to the playground's own run, and Workbench from there to the visitor's own file. Otherwise the run stays.
pub(super) fn places(page: &Page, pressed: &Callback<()>) -> [Html; 4] {
    let button = |name: &'static str, current: bool, depth: Option<Depth>| {
        let (page, pressed) = (page.clone(), pressed.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            pressed.emit(());
            match depth {
                Some(Depth::Explore) => opening::show_workbench(&page),
                Some(depth) => opening::show_own_run(&page, depth),
                None => opening::show_playground(&page),
            }
        });
        let class = classes!("spread", (depth == Some(Depth::Explore)).then_some("tool"));
        html! { <button type="button" {class} aria-current={current.then_some("page")} {onclick}>{ name }</button> }
    };
    let (mode, home) = (page.mode(), page.session().is_preloaded());
    let edit = pressed.reform(|_: MouseEvent| opening::show(Screen::Editor));
    [
        button("Playground", mode == Mode::Playground, None),
        button("Workbench", mode == Mode::Workbench, Some(Depth::Explore)),
        html! {
            <button type="button" class="spread tool" aria-current={(mode == Mode::Screen(Screen::Editor)).then_some("page")} onclick={edit}>{ "Editor" }</button>
        },
        if mode == Mode::Workbench && !home {
            button("Fewer controls", false, Some(Depth::Story))
        } else {
            Html::default()
        },
    ]
}

#[function_component]
fn Scenarios() -> Html {
    let page = use_page();
    let groups = (*use_memo(page.scenario(), |open| scenarios::groups(open.as_deref()))).clone();
    let mut options = Vec::new();
    if page.scenario().is_none() {
        let title = plain(&page.session().recording().scenario().title);
        options.push((OWN.to_owned(), if title.is_empty() { "Your file".to_owned() } else { title }));
    }
    let choose = Callback::from(|name: String| {
        if name != OWN {
            opening::go_to(&name, Depth::Explore);
        }
    });
    let value = page.scenario().unwrap_or_else(|| OWN.to_owned());
    html! { <List name="Scenario" {options} {groups} {choose} {value}/> }
}
