//! The timeline of the playground and of a comparison: equally long chapters under an invisible slider.

use crate::hooks::use_page;
use ringside_player::Seek;
use ringside_scene::Timeline;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The slider's values in one chapter.
const PARTS: f64 = 60.0;
/// The most chapters whose labels all fit. With more, only the current chapter shows its label.
const LABELLED: usize = 7;

#[function_component]
pub(crate) fn Chapters() -> Html {
    let (page, input) = (use_page(), use_node_ref());
    let origin = page.session().origin();
    let timeline = page.session().timeline(origin);
    let (current, count) = (timeline.current(), timeline.count);
    let value = (timeline.reached * PARTS).round().to_string();
    {
        let (input, value) = (input.clone(), value.clone());
        use_effect(move || {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                input.set_value(&value);
            }
        });
    }
    let moment = super::timeline::moment(&page.session()).join(", ");
    let oninput = {
        let handle = page.handle.clone();
        Callback::from(move |event: InputEvent| {
            let to = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
            handle.send(Seek::Timeline(to / PARTS));
        })
    };
    // One slider value rarely changes the picture, so an arrow key steps through the story instead.
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let forward = matches!(event.key().as_str(), "ArrowRight" | "ArrowUp");
        if forward || matches!(event.key().as_str(), "ArrowLeft" | "ArrowDown") {
            event.prevent_default();
            page.step(forward, false);
        }
    });
    let words = match timeline.chapters.get(current) {
        Some(chapter) => format!("{}, chapter {} of {count}", chapter.label, current + 1),
        None => format!("chapter {} of {count}", (current + 1).min(count)),
    };
    html! {
        <div class={classes!("chapters", (count > LABELLED).then_some("many"))}>
            <ol aria-hidden="true">{ bars(&timeline, &words) }</ol>
            <input ref={input} type="range" autocomplete="off" aria-label="Timeline" aria-valuetext={format!("{words}; {moment}")}
                min="0" max={(count as f64 * PARTS).to_string()} step="1" {value} {oninput} {onkeydown}/>
        </div>
    }
}

fn bars(timeline: &Timeline, words: &str) -> Html {
    let bar = |class: Classes, filled: f64, label: &str| {
        let width = format!("{:.1}%", filled.clamp(0.0, 1.0) * 100.0);
        html! { <li {class}><svg><rect {width} height="100%"/></svg><span>{ label }</span></li> }
    };
    if timeline.chapters.is_empty() {
        let label = if timeline.count == 0 { "" } else { words };
        return bar(classes!("current"), timeline.reached / timeline.count.max(1) as f64, label);
    }
    let chapters = timeline.chapters.iter().enumerate().map(|(at, chapter)| {
        let class = classes!(
            (at == timeline.current()).then_some("current"),
            chapter.alarm.then_some("alarm"),
            (at > 0 && at * 2 >= timeline.count).then_some("late")
        );
        bar(class, timeline.reached - at as f64, &chapter.label)
    });
    html! { { for chapters } }
}
