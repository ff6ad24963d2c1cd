//! Building the page. `build`, `serve` and trunk's hook all call [`assemble`].
//!
//! xtask does not call trunk: where trunk cannot be downloaded, compiling it takes longer than all the rest.
//!
//! `build` adds the manual. `serve` builds that on a second thread once the page is served, and until then answers its URLs with a note
//! that reloads itself. A `<link rel="help">` tells the page that it has a manual. Trunk's hook and the npm package drop the lines of
//! `index.html` that link to it.

mod article;
mod editor;
mod manual;
mod scripts;
mod serve;
mod stills;
mod template;
mod wasm;

use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use crate::failure::Failure;
use crate::folders::Scratch;
use crate::tools::{Toolbox, WASM, copy};
use crate::{figures, folders, licences, preview, release};

pub(crate) use serve::serve;

/// The style sheets of `static/` that embeds fetch by name. Those of the page are joined into one.
const SHEETS_OF_EMBEDS: [&str; 2] = ["embed.css", "figure.css"];

/// How the page is built.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Quick to compile.
    Debug,
    /// As it is hosted: small, and with the licences.
    Release,
}

impl Profile {
    /// Installs the tools of a release or of a debug build, and returns that profile.
    fn ready(tools: &mut Toolbox, release: bool) -> Result<Self, Failure> {
        if release {
            tools.for_release().map(|()| Self::Release)
        } else {
            tools.for_page().map(|()| Self::Debug)
        }
    }
}

/// Builds the page to host into `dist/`, with the manual; its URLs are relative, so it works under any path.
///
/// # Errors
/// When a tool is missing or the page does not build.
pub(crate) fn build(tools: &mut Toolbox) -> Result<(), Failure> {
    build_with(tools, figures::Build::Own)
}

/// Builds the same page, for a caller that also compiles the tests.
///
/// # Errors
/// As [`build`].
pub(crate) fn build_for_tests(tools: &mut Toolbox) -> Result<(), Failure> {
    build_with(tools, figures::Build::OfTests)
}

/// Builds the page of `serve` for the browser tests, without the manual, and returns its folder. Call [`Toolbox::for_page`] first.
///
/// # Errors
/// As [`build`].
pub(crate) fn build_debug(tools: &Toolbox) -> Result<PathBuf, Failure> {
    // A running server empties its own folder at each change.
    let site = Scratch::DEBUG_PAGE.path(tools.root());
    assemble(tools, Profile::Debug, figures::Build::OfDebugTests, &site)?;
    Ok(site)
}

fn build_with(tools: &mut Toolbox, native: figures::Build) -> Result<(), Failure> {
    let (profile, dist) = (Profile::ready(tools, true)?, tools.root().join("dist"));
    assemble(tools, profile, native, &dist)?;
    build_manual(tools)?;
    println!("the page is in {}", dist.display());
    Ok(())
}

/// Builds only the manual and its stills, beside the page in `dist/`.
///
/// # Errors
/// When there is no page, or the manual does not build.
pub(crate) fn build_manual(tools: &mut Toolbox) -> Result<(), Failure> {
    let dist = tools.root().join("dist");
    if !dist.join("index.html").is_file() {
        return Err(Failure::unusable("the manual needs the page; first run: cargo xtask build"));
    }
    add_manual(tools, &dist)
}

/// Adds the manual and its stills to the page in `site`.
///
/// # Errors
/// When the manual does not build.
pub(crate) fn add_manual(tools: &mut Toolbox, site: &Path) -> Result<(), Failure> {
    manual::write(tools, &site.join("manual"))?;
    stills::write(tools, site)
}

/// Builds the page where trunk expects it, without the manual; see `Trunk.toml`.
///
/// # Errors
/// As [`build`], and when the caller is not trunk.
pub(crate) fn stage(tools: &mut Toolbox) -> Result<(), Failure> {
    let folder = env::var_os("TRUNK_STAGING_DIR").ok_or_else(|| {
        Failure::unusable("trunk calls `xtask stage`; to build the page: cargo xtask build")
    })?;
    let profile = Profile::ready(tools, env::var_os("TRUNK_PROFILE").is_some_and(|name| name == "release"))?;
    let folder = Path::new(&folder);
    assemble(tools, profile, figures::Build::Own, folder)?;
    manual::unlink(folder)
}

/// Replaces the content of `folder` by the page. A compiler error leaves the folder as it was.
fn assemble(tools: &Toolbox, profile: Profile, native: figures::Build, folder: &Path) -> Result<(), Failure> {
    let _lock = lock(tools, profile)?;
    let compiled = wasm::compile(tools, profile)?;
    folders::empty(folder)?;
    for source in [&compiled.folder, &tools.root().join("static")] {
        for file in folders::files(source)?.iter().filter(|file| is_copied(file)) {
            copy(&source.join(file), &folder.join(url_of(file)))?;
        }
    }
    editor::write(tools, profile, folder)?;
    template::write(tools.root(), &compiled, folder)?;
    figures::draw(tools, native, "page", folder)?;
    if profile == Profile::Release {
        scripts::OF_VISIT.into_iter().try_for_each(|name| scripts::strip(&folder.join(name)))?;
    }
    release::stamp(folder)?;
    if profile == Profile::Release {
        licences::write(tools, &wasm::PACKAGES, WASM, folder)?;
        preview::complete_urls(folder)?;
    }
    Ok(())
}

/// Waits for any other build of this profile. After an edit, a server and a test would otherwise write the same glue at once.
fn lock(tools: &Toolbox, profile: Profile) -> Result<File, Failure> {
    let target = tools.target()?;
    let path = target.join(format!("page-{profile:?}.lock"));
    let file = fs::create_dir_all(target).and_then(|()| File::create(&path));
    file.and_then(|file| file.lock().map(|()| file)).map_err(|error| Failure::at(&path, &error))
}

/// Where a file is served. A superseded scenario keeps the URL that it had before.
fn url_of(file: &Path) -> PathBuf {
    file.strip_prefix("scenarios/superseded")
        .map_or_else(|_| file.to_owned(), |name| Path::new("scenarios").join(name))
}

/// Whether a file is part of the site as it is. Hidden files, such as an editor's, are not.
fn is_copied(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    // Earlier editions of scenarios are read from the wasm alone.
    !file.starts_with("scenarios/earlier")
        && !name.starts_with('.')
        && (!name.ends_with(".css") || SHEETS_OF_EMBEDS.contains(&&*name))
}
