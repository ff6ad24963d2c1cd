//! The text of the table of all R and W for the current N: what each pair waits for, how many nodes may be down, and how often
//! a get misses the preceding put.

use crate::facts::reach;
use crate::narration::explain::{gets_need, has_fallbacks};
use crate::narration::text;
use ringside_core::{Config, Key, Span};
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::{Delay, Delays, ScenarioFile, Setup, Snapshot};

const STALE_BY_FALLBACK: &str = "a get may be stale if a fallback stands in for a slow replica";

/// The model's predictions for all R and W of one N.
#[derive(Clone, Debug, PartialEq)]
pub struct Figures {
    /// The median time of a put, in µs, by W.
    puts: Vec<f64>,
    /// The median time of a get, in µs, by the number of replies that it waits for.
    gets: Vec<f64>,
    /// The share of gets that miss the preceding put, from 0 to 1, for each R and W. The value for R and W has the index `(R -
    /// 1) * N + (W - 1)`.
    missed: Vec<f64>,
}

/// The table of all R and W for a cluster's settings and its number of members.
#[derive(Clone, Copy, Debug)]
pub struct QuorumTable<'a> {
    config: &'a Config,
    members: u32,
    /// `None` while the predictions are being computed.
    figures: Option<&'a Figures>,
    has_slow_replicas: bool,
    /// The most nodes that can count for a request under the current faults.
    reachable: u32,
}

impl Figures {
    /// Reads the prediction worker's reply for `n` replicas: medians of puts, medians of gets, shares of gets. `None` if it is
    /// malformed.
    #[must_use]
    pub fn from_numbers(n: u32, numbers: &[f64]) -> Option<Self> {
        let n = n as usize;
        let (puts, rest) = numbers.split_at_checked(n)?;
        let (gets, missed) = rest.split_at_checked(n)?;
        let figures = Self { puts: puts.to_vec(), gets: gets.to_vec(), missed: missed.to_vec() };
        (missed.len() == n * n).then_some(figures)
    }
}

impl<'a> QuorumTable<'a> {
    /// Creates the table. Without `figures` it has the same cells, with a placeholder wherever a prediction is needed.
    #[must_use]
    pub const fn new(config: &'a Config, members: u32, figures: Option<&'a Figures>) -> Self {
        Self { config, members, figures, has_slow_replicas: false, reachable: u32::MAX }
    }

    /// Sets whether the network's [delays bring in fallbacks](ringside_sim::guarantee::Settings::delays_bring_in_fallbacks). If
    /// they do, a get can miss a put although R + W > N. The model has no fallbacks, so the table cannot say how often.
    #[must_use]
    pub const fn with_slow_replicas(self, are_slow: bool) -> Self {
        Self { has_slow_replicas: are_slow, ..self }
    }

    /// Sets how many nodes that count can be reached: see [`reachable`]. A request that needs more gets no time.
    #[must_use]
    pub const fn with_reachable(self, reachable: u32) -> Self {
        Self { reachable, ..self }
    }

    /// Whether a request that waits for this many responses cannot get them under the current faults.
    #[must_use]
    pub const fn fails(&self, responses: u32) -> bool {
        responses > self.reachable
    }

    /// How many replicas a key has, which is the highest R and W of the table.
    #[must_use]
    pub fn replicas(&self) -> u32 {
        self.config.n.min(self.members)
    }

    /// How long a get takes that waits for `r` answers: `at once`, `4.3 ms`.
    #[must_use]
    pub fn get_takes(&self, r: u32) -> String {
        if self.fails(r) {
            return FAILS.to_owned();
        }
        let need = gets_need(self.config.read_repair, r, self.replicas());
        self.figures.map_or_else(unknown, |figures| takes(&figures.gets, need))
    }

    /// How long a put takes that waits for `w` acks.
    #[must_use]
    pub fn put_takes(&self, w: u32) -> String {
        if self.fails(w) {
            return FAILS.to_owned();
        }
        self.figures.map_or_else(unknown, |figures| takes(&figures.puts, w))
    }

