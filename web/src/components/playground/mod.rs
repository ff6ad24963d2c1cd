//! The playground: put and get, the quorum, and the topics. An opened file has experiments in their place.

pub(super) mod experiments;

use super::opening;
use super::stage::request_path::RequestPath;
use super::stage::views::{ROOM_BESIDE, has_request_path};
use super::topic::Topics;
use super::widgets::about::About;
use super::workbench::quorum::QuorumControls;
use super::workbench::request::RequestForm;
use crate::components::widgets::markdown::authored;
use crate::hooks::{use_media, use_page};
use crate::scenarios;
use crate::state::Depth;
use experiments::Experiments;
use ringside_sim::import::Import;
use yew::prelude::*;

#[function_component]
pub(super) fn Playground() -> Html {
    let (page, wide) = (use_page(), use_media(ROOM_BESIDE));
    let lesson = opening::link(scenarios::QUORUMS, Depth::Story);
    let title = page.session().recording().scenario().title.clone();
    let summary = match title.as_str() {
        "" => "Your scenario".into(),
        Import::TITLE => "What the import assumed".into(),
        title => authored(&page, title),
    };
    html! {
        <div class="side playground">
            if !page.session().is_preloaded() {
                <details class="about panel">
                    <summary>{ summary }</summary>
                    <About/>
                </details>
            }
            <RequestForm/>
            <section class="panel numbers" aria-label="Quorum settings"><QuorumControls/></section>
            if page.session().is_preloaded() {
                <Topics/>
            } else {
                <section class="panel" aria-label="Experiments">
                    <h2>{ "See what happens" }</h2>
                    <Experiments/>
                </section>
                <p class="onward">{ "New to quorums? " }<a href={lesson}>{ "Take the lesson" }</a></p>
            }
            if !wide && has_request_path(&page) { <RequestPath/> }
        </div>
    }
}
