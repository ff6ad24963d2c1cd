//! The steps of `cargo xtask test`, in order.

use crate::background::Background;
use crate::browser_tests::BrowserTests;
use crate::failure::Failure;
use crate::report::Report;
use crate::steps::run;
use crate::tools::{Toolbox, WASM, python};
use crate::{bench, libtest, page};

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
    },
}

#[derive(Debug)]
struct Step {
    /// Its name for `--only`.
    name: &'static str,
    what: &'static str,
    /// Its rough time on 2 cores: in a fresh clone, as `docs/contributing/testing.md` measures it, and when everything is compiled.
    minutes: [u32; 2],
    /// Whether `--quick` runs it.
    quick: bool,
    run: fn(&mut Run<'_>) -> Result<(), Failure>,
}

const STEPS: [Step; 9] = [
    Step {
        name: "setup",
        what: "tools, and a trial of the browser",
        minutes: [1, 0],
        quick: true,
        run: setup,
    },
    Step { name: "format", what: "rustfmt", minutes: [0, 0], quick: true, run: format },
    Step { name: "clippy", what: "lints, native and wasm32", minutes: [5, 0], quick: true, run: clippy },
    Step { name: "native", what: "the native tests", minutes: [10, 4], quick: true, run: native },
    Step { name: "docs", what: "rustdoc", minutes: [0, 0], quick: true, run: docs },
    Step {
        name: "page",
        what: "the page, built beside the steps above",
        minutes: [0, 0],
        quick: false,
        run: built_page,
    },
    Step {
        name: "scripts",
        what: "types and lints of the JavaScript",
        minutes: [0, 0],
        quick: false,
        run: scripts,
    },
    Step { name: "wasm", what: "the wasm tests", minutes: [1, 0], quick: false, run: wasm },
    Step {
        name: "browser",
        what: "the page and the player in browsers",
        minutes: [9, 9],
        quick: false,
        run: browser,
    },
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
            (Self::Only { step, tests }, _)
                if !tests.is_empty() && !["native", "browser"].contains(&&**step) =>
            {
                Err(Failure::unusable(format!("{step} takes no names of tests; native and browser do")))
            }
            _ => Ok(steps),
        }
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
    print!("{}", plan(&steps));
    let mut report = Report::of(steps.iter().map(|step| step.name).collect());
    let mut state = Run { tools, scope, page: None, skipped: Vec::new() };
    for step in steps {
        report.step(|| (step.run)(&mut state))?;
    }
    report.finish(&state.skipped)
}

/// The steps with their rough times, and how to run fewer.
fn plan(steps: &[&Step]) -> String {
    let row = |[cold, warm]: [u32; 2], name: &str, what: &str| {
        let [cold, warm] =
            [cold, warm].map(|minutes| if minutes == 0 { "<1".into() } else { minutes.to_string() });
        format!("{cold:>6} {warm:>6}  {name:<8} {what}\n")
    };
    let mut plan = "Rough minutes on 2 cores:\n first  later  step\n".to_owned();
    plan.extend(steps.iter().map(|step| row(step.minutes, step.name, step.what)));
    plan += &row([0, 1].map(|run| steps.iter().map(|step| step.minutes[run]).sum()), "in all", "");
    plan + "--quick leaves out the page and the browsers; --only STEP runs one step.\n"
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

fn clippy(Run { tools, .. }: &mut Run<'_>) -> Result<(), Failure> {
    run(tools.cargo(["clippy", "--locked", "--workspace", "--all-targets", "--", "-D", "warnings"]))?;
    // Without libFuzzer itself, which needs a C++ compiler.
    run(tools.cargo(["clippy", "--locked", FUZZ, "--no-default-features", "--", "-D", "warnings"]))?;
    // Only a benchmark runs this package, so nothing else would notice that it no longer compiles.
    run(bench::on_peers(tools, ["check", "--locked"]))?;
    // Clippy also lints the packages of the workspace that these depend on: all that is compiled into the page.
    let wasm = ["clippy", "--locked", "--target", WASM, "--package=ringside-web", "--lib", "--bins"];
    run(tools.cargo(wasm).args(WASM_TESTS).args(["--", "-D", "warnings"]))
}

fn native(Run { tools, scope, .. }: &mut Run<'_>) -> Result<(), Failure> {
    let cargo = |kind| tools.cargo(["test", "--locked", "--workspace", "--no-fail-fast", kind]);
    // Without `--tests`, Cargo would also build the examples. A test includes one, and the page's build runs the other.
    libtest::run(cargo("--tests").arg("--").args(scope.tests()))?;
    if scope.tests().is_empty() { run(cargo("--doc")) } else { Ok(()) }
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
    if **scope != Scope::All {
        page::build_for_tests(tools)?;
        tools.for_scripts()?;
    }
    tools.for_browser()?;
    let engines = tools.engines();
    let mut tests = BrowserTests::list(tools)?;
    if !scope.tests().is_empty() {
        scope.tests().iter().try_for_each(|path| tests.choose_path(path))?;
        return tests.run(tools);
    }
    for suite in ["budget", "e2e", "embed", "manual"] {
        tests.choose(suite, &[])?;
    }
    for engine in ["firefox", "webkit"] {
        if engines.contains(&engine) {
            tests.choose("engines", &[engine])?;
        } else {
            skipped.push(format!(
                "{engine}: the browser or its driver is not installed; see docs/contributing/testing.md"
            ));
        }
    }
    // Sphinx is the quickest tool to install. `cargo xtask hosts` runs the others.
    tests.choose("hosts", &["plain", "package", "player_line", "schema", "sphinx"])?;
    tests.run(tools)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn only(step: &str, tests: &[&str]) -> Scope {
        Scope::Only { step: step.to_owned(), tests: tests.iter().map(|&test| test.to_owned()).collect() }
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
