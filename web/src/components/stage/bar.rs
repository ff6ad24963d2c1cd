//! The controls below the picture. Their row is always reserved, so they neither cover the picture nor move it.

use crate::components::playground::experiments;
use crate::components::widgets::controls::Slider;
use crate::components::workbench::node_actions::NodeActions;
use crate::components::workbench::settings::VNODES;
use crate::hooks::Page;
use crate::scenarios;
use crate::state::{Mode, UiAction};
use ringside_core::Config;
use ringside_player::Session;
use ringside_scene::{Experiment, StageView};
use ringside_sim::ConfigChange;
use ringside_sim::scenario::PLAYGROUND;
use yew::prelude::*;

pub(super) fn controls(page: &Page, view: StageView, empty: bool) -> Html {
    match page.mode() {
        Mode::Workbench => html! { <NodeActions/> },
        Mode::Lesson | Mode::Challenge | Mode::Lecture | Mode::Screen(_) => Html::default(),
        Mode::Playground if empty => Html::default(),
        Mode::Playground if view.shared() == StageView::QUORUM => watch(page),
        Mode::Playground if view == StageView::REBALANCING => {
            html! { <>{ vnodes(page) }{ offer(page, view) }</> }
        }
        Mode::Playground if view == StageView::RING => html! { <p class="quiet hint">{ hint(page) }</p> },
        Mode::Playground => offer(page, view),
    }
}

/// What can be done in the ring.
fn hint(page: &Page) -> &'static str {
    let snapshot = page.session().snapshot();
    if snapshot.is_split() {
        "Select the line to heal the network."
    } else if snapshot.plan.ring().options().size().is_some() {
        "Drag the key, select or drag a node, or draw a line across the ring."
    } else {
        "Select a node, or draw a line across the ring."
    }
}

/// The button for the action that fills a view.
pub(super) fn offer(page: &Page, view: StageView) -> Html {
    if [StageView::GOSSIP, StageView::MEMBERS].contains(&view)
        && page.session().snapshot().config.gossip.is_none()
    {
        let change = ConfigChange { gossip: Some(Config::default().gossip), ..ConfigChange::default() };
        let onclick = page.does(move |session| session.set_mechanism("Gossip", "on", change.clone()));
        return html! { <button type="button" {onclick}>{ "Turn gossip on" }</button> };
    }
    let Some(experiment) = page.with_scene(|scene| view.offer(scene)) else { return Html::default() };
    let label = format!("Try it: {}", experiment.label().to_ascii_lowercase());
    html! { <button type="button" class="offer" onclick={experiments::run(page, experiment)}>{ label }</button> }
}

/// The row below a comparison of proposed settings, with the button that keeps them.
pub(super) fn keep(page: &Page, settings: &str) -> Html {
    let handle = page.handle.clone();
    let onclick = Callback::from(move |_: MouseEvent| handle.keep_proposal());
    html! {
        <div class="stage-bar">
            <button type="button" class="primary" {onclick}>{ format!("Keep {settings}") }</button>
        </div>
    }
}

/// The buttons that play the race of the worst case, and its caveat, on the visitor's cluster.
pub(super) fn watch(page: &Page) -> Html {
    let caveat = page.with_scene(|scene| StageView::QUORUM.offer(scene));
    html! {
        <>
            <button type="button" class="primary" onclick={experiments::run(page, Experiment::Race)}>{ "Watch it happen" }</button>
            if let Some(caveat) = caveat {
                <button type="button" onclick={experiments::run(page, caveat)}>{ caveat.label() }</button>
            }
        </>
    }
}

/// The controls that repeat the run on another ring.
fn vnodes(page: &Page) -> Html {
    let (value, is_placed) = {
        let session = page.session();
        let file = session.recording().file();
        (file.setup().vnodes, file.ring_options().tokens().next().is_some())
    };
    let repeats = |change: fn(&mut Session, u32)| {
        let page = page.clone();
        Callback::from(move |to: i32| {
            page.dispatch(UiAction::NewRun);
            page.dispatch(UiAction::View(Some(StageView::REBALANCING)));
            page.handle.act_and_replay(move |session| change(session, to.unsigned_abs()));
        })
    };
    let button = |change| repeats(change).reform(|_: MouseEvent| 0);
    // After a reload the session no longer knows the placed ring, but that of the playground is built in.
    let has_way_back = is_placed || page.is_preloaded() || page.session().placed_ring().is_some();
    let back = repeats(|session, _| {
        if let Some(file) = session.placed_ring().cloned().or_else(|| scenarios::open(PLAYGROUND)) {
            session.repeat_on_ring_of(&file);
        }
    });
    // Each step doubles the tokens. A placed ring has a step of its own, to the left of one hashed token.
    let step = if is_placed { -1 } else { value.max(1).ilog2() as i32 };
    let words = Callback::from(move |to: i32| match to {
        ..0 => "placed".to_owned(),
        _ if to == step => value.to_string(),
        _ => (1 << to).to_string(),
    });
    let doubled = repeats(Session::repeat_with_vnodes);
    let to_placed = back.clone();
    let commit =
        Callback::from(move |to: i32| if to < 0 { to_placed.emit(0) } else { doubled.emit(1 << to) });
    html! {
        <>
            <Slider name="Virtual nodes" patient=true min={-i32::from(has_way_back)} max={VNODES.max(value).ilog2() as i32}
                value={step} words={Some(words)} live={!page.handle.replays_slowly()} {commit}/>
            <button type="button" onclick={button(|session, _| session.hash_again())}>{ "Hash again" }</button>
            // If the button appeared during a drag, it would move the slider.
            if has_way_back { <button type="button" disabled={is_placed} onclick={back.reform(|_| 0)}>{ "Placed ring" }</button> }
        </>
    }
}
