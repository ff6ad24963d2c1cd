//! Drop-down lists that turn mechanisms on or off and set their intervals.
//! Each choice is a manual action at the clock's position.

use crate::components::widgets::controls;
use crate::hooks::{Page, use_page};
use ringside_player::Action;
use ringside_sim::ConfigChange;
use ringside_sim::vocabulary::{SETTINGS, Setting};
use yew::prelude::*;

#[function_component]
pub(crate) fn Mechanisms() -> Html {
    let page = use_page();
    let config = page.session().tuned_config();
    // Rebuilt only when the configuration changes.
    let lists = use_memo(config, |_| html! { { for SETTINGS.iter().map(|setting| list(&page, setting)) } });
    (*lists).clone()
}

/// The lists for the settings in this change.
pub(crate) fn lists_for(page: &Page, change: &ConfigChange) -> Html {
    let changed = SETTINGS.iter().filter(|setting| setting.value(change).is_some());
    html! { <>{ for changed.map(|setting| list(page, setting)) }</> }
}

/// A setting as a list of the values that are offered. N, R and W have sliders instead.
fn list(page: &Page, setting: &'static Setting) -> Html {
    let offered = setting.offered();
    if offered.is_empty() {
        return Html::default();
    }
    let config = page.session().tuned_config();
    let value = |change: &ConfigChange| setting.value(change).unwrap_or_default();
    let choices = offered.into_iter().map(|change| (value(&change), change)).collect();
    let in_force = |change: &ConfigChange| change.apply(&config) == config;
    let handle = page.handle.clone();
    let chosen = move |word: &str, change: &ConfigChange| {
        let named =
            ringside_player::Setting::Named(setting.label.to_owned(), word.to_owned(), change.clone());
        handle.send(Action::Set(named));
    };
    controls::choices(setting.label, choices, in_force, || value(&ConfigChange::to(&config)), chosen)
}
