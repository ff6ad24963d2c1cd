//! Every key of a scenario file, table by table.

mod actions;

pub use actions::*;

use crate::model::challenge::Tunable;
use crate::model::claim::{Claim, Verdict};
use crate::model::lesson::Lesson;
use crate::model::look::Side;
use crate::model::preset::Store;
use crate::model::references::OpOutcome;
use crate::model::scenario::Scenario;
use crate::model::setup::Setup;
use crate::model::tune::Knob;
use crate::model::vocabulary::{FIXED_SETTINGS, Key, SETTINGS, Shape};
use ringside_core::merkle::Tree;
use ringside_core::ring::RingOptions;

const TIME: Shape = Shape::Form("a duration, such as \"250ms\"");
/// A node's name that is a whole number needs no quotes.
const NUMBERED: Shape = Shape::Number(0, i64::MAX.unsigned_abs());
const NAME: Shape = Shape::Any(&[Shape::Text, NUMBERED]);
const NAMES: Shape = Shape::List(&NAME);
const NODE: Shape = Shape::Any(&[
    Shape::Form("a node's name, such as \"A\", or its place on a key's walk, such as \"cart#1\""),
    NUMBERED,
]);
const NODES: Shape = Shape::List(&NODE);
const RATIO: Shape = Shape::Form("a ratio, such as \"1/100\" or \"1%\"");
const DELAY: Shape = Shape::Form(
    "\"1ms\", \"uniform 1ms 10ms\", \"exponential 5ms\", \"pareto 1ms 1.5\", \"lnkd-ssd\", \"lnkd-disk\" or \"ymmr\"",
);
const OP: Shape = Shape::Form("an operation's name, such as \"w1\"");
/// The [`Shape::Form`] of any number, for which [`Shape`] has no variant.
pub const DECIMAL: &str = "a number";
/// The `Shape::Form` of a number that is not negative.
pub const UNSIGNED: &str = "a number from 0";
/// A key or a value of the store.
const CONTENT: Shape = Shape::Any(&[Shape::Text, Shape::Form(DECIMAL)]);
const POSITION: Shape = Shape::Form(UNSIGNED);
const VALUES: Shape = Shape::List(&CONTENT);

/// The keys of a file.
#[must_use]
pub fn file() -> Vec<Key> {
    [plain_keys(), tables()].concat()
}

/// The keys of a file that stand above its first table.
fn plain_keys() -> Vec<Key> {
    vec![
        Key::new("ringside", Shape::Number(1, 2), "2", "The version of the format. It is required.")
            .see("#formats"),
        Key::new("title", Shape::Text, "\"A stale read\"", "The title."),
        Key::new("about", Shape::Text, "\"Bob reads too soon.\"", "A description of the scenario."),
        Key::new("lang", Shape::Text, "\"de\"", "The language of your texts, for screen readers and fonts.")
            .see("#words"),
        Key::new(
            "seed",
            Shape::Number(0, i64::MAX.unsigned_abs()),
            "7",
            "The source of all randomness. The same file and seed always give the same run.",
        )
        .or("0"),
        Key::new("until", TIME, "\"2s\"", "When the run ends.")
            .or("once the cluster is quiet")
            .see("model.md#the-end-of-a-run"),
        Key::new(
            "data",
            Shape::Map(&CONTENT),
            "{ cart = \"milk\" }",
            "Keys and values that are stored before the first step.",
        )
        .see("#preloaded-data"),
        Key::new(
            "filler",
            Shape::Number(0, Scenario::MAX_FILLER as u64),
            "1000",
            "How many further keys are stored before the first step.",
        )
        .or("0")
        .see("#preloaded-data"),
    ]
}

