//! Explains why something happened, in at most eight sentences that lead from the first cause to the outcome.

mod answer;
mod chain;
mod missed;

#[cfg(test)]
mod tests;

use super::text;
use crate::View;
use crate::facts::load::origin_of_timeline;
use crate::narration::narrate;
use ringside_core::Time;
use ringside_sim::{Act, Judgement, MessageRecord, Op};

/// The most sentences in one explanation.
pub(crate) const MOST: usize = 8;

/// Why the latest event happened. At position 0, the answer is that nothing has happened yet.
#[must_use]
pub fn event(view: &View<'_>) -> Vec<String> {
    let ended = |op: &&Op| op.end.as_ref().is_some_and(|end| end.position == view.position);
    let answered = view.trace().requests().iter().find(ended);
    let mut causes = chain::causes(view, view.position);
    let Some(op) = answered else {
        if causes.is_empty() {
            causes.push("Nothing has happened yet.".to_owned());
        }
        return shortened(causes, MOST);
    };
    // The explanation of the answer below covers the latest event in more detail, so that event is dropped from the causes. It
    // stays if it is the one in which the client sent the request.
    if op.start_at < view.position {
        causes.pop();
    }
    let answer = answer::of(view, op, MOST - 1);
    [shortened(causes, MOST - answer.len()), answer].concat()
}

/// Why a request got this answer, or has none yet.
#[must_use]
pub fn answer(view: &View<'_>, op: &Op) -> Vec<String> {
    answer::of(view, op, MOST)
}

/// Why a property is violated: an explanation of each operation that the checker names, and then the checker's own sentence. If
/// that would exceed eight sentences, the earliest operations are left out.
#[must_use]
pub fn property(view: &View<'_>, judgement: &Judgement) -> Vec<String> {
    let mut words = vec![judgement.why.clone()];
    for op in judgement.ops.iter().rev().filter_map(|id| view.trace().op_named(id)) {
        let mut why = answer::of(view, op, MOST - 1);
        if words.len() + why.len() > MOST {
            break;
        }
        if let Some(first) = why.first_mut() {
            *first = format!("{}: {first}", op.id);
        }
        words.splice(..0, why);
    }
    words
}

/// Cuts `causes` down to `most` sentences, by keeping the first cause and the latest ones.
fn shortened(mut causes: Vec<String>, most: usize) -> Vec<String> {
    if causes.len() > most {
        causes.drain(1..=causes.len() - most);
    }
    causes
}

/// What happened at a position, with its time, as a sentence.
fn at(view: &View<'_>, position: u64) -> String {
    format!("{}: {}", text::capital(&when(view, position)), narrate::line(view, position))
}

/// Like `at`, but in parentheses, for use inside a sentence.
fn aside(view: &View<'_>, position: u64) -> String {
    let line = narrate::line(view, position);
    format!(" ({}: {})", when(view, position), line.trim_end_matches('.'))
}

/// The time of a position. A close-up has the times of the timeline from which it was opened.
fn when(view: &View<'_>, position: u64) -> String {
    let time = view.trace().time_of(position);
    let origin = view.close_up().map_or(Time::ZERO, |_| origin_of_timeline(view.recording, view.position));
    if time < origin {
        "before the traffic".to_owned()
    } else {
        format!("at {}", Time::ZERO + time.since(origin))
    }
}

/// The position right after the latest action before `position` for which `is` holds.
fn latest_action(view: &View<'_>, position: u64, is: impl Fn(&Act) -> bool) -> Option<u64> {
    let mut done = view.trace().acts().filter(|(at, _)| *at <= position);
    let (at, _) = done.rfind(|(_, event)| matches!(event.act(), Some(act) if is(act)))?;
    Some(at)
}

/// The position of the latest action that held a message back, up to `position`: an action on this one message, or else a `hold`
/// that matches it. `None` if there is neither.
fn held_since(view: &View<'_>, record: &MessageRecord, position: u64) -> Option<u64> {
    let envelope = &record.envelope;
    let by_number =
        record.earlier.iter().rev().find(|(_, until)| *until <= position).map(|(_, until)| *until);
    by_number.or_else(|| {
        latest_action(view, position, |act| {
            let Act::Hold(matcher) = act else { return false };
            matcher.matches(envelope.message.kind(), envelope.from, envelope.to)
        })
    })
}
