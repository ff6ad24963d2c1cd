//! Measures the labels of arrows, draws their value chips, and lists the places at which a label is tried.

use super::arrows::{Arrow, Label, Role, Tone};
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::wrapped;
use crate::facts::answer::Flaw;
use crate::facts::delivery::was_lost;
use crate::{Size, View};

/// The height of a line of text, as a multiple of its font size.
pub(super) const LINE: f64 = 1.1;

/// The font size and spacing of a diagram.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Style {
    /// The font size, in pixels.
    pub(super) size: f64,
    /// How much longer an arrow is than its label, in pixels.
    pub(super) padding: f64,
}

impl Style {
    pub(super) const ROOMY: Self = Self { size: 12.5, padding: 22.0 };
    pub(super) const TIGHT: Self = Self { size: 11.0, padding: 10.0 };
    /// The style for a picture that is too low to stack labels.
    pub(super) const FLAT: Self = Self { size: 10.5, padding: 26.0 };
    pub(super) const PHONE: Self = Self { size: 11.0, padding: 2.0 };

    /// The font of an arrow's text. Requests and answers are bold, as are the names of mechanisms in the roomy style.
    pub(super) fn lettering(self, arrow: &Arrow<'_>) -> Lettering {
        let plain = Lettering::plain(self.size);
        match arrow.role {
            Role::Request | Role::Answer(_) => plain.mono().bold(),
            Role::Message(_) | Role::Local | Role::Counted => {
                Lettering { bold: arrow.label.tone == Tone::Mechanism && self == Self::ROOMY, ..plain }
            }
        }
    }

    /// For each value chip of a label: its text, whether it is drawn filled (up to date), and its width. Many
    /// siblings share one chip.
    fn chips(self, label: &Label) -> Vec<(String, bool, f64)> {
        let sibling_count = label.sibling_count.clone().map(|text| vec![(text, !label.values.behind)]);
        let chips = sibling_count.unwrap_or_else(|| label.values.versions.clone());
        let chip = |(value, fresh): (String, bool)| {
            let words = label.timestamp.iter().fold(value, |value, stamp| format!("{value} @ {stamp}"));
            let width = Lettering::plain(self.size).mono().width(&words) + self.size * 2.0 - 13.0;
            (words, fresh, width)
        };
        chips.into_iter().map(chip).collect()
    }

    /// The width of the `ok` before the chips of a put's answer.
    fn lead(self, arrow: &Arrow<'_>) -> f64 {
        let leads = matches!(arrow.role, Role::Answer(op) if op.kind.is_write());
        if leads { self.lettering(arrow).width(&arrow.label.words) + 5.0 } else { 0.0 }
    }

    /// The size of an arrow's chips, or of its words if it has none.
    pub(super) fn label_size(self, arrow: &Arrow<'_>) -> Size {
        if arrow.is_loss() {
            let lines = self.lines_of_loss(arrow);
            let width = lines.iter().map(|line| self.lettering(arrow).width(line)).fold(0.0, f64::max);
            return Size::new(width, self.size * LINE * lines.len() as f64);
        }
        if !arrow.label.has_chips() {
            let fails = matches!(arrow.role, Role::Answer(op) if op.failure().is_some());
            let cross = if fails { self.size * 1.4 } else { 0.0 };
            return Size::new(self.lettering(arrow).width(&arrow.label.words) + cross, self.size * LINE);
        }
        let width = self.chips(&arrow.label).iter().map(|(.., width)| width + 3.0).sum::<f64>() - 3.0
            + self.lead(arrow);
        Size::new(width, self.size * 1.44)
    }

    /// The lines of the label of a data loss. Only the phone style wraps the text, since a phone has height to spare but no width.
    pub(super) fn lines_of_loss(self, arrow: &Arrow<'_>) -> Vec<String> {
        /// The width of a line on a phone, as a multiple of the font size.
        const WIDTH: f64 = 5.5;
        let width = if self == Self::PHONE { self.size * WIDTH } else { f64::INFINITY };
        wrapped(&arrow.label.words, self.lettering(arrow), width)
    }