/// The tables of a file.
fn tables() -> Vec<Key> {
    vec![
        Key::new("cluster", Shape::Table(cluster), "{ nodes = 5 }", "The nodes and their settings.")
            .see("#cluster"),
        Key::new("ring", Shape::Table(ring), "{ size = 100 }", "Your own positions for tokens and keys.")
            .see("#placing-tokens-and-keys"),
        Key::new("network", Shape::Table(network), "{ loss = \"1%\" }", "Delays, loss and duplicates.")
            .see("#network"),
        Key::new(
            "step",
            Shape::List(&Shape::Table(step)),
            "[]",
            "The requests, faults and changes that happen.",
        )
        .see("#steps"),
        Key::new("expect", Shape::List(&Shape::Table(expectation)), "[]", "What must be true of the run.")
            .see("#expectations"),
        Key::new(
            "lesson",
            Shape::Table(lesson),
            "",
            "Stops at which playback pauses, with questions and tasks.",
        )
        .see("#lessons"),
        Key::new(
            "challenge",
            Shape::Table(challenge),
            "",
            "Requirements that the reader meets by changing settings.",
        )
        .see("#challenges"),
        Key::new("callout", Shape::List(&Shape::Table(callout)), "[]", "Your own notes in the picture.")
            .see("#callouts"),
        Key::new(
            "words",
            Shape::Map(&Shape::Text),
            "{ stale = \"veraltet\" }",
            "Your own texts for built-in labels.",
        )
        .see("#words"),
        Key::new("colours", Shape::Table(colours), "{ ground = \"none\" }", "The colours of the picture.")
            .see("#colours"),
    ]
}

/// The keys of `[cluster]`: the nodes, the settings that a step may change, and those that stay for a whole run.
#[must_use]
pub fn cluster() -> Vec<Key> {
    let mut keys = fixed();
    let rest = keys.split_off(1);
    [keys, set(), rest].concat()
}

/// The keys of `[cluster]` that no step can change.
#[must_use]
pub fn fixed() -> Vec<Key> {
    const NODES: Shape = Shape::Any(&[Shape::Number(1, Setup::MAX_NODES as u64), NAMES]);
    const PRESET: Shape = Shape::Words(|| Store::WORDS.map(|(name, _)| name).to_vec());
    const TOKENS: Shape = Shape::Number(1, Setup::MAX_VNODES as u64);
    const RACKS: Shape = Shape::Map(&Shape::Any(&[Shape::Text, NAMES]));
    const RING: Shape = Shape::Any(&[Shape::Words(|| vec!["tokens", "even"]), Shape::Table(partitions)]);
    let mut keys = vec![
        Key::new("nodes", NODES, "5", "How many nodes, or their names."),
        Key::new(
            "preset",
            PRESET,
            "\"cassandra\"",
            "A store whose settings replace the defaults. Your own keys override them.",
        )
        .see("comparison.md#presets"),
        Key::new(
            "vnodes",
            Shape::Any(&[TOKENS, Shape::Map(&TOKENS)]),
            "8",
            "Tokens per node: one number, or one for each listed node.",
        )
        .see("#ring"),
        Key::new(
            "salt",
            Shape::Number(0, u32::MAX as u64),
            "3",
            "Varies the positions of hashed tokens. `seed` does not move them.",
        ),
        Key::new("merkle", Shape::Table(merkle), "{ width = 2, depth = 2 }", "The shape of Merkle trees.")
            .see("#the-shape-of-merkle-trees"),
        Key::new("partitioning", RING, "\"even\"", "How the ring is divided.").see("#ring"),
        Key::new("racks", RACKS, "{ A = \"r1\" }", "The rack of each node, or the nodes of each rack.")
            .see("#racks"),
        Key::new(
            "datacenters",
            Shape::Map(&NAMES),
            "{ east = [\"A\", \"B\", \"C\"], west = [\"D\", \"E\"] }",
            "The nodes of each datacenter.",
        )
        .see("#datacenters"),
    ];
    keys.extend(FIXED_SETTINGS.iter().map(|setting| setting.key));
    keys
}

/// The keys of `merkle`.
#[must_use]
pub fn merkle() -> Vec<Key> {
    vec![
        Key::new(
            "width",
            Shape::Number(2, Tree::WIDTH as u64),
            "2",
            "The children of each inner node of the tree, 2 to 16.",
        )
        .or("16"),
        Key::new("depth", Shape::Number(1, Tree::DEPTH as u64), "2", "The levels below the root, 1 to 4.")
            .or("4"),
    ]
}

