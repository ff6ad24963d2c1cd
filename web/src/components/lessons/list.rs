//! The list of lessons, beside the playground and beside a lesson.

use super::store;
use crate::components::opening;
use crate::hooks::use_page;
use crate::scenarios::{self, ESSENTIALS};
use crate::state::lesson_link;
use crate::state::progress::Reached;
use yew::prelude::*;

/// The links to the essential lessons or, beside a deeper one, to those on its subject.
#[function_component]
pub(crate) fn LessonList() -> Html {
    let page = use_page();
    let open = page.scenario();
    let is_playground = page.session().is_playground();
    let progress = use_memo((open.clone(), page.session().lesson_step()), |_| store::load());
    let deeper = open.as_deref().and_then(scenarios::deeper_group);
    let (heading, names) = deeper.unwrap_or(("Lessons", &ESSENTIALS));
    let entry = |name: &&'static str| {
        let href = lesson_link::to(name);
        let is_open = open.as_deref() == Some(name);
        let is_done = progress.of(name) == Some(Reached::Done);
        // A link to the current URL fires no `hashchange`, so the open lesson begins again by this handler.
        let onclick = is_open.then_some(href.clone()).map(|href| {
            move |event: MouseEvent| {
                event.prevent_default();
                opening::go_to_fragment(&href);
            }
        });
        html! {
            <li key={*name}>
                <a {href} class={is_done.then_some("done")} title={is_done.then_some("Done")}
                    aria-current={is_open.then_some("page")} {onclick}>{ scenarios::title(name) }</a>
            </li>
        }
    };
    html! {
        <div class={classes!("lesson-list", deeper.is_none().then_some("essential"))}>
            <div class="lesson-list-head">
                <h2 id="lesson-list">{ heading }</h2>
                if is_playground { <a href={lesson_link::to(ESSENTIALS[0])}>{ "Start here" }</a> }
            </div>
            <ul aria-labelledby="lesson-list">{ for names.iter().map(entry) }</ul>
        </div>
    }
}
