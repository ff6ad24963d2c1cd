//! `ringside predict --table`: all R and W of one N.

use super::{Options, Quantiles, coordinator_text, pretty, quantile_text};
use crate::failure::Failure;
use crate::text;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::predict::{Grid, Waits};
use serde::Serialize;

/// Rejects too many trials, and the options in `others` (name, whether it was given), which the table does not use.
pub(super) fn check(others: [(&str, bool); 3], trials: u32) -> Result<(), Failure> {
    if let Some((option, _)) = others.iter().find(|(_, given)| *given) {
        return Err(Failure::usage(format!(
            "--table shows all R and W right after a write was acknowledged; leave out {option}"
        )));
    }
    if trials > Grid::MAX_TRIALS {
        return Err(Failure::usage(format!(
            "--trials {trials} is too many for --table, which runs at most {}",
            Grid::MAX_TRIALS
        )));
    }
    Ok(())
}

/// The names of the fields are public: see `docs/reference/json.md`.
#[derive(Debug, Serialize)]
struct Report<'a> {
    n: u32,
    latency: &'a str,
    trials: u32,
    reads: Vec<Read>,
    writes: Vec<Write>,
    missed: Vec<Missed>,
}

#[derive(Debug, Serialize)]
struct Read {
    r: u32,
    may_be_down: u32,
    latency_ms: Quantiles,
}

#[derive(Debug, Serialize)]
struct Write {
    w: u32,
    may_be_down: u32,
    latency_ms: Quantiles,
}

#[derive(Debug, Serialize)]
struct Missed {
    r: u32,
    w: u32,
    p: f64,
}

pub(super) fn json(options: &Options, grid: &Grid) -> String {
    let n = options.numbers.0;
    let read = |(r, waits): (u32, &Waits)| Read { r, may_be_down: n - r, latency_ms: Quantiles::of(waits) };
    let write = |(w, waits): (u32, &Waits)| Write { w, may_be_down: n - w, latency_ms: Quantiles::of(waits) };
    let pairs = (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w)));
    pretty(&Report {
        n,
        latency: &options.latency,
        trials: options.trials,
        reads: (1..).zip(grid.reads()).map(read).collect(),
        writes: (1..).zip(grid.writes()).map(write).collect(),
        missed: pairs.map(|(r, w)| Missed { r, w, p: grid.missed(r, w) }).collect(),
    })
}

pub(super) fn text(options: &Options, grid: &Grid) -> String {
    let n = options.numbers.0;
    let row = |name: &str, cells: [String; 2], rest: Vec<String>| {
        [vec![name.to_owned()], cells.to_vec(), rest].concat()
    };
    let none = || [String::new(), String::new()];
    let missed = |r, w| {
        if quorums_overlap(n, r, w) {
            "never".to_owned()
        } else {
            format!("{:.2} %", grid.missed(r, w) * 100.0)
        }
    };
    let mut rows = vec![
        row(
            "",
            ["median".to_owned(), "may be down".to_owned()],
            (1..=n).map(|w| format!("W = {w}")).collect(),
        ),
        row("median", none(), grid.writes().iter().map(|waits| quantile_text(waits, 500)).collect()),
        row("may be down", none(), (1..=n).map(|w| (n - w).to_string()).collect()),
    ];
    rows.extend((1..).zip(grid.reads()).map(|(r, waits)| {
        let head = [quantile_text(waits, 500), (n - r).to_string()];
        row(&format!("R = {r}"), head, (1..=n).map(|w| missed(r, w)).collect())
    }));
    format!(
        "N = {n}, latency {}, {}\ntrials: {}, seed {}; a read asks all replicas, and none is overloaded\n\n\
         Reads that miss a write that was acknowledged right before they began\n{}",
        options.latency.escape_debug(),
        coordinator_text(options.coordinator),
        options.trials,
        options.seed,
        text::table(&rows),
    )
}

#[cfg(test)]
mod tests {
    use super::super::{predict, tests::parse};
    use super::*;
    use ringside_core::Span;

    const BASIC: [&str; 7] = ["--table", "--n", "3", "--latency", "write=10ms", "--coordinator", "replica"];

    fn options(args: &[&str]) -> Result<Options, String> {
        parse(args).map_err(|error| error.to_string())
    }

    #[test]
    fn the_table_says_what_the_json_says_and_what_a_single_prediction_says() {
        let options = options(&[&BASIC[..], &["--trials", "2000"]].concat()).unwrap();
        let grid = Grid::of(options.model, options.trials, options.seed);
        let one = parse(&[&BASIC[1..], &["--r", "1", "--w", "1", "--trials", "2000"]].concat());
        let one = predict(&one.unwrap());
        let missed = 1.0 - one.waits().within(Span::ZERO);
        assert!((grid.missed(1, 1) - missed).abs() < 1e-9);
        let table = text(&options, &grid);
        for part in [
            "N = 3, latency write=10ms, a random replica as the coordinator of each operation\n",
            "               median  may be down  W = 1    W = 2   W = 3\n",
            "  median                            0 ms     11 ms   11 ms\n",
            "  may be down                       2        1       0\n",
            &format!("  R = 1        0 ms    2            {:.2} %  0.00 %  never\n", missed * 100.0),
            "  R = 3        2 ms    0            never    never   never\n",
        ] {
            assert!(table.contains(part), "{part}\n{table}");
        }
        assert!(json(&options, &grid).contains(&format!("\"p\": {}", grid.missed(1, 1))));
    }

    #[test]
    fn options_that_do_not_fit_are_named() {
        for (more, must_say) in [
            (&["--r", "1"][..], "leave out --r"),
            (&["--w", "1"], "leave out --w"),
            (&["--at", "1ms"], "leave out --at"),
            (
                &["--trials", "1000001"],
                "--trials 1000001 is too many for --table, which runs at most 1000000",
            ),
        ] {
            let why = options(&[&BASIC[..], more].concat()).unwrap_err();
            assert!(why.contains(must_say) && !why.contains('\n'), "{more:?}: {why}");
        }
        assert!(options(&["--table", "--n", "3"]).unwrap_err().contains("needs --latency L"));
    }
}
