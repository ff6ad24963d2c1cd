//! The controls below the picture at the last stop of a lesson or topic.
//! Keys and nodes have none: the reader drags or selects them in the picture.

use crate::components::widgets::controls::Slider;
use crate::components::widgets::design;
use crate::hooks::Page;
use crate::state::Mode;
use ringside_player::{Intent, Tuning};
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
    // A topic has its own Reset.
    let resets = page.mode() != Mode::Topic;
    html! {
        <div class="knobs" role="group" aria-label="Your turn">
            { design::controls(&tuning.controls(), &choose.reform(|(tunable, value)| Pick::Setting(tunable, value))) }
            { for vnodes(tuning, &choose) }
            { for hints.map(|(_, hint)| html! { <p class="quiet hint">{ hint }</p> }) }
            if resets { <button type="button" class="link" onclick={page.on(Intent::ResetChoices)}>{ "Reset" }</button> }
        </div>
    }
}

fn vnodes(tuning: &Tuning, choose: &Callback<Pick>) -> Option<Html> {
    let (all, chosen) = tuning.vnodes()?;
    let last = all.len() as i32 - 1;
    let number = Callback::from(move |step: i32| all[step as usize]);
    let words = {
        let number = number.clone();
        Callback::from(move |step| number.emit(step).to_string())
    };
    let commit = choose.reform(move |step| Pick::Vnodes(number.emit(step)));
    Some(
        html! { <Slider name="Virtual nodes" min=0 max={last} value={chosen as i32} words={Some(words)} {commit} live=true/> },
    )
}
