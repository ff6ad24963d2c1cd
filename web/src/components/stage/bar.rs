//! The controls below the picture. Their row is always reserved, so they neither cover the picture nor move it.

use crate::components::playground::experiments;
use crate::components::widgets::controls::Slider;
use crate::components::workbench::node_actions::NodeActions;
use crate::components::workbench::request::ask_near;
use crate::components::workbench::settings::VNODES;
use crate::hooks::Page;
use crate::scenarios;
use crate::state::{Mode, UiAction};
use ringside_core::{Config, NodeId};
use ringside_player::Session;
use ringside_scene::{Experiment, StageView};
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::{Act, ConfigChange, NodeState};
use yew::prelude::*;

pub(super) fn controls(page: &Page, view: StageView, empty: bool) -> Html {
    match (page.mode(), page.selection().node) {
        (Mode::Workbench, _) => html! { <NodeActions/> },
        (Mode::Lesson | Mode::Challenge | Mode::Lecture, _) => Html::default(),
        _ if empty => Html::default(),
        _ if view.shared() == StageView::QUORUM => watch(page),
        _ if view == StageView::REBALANCING => html! { <>{ vnodes(page) }{ offer(page, view) }</> },
        (_, Some(node)) => of_node(page, node),
        _ if view == StageView::RING => {
            html! { <p class="quiet hint">{ "Select a node to crash it, or to put or get through it." }</p> }
        }
        _ => offer(page, view),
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
    let back = button(|session, _| {
        if let Some(file) = session.placed_ring().cloned().or_else(|| scenarios::open(PLAYGROUND)) {
            session.repeat_on_ring_of(&file);
        }
    });
    let words = is_placed.then(|| {
        Callback::from(move |to: i32| if to == value as i32 { "placed".to_owned() } else { to.to_string() })
    });
    html! {
        <>
            <Slider name="Virtual nodes" patient=true min=1 max={VNODES.max(value) as i32} value={value as i32} {words}
                live={!page.handle.replays_slowly()} commit={repeats(Session::repeat_with_vnodes)}/>
            <button type="button" onclick={button(|session, _| session.hash_again())}>{ "Hash again" }</button>
            // If the button appeared during a drag, it would move the slider.
            if has_way_back { <button type="button" disabled={is_placed} onclick={back}>{ "Placed ring" }</button> }
        </>
    }
}

fn of_node(page: &Page, node: NodeId) -> Html {
    let (name, state) = page.with_view(|view| (view.name(node).to_owned(), view.state(node)));
    let button = |verb: &str, onclick: Callback<MouseEvent>| html! { <button type="button" {onclick}>{ format!("{verb} {name}") }</button> };
    let acts = |verb, act: fn(NodeId) -> Act| button(verb, page.does(move |session| session.act(act(node))));
    let asks = |verb, writes: bool| {
        let page = page.clone();
        button(
            verb,
            Callback::from(move |_| {
                let client = page.session().client_at(node);
                ask_near(&page, writes, client, vec![node]);
            }),
        )
    };
    match state {
        NodeState::Down => acts("Restart", Act::Restart),
        NodeState::Paused => acts("Resume", Act::Resume),
        NodeState::Left => acts("Join", Act::Join),
        NodeState::Up | NodeState::Joining | NodeState::Leaving => {
            html! { <>{ acts("Crash", Act::Crash) }{ asks("Put via", true) }{ asks("Get via", false) }</> }
        }
    }
}
