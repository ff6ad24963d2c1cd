//! The slider for the rate of the playground's traffic.

use crate::components::widgets::controls::Slider;
use crate::hooks::use_page;
use crate::state::UiAction;
use ringside_player::{Action, Session};
use yew::prelude::*;

const STEP: i32 = 10;

/// It is there only while the traffic sends requests.
#[function_component]
pub(in crate::components) fn RateSlider() -> Html {
    let page = use_page();
    let Some(rate) = page.session().traffic_rate() else { return Html::default() };
    // The workbench may have started the traffic at any rate.
    let min = rate.min(*Session::TRAFFIC_RATES.start());
    let max = rate.max(*Session::TRAFFIC_RATES.end());
    let is_close_up = page.session().is_close_up();
    let commit = Callback::from(move |to: i32| {
        page.dispatch(UiAction::Clear);
        page.send(Action::Rate(to.unsigned_abs()));
    });
    html! {
        <fieldset class="of-present" disabled={is_close_up} role="none">
            <Slider name="Requests a second" min={min as i32} max={max as i32} step={STEP} value={rate as i32} patient=true {commit}/>
        </fieldset>
    }
}
