//! The table of settings. The reader and the writer of files, the schema, links, `set` and `versus` follow from it.
//!
//! A row has a setting's key and type, its meaning, a link to the section of the manual that says more, and the form of its values with their
//! bounds. The default is that of the field which holds the setting.
//!
//! - A `live` setting may change while a cluster runs, and is the field of [`Config`] that its key names. Its row also has its name
//!   on the page, the values that are offered there, and the phrase that describes a change. A number that a level can replace has
//!   the level's field. Digests depend on the order of these rows, so a new one goes at the end. A row with
//!   `home: simulator` is unknown to nodes, and so is no field of [`Config`].
//! - A `fixed` setting stays for a whole run. Its `home` is a field of [`Setup`](crate::Setup) or of that setup's `config`.

use super::forms::{
    ACKS, CAPACITY, DETECTOR, ENTRIES, FANOUT, Form, INTERVAL, REPLICAS, REPLIES, SWITCH, SYNC, TIME,
    TOMBSTONES, word,
};
use super::row::{ALWAYS_HASHED, FixedSetting, Setting, settings, unless_simulated};
use super::{Key, Words, lasting, level, level_name, written_level};
use crate::model::capacity::Capacity;
use crate::model::workload::ClientRouting;
use crate::support::plural;
use ringside_core::config::{
    Config, Coordination, Counters, Detector, HintHolder, PendingAcks, Quorum, ReadFanout, ReadRepair,
    RuleSet, StreamFrom, Tombstones, Versions,
};
use ringside_core::{Level, Span};
use std::hash::{Hash, Hasher};

