//! The controls below the picture at the last stop of a lesson.
//! Keys and nodes have none: the reader drags or selects them in the picture.

use crate::components::widgets::controls::Slider;
use crate::components::widgets::design;
use crate::hooks::Page;
use crate::state::Mode;
use ringside_player::{Count, Intent};
use ringside_sim::tuning::{Knob, Pick};
use yew::prelude::*;

/// An instruction for each parameter that the reader changes in the picture itself, rather than with a control below it.
const HINTS: [(Knob, &str); 3] = [
    (Knob::Keys, "Drag the key."),
    (Knob::Tokens, "Drag a node."),
    (Knob::Down, "Select the nodes that crash."),
];

pub(super) fn knobs(page: &Page) -> Html {
    let session = page.session();
    let Some(tuning) = session.tuning() else { return Html::default() };
    let choose = {
        let page = page.clone();
        Callback::from(move |pick: Pick| page.send(Intent::Choose(vec![pick])))
    };
    let hints = HINTS.into_iter().filter(|(knob, _)| tuning.tune().has(*knob));
    // A lesson's bar has its own Reset.
    let resets = page.mode() == Mode::Lecture;
    html! {
        <div class="knobs" role="group" aria-label="Your turn">
            { design::controls(&tuning.controls(), &choose.reform(|(tunable, value)| Pick::Setting(tunable, value))) }
            { for tuning.counts().into_iter().map(|count| slider(count, &choose)) }
            { for hints.map(|(_, hint)| html! { <p class="quiet hint">{ hint }</p> }) }
            if resets { <button type="button" class="link" onclick={page.on(Intent::ResetChoices)}>{ "Reset" }</button> }
        </div>
    }
}

fn slider(count: Count, choose: &Callback<Pick>) -> Html {
    let Count { pick, label, values, chosen } = count;
    let last = values.len() as i32 - 1;
    let number = Callback::from(move |step: i32| values[step as usize]);
    let words = {
        let number = number.clone();
        Callback::from(move |step| number.emit(step).to_string())
    };
    let commit = choose.reform(move |step| pick(number.emit(step)));
    html! { <Slider name={label} min=0 max={last} value={chosen as i32} words={Some(words)} {commit} live=true/> }
}
