//! The buttons on a node's card in the playground.

use crate::components::scrolling::show_picture;
use crate::components::workbench::request::ask_near;
use crate::hooks::{Page, media};
use crate::state::UiAction;
use ringside_core::NodeId;
use ringside_player::{Action, Session};
use ringside_sim::{Act, NodeState, Snapshot};
use yew::prelude::*;

pub(super) fn buttons(page: &Page, node: NodeId, name: &str) -> Html {
    let now = page.session().own_snapshot();
    let button = |verb: &str, action: Action| {
        closing(page, format!("{verb} {name}"), move |page| page.send(action.clone()))
    };
    let asks = |verb: &str, writes: bool| {
        closing(page, format!("{verb} {name}"), move |page| {
            let client = page.session().client_at(node);
            ask_near(page, writes, client, vec![node]);
        })
    };
    let is_member = now.plan.has(node);
    let Some(own) = now.nodes.get(node.index()) else { return Html::default() };
    match own.state {
        NodeState::Left if page.session().can_join(node) => button("Join", Action::Rejoin(node)),
        NodeState::Left => Html::default(),
        // The node is the last to learn that it has left.
        NodeState::Leaving if !is_member => Html::default(),
        NodeState::Paused => button("Resume", Action::Act(Act::Resume(node))),
        NodeState::Down => html! {
            <>
                { button("Restart", Action::Act(Act::Restart(node))) }
                if is_member {
                    { closing(page, "Restart empty".to_owned(), move |page| page.send(Action::Act(Act::Wipe(node)))) }
                    { remove(page, node, name) }
                }
            </>
        },
        NodeState::Up | NodeState::Joining | NodeState::Leaving => html! {
            <>
                if let Some(words) = other_client(&page.session(), node) { <p class="asker">{ words }</p> }
                { asks("Put via", true) }
                { asks("Get via", false) }
                { crash(page, node, name) }
                { for cut_off_with(&now, node).map(|side| button("Cut off", Action::Act(Act::Partition(vec![side])))) }
                { button("Repair", Action::Act(Act::Repair(node))) }
                if own.slow > 1 {
                    { button("Speed up", Action::Act(Act::Slow { node, factor: 1 })) }
                } else {
                    { button("Slow down", Action::SlowDown(node)) }
                }
                if own.state == NodeState::Up { { remove(page, node, name) } }
            </>
        },
    }
}

/// A button that closes the card before it runs `act`, since the card would cover the action's animation.
pub(super) fn closing(page: &Page, label: String, act: impl Fn(&Page) + 'static) -> Html {
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        page.dispatch(UiAction::Deselect);
        act(&page);
        show_picture();
    });
    html! { <button type="button" {onclick}>{ label }</button> }
}

/// A crash has no animation that the card could cover, so the card stays open and then offers Restart. On a phone it would cover Put
/// and Get, and under traffic the keys that now fail.
fn crash(page: &Page, node: NodeId, name: &str) -> Html {
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if media("(max-width: 34.99em)") || page.session().runs_traffic() {
            page.dispatch(UiAction::Deselect);
            show_picture();
        }
        page.send(Action::Act(Act::Crash(node)));
    });
    html! { <button type="button" {onclick}>{ format!("Crash {name}") }</button> }
}

/// While it is off, the button still takes a press, which the session answers with the reason.
fn remove(page: &Page, node: NodeId, name: &str) -> Html {
    let label = format!("Remove {name}");
    let obstacle = page.session().obstacle_to_removal();
    match obstacle {
        Some(title) => {
            html! { <button type="button" aria-disabled="true" {title} onclick={page.on(Action::Remove(node))}>{ label }</button> }
        }
        None => closing(page, label, move |page| page.send(Action::Remove(node))),
    }
}

/// Says who sends the requests through a node, if that is not the visitor's own client.
fn other_client(session: &Session, node: NodeId) -> Option<String> {
    let client = Some(session.client_at(node)).filter(|client| client != Session::CLIENT)?;
    let has_datacenters = !session.recording().setup().centres.is_empty();
    let place = if has_datacenters { "In this datacenter" } else { "On this side" };
    Some(format!("{place}, requests are {client}’s."))
}

/// The nodes to cut off so as to separate `node` from the largest side of the network: `node`, and all nodes on other sides.
/// `None` if `node` is not on the largest side, or is alone there.
fn cut_off_with(snapshot: &Snapshot, node: NodeId) -> Option<Vec<NodeId>> {
    let all = || snapshot.nodes.iter().map(|node| node.id);
    let members = |side: u32| all().filter(|other| snapshot.side(*other) == side).count();
    let own = snapshot.side(node);
    let is_largest = all().all(|other| members(snapshot.side(other)) <= members(own));
    (is_largest && members(own) > 1)
        .then(|| all().filter(|other| *other == node || snapshot.side(*other) != own).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;
    use ringside_player::{Intent, Past};

    #[test]
    fn only_the_far_side_of_a_partition_names_its_client() {
        let (bookmark, _) = Route::parse("").bookmark();
        let mut session = Session::of_bookmark(&bookmark, Past::default());
        session.handle(Intent::Resume(Box::new(bookmark))).unwrap();
        assert_eq!(other_client(&session, NodeId(0)), None);
        session.handle(Action::Act(Act::Partition(vec![vec![NodeId(0), NodeId(4)]]))).unwrap();
        assert_eq!(other_client(&session, NodeId(0)).as_deref(), Some("On this side, requests are Bob’s."));
        assert_eq!(other_client(&session, NodeId(1)), None);
    }
}
