//! The top line: what Ringside is, the way to its places, and the menu.

use super::menu::Menu;
use super::open_file::open_file;
use crate::components::dialogs::embed::embed_button;
use crate::components::dialogs::share::share_button;
use crate::components::lessons::index::Index;
use crate::components::opening;
use crate::components::widgets::controls::List;
use crate::hooks::{Page, use_page};
use crate::scenarios;
use crate::state::{Depth, Mode, UiAction};
use ringside_scene::markdown::plain;
use yew::prelude::*;

/// The value of the list's entry for a file of the visitor's own.
const OWN: &str = "";

#[function_component]
pub(crate) fn Header() -> Html {
    let page = use_page();
    let (index, mode) = (use_state_eq(|| false), page.mode());
    let set_index = {
        let index = index.setter();
        Callback::from(move |open| index.set(open))
    };
    let [playground, workbench, editor, fewer] = places(&page, &Callback::noop());
    html! {
        <header class="header">
            <h1>{ "Ringside" }</h1>
            if mode == Mode::Workbench {
                <Scenarios/>
                { fewer }
            } else {
                <p class="tagline">{ "Watch a Dynamo-style key-value store at work" }</p>
            }
            <nav class="places" aria-label="Places">
                { playground }
                <button type="button" aria-haspopup="dialog" aria-current={(mode == Mode::Lesson).then_some("page")}
                    onclick={set_index.reform(|_| true)}>{ "Lessons" }</button>
                { workbench }
                { editor }
            </nav>
            if mode != Mode::Editor {
                { open_file(&page) }
                { share_button(&page) }
                { embed_button(&page) }
            }
            <Menu/>
            if *index { <Index closed={set_index.reform(|()| false)}/> }
        </header>
    }
}

/// The buttons that lead to the playground, to the workbench, to the Editor, and from the workbench back to the run's simpler
/// layout. All but the first keep the run.
pub(super) fn places(page: &Page, pressed: &Callback<()>) -> [Html; 4] {
    let button = |name: &'static str, current: bool, depth: Option<Depth>| {
        let (page, pressed) = (page.clone(), pressed.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            pressed.emit(());
            let Some(depth) = depth else { return opening::go_to(scenarios::FIRST, Depth::Story) };
            page.dispatch(UiAction::Editing(false));
            page.dispatch(UiAction::Depth(depth));
            if depth == Depth::Story {
                // Only the workbench has the controls that undo these.
                [UiAction::NewRun, UiAction::View(None)].into_iter().for_each(|action| page.dispatch(action));
            }
        });
        html! { <button type="button" class="spread" aria-current={current.then_some("page")} {onclick}>{ name }</button> }
    };
    let (mode, home) = (page.mode(), page.is_preloaded());
    let edit = pressed.reform(|_: MouseEvent| opening::edit());
    [
        button("Playground", mode == Mode::Playground, home.then_some(Depth::Story)),
        button("Workbench", mode == Mode::Workbench, Some(Depth::Explore)),
        html! {
            <button type="button" class="spread" aria-current={(mode == Mode::Editor).then_some("page")} onclick={edit}>{ "Editor" }</button>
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
    let groups = (*use_memo((), |()| scenarios::groups())).clone();
    let mut options = Vec::new();
    if page.ui.scenario.is_none() {
        let title = plain(&page.session().recording().scenario().title);
        options.push((OWN.to_owned(), if title.is_empty() { "Your file".to_owned() } else { title }));
    }
    let choose = Callback::from(|name: String| {
        if name != OWN {
            opening::go_to(&name, Depth::Explore);
        }
    });
    let value = page.ui.scenario.clone().unwrap_or_else(|| OWN.to_owned());
    html! { <List name="Scenario" {options} {groups} {choose} {value}/> }
}
