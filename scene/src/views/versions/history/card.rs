//! What is written of one version, and its box in the compact graph.

use super::vector::Vector;
use super::{Version, Versions};
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::left;
use crate::facts::writes::{Fate, Write};
use crate::narration::{label, shorten, text};
use crate::story::detail::{Detail, Hidden};
use ringside_core::{NodeId, RequestId};

const VALUE: Lettering = left(13.0).mono().bold();
pub(super) const HOLDERS: Lettering = Lettering::plain(11.5);
/// The height of a box with one line.
const BOX: f64 = 22.0;
/// The height of a further line in a box or below it.
pub(super) const LINE: f64 = 15.0;
/// The room between boxes.
pub(super) const GAP: f64 = 12.0;
/// The room in a box before its words, which holds the coordinator's dot.
const BEFORE: f64 = 20.0;
/// The room in a box after its words.
const AFTER: f64 = 7.0;
/// The room between a value and the vector beside it.
const BETWEEN: f64 = 8.0;

/// The content of a version's box and its caption.
pub(crate) struct Card {
    pub(crate) value: String,
    pub(crate) vector: Vector,
    pub(super) holders: Option<String>,
    pub(crate) fate: Fate,
    pub(super) is_lost: bool,
    pub(super) request: RequestId,
    coordinator: NodeId,
    // A graph is laid out many times to find what fits, so the widths are kept.
    value_width: f64,
    vector_width: f64,
    pub(crate) holders_width: f64,
}

/// Where a box has its vector.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    /// After the value.
    OneLine,
    /// Below the value.
    Stacked,
}

impl Form {
    pub(super) const fn height(self) -> f64 {
        match self {
            Self::OneLine => BOX,
            Self::Stacked => BOX + LINE,
        }
    }
}

impl Card {
    /// A card for each version. Nodes are shown by their short labels if full names would not leave room for two boxes in a row.
    pub(crate) fn all(
        view: &View<'_>,
        versions: &Versions,
        writes: &[Write<'_>],
        width: f64,
        hidden: Hidden,
    ) -> Vec<Self> {
        let mut vectors = Vector::all(view, &versions.shown, text::dot);
        let shortened = vectors.iter().any(|vector| vector.width() > width * 0.45);
        if shortened {
            vectors = Vector::all(view, &versions.shown, text::dot_label);
        }
        let names = if shortened || view.recording.labels().longest_name() > 12 {
            label::nodes
        } else {
            label::names
        };
        let letters = (((width - GAP - BEFORE - AFTER) / VALUE.width("m")) as usize).clamp(2, text::LONGEST);
        let card = |((version, write), vector): ((&Version, &Write<'_>), Vector)| {
            let value = match &version.value {
                Some(value) => text::visible(&shorten::value(view.trace(), value, letters)),
                None => view.word("deleted"),
            };
            // A box has no room for its writer, but a wrong clock is the reason for its fate.
            let clock = write.clock(view).filter(|_| !hidden.has(Detail::Timestamps));
            let coordinator = view.label(version.dot.actor.node);
            let clock =
                clock.map(|clock| label::joined([view.say("via {node}", &[coordinator]), clock], ", "));
            let counted = |view: &View<'_>, nodes: &[NodeId]| view.count(nodes.len(), label::NODES);
            let with_clock =
                |fate: Option<String>| label::joined(clock.clone().into_iter().chain(fate), "; ");
            let shortest = write.below(view, counted);
            let forms = [with_clock(write.below(view, names)), with_clock(shortest.clone())];
            let fitting = forms.into_iter().find(|words| HOLDERS.width(words) <= width * 0.9);
            let holders = fitting.or(shortest).filter(|words| !words.is_empty());
            Self {
                value_width: VALUE.width(&value),
                vector_width: vector.width(),
                holders_width: holders.as_ref().map_or(0.0, |holders| HOLDERS.width(holders)),
                value,
                vector,
                holders,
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

    pub(crate) fn width(&self, form: Form) -> f64 {
        let words = match form {
            Form::OneLine => self.value_width + BETWEEN + self.vector_width,
            Form::Stacked => self.value_width.max(self.vector_width),
        };
        BEFORE + AFTER + words
    }

    /// Whether this version is neither current nor lost, so that a graph that is too tall may omit it.
    pub(crate) const fn is_past(&self) -> bool {
        !self.fate.is_current() && !self.is_lost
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
    pub(super) fn draw(&self, rect: Rect, form: Form, canvas: &mut Canvas) {
        let ink = if self.fate.is_current() { Ink::Text } else { Ink::Muted };
        canvas.draw(rect.plaque().fill(Ink::Ground).stroke(self.outline()));
        let start = rect.corner().moved(BEFORE, BOX / 2.0);
        let end = start.moved(self.value_width, 0.0);
        let dot = Mark::circle(start.moved(-9.5, 0.0), 4.5);
        canvas.draw(dot.fill(Ink::Node(self.coordinator)).line_of(Ink::Rim, 1.0));
        canvas.text(start, &self.value, VALUE, ink);
        if self.is_lost && !self.fate.is_current() {
            canvas.draw(Mark::line(start, end).line_of(Ink::Muted, 1.4));
        }
        let vector = match form {
            Form::OneLine => end.moved(BETWEEN, 0.0),
            Form::Stacked => start.moved(0.0, LINE),
        };
        self.vector.draw(vector, ink, rect.size.width - BEFORE - AFTER, canvas);

        canvas.pin(Pinned::Request(self.request), rect);
        // Arrows meet a box in its middle, so a callout points at one of its corners.
        for x in [rect.left() + 2.0, rect.right() - 2.0] {
            canvas.pin(Pinned::Request(self.request), Rect::point(Point::new(x, rect.top() + 1.0)));
        }
    }
}
