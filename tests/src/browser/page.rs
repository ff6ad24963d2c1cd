//! The browser as a whole: opening a page, scripts, waiting, the console, emulation, pictures.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use super::driver::Refused;
use super::locator::Locator;
use super::picture::save_picture;
use super::pool::Lease;
use super::wait::{self, Wait};
use super::{LAPTOP, axe, keys, root};

/// One line of the browser's console.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConsoleEntry {
    /// `SEVERE` (errors, what could not be loaded, what the policy refused), `WARNING`, `INFO` or `DEBUG`.
    pub level: String,
    /// The place in the code, and the text.
    pub message: String,
}

/// A tab of Chromium, with nothing stored.
pub struct Browser {
    pub(super) driver: Lease,
    console: RefCell<Vec<ConsoleEntry>>,
    /// The handle of the document in which a [`Locator`] looked last.
    pub(super) document: RefCell<Option<Value>>,
    /// Whether the test fails if the present look of [`Browser::poll`] does.
    pub(super) last_look: Cell<bool>,
}

impl fmt::Debug for Browser {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Browser").field("driver", &self.driver).finish_non_exhaustive()
    }
}

impl Browser {
    /// Opens a tab for a test, in the window of a [`LAPTOP`], light. Its animations advance only while the test waits.
    #[must_use]
    pub fn start() -> Self {
        let browser = Self::of(Lease::shared());
        browser.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({"source": wait::CLOCK}));
        browser
    }

    /// Starts a browser for a measurement: with empty caches, and with animations in real time.
    #[must_use]
    pub fn in_real_time() -> Self {
        Self::of(Lease::own())
    }

    fn of(driver: Lease) -> Self {
        let browser = Self {
            driver,
            console: RefCell::default(),
            document: RefCell::default(),
            last_look: Cell::default(),
        };
        browser.resize_to(LAPTOP);
        browser.emulate_media(&[("prefers-color-scheme", "light")]);
        browser
    }

    /// Opens a URL and waits until the wasm has started and has drawn once.
    #[track_caller]
    pub fn open(&self, url: &str) {
        self.open_raw(url);
        self.wait_running();
    }

    /// Opens a URL and waits only for the document: for pages that are not Ringside's own, and for links that must not start
    /// it. If only the fragment differs from the current URL, nothing is loaded.
    #[track_caller]
    pub fn open_raw(&self, url: &str) {
        self.driver.visits(url);
        self.driver.must("POST", "/url", &json!({"url": url}));
    }

    /// Loads the page again, and waits as [`Browser::open`] does.
    #[track_caller]
    pub fn reload(&self) {
        self.driver.must("POST", "/refresh", &json!({}));
        self.wait_running();
    }

    /// Goes back one page. Unlike `history.back()` in a script, which the driver may repeat when the page unloads under it.
    #[track_caller]
    pub fn back(&self) {
        self.driver.must("POST", "/back", &json!({}));
    }

    /// Goes into the first frame of the page: scripts and waits apply to it from now on.
    #[track_caller]
    pub fn enter_frame(&self) {
        self.driver.must("POST", "/frame", &json!({"id": 0}));
    }

    #[track_caller]
    fn wait_running(&self) {
        self.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
        self.next_frame();
    }

    /// The current URL, with its fragment.
    #[must_use]
    pub fn url(&self) -> String {
        self.driver.must("GET", "/url", &Value::Null).as_str().unwrap_or_default().to_owned()
    }

    /// The elements of a role and an exact accessible name, as Chromium's accessibility tree has them. Roles are
    /// those of ARIA, implied ones included: `slider` is also an `input type=range`, `combobox` a `select`, `textbox`
    /// a text input, `region` a `section` with a name.
    #[must_use]
    pub fn get(&self, role: &str, name: &str) -> Locator<'_> {
        Locator::new(self, role, Some(name))
    }

    /// The elements of a role, whatever their name.
    #[must_use]
    pub fn all(&self, role: &str) -> Locator<'_> {
        Locator::new(self, role, None)
    }

    /// A button by its name.
    #[must_use]
    pub fn button(&self, name: &str) -> Locator<'_> {
        self.get("button", name)
    }

    /// A slider by its name.
    #[must_use]
    pub fn slider(&self, name: &str) -> Locator<'_> {
        self.get("slider", name)
    }

    /// A text input by its name.
    #[must_use]
    pub fn textbox(&self, name: &str) -> Locator<'_> {
        self.get("textbox", name)
    }

    /// A choice list by its name.
    #[must_use]
    pub fn combobox(&self, name: &str) -> Locator<'_> {
        self.get("combobox", name)
    }

    /// A tab by its name.
    #[must_use]
    pub fn tab(&self, name: &str) -> Locator<'_> {
        self.get("tab", name)
    }

    /// A landmark region by its name.
    #[must_use]
    pub fn region(&self, name: &str) -> Locator<'_> {
        self.get("region", name)
    }

    /// The one live status.
    #[must_use]
    pub fn status(&self) -> Locator<'_> {
        self.all("status")
    }

    /// Presses keys wherever the focus is; see [`keys`].
    #[track_caller]
    pub fn press(&self, text: &str) {
        let (held, text) = text.strip_prefix(keys::SHIFT).map_or((false, text), |rest| (true, rest));
        let mut actions = Vec::new();
        if held {
            actions.push(json!({"type": "keyDown", "value": keys::SHIFT}));
        }
        for key in text.chars() {
            actions.push(json!({"type": "keyDown", "value": key.to_string()}));
            actions.push(json!({"type": "keyUp", "value": key.to_string()}));
        }
        if held {
            actions.push(json!({"type": "keyUp", "value": keys::SHIFT}));
        }
        let body = json!({"actions": [{"type": "key", "id": "keyboard", "actions": actions}]});
        self.driver.must("POST", "/actions", &body);
    }

    /// Moves the mouse to a place, in CSS pixels from the top left corner of the window.
    #[track_caller]
    pub fn hover_at(&self, x: f64, y: f64) {
        self.pointer(x, y, &[]);
    }

    /// Clicks at a place: for things that are drawn and are not elements. Elements are clicked by [`Locator::click`].
    #[track_caller]
    pub fn click_at(&self, x: f64, y: f64) {
        self.pointer(
            x,
            y,
            &[json!({"type": "pointerDown", "button": 0}), json!({"type": "pointerUp", "button": 0})],
        );
    }

    /// Drags the mouse to the right from a place, a few pixels at a time, and lets go.
    #[track_caller]
    pub fn drag_right(&self, x: f64, y: f64, pixels: u32) {
        const STEP: u32 = 4;
        let step = json!({"type": "pointerMove", "duration": 0, "origin": "pointer", "x": STEP, "y": 0});
        let mut actions = vec![json!({"type": "pointerDown", "button": 0})];
        actions.extend(std::iter::repeat_n(step, (pixels / STEP) as usize));
        actions.push(json!({"type": "pointerUp", "button": 0}));
        self.pointer(x, y, &actions);
    }

    #[track_caller]
    fn pointer(&self, x: f64, y: f64, then: &[Value]) {
        // The protocol takes whole pixels.
        let mut actions =
            vec![json!({"type": "pointerMove", "duration": 0, "x": x.round() as i64, "y": y.round() as i64})];
        actions.extend_from_slice(then);
        let mouse = json!({"type": "pointer", "id": "mouse", "actions": actions});
        self.driver.must("POST", "/actions", &json!({"actions": [mouse]}));
    }

    /// Role and accessible name of the element that has the focus, such as `("button", "Play")`.
    #[must_use]
    #[track_caller]
    pub fn focused(&self) -> (String, String) {
        // Between two requests the page may replace the element that has the focus.
        self.poll(|| self.ask_focused().map_err(|refused| refused.passing("what has the focus")))
    }

    fn ask_focused(&self) -> Result<(String, String), Refused> {
        let element = self.driver.call("GET", "/element/active", &Value::Null)?;
        let id = element.as_object().and_then(|object| object.values().next()).and_then(Value::as_str);
        let id = id.expect("some element always has the focus, the body at least");
        let ask = |what: &str| {
            let answer = self.driver.call("GET", &format!("/element/{id}/{what}"), &Value::Null)?;
            // Some versions of Chromium keep the space between a label's text and its control.
            Ok(answer.as_str().unwrap_or_default().trim().to_owned())
        };
        Ok((ask("computedrole")?, ask("computedlabel")?))
    }

    /// Runs the body of a function in the page, past its policy, and gives what it returns as JSON; `arguments`
    /// holds the arguments.
    ///
    /// # Panics
    /// When the script throws.
    #[track_caller]
    pub fn execute(&self, script: &str, arguments: &[Value]) -> Value {
        self.driver.must("POST", "/execute/sync", &json!({"script": script, "args": arguments}))
    }

    /// The same for a script that ends by calling its last argument with the result; it may take a minute.
    ///
    /// # Panics
    /// When the script throws, or never ends.
    #[track_caller]
    pub fn execute_async(&self, script: &str, arguments: &[Value]) -> Value {
        self.driver.must("POST", "/execute/async", &json!({"script": script, "args": arguments}))
    }

    /// Waits until an expression of the page's JavaScript is true, and asks once a frame. `what` names the condition in
    /// the message of a failure. An expression that throws is not true yet.
    ///
    /// # Panics
    /// When the page hangs, or never gets there.
    #[track_caller]
    pub fn wait_until(&self, what: &str, expression: &str) {
        let mut wait = Wait::new(&self.driver);
        while let Err(thrown) = wait.frames_until(expression) {
            if let Some(reason) = wait.given_up() {
                self.fail(&format!("{what}: {reason}; {thrown}\n  {expression}"));
            }
        }
    }

    /// Lets the page draw once.
    #[track_caller]
    pub fn next_frame(&self) {
        Wait::new(&self.driver).frames(1);
    }

    /// Calls `look` until it succeeds, a few frames apart, and returns its result. For conditions that no single
    /// expression of the page's JavaScript can state. The test fails with the last `Err`.
    ///
    /// # Panics
    /// When the page hangs, or never gets there.
    #[track_caller]
    pub fn poll<T>(&self, mut look: impl FnMut() -> Result<T, String>) -> T {
        /// The most frames between two looks. A look costs as much as several frames.
        const RAREST: u32 = 8;
        let mut wait = Wait::new(&self.driver);
        let mut frames = 0;
        loop {
            frames = RAREST.min(frames + 1);
            let given_up = wait.given_up();
            self.last_look.set(given_up.is_some());
            match (look(), given_up) {
                (Ok(found), _) => return found,
                (Err(why), Some(reason)) => self.fail(&format!("{why}\n  {reason}")),
                (Err(_), None) => wait.frames(frames),
            }
        }
    }

    /// Ends the test with what went wrong and what the console says about it.
    #[track_caller]
    fn fail(&self, what: &str) -> ! {
        let said: Vec<_> = self.console().into_iter().map(|entry| entry.message).collect();
        panic!("{what}\n  console: {said:?}");
    }

    /// Everything the console has said since the tab was opened.
    #[must_use]
    pub fn console(&self) -> Vec<ConsoleEntry> {
        // Reading takes the lines away, so they are kept here.
        let lines = self.driver.must("POST", "/se/log", &json!({"type": "browser"}));
        let text = |line: &Value, field: &str| line[field].as_str().unwrap_or_default().to_owned();
        let entry = |line| ConsoleEntry { level: text(line, "level"), message: text(line, "message") };
        self.console.borrow_mut().extend(lines.as_array().expect("a log is a list").iter().map(entry));
        self.console.borrow().clone()
    }

    /// # Panics
    /// When the console has shown an error or a warning: an exception, a file that is missing, something that the
    /// page's policy refused.
    #[track_caller]
    pub fn assert_no_errors(&self) {
        let loud = |entry: &ConsoleEntry| ["SEVERE", "WARNING"].contains(&entry.level.as_str());
        let errors: Vec<_> = self.console().into_iter().filter(loud).collect();
        assert!(errors.is_empty(), "the console shows {errors:#?}");
    }

    /// Sets the size of the page, in CSS pixels, one device pixel each.
    #[track_caller]
    pub fn resize(&self, width: u32, height: u32) {
        let metrics = json!({"width": width, "height": height, "deviceScaleFactor": 1, "mobile": false});
        self.cdp("Emulation.setDeviceMetricsOverride", &metrics);
    }

    /// The same for a named window, such as [`super::PHONE`].
    #[track_caller]
    pub fn resize_to(&self, (width, height): (u32, u32)) {
        self.resize(width, height);
    }

    /// Sets media features, such as `("prefers-color-scheme", "dark")`, `("prefers-reduced-motion", "reduce")` or
    /// `("forced-colors", "active")`; those not named go back to the browser's own.
    #[track_caller]
    pub fn emulate_media(&self, features: &[(&str, &str)]) {
        let features: Vec<_> =
            features.iter().map(|(name, value)| json!({"name": name, "value": value})).collect();
        self.cdp("Emulation.setEmulatedMedia", &json!({"features": features}));
    }

    /// Makes the processor `factor` times slower than it is.
    #[track_caller]
    pub fn throttle_cpu(&self, factor: u32) {
        self.cdp("Emulation.setCPUThrottlingRate", &json!({"rate": factor}));
    }

    /// A command of the DevTools protocol, for what this module does not offer.
    ///
    /// # Panics
    /// When the browser refuses it.
    #[track_caller]
    pub fn cdp(&self, command: &str, parameters: &Value) -> Value {
        self.driver
            .cdp(command, parameters)
            .unwrap_or_else(|refused| panic!("{command}: {}", refused.message))
    }

    /// Writes what the window shows to a PNG file, and makes the folders it lies in.
    #[track_caller]
    pub fn screenshot(&self, file: &Path) {
        let answer = self.cdp("Page.captureScreenshot", &json!({"format": "png"}));
        save_picture(file, &answer["data"]).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    }

    /// The flaws that axe-core finds in the whole page, a line each: rule, explanation, and elements.
    ///
    /// # Panics
    /// When its script is not there: `cargo xtask tools` gets it.
    #[must_use]
    #[track_caller]
    pub fn accessibility_violations(&self) -> Vec<String> {
        axe::run(self)
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        let name = std::thread::current().name().unwrap_or("test").replace("::", "-");
        let folder = root().join("target").join("e2e");
        if let Ok(answer) = self.driver.cdp("Page.captureScreenshot", &json!({"format": "png"}))
            && save_picture(&folder.join(format!("{name}.png")), &answer["data"]).is_ok()
        {
            let said: Vec<_> = self.console.borrow().iter().map(|entry| entry.message.clone()).collect();
            let _ = fs::write(folder.join(format!("{name}.log")), said.join("\n"));
            eprintln!("what the window showed is in {}", folder.join(format!("{name}.png")).display());
        }
    }
}
