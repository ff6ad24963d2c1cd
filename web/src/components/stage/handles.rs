//! The controls over the picture, besides its nodes: a slider for what can be dragged and, in the playground, a button for each other
//! key, for each message in flight, and for a partition's wall.

use super::gestures;
use crate::components::elements::focus;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, UiAction};
use ringside_core::{Key, Kind};
use ringside_player::{Action, Press};
use ringside_scene::{Area, Grip, Grips, Movable, Point, Size, StageView, Thing, narrate};
use ringside_sim::{Act, MessageId};
use yew::prelude::*;

/// The most messages that get a button.
const MOST_MESSAGES: usize = 12;
/// The radius of a key's button, in pixels.
const KEY_REACH: f64 = 13.0;

#[derive(Properties, PartialEq)]
pub(super) struct HandlesProps {
    pub(super) room: Size,
    /// The line that is being drawn.
    pub(super) line: Option<[Point; 2]>,
    /// The key or node that a tap on the ring would move.
    pub(super) selected: Option<Movable>,
}

#[function_component]
pub(super) fn Handles(&HandlesProps { room, line, ref selected }: &HandlesProps) -> Html {
    let page = use_page();
    let Some(grips) = gestures::grips(&page, room) else { return Html::default() };
    let size = page.view().fit(room).0;
    let is_playground = page.mode() == Mode::Playground;
    let slider = |grip| slider(&page, room, grips.last(), grip, selected.as_ref());
    let shows_run = !page.session().is_sketching();
    html! {
        <svg class={classes!("nodes", "handles", (!is_playground).then_some("tuned"))} viewBox={format!("0 0 {} {}", size.width, size.height)} role="group" aria-label="Handles">
            if !grips.walls().is_empty() && shows_run { { wall(&page, grips.walls()) } }
            <g>{ for other_keys(&page, size, &grips).into_iter().map(|(key, at)| key_button(&page, key, at)) }</g>
            <g>{ for grips.all().iter().flat_map(|grip| &grip.words).map(word) }</g>
            <g>{ for grips.all().iter().map(slider) }</g>
            <g>{ for messages(&page, size).into_iter().map(|(id, area, told)| message(&page, id, &area, told)) }</g>
            if let Some(line) = line { <path class="drawn" d={path(&[line])}/> }
        </svg>
    }
}

fn path(lines: &[[Point; 2]]) -> String {
    lines.iter().map(|[from, to]| format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)).collect()
}

fn circle(class: &'static str, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={at.x.to_string()} cy={at.y.to_string()} r={radius.to_string()}/> }
}

/// The hit area over a key's name in the picture, by which the key can also be dragged.
fn word([from, to]: &[Point; 2]) -> Html {
    let [x, y, width, height] = [from.x, from.y, to.x - from.x, to.y - from.y].map(|it| it.to_string());
    html! { <rect class="word" {x} {y} {width} {height} rx="4"/> }
}

/// Enter and Space press an element that is not a native button.
fn pressed_by_key(press: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            press.emit(());
        }
    })
}

fn wall(page: &Page, walls: &[[Point; 2]]) -> Html {
    let heal: Callback<()> = page.on(Action::Act(Act::Heal));
    html! {
        <g class="wall" role="button" tabindex="0" aria-label="Heal the partition" onclick={heal.reform(|_| ())}
            onkeydown={pressed_by_key(heal)}>
            <title>{ "Heal the partition" }</title>
            <path class="hit" d={path(walls)}/>
            <path class="focus" d={path(walls)}/>
        </g>
    }
}

