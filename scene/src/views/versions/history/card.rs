//! The texts that describe one version (a [`Card`]), and the version's box in the compact graph.

use super::node_count;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::broken;
use crate::draw::parts::left;
use crate::facts::versions::{Version, Versions};
use crate::facts::writes::{Fate, Write};
use crate::narration::{label, shorten, text};
use crate::story::detail::{Detail, Hidden};
use crate::views::common::vector::Vector;
use ringside_core::{Dot, NodeId, RequestId};

const VALUE: Lettering = left(13.0).mono().bold();
const CLIENT: Lettering = left(11.5);
pub(super) const HOLDERS: Lettering = Lettering::plain(11.5);
/// The height of a box with one line.
const BOX_HEIGHT: f64 = 22.0;
/// The height of a further line in a box or below it.
pub(super) const LINE: f64 = 15.0;
/// The space between boxes.
pub(super) const GAP: f64 = 12.0;
/// The space in a box to the left of its text, which holds a small circle in the coordinator's colour.
const LEFT_PADDING: f64 = 20.0;
/// The space in a box to the right of its text.
const RIGHT_PADDING: f64 = 7.0;
/// The space between a value and the vector beside it.
const VECTOR_GAP: f64 = 8.0;
/// The widest vector with full node names, as a fraction of the graph's width. It leaves space for two boxes in a row.
const WIDEST_VECTOR: f64 = 0.45;
/// The widest caption, as a fraction of the graph's width. A wider one is replaced by a shorter wording.
const WIDEST_CAPTION: f64 = 0.9;

/// The content of a version's box and its caption.
pub(crate) struct Card {
    pub(crate) value: String,
    pub(crate) vector: Vector,
    /// The caption: the version's fate, and the nodes that hold it.
    pub(super) holders: Option<String>,
    /// The caption without a clock's offset, and with the nodes counted.
    shortest: Option<String>,
    pub(crate) fate: Fate,
    pub(super) is_lost: bool,
    pub(crate) request: RequestId,
    coordinator: NodeId,
    /// The client that wrote the version, if it has a name.
    client: Option<String>,
    // The widths of the texts are cached, since a graph is laid out many times to find what fits.
    client_width: f64,
    value_width: f64,
    vector_width: f64,
    pub(crate) holders_width: f64,
}

/// Where a version's box shows its client and its version vector.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BoxStyle {
    /// The value, the vector and the client share a line.
    OneLine,
    /// The client is on a line above the value, and the vector on a line below it.
    Stacked,
    /// As `Stacked`, with the value on this many `lines` of at most `letters` cells, so that siblings fit side by side.
    Wrapped { letters: usize, lines: usize },
}

impl BoxStyle {
    /// The style in which each of these cards is at most `width` wide, as far as its value decides; `None` if too few letters fit.
    pub(super) fn wrapped<'c>(cards: impl Iterator<Item = &'c Card>, width: f64) -> Option<Self> {
        const FEWEST_LETTERS: usize = 7;
        let letters = ((width - GAP - LEFT_PADDING - RIGHT_PADDING) / VALUE.width("m")) as usize;
        let lines = cards.map(|card| broken(&card.value, letters).len()).max()?;
        (letters >= FEWEST_LETTERS).then_some(Self::Wrapped { letters, lines })
    }

    /// The height of the value and the vector.
    const fn height(self) -> f64 {
        match self {
            Self::OneLine => BOX_HEIGHT,
            Self::Stacked => BOX_HEIGHT + LINE,
            Self::Wrapped { lines, .. } => BOX_HEIGHT + LINE * lines as f64,
        }
    }
}