    /// How many of a key's replicas may be down for a get that waits for `r` answers: `1 may be down`. Beyond that, a sloppy
    /// get may still answer, but from fallbacks that lack the data.
    #[must_use]
    pub fn get_spares(&self, r: u32) -> String {
        self.spare_replicas(gets_need(self.config.read_repair, r, self.replicas()))
    }

    /// How many nodes may be down for a put that waits for `w` acks: replicas of the key or, with a sloppy quorum and failure
    /// detection, any nodes.
    #[must_use]
    pub fn put_spares(&self, w: u32) -> String {
        if has_fallbacks(self.config, self.members) && self.config.detects_failures() {
            return format!("{} of {} may fail", self.members.saturating_sub(w), self.members);
        }
        self.spare_replicas(w)
    }

    /// How many replicas may be down for a request that needs `need` responses, in words.
    fn spare_replicas(&self, need: u32) -> String {
        // A fallback replaces only a replica whose failure is detected, so without failure detection no replica may be down.
        let misses_failures = has_fallbacks(self.config, self.members) && !self.config.detects_failures();
        let spare = if misses_failures { 0 } else { self.replicas().saturating_sub(need) };
        match spare {
            0 if self.replicas() == 1 => "must be up".to_owned(),
            0 => "all must be up".to_owned(),
            _ => format!("{spare} may be down"),
        }
    }

    /// Whether a get may miss the put before it although nothing fails.
    #[must_use]
    pub fn may_miss(&self, r: u32, w: u32) -> bool {
        self.has_slow_replicas || !self.overlaps(r, w)
    }

    fn overlaps(&self, r: u32, w: u32) -> bool {
        quorums_overlap(self.replicas(), r, w)
    }

    /// How often a get misses the preceding put: `3 %`, `possible`, `never`.
    #[must_use]
    pub fn misses(&self, r: u32, w: u32) -> String {
        if !self.may_miss(r, w) {
            return "never".to_owned();
        }
        match self.missed(r, w) {
            _ if self.overlaps(r, w) => "possible".to_owned(),
            None => unknown(),
            Some(0) => "< 0.1 %".to_owned(),
            Some(share @ 1..10) => format!("0.{share} %"),
            Some(share) => format!("{} %", (share + 5) / 10),
        }
    }

    /// The share of gets that miss the put, in thousandths.
    fn missed(&self, r: u32, w: u32) -> Option<u32> {
        let at = (r * self.replicas() + w).checked_sub(self.replicas() + 1)?;
        let share = self.figures?.missed.get(at as usize)?;
        Some((share * 1_000.0 + 0.5) as u32)
    }

    /// The cell for `r` and `w` as a full sentence, such as `R = 1, W = 2: 3 % of gets are stale`.
    #[must_use]
    pub fn name(&self, r: u32, w: u32) -> String {
        let words = match self.missed(r, w) {
            _ if !self.may_miss(r, w) => "gets are never stale".to_owned(),
            _ if self.overlaps(r, w) => STALE_BY_FALLBACK.to_owned(),
            None => "a get may be stale".to_owned(),
            Some(_) => format!("{} of gets are stale", self.misses(r, w)),
        };
        format!("R = {r}, W = {w}: {words}")
    }
}

/// The most nodes that can count for a request of `key` under the faults of a snapshot, fallbacks included.
#[must_use]
pub fn reachable(snapshot: &Snapshot, config: &Config, key: &Key) -> u32 {
    reach::countable(snapshot, config, key)
}

/// The input for the prediction model: a scenario without steps, with these message delays.
#[must_use]
pub fn question(delays: Delays) -> ScenarioFile {
    let mut setup = Setup::bare();
    setup.network.delay = delays;
    setup.into()
}

/// The assumptions behind the predictions, such as `Median latency at 1 ms to 4 ms a hop, with no failures.`
#[must_use]
pub fn conditions(delays: &Delays) -> String {
    let delay = delays.write;
    let uniform = Delays { other: delay, ..*delays } == Delays::all(delay);
    let hops = match delay {
        _ if !uniform => "with the delay of each kind of message".to_owned(),
        Delay::Preset(preset) => format!("with delays as measured for “{}”", preset.name()),
        Delay::Fixed(_) | Delay::Uniform { .. } | Delay::Exponential { .. } | Delay::Pareto { .. } => {
            format!("at {} a hop", text::delay(&delay))
        }
    };
    format!("Median latency {hops}, with no failures.")
}

