//! The clients of a run, and the latest request of each.

use super::answer::reflects;
use super::{SEARCHED, before, succeeded};
use crate::View;
use ringside_core::{Key, NodeId};
use ringside_sim::{Act, NodeState, Op, OpOutcome, What, Workload};

/// The default name of a client.
pub(crate) const USUAL_CLIENT: &str = "client";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Client {
    /// The client of requests that name none.
    Usual,
    OfWorkload,
    /// A client that the author has named.
    Named,
}

impl Client {
    /// The simulator identifies a client by its name: requests with the same name share one session.
    pub(crate) fn of(name: &str) -> Self {
        match name {
            USUAL_CLIENT => Self::Usual,
            _ if Workload::is_client(name) => Self::OfWorkload,
            _ => Self::Named,
        }
    }
}

/// The recent actions up to the view's position, the latest first, each with its position and its request if it sends one.
fn recent_actions<'a>(view: &View<'a>) -> impl Iterator<Item = (u64, &'a Act, Option<&'a Op>)> + use<'a> {
    let trace = view.trace();
    let done = &trace.act_positions()
        [..trace.act_positions().partition_point(|position| *position <= view.position)];
    done.iter().rev().take(SEARCHED).filter_map(move |position| {
        let What::Act { act, request, .. } = &trace.event(*position)?.what else { return None };
        Some((*position, &**act, request.and_then(|request| trace.op(request))))
    })
}

/// The recent requests of scenario steps and of manual actions, the latest first. Requests of a workload are not included.
/// A close-up has only its own.
pub(crate) fn recent_requests<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Op> + use<'a> {
    let view = *view;
    let followed = view.close_up().into_iter().flat_map(|it| it.requests().rev());
    let followed = followed.filter_map(move |request| view.trace().op(request));
    let sent =
        recent_actions(&view).filter_map(|(_, _, op)| op).take_while(move |_| view.close_up().is_none());
    followed.filter(move |op| op.start_at <= view.position).chain(sent)
}

/// The latest request of each client other than the client of `own`, the latest first.
pub(crate) fn of_others<'a>(view: &View<'a>, own: &Op) -> Vec<&'a Op> {
    let mut latest: Vec<&Op> = Vec::new();
    for op in recent_requests(view).filter(|op| op.client != own.client) {
        if latest.iter().all(|later| later.client != op.client) {
            latest.push(op);
        }
    }
    latest
}

/// Whether a request has ended without success by the view's position.
pub(crate) fn has_failed(view: &View<'_>, op: &Op) -> bool {
    op.end_by(view.position).is_some_and(|end| end.outcome != OpOutcome::Ok)
}

/// Whether the node that a request's client asked has discarded it by the view's position, after a pause.
pub(crate) fn has_expired(view: &View<'_>, op: &Op) -> bool {
    let trace = view.trace();
    let mut resumes =
        trace.acts().filter(|(at, event)| *at > op.start_at && event.act() == Some(&Act::Resume(op.via)));
    // A resumed node works through its queue at once.
    resumes.any(|(position, resume)| {
        let mut queued =
            trace.events_between(position, view.position).iter().take_while(|event| event.at == resume.at);
        queued.any(|event| event.what == What::Expired(op.via, op.request))
    })
}

/// Whether a successful request could be mistaken for a current one. A write could once a successful write supersedes it. A get
/// could once the node that it asked has gone down, its quorum is lost, or a write has succeeded since it began that its answer lacks.
pub(crate) fn is_old_answer(view: &View<'_>, op: &Op) -> bool {
    let Some(end) = op.end_by(view.position).filter(|end| end.outcome == OpOutcome::Ok) else { return false };
    let begun = before(view.trace(), &op.key, view.position + 1);
    let mut writes = begun.filter(|write| write.kind.is_write() && succeeded(write, view.position));
    if op.kind.is_write() {
        let order = view.recording.write_order();
        return writes.any(|write| order.supersedes(write, op));
    }
    let mut later = recent_actions(view).take_while(|(position, ..)| *position > end.position);
    let is_news = |write: &Op| {
        !succeeded(write, op.start_at)
            && (write.start_at > end.position || !reflects(view.recording, end, write))
    };
    view.state(op.via) == NodeState::Down
        || later.any(|(_, act, _)| act.stops() == Some(op.via))
        || has_lost_quorum(view, &op.key, &end.replies)
        || writes.any(is_news)
}

/// Whether more nodes of a get's quorum are down than the key's other replicas could replace.
fn has_lost_quorum(view: &View<'_>, key: &Key, quorum: &[NodeId]) -> bool {
    let is_down = |node: &&NodeId| view.state(**node) == NodeState::Down;
    let replicas = view.snapshot.owners(key);
    let spare = replicas.iter().filter(|node| !quorum.contains(node) && !is_down(node));
    quorum.iter().filter(is_down).count() > spare.count()
}

/// The latest request of each other client, if that request failed and its client would presumably fail again: no fault has ended
/// and no setting has changed since it began.
pub(crate) fn standing_failures<'a>(view: &View<'a>, own: &Op) -> Vec<&'a Op> {
    let ends_fault =
        |act: &Act| act.starts().is_some() || matches!(act, Act::Resume(_) | Act::Heal | Act::Set(_));
    let changed_at =
        recent_actions(view).find(|(_, act, _)| ends_fault(act)).map_or(0, |(position, ..)| position);
    let mut failures = of_others(view, own);
    failures.retain(|op| op.start_at > changed_at && has_failed(view, op));
    failures
}

/// Whether a fault or another change has happened since a request began. If the request's arrows were still drawn, they might
/// seem to pass through that fault.
pub(crate) fn is_outdated(view: &View<'_>, op: &Op) -> bool {
    has_changed_since(view, op.start_at)
}

/// Whether a fault or another change has happened since a request ended. The same request might then get another answer.
pub(crate) fn has_ended_before_change(view: &View<'_>, op: &Op) -> bool {
    op.end_by(view.position).is_some_and(|end| has_changed_since(view, end.position))
}

fn has_changed_since(view: &View<'_>, since: u64) -> bool {
    let mut later = recent_actions(view).take_while(|(position, ..)| *position > since);
    later.any(|(_, act, _)| !matches!(act, Act::Operation(_) | Act::Note))
}
