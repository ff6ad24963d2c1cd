//! The horizontal axis. Events keep their order but not their distances: each arrow gets the room that its label needs, the
//! remaining room is divided by elapsed time, and idle time is cut out.

mod scaled;

pub(super) use scaled::Ruler;

use super::arrows::{Arrow, Role};
use super::changes::Change;
use super::episodes::Tick;
use super::labels::Style;
use super::lanes::Lanes;
use ringside_core::order::by_number;
use ringside_core::{Span, Time};
use ringside_sim::Trace;
use std::ops::Range;

/// A gap is idle time if it is this many times as long as a typical message takes.
const IDLE: u64 = 12;
/// The shortest gap that counts as idle time.
const LEAST_IDLE: Span = Span::from_millis(40);
/// A message in flight is no idle time, unless it takes as long as this.
const LONGEST_FLIGHT: Span = Span::from_millis(1_000);
/// The most pixels that the time of a typical message gets. A short story leaves the rest of the width free.
const STRETCH: f64 = 110.0;

/// A place on the axis at which something begins or ends.
#[derive(Clone, Debug)]
pub(super) struct Column {
    tick: Tick,
    pub(super) at: Time,
    pub(super) x: f64,
    /// The idle time before it, if that is cut out.
    pub(super) idle: Option<Span>,
    /// The least distance from the previous column in pixels, and its share of the spare room.
    gap: (f64, f64),
    /// Whether an arrow passes over the gap before it.
    is_busy: bool,
    /// Half the width of a callout that begins here, or of a label that stands alone.
    reach: f64,
    /// The width of an answer's label that stands to its right, which must not pass a cut.
    overhang: f64,
}

#[derive(Clone, Debug)]
pub(super) struct Axis {
    pub(super) columns: Vec<Column>,
    /// Least distances in pixels between two ticks, in the order of the later one.
    distances: Vec<(Tick, Tick, f64)>,
    /// The room that labels need before and after a tick.
    margins: Vec<(Tick, f64, f64)>,
    /// The least width, in pixels.
    pub(super) needed: f64,
    /// The share of their width that callouts and overhanging labels get, from 0 to 1.
    spare: f64,
    /// Empty unless the axis is to scale.
    pub(super) rulers: Vec<Ruler>,
}

