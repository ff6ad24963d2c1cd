//! A node: its condition, what it coordinates, what it stores.

use super::request::values;
use crate::components::widgets::drawing::Drawing;
use crate::hooks::use_page;
use ringside_core::{NodeId, Ring};
use ringside_scene::inspect::suspicion::Suspicion;
use ringside_scene::{Size, View, absence, inspect};
use ringside_sim::{NodeSnapshot, plural};
use yew::prelude::*;

/// The most rows of a table; a line below counts the others.
const ROWS: usize = 100;

#[function_component]
pub(super) fn NodeTab() -> Html {
    let page = use_page();
    let Some(selected) = page.selection().node else {
        return html! { <p class="quiet">{ "No node selected. Select one in the ring." }</p> };
    };
    page.with_view(|view| {
        let Some(node) = view.snapshot.nodes.get(selected.index()) else { return Html::default() };
        let ring = view.snapshot.plan.ring();
        html! {
            <>
                <h3>{ format!("Node {}, {}", node.name, view.condition(node.id)) }</h3>
                <dl class="facts">
                    <dt>{ "first replica" }</dt><dd>{ share(ring, selected) }</dd>
                    if let Some(zone) = view.setup().zone(selected) {
                        <dt>{ "rack" }</dt><dd>{ zone.to_owned() }</dd>
                    }
                    <dt>{ "started" }</dt><dd>{ starts(node) }</dd>
                    <dt>{ "writes" }</dt><dd>{ format!("{} coordinated since it started", node.minted) }</dd>
                    <dt>{ "requests" }</dt><dd>{ format!("{} in flight here", node.coordinating.len()) }</dd>
                </dl>
                { for inspect::remarks(view, node).into_iter().map(|told| html! { <p>{ told }</p> }) }
                <Missed node={selected}/>
                if !page.session().playing() { { suspicion(view, selected) } }
                { beliefs(view, selected) }
                if node.store.is_empty() {
                    <p class="quiet">{ "It stores nothing." }</p>
                } else {
                    <table>
                        <thead><tr><th scope="col">{ "key" }</th><th scope="col">{ "stores" }</th></tr></thead>
                        <tbody>
                            { for node.store.iter().take(ROWS).map(|(key, siblings)| html! {
                                <tr key={key.as_str()}>
                                    <th scope="row"><code>{ key.as_str() }</code></th>
                                    <td>{ values(view, siblings) }</td>
                                </tr>
                            }) }
                        </tbody>
                    </table>
                    { more(node.store.len(), "key") }
                }
                if !node.hints.is_empty() {
                    <table>
                        <caption>{ "Hints it keeps for others" }</caption>
                        <thead><tr>
                            <th scope="col">{ "for" }</th><th scope="col">{ "key" }</th><th scope="col">{ "keeps" }</th>
                        </tr></thead>
                        <tbody>
                            { for node.hints.iter().take(ROWS).map(|(owner, key, hint)| html! {
                                <tr key={format!("{}-{key}", owner.0)}>
                                    <td>{ view.name(owner) }</td>
                                    <th scope="row"><code>{ key.as_str() }</code></th>
                                    <td>{ values(view, &hint.versions) }</td>
                                </tr>
                            }) }
                        </tbody>
                    </table>
                    { more(node.hints.len(), "hint") }
                }
            </>
        }
    })
}

#[derive(Properties, PartialEq)]
struct MissedProps {
    node: NodeId,
}

/// The keys that the node has missed. Computing them scans all keys, so it is done only while paused, and once per position.
#[function_component]
fn Missed(props: &MissedProps) -> Html {
    let page = use_page();
    let session = page.session();
    let now = (session.generation(), session.position(), session.playing(), props.node);
    let missed =
        use_memo(
            now,
            |(.., playing, node)| {
                if *playing { None } else { page.with_view(|view| absence::words(view, *node)) }
            },
        );
    html! { if let Some(missed) = &*missed { <p>{ missed }</p> } }
}

/// The line below a table that shows the first [`ROWS`] of `all`; nothing where it shows them all.
fn more(all: usize, one: &str) -> Html {
    match all.saturating_sub(ROWS) {
        0 => Html::default(),
        1 => html! { <p class="quiet">{ format!("and 1 more {one}") }</p> },
        rest => html! { <p class="quiet">{ format!("and {rest} more {one}s") }</p> },
    }
}

/// The strongest suspicion that this node is down, over time; nothing where nodes do not gossip.
fn suspicion(view: &View<'_>, node: NodeId) -> Html {
    /// The largest cluster that gets the chart. In a larger one, replaying the recent events takes longer than a frame.
    const MOST: usize = 64;
    let found = (view.snapshot.nodes.len() <= MOST).then_some(node);
    let Some(suspicion) = found.and_then(|node| Suspicion::of(view, node)) else { return Html::default() };
    let size = Size { width: 320.0, height: 120.0 };
    html! {
        <>
            <Drawing marks={suspicion.marks(size)} {size} title="Phi over time"/>
            <p>{ suspicion.told(view) }</p>
        </>
    }
}

/// What the node believes of the others; nothing where nodes do not gossip.
fn beliefs(view: &View<'_>, node: NodeId) -> Html {
    let rows = inspect::beliefs(view, node);
    if rows.is_empty() {
        return Html::default();
    }
    let all = rows.len();
    html! {
        <>
            <table class="tight">
                <caption>{ "Its view of other nodes" }</caption>
                <thead>
                    <tr>
                        <th scope="col">{ "node" }</th>
                        <th scope="col">{ "status" }</th>
                        <th scope="col">{ "heartbeat" }</th>
                        <th scope="col">{ "silent for" }</th>
                        <th scope="col">{ "phi" }</th>
                    </tr>
                </thead>
                <tbody>
                    { for rows.into_iter().take(ROWS).map(|row| html! {
                        <tr key={row.member.0}>
                            <th scope="row">{ row.name }</th>
                            <td>{ row.opinion }</td>
                            <td>{ row.heartbeat }</td>
                            <td>{ row.silence.unwrap_or_default() }</td>
                            <td>{ row.phi.unwrap_or_default() }</td>
                        </tr>
                    }) }
                </tbody>
            </table>
            { more(all, "node") }
        </>
    }
}

/// The share of the ring for which a node is the first owner, in percent, and the number of its ranges.
fn share(ring: &Ring, node: NodeId) -> String {
    let owned = ring.ranges().filter(|range| range.node == node);
    let (count, length) = owned.fold((0, 0), |(count, length), range| (count + 1, length + range.len()));
    let hundredths = length * 10_000 / Ring::WHOLE;
    let ranges = plural::count(count, "range");
    format!("of {}.{:02} % of the ring, in {ranges}", hundredths / 100, hundredths % 100)
}

fn starts(node: &NodeSnapshot) -> String {
    match node.actor.boot {
        0 => "once".to_owned(),
        1 => "twice".to_owned(),
        boot => format!("{} times", boot + 1),
    }
}
