//! The nodes as buttons, over their discs: one tab stop, arrow keys between them.

use crate::hooks::{Page, use_media, use_page};
use crate::state::{Mode, UiAction};
use ringside_core::NodeId;

use ringside_scene::values::Values;
use ringside_scene::{Size, Thing, reach, ring};
use ringside_sim::NodeState;
use web_sys::{SvgElement, wasm_bindgen::JsCast};
use yew::prelude::*;

/// With more nodes than this, only the selected, the involved and the abnormal ones have buttons.
const ALL_UP_TO: usize = ring::CROWD as usize;
/// With more nodes than this, a narrow screen shows a list.
const DISCS_ON_A_PHONE: usize = 12;
const GO_TO: &str = "go-to-node";

#[derive(Properties, PartialEq)]
pub(crate) struct NodesProps {
    /// The size of the ring's area.
    pub(crate) size: Size,
    /// Whether this instance is the one in the stage bar, which renders the list instead of the discs.
    #[prop_or_default]
    pub(crate) beside: bool,
}

/// The disc of a node, and the words of its button.
struct Disc {
    id: NodeId,
    label: String,
    /// Further details of the node, for screen readers.
    description: Option<String>,
    x: f64,
    y: f64,
    reach: f64,
}

/// Whether selecting a node is worth the room of a list. In a lesson it is only if the step asks for nodes.
fn takes_nodes(page: &Page) -> bool {
    let session = page.session();
    page.mode() != Mode::Lesson
        || session.nodes_to_select(session.answers()).is_some()
        || session.tuning().is_some_and(|tuning| tuning.down().is_some())
}

#[function_component]
pub(crate) fn Nodes(props: &NodesProps) -> Html {
    let page = use_page();
    let group = use_node_ref();
    let shown = page.view();
    let (size, fit) = shown.fit(props.size);
    let places = page.with_staged_scene(|scene| {
        if shown.empty(scene).is_some() { Vec::new() } else { shown.discs(scene, size) }
    });
    let narrow = use_media("(max-width: 43.74em)");
    let listed = if places.is_empty() {
        page.mode() == Mode::Workbench
    } else {
        narrow && places.len() > DISCS_ON_A_PHONE
    };
    if listed != props.beside || listed && !takes_nodes(&page) || places.is_empty() && !listed {
        return Html::default();
    }
    let discs = page.with_view(|view| {
        let place = |node: NodeId| match places.binary_search_by_key(&node, |(of, ..)| *of) {
            Ok(at) => Some((places[at].1, places[at].2)),
            Err(_) => listed.then(Default::default),
        };
        let values = Values::of_key(view);
        let involved = view.op().map(|op| view.snapshot.owners(&op.key));
        let split = view.snapshot.needs_healing();
        let few = view.snapshot.nodes.len() <= ALL_UP_TO;
        let wanted = |id: NodeId, state: NodeState| {
            few || state != NodeState::Up
                || view.selection.node == Some(id)
                || involved.as_ref().is_some_and(|nodes| nodes.contains(&id))
        };
        let shown = view.snapshot.nodes.iter().filter(|node| wanted(node.id, node.state));
        let disc = |node: &ringside_sim::NodeSnapshot| {
            let (at, reach) = place(node.id)?;
            let label = format!("Node {}, {}", node.name, view.condition(node.id));
            let zone = view.setup().zone(node.id).map(|zone| format!("in rack {zone}"));
            let hints = match node.hints.len() {
                0 => None,
                1 => Some("keeps 1 hint".to_owned()),
                hints => Some(format!("keeps {hints} hints")),
            };
            let cut_off = if split { reach::cut_off_words(view, node.id) } else { None };
            let holds =
                values.as_ref().and_then(|values| values.at(view, node.id)).map(|held| held.words(view));
            let described: Vec<String> = holds.into_iter().chain(zone).chain(hints).chain(cut_off).collect();
            let description = (!described.is_empty()).then(|| described.join(", "));
            Some(Disc { id: node.id, label, description, x: at.x, y: at.y, reach })
        };
        shown.filter_map(disc).collect::<Vec<_>>()
    });
    // The minimum hit radius, sized for a finger. With few nodes there is enough space around the discs.
    let finger = if narrow { 22.0 } else { 12.0 } / fit.scale;
    let selected = page.selection().node;
    let stop = selected.filter(|node| discs.iter().any(|disc| disc.id == *node));
    let stop = stop.or_else(|| discs.first().map(|disc| disc.id));
    let session = page.session();
    let chosen = session.chosen_side();
    if listed {
        return list(&page, &discs, selected);
    }
    let view_box = format!("0 0 {} {}", size.width, size.height);
    let buttons = discs.iter().map(|disc| {
        let id = disc.id;
        let onclick = select(&page, id);
        let onkeydown = node_keys(&page, &group, id);
        let hover = page.clone();
        let onmouseenter =
            Callback::from(move |_: MouseEvent| hover.dispatch(UiAction::Hover(Some(Thing::Node(id)))));
        html! {
            <g key={id.0} role="button" aria-label={disc.label.clone()}
                aria-description={disc.description.clone()} data-node={id.0.to_string()}
                aria-pressed={(selected == Some(id)).to_string()}
                tabindex={if stop == Some(id) { "0" } else { "-1" }} {onclick} {onkeydown} {onmouseenter}>
                if chosen.is_some_and(|chosen| chosen.contains(&id)) {
                    <circle class="chosen" cx={disc.x.to_string()} cy={disc.y.to_string()}
                        r={(disc.reach + 6.0).to_string()}/>
                }
                <circle class="hit" cx={disc.x.to_string()} cy={disc.y.to_string()}
                    r={disc.reach.max(finger).to_string()}/>
                <circle class="focus" cx={disc.x.to_string()} cy={disc.y.to_string()}
                    r={(disc.reach + 6.0).to_string()}/>
            </g>
        }
    });
    let many = page.session().snapshot().nodes.len() > ALL_UP_TO;
    html! {
        <>
            <svg ref={group.clone()} class="nodes" viewBox={view_box} role="group" aria-label="Nodes">{ for buttons }</svg>
            if many { <GoTo/> }
        </>
    }
}

