//! The tools that build and test the page, each at one version.
//!
//! Of each Rust program, the first that works is taken, in this order:
//! 1. the right version on the search path: it is the user's own, and costs nothing;
//! 2. the cache, which outlives a clone and is shared by all of them;
//! 3. the project's own release archive: seconds, where its host can be reached;
//! 4. a build from source, unoptimised: slower, but it needs only the registry that Cargo needs anyway. An
//!    optimised build takes more than twice as long, and these tools run for seconds.
//!
//! A fetched tool must report its version before it is moved into the cache, so a partial download is never used.

pub(crate) mod apt;
mod archive;
mod crates;
mod engines;
mod npm;
pub(crate) mod python;

use std::env;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use cargo_metadata::MetadataCommand;

use crate::chromium;
use crate::failure::Failure;
use crate::steps::run;

pub(crate) use engines::Engine;
pub(crate) use npm::NPM;

/// The target of the page.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Where the tools are, and the environment that commands need to find them.
#[derive(Debug)]
pub(crate) struct Toolbox {
    root: PathBuf,
    cache: PathBuf,
    folders: Vec<PathBuf>,
    variables: Vec<(&'static str, OsString)>,
    ready: Ready,
}

/// What has been made ready by this process.
#[derive(Debug, Default)]
struct Ready {
    rust: bool,
    wasm_opt: Option<PathBuf>,
    browser: bool,
}

impl Toolbox {
    /// The toolbox of this clone; nothing is installed yet.
    ///
    /// # Errors
    /// When there is neither `RINGSIDE_TOOLS` nor `XDG_CACHE_HOME` nor a home folder to keep a cache in.
    pub(crate) fn open() -> Result<Self, Failure> {
        // Clones may share a target folder, and with it this program. Cargo says from which clone it was called.
        let own = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
        let root = Path::new(&own).parent().expect("xtask/ lies in the root").to_owned();
        let set = |name| env::var_os(name).filter(|value: &OsString| !value.is_empty()).map(PathBuf::from);
        let cache = set("RINGSIDE_TOOLS")
            .or_else(|| set("XDG_CACHE_HOME").map(|base| base.join("ringside")))
            .or_else(|| env::home_dir().map(|home| home.join(".cache").join("ringside")))
            .ok_or_else(|| {
                Failure::unusable("there is no folder to keep tools in; set RINGSIDE_TOOLS to one")
            })?;
        Ok(Self { root, cache, folders: Vec::new(), variables: Vec::new(), ready: Ready::default() })
    }

    /// The root of the clone.
    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// Cargo's target folder, which a user may have moved.
    ///
    /// # Errors
    /// When Cargo cannot read the workspace.
    pub(crate) fn target(&self) -> Result<PathBuf, Failure> {
        let metadata = MetadataCommand::new().current_dir(&self.root).no_deps().exec();
        Ok(metadata.map_err(|error| Failure::failed(error.to_string()))?.target_directory.into())
    }

    /// Makes ready what comes with the Rust toolchain: formatter, linter, the standard library for wasm32.
    ///
    /// # Errors
    /// Names the missing part and the command that gets it.
    pub(crate) fn for_rust(&mut self) -> Result<(), Failure> {
        if self.ready.rust {
            return Ok(());
        }
        for (part, program) in [("rustfmt", "cargo-fmt"), ("clippy", "cargo-clippy")] {
            if !works(Path::new(program)) && !rustup(&["component", "add", part]) {
                let command = format!("rustup component add {part}");
                return Err(Failure::missing(part, "is one of the checks", &command));
            }
        }
        if !has_wasm() {
            rustup(&["target", "add", WASM]);
        }
        if !has_wasm() {
            let command = format!("rustup target add {WASM}");
            return Err(Failure::missing(
                &format!("Rust's {WASM} target"),
                "is what the page runs on",
                &command,
            ));
        }
        println!("Rust's {WASM} target: installed");
        self.ready.rust = true;
        Ok(())
    }

    /// Makes ready the tools that build the page.
    ///
    /// # Errors
    /// Names the missing tool, why it is needed and the command that gets it.
    pub(crate) fn for_page(&mut self) -> Result<(), Failure> {
        self.for_rust()?;
        crates::wasm_bindgen(&self.root)?.ready(self)
    }

    /// Makes ready the tools that build the page for hosting: the same, and the one that makes its wasm small.
    ///
    /// # Errors
    /// As [`Toolbox::for_page`].
    pub(crate) fn for_release(&mut self) -> Result<(), Failure> {
        self.for_page()?;
        if self.ready.wasm_opt.is_none() {
            self.ready.wasm_opt = Some(npm::wasm_opt(self)?);
        }
        Ok(())
    }

    /// Makes mdBook ready.
    ///
    /// # Errors
    /// As [`Toolbox::for_page`].
    pub(crate) fn for_manual(&mut self) -> Result<(), Failure> {
        crates::mdbook().ready(self)
    }

