//! The binary form of each type, field by field.

use super::Damaged;
use super::code::{Code, Reader, fields, variants};
use crate::check::{Breach, Judged, Judgement};
use crate::model::act::{Act, Carried, Deed, LinkChange, Matcher, NetworkChange, Operation, OperationKind};
use crate::model::capacity::Capacity;
use crate::model::claim::{Claim, Verdict};
use crate::model::lesson::{Deed as LessonDeed, Lesson, Question, Stop, Task, Way};
use crate::model::references::{Hinted, MessageId, OpOutcome};
use crate::model::scenario::{Expectation, Expected, Scenario, Step, When};
use crate::model::setup::{Centre, Network, Setup};
use crate::model::workload::{Workload, WorkloadRole};
use crate::recording::Placed;
use crate::support::delay::{Delay, Delays, Preset};
use crate::support::ratio::Ratio;
use ringside_core::ring::Placement;
use ringside_core::{Detector, Key, Kind, Level, NodeId, Span, Time, Tombstones, Value};

impl Code for NodeId {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        u32::read(from).map(Self)
    }
}

impl Code for MessageId {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        u32::read(from).map(Self)
    }
}

impl Code for Time {
    fn write(&self, out: &mut Vec<u8>) {
        self.as_micros().write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        u64::read(from).map(Self::from_micros)
    }
}

impl Code for Span {
    fn write(&self, out: &mut Vec<u8>) {
        self.as_micros().write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        u64::read(from).map(Self::from_micros)
    }
}

impl Code for Key {
    fn write(&self, out: &mut Vec<u8>) {
        self.as_str().to_owned().write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        String::read(from).map(|text| Self::new(&text))
    }
}

impl Code for Value {
    fn write(&self, out: &mut Vec<u8>) {
        self.as_str().to_owned().write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        String::read(from).map(|text| Self::new(&text))
    }
}

/// The scenario without its lesson, which is stored separately, and without its [extras](super::extras).
impl Code for Scenario {
    fn write(&self, out: &mut Vec<u8>) {
        let Self {
            title,
            about,
            setup,
            until,
            steps,
            expectations,
            lesson: _,
            data: _,
            filler: _,
            challenge: _,
            look: _,
        } = self;
        title.write(out);
        about.write(out);
        setup.write(out);
        until.write(out);
        steps.write(out);
        expectations.write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        Ok(Self {
            title: Code::read(from)?,
            about: Code::read(from)?,
            setup: Code::read(from)?,
            until: Code::read(from)?,
            steps: Code::read(from)?,
            expectations: Code::read(from)?,
            ..Self::default()
        })
    }
}

/// A step without a time is encoded as one that waits for an operation with an empty name, which no operation has.
impl Code for When {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::At(time) => Timing::At(*time),
            Self::After { op, plus } => Timing::After(op.clone(), *plus),
            Self::AfterPrevious(pause) => Timing::After(String::new(), *pause),
        }
        .write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        Ok(match Timing::read(from)? {
            Timing::At(time) => Self::At(time),
            Timing::After(op, pause) if op.is_empty() => Self::AfterPrevious(pause),
            Timing::After(op, plus) => Self::After { op, plus },
        })
    }
}

/// The encoded form of a [`When`].
enum Timing {
    At(Time),
    After(String, Span),
}

/// The marker for datacenters: a 0 in two bytes, which is not the encoding of any number.
const DATACENTERS: [u8; 2] = [0x80, 0];

/// Datacenters are encoded before the names of the nodes, after a marker, and only if there are any. So setups without them
/// keep the bytes of version 1. The ring's options and later fixed settings are [extras](super::extras).
impl Code for Setup {
    fn write(&self, out: &mut Vec<u8>) {
        let Self {
            seed,
            names,
            joiners,
            placement,
            vnodes,
            zones,
            centres,
            config,
            network,
            between,
            sync,
            ..
        } = self;
        seed.write(out);
        if !centres.is_empty() || between.is_some() {
            out.extend(DATACENTERS);
            centres.write(out);
            between.write(out);
        }
        names.write(out);
        joiners.write(out);
        placement.write(out);
        vnodes.write(out);
        zones.write(out);
        config.write(out);
        network.write(out);
        sync.write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        let seed = Code::read(from)?;
        let (centres, between) = if from.skip(&DATACENTERS) { Code::read(from)? } else { (Vec::new(), None) };
        Ok(Self {
            seed,
            centres,
            between,
            names: Code::read(from)?,
            joiners: Code::read(from)?,
            placement: Code::read(from)?,
            vnodes: Code::read(from)?,
            zones: Code::read(from)?,
            config: Code::read(from)?,
            network: Code::read(from)?,
            sync: Code::read(from)?,
            ..Self::default()
        })
    }
}

/// The marker for a client that chooses its node: a 0 in two bytes, which is not the encoding of any length.
const CHOOSES_NODE: [u8; 2] = [0x80, 0];

/// An operation whose client chooses its node begins with a marker. So all others keep the bytes of version 1.
impl Code for Operation {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { id, client, via, chooses_node, key, kind } = self;
        if *chooses_node {
            out.extend(CHOOSES_NODE);
        }
        id.write(out);
        client.write(out);
        via.write(out);
        key.write(out);
        kind.write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        Ok(Self {
            chooses_node: from.skip(&CHOOSES_NODE),
            id: Code::read(from)?,
            client: Code::read(from)?,
            via: Code::read(from)?,
            key: Code::read(from)?,
            kind: Code::read(from)?,
        })
    }
}

