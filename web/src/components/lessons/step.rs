//! The current step of a lesson: its text, its question and its task.

use super::ways::{self, Ways};
use super::{controls, store};
use crate::components::layout::{Width, use_width};
use crate::components::scrolling::{show_picture, use_revealed};
use crate::components::transport::bar::Transport;
use crate::components::widgets::about::About;
use crate::components::widgets::markdown::{authored, markdown};
use crate::hooks::{Page, use_page};
use crate::scenarios;
use crate::state::progress::Reached;
use crate::state::{Depth, Mode, UiAction};
use ringside_player::{Action, Intent, LessonStep, Seek, TaskState};

use ringside_scene::Thing;
use ringside_scene::markdown::{Styled, plain};
use ringside_sim::lesson::{self, Question, Task, Way};

use yew::prelude::*;

/// The lesson panel; empty if the scenario has no lesson.
#[function_component]
pub(crate) fn Lesson() -> Html {
    let page = use_page();
    let step = page.session().lesson_step();
    let session = page.session();
    let lesson = session.lesson();
    let here = session.stop();
    let asks_for_nodes =
        here.is_some_and(|(_, stop)| matches!(stop.task, Some(Task { way: Way::Select(_), .. })));
    {
        let page = page.clone();
        let before = use_mut_ref(|| false);
        use_effect_with(asks_for_nodes, move |asks| {
            // On leaving a task that asks for nodes, clear the selection, so that it does not carry over to the next step.
            if before.replace(*asks) && !*asks {
                page.dispatch(UiAction::Clear);
            }
        });
    }
    let count = lesson.map_or(0, |lesson| lesson.stops.len());
    let name = page.scenario();
    use_effect_with((name, step, count), |(name, step, count)| {
        if let Some(name) =
            name.as_deref().filter(|name| *step > 0 && scenarios::lessons().any(|known| known == *name))
        {
            store::note(name, if step == count { Reached::Done } else { Reached::Step(*step) });
        }
    });
    let width = use_width();
    let Some(lesson) = lesson else { return Html::default() };
    let body = match session.current_step(session.answers()) {
        Some(current) => at_stop(&page, &current, step == count),
        None => beginning(&page),
    };
    let judged = session.is_judged();
    html! {
        <section class="lesson" aria-label="Lesson" data-judged={judged.to_string()}>
            if width != Width::Narrow {
                <div class="lesson-head">
                    if step > 0 { <b class="lesson-title">{ authored(&page, &session.recording().scenario().title) }</b> }
                    { ways::place(&page) }
                    { steps(&page, lesson, step) }
                </div>
            }
            <div class="lesson-body" role="group" aria-label="This step" tabindex="0" key={step}>{ body }</div>
            if width == Width::Narrow && page.mode() == Mode::Lesson { <Transport/> }
            <Ways/>
        </section>
    }
}

/// Whether a phone keeps the picture in place, so that feedback pushes the text under it and not the picture out of the window.
/// A comparison is too high for that, and the takeaways need the whole window.
pub(crate) fn pins_picture(page: &Page) -> bool {
    let session = page.session();
    session.current_step(session.answers()).is_some_and(|step| {
        let has_feedback = session.answers().answer(step.number).is_some()
            || step.task.is_some_and(|task| task.is_done || task.note.is_some());
        has_feedback && step.takeaways.is_empty() && !page.shows_two_runs()
    })
}

/// The panel before the first stop: the title and an introduction.
fn beginning(page: &Page) -> Html {
    let title = page.session().recording().scenario().title.clone();
    html! {
        <div class="lesson-told">
            <h2>{ authored(page, &title) }</h2>
            if page.depth() == Depth::Story {
                <div class="lesson-about" data-spoken=""><About/></div>
            } else {
                <p>{ "Next plays to the first step, and pauses there." }</p>
            }
        </div>
    }
}

/// The step's text, its question and its task.
fn at_stop(page: &Page, step: &LessonStep<'_>, is_last: bool) -> Html {
    // A task moves the clock within its step, and the takeaways wait for the last step's answer.
    let is_left = !step.is_here && step.task.is_none() && !is_last;
    let mistake = step.previous_mistake.as_ref().map(|mistake| html! { <b>{ mistake }</b> });
    let caveat = step.previous_caveat.as_ref().map(|caveat| html! { <>{ " " }<b>{ caveat }</b></> });
    let result = step
        .previous_result
        .map(|result| html! { <><b>{ "Done. " }</b>{ authored(page, result) }{ caveat }</> })
        .or(mistake);
    html! {
        <>
            <div class="lesson-told">
                { heading(page, step) }
                if let Some(result) = result { <p class="lesson-seen" data-spoken="">{ result }</p> }
                if let Some(say) = step.say { <p data-spoken="">{ authored(page, say) }</p> }
            </div>
            if let Some(question) = &step.stop.question {
                <div class={classes!("lesson-question", is_left.then_some("left"))}>{ self::question(page, step.number, question) }</div>
            }
            if let Some(task) = &step.task { { self::task(page, step.number, task) } }
            if is_last { { ending(page, step.takeaways) } }
        </>
    }
}

