//! Latency and staleness: measured over the run so far, beside the predictions of the WARS model, which samples the delays of a
//! write, its ack, a read and its response.

use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{left, right, wrapped};
use crate::draw::scale::Scale;
use crate::{Size, View};
use ringside_core::{Span, Time};
use ringside_sim::predict::{Coordinator, Latency, Model, Prediction, Waits};
use ringside_sim::{Act, Delays, Op, OpOutcome, Recording, Scenario, Setup, What};
use std::cell::RefCell;

/// The percentiles that are reported, in thousandths.
pub const PERCENTILES: [u32; 4] = [500, 900, 990, 999];
/// Gets are grouped by the time from the last acknowledged put of their key to their own start. These are the upper bounds of
/// the groups, in µs.
pub const SINCE: [u64; 4] = [1_000, 10_000, 100_000, u64::MAX];
/// How many writes of a key before a get are searched for the last acknowledged one.
const SEARCHED_WRITES: usize = 64;
/// The number of trials in a prediction: enough for its 99.9th percentile.
pub const TRIALS: u32 = 20_000;
/// The number of equal steps into which a prediction divides the probabilities from 0 to 1.
const STEPS: u32 = 200;

/// Measurements of a run up to a position.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Measured {
    /// How long each successful put and delete took, in µs, ascending.
    pub puts: Vec<u64>,
    /// How long each successful get took, in µs, ascending.
    pub gets: Vec<u64>,
    /// For each get after an acknowledged put: the time between them, in µs, and whether the get saw that put.
    pub gaps: Vec<(u64, bool)>,
}

/// The model's predictions. Each list has the quantiles of a time, in µs, at even steps of probability from 0 to 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Predicted {
    /// How long a put takes.
    pub puts: Vec<f64>,
    /// How long a get takes.
    pub gets: Vec<f64>,
    /// How long after a put's acknowledgement a get must begin in order to see that put.
    pub waits: Vec<f64>,
}

/// A group of gets that began about equally long after a put.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fresh {
    /// The number of gets in the group.
    pub gets: usize,
    /// The number of gets in the group that saw the put.
    pub fresh: usize,
    /// The share of fresh gets that the model predicts, 0 to 1; `None` without a prediction.
    pub predicted: Option<f64>,
}

impl Measured {
    /// Measures the requests that had ended by the view's position. Requests from before the last change of N, R, W or the
    /// network's delays are excluded, since the prediction assumes the current settings.
    #[must_use]
    pub fn of(view: &View<'_>) -> Self {
        let mut measured = Self::default();
        let ended = |op: &&Op| op.end_by(view.position).is_some_and(|end| end.outcome == OpOutcome::Ok);
        let begun = view.begun();
        let since = last_change_of_settings(view);
        for (at, op) in begun.iter().enumerate().filter(|(_, op)| op.start_at > since && ended(op)) {
            let Some(end) = &op.end else { continue };
            let took = end.at.since(op.start).as_micros();
            if op.kind.is_write() {
                measured.puts.push(took);
            } else {
                measured.gets.push(took);
                measured.gaps.extend(gap_after_write(op, &begun[..at]));
            }
        }
        measured.puts.sort_unstable();
        measured.gets.sort_unstable();
        measured
    }

    /// How many gets were fresh, for each group of [`SINCE`].
    #[must_use]
    pub fn fresh(&self, predicted: Option<&Predicted>) -> [Fresh; SINCE.len()] {
        let mut from = 0;
        SINCE.map(|to| {
            let within: Vec<(u64, bool)> =
                self.gaps.iter().filter(|(gap, _)| (from..to).contains(gap)).copied().collect();
            from = to;
            let expected = predicted.filter(|_| !within.is_empty()).map(|predicted| {
                let each = within.iter().map(|(gap, _)| predicted.fresh_after(*gap)).sum::<f64>();
                each / within.len() as f64
            });
            Fresh {
                gets: within.len(),
                fresh: within.iter().filter(|(_, fresh)| *fresh).count(),
                predicted: expected,
            }
        })
    }
}

