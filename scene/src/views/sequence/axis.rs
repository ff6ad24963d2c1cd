//! The horizontal time axis. Events keep their order but are not to scale: each arrow gets the width that its label needs, and the
//! remaining width is divided by elapsed time. Long idle time is replaced by a *cut*, a marked break in the axis.

mod crowds;
mod scaled;

pub(super) use scaled::Ruler;

use super::arrows::{Arrow, Role};
use super::changes::Change;
use super::episodes::Tick;
use super::labels::Style;
use super::lanes::Lanes;
use crowds::{crowding, fan_width, width_to_pass};
use ringside_core::order::by_number;
use ringside_core::{Span, Time};
use ringside_sim::Trace;
use std::ops::Range;

/// The time between two events is cut out as idle only if it is at least this multiple of the median message delay.
const IDLE: u64 = 12;
/// The shortest time between two events that may be cut out as idle.
const LEAST_IDLE: Span = Span::from_millis(40);
/// While a message is in flight, the time between two events is cut out only if it is at least this long.
const LONGEST_FLIGHT: Span = Span::from_millis(1_000);
/// The most extra pixels that one median message delay gets when the axis is stretched. A short run leaves the
/// remaining width empty.
const STRETCH: f64 = 110.0;
/// The search for the largest stretch stops at this precision, in pixels.
const STRETCH_PRECISION: f64 = 0.3;
/// A message is drawn as slow if it spans a gap of more than this many median message delays.
const SLOW: f64 = 3.0;

/// An earlier tick, a later tick, and the minimum distance between them in pixels.
type Distance = (Tick, Tick, f64);

/// The spacing between a column and the previous one.
#[derive(Clone, Copy, Debug)]
struct Gap {
    /// The minimum distance, in pixels.
    least: f64,
    /// The gap's weight when spare width is distributed. A gap of one median message delay below an arrow has weight 1.
    share: f64,
}

impl Gap {
    const NONE: Self = Self { least: 0.0, share: 0.0 };
}

/// The label of a client's request or answer.
struct ClientLabel {
    tick: Tick,
    /// How far the label extends to the left of its arrow, in pixels.
    before: f64,
    /// How far the label extends to the right of its arrow, in pixels.
    after: f64,
    /// Whether the label is beside its arrow, on the inner side of the client's lane.
    is_aside: bool,
}

/// An x coordinate at which an arrow, a fault, a change of settings or a callout begins or ends.
#[derive(Clone, Debug)]
pub(super) struct Column {
    tick: Tick,
    pub(super) at: Time,
    pub(super) x: f64,
    /// The idle time since the previous column, if that time is cut out of the axis.
    pub(super) idle: Option<Span>,
    /// The spacing from the previous column.
    gap: Gap,
    /// Whether an arrow spans the gap between the previous column and this one.
    is_busy: bool,
    /// Half the width of the callout or label that is centred on this column; 0 if there is none.
    reach: f64,
    /// How far an answer's label extends to the right of this column. The label must end before the next cut in the axis.
    overhang: f64,
}

#[derive(Clone, Debug)]
pub(super) struct Axis {
    pub(super) columns: Vec<Column>,
    /// The minimum distances between ticks, sorted by the later tick.
    distances: Vec<Distance>,
    /// Ticks that have a label, each with the pixels that the label needs to the left and to the right.
    margins: Vec<(Tick, f64, f64)>,
    /// The minimum width of the axis in pixels, without the extra space for callouts and overhanging labels.
    pub(super) needed: f64,
    /// The fraction of their full width that is reserved for callouts and overhanging labels, from 0 to 1.
    spare: f64,
    /// One ruler for each period that is drawn to scale. Empty unless the axis is to scale.
    pub(super) rulers: Vec<Ruler>,
}

