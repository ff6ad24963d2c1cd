//! `ringside find`: what can go wrong with a configuration.

mod text;

use crate::failure::Failure;
use crate::options::Jobs;
use crate::{input, options, output, print, progress};
use ringside_report::find::{Finding, Table};
use ringside_sim::explore::find::Search;
use ringside_sim::guarantee::Fault;
use ringside_sim::import::{assumed_replication, inherit_assumed_replication};
use ringside_sim::{Claim, Scenario};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const NOTES: &str = "\
The search uses the scenario's [cluster] and [network], and ignores its steps and its capacity. Without --break, it
prints a table of all properties by fault class.

With --break, the exit status is 0 if a counterexample was found and 1 if not. Finding none is not a proof.";

/// Search for requests and faults under which a configuration violates a property
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    #[arg(help = input::HELP, value_parser = options::path())]
    file: PathBuf,
    /// Find one counterexample, such as for fresh-reads, and print it as a scenario
    #[arg(long = "break", value_parser = |given: &str| named("--break", given, &Claim::ALL, Claim::name))]
    property: Option<Claim>,
    /// Some of timing,loss,partition,crash,clock,disk [default: all]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    #[arg(value_parser = |given: &str| named("--faults", given, Fault::ALL, Fault::name))]
    faults: Vec<Fault>,
    /// Clients that write, 1 to 3
    #[arg(long, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = options::number("--writers", 1..=Search::MAX_WRITERS))]
    writers: u32,
    /// Runs per property and fault class
    #[arg(long, value_name = "N", default_value_t = Search::TRIES as u32)]
    #[arg(value_parser = options::number("--tries", 1..=10_000_000))]
    tries: u32,
    /// The seed for requests and faults
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = options::seed)]
    seed: u64,
    #[command(flatten)]
    jobs: Jobs,
    /// With --break: write the counterexample there; - is standard output [default: -]
    #[arg(long, value_name = "FILE", value_parser = options::path())]
    out: Option<PathBuf>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, Failure> {
    let file = &options.file;
    let out = output::file("--out", options.out.as_deref(), file)?;
    let origin = input::scenario(file)?;
    let search = Search::of(&origin).map_err(|why| Failure::usage(format!("{}: {why}", file.display())))?;
    let search = search
        .with_faults(&options.faults)
        .with_writers(options.writers)
        .with_tries(options.tries.into())
        .with_seed(options.seed)
        .with_jobs(options.jobs.count());
    match options.property {
        Some(property) => one(&search, origin.scenario(), property, out, options),
        None if out.is_some() => {
            Err(Failure::usage("--out writes one counterexample; choose it with --break PROPERTY"))
        }
        None => table(&search, origin.scenario(), options.json),
    }
}

fn named<T: Copy>(option: &str, given: &str, all: &[T], name: fn(T) -> &'static str) -> Result<T, Failure> {
    let wanted = given.trim().to_lowercase().replace(['_', ' '], "-");
    all.iter().copied().find(|one| name(*one) == wanted).ok_or_else(|| {
        let names: Vec<&str> = all.iter().copied().map(name).collect();
        Failure::usage(format!("{option} \"{}\" is not one of: {}", given.escape_debug(), names.join(", ")))
    })
}

fn table(search: &Search, origin: &Scenario, json: bool) -> Result<ExitCode, Failure> {
    let bar = progress::bar(1);
    let mut rows = search.table(&mut |rows| {
        let cells = || rows.iter().flat_map(|row| &row.cells).filter(|cell| cell.needs_search());
        bar.set_length(cells().count() as u64);
        bar.set_position(cells().filter(|cell| cell.runs.is_some()).count() as u64);
    });
    for found in rows.iter_mut().filter_map(|row| row.counterexample.as_mut()) {
        inherit_assumed_replication(origin, &mut found.scenario);
    }
    let mut table = Table::of(search, &rows);
    table.add_remedies(search, &rows, &mut |_| ());
    drop(bar);
    let warnings = warnings(origin);
    print(&if json {
        json_text(table.to_json(), warnings)
    } else {
        text::warnings(&warnings) + &text::table(&table, search.store())
    })
}

fn warnings(origin: &Scenario) -> Vec<String> {
    assumed_replication(origin).into_iter().chain(Search::omitted_capacity(&origin.setup)).collect()
}

fn json_text(mut result: serde_json::Value, warnings: Vec<String>) -> String {
    result["warnings"] = warnings.into();
    format!("{result:#}\n")
}

fn one(
    search: &Search,
    origin: &Scenario,
    property: Claim,
    out: Option<&Path>,
    options: &Options,
) -> Result<ExitCode, Failure> {
    let classes = if options.faults.is_empty() { Fault::ALL.len() } else { options.faults.len() };
    let bar = progress::bar(u64::from(options.tries) * classes as u64);
    let mut found = search.find(property, &mut |runs| bar.set_position(runs));
    if let Some(found) = &mut found.counterexample {
        inherit_assumed_replication(origin, &mut found.scenario);
    }
    let remedy = found.counterexample.as_ref().and_then(|found| search.remedy(found));
    drop(bar);
    let finding = Finding::of(search, property, &found, remedy.as_ref());
    let warnings = warnings(origin);
    let mut text = text::warnings(&warnings) + &text::finding(&finding, search.store());
    match (finding.counterexample.as_ref().map(|found| &found.scenario), out) {
        (Some(scenario), Some(out)) => {
            fs::write(out, scenario).map_err(|error| {
                Failure::usage(format!("--out {} cannot be written: {error}", out.display()))
            })?;
            text += &format!("\nReplay it: ringside run {}\n", out.display());
        }
        // The report becomes comments, so that the output is a valid scenario file.
        (Some(scenario), None) => {
            text =
                text.lines().map(|line| format!("# {line}").trim_end().to_owned() + "\n").collect::<String>()
                    + "\n"
                    + scenario;
        }
        (None, _) => {}
    }
    output::allow_closed_pipe(print(&if options.json {
        json_text(finding.to_json(), warnings)
    } else {
        text
    }))?;
    Ok(if found.counterexample.is_some() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
