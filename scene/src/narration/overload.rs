//! Sentences and labels about nodes that have a capacity: how busy they are, what waits for them, and what they shed.

use super::narrate::Sentence;
use super::text::{self, counted, grouped};
use crate::View;
use crate::facts::busy::{Busy, Utilization};
use crate::facts::overload::{Overload, Source, Strain};
use ringside_core::NodeId;
use ringside_sim::check::words;
use ringside_sim::trace::Wait;
use ringside_sim::{Failure, Op};

pub(crate) const HAS_PASSED: &str = "Overload made some requests fail, and has passed.";

pub(crate) const ADDS_FAILURES: &str = "Overload has made further requests fail.";

/// The caption of a running workload. It names no node, since those near their limit keep changing.
pub(crate) fn live(overload: &Overload) -> Sentence {
    let harm = harm(overload);
    let Strain { rate, copies, capacity } = overload.strain;
    let asked = copies.filter(|copies| *copies > 1).map(|copies| {
        let (rate, units) = (number(rate), number(rate * copies));
        format!("{rate} requests a second, each to {copies} replicas, are {units} reads and writes")
    });
    match overload.source {
        Source::HotKey(ref key) => Sentence::new(
            format!("The hot key {} overloads its replicas, so {harm}.", text::brief(key.as_str())),
            format!(
                "It alone needs more than a node’s {} a second, so more nodes would not help.",
                number(capacity)
            ),
        ),
        Source::SmallCluster(nodes) => {
            let supply = format!("{} can do {}", counted(nodes, "node"), number(capacity * nodes as u64));
            let rest = match asked {
                Some(asked) => format!("{asked}; {supply}."),
                None => format!("{supply} reads and writes a second, and the requests need more."),
            };
            Sentence::new(format!("The cluster is too small, so {harm}."), rest)
        }
        Source::UnevenLoad | Source::Unknown => {
            let spread = if overload.is_partial { ", spread unevenly" } else { "" };
            let rest = match asked {
                Some(asked) => format!("{asked}{spread}; a node can do {}.", number(capacity)),
                None => format!("A node can do {} reads and writes a second.", number(capacity)),
            };
            Sentence::new(format!("The busiest nodes cannot keep up, so {harm}."), rest)
        }
    }
}

fn harm(overload: &Overload) -> &'static str {
    if overload.failures > 0 { "some requests fail" } else { "requests wait in queues" }
}

pub(super) fn number(number: u64) -> String {
    grouped(number as usize)
}

/// What overload has done to a workload's requests, of which `failed` have failed.
pub(crate) fn so_far(view: &View<'_>, overload: &Overload, failed: usize) -> String {
    let nodes = text::few(view, &overload.nodes);
    let source = match &overload.source {
        Source::HotKey(key) => {
            format!("the hot key {} was too much for its replicas", text::brief(key.as_str()))
        }
        Source::SmallCluster(nodes) => {
            let were = if *nodes == 1 { "was" } else { "were" };
            format!(
                "{} {were} too few for {} requests a second",
                counted(*nodes, "node"),
                number(overload.strain.rate)
            )
        }
        Source::UnevenLoad => format!("{nodes} could not keep up, while others had capacity to spare"),
        Source::Unknown => format!("{nodes} could not keep up"),
    };
    let members = view.snapshot.plan.members().len();
    let has_grown = matches!(overload.source, Source::SmallCluster(nodes) if nodes < members);
    let source = if has_grown && overload.outlasts_relief {
        format!("{source}. Requests still failed with {}", counted(members, "node"))
    } else {
        source
    };
    match overload.failures {
        0 => format!("Overload made requests wait in queues: {source}."),
        1 if failed == 1 => format!("Overload caused the failure: {source}."),
        all if all == failed => format!("Overload caused the failures: {source}."),
        some => format!("Overload caused {} of the failures: {source}.", grouped(some)),
    }
}

