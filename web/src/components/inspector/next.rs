//! The list of what can happen next. A visitor delivers messages in any order; timers and steps have fixed times.

use crate::components::widgets::icons::{self, icon};
use crate::components::widgets::roving::rove;
use crate::hooks::{Page, use_page};
use ringside_core::Time;
use ringside_player::{Action, Seek};
use ringside_scene::next::{Carried, Next, Sure, running};
use ringside_scene::{Thing, text};
use ringside_sim::{Act, Deed, MessageId};
use yew::prelude::*;

/// The most messages that are listed; a line says if there are more.
const MOST: usize = 30;
/// The most timers and steps that are listed.
const SOON: usize = 5;
/// With more running nodes than this, there are no buttons to crash them.
const NODES: usize = 12;

/// The actions on a message, each with its name and icon.
const fn deeds(held: bool) -> [(&'static str, &'static str, Deed); 4] {
    let hold =
        if held { ("Release", icons::PLAY, Deed::Release) } else { ("Hold", icons::PAUSE, Deed::Hold) };
    [
        ("Deliver", "", Deed::Deliver),
        ("Drop", icons::CROSS, Deed::Drop),
        hold,
        ("Duplicate", icons::TWO, Deed::Duplicate),
    ]
}

#[function_component]
pub(crate) fn WhatNext() -> Html {
    let page = use_page();
    let open = use_state_eq(|| false);
    let list = use_node_ref();
    let title = html! { <h2>{ "What can happen next" }</h2> };
    if page.session().playing() || page.session().is_close_up() {
        let advice = if page.session().is_close_up() { "not in the past" } else { "pause to choose" };
        return html! {
            <section class="next" aria-label="What can happen next">
                <div class="next-title">{ title }<span class="quiet">{ advice }</span></div>
            </section>
        };
    }
    let (next, nodes) = page.with_view(|view| {
        let named = |node| (node, view.name(node).to_owned());
        let nodes: Vec<_> = running(view).into_iter().map(named).collect();
        (Next::of(view), nodes)
    });
    let crash = |(node, name): &(ringside_core::NodeId, String)| {
        let node = *node;
        let onclick = page.on(Action::Act(Act::Crash(node)));
        html! { <button key={node.0} type="button" tabindex="-1" {onclick}>{ format!("Crash {name}") }</button> }
    };
    let toggle = {
        let open = open.clone();
        Callback::from(move |event: MouseEvent| {
            // The state is kept here, since the `<details>` element is gone while the clock runs.
            event.prevent_default();
            open.set(!*open);
        })
    };
    let quiet = next.messages.is_empty();
    let messages = next.messages.iter().take(MOST).enumerate();
    let sure = next.sure.iter().take(SOON).enumerate();
    // A folded list is not rendered, since it changes with each event.
    let listed = if *open {
        html! {
            <>
                if next.messages.len() > MOST {
                    <p class="quiet">{ format!("The first {MOST} messages:") }</p>
                }
                <ul>
                    { for messages.map(|(at, message)| row(&page, message, stop(at == 0))) }
                    { for sure.map(|(at, sure)| timer(&page, sure, stop(quiet && at == 0))) }
                </ul>
                if !next.sure.is_empty() {
                    <p class="quiet">{ "Timers and steps have fixed times; anything due earlier happens first." }</p>
                }
                if !nodes.is_empty() && nodes.len() <= NODES {
                    <div class="deeds crashes">{ for nodes.iter().map(crash) }</div>
                }
            </>
        }
    } else {
        Html::default()
    };
    html! {
        <section class="next" aria-label="What can happen next" ref={list.clone()}
            onkeydown={Callback::from(move |event| rove(&list, &event))}>
            <details open={*open}>
                <summary class="next-title" onclick={toggle}>{ title }<span class="quiet">{ counted(&next) }</span></summary>
                { listed }
            </details>
        </section>
    }
}

/// One button of the list is a tab stop; arrow keys lead to the others.
const fn stop(first: bool) -> &'static str {
    if first { "0" } else { "-1" }
}

/// A label that counts the pending messages and the held ones, such as `2 of 5 held`.
fn counted(next: &Next) -> String {
    let (all, held) = (next.messages.len(), next.messages.iter().filter(|one| one.due.is_none()).count());
    match (all, held) {
        (0, _) => "no message".to_owned(),
        (1, 0) => "1 message".to_owned(),
        (all, 0) => format!("{all} messages"),
        (1, _) => "1 message, held".to_owned(),
        (all, held) => format!("{held} of {all} held"),
    }
}

fn row(page: &Page, message: &Carried, stop: &'static str) -> Html {
    let id = message.id;
    let held = message.due.is_none();
    let selected = page.ui.selection.message == Some(id);
    let when = match message.due {
        None => "held".to_owned(),
        Some(due) => moment(due),
    };
    let select = {
        let page = page.clone();
        Callback::from(move |_: MouseEvent| page.select(Thing::Message(id)))
    };
    html! {
        <li key={id.0}>
            <button type="button" class="what" tabindex={stop} data-row="" aria-pressed={selected.to_string()} onclick={select}>
                { &message.told }{ " " }<span class="quiet time">{ when }</span>
            </button>
            { buttons(page, id, held, Some(&message.told)) }
        </li>
    }
}

/// The buttons of one message. In a list they are small, and their labels name the message.
pub(crate) fn buttons(page: &Page, id: MessageId, held: bool, listed: Option<&str>) -> Html {
    let button = |(name, path, deed): (&'static str, &'static str, Deed)| {
        let onclick = page.on(Action::OnMessage(id, deed));
        let Some(told) = listed else {
            return html! { <button key={name} type="button" {onclick}>{ name }</button> };
        };
        let label = format!("{name} {told}, message {}", id.0);
        let shown = if deed == Deed::Deliver {
            html! { name }
        } else {
            icon(path)
        };
        html! { <button key={name} type="button" tabindex="-1" title={name} aria-label={label} {onclick}>{ shown }</button> }
    };
    html! { <span class="deeds">{ for deeds(held).into_iter().map(button) }</span> }
}

/// A simulated time, rounded to a short label.
fn moment(at: Time) -> String {
    text::rounded(at.since(Time::ZERO))
}

/// A row for a timer or a step. Its time is fixed, so its only button seeks to that time.
fn timer(page: &Page, Sure { at, told }: &Sure, stop: &'static str) -> Html {
    let at = *at;
    let onclick = page.on(Seek::Time(at));
    html! {
        <li key={format!("{told} {at}")}>
            <span class="what">{ told }{ " " }<span class="quiet time">{ moment(at) }</span></span>
            <span class="deeds">
                <button type="button" tabindex={stop} data-row="" aria-label={format!("Go there, {at}: {told}")} {onclick}>{ "Go there" }</button>
            </span>
        </li>
    }
}
