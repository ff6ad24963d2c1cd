//! The caption of a request: its progress, and its effect on the replicas.

use super::failures::{self, beliefs_behind_outcome, cause_of_failure};
use crate::View;
use crate::facts::answer::{self, Flaw, Reply};
use crate::facts::belief::Beliefs;
use crate::facts::cause::Freshness;
use crate::facts::client::standing_failures;
use crate::facts::delivery::{self, Discard};
use crate::facts::harm::Harm;
use crate::facts::hint::HintState;
use crate::facts::latency::Latencies;
use crate::facts::probe::probed;
use crate::facts::progress::Progress;
use crate::facts::relay::Relay;
use crate::facts::siblings::{Resolution, SiblingCause};
use crate::facts::succeeded;
use crate::facts::writes::{self, Defeat};
use crate::narration::narrate::Sentence;
use crate::narration::{label, text, wording};
use ringside_core::{Kind, Level, Message, NodeId, Quorum, ReadRepair, Value, Versions};
use ringside_sim::check::Staleness;
use ringside_sim::trace::OpKind;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Fate, Op, OpEnd, OpOutcome, Trace};

/// The caption of a request at the view's position. It gives the request's latency if `latencies` selects this kind of request.
pub(crate) fn caption(view: &View<'_>, op: &Op, latencies: Latencies) -> Sentence {
    let after =
        latencies.notable(op).map(|took| format!(" after {}", text::rounded(took))).unwrap_or_default();
    let usual = progress(view, op, &after);
    let Sentence { lead, rest } = with_other_failures(view, op, &after, &usual).unwrap_or(usual);
    let detour = view.recording.passed_over(op).map(|down| {
        text::of_node(format!(
            "{} is down, so {} asks {}.",
            view.name(down),
            text::client(view.client(&op.client)),
            view.name(op.via)
        ))
    });
    Sentence::new(lead, detour.unwrap_or_default()).and(&rest)
}

/// The caption of a successful request that also mentions other clients whose latest requests have failed. `None` if there are no
/// such clients, or if `op` has not succeeded.
fn with_other_failures(view: &View<'_>, op: &Op, after: &str, usual: &Sentence) -> Option<Sentence> {
    /// The most clients whose failures one sentence names.
    const NAMED: usize = 3;
    op.end_by(view.position).filter(|end| end.outcome == OpOutcome::Ok)?;
    let failures = standing_failures(view, op);
    let clause = |failed: &&Op| {
        let how = if matches!(Reply::of(failed), Some(Reply::TimedOut)) { "timed out" } else { "failed" };
        format!("{}’s {} {how}", text::client(view.client(&failed.client)), failed.kind.name())
    };
    let latest = failures.first()?;
    let failed = text::list(failures.iter().take(NAMED).map(clause).collect());
    let is_plain = is_harmless(view, op);
    let outcome = match Reply::of(op)? {
        Reply::Written(siblings) if is_plain && siblings.is_empty() => "succeeded".to_owned(),
        Reply::Found(values) if is_plain && values.len() <= 1 => {
            format!("returned {}", wording::values(view.trace(), &values))
        }
        // The usual caption reports a flaw, siblings or a discarded write. That must stay, so the failures are appended to it.
        Reply::Written(_) | Reply::Found(_) | Reply::Failed | Reply::TimedOut => {
            return Some(usual.clone().and(&format!("{}.", text::opening(view, &failed))));
        }
    };
    let client = text::client_first(view.client(&op.client));
    let lead = format!("{client}’s {} {outcome}{after}, but {failed}.", op.kind.name());
    let cause = (failures.len() == 1).then(|| cause_of_failure(view, latest)).flatten();
    let rest = cause.map(|cause| format!("For {}, {cause}.", text::client(view.client(&latest.client))));
    Some(Sentence::new(lead, rest.unwrap_or_default()))
}

/// Whether a request has no flaw, and neither it nor its read repair has discarded a write.
fn is_harmless(view: &View<'_>, op: &Op) -> bool {
    Flaw::of(view.recording, op).is_none()
        && discards(view, op).is_empty()
        && Harm::of_read_repair(view, op).is_none()
}

/// Whether a request has succeeded, and its caption has nothing to warn of.
pub(crate) fn is_plain_success(view: &View<'_>, op: &Op) -> bool {
    succeeded(op, view.position) && is_harmless(view, op) && standing_failures(view, op).is_empty()
}

