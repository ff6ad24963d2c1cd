//! The Overlap view: the quorums of the run's latest put and get, and the value that each replica had.
//!
//! The layout is that of the Quorum view, without its ring: a heading above a row of replicas, with a frame around each quorum.
//! In a low space the notes below the replicas are dropped, and in a narrow one their values become dots.

use super::picture::{self, Discs, Quorums, Replica};
use super::request::{self, Action, Request};
use crate::draw::canvas::Canvas;
use crate::facts::answer::Flaw;
use crate::facts::progress::{Answered as Response, Progress, Slot};
use crate::facts::race::side_by_side;
use crate::narration::{label, text};
use crate::story::{Experiment, Scene};
use crate::views::Row;
use crate::views::below::{Entry, entries};
use crate::views::common::chips::Chips;
use crate::views::common::clients::Answered;
use crate::views::common::part::Part;
use crate::views::common::verdict;
use crate::views::highlight::Highlight;
use crate::{Selection, Size, View};
use ringside_core::{Key, NodeId, Rules, Siblings};
use ringside_sim::faults::Fault;
use ringside_sim::trace::OpKind;
use ringside_sim::{NodeState, Op, OpOutcome};

pub(in crate::views) const ROW: Row = Row {
    name: "overlap",
    title: "Overlap",
    highlight: Highlight::LastRead,
    has_tab: |_| false,
    has_low_layout: true,
    size: Size { width: 720.0, height: 400.0 },
    empty: |scene| {
        let is_empty = with_key_of_request(scene, |scene| requests(&scene.view).iter().all(Option::is_none));
        is_empty.then_some("there has been no put or get yet")
    },
    offer: |scene| scene.view.op().is_none().then_some(Experiment::Put),
    still: |scene, canvas| with_key_of_request(scene, |scene| draw(scene, canvas)),
    describe: |scene| with_key_of_request(scene, describe),
    below: |scene, width| with_key_of_request(scene, |scene| below(scene, width)),
    ..Row::BLANK
};

/// A request, and the responses that it has received.
struct Tracked<'a> {
    op: &'a Op,
    progress: Option<Progress>,
}

/// Calls `look` with a scene that is about the key of a workload's latest request, and not about the one that stands in for all keys.
fn with_key_of_request<T>(scene: &Scene<'_>, look: impl FnOnce(&Scene<'_>) -> T) -> T {
    let Some(op) = scene.view.op().filter(|op| !scene.view.shows(op)) else { return look(scene) };
    let selection = &Selection { key: Some(op.key.clone()), ..scene.view.selection.clone() };
    look(&Scene { view: View { selection, ..scene.view }, ..*scene })
}

/// The put and the get to draw. One is the scene's current request. If that request is a get, the put is the write that its
/// result is compared with.
fn requests<'a>(view: &View<'a>) -> [Option<&'a Op>; 2] {
    let Some(part) = Part::of(view) else { return [None, None] };
    [part.put.filter(|put| !put.is_preloaded()), part.get]
}

/// The nodes whose responses have counted towards a request's quorum.
fn counted(tracked: Option<&Tracked<'_>>) -> Vec<NodeId> {
    tracked.and_then(|tracked| tracked.progress.as_ref()).map(Progress::counted).unwrap_or_default()
}

/// The state of each replica that a request has asked; empty without a request.
fn slots<'p>(tracked: Option<&'p Tracked<'_>>) -> &'p [Slot] {
    tracked.and_then(|tracked| tracked.progress.as_ref()).map_or(&[], |progress| &progress.slots)
}

/// The heading that the Ring view gives the current request, in its preferred wording.
fn heading(view: &View<'_>) -> Option<String> {
    verdict::headings(view)?.into_iter().next()
}

fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let more = with_quorums(scene, |then, quorums| picture::draw(then, quorums, canvas));
    if let Some(more) = more.flatten() {
        canvas.need_height(canvas.size().height + more);
    }
}

fn below(scene: &Scene<'_>, width: f64) -> Vec<Entry> {
    let holdings = with_quorums(scene, |then, quorums| quorums.holdings(then));
    let requests =
        requests(&scene.view).into_iter().flatten().map(|op| entries::request(&scene.view, op, width));
    holdings.into_iter().flatten().chain(requests).collect()
}

