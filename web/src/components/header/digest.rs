//! The digest of the run on the page, as `ringside run` and `ringside digest` print it.

use crate::components::widgets::clipboard::copied;
use crate::hooks::use_page;
use ringside_player::Intent;
use ringside_sim::plural;
use yew::platform::spawn_local;
use yew::prelude::*;

#[function_component]
pub(crate) fn Digest() -> Html {
    let page = use_page();
    let session = page.session();
    let recording = session.recording();
    let digest = format!("{:016x}", recording.digest());
    let events = plural::count(recording.len(), "event");
    let so_far = if recording.finished() { "" } else { " so far" };
    let copy = {
        let (page, digest) = (page.clone(), digest.clone());
        Callback::from(move |_: MouseEvent| {
            let (handle, digest) = (page.handle.clone(), digest.clone());
            spawn_local(async move {
                let said = if copied(&digest).await {
                    format!("Copied digest {digest}.")
                } else {
                    format!("This browser does not let the page copy; the digest is {digest}.")
                };
                handle.send(Intent::Say(said));
            });
        })
    };
    html! {
        <p class="menu-row digest">
            <span>{ format!("Digest of {events}{so_far}") }{ " " }<code>{ &digest }</code></span>
            <button type="button" onclick={copy}>{ "Copy digest" }</button>
        </p>
    }
}
