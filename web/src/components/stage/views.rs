//! The stage. A view has three canvases, which are repainted at different rates, buttons over its nodes, and a text
//! alternative.

use super::actions::Actions;
use super::charts::ChartsTab;
use super::column::Column;
use super::gestures::{Gestures, use_gestures};
use super::handles::Handles;
use super::nodes::Nodes;
use super::pointer::Pointer;
use super::{bar, close_up, datacenters, tabs};
use crate::components::guarantees::{Guarantees, Memory};
use crate::components::layout::{Width, use_width};
use crate::components::workbench::request::sentence;
use crate::hooks::{Page, use_page, use_picture, use_size};
use crate::keys;
use crate::paint::Layer;
use crate::state::Mode;
use ringside_player::Intent;
use ringside_scene::{Movable, Point, Presentation, Size, StageView, View, narrate, text};
use yew::prelude::*;

/// The most messages that are listed one by one; a last line counts the others.
const MOST_LISTED: usize = 50;

/// What the open tab shows: a view, a comparison or the guarantees.
#[function_component]
pub(crate) fn Theatre() -> Html {
    let page = use_page();
    let memory = use_mut_ref(Memory::default);
    let tab = tabs::open_tab(&page);
    html! {
        <div class="theatre" id={tabs::panel_id()} role={tab.is_some().then_some("tabpanel")} aria-labelledby={tab}>
            if page.session().shows_guarantees() {
                <Guarantees {memory}/>
            } else if page.shows_two_runs() {
                <Compared/>
            } else {
                <Stage/>
            }
        </div>
    }
}

#[function_component]
fn Stage() -> Html {
    let (page, stage) = (use_page(), use_node_ref());
    let (section, gauge) = (use_node_ref(), use_node_ref());
    let (whole, panel) = (use_size(&section), use_size(&gauge));
    let (size, view) = (use_size(&stage), page.view());
    let Gestures { onpointerdown, onpointermove, onpointerup, onpointercancel, line, selected, is_zoomed } =
        use_gestures(&page, &stage, size);
    let width = use_width();
    // The narrow playground has the view's controls below its sliders.
    let has_controls = width != Width::Narrow || page.mode() != Mode::Playground;
    let beside = width == Width::Wide && !page.ui.lecture;
    // The workbench and a challenge have no room for a further column, so their pictures include the panel.
    let has_column = beside && matches!(page.mode(), Mode::Playground | Mode::Lesson);
    let has_panel = |view: StageView| has_column && page.with_staged_scene(|scene| view.has_panel(scene));
    let ring_has_panel = has_panel(StageView::RING) || beside && has_request_path_in(&page, StageView::RING);
    let panel_share = if ring_has_panel { panel.width / whole.width } else { 0.0 };
    page.stage
        .present(Presentation::default().live().with_ring_panel(panel_share).with_panel_apart(has_column));
    let is_worst_case = view == StageView::QUORUM || page.shows_what_if();
    let (playing, skipping) = (page.session().playing(), page.session().skipping());
    let (empty, lines) =
        page.with_scene(|scene| (view.empty(scene), if playing { Vec::new() } else { view.describe(scene) }));
    html! {
        <section class={classes!("ring", is_worst_case.then_some("worst-case"))} ref={section}
            aria-label={view.title()} tabindex="0" onkeydown={keys::listener(&page)}>
            <div class="panel-gauge" ref={gauge}/>
            <div class={classes!("stage", is_zoomed.then_some("zoomed"))} ref={stage}
                {onpointerdown} {onpointermove} {onpointerup} {onpointercancel}>
                if let Some(why) = empty {
                    <div class="empty"><p>{ sentence(why) }</p>{ bar::offer(&page, view) }</div>
                } else if view == StageView::CHARTS {
                    // These charts get their prediction from the worker, and have a table of staleness.
                    <div class="exhibit tab-panel" role="group" aria-label="Latency and staleness" tabindex="0"><ChartsTab height={size.height}/></div>
                } else {
                    <Canvases {size} {line} {selected} panel={if beside && has_request_path(&page) { panel.width } else { 0.0 }}/>
                }
                if let Some(span) = skipping { <p class="skipping">{ format!("Skipping {}", text::rounded(span)) }</p> }
            </div>
            if beside { <Column has_panel={has_panel(view)}/> }
            if !playing {
                { alternative(lines) }
                { page.with_view(in_flight) }
            }
            <div class="stage-bar">
                <Nodes {size} beside=true/>
                if has_controls { { bar::controls(&page, width) } }
            </div>
            if has_controls { { bar::legend(&page) } }
        </section>
    }
}

