//! Finds the faults that may have destroyed copies of a lost write. Only such a fault excuses the loss, that is, shows that it is
//! not a bug.
//!
//! Messages show where a write may have been. That is an overestimate: any message that carried the write may have put
//! it on the receiver's disk. Merges show where the write must still be (see `reached`). A loss is excused if
//! * a disk that may have held the write was wiped, replaced by an older one, not synced before a crash, or on a node
//!   that was replaced or removed,
//! * a node that has left is down, and has not passed the write on,
//! * a hint that may have held the write expired, or
//! * a node that had lost such a disk took the write, not knowing that it was no longer an owner.
//!
//! An unacknowledged write that supersedes the lost write counts as a copy of the lost write. No fault excuses the loss of a
//! write that another disk must still hold, or a loss that happened before the fault.

mod former_members;

use super::Evidence;
use super::history::{History, grouped};
use super::no_lost_writes::Lost;
use super::reached::{DiskTracker, carried};
use super::settings::configs;
use super::words::{self, quoted};
use crate::history::trace::{Event, HintFact, Op, What};
use crate::model::act::Act;
use crate::support::lists::list;
use ringside_core::order::inserted;
use ringside_core::{Change, Key, Message, NodeId, Note, RequestId, Siblings, Span, Time};
use std::collections::{BTreeMap, BTreeSet};

