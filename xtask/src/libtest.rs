//! Lists and runs Rust tests, and reads their outcomes from the output.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

use crate::failure::Failure;
use crate::steps::shown;

/// The paths of the tests that a `cargo test … --` command selects, whether they are ignored or not.
///
/// # Errors
/// When the tests do not compile.
pub(crate) fn list(command: &mut Command) -> Result<Vec<String>, Failure> {
    let listed = printed(command.args(["--list", "--format=terse"]))?;
    Ok(listed.lines().filter_map(|line| line.strip_suffix(": test")).map(str::to_owned).collect())
}

/// The standard output of a Cargo command. The compiler's progress stays visible.
///
/// # Errors
/// When the command fails.
pub(crate) fn printed(command: &mut Command) -> Result<String, Failure> {
    let line = shown(command);
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.map_err(|error| Failure::unusable(format!("cannot run {line}: {error}")))?;
    let text = String::from_utf8_lossy_owned(output.stdout);
    if output.status.success() {
        return Ok(text);
    }
    print!("{text}");
    Err(Failure::failed(format!("{}: {line}", output.status)))
}

/// The path of a test and its outcome, from a line such as `test a::b ... ok`.
pub(crate) fn outcome(line: &str) -> Option<(&str, &str)> {
    let (name, outcome) = line.trim_end().strip_prefix("test ")?.split_once(" ... ")?;
    Some((name.trim_end_matches(" - should panic"), outcome))
}

/// Runs a `cargo test` command with its output visible, and returns the paths of the tests that ran.
///
/// # Errors
/// When a test fails, with the names of those that did. Also when no test ran, which Cargo takes for success.
pub(crate) fn run(command: &mut Command) -> Result<Vec<String>, Failure> {
    let line = shown(command);
    println!("$ {line}");
    let unusable = |error: std::io::Error| Failure::unusable(format!("cannot run {line}: {error}"));
    let mut child = command.stdout(Stdio::piped()).spawn().map_err(unusable)?;
    let mut results = Results::default();
    for bytes in BufReader::new(child.stdout.take().expect("it is piped")).split(b'\n') {
        let printed = String::from_utf8_lossy_owned(bytes.map_err(unusable)?);
        println!("{printed}");
        results.read(&printed);
    }
    let status = child.wait().map_err(unusable)?;
    if !status.success() {
        return Err(Failure { tests: results.failed, ..Failure::failed(format!("{status}: {line}")) });
    }
    if results.ran.is_empty() {
        return Err(Failure::unusable(format!("no test matches: {line}")));
    }
    Ok(results.ran)
}

#[derive(Debug, Default)]
struct Results {
    ran: Vec<String>,
    failed: Vec<String>,
}

impl Results {
    fn read(&mut self, line: &str) {
        // On one thread, a test's own output can stand in the place of "ok".
        let Some((name, outcome)) = outcome(line).filter(|(_, outcome)| !outcome.starts_with("ignored"))
        else {
            return;
        };
        self.ran.push(name.to_owned());
        if outcome == "FAILED" {
            self.failed.push(name.to_owned());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_failed_tests_are_read_from_the_output() {
        let mut results = Results::default();
        let output = "test a::one ... ok\ntest a::two ... FAILED\r\ntest b ... ignored, needs dist/\n\
                      test c - should panic ... FAILED\ntest result: FAILED. 1 passed; 2 failed";
        output.split('\n').for_each(|line| results.read(line));
        assert_eq!(results.ran, ["a::one", "a::two", "c"]);
        assert_eq!(results.failed, ["a::two", "c"]);
    }
}