/// The slider handle that moves a key or a node along the ring. `last` is the highest position of the ring.
fn slider(page: &Page, room: Size, last: u64, grip: &Grip, selected: Option<&Movable>) -> Html {
    let reach = Press::REACH / page.view().fit(room).1.scale;
    let onkeydown = {
        let (page, what) = (page.clone(), grip.of.clone());
        Callback::from(move |event: KeyboardEvent| {
            // The handle lies on its node, so it looks like the node's button.
            if let (Movable::Node(node), "Enter") = (&what, event.key().as_str()) {
                event.prevent_default();
                focus(&format!(".nodes [data-node='{}']", node.0));
                return page.touch(Thing::Node(*node));
            }
            // A key that is held repeats faster than the page renders, so the position is read again.
            let grips = gestures::grips(&page, room);
            let Some(action) = grips.and_then(|grips| Press::by_key(&event.key(), &what, &grips)) else {
                return;
            };
            event.prevent_default();
            // The move repeats the run with other messages and requests, so the selection is no longer valid.
            page.dispatch(UiAction::Deselect);
            page.send(action);
        })
    };
    let number = |position| page.session().recording().file().ring_options().number(position);
    let is_node = matches!(grip.of, Movable::Node(_));
    let class = classes!(is_node.then_some("of-node"), (selected == Some(&grip.of)).then_some("selected"));
    html! {
        <g role="slider" {class} tabindex="0" aria-label={format!("Position of {}", grip.name)} aria-valuemin="0"
            aria-valuemax={number(last)} aria-valuenow={number(grip.position)} {onkeydown}>
            { circle("hit", grip.at, grip.radius.max(reach)) }
            { circle("focus", grip.at, grip.radius + 6.0) }
        </g>
    }
}

/// Whether the playground shows its run, and nothing in it moves.
fn shows_still_run(page: &Page) -> bool {
    page.mode() == Mode::Playground && !page.session().playing()
}

/// The keys on the ring that have no slider, each with its dot.
fn other_keys(page: &Page, size: Size, grips: &Grips) -> Vec<(Key, Point)> {
    if !shows_still_run(page) || page.session().is_sketching() {
        return Vec::new();
    }
    let has_slider = |key: &Key| grips.all().iter().any(|grip| grip.of == Movable::Key(key.clone()));
    let dot = |area: Area| match area.thing {
        Thing::Key(key) if area.from == area.to && !has_slider(&key) => Some((key, area.from)),
        Thing::Key(_) | Thing::Node(_) | Thing::Message(_) | Thing::Request(_) => None,
    };
    page.with_staged_scene(|scene| {
        StageView::RING.still(scene, size).areas.into_iter().filter_map(dot).collect()
    })
}

fn key_button(page: &Page, key: Key, at: Point) -> Html {
    let label = format!("Key {key}");
    let page = page.clone();
    let select = Callback::from(move |()| page.touch(Thing::Key(key.clone())));
    html! {
        <g key={label.clone()} role="button" tabindex="0" aria-label={label.clone()} onclick={select.reform(|_| ())}
            onkeydown={pressed_by_key(select)}>
            { circle("hit", at, KEY_REACH) }
            { circle("focus", at, KEY_REACH - 3.0) }
        </g>
    }
}

/// The areas of the messages that a visitor can act on: all but gossip.
pub(super) fn message_areas(page: &Page, size: Size) -> Vec<(MessageId, Area)> {
    page.with_staged_scene(|scene| {
        let is_gossip = |id| scene.view().trace().message(id).envelope.message.kind() == Kind::Gossip;
        let of_message =
            |area: Area| if let Thing::Message(id) = area.thing { Some((id, area)) } else { None };
        let areas = StageView::RING.moving(scene, size).areas.into_iter().filter_map(of_message);
        areas.filter(|(id, _)| !is_gossip(*id)).take(MOST_MESSAGES).collect()
    })
}

/// The messages that stand still, each with its sentence.
fn messages(page: &Page, size: Size) -> Vec<(MessageId, Area, String)> {
    if !shows_still_run(page) {
        return Vec::new();
    }
    let told = page.with_view(|view| narrate::under_way(view, usize::MAX).0);
    let with_words = |(id, area)| Some((id, area, told.iter().find(|(known, _)| *known == id)?.1.clone()));
    message_areas(page, size).into_iter().filter_map(with_words).collect()
}

fn message(page: &Page, id: MessageId, area: &Area, told: String) -> Html {
    let is_selected = page.ui.selection.message == Some(id);
    let page = page.clone();
    let select = Callback::from(move |()| page.touch(Thing::Message(id)));
    html! {
        <g key={id.0} role="button" tabindex="0" aria-label={told} aria-pressed={is_selected.to_string()}
            onclick={select.reform(|_| ())} onkeydown={pressed_by_key(select)}>
            { circle("hit", area.from, area.reach) }
            { circle("focus", area.from, area.reach + 3.0) }
        </g>
    }
}
