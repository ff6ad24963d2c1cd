//! A lesson's Back and Next, and the keys that do the same.

use super::onward::Onward;
use crate::components::scrolling::{show_picture, use_step_in_view};
use crate::components::widgets::icons::{self, icon};
use crate::components::widgets::markdown::authored;
use crate::hooks::{Page, use_page, use_window_keys};
use crate::scenarios;
use ringside_player::{Action, Intent, Seek};
use yew::prelude::*;

/// Back, Next and Reset, below the picture.
#[function_component]
pub(crate) fn LessonBar() -> Html {
    let page = use_page();
    let [back, next] = use_paging(&page);
    use_step_in_view(&page);
    let onreset = {
        let page = page.clone();
        move |_: MouseEvent| reset(&page)
    };
    let session = page.session();
    let count = session.lesson().map_or(0, |lesson| lesson.stops.len());
    let label = if session.has_next_in_lesson() { "Next" } else { Onward::of(&page).label() };
    html! {
        <section class="transport" aria-label="Transport">
            <button type="button" class="square" aria-label="Back" title="Back" onclick={back.reform(|_| ())}>{ icon(icons::BACK) }</button>
            <button type="button" class="next-step primary" data-leads-on="" onclick={next.reform(|_| ())}>{ label }</button>
            <span class="lesson-place">
                <b>{ authored(&page, &session.recording().scenario().title) }</b>{ " " }
                <span class="quantity">{ progress(session.shown_step(), count) }</span>
            </span>
            <button type="button" class="minor" onclick={onreset}>{ "Reset" }</button>
        </section>
    }
}

/// The workbench's Back and Next. Its reader has every control, so Next neither answers a question nor does a task.
#[function_component]
pub(super) fn Ways() -> Html {
    let page = use_page();
    let [back, next] = use_paging(&page);
    let session = page.session();
    let label = session.forward_label(session.answers(), Onward::of(&page).label());
    // A pinned bar could hide an answer to an open question.
    let is_pinned = session.playing() || !page.selection().quiz;
    html! {
        <div class={classes!("lesson-ways", is_pinned.then_some("pinned"))}>
            <button type="button" onclick={back.reform(|_| ())}>{ "Back" }</button>
            <button type="button" class="primary" data-leads-on="" onclick={next.reform(|_| ())}>{ label }</button>
        </div>
    }
}

/// A step's place in its lesson.
pub(super) fn progress(step: usize, count: usize) -> String {
    if step == 0 { format!("{count} steps") } else { format!("step {step} of {count}") }
}

/// What Back and Next do. Page Up and Page Down do the same, wherever the focus is.
#[hook]
fn use_paging(page: &Page) -> [Callback<()>; 2] {
    let back = page.on(Seek::PreviousStop).reform(|()| show_picture());
    let next = {
        let page = page.clone();
        Callback::from(move |()| go_on(&page))
    };
    let [on_page_up, on_page_down] = [back.clone(), next.clone()];
    use_window_keys((), move |(), key| {
        match key {
            "PageDown" => on_page_down.emit(()),
            "PageUp" => on_page_up.emit(()),
            _ => return false,
        }
        true
    });
    [back, next]
}

fn go_on(page: &Page) {
    let next = {
        let session = page.session();
        if session.is_workbench() {
            (!session.is_lesson_over(session.answers())).then(|| Seek::NextStop.into())
        } else {
            session.has_next_in_lesson().then_some(Intent::NextInLesson)
        }
    };
    match next {
        Some(intent) => page.send(intent),
        None => Onward::of(page).go(page),
    }
    if page.session().is_workbench() {
        show_picture();
    }
}

/// Takes back the choices of the last stop or, without any, begins the lesson again.
fn reset(page: &Page) {
    let has_chosen = page.session().tuning().is_some_and(|tuning| !tuning.choices().is_empty());
    if has_chosen {
        return page.send(Intent::ResetChoices);
    }
    page.send(Action::StartOver);
    if page.scenario().is_some_and(|name| scenarios::first_step(&name) > 0) {
        page.send(Seek::Stop(0));
    }
}
