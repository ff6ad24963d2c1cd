//! Finds the fact that let a get miss a write: which answers both requests counted, and what became of the write at
//! those nodes.

use super::super::copies::synced;
use super::super::history::{Get, History, Missed};
use super::super::noted::noted;
use super::super::settings::{configs, loses_disk};
use super::super::timestamps;
use super::{Reason, local};
use crate::act::Act;
use crate::guarantee::Threat;
use crate::trace::{Op, OpEnd, OpOutcome, What};
use ringside_core::{
    Change, Config, Counters, Message, NodeId, Note, ReadRepair, RequestId, Siblings, Versions,
};

/// A request that has ended, as its coordinator saw it.
struct Part<'a> {
    op: &'a Op,
    end: &'a OpEnd,
    /// The preference list of its key, as the coordinator knew it.
    preference: &'a [NodeId],
    /// How many answers it waited for: its R or W.
    need: u32,
    /// The fallbacks that were asked, each with the owner it stood in for.
    stand_ins: Vec<(NodeId, NodeId)>,
    /// The replicas that read repair had updated before the get ended, with the positions at which it had.
    repaired: Vec<(NodeId, u64)>,
}

/// Why a get could miss a write that was due.
pub(in crate::check) fn missed(history: &History<'_>, missed: &Missed<'_>) -> Option<Reason> {
    let get = Part::of(history, missed.get.op)?;
    let write = missed.due.write;
    let acknowledged = history.end(write).filter(|end| end.outcome == OpOutcome::Ok);
    let unmet = acknowledged
        .filter(|end| end.position < get.op.start_at)
        .and_then(|_| Part::of(history, write))
        .and_then(|write| unmet(history, &write, &get));
    let earlier = || Part::of(history, missed.due.by).filter(|by| !by.op.kind.is_write());
    unmet.or_else(|| not_kept(history, write, &earlier()?, &get))
}

/// Why two writes could become siblings.
pub(in crate::check) fn apart(history: &History<'_>, one: &Op, other: &Op) -> Option<Reason> {
    let saw = |one: &Op, other: &Op| history.write(other).is_some_and(|write| one.saw.contains(write));
    let (earlier, later) = (one.request.min(other.request), one.request.max(other.request));
    (earlier != later && !saw(one, other) && !saw(other, one)).then_some(Reason::Apart { earlier, later })
}

/// Why a get returned a write beside one that had seen it.
pub(in crate::check) fn side_by_side(history: &History<'_>, get: Get<'_>) -> Option<Reason> {
    let repeated = get
        .versions()
        .iter()
        .find(|version| history.trace.again.contains_key(&(version.request, version.dot)));
    let repeated =
        repeated.map(|version| Reason::Repeated { node: version.dot.actor.node, write: version.request });
    repeated.or_else(|| rule(history, get.end.position))
}

/// The unsafe versioning rule in force by then, if there was one.
pub(in crate::check) fn rule(history: &History<'_>, position: u64) -> Option<Reason> {
    let configs = configs(history.setup, history.trace, position);
    let ever = |test: fn(&Config) -> bool| configs.iter().any(test);
    let threat = match history.setup.config.versions {
        Versions::LastWriteWins if let Some(disorder) = timestamps::disorder(history, position) => {
            return Some(Reason::Rule(disorder));
        }
        Versions::LastWriteWins => Threat::NoSiblings,
        Versions::Plain => Threat::PlainVectors,
        Versions::Dotted if ever(|config| config.clock_limit > 0) => Threat::PrunedVector,
        Versions::Dotted if ever(|config| config.counters == Counters::PerKey) => Threat::PurgedCounter,
        Versions::Dotted => return None,
    };
    Some(Reason::Rule(threat.reason().to_owned()))
}

