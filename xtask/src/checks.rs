//! The steps of `cargo xtask test`, in order.

use crate::background::Background;
use crate::browser_tests::{BrowserTests, Need};
use crate::failure::Failure;
use crate::page::Profile;
use crate::report::Report;
use crate::steps::run;
use crate::tools::{Engine, Toolbox, WASM, python};
use crate::{bench, native_tests, page};

/// The tests that also run as wasm. Test the page in `tests/e2e/` instead: here, all of it would be compiled once more.
const WASM_TESTS: [&str; 2] = ["--package=ringside-tests", "--test=parity"];
/// The fuzz targets, which are outside the workspace.
const FUZZ: &str = "--manifest-path=tests/fuzz/Cargo.toml";
/// Seconds a wasm test binary may take: the default of 20 is short for a cold browser on a busy machine.
const WASM_TEST_SECONDS: &str = "180";

/// Which steps run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Scope {
    All,
    /// The steps that need no browser.
    Quick,
    /// One step. If any tests are named, it runs only those.
    Only {
        step: String,
        tests: Vec<String>,
        /// The page on which browser tests run.
        page: Profile,
    },
}

#[derive(Debug)]
struct Step {
    /// Its name for `--only`.
    name: &'static str,
    what: &'static str,
    /// Whether `--quick` runs it.
    quick: bool,
    run: fn(&mut Run<'_>) -> Result<(), Failure>,
}

const STEPS: [Step; 9] = [
    Step { name: "setup", what: "tools, and a trial of the browser", quick: true, run: setup },
    Step { name: "format", what: "rustfmt", quick: true, run: format },
    Step { name: "clippy", what: "lints, native and wasm32", quick: true, run: clippy },
    Step { name: "native", what: "the native tests, also the slow ones", quick: true, run: native },
    Step { name: "docs", what: "rustdoc", quick: true, run: docs },
    Step { name: "page", what: "the page, built beside the steps above", quick: false, run: built_page },
    Step { name: "scripts", what: "types and lints of JavaScript and CSS", quick: false, run: scripts },
    Step { name: "wasm", what: "the wasm tests", quick: false, run: wasm },
    Step { name: "browser", what: "the page and the player in browsers", quick: false, run: browser },
];

/// The state that the steps share.
#[derive(Debug)]
struct Run<'a> {
    tools: &'a mut Toolbox,
    scope: &'a Scope,
    /// The build of the page, while it runs in the background.
    page: Option<Background>,
    /// Optional checks that did not run, for the summary.
    skipped: Vec<String>,
}

impl Scope {
    fn steps(&self) -> Result<Vec<&'static Step>, Failure> {
        let has = |step: &&Step| match self {
            Self::All => true,
            Self::Quick => step.quick,
            Self::Only { step: name, .. } => step.name == name,
        };
        let steps: Vec<_> = STEPS.iter().filter(has).collect();
        match (self, steps.first()) {
            (Self::Only { step, .. }, None) => {
                let names = STEPS.map(|step| step.name).join(", ");
                Err(Failure::unusable(format!("there is no step {step}; the steps are {names}")))
            }
            (Self::Only { step, page: Profile::Debug, .. }, _) if step != "browser" => {
                Err(Failure::unusable(format!("{step} takes no --debug; browser does")))
            }
            (Self::Only { step, tests, .. }, _)
                if !tests.is_empty() && !["native", "browser"].contains(&&**step) =>
            {
                Err(Failure::unusable(format!("{step} takes no names of tests; native and browser do")))
            }
            _ => Ok(steps),
        }
    }

    fn page(&self) -> Profile {
        if let Self::Only { page, .. } = self { *page } else { Profile::Release }
    }

    fn tests(&self) -> &[String] {
        if let Self::Only { tests, .. } = self { tests } else { &[] }
    }
}

/// Runs the steps of `scope`, and stops at the first that fails.
///
/// # Errors
/// The step that failed, or the tool that is missing.
pub(crate) fn test(tools: &mut Toolbox, scope: &Scope) -> Result<(), Failure> {
    let steps = scope.steps()?;
    if steps.len() > 1 {
        print!("{}", plan(&steps));
    }
    let mut report = Report::of(steps.iter().map(|step| step.name).collect(), scope.page());
    let mut state = Run { tools, scope, page: None, skipped: Vec::new() };
    for step in steps {
        report.step(|| (step.run)(&mut state))?;
    }
    report.finish(&state.skipped)
}

