//! Asks the checkers about the run on the page, one question at a time.

use crate::handle::Handle;
use crate::judges;
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

/// Each check is delayed by one millisecond per this many events. The checkers scan the whole run, and compete with drawing for the CPU.
const EVENTS_A_MS: u64 = 50;
/// The longest delay before a check, in milliseconds.
const LONGEST_MS: u64 = 1_000;

/// Asks the checkers whenever a revision of the session has something to check.
#[hook]
pub(crate) fn use_checks(handle: &Handle, revision: u64) {
    let asking = use_memo((), |()| Rc::new(Cell::new(false)));
    let handle = handle.clone();
    use_effect_with(revision, move |_| {
        if !asking.replace(true) {
            ask(handle, Rc::clone(&asking), None);
        }
    });
}

/// Runs checks until no question is left. `before` is the generation and position at which the delay began. If the visitor has moved the
/// clock since, the check is delayed again, since its result would soon be out of date.
fn ask(handle: Handle, asking: Rc<Cell<bool>>, before: Option<(u64, u64)>) {
    let Some(question) = handle.read().question() else {
        asking.set(false);
        return;
    };
    let rest = (question.length / EVENTS_A_MS).min(LONGEST_MS) as u32;
    let here = (handle.read().generation(), question.position);
    let rested = before.is_some_and(|before| before == here || handle.read().playing());
    if rest == 0 || rested {
        spawn_local(async move {
            let judged = judges::check(&question).await;
            // If the worker fails, the page still works but shows no verdicts. It retries when the run or the position changes.
            handle.take_verdicts(question.moment, judged);
            ask(handle, asking, None);
        });
    } else {
        later(rest, move || ask(handle, asking, Some(here)));
    }
}

/// Calls `act` after this many milliseconds.
fn later(millis: u32, act: impl FnOnce() + 'static) {
    Timeout::new(millis, act).forget();
}
