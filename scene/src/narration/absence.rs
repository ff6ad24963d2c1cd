//! How many keys are stale on a node when it comes back, and when it has caught up.
//!
//! The functions compare what the node stores with the newest versions of its keys on any node, which no node itself can do. They
//! look at every key, so use them only while playback is paused.

use crate::View;
pub use crate::facts::missed::missing;
use crate::facts::missed::{Missed, all_missing, missed_at, still_lacks};
use crate::narration::{first_change, narrate, text};
use ringside_core::{Key, NodeId, Note, Siblings, Time};
use ringside_sim::{Act, Event, Recording, Snapshot, What};

/// A node's latest return after a crash, a pause or a partition, when it had missed writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Return {
    /// The time at which the node came back.
    pub(crate) at: Time,
    /// Whether the node came back because the network was healed, rather than by a restart or resumption.
    pub(crate) healed: bool,
    /// How many of the node's keys were stale when it came back.
    pub(crate) missed: usize,
    /// How many of the `missed` keys are still stale.
    pub(crate) left: usize,
    /// The time at which the node caught up; `None` while it has not.
    pub(crate) caught_up: Option<Time>,
}

/// The nodes that a restart, a resumption or a network heal has brought back, with the versions that each lacked at that moment.
#[derive(Clone, Debug)]
pub struct Backlog {
    position: u64,
    missed: Vec<Missed>,
}

impl Backlog {
    /// The backlog after the restart, resumption or heal that leads to `position`. `None` for any other event, and if no running
    /// node lacks a version.
    #[must_use]
    pub fn of(recording: &Recording, position: u64) -> Option<Self> {
        let missed = missed_at(recording, position);
        (!missed.is_empty()).then_some(Self { position, missed })
    }

    /// The position at which all nodes of the backlog have caught up; `None` if they have not in the run so far.
    #[must_use]
    pub fn cleared(&self, recording: &Recording) -> Option<u64> {
        let is_caught_up =
            |snapshot: &Snapshot| self.missed.iter().all(|(node, keys)| has_all(snapshot, *node, keys));
        let end = recording.len();
        is_caught_up(&recording.snapshot(end))
            .then(|| first_caught_up(recording, self.position, end, is_caught_up))
    }

    /// The size of the backlog, as a sentence: `D came back stale on 2 keys.`
    #[must_use]
    pub fn words(&self, recording: &Recording) -> String {
        match &self.missed[..] {
            [(node, missed)] => {
                format!("{} came back stale on {}.", recording.setup().name(*node), keys(missed.len()))
            }
            several => format!("{} nodes had missed writes.", several.len()),
        }
    }
}

/// The first position after `stale`, up to `fresh`, whose snapshot satisfies `caught_up`. A node that has caught up on a key
/// stays caught up, which allows a binary search.
fn first_caught_up(
    recording: &Recording,
    stale: u64,
    fresh: u64,
    caught_up: impl Fn(&Snapshot) -> bool,
) -> u64 {
    first_change(stale, fresh, |position| caught_up(&recording.snapshot(position)))
}

/// Whether the node has everything that it once missed.
fn has_all(snapshot: &Snapshot, node: NodeId, missed: &[(Key, Siblings)]) -> bool {
    let Some(node) = snapshot.nodes.get(node.index()) else { return false };
    !missed.iter().any(|key| still_lacks(snapshot, node, key))
}

/// The node's latest return up to the view's position: after a crash, a pause or a partition. `None` if it has not returned, or
/// lacked nothing when it last did.
#[must_use]
pub(crate) fn last_return(view: &View<'_>, node: NodeId) -> Option<Return> {
    let (back, missed) = came_back(view, node)?;
    let now = view.snapshot.nodes.get(node.index())?;
    let left = missed.iter().filter(|key| still_lacks(view.snapshot, now, key)).count();
    let trace = view.trace();
    let is_caught_up = |snapshot: &Snapshot| has_all(snapshot, node, &missed);
    let caught_up = (left == 0)
        .then(|| trace.time_of(first_caught_up(view.recording, back, view.position, is_caught_up)));
    let healed =
        trace.acts().any(|(position, event)| position == back && matches!(event.act(), Some(Act::Heal)));
    Some(Return { at: trace.time_of(back), healed, missed: missed.len(), left, caught_up })
}

