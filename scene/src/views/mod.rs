//! The views of a run: a module for each, and one table that lists them for the page, embeds and `ringside render`.

mod best;
mod callouts;
mod captions;
pub(crate) mod charts;
pub(crate) mod datacenters;
pub(crate) mod gossip;
pub(crate) mod highlight;
mod layers;
mod members;
pub(crate) mod merkle;
mod quorum;
mod rail;
mod rebalancing;
pub(crate) mod ring;
pub(crate) mod sequence;
mod split;
#[cfg(test)]
mod tests;
pub(crate) mod versions;

use crate::Size;
use crate::draw::board::{Board, Fit};
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Mark, Point};
use crate::draw::parts::is_narrow;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::{Experiment, Scene};
use highlight::Highlight;
use ring::grips::Grips;
use ringside_core::NodeId;
use ringside_sim::Setup;

/// The least scale at which the smallest letters are 9 pixels high.
const LEGIBLE: f64 = 0.9;
/// The minimum size of a layout for low rooms.
const LOW: Size = Size { width: 300.0, height: 180.0 };

/// A view that can fill the stage, an embed or a picture.
#[derive(Clone, Copy, Debug)]
pub struct StageView(&'static Row);

/// A node in a drawing: its centre and its radius.
type Disc = (NodeId, Point, f64);

/// Draws one layer of a view, at the size of the canvas.
type Draw = fn(&Scene<'_>, &mut Canvas);

/// Everything that differs between views. Each layer is painted again only when it can have changed.
#[derive(Debug)]
struct Row {
    /// In URLs, attributes and options.
    name: &'static str,
    /// On its tab.
    title: &'static str,
    /// The default size of its figure.
    size: Size,
    /// The fixed boards that the view is drawn on; `None` if it adapts to its room.
    boards: Option<Boards>,
    /// The moment of a run that its figure shows by default.
    highlight: Highlight,
    /// Whether a client's request can be followed in it.
    shows_requests: bool,
    /// Whether it states the consistency levels itself, so that a player does not repeat them.
    shows_levels: bool,
    /// Whether the stage has a tab for it while another view is open.
    has_tab: fn(&Setup) -> bool,
    /// A fixed caption for comparisons, for a view that does not show the story.
    compared: Option<[&'static str; 2]>,
    /// Whether it has a layout for a low room, such as one side of a comparison on a phone.
    has_low_layout: bool,
    /// The area in pixels that it leaves free for callouts.
    spare: fn(Size) -> f64,
    /// Why there is nothing to draw, as a clause.
    empty: fn(&Scene<'_>) -> Option<&'static str>,
    /// An experiment that would give it something to show.
    offer: fn(&Scene<'_>) -> Option<Experiment>,
    /// What changes only with the ring and the condition of its nodes. The still layer must reserve its space.
    base: Draw,
    /// What changes with the position and the selection. Callouts are placed from this layer alone, so it has the pins, and
    /// reserves the space in which something moves.
    still: Draw,
    /// What changes with every moment. Its canvas knows the space and the texts of the still layer.
    moving: Option<Draw>,
    /// Where the page puts its controls for the nodes. It draws and pins nothing.
    discs: fn(&Scene<'_>, Size) -> Vec<Disc>,
    /// The keys and nodes that can be dragged in it; `None` if it shows no positions.
    grips: fn(&Scene<'_>, Size) -> Option<Grips>,
    /// The view's own caption, used when the story is about something that the view does not show.
    caption: fn(&Scene<'_>) -> Option<Sentence>,
    /// Its text alternative, in sentences.
    describe: fn(&Scene<'_>) -> Vec<String>,
    /// The parts of the story that have no room, such as `2 earlier requests`.
    omitted: fn(&Scene<'_>, Size) -> Vec<String>,
}

/// The boards of a view. A figure has all of them, and its style sheet shows the one that fits.
#[derive(Debug)]
pub(crate) struct Boards {
    /// The CSS classes of its figure.
    pub(crate) class: &'static str,
    pub(crate) for_room: fn(Size) -> &'static Board,
    /// Its boards in addition to [`Board::ALL`].
    pub(crate) further: &'static [Board],
}

impl Row {
    /// The defaults of a row.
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
    };
}

impl StageView {
    /// Where a key lives, and the fan-out of a request.
    pub const RING: Self = Self(&ring::ROW);
    /// The worst case for N, R and W.
    pub const QUORUM: Self = Self(&quorum::ROW);
    /// The worst case for N, R and W on the ring: the page's answer to a moved slider. It is not among [`StageView::ALL`].
    pub const WHAT_IF: Self = Self(&quorum::what_if::ROW);
    /// The quorums of the story's own latest put and get.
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

    /// The view with this name or this title, in any case. That may also be [`StageView::WHAT_IF`].
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL
            .iter()
            .copied()
            .chain([Self::WHAT_IF])
            .find(|view| [view.name(), view.title()].iter().any(|known| known.eq_ignore_ascii_case(name)))
    }

    /// The names of all views, for an error message.
    #[must_use]
    pub fn names() -> String {
        Self::ALL.iter().map(|view| view.name()).collect::<Vec<_>>().join(", ")
    }

    /// The view that shows a cluster's requests: its datacenters if it has any, else the ring.
    #[must_use]
    pub const fn home(setup: &Setup) -> Self {
        if setup.centres.is_empty() { Self::RING } else { Self::DATACENTERS }
    }

    /// The view that answers a moved slider: the worst case on the ring or, with datacenters, the Quorum view.
    #[must_use]
    pub const fn worst_case(setup: &Setup) -> Self {
        if setup.centres.is_empty() { Self::WHAT_IF } else { Self::QUORUM }
    }

    /// The view that stands for it in links and in scenario files: itself, if it is among [`StageView::ALL`].
    #[must_use]
    pub fn shared(self) -> Self {
        if self == Self::WHAT_IF { Self::QUORUM } else { self }
    }

    /// Its name in URLs, attributes and options.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.0.name
    }

    /// Its name on the page.
    #[must_use]
    pub const fn title(self) -> &'static str {
        self.0.title
    }

    /// The default size of its picture.
    #[must_use]
    pub const fn size(self) -> Size {
        self.0.size
    }

    /// The fixed board on which it is drawn in a room; `None` for a view that adapts to its room.
    #[must_use]
    pub fn board(self, room: Size) -> Option<&'static Board> {
        self.boards().map(|boards| (boards.for_room)(room))
    }

    /// The CSS classes of its figure.
    #[must_use]
    pub fn class(self) -> &'static str {
        self.boards().map_or("figure", |boards| boards.class)
    }

    /// Whether a client's request can be followed in it.
    #[must_use]
    pub const fn shows_requests(self) -> bool {
        self.0.shows_requests
    }

    /// Whether the stage offers it for this cluster. Some views belong to the inspector instead.
    #[must_use]
    pub fn has_tab(self, setup: &Setup) -> bool {
        (self.0.has_tab)(setup)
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

    /// Its own caption for a comparison, if it has one.
    pub(crate) fn compared_caption(self) -> Option<Sentence> {
        self.0.compared.map(|[lead, rest]| Sentence::new(lead, rest))
    }

    /// The size at which to lay out the view for a room, and the transform from that drawing to the room.
    #[must_use]
    pub fn fit(self, room: Size) -> (Size, Fit) {
        if let Some(board) = self.board(room) {
            return (board.size, Fit::of(board, room));
        }
        let fit = Fit::new(room);
        let room = at_least_a_speck(room);
        let times = |width: f64, height: f64| (room.width / width).min(room.height / height);
        let least = match is_narrow(room) {
            // Scaled down to such a height, the usual layout would be illegible.
            true if self.0.has_low_layout && room.height < 260.0 => times(360.0, LOW.height),
            true => times(360.0, 330.0),
            false => times(620.0, 330.0),
        };
        let scale = least.clamp(0.01, slide_scale(room));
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
        (self.0.discs)(scene, self.inner(scene, size))
    }

    pub(crate) fn grips(self, scene: &Scene<'_>, size: Size) -> Option<Grips> {
        (self.0.grips)(scene, self.inner(scene, size))
    }

    /// The picture for a room, and its size.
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
        Ok((marks, at_least_a_speck(room)))
    }

    /// The size of its layout for a room, and the factor by which that is scaled to fill the room.
    pub(crate) fn laid_out(self, room: Size) -> (Size, f64) {
        let room = at_least_a_speck(room);
        // Fitting a fixed board would leave the sides of a slide empty, so the view is laid out for the whole room.
        let scale = if self.0.boards.is_some() {
            slide_scale(room).min(room.width / LOW.width).min(room.height / LOW.height)
        } else {
            self.fit(room).1.scale
        };
        (room.before_scaling(scale), scale)
    }

    /// The scale factor for one side of a comparison, whose room is small. `None` if the view would be illegible there.
    pub(crate) fn scale_in_panel(self, room: Size) -> Option<f64> {
        let least = if self.0.has_low_layout { LOW } else { Size { width: 320.0, height: 320.0 } };
        let most = (room.width / least.width).min(room.height / least.height);
        let usual = if self.0.boards.is_some() { 1.0 } else { self.fit(room).1.scale.max(LEGIBLE) };
        (self.0.has_low_layout || most >= LEGIBLE).then_some(usual.min(most))
    }

    /// The view's caption: the story's caption, unless the story is about something that this view does not show.
    #[must_use]
    pub fn caption(self, scene: &Scene<'_>) -> Sentence {
        if scene.presentation.bare || self == scene.best_view() {
            return scene.caption();
        }
        match self.empty(scene) {
            Some(why) => Sentence::new(format!("{}.", text::capital(why)), ""),
            None => (self.0.caption)(scene).unwrap_or_else(|| scene.caption()),
        }
    }

    /// Its text alternative: what the picture shows, with the same numbers.
    #[must_use]
    pub fn describe(self, scene: &Scene<'_>) -> Vec<String> {
        let callouts =
            callouts::wanted(scene).into_iter().map(|(_, callout)| callouts::describe(&scene.view, callout));
        (self.0.describe)(scene).into_iter().chain(callouts).collect()
    }

    /// The caption and the text alternative as one text, for the title of an SVG file.
    #[must_use]
    pub fn alternative(self, scene: &Scene<'_>) -> String {
        self.caption(scene).and(&self.describe(scene).join(" ")).whole()
    }
}

impl PartialEq for StageView {
    fn eq(&self, other: &Self) -> bool {
        self.name() == other.name()
    }
}

impl Eq for StageView {}

/// The scale that makes letters of 10 pixels, the smallest that a view has, 20 pixels high on a slide of 1920 × 1080.
pub(crate) fn slide_scale(room: Size) -> f64 {
    (room.width / 960.0).min(room.height / 540.0).max(1.0)
}

/// Clamps a room to at least 8 × 8 pixels, since a hidden element has a size of zero.
const fn at_least_a_speck(room: Size) -> Size {
    Size { width: room.width.max(8.0), height: room.height.max(8.0) }
}