/// The caption for the state of a request: pending, failed, timed out or successful. `after` is empty, or gives the latency of a
/// success: ` after 84 ms`.
fn progress(view: &View<'_>, op: &Op, after: &str) -> Sentence {
    let Some((end, reply)) = op.end_by(view.position).zip(Reply::of(op)) else { return pending(view, op) };
    match reply {
        Reply::Failed => failures::failed(view, op),
        Reply::TimedOut => failures::timed_out(view, op)
            .and(&discarded(view, op).unwrap_or_else(|| failures::prospect(view, op).to_owned()))
            .and(&hints(view, op))
            .and(&missed(view, op)),
        Reply::Written(_) => written(view, op, end, after),
        Reply::Found(values) => read(view, op, end, &values, after),
    }
}

/// What a client asks for, without a full stop: `Alice puts cart = milk with W = one`.
pub(crate) fn asked(view: &View<'_>, op: &Op) -> String {
    asked_by(view.trace(), view.client(&op.client), op)
}

/// As [`asked`], with the name that the client has in the picture.
pub(crate) fn asked_by(trace: &Trace, client: &str, op: &Op) -> String {
    let client = text::client_first(client);
    let key = text::brief(op.key.as_str());
    let level = text::own_level(op).map(|level| format!(" with {level}")).unwrap_or_default();
    match &op.kind {
        OpKind::Put(value) => format!("{client} puts {key} = {}{level}", text::value(trace, value.as_str())),
        OpKind::Get | OpKind::Delete => format!("{client} {}s {key}{level}", op.kind.name()),
    }
}

fn pending(view: &View<'_>, op: &Op) -> Sentence {
    let lead = format!("{}.", asked(view, op));
    let Some(progress) = Progress::outline(view, op) else {
        let skips = Beliefs::of(view, op, op.via).map(|beliefs| beliefs.sentence(view));
        return Sentence::new(lead, skips.unwrap_or_default()).and(&way_to_coordinator(view, op));
    };
    let others = delivery::fan_out(view, op);
    let kept = discarded(view, op).unwrap_or_else(|| hints(view, op));
    let fallback = progress.slots.iter().find_map(|slot| Some((slot.fallback?, slot.node)));
    let coordinator = view.name(progress.coordinator);
    let mut further = delivery::receivers(delivery::sent(view, op, Kind::Read));
    further.retain(|node| !op.kind.is_write() && !others.contains(node));
    if kept.is_empty()
        && let Some(beliefs) = Beliefs::of(view, op, progress.coordinator)
    {
        let mut fallbacks = distinct(progress.slots.iter().filter_map(|slot| slot.fallback));
        fallbacks.retain(|node| *node != progress.coordinator);
        let asks = if fallbacks.is_empty() {
            String::new()
        } else {
            format!(", and asks {}", text::few(view, &fallbacks))
        };
        return Sentence::new(lead, format!("Node {coordinator} {}{asks}.", beliefs.skips(view)));
    }
    let rest = match fallback {
        _ if !kept.is_empty() => kept,
        None if !further.is_empty() => {
            format!(
                "{coordinator} asked {}, and now also asks {}.",
                text::few(view, &others),
                text::few(view, &further)
            )
        }
        Some((fallback, owner)) if fallback == progress.coordinator => {
            format!("{coordinator} coordinates, as the fallback for {}.", view.name(owner))
        }
        Some((fallback, owner)) => {
            format!("{coordinator} uses {} as the fallback for {}.", view.name(fallback), view.name(owner))
        }
        None if others.is_empty() => format!("{coordinator} coordinates."),
        None if op.kind.is_write() => format!("{coordinator} sends it to {}.", text::few(view, &others)),
        None => format!("{coordinator} asks {}.", text::few(view, &others)),
    };
    Sentence::new(lead, text::of_node(rest))
}

/// What the node that a client has asked does before the request has a coordinator.
fn way_to_coordinator(view: &View<'_>, op: &Op) -> String {
    let mut sent = op.sent.iter().map(|id| &view.trace().message(*id).envelope);
    let forward = sent.find(|envelope| envelope.message.kind() == Kind::Forward);
    let has_probed = !probed(view, op).is_empty();
    let forwarding = forwarding(view, op);
    let has_acted = has_probed || forwarding.is_some();
    // The probes and the forward share one sentence, so that playback need not wait for two.
    let does = if has_acted && forward.is_some_and(|forward| goes_to_a_replica(view, op, forward.to)) {
        "is not a replica, so it forwards it to one"
    } else if let Some(forwarding) = forwarding {
        return forwarding;
    } else if has_probed {
        "is not a replica, and looks for one that is up"
    } else {
        "does not respond"
    };
    text::of_node(format!("{} {does}.", view.name(op.via)))
}

