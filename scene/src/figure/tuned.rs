//! The view and the moment with which a figure opens if its reader may change something.

use super::moment_for;
use crate::facts::answer::Flaw;
use crate::story::{Story, Subject};
use crate::views::StageView;
use ringside_sim::challenge::Tunable;
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Knob, Tune};
use ringside_sim::{Act, Op, Recording, Setup, What};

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
/// anti-entropy that no step has asked for, outside its own view: it would hide what a choice does to the requests. In the
/// Datacenters view, a failure gives way to another client's later request, since both clients then have their answers.
pub fn moment_to_tune(recording: &mut Recording, view: StageView) -> Spot {
    let usual = moment_for(recording, view);
    let trace = recording.trace();
    let subject = Story::of(recording).at(usual.position).subject;
    let is_routine = matches!(subject, Subject::Exchange(_))
        && view != StageView::MERKLE
        && !trace.acts().any(|(_, event)| matches!(event.what, What::Act { act: Act::Repair(_), .. }));
    let requests = trace.requests().iter().filter(|op| !op.is_of_workload());
    let ended = requests.filter_map(|op| Some((op, op.end.as_ref()?)));
    let Some((last, end)) = ended.max_by_key(|(_, end)| end.position) else { return usual };
    let gives_way = |op: &Op| match op.end_by(usual.position).and_then(|_| Flaw::of(recording, op)) {
        None => true,
        Some(flaw) => flaw.is_failure() && view == StageView::DATACENTERS && op.client != last.client,
    };
    let request = if let Subject::Request(request) = subject { trace.op(request) } else { None };
    let is_better = is_routine || request.is_some_and(gives_way) && end.position > usual.position;
    if is_better { Spot { position: end.position, at: end.at } } else { usual }
}
