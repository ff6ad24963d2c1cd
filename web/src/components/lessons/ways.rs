//! A lesson's Back and Next, and the keys that do the same.

use crate::components::layout::{Width, use_width};
use crate::components::opening;
use crate::components::scrolling::{show_at_top, show_picture};
use crate::hooks::{Page, use_page, use_window_keys};
use crate::scenarios;
use crate::state::{Mode, Screen};
use ringside_player::{Action, Seek};
use yew::prelude::*;

/// The row of both buttons. In a narrow window it is a pinned bar, which also has the count of steps.
#[function_component]
pub(super) fn Ways() -> Html {
    let page = use_page();
    let is_narrow = use_width() == Width::Narrow;
    let is_below_picture = is_narrow && page.mode() == Mode::Lesson;
    let show_step = move || if is_below_picture { show_at_top("main") } else { show_picture() };
    // Playback and links lead to a step too. This scroll comes after those to the step's answers or feedback, and overrides them.
    use_effect_with(page.session().lesson_step(), move |step| {
        if is_below_picture && *step > 0 {
            show_step();
        }
    });
    let onward = Onward::of(&page);
    let depth = page.depth();
    let back = page.on(Seek::PreviousStop).reform(move |()| show_step());
    let next = match onward {
        None => page.on(Seek::NextStop).reform(move |()| show_step()),
        Some(Onward::Beginning) => page.on(Action::StartOver).reform(move |()| show_step()),
        Some(Onward::Lesson(name)) => Callback::from(move |()| opening::go_to(name, depth)),
        Some(Onward::Index) => Callback::from(|()| opening::show(Screen::Lessons)),
    };
    {
        let back = back.clone();
        let next = next.clone();
        use_window_keys((onward, depth, is_below_picture), move |_, key| {
            match key {
                "PageDown" => next.emit(()),
                "PageUp" => back.emit(()),
                _ => return false,
            }
            true
        });
    }
    let session = page.session();
    let forward = session.forward_label(session.answers(), onward.map_or("", Onward::label));
    // A pinned bar could hide an answer to an open question.
    let is_pinned = session.playing() || !page.selection().quiz;
    html! {
        <div class={classes!("lesson-ways", is_pinned.then_some("pinned"))}>
            if is_narrow { { place(&page) } }
            <button type="button" onclick={back.reform(|_| ())}>{ "Back" }</button>
            <button type="button" class="primary" data-leads-on="" onclick={next.reform(|_| ())}>{ forward }</button>
        </div>
    }
}

/// The lesson's place in the course, and the step's place in the lesson.
pub(super) fn place(page: &Page) -> Html {
    let count = page.session().lesson().map_or(0, |lesson| lesson.stops.len());
    let progress = match page.session().lesson_step() {
        0 => format!("{count} steps"),
        step => format!("step {step} of {count}"),
    };
    let lesson = scenarios::place(page.scenario().as_deref());
    html! { <span class="lesson-place">{ lesson }{ ", " }<span class="quantity">{ progress }</span></span> }
}

/// Where the forward button leads at the end of a lesson.
#[derive(Clone, Copy, PartialEq)]
enum Onward {
    Lesson(&'static str),
    Index,
    /// Back to the start of the same lesson, since a visitor's own file has no next lesson.
    Beginning,
}

impl Onward {
    /// `None` until the lesson is over.
    fn of(page: &Page) -> Option<Self> {
        let session = page.session();
        let after = |name: &str| scenarios::lesson_after(name).map_or(Self::Index, Self::Lesson);
        session
            .is_lesson_over(session.answers())
            .then(|| page.scenario().as_deref().map_or(Self::Beginning, after))
    }

    fn label(self) -> &'static str {
        match self {
            Self::Lesson(name) if scenarios::CHALLENGES.contains(&name) => "Design challenges",
            Self::Lesson(_) => "Next lesson",
            Self::Index => "All lessons",
            Self::Beginning => "Start again",
        }
    }
}
