//! Chooses the conclusion of a comparison: the gravest difference, and the stop that shows it.

use super::difference::{
    Runs, contrast, differs, head_start, keeps_its_level, latency, on_both_sides, one_sided_property, remedy,
    same, shares, speeds, too_soon, topic,
};
use super::hindsight::untried_fault;
use super::remarks::{
    as_clause, one_sided_loss, one_sided_resurrection, one_sided_slow_requests, stale_copies_left,
};
use super::sides::Side;
use super::traffic::Counted;
use super::{Extent, Stop};
use crate::facts::answer::Flaw;
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use crate::story::rows::is_lesson;
use ringside_sim::guarantee::Settings;
use ringside_sim::{Op, Recording, Versus};

/// The conclusion of a comparison: how its sides differ, or that they do not.
#[derive(Debug)]
pub(super) struct Point {
    /// The index of the stop, a pair of corresponding moments in the two runs, that shows the difference.
    pub(super) stop: usize,
    pub(super) sentence: Sentence,
    pub(super) shows: Difference,
    /// The sentence of the last stop, if that shows the counts of a workload.
    pub(super) counts: Option<Sentence>,
    /// Whether the sentence names a write that only one side loses, in a story without a workload.
    pub(super) tells_loss: bool,
    /// The name of each side, made of the settings that differ.
    pub(super) names: [Side; 2],
}

/// The most important way in which the sides differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Difference {
    None,
    /// A request takes another time, or a workload has its own latencies on each side.
    Speed,
    /// An answer or a property differs.
    Outcome,
}

/// Two runs with their stops, from which a [`Point`] is drawn.
struct Evidence<'a> {
    runs: Runs<'a>,
    stops: &'a [Stop],
    extent: &'a Extent,
    names: &'a [Side; 2],
    /// The positions at which the properties are checked.
    checked: [u64; 2],
}

/// The stop that shows a difference, with its sentence.
struct Finding {
    stop: usize,
    sentence: Sentence,
    differs: bool,
}

impl Point {
    pub(super) fn of(
        runs: Runs<'_>,
        stops: &[Stop],
        extent: &Extent,
        versus: &Versus,
        omitted: usize,
    ) -> Self {
        let names = Side::both(runs[0], extent, versus);
        let last = stops.len() - 1;
        let ends = stops[last].spots.map(|spot| spot.position);
        let checked = if extent.is_counterexample { runs.map(Recording::len) } else { ends };
        let evidence = Evidence { runs, stops, extent, names: &names, checked };
        let untried = extent.is_manual.then(|| untried_fault(runs[0], extent.ends)).flatten();
        let caveats = evidence.caveats(versus, omitted);
        let counted = Counted::of(runs, ends, extent);
        let has_other_point = evidence.answer().is_some() || extent.is_counterexample;
        let mut tells_loss = false;
        let Finding { stop, sentence, differs } = if let Some(counted) = &counted
            && (counted.has_own_point() || counted.is_partial() || !has_other_point)
        {
            evidence.of_counts(counted, untried.iter().chain(&caveats))
        } else {
            let mut finding = evidence.of_requests(untried.as_deref());
            tells_loss = counted.is_none() && evidence.add_loss(&mut finding);
            let untried = untried.filter(|_| finding.differs || counted.is_some());
            let sentence = untried.iter().chain(&caveats).fold(finding.sentence, |all, more| all.and(more));
            Finding { sentence, ..finding }
        };
        let counts = counted
            .filter(|counted| !counted.is_filler(runs[0], extent))
            .map(|counted| if stop == last { sentence.clone() } else { counted.sentence(&names, &[]) });
        let has_speeds = |ops| evidence.alarm().is_none() && speeds(ops, &names).is_some();
        let shows = if differs {
            Difference::Outcome
        } else if counts.is_some() || stops[stop].ops(runs).is_some_and(has_speeds) {
            Difference::Speed
        } else {
            Difference::None
        };
        Self { stop, sentence, shows, counts, tells_loss, names }
    }
}

