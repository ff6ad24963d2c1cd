//! When an action happens in the playground: after the end of the action before it, unless the visitor has paused midway for it.

use crate::run::Run;
use crate::{Request, Session};
use ringside_core::Key;
use ringside_scene::absence;
use ringside_sim::recording::Effect;
use ringside_sim::{Act, What};

/// Whether an action waits for the one before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// It always waits.
    Next,
    /// A fault strikes where the visitor has paused.
    Fault,
    /// A get of this key is sent where the visitor has paused, if a replica is stale there.
    Get(Key),
}

impl Turn {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are no faults")]
    pub(super) const fn of_act(act: &Act) -> Self {
        match act {
            Act::Crash(_)
            | Act::Pause(_)
            | Act::Wipe(_)
            | Act::RestartOld(_)
            | Act::Partition(_)
            | Act::Link(_)
            | Act::Slow { .. }
            | Act::Hold(_)
            | Act::Drop { .. }
            | Act::Duplicate { .. }
            | Act::Corrupt { .. }
            | Act::ToMessage { .. } => Self::Fault,
            _ => Self::Next,
        }
    }

    pub(super) fn of_request(request: &Request) -> Self {
        request.read_key().map_or(Self::Next, Self::Get)
    }
}

impl Session {
    /// Ends what the stage is busy with, and moves the clock to where an action happens. Outside the playground, that is where it stands.
    pub(crate) fn await_turn(&mut self, turn: &Turn) {
        self.finish();
        if !self.is_playground() {
            return;
        }
        // An action at the first step of a request would replace the request that is on show.
        let begun = self.waypoint().begun();
        if begun > self.position() {
            self.go_to(begun);
        }
        let interrupts = match turn {
            Turn::Next => false,
            Turn::Fault => true,
            Turn::Get(key) => self.has_stale_replica(key),
        };
        if !interrupts || self.rests_at_stale_answer() {
            self.go_to_end_of_action();
        }
    }

    /// Goes to where the requests so far have finished, and the hints that a recovery set free are delivered. A workload has no such end.
    pub(crate) fn go_to_end_of_action(&mut self) {
        while self.snapshot().loads == 0 {
            let here = self.position();
            let requests = self.run.end_of(Effect::Requests, here);
            match requests.max(self.end_of_recovery()).filter(|end| *end > here) {
                Some(end) => self.go_to(end),
                None => break,
            }
        }
    }

    /// The position of the answer to a client's pending request; `None` if it has none.
    pub(super) fn answer_awaited_by(&mut self, client: &str) -> Option<u64> {
        let here = self.position();
        let begun = &self.recording().trace().ops[..self.run.asked()];
        let request = begun.iter().rfind(|op| op.client == client && op.end_by(here).is_none())?.request;
        let answer = |run: &Run| Some(run.recording().trace().op(request)?.end.as_ref()?.position);
        self.run.run_until(|run| answer(run).is_some());
        answer(&self.run)
    }

    /// Where the hints are delivered that the latest restart or heal set free; `None` if no hint can be delivered now.
    fn end_of_recovery(&mut self) -> Option<u64> {
        let here = self.position();
        self.run.end_of(Effect::Handoffs, here).filter(|end| *end > here)?;
        let acts = self.recording().trace().acts().take_while(|(position, _)| *position <= here);
        let recoveries =
            acts.filter(|(_, event)| matches!(&event.what, What::Act { act, .. } if recovers(act)));
        let (recovery, _) = recoveries.last()?;
        self.run.end_of(Effect::Handoffs, recovery)
    }

    /// Whether playback rests by itself at a stale answer. The visitor has not paused there.
    fn rests_at_stale_answer(&self) -> bool {
        let latest = self.recording().trace().ops[..self.run.asked()].last();
        latest.is_some_and(|op| {
            op.end.as_ref().is_some_and(|end| end.position == self.position())
                && self.recording().missed_write(op).is_some()
        })
    }

    fn has_stale_replica(&self, key: &Key) -> bool {
        let now = self.snapshot();
        let is_stale = |node| absence::missing(&now, node).iter().any(|(missed, _)| missed == key);
        now.owners(key).into_iter().filter(|node| now.nodes[node.index()].runs()).any(is_stale)
    }
}

/// Whether an action can make the owner of a hint reachable.
pub(crate) const fn recovers(act: &Act) -> bool {
    act.starts().is_some() || matches!(act, Act::Resume(_) | Act::Heal)
}
