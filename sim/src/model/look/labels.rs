//! The one table of built-in labels. Scenario files name a label by its English text, so a released text must not change.

use crate::model::challenge::Tunable;
use crate::model::tune::{Knob, Tune};

/// The labels of pictures. A word in braces is a placeholder.
#[rustfmt::skip]
const LABELS: &[&str] = &[
    // Requests and answers.
    "client", "client {n}", "workload", "put", "get", "delete", "put {value}", "get {key}", "delete {key}",
    "put {key} = {value}", "ok", "ok, returns {value}", "not found", "failed", "timeout", "stale", "older",
    "missed the tombstone", "misses {value}", "misses the delete",
    "ok, kept beside {value}", "ok, as a sibling", "ok, but {value} wins", "ok, but discarded", "kept beside", "lost to",
    // Consistency levels.
    "one", "quorum", "all", "local-one", "local-quorum", "each-quorum", "any",
    // What a node holds.
    "nothing", "deleted", "{n} siblings", "hint", "hint for {node}", "1 hint", "1 more hint", "{n} hints",
    "older timestamp", "lost the tie", "a vector covers it",
    // The condition of a node or a link.
    "up", "down", "paused", "joining", "leaving", "left", "removed", "not joined yet", "new", "cut off", "slow",
    "clock {offset}", "{share} lost",
    // A node's part in a request.
    "coordinator", "fallback", "fallback for {node}", "does not count", "late", "acked late", "repaired",
    "acked", "stored", "not asked", "no copy", "{actor} is {node} after a restart",
    // What a node believes.
    "no response from {nodes} last time", "avoids {nodes}", "after a timeout", "suspects {node}: its heartbeat stopped",
    "suspects {nodes}: their heartbeats stopped", "suspected {nodes} at the time", "avoided {nodes}",
    // The verdicts of the ring's panel, each before its shorter wordings.
    "Fresh read", "Fresh", "Stale read", "Stale", "Deleted data came back", "Resurrected data",
    "The get missed the tombstone", "Missed the tombstone", "Missed it", "Older than the last read", "Older read", "Older",
    "The {request} failed", "Failed", "The {request} timed out", "The coordinator crashed", "coordinator down",
    "{n} of {all}", "1 ack", "{n} acks", "1 answer", "{n} answers", "Not stored yet", "Stored", "No node acked",
    "no hint for {nodes}: past the hint window",
    "Which replica is up?", "Who is up?", "probing", "{request}: no coordinator yet", "waiting",
    "Each key has one owner", "One owner",
    // Its tally, and its worst case.
    "for {node}", "ack lost", "reply lost", "and {n} more",
    "The quorums overlap", "The read is fresh", "A read can be stale", "Can be stale", "Requests fail", "Fails", "replica", "old",
    // Failure detection and gossip on the ring.
    "last heartbeat of {node}", "last heartbeat", "suspicion", "none yet", "no. {n}", "just now", "{time} ago",
    "{node}’s heartbeat", "heartbeat", "heard of {nodes} from {senders}", "heard from {nodes}",
    // Anti-entropy on the ring.
    "shared", "range differs", "range differed", "range matches", "range matched", "root", "level {n}", "empty",
    "root hashes of {keys}", "no shared key", "0 shared", "{keys} skipped", "{n} of {all} differs", "{n} of {all} differ",
    "They share {keys}", "{n} sent", "{keys} compared: {which} differed", "Each parent is a hash of its children",
    "The exchange broke off", "{node} also compares with {nodes}", "{node} also compared with {nodes}",
    // Transfers on the ring.
    "new for {node}", "new replicas", "N is rising to {n}", "N is now {n}", "1 copy", "{n} copies", "{copies} staying",
    "{copies} stayed", "{n} to be moved", "{n} moved", "{n} to be added", "{n} added", "{n} to go", "keeps {n}",
    "to give {n}", "gives {n}", "to get {n}", "gets {n}",
    // Keys on the ring.
    "hash({key})", "{key} at {position}", "on {nodes}", "maps to {nodes}", "lost", "skipped",
    "skipped: {name} again", "Ring, from {key}",
    // Lists and counts.
    "{first} and {last}", "1 node", "{n} nodes", "1 key", "{n} keys",
    // Messages.
    "write", "ack", "read", "reply", "forwarded request", "repair", "repair ack", "gossip message", "hint ack",
    "comparison", "tombstone query", "tombstone reply", "transfer", "transfer ack", "held",
    // The Quorum and Overlap views.
    "worst case", "written: W = {w}", "read: R = {r}", "{client} puts {value}", "{client} deletes {key}",
    "{client} gets {value}", "{client} reads {key}", "in both", "not yet", "was down", "Alice", "Bob", "milk",
    "eggs",
    // The Sequence view.
    "read repair", "hinted handoff", "hint, no change", "anti-entropy", "hashes", "keys", "fetch", "{n} values",
    "probe", "forward", "not served", "gossip", "own copy", "stale copy", "discarded: {reason}", "disk wiped",
    "old snapshot restored", "1 hint expired", "{n} hints expired", "partitioned from {nodes}", "partitioned",
    "split", "{time} later", "tombstone collected", "speculative retry", "expired", "no hint for {nodes}",
    "repair did not run",
    "join", "leave", "removal", "replacement", "new N",
    // Settings that change, and their values. "Quorum" and "Read repair" are also controls.
    "{setting} = {value}", "{n} more settings", "Hinted handoff", "Anti-entropy", "Gossip", "Gossip fan-out",
    "Failure detector", "Tombstones", "Timeout", "Hint window", "Clock limit", "Pending acks", "Stream from",
    "on", "off", "none", "strict", "sloppy", "async", "blocking", "keep", "all replicas", "extra", "count",
    "giver", "every {time}", "for {time}",
    // The Versions view.
    "at {nodes}", "a hint at {nodes}", "no node has it", "won, {place}", "back, {place}", "still {place}",
    "loses, still {place}", "collected", "lost update", "overwritten unseen", "via {node}", "{client}, via {node}",
    "has seen {clock}", "with {clock}",
    // The Rebalancing view.
    "fair share", "unused, still on its disk", "unused",
    // The Merkle trees view.
    "now {hash}", "was {value}", "had none",
    "Suspicion of {node}", "Suspicion of {node} (phi)", "was {hash}", "missing", "{n} hashes", "key list", "request",
    // The Gossip and Members views.
    "{node} is down", "restarted", "knows", "threshold {phi}", "timeout {time}", "actual",
    "Nodes that know", "round", "All know after one round", "All know after {n} rounds",
    "heartbeat {n}", "phi {phi}", "usual gap {time}", "suspects {node}", "suspects", "{node}’s table",
    "{first} to {last}; rows: observers, columns: observed",
    // The Datacenters view.
    "partition", "owns {share}", "{n} nodes, {down} down", "refused", "{have} of {need} available",
    "{have} of {need} in {datacenter}", "{delay} apart", "{from} to {to}: {delay}",
    "{from} to {to}: {delay}, back: {back}", "various delays", "{low} to {high}", "about {mean}", "{least} or more",
    "{one} or {other}",
    // The Charts view.
    "Puts answered within", "Gets answered within", "leaves out {requests}", "{n} earlier", "curves", "since {time}",
    // The count of a workload.
    "1 write lost", "{n} writes lost", "{n} of {all} failed", "{n} of {all} gets stale", "{n} of {all} ok",
    "{n} ok", "{n} stale", "{n} failed", "{n} pending", "1 request a second", "{n} requests a second",
    "{n} of {all} puts failed", "{n} of {all} gets failed", "split brain on {keys}", "{n} overdue", "{n} without an answer", "{count} so far",
    "the first {n} requests", "the first {n} requests, at {rate} a second",
    "{keys} written on both sides", "{keys} written on both sides of the split", "{split}: {n} became siblings", "{split}: {n} kept only one side’s value",
    "1 concurrent write discarded", "{n} concurrent writes discarded",
    "1 failed put may have taken effect", "{n} failed puts may have taken effect", "if answered", "median",
    "No answer yet", "link changed", "network changed", "messages held", "message fault", "clock changed",
    "{from} to {to} cut", "{from} to {to}: {share} lost", "{from} to {to}: delay {delay}", "{link}, both ways",
    "{share} of messages lost", "{share} of messages duplicated", "delay {delay}", "{change} aborted",
    // The rows of a workload's timeline.
    "Requests", "{n} a second", "Puts", "Gets", "99 % within {time}", "slowest {time}", "latency at the coordinator",
    "at the coordinator", "last {time}", "Stale copies", "{n} at {time}", "peak {n}", "hints held", "hints",
    "{n} hints held", "hints, merged by key", "{n} hints, merged by key", "merged hints", "{n} merged hints", "0 since {time}", "overall",
    // The ring and the datacenters under a workload.
    "serves {share}", "served {share}", "% of requests served", "busiest: {node} serves {share}", "idlest: {node}, {share}",
    "shed", "{node} is overloaded", "at the workload’s end",
    "{share} busy", "% busy", "overloaded", "queued", "busiest: {node}, {share}", "{rate} a second, {n} succeed",
    "load slows no node in this model", "{key}: {share}", "key", "some of {n} keys",
    "key that mostly failed for a time", "failing key", "message lost",
    "{n} of {all} sent here failed", "no requests",
    // The headings of the two sides of a comparison. Each shows that side's settings, unless an author replaces it.
    "{left}", "{right}",
    // The scoreboard of a comparison.
    "Lost writes", "Keys with a split brain", "Failed requests", "Requests without an answer", "Stale gets",
    "Stale copies after the workload", "Keys that keep only one side’s value", "Concurrent writes discarded",
    "Gets that returned siblings", "Median of successful puts", "99 % of successful puts within", "Median of successful gets",
    "99 % of successful gets within", "yes", "no", "violated", "not violated", "guaranteed", "not guaranteed",
    "Busiest node", "no limit",
    "Pale rows may differ by chance.", "The numbers also depend on where the tokens fell.",
    "Staleness is not compared: last-write-wins defines it by timestamps.",
    "No request fails or is stale on either side, and no measure differs.",
    // Callouts that have no room.
    "callouts not shown: {n}",
];

