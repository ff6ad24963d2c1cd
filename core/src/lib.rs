//! The protocol of a Dynamo-style key-value store as a set of pure state machines.
//!
//! This crate uses no clock, socket, thread or source of randomness: `no_std` makes that a compile error. Your program, the
//! *host*, provides them. It passes requests, messages and the current time to a [`Node`], persists the node's [`Disk`], and
//! delivers the messages in its [`Outbox`]. This host runs three nodes in one loop, and skips ahead to the next timer when
//! idle:
//!
//! ```
//! use ringside_core::*;
//! use std::collections::VecDeque;
//!
//! let cluster = Cluster::new(Config::default(), &["A", "B", "C"])?;
//! let mut disks = vec![Disk::default(); 3];
//! let start = |(id, _)| cluster.start(Start { id, ..Start::default() }, Disk::default());
//! let mut nodes: Vec<Node> = cluster.nodes().map(start).collect::<Result<_, _>>()?;
//!
//! let ask = Ask::Put { value: Value::new("milk"), context: None };
//! let request = Request { id: RequestId(1), key: Key::new("cart"), ask };
//! let mut arrived = VecDeque::from([(NodeId(0), Input::Asked(request))]);
//! let (mut now, mut out) = (Time::ZERO, Outbox::new());
//! let answer = 'run: loop {
//!     let (id, input) = arrived.pop_front().unwrap_or_else(|| {
//!         let wakes = nodes.iter().filter_map(|node| Some((node.next_wake()?.0, node.id())));
//!         let (at, id) = wakes.min().expect("gossip goes on for ever");
//!         now = now.max(at);
//!         (id, Input::Woke)
//!     });
//!     let node = &mut nodes[id.index()];
//!     node.handle(Now::at(now), input, &mut out);
//!     disks[id.index()] = node.disk().clone(); // persist before sending
//!     for item in out.drain() {
//!         match item {
//!             Out::Send(envelope) => arrived.push_back((envelope.to, Input::Delivered(envelope))),
//!             Out::Reply(_, answer) => break 'run answer,
//!             Out::Note(_) => {} // an event for observers
//!         }
//!     }
//! };
//! assert!(matches!(answer.outcome, Outcome::Stored(_)));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The example `three_nodes` does the same over TCP, with the feature `serde`.
//!
//! Start with [`Cluster`], [`Config`] and [`Node`]. [`ring`] and [`version`] hold the data structures, and [`node`] the
//! protocol, with one module per mechanism.
//!
//! # Terms
//!
//! "Dynamo §4.6" refers to a section of the Dynamo paper (DeCandia and others, 2007).
//!
//! | term | meaning |
//! |---|---|
//! | put, get, delete | a client's request; *writes* and *reads* are the messages to replicas |
//! | owner | a node on a key's preference list |
//! | fallback | a node that stands in for an unavailable owner, and stores a hint for it |
//! | `centre`, `zone`, `copies` | datacenter, rack, replication factor of a datacenter |
//! | [`Actor`], boot | one incarnation of a node, and its number |
//! | [`Dot`], mint | the unique id of a write; to issue one |
//! | clock | the [`VersionVector`] of a key |
//! | turn | one call of [`Node::handle`] |
//! | [`Plan`], epoch | the log of membership changes; the number of completed changes |
//! | wish, [`Want`] | an operator's request that a node join, leave, replace another or be removed |
//! | `Giver`, `Owed` | the previous owner of a range; keys that a node has yet to hand over |
//! | [`Note`] | an event for observers, like a structured log entry |
#![no_std]
#![deny(
    clippy::float_arithmetic,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    clippy::cast_possible_wrap,
    clippy::cast_precision_loss
)]
extern crate alloc;

pub mod config;
pub mod few;
pub mod hash;
pub mod id;
pub mod merkle;
pub mod mutant;
pub mod node;
pub mod order;
pub mod random;
pub mod ring;
pub mod time;
pub mod version;

pub use config::{
    Config, ConfigError, Coordination, Counters, Detector, HintHolder, Level, PendingAcks, Quorum,
    ReadFanout, ReadRepair, RuleSet, StreamFrom, Tombstones, Versions,
};
pub use id::{Actor, Key, NodeId, RequestId, Value};
pub use mutant::{Health, Mutant};
pub use node::cluster::{Cluster, ClusterError, Layout, StartError};
pub use node::disk::Disk;
pub use node::failure_detector::FailureDetector;
pub use node::gossip::{Exchange, Gossip};
pub use node::membership::{Founders, Members, Membership, Pulse, Status, Want};
pub use node::message::{Envelope, Kind, Message, Unserved};
pub use node::note::{Ignored, Note, Unwilling};
pub use node::outbox::{Answer, Ask, Out, Outbox, Outcome, Refusal, Request};
pub use node::plan::{Change, Move, Plan};
pub use node::speculation::RoundTrips;
pub use node::transfer::Transfer;
pub use node::{Admin, Input, Node, Start, Wake};
pub use ring::{Ring, Walk};
pub use time::{Now, Span, Time};
pub use version::{Content, Context, Dot, Rules, Siblings, Version, VersionVector, Write};