impl<'a> Evidence<'a> {
    /// Each scripted request on both sides, with the index of its stop.
    fn requests(&self) -> impl Iterator<Item = (usize, [&'a Op; 2])> {
        self.stops.iter().enumerate().filter_map(|(at, stop)| Some((at, stop.ops(self.runs)?)))
    }

    fn flaws(&self, ops: [&Op; 2]) -> [Option<Flaw>; 2] {
        [0, 1].map(|side| Flaw::of(self.runs[side], ops[side]))
    }

    /// The first request with other flaws, or else with other answers.
    fn answer(&self) -> Option<(usize, [&'a Op; 2])> {
        let flawed =
            self.requests().find(|(_, ops)| matches!(self.flaws(*ops), [left, right] if left != right));
        flawed.or_else(|| self.requests().find(|(_, ops)| differs(self.runs, *ops)))
    }

    /// The first request that is flawed on the left side.
    fn alarm(&self) -> Option<(usize, [&'a Op; 2])> {
        self.requests().find(|(_, ops)| self.flaws(*ops)[0].is_some())
    }

    /// Sentences on how the right side departs from what its settings suggest.
    fn caveats(&self, versus: &Versus, omitted: usize) -> Vec<String> {
        let keeps_level = self.requests().any(|(_, ops)| keeps_its_level(ops[1], versus));
        let actions = text::counted(omitted, "action");
        let omission =
            format!("The side with {} omits {actions} on messages that it does not send.", self.names[1]);
        [
            keeps_level.then(|| "Requests with a level of their own keep it.".to_owned()),
            (omitted > 0).then_some(omission),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    fn of_counts<'s>(&self, counted: &Counted, caveats: impl Iterator<Item = &'s String>) -> Finding {
        let Self { runs, names, checked, .. } = *self;
        // Where gets are stale, it is luck which of the other properties they violate.
        let is_uncounted = |claim| !counted.speaks_for(claim);
        let property = counted.is_calm().then(|| one_sided_property(runs, checked, is_uncounted)).flatten();
        let is_explained = property.is_some_and(|(claim, side)| {
            let is_guaranteed = |side: usize| {
                let then = runs[side].snapshot(checked[side]);
                Settings::at(runs[side].setup(), &then, &then.config).guarantee(claim).is_given()
            };
            is_guaranteed(1 - side) && !is_guaranteed(side)
        });
        let violation = property.map(|(claim, side)| {
            let luck = if is_explained { "" } else { ", which may be chance" };
            format!("only the run with {} violates “{}”{luck}", names[side], text::property(claim))
        });
        let further = violation.or_else(|| Some(as_clause(&shares(runs, checked, names)?.lead)));
        let ends = self.stops[self.stops.len() - 1].spots.map(|spot| spot.position);
        let of_rows =
            [stale_copies_left, one_sided_slow_requests].into_iter().filter(|_| !is_lesson(runs[0]));
        let remarks: Vec<String> = of_rows
            .filter_map(|remark| remark(runs, ends, names))
            .chain(further)
            .chain(caveats.map(|it| as_clause(it)))
            .collect();
        let differs = counted.differs() || is_explained;
        Finding { stop: self.stops.len() - 1, sentence: counted.sentence(names, &remarks), differs }
    }

    /// `untried` is the sentence about a fault that no request has met.
    fn of_requests(&self, untried: Option<&str>) -> Finding {
        let Self { runs, stops, names, checked, .. } = *self;
        let last = stops.len() - 1;
        let (stop, sentence, differs) = if self.extent.is_counterexample {
            let (sentence, differs) = remedy(runs, checked, names);
            (self.alarm().filter(|(at, _)| at + 1 >= last).map_or(last, |(at, _)| at), sentence, differs)
        } else if let Some((at, ops)) = self.answer() {
            let flaws = self.flaws(ops);
            let sentence = too_soon(runs, ops, &stops[0], names).unwrap_or_else(|| {
                let sentence = Sentence::new(topic(runs, ops, flaws), contrast(runs, ops, names));
                sentence.and(&head_start(runs, ops, flaws, names).unwrap_or_default())
            });
            (at, sentence, true)
        } else if let Some((claim, side)) = one_sided_property(runs, checked, |_| true) {
            let lead = format!("Only one side violates “{}”.", text::property(claim));
            let rest = format!("It is violated with {}, but not with {}.", names[side], names[1 - side]);
            (last, Sentence::new(lead, rest), true)
        } else if let Some(untried) = untried {
            (last, Sentence::new(untried, "No answer differs so far."), false)
        } else if let Some((at, ops)) = self.alarm() {
            (at, Sentence::new("No difference for clients.", on_both_sides(runs[0], ops[0])), false)
        } else if let Some(sentence) = shares(runs, checked, names) {
            (last, sentence, false)
        } else {
            let gap = |ops: &[&Op; 2]| latency(ops[0]).as_micros().abs_diff(latency(ops[1]).as_micros());
            let slowest = self.requests().max_by_key(|(_, ops)| gap(ops));
            (slowest.map_or(last, |(at, _)| at), same(slowest.map(|(_, ops)| ops), names), false)
        };
        Finding { stop, sentence, differs }
    }

    /// Makes a write or a delete that only one side loses the lead of a finding, and returns whether there is one. A counterexample
    /// keeps its lead.
    fn add_loss(&self, finding: &mut Finding) -> bool {
        let Self { runs, stops, names, checked, .. } = *self;
        let stop = if self.extent.is_counterexample || self.answer().is_some() {
            finding.stop
        } else {
            stops.len() - 1
        };
        // The sentence of a counterexample has a resurrection already, if that is its point.
        let harm = |positions| {
            let returned =
                one_sided_resurrection(runs, positions, names).filter(|_| !self.extent.is_counterexample);
            Some(label::joined(one_sided_loss(runs, positions, names).into_iter().chain(returned), "; "))
                .filter(|it| !it.is_empty())
        };
        let Some(loss) = harm(checked) else { return false };
        let is_later = harm(stops[stop].spots.map(|spot| spot.position)).as_ref() != Some(&loss);
        let loss = text::capital(&format!("{}{loss}.", if is_later { "in the end, " } else { "" }));
        let sentence = if self.extent.is_counterexample {
            finding.sentence.clone().and(&loss)
        } else {
            Sentence::new(loss, if self.answer().is_some() { finding.sentence.rest.as_str() } else { "" })
        };
        *finding = Finding { stop, sentence, differs: finding.differs || !self.extent.is_counterexample };
        true
    }
}
