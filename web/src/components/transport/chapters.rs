//! The timeline of the playground and of a comparison: equally long chapters under an invisible slider.

use crate::hooks::use_page;
use ringside_player::Seek;
use ringside_scene::Timeline;
use std::ops::Range;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of slider steps per chapter.
const PARTS: f64 = 60.0;
/// The most chapters whose labels all fit. With more, only the current chapter and its neighbours show theirs.
const ALL_LABELLED: usize = 7;
/// The current chapter and its two neighbours.
const NEAR: usize = 3;

#[function_component]
pub(crate) fn Chapters() -> Html {
    let (page, input) = (use_page(), use_node_ref());
    let origin = page.session().origin();
    let mut timeline = page.session().timeline(origin);
    if let Some(from) =
        page.session().departure().filter(|from| from.chapters.len() == timeline.chapters.len())
    {
        timeline.chapters.clone_from(&from.chapters);
    }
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
        <div class={classes!("chapters", (count > ALL_LABELLED).then_some("many"))}>
            <ol class="bars" aria-hidden="true">{ bars(&timeline) }</ol>
            <ol class="labels" aria-hidden="true">{ labels(&timeline, &words) }</ol>
            <input ref={input} type="range" autocomplete="off" aria-label="Timeline" aria-valuetext={format!("{words}; {moment}")}
                min="0" max={(count as f64 * PARTS).to_string()} step="1" {value} {oninput} {onkeydown}/>
        </div>
    }
}

fn bars(timeline: &Timeline) -> Html {
    let bar = |class: Option<&'static str>, filled: f64| {
        let width = format!("{:.1}%", filled.clamp(0.0, 1.0) * 100.0);
        html! { <li {class}><svg><rect {width} height="100%"/></svg></li> }
    };
    if timeline.chapters.is_empty() {
        return bar(None, timeline.reached / timeline.count.max(1) as f64);
    }
    let chapters = timeline.chapters.iter().enumerate();
    html! { { for chapters.map(|(at, chapter)| bar(chapter.alarm.then_some("alarm"), timeline.reached - at as f64)) } }
}

/// The chapter labels. They have their own row, so that a label can be wider than its chapter's bar.
/// Unlabelled chapters get an empty item, which keeps each label below its bar.
fn labels(timeline: &Timeline, words: &str) -> Html {
    if timeline.chapters.is_empty() {
        return html! { if timeline.count > 0 { <li class="current"><span>{ words }</span></li> } };
    }
    let labelled = labelled(timeline.current(), timeline.count);
    let labels = timeline.chapters.iter().enumerate().map(|(at, chapter)| {
        let class =
            classes!((at == timeline.current()).then_some("current"), chapter.alarm.then_some("alarm"));
        html! { <li {class}>if labelled.contains(&at) { <span>{ &chapter.label }</span> }</li> }
    });
    html! { { for labels } }
}

/// The indices of the chapters that show their labels.
fn labelled(current: usize, count: usize) -> Range<usize> {
    if count <= ALL_LABELLED {
        return 0..count;
    }
    let first = current.saturating_sub(NEAR / 2).min(count - NEAR);
    first..first + NEAR
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn among_many_chapters_the_current_one_and_its_neighbours_keep_their_labels() {
        assert_eq!(labelled(6, 7), 0..7);
        assert_eq!([0, 1, 5, 8, 9].map(|current| labelled(current, 10)), [0..3, 0..3, 4..7, 7..10, 7..10]);
    }
}
