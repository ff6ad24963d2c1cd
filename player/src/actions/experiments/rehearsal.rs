//! A copy of the run, on which an experiment is simulated before it is played.

use crate::playback::outcome::settled;
use ringside_core::{Key, NodeId, RequestId, Span, Time, Value};
use ringside_scene::Performed;
use ringside_sim::lesson::Spot;
use ringside_sim::trace::OpKind;
use ringside_sim::{
    Act, Carried, Cursor, Op, OpOutcome, Operation, OperationKind, Recording, Setup, Snapshot, Trace,
};

/// The values that experiments write, in turn.
pub(super) const VALUES: [&str; 7] = ["tea", "jam", "rice", "figs", "oats", "salt", "kale"];
/// The longest that an experiment waits for anything, in simulated time.
const PATIENCE: Span = Span::from_secs(120);

pub(super) struct Rehearsal {
    recording: Recording,
    here: Spot,
    /// The spot after the experiment's opening actions, where playback starts.
    begun: Spot,
    /// The last position that may be simulated. It bounds how long the page blocks.
    limit: u64,
    cursor: Cursor,
    /// The client on the smaller side of a partition.
    pub(super) other_client: String,
}

impl Rehearsal {
    pub(super) fn new(recording: Recording, here: Spot, events: u64, other_client: String) -> Self {
        Self {
            recording,
            here,
            begun: here,
            limit: here.position + events,
            cursor: Cursor::default(),
            other_client,
        }
    }

    /// A copy, for an attempt that may be given up.
    pub(super) fn fork(&self) -> Self {
        Self {
            recording: self.recording.clone(),
            cursor: Cursor::default(),
            other_client: self.other_client.clone(),
            ..*self
        }
    }

    /// The run, the position from which to play it, and that of the outcome.
    pub(super) fn finish(self) -> (Recording, u64, u64) {
        (self.recording, self.begun.position, self.here.position)
    }

    pub(super) const fn trace(&self) -> &Trace {
        self.recording.trace()
    }

    pub(super) const fn recording(&self) -> &Recording {
        &self.recording
    }

    pub(super) fn setup(&self) -> &Setup {
        self.recording.setup()
    }

    pub(super) fn has_filler(&self) -> bool {
        self.recording.file().filler() > 0
    }

    /// Marks the beginning of an experiment. If the previous experiment was cut short, marks its end first.
    pub(super) fn begin(&mut self) -> Result<(), String> {
        let acts = self.recording.acts();
        if Performed::is_cut_short(&acts[..acts.partition_point(|placed| placed.after < self.here.position)])
        {
            self.act(Act::Note)?;
        }
        self.act(Act::Note)
    }

    /// Carries out an experiment between the two notes that mark it.
    pub(super) fn marked(
        &mut self,
        recipe: impl FnOnce(&mut Self) -> Result<(), String>,
    ) -> Result<(), String> {
        self.begin()?;
        recipe(self)?;
        self.act(Act::Note)
    }

    pub(super) fn is_stale(&self, request: RequestId) -> bool {
        self.trace().op(request).is_some_and(|op| self.recording.missed_write(op).is_some())
    }

    /// The position at which the latest request outside a workload was answered, if the answer was stale.
    pub(super) fn stale_answer(&self) -> Option<u64> {
        let mut begun = self.trace().ops().iter().rev().filter(|op| op.start_at <= self.here.position);
        let last = begun.find(|op| !op.is_of_workload()).filter(|op| self.is_stale(op.request))?;
        last.end.as_ref().map(|end| end.position)
    }

    pub(super) const fn here(&self) -> Spot {
        self.here
    }

    pub(super) fn snapshot(&mut self) -> Snapshot {
        self.recording.snapshot_from(&mut self.cursor, self.here.position)
    }

    pub(super) fn act(&mut self, act: Act) -> Result<(), String> {
        let Spot { position, at } = self.here;
        self.recording = self.recording.branch(position, at, act)?;
        if at == self.begun.at {
            self.begun.position = position + 1;
        }
        self.here = Spot { position: position + 1, at: self.trace().time_of(position + 1) };
        self.cursor = Cursor::default();
        Ok(())
    }

    /// Passes one event, unless it comes after `until`. Returns whether it did.
    pub(super) fn step(&mut self, until: Time) -> Result<bool, String> {
        let position = self.here.position + 1;
        if position > self.limit {
            return Err("This cluster is too large or too busy for the experiment. Use fewer nodes, or stop the workload.".to_owned());
        }
        self.recording.run_on(position.saturating_sub(self.recording.len()));
        let at = self.trace().time_of(position);
        let passes = position <= self.recording.len() && at <= until;
        if passes {
            self.here = Spot { position, at };
        }
        Ok(passes)
    }

    /// Lets a moment pass, so that the next action is narrated apart from the last.
    pub(super) fn wait_a_moment(&mut self) -> Result<(), String> {
        self.wait_until(self.here.at + Span::from_millis(1))
    }

