//! The controls below the picture. Their row is always reserved, so they never cover the picture, and move it only if they wrap.

use super::availability::Survival;
use super::legend::Legend;
use crate::components::layout::Width;
use crate::components::playground::experiments;
use crate::components::scrolling;
use crate::components::widgets::controls::Slider;
use crate::components::workbench::node_actions::NodeActions;
use crate::components::workbench::request;
use crate::components::workbench::settings::VNODES;
use crate::handle::busy;
use crate::hooks::Page;
use crate::scenarios;
use crate::state::{Mode, UiAction};
use ringside_core::Config;
use ringside_player::{Action, Intent, Request, RingChange};
use ringside_scene::{Experiment, StageView};
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::{Act, ConfigChange};
use yew::prelude::*;

const HIDDEN: &str = "Other requests are hidden. They still change the nodes’ values.";

/// The controls of the view on the stage.
pub(in crate::components) fn controls(page: &Page, width: Width) -> Html {
    let view = page.view();
    let own = match page.mode() {
        Mode::Lesson | Mode::Lecture => return super::knobs::knobs(page),
        Mode::Challenge | Mode::Screen(_) => return Html::default(),
        Mode::Workbench => html! { <NodeActions/> },
        Mode::Playground if page.session().is_close_up() => html! { <p class="quiet">{ HIDDEN }</p> },
        Mode::Playground if page.with_scene(|scene| view.empty(scene)).is_some() => Html::default(),
        Mode::Playground if view.shared() == StageView::QUORUM => of_worst_case(page, width),
        Mode::Playground if view == StageView::REBALANCING => {
            html! { <>{ vnodes(page) }{ offer(page, view) }</> }
        }
        Mode::Playground if view == StageView::RING => html! {
            <>
                <div class="offers">
                    // A wide window has the buttons of the worst case in the panel's column.
                    if page.shows_what_if() && width != Width::Wide {
                        { of_worst_case(page, width) }
                    } else {
                        <p class="quiet hint">{ hint(page) }</p>
                    }
                </div>
                if width == Width::Narrow && !page.shows_what_if() && remedy(page).is_some() {
                    { add_node(page) }
                } else {
                    { miss_write(page) }
                }
                if width != Width::Narrow { { add_node(page) } }
            </>
        },
        Mode::Playground => offer(page, view),
    };
    html! { <>{ own }if view == StageView::DATACENTERS { <Survival/> }</> }
}

/// The button that a narrow playground has beside those for requests, rather than among the [`controls`]. The end of a fault changes
/// places with *Add a node*, so that it is in view with the picture.
pub(in crate::components) fn beside_requests(page: &Page) -> Html {
    let is_worst_case = page.shows_what_if() || page.view().shared() == StageView::QUORUM;
    if is_worst_case { watch(page) } else { remedy(page).unwrap_or_else(|| add_node(page)) }
}

pub(in crate::components) fn legend(page: &Page) -> Html {
    html! { if page.view() == StageView::RING && !matches!(page.mode(), Mode::Lesson | Mode::Lecture) { <Legend/> } }
}

/// In a narrow window, *Watch it happen* changes places with *Add a node*, so that it is in view with the sliders.
fn of_worst_case(page: &Page, width: Width) -> Html {
    html! { <>{ if width == Width::Narrow { add_node(page) } else { watch(page) } }{ caveat(page) }</> }
}

/// Only the playground's own scenario has this button and *Miss a write*: an opened file has its list of experiments.
fn add_node(page: &Page) -> Html {
    html! {
        if page.session().is_preloaded() {
            <button type="button" class="add" onclick={experiments::run(page, Experiment::AddNode)}>{ Experiment::AddNode.label() }</button>
        }
    }
}

/// While it is off, the button keeps the focus and still takes a press, which the session answers with the reason.
fn miss_write(page: &Page) -> Html {
    if !page.session().is_preloaded() {
        return Html::default();
    }
    if let Some(remedy) = remedy(page) {
        return remedy;
    }
    let obstacle = page.session().obstacle_to_missed_write();
    let is_off = obstacle.is_some();
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        page.dispatch(UiAction::Clear);
        let put = if is_off { Request::put(&page.key(), &page.ui.value) } else { request::put(&page) };
        let typed = page.ui.value.clone();
        let shown = page.clone();
        page.handle.send_then(
            Action::MissWrite(put).into(),
            Box::new(move |result| match result {
                Ok(()) => show_value_put(&shown, &typed),
                Err(refusal) => shown.send(Intent::Warn(refusal.to_string())),
            }),
        );
        scrolling::show_picture();
    });
    html! {
        <button type="button" class="miss" aria-disabled={is_off.then_some("true")} title={obstacle} {onclick}>{ Experiment::MissWrite.label() }</button>
    }
}

/// Lets the field have the value of a missed write, if that had to be another than the `typed` one.
fn show_value_put(page: &Page, typed: &str) {
    let other = page.session().last_manual_value().filter(|value| *value != typed).map(str::to_owned);
    if let Some(value) = other {
        page.dispatch(UiAction::Value(value));
    }
}

