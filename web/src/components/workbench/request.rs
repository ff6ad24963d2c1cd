//! Put, get and delete, as a visitor types them, and the button for traffic beside them.

use super::client::{Client, change_sender};
use super::workload;
use crate::components::playground::rate::RateSlider;
use crate::components::scrolling;
use crate::components::widgets::controls::List;
use crate::components::widgets::disclosure::Disclosure;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, SUGGESTED_VALUES, UiAction};
use ringside_core::{Key, NodeId};
use ringside_player::{Action, Intent, Request, Via};
use ringside_sim::recording::{check_key, check_value};
use ringside_sim::{NodeSnapshot, NodeState};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The option value for "any node" in the list of coordinators. No node can have this name.
const ANY: &str = "#";

/// The id of the form, by which *Put* submits it from outside.
const FORM: &str = "request";

#[derive(Properties, PartialEq)]
pub(crate) struct RequestFormProps {
    /// If set, the buttons stand above the form instead of in it.
    #[prop_or_default]
    pub(crate) apart: Option<Apart>,
}

/// What surrounds the buttons of a narrow playground, where the fields have no room on the first screen.
#[derive(PartialEq)]
pub(crate) struct Apart {
    /// Further buttons for the row of *Put* and *Get*.
    pub(crate) beside: Html,
    /// What stands between that row and the fields.
    pub(crate) between: Html,
}

#[function_component]
pub(crate) fn RequestForm(props: &RequestFormProps) -> Html {
    let page = use_page();
    // An empty key is a mistake only once it has been sent.
    let sent = use_state_eq(|| false);
    let (key, value) = (page.key(), page.ui.value.clone());
    let typed_key = page.session().key_text().to_owned();
    let key_error = check_key(&key).err().filter(|_| *sent || !key.is_empty()).map(|why| sentence(&why));
    let value_error = check_value(&value).err().map(|why| sentence(&why));
    let send = {
        let (page, sent) = (page.clone(), sent.clone());
        Callback::from(move |kind: fn(&Page) -> Request| {
            sent.set(true);
            ask(&page, kind(&page));
        })
    };
    let submit = {
        let send = send.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            send.emit(put);
        })
    };
    let full = page.mode() == Mode::Workbench;
    let type_key = typed(&page, |page, text| {
        page.send(Intent::TypeKey(text.clone()));
        if page.mode() == Mode::Workbench {
            page.dispatch(UiAction::Key(text));
        }
    });
    let type_value = typed(&page, |page, text| page.dispatch(UiAction::Value(text)));
    let sends = |kind: fn(&Page) -> Request| send.reform(move |_: MouseEvent| kind);
    let buttons = html! {
        <>
            <button type="submit" form={FORM} class={full.then_some("primary")}>{ "Put" }</button>
            <button type="button" onclick={sends(get)}>{ "Get" }</button>
        </>
    };
    let delete = html! { <button type="button" onclick={sends(delete)}>{ "Delete" }</button> };
    let last = if full { delete } else { workload::button(&page) };
    // Under traffic, a narrow window gives the room of the buttons to the rate. They then join their fields.
    let has_rate = page.session().traffic_rate().is_some();
    html! {
        <>
            if let Some(Apart { beside, between }) = &props.apart {
                <div class="moves">
                    if has_rate { <RateSlider/> } else { { buttons.clone() } }
                    { last.clone() }
                    { beside.clone() }
                </div>
                { between.clone() }
            }
            <form id={FORM} class="request panel" aria-label="Request" onsubmit={submit}>
                <h2>{ "Write and read" }</h2>
                <div class="fields" onfocusin={select_suggestion()} onclick={select_suggestion()}>
                    { field("Key", "key", typed_key, key_error, type_key) }
                    { field("Value", "value", value, value_error, type_value) }
                </div>
                if full { <Coordinator/> }
                if props.apart.is_none() {
                    <div class="buttons">{ buttons }{ last }</div>
                    <RateSlider/>
                } else if has_rate {
                    <div class="buttons">{ buttons }</div>
                }
                if full {
                    <Disclosure title="For a single request" class="asking"><Client/></Disclosure>
                    <div class="buttons of-traffic">{ workload::button(&page) }</div>
                }
            </form>
        </>
    }
}

/// Selects a suggested value, so that typing replaces it. A click needs this too: WebKit places its caret after the focus event.
fn select_suggestion<E: TargetCast + 'static>() -> Callback<E> {
    Callback::from(|event: E| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        if let Some(input) =
            input.filter(|input| input.id() == "value" && SUGGESTED_VALUES.contains(&&*input.value()))
        {
            input.select();
        }
    })
}

/// An error message as a sentence: capitalized, with a full stop.
pub(crate) fn sentence(why: &str) -> String {
    format!("{}.", ringside_scene::text::capital(why))
}

/// The put that is about to be sent. In the playground, this uses up a suggested value.
pub(crate) fn put(page: &Page) -> Request {
    let request = Request::put(&page.key(), &page.ui.value);
    if page.mode() == Mode::Playground && request.check().is_ok() {
        page.dispatch(UiAction::SuggestValue);
    }
    request
}

