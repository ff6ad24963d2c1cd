//! The sentence that compares the counts of two runs with a workload, whose requests are too many to compare one by one.

use super::Extent;
use super::gaps::{Gap, LatencyGap, Measure, Promises, exceeds_chance};
use super::sides::Side;
use crate::facts::load::counted_since;
use crate::facts::toll::{MEDIAN, Toll};
use crate::narration::narrate::Sentence;
use crate::narration::text::{self, counted, grouped};
use ringside_core::Config;
use ringside_sim::guarantee::Settings;
use ringside_sim::traffic::Traffic;
use ringside_sim::{Act, Claim, Op, OpOutcome, Recording};

/// The counts of both sides.
pub(super) struct Counted {
    tolls: [Toll; 2],
    gaps: Vec<Gap>,
    /// The numbers of failed and of stale requests among those of the workloads alone.
    of_workloads: [[usize; 2]; 2],
    promises: [Promises; 2],
    is_partial: bool,
    /// Whether a visitor's earlier traffic is left out.
    lacks_earlier: bool,
}

impl Counted {
    /// The counts at these positions; `None` unless the compared story has a workload.
    pub(super) fn of(runs: [&Recording; 2], positions: [u64; 2], extent: &Extent) -> Option<Self> {
        extent.load(runs[0])?;
        let since = [0, 1].map(|side| counted_since(runs[side], positions[side]));
        let tolls =
            [0, 1].map(|side| Toll::since(runs[side], since[side], &runs[side].snapshot(positions[side])));
        let of_workloads = [0, 1].map(|side| {
            let run = runs[side];
            let scripted = || {
                run.trace().requests().iter().filter(|op| !op.is_of_workload() && op.start_at > since[side])
            };
            let outcome = |op: &Op| op.end_by(positions[side]).map(|end| end.outcome);
            let failed = scripted().filter_map(outcome).filter(|it| *it != OpOutcome::Ok).count();
            let stale = scripted().filter(|op| outcome(op).is_some() && run.is_stale(op)).count();
            let all = tolls[side].traffic.counts();
            [all.failed - failed, all.stale - stale]
        });
        let promises = [0, 1].map(|side| promises(runs[side], extent.begins, positions[side]));
        let gaps = Gap::all(&tolls, promises);
        Some(Self {
            tolls,
            gaps,
            of_workloads,
            promises,
            is_partial: extent.is_partial,
            lacks_earlier: since[0] > 0,
        })
    }

    /// Whether the counts have something to say that no scripted request shows: lost or returning data, or a difference.
    pub(super) fn has_own_point(&self) -> bool {
        let [left, right] = self.of_workloads;
        let differ = |counts: [usize; 2]| (counts[0] == 0) != (counts[1] == 0) || exceeds_chance(counts);
        self.gaps.iter().any(|gap| match gap.measure {
            Measure::LostWrites | Measure::Resurrection => true,
            Measure::OverwrittenKeys | Measure::DiscardedWrites | Measure::SplitKeys => differ(gap.counts),
            Measure::Failures => differ([left[0], right[0]]),
            Measure::StaleGets => differ([left[1], right[1]]),
            Measure::SiblingGets => false,
        })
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
            && self.gaps.iter().all(|gap| {
                matches!(gap.measure, Measure::Failures | Measure::StaleGets | Measure::SiblingGets)
            })
            && later.any(|(_, event)| matches!(event.act(), Some(act) if moves_data(act)))
    }

    /// Whether the sides differ in more than latency, and by more than chance.
    pub(super) fn differs(&self) -> bool {
        self.decided().next().is_some()
    }

    /// Whether the sentence has the count behind a property. Discarded writes violate `no-lost-writes`, but are not always compared.
    pub(super) fn speaks_for(&self, property: Claim) -> bool {
        let is_of_writes = |gap: &Gap| matches!(gap.measure, Measure::LostWrites | Measure::DiscardedWrites);
        property == Claim::FreshReads || property == Claim::NoLostWrites && self.gaps.iter().any(is_of_writes)
    }

    /// Whether no get is stale, and no count names a better side.
    pub(super) fn is_calm(&self) -> bool {
        !self.differs() && self.gaps.iter().all(|gap| gap.measure != Measure::StaleGets)
    }

    /// Whether the comparison ends before the workload does.
    pub(super) const fn is_partial(&self) -> bool {
        self.is_partial
    }

    /// Two sentences at most: what the better side gains and pays, and whatever else differs. `remarks` are further clauses.
    pub(super) fn sentence(&self, names: &[Side; 2], remarks: &[String]) -> Sentence {
        let better = self.decided().find_map(|gap| gap.better);
        let has_come_back = self.tolls.iter().all(|it| it.has_resurrection);
        let mut others =
            Vec::from_iter(has_come_back.then(|| "deleted data comes back in both runs".to_owned()));
        others.extend(self.undecided(names, better));
        let mut clauses = match better {
            Some(side) => [
                vec![self.trade(side, names)],
                Vec::from_iter(self.latencies(side, "with that choice")),
                others,
            ]
            .concat(),
            None => {
                if others.is_empty() {
                    others.push("no request fails or is stale on either side".to_owned());
                }
                [others, Vec::from_iter(self.latencies(1, &format!("with {}", names[1])))].concat()
            }
        };
        clauses.extend_from_slice(remarks);
        clauses.extend(
            self.fresh_by_luck().map(|side| format!("fresh reads are not guaranteed with {}", names[side])),
        );
        clauses.extend(self.lacks_earlier.then(|| "only the latest traffic is compared".to_owned()));
        if self.is_partial {
            let all = counted(self.tolls[0].traffic.counts().all(), "request");
            clauses.insert(0, format!("only the first {all} could be compared"));
        }
        let sentence = |clauses: &[String]| {
            if clauses.is_empty() { String::new() } else { text::capital(&clauses.join("; ")) + "." }
        };
        Sentence::new(sentence(&clauses[..1]), sentence(&clauses[1..]))
    }

