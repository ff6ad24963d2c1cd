//! `linearizable`: every key behaves like one register that is written and read at single moments.
//!
//! Values are identified by the write that made them, not by their content. A put or delete that `failed` never happened; one
//! that is `unknown` or still pending takes effect at some time or never. A delete writes "absent".

use super::history::{Due, Get, History, Missed, grouped};
use super::reason::{self, Reason};
use super::register::{self, Call, Conflict, Did};
use super::words::{content, found, list, quoted, returned, who, written};
use super::{Claim, Finding};
use crate::plural::count;
use crate::trace::{Op, OpOutcome};
use ringside_core::order::by_number;
use ringside_core::{Content, NodeId, RequestId, Version};
use std::collections::BTreeMap;
use std::sync::Arc;

/// One violation, and when it was certain.
struct Breach<'a> {
    shows_at: u64,
    ops: Vec<&'a Op>,
    nodes: Vec<NodeId>,
    why: String,
    reason: Option<Reason>,
}

/// The operations on one key as calls on a register.
struct Register<'a> {
    history: &'a History<'a>,
    ops: Vec<&'a Op>,
    calls: Vec<Call>,
}

/// An answer that no register could give.
struct ImpossibleRead<'a> {
    get: Get<'a>,
    explain: fn(&'a History<'a>, Get<'a>) -> Breach<'a>,
}

pub(super) fn is_violated(history: &History<'_>) -> bool {
    let keys = grouped(history.ops.iter().copied(), |op| &op.key);
    !keys.values().all(|ops| {
        Register::of(history, ops).is_ok_and(|register| register::conflict(&register.calls).is_none())
    })
}

pub(super) fn check(history: &History<'_>) -> Finding {
    let keys = grouped(history.ops.iter().copied(), |op| &op.key);
    let checked = history.gets().count();
    if checked == 0 {
        return Finding::nothing(
            Claim::Linearizable,
            "No get has succeeded, so there is no order of writes to check.",
        );
    }
    let mut first: Option<Breach<'_>> = None;
    for ops in keys.values() {
        let earlier = |shows_at| first.as_ref().is_none_or(|first| shows_at < first.shows_at);
        let found = match Register::of(history, ops) {
            Ok(register) => register::conflict(&register.calls)
                .filter(|(at, _)| earlier(at / 2 - 1))
                .map(|(at, conflict)| register.breach(at / 2 - 1, conflict)),
            Err(ImpossibleRead { get, explain }) => {
                Some(explain(history, get)).filter(|breach| earlier(breach.shows_at))
            }
        };
        first = found.or(first);
    }
    match first {
        Some(breach) => Finding::broken(Claim::Linearizable, &breach.ops, breach.nodes, breach.why)
            .shown(breach.shows_at, breach.reason),
        None => {
            let keys = grouped(history.gets(), |get| &get.op.key).len();
            let (gets, keys) = (count(checked, "get"), count(keys, "key"));
            let why = format!(
                "Checked {gets} of {keys}: each key's operations fit one order that respects real time, in \
                 which every get returns the latest write."
            );
            Finding::holds(Claim::Linearizable, why)
        }
    }
}

