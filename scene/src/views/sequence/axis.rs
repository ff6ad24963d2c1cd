//! The horizontal axis. Events keep their order but not their distances: each arrow gets the room that its label needs, the
//! remaining room is divided by elapsed time, and idle time is cut out.

use super::arrows::{Arrow, Role};
use super::episodes::Tick;
use super::labels::Style;
use super::lanes::Lanes;
use ringside_core::order::by_number;
use ringside_core::{Span, Time};
use ringside_sim::Trace;

/// A gap is idle time if it is this many times as long as a typical message takes.
const IDLE: u64 = 12;
/// The shortest gap that counts as idle time.
const LEAST_IDLE: Span = Span::from_millis(40);
/// The most pixels that the time of a typical message gets. A short story leaves the rest of the width free.
const STRETCH: f64 = 110.0;

/// A place on the axis at which something begins or ends.
pub(super) struct Column {
    tick: Tick,
    pub(super) at: Time,
    pub(super) x: f64,
    /// The idle time before it, if that is cut out.
    pub(super) idle: Option<Span>,
    /// The least distance from the previous column in pixels, and its share of the spare room.
    gap: (f64, f64),
}

pub(super) struct Axis {
    pub(super) columns: Vec<Column>,
    /// Least distances in pixels between two ticks, in the order of the later one.
    distances: Vec<(Tick, Tick, f64)>,
    /// The room that labels need before and after a tick.
    margins: Vec<(Tick, f64, f64)>,
    /// The least width, in pixels.
    pub(super) needed: f64,
}

impl Axis {
    /// The axis of these arrows and the ends of these bands, as narrow as their labels allow.
    pub(super) fn new(
        trace: &Trace,
        arrows: &[Arrow<'_>],
        bands: &[(Tick, Tick)],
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
            // The label of a loss is centred on its cross, so it needs room on both sides.
            if arrow.is_loss() {
                let half = style.label_size(arrow).width / 2.0 + 4.0;
                let before = arrows.iter().map(|other| other.end).filter(|end| *end < arrow.start).max();
                let after = arrows.iter().map(|other| other.start).filter(|start| *start > arrow.start).min();
                distances.extend(before.map(|before| (before, arrow.start, half)));
                distances.extend(after.map(|after| (arrow.start, after, half)));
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
        // Client labels on the same side of the nodes must not overlap, except that one set aside may lie below the previous label.
        for labels in &mut beside {
            by_number(labels, |label| label.0.0);
            for (index, (from, _, after, aside)) in labels.iter().enumerate() {
                let next = labels[index + 1..].iter().find(|next| *aside || !next.3);
                distances.extend(next.map(|(to, before, ..)| (*from, *to, after + before + 9.0)));
            }
        }
        let columns = columns(trace, arrows, &distances, style);
        by_number(&mut distances, |distance| distance.1.0);
        let mut axis = Self { columns, distances, margins, needed: 0.0 };
        axis.needed = axis.solve(0.0);
        axis
    }

    /// Spreads the columns between two edges, or squeezes them in.
    pub(super) fn spread(&mut self, left: f64, right: f64) {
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

    /// Puts each column as far left as it may be, and returns the width.
    fn solve(&mut self, stretch: f64) -> f64 {
        let (mut x, mut width, mut next) = (4.0, 1.0_f64, 0);
        for index in 0..self.columns.len() {
            let Column { tick, gap: (least, share), .. } = self.columns[index];
            x += least + share * stretch;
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

impl Column {
    pub(super) const fn position(&self) -> u64 {
        self.tick.position()
    }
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
        let idle = elapsed.filter(|elapsed| *elapsed >= LEAST_IDLE && elapsed.as_micros() >= IDLE * typical);
        let share = (elapsed.map_or(0, Span::as_micros) as f64 / typical as f64).min(2.0);
        let gap = match elapsed {
            None => (0.0, 0.0),
            Some(_) if idle.is_some() => (style.size * 2.6, 0.3),
            Some(_) if arrows.iter().any(|arrow| arrow.start < tick && tick <= arrow.end) => (3.0, share),
            Some(_) => (style.padding * 0.6 + 5.0, 0.1 + share * 0.15),
        };
        columns.push(Column { tick, at, x: 0.0, idle, gap });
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
