//! A chip: a small box with a value or a message.

use super::geometry::Rect;
use super::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::Size;

/// The width of a chip's rim.
const RIM: f64 = 1.2;
/// The distance between the lines of a hatched chip.
const HATCH_PITCH: f64 = 6.0;

/// How a chip is painted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Finish {
    /// Filled, for a current value.
    Filled,
    /// Hollow with a dashed rim, for an outdated value.
    Dashed,
    /// Hatched, for a hint.
    Hatched,
    /// Hollow with a solid rim, for a value where the picture must not reveal whether it is stale.
    Outlined,
    /// Lightly shaded, for a current value that came too late to matter.
    Pale,
    /// Hollow with a faint dashed rim, for an outdated value that came too late to matter.
    PaleDashed,
}

impl Finish {
    /// Filled if the chip's content is current, else dashed.
    pub(crate) const fn current(is_current: bool) -> Self {
        if is_current { Self::Filled } else { Self::Dashed }
    }
}

/// A text and the size of the box around it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Chip<'a> {
    pub(crate) text: &'a str,
    pub(crate) lettering: Lettering,
    pub(crate) size: Size,
}

impl<'a> Chip<'a> {
    /// A chip with letters of this size, and the usual padding.
    pub(crate) fn new(text: &'a str, size: f64) -> Self {
        let lettering = Lettering::plain(size).mono();
        Self { text, lettering, size: Size::new(lettering.width(text) + 10.0, size + 8.0) }
    }

    /// The marks that draw the chip, centred on `at`.
    pub(crate) fn marks(self, at: Point, finish: Finish) -> Vec<Mark> {
        let plate = Rect::new(at, self.size).plaque();
        let mut marks = Vec::new();
        let ink = match finish {
            Finish::Filled => {
                marks.push(plate.fill(Ink::Text));
                Ink::Ground
            }
            Finish::Dashed => {
                marks.push(plate.fill(Ink::Ground).stroke(Stroke::dashed(Ink::Muted, RIM)));
                Ink::Muted
            }
            Finish::Hatched => {
                marks.push(plate.clone().fill(Ink::Ground));
                marks.extend(self.hatching(at));
                marks.push(plate.line_of(Ink::Text, RIM));
                Ink::Text
            }
            Finish::Outlined => {
                marks.push(plate.fill(Ink::Ground).line_of(Ink::Text, RIM));
                Ink::Text
            }
            Finish::Pale => {
                marks.push(plate.fill(Ink::Shade).line_of(Ink::Hair, RIM));
                Ink::Muted
            }
            Finish::PaleDashed => {
                marks.push(plate.stroke(Stroke::dashed(Ink::Muted, RIM)).faded(0.45));
                Ink::Muted
            }
        };
        marks.push(Mark::text(at, self.text, self.lettering, ink));
        marks
    }

    /// The width of a tombstone's cross with the space after it, for letters of this size.
    pub(crate) const fn cross_width(size: f64) -> f64 {
        size * 0.85
    }

    /// The marks that draw the chip as a tombstone: never filled like a value, and with a cross before its text.
    pub(crate) fn tombstone(self, at: Point, finish: Finish) -> Vec<Mark> {
        let finish = if finish == Finish::Filled { Finish::Outlined } else { finish };
        let is_muted = matches!(finish, Finish::Dashed | Finish::Pale | Finish::PaleDashed);
        let ink = if is_muted { Ink::Muted } else { Ink::Text };
        let size = self.lettering.size;
        let mut marks = Self { text: "", ..self }.marks(at, finish);
        let word = at.moved(Self::cross_width(size) / 2.0, 0.0);
        let cross = if self.text.is_empty() {
            at
        } else {
            at.moved(-self.lettering.width(self.text) / 2.0 - 1.0, 0.0)
        };
        let bar = cross.moved(0.0, -size * 0.15);
        marks.extend([
            Mark::line(cross.moved(0.0, -size * 0.45), cross.moved(0.0, size * 0.45)).line_of(ink, 1.7),
            Mark::line(bar.moved(-size * 0.28, 0.0), bar.moved(size * 0.28, 0.0)).line_of(ink, 1.7),
            Mark::text(word, self.text, self.lettering, ink),
        ]);
        marks
    }

    /// Slanted lines, from the left to the right edge.
    fn hatching(self, at: Point) -> impl Iterator<Item = Mark> {
        let rect = Rect::new(at, self.size);
        let slant = self.size.height * 0.45;
        let lines = ((self.size.width - slant) / HATCH_PITCH) as i32;
        (0..lines).map(move |line| {
            let x = rect.left() + HATCH_PITCH / 2.0 + HATCH_PITCH * f64::from(line);
            let foot = Point::new(x, rect.bottom() - 1.0);
            let head = Point::new(x + slant, rect.top() + 1.0);
            Mark::line(foot, head).line_of(Ink::Hair, 1.4)
        })
    }
}
