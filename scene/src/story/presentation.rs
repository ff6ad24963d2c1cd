//! An author's choices of how a figure or an embed presents a run.

use super::Scene;
use super::detail::Hidden;
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::facts::latency::Latencies;
use crate::narration::text;
use ringside_core::{NodeId, Time};
use ringside_sim::Setup;
use ringside_sim::scenario::span;
use ringside_sim::tuning::Tune;

/// The options that change what a view draws of a moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Presentation {
    /// No generated headline, counter, legend or caption: only the picture and the author's own text.
    pub bare: bool,
    /// Where a sequence diagram begins. By default it shows the whole story, or its most important parts.
    pub from: Option<Time>,
    /// Whether the scenario's title stands above the picture.
    pub heading: bool,
    pub(crate) hidden: Hidden,
    /// See [`Presentation::about`].
    pub(crate) member: Option<NodeId>,
    /// Whether the picture keeps no strip free for callouts. Only a still can do without, since no other callout follows.
    pub(crate) is_tight: bool,
    /// See [`Presentation::with_ring_panel`]; in thousandths.
    pub(crate) ring_panel: u16,
    /// See [`Presentation::tuned`].
    pub(crate) tune: Tune,
    /// Whether the author's callouts are hidden. Their room stays free, so that the picture keeps its place.
    pub(crate) hides_callouts: bool,
    /// The requests whose captions give their latency, because a reader's choice changes it.
    pub(crate) latencies: Latencies,
}

impl Presentation {
    /// Sets the option with the name of this attribute.
    ///
    /// # Errors
    /// What is wrong with the name or the value. The message begins with the name.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let flag = || match value {
            "" | "true" | "1" => Ok(true),
            "false" | "0" => Ok(false),
            _ if value == name => Ok(true),
            _ => Err(format!("{name}={:?} is neither true nor false", text::clipped(value, 40))),
        };
        match name {
            "bare" => self.bare = flag()?,
            "heading" => self.heading = flag()?,
            "hide" => self.hidden = Hidden::parse(value)?,
            "from" => self.from = Some(Time::ZERO + span(value).map_err(|why| format!("from: {why}"))?),
            _ => return Err(format!("{name} is not an option of a figure")),
        }
        Ok(())
    }

    /// With the member that the Gossip view is about. An empty name leaves that to the story.
    ///
    /// # Errors
    /// The cluster has no such node. The message begins with `node`.
    pub fn about(self, setup: &Setup, node: &str) -> Result<Self, String> {
        let unknown = || {
            let names = text::clipped(&setup.names.join(", "), 120);
            format!("node {:?} is not in this cluster; its nodes are: {names}", text::clipped(node, 40))
        };
        let member = (!node.is_empty()).then(|| setup.node(node).ok_or_else(unknown)).transpose()?;
        Ok(Self { member, ..self })
    }

    /// For a host that has a panel to the right of the Ring view, but not of other views. `share` is the panel's part of the
    /// width, from 0 to 0.5. Views that draw a ring then put it where the Ring view has it.
    #[must_use]
    pub fn with_ring_panel(self, share: f64) -> Self {
        Self { ring_panel: libm::round(share.clamp(0.0, 0.5) * 1_000.0) as u16, ..self }
    }

    /// For a figure whose reader may change `tune`: what a choice could move keeps its place. If a choice `differs` from the file,
    /// the author's callouts may no longer be true, and are hidden.
    #[must_use]
    pub const fn tuned(self, tune: Tune, differs: bool) -> Self {
        Self { tune, hides_callouts: differs, ..self }
    }

    /// For a figure in which a reader's choice changes the latency of these requests. Their captions give it.
    #[must_use]
    pub const fn with_latencies(self, latencies: Latencies) -> Self {
        Self { latencies, ..self }
    }

    /// The Ring view's part of the room that another view has.
    pub(crate) fn ring_room(self, room: Size) -> Size {
        Size { width: room.width * (1.0 - f64::from(self.ring_panel) / 1_000.0), ..room }
    }

    /// An empty canvas for a picture with these options.
    pub(crate) fn canvas(self, size: Size) -> Canvas {
        if self.bare { Canvas::bare(size) } else { Canvas::new(size) }
    }
}

impl Scene<'_> {
    /// The same moment with an author's presentation options applied.
    #[must_use]
    pub const fn presented(&self, presentation: Presentation) -> Self {
        Self { presentation, ..*self }
    }
}
