//! `ringside swarm`: checks every guaranteed property on random clusters, faults and workloads.

mod options;

use crate::failure::Failure;
use crate::text::path_name;
use crate::{output, print, progress};
use cpu_time::ThreadTime;
pub(crate) use options::Options;
use ringside_sim::explore::{Break, Examined, Extent, draw, examine, shrink};
use ringside_sim::share::link::FileLink;
use ringside_sim::{ScenarioFile, plural};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fs;
use std::panic;
use std::process::ExitCode;
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

/// Every `n`th seed is also checked for determinism: it is run twice, and replayed from an earlier position.
const THOROUGH_EVERY: u64 = 10;
/// The most runs for shrinking one failing scenario.
const SHRINK_TRIES: u32 = 2_000;

/// The report of `ringside swarm --json`.
#[derive(Debug, Default, Serialize)]
struct Report {
    seeds: u64,
    clean: u64,
    /// Seeds that reached the memory limit without a failure.
    incomplete: Vec<Incomplete>,
    broken: Vec<FailedSeed>,
    simulated_s: f64,
    cpu_s: f64,
    faults: BTreeMap<&'static str, u64>,
}

/// A seed whose run needs more memory.
#[derive(Debug, Serialize)]
struct Incomplete {
    seed: u64,
    file: String,
}

/// One failing seed.
#[derive(Debug, Serialize)]
struct FailedSeed {
    seed: u64,
    claim: &'static str,
    file: String,
    #[serde(skip)]
    what: String,
    #[serde(skip)]
    link: String,
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, Failure> {
    if options.out.as_os_str() == "-" {
        return Err(Failure::usage(
            "--out - is standard output, but each seed needs a file; give a directory",
        ));
    }
    // A panic is reported with the seed of its run; Rust's own message would only garble the progress bar.
    panic::set_hook(Box::new(|_| {}));
    let (mut report, failing) = search(options)?;
    for (seed, failure) in failing {
        report.broken.push(shrink_and_save(options, seed, &failure)?);
    }
    report.incomplete.sort_by_key(|incomplete| incomplete.seed);
    for Incomplete { seed, file } in &mut report.incomplete {
        *file = save(options, *seed, &draw::file(*seed))?;
    }
    let code = if report.broken.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(1) };
    let printed = if options.json {
        print(&(serde_json::to_string_pretty(&report).expect("numbers and texts") + "\n"))
    } else {
        print(&text(&report))
    };
    output::allow_closed_pipe(printed)?;
    Ok(code)
}

/// What all threads have found together.
struct Found {
    report: Report,
    failing: BTreeMap<u64, Break>,
}

/// Examines every seed, on as many threads as were asked for. A failing seed is saved and named at once, so that a search
/// that is stopped loses none.
fn search(options: &Options) -> Result<(Report, BTreeMap<u64, Break>), Failure> {
    let seeds = Mutex::new(options.seeds());
    let found = Found { report: Report::default(), failing: BTreeMap::new() };
    let bar = progress::bar(options.count());
    let found = Mutex::new(found);
    let work = || {
        while let Some(seed) = next(&seeds) {
            let started = ThreadTime::now();
            let (examined, extent) = examine(&draw::file(seed), seed.is_multiple_of(THOROUGH_EVERY));
            let cpu = started.elapsed();
            if let Some(failure) = &examined.broken {
                let notice = save_unshrunk(options, seed, failure)?;
                bar.suspend(|| eprintln!("{notice}"));
            }
            let mut found = found.lock().expect("no thread stops while it holds this");
            found.report.count(seed, &examined, extent, cpu);
            found.failing.extend(examined.broken.map(|failure| (seed, failure)));
            bar.inc(1);
        }
        Ok(())
    };
    thread::scope(|scope| -> Result<(), Failure> {
        let threads: Vec<_> = (0..options.jobs.count()).map(|_| scope.spawn(work)).collect();
        threads.into_iter().try_for_each(|thread| thread.join().expect("a run's panic is caught"))
    })?;
    let Found { report, failing } = found.into_inner().expect("no thread stops while it holds this");
    Ok((report, failing))
}

fn next(seeds: &Mutex<impl Iterator<Item = u64>>) -> Option<u64> {
    seeds.lock().expect("no thread stops while it holds this").next()
}

impl Report {
    fn count(&mut self, seed: u64, examined: &Examined, extent: Extent, cpu: Duration) {
        self.seeds += 1;
        if examined.broken.is_none() && extent == Extent::Complete {
            self.clean += 1;
        } else if examined.broken.is_none() {
            self.incomplete.push(Incomplete { seed, file: String::new() });
        }
        self.simulated_s += examined.simulated.as_micros() as f64 / 1e6;
        self.cpu_s += cpu.as_secs_f64();
        for (name, hits) in &examined.hits {
            *self.faults.entry(name).or_default() += hits;
        }
    }
}

/// Writes the whole scenario of a failing seed into the folder. Returns a line that says so.
fn save_unshrunk(options: &Options, seed: u64, failure: &Break) -> Result<String, Failure> {
    let path = save(options, seed, &titled(&draw::file(seed), seed, failure))
        .map_err(|error| Failure::usage(format!("seed {seed} fails, but cannot be saved: {error}")))?;
    Ok(format!("seed {seed} fails ({}); saved as {path}, and shrunk after the search", failure.name()))
}

