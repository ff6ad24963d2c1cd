//! The trace of `ringside run --trace`: every event of a run, one JSON object per line.

mod membership;
mod notes;
mod tombstones;

pub(crate) use membership::unwilling;

use crate::metrics::ms;
use ringside_core::{Kind, NodeId, RequestId, Siblings, Span, Wake};
use ringside_sim::check::words;
use ringside_sim::vocabulary::{SETTINGS, level_name};
use ringside_sim::wire::encoded_bytes;
use ringside_sim::{
    Act, Carried, ConfigChange, Event, Loss, Matcher, MessageId, Operation, Ratio, Recording, Setup, Trace,
    What, Workload,
};
use serde_json::{Map, Value as Json, json};
use std::io;

/// Converts events to JSON, with names instead of ids.
struct Writer<'a> {
    setup: &'a Setup,
    trace: &'a Trace,
}

/// All events of a run, in order: one JSON object per line, as `ringside run --trace` writes them.
#[must_use]
pub fn lines(recording: &Recording) -> String {
    each_line(recording).collect()
}

/// Writes the lines of [`trace`](crate::trace) one by one, without holding them in memory.
///
/// # Errors
/// Those of `out`.
pub fn write_trace(recording: &Recording, mut out: impl io::Write) -> io::Result<()> {
    each_line(recording).try_for_each(|line| out.write_all(line.as_bytes()))?;
    out.flush()
}

fn each_line(recording: &Recording) -> impl Iterator<Item = String> {
    let writer = Writer { setup: recording.setup(), trace: recording.trace() };
    let events = (1_u64..).zip(recording.trace().events());
    events.map(move |(position, event)| writer.event(position, event).to_string() + "\n")
}

