//! The guarantees: which properties a configuration must satisfy, and why.
//!
//! A property is guaranteed only where it can be proved for all settings in force up to a position.

use super::history::{History, grouped};
use super::settings::{configs, loses_disk, quiet};
use super::{Claim, Evidence, convergence, levels, no_resurrection, timestamps};
use crate::trace::{Op, OpOutcome, What};
use ringside_core::{Change, Config, Counters, Note, PendingAcks, Quorum, ReadRepair, StreamFrom, Versions};

/// Why a property is guaranteed, or what is missing for that: a clause without its full stop.
pub(super) type Guarantee = Result<String, String>;

/// Whether a property is guaranteed up to the position of the evidence. Exceptions that only its checker can detect are left
/// out.
pub(super) fn guarantee(claim: Claim, history: &History<'_>, evidence: Evidence<'_>) -> Guarantee {
    let configs = &configs(evidence.setup, evidence.trace, evidence.position);
    let because = match claim {
        Claim::FreshReads | Claim::ReadYourWrites => {
            overlap(evidence, configs)?;
            replicas_keep(history, evidence, configs)?;
            if levels::plain(evidence, configs) {
                "R + W stayed above N, so every get sees the writes acknowledged before it"
            } else {
                "the read and write levels overlap, so every get sees the writes acknowledged before it"
            }
        }
        Claim::MonotonicReads => {
            same_replicas(configs)?;
            replicas_keep(history, evidence, configs)?;
            return forward(evidence, configs).map(|how| format!("quorums are strict, and {how}"));
        }
        Claim::Linearizable => {
            overlap(evidence, configs)?;
            replicas_keep(history, evidence, configs)?;
            let how = forward(evidence, configs)?;
            if history.latest_wins() {
                return Ok(format!("timestamps order all writes, quorums overlap, and {how}"));
            }
            complete(configs)?;
            let several =
                "the writes of a key did not come from one client, each acknowledged before the next";
            require(register(&History::new(evidence)), several)?;
            return Ok(format!("each key has one writer, quorums overlap, and {how}"));
        }
        // The checker excuses a tombstone that was lost by a fault.
        Claim::NoResurrection => {
            one_each(configs)?;
            let because = no_resurrection::guarantee(evidence, configs)?;
            if history.latest_wins() {
                timestamps::in_order(history, evidence.position)?;
            } else {
                dotted(configs).and(complete(configs))?;
            }
            because
        }
        // The checker excuses losses due to faults, write by write.
        Claim::NoLostWrites if history.latest_wins() => {
            timestamps::in_order(history, evidence.position)?;
            require(in_sequence(history), "the last write wins, even over writes it had not seen")?;
            ranges_move_safely(evidence, configs)?;
            "each write of a key began after the one before it had ended, so the later one wins"
        }
        Claim::NoLostWrites => {
            safe(evidence, configs)?;
            "a write stays on disk until a newer write supersedes it"
        }
        // The checker excuses writes that come back after a collected tombstone, key by key.
        Claim::CausalSiblings => {
            safe(evidence, configs)?;
            "dotted version vectors record exactly which writes they cover"
        }
        Claim::UniqueDots => {
            dots(configs)?;
            "each start of a node is a new actor, and an actor counts its writes"
        }
        Claim::HintConservation => "a hint is deleted only once its owner has it",
        Claim::RingAgreement => return convergence::ring_agreement_guarantee(evidence, configs),
        Claim::Convergence => {
            // Merkle trees would miss a repeated dot.
            if collected(evidence) {
                dots(configs)?;
            }
            one_each(configs)?;
            return convergence::guarantee(evidence, configs);
        }
    };
    Ok(because.to_owned())
}

/// Checks one condition of a guarantee. `otherwise` is the reason that a reader is given.
pub(super) fn require(met: bool, otherwise: &str) -> Result<(), String> {
    if met { Ok(()) } else { Err(otherwise.to_owned()) }
}