/// Where a request was forwarded to, and why; `None` unless it has been.
fn forwarding(view: &View<'_>, op: &Op) -> Option<String> {
    let to = delivery::sent(view, op, Kind::Forward).next()?.envelope.to;
    let verb = if op.end_by(view.position).is_some() { "forwarded" } else { "forwards" };
    let forwards = format!("{} {verb} it to {}", view.name(op.via), view.name(to));
    Some(if needs_a_replica(view, op, to) {
        format!("A replica gives a write its version, so {forwards}.")
    } else if probed(view, op).len() > 1 {
        format!("{forwards}, which replied first.")
    } else {
        format!("{forwards}.")
    })
}

/// Whether a write had to be forwarded to `to` because only a replica can give it a version vector, and the node that the client
/// asked is not one.
fn needs_a_replica(view: &View<'_>, op: &Op, to: NodeId) -> bool {
    view.snapshot.config.versions != Versions::LastWriteWins && goes_to_a_replica(view, op, to)
}

/// Whether a write that is forwarded to `to` leaves a node that is no replica for one that is.
fn goes_to_a_replica(view: &View<'_>, op: &Op, to: NodeId) -> bool {
    let replicas = view.snapshot.owners(&op.key);
    op.kind.is_write() && replicas.contains(&to) && !replicas.contains(&op.via)
}

/// The nodes that have discarded a write so far.
pub(crate) fn discards<'a>(view: &View<'a>, op: &'a Op) -> Vec<Discard<'a>> {
    let mut discards = delivery::discards(view.recording, op);
    discards.retain(|discard| discard.position <= view.position);
    discards
}

/// The winning write that the coordinator sent to the replicas instead, if it discarded `op` under last-write-wins.
fn sent_instead<'a>(view: &View<'a>, op: &'a Op) -> Option<&'a Op> {
    delivery::discards(view.recording, op).first()?.kept
}

/// A sentence on the nodes that have discarded a write under last-write-wins, such as
/// `B discarded tea: its timestamp, 5 ms, is older than that of milk, 501 ms.` `None` if no node has.
fn discarded(view: &View<'_>, op: &Op) -> Option<String> {
    let discards = discards(view, op);
    let trace = view.trace();
    let first = discards.first()?;
    let nodes: Vec<NodeId> = discards.iter().map(|discard| discard.node).collect();
    let own = text::written(trace, op);
    let stamp = text::timestamp(view.recording, op)?;
    let other = first
        .kept
        .and_then(|kept| Some((text::written(trace, kept), text::timestamp(view.recording, kept)?)));
    let why = match (first.defeat, other) {
        (Defeat::Tie, Some((other, _))) => {
            format!("{other} has the same timestamp, {stamp}, and wins the tie")
        }
        (Defeat::Tie, None) => format!("its timestamp, {stamp}, loses a tie"),
        (_, Some((other, later))) => {
            format!("its timestamp, {stamp}, is older than that of {other}, {later}")
        }
        (_, None) => format!("its timestamp, {stamp}, is not the latest"),
    };
    Some(format!("{} discarded {own}: {why}.", text::few(view, &nodes)))
}

