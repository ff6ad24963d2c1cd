//! Client requests: invocation, responses and timeouts, and the workloads that generate them.

use super::host::Waiting;
use super::{Detail, Draft, Due, Rank, World, client};
use crate::history::trace::{Failure, Origin, Trace, What};
use crate::model::act::Operation;
use crate::model::references::OpOutcome;
use crate::model::workload::{self, Workload};
use crate::world::load::Load;
use ringside_core::node::outbox::{Answer, Ask, Request};
use ringside_core::{Input, NodeId, RequestId};
use std::sync::Arc;

impl World {
    /// Numbers and records a request. Its client begins to wait.
    pub(super) fn begin_request(
        &mut self,
        operation: &Arc<Operation>,
        origin: Origin,
        draft: &mut Draft<'_>,
    ) -> (RequestId, Ask) {
        let id = RequestId(self.requests);
        self.requests += 1;
        let (ask, saw) = self.clients.ask(operation, &self.causality);
        // Only the checkers need to know which writes a request had seen, so a world that records nothing skips this.
        if self.detail != Detail::Nothing {
            self.causality.asked(Arc::clone(&saw));
        }
        if let Some(log) = &mut draft.log {
            log.invoked(operation, origin, &ask, saw, self.now, self.position + 1);
        }
        let patience = self.config.timeout.times(2);
        self.clients.wait(id, operation, self.now, patience);
        (id, ask)
    }

    /// A client sends a request to a node, without delay or loss.
    pub(super) fn invoke(&mut self, operation: &Arc<Operation>, origin: Origin, draft: &mut Draft<'_>) {
        let (id, ask) = self.begin_request(operation, origin, draft);
        if ask.is_write() && origin != Origin::Preloaded && self.scenario.setup.clients_stamp_writes() {
            self.stamp_at_client(id, operation.via, &operation.key);
        }
        let host = Arc::make_mut(&mut self.hosts[operation.via.index()]);
        if host.node.is_some() {
            let request = Request { id, key: operation.key.clone(), ask };
            if host.paused {
                return host.inbox.push(Waiting::Asked(request, self.now));
            }
            self.offer(operation.via, request, draft);
        } else if let Some(waiting) = self.clients.stop(id) {
            draft.end(id, OpOutcome::Failed, None, &[], Some(Failure::NodeDown), self.position + 1);
            self.ended(waiting.operation, draft);
        }
    }

    /// Hands a running node a request that has just been sent. If the node is too busy for it, the next event queues or sheds it.
    fn offer(&mut self, id: NodeId, request: Request, draft: &mut Draft<'_>) {
        if self.is_work_at(id, &request.key) {
            if self.is_busy(id) {
                self.sequence += 1;
                let due = Due::Waited(id, Waiting::Asked(request, self.now));
                return self.queue.insert(self.now, Rank::Manual, self.sequence, due);
            }
            self.begin_work(id, draft.log.as_deref_mut());
        }
        self.handle(id, Input::Asked(request), draft);
    }

    /// Starts a workload. Those of the scenario are numbered in file order, followed by the manual ones.
    pub(super) fn begin(&mut self, what: Workload, step: Option<u32>) {
        if what.role.continues() {
            self.stop_workloads();
        }
        let steps = &self.scenario.steps;
        let steps = &steps[..step.map_or(steps.len(), |step| step as usize)];
        let before = workload::among(steps.iter().map(|step| &step.act)).count();
        let mut number = u32::try_from(before).expect("a scenario has few steps") + 1;
        if step.is_none() {
            number += self.manual_loads;
            self.manual_loads += 1;
        }
        self.last_step = self.last_step.max(self.now + what.lasts);
        let homes =
            self.scenario.setup.client_routing.homes(&self.scenario.setup, self.plan().ring().members());
        self.loads.push(Load::new(what, homes, number, self.now, self.scenario.setup.seed));
        self.plan_next(u32::try_from(self.loads.len() - 1).expect("there are few acts"));
    }

    /// Stops all running workloads. They send no further requests.
    pub(super) fn stop_workloads(&mut self) {
        self.queue.take_out(|due| matches!(due, Due::Load(_)));
    }

    fn plan_next(&mut self, load: u32) {
        if let Some(next) = self.loads[load as usize].next_at() {
            self.queue.insert(next, Rank::Load, u64::from(load), Due::Load(load));
        }
    }

    /// The next client of a workload sends its request.
    pub(super) fn ask_next(&mut self, load: u32, log: Option<&mut Trace>) {
        let targets = self.targets.take().unwrap_or_else(|| Arc::new(self.find_targets()));
        let operation = Arc::new(self.loads[load as usize].draw(&targets));
        self.targets = Some(targets);
        let what = What::Asked(operation.via, RequestId(self.requests));
        let mut draft = Draft::new(self.now, what, log);
        draft.asked = Some(Arc::clone(&operation));
        self.invoke(&operation, Origin::Workload, &mut draft);
        self.finish(draft);
        self.plan_next(load);
    }

    pub(super) fn give_up(&mut self, request: RequestId, draft: &mut Draft<'_>) {
        let waiting = self.clients.stop(request).expect("only a waiting client loses patience");
        let outcome = if waiting.operation.kind.is_write() { OpOutcome::Unknown } else { OpOutcome::Failed };
        let failure = Failure::Unanswered(waiting.patience);
        self.request_ended(request, &waiting.operation, outcome);
        draft.end(request, outcome, None, &[], Some(failure), self.position + 1);
        self.ended(waiting.operation, draft);
    }

    pub(super) fn answer(&mut self, request: RequestId, answer: Answer, draft: &mut Draft<'_>) {
        let Some(waiting) = self.clients.stop(request) else { return };
        let (outcome, returned, failure) = client::outcome(&answer, waiting.operation.kind.is_write());
        if let Some(returned) = &returned {
            self.clients.learn(&waiting, returned, &self.causality);
        }
        self.request_ended(request, &waiting.operation, outcome);
        draft.end(request, outcome, returned, &answer.replies, failure, self.position + 1);
        self.ended(waiting.operation, draft);
        if self.detail != Detail::Nothing {
            draft.answers.push((request, answer));
        }
    }
}