    /// Begins the experiment later. Call this before its first action.
    pub(super) fn postpone(&mut self, by: Span) -> Result<(), String> {
        self.wait_until(self.here.at + by)?;
        self.begun = self.here;
        Ok(())
    }

    pub(super) fn wait_until(&mut self, until: Time) -> Result<(), String> {
        while self.step(until)? {}
        self.here.at = self.here.at.max(until);
        Ok(())
    }

    /// Waits until `wanted` holds. If it does not within [`PATIENCE`], rewinds to where the wait began and returns false.
    pub(super) fn wait_for(&mut self, wanted: impl Fn(&Snapshot, &Trace) -> bool) -> Result<bool, String> {
        let from = self.here;
        // The cost of a snapshot grows with the cluster, so a large cluster is checked less often.
        let stride = self.recording.setup().names.len().div_ceil(16).pow(2);
        while !wanted(&self.snapshot(), self.trace()) {
            let before = self.here;
            for _ in 0..stride {
                self.step(from.at + PATIENCE)?;
            }
            if self.here == before {
                self.here = from;
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The context of the key's latest successful answer that was not stale. A write with it supersedes what the visitor last saw. During a
    /// partition, requests through nodes that `via` cannot reach are ignored, so their writes stay concurrent.
    pub(super) fn context(&self, key: &Key, via: NodeId, now: &Snapshot) -> Carried {
        let apart = |op: &Op| now.is_split() && !now.reachable(via, op.via);
        let answered = |op: &&Op| {
            op.key == *key
                && !apart(op)
                && op.end_by(self.here.position).is_some_and(|end| end.outcome == OpOutcome::Ok)
                && !self.is_stale(op.request)
        };
        let last = self.trace().requests().iter().rev().find(answered);
        last.filter(|op| !op.is_of_workload()).map_or(Carried::Session, |op| Carried::Of(op.id.clone()))
    }

    /// Puts the next of [`VALUES`], so that the value differs from the last few.
    pub(super) fn put(
        &mut self,
        client: &str,
        via: NodeId,
        key: &Key,
        context: Carried,
    ) -> Result<RequestId, String> {
        self.send(self.next_put(client, via, key, context))
    }

    pub(super) fn next_put(&self, client: &str, via: NodeId, key: &Key, context: Carried) -> Operation {
        let mut begun = self.trace().ops().iter().rev().filter(|op| op.start_at <= self.here.position);
        let last = begun.find_map(|op| {
            VALUES.iter().position(|known| matches!(&op.kind, OpKind::Put(value) if value.as_str() == *known))
        });
        let value = Value::new(VALUES[last.map_or(0, |last| last + 1) % VALUES.len()]);
        self.operation(client, via, key, OperationKind::Put { value, context })
    }

    pub(super) fn get(&mut self, client: &str, via: NodeId, key: &Key) -> Result<RequestId, String> {
        self.send(self.operation(client, via, key, OperationKind::Get))
    }

    fn operation(&self, client: &str, via: NodeId, key: &Key, kind: OperationKind) -> Operation {
        Operation {
            id: self.recording.next_op_id(),
            client: client.to_owned(),
            via,
            chooses_node: false,
            key: key.clone(),
            kind,
        }
    }

    pub(super) fn send(&mut self, operation: Operation) -> Result<RequestId, String> {
        self.act(Act::Operation(operation))?;
        self.recording.mark_picked([self.recording.acts().len() - 1]);
        Ok(self.trace().ops().last().expect("it was just asked").request)
    }

    /// Waits for the latest request of a key, so that the next one is not concurrent with it.
    pub(super) fn settle_latest(&mut self, key: &Key) -> Result<(), String> {
        let mut begun = self.trace().requests().iter().rev().filter(|op| op.start_at <= self.here.position);
        let latest = begun.find(|op| op.key == *key && !op.is_of_workload());
        latest.map(|op| op.request).map_or(Ok(()), |request| self.settle(request))
    }

    /// Waits until a request is answered, and no longer.
    pub(super) fn await_answer(&mut self, request: RequestId) -> Result<(), String> {
        let until = self.here.at + PATIENCE;
        while self.trace().op(request).is_some_and(|op| op.end_by(self.here.position).is_none())
            && self.step(until)?
        {}
        Ok(())
    }

    /// Waits until a request is answered and its messages have arrived.
    pub(super) fn settle(&mut self, request: RequestId) -> Result<(), String> {
        let from = self.here.position;
        self.wait_for(|snapshot, trace| {
            trace.op(request).is_some_and(|op| {
                op.end_by(snapshot.position).is_some()
                    && op.sent.iter().all(|id| !snapshot.under_way.contains(id))
            })
        })?;
        // A held message never arrives, so the wait above may have rewound. The clock then goes to where the request is `settled`.
        if let Some(position) = self
            .trace()
            .op(request)
            .filter(|_| self.here.position == from)
            .and_then(|op| settled(&self.recording, op))
        {
            self.wait_until(self.trace().time_of(position))?;
        }
        Ok(())
    }
}
