//! A comparison: the latest story of a run (the left *side*) beside the same steps under other settings (the right side).
//!
//! A *stop* is a pair of corresponding moments, such as the answers to one request. From one stop to the next both sides run on
//! one clock, and the side that reaches the stop first waits for the other.

mod build;
mod difference;
mod extent;
mod governed;
mod hindsight;
mod picture;
mod point;
mod remarks;
mod scoreboard;
mod sides;
mod so_far;
mod stops;
mod suggestions;

pub use extent::story_end;
pub use hindsight::{compared_durations, has_trouble, hindsight};
pub(crate) use picture::Frames;
pub use picture::Pair;
pub use so_far::StepsSoFar;

use crate::facts::answer::Flaw;
use crate::facts::is_uneventful;
use crate::facts::load::{counted_since, has_workload};
use crate::facts::rows::Rows;
use crate::facts::timing::Period;
use crate::narration::narrate::Sentence;
use crate::story::{Chapter, Scene, Story, Timeline, chapters, requests, rows};
use crate::views::StageView;
use crate::{Selection, View};
use extent::Extent;
use point::{Difference, Point};
use ringside_core::{Config, Span};
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Twin;
use ringside_sim::{Cursor, Recording, Snapshot, Versus};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use stops::{Stop, fault_label, faults_and_recoveries};

/// The right-hand side of a comparison, and how it corresponds to a run. Methods take that run as `left`.
#[derive(Debug)]
pub struct Comparison {
    extent: Extent,
    versus: Versus,
    twin: Twin,
    story: Story,
    /// The first stop is before the story's first action, and the last is at the story's end.
    stops: Vec<Stop>,
    /// The conclusion: the stop that shows the difference, and the sentence that states it.
    point: Point,
    /// The groups of requests that each side draws to scale. Empty unless the sides differ only in how long requests take.
    periods: [Vec<Period>; 2],
    /// The left side's position from which no request of a workload is pending, and only the last stop is ahead.
    counted_from: Option<u64>,
    /// The rows of a workload's timeline, which both sides share.
    rows: OnceCell<Rows>,
    /// Caches the most recently shown snapshot of the right-hand side.
    shown: RefCell<(Cursor, Option<Rc<Snapshot>>)>,
}

/// A moment of a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Progress {
    /// The index of the last stop that both sides have reached. A stop is a pair of corresponding moments, such as the answers to
    /// one request.
    pub stop: usize,
    /// The simulated µs since that stop.
    pub elapsed: f64,
}

impl Progress {
    /// The moment at which both sides are exactly at a stop.
    #[must_use]
    pub const fn at(stop: usize) -> Self {
        Self { stop, elapsed: 0.0 }
    }
}

impl Comparison {
    /// Whether the counts leave out traffic that a visitor has run before the compared one.
    #[must_use]
    pub fn lacks_earlier_traffic(&self, left: &Recording) -> bool {
        counted_since(left, self.extent.ends) > 0
    }

    /// The settings in which the right-hand side differs.
    #[must_use]
    pub const fn versus(&self) -> &Versus {
        &self.versus
    }

    /// The settings in which the right-hand side differs, as part of a sentence: `R = 1 and a strict quorum`.
    #[must_use]
    pub fn right_side(&self) -> String {
        self.point.names[1].to_string()
    }

    /// The index of the stop (a pair of corresponding moments) that shows how the sides differ, or best shows that they do not.
    #[must_use]
    pub const fn point(&self) -> usize {
        self.point.stop
    }

    /// Whether the sides differ only in how long their requests take.
    pub(crate) const fn is_about_time(&self) -> bool {
        !self.periods[0].is_empty()
    }

    /// The index of the last stop.
    #[must_use]
    pub const fn last(&self) -> usize {
        self.stops.len() - 1
    }

    /// The position and time of the left and of the right run at a moment of the comparison.
    #[must_use]
    pub fn spots(&self, left: &Recording, progress: Progress) -> [Spot; 2] {
        let from = self.stops[progress.stop.min(self.last())].spots;
        let Some(to) = self.stops.get(progress.stop + 1).filter(|_| progress.elapsed > 0.0) else {
            return from;
        };
        [(0, left), (1, self.twin.run())].map(|(side, run)| {
            let from = from[side];
            let to = to.spots[side];
            let at = (from.at + Span::from_micros(progress.elapsed as u64)).min(to.at);
            Spot { position: run.position_at(at).clamp(from.position, to.position), at }
        })
    }

