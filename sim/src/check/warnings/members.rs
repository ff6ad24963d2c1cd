//! Warnings about an R or W that no request can meet, since the cluster has or will have fewer members.

use super::levels;
use crate::check::words::nodes;
use crate::history::snapshot::{NodeState, Snapshot};
use crate::model::setup::Setup;
use crate::recording::Recording;
use crate::support::lists::list;
use ringside_core::NodeId;

pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let setup = recording.setup();
    let now = snapshot.plan.ring().members();
    let (stay, leave) = now.iter().partition::<Vec<NodeId>, _>(|node| {
        snapshot.nodes.get(node.index()).is_none_or(|node| node.state != NodeState::Leaving)
    });
    if !setup.centres.is_empty() {
        let unmet = levels::unmet(setup, snapshot, now);
        return if unmet.is_empty() { levels::unmet(setup, snapshot, &stay) } else { unmet };
    }
    if let Some((quorums, fail)) = unmet(snapshot, now.len()) {
        vec![format!(
            "{quorums} cannot be met: the cluster has {}. {fail}, unless it asks for fewer replicas.",
            members(setup, now)
        )]
    } else if let Some((quorums, fail)) = unmet(snapshot, stay.len()) {
        let (leave, stay) = (nodes(setup, &leave), members(setup, &stay));
        vec![format!(
            "{quorums} cannot be met without {leave}: the cluster then has {stay}. {fail}, unless it asks for fewer replicas."
        )]
    } else {
        Vec::new()
    }
}

/// The quorums, R or W, that exceed the number of members, and what fails because of them.
fn unmet(snapshot: &Snapshot, members: usize) -> Option<(String, &'static str)> {
    let too_many = |(_, quorum): &(&str, u32)| *quorum as usize > members;
    let (r, w) = (("R", snapshot.config.r), ("W", snapshot.config.w));
    let fails = match (too_many(&r), too_many(&w)) {
        (true, true) => "Every request fails",
        (true, false) => "Every get fails",
        (false, true) => "Every put and every delete fails",
        (false, false) => return None,
    };
    let quorums = [r, w].into_iter().filter(too_many);
    let quorums: Vec<String> = quorums.map(|(name, quorum)| format!("{name} = {quorum}")).collect();
    Some((list(&quorums), fails))
}

/// Counts and names the members: `2 members, A and B`.
fn members(setup: &Setup, members: &[NodeId]) -> String {
    let names = nodes(setup, members);
    if members.len() == 1 {
        format!("1 member, {names}")
    } else {
        format!("{} members, {names}", members.len())
    }
}
