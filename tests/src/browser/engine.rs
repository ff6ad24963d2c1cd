//! Firefox and WebKit, driven by standard WebDriver commands only.

use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use super::driver::Driver;
use super::wait::Wait;

/// Where Debian and Fedora keep the small browser of WebKitGTK: below one of these, in a folder that names its version.
const LIBRARIES: [&str; 4] =
    ["/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/libexec", "/usr/lib"];

/// A window of Firefox or WebKit, closed when dropped.
///
/// Accessibility trees and emulation are Chromium's own, so there are no locators here: elements are found by CSS
/// selector and accessible name.
#[derive(Debug)]
pub struct Engine {
    driver: Driver,
    /// The screen of a browser that needs one. It stands after the driver, since fields are dropped in order.
    _screen: Option<Screen>,
}

impl Engine {
    /// Starts headless Firefox by `geckodriver`, or by the driver that `GECKODRIVER` names. `FIREFOX` names the
    /// browser, if it is not the one that the driver finds.
    #[must_use]
    pub fn firefox() -> Self {
        let program = std::env::var_os("GECKODRIVER").unwrap_or_else(|| "geckodriver".into());
        let mut options = json!({"args": ["-headless", "--width=1440", "--height=900"]});
        if let Some(browser) = std::env::var_os("FIREFOX") {
            options["binary"] = json!(browser.to_string_lossy());
        }
        let wanted = json!({"browserName": "firefox", "moz:firefoxOptions": options});
        let driver = Driver::open(&mut Command::new(program), &wanted);
        Self { driver, _screen: None }
    }

    /// Starts WebKitGTK's small browser by `WebKitWebDriver`, on a screen of its own.
    #[must_use]
    pub fn webkit() -> Self {
        let screen = Screen::start();
        let browser = mini_browser();
        let options = json!({"binary": browser.to_string_lossy(), "args": ["--automation"]});
        let mut command = Command::new("WebKitWebDriver");
        command.env("DISPLAY", &screen.name);
        if is_root() || restricts_user_namespaces() {
            // Its sandbox does not start in either case; the pages shown are our own.
            command.env("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1");
        }
        let driver = Driver::open(&mut command, &json!({"webkitgtk:browserOptions": options}));
        Self { driver, _screen: Some(screen) }
    }

    /// Opens a URL and waits for the document.
    #[track_caller]
    pub fn open(&self, url: &str) {
        self.driver.must("POST", "/url", &json!({"url": url}));
    }

    /// Clicks the one element that `selector` finds and whose accessible name is `name`, as a mouse does.
    ///
    /// # Panics
    /// When there is no such element, or it cannot be clicked.
    #[track_caller]
    pub fn click(&self, selector: &str, name: &str) {
        self.poll(|| {
            let id = self.find(selector, name)?;
            let clicked = self.driver.call("POST", &format!("/element/{id}/click"), &json!({}));
            clicked.map(drop).map_err(|refused| refused.passing(name))
        });
    }

    /// Types into the one element that `selector` finds and whose accessible name is `name`, over what is there.
    ///
    /// # Panics
    /// When there is no such element, or it takes no text.
    #[track_caller]
    pub fn fill(&self, selector: &str, name: &str, text: &str) {
        self.poll(|| {
            let id = self.find(selector, name)?;
            let element = json!({"element-6066-11e4-a52e-4f735466cecf": id});
            self.driver.must(
                "POST",
                "/execute/sync",
                &json!({"script": "arguments[0].focus(); arguments[0].select()", "args": [element]}),
            );
            let typed = self.driver.call("POST", &format!("/element/{id}/value"), &json!({"text": text}));
            typed.map(drop).map_err(|refused| refused.passing(name))
        });
    }

    /// Runs the body of a function in the page and gives what it returns as JSON.
    ///
    /// # Panics
    /// When the script throws.
    #[track_caller]
    pub fn execute(&self, script: &str) -> Value {
        self.driver.must("POST", "/execute/sync", &json!({"script": script, "args": []}))
    }

    /// Waits until an expression of the page's JavaScript is true.
    ///
    /// # Panics
    /// When the page hangs or never gets there.
    #[track_caller]
    pub fn wait_until(&self, what: &str, expression: &str) {
        self.poll(|| {
            let good = self.execute(&format!("return Boolean({expression})")) == true;
            if good { Ok(()) } else { Err(format!("{what}: {expression}")) }
        });
    }

    /// The id of the element by which the driver knows it.
    fn find(&self, selector: &str, name: &str) -> Result<String, String> {
        let query = json!({"using": "css selector", "value": selector});
        let found = self.driver.must("POST", "/elements", &query);
        let ids = found
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|element| element.as_object()?.values().next()?.as_str());
        let named: Vec<_> = ids
            .filter(|id| {
                let label = self.driver.call("GET", &format!("/element/{id}/computedlabel"), &Value::Null);
                label.is_ok_and(|label| label == name)
            })
            .collect();
        match named[..] {
            [id] => Ok(id.to_owned()),
            _ => Err(format!("{selector} {name:?}: there are {}", named.len())),
        }
    }

    #[track_caller]
    fn poll<T>(&self, mut look: impl FnMut() -> Result<T, String>) -> T {
        let mut wait = Wait::new(&self.driver);
        loop {
            match (look(), wait.given_up()) {
                (Ok(found), _) => return found,
                (Err(why), Some(reason)) => panic!("{why}\n  {reason}"),
                (Err(_), None) => wait.frames(1),
            }
        }
    }
}

/// A virtual screen.
#[derive(Debug)]
struct Screen {
    process: Child,
    name: String,
}

impl Screen {
    fn start() -> Self {
        let mut process = Command::new("Xvfb")
            .args(["-displayfd", "1", "-screen", "0", "1440x900x24", "-nolisten", "tcp"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap_or_else(|error| panic!("cannot start Xvfb, the screen of WebKit: {error}"));
        let mut number = String::new();
        let said = BufReader::new(process.stdout.take().expect("it is piped")).read_line(&mut number);
        let screen = Self { process, name: format!(":{}", number.trim()) };
        assert!(said.is_ok() && !number.trim().is_empty(), "Xvfb did not start");
        screen
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// The small browser that comes with WebKitGTK, or what `MINIBROWSER` names.
fn mini_browser() -> PathBuf {
    let set = std::env::var_os("MINIBROWSER").map(PathBuf::from);
    let folders = LIBRARIES.iter().filter_map(|folder| std::fs::read_dir(folder).ok()).flatten().flatten();
    let mut found = folders.map(|folder| folder.path().join("MiniBrowser")).filter(|file| file.is_file());
    set.or_else(|| found.next()).expect("WebKitGTK's MiniBrowser is there, or MINIBROWSER names it")
}

/// Whether this process runs as root.
fn is_root() -> bool {
    #[cfg(unix)]
    return std::fs::metadata("/proc/self").is_ok_and(|own| std::os::unix::fs::MetadataExt::uid(&own) == 0);
    #[cfg(not(unix))]
    false
}

/// Whether AppArmor denies user namespaces to ordinary programs, as on Ubuntu 24.04.
fn restricts_user_namespaces() -> bool {
    std::fs::read_to_string("/proc/sys/kernel/apparmor_restrict_unprivileged_userns")
        .is_ok_and(|value| value.trim() == "1")
}
