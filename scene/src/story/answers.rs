//! Short descriptions of clients' requests and their results.

use super::{Scene, requests};
use crate::text;
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, OpOutcome, Recording};

/// A request and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer {
    /// The client.
    pub client: String,
    /// Such as `put milk`. It names the key if that is not the one on the stage.
    pub request: String,
    /// Such as `ok`, `milk ✕ stale` or `pending`.
    pub result: String,
    /// Whether it is stale or has failed.
    pub alarm: bool,
}

impl Scene<'_> {
    /// The latest requests, at most `most`, the oldest first. Those of workloads are left out.
    #[must_use]
    pub fn answers(&self, most: usize) -> Vec<Answer> {
        let view = &self.view;
        let answer = |op: &Op| {
            let ended = op.end_by(view.position).is_some();
            let key = (view.key() != Some(&op.key)).then(|| format!(" ({})", text::brief(op.key.as_str())));
            Answer {
                client: text::capital(&text::clipped(&op.client, 24)),
                request: request(op) + &key.unwrap_or_default(),
                result: if ended { result(view.recording, op) } else { "pending".to_owned() },
                alarm: ended && anomaly(view.recording, op).is_some(),
            }
        };
        let own = view.begun().iter().rev().filter(|op| !op.is_of_workload());
        let mut answers: Vec<Answer> = own.take(most).map(answer).collect();
        answers.reverse();
        answers
    }
}

/// `put milk`, `get` or `delete`.
pub(crate) fn request(op: &Op) -> String {
    match &op.kind {
        OpKind::Put(value) => format!("put {}", text::brief(value.as_str())),
        OpKind::Get | OpKind::Delete => op.kind.name().to_owned(),
    }
}

/// What is wrong with the way a request ends, in a word or two.
pub(crate) fn anomaly(recording: &Recording, op: &Op) -> Option<&'static str> {
    match op.end.as_ref()?.outcome {
        OpOutcome::Failed => Some("failed"),
        OpOutcome::Unknown => Some("timed out"),
        OpOutcome::Ok => recording.missed_write(op).map(|_| "stale"),
    }
}

/// The values that a get returns, unless it fails.
pub(crate) fn values(op: &Op) -> Option<String> {
    let end = op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok && !op.kind.is_write())?;
    let values = requests::returned(end);
    Some(if values.len() > 3 { format!("{} siblings", values.len()) } else { text::list(values) })
}

/// How a request ends: `ok`, `milk`, `milk ✕ stale` or `✕ timed out`.
pub(crate) fn result(recording: &Recording, op: &Op) -> String {
    match (values(op), anomaly(recording, op)) {
        (Some(values), Some(anomaly)) => format!("{values} ✕ {anomaly}"),
        (None, Some(anomaly)) => format!("✕ {anomaly}"),
        (Some(values), None) => values,
        (None, None) => "ok".to_owned(),
    }
}
