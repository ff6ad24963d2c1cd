//! Finds the stops of a comparison: the pairs of corresponding moments in its two runs.

use super::extent::{Extent, last_harm, most_events};
use crate::story::chapters;
use ringside_core::order::{by_number, sort};
use ringside_core::{RequestId, Want};
use ringside_sim::faults::Fault;
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Twin;
use ringside_sim::{Act, Op, Recording, What};
use std::mem::discriminant;
use std::ops::RangeInclusive;

/// A pair of corresponding moments, one in each of the compared runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stop {
    pub(super) spots: [Spot; 2],
    /// The request that ends at this stop, with its id in each run.
    pub(super) requests: Option<[RequestId; 2]>,
}

impl Stop {
    pub(super) fn ops<'a>(&self, runs: [&'a Recording; 2]) -> Option<[&'a Op; 2]> {
        let [left, right] = self.requests?;
        Some([runs[0].trace().op(left)?, runs[1].trace().op(right)?])
    }
}

pub(super) fn spot(run: &Recording, position: u64) -> Spot {
    Spot { position, at: run.trace().time_of(position) }
}

/// The positions of the actions at which a comparison stops to show a fault or its end. Consecutive actions of one kind at one
/// instant, such as the crashes of a rack, share a stop.
///
/// A slow node, a single link and the network's loss show only in the requests that meet them. A membership change takes effect at
/// another moment on each side.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other faults get no stop")]
pub(super) fn faults_and_recoveries(run: &Recording) -> Vec<RangeInclusive<u64>> {
    let mut positions = Vec::new();
    for period in run.faults().all() {
        let from = Some(period.from.position);
        let to = period.to.map(|to| to.position);
        let shown = match period.fault {
            Fault::Down(_)
            | Fault::Paused(_)
            | Fault::Wipe(_)
            | Fault::OldSnapshot(_)
            | Fault::Partition(_) => [from, to],
            Fault::Link(..) => [None, to.filter(|to| run.trace().act_at(*to) == Some(&Act::Heal))],
            Fault::Change(_, Want::Join | Want::Leave) => [from, None],
            _ => continue,
        };
        positions.extend(shown.into_iter().flatten());
    }
    sort(&mut positions);
    let trace = run.trace();
    let kind = |position| run.trace().act_at(position).map(discriminant);
    let are_simultaneous = |one: &u64, next: &u64| {
        trace.time_of(*one) == trace.time_of(*next)
            && (*one..*next).all(|between| kind(between) == kind(*next))
    };
    positions.chunk_by(are_simultaneous).map(|chunk| chunk[0]..=chunk[chunk.len() - 1]).collect()
}

/// The label of the stop at `position`, if it shows one of these `faults`: `crash west`.
pub(super) fn fault_label(run: &Recording, faults: &[RangeInclusive<u64>], position: u64) -> Option<String> {
    Some(chapters::labels(run, faults.iter().find(|fault| *fault.end() == position)?.clone()))
}

/// Moves the right side's `last` stop on to its [last harm](last_harm).
pub(super) fn await_losses(left: &Recording, twin: &mut Twin, last: &mut Stop) {
    // Unlike `Twin::finish`, a copy can stop at a change that waits for good.
    let mut ahead = twin.run().clone();
    ahead.run_story(most_events(left));
    let end = if left.scenario().until.is_some() { ahead.position_at(left.ended()) } else { ahead.len() };
    let position = last_harm(&ahead, last.spots[1].position, end);
    // A story turns to its lost writes only once its run is over.
    if position > last.spots[1].position || ahead.losses(&ahead.snapshot(end)).lost > 0 {
        twin.finish(most_events(left));
        last.spots[1] = spot(twin.run(), position.min(twin.run().len()));
    }
}

/// The stops of a comparison: the start, each fault, each request's answer, and the end.
pub(super) fn stops(left: &Recording, twin: &Twin, extent: &Extent) -> Vec<Stop> {
    let right = twin.run();
    let acts =
        || left.trace().acts().filter(|(position, _)| (extent.begins..=extent.ends).contains(position));
    let faults = faults_and_recoveries(left);
    let outcome = |(position, event): (u64, &ringside_sim::Event)| {
        let What::Act { request, .. } = &event.what else { return None };
        if let Some(op) = request.and_then(|request| left.trace().op(request)) {
            let ops = [op, right.trace().op_named(&op.id)?];
            let ends = [ops[0].end_by(extent.ends)?.position, ops[1].end.as_ref()?.position];
            return Some((ends, Some(ops.map(|op| op.request))));
        }
        let is_shown = faults.iter().any(|fault| *fault.end() == position)
            && crate::story::Performed::race_until(left, position).is_none();
        is_shown.then_some(([position, twin.action(position)?], None))
    };
    let mut outcomes: Vec<([u64; 2], Option<[RequestId; 2]>)> = acts().filter_map(outcome).collect();
    by_number(&mut outcomes, |(positions, _)| positions[0]);
    let first = acts().find_map(|(position, _)| Some([position, twin.action(position)?]));
    let first = first.unwrap_or([extent.begins.max(1), 1]);
    let before = |run: &Recording, position: u64| Spot {
        position: position - 1,
        ..spot(run, position.min(run.len()))
    };
    let mut stops = vec![Stop { spots: [before(left, first[0]), before(right, first[1])], requests: None }];
    for (positions, requests) in outcomes.into_iter().chain([([extent.ends, right.len()], None)]) {
        let last = stops[stops.len() - 1].spots;
        // Concurrent requests may end in another order on the right.
        let spots = [spot(left, positions[0]), spot(right, positions[1].max(last[1].position))];
        // The counts of a workload need a last stop that is not about one request.
        let is_for_counts = stops[stops.len() - 1].requests.is_some() && extent.load(left).is_some();
        if requests.is_some() || spots != last || stops.len() == 1 || is_for_counts {
            stops.push(Stop { spots, requests });
        }
    }
    stops
}
