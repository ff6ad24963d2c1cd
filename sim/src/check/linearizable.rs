//! `linearizable`: every key behaves like a single register, on which each operation takes effect atomically between its start and
//! its end.
//!
//! Values are identified by the write that made them, not by their content. A put or delete that `failed` never happened; one
//! that is `unknown` or still pending takes effect at some time or never. A delete writes "absent".

use super::Finding;
use super::history::{Due, Get, History, Missed, grouped};
use super::reason::{self, Reason};
use super::register::{self, Access, Call, Conflict};
use super::words::{content, found, preloaded, quoted, returned, who, written};
use crate::history::trace::Op;
use crate::model::claim::Claim;
use crate::model::references::OpOutcome;
use crate::support::lists::list;
use crate::support::plural::count;
use ringside_core::order::by_number;
use ringside_core::{Content, NodeId, RequestId, Version};
use std::collections::BTreeMap;
use std::sync::Arc;

/// One violation of linearizability.
struct Violation<'a> {
    /// The position from which the violation is certain.
    position: u64,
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

/// A get whose answer no register could give: several values at once, or a value that no successful write wrote.
struct ImpossibleRead<'a> {
    get: Get<'a>,
    explain: fn(&'a History<'a>, Get<'a>) -> Violation<'a>,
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
        return Finding::not_applicable(
            Claim::Linearizable,
            "No get has succeeded, so there is no order of writes to check.",
        );
    }
    let mut first: Option<Violation<'_>> = None;
    for ops in keys.values() {
        let earlier = |position| first.as_ref().is_none_or(|first| position < first.position);
        let found = match Register::of(history, ops) {
            Ok(register) => register::conflict(&register.calls)
                .filter(|(at, _)| earlier(position_of(*at)))
                .map(|(at, conflict)| register.violation(position_of(at), conflict)),
            Err(ImpossibleRead { get, explain }) => {
                Some(explain(history, get)).filter(|violation| earlier(violation.position))
            }
        };
        first = found.or(first);
    }
    match first {
        Some(violation) => {
            Finding::broken(Claim::Linearizable, &violation.ops, violation.nodes, violation.why)
                .occurred_at(violation.position, violation.reason)
        }
        None => {
            let keys = grouped(history.gets(), |get| &get.op.key).len();
            let gets = count(checked, "get");
            let keys = count(keys, "key");
            let why = format!(
                "Checked {gets} of {keys}: each key's operations fit one order that respects real time, in \
                 which every get returns the latest write."
            );
            Finding::holds(Claim::Linearizable, why)
        }
    }
}

