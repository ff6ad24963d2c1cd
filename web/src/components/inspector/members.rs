//! The members: what each node believes of the others, with the truth as the top row.

use crate::components::widgets::drawing::Drawing;
use crate::hooks::{Page, use_page, use_size};
use crate::state::UiAction;
use ringside_core::NodeId;
use ringside_scene::View;
use ringside_scene::inspect::bitmap::{Bitmap, MOST_IN_TABLE};
use ringside_scene::inspect::{Cell, Matrix, matrix};
use ringside_scene::rumour::Rumour;
use yew::prelude::*;

const SILENT: &str = "Gossip is off: failures are not detected, and every member counts as up.";

/// The most columns that fit the inspector with their usual padding.
const ROOMY: usize = 5;

#[function_component]
pub(super) fn MembersTab() -> Html {
    let page = use_page();
    let place = use_node_ref();
    let width = use_size(&place).width.max(240.0);
    let many = page.session().recording().setup().names.len() > MOST_IN_TABLE;
    if many {
        return html! { <div class="drawn" ref={place}>{ page.with_view(|view| picture(view, width)) }</div> };
    }
    page.with_view(|view| match matrix(view) {
        None => html! {
            <p class="quiet">{ SILENT }</p>
        },
        Some(matrix) => table(&page, view, &matrix),
    })
}

/// Which nodes suspect which others, as a grid of squares, for clusters too large for a table.
fn picture(view: &View<'_>, width: f64) -> Html {
    let Some(map) = Bitmap::of(view) else { return html! { <p class="quiet">{ SILENT }</p> } };
    let (marks, size) = map.marks(view, width.min(420.0));
    html! {
        <>
            { for map.told(view).into_iter().map(|told| html! { <p>{ told }</p> }) }
            <Drawing {marks} {size} title="Who suspects whom"/>
            <p class="quiet">
                { format!(
                    "Each square is {0} observers by {0} observed nodes: dark if suspected, underlined if a \
                     belief is wrong.", map.each,
                ) }
            </p>
        </>
    }
}

fn table(page: &Page, view: &View<'_>, matrix: &Matrix) -> Html {
    let name = |node: NodeId| view.name(node).to_owned();
    let chosen = view.selection.rumour;
    let head = |(node, _): &(NodeId, _)| {
        let of = *node;
        let pressed = chosen.is_some_and(|rumour| rumour.of == of);
        let onclick = {
            let page = page.clone();
            Callback::from(move |_: MouseEvent| choose(&page, of, pressed))
        };
        html! {
            <th key={of.0} scope="col">
                <button type="button" aria-pressed={pressed.to_string()}
                    aria-label={format!("Gossip about {}", name(of))} {onclick}>{ view.recording.labels().get(of) }</button>
            </th>
        }
    };
    let cell = |(at, cell): (usize, &Cell)| {
        html! {
            <td key={at} class={classes!(cell.wrong.then_some("differs"))}>
                <span aria-hidden="true">{ cell.belief.sign() }</span>
                <span class="off-screen">
                    { cell.belief.name() }
                    if cell.wrong { { ", which is wrong" } }
                </span>
            </td>
        }
    };
    let row = |(believer, cells): &(NodeId, Vec<Cell>)| {
        html! {
            <tr key={believer.0}>
                <th scope="row" aria-label={name(*believer)}>{ view.recording.labels().get(*believer) }</th>
                { for cells.iter().enumerate().map(cell) }
            </tr>
        }
    };
    let differ = match matrix.differ {
        0 => "All beliefs are correct.".to_owned(),
        1 => "One belief is wrong; it is outlined.".to_owned(),
        more => format!("{more} beliefs are wrong; they are outlined."),
    };
    html! {
        <>
            <p>{ differ }</p>
            <table class={classes!("matrix", (matrix.truth.len() > ROOMY).then_some("tight"))}>
                <thead><tr>
                    <th scope="col">{ "of" }</th>
                    { for matrix.truth.iter().map(head) }
                </tr></thead>
                <tbody>
                    <tr class="truth">
                        <th scope="row">{ "actual" }</th>
                        { for matrix.truth.iter().map(|(node, _)| html! { <td key={node.0}>{ view.condition(*node) }</td> }) }
                    </tr>
                    { for matrix.rows.iter().map(row) }
                </tbody>
            </table>
            <p class="quiet">{ "Each row is one node’s view: ● up, ? suspected. Nodes that are down have no view." }</p>
            {
                match chosen {
                    Some(rumour) => rumour.told(view).into_iter().map(|told| html! { <p>{ told }</p> }).collect(),
                    None => html! { <p class="quiet">{ "Choose a member in the top row to see how its heartbeat spreads." }</p> },
                }
            }
            if matrix.left_out > 0 {
                <p class="quiet">{ left_out(matrix.left_out) }</p>
            }
        </>
    }
}

/// Says how many nodes the table leaves out, and why.
fn left_out(nodes: usize) -> String {
    let (nodes, whose) = match nodes {
        1 => ("1 more node is".to_owned(), "its"),
        more => (format!("{more} more nodes are"), "their"),
    };
    format!("{nodes} not shown: all {whose} beliefs are correct, or there is no room.")
}

/// Selects the latest rumour about a member, or deselects it if its button was `pressed` already.
fn choose(page: &Page, of: NodeId, pressed: bool) {
    let (name, rumour) = page.with_view(|view| (view.name(of).to_owned(), Rumour::newest(view, of)));
    if rumour.is_none() {
        page.say(format!("{name} has not gossiped yet."));
    }
    page.dispatch(UiAction::Rumour(rumour.filter(|_| !pressed)));
}
