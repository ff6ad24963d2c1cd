//! The waypoints at which stepping through the story stops: each phase of a request, and each beat that is not such a phase.

use super::path::{self, Phase};
use super::{Beat, Story, Subject};
use ringside_core::{RequestId, Time};
use ringside_sim::lesson::Spot;
use ringside_sim::{Op, Recording};

/// How many beats on either side of the current position are searched for the next step.
pub(super) const NEAR: usize = 32;
/// A [`Story::phase_number`] modulo this is the phase, so this must exceed the number of phases of a request.
const PHASES: u32 = 10;

/// A place at which stepping through a story stops. Several may share a moment, since one event can take a request through
/// several phases.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waypoint {
    spot: Spot,
    pub(super) phase: Option<(RequestId, Phase)>,
}

impl Waypoint {
    /// The waypoint that shows everything that has happened by `spot`, rather than one phase of a request.
    #[must_use]
    pub const fn at(spot: Spot) -> Self {
        Self { spot, phase: None }
    }

    /// The moment at which the waypoint is shown.
    #[must_use]
    pub const fn spot(&self) -> Spot {
        self.spot
    }

    /// The position of the event that the waypoint belongs to. For the first phases of a request, which are shown before its
    /// first event, this is one more than the position of [`Waypoint::spot`].
    #[must_use]
    pub fn begun(&self) -> u64 {
        self.order().0
    }

    /// A waypoint for each phase of a request, as far as the run is simulated.
    #[must_use]
    pub fn of_path(recording: &Recording, op: &Op) -> Vec<Self> {
        let phases = path::phases(recording, op).into_iter();
        phases.map(|(phase, spot)| Self { spot, phase: Some((op.request, phase)) }).collect()
    }

    /// The first of `steps` that comes after this waypoint.
    #[must_use]
    pub fn next_among(self, steps: &[Self]) -> Option<Self> {
        steps.iter().copied().find(|step| step.order() > self.order())
    }

    /// Whether the waypoint shows all that has happened by its moment, rather than a phase before a request's answer.
    pub(super) fn shows_outcome(&self) -> bool {
        self.phase.is_none_or(|(_, phase)| phase >= Phase::Answer)
    }

    /// The waypoint's sort key within the story. Phases that are shown before a request's first event sort with that event.
    pub(super) fn order(&self) -> (u64, Time, u8) {
        let early = self.phase.is_some_and(|(_, phase)| phase.precedes_request());
        (
            self.spot.position + u64::from(early),
            self.spot.at,
            self.phase.map_or(u8::MAX, |(_, phase)| phase as u8),
        )
    }
}

impl Story {
    /// The next waypoint after `from`, or the previous one, as far as the run is simulated. The moments in `stops` count as
    /// further waypoints.
    #[must_use]
    pub fn step(
        &self,
        recording: &Recording,
        from: Waypoint,
        forward: bool,
        stops: &[Spot],
    ) -> Option<Waypoint> {
        let mut all = self.waypoints_near(recording, from.spot.position);
        for stop in stops {
            if !all.iter().any(|known| known.spot == *stop && known.shows_outcome()) {
                all.push(Waypoint::at(*stop));
            }
        }
        let all = all.into_iter();
        if forward {
            return all.filter(|to| to.order() > from.order()).min_by_key(Waypoint::order);
        }
        // A `from` without a phase already shows the outcome at its moment. A waypoint that shows the same would be a step
        // without effect, so it is skipped.
        let is_shown = |to: &Waypoint| from.phase.is_none() && to.spot == from.spot && to.shows_outcome();
        all.filter(|to| to.order() < from.order() && !is_shown(to)).max_by_key(Waypoint::order)
    }

    /// The number by which a shared URL identifies a request's phase among the waypoints at one position. `None` for a waypoint
    /// that is not a phase of a request.
    #[must_use]
    pub fn phase_number(&self, recording: &Recording, step: Waypoint) -> Option<u32> {
        let (_, phase) = step.phase?;
        let tie = self
            .in_phase(recording, step.spot.position, phase as u32)
            .position(|other| other == step)
            .unwrap_or(0);
        Some(phase as u32 + PHASES * tie as u32)
    }

    /// The waypoint with this [number](Story::phase_number) at a position.
    #[must_use]
    pub fn step_at(&self, recording: &Recording, position: u64, number: u32) -> Option<Waypoint> {
        self.in_phase(recording, position, number % PHASES).nth((number / PHASES) as usize)
    }

    /// The waypoints at `position` that show a request in `phase`. There can be several, since requests run concurrently.
    fn in_phase(&self, recording: &Recording, position: u64, phase: u32) -> impl Iterator<Item = Waypoint> {
        let is_it = move |step: &Waypoint| {
            step.spot.position == position && step.phase.is_some_and(|(_, its)| its as u32 == phase)
        };
        self.waypoints_near(recording, position).into_iter().filter(is_it)
    }

    fn waypoints_near(&self, recording: &Recording, position: u64) -> Vec<Waypoint> {
        let here = self.around(position).0.len();
        self.waypoints(recording, here.saturating_sub(NEAR)..(here + NEAR).min(self.beats.len()))
    }

    /// The waypoints of the beats with these indices, in order.
    pub(super) fn waypoints(&self, recording: &Recording, beats: std::ops::Range<usize>) -> Vec<Waypoint> {
        let trace = recording.trace();
        let mut all = Vec::new();
        for at in beats {
            let Beat { position, subject, say, .. } = self.beats[at];
            let op = if let Subject::Request(request) = subject { trace.op(request) } else { None };
            let phases = op.map(|op| path::phases(recording, op)).unwrap_or_default();
            let is_phase = op.is_some_and(|op| {
                let begins =
                    op.start_at == position || op.coordinator.is_some_and(|(_, since)| since == position);
                begins
                    || say.is_none()
                        && phases
                            .iter()
                            .any(|(phase, spot)| *phase >= Phase::Answer && spot.position == position)
            });
            if !is_phase {
                all.push(Waypoint::at(Spot { position, at: trace.time_of(position) }));
            }
            all.extend(
                phases
                    .into_iter()
                    .map(|(phase, spot)| Waypoint { spot, phase: op.map(|op| (op.request, phase)) }),
            );
        }
        ringside_core::order::sort_by(&mut all, |one, other| one.order().cmp(&other.order()));
        all.dedup();
        all.retain(|step| !self.is_close_up || step.spot.position <= self.read);
        all
    }
}
