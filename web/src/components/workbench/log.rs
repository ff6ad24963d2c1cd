//! The event log, one line per event. It shows only lines near the position, so that a long run costs no more than a
//! short one.

use super::log_filter::{LogFilter, in_force};
use crate::components::layout::{Width, use_width};
use crate::components::widgets::roving::rove;
use crate::hooks::{Page, use_page, use_size};
use crate::paint::after_layout;
use crate::state::UiAction;
use ringside_player::Seek;
use ringside_scene::sift::{Filter, Sifted};
use ringside_scene::{View, narrate};
use ringside_sim::plural;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How many lines are shown on each side of the clock's position: `[while paused, while playing]`.
/// Nobody reads far during playback.
const AROUND: [u64; 2] = [20, 10];

#[function_component]
pub(crate) fn EventLog() -> Html {
    let page = use_page();
    let small = use_width() == Width::Narrow;
    // A small window shows one panel at a time, so there the log is never folded.
    let folded = !small && page.ui.folded.unwrap_or_else(|| page.session().lesson().is_some());
    html! {
        <section class={classes!("log", folded.then_some("folded"))} aria-label="Event log">
            { head(&page, small, folded) }
            if !folded {
                if page.ui.filter.is_some() { <LogFilter/> }
                if page.session().plays_traffic() {
                    <div class="log-lines"><p class="quiet">{ "Pause to read the events." }</p></div>
                } else {
                    <Lines/>
                }
            }
        </section>
    }
}

#[function_component]
fn Lines() -> Html {
    let page = use_page();
    let pane = use_node_ref();
    let here = use_node_ref();
    let sifted = use_mut_ref(Sifted::default);
    let size = use_size(&pane);
    let session = page.session();
    let (position, len) = (session.position(), session.last_position());
    let playing = session.playing();
    let filter = in_force(&page);
    let shown = {
        let trace = session.recording().trace();
        let mut sifted = sifted.borrow_mut();
        let found = if let Some(close_up) = session.close_up() {
            Some(sifted.follow_close_up(session.generation(), session.recording().trace(), close_up, &filter))
        } else {
            (!filter.is_empty()).then(|| sifted.follow(session.generation(), trace, &filter))
        };
        Shown::around(position, AROUND[usize::from(playing)], found, len)
    };
    {
        let (pane, here) = (pane.clone(), here.clone());
        use_effect_with((position, session.generation(), size, filter), move |_| {
            // Measuring a line now would make the browser lay out the page twice.
            after_layout(move || {
                if let (Some(pane), Some(here)) = (pane.cast::<HtmlElement>(), here.cast::<HtmlElement>()) {
                    let middle = here.offset_top() - (pane.client_height() - here.offset_height()) / 2;
                    pane.set_scroll_top(middle);
                }
            });
        });
    }
    let lines = |view: &View<'_>| {
        (shown.before..)
            .zip(&shown.events)
            .map(|(number, &at)| {
                let words = narrate::line(view, at);
                let time = view.trace().time_of(at).to_string();
                let (now, latest) = (at == position, Some(at) == shown.latest);
                // The Yew keys cycle with a period of the number of lines shown. A new line thus reuses the element of the line
                // that scrolled out, which is cheaper than creating one, and all other lines are unchanged.
                let key = number % (2 * AROUND[usize::from(playing)] + 1);
                let class = classes!("line", (at > position).then_some("future"), now.then_some("now"));
                html! {
                    <li {key} ref={if latest { here.clone() } else { NodeRef::default() }}>
                        <button type="button" {class} data-row="" tabindex={if latest { "0" } else { "-1" }}
                            aria-current={now.then_some("true")}>
                            <span class="line-time">{ time }</span><span>{ words }</span>
                        </button>
                    </li>
                }
            })
            .collect::<Html>()
    };
    // One listener for all lines: forty would be rebuilt with each event.
    let go = {
        let (handle, events) = (page.handle.clone(), shown.events.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some(at) = line_of(&event).and_then(|line| events.get(line).copied()) {
                handle.send(Seek::Event(at));
            }
        })
    };
    let (before, after) = (shown.before, shown.after);
    let none = if len == 0 { "Nothing has happened yet." } else { "No event matches the filter." };
    html! {
        <div class="log-lines" tabindex="0" ref={pane.clone()} onkeydown={Callback::from(move |event| rove(&pane, &event))}>
            if before > 0 { <p class="quiet">{ plural::count(before, "earlier event") }</p> }
            if shown.events.is_empty() { <p class="quiet">{ none }</p> }
            <ol onclick={go}>{ page.with_view(lines) }</ol>
            if after > 0 { <p class="quiet">{ plural::count(after, "later event") }</p> }
        </div>
    }
}

