//! A lesson's panel: its steps, and what the current one offers. Only in the workbench does it also have the step's text, which is
//! otherwise the caption.

use super::bar::{Ways, progress};
use super::list::LessonList;
use super::offer::{self, Conclusion};
use super::store;
use crate::components::layout::{Width, use_width};
use crate::components::opening;
use crate::components::widgets::markdown::authored;
use crate::hooks::{Page, use_page};
use crate::scenarios;
use crate::state::progress::Reached;
use crate::state::{Depth, UiAction};
use ringside_player::{LessonStep, Seek};
use ringside_scene::markdown::{Styled, plain};
use ringside_sim::lesson::{self, Task, Way};
use yew::prelude::*;

/// The lesson panel; empty if the scenario has no lesson.
#[function_component]
pub(crate) fn Lesson() -> Html {
    let page = use_page();
    use_selection_of_task(&page);
    use_progress(&page);
    let is_narrow = use_width() == Width::Narrow;
    let session = page.session();
    let Some(lesson) = session.lesson() else { return Html::default() };
    let step = session.shown_step();
    let current = session.current_step(session.answers()).filter(|current| current.number + 1 == step);
    let parts = if page.depth() == Depth::Explore {
        let body = current.map_or_else(|| beginning(&page), |current| in_workbench(&page, &current));
        html! {
            <>
                <div class="lesson-head">{ place(&page, lesson) }{ steps(&page, lesson, step) }</div>
                <div class="lesson-body" role="group" aria-label="This step" tabindex="0" key={step}>{ body }</div>
                <Ways/>
            </>
        }
    } else {
        let key = format!("{} {step}", session.name().unwrap_or_default());
        let title = &session.recording().scenario().title;
        let title = authored(&page, if title.is_empty() { "Lesson" } else { title });
        let body = html! { <div class="lesson-body" {key}>{ for current.map(|current| offers(&page, &current)) }</div> };
        let list = html! { <key="list">if session.name().is_some() { <LessonList/> }</> };
        // A narrow window has the question right below its picture, and the title in its bar.
        if is_narrow {
            let head = head(&page, lesson, Html::default());
            [html! { <h2 key="title" class="off-screen">{ title }</h2> }, body, head, list]
                .into_iter()
                .collect()
        } else {
            [head(&page, lesson, html! { <h2>{ title }</h2> }), body, list].into_iter().collect()
        }
    };
    html! { <section class="lesson" aria-label="Lesson" data-judged={session.is_judged().to_string()}>{ parts }</section> }
}

/// Whether a phone keeps the picture in place, so that feedback pushes the text under it and not the picture out of the window.
/// A comparison is too high for that, and the takeaways need the whole window.
pub(crate) fn pins_picture(page: &Page) -> bool {
    let session = page.session();
    session.current_step(session.answers()).is_some_and(|step| {
        let has_feedback = session.answers().answer(step.number).is_some()
            || step.task.is_some_and(|task| task.is_done || task.note.is_some());
        has_feedback && step.is_here && !session.shows_takeaways() && !page.shows_two_runs()
    })
}

/// Clears the selection on leaving a task that asks for nodes, so that it does not carry over to the next step.
#[hook]
fn use_selection_of_task(page: &Page) {
    let asks_for_nodes = page
        .session()
        .stop()
        .is_some_and(|(_, stop)| matches!(stop.task, Some(Task { way: Way::Select(_), .. })));
    let page = page.clone();
    let before = use_mut_ref(|| false);
    use_effect_with(asks_for_nodes, move |asks| {
        if before.replace(*asks) && !*asks {
            page.dispatch(UiAction::Clear);
        }
    });
}

/// Stores how far the visitor has come in a lesson of the index.
#[hook]
fn use_progress(page: &Page) {
    let count = page.session().lesson().map_or(0, |lesson| lesson.stops.len());
    use_effect_with((page.scenario(), page.session().lesson_step(), count), |(name, step, count)| {
        if let Some(name) =
            name.as_deref().filter(|name| *step > 0 && scenarios::lessons().any(|known| known == *name))
        {
            store::note(name, if step == count { Reached::Done } else { Reached::Step(*step) });
        }
    });
}