/// The position at which the node last came back, and what it lacked then; `None` if it lacked nothing.
fn came_back(view: &View<'_>, node: NodeId) -> Option<(u64, Vec<(Key, Siblings)>)> {
    let ends_one = |position| {
        view.recording.faults().all().iter().any(|period| {
            period.fault.stopped() == Some(node) && period.to.is_some_and(|to| to.position == position)
        })
    };
    let brings_back = |(position, event): &(u64, &Event)| {
        let Some(act) = event.act() else { return false };
        // A wipe and the restore of an old snapshot also restart a running node.
        let restarts = matches!(act, Act::Wipe(back) | Act::RestartOld(back) if *back == node);
        restarts || matches!(act, Act::Heal) || ends_one(*position)
    };
    let acts = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let (back, _) = acts.filter(brings_back).last()?;
    let missed = missing(&view.recording.snapshot(back), node);
    (!missed.is_empty()).then_some((back, missed))
}

/// A sentence about the keys that a node has missed; `None` if it has missed none.
#[must_use]
pub fn words(view: &View<'_>, node: NodeId) -> Option<String> {
    if !view.runs(node) {
        let missed = missing(view.snapshot, node).len();
        return (missed > 0).then(|| format!("It has missed writes to {} so far.", keys(missed)));
    }
    let Return { at, healed, missed, left, caught_up } = last_return(view, node)?;
    let back = if healed {
        format!("When the network was healed at {at}, it was stale on {}", keys(missed))
    } else {
        format!("It came back at {at}, stale on {}", keys(missed))
    };
    Some(match caught_up {
        Some(then) if then == at => format!("{back}, and caught up at once."),
        Some(then) => format!("{back}, and had caught up at {then}."),
        None if left == missed => format!("{back}, and still is."),
        None => format!("{back}. It is still stale on {}.", keys(left)),
    })
}

/// A sentence about stale nodes, if the event at the view's position brings a node back or lets it catch up:
/// `D is stale on 2 keys.`, `D has caught up.` Empty for any other event.
#[must_use]
pub fn news(view: &View<'_>) -> String {
    let Some(event) = view.trace().event(view.position) else { return String::new() };
    let before = view.position - 1;
    if let Some(act) = event.act() {
        if matches!(act, Act::Heal) {
            return after_heal(view);
        }
        let (Act::Restart(node) | Act::Wipe(node) | Act::RestartOld(node) | Act::Resume(node)) = act else {
            return String::new();
        };
        let missed = came_back(view, *node).filter(|(back, _)| *back == view.position);
        return missed.map_or_else(String::new, |(_, missed)| {
            format!("{} is stale on {}.", view.name(*node), keys(missed.len()))
        });
    }
    let What::Delivered(id) = &event.what else { return String::new() };
    if !event.notes.iter().any(changes_store) {
        return String::new();
    }
    let node = view.trace().message(*id).envelope.to;
    let has_caught_up = came_back(view, node).is_some_and(|(_, missed)| {
        has_all(view.snapshot, node, &missed) && !has_all(&view.recording.snapshot(before), node, &missed)
    });
    if has_caught_up { format!("{} has caught up.", view.name(node)) } else { String::new() }
}

/// A sentence that names the nodes that lack writes when the network is healed. Empty if none does, or if there are too many keys
/// to check for each node.
fn after_heal(view: &View<'_>) -> String {
    let behind: Vec<NodeId> = all_missing(view.snapshot).into_iter().map(|(node, _)| node).collect();
    let verb = match behind.len() {
        0 => return String::new(),
        1 => "lacks",
        _ => "lack",
    };
    format!("{} still {verb} some writes, and a get may miss these.", text::nodes(view, &behind))
}