/// Calls `look` with the quorums, and with the moment at which their nodes are shown. `None` if there
/// has been no request.
fn with_quorums<T>(scene: &Scene<'_>, look: impl FnOnce(&View<'_>, &Quorums<'_>) -> T) -> Option<T> {
    let view = &scene.view;
    let tracked = requests(view).map(|op| op.map(|op| Tracked { op, progress: Progress::of(view, op) }));
    let [put, get] = tracked.each_ref().map(Option::as_ref);
    let last = get.or(put)?.op;
    // The nodes are drawn as they were when the get began, since later crashes and repairs would hide what the get found.
    let position = get.map_or(view.position, |get| get.op.start_at);
    let snapshot = scene.story.snapshot.get([position, 0], || view.recording.snapshot(position));
    let then = View { snapshot: &snapshot, position, ..*view };
    let written = counted(put);
    let read = counted(get);
    let mut nodes = then.snapshot.owners(&last.key);
    for node in written.iter().chain(&read) {
        nodes.extend(Some(node).filter(|node| !nodes.contains(node)));
    }
    let nodes = in_steady_order(view, &last.key, &nodes, [&written, &read]);
    let replica = |(node, chips): (&NodeId, Chips)| Replica {
        node: *node,
        chips,
        notes: notes(&then, *node, [put, get]),
        is_in_both: written.contains(node) && read.contains(node),
    };
    let is_alarm = verdict::flaw(view, last).is_some_and(Flaw::is_alarm);
    let heading = heading(view).unwrap_or_default();
    let quorums = Quorums {
        replicas: nodes.iter().zip(holdings(&then, &nodes, last, [put, get])).map(replica).collect(),
        put: put.map(|put| request(view, put.op, written.clone())),
        get: get.map(|get| request(view, get.op, read.clone())),
        discs: Discs::AsInTheRun,
        tag: String::new(),
        heading: if is_alarm { format!("✕ {heading}") } else { heading },
        is_alarm,
        reason: verdict::cause(view),
        caveats: Vec::new(),
    };
    Some(look(&then, &quorums))
}

/// The nodes in the order of the story's last get of the key, so that they keep their places during playback. They are regrouped only
/// while that order would split one of the current `quorums`, whose frame is one box.
fn in_steady_order(view: &View<'_>, key: &Key, nodes: &[NodeId], quorums: [&[NodeId]; 2]) -> Vec<NodeId> {
    let mut requests_of_key =
        view.trace().requests().iter().rev().take(View::RECENT).filter(|op| op.key == *key);
    let last = requests_of_key.clone().find(|op| !op.kind.is_write()).or_else(|| requests_of_key.next());
    let selection =
        &Selection { request: last.map(|op| op.request), key: Some(key.clone()), ..Selection::default() };
    let at_the_end = View { position: view.end().position, selection, ..*view };
    let [written, read] =
        requests(&at_the_end).map(|op| op.and_then(|op| op.end.as_ref()).map_or(&[][..], |end| &end.replies));
    let mut steady = side_by_side(nodes, written, read);
    let is_together = |quorum: &[NodeId]| {
        let outside = |node: &&NodeId| !quorum.contains(node);
        steady.iter().skip_while(outside).take(quorum.len()).all(|node| quorum.contains(node))
    };
    if !quorums.into_iter().all(is_together) {
        steady = side_by_side(&steady, quorums[0], quorums[1]);
    }
    steady
}

