//! The command line of xtask.

use lexopt::prelude::*;

use crate::checks::Scope;
use crate::failure::Failure;
use crate::page::Profile;

/// What `cargo xtask --help` prints.
pub(crate) const USAGE: &str = "\
Builds, serves and tests Ringside. Installs the tools it lacks into a cache of its own.

usage: cargo xtask COMMAND

  serve [--release] [--port N]  build the page and serve it at http://127.0.0.1:8080/; its manual follows
  test [--quick]                all lints and tests; --quick leaves out the page, its scripts and the browsers
  test --only STEP [TEST]...    one of its steps; of native and browser, also single tests or modules
  test --only browser --debug [TEST]...
                                browser tests on the page of serve, which is quick to build
  build                         the page to host and its manual, into dist/
  manual                        only the manual again, into dist/manual/
  package                       the npm package, the site as a zip and the command line, into target/package/
  bench [NAME]...               what the page and the simulator cost: load, native, growth, search, guarantees,
                                small, large, editor, seeks, lessons, traffic, manual, stills, wasm, peers; all by default
  hosts [NAME]...               the player inside docusaurus, mdbook, mkdocs, reveal, sphinx, starlight, vitepress, react, vue; all by default
  figures                       the manual's chart of a prediction, into docs/
  gallery                       every view of the page in both themes and two sizes, into target/gallery
  tools                         install the tools and say where they are

Environment: RINGSIDE_TOOLS (folder of the cache; default ~/.cache/ringside), CHROME and CHROMEDRIVER (paths of
a browser and its driver).
";

/// The default port of `serve`.
const PORT: u16 = 8080;

/// A parsed command line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Command {
    /// Print the usage.
    Help,
    /// The lints and tests.
    Test(Scope),
    /// The page to host.
    Build,
    /// The same page, for `test`, which calls this.
    BuildForTests,
    /// The manual of the page that is built.
    Manual,
    /// The files of a release.
    Package,
    /// The benchmarks.
    Bench {
        /// Their names; none for all.
        names: Vec<String>,
    },
    /// The player inside documentation tools.
    Hosts {
        /// Their names; none for all.
        names: Vec<String>,
    },
    /// The page, for trunk, which calls this.
    Stage,
    /// The page, rebuilt when a file changes.
    Serve {
        /// Whether the page is optimised, as it is for hosting.
        release: bool,
        /// TCP port on the loopback interface.
        port: u16,
    },
    /// Pictures of the documents.
    Figures,
    /// Pictures of the page.
    Gallery,
    /// Only install.
    Tools,
}

/// Reads a command line.
///
/// # Errors
/// Says which word is not understood, or which value is out of range.
pub(crate) fn parse(mut parser: lexopt::Parser) -> Result<Command, Failure> {
    let wrong = |error: lexopt::Error| Failure::unusable(format!("{error}; see: cargo xtask --help"));
    let mut command = None;
    while let Some(argument) = parser.next().map_err(wrong)? {
        command = Some(match (command, argument) {
            (_, Short('h') | Long("help")) => return Ok(Command::Help),
            (None, Value(word)) => named(&word.to_string_lossy())?,
            (Some(Command::Test(Scope::All | Scope::Quick)), Long("quick")) => Command::Test(Scope::Quick),
            (Some(Command::Test(Scope::All)), Long("only")) => {
                let step = parser.value().and_then(|value| value.string()).map_err(wrong)?;
                Command::Test(Scope::Only { step, tests: Vec::new(), page: Profile::Release })
            }
            (Some(Command::Test(Scope::Only { step, mut tests, page })), Value(test)) => {
                tests.push(test.to_string_lossy().into_owned());
                Command::Test(Scope::Only { step, tests, page })
            }
            (Some(Command::Test(Scope::Only { step, tests, .. })), Long("debug")) => {
                Command::Test(Scope::Only { step, tests, page: Profile::Debug })
            }
            (Some(Command::Test(_)), Long("debug")) => {
                return Err(wrong("--debug follows --only browser".into()));
            }
            (Some(Command::Serve { port, .. }), Long("release")) => Command::Serve { release: true, port },
            (Some(Command::Serve { release, .. }), Long("port")) => {
                let port = parser.value().and_then(|value| value.parse()).map_err(wrong)?;
                Command::Serve { release, port }
            }
            (Some(Command::Bench { mut names }), Value(name)) => {
                names.push(name.to_string_lossy().into_owned());
                Command::Bench { names }
            }
            (Some(Command::Hosts { mut names }), Value(name)) => {
                names.push(name.to_string_lossy().into_owned());
                Command::Hosts { names }
            }
            (_, other) => return Err(wrong(other.unexpected())),
        });
    }
    Ok(command.unwrap_or(Command::Help))
}

/// The command called `word`, without any option.
fn named(word: &str) -> Result<Command, Failure> {
    Ok(match word {
        "help" => Command::Help,
        "test" => Command::Test(Scope::All),
        "build" => Command::Build,
        "build-for-tests" => Command::BuildForTests,
        "manual" => Command::Manual,
        "package" => Command::Package,
        "bench" => Command::Bench { names: Vec::new() },
        "hosts" => Command::Hosts { names: Vec::new() },
        "serve" => Command::Serve { release: false, port: PORT },
        "stage" => Command::Stage,
        "figures" => Command::Figures,
        "gallery" => Command::Gallery,
        "tools" => Command::Tools,
        _ => return Err(Failure::unusable(format!("there is no command {word}; see: cargo xtask --help"))),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(words: &[&str]) -> Result<Command, Failure> {
        parse(lexopt::Parser::from_args(words))
    }

    #[test]
    fn options_follow_their_command() {
        assert_eq!(read(&["test", "--quick"]), Ok(Command::Test(Scope::Quick)));
        let only = |page| {
            Ok(Command::Test(Scope::Only { step: "browser".to_owned(), tests: vec!["e2e".to_owned()], page }))
        };
        assert_eq!(read(&["test", "--only", "browser", "e2e"]), only(Profile::Release));
        assert_eq!(read(&["test", "--only", "browser", "--debug", "e2e"]), only(Profile::Debug));
        assert_eq!(read(&["test", "--only", "browser", "e2e", "--debug"]), only(Profile::Debug));
        let names = vec!["small".to_owned(), "seeks".to_owned()];
        assert_eq!(read(&["bench", "small", "seeks"]), Ok(Command::Bench { names }));
        assert_eq!(read(&["serve"]), Ok(Command::Serve { release: false, port: 8080 }));
        assert_eq!(
            read(&["serve", "--port", "9000", "--release"]),
            Ok(Command::Serve { release: true, port: 9000 })
        );
        assert_eq!(read(&[]), Ok(Command::Help));
    }

    #[test]
    fn what_is_not_understood_is_said_with_status_2() {
        for words in [
            &["build", "--quick"][..],
            &["serve", "--port", "70000"],
            &["paint"],
            &["test", "twice"],
            &["test", "--debug"],
        ] {
            let failure = read(words).expect_err("not a call of xtask");
            assert_eq!(failure.status, 2, "{words:?}");
            assert!(failure.message.ends_with("see: cargo xtask --help"), "{}", failure.message);
        }
    }
}