const AT_ONCE: &str = "at once";
/// In place of the time of a request that cannot succeed.
const FAILS: &str = "with an error";
/// A shorter latency, in µs, is called [`AT_ONCE`], since `text::rounded` cannot distinguish it from zero.
const SHORTEST_MICROS: f64 = 50.0;

/// The placeholder for a prediction that is not computed yet.
fn unknown() -> String {
    "…".to_owned()
}

/// The median latency, in words, of a request that needs `need` responses.
fn takes(medians: &[f64], need: u32) -> String {
    match medians.get((need as usize).wrapping_sub(1)) {
        None => unknown(),
        Some(micros) if !micros.is_finite() => "more than 1 h".to_owned(),
        Some(micros) if *micros < SHORTEST_MICROS => AT_ONCE.to_owned(),
        Some(micros) => text::rounded(Span::from_micros(*micros as u64)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::narration::explain;
    use ringside_core::{Detector, Quorum, ReadRepair};
    use ringside_sim::{Preset, Scenario};

    fn config(n: u32, r: u32, w: u32) -> Config {
        Config { n, r, w, ..Config::bare() }
    }

    fn sloppy(n: u32, r: u32, w: u32) -> Config {
        Config {
            quorum: Quorum::Sloppy,
            hinted_handoff: true,
            gossip: Some(Span::from_secs(1)),
            failure_detector: Detector::Timeout(Span::from_secs(5)),
            ..config(n, r, w)
        }
    }

    fn figures() -> Figures {
        let medians = [0.0, 4_312.0, 5_700.0];
        let missed = [0.668, 0.031, 0.0, 0.0004, 0.0, 0.0, 0.0, 0.0, 0.0];
        Figures::from_numbers(3, &[&medians[..], &medians, &missed].concat()).expect("these are enough")
    }

    #[test]
    fn the_table_reads_as_the_page_shows_it() {
        let (config, figures) = (config(3, 1, 2), figures());
        let table = QuorumTable::new(&config, 5, Some(&figures));
        let each = |words: &dyn Fn(u32) -> String| [1, 2, 3].map(words);
        assert_eq!(each(&|r| table.get_takes(r)), ["at once", "4.3 ms", "5.7 ms"]);
        assert_eq!(each(&|w| table.put_takes(w)), each(&|r| table.get_takes(r)));
        assert_eq!(each(&|r| table.get_spares(r)), ["2 may be down", "1 may be down", "all must be up"]);
        assert_eq!(each(&|w| table.misses(1, w)), ["67 %", "3 %", "never"]);
        assert_eq!(each(&|w| table.misses(2, w)), ["< 0.1 %", "never", "never"]);
        assert_eq!(table.name(1, 2), "R = 1, W = 2: 3 % of gets are stale");
        assert_eq!(table.name(2, 2), "R = 2, W = 2: gets are never stale");
    }

    #[test]
    fn without_figures_it_says_what_is_known() {
        let config = config(3, 1, 2);
        let table = QuorumTable::new(&config, 5, None);
        assert_eq!([table.get_takes(1), table.misses(1, 1), table.misses(2, 2)], ["…", "…", "never"]);
        assert_eq!(table.get_spares(2), "1 may be down");
        assert_eq!(table.name(1, 1), "R = 1, W = 1: a get may be stale");
        assert_eq!(Figures::from_numbers(3, &[]), None);
        assert_eq!(Figures::from_numbers(3, &[0.0; 14]), None);
    }

    #[test]
    fn it_says_of_failures_what_the_sentences_below_it_say() {
        for (n, need) in (1..=5).flat_map(|n| (1..=n).map(move |need| (n, need))) {
            for read_repair in [ReadRepair::Async, ReadRepair::Blocking] {
                let config = Config { read_repair, ..config(n, need, need) };
                let table = QuorumTable::new(&config, 6, None);
                let words = explain::failures(&config, n, 6).join(" ");
                for spares in [table.get_spares(need), table.put_spares(need)] {
                    let said = match spares.strip_suffix(" may be down") {
                        Some(spare) => format!("Any {spare} of a key’s {n} replicas can fail"),
                        None => "must be up".to_owned(),
                    };
                    assert!(
                        words.contains(&said),
                        "N {n}, {need} needed, {read_repair:?}: {spares}; {words}"
                    );
                }
            }
        }
    }

    #[test]
    fn fallbacks_stand_in_for_failures_that_are_noticed() {
        // The tests of `explain` verify this by simulation: puts and gets succeed as long as R or W nodes are left.
        let noticed = sloppy(3, 2, 2);
        assert_eq!(QuorumTable::new(&noticed, 5, None).put_spares(2), "3 of 5 may fail");
        assert_eq!(
            QuorumTable::new(&noticed, 5, None).get_spares(1),
            "2 may be down",
            "a fallback lacks the data"
        );
        assert_eq!(QuorumTable::new(&noticed, 3, None).get_spares(2), "1 may be down", "nobody is left");
        let blind = Config { failure_detector: Detector::Off, ..noticed };
        assert_eq!(QuorumTable::new(&blind, 5, None).put_spares(1), "all must be up");
    }

    #[test]
    fn a_get_with_blocking_repair_takes_as_long_as_the_answers_it_needs() {
        let (config, figures) = (Config { read_repair: ReadRepair::Blocking, ..config(3, 1, 1) }, figures());
        let table = QuorumTable::new(&config, 5, Some(&figures));
        assert_eq!((table.get_takes(1).as_str(), table.get_spares(1).as_str()), ("5.7 ms", "all must be up"));
        assert_eq!(table.misses(1, 1), "67 %", "its result is that of the first answer all the same");
    }

    #[test]
    fn a_key_has_no_more_replicas_than_there_are_members() {
        let config = config(3, 3, 1);
        let table = QuorumTable::new(&config, 2, None);
        assert_eq!(table.replicas(), 2);
    }

    #[test]
    fn the_conditions_name_the_delays() {
        let uniform = Delay::Uniform { low: Span::from_millis(1), high: Span::from_millis(4) };
        let delays = Delays::all(uniform);
        assert_eq!(conditions(&delays), "Median latency at 1 ms to 4 ms a hop, with no failures.");
        let other = Delay::Preset(Preset::LnkdDisk);
        assert_eq!(
            conditions(&Delays { other, ..delays }),
            conditions(&delays),
            "no request waits for those"
        );
        assert!(conditions(&Delays { ack: other, ..delays }).contains("each kind of message"));
        assert!(conditions(&Delays::all(other)).contains("“lnkd-disk”"));
    }

    #[test]
    fn it_does_not_say_never_where_a_fallback_can_ack_for_a_slow_replica() {
        for (cluster, delay, expected) in [
            ("", "ymmr", "possible"),
            ("", "63ms", "possible"),
            ("", "62ms", "never"),
            ("quorum = 'strict'", "ymmr", "never"),
            ("nodes = 3", "ymmr", "never"),
        ] {
            let text = format!("ringside = 1\nnetwork.delay = '{delay}'\n[cluster]\n{cluster}");
            let setup = Scenario::parse(&text).unwrap().setup;
            let ring = setup.ring();
            let settings = ringside_sim::guarantee::Settings::new(&setup, &ring, &setup.config);
            let table = QuorumTable::new(&setup.config, ring.members().len() as u32, None)
                .with_slow_replicas(settings.delays_bring_in_fallbacks());
            assert_eq!(table.misses(1, 3), expected, "{text}");
            assert_eq!(table.name(1, 3).contains("never"), expected == "never", "{text}");
        }
    }

    #[test]
    fn a_request_that_cannot_succeed_gets_no_time() {
        let config = Config::default();
        let figures = Figures::from_numbers(3, &[1_000.0; 15]).unwrap();
        let healthy = QuorumTable::new(&config, 5, Some(&figures));
        let table = QuorumTable::new(&config, 5, Some(&figures)).with_reachable(2);
        assert_eq!([table.put_takes(3), table.get_takes(3)], [FAILS; 2]);
        assert_eq!(table.put_takes(2), healthy.put_takes(2));
    }
}
