//! A bar for each node: its keys, or its share of the ring.

use super::{Load, loads, shares, tunes_tokens};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{SMALLEST_TEXT, bar, left, right};
use crate::facts::balance::percent;
use crate::facts::movement::{Movement, Phase};
use crate::narration::text::{counted, grouped};
use crate::story::Scene;
use crate::views::Disc;
use crate::views::split::{bar_disc, bar_label};
use ringside_core::Key;
use ringside_core::order::sort;
use ringside_sim::ScenarioFile;
use ringside_sim::tuning::Knob;

/// The least and the greatest height of a row.
const LOWEST_ROW: f64 = 12.0;
const TALLEST_ROW: f64 = 38.0;
const MOST_ROWS: usize = 16;
/// A full bar stands for at least this percentage of the fair share, which leaves space for uneven shares on a fixed scale.
const FULL_BAR_PERCENT: usize = 250;
/// A chart that is lower than this gets a smaller font.
const SMALL_FONT_BELOW: f64 = 170.0;

pub(super) struct Bars {
    measure: Measure,
    /// The chart's title, in a long and a short wording.
    titles: [&'static str; 2],
    /// A suffix for the title, such as `, before cleanup`.
    note: String,
    loads: Vec<Load>,
    /// The minimum value of a bar of full length. A larger value of any bar raises the scale.
    least_full_bar: usize,
    /// The share that each member would have on an even ring, in per cent; `None` if the bars count keys, or the shares are
    /// meant to differ.
    fair: Option<f64>,
}

#[derive(Clone, Copy)]
enum Measure {
    Keys,
    /// The share of the ring as first replica, in per cent.
    Share,
}

/// The layout of the bars that fit into the chart's rectangle.
struct Rows<'a> {
    loads: &'a [Load],
    /// The font size of the title.
    font_size: f64,
    title: Point,
    /// The top left corner of the first row.
    corner: Point,
    height: f64,
}

impl Measure {
    /// The text beside a bar: its value, such as `12`, or the change of its value, such as `12 → 9`.
    fn words(self, before: usize, now: usize) -> String {
        let numbers =
            if before == now { grouped(now) } else { format!("{} → {}", grouped(before), grouped(now)) };
        match self {
            Self::Keys => numbers,
            Self::Share => format!("{numbers} %"),
        }
    }
}

impl Bars {
    /// A bar for each node's keys, with its length before the change dashed.
    pub(super) fn of_keys(scene: &Scene<'_>, movement: Option<&Movement>) -> Self {
        let view = &scene.view;
        let loads = loads(view, movement);
        let awaits_cleanup =
            |movement: &Movement| movement.phase(view) == Phase::Done && movement.awaits_cleanup(view);
        let note = if movement.is_some_and(awaits_cleanup) {
            ", before cleanup".to_owned()
        } else if let Some(newer @ 1..) = movement.map(|movement| movement.newer_arrivals(view)) {
            // A receiver gains these copies, but no bar loses them.
            format!(", with {}", counted(newer, "new one"))
        } else if loads.iter().any(|load| load.newer > 0) {
            ", without newer ones".to_owned()
        } else {
            max_over_min(view, &loads).unwrap_or_default()
        };
        // If the figure has controls, a full bar stands for all keys. No setting gives a node more, so the scale stays fixed as
        // the reader tries settings.
        let least_full_bar = if scene.presentation.tune.is_empty() { 1 } else { all_keys(view).max(1) };
        Self {
            measure: Measure::Keys,
            titles: ["Keys per node", "Keys"],
            note,
            loads,
            least_full_bar,
            fair: None,
        }
    }

    /// A bar for each node's share of the ring as first replica. The scale stays fixed as the reader adds tokens, so that the
    /// largest bar visibly shrinks.
    pub(super) fn of_shares(scene: &Scene<'_>, movement: Option<&Movement>) -> Self {
        let view = &scene.view;
        let ring = view.snapshot.plan.ring();
        let loads = shares(view, movement);
        // The largest share, in per cent, that the figure's controls can give a node.
        let chosen = if scene.presentation.tune.has(Knob::Tokens) {
            100
        } else if tunes_tokens(scene) {
            largest_share(view.recording.file())
        } else {
            0
        };
        let titles = if view.has_single_copies() {
            ["Share of the ring", "Share"]
        } else {
            ["Share as first replica", "First replica"]
        };
        // An author who gives the nodes different numbers of tokens wants different shares.
        let fair =
            ring.options().vnodes().next().is_none().then(|| 100.0 / ring.members().len().max(1) as f64);
        let least_full_bar = (FULL_BAR_PERCENT / loads.len().max(1)).clamp(1, 100).max(chosen);
        Self { measure: Measure::Share, titles, note: String::new(), loads, least_full_bar, fair }
    }

