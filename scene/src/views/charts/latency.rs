//! Latency and staleness: measured over the run so far, beside the predictions of the WARS model, which samples the delays of a
//! write, its ack, a read and its response.

pub use super::curve::Chart;
pub use crate::facts::series::RequestKind;

use super::coverage::Coverage;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Mark, Point};
use crate::story::Scene;
use crate::views::traffic::{self, Beside};
use crate::{Size, View};
use ringside_core::{RequestId, Span};
use ringside_sim::predict::{Coordinator, Latency, Model, Prediction, Waits};
use ringside_sim::traffic::Traffic;
use ringside_sim::{Delays, Op, Recording, ScenarioFile, Setup};
use std::cell::RefCell;
use std::sync::Arc;

/// The percentiles that are reported, in thousandths.
pub const PERCENTILES: [u32; 4] = [500, 900, 990, 999];
/// Gets are grouped by the time from the last acknowledged put of their key to their own start. These are the upper bounds of
/// the groups, in µs.
pub const SINCE: [u64; 4] = [1_000, 10_000, 100_000, u64::MAX];
/// The number of trials in a prediction: enough for its 99.9th percentile.
pub const TRIALS: u32 = 20_000;
/// The number of equal steps into which a prediction divides the probabilities from 0 to 1.
const STEPS: u32 = 200;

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
    /// The number of gets in the group that were not stale.
    pub fresh: usize,
    /// The share of fresh gets that the model predicts, 0 to 1; `None` without a prediction.
    pub predicted: Option<f64>,
}

/// The count of the requests since the last change of N, R, W or the network's delays. Earlier requests are left out, since the
/// prediction assumes the current settings.
#[must_use]
pub fn measured(view: &View<'_>) -> Arc<Traffic> {
    Coverage::of(view, None).traffic(view)
}

/// The panel of a workload by itself: its heading, its timeline and its counts.
#[must_use]
pub fn counts(scene: &Scene<'_>, size: Size) -> Vec<Mark> {
    panel(scene, size, Beside::default()).into_layer().marks
}

/// As [`counts`], for a host that shows the curves and a table of the [measured] percentiles beside it. The timeline does not repeat
/// those numbers, and marks the part of the run that they cover.
#[must_use]
pub fn counts_beside_table(scene: &Scene<'_>, size: Size) -> Vec<Mark> {
    panel_beside_table(scene, size).into_layer().marks
}

/// As [`StageView::request_of_bar`](crate::StageView::request_of_bar), for a point of [`counts_beside_table`].
#[must_use]
pub fn request_of_bar(scene: &Scene<'_>, size: Size, at: Point) -> Option<RequestId> {
    traffic::request_at(&scene.view, &panel_beside_table(scene, size), at)
}

fn panel_beside_table(scene: &Scene<'_>, size: Size) -> Canvas {
    let curves_since = Coverage::of(&scene.view, None).since(&scene.view);
    panel(scene, size, Beside { curves_since, has_percentiles: true })
}

/// The settings under which the requests were [measured], and since when if those are not all: `N 3 · R 2 · W 2, since 14 s`.
#[must_use]
pub fn conditions(view: &View<'_>) -> String {
    Coverage::of(view, None).conditions(view)
}

fn panel(scene: &Scene<'_>, size: Size, beside: Beside) -> Canvas {
    let mut canvas = Canvas::new(size);
    traffic::draw_beside(scene, Rect::new(size.centre(), size).grown(-1.0), beside, &mut canvas);
    canvas
}

impl Fresh {
    /// How many gets were fresh, for each group of [`SINCE`].
    #[must_use]
    pub fn groups(traffic: &Traffic, predicted: Option<&Predicted>) -> [Self; SINCE.len()] {
        let gaps = [traffic.fresh_gaps(), traffic.stale_gaps()];
        let mut from = 0;
        SINCE.map(|to| {
            let within = gaps.map(|gaps| {
                &gaps[gaps.partition_point(|gap| *gap < from)..gaps.partition_point(|gap| *gap < to)]
            });
            from = to;
            let gets = within[0].len() + within[1].len();
            let late_enough = |wait: &f64| {
                gets - within
                    .iter()
                    .map(|gaps| gaps.partition_point(|gap| (*gap as f64) < *wait))
                    .sum::<usize>()
            };
            let predicted = predicted.filter(|_| gets > 0).map(|Predicted { waits, .. }| {
                waits.iter().map(late_enough).sum::<usize>() as f64 / (gets * waits.len().max(1)) as f64
            });
            Self { gets, fresh: within[0].len(), predicted }
        })
    }
}

/// The input for the prediction model: a scenario without steps, with the network as it is at the view's position.
#[must_use]
pub fn in_force(view: &View<'_>) -> ScenarioFile {
    Setup { network: view.snapshot.network.clone(), ..Setup::bare() }.into()
}

/// Why the model does not apply to a run; `None` if it does. The model would count a local quorum among the replicas of all
/// datacenters and ignore the delay between them, and so predict fresher gets than the run can have.
#[must_use]
pub(crate) fn unpredictable(setup: &Setup) -> Option<&'static str> {
    (setup.centres.len() > 1).then_some("the model has only one datacenter")
}

