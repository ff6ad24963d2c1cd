//! N, R and W, and what they mean together.

use super::levels::{self, Copies};
use super::quorum_table::TradeOffs;
use crate::components::dialogs::help;
use crate::components::layout::{Width, use_width};
use crate::components::scrolling;
use crate::components::widgets::controls::Slider;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, UiAction};
use ringside_player::{Action, Intent, Quorum, Setting};

use ringside_core::Config;
use ringside_scene::explain;
use ringside_scene::survival::survive;
use ringside_sim::guarantee::Settings;
use ringside_sim::{ConfigChange, NodeState};
use yew::prelude::*;

const MEANING: &str = "meaning";

#[function_component]
pub(crate) fn QuorumSliders() -> Html {
    let page = use_page();
    let session = page.session();
    let setup = session.recording().setup();
    let config = &session.tuned_config();
    // The R and W sliders only count answers, from any datacenter, so levels need lists instead.
    let levels = levels::are_in_use(&page);
    let title = if page.compares() {
        "Quorum of the right side"
    } else if session.is_close_up() {
        "Quorum at that time"
    } else {
        "Quorum"
    };
    html! {
        <fieldset class="of-present" disabled={session.is_close_up()} role="none">
            <h2>{ title }</h2>
            <div class={if levels { "levels" } else { "quorum" }}>
                if setup.centres.is_empty() {
                    { slider(&page, Quorum::N, "replicas", config) }
                } else {
                    <Copies/>
                }
                if levels {
                    { levels::list(&page, true) }
                    { levels::list(&page, false) }
                } else {
                    { slider(&page, Quorum::R, "read quorum", config) }
                    { slider(&page, Quorum::W, "write quorum", config) }
                }
            </div>
            if has_had_traffic(&page) { { sloppy(&page, config) } }
        </fieldset>
    }
}

/// What goes with the sliders: the kind of quorum, and what the settings mean.
#[function_component]
pub(crate) fn QuorumMeaning() -> Html {
    let page = use_page();
    let width = use_width();
    let session = page.session();
    let (snapshot, setup) = (session.snapshot(), session.recording().setup());
    let (config, shown) = (&session.tuned_config(), session.shown_config());
    let levels = levels::are_in_use(&page);
    let settings = Settings::at(setup, &snapshot, &shown);
    let shows_worst_case = session.shows_worst_case();
    let meaning = if levels && !setup.centres.is_empty() {
        let is_degraded = snapshot.nodes.iter().any(|node| node.state == NodeState::Down);
        let condition = if is_degraded { "If no node were down: " } else { "" };
        let survives = survive(setup, snapshot.plan.ring(), config).join(" ");
        help::explained(&format!("{} {condition}{survives}", explain::freshness(&settings)))
    } else if let Some(why) = session.awaited_replicas() {
        html! { <><b>{ "N is rising." }</b>{ " " }{ why }</> }
    } else {
        let rule = explain::sum_rule(&settings).unwrap_or_else(|| "W is any".to_owned());
        let meaning = match explain::overlap(&settings) {
            Some(overlap) if shows_worst_case => overlap,
            Some(_) if !page.compares() => explain::freshness_in(session.recording(), &snapshot, &settings),
            Some(_) | None => explain::freshness(&settings),
        };
        html! { <><b>{ rule }{ "." }</b>{ " " }{ meaning }</> }
    };
    html! {
        <>
            if !has_had_traffic(&page) { { sloppy(&page, config) } }
            <p id={MEANING} class="meaning">{ meaning }</p>
            if width != Width::Wide && shows_worst_case { <TradeOffs folded={page.shows_what_if()}/> }
        </>
    }
}

fn slider(page: &Page, which: Quorum, hint: &'static str, config: &Config) -> Html {
    let (name, [value, max]) = (which.name(), which.slider(config, page.session().recording().setup()));
    let commit = {
        let page = page.clone();
        Callback::from(move |to: i32| {
            choose(&page, Setting::Quorum(which, to.unsigned_abs()));
        })
    };
    let page = page.clone();
    let preview = Callback::from(move |to: Option<i32>| {
        page.send(Intent::Slide(to.map(|to| (which, to.unsigned_abs()))));
    });
    html! { <Slider {name} {hint} min=1 max={max as i32} value={value as i32} {commit} {preview} described_by={MEANING}/> }
}

/// A narrow window shows the meaning far below the sliders. Traffic needs the kind of quorum in view, so that then goes with the sliders.
fn has_had_traffic(page: &Page) -> bool {
    let session = page.session();
    session.recording().load_period(u64::MAX).is_some()
}

fn sloppy(page: &Page, config: &Config) -> Html {
    use ringside_core::Quorum::{Sloppy, Strict};
    // The workbench has this switch among its mechanisms.
    if page.mode() != Mode::Playground {
        return Html::default();
    }
    let (checked, page) = (config.quorum == Sloppy, page.clone());
    let onchange = Callback::from(move |_: Event| {
        let (quorum, word) = if checked { (Strict, "strict") } else { (Sloppy, "sloppy") };
        let change = ConfigChange { quorum: Some(quorum), ..ConfigChange::default() };
        choose(&page, Setting::Named("Quorum".to_owned(), word.to_owned(), change));
    });
    html! { <label class="sloppy"><input type="checkbox" {checked} {onchange}/>{ "Sloppy quorum" }</label> }
}

/// Changes a setting. The comparison that this may open is brought into view.
pub(super) fn choose(page: &Page, setting: Setting) {
    if page.mode() == Mode::Playground && page.session().compares_settings() {
        page.dispatch(UiAction::Clear);
        scrolling::show_picture();
    }
    page.send(Action::Set(setting));
}
