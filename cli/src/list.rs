//! `ringside list`: the built-in scenarios.

use crate::failure::Failure;
use crate::print;
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::builtins;
use std::process::ExitCode;

/// Prints one line per scenario: its name and its title.
pub(crate) fn run() -> Result<ExitCode, Failure> {
    let width = builtins().map(|(name, _)| name.len()).max().unwrap_or(0);
    let lines = builtins().map(|(name, file)| {
        let file = ScenarioFile::parse(file).expect("built-in scenarios are valid");
        format!("{name:<width$}  {}\n", file.scenario().title)
    });
    print(&lines.collect::<String>())
}
