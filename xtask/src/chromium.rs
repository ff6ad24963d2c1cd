//! Finding Chromium and its driver.

use std::env;
use std::path::{Path, PathBuf};

use crate::failure::Failure;
use crate::tools::{apt, on_path, works};

/// Names under which a browser of the Chromium family is installed.
const BROWSERS: [&str; 5] =
    ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];
/// Debian's headless shell, which starts in a fraction of the full browser's time. The wrapper script on the search path would
/// leave the browser running when the driver kills it.
const HEADLESS: &str = "/usr/lib/chromium/chromium-headless-shell";
/// The driver of Ubuntu's snap. It runs inside the snap, where the wrappers on the search path do not start.
const SNAP_DRIVER: &str = "/snap/bin/chromium.chromedriver";
/// The browser that those wrappers start.
const SNAP_BROWSER: &str = "/snap/chromium/current/usr/lib/chromium-browser/chrome";
/// Where macOS keeps it.
const MAC: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
/// Why both are needed.
const WHY: &str = "runs the browser tests";

/// The paths of the browser and of its driver.
#[derive(Debug, Clone)]
pub(crate) struct Chromium {
    /// The browser.
    pub(crate) browser: PathBuf,
    /// The driver, of the same version.
    pub(crate) driver: PathBuf,
}

/// Looks at `CHROME` and `CHROMEDRIVER`, then at the search path, then asks apt-get.
///
/// # Errors
/// Names the missing one and the command that gets it.
pub(crate) fn find() -> Result<Chromium, Failure> {
    if let Some(found) = look()? {
        return Ok(found);
    }
    if apt::install(&["chromium", "chromium-driver"]) {
        // Separately, since not every distribution has it.
        apt::install(&["chromium-headless-shell"]);
    }
    look()?.ok_or_else(|| {
        Failure::missing(
            "Chromium with chromedriver",
            WHY,
            "apt-get install chromium chromium-driver, or on Ubuntu: snap install chromium (or set CHROME and \
             CHROMEDRIVER to their paths)",
        )
    })
}

/// The browser and its driver, if both are installed now.
fn look() -> Result<Option<Chromium>, Failure> {
    let (browser, driver) = (chosen("CHROME", is_browser)?, chosen("CHROMEDRIVER", works)?);
    if browser.is_none()
        && driver.is_none()
        && Path::new(SNAP_BROWSER).is_file()
        && works(Path::new(SNAP_DRIVER))
    {
        return Ok(Some(Chromium { browser: SNAP_BROWSER.into(), driver: SNAP_DRIVER.into() }));
    }
    let browser = match browser {
        Some(path) => Some(path),
        None if works(Path::new(HEADLESS)) => Some(HEADLESS.into()),
        None => BROWSERS.iter().find_map(|name| on_path(name)).or_else(|| Some(MAC.into())),
    };
    let driver = driver.or_else(|| on_path("chromedriver"));
    // Some distributions ship a stub in place of the browser, so both have to answer.
    let (Some(browser), Some(driver)) = (browser, driver) else { return Ok(None) };
    Ok((is_browser(&browser) && works(&driver)).then_some(Chromium { browser, driver }))
}

/// Whether there is a browser at this path. On Windows it is not started, since `--version` opens a window there and never returns.
fn is_browser(path: &Path) -> bool {
    if cfg!(windows) { path.is_file() } else { works(path) }
}

/// The path that the environment variable `name` sets, which has to pass `works`.
fn chosen(name: &str, works: fn(&Path) -> bool) -> Result<Option<PathBuf>, Failure> {
    let Some(value) = env::var_os(name).filter(|value| !value.is_empty()) else { return Ok(None) };
    let path = Path::new(&value);
    if works(path) {
        return Ok(Some(path.to_owned()));
    }
    Err(Failure::unusable(format!("{name} is set to {}, which does not run", path.display())))
}