/// The position of the last action so far that changed N, R, W, a consistency level or the network's delays; 0 if none has.
fn last_change_of_settings(view: &View<'_>) -> u64 {
    let changes_model = |act: &Act| {
        matches!(act, Act::Set(to) if to.n.or(to.r).or(to.w).is_some())
            || matches!(act, Act::Set(to) if to.read_level.or(to.write_level).is_some())
            || matches!(act, Act::Network(to) if to.delay.is_some())
    };
    let acts = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let changes =
        acts.filter(|(_, event)| matches!(&event.what, What::Act { act, .. } if changes_model(act)));
    changes.last().map_or(0, |(position, _)| position)
}

/// The time in µs from the last acknowledged write of a get's key to the start of the get, and whether the get saw that write.
/// `earlier` are the requests that began before the get. `None` if there is no such write.
fn gap_after_write(get: &Op, earlier: &[Op]) -> Option<(u64, bool)> {
    let acknowledged =
        |write: &&Op| write.end_by(get.start_at).is_some_and(|end| end.outcome == OpOutcome::Ok);
    let writes = earlier.iter().rev().filter(|write| write.kind.is_write() && write.key == get.key);
    let candidates = writes.take(SEARCHED_WRITES).filter(acknowledged);
    let write = candidates.max_by_key(|write| write.end.as_ref().map(|end| end.position))?;
    let (dot, _) = write.dot?;
    let returned = get.end.as_ref()?.returned.as_ref()?;
    let acknowledged_at = write.end.as_ref()?.at;
    Some((get.start.since(acknowledged_at).as_micros(), returned.clock().covers(dot)))
}

/// The input for the prediction model: a scenario without steps, with the network as it is at the view's position.
#[must_use]
pub fn in_force(view: &View<'_>) -> Scenario {
    let setup = Setup { network: view.snapshot.network.clone(), ..Setup::bare() };
    Scenario { setup, ..Scenario::default() }
}

/// Why the model does not apply to a run; `None` if it does. The model would count a local quorum among the replicas of all
/// datacenters and ignore the delay between them, and so predict fresher gets than the run can have.
#[must_use]
pub fn unpredictable(setup: &Setup) -> Option<&'static str> {
    (setup.centres.len() > 1).then_some("the model has only one datacenter")
}

/// Why the model does not apply to a run: a reason of [`unpredictable`], or that the run's gets ask only as many replicas as
/// they need. In the model a get asks all replicas and counts the fastest replies, which is quicker.
#[must_use]
pub fn unpredictable_run(recording: &Recording) -> Option<&'static str> {
    let asks_fewer = recording.ring().reads_only_needed().then_some("the model’s gets ask all replicas");
    unpredictable(recording.setup()).or(asks_fewer)
}

/// The WARS model of these delays, in which a replica coordinates.
///
/// # Errors
/// N, R or W is out of range.
pub fn model(delays: Delays, n: u32, r: u32, w: u32) -> Result<Model, String> {
    let Delays { write, ack, read, reply, .. } = delays;
    let latency = Latency { write, ack, read, reply, far: Span::ZERO };
    Model::new(n, r, w, latency, Coordinator::Replica)
}

/// A quantile in µs; infinity if it is unknown.
#[must_use]
pub fn micros(waits: &Waits, thousandths: u32) -> f64 {
    waits.quantile(thousandths).map_or(f64::INFINITY, |at| at.as_micros() as f64)
}

impl Predicted {
    /// Runs the model, which takes longer than one animation frame.
    #[must_use]
    pub fn of(model: Model) -> Self {
        let prediction = Prediction::of(model, TRIALS, 0);
        let steps = |waits| (0..=STEPS).map(|at| micros(waits, at * 1_000 / STEPS)).collect();
        let [puts, gets, waits] = [prediction.writes(), prediction.reads(), prediction.waits()].map(steps);
        Self { puts, gets, waits }
    }

    /// Reads the prediction worker's reply: three lists of equal length, one after another.
    #[must_use]
    pub fn from_numbers(numbers: &[f64]) -> Self {
        let mut lists = numbers.chunks((numbers.len() / 3).max(1)).map(<[f64]>::to_vec);
        let mut next = || lists.next().unwrap_or_default();
        Self { puts: next(), gets: next(), waits: next() }
    }