    /// A call of wasm-opt, which [`Toolbox::for_release`] has made ready.
    pub(crate) fn wasm_opt(&self) -> Command {
        Command::new(self.ready.wasm_opt.as_ref().expect("the tools of a release are ready"))
    }

    /// Makes ready the tools that test the page in a browser.
    ///
    /// # Errors
    /// Names the missing tool, why it is needed and the command that gets it.
    pub(crate) fn for_browser(&mut self) -> Result<(), Failure> {
        if self.ready.browser {
            return Ok(());
        }
        crates::wasm_bindgen(&self.root)?.ready(self)?;
        // A copy beside the build, so that the tests find it without xtask, too.
        let axe = self.root.join("target").join("axe.min.js");
        copy(&npm::axe(self)?, &axe)?;
        self.variables.push(("RINGSIDE_AXE", axe.into_os_string()));
        self.for_chromium()?;
        self.ready.browser = true;
        Ok(())
    }

    /// Makes Chromium and its driver known to later commands.
    fn for_chromium(&mut self) -> Result<(), Failure> {
        let found = chromium::find()?;
        println!("Chromium: {}, driver: {}", found.browser.display(), found.driver.display());
        let settings = self.root.join("target").join("webdriver.json");
        write(&settings, &capabilities(&found.browser))?;
        self.variables.extend([
            ("CHROME", found.browser.into_os_string()),
            ("CHROMEDRIVER", found.driver.into_os_string()),
            ("WASM_BINDGEN_TEST_WEBDRIVER_JSON", settings.into_os_string()),
        ]);
        Ok(())
    }

    /// Makes ready Chromium, and installs the system packages of the other browsers.
    ///
    /// # Errors
    /// Chromium is missing. The other browsers are optional.
    pub(crate) fn browsers(&mut self) -> Result<(), Failure> {
        self.for_chromium()?;
        Engine::ALL.into_iter().for_each(Engine::install);
        Ok(())
    }

    /// Makes ready Node.js and npm.
    ///
    /// # Errors
    /// They are missing or too old.
    pub(crate) fn for_npm(&self) -> Result<(), Failure> {
        npm::node("builds and checks the npm package")
    }

    /// Installs the locked dependencies of the npm package, and its development tools: TypeScript, the linter and Vite.
    ///
    /// # Errors
    /// When npm is missing or cannot get them.
    pub(crate) fn for_scripts(&self) -> Result<(), Failure> {
        self.for_editor()?;
        self.install_locked("web/package", "checks the JavaScript")
    }

    /// Installs CodeMirror and its bundler.
    ///
    /// # Errors
    /// When npm is missing or cannot get them.
    pub(crate) fn for_editor(&self) -> Result<(), Failure> {
        self.install_locked("web/editor", "is part of the Editor")
    }

    /// Installs the packages of a folder, unless that was done since their lock file last changed.
    fn install_locked(&self, folder: &str, why: &str) -> Result<(), Failure> {
        let changed =
            |file| fs::metadata(self.root.join(folder).join(file)).and_then(|file| file.modified()).ok();
        if changed("node_modules/.package-lock.json") >= changed("package-lock.json") {
            return Ok(());
        }
        self.for_npm()?;
        let mut npm = self.npm(["ci", "--include=dev", "--ignore-scripts", "--prefer-offline"]);
        run(npm.args(["--no-audit", "--no-fund"]).current_dir(self.root.join(folder))).map_err(|_| {
            Failure::missing(&format!("a package of {folder}"), why, &format!("npm ci --prefix {folder}"))
        })
    }

    /// A call of npm in the sources of the npm package.
    pub(crate) fn npm<const N: usize>(&self, arguments: [&str; N]) -> Command {
        let mut command = self.command(NPM);
        command.current_dir(self.root.join("web").join("package")).args(arguments);
        command
    }

    /// A call of Cargo in the root of the clone.
    pub(crate) fn cargo<const N: usize>(&self, arguments: [&str; N]) -> Command {
        let mut command = self.command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        command.current_dir(&self.root).args(arguments);
        // rustc allocates with jemalloc. With transparent huge pages it compiles about a tenth faster in a virtual machine.
        if cfg!(all(target_os = "linux", target_arch = "x86_64")) && env::var_os("MALLOC_CONF").is_none() {
            command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
        }
        command
    }

    /// A call of `program` that finds all tools.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let path = self.search_path();
        // The program itself is looked up along the new path: the standard library would take the old one.
        let own = self.folders.iter().map(|folder| folder.join(program.as_ref())).find(|file| file.is_file());
        let mut command = Command::new(own.as_deref().map_or(program.as_ref(), Path::as_os_str));
        command.env("PATH", path).envs(self.variables.iter().map(|(name, value)| (name, value)));
        command
    }

