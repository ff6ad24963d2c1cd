//! The round trips that nodes expect of the network before they have timed any read.

use crate::model::setup::{Network, Setup};
use crate::support::delay::Delay;
use crate::support::rng::Rng;
use ringside_core::order::by_number;
use ringside_core::{RoundTrips, Span};

/// How many round trips are drawn to estimate their 99th percentile.
const DRAWS: usize = 500;

/// `None` under settings with which nodes time no reads.
pub(super) fn expected(setup: &Setup, network: &Network) -> Option<RoundTrips> {
    setup.config.times_reads().then(|| {
        let local = percentile(network.delay.read, network.delay.reply);
        RoundTrips { local, remote: setup.between.map_or(local, |between| percentile(between, between)) }
    })
}

fn percentile(there: Delay, back: Delay) -> Span {
    let mut rng = Rng::named(0, "round trips");
    let mut drawn: Vec<Span> =
        (0..DRAWS).map(|_| there.sample(false, &mut rng) + back.sample(false, &mut rng)).collect();
    by_number(&mut drawn, |round_trip| round_trip.as_micros());
    drawn[DRAWS * 99 / 100]
}
