//! The report of a whole run, and its parts.

mod property;
mod stream;

pub use property::{Property, properties};

use crate::events::unwilling;
use crate::metrics::{Metrics, ms};
use ringside_core::{Content, Key, NodeId, Siblings, Time};
use ringside_sim::challenge::Trial;
use ringside_sim::check::expect::{expect, left};
use ringside_sim::check::words;
use ringside_sim::lesson::{Walked, walk};
use ringside_sim::trace::OpKind;
use ringside_sim::warnings::refusal::{Refusal, explained};
use ringside_sim::warnings::warnings;
use ringside_sim::{Hinted, Judgement, Op, OpOutcome, Recording, ScenarioFile, Setup, Snapshot, Verdict};
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// The version of this format.
const FORMAT: u32 = 1;

/// A whole run.
#[derive(Debug, Serialize)]
pub struct Report {
    format: u32,
    /// The seed that it was run with.
    pub seed: u64,
    ended_ms: Json,
    /// How many events it had.
    pub events: u64,
    /// Its digest: 16 hex digits.
    pub digest: String,
    /// Whether it stopped at its memory limit, before its end.
    pub incomplete: bool,
    ops: Vec<Operation>,
    /// Every property, checked at the end, with what the settings guarantee of it.
    #[serde(rename = "claims")]
    pub properties: Vec<Property>,
    /// The expectations of the scenario, in file order.
    pub expect: Vec<Expected>,
    /// The stops of its lesson, after playing it with every task done.
    pub lesson: Vec<Stopped>,
    /// The check of its challenge, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub challenge: Option<Solvable>,
    /// The nodes at the end.
    pub nodes: Vec<Node>,
    keys: BTreeMap<String, BTreeMap<String, Vec<Stored>>>,
    /// Rejected admin actions.
    pub refused: Vec<Refused>,
    /// Warnings, as sentences: steps that were never reached, quorums that cannot be met.
    pub warnings: Vec<String>,
    metrics: Metrics,
}

/// A client's operation, which may still be pending.
#[derive(Debug, Serialize)]
pub struct Operation {
    /// Its name, unique in a run.
    pub id: String,
    client: String,
    kind: &'static str,
    key: String,
    via: String,
    /// Null if no node coordinated it.
    coordinator: Option<String>,
    start_ms: Json,
    /// This and the outcome are null where the run ended first.
    end_ms: Json,
    outcome: Option<&'static str>,
    /// Whether a get violates `fresh-reads`; null unless it is a get that has succeeded.
    stale: Option<bool>,
    /// What a put wrote; null for a get or a delete.
    value: Option<String>,
    /// What a get returned.
    values: Vec<String>,
    replies: Vec<String>,
    /// Which nodes keep a hint of the write, and for which owners.
    hinted: Vec<Hint>,
    error: Option<String>,
}

/// A property and its verdict.
#[derive(Clone, Debug, Serialize)]
pub struct Claimed {
    /// Its name, such as `fresh-reads`.
    pub claim: &'static str,
    /// `holds`, `broken` or `not-applicable`.
    pub verdict: &'static str,
    /// Whether a violation in this run would be a bug. [`Property::guarantee`] says what the settings guarantee.
    pub owed: bool,
    /// Operations in the order of the story, then nodes.
    pub witness: Vec<String>,
    /// The reason, in sentences.
    pub why: String,
}

/// An expectation, and whether it held.
#[derive(Debug, Serialize)]
pub struct Expected {
    /// The expectation, in words.
    pub what: String,
    /// Whether it held.
    pub holds: bool,
    /// The reason, in sentences.
    pub why: String,
}

/// A stop of a lesson.
#[derive(Debug, Serialize)]
pub struct Stopped {
    /// From 1.
    stop: usize,
    /// Its name.
    pub name: String,
    /// Null if the run never reaches it.
    at_ms: Json,
    /// Whether its task was done; null if it has none.
    pub done: Option<bool>,
    /// The reason, in sentences, where it went wrong.
    pub why: String,
}

/// The check of a challenge.
#[derive(Debug, Serialize)]
pub struct Solvable {
    /// The settings that its author gives as the solution; null if there is none.
    pub solution: Option<String>,
    /// All choices of settings that meet every need; null if there are too many to try, or the story is too long.
    pub solutions: Option<Vec<String>>,
    /// The author's mistake, as a clause; null if there is none.
    pub mistake: Option<String>,
}

impl Solvable {
    /// Checks the challenge of a file; `None` without one.
    #[must_use]
    pub(crate) fn of(file: &ScenarioFile) -> Option<Self> {
        let solution = file.challenge()?.solution.as_ref().map(ToString::to_string);
        let (mistake, solutions) = match Trial::new(file).map(|trial| (trial.check().err(), trial)) {
            // The check has tried every choice.
            Ok((None, _)) if solution.is_none() => (None, Some(Vec::new())),
            Ok((mistake, trial)) => (mistake, trial.solutions()),
            Err(mistake) => (Some(mistake), None),
        };
        let solutions = solutions.map(|all| all.iter().map(ToString::to_string).collect());
        Some(Self { solution, solutions, mistake })
    }
}