impl Writer<'_> {
    fn event(&self, position: u64, event: &Event) -> Json {
        let mut line = Map::new();
        line.insert("position".to_owned(), json!(position));
        line.insert("at_ms".to_owned(), ms(event.at.as_micros()));
        let what = match &event.what {
            What::Act { step, act, request } => {
                json!({ "event": "act", "step": step, "op": request.map(|request| self.op(request)), "act": self.act(act) })
            }
            What::Asked(_, request) => {
                let act = self.operation(&self.trace.operation_of_workload(*request));
                json!({ "event": "asked", "op": self.op(*request), "act": act })
            }
            What::Delivered(id) => json!({ "event": "delivered", "message": self.message(*id) }),
            What::Waits(id) => json!({ "event": "waits", "message": self.message(*id) }),
            What::Took(node, request) => {
                json!({ "event": "took", "node": self.node(*node), "op": self.op(*request) })
            }
            What::Expired(node, request) => {
                json!({ "event": "expired", "node": self.node(*node), "op": self.op(*request) })
            }
            What::Queued(id) => json!({ "event": "queued", "message": self.message(*id) }),
            What::RequestQueued(node, request) => {
                json!({ "event": "queued", "node": self.node(*node), "op": self.op(*request) })
            }
            What::Lost(id, Loss::Shed) => json!({ "event": "shed", "message": self.message(*id) }),
            What::RequestShed(node, request) => {
                json!({ "event": "shed", "node": self.node(*node), "op": self.op(*request) })
            }
            What::Lost(id, why) => {
                json!({ "event": "lost", "message": self.message(*id), "why": why.name() })
            }
            What::Woke(node, wake) => self.woke(*node, *wake),
            What::GaveUp(request) => json!({ "event": "gave-up", "op": self.op(*request) }),
        };
        if let Json::Object(what) = what {
            line.extend(what);
        }
        let notes: Vec<Json> = event.notes.iter().map(|note| self.note(note)).collect();
        let sent: Vec<Json> = event.sent.iter().map(|id| self.message(*id)).collect();
        let answered: Vec<String> = event.answers.iter().map(|(request, _)| self.op(*request)).collect();
        line.insert("notes".to_owned(), Json::from(notes));
        line.insert("sent".to_owned(), Json::from(sent));
        line.insert("answered".to_owned(), Json::from(answered));
        Json::Object(line)
    }

    fn woke(&self, node: NodeId, wake: Wake) -> Json {
        let mut fields = match wake {
            Wake::TimeLimit(request) => json!({ "why": "time-limit", "op": self.op(request) }),
            Wake::HalfTime(request) => json!({ "why": "half-time", "op": self.op(request) }),
            Wake::SlowRead(request) => json!({ "why": "slow-read", "op": self.op(request) }),
            Wake::Handoff(owner) => json!({ "why": "handoff", "owner": self.node(owner) }),
            Wake::Unanswered(by) => json!({ "why": "unanswered", "by": self.node(by) }),
            Wake::Gossip => json!({ "why": "gossip" }),
            Wake::HintExpiry => json!({ "why": "hint-expiry" }),
            Wake::Transfer => json!({ "why": "transfer" }),
            Wake::Silence => json!({ "why": "silence" }),
            Wake::Collection => json!({ "why": "collection" }),
            Wake::AntiEntropy => json!({ "why": "anti-entropy" }),
            Wake::SecondPass => json!({ "why": "second-pass" }),
        };
        fields["event"] = json!("woke");
        fields["node"] = json!(self.node(node));
        fields
    }

    fn node(&self, node: NodeId) -> &str {
        self.setup.name(node)
    }

    fn nodes(&self, nodes: &[NodeId]) -> Vec<&str> {
        nodes.iter().map(|node| self.node(*node)).collect()
    }

    fn op(&self, request: RequestId) -> String {
        self.trace.op(request).map_or_else(|| format!("request {}", request.0), |op| op.id.clone())
    }

    fn message(&self, id: MessageId) -> Json {
        let record = self.trace.message(id);
        let envelope = &record.envelope;
        json!({
            "id": id.0,
            "kind": envelope.message.kind().name(),
            "from": self.node(envelope.from),
            "to": self.node(envelope.to),
            "op": envelope.message.request().map(|request| self.op(request)),
            "copy_of": record.copy_of.map(|of| of.0),
            "bytes": encoded_bytes(&envelope.message),
        })
    }

    fn operation(&self, operation: &Operation) -> Json {
        let (kind, value) = (operation.kind.name(), operation.kind.value().map(ringside_core::Value::as_str));
        let context = operation.kind.context().map(|carried| match carried {
            Carried::Session => "session",
            Carried::Nothing => "none",
            Carried::Of(id) => id.as_str(),
        });
        let (client, key, via) = (&operation.client, operation.key.as_str(), self.node(operation.via));
        let mut object = json!({ "kind": kind, "client": client, "key": key, "value": value, "via": via, "context": context });
        if let Some(level) = operation.kind.level() {
            object["level"] = json!(level_name(level));
        }
        object
    }

    fn act(&self, act: &Act) -> Json {
        match act {
            Act::Operation(operation) => self.operation(operation),
            Act::Restart(node) => json!({ "kind": "restart", "node": self.node(*node), "disk": "kept" }),
            Act::RestartOld(node) => json!({ "kind": "restart", "node": self.node(*node), "disk": "old" }),
            Act::Partition(groups) => {
                let groups: Vec<_> = groups.iter().map(|group| self.nodes(group)).collect();
                json!({ "kind": "partition", "groups": groups })
            }
            Act::Link(change) => {
                let (from, to) = (self.node(change.from), self.node(change.to));
                let loss = change.loss.map(|loss| format!("{}/{}", loss.numerator, loss.denominator));
                let delay = change.delay.map(|delay| format!("{delay:?}"));
                json!({ "kind": "link", "from": from, "to": to, "delay": delay, "loss": loss, "cut": change.cut })
            }
            Act::Heal => json!({ "kind": "heal" }),
            Act::Hold(matcher) => self.matcher("hold", *matcher),
            Act::Release(matcher) => self.matcher("release", *matcher),
            Act::Drop { matcher, count }
            | Act::Duplicate { matcher, count }
            | Act::Replay { matcher, count }
            | Act::Corrupt { matcher, count } => {
                let mut object = self.matcher(act.name(), *matcher);
                object["count"] = json!(count);
                object
            }
            Act::Workload(load) => workload(load),
            Act::StopWorkloads => json!({ "kind": "workload", "stop": true }),
            Act::Network(change) => {
                let ratio = |ratio: Ratio| format!("{}/{}", ratio.numerator, ratio.denominator);
                json!({
                    "kind": "network", "delay": change.delay.map(|delay| format!("{delay:?}")),
                    "loss": change.loss.map(ratio), "duplicate": change.duplicate.map(ratio),
                })
            }
            Act::Replace { dead, new } => {
                json!({ "kind": "replace", "dead": self.node(*dead), "new": self.node(*new) })
            }
            Act::Crash(node)
            | Act::Wipe(node)
            | Act::Join(node)
            | Act::Leave(node)
            | Act::Abort(node)
            | Act::Remove(node)
            | Act::Pause(node)
            | Act::Resume(node) => json!({ "kind": act.name(), "node": self.node(*node) }),
            Act::Slow { node, factor } => {
                json!({ "kind": "slow", "node": self.node(*node), "factor": factor })
            }
            Act::Skew { node, by } => json!({ "kind": "skew", "node": self.node(*node), "by_us": by }),
            Act::Drift { node, millionths } => {
                json!({ "kind": "drift", "node": self.node(*node), "ppm": millionths })
            }
            Act::Set(change) => set(change),
            Act::Repair(node) => json!({ "kind": "repair", "node": self.node(*node) }),
            Act::ToMessage { message, .. } => json!({ "kind": act.name(), "message": message.0 }),
            Act::Note => json!({ "kind": "note" }),
        }
    }

    fn matcher(&self, kind: &str, matcher: Matcher) -> Json {
        let Matcher { kind: of, from, to } = matcher;
        let name = |node: Option<NodeId>| node.map(|node| self.node(node));
        json!({ "kind": kind, "message": of.map(Kind::name), "from": name(from), "to": name(to) })
    }

    fn dots(&self, siblings: &Siblings) -> Vec<String> {
        siblings.versions().iter().map(|version| words::dot(self.setup, version.dot)).collect()
    }

    fn answer(&self, outcome: &ringside_core::Outcome) -> Json {
        use ringside_core::Outcome;
        let versions = |siblings: &Siblings| self.dots(siblings);
        match outcome {
            Outcome::Stored(siblings) => json!({ "stored": versions(siblings) }),
            Outcome::Found(siblings) => json!({ "found": versions(siblings) }),
            Outcome::Refused(_) => json!("refused"),
            Outcome::TimedOut { have, need } => json!({ "timed_out": { "have": have, "need": need } }),
            Outcome::NotRepaired { have, need } => json!({ "not_repaired": { "have": have, "need": need } }),
        }
    }
}

