//! What a step of a lesson offers its reader: a question, a task, or the takeaways.

use super::controls;
use crate::components::scrolling::{show_picture, use_revealed};
use crate::components::widgets::markdown::{authored, markdown};
use crate::hooks::{Page, use_page};
use crate::scenarios;
use crate::state::{Depth, UiAction};
use ringside_player::{Action, Intent, LessonStep, TaskState};
use ringside_scene::Thing;
use ringside_sim::lesson::{Question, Way};
use yew::prelude::*;

pub(super) fn question(page: &Page, number: usize, question: &Question) -> Html {
    let chosen = page.session().answers().answer(number);
    let is_shown = page.session().answers().is_shown(number);
    let verdict = |chosen: u32| {
        if is_shown {
            format!("The answer is “{}”.", question.choices[question.answer as usize - 1])
        } else {
            LessonStep::verdict(question, chosen)
        }
    };
    let choices = (1..).zip(&question.choices).map(|(choice, text): (u32, &String)| {
        let text = authored(page, text);
        let is_right = choice == question.answer;
        let onclick = page.on(Intent::Answer(choice));
        let class = classes!("choice", (chosen.is_some() && is_right).then_some("right"));
        let pressed = (chosen == Some(choice) && !is_shown).to_string();
        html! { <button key={choice} type="button" {class} aria-pressed={pressed} {onclick}>{ text }</button> }
    });
    html! {
        <div class="lesson-question">
            <h3 id="lesson-question" data-spoken="">{ authored(page, &question.ask) }</h3>
            <Choices>{ for choices }</Choices>
            if let Some(chosen) = chosen {
                <Because key={chosen} verdict={verdict(chosen)} because={question.because.clone()}/>
            }
        </div>
    }
}

/// The answers to a question. They are scrolled into view, since a small window may hide them.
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

pub(super) fn task(page: &Page, number: usize, task: &TaskState<'_>) -> Html {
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
    // Outside the workbench, Next does a task that the reader has not tried.
    let has_button = !task.is_done && (page.depth() == Depth::Explore || task.note.is_some());
    let [lead, text] = task.text;
    let text = html! { <><b>{ lead }{ " " }</b>{ authored(page, text) }</> };
    html! {
        <div class="lesson-task">
            if task.is_done { <Note>{ text }</Note> } else { <p data-spoken="">{ text }</p> }
            if task.has_controls && page.depth() == Depth::Story { { controls::of_task(page, task) } }
            if let Some(note) = &task.note { <Note key={note.as_str()}><b>{ note }</b></Note> }
            if has_button { <button type="button" {onclick}>{ "Do it for me" }</button> }
        </div>
    }
}

/// The feedback on a task. It is scrolled into view, since a small window may hide it.
#[function_component]
fn Note(props: &html::ChildrenProps) -> Html {
    let note = use_revealed();
    html! { <p ref={note} class="lesson-note" data-spoken="">{ props.children.clone() }</p> }
}

/// What to remember of the lesson, and what comes after it.
pub(super) fn ending(page: &Page, takeaways: &[String]) -> Html {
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

/// The [`ending`], which is scrolled into view when *Next* leads to it.
#[function_component]
pub(super) fn Conclusion() -> Html {
    let page = use_page();
    let conclusion = use_revealed();
    let session = page.session();
    html! { <div ref={conclusion} class="lesson-told">{ ending(&page, session.recording().file().takeaways()) }</div> }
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
