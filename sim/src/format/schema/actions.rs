//! The actions of steps, with their keys.

use super::{DELAY, NODE, NODES, OP, RATIO, TIME, live_network, set};
use crate::format::action::MAX_COUNT;
use crate::format::fault::MAX_FACTOR;
use crate::model::vocabulary::{Key, READS, Shape, WRITES};
use crate::model::workload::Workload;
use ringside_core::Kind;

/// All actions.
#[must_use]
pub(crate) fn actions() -> Vec<Key> {
    [requests(), node_faults(), members(), network_faults(), messages(), others()].concat()
}

/// Actions that are requests of clients.
#[must_use]
pub fn requests() -> Vec<Key> {
    vec![
        Key::new("put", Shape::Table(put), "{ key = \"cart\", value = \"milk\" }", "Stores a value."),
        Key::new("get", Shape::Table(get), "{ key = \"cart\" }", "Reads a key."),
        Key::new("delete", Shape::Table(delete), "{ key = \"cart\" }", "Deletes a key."),
    ]
}

fn get() -> Vec<Key> {
    let level = Key::new("r", READS, "\"quorum\"", "How many replies this get waits for.");
    [request(), vec![level.or("that of the settings").see("levels")]].concat()
}

fn request() -> Vec<Key> {
    vec![
        Key::new("id", Shape::Text, "\"w1\"", "The name of the operation.").or("`op1`, `op2` …"),
        Key::new("key", super::CONTENT, "\"cart\"", "The key."),
        Key::new("via", NODE, "\"A\"", "The node that is asked.").or("the first live replica"),
        Key::new("client", Shape::Text, "\"alice\"", "The client that sends the request.").or("`client`"),
    ]
}

fn delete() -> Vec<Key> {
    let context = Key::new(
        "context",
        OP,
        "\"none\"",
        "What the write has seen: what that operation returned, or `\"none\"`, which makes it concurrent with everything.",
    );
    let level = Key::new("w", WRITES, "\"quorum\"", "How many acks this write waits for.");
    let level = level.or("that of the settings").see("levels");
    [request(), vec![level, context.or("all that this client received for the key")]].concat()
}

/// The keys of all requests together.
#[must_use]
pub fn of_requests() -> Vec<Key> {
    let only_gets = get().into_iter().filter(|key| key.name == "r");
    put().into_iter().chain(only_gets).collect()
}

/// The keys of a put.
#[must_use]
pub(crate) fn put() -> Vec<Key> {
    [delete(), vec![Key::new("value", super::CONTENT, "\"milk\"", "The value.")]].concat()
}

/// Faults of nodes.
#[must_use]
pub fn node_faults() -> Vec<Key> {
    const DISK: Shape = Shape::Any(&[NODE, Shape::Table(restart)]);
    vec![
        Key::new(
            "crash",
            NODE,
            "\"A\"",
            "Loses requests, timers and unsynced writes; the rest of the disk stays.",
        ),
        Key::new(
            "restart",
            DISK,
            "\"A\"",
            "Starts a node that is down, as a new actor; leaves others alone. With `{ node = \"A\", disk = \"old\" }` it has its disk as of its last start.",
        ),
        Key::new("wipe", NODE, "\"A\"", "Restarts it on an empty disk."),
        Key::new(
            "pause",
            NODE,
            "\"A\"",
            "Halts it: messages, requests and timeouts wait; a crash loses them.",
        ),
        Key::new("resume", NODE, "\"A\"", "Resumes it; queued events run first, in order."),
        Key::new(
            "slow",
            Shape::Table(slow),
            "{ node = \"A\", factor = 10 }",
            "Slows down messages from and to it, to at most an hour; `factor = 1` ends it.",
        ),
        Key::new(
            "skew",
            Shape::Table(skew),
            "{ node = \"A\", by = \"-50ms\" }",
            "Makes its wall clock jump; jumps add up.",
        ),
        Key::new(
            "drift",
            Shape::Table(drift),
            "{ node = \"A\", rate = \"100ppm\" }",
            "Makes its wall clock drift at this rate, from `\"-100%\"` (stopped) to `\"100%\"`; `\"0%\"` ends it.",
        ),
    ]
}

fn node() -> Key {
    Key::new("node", NODE, "\"A\"", "The node.")
}

fn restart() -> Vec<Key> {
    vec![
        node(),
        Key::new("disk", Shape::Words(|| vec!["kept", "old", "empty"]), "\"old\"", "The disk.")
            .or("\"kept\""),
    ]
}

