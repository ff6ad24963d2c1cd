//! Chooses the conclusion of a comparison: the gravest difference, and the stop that shows it.

use super::difference::{
    Runs, contrast, differs, head_start, keeps_its_level, latency, on_both_sides, one_sided_property, remedy,
    same, shares, speeds, too_soon, topic,
};
use super::hindsight::untried_fault;
use super::remarks::{one_sided_loss, one_sided_resurrection};
use super::scoreboard::{Measure, Row, Scoreboard, exceeds_chance};
use super::sides::Side;
use super::{Extent, Stop};
use crate::facts::answer::Flaw;
use crate::facts::load::counted_since;
use crate::facts::totals::TrafficHarm;
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use ringside_sim::{Act, Op, OpOutcome, Recording, Versus};

/// The conclusion of a comparison: how its sides differ, or that they do not.
#[derive(Debug)]
pub(super) struct Point {
    /// The index of the stop, a pair of corresponding moments in the two runs, that shows the difference.
    pub(super) stop: usize,
    pub(super) sentence: Sentence,
    pub(super) shows: Difference,
    /// The scoreboard of the last stop, if that shows the counts of a workload.
    pub(super) scoreboard: Option<Scoreboard>,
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
        scoreboard: Option<Scoreboard>,
    ) -> Self {
        let names = Side::both(runs[0], extent, versus);
        let last = stops.len() - 1;
        let ends = stops[last].spots.map(|spot| spot.position);
        let checked = if extent.is_counterexample { runs.map(Recording::len) } else { ends };
        let evidence = Evidence { runs, stops, extent, names: &names, checked };
        let untried = extent.is_manual.then(|| untried_fault(runs[0], extent.ends)).flatten();
        let caveats = evidence.caveats(versus, omitted);
        let has_other_point = evidence.answer().is_some() || extent.is_counterexample;
        let mut scoreboard = scoreboard.filter(|board| !evidence.is_filler(board));
        let mut tells_loss = false;
        let Finding { stop, sentence, differs } = if let Some(board) = &scoreboard
            && (!has_other_point || evidence.has_point_of_its_own(board))
        {
            Finding { stop: last, sentence: of_scoreboard(), differs: board.differs() }
        } else {
            let mut finding = evidence.of_requests(untried.as_deref());
            tells_loss = scoreboard.is_none() && evidence.add_loss(&mut finding);
            let untried = untried.iter().filter(|_| finding.differs || scoreboard.is_some());
            let sentence = untried.chain(&caveats).fold(finding.sentence, |all, more| all.and(more));
            Finding { sentence, ..finding }
        };
        if let Some(board) = &mut scoreboard {
            let earlier = (counted_since(runs[0], ends[0]) > 0)
                .then(|| "Only the latest traffic is compared.".to_owned());
            let luck = board
                .fresh_by_luck
                .map(|side| format!("Fresh reads are not guaranteed with {}.", names[side]));
            board.caveats = luck.into_iter().chain(untried).chain(caveats).chain(earlier).collect();
        }
        let has_speeds = |ops| evidence.alarm().is_none() && speeds(ops, &names).is_some();
        let shows = if differs {
            Difference::Outcome
        } else if scoreboard.is_some() || stops[stop].ops(runs).is_some_and(has_speeds) {
            Difference::Speed
        } else {
            Difference::None
        };
        Self { stop, sentence, shows, scoreboard, tells_loss, names }
    }
}

/// The caption beside a scoreboard, which has all that there is to conclude.
pub(super) fn of_scoreboard() -> Sentence {
    Sentence::new("The same workload under other settings.", "")
}

