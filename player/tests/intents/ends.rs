//! The playground's rules about when an action begins and ends. They read the trace, and not the player's own idea of an end.

use proptest::prelude::*;
use proptest::test_runner::TestCaseResult;
use ringside_core::{Kind, Time};
use ringside_player::{Action, Session};
use ringside_scene::Performed;
use ringside_scene::{Selection, Size, StageView, Thing};
use ringside_sim::Placed;
use ringside_sim::{Act, NodeState, Op, Recording, Snapshot};

pub(crate) const ROOM: Size = Size { width: 1060.0, height: 530.0 };

/// What an action met.
pub(crate) struct Before {
    run: Recording,
    /// Whether the visitor was watching the run play.
    is_watching: bool,
    compares: bool,
    is_playground: bool,
    /// Whether a node was down or the network split, and the stage had neither Guarantees nor the worst case.
    shows_fault: bool,
    /// The moment on screen, if it had traffic.
    pub(crate) traffic: Option<Time>,
}

impl Before {
    pub(crate) fn of(session: &Session) -> Self {
        let compares = session.comparison().is_some();
        Self {
            run: session.recording().clone(),
            is_watching: session.playing() && !compares,
            compares,
            is_playground: session.is_playground(),
            shows_fault: has_fault(&session.snapshot())
                && !session.keeps_tab()
                && !session.shows_worst_case()
                && !session.shows_guarantees(),
            traffic: has_traffic(session).then(|| session.time()),
        }
    }
}

fn has_traffic(session: &Session) -> bool {
    let position = session.position();
    session.runs_traffic()
        || session.recording().load_period(position).is_some_and(|period| period.covers(position))
}

fn has_fault(now: &Snapshot) -> bool {
    now.is_split() || now.nodes.iter().any(|node| node.state == NodeState::Down)
}

/// Whether a request has its answer, its messages have arrived and its hints are stored.
pub(crate) fn has_finished(run: &Recording, op: &Op, position: u64) -> bool {
    let messages = op.sent.iter().map(|id| run.trace().message(*id));
    // A get may ask a fallback long after its answer. No later step waits for that.
    let awaited = messages.filter(|message| op.kind.is_write() || message.sent_at <= position);
    op.end_by(position).is_some()
        && awaited.map(|message| message.fate).all(|fate| fate.is_some_and(|fate| fate.position <= position))
        && op.hinted.iter().all(|(_, stored)| *stored <= position)
}

