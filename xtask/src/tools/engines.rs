//! The browsers of other engines. Unlike Chromium they are optional: if one is missing, the page is not tested in it.

use super::{Toolbox, apt, crates, on_path};

/// The programs of each engine.
const FIREFOX: [&str; 1] = ["firefox"];
const WEBKIT: [&str; 2] = ["WebKitWebDriver", "Xvfb"];

/// Installs the system packages of the engines that are missing, where that is permitted.
pub(super) fn install() {
    if !all(&FIREFOX) {
        apt::install(&["firefox-esr"]);
    }
    if !all(&WEBKIT) {
        apt::install(&["webkit2gtk-driver", "xvfb"]);
    }
}

impl Toolbox {
    /// The engines that are installed with their drivers. Each is given by the name of its test.
    pub(crate) fn engines(&mut self) -> Vec<&'static str> {
        let mut found = Vec::new();
        // No distribution has this driver, but its source is on the registry.
        if all(&FIREFOX) && (all(&["geckodriver"]) || crates::geckodriver().ready(self).is_ok()) {
            found.push("firefox");
        }
        if all(&WEBKIT) {
            found.push("webkit");
        }
        found
    }
}

fn all(programs: &[&str]) -> bool {
    programs.iter().all(|name| on_path(name).is_some())
}
