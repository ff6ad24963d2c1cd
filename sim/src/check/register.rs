//! Checks whether the history of one register is linearizable, after Gibbons and Korach ("Testing Shared Memories", 1997). Because
//! every read identifies the write that it read, a linearizable history is checked in O(n log n).
//!
//! A write and the reads of that write form a **cluster**. In any order that a register allows, a cluster is contiguous: the
//! write, then its reads, with no operation of another cluster between them. So if one operation of a cluster X ended before one
//! of a cluster Y began, all of X comes before all of Y. A history is therefore linearizable exactly when no read ended before its
//! write began, and no two clusters must each come before the other. A cluster's **zone** is the interval between the earliest end
//! and the latest start of its operations. If the earliest end comes first, the zone is *forward*, and the cluster occupies the
//! whole interval; otherwise the zone is *backward*. Two clusters conflict exactly if two forward zones overlap, or a backward
//! zone lies inside a forward one.

use ringside_core::order::by_number;

/// One operation on the register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Call {
    /// The logical time at which the operation began: an even number above 0, so that no start equals an end.
    pub(super) start: u64,
    /// The logical time at which the operation ended: an odd number above `start`. `None` for a write that may take effect at any
    /// later time, or never.
    pub(super) end: Option<u64>,
    pub(super) access: Access,
}

/// Whether an operation wrote or read the register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Access {
    /// The operation wrote a value that no other operation writes.
    Write,
    /// The operation read the value written by the call with this index, or the initial value (`None`).
    Read(Option<usize>),
}

/// Why the history is not linearizable. Numbers are indices into the list of calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Conflict {
    /// A read had ended before the write that it read began.
    FromTheFuture {
        /// The index of the read.
        read: usize,
    },
    /// Two writes, each of which must come before the other.
    Cycle {
        /// One write, or `None` for the initial value, which comes before everything.
        x: Option<usize>,
        /// The other write.
        y: usize,
        /// Why `x` must come first: `x` or a read of `x` ended before `y` or a read of `y` began. `None` if `x` is `None`.
        x_first: Option<(usize, usize)>,
        /// Why `y` must come first: `y` or a read of `y` ended before `x` or a read of `x` began.
        y_first: (usize, usize),
    },
}

/// A write with its reads.
#[derive(Clone, Debug)]
struct Cluster {
    write: Option<usize>,
    /// The earliest end of the cluster's calls; 0 in the cluster of the initial value.
    first_end: u64,
    /// The latest start of the cluster's calls.
    last_start: u64,
    /// The indices of the write and its reads, in the order of their ends.
    calls: Vec<usize>,
}

/// The moment from which the history is certainly not linearizable, and why; `None` if it is linearizable.
///
/// Later calls cannot make a history linearizable again, so a binary search over the calls' end times finds that moment.
pub(super) fn conflict(calls: &[Call]) -> Option<(u64, Conflict)> {
    any_conflict(calls)?;
    let mut ends: Vec<u64> = calls.iter().filter_map(|call| call.end).collect();
    ends.sort_unstable();
    let first = ends.partition_point(|end| any_conflict(&until(calls, *end)).is_none());
    let at = ends.get(first).copied()?;
    Some((at, any_conflict(&until(calls, at))?))
}

/// The history as it was known at the time `at`. A call that had not ended becomes a pending write, even if it is a read: a
/// pending write that nothing has read does not constrain the order.
fn until(calls: &[Call], at: u64) -> Vec<Call> {
    let known = |call: &Call| match call.end {
        Some(end) if end > at => Call { end: None, access: Access::Write, ..*call },
        Some(_) | None => *call,
    };
    calls.iter().map(known).collect()
}

