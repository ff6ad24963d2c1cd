//! The view and the moment with which a figure opens if its reader may change something.

use super::moment_for;
use crate::facts::answer::Flaw;
use crate::story::{Story, Subject};
use crate::views::StageView;
use ringside_sim::challenge::Tunable;
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Knob, Tune};
use ringside_sim::{Act, Recording, Setup, What};

/// The view of a figure with this `tune`, unless its author names one. It must not change with the reader's choices. `None` if
/// `tune` is empty.
#[must_use]
pub fn view_to_tune(tune: Tune, setup: &Setup) -> Option<StageView> {
    let view = if tune.has(Knob::Vnodes) {
        StageView::REBALANCING
    } else if tune.has(Knob::Keys) || tune.has(Knob::Tokens) {
        StageView::RING
    } else if tune.has(Knob::Setting(Tunable::Versions)) {
        // On the ring, a get that returns one value looks better than one that returns siblings.
        StageView::VERSIONS
    } else {
        StageView::home(setup)
    };
    (!tune.is_empty()).then_some(view)
}

/// As [`moment_for`], but a request without a flaw gives way to the last one. A choice could not show before that. So does
/// anti-entropy that no step has asked for, outside its own view: it would hide what a choice does to the requests.
pub fn moment_to_tune(recording: &mut Recording, view: StageView) -> Spot {
    let usual = moment_for(recording, view);
    let trace = recording.trace();
    let subject = Story::of(recording).at(usual.position).subject;
    let is_routine = matches!(subject, Subject::Exchange(_))
        && view != StageView::MERKLE
        && !trace.acts().any(|(_, event)| matches!(event.what, What::Act { act: Act::Repair(_), .. }));
    let is_plain = match subject {
        Subject::Request(request) => trace
            .op(request)
            .is_some_and(|op| op.end_by(usual.position).is_none() || Flaw::of(recording, op).is_none()),
        Subject::Cluster
        | Subject::Workload
        | Subject::Handoff(_)
        | Subject::Exchange(_)
        | Subject::Suspicion(_)
        | Subject::Rebalance(_) => false,
    };
    let requests = trace.requests().iter().filter(|op| !op.is_of_workload());
    let last = requests.filter_map(|op| op.end.as_ref()).max_by_key(|end| end.position);
    let better = last.filter(|end| is_routine || is_plain && end.position > usual.position);
    better.map_or(usual, |end| Spot { position: end.position, at: end.at })
}
