//! The views of a run: a module for each, and one table that lists them for the page, embeds and `ringside render`.
//!
//! Two terms recur in these modules. A *room* is the space that is available for a drawing, in pixels. A *board* is one of a
//! few fixed sizes at which some views are laid out; the drawing is then scaled into its room as a whole.

mod below;
mod best;
mod callouts;
mod captions;
pub(crate) mod charts;
pub(crate) mod common;
pub(crate) mod datacenters;
pub(crate) mod gossip;
pub(crate) mod highlight;
mod layers;
mod members;
pub(crate) mod merkle;
pub(crate) mod needs;
mod panels;
mod quorum;
mod rail;
mod rebalancing;
pub(crate) mod ring;
pub(crate) mod sequence;
mod split;
#[cfg(test)]
mod tests;
pub(crate) mod traffic;
pub(crate) mod versions;

use crate::Size;
use crate::draw::board::{Board, Fit};
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Mark, Point};
use crate::draw::needs::Parts;
use crate::draw::parts::is_narrow;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::{Experiment, Scene};
use common::grips::Grips;
use highlight::Highlight;
use ringside_core::NodeId;
use ringside_sim::Setup;
use ringside_sim::vocabulary::aliases;
use traffic::Placement;

/// The smallest legible scale: it shrinks the smallest font from 10 to 9 pixels.
pub(crate) const LEGIBLE_SCALE: f64 = 0.9;
/// The minimum size of the compact layout that some views have for spaces of little height.
const LOW_LAYOUT: Size = Size { width: 300.0, height: 180.0 };
/// Below this height, a narrow view uses its compact layout, since the usual one would be scaled down until it is illegible.
const LOW_LAYOUT_BELOW: f64 = 260.0;

