//! Finds the corresponding moment in another run of the same scenario, when a figure's reader has changed its settings.

use super::{Beat, Story, Subject};
use crate::facts::timing;
use ringside_core::Span;
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Telling;
use ringside_sim::{Op, Recording};
use std::mem::{Discriminant, discriminant};

/// A moment, described so that it can be found in every [`Telling`]: every run of the same scenario under other settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Landmark(Place);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Place {
    End,
    /// The moment at which the last request has ended of the workload that begins with this many actions.
    EndOfLoad(usize),
    /// The moment at which the request with this name has its answer, and its last messages have arrived.
    PlayedOut(String),
    /// The beat with this `index`, or else the last, among those whose subject is of this `kind`, after `actions` actions and
    /// before the next action.
    Beat {
        actions: usize,
        kind: Discriminant<Subject>,
        index: Option<usize>,
    },
    /// The moment this long after the anchor, or just before the next action if that comes sooner.
    After(Anchor, Span),
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Anchor {
    /// The moment at which this many actions have happened.
    Actions(usize),
    /// The moment at which the request with this name gets its answer.
    Answer(String),
}

impl Landmark {
    /// The end of the story.
    pub const END: Self = Self(Place::End);

    /// The landmark for a moment that a user has picked. In other runs it has the same distance in time from the last action or
    /// answer before it.
    #[must_use]
    pub fn at(telling: &Telling, spot: Spot) -> Self {
        let run = telling.run();
        if spot.position >= run.len() && spot.position > 0 {
            return Self::END;
        }
        if let Some(end) = Self::end_of_load(telling, spot) {
            return end;
        }
        let actions = actions_by(telling, spot.position);
        let answers = requests(run).filter_map(|op| Some((op.end_by(spot.position)?.position, op)));
        let latest = answers.max_by_key(|(position, _)| *position);
        let anchor = match latest.filter(|(position, _)| *position >= after_actions(telling, actions)) {
            Some((_, op)) => Anchor::Answer(op.id.clone()),
            None => Anchor::Actions(actions),
        };
        let since = run.trace().time_of(anchor.position(telling));
        Self(Place::After(anchor, spot.at.max(since).since(since)))
    }

    /// The landmark for a moment that shows the outcome of a request or of another mechanism. In other runs it is the moment of
    /// the same outcome, whenever that happens.
    #[must_use]
    pub fn of_point(telling: &Telling, spot: Spot) -> Self {
        if let Some(end) = Self::end_of_load(telling, spot) {
            return end;
        }
        let run = telling.run();
        let story = Story::of(run);
        let beat = story.at(spot.position);
        let actions = actions_by(telling, spot.position);
        match beat.subject {
            Subject::Request(request) if let Some(op) = run.trace().op(request) => {
                let is_later = op.end.as_ref().is_some_and(|end| end.position < spot.position);
                let id = op.id.clone();
                Self(if is_later {
                    Place::PlayedOut(id)
                } else {
                    Place::After(Anchor::Answer(id), Span::ZERO)
                })
            }
            Subject::Cluster | Subject::Request(_) => Self::at(telling, spot),
            Subject::Workload
            | Subject::Handoff(_)
            | Subject::Exchange(_)
            | Subject::Suspicion(_)
            | Subject::Recovery(_)
            | Subject::Rebalance(_) => {
                let kind = discriminant(&beat.subject);
                let alike = beats_of_kind(&story, telling, actions, kind);
                // Every suspicion has the same beats. Of another mechanism, only the first and the last have a counterpart.
                let is_counted = |index: &usize| *index == 0 || matches!(beat.subject, Subject::Suspicion(_));
                let index = alike.iter().position(|other| *other == beat).filter(is_counted);
                Self(Place::Beat { actions, kind, index: index.filter(|index| index + 1 < alike.len()) })
            }
        }
    }

    fn end_of_load(telling: &Telling, spot: Spot) -> Option<Self> {
        let run = telling.run();
        let period = run.load_period(spot.position)?;
        let has_just_ended = run.trace().time_of(period.ends?) == run.trace().time_of(spot.position);
        has_just_ended.then(|| Self(Place::EndOfLoad(actions_by(telling, period.begins))))
    }

    /// The landmark's moment in the run `telling`. If its mechanism, such as a handoff, does not occur in that run, this is the
    /// last moment before the next action.
    #[must_use]
    pub fn find(&self, telling: &Telling) -> Spot {
        let run = telling.run();
        let spot = |position| Spot { position, at: run.trace().time_of(position) };
        match &self.0 {
            Place::End => spot(run.len()),
            Place::EndOfLoad(actions) => {
                let period = run.load_period(after_actions(telling, *actions));
                spot(period.and_then(|period| period.ends).unwrap_or(run.len()))
            }
            Place::PlayedOut(id) => {
                let answer = Anchor::Answer(id.clone()).position(telling);
                let last =
                    run.trace().op_named(id).map_or(answer, |op| timing::last_position(run.trace(), op));
                spot(last.min(before_next_action(telling, answer)))
            }
            Place::Beat { actions, kind, index } => {
                let alike = beats_of_kind(&Story::of(run), telling, *actions, *kind);
                let beat = index.and_then(|index| alike.get(index)).or(alike.last());
                let last_chance = || before_next_action(telling, after_actions(telling, *actions));
                spot(beat.map_or_else(last_chance, Beat::position))
            }
            Place::After(anchor, Span::ZERO) => spot(anchor.position(telling)),
            Place::After(anchor, span) => {
                let from = anchor.position(telling);
                let last = before_next_action(telling, from);
                let at = (spot(from).at + *span).min(spot((last + 1).min(run.len())).at);
                Spot { position: run.position_at(at).clamp(from, last), at }
            }
        }
    }
}

impl Anchor {
    fn position(&self, telling: &Telling) -> u64 {
        let run = telling.run();
        match self {
            Self::Actions(actions) => after_actions(telling, *actions),
            Self::Answer(id) => {
                run.trace().op_named(id).and_then(|op| op.end.as_ref()).map_or(run.len(), |end| end.position)
            }
        }
    }
}

/// The requests that every run of the scenario has, whatever its settings: all but those of workloads.
fn requests(run: &Recording) -> impl Iterator<Item = &Op> {
    run.trace().requests().iter().filter(|op| !op.is_of_workload())
}

fn actions_by(telling: &Telling, position: u64) -> usize {
    telling.actions().partition_point(|action| *action <= position)
}

/// The position at which `actions` actions have happened. For 0 it is the start of the run, after the crashes of the nodes that
/// begin down.
fn after_actions(telling: &Telling, actions: usize) -> u64 {
    actions.checked_sub(1).and_then(|last| telling.actions().get(last)).copied().unwrap_or(telling.start())
}

/// The last position before the first action after `position`, or the end.
fn before_next_action(telling: &Telling, position: u64) -> u64 {
    let acts = &telling.run().trace().act_positions();
    acts.get(acts.partition_point(|action| *action <= position)).map_or(telling.run().len(), |next| next - 1)
}

fn beats_of_kind(story: &Story, telling: &Telling, actions: usize, kind: Discriminant<Subject>) -> Vec<Beat> {
    let from = after_actions(telling, actions);
    let beats = story.around(before_next_action(telling, from)).0.iter().copied();
    beats.filter(|beat| beat.position >= from && discriminant(&beat.subject) == kind).collect()
}
