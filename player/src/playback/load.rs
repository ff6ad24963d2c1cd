//! The pace of a workload, which is even, so that its bars grow steadily.

use super::pace::Leg;
use ringside_scene::{load_duration, scripted_playing_time};
use ringside_sim::Recording;

/// The least time per event of a workload that plays in real time. One with more events than frames can replay is slowed down.
pub(super) const LIVE_EVENT: f64 = 0.1;

impl Leg {
    /// The leg between two simulated µs of a visitor's workload. It plays in real time, so that the visitor can act during it.
    pub(super) fn live(start: f64, end: f64) -> Self {
        Self { until: end, lasts: (end - start) / 1_000.0, skips: None }
    }

    /// The leg between two simulated µs of the scripted workload at `position`; `None` if the run is not under load there.
    pub(super) fn scripted(recording: &Recording, position: u64, start: f64, end: f64) -> Option<Self> {
        let duration = load_duration(recording, position)?;
        let whole = scripted_playing_time(duration).as_micros() as f64 / 1_000.0;
        let duration = duration.as_micros().max(1) as f64;
        // The last timeouts of a short workload may take many times as long as the workload itself.
        Some(Self { until: end, lasts: whole * ((end - start) / duration).min(1.0), skips: None })
    }
}