    fn rows(&self, room: Rect) -> Rows<'_> {
        let font_size = if room.size.height < SMALL_FONT_BELOW { 12.5 } else { 15.0 };
        let head = if room.size.height < SMALL_FONT_BELOW { 20.0 } else { 30.0 };
        let foot = if self.fair.is_some() { font_size * 1.6 } else { 0.0 };
        let free = room.size.height - head - foot;
        let fitting = ((free / LOWEST_ROW) as usize).min(MOST_ROWS);
        // If not all nodes fit, the newest are kept, since a membership change is usually about them.
        let loads = &self.loads[self.loads.len().saturating_sub(fitting)..];
        let height = (free / loads.len().max(1) as f64).min(TALLEST_ROW);
        let top = room.corner().moved(0.0, (free - height * loads.len() as f64) / 2.0);
        Rows { loads, font_size, title: top.moved(0.0, 9.0), corner: top.moved(0.0, head), height }
    }

    /// The circle of each node, to the left of its bar.
    pub(super) fn discs(&self, room: Rect) -> Vec<Disc> {
        let rows = self.rows(room);
        let discs = rows.all().map(|(load, at)| (load.node, bar_disc(at, rows.height)));
        discs.map(|(node, disc)| (node, disc.centre, disc.radius)).collect()
    }

    pub(super) fn draw(&self, view: &View<'_>, room: Rect, canvas: &mut Canvas) {
        let rows = self.rows(room);
        let note = if rows.loads.len() < self.loads.len() {
            format!(", {} of {}", rows.loads.len(), self.loads.len())
        } else {
            self.note.clone()
        };
        let titles = self.titles.map(|title| format!("{title}{note}"));
        let title = Label::of_forms(titles, left(rows.font_size).bold(), Ink::Text);
        canvas.comment(title.within(room.size.width + 12.0).at(rows.title));

        let most =
            rows.loads.iter().map(|load| load.before.max(load.now)).fold(self.least_full_bar, usize::max);
        let numbers = right((rows.font_size - 1.5).min(rows.height));
        let has_changed = rows.loads.iter().any(|load| load.before != load.now);
        let widest = numbers.width(&self.measure.words(if has_changed { most - 1 } else { most }, most));
        let end = room.right() - 4.0;
        let mut start = end;
        for (Load { node, before, now, is_unused, .. }, at) in rows.all() {
            // The numbers are to the left of the bars. With a fixed scale most bars are short, and a column of numbers on the
            // right would be far from them.
            let number = bar_label(view, node, at, rows.height, canvas).moved(widest - 2.0, 0.0);
            canvas.text(number, self.measure.words(before, now), numbers, Ink::Text);
            let from = number.moved(8.0, 0.0);
            start = from.x;
            let length = |load: usize| (end - from.x) * load as f64 / most as f64;
            let sized = |load: usize| bar(from, length(load), (rows.height * 0.62).min(19.0));
            if is_unused {
                let forms = ["unused, still on its disk", "unused"].map(|words| view.word(words));
                let label = Label::of_forms(forms, left(numbers.size), Ink::Muted).down_to(SMALLEST_TEXT);
                // The words take the place of the bar, since the node carries no load.
                match label.whole_within(end - from.x).filter(|text| !text.words.is_empty()) {
                    Some(text) => canvas.draw(text.at(from)),
                    None => canvas.draw(sized(now).stroke(Stroke::dashed(Ink::Muted, 1.0))),
                }
                continue;
            }
            if before > now {
                canvas.draw(sized(before).stroke(Stroke::dashed(Ink::Muted, 1.0)));
            }
            // The part of a bar that the node has gained in the change is paler than the rest.
            if (1..now).contains(&before) {
                canvas.draw(sized(now).fill(Ink::Answer(node)).faded(0.45));
            }
            canvas.draw(sized(if before == 0 { now } else { before.min(now) }).fill(Ink::Answer(node)));
        }
        if let Some(fair) = self.fair.filter(|_| !rows.loads.is_empty()) {
            rows.draw_fair(view, start + (end - start) * fair / most as f64, room, canvas);
        }
    }
}

impl Rows<'_> {
    /// The value of each row, with the middle of the row's left edge.
    fn all(&self) -> impl Iterator<Item = (Load, Point)> {
        (0..)
            .zip(self.loads)
            .map(|(index, load)| (*load, self.corner.moved(0.0, self.height * (f64::from(index) + 0.5))))
    }

    /// Marks the fair share, at `x`.
    fn draw_fair(&self, view: &View<'_>, x: f64, room: Rect, canvas: &mut Canvas) {
        let top = Point::new(x, self.corner.y);
        let bottom = top.moved(0.0, self.height * self.loads.len() as f64 + 2.0);
        canvas.draw(Mark::line(top, bottom).stroke(Stroke::dashed(Ink::Text, 1.3)));
        let lettering = Lettering::plain(self.font_size - 1.5);
        if let Some(word) =
            Label::new(view.word("fair share"), lettering, Ink::Muted).whole_within(room.size.width)
        {
            let rect = lettering.rect(bottom.moved(0.0, self.font_size * 0.65), &word.words);
            canvas.draw(word.at(rect.kept_within(room).centre));
        }
    }
}

fn all_keys(view: &View<'_>) -> usize {
    let mut keys: Vec<&Key> = view.trace().ops().iter().map(|op| &op.key).collect();
    sort(&mut keys);
    keys.dedup();
    keys.len()
}

/// The largest share, in per cent, that any node gets with 1 to 8 hashed tokens per node. More tokens are not tried, since they
/// give far more even shares.
fn largest_share(file: &ScenarioFile) -> usize {
    const FEW_TOKENS: u32 = 8;
    let largest =
        |vnodes| file.with_vnodes(vnodes).ring().balance().shares().iter().map(|(_, share)| *share).max();
    (1..=FEW_TOKENS).filter_map(largest).max().map_or(100, percent)
}

/// The ratio of the most to the fewest keys per member, as a suffix for the title; `None` while a change is pending.
fn max_over_min(view: &View<'_>, loads: &[Load]) -> Option<String> {
    let keys = || loads.iter().filter(|load| view.snapshot.plan.has(load.node)).map(|load| load.now);
    let least = keys().min().filter(|_| view.snapshot.plan.pending().is_none())?;
    let tenths = (keys().max()? * 10 + least / 2).checked_div(least)?;
    Some(format!(", max/min {}.{}", tenths / 10, tenths % 10))
}
