//! Whether the faults that last until the end of a run leave its nodes enough time to converge and to agree on the ring.

use super::super::Evidence;
use super::super::history::History;
use super::super::settings::configs;
use crate::check::guarantee::exchanges::{FINAL_HOUR, Links, retries_are_slow, suspicions_last};
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Loss, What};
use crate::model::act::{Act, Matcher};
use crate::model::setup::{Network, Setup};
use crate::support::delay::Delay;
use crate::support::ratio::Ratio;
use ringside_core::{Config, Kind, NodeId, Note, Span, Time};
use std::collections::BTreeMap;

/// The faults that are still in effect at the end of a run, and the times of its last disturbances.
struct LastingFaults {
    network: Network,
    links: BTreeMap<(NodeId, NodeId), (Option<Ratio>, Option<Delay>)>,
    slow: BTreeMap<NodeId, u32>,
    holds: Vec<Matcher>,
    /// The time of the last action or workload request.
    last: Time,
    /// The time at which an action last dropped or corrupted a message.
    dropped: Time,
    /// The time at which the last membership change first took effect on a node. Retries may have delayed the change until late in
    /// the run's final hour.
    changed: Time,
}

/// Why anti-entropy, although enabled, may fail to synchronize two replicas before the run ends. `None` if it has enough time, or
/// is off.
pub(in crate::check) fn hindered_anti_entropy(evidence: Evidence<'_>, config: &Config) -> Option<String> {
    let every = config.anti_entropy?;
    let faults = LastingFaults::of(evidence);
    if faults.holds_back(&[Kind::Merkle, Kind::Hint, Kind::HintAck, Kind::Gossip]) {
        return Some("messages that synchronize replicas are held back and were never released".to_owned());
    }
    let left = faults.time_left();
    let ring = evidence.snapshot.plan.ring();
    (!faults.links(evidence.setup).compare_replicas(left, every, ring, evidence.snapshot.config.n)).then(|| {
        format!(
            "with an exchange every {every} over these links, two replicas may by chance not meet in the {left} after the last \
             fault or membership change"
        )
    })
}

/// Why gossip, although enabled, may fail to connect two members before the run ends. `None` if it has enough time, or is off.
pub(in crate::check) fn hindered_gossip(evidence: Evidence<'_>, config: &Config) -> Option<String> {
    let every = config.gossip?;
    let faults = LastingFaults::of(evidence);
    if faults.holds_back(&[Kind::Gossip]) {
        return Some("gossip is held back and was never released".to_owned());
    }
    let left = faults.time_left();
    (!faults.links(evidence.setup).spread_gossip(left, every, evidence.snapshot.plan.ring())).then(|| {
        format!(
            "with gossip every {every} over these links, two nodes may by chance not meet in the {left} after the last fault or \
             membership change"
        )
    })
}

/// An explanation for a hint that is undelivered at the end of the run although its owner is reachable: the timeout is so long
/// that retries are too rare. `None` if the timeout is short enough.
pub(super) fn slow_retries(history: &History<'_>) -> Option<String> {
    let configs = configs(history.setup, history.trace, history.position);
    let timeout = configs.iter().map(|config| config.timeout).max()?;
    retries_are_slow(timeout).then(|| {
        format!("with a timeout of {timeout}, hints are retried too rarely to arrive within an hour of the last fault")
    })
}

/// An explanation for a hint that was never sent: gossip is so rare that the holder still suspects the owner of being down.
pub(super) fn lasting_suspicion(snapshot: &Snapshot, holder: NodeId, owner: NodeId) -> Option<String> {
    let every =
        snapshot.config.gossip.filter(|every| suspicions_last(*every, snapshot.plan.members().len()))?;
    let detector = &snapshot.nodes.get(holder.index())?.mind.as_ref()?.detector;
    (!detector.believes_up(snapshot.at, owner))
        .then(|| format!("with gossip every {every}, the holder of the hint still suspects its owner"))
}

