//! A latency chart: the share of the requests that were answered within each time. A failed request was never answered, so the
//! curve ends at the share that succeeded.

use super::coverage::Coverage;
use super::latency::{Predicted, predicted_percentile};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{left, right};
use crate::draw::scale::Scale;
use crate::facts::series::RequestKind;
use crate::narration::{label, text};
use crate::{Size, View};
use ringside_core::{Span, Time};
use ringside_sim::traffic::Traffic;
use ringside_sim::traffic::percentile;
use std::sync::Arc;

const SMALL: Lettering = Lettering::plain(11.5);
/// The height of a line of text.
const LINE: f64 = 14.0;
/// The margins for the percentages, and for half of the last time.
const MARGINS: [f64; 2] = [42.0, 20.0];

/// The latency chart of a run's puts or gets, under the settings in force.
#[derive(Debug)]
pub struct Chart {
    kind: RequestKind,
    traffic: Arc<Traffic>,
    title: String,
    /// The wordings of how many requests the curve leaves out, the longest first; none if it has them all.
    left_out: Vec<String>,
    /// The length of the time axis in µs, if the other side of a comparison shares it.
    shared_axis: Option<u64>,
    /// Whether this chart or that of the other side leaves requests out.
    has_remark: bool,
}

impl Chart {
    /// The chart at a view's position; `None` if no request of this kind has ended. The sides of a comparison have the same axes,
    /// or the slower one would look as fast as its `opposite`. They also cover the same requests.
    #[must_use]
    pub fn of(view: &View<'_>, opposite: Option<&View<'_>>, kind: RequestKind) -> Option<Self> {
        let covered = |view, opposite| Coverage::of(view, opposite).traffic(view);
        let traffic =
            Some(covered(view, opposite)).filter(|traffic| kind.of(traffic).counts().ended() > 0)?;
        let opposite = opposite.map(|other| (other, covered(other, Some(view))));
        let length = |traffic: &Traffic| axis(kind.of(traffic).latencies(), &[]);
        // Pending requests come and go during a workload, and the plot must not change its height with them.
        let has_remark = |view: &View<'_>, traffic: &Traffic| {
            view.is_under_load() || !left_out(view, traffic, kind).is_empty()
        };
        Some(Self {
            kind,
            title: view.word(match kind {
                RequestKind::Puts => "Puts answered within",
                RequestKind::Gets => "Gets answered within",
            }),
            left_out: left_out(view, &traffic, kind),
            shared_axis: opposite.as_ref().map(|(_, other)| length(&traffic).max(length(other))),
            has_remark: has_remark(view, &traffic)
                || opposite.is_some_and(|(other, traffic)| has_remark(other, &traffic)),
            traffic,
        })
    }

    /// Draws the measured curve as a solid line, and the predicted one dashed.
    #[must_use]
    pub fn marks(&self, predicted: &Predicted, size: Size) -> Vec<Mark> {
        let requests = self.kind.of(&self.traffic);
        let predicted = match self.kind {
            RequestKind::Puts => &predicted.puts,
            RequestKind::Gets => &predicted.gets,
        };
        let longest = self.shared_axis.unwrap_or_else(|| axis(requests.latencies(), predicted));
        let plot = Plot::new(size, longest, if self.has_remark { 2.0 * LINE } else { LINE });
        let mut marks = plot.marks(&self.title, requests.latencies(), requests.counts().ended(), predicted);
        if !self.left_out.is_empty() {
            let remark = Label::of_forms(&self.left_out, left(SMALL.size), Ink::Text).down_to(10.0);
            marks.push(remark.within(size.width - 4.0).at(Point::new(0.0, LINE * 1.5)));
        }
        marks
    }
}

fn left_out(view: &View<'_>, covered: &Traffic, kind: RequestKind) -> Vec<String> {
    let counts = kind.of(covered).counts();
    let earlier = kind.of(&view.recording.traffic(view.position)).counts().all() - counts.all();
    let parts = [("{n} failed", counts.failed), ("{n} earlier", earlier), ("{n} pending", counts.pending)];
    let all: usize = parts.iter().map(|(_, number)| number).sum();
    let named = parts
        .into_iter()
        .filter(|(_, number)| *number > 0)
        .map(|(label, number)| view.say_number(label, number));
    let wordings = [label::joined(named, ", "), text::grouped(all)];
    wordings
        .iter()
        .filter(|_| all > 0)
        .map(|requests| view.say("leaves out {requests}", &[requests]))
        .collect()
}