/// Whether the request's path belongs to the view on the stage.
pub(crate) fn has_request_path(page: &Page) -> bool {
    has_request_path_in(page, page.view()) && !page.shows_what_if() && !has_timeline(page)
}

/// Whether the playground's panel has the timeline of a workload, which takes the room of the request's path.
pub(super) fn has_timeline(page: &Page) -> bool {
    let view = page.view();
    page.mode() == Mode::Playground && page.with_staged_scene(|scene| view.has_timeline(scene))
}

fn has_request_path_in(page: &Page, view: StageView) -> bool {
    let home = StageView::home(page.session().recording().setup());
    page.mode() == Mode::Playground && !page.compares() && !page.session().shows_guarantees() && view == home
}

/// Both sides of a comparison.
/// Nothing in them can be selected, so in the playground a press ends the comparison and returns to the interactive run.
#[function_component]
fn Compared() -> Html {
    let page = use_page();
    let layers = [
        use_picture(Layer::Ring, None),
        use_picture(Layer::Position, None),
        use_picture(Layer::Moment, None),
    ];
    let view = page.view();
    let lines = page.session().pair(|pair| pair.describe(view)).filter(|_| !page.session().playing());
    let touch = if page.mode() == Mode::Playground { page.on(Intent::Touch(None)) } else { Callback::noop() };
    let onclick = touch.reform(|_: MouseEvent| ());
    // A finger may be about to scroll or to pinch, so only its tap counts.
    let onpointerdown = Callback::from(move |event: PointerEvent| {
        if event.button() == 0 && event.pointer_type() != "touch" {
            touch.emit(());
        }
    });
    html! {
        <section class="ring compared" aria-label="Comparison" tabindex="0" onkeydown={keys::listener(&page)}>
            <div class="stage" {onclick} {onpointerdown}>
                { for layers.map(|layer| html! { <canvas ref={layer} aria-hidden="true"/> }) }
            </div>
            // This slot stays in the tree even when empty. Otherwise Yew would replace the canvases, and the new ones are not painted.
            if let Some(lines) = lines { { alternative(lines) } }
        </section>
    }
}

fn alternative(lines: Vec<String>) -> Html {
    html! { <ul class="off-screen" aria-label="In this picture">{ for lines.into_iter().map(|line| html! { <li>{ line }</li> }) }</ul> }
}

#[derive(Properties, PartialEq)]
struct CanvasesProps {
    size: Size,
    /// The line that is being drawn across the ring.
    line: Option<[Point; 2]>,
    selected: Option<Movable>,
    /// The width of the panel beside the stage.
    panel: f64,
}

#[function_component]
fn Canvases(props: &CanvasesProps) -> Html {
    let page = use_page();
    let base = use_picture(Layer::Ring, None);
    let still = use_picture(Layer::Position, None);
    let moving = use_picture(Layer::Moment, None);
    let view = page.view();
    let (size, fit) = view.fit(props.size);
    let Pointer { onclick, onmousemove, onmouseleave } = Pointer::new(&page, view, size, Some(fit));
    let (class, title) = close_up::hint(&page);
    // A lesson's texts would not be true of a run with other faults or requests.
    let follows_lesson = page.session().lesson().is_some() && page.mode() != Mode::Workbench;
    let has_buttons = view == StageView::DATACENTERS && !follows_lesson && !page.session().is_close_up();
    html! {
        <>
            <canvas ref={base} aria-hidden="true"/>
            <canvas ref={still} aria-hidden="true"/>
            <canvas ref={moving} aria-hidden="true" {class} {title} {onclick} {onmousemove} {onmouseleave}/>
            <Handles room={props.size} line={props.line} selected={props.selected.clone()}/>
            <Nodes size={props.size}/>
            <Actions room={props.size} panel={props.panel}/>
            if has_buttons { { datacenters::buttons(&page, size) } }
        </>
    }
}

/// The messages in flight as sentences, for screen readers.
fn in_flight(view: &View<'_>) -> Html {
    let (messages, all) = narrate::under_way(view, MOST_LISTED);
    let rest = all.saturating_sub(messages.len());
    html! {
        <ul class="off-screen" aria-label="Messages in flight">
            { for messages.into_iter().map(|(id, told)| html! {
                <li key={id.0} aria-current={(view.selection.message == Some(id)).then_some("true")}>{ told }</li>
            }) }
            if rest > 0 { <li>{ format!("and {rest} more") }</li> }
        </ul>
    }
}
