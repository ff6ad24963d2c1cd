//! The conclusion of an experiment, in textbook terms. It is derived from the run, and omitted if the run does not support it.

use super::experiment::{Experiment, Performed};
use super::{Scene, Subject, requests};
use crate::View;
use crate::facts::answer::{self, Flaw, Reply, writers};
use crate::facts::cause::{self, Reach, fallbacks};
use crate::facts::delivery;
use crate::facts::exchange::Exchange;
use crate::facts::harm::Harm;
use crate::facts::writes;
use crate::narration::narrate::Sentence;
use crate::narration::text::{self, few};
use crate::narration::wording;
use ringside_core::ring::Placement;
use ringside_core::{Config, Kind, Level, Message, NodeId, Note, Quorum, Versions};
use ringside_sim::check::Staleness;
use ringside_sim::guarantee::{Settings, quorums_overlap};
use ringside_sim::{Op, OpEnd, OpOutcome};

/// The conclusion of the latest experiment, which replaces the `usual` caption, mostly from the experiment's last beat on. `None`
/// if the usual caption stays.
pub(crate) fn caption(scene: &Scene<'_>, usual: &Sentence) -> Option<Sentence> {
    let view = &scene.view;
    let experiment = Performed::latest(view.recording, view.position)?;
    let ops = experiment.ops(view.recording);
    let is_over = (scene.story.at(experiment.ends).position..=experiment.ends).contains(&scene.beat.position);
    if let (Experiment::Race | Experiment::Fallback, [put, get]) = (experiment.kind, &ops[..]) {
        let end = succeeded(view, put).and(succeeded(view, get))?;
        let is_answered =
            scene.beat.position == end.position && scene.beat.subject == Subject::Request(get.request);
        return match Flaw::of(view.recording, get) {
            // Without a read repair, the answer is the last beat, and the put's late writes arrive under its caption.
            Some(_) if is_answered && is_over && view.position > end.position => {
                Some(stale(view, put, get).and(&caught_up(view, get).unwrap_or_default()))
            }
            Some(_) if is_answered => Some(stale(view, put, get)),
            Some(_) if is_over => Some(repaired(view, get)),
            None if is_over => fresh(view, put, get),
            Some(_) | None => None,
        };
    }
    if let (Experiment::ReadRepair, [_, get]) = (experiment.kind, &ops[..]) {
        return read_repair(view, get).filter(|_| scene.beat.subject == Subject::Request(get.request));
    }
    let leading = |lead: &str| Some(Sentence::new(lead, usual.whole()));
    match (experiment.kind, &ops[..], scene.beat.subject) {
        _ if !is_over || scene.harm().is_some() => None,
        (Experiment::Crash, [put], _) => crashed(view, put, usual),
        (Experiment::Restart, ..) => restarted(view, experiment),
        (Experiment::Split, [one, other], _) => split(view, [one, other]),
        (Experiment::Split, [one, other, get], _) => cap(view, [one, other], get),
        (Experiment::Heal, [.., get], _) => healed(view, get),
        (Experiment::MissWrite, [put], Subject::Request(_)) => missed_write(view, put),
        (Experiment::Repair, _, Subject::Exchange(root)) => {
            let exchange = Exchange::of(view.trace(), root, view.position);
            leading("Merkle trees find the differences cheaply.")
                .filter(|_| scene.replicas(&exchange).has_saving(&exchange))
        }
        // A key that is a copy short needs the caption's room.
        (Experiment::AddNode, _, Subject::Rebalance(begun))
            if view.snapshot.plan.ring().placement() != Placement::Even
                && scene.movement(begun).missing(view).next().is_none() =>
        {
            leading("Consistent hashing moves only the ranges that the new node is a replica of.")
        }
        _ => None,
    }
}

fn succeeded<'a>(view: &View<'_>, op: &'a Op) -> Option<&'a OpEnd> {
    op.end_by(view.position).filter(|end| end.outcome == OpOutcome::Ok)
}

/// Whether the replicas alone could give a request its quorum. The view's snapshot can decide this, because an experiment's
/// faults last until its conclusion.
fn reach(view: &View<'_>, op: &Op) -> Option<Reach> {
    Reach::of(view.snapshot, op, view.trace().level(view.setup(), op))
}

/// Whether the node that a put was sent to can reach enough nodes for W, if fallbacks count.
fn has_enough_nodes(view: &View<'_>, put: &Op) -> bool {
    let members = view.snapshot.plan.members().iter().filter(|node| view.snapshot.reachable(put.via, **node));
    members.count() >= view.trace().level(view.setup(), put).of(view.snapshot.replicas()) as usize
}

