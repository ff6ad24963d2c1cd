//! Short descriptions of clients' requests and their results.

use super::Scene;
use crate::facts::answer::{Flaw, Reply};
use crate::narration::{text, wording};
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, Recording, Trace};

/// The most characters of a client's name in a list of answers.
const LONGEST_CLIENT: usize = 24;

/// A request and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The client's name, capitalised and shortened.
    pub client: String,
    /// The request, such as `put milk`. The key is added if it is not the one that the view shows.
    pub request: String,
    /// The answer, such as `ok`, `milk ✕ stale` or `pending`.
    pub result: String,
    /// Whether the answer is stale or the request has failed.
    pub alarm: bool,
}

impl Scene<'_> {
    /// The latest requests, at most `most`, the oldest first. The requests of workloads are left out.
    #[must_use]
    pub fn answers(&self, most: usize) -> Vec<Answer> {
        let view = &self.view;
        let answer = |op: &Op| {
            let ended = op.end_by(view.position).is_some();
            let key = (view.key() != Some(&op.key)).then(|| format!(" ({})", text::brief(op.key.as_str())));
            Answer {
                client: text::capital(&text::clipped(view.client(&op.client), LONGEST_CLIENT)),
                request: request(view.trace(), op) + &key.unwrap_or_default(),
                result: if ended { result(view.recording, op) } else { "pending".to_owned() },
                alarm: ended && Flaw::of(view.recording, op).is_some_and(Flaw::is_alarm),
            }
        };
        let own = view.begun().iter().rev().filter(|op| view.shows(op));
        let mut answers: Vec<Answer> = own.take(most).map(answer).collect();
        answers.reverse();
        answers
    }
}

/// A request without its key: `put milk`, `get` or `delete`.
pub(crate) fn request(trace: &Trace, op: &Op) -> String {
    match &op.kind {
        OpKind::Put(value) => format!("put {}", text::value(trace, value.as_str())),
        OpKind::Get | OpKind::Delete => op.kind.name().to_owned(),
    }
}

/// The label of a flaw in a list of results or chapters.
pub(super) fn marked(flaw: Flaw) -> String {
    if flaw == Flaw::TimedOut { "✕ timed out".to_owned() } else { flaw.marked() }
}

/// How a request ends: `ok`, `milk`, `milk ✕ stale` or `✕ timed out`.
fn result(recording: &Recording, op: &Op) -> String {
    let values = |values| wording::values(recording.trace(), values);
    match (&Reply::of(op), Flaw::of(recording, op)) {
        (Some(Reply::Found(found)), Some(flaw)) => format!("{} {}", values(found), marked(flaw)),
        (Some(Reply::Found(found)), None) => values(found),
        (_, Some(flaw)) => marked(flaw),
        (Some(Reply::Written(others)), None) if !others.is_empty() => {
            match recording.write_order().timestamp(op) {
                Some(_) => format!("ok, but {} wins", values(others)),
                None => format!("ok, kept beside {}", values(others)),
            }
        }
        (_, None) => "ok".to_owned(),
    }
}