fn get(page: &Page) -> Request {
    Request::get(&page.key())
}

fn delete(page: &Page) -> Request {
    Request::delete(&page.key())
}

/// Sends the typed request from a client local to these nodes.
pub(crate) fn ask_near(page: &Page, writes: bool, client: String, nodes: Vec<NodeId>) {
    ask(page, if writes { put(page) } else { get(page) }.near(client, nodes));
}

fn ask(page: &Page, request: Request) {
    let is_valid = request.check().is_ok();
    page.send(Action::Ask(request));
    // A mistake is shown at its field, which must stay in view.
    if is_valid {
        // In the playground, the card of a selected node would cover the request.
        if page.mode() == Mode::Playground {
            page.dispatch(UiAction::Deselect);
        }
        page.dispatch(UiAction::FollowLatest);
        scrolling::show_picture();
    }
}

/// Sends the typed request for a letter key of the ring: `w` puts, any other gets.
pub(crate) fn ask_by_key(page: &Page, letter: &str) {
    ask(page, if letter == "w" { put(page) } else { get(page) });
}

fn typed(page: &Page, take: fn(&Page, String)) -> Callback<InputEvent> {
    let page = page.clone();
    Callback::from(move |event: InputEvent| {
        take(&page, event.target_unchecked_into::<HtmlInputElement>().value());
    })
}

/// A text input with its label, and the error in its text, if any.
pub(crate) fn field(
    name: &'static str,
    id: &'static str,
    value: String,
    error: Option<String>,
    oninput: Callback<InputEvent>,
) -> Html {
    let error_id = format!("{id}-error");
    html! {
        <div class="field">
            <label for={id}>{ name }</label>
            <input {id} type="text" autocomplete="off" autocapitalize="off" spellcheck="false" {value} {oninput}
                aria-invalid={error.is_some().then_some("true")}
                aria-describedby={error.is_some().then(|| error_id.clone())}/>
            if let Some(error) = error { <p id={error_id} class="field-error">{ error }</p> }
        </div>
    }
}

/// The list of coordinators and, with datacenters or a partition, a line that names the sending client.
#[function_component]
fn Coordinator() -> Html {
    let page = use_page();
    let session = page.session();
    let (setup, snapshot) = (session.recording().setup(), session.snapshot());
    let key = page.key();
    let offered = (!key.is_empty()).then(|| Key::new(&key)).and_then(|key| {
        let node = session.coordinator(Via::Replica, &key)?;
        Some((node, snapshot.owners(&key).iter().position(|owner| *owner == node)))
    });
    let first = offered.map(|(node, place)| match place {
        Some(0) => format!("{}, first replica", setup.name(node)),
        Some(_) => format!("{}, next replica", setup.name(node)),
        None => setup.name(node).to_owned(),
    });
    let via = session.coordinator(session.sender().via, &Key::new(&key));
    let chosen = match session.sender().via {
        Via::Any => ANY.to_owned(),
        Via::Node(_) => via.map(|node| setup.name(node).to_owned()).unwrap_or_default(),
        Via::Replica => String::new(),
    };
    let any = session.coordinator(Via::Any, &Key::new(&key)).map(|node| setup.name(node).to_owned());
    let silent = |node: &&NodeSnapshot| matches!(node.state, NodeState::Down | NodeState::Paused);
    let silent: Vec<(NodeId, NodeState)> =
        snapshot.nodes.iter().filter(silent).map(|node| (node.id, node.state)).collect();
    // The list may have a thousand nodes, so it is rebuilt only when it changes.
    let given = (session.generation(), first, any, chosen, silent);
    let list = use_memo(given, |(_, first, any, chosen, silent)| {
        let first = first.clone().unwrap_or_else(|| "First replica".to_owned());
        let mut options = vec![(String::new(), first)];
        options.extend(any.iter().map(|node| (ANY.to_owned(), format!("{node}, any node in turn"))));
        options.extend(setup.nodes().map(|node| {
            let name = setup.name(node).to_owned();
            let state = silent.iter().find(|(id, _)| *id == node).map(|(_, state)| state.name());
            let label = [Some(&*name), setup.centre(node), state]
                .into_iter()
                .flatten()
                .collect::<Vec<_>>()
                .join(", ");
            (name, label)
        }));
        let page = page.clone();
        let choose = Callback::from(move |name: String| {
            let node = page.session().recording().setup().node(&name);
            let other = if name == ANY { Via::Any } else { Via::Replica };
            change_sender(&page, |sender| sender.via = node.map_or(other, Via::Node));
        });
        html! { <List name="Coordinator" shown=true {options} value={chosen.clone()} {choose}/> }
    });
    let asks =
        via.and_then(|node| session.asks_from(session.sender().client.as_deref(), &Key::new(&key), node));
    html! {
        <>
            { (*list).clone() }
            if let Some(asks) = asks { <p class="quiet">{ asks }</p> }
        </>
    }
}