/// The way back to the playground, the lesson's title, and its steps.
fn head(page: &Page, lesson: &lesson::Lesson, title: Html) -> Html {
    let leave = {
        let page = page.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            opening::show_playground(&page);
        }
    };
    html! {
        <div class="lesson-head" key="head">
            <a class="home" href="#" onclick={leave}>{ "Your cluster" }</a>
            { title }
            { place(page, lesson) }
            { steps(page, lesson, page.session().shown_step()) }
        </div>
    }
}

/// The lesson's place in the course, and the step's place in the lesson.
fn place(page: &Page, lesson: &lesson::Lesson) -> Html {
    let progress = progress(page.session().shown_step(), lesson.stops.len());
    let lesson = scenarios::place(page.scenario().as_deref());
    html! { <span class="lesson-place">{ lesson }{ ", " }<span class="quantity">{ progress }</span></span> }
}

/// The step's question and task, or else the takeaways.
fn offers(page: &Page, step: &LessonStep<'_>) -> Html {
    if page.session().shows_takeaways() {
        return html! { <Conclusion/> };
    }
    // A task moves the clock within its step, and its question stays meanwhile.
    let question = step.stop.question.as_ref().filter(|_| step.is_here || step.task.is_some());
    html! {
        <>
            { previous_task(page, step) }
            { for question.map(|question| offer::question(page, step.number, question)) }
            { for step.task.as_ref().map(|task| offer::task(page, step.number, task)) }
        </>
    }
}

/// The outcome of the previous step's task.
fn previous_task(page: &Page, step: &LessonStep<'_>) -> Html {
    let mistake = step.previous_mistake.as_ref().map(|mistake| html! { <b>{ mistake }</b> });
    let caveat = step.previous_caveat.as_ref().map(|caveat| html! { <>{ " " }<b>{ caveat }</b></> });
    let result = step
        .previous_result
        .map(|result| html! { <><b>{ "Done. " }</b>{ authored(page, result) }{ caveat }</> });
    html! { if let Some(outcome) = result.or(mistake) { <p class="lesson-seen" data-spoken="">{ outcome }</p> } }
}

/// The workbench's panel before the first stop.
fn beginning(page: &Page) -> Html {
    html! {
        <div class="lesson-told">
            <h2>{ authored(page, &page.session().recording().scenario().title) }</h2>
            <p>{ "Next plays to the first step, and pauses there." }</p>
        </div>
    }
}

/// The step's text, its question, its task and, at the last step, the takeaways.
fn in_workbench(page: &Page, step: &LessonStep<'_>) -> Html {
    let begins_in_bold =
        Styled::parse(&step.stop.say).spans().first().is_some_and(|(_, tags)| tags.contains(&"strong"));
    let class = (begins_in_bold || step.stop.question.is_some()).then_some("redundant");
    let is_last = page.session().lesson().is_some_and(|lesson| lesson.stops.len() == step.number + 1);
    html! {
        <>
            <div class="lesson-told">
                <h2 {class}>{ authored(page, &step.stop.name) }</h2>
                { previous_task(page, step) }
                if let Some(say) = step.say { <p data-spoken="">{ authored(page, say) }</p> }
            </div>
            { for step.stop.question.as_ref().map(|question| offer::question(page, step.number, question)) }
            { for step.task.as_ref().map(|task| offer::task(page, step.number, task)) }
            if is_last { { offer::ending(page, step.takeaways) } }
        </>
    }
}

/// A button for each step, which goes to where the step begins.
fn steps(page: &Page, lesson: &lesson::Lesson, step: usize) -> Html {
    let count = lesson.stops.len();
    let known = page.session().spots();
    let steps = lesson.stops.iter().enumerate().map(|(number, stop)| {
        let done = page.session().is_task_done(number, page.session().answers());
        let state = if done == Some(true) { ", done" } else { "" };
        let name = format!("Step {} of {count}: {}{state}", number + 1, plain(&stop.name));
        let current = (number + 1 == step).then_some("step");
        let onclick = page.on(Seek::Stop(number));
        let there = known.get(number).is_some_and(Option::is_some);
        let class = match (done == Some(true), there) {
            (true, true) => Some("done"),
            (true, false) => Some("done off-way"),
            (false, false) => Some("off-way"),
            (false, true) => None,
        };
        html! {
            <li key={number}>
                <button type="button" {class}
                    aria-label={name.clone()} title={name} aria-current={current} {onclick}>{ number + 1 }</button>
            </li>
        }
    });
    html! { <ol class="lesson-steps" aria-label="Steps">{ for steps }</ol> }
}
