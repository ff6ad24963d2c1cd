//! A bar for each node: its keys, or its share of the ring.

use super::{Load, loads};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Point, Stroke};
use crate::draw::parts::{bar, left};
use crate::facts::balance::percent;
use crate::facts::movement::{Movement, Phase};
use crate::narration::text::grouped;
use crate::views::split::bar_label;
use ringside_core::Key;
use ringside_sim::ScenarioFile;

/// The least and the greatest height of a row.
const LOWEST_ROW: f64 = 12.0;
const TALLEST_ROW: f64 = 35.0;
const MOST_ROWS: usize = 16;
/// A lower room gets smaller letters.
const LOW: f64 = 160.0;

pub(super) struct Bars {
    measure: Measure,
    /// What follows the title.
    note: String,
    loads: Vec<Load>,
    /// The least number that a full bar stands for.
    least_scale: usize,
}

#[derive(Clone, Copy)]
enum Measure {
    Keys,
    /// The share of the ring as first replica, in per cent.
    Share,
}

impl Measure {
    /// Its title, in a long and a short form.
    const fn titles(self) -> [&'static str; 2] {
        match self {
            Self::Keys => ["Keys per node", "Keys"],
            Self::Share => ["Share as first replica", "First replica"],
        }
    }

    /// The number after a bar.
    fn words(self, before: usize, now: usize) -> String {
        match self {
            Self::Keys if before == now => grouped(now),
            Self::Keys => format!("{} → {}", grouped(before), grouped(now)),
            Self::Share => format!("{now} %"),
        }
    }

    /// The longest that such a number can be.
    fn widest(self, most: usize) -> String {
        match self {
            Self::Keys => format!("{0} → {0}", grouped(most)),
            Self::Share => self.words(most, most),
        }
    }
}

impl Bars {
    /// A bar for each node's keys, with its length before the change dashed.
    pub(super) fn of_keys(view: &View<'_>, movement: Option<&Movement>) -> Self {
        let loads = loads(view, movement);
        let awaits_cleanup =
            |movement: &Movement| movement.phase(view) == Phase::Done && movement.awaits_cleanup(view);
        let note = if movement.is_some_and(awaits_cleanup) {
            ", before cleanup".to_owned()
        } else {
            spread(view, &loads).unwrap_or_default()
        };
        Self { measure: Measure::Keys, note, loads, least_scale: 1 }
    }

    /// A bar for each node's share of the ring as first replica, which is what the curve of all rings is about.
    pub(super) fn of_shares(view: &View<'_>) -> Self {
        let balance = view.snapshot.plan.ring().balance();
        let shares = balance.shares().iter();
        let loads =
            shares.map(|(node, share)| Load { node: *node, before: percent(*share), now: percent(*share) });
        // Shares keep one scale, so that the largest is seen to shrink with more tokens.
        let least_scale = (250 / loads.len().max(1)).clamp(1, 100);
        Self { measure: Measure::Share, note: String::new(), loads: loads.collect(), least_scale }
    }

    /// With a scale that none of a reader's choices exceeds.
    pub(super) fn on_a_fixed_scale(self, view: &View<'_>) -> Self {
        let most = match self.measure {
            Measure::Keys => {
                let mut keys: Vec<&Key> = view.trace().ops.iter().map(|op| &op.key).collect();
                keys.sort_unstable();
                keys.dedup();
                keys.len()
            }
            Measure::Share => largest_share(view.recording.file()),
        };
        Self { least_scale: self.least_scale.max(most), ..self }
    }

    pub(super) fn draw(&self, view: &View<'_>, room: Rect, canvas: &mut Canvas) {
        let (letters, head) = if room.size.height < LOW { (12.5, 20.0) } else { (15.0, 30.0) };
        let height = room.size.height - head;
        let fitting = ((height / LOWEST_ROW) as usize).min(MOST_ROWS);
        // If not all nodes fit, keep the newest: a membership change is about those.
        let loads = &self.loads[self.loads.len().saturating_sub(fitting)..];
        let row = (height / loads.len().max(1) as f64).min(TALLEST_ROW);
        let corner = room.corner().moved(0.0, (height - row * loads.len() as f64) / 2.0);

        let note = if loads.len() < self.loads.len() {
            format!(", {fitting} of {}", self.loads.len())
        } else {
            self.note.clone()
        };
        let titles = self.measure.titles().map(|title| format!("{title}{note}"));
        let title = Label::of_forms(titles, left(letters).bold(), Ink::Text);
        canvas.comment(title.within(room.size.width + 12.0).at(corner.moved(0.0, 9.0)));

        let most =
            loads.iter().map(|load| load.before.max(load.now)).max().unwrap_or(0).max(self.least_scale);
        let numbers = left(letters - 1.5);
        let right = room.right() - numbers.width(&self.measure.widest(most)) - 8.0;
        for (index, &Load { node, before, now }) in (0..).zip(loads) {
            let from =
                bar_label(view, node, corner.moved(0.0, head + row * (f64::from(index) + 0.5)), row, canvas);
            let sized =
                |keys: usize| bar(from, (right - from.x) * keys as f64 / most as f64, (row * 0.62).min(17.0));
            if before > now {
                canvas.draw(sized(before).stroke(Stroke::dashed(Ink::Muted, 1.0)));
            }
            canvas.draw(sized(now).fill(Ink::Answer(node)));
            canvas.text(Point::new(right + 8.0, from.y), self.measure.words(before, now), numbers, Ink::Text);
        }
    }
}

/// The largest share, in per cent, that a node has with few hashed tokens. With more, shares are far nearer to the fair one.
fn largest_share(file: &ScenarioFile) -> usize {
    const FEW: u32 = 8;
    let largest =
        |vnodes| file.with_vnodes(vnodes).ring().balance().shares().iter().map(|(_, share)| *share).max();
    (1..=FEW).filter_map(largest).max().map_or(100, percent)
}

/// The ratio of the most to the fewest keys per member, as a suffix for the title; `None` while a change is pending.
fn spread(view: &View<'_>, loads: &[Load]) -> Option<String> {
    let keys = || loads.iter().filter(|load| view.snapshot.plan.has(load.node)).map(|load| load.now);
    let least = keys().min().filter(|_| view.snapshot.plan.pending().is_none())?;
    let tenths = (keys().max()? * 10 + least / 2).checked_div(least)?;
    Some(format!(", max/min {}.{}", tenths / 10, tenths % 10))
}
