//! What a reader's answers mean for a lesson, on the page and in an embed.

use super::Given;
use ringside_core::{Key, NodeId};
use ringside_player::Session;
use ringside_scene::{Selection, text};
use ringside_sim::lesson::{Question, Stop, Task, Way};
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, Operation, Recording};

/// The end of a task's slider for virtual nodes.
pub(crate) const MOST_VNODES: u32 = 128;

/// Whether the task of this stop is done; `None` where it has no task.
pub(crate) fn is_done(session: &Session, given: &Given, number: usize, stop: &Stop) -> Option<bool> {
    let Task { way, done, .. } = stop.task.as_ref()?;
    Some(match (way, done) {
        (Way::Select(wanted), None) => given.has_picked(number, wanted),
        _ => session.task_done(number) == Some(true),
    })
}

/// Whether the last step is reached, and nothing that the reader did there has still to play out.
pub(crate) fn is_over(session: &Session, given: &Given) -> bool {
    let Some((number, stop)) = session.stop() else { return false };
    let pending = session.has_tried(number) && is_done(session, given, number, stop) == Some(false);
    session.at_end() || !pending && session.lesson().is_some_and(|lesson| lesson.stops.len() == number + 1)
}

/// The lesson's takeaways, once they cannot give away the answer to its last question.
pub(crate) fn takeaways<'a>(session: &'a Session, given: &Given) -> &'a [String] {
    let is_last = |number: usize| session.lesson().is_some_and(|lesson| lesson.stops.len() == number + 1);
    let is_due = |(number, stop): (usize, &Stop)| {
        is_last(number) && (stop.question.is_none() || given.answer(number).is_some())
    };
    if session.stop().is_some_and(is_due) { session.recording().file().takeaways() } else { &[] }
}

/// Whether it was the right choice, without blame.
pub(crate) fn verdict(question: &Question, chosen: u32) -> String {
    let right = &question.choices[question.answer as usize - 1];
    if chosen == question.answer {
        "Right.".to_owned()
    } else {
        format!("Not quite. The answer is “{right}”.")
    }
}

/// The label of the button for one action of a task.
pub(crate) fn describe(recording: &Recording, act: &Act) -> String {
    let setup = recording.setup();
    if let Act::Operation(Operation { via, key, kind, client, .. }) = act {
        let value =
            kind.value().map(|value| format!(" = {}", text::clipped(value.as_str(), 24))).unwrap_or_default();
        return format!("{} {key}{value} as {client} via {}", kind.name(), setup.name(*via));
    }
    if let Act::Set(change) = act {
        return format!(
            "switch to {}",
            text::list(SETTINGS.iter().filter_map(|setting| setting.said(change)).collect())
        );
    }
    let label = ringside_player::label(recording, act);
    let (Act::Hold(matcher) | Act::Release(matcher) | Act::Drop { matcher, .. }) = act else { return label };
    let end = |word, node: Option<NodeId>| {
        node.map(|node| format!(" {word} {}", setup.name(node))).unwrap_or_default()
    };
    let kind = matcher.kind.map(|kind| format!(" {}", text::kind(kind))).unwrap_or_default();
    format!("{label}{kind} messages{}{}", end("from", matcher.from), end("to", matcher.to))
}

/// Completes a selection with the key in question, and with what the picture must not give away yet.
pub(crate) fn selection(
    session: &Session,
    given: &Given,
    mut selection: Selection,
    typed: &str,
) -> Selection {
    let begun =
        session.recording().trace().requests().first().is_some_and(|op| op.start_at <= session.position());
    if selection.key.is_none() && begun {
        selection.key = session.key_ahead();
    } else if selection.key.is_none() {
        let fits = !typed.is_empty() && typed.len() <= Key::MAX_BYTES;
        selection.key = fits.then(|| Key::new(typed));
    }
    let open = |(number, stop): (usize, &Stop)| stop.question.is_some() && given.answer(number).is_none();
    selection.quiz = session.stop_here().is_some() && session.stop().is_some_and(open);
    // Only in a lesson with a task of selecting nodes could the ring give away the answer.
    let selects = |stop: &Stop| stop.task.as_ref().is_some_and(|task| matches!(task.way, Way::Select(_)));
    if session.lesson().is_some_and(|lesson| lesson.stops.iter().any(selects)) {
        puzzle(session, given, &mut selection);
    }
    selection
}

/// Marks the nodes that the visitor has picked in a lesson. Hides where a key lives while the lesson still asks
/// something and no request for that key has shown it.
fn puzzle(session: &Session, given: &Given, selection: &mut Selection) {
    let Some(lesson) = session.lesson() else { return };
    let first = || Some((0, lesson.stops.first()?));
    let Some((number, stop)) = session.stop().or_else(first) else { return };
    let to_select = match &stop.task {
        Some(Task { way: Way::Select(nodes), .. }) => Some(nodes),
        _ => None,
    };
    selection.picked = to_select.map(|_| given.picked(number).to_vec()).unwrap_or_default();
    let open = stop.question.is_some() && given.answer(number).is_none()
        || to_select.is_some_and(|nodes| !given.has_picked(number, nodes));
    let mut begun =
        session.recording().trace().requests().iter().take_while(|op| op.start_at <= session.position());
    selection.asked = open && selection.key.as_ref().is_some_and(|key| begun.all(|op| op.key != *key));
}
