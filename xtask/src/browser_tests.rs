//! Choosing and running the tests of `tests/browser.rs`. They are chosen from the program's own list, because Cargo passes
//! when a filter matches no test.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use crate::failure::Failure;
use crate::libtest;
use crate::page::Profile;
use crate::tools::{Engine, Toolbox};

/// What only some tests need. Such a test names it in the reason of its `#[ignore]`.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Need {
    Release,
    Manual,
    Python,
    Engine(Engine),
}

impl Need {
    const fn words(self) -> &'static str {
        match self {
            Self::Release => "the release build",
            Self::Manual => "the manual",
            Self::Python => "Python",
            Self::Engine(engine) => engine.name(),
        }
    }
}

/// The browser tests, each by its path, such as `hosts::plain::frame`.
#[derive(Debug)]
pub(crate) struct BrowserTests {
    /// Each test with the reason why it is ignored.
    all: BTreeMap<String, String>,
    chosen: BTreeSet<String>,
    /// The page on which they will run.
    page: Profile,
}

impl BrowserTests {
    /// Compiles the tests. None is chosen yet.
    ///
    /// # Errors
    /// When they do not compile.
    pub(crate) fn list(tools: &Toolbox, page: Profile) -> Result<Self, Failure> {
        // `--list` omits the reasons. With `--bench`, the program runs no test, and prints each as ignored.
        Ok(Self::of(
            &libtest::printed(command(tools, page).args(["--ignored", "--bench", "--format=pretty"]))?,
            page,
        ))
    }

    fn of(list: &str, page: Profile) -> Self {
        let ignored = |line| {
            let (path, outcome) = libtest::outcome(line)?;
            Some((path.to_owned(), outcome.strip_prefix("ignored")?.to_owned()))
        };
        Self { all: list.lines().filter_map(ignored).collect(), chosen: BTreeSet::new(), page }
    }

    /// Adds the tests of a suite: those with one of `names` as a module or as their own name, or else all.
    ///
    /// # Errors
    /// When the suite or a name has no test.
    pub(crate) fn choose(&mut self, suite: &str, names: &[&str]) -> Result<(), Failure> {
        let has = |path: &str, name: &str| path.split("::").any(|part| part == name);
        let tests: Vec<_> = self.all.keys().filter(|path| path.split("::").next() == Some(suite)).collect();
        let names = if names.is_empty() { &[suite] } else { names };
        if let Some(name) = names.iter().find(|name| !tests.iter().any(|path| has(path, name))) {
            return Err(Failure::unusable(format!("{suite} has no test {name}; see: cargo xtask --help")));
        }
        self.chosen
            .extend(tests.into_iter().filter(|path| names.iter().any(|name| has(path, name))).cloned());
        Ok(())
    }

    /// Adds the tests of all suites but these, so that a new suite runs without being listed.
    pub(crate) fn choose_all_but(&mut self, suites: &[&str]) {
        let is_wanted =
            |path: &&String| !path.split_once("::").is_some_and(|(suite, _)| suites.contains(&suite));
        self.chosen.extend(self.all.keys().filter(is_wanted).cloned());
    }

    /// Adds the tests that have `name` in their path, in whole parts: `e2e::lessons`, `lessons` or a test's own name.
    ///
    /// # Errors
    /// When there is no such test.
    pub(crate) fn choose_path(&mut self, name: &str) -> Result<(), Failure> {
        let parts = format!("::{}::", name.trim_end_matches("::"));
        let tests: Vec<_> = self.all.keys().filter(|test| format!("::{test}::").contains(&parts)).collect();
        if tests.is_empty() {
            return Err(Failure::unusable(format!(
                "there is no browser test {name}; write a test's whole name, or a module such as e2e::lessons"
            )));
        }
        self.chosen.extend(tests.into_iter().cloned());
        Ok(())
    }

    /// Whether a chosen test has this need.
    pub(crate) fn need(&self, need: Need) -> bool {
        self.chosen.iter().any(|test| self.all[test].contains(need.words()))
    }

    /// Leaves out the tests that have this need, and returns a line about each, which ends with `advice`.
    ///
    /// # Errors
    /// When no test remains.
    pub(crate) fn skip(&mut self, need: Need, advice: &str) -> Result<Vec<String>, Failure> {
        let skipped = self.chosen.extract_if(.., |test| self.all[test].contains(need.words()));
        let lines: Vec<_> = skipped.map(|test| format!("{test} needs {}; {advice}", need.words())).collect();
        match lines.first() {
            Some(line) if self.chosen.is_empty() => Err(Failure::unusable(line)),
            _ => Ok(lines),
        }
    }

