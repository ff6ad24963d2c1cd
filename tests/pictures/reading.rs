//! A simple reading of a run's trace, for what the pictures state. It uses nothing of `ringside-scene`, and is slow where that
//! is simpler.

use ringside_core::{Key, Kind, Message, NodeId, Note, RequestId, RuleSet, Siblings, Versions};
use ringside_sim::trace::OpKind;
use ringside_sim::{
    Act, Claim, Event, MessageRecord, NodeState, Op, OpOutcome, Recording, Snapshot, Verdict, What,
};

/// A run at one position.
pub(crate) struct Reading<'a> {
    pub(crate) run: &'a Recording,
    pub(crate) now: Snapshot,
    /// The first request of a close-up, and its subject.
    pub(crate) followed: Option<[RequestId; 2]>,
}

/// What a picture may call a request's client: its name or, in a close-up, `client 2` for `load1-client2`.
pub(crate) fn client_of(op: &Op) -> String {
    op.client.replace("load1-client", "client ")
}

impl<'a> Reading<'a> {
    pub(crate) fn at(run: &'a Recording, position: u64) -> Self {
        Self { run, now: run.snapshot(position), followed: None }
    }

    /// The events so far, each with the position that it leads to.
    pub(crate) fn events(&self) -> impl Iterator<Item = (u64, &'a Event)> + use<'a> {
        (1..=self.now.position).zip(self.run.trace().events())
    }

    pub(crate) fn last_write_wins(&self) -> bool {
        self.now.config.versions == Versions::LastWriteWins
    }

    /// The puts and deletes of a key that have made a version.
    pub(crate) fn writes(&self, key: &Key) -> Vec<&'a Op> {
        let is_made =
            |op: &&Op| op.key == *key && op.dot.is_some_and(|(_, since)| since <= self.now.position);
        self.run.trace().ops().iter().filter(is_made).collect()
    }