    /// The moment of the comparison at which the left side is at `left`, clamped to the story.
    #[must_use]
    pub fn progress(&self, left: Spot) -> Progress {
        let is_at = |stop: &Stop| stop.spots[0] == left;
        if is_at(&self.stops[self.point.stop]) {
            return Progress::at(self.point.stop);
        }
        // Once the left side has its last answer, its count is final, and the right side's must be too.
        if self.counted_from.is_some_and(|position| position <= left.position) {
            return Progress::at(self.last());
        }
        let stop = self.stops.partition_point(|stop| stop.spots[0].position <= left.position).max(1) - 1;
        let since = self.stops[stop].spots[0].at;
        Progress { stop, elapsed: (left.at.max(since).since(since).as_micros() as f64).min(self.span(stop)) }
    }

    /// The simulated µs that the slower side takes from a stop to the next.
    #[must_use]
    pub fn span(&self, stop: usize) -> f64 {
        let Some([from, to]) = self.stops.get(stop..stop + 2) else { return 0.0 };
        [0, 1]
            .map(|side| to.spots[side].at.since(from.spots[side].at).as_micros())
            .into_iter()
            .max()
            .unwrap_or(0) as f64
    }

    /// The departure and arrival times of both sides' messages for the request that ends at the stop after `stop`, in µs since
    /// `stop`.
    #[must_use]
    pub fn flights(&self, left: &Recording, stop: usize) -> Vec<(f64, f64)> {
        let mut flights = Vec::new();
        let ops = self.stops.get(stop + 1).and_then(|next| next.ops([left, self.twin.run()]));
        for (side, (op, run)) in ops.into_iter().flatten().zip([left, self.twin.run()]).enumerate() {
            let since = self.stops[stop].spots[side].at.as_micros() as f64;
            let ways = op.sent.iter().filter_map(|id| run.trace().message(*id).travel);
            flights.extend(
                ways.map(|way| (way.from.as_micros() as f64 - since, way.due.as_micros() as f64 - since)),
            );
        }
        flights
    }

    /// The timeline, with one chapter for each interval between two stops.
    #[must_use]
    pub fn timeline(&self, left: &Recording, progress: Progress) -> Timeline {
        let runs = [left, self.twin.run()];
        let reached = progress.stop as f64 + progress.elapsed / self.span(progress.stop).max(1.0);
        let faults = faults_and_recoveries(left);
        Timeline::new(self.last(), reached, |at| {
            let stop = &self.stops[at + 1];
            let Some(ops) = stop.ops(runs) else {
                let label = fault_label(left, &faults, stop.spots[0].position);
                return Chapter { label: label.unwrap_or_else(|| "end".to_owned()), alarm: false };
            };
            let flaw = [0, 1].into_iter().find_map(|side| Flaw::of(runs[side], ops[side]));
            chapters::request_chapter(left.trace(), ops[0], flaw.filter(|_| at < progress.stop))
        })
    }

    /// The caption at a moment. At the stop that shows the difference and at the last stop it is the conclusion; otherwise it
    /// says what the sides are doing.
    #[must_use]
    pub fn caption(&self, left: &Recording, progress: Progress) -> Sentence {
        // Between stops, the caption changes only if the next stop is the answer to a request.
        let next = self.stops.get(progress.stop + 1);
        let is_moving = progress.elapsed > 0.0 && next.is_some_and(|next| next.requests.is_some());
        if self.point.scoreboard.is_some() && progress.stop >= self.last() {
            return point::of_scoreboard();
        }
        if !is_moving && (progress.stop == self.point.stop || progress.stop >= self.last()) {
            return self.point.sentence.clone();
        }
        let stop = &self.stops[progress.stop + usize::from(is_moving)];
        let runs = [left, self.twin.run()];
        match (stop.ops(runs), left.trace().act_at(stop.spots[0].position)) {
            (Some(ops), _) if is_moving => {
                Sentence::new(format!("{}.", requests::asked_by(left.trace(), &ops[0].client, ops[0])), "")
            }
            (Some(ops), _) => difference::of_request(runs, ops, &self.point.names),
            (None, Some(act)) if progress.stop > 0 => {
                let label = fault_label(left, &faults_and_recoveries(left), stop.spots[0].position);
                Sentence::new(
                    format!("On both sides: {}.", label.unwrap_or_else(|| chapters::label(left, act))),
                    "",
                )
            }
            _ => Sentence::new(
                "The same steps under other settings.",
                format!("One side has {}; the other has {}.", self.point.names[0], self.point.names[1]),
            ),
        }
    }

