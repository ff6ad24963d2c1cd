//! Rejected admin actions, with reasons. A run reports them, since they have no other visible effect.

use crate::check::words::unwilling;
use crate::history::trace::{Trace, What};
use crate::model::act::Act;
use crate::model::setup::Setup;
use crate::recording::Recording;
use ringside_core::{NodeId, Note, Time, Unwilling};

/// A rejected admin action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// When it was refused.
    pub at: Time,
    /// What was asked, in words: `replace B by F`.
    pub act: String,
    /// The reason.
    pub why: Unwilling,
}

/// All refusals of a run, in order, each with its [`reason`].
#[must_use]
pub fn explained(recording: &Recording) -> Vec<(Refusal, &'static str)> {
    let explain = |(position, refusal): (u64, Refusal)| {
        let reason = reason(recording, position, refusal.why);
        (refusal, reason)
    };
    with_positions(recording.setup(), recording.trace()).map(explain).collect()
}

/// Why the action at `position` was rejected, and what to do instead, in a sentence or two.
///
/// The trace calls every node that does not run down, also one that is no member and so cannot be replaced or removed.
#[must_use]
pub fn reason(recording: &Recording, position: u64, why: Unwilling) -> &'static str {
    let trace = recording.trace();
    let Some(act) = trace.act_at(position) else {
        return unwilling(why);
    };
    let (Act::Leave(node) | Act::Abort(node) | Act::Remove(node) | Act::Replace { dead: node, .. }) = *act
    else {
        return unwilling(why);
    };
    let brings_it = |act: &Act| matches!(act, Act::Join(new) | Act::Replace { new, .. } if *new == node);
    let has_joined = recording.setup().founding().any(|founder| founder == node)
        || trace
            .acts()
            .take_while(|(at, _)| *at < position)
            .any(|(_, event)| event.act().is_some_and(brings_it));
    if !has_joined {
        "It has not joined yet. To make it a member from the start, list it in \"nodes\"."
    } else if why == Unwilling::IsDown && !recording.snapshot(position).plan.has(node) {
        unwilling(Unwilling::IsNoMember)
    } else {
        unwilling(why)
    }
}

fn with_positions(setup: &Setup, trace: &Trace) -> impl Iterator<Item = (u64, Refusal)> {
    (1..).zip(trace.events()).flat_map(move |(position, event)| {
        event.notes.iter().filter_map(move |note| {
            let Note::Refused { why } = *note else { return None };
            Some((position, Refusal { at: event.at, act: asked(setup, trace, &event.what), why }))
        })
    })
}

