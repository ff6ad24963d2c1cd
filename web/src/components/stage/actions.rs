//! The card beside the selected node or message in the playground: its actions, and what a node holds.

use super::handles::message_areas;
use super::holdings::holdings;
use super::placing::{Bounds, Obstacle, beside, obstacles};
use crate::components::scrolling::{scroll_into_view, show_picture};
use crate::components::workbench::request::ask_near;
use crate::hooks::{Page, use_page};
use crate::paint::after_layout;
use crate::state::{Mode, UiAction};
use ringside_core::NodeId;
use ringside_player::{Action, Session};
use ringside_scene::{Point, Size, StageView};
use ringside_sim::{Act, Deed, MessageId, NodeState, Snapshot};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ActionsProps {
    pub(super) room: Size,
    /// The width of the panel to the right of the stage. The card may cover that, rather than the middle of the ring.
    pub(super) panel: f64,
}

/// What the card is about.
struct Subject {
    name: String,
    /// The subject's centre on the stage. `radius` is in the same coordinates.
    at: Point,
    radius: f64,
    buttons: Html,
}

#[function_component]
pub(super) fn Actions(&ActionsProps { room, panel }: &ActionsProps) -> Html {
    let (page, card) = (use_page(), use_node_ref());
    let subject = subject(&page, room).filter(|_| page.mode() == Mode::Playground);
    // Cache the obstacles during playback. Otherwise the card would jump around to avoid the moving parts of the picture.
    let seen = use_mut_ref(|| None::<(String, Rc<[Obstacle]>)>);
    let is_playing = page.session().playing();
    use_closing(&page);
    let kept =
        seen.take().filter(|(name, _)| is_playing && subject.as_ref().is_some_and(|it| it.name == *name));
    seen.replace(kept.or_else(|| {
        let name = subject.as_ref()?.name.clone();
        let view = page.view();
        Some((name, page.with_staged_scene(|scene| obstacles(scene, view, room)).into()))
    }));
    {
        let card = card.clone();
        let place = subject.as_ref().map(|subject| Bounds::around(subject.at, subject.radius));
        use_effect(move || {
            if let (Some(card), Some(place), Some((_, obstacles))) =
                (card.cast::<HtmlElement>(), place, &*seen.borrow())
            {
                let size = Size { width: card.offset_width().into(), height: card.offset_height().into() };
                let corner = beside(place, size, Size { width: room.width + panel, ..room }, obstacles);
                // The page's Content Security Policy forbids `style` attributes, so use the CSSOM. A valid property never fails.
                let _ = card.style().set_property("translate", &format!("{}px {}px", corner.x, corner.y));
            }
        });
    }
    {
        let card = card.clone();
        let name = subject.as_ref().map(|subject| subject.name.clone());
        use_effect_with(name, move |_| after_layout(move || scroll_into_view(&card)));
    }
    let Some(Subject { name, buttons, .. }) = subject else { return Html::default() };
    html! { <div class="actions" ref={card} role="group" aria-label={format!("Actions of {name}")}>{ buttons }</div> }
}

/// Closes a node's card when playback starts or the view changes, since it would cover what the visitor has asked to see.
#[hook]
fn use_closing(page: &Page) {
    let node = page.selection().node.filter(|_| page.mode() == Mode::Playground);
    let now = (node, page.view(), page.session().playing());
    let last = use_mut_ref(|| now);
    let page = page.clone();
    use_effect_with(now, move |&(node, view, is_playing)| {
        let (last_node, last_view, was_playing) = last.replace(now);
        if node.is_some() && node == last_node && (view != last_view || is_playing && !was_playing) {
            page.dispatch(UiAction::Deselect);
        }
    });
}

fn subject(page: &Page, room: Size) -> Option<Subject> {
    let (view, selection) = (page.view(), page.selection());
    let (size, fit) = view.fit(room);
    let on_stage = |name, at: Point, radius: f64, buttons| Subject {
        name,
        at: fit.corner.moved(at.x * fit.scale, at.y * fit.scale),
        radius: radius * fit.scale,
        buttons,
    };
    if let Some(id) = selection.message.filter(|_| view == StageView::RING && !page.session().playing()) {
        let (_, area) = message_areas(page, size).into_iter().find(|(known, _)| *known == id)?;
        return Some(on_stage("the message".to_owned(), area.from, area.reach, of_message(page, id)?));
    }
    let node = selection.node?;
    let discs = page.with_staged_scene(|scene| view.discs(scene, size));
    let (_, at, radius) = discs.into_iter().find(|(known, ..)| *known == node)?;
    let name = page.session().recording().setup().name(node).to_owned();
    let buttons = html! { <>{ holdings(page, node) }{ of_node(page, node, &name) }</> };
    Some(on_stage(name, at, radius, buttons))
}

/// A button that closes the card before it runs `act`, since the card would cover the action's animation.
fn closing(page: &Page, label: String, act: impl Fn(&Page) + 'static) -> Html {
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        page.dispatch(UiAction::Deselect);
        act(&page);
        show_picture();
    });
    html! { <button type="button" {onclick}>{ label }</button> }
}

/// `None` if the message is no longer in flight.
fn of_message(page: &Page, id: MessageId) -> Option<Html> {
    let hold = page.session().hold_or_release(id)?;
    let button = |label: &str, deed| {
        closing(page, label.to_owned(), move |page| page.send(Action::OnMessage(id, deed)))
    };
    Some(
        html! { <>{ button("Drop", Deed::Drop) }{ button(if hold == Deed::Hold { "Hold" } else { "Release" }, hold) }</> },
    )
}

fn of_node(page: &Page, node: NodeId, name: &str) -> Html {
    let returns = |verb: &str, act: fn(NodeId) -> Act| {
        closing(page, format!("{verb} {name}"), move |page| page.send(Action::Act(act(node))))
    };
    let asks = |verb: &str, writes: bool| {
        closing(page, format!("{verb} {name}"), move |page| {
            let client = page.session().client_at(node);
            ask_near(page, writes, client, vec![node]);
        })
    };
    let cuts = |side: Vec<NodeId>| {
        closing(page, format!("Cut off {name}"), move |page| {
            let side = side.clone();
            page.send(Action::Act(Act::Partition(vec![side])));
        })
    };
    match page.with_view(|view| view.state(node)) {
        NodeState::Down => returns("Restart", Act::Restart),
        NodeState::Paused => returns("Resume", Act::Resume),
        NodeState::Left => returns("Join", Act::Join),
        NodeState::Up | NodeState::Joining | NodeState::Leaving => {
            let side = cut_off_with(&page.session().snapshot(), node);
            let repairs = closing(page, format!("Repair {name}"), move |page| {
                page.send(Action::Act(Act::Repair(node)));
            });
            // A crash has no animation that the card could cover, so the card stays open and then offers Restart. On a phone it
            // would cover Put and Get.
            let onclick = {
                let page = page.clone();
                Callback::from(move |_: MouseEvent| {
                    if crate::hooks::media("(max-width: 34.99em)") {
                        page.dispatch(UiAction::Deselect);
                        show_picture();
                    }
                    page.send(Action::Act(Act::Crash(node)));
                })
            };
            let crashes = html! { <button type="button" {onclick}>{ format!("Crash {name}") }</button> };
            html! {
                <>
                    if let Some(words) = other_client(&page.session(), node) { <p class="asker">{ words }</p> }
                    { asks("Put via", true) }{ asks("Get via", false) }{ crashes }{ for side.map(cuts) }{ repairs }
                </>
            }
        }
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