/// The button that stands in for *Miss a write* while a partition or a crash rules that out.
fn remedy(page: &Page) -> Option<Html> {
    let remedy = page.session().remedy_for_missed_write()?;
    // The fault that a close-up shows may be over.
    if !page.session().is_preloaded() || page.session().is_close_up() {
        return None;
    }
    let label = match remedy.starts() {
        Some(node) => format!("Restart {}", page.session().recording().labels().get(node)),
        None => "Heal".to_owned(),
    };
    let page = page.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        page.dispatch(UiAction::Clear);
        page.send(Action::Act(remedy.clone()));
        scrolling::show_picture();
    });
    Some(html! { <button type="button" class="miss" {onclick}>{ label }</button> })
}

/// A hint that names what the picture currently accepts.
fn hint(page: &Page) -> &'static str {
    if page.session().snapshot().is_split() {
        "Select the line to heal the network."
    } else if page.session().offers_close_up(&page.selection()) {
        "Select a node to crash or slow it, or a bar for one of its requests."
    } else {
        "Select a node to crash or slow it. Draw a line to partition."
    }
}

/// A button that gives a view something to show: it turns gossip on, or runs the experiment that the view suggests.
pub(super) fn offer(page: &Page, view: StageView) -> Html {
    if [StageView::GOSSIP, StageView::MEMBERS].contains(&view)
        && page.session().snapshot().config.gossip.is_none()
    {
        let change = ConfigChange { gossip: Some(Config::default().gossip), ..ConfigChange::default() };
        let onclick = page.on(Action::Act(Act::Set(change)));
        return html! { <button type="button" {onclick}>{ "Turn gossip on" }</button> };
    }
    let Some(experiment) = page.with_scene(|scene| view.offer(scene)) else { return Html::default() };
    let label = format!("Try it: {}", experiment.label().to_ascii_lowercase());
    html! { <button type="button" class="offer" onclick={experiments::run(page, experiment)}>{ label }</button> }
}

/// The button that reproduces the Quorum view's worst case on the visitor's cluster, as a race between a put and a get.
pub(super) fn watch(page: &Page) -> Html {
    let onclick = experiments::run(page, Experiment::Race);
    html! { <button type="button" class="primary" data-spoken="There is a button: Watch it happen." {onclick}>{ "Watch it happen" }</button> }
}

/// The button for the experiment with a fallback, if the Quorum view offers it.
pub(super) fn caveat(page: &Page) -> Html {
    html! {
        if let Some(caveat) = page.with_scene(|scene| StageView::QUORUM.offer(scene)) {
            <button type="button" onclick={experiments::run(page, caveat)}>{ caveat.label() }</button>
        }
    }
}

/// The controls that repeat the run on another ring.
fn vnodes(page: &Page) -> Html {
    let (value, is_placed) = {
        let session = page.session();
        let file = session.recording().file();
        (file.setup().vnodes, file.ring_options().tokens().next().is_some())
    };
    let repeat = {
        let page = page.clone();
        Callback::from(move |change: RingChange| {
            page.send(Intent::View(Some(StageView::REBALANCING)));
            page.switch_run(Action::Ring(change));
        })
    };
    // A reload loses the ring with explicitly placed tokens, except for the playground's, which is built in.
    let has_way_back = is_placed || page.session().is_preloaded() || page.session().placed_ring().is_some();
    let back = {
        let page = page.clone();
        let repeat = repeat.clone();
        Callback::from(move |()| {
            let placed = page.session().placed_ring().cloned().or_else(|| scenarios::open(PLAYGROUND));
            if let Some(file) = placed {
                repeat.emit(RingChange::TokensOf(file));
            }
        })
    };
    // Each slider step doubles the hashed tokens per node. Step -1, left of one token, stands for explicitly placed tokens.
    let step = if is_placed { -1 } else { value.max(1).ilog2() as i32 };
    // The label of step -1. A playground visitor has placed no tokens and sees one per node, so "off" is clearer there.
    // The author of a file has placed them, and gets "placed".
    let placed = if page.session().is_preloaded() { "off" } else { "placed" };
    let words = Callback::from(move |to: i32| match to {
        ..0 => placed.to_owned(),
        _ if to == step => value.to_string(),
        _ => (1 << to).to_string(),
    });
    let doubled = repeat.reform(RingChange::Tokens);
    let to_placed = back.clone();
    let commit =
        Callback::from(move |to: i32| if to < 0 { to_placed.emit(()) } else { doubled.emit(1 << to) });
    html! {
        <>
            <Slider name="Virtual nodes" patient=true min={-i32::from(has_way_back)} max={VNODES.max(value).ilog2() as i32}
                value={step} words={Some(words)} live={!busy::repeats_slowly(&page.session())} {commit}/>
            <button type="button" onclick={repeat.reform(|_| RingChange::HashAgain)}>{ "Hash again" }</button>
            // If the button appeared during a drag, it would move the slider.
            if has_way_back { <button type="button" disabled={is_placed} onclick={back.reform(|_| ())}>{ "Placed ring" }</button> }
        </>
    }
}