    /// Calls `look` with both sides at a moment. `left` must be the view of the left run at the position that
    /// [`Comparison::spots`] gives for `progress`.
    pub fn show<T>(
        &self,
        story: &Story,
        left: &View<'_>,
        progress: Progress,
        look: impl FnOnce(&Pair<'_>) -> T,
    ) -> T {
        // Without `dyn`, each of the many callers would get its own copy of the code that builds a pair.
        let mut look = Some(look);
        let mut result = None;
        self.visit(story, left, progress, &mut |pair| result = look.take().map(|look| look(pair)));
        result.expect("every moment has one pair")
    }

    fn visit(&self, story: &Story, left: &View<'_>, progress: Progress, look: &mut dyn FnMut(&Pair<'_>)) {
        let stop = self.stops.get(progress.stop + usize::from(progress.elapsed > 0.0));
        let requests = stop.and_then(|stop| stop.requests);
        let scoreboard = self.point.scoreboard.as_ref().filter(|_| progress.stop >= self.last());
        let is_at_point = progress == Progress::at(self.point.stop) || progress.stop >= self.last();
        let compares_durations = self.is_about_time() && self.point.shows == Difference::Speed && is_at_point;
        let is_about_traffic =
            scoreboard.is_some() || requests.is_none() && left.recording.is_under_load(left.position);
        let selections =
            [0, 1].map(|side| Selection { request: requests.map(|both| both[side]), ..Selection::default() });
        let [_, Spot { position, at }] = self.spots(left.recording, progress);
        let snapshot = self.snapshot(position);
        let right = View {
            recording: self.twin.run(),
            snapshot: &snapshot,
            position,
            now: at,
            selection: &selections[1],
        };
        story.show(&View { selection: &selections[0], ..*left }, false, |left: &Scene<'_>| {
            self.story.show(&right, false, |right| {
                let caption = self.caption(left.view.recording, progress);
                let scenes = [(left, right, 0), (right, left, 1)].map(|(scene, other, side)| Scene {
                    periods: &self.periods[side],
                    opposite: Some(&other.view),
                    rows: Some(self.rows(left.view.recording)),
                    ..if is_about_traffic { scene.about_traffic() } else { *scene }
                });
                let has_authors_titles = !compares_at_a_stop(left.view.recording);
                let is_about_shares = is_uneventful(left.view.recording)
                    && left.view.setup().vnodes != right.view.setup().vnodes;
                let view = is_about_shares.then_some(StageView::REBALANCING);
                look(&Pair {
                    scenes,
                    names: &self.point.names,
                    caption,
                    view,
                    has_authors_titles,
                    scoreboard,
                    compares_durations,
                    tells_loss: self.point.tells_loss && is_at_point,
                });
            });
        });
    }

    /// The settings of the right-hand side.
    #[must_use]
    pub fn config(&self) -> Config {
        self.versus.config()
    }

    /// The rows that either side needs by the last stop.
    pub(crate) fn rows(&self, left: &Recording) -> Rows {
        *self.rows.get_or_init(|| {
            if !has_workload(left) {
                return Rows::Table;
            }
            if let Some(rows) = rows::of_lesson(left) {
                return rows;
            }
            let runs = [left, self.twin.run()];
            let spots = self.stops[self.last()].spots;
            let snapshots = [0, 1].map(|side| runs[side].snapshot(spots[side].position));
            let selection = &Selection::default();
            let [left, right] = [0, 1].map(|side| {
                let Spot { position, at: now } = spots[side];
                View { recording: runs[side], snapshot: &snapshots[side], position, now, selection }
            });
            Rows::chosen(&left, Some(&right))
        })
    }

    fn snapshot(&self, position: u64) -> Rc<Snapshot> {
        let (cursor, last) = &mut *self.shown.borrow_mut();
        last.take_if(|last| last.position != position);
        Rc::clone(last.get_or_insert_with(|| Rc::new(self.twin.run().snapshot_from(cursor, position))))
    }
}

/// Whether a lesson has a comparison of its own. The headings of its file are then meant for that, and need not be true of another.
fn compares_at_a_stop(run: &Recording) -> bool {
    let stops = run.scenario().lesson.as_ref().map_or(0, |lesson| lesson.stops.len());
    (0..stops).any(|stop| run.file().versus_at(stop).is_some())
}