/// A rejected admin action.
#[derive(Debug, Serialize)]
pub struct Refused {
    at_ms: Json,
    /// The action, in words.
    pub act: String,
    /// One word, as in the trace.
    why: &'static str,
    /// The reason, as a sentence.
    pub sentence: &'static str,
    /// The same moment as `at_ms`.
    #[serde(skip)]
    pub at: Time,
}

/// A node at the end.
#[derive(Debug, Serialize)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// `up`, `down`, `paused`, `joining`, `leaving` or `left`.
    pub state: &'static str,
    /// Keys it keeps, deleted ones included.
    pub keys: u64,
    /// Hints it keeps for others.
    pub hints: u64,
    /// Tombstones it keeps.
    pub tombstones: u64,
}

#[derive(Debug, Serialize)]
struct Stored {
    /// Null for a tombstone.
    value: Option<String>,
    /// The write that made it.
    dot: String,
    /// The context that write carried.
    context: BTreeMap<String, u64>,
    deleted: bool,
    /// The owner for whom it is kept, where it is a hint.
    #[serde(skip_serializing_if = "Option::is_none")]
    hint_for: Option<String>,
}

#[derive(Debug, Serialize)]
struct Hint {
    holder: String,
    owner: String,
}

impl Hint {
    fn of(setup: &Setup, Hinted { holder, owner }: Hinted) -> Self {
        Self { holder: setup.name(holder).to_owned(), owner: setup.name(owner).to_owned() }
    }
}

impl Refused {
    fn of((Refusal { at, act, why }, sentence): (Refusal, &'static str)) -> Self {
        Self { at_ms: ms(at.as_micros()), act, why: unwilling(why), sentence, at }
    }
}

/// The operations begun within the first `position` events, in order of invocation, each as it was at that position.
#[must_use]
pub fn ops(recording: &Recording, position: u64) -> Vec<Operation> {
    let begun = recording.trace().requests().iter().take_while(|op| op.start_at <= position);
    begun.map(|op| Operation::of(recording, op, position)).collect()
}

impl Report {
    /// The report of the run so far.
    #[must_use]
    pub fn of(recording: &Recording) -> Self {
        let keys = keys(recording.setup(), &recording.snapshot(recording.len())).collect();
        Self { ops: ops(recording, recording.len()), keys, ..Self::summary(recording) }
    }

    /// The report without its lists of operations and keys, which take a third as much memory as the run itself.
    /// [`Report::write_json`] adds them as it writes.
    #[must_use]
    pub fn summary(recording: &Recording) -> Self {
        let setup = recording.setup();
        let end = recording.snapshot(recording.len());
        let expected = expect(recording).into_iter();
        Self {
            format: FORMAT,
            seed: setup.seed,
            ended_ms: ms(recording.ended().as_micros()),
            events: recording.len(),
            digest: format!("{:016x}", recording.digest()),
            incomplete: recording.is_cut_short(),
            ops: Vec::new(),
            properties: properties(recording, recording.len()),
            expect: expected
                .map(|result| Expected { what: result.what, holds: result.holds, why: result.why })
                .collect(),
            lesson: walk(recording.file()).0.into_iter().enumerate().map(Stopped::of).collect(),
            challenge: Solvable::of(recording.file()),
            nodes: nodes(&end),
            keys: BTreeMap::new(),
            refused: explained(recording).into_iter().map(Refused::of).collect(),
            warnings: warnings(recording, &end),
            metrics: Metrics::of(recording, &end),
        }
    }

    /// Whether every expectation held or, where there is none, no guaranteed property is violated; and whether its
    /// lesson can be completed and its challenge is right. An incomplete run is never good.
    #[must_use]
    pub fn is_good(&self) -> bool {
        !self.incomplete
            && self.expectations_hold()
            && self.lesson.iter().all(Stopped::is_good)
            && self.challenge.iter().all(|it| it.mistake.is_none())
    }

    /// Whether every expectation held or, where there is none, no guaranteed property is violated.
    #[must_use]
    pub fn expectations_hold(&self) -> bool {
        if self.expect.is_empty() {
            return self.violated_guarantees().next().is_none();
        }
        self.expect.iter().all(|expected| expected.holds)
    }

    /// The properties that are violated although neither the settings nor a fault explain that, or although they are guaranteed
    /// and none of their exceptions has occurred. What the scenario expects does not matter.
    pub fn violated_guarantees(&self) -> impl Iterator<Item = &Claimed> {
        let is_intact = |claim: &str| {
            self.properties
                .iter()
                .any(|property| property.checked.claim == claim && property.guarantee.is_intact())
        };
        let checked = self.properties.iter().map(|property| &property.checked);
        let violated = checked.filter(|property| property.verdict == Verdict::Broken.name());
        violated.filter(move |property| property.owed || is_intact(property.claim))
    }