impl<'a> Evidence<'a> {
    /// Each scripted request on both sides, with the index of its stop.
    fn requests(&self) -> impl Iterator<Item = (usize, [&'a Op; 2])> {
        self.stops.iter().enumerate().filter_map(|(at, stop)| Some((at, stop.ops(self.runs)?)))
    }

    fn flaws(&self, ops: [&Op; 2]) -> [Option<Flaw>; 2] {
        [0, 1].map(|side| Flaw::of(self.runs[side], ops[side]))
    }

    /// The first request with other flaws, or else with other answers. During a workload, what a get returns depends on timing.
    fn answer(&self) -> Option<(usize, [&'a Op; 2])> {
        let flawed =
            self.requests().find(|(_, ops)| matches!(self.flaws(*ops), [left, right] if left != right));
        let mut at_rest = self.requests().filter(|(_, ops)| !self.runs[0].is_under_load(ops[0].start_at));
        flawed.or_else(|| at_rest.find(|(_, ops)| differs(self.runs, *ops)))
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

    /// The numbers of failed or stale requests of the workloads alone; `None` for a row about anything else.
    fn of_workloads(&self, measure: Measure, counts: [usize; 2]) -> Option<[usize; 2]> {
        let is_counted: fn(&Recording, &Op) -> bool = if measure == Measure::Harm(TrafficHarm::Failures) {
            |_, op| op.end.as_ref().is_some_and(|end| end.outcome != OpOutcome::Ok)
        } else if measure == Measure::Harm(TrafficHarm::StaleGets) {
            Recording::is_stale
        } else {
            return None;
        };
        let ends = self.stops[self.stops.len() - 1].spots;
        Some([0, 1].map(|side| {
            let run = self.runs[side];
            let end = ends[side].position;
            let since = counted_since(run, end);
            let scripted =
                run.trace().requests().iter().filter(|op| !op.is_of_workload() && op.start_at > since);
            counts[side] - scripted.filter(|op| op.end_by(end).is_some() && is_counted(run, op)).count()
        }))
    }

    /// Whether a scoreboard has something that no scripted request shows: lost or returning data, or a difference in harm.
    fn has_point_of_its_own(&self, board: &Scoreboard) -> bool {
        board.rows().iter().filter_map(|row| Some((row.measure, row.counts()?))).any(|(measure, counts)| {
            let counts = self.of_workloads(measure, counts).unwrap_or(counts);
            let differ = (counts[0] == 0) != (counts[1] == 0) || exceeds_chance(counts);
            matches!(measure, Measure::Harm(TrafficHarm::LostWrites | TrafficHarm::Resurrection))
                || differ && !is_harmless(measure)
        })
    }

    /// Whether the workload only fills the store for a later repair or membership change, which is then the story's point.
    fn is_filler(&self, board: &Scoreboard) -> bool {
        let left = self.runs[0];
        let Some(end) = self.extent.load(left).and_then(|period| period.ends) else { return false };
        let moves_data = |act: &Act| {
            matches!(
                act,
                Act::Repair(_) | Act::Join(_) | Act::Leave(_) | Act::Remove(_) | Act::Replace { .. }
            )
        };
        let mut later =
            left.trace().acts().filter(|(position, _)| (end..=self.extent.ends).contains(position));
        let shows_nothing = |row: &Row| match row.counts() {
            Some([left, right])
                if matches!(
                    row.measure,
                    Measure::Harm(TrafficHarm::StaleCopies) | Measure::DiscardedWrites
                ) =>
            {
                left == right || row.is_within_chance
            }
            Some(counts) => {
                is_harmless(row.measure) || self.of_workloads(row.measure, counts) == Some([0; 2])
            }
            None => true,
        };
        board.rows().iter().all(shows_nothing)
            && later.any(|(_, event)| matches!(event.act(), Some(act) if moves_data(act)))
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
        } else if let Some((claim, side)) = one_sided_property(runs, checked) {
            let lead = format!("Only one side violates “{}”.", text::property(claim));
            let rest = format!("It is violated with {}, but not with {}.", names[side], names[1 - side]);
            (last, Sentence::new(lead, rest), true)
        } else if let Some(untried) = untried {
            (last, Sentence::new(untried, "No answer differs so far."), false)
        } else if let Some((at, ops)) = self.alarm() {
            (at, Sentence::new("No difference for clients.", on_both_sides(runs[0], ops[0])), false)
        } else if let Some(sentence) = shares(runs, checked, names) {
            (last, sentence, false)
        } else if self.extent.load(runs[0]).is_some() {
            (last, Sentence::new("No request fails or is stale on either side.", ""), false)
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

/// Whether a count is of something that no client has suffered from.
const fn is_harmless(measure: Measure) -> bool {
    matches!(measure, Measure::SiblingGets | Measure::Harm(TrafficHarm::StaleCopies))
}