/// Labels that no picture shows. They are still accepted in `[words]`, since existing scenario files may replace them.
pub(super) const UNUSED: &[&str] = &[
    "slower than life",
    "1 in {n} requests, slower than life",
    "shares of the last {time}",
    "1 get waited half the timeout to retry; Cassandra retries sooner",
    "{n} gets waited half the timeout to retry; Cassandra retries sooner",
    "answered",
    "acked the {request}",
    "stored the {request}",
    "stored late",
    "answered the {request}",
    "answered late",
    "{node} is up",
];

/// The labels of a player's controls, by the part of the player that has them.
#[rustfmt::skip]
const CONTROLS: [(&str, &[&str]); 7] = [
    ("transport", &["Play", "Pause", "Step back", "Step forward", "Timeline", "Full screen", "Open in Ringside"]),
    ("sliders", &["Quorum", "N", "R", "W"]),
    ("full", &[
        "Request", "Key", "Value", "bread", "Delete", "Click a node to crash or restart it", "Nodes",
        "Node {node}, {condition}", "That did not work:",
    ]),
    ("buttons", &["Put", "Get", "Crash", "Restart", "Crash {name}", "Restart {name}", "Put as {name}", "Get as {name}"]),
    ("lesson", &[
        "Lesson", "This step", "1 step", "{n} steps", "Step {n} of {count}", "Back", "Next", "Skip", "Start again", "Right.",
        "Not quite. The answer is “{answer}”.", "Your turn:", "Done.", "Do it for me", "Virtual nodes", "Select {name}",
        "Selected: {nodes}.", "Not quite: select again.", "Press Next to see the result.", "Not quite.",
        "Not quite: the get returned {found} instead of {wanted}.", "Not quite: the {request} succeeded.",
        "Not quite: the {request} did not succeed.", "Try again.", "Press Back to try again.",
        "But your setting passed by luck: a get can still be stale.",
        "But your setting is less durable: an acknowledged put may be on only {nodes}.",
    ]),
    ("tune", &["Reset", "Position of {name}", "Cases"]),
    ("challenge", &[
        "Challenge", "Requirements", "met", "not met", "Watch", "Your settings", "Sloppy quorum", "Conflicts", "Keep siblings",
        "Last write wins", "Read repair", "Off", "After the answer", "Before the answer", "It cannot be done", "Show a solution",
        "All requirements are met.", "Not quite: it can be done.", "Right: it cannot be done.", "There is no solution.",
        "The author's solution does not work.",
    ]),
];

