//! Actions on messages that match a kind and two nodes: hold, release, drop, duplicate, corrupt, replay. Actions on a single
//! message are in the list of what can happen next.

use crate::components::widgets::controls::List;
use crate::hooks::use_page;
use ringside_core::{Kind, NodeId};
use ringside_player::Action;
use ringside_sim::{Act, Matcher};
use yew::prelude::*;

/// The value of a list that stands for any kind or any node.
const ANY: &str = "";
/// How many earlier messages one press sends again.
const AGAIN: u32 = 1;

/// A button's label, and the action for the messages that match.
type MessageAction = (&'static str, fn(Matcher) -> Act);

const ACTIONS: [MessageAction; 6] = [
    ("Hold messages", Act::Hold),
    ("Release messages", Act::Release),
    ("Drop next message", |matcher| Act::Drop { matcher, count: 1 }),
    ("Duplicate next message", |matcher| Act::Duplicate { matcher, count: 1 }),
    ("Corrupt next message", |matcher| Act::Corrupt { matcher, count: 1 }),
    ("Replay last message", |matcher| Act::Replay { matcher, count: AGAIN }),
];

#[function_component]
pub(crate) fn Messages() -> Html {
    let page = use_page();
    let chosen = use_state_eq(Matcher::default);
    let session = page.session();
    let (setup, snapshot) = (session.recording().setup(), session.own_snapshot());
    let node = |at: Option<NodeId>| at.filter(|node| node.index() < setup.names.len());
    let matcher = Matcher { from: node(chosen.from), to: node(chosen.to), ..*chosen };
    let list = |name: &'static str,
                any: &str,
                of: Vec<(String, String)>,
                value: String,
                set: fn(Matcher, &str) -> Matcher| {
        let options = [(ANY.to_owned(), any.to_owned())].into_iter().chain(of).collect::<Vec<_>>();
        let chosen = chosen.clone();
        let choose = Callback::from(move |value: String| chosen.set(set(*chosen, &value)));
        html! {
            <label class="setting">
                <span aria-hidden="true">{ name }</span>
                <List {name} {options} {value} {choose}/>
            </label>
        }
    };
    let kinds = Kind::ALL.map(|kind| (kind.name().to_owned(), kind.name().to_owned())).to_vec();
    let nodes = || setup.nodes().map(|id| (id.0.to_string(), setup.name(id).to_owned())).collect();
    let number = |node: Option<NodeId>| node.map(|id| id.0.to_string()).unwrap_or_default();

    let button = |(name, act): &MessageAction| {
        let act = act(matcher);
        let onclick = page.on(Action::Act(act));
        html! { <button key={*name} type="button" {onclick}>{ *name }</button> }
    };
    let held = snapshot.holds().iter().map(|hold| {
        let (hold, words) = (*hold, words(hold, |id| setup.name(id)));
        let onclick = page.on(Action::Act(Act::Release(hold)));
        html! { <li>{ &words }{ " " }<button type="button" aria-label={format!("Release {words}")} {onclick}>{ "Release" }</button></li> }
    });
    let held = html! { if !snapshot.holds().is_empty() { <ul class="holds" aria-label="Held messages">{ for held }</ul> } };

    html! {
        <div class="of-messages" role="group" aria-label="Messages">
            { list("Message kind", "any", kinds, matcher.kind.map(|kind| kind.name().to_owned()).unwrap_or_default(),
                |chosen, value| Matcher { kind: Kind::ALL.into_iter().find(|kind| kind.name() == value), ..chosen }) }
            { list("From node", "any", nodes(), number(matcher.from),
                |chosen, value| Matcher { from: value.parse().ok().map(NodeId), ..chosen }) }
            { list("To node", "any", nodes(), number(matcher.to),
                |chosen, value| Matcher { to: value.parse().ok().map(NodeId), ..chosen }) }
            <div class="buttons">{ for ACTIONS.iter().map(button) }</div>
            { held }
        </div>
    }
}

/// The matching messages in words: "write from A to any node".
fn words<'a>(hold: &Matcher, name: impl Fn(NodeId) -> &'a str) -> String {
    let node = |id: Option<NodeId>| id.map_or("any node", &name);
    let kind = hold.kind.map_or("all", Kind::name);
    format!("{kind} from {} to {}", node(hold.from), node(hold.to))
}