impl Axis {
    /// The axis of these arrows, the ends of these bands and these changes, as narrow as their labels allow.
    pub(super) fn new(
        trace: &Trace,
        arrows: &[Arrow<'_>],
        bands: &[(Tick, Tick)],
        changes: &[Change],
        lanes: &Lanes<'_>,
        style: Style,
    ) -> Self {
        let mut distances: Vec<_> = bands.iter().map(|(from, to)| (*from, *to, style.size * 4.0)).collect();
        let (mut margins, mut beside) = (Vec::new(), [Vec::new(), Vec::new()]);
        for arrow in arrows {
            distances.push((arrow.start, arrow.end, style.length(arrow) + crowding(arrow, arrows)));
            if let Role::Answer(op) = arrow.role {
                distances.push((Tick::at(op.start_at), arrow.end, 12.0));
            }
            // A chip on a lane stands to the right of its event, so the next request keeps its distance.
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
                beside[usize::from(side > 0.0)].push((
                    arrow.start,
                    before.max(0.0),
                    after,
                    style.is_aside(arrow),
                ));
            }
        }
        for change in changes {
            distances.extend(around(change, arrows, style));
            margins.push((change.tick, change.reach(style), change.reach(style)));
        }
        // Client labels on the same side of the nodes must not overlap, except that one set aside may lie below the previous label.
        for labels in &mut beside {
            by_number(labels, |label| label.0.0);
            for (index, (from, _, after, aside)) in labels.iter().enumerate() {
                let next = labels[index + 1..].iter().find(|next| *aside || !next.3);
                distances.extend(next.map(|(to, before, ..)| {
                    (*from, *to, after + before + (style.padding * 0.8).clamp(9.0, 17.0))
                }));
            }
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

    /// Gives the beginning of a callout a column, unless one is near it. Call it in the order of time.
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
        let gap = if idle.is_some() { cut(style) } else { (0.0, 0.0) };
        let is_busy = self.columns.get(next).is_some_and(|next| next.is_busy);
        self.columns
            .insert(next, Column { tick, at: moment, x: 0.0, idle, gap, is_busy, reach, overhang: 0.0 });
        if let Some(next) = self.columns.get_mut(next + 1) {
            (next.idle, next.gap) = (Some(next.at.since(moment)), cut(style));
        }
    }

    /// The first column that is nearest to a moment, if no idle time lies between them.
    fn column_near(&self, moment: Time) -> Option<usize> {
        let apart = |index: &usize| self.columns[*index].at.as_micros().abs_diff(moment.as_micros());
        (0..self.columns.len()).min_by_key(apart).filter(|near| apart(near) < LEAST_IDLE.as_micros())
    }

    /// The place at which a callout points, given the position and the moment of its beginning.
    pub(super) fn callout(&self, position: u64, moment: Time) -> Option<f64> {
        let own =
            self.column_near(moment).map(|near| &self.columns[near]).filter(|column| column.reach > 0.0);
        own.map(|column| column.x).or_else(|| self.playhead(position, moment))
    }

    /// Whether a label can be centred on a tick.
    pub(super) fn has_room_at(&self, tick: Tick) -> bool {
        self.columns.iter().any(|column| column.tick == tick && column.reach > 0.0 && !column.is_busy)
    }

    /// The place of each cut, with the time that it stands for and the position before it.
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

    /// Spreads the columns over the room, or squeezes them in. Callouts get their room first.
    pub(super) fn spread(&mut self, Range { start: left, end: right }: Range<f64>) {
        let (without, with) = (self.width(0.0), self.width(1.0));
        self.spare = ((right - left - without) / (with - without).max(1.0)).clamp(0.0, 1.0);
        let (mut stretch, mut step) = (0.0, STRETCH / 2.0);
        while step > 0.3 {
            if self.solve(stretch + step) <= right - left {
                stretch += step;
            }
            step /= 2.0;
        }
        let scale = ((right - left) / self.solve(stretch)).min(1.0);
        self.columns.iter_mut().for_each(|column| column.x = left + column.x * scale);
    }

    /// The least width if callouts and overhanging labels get this share of theirs.
    pub(super) fn width(&mut self, spare: f64) -> f64 {
        if self.columns.iter().all(|column| column.reach == 0.0 && column.overhang == 0.0) {
            return self.needed;
        }
        self.spare = spare;
        self.solve(0.0)
    }

    /// Puts each column as far left as it may be, and returns the width.
    fn solve(&mut self, stretch: f64) -> f64 {
        let (mut x, mut width, mut next) = (4.0, 1.0_f64, 0);
        for index in 0..self.columns.len() {
            let Column { tick, gap: (least, share), is_busy, reach, overhang, at, .. } = self.columns[index];
            let previous =
                self.columns[..index].last().map_or(0.0, |previous| previous.reach.max(previous.overhang));
            // Nodes that lose data at the same time stand above each other.
            let is_together = reach > 0.0
                && self.columns[..index]
                    .last()
                    .is_some_and(|last| last.reach > 0.0 && at.since(last.at) < LEAST_IDLE);
            let callouts = if is_busy || is_together { 0.0 } else { (previous + reach) * self.spare };
            x += least + share * stretch + callouts;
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

    /// The place of a tick, or of the last column before it; far left if there is none.
    pub(super) fn x(&self, tick: Tick) -> f64 {
        let after = self.columns.partition_point(|column| column.tick <= tick);
        self.columns[..after].last().map_or(f64::MIN, |column| column.x)
    }

    /// The place of a moment of playback; `None` before the first column and from the last one on.
    pub(super) fn playhead(&self, position: u64, now: Time) -> Option<f64> {
        let passed = self.columns.partition_point(|column| column.tick.position() <= position);
        let (last, next) = (&self.columns[passed.checked_sub(1)?], self.columns.get(passed)?);
        Some(last.x + (next.x - last.x) * crate::views::ring::messages::part(last.at, next.at, now))
    }

    /// The moment at a pixel; `None` if the axis is empty.
    pub(super) fn time(&self, x: f64) -> Option<Time> {
        let passed = self.columns.partition_point(|column| column.x <= x);
        let last = self.columns.get(passed.saturating_sub(1))?;
        let next = self.columns.get(passed).unwrap_or(last);
        let part = (x - last.x) / (next.x - last.x).max(1.0);
        Some(last.at + Span::from_micros((next.at.since(last.at).as_micros() as f64 * part) as u64))
    }
}

/// The distances that give a change its column, and keep arrows off its label and the labels of answers off its bar.
fn around(change: &Change, arrows: &[Arrow<'_>], style: Style) -> Vec<(Tick, Tick, f64)> {
    let tick = change.tick;
    let aside = arrows.iter().filter(|arrow| arrow.end < tick && style.is_aside(arrow));
    let answers = aside.map(|arrow| (arrow.end, tick, style.reach(arrow).1 + style.size));
    centred(tick, change.reach(style), arrows.iter()).chain(answers).chain([(tick, tick, 0.0)]).collect()
}

/// The distances that keep `others` off a label that is centred on a tick, and reaches `half` to each side.
fn centred<'s, 'a: 's>(
    tick: Tick,
    half: f64,
    others: impl Iterator<Item = &'s Arrow<'a>> + Clone,
) -> impl Iterator<Item = (Tick, Tick, f64)> {
    let before = others.clone().map(|other| other.end).filter(|end| *end < tick).max();
    let after = others.map(|other| other.start).filter(|start| *start > tick).min();
    before.map(|before| (before, tick, half)).into_iter().chain(after.map(|after| (tick, after, half)))
}

/// The gap of a column after idle time.
fn cut(style: Style) -> (f64, f64) {
    (style.size * 2.6, 0.3)
}

/// The extra length that a message with chips needs because of other messages in flight at the same time. Messages of the
/// same request rarely cross it, so they add less.
fn crowding(arrow: &Arrow<'_>, arrows: &[Arrow<'_>]) -> f64 {
    let request = |arrow: &Arrow<'_>| {
        let Role::Message(message) = arrow.role else { return None };
        message.fate.filter(|fate| fate.lost.is_none()).map(|_| message.envelope.message.request())
    };
    let Some(own) = request(arrow).filter(|_| arrow.label.has_chips()) else { return 0.0 };
    let room = |other: &Arrow<'_>| match (request(other)? == own, other.label.has_chips()) {
        (true, false) => None,
        (true, true) => Some(5.0),
        (false, false) => Some(8.0),
        (false, true) => Some(26.0),
    };
    let overlaps =
        |other: &&Arrow<'_>| other.thing != arrow.thing && other.start < arrow.end && arrow.start < other.end;
    arrows.iter().filter(overlaps).filter_map(room).sum::<f64>().min(80.0)
}