    /// The probability that a get is fresh if it begins `micros` µs after a put was acknowledged.
    #[must_use]
    pub fn fresh_after(&self, micros: u64) -> f64 {
        let within = self.waits.partition_point(|wait| *wait <= micros as f64);
        within as f64 / self.waits.len().max(1) as f64
    }
}

/// The percentile of a sorted list by nearest rank; `None` if the list is empty.
#[must_use]
pub fn percentile(sorted: &[u64], thousandths: u32) -> Option<Span> {
    let rank = (sorted.len() * thousandths as usize).div_ceil(1_000).max(1);
    sorted.get(rank - 1).map(|micros| Span::from_micros(*micros))
}

/// A percentile from a list of quantiles at even steps of probability, as in [`Predicted`]; `None` if the percentile is
/// infinite.
#[must_use]
pub fn predicted_percentile(steps: &[f64], thousandths: u32) -> Option<Span> {
    let last = steps.len().checked_sub(1)?;
    let at = (last * thousandths as usize).div_ceil(1_000);
    steps.get(at).filter(|micros| micros.is_finite()).map(|micros| Span::from_micros(*micros as u64))
}

/// Draws the latencies of puts above those of gets, with a legend, if a request has succeeded. The sides of a comparison have
/// the same time axes, or the slower one would look as fast as its `opposite`.
pub(crate) fn draw(view: &View<'_>, opposite: Option<&View<'_>>, canvas: &mut Canvas) {
    /// The height of the legend's row.
    const LEGEND: f64 = 28.0;
    /// The gap above each chart.
    const GAP: f64 = 10.0;
    const LINE: f64 = 13.0;
    let size = canvas.size();
    let measured = Measured::of(view);
    if measured.puts.is_empty() && measured.gets.is_empty() {
        return;
    }
    let config = &view.snapshot.config;
    let predicted = match unpredictable_run(view.recording) {
        Some(why) => Err(why.to_owned()),
        None if view.snapshot.plan.ring().replicas(view.snapshot.replicas()) < config.n => {
            Err("a key has fewer than N replicas".to_owned())
        }
        None => model(view.snapshot.network.delay, config.n, config.r, config.w).map(predicted),
    };
    let legend = match &predicted {
        Ok(_) => "Solid: measured. Dashed: predicted via a replica, without faults.".to_owned(),
        Err(why) => format!("Measured. No prediction: {why}"),
    };
    let predicted = predicted.unwrap_or_default();
    let half = (size.height - LEGEND) / 2.0;
    let other = opposite.map(Measured::of);
    let mut chart = |title: &'static str, of: fn(&Measured) -> &[u64], predicted: &[f64], top: f64| {
        let longest = match &other {
            Some(other) => axis(of(&measured), &[]).max(axis(of(other), &[])),
            None => axis(of(&measured), predicted),
        };
        let mut part = canvas.part(Size { height: half - GAP, ..size });
        part.draw_all(curves(&view.word(title), of(&measured), predicted, longest, part.size()));
        canvas.paste(part, 1.0, Point::new(0.0, top + GAP));
    };
    chart("Puts answered within", |it| &it.puts, &predicted.puts, 0.0);
    chart("Gets answered within", |it| &it.gets, &predicted.gets, half);
    let lettering = Lettering::plain(12.0);
    let lines = wrapped(&legend, lettering, size.width - 8.0);
    let first =
        Point::new(size.width / 2.0, size.height - (LEGEND + (lines.len() as f64 - 1.0) * LINE) / 2.0);
    for (row, line) in (0..).zip(lines) {
        canvas.comment(Mark::text(first.moved(0.0, LINE * f64::from(row)), line, lettering, Ink::Muted));
    }
}

/// [`Predicted::of`] with the last result cached, since a player draws the picture in every frame.
fn predicted(model: Model) -> Predicted {
    thread_local! {
        static LAST: RefCell<Option<(Model, Predicted)>> = const { RefCell::new(None) };
    }
    LAST.with_borrow_mut(|last| {
        last.take_if(|(of, _)| *of != model);
        last.get_or_insert_with(|| (model, Predicted::of(model))).1.clone()
    })
}