fn workload(load: &Workload) -> Json {
    let reads = format!("{}/{}", load.reads.numerator, load.reads.denominator);
    let zipf = load.zipf.map(|exponent| f64::from(exponent) / 1_000.0);
    json!({
        "kind": "workload", "clients": load.clients, "rate": load.rate, "keys": load.keys, "zipf": zipf,
        "reads": reads, "for_ms": ms(load.lasts.as_micros()),
    })
}

/// The settings that change, by their keys in a scenario file. Durations have the suffix `_ms`.
fn set(change: &ConfigChange) -> Json {
    let time = |time: Span| ms(time.as_micros());
    let often = |often: Option<Span>| often.map_or(json!("off"), time);
    let mut object = json!({
        "kind": "set", "timeout_ms": change.timeout.map(time), "hint_window_ms": change.hint_window.map(time),
        "gossip_ms": change.gossip.map(often), "anti_entropy_ms": change.anti_entropy.map(often),
        "failure_detector": change.failure_detector.map(|detector| detector.to_string()),
    });
    for setting in SETTINGS {
        let name = setting.key.name;
        if object.get(name).or_else(|| object.get(format!("{name}_ms"))).is_none() {
            // Numbers, switches and words are the same in JSON and in a file.
            let value =
                setting.written(change).map(|value| serde_json::from_str(&value).unwrap_or(json!(value)));
            object[name] = json!(value);
        }
    }
    object
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_that_waits_or_is_shed_has_events_of_its_own() {
        let file =
            "ringside = 2\ncluster.capacity = 20\nstep = [{ workload = { rate = 200, for = '200ms' } }]";
        let mut run = Recording::new(ringside_sim::Scenario::parse(file).unwrap());
        run.run_to_end();
        let lines: Vec<Json> = lines(&run).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        for (kind, field) in
            [("queued", "message"), ("queued", "node"), ("shed", "message"), ("shed", "node")]
        {
            assert!(
                lines.iter().any(|line| line["event"] == kind && !line[field].is_null()),
                "{kind} {field}"
            );
        }
        assert!(lines.iter().all(|line| line["event"] != "waits" && line["event"] != "lost"));
    }

    #[test]
    fn a_change_of_any_setting_is_reported() {
        let all = Setup::default().live_settings();
        // Scripts rely on these names. A new setting only adds one.
        let promised = json!({
            "kind": "set", "n": 3, "r": 2, "w": 2, "quorum": "sloppy", "read_repair": "async",
            "hinted_handoff": true, "anti_entropy_ms": 10_000, "gossip_ms": 1_000, "gossip_fanout": 1,
            "failure_detector": "phi 8", "tombstones": "keep", "timeout_ms": 250,
            "hint_window_ms": 10_800_000, "clock_limit": 0, "pending_acks": "extra", "stream_from": "giver",
        });
        for (name, value) in promised.as_object().unwrap() {
            assert_eq!(set(&all)[name], *value, "{name}");
        }
        for setting in SETTINGS {
            let object = set(&setting.only(&all));
            let values = object.as_object().unwrap().values().filter(|value| !value.is_null());
            assert_eq!(values.count(), 2, "the kind and {}: {object}", setting.key.name);
        }
    }
}
