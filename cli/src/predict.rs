//! `ringside predict`: how stale reads are and how long requests take, by the WARS model.

mod levels;
mod table;

use crate::failure::Failure;
use crate::{options, print, progress, text};
use ringside_core::{Level, Span};
use ringside_report::ms;
use ringside_sim::predict::{Coordinator, Grid, Latency, Model, Prediction, Trials, Waits};
use ringside_sim::scenario::span;
use serde::Serialize;
use serde_json::Value as Json;
use std::process::ExitCode;

const NOTES: &str = "\
--latency is lnkd-ssd, lnkd-disk, ymmr, wan, or a delay as in scenario files: 1ms, 'uniform 1ms 10ms',
'exponential 5ms', 'pareto 1ms 1.5'. Legs can differ: 'write=exponential 10ms,ack=1ms,read=1ms,reply=1ms'. A delay
without a name comes first and applies to all legs not named: 'lnkd-ssd,write=exponential 10ms'. Else they take 1ms.

--coordinator outside is no replica, as in the WARS model (Bailis and others, VLDB 2012). --coordinator replica is a
random replica for each operation, whose own legs take no time. In scenarios, a replica that is asked works like the
latter, and with coordinator = \"any\" another node like the former. The model has no forwarding.

A level counts replicas in one datacenter, and 'any' counts one replica. The report says what it has assumed.

--table shows what each R and W waits for, how many nodes may be down, and how many reads miss a write that was
acknowledged right before. It excludes --r, --w and --at, and runs at most 1000000 trials.

A read is fresh if it returns a write that was acknowledged before it began. Reads go to all replicas; nothing fails,
nothing is repaired, and nodes have no limit of capacity, so nothing waits in a queue. With K trials a probability p is
off by less than 2 √(p (1 - p) / K), 19 times of 20.";

const USAGE: &str = "\
ringside predict --n 3 --r 1 --w 1 --latency lnkd-disk [OPTIONS]
       ringside predict --table --n 3 --latency lnkd-disk [OPTIONS]";

const MOMENTS: &str = "0ms,1ms,5ms,10ms,50ms,100ms";
/// The most moments of `--at`.
const MAX_MOMENTS: usize = 1_000;
const TRIALS: u32 = 100_000;
/// Trials between two updates of the progress bar.
const BATCH: u32 = 10_000;

/// Predict stale reads and request latency with the WARS model
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES, override_usage = USAGE)]
pub(crate) struct Arguments {
    /// Replicas per key, 1 to 16
    #[arg(long, value_parser = options::number("--n", 1..=Model::MAX_N))]
    n: Option<u32>,
    /// Replies that a read waits for: 1 to N, or a level such as one, quorum or all
    #[arg(long, value_parser = |given: &str| levels::parse(given, "--r"))]
    r: Option<Level>,
    /// Acknowledgements that a write waits for: 1 to N, or a level
    #[arg(long, value_parser = |given: &str| levels::parse(given, "--w"))]
    w: Option<Level>,
    /// How long each leg of a request takes, such as 'lnkd-disk' or 'exponential 5ms'
    #[arg(long, value_name = "L")]
    latency: Vec<String>,
    /// Whether the coordinator is outside the replicas, or is a replica
    #[arg(long, value_name = "C", default_value = "outside", value_parser = coordinator_of)]
    coordinator: Coordinator,
    /// Compare all R and W
    #[arg(long)]
    table: bool,
    #[arg(long, value_name = "TIMES")]
    #[arg(help = format!("When reads begin after a write's acknowledgement [default: {MOMENTS}]"))]
    at: Vec<String>,
    /// Writes and reads to sample, 1 to 10000000
    #[arg(long, value_name = "N", default_value_t = TRIALS)]
    #[arg(value_parser = options::number("--trials", 1..=Trials::MAX))]
    trials: u32,
    /// The seed for the trials
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = options::seed)]
    seed: u64,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