    /// The writes whose versions these are.
    pub(crate) fn writers(&self, versions: Option<&Siblings>) -> Vec<&'a Op> {
        let versions = versions.into_iter().flat_map(Siblings::versions);
        versions.map(|version| self.run.trace().op(version.request).expect("a request made it")).collect()
    }

    pub(crate) fn returned(&self, op: &Op) -> Vec<&'a Op> {
        self.writers(op.end.as_ref().and_then(|end| end.returned.as_ref()))
    }

    pub(crate) fn stored(&self, node: NodeId, key: &Key) -> Vec<&'a Op> {
        self.writers(self.now.nodes[node.index()].store.get(key))
    }

    /// What a node has of a key, as data or in hints.
    pub(crate) fn kept(&self, node: NodeId, key: &Key) -> Vec<&'a Op> {
        let hints = self.now.nodes[node.index()].hints.of_key(key);
        hints.flat_map(|(_, hint)| self.writers(Some(&hint.versions))).chain(self.stored(node, key)).collect()
    }

    /// Whether a node's disk still belongs to the cluster.
    pub(crate) fn counts(&self, node: NodeId, key: &Key) -> bool {
        let disk = &self.now.nodes[node.index()];
        self.now.plan.has(node) || disk.runs() && disk.state != NodeState::Left || disk.owed.has(key)
    }

    /// In µs: the time of its event on its coordinator's clock or, under Cassandra's rules, the time at which it was sent on
    /// the clock of the node that was asked. That clock gives no timestamp twice.
    pub(crate) fn timestamp(&self, write: &Op) -> i64 {
        if self.run.setup().config.rules == RuleSet::Dynamo || write.is_preloaded() {
            let (dot, position) = write.dot.expect("it is a write");
            return self.clock(dot.actor.node, position);
        }
        let sent = self.run.trace().requests().iter().filter(|op| op.kind.is_write() && op.via == write.via);
        sent.take_while(|op| op.start_at <= write.start_at)
            .fold(i64::MIN, |latest, op| self.clock(op.via, op.start_at).max(latest + 1))
    }

    fn clock(&self, of: NodeId, position: u64) -> i64 {
        let skews =
            self.events().take_while(|(at, _)| *at < position).filter_map(|(_, event)| match event.act() {
                Some(&Act::Skew { node, by }) if node == of => Some(by),
                _ => None,
            });
        self.run.trace().time_of(position).as_micros().cast_signed() + skews.sum::<i64>()
    }

    pub(crate) fn outranks(&self, one: &Op, other: &Op) -> bool {
        let rank = |write: &Op| {
            let content = match &write.kind {
                OpKind::Put(value) => (false, value.to_string()),
                _ => (true, String::new()),
            };
            (
                self.timestamp(write),
                (self.run.setup().config.rules == RuleSet::Cassandra).then_some(content),
                write.dot,
            )
        };
        self.last_write_wins() && rank(one) > rank(other)
    }

    pub(crate) fn supersedes(&self, later: &Op, earlier: &Op) -> bool {
        let follows = later.start_at.checked_sub(1).is_some_and(|before| succeeded(earlier, before));
        earlier.write.is_some_and(|write| later.saw.contains(write)) || self.last_write_wins() && follows
    }

    /// Whether a replica that has one write drops the other for it.
    pub(crate) fn beats(&self, one: &Op, other: &Op) -> bool {
        if self.last_write_wins() { self.outranks(one, other) } else { self.supersedes(one, other) }
    }

    /// The nodes that have collected the tombstone of a delete.
    pub(crate) fn collectors(&self, delete: &Op) -> Vec<NodeId> {
        let collects = |note: &Note| match note {
            Note::Collected { versions, .. } => self.writers(Some(versions)).contains(&delete),
            _ => false,
        };
        let events = self.events().filter(|(_, event)| event.notes.iter().any(collects));
        let nodes = events.filter_map(|(_, event)| match event.what {
            What::Woke(node, _) => Some(node),
            What::Delivered(id) => Some(self.run.trace().message(id).envelope.to),
            _ => None,
        });
        nodes.collect()
    }

    /// The writes that a get returned, and the deletes that it returns by omission: their tombstones had been collected, and
    /// it has nothing that they deleted.
    fn answer(&self, get: &Op) -> Vec<&'a Op> {
        let returned = self.returned(get);
        let is_implied = |delete: &&Op| {
            value(delete).is_none()
                && !returned.iter().any(|found| self.supersedes(delete, found))
                && get
                    .end
                    .iter()
                    .any(|end| !Self::at(self.run, end.position - 1).collectors(delete).is_empty())
        };
        let implied: Vec<&Op> = self.writes(&get.key).into_iter().filter(is_implied).collect();
        [returned, implied].concat()
    }

    /// Whether a get returned a write, or one that supersedes it.
    pub(crate) fn reflects(&self, get: &Op, write: &Op) -> bool {
        self.answer(get).iter().any(|found| *found == write || self.supersedes(found, write))
    }

    /// The writes that had succeeded before a get began, and that its answer neither reflects nor displaces.
    pub(crate) fn missed(&self, get: &Op) -> Vec<&'a Op> {
        let answer = self.answer(get);
        let excuses = |found: &Op, write: &Op| {
            found.request == write.request
                || self.supersedes(found, write)
                || self.outranks(found, write) && !self.supersedes(write, found)
        };
        let mut writes = self.writes(&get.key);
        writes.retain(|write| {
            succeeded(write, get.start_at) && !answer.iter().any(|found| excuses(found, write))
        });
        writes
    }

    /// Whether a write has succeeded, and no disk has it although nothing has superseded it.
    pub(crate) fn is_lost(&self, write: &Op) -> bool {
        let nodes = self.run.setup().nodes().filter(|node| self.counts(*node, &write.key));
        let kept: Vec<&Op> = nodes.flat_map(|node| self.kept(node, &write.key)).collect();
        let stands = |later: &&Op| succeeded(later, self.now.position) || kept.contains(later);
        succeeded(write, self.now.position)
            && !kept.contains(&write)
            && !self.writes(&write.key).into_iter().filter(stands).any(|later| self.supersedes(later, write))
    }

    /// Whether the checker reports a lost write, and one of those that it names.
    pub(crate) fn reported_lost(&self) -> Option<String> {
        let mut verdicts = self.run.judge(self.now.position).into_iter();
        verdicts
            .find(|found| found.claim == Claim::NoLostWrites && found.verdict == Verdict::Broken)?
            .ops
            .pop()
    }

    /// The tokens at which a walk from the key meets its replicas: the first N distinct nodes clockwise, or as many in each
    /// datacenter as it keeps copies.
    pub(crate) fn walk(&self, key: &Key) -> Vec<(u64, NodeId)> {
        let (ring, setup) = (self.now.plan.ring(), self.run.setup());
        let mut tokens: Vec<(u64, NodeId)> =
            ring.tokens().iter().map(|token| (token.position, token.node)).collect();
        tokens.sort_by_key(|(position, _)| position.wrapping_sub(ring.position(key)));
        let mut met: Vec<(u64, NodeId)> = Vec::new();
        for (position, node) in tokens {
            let copies = setup
                .centres
                .iter()
                .find(|centre| centre.nodes.contains(&node))
                .map_or(self.now.config.n, |centre| centre.copies);
            let near = met.iter().filter(|(_, other)| setup.centre(*other) == setup.centre(node)).count();
            if near < copies as usize && met.iter().all(|(_, other)| *other != node) {
                met.push((position, node));
            }
        }
        met
    }

    pub(crate) fn replicas(&self, key: &Key) -> Vec<NodeId> {
        self.walk(key).into_iter().map(|(_, node)| node).collect()
    }

    /// The preference list that a request's coordinator used last. Preloaded data went to its replicas.
    pub(crate) fn preference(&self, op: &Op) -> Vec<NodeId> {
        let listed =
            self.run.trace().events().iter().flat_map(|event| &event.notes).rev().find_map(
                |note| match note {
                    Note::Coordinates { request, preference, .. } if *request == op.request => {
                        Some(preference.clone())
                    }
                    _ => None,
                },
            );
        listed.unwrap_or_else(|| replies(op))
    }

    /// The nodes whose responses counted although they were not on that list.
    pub(crate) fn fallbacks(&self, op: &Op) -> Vec<NodeId> {
        replies(op).into_iter().filter(|node| !self.preference(op).contains(node)).collect()
    }

    pub(crate) fn messages(&self, op: &Op, kind: Kind) -> Vec<&'a MessageRecord> {
        let all = self.run.trace().messages().iter();
        all.filter(|sent| {
            sent.envelope.message.request() == Some(op.request) && sent.envelope.message.kind() == kind
        })
        .collect()
    }

    /// The nodes that the coordinator sent a request's first messages to.
    pub(crate) fn fan_out(&self, op: &Op) -> Vec<NodeId> {
        let sent = self.messages(op, if op.kind.is_write() { Kind::Write } else { Kind::Read });
        let first = sent.iter().filter(|sent| Some(sent.sent_at) == op.coordinator.map(|(_, since)| since));
        first.map(|sent| sent.envelope.to).collect()
    }

    /// The position at which a request's message of this kind was delivered to a node, if it has been.
    pub(crate) fn delivery(&self, op: &Op, kind: Kind, node: NodeId) -> Option<u64> {
        let fates = self
            .messages(op, kind)
            .into_iter()
            .filter(|sent| sent.envelope.to == node)
            .filter_map(|sent| sent.fate);
        fates.filter(|fate| fate.lost.is_none()).map(|fate| fate.position).find(|at| *at <= self.now.position)
    }

    /// Whether the writes that were sent for a put carry its own version.
    pub(crate) fn is_sent(&self, put: &Op) -> bool {
        self.messages(put, Kind::Write).iter().all(|sent| match &sent.envelope.message {
            Message::Write { versions, .. } => self.writers(Some(versions)).contains(&put),
            _ => false,
        })
    }

    /// Whether a node's copy of a key changed in the event that leads to a position.
    pub(crate) fn changes(&self, position: u64, node: NodeId, key: &Key) -> bool {
        Self::at(self.run, position - 1).stored(node, key) != Self::at(self.run, position).stored(node, key)
    }
}