    /// The JSON text, on several lines.
    ///
    /// # Panics
    /// Never: plain structs of numbers and texts are JSON.
    #[must_use]
    pub fn to_json(&self) -> String {
        let mut text =
            serde_json::to_string_pretty(self).expect("plain structs of numbers and texts are JSON");
        text.push('\n');
        text
    }
}

impl Stopped {
    fn of((before, walked): (usize, Walked)) -> Self {
        let Walked { name, at, done, why } = walked;
        Self { stop: before + 1, name, at_ms: at.map_or(Json::Null, |at| ms(at.as_micros())), done, why }
    }

    /// Whether playing paused there and its task, if any, was done.
    #[must_use]
    pub fn is_good(&self) -> bool {
        !self.at_ms.is_null() && self.done != Some(false)
    }

    /// When playing paused there.
    #[must_use]
    pub fn at(&self) -> String {
        if self.at_ms.is_null() { "never".to_owned() } else { format!("{} ms", self.at_ms) }
    }
}

impl Operation {
    fn of(recording: &Recording, op: &Op, position: u64) -> Self {
        let setup = recording.setup();
        let end = op.end_by(position);
        let has_read = !op.kind.is_write() && end.is_some_and(|end| end.outcome == OpOutcome::Ok);
        let coordinator = op.coordinator.filter(|(_, since)| *since <= position);
        let returned = end.and_then(|end| end.returned.as_ref()).filter(|_| !op.kind.is_write());
        Self {
            id: op.id.clone(),
            client: op.client.clone(),
            kind: op.kind.name(),
            key: op.key.as_str().to_owned(),
            via: setup.name(op.via).to_owned(),
            coordinator: coordinator.map(|(node, _)| setup.name(node).to_owned()),
            start_ms: ms(op.start.as_micros()),
            end_ms: end.map_or(Json::Null, |end| ms(end.at.as_micros())),
            outcome: end.map(|end| end.outcome.name()),
            stale: has_read.then(|| recording.is_stale(op)),
            value: if let OpKind::Put(value) = &op.kind { Some(value.as_str().to_owned()) } else { None },
            values: returned.map(words::values).unwrap_or_default(),
            replies: end.map(|end| names(setup, &end.replies)).unwrap_or_default(),
            hinted: left(op, position).into_iter().map(|hinted| Hint::of(setup, hinted)).collect(),
            error: op.error_by(position, setup),
        }
    }
}

impl Claimed {
    fn of(setup: &Setup, judgement: Judgement) -> Self {
        let Judgement { claim, verdict, owed, ops, nodes, why } = judgement;
        let witness = ops.into_iter().chain(names(setup, &nodes)).collect();
        Self { claim: claim.name(), verdict: verdict.name(), owed, witness, why }
    }
}

fn names(setup: &Setup, nodes: &[NodeId]) -> Vec<String> {
    nodes.iter().map(|node| setup.name(*node).to_owned()).collect()
}

fn nodes(end: &Snapshot) -> Vec<Node> {
    let deleted = |kept: &Siblings| kept.versions().len() - kept.values().count();
    let nodes = end.nodes.iter().map(|node| Node {
        name: node.name.clone(),
        state: node.state.name(),
        keys: node.store.len() as u64,
        hints: node.hints.len() as u64,
        tombstones: node.store.iter().map(|(_, kept)| deleted(kept) as u64).sum(),
    });
    nodes.collect()
}

/// Every key in order, with its versions by node.
fn keys(setup: &Setup, end: &Snapshot) -> impl Iterator<Item = (String, BTreeMap<String, Vec<Stored>>)> {
    let mut keys = BTreeSet::new();
    for node in &end.nodes {
        keys.extend(node.store.iter().map(|(key, _)| key).chain(node.hints.iter().map(|(_, key, _)| key)));
    }
    keys.into_iter().map(|key| (key.as_str().to_owned(), copies(setup, end, key)))
}

fn copies(setup: &Setup, end: &Snapshot, key: &Key) -> BTreeMap<String, Vec<Stored>> {
    let mut nodes: BTreeMap<String, Vec<Stored>> = BTreeMap::new();
    for node in &end.nodes {
        let own = node.store.get(key).map(|kept| (kept, None));
        let hints = node.hints.of_key(key).map(|(owner, hint)| (&hint.versions, Some(owner)));
        for (kept, owner) in own.into_iter().chain(hints) {
            let stored = kept.versions().iter().map(|version| Stored {
                value: match &version.content {
                    Content::Value(value) => Some(value.as_str().to_owned()),
                    Content::Tombstone => None,
                },
                dot: words::dot(setup, version.dot),
                context: words::context(setup, &version.seen).into_iter().collect(),
                deleted: version.content == Content::Tombstone,
                hint_for: owner.map(|owner| setup.name(owner).to_owned()),
            });
            nodes.entry(node.name.clone()).or_default().extend(stored);
        }
    }
    nodes
}
