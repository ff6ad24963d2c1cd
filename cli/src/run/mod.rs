//! `ringside run`: scenarios from beginning to end, their expectations, and every property.

mod report;

use crate::failure::Failure;
use crate::options::Memory;
use crate::output::allow_closed_pipe;
use crate::text::{escaped, path_name};
use crate::{input, options, output};
use ringside_core::Span;
use ringside_report::{Report, write_trace};
use ringside_sim::explore::{Break, audit};
use ringside_sim::scenario::PlayerOption;
use ringside_sim::scenario::span;
use ringside_sim::{Recording, ScenarioFile};
use serde_json::json;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const NOTES: &str = "\
A lesson is played to each of its stops, with every task done. A challenge must start unsolved, and its solution
must be right.

Exit status:
  0  every scenario passed
  1  an expectation failed or, in a scenario without any, a guaranteed property is violated; a run is incomplete;
     a lesson has a stop that is never reached or a task that fails; a challenge is wrong; or --strict found a failure
  2  bad input or usage";

/// Run scenarios, and check their expectations and every property
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    #[arg(value_name = "FILE", required = true, help = input::HELP, value_parser = options::path())]
    files: Vec<PathBuf>,
    /// Also fail where 'ringside swarm' would, whatever the file expects: a guaranteed
    /// property is violated, a healed cluster does not become quiet, or a second run differs
    #[arg(long, verbatim_doc_comment)]
    strict: bool,
    /// Override the scenario's seed
    #[arg(long, value_name = "N", value_parser = options::seed)]
    seed: Option<u64>,
    /// End at this simulated time, such as 2s
    #[arg(long, value_name = "TIME", value_parser = until_of)]
    until: Option<Span>,
    /// List every row, and explain every property
    #[arg(long, short)]
    verbose: bool,
    /// Print one JSON object, or an array for several files
    #[arg(long)]
    json: bool,
    /// Write every event as a line of JSON; with -, to standard output, and the report to standard error
    #[arg(long, value_name = "FILE", value_parser = options::path())]
    trace: Option<PathBuf>,
    #[command(flatten)]
    memory: Memory,
}

/// A finished run, and the results of its checks.
struct Checked {
    recording: Recording,
    report: Report,
    /// What `--strict` found.
    failure: Option<Break>,
}

impl Checked {
    fn run(file: &ScenarioFile, options: &Options) -> Self {
        let file = file.edited(|scenario| {
            scenario.setup.seed = options.seed.unwrap_or(scenario.setup.seed);
            scenario.until = options.until.or(scenario.until);
        });
        let mut recording = Recording::open(file, Vec::new()).with_room(options.memory.bytes());
        recording.run_to_end();
        let report = Report::summary(&recording);
        let failure = if options.strict { audit(&recording) } else { None };
        Self { recording, report, failure }
    }

    fn passed(&self) -> bool {
        self.report.is_good() && self.failure.is_none()
    }

    fn write_json(&self) -> Result<(), Failure> {
        allow_closed_pipe(self.report.write_json(&self.recording, BufWriter::new(io::stdout().lock())))
    }