    /// The search path with the tools in front.
    fn search_path(&self) -> OsString {
        let old = env::var_os("PATH").unwrap_or_default();
        let folders = self.folders.iter().cloned().chain(env::split_paths(&old));
        env::join_paths(folders).unwrap_or(old)
    }

    /// The place of a tool in the cache, where its version is part of the name.
    fn place(&self, name: &str, version: &str) -> PathBuf {
        self.cache.join(format!("{name}-{version}"))
    }

    /// Calls `fill` on a temporary folder, and moves that to `place` only if it is then `good`. If two processes race, the
    /// first one's folder stays, since its tools may be running.
    fn fill(&self, place: &Path, good: impl Fn(&Path) -> bool, fill: impl FnOnce(&Path) -> bool) -> bool {
        let draft = self.cache.join(format!(".{}", std::process::id()));
        let filled = fs::create_dir_all(&draft).is_ok() && fill(&draft) && good(&draft);
        let there = filled && (fs::rename(&draft, place).is_ok() || good(place) || replaced(&draft, place));
        let _ = fs::remove_dir_all(&draft);
        there
    }
}

/// Moves a good folder over a bad one, as an interrupted older version may have left it.
fn replaced(draft: &Path, place: &Path) -> bool {
    fs::remove_dir_all(place).is_ok() && fs::rename(draft, place).is_ok()
}

/// Writes a file, creating its parent folders.
fn write(path: &Path, text: &str) -> Result<(), Failure> {
    let folder = path.parent().expect("a file lies in a folder");
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(path, text))
        .map_err(|error| Failure::failed(format!("{}: {error}", path.display())))
}

/// Copies a file, creating the parent folders of the copy.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<(), Failure> {
    let folder = to.parent().expect("a file lies in a folder");
    fs::create_dir_all(folder)
        .and_then(|()| fs::copy(from, to).map(drop))
        .map_err(|error| Failure::failed(format!("{}: {error}", to.display())))
}

/// The capabilities that the runner of wasm tests asks the driver for. The sandbox is off because it does not start as
/// root, and CI runs as root; the pages shown are our own. QUIC is off because the tests reach nothing but the loopback
/// interface.
fn capabilities(browser: &Path) -> String {
    let binary = browser.display().to_string().replace('\\', "\\\\").replace('"', "\\\"");
    format!(
        "{{\"goog:chromeOptions\": {{\"binary\": \"{binary}\", \"args\": [\"--headless=new\", \"--no-sandbox\", \
         \"--disable-gpu\", \"--disable-dev-shm-usage\", \"--disable-quic\"]}}}}\n"
    )
}

/// Whether the standard library for wasm32 is there.
fn has_wasm() -> bool {
    output("rustc", &["--print", "target-libdir", "--target", WASM])
        .is_some_and(|folder| Path::new(folder.trim()).is_dir())
}

/// Runs rustup, if there is one.
fn rustup(arguments: &[&str]) -> bool {
    let mut command = Command::new("rustup");
    command.args(arguments).stdin(Stdio::null());
    on_path("rustup").is_some() && run(command).is_ok()
}

/// The first file called `name` along the search path.
pub(crate) fn on_path(name: &str) -> Option<PathBuf> {
    let path = env::var_os("PATH")?;
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&path).map(|folder| folder.join(&file)).find(|file| file.is_file())
}

/// Whether `program --version` succeeds.
pub(crate) fn works(program: &Path) -> bool {
    output(program, &["--version"]).is_some()
}

/// The standard output of a successful call; its other output is dropped.
pub(crate) fn output(program: impl AsRef<OsStr>, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy_owned(output.stdout))
}

/// Whether `program --version` has `version` as one of its words.
fn is_version(program: &Path, version: &str) -> bool {
    let names_it = |word: &str| word.trim_start_matches('v') == version;
    output(program, &["--version"]).is_some_and(|text| text.split_whitespace().any(names_it))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_good_folder_stays_and_a_broken_one_is_replaced() {
        let cache = env::temp_dir().join(format!("ringside-fill-{}", std::process::id()));
        let (root, place) = (cache.clone(), cache.join("tool-1"));
        let tools =
            Toolbox { root, cache, folders: Vec::new(), variables: Vec::new(), ready: Ready::default() };
        let good = |folder: &Path| folder.join("whole").is_file();
        let fill = |by: &'static str| {
            tools.fill(&place, good, |draft| {
                fs::write(draft.join("by"), by).is_ok() && fs::write(draft.join("whole"), "").is_ok()
            })
        };
        let by = || fs::read_to_string(place.join("by")).unwrap();

        fs::create_dir_all(&place).unwrap();
        fs::write(place.join("by"), "an interrupted one").unwrap();
        assert!(fill("the first"));
        assert_eq!(by(), "the first");
        assert!(fill("the second"));
        assert_eq!(by(), "the first");
        assert!(!tools.fill(&place, good, |_| true), "an empty folder is not good");
        fs::remove_dir_all(&tools.cache).unwrap();
    }
}
