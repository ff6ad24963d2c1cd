//! The author's texts in a lecture.

use super::offer::takeaways;
use crate::components::widgets::about::paragraphs;
use crate::components::widgets::markdown::authored;
use crate::hooks::Page;
use ringside_scene::narrate;
use ringside_sim::lesson::Question;
use yew::prelude::*;

/// A lesson's slide or, without a lesson, the text of the scenario's latest step.
pub(crate) fn slide(page: &Page) -> Html {
    let session = page.session();
    let words = |text: &str| {
        html! { if !text.is_empty() { <div class="lecture-words" data-spoken="">{ paragraphs(page, text) }</div> } }
    };
    let Some(slide) = session.lecture_slide() else {
        let said = page.with_view(|view| narrate::said(view).map(str::to_owned));
        return words(&said.filter(|_| session.lesson().is_none()).unwrap_or_default());
    };
    let prompt = |text: &str| html! { <p class="lecture-prompt" data-spoken="">{ authored(page, text) }</p> };
    let mut parts = vec![words(slide.text)];
    if let Some(question) = slide.question {
        parts.extend([prompt(&question.ask), choices(page, question, slide.has_answer)]);
        parts.extend(slide.has_answer.then(|| words(&question.because)));
    }
    parts.extend(slide.task.map(prompt));
    parts.push(takeaways(page, slide.takeaways));
    parts.into_iter().collect()
}

/// The list of choices, or only the right one.
fn choices(page: &Page, question: &Question, has_answer: bool) -> Html {
    let shown = (1..).zip(&question.choices).filter(|(number, _)| !has_answer || *number == question.answer);
    html! {
        <ol class={if has_answer { "lecture-choices answer" } else { "lecture-choices" }}>
            { for shown.map(|(_, choice)| html! { <li data-spoken={has_answer.then_some("")}>{ authored(page, choice) }</li> }) }
        </ol>
    }
}
