//! The menu behind the three dots: the dialogs, the seed, the theme, the palette, the keys.

use super::digest::Digest;
use super::open_file::open_file;
use crate::components::widgets::controls::List;
use crate::components::widgets::icons::{self, icon};
use crate::hooks::{Page, use_page};
use crate::state::{Mode, OpenDialog, ThemeChoice, UiAction};
use ringside_player::{Action, Intent, Restart};
use ringside_scene::Hues;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, Node};
use yew::prelude::*;

/// The URL of the repository, if the build knows it.
const SOURCE: Option<&str> = option_env!("RINGSIDE_SOURCE_URL");

#[function_component]
pub(crate) fn Menu() -> Html {
    let page = use_page();
    let open = use_state_eq(|| false);
    let (menu, opener) = (use_node_ref(), use_node_ref());
    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let pressed = {
        let open = open.setter();
        Callback::from(move |()| open.set(false))
    };
    let escape = {
        let open = open.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                open.set(false);
            }
        })
    };
    // Close the menu when the focus moves outside it. While the file picker is open nothing has the focus, so the menu stays.
    let leave = {
        let (open, menu) = (open.clone(), menu.clone());
        Callback::from(move |event: FocusEvent| {
            let to = event.related_target().and_then(|to| to.dyn_into::<Node>().ok());
            let inside = |to: &Node| menu.cast::<Node>().is_some_and(|menu| menu.contains(Some(to)));
            if to.is_some_and(|to| !inside(&to)) {
                open.set(false);
            }
        })
    };
    html! {
        <div class="menu" ref={menu} onkeydown={escape} onfocusout={leave}>
            <button ref={opener.clone()} type="button" aria-label="More" aria-expanded={open.to_string()} aria-controls="more"
                onclick={toggle}>{ icon(icons::MORE) }</button>
            <div id="more" class="menu-panel" hidden={!*open}>
                if *open {
                    { for super::bar::places(&page, &pressed) }
                    { entries(&page, &open, &opener) }
                }
            </div>
        </div>
    }
}

fn entries(page: &Page, open: &UseStateHandle<bool>, opener: &NodeRef) -> Html {
    let themes = ThemeChoice::ALL.map(|theme| (theme.name().to_owned(), theme.name().to_owned()));
    let theme = {
        let page = page.clone();
        Callback::from(move |name: String| {
            if let Some(theme) = ThemeChoice::ALL.into_iter().find(|theme| theme.name() == name) {
                page.dispatch(UiAction::Theme(theme));
            }
        })
    };
    let palettes = Hues::ALL.map(|hues| (hues.name().to_owned(), hues_label(hues).to_owned()));
    let hues = {
        let page = page.clone();
        Callback::from(move |name: String| {
            if let Some(hues) = Hues::ALL.into_iter().find(|hues| hues.name() == name) {
                page.dispatch(UiAction::Hues(hues));
            }
        })
    };
    let letters = {
        let page = page.clone();
        Callback::from(move |event: Event| {
            page.dispatch(UiAction::Letters(event.target_unchecked_into::<HtmlInputElement>().checked()));
        })
    };
    // A dialog returns the focus to the element that had it, so focus the menu's button first.
    let shows = |action: UiAction| {
        let (open, page, opener) = (open.clone(), page.clone(), opener.clone());
        Callback::from(move |_: MouseEvent| {
            open.set(false);
            focus(&opener);
            page.dispatch(action.clone());
        })
    };
    html! {
        <>
            if page.ui.screen.is_none() {
                { open_file((page.mode() == Mode::Workbench).then_some("spread")) }
                <button type="button" class="spread" onclick={shows(UiAction::Show(OpenDialog::Share))}>{ "Share" }</button>
                <button type="button" class="spread" onclick={shows(UiAction::Show(OpenDialog::Embed))}>{ "Embed" }</button>
                <button type="button" onclick={shows(UiAction::Show(OpenDialog::Picture))}>{ "Save picture" }</button>
                <button type="button" onclick={shows(UiAction::Show(OpenDialog::Paste))}>{ "Paste a cluster" }</button>
                <button type="button" onclick={shows(UiAction::Lecture(true))}>{ "Lecture mode" }</button>
            }
            <List name="Theme" shown=true options={themes.to_vec()} value={page.ui.theme.name().to_owned()}
                choose={theme}/>
            if page.ui.screen.is_none() {
                <List name="Palette" shown=true options={palettes.to_vec()} value={page.ui.hues.name().to_owned()}
                    choose={hues}/>
                <label class="menu-row">
                    <span>{ "Single-key shortcuts on the stage" }</span>
                    <input type="checkbox" checked={page.ui.letters} onchange={letters}/>
                </label>
            }
            if page.mode() == Mode::Workbench {
                { seed(page) }
                <Digest/>
            }
            <button type="button" onclick={shows(UiAction::Show(OpenDialog::Glossary))}>{ "Glossary" }</button>
            <button type="button" onclick={shows(UiAction::Show(OpenDialog::Help))}>{ "Keys and terms" }</button>
            { links() }
        </>
    }
}

/// The URL of the manual's folder, if the site has one.
pub(super) fn manual() -> Option<String> {
    web_sys::window()?.document()?.query_selector("link[rel=help]").ok()??.get_attribute("href")
}

/// The links to the manual and to the source, where the build has them.
fn links() -> Html {
    let manual = manual();
    let source = SOURCE.filter(|url| !url.is_empty());
    html! {
        if manual.is_some() || source.is_some() {
            <p class="menu-links">
                if let Some(href) = manual { <a {href} target="_blank" rel="noopener">{ "Manual" }</a> }
                if let Some(href) = source { <a {href} target="_blank" rel="noopener">{ "Source" }</a> }
            </p>
        }
    }
}

fn hues_label(hues: Hues) -> &'static str {
    if hues == Hues::default() { "bright" } else { "muted" }
}

/// The seed of the run, and a button for a new one.
fn seed(page: &Page) -> Html {
    let seed = page.session().recording().setup().seed;
    let new_seed = {
        let handle = page.handle.clone();
        Callback::from(move |_: MouseEvent| match random() {
            Some(seed) => handle.send(Action::Restart(Restart::Seed(seed))),
            None => handle
                .send(Intent::Say("This browser gives no random numbers, so the seed stays.".to_owned())),
        })
    };
    html! {
        <p class="menu-row">
            <span>{ format!("Seed {seed}") }</span>
            <button type="button" onclick={new_seed}>{ "New seed" }</button>
        </p>
    }
}

fn focus(element: &NodeRef) {
    if let Some(element) = element.cast::<HtmlElement>() {
        // Focusing an element on the page never fails.
        let _ = element.focus();
    }
}

/// A random seed of only 32 bits, so that it fits on one line of the menu.
fn random() -> Option<u64> {
    let mut bytes = [0; 4];
    getrandom::fill(&mut bytes).ok()?;
    Some(u64::from(u32::from_le_bytes(bytes)))
}
