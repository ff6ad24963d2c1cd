//! An author's static site with fences, and a copy of the player beside it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::browser::{dist, root};

/// Nine figures with a team's own names, in most views. None has a choice or plays by itself.
#[must_use]
pub fn fences() -> Vec<&'static str> {
    include_str!("handbook.txt").split("\n\n").collect()
}

/// A fence as a Markdown tool writes it.
#[must_use]
pub fn block(fence: &str) -> String {
    let escaped = fence.replace('&', "&amp;").replace('<', "&lt;");
    format!("<pre><code class=\"language-ringside\">{escaped}</code></pre>")
}

/// A page of the site that loads the player.
#[must_use]
pub fn page(head: &str, body: &str) -> String {
    format!(
        "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>Handbook</title><link rel=\"icon\" href=\"data:,\">\
         {head}<script type=\"module\" src=\"ringside/ringside.js\"></script></head><body>{body}</body></html>"
    )
}

/// A site and the unpacked npm package, in a folder of `target/handbooks/`.
#[derive(Debug)]
pub struct Handbook {
    site: PathBuf,
    package: PathBuf,
}

impl Handbook {
    /// An empty site.
    ///
    /// # Panics
    /// When the package cannot be assembled from the built page.
    #[must_use]
    pub fn new(name: &str) -> Self {
        let folder = root().join("target/handbooks").join(name);
        if folder.exists() {
            fs::remove_dir_all(&folder).expect("target/ is writable");
        }
        let [site, package] = ["site", "package"].map(|name| folder.join(name));
        fs::create_dir_all(&site).expect("target/ is writable");
        let packed =
            Command::new("node").args([&root().join("web/package/pack.js"), &dist(), &package]).status();
        assert!(packed.expect("Node.js runs").success(), "the package cannot be assembled");
        Self { site, package }
    }

    /// The folder to serve.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.site
    }

    /// Adds or replaces a file of the site.
    ///
    /// # Panics
    /// When it cannot be written.
    pub fn write(&self, file: &str, text: &str) {
        fs::write(self.site.join(file), text).expect("target/ is writable");
    }

    /// Runs `ringside-player copy ringside` in the site, with further options of Node.js and of the command.
    ///
    /// # Panics
    /// When the command fails.
    pub fn copy(&self, of_node: &[&str], options: &[&str]) -> Output {
        let mut command = Command::new("node");
        command.args(of_node).arg(self.package.join("cli/main.js")).args(["copy", "ringside"]).args(options);
        let output = command.current_dir(&self.site).output().expect("Node.js runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        output
    }
}