/// The nodes as a list of buttons below the stage. It is used in views without discs, and on narrow screens where many discs would be
/// smaller than a finger.
fn list(page: &Page, discs: &[Disc], selected: Option<NodeId>) -> Html {
    let many = page.session().recording().setup().names.len() > ALL_UP_TO;
    html! {
        <>
            <div class="node-list" role="group" aria-label="Nodes">
                { for discs.iter().map(|disc| html! {
                    <button key={disc.id.0} type="button" aria-label={disc.label.clone()}
                        aria-pressed={(selected == Some(disc.id)).to_string()}
                        aria-description={disc.description.clone()} onclick={select::<MouseEvent>(page, disc.id)}>
                        { page.session().recording().labels().get(disc.id) }
                    </button>
                }) }
            </div>
            if many { <GoTo/> }
        </>
    }
}

fn select<E: 'static>(page: &Page, node: NodeId) -> Callback<E> {
    let page = page.clone();
    Callback::from(move |_| page.touch(Thing::Node(node)))
}

/// Enter and Space select; arrows, Home and End go to another node.
fn node_keys(page: &Page, group: &NodeRef, node: NodeId) -> Callback<KeyboardEvent> {
    let (page, group) = (page.clone(), group.clone());
    Callback::from(move |event: KeyboardEvent| {
        let go = |forward: Option<bool>, to_end: bool| {
            let Some(group) = group.cast::<SvgElement>() else { return };
            let buttons = group.children();
            let count = buttons.length();
            let here = (0..count).find(|at| {
                buttons.item(*at).and_then(|item| item.get_attribute("data-node")) == Some(node.0.to_string())
            });
            let to = match (forward, here) {
                (Some(true), Some(here)) => (here + 1) % count,
                (Some(false), Some(here)) => (here + count - 1) % count,
                _ if to_end => count.saturating_sub(1),
                _ => 0,
            };
            if let Some(button) = buttons.item(to).and_then(|item| item.dyn_into::<SvgElement>().ok()) {
                // Focusing an element on the page never fails.
                let _ = button.focus();
            }
        };
        match event.key().as_str() {
            "Enter" | " " => page.touch(Thing::Node(node)),
            "ArrowRight" | "ArrowDown" => go(Some(true), false),
            "ArrowLeft" | "ArrowUp" => go(Some(false), false),
            "Home" => go(None, false),
            "End" => go(None, true),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// A field that selects a node by name, since not all nodes have buttons.
#[function_component]
fn GoTo() -> Html {
    let page = use_page();
    let onchange = {
        let page = page.clone();
        Callback::from(move |event: Event| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            let found = page.session().recording().setup().node(input.value().trim());
            match found {
                Some(node) => page.touch(Thing::Node(node)),
                None => {
                    let said = format!("There is no node “{}”.", input.value());
                    page.say(said);
                }
            }
        })
    };
    html! {
        <span class="go-to">
            <label for={GO_TO}>{ "Go to node" }</label>
            <input id={GO_TO} type="text" autocomplete="off" {onchange}/>
        </span>
    }
}
