//! The faults that may have destroyed copies of a lost write. Only these excuse its loss.
//!
//! Messages show where a write may have been. That is an overestimate: any message that carried the write may have put
//! it on the receiver's disk. Merges show where the write must still be (see `reached`). A loss is excused if
//! * a disk that may have held the write was wiped, replaced by an older one, not synced before a crash, or on a node
//!   that was replaced or removed,
//! * a node that has left is down, and has not passed the write on,
//! * a hint that may have held the write expired, or
//! * a node that had lost such a disk took the write, not knowing that it was no longer an owner.
//!
//! A write that superseded it and was not acknowledged counts as a copy of it. No fault excuses the loss of a write that
//! another disk must still hold, and no fault excuses an earlier loss.

use super::Evidence;
use super::history::{History, grouped};
use super::no_lost_writes::{Lost, is_abandoned, serves};
use super::reached::{Record, carried};
use super::settings::configs;
use super::words::{self, list, quoted};
use crate::act::Act;
use crate::snapshot::NodeState;
use crate::trace::{Event, HintFact, Op, OpOutcome, What};
use ringside_core::order::inserted;
use ringside_core::{Change, Key, Message, NodeId, Note, RequestId, Siblings, Span, Time};
use std::collections::{BTreeMap, BTreeSet};

