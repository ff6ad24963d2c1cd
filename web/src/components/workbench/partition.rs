//! A partition in two clicks: `Partition` opens a picker for the nodes of one side, with a likely side preselected, and `Cut`
//! separates them from the rest. While the picker is open, nodes can also be chosen in the ring.

use crate::hooks::{Page, use_page};
use ringside_core::NodeId;
use ringside_player::{Action, Intent};
use ringside_sim::{Act, NodeState, Setup};
use web_sys::HtmlElement;
use yew::prelude::*;

/// With more nodes than this, only chosen ones have buttons here; others are chosen in the ring.
const ALL_UP_TO: usize = 64;
const PANEL: &str = "partition-panel";

#[function_component]
pub(crate) fn Partition() -> Html {
    let page = use_page();
    let opener = use_node_ref();
    let open = page.session().chosen_side().is_some();
    let close = {
        let (page, opener) = (page.clone(), opener.clone());
        Callback::from(move |()| {
            page.send(Intent::ChooseSide(None));
            // The focused element is about to be removed. Focus this button, so that the ring's shortcuts keep working.
            focus(&opener);
        })
    };
    let toggle = {
        let (page, close) = (page.clone(), close.clone());
        Callback::from(move |_: MouseEvent| if open { close.emit(()) } else { begin(&page) })
    };
    html! {
        <>
            <button ref={opener} type="button" aria-expanded={open.to_string()}
                aria-controls={open.then_some(PANEL)} onclick={toggle}>{ "Partition" }</button>
            if open { <Sides {close}/> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SidesProps {
    /// Called when the partition is made or cancelled.
    close: Callback<()>,
}

/// The choice of one side, and the buttons that make the partition.
#[function_component]
fn Sides(props: &SidesProps) -> Html {
    let page = use_page();
    let cut_button = use_node_ref();
    {
        let cut_button = cut_button.clone();
        use_effect_with((), move |()| focus(&cut_button));
    }
    let session = page.session();
    let snapshot = session.own_snapshot();
    let setup = session.recording().setup();
    let chosen = session.chosen_side().unwrap_or_default();
    let toggle = |id: NodeId| {
        let pressed = chosen.contains(&id);
        let onclick = page.on(Intent::Touch(Some(id)));
        html! {
            <button key={id.0} type="button" class="side-node" aria-label={setup.name(id).to_owned()}
                aria-pressed={pressed.to_string()} {onclick}>
                { session.recording().labels().get(id) }
            </button>
        }
    };
    let few = snapshot.nodes.len() <= ALL_UP_TO;
    let shown = setup.nodes().filter(|id| few || chosen.contains(id));
    let cut = {
        let page = page.clone();
        let close = props.close.clone();
        Callback::from(move |_: MouseEvent| {
            let handle = page.handle.clone();
            let close = close.clone();
            page.handle.send_then(
                Action::Cut.into(),
                Box::new(move |result| match result {
                    Ok(()) => close.emit(()),
                    Err(refusal) => handle.send(Intent::Warn(refusal.to_string())),
                }),
            );
        })
    };
    let zones = {
        let (page, close) = (page.clone(), props.close.clone());
        Callback::from(move |_: MouseEvent| {
            let groups = zones(page.session().recording().setup());
            page.send(Action::Act(Act::Partition(groups)));
            close.emit(());
        })
    };
    let onkeydown = {
        let close = props.close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    let cancel = props.close.reform(|_: MouseEvent| ());
    html! {
        <div id={PANEL} class="sides" {onkeydown}>
            <p class="quiet">{ "Choose one side, here or in the ring." }</p>
            <div class="side-nodes" role="group" aria-label="One side of the partition">{ for shown.map(toggle) }</div>
            <div class="buttons">
                <button ref={cut_button} type="button" class="primary" onclick={cut}>{ "Cut" }</button>
                if zones_of(setup) > 1 {
                    <button type="button" onclick={zones}>
                        { if setup.centres.is_empty() { "Cut between racks" } else { "Cut between datacenters" } }
                    </button>
                }
                <button type="button" onclick={cancel}>{ "Cancel" }</button>
            </div>
        </div>
    }
}

/// Opens or closes the choice of a side. It preselects the selected node or, without one, half of the nodes.
pub(crate) fn begin(page: &Page) {
    if page.session().chosen_side().is_some() {
        return page.send(Intent::ChooseSide(None));
    }
    let snapshot = page.session().own_snapshot();
    let running = snapshot.nodes.iter().filter(|node| node.state != NodeState::Left).map(|node| node.id);
    let running: Vec<NodeId> = running.collect();
    let guess = match page.selection().node {
        Some(node) => vec![node],
        None => running[..running.len() / 2].to_vec(),
    };
    page.send(Intent::ChooseSide(Some(guess)));
}

/// The number of datacenters or, without any, of racks. Nodes without a rack count as one more.
fn zones_of(setup: &Setup) -> usize {
    let groups = zones(setup);
    let listed: usize = groups.iter().map(Vec::len).sum();
    groups.len() + usize::from(listed < setup.names.len())
}

/// The nodes of each datacenter or, without any, of each rack that has a name.
fn zones(setup: &Setup) -> Vec<Vec<NodeId>> {
    if !setup.centres.is_empty() {
        return setup.centres.iter().map(|centre| centre.nodes.clone()).collect();
    }
    let mut groups: Vec<(&str, Vec<NodeId>)> = Vec::new();
    for (node, zone) in &setup.zones {
        match groups.iter_mut().find(|(name, _)| name == zone) {
            Some((_, nodes)) => nodes.push(*node),
            None => groups.push((zone, vec![*node])),
        }
    }
    groups.into_iter().map(|(_, nodes)| nodes).collect()
}

fn focus(element: &NodeRef) {
    if let Some(element) = element.cast::<HtmlElement>() {
        // Focusing an element on the page never fails.
        let _ = element.focus();
    }
}
