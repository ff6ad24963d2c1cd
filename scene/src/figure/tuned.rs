//! The view and the moment with which a figure opens if it has controls for its reader (the `tune` option).

use super::moment::exact_moment_for;
use crate::facts::answer::Flaw;
use crate::story::{Story, Subject};
use crate::views::StageView;
use ringside_sim::challenge::Tunable;
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Knob, Tune};
use ringside_sim::{Act, Op, Recording, Setup};

/// The default view of a figure with these controls; `None` if `tune` is empty. It does not depend on the values chosen, so that
/// the view stays the same while the reader changes them.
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

/// The moment at which a figure with controls opens: that of [`moment_for`](super::moment_for), or else the answer to the last request.
///
/// The last answer shows the effect of a control better if `moment_for` finds:
/// - an earlier request without a flaw, which a control might not change;
/// - periodic anti-entropy, unless the view is Merkle, since it would hide what a control does to the requests;
/// - in the Datacenters view, an earlier failure of another client, since both clients have their answers only at the end.
pub fn moment_to_tune(recording: &mut Recording, view: StageView) -> Spot {
    // Under a reader's choices, a moment after the answer becomes the arrival of the last message. That would hide what a low W risks.
    let usual = exact_moment_for(recording, view);
    let trace = recording.trace();
    let subject = Story::of(recording).at(usual.position).subject;
    let is_routine = matches!(subject, Subject::Exchange(_))
        && view != StageView::MERKLE
        && !trace.acts().any(|(_, event)| matches!(event.act(), Some(Act::Repair(_))));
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
