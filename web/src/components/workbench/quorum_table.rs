//! The panel beside the Quorum view: the trade-offs of the settings, and a table of all R and W for this N.
//! A cell says how often a get is stale right after a put; choosing a cell sets both R and W.

use super::levels;
use crate::components::dialogs::help;
use crate::components::scrolling::use_revealed;
use crate::components::widgets::disclosure::Disclosure;
use crate::components::widgets::roving::rove;
use crate::handle::Handle;
use crate::hooks::use_page;
use crate::judges;
use crate::paint::after_layout;
use ringside_core::{Config, Key};
use ringside_player::{Action, Setting};
use ringside_scene::explain;
use ringside_scene::quorum_table::{Figures, QuorumTable as Table, conditions, question, reachable};
use ringside_sim::Delays;
use ringside_sim::guarantee::Settings;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The highest N whose table needs no scrolling.
const FEW: u32 = 5;
const NO_TABLE: &str = "There is no table of latencies and stale gets, since its model has neither consistency levels nor \
    datacenters. To measure two levels, start a workload in the workbench and press Compare.";
const TITLE: &str = "quorum-table-title";
const CONDITIONS: &str = "quorum-table-conditions";

#[derive(Properties, PartialEq, Eq)]
pub(crate) struct TradeOffsProps {
    /// Whether all but the three main figures are folded away.
    #[prop_or_default]
    pub(crate) folded: bool,
}

#[function_component]
pub(crate) fn TradeOffs(&TradeOffsProps { folded }: &TradeOffsProps) -> Html {
    let page = use_page();
    if levels::are_in_use(&page) {
        return html! {
            <div class="trade-offs" role="group" aria-label="Trade-offs" tabindex="0">
                <p class="quiet">{ NO_TABLE }</p>
            </div>
        };
    }
    let (snapshot, config) = (page.session().snapshot(), page.session().shown_config());
    let config = explain::awaited(&config);
    let members = snapshot.plan.members().len() as u32;
    let has_slow_replicas =
        Settings::at(page.session().recording().setup(), &snapshot, &config).delays_bring_in_fallbacks();
    let reachable = reachable(&snapshot, &config, &Key::new(page.session().key()));
    let in_use = page.session().replicas_in_use();
    let mut failures = explain::failures(&config, in_use, members);
    if !config.any_node_coordinates() && members > config.n {
        failures.push(
            "A request through a node that is not a replica times out if it is forwarded to one that is down."
                .to_owned(),
        );
    }
    let has_slow_node = snapshot.nodes.iter().any(|node| node.slow > 1 && snapshot.plan.has(node.id));
    let explained = help::explained(&failures.join(" "));
    html! {
        <div class="trade-offs" role="group" aria-label="Trade-offs" tabindex="0">
            <QuorumTable handle={page.handle.clone()} {config} {members} {reachable} {has_slow_replicas} {has_slow_node} {folded} delays={snapshot.network.delay}/>
            <Disclosure title="When nodes fail" class="failures"><Revealed>{ explained }</Revealed></Disclosure>
        </div>
    }
}

/// A paragraph that is scrolled into view when it appears. In a low window, it lies below the end of its column.
#[function_component]
fn Revealed(props: &html::ChildrenProps) -> Html {
    let paragraph = use_revealed();
    html! { <p ref={paragraph}>{ props.children.clone() }</p> }
}

/// Everything that the table depends on, so that it is not rendered while the clock runs.
#[derive(Properties, PartialEq)]
struct QuorumTableProps {
    handle: Handle,
    /// The settings in force.
    config: Config,
    /// How many nodes are members.
    members: u32,
    /// How many nodes can count for a request under the current faults.
    reachable: u32,
    /// Whether a fallback can count in place of a replica that is only slow.
    has_slow_replicas: bool,
    /// Whether a node is slowed down. The model does not know that, so its latencies would be too short.
    has_slow_node: bool,
    folded: bool,
    /// The delays in force.
    delays: Delays,
}

#[function_component]
fn QuorumTable(props: &QuorumTableProps) -> Html {
    let (config, pane) = (&props.config, use_node_ref());
    let replicas = config.n.min(props.members);
    let figures = use_figures(props.delays, replicas);
    let table = Table::new(config, props.members, figures.as_ref())
        .with_slow_replicas(props.has_slow_replicas)
        .with_reachable(props.reachable);
    {
        let pane = pane.clone();
        use_effect_with((replicas, config.r, config.w), move |_| after_layout(move || show_choice(&pane)));
    }
    let column = |w: u32| {
        let class = (w == config.w).then_some("chosen");
        html! { <th key={w} scope="col" {class}>{ format!("W {w}") }</th> }
    };
    let row = |r: u32| {
        let class = (r == config.r).then_some("chosen");
        html! {
            <tr key={r}>
                <th scope="row" {class}>{ format!("R {r}") }</th>
                { for (1..=replicas).map(|w| cell(&props.handle, config, &table, (r, w))) }
            </tr>
        }
    };
    let onkeydown = {
        let pane = pane.clone();
        Callback::from(move |event| rove(&pane, &event))
    };
    let [main, spares] =
        if config.r.max(config.w) <= replicas { costs(&table, props) } else { Default::default() };
    let further = html! {
        <>
            { spares }
            <h2 id={TITLE}>{ "How often is a get stale?" }</h2>
            <div class={if replicas <= FEW { "cells" } else { "cells many" }} ref={pane} data-columns={replicas.to_string()} {onkeydown}>
                <table aria-labelledby={TITLE} aria-describedby={CONDITIONS}>
                    <thead><tr><th scope="col"><span class="off-screen">{ "R by W" }</span></th>{ for (1..=replicas).map(column) }</tr></thead>
                    <tbody>{ for (1..=replicas).map(row) }</tbody>
                </table>
            </div>
            <p id={CONDITIONS} class="quiet">
                { "Predicted for a get right after a put, each through a replica. " }{ conditions(&props.delays) }
                if props.has_slow_replicas { { " The model has no fallbacks; here one can stand in for a slow replica." } }
                if props.config.reads_only_needed() { { " The model’s gets ask all replicas; here they ask only R, and can be slower." } }
            </p>
        </>
    };
    html! {
        <div class="quorum-table">
            { main }
            if props.folded { <Disclosure title="More figures" class="further">{ further }</Disclosure> } else { { further } }
        </div>
    }
}

