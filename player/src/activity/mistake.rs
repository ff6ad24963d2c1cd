//! What a reader is told whose attempt at a task has not worked.

use crate::run::Run;
use ringside_scene::text;
use ringside_sim::{Expected, OpOutcome};

/// The most letters of a value in such a sentence.
const LETTERS: usize = 40;

/// "Not quite", with the result of the request that the task of this stop checks, if that result is the reason.
pub(super) fn sentence(run: &Run, number: usize) -> String {
    of_request(run, number).unwrap_or_else(|| run.recording().file().look().words.say("Not quite.", &[]))
}

fn of_request(run: &Run, number: usize) -> Option<String> {
    let words = &run.recording().file().look().words;
    let lesson = run.lesson()?;
    let Expected::Operation { outcome, values, .. } = lesson.stops[number].task.as_ref()?.done.as_ref()?
    else {
        return None;
    };
    let request = lesson.checked_request(number, run.recording())?;
    let end = request.end_by(run.position())?;
    let kind = words.word(request.kind.name());
    match (end.outcome == OpOutcome::Ok, outcome.is_none_or(|wanted| wanted == OpOutcome::Ok)) {
        (true, false) => return Some(words.say("Not quite: the {request} succeeded.", &[kind])),
        (false, true) => return Some(words.say("Not quite: the {request} did not succeed.", &[kind])),
        _ => {}
    }
    let wanted = values.as_ref()?;
    let found: Vec<String> = end.returned.as_ref()?.values().map(|value| value.as_str().to_owned()).collect();
    let listed = |values: &[String]| {
        let quoted: Vec<String> =
            values.iter().map(|it| format!("“{}”", text::clipped(it, LETTERS))).collect();
        if quoted.is_empty() { words.word("nothing").to_owned() } else { quoted.join(", ") }
    };
    let differs = found.len() != wanted.len() || wanted.iter().any(|value| !found.contains(value));
    differs.then(|| {
        words.say(
            "Not quite: the get returned {found} instead of {wanted}.",
            &[&listed(&found), &listed(wanted)],
        )
    })
}
