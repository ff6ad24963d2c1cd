//! An author's choices of how a figure or an embed presents a run.
//!
//! A view draws its generated sentences with `Canvas::comment`, which a bare canvas ignores.

use super::Scene;
use super::detail::Hidden;
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::needs::Parts;
use crate::facts::latency::Latencies;
use crate::narration::text;
use ringside_core::{NodeId, Time};
use ringside_sim::Setup;
use ringside_sim::scenario::span;
use ringside_sim::tuning::Tune;

/// An author's options for how a view draws a scene.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// No generated headline, counter, legend or caption: only the picture and the author's own text.
    pub bare: bool,
    /// The time at which a sequence diagram begins. By default the diagram shows the whole story, or its most important parts.
    pub(crate) from: Option<Time>,
    /// Whether the scenario's title is drawn above the picture.
    pub(crate) heading: bool,
    pub(crate) hidden: Hidden,
    /// The node that the Gossip view is about, if the author has chosen one. See [`Presentation::about`].
    pub(crate) member: Option<NodeId>,
    /// Whether the picture omits the strip that is otherwise reserved for callouts. Only a static figure can, since an animation
    /// may need the strip for a later callout.
    pub(crate) is_tight: bool,
    /// Whether the figure shows only this moment, and so keeps no room for the panel of another.
    pub(crate) is_static: bool,
    /// The share of the width that a panel beside the Ring view takes, in thousandths. See [`Presentation::with_ring_panel`].
    pub(crate) ring_panel: u16,
    /// Whether the host shows the ring's panel outside the picture.
    pub(crate) is_panel_apart: bool,
    /// Whether the viewer can act on the run at any moment. See [`Presentation::live`].
    pub(crate) is_live: bool,
    /// Whether the viewer wants nothing to move. See [`Presentation::with_reduced_motion`].
    pub(crate) has_reduced_motion: bool,
    /// The settings that the figure's reader may change. See [`Presentation::tuned`].
    pub(crate) tune: Tune,
    /// Whether the author's callouts are hidden. Their space stays reserved, so that the picture does not shift.
    pub(crate) hides_callouts: bool,
    /// The kinds of requests whose captions give their latency, because a setting that the reader can change affects it.
    pub(crate) latencies: Latencies,
    pub(crate) height: Height,
    /// The parts of the story that are in a table below the picture.
    pub(crate) below: Parts,
}

/// Who decides the height of a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Height {
    /// Its host. What does not fit is cut or left out.
    #[default]
    Given,
    /// The one moment that a static figure shows.
    OfMoment,
    /// The whole story, which a player can show at any moment.
    OfStory,
}

impl Presentation {
    /// Sets the option `name` from the text of an attribute: `bare`, `heading`, `hide` or `from`.
    ///
    /// # Errors
    /// What is wrong with the name or the value. The message begins with the name.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let flag = || match value {
            "" | "true" | "1" => Ok(true),
            "false" | "0" => Ok(false),
            _ if value == name => Ok(true),
            _ => Err(format!(
                "{name}={:?} is neither true nor false",
                text::clipped(value, text::LONGEST_IN_ERROR)
            )),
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

    /// Chooses the node that the Gossip view is about. With an empty name, the story chooses it.
    ///
    /// # Errors
    /// The cluster has no such node. The message begins with `node`.
    pub fn about(self, setup: &Setup, node: &str) -> Result<Self, String> {
        /// The most characters of the list of nodes in the error message, since a cluster can be large.
        const LONGEST_LIST: usize = 120;
        let unknown = || {
            let names = text::clipped(&setup.names.join(", "), LONGEST_LIST);
            format!(
                "node {:?} is not in this cluster; its nodes are: {names}",
                text::clipped(node, text::LONGEST_IN_ERROR)
            )
        };
        let member = (!node.is_empty()).then(|| setup.node(node).ok_or_else(unknown)).transpose()?;
        Ok(Self { member, ..self })
    }

    /// Tells the views that the host page has a panel to the right of the Ring view, but not of other views. `share` is the
    /// panel's part of the width, from 0 to 0.5. Other views that draw a ring then put it where the Ring view has it.
    #[must_use]
    pub fn with_ring_panel(self, share: f64) -> Self {
        Self { ring_panel: libm::round(share.clamp(0.0, 0.5) * 1_000.0) as u16, ..self }
    }

    /// Tells the views whether the host shows their [panel](crate::StageView::panel) outside the picture, which then has only the ring.
    #[must_use]
    pub const fn with_panel_apart(self, is_panel_apart: bool) -> Self {
        Self { is_panel_apart, ..self }
    }

    /// Tells the views that the viewer can act on the run at any moment. A workload's timeline then keeps all its rows, and the run
    /// is not simulated ahead to choose among them.
    #[must_use]
    pub const fn live(self) -> Self {
        Self { is_live: true, ..self }
    }

    /// Tells the views whether the viewer prefers reduced motion. The messages of a workload then do not flow over the ring.
    #[must_use]
    pub const fn with_reduced_motion(self, has_reduced_motion: bool) -> Self {
        Self { has_reduced_motion, ..self }
    }

    /// Marks a figure whose reader may change the settings in `tune`, so that its layout stays the same under every choice. If
    /// the current choice `differs` from the scenario file, the author's callouts may be false, and are hidden.
    #[must_use]
    pub const fn tuned(self, tune: Tune, differs: bool) -> Self {
        Self { tune, hides_callouts: differs, ..self }
    }

    /// Makes captions give the latency of the requests that `latencies` selects. This is for a figure in which a reader's choice
    /// changes it.
    #[must_use]
    pub const fn with_latencies(self, latencies: Latencies) -> Self {
        Self { latencies, ..self }
    }

    /// The size that the Ring view gets where another view gets `room`: narrower by the host page's side panel.
    pub(crate) fn ring_room(self, room: Size) -> Size {
        Size { width: room.width * (1.0 - f64::from(self.ring_panel) / 1_000.0), ..room }
    }

    /// An empty canvas for a picture with these options.
    pub(crate) fn canvas(self, size: Size) -> Canvas {
        let canvas = if self.bare { Canvas::bare(size) } else { Canvas::new(size) };
        if self.is_whole() { canvas.without_cuts() } else { canvas }
    }

    /// Whether the picture cuts no text, since its figure can grow instead.
    pub(crate) fn is_whole(self) -> bool {
        self.height != Height::Given
    }
}

impl Scene<'_> {
    /// The same moment with an author's presentation options applied.
    #[must_use]
    pub const fn presented(&self, presentation: Presentation) -> Self {
        Self { presentation, ..*self }
    }
}
