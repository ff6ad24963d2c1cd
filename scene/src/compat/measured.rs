//! The measurements of a run as plain lists.

#![expect(deprecated, reason = "this module implements a deprecated type")]

use crate::View;
use crate::views::charts::latency::{Fresh, Predicted, SINCE, measured};

/// Measurements of a run up to a position.
#[deprecated(note = "use `charts::measured` and `Fresh::groups`")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Measured {
    /// How long each successful put and delete took, in µs, ascending.
    pub puts: Vec<u64>,
    /// How long each successful get took, in µs, ascending.
    pub gets: Vec<u64>,
    /// For each get after an acknowledged put: the time between them, in µs, and whether the get was fresh.
    pub gaps: Vec<(u64, bool)>,
}

impl Measured {
    /// Measures the requests that had ended by the view's position, since the last change of N, R, W or the network's delays.
    #[must_use]
    pub fn of(view: &View<'_>) -> Self {
        let traffic = measured(view);
        let stale = traffic.stale_gaps().iter().map(|gap| (*gap, false));
        Self {
            puts: traffic.puts().latencies().to_vec(),
            gets: traffic.gets().latencies().to_vec(),
            gaps: stale.chain(traffic.fresh_gaps().iter().map(|gap| (*gap, true))).collect(),
        }
    }

    /// How many gets were fresh, for each group of [`SINCE`].
    #[must_use]
    pub fn fresh(&self, predicted: Option<&Predicted>) -> [Fresh; SINCE.len()] {
        let [fresh, stale] = [true, false].map(|wanted| {
            let of_kind = self.gaps.iter().filter(|(_, is_fresh)| *is_fresh == wanted);
            let mut gaps: Vec<u64> = of_kind.map(|(gap, _)| *gap).collect();
            gaps.sort_unstable();
            gaps
        });
        Fresh::of_gaps([&fresh, &stale], predicted)
    }
}
