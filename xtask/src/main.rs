//! `cargo xtask`: builds, serves and tests Ringside, and installs the tools that are needed for it.
//!
//! `cargo xtask serve` is a newcomer's first command. So this crate has to compile quickly on a fresh machine, and has few
//! dependencies.

mod arguments;
mod background;
mod bench;
mod browser_tests;
mod checks;
mod chromium;
mod failure;
mod figures;
mod folders;
mod libtest;
mod licences;
mod native_tests;
mod package;
mod page;
mod preview;
mod release;
mod report;
mod steps;
mod tools;

use std::process::ExitCode;

use arguments::Command;
use failure::Failure;
use tools::Toolbox;

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("error: {}", failure.message);
            ExitCode::from(failure.status)
        }
    }
}

fn run() -> Result<(), Failure> {
    let command = arguments::parse(lexopt::Parser::from_env())?;
    let mut tools = Toolbox::open()?;
    match command {
        Command::Help => {
            print!("{}", arguments::USAGE);
            Ok(())
        }
        Command::Test(scope) => checks::test(&mut tools, &scope),
        Command::Build => page::build(&mut tools),
        Command::BuildForTests => page::build_for_tests(&mut tools),
        Command::Manual => page::build_manual(&mut tools),
        Command::Package => package::build(&mut tools),
        Command::Bench { names } => bench::measure(&mut tools, &names),
        Command::Hosts { names } => steps::hosts(&mut tools, &names),
        Command::Stage => page::stage(&mut tools),
        Command::Serve { release, port } => page::serve(&mut tools, release, port),
        Command::Figures => figures::draw(&tools, figures::Build::Own, "docs", &tools.root().join("docs")),
        Command::Gallery => steps::gallery(&mut tools),
        Command::Tools => {
            tools.for_release()?;
            tools.for_manual()?;
            tools.for_browser()
        }
    }
}
