//! The part of a run that the curves cover: the counted requests since N, R, W or the delays last changed. The prediction assumes
//! the settings in force.

use crate::View;
use crate::facts::load::on_timeline;
use crate::facts::load::shown_since;
use crate::narration::{label, text};
use ringside_core::{Config, Time};
use ringside_sim::traffic::Traffic;
use ringside_sim::{Act, Op};
use std::sync::Arc;

/// Covers the requests that began after this position.
#[derive(Clone, Copy)]
pub(super) struct Coverage(u64);

impl Coverage {
    /// The sides of a comparison repeat the same requests, and both leave out those that either must.
    pub(super) fn of(view: &View<'_>, opposite: Option<&View<'_>>) -> Self {
        let own = last_change_of_settings(view).max(shown_since(view));
        let earlier = opposite.map_or(0, |other| begun_by(other, last_change_of_settings(other)));
        let last_earlier = view.trace().requests().range(..earlier.min(begun_by(view, view.position))).last();
        Self(own.max(last_earlier.map_or(0, |op| op.start_at)))
    }

    pub(super) const fn has(self, op: &Op) -> bool {
        op.start_at > self.0
    }

    pub(super) fn traffic(self, view: &View<'_>) -> Arc<Traffic> {
        view.recording.traffic_between(self.0, view.position)
    }

    /// The time at which the part begins; `None` if it has all requests.
    pub(super) fn since(self, view: &View<'_>) -> Option<Time> {
        let earlier = begun_by(view, self.0);
        // The start of the first covered request is the same on both sides of a comparison.
        let first = view.trace().requests().get(earlier).filter(|op| op.start_at <= view.position);
        (earlier > 0).then(|| first.map_or_else(|| view.trace().time_of(self.0), |op| op.start))
    }

    /// N, R and W, and the time at which the part begins.
    pub(super) fn conditions(self, view: &View<'_>) -> String {
        let since =
            self.since(view).map(|at| view.say("since {time}", &[&text::rounded(on_timeline(view, at))]));
        label::joined([text::setting(view)].into_iter().chain(since), ", ")
    }
}

/// The number of requests that have begun by a position.
fn begun_by(view: &View<'_>, position: u64) -> usize {
    view.trace().requests().partition_point(|op| op.start_at <= position)
}

/// The position of the last action so far that changed N, R, W, a consistency level or the network's delays; 0 if none has.
fn last_change_of_settings(view: &View<'_>) -> u64 {
    let quorums = |config: &Config| (config.n, config.reads(), config.writes());
    let mut config = view.setup().config.clone();
    let mut last = 0;
    for (position, event) in view.trace().acts().take_while(|(position, _)| *position <= view.position) {
        let Some(act) = event.act() else { continue };
        let before = quorums(&config);
        if let Act::Set(change) = act {
            config = change.apply(&config);
        }
        if quorums(&config) != before || matches!(act, Act::Network(to) if to.delay.is_some()) {
            last = position;
        }
    }
    last
}