/// The labels of the controls with which a reader changes what `tune` names.
#[must_use]
pub fn controls_to_tune(tune: Tune) -> Vec<&'static str> {
    let of_knob = |knob| -> &[&'static str] {
        match knob {
            Knob::Setting(Tunable::N) => &["N"],
            Knob::Setting(Tunable::R) => &["R"],
            Knob::Setting(Tunable::W) => &["W"],
            Knob::Case => &[],
            Knob::Setting(Tunable::Quorum) => &["Sloppy quorum"],
            Knob::Setting(Tunable::Versions) => &["Conflicts", "Keep siblings", "Last write wins"],
            Knob::Setting(Tunable::ReadRepair) => {
                &["Read repair", "Off", "After the answer", "Before the answer"]
            }
            Knob::Nodes => &["Nodes"],
            Knob::Vnodes => &["Virtual nodes"],
            Knob::Tokens if tune.has(Knob::Keys) => &[],
            Knob::Keys | Knob::Tokens => &["Position of {name}"],
            Knob::Down => &["Node {node}, {condition}", "Crash {name}", "Restart {name}"],
        }
    };
    let cases = tune.has(Knob::Case).then_some("Cases");
    tune.knobs()
        .flat_map(of_knob)
        .copied()
        .chain(cases)
        .chain((!tune.is_empty()).then_some("Reset"))
        .collect()
}

/// The labels of a player's controls, given the value of its `controls` option. A player of a cluster with datacenters also has
/// buttons in its picture.
#[must_use]
pub fn controls(controls: &str, has_datacenters: bool) -> Vec<&'static str> {
    let has = |part: &str| match part {
        "transport" => controls != "sliders",
        "sliders" => matches!(controls, "sliders" | "full"),
        "buttons" => has_datacenters || controls == "full",
        _ => controls == part,
    };
    CONTROLS.iter().filter(|(part, _)| has(part)).flat_map(|(_, labels)| labels.iter().copied()).collect()
}

/// All labels: those of pictures, then those of controls.
pub fn all() -> impl Iterator<Item = &'static str> {
    LABELS.iter().chain(CONTROLS.iter().flat_map(|(_, labels)| labels.iter())).copied()
}
