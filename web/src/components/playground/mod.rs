//! The playground: put and get, the quorum, and the lessons. An opened file has experiments in their place.

pub(super) mod experiments;
pub(super) mod rate;

use super::layout::{Width, use_width};
use super::lessons::list::LessonList;
use super::opening;
use super::stage::request_path::RequestPath;
use super::stage::views::has_request_path;
use super::stage::{bar, tabs::ViewTabs};
use super::widgets::about::About;
use super::workbench::quorum::{QuorumMeaning, QuorumSliders};
use super::workbench::request::{Apart, RequestForm};
use crate::components::widgets::markdown::authored;
use crate::hooks::{Page, use_page};
use crate::scenarios;
use crate::state::Depth;
use experiments::Experiments;
use ringside_sim::import::Import;
use yew::prelude::*;

const QUORUM: &str = "Quorum settings";

#[function_component]
pub(super) fn Playground() -> Html {
    let page = use_page();
    let width = use_width();
    let lesson = opening::link(scenarios::QUORUMS, Depth::Story);
    let title = page.session().recording().scenario().title.clone();
    let summary = match title.as_str() {
        "" => "Your scenario".into(),
        Import::TITLE => "What the import assumed".into(),
        title => authored(&page, title),
    };
    let about = html! {
        if !page.session().is_preloaded() {
            <details class="about panel">
                <summary>{ summary }</summary>
                <About/>
            </details>
        }
    };
    html! {
        <div class={classes!("side", "playground", page.compares().then_some("comparing"))}>
            if width == Width::Narrow {
                <RequestForm apart={Apart { beside: bar::beside_requests(&page), between: below_buttons(&page) }}/>
                <div class="panel"><QuorumMeaning/></div>
                { about }
            } else {
                { about }
                <RequestForm/>
                <section class="panel" aria-label={QUORUM}><QuorumSliders/><QuorumMeaning/></section>
            }
            if page.session().is_preloaded() {
                <LessonList/>
            } else {
                <section class="panel" aria-label="Experiments">
                    <h2>{ "See what happens" }</h2>
                    <Experiments/>
                </section>
                <p class="onward">{ "New to quorums? " }<a href={lesson}>{ "Take the lesson" }</a></p>
            }
            if width != Width::Wide && has_request_path(&page) {
                <RequestPath path={page.path()}/>
            }
        </div>
    }
}

/// What follows *Put* and *Get* in a narrow window. The sliders come first, so that they are in view with the whole picture.
fn below_buttons(page: &Page) -> Html {
    html! {
        <>
            <section class="panel" aria-label={QUORUM}><QuorumSliders/></section>
            <ViewTabs/>
            if !page.compares() && !page.session().shows_guarantees() {
                <div class="view-controls">
                    <div class="stage-bar">{ bar::controls(page, Width::Narrow) }</div>
                    { bar::legend(page) }
                </div>
            }
        </>
    }
}
