//! Warnings about requests that go to another node than a real client would ask.

use crate::history::snapshot::Snapshot;
use crate::history::trace::Origin;
use crate::history::trace::{Op, What};
use crate::model::act::Act;
use crate::model::vocabulary::level_name;
use crate::model::workload::ClientRouting;
use crate::recording::Recording;
use ringside_core::Level;
use std::collections::BTreeMap;

/// The warnings up to the snapshot about a workload's client that changes its datacenter at a local level, and about a request
/// without `via` that goes to a former member.
#[must_use]
pub fn routing(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let position = snapshot.position;
    roaming_client(recording, position).into_iter().chain(former_member(recording, position)).collect()
}

fn roaming_client(recording: &Recording, position: u64) -> Option<String> {
    let setup = recording.setup();
    if setup.centres.len() < 2 || recording.setup().client_routing != ClientRouting::Any {
        return None;
    }
    let levels = Levels::of(recording);
    if !levels.has_local() {
        return None;
    }
    let requests = recording.trace().requests().iter().take_while(|op| op.start_at <= position);
    let mut last_asked = BTreeMap::new();
    requests.filter(|op| op.is_of_workload()).find_map(|op| {
        let datacenter = setup.centre(op.via)?;
        let before = last_asked.insert(op.client.as_str(), datacenter).filter(|before| *before != datacenter)?;
        let level = level_name(Some(levels.at(op)).filter(|level| level.is_local())?);
        Some(format!(
            "A workload's client went from {before} to {datacenter} at the level {level}. Real drivers stay in one datacenter; \
             for that, write client_routing = \"local\" in [cluster]."
        ))
    })
}

/// A file does not keep whether a step had a `via`, so this also reports one that names the default node.
fn former_member(recording: &Recording, position: u64) -> Option<String> {
    let ring = recording.ring();
    // A rerun under other settings has no steps of its own, and repeats those of the file as actions.
    let is_rerun = recording.has_scripted_requests() && recording.scenario().steps.is_empty();
    recording.trace().acts().take_while(|(at, _)| *at <= position).find_map(|(at, event)| {
        let What::Act { request: Some(request), .. } = event.what else { return None };
        let request = recording.trace().op(request)?;
        let is_scripted = request.origin == Origin::Scripted || is_rerun;
        let is_default = || ring.walk(ring.position(&request.key)).next().is_some_and(|it| it.node == request.via);
        (is_scripted && !recording.faults().nodes_at(at).contains(&request.via) && is_default()).then(|| {
            format!(
                "The {} {} went to {}, which was no longer a member. That node is the default of \"via\": the key's first replica \
                 on the initial ring. Name a current member instead.",
                request.kind.name(),
                request.id,
                recording.setup().name(request.via)
            )
        })
    })
}

/// The levels of the settings at the start of a run, and after each change.
struct Levels(Vec<LevelsSince>);

struct LevelsSince {
    position: u64,
    reads: Level,
    writes: Level,
}

impl Levels {
    fn of(recording: &Recording) -> Self {
        let mut config = recording.setup().config.clone();
        let mut all = vec![LevelsSince { position: 0, reads: config.reads(), writes: config.writes() }];
        for (position, event) in recording.trace().acts() {
            if let Some(Act::Set(change)) = event.act() {
                config = change.apply(&config);
                all.push(LevelsSince { position, reads: config.reads(), writes: config.writes() });
            }
        }
        Self(all)
    }

    fn has_local(&self) -> bool {
        self.0.iter().any(|levels| levels.reads.is_local() || levels.writes.is_local())
    }

    /// The level of a workload's request, which has none of its own.
    fn at(&self, op: &Op) -> Level {
        let levels = &self.0[self.0.partition_point(|levels| levels.position <= op.start_at) - 1];
        if op.kind.is_write() { levels.writes } else { levels.reads }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scenario::ScenarioFile;

    fn warned(cluster: &str, steps: &str) -> Vec<String> {
        let text = format!(
            "ringside = 2\ncluster = {{ {cluster} }}\nring = {{ tokens.A = 10, keys.k = 10 }}\nstep = [{steps}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        run.run_to_end();
        routing(&run, &run.snapshot(run.len()))
    }

    #[test]
    fn a_client_of_a_workload_that_changes_its_datacenter_at_a_local_level() {
        const TWO: &str = "rf = 6, centres = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }";
        const LOAD: &str = "{ workload = { rate = 20, for = '1s' } }";
        const SCRIPTED: &str = "{ get = { key = 'k', via = 'A' } }, { get = { key = 'k', via = 'D' } }";
        let set_at = |at| format!("{LOAD}, {{ at = '{at}', set = {{ w = 'local-one' }} }}");
        for (settings, steps, level) in [
            ("r = 'local-quorum'", LOAD, Some("local-quorum")),
            ("r = 'quorum'", &set_at("200ms"), Some("local-one")),
            ("r = 'quorum'", &set_at("2s"), None),
            ("r = 'local-quorum', client_routing = 'local'", LOAD, None),
            ("r = 'local-quorum'", SCRIPTED, None),
        ] {
            let found = warned(&format!("{TWO}, {settings}"), steps);
            assert_eq!(found.len(), level.iter().len(), "{settings}, {steps}: {found:?}");
            assert!(
                level.is_none_or(|level| found[0].contains(&format!("at the level {level}."))),
                "{found:?}"
            );
        }
    }

    #[test]
    fn a_request_without_via_that_goes_to_a_former_member() {
        for change in ["{ leave = 'A' }", "{ crash = 'A' }, { replace = { dead = 'A', new = 'F' } }"] {
            let found = warned("nodes = 5", &format!("{change}, {{ get = {{ key = 'k' }} }}"));
            assert!(
                found.concat().starts_with("The get op1 went to A, which was no longer a member."),
                "{found:?}"
            );
            assert_eq!(
                warned("nodes = 5", &format!("{change}, {{ get = {{ key = 'k', via = 'B' }} }}")),
                [""; 0]
            );
            assert_eq!(warned("nodes = 5", &format!("{{ get = {{ key = 'k' }} }}, {change}")), [""; 0]);
        }
        assert_eq!(warned("nodes = 5", "{ crash = 'A' }, { get = { key = 'k' } }"), [""; 0]);
    }
}