/// The steps, and how to run fewer.
fn plan(steps: &[&Step]) -> String {
    let rows: Vec<_> = steps.iter().map(|step| format!("  {:<8} {}\n", step.name, step.what)).collect();
    format!(
        "Steps:\n{}--quick leaves out the page and the browsers; --only STEP runs one step.\n\
         docs/contributing/testing.md has measured times.\n",
        rows.concat()
    )
}

/// Installs the system packages first, so that any question about them comes at the start.
fn setup(state: &mut Run<'_>) -> Result<(), Failure> {
    let tools = &mut *state.tools;
    tools.for_rust()?;
    if *state.scope == Scope::Quick {
        return Ok(());
    }
    tools.for_npm()?;
    python::ready()?;
    tools.browsers()?;
    let probe =
        ["run", "--quiet", "--locked", "--package=ringside-tests", "--no-default-features", "--bin=probe"];
    run(tools.cargo(probe)).map_err(|_| {
        Failure::unusable(
            "the tests cannot drive this Chromium; set CHROME and CHROMEDRIVER to a browser and a driver of the \
             same version, or use --quick",
        )
    })?;
    if *state.scope == Scope::All {
        // The page takes minutes on one core, so it is built beside the steps that need no page.
        state.page = Some(Background::start("build-for-tests", &tools.root().join("target"))?);
    }
    Ok(())
}

fn format(Run { tools, .. }: &mut Run<'_>) -> Result<(), Failure> {
    run(tools.cargo(["fmt", "--all", "--check"]))?;
    run(tools.cargo(["fmt", FUZZ, "--check"]))
}

fn clippy(Run { tools, skipped, .. }: &mut Run<'_>) -> Result<(), Failure> {
    // `--all-targets` leaves out a program with `test = false`.
    for targets in ["--all-targets", "--test=browser"] {
        run(tools.cargo(["clippy", "--locked", "--workspace", targets, "--", "-D", "warnings"]))?;
    }
    // Without libFuzzer itself, which needs a C++ compiler.
    run(tools.cargo(["clippy", "--locked", FUZZ, "--no-default-features", "--", "-D", "warnings"]))?;
    // Only a benchmark runs this package, so nothing else would notice that it no longer compiles.
    if cfg!(unix) {
        run(bench::on_peers(tools, ["check", "--locked"]))?;
    } else {
        skipped.push("bench/peers: madsim compiles only on Unix".to_owned());
    }
    // Clippy also lints the packages of the workspace that these depend on: all that is compiled into the page.
    let wasm = ["clippy", "--locked", "--target", WASM, "--package=ringside-web", "--lib", "--bins"];
    run(tools.cargo(wasm).args(WASM_TESTS).args(["--", "-D", "warnings"]))
}

fn native(Run { tools, scope, .. }: &mut Run<'_>) -> Result<(), Failure> {
    match scope.tests() {
        [] => native_tests::run_all(tools),
        names => native_tests::run_named(tools, names),
    }
}

fn docs(Run { tools, .. }: &mut Run<'_>) -> Result<(), Failure> {
    run(tools.cargo(["doc", "--locked", "--workspace", "--no-deps"]).env("RUSTDOCFLAGS", "-D warnings"))
}

fn built_page(state: &mut Run<'_>) -> Result<(), Failure> {
    state.page.take().map_or_else(|| page::build_for_tests(state.tools), Background::finish)
}

fn scripts(Run { tools, .. }: &mut Run<'_>) -> Result<(), Failure> {
    tools.for_scripts()?;
    run(tools.npm(["run", "check"]))
}

fn wasm(Run { tools, .. }: &mut Run<'_>) -> Result<(), Failure> {
    tools.for_browser()?;
    let mut cargo = tools.cargo(["test", "--locked", "--target", WASM]);
    // These tests are short, so optimising them would take longer than running them.
    cargo.args(
        ["core", "sim", "tests"]
            .map(|name| format!("--config=profile.test.package.ringside-{name}.opt-level=0")),
    );
    run(cargo.args(WASM_TESTS).env("WASM_BINDGEN_TEST_TIMEOUT", WASM_TEST_SECONDS))
}