/// Checks that all settings use safe versioning rules. The error names the first unsafe one.
pub(super) fn safe_rules(configs: &[Config]) -> Result<(), String> {
    dotted(configs)?;
    complete(configs)?;
    dots(configs)
}

/// Checks that every version is identified by a dot of its own.
fn dotted(configs: &[Config]) -> Result<(), String> {
    let says = |versions| match versions {
        Versions::Dotted => None,
        Versions::Plain => Some("a plain version vector cannot tell siblings apart"),
        Versions::LastWriteWins => Some("the last write wins, even over writes it had not seen"),
    };
    configs.iter().find_map(|config| says(config.versions)).map_or(Ok(()), |why| Err(why.to_owned()))
}

/// Checks that nothing makes a version look newer or older than it is, and that no range moved without its writes.
fn safe(evidence: Evidence<'_>, configs: &[Config]) -> Result<(), String> {
    safe_rules(configs)?;
    ranges_move_safely(evidence, configs)
}

pub(super) fn ranges_move_safely(evidence: Evidence<'_>, configs: &[Config]) -> Result<(), String> {
    let unsafe_move =
        |config: &Config| config.pending_acks == PendingAcks::Count || config.stream_from == StreamFrom::Any;
    let begun = |note: &Note| matches!(note, Note::ChangeBegun { .. });
    match noted(evidence).find(|(_, note)| begun(note)) {
        Some((position, _)) if configs.iter().any(unsafe_move) => {
            let at = evidence.trace.time_of(position);
            Err(format!("at {at} ranges began to move, perhaps without all their writes"))
        }
        Some(_) | None => Ok(()),
    }
}

/// Checks that no version vector is truncated. A truncated one lets ancestors return beside their descendants.
fn complete(configs: &[Config]) -> Result<(), String> {
    match configs.iter().find(|config| config.clock_limit > 0) {
        None => Ok(()),
        Some(config) => Err(format!("a version vector keeps at most {} entries", config.clock_limit)),
    }
}

/// Checks that every dot names one write.
fn dots(configs: &[Config]) -> Result<(), String> {
    if configs.iter().any(|config| config.counters == Counters::PerKey) {
        return Err("a per-key counter restarts once the key is purged".to_owned());
    }
    Ok(())
}

/// Checks that every dot names one write as long as no key is forgotten as a whole.
fn one_each(configs: &[Config]) -> Result<(), String> {
    let cut = |_| "a per-key counter restarts once its entry is pruned from the version vector".to_owned();
    complete(configs).or_else(|_| dots(configs)).map_err(cut)
}

/// Checks that no disk has lost any data.
pub(super) fn durable(evidence: Evidence<'_>) -> Result<(), String> {
    let Evidence { setup, trace, position, .. } = evidence;
    let mut acts = trace.acts().take_while(|(at, _)| *at <= position);
    let lost = acts
        .any(|(_, event)| matches!(&event.what, What::Act { act, .. } if loses_disk(setup, act).is_some()));
    require(!lost, "a node lost data from its disk")
}

/// Whether a tombstone has been collected. A node without it answers a get as if the key had never been written.
fn collected(evidence: Evidence<'_>) -> bool {
    noted(evidence).any(|(_, note)| matches!(note, Note::Collected { .. }))
}

/// Whether a range has moved. Nodes learn of a change one by one. Until then they ask the previous owners. A raise of N moves
/// nothing if all nodes had applied it before the first request.
fn moved(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    let counts = configs.iter().any(|config| config.pending_acks == PendingAcks::Count);
    let quiet = quiet(evidence.setup, evidence.trace);
    noted(evidence).any(|(position, note)| {
        let (Note::Switched { change, .. } | Note::ChangeBegun { change, .. }) = note else { return false };
        let early = position <= quiet && matches!(change, Change::Replicas(_));
        // With `PendingAcks::Count`, puts count the new owners while the range is still moving.
        !early && (counts || matches!(note, Note::Switched { .. }))
    })
}

