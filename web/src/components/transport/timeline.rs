//! The timeline: a slider over the whole run, whose value is the position and whose label is the time.

use crate::components::lessons::marks::StopMarks;
use crate::hooks::use_page;
use ringside_player::{Branch, Seek, Session};
use ringside_scene::fault_spans;
use ringside_sim::What;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The most landmarks that are drawn.
const MOST: usize = 150;

#[function_component]
pub(crate) fn Timeline() -> Html {
    let page = use_page();
    let input = use_node_ref();
    let session = page.session();
    let (position, len) = (session.position(), session.last_position());
    let [event, time] = moment(&session);
    let words = format!("{event}, {time}");
    {
        let (input, value) = (input.clone(), position.to_string());
        use_effect(move || {
            if let Some(input) = input.cast::<HtmlInputElement>()
                && input.value() != value
            {
                input.set_value(&value);
            }
        });
    }
    // Going to another moment does not change the run, so the page follows while the slider is dragged.
    let go = {
        let handle = page.handle.clone();
        move |input: &HtmlInputElement| {
            let to = input.value_as_number();
            if to.is_finite() {
                // An arrow key moves by one event, which is a step.
                let distance = handle.read().position().abs_diff(to as u64);
                handle.send(match distance {
                    0 => Seek::Pause,
                    1 => Seek::Event(to as u64),
                    _ => Seek::Position(to as u64),
                });
            }
        }
    };
    let oninput = {
        let go = go.clone();
        Callback::from(move |event: InputEvent| go(&event.target_unchecked_into()))
    };
    let onchange = Callback::from(move |event: Event| go(&event.target_unchecked_into()));
    let origin = page.session().origin().min(position);
    let scale = |at: u64| at.saturating_sub(origin) * 1_000 / (len - origin).max(1);
    let place = |at: u64| scale(at).to_string();
    let forks = forks(&session).into_iter().map(|at| {
        html! { <line key={format!("fork {at}")} class="fork" x1={place(at)} x2={place(at)} y1="0" y2="10"/> }
    });
    // One path for all landmarks, since all of them move when the run gets longer.
    let landmarks: String =
        landmarks(&session).into_iter().map(|at| format!("M{} 0V10", place(at))).collect();
    html! {
        <div class="timeline">
            <svg class="landmarks" viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true">
                { faults(&session, &scale) }
                <path d={landmarks} vector-effect="non-scaling-stroke"/>
                { for forks }
                if session.is_breached() { { violations(&session, &scale) } }
            </svg>
            <StopMarks/>
            <input ref={input} type="range" autocomplete="off" aria-label="Timeline" aria-valuetext={words}
                min={origin.to_string()} max={len.to_string()} step="1" value={position.to_string()} {oninput} {onchange}/>
            <span class="timeline-words" aria-hidden="true">
                <span class="timeline-here"><span class="timeline-event">{ event }{ " · " }</span>{ time }</span>
            </span>
        </div>
    }
}

/// The clock's position and time as labels, such as `event 18 of 52` and `5.3 ms`.
pub(super) fn moment(session: &Session) -> [String; 2] {
    [format!("event {} of {}", session.position(), session.last_position()), session.time().to_string()]
}

/// Bands where a fault was in force, up to the clock's position.
fn faults(session: &Session, place: &dyn Fn(u64) -> u64) -> Html {
    let reached = session.position();
    let bands = fault_spans(session.recording()).into_iter().filter(|(from, _)| *from <= reached);

    let band = |(from, to): (u64, Option<u64>)| {
        let width = place(to.unwrap_or(reached).min(reached)).saturating_sub(place(from)).max(2);
        html! { <rect key={format!("fault {from}")} class="fault" x={place(from).to_string()} width={width.to_string()} y="7" height="3"/> }
    };
    html! { { for bands.map(band) } }
}

/// Lines where properties were violated, up to the clock's position.
fn violations(session: &Session, place: &dyn Fn(u64) -> u64) -> Html {
    let mark = |at: u64| {
        let x = place(at).to_string();
        html! { <line key={format!("broken {at}")} class="broken" x1={x.clone()} x2={x} y1="0" y2="10"/> }
    };
    html! { { for session.breaches().into_iter().map(mark) } }
}

/// The positions where this run forked from another one, and where others forked from it.
fn forks(session: &Session) -> Vec<u64> {
    let shown = session.branch();
    let others = session.branches().iter().filter_map(Branch::fork).filter(|fork| fork.from == shown.id);
    shown.fork().into_iter().chain(others).map(|fork| fork.position).collect()
}

/// The positions of actions and of answers to requests: what a visitor looks for in a long run.
fn landmarks(session: &Session) -> Vec<u64> {
    let trace = session.recording().trace();
    let ends = trace
        .acts()
        .filter_map(
            |(_, event)| if let What::Act { request, .. } = event.what { trace.op(request?) } else { None },
        )
        .filter_map(|op| op.end.as_ref().map(|end| end.position));
    let mut all: Vec<u64> = trace.act_positions().iter().copied().chain(ends).collect();
    all.sort_unstable();
    all.dedup();
    // More lines than this would merge into a grey bar; the others are in the log.
    let every = all.len().div_ceil(MOST).max(1);
    all.into_iter().step_by(every).collect()
}
