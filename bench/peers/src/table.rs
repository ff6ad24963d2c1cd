//! Timing helpers, and the table of results.

use cpu_time::ProcessTime;
use std::hint::black_box;

/// The number of repetitions of a measurement; the best counts.
const TIMES: usize = 5;

/// The rows that the table always has.
const HEADLINES: [&str; 8] = [
    "whole protocol, messages per second",
    "the same without a trace",
    "simulated seconds per second, at 1,000 requests/s",
    "bare gets, messages per second",
    "owner of a key, 100 × 256 tokens",
    "its three replicas, 100 × 256 tokens",
    "Merkle tree of 1,000,000 keys",
    "comparing version vectors of 3",
];

/// The meaning of a figure.
#[derive(Clone, Copy)]
pub(crate) enum Unit {
    /// A duration in seconds.
    Seconds,
    /// A count per second of CPU time.
    Rate,
}

/// One operation, with the figures of Ringside, the best peer and a minimal implementation.
pub(crate) struct Row {
    pub(crate) what: String,
    pub(crate) unit: Unit,
    pub(crate) ours: f64,
    pub(crate) peer: Option<(&'static str, f64)>,
    pub(crate) baseline: Option<f64>,
}

impl Row {
    /// Our speed as a multiple of the peer's, if there is a peer.
    fn relative_speed(&self) -> Option<f64> {
        self.peer.map(|(_, peer)| match self.unit {
            Unit::Seconds => peer / self.ours,
            Unit::Rate => self.ours / peer,
        })
    }

    /// Whether the table has this row: a headline, or a comparison that Ringside loses.
    fn is_listed(&self) -> bool {
        HEADLINES.contains(&self.what.as_str()) || self.relative_speed().is_some_and(|speed| speed < 1.0)
    }

    fn markdown(&self) -> String {
        let figure = |value: f64| match self.unit {
            Unit::Seconds => time(value),
            Unit::Rate => number(value),
        };
        let (name, peer) = self
            .peer
            .map_or((String::new(), String::new()), |(name, value)| (name.to_owned(), figure(value)));
        let baseline = self.baseline.map(figure).unwrap_or_default();
        let speed = self.relative_speed().map(|speed| format!("× {}", number(speed))).unwrap_or_default();
        format!("| {} | {} | {peer} | {name} | {baseline} | {speed} |", self.what, figure(self.ours))
    }
}

/// Prints the listed rows as a Markdown table, and the others to stderr.
pub(crate) fn print(rows: &[Row]) {
    println!("| work | Ringside | peer | which peer | baseline | relative speed |");
    println!("|---|---|---|---|---|---|");
    for row in rows {
        if row.is_listed() {
            println!("{}", row.markdown());
        } else {
            eprintln!("{}", row.markdown());
        }
    }
}

/// The CPU time of `work` in seconds, excluding `prepare`, which makes its input.
pub(crate) fn seconds<T, R>(mut prepare: impl FnMut() -> T, mut work: impl FnMut(T) -> R) -> f64 {
    let once = |_| {
        let before = prepare();
        let began = ProcessTime::now();
        let result = work(before);
        let took = began.elapsed().as_secs_f64();
        drop(black_box(result));
        took
    };
    (0..TIMES).map(once).fold(f64::INFINITY, f64::min)
}

/// The mean CPU time of a short call, in seconds. Each call gets its index.
pub(crate) fn each<R>(calls: usize, mut call: impl FnMut(usize) -> R) -> f64 {
    let all = |()| {
        for number in 0..calls {
            black_box(call(number));
        }
    };
    seconds(|| (), all) / calls as f64
}

/// A duration in the unit that suits it.
fn time(seconds: f64) -> String {
    let units = [(1.0, "s"), (1e-3, "ms"), (1e-6, "µs"), (0.0, "ns")];
    let (_, unit) = units.into_iter().find(|(least, _)| seconds >= *least).expect("the last one takes all");
    let scale = match unit {
        "s" => 1.0,
        "ms" => 1e3,
        "µs" => 1e6,
        _ => 1e9,
    };
    format!("{} {unit}", number(seconds * scale))
}

/// A number with up to two decimals below 10, otherwise with two significant digits and commas between thousands.
pub(crate) fn number(value: f64) -> String {
    if value < 10.0 {
        return format!("{value:.2}").trim_end_matches('0').trim_end_matches('.').to_owned();
    }
    let unit = 10_f64.powf((value.log10().floor() - 1.0).max(0.0));
    let digits = format!("{:.0}", (value / unit).round() * unit);
    let mut out = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at) % 3 == 0 {
            out.push(',');
        }
        out.push(digit);
    }
    out
}
