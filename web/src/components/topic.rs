//! The topics of the landing page: the topic list, the stops of the open topic, and the buttons that step through those stops.

use super::opening;
use super::scrolling::show_picture;
use super::widgets::icons::{self, icon};
use super::widgets::markdown::authored;
use crate::hooks::{use_page, use_window_keys};
use crate::scenarios::TOPICS;
use crate::state::{Depth, Screen, topic};
use ringside_player::{Intent, Seek, Session};
use yew::prelude::*;

/// The links to all topics, and to the recap.
#[function_component]
pub(super) fn Topics() -> Html {
    let open = topic::index(&use_page().session());
    let entry = |(at, (name, label)): (usize, (&'static str, &'static str))| {
        if open != Some(at) {
            return html! { <li key={name}><a href={topic::link(name)}>{ label }</a></li> };
        }
        // A link to the current URL fires no `hashchange`, so handle the click here to restart the open topic.
        let onclick = move |event: MouseEvent| {
            event.prevent_default();
            opening::go_to_fragment(&topic::link(name));
            show_picture();
        };
        html! { <li key={name}><a href={topic::link(name)} aria-current="page" {onclick}>{ label }</a></li> }
    };
    html! {
        <div class="topics">
            <div class="topics-head">
                <h2 id="topics" tabindex="-1">{ "Topics" }</h2>
                if open.is_none() { <a href={topic::link(TOPICS[0].0)}>{ "Start here" }</a> }
            </div>
            <ul aria-labelledby="topics">{ for TOPICS.into_iter().enumerate().map(entry) }</ul>
            <p class="quiet">{ "The whole design: " }<a href={Screen::Recap.fragment()}>{ "Recap" }</a></p>
        </div>
    }
}

/// The title and the stops of the open topic.
#[function_component]
pub(super) fn TopicHead() -> Html {
    let page = use_page();
    let session = page.session();
    let (Some(lesson), Some(at)) = (session.lesson(), topic::index(&session)) else { return Html::default() };
    let (name, label) = TOPICS[at];
    let stops = lesson.stops.iter().enumerate().map(|(number, stop)| {
        let current = (number + 1 == session.topic_step()).then_some("step");
        html! {
            <li><button type="button" aria-current={current} onclick={page.on(Seek::Stop(number))}>{ authored(&page, &stop.name) }</button></li>
        }
    });
    let leave = {
        let page = page.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            opening::show_playground(&page);
        }
    };
    html! {
        <section class="topic-head" aria-label="Topic">
            <a class="home" href="#" onclick={leave}>{ "Your cluster" }</a>
            <h2>{ label }</h2>
            <ol aria-label="Stops">{ for stops }</ol>
            <a class="to-lesson" href={opening::link(name, Depth::Story)}>{ "Take the lesson" }</a>
        </section>
    }
}

/// What follows the last stop of the open topic: the label of the button, and its fragment. `None` before that stop.
fn onward(session: &Session) -> Option<(&'static str, String)> {
    let is_over = session.lesson()?.stops.len() == session.lesson_step();
    let next = TOPICS.get(topic::index(session).filter(|_| is_over)? + 1);
    Some(next.map_or_else(
        || ("Recap", Screen::Recap.fragment().to_owned()),
        |(name, _)| ("Next topic", topic::link(name)),
    ))
}

/// Back, Next and Reset, below the picture.
#[function_component]
pub(super) fn TopicBar() -> Html {
    let page = use_page();
    let go_on = {
        let handle = page.handle.clone();
        Callback::from(move |()| {
            let onward = onward(&handle.read());
            match onward {
                Some((_, fragment)) => opening::go_to_fragment(&fragment),
                None => handle.send(Seek::NextStop),
            }
        })
    };
    {
        let (handle, go_on) = (page.handle.clone(), go_on.clone());
        use_window_keys((), move |(), key| {
            match key {
                "PageDown" => go_on.emit(()),
                "PageUp" => handle.send(Seek::PreviousStop),
                _ => return false,
            }
            true
        });
    }
    let session = page.session();
    let step = session.topic_step();
    let stops = session.lesson().map_or(0, |lesson| lesson.stops.len());
    let has_chosen = session.tuning().is_some_and(|tuning| !tuning.choices().is_empty());
    let reset = page.on(if has_chosen { Intent::ResetChoices } else { Seek::Start.into() });
    html! {
        <section class="transport" aria-label="Transport" onclick={|_| show_picture()}>
            <button type="button" class="square" aria-label="Back" title="Back" onclick={page.on(Seek::PreviousStop)}>{ icon(icons::BACK) }</button>
            <button type="button" class="next-step primary" data-leads-on="" onclick={go_on.reform(|_| ())}>
                { onward(&session).map_or("Next", |(label, _)| label) }
            </button>
            <span class="quiet topic-place">{ format!("{step} of {stops}") }</span>
            <button type="button" class="minor" onclick={reset}>{ "Reset" }</button>
        </section>
    }
}
