//! The documentation tools, each installed from its registry into a folder of `target/hosts/`, once.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use super::project::run;
use ringside_tests::browser::{dist, root};

/// Installs pinned PyPI packages, and returns the folder of their programs.
pub(crate) fn python(name: &str, packages: &[&str]) -> PathBuf {
    let bin = if cfg!(windows) { "Scripts" } else { "bin" };
    installed(name, packages, |place| {
        // Windows has only `python`, and a `python3` that fails.
        let works = |name: &&str| {
            Command::new(name).args(["-c", "import venv"]).output().is_ok_and(|it| it.status.success())
        };
        let python = ["python3", "python"].into_iter().find(works).expect("Python is installed");
        run(Command::new(python).args(["-m", "venv"]).arg(place));
        let mut pip = Command::new(place.join(bin).join("python"));
        run(pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check"]).args(packages));
    })
    .join(bin)
}

/// Installs npm packages without running their scripts, and returns the folder that has `node_modules`.
pub(crate) fn npm(name: &str, packages: &[&str]) -> PathBuf {
    installed(name, packages, |place| {
        let mut npm = Command::new(script("npm"));
        npm.args(["install", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix"]).arg(place);
        run(npm.args(packages).current_dir(place));
    })
}

/// The folder with the files of reveal.js. Several tests may ask at once.
pub(crate) fn reveal_js() -> PathBuf {
    static INSTALLED: LazyLock<PathBuf> = LazyLock::new(|| npm("reveal", &["reveal.js@6.0.2"]));
    INSTALLED.join("node_modules/reveal.js/dist")
}

/// The program `name` of a package that npm has installed in `folder`.
pub(crate) fn npm_program(folder: &Path, name: &str) -> PathBuf {
    folder.join("node_modules").join(".bin").join(script(name))
}

/// The file name of npm, or of a package's program. On Windows these are scripts, which are found only by their full names.
fn script(name: &str) -> String {
    if cfg!(windows) { format!("{name}.cmd") } else { name.to_owned() }
}

/// Installs the npm package into a project, from a tarball that is packed once from `dist/`. Returns its executable.
pub(crate) fn install_player(project: &Path) -> PathBuf {
    static TARBALL: LazyLock<PathBuf> = LazyLock::new(|| {
        let folder = root().join("target/hosts/tarball");
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("target/ is writable");
        run(Command::new("node").args([root().join("web/package/pack.js"), dist(), folder.join("package")]));
        run(Command::new(script("npm")).args(["pack", "./package"]).current_dir(&folder));
        folder.join(format!("ringside-player-{}.tgz", env!("CARGO_PKG_VERSION")))
    });
    let mut npm = Command::new(script("npm"));
    npm.args(["install", "--offline", "--no-audit", "--no-fund", "--prefix", "."]);
    run(npm.arg(&*TARBALL).current_dir(project));
    npm_program(project, "ringside-player")
}

/// The folder of a tool, filled by `install` unless it holds exactly these versions. The list is written last, so an
/// interrupted installation is repeated.
fn installed(name: &str, versions: &[&str], install: impl FnOnce(&Path)) -> PathBuf {
    let place = root().join("target").join("hosts").join(name);
    let (list, wanted) = (place.join("installed.txt"), versions.join("\n"));
    if fs::read_to_string(&list).is_ok_and(|there| there == wanted) {
        return place;
    }
    let _ = fs::remove_dir_all(&place);
    fs::create_dir_all(&place).unwrap_or_else(|error| panic!("{}: {error}", place.display()));
    install(&place);
    fs::write(&list, wanted).unwrap_or_else(|error| panic!("{}: {error}", list.display()));
    place
}