fn columns(
    trace: &Trace,
    arrows: &[Arrow<'_>],
    distances: &[(Tick, Tick, f64)],
    style: Style,
) -> Vec<Column> {
    let mut ticks: Vec<u64> = distances.iter().flat_map(|(from, to, _)| [from.0, to.0]).collect();
    ticks.sort_unstable();
    ticks.dedup();
    let typical = typical(arrows);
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
            None => (0.0, 0.0),
            Some(_) if idle.is_some() => cut(style),
            // A slow message stays longer than a typical one, even if the axis is not stretched.
            Some(_) if is_busy && share > 3.0 => (style.size * 5.0, 3.0),
            Some(_) if is_busy => (3.0, share.min(2.0)),
            Some(_) => (style.padding * 0.6 + 5.0, 0.1 + share.min(2.0) * 0.15),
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
            // A verdict may follow the chips.
            let verdict = if arrow.label.has_chips() { style.size * 4.5 } else { 0.0 };
            columns[at].overhang = style.reach(arrow).1 + verdict;
        }
    }
    columns
}

/// The median time that the messages take, in microseconds; at least a millisecond.
fn typical(arrows: &[Arrow<'_>]) -> u64 {
    let duration = |arrow: &Arrow<'_>| {
        let Role::Message(message) = arrow.role else { return None };
        message.travel.map(|way| way.due.since(way.from).as_micros())
    };
    let mut durations: Vec<u64> = arrows.iter().filter_map(duration).collect();
    durations.sort_unstable();
    durations.get(durations.len().saturating_sub(1) / 2).map_or(0, |median| *median).max(1_000)
}