/// Why a get missed a write that was acknowledged before the get began.
fn unmet(history: &History<'_>, write: &Part<'_>, get: &Part<'_>) -> Option<Reason> {
    let mut common = write.end.replies.iter().filter(|node| get.end.replies.contains(node)).peekable();
    if common.peek().is_some() {
        let gone = |node: &NodeId| lost(history, write.op, (*node, write.reached(history, *node)), get);
        let stood_in = || write.stood_in().or_else(|| get.stood_in());
        return common.find_map(gone).or_else(stood_in).or_else(|| rule(history, get.end.position));
    }
    // If both requests waited for the same datacenter, only its replicas matter for their overlap.
    let here = local(history, write.op).filter(|here| local(history, get.op) == Some(here));
    let there = here.and_then(|here| history.setup.centres.iter().find(|centre| centre.name == here));
    let few = |of: &Part<'_>| write.need + get.need <= there.map_or(of.n(), |centre| centre.copies);
    if few(write) && few(get) {
        let (write, w) = (write.op.request, write.need);
        return Some(Reason::NoOverlap { write, get: get.op.request, n: get.n(), r: get.need, w });
    }
    let incomplete = || {
        let node = write.end.replies.iter().find(|node| !write.preference.contains(node))?;
        Some(Reason::Incomplete { write: write.op.request, node: *node })
    };
    let stood_in = write.stood_in().or_else(|| get.stood_in());
    stood_in.or_else(incomplete).or_else(|| moved(history, write, get))
}

/// Why a get missed a write that an earlier get had returned.
fn not_kept(history: &History<'_>, write: &Op, earlier: &Part<'_>, get: &Part<'_>) -> Option<Reason> {
    let mut holders = earlier.holders(history, write.request).into_iter();
    let both = holders.find(|(node, _)| get.end.replies.contains(node));
    let stood_in = || earlier.stood_in().or_else(|| get.stood_in());
    if let Some(held) = both {
        let gone = lost(history, write, held, get);
        return gone.or_else(stood_in).or_else(|| rule(history, get.end.position));
    }
    let (_, began) = earlier.op.coordinator.unwrap_or_default();
    let configs = configs(history.setup, history.trace, began.max(earlier.op.start_at));
    if configs.last().is_some_and(|config| config.read_repair != ReadRepair::Blocking) {
        return Some(Reason::NotRepaired { get: earlier.op.request });
    }
    if history.reads_only_needed {
        let disjoint = Reason::DisjointReads { earlier: earlier.op.request, get: get.op.request };
        return stood_in().or_else(|| moved(history, earlier, get)).or(Some(disjoint));
    }
    if get.need < earlier.need && get.n() == earlier.n() {
        return Some(Reason::LowerR { from: earlier.need, to: get.need });
    }
    let elsewhere = || {
        let repaired = local(history, earlier.op)?;
        let outside = get.end.replies.iter().any(|node| history.setup.centre(*node) != Some(repaired));
        outside.then_some(Reason::LocalRepair { earlier: earlier.op.request, get: get.op.request })
    };
    stood_in().or_else(|| moved(history, earlier, get)).or_else(elsewhere)
}

/// What took a write from a node between `since`, when the node had it, and the end of the get.
fn lost(history: &History<'_>, write: &Op, (node, since): (NodeId, u64), get: &Part<'_>) -> Option<Reason> {
    let (setup, trace, until) = (history.setup, history.trace, get.end.position);
    let came = trace.time_of(since);
    let mut acts = trace.acts().filter(|(position, _)| since < *position && *position <= until);
    let disk = acts.find(|(_, event)| {
        let What::Act { act, .. } = &event.what else { return false };
        let crash = matches!(act, Act::Crash(_));
        let kept = crash && setup.sync.is_some_and(|every| synced(every, came, event.at));
        loses_disk(setup, act) == Some(node) && !kept
    });
    if let Some((position, _)) = disk {
        return Some(Reason::Disk { write: write.request, node, position });
    }
    let mut there = noted(trace, since, until).filter(|(_, at, _)| *at == node);
    there.find_map(|(position, _, note)| {
        if let Note::Collected { key, .. } = note
            && *key == write.key
        {
            return Some(Reason::Collected { key: key.clone(), node, position });
        }
        let dropped = matches!(note, Note::RangeDropped { keys, .. } if keys.contains(&write.key));
        dropped.then(|| members(history, position)).flatten()
    })
}

