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
    [request(), vec![level.or("that of the cluster").see("model.md#levels")]].concat()
}

fn request() -> Vec<Key> {
    vec![
        Key::new("id", Shape::Text, "\"w1\"", "A name by which other keys refer to the request.")
            .or("`op1`, `op2` …"),
        Key::new("key", super::CONTENT, "\"cart\"", "The key."),
        Key::new("via", NODE, "\"A\"", "The node that the client asks.").or("the first live replica"),
        Key::new("client", Shape::Text, "\"alice\"", "The client that sends the request.").or("`client`"),
    ]
}

fn delete() -> Vec<Key> {
    let context = Key::new(
        "context",
        OP,
        "\"none\"",
        "For a put or a delete: the `id` of the request whose result it has seen. With `\"none\"`, it has seen nothing, so under version vectors it replaces nothing.",
    );
    let level = Key::new("w", WRITES, "\"quorum\"", "How many acks this put or delete waits for.");
    let level = level.or("that of the cluster").see("model.md#levels");
    [request(), vec![level, context.or("everything that this client has received for the key")]].concat()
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
    [delete(), vec![Key::new("value", super::CONTENT, "\"milk\"", "The value of a put.")]].concat()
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
            "Stops the node. It loses its pending requests and unsynced writes, and keeps its disk.",
        ),
        Key::new(
            "restart",
            DISK,
            "\"A\"",
            "Starts a node that is down. With `{ node = \"A\", disk = \"old\" }`, its disk is restored to what it held at its last start.",
        ),
        Key::new("wipe", NODE, "\"A\"", "Restarts the node with an empty disk."),
        Key::new(
            "pause",
            NODE,
            "\"A\"",
            "Freezes the node. Its messages, requests and timers wait, but its clients still time out.",
        ),
        Key::new("resume", NODE, "\"A\"", "Ends a pause. The node first handles what has waited."),
        Key::new(
            "slow",
            Shape::Table(slow),
            "{ node = \"A\", factor = 10 }",
            "Multiplies the delay of its messages in both directions, by a whole number. `factor = 1` ends that.",
        ),
        Key::new(
            "skew",
            Shape::Table(skew),
            "{ node = \"A\", by = \"-50ms\" }",
            "Moves its wall clock. Several such steps add up.",
        ),
        Key::new(
            "drift",
            Shape::Table(drift),
            "{ node = \"A\", rate = \"100ppm\" }",
            "Makes its wall clock run faster or slower, by up to 100 %. `rate = \"0%\"` ends that.",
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
        Key::new("join", NODE, "\"F\"", "F becomes a member. It need not be listed in `nodes`."),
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
        Key::new(
            "abort",
            NODE,
            "\"F\"",
            "Cancels the pending change for F, unless that has already taken effect.",
        ),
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
            "Splits the network into these groups, replacing any earlier partition. Nodes that are not listed form one more group.",
        ),
        Key::new(
            "link",
            Shape::Table(link),
            "{ from = \"A\", to = \"B\", cut = true }",
            "Changes the link from one node to another, in that direction only. It takes `cut`, `loss` and `delay`.",
        ),
        Key::new("heal", Shape::True, "true", "Ends the partition, and restores all links."),
        Key::new(
            "network",
            Shape::Table(live_network),
            "{ loss = \"5%\" }",
            "Changes `delay`, `loss` or `duplicate` of `[network]`. A `link` overrides it, and `heal` does not undo it.",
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
        Key::new(
            "hold",
            SOME,
            "{ kind = \"write\", to = \"B\" }",
            "Holds back all matching messages from now on.",
        ),
        Key::new(
            "release",
            SOME,
            "{}",
            "Ends the matching holds, and sends their messages in order. `{}` matches all.",
        ),
        Key::new("deliver", Shape::Table(message), "{ message = 17 }", "Delivers that message at once."),
        Key::new("drop", COUNTED, "{ kind = \"write\" }", "Loses the next matching message."),
        Key::new("duplicate", COUNTED, "{ kind = \"write\" }", "Sends the next matching message twice."),
        Key::new(
            "replay",
            Shape::Table(counted),
            "{ kind = \"write\" }",
            "Sends the latest matching message again, even if it was delivered or lost.",
        ),
        Key::new(
            "corrupt",
            Shape::Table(counted),
            "{ kind = \"write\" }",
            "Corrupts the next matching message, so that its receiver discards it.",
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
                "How many messages; at most 1,000 for `replay`. `hold` and `release` take no count.",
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
pub fn others() -> Vec<Key> {
    const LOAD: Shape = Shape::Any(&[Shape::Table(workload), Shape::Words(|| vec!["stop"])]);
    vec![
        Key::new("workload", LOAD, "{ rate = 100, for = \"2s\" }", "Starts sending many requests."),
        Key::new(
            "set",
            Shape::Table(set),
            "{ r = 1 }",
            "Changes settings of `[cluster]`, from the next request on.",
        ),
        Key::new(
            "repair",
            NODE,
            "\"A\"",
            "Starts anti-entropy between A and each node with which it shares keys.",
        ),
        Key::new("note", Shape::True, "true", "Does nothing. Use it for a step that has only a `say`."),
    ]
}

/// The keys of a workload.
#[must_use]
pub fn workload() -> Vec<Key> {
    let count = |most: u32| Shape::Number(1, most.into());
    vec![
        Key::new("clients", count(Workload::MAX_CLIENTS), "4", "How many clients take turns, up to 10,000.")
            .see("model.md#client-routing")
            .or("1"),
        Key::new(
            "rate",
            count(Workload::MAX_RATE),
            "100",
            "Requests a second of all clients together, evenly spaced. It is required.",
        ),
        Key::new(
            "keys",
            count(Workload::MAX_KEYS),
            "10",
            "How many keys, up to 1,000,000. They are named `key1`, `key2` and so on.",
        )
        .or("1"),
        Key::new(
            "zipf",
            Shape::Form("an exponent from 0.001 to 10, such as 0.99"),
            "0.99",
            "The exponent of Zipf's law, 0.001 to 10. The higher it is, the more requests go to `key1`.",
        )
        .or("uniform"),
        Key::new("reads", RATIO, "\"90%\"", "The share of gets. The other requests are puts.").or("\"50%\""),
        Key::new("for", TIME, "\"2s\"", "How long it lasts. It is required."),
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