    /// Runs the chosen tests on the page in the folder `site`.
    ///
    /// # Errors
    /// When one fails.
    pub(crate) fn run(&self, tools: &Toolbox, site: &Path) -> Result<(), Failure> {
        // A browser often waits for its next frame, so there is work for one more than there are cores.
        let browsers = std::thread::available_parallelism().map_or(1, usize::from) + 1;
        let mut command = command(tools, self.page);
        command.arg(format!("--test-threads={browsers}"));
        // The shorter list keeps the command readable.
        let skipped: Vec<_> = self.all.keys().filter(|path| !self.chosen.contains(*path)).collect();
        if skipped.len() < self.chosen.len() {
            command.args(skipped.iter().map(|path| format!("--skip={path}")));
        } else {
            command.args(&self.chosen);
        }
        libtest::run(command.args(["--ignored", "--exact"]).env("RINGSIDE_DIST", site)).map(drop)
    }
}

/// Options of Cargo with which the browser tests compile quickly after an edit in `scene` or in a test. Core and simulator remain
/// those of the native tests.
pub(crate) fn quick_to_rebuild() -> impl Iterator<Item = String> {
    ["scene", "tests"].into_iter().flat_map(|name| {
        ["opt-level=0", "codegen-units=1024"]
            .map(|setting| format!("--config=profile.test.package.ringside-{name}.{setting}"))
    })
}

fn command(tools: &Toolbox, page: Profile) -> Command {
    // With one package alone Cargo would choose other features than for the native tests, and build everything again.
    let mut cargo = tools.cargo(["test", "--locked", "--workspace", "--test", "browser"]);
    if page == Profile::Debug {
        cargo.args(quick_to_rebuild());
    }
    cargo.arg("--");
    cargo
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIST: &str = "test e2e::plain ... ignored, needs dist/\n\
                        test hosts::plain::frame ... ignored, needs the release build and Chromium\n\
                        test newer::bare ... ignored\n\
                        test hosts::sphinx ... ignored, needs dist/, the manual and Python\n";

    #[test]
    fn a_new_suite_runs_even_if_its_tests_give_no_reason() {
        let mut tests = BrowserTests::of(LIST, Profile::Release);
        tests.choose_all_but(&["hosts"]);
        assert_eq!(tests.chosen.iter().collect::<Vec<_>>(), ["e2e::plain", "newer::bare"]);
    }

    #[test]
    fn only_what_a_chosen_test_names_is_needed() {
        let mut tests = BrowserTests::of(LIST, Profile::Debug);
        tests.choose_path("e2e::").unwrap();
        assert!(!tests.need(Need::Manual));
        tests.choose_path("sphinx").unwrap();
        assert!(tests.need(Need::Manual) && !tests.need(Need::Engine(Engine::Firefox)));
    }

    #[test]
    fn a_skipped_test_is_named_and_skipping_all_is_an_error() {
        let skip = |name| {
            let mut tests = BrowserTests::of(LIST, Profile::Debug);
            tests.choose_path(name).unwrap();
            tests.skip(Need::Release, "build it")
        };
        let line = "hosts::plain::frame needs the release build; build it";
        assert_eq!(skip("hosts").unwrap(), [line]);
        assert_eq!(skip("frame"), Err(Failure::unusable(line)));
    }

    #[test]
    fn a_name_without_a_test_is_an_error() {
        let mut tests = BrowserTests::of(LIST, Profile::Debug);
        for (suite, names) in [("hosts", &["sphinx", "typo"][..]), ("hosts", &["sphin"]), ("typo", &[])] {
            assert_eq!(tests.choose(suite, names).expect_err("nothing would run").status, 2);
        }
        tests.choose("hosts", &["plain"]).expect("it has a test");
        assert_eq!(tests.chosen.iter().collect::<Vec<_>>(), ["hosts::plain::frame"]);
        tests.choose("hosts", &[]).expect("it has tests");
        assert_eq!(tests.chosen.len(), 2);
        assert!(tests.choose_path("e2e::pl").is_err());
        tests.choose_path("e2e").expect("it has a test");
        assert_eq!(tests.chosen.len(), 3);
    }
}
