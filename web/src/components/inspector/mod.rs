//! The inspector: tabs for the selected request, node, key or message, and for the whole cluster.

mod key;
mod members;
mod message;
mod next;
mod node;
mod properties;
mod request;

use crate::components::inspector::next::WhatNext;
use crate::components::inspector::properties::Properties;
use crate::components::widgets::about::FoldedAbout;
use crate::components::widgets::fold::use_fold;
use crate::components::widgets::tabs::Tabs;
use crate::hooks::use_page;
use crate::state::{ClusterTab, Tab, UiAction};
use key::KeyTab;
use members::MembersTab;
use message::MessageTab;
use node::NodeTab;
use request::RequestTab;
use yew::prelude::*;

#[function_component]
pub(crate) fn Inspector() -> Html {
    let page = use_page();
    let (tab, cluster) = (page.ui.tab, page.ui.cluster);
    let (is_folded, title) = use_fold("Selection and cluster", false);

    let select = {
        let page = page.clone();
        Callback::from(move |at: usize| page.dispatch(UiAction::Open(Tab::ALL[at])))
    };
    let show = Callback::from(move |at: usize| page.dispatch(UiAction::Cluster(ClusterTab::ALL[at])));
    let place = |found: Option<usize>| found.unwrap_or(0);
    let selected = html! {
            <div class="pane">
                <Tabs label="Selected" names={Tab::ALL.map(Tab::name).to_vec()} choose={select}
                    open={place(Tab::ALL.iter().position(|one| *one == tab))}>
                    { match tab {
                        Tab::Request => html! { <RequestTab/> },
                        Tab::Node => html! { <NodeTab/> },
                        Tab::Key => html! { <KeyTab/> },
                        Tab::Message => html! { <MessageTab/> },
                    } }
                </Tabs>
            </div>
    };
    let cluster = html! {
            <div class="pane">
                <Tabs label="Cluster" names={ClusterTab::ALL.map(ClusterTab::name).to_vec()} choose={show}
                    open={place(ClusterTab::ALL.iter().position(|one| *one == cluster))}>
                    { match cluster {
                        ClusterTab::Members => html! { <MembersTab/> },
                        ClusterTab::Claims => html! { <Properties/> },
                    } }
                </Tabs>
                <FoldedAbout/>
            </div>
    };

    html! {
        <section class={classes!("inspector", is_folded.then_some("folded"))} aria-label="Inspector">
            { title }
            if !is_folded { <div class="panes">{ selected }{ cluster }</div> }
            <WhatNext/>
        </section>
    }
}