pub(crate) fn has_deliverable_hint(now: &Snapshot) -> bool {
    now.nodes.iter().any(|node| node.hints.owners().any(|owner| now.reachable(node.id, owner)))
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions have no such rule")]
pub(crate) fn check_action(session: &Session, action: &Action, before: &Before) -> TestCaseResult {
    match action {
        _ if !before.is_playground => Ok(()),
        Action::Ask(_) | Action::Act(_) | Action::SlowDown(_) | Action::Set(_)
            if before.traffic.is_some() =>
        {
            check_moment(session, before)
        }
        Action::Ask(_) | Action::Act(_) | Action::SlowDown(_) => {
            check_beginning(session, before)?;
            check_end(session)
        }
        Action::Set(_) => check_setting(session, before),
        Action::Ring(_) => check_drag(session, before),
        _ => Ok(()),
    }
}

fn check_moment(session: &Session, before: &Before) -> TestCaseResult {
    let new = session.recording().acts().last().filter(|last| !before.run.acts().contains(last));
    // A client still waits for the answer to its last request.
    let is_pending =
        |op: &Op| !op.is_of_workload() && op.end.as_ref().is_none_or(|end| Some(end.at) > before.traffic);
    let waits = |placed: &Placed| {
        matches!(placed.act, Act::Operation(_)) && before.run.trace().requests().iter().any(is_pending)
    };
    if let Some(placed) = new.filter(|placed| !before.compares && !waits(placed)) {
        prop_assert_eq!(
            Some(placed.at),
            before.traffic,
            "under traffic, an action happens at the moment on screen"
        );
    }
    Ok(())
}

fn check_beginning(session: &Session, before: &Before) -> TestCaseResult {
    let run = session.recording();
    let placed = run.acts().last().expect("it was just done");
    let earlier = || run.trace().requests().iter().filter(|op| op.start_at <= placed.after);
    if let Act::Operation(request) = &placed.act {
        let pending = earlier().find(|op| op.client == request.client && op.end_by(placed.after).is_none());
        prop_assert_eq!(
            pending.map(|op| &op.id),
            None,
            "a client sends no request while its last is pending"
        );
    }
    let is_get = matches!(&placed.act, Act::Operation(request) if !request.kind.is_write());
    let may_interrupt =
        is_get || matches!(placed.act, Act::Crash(_) | Act::Partition(_) | Act::Wipe(_) | Act::Slow { .. });
    if before.is_watching || !may_interrupt {
        // The action may change what becomes of a request, so the run before it decides.
        let begun = before.run.trace().requests().iter().filter(|op| op.start_at <= placed.after);
        let is_same_run = before.run.len() >= placed.after
            && before.run.acts().starts_with(&run.acts()[..run.acts().len() - 1]);
        let unfinished =
            begun.filter(|_| is_same_run).find(|op| !has_finished(&before.run, op, placed.after));
        prop_assert_eq!(unfinished.map(|op| &op.id), None, "an action follows the end of the one before it");
    }
    Ok(())
}

fn check_end(session: &Session) -> TestCaseResult {
    let run = session.recording();
    let placed = run.acts().last().filter(|_| !session.playing());
    if let Some(Act::Operation(request)) = placed.map(|placed| &placed.act) {
        let op = run.trace().op_named(&request.id).expect("it has begun");
        if run.missed_write(op).is_some() {
            prop_assert_eq!(
                op.end.as_ref().map(|end| end.position),
                Some(session.position()),
                "a stale get rests at its answer"
            );
        } else {
            prop_assert!(has_finished(run, op, session.position()), "a request plays to its end");
        }
    } else if let Some(Act::Restart(_) | Act::Heal) = placed.map(|placed| &placed.act) {
        prop_assert!(
            !has_deliverable_hint(&session.snapshot()),
            "a recovery plays until its hints are deleted"
        );
    }
    Ok(())
}

fn check_setting(session: &Session, before: &Before) -> TestCaseResult {
    prop_assert_eq!(session.comparison().is_some(), before.compares, "only Compare opens a comparison");
    if before.shows_fault && !before.compares {
        prop_assert!(!session.shows_worst_case(), "after a fault, the ring stays");
    }
    Ok(())
}

fn check_drag(session: &Session, before: &Before) -> TestCaseResult {
    // A drag ends an experiment, and leaves out its notes, its timing and its actions on messages that are no longer sent.
    // It also stops the traffic.
    let is_kept = |act: &&Act| {
        !matches!(act, Act::StopWorkloads | Act::Note | Act::Link(_) | Act::Heal | Act::ToMessage { .. })
    };
    let names = |run: &Recording| -> Vec<&'static str> {
        // With other replicas, a missed write becomes an ordinary put.
        let arranges = |it: &Placed| {
            matches!(it.act, Act::Set(_) | Act::Drop { .. })
                && Performed::restores_at(run, it.after).is_some()
        };
        run.acts()
            .iter()
            .filter(|it| !arranges(it))
            .map(|placed| &placed.act)
            .filter(is_kept)
            .map(Act::name)
            .collect()
    };
    prop_assert_eq!(names(session.recording()), names(&before.run), "a drag repeats the whole run");
    let last_settings = |run: &Recording| {
        let mut run = run.clone();
        run.run_story(u64::MAX);
        run.snapshot(run.len()).config
    };
    prop_assert_eq!(session.tuned_config(), last_settings(&before.run), "a drag changes no setting");
    Ok(())
}

/// The kinds of the messages that the ring draws in flight.
pub(crate) fn in_flight(session: &Session) -> Vec<Kind> {
    session.scene(&session.selection(&Selection::default()), |scene| {
        let kind = |thing| {
            let Thing::Message(id) = thing else { return None };
            Some(scene.view().trace().message(id).envelope.message.kind())
        };
        StageView::RING.moving(scene, ROOM).areas.into_iter().filter_map(|area| kind(area.thing)).collect()
    })
}

pub(crate) fn check_no_specks(session: &Session) -> TestCaseResult {
    let has_gossip = || {
        let trace = session.recording().trace();
        session
            .snapshot()
            .under_way
            .iter()
            .any(|id| trace.message(*id).envelope.message.kind() == Kind::Gossip)
    };
    if !session.is_workbench() && !session.playing() && has_gossip() {
        prop_assert!(!in_flight(session).contains(&Kind::Gossip), "no speck of gossip stays behind");
    }
    Ok(())
}