impl Card {
    /// A card for each version, for a graph of this `width`. Vectors have the nodes' short labels if full names would not
    /// leave space for two boxes in a row.
    pub(crate) fn all(
        view: &View<'_>,
        versions: &Versions,
        writes: &[Write<'_>],
        width: f64,
        hidden: Hidden,
    ) -> Vec<Self> {
        let mut vectors = vectors_of(view, versions, writes, text::dot);
        if vectors.iter().any(|vector| vector.width() > width * WIDEST_VECTOR) {
            vectors = vectors_of(view, versions, writes, text::dot_label);
        }
        let card = |((version, write), vector): ((&Version, &Write<'_>), Vector)| {
            let value = match &version.value {
                Some(value) => text::visible(&shorten::value(view.trace(), value, text::LONGEST)),
                None => view.word("deleted"),
            };
            // A box does not name its coordinator. But a wrong wall clock explains the version's fate, so the caption then names the
            // node with that clock, and its offset.
            let clock = write.clock_offset_label(view).filter(|_| !hidden.has(Detail::Timestamps));
            let clock = clock
                .map(|clock| label::joined([view.say("via {node}", &[write.origin(view)]), clock], ", "));
            let with_clock =
                |fate: Option<String>| label::joined(clock.clone().into_iter().chain(fate), "; ");
            let shortest = write.caption(view, node_count);
            let forms = [with_clock(write.caption(view, label::nodes)), with_clock(shortest.clone())];
            let siblings =
                versions.shown.iter().filter(|other| other.generation == version.generation).count();
            let within = |share: f64| {
                forms.iter().find(|words| HOLDERS.width(words) <= width * WIDEST_CAPTION / share)
            };
            let fitting = within(siblings as f64).or_else(|| within(1.0)).cloned();
            let shortest = shortest.filter(|words| !words.is_empty());
            let holders = fitting.or_else(|| shortest.clone()).filter(|words| !words.is_empty());
            // An author who hides the writers of the tree hides them here too.
            let client = write.client(view).filter(|client| write.writer(view).contains(client));
            Self {
                client_width: client.map_or(0.0, |client| CLIENT.width(client)),
                client: client.map(str::to_owned),
                value_width: VALUE.width(&value),
                vector_width: vector.width(),
                holders_width: holders.as_ref().map_or(0.0, |holders| HOLDERS.width(holders)),
                value,
                vector,
                holders,
                shortest,
                fate: write.fate,
                is_lost: write.is_lost,
                request: write.op.request,
                coordinator: version.dot.actor.node,
            }
        };
        versions
            .shown
            .iter()
            .zip(writes)
            .zip(vectors.into_iter().map(|vector| vector.without(hidden)))
            .map(card)
            .collect()
    }

    pub(crate) fn width(&self, style: BoxStyle) -> f64 {
        let words = match style {
            BoxStyle::OneLine => {
                let client = if self.client.is_some() { VECTOR_GAP + self.client_width } else { 0.0 };
                self.value_width + VECTOR_GAP + self.vector_width + client
            }
            BoxStyle::Stacked => self.value_width.max(self.vector_width),
            BoxStyle::Wrapped { letters, .. } => {
                self.value_width.min(VALUE.width("m") * letters as f64).max(self.vector_width)
            }
        };
        LEFT_PADDING + RIGHT_PADDING + words.max(self.client_width)
    }

    pub(super) fn height(&self, style: BoxStyle) -> f64 {
        self.client_height(style) + style.height()
    }

    pub(crate) fn omit_client(&mut self) {
        self.client = None;
        self.client_width = 0.0;
    }

    pub(crate) fn shorten_caption(&mut self) {
        self.holders.clone_from(&self.shortest);
        self.holders_width = self.holders.as_ref().map_or(0.0, |holders| HOLDERS.width(holders));
    }

    /// The height of the line with the client's name; 0 if it has no line of its own.
    fn client_height(&self, style: BoxStyle) -> f64 {
        if self.client.is_some() && style != BoxStyle::OneLine { LINE } else { 0.0 }
    }

    /// Whether this version is neither current nor lost, so that a graph that is too tall may omit it.
    pub(crate) const fn is_past(&self) -> bool {
        !self.fate.is_current() && !self.is_lost
    }

    /// Whether the value is struck out: the version is a lost write, and has not become current again.
    pub(super) const fn is_struck_out(&self) -> bool {
        self.is_lost && !self.fate.is_current()
    }

    const fn outline(&self) -> Stroke {
        match self.fate {
            Fate::Current | Fate::Won(_) | Fate::FalseSibling | Fate::Resurrected => {
                Stroke::solid(Ink::Text, 1.8)
            }
            Fate::Superseded | Fate::Overwritten | Fate::Discarded(_) | Fate::Collected | Fate::Gone => {
                Stroke::dashed(Ink::Muted, 1.3)
            }
        }
    }

    /// Draws the box, without its caption.
    pub(super) fn draw(&self, rect: Rect, style: BoxStyle, canvas: &mut Canvas) {
        let ink = if self.fate.is_current() { Ink::Text } else { Ink::Muted };
        canvas.draw(rect.plaque().fill(Ink::Ground).stroke(self.outline()));
        let first = rect.corner().moved(LEFT_PADDING, BOX_HEIGHT / 2.0);
        if let Some(client) = &self.client {
            let at_the_end = Point::new(rect.right() - RIGHT_PADDING - self.client_width, first.y);
            canvas.text(
                if style == BoxStyle::OneLine { at_the_end } else { first },
                client,
                CLIENT,
                Ink::Muted,
            );
        }
        let start = first.moved(0.0, self.client_height(style));
        let end = start.moved(self.value_width, 0.0);
        let dot = Mark::circle(start.moved(-9.5, 0.0), 4.5);
        canvas.draw(dot.fill(Ink::Node(self.coordinator)).line_of(Ink::Rim, 1.0));
        let letters = if let BoxStyle::Wrapped { letters, .. } = style { letters } else { usize::MAX };
        for (row, line) in (0..).zip(broken(&self.value, letters)) {
            let rect = canvas.text(start.moved(0.0, LINE * f64::from(row)), line, VALUE, ink);
            canvas.draw_all(self.is_struck_out().then(|| rect.midline().mark().line_of(Ink::Muted, 1.4)));
        }
        let vector = match style {
            BoxStyle::OneLine => end.moved(VECTOR_GAP, 0.0),
            BoxStyle::Stacked | BoxStyle::Wrapped { .. } => start.moved(0.0, style.height() - BOX_HEIGHT),
        };
        self.vector.draw(vector, ink, rect.size.width - LEFT_PADDING - RIGHT_PADDING, canvas);

        canvas.pin(Pinned::Request(self.request), rect);
        // Arrows meet a box near the middle of its top edge, so a callout points at one of the top corners.
        for x in [rect.left() + 2.0, rect.right() - 2.0] {
            canvas.pin(Pinned::Request(self.request), Rect::point(Point::new(x, rect.top() + 1.0)));
        }
    }
}

/// The vector of each version. Siblings with a plain vector get that of the holder that has the most of them.
fn vectors_of(
    view: &View<'_>,
    versions: &Versions,
    writes: &[Write<'_>],
    name: fn(&View<'_>, Dot) -> String,
) -> Vec<Vector> {
    let shared = |write: &Write<'_>| {
        let copies = write
            .held_by
            .iter()
            .filter_map(|node| view.snapshot.nodes[node.index()].store.get(&write.op.key));
        Vector::shared(view, copies.max_by_key(|copy| copy.versions().len())?, name)
    };
    let own = Vector::all(view, &versions.shown, name);
    own.into_iter().zip(writes).map(|(own, write)| shared(write).unwrap_or(own)).collect()
}
