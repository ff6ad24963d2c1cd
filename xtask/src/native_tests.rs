//! The native tests: those of plain `cargo test`, and the slow ones that it ignores.

use std::process::Command;

use crate::failure::Failure;
use crate::libtest;
use crate::tools::Toolbox;

/// The test programs of plain `cargo test`. Without this option, Cargo would also build the examples.
const USUAL: &[&str] = &["--tests"];
/// The program of the browser tests. Those of its tests that are not ignored need no page.
const BROWSER: &[&str] = &["--test=browser"];
/// All programs that could have a test, also those with `test = false`.
const EVERY: &[&str] = &["--lib", "--bins", "--test=*"];

/// Runs all native tests, and the examples in the documentation.
///
/// # Errors
/// When a test fails, or one that Cargo lists did not run.
pub(crate) fn run_all(tools: &Toolbox) -> Result<(), Failure> {
    let listed = list(tools)?;
    let mut ran = libtest::run(cargo(tools, USUAL).arg("--include-ignored"))?;
    ran.extend(libtest::run(&mut cargo(tools, BROWSER))?);
    all_ran(listed, &ran)?;
    libtest::run(cargo(tools, &["--doc"]).arg("--include-ignored")).map(drop)
}

/// Runs the native tests that have one of `names` in their path, slow or not.
///
/// # Errors
/// When a test fails, or a name matches none.
pub(crate) fn run_named(tools: &Toolbox, names: &[String]) -> Result<(), Failure> {
    let chosen = matching(list(tools)?, names)?;
    let in_browser = libtest::list(cargo(tools, BROWSER).arg("--ignored").args(names))?;
    let mut command = cargo(tools, EVERY);
    command.arg("--include-ignored").args(names).args(in_browser.iter().map(|path| format!("--skip={path}")));
    all_ran(chosen, &libtest::run(&mut command)?)
}

/// The paths of all native tests. Two programs may have the same path.
fn list(tools: &Toolbox) -> Result<Vec<String>, Failure> {
    let all = libtest::list(&mut cargo(tools, EVERY))?;
    Ok(without(all, &libtest::list(cargo(tools, BROWSER).arg("--ignored"))?))
}

fn cargo(tools: &Toolbox, programs: &[&str]) -> Command {
    let mut command = tools.cargo(["test", "--locked", "--workspace", "--no-fail-fast"]);
    command.args(programs).arg("--");
    command
}

fn matching(mut tests: Vec<String>, names: &[String]) -> Result<Vec<String>, Failure> {
    if let Some(name) = names.iter().find(|name| !tests.iter().any(|test| test.contains(*name))) {
        return Err(Failure::unusable(format!(
            "no native test has {name} in its path; list them with: cargo test -- --list"
        )));
    }
    tests.retain(|test| names.iter().any(|name| test.contains(name)));
    Ok(tests)
}

fn all_ran(listed: Vec<String>, ran: &[String]) -> Result<(), Failure> {
    let missing = without(listed, ran);
    if missing.is_empty() {
        return Ok(());
    }
    Err(Failure::failed(format!("Cargo lists these tests, but they did not run: {}", missing.join(", "))))
}

/// Removes one of `tests` for each of `others`.
fn without(mut tests: Vec<String>, others: &[String]) -> Vec<String> {
    for other in others {
        if let Some(at) = tests.iter().position(|test| test == other) {
            tests.remove(at);
        }
    }
    tests
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths(text: &str) -> Vec<String> {
        text.split_whitespace().map(str::to_owned).collect()
    }

    #[test]
    fn a_listed_test_must_run_even_if_another_program_has_its_path() {
        assert_eq!(all_ran(paths("a b a"), &paths("b a a")), Ok(()));
        let failure = all_ran(paths("a b a c"), &paths("b a")).unwrap_err();
        assert!(failure.message.ends_with("did not run: a, c"), "{}", failure.message);
    }

    #[test]
    fn each_name_must_match_a_test() {
        let tests = || paths("hints::one hints::two ring::one");
        assert_eq!(matching(tests(), &paths("two ring::")), Ok(paths("hints::two ring::one")));
        assert!(matching(tests(), &paths("hints rnig")).unwrap_err().message.contains("rnig"));
    }
}
