//! Sentences about membership changes and range transfers.

use super::{Sentence, count};
use crate::View;
use crate::facts::movement::ranges_in;
use crate::narration::text;
use ringside_core::{Change, Message, Move, NodeId, Note, Transfer};
use ringside_sim::check::words::unwilling;
use ringside_sim::warnings::refusal;
use ringside_sim::warnings::waits::Waits;
use ringside_sim::{Act, Event, MessageRecord, NodeSnapshot};
use std::collections::BTreeSet;

/// Narrates an operator's membership action: a join, leave, replacement, removal or abort.
pub(super) fn action(view: &View<'_>, event: &Event, act: &Act) -> Sentence {
    let refused =
        event.notes.iter().find_map(|note| if let Note::Refused { why } = note { Some(*why) } else { None });
    if let Some(why) = refused {
        return Sentence::new("The change is rejected.", refusal::reason(view.recording, view.position, why));
    }
    if let Act::Join(node) = act {
        return Sentence::new(
            format!("{} wants to join.", view.name(*node)),
            "It announces this by gossip; the oldest member adds it to the plan.",
        );
    }
    if let Act::Leave(node) = act {
        return Sentence::new(
            format!("{} wants to leave.", view.name(*node)),
            "It stays an owner until it has handed over all its ranges.",
        );
    }
    if let Act::Replace { dead, new } = act {
        let dead = view.name(*dead);
        let new = view.name(*new);
        return Sentence::new(
            format!("{new} will replace {dead}."),
            format!("It will copy from the other owners, since {dead} cannot hand anything over."),
        );
    }
    if let Act::Remove(dead) = act {
        let dead = view.name(*dead);
        return Sentence::new(
            format!("{dead} will be removed from the cluster."),
            "It is dead, so the new owners of its ranges copy them from the other owners.",
        );
    }
    let whose = if let Act::Abort(node) = act { format!(" for {}", view.name(*node)) } else { String::new() };
    Sentence::new(
        format!("The pending change{whose} will be cancelled."),
        "If it has not taken effect yet, ownership does not change.",
    )
}

/// Narrates the arrival of a message of a range transfer, or of its ack.
pub(super) fn transfer(view: &View<'_>, event: &Event, record: &MessageRecord) -> Sentence {
    let envelope = &record.envelope;
    let from = view.name(envelope.from);
    let to = view.name(envelope.to);
    let Message::Transfer(transfer) = &envelope.message else {
        return Sentence::new(format!("{to} knows that {from} received the transfer."), "");
    };
    match transfer {
        Transfer::Ask { .. } => Sentence::new(
            format!("{from} asks {to} for the next keys of its new ranges."),
            "It keeps asking until none are left, so neither has to track what is in flight.",
        ),
        Transfer::Batch { keys, left, .. } => {
            let rest = match left {
                0 => "That node has no more to send.".to_owned(),
                left => format!("That node has {left} more to send."),
            };
            let lead = format!("{to} receives {} from {from}.", key_count(keys.len()));
            Sentence { lead, rest }.and(&news(view, event, envelope.to))
        }
        Transfer::Owed { keys, .. } => Sentence::new(
            format!("{from} forwards to {to} what it has merged in the meantime: {}.", key_count(keys.len())),
            format!("{to} merges and acknowledges it; only then may {from} drop it."),
        ),
    }
}

/// Sentences on the membership changes that `node` learns of or acts on during this event; empty if there are none.
pub(super) fn news(view: &View<'_>, event: &Event, node: NodeId) -> String {
    let me = view.name(node);
    let sentences = event.notes.iter().filter_map(|note| news_of_note(view, note, me));
    sentences.collect::<Vec<String>>().join(" ")
}

