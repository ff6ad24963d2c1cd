//! Makes a comparison: simulates both runs to their ends, pairs their moments and draws the conclusion. A workload can be long, so the
//! work is done in [slices](ringside_sim::slices).

use super::extent::{self, Extent};
use super::point::{Difference, Point};
use super::scoreboard::{Outcome, Scoreboard};
use super::stops::{Stop, await_losses, spot, stops};
use super::{Comparison, suggestions};
use crate::facts::actions;
use crate::facts::load::has_workload;
use crate::facts::timing::{self, Period};
use crate::story::violation::out_of_room;
use crate::story::{Experiment, Performed, Story, Subject};
use ringside_core::Config;
use ringside_sim::recording::{Twin, TwinError};
use ringside_sim::slices::at_once;
use ringside_sim::{ConfigChange, Recording, Versus};
use std::cell::{OnceCell, RefCell};

impl Comparison {
    /// Compares the latest story of a run from position `origin` on. Without `versus` it picks the most instructive change.
    /// Simulates the run to the end of that story.
    ///
    /// # Errors
    /// A clause that says why: `versus` has a mistake, nothing has happened yet, or the story is too long.
    pub fn new(left: &mut Recording, origin: u64, versus: Option<&str>) -> Result<Self, String> {
        at_once(Self::in_slices(left, origin, versus))
    }

    /// As [`Comparison::new`], for a host that must stay responsive.
    ///
    /// # Errors
    /// As [`Comparison::new`].
    pub async fn in_slices(left: &mut Recording, origin: u64, versus: Option<&str>) -> Result<Self, String> {
        let parse = |text: &str, left: &Recording, config: &Config| {
            Versus::parse(text, left.file(), config).map_err(|why| format!("versus: {why}"))
        };
        // Rings with different numbers of tokens differ before anything happens.
        if let Some(text) = versus.filter(|_| actions(left).next().is_none())
            && let versus = parse(text, left, &left.setup().config)?
            && versus.values().iter().any(|(key, _)| *key == "vnodes")
        {
            return Self::of(left, Extent::of_setup(left), &versus).await;
        }
        extent::simulate(left).await?;
        let extent = Extent::latest(left, origin)?;
        if let Some(text) = versus {
            let versus = parse(text, left, &extent.config)?;
            return Self::of(left, extent, &versus).await;
        }
        Self::most_instructive(left, &extent).await
    }

    /// A comparison of the same story with other settings on the right side, made in slices.
    ///
    /// # Errors
    /// As [`Comparison::new`].
    pub async fn with(&self, left: &Recording, versus: &Versus) -> Result<Self, String> {
        Self::of(left, self.extent.clone(), versus).await
    }

    /// The comparison with the visitor's other settings if they show any difference, or else the suggested one that shows the most.
    async fn most_instructive(left: &Recording, extent: &Extent) -> Result<Self, String> {
        // Trying several changes on a long story would keep the visitor waiting, and fill the tab's memory.
        let is_long = extent.ends - extent.begins > extent::most_events(left);
        let mut best = None;
        if let Some(versus) = suggestions::of_visitor(left, extent) {
            let comparison = Self::of(left, extent.clone(), &versus).await?;
            if comparison.point.shows > Difference::None || extent.later_config.is_some() || is_long {
                return Ok(comparison);
            }
            best = Some(comparison);
        }
        for versus in suggestions::all(left, extent) {
            let comparison = Self::of(left, extent.clone(), &versus).await?;
            let shows = comparison.point.shows;
            if shows == Difference::Outcome || is_long {
                return Ok(comparison);
            }
            best = best.filter(|best| best.point.shows >= shows).or(Some(comparison));
        }
        match best {
            Some(best) => Ok(best),
            None => {
                let unchanged = Versus::of(&ConfigChange::default(), left.setup(), &extent.config);
                Self::of(left, extent.clone(), &unchanged).await
            }
        }
    }

    async fn of(left: &Recording, extent: Extent, versus: &Versus) -> Result<Self, String> {
        let versus = versus
            .against(extent.capacities(left))
            .constant(&extent.configs, extent.is_manual)
            .except_during(&Performed::missed_writes(left), &Experiment::settings_of_missed_write());
        let mut twin = right_side(left, &extent, &versus).await?;
        let mut stops = stops(left, &twin, &extent);
        let most = extent::most_events(left);
        // A scoreboard checks the properties at the end of each run.
        if extent.load(left).is_some() && left.scenario().until.is_none() {
            twin.finish_story(most);
        }
        if let Some(last) = stops.last_mut().filter(|_| extent.awaits_harm) {
            await_losses(left, &mut twin, last);
        }
        // Run the right side to its end, since some violations show only once the cluster is quiet.
        if extent.is_counterexample && !twin.finish(most) {
            return Err(extent::too_long(most));
        }
        let story = Story::of(twin.run());
        if let Some((last, violation)) = stops.last_mut().zip(story.violation()) {
            last.spots[1] = spot(twin.run(), violation.max(last.spots[1].position));
        }
        let runs = [left, twin.run()];
        let counted = stops[stops.len() - 1].spots;
        let checked = [extent.undisturbed, twin.run().len()];
        let outcomes =
            [0, 1].map(|side| Outcome { run: runs[side], counted: counted[side], checked: checked[side] });
        let scoreboard = Scoreboard::of(outcomes, &extent).await;
        let point = Point::of(runs, &stops, &extent, &versus, twin.omitted(), scoreboard);
        let periods = periods(runs, &stops).filter(|_| point.scoreboard.is_none()).unwrap_or_default();
        let before_last = stops[stops.len() - 2].spots[0].position;
        let counted_from = extent
            .load(left)
            .and_then(|period| period.ends)
            .filter(|_| point.scoreboard.is_some())
            .map(|end| end.max(before_last + 1));
        Ok(Self {
            extent,
            versus,
            twin,
            story,
            stops,
            point,
            periods,
            counted_from,
            rows: OnceCell::new(),
            shown: RefCell::default(),
        })
    }
}

/// Repeats the story under other settings. Only the memory limit bounds a story with a workload.
async fn right_side(left: &Recording, extent: &Extent, versus: &Versus) -> Result<Twin, String> {
    let most = if has_workload(left) { u64::MAX } else { extent::most_events(left) };
    left.twin(extent.begins..=extent.ends, versus, most).await.map_err(|error| match error {
        TwinError::OutOfRoom(at) if has_workload(left) => format!("with these settings, {}", out_of_room(at)),
        why @ (TwinError::Unanswered(_) | TwinError::OutOfRoom(_)) => format!("with these settings, {why}"),
        TwinError::TooLong => extent::too_long(most),
    })
}

/// The groups of requests to draw to scale, if the two runs differ only in time; see [`timing::periods`]. `None` also if either
/// run narrates a handoff, a repair or a transfer, since the comparison is then about more than time.
fn periods(runs: [&Recording; 2], stops: &[Stop]) -> Option<[Vec<Period>; 2]> {
    let periods = timing::periods(runs, stops.iter().filter_map(|stop| stop.ops(runs)).collect())?;
    let is_plain = |side: usize| {
        let story = Story::of(runs[side]);
        story.around(stops[0].spots[side].position).1.iter().all(|beat| {
            matches!(
                beat.subject,
                Subject::Cluster | Subject::Request(_) | Subject::Suspicion(_) | Subject::Recovery(_)
            )
        })
    };
    (is_plain(0) && is_plain(1)).then_some(periods)
}
