//! The stage and its tabs. A view has three canvases, which are repainted at different rates, buttons over its nodes, and a text
//! alternative.

use super::actions::Actions;
use super::availability::Survival;
use super::gestures::{Gestures, use_gestures};
use super::handles::Handles;
use super::legend::Legend;
use super::nodes::Nodes;
use super::pointer::Pointer;
use super::request_path::RequestPath;
use super::{bar, datacenters};
use crate::components::guarantees::{self, Guarantees, Memory};
use crate::components::inspector::charts::ChartsTab;
use crate::components::widgets::tabs::Tabs;
use crate::components::workbench::quorum_table::TradeOffs;
use crate::components::workbench::request::sentence;
use crate::hooks::{Page, use_media, use_page, use_picture, use_size};
use crate::keys;
use crate::paint::Layer;
use crate::state::Mode;
use ringside_player::{Action, Intent};
use ringside_scene::{Movable, Point, Presentation, Size, StageView, View, narrate, text};
use yew::prelude::*;

/// The most messages that are listed one by one; a last line counts the others.
const MOST_LISTED: usize = 50;
/// The media query for windows wide enough for a panel beside the picture.
pub(crate) const ROOM_BESIDE: &str = "(min-width: 75em)";

#[function_component]
pub(crate) fn StageViews() -> Html {
    let page = use_page();
    let memory = use_mut_ref(Memory::default);
    let shows_more = use_state_eq(|| false);
    let stage = if page.session().pair(|_| ()).is_some() {
        html! { <Compared/> }
    } else {
        html! { <Stage/> }
    };
    // A topic, a lesson and a challenge choose the view themselves.
    if matches!(page.mode(), Mode::Topic | Mode::Lesson | Mode::Challenge | Mode::Lecture)
        && page.session().chosen_view().is_none()
        && !page.session().shows_guarantees()
    {
        return html! { <div class="theatre">{ stage }</div> };
    }
    let shown = page.view();
    let is_folded = page.mode() == Mode::Playground && !*shows_more;
    let offered = |view: &StageView| {
        let is_common = [StageView::RING, StageView::QUORUM, StageView::SEQUENCE].contains(view);
        *view == shown || (is_common || !is_folded) && view.has_tab(page.session().recording().setup())
    };
    let views: Vec<StageView> = StageView::ALL.iter().copied().filter(offered).collect();
    let has_guarantees =
        !is_folded || page.session().shows_guarantees() || page.session().set_aside().is_some();
    let names: Vec<_> =
        views.iter().map(|view| view.title()).chain(has_guarantees.then_some(guarantees::TITLE)).collect();
    let last = views.len();
    let open =
        views.iter().position(|view| *view == shown && !page.session().shows_guarantees()).unwrap_or(last);
    let chooser = page.clone();
    let choose = Callback::from(move |at: usize| match views.get(at) {
        Some(view) => chooser.send(Intent::View(Some(*view))),
        None => guarantees::open(&chooser),
    });
    html! {
        <div class="theatre">
            <Tabs label="View" {names} {open} choose={choose.clone()} focusable=false>
                if page.session().shows_guarantees() { <Guarantees {memory}/> } else { { stage } }
            </Tabs>
            if page.mode() == Mode::Playground {
                <button type="button" class="more-views" aria-label="More views" aria-expanded={shows_more.to_string()}
                    onclick={move |_| shows_more.set(!*shows_more)}>{ "More" }</button>
            }
            if page.session().set_aside().is_some() {
                <button type="button" class="follow primary" onclick={choose.reform(move |_| last)}>{ "Back to your run" }</button>
            } else if page.compares() && page.mode() == Mode::Playground {
                <button type="button" class="follow back" onclick={page.on(Action::EndComparison)}>{ "Back to your run" }</button>
            } else if page.session().chosen_view().is_some() && !page.session().keeps_tab() {
                <button type="button" class="follow" title="Let the stage follow what is being narrated"
                    onclick={page.on(Intent::View(None))}>{ "Follow" }</button>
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
    let beside = use_media(ROOM_BESIDE) && !page.ui.lecture;
    // The workbench and a challenge have no room for a further column, so their pictures include the panel.
    let has_column = beside && matches!(page.mode(), Mode::Playground | Mode::Topic | Mode::Lesson);
    let has_panel = |view: StageView| has_column && page.with_staged_scene(|scene| view.has_panel(scene));
    let ring_has_panel = has_panel(StageView::RING) || beside && has_request_path_in(&page, StageView::RING);
    let panel_share = if ring_has_panel { panel.width / whole.width } else { 0.0 };
    page.stage.present(Presentation::default().with_ring_panel(panel_share).with_panel_apart(has_column));
    // The trade-off table describes the run's settings, so it is hidden while a reader tries others in a topic or figure.
    let has_trade_offs = beside
        && view == StageView::QUORUM
        && page.mode() != Mode::Topic
        && page.session().tuning().is_none();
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
                    <div class="exhibit tab-panel" role="group" aria-label="Latency and staleness" tabindex="0"><ChartsTab/></div>
                } else {
                    <Canvases {size} {line} {selected} panel={if beside && has_request_path(&page) { panel.width } else { 0.0 }}/>
                }
                if let Some(span) = skipping { <p class="skipping">{ format!("Skipping {}", text::rounded(span)) }</p> }
            </div>
            if has_panel(view) { <RingPanel/> }
            if has_trade_offs { <TradeOffs/> }
            if beside && page.shows_what_if() { <div class="what-if"><div class="buttons">{ bar::watch(&page) }</div><TradeOffs folded=true/></div>
            }
            if beside && has_request_path(&page) { <RequestPath beside=true/> }
            if !playing {
                { alternative(lines) }
                { page.with_view(in_flight) }
            }
            <div class="stage-bar">
                <Nodes {size} beside=true/>
                { bar::controls(&page, view, empty.is_some(), beside) }
                if view == StageView::DATACENTERS && matches!(page.mode(), Mode::Playground | Mode::Workbench) { <Survival/> }
            </div>
            if view == StageView::RING && !matches!(page.mode(), Mode::Topic | Mode::Lecture) { <Legend/> }
        </section>
    }
}

/// The verdict and the table of the nodes. The picture's text alternative includes them.
#[function_component]
fn RingPanel() -> Html {
    let canvas = use_picture(Layer::Panel, None);
    html! { <div class="ring-panel"><canvas ref={canvas} aria-hidden="true"/></div> }
}

/// Whether the request's path belongs to the view on the stage.
pub(crate) fn has_request_path(page: &Page) -> bool {
    has_request_path_in(page, page.view()) && !page.shows_what_if()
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
    html! {
        <>
            <canvas ref={base} aria-hidden="true"/>
            <canvas ref={still} aria-hidden="true"/>
            <canvas ref={moving} aria-hidden="true" {onclick} {onmousemove} {onmouseleave}/>
            <Handles room={props.size} line={props.line} selected={props.selected.clone()}/>
            <Nodes size={props.size}/>
            <Actions room={props.size} panel={props.panel}/>
            if view == StageView::DATACENTERS { { datacenters::buttons(&page, size) } }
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