/// The longest time, in µs, that a chart's axis must have.
fn axis(measured: &[u64], predicted: &[f64]) -> u64 {
    /// The percentile, in thousandths, that sets the length of the time axis, so that a few outliers do not squeeze the curve.
    const AXIS_PERCENTILE: u32 = 995;
    const SHORTEST_AXIS: u64 = 1_000;
    let ends = [percentile(measured, AXIS_PERCENTILE), predicted_percentile(predicted, AXIS_PERCENTILE)];
    ends.into_iter().flatten().map(Span::as_micros).fold(SHORTEST_AXIS, u64::max)
}

struct Plot {
    scale: Scale,
    /// The end of the time axis, in µs. A longer time is not drawn, since it would look shorter than it is.
    end: u64,
    top: f64,
    bottom: f64,
}

impl Plot {
    /// `heading` is the height of the texts above the plot.
    fn new(size: Size, longest: u64, heading: f64) -> Self {
        let end = longest + longest / 10;
        let scale = Scale::new(Time::ZERO, Time::from_micros(end), MARGINS[0], size.width - MARGINS[1]);
        Self { scale, end, top: heading + LINE * 0.6, bottom: size.height - LINE * 1.4 }
    }

    fn point(&self, micros: u64, share: f64) -> Point {
        Point::new(self.scale.x(Time::from_micros(micros)), self.bottom + (self.top - self.bottom) * share)
    }

    /// `measured` has the latencies of those of the `ended` requests that succeeded.
    fn marks(&self, title: &str, measured: &[u64], ended: usize, predicted: &[f64]) -> Vec<Mark> {
        let title = Label::new(title, left(12.0).bold(), Ink::Text).down_to(10.0);
        let mut marks =
            vec![title.within(self.scale.right + MARGINS[1] - 4.0).at(Point::new(0.0, LINE / 2.0))];
        marks.extend(self.axes());
        if predicted.len() > 1 {
            let last = (predicted.len() - 1) as f64;
            let within = predicted.iter().enumerate().filter(|(_, micros)| **micros <= self.end as f64);
            let points: Vec<Point> =
                within.map(|(at, micros)| self.point(*micros as u64, at as f64 / last)).collect();
            marks.push(Mark::path(&points).stroke(Stroke::dashed(Ink::Text, 1.6)));
        }
        if ended > 0 {
            marks.push(Mark::path(&self.steps(measured, ended)).line_of(Ink::Text, 2.0));
        }
        marks
    }

    fn axes(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        let mut labelled: Vec<f64> = Vec::new();
        for percent in [90, 0, 50, 100] {
            let [from, to] = [0, self.end].map(|micros| self.point(micros, f64::from(percent) / 100.0));
            marks.push(Mark::line(from, to).line_of(Ink::Hair, 1.0));
            if labelled.iter().all(|y| (y - from.y).abs() >= SMALL.size) {
                labelled.push(from.y);
                marks.push(Mark::text(
                    from.moved(-6.0, 0.0),
                    format!("{percent} %"),
                    right(SMALL.size),
                    Ink::Muted,
                ));
            }
        }
        // A round step is up to two and a half times as long as asked for, and a narrow chart still needs a time besides 0.
        let apart = ((self.scale.right - self.scale.left) / 2.5).clamp(1.0, 72.0);
        let mut taken = f64::NEG_INFINITY;
        for tick in self.scale.ticks(apart) {
            let at = Point::new(self.scale.x(tick), self.bottom);
            let words = tick.to_string();
            let half = SMALL.width(&words) / 2.0 + 2.0;
            marks.push(Mark::line(at, at.moved(0.0, 4.0)).line_of(Ink::Muted, 1.0));
            if at.x - half >= taken {
                taken = at.x + half;
                marks.push(Mark::text(at.moved(0.0, 13.0), words, SMALL, Ink::Muted));
            }
        }
        marks
    }

    fn steps(&self, measured: &[u64], ended: usize) -> Vec<Point> {
        /// The curve is thinned to about this many steps, since finer steps could not be seen.
        const MOST_STEPS: usize = 200;
        let within = measured.partition_point(|micros| *micros <= self.end);
        let share = |count: usize| count as f64 / ended as f64;
        let mut points = vec![self.point(0, 0.0)];
        for at in (0..within.saturating_sub(1))
            .step_by(within.div_ceil(MOST_STEPS).max(1))
            .chain(within.checked_sub(1))
        {
            points.extend([at, at + 1].map(|count| self.point(measured[at], share(count))));
        }
        points.push(self.point(self.end, share(within)));
        points
    }
}
