//! Beside the ring: the path of the request on the stage, and what clients saw.

use crate::hooks::{Page, use_page};
use ringside_player::Seek;
use ringside_scene::{Answer, Path, Waypoint};
use yew::prelude::*;

/// The most answers that are listed.
const ANSWERS: usize = 5;
const SEEN: &str = "What clients saw";

/// The media query for a phone in portrait orientation.
/// There, the current line of the request's path is below the ring, and the clients' answers are further down.
pub(crate) const PHONE: &str = "(max-width: 34.99em)";

/// What a `RequestPath` component shows: the request's path, the clients' answers, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Parts {
    Both,
    Path,
    Answers,
}

#[derive(Properties, PartialEq)]
pub(crate) struct RequestPathProps {
    pub(crate) parts: Parts,
}

#[function_component]
pub(crate) fn RequestPath(&RequestPathProps { parts }: &RequestPathProps) -> Html {
    let page = use_page();
    let (path, answers) = page.with_scene(|scene| (scene.path_of_subject(), scene.answers(ANSWERS)));
    let path = html! { <div class="path-room">{ for path.map(|path| phases(&page, path)) }</div> };
    if parts == Parts::Path {
        return html! { <div class="trail">{ path }</div> };
    }
    html! {
        <div class="trail" role="group" aria-label="Requests" tabindex="0">
            if parts == Parts::Both { { path } }
            if !answers.is_empty() {
                <h2>{ SEEN }</h2>
                <ul class="answers" aria-label={SEEN}>{ for answers.into_iter().map(answer) }</ul>
            }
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