    /// Writes to standard error what a redirected report would hide. `prefix` names the file if there are several.
    fn warn(&self, prefix: &str) {
        if let Some(failure) = &self.failure {
            eprintln!("failed: {prefix}{}", escaped(&failure.to_string()));
        } else if self.report.is_good() {
            for property in self.report.violated_guarantees() {
                let name = &property.claim;
                eprintln!(
                    "warning: {prefix}{name} is violated, and nothing in the run explains that; --strict fails on this"
                );
            }
        }
        warn_if_incomplete(&self.recording, prefix);
    }
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, Failure> {
    let passed = if let [file] = &options.files[..] { one(file, options)? } else { several(options)? };
    Ok(ExitCode::from(u8::from(!passed)))
}

pub(crate) fn warn_if_incomplete(recording: &Recording, prefix: &str) {
    if recording.is_cut_short() {
        let advice = recording.periodic_advice().map(|advice| format!(". {advice}")).unwrap_or_default();
        eprintln!(
            "incomplete: {prefix}the run reached its memory limit at {}, after {} events; raise the limit with --memory \
             GIB{advice}",
            recording.ended(),
            recording.len()
        );
    }
}

/// The scenario in a file. Warns if the file has `cases`, since its figure then shows other runs than this one.
fn read(file: &Path) -> Result<ScenarioFile, Failure> {
    let bytes = input::scenario_bytes(file)?;
    let scenario = input::parsed(file, &bytes)?;
    // A mistake in a `#:player` line concerns only a figure, and `render` reports it.
    if PlayerOption::all_in(&bytes).is_ok_and(|options| options.iter().any(|option| option.name == "cases")) {
        eprintln!(
            "warning: {}: this run has the file's own settings, and leaves out its cases; 'ringside render --case' draws one",
            path_name(file)
        );
    }
    Ok(scenario)
}

/// Returns whether the scenario passed.
fn one(file: &Path, options: &Options) -> Result<bool, Failure> {
    let trace_file = output::file("--trace", options.trace.as_deref(), file)?;
    let trace_to_stdout = options.trace.is_some() && trace_file.is_none();
    if trace_to_stdout && options.json {
        return Err(Failure::usage(
            "--trace - and --json both write to standard output; give --trace a file",
        ));
    }
    let checked = Checked::run(&read(file)?, options);
    if let Some(out) = trace_file {
        File::create(out).and_then(|file| write_trace(&checked.recording, BufWriter::new(file))).map_err(
            |error| Failure::usage(format!("--trace {} cannot be written: {error}", path_name(out))),
        )?;
    }
    if trace_to_stdout {
        allow_closed_pipe(write_trace(&checked.recording, BufWriter::new(io::stdout().lock())))?;
        anstream::eprint!("{}", report::full(&checked, "", options.verbose));
    } else if options.json {
        checked.write_json()?;
    } else {
        show(&report::full(&checked, "", options.verbose))?;
    }
    checked.warn("");
    Ok(checked.passed())
}

/// Returns whether all scenarios passed. All are read first, so that bad input prints no partial result.
fn several(options: &Options) -> Result<bool, Failure> {
    let files = &options.files;
    if options.trace.is_some() {
        return Err(Failure::usage("--trace records one run; give one FILE"));
    }
    if files.iter().filter(|file| file.as_os_str() == "-").count() > 1 {
        return Err(Failure::usage("standard input can be read only once; give - once"));
    }
    let scenarios = files.iter().map(|file| read(file)).collect::<Result<Vec<_>, _>>()?;
    let mut failed = 0;
    for (index, (file, scenario)) in files.iter().zip(scenarios).enumerate() {
        let checked = Checked::run(&scenario, options);
        let (passed, prefix) = (checked.passed(), escaped(&format!("{}: ", file.display())));
        if options.json {
            // The array is written in parts, so that only one run is in memory at a time.
            let (separator, file) = (if index == 0 { "[" } else { "}," }, json!(file.to_string_lossy()));
            show(&format!("{separator}\n{{\"file\": {file}, \"passed\": {passed}, \"report\": "))?;
            checked.write_json()?;
        } else if options.verbose {
            show(&(report::full(&checked, &prefix, true) + "\n"))?;
        } else {
            show(&report::brief(&checked, &prefix))?;
        }
        checked.warn(&prefix);
        failed += usize::from(!passed);
    }
    let total = format!("{} passed, {failed} failed.\n", files.len() - failed);
    show(if options.json { "}\n]\n" } else { &total })?;
    Ok(failed == 0)
}

/// Prints text, with its colours only where standard output takes them.
fn show(text: &str) -> Result<(), Failure> {
    let mut out = anstream::stdout().lock();
    allow_closed_pipe(out.write_all(text.as_bytes()).and_then(|()| out.flush()))
}

fn until_of(text: &str) -> Result<Span, Failure> {
    span(text).map_err(|why| Failure::usage(format!("--until: {why}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refused(args: &[&str]) -> String {
        crate::usage::parse::<Options>(args).unwrap_err().to_string()
    }

    #[test]
    fn options_are_read_in_any_order() {
        let args =
            ["--until", "1.5s", "a.toml", "--json", "--memory", "0.75", "--seed", "18446744073709551615"];
        let options: Options = crate::usage::parse(&args).unwrap();
        assert_eq!(options.files, [Path::new("a.toml")]);
        assert_eq!((options.seed, options.until), (Some(u64::MAX), Some(Span::from_millis(1_500))));
        assert!(options.json && options.trace.is_none() && options.memory.bytes() == 768 << 20);
    }

    #[test]
    fn a_mistake_is_named() {
        for (args, must_say) in [
            (&[][..], "needs a FILE"),
            (&["a.toml", "--seed", "-1"], "--seed -1 is not a whole number from 0"),
            (&["a.toml", "--until", "2"], "--until: \"2\" is no duration"),
            (&["a.toml", "--trace"], "--trace"),
            (&["a.toml", "--memory", "NaN"], "from 0.01 to 1024"),
            (&["a.toml", "--jsn"], "'--jsn'"),
        ] {
            assert!(refused(args).contains(must_say), "{args:?}: {}", refused(args));
        }
    }
}
