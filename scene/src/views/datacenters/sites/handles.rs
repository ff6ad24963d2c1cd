//! The buttons of the Datacenters view: they crash and restart racks and datacenters, and send clients' requests.

use super::clients;
use super::floor::{Floor, Frame, Rack};
use crate::View;
use crate::draw::mark::Lettering;
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// A button in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Handle {
    /// Its action.
    pub does: Does,
    /// The thing acted on, or the client: `west`, `rack 1 of west`, `alice`.
    pub of: String,
    /// Its place.
    pub frame: Frame,
    /// Whether the button has room for its text; if not, it is only a frame around its target's name or disc.
    pub has_word: bool,
}

/// The action of a button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Does {
    /// Crashes these nodes.
    Crash(Vec<NodeId>),
    /// Restarts these nodes.
    Restart(Vec<NodeId>),
    /// Puts as a client, through one of these nodes.
    Put(Vec<NodeId>),
    /// Gets as a client, through one of these nodes.
    Get(Vec<NodeId>),
}

/// The place of a button; see [`Handle`].
#[derive(Clone, Copy)]
pub(super) struct Button {
    pub(super) frame: Frame,
    pub(super) has_word: bool,
}

impl Handle {
    /// The text on the button.
    #[must_use]
    pub const fn word(&self) -> &'static str {
        match self.does {
            Does::Crash(_) => "Crash",
            Does::Restart(_) => "Restart",
            Does::Put(_) => "Put",
            Does::Get(_) => "Get",
        }
    }

    /// Its whole name: `Crash west`, `Put as alice`.
    #[must_use]
    pub fn label(&self) -> String {
        let link = if matches!(self.does, Does::Put(_) | Does::Get(_)) { " as" } else { "" };
        format!("{}{link} {}", self.word(), self.of)
    }
}

/// The buttons of all datacenters, racks and clients.
#[must_use]
pub fn handles(view: &View<'_>, floor: &Floor<'_>) -> Vec<Handle> {
    let mut handles = Vec::new();
    for site in &floor.sites {
        if let Some(name) = site.name {
            let left = site.frame.left + 5.0;
            let bottom = site.frame.bottom - 5.0;
            let right = site.racks.first().map_or(left + 54.0, |rack| rack.frame.left - 4.0).min(left + 60.0);
            // In a low datacenter a word would cover the name.
            let has_word = bottom - floor.button >= site.frame.top + floor.small * 1.7;
            let top = if has_word { bottom - floor.button } else { site.frame.top + 2.0 };
            let frame = Frame { left, top, right, bottom };
            handles.extend(power(view, name.to_owned(), &site.nodes, Button { frame, has_word }));
        }
        for rack in &site.racks {
            let (Some(name), Some(place)) = (rack.name, switch(floor, rack)) else { continue };
            let name = site.name.map_or_else(|| name.to_owned(), |site| format!("{name} of {site}"));
            handles.extend(power(view, name, &rack.nodes, place));
        }
    }
    if floor.buttons() > 0.0 {
        for client in clients::all(view, floor).iter().filter(|client| client.first) {
            let kinds: [fn(Vec<NodeId>) -> Does; 2] = [Does::Put, Does::Get];
            handles.extend(kinds.into_iter().zip(clients::buttons(floor, client)).map(|(does, frame)| {
                Handle { does: does(client.nodes.clone()), of: client.name.to_owned(), frame, has_word: true }
            }));
        }
    }
    handles
}

/// The button of a node.
#[must_use]
pub fn of_node(view: &View<'_>, floor: &Floor<'_>, node: NodeId) -> Option<Handle> {
    let at = floor.node(node)?;
    let reach = floor.reach();
    let frame = Frame { left: at.x - reach, top: at.y - reach, right: at.x + reach, bottom: at.y + reach };
    power(view, view.name(node).to_owned(), &[node], Button { frame, has_word: false })
}

/// A rack's button in its header row. A single-node rack has none: the node's button suffices.
pub(super) fn switch(floor: &Floor<'_>, rack: &Rack<'_>) -> Option<Button> {
    let name = rack.name.filter(|_| rack.nodes.len() > 1 && rack.headed(floor.small))?;
    let Frame { left, top, right, .. } = rack.frame;
    let lettering = Lettering::plain(floor.small);
    let wide = lettering.width("Restart") + 8.0;
    let has_word = rack.frame.width() > lettering.width(name) + wide + 14.0;
    let left = if has_word { right - wide - 2.0 } else { left + 2.0 };
    let frame = Frame { left, top: top + 2.0, right: right - 2.0, bottom: top + floor.small * 1.7 };
    Some(Button { frame, has_word })
}

/// A button that crashes the running nodes among `nodes` or, if none is running, restarts those that are down.
fn power(
    view: &View<'_>,
    of: String,
    nodes: &[NodeId],
    Button { frame, has_word }: Button,
) -> Option<Handle> {
    let in_state = |wanted: fn(NodeState) -> bool| -> Vec<NodeId> {
        nodes.iter().copied().filter(|node| wanted(view.state(*node))).collect()
    };
    let runs = in_state(|state| !matches!(state, NodeState::Down | NodeState::Left));
    let does = if runs.is_empty() {
        let down = in_state(|state| state == NodeState::Down);
        if down.is_empty() {
            return None;
        }
        Does::Restart(down)
    } else {
        Does::Crash(runs)
    };
    Some(Handle { does, of, frame, has_word })
}
