//! The cost of a remedy: the outages that requests no longer survive, and the latency of the counterexample's requests.

use super::Goal;
use super::draw::{CLIENTS, put, request};
use super::lab::{Lab, succeeded};
use super::plan::{Move, Wait};
use super::story::capital;
use crate::history::trace::Op;
use crate::model::act::{Act, OperationKind};
use crate::model::claim::Claim;
use crate::model::setup::Setup;
use crate::world::Detail;
use ringside_core::{NodeId, Span};

/// A set of replicas that are down, and whether requests survive that.
pub(super) struct Outage {
    down: Vec<NodeId>,
    /// Whether the other nodes have had time to notice.
    detected: bool,
    /// Whether a put and a get succeed under the present settings.
    survived: [bool; 2],
}

/// The outages to test on this cluster, the smallest first. The client is in the first datacenter with replicas, and replicas
/// fail in two orders: those of its own datacenter first, or last.
pub(super) fn outages(lab: &Lab) -> Vec<Outage> {
    let (near, far): (Vec<NodeId>, Vec<NodeId>) = lab.replicas.iter().partition(|node| is_near(lab, **node));
    let mut orders = vec![[&*far, &near].concat(), [near, far].concat()];
    orders.dedup();
    let all =
        (1..=lab.replicas.len()).flat_map(|count| orders.iter().map(move |order| order[..count].to_vec()));
    let outage = |down: &Vec<NodeId>, detected| Outage {
        survived: survived(lab, down, detected),
        down: down.clone(),
        detected,
    };
    all.flat_map(|down| [outage(&down, true), outage(&down, false)]).collect()
}

/// The smallest outage that a put or get survived under the original settings, but no longer survives under those of `lab`: the
/// number of replicas that are down, and a sentence.
pub(super) fn first_new_failure(outages: &[Outage], lab: &Lab) -> Option<(usize, String)> {
    outages.iter().filter(|outage| outage.survived.contains(&true)).find_map(
        |Outage { down, detected, survived: before }| {
            let after = survived(lab, down, *detected);
            let requests = match [0, 1].map(|kind| before[kind] && !after[kind]) {
                [true, true] => "puts and gets",
                [true, false] => "puts",
                [false, true] => "gets",
                [false, false] => return None,
            };
            let place = lab
                .setup
                .centre(down[0])
                .filter(|name| down.iter().all(|node| lab.setup.centre(*node) == Some(name)));
            let is_there = |node: &&NodeId| place.is_none() || lab.setup.centre(**node) == place;
            let all = lab.replicas.iter().filter(is_there).count();
            let count = down.len();
            let place = place.map(|name| format!(" in {name}")).unwrap_or_default();
            let until = if *detected { "" } else { " until that is detected" };
            Some((
                count,
                format!("With {count} of the {all} replicas down{place}, {requests} now fail{until}."),
            ))
        },
    )
}

fn is_near(lab: &Lab, node: NodeId) -> bool {
    let first = lab.replicas.iter().filter_map(|replica| lab.setup.datacenter_index(*replica)).min();
    lab.setup.datacenter_index(node) == first
}

fn survived(lab: &Lab, down: &[NodeId], detected: bool) -> [bool; 2] {
    let mut nodes = lab.replicas.iter().copied().chain(lab.setup.nodes());
    let Some(via) = nodes.find(|node| is_near(lab, *node) && !down.contains(node)) else { return [false; 2] };
    let mut plan: Vec<Move> = down.iter().map(|node| Move::new(Wait::Answer, Act::Crash(*node))).collect();
    // The put and the get begin at the same time, since a put that timed out first would reveal the outage to the coordinator.
    plan.push(Move::new(
        if detected { Wait::Detection } else { Wait::Answer },
        request(CLIENTS[0], via, put()),
    ));
    plan.push(Move::new(Wait::Concurrent, request(CLIENTS[1], via, OperationKind::Get)));
    let goal = Goal {
        property: Claim::FreshReads,
        faults: &[],
        writers: 1,
        delays_forwards: false,
        most_wipes: 0,
        has_local_clients: false,
    };
    let run = lab.run(&goal, &plan, Detail::Requests, 0);
    [0, 1].map(|at| run.trace.ops().get(at).is_some_and(succeeded))
}

/// How long a request took; `None` unless it succeeded.
fn latency(op: &Op) -> Option<Span> {
    op.end.as_ref().filter(|_| succeeded(op)).map(|end| end.at.since(op.start))
}

/// A sentence about a request that fails only after the remedy, or else about the one that the remedy slows down most.
pub(super) fn of_requests(before: &[Op], after: &[Op], setup: &Setup) -> Option<String> {
    let pairs = before.iter().zip(after).filter_map(|(before, op)| Some((op, latency(before)?, latency(op))));
    let worse = pairs.filter(|(_, before, after)| after.is_none_or(|after| after > *before));
    let worst = worse.max_by_key(|(_, before, after)| {
        after.map_or(u64::MAX, |after| after.as_micros() - before.as_micros())
    });
    let (op, before, after) = worst?;
    let request = format!("{}'s {}", capital(&op.client), op.kind.name());
    Some(match after {
        Some(after) => format!("{request} takes {} instead of {}.", rough(after), rough(before)),
        None => format!(
            "{request} now fails ({}).",
            op.error_by(u64::MAX, setup).as_deref().unwrap_or("no answer")
        ),
    })
}

/// Rounds a duration to three significant digits.
fn rough(span: Span) -> Span {
    let unit = 10_u64.pow(span.as_micros().max(100).ilog10() - 2);
    Span::from_micros((span.as_micros() + unit / 2) / unit * unit)
}