/// Lost writes, with the faults that may have destroyed copies of them.
pub(super) struct Copies<'a> {
    evidence: Evidence<'a>,
    /// The position after the event that is being followed.
    position: u64,
    /// The lost writes, with their keys and the positions at which they were found missing.
    lost: BTreeMap<RequestId, (&'a Key, u64)>,
    /// For a write, the lost writes that it counts as a copy of.
    stands_for: BTreeMap<RequestId, Vec<RequestId>>,
    /// When each lost write last came to each node. It counts as present there until a wipe. A preloaded one has no time: it is
    /// synced, and on the disk that the node started on.
    came: BTreeMap<NodeId, BTreeMap<RequestId, Option<Time>>>,
    /// For each lost write, clauses that say where it had been and what happened there.
    taken: BTreeMap<RequestId, Vec<Excuse>>,
    /// Nodes that lost data and so may follow an outdated membership plan, each with a clause that says how.
    forgetful: BTreeMap<NodeId, String>,
    /// Keys that these nodes have dropped since.
    dropped: BTreeSet<(NodeId, &'a Key)>,
    /// Dead nodes that were replaced or removed, each with a clause that says when that began.
    replaced: BTreeMap<NodeId, String>,
    /// Nodes that have left, each with the epoch that this led to, and its time.
    departed: BTreeMap<NodeId, (u32, Time)>,
}

/// A fault that may have destroyed a copy.
#[derive(Clone, PartialEq, Eq)]
struct Excuse {
    /// A clause that says where the copy was, and what happened there.
    fault: String,
    /// How that can lose a write, as the end of the clause; `None` where the fault says enough.
    consequence: Option<&'static str>,
}

impl Excuse {
    const fn of(fault: String) -> Self {
        Self { fault, consequence: None }
    }

    /// Whether it says all that `other` does.
    fn covers(&self, other: &Self) -> bool {
        self.fault == other.fault && (other.consequence.is_none() || self.consequence == other.consequence)
    }

    fn clause(&self) -> String {
        format!("{}{}", self.fault, self.consequence.unwrap_or_default())
    }
}

impl<'a> Copies<'a> {
    /// `lost` is in the order of its positions.
    pub(super) fn of(history: &History<'a>, evidence: Evidence<'a>, lost: &[Lost<'a>]) -> Self {
        let mut copies = Self {
            evidence,
            position: 0,
            lost: inserted(lost.iter().map(|lost| (lost.op.request, (&lost.op.key, lost.position)))),
            stands_for: stands_for(history, lost),
            came: BTreeMap::new(),
            taken: BTreeMap::new(),
            forgetful: BTreeMap::new(),
            dropped: BTreeSet::new(),
            replaced: BTreeMap::new(),
            departed: BTreeMap::new(),
        };
        for (op, node) in
            evidence.trace.preloaded_copies().filter(|(op, _)| copies.lost.contains_key(&op.request))
        {
            copies.came.entry(node).or_default().insert(op.request, None);
        }
        let happened = usize::try_from(evidence.position).unwrap_or(usize::MAX);
        let mut hints = evidence.trace.hints.iter().peekable();
        for (position, event) in (1..).zip(evidence.trace.events.iter().take(happened)) {
            copies.position = position;
            if let What::Act { act, .. } = &event.what {
                copies.act(act, event.at);
            }
            copies.follow(position, event);
            while let Some(record) = hints.next_if(|record| record.position <= position) {
                if record.fact == HintFact::Expired {
                    copies.expires(record.holder, record.owner, &record.key);
                }
            }
        }
        // What follows is about the whole run.
        copies.position = 0;
        copies.abandoned_earlier(lost);
        copies.stays_on_departed();
        // A replacement streams from enough other nodes to find every write that two of them had.
        if configs(evidence.setup, evidence.trace, evidence.position).iter().any(|config| config.w < 2) {
            copies.replaces();
        } else {
            copies.abandons();
        }
        copies.misplaces();
        copies.drop_unfounded_excuses(lost);
        copies
    }

    /// The fault that excuses the loss of a write: a clause without its full stop. `None` if no fault does.
    pub(super) fn excuse(&self, op: &Op) -> Option<String> {
        let taken = self.taken.get(&op.request)?;
        // A removed node may have been noted both when the write was found missing and at the end.
        let distinct =
            (0..taken.len()).filter(|at| !taken[at + 1..].iter().any(|later| later.covers(&taken[*at])));
        Some(format!(
            "{} had reached {}",
            words::name(op),
            list(&distinct.map(|at| taken[at].clause()).collect::<Vec<_>>())
        ))
    }

    fn act(&mut self, act: &Act, at: Time) {
        let (node, what) = if let Act::Wipe(node) = act {
            (*node, "lost its disk at")
        } else if let Act::RestartOld(node) = act {
            (*node, "restarted from an old snapshot at")
        } else if let (Act::Crash(node), Some(_)) = (act, self.evidence.setup.sync) {
            (*node, "crashed before it was synced at")
        } else {
            return;
        };
        let what = format!("{}, which {what} {at}", self.evidence.setup.name(node));
        let every = self.evidence.setup.sync.unwrap_or(Span::ZERO);
        let crashed = matches!(act, Act::Crash(_));
        let wiped = matches!(act, Act::Wipe(_));
        self.record_fault(
            node,
            |_, came| came.map_or(wiped, |came| !(crashed && synced(every, came, at))),
            &Excuse::of(what.clone()),
        );
        if wiped {
            self.came.remove(&node);
        }
        self.forgetful.insert(node, what);
    }

    fn follow(&mut self, position: u64, event: &'a Event) {
        let node = match &event.what {
            What::Delivered(id) => {
                let envelope = &self.evidence.trace.message(*id).envelope;
                self.brings(envelope.to, &envelope.message, event.at);
                envelope.to
            }
            What::Asked(operation, _) => operation.via,
            What::Woke(node, _) | What::Took(node, _) => *node,
            What::Act { request, .. } => request
                .and_then(|request| self.evidence.trace.op(request))
                .map_or(NodeId::default(), |op| op.via),
            What::Waits(_) | What::Lost(..) | What::GaveUp(_) => return,
        };
        let acted = self.evidence.trace.acted.get(&position);
        for (index, note) in event.notes.iter().enumerate() {
            let node = acted.and_then(|nodes| nodes.get(index)).copied().unwrap_or(node);
            if let Note::Minted { request, dot, .. } = note {
                self.comes(dot.actor.node, *request, event.at);
            } else if let Note::Stored { key, .. }
            | Note::HintStored { key, .. }
            | Note::HintMerged { key, .. } = note
            {
                self.renew_arrivals(node, key, event.at);
            } else if let Note::RangeDropped { keys, .. } = note
                && self.forgetful.contains_key(&node)
            {
                self.dropped.extend(keys.iter().map(|key| (node, key)));
            } else if let Note::Switched { epoch, change: Change::Leave(gone) } = note {
                // Every node notes a departure. The first to do so gives its time.
                if self.departed.get(gone).is_none_or(|(earlier, _)| earlier < epoch) {
                    self.departed.insert(*gone, (*epoch, event.at));
                }
            } else if let Note::ChangeBegun { change, .. } = note {
                let what = if let Change::Replace { .. } = change { "replacement" } else { "removal" };
                for dead in change.dead() {
                    let began = || format!("whose {what} began at {}", event.at);
                    self.replaced.entry(*dead).or_insert_with(began);
                }
            }
        }
    }

    /// Records what a message brings. It may go to the disk as data or as a hint, at once or with the answers to a get.
    fn brings(&mut self, node: NodeId, message: &Message, at: Time) {
        let brought = carried(message).into_iter().map(|(_, versions)| versions);
        brought.for_each(|versions| self.all_come(node, versions, at));
        if let Message::ReadReply { versions, .. } = message {
            self.all_come(node, versions, at);
        } else if let Message::Hint { hints, .. } = message {
            hints.iter().for_each(|(_, versions)| self.all_come(node, versions, at));
        }
    }

    fn all_come(&mut self, node: NodeId, versions: &Siblings, at: Time) {
        versions.versions().iter().for_each(|version| self.comes(node, version.request, at));
    }

    fn comes(&mut self, node: NodeId, request: RequestId, at: Time) {
        for lost in self.stands_for.get(&request).into_iter().flatten() {
            if self.lost[lost].1 >= self.position {
                self.came.entry(node).or_default().insert(*lost, Some(at));
            }
        }
    }

    /// Renews the time at which the lost writes of a key came to a node: they may only now be on their way to the disk.
    fn renew_arrivals(&mut self, node: NodeId, key: &Key, at: Time) {
        for (request, came) in self.came.get_mut(&node).into_iter().flatten() {
            if self.lost[request].0 == key {
                *came = Some(at);
            }
        }
    }

    fn expires(&mut self, holder: NodeId, owner: NodeId, key: &Key) {
        let name = |node| self.evidence.setup.name(node);
        let what = format!(
            "{}, where the hint for {} that it kept for {} has expired",
            name(holder),
            quoted(key.as_str()),
            name(owner)
        );
        self.record_fault(holder, |of, _| of == key, &Excuse::of(what));
    }

    /// A node that is replaced or removed takes with it the writes that only its disk held.
    fn replaces(&mut self) {
        for (dead, began) in std::mem::take(&mut self.replaced) {
            let name = self.evidence.setup.name(dead);
            let excuse = Excuse {
                fault: format!("{name}, {began}"),
                consequence: Some(" and which may have had the only copy"),
            };
            self.record_fault(dead, |_, _| true, &excuse);
        }
    }

    /// Whatever W is, a write is lost once all nodes that hold it are removed. It is then still on their disks.
    fn abandons(&mut self) {
        let snapshot = self.evidence.snapshot;
        for node in snapshot.nodes.iter().filter(|node| is_abandoned(snapshot, node)) {
            let Some(began) = self.replaced.get(&node.id) else { continue };
            let hinted = node.hints.iter().map(|(_, _, hint)| &hint.versions);
            let held = hinted.chain(node.store.iter().map(|(_, kept)| kept)).flat_map(Siblings::versions);
            let lost = held.filter_map(|version| self.stands_for.get(&version.request)).flatten();
            for request in inserted::<_, BTreeSet<_>>(lost.copied()) {
                self.taken.entry(request).or_default().push(Excuse::of(format!("{}, {began}", node.name)));
            }
        }
    }

    /// The same for a write that was found missing during the run, whatever became of these nodes afterwards.
    fn abandoned_earlier(&mut self, lost: &[Lost<'_>]) {
        for lost in lost.iter().filter_map(|lost| lost.earlier) {
            for node in &lost.abandoned {
                let name = self.evidence.setup.name(*node);
                let replaced = self.replaced.get(node).map(|began| Excuse::of(format!("{name}, {began}")));
                let excuse = replaced.or_else(|| self.departure(*node));
                self.taken.entry(lost.request).or_default().extend(excuse);
            }
        }
        self.taken.retain(|_, excuses| !excuses.is_empty());
    }

    /// A node that leaves keeps its hints, and hands over keys that reach it late. Both are lost once it is down.
    fn stays_on_departed(&mut self) {
        let snapshot = self.evidence.snapshot;
        for node in snapshot.nodes.iter().filter(|node| is_abandoned(snapshot, node)) {
            let Some(excuse) = self.departure(node.id) else { continue };
            let hinted = node.hints.iter().map(|(_, _, hint)| &hint.versions);
            let owed = node.store.iter().filter(|(key, _)| serves(node, key)).map(|(_, kept)| kept);
            let held = hinted.chain(owed).flat_map(Siblings::versions);
            let lost = held.filter_map(|version| self.stands_for.get(&version.request)).flatten();
            for request in inserted::<_, BTreeSet<_>>(lost.copied()) {
                self.taken.entry(request).or_default().push(excuse.clone());
            }
        }
    }

    fn departure(&self, node: NodeId) -> Option<Excuse> {
        let (name, (_, at)) = (self.evidence.setup.name(node), self.departed.get(&node)?);
        Some(Excuse {
            fault: format!(
                "{name}, which left the ring at {at} and went down before it had passed the write on"
            ),
            consequence: Some(": that is a lost disk"),
        })
    }

    /// A node that forgot that it is no longer an owner may take a write and then drop the key. It relies on the owners
    /// having all that it holds, which was true only before that write.
    fn misplaces(&mut self) {
        for (node, fault) in std::mem::take(&mut self.forgetful) {
            let dropped = std::mem::take(&mut self.dropped);
            let gone = self.left(node);
            let excuse = Excuse { fault, consequence: Some(", and so may have lost its membership state") };
            self.record_fault(node, |key, _| gone || dropped.contains(&(node, key)), &excuse);
            self.dropped = dropped;
        }
    }

    fn left(&self, node: NodeId) -> bool {
        let snapshot = self.evidence.snapshot.nodes.get(node.index());
        snapshot
            .is_none_or(|node| node.state == NodeState::Left || is_abandoned(self.evidence.snapshot, node))
    }

    /// Notes what happened at a node for each lost write that had come there and matches `which`.
    fn record_fault(&mut self, node: NodeId, which: impl Fn(&Key, Option<Time>) -> bool, excuse: &Excuse) {
        for (request, came) in self.came.get(&node).into_iter().flatten() {
            let (key, found_missing) = self.lost[request];
            if self.position <= found_missing && which(key, *came) {
                let taken = self.taken.entry(*request).or_default();
                if taken.last() != Some(excuse) {
                    taken.push(excuse.clone());
                }
            }
        }
    }

    /// Removes the excuses for writes that some disk must still hold.
    fn drop_unfounded_excuses(&mut self, lost: &[Lost<'_>]) {
        let mut record = Record::new(self.evidence);
        for Lost { op, position, earlier, .. } in lost {
            let Some(write) = op.write.filter(|_| self.taken.contains_key(&op.request)) else { continue };
            record.follow_until(*position);
            let is_gone = |node: &NodeId| {
                self.left(*node)
                    || earlier
                        .is_some_and(|lost| lost.abandoned.contains(node) || lost.outsiders.contains(node))
            };
            let disks = record.disks.iter().filter(|(node, disk)| !disk.unsure && !is_gone(node));
            let mut copies = disks.filter_map(|(_, disk)| disk.keys.get(&op.key));
            if copies.any(|reached| !reached.unsure && reached.writes.contains(write)) {
                self.taken.remove(&op.request);
            }
        }
    }
}

/// Each lost write stands for itself, and so does each write that superseded it while that was not acknowledged.
fn stands_for(history: &History<'_>, lost: &[Lost<'_>]) -> BTreeMap<RequestId, Vec<RequestId>> {
    let mut all: BTreeMap<_, _> = inserted(lost.iter().map(|lost| (lost.op.request, vec![lost.op.request])));
    let by_key = grouped(lost.iter(), |lost| &lost.op.key);
    for (op, lost) in history.writes().filter_map(|op| Some((op, by_key.get(&op.key)?))) {
        let acknowledged = history.end(op).filter(|end| end.outcome == OpOutcome::Ok).map(|end| end.position);
        let later = &lost[lost.partition_point(|lost| lost.position < op.start_at)..];
        let superseded = history.superseded_by(std::iter::once(op));
        for lost in later.iter().take_while(|lost| acknowledged.is_none_or(|at| lost.position < at)) {
            if history.is_superseded(lost.op, &superseded) {
                all.entry(op.request).or_default().push(lost.op.request);
            }
        }
    }
    all
}

/// Whether a disk that syncs at this interval had, by `at`, synced a write that came at `came`.
pub(super) const fn synced(every: Span, came: Time, at: Time) -> bool {
    let every = if every.as_micros() == 0 { 1 } else { every.as_micros() };
    came.as_micros() / every < at.as_micros() / every
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::check::{Claim, Judgement, Verdict};
    use crate::recording::Recording;
    use crate::scenario::Scenario;

    fn lost(story: &Story) -> Judgement {
        let checked = story.checked(Claim::NoLostWrites);
        assert_eq!(checked.verdict, Verdict::Broken, "{}", checked.why);
        checked
    }

    /// `w1` was put at A, and no disk holds it.
    fn story() -> Story {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story
    }

    #[test]
    fn only_a_disk_that_had_the_write_excuses_its_loss() {
        for (act, what) in [
            (Act::Wipe as fn(NodeId) -> Act, "w1 had reached A, which lost its disk at 4 ms."),
            (Act::RestartOld, "w1 had reached A, which restarted from an old snapshot at 4 ms."),
        ] {
            let mut had = story();
            had.act(4, act(had.node("A")));
            let checked = lost(&had);
            assert!(!checked.owed && checked.why.ends_with(what), "{}", checked.why);
            let mut elsewhere = story();
            elsewhere.act(4, act(elsewhere.node("B")));
            let checked = lost(&elsewhere);
            assert!(
                checked.owed && checked.why.contains("Neither the settings nor a fault"),
                "{}",
                checked.why
            );
            let mut before = Story::new();
            before.act(1, act(before.node("A")));
            before.put("w1", "alice", "A", "milk").at(2, 3).ok();
            assert!(lost(&before).owed, "the disk went before the write came");
        }
    }

    #[test]
    fn a_crash_takes_what_came_since_the_last_sync() {
        let crash = |every: u64, at: u64| {
            let mut story = story();
            story.sync(Span::from_millis(every));
            story.act(at, Act::Crash(story.node("A")));
            lost(&story)
        };
        let checked = crash(10, 9);
        let told = "w1 had reached A, which crashed before it was synced at 9 ms.";
        assert!(!checked.owed && checked.why.ends_with(told), "{}", checked.why);
        assert!(crash(10, 10).owed, "the sync of that moment came first");
        assert!(crash(4, 9).owed);
    }

    #[test]
    fn of_several_lost_writes_the_unexcused_one_is_reported() {
        let mut story = story();
        story.put("w2", "bob", "B", "eggs").at(4, 5).ok();
        story.act(6, Act::Wipe(story.node("A")));
        let checked = lost(&story);
        assert_eq!((checked.owed, checked.ops), (true, vec!["w2".to_owned()]), "{}", checked.why);
        story.act(7, Act::Wipe(story.node("B")));
        assert_eq!(lost(&story).ops, ["w1"], "now the first one lost is as good as any");
    }

    #[test]
    fn a_wiped_disk_is_named_and_another_that_is_replaced_is_not() {
        // N = 1: only one disk has the write, that of `cart#1`. Wiping another one destroys nothing.
        let run = |wiped: &str| {
            let text = format!(
                "ringside = 1\n[cluster]\nnodes = 3\nn = 1\nr = 1\nw = 1\nquorum = \"strict\"\nhinted_handoff = false\n\
                 anti_entropy = \"off\"\ngossip = \"off\"\n\
                 [[step]]\nat = \"1ms\"\nput = {{ id = \"w1\", key = \"cart\", value = \"milk\", via = \"cart#1\" }}\n\
                 [[step]]\nat = \"50ms\"\nwipe = \"{wiped}\"\n"
            );
            let mut recording = Recording::new(Scenario::parse(&text).unwrap());
            recording.run_to_end();
            let checked = recording.judge(recording.len());
            checked.into_iter().find(|checked| checked.claim == Claim::NoLostWrites).unwrap()
        };
        let checked = run("cart#1");
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false), "{}", checked.why);
        assert!(checked.why.contains("unless a disk is lost. Here, w1 had reached "), "{}", checked.why);
        assert!(checked.why.ends_with(", which lost its disk at 50 ms."), "{}", checked.why);
        let checked = run("cart#2");
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true), "{}", checked.why);
    }
}
