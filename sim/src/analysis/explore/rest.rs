//! The liveness check: once every fault has ended, a run must become quiet, well before it is cut off after an hour. No
//! property covers this, since properties describe the state that a run has reached. A membership change that never ends, hints
//! that are never delivered and replicas that never agree violate none.

use crate::history::snapshot::{NodeState, Snapshot};
use crate::recording::Recording;
use crate::support::delay::Delay;
use crate::support::ratio::Ratio;
use ringside_core::{Config, Span};

/// The longest interval of background work under which a run must come to rest. With longer ones, an hour may be too short.
const RAREST: Span = Span::from_secs(60);
/// The largest share of lost messages. With more, an exchange of several messages may never complete.
const MOST_LOST: Ratio = Ratio { numerator: 1, denominator: 4 };
/// The most messages that are still to be dropped. More may outlast the run.
const MOST_DROPPED: u32 = 100;
/// The longest delay of messages, or the longest mean of an exponential one. With longer delays, a run need not come to rest.
const SLOWEST: Span = Span::from_secs(10);
/// The largest probability that a message takes an hour or more. A run has up to a million messages.
const SELDOM: f64 = 1e-12;
/// One hour, in microseconds.
const HOUR: f64 = 3.6e9;
/// The longest timeout. Retries come up to 32 timeouts apart.
const LONGEST_TIMEOUT: Span = Span::from_secs(5);
/// The most events that are simulated beyond the end of a trace: about an hour of ten nodes that gossip every 20 ms.
const MOST_UNTRACED: u64 = 8_000_000;

/// What is still happening at the end of a run that should be quiet, as a sentence. `None` if the run is quiet, if the scenario
/// sets its end, or if a fault persists.
///
/// A run that was cut short proves nothing by itself. If it got past its last step, the rest of its hour is simulated
/// without a trace, which takes no memory.
#[must_use]
pub(crate) fn unrest(recording: &Recording) -> Option<String> {
    let head = recording.head();
    let stopped_early = !recording.finished() || recording.is_cut_short();
    if recording.scenario().until.is_some() || head.quiet() || (stopped_early && !head.nothing_waits()) {
        return None;
    }
    if !is_healed(&head.snapshot()) {
        return None;
    }
    let mut world = head.clone();
    while world.step_by(recording.end_at(), None) {
        if world.quiet() || world.position() - head.position() > MOST_UNTRACED {
            return None;
        }
    }
    let what = world.unrest()?;
    Some(format!("At {}, after {} events, no fault is left, and {what}.", world.now(), world.position()))
}

/// Whether no fault or setting is left that could keep a run from coming to rest.
fn is_healed(snapshot: &Snapshot) -> bool {
    everybody_runs(snapshot)
        && network_is_healthy(snapshot)
        && intervals_are_short(&snapshot.config)
        && snapshot.members_become_known()
}

/// Whether no node is down, paused or slow. Nodes that have not joined yet need not run.
fn everybody_runs(snapshot: &Snapshot) -> bool {
    let off = |state| matches!(state, NodeState::Down | NodeState::Paused);
    snapshot.nodes.iter().all(|node| node.slow == 1 && !off(node.state))
}

/// Whether most messages arrive soon, on every link.
fn network_is_healthy(snapshot: &Snapshot) -> bool {
    let network = &snapshot.network;
    let delays = [network.delay.write, network.delay.ack, network.delay.read, network.delay.reply];
    let soon = delays.into_iter().chain([network.delay.other]).all(soon);
    let lost = u64::from(network.loss.numerator) * u64::from(MOST_LOST.denominator);
    let much = u64::from(MOST_LOST.numerator) * u64::from(network.loss.denominator);
    soon && lost <= much && !snapshot.needs_healing() && !snapshot.links.has_message_faults(MOST_DROPPED)
}

fn soon(delay: Delay) -> bool {
    match delay {
        Delay::Fixed(span) | Delay::Exponential { mean: span } | Delay::Uniform { high: span, .. } => {
            span <= SLOWEST
        }
        Delay::Pareto { min, alpha_thousandths } => {
            let Ok(min) = u32::try_from(min.as_micros()) else { return false };
            libm::pow(f64::from(min) / HOUR, f64::from(alpha_thousandths) / 1_000.0) < SELDOM
        }
        Delay::Preset(_) => true,
    }
}

/// Whether the intervals of background work are short enough.
fn intervals_are_short(config: &Config) -> bool {
    [config.anti_entropy, config.gossip].into_iter().flatten().all(|every| every <= RAREST)
        && config.timeout <= LONGEST_TIMEOUT
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scenario::Scenario;

    const CLUSTER: &str = "ringside = 1\n[cluster]\nnodes = [\"A\", \"B\", \"C\"]\nanti_entropy = \"off\"\n\
        gossip = \"20s\"\n[[step]]\nat = \"2ms\"\njoin = \"D\"\n";

    fn run(steps: &str) -> Recording {
        let scenario = Scenario::parse(&format!("{CLUSTER}{steps}"));
        let mut recording = Recording::new(scenario.expect("it is right"));
        recording.run_to_end();
        recording
    }

    #[test]
    fn a_run_must_become_quiet_only_if_no_fault_lasts() {
        let joined = run("");
        assert_eq!((joined.head().unrest(), unrest(&joined)), (None, None), "it ends by itself");
        for lasts in [
            "hold = { kind = \"transfer\" }",
            "drop = { kind = \"transfer\", count = 9999 }",
            "crash = \"C\"",
        ] {
            let moving = run(&format!("[[step]]\nat = \"1ms\"\n{lasts}\n"));
            assert!(moving.head().unrest().is_some(), "{lasts} keeps ranges from moving");
            assert_eq!(unrest(&moving), None, "{lasts}");
        }
        for (delay, healed) in [("2ms", true), ("pareto 2ms 2.5", true), ("pareto 2ms 1.0", false)] {
            let network = format!("[network]\ndelay = \"{delay}\"\n");
            let scenario = Scenario::parse(&CLUSTER.replacen("[[step]]", &format!("{network}[[step]]"), 1));
            let mut left = Recording::new(scenario.expect("it is right"));
            left.run(1);
            assert_eq!(is_healed(&left.snapshot(1)), healed, "{delay}");
            assert_eq!(unrest(&left), None, "{delay}: a run that is not over has not failed");
        }
        // Each of these nine messages is sent again, so that the change ends all the same.
        let few = run("[[step]]\nat = \"1ms\"\ndrop = { kind = \"transfer\", count = 9 }\n");
        assert_eq!((few.head().unrest(), unrest(&few)), (None, None));
    }
}
