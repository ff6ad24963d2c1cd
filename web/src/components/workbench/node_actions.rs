//! Buttons for actions on the selected node, below the stage.

use super::links::Links;
use super::members::Replace;
use super::partition::Partition;
use crate::components::stage::close_up::IS_PAST;
use crate::components::widgets::popover::Popover;
use crate::hooks::{Page, use_page};
use ringside_core::{NodeId, Want};
use ringside_player::{Action, Intent};
use ringside_sim::{Act, NodeSnapshot, NodeState, Snapshot};
use yew::prelude::*;

/// How many times longer the messages of a slowed node take.
const SLOWER: u32 = 10;
/// How far a clock is set ahead, in microseconds: ten seconds.
const AHEAD: i64 = 10_000_000;
/// The drift of a fast clock, in parts per million: it gains 1%.
const FAST: i32 = 10_000;

#[function_component]
pub(crate) fn NodeActions() -> Html {
    let page = use_page();

    let session = page.session();
    if session.is_close_up() {
        return html! { <p class="quiet hint">{ IS_PAST }</p> };
    }
    let snapshot = session.own_snapshot();
    let node = page.selection().node.and_then(|node| snapshot.nodes.get(node.index()));
    acts(&page, &snapshot, node)
}

/// The buttons for the selected node, for a partition and for healing.
fn acts(page: &Page, snapshot: &Snapshot, node: Option<&NodeSnapshot>) -> Html {
    let cutting = page.session().chosen_side().is_some();
    let button = |(verb, act): (&'static str, Act)| {
        // The node's name is beside the button, so one word is enough. For screen readers, “Pause node” differs from
        // the clock's “Pause”.
        let name = if matches!(act, Act::Pause(_) | Act::Resume(_)) {
            format!("{verb} node")
        } else {
            verb.to_owned()
        };
        let onclick = page.on(Action::Act(act));
        html! { <button key={verb} type="button" aria-label={name} {onclick}>{ verb }</button> }
    };
    let of_node = |node: &NodeSnapshot| {
        let more = more(snapshot, node);
        html! {
            <>
                <span class="acts-of">{ page.with_view(|view| format!("Node {}, {}", view.recording.labels().get(node.id), view.condition(node.id))) }</span>
                { for deeds(node.state).iter().map(|(verb, act)| button((verb, act(node.id)))) }
                if !more.is_empty() {
                    <Popover class="more" title="More" closes_on_press=true>
                        { for more.into_iter().map(button) }
                        <Links from={node.id}/>
                    </Popover>
                }
                if node.state == NodeState::Down {
                    if snapshot.plan.has(node.id) {
                        <Replace dead={node.id}/>
                    }
                    { for membership_action(snapshot, node.id).map(button) }
                }
            </>
        }
    };
    html! {
        <div class="acts">
            { match node {
                _ if cutting => Html::default(),
                Some(node) => of_node(node),
                None => html! { <p class="quiet hint">{ "Select a node to crash it, pause it or cut its links." }</p> },
            } }
            <Partition/>
            if snapshot.needs_healing() && !cutting { { button(("Heal", Act::Heal)) } }
        </div>
    }
}

/// An action on a node: the word on its button, and the action itself.
type NodeButton = (&'static str, fn(NodeId) -> Act);

/// The actions for a node in this state. The first is also what the key K does.
const fn deeds(state: NodeState) -> &'static [NodeButton] {
    match state {
        NodeState::Up => &[("Crash", Act::Crash), ("Pause", Act::Pause), ("Leave", Act::Leave)],
        NodeState::Joining | NodeState::Leaving => {
            &[("Crash", Act::Crash), ("Pause", Act::Pause), ("Abort", Act::Abort)]
        }
        NodeState::Down => {
            &[("Restart", Act::Restart), ("Wipe", Act::Wipe), ("Restore old snapshot", Act::RestartOld)]
        }
        NodeState::Left => &[("Join", Act::Join)],
        NodeState::Paused => &[("Resume", Act::Resume), ("Crash", Act::Crash)],
    }
}

/// The action on a dead node's membership, besides replacing it: removing it, or aborting a pending change.
fn membership_action(snapshot: &Snapshot, dead: NodeId) -> Option<(&'static str, Act)> {
    let wish = snapshot.nodes.iter().find_map(|node| node.members.wish(dead));
    match (snapshot.plan.has(dead), wish) {
        (true, Some(Want::Remove)) => Some(("Keep", Act::Abort(dead))),
        (true, _) => Some(("Remove", Act::Remove(dead))),
        (false, Some(_)) => Some(("Abort", Act::Abort(dead))),
        (false, None) => None,
    }
}

/// Further actions for a running node: on its links, its clock, its replicas.
fn more(snapshot: &Snapshot, node: &NodeSnapshot) -> Vec<(&'static str, Act)> {
    let id = node.id;
    if node.state != NodeState::Up {
        return Vec::new();
    }
    let others = || snapshot.nodes.iter().filter(|other| other.id != id && other.state == NodeState::Up);
    let alone = others().next().is_some() && !others().any(|other| snapshot.reachable(id, other.id));
    let mut more = Vec::new();
    if others().next().is_some() && !alone {
        more.push(("Cut off", Act::Partition(vec![vec![id]])));
    }
    more.push(if node.slow > 1 {
        ("Full speed", Act::Slow { node: id, factor: 1 })
    } else {
        ("Slow down", Act::Slow { node: id, factor: SLOWER })
    });
    let skew = node.skew(snapshot.at);
    more.push(if skew > 0 {
        ("Reset clock", Act::Skew { node: id, by: -skew })
    } else {
        ("Set clock ahead", Act::Skew { node: id, by: AHEAD })
    });
    more.push(if node.drift == 0 {
        ("Add clock drift", Act::Drift { node: id, millionths: FAST })
    } else {
        ("Remove clock drift", Act::Drift { node: id, millionths: 0 })
    });
    more.push(("Repair now", Act::Repair(id)));
    more.push(("Wipe", Act::Wipe(id)));
    more
}

/// Crashes a running node, restarts one that is down, resumes a paused one, lets one that has left join.
pub(crate) fn crash_or_restart(page: &Page, node: NodeId) {
    if page.session().is_close_up() {
        return page.send(Intent::Warn(IS_PAST.to_owned()));
    }
    let state = page.session().own_snapshot().nodes.get(node.index()).map(|node| node.state);
    if let Some((_, act)) = state.and_then(|state| deeds(state).first()) {
        page.send(Action::Act(act(node)));
    }
}
