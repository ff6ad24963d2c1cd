//! Beside the ring: the path of the request on the stage, and what clients saw.

use crate::hooks::{Page, use_page, use_size};
use ringside_player::Seek;
use ringside_scene::{Answer, Path, Waypoint};
use yew::prelude::*;

/// The most answers that are listed.
const ANSWERS: usize = 5;
/// The height of an answer, and at most that of their heading, in pixels.
const ANSWER_HEIGHT: f64 = 26.0;
const SEEN: &str = "What clients saw";

#[derive(Properties, PartialEq, Eq)]
pub(crate) struct Props {
    /// Whether the path shares the column beside the ring, in which the oldest answers give way.
    #[prop_or_default]
    pub(crate) beside: bool,
}

#[function_component]
pub(crate) fn RequestPath(props: &Props) -> Html {
    let seen = use_node_ref();
    let lines = (use_size(&seen).height / ANSWER_HEIGHT) as usize;
    let most = if props.beside { lines.saturating_sub(1).clamp(1, ANSWERS) } else { ANSWERS };
    let page = use_page();
    let (path, answers) = page.with_scene(|scene| (scene.path_of_subject(), scene.answers(most)));
    html! {
        <div class="trail" role="group" aria-label="Requests" tabindex="0">
            <div class="path-room">{ for path.map(|path| phases(&page, path)) }</div>
            <div class="seen" ref={seen}>
                if !answers.is_empty() {
                    <h2>{ SEEN }</h2>
                    <ul class="answers" aria-label={SEEN}>{ for answers.into_iter().map(answer) }</ul>
                }
            </div>
        </div>
    }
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