/// The buttons above the lines: one folds them away, the other opens the filter.
fn head(page: &Page, small: bool, folded: bool) -> Html {
    let session = page.session();
    let place =
        (!session.plays_traffic()).then(|| format!("{} of {}", session.position(), session.last_position()));
    let on = |action: UiAction| {
        let page = page.clone();
        Callback::from(move |_: MouseEvent| page.dispatch(action.clone()))
    };
    let filters = page.ui.filter.is_some();
    // Closing the filter clears it, so that no hidden filter stays active.
    let filter = on(UiAction::Filter((!filters).then(Filter::default)));
    html! {
        <div class="log-head">
            if !small {
                <button type="button" class="log-fold" aria-expanded={(!folded).to_string()}
                    onclick={on(UiAction::Fold(!folded))}>
                    { "What happened " }<span class="quiet">{ place }</span>
                </button>
            }
            if !folded {
                <button type="button" class="log-filter" aria-expanded={filters.to_string()} onclick={filter}>
                    { "Filter" }
                </button>
            }
        </div>
    }
}

/// The events whose lines are shown.
#[derive(Debug, PartialEq, Eq)]
struct Shown {
    /// Their positions, in order.
    events: Vec<u64>,
    /// The last event at or before the clock's position that passes the filter; otherwise the first event shown.
    latest: Option<u64>,
    /// The number of matching events before those shown.
    before: u64,
    /// The number of matching events after those shown.
    after: u64,
}

impl Shown {
    /// The events around a position: of those `found` by a filter, or of all in a run of `len` events.
    fn around(position: u64, around: u64, found: Option<&[u64]>, len: u64) -> Self {
        let (all, here) = match found {
            Some(found) => (found.len() as u64, found.partition_point(|at| *at <= position) as u64),
            None => (len, position),
        };
        let first = here.saturating_sub(around + 1);
        let last = (here + around).min(all);
        let place = |number: u64| match found {
            Some(found) => found.get(usize::try_from(number).ok()?).copied(),
            None => Some(number + 1),
        };
        let latest = place(here.saturating_sub(1)).filter(|_| last > 0);
        Self { events: (first..last).filter_map(place).collect(), latest, before: first, after: all - last }
    }
}

/// The index of the pressed line.
fn line_of(event: &MouseEvent) -> Option<usize> {
    let pressed = event.target_dyn_into::<Element>()?;
    let mut line = pressed.closest("li").ok()??;
    let mut before = 0;
    while let Some(previous) = line.previous_element_sibling() {
        line = previous;
        before += 1;
    }
    pressed.closest("button").ok()?.map(|_| before)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_stand_around_the_position() {
        let all = Shown::around(50, 2, None, 100);
        assert_eq!(all, Shown { events: vec![48, 49, 50, 51, 52], latest: Some(50), before: 47, after: 48 });
        let start = Shown::around(0, 2, None, 100);
        assert_eq!(start, Shown { events: vec![1, 2], latest: Some(1), before: 0, after: 98 });
        assert_eq!(Shown::around(0, 2, None, 0).latest, None);
    }

    #[test]
    fn a_filter_leaves_the_nearest_of_what_it_found() {
        let found = [3, 10, 20, 30, 40, 90];
        let shown = Shown::around(25, 1, Some(&found), 100);
        assert_eq!(shown, Shown { events: vec![10, 20, 30], latest: Some(20), before: 1, after: 2 });
        let early = Shown::around(2, 1, Some(&found), 100);
        assert_eq!(early, Shown { events: vec![3], latest: Some(3), before: 0, after: 5 });
        assert_eq!(Shown::around(2, 1, Some(&[]), 100).events, [0; 0]);
    }
}
