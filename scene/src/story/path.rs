//! The write path and the read path: the phases of one request, each with its moment and its caption.

use super::requests::repaired;
use super::{Scene, Subject, Waypoint, answers, requests};
use crate::View;
use crate::facts::answer::Flaw;
use crate::facts::belief::Beliefs;
use crate::facts::harm::Harm;
use crate::facts::progress::Progress;
use crate::facts::walk::Strategy;
use crate::facts::{delivery, probe};
use crate::narration::narrate::Sentence;
use crate::narration::text::{self, few};
use ringside_core::{Kind, NodeId, ReadRepair, Span, Versions};
use ringside_sim::Failure;
use ringside_sim::lesson::Spot;
use ringside_sim::{Op, OpOutcome, Recording, plural};

/// The most nodes that a line of a path has space to name. More are only counted.
const MOST_NAMES: usize = 5;

/// The phases of a request, in order. The first two are shown before the request's first event, since that event already includes
/// the fan-out. Shared URLs store a phase by its number, so the order must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Phase {
    Asks,
    /// The key's preference list is looked up. Only writes have this phase.
    Preference,
    FanOut,
    /// The coordinator collects acks. Only writes have this phase.
    Acks,
    Answer,
    /// Read repair. Only gets have this phase.
    Repair,
}

/// The phases of the request that a scene is about, as a list to show beside the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Path {
    /// The list's heading: `Write path` or `Read path`.
    pub title: &'static str,
    /// A line for each phase. The lines of future phases do not reveal the outcome.
    pub lines: Vec<String>,
    /// The index of the current phase in `lines`.
    pub current: usize,
    /// The waypoint of each line.
    pub steps: Vec<Waypoint>,
}

impl Phase {
    pub(crate) const fn precedes_request(self) -> bool {
        matches!(self, Self::Asks | Self::Preference)
    }
}

/// The phases that a request goes through, as far as the run is simulated, each with the moment at which it is shown.
pub(super) fn phases(recording: &Recording, op: &Op) -> Vec<(Phase, Spot)> {
    let trace = recording.trace();
    let spot = |position| Spot { position, at: trace.time_of(position) };
    let halfway = |from: u64, to: u64| {
        let at = spot(from).at + Span::from_micros(spot(to).at.since(spot(from).at).as_micros() / 2);
        if to > from {
            Spot { position: recording.position_at(at).clamp(from, to - 1), at }
        } else {
            spot(from)
        }
    };
    let arrivals = |wanted: fn(Kind) -> bool| {
        let sent = op.sent.iter().map(|id| trace.message(*id)).filter(|sent| !probe::is_probe(trace, sent));
        sent.filter(move |sent| wanted(sent.envelope.message.kind()))
            .filter_map(|sent| Some(sent.fate?.position))
    };
    let before = Spot { position: op.start_at - 1, at: op.start };
    let writes = op.kind.is_write();
    let mut phases = vec![(Phase::Asks, before)];
    let Some(end) = &op.end else { return phases };
    let coordinated = op.coordinator.map(|(_, since)| since).filter(|since| *since <= end.position);
    let is_refused = matches!(op.failure(), Some(Failure::Refused(_)));
    if let Some(since) = coordinated.filter(|_| !is_refused) {
        let between = || arrivals(|_| true).filter(|position| (since + 1..end.position).contains(position));
        phases.extend(writes.then_some((Phase::Preference, before)));
        phases.push((Phase::FanOut, halfway(since, between().min().unwrap_or(end.position))));
        phases.extend(writes.then(|| (Phase::Acks, halfway(between().max().unwrap_or(since), end.position))));
    }
    phases.push((Phase::Answer, spot(end.position)));
    if !writes && end.outcome == OpOutcome::Ok {
        let last_reply = arrivals(|kind| kind == Kind::ReadReply).chain([end.position]).max();
        phases.extend(
            delivery::repairs(trace, op)
                .into_iter()
                .map(|(_, at)| at)
                .max()
                .or(last_reply)
                .map(|at| (Phase::Repair, spot(at))),
        );
    }
    // The phases are sorted by their moments, because a blocking read repair comes before the answer.
    let order = |(phase, spot): &(Phase, Spot)| (spot.position, spot.at, *phase);
    ringside_core::order::sort_by(&mut phases, |one, other| order(one).cmp(&order(other)));
    phases
}