#[derive(Debug)]
struct Options {
    numbers: (u32, u32, u32),
    /// R and W as they were given.
    levels: [Level; 2],
    /// The text of `--latency`.
    latency: String,
    coordinator: Coordinator,
    model: Model,
    at: Vec<Span>,
    trials: u32,
    seed: u64,
    json: bool,
    /// Whether to show all R and W. Those of `numbers` and `model` are then 1 and do not matter.
    table: bool,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let options = checked(arguments)?;
    if options.table {
        let grid = Grid::of(options.model, options.trials, options.seed);
        return print(&if options.json {
            table::json(&options, &grid)
        } else {
            table::text(&options, &grid)
        });
    }
    let prediction = predict(&options);
    print(&if options.json { json(&options, &prediction) } else { tables(&options, &prediction) })
}

/// Builds the model, and rejects arguments that contradict each other.
fn checked(arguments: Arguments) -> Result<Options, Failure> {
    let Arguments { n, mut r, mut w, latency, coordinator, table, at, trials, seed, json } = arguments;
    let at = options::joined(&at);
    if table {
        table::check([("--r", r.is_some()), ("--w", w.is_some()), ("--at", at.is_some())], trials)?;
        (r, w) = (Some(Level::One), Some(Level::One));
    }
    let (n, r, w) = (needed(n, "--n N")?, needed(r, "--r R")?, needed(w, "--w W")?);
    let (levels, r, w) = ([r, w], r.of(n), w.of(n));
    for (option, given, what) in [("--r", r, "replies"), ("--w", w, "acknowledgements")] {
        if given > n {
            return Err(Failure::usage(format!(
                "{option} {given} is more than --n {n}: 1 to {n} {what} can be waited for"
            )));
        }
    }
    let latency = needed(options::joined_by_name(&latency), "--latency L")?;
    let legs = Latency::parse(&latency).map_err(|why| Failure::usage(format!("--latency: {why}")))?;
    let model = Model::new(n, r, w, legs, coordinator).map_err(Failure::usage)?;
    let at = moments(at.as_deref().unwrap_or(MOMENTS))?;
    Ok(Options { numbers: (n, r, w), levels, latency, coordinator, model, at, trials, seed, json, table })
}

fn needed<T>(value: Option<T>, option: &str) -> Result<T, Failure> {
    value.ok_or_else(|| {
        Failure::usage(format!(
            "'ringside predict' needs {option}, such as 'ringside predict --n 3 --r 1 --w 1 --latency lnkd-disk'"
        ))
    })
}

fn coordinator_of(text: &str) -> Result<Coordinator, Failure> {
    match text {
        "outside" => Ok(Coordinator::Outside),
        "replica" => Ok(Coordinator::Replica),
        _ => {
            let text = text.escape_debug();
            Err(Failure::usage(format!("--coordinator {text} is not known; it is outside or replica")))
        }
    }
}

fn moments(text: &str) -> Result<Vec<Span>, Failure> {
    let count = text.split(',').count();
    if count > MAX_MOMENTS {
        return Err(Failure::usage(format!("--at has {count} moments; at most {MAX_MOMENTS} are allowed")));
    }
    let moment = |text: &str| span(text.trim()).map_err(|why| Failure::usage(format!("--at: {why}")));
    text.split(',').map(moment).collect()
}

fn predict(options: &Options) -> Prediction {
    let (mut trials, bar) = (Trials::new(options.model, options.seed), progress::bar(options.trials.into()));
    while trials.count() < options.trials {
        trials.run(BATCH.min(options.trials - trials.count()));
        bar.set_position(trials.count().into());
    }
    trials.prediction()
}

/// The names of the fields are public: see `docs/reference/json.md`.
#[derive(Debug, Serialize)]
struct Report<'a> {
    n: u32,
    r: u32,
    w: u32,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    assumptions: Vec<String>,
    latency: &'a str,
    trials: u32,
    fresh: Vec<Fresh>,
    t_ms: Percentiles,
    latency_ms: Latencies,
}

#[derive(Debug, Serialize)]
struct Fresh {
    t_ms: Json,
    p: f64,
}

