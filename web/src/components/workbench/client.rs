//! The client of the next request, the context that its writes carry, and its level. Siblings arise when two clients
//! have not seen each other's writes.

use crate::components::widgets::controls::List;
use crate::hooks::{Page, use_page};
use ringside_core::Level;
use ringside_player::{Intent, Sender, Session};
use ringside_sim::vocabulary::{LEVELS, level_name};
use yew::prelude::*;

/// Clients that are always offered, besides the default client and those of the run.
const CLIENTS: [&str; 3] = ["alice", "bob", "carol"];
/// How many of the run's first requests are scanned for client names: a workload may have thousands.
const MOST: usize = 20;

/// Changes how the next request is sent.
pub(super) fn change_sender(page: &Page, change: impl FnOnce(&mut Sender)) {
    let mut sender = page.session().sender();
    change(&mut sender);
    page.send(Intent::Sender(sender));
}

#[function_component]
pub(crate) fn Client() -> Html {
    let page = use_page();
    let session = page.session();
    let mut names: Vec<&str> = CLIENTS.to_vec();
    for op in session.recording().trace().requests().iter().take(MOST) {
        if op.client != Session::CLIENT && !names.contains(&&*op.client) {
            names.push(&op.client);
        }
    }
    let sender = session.sender();
    let now = sender.client.as_deref().unwrap_or_default();
    if !now.is_empty() && !names.contains(&now) {
        names.push(now);
    }
    // During a partition each side has its own default client, so the option shows no name.
    let usual = if session.snapshot().is_split() { "one for each side" } else { Session::CLIENT };
    let clients: Vec<(String, String)> = std::iter::once((String::new(), usual.to_owned()))
        .chain(names.into_iter().map(|name| (name.to_owned(), name.to_owned())))
        .collect();
    let choose_client = {
        let page = page.clone();
        Callback::from(move |name: String| {
            change_sender(&page, |sender| sender.client = Some(name).filter(|name| !name.is_empty()));
        })
    };
    let contexts = [("seen", "all it has seen"), ("none", "none")];
    let contexts = contexts.map(|(value, word)| (value.to_owned(), word.to_owned())).to_vec();
    let choose_context = {
        let page = page.clone();
        Callback::from(move |value: String| change_sender(&page, |sender| sender.is_blind = value == "none"))
    };
    let context = if sender.is_blind { "none" } else { "seen" };
    let has_centres = !session.recording().setup().centres.is_empty();
    // The chosen level applies to both gets and puts, so the write-only level `any` is not offered.
    let offered = LEVELS.iter().filter(|(_, level)| {
        *level != Level::Any && (has_centres || !level.is_local() && *level != Level::EachQuorum)
    });
    let levels = std::iter::once((String::new(), "default".to_owned()))
        .chain(offered.map(|(name, _)| ((*name).to_owned(), (*name).to_owned())))
        .collect::<Vec<_>>();
    let choose_level = {
        let page = page.clone();
        Callback::from(move |name: String| {
            let level = LEVELS.iter().find(|(known, _)| *known == name).map(|(_, level)| *level);
            change_sender(&page, |sender| sender.level = level);
        })
    };
    html! {
        <>
            <label class="setting">
                <span aria-hidden="true">{ "Client" }</span>
                <List name="Client" options={clients} value={now.to_owned()} choose={choose_client}/>
            </label>
            <label class="setting">
                <span aria-hidden="true">{ "Context" }</span>
                <List name="Context" options={contexts} value={context.to_owned()} choose={choose_context}/>
            </label>
            <label class="setting">
                <span aria-hidden="true">{ "Level" }</span>
                <List name="Level" options={levels} value={sender.level.map(level_name).unwrap_or_default()}
                    choose={choose_level}/>
            </label>
        </>
    }
}