/// How overload made a request fail after a node had accepted it; `None` if it did not.
pub(crate) fn of_failure(view: &View<'_>, op: &Op) -> Option<String> {
    let overload =
        view.trace().overload(view.setup(), op).filter(|_| op.failure() != Some(Failure::Overloaded))?;
    let what = words::unserved(op);
    let were = if overload.shed.len() == 1 { "was" } else { "were" };
    let shed = (!overload.shed.is_empty()).then(|| {
        text::of_node(format!("{} {were} overloaded, and shed the {what}.", text::few(view, &overload.shed)))
    });
    let late = overload.late.first().map(|wait| {
        format!("The {what} waited {} in the queue of {}.", text::rounded(wait.span), view.name(wait.node))
    });
    Some(shed.into_iter().chain(late).collect::<Vec<_>>().join(" "))
}

/// Where and for how long a `subject`, such as `put`, waited in queues; `None` if it did not.
pub(crate) fn of_waits(view: &View<'_>, subject: &str, waits: &[Wait]) -> Option<String> {
    let clause =
        |wait: &Wait| format!("{} in the queue of {}", text::rounded(wait.span), view.name(wait.node));
    (!waits.is_empty())
        .then(|| format!("The {subject} waited {}.", text::list(waits.iter().map(clause).collect())))
}

/// Why the unit that has just joined a node's queue waits.
pub(crate) fn of_queue(view: &View<'_>, node: NodeId) -> String {
    let name = view.name(node);
    match view.snapshot.nodes[node.index()].queue.len() {
        0 | 1 => format!("{name} is busy, and takes it next."),
        length => {
            format!("{name} is busy, and has {} of work to do first.", counted(length - 1, "more unit"))
        }
    }
}

/// A node's load as a label, and its short form.
pub(crate) fn labels(view: &View<'_>, busy: Busy) -> [String; 2] {
    let share = format!("{} %", busy.percent);
    if busy.is_overloaded {
        let word = view.word("overloaded");
        let marked = |words: &str| if word.is_empty() { String::new() } else { format!("✕ {words}") };
        [marked(&word), marked(&share)]
    } else {
        [view.say("{share} busy", &[&share]), share]
    }
}

/// The number of running nodes, and how well they keep up.
pub(crate) fn of_cluster(view: &View<'_>, utilization: &Utilization) -> Option<String> {
    let members = utilization.nodes.iter().filter(|busy| !view.has_not_joined(busy.node));
    let count = members.clone().count();
    let busiest = members.clone().map(|busy| busy.percent).max()?;
    Some(match (count, members.filter(|busy| busy.is_overloaded).count()) {
        (1, 0) => format!("The only node is {busiest} % busy."),
        (1, _) => "The only node is overloaded.".to_owned(),
        (_, 0) => format!("Of {count} nodes, the busiest is {busiest} % busy."),
        (_, 1) => format!("Of {count} nodes, one is overloaded."),
        (2, _) => "Both nodes are overloaded.".to_owned(),
        (_, overloaded) => format!("Of {count} nodes, {overloaded} are overloaded."),
    })
}

/// The text alternative of the nodes' rims and queues.
pub(crate) fn of_utilization(view: &View<'_>, utilization: &Utilization) -> Option<String> {
    /// In a larger cluster, only the busiest node is named.
    const MOST_NAMED: usize = 12;
    let named = |busy: &Busy| {
        let load = if busy.is_overloaded { "overloaded".to_owned() } else { format!("{} %", busy.percent) };
        match busy.queued {
            0 => format!("{} {load}", view.name(busy.node)),
            queued => format!("{} {load} with {} queued", view.name(busy.node), grouped(queued)),
        }
    };
    let Utilization { nodes, times, .. } = utilization;
    let busiest = Busy::busiest(nodes)?;
    let of = if utilization.has_ended { " of the workload" } else { "" };
    let covered = text::rounded(times.end.since(times.start)) + of;
    Some(if nodes.len() > MOST_NAMED {
        format!("Busiest, in the last {covered}: {}.", named(&busiest))
    } else {
        format!("Busy, in the last {covered}: {}.", nodes.iter().map(named).collect::<Vec<_>>().join(", "))
    })
}
