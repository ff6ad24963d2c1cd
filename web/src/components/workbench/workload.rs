//! The button that runs and stops traffic, and the workbench's parameters for it.

use super::request::{field, sentence};
use crate::components::scrolling;
use crate::components::widgets::controls::setting;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, TypedWorkload, UiAction};
use ringside_player::{Action, Intent, Session};
use ringside_sim::Act;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A typed parameter.
struct Parameter {
    /// Its key in a scenario file, by which an error names it.
    key: &'static str,
    id: &'static str,
    name: &'static str,
    text: fn(&mut TypedWorkload) -> &mut String,
}

const TYPED: [Parameter; 4] = [
    Parameter { key: "rate", id: "load-rate", name: "Requests/s", text: |typed| &mut typed.rate },
    Parameter { key: "clients", id: "load-clients", name: "Clients", text: |typed| &mut typed.clients },
    Parameter { key: "keys", id: "load-keys", name: "Keys", text: |typed| &mut typed.keys },
    Parameter { key: "for", id: "load-for", name: "Seconds", text: |typed| &mut typed.lasts },
];

/// *Run traffic*, or *Stop* while a workload sends requests. It is one element, and so keeps the focus.
pub(super) fn button(page: &Page) -> Html {
    let label = if page.session().runs_traffic() { "Stop" } else { "Run traffic" };
    let page = page.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // The second click of a double click would take back the first.
        if event.detail() != 2 {
            run_or_stop(&page);
        }
    });
    html! { <button type="button" class="run-traffic" {onclick}>{ label }</button> }
}

fn run_or_stop(page: &Page) {
    let intent = press(page);
    page.dispatch(UiAction::Clear);
    page.send(intent);
    scrolling::show_picture();
}

fn press(page: &Page) -> Intent {
    if page.session().runs_traffic() {
        return Action::Act(Act::StopWorkloads).into();
    }
    // The playground does not show the parameters, so it is not subject to them.
    let workload =
        if page.mode() == Mode::Workbench { page.ui.workload.checked() } else { Ok(Session::TRAFFIC) };
    match workload {
        Ok(workload) => Action::RunTraffic(workload).into(),
        Err((key, why)) => {
            let name = TYPED.iter().find(|it| it.key == key).map_or(key, |it| it.name);
            Intent::Warn(format!("Check “{name}” under Workload: {why}."))
        }
    }
}

#[function_component]
pub(crate) fn WorkloadForm() -> Html {
    let page = use_page();
    let typed = &page.ui.workload;
    let mistake = typed.checked().err();
    let set = |text: fn(&mut TypedWorkload) -> &mut String| {
        let page = page.clone();
        Callback::from(move |value: String| {
            let mut next = page.ui.workload.clone();
            *text(&mut next) = value;
            page.dispatch(UiAction::Workload(next));
        })
    };
    let input = |&Parameter { key, id, name, text }: &Parameter| {
        let oninput =
            set(text).reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        let error = mistake.as_ref().filter(|(wrong, _)| *wrong == key).map(|(_, why)| sentence(why));
        field(name, id, text(&mut typed.clone()).clone(), error, oninput)
    };
    let list = |name: &'static str, values: &[(&str, &str)], text: fn(&mut TypedWorkload) -> &mut String| {
        let options = values.iter().map(|(value, word)| ((*value).to_owned(), (*word).to_owned()));
        setting(name, options.collect::<Vec<_>>(), text(&mut typed.clone()).clone(), set(text))
    };
    let onkeydown = {
        let page = page.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && !page.session().runs_traffic() {
                run_or_stop(&page);
            }
        }
    };
    html! {
        <div role="group" aria-label="Workload">
            <div class="fields" {onkeydown}>{ for TYPED.iter().map(input) }</div>
            { list("Gets", &[("0", "none"), ("10", "10 %"), ("50", "50 %"), ("90", "90 %"), ("100", "all")], |typed| &mut typed.reads) }
            { list("Key skew", &[("", "no"), ("1000", "Zipf 1"), ("2000", "Zipf 2")], |typed| &mut typed.zipf) }
        </div>
    }
}