impl Scene<'_> {
    /// Like [`Scene::path`], but `None` unless the picture is currently about that request.
    #[must_use]
    pub fn path_of_subject(&self) -> Option<Path> {
        let is_shown = self.phase.is_some()
            || matches!(self.beat.subject, Subject::Request(_))
                && self.view.key() == Some(&self.followed_request()?.key);
        is_shown.then(|| self.path()).flatten()
    }

    fn followed_request(&self) -> Option<&Op> {
        let latest = || {
            self.latest(|subject| if let Subject::Request(request) = subject { Some(request) } else { None })
        };
        self.view.trace().op(self.phase.map(|(request, _)| request).or_else(latest)?)
    }

    /// The path of the request that the story is about, or was last about. `None` before the first request.
    #[must_use]
    pub fn path(&self) -> Option<Path> {
        let view = &self.view;
        let op = self.followed_request()?;
        let phases = phases(view.recording, op);
        let since = op.coordinator.map_or(u64::MAX, |(_, since)| since);
        let is_reached = |(phase, spot): &(Phase, Spot)| match (self.phase, phase) {
            (Some((_, stepped)), _) => *phase == stepped,
            (None, Phase::Preference | Phase::FanOut) => since <= view.position,
            (None, Phase::Acks) if delivery::sent(view, op, Kind::WriteAck).next().is_some() => true,
            (None, _) => (spot.position, spot.at) <= (view.position, view.now),
        };
        let current = phases.iter().rposition(is_reached).unwrap_or(0);
        let lines = phases.iter().enumerate().map(|(at, (phase, _))| line(view, op, *phase, at <= current));
        Some(Path {
            title: if op.kind.is_write() { "Write path" } else { "Read path" },
            lines: lines.collect(),
            current,
            steps: Waypoint::of_path(view.recording, op),
        })
    }
}

/// A request's coordinator, its preference list, and the number of answers that it needs. Without a coordinator: the node that
/// the client asked, an empty list, and 0.
fn coordination(view: &View<'_>, op: &Op) -> (NodeId, Vec<NodeId>, usize) {
    let progress =
        view.coordinator(op).and_then(|(_, position)| Progress::outline(&View { position, ..*view }, op));
    progress.map_or((op.via, Vec::new(), 0), |progress| {
        (progress.coordinator, progress.slots.iter().map(|slot| slot.node).collect(), progress.need as usize)
    })
}

/// Why a request has its coordinator, as a colon and a clause: `: it is a replica`. Empty if there is no reason to give.
fn why_coordinator(view: &View<'_>, op: &Op) -> String {
    let (node, replicas, _) = coordination(view, op);
    let is_any = view.setup().config.any_node_coordinates();
    let why = match (op.kind.is_write(), replicas.contains(&node)) {
        _ if replicas.is_empty() => return String::new(),
        (false, _) if node != op.via => return String::new(),
        (false, _) if is_any => "any node can coordinate a get",
        (true, _) if is_any && view.setup().config.versions == Versions::LastWriteWins => {
            "any node can coordinate a write"
        }
        (_, true) if node == op.via => "it is a replica",
        (_, true) => "a replica coordinates a write",
        (_, false) => "it stands in for a replica",
    };
    format!(": {why}")
}

