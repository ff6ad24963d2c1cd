//! N, R and W where a cluster has datacenters or names its levels: replicas per datacenter, and a list of levels.

use super::quorum::choose;
use crate::components::widgets::controls::{Slider, choices};
use crate::hooks::{Page, use_page};
use ringside_core::Level;
use ringside_player::{Action, Restart, Setting, sites};
use ringside_sim::ConfigChange;
use ringside_sim::import::assumed_replication;
use ringside_sim::vocabulary::LEVELS;
use yew::prelude::*;

/// Whether the cluster has datacenters or named levels, so that R and W are not plain counts.
pub(crate) fn are_in_use(page: &Page) -> bool {
    let session = page.session();
    let config = session.tuned_config();
    !session.recording().setup().centres.is_empty()
        || config.read_level.is_some()
        || config.write_level.is_some()
}

/// The list of what gets (R) or puts (W) wait for.
pub(crate) fn list(page: &Page, of_gets: bool) -> Html {
    let config = page.session().tuned_config();
    let (name, full) = if of_gets { ("R", "R, gets wait for") } else { ("W", "W, puts wait for") };
    let named = LEVELS.iter().filter(|(_, level)| !of_gets || *level != Level::Any).map(|(name, level)| {
        let (change, level) = (ConfigChange::default(), Some(*level));
        let change = if of_gets {
            ConfigChange { read_level: level, ..change }
        } else {
            ConfigChange { write_level: level, ..change }
        };
        ((*name).to_owned(), change)
    });
    let counts = (1..=config.n).map(|count| {
        let (change, count) = (ConfigChange::default(), Some(count));
        let change =
            if of_gets { ConfigChange { r: count, ..change } } else { ConfigChange { w: count, ..change } };
        (count.map(|count| count.to_string()).unwrap_or_default(), change)
    });
    let page = page.clone();
    choices(
        full,
        named.chain(counts).collect(),
        |change| change.apply(&config) == config,
        String::new,
        move |word, change| {
            choose(&page, Setting::Named(name.to_owned(), word.to_owned(), change.clone()));
        },
    )
}

/// The replicas of a key in each datacenter. A change of them begins a new run.
#[function_component]
pub(crate) fn Copies() -> Html {
    let page = use_page();
    let setup = page.session().recording().setup().clone();
    let assumed = assumed_replication(page.session().recording().scenario()).is_some();
    let hint = if assumed { "copies in each (assumed)" } else { "copies in each datacenter" };
    let copies: Vec<u32> = setup.centres.iter().map(|centre| centre.copies).collect();
    let shares = copies.iter().map(u32::to_string).collect::<Vec<_>>().join(" + ");
    let value = copies.iter().copied().max().unwrap_or_default();
    let words =
        Callback::from(move |to: i32| if to as u32 == value { shares.clone() } else { to.to_string() });
    let commit = Callback::from(move |to: i32| {
        let to = u32::try_from(to).unwrap_or(1);
        page.switch_run(Action::Restart(Restart::Copies(to)));
    });
    let most = sites::most_copies(&setup).max(value) as i32;
    html! {
        <Slider name="N" {hint} min=1 max={most} value={value as i32} {words} {commit}
            patient=true/>
    }
}