fn any_conflict(calls: &[Call]) -> Option<Conflict> {
    let future = calls.iter().position(|call| match (call.access, call.end) {
        (Access::Read(Some(write)), Some(end)) => end < calls[write].start,
        (Access::Read(_) | Access::Write, _) => false,
    });
    let clusters = clusters(calls);
    let cycle = || conflicting(&clusters).map(|(x, y)| cycle(calls, x, y));
    future.map(|read| Conflict::FromTheFuture { read }).or_else(cycle)
}

/// Groups the calls into clusters, each a write with its reads. Clusters that do not constrain the order are left out: a write
/// that never ended and that nothing read, and the initial value if nothing read it.
fn clusters(calls: &[Call]) -> Vec<Cluster> {
    let none = Cluster { write: None, first_end: 0, last_start: 0, calls: Vec::new() };
    let mut all = vec![none.clone()];
    let mut of_write = vec![0; calls.len()];
    for (at, call) in calls.iter().enumerate() {
        if call.access == Access::Write {
            of_write[at] = all.len();
            all.push(Cluster { write: Some(at), first_end: u64::MAX, ..none.clone() });
        }
    }
    let mut by_end: Vec<usize> = (0..calls.len()).collect();
    by_number(&mut by_end, |at| calls[*at].ended());
    for at in by_end {
        let of = match calls[at].access {
            Access::Write => of_write[at],
            Access::Read(write) => write.map_or(0, |write| of_write[write]),
        };
        let cluster = &mut all[of];
        cluster.first_end = cluster.first_end.min(calls[at].ended());
        cluster.last_start = cluster.last_start.max(calls[at].start);
        cluster.calls.push(at);
    }
    all.retain(|cluster| !cluster.calls.is_empty() && cluster.first_end != u64::MAX);
    all
}

/// Two clusters that must each come before the other.
fn conflicting(clusters: &[Cluster]) -> Option<(&Cluster, &Cluster)> {
    let (mut forward, backward): (Vec<&Cluster>, Vec<&Cluster>) =
        clusters.iter().partition(|cluster| cluster.first_end < cluster.last_start);
    by_number(&mut forward, |cluster| cluster.first_end);
    let overlap = forward.windows(2).find(|pair| pair[1].first_end < pair[0].last_start);
    if let Some(pair) = overlap {
        return Some((pair[0], pair[1]));
    }
    backward.into_iter().find_map(|inner| {
        let earlier = forward.partition_point(|cluster| cluster.first_end < inner.last_start);
        let around = forward[earlier.checked_sub(1)?];
        (inner.first_end < around.last_start).then_some((around, inner))
    })
}

fn cycle(calls: &[Call], x: &Cluster, y: &Cluster) -> Conflict {
    // At most one of the two clusters is that of the initial value. `Conflict::Cycle` requires that cluster to be `x`.
    let (x, y) = if y.write.is_none() { (y, x) } else { (x, y) };
    let x_first = x.write.map(|_| before(calls, x, y));
    let y_first = before(calls, y, x);
    Conflict::Cycle { x: x.write, y: y.write.expect("only one cluster is the beginning"), x_first, y_first }
}

/// A pair of calls that forces cluster `x` before cluster `y`: a call of `x` that ended before a call of `y` began. The pair is
/// the two writes if possible, and otherwise has the earliest-ending call of `y` that qualifies.
fn before(calls: &[Call], x: &Cluster, y: &Cluster) -> (usize, usize) {
    let precedes = |a: usize, b: usize| calls[a].ended() < calls[b].start;
    let writes = x.write.zip(y.write).filter(|(a, b)| precedes(*a, *b));
    writes.unwrap_or_else(|| {
        let late = |b: &usize| x.first_end < calls[*b].start;
        let b = y.calls.iter().copied().find(late).expect("x comes before y");
        let a = x.write.filter(|write| precedes(*write, b)).unwrap_or(x.calls[0]);
        (a, b)
    })
}

impl Call {
    /// The time at which the call ended; `u64::MAX` if it never did.
    fn ended(&self) -> u64 {
        self.end.unwrap_or(u64::MAX)
    }
}

#[cfg(test)]
mod tests;