/// The keys of `[ring]`.
#[must_use]
pub fn ring() -> Vec<Key> {
    const TOKENS: Shape = Shape::Map(&Shape::Any(&[POSITION, Shape::List(&POSITION)]));
    vec![
        Key::new(
            "size",
            Shape::Number(2, RingOptions::MAX_SIZE),
            "360",
            "The number of positions, which count from 0.",
        )
        .or("100"),
        Key::new(
            "tokens",
            TOKENS,
            "{ A = 10, B = [30, 70] }",
            "The positions of each node's tokens, with up to three decimals.",
        )
        .or("hashed"),
        Key::new(
            "keys",
            Shape::Map(&POSITION),
            "{ cart = 38 }",
            "The positions of keys, with up to three decimals.",
        )
        .or("hashed"),
    ]
}

/// The keys of a callout.
#[must_use]
pub fn callout() -> Vec<Key> {
    const MOMENT: Shape = Shape::Form("a time, such as \"20ms\", or an operation's name for its end");
    const SIDE: Shape = Shape::Words(|| Side::WORDS.map(|(word, _)| word).to_vec());
    vec![
        Key::new("node", NODE, "\"A\"", "A node to point at."),
        Key::new("token", POSITION, "29", "A token of `[ring]` to point at, by its position."),
        Key::new("key", CONTENT, "\"cart\"", "A key to point at."),
        Key::new("op", OP, "\"w1\"", "A request to point at, by its `id`."),
        Key::new("client", Shape::Text, "\"Bob\"", "A client to point at."),
        Key::new("datacenter", Shape::Text, "\"west\"", "A datacenter to point at."),
        Key::new("text", Shape::Text, "\"in **both** quorums\"", "The text, in which `\\n` breaks the line."),
        Key::new(
            "from",
            MOMENT,
            "\"20ms\"",
            "When it appears: a time, or the `id` of a request for the end of that request.",
        )
        .or("the beginning"),
        Key::new("until", MOMENT, "\"2s\"", "When it disappears, in the same form.").or("never"),
        Key::new("side", SIDE, "\"right\"", "In a comparison, which side has it: `left`, `right` or `both`.")
            .or("\"left\""),
    ]
}

/// The keys of `[colours]`.
#[must_use]
pub fn colours() -> Vec<Key> {
    const COLOUR: Shape = Shape::Form("a hexadecimal colour, such as \"#d62828\"");
    const GROUND: Shape = Shape::Form("a hexadecimal colour, or \"none\" for a transparent figure");
    vec![
        Key::new(
            "nodes",
            Shape::Map(&COLOUR),
            "{ A = \"#d62828\" }",
            "The fill of each listed node, as a hexadecimal colour.",
        ),
        Key::new("ground", GROUND, "\"#ffffff\"", "The background, or `\"none\"` for a transparent one."),
        Key::new("ink", COLOUR, "\"#222222\"", "The colour of text and lines."),
    ]
}

fn partitions() -> Vec<Key> {
    let most = u64::from(ringside_core::ring::Placement::MAX_PARTITIONS);
    vec![Key::new("partitions", Shape::Number(1, most), "64", "Fixed partitions.")]
}

/// The keys of `set`.
#[must_use]
pub fn set() -> Vec<Key> {
    SETTINGS.iter().map(|setting| setting.key).collect()
}

/// The keys of `[network]`.
#[must_use]
pub fn network() -> Vec<Key> {
    const DELAYS: Shape = Shape::Any(&[DELAY, Shape::Table(legs)]);
    let with_legs = |key: Key| if key.name == "delay" { Key { shape: DELAYS, ..key } } else { key };
    let between = Key::new(
        "between",
        Shape::Table(between),
        "{ delay = \"40ms\" }",
        "The delay of messages from one datacenter to another.",
    );
    live_network().into_iter().map(with_legs).chain([between]).collect()
}

fn between() -> Vec<Key> {
    vec![Key::new("delay", DELAY, "\"40ms\"", "How long they take, of whatever kind they are.")]
}

/// The keys of `network` in a step.
#[must_use]
pub(crate) fn live_network() -> Vec<Key> {
    vec![
        Key::new("delay", DELAY, "\"20ms\"", "How long a message takes.").or("\"1ms\""),
        Key::new("loss", RATIO, "\"1%\"", "The share of messages that are lost.").or("\"0\""),
        Key::new(
            "duplicate",
            RATIO,
            "\"1%\"",
            "The share of messages that are sent twice. Each copy has its own delay, and may be lost.",
        )
        .or("\"0\""),
    ]
}