pub(crate) fn succeeded(op: &Op, by: u64) -> bool {
    op.end_by(by).is_some_and(|end| end.outcome == OpOutcome::Ok)
}

pub(crate) fn replies(op: &Op) -> Vec<NodeId> {
    op.end.as_ref().map(|end| end.replies.to_vec()).unwrap_or_default()
}

pub(crate) fn value(op: &Op) -> Option<&str> {
    if let OpKind::Put(value) = &op.kind { Some(value.as_str()) } else { None }
}

/// The short form of a value that the first workload has written.
pub(crate) fn short_form(value: &str) -> Option<String> {
    value.strip_prefix("load1-").map(|number| format!("v{number}"))
}

/// Whether a value looks like this when it is whole or cut. That of a workload also has a short form.
pub(crate) fn shows(shown: &str, value: &str) -> bool {
    let of_workload = short_form(value);
    let value = of_workload.as_deref().filter(|_| !shown.starts_with("load")).unwrap_or(value);
    match shown.trim_matches(['“', '”']).split('…').collect::<Vec<_>>()[..] {
        [whole] => whole == value,
        [head, tail] => value.starts_with(head) && value.ends_with(tail),
        ["", inner, ""] => value.contains(inner),
        _ => false,
    }
}

/// Whether two nodes both own a key: by the plan that both know, or else by the latest.
pub(crate) fn share(then: &Snapshot, pair: [NodeId; 2], key: &Key) -> bool {
    let [one, other] = pair.map(|node| then.nodes[node.index()].members.plan());
    let owners = match one.filter(|plan| one == other && **plan != then.plan) {
        Some(plan) => {
            let mut earlier = then.clone();
            earlier.plan = plan.clone();
            earlier.owners(key)
        }
        None => then.owners(key),
    };
    pair.iter().all(|node| owners.contains(node))
}

/// The µs of a timestamp such as `5 ms` or `−195 ms`.
pub(crate) fn shown_timestamp(shown: &str) -> Option<i64> {
    let (sign, length) = shown.strip_prefix('−').map_or((1, shown), |length| (-1, length));
    Some(sign * ringside_sim::scenario::span(length).ok()?.as_micros().cast_signed())
}
