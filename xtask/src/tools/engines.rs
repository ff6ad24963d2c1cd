//! The browsers of other engines. Unlike Chromium they are optional: if one is missing, the page is not tested in it.

use super::{Toolbox, apt, crates, on_path};

/// A browser beside Chromium.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Engine {
    Firefox,
    WebKit,
}

impl Engine {
    pub(crate) const ALL: [Self; 2] = [Self::Firefox, Self::WebKit];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Firefox => "Firefox",
            Self::WebKit => "WebKit",
        }
    }

    /// Installs its system packages if they are missing, where that is permitted.
    pub(crate) fn install(self) {
        if !self.is_installed() {
            apt::install(match self {
                Self::Firefox => &["firefox-esr"],
                Self::WebKit => &["webkit2gtk-driver", "xvfb"],
            });
        }
    }

    fn is_installed(self) -> bool {
        match self {
            Self::Firefox => is_there("FIREFOX", "firefox"),
            Self::WebKit => on_path("WebKitWebDriver").is_some() && on_path("Xvfb").is_some(),
        }
    }

    /// Makes its driver ready, and returns whether the tests can use it.
    pub(crate) fn ready(self, tools: &mut Toolbox) -> bool {
        self.is_installed()
            && match self {
                // No distribution has this driver, but its source is on the registry.
                Self::Firefox => {
                    is_there("GECKODRIVER", "geckodriver") || crates::geckodriver().ready(tools).is_ok()
                }
                Self::WebKit => true,
            }
    }
}

/// Whether an environment variable names a program, or the search path has it.
fn is_there(variable: &str, program: &str) -> bool {
    std::env::var_os(variable).is_some() || on_path(program).is_some()
}