/// The kinds of messages that may have delays of their own.
#[must_use]
pub(crate) fn legs() -> Vec<Key> {
    ["write", "ack", "read", "reply", "other"]
        .map(|leg| Key::new(leg, DELAY, "\"1ms\"", "The delay of these messages.").or("\"1ms\""))
        .to_vec()
}

/// The keys of a step: its time, its caption and its action.
#[must_use]
pub(crate) fn step() -> Vec<Key> {
    [of_every_step(), actions()].concat()
}

/// The keys of a step besides its action.
#[must_use]
pub fn of_every_step() -> Vec<Key> {
    let say = Key::new("say", Shape::Text, "\"Alice puts milk.\"", "The caption, from this step on.");
    let about = "A delay after that request or, without `after`, after the step before this one.";
    let plus = Key::new("plus", TIME, "\"5ms\"", about).or("0 with `after`, otherwise 1 ms");
    [time(), vec![plus, say]].concat()
}

/// The time of a step or a stop.
fn time() -> Vec<Key> {
    vec![
        Key::new("at", TIME, "\"10ms\"", "The time, from the beginning of the run."),
        Key::new("after", OP, "\"w1\"", "The `id` of a request that must have ended, whatever its outcome."),
    ]
}

/// The keys of an expectation.
#[must_use]
pub fn expectation() -> Vec<Key> {
    [vec![Key::new("at", TIME, "\"10ms\"", "When it must be true.").or("at the end")], expected()].concat()
}

/// The keys of an expectation without a time.
#[must_use]
pub(crate) fn expected() -> Vec<Key> {
    const OUTCOME: Shape = Shape::Words(|| OpOutcome::ALL.map(OpOutcome::name).to_vec());
    const CLAIM: Shape = Shape::Words(|| Claim::ALL.map(Claim::name).to_vec());
    const VERDICT: Shape = Shape::Words(|| Verdict::ALL.map(Verdict::word).to_vec());
    const HINTED: Shape = Shape::List(&Shape::Table(hinted));
    vec![
        Key::new("op", OP, "\"r1\"", "The `id` of a request to check."),
        Key::new(
            "outcome",
            OUTCOME,
            "\"ok\"",
            "With `op`: how the request ended, which is `ok`, `failed` or `unknown`.",
        ),
        Key::new(
            "values",
            VALUES,
            "[\"milk\"]",
            "With `op`: what the get returned. With `key`: what the node stores. `[]` means nothing.",
        ),
        Key::new("replies", NODES, "[\"A\", \"B\"]", "With `op`: the nodes whose answers counted."),
        Key::new(
            "hinted",
            HINTED,
            "[{ holder = \"D\", owner = \"B\" }]",
            "With `op`: the hints that the write left.",
        ),
        Key::new("property", CLAIM, "\"linearizable\"", "A property to check.").see("properties.md"),
        Key::new(
            "verdict",
            VERDICT,
            "\"holds\"",
            "With `property`: `holds`, `violated` or `not-applicable`.",
        ),
        Key::new("key", CONTENT, "\"cart\"", "A key to check."),
        Key::new("node", NODE, "\"A\"", "With `key`: the node whose copy is checked."),
        Key::new("hints", Shape::Number(0, u32::MAX as u64), "0", "How many hints all nodes hold together."),
    ]
}

/// The keys of a hint that is expected.
#[must_use]
pub(crate) fn hinted() -> Vec<Key> {
    vec![
        Key::new("holder", NODE, "\"D\"", "The node that keeps it."),
        Key::new("owner", NODE, "\"B\"", "The replica that it is for."),
    ]
}

/// The keys of `[lesson]`.
#[must_use]
pub fn lesson() -> Vec<Key> {
    const KNOBS: Shape = Shape::List(&Shape::Words(|| Knob::all().map(Knob::name).collect()));
    vec![
        Key::new(
            "number",
            Shape::Number(1, Lesson::MAX_NUMBER as u64),
            "4",
            "Its place in a course, 1 to 64. Ringside does not show it.",
        )
        .or("1"),
        Key::new(
            "takeaways",
            Shape::List(&Shape::Text),
            "[\"Quorums overlap if R + W > N.\"]",
            "1 to 5 sentences to remember, shown at the last stop.",
        ),
        Key::new("tune", KNOBS, "[\"r\"]", "What the reader may change at the last stop."),
        Key::new("stop", Shape::List(&Shape::Table(stop)), "[]", "The stops."),
    ]
}