fn heading(page: &Page, step: &LessonStep<'_>) -> Html {
    let Some(name) = step.heading else {
        // The takeaways still need a heading above their own.
        return html! { <h2 class="off-screen">{ authored(page, &page.session().recording().scenario().title) }</h2> };
    };
    let begins_in_bold =
        Styled::parse(&step.stop.say).spans().first().is_some_and(|(_, tags)| tags.contains(&"strong"));
    let class = (begins_in_bold || step.stop.question.is_some()).then_some("redundant");
    html! { <h2 {class}>{ authored(page, name) }</h2> }
}

fn question(page: &Page, number: usize, question: &Question) -> Html {
    let chosen = page.session().answers().answer(number);
    let choices = (1..).zip(&question.choices).map(|(choice, text): (u32, &String)| {
        let text = authored(page, text);
        let is_right = choice == question.answer;
        let onclick = page.on(Intent::Answer(choice));
        let class = classes!("choice", (chosen.is_some() && is_right).then_some("right"));
        let pressed = (chosen == Some(choice)).to_string();
        html! { <button key={choice} type="button" {class} aria-pressed={pressed} {onclick}>{ text }</button> }
    });
    html! {
        <>
            <h3 id="lesson-question" data-spoken="">{ authored(page, &question.ask) }</h3>
            <Choices>{ for choices }</Choices>
            if let Some(chosen) = chosen {
                <Because key={chosen} verdict={LessonStep::verdict(question, chosen)} because={question.because.clone()}/>
            }
        </>
    }
}

/// The answers to a question. They are scrolled into view, since a small window may show only the button that skips them.
#[function_component]
fn Choices(props: &html::ChildrenProps) -> Html {
    let group = use_revealed();
    // The question is about the picture, which wins if there is no room for both.
    use_effect_with((), |()| show_picture());
    html! { <div ref={group} class="choices" role="group" aria-labelledby="lesson-question">{ props.children.clone() }</div> }
}

#[derive(Properties, PartialEq)]
pub(super) struct BecauseProps {
    pub(super) verdict: String,
    pub(super) because: String,
}

/// The verdict on an answer, and the reason. It is scrolled into view, since a small window may hide it.
#[function_component]
pub(super) fn Because(props: &BecauseProps) -> Html {
    let page = use_page();
    let told = use_revealed();
    html! { <p ref={told} class="lesson-because" data-spoken=""><b>{ markdown(&props.verdict) }{ " " }</b>{ authored(&page, &props.because) }</p> }
}

fn task(page: &Page, number: usize, task: &TaskState<'_>) -> Html {
    let onclick = {
        let (page, way) = (page.clone(), task.way.clone());
        Callback::from(move |_: MouseEvent| {
            match &way {
                Way::Select(nodes) => {
                    for node in nodes {
                        page.dispatch(UiAction::Select(Thing::Node(*node)));
                    }
                }
                Way::Vnodes(_) => page.dispatch(UiAction::NewRun),
                Way::Deeds(_) => {}
            }
            page.send(Action::SolveTask(number));
        })
    };
    let [lead, text] = task.text;
    let text = html! { <><b>{ lead }{ " " }</b>{ authored(page, text) }</> };
    html! {
        <div class="lesson-task">
            if task.is_done { <Note>{ text }</Note> } else { <p data-spoken="">{ text }</p> }
            if task.has_controls && page.depth() == Depth::Story { { controls::of_task(page, task) } }
            if let Some(note) = &task.note { <Note key={note.as_str()}><b>{ note }</b></Note> }
            if !task.is_done { <button type="button" {onclick}>{ "Do it for me" }</button> }
        </div>
    }
}

/// The feedback on a task. It is scrolled into view, since a small window may hide it.
#[function_component]
fn Note(props: &html::ChildrenProps) -> Html {
    let note = use_revealed();
    html! { <p ref={note} class="lesson-note" data-spoken="">{ props.children.clone() }</p> }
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

/// What to remember of the lesson, and what comes after it.
fn ending(page: &Page, takeaways: &[String]) -> Html {
    let session = page.session();
    let name = session.name();
    let ends_course = name == scenarios::ESSENTIALS.last().copied();
    html! {
        <>
            { self::takeaways(page, takeaways) }
            if let Some(next) = name.and_then(scenarios::lesson_after) {
                <p class="quiet">
                    if ends_course { { "That was the last of the essentials. Four design challenges apply them. " } }
                    { "Up next: " }{ scenarios::title(next) }
                </p>
            }
        </>
    }
}

pub(super) fn takeaways(page: &Page, takeaways: &[String]) -> Html {
    html! {
        if !takeaways.is_empty() {
            <div class="takeaways">
                <h3 data-spoken="To remember:">{ "To remember" }</h3>
                <ul>{ for takeaways.iter().map(|text| html! { <li data-spoken="">{ authored(page, text) }</li> }) }</ul>
            </div>
        }
    }
}