impl<'a> Register<'a> {
    /// The calls, or the first answer that no register could give.
    fn of(history: &'a History<'a>, all: &[&'a Op]) -> Result<Self, ImpossibleRead<'a>> {
        let mut register = Self { history, ops: Vec::new(), calls: Vec::new() };
        let mut places: BTreeMap<RequestId, usize> = BTreeMap::new();
        for &op in all.iter().filter(|op| op.kind.is_write()) {
            let end = history.end(op);
            if end.is_some_and(|end| end.outcome == OpOutcome::Failed) {
                continue;
            }
            if history.write(op).is_some() {
                places.insert(op.request, register.ops.len());
            }
            let ended = end.filter(|end| end.outcome == OpOutcome::Ok).map(|end| end.position);
            register.push(op, ended, Did::Write);
        }
        let mut gets: Vec<Get<'a>> = all
            .iter()
            .filter(|op| !op.kind.is_write())
            .filter_map(|op| Some(Get { op, end: history.end(op)? }))
            .filter(|get| get.end.outcome == OpOutcome::Ok)
            .collect();
        by_number(&mut gets, |get| get.end.position);
        let mut odd = None;
        for get in gets {
            let read = match seen_as_one(history, get) {
                Ok(None) => None,
                Ok(Some(write)) if places.contains_key(&write) => Some(places[&write]),
                Ok(Some(_)) => {
                    odd = Some(ImpossibleRead { get, explain: from_nowhere });
                    break;
                }
                Err(()) => {
                    odd = Some(ImpossibleRead { get, explain: many_at_once });
                    break;
                }
            };
            register.push(get.op, Some(get.end.position), Did::Read(read));
        }
        match odd {
            // A conflict among the calls before the impossible read is the earlier violation.
            Some(odd) if register::conflict(&register.calls).is_none() => Err(odd),
            Some(_) | None => Ok(register),
        }
    }

    fn push(&mut self, op: &'a Op, ended: Option<u64>, did: Did) {
        self.ops.push(op);
        // Starts are even and ends odd, so that a call overlaps another that ends in the event in which it starts.
        // Moment 0 is that of the initial value, which comes before preloaded data.
        self.calls.push(Call { start: (op.start_at + 1) * 2, end: ended.map(|end| (end + 1) * 2 + 1), did });
    }

    fn breach(&self, shows_at: u64, conflict: Conflict) -> Breach<'a> {
        let reason = self.reason(&conflict);
        let (ops, why) = match conflict {
            Conflict::FromTheFuture { read } => self.before_its_write(read),
            Conflict::Circle { x, y, x_first, y_first: (c, d) } => match (x, x_first) {
                (None, _) | (_, None) => self.went_back(None, y, c, d),
                (Some(x), Some(pair)) if pair == (x, y) => self.went_back(Some(x), y, c, d),
                (Some(x), Some((a, b))) if (c, d) == (y, x) => self.went_back(Some(y), x, a, b),
                (Some(x), Some(pair)) => self.both_first((x, y), pair, (c, d)),
            },
        };
        let last = ops.iter().filter(|op| !op.kind.is_write()).max_by_key(|op| op.start_at);
        let nodes = last.and_then(|op| self.history.end(op)).map_or_else(Vec::new, |end| end.replies.clone());
        Breach { shows_at, ops, nodes, why, reason }
    }

    /// The cause: a get that missed a write, or two writes that had not seen each other.
    fn reason(&self, conflict: &Conflict) -> Option<Reason> {
        let Conflict::Circle { x, y, x_first, y_first } = *conflict else { return None };
        let (Some(x), Some(x_first)) = (x, x_first) else { return self.missed(None, y, y_first) };
        let (one, other) = (self.ops[x], self.ops[y]);
        let saw =
            |one: &Op, other: &Op| self.history.write(other).is_some_and(|write| one.saw.contains(write));
        // The newer write is the one that has seen the other, or that began after the other had ended.
        if saw(other, one) || x_first == (x, y) {
            self.missed(Some(x), y, y_first)
        } else if saw(one, other) || y_first == (y, x) {
            self.missed(Some(y), x, x_first)
        } else {
            reason::apart(self.history, one, other)
        }
    }

    /// Why `get` read the older write although `by`, which wrote or returned the newer one, had ended before `get`
    /// began.
    fn missed(&self, older: Option<usize>, newer: usize, (by, get): (usize, usize)) -> Option<Reason> {
        let (write, by, op) = (self.ops[newer], self.ops[by], self.ops[get]);
        let since = self.history.end(by)?.position;
        let get = Get { op, end: self.history.end(op).filter(|_| !op.kind.is_write())? };
        if get.versions().iter().any(|version| version.request == write.request) {
            // It returned both: a tombstone does not hide a value beside it.
            let forgotten = || reason::side_by_side(self.history, get);
            return reason::apart(self.history, self.ops[older?], write).or_else(forgotten);
        }
        reason::missed(self.history, &Missed { get, due: Due { write, by, since } })
    }

    fn before_its_write(&self, read: usize) -> (Vec<&'a Op>, String) {
        let get = self.ops[read];
        let write = match self.calls[read].did {
            Did::Read(Some(write)) => self.ops[write],
            Did::Read(None) | Did::Write => get,
        };
        let why = format!(
            "{} returned {} at {}, but {} began only at {}.",
            who(self.history.setup, get),
            written(write),
            self.ended(read),
            write.id,
            write.start
        );
        (vec![get, write], why)
    }

    /// `c` wrote or returned the newer write and ended before `d` began, yet `d` returned the older one (`None`: the
    /// initial value).
    fn went_back(&self, older: Option<usize>, newer: usize, c: usize, d: usize) -> (Vec<&'a Op>, String) {
        let setup = self.history.setup;
        let (write, saw, missed) = (self.ops[newer], self.ops[c], self.ops[d]);
        let began = format!(
            "{} began to write {} to {} at {}.",
            who(setup, write),
            content(write),
            self.key(),
            write.start
        );
        let seen = if c == newer {
            format!("It had ended at {}.", self.ended(c))
        } else {
            format!("{} returned {} at {}.", who(setup, saw), self.found(c, write), self.ended(c))
        };
        let gave = match older {
            None => "nothing, as if the key had never been written".to_owned(),
            Some(older) if self.ops[older].is_preloaded() => {
                format!("{}, which is older", self.found(d, self.ops[older]))
            }
            Some(older) => {
                let old = self.ops[older];
                let ended = self.ended(older);
                format!(
                    "{}, which is older: {} had ended at {ended}, before {} began",
                    self.found(d, old),
                    old.id,
                    write.id
                )
            }
        };
        let then = format!(
            "{} began at {}, after {} had ended, and returned {gave}.",
            who(setup, missed),
            missed.start,
            saw.id
        );
        let ops = if c == newer { vec![write, missed] } else { vec![write, saw, missed] };
        (ops, format!("{began} {seen} {then} A register never goes back."))
    }

    /// Two writes that overlap in time, and operations that put each of them before the other.
    fn both_first(
        &self,
        writes: (usize, usize),
        x_first: (usize, usize),
        y_first: (usize, usize),
    ) -> (Vec<&'a Op>, String) {
        let (x, y) = (&self.ops[writes.0].id, &self.ops[writes.1].id);
        let because = |(ended, began): (usize, usize)| {
            let (end, start) = (self.ended(ended), self.ops[began].start);
            format!(
                "{} ended at {end}, before {} began at {start}",
                self.describe(ended),
                self.describe(began)
            )
        };
        let why = format!(
            "{}: so {x} came before {y}. But {}: so {y} came before {x}. A register cannot do both.",
            because(x_first),
            because(y_first)
        );
        let all = [writes.0, writes.1, x_first.0, x_first.1, y_first.0, y_first.1];
        (all.iter().map(|at| self.ops[*at]).collect(), why)
    }

    /// `r1 (bob, through B), which returned w1's "milk",`
    fn describe(&self, call: usize) -> String {
        let name = who(self.history.setup, self.ops[call]);
        match self.calls[call].did {
            Did::Write => format!("{name}, which wrote {},", content(self.ops[call])),
            Did::Read(None) => format!("{name}, which returned nothing,"),
            Did::Read(Some(write)) => {
                format!("{name}, which returned {},", self.found(call, self.ops[write]))
            }
        }
    }

    /// What a get returned of a write.
    fn found(&self, get: usize, write: &Op) -> String {
        let op = self.ops[get];
        self.history.end(op).map_or_else(String::new, |end| found(Get { op, end }, write))
    }

    fn key(&self) -> String {
        quoted(self.ops[0].key.as_str())
    }

    fn ended(&self, call: usize) -> String {
        self.history.end(self.ops[call]).map_or_else(|| "no time".to_owned(), |end| end.at.to_string())
    }
}

/// The write that a get read, as its client sees it; `None` if the key had never been written. A tombstone beside a value
/// is ignored. Among tombstones alone, collected or not, the last one requested counts. Two values are an error, since
/// a register holds one.
fn seen_as_one<'a>(history: &History<'a>, get: Get<'a>) -> Result<Option<RequestId>, ()> {
    let is_value = |version: &&Arc<Version>| matches!(version.content, Content::Value(_));
    let mut values = get.versions().iter().filter(is_value);
    match (values.next(), values.next()) {
        (Some(_), Some(_)) => Err(()),
        (Some(value), None) => Ok(Some(value.request)),
        (None, _) if get.versions().is_empty() => {
            Ok(history.left_out(get).map(|delete| delete.request).max())
        }
        (None, _) => Ok(get.versions().iter().map(|tombstone| tombstone.request).max()),
    }
}