/// The keys of `[challenge]`.
#[must_use]
pub fn challenge() -> Vec<Key> {
    const TUNE: Shape = Shape::List(&Shape::Words(|| Tunable::ALL.map(Tunable::name).to_vec()));
    vec![
        Key::new("tune", TUNE, "[\"r\", \"w\"]", "The settings that the reader may change."),
        Key::new(
            "solution",
            Shape::Text,
            "\"r=2 w=2\"",
            "Settings that meet every need, or `\"none\"` if there are no such settings.",
        ),
        Key::new(
            "because",
            Shape::Text,
            "\"The quorums overlap.\"",
            "Why the solution works, and what it costs.",
        ),
        Key::new("need", Shape::List(&Shape::Table(need)), "[]", "The requirements, 1 to 12."),
    ]
}

/// The keys of a challenge's need.
#[must_use]
pub(crate) fn need() -> Vec<Key> {
    const OPS: Shape = Shape::Any(&[OP, Shape::List(&OP)]);
    let text =
        Key::new("text", Shape::Text, "\"No get is stale\"", "What the reader sees, at most 200 bytes.");
    let widened = |key: Key| if key.name == "op" { Key { shape: OPS, ..key } } else { key };
    [text].into_iter().chain(expectation().into_iter().map(widened)).collect()
}

/// The names of the views that a stop can ask for.
pub(crate) const VIEWS: [&str; 11] = [
    "ring",
    "cluster",
    "quorum",
    "sequence",
    "versions",
    "merkle",
    "gossip",
    "rebalancing",
    "members",
    "charts",
    "overlap",
];

/// The keys of a stop.
#[must_use]
pub fn stop() -> Vec<Key> {
    let text = |name, example, about| Key::new(name, Shape::Text, example, about);
    let stop = vec![
        text("name", "\"Bob asks\"", "The name of its marker on the timeline.").or("such as “Question 1”"),
        text("say", "\"Bob asks too soon.\"", "The caption."),
        Key::new("view", Shape::Words(|| VIEWS.to_vec()), "\"quorum\"", "The view to show.")
            .or("follows the story")
            .see("views.md"),
        text("versus", "\"r=2 w=2\"", "Shows the steps so far beside the same steps under these settings."),
        text("question", "\"What will Bob get?\"", "A question for the reader."),
        Key::new("choices", VALUES, "[\"milk\", \"oat milk\"]", "The possible answers, 2 to 5."),
        Key::new(
            "answer",
            Shape::Number(1, Lesson::MAX_CHOICES as u64),
            "1",
            "The number of the right answer, from 1.",
        ),
        text("because", "\"His replica has it.\"", "Why that answer is right."),
        text("act", "\"Let the reply through.\"", "A task for the reader.").see("#tasks"),
        Key::new(
            "do",
            Shape::List(&Shape::Table(deed)),
            "[{ get = { key = \"cart\" } }]",
            "The actions that solve the task, as in steps. Each may have a `plus`.",
        ),
        Key::new("select", NODES, "[\"cart#1\"]", "Instead of `do`: the nodes that the reader must select."),
        Key::new(
            "vnodes",
            Shape::Number(1, Setup::MAX_VNODES as u64),
            "64",
            "Instead of `do`: the number of tokens per node that the reader must choose.",
        ),
        Key::new(
            "done",
            Shape::Table(expected),
            "{ hints = 0 }",
            "An expectation that must hold once the task is done.",
        ),
        text("then", "\"The hint is gone.\"", "The caption once the task is done."),
    ];
    let plus = Key::new("plus", TIME, "\"5ms\"", "With `after`: a delay after that request.").or("0");
    [time(), vec![plus], stop].concat()
}

/// The keys of an action in `do`.
#[must_use]
pub(crate) fn deed() -> Vec<Key> {
    let plus = Key::new("plus", TIME, "\"5ms\"", "How long after the one before.").or("at once");
    let actions = actions().into_iter().filter(|action| action.name != "note");
    [plus].into_iter().chain(actions).collect()
}