impl LastingFaults {
    fn of(evidence: Evidence<'_>) -> Self {
        let mut faults = Self {
            network: evidence.setup.network.clone(),
            links: BTreeMap::new(),
            slow: BTreeMap::new(),
            holds: Vec::new(),
            last: Time::ZERO,
            dropped: Time::ZERO,
            changed: Time::ZERO,
        };
        let happened = usize::try_from(evidence.position).unwrap_or(usize::MAX);
        let mut latest_epoch = 0;
        for event in evidence.trace.events().iter().take(happened) {
            for note in &event.notes {
                if let Note::Switched { epoch, .. } = note
                    && *epoch > latest_epoch
                {
                    latest_epoch = *epoch;
                    faults.changed = event.at;
                }
            }
            match &event.what {
                What::Act { act, .. } => {
                    faults.last = event.at;
                    faults.act(act);
                }
                What::Asked(..) => faults.last = event.at,
                What::Delivered(_) | What::Waits(_) | What::Took(..) => {}
                What::Queued(_) | What::RequestQueued(..) | What::RequestShed(..) => {}
                What::Lost(..) | What::Woke(..) | What::GaveUp(_) | What::Expired(..) => {}
            }
        }
        let is_injected = |loss| matches!(loss, Loss::Dropped | Loss::Corrupted);
        let fates = evidence.trace.lost().iter().filter_map(|id| evidence.trace.message(*id).fate);
        let dropped =
            fates.filter(|fate| fate.position <= evidence.position && fate.lost.is_some_and(is_injected));
        faults.dropped = dropped.map(|fate| fate.at).max().unwrap_or(Time::ZERO);
        faults
    }

    fn act(&mut self, act: &Act) {
        if let Act::Hold(matcher) = act {
            self.holds.push(*matcher);
        } else if let Act::Release(matcher) = act {
            self.holds.retain(|hold| !matcher.covers(hold));
        } else if let Act::Link(change) = act {
            let link = self.links.entry((change.from, change.to)).or_default();
            *link = (change.loss.or(link.0), change.delay.or(link.1));
        } else if let Act::Network(change) = act {
            self.network = self.network.changed(change);
        } else if let Act::Slow { node, factor } = act {
            self.slow.insert(*node, *factor);
        } else if *act == Act::Heal {
            self.links.clear();
        }
    }

    /// The time that nodes have to converge. A run ends at most `FINAL_HOUR` after its last action or request; this is the part of
    /// that hour after the last dropped message or membership change.
    fn time_left(&self) -> Span {
        (self.last + FINAL_HOUR).since(self.dropped.max(self.changed).max(self.last))
    }

    fn links(&self, setup: &Setup) -> Links {
        let mut links = Links::of(setup, &self.network);
        for (loss, delay) in self.links.values() {
            links.losses.extend(*loss);
            links.delays.extend(*delay);
        }
        Links { slowest: self.slow.values().copied().max().unwrap_or(1), ..links }
    }

    /// Whether a `hold` action that was never released may apply to messages of these kinds.
    fn holds_back(&self, kinds: &[Kind]) -> bool {
        self.holds.iter().any(|hold| hold.kind.is_none_or(|kind| kinds.contains(&kind)))
    }
}

#[cfg(test)]
mod tests {
    use crate::check::Judgement;
    use crate::model::claim::{Claim, Verdict};
    use crate::model::scenario::Scenario;
    use crate::recording::Recording;

    /// One of three misses a write and comes back; then the run goes on until it is quiet.
    fn run(cluster: &str, more: &str) -> Judgement {
        let text = format!(
            "ringside = 1\n[cluster]\nnodes = 3\nw = 1\nquorum = \"strict\"\nhinted_handoff = false\n\
             read_repair = \"off\"\ngossip = \"off\"\n{cluster}\n\
             [[step]]\nat = \"1ms\"\ncrash = \"C\"\n\
             [[step]]\nat = \"2ms\"\nput = {{ id = \"w1\", key = \"cart\", value = \"milk\", via = \"A\" }}\n\
             [[step]]\nat = \"1s\"\nrestart = \"C\"\n{more}"
        );
        let mut recording = Recording::new(Scenario::parse(&text).unwrap());
        recording.run_to_end();
        let checked = recording.judge(recording.len());
        checked.into_iter().find(|checked| checked.claim == Claim::Convergence).unwrap()
    }

    fn owed(cluster: &str, more: &str) -> bool {
        let checked = run(cluster, more);
        assert!(!checked.owed || checked.verdict == Verdict::Holds, "{cluster} {more}: {}", checked.why);
        checked.owed
    }

    #[test]
    fn what_counts_is_how_often_two_meet_in_an_hour() {
        assert!(owed("anti_entropy = \"10s\"", ""));
        assert!(owed("anti_entropy = \"120s\"", ""), "30 exchanges in an hour, one in two with the other");
        assert!(owed("anti_entropy = \"240s\"", ""));
        assert!(!owed("anti_entropy = \"1800s\"", ""), "two exchanges, and each may choose the other peer");
    }