/// A view of a run, such as the ring or the sequence diagram. It can fill the page's main area (the stage), an embed or a
/// figure.
#[derive(Clone, Copy, Debug)]
pub struct StageView(&'static Row);

/// The circle that represents a node in a drawing: the node, the centre and the radius.
type Disc = (NodeId, Point, f64);

/// Draws one layer of a view, at the size of the canvas.
type Draw = fn(&Scene<'_>, &mut Canvas);

/// The definition of one view: its properties, and the functions that draw and describe it. A view has three layers (`base`,
/// `still` and `moving`), so that each is painted again only when it can have changed.
#[derive(Debug)]
struct Row {
    /// The view's name in URLs, attributes and options.
    name: &'static str,
    /// The text on the view's tab.
    title: &'static str,
    /// The default size of a figure of the view.
    size: Size,
    /// The fixed sizes at which the view is laid out; `None` if its layout adapts to any size.
    boards: Option<Boards>,
    /// The moment of a run that a figure of the view shows by default.
    highlight: Highlight,
    /// Whether a client's request can be followed in the view.
    shows_requests: bool,
    /// Whether the view states the consistency levels itself, so that a player does not repeat them.
    shows_levels: bool,
    /// Whether the page shows a tab for the view even while another view is open.
    has_tab: fn(&Setup) -> bool,
    /// The two sentences of a fixed caption for side-by-side comparisons. Only a view that does not show the run's events has
    /// one.
    compared: Option<[&'static str; 2]>,
    /// Whether the view has a compact layout for a space of little height, such as one side of a comparison on a phone.
    has_low_layout: bool,
    /// The area, in square pixels, that the view's layout leaves free for callouts.
    spare: fn(Size) -> f64,
    /// Why the view has nothing to draw, as a clause; `None` if it has something.
    empty: fn(&Scene<'_>) -> Option<&'static str>,
    /// An experiment that the page offers to the user, because it would give the view something to show.
    offer: fn(&Scene<'_>) -> Option<Experiment>,
    /// Draws the lowest layer, which changes only with the ring and the state of its nodes. The `still` layer must reserve the
    /// space that these marks take.
    base: Draw,
    /// Draws the middle layer, which changes with the position in the run and with the selection. Callouts are placed from this
    /// layer alone, so it must pin their targets, and reserve the space in which the top layer draws.
    still: Draw,
    /// Draws the top layer, which changes in every frame. The canvas knows the taken space and the texts of the `still` layer.
    moving: Option<Draw>,
    /// The circles of the nodes, over which the page puts its controls. The function only computes the layout.
    discs: fn(&Scene<'_>, Size) -> Vec<Disc>,
    /// The keys and nodes that can be dragged in the view; `None` if the view shows no ring positions.
    grips: fn(&Scene<'_>, Size) -> Option<Grips>,
    /// The view's own caption, used when the story is about something that the view does not show.
    caption: fn(&Scene<'_>) -> Option<Sentence>,
    /// The view's text alternative, in sentences.
    describe: fn(&Scene<'_>) -> Vec<String>,
    /// The parts of the story that do not fit into a picture of this size, such as `2 earlier requests`.
    omitted: fn(&Scene<'_>, Size) -> Vec<String>,
    /// How many of the requests so far a picture of this size leaves out, although it is meant to have them.
    omitted_requests: fn(&Scene<'_>, Size) -> usize,
    /// The panel, which takes the place of the table below the picture; `None` if the view has none.
    panel: Option<panels::Panelled>,
    /// Whether and where the view draws the traffic of a workload.
    traffic: traffic::Host,
    /// What can go into a table of this width below the picture, besides the names of the nodes.
    below: fn(&Scene<'_>, f64) -> Vec<below::Entry>,
    /// The height that is worth trying for a picture of this size before these parts go below it.
    roomy: fn(&Scene<'_>, Size, Parts) -> f64,
}

/// The fixed sizes (boards) at which a view is laid out. A figure contains a drawing for each, and its style sheet shows the
/// one that fits.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Boards {
    /// The CSS classes of a figure of the view.
    pub(crate) class: &'static str,
    /// Chooses the board for the available space.
    pub(crate) for_room: fn(Size) -> &'static Board,
    /// The boards that the view has in addition to [`Board::ALL`].
    pub(crate) further: &'static [Board],
}

impl Row {
    /// The default for each field that a view's definition leaves out.
    const BLANK: Self = Self {
        name: "",
        title: "",
        size: Size { width: 880.0, height: 480.0 },
        boards: None,
        highlight: Highlight::Point,
        shows_requests: true,
        shows_levels: false,
        has_tab: |_| true,
        compared: None,
        has_low_layout: false,
        spare: |_| 0.0,
        empty: |_| None,
        offer: |_| None,
        base: |_, _| {},
        still: |_, _| {},
        moving: None,
        discs: |_, _| Vec::new(),
        grips: |_, _| None,
        caption: |_| None,
        describe: |_| Vec::new(),
        omitted: |_, _| Vec::new(),
        omitted_requests: |_, _| 0,
        panel: None,
        traffic: traffic::Host::No,
        below: |_, _| Vec::new(),
        roomy: |_, _, _| 0.0,
    };
}

impl StageView {
    /// Where a key lives, and the fan-out of a request.
    pub const RING: Self = Self(&ring::ROW);
    /// The worst case for N, R and W.
    pub const QUORUM: Self = Self(&quorum::ROW);
    /// The worst case for N, R and W, drawn on the ring. The page shows it when the user moves a slider for N, R or W. It is
    /// not among [`StageView::ALL`].
    pub const WHAT_IF: Self = Self(&quorum::what_if::ROW);
    /// The quorums of the latest put and get of the run.
    pub const OVERLAP: Self = Self(&quorum::overlap::ROW);
    /// Datacenters, racks and clients.
    pub const DATACENTERS: Self = Self(&datacenters::ROW);
    /// One anti-entropy exchange.
    pub const MERKLE: Self = Self(&merkle::ROW);
    /// Failure detection.
    pub const GOSSIP: Self = Self(&gossip::ROW);
    /// The keys that a membership change moves.
    pub const REBALANCING: Self = Self(&rebalancing::ROW);
    /// The writes of one key.
    pub const VERSIONS: Self = Self(&versions::ROW);
    /// Messages over time.
    pub const SEQUENCE: Self = Self(&sequence::ROW);
    /// Every node's belief about every other.
    pub const MEMBERS: Self = Self(&members::ROW);
    /// Latency, measured and predicted.
    pub const CHARTS: Self = Self(&charts::ROW);

    /// All views, in the order in which they are offered.
    pub const ALL: &[Self] = &[
        Self::RING,
        Self::DATACENTERS,
        Self::QUORUM,
        Self::SEQUENCE,
        Self::VERSIONS,
        Self::MERKLE,
        Self::GOSSIP,
        Self::REBALANCING,
        Self::MEMBERS,
        Self::CHARTS,
        Self::OVERLAP,
    ];

    /// The view with this name, alias or title, in any case. That may also be [`StageView::WHAT_IF`].
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let has_name = |view: &Self| {
            let names = [view.name(), view.title()];
            names.iter().chain(aliases(view.name())).any(|known| known.eq_ignore_ascii_case(name))
        };
        Self::ALL.iter().copied().chain([Self::WHAT_IF]).find(has_name)
    }

    /// The names that [`StageView::named`] takes, for the help and for error messages.
    #[must_use]
    pub fn names() -> String {
        let all = Self::ALL.iter().chain([&Self::WHAT_IF]);
        all.map(|view| view.name()).collect::<Vec<_>>().join(", ")
    }

    /// The view that shows a cluster's requests: its datacenters if it has any, else the ring.
    #[must_use]
    pub const fn home(setup: &Setup) -> Self {
        if setup.centres.is_empty() { Self::RING } else { Self::DATACENTERS }
    }

    /// The view that the page shows when the user moves a slider for N, R or W: the worst case on the ring or, with
    /// datacenters, the Quorum view.
    #[must_use]
    pub const fn worst_case(setup: &Setup) -> Self {
        if setup.centres.is_empty() { Self::WHAT_IF } else { Self::QUORUM }
    }

    /// The view that links and scenario files name in place of this one: the Quorum view for [`StageView::WHAT_IF`], and
    /// otherwise the view itself.
    #[must_use]
    pub fn shared(self) -> Self {
        if self == Self::WHAT_IF { Self::QUORUM } else { self }
    }

    /// The view's name in URLs, attributes and options.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.0.name
    }

    /// The view's name on the page.
    #[must_use]
    pub const fn title(self) -> &'static str {
        self.0.title
    }

    /// The default size of the view's picture.
    #[must_use]
    pub const fn size(self) -> Size {
        self.0.size
    }

    /// The fixed size (board) at which the view is laid out for the available space `room`; `None` if its layout adapts to any
    /// size.
    #[must_use]
    pub fn board(self, room: Size) -> Option<&'static Board> {
        self.boards().map(|boards| (boards.for_room)(room))
    }

    /// The CSS classes of a figure of the view.
    #[must_use]
    pub fn class(self) -> &'static str {
        self.boards().map_or("figure", |boards| boards.class)
    }

    /// Whether a client's request can be followed in the view.
    #[must_use]
    pub const fn shows_requests(self) -> bool {
        self.0.shows_requests
    }

    /// Whether the page's main area has a tab for the view with this cluster. Some views belong to the inspector instead.
    #[must_use]
    pub fn has_tab(self, setup: &Setup) -> bool {
        (self.0.has_tab)(setup)
    }

    /// Whether the view draws the traffic of a workload, in its panel or otherwise.
    pub(crate) const fn draws_traffic(self) -> bool {
        !matches!(self.0.traffic, traffic::Host::No)
    }

    pub(crate) const fn boards(self) -> Option<&'static Boards> {
        self.0.boards.as_ref()
    }

    pub(crate) const fn highlight(self) -> Highlight {
        self.0.highlight
    }

    pub(crate) const fn shows_levels(self) -> bool {
        self.0.shows_levels
    }

    /// The view's own sentence about what it shows, whatever the story is about.
    pub(crate) fn own_caption(self, scene: &Scene<'_>) -> Option<Sentence> {
        (self.0.caption)(scene)
    }

    /// The view's fixed caption for a side-by-side comparison, if it has one.
    pub(crate) fn compared_caption(self) -> Option<Sentence> {
        self.0.compared.map(|[lead, rest]| Sentence::new(lead, rest))
    }

    /// The size at which to lay out the view for the available space `room`, and the transform that scales the drawing into
    /// that space.
    #[must_use]
    pub fn fit(self, room: Size) -> (Size, Fit) {
        if let Some(board) = self.board(room) {
            return (board.size, Fit::of(board, room));
        }
        let fit = Fit::new(room);
        let room = never_empty(room);
        let scale_for = |width: f64, height: f64| (room.width / width).min(room.height / height);
        let fitting = match is_narrow(room) {
            true if self.0.has_low_layout && room.height < LOW_LAYOUT_BELOW => {
                scale_for(360.0, LOW_LAYOUT.height)
            }
            true => scale_for(360.0, 330.0),
            false => scale_for(620.0, 330.0),
        };
        let scale = fitting.clamp(0.01, slide_scale(room));
        (room.before_scaling(scale), Fit { scale, corner: Point::default(), ..fit })
    }

    /// Why there is nothing to draw, as a clause; `None` if there is something.
    #[must_use]
    pub fn empty(self, scene: &Scene<'_>) -> Option<&'static str> {
        (self.0.empty)(scene)
    }

    /// An action that would demonstrate the view's mechanism; `None` if there is none or the view already shows the mechanism.
    #[must_use]
    pub fn offer(self, scene: &Scene<'_>) -> Option<Experiment> {
        (self.0.offer)(scene)
    }

    /// The centre and radius of each node. Empty if the view does not show the whole cluster.
    #[must_use]
    pub fn discs(self, scene: &Scene<'_>, size: Size) -> Vec<Disc> {
        if Placement::within(self, scene, size) == Placement::Alone {
            return Vec::new();
        }
        (self.0.discs)(&self.own_scene(scene), self.inner(scene, size))
    }

    pub(crate) fn grips(self, scene: &Scene<'_>, size: Size) -> Option<Grips> {
        if Placement::within(self, scene, size) == Placement::Alone {
            return None;
        }
        (self.0.grips)(&self.own_scene(scene), self.inner(scene, size))
    }

    /// Draws the view into the available space `room`, and returns the marks and the size of the picture.
    ///
    /// # Errors
    /// Why there is nothing to draw at this moment.
    pub fn draw(self, scene: &Scene<'_>, room: Size) -> Result<(Vec<Mark>, Size), String> {
        if let Some(why) = self.empty(scene) {
            return Err(format!("there is nothing to draw at {}: {why}", scene.view.now));
        }
        let (size, scale) = self.laid_out(room);
        let mut marks = self.marks(scene, size);
        crate::draw::parts::enlarge(&mut marks, scale);
        Ok((marks, never_empty(room)))
    }

    /// The size at which the view is laid out for the available space `room`, and the factor that scales the layout to fill
    /// that space.
    pub(crate) fn laid_out(self, room: Size) -> (Size, f64) {
        let room = never_empty(room);
        // Scaling a drawing of a fixed size would leave the sides of a slide empty, so even a view that has fixed sizes is laid
        // out for the whole space.
        let scale = if self.0.boards.is_some() {
            slide_scale(room).min(room.width / LOW_LAYOUT.width).min(room.height / LOW_LAYOUT.height)
        } else {
            self.fit(room).1.scale
        };
        (room.before_scaling(scale), scale)
    }

    /// The scale factor for one side of a comparison, which has only the small space `room`. `None` if the view would be
    /// illegible in that space.
    pub(crate) fn scale_in_panel(self, room: Size) -> Option<f64> {
        let least = if self.0.has_low_layout { LOW_LAYOUT } else { Size { width: 320.0, height: 320.0 } };
        let most = (room.width / least.width).min(room.height / least.height);
        let usual = if self.0.boards.is_some() { 1.0 } else { self.fit(room).1.scale.max(LEGIBLE_SCALE) };
        (self.0.has_low_layout || most >= LEGIBLE_SCALE).then_some(usual.min(most))
    }

    /// The view's caption: the story's caption, unless that is generated and about something that this view does not show.
    #[must_use]
    pub fn caption(self, scene: &Scene<'_>) -> Sentence {
        if scene.presentation.bare || scene.beat.say.is_some() || self == scene.best_view() {
            return scene.caption();
        }
        match self.empty(scene) {
            Some(why) => Sentence::new(format!("{}.", text::capital(why)), ""),
            None => self.own_caption(scene).unwrap_or_else(|| scene.caption()),
        }
    }

    /// The view's text alternative: what the picture shows, with the same numbers.
    #[must_use]
    pub fn describe(self, scene: &Scene<'_>) -> Vec<String> {
        let callouts =
            callouts::wanted(scene).into_iter().map(|(_, callout)| callouts::describe(&scene.view, callout));
        let own = if Placement::of(self, scene) == Placement::Alone {
            traffic::describe(scene)
        } else {
            (self.0.describe)(&self.own_scene(scene))
        };
        own.into_iter().chain(callouts).collect()
    }

    /// The caption and the text alternative as one text, for the title of an SVG file. If both are empty, it is the view's title.
    #[must_use]
    pub fn alternative(self, scene: &Scene<'_>) -> String {
        let caption = self.caption(scene);
        let mut lines = self.describe(scene);
        // A screen reader would say the count of a workload twice.
        lines.retain(|line| {
            *line != caption.rest && !(scene.is_about_traffic() && caption.rest.contains(line))
        });
        let text = caption.and(&lines.join(" ")).whole();
        if text.trim().is_empty() { self.title().to_owned() } else { text }
    }
}

impl PartialEq for StageView {
    fn eq(&self, other: &Self) -> bool {
        self.name() == other.name()
    }
}

impl Eq for StageView {}

/// The factor by which a drawing is enlarged in a large space, at least 1. On a slide of 1920 × 1080 pixels it is 2, which
/// makes the smallest font 20 pixels high.
pub(crate) fn slide_scale(room: Size) -> f64 {
    (room.width / 960.0).min(room.height / 540.0).max(1.0)
}

/// Enlarges a size to at least 8 × 8 pixels, since a hidden element has a size of zero.
const fn never_empty(room: Size) -> Size {
    Size { width: room.width.max(8.0), height: room.height.max(8.0) }
}
