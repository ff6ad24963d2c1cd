//! What the playground's caption offers once an action rests: the repair of a stale replica, and a second look at the action.

use crate::components::elements::{find, focus};
use crate::hooks::{Page, use_page};
use crate::state::UiAction;
use ringside_core::NodeId;
use ringside_player::{Action, Seek};
use ringside_scene::Waypoint;
use ringside_sim::Act;
use yew::prelude::*;

#[function_component]
pub(super) fn Offers() -> Html {
    let page = use_page();
    let stale = page.session().offered_repair(&page.selection());
    let first = page.session().first_step_of_action();
    use_effect_with(stale, |stale| {
        // By keyboard, the whole ring lies between *Miss a write* and the repair that follows it.
        if stale.is_some() && find(".miss:focus-visible").is_some() {
            focus(".cure");
        }
    });
    html! {
        <>
            if let Some(node) = stale { { repair(&page, node) } }
            if let Some(first) = first { { step_through(&page, first) } }
        </>
    }
}

fn repair(page: &Page, node: NodeId) -> Html {
    let label = format!("Repair {}", page.session().recording().labels().get(node));
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        page.dispatch(UiAction::Clear);
        page.send(Action::Act(Act::Repair(node)));
    });
    html! { <button type="button" class="cure primary" {onclick}>{ label }</button> }
}

fn step_through(page: &Page, first: Waypoint) -> Html {
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        focus(".next-step");
        page.dispatch(UiAction::Clear);
        page.send(Seek::Waypoint(first));
    });
    html! { <button type="button" class="step-through link" {onclick}>{ "Step through" }</button> }
}
