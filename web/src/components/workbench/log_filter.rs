//! The filter of the event log: by node, by key and by kind.

use crate::components::widgets::controls::List;
use crate::hooks::{Page, use_page};
use crate::state::UiAction;
use ringside_core::Key;
use ringside_scene::sift::{Filter, Topic};
use std::collections::BTreeSet;
use yew::prelude::*;

/// The latest requests whose keys are offered: a workload may have thousands.
const MOST: usize = 500;

#[function_component]
pub(crate) fn LogFilter() -> Html {
    let page = use_page();
    let session = page.session();
    let (setup, filter) = (session.recording().setup(), in_force(&page));
    let nodes = setup.names.iter().map(|name| (name.clone(), name.clone()));
    let node = filter.node.map(|node| setup.name(node).to_owned()).unwrap_or_default();
    let requests = session.recording().trace().requests().iter().rev().take(MOST);
    let mut keys: BTreeSet<&str> = ringside_core::order::inserted(requests.map(|op| op.key.as_str()));
    // The key typed for the next request can be chosen too.
    let selected = page.selection().key;
    keys.extend(selected.iter().chain(&filter.key).map(Key::as_str));
    let keys = keys.into_iter().map(|key| (key.to_owned(), key.to_owned()));
    let key = filter.key.as_ref().map(|key| key.as_str().to_owned()).unwrap_or_default();
    let topics = Topic::ALL.iter().map(|topic| (topic.name().to_owned(), topic.name().to_owned()));
    let topic = filter.topic.map(|topic| topic.name().to_owned()).unwrap_or_default();
    let choose_node = choose(&page, |page, name, filter| {
        filter.node = page.session().recording().setup().node(name);
    });
    let choose_key = choose(&page, |_, name, filter| filter.key = (!name.is_empty()).then(|| Key::new(name)));
    let choose_topic = choose(&page, |_, name, filter| {
        filter.topic = Topic::ALL.into_iter().find(|topic| topic.name() == name);
    });
    html! {
        <div class="sifting" role="group" aria-label="Filter">
            <List name="Events of node" options={after("all nodes", nodes)} value={node} choose={choose_node}/>
            <List name="Events about key" options={after("all keys", keys)} value={key} choose={choose_key}/>
            <List name="Kind of events" options={after("all kinds", topics)} value={topic} choose={choose_topic}/>
        </div>
    }
}

/// The log's effective filter. It ignores a node that no longer exists, as after an Undo.
pub(crate) fn in_force(page: &Page) -> Filter {
    let mut filter = page.ui.filter.clone().unwrap_or_default();
    let nodes = page.session().recording().setup().names.len();
    filter.node = filter.node.filter(|node| node.index() < nodes);
    filter
}

/// The options of a list, preceded by the option `all`, which filters nothing.
fn after(all: &str, options: impl Iterator<Item = (String, String)>) -> Vec<(String, String)> {
    std::iter::once((String::new(), all.to_owned())).chain(options).collect()
}

/// A callback that sets one part of the filter to the chosen value; an empty value clears that part.
fn choose(page: &Page, change: fn(&Page, &str, &mut Filter)) -> Callback<String> {
    let page = page.clone();
    Callback::from(move |value: String| {
        let mut filter = in_force(&page);
        change(&page, &value, &mut filter);
        page.dispatch(UiAction::Filter(Some(filter)));
    })
}
