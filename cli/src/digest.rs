//! `ringside digest`: the digest of a scenario's whole run.

use crate::failure::Failure;
use crate::options::Memory;
use crate::run::warn_if_incomplete;
use crate::{input, options, output, print};
use ringside_sim::Recording;
use std::path::PathBuf;
use std::process::ExitCode;

const NOTES: &str = "\
Exit status: 1 if the run is incomplete, so that the digest covers only its beginning. Else 0. Bad input or usage: 2.";

/// Print the digest of a run: 16 hex digits, equal on every machine
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    #[arg(help = input::HELP, value_parser = options::path())]
    file: PathBuf,
    #[command(flatten)]
    memory: Memory,
}

pub(crate) fn run(options: &Options) -> Result<ExitCode, Failure> {
    let mut recording =
        Recording::open(input::scenario(&options.file)?, Vec::new()).with_room(options.memory.bytes());
    recording.run_to_end();
    output::allow_closed_pipe(print(&format!("{:016x}\n", recording.digest())))?;
    warn_if_incomplete(&recording, "");
    Ok(ExitCode::from(u8::from(recording.is_cut_short())))
}
