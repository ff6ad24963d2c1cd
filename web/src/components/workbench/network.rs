//! Drop-down lists for the delay, loss and duplication of all messages. Each choice is a manual action at the clock's position.

use crate::components::widgets::controls::choices;
use crate::hooks::use_page;
use ringside_core::{Kind, Span};
use ringside_player::Action;
use ringside_scene::text;
use ringside_sim::{Act, Delay, Delays, NetworkChange, Preset, Ratio};
use yew::prelude::*;

/// The offered rates of message loss and duplication, in percent.
const SHARES: [u32; 7] = [0, 1, 5, 10, 25, 50, 100];

#[function_component]
pub(crate) fn Network() -> Html {
    let page = use_page();
    let network = page.session().own_snapshot().network.clone();
    let list = |name: &'static str,
                changes: Vec<(String, NetworkChange)>,
                other: fn(&ringside_sim::Network) -> String| {
        let in_force = |change: &NetworkChange| network.changed(change) == network;
        let other = || other(&network);
        let handle = page.handle.clone();
        choices(name, changes, in_force, other, move |_, change| {
            let change = change.clone();
            handle.send(Action::Act(Act::Network(change)));
        })
    };
    html! {
        <>
            { list("Delay", delays(), other_delay) }
            { list("Loss", shares(|loss| NetworkChange { loss: Some(loss), ..NetworkChange::default() }), other_share) }
            { list("Duplicates", shares(|share| NetworkChange { duplicate: Some(share), ..NetworkChange::default() }), other_share) }
        </>
    }
}

/// The name of a delay that is in force and not offered.
fn other_delay(network: &ringside_sim::Network) -> String {
    let delay = network.delay.of(Kind::Write);
    if Delays::all(delay) == network.delay { text::delay(&delay) } else { "by kind".to_owned() }
}

fn other_share(_: &ringside_sim::Network) -> String {
    "other".to_owned()
}

fn delays() -> Vec<(String, NetworkChange)> {
    let fixed = |millis| Delay::Fixed(Span::from_millis(millis));
    let offered = [
        fixed(1),
        fixed(10),
        fixed(100),
        Delay::Uniform { low: Span::from_millis(1), high: Span::from_millis(10) },
        Delay::Exponential { mean: Span::from_millis(5) },
        Delay::Preset(Preset::LnkdSsd),
        Delay::Preset(Preset::LnkdDisk),
        Delay::Preset(Preset::Ymmr),
    ];
    let change = |delay| NetworkChange { delay: Some(delay), ..NetworkChange::default() };
    offered.into_iter().map(|delay| (text::delay(&delay), change(delay))).collect()
}

fn shares(change: fn(Ratio) -> NetworkChange) -> Vec<(String, NetworkChange)> {
    SHARES.into_iter().map(|share| (format!("{share} %"), change(Ratio::new(share, 100)))).collect()
}