/// The rejected action of an event, in words. If the event is not an action, it is a leave that was rejected because all other
/// members have left meanwhile.
fn asked(setup: &Setup, trace: &Trace, what: &What) -> String {
    let name = |node: &NodeId| setup.name(*node);
    match what {
        What::Act { act, .. } if let Act::Join(node) = &**act => format!("join {}", name(node)),
        What::Act { act, .. } if let Act::Abort(node) = &**act => format!("abort {}", name(node)),
        What::Act { act, .. } if let Act::Remove(node) = &**act => format!("remove {}", name(node)),
        What::Act { act, .. } if let Act::Replace { dead, new } = &**act => {
            format!("replace {} by {}", name(dead), name(new))
        }
        What::Act { act, .. } if let Act::Leave(node) = &**act => format!("leave {}", name(node)),
        What::Woke(node, _) => format!("leave {}", name(node)),
        What::Delivered(id) => format!("leave {}", name(&trace.message(*id).envelope.to)),
        What::Act { .. } | What::Asked(..) | What::Took(..) => "leave".to_owned(),
        What::Waits(_) | What::Lost(..) | What::GaveUp(_) | What::Expired(..) => "leave".to_owned(),
        What::Queued(_) | What::RequestQueued(..) | What::RequestShed(..) => "leave".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::snapshot::NodeState;
    use crate::model::scenario::Scenario;

    fn run(steps: &str) -> (Recording, Vec<(String, Unwilling)>) {
        let text = format!("ringside = 1\n[cluster]\nnodes = 3\ngossip = \"100ms\"\n{steps}");
        let mut recording = Recording::new(Scenario::parse(&text).unwrap());
        recording.run_to_end();
        let refusals =
            explained(&recording).into_iter().map(|(refusal, _)| (refusal.act, refusal.why)).collect();
        (recording, refusals)
    }

    fn step(at: &str, what: &str) -> String {
        format!("[[step]]\nat = \"{at}\"\n{what}\n")
    }

    #[test]
    fn invalid_admin_actions_are_refused_and_reported() {
        let replace = step("1s", "replace = { dead = \"B\", new = \"F\" }");
        assert_eq!(run(&replace).1, [("replace B by F".to_owned(), Unwilling::IsUp)]);
        let crash = step("1ms", "crash = \"B\"");
        assert_eq!(run(&[&crash[..], &replace].concat()).1, []);
        let remove = step("1s", "remove = \"B\"");
        assert_eq!(run(&remove).1, [("remove B".to_owned(), Unwilling::IsUp)]);
        assert_eq!(run(&[&crash[..], &remove].concat()).1, []);
        let again = step("20s", "remove = \"B\"");
        let twice = run(&[&crash[..], &remove, &again].concat()).1;
        assert_eq!(twice, [("remove B".to_owned(), Unwilling::DeadIsNoMember)]);
        let leave = step("1s", "leave = \"B\"");
        assert_eq!(run(&[&crash[..], &leave].concat()).1, [("leave B".to_owned(), Unwilling::IsDown)]);
        let abort = step("1s", "abort = \"B\"");
        assert_eq!(run(&abort).1, [("abort B".to_owned(), Unwilling::NothingUnderWay)]);
        let join = step("1s", "join = \"B\"");
        assert_eq!(run(&join).1, [("join B".to_owned(), Unwilling::IsMember)]);
    }

    #[test]
    fn who_is_no_member_cannot_be_replaced() {
        let steps = [
            step("1ms", "hold = { kind = \"transfer\" }"),
            step("2ms", "join = \"F\""),
            step("1s", "crash = \"F\""),
            step("2s", "replace = { dead = \"F\", new = \"G\" }"),
            step("3s", "release = {}"),
            step("3s", "abort = \"F\""),
            step("4s", "join = \"G\""),
        ];
        let (recording, refused) = run(&steps.concat());
        assert_eq!(refused, [("replace F by G".to_owned(), Unwilling::DeadIsNoMember)]);
        let end = recording.snapshot(recording.len());
        let states: Vec<NodeState> = end.nodes.iter().skip(3).map(|node| node.state).collect();
        assert_eq!(states, [NodeState::Down, NodeState::Up], "as the refusal says: abort, then join");
    }

    #[test]
    fn of_all_who_leave_the_last_one_stays() {
        let leave = |at: &str| ["A", "B", "C"].map(|node| step(at, &format!("leave = \"{node}\""))).concat();
        let (recording, refused) = run(&leave("1s"));
        assert_eq!(refused.iter().map(|(_, why)| *why).collect::<Vec<_>>(), [Unwilling::IsLast]);
        let end = recording.snapshot(recording.len());
        let stays = end.nodes.iter().filter(|node| node.state == NodeState::Up).count();
        let left = end.nodes.iter().filter(|node| node.state == NodeState::Left).count();
        assert_eq!((stays, left), (1, 2));
        assert!(
            recording.ended() < Time::ZERO + ringside_core::Span::from_secs(60),
            "it does not wait for ever"
        );
        // A node that knows that the others are leaving is refused at once.
        let others = ["A", "B"].map(|node| step("1s", &format!("leave = \"{node}\""))).concat();
        let held = step("1ms", "hold = { kind = \"transfer\" }");
        let late = [step("3s", "leave = \"C\""), step("4s", "release = {}")].concat();
        let (_, refused) = run(&[held, others, late].concat());
        assert_eq!(refused, [("leave C".to_owned(), Unwilling::IsLast)]);
    }
}
