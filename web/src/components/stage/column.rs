//! The column beside the picture in a wide window: the ring's panel, and below it the request's path or the trade-offs.

use super::request_path::RequestPath;
use super::views::{has_request_path, has_timeline};
use super::{bar, close_up};
use crate::components::workbench::quorum_table::TradeOffs;
use crate::hooks::{use_page, use_picture};
use crate::paint::Layer;
use ringside_scene::StageView;
use yew::prelude::*;

#[derive(Properties, PartialEq, Eq)]
pub(super) struct ColumnProps {
    pub(super) has_panel: bool,
}

/// Renders nothing if the view has nothing for the column.
#[function_component]
pub(super) fn Column(&ColumnProps { has_panel }: &ColumnProps) -> Html {
    let page = use_page();
    // The trade-off table describes the run's settings, so it is hidden while a reader tries others at a lesson's last stop.
    let has_trade_offs = page.view() == StageView::QUORUM && page.session().tuning().is_none();
    // A class sets the panel's height, since WebKit does not update a `:has()` that looks into a sibling.
    let (class, below) = if page.shows_what_if() {
        let buttons = html! { <div class="buttons">{ bar::watch(&page) }{ bar::caveat(&page) }</div> };
        ("column", html! { <div class="what-if">{ buttons }<TradeOffs folded=true/></div> })
    } else if has_panel && has_timeline(&page) {
        ("column only-timeline", Html::default())
    } else if has_request_path(&page) {
        let path = page.path();
        let view = page.view();
        let class = match path {
            Some(_) if page.with_staged_scene(|scene| view.has_tall_panel(scene)) => "column tall-panel",
            Some(_) => "column",
            None => "column without-path",
        };
        (class, html! { <RequestPath {path}/> })
    } else if has_trade_offs {
        ("column", html! { <TradeOffs/> })
    } else if has_panel {
        ("column only-panel", Html::default())
    } else {
        return Html::default();
    };
    html! { <div {class}>if has_panel { <RingPanel/> }{ below }</div> }
}

/// The verdict and the table of the nodes. The picture's text alternative includes them.
#[function_component]
fn RingPanel() -> Html {
    let page = use_page();
    let element = use_node_ref();
    let canvas = use_picture(Layer::Panel, None);
    let find: close_up::Finder = |page, scene, size, at| page.view().request_of_bar_in_panel(scene, size, at);
    let drawing = html! { <canvas ref={canvas} aria-hidden="true"/> };
    html! { <div class="ring-panel">{ close_up::selectable(&page, &element, find, drawing) }</div> }
}