impl<'a> Register<'a> {
    /// Converts the operations on one key (`all`) to calls on a register. Fails with the first get whose answer no register could
    /// give, unless the calls before that get already conflict.
    fn of(history: &'a History<'a>, all: &[&'a Op]) -> Result<Self, ImpossibleRead<'a>> {
        let mut register = Self { history, ops: Vec::new(), calls: Vec::new() };
        let mut call_of_write: BTreeMap<RequestId, usize> = BTreeMap::new();
        for &op in all.iter().filter(|op| op.kind.is_write()) {
            let end = history.end(op);
            if end.is_some_and(|end| end.outcome == OpOutcome::Failed) {
                continue;
            }
            if history.write(op).is_some() {
                call_of_write.insert(op.request, register.ops.len());
            }
            let ended = end.filter(|end| end.outcome == OpOutcome::Ok).map(|end| end.position);
            register.push(op, ended, Access::Write);
        }
        let mut gets: Vec<Get<'a>> = all
            .iter()
            .filter(|op| !op.kind.is_write())
            .filter_map(|op| Some(Get { op, end: history.successful_end(op)? }))
            .collect();
        by_number(&mut gets, |get| get.end.position);
        let mut impossible = None;
        for get in gets {
            let read = match seen_as_one(history, get) {
                Ok(None) => None,
                Ok(Some(write)) if call_of_write.contains_key(&write) => Some(call_of_write[&write]),
                Ok(Some(_)) => {
                    impossible = Some(ImpossibleRead { get, explain: from_nowhere });
                    break;
                }
                Err(()) => {
                    impossible = Some(ImpossibleRead { get, explain: many_at_once });
                    break;
                }
            };
            register.push(get.op, Some(get.end.position), Access::Read(read));
        }
        match impossible {
            // A conflict among the calls before the impossible read is the earlier violation.
            Some(impossible) if register::conflict(&register.calls).is_none() => Err(impossible),
            Some(_) | None => Ok(register),
        }
    }

    fn push(&mut self, op: &'a Op, ended: Option<u64>, access: Access) {
        self.ops.push(op);
        // Starts are even and ends odd, so that a call that starts in an event overlaps a call that ends in the same event.
        // Positions are shifted by 1 because time 0 belongs to the initial value, which comes before preloaded data.
        self.calls.push(Call {
            start: (op.start_at + 1) * 2,
            end: ended.map(|end| (end + 1) * 2 + 1),
            access,
        });
    }

    fn violation(&self, position: u64, conflict: Conflict) -> Violation<'a> {
        let reason = self.reason(&conflict);
        let (ops, why) = match conflict {
            Conflict::FromTheFuture { read } => self.before_its_write(read),
            Conflict::Cycle { x, y, x_first, y_first: (c, d) } => match (x, x_first) {
                (None, _) | (_, None) => self.went_back(None, y, c, d),
                (Some(x), Some(pair)) if pair == (x, y) => self.went_back(Some(x), y, c, d),
                (Some(x), Some((a, b))) if (c, d) == (y, x) => self.went_back(Some(y), x, a, b),
                (Some(x), Some(pair)) => self.both_first((x, y), pair, (c, d)),
            },
        };
        let last = ops.iter().filter(|op| !op.kind.is_write()).max_by_key(|op| op.start_at);
        let nodes =
            last.and_then(|op| self.history.end(op)).map_or_else(Vec::new, |end| end.replies.to_vec());
        Violation { position, ops, nodes, why, reason }
    }

    /// The cause of a conflict: a get that missed a write, or two concurrent writes.
    fn reason(&self, conflict: &Conflict) -> Option<Reason> {
        let Conflict::Cycle { x, y, x_first, y_first } = *conflict else { return None };
        let (Some(x), Some(x_first)) = (x, x_first) else { return self.missed(None, y, y_first) };
        let one = self.ops[x];
        let other = self.ops[y];
        // The newer write is the one that has seen the other, or that began after the other had ended.
        if self.history.saw(other, one) || x_first == (x, y) {
            self.missed(Some(x), y, y_first)
        } else if self.history.saw(one, other) || y_first == (y, x) {
            self.missed(Some(y), x, x_first)
        } else {
            reason::concurrent(self.history, one, other)
        }
    }

    /// Why the call `get` read the write `older` (`None`: the initial value), although the call `by`, which wrote or returned
    /// `newer`, had ended before `get` began. All are indices into `ops`.
    fn missed(&self, older: Option<usize>, newer: usize, (by, get): (usize, usize)) -> Option<Reason> {
        let write = self.ops[newer];
        let by = self.ops[by];
        let op = self.ops[get];
        let since = self.history.end(by)?.position;
        let get = Get { op, end: self.history.end(op).filter(|_| !op.kind.is_write())? };
        if get.versions().iter().any(|version| version.request == write.request) {
            // The get returned the newer write too, but only as a tombstone beside the older value, and a client sees just the
            // value.
            let forgotten = || reason::superseded_sibling(self.history, get);
            return reason::concurrent(self.history, self.ops[older?], write).or_else(forgotten);
        }
        reason::missed(self.history, &Missed { get, due: Due { write, by, since } })
    }

    /// The operations and the explanation for a read that ended before the write that it read began.
    fn before_its_write(&self, read: usize) -> (Vec<&'a Op>, String) {
        let get = self.ops[read];
        let write = match self.calls[read].access {
            Access::Read(Some(write)) => self.ops[write],
            Access::Read(None) | Access::Write => get,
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

    /// The operations and the explanation for a read that went back in time. The call `witness` wrote or returned the write
    /// `newer` and ended before `stale_read` began, yet `stale_read` returned `older` (`None`: the initial value).
    fn went_back(
        &self,
        older: Option<usize>,
        newer: usize,
        witness: usize,
        stale_read: usize,
    ) -> (Vec<&'a Op>, String) {
        let setup = self.history.setup;
        let write = self.ops[newer];
        let saw = self.ops[witness];
        let missed = self.ops[stale_read];
        let began = preloaded(write).unwrap_or_else(|| {
            format!(
                "{} began to write {} to {} at {}",
                who(setup, write),
                content(write),
                self.key(),
                write.start
            )
        });
        let seen = if witness == newer {
            format!("It had ended at {}.", self.ended(witness))
        } else {
            format!("{} returned {} at {}.", who(setup, saw), self.found(witness, write), self.ended(witness))
        };
        let gave = match older {
            None => "nothing, as if the key had never been written".to_owned(),
            Some(older) if self.ops[older].is_preloaded() => {
                format!("{}, which is older", self.found(stale_read, self.ops[older]))
            }
            Some(older) => {
                let old = self.ops[older];
                let ended = self.ended(older);
                format!(
                    "{}, which is older: {} had ended at {ended}, before {} began",
                    self.found(stale_read, old),
                    old.id,
                    write.id
                )
            }
        };
        if saw.is_preloaded() {
            let why =
                format!("{began}. {} began at {} and returned {gave}.", who(setup, missed), missed.start);
            return (vec![write, missed], why);
        }
        let then = format!(
            "{} began at {}, after {} had ended, and returned {gave}.",
            who(setup, missed),
            missed.start,
            saw.id
        );
        let ops = if witness == newer { vec![write, missed] } else { vec![write, saw, missed] };
        (ops, format!("{began}. {seen} {then} A register never goes back."))
    }

    /// The operations and the explanation for two writes of which each must come before the other. `x_first` and `y_first` are the
    /// pairs of calls that force the two orders.
    fn both_first(
        &self,
        writes: (usize, usize),
        x_first: (usize, usize),
        y_first: (usize, usize),
    ) -> (Vec<&'a Op>, String) {
        let x = &self.ops[writes.0].id;
        let y = &self.ops[writes.1].id;
        let because = |(ended, began): (usize, usize)| {
            let end = self.ended(ended);
            let start = self.ops[began].start;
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

    /// Describes a call as the subject of a sentence: `r1 (bob, through B), which returned w1's "milk",`
    fn describe(&self, call: usize) -> String {
        let name = who(self.history.setup, self.ops[call]);
        match self.calls[call].access {
            Access::Write => format!("{name}, which wrote {},", content(self.ops[call])),
            Access::Read(None) => format!("{name}, which returned nothing,"),
            Access::Read(Some(write)) => {
                format!("{name}, which returned {},", self.found(call, self.ops[write]))
            }
        }
    }

    /// Describes how `write` appeared in the answer of the call `get`, such as `w1's "milk"`.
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

/// Converts a logical time of a [`Call`] back to a position in the trace; the inverse of the mapping in `Register::push`.
const fn position_of(call_time: u64) -> u64 {
    call_time / 2 - 1
}

/// The single write that a get read, as its client sees the answer; `None` if the key had never been written. A tombstone beside a
/// value is ignored. If there are only tombstones, collected or not, the delete that was requested last counts. Two values are an
/// error, since a register holds one.
fn seen_as_one<'a>(history: &History<'a>, get: Get<'a>) -> Result<Option<RequestId>, ()> {
    let is_value = |version: &&Arc<Version>| matches!(version.content, Content::Value(_));
    let mut values = get.versions().iter().filter(is_value);
    match (values.next(), values.next()) {
        (Some(_), Some(_)) => Err(()),
        (Some(value), None) => Ok(Some(value.request)),
        (None, _) if get.versions().is_empty() => {
            Ok(history.implied_deletes(get).map(|delete| delete.request).max())
        }
        (None, _) => Ok(get.versions().iter().map(|tombstone| tombstone.request).max()),
    }
}

/// The violation that a get returned several values as siblings.
fn many_at_once<'a>(history: &'a History<'a>, get: Get<'a>) -> Violation<'a> {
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
    let mut pairs = writes.iter().enumerate().flat_map(|(at, one)| {
        writes[at + 1..].iter().filter_map(|other| reason::concurrent(history, one, other))
    });
    let reason = pairs.next().or_else(|| reason::superseded_sibling(history, get));
    Violation { position: get.end.position, ops, nodes: get.end.replies.to_vec(), why, reason }
}

/// The violation that a get returned a value whose write had failed, or that no operation wrote.
fn from_nowhere<'a>(history: &'a History<'a>, get: Get<'a>) -> Violation<'a> {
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
    Violation { position: get.end.position, ops, nodes: get.end.replies.to_vec(), why, reason: None }
}

#[cfg(test)]
mod tests;