/// Why the model does not apply to a run: a reason of [`unpredictable`], or that the run's gets ask only as many replicas as
/// they need. In the model a get asks all replicas and counts the fastest replies, which is quicker.
#[must_use]
pub(crate) fn unpredictable_run(recording: &Recording) -> Option<&'static str> {
    let asks_fewer =
        recording.setup().config.reads_only_needed().then_some("the model’s gets ask all replicas");
    unpredictable(recording.setup()).or(asks_fewer)
}

/// Why the model does not apply to the [measured] requests: a reason of `unpredictable_run`, or that some were sent to a node that is
/// no replica. Such a node has no copy of its own to count, and forwards a write, so those requests take longer.
#[must_use]
pub fn unpredictable_requests(view: &View<'_>) -> Option<&'static str> {
    /// The number of latest requests that are examined. A frame must not read them all.
    const EXAMINED: usize = 200;
    let coverage = Coverage::of(view, None);
    let mut latest = view.begun().iter().rev().take(EXAMINED).take_while(|op| coverage.has(op));
    let is_sent_elsewhere = |op: &Op| {
        view.trace().preference(op, view.position).is_some_and(|replicas| !replicas.contains(&op.via))
    };
    unpredictable_run(view.recording)
        .or_else(|| latest.any(is_sent_elsewhere).then_some("the model’s clients ask only replicas"))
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
}

/// A percentile from a list of quantiles at even steps of probability, as in [`Predicted`]; `None` if the percentile is
/// infinite.
#[must_use]
pub fn predicted_percentile(steps: &[f64], thousandths: u32) -> Option<Span> {
    let last = steps.len().checked_sub(1)?;
    let at = (last * thousandths as usize).div_ceil(1_000);
    steps.get(at).filter(|micros| micros.is_finite()).map(|micros| Span::from_micros(*micros as u64))
}

/// The prediction for the settings and delays at a view's position. The error says why the model does not apply.
pub(super) fn prediction(view: &View<'_>) -> Result<Predicted, String> {
    let config = &view.snapshot.config;
    match unpredictable_requests(view) {
        Some(why) => Err(why.to_owned()),
        None if view.snapshot.plan.ring().replicas(view.snapshot.replicas()) < config.n => {
            Err("a key has fewer than N replicas".to_owned())
        }
        None => model(view.snapshot.network.delay, config.n, config.r, config.w).map(predicted),
    }
}

/// [`Predicted::of`] with the last two results cached, since a player draws both sides of a comparison in every frame.
fn predicted(model: Model) -> Predicted {
    thread_local! {
        static LAST: RefCell<[Option<(Model, Predicted)>; 2]> = const { RefCell::new([None, None]) };
    }
    LAST.with_borrow_mut(|[last, before]| {
        if last.as_ref().is_some_and(|(of, _)| *of != model) {
            std::mem::swap(last, before);
        }
        last.take_if(|(of, _)| *of != model);
        last.get_or_insert_with(|| (model, Predicted::of(model))).1.clone()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mark::{Ink, Stroke};
    use crate::story::Story;
    use crate::testing::{Run, extent, get, put, stale_read, walk};
    use crate::views::StageView;
    use ringside_core::{Level, NodeId, Time};
    use ringside_sim::traffic::percentile;
    use ringside_sim::{Act, ConfigChange, Delay, Delays, NetworkChange, Scenario};

    #[test]
    fn a_stale_get_is_measured_as_one() {
        let run = stale_read(vec![(600, get("r2", walk()[0]))]);
        run.at(run.end(), |view| {
            let measured = measured(view);
            let gets = measured.gets().latencies();
            assert_eq!((measured.puts().latencies().len(), gets.len()), (1, 2));
            assert_eq!((measured.stale_gaps().len(), measured.fresh_gaps().len()), (1, 1));
            let predicted =
                Predicted { waits: vec![0.0, 1_000.0, f64::INFINITY, f64::INFINITY], ..Predicted::default() };
            let fresh = Fresh::groups(&measured, Some(&predicted))[3];
            assert_eq!((fresh.gets, fresh.fresh, fresh.predicted), (2, 1, Some(0.5)));
        });
        run.at(1, |view| assert_eq!(measured(view).puts().latencies(), [], "nothing has ended"));
    }

    #[test]
    fn delays_that_are_set_later_are_measured_and_predicted_from_then_on() {
        let delay = Delay::Fixed(Span::from_millis(100));
        let slower = NetworkChange { delay: Some(delay), ..NetworkChange::default() };
        let run = stale_read(vec![(600, Act::Network(slower)), (700, put("w2", walk()[0], "eggs"))]);
        run.at(run.end(), |view| {
            assert_eq!(measured(view).puts().latencies().len(), 1, "the first put had other delays");
            let sent = ScenarioFile::from_encoded(&in_force(view).to_bytes()).unwrap();
            assert_eq!(sent.setup().network.delay, Delays::all(delay));
        });
        run.at(1, |view| assert_eq!(in_force(view).setup().network, view.setup().network));
    }

    fn picture(view: &View<'_>, size: Size) -> Vec<Mark> {
        let drawn = Story::of(view.recording).show(view, false, |scene| {
            StageView::CHARTS.empty(scene).is_none().then(|| StageView::CHARTS.marks(scene, size))
        });
        drawn.unwrap_or_default()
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
            assert_eq!(measured(view).puts().latencies().len(), 1);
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