/// Why the get had other replicas than the request before it.
fn moved(history: &History<'_>, before: &Part<'_>, get: &Part<'_>) -> Option<Reason> {
    if before.preference == get.preference {
        return None;
    }
    let (from, until) = (before.n(), get.end.position);
    let acts = history.trace.acts().take_while(|(position, _)| *position <= until);
    let sets = acts.filter_map(|(position, event)| {
        let What::Act { act: Act::Set(change), .. } = &event.what else { return None };
        change.n.map(|n| (n, position))
    });
    // With fewer than N nodes, a get has fewer than N replicas.
    let fits = |(n, _): &(u32, u64)| get.n() != from && *n >= get.n();
    let set = sets.filter(fits).min_by_key(|(n, position)| (*n, std::cmp::Reverse(*position)));
    let replicas = |(to, position)| Reason::Replicas { get: get.op.request, from, to, position };
    set.map(replicas).or_else(|| members(history, until))
}

/// The last membership change that some node had applied by then.
fn members(history: &History<'_>, until: u64) -> Option<Reason> {
    let changes = noted(history.trace, 0, until).filter_map(|(position, _, note)| {
        let Note::Switched { change, .. } = note else { return None };
        let members = !matches!(change, Change::Replicas(_));
        members.then(|| Reason::Members { change: change.clone(), position })
    });
    changes.last()
}

impl<'a> Part<'a> {
    /// `None` if the request had not ended, or if no node coordinated it.
    fn of(history: &History<'a>, op: &'a Op) -> Option<Self> {
        let end = history.end(op)?;
        let (mut taken, mut stand_ins, mut repaired) = (None, Vec::new(), Vec::new());
        for (position, _, note) in noted(history.trace, op.start_at.saturating_sub(1), end.position) {
            let own = |request: &RequestId| *request == op.request;
            if let Note::Coordinates { request, preference, need, .. } = note
                && own(request)
            {
                taken.get_or_insert((preference.as_slice(), *need));
            } else if let Note::StandsIn { request, fallback, owner, .. } = note
                && own(request)
            {
                stand_ins.push((*fallback, *owner));
            } else if let Note::Repaired { request, from } = note
                && own(request)
            {
                repaired.push((*from, position));
            }
        }
        let (preference, need) = taken?;
        Some(Self { op, end, preference, need, stand_ins, repaired })
    }

    fn n(&self) -> u32 {
        u32::try_from(self.preference.len()).unwrap_or(u32::MAX)
    }

    /// A fallback whose answer counted.
    fn stood_in(&self) -> Option<Reason> {
        let counted = |(fallback, _): &&(NodeId, NodeId)| self.end.replies.contains(fallback);
        let (fallback, owner) = *self.stand_ins.iter().find(counted)?;
        Some(Reason::Fallback { request: self.op.request, fallback, owner })
    }

    /// The position since which a node had what this put or delete wrote.
    fn reached(&self, history: &History<'_>, node: NodeId) -> u64 {
        let brought = self.op.sent.iter().find_map(|id| {
            let message = history.trace.message(*id);
            let write = matches!(message.envelope.message, Message::Write { .. });
            let fate = message.fate.filter(|fate| fate.lost.is_none())?;
            (write && message.envelope.to == node).then_some(fate.position)
        });
        brought.or(self.op.dot.map(|dot| dot.1)).unwrap_or(self.op.start_at)
    }

    /// The nodes that had this write when the get ended, as far as its coordinator knew, each with a position since
    /// which it certainly had it.
    fn holders(&self, history: &History<'_>, write: RequestId) -> Vec<(NodeId, u64)> {
        let has = |held: &Siblings| held.versions().iter().any(|version| version.request == write);
        let own = self.op.coordinator.filter(|_| self.op.own.as_ref().is_some_and(has));
        let replies = self.op.sent.iter().filter_map(|id| {
            let message = history.trace.message(*id);
            let Message::ReadReply { versions, .. } = &message.envelope.message else { return None };
            let came =
                message.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= self.end.position);
            (came && has(versions)).then_some((message.envelope.from, message.sent_at))
        });
        own.into_iter().chain(replies).chain(self.repaired.iter().copied()).collect()
    }
}
