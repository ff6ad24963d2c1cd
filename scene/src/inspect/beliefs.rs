//! A node's beliefs about the others, as rows of a table.

use crate::View;
use crate::narration::text;
use ringside_core::NodeId;
use ringside_sim::snapshot::Belief;

/// A node's belief about one member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BeliefRow {
    /// The member.
    pub member: NodeId,
    /// Its name.
    pub name: String,
    /// `up`, `down`, or `itself`.
    pub opinion: &'static str,
    /// The member's last heartbeat that the observer has received: `B:12`, after a restart `B′:3`, or `none yet`.
    pub heartbeat: String,
    /// `1.2 s of 18.421 s`: how long the member has been silent, and the silence after which it is suspected. `None` for the
    /// observer itself, and without a failure detector.
    pub silence: Option<String>,
    /// The failure detector's phi for the member's current silence, with at most three decimals.
    pub phi: Option<String>,
}

/// The beliefs of `node` about each member at the view's moment, in node order. Empty while `node` is down, and without gossip.
#[must_use]
pub fn beliefs(view: &View<'_>, node: NodeId) -> Vec<BeliefRow> {
    let Some(snapshot) = view.snapshot.nodes.get(node.index()) else { return Vec::new() };
    if view.snapshot.config.gossip.is_none() {
        return Vec::new();
    }
    let row = |belief: Belief| BeliefRow {
        member: belief.member,
        name: view.name(belief.member).to_owned(),
        opinion: match belief.up {
            _ if belief.member == node => "itself",
            true => "up",
            false => "down",
        },
        heartbeat: if belief.pulse == ringside_core::Pulse::default() {
            "none yet".to_owned()
        } else {
            text::pulse(view, belief.member, belief.pulse)
        },
        silence: belief
            .silence
            .map(|(silence, limit)| format!("{} of {}", text::rounded(silence), text::rounded(limit))),
        phi: belief.phi_thousandths.map(|phi| text::thousandths(u32::try_from(phi).unwrap_or(u32::MAX))),
    };
    snapshot.beliefs(view.now).map(row).collect()
}