/// All notes up to the position of the evidence, each with its position.
fn noted(evidence: Evidence<'_>) -> impl Iterator<Item = (u64, &Note)> {
    let happened = usize::try_from(evidence.position).unwrap_or(usize::MAX);
    let events = (1..).zip(evidence.trace.events.iter().take(happened));
    events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)))
}

/// Checks that every get asks a holder of each put acknowledged before it. A get waits for the current R, but a put may have
/// waited for any earlier W.
fn overlap(evidence: Evidence<'_>, configs: &[Config]) -> Result<(), String> {
    let plain = levels::plain(evidence, configs);
    let mut least_w = u32::MAX;
    let overlaps = |config: &Config| {
        least_w = least_w.min(config.w);
        config.r + least_w > config.n
    };
    same_replicas(configs)?;
    if plain {
        require(configs.iter().all(overlaps), "R + W did not stay above N")
    } else {
        require(levels::overlap(evidence, configs), "the read and write levels do not overlap")
    }
}

/// Checks that all requests count the answers of the same N nodes.
fn same_replicas(configs: &[Config]) -> Result<(), String> {
    let strict = configs.iter().all(|config| config.quorum == Quorum::Strict);
    require(strict, "sloppy quorums need not have a replica in common")?;
    require(configs.iter().all(|config| config.n == configs[0].n), "N changed during the run")
}

/// Checks that a replica which had a write keeps answering with it, or with a newer one.
fn replicas_keep(history: &History<'_>, evidence: Evidence<'_>, configs: &[Config]) -> Result<(), String> {
    if history.latest_wins() {
        timestamps::in_order(history, evidence.position)?;
    } else {
        dotted(configs)?;
    }
    one_each(configs)?;
    durable(evidence)?;
    require(!collected(evidence), "a tombstone was collected")?;
    require(!moved(evidence, configs), "ranges moved to other replicas")
}

/// Checks that every get reaches a replica with what an earlier one returned, and says how. Blocking read repair leaves that
/// on N − R + 1 replicas, which is enough unless R falls.
fn forward(evidence: Evidence<'_>, configs: &[Config]) -> Result<&'static str, String> {
    let blocking = configs.iter().all(|config| config.read_repair == ReadRepair::Blocking);
    if !blocking && levels::gets_wait_for_all(evidence, configs) {
        return Ok("every get waits for all replicas");
    }
    let enough = if levels::plain(evidence, configs) {
        configs.windows(2).all(|pair| pair[0].r <= pair[1].r)
    } else {
        levels::gets_share_one_level(evidence, configs)
    };
    require(blocking, "read repair is not blocking")?;
    require(
        enough,
        "read repair updates only enough replicas for gets at the same level, in the same datacenter",
    )?;
    Ok("read repair is blocking")
}

/// Whether each write began after the one before it on its key had ended.
fn in_sequence(history: &History<'_>) -> bool {
    let in_turn = |pair: &[&Op]| pair[0].end_by(pair[1].start_at.saturating_sub(1)).is_some();
    grouped(history.writes(), |op| &op.key).values().all(|writes| writes.windows(2).all(in_turn))
}

/// Whether each key has a single writer, which waits for each write and has seen it before the next.
fn register(history: &History<'_>) -> bool {
    let outcome = |op: &Op| op.end_by(history.position).map(|end| end.outcome);
    let stored = |op: &&Op| op.kind.is_write() && outcome(op) != Some(OpOutcome::Failed);
    let writes = grouped(history.ops.iter().copied().filter(stored), |op| &op.key);
    writes.values().all(|writes| {
        let in_turn = |pair: &[&Op]| {
            let (earlier, later) = (pair[0], pair[1]);
            let ended = earlier.end_by(history.position).is_some_and(|end| end.position < later.start_at);
            let seen = history.write(earlier).is_some_and(|write| later.saw.contains(write));
            earlier.client == later.client && ended && seen
        };
        writes.iter().all(|op| outcome(op) != Some(OpOutcome::Unknown)) && writes.windows(2).all(in_turn)
    })
}

#[cfg(test)]
mod tests;