    /// The minimum horizontal length of an arrow, in pixels.
    pub(super) fn length(self, arrow: &Arrow<'_>) -> f64 {
        match arrow.role {
            Role::Message(message) if was_lost(message) => self.size * 3.0,
            // On a phone the arrows are steep, so a text may be wider than the horizontal length of its arrow.
            Role::Message(_) if self == Self::PHONE && !arrow.label.has_chips() => {
                self.label_size(arrow).width * 0.65
            }
            Role::Message(_) if self == Self::PHONE => self.label_size(arrow).width,
            Role::Message(_) => {
                self.label_size(arrow).width.max(self.lettering(arrow).width(&arrow.label.words) * 0.9)
                    + self.padding
            }
            Role::Request | Role::Answer(_) | Role::Local | Role::Counted => 0.0,
        }
    }

    /// Whether an answer's label goes beside its arrow, because the request's label takes the usual place at the client's lane.
    pub(super) fn is_aside(self, arrow: &Arrow<'_>) -> bool {
        matches!(arrow.role, Role::Answer(op) if op.start_at == arrow.end.position()
            || self == Self::PHONE && op.kind.is_write())
    }

    /// How far the label of a request or an answer reaches to the left and to the right of its arrow.
    pub(super) fn reach(self, arrow: &Arrow<'_>) -> (f64, f64) {
        let half = self.label_size(arrow).width / 2.0;
        match arrow.role {
            Role::Request => (half.min(self.padding), 2.0 * half - half.min(self.padding)),
            Role::Answer(_) if self.is_aside(arrow) => (-7.0, 2.0 * half + 7.0),
            Role::Answer(_) | Role::Message(_) | Role::Local | Role::Counted => (half, half),
        }
    }

    /// The marks of an arrow's value chips, side by side in `rect`. During a quiz question no outline is dashed, since that would
    /// give away which version is stale.
    pub(super) fn chip_marks(
        self,
        view: &View<'_>,
        arrow: &Arrow<'_>,
        rect: Rect,
        flaw: Option<Flaw>,
    ) -> Vec<Mark> {
        let lettering = Lettering::plain(self.size).mono();
        let lead = self.lead(arrow);
        let mut marks = Vec::new();
        if lead > 0.0 {
            let at = Point::new(rect.left() + lead / 2.0 - 2.5, rect.centre.y);
            marks.push(Mark::text(at, &arrow.label.words, self.lettering(arrow), Ink::Text));
        }
        let mut left = rect.left() + lead;
        for (value, fresh, width) in self.chips(&arrow.label) {
            let fresh = fresh && !flaw.is_some_and(Flaw::is_alarm);
            let chip = Chip { text: &value, lettering, size: Size::new(width, rect.size.height) };
            let finish = if view.selection.quiz && !fresh {
                Finish::Outlined
            } else {
                arrow.label.values.finish(fresh)
            };
            marks.extend(chip.marks(Point::new(left + width / 2.0, rect.centre.y), finish));
            left += width + 3.0;
        }
        marks
    }
}

/// Candidate centres for a box of this size next to `other`, the best first.
pub(super) fn beside(other: Rect, size: Size) -> Vec<Point> {
    let x = f64::midpoint(other.size.width, size.width) + 4.0;
    let y = f64::midpoint(other.size.height, size.height) + 2.0;
    let flush = (size.width - other.size.width).abs() / 2.0 + other.size.width.min(size.width) * 0.3;
    let offsets =
        [(x, 0.0), (-x, 0.0), (0.0, -y), (0.0, y), (flush, -y), (-flush, y), (-flush, -y), (flush, y)];
    offsets.map(|(right, down)| other.centre.moved(right, down)).to_vec()
}
