//! Which parts the page has in each mode, and their order in the document.
//!
//! A narrow window shows the parts in that order, so the focus follows what is seen. A wide one places them in a grid. Both are
//! in static/styles/page.css.

use super::announcer::Announcer;
use super::dialogs::{self, drop_target::DropTarget};
use super::editor::Editor;
use super::header::{bar::Header, lecture::Lecture};
use super::lessons::{
    bar::LessonBar,
    challenge::Challenge,
    index::Index,
    recap::Recap,
    step::{self, Lesson},
};
use super::playground::Playground;
use super::stage::{narration::Narration, tabs::ViewTabs, views::Theatre};
use super::transport::bar::Transport;
use super::widgets::staggered::Staggered;
use super::workbench::{self, panels::Panels};
use crate::hooks::{Page, use_checks, use_media, use_page};
use crate::state::{Mode, Panel, Screen};
use yew::prelude::*;

/// The classes of window width for which the page has different elements. The style sheets have the same breakpoints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Width {
    /// The parts follow each other, and the document scrolls.
    Narrow,
    /// The controls have a column beside the stage.
    Medium,
    /// The ring's panel has a column too.
    Wide,
}

#[hook]
pub(super) fn use_width() -> Width {
    let is_narrow = use_media("(max-width: 56.24em)");
    let is_wide = use_media("(min-width: 75em)");
    match (is_narrow, is_wide) {
        (true, _) => Width::Narrow,
        (false, false) => Width::Medium,
        (false, true) => Width::Wide,
    }
}

/// A child of the page's `main` element.
#[derive(Clone, Copy, Debug)]
enum Part {
    Tabs,
    Caption,
    Stage,
    Transport,
    Playground,
    Lesson,
    Challenge,
    PanelChoice,
    Workbench,
    LessonBar,
}

impl Part {
    const fn all(mode: Mode, width: Width) -> &'static [Self] {
        use Part::{
            Caption, Challenge, Lesson, LessonBar, PanelChoice, Playground, Stage, Tabs, Transport, Workbench,
        };
        match (mode, width) {
            // The narrow playground has the tabs among its controls, below the sliders.
            (Mode::Playground, Width::Narrow) => &[Caption, Stage, Playground, Transport],
            (Mode::Playground, _) => &[Tabs, Caption, Stage, Transport, Playground],
            (Mode::Lesson, Width::Narrow) => &[Tabs, Caption, Stage, Lesson, LessonBar],
            (Mode::Lesson, _) => &[Lesson, Tabs, Caption, Stage, LessonBar],
            (Mode::Challenge, _) => &[Challenge, Tabs, Caption, Stage, Transport],
            (Mode::Workbench, Width::Narrow) => {
                &[Tabs, Caption, Stage, PanelChoice, Lesson, Workbench, Transport]
            }
            (Mode::Workbench, _) => &[Lesson, Tabs, Caption, Stage, Transport, Workbench],
            (Mode::Lecture, Width::Narrow) => &[Tabs, Stage, Caption],
            (Mode::Lecture, _) => &[Caption, Tabs, Stage],
            (Mode::Screen(_), _) => &[],
        }
    }

    /// The part with its key, by which it keeps its state when the order changes.
    fn html(self) -> Html {
        let key = self as u8;
        let (turn, part): (usize, Html) = match self {
            Self::Tabs => (1, html! { <ViewTabs/> }),
            Self::Caption => (0, html! { <Narration/> }),
            Self::Stage => (1, html! { <Theatre/> }),
            Self::Transport => (0, html! { <Transport/> }),
            Self::Playground => (2, html! { <Playground/> }),
            Self::Lesson => (0, html! { <Lesson/> }),
            Self::Challenge => (2, html! { <Challenge/> }),
            Self::PanelChoice => (4, html! { <Panels/> }),
            // The workbench's panels have turns of their own.
            Self::Workbench => return html! { <key={key}>{ workbench::panels() }</> },
            Self::LessonBar => (0, html! { <LessonBar/> }),
        };
        html! { <Staggered {key} {turn}>{ part }</Staggered> }
    }
}

pub(super) fn layout(page: &Page, width: Width) -> Html {
    let mode = page.mode();
    let is_taught = page.session().lesson().is_some();
    let is_lecture = mode == Mode::Lecture;
    let class = match mode {
        Mode::Screen(screen) => return with_screen(page, screen),
        Mode::Playground | Mode::Lecture => "main story",
        Mode::Lesson if step::pins_picture(page) => "main story learning picture-pinned",
        Mode::Lesson if page.session().stop_here().is_some_and(|stop| stop.question.is_some()) => {
            "main story learning asks"
        }
        Mode::Lesson => "main story learning",
        Mode::Challenge => "main story taught designing",
        Mode::Workbench if is_taught => "main bench taught",
        Mode::Workbench => "main bench",
    };
    let is_lesson_compared = mode == Mode::Lesson && page.shows_two_runs();
    html! {
        <div class={classes!("page", is_lecture.then_some("lecture"), is_lesson_compared.then_some("lesson-compared"))}>
            <Staggered turn=4>if is_lecture { <Lecture/> } else { <Header/> }</Staggered>
            <main {class} data-panel={Panel::shown(page.ui.panel, is_taught).name()}
                aria-busy={page.handle.busy().then_some("true")}>
                { for Part::all(mode, width).iter().map(|part| part.html()) }
            </main>
            // The playground shows no verdicts, and a challenge has its own.
            if !matches!(mode, Mode::Playground | Mode::Challenge) { <Checks/> }
            { dialogs::open(page) }
            <DropTarget/>
            <Announcer/>
        </div>
    }
}

fn with_screen(page: &Page, screen: Screen) -> Html {
    html! {
        <div class="page">
            <Staggered turn=4><Header/></Staggered>
            { match screen {
                Screen::Lessons => html! { <Index/> },
                Screen::Recap => html! { <Recap/> },
                Screen::Editor => html! { <Editor/> },
            } }
            { dialogs::open(page) }
        </div>
    }
}

/// Runs the checkers in the worker for as long as this component is mounted.
#[function_component]
fn Checks() -> Html {
    let page = use_page();
    use_checks(&page.handle, page.revisions[0]);
    Html::default()
}