/// Whether too few nodes that count towards W were reachable, which explains a failed put.
fn lacks_nodes(view: &View<'_>, put: &Op) -> bool {
    matches!(reach(view, put), Some(Reach::CutOff | Reach::Down))
        && (view.snapshot.config.quorum == Quorum::Strict || !has_enough_nodes(view, put))
}

/// Whether R + W > N; `None` if a named consistency level replaces R or W, or if a key has fewer than N replicas.
fn overlaps(view: &View<'_>) -> Option<bool> {
    let Config { n, r, w, read_level, write_level, .. } = view.snapshot.config;
    let replicas = view.snapshot.plan.ring().replicas(view.snapshot.replicas());
    let counts = read_level.is_none() && write_level.is_none() && n == replicas;
    counts.then_some(quorums_overlap(n, r, w))
}

/// The conclusion for a get that missed the put before it.
fn stale(view: &View<'_>, put: &Op, get: &Op) -> Sentence {
    let writer = text::client(view.client(&put.client));
    let reader = text::client(view.client(&get.client));
    let found = if Reply::of(get) == Some(Reply::Found(Vec::new())) { "nothing" } else { "an old value" };
    let rest = match view.recording.staleness(put, get) {
        Some(Staleness::Fallback { fallback, .. }) => {
            let although = if overlaps(view) == Some(true) { ", although R + W > N" } else { "" };
            return Sentence::new(
                format!("Sloppy quorum: {reader} read {found}{although}."),
                format!(
                    "{} counted in place of a replica, so the quorums did not overlap.",
                    view.name(fallback)
                ),
            );
        }
        Some(Staleness::NoOverlap { .. }) if overlaps(view) == Some(false) => {
            "R + W ≤ N. Compare it with quorums that overlap.".to_owned()
        }
        cause => {
            let clause = cause.and_then(|cause| wording::stale_cause(view, put, cause));
            clause.map(|clause| format!("The cause: {clause}.")).unwrap_or_default()
        }
    };
    Sentence::new(
        format!("Eventual consistency: {reader} read {found} after {writer}’s put had succeeded."),
        rest,
    )
}

/// The conclusion after a stale get: what read repair did, and whether the replicas agree again.
fn repaired(view: &View<'_>, get: &Op) -> Sentence {
    if let Some(harm) = Harm::of_read_repair(view, get) {
        return harm.sentence(view);
    }
    let updated = requests::repaired(view, get);
    let lead = if updated.is_empty() {
        "No read repair took place.".to_owned()
    } else {
        format!("Read repair updated {} after the stale read.", few(view, &updated))
    };
    let held = |node: &NodeId| view.snapshot.nodes.get(node.index()).map(|node| node.store.get(&get.key));
    let owners = view.snapshot.owners(&get.key);
    let agree = owners.iter().all(|node| held(node) == owners.first().and_then(held));
    Sentence::new(
        lead,
        if agree {
            "The replicas agree again: that is eventual consistency."
        } else {
            "The replicas still differ."
        },
    )
}

/// Says which nodes of a stale get's quorum have the missed write by now. Their chips alone would contradict the answer.
fn caught_up(view: &View<'_>, get: &Op) -> Option<String> {
    let write = *answer::missed(view.recording, get).first()?;
    let mut nodes = get.end.as_ref()?.replies.clone();
    nodes.retain(|node| {
        view.snapshot.nodes[node.index()].store.get(&get.key).is_some_and(|it| writes::has(it, write))
    });
    let value = text::written(view.trace(), write);
    (!nodes.is_empty()).then(|| format!("Only later did {value} reach {}.", few(view, &nodes)))
}

/// The conclusion for a get that returned the put before it. `None` if the get did not, or if its read repair discarded or
/// resurrected a write.
fn fresh(view: &View<'_>, put: &Op, get: &Op) -> Option<Sentence> {
    let is_returned = writers(view.trace(), get.end.as_ref()?).any(|write| write.request == put.request);
    if !is_returned || Harm::of_read_repair(view, get).is_some() {
        return None;
    }
    let writer = text::client(view.client(&put.client));
    let reader = text::client_first(view.client(&get.client));
    if cause::overlap(put, get).is_empty() {
        return Some(Sentence::new(
            format!("{reader} read {writer}’s put."),
            "The quorums did not overlap: it arrived in time.",
        ));
    }
    let both = cause::intact_overlap(view, put, get);
    both.first()?;
    let rule = match overlaps(view) {
        Some(true) if Settings::at(view.setup(), view.snapshot, &view.snapshot.config).has_fallbacks() => {
            "R + W > N ensures this unless a fallback stands in."
        }
        Some(true) => "With R + W > N, every read quorum meets every write quorum.",
        Some(false) => "With R + W ≤ N, that is not guaranteed.",
        None => "",
    };
    let lead = format!("Quorum overlap: {reader} read {writer}’s put from {}.", few(view, &both));
    Some(Sentence::new(lead, rule))
}