fn slow() -> Vec<Key> {
    vec![
        node(),
        Key::new(
            "factor",
            Shape::Number(1, MAX_FACTOR as u64),
            "10",
            "How many times as long messages take.",
        ),
    ]
}

fn skew() -> Vec<Key> {
    vec![
        node(),
        Key::new(
            "by",
            Shape::Form("a duration, such as \"200ms\" or \"-50ms\""),
            "\"-50ms\"",
            "How far it jumps.",
        ),
    ]
}

fn drift() -> Vec<Key> {
    vec![
        node(),
        Key::new(
            "rate",
            Shape::Form("a rate, such as \"100ppm\" or \"-1%\""),
            "\"100ppm\"",
            "How much faster it runs.",
        ),
    ]
}

/// Actions that change the members.
#[must_use]
pub fn members() -> Vec<Key> {
    vec![
        Key::new(
            "join",
            NODE,
            "\"F\"",
            "F becomes a member; a name that is not among `nodes` is a new node.",
        ),
        Key::new("leave", NODE, "\"B\"", "B hands its keys over and leaves."),
        Key::new(
            "replace",
            Shape::Table(replace),
            "{ dead = \"B\", new = \"F\" }",
            "F takes the place of B, which is down.",
        ),
        Key::new(
            "remove",
            NODE,
            "\"B\"",
            "B, which is down, is removed from the members, and no node takes its place.",
        ),
        Key::new("abort", NODE, "\"F\"", "Cancels the pending change for F, unless it has taken effect."),
    ]
}

fn replace() -> Vec<Key> {
    vec![
        Key::new("dead", NODE, "\"B\"", "The member that is down."),
        Key::new("new", NODE, "\"F\"", "The node that takes its place."),
    ]
}

/// Faults of the network.
#[must_use]
pub fn network_faults() -> Vec<Key> {
    vec![
        Key::new(
            "partition",
            Shape::List(&NODES),
            "[[\"A\", \"D\"], [\"B\", \"C\"]]",
            "Splits the network; nodes in no group form one more; replaces an earlier partition.",
        ),
        Key::new(
            "link",
            Shape::Table(link),
            "{ from = \"A\", to = \"B\", cut = true }",
            "Changes one direction; what is left out stays.",
        ),
        Key::new("heal", Shape::True, "true", "Ends partitions and changes of links."),
        Key::new(
            "network",
            Shape::Table(live_network),
            "{ loss = \"5%\" }",
            "Changes what `[network]` says, for messages sent from now on; what is left out stays.",
        ),
    ]
}

fn link() -> Vec<Key> {
    vec![
        Key::new("from", NODE, "\"A\"", "The sender."),
        Key::new("to", NODE, "\"B\"", "The receiver."),
        Key::new("delay", DELAY, "\"20ms\"", "How long messages take."),
        Key::new("loss", RATIO, "\"1%\"", "The share that is lost."),
        Key::new("cut", Shape::Switch, "true", "Whether nothing passes."),
    ]
}

/// Actions on messages.
#[must_use]
pub fn messages() -> Vec<Key> {
    const SOME: Shape = Shape::Any(&[Shape::Table(matcher), Shape::Table(message)]);
    const COUNTED: Shape = Shape::Any(&[Shape::Table(counted), Shape::Table(message)]);
    vec![
        Key::new("hold", SOME, "{ kind = \"write\", to = \"B\" }", "Messages that match wait."),
        Key::new("release", SOME, "{}", "What it covers goes out in order, each message with a fresh delay."),
        Key::new("deliver", Shape::Table(message), "{ message = 17 }", "That message arrives at once."),
        Key::new("drop", COUNTED, "{ kind = \"write\" }", "The next messages that match are lost."),
        Key::new(
            "duplicate",
            COUNTED,
            "{ kind = \"write\" }",
            "The next messages that match are sent twice.",
        ),
        Key::new(
            "replay",
            Shape::Table(counted),
            "{ kind = \"write\" }",
            "The latest messages that match are sent again, whatever became of them. Copies are not replayed.",
        ),
        Key::new(
            "corrupt",
            Shape::Table(counted),
            "{ kind = \"write\" }",
            "The next messages that match are corrupted, and discarded by their receivers.",
        ),
    ]
}

fn matcher() -> Vec<Key> {
    const KIND: Shape = Shape::Words(|| Kind::ALL.map(Kind::name).to_vec());
    vec![
        Key::new("kind", KIND, "\"write\"", "Messages of this kind.").or("any"),
        Key::new("from", NODE, "\"A\"", "Messages from this node.").or("any"),
        Key::new("to", NODE, "\"B\"", "Messages to this node.").or("any"),
    ]
}