#[derive(Debug, Serialize)]
struct Percentiles {
    p99: Json,
    p999: Json,
}

#[derive(Debug, Serialize)]
struct Latencies {
    read: Quantiles,
    write: Quantiles,
}

#[derive(Debug, Serialize)]
struct Quantiles {
    p50: Json,
    p99: Json,
    p999: Json,
}

impl Quantiles {
    fn of(waits: &Waits) -> Self {
        Self { p50: quantile(waits, 500), p99: quantile(waits, 990), p999: quantile(waits, 999) }
    }
}

fn quantile(waits: &Waits, thousandths: u32) -> Json {
    waits.quantile(thousandths).map_or(Json::Null, |span| ms(span.as_micros()))
}

fn json(options: &Options, prediction: &Prediction) -> String {
    let (waits, (n, r, w)) = (prediction.waits(), options.numbers);
    let fresh = |at: &Span| Fresh { t_ms: ms(at.as_micros()), p: waits.within(*at) };
    let report = Report {
        n,
        r,
        w,
        assumptions: levels::assumptions(n, options.levels),
        latency: &options.latency,
        trials: options.trials,
        fresh: options.at.iter().map(fresh).collect(),
        t_ms: Percentiles { p99: quantile(waits, 990), p999: quantile(waits, 999) },
        latency_ms: Latencies {
            read: Quantiles::of(prediction.reads()),
            write: Quantiles::of(prediction.writes()),
        },
    };
    pretty(&report)
}

fn pretty(report: &impl Serialize) -> String {
    let mut text = serde_json::to_string_pretty(report).expect("plain structs of numbers and texts are JSON");
    text.push('\n');
    text
}

/// The coordinator in words.
const fn coordinator_text(coordinator: Coordinator) -> &'static str {
    match coordinator {
        Coordinator::Outside => "a coordinator outside of the replicas",
        Coordinator::Replica => "a random replica as the coordinator of each operation",
    }
}

/// A quantile as text.
fn quantile_text(waits: &Waits, thousandths: u32) -> String {
    waits.quantile(thousandths).map_or("not within 1 h".to_owned(), |span| span.to_string())
}

