//! Explains failed requests that no visible fault accounts for. The cause is a level above N, a limit of forwarding or of fallbacks,
//! overload, the network's delay, or a ring change.

use super::members;
use crate::check::words;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Decline, Event, Failure, MessageRecord, Op, OpEnd, Overload};
use crate::model::act::Act;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use crate::support::plural;
use ringside_core::node::forwarded::Forwarded;
use ringside_core::node::message::Unserved;
use ringside_core::node::note::Ignored;
use ringside_core::{Kind, Level, Message, NodeId, Note};

/// The most requests that are examined for one cause. Most causes take a snapshot for each.
const EXAMINED: usize = 16;

/// A request that has failed or timed out.
struct Failed<'r> {
    recording: &'r Recording,
    op: &'r Op,
    end: &'r OpEnd,
}

/// For each cause of failure, a warning of one or two sentences about the first request that failed for that cause.
pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let failed = |op| {
        let end = Op::end_by(op, snapshot.position).filter(|end| end.outcome != OpOutcome::Ok)?;
        Some(Failed { recording, op, end })
    };
    let failed: Vec<Failed<'_>> = recording.trace().requests().iter().filter_map(failed).collect();
    let first = |may_apply: &dyn Fn(&Failed<'_>) -> bool, explain: &dyn Fn(&Failed<'_>) -> Option<String>| {
        failed.iter().filter(|request| may_apply(request)).take(EXAMINED).find_map(explain)
    };
    // If `members::warnings` already reports too few members for all requests, do not repeat that for a single request.
    let has_members = members::warnings(recording, snapshot).is_empty();
    let has_changed = snapshot.plan.epoch() > 0;
    let found = [
        failed.iter().find_map(Failed::overloaded),
        first(&|request| matches!(request.op.level, Some(Level::Count(_))), &|request| {
            request.level_above_n()
        }),
        first(&|request| request.ignored_forward(Ignored::TakenBefore).is_some(), &|request| {
            request.overtaken()
        }),
        first(&|request| request.ignored_forward(Ignored::ForwardedTwice).is_some(), &|request| {
            request.forwarded_to_moved_range()
        }),
        first(&|request| request.forwarded_to().is_some(), &|request| {
            request.forwarded_to_isolated_replica()
        }),
        first(&|request| !request.silent_fallbacks().is_empty(), &|request| request.left_a_spare_node()),
        first(&|_| true, &|request| request.outlasted_by_delay(snapshot.position)),
        first(&|request| request.last_decline().is_some(), &|request| request.declined()),
        first(&|_| has_members && has_changed, &|request| request.lacked_members()),
    ];
    found.into_iter().flatten().collect()
}

impl<'r> Failed<'r> {
    /// Names the request at the start of a sentence: `The put w1`.
    fn subject(&self) -> String {
        format!("The {} {}", self.op.kind.name(), self.op.id)
    }

    fn name(&self, node: NodeId) -> &str {
        self.recording.setup().name(node)
    }

    /// The coordinator, if the request was forwarded to it.
    fn forwarded_to(&self) -> Option<NodeId> {
        self.op.coordinator.map(|(node, _)| node).filter(|node| *node != self.op.via)
    }

