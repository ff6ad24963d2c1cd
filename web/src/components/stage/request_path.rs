//! Beside the ring: the path of the request on the stage, and what clients saw.

use crate::components::scrolling;
use crate::hooks::{Page, use_page, use_size};
use ringside_player::Seek;
use ringside_scene::{Answer, Path, Waypoint};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The most answers that are listed.
const ANSWERS: usize = 5;
const SEEN: &str = "What clients saw";

#[derive(Properties, PartialEq, Eq)]
pub(crate) struct Props {
    pub(crate) path: Option<Path>,
}

#[function_component]
pub(crate) fn RequestPath(props: &Props) -> Html {
    let page = use_page();
    let room = use_node_ref();
    let size = use_size(&room);
    let answers = {
        let session = page.session();
        let spot = session.departure().map_or(session.waypoint().spot(), |from| from.spot);
        session.show(spot, &page.selection(), |scene| scene.answers(ANSWERS))
    };
    {
        let room = room.clone();
        use_effect_with((answers.clone(), size), move |_| {
            room.cast::<Element>().iter().for_each(keep_whole_rows);
        });
    }
    html! {
        <div class="trail" role="group" aria-label="Requests" tabindex="0">
            if let Some(path) = props.path.clone() { <div class="path-room">{ phases(&page, path) }</div> }
            <div class="seen" ref={room}>
                if !answers.is_empty() {
                    <div>
                        <h2>{ SEEN }</h2>
                        <ul class="answers" aria-label={SEEN}>{ for answers.into_iter().map(answer) }</ul>
                    </div>
                }
            </div>
        </div>
    }
}

/// Hides the oldest answers until the others fit into `room`, and the heading with the last one. The rows are measured, since a long
/// value wraps.
fn keep_whole_rows(room: &Element) {
    let Some(all) = room.first_element_child().map(JsCast::unchecked_into::<HtmlElement>) else { return };
    let rows = all.get_elements_by_tag_name("li");
    let older = (0..rows.length().saturating_sub(1)).filter_map(|index| rows.item(index));
    let giving_way: Vec<HtmlElement> = older.map(JsCast::unchecked_into).chain([all.clone()]).collect();
    for part in &giving_way {
        part.set_hidden(false);
    }
    for part in giving_way.iter().take_while(|_| all.offset_height() > room.client_height()) {
        part.set_hidden(true);
    }
}

fn phases(page: &Page, Path { title, lines, current, steps, .. }: Path) -> Html {
    let line = |(at, (line, step)): (usize, (String, Waypoint))| {
        let class = (at > current).then_some("ahead");
        let onclick = page.on(Seek::Waypoint(step)).reform(|_| scrolling::show_picture());
        html! { <li {class} aria-current={(at == current).then_some("step")}><button type="button" {onclick}><span>{ line }</span></button></li> }
    };
    let lines = lines.into_iter().zip(steps).enumerate().map(line);
    html! { <><h2>{ title }</h2><ol class="path" aria-label={title}>{ for lines }</ol></> }
}

fn answer(Answer { client, request, result, alarm, .. }: Answer) -> Html {
    html! { <li><b>{ client }</b>{ " " }<code>{ request }</code>{ " " }<b class={alarm.then_some("alarm")}>{ result }</b></li> }
}