/// Draws a latency chart: the share of requests answered within each time, as a solid line for `measured` and a dashed line for
/// `predicted`.
#[must_use]
pub fn latencies(title: &str, measured: &[u64], predicted: &[f64], size: Size) -> Vec<Mark> {
    curves(title, measured, predicted, axis(measured, predicted), size)
}

/// The longest time, in µs, that a chart's axis must have.
fn axis(measured: &[u64], predicted: &[f64]) -> u64 {
    /// The percentile, in thousandths, that sets the length of the time axis, so that a few outliers do not squeeze the curve.
    const AXIS_PERCENTILE: u32 = 995;
    const SHORTEST_AXIS: u64 = 1_000;
    let ends = [percentile(measured, AXIS_PERCENTILE), predicted_percentile(predicted, AXIS_PERCENTILE)];
    ends.into_iter().flatten().map(Span::as_micros).fold(SHORTEST_AXIS, u64::max)
}

fn curves(title: &str, measured: &[u64], predicted: &[f64], longest: u64, size: Size) -> Vec<Mark> {
    /// The measured curve is thinned to about this many steps, since finer steps could not be seen.
    const MOST_STEPS: usize = 200;
    let mut marks = Vec::new();
    let top = 22.0;
    let bottom = size.height - 22.0;
    let scale = Scale::new(Time::ZERO, Time::from_micros(longest + longest / 10), 44.0, size.width - 20.0);
    let small = Lettering::plain(12.0);
    marks.push(Mark::text(Point::new(scale.left, 9.0), title, left(small.size).bold(), Ink::Text));
    let y = |part: f64| bottom + (top - bottom) * part;
    for (part, label) in [(0.0, "0 %"), (0.5, "50 %"), (0.9, "90 %"), (1.0, "")] {
        let [from, to] = [scale.left, scale.right].map(|x| Point::new(x, y(part)));
        marks.push(Mark::line(from, to).line_of(Ink::Hair, 1.0));
        marks.push(Mark::text(from.moved(-6.0, 0.0), label, right(small.size), Ink::Muted));
    }
    for tick in scale.ticks(72.0) {
        let at = Point::new(scale.x(tick), bottom);
        marks.push(Mark::line(at, at.moved(0.0, 4.0)).line_of(Ink::Muted, 1.0));
        marks.push(Mark::text(at.moved(0.0, 13.0), tick.to_string(), small, Ink::Muted));
    }
    let within = |x: f64| scale.x(Time::from_micros(x as u64)).min(scale.right);
    if predicted.len() > 1 {
        let last = (predicted.len() - 1) as f64;
        // Drawn at the end of the axis, a longer time would look shorter than it is.
        let finite =
            predicted.iter().enumerate().filter(|(_, micros)| **micros <= (longest + longest / 10) as f64);
        let points: Vec<Point> =
            finite.map(|(at, micros)| Point::new(within(*micros), y(at as f64 / last))).collect();
        marks.push(Mark::path(&points).stroke(Stroke::dashed(Ink::Text, 1.6)));
    }
    if !measured.is_empty() {
        let all = measured.len() as f64;
        let every = measured.len().div_ceil(MOST_STEPS).max(1);
        let mut points = vec![Point::new(within(measured[0] as f64), y(0.0))];
        for (at, micros) in
            measured.iter().enumerate().filter(|(at, _)| at % every == 0 || at + 1 == measured.len())
        {
            let x = within(*micros as f64);
            points.extend([Point::new(x, y(at as f64 / all)), Point::new(x, y((at + 1) as f64 / all))]);
        }
        marks.push(Mark::path(&points).line_of(Ink::Text, 2.0));
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, extent, get, put, stale_read, walk};
    use ringside_core::{Level, NodeId};
    use ringside_sim::{ConfigChange, Delay, Delays, NetworkChange};

    #[test]
    fn a_stale_get_is_measured_as_one() {
        let run = stale_read(vec![(600, get("r2", walk()[0]))]);
        run.at(run.end(), |view| {
            let measured = Measured::of(view);
            assert_eq!((measured.puts.len(), measured.gets.len()), (1, 2));
            let knew: Vec<bool> = measured.gaps.iter().map(|(_, fresh)| *fresh).collect();
            assert_eq!(knew, [false, true]);
            let predicted =
                Predicted { waits: vec![0.0, 1_000.0, f64::INFINITY, f64::INFINITY], ..Predicted::default() };
            let fresh = measured.fresh(Some(&predicted))[3];
            assert_eq!((fresh.gets, fresh.fresh, fresh.predicted), (2, 1, Some(0.5)));
            assert!(
                !latencies("Gets", &measured.gets, &[0.0, 5.0], Size { width: 300.0, height: 120.0 })
                    .is_empty()
            );
        });
        run.at(1, |view| assert_eq!(Measured::of(view), Measured::default(), "nothing has ended"));
    }

    #[test]
    fn delays_that_are_set_later_are_measured_and_predicted_from_then_on() {
        let delay = Delay::Fixed(Span::from_millis(100));
        let slower = NetworkChange { delay: Some(delay), ..NetworkChange::default() };
        let run = stale_read(vec![(600, Act::Network(slower)), (700, put("w2", walk()[0], "eggs"))]);
        run.at(run.end(), |view| {
            assert_eq!(Measured::of(view).puts.len(), 1, "the first put had other delays");
            let sent = Scenario::from_encoded(&in_force(view).to_bytes()).unwrap();
            assert_eq!(sent.setup.network.delay, Delays::all(delay));
        });
        run.at(1, |view| assert_eq!(in_force(view).setup.network, view.setup().network));
    }

    fn picture(view: &View<'_>, size: Size) -> Vec<Mark> {
        Canvas::layer_of(size, |canvas| draw(view, None, canvas)).marks
    }

    #[test]
    fn the_picture_has_both_kinds_of_request_and_follows_the_delays() {
        let delay = Some(Delay::Fixed(Span::from_millis(100)));
        let slower = Act::Network(NetworkChange { delay, ..NetworkChange::default() });
        let run = stale_read(vec![(600, slower)]);
        let size = Size { width: 560.0, height: 320.0 };
        run.at(run.recording.position_at(Time::from_micros(599_000)), |view| {
            let marks = picture(view, size);
            let lines = |stroke| marks.iter().filter(|mark| mark.stroke == Some(stroke)).count();
            assert_eq!([Stroke::solid(Ink::Text, 2.0), Stroke::dashed(Ink::Text, 1.6)].map(lines), [2, 2]);
        });
        run.at(run.end(), |view| {
            assert_eq!(picture(view, size), [], "nothing was asked with these delays");
            let model = model(view.snapshot.network.delay, 3, 2, 2).unwrap();
            assert_eq!(predicted_percentile(&predicted(model).puts, 500), Some(Span::from_millis(200)));
        });
    }

    #[test]
    fn several_datacenters_get_no_prediction_and_a_new_level_gets_new_measurements() {
        let file =
            "ringside = 1\n[cluster]\npreset = 'cassandra'\nrf = 1\ndatacenters = { x = ['a'], y = ['b'] }";
        let setup = Scenario::parse(file).unwrap().setup;
        let all = Act::Set(ConfigChange { write_level: Some(Level::All), ..ConfigChange::default() });
        let run = Run::of(
            setup,
            vec![(1, put("w1", NodeId(0), "milk")), (50, all), (60, put("w2", NodeId(0), "tea"))],
        );
        run.at(run.end(), |view| {
            let marks = picture(view, Size { width: 560.0, height: 320.0 });
            assert!(marks.iter().all(|mark| mark.stroke != Some(Stroke::dashed(Ink::Text, 1.6))));
            assert!(marks.iter().filter_map(extent).any(|(text, _)| text.contains("only one datacenter")));
            assert_eq!(Measured::of(view).puts.len(), 1);
        });
    }

    #[test]
    fn percentiles_are_by_nearest_rank() {
        let micros: Vec<u64> = (1..=1_000).collect();
        assert_eq!(percentile(&micros, 500), Some(Span::from_micros(500)));
        assert_eq!(percentile(&micros, 999), Some(Span::from_micros(999)));
        assert_eq!(percentile(&[], 500), None);
        assert_eq!(predicted_percentile(&[0.0, 10.0, 20.0], 500), Some(Span::from_micros(10)));
        assert_eq!(predicted_percentile(&[0.0, f64::INFINITY], 999), None);
    }
}
