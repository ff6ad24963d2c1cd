//! The stops of a lesson, as marks above the timeline.

use crate::hooks::use_page;
use ringside_player::Seek;
use ringside_scene::markdown::plain;
use yew::prelude::*;

/// Up to this many events, the marks of stops are far enough apart.
const FEW: u64 = 100;

/// Moves overlapping marks of stops apart, earlier ones to the left. Places are in hundredths of the timeline.
fn spread(places: &mut [Option<f64>]) {
    const APART: f64 = 1.1;
    let mut free = 100.0_f64;
    for place in places.iter_mut().rev().flatten() {
        *place = free.min(*place).max(0.0);
        free = *place - APART;
    }
}

/// The stops, above the timeline.
#[function_component]
pub(crate) fn StopMarks() -> Html {
    let page = use_page();
    let session = page.session();
    let Some(lesson) = session.lesson() else { return Html::default() };
    let (len, step) = (session.recording().len().max(1), session.lesson_step());
    let mut places: Vec<Option<f64>> = session
        .spots()
        .iter()
        .map(|spot| Some(spot.as_ref()?.position as f64 * 100.0 / len as f64))
        .collect();
    if len > FEW {
        spread(&mut places);
    }
    let marks = lesson.stops.iter().zip(places).enumerate().filter_map(|(number, (stop, place))| {
        let at = format!("{}%", place?);
        let onclick = page.on(Seek::Stop(number));
        let is_here = number + 1 == step;
        let class = is_here.then_some("here");
        let mark = html! { <circle key={number} {class} cx={at} cy="4" r="3.5" {onclick}><title>{ plain(&stop.name) }</title></circle> };
        Some((is_here, mark))
    });
    // The current stop is drawn last, above its neighbours.
    let (here, others): (Vec<_>, Vec<_>) = marks.partition(|(here, _)| *here);
    let marks = others.into_iter().chain(here).map(|(_, mark)| mark);
    html! { <svg class="stop-marks" aria-hidden="true">{ for marks }</svg> }
}
