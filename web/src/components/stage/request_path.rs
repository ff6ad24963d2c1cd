//! Beside the ring: the path of the request on the stage, and what clients saw.

use crate::hooks::use_page;
use ringside_scene::{Answer, Path};
use yew::prelude::*;

/// The most answers that are listed.
const ANSWERS: usize = 5;
const SEEN: &str = "What clients saw";

#[function_component]
pub(crate) fn RequestPath() -> Html {
    let (path, answers) = use_page().with_scene(|scene| (scene.path(), scene.answers(ANSWERS)));
    html! {
        <div class="trail" role="group" aria-label="Requests" tabindex="0">
            { for path.map(phases) }
            if !answers.is_empty() {
                <h2>{ SEEN }</h2>
                <ul class="answers" aria-label={SEEN}>{ for answers.into_iter().map(answer) }</ul>
            }
        </div>
    }
}

fn phases(Path { title, lines, current, .. }: Path) -> Html {
    let line = |(at, line): (usize, String)| {
        let class = (at > current).then_some("ahead");
        html! { <li {class} aria-current={(at == current).then_some("step")}>{ line }</li> }
    };
    html! { <><h2>{ title }</h2><ol class="path" aria-label={title}>{ for lines.into_iter().enumerate().map(line) }</ol></> }
}

fn answer(Answer { client, request, result, alarm, .. }: Answer) -> Html {
    html! { <li><b>{ client }</b>{ " " }<code>{ request }</code>{ " " }<b class={alarm.then_some("alarm")}>{ result }</b></li> }
}