/// The conclusion for a put that was sent while a replica was down.
fn crashed(view: &View<'_>, put: &Op, usual: &Sentence) -> Option<Sentence> {
    let used = few(view, &fallbacks(view, put));
    let is_short = matches!(reach(view, put), Some(Reach::CutOff | Reach::Down));
    let lead = match put.end_by(view.position)?.outcome {
        OpOutcome::Ok if fallbacks(view, put).is_empty() => "Fault tolerance: the other replicas met W.",
        OpOutcome::Ok if is_short => {
            return Some(Sentence::new(
                format!("Sloppy quorum: the put met W only with the fallback {used}."),
                &usual.rest,
            ));
        }
        OpOutcome::Ok => {
            return Some(Sentence::new(
                format!("Sloppy quorum: the fallback {used} counted towards W."),
                &usual.rest,
            ));
        }
        OpOutcome::Failed | OpOutcome::Unknown if !lacks_nodes(view, put) => return None,
        OpOutcome::Failed | OpOutcome::Unknown if has_enough_nodes(view, put) => {
            "Strict quorum: no fallback counts, so writes are unavailable."
        }
        OpOutcome::Failed | OpOutcome::Unknown => "Too few nodes are left to meet W.",
    };
    Some(Sentence::new(lead, usual.whole()))
}

/// The conclusion for a put that succeeded although one of its writes was dropped.
fn missed_write(view: &View<'_>, put: &Op) -> Option<Sentence> {
    succeeded(view, put)?;
    let lost = delivery::receivers(
        delivery::sent(view, put, Kind::Write).filter(|it| delivery::is_lost_by(it, view.position)),
    );
    lost.first()?;
    Some(Sentence::new(
        format!("The put succeeded, but {} missed it.", few(view, &lost)),
        "Hints were off for this write.",
    ))
}

/// The conclusion after a restart: which nodes replayed hints to which. `None` if no hint changed a replica.
fn restarted(view: &View<'_>, experiment: Performed) -> Option<Sentence> {
    let trace = view.trace();
    let merges_hints = |position: &u64| {
        let notes = trace.event(*position).map_or(&[][..], |event| &event.notes);
        notes.iter().any(|note| matches!(note, Note::HintMerged { .. }))
    };
    let handoffs: Vec<u64> = (experiment.begins..=experiment.ends).filter(merges_hints).collect();
    if let Some(harm) = Harm::in_events(view, &handoffs) {
        return Some(harm.sentence(view));
    }
    let replayed = (experiment.begins..experiment.ends).filter_map(|position| {
        let event = trace.event(position)?;
        event.notes.iter().find(|note| matches!(note, Note::HintMerged { changed: true, .. }))?;
        Some(&trace.message(super::message_of(event)?).envelope)
    });
    let holders = requests::distinct(replayed.clone().map(|envelope| envelope.from));
    let owners = requests::distinct(replayed.map(|envelope| envelope.to));
    owners.first()?;
    Some(Sentence::new(
        format!("Hinted handoff delivered the missed writes to {}.", few(view, &owners)),
        format!("{} kept them as hints, and replayed them after the restart.", few(view, &holders)),
    ))
}

/// The conclusion for two puts on different sides of a partition.
fn split(view: &View<'_>, puts: [&Op; 2]) -> Option<Sentence> {
    let failed: Vec<&Op> = puts.into_iter().filter(|put| succeeded(view, put).is_none()).collect();
    let lands =
        failed.iter().any(|put| put.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Unknown));
    let lead = match failed[..] {
        _ if view.snapshot.side(puts[0].via) == view.snapshot.side(puts[1].via) => return None,
        _ if !failed.iter().all(|put| lacks_nodes(view, put)) => return None,
        [] if puts.iter().all(|put| can_read(view, put)) => {
            return Some(Sentence::new(
                "Both sides accepted writes: the store chose availability (AP).",
                "By the CAP theorem it gives up consistency: the sides now disagree.",
            ));
        }
        [] => {
            let rest = if overlaps(view).is_some() {
                "But a side has too few nodes for R, so its reads fail."
            } else {
                ""
            };
            return Some(Sentence::new("Both sides accepted writes, and now disagree.", rest));
        }
        [_] => "Only one side accepted a write: the other has too few nodes for W.",
        _ => "Neither side accepted a write: each has too few nodes for W.",
    };
    Some(Sentence::new(lead, if lands { "A put that timed out may still take effect." } else { "" }))
}

