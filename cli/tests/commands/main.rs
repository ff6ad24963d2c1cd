//! The command line as a user runs it. All commands share one test binary, which is linked once.

mod authored;
mod challenge;
mod conventions;
mod explanations;
mod figures;
mod find;
mod gif;
mod import;
mod lesson;
mod link;
mod manual;
mod predict;
mod render;
mod ring;
mod run;
mod swarm;
mod tutorial;

use std::io::Write;
use std::process::{Command, Output, Stdio};

fn command(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringside"));
    command.args(args).env_remove("CLICOLOR_FORCE").env_remove("NO_COLOR");
    command
}

fn ringside(args: &[&str]) -> Output {
    command(args).output().expect("the binary was built for this test")
}

/// Runs a command with `input` on its standard input.
fn piped(args: &[&str], input: &[u8]) -> Output {
    let child = command(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let mut child = child.expect("the binary was built for this test");
    child.stdin.take().expect("it is piped").write_all(input).expect("the command reads its input");
    child.wait_with_output().expect("the command ends")
}

/// What a command prints for `input`. It must print something.
fn stdout(args: &[&str], input: &str) -> String {
    let output = piped(args, input.as_bytes());
    assert!(!output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stdout).expect("it prints text")
}

/// The text of a file in `inputs/`.
fn input(name: &str) -> String {
    std::fs::read_to_string(format!("{}/tests/inputs/{name}", env!("CARGO_MANIFEST_DIR")))
        .expect("the file exists")
}

/// The path of a built-in scenario's file.
fn builtin_file(name: &str) -> String {
    let path = |folder| format!("{}/../static/scenarios/{folder}{name}.toml", env!("CARGO_MANIFEST_DIR"));
    Some(path("")).filter(|path| std::path::Path::new(path).exists()).unwrap_or_else(|| path("superseded/"))
}
