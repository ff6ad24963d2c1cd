//! Reruns a whole scenario whenever the user changes a control, for challenges and interactive figures.

use super::{Twin, TwinError};
use crate::format::Versus;
use crate::history::snapshot::{NodeState, Snapshot};
use crate::history::trace::What;
use crate::model::act::{Act, Operation};
use crate::model::scenario::ScenarioFile;
use crate::recording::{Recording, picks};
use crate::support::slices::at_once;
use crate::support::spelling::read::grouped;
use ringside_core::NodeId;

/// The limits of a rerun: the maximum number of events, and (`MAX_WORK`) the maximum of events × nodes.
const MAX_EVENTS: u64 = 20_000;
const MAX_WORK: u64 = 1_000_000;

/// One complete run of a scenario whose settings or faults a user can change: either the original run, or a rerun under the user's
/// choices. It also records where each action of the original falls in this run, so that a moment in one run can be found in
/// another.
#[derive(Clone, Debug)]
pub struct Telling {
    run: Recording,
    start: u64,
    actions: Vec<u64>,
}

/// The actions that a rerun adds to the original run or drops from it, by their positions in the original.
#[derive(Debug, Default)]
pub(crate) struct Recasting {
    /// The added actions. Each runs just before the original's action at its position; for position 0, at the very beginning.
    pub(crate) added: Vec<(u64, Act)>,
    pub(crate) dropped: Vec<u64>,
    /// The nodes that the user has crashed, and that stay up in the original run. Their clients contact other nodes.
    pub(crate) crashed: Vec<NodeId>,
}

impl Telling {
    pub(crate) fn of(original: Recording) -> Self {
        Self { start: 0, actions: original.trace.act_positions().to_vec(), run: original }
    }

    /// The recording of this run.
    #[must_use]
    pub const fn run(&self) -> &Recording {
        &self.run
    }

    pub(crate) fn into_run(self) -> Recording {
        self.run
    }

    /// The position at which playback begins: after the crashes of nodes that are down from the start.
    #[must_use]
    pub const fn start(&self) -> u64 {
        self.start
    }

    /// For each action of the original, the position at which it has happened here, or would have.
    #[must_use]
    pub fn actions(&self) -> &[u64] {
        &self.actions
    }
}

impl Recording {
    /// Runs until nothing is left to show. The error says that the run is too long to repeat at every change of a control.
    pub(crate) fn run_for_repeating(&mut self) -> Result<(), String> {
        let left = self.most_repeated().saturating_sub(self.len());
        if self.run_story(left) && !self.is_cut_short() { Ok(()) } else { Err(self.too_long_to_repeat()) }
    }

    /// Runs this recording's actions again, with the ring of `file` and the settings of `versus`, to the end of the story. The
    /// error says why that failed, in words that can follow a colon.
    pub(crate) fn retold(
        &self,
        file: &ScenarioFile,
        versus: &Versus,
        recasting: &Recasting,
    ) -> Result<Telling, String> {
        let mut twin = Twin::restarted(self, file, versus, self.most_repeated());
        let (actions, scripted) =
            at_once(twin.retell(self, versus, recasting)).map_err(|error| match error {
                why @ TwinError::Unanswered(_) => why.to_string(),
                TwinError::TooLong | TwinError::OutOfRoom(_) => twin.run.too_long_to_repeat(),
            })?;
        let mut run = twin.into_run();
        run.scripted = scripted;
        if self.scenario().until.is_none() {
            run.run_for_repeating()?;
        }
        let opening = recasting.added.iter().filter(|(before, _)| *before == 0).count();
        let start = run.acts[..opening].last().map_or(0, |last| last.after + 1);
        Ok(Telling { run, start, actions })
    }

    fn most_repeated(&self) -> u64 {
        (MAX_WORK / self.setup().names.len().max(1) as u64).min(MAX_EVENTS)
    }

    fn too_long_to_repeat(&self) -> String {
        let most = grouped(self.most_repeated());
        match self.periodic_remedy() {
            Some(remedy) => format!(
                "the story takes more than {most} events, most of them periodic messages; in the file's [cluster], set {remedy}"
            ),
            None => format!("the story takes more than {most} events; shorten it"),
        }
    }
}

impl Twin {
    /// Repeats the original's actions with the changes in `recasting`. Returns [`Telling::actions`], and how many of the rerun's
    /// actions come before the original's first manual one.
    async fn retell(
        &mut self,
        original: &Recording,
        versus: &Versus,
        recasting: &Recasting,
    ) -> Result<(Vec<u64>, usize), TwinError> {
        let added = |position| recasting.added.iter().filter(move |(before, _)| *before == position);
        for (_, act) in added(0) {
            self.act(0, self.run.head.now(), 0, act.clone()).await?;
        }
        let mut pending = Vec::new();
        let mut actions = Vec::new();
        let mut scripted = None;
        for (position, event) in original.trace.acts() {
            let What::Act { act, step, .. } = &event.what else { continue };
            if step.is_none() {
                scripted.get_or_insert(self.run.acts.len());
            }
            for (_, act) in added(position) {
                self.repeat(original, position, act.clone(), &mut pending).await?;
            }
            if recasting.dropped.contains(&position) {
                self.await_ended(&mut pending, position - 1).await?;
                let at = self.time(event.at);
                self.run_while(|run| run.head.next_at().is_some_and(|next| next < at)).await?;
            } else {
                let mut act = versus.overriding(act);
                if let Act::Operation(request) = &mut act
                    && recasting.crashed.contains(&request.via)
                {
                    self.await_ended(&mut pending, position - 1).await?;
                    self.ask_another(original, position, request).await?;
                }
                self.repeat(original, position, act, &mut pending).await?;
                pending.extend(original.begun_by(event));
            }
            actions.push(self.run.len());
        }
        self.run_as_far_as(original, original.len(), &mut pending).await?;
        Ok((actions, scripted.unwrap_or(self.run.acts.len())))
    }

    /// Redirects the request at `position` of the original to another node, if the node that it contacts is down in this run but
    /// was not down in the original.
    async fn ask_another(
        &mut self,
        original: &Recording,
        position: u64,
        request: &mut Operation,
    ) -> Result<(), TwinError> {
        let [then, now] = self.before(original, position).await?;
        let is_down = |snapshot: &Snapshot| snapshot.nodes[request.via.index()].state == NodeState::Down;
        if is_down(&now)
            && !is_down(&then)
            && let Some(other) = picks::instead(original.setup(), request, &now)
        {
            self.run.passed_over.push((request.id.clone(), request.via));
            request.via = other;
        }
        Ok(())
    }
}