/// The caption of a successful write. `after` is empty or its latency.
fn written(view: &View<'_>, op: &Op, end: &OpEnd, after: &str) -> Sentence {
    // A write that is answered at once had no earlier caption, so this one must also say what was asked.
    let lead = if end.position == op.start_at && view.position == op.start_at && after.is_empty() {
        format!("{}, and it succeeds at once.", asked(view, op))
    } else {
        format!("The {} succeeded{after}.", op.kind.name())
    };
    if let Some(discarded) = discarded(view, op) {
        return Sentence::new(lead, format!("But {discarded}"));
    }
    if op.is_acknowledged_by_nobody() {
        return Sentence::new(lead, "But no node has acked it.").and(&wording::withheld_hints(view, op));
    }
    // Under a strict quorum a hint does not count. The caption first names the acks that met W, or the hint would seem to have
    // met it.
    let mut hints = hints(view, op);
    if !hints.is_empty() && view.snapshot.config.quorum == Quorum::Strict && !is_level_any(view, op) {
        hints = format!("{} {hints}", quorum_met(view, op, end));
    }
    let resolution = Resolution::of(view, op).map(|resolution| resolution.sentence(view, op));
    let news = Sentence::new(&lead, resolution.unwrap_or_default()).and(&hints).and(&missed(view, op));
    // The cause of siblings follows in the scene's caption, and matters more than who acked.
    if !news.rest.is_empty() || SiblingCause::of_request(view, op).is_some() {
        return news;
    }
    let flying = receivers(view, op, Kind::Write, |fate| fate.is_none());
    // The picture keeps the arrow of a forwarded write until the end, so the last caption still explains the forwarding.
    if let Some((coordinator, _)) = op.coordinator
        && flying.is_empty()
        && needs_a_replica(view, op, coordinator)
        && let Some(forwarding) = forwarding(view, op)
    {
        return Sentence::new(lead, forwarding);
    }
    let mut late = receivers(view, op, Kind::Write, |fate| fate.is_some_and(|fate| fate.lost.is_none()));
    late.retain(|node| !end.replies.contains(node));
    let others = match (&flying[..], &late[..]) {
        ([], []) => String::new(),
        ([], late) => format!("It reached {} too.", text::few(view, late)),
        (flying, _) => {
            let may_arrive = flying.iter().all(|node| view.snapshot.nodes[node.index()].runs());
            format!("It has not reached {}{}.", text::few(view, flying), if may_arrive { " yet" } else { "" })
        }
    };
    Sentence::new(lead, quorum_met(view, op, end)).and(&others)
}

/// The caption of a successful get that returned `values`. `after` is empty or its latency.
fn read(view: &View<'_>, op: &Op, end: &OpEnd, values: &[&Value], after: &str) -> Sentence {
    let flaw = Flaw::of(view.recording, op);
    let found = wording::values(view.trace(), values);
    let found = if (2..=wording::MOST_VALUES).contains(&values.len()) {
        format!("{} siblings: {found}", values.len())
    } else {
        found
    };
    let found = found + after;
    let missed = answer::missed(view.recording, op).first().copied();
    let cause = missed.and_then(|write| view.recording.staleness(write, op));
    let lead = match flaw {
        Some(Flaw::Stale) if matches!(cause, Some(Staleness::Resurrected { .. })) => {
            format!("Deleted data came back: the get returned {found}.")
        }
        Some(Flaw::Stale) => format!("Stale read: the get returned {found}."),
        Some(Flaw::MissedTombstone) => {
            format!("The get returned {found}, as expected, but missed the tombstone.")
        }
        Some(Flaw::Older) => format!("The get returned {found}, which is older than the last read."),
        Some(Flaw::Failed | Flaw::TimedOut) | None => format!("The get returned {found}."),
    };
    if let Some(harm) = Harm::of_read_repair(view, op) {
        return Sentence::new(lead, harm.sentence(view).whole());
    }
    // The cause of siblings follows in the scene's caption.
    if values.len() > 1 && flaw.is_none() {
        return Sentence::new(lead, "");
    }
    if let Some(write) = missed
        && let Some(cause @ (Staleness::Outranked { .. } | Staleness::Resurrected { .. })) = cause
        && let Some(cause) = wording::stale_cause(view, write, cause)
    {
        return Sentence::new(
            lead,
            format!("It missed {}, since {cause}.", text::written(view.trace(), write)),
        );
    }
    let repairing = receivers(view, op, Kind::Repair, |fate| fate.is_none());
    let repaired = repaired(view, op);
    let repair = match (&repairing[..], &repaired[..]) {
        ([], []) => String::new(),
        ([], nodes) => format!("Read repair updated {}.", text::few(view, nodes)),
        (nodes, _) => format!("Read repair sends the newest version to {}.", text::few(view, nodes)),
    };
    let why = match missed {
        // The cause of siblings follows in the scene's caption.
        Some(write) if SiblingCause::of_stale_get(view, op).is_some() => {
            Some(format!("It misses {}.", text::written(view.trace(), write)))
        }
        Some(_) => beliefs_behind_outcome(view, op),
        None => why_fresh(view, op),
    };
    Sentence::new(lead, why.unwrap_or_else(|| quorum_met(view, op, end))).and(&repair)
}

/// A sentence on the put that a get has returned although that put had timed out, or had missed the get's quorum. `None` if there
/// is none.
fn why_fresh(view: &View<'_>, get: &Op) -> Option<String> {
    let put = answer::counterpart(view, get).filter(|write| matches!(write.kind, OpKind::Put(_)))?;
    let Some(freshness) = Freshness::of(view, put, get) else {
        return Relay::of(view, put, get).map(|relay| relay.sentence(view, put));
    };
    matches!(freshness, Freshness::TookEffect)
        .then(|| format!("The put of {} had timed out, but took effect.", text::written(view.trace(), put)))
}

