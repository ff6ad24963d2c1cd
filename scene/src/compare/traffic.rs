//! The sentence that compares the counts of two runs with a workload, whose requests are too many to compare one by one.

use super::Extent;
use super::sides::Side;
use crate::narration::narrate::Sentence;
use crate::narration::text::{self, counted, grouped};
use crate::narration::traffic::{MEDIAN, TAIL};
use ringside_core::Span;
use ringside_sim::guarantee::Settings;
use ringside_sim::traffic::{Losses, Requests, Traffic};
use ringside_sim::{Act, Claim, Op, OpOutcome, Recording, What};
use std::sync::Arc;

/// The factor by which two latencies differ markedly.
const MARKED: f64 = 2.0;

/// The counts of both sides.
pub(super) struct Counted {
    traffic: [Arc<Traffic>; 2],
    losses: [Losses; 2],
    /// The numbers of failed and of stale requests among those of the workloads alone.
    of_workloads: [[usize; 2]; 2],
    /// Whether each side's settings guarantee fresh reads throughout its workloads.
    guarantees_fresh_reads: [bool; 2],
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
        let guarantees_fresh_reads =
            [0, 1].map(|side| guarantees_fresh_reads(runs[side], extent.begins, positions[side]));
        Some(Self { traffic, losses, of_workloads, guarantees_fresh_reads, is_partial: extent.is_partial })
    }

    /// Whether the workloads themselves have other numbers of failed or stale requests.
    pub(super) fn workloads_differ(&self) -> bool {
        self.of_workloads[0] != self.of_workloads[1]
    }

    /// Whether the workload only fills the store for a later repair or membership change, which is then the story's point.
    pub(super) fn is_filler(&self, left: &Recording, extent: &Extent) -> bool {
        let Some(end) = extent.load(left).and_then(|period| period.ends) else { return false };
        let moves_data = |act: &Act| {
            matches!(
                act,
                Act::Repair(_) | Act::Join(_) | Act::Leave(_) | Act::Remove(_) | Act::Replace { .. }
            )
        };
        let mut later = left.trace().acts().filter(|(position, _)| (end..=extent.ends).contains(position));
        self.of_workloads == [[0; 2]; 2]
            && self.losses.iter().all(|it| it.lost == 0)
            && later.any(|(_, event)| matches!(&event.what, What::Act { act, .. } if moves_data(act)))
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
        let pending = [0, 1].map(|side| format!("{} pending", grouped(self.traffic[side].counts().pending)));
        let pending = Vec::from_iter(Some(pending).filter(|[left, right]| left != right));
        let figures = [self.outcomes(), pending, latencies.concat()].concat();
        let of_side = |side: usize| {
            let own: Vec<&str> = figures.iter().map(|both| both[side].as_str()).collect();
            format!("With {}: {}.", names[side], own.join(", "))
        };
        let counts = self.traffic[0].counts();
        let lead = if self.is_partial {
            format!("Only the first {} could be compared.", counted(counts.all(), "request"))
        } else {
            self.lead(names, !figures.is_empty())
        };
        let mut sentence = Sentence::new(lead, "");
        if !self.differs() {
            let [failed, stale] = [counts.failed, counts.stale].map(grouped);
            sentence = sentence.and(&format!("On both sides: {failed} failed, {stale} stale."));
        }
        if let [Losses { lost: left @ 1.., .. }, right] = self.losses
            && left == right.lost
        {
            sentence = sentence.and(&format!("Each side has lost {}.", counted(left, "write")));
        }
        if !figures.is_empty() {
            sentence = sentence.and(&of_side(0)).and(&of_side(1));
        }
        match self.fresh_by_luck() {
            Some(side) => sentence.and(&format!("Fresh reads are not guaranteed with {}.", names[side])),
            None => sentence,
        }
    }

    /// The side that alone lacks the guarantee of fresh reads, if none of its gets is stale. Its counts would look as safe as the other's.
    fn fresh_by_luck(&self) -> Option<usize> {
        let given = self.guarantees_fresh_reads;
        (0..2).find(|side| !given[*side] && given[1 - side] && self.traffic[*side].counts().stale == 0)
    }

    /// Names the side that does better in the gravest number that differs, and what that side pays for it.
    fn lead(&self, names: &[Side; 2], has_figures: bool) -> String {
        let counts = [0, 1].map(|side| self.traffic[side].counts());
        let measures = [
            (self.losses.map(|it| it.lost), "writes are lost"),
            (counts.map(|it| it.failed), "requests fail"),
            (counts.map(|it| it.stale), "gets are stale"),
        ];
        let Some(([left, right], gain)) = measures.into_iter().find(|([left, right], _)| left != right)
        else {
            let is_about_speed = has_figures && !self.differs();
            let lead = if is_about_speed {
                "Equally many requests succeed, at another speed."
            } else {
                "Equally many requests fail or are stale."
            };
            return lead.to_owned();
        };
        let better = usize::from(right < left);
        let worse = measures.into_iter().filter(|(numbers, _)| numbers[better] > numbers[1 - better]);
        let mut costs: Vec<String> = worse.map(|(_, cost)| format!("more {cost}")).collect();
        if self.losses[better].discarded > self.losses[1 - better].discarded {
            costs.push("more concurrent writes are discarded".to_owned());
        }
        let is_slower = |of: fn(&Traffic) -> &Requests| {
            let [own, other] = [better, 1 - better].map(|side| of(&self.traffic[side]).percentile(MEDIAN));
            own.zip(other)
                .is_some_and(|(own, other)| own.as_micros() as f64 > other.as_micros() as f64 * MARKED)
        };
        match [is_slower(Traffic::puts), is_slower(Traffic::gets)] {
            [true, true] => costs.push("answers are slower".to_owned()),
            [true, false] => costs.push("puts are slower".to_owned()),
            [false, true] => costs.push("gets are slower".to_owned()),
            [false, false] => {}
        }
        let but = if costs.is_empty() { String::new() } else { format!(", but {}", text::list(costs)) };
        format!("Fewer {gain} with {}{but}.", names[better])
    }

    /// The numbers of bad outcomes that differ.
    fn outcomes(&self) -> Vec<Figures> {
        let counts = [0, 1].map(|side| self.traffic[side].counts());
        let failed = counts.map(|it| format!("{} of {} failed", grouped(it.failed), grouped(it.ended())));
        let all = [
            Some(self.losses.map(|it| format!("{} lost", counted(it.lost, "write")))),
            (counts[0].failed != counts[1].failed).then_some(failed),
            Some(counts.map(|it| format!("{} stale", grouped(it.stale)))),
            Some(self.losses.map(|it| format!("{} discarded", counted(it.discarded, "concurrent write")))),
        ];
        all.into_iter().flatten().filter(|[left, right]| left != right).collect()
    }

    /// The medians if they differ. The 99th percentiles follow if only they differ, or if they tell another story.
    fn latencies(&self, kind: &str, of: fn(&Traffic) -> &Requests) -> Vec<Figures> {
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

/// Whether fresh reads are guaranteed by all settings that workloads run under between two positions.
fn guarantees_fresh_reads(run: &Recording, from: u64, to: u64) -> bool {
    run.trace().acts().all(|(position, event)| {
        let brings_settings = matches!(event.what, What::Act { act: Act::Workload(_) | Act::Set(_), .. });
        if !brings_settings || !(from..=to).contains(&position) || !run.is_under_load(position) {
            return true;
        }
        let then = run.snapshot(position);
        Settings::at(run.setup(), &then, &then.config).guarantee(Claim::FreshReads).is_given()
    })
}