fn request<'a>(view: &View<'_>, op: &'a Op, nodes: Vec<NodeId>) -> Request<'a> {
    let client = label::client(view, &op.client);
    let key = text::brief(op.key.as_str());
    let answer = Answered::of(view, op, text::LONGEST);
    let flaw = answer.as_ref().and_then(|answer| answer.flaw);
    let is_alarm = flaw.is_some_and(Flaw::is_alarm);
    let mut verdict = match &answer {
        Some(_) if op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok) => view.word("ok"),
        Some(answer) => answer.whole(view),
        None => String::new(),
    };
    if op.kind.is_write() && !is_alarm {
        verdict = request::succeeded(&verdict);
    }
    let action = match (&op.kind, answer.filter(|answer| !answer.words.is_empty())) {
        (OpKind::Put(value), _) => Action::puts(view, &client, value.as_str()),
        (OpKind::Delete, _) => Action::on_key(view, "{client} deletes {key}", &client, key),
        (OpKind::Get, None) => Action::on_key(view, "{client} reads {key}", &client, key),
        (OpKind::Get, Some(answer)) => {
            // The returned value is drawn in its own box, so the verdict only names the flaw, if there is one.
            verdict = flaw.map(|flaw| label::marked(view, flaw)).unwrap_or_default();
            Action::gets(view, &client, answer.words)
        }
    };
    let level = view.trace().level(view.setup(), op);
    Request { nodes, level, action, verdict, is_alarm, client: &op.client, id: Some(op.request) }
}

/// The versions to draw at each node: those that it replied to the get, or else those that it held in its store or in a hint.
fn holdings(
    then: &View<'_>,
    nodes: &[NodeId],
    last: &Op,
    [put, get]: [Option<&Tracked<'_>>; 2],
) -> Vec<Chips> {
    let held = |node: &NodeId| {
        let reply =
            slots(get).iter().find(|slot| slot.answerer() == *node).and_then(|slot| slot.versions.clone());
        let own = then.snapshot.nodes.get(node.index()).and_then(|node| {
            let hints = node.hints.of_key(&last.key).map(|(_, hint)| &hint.versions);
            node.store.get(&last.key).into_iter().chain(hints).next().cloned()
        });
        reply.or(own).unwrap_or_default()
    };
    let held: Vec<Siblings> = nodes.iter().map(held).collect();
    let acked = put.and_then(|put| put.op.end_by(then.position)?.returned.as_ref());
    let rules = Rules::of(&then.snapshot.config);
    let mut newest = Siblings::new();
    for versions in held.iter().chain(acked) {
        rules.merge(&mut newest, versions);
    }
    held.iter().map(|held| Chips::of(then, held, &newest)).collect()
}

/// The notes below a node: whose fallback it is, and its state or another reason why it is missing from a quorum.
fn notes(then: &View<'_>, node: NodeId, [put, get]: [Option<&Tracked<'_>>; 2]) -> Vec<String> {
    let mut notes = Vec::new();
    let owner = slots(get).iter().chain(slots(put)).find(|slot| slot.fallback == Some(node));
    notes.extend(owner.map(|slot| then.say("fallback for {node}", &[then.name(slot.node)])));
    let missed = |put: &Tracked<'_>| {
        let periods = then.recording.faults().all();
        periods.iter().any(|period| period.fault == Fault::Down(node) && period.covers(put.op.start_at))
    };
    let is_across = |tracked: &Tracked<'_>| then.snapshot.side(tracked.op.via) != then.snapshot.side(node);
    if then.standing(node) != NodeState::Up {
        notes.push(then.word(then.condition(node)));
    } else if get.or(put).is_some_and(is_across) {
        notes.push(then.word("cut off"));
    } else if put.is_some_and(missed) {
        notes.push(then.word("was down"));
    } else if slots(put)
        .iter()
        .any(|slot| slot.answerer() == node && matches!(slot.answer, Response::Late(_)))
    {
        notes.push(then.word("acked late"));
    }
    notes
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let view = &scene.view;
    let cause = Some(verdict::cause(view)).filter(|cause| !cause.is_empty());
    let mut lines = vec![format!("{}.", label::joined(heading(view).into_iter().chain(cause), ": "))];
    for op in requests(view).into_iter().flatten() {
        let nodes = counted(Some(&Tracked { op, progress: Progress::outline(view, op) }));
        let nodes = if nodes.is_empty() { "no node".to_owned() } else { text::nodes(view, &nodes) };
        lines.push(crate::views::common::summary::told(view, op));
        lines.push(format!("{}: {nodes}.", if op.kind.is_write() { "Written" } else { "Read" }));
    }
    lines
}