/// Lost writes, with the faults that may have destroyed copies of them.
pub(super) struct Copies<'a> {
    evidence: Evidence<'a>,
    /// The position after the event that is being processed; 0 once all events have been processed.
    position: u64,
    /// The lost writes, with their keys and the positions at which they were found missing.
    lost: BTreeMap<RequestId, (&'a Key, u64)>,
    /// Maps a write to the lost writes that it counts as a copy of: itself, or those that it superseded while unacknowledged.
    copy_of: BTreeMap<RequestId, Vec<RequestId>>,
    /// For each node, the time at which each lost write last arrived there. The write counts as present until the disk is wiped. A
    /// preloaded write has no time: it is already synced, on the disk that the node started with.
    arrivals: BTreeMap<NodeId, BTreeMap<RequestId, Option<Time>>>,
    /// When each node last stored each key. A write that arrived earlier may have reached the disk only then, and so be unsynced.
    last_stored: BTreeMap<(NodeId, &'a Key), Time>,
    /// For each lost write, the faults that may have destroyed a copy of it.
    excuses: BTreeMap<RequestId, Vec<Excuse>>,
    /// Nodes that lost data from their disks and so may have an outdated view of the ring, each with a description of the fault.
    forgetful: BTreeMap<NodeId, String>,
    /// The nodes that will be in `forgetful` if they run again.
    crashed: BTreeMap<NodeId, String>,
    /// Whether a membership change has begun. Before that, a node has no membership state to lose.
    has_ring_changed: bool,
    /// The keys that a node in `forgetful` dropped after it had lost data, because it no longer owned them.
    dropped: BTreeSet<(NodeId, &'a Key)>,
    /// Dead nodes that were replaced or removed, each with a clause that says when that began.
    replaced: BTreeMap<NodeId, String>,
    /// Nodes that have left the ring, each with the membership epoch that its departure began and the time of the departure.
    departed: BTreeMap<NodeId, (u32, Time)>,
}

/// A fault that may have destroyed a copy.
#[derive(Clone, PartialEq, Eq)]
struct Excuse {
    /// Names the node that had the copy and the fault: `A, which lost its disk at 4 ms`.
    fault: String,
    /// Text to append to `fault` that says how the fault can lose a write; `None` if that is obvious.
    consequence: Option<&'static str>,
}

impl Excuse {
    const fn of(fault: String) -> Self {
        Self { fault, consequence: None }
    }

    /// Whether this excuse makes `other` redundant: the fault is the same, and `other` adds no consequence of its own.
    fn covers(&self, other: &Self) -> bool {
        self.fault == other.fault && (other.consequence.is_none() || self.consequence == other.consequence)
    }

    fn clause(&self) -> String {
        format!("{}{}", self.fault, self.consequence.unwrap_or_default())
    }
}

impl<'a> Copies<'a> {
    /// Goes through the trace and collects the faults that affected the `lost` writes, which must be sorted by position.
    pub(super) fn of(history: &History<'a>, evidence: Evidence<'a>, lost: &[Lost<'a>]) -> Self {
        let mut copies = Self {
            evidence,
            position: 0,
            lost: inserted(lost.iter().map(|lost| (lost.op.request, (&lost.op.key, lost.position)))),
            copy_of: copy_of(history, lost),
            arrivals: BTreeMap::new(),
            last_stored: BTreeMap::new(),
            excuses: BTreeMap::new(),
            forgetful: BTreeMap::new(),
            crashed: BTreeMap::new(),
            has_ring_changed: false,
            dropped: BTreeSet::new(),
            replaced: BTreeMap::new(),
            departed: BTreeMap::new(),
        };
        for (op, node) in
            evidence.trace.preloaded_copies().filter(|(op, _)| copies.lost.contains_key(&op.request))
        {
            copies.arrivals.entry(node).or_default().insert(op.request, None);
        }
        let happened = usize::try_from(evidence.position).unwrap_or(usize::MAX);
        let mut hints = evidence.trace.hints().iter().peekable();
        for (position, event) in (1..).zip(evidence.trace.events().iter().take(happened)) {
            copies.position = position;
            if let Some(act) = event.act() {
                copies.act(act, event.at);
            }
            copies.follow(position, event);
            while let Some(record) = hints.next_if(|record| record.position <= position) {
                if record.fact == HintFact::Expired {
                    copies.excuse_expired_hint(record.holder, record.owner, &record.key);
                }
            }
        }
        // The remaining excuses do not belong to one event. Position 0 lets `record_fault` apply them to every lost write.
        copies.position = 0;
        copies.excuse_earlier_abandoned_disks(lost);
        copies.excuse_departed_nodes();
        // A replacement node streams from enough nodes to find every write that two replicas had. So only with W = 1 can replacing
        // one node lose a write.
        if configs(evidence.setup, evidence.trace, evidence.position).iter().any(|config| config.w < 2) {
            copies.excuse_replaced_nodes();
        } else {
            copies.excuse_abandoned_disks();
        }
        copies.excuse_forgotten_membership();
        copies.drop_unfounded_excuses(lost);
        copies
    }

    /// The faults that may have destroyed the copies of a lost write, as a clause for the report. `None` if there was no such
    /// fault.
    pub(super) fn excuse(&self, op: &Op) -> Option<String> {
        let excuses = self.excuses.get(&op.request)?;
        // Skip duplicates: a removed node may have been recorded both when the write was found missing and at the end of the run.
        let distinct = (0..excuses.len())
            .filter(|at| !excuses[at + 1..].iter().any(|later| later.covers(&excuses[*at])));
        Some(format!(
            "{} had reached {}",
            words::name(op),
            list(&distinct.map(|at| excuses[at].clause()).collect::<Vec<_>>())
        ))
    }

    /// Records an action that makes a disk lose data, as an excuse for each lost write that the disk may have lost.
    fn act(&mut self, act: &Act, at: Time) {
        if let Act::Restart(node) | Act::Join(node) | Act::Replace { new: node, .. } = act {
            self.forgetful.extend(self.crashed.remove_entry(node));
        }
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
            |_, written| written.map_or(wiped, |written| !(crashed && synced(every, written, at))),
            &Excuse::of(what.clone()),
        );
        if wiped {
            self.arrivals.remove(&node);
        }
        if self.has_ring_changed {
            if crashed { &mut self.crashed } else { &mut self.forgetful }.insert(node, what);
        }
    }

    /// Records which lost writes an event brought to a node, and the membership changes in the event.
    fn follow(&mut self, position: u64, event: &'a Event) {
        let node = match &event.what {
            What::Delivered(id) => {
                let envelope = &self.evidence.trace.message(*id).envelope;
                self.record_message(envelope.to, &envelope.message, event.at);
                envelope.to
            }
            What::Asked(via, _) => *via,
            What::Woke(node, _) | What::Took(node, _) => *node,
            What::Act { request, .. } => request
                .and_then(|request| self.evidence.trace.op(request))
                .map_or(NodeId::default(), |op| op.via),
            What::Waits(_) | What::Lost(..) | What::GaveUp(_) | What::Expired(..) => return,
            What::Queued(_) | What::RequestQueued(..) | What::RequestShed(..) => return,
        };
        let acted = self.evidence.trace.reporters(position);
        for (index, note) in event.notes.iter().enumerate() {
            let node = acted.and_then(|nodes| nodes.get(index)).copied().unwrap_or(node);
            if let Note::Minted { request, dot, .. } = note {
                self.record_arrival(dot.actor.node, *request, event.at);
            } else if let Note::Stored { key, .. }
            | Note::HintStored { key, .. }
            | Note::HintMerged { key, .. } = note
            {
                self.last_stored.insert((node, key), event.at);
            } else if let Note::RangeDropped { keys, .. } = note
                && self.forgetful.contains_key(&node)
            {
                self.dropped.extend(keys.iter().map(|key| (node, key)));
            } else if let Note::Switched { epoch, change: Change::Leave(gone) } = note {
                // Every node reports the same departure. The first report gives the time of the departure.
                if self.departed.get(gone).is_none_or(|(earlier, _)| earlier < epoch) {
                    self.departed.insert(*gone, (*epoch, event.at));
                }
            } else if let Note::ChangeBegun { change, .. } = note {
                self.has_ring_changed = true;
                let what = if let Change::Replace { .. } = change { "replacement" } else { "removal" };
                for dead in change.dead() {
                    let began = || format!("whose {what} began at {}", event.at);
                    self.replaced.entry(*dead).or_insert_with(began);
                }
            }
        }
    }

    /// Records that the versions in a message have arrived at `node`. The node may store them as data or as a hint, at once or
    /// later by read repair.
    fn record_message(&mut self, node: NodeId, message: &Message, at: Time) {
        let brought = carried(message).into_iter().map(|(_, versions)| versions);
        brought.for_each(|versions| self.record_arrivals(node, versions, at));
        if let Message::ReadReply { versions, .. } = message {
            self.record_arrivals(node, versions, at);
        } else if let Message::Hint { hints, .. } = message {
            hints.iter().for_each(|(_, versions)| self.record_arrivals(node, versions, at));
        }
    }

    fn record_arrivals(&mut self, node: NodeId, versions: &Siblings, at: Time) {
        versions.versions().iter().for_each(|version| self.record_arrival(node, version.request, at));
    }

    fn record_arrival(&mut self, node: NodeId, request: RequestId, at: Time) {
        for lost in self.copy_of.get(&request).into_iter().flatten() {
            if self.lost[lost].1 >= self.position {
                self.arrivals.entry(node).or_default().insert(*lost, Some(at));
            }
        }
    }

    /// Records an expired hint as an excuse for the lost writes of `key` that had reached the hint's holder.
    fn excuse_expired_hint(&mut self, holder: NodeId, owner: NodeId, key: &Key) {
        let name = |node| self.evidence.setup.name(node);
        let what = format!(
            "{}, where the hint for {} that it kept for {} has expired",
            name(holder),
            quoted(key.as_str()),
            name(owner)
        );
        self.record_fault(holder, |of, _| of == key, &Excuse::of(what));
    }

    /// Adds `excuse` to each lost write that had arrived at `node`, was not yet lost, and satisfies `which`. That gets the
    /// write's key, and the latest time at which the write may have reached the disk.
    fn record_fault(&mut self, node: NodeId, which: impl Fn(&Key, Option<Time>) -> bool, excuse: &Excuse) {
        for (request, arrival) in self.arrivals.get(&node).into_iter().flatten() {
            let (key, found_missing) = self.lost[request];
            let written = || self.last_stored.get(&(node, key)).copied().max(*arrival);
            if self.position <= found_missing && which(key, written()) {
                let excuses = self.excuses.entry(*request).or_default();
                if excuses.last() != Some(excuse) {
                    excuses.push(excuse.clone());
                }
            }
        }
    }

    /// Removes the excuses for writes that some disk must still hold.
    fn drop_unfounded_excuses(&mut self, lost: &[Lost<'_>]) {
        let mut tracker = DiskTracker::new(self.evidence);
        for Lost { op, position, earlier, .. } in lost {
            let Some(write) = op.write.filter(|_| self.excuses.contains_key(&op.request)) else { continue };
            tracker.follow_until(*position);
            let is_gone = |node: &NodeId| {
                self.has_left(*node)
                    || earlier
                        .is_some_and(|lost| lost.abandoned.contains(node) || lost.outsiders.contains(node))
            };
            let disks = tracker.disks.iter().filter(|(node, disk)| !disk.unsure && !is_gone(node));
            let mut copies = disks.filter_map(|(_, disk)| disk.keys.get(&op.key));
            if copies.any(|reached| !reached.unsure && reached.writes.contains(write)) {
                self.excuses.remove(&op.request);
            }
        }
    }
}

/// Maps each write to the lost writes that it counts as a copy of. A lost write is a copy of itself. A write that supersedes a
/// lost write is a copy too, if it had begun but was not acknowledged when the loss was found.
fn copy_of(history: &History<'_>, lost: &[Lost<'_>]) -> BTreeMap<RequestId, Vec<RequestId>> {
    let mut all: BTreeMap<_, _> = inserted(lost.iter().map(|lost| (lost.op.request, vec![lost.op.request])));
    let by_key = grouped(lost.iter(), |lost| &lost.op.key);
    for (op, lost) in history.writes().filter_map(|op| Some((op, by_key.get(&op.key)?))) {
        let acknowledged = history.successful_end(op).map(|end| end.position);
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

/// Whether a disk that is synced at the interval `every` had, by the time `at`, synced a write that arrived at `arrival`.
pub(super) const fn synced(every: Span, arrival: Time, at: Time) -> bool {
    let every = if every.as_micros() == 0 { 1 } else { every.as_micros() };
    arrival.as_micros() / every < at.as_micros() / every
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Judgement;
    use crate::check::story::Story;
    use crate::model::claim::{Claim, Verdict};
    use crate::model::scenario::Scenario;
    use crate::recording::Recording;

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
    fn a_write_may_be_unsynced_after_its_key_is_stored_again() {
        let crash_after_storing = |key: &str| {
            let mut story = story();
            story.sync(Span::from_millis(10));
            let (owner, key) = (story.node("B"), Key::new(key));
            story.notes(12, Note::HintStored { request: None, owner, key, superseded: false });
            story.act(15, Act::Crash(story.node("A")));
            lost(&story)
        };
        assert!(!crash_after_storing("cart").owed);
        assert!(crash_after_storing("user").owed);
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