    /// The differences that can name a better side, the gravest first.
    fn decided(&self) -> impl Iterator<Item = &Gap> {
        self.gaps.iter().filter(|gap| gap.better.is_some() && gap.measure != Measure::SiblingGets)
    }

    /// The side that alone lacks the guarantee of fresh reads, if none of its gets is stale. Its counts would look as safe as the other's.
    fn fresh_by_luck(&self) -> Option<usize> {
        let given =
            [self.promises.map(|it| it.has_fresh_reads), self.promises.map(|it| it.ends_with_fresh_reads)];
        let lacks_it_alone = |side: usize| given.iter().any(|given| !given[side] && given[1 - side]);
        (0..2).find(|side| lacks_it_alone(*side) && self.tolls[*side].traffic.counts().stale == 0)
    }

    /// What one side gains, and what it pays.
    fn trade(&self, side: usize, names: &[Side; 2]) -> String {
        let told = |gap: &Gap| {
            let is_gain = gap.better == Some(side);
            let what = match gap.measure {
                Measure::Resurrection if is_gain => {
                    return "no deleted data comes back (unlike in the other run)".to_owned();
                }
                Measure::Resurrection => return "deleted data comes back".to_owned(),
                Measure::LostWrites => "writes are lost",
                Measure::OverwrittenKeys => "keys lose a value at the heal",
                Measure::DiscardedWrites => "concurrent writes are discarded",
                Measure::SplitKeys => "keys have a split brain",
                Measure::Failures => "requests fail",
                Measure::StaleGets => "gets are stale",
                Measure::SiblingGets => "gets return siblings",
            };
            let [own, other] = [side, 1 - side].map(|side| grouped(gap.counts[side]));
            format!("{} {what} ({own} against {other})", if is_gain { "fewer" } else { "more" })
        };
        let gains = text::list(self.decided().filter(|gap| gap.better == Some(side)).map(told).collect());
        let costs: Vec<String> =
            self.gaps.iter().filter(|gap| gap.better == Some(1 - side)).map(told).collect();
        let but = if costs.is_empty() { String::new() } else { format!(", but {}", text::list(costs)) };
        format!("with {}, {gains}{but}", names[side])
    }

    /// The counts that are within chance of each other. Beside a `better` side, identical ones are left to the panels, unless they
    /// are lost writes.
    fn undecided(&self, names: &[Side; 2], better: Option<usize>) -> Option<String> {
        let side = better.unwrap_or(0);
        let named = |gap: &Gap| {
            let noun = match gap.measure {
                Measure::LostWrites => "lost write",
                Measure::SplitKeys => "split-brain key",
                Measure::Failures => "failed request",
                Measure::StaleGets => "stale get",
                Measure::Resurrection
                | Measure::OverwrittenKeys
                | Measure::DiscardedWrites
                | Measure::SiblingGets => return None,
            };
            let [own, other] = [side, 1 - side].map(|side| gap.counts[side]);
            let is_told = better.is_none() || gap.measure == Measure::LostWrites || own != other;
            (gap.better.is_none() && is_told)
                .then(|| format!("{} (against {})", counted(own, noun), grouped(other)))
        };
        let told: Vec<String> = self.gaps.iter().filter_map(named).collect();
        let subject =
            if better.is_some() { "that choice".to_owned() } else { format!("the run with {}", names[side]) };
        (!told.is_empty())
            .then(|| format!("{subject} has {}, but one run cannot tell them apart", text::list(told)))
    }

    /// The latencies that differ, as one side has them. `place` names that side.
    fn latencies(&self, side: usize, place: &str) -> Option<String> {
        let [puts, gets] = [Traffic::puts, Traffic::gets]
            .map(|requests| LatencyGap::of(self.tolls.each_ref().map(|it| requests(&it.traffic))));
        let mut told = Vec::new();
        for (kind, gap) in [("put", puts), ("get", gets)] {
            let Some(LatencyGap { rank, spans }) = gap else { continue };
            let [own, other] = [side, 1 - side].map(|side| text::rounded_up(spans[side]));
            let what = if rank == MEDIAN {
                format!("the median {kind} takes")
            } else {
                format!("99 % of {kind}s take at most")
            };
            let place = if told.is_empty() { format!(" {place}") } else { String::new() };
            told.push(format!("{what} {own}{place} (against {other})"));
        }
        (!told.is_empty()).then(|| format!("of the requests that succeeded, {}", text::list(told)))
    }
}

/// What all settings promise that workloads run under between two positions.
fn promises(run: &Recording, from: u64, to: u64) -> Promises {
    let mut promises = Promises {
        has_fresh_reads: true,
        ends_with_fresh_reads: true,
        has_overlapping_writes: true,
        versions: run.setup().config.versions,
    };
    for (position, event) in run.trace().acts() {
        let brings_settings = matches!(event.act(), Some(Act::Workload(_) | Act::Set(_)));
        if !brings_settings || !(from..=to).contains(&position) || !run.is_under_load(position) {
            continue;
        }
        let then = run.snapshot(position);
        let is_fresh = |config: &Config| {
            Settings::at(run.setup(), &then, config).guarantee(Claim::FreshReads).is_given()
        };
        let config = &then.config;
        promises.ends_with_fresh_reads = is_fresh(config);
        promises.has_fresh_reads &= promises.ends_with_fresh_reads;
        // Two writes overlap if a get at their level would be sure to overlap one.
        promises.has_overlapping_writes &=
            is_fresh(&Config { r: config.w, read_level: config.write_level, ..config.clone() });
    }
    promises
}