/// The CAP conclusion for a partition with a put on each side, `own` and `other`, and then a get on the side of `own`: the get
/// either returns an old value or is refused.
fn cap(view: &View<'_>, [own, other]: [&Op; 2], get: &Op) -> Option<Sentence> {
    let is_apart = view.snapshot.side(get.via) != view.snapshot.side(other.via);
    if succeeded(view, other).is_none() || !is_apart {
        return split(view, [own, other]);
    }
    let side = format!("{}’s side", view.name(get.via));
    if succeeded(view, get).is_some() {
        answer::missed(view.recording, get).iter().find(|write| write.request == other.request)?;
        let how =
            if fallbacks(view, get).is_empty() { "With this R, it" } else { "With a sloppy quorum, it" };
        let is_minority = Reach::of(view.snapshot, get, Level::Quorum) != Some(Reach::Enough);
        let otherwise = if is_minority { "; a strict majority would refuse" } else { "" };
        return Some(Sentence::new(
            format!("CAP: {side} answers, but with an old value."),
            format!(
                "It misses {}. {how} stays available and gives up consistency{otherwise}.",
                text::written(view.trace(), other)
            ),
        ));
    }
    if can_read(view, get) || view.snapshot.config.read_level.is_some() {
        return None;
    }
    let cost = match own.end_by(view.position)?.outcome {
        OpOutcome::Unknown => "It gives up availability. Its put timed out, but may still take effect.",
        OpOutcome::Ok | OpOutcome::Failed => "It gives up availability.",
    };
    Some(Sentence::new(format!("CAP: {side} refuses the get, rather than answer with an old value."), cost))
}

/// The conclusion for a get that repairs a replica which missed a write, both while the repair is in flight and once it has
/// arrived.
fn read_repair(view: &View<'_>, get: &Op) -> Option<Sentence> {
    succeeded(view, get)?;
    if let Some(harm) = Harm::of_read_repair(view, get) {
        return Some(harm.sentence(view));
    }
    let sent = delivery::sent(view, get, Kind::Repair).next()?;
    let mut replies = delivery::sent(view, get, Kind::ReadReply);
    let reply = replies.find(|reply| reply.envelope.from == sent.envelope.to)?;
    let version = |message: &Message| {
        let (Message::ReadReply { versions: held, .. } | Message::Repair { versions: held, .. }) = message
        else {
            return None;
        };
        let [only] = held.versions() else { return None };
        let write = view.trace().op(only.request)?;
        let stamp = text::timestamp(view.recording, write).map(|stamp| format!(" @ {stamp}"));
        Some(text::written(view.trace(), write) + &stamp.unwrap_or_default())
    };
    let from = view.name(sent.envelope.from);
    let to = view.name(sent.envelope.to);
    let why = match (version(&reply.envelope.message), version(&sent.envelope.message)) {
        (Some(old), Some(new)) => format!("{to} replied with {old}, and {new} is newer."),
        _ => format!("{to}’s reply lacked a write."),
    };
    let lead = if requests::repaired(view, get).contains(&sent.envelope.to) {
        format!("Read repair: the coordinator {from} has updated {to}.")
    } else {
        format!("Read repair: the coordinator {from} sends the newest version to {to}.")
    };
    Some(Sentence::new(lead, why))
}

/// Whether the node that a request was sent to can reach enough nodes for R. Always false if a read level is set.
fn can_read(view: &View<'_>, op: &Op) -> bool {
    let Config { r, quorum, read_level, .. } = view.snapshot.config;
    let nodes = if quorum == Quorum::Sloppy {
        view.snapshot.plan.ring().members().to_vec()
    } else {
        view.snapshot.owners(&op.key)
    };
    let near = nodes.into_iter().filter(|node| view.snapshot.reachable(op.via, *node)).count();
    read_level.is_none() && near >= r as usize
}

/// The conclusion for a get after a partition has healed: how the conflicting writes were reconciled.
fn healed(view: &View<'_>, get: &Op) -> Option<Sentence> {
    let end = succeeded(view, get)?;
    let Some(Reply::Found(values)) = Reply::of(get) else { return None };
    let order = view.recording.write_order();
    let writers = writers(view.trace(), end);
    let is_timed_out = |op: &Op| op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Unknown);
    let are_concurrent =
        writers.clone().all(|one| !writers.clone().any(|other| order.supersedes(one, other)));
    match view.snapshot.config.versions {
        Versions::LastWriteWins => Some(Sentence::new(
            format!("Last write wins: the get returned {}.", wording::values(view.trace(), &values)),
            "Of concurrent writes, the store silently discards all but the latest timestamp.",
        )),
        _ if values.len() > 1 && writers.clone().any(is_timed_out) => Some(Sentence::new(
            format!("A put that timed out took effect: the get returned {} siblings.", values.len()),
            "Its coordinator had stored it.",
        )),
        _ if values.len() > 1 && are_concurrent => Some(Sentence::new(
            format!("Vector clocks detect the conflict: the get returned {} siblings.", values.len()),
            "",
        )),
        Versions::Dotted | Versions::Plain => None,
    }
}
