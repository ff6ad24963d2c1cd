//! The settings of the workbench. The quorum and the ring are always visible; the rest is in collapsible groups.

use super::capacity::CapacityField;
use super::mechanisms::Mechanisms;
use super::members::Join;
use super::messages::Messages;
use super::network::Network;
use super::quorum::{QuorumMeaning, QuorumSliders};
use super::setup::ClusterSetup;
use super::workload::WorkloadForm;
use crate::components::playground::experiments::Experiments;
use crate::components::widgets::controls::Slider;
use crate::components::widgets::disclosure::Disclosure;
use crate::components::widgets::staggered::Staggered;
use crate::hooks::use_page;
use ringside_player::{Action, Restart};
use ringside_sim::Setup;
use yew::prelude::*;

/// The sliders' maximums, low enough that dragging can hit every value. Larger numbers are typed.
const NODES: u32 = 24;
pub(crate) const VNODES: u32 = 64;
const RING_MEANING: &str = "ring-meaning";

#[function_component]
pub(crate) fn Settings() -> Html {
    let page = use_page();
    let session = page.session();
    let setup = session.recording().setup();
    let (nodes, vnodes) = (setup.names.len() as u32, setup.vnodes);
    let slider = |name: &'static str, [value, max, limit]: [u32; 3], restart: fn(u32) -> Restart| {
        let page = page.clone();
        let commit = Callback::from(move |to: i32| {
            page.switch_run(Action::Restart(restart(to.unsigned_abs())));
        });
        html! {
            <Slider {name} min=1 max={max.max(value) as i32} typed_max={limit as i32} value={value as i32} {commit} patient=true
                described_by={RING_MEANING}/>
        }
    };
    html! {
        <section class="settings panel" aria-label="Settings">
            <QuorumSliders/>
            <QuorumMeaning/>
            <fieldset class="of-present" disabled={session.is_close_up()} role="none">
                <h2>{ "Cluster" }</h2>
                <p id={RING_MEANING} class="off-screen">{ "Changing this starts a new run on a new ring; this run is kept." }</p>
                { slider("Nodes", [nodes, NODES, Setup::MAX_NODES], Restart::Nodes) }
                { slider("Virtual nodes", [vnodes, VNODES, Setup::MAX_VNODES], Restart::Tokens) }
                <CapacityField/>
                <Staggered turn=5>
                    <Disclosure title="Cluster setup" class="mechanisms"><ClusterSetup/></Disclosure>
                    <Disclosure title="Mechanisms" class="mechanisms"><Mechanisms/></Disclosure>
                    <Disclosure title="Network" class="mechanisms"><Network/></Disclosure>
                    <Disclosure title="Messages" class="mechanisms"><Messages/></Disclosure>
                    <Disclosure title="Workload" class="mechanisms"><WorkloadForm/></Disclosure>
                    <Disclosure title="Experiments" class="mechanisms"><Experiments/></Disclosure>
                    <Join/>
                </Staggered>
            </fieldset>
        </section>
    }
}