/// Whether a note says that versions came into a node's store.
const fn changes_store(note: &Note) -> bool {
    matches!(
        note,
        Note::Stored { changed: true, .. }
            | Note::HintMerged { changed: true, .. }
            | Note::Synchronised { changed: true, .. }
            | Note::BatchReceived { .. }
            | Note::OwedReceived { .. }
    )
}

fn keys(count: usize) -> String {
    narrate::count(count, "key")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, ms, put, setup, walk};
    use ringside_core::Span;

    /// The third replica is away during two puts of one key, and receives them when it is back.
    fn away(back: impl Fn(NodeId) -> Act) -> Run {
        let walk = walk();
        let mut setup = setup();
        setup.config.hinted_handoff = true;
        setup.config.gossip = Some(Span::from_millis(100));
        let acts = vec![
            (1, put("w1", walk[0], "milk")),
            (50, Act::Crash(walk[2])),
            (60, put("w2", walk[0], "tea")),
            (1_000, put("w3", walk[0], "eggs")),
            (3_000, back(walk[2])),
        ];
        Run::until(Some(20_000), setup, acts)
    }

    fn at<T>(run: &Run, millis: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
        run.at(run.recording.position_at(ms(millis)), look)
    }

    #[test]
    fn a_node_is_stale_while_it_is_away_and_until_it_has_what_it_missed() {
        let (run, node) = (away(Act::Restart), walk()[2]);
        assert_eq!(at(&run, 40, |view| words(view, node)), None);
        assert_eq!(
            at(&run, 2_000, |view| words(view, node)).as_deref(),
            Some("It has missed writes to 1 key so far.")
        );
        let (act, _) = run.recording.trace().acts().last().expect("it comes back");
        let back = run.at(act, |view| (words(view, node), news(view)));
        assert_eq!(back.0.as_deref(), Some("It came back at 3 s, stale on 1 key, and still is."));
        assert_eq!(back.1, format!("{} is stale on 1 key.", setup().name(node)));

        let end = run.at(run.end(), |view| last_return(view, node)).expect("it came back");
        let then = end.caught_up.expect("it has caught up");
        assert_eq!((end.at, end.missed, end.left), (ms(3_000), 1, 0));
        let told: Vec<u64> = (0..=run.end()).filter(|at| run.at(*at, news).ends_with("caught up.")).collect();
        assert_eq!(told.len(), 1, "it is said once");
        assert_eq!(run.recording.trace().time_of(told[0]), then);
        assert!(run.at(told[0] - 1, |view| missing(view.snapshot, node).len()) == 1);
    }

    #[test]
    fn a_healed_network_says_who_still_lacks_writes() {
        let walk = walk();
        let acts =
            vec![(1, Act::Partition(vec![vec![walk[2]]])), (2, put("w1", walk[0], "milk")), (600, Act::Heal)];
        let run = Run::of(setup(), acts);
        let (heal, _) = run.recording.trace().acts().last().expect("it is healed");
        let name = setup().name(walk[2]).to_owned();
        run.at(heal, |view| {
            assert_eq!(news(view), format!("{name} still lacks some writes, and a get may miss these."));
            let told = words(view, walk[2]);
            assert_eq!(
                told.as_deref(),
                Some("When the network was healed at 600 ms, it was stale on 1 key, and still is.")
            );
            assert_eq!(words(view, walk[0]), None);
        });
    }

    #[test]
    fn a_wiped_node_lacks_all_of_its_keys_and_others_lack_nothing() {
        let run = away(Act::Wipe);
        let lacks = |node: NodeId| at(&run, 3_000, |view| missing(view.snapshot, node).len());
        assert_eq!(walk().into_iter().map(lacks).collect::<Vec<_>>(), [0, 0, 1, 0, 0]);
    }

    #[test]
    fn a_node_that_has_missed_nothing_says_nothing() {
        let walk = walk();
        let acts =
            vec![(1, put("w1", walk[0], "milk")), (50, Act::Crash(walk[2])), (60, Act::Restart(walk[2]))];
        let run = Run::of(setup(), acts);
        run.at(run.end(), |view| assert_eq!((words(view, walk[2]), news(view)), (None, String::new())));
    }
}
