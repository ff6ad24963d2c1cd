//! The dialog with a link to the run as it stands.

use crate::components::widgets::clipboard::copied;
use crate::components::widgets::dialog::Dialog;
use crate::hooks::{Page, use_page};
use crate::state::{OpenDialog, UiAction, lesson_link, share};
use ringside_sim::import::has_assumed_tokens;
use ringside_sim::share::link::FileLink;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The header's Share button. When the header is too narrow, the menu has one instead.
pub(crate) fn share_button(page: &Page) -> Html {
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| page.dispatch(UiAction::Show(OpenDialog::Share)));
    html! { <button type="button" class="spread" {onclick}>{ "Share" }</button> }
}

/// The dialog, on the page only while it is open.
#[function_component]
pub(crate) fn Share() -> Html {
    let page = use_page();
    let field = use_node_ref();
    let said = use_state_eq(|| "");
    let unsolved = use_state_eq(|| false);
    let link = use_memo(*unsolved, |is_unsolved| {
        let here = web_sys::window().and_then(|window| window.location().href().ok()).unwrap_or_default();
        let session = page.session();
        let run =
            || if *is_unsolved { share::unsolved(&session) } else { share::fragment(&session.bookmark()) };
        let fragment = lesson_link::exact(&session).unwrap_or_else(run);
        format!("{}{fragment}", here.split('#').next().unwrap_or_default())
    });
    let closed = {
        let page = page.clone();
        Callback::from(move |()| page.dispatch(UiAction::Close(OpenDialog::Share)))
    };
    let copy = {
        let (link, said, field) = (link.clone(), said.setter(), field.clone());
        Callback::from(move |_: MouseEvent| {
            let (link, said, field) = (link.clone(), said.clone(), field.clone());
            spawn_local(async move {
                if copied(&link).await {
                    return said.set("Copied.");
                }
                if let Some(field) = field.cast::<HtmlInputElement>() {
                    field.select();
                }
                said.set(
                    "This browser does not let pages copy. The link is selected: copy it with your keyboard.",
                );
            });
        })
    };
    let picture = {
        let page = page.clone();
        Callback::from(move |_: MouseEvent| page.dispatch(UiAction::Show(OpenDialog::Picture)))
    };
    html! {
        <Dialog class="share" name="Share" title="A link to this run" {closed}>
            <p class="quiet">
                if lesson_link::exact(&page.session()).is_some() {
                    { "It opens this lesson at this step, with your choices." }
                } else {
                    { "It opens what you see: the scenario, your manual actions and the current time. All of that is in the link itself; nothing is sent anywhere." }
                    if has_assumed_tokens(page.session().recording().scenario()) {
                        { " Whoever has the link can read the addresses of your nodes." }
                    }
                }
            </p>
            if page.session().challenge().is_some() {
                <label class="sloppy">
                    <input type="checkbox" checked={*unsolved} onchange={move |_| unsolved.set(!*unsolved)}/>
                    { "Link to the unsolved challenge instead" }
                </label>
            }
            <div class="share-row">
                <input ref={field} type="text" readonly=true aria-label="Link" value={(*link).clone()}/>
                <button type="button" class="primary" onclick={copy}>{ "Copy link" }</button>
            </div>
            <p><button type="button" onclick={picture}>{ "Save as a picture" }</button></p>
            if link.len() > FileLink::LONG {
                <p>{ format!("It has {} characters, and some programs truncate long links. The Editor exports the run as a file.", link.len()) }</p>
            }
            <p role="alert">{ *said }</p>
        </Dialog>
    }
}