fn browser(Run { tools, scope, skipped, .. }: &mut Run<'_>) -> Result<(), Failure> {
    tools.for_page()?;
    tools.for_scripts()?;
    // After a small edit, the page and the tests each keep only one core busy.
    let (tests, debug_page) = std::thread::scope(|threads| {
        let page = (scope.page() == Profile::Debug).then(|| threads.spawn(|| page::build_debug(tools)));
        let tests = chosen_browser_tests(tools, scope);
        (tests, page.map(|page| page.join().expect("a build does not panic")))
    });
    let mut tests = tests?;
    let debug_page = debug_page.transpose()?;
    if debug_page.is_some() {
        skipped.extend(tests.skip(Need::Release, "run it without --debug")?);
    }
    // A whole run has installed the system packages and built the page in earlier steps.
    let is_alone = **scope != Scope::All;
    for engine in Engine::ALL {
        let need = Need::Engine(engine);
        if tests.need(need) && is_alone {
            engine.install();
        }
        if tests.need(need) && !engine.ready(tools) {
            skipped.extend(
                tests.skip(need, "it or its driver is not installed, see docs/contributing/testing.md")?,
            );
        }
    }
    if tests.need(Need::Python) {
        python::ready()?;
    }
    tools.for_browser()?;
    if let Some(site) = debug_page {
        if tests.need(Need::Manual) {
            page::add_manual(tools, &site)?;
        }
        return tests.run(tools, &site);
    }
    if is_alone {
        page::build_for_tests(tools)?;
    }
    tests.run(tools, &tools.root().join("dist"))
}

/// The browser tests that a scope names. Without names, those of a whole run.
fn chosen_browser_tests(tools: &Toolbox, scope: &Scope) -> Result<BrowserTests, Failure> {
    let names = scope.tests();
    let mut tests = BrowserTests::list(tools, scope.page())?;
    names.iter().try_for_each(|name| tests.choose_path(name))?;
    if names.is_empty() {
        tests.choose_all_but(&["gallery", "hosts", "preview"]);
        // Sphinx is the quickest tool to install. `cargo xtask hosts` runs the others.
        tests.choose("hosts", &["plain", "package", "player_line", "schema", "sphinx"])?;
    }
    Ok(tests)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn only(step: &str, tests: &[&str]) -> Scope {
        Scope::Only {
            step: step.to_owned(),
            tests: tests.iter().map(|&test| test.to_owned()).collect(),
            page: Profile::Release,
        }
    }

    #[test]
    fn the_plan_lists_the_steps_that_will_run() {
        let plan = |scope: Scope| plan(&scope.steps().unwrap());
        assert!(STEPS.iter().all(|step| plan(Scope::All).contains(step.what)));
        assert!(plan(Scope::All).contains("--quick"));
        assert!(plan(Scope::Quick).contains("native tests") && !plan(Scope::Quick).contains("wasm tests"));
        assert!(!plan(only("browser", &["e2e::editor"])).contains("native tests"));
    }

    #[test]
    fn an_unknown_step_is_an_error_and_so_are_tests_for_a_step_without_any() {
        assert!(only("browsr", &[]).steps().unwrap_err().message.contains("wasm, browser"));
        assert_eq!(only("clippy", &["x"]).steps().unwrap_err().status, 2);
        let debug = Scope::Only { step: "native".to_owned(), tests: Vec::new(), page: Profile::Debug };
        assert!(debug.steps().unwrap_err().message.contains("--debug"));
    }

    #[test]
    fn the_jobs_of_the_workflow_run_each_step_once() {
        let lines = include_str!("../../.github/workflows/test.yml").lines();
        let lists = lines.filter_map(|line| line.split_once(", only: ")?.1.strip_suffix(" }"));
        let mut listed: Vec<&str> = lists.flat_map(str::split_whitespace).collect();
        let mut all = STEPS.map(|step| step.name);
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all);
    }
}