impl Code for Capacity {
    fn write(&self, out: &mut Vec<u8>) {
        self.limit().unwrap_or(0).write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        u32::read(from).map(Self::of)
    }
}

/// The marker for a workload that has a role: a 0 in two bytes, which is not the encoding of any number of clients.
const HAS_ROLE: [u8; 2] = [0x80, 0];

/// A workload that has a role begins with a marker. So all others keep the bytes of version 1.
impl Code for Workload {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { clients, rate, keys, zipf, reads, lasts, role } = self;
        if *role != WorkloadRole::Plain {
            out.extend(HAS_ROLE);
            role.write(out);
        }
        clients.write(out);
        rate.write(out);
        keys.write(out);
        zipf.write(out);
        reads.write(out);
        lasts.write(out);
    }
    fn read(from: &mut Reader<'_>) -> Result<Self, Damaged> {
        Ok(Self {
            role: if from.skip(&HAS_ROLE) { Code::read(from)? } else { WorkloadRole::Plain },
            clients: Code::read(from)?,
            rate: Code::read(from)?,
            keys: Code::read(from)?,
            zipf: Code::read(from)?,
            reads: Code::read(from)?,
            lasts: Code::read(from)?,
        })
    }
}

fields! {
    Lesson { number, stops; takeaways, tune }
    Stop { when, name, say, question, task; view, versus }
    Question { ask, choices, answer, because }
    Task { ask, way, done, then }
    LessonDeed { plus, act }
    Centre { name, nodes, copies }
    Network { delay, loss, duplicate }
    Delays { write, ack, read, reply, other }
    Ratio { numerator, denominator }
    Step { when, act, say }
    NetworkChange { delay, loss, duplicate }
    LinkChange { from, to, delay, loss, cut }
    Hinted { holder, owner }
    Matcher { kind, from, to }
    Expectation { at, what }
    Placed { after, at, act }
    Judged { judgements, breaches, tasks }
    Judgement { claim, verdict, owed, ops, nodes, why }
    Breach { claim, position }
}

variants! {
    Way { 0 => Deeds(deeds), 1 => Select(nodes), 2 => Vnodes(vnodes) }
    Placement { 0 => Random, 1 => Even, 2 => Partitions(count) }
    Detector { 0 => Off, 1 => Phi { thousandths }, 2 => Timeout(limit) }
    Tombstones { 0 => Keep, 1 => Grace(span), 2 => AllReplicas }
    Preset { 0 => LnkdSsd, 1 => LnkdDisk, 2 => Ymmr }
    Delay {
        0 => Fixed(span), 1 => Uniform { low, high }, 2 => Exponential { mean },
        3 => Pareto { min, alpha_thousandths }, 4 => Preset(preset),
    }
    WorkloadRole { 0 => Plain, 1 => Limited(capacity), 2 => NewRate, 3 => Extension }
    Timing { 0 => At(time), 1 => After(op, plus) }
    Act {
        0 => Operation(operation), 1 => Crash(node), 2 => Restart(node), 3 => Partition(groups), 4 => Link(change),
        5 => Heal, 6 => Hold(matcher), 7 => Release(matcher), 8 => Drop { matcher, count }, 9 => Set(change), 10 => Note,
        11 => Wipe(node), 12 => RestartOld(node), 13 => Pause(node), 14 => Resume(node), 15 => Slow { node, factor },
        16 => Duplicate { matcher, count }, 17 => Replay { matcher, count }, 18 => Corrupt { matcher, count },
        19 => Skew { node, by }, 20 => Drift { node, millionths }, 21 => Workload(load), 22 => StopWorkloads, 23 => Network(change),
        30 => Repair(node),
        40 => Join(node), 41 => Leave(node), 42 => Abort(node), 43 => Replace { dead, new }, 44 => Remove(node),
        50 => ToMessage { message, deed },
    }
    Deed { 0 => Deliver, 1 => Drop, 2 => Hold, 3 => Release, 4 => Duplicate }
    OperationKind {
        0 => Get, 1 => Put { value, context }, 2 => Delete { context },
        3 => GetAt { level }, 4 => PutAt { level, value, context }, 5 => DeleteAt { level, context },
    }
    Level {
        0 => Count(count), 1 => One, 2 => Quorum, 3 => All, 4 => LocalOne, 5 => LocalQuorum, 6 => EachQuorum, 7 => Any,
    }
    Carried { 0 => Session, 1 => Nothing, 2 => Of(op) }
    Kind {
        0 => Write, 1 => WriteAck, 2 => Read, 3 => ReadReply, 4 => Forward, 5 => Repair, 6 => RepairAck, 7 => Hint,
        8 => HintAck, 9 => Merkle, 10 => Gossip, 11 => Transfer, 12 => TransferAck, 13 => Collect, 14 => CollectAck,
    }
    Expected {
        0 => Operation { id, outcome, values, replies, hinted }, 1 => Claim { claim, verdict },
        2 => Stored { key, node, values }, 3 => Hints(held),
    }
    OpOutcome { 0 => Ok, 1 => Failed, 2 => Unknown }
    Claim {
        0 => FreshReads, 1 => ReadYourWrites, 2 => MonotonicReads, 3 => Linearizable, 4 => NoLostWrites, 5 => UniqueDots,
        6 => CausalSiblings, 7 => Convergence, 8 => NoResurrection, 9 => RingAgreement, 10 => HintConservation,
    }
    Verdict { 0 => Holds, 1 => Broken, 2 => NotApplicable }
}