/// The keys of an action on the next or latest messages.
#[must_use]
pub fn counted() -> Vec<Key> {
    [
        matcher(),
        vec![
            Key::new(
                "count",
                Shape::Number(1, MAX_COUNT as u64),
                "3",
                "How many; a replay sends at most 1,000.",
            )
            .or("1"),
        ],
    ]
    .concat()
}

fn message() -> Vec<Key> {
    vec![Key::new(
        "message",
        Shape::Number(0, u32::MAX as u64),
        "17",
        "The number of the message, in the order of sending, from 0.",
    )]
}

/// Actions of other kinds.
#[must_use]
pub(crate) fn others() -> Vec<Key> {
    const LOAD: Shape = Shape::Any(&[Shape::Table(workload), Shape::Words(|| vec!["stop"])]);
    vec![
        Key::new("workload", LOAD, "{ rate = 100, for = \"2s\" }", "Starts many requests, or stops them."),
        Key::new("set", Shape::Table(set), "{ r = 1 }", "Changes settings from the next request on."),
        Key::new("repair", NODE, "\"A\"", "A compares its replicas with those of every peer at once."),
        Key::new("note", Shape::True, "true", "Does nothing: the step only has its `say`."),
    ]
}

/// The keys of a workload.
#[must_use]
pub fn workload() -> Vec<Key> {
    let count = |most: u32| Shape::Number(1, most.into());
    vec![
        Key::new("clients", count(Workload::MAX_CLIENTS), "4", "Clients, which take turns.").or("1"),
        Key::new(
            "rate",
            count(Workload::MAX_RATE),
            "100",
            "Requests a second, evenly spaced, the first one at once.",
        ),
        Key::new("keys", count(Workload::MAX_KEYS), "10", "Keys: `key1`, `key2` …").or("1"),
        Key::new(
            "zipf",
            Shape::Form("an exponent from 0.001 to 10, such as 0.99"),
            "0.99",
            "The exponent of Zipf's law, by which some keys are asked for more often.",
        )
        .or("uniform"),
        Key::new("reads", RATIO, "\"90%\"", "The share of gets; all others put values of their own.")
            .or("\"50%\""),
        Key::new("for", TIME, "\"2s\"", "How long it lasts."),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::schema::{fixed, network};
    use crate::model::scenario::Scenario;

    #[test]
    fn the_example_of_every_action_is_read() {
        for action in actions() {
            let file = format!(
                "ringside = 1\n[[step]]\nat = \"1ms\"\njoin = \"F\"\n[[step]]\nat = \"10ms\"\n{} = {}\n",
                action.name, action.example
            );
            let scenario = Scenario::parse(&file).unwrap_or_else(|error| panic!("{file}{error}"));
            assert_eq!(scenario.steps[1].act.name(), action.name);
        }
    }

    #[test]
    fn the_example_of_every_setting_is_read() {
        for key in fixed().into_iter().chain(network()) {
            let part =
                if network().iter().any(|other| other.name == key.name) { "network" } else { "cluster" };
            let centres = "[cluster]\ncentres = { east = [\"A\", \"B\", \"C\", \"D\"], west = [\"E\"] }\n";
            let others = if key.name == "between" { centres } else { "" };
            let file = format!("ringside = 1\n{others}[{part}]\n{} = {}\n", key.name, key.example);
            assert!(crate::model::scenario::ScenarioFile::parse(&file).is_ok(), "{file}");
        }
    }

    #[test]
    fn the_example_of_every_key_of_an_action_is_read() {
        let first =
            "ringside = 1\n[[step]]\nat = \"1ms\"\nput = { id = \"w0\", key = \"k\", value = \"v\" }\n";
        for action in actions().into_iter().filter(|action| action.name != "set") {
            let keys = action.shape.keys();
            for key in &keys {
                // The keys that the action requires, plus this one.
                let needed = |other: &&Key| {
                    other.name == key.name
                        || (other.name == "node" && action.name == "restart")
                        || action.example.contains(&format!("{} =", other.name))
                };
                let fields: Vec<String> =
                    keys.iter().filter(needed).map(|key| format!("{} = {}", key.name, key.example)).collect();
                let (name, fields) = (action.name, fields.join(", "));
                let file = format!("{first}[[step]]\nat = \"10ms\"\n{name} = {{ {fields} }}\n");
                assert!(Scenario::parse(&file).is_ok(), "{file}{:?}", Scenario::parse(&file));
            }
        }
    }
}