settings! {
    live {
        n: u32 {
            about: "Replicas per key, in total or per datacenter.",
            see: "#datacenters",
            form: REPLICAS,
            label: "N",
            offered: [],
            said: |n| format!("N = {n}"),
        }
        r: u32 {
            about: "Replies that a get waits for, at most N, or a level.",
            see: "model.md#levels",
            form: REPLIES,
            label: "R",
            offered: [],
            said: |r| format!("R = {r}"),
            level: read_level / "The consistency level of gets, instead of R.",
        }
        w: u32 {
            about: "Acknowledgements that a put waits for, at most N, or a level.",
            see: "model.md#levels",
            form: ACKS,
            label: "W",
            offered: [],
            said: |w| format!("W = {w}"),
            level: write_level / "The consistency level of puts and deletes, instead of W.",
        }
        quorum: Quorum {
            about: "Whether only replicas count towards R and W, or fallbacks too.",
            see: "model.md#quorums",
            form: word(),
            label: "Quorum",
            offered: [Quorum::Strict, Quorum::Sloppy],
            said: said,
        }
        read_repair: ReadRepair {
            about: "When a get repairs stale replicas: after its answer, before it, or never.",
            see: "model.md#read-repair",
            form: word(),
            label: "Read repair",
            offered: [ReadRepair::Off, ReadRepair::Async, ReadRepair::Blocking],
            said: said,
        }
        // With a sloppy quorum, hinted handoff is on whichever value is set. The page then shows the first offered value, “on”.
        hinted_handoff: bool {
            about: "Whether fallbacks keep writes for replicas that are not up. `false` needs a strict quorum.",
            see: "model.md#hinted-handoff",
            form: SWITCH,
            label: "Hinted handoff",
            offered: [true, false],
            said: |on| if on { "hinted handoff" } else { "no hinted handoff" }.to_owned(),
        }
        anti_entropy: Option<Span> {
            about: "How often a node compares its replicas with a peer.",
            see: "model.md#anti-entropy",
            form: INTERVAL,
            label: "Anti-entropy",
            offered: [None, Some(MS_100), Some(SECOND), Some(Span::from_secs(10))],
            said: |every| repeated("anti-entropy", every),
        }
        gossip: Option<Span> {
            about: "How often a node gossips.",
            see: "model.md#gossip",
            form: INTERVAL,
            label: "Gossip",
            offered: [None, Some(MS_100), Some(SECOND)],
            said: |every| repeated("gossip", every),
        }
        gossip_fanout: u32 {
            about: "How many live members a node gossips with per round.",
            see: "model.md#gossip",
            form: FANOUT,
            label: "Gossip fan-out",
            offered: [1, 2, 3],
            said: |members| format!("gossip with {members} at a time"),
        }
        failure_detector: Detector {
            about: "When a node is suspected.",
            see: "model.md#failure-detection",
            form: DETECTOR,
            label: "Failure detector",
            offered: [Detector::Off, phi(3), phi(8), phi(12), Detector::Timeout(Span::from_millis(500))],
            said: |detector| format!("failure detection: {detector}"),
        }
        tombstones: Tombstones {
            about: "When tombstones are collected.",
            see: "model.md#tombstones",
            form: TOMBSTONES,
            label: "Tombstones",
            offered: [Tombstones::Keep, Tombstones::Grace(Span::from_secs(10)), Tombstones::AllReplicas],
            said: |tombstones| match tombstones {
                Tombstones::Keep => "tombstones are kept".to_owned(),
                Tombstones::Grace(span) => format!("tombstones are collected after {}", lasting(span)),
                Tombstones::AllReplicas => "tombstones are collected once all replicas have them".to_owned(),
            },
        }
        timeout: Span {
            about: "How long a coordinator waits for answers.",
            see: "",
            form: TIME,
            label: "Timeout",
            offered: [Span::from_millis(10), Span::from_millis(50), MS_100, Span::from_millis(250), SECOND],
            said: |limit| format!("a timeout of {limit}"),
        }
        hint_window: Span {
            about: "How long a hint is kept. Under Cassandra's rules, how long a node that is down gets hints.",
            see: "model.md#hinted-handoff",
            form: TIME,
            label: "Hint window",
            offered: [SECOND, Span::from_secs(10), Span::from_secs(60), HOUR, HOUR.times(3)],
            said: |window| format!("a hint window of {}", lasting(window)),
        }
        clock_limit: u32 {
            about: "How many entries a version vector keeps; 0 keeps all.",
            see: "model.md#versions",
            form: ENTRIES,
            label: "Clock limit",
            offered: [0, 1, 2, 3, 5, 10],
            said: |entries| match entries {
                0 => "version vectors of any length".to_owned(),
                entries => format!("version vectors of at most {}", plural::count(entries, "entry")),
            },
        }
        pending_acks: PendingAcks {
            about: "Whether the ack of a node that is still receiving the key counts towards W.",
            see: "model.md#membership-changes",
            form: word(),
            label: "Pending acks",
            offered: [PendingAcks::Extra, PendingAcks::Count],
            said: said,
        }
        stream_from: StreamFrom {
            about: "Where a new owner streams a range from: its previous owner, or any owner.",
            see: "model.md#membership-changes",
            form: word(),
            label: "Stream from",
            offered: [StreamFrom::Giver, StreamFrom::Any],
            said: said,
        }
        capacity: Capacity {
            about: "How many reads and writes a node can do in a second.",
            see: "model.md#capacity",
            form: CAPACITY,
            label: "Capacity",
            offered: [],
            said: |capacity| match capacity {
                Capacity::Unlimited => "unlimited capacity".to_owned(),
                Capacity::PerSecond(units) => format!("a capacity of {units} a second"),
            },
            home: simulator,
        }
    }
    fixed {
        versions: Versions {
            about: "How versions are ordered, and conflicts detected.",
            see: "model.md#versions",
            form: word(),
            example: "\"dotted\"",
            home: config.versions,
        }
        counters: Counters {
            about: "Whether a node counts its writes of all keys together, or of each key.",
            see: "model.md#versions",
            form: word(),
            example: "\"per-actor\"",
            home: config.counters,
        }
        read_fanout: ReadFanout {
            about: "Whether a get asks all replicas, or only as many as it needs.",
            see: "model.md#read-fan-out",
            form: word(),
            example: "\"needed\"",
            home: config.read_fanout,
        }
        coordinator: Coordination {
            about: "Whether any node may coordinate a request, or only a replica.",
            see: "model.md#coordinators",
            form: word(),
            example: "\"replica\"",
            home: config.coordinator,
        }
        hint_holder: HintHolder {
            about: "Which node keeps the hint for a replica that misses a write.",
            see: "model.md#hint-holder",
            form: word(),
            example: "\"coordinator\"",
            home: config.hint_holder,
        }
        rules: RuleSet {
            about: "Whose rules apply to timestamps, retries, hints and repairs.",
            see: "model.md#cassandras-rules",
            form: word(),
            example: "\"cassandra\"",
            home: config.rules,
        }
        client_routing: ClientRouting {
            about: "Whether clients stay in their own datacenters, or ask any node.",
            see: "model.md#client-routing",
            form: word(),
            example: "\"any\"",
            home: client_routing,
        }
        sync: Option<Span> {
            about: "How often a node syncs its writes to its disk.",
            see: "model.md#durability",
            form: SYNC,
            example: "\"1s\"",
            home: sync,
        }
    }
}

const MS_100: Span = Span::from_millis(100);
const SECOND: Span = Span::from_secs(1);
const HOUR: Span = Span::from_secs(3_600);

const fn phi(limit: u32) -> Detector {
    Detector::Phi { thousandths: limit * 1_000 }
}

fn said<T: Words>(value: T) -> String {
    value.word().said.to_owned()
}

fn repeated(what: &str, every: Option<Span>) -> String {
    every.map_or_else(|| format!("no {what}"), |every| format!("{what} every {}", lasting(every)))
}