/// For a get that is not stale, a sentence on the latest acknowledged write that last-write-wins discarded in favour of the
/// returned value, whose writer had not seen it. `None` if there is no such write.
pub(crate) fn overwritten(view: &View<'_>, get: &Op) -> Option<String> {
    let end = get.end_by(view.position).filter(|_| !get.kind.is_write())?;
    let winner =
        answer::writers(view.trace(), end).next().filter(|_| Flaw::of(view.recording, get).is_none())?;
    let order = view.recording.write_order();
    let (all, _) = writes::of_key(view, &get.key, View::RECENT);
    let lost = all.iter().rfind(|write| {
        matches!(write.fate, writes::Fate::Overwritten | writes::Fate::Discarded(_))
            && order.outranks(winner, write.op)
            && write.op.end_by(view.position).is_some_and(|end| end.outcome == OpOutcome::Ok)
            && write.op.write.is_some_and(|id| !winner.saw.contains(id))
    })?;
    let [lost, kept] = [lost.op, winner].map(|write| text::written(view.trace(), write));
    Some(format!("Last-write-wins discards {lost}, which the writer of {kept} had not seen."))
}

/// With read repair off, a sentence that names the replicas that replied to a get and still hold an older value than it returned.
/// `None` if there are none.
pub(crate) fn unrepaired(view: &View<'_>, get: &Op) -> Option<String> {
    let is_off = view.snapshot.config.read_repair == ReadRepair::Off;
    let end = get
        .end_by(view.position)
        .filter(|end| is_off && !get.kind.is_write() && end.outcome == OpOutcome::Ok)?;
    let write =
        answer::writers(view.trace(), end).next().filter(|_| Flaw::of(view.recording, get).is_none())?;
    let is_stale = |node: &NodeId| {
        let held = view.snapshot.nodes[node.index()].store.get(&get.key);
        let order = view.recording.write_order();
        held.is_some_and(|held| writes::made(view.trace(), held).all(|old| order.supersedes(write, old)))
    };
    let stale: Vec<NodeId> = end.replies.iter().copied().filter(is_stale).collect();
    (!stale.is_empty())
        .then(|| format!("Read repair is off, which leaves {} stale.", text::few(view, &stale)))
}

/// A sentence that names the replicas that a get's read repair updated before the get was answered. `None` if there are none.
pub(crate) fn repaired_first(view: &View<'_>, get: &Op) -> Option<String> {
    let end = get.end_by(view.position).filter(|end| end.outcome == OpOutcome::Ok)?;
    let waits = view.snapshot.config.read_repair == ReadRepair::Blocking;
    let nodes = repaired(&View { position: end.position, ..*view }, get);
    (waits && !nodes.is_empty() && Flaw::of(view.recording, get).is_none())
        .then(|| format!("The answer came after the repair of {}.", text::few(view, &nodes)))
}

/// The replicas that a get's read repair has updated so far.
pub(crate) fn repaired(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = delivery::repairs(view.trace(), op)
        .into_iter()
        .filter(|(_, at)| *at <= view.position && !delivery::changed_nothing(view.trace(), *at))
        .map(|(node, _)| node)
        .collect();
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}

/// Whether a write is at level `any`, where a hint counts as an ack even under a strict quorum.
fn is_level_any(view: &View<'_>, op: &Op) -> bool {
    view.trace().level(view.setup(), op) == Level::Any
}

/// A sentence on the nodes that met a request's quorum: `B and C acked, which meets W = 2.`
pub(super) fn quorum_met(view: &View<'_>, op: &Op, end: &OpEnd) -> String {
    if op.kind.is_write() && view.has_single_copies() {
        return text::of_node(format!("{} stored it.", text::few(view, &end.replies)));
    }
    let (did, letter) = if op.kind.is_write() { ("acked", "W") } else { ("replied", "R") };
    let level = match view.trace().level(view.setup(), op) {
        // While N is being raised, a request waits for fewer answers than the settings say.
        Level::Count(count) => count.min(end.replies.len() as u32).to_string(),
        named @ (Level::Any
        | Level::One
        | Level::Quorum
        | Level::All
        | Level::LocalOne
        | Level::LocalQuorum
        | Level::EachQuorum) => {
            // The author may have renamed the level, say to `QUORUM`. The caption uses that name too, to match the picture and
            // its controls.
            Some(label::level(view, named))
                .filter(|word| !word.is_empty())
                .unwrap_or_else(|| level_name(named))
        }
    };
    text::of_node(format!("{} {did}, which meets {letter} = {level}.", text::few(view, &end.replies)))
}

