//! The controls for the settings that a reader may change, in a challenge or at a lesson's last stop.

use super::controls::Slider;
use ringside_player::Control;
use ringside_sim::challenge::Tunable;
use yew::prelude::*;

/// Called with a setting and its new value, as a file writes it.
type Choose = Callback<(Tunable, String)>;

/// The sliders, then the other controls.
pub(crate) fn controls(controls: &[Control], choose: &Choose) -> Html {
    let (sliders, others): (Vec<&Control>, Vec<&Control>) =
        controls.iter().partition(|control| control.is_slider);
    html! {
        <>
            if !sliders.is_empty() {
                <div class="quorum">{ for sliders.into_iter().map(|control| slider(control, choose)) }</div>
            }
            { for others.into_iter().map(|control| choice(control, choose)) }
        </>
    }
}

fn slider(Control { tunable, label, choices, chosen, .. }: &Control, choose: &Choose) -> Html {
    let tunable = *tunable;
    let hints = [(Tunable::N, "replicas"), (Tunable::R, "read quorum"), (Tunable::W, "write quorum")];
    let hint = hints.into_iter().find(|(of, _)| *of == tunable).map(|(_, hint)| AttrValue::from(hint));
    let commit = choose.reform(move |to: i32| (tunable, to.to_string()));
    html! { <Slider name={label.clone()} {hint} min=1 max={choices.len() as i32} value={*chosen as i32 + 1} {commit} live=true/> }
}

/// A checkbox for the sloppy quorum, and otherwise a button for each value.
fn choice(Control { tunable, label, choices, chosen, .. }: &Control, choose: &Choose) -> Html {
    let tunable = *tunable;
    let choose = |at: usize| {
        let value = choices[at].0.clone();
        choose.reform(move |()| (tunable, value.clone()))
    };
    if tunable == Tunable::Quorum {
        let onchange = choose(1 - chosen).reform(|_: Event| ());
        return html! { <label class="sloppy"><input type="checkbox" checked={*chosen == 1} {onchange}/>{ label }</label> };
    }
    let button = |(at, (_, text)): (usize, &(String, String))| {
        let onclick = choose(at).reform(|_: MouseEvent| ());
        html! { <button type="button" aria-pressed={(at == *chosen).to_string()} {onclick}>{ text }</button> }
    };
    html! {
        <div class="alternatives" role="group" aria-label={label.clone()}>
            <span class="quiet" aria-hidden="true">{ label }</span>
            { for choices.iter().enumerate().map(button) }
        </div>
    }
}
