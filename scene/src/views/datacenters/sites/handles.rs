//! The buttons of the Datacenters view: they crash and restart racks and datacenters, and send clients' requests.

use super::floor::{Floor, Frame, Rack, Site};
use super::slots::Slot;
use crate::draw::canvas::Canvas;
use crate::draw::mark::Lettering;
use crate::story::Scene;
use crate::views::StageView;
use crate::views::traffic::Placement;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::NodeState;

/// A button in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Handle {
    /// What pressing the button does.
    pub does: Does,
    /// The thing acted on, or the client: `west`, `rack 1 of west`, `alice`.
    pub of: String,
    /// The button's rectangle.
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

/// The rectangle of a button, and whether it shows its text; see [`Handle`].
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

    /// The button's full name, such as `Crash west` or `Put as alice`.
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
            handles.extend(power(view, name.to_owned(), &site.nodes, of_site(floor, site)));
        }
        for rack in &site.racks {
            let Some(name) = rack.name else { continue };
            let Some(place) = of_rack(floor, rack) else { continue };
            let name = site.name.map_or_else(|| name.to_owned(), |site| format!("{name} of {site}"));
            handles.extend(power(view, name, &rack.nodes, place));
        }
    }
    handles.extend(floor.slots.iter().flat_map(|slot| of_client(floor, slot)));
    handles
}

/// The [`handles`] that belong over a scene's picture of this size. The scene must have the presentation with which it is drawn.
#[must_use]
pub fn on_picture(scene: &Scene<'_>, size: Size) -> Vec<Handle> {
    let shown = StageView::DATACENTERS;
    if Placement::within(shown, scene, size) == Placement::Alone {
        return Vec::new();
    }
    let view = &shown.own_scene(scene).view;
    handles(view, &Floor::new(view, shown.inner(scene, size)))
}

/// Keeps labels away from the buttons that a host lays over the picture.
pub(super) fn reserve(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    for handle in handles(view, floor).iter().filter(|handle| handle.has_word) {
        canvas.placer().take(handle.frame.rect());
    }
}

/// The Put and Get buttons of a client; none if they do not fit.
fn of_client(floor: &Floor<'_>, slot: &Slot<'_>) -> Vec<Handle> {
    /// The space between the two buttons.
    const GAP: f64 = 3.0;
    let Some(room) = slot.buttons else { return Vec::new() };
    let nodes = &floor.sites[slot.client.site].nodes;
    let each = (room.size.width - GAP) / 2.0;
    let handle = |does: Does, left: f64| Handle {
        does,
        of: slot.client.name.to_owned(),
        frame: Frame { left, top: room.top(), right: left + each, bottom: room.bottom() },
        has_word: true,
    };
    vec![handle(Does::Put(nodes.clone()), room.left()), handle(Does::Get(nodes.clone()), room.right() - each)]
}

/// A datacenter's Crash or Restart button: at the right end of its heading row or, if it has no such row, below its name and the
/// line of its state. Without room there, it is an invisible button over its name.
pub(super) fn of_site(floor: &Floor<'_>, site: &Site<'_>) -> Button {
    let Frame { left, top, right, bottom } = site.frame;
    if site.has_heading() {
        let wide = Lettering::plain(floor.small).width("Restart") + 10.0;
        let frame = Frame {
            left: right - wide - 3.0,
            top: top + 2.0,
            right: right - 3.0,
            bottom: top + floor.small * 1.7,
        };
        return Button { frame, has_word: true };
    }
    let right = site.racks.first().map_or(right, |rack| rack.frame.left - 2.0);
    let column = Frame { left: left + 2.0, top: top + 2.0, right, bottom: bottom - 2.0 };
    let below = Frame { top: (top + floor.small * 2.9).max(column.bottom - floor.button), ..column };
    let has_word = below.height() >= floor.small * 1.3
        && below.width() >= Lettering::plain(floor.small).width("Restart");
    Button { frame: if has_word { below } else { column }, has_word }
}

/// The button over a node's disc, which crashes or restarts the node. `None` if the node is not drawn, or has left the cluster.
#[must_use]
pub fn of_node(view: &View<'_>, floor: &Floor<'_>, node: NodeId) -> Option<Handle> {
    let at = floor.node(node)?;
    let reach = floor.reach();
    let frame = Frame { left: at.x - reach, top: at.y - reach, right: at.x + reach, bottom: at.y + reach };
    power(view, view.name(node).to_owned(), &[node], Button { frame, has_word: false })
}

/// A rack's Crash or Restart button, in the row with the rack's name. A single-node rack has none: the node's button suffices.
pub(super) fn of_rack(floor: &Floor<'_>, rack: &Rack<'_>) -> Option<Button> {
    let foot = rack.foot(floor.small);
    let name = rack.name.filter(|_| rack.nodes.len() > 1 && foot > 0.0)?;
    let Frame { left, right, bottom, .. } = rack.frame;
    let lettering = Lettering::plain(floor.small);
    let wide = lettering.width("Restart") + 8.0;
    let text = if rack.drawn.len() < rack.nodes.len() { "99 nodes, 9 down" } else { name };
    let has_word = rack.frame.width() > lettering.width(text) + wide + 14.0;
    let left = if has_word { right - wide - 2.0 } else { left + 2.0 };
    let frame = Frame { left, top: bottom - foot + 1.0, right: right - 2.0, bottom: bottom - 1.0 };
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
