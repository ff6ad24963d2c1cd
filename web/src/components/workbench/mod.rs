//! The workbench: every control, the sequence strip and the event log.

mod capacity;
pub(super) mod client;
pub(super) mod levels;
pub(super) mod links;
pub(super) mod log;
pub(super) mod log_filter;
pub(super) mod mechanisms;
pub(super) mod members;
pub(super) mod messages;
pub(super) mod network;
pub(super) mod node_actions;
pub(super) mod panels;
pub(super) mod partition;
pub(super) mod quorum;
pub(super) mod quorum_table;
pub(super) mod request;
pub(super) mod sequence;
pub(super) mod settings;
pub(super) mod setup;
pub(super) mod workload;

use super::inspector::Inspector;
use super::widgets::staggered::Staggered;
use yew::prelude::*;

/// The columns on both sides of the stage.
pub(super) fn panels() -> Html {
    html! {
        <>
            <Staggered turn=4>
                <div class="side">
                    <request::RequestForm/>
                    <settings::Settings/>
                </div>
            </Staggered>
            <div class="details">
                <Staggered turn=3><Inspector/></Staggered>
                <Staggered turn=2>
                    <sequence::SequenceStrip/>
                    <log::EventLog/>
                </Staggered>
            </div>
        </>
    }
}