    #[test]
    fn nothing_is_guaranteed_if_a_node_never_learns_of_the_others() {
        let joined = |off: u32, more: &str| {
            let text = format!(
                "ringside = 1\n[cluster]\nnodes = 3\ngossip = \"1s\"\nanti_entropy = \"1s\"\n\
                 [[step]]\nat = \"1ms\"\njoin = \"D\"\n\
                 [[step]]\nat = \"{off}ms\"\nset = {{ gossip = \"off\" }}\n\
                 [[step]]\nat = \"9s\"\nput = {{ id = \"w1\", key = \"cart\", value = \"milk\" }}\n{more}"
            );
            let mut recording = Recording::new(Scenario::parse(&text).unwrap());
            recording.run_to_end();
            let rings = recording.snapshot(recording.len());
            let differ = rings.nodes.iter().any(|node| node.ring != rings.nodes[0].ring);
            let checked = recording.judge(recording.len());
            let checked = checked.into_iter().find(|checked| checked.claim == Claim::Convergence).unwrap();
            (differ, checked.owed)
        };
        let moments: Vec<u32> =
            (0..80).map(|tenth| 100 * tenth + 50).filter(|off| joined(*off, "").0).collect();
        assert!(!moments.is_empty(), "while a node joins, some know its place before others");
        let again = "[[step]]\nat = \"10s\"\nset = { gossip = \"1s\" }\n";
        for off in moments {
            assert_eq!(joined(off, ""), (true, false), "gossip ends at {off} ms");
            assert_eq!(joined(off, again), (false, true), "and goes on after {off} ms");
        }
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn ring_agreement_is_guaranteed_where_gossip_arrives() {
        let joined = |more: &str| {
            let text = format!(
                "ringside = 1\n[cluster]\nnodes = 3\ngossip = \"1s\"\n[[step]]\nat = \"2s\"\njoin = \"D\"\n{more}"
            );
            let mut recording = Recording::new(Scenario::parse(&text).unwrap());
            recording.run_to_end();
            let checked = recording.judge(recording.len());
            let checked = checked.into_iter().find(|checked| checked.claim == Claim::RingAgreement).unwrap();
            (checked.verdict, checked.owed)
        };
        let at = |moment: &str, step: &str| format!("[[step]]\nat = \"{moment}\"\n{step}\n");
        assert_eq!(joined(""), (Verdict::Holds, true));
        for step in [
            "hold = { kind = \"gossip\" }",
            "drop = { kind = \"gossip\", count = 1000000 }",
            "network = { loss = \"100%\" }",
            "set = { gossip = \"off\" }",
        ] {
            let moments = (32..72).step_by(4).map(|tenth| format!("{}ms", 100 * tenth + 50));
            let verdicts: Vec<_> = moments.map(|moment| joined(&at(&moment, step))).collect();
            assert!(verdicts.contains(&(Verdict::Broken, false)), "{step}: some know of D, some do not");
            assert!(!verdicts.contains(&(Verdict::Broken, true)), "{step}: no news can come");
        }
        let released = at("2500ms", "hold = { kind = \"gossip\" }") + &at("9s", "release = {}");
        assert_eq!(joined(&released), (Verdict::Holds, true));
    }

    #[test]
    fn loss_only_makes_exchanges_rarer() {
        let lossy = |every: &str, loss: &str| {
            owed(&format!("anti_entropy = \"{every}\""), &format!("[network]\nloss = \"{loss}\"\n"))
        };
        assert!(lossy("1s", "40%"));
        assert!(lossy("100ms", "50%"));
        assert!(!lossy("60s", "50%"), "one exchange in 256 reaches its end");
        assert!(!lossy("1s", "1/1"));
    }

    #[test]
    fn messages_to_be_dropped_are_a_fault_until_the_last_of_them() {
        let dropped = |count: u32| {
            let drop = format!("[[step]]\nat = \"1s\"\ndrop = {{ kind = \"merkle\", count = {count} }}\n");
            run("anti_entropy = \"1s\"", &drop)
        };
        let checked = dropped(1_000);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true), "{}", checked.why);
        let checked = dropped(1_000_000);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false), "{}", checked.why);
        assert!(checked.why.contains("after the last fault or membership change"), "{}", checked.why);
    }

    #[test]
    fn slow_links_are_too_slow_only_for_what_is_left_of_the_hour() {
        let takes =
            |delay: &str| owed("anti_entropy = \"10s\"", &format!("[network]\ndelay = \"{delay}\"\n"));
        assert!(takes("20s"), "eight messages take less than three minutes");
        assert!(!takes("1800s"));
        assert!(!takes("exponential 60s"));
        assert!(takes("exponential 1s"));
    }
}