/// The model's figures for these delays and this many replicas; `None` until the worker has answered.
#[hook]
fn use_figures(delays: Delays, replicas: u32) -> Option<Figures> {
    let known = use_state_eq(|| None);
    {
        let known = known.clone();
        use_effect_with((delays, replicas), move |asked| {
            let asked = *asked;
            spawn_local(async move {
                // Without the worker, the table has no figures.
                let figures = judges::predict_grid(&question(asked.0).to_bytes(), asked.1).await;
                known.set(figures.ok().flatten().map(|figures| (asked, figures)));
            });
        });
    }
    known.as_ref().filter(|(asked, _)| *asked == (delays, replicas)).map(|(_, figures)| figures.clone())
}

/// The staleness and the latencies, and then the failures that requests survive.
fn costs(table: &Table<'_>, props: &QuorumTableProps) -> [Html; 2] {
    let Config { r, w, .. } = props.config;
    let line = |name: &'static str, value: String, alarm: bool| {
        html! { <div><dt>{ name }</dt><dd class={alarm.then_some("misses")}>{ value }</dd></div> }
    };
    let main = html! {
        <>
            <h2>{ "What you get" }</h2>
            <dl class="costs">
                { line("Stale, without faults", table.misses(r, w), table.may_miss(r, w)) }
                if !props.has_slow_node {
                    { line("A put answers", table.put_takes(w), table.fails(w)) }
                    { line("A get answers", table.get_takes(r), table.fails(r)) }
                }
            </dl>
        </>
    };
    let spares = html! {
        <dl class="costs">
            { line("Nodes, for a put", table.put_spares(w), false) }
            { line("Replicas, for a get", table.get_spares(r), false) }
        </dl>
    };
    [main, spares]
}

fn cell(handle: &Handle, config: &Config, table: &Table<'_>, (r, w): (u32, u32)) -> Html {
    let chosen = (r, w) == (config.r, config.w);
    // One cell is a tab stop: the choice in force or, if a key has too few replicas for that, the first.
    let in_force = config.r.max(config.w) <= table.replicas();
    let stop = if in_force { chosen } else { (r, w) == (1, 1) };
    let onclick = {
        let handle = handle.clone();
        Callback::from(move |_: MouseEvent| handle.send(Action::Set(Setting::ReadAndWrite(r, w))))
    };
    html! {
        <td key={w} class={classes!(table.may_miss(r, w).then_some("misses"), chosen.then_some("chosen"))}>
            <button type="button" aria-pressed={chosen.to_string()} aria-label={table.name(r, w)}
                tabindex={if stop { "0" } else { "-1" }} {onclick}>
                { table.misses(r, w) }
            </button>
        </td>
    }
}

/// Scrolls a large table so that the choice in force is in sight, and moves nothing if it is.
fn show_choice(pane: &NodeRef) {
    let Some(pane) = pane.cast::<HtmlElement>() else { return };
    let find = |selector: &str| pane.query_selector(selector).ok()??.dyn_into::<HtmlElement>().ok();
    // The headings are sticky, so the first cell's offset is the size of the area that they cover.
    let (Some(first), Some(chosen)) = (find("td"), find("td.chosen")) else { return };
    let left = (first.offset_left(), chosen.offset_left(), chosen.offset_width());
    let top = (first.offset_top(), chosen.offset_top(), chosen.offset_height());
    pane.set_scroll_left(nearest(pane.scroll_left(), pane.client_width(), left));
    pane.set_scroll_top(nearest(pane.scroll_top(), pane.client_height(), top));
}

/// The scroll position nearest to `now` at which a cell is visible. `room` is the length of the pane, `covered` the part hidden by the
/// headings, and `at` and `long` the cell's offset and length.
fn nearest(now: i32, room: i32, (covered, at, long): (i32, i32, i32)) -> i32 {
    now.max(at + long - room).min(at - covered)
}

#[cfg(test)]
mod tests {
    use super::nearest;

    #[test]
    fn a_table_scrolls_no_further_than_it_must() {
        let cell = |at| (80, at, 50);
        assert_eq!(nearest(0, 250, cell(80)), 0);
        assert_eq!(nearest(100, 250, cell(200)), 100, "it is in sight");
        assert_eq!(nearest(0, 250, cell(380)), 180, "its end is at the edge");
        assert_eq!(nearest(300, 250, cell(130)), 50, "it begins beside the headings");
    }
}