fn many_at_once<'a>(history: &'a History<'a>, get: Get<'a>) -> Breach<'a> {
    let mut ops: Vec<&Op> = history.returned(get).collect();
    ops.push(get.op);
    let why = format!(
        "{} returned {} at {}, as siblings. A register holds one value at a time.",
        who(history.setup, get.op),
        returned(history, get),
        get.end.at
    );
    let values = get.versions().iter().filter(|version| matches!(version.content, Content::Value(_)));
    let writes: Vec<&Op> = values.filter_map(|version| history.writer(version)).collect();
    let mut pairs = writes
        .iter()
        .enumerate()
        .flat_map(|(at, one)| writes[at + 1..].iter().filter_map(|other| reason::apart(history, one, other)));
    let reason = pairs.next().or_else(|| reason::side_by_side(history, get));
    Breach { shows_at: get.end.position, ops, nodes: get.end.replies.clone(), why, reason }
}

fn from_nowhere<'a>(history: &'a History<'a>, get: Get<'a>) -> Breach<'a> {
    let writes: Vec<&Op> = history.returned(get).collect();
    let failed: Vec<String> = writes.iter().map(|write| format!("{} had failed", write.id)).collect();
    let but = if failed.is_empty() { "no operation wrote that".to_owned() } else { list(&failed) };
    let why = format!(
        "{} returned {} at {}, but {but}.",
        who(history.setup, get.op),
        returned(history, get),
        get.end.at
    );
    let ops = writes.into_iter().chain([get.op]).collect();
    Breach { shows_at: get.end.position, ops, nodes: get.end.replies.clone(), why, reason: None }
}

#[cfg(test)]
mod tests;
