//! A key: its position, the nodes that hold it, and what each of them stores.

use super::request::values;
use crate::components::widgets::drawing::Drawing;
use crate::hooks::use_page;
use ringside_core::node::hints::Hint;
use ringside_core::{Key, NodeId};
use ringside_scene::View;
use ringside_scene::stretch::Stretch;
use ringside_sim::plural;
use yew::prelude::*;

/// How wide the drawing of the walk is, in pixels.
const WIDE: f64 = 316.0;

/// The walk along the ring from the key's position, magnified.
fn walked(view: &View<'_>, key: &Key) -> Html {
    let Some(Stretch { marks, size, met, magnified }) = Stretch::of(view, key, WIDE) else {
        return Html::default();
    };
    let tokens = plural::count(met, "token");
    let larger =
        if magnified > 1 { format!("{magnified} times as large as on the ring. ") } else { String::new() };
    html! {
        <>
            <Drawing {marks} {size} title="The walk from the key's position"/>
            <p class="quiet">{ format!("{larger}The walk passes {tokens}.") }</p>
        </>
    }
}

#[function_component]
pub(super) fn KeyTab() -> Html {
    let page = use_page();
    page.with_view(|view| {
        let Some(key) = view.key() else {
            return html! { <p class="quiet">{ "No key selected. Type one, or select a request." }</p> };
        };
        let list = view.snapshot.owners(key);
        let zones = if view.setup().zones.is_empty() {
            ""
        } else {
            ", taking one from every rack before a second from any"
        };
        let holders = match list.len() {
            1 => "node clockwise from there holds it".to_owned(),
            more => format!("{more} distinct nodes clockwise from there hold it"),
        };
        let others = view.snapshot.nodes.iter().filter(|node| !list.contains(&node.id));
        let others: Vec<_> = others.filter(|node| node.store.get(key).is_some()).collect();
        let replicas = list.iter().filter_map(|node| view.snapshot.nodes.get(node.index()));
        let row = |(place, node): (Option<usize>, &ringside_sim::NodeSnapshot)| {
            let stored = node.store.get(key);
            html! {
                <tr key={node.id.0}>
                    <td class="quiet">{ place.map_or_else(|| "–".to_owned(), |place| place.to_string()) }</td>
                    <th scope="row">{ &node.name }</th>
                    <td>{ view.condition(node.id) }</td>
                    <td>
                        if let Some(stored) = stored { { values(view, stored) } }
                        else { <span class="quiet">{ "nothing" }</span> }
                    </td>
                </tr>
            }
        };
        let hints = view
            .snapshot
            .nodes
            .iter()
            .flat_map(|node| node.hints.of_key(key).map(move |(owner, hint)| (node, owner, hint)));
        let hint = |(node, owner, hint): (&ringside_sim::NodeSnapshot, NodeId, &Hint)| {
            html! {
                <tr key={format!("{}-{}", node.id.0, owner.0)}>
                    <td class="quiet">{ "–" }</td>
                    <th scope="row">{ &node.name }</th>
                    <td>{ view.condition(node.id) }</td>
                    <td>{ values(view, &hint.versions) }{ format!(", a hint for {}", view.name(owner)) }</td>
                </tr>
            }
        };
        html! {
            <>
                <h3><code>{ key.as_str() }</code></h3>
                <p>{ format!("Its position is {}; the first {holders}{zones}.", view.position_name(key)) }</p>
                if !view.selection.asked { { walked(view, key) } }
                <table>
                    <thead><tr>
                        <td/><th scope="col">{ "node" }</th><th scope="col">{ "state" }</th>
                        <th scope="col">{ "stores" }</th>
                    </tr></thead>
                    <tbody>
                        { for replicas.enumerate().map(|(at, node)| row((Some(at + 1), node))) }
                        { for others.into_iter().map(|node| row((None, node))) }
                        { for hints.map(hint) }
                    </tbody>
                </table>
            </>
        }
    })
}
