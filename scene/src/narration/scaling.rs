//! The captions of a running workload while an overloaded cluster gets more nodes, or fewer requests.

use super::narrate::Sentence;
use super::overload::number;
use super::text;
use crate::View;
use crate::facts::scaling::{Effect, Extent};
use ringside_core::NodeId;

/// The successes of two seconds vary by chance, so they are rounded down to a multiple of this.
const PRECISION: u64 = 5;

pub(crate) const NO_RELIEF_YET: &str = "A new node brings no relief until its keys have arrived.";

/// Joins that have ended, before the requests show their effect.
pub(crate) fn joined(view: &View<'_>, joiners: &[NodeId]) -> Sentence {
    let have = if joiners.len() == 1 { "has" } else { "have" };
    Sentence::new(
        format!("{} {have} joined.", text::few(view, joiners)),
        "Watch how many requests now succeed.",
    )
}

/// What joins have done about an overload, at `rate` requests a second.
pub(crate) fn of_effect(view: &View<'_>, effect: &Effect, rate: u64) -> Sentence {
    let nodes = text::counted(view.snapshot.plan.members().len(), "node");
    let requests = format!("{} requests a second", number(rate));
    match &effect.relief {
        Extent::Whole => Sentence::new(
            format!("{nodes} keep up."),
            format!("The same {requests} now spread over more nodes."),
        ),
        Extent::Nearly { has_failures, imbalance } => {
            let harm = if *has_failures {
                "Now and then a request fails."
            } else {
                "Requests succeed, but some wait in queues."
            };
            let imbalance = imbalance.as_ref().map(|it| match &it.hot_key {
                Some(key) => format!(
                    "The load is uneven: the busiest nodes hold the hot key {}.",
                    text::brief(key.as_str())
                ),
                None => "The load is uneven.".to_owned(),
            });
            Sentence::new(format!("{nodes} barely keep up."), harm).and(&imbalance.unwrap_or_default())
        }
        Extent::Little => {
            let rounded = |successes: u64| successes - successes % PRECISION;
            let after = number(rounded(effect.after));
            let gain = match effect.before.map(rounded) {
                Some(before) if before < rounded(effect.after) => {
                    format!("Of {requests}, the successes rose from about {} to {after}.", number(before))
                }
                Some(_) => format!("Of {requests}, about {after} succeeded, no more than before."),
                None => format!("Of {requests}, about {after} succeeded."),
            };
            Sentence::new(format!("{nodes} are still too few."), gain)
        }
    }
}

/// A rate that has just been set.
pub(crate) fn new_rate(rate: u64) -> Sentence {
    Sentence::new(format!("The clients now make {} a second.", text::counted(rate as usize, "request")), "")
}