/// The sentence for a note of the node named `me`; `None` unless the note is about membership.
fn news_of_note(view: &View<'_>, note: &Note, me: &str) -> Option<String> {
    let sentence = if let Note::ChangeBegun { change, moves, .. } = note {
        format!("{me} adds to the plan: {}. {}", change_of(view, change), moving(view, moves))
    } else if let Note::ChangeHeard { change, .. } = note {
        format!("{me} learns that {}, and lets the ranges move.", change_of(view, change))
    } else if let Note::ChangeAborted { change } = note {
        format!("{me} learns that this change is cancelled: {}.", change_of(view, change))
    } else if let Note::Switched { epoch, change } = note {
        let epoch = epoch.to_string();
        format!("{me} switches to the ring of epoch {epoch}, since {}.", change_of(view, change))
    } else if let Note::Complete { .. } = note {
        format!("{me} has received all its new ranges.")
    } else if let Note::RangeDropped { keys, .. } = note {
        format!("{me} drops {} that others own now.", key_count(keys.len()))
    } else if let Note::Refused { why } = note {
        format!("{me} rejects the action. {}", unwilling(*why))
    } else {
        return None;
    };
    Some(sentence)
}

/// What a joining or leaving node waits for, as a sentence that begins with "It". `None` for any other node.
#[must_use]
pub(crate) fn waits(view: &View<'_>, node: &NodeSnapshot) -> Option<String> {
    Waits { setup: view.setup(), snapshot: view.snapshot }.of(node)
}

fn change_of(view: &View<'_>, change: &Change) -> String {
    match change {
        Change::Join(new) => format!("{} joins", view.name(new.node)),
        Change::Leave(node) => format!("{} leaves", view.name(*node)),
        Change::Replace { dead, new } => format!("{} replaces {}", view.name(new.node), view.name(*dead)),
        Change::Remove(dead) => {
            let are = if dead.len() == 1 { " is removed" } else { " are removed" };
            format!("{}{are}", text::nodes(view, dead))
        }
        Change::Replicas(n) => format!("a key has {n} replicas"),
    }
}

fn moving(view: &View<'_>, moves: &[Move]) -> String {
    let mut to = BTreeSet::new();
    to.extend(moves.iter().map(|moved| moved.to));
    let to: Vec<NodeId> = to.into_iter().collect();
    match ranges_in(moves) {
        0 => "No range moves.".to_owned(),
        1 => format!("One range moves to {}.", text::nodes(view, &to)),
        ranges => format!("{ranges} ranges move to {}.", text::nodes(view, &to)),
    }
}

fn key_count(keys: usize) -> String {
    if keys == 0 { "no keys".to_owned() } else { count(keys, "key") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, put, setup, walk};
    use ringside_core::Span;

    /// The narration of what a node waits for at a moment, after these actions.
    fn wording(node: u32, at: u64, mut acts: Vec<(u64, Act)>) -> String {
        let mut gossiping = setup();
        gossiping.config.gossip = Some(Span::from_millis(100));
        gossiping.welcome("F").unwrap();
        acts.insert(0, (1, put("w1", walk()[0], "milk")));
        let run = Run::until(Some(at), gossiping, acts);
        run.at(run.end(), |view| waits(view, &view.snapshot.nodes[node as usize]).unwrap_or_default())
    }

    #[test]
    fn a_change_that_is_blocked_names_who_blocks_it() {
        let [a, b, e, f] = [NodeId(0), NodeId(1), NodeId(4), NodeId(5)];
        let later = 20_000;
        let decides = "It waits for A, which coordinates membership changes";
        let crashed = vec![(1_000, Act::Crash(a)), (2_000, Act::Leave(e))];
        assert_eq!(wording(4, later, crashed), format!("{decides} and is down."));
        let paused = vec![(1_000, Act::Pause(a)), (2_000, Act::Join(f))];
        assert_eq!(wording(5, later, paused), format!("{decides} and is paused."));
        let apart = vec![(1_000, Act::Partition(vec![vec![a, b]])), (2_000, Act::Leave(e))];
        assert_eq!(wording(4, later, apart), format!("{decides} and is cut off from E."));
        let previous_owner_down = vec![(1_000, Act::Crash(b)), (2_000, Act::Join(f)), (3_000, Act::Leave(e))];
        assert_eq!(
            wording(5, later, previous_owner_down.clone()),
            "It waits for B, which has a range for F and is down."
        );
        assert_eq!(
            wording(4, later, previous_owner_down),
            "It waits for its turn, after the join of F, which waits for B, which has a range for F and is down."
        );
        assert_eq!(wording(5, later, vec![(1_000, Act::Join(f))]), "", "it has joined");
        assert_eq!(
            wording(5, 1_001, vec![(1_000, Act::Join(f))]),
            format!("{decides}, to add this to the plan.")
        );
    }
}
