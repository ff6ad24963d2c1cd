//! The command line of Ringside: one module per command, and this list of them.

mod digest;
mod excerpt;
mod failure;
mod find;
mod import;
mod input;
mod link;
mod list;
#[cfg(test)]
mod manual;
mod options;
mod output;
mod predict;
mod progress;
mod render;
mod ring;
mod run;
mod schema;
mod swarm;
mod text;
mod usage;

use clap::{CommandFactory, FromArgMatches, Parser};
use clap_complete::Shell;
use failure::Failure;
use output::print;
use std::ffi::OsString;
use std::process::ExitCode;

const NOTES: &str = "\
Examples:
  ringside list
  ringside run quorum-overlap
  ringside help run

Exit status 2 means bad input or usage.";

/// Ringside simulates a Dynamo-style key-value store, step by step.
#[derive(Debug, Parser)]
#[command(name = "ringside", bin_name = "ringside", version, after_help = NOTES)]
enum Command {
    Run(run::Options),
    /// List the built-in scenarios
    List,
    Import(import::Options),
    Find(find::Options),
    Link(link::LinkOptions),
    Unlink(link::UnlinkOptions),
    Digest(digest::Options),
    Predict(predict::Arguments),
    Swarm(swarm::Options),
    Render(Box<render::Options>),
    /// Print a JSON Schema of scenario files, for editors
    #[command(after_help = schema::NOTES)]
    Schema,
    Ring(ring::Arguments),
    /// Print a completion script for a shell
    #[command(after_help = "For example, in ~/.bashrc:\n  source <(ringside completions bash)")]
    Completions {
        /// The shell that will read the script
        shell: Shell,
    },
}

fn main() -> ExitCode {
    let mut args: Vec<OsString> = std::env::args_os().collect();
    // Wrappers may pass `--` before the command, which clap rejects.
    if args.get(1).is_some_and(|first| first == "--") {
        args.remove(1);
    }
    dispatch(&args).unwrap_or_else(|failure| failure.report())
}

fn grammar() -> clap::Command {
    Command::command().mut_subcommands(usage::like_getopt)
}

fn dispatch(args: &[OsString]) -> Result<ExitCode, Failure> {
    let parsed = grammar().try_get_matches_from(args).and_then(|matches| Command::from_arg_matches(&matches));
    let command = match parsed {
        Ok(command) => command,
        Err(error) if error.use_stderr() => {
            let grammar = grammar();
            let command = args.get(1).and_then(|name| grammar.find_subcommand(name));
            return Err(usage::explain(&error, command.unwrap_or(&grammar)));
        }
        Err(help) => {
            help.print()?;
            return Ok(ExitCode::SUCCESS);
        }
    };
    match command {
        Command::Run(options) => run::run(&options),
        Command::List => list::run(),
        Command::Import(options) => import::run(options),
        Command::Find(options) => find::run(&options),
        Command::Link(options) => link::link(options),
        Command::Unlink(options) => link::unlink(&options),
        Command::Digest(options) => digest::run(&options),
        Command::Predict(arguments) => predict::run(arguments),
        Command::Swarm(options) => swarm::run(&options),
        Command::Render(options) => render::run(*options),
        Command::Schema => schema::run(),
        Command::Ring(arguments) => ring::run(arguments),
        Command::Completions { shell } => {
            // The generator panics if a write fails, as on a closed pipe.
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut grammar(), "ringside", &mut script);
            print(&String::from_utf8_lossy(&script))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_and_argument_has_help_that_fits_a_terminal() {
        grammar().debug_assert();
        for command in grammar().get_subcommands_mut() {
            let help = command.render_long_help().to_string() + &command.render_help().to_string();
            assert!(command.get_about().is_some(), "{help}");
            assert!(command.get_arguments().all(|argument| argument.get_help().is_some()), "{help}");
            assert!(help.lines().all(|line| line.chars().count() <= 120), "{help}");
        }
    }
}
