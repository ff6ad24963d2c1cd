//! Branches: a list to choose one, and a panel below the timeline to rename or remove them.

use crate::components::widgets::controls::List;
use crate::components::widgets::popover::Popover;
use crate::hooks::{Page, use_page};
use crate::state::UiAction;
use ringside_player::{Action, Branch, Session};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The branch controls, shown once more than one branch is listed.
#[function_component]
pub(crate) fn Branches() -> Html {
    let page = use_page();
    if page.session().listed().count() < 2 { Html::default() } else { kept(&page) }
}

/// A list to choose a branch, and a popover to rename or remove branches.
fn kept(page: &Page) -> Html {
    let session = page.session();
    let options: Vec<(String, String)> =
        session.listed().map(|branch| (branch.id.to_string(), branch.name.clone())).collect();
    let choose = {
        let page = page.clone();
        Callback::from(move |id: String| {
            if let Ok(id) = id.parse() {
                page.switch_run(Action::ChooseBranch(id));
            }
        })
    };
    html! {
        <>
            <List name="Branches" {options} value={session.branch().id.to_string()} {choose}/>
            <Popover class="kept" title={session.runs_kept()}>
                <ul aria-label="All branches">
                    { for session.listed().map(|branch| row(page, &session, branch)) }
                </ul>
            </Popover>
        </>
    }
}

fn row(page: &Page, session: &Session, branch: &Branch) -> Html {
    let id = branch.id;
    let shown = session.branch().id == id;
    let rename = {
        let handle = page.handle.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            handle.send(Action::RenameBranch(id, input.value()));
            let session = handle.read();
            // A refused name must not stay in the field.
            let name = session.branches().iter().find(|branch| branch.id == id).map(|branch| &branch.name);
            input.set_value(name.map_or("", |name| name));
        })
    };
    let remove = {
        let page = page.clone();
        Callback::from(move |_: MouseEvent| {
            page.send(Action::RemoveBranch(id));
            if shown {
                page.dispatch(UiAction::NewRun);
            }
        })
    };
    let fork = branch.fork().and_then(|fork| {
        let from = session.branches().iter().find(|branch| branch.id == fork.from)?;
        Some(format!("forked from “{}” at {}", from.name, fork.at))
    });
    html! {
        <li key={id}>
            <input type="text" aria-label={format!("Name of branch {}", id + 1)} value={branch.name.clone()} onchange={rename}/>
            <span class="quiet">{ fork }{ shown.then_some(" (shown)") }</span>
            <button type="button" aria-label={format!("Remove {}", branch.name)} onclick={remove}>{ "Remove" }</button>
        </li>
    }
}
