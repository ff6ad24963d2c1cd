//! The sentences about what is happening to the requests of a running workload. None has a count that still grows, so each can be
//! read, and spoken, while the workload plays.

use super::narrate::Sentence;
use super::traffic::share;
use super::{overload, text, wording};
use crate::View;
use crate::facts::missed::Mender;
use crate::facts::relief::{Gain, Relief};
use crate::facts::series::RequestKind;
use crate::facts::situation::{Cause, Course, Trouble, has_plain_quorums};
use crate::facts::totals::TrafficHarm;
use ringside_core::NodeId;
use ringside_sim::NodeState;
use ringside_sim::check::Staleness;

pub(crate) const FAILED_SINCE: &str = "Some requests have failed since.";
pub(crate) const DISCARDED: &str = "Last-write-wins has discarded concurrent writes.";

pub(crate) fn of_cause(view: &View<'_>, trouble: Option<&Trouble>, cause: &Cause<'_>) -> Sentence {
    let lead =
        |otherwise: &str| trouble.map_or_else(|| otherwise.to_owned(), |trouble| of_trouble(view, trouble));
    match *cause {
        Cause::SplitBrain { needs_fallbacks, has_stale_get } => {
            let writers = if needs_fallbacks { "Fallbacks let both sides" } else { "Both sides" };
            let stale =
                if has_stale_get { "Some gets are stale: they miss the other side’s puts." } else { "" };
            Sentence::new(lead(""), format!("{writers} write the same keys: a split brain.")).and(stale)
        }
        Cause::NoQuorum { kind, need, has_fallbacks } => {
            Sentence::new(lead(""), no_quorum(view, trouble, kind, need, has_fallbacks))
        }
        Cause::NoNode => Sentence::new(lead(""), "No node is left to answer, so all requests fail."),
        Cause::Undetected => Sentence::new(
            lead(""),
            "Some gets time out, since their coordinators still wait for silent replicas instead of asking fallbacks.",
        ),
        Cause::AtPausedNode => Sentence::new(lead(""), "Requests that go through a paused node time out."),
        Cause::Overload(ref overload) if trouble.is_some() => {
            Sentence::new(lead(""), overload::live(overload).whole())
        }
        Cause::Overload(ref overload) => overload::live(overload),
        Cause::PastOverload => Sentence::new(lead("The nodes keep up again."), overload::HAS_PASSED),
        Cause::Failures if trouble.is_some() => Sentence::new(lead(""), FAILED_SINCE),
        Cause::Failures => Sentence::new("Some requests have failed.", ""),
        Cause::Stale(_, Some(Staleness::NoOverlap { n, r, w, .. })) if has_plain_quorums(view) => {
            Sentence::new(
                "Some gets are stale.",
                format!(
                    "With R = {r}, W = {w} and N = {n}, a get can miss every replica that has the latest put."
                ),
            )
        }
        Cause::StaleAcrossPartition => Sentence::new(
            lead(""),
            "Fallbacks let both sides answer, so some gets are stale: they miss the other side’s puts.",
        ),
        Cause::Stale(write, cause) => {
            let cause = cause.and_then(|cause| wording::stale_cause(view, write, cause));
            let stale = cause.map_or_else(
                || "A get was stale.".to_owned(),
                |it| format!("A get was stale, because {it}."),
            );
            if trouble.is_some() { Sentence::new(lead(""), stale) } else { Sentence::new(stale, "") }
        }
    }
}

/// The stale gets since an action, in few words, to follow what that action has done.
pub(crate) fn of_stale_gets(view: &View<'_>, cause: Option<Staleness>) -> &'static str {
    if matches!(cause, Some(Staleness::NoOverlap { .. })) && has_plain_quorums(view) {
        "With R + W ≤ N, some gets are stale."
    } else {
        "Some later gets were stale."
    }
}

/// The harm that has outlasted its cause, and so leads the caption whatever has happened since.
pub(crate) const fn of_lasting_harm(harm: TrafficHarm) -> Option<&'static str> {
    match harm {
        TrafficHarm::LostWrites => Some("Acknowledged writes are lost."),
        TrafficHarm::Resurrection => Some("Deleted data has come back."),
        TrafficHarm::SplitBrain
        | TrafficHarm::Failures
        | TrafficHarm::Unanswered
        | TrafficHarm::StaleGets
        | TrafficHarm::StaleCopies => None,
    }
}