fn tables(options: &Options, prediction: &Prediction) -> String {
    let (waits, (n, r, w)) = (prediction.waits(), options.numbers);
    let rows = |head: [&str; 4], rows: Vec<Vec<String>>| {
        let head = head.iter().map(|cell| (*cell).to_owned()).collect();
        text::table(&[vec![head], rows].concat())
    };
    let fresh = |at: &Span| {
        let p = waits.within(*at);
        vec![at.to_string(), format!("{:.2} %", p * 100.0)]
    };
    let fresh = rows(["t", "fresh", "", ""], options.at.iter().map(fresh).collect());
    let latencies = |name: &str, waits: &Waits| {
        vec![name.to_owned(), quantile_text(waits, 500), quantile_text(waits, 990), quantile_text(waits, 999)]
    };
    let latencies = rows(
        ["", "p50", "p99", "p99.9"],
        vec![latencies("read", prediction.reads()), latencies("write", prediction.writes())],
    );
    let fresh_from = match (waits.quantile(990), waits.quantile(999)) {
        (Some(most), Some(nearly_all)) => {
            format!("99 % are fresh from t = {most} on, 99.9 % from t = {nearly_all} on")
        }
        (Some(most), None) => format!("99 % are fresh from t = {most} on, 99.9 % not within 1 h"),
        (None, _) => "Less than 99 % are fresh within 1 h".to_owned(),
    };
    let assumed: String =
        levels::assumptions(n, options.levels).into_iter().map(|line| line + "\n").collect();
    format!(
        "N = {n}, R = {r}, W = {w}, latency {}, {}\ntrials: {}, seed {}; a read asks all replicas, and none is overloaded\n{assumed}\n\
         Reads that begin t after a write was acknowledged\n{fresh}\n\
         {}.{}\n\n\
         Time until the client has its answer\n{latencies}",
        options.latency.escape_debug(),
        coordinator_text(options.coordinator),
        options.trials,
        options.seed,
        fresh_from,
        levels::overlap(n, options.levels),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(super) fn parse(args: &[&str]) -> Result<Options, Failure> {
        crate::usage::parse(args).and_then(checked)
    }

    #[test]
    fn levels_count_replicas_of_n() {
        for (r, w, numbers) in [("quorum", "ALL", (5, 3, 5)), ("LOCAL_ONE", "two", (5, 1, 2))] {
            let args = &["--r", r, "--w", w, "--n", "5", "--latency", "1ms"];
            assert_eq!(parse(args).unwrap().numbers, numbers);
        }
    }

    const BASIC: [&str; 8] = ["--n", "3", "--r", "1", "--w", "1", "--latency", "lnkd-disk"];

    fn refused(args: &[&str]) -> String {
        parse(args).unwrap_err().to_string()
    }

    fn options(more: &[&str]) -> Options {
        parse(&[&BASIC, more].concat()).unwrap()
    }

    #[test]
    fn what_is_left_out_has_its_default() {
        let options = options(&[]);
        assert_eq!((options.coordinator, options.trials, options.seed), (Coordinator::Outside, TRIALS, 0));
        assert_eq!(
            options.at.iter().map(|at| at.as_micros() / 1_000).collect::<Vec<_>>(),
            [0, 1, 5, 10, 50, 100]
        );
    }

    #[test]
    fn a_mistake_is_named() {
        assert!(refused(&[]).contains("needs --n N"), "{}", refused(&[]));
        assert!(refused(&BASIC[..6]).contains("needs --latency L"));
        let many = "0ms,".repeat(1_000) + "0ms";
        for (more, must_say) in [
            (&["--n", "17"][..], "--n 17 is not a whole number from 1 to 16"),
            (&["--r", "4"], "--r 4 is more than --n 3: 1 to 3 replies can be waited for"),
            (&["--w", "4"], "--w 4 is more than --n 3: 1 to 3 acknowledgements"),
            (&["--latency", "fast"], "--latency: \"fast\" is no delay; write \"1ms\""),
            (&["--latency", "write=wan"], "--latency: write=wan"),
            (&["--coordinator", "inside"], "--coordinator inside is not known; it is outside or replica"),
            (&["--at", "0ms,1"], "--at: \"1\" is no duration"),
            (&["--at", ""], "--at: \"\" is no duration"),
            (&["--at", &many], "--at has 1001 moments; at most 1000"),
            (&["--trials", "0"], "--trials 0 is not a whole number from 1 to 10000000"),
            (&["--trials", "10000001"], "from 1 to 10000000"),
            (&["--seed", "x"], "--seed x is not a whole number"),
            (&["stray"], "'stray'"),
        ] {
            let why = refused(&[&BASIC, more].concat());
            assert!(why.contains(must_say) && !why.contains('\n'), "{more:?}: {why}");
        }
    }

    #[test]
    fn the_tables_say_what_the_json_says() {
        let options = options(&[
            "--trials",
            "2000",
            "--at",
            "0ms,10ms",
            "--latency",
            "write=10ms",
            "--coordinator",
            "replica",
        ]);
        let prediction = predict(&options);
        let p = prediction.waits().within(Span::ZERO) * 100.0;
        let tables = tables(&options, &prediction);
        for part in [
            "N = 3, R = 1, W = 1, latency lnkd-disk,write=10ms, a random replica as the coordinator of each operation\n",
            &format!("  0 ms   {p:.2} %\n  10 ms  100.00 %\n"),
            "99 % are fresh from t = 10 ms on, 99.9 % from t = 10 ms on.\n",
            "         p50   p99   p99.9\n  read   0 ms  0 ms  0 ms\n",
        ] {
            assert!(tables.contains(part), "{part}\n{tables}");
        }
        assert!(
            json(&options, &prediction)
                .contains(&format!("\"p\": {}", prediction.waits().within(Span::ZERO)))
        );
    }
}
