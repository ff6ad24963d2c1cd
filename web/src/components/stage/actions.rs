//! The card beside the selected node or message in the playground: its actions, and what a node holds.

use super::close_up;
use super::handles::message_areas;
use super::holdings::holdings;
use super::node_menu::{self, closing};
use super::placing::{Bounds, Obstacle, beside, obstacles};
use super::views::has_timeline;
use crate::components::elements::focus;
use crate::components::scrolling::scroll_into_view;
use crate::hooks::{Page, use_page};
use crate::paint::after_layout;
use crate::state::{Mode, UiAction};
use ringside_player::{Action, Intent};
use ringside_scene::{Point, Size, StageView};
use ringside_sim::{Deed, MessageId};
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
        let free = if subject.is_some() { free_room(&page, room, panel) } else { room };
        use_effect(move || {
            if let (Some(card), Some(place), Some((_, obstacles))) =
                (card.cast::<HtmlElement>(), place, &*seen.borrow())
            {
                let size = Size { width: card.offset_width().into(), height: card.offset_height().into() };
                let corner = beside(place, size, free, obstacles);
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
    // The stage's own listener then closes the card.
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Escape" {
            focus(".nodes [aria-pressed=true]");
        }
    };
    let label = format!("Actions of {name}");
    let spoken = format!("{label} are open. Tab leads to them.");
    let class = classes!("actions", has_timeline(&page).then_some("below-timeline"));
    html! { <div {class} ref={card} role="group" aria-label={label} data-spoken={spoken} {onkeydown}>{ buttons }</div> }
}

/// The room that the card may cover, from the stage's top left corner. A timeline stays in view, since it shows what the buttons do.
fn free_room(page: &Page, room: Size, panel: f64) -> Size {
    let view = page.view();
    let (size, fit) = view.fit(room);
    match page.with_staged_scene(|scene| view.room_beside_timeline(scene, size)) {
        Some(free) => Size {
            width: fit.corner.x + free.width * fit.scale,
            height: fit.corner.y + free.height * fit.scale,
        },
        None => Size { width: room.width + panel, ..room },
    }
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
            let holds_request = page.session().holds_request();
            if holds_request {
                page.send(Intent::Touch(None));
            }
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
    let is_past = page.session().is_close_up();
    let has_messages = view == StageView::RING && !page.session().playing() && !is_past;
    if let Some(id) = selection.message.filter(|_| has_messages) {
        let (_, area) = message_areas(page, size).into_iter().find(|(known, _)| *known == id)?;
        return Some(on_stage("the message".to_owned(), area.from, area.reach, of_message(page, id)?));
    }
    let node = selection.node?;
    let discs = page.with_staged_scene(|scene| view.discs(scene, size));
    let (_, at, radius) = discs.into_iter().find(|(known, ..)| *known == node)?;
    let name = page.session().recording().setup().name(node).to_owned();
    // A workload's values change too quickly to be read, and their list would reach over the timeline.
    let holdings = if has_timeline(page) { Html::default() } else { holdings(page, node) };
    let menu = if is_past {
        html! { <p class="asker">{ close_up::IS_PAST }</p> }
    } else {
        // A long name, such as an address, would not fit on the buttons.
        let label = page.session().recording().labels().get(node).to_owned();
        node_menu::buttons(page, node, &label)
    };
    let buttons = html! { <>{ holdings }{ menu }</> };
    Some(on_stage(name, at, radius, buttons))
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