fn no_quorum(
    view: &View<'_>,
    trouble: Option<&Trouble>,
    kind: Option<RequestKind>,
    need: u32,
    has_fallbacks: bool,
) -> String {
    let requests = kind.map_or("requests", RequestKind::noun);
    let quorum = quorum(kind, need);
    match trouble {
        Some(Trouble::Stopped(_)) if has_fallbacks => {
            format!("Too few nodes are left for {quorum}, even with fallbacks, so {requests} fail.")
        }
        Some(Trouble::Stopped(nodes)) => {
            let too_many = (view.snapshot.replicas() + 1).saturating_sub(need) as usize;
            let which = match (too_many, nodes.len()) {
                (1, 1) => "it as a replica".to_owned(),
                (1, _) => "one of them as a replica".to_owned(),
                (2, 2) => "both as replicas".to_owned(),
                (some, _) => format!("{some} of them as replicas"),
            };
            format!("Keys that have {which} cannot reach {quorum}, so their {requests} fail.")
        }
        Some(_) | None if has_fallbacks => {
            format!("One side has too few nodes for {quorum}, even with fallbacks, so its {requests} fail.")
        }
        Some(_) | None => {
            format!("On a side with too few of a key’s replicas for {quorum}, its {requests} fail.")
        }
    }
}

fn quorum(kind: Option<RequestKind>, need: u32) -> String {
    match kind {
        Some(RequestKind::Puts) => format!("W = {need}"),
        Some(RequestKind::Gets) => format!("R = {need}"),
        None => format!("a quorum of {need}"),
    }
}

/// A fault that has done no lasting harm to the requests.
pub(crate) fn of_fault(view: &View<'_>, trouble: &Trouble, course: Option<Course>) -> Sentence {
    let it = |nodes: &[NodeId]| if nodes.len() == 1 { "it" } else { "them" };
    let rest = match (trouble, course) {
        // The lead stands alone until the run shows more, since a sentence in between would be gone before it is read.
        (_, None) => String::new(),
        (Trouble::Partition, Some(Course::Fallbacks | Course::FallbacksAfterTimeouts)) => {
            "Each side makes up its quorums with fallbacks, so requests succeed, but a get can be stale."
                .to_owned()
        }
        (Trouble::Partition, _) => "Messages between its sides are lost.".to_owned(),
        (Trouble::Network, _) => "No request has failed since.".to_owned(),
        (Trouble::Stopped(nodes), Some(Course::FallbacksAfterTimeouts)) => format!(
            "Gets timed out while coordinators still waited for {}. Now fallbacks stand in, and requests succeed.",
            it(nodes)
        ),
        (Trouble::Stopped(nodes), Some(Course::Fallbacks)) => {
            format!("The quorum is sloppy, so fallbacks stand in for {}, and requests succeed.", it(nodes))
        }
        (Trouble::Stopped(nodes), Some(Course::FallbacksAfterLosses)) => format!(
            "Only requests in flight at {} have failed: the quorum is sloppy, so fallbacks stand in.",
            it(nodes)
        ),
        (Trouble::Stopped(nodes), Some(Course::LostInFlight)) => {
            format!(
                "Only requests in flight at {} have failed: the other replicas still make a quorum.",
                it(nodes)
            )
        }
        (Trouble::Stopped(_), Some(_)) => {
            "The other replicas still make a quorum, so requests succeed.".to_owned()
        }
        (Trouble::Slow(nodes), Some(Course::WaitsForSlowCoordinator)) => {
            format!(
                "A quorum need not wait for {0}, so only the requests that go through {0} are slow.",
                it(nodes)
            )
        }
        (Trouble::Slow(nodes), Some(Course::WaitsForSlowReplica(kind))) => {
            let quorum = quorum(kind, view.snapshot.replicas());
            let requests = kind.map_or("requests", RequestKind::noun);
            let its = if nodes.len() == 1 { "its" } else { "their" };
            format!(
                "With {quorum}, {requests} need every replica, so all {requests} of {its} keys wait for {}.",
                it(nodes)
            )
        }
        (Trouble::Slow(nodes), _) => format!("Messages to and from {} take longer.", it(nodes)),
    };
    Sentence::new(of_trouble(view, trouble), rest)
}

