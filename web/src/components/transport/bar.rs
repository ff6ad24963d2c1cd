//! The playback bar: play, pause, step, jump and undo, with the speed, the step size and the branch.

use super::branches::Branches;
use super::chapters::Chapters;
use super::timeline::Timeline;
use crate::components::elements::find;
use crate::components::layout::{Width, use_width};
use crate::components::scrolling::show_picture;
use crate::components::widgets::controls::{List, Slider};
use crate::components::widgets::icons::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, UiAction};
use ringside_player::clock::Speed;
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Seek};
use yew::prelude::*;

#[function_component]
pub(crate) fn Transport() -> Html {
    let page = use_page();
    let mode = page.mode();
    let width = use_width();
    // In a medium window, the playground's further buttons would leave no room for the timeline.
    let wide = width == Width::Wide || width == Width::Medium && mode != Mode::Playground;
    let playing = page.session().playing() || page.session().is_touring();
    let play = {
        let page = page.clone();
        Callback::from(move |_: MouseEvent| page.play_or_pause())
    };
    let button = |name: &'static str, path: &'static str, seek: Seek| {
        html! {
            <button type="button" class="square" aria-label={name} title={name} aria-disabled={off_unless(&page, page.session().can_seek(seek))}
                onclick={page.on(seek)}>{ icon(path) }</button>
        }
    };
    let (play_name, play_icon) = if playing { ("Pause", icons::PAUSE) } else { ("Play", icons::PLAY) };
    // Only one button leads on, so Play is quiet where Next is near.
    let is_beside_next = mode == Mode::Playground;
    let unit = page.steps_by_events().then_some(page.ui.unit);
    // The playground, comparisons and close-ups use chapters, which reach the start and the end without extra buttons.
    let has_chapters = mode == Mode::Playground || page.compares() || page.session().is_close_up();
    let title = if page.session().speed().is_some() { "Speed: manual" } else { "Speed: auto" };
    // The transport stays in view while the picture scrolls away. In the workbench, the visitor may be watching another panel.
    let onclick = (mode != Mode::Workbench).then_some(|_: MouseEvent| show_picture());
    html! {
        <section class="transport" aria-label="Transport" {onclick}>
            <div class="buttons">
                if mode != Mode::Playground { { button("To start", icons::START, Seek::Start) } }
                { button("Step back", icons::BACK, Seek::Back(unit)) }
                <button type="button" class={classes!("square", (!is_beside_next).then_some("primary"))} aria-label={play_name} title={play_name}
                    onclick={play}>{ icon(play_icon) }</button>
                { button("Step forward", icons::FORWARD, Seek::Forward(unit)) }
                if mode == Mode::Playground { { next(&page) } } else { { button("To end", icons::END, Seek::End) } }
            </div>
            if has_chapters { <Chapters/> } else { <Timeline/> }
            if wide && mode == Mode::Workbench {
                { compare(&page) }
                <div class="transport-row">{ history(&page) }{ options(&page) }</div>
            } else if wide {
                if mode == Mode::Playground { { history(&page) }{ compare(&page) } }
                <Popover class="options" {title}>{ options(&page) }</Popover>
            } else {
                <Popover class="options" title="More controls" closes_on_press=true>
                    { history(&page) }
                    if matches!(mode, Mode::Playground | Mode::Workbench) { { compare(&page) } }
                    { options(&page) }
                </Popover>
            }
        </section>
    }
}

/// The value of `aria-disabled`; a button with the attribute `disabled` would lose the focus. Outside the playground a button stays
/// on, and the status line says why it did nothing.
fn off_unless(page: &Page, has_effect: bool) -> Option<&'static str> {
    (!has_effect && page.mode() == Mode::Playground).then_some("true")
}

fn next(page: &Page) -> Html {
    let session = page.session();
    let progress = session.experiment_progress().map(|(reached, all)| format!("Stop {reached} of {all}"));
    let handle = page.handle.clone();
    let onclick = move |_| {
        handle.send(Seek::Next);
        // static/boot.js repeats the steps that the visitor has taken through the stills. Their last picture must stay as it is.
        if find("#first").is_some() {
            let here = handle.read().waypoint();
            handle.send(Seek::Waypoint(here));
        }
    };
    html! {
        <button type="button" class="next-step primary" aria-disabled={off_unless(page, session.has_next())}
            title={progress} {onclick}>{ "Next" }</button>
    }
}

fn compare(page: &Page) -> Html {
    let (compares, page) = (page.compares(), page.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        if compares {
            return page.send(Action::EndComparison);
        }
        page.dispatch(UiAction::Clear);
        page.send(Action::Compare(None));
    });
    html! {
        <button type="button" class="compare minor" aria-pressed={compares.to_string()} {onclick}
            title="The same steps under other settings">{ "Compare" }</button>
    }
}

fn history(page: &Page) -> Html {
    let restarted = page.clone();
    let start_over = Callback::from(move |_: MouseEvent| {
        if restarted.session().can_start_over() {
            restarted.switch_run(Action::StartOver);
        }
    });
    html! {
        <>
            <button type="button" class="minor" aria-disabled={off_unless(page, page.session().can_undo())} onclick={page.on(Intent::Undo)}>{ "Undo" }</button>
            <button type="button" class="minor" aria-disabled={off_unless(page, page.session().can_start_over())} onclick={start_over}>{ "Start over" }</button>
        </>
    }
}

/// The size of a step, the branch and the speed.
fn options(page: &Page) -> Html {
    let units = Unit::ALL.map(|unit| (unit.name().to_owned(), unit.name().to_owned()));
    let choose_unit = {
        let page = page.clone();
        Callback::from(move |name: String| {
            if let Some(unit) = Unit::named(&name) {
                page.dispatch(UiAction::Unit(unit));
            }
        })
    };
    let speed = page.session().speed();
    let set_speed = {
        let handle = page.handle.clone();
        Callback::from(move |step| handle.send(Intent::Speed(Some(Speed::new(step)))))
    };

    let manual = speed.unwrap_or_else(|| Speed::for_hop(2_000.0));
    let toggle = page.on(Intent::Speed(speed.is_none().then_some(manual)));
    let words = Callback::from(move |step| {
        if speed.is_none() && step == manual.step() {
            "automatic".to_owned()
        } else {
            Speed::new(step).words()
        }
    });
    html! {
        <>
            if page.steps_by_events() {
                <List name="Step size" shown=true options={units.to_vec()} value={page.ui.unit.name().to_owned()} choose={choose_unit}/>
            }
            <Branches/>
            // A comparison keeps its own pace.
            if !page.compares() {
                <Slider name="Speed" min={Speed::MIN} max={Speed::MAX} value={manual.step()} commit={set_speed} {words}/>
                <label class="auto">
                    <input type="checkbox" aria-label="Automatic speed" checked={speed.is_none()} onchange={toggle}/>{ "Auto" }
                </label>
            }
        </>
    }
}
