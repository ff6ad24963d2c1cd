//! The sentence that compares the counts of two runs with a workload, whose requests are too many to compare one by one.

use super::Extent;
use super::sides::Side;
use crate::narration::narrate::Sentence;
use crate::narration::text::{self, counted, grouped};
use crate::narration::traffic::{MEDIAN, TAIL};
use ringside_core::Span;
use ringside_sim::traffic::{Losses, Requests, Traffic};
use ringside_sim::{Op, OpOutcome, Recording};
use std::cmp::Ordering;
use std::sync::Arc;

/// The counts of both sides.
pub(super) struct Counted {
    traffic: [Arc<Traffic>; 2],
    losses: [Losses; 2],
    /// The numbers of failed and of stale requests among those of the workloads alone.
    of_workloads: [[usize; 2]; 2],
    is_partial: bool,
}

/// One number of each side, in words.
type Figures = [String; 2];

impl Counted {
    /// The counts at these positions; `None` unless the compared story has a workload.
    pub(super) fn of(runs: [&Recording; 2], positions: [u64; 2], extent: &Extent) -> Option<Self> {
        extent.load(runs[0])?;
        let traffic = [0, 1].map(|side| runs[side].traffic(positions[side]));
        let of_workloads = [0, 1].map(|side| {
            let run = runs[side];
            let scripted = || run.trace().requests().iter().filter(|op| !op.is_of_workload());
            let outcome = |op: &Op| op.end_by(positions[side]).map(|end| end.outcome);
            let failed = scripted().filter_map(outcome).filter(|it| *it != OpOutcome::Ok).count();
            let stale = scripted().filter(|op| outcome(op).is_some() && run.is_stale(op)).count();
            let all = traffic[side].counts();
            [all.failed - failed, all.stale - stale]
        });
        let losses = [0, 1].map(|side| runs[side].losses(&runs[side].snapshot(positions[side])));
        Some(Self { traffic, losses, of_workloads, is_partial: runs[0].is_under_load(positions[0]) })
    }

    /// Whether the workloads themselves have other numbers of failed or stale requests.
    pub(super) fn workloads_differ(&self) -> bool {
        self.of_workloads[0] != self.of_workloads[1]
    }

    /// Whether the sides differ in more than latency.
    pub(super) fn differs(&self) -> bool {
        !self.outcomes().is_empty()
    }

    /// Whether the comparison ends before the workload does.
    pub(super) const fn is_partial(&self) -> bool {
        self.is_partial
    }

    pub(super) fn sentence(&self, names: &[Side; 2]) -> Sentence {
        let latencies = [self.latencies("put", Traffic::puts), self.latencies("get", Traffic::gets)];
        let figures = [self.outcomes(), latencies.concat()].concat();
        let of_side = |side: usize| {
            let own: Vec<&str> = figures.iter().map(|both| both[side].as_str()).collect();
            format!("With {}: {}.", names[side], own.join(", "))
        };
        let counts = self.traffic[0].counts();
        let lead = if self.is_partial {
            format!("Only the first {} could be compared.", counted(counts.all(), "request"))
        } else {
            self.lead(!figures.is_empty()).to_owned()
        };
        let mut sentence = Sentence::new(lead, "");
        if !self.differs() {
            let [failed, stale] = [counts.failed, counts.stale].map(grouped);
            sentence = sentence.and(&format!("On both sides: {failed} failed, {stale} stale."));
        }
        if figures.is_empty() { sentence } else { sentence.and(&of_side(0)).and(&of_side(1)) }
    }

    fn lead(&self, has_figures: bool) -> &'static str {
        let [left, right] = [0, 1].map(|side| self.traffic[side].counts());
        match (left.failed.cmp(&right.failed), left.stale.cmp(&right.stale)) {
            _ if self.losses[0].lost != self.losses[1].lost => "One side loses more writes.",
            (Ordering::Less, Ordering::Greater) | (Ordering::Greater, Ordering::Less) => {
                "One side is more available, but has more stale gets."
            }
            (Ordering::Less | Ordering::Greater, _) => "One side is more available.",
            (_, Ordering::Less | Ordering::Greater) => "One side has more stale gets.",
            _ if has_figures && !self.differs() => "The same counts, at another speed.",
            _ if has_figures => "Equally many requests fail or are stale.",
            _ => "The counts are the same.",
        }
    }

    /// The numbers of bad outcomes that differ.
    fn outcomes(&self) -> Vec<Figures> {
        let counts = [0, 1].map(|side| self.traffic[side].counts());
        let failed = counts.map(|it| format!("{} of {} failed", grouped(it.failed), grouped(it.ended())));
        let all = [
            Some(self.losses.map(|it| format!("{} lost", counted(it.lost, "write")))),
            (counts[0].failed != counts[1].failed).then_some(failed),
            Some(counts.map(|it| format!("{} stale", grouped(it.stale)))),
            Some(self.losses.map(|it| format!("{} discarded", counted(it.discarded, "write")))),
        ];
        all.into_iter().flatten().filter(|[left, right]| left != right).collect()
    }

    /// The medians if they differ. The 99th percentiles follow if only they differ, or if they tell another story.
    fn latencies(&self, kind: &str, of: fn(&Traffic) -> &Requests) -> Vec<Figures> {
        /// The factor by which the ratio of the tails must exceed that of the medians.
        const MARKED: f64 = 2.0;
        let both =
            |rank| Some([of(&self.traffic[0]).percentile(rank)?, of(&self.traffic[1]).percentile(rank)?]);
        let Some((medians, tails)) = both(MEDIAN).zip(both(TAIL)) else { return Vec::new() };
        let ratio =
            |[left, right]: [Span; 2]| left.as_micros().max(1) as f64 / right.as_micros().max(1) as f64;
        let expected = ratio(medians).min(1.0) / MARKED..=ratio(medians).max(1.0) * MARKED;
        let mut figures = vec![medians.map(|it| format!("median {kind} {}", text::rounded(it)))];
        if figures[0][0] == figures[0][1] || !expected.contains(&ratio(tails)) {
            figures.push(tails.map(|it| format!("99 % of {kind}s within {}", text::rounded(it))));
        }
        figures.retain(|[left, right]| left != right);
        figures
    }
}
