//! The size of labels, and free places for them.

use super::arrows::{Arrow, Label, Role, Tone};
use crate::draw::chip::{Chip, Finish};
use crate::draw::gaps::{self, Extent};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::{Size, View};

/// The size of letters, and the room around them.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Style {
    pub(super) size: f64,
    /// The length of an arrow beyond its label, in pixels.
    pub(super) padding: f64,
}

impl Style {
    pub(super) const ROOMY: Self = Self { size: 12.5, padding: 22.0 };
    pub(super) const TIGHT: Self = Self { size: 11.0, padding: 10.0 };
    /// For a low room, in which labels cannot stand above each other.
    pub(super) const FLAT: Self = Self { size: 10.5, padding: 26.0 };
    pub(super) const PHONE: Self = Self { size: 11.0, padding: 2.0 };

    /// The letters of an arrow's words. Those that name a mechanism are bold.
    pub(super) fn lettering(self, arrow: &Arrow<'_>) -> Lettering {
        let plain = Lettering::plain(self.size);
        match arrow.role {
            Role::Request | Role::Answer(_) => plain.mono().bold(),
            Role::Message(_) | Role::Local => {
                Lettering { bold: arrow.label.tone == Tone::Mechanism && self == Self::ROOMY, ..plain }
            }
        }
    }

    /// The text of each chip, whether it is filled, and its width. Many siblings share one chip.
    fn chips(self, label: &Label) -> Vec<(String, bool, f64)> {
        let crowd = label.crowd.clone().map(|crowd| vec![(crowd, !label.values.behind)]);
        let chips = crowd.unwrap_or_else(|| label.values.versions.clone());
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

    /// The half width and half height of an arrow's chips, or of its words if it has none.
    pub(super) fn half(self, arrow: &Arrow<'_>) -> (f64, f64) {
        if !arrow.label.has_chips() {
            let fails =
                matches!(arrow.role, Role::Answer(op) if op.end.iter().any(|end| end.error.is_some()));
            let cross = if fails { self.size * 0.7 } else { 0.0 };
            return (self.lettering(arrow).width(&arrow.label.words) / 2.0 + cross, self.size * 0.55);
        }
        let width = self.chips(&arrow.label).iter().map(|(.., width)| width + 3.0).sum::<f64>() - 3.0
            + self.lead(arrow);
        (width / 2.0, self.size * 0.72)
    }

    /// The least horizontal length of an arrow.
    pub(super) fn length(self, arrow: &Arrow<'_>) -> f64 {
        match arrow.role {
            Role::Message(message) if message.fate.is_some_and(|fate| fate.lost.is_some()) => self.size * 3.0,
            // Words on a steep arrow need less than their width.
            Role::Message(_) if self == Self::PHONE && !arrow.label.has_chips() => self.half(arrow).0 * 1.3,
            Role::Message(_) if self == Self::PHONE => self.half(arrow).0 * 2.0,
            Role::Message(_) => {
                (self.half(arrow).0 * 2.0).max(self.lettering(arrow).width(&arrow.label.words) * 0.9)
                    + self.padding
            }
            Role::Request | Role::Answer(_) | Role::Local => 0.0,
        }
    }

    /// Whether an answer's label stands beside its arrow, since the request's label is in the way above it.
    pub(super) fn is_aside(self, arrow: &Arrow<'_>) -> bool {
        matches!(arrow.role, Role::Answer(op) if op.start_at == arrow.end.position()
            || self == Self::PHONE && op.kind.is_write())
    }

    /// How far the label of a request or an answer reaches to the left and to the right of its arrow.
    pub(super) fn reach(self, arrow: &Arrow<'_>) -> (f64, f64) {
        let half = self.half(arrow).0;
        match arrow.role {
            Role::Request => (half.min(self.padding), 2.0 * half - half.min(self.padding)),
            Role::Answer(_) if self.is_aside(arrow) => (-7.0, 2.0 * half + 7.0),
            Role::Answer(_) | Role::Message(_) | Role::Local => (half, half),
        }
    }

    /// Draws chips side by side. During a quiz question no rim is dashed, since that would give away which version is stale.
    pub(super) fn draw_chips(
        self,
        view: &View<'_>,
        arrow: &Arrow<'_>,
        (at, half): Extent,
        is_flawed: bool,
        marks: &mut Vec<Mark>,
    ) {
        let (lettering, lead, values) =
            (Lettering::plain(self.size).mono(), self.lead(arrow), &arrow.label.values);
        if lead > 0.0 {
            marks.push(Mark::text(
                at.moved(lead / 2.0 - half.0 - 2.5, 0.0),
                &arrow.label.words,
                self.lettering(arrow),
                Ink::Text,
            ));
        }
        let mut left = at.x - half.0 + lead;
        for (value, fresh, width) in self.chips(&arrow.label) {
            let fresh = fresh && !is_flawed;
            let chip = Chip { text: &value, lettering, half: (width / 2.0, half.1) };
            let finish = if view.selection.quiz && !fresh { Finish::Outlined } else { values.finish(fresh) };
            chip.draw(Point::new(left + width / 2.0, at.y), finish, marks);
            left += width + 3.0;
        }
    }
}

/// The occupied regions of a diagram, which new labels must avoid.
pub(super) struct Sheet {
    pub(super) size: Size,
    /// What no label may cover.
    pub(super) boxes: Vec<Extent>,
    /// Lines that labels avoid if they can, each with the cost of covering it.
    pub(super) lines: Vec<([Point; 2], u32)>,
}

impl Sheet {
    /// Reserves the candidate in `places` at which a box overlaps no other box and covers the lines of least total cost,
    /// ignoring its `own` line. Ties go to the earlier candidate. Candidates that cost more than `limit` are rejected.
    pub(super) fn place(
        &mut self,
        places: &[Point],
        half: (f64, f64),
        own: Option<[Point; 2]>,
        limit: u32,
    ) -> Option<Extent> {
        let mut best: Option<(u32, Point)> = None;
        for at in places.iter().copied().filter(|at| self.is_free(*at, half)) {
            let covered =
                self.lines.iter().filter(|(line, _)| Some(*line) != own && crosses(*line, (at, half), 1.0));
            let cost = covered.map(|(_, cost)| cost).sum();
            if best.map_or(cost <= limit, |(least, _)| cost < least) {
                best = Some((cost, at));
            }
            if cost == 0 {
                break;
            }
        }
        let extent = (best?.1, half);
        self.boxes.push(extent);
        Some(extent)
    }

