//! The tools that are Rust programs: the wasm-bindgen command line, mdBook and geckodriver.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::archive::Archive;
use super::{Toolbox, is_version, on_path};
use crate::failure::Failure;
use crate::steps::run;

/// Settings that leave the compiler the least code to generate.
const QUICK_BUILD: [(&str, &str); 4] = [
    ("CARGO_PROFILE_DEV_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_DEV_DEBUG", "0"),
    ("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false"),
    ("CARGO_PROFILE_DEV_OVERFLOW_CHECKS", "false"),
];

/// A Rust program at one version.
#[derive(Debug)]
pub(super) struct Crate {
    /// Name on the registry.
    name: &'static str,
    /// The name of its folder in the cache.
    folder: &'static str,
    version: String,
    /// The names of the programs it installs, without the extension of the platform.
    programs: &'static [&'static str],
    /// Why it is needed, after "it".
    why: &'static str,
    /// Its release archive for this platform, if there is one.
    archive: Option<Archive>,
    /// Options of `cargo install` beside the version.
    options: &'static [&'static str],
}

/// Geckodriver, which drives Firefox.
pub(super) fn geckodriver() -> Crate {
    Crate {
        name: "geckodriver",
        folder: "geckodriver",
        version: "0.37.1".to_owned(),
        programs: &["geckodriver"],
        why: "drives Firefox",
        archive: None,
        options: &["--locked"],
    }
}

/// mdBook, with search and without its server. Its releases publish no checksum, so it is built from source.
pub(super) fn mdbook() -> Crate {
    Crate {
        name: "mdbook",
        folder: "mdbook",
        version: "0.5.4".to_owned(),
        programs: &["mdbook"],
        why: "builds the manual",
        archive: None,
        options: &["--locked", "--no-default-features", "--features=search"],
    }
}

/// The wasm-bindgen command line, at the version of the library: they only work together.
///
/// # Errors
/// When `Cargo.lock` does not name the library.
pub(super) fn wasm_bindgen(root: &Path) -> Result<Crate, Failure> {
    let file = root.join("Cargo.lock");
    let lock = fs::read_to_string(&file)
        .map_err(|error| Failure::unusable(format!("cannot read {}: {error}", file.display())))?;
    let version = locked(&lock, "wasm-bindgen")
        .ok_or_else(|| Failure::unusable(format!("{} does not name wasm-bindgen", file.display())))?;
    let archive = platform().map(|platform| {
        let base = "https://github.com/wasm-bindgen/wasm-bindgen/releases/download";
        Archive { url: format!("{base}/{version}/wasm-bindgen-{version}-{platform}.tar.gz") }
    });
    Ok(Crate {
        name: "wasm-bindgen-cli",
        folder: "wasm-bindgen",
        version,
        programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
        why: "makes the glue between the page and its wasm, and runs the wasm tests",
        archive,
        // Without --locked: the lock file it is published with does not build with every compiler.
        // The default feature is TLS.
        options: &["--no-default-features"],
    })
}

impl Crate {
    /// Makes the programs available to later commands.
    ///
    /// # Errors
    /// When none of the four sources works; see the parent module.
    pub(super) fn ready(&self, tools: &mut Toolbox) -> Result<(), Failure> {
        let place = tools.place(self.folder, &self.version);
        let bin = place.join("bin");
        if tools.folders.contains(&bin) {
            return Ok(());
        }
        if self.programs.iter().all(|name| on_path(name).is_some_and(|file| is_version(&file, &self.version)))
        {
            println!("{} {}: on the search path", self.folder, self.version);
            return Ok(());
        }
        let good = |folder: &Path| self.lies_in(&folder.join("bin"));
        if !good(&place)
            && !tools.fill(&place, good, |draft| self.download(draft))
            && !tools.fill(&place, good, |draft| self.compile(draft))
        {
            let options = self.options.join(" ");
            let command = format!("cargo install {} --version {} {options}", self.name, self.version);
            return Err(Failure::missing(
                &format!("{} {}", self.folder, self.version),
                self.why,
                command.trim_end(),
            ));
        }
        println!("{} {}: in {}", self.folder, self.version, bin.display());
        tools.folders.push(bin);
        Ok(())
    }

    /// Whether all programs are in `folder` and report the right version.
    fn lies_in(&self, folder: &Path) -> bool {
        self.programs.iter().all(|name| is_version(&program(folder, name), &self.version))
    }

    /// Installs the release archive.
    fn download(&self, draft: &Path) -> bool {
        let Some(archive) = &self.archive else { return false };
        let report =
            |failure: &Failure| println!("cannot use the prebuilt {}: {}", self.folder, failure.message);
        archive.install(&draft.join("bin")).inspect_err(report).is_ok()
    }

    /// Builds from source.
    fn compile(&self, draft: &Path) -> bool {
        println!("{} {}: building it from source, once", self.folder, self.version);
        let mut command = Command::new("cargo");
        command.args(["install", self.name, "--version", &self.version, "--debug"]).args(self.options);
        command.arg("--root").arg(draft).current_dir(draft).stdin(Stdio::null());
        command.args(self.programs.iter().flat_map(|name| ["--bin", name])).envs(QUICK_BUILD);
        run(command).is_ok()
    }
}

/// The program called `name` in `folder`, with the extension of the platform.
fn program(folder: &Path, name: &str) -> PathBuf {
    folder.join(name).with_extension(std::env::consts::EXE_EXTENSION)
}

/// The name of this machine's platform in release archives.
fn platform() -> Option<String> {
    let arch = std::env::consts::ARCH;
    if !["x86_64", "aarch64"].contains(&arch) {
        return None;
    }
    match std::env::consts::OS {
        "linux" if arch == "aarch64" => Some(format!("{arch}-unknown-linux-gnu")),
        "linux" => Some(format!("{arch}-unknown-linux-musl")),
        "macos" => Some(format!("{arch}-apple-darwin")),
        // Windows on Arm runs these, too.
        "windows" => Some("x86_64-pc-windows-msvc".to_owned()),
        _ => None,
    }
}

/// The version of the package `name` in the text of a lock file.
fn locked(lock: &str, name: &str) -> Option<String> {
    let entry = format!("name = \"{name}\"");
    let mut lines = lock.lines().skip_while(|line| *line != entry);
    lines.nth(1)?.strip_prefix("version = \"")?.strip_suffix('"').map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_is_that_of_the_very_package() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"0.1.0\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.130\"\nsource = \"r\"\n";
        assert_eq!(locked(lock, "wasm-bindgen").as_deref(), Some("0.2.130"));
        assert_eq!(locked(lock, "wasm"), None);
    }
}