impl Axis {
    /// Makes the narrowest axis on which all labels fit. `bands` has the first and the last tick of each fault.
    pub(super) fn new(
        trace: &Trace,
        arrows: &[Arrow<'_>],
        bands: &[(Tick, Tick)],
        changes: &[Change],
        lanes: &Lanes<'_>,
        style: Style,
    ) -> Self {
        let mut distances: Vec<_> = bands.iter().map(|(from, to)| (*from, *to, style.size * 4.0)).collect();
        let mut margins = Vec::new();
        // The labels of the clients above the nodes, and of the clients below them.
        let mut client_labels = [Vec::new(), Vec::new()];
        for arrow in arrows {
            let length = style.length(arrow) + crowding(arrow, arrows);
            distances.push((
                arrow.start,
                arrow.end,
                length.max(fan_width(arrow, arrows, lanes)).max(width_to_pass(arrow, arrows)),
            ));
            if let Role::Answer(op) = arrow.role {
                distances.push((Tick::at(op.start_at), arrow.end, 12.0));
            }
            // The value chip of a node's local event is drawn to the right of that event, so the next request must
            // start beyond the chip.
            if matches!(arrow.role, Role::Local) && arrow.label.has_chips() {
                let width = style.label_size(arrow).width + 12.0;
                let next =
                    arrows.iter().find(|next| matches!(next.role, Role::Request) && next.start > arrow.start);
                distances.extend(next.map(|next| (arrow.start, next.start, width)));
                margins.push((arrow.start, 0.0, width));
            }
            if arrow.is_loss() {
                let half = style.label_size(arrow).width / 2.0 + 4.0;
                let others = arrows.iter().filter(|other| !other.is_loss() || other.from == arrow.from);
                distances.extend(centred(arrow.start, half, others));
                margins.push((arrow.start, half, half));
            }
            if let Some(side) = lanes.side(arrow) {
                let (before, after) = style.reach(arrow);
                margins.push((arrow.start, before, after));
                let is_aside = style.is_aside(arrow);
                let label = ClientLabel { tick: arrow.start, before: before.max(0.0), after, is_aside };
                client_labels[usize::from(side > 0.0)].push(label);
            }
        }
        for change in changes {
            distances.extend(around_change(change, arrows, style));
            margins.push((change.tick, change.reach(style), change.reach(style)));
        }
        for labels in client_labels {
            distances.extend(between_client_labels(labels, style));
        }
        let mut columns = columns(trace, arrows, &distances, style);
        for change in changes {
            let at = columns.partition_point(|column| column.tick < change.tick);
            columns[at].reach = change.reach(style);
        }
        by_number(&mut distances, |distance| distance.1.0);
        let mut axis = Self { columns, distances, margins, needed: 0.0, spare: 0.0, rulers: Vec::new() };
        axis.needed = axis.solve(0.0);
        axis
    }

    /// Reserves `width` pixels for a callout that appears at `moment`, on a nearby column or else on a new one. Nothing is reserved
    /// in the middle of an arrow, except at a cut. Callouts must be added in chronological order.
    pub(super) fn add_callout(&mut self, position: u64, moment: Time, width: f64, style: Style) {
        let reach = width / 2.0;
        let next = self.columns.partition_point(|column| column.tick.position() <= position);
        if self.columns.get(next).is_some_and(|next| next.is_busy && next.idle.is_none()) {
            return;
        }
        if let Some(near) = self.column_near(moment) {
            self.columns[near].reach = self.columns[near].reach.max(reach);
            return;
        }
        let earlier = self.columns[..next].iter().filter(|column| column.tick >= Tick::after(position, 0));
        let tick = Tick::after(position, earlier.count());
        let idle = self.columns[..next].last().map(|last| moment.since(last.at));
        let gap = if idle.is_some() { gap_after_cut(style) } else { Gap::NONE };
        let is_busy = self.columns.get(next).is_some_and(|next| next.is_busy);
        self.columns
            .insert(next, Column { tick, at: moment, x: 0.0, idle, gap, is_busy, reach, overhang: 0.0 });
        if let Some(next) = self.columns.get_mut(next + 1) {
            next.idle = Some(next.at.since(moment));
            next.gap = gap_after_cut(style);
        }
    }

    /// The index of the column nearest in time to `moment`, if the two are less than [`LEAST_IDLE`] apart.
    fn column_near(&self, moment: Time) -> Option<usize> {
        let apart = |index: &usize| self.columns[*index].at.as_micros().abs_diff(moment.as_micros());
        (0..self.columns.len()).min_by_key(apart).filter(|near| apart(near) < LEAST_IDLE.as_micros())
    }

    /// The x coordinate at which a callout points, given the trace position and the time at which the callout appears.
    pub(super) fn callout(&self, position: u64, moment: Time) -> Option<f64> {
        let own =
            self.column_near(moment).map(|near| &self.columns[near]).filter(|column| column.reach > 0.0);
        own.map(|column| column.x).or_else(|| self.playhead(position, moment))
    }

    /// Whether the axis has reserved space for a label that is centred on this tick.
    pub(super) fn has_room_at(&self, tick: Tick) -> bool {
        self.columns.iter().any(|column| column.tick == tick && column.reach > 0.0 && !column.is_busy)
    }

    /// For each cut in the axis: its x coordinate, the idle time that it replaces, and the trace position of the column before it.
    pub(super) fn cuts(&self) -> impl Iterator<Item = (f64, Span, u64)> {
        self.columns.windows(2).filter_map(|two| {
            let [before, after] =
                [two[0].reach.max(two[0].overhang), two[1].reach].map(|reach| reach * self.spare);
            let x = match self.rulers.iter().rfind(|ruler| ruler.left <= two[1].x) {
                Some(ruler) => ruler.left - scaled::APART / 2.0,
                None => (two[0].x + before).midpoint(two[1].x - after),
            };
            Some((x, two[1].idle?, two[0].tick.position()))
        })
    }

    /// Stretches or compresses the axis to fit a range of x coordinates. Spare width goes to callouts first, then to elapsed time.
    pub(super) fn spread(&mut self, Range { start: left, end: right }: Range<f64>) {
        let without = self.width(0.0);
        let with = self.width(1.0);
        self.spare = ((right - left - without) / (with - without).max(1.0)).clamp(0.0, 1.0);
        // Binary search for the largest stretch that fits.
        let mut stretch = 0.0;
        let mut step = STRETCH / 2.0;
        while step > STRETCH_PRECISION {
            if self.solve(stretch + step) <= right - left {
                stretch += step;
            }
            step /= 2.0;
        }
        let scale = ((right - left) / self.solve(stretch)).min(1.0);
        self.columns.iter_mut().for_each(|column| column.x = left + column.x * scale);
    }

    /// The minimum width of the axis if callouts and overhanging labels get the fraction `spare` of their full width.
    pub(super) fn width(&mut self, spare: f64) -> f64 {
        if self.columns.iter().all(|column| column.reach == 0.0 && column.overhang == 0.0) {
            return self.needed;
        }
        self.spare = spare;
        self.solve(0.0)
    }

    /// Puts each column as far left as the minimum distances allow, and returns the width of the axis. `stretch` is the number of
    /// extra pixels for one median message delay.
    fn solve(&mut self, stretch: f64) -> f64 {
        let mut x = 4.0;
        let mut width = 1.0_f64;
        let mut next = 0;
        for index in 0..self.columns.len() {
            let Column { tick, gap, is_busy, reach, overhang, at, .. } = self.columns[index];
            let previous =
                self.columns[..index].last().map_or(0.0, |previous| previous.reach.max(previous.overhang));
            // The labels of nodes that lose data at almost the same time are stacked vertically, so they need no width between them.
            let is_together = reach > 0.0
                && self.columns[..index]
                    .last()
                    .is_some_and(|last| last.reach > 0.0 && at.since(last.at) < LEAST_IDLE);
            let callouts = if is_busy || is_together { 0.0 } else { (previous + reach) * self.spare };
            x += gap.least + gap.share * stretch + callouts;
            width = width.max(x + reach.max(overhang) * self.spare);
            while let Some((from, _, distance)) = self.distances.get(next).filter(|next| next.1 == tick) {
                if *from < tick {
                    x = x.max(self.x(*from) + distance + (stretch * 0.8).min(distance * 0.5));
                }
                next += 1;
            }
            for (_, before, after) in self.margins.iter().filter(|margin| margin.0 == tick) {
                x = x.max(*before);
                width = width.max(x + after);
            }
            self.columns[index].x = x;
        }
        width.max(x + 3.0)
    }

    /// The x coordinate of the last column at or before `tick`; `f64::MIN` if there is none.
    pub(super) fn x(&self, tick: Tick) -> f64 {
        let after = self.columns.partition_point(|column| column.tick <= tick);
        self.columns[..after].last().map_or(f64::MIN, |column| column.x)
    }

    /// The x coordinate of the playhead, interpolated between two columns; `None` before the first column and from the last one on.
    pub(super) fn playhead(&self, position: u64, now: Time) -> Option<f64> {
        let passed = self.columns.partition_point(|column| column.tick.position() <= position);
        let last = &self.columns[passed.checked_sub(1)?];
        let next = self.columns.get(passed)?;
        Some(last.x + (next.x - last.x) * crate::facts::transit::part(last.at, next.at, now))
    }

    /// The simulated time at an x coordinate; `None` if the axis has no columns.
    pub(super) fn time(&self, x: f64) -> Option<Time> {
        let passed = self.columns.partition_point(|column| column.x <= x);
        let last = self.columns.get(passed.saturating_sub(1))?;
        let next = self.columns.get(passed).unwrap_or(last);
        let part = (x - last.x) / (next.x - last.x).max(1.0);
        Some(last.at + Span::from_micros((next.at.since(last.at).as_micros() as f64 * part) as u64))
    }
}

/// The minimum distances that keep the client labels on one side of the nodes from overlapping. A label beside its arrow is in
/// another row than the usual ones, so it may pass the usual label before it.
fn between_client_labels(mut labels: Vec<ClientLabel>, style: Style) -> Vec<Distance> {
    by_number(&mut labels, |label| label.tick.0);
    let space = (style.padding * 0.8).clamp(9.0, 17.0);
    let mut distances = Vec::new();
    for (index, label) in labels.iter().enumerate() {
        let next = labels[index + 1..].iter().find(|next| label.is_aside || !next.is_aside);
        distances.extend(next.map(|next| (label.tick, next.tick, label.after + next.before + space)));
    }
    distances
}

/// The minimum distances around a change of settings. They keep arrows off the change's label, and the labels of earlier answers off
/// its vertical bar. The final distance of 0 only makes sure that the change gets a column.
fn around_change(change: &Change, arrows: &[Arrow<'_>], style: Style) -> Vec<Distance> {
    let tick = change.tick;
    let aside = arrows.iter().filter(|arrow| arrow.end < tick && style.is_aside(arrow));
    let answers = aside.map(|arrow| (arrow.end, tick, style.reach(arrow).1 + style.size));
    centred(tick, change.reach(style), arrows.iter()).chain(answers).chain([(tick, tick, 0.0)]).collect()
}

/// The minimum distances that keep the arrows in `others` off a label that is centred on `tick` and extends `half`
/// pixels to each side.
fn centred<'s, 'a: 's>(
    tick: Tick,
    half: f64,
    others: impl Iterator<Item = &'s Arrow<'a>> + Clone,
) -> impl Iterator<Item = Distance> {
    let before = others.clone().map(|other| other.end).filter(|end| *end < tick).max();
    let after = others.map(|other| other.start).filter(|start| *start > tick).min();
    before.map(|before| (before, tick, half)).into_iter().chain(after.map(|after| (tick, after, half)))
}

/// The spacing of a column that follows a cut in the axis.
fn gap_after_cut(style: Style) -> Gap {
    Gap { least: style.size * 2.6, share: 0.3 }
}

/// Makes one column for each tick that `distances` mentions. The x coordinates are left for [`Axis::solve`] to set.
fn columns(trace: &Trace, arrows: &[Arrow<'_>], distances: &[Distance], style: Style) -> Vec<Column> {
    let mut ticks: Vec<u64> = distances.iter().flat_map(|(from, to, _)| [from.0, to.0]).collect();
    ticks.sort_unstable();
    ticks.dedup();
    let typical = median_delay(arrows);
    let mut columns: Vec<Column> = Vec::with_capacity(ticks.len());
    for tick in ticks.into_iter().map(Tick) {
        let at = trace.time_of(tick.position());
        let elapsed = columns.last().map(|last| at.since(last.at));
        let over = || arrows.iter().filter(|arrow| arrow.start < tick && tick <= arrow.end);
        let flies = |arrow: &Arrow<'_>| {
            let Role::Message(message) = arrow.role else { return false };
            message.way(message.sent_at).is_some() && message.fate.is_none_or(|fate| fate.lost.is_none())
        };
        let least = if over().any(flies) { LONGEST_FLIGHT } else { LEAST_IDLE };
        let idle = elapsed.filter(|elapsed| *elapsed >= least && elapsed.as_micros() >= IDLE * typical);
        let share = elapsed.map_or(0, Span::as_micros) as f64 / typical as f64;
        let is_busy = over().next().is_some();
        let gap = match elapsed {
            None => Gap::NONE,
            Some(_) if idle.is_some() => gap_after_cut(style),
            // The arrow of a slow message must be longer than that of a typical one, even if the axis is not stretched.
            Some(_) if is_busy && share > SLOW => Gap { least: style.size * 5.0, share: SLOW },
            Some(_) if is_busy => Gap { least: 3.0, share: share.min(2.0) },
            Some(_) => Gap { least: style.padding * 0.6 + 5.0, share: 0.1 + share.min(2.0) * 0.15 },
        };
        columns.push(Column { tick, at, x: 0.0, idle, gap, is_busy, reach: 0.0, overhang: 0.0 });
    }
    for arrow in arrows {
        let at = columns.partition_point(|column| column.tick < arrow.end);
        let is_between_cuts =
            columns[at].idle.is_some() && columns.get(at + 1).is_some_and(|next| next.idle.is_some());
        if arrow.is_loss() || matches!(arrow.role, Role::Local) && is_between_cuts {
            columns[at].reach = style.label_size(arrow).width / 2.0;
        } else if matches!(arrow.role, Role::Answer(_))
            && columns.get(at + 1).is_none_or(|next| next.idle.is_some())
        {
            // Leave space for a verdict such as "stale" after the answer's value chips.
            let verdict = if arrow.label.has_chips() { style.size * 4.5 } else { 0.0 };
            columns[at].overhang = style.reach(arrow).1 + verdict;
        }
    }
    columns
}

/// The median delay of the messages, in microseconds; at least a millisecond.
fn median_delay(arrows: &[Arrow<'_>]) -> u64 {
    let duration = |arrow: &Arrow<'_>| {
        let Role::Message(message) = arrow.role else { return None };
        message.travel.map(|way| way.due.since(way.from).as_micros())
    };
    let mut durations: Vec<u64> = arrows.iter().filter_map(duration).collect();
    durations.sort_unstable();
    durations.get(durations.len().saturating_sub(1) / 2).map_or(0, |median| *median).max(1_000)
}