/// The line of one phase in a request's path. Unless the phase `is_reached`, the line does not reveal the outcome.
fn line(view: &View<'_>, op: &Op, phase: Phase, is_reached: bool) -> String {
    let (node, replicas, need) = coordination(view, op);
    let client = text::client_first(view.client(&op.client));
    let coordinator = view.name(node);
    let flaw = Flaw::of(view.recording, op).filter(|_| is_reached && phase == Phase::Answer);
    match phase {
        Phase::Asks if node == op.via => {
            format!("{client} asks the coordinator, {coordinator}{}", why_coordinator(view, op))
        }
        Phase::Asks => {
            format!(
                "{client} asks {}, which forwards to {coordinator}{}",
                view.name(op.via),
                why_coordinator(view, op)
            )
        }
        Phase::Preference => format!("Preference list: {}", names(view, &replicas)),
        Phase::FanOut => text::of_node(format!("{coordinator} {}", fans_out(view, op, is_reached))),
        Phase::Acks => text::of_node(format!("{coordinator} needs W = {}", text::counted(need, "ack"))),
        Phase::Answer if flaw == Some(Flaw::Failed) => format!("The {} failed", op.kind.name()),
        Phase::Answer if flaw == Some(Flaw::TimedOut) => format!("The {} timed out", op.kind.name()),
        Phase::Answer if op.kind.is_write() && is_reached => format!("The {} succeeded", op.kind.name()),
        Phase::Answer if op.kind.is_write() || need == 0 => "The client gets its answer".to_owned(),
        Phase::Answer => {
            text::of_node(format!("{coordinator} answers after R = {}", plural::count(need, "reply")))
        }
        Phase::Repair if view.snapshot.config.read_repair == ReadRepair::Off => {
            "Read repair is off".to_owned()
        }
        Phase::Repair if !is_reached => "Read repair, if a replica is stale".to_owned(),
        Phase::Repair if let Some(harm) = Harm::of_read_repair(view, op) => harm.line(view),
        Phase::Repair if repaired(view, op).is_empty() => "No read repair took place".to_owned(),
        Phase::Repair => format!("Read repair updated {}", names(view, &repaired(view, op))),
    }
}

fn names(view: &View<'_>, nodes: &[NodeId]) -> String {
    if nodes.len() > MOST_NAMES { few(view, nodes) } else { text::nodes(view, nodes) }
}

/// What the coordinator does in the fan-out phase, as the words after its name: `writes, and sends it to B and C`.
fn fans_out(view: &View<'_>, op: &Op, is_reached: bool) -> String {
    let (node, replicas, _) = coordination(view, op);
    let asked = delivery::fan_out(view, op);
    let others = names(view, &asked);
    let has_copy = delivery::has_own_copy(view.trace(), op);
    if op.kind.is_write() {
        let discard = delivery::discards(view.recording, op)
            .into_iter()
            .find(|discard| is_reached && discard.node == node);
        let kept = discard.and_then(|discard| discard.kept).map(|kept| text::written(view.trace(), kept));
        let is_hint = !replicas.contains(&node);
        let has_copy = has_copy && (!is_hint || !is_reached || delivery::has_stored(view, op, node));
        return match kept {
            Some(kept) if asked.is_empty() => format!("keeps {kept} instead"),
            Some(kept) => format!("keeps {kept} instead, and sends that to {others}"),
            None if asked.is_empty() && discard.is_some() => "keeps its own version".to_owned(),
            None if asked.is_empty() => "writes its own copy".to_owned(),
            None if has_copy && discard.is_none() => format!("writes, and sends it to {others}"),
            None => format!("sends it to {others}"),
        };
    }
    let asks_the_replicas = has_copy == replicas.contains(&node)
        && replicas.iter().all(|replica| *replica == node || asked.contains(replica))
        && asked.iter().all(|other| replicas.contains(other));
    match (asks_the_replicas, has_copy) {
        _ if asked.is_empty() => "reads its own copy".to_owned(),
        (true, _) if replicas.len() > MOST_NAMES => format!("asks the {} replicas", replicas.len()),
        (true, _) if replicas.len() > 1 => format!("asks the replicas {}", names(view, &replicas)),
        (_, true) => format!("reads, and asks {others}"),
        (_, false) => format!("asks {others}"),
    }
}