/// The receivers of the request's messages of one kind, filtered by `wanted`. It is given each message's fate as of the view's
/// position: `None` while the message is in flight.
fn receivers(view: &View<'_>, op: &Op, kind: Kind, wanted: fn(Option<Fate>) -> bool) -> Vec<NodeId> {
    let sent = delivery::sent(view, op, kind);
    delivery::receivers(sent.filter(|sent| wanted(sent.fate.filter(|fate| fate.position <= view.position))))
}

/// A sentence on the hints that were stored for a write so far: `E stores it as a hint for C.` Empty if there are none.
fn hints(view: &View<'_>, op: &Op) -> String {
    if sent_instead(view, op).is_some() {
        return String::new();
    }
    let stored = op.hinted.iter().filter(|(_, since)| *since <= view.position);
    // A caption stays while the clock goes on, so its tense follows the snapshot.
    let fates: Vec<_> = stored.map(|(hint, since)| (*hint, HintState::of(view, op, *hint, *since))).collect();
    let sentence = |state: HintState| {
        let hints = fates.iter().filter(|(_, own)| *own == state).map(|(hint, _)| hint);
        // A coordinator may hold hints for several replicas, so nodes can repeat.
        let holders = distinct(hints.clone().map(|hint| hint.holder));
        let owners = distinct(hints.map(|hint| hint.owner));
        let does = match (state, holders.len(), owners.len()) {
            (_, 0, _) => return None,
            (HintState::Held, 1, 1) => "stores it as a hint for",
            (HintState::Held, 1, _) => "stores it as hints for",
            (HintState::Held, ..) => "store it as hints for",
            (HintState::Delivered, 1, 1) => "has handed its hint to",
            (HintState::Delivered, 1, _) => "has handed its hints to",
            (HintState::Delivered, ..) => "have handed their hints to",
            (HintState::Gone, 1, _) => "no longer has a hint for",
            (HintState::Gone, ..) => "no longer have hints for",
        };
        Some(text::of_node(format!("{} {does} {}.", text::few(view, &holders), text::few(view, &owners))))
    };
    [HintState::Held, HintState::Delivered, HintState::Gone]
        .into_iter()
        .filter_map(sentence)
        .collect::<Vec<_>>()
        .join(" ")
}

/// The replicas that a write has missed: no message to them is in flight or has arrived, and no node keeps a hint for them.
fn unreached(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    let Some(progress) = Progress::outline(view, op).filter(|_| op.kind.is_write()) else {
        return Vec::new();
    };
    let reaches = |node: NodeId| {
        op.sent.iter().map(|id| view.trace().message(*id)).any(|message| {
            let lost = delivery::is_lost_by(message, view.position);
            let meant = matches!(message.envelope.message, Message::Write { hint_for, .. } if hint_for.unwrap_or(message.envelope.to) == node);
            meant && !lost && message.sent_at <= view.position
        })
    };
    let hinted =
        |node: NodeId| op.hinted.iter().any(|(hint, since)| hint.owner == node && *since <= view.position);
    let replicas = progress.slots.iter().map(|slot| slot.node);
    replicas.filter(|node| *node != progress.coordinator && !reaches(*node) && !hinted(*node)).collect()
}

/// A sentence that names the replicas that a write has missed; empty if there are none.
fn missed(view: &View<'_>, op: &Op) -> String {
    let nodes = unreached(view, op);
    if nodes.is_empty() {
        return String::new();
    }
    let mut together = view.begun().iter().rev().take_while(|other| other.start == op.start);
    let more = match together.find(|other| other.key != op.key && unreached(view, other) == nodes) {
        Some(other) => format!(", and also a write to “{}”", text::brief(other.key.as_str())),
        None => String::new(),
    };
    text::of_node(
        format!("{} missed it{more}. {}", text::few(view, &nodes), wording::withheld_hints(view, op))
            .trim_end()
            .to_owned(),
    )
}

/// The nodes without repetitions, in the order of their first appearance.
pub(super) fn distinct(nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    let mut distinct = Vec::new();
    for node in nodes {
        if !distinct.contains(&node) {
            distinct.push(node);
        }
    }
    distinct
}