fn titled(file: &ScenarioFile, seed: u64, failure: &Break) -> ScenarioFile {
    file.clone().edited(|scenario| {
        scenario.title = format!("Seed {seed}: {}", failure.name());
        scenario.about = failure.to_string();
    })
}

/// Shrinks the scenario of a failing seed, and replaces its file.
fn shrink_and_save(options: &Options, seed: u64, failure: &Break) -> Result<FailedSeed, Failure> {
    let small = titled(&shrink(&draw::file(seed), failure, SHRINK_TRIES), seed, failure);
    Ok(FailedSeed {
        seed,
        claim: failure.name(),
        file: save(options, seed, &small)?,
        what: failure.to_string(),
        link: FileLink::to(small).to_text(),
    })
}

/// Writes the scenario of a seed into the folder, and returns its path.
fn save(options: &Options, seed: u64, scenario: &ScenarioFile) -> Result<String, Failure> {
    let path = options.out.join(format!("seed-{seed}.toml"));
    fs::create_dir_all(&options.out)
        .and_then(|()| fs::write(&path, scenario.to_toml()))
        .map_err(|error| Failure::usage(format!("--out {}: {error}", path_name(&options.out))))?;
    Ok(path.display().to_string())
}

fn text(report: &Report) -> String {
    let mut text = format!(
        "{}, {} clean: {:.0} simulated seconds in {:.1} CPU seconds\n\n",
        plural::count(report.seeds, "seed"),
        report.clean,
        report.simulated_s,
        report.cpu_s
    );
    text.push_str("Actions, lost messages and other events:\n");
    for (name, hits) in &report.faults {
        text.push_str(&format!("  {hits:>10}  {name}\n"));
    }
    for Incomplete { seed, file } in &report.incomplete {
        text.push_str(&format!("\nseed {seed}: incomplete, since the run reached its memory limit\n"));
        text.push_str(&format!("  ringside run --strict --memory 4 {}\n", shell_word(file)));
    }
    for failure in &report.broken {
        text.push_str(&format!(
            "\nseed {}: {}\n  ringside run --strict {}\n  {}\n",
            failure.seed,
            failure.what,
            shell_word(&failure.file),
            failure.link
        ));
    }
    text
}

/// A path as one argument for a POSIX shell.
fn shell_word(path: &str) -> String {
    let plain = path.chars().all(|char| char.is_alphanumeric() || "/._-".contains(char));
    if plain { path.to_owned() } else { format!("'{}'", path.replace('\'', r"'\''")) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::Claim;

    #[test]
    fn an_incomplete_run_is_neither_clean_nor_failed() {
        let (examined, extent) = examine(&draw::file(0), false);
        let mut report = Report::default();
        report.count(0, &examined, extent, Duration::ZERO);
        report.count(1, &examined, Extent::Incomplete, Duration::ZERO);
        let text = text(&report);
        assert!(text.starts_with("2 seeds, 1 clean") && text.contains("seed 1: incomplete"), "{text}");
    }

    #[test]
    fn a_path_with_spaces_stays_one_argument() {
        assert_eq!(shell_word("swarm/seed-7.toml"), "swarm/seed-7.toml");
        assert_eq!(shell_word("Bo's runs/a.toml"), r"'Bo'\''s runs/a.toml'");
    }

    #[test]
    fn a_failing_seed_is_saved_as_a_scenario_that_can_be_read() {
        let out = std::env::temp_dir().join(format!("ringside-swarm-{}", std::process::id()));
        let args = ["--out", out.to_str().expect("the folder's name is text")];
        let options: Options = crate::usage::parse(&args).unwrap();
        let failure = Break::Claim(Claim::FreshReads, "a get was stale".to_owned());
        let notice = save_unshrunk(&options, 7, &failure).unwrap();
        assert!(notice.starts_with("seed 7 fails (fresh-reads); saved as "), "{notice}");
        let unshrunk = fs::read_to_string(out.join("seed-7.toml")).unwrap();
        assert_eq!(ScenarioFile::parse(&unshrunk).unwrap().scenario().steps, draw::file(7).scenario().steps);
        let written = shrink_and_save(&options, 7, &failure).unwrap();
        assert_eq!((written.seed, written.claim), (7, "fresh-reads"));
        let scenario = ScenarioFile::parse(&fs::read_to_string(&written.file).unwrap()).unwrap();
        assert_eq!(scenario.scenario().about, "fresh-reads is violated: a get was stale");
        // It violates nothing, so shrinking removes no step.
        assert_eq!(scenario.scenario().steps, draw::file(7).scenario().steps);
        assert_eq!(FileLink::parse(&written.link).map(|link| link.to_text()), Ok(written.link.clone()));
        let report = Report { seeds: 1, broken: vec![written], ..Report::default() };
        assert!(
            text(&report)
                .contains("seed 7: fresh-reads is violated: a get was stale\n  ringside run --strict ")
        );
        fs::remove_dir_all(&options.out).unwrap();
    }
}
