//! A bar for each node's suspicion of the member, and a line at the threshold.

use super::picture::FEW;
use super::{Observer, Suspicion, threshold};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{SMALLEST_TEXT, bar, left};
use crate::views::split::bar_label;
use crate::{Size, View};

/// The position of the threshold, as a fraction of a bar's length.
const THRESHOLD: f64 = 0.8;
/// The least and the greatest height of a row, and the least with room for a note below its bar.
const LOWEST_ROW: f64 = 14.0;
const TALLEST_ROW: f64 = 58.0;
const ROW_WITH_NOTE: f64 = 42.0;
/// The width of the number after a bar.
const NUMBER: f64 = 42.0;
/// How far a text may reach beyond the right edge of the bars.
const OVERHANG: f64 = 12.0;

pub(super) struct Bars<'a> {
    view: &'a View<'a>,
    found: &'a Suspicion,
    /// The label of the threshold.
    threshold: String,
    head: Head,
    /// The observers that have room.
    shown: &'a [Observer],
    /// The height of a row.
    row: f64,
    /// The top left corner of the title.
    corner: Point,
    width: f64,
}

/// What stands above the bars.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Head {
    /// The title and the threshold share a line.
    OneLine,
    /// The title, an explanation, and the threshold.
    Explained,
}

impl Head {
    const fn height(self) -> f64 {
        match self {
            Self::OneLine => 22.0,
            Self::Explained => 72.0,
        }
    }
}

impl<'a> Bars<'a> {
    /// The bars for the room below a ring; `None` if there is no threshold.
    pub(super) fn below(view: &'a View<'a>, found: &'a Suspicion, room: Rect) -> Option<Self> {
        Self::new(view, found, room, Head::OneLine)
    }

    /// The same beside a ring.
    pub(super) fn beside(view: &'a View<'a>, found: &'a Suspicion, room: Rect) -> Option<Self> {
        Self::new(view, found, room, Head::Explained)
    }

    fn new(view: &'a View<'a>, found: &'a Suspicion, room: Rect, head: Head) -> Option<Self> {
        let height = room.size.height - head.height();
        let count = found.observers.len().min(FEW).min((height / LOWEST_ROW) as usize);
        let row = (height / count as f64).min(TALLEST_ROW);
        Some(Self {
            view,
            found,
            threshold: threshold(view)?,
            head,
            shown: &found.observers[..count],
            row,
            corner: room.corner().moved(0.0, (height - row * count as f64) / 2.0),
            width: room.size.width,
        })
    }

    /// The space that they take.
    pub(super) fn block(&self) -> Rect {
        let height = self.head.height() + self.row * self.shown.len() as f64;
        Rect::from_corner(self.corner, Size::new(self.width + OVERHANG, height))
    }

    fn thickness(&self) -> f64 {
        (self.row * 0.6).min(17.0)
    }

    pub(super) fn draw(&self, canvas: &mut Canvas) {
        if self.head == Head::Explained {
            let why = Label::new("It rises until gossip brings a heartbeat.", left(12.0), Ink::Muted)
                .or("It rises until the next heartbeat.");
            canvas.comment(why.within(self.width + OVERHANG).at(self.corner.moved(0.0, 32.0)));
        }
        let mut limit = self.right();
        for (index, observer) in (0..).zip(self.shown) {
            let down = self.head.height() + self.row * f64::from(index) + self.thickness() * 0.8;
            let from = bar_label(self.view, observer.node, self.corner.moved(0.0, down), self.row, canvas);
            self.draw_bar(observer, from, canvas);
            limit = from.x + (self.right() - from.x) * THRESHOLD;
        }
        self.draw_head(limit, canvas);
    }

    /// Where the bars end.
    fn right(&self) -> f64 {
        self.corner.x + self.width - NUMBER
    }

    fn draw_bar(&self, observer: &Observer, from: Point, canvas: &mut Canvas) {
        let length = self.right() - from.x;
        let share = observer
            .silence
            .map_or(0.0, |(silent, limit)| silent.as_micros() as f64 / limit.as_micros().max(1) as f64);
        canvas.draw(bar(from, length, self.thickness()).fill(Ink::Shade));
        let filled = length * (share * THRESHOLD).min(1.0);
        canvas.draw(bar(from, filled, self.thickness()).fill(Ink::Answer(observer.node)));
        if let Some(phi) = observer.phi() {
            canvas.text(from.moved(length + 8.0, 0.0), phi, left(13.0).bold(), Ink::Text);
        }
        if let Some(heard) = observer.last_heartbeat().filter(|_| self.row >= ROW_WITH_NOTE) {
            canvas.comment(Mark::text(from.moved(0.0, 21.0), heard, left(12.0), Ink::Muted));
        }
    }

    /// Draws the title, and the threshold's line at `x` with its label.
    fn draw_head(&self, x: f64, canvas: &mut Canvas) {
        let top = Point::new(x, self.corner.y + self.head.height() - 3.0);
        let length = self.row * (self.shown.len() as f64 - 1.0) + self.thickness() * 1.6 + 3.0;
        canvas.draw(Mark::line(top, top.moved(0.0, length)).stroke(Stroke::dashed(Ink::Text, 1.5)));

        let bold = Lettering::plain(12.0).bold();
        let half = bold.width(&self.threshold) / 2.0;
        let middle = x.min(self.corner.x + self.width + 8.0 - half);
        let (size, room) = match self.head {
            Head::OneLine => (12.5, middle - half - self.corner.x - 6.0),
            Head::Explained => (15.0, self.width + OVERHANG),
        };
        let title = Label::new(self.title(), left(size).bold(), Ink::Text).down_to(SMALLEST_TEXT);
        canvas.label(&title, self.corner.moved(0.0, 10.0), room);
        canvas.text(Point::new(middle, top.y - 9.0), &self.threshold, bold, Ink::Text);
    }

    fn title(&self) -> String {
        let all = &self.found.observers;
        let label = if all[0].phi.is_some() { "Suspicion of {node} (phi)" } else { "Suspicion of {node}" };
        let title = self.view.say(label, &[self.view.name_within(self.found.member, 10)]);
        if self.shown.len() < all.len() && !title.is_empty() {
            return format!("{title}, {}/{}", self.shown.len(), all.len());
        }
        title
    }
}
