//! The count of a run's requests in sentences, for captions, text alternatives and reports.

use super::narrate::Sentence;
use super::text::{self, counted, grouped};
use crate::View;
use ringside_sim::traffic::{Counts, Losses, Requests, Traffic};
use ringside_sim::{Recording, Snapshot};

/// The percentiles that a count gives, in thousandths.
pub(crate) const MEDIAN: u32 = 500;
pub(crate) const TAIL: u32 = 990;

/// Everything that is counted up to a snapshot of a run: the outcomes, the lost writes and the latencies.
#[must_use]
pub fn sentences(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let traffic = recording.traffic(snapshot.position);
    let latencies = [latency("puts", traffic.puts()), latency("gets", traffic.gets())];
    let mut sentences = outcomes(&traffic, recording.losses(snapshot));
    sentences.extend(latencies.into_iter().flatten());
    sentences
}

/// The caption of a workload at rest.
pub(crate) fn caption(view: &View<'_>) -> Sentence {
    let is_running = view.recording.is_under_load(view.position);
    let outcomes = outcomes(&view.recording.traffic(view.position), view.recording.losses(view.snapshot));
    Sentence::new(if is_running { RUNNING } else { "The workload has ended." }, outcomes.join(" "))
}

/// The lead of the caption until the workload's last request has ended.
pub(crate) const RUNNING: &str = "A workload is running.";

fn outcomes(traffic: &Traffic, Losses { lost, discarded, .. }: Losses) -> Vec<String> {
    let counts @ Counts { ok, stale, failed, pending, .. } = traffic.counts();
    let mut kinds = vec![(ok, "ok"), (stale, "stale"), (failed, "failed")];
    kinds.extend((pending > 0).then_some((pending, "pending")));
    let kinds = kinds.into_iter().map(|(count, kind)| format!("{} {kind}", grouped(count))).collect();
    let unknown = traffic.unknown_puts();
    [
        (lost > 0).then(|| format!("The cluster lost {}.", counted(lost, "acknowledged write"))),
        Some(format!("{}: {}.", counted(counts.all(), "request"), text::list(kinds))),
        (unknown > 0).then(|| format!("{} may have taken effect.", counted(unknown, "failed put"))),
        (discarded > 0)
            .then(|| format!("Last-write-wins discarded {}.", counted(discarded, "concurrent write"))),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn latency(kind: &str, requests: &Requests) -> Option<String> {
    let [median, tail] = [MEDIAN, TAIL].map(|rank| requests.percentile(rank).map(text::rounded));
    Some(format!("Of the {kind} that succeeded, half took at most {}, and 99 % at most {}.", median?, tail?))
}