/// The caption of a phase. `None` for the answer, which the story's own caption covers.
pub(crate) fn caption(view: &View<'_>, op: &Op, phase: Phase) -> Option<Sentence> {
    let (node, replicas, _) = coordination(view, op);
    let lead = format!("{}.", line(view, op, phase, true));
    let asks = format!("{}.", requests::asked(view, op));
    Some(match phase {
        Phase::Asks if view.coordinator(op).is_none() => {
            Sentence::new(asks, format!("It asks {}.", view.name(op.via)))
        }
        Phase::Asks if node == op.via => Sentence::new(
            asks,
            format!(
                "It asks {}, which coordinates the request{}.",
                view.name(node),
                why_coordinator(view, op)
            ),
        ),
        Phase::Asks if view.setup().config.any_node_coordinates() && replicas.contains(&node) => {
            Sentence::new(
                asks,
                format!(
                    "It asks {}, which is not a replica, and forwards the write to the first that replies: {}.",
                    view.name(op.via),
                    view.name(node)
                ),
            )
        }
        Phase::Asks => Sentence::new(
            asks,
            format!(
                "It asks {}, which forwards the request to the coordinator {}{}.",
                view.name(op.via),
                view.name(node),
                why_coordinator(view, op)
            ),
        ),
        Phase::Preference => Sentence::new(lead, placement(view, replicas.len())),
        Phase::FanOut if let Some(beliefs) = Beliefs::of(view, op, node) => {
            Sentence::new(lead, format!("It {}.", beliefs.skips(view)))
        }
        Phase::FanOut if delivery::asks_only_needed(view, op) => Sentence::new(lead, only_needed(view)),
        Phase::FanOut
            if !delivery::has_own_copy(view.trace(), op) && delivery::fan_out(view, op) == replicas =>
        {
            Sentence::new(lead, "It is not a replica, so it does not count. It waits only for a quorum.")
        }
        Phase::FanOut
            if replicas
                .iter()
                .all(|replica| *replica == node || delivery::fan_out(view, op).contains(replica)) =>
        {
            Sentence::new(lead, "It asks all replicas at once, and waits only for a quorum.")
        }
        Phase::FanOut => Sentence::new(lead, ""),
        Phase::Acks => {
            let acked = Progress::outline(view, op)?.counted();
            let so_far = if op.end_by(view.position).is_some() { "" } else { " so far" };
            let acks = if acked.is_empty() { "No replica".to_owned() } else { few(view, &acked) };
            Sentence::new(lead, text::of_node(format!("{acks} acked{so_far}.")))
        }
        Phase::Answer => return None,
        Phase::Repair if let Some(harm) = Harm::of_read_repair(view, op) => harm.sentence(view),
        Phase::Repair if repaired(view, op).is_empty() => Sentence::new(lead, ""),
        Phase::Repair => {
            Sentence::new(lead, "The coordinator compares all replies, and sends the newest version back.")
        }
    })
}

/// Which replicas a get asks that does not ask all.
fn only_needed(view: &View<'_>) -> String {
    let order = if view.snapshot.config.times_reads() {
        "and prefers near and fast ones"
    } else {
        "the nearest first"
    };
    format!("It asks only as many replicas as it needs, {order}.")
}

fn placement(view: &View<'_>, n: usize) -> String {
    let rule = match Strategy::of(view.snapshot.plan.ring()) {
        Strategy::NextNodes | Strategy::DistinctNodes | Strategy::NextPartitions => "follow clockwise",
        Strategy::Racks => "are spread over the racks",
        Strategy::Datacenters => "are chosen per datacenter",
    };
    format!("The key’s hash is a position on the ring. Its N = {n} replicas {rule}.")
}

/// The two headline lines for the phases before a request's first event. `None` for later phases, whose headline shows the
/// quorum.
pub(crate) fn headline(view: &View<'_>, op: &Op, phase: Phase) -> Option<[String; 2]> {
    match phase {
        Phase::Asks => Some([
            format!("{} asks {}", text::client_first(view.client(&op.client)), view.name(op.via)),
            answers::request(view.trace(), op),
        ]),
        Phase::Preference => {
            Some(["Preference list".to_owned(), text::nodes(view, &coordination(view, op).1)])
        }
        Phase::FanOut | Phase::Acks | Phase::Answer | Phase::Repair => None,
    }
}