pub(crate) fn of_trouble(view: &View<'_>, trouble: &Trouble) -> String {
    match trouble {
        Trouble::Partition => "The network is split.".to_owned(),
        Trouble::Network => "The network has a fault.".to_owned(),
        Trouble::Slow(nodes) => are(view, nodes, "slow"),
        Trouble::Stopped(nodes) => {
            let all = |state| nodes.iter().all(|node| view.state(*node) == state);
            let word = if all(NodeState::Down) {
                "down"
            } else if all(NodeState::Paused) {
                "paused"
            } else {
                "down or paused"
            };
            are(view, nodes, word)
        }
    }
}

fn are(view: &View<'_>, nodes: &[NodeId], word: &str) -> String {
    format!("{} {} {word}.", text::few(view, nodes), if nodes.len() == 1 { "is" } else { "are" })
}

/// A cluster without a fault, whose requests have all been ok since the latest action.
pub(crate) fn of_health(view: &View<'_>, serves_all: bool) -> Sentence {
    let config = &view.snapshot.config;
    let replicas = view.snapshot.replicas();
    let [w, r] = [config.writes(), config.reads()].map(|level| level.of(replicas));
    let rest = if !has_plain_quorums(view) {
        String::new()
    } else if serves_all {
        let caveat = if r + w <= replicas { ", and with R + W ≤ N a get can be stale" } else { "" };
        format!("With N = {replicas}, every node serves every request{caveat}.")
    } else if r + w <= replicas {
        format!("With R = {r} and W = {w} they wait for few replicas, but a get can be stale.")
    } else if r == w {
        format!("Each waits for {r} of its key’s {replicas} replicas.")
    } else {
        format!("A put waits for {w} of its key’s {replicas} replicas, and a get for {r}.")
    };
    Sentence::new("Requests succeed.", rest)
}

/// The mechanisms that have mended all `copies` that were stale, which are `whose`; `None` if too few of them are accounted for.
pub(crate) fn of_menders(menders: &[Mender], copies: usize, whose: &str) -> Option<String> {
    const ALL: [(Mender, &str); 4] = [
        (Mender::NewPut, "new puts"),
        (Mender::ReadRepair, "read repair"),
        (Mender::Hint, "hints"),
        (Mender::AntiEntropy, "anti-entropy"),
    ];
    let mut counts =
        ALL.map(|(mender, name)| (menders.iter().filter(|it| **it == mender).count(), name)).to_vec();
    counts.retain(|(count, _)| *count > 0);
    ringside_core::order::by_number(&mut counts, |(count, _)| u64::MAX - *count as u64);
    let ((most, first), others) = counts.split_first().filter(|_| menders.len() == copies)?;
    let first = text::capital(first);
    let all = format!("{whose} {}", text::counted(copies, "stale copy"));
    let Some((last, between)) = others.split_last() else { return Some(format!("{first} mended {all}.")) };
    let told = |(count, name): &(usize, &str)| format!("{name} {}", text::grouped(*count));
    let between = between.iter().map(|it| told(it) + ", ").collect::<String>();
    Some(format!("{first} mended {} of {all}, {between}and {}.", text::grouped(*most), told(last)))
}

pub(crate) fn of_relief(view: &View<'_>, relief: &Relief) -> String {
    let node = view.name(relief.busiest);
    let [before, after] = relief.loads.map(|[served, all]| share(served, all));
    let is_single = view.snapshot.plan.ring().tokens().len() == view.snapshot.plan.members().len();
    match relief.gain {
        Gain::FewerKeys => {
            format!("The busiest node, {node}, went from {before} of the requests to {after}.")
        }
        Gain::IdleRange => {
            format!(
                "The busiest node, {node}, still serves {after} of the requests: it gave up no key that is in use."
            )
        }
        Gain::Nothing if is_single => format!(
            "The busiest node, {node}, still serves {after} of the requests: one token relieves only a node’s neighbours. Virtual nodes spread the relief."
        ),
        Gain::Nothing => {
            format!("The busiest node, {node}, still serves {after} of the requests: it gave up no range.")
        }
    }
}
