//! Beside the ring: the path of the request on the stage, and what clients saw.

use crate::hooks::{Page, use_page};
use ringside_player::Seek;
use ringside_scene::{Answer, Path, Waypoint};
use yew::prelude::*;

/// The most answers that are listed.
const ANSWERS: usize = 5;
const SEEN: &str = "What clients saw";

#[function_component]
pub(crate) fn RequestPath() -> Html {
    let page = use_page();
    let (path, answers) = page.with_scene(|scene| (scene.path_of_subject(), scene.answers(ANSWERS)));
    html! {
        <div class="trail" role="group" aria-label="Requests" tabindex="0">
            <div class="path-room">{ for path.map(|path| phases(&page, path)) }</div>
            if !answers.is_empty() {
                <h2>{ SEEN }</h2>
                <ul class="answers" aria-label={SEEN}>{ for answers.into_iter().map(answer) }</ul>
            }
        </div>
    }
}

/// The current step of the path, which a phone shows below the ring. The whole path is out of sight there, below the controls.
#[function_component]
pub(crate) fn CurrentStep() -> Html {
    let step = use_page().with_scene(|scene| scene.path_of_subject()).map(
        |Path { title, lines, current, .. }| {
            html! { <><b>{ title }</b><span class="number">{ current + 1 }</span><span>{ &lines[current] }</span></> }
        },
    );
    html! { <p class="path-step" role="note" aria-label="Current step">{ for step }</p> }
}

fn phases(page: &Page, Path { title, lines, current, steps, .. }: Path) -> Html {
    let line = |(at, (line, step)): (usize, (String, Waypoint))| {
        let class = (at > current).then_some("ahead");
        let onclick = page.on(Seek::Waypoint(step));
        html! { <li {class} aria-current={(at == current).then_some("step")}><button type="button" {onclick}>{ line }</button></li> }
    };
    let lines = lines.into_iter().zip(steps).enumerate().map(line);
    html! { <><h2>{ title }</h2><ol class="path" aria-label={title}>{ for lines }</ol></> }
}

fn answer(Answer { client, request, result, alarm, .. }: Answer) -> Html {
    html! { <li><b>{ client }</b>{ " " }<code>{ request }</code>{ " " }<b class={alarm.then_some("alarm")}>{ result }</b></li> }
}
