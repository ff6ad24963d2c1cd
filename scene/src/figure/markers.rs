//! The moments that an author can name: a time, the end, or a marker.

use ringside_core::Time;
use ringside_sim::lesson::Spot;
use ringside_sim::scenario::span;
use ringside_sim::{Recording, What};

/// The time that `end` stands for. It is later than every story's end, and any such time is clamped to that end.
pub const END: Time = Time::from_micros(u64::MAX);

/// Parses a time such as `120ms` or `end`.
///
/// # Errors
/// A message that says why the text is not a time.
pub fn time_named(text: &str) -> Result<Time, String> {
    if text.trim().eq_ignore_ascii_case("end") {
        return Ok(END);
    }
    span(text).map(|span| Time::ZERO + span).map_err(|why| format!("{why}; or \"end\""))
}

/// The moments that an author can refer to by number, each with its text: the stops of the run's lesson or, without a lesson, the
/// steps that have a `say` text. Only moments that have been simulated are listed.
#[must_use]
pub fn markers(recording: &Recording) -> Vec<(Spot, &str)> {
    let scenario = recording.scenario();
    if let Some(lesson) = &scenario.lesson {
        let spots = lesson.spots(recording).into_iter().zip(&lesson.stops);
        return spots.filter_map(|(spot, stop)| Some((spot?, stop.name.as_str()))).collect();
    }
    let said = recording.trace().acts().filter_map(|(position, event)| {
        let What::Act { step: Some(step), .. } = event.what else { return None };
        Some((Spot { position, at: event.at }, scenario.steps.get(step as usize)?.say.as_deref()?))
    });
    said.collect()
}

/// The place of one of the [`markers`], counted from 1.
///
/// # Errors
/// There is no such marker.
pub fn marker(recording: &Recording, number: usize) -> Result<Spot, String> {
    let markers = markers(recording);
    number.checked_sub(1).and_then(|index| Some(markers.get(index)?.0)).ok_or_else(|| {
        let count = markers.len();
        format!("there is no step {number}; this scenario has {count} lesson stops or steps with \"say\"")
    })
}
