//! Selects and joins the [periods of faults](ringside_sim::faults).

use ringside_sim::Recording;
use ringside_sim::faults::{Fault, FaultPeriod};
use ringside_sim::lesson::Spot;

/// A time in which at least one fault of a class was in force, without a break.
pub(crate) struct Stretch<Class> {
    pub(crate) class: Class,
    pub(crate) from: Spot,
    /// `None` while it lasts.
    pub(crate) to: Option<Spot>,
}

/// Joins the periods of one class that overlap or touch, and leaves out those without a class. The periods and the result are in the
/// order of their beginnings.
pub(crate) fn stretches<Class: PartialEq>(
    periods: &[FaultPeriod],
    class_of: impl Fn(&Fault) -> Option<Class>,
) -> Vec<Stretch<Class>> {
    let mut stretches: Vec<Stretch<Class>> = Vec::new();
    for FaultPeriod { fault, from, to, .. } in periods {
        let Some(class) = class_of(fault) else { continue };
        match stretches.iter_mut().rfind(|stretch| stretch.class == class) {
            Some(latest) if latest.to.is_none_or(|end| from.position <= end.position) => {
                let later =
                    |(one, other): (Spot, Spot)| if one.position < other.position { other } else { one };
                latest.to = latest.to.zip(*to).map(later);
            }
            Some(_) | None => stretches.push(Stretch { class, from: *from, to: *to }),
        }
    }
    stretches
}

/// The ranges of positions in which a node of the cluster is down or paused, the network is split, or a link has a fault. Adjacent
/// ranges are merged, and the last may have no end.
#[must_use]
pub fn fault_spans(recording: &Recording) -> Vec<(u64, Option<u64>)> {
    let is_outage = |fault: &Fault| fault.stopped().is_some() || is_of_links(fault);
    let stretches = stretches(&recording.faults().of_cluster(), |fault| is_outage(fault).then_some(()));
    stretches.iter().map(|it| (it.from.position, it.to.map(|to| to.position))).collect()
}

/// Whether a heal would end the fault.
pub(crate) const fn is_of_links(fault: &Fault) -> bool {
    matches!(fault, Fault::Partition(_) | Fault::Link(..))
}
