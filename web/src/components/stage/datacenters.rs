//! The buttons on the Datacenters view: they crash or restart a whole rack or datacenter, and send each client's requests.

use crate::components::workbench::request::ask_near;
use crate::hooks::Page;
use ringside_core::NodeId;
use ringside_player::Action;
use ringside_scene::Size;
use ringside_scene::sites::{self, Does, Frame, Handle};
use ringside_sim::Act;
use yew::prelude::*;

/// The buttons of racks, datacenters and clients. One without room for its word is left out: it would look like a mere name.
pub(super) fn buttons(page: &Page, board: Size) -> Html {
    let mut handles = page.with_staged_scene(|scene| sites::on_picture(scene, board));
    handles.retain(|handle| handle.has_word);
    let button = |(index, handle): (usize, Handle)| {
        let label = handle.label();
        let press = {
            let (page, label) = (page.clone(), label.clone());
            let Handle { does, of, .. } = handle.clone();
            Callback::from(move |()| press(&page, &does, &of, &label))
        };
        let onkeydown = {
            let press = press.clone();
            Callback::from(move |event: KeyboardEvent| {
                if matches!(event.key().as_str(), "Enter" | " ") {
                    event.prevent_default();
                    event.stop_propagation();
                    press.emit(());
                }
            })
        };
        let onclick = press.reform(|_: MouseEvent| ());
        let Frame { left, top, bottom, .. } = handle.frame;
        let (wide, middle) = (handle.frame.width(), handle.frame.middle());
        // Key by index, not by label: clients in two datacenters may have the same name.
        html! {
            <g key={index} role="button" class="whole" aria-label={label.clone()} tabindex="0" {onclick} {onkeydown}>
                <title>{ label }</title>
                <rect x={left.to_string()} y={top.to_string()} width={wide.to_string()} height={(bottom - top).to_string()} rx="5"/>
                <text x={middle.x.to_string()} y={middle.y.to_string()}>{ handle.word() }</text>
            </g>
        }
    };
    let view_box = format!("0 0 {} {}", board.width, board.height);
    html! {
        <svg class="nodes" viewBox={view_box} role="group" aria-label="Datacenters, racks and clients">
            { for handles.into_iter().enumerate().map(button) }
        </svg>
    }
}

fn press(page: &Page, does: &Does, of: &str, label: &str) {
    let (nodes, act): (_, fn(NodeId) -> Act) = match does {
        Does::Crash(nodes) => (nodes, Act::Crash),
        Does::Restart(nodes) => (nodes, Act::Restart),
        Does::Put(nodes) => return ask_near(page, true, of.to_owned(), nodes.clone()),
        Does::Get(nodes) => return ask_near(page, false, of.to_owned(), nodes.clone()),
    };
    let (acts, label) = (nodes.iter().copied().map(act).collect(), label.to_owned());
    page.send(Action::ActAll(acts, label));
}