    fn is_free(&self, at: Point, half: (f64, f64)) -> bool {
        let apart = |(other, size): &Extent| {
            (at.y - other.y).abs() >= half.1 + size.1 + 1.0 || (at.x - other.x).abs() >= half.0 + size.0 + 3.5
        };
        (half.0..=self.size.width - half.0).contains(&at.x)
            && (half.1..=self.size.height - half.1).contains(&at.y)
            && self.boxes.iter().all(apart)
    }
}

/// The places for a box around another one, the best first.
pub(super) fn beside((at, size): Extent, half: (f64, f64)) -> Vec<Point> {
    let (x, y) = (size.0 + half.0 + 4.0, size.1 + half.1 + 2.0);
    let flush = (half.0 - size.0).abs() + size.0.min(half.0) * 0.6;
    let offsets =
        [(x, 0.0), (-x, 0.0), (0.0, -y), (0.0, y), (flush, -y), (-flush, y), (-flush, -y), (flush, y)];
    offsets.map(|(right, down)| at.moved(right, down)).to_vec()
}

/// Whether a line comes within `margin` pixels of a box.
fn crosses([from, to]: [Point; 2], (at, half): Extent, margin: f64) -> bool {
    let (half, middle) = ((half.0 + margin, half.1 + margin), from.towards(to, 0.5));
    let (along, apart) = ((to.x - middle.x, to.y - middle.y), (at.x - middle.x, at.y - middle.y));
    apart.0.abs() <= half.0 + along.0.abs()
        && apart.1.abs() <= half.1 + along.1.abs()
        && (along.0 * apart.1 - along.1 * apart.0).abs() <= half.0 * along.1.abs() + half.1 * along.0.abs()
}

/// A straight line with a gap at each of the `texts` that it passes.
pub(super) fn interrupted(line: [Point; 2], like: impl Fn(Mark) -> Mark, texts: &[Extent]) -> Vec<Mark> {
    let passed: Vec<Extent> = texts.iter().copied().filter(|text| crosses(line, *text, 2.5)).collect();
    let whole = vec![like(Mark::line(line[0], line[1]))];
    if passed.is_empty() { whole } else { gaps::around(&passed, whole) }
}