    /// If no node coordinated the request: the forward message that its receiver ignored for `reason`, and the position at which
    /// that happened.
    fn ignored_forward(&self, reason: Ignored) -> Option<(&MessageRecord, u64)> {
        let trace = self.recording.trace();
        let ignores =
            |note: &Note| matches!(note, Note::Ignored { kind: Kind::Forward, why, .. } if *why == reason);
        let mut sent =
            self.op.sent.iter().map(|id| trace.message(*id)).filter(|_| self.op.coordinator.is_none());
        sent.find_map(|message| {
            let fate =
                message.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.end.position)?;
            trace.event(fate.position)?.notes.iter().any(ignores).then_some((message, fate.position))
        })
    }

    /// Explains a request whose own R or W exceeds N. The cluster's R and W cannot.
    fn level_above_n(&self) -> Option<String> {
        let Some(Level::Count(count)) = self.op.level else { return None };
        let n = self.recording.snapshot(self.op.coordinator?.1).config.n;
        let name = if self.op.kind.is_write() { "W" } else { "R" };
        (count > n).then(|| {
            format!(
                "{} asked for {name} = {count}, which is more than N = {n}: it cannot wait for more replicas than a key has.",
                self.subject()
            )
        })
    }

    fn overloaded(&self) -> Option<String> {
        let Overload { shed, late } = self.recording.trace().overload(self.recording.setup(), self.op)?;
        let setup = self.recording.setup();
        let what = if self.end.failure == Some(Failure::Overloaded) {
            "it".to_owned()
        } else {
            format!("the {}", words::unserved(self.op))
        };
        let shed = (!shed.is_empty())
            .then(|| format!("{} had a full queue and shed {what}", words::nodes(setup, &shed)));
        let late = late
            .first()
            .map(|wait| format!("{what} waited {} in the queue of {}", wait.span, self.name(wait.node)));
        let causes: Vec<String> = shed.into_iter().chain(late).collect();
        Some(format!("{} failed because of overload: {}.", self.subject(), causes.join(", and ")))
    }

    fn overtaken(&self) -> Option<String> {
        let (forward, _) = self.ignored_forward(Ignored::TakenBefore)?;
        let to = self.name(forward.envelope.to);
        Some(format!(
            "{} was forwarded to {to}, which dropped it as a possible duplicate: {} later forwards had overtaken it, and a node \
             remembers no more than that.",
            self.subject(),
            Forwarded::MOST
        ))
    }

    fn forwarded_to_moved_range(&self) -> Option<String> {
        let (forward, arrived) = self.ignored_forward(Ignored::ForwardedTwice)?;
        let (from, to) = (forward.envelope.from, forward.envelope.to);
        let its_epoch = epoch_of(&self.recording.snapshot(arrived), to)?;
        let how = match its_epoch.cmp(&forward.envelope.epoch) {
            std::cmp::Ordering::Greater => "no longer owned the key: its range had moved".to_owned(),
            std::cmp::Ordering::Less => {
                format!("had not heard that the range had moved, as {} had", self.name(from))
            }
            std::cmp::Ordering::Equal => {
                // The receiver is chosen among the replicas that were probed when the request began.
                let [probed, sent, after] = [self.op.start_at, forward.sent_at, arrived]
                    .map(|at| self.recording.snapshot(at).config.n);
                (after < probed.max(sent))
                    .then(|| format!("no longer owned the key: N had been lowered to {after}"))?
            }
        };
        Some(format!(
            "{} was forwarded to {}, which {how}. A request is forwarded only once.",
            self.subject(),
            self.name(to)
        ))
    }

    fn forwarded_to_isolated_replica(&self) -> Option<String> {
        let (coordinator, began) = self.op.coordinator?;
        let (setup, trace) = (self.recording.setup(), self.recording.trace());
        let level = trace.level(setup, self.op);
        if level == Level::EachQuorum {
            return None;
        }
        let then = self.recording.snapshot(began);
        let counts = |node: &&NodeId| !level.is_local() || setup.centre(**node) == setup.centre(self.op.via);
        let replicas: Vec<NodeId> =
            trace.preference(self.op, began)?.iter().filter(counts).copied().collect();
        let reached = |from| {
            replicas.iter().filter(|to| then.reachable(from, **to) && then.reachable(**to, from)).count()
        };
        let (have, need) = (reached(coordinator), self.need()?);
        (have < need && reached(self.op.via) >= need).then(|| {
            format!(
                "{} was forwarded to {}, which could reach {have} of the {need} replicas that it needed, although {} could reach \
                 enough. A request is forwarded only once, whatever its coordinator can reach.",
                self.subject(),
                self.name(coordinator),
                self.name(self.op.via)
            )
        })
    }

    /// The fallbacks of a timed-out write whose acks would have counted, where neither the fallback nor the owner that it stood
    /// in for acknowledged.
    fn silent_fallbacks(&self) -> Vec<NodeId> {
        if !self.op.kind.is_write() || self.end.outcome != OpOutcome::Unknown {
            return Vec::new();
        }
        // A silent fallback is another node than the coordinator, so its note is in an event that has sent it the write.
        let trace = self.recording.trace();
        let sent = self.op.sent.iter().map(|id| trace.message(*id));
        let to_fallbacks =
            sent.filter(|it| matches!(it.envelope.message, Message::Write { hint_for: Some(_), .. }));
        let mut positions: Vec<u64> =
            to_fallbacks.map(|it| it.sent_at).filter(|at| *at <= self.end.position).collect();
        positions.dedup();
        let notes =
            positions.into_iter().filter_map(|at| trace.event(at)).flat_map(|event| event.notes.iter());
        let silent = notes.filter_map(|note| {
            let Note::StandsIn { request, fallback, owner, counts: true, .. } = note else { return None };
            let is_silent = ![fallback, owner].into_iter().any(|node| self.end.replies.contains(node));
            (*request == self.op.request && is_silent).then_some(*fallback)
        });
        silent.collect()
    }

    fn left_a_spare_node(&self) -> Option<String> {
        let (coordinator, _) = self.op.coordinator?;
        let (setup, trace) = (self.recording.setup(), self.recording.trace());
        let (silent, then) = (self.silent_fallbacks(), self.recording.snapshot(self.end.position));
        let replicas = trace.preference(self.op, self.end.position)?;
        let is_involved = |node: NodeId| {
            let mut sent = self.op.sent.iter().map(|id| &trace.message(*id).envelope);
            node == coordinator
                || replicas.contains(&node)
                || sent.any(|envelope| envelope.to == node && envelope.message.kind() == Kind::Write)
        };
        let spare = then.plan.members().iter().copied().find(|node| {
            !is_involved(*node)
                && then.reachable(coordinator, *node)
                && then.reachable(*node, coordinator)
                && silent.iter().any(|fallback| setup.centre(*fallback) == setup.centre(*node))
        })?;
        Some(format!(
            "{} got no ack from the {} {}, and {} never asked the spare node {}. A silent fallback is not replaced within a request.",
            self.subject(),
            if silent.len() == 1 { "fallback" } else { "fallbacks" },
            words::nodes(setup, &silent),
            self.name(coordinator),
            self.name(spare)
        ))
    }

    /// Explains a request that failed although there was no fault and no lost message: one of its round trips took longer than
    /// the timeout.
    fn outlasted_by_delay(&self, position: u64) -> Option<String> {
        let trace = self.recording.trace();
        let (coordinator, began) = self.op.coordinator?;
        let mut acts = trace.acts().take_while(|(at, _)| *at <= self.end.position);
        let is_fault =
            |event: &Event| !matches!(event.act(), Some(Act::Operation(_) | Act::Workload(_) | Act::Note));
        let sent = || self.op.sent.iter().map(|id| trace.message(*id));
        if acts.any(|(_, event)| is_fault(event))
            || sent().any(|it| it.fate.is_some_and(|fate| fate.lost.is_some()))
            || trace.overload(self.recording.setup(), self.op).is_some()
        {
            return None;
        }
        let timeout = self.recording.setup().config.timeout;
        let responses =
            sent().filter(|it| matches!(it.envelope.message.kind(), Kind::WriteAck | Kind::ReadReply));
        let (from, took) = responses.filter(|it| it.envelope.to == coordinator).find_map(|it| {
            let arrived = it.fate.filter(|fate| fate.position <= position)?.position;
            let mut asked = sent().filter(|ask| ask.envelope.to == it.envelope.from && ask.sent_at >= began);
            Some((it.envelope.from, trace.time_of(arrived).since(asked.next()?.sent)))
                .filter(|(_, took)| *took > timeout)
        })?;
        Some(format!(
            "{} lost no message, but the round trip from {} to {} took {took}, and the timeout is {timeout}.",
            self.subject(),
            self.name(coordinator),
            self.name(from)
        ))
    }

    /// The number of responses that its coordinator waited for.
    fn need(&self) -> Option<usize> {
        let began = self.recording.trace().event(self.op.coordinator?.1)?;
        began.notes.iter().find_map(|note| {
            let Note::Coordinates { request, need, .. } = note else { return None };
            (*request == self.op.request).then_some(*need as usize)
        })
    }

    /// The last decline (a `NotServed` reply) that still stood when the request failed. A decline does not count if its sender
    /// responded later, or if its receiver forwarded the request to another node.
    fn last_decline(&self) -> Option<Decline> {
        let trace = self.recording.trace();
        let is_forwarded =
            || self.op.sent.iter().any(|id| trace.message(*id).envelope.message.kind() == Kind::Forward);
        let stands = |decline: &Decline| match self.op.coordinator {
            Some((coordinator, _)) => {
                decline.to == coordinator
                    && decline.read != self.op.kind.is_write()
                    && !self.end.replies.contains(&decline.from)
            }
            None => !is_forwarded(),
        };
        let declines = trace.declines(self.op).filter(|decline| decline.position <= self.end.position);
        declines.filter(stands).max_by_key(|decline| decline.position)
    }

    fn declined(&self) -> Option<String> {
        let decline = self.last_decline()?;
        let (subject, asker, decliner) = (self.subject(), self.name(decline.to), self.name(decline.from));
        let then = self.recording.snapshot(self.end.position);
        let owners = then.owners(&self.op.key).to_vec();
        let has_hint = |owner: &&NodeId| {
            self.op.hinted.iter().any(|(hint, _)| hint.holder == **owner && hint.owner == decline.from)
        };
        let cause = match decline.why {
            Unserved::Moved => {
                format!("{subject} used an outdated ring: {decliner} declined it, since the range had moved")
            }
            Unserved::NotReady => format!(
                "{subject} met a ring change: {decliner} declined it, since it did not serve the range yet"
            ),
        };
        let sequel = if !self.recording.setup().config.any_node_coordinates() {
            "With coordinator = \"replica\", a request is not sent again.".to_owned()
        } else if self.shortage(&owners).is_some() {
            "Too few members remained.".to_owned()
        } else if epoch_of(&then, decline.to)? < decline.epoch {
            format!("Time ran out before {asker} had learned the new ring.")
        } else if let Some(owner) =
            owners.iter().filter(|owner| !self.end.replies.contains(owner)).find(has_hint)
        {
            let owner = self.name(*owner);
            format!(
                "Half the timeout had passed before {asker} learned the new ring, so the new owner {owner} got it only as a hint."
            )
        } else {
            "Time ran out before enough responses had counted.".to_owned()
        };
        Some(format!("{cause}. {sequel}"))
    }

    fn lacked_members(&self) -> Option<String> {
        let (_, began) = self.op.coordinator?;
        let replicas = self.recording.trace().preference(self.op, began)?;
        let Shortage { datacenter, need, replicas } =
            self.shortage(replicas).filter(|_| self.level_above_n().is_none())?;
        let subject = self.subject();
        let need = plural::count(need, "replica");
        let had = match &replicas[..] {
            [] => "none".to_owned(),
            some => format!("only {}", words::nodes(self.recording.setup(), some)),
        };
        Some(match datacenter {
            Some(name) => {
                format!(
                    "{subject} needed {need} in {name}, but {name} had too few members: the key had {had} there."
                )
            }
            None => {
                format!("{subject} needed {need}, but the cluster had too few members: the key had {had}.")
            }
        })
    }

    /// Why the request's consistency level could not be met even if all of `replicas` responded; `None` if it could.
    fn shortage(&self, replicas: &[NodeId]) -> Option<Shortage<'r>> {
        let setup = self.recording.setup();
        let level = self.recording.trace().level(setup, self.op);
        let within = |datacenter: Option<&'r str>, need: usize| {
            let counts = |node: &NodeId| datacenter.is_none() || setup.centre(*node) == datacenter;
            let replicas: Vec<NodeId> = replicas.iter().copied().filter(counts).collect();
            (replicas.len() < need).then_some(Shortage { datacenter, need, replicas })
        };
        if level == Level::EachQuorum && !setup.centres.is_empty() {
            let mut centres = setup.centres.iter().filter(|centre| centre.copies > 0);
            return centres.find_map(|centre| within(Some(&centre.name), level.of(centre.copies) as usize));
        }
        within(setup.centre(self.op.via).filter(|_| level.is_local()), self.need()?)
    }
}

/// A key has fewer replicas than a request needs.
struct Shortage<'r> {
    /// The datacenter in which the level counts them; `None` if it counts all.
    datacenter: Option<&'r str>,
    need: usize,
    /// The replicas that count.
    replicas: Vec<NodeId>,
}

/// The epoch of the ring that a node follows.
fn epoch_of(snapshot: &Snapshot, node: NodeId) -> Option<u32> {
    Some(snapshot.nodes.get(node.index())?.mind.as_ref()?.membership.plan().epoch())
}

#[cfg(test)]
mod tests;
